/* Why a login started no shell, from what it printed instead. */
#include <string.h>
#include "backends/ssh/sshinner.h"
#include "base/nls.h"
#include "base/text.h"

enum { LINE_SHOWN = 160 }; /* bytes */

/* The last line that has text; NUL bytes count as blanks. */
static void
last_line_add(struct str *out, const struct startup *st)
{
	CLEAN_STR all = STR_INIT(4 * WIRE_NOISE_MAX);
	const char *line;

	str_addn(&all, str_text(&st->gate->noise), st->gate->noise.len);
	if (st->gate->dropped > st->gate->noise.len)
		str_addc(&all, '\n');
	str_addn(&all, str_text(&st->gate->tail), st->gate->tail.len);
	str_addn(&all, str_text(st->errors), st->errors->len);
	for (size_t i = 0; i < all.len; i++)
		if (!all.s[i])
			all.s[i] = ' ';
	while (all.len && strchr("\r\n ", all.s[all.len - 1]))
		all.s[--all.len] = '\0';
	line = strrchr(str_text(&all), '\n');
	line = line ? line + 1 : str_text(&all);
	line += strspn(line, " ");
	text_clean(out, line, strnlen(line, LINE_SHOWN), false);
}

static void
output_add(struct str *out, const struct startup *st)
{
	size_t bytes = st->gate->dropped + st->gate->tail.len + st->errors->len;

	last_line_add(out, st);
	if (out->len)
		return;
	if (bytes)
		str_addf(out, _("only whitespace or NUL bytes were printed (%zu bytes)"), bytes);
	else
		str_add(out, _("no output"));
}

/* What a node says instead of starting a shell, where that tells the way out. */
static const struct {
	const char *said, *hint;
} causes[] = {
	{ "Please login as the user",
	  N_("Root login is disabled on this node: set ssh.user to that user, "
	     "and ssh.sudo = yes.") },
	{ "must have a tty",
	  N_("Allow sudo without a terminal: add 'Defaults !requiretty' to the node's sudoers.") },
	{ "ConstrainedLanguage",
	  N_("PowerShell runs in Constrained Language Mode: exempt this account in the node's "
	     "AppLocker or App Control policy.") },
};

static const char *
cause_hint(const char *words, const char *otherwise)
{
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
		if (strstr(words, causes[i].said))
			return _(causes[i].hint);
	return otherwise;
}

static const char *
login_hint(const struct login *l, const char *words)
{
	if (l->shell == WIRE_POWERSHELL)
		return cause_hint(words, _("Log in with ssh and run powershell.exe. Check whether "
					   "antivirus software blocks it."));
	return cause_hint(words, _("Log in with ssh and check the account's login shell and "
				   "startup files."));
}

/* In the words of sshd, and of sudo. */
static bool
password_has_expired(const struct startup *st)
{
	const char *said = str_text(st->errors);

	return strstr(said, "Password change required") || strstr(said, "password is expired");
}

void
startup_ended(const struct login *l, const struct startup *st, struct err *err)
{
	CLEAN_STR output = STR_INIT(200);

	output_add(&output, st);
	if (st->upload) {
		err_set(err, E_REMOTE, _("PowerShell on '%s' needs Add-Type to receive files: %s"),
			l->name, output.s);
		err_hint(err, _("Check the free space on C: and the antivirus software."));
		return;
	}
	if (password_has_expired(st)) {
		err_set(err, E_AUTH, _("the password of '%s' on '%s' has expired"), l->user,
			l->name);
		err_hint(err, _("Log in once with ssh, which asks for a new one."));
		return;
	}
	if (!st->sudo) {
		err_set(err, E_REMOTE, _("'%s' did not start a shell: %s"), l->name, output.s);
		err_hint(err, "%s", login_hint(l, output.s));
		return;
	}
	err_set(err, E_AUTH, _("'%s' does not let '%s' use sudo: %s"), l->name, l->user, output.s);
	err_hint(err, "%s", cause_hint(output.s, _("Allow the user to run /bin/sh with sudo, "
						   "or log in as root.")));
	if (!cause_hint(output.s, NULL))
		err->flaw = FLAW_NO_SUDO;
}

void
startup_late(const struct login *l, const struct startup *st, int64_t waited_ms, struct err *err)
{
	CLEAN_STR output = STR_INIT(200);

	output_add(&output, st);
	err_set(err, E_TIMEOUT, _("'%s' did not start a shell within %d s: %s"), l->name,
		(int)((waited_ms + 500) / 1000), output.s);
	err_hint(err, "%s", login_hint(l, output.s));
}

void
startup_fallback_add(struct str *out, const struct startup *st)
{
	CLEAN_STR output = STR_INIT(200);

	output_add(&output, st);
	str_addf(out, _("PowerShell cannot open its input with Add-Type (%s). Scripts are sent "
			"in a less reliable way, and uploads will fail. Check the free space on "
			"C: and the antivirus software."), output.s);
}
