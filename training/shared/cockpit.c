/* Runs the simulated cluster of an exercise under a cockpit, and has its actions judged. */
#include "training/shared/cockpit.h"

#include "base/nls.h"

enum { TICK_MS = 200, SPEED = 20 };

static void
acted(void *ctx, const struct operation *op, int code)
{
	struct exercise_cockpit *x = ctx;

	x->ended = true;
	x->unfinished = code && (op ? op->acted : x->cockpit->update->acted);
	str_clear(&x->command);
	if (!code && op)
		request_text_add(&x->command, &op->request);
	else if (!code)
		str_add(&x->command, "update");
	cockpit_watch(x->cockpit, false);
}

static void
goals_say(const struct exercise_session *t)
{
	const struct tutor *tutor = &t->tutor;
	size_t reached = 0;

	for (size_t i = 0; i < tutor->ex->goals.n; i++)
		reached += tutor->stage->outcomes[i].state == OUTCOME_GREEN;
	if (tutor_solved(tutor))
		app_say(t->app, ROLE_OK, "%s", _("Solved. Esc goes back to the exercise."));
	else
		app_say(t->app, ROLE_HINT, _("Goals reached: %zu of %zu. Esc shows them."), reached,
			tutor->ex->goals.n);
}

/* The cluster is built anew from the recorded commands, so nothing may be reading it meanwhile. */
static void
action_judge(struct exercise_cockpit *x)
{
	struct tutor *tutor = &x->t->tutor;
	struct cockpit *c = x->cockpit;
	struct err err = { 0 };

	while ((c->look || c->why) && loop_turn(tutor->stage->ws.loop, -1))
		;
	cockpit_watch(c, false);
	if (x->command.len ? tutor_do(tutor, str_text(&x->command), &err)
			   : work_settle(tutor->stage, &err)) {
		work_settle(tutor->stage, &(struct err){ 0 });
		app_say(x->t->app, ROLE_FAIL, "%s. %s", err.what, err.hint);
	} else if (x->command.len) {
		goals_say(x->t);
	} else if (x->unfinished) {
		app_say(x->t->app, ROLE_WARN, "%s",
			_("In an exercise, an action that does not finish is undone."));
	}
	x->ended = false;
	cockpit_watch(c, true);
}

static void
slice_end(void *loop)
{
	loop_stop(loop);
}

static void
tick(void *ctx)
{
	struct exercise_cockpit *x = ctx;
	struct loop *loop = x->cockpit->host.ws->loop;

	x->timer = loop_timer_add(x->t->loop, TICK_MS, tick, x);
	loop_timer_add(loop, TICK_MS * SPEED, slice_end, loop);
	loop_run(loop);
	if (x->ended)
		action_judge(x);
}

struct exercise_cockpit *
exercise_cockpit_new(struct exercise_session *t, struct err *err)
{
	struct stage *s = t->tutor.stage;

	if (work_live_begin(s, err))
		return NULL;
	struct exercise_cockpit *x = xcalloc(1, sizeof *x);

	*x = (struct exercise_cockpit){ .t = t, .command = STR_INIT(1024), .path = s->ws.path };
	/* The cockpit shows commands, and those must not name a file that describes machines. */
	s->ws.path = xstrdup("my-cluster.ini");
	s->ws.path_is_label = true;
	x->cockpit = cockpit_new(&(struct cockpit_host){
		.ws = &s->ws, .speed = SPEED * 1000, .acted = acted, .ctx = x,
	});
	x->timer = loop_timer_add(t->loop, 0, tick, x);
	return x;
}

struct exercise_cockpit *
exercise_cockpit_free(struct exercise_cockpit *x)
{
	if (!x)
		return NULL;
	struct stage *s = x->t->tutor.stage;

	loop_timer_del(x->t->loop, x->timer);
	cockpit_free(x->cockpit);
	work_live_end(s);
	free(s->ws.path);
	s->ws.path = x->path;
	s->ws.path_is_label = false;
	str_done(&x->command);
	free(x);
	return NULL;
}
