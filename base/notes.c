#include "base/notes.h"

#include <stdarg.h>
#include <stdio.h>

void
notes_add(struct notes *notes, int line, const char *hint, const char *fmt, ...)
{
	struct err err = { 0 };
	char text[2 * ERR_WHAT_SIZE];
	va_list ap;

	va_start(ap, fmt);
	if (vsnprintf(text, sizeof text, fmt, ap) < 0)
		text[0] = '\0';
	va_end(ap);
	err_set(&err, E_INPUT, "%s", text);
	err_hint(&err, "%s", hint ? hint : "");
	notes_put(notes, line, &err);
}

void
notes_put(struct notes *notes, int line, const struct err *mistake)
{
	struct err err = *mistake;

	err.code = notes->code ? notes->code : E_INPUT;
	if (notes->path && line)
		err_prefix(&err, "%s:%d", notes->path, line);
	else if (notes->path)
		err_prefix(&err, "%s", notes->path);
	notes->n++;
	if (notes->fn)
		notes->fn(notes->ctx, notes->path ? 0 : line, &err);
}

void
note_keep_first(void *err, int line, const struct err *why)
{
	(void)line;
	if (!((struct err *)err)->code)
		*(struct err *)err = *why;
}
