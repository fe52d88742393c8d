/* Errors of the command line: on stderr, and with --json also on stdout. */
#include "cli/errors.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/jsonl.h"
#include "engine/run/run.h"
#include "engine/view/advice.h"

void
clean_print(const char *before, const char *text)
{
	CLEAN_STR line = STR_INIT(4096);
	text_clean(&line, text, strlen(text), false);
	fputs(before, stderr);
	advice_print(stderr, str_text(&line));
	fputc('\n', stderr);
}

static bool as_json;
static char first_error[ERR_WHAT_SIZE];

const char *
errors_first(void)
{
	return first_error;
}

void
errors_json(bool on)
{
	as_json = on;
}

/* For programs that read no stderr. file NULL: no cluster file's; line 0: none in particular. */
static void
err_json(const char *file, int line, const struct err *err)
{
	json_t *o;

	if (!*first_error)
		str_put(first_error, sizeof first_error, err->what);
	if (!as_json)
		return;
	o = json_object();
	jsonl_text(o, "event", "error");
	jsonl_text(o, "file", file);
	if (line > 0)
		json_object_set_new(o, "line", json_integer(line));
	json_object_set_new(o, "error", jsonl_err(err));
	jsonl_write(stdout, o);
}

void
err_print(const struct err *err)
{
	err_print_at(NULL, 0, err);
}

void
input_refused(const char *fmt, ...)
{
	struct err err = { .code = E_INPUT };
	const char *before = _("bascule: ");
	char text[2048], *rest = text;
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	advice_print(stderr, text);
	const char *what = strsep(&rest, "\n");
	const char *hint = rest ? strsep(&rest, "\n") : "";
	str_put(err.hint, sizeof err.hint, hint + strspn(hint, " "));
	str_put(err.what, sizeof err.what, what + (str_starts(what, before) ? strlen(before) : 0));
	err_json(NULL, 0, &err);
}

int
err_exit(const struct err *err)
{
	switch (err->code) {
	case 0:
		return EXIT_DONE;
	case E_INPUT:
	case E_STEP:
		return EXIT_INPUT;
	case E_CANCELLED:
		return EXIT_STOPPED;
	default:
		return EXIT_FAILED;
	}
}

void
err_print_at(const char *file, int line, const struct err *err)
{
	CLEAN_STR before = STR_INIT(2048);

	if (line > 0)
		str_addf(&before, "%s:%d: ", file, line);
	else
		str_add(&before, _("bascule: "));
	clean_print(str_text(&before), err->what);
	if (err->hint[0])
		clean_print("  ", err->hint);
	err_json(file, line, err);
}
