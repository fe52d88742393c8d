/* Opening a cluster for status and actions. */
#include "cli/actionfront.h"

#include <unistd.h>
#include "base/nls.h"
#include "engine/run/run.h"

enum { TTY_SPEED = 20 * 1000, LOCK_WAIT_MS = 5000, LOCK_HURRIED_MS = 500, LOCK_POLL_MS = 100 };

static void
step_error(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	err_print(err);
}

int
actionfront_refresh(const struct session *s)
{
	const struct workspace *ws = &s->ws;
	const struct world_setup setup = {
		.world = ws->world, .folder = ws->home.machines, .faults = s->o->faults,
		.catalog = ws->catalog, .record = s->o->record,
	};
	struct err err = { 0 };

	if (!ws->sv->world_open(ws->loop, &ws->model, &setup, &err))
		return EXIT_DONE;
	err_print(&err);
	return err_exit(&err);
}

static void
poll_due(void *loop)
{
	loop_stop(loop);
}

/* An urgent action needs neither the pins nor the journal. It waits briefly for a change that is
 * in progress, and goes ahead of it if it has a deadline. */
static int
record_urgently(struct session *s, struct err *err)
{
	struct workspace *ws = &s->ws;
	bool hurried = *request_get(s->request, "deadline");
	int64_t until_ms = loop_now_ms(ws->loop) + (hurried ? LOCK_HURRIED_MS : LOCK_WAIT_MS);
	int code;

	while ((code = workspace_record(ws, err)) == E_BUSY && loop_now_ms(ws->loop) < until_ms) {
		loop_timer_add(ws->loop, LOCK_POLL_MS, poll_due, ws->loop);
		loop_run(ws->loop);
	}
	if (code == E_BUSY && !hurried) {
		err_hint(err,
			 _("Wait for it to finish, or go ahead of it with --deadline=SECONDS."));
		return code;
	}
	if (code)
		fprintf(stderr, _("bascule: %s; going on without the journal\n"), err->what);
	ws->journal_optional = true;
	ws->pins = NULL;
	return 0;
}

static int
state_open(struct session *s, bool changes, struct err *err)
{
	struct workspace *ws = &s->ws;

	if (!changes)
		return home_find(&ws->home, &ws->model, ws->path, ws->world, err);
	if (s->request && s->request->type->urgent)
		return record_urgently(s, err);
	return workspace_record(ws, err);
}

int
actionfront_open(struct action_front *front, struct session *s, bool changes)
{
	struct workspace *ws = &s->ws;
	const struct answers_spec spec = {
		.o = s->o, .tty = session_has_tty(), .secret = session_secret, .secret_ctx = s,
		.model = &ws->model,
	};
	struct answers *answers = answers_new(ws->loop, &spec);
	int speed = s->o->speed >= 0 ? s->o->speed : isatty(STDOUT_FILENO) ? TTY_SPEED : 0;
	struct err err = { 0 };

	*front = (struct action_front){
		.ws = ws, .asker = { .fn = answers_ask, .front = answers },
		.secret = answers_secret, .confirmed = answers_confirmed, .given_ctx = answers,
	};
	if (workspace_catalog(ws, step_error, NULL))
		return EXIT_INPUT;
	if (state_open(s, changes, &err)) {
		err_print(&err);
		return err.code == E_BUSY ? EXIT_TODO : EXIT_FAILED;
	}
	if (ws->world == WORLD_SIMULATED)
		loop_clock_virtual(ws->loop, (unsigned)speed);
	return actionfront_refresh(s);
}

void
actionfront_close(struct action_front *front)
{
	front->ws->sv->world_close();
	front->given_ctx = answers_free(front->given_ctx);
}
