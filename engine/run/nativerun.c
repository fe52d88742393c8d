/* Runs the steps that the program carries out itself. */
#include <stdlib.h>
#include <string.h>
#include "engine/plan/marker-args.h"
#include "engine/run/answer.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/nativerun.h"
#include "engine/run/progress.h"
#include "engine/run/runsecret.h"

struct native_run {
	struct native_call call;
	struct run *run;
	struct task *task;
	const struct native *native;
	void *work;
};

static void
native_tell(void *ctx, const char *kind, const char *const *args, size_t nargs)
{
	struct native_run *n = ctx;

	if (!strcmp(kind, "value") && nargs == ARG_VALUE_TEXT + 1)
		run_value(n->run, n->task, args[ARG_VALUE_NAME], args[ARG_VALUE_TEXT]);
	else if (nargs)
		run_reason(n->run, n->task,
			   !strcmp(kind, "warn")   ? EV_WARN
			   : !strcmp(kind, "hint") ? EV_HINT
						   : EV_REASON,
			   args[ARG_MESSAGE_ID], args + ARG_MESSAGE_ARGS, nargs - ARG_MESSAGE_ARGS);
}

static void
native_say(void *ctx, const char *text)
{
	struct native_run *n = ctx;
	CLEANUP(freep) char *line = xasprintf("%s\n", text);

	run_output(n->run, n->task, n->task->node, 1, line, strlen(line));
}

static void
native_done(void *ctx, int code, const struct err *err)
{
	struct native_run *n = ctx;
	struct run *r = n->run;

	for (size_t i = 0; i < r->natives.n; i++)
		if (r->natives.at[i] == n) {
			vec_remove(&r->natives, i);
			break;
		}
	if (!r->ended) {
		if (err && err->code)
			n->task->err = *err;
		task_checked(r, n->task,
			     code == CHECK_HOLDS || code == CHECK_TODO ? code : CHECK_UNKNOWN);
		schedule_later(r);
	}
	free(n);
}

static struct transport *
native_link(void *ctx, const struct node *node, struct err *err)
{
	struct native_run *n = ctx;
	struct link *l = link_for(n->run, node);

	if (link_is_given_up(l) && err)
		*err = l->err;
	return link_is_given_up(l) ? NULL : l->transport;
}

static const char *
native_secret(void *ctx, const char *name)
{
	return runsecret_find(((struct native_run *)ctx)->run, name);
}

void
native_start(struct run *r, struct task *t, const struct native *native)
{
	struct native_run *n = xcalloc(1, sizeof *n);

	n->run = r;
	n->task = t;
	n->call = (struct native_call){
		.loop = r->loop, .sv = r->sv, .model = r->plan->model, .world = r->opts.world,
		.asker = &r->asker, .task = t, .values = r->values, .secret = native_secret,
		.link = native_link, .tell = native_tell, .say = native_say, .done = native_done,
		.applying = r->opts.mode == MODE_APPLY && r->opts.lease, .ctx = n,
	};
	n->native = native;
	vec_push(&r->natives, n);
	run_progress(r, t)->check.missing = 0; /* it waited for what it needs */
	run_progress(r, t)->check.restarts = r->restarts - links_restarting(r);
	task_turn(r, t, TURN_ASKED);
	n->work = native->check(&n->call);
}

void
natives_cancel(struct run *r)
{
	struct native_run **n;

	vec_each(n, &r->natives) {
		(*n)->native->cancel((*n)->work);
		free(*n);
	}
	vec_free(&r->natives);
}
