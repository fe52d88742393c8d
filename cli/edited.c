/* apply and revert of an edited cluster file, also while a node is away. */
#include "cli/edited.h"

#include "base/nls.h"
#include "cli/actionfront.h"
#include "cli/actionout.h"
#include "cli/swap.h"
#include "engine/action/filechange.h"

enum { TEXT_MAX = 64 * 1024 };

static FILE *
stream_of(const struct session *s)
{
	return s->o->json || s->o->quiet ? stderr : stdout;
}

static void
status_done(void *loop, int code)
{
	(void)code;
	loop_stop(loop);
}

/* If a node's state is unknown, nobody counts as away, and the run reports that node. */
static int
cluster_ask(struct session *s, bool without_node)
{
	struct err err = { 0 };
	struct action_front front;
	int code = actionfront_open(&front, s, false);

	if (!code) {
		struct steprun *run = status_ask(&front, STATUS_BRIEF, status_done, s->ws.loop);

		loop_run(s->ws.loop);
		struct status *status = status_of(run);

		if (filechange_releases_admit(status, &s->ws.edits.difference, &err)) {
			err_print(&err);
			code = EXIT_TODO;
		} else if (without_node) {
			status_absence(status, &s->absence);
		}
		status_free(status);
		steprun_free(run);
	}
	actionfront_close(&front);
	return code;
}

/* A selection may ask for steps that need every node. */
static bool
may_do_without_node(const struct session *s)
{
	const struct options *o = s->o;
	struct task **t;

	vec_each(t, &s->ws.plan->tasks)
		if (o->only.n && (*t)->part == PART_WANTED && !(*t)->step->away)
			return false;
	return !o->through && (o->yes || session_has_tty()) && edits_allow_absence(&s->ws);
}

static int
edits_apply(struct session *s, apply_fn apply)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	bool without_node = may_do_without_node(s);
	int code = 0;

	if (without_node || (s->ws.edits.difference.any && (s->o->yes || session_has_tty()))) {
		home_done(&s->ws.home);
		if ((code = cluster_ask(s, without_node)) || (code = session_plan(s, OPEN_PLAN)))
			return code;
	}
	home_done(&s->ws.home);
	if (!absence_exists(&s->absence))
		return swap_run(s, apply);
	code = apply(s, s->o);
	absence_add(&text, &s->absence);
	actionout_text(stream_of(s), str_text(&text));
	return code;
}

int
edited_run(struct session *s, apply_fn apply)
{
	struct workspace *ws = &s->ws;
	struct err reported_later = { 0 };

	if (home_find(&ws->home, &ws->model, ws->path, ws->world, &reported_later))
		return apply(s, s->o);
	edits_read(ws);
	return edits_apply(s, apply);
}

/* The file is written last, so an interrupted revert can be repeated. */
int
edited_revert(struct session *s, apply_fn apply)
{
	CLEANUP(model_done) struct model file = { 0 };
	CLEAN_STR left = STR_INIT(TEXT_MAX);
	struct workspace *ws = &s->ws;
	struct err err = { 0 };

	if (home_find(&ws->home, &ws->model, ws->path, ws->world, &err) ||
	    filechange_check(ws, s->o->dry, &err) ||
	    edits_revert(ws, &ws->model, &file, &left, &err)) {
		err_print(&err);
		return EXIT_TODO;
	}
	if (left.len)
		fprintf(stream_of(s), _("This part of the last edit stays:\n%s\n"), left.s);
	int code = session_plan(s, OPEN_PLAN);

	if (code || (code = edits_apply(s, apply)) || s->o->dry)
		return code;
	if (ws->sv->inventory_write(&file, ws->path, &err)) {
		err_print(&err);
		return EXIT_FAILED;
	}
	edits_settle(ws, NULL, 0, absence_exists(&s->absence));
	return EXIT_DONE;
}
