/* Connections carried through a node: forwarded ports and commands, and the way through a jump
 * host. Each is a pipe between a local descriptor and a channel, with little held in between. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "backends/ssh/sshinner.h"
#include "base/alloc.h"
#include "base/loopback.h"
#include "base/nls.h"

enum { HELD_MAX = 128 << 10, READ_BYTES = 32 << 10 };

struct pipe {
	struct chan c; /* first */
	char *host;
	int port, fd;
	bool has_session, open, fd_ended, deaf, eof_sent, eof_passed;
	struct str up; /* from the descriptor to the node */
	uint64_t greeting; /* a timer, while the first byte is awaited */
	bool greeting_late;
	pipe_open_fn opened;
	void *ctx;
};

struct listener {
	struct bssh *s;
	char *host;
	int port, fd;
	long refused_uid; /* the last one; 0 = none */
	void (*done)(void *ctx, int local_port, const struct err *err);
	void *ctx;
};

/* ---- pipes ----------------------------------------------------------------------------- */

static void on_fd(void *ctx, int fd, short revents);

static void
pipe_watch(struct pipe *p)
{
	short events = 0;

	if (p->fd < 0)
		return;
	if (p->open && !p->fd_ended && p->up.len < HELD_MAX)
		events |= POLLIN;
	if (p->c.in[0].len)
		events |= POLLOUT;
	if (events)
		loop_fd_set(p->c.s->loop, p->fd, events, on_fd, p);
	else
		loop_fd_del(p->c.s->loop, p->fd);
}

static void
pipe_end(struct pipe *p, const struct err *err)
{
	pipe_open_fn opened = p->opened;

	if (p->c.dead)
		return;
	if (p->fd >= 0) {
		loop_fd_del(p->c.s->loop, p->fd);
		close(p->fd);
	}
	p->fd = -1;
	p->opened = NULL;
	loop_timer_del(p->c.s->loop, p->greeting);
	chan_drop(&p->c);
	if (opened)
		opened(p->ctx, err);
}

static void
pipe_refused(struct pipe *p)
{
	struct err err = { 0 };

	if (!ssh_is_connected(p->c.s->session))
		return;
	err_set(&err, E_REMOTE, _("'%s' cannot reach %s port %d"), p->c.s->login.name, p->host,
		p->port);
	err_hint(&err, _("Check that the service is listening, and that sshd allows forwarding."));
	pipe_end(p, &err);
}

static void
on_greeting_late(void *ctx)
{
	struct pipe *p = ctx;

	p->greeting_late = true;
	session_wake(p->c.s);
}

/* Windows' sshd confirms a forward to a closed port, and then closes it. So there only the far
 * end's first byte shows that it was reached; SSH and VNC servers both speak first. */
static void
pipe_confirm(struct pipe *p)
{
	struct bssh *s = p->c.s;
	pipe_open_fn opened = p->opened;

	if (s->login.shell != WIRE_POWERSHELL || p->c.in[0].len) {
		p->opened = NULL;
		opened(p->ctx, NULL);
	} else if (p->c.eof || p->c.closed || p->greeting_late) {
		pipe_refused(p);
	} else if (!p->greeting) {
		p->greeting = loop_timer_add(s->loop, s->login.connect_ms, on_greeting_late, p);
	}
}

static int
command_start(struct pipe *p)
{
	int rc = p->has_session ? SSH_OK : ssh_channel_open_session(p->c.ch);

	p->has_session = rc == SSH_OK;
	return p->has_session ? ssh_channel_request_exec(p->c.ch, p->host) : rc;
}

static void
pipe_connect(struct pipe *p)
{
	int rc;

	if (!p->c.ch && !chan_create(&p->c))
		return pipe_refused(p);
	if (p->port == FORWARD_COMMAND)
		rc = command_start(p);
	else
		rc = ssh_channel_open_forward(p->c.ch, p->host, p->port, "127.0.0.1", 0);
	if (rc == SSH_ERROR)
		return pipe_refused(p);
	p->open = rc == SSH_OK;
}

static void
pipe_up(struct pipe *p)
{
	int n = 0;

	while (p->up.len && (n = chan_write(&p->c, p->up.s, p->up.len)) > 0)
		str_drop(&p->up, (size_t)n);
	if (p->fd_ended && !p->up.len && !p->eof_sent) {
		p->eof_sent = true;
		ssh_channel_send_eof(p->c.ch);
	}
}

static void
pipe_down(struct pipe *p)
{
	struct str *in = &p->c.in[0];
	ssize_t n = (ssize_t)in->len;

	chan_take(&p->c, 1, p->c.in[1].len);
	if (n && !p->deaf)
		n = send(p->fd, in->s, in->len, MSG_NOSIGNAL | MSG_DONTWAIT);
	if (n < 0 && errno != EAGAIN && errno != EINTR)
		return pipe_end(p, NULL);
	if (n > 0)
		chan_take(&p->c, 0, (size_t)n);
	if (!in->len && (p->c.eof || p->c.closed) && !p->eof_passed) {
		p->eof_passed = true;
		shutdown(p->fd, SHUT_WR);
	}
}

static void
pipe_step(struct chan *c)
{
	struct pipe *p = (struct pipe *)c;

	if (!p->open)
		pipe_connect(p);
	if (p->open && p->opened)
		pipe_confirm(p);
	if (!p->open || p->opened || c->dead)
		return;
	pipe_up(p);
	pipe_down(p);
	if (!c->dead && p->eof_passed && (c->closed || p->eof_sent))
		pipe_end(p, NULL);
	pipe_watch(p);
}

static void
on_fd(void *ctx, int fd, short revents)
{
	struct pipe *p = ctx;
	char data[READ_BYTES];
	ssize_t n = 0;

	if (revents & (POLLIN | POLLHUP | POLLERR) && !p->fd_ended && p->up.len < HELD_MAX) {
		n = recv(fd, data, sizeof data, MSG_DONTWAIT);
		if (n > 0)
			str_addn(&p->up, data, (size_t)n);
		else if (n == 0 || (errno != EAGAIN && errno != EINTR))
			p->fd_ended = true;
	}
	/* nobody reads any more, and poll() would say so for ever */
	if (revents & (POLLHUP | POLLERR) && p->fd_ended)
		p->deaf = true;
	pipe_watch(p);
	session_pump(p->c.s);
}

static void
pipe_lost(struct chan *c, const struct err *err)
{
	pipe_end((struct pipe *)c, err);
}

static void
pipe_closed(struct chan *c)
{
	const struct err err = { .code = E_CANCELLED };

	pipe_end((struct pipe *)c, &err);
}

static void
pipe_free(struct chan *c)
{
	struct pipe *p = (struct pipe *)c;

	str_wipe(&p->up);
	free(p->host);
	free(p);
}

static const struct chan_ops pipe_ops = {
	.step = pipe_step,
	.lost = pipe_lost,
	.end = pipe_closed,
	.free = pipe_free,
};

struct pipe *
pipe_new(struct bssh *s, const char *host, int port, int take_fd, pipe_open_fn opened, void *ctx)
{
	struct pipe *p = xcalloc(1, sizeof *p);

	p->host = xstrdup(host);
	p->port = port;
	p->fd = take_fd;
	p->opened = opened;
	p->ctx = ctx;
	p->up = STR_INIT(2 * HELD_MAX);
	chan_init(&p->c, s, &pipe_ops);
	return p;
}

void
pipe_close(struct pipe *p)
{
	p->opened = NULL;
	pipe_end(p, NULL);
}

/* ---- listeners ------------------------------------------------------------------------- */

/* Names a user once in a row: somebody who connects in a loop must not fill the journal. A
 * connection without a user was closed already, as after our own test of the port. */
static void
refusal_emit(struct listener *ln, long uid)
{
	CLEAN_STR text = STR_INIT(512);

	if (uid < 0 || uid == ln->refused_uid)
		return;
	ln->refused_uid = uid;
	str_addf(&text, _("a connection of user %ld to a forwarded port was refused"), uid);
	session_notice(ln->s, NOTICE_FORWARD_REFUSED, str_text(&text));
}

/* Other users of this machine must not reach the node through our login. */
static void
on_accept(void *ctx, int fd, short revents)
{
	struct listener *ln = ctx;
	long uid;
	int peer = loopback_accept(fd, &uid);

	(void)revents;
	if (peer >= 0)
		pipe_new(ln->s, ln->host, ln->port, peer, NULL, NULL);
	else
		refusal_emit(ln, uid);
}

static void
listener_free(struct listener *ln)
{
	size_t i;

	for (i = 0; i < ln->s->listeners.n; i++)
		if (ln->s->listeners.at[i] == ln)
			break;
	if (i < ln->s->listeners.n)
		vec_remove(&ln->s->listeners, i);
	if (ln->fd >= 0) {
		loop_fd_del(ln->s->loop, ln->fd);
		close(ln->fd);
	}
	free(ln->host);
	free(ln);
}

static void
on_up(void *ctx, const struct err *up)
{
	struct listener *ln = ctx;
	struct err err = { 0 };
	int port = 0;

	if (up)
		err = *up;
	else if ((port = loopback_listen(0, &ln->fd)) < 0)
		err_sys(&err, -port, _("cannot listen on 127.0.0.1"));
	if (err.code) {
		ln->done(ln->ctx, 0, &err);
		listener_free(ln);
		return;
	}
	loop_fd_set(ln->s->loop, ln->fd, POLLIN, on_accept, ln);
	ln->done(ln->ctx, port, NULL);
}

void
forward_start(struct transport *t, const char *host, int port,
	      void (*done)(void *ctx, int local_port, const struct err *err), void *ctx)
{
	struct listener *ln = xcalloc(1, sizeof *ln);

	ln->s = (struct bssh *)t;
	ln->host = xstrdup(host);
	ln->port = port;
	ln->fd = -1;
	ln->done = done;
	ln->ctx = ctx;
	vec_push(&ln->s->listeners, ln);
	session_when_up(ln->s, on_up, ln);
}

void
forward_carry(struct transport *t, const char *host, int port, int take_fd, pipe_open_fn opened,
	      void *ctx)
{
	pipe_new((struct bssh *)t, host, port, take_fd, opened, ctx);
}

void
forward_end(struct bssh *s)
{
	while (s->listeners.n)
		listener_free(s->listeners.at[0]);
}
