/* The shell is freed when its exec ends, which may be after its owner has closed it. */
#include "engine/run/uploadshell.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/str.h"

enum { CALL_BYTES = 4096, LINE_BYTES = 4096 };

struct upload_shell {
	struct upload_shell **owner; /* NULL = closed */
	struct loop *loop;
	struct transport *transport;
	struct exec *exec;
	struct exec_req req; /* of the last call */
	uint64_t deadline;   /* a timer, while that call has no answer */
	struct str line;
};

static void
call_end(struct upload_shell *s, int status, const struct err *err)
{
	if (!s->deadline)
		return;
	loop_timer_del(s->loop, s->deadline);
	s->deadline = 0;
	s->req.on_done(s->req.ctx, status, err);
}

static void
on_out(void *ctx, int stream, const char *data, size_t n)
{
	struct upload_shell *s = ctx;

	for (size_t i = 0; i < n && s->owner; i++) {
		str_addc(&s->line, data[i]);
		if (data[i] != '\n')
			continue;
		const char *line = str_text(&s->line);

		if (str_starts(line, "@upload 0") || str_starts(line, "@upload 7"))
			call_end(s, line[strlen("@upload ")] - '0', &(struct err){ 0 });
		else if (s->line.len > strlen("\r\n"))
			s->req.on_out(s->req.ctx, stream, line, s->line.len);
		str_clear(&s->line);
	}
}

static void
on_done(void *ctx, int status, const struct err *err)
{
	struct upload_shell *s = ctx;

	(void)status;
	if (s->owner)
		*s->owner = NULL;
	call_end(s, 1, err);
	str_done(&s->line);
	free(s);
}

static void
on_deadline(void *ctx)
{
	struct upload_shell *s = ctx;
	struct err err = { 0 };

	s->deadline = 0;
	upload_shell_close(s);
	err_set(&err, E_TIMEOUT, "%s", _("the command timed out"));
	s->req.on_done(s->req.ctx, 0, &err);
}

void
upload_shell_call(struct upload_shell **shell, struct loop *loop, struct transport *t,
		  const struct exec_req *req, const char *call)
{
	struct upload_shell *s = *shell;
	char padded[CALL_BYTES + 1];

	if (!s) {
		*shell = s = xcalloc(1, sizeof *s);
		*s = (struct upload_shell){ shell, loop, t, .line = STR_INIT(LINE_BYTES) };
		s->exec = t->ops->exec(t, &(struct exec_req){
			.verb = req->verb, .nonce = req->nonce, .script = req->script,
			.script_len = req->script_len, .fed = true, .on_out = on_out,
			.on_done = on_done, .ctx = s });
	}
	s->req = *req;
	s->deadline = loop_timer_add(loop, req->deadline_ms, on_deadline, s);
	snprintf(padded, sizeof padded, "%-*s", CALL_BYTES, call);
	t->ops->feed(t, s->exec, padded, CALL_BYTES);
	if (req->input)
		t->ops->feed(t, s->exec, req->input, req->input_len);
}

void
upload_shell_close(struct upload_shell *s)
{
	if (!s)
		return;
	loop_timer_del(s->loop, s->deadline);
	s->deadline = 0;
	*s->owner = NULL;
	s->owner = NULL;
	s->transport->ops->cancel(s->transport, s->exec);
}
