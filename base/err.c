/* Filling struct err. Formatting goes through a buffer of its own, so that an error may
 * be built from the text it already holds. */
#include "base/err.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/nls.h"
#include "base/str.h"

/* The system's texts depend on a generated locale and start with a capital: the usual
 * ones are our own. */
static const struct {
	int errnum;
	const char *text;
} errno_texts[] = {
	{ EACCES, N_("permission denied") },
	{ EPERM, N_("not permitted") },
	{ ENOENT, N_("no such file or folder") },
	{ EEXIST, N_("already exists") },
	{ ENOTDIR, N_("not a folder") },
	{ EISDIR, N_("it is a folder") },
	{ ENOSPC, N_("no space left") },
	{ EROFS, N_("the file system is read-only") },
	{ EFBIG, N_("too large") },
	{ EIO, N_("input/output error") },
	{ EINVAL, N_("invalid") },
	{ ENOMEM, N_("out of memory") },
	{ EMFILE, N_("too many open files") },
	{ ENAMETOOLONG, N_("the name is too long") },
	{ ELOOP, N_("too many symbolic links") },
	{ EPIPE, N_("connection closed by peer") },
	{ ECONNREFUSED, N_("connection refused") },
	{ ECONNRESET, N_("connection reset") },
	{ ECONNABORTED, N_("connection aborted") },
	{ ETIMEDOUT, N_("timed out") },
	{ EHOSTUNREACH, N_("host unreachable") },
	{ EHOSTDOWN, N_("host is down") },
	{ ENETUNREACH, N_("network unreachable") },
	{ EADDRINUSE, N_("address in use") },
	{ EADDRNOTAVAIL, N_("address not available here") },
	{ EBUSY, N_("busy") },
};

static const char *
errno_text(int errnum)
{
	for (size_t i = 0; i < sizeof errno_texts / sizeof *errno_texts; i++)
		if (errno_texts[i].errnum == errnum)
			return _(errno_texts[i].text);
	return strerror(errnum);
}

static void
text_put(char *dst, size_t size, const char *text)
{
	if (str_put(dst, size, text))
		return;
	str_put(dst, size - strlen("…"), text);
	memcpy(dst + strlen(dst), "…", sizeof "…");
}

int
err_set(struct err *e, int code, const char *fmt, ...)
{
	char text[2 * ERR_WHAT_SIZE];
	va_list ap;

	if (!e)
		return code;
	va_start(ap, fmt);
	if (vsnprintf(text, sizeof text, fmt, ap) < 0)
		text[0] = '\0';
	va_end(ap);
	e->code = code;
	e->flaw = FLAW_OTHER;
	e->hint[0] = '\0';
	text_put(e->what, sizeof e->what, text);
	return code;
}

int
err_sys(struct err *e, int errnum, const char *fmt, ...)
{
	char text[2 * ERR_WHAT_SIZE];
	va_list ap;

	if (!e)
		return -errnum;
	va_start(ap, fmt);
	if (vsnprintf(text, sizeof text, fmt, ap) < 0)
		text[0] = '\0';
	va_end(ap);
	return err_set(e, -errnum, _("%s: %s"), text, errno_text(errnum));
}

void
err_hint(struct err *e, const char *fmt, ...)
{
	char text[2 * ERR_WHAT_SIZE];
	va_list ap;

	if (!e)
		return;
	va_start(ap, fmt);
	if (vsnprintf(text, sizeof text, fmt, ap) < 0)
		text[0] = '\0';
	va_end(ap);
	text_put(e->hint, sizeof e->hint, text);
	if (e->flaw == FLAW_MISSPELT) /* the suggestion is no longer shown */
		e->flaw = FLAW_OTHER;
}

void
err_suggest(struct err *e, const char *typed, const char *meant)
{
	err_hint(e, _("Did you mean '%s'?"), meant);
	if (e && str_put(e->word, sizeof e->word, typed) &&
	    str_put(e->meant, sizeof e->meant, meant))
		e->flaw = FLAW_MISSPELT;
}

int
err_missing_key(struct err *e, const char *key, const char *hint)
{
	err_set(e, E_INPUT, _("'%s' is missing in this section"), key);
	err_hint(e, "%s", hint ? hint : "");
	if (e && str_put(e->word, sizeof e->word, key))
		e->flaw = FLAW_MISSING_KEY;
	return E_INPUT;
}

void
err_prefix(struct err *e, const char *fmt, ...)
{
	char text[2 * ERR_WHAT_SIZE];
	va_list ap;
	size_t used;

	if (!e)
		return;
	va_start(ap, fmt);
	if (vsnprintf(text, sizeof text, fmt, ap) < 0)
		text[0] = '\0';
	va_end(ap);
	used = strlen(text);
	str_put(text + used, sizeof text - used, _(": "));
	used = strlen(text);
	str_put(text + used, sizeof text - used, e->what);
	text_put(e->what, sizeof e->what, text);
}

/* French has a space before the colon, which may be a no-break space. */
const char *
err_unprefixed(const char *what, const char *prefix)
{
	if (!str_starts(what, prefix))
		return what;
	const char *rest = what + strlen(prefix);

	rest += strspn(rest, " \u00a0");
	return str_starts(rest, ": ") ? rest + strlen(": ") : what;
}
