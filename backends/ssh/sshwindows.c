/* What a command needs beyond sshexec.c when its shell is Windows PowerShell. */
#include "backends/ssh/sshexec.h"
#include "base/nls.h"

bool
exec_is_powershell(const struct exec *e)
{
	return e->c.s->login.shell == WIRE_POWERSHELL;
}

bool
exec_is_unconfirmed(const struct exec *e)
{
	return exec_is_powershell(e) && e->gate.open && !e->output.received;
}

void
exec_output_add(struct str *out, struct exec *e, int stream)
{
	const struct str *in = &e->c.in[stream - 1];

	if (!exec_is_powershell(e))
		str_addn(out, str_text(in), in->len);
	else if (stream == 1)
		powershell_output_feed(&e->output, in->s, in->len, out);
	else
		clixml_feed(&e->errors, in->s, in->len, out);
	if (e->output.received)
		exec_set_unread(e, false);
}

void
exec_set_unread(struct exec *e, bool unread)
{
	if (unread && !e->unread)
		e->c.s->unread_inputs++;
	else if (!unread && e->unread)
		e->c.s->unread_inputs--;
	e->unread = unread;
}

/* No frame was sent before "ready", so nothing can run twice. */
bool
exec_fall_back(struct exec *e, const struct startup *st)
{
	if (!exec_is_powershell(e) || e->fallback || e->req.fed)
		return false;
	startup_fallback_add(&e->warning, st);
	e->fallback = true;
	return true;
}

void
exec_keep_fallback(struct exec *e)
{
	if (!e->fallback || e->c.s->needs_fallback)
		return;
	e->c.s->needs_fallback = true;
	session_notice(e->c.s, NOTICE_INPUT_FALLBACK, str_text(&e->warning));
}

void
exec_missing_report(const struct exec *e, bool late, struct err *err)
{
	const struct login *l = &e->c.s->login;

	if (e->output.received)
		err_set(err, E_REMOTE, _("PowerShell on '%s' ended without the script's exit code"),
			l->name);
	else
		err_set(err, late ? E_TIMEOUT : E_LOST,
			_("PowerShell on '%s' did not confirm the script, "
			  "so its result is unknown"),
			l->name);
	err_hint(err, _("Check whether antivirus software stops powershell.exe, and test the "
			"connection with 'bascule doctor --windows=%s@%s'."), l->user, l->asked);
}
