/* The instructions of an exercise: page.txt, and its variants by language and platform. */
#include <ctype.h>
#include <unistd.h>
#include "training/file/priv.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"

static void
row_count(void *rows, const char *text)
{
	(void)text;
	++*(int *)rows;
}

/* It is wrapped where it is shown; lines of its own do not count, but how many they become. */
static void
length_check(struct folder *f, const char *text, int line)
{
	int rows = 0;
	text_wrap(text ? text : "", PAGE_COLUMNS, row_count, &rows);
	if (rows > PAGE_LINES)
		notes_add(&f->notes, line,
			  _("Shorten them: the questions and the status share the same screen."),
			  _("the instructions take %d lines, but only %d fit"), rows, PAGE_LINES);
}

static const char *
page_read(struct folder *f, const char *name)
{
	struct err err = { 0 };
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	folder_file(f, name);
	if (access(f->path, F_OK))
		return NULL;
	if (file_read_text(f->path, &text, &err)) {
		notes_add(&f->notes, 0, NULL, "%s", err.what);
		return NULL;
	}
	while (text.len && isspace((unsigned char)text.s[text.len - 1]))
		text.s[--text.len] = '\0';
	length_check(f, str_text(&text), PAGE_LINES + 1);
	return text.len ? arena_strdup(f->ex->arena, text.s) : NULL;
}

void
pages_read(struct folder *f)
{
	struct said *p = &f->ex->page;
	if (p->line) { /* a cause has its own */
		length_check(f, p->plain, p->line);
		length_check(f, p->french, p->line);
		return;
	}
	if (f->ex->hyperv) {
		p->plain = page_read(f, "page.hyperv.txt");
		p->french = page_read(f, "page.hyperv.fr.txt");
	}
	if (!p->plain && !p->french) {
		p->plain = page_read(f, "page.txt");
		p->french = page_read(f, "page.fr.txt");
	}
	p->line = 1;
	folder_file(f, "page.txt");
	if (!p->plain && !p->french)
		notes_add(&f->notes, 0,
			  _("Describe there, in a few lines, the situation and what the trainee must find out."),
			  _("the instructions are missing"));
}
