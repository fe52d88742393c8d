/* One command on a node: a channel, the ready line, the frames, the output, the end. */
#include <stdlib.h>
#include <string.h>
#include "backends/ssh/sshexec.h"
#include "base/alloc.h"
#include "base/nls.h"

static struct login *
exec_login(struct exec *e)
{
	return &e->c.s->login;
}

static void
exec_finish(struct exec *e, int status, const struct err *err)
{
	static const struct err fine;
	struct bssh *s = e->c.s;

	if (e->state == EXEC_DONE)
		return;
	e->state = EXEC_DONE;
	loop_timer_del(s->loop, e->deadline);
	loop_timer_del(s->loop, e->grace);
	loop_timer_del(s->loop, e->pause);
	loop_timer_del(s->loop, e->shell_timer);
	str_wipe(&e->frames);
	exec_set_unread(e, false);
	chan_drop(&e->c);
	e->req.on_done(e->req.ctx, status, err ? err : &fine);
}

static void
exec_fail(struct exec *e, int code, const char *what, const char *hint)
{
	struct err err = { 0 };

	err_set(&err, code, "%s", what);
	err_hint(&err, "%s", hint);
	exec_finish(e, 0, &err);
}

/* ---- getting the shell ----------------------------------------------------------------- */

static void
on_shell_late(void *ctx)
{
	struct exec *e = ctx;

	e->shell_timer = 0;
	e->shell_late = true;
	session_wake(e->c.s);
}

/* A login that has started no shell yet may never do so. Once it has, a slow start only means a
 * busy node, and the request's own deadline applies. PowerShell can hang in any session, so it
 * always gets a limit to start, and another to confirm the script. */
static bool
exec_start_is_limited(const struct exec *e)
{
	return !e->c.s->login_works || exec_is_powershell(e);
}

/* The user's time is not counted. */
static void
exec_await_shell(struct exec *e, bool from_now)
{
	struct bssh *s = e->c.s;

	loop_timer_del(s->loop, e->shell_timer);
	e->shell_timer = 0;
	e->shell_late = false;
	e->awaited = from_now;
	e->asked_ms = loop_now_ms(s->loop);
	if (from_now && exec_start_is_limited(e))
		e->shell_timer = loop_timer_add(s->loop, s->login.shell_ms, on_shell_late, e);
}

/* Gives its channel up, to ask for another. */
static void
exec_release(struct exec *e)
{
	e->c.s->active--;
	e->c.active = false;
	chan_release(&e->c);
	e->state = EXEC_QUEUED;
	exec_await_shell(e, false);
	session_wake(e->c.s);
}

/* After an end before "ready": forgets that shell, and asks for another. */
static void
exec_restart(struct exec *e)
{
	wire_gate_done(&e->gate);
	wire_gate_init(&e->gate, e->nonce);
	str_clear(&e->stderr_before);
	e->errors = (struct clixml){ 0 };
	loop_timer_del(e->c.s->loop, e->grace);
	e->grace = e->life_asked = 0;
	e->grace_over = e->c.eof = e->c.closed = e->c.exited = false;
	e->c.signal[0] = '\0';
	exec_release(e);
}

static void
exec_not_ready(struct exec *e, bool late)
{
	const struct startup st = { &e->gate, &e->stderr_before, e->sudo, e->req.fed };
	struct err err = { 0 };

	exec_output_add(&e->stderr_before, e, 2);
	/* sudo stops waiting for its password after passwd_timeout. */
	if (!late && (sudo_is_asking(e->c.s) || exec_fall_back(e, &st)))
		return exec_restart(e);
	if (late)
		startup_late(exec_login(e), &st, loop_now_ms(e->c.s->loop) - e->asked_ms, &err);
	else
		startup_ended(exec_login(e), &st, &err);
	exec_finish(e, 0, &err);
}

static void
on_pause(void *ctx)
{
	struct exec *e = ctx;

	e->pause = 0;
	session_wake(e->c.s);
}

/* The node allows fewer channels than we thought: wait for one of ours to end. Or it still counts
 * one that has ended: it takes a while to notice, and as long as a command that we gave up runs. */
static void
exec_requeue(struct exec *e)
{
	struct bssh *s = e->c.s;

	exec_release(e);
	if (s->active_max > 1 && s->active_max > s->room)
		s->active_max = s->active > s->room ? s->active : s->room;
	else
		e->pause = loop_timer_add(s->loop, BSSH_PAUSE_MS * (1 + (int64_t)e->refusals),
					  on_pause, e);
}

static void
exec_refused(struct exec *e)
{
	struct bssh *s = e->c.s;

	if (!ssh_is_connected(s->session))
		return; /* the pump tells */
	if (s->active > 1 || (s->room && ++e->refusals <= BSSH_REFUSALS_MAX))
		return exec_requeue(e);
	exec_fail(e, E_REMOTE, _("the node refuses to run a command on this connection"),
		  _("Check MaxSessions and PermitTTY in its sshd_config, and its sshd log."));
}

static void
exec_open(struct exec *e)
{
	struct bssh *s = e->c.s;

	if (e->pause || s->active >= s->active_max || sudo_is_asking(s))
		return;
	/* who logs in may be said by ~/.ssh/config, and so is known only now */
	e->sudo = s->login.sudo && s->login.shell == WIRE_SH && strcmp(s->login.user, "root") != 0;
	e->fallback |= s->needs_fallback && !e->req.fed;
	s->active++;
	e->c.active = true;
	if (chan_create(&e->c))
		e->state = EXEC_OPENING;
	else
		exec_refused(e);
}

static int
exec_request(struct exec *e)
{
	CLEAN_STR command = STR_INIT(WIRE_EXEC_MAX);

	if (e->sudo)
		wire_command_sudo(&command, e->nonce, e->prompt);
	else if (e->fallback)
		powershell_command(&command, POWERSHELL_PIPELINE, e->nonce);
	else if (e->c.s->login_is_sh)
		wire_command_direct(&command, e->nonce);
	else
		wire_command(&command, exec_login(e)->shell, e->nonce);
	return ssh_channel_request_exec(e->c.ch, str_text(&command));
}

static void
exec_write(struct exec *e)
{
	int n = chan_write(&e->c, e->frames.s + e->sent, e->frames.len - e->sent);

	if (n > 0)
		e->sent += (size_t)n;
	/* The node sends nothing that would wake the session while its window is open. */
	if (n > 0 && e->sent < e->frames.len)
		session_wake(e->c.s);
	if (e->sent < e->frames.len)
		return;
	str_wipe(&e->frames);
	e->all_sent = true;
	e->sent = 0;
	exec_set_unread(e, e->fallback);
	/* To PowerShell's usual reader, EOF means that we have left. */
	if (exec_is_powershell(e) ? e->fallback : !e->req.fed)
		ssh_channel_send_eof(e->c.ch);
}

/* A shell that has shown that nothing comes before our command need not say "ready" first. Secrets
 * wait for the word all the same. True when it was now. */
static bool
exec_hurry(struct exec *e)
{
	if (e->hurried || !e->c.s->login_is_quiet || e->sudo || e->req.nsecrets ||
	    e->frames.len > BSSH_PIECE_MAX)
		return false;
	e->hurried = true;
	exec_write(e);
	return true;
}

/* libssh reads while it writes: by then the node may have said yes, and the command all it had to say.
 * Without that yes its end would look like that of a shell that never started. */
static int
exec_request_hurried(struct exec *e)
{
	int rc = exec_request(e);

	if (rc != SSH_ERROR && exec_hurry(e) && rc == SSH_AGAIN)
		rc = exec_request(e);
	return rc;
}

static void
exec_advance(struct exec *e)
{
	int rc;

	if (e->state == EXEC_QUEUED)
		exec_open(e);
	if (e->state == EXEC_OPENING) {
		rc = ssh_channel_open_session(e->c.ch);
		if (rc == SSH_ERROR)
			return exec_refused(e);
		if (rc == SSH_OK) {
			e->state = EXEC_REQUESTING;
			chan_count(e->c.s);
		}
	}
	if (e->state == EXEC_REQUESTING) {
		rc = exec_request_hurried(e);
		if (rc == SSH_ERROR && ssh_is_connected(e->c.s->session))
			return exec_fail(e, E_REMOTE, _("the node refuses to run commands"),
					 _("Check ForceCommand and the account's permissions on the node."));
		if (rc == SSH_OK) {
			e->state = EXEC_GATE;
			exec_await_shell(e, true);
		}
	}
}

/* ---- through the gate ------------------------------------------------------------------ */

/* sudo asks on stderr, with our own prompt: once for the password, and again when it was wrong. */
static void
exec_sudo(struct exec *e)
{
	const char *at, *password;

	if (e->stderr_before.len > WIRE_NOISE_MAX / 2)
		str_drop(&e->stderr_before, e->stderr_before.len - WIRE_NOISE_MAX / 4);
	exec_output_add(&e->stderr_before, e, 2);
	chan_take(&e->c, 1, e->c.in[1].len);
	at = memmem(str_text(&e->stderr_before), e->stderr_before.len, e->prompt,
		    strlen(e->prompt));
	if (!e->sudo || !at)
		return;
	if (e->password_sent)
		sudo_password_wrong(e->c.s, e->password_reused);
	if (e->password_sent && !e->password_reused)
		return exec_fail(e, E_AUTH, _("sudo did not accept the password"),
				 _("Try again with the login user's own password."));
	e->password_sent = false;
	enum sudo_answer answer = sudo_password(e->c.s, &password);

	switch (answer) {
	case SUDO_WAIT:
		exec_await_shell(e, false);
		break;
	case SUDO_DECLINED:
		exec_fail(e, E_AUTH, _("sudo needs a password and none was given"),
			  _("Enter it at the prompt, or grant the user NOPASSWD in sudoers."));
		break;
	case SUDO_HAVE:
	case SUDO_REUSED:
		e->password_reused = answer == SUDO_REUSED;
		e->password_sent = true;
		exec_await_shell(e, true);
		str_clear(&e->stderr_before);
		ssh_channel_write(e->c.ch, password, (uint32_t)strlen(password));
		ssh_channel_write(e->c.ch, "\n", 1);
		break;
	}
}

/* Every later shell of the connection prints the same, so only the first one is reported. */
static void
exec_first_shell(struct exec *e)
{
	CLEAN_STR text = STR_INIT(256);

	e->c.s->login_works = true;
	if (!e->gate.dropped)
		return;
	str_addf(&text, _("ignored %zu bytes of output printed at login"), e->gate.dropped);
	session_notice(e->c.s, NOTICE_LOGIN_OUTPUT, str_text(&text));
}

static void
exec_gate(struct exec *e)
{
	struct str *in = &e->c.in[0];
	size_t used = wire_gate_feed(&e->gate, str_text(in), in->len);

	chan_take(&e->c, 0, used);
	if (!e->gate.open) {
		if (!e->hurried)
			exec_sudo(e);
		if (e->shell_late && exec_start_is_limited(e) && e->state == EXEC_GATE)
			exec_not_ready(e, true);
		return;
	}
	exec_await_shell(e, exec_is_powershell(e));
	if (!e->hurried && !exec_is_powershell(e)) {
		e->c.s->login_is_quiet = e->gate.login_is_sh && !e->sudo && !e->gate.noise.len &&
					 !e->stderr_before.len && !e->c.in[1].len;
		chan_take(&e->c, 1, e->c.in[1].len);
	}
	e->c.s->login_is_sh = e->gate.login_is_sh && !e->sudo;
	e->c.s->t.round_trips++;
	e->state = EXEC_SENDING;
	if (!e->c.s->login_works)
		exec_first_shell(e);
	exec_keep_fallback(e);
}

static void
exec_send(struct exec *e)
{
	if (!e->all_sent)
		exec_write(e);
	if (e->all_sent)
		e->state = EXEC_RUNNING;
}

/* ---- output and end -------------------------------------------------------------------- */

static void
exec_note_cut(struct exec *e)
{
	if (e->cut)
		return;
	e->cut = true;
	e->req.on_out(e->req.ctx, 2, EXEC_OUTPUT_CUT, strlen(EXEC_OUTPUT_CUT));
}

static void
exec_deliver(struct exec *e, int stream, const struct str *text)
{
	size_t n = text->len, room = e->req.endless ? n : EXEC_OUTPUT_MAX - e->passed;
	bool cut = n > room;

	if (cut)
		n = room;
	e->passed += n;
	if (n && e->req.on_out)
		e->req.on_out(e->req.ctx, stream, text->s, n);
	if (cut && !e->c.dead && e->req.on_out)
		exec_note_cut(e);
}

static void
exec_pass(struct exec *e, int stream)
{
	struct str *in = &e->c.in[stream - 1];
	CLEAN_STR plain = STR_INIT(2 * BSSH_HELD_MAX);

	if (!in->len)
		return;
	if (exec_is_powershell(e))
		exec_output_add(&plain, e, stream);
	exec_deliver(e, stream, exec_is_powershell(e) ? &plain : in);
	if (!e->c.dead)
		chan_take(&e->c, stream - 1, in->len);
	/* Its process may linger on a stuck thread, until the channel is closed. */
	e->c.exited |= e->output.exited;
}

static void
exec_pass_all(struct exec *e)
{
	exec_pass(e, 1);
	if (!e->c.dead)
		exec_pass(e, 2);
}

/* What a flood brings meanwhile waits until the others had their turn. */
static bool
exec_has_more(const struct exec *e)
{
	return e->state >= EXEC_GATE && (e->c.in[0].len || e->c.in[1].len);
}

/* Of the output, too, nothing more is due once sshd has come round to answer: on a busy node that
 * may be long after it sent the exit status, and the end of the output comes after that. It is asked
 * twice, since it may answer before it looks at the command's pipes. */
static void
on_grace(void *ctx)
{
	struct exec *e = ctx;
	struct bssh *s = e->c.s;

	e->grace = 0;
	if (!e->life_asked || s->counter.in_bytes != e->heard_bytes) {
		e->grace_over = e->life_asked == 2;
		if (e->grace_over)
			return session_wake(s);
		session_ask(s);
		e->heard_bytes = s->counter.in_bytes;
		e->life_asked++;
	}
	e->grace = loop_timer_add(s->loop, BSSH_ANSWER_MS, on_grace, e);
}

static void
exec_unreported(struct exec *e, bool late)
{
	struct err err = { 0 };

	exec_missing_report(e, late, &err);
	exec_finish(e, 0, &err);
}

static void
exec_ended(struct exec *e)
{
	struct err err = { 0 };

	if (e->output.exited)
		return exec_finish(e, e->output.status, NULL);
	if (exec_is_powershell(e))
		return exec_unreported(e, false);
	if (e->c.exited && !e->c.signal[0])
		return exec_finish(e, e->c.status, NULL);
	if (e->c.exited)
		err_set(&err, E_REMOTE, _("the command on '%s' was killed by signal %s"),
			exec_login(e)->name, e->c.signal);
	else
		err_set(&err, E_REMOTE, _("the command on '%s' ended without an exit status"),
			exec_login(e)->name);
	err_hint(&err,
		 _("Check the node's system log (out of memory, killed process, reboot), then run the check again."));
	exec_finish(e, 0, &err);
}

/* A program left behind may keep the output open for ever: the exit status ends it soon. */
static void
exec_settle(struct exec *e)
{
	if (e->c.dead)
		return;
	if (exec_has_more(e))
		return session_wake(e->c.s);
	if ((e->c.closed || (e->c.exited && e->grace_over)) && e->state < EXEC_SENDING)
		exec_not_ready(e, false);
	else if (e->c.closed || (e->c.exited && e->grace_over))
		exec_ended(e);
	else if (e->c.exited && !e->grace)
		e->grace = loop_timer_add(e->c.s->loop, BSSH_GRACE_MS, on_grace, e);
}

/* True when it needs no node to end. */
static bool
exec_gave_up(struct exec *e)
{
	if (e->refused.code)
		exec_finish(e, 0, &e->refused);
	else if (e->cancelled)
		exec_fail(e, E_CANCELLED, _("cancelled"), "");
	else if ((e->late || e->shell_late) && exec_is_unconfirmed(e))
		exec_unreported(e, true);
	else if (e->late && e->awaited && !e->gate.open && exec_start_is_limited(e))
		exec_not_ready(e, true);
	else if (e->late)
		exec_fail(e, E_TIMEOUT, _("the command timed out"),
			  _("Check the load on the node, or allow more time."));
	return e->state == EXEC_DONE;
}

static void
exec_step(struct chan *c)
{
	struct exec *e = (struct exec *)c;

	if (exec_gave_up(e) || !c->s->session)
		return;
	exec_advance(e);
	if (e->state == EXEC_GATE && e->fallback && !e->all_sent)
		exec_write(e);
	if (e->state == EXEC_GATE)
		exec_gate(e);
	if (e->state == EXEC_SENDING || e->state == EXEC_RUNNING)
		exec_send(e);
	if (e->state >= EXEC_SENDING)
		exec_pass_all(e);
	exec_settle(e);
}

static void
exec_lost(struct chan *c, const struct err *err)
{
	struct exec *e = (struct exec *)c;
	struct err copy = *err;

	if (exec_gave_up(e))
		return;
	if (e->state >= EXEC_SENDING)
		exec_pass_all(e);
	if (e->state == EXEC_DONE)
		return;
	if (e->state == EXEC_RUNNING && e->c.exited)
		return exec_ended(e);
	/* nothing runs before the last frame: then it is certain that nothing did */
	if (copy.code == E_LOST && e->state < EXEC_SENDING && !e->all_sent)
		copy.code = -ECONNRESET;
	exec_finish(e, 0, &copy);
}

static void
exec_end(struct chan *c)
{
	exec_fail((struct exec *)c, E_CANCELLED, _("the connection was closed"), "");
}

static void
exec_free(struct chan *c)
{
	struct exec *e = (struct exec *)c;

	loop_forget(e->c.s->loop, e);
	wire_gate_done(&e->gate);
	str_done(&e->stderr_before);
	str_done(&e->warning);
	free(e);
}

/* The limit begins again after each question of the login or of sudo. */
static void
on_deadline(void *ctx)
{
	struct exec *e = ctx;
	struct bssh *s = e->c.s;
	int64_t left_ms = session_prompted_ms(s) + e->req.deadline_ms - loop_now_ms(s->loop);

	if (left_ms > 0) {
		e->deadline = loop_timer_add(s->loop, left_ms, on_deadline, e);
		return;
	}
	e->deadline = 0;
	e->late = true;
	chan_step(&e->c);
}

static void
step_soon(void *ctx)
{
	chan_step(ctx);
}

static const struct chan_ops exec_ops = {
	.step = exec_step,
	.lost = exec_lost,
	.end = exec_end,
	.free = exec_free,
};

struct exec *
exec_start(struct transport *t, const struct exec_req *req)
{
	struct bssh *s = (struct bssh *)t;
	struct exec *e = xcalloc(1, sizeof *e);

	e->req = *req;
	random_hex(e->nonce, sizeof e->nonce / 2);
	random_hex(e->prompt, sizeof e->prompt / 2);
	wire_gate_init(&e->gate, e->nonce);
	powershell_output_init(&e->output, e->nonce);
	e->warning = STR_INIT(1024);
	e->stderr_before = STR_INIT(WIRE_NOISE_MAX);
	e->frames = STR_INIT(2 * WIRE_SCRIPT_MAX);
	if (wire_frames(&e->frames, s->login.shell, req, &e->refused) < 0)
		loop_defer(s->loop, step_soon, e);
	if (req->deadline_ms > 0)
		e->deadline = loop_timer_add(s->loop, req->deadline_ms, on_deadline, e);
	chan_init(&e->c, s, &exec_ops);
	return e;
}

void
exec_feed(struct transport *t, struct exec *e, const char *data, size_t n)
{
	(void)t;
	e->frames.max = e->frames.len + 2 * n + WIRE_EXEC_MAX;
	wire_payload(&e->frames, exec_login(e)->shell, data, n);
	e->all_sent = false;
	session_wake(e->c.s);
}

void
exec_cancel(struct transport *t, struct exec *e)
{
	(void)t;
	if (e->state == EXEC_DONE || e->cancelled)
		return;
	e->cancelled = true;
	loop_defer(e->c.s->loop, step_soon, e);
}
