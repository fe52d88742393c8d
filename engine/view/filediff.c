/* The diff of two cluster files. It goes by sections, so their order makes no difference. */
#include "engine/view/filediff.h"

#include <string.h>
#include "base/alloc.h"
#include "base/text.h"
#include "base/vec.h"
#include "engine/model/fence.h"

#define BLANKS " \t\r"
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

struct line {
	const char *key, *value;
};

struct part {
	const char *title; /* "[lun vm]" */
	VEC(struct line) lines;
};

struct file {
	char *text;
	VEC(struct part) parts;
};

static char *
trimmed(char *text)
{
	size_t n = strlen(text += strspn(text, BLANKS));

	while (n && strchr(BLANKS, text[n - 1]))
		text[--n] = '\0';
	return text;
}

static void
file_split(struct file *f, const char *text)
{
	f->text = xstrdup(text + (str_starts(text, BYTE_ORDER_MARK) ? strlen(BYTE_ORDER_MARK) : 0));
	for (char *rest = f->text; rest;) {
		char *value = trimmed(strsep(&rest, "\n"));

		if (*value == '[') {
			vec_push(&f->parts, ((struct part){ .title = value }));
		} else if (f->parts.n && !strchr("#;", *value) && strchr(value, '=')) {
			const char *key = trimmed(strsep(&value, "="));

			vec_push(&f->parts.at[f->parts.n - 1].lines,
				 ((struct line){ key, trimmed(value) }));
		}
	}
}

static void
file_done(struct file *f)
{
	struct part *p;

	vec_each(p, &f->parts)
		vec_free(&p->lines);
	vec_free(&f->parts);
	free(f->text);
}

static const struct part *
part_find(const struct file *f, const char *title)
{
	const struct part *p;

	vec_each(p, &f->parts)
		if (!strcmp(p->title, title))
			return p;
	return NULL;
}

static bool
part_has(const struct part *p, const struct line *l)
{
	for (size_t i = 0; p && i < p->lines.n; i++)
		if (!strcmp(p->lines.at[i].key, l->key) && !strcmp(p->lines.at[i].value, l->value))
			return true;
	return false;
}

/* The lines of p that `other` lacks. Either may be NULL. */
static void
lines_add(struct str *out, char sign, const struct part *p, const struct part *other)
{
	for (size_t i = 0; p && i < p->lines.n; i++) {
		const struct line *l = &p->lines.at[i];
		bool secret = strstr(p->title, "fence") && fence_param_is_secret(l->key) &&
			      strcmp(l->value, FENCE_ASK) != 0;

		if (!part_has(other, l))
			str_addf(out, "%c%s = %s\n", sign, l->key, secret ? "***" : l->value);
	}
}

static void
part_add(struct str *out, const struct part *old, const struct part *now)
{
	CLEAN_STR text = STR_INIT(out->max);

	str_addf(&text, "%c%s\n", !old ? '+' : !now ? '-' : ' ', (now ? now : old)->title);
	size_t title = text.len;

	lines_add(&text, '-', old, now);
	lines_add(&text, '+', now, old);
	if (text.len > title || !old || !now)
		text_clean(out, text.s, text.len, true);
}

void
filediff_add(struct str *out, const char *old, const char *now)
{
	CLEANUP(file_done) struct file was = { 0 }, is = { 0 };
	const struct part *p;

	file_split(&was, old);
	file_split(&is, now);
	vec_each(p, &is.parts)
		part_add(out, part_find(&was, p->title), p);
	vec_each(p, &was.parts)
		if (!part_find(&is, p->title))
			part_add(out, p, NULL);
}
