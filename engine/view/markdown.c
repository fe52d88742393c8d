/* Writes Markdown: see markdown.h. */
#include "engine/view/markdown.h"

#include <ctype.h>
#include <string.h>
#include "base/alloc.h"
#include "base/text.h"

enum { TEXT_BYTES = 256 * 1024, FENCE_LEAST = 3 };

/* An underscore within a word has no meaning. "://" and "www." would begin a link. */
static bool
is_markup(const char *text, size_t at)
{
	const char *c = text + at;

	if (*c == '_')
		return !at || !isalnum((unsigned char)c[-1]) || !isalnum((unsigned char)c[1]);
	if (*c == '.')
		return at >= 3 && !strncasecmp(c - 3, "www", 3);
	return strchr("\\`*[]<>&|~#$", *c) || str_starts(c, "://");
}

void
markdown_text(FILE *to, const char *text)
{
	CLEAN_STR clean = STR_INIT(TEXT_BYTES);

	text_clean(&clean, text, strlen(text), false);
	for (size_t i = 0; i < clean.len; i++) {
		if (is_markup(clean.s, i))
			fputc('\\', to);
		fputc(clean.s[i], to);
	}
}

/* A name may look like the start of a nested list: "- a", "1. a". */
static void
item_print(FILE *to, const char *line)
{
	size_t digits = strspn(line, "0123456789");
	bool nests = line[digits] && strchr(digits ? ".)" : "+-", line[digits]);

	fputs("- ", to);
	if (nests)
		fprintf(to, "%.*s\\", (int)digits, line);
	markdown_text(to, nests ? line + digits : line);
	fputc('\n', to);
}

void
markdown_list(FILE *to, const char *lines)
{
	CLEANUP(freep) char *copy = xstrdup(lines);

	for (char *rest = copy; rest && *rest;)
		item_print(to, strsep(&rest, "\n"));
}

void
markdown_block(FILE *to, const char *language, const char *text)
{
	size_t length = FENCE_LEAST;

	for (const char *at = text; (at = strchr(at, '`')); at += strspn(at, "`"))
		if (strspn(at, "`") >= length)
			length = strspn(at, "`") + 1;
	CLEANUP(freep) char *fence = memset(xcalloc(length + 1, 1), '`', length);

	fprintf(to, "%s%s\n%s%s\n", fence, language, text, fence);
}
