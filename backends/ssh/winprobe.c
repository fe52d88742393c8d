/* A probe's connection and commands. Unlike the rest of this folder, these calls run the loop. */
#include "backends/ssh/winprobe.h"

#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "backends/ssh/powershell.h"

enum { OUTPUT_MAX = 64 << 10, INPUT_MAX = 1 << 20, TURN_MS = 50 };

static void
on_ended(void *ctx, const struct err *err)
{
	struct winprobe *p = ctx;

	p->running--;
	if (err && err->code) {
		p->failures++;
		p->err = *err;
	}
}

bool
winprobe_open(struct winprobe *p, struct loop *l, const struct bssh_params *params,
	      const struct asker *asker)
{
	*p = (struct winprobe){
		.s = (struct bssh *)bssh_new(l, params, asker), .running = 1, .status = -1,
		.out = STR_INIT(OUTPUT_MAX), .errors = STR_INIT(OUTPUT_MAX),
		.raw = { .line = STR_INIT(INPUT_MAX), .input = STR_INIT(INPUT_MAX), .probe = p },
	};
	session_when_up(p->s, on_ended, p);
	while (p->running)
		loop_turn(l, TURN_MS);
	p->began_ms = loop_now_ms(l);
	return !p->failures;
}

void
winprobe_close(struct winprobe *p)
{
	session_close(p->s);
	str_done(&p->out);
	str_done(&p->errors);
}

int64_t
winprobe_elapsed_ms(const struct winprobe *p)
{
	return loop_now_ms(p->s->loop) - p->began_ms;
}

static void
on_out(void *ctx, int stream, const char *data, size_t n)
{
	struct winprobe *p = ctx;

	str_addn(stream == 1 ? &p->out : &p->errors, data, n);
}

static void
raw_lost(struct chan *c, const struct err *err)
{
	chan_drop(c);
	on_ended(((struct raw_command *)c)->probe, err);
}

static int
raw_advance(struct raw_command *r)
{
	int rc;

	if (!r->c.ch && !chan_create(&r->c))
		return SSH_ERROR;
	if (!r->opened && (rc = ssh_channel_open_session(r->c.ch)) != SSH_OK)
		return rc;
	r->opened = true;
	rc = r->line.len ? ssh_channel_request_exec(r->c.ch, r->line.s)
			 : ssh_channel_request_subsystem(r->c.ch, "sftp");
	r->started = rc == SSH_OK;
	return rc;
}

static void
raw_write(struct raw_command *r)
{
	int n;

	while (r->input.len && (n = chan_write(&r->c, r->input.s, r->input.len)) > 0)
		str_drop(&r->input, (size_t)n);
	if (r->ends_input && !r->input.len) {
		r->ends_input = false;
		ssh_channel_send_eof(r->c.ch);
	}
}

static void
raw_step(struct chan *c)
{
	struct raw_command *r = (struct raw_command *)c;

	if (!r->started && raw_advance(r) == SSH_ERROR)
		return raw_lost(c, &(struct err){ .code = E_REMOTE });
	if (r->started)
		raw_write(r);
	for (int i = 0; i < 2; i++) {
		on_out(r->probe, i + 1, str_text(&c->in[i]), c->in[i].len);
		chan_take(c, i, c->in[i].len);
	}
	if (c->exited)
		r->probe->status = c->status;
	if (c->closed || (c->exited && c->eof))
		raw_lost(c, NULL);
}

static void
raw_free(struct chan *c)
{
	str_done(&((struct raw_command *)c)->line);
	str_done(&((struct raw_command *)c)->input);
}

void
winprobe_start_raw(struct winprobe *p, const char *script)
{
	static const struct chan_ops ops = {
		.step = raw_step, .lost = raw_lost, .end = chan_drop, .free = raw_free,
	};

	if (script)
		powershell_encode(&p->raw.line, script);
	p->running++;
	chan_init(&p->raw.c, p->s, &ops);
}

void
winprobe_send(struct winprobe *p, const char *data, size_t n, bool last)
{
	if (p->raw.c.dead)
		return;
	str_addn(&p->raw.input, data, n);
	p->raw.ends_input = last;
	session_wake(p->s);
}

static void
on_done(void *ctx, int status, const struct err *err)
{
	((struct winprobe *)ctx)->status = err->code ? -1 : status;
	on_ended(ctx, err);
}

struct exec *
winprobe_start(struct winprobe *p, struct exec_req req)
{
	req.on_out = on_out;
	req.on_done = on_done;
	req.ctx = p;
	p->running++;
	return exec_start(&p->s->t, &req);
}

void
winprobe_start_forward(struct winprobe *p, const char *host, int port)
{
	int ends[2];

	p->running++;
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) < 0)
		return on_ended(p, &(struct err){ .code = -errno });
	close(ends[0]);
	pipe_new(p->s, host, port, ends[1], on_ended, p);
}

bool
winprobe_wait(struct winprobe *p, const char *text, int64_t limit_ms)
{
	struct loop *l = p->s->loop;
	int64_t until_ms = loop_now_ms(l) + limit_ms;

	while (!text || !memmem(str_text(&p->out), p->out.len, text, strlen(text))) {
		if (until_ms < session_prompted_ms(p->s) + limit_ms)
			until_ms = session_prompted_ms(p->s) + limit_ms;
		if (!p->running || loop_now_ms(l) >= until_ms)
			return !text && !p->running;
		loop_turn(l, TURN_MS);
		if (loop_now_ms(l) - p->s->heard_ms > p->silence_ms)
			p->silence_ms = loop_now_ms(l) - p->s->heard_ms;
	}
	return true;
}
