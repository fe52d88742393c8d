/* An interactive shell on a pseudo-terminal of the node. */
#include <stdlib.h>
#include <string.h>
#include "backends/ssh/sshinner.h"
#include "base/alloc.h"
#include "base/nls.h"

enum { INPUT_MAX = 1 << 20 };

enum shell_state { OPENING, PTY, STARTING, RUNNING, DONE };

struct shell {
	struct chan c; /* first */
	enum shell_state state;
	const struct shell_ops *ops;
	void *ctx;
	char *command; /* NULL = the login shell */
	int columns, rows;
	bool resized;
	struct str input;
	unsigned refusals;
	uint64_t pause; /* timer */
};

static void
finish(struct shell *sh, const struct err *err)
{
	static const struct err fine;

	if (sh->state == DONE)
		return;
	sh->state = DONE;
	loop_timer_del(sh->c.s->loop, sh->pause);
	chan_drop(&sh->c);
	if (sh->ops)
		sh->ops->done(sh->ctx, err ? err : &fine);
}

static void
fail(struct shell *sh)
{
	struct err err = { 0 };

	if (!ssh_is_connected(sh->c.s->session))
		return; /* the pump tells */
	err_set(&err, E_REMOTE, _("'%s' refused to allocate a terminal"), sh->c.s->login.name);
	err_hint(&err, _("Check PermitTTY and the account's login shell on the node."));
	finish(sh, &err);
}

static void
on_pause(void *ctx)
{
	struct shell *sh = ctx;

	sh->pause = 0;
	session_wake(sh->c.s);
}

/* A node that allows few channels may still count the one that was given up for this terminal. */
static void
refused(struct shell *sh)
{
	struct bssh *s = sh->c.s;

	if (sh->state != OPENING || !ssh_is_connected(s->session) || !s->room ||
	    ++sh->refusals > BSSH_REFUSALS_MAX)
		return fail(sh);
	chan_release(&sh->c);
	sh->pause = loop_timer_add(s->loop, BSSH_PAUSE_MS * (int64_t)sh->refusals, on_pause, sh);
}

/* The user's own terminal is what draws. */
static const char *
terminal_kind(void)
{
	const char *kind = getenv("TERM");

	return kind && *kind ? kind : "xterm-256color";
}

/* Since libssh 0.11, ssh_channel_request_pty_size() sends the modes of our own terminal, which is
 * raw while it is lent: the shell would neither echo nor see the end of a line. */
static int
terminal_request(struct shell *sh)
{
#if LIBSSH_VERSION_INT >= SSH_VERSION_INT(0, 11, 0)
	static const unsigned char none[] = { 0 };

	return ssh_channel_request_pty_size_modes(sh->c.ch, terminal_kind(), sh->columns, sh->rows,
						  none, sizeof none);
#else
	return ssh_channel_request_pty_size(sh->c.ch, terminal_kind(), sh->columns, sh->rows);
#endif
}

/* SSH_AGAIN leaves the state as it is. */
static void
advance(struct shell *sh)
{
	int rc = SSH_OK;

	if (sh->pause)
		return;
	if (!sh->c.ch && !chan_create(&sh->c))
		return fail(sh);
	if (sh->state == OPENING && (rc = ssh_channel_open_session(sh->c.ch)) == SSH_OK)
		sh->state = PTY;
	if (sh->state == PTY)
		rc = terminal_request(sh);
	if (sh->state == PTY && rc == SSH_OK) {
		sh->state = STARTING;
		sh->resized = false;
	}
	if (sh->state == STARTING)
		rc = sh->command ? ssh_channel_request_exec(sh->c.ch, sh->command)
				 : ssh_channel_request_shell(sh->c.ch);
	if (sh->state == STARTING && rc == SSH_OK)
		sh->state = RUNNING;
	if (rc == SSH_ERROR)
		refused(sh);
}

static void
pass(struct shell *sh, int stream)
{
	struct str *in = &sh->c.in[stream];

	if (!in->len || sh->c.dead)
		return;
	sh->ops->out(sh->ctx, in->s, in->len);
	if (!sh->c.dead)
		chan_take(&sh->c, stream, in->len);
}

static void
ended(struct shell *sh)
{
	struct err err = { 0 };

	if (sh->command && sh->c.status)
		err_set(&err, E_STEP, _("the command on '%s' exited with code %d"),
			sh->c.s->login.name, sh->c.status);
	finish(sh, &err);
}

static void
step(struct chan *c)
{
	struct shell *sh = (struct shell *)c;
	int n;

	if (sh->state < RUNNING)
		advance(sh);
	if (sh->state != RUNNING)
		return;
	if (sh->resized)
		ssh_channel_change_pty_size(c->ch, sh->columns, sh->rows);
	sh->resized = false;
	if (sh->input.len && (n = chan_write(c, sh->input.s, sh->input.len)) > 0)
		str_drop(&sh->input, (size_t)n);
	pass(sh, 0);
	pass(sh, 1);
	if (c->in[0].len || c->in[1].len)
		session_wake(c->s);
	else if (!c->dead && (c->closed || (c->eof && !sh->command)))
		ended(sh);
}

static void
lost(struct chan *c, const struct err *err)
{
	finish((struct shell *)c, err);
}

static void
end(struct chan *c)
{
	const struct err err = { .code = E_CANCELLED };

	finish((struct shell *)c, &err);
}

static void
shell_free(struct chan *c)
{
	struct shell *sh = (struct shell *)c;

	str_wipe(&sh->input);
	free(sh->command);
	free(sh);
}

static const struct chan_ops chan_ops = {
	.step = step,
	.lost = lost,
	.end = end,
	.free = shell_free,
};

struct shell *
shell_start(struct transport *t, const char *command, int columns, int rows,
	    const struct shell_ops *ops, void *ctx)
{
	struct shell *sh = xcalloc(1, sizeof *sh);

	sh->ops = ops;
	sh->ctx = ctx;
	sh->command = command ? xstrdup(command) : NULL;
	sh->columns = columns;
	sh->rows = rows;
	sh->input = STR_INIT(INPUT_MAX);
	chan_init(&sh->c, (struct bssh *)t, &chan_ops);
	return sh;
}

void
shell_write(struct shell *sh, const char *data, size_t n)
{
	str_addn(&sh->input, data, n);
	session_wake(sh->c.s);
}

void
shell_resize(struct shell *sh, int columns, int rows)
{
	sh->columns = columns;
	sh->rows = rows;
	sh->resized = true;
	session_wake(sh->c.s);
}

void
shell_close(struct shell *sh)
{
	sh->ops = NULL;
	finish(sh, NULL);
}
