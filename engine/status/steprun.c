/* Plans one step of kind action, runs it, and collects its rows. */
#include "engine/status/steprun.h"

#include <string.h>
#include "base/nls.h"
#include "base/redact.h"
#include "base/text.h"
#include "engine/model/names.h"
#include "engine/plan/label.h"
#include "engine/run/lookback.h"

enum { TICK_MS = 250, FIELD_MAX = 4096, ROWS_MAX = 200000 };

void
action_vm_id(const struct model *m, const struct vm *vm, char out[PATH_SIZE])
{
	if (m->cluster.platform == PLATFORM_LINUX)
		names_vm_resource(vm, out);
	else
		str_put(out, PATH_SIZE, vm->name);
}

const struct vm *
action_vm_find(const struct model *m, const char *id)
{
	char own[PATH_SIZE];
	const struct vm *vm;

	vec_each(vm, &m->vms) {
		action_vm_id(m, vm, own);
		if (!strcmp(own, id))
			return vm;
	}
	return NULL;
}

static char *
field_keep(struct steprun *a, const char *text, size_t n)
{
	CLEAN_STR safe = STR_INIT(FIELD_MAX), clean = STR_INIT(8 * FIELD_MAX);

	redact_add(&safe, text, n);
	text_clean(&clean, str_text(&safe), safe.len, false);
	return arena_strdup(a->arena, str_text(&clean));
}

static void
row_keep(struct steprun *a, const struct event *e)
{
	struct step_row row = { .node = e->node, .kind = field_keep(a, e->name, strlen(e->name)) };
	char *empty = arena_strdup(a->arena, "");

	for (const char *at = e->text; *at && row.n < MARKER_ARGS_MAX;) {
		size_t n = strcspn(at, "\t");

		row.field[row.n++] = field_keep(a, at, n);
		at += n + (at[n] != '\0');
	}
	for (size_t i = row.n; i < MARKER_ARGS_MAX; i++)
		row.field[i] = empty;
	vec_push(&a->rows, row);
}

static void
on_event(void *ctx, const struct event *e)
{
	struct steprun *a = ctx;

	if (e->type == EV_ROW && a->rows.n < ROWS_MAX)
		row_keep(a, e);
	if (e->type == EV_LINK && e->node && e->link == LINK_UP)
		a->connected[e->node - a->plan->model->nodes.at] = true;
	if (e->type == EV_LINK && e->node && (e->link == LINK_UP || e->link == LINK_SILENT))
		a->heard_ms[e->node - a->plan->model->nodes.at] =
			e->link == LINK_UP ? a->spec.limit_ms : a->waited_ms;
	if (e->type == EV_LINK && e->node && e->link == LINK_LOST)
		a->heard_ms[e->node - a->plan->model->nodes.at] = 0;
	if (e->type == EV_LINK && e->node && (e->link == LINK_UP || e->err))
		a->lost[e->node - a->plan->model->nodes.at] =
			e->link == LINK_LOST || e->link == LINK_DOWN;
	if (e->type == EV_ERROR && !e->node && !a->err.code)
		a->err = *e->err;
	if (a->spec.mode != MODE_CHECK)
		recorder_event(&a->recorder, e);
	if (e->type == EV_RUN_START && a->spec.mode != MODE_CHECK && a->spec.command &&
	    a->front.ws->journal)
		journal_action(a->front.ws->journal, a->spec.action_id, a->spec.command);
	if (a->front.sink.fn)
		a->front.sink.fn(a->front.sink.ctx, e);
}

static void
on_journal_error(void *ctx, const struct err *err)
{
	((struct steprun *)ctx)->err = *err;
}

static void
on_plan_error(void *ctx, int line, const struct err *err)
{
	(void)line;
	((struct steprun *)ctx)->err = *err;
}

/* ---- questions stop the clock ---- */

/* It is freed by its answer, which may come after the run has been freed. */
struct action_question {
	struct steprun *run; /* NULL = declined by steprun_free() */
	ask_answer_fn answer;
	void *ctx;
};

static void
on_answer(void *ctx, const char *answer)
{
	CLEANUP(freep) struct action_question *q = ctx;

	if (!q->run)
		return;
	for (size_t i = 0; i < q->run->questions.n; i++)
		if (q->run->questions.at[i] == q)
			vec_remove(&q->run->questions, i);
	q->answer(q->ctx, answer);
}

static void
on_question(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct steprun *a = ctx;
	struct action_question *q = xcalloc(1, sizeof *q);

	*q = (struct action_question){ a, answer, answer_ctx };
	vec_push(&a->questions, q);
	ask_put(&a->front.asker, question, on_answer, q);
}

/* Whoever has asked gets an answer while the run still exists. */
static void
questions_decline(struct steprun *a)
{
	while (a->questions.n) {
		struct action_question *q = a->questions.at[--a->questions.n];

		q->run = NULL;
		q->answer(q->ctx, NULL);
	}
	vec_free(&a->questions);
}

bool
steprun_is_slow(const struct steprun *a, const struct node *node)
{
	return (a->connected[node - a->plan->model->nodes.at] || run_is_accepted(a->run, node)) &&
	       !(a->spec.given_up && a->spec.given_up(a, node));
}

/* The longest time that any of the remaining nodes gets. */
static int64_t
patience_ms(const struct steprun *a)
{
	int64_t most_ms = a->spec.silent_ms;
	struct task **t;

	vec_each(t, &a->plan->tasks) {
		const struct node *node = (*t)->node;

		if ((*t)->state != TASK_CHECKING || !node || !steprun_is_slow(a, node))
			continue;
		size_t i = (size_t)(node - a->plan->model->nodes.at);

		if (!a->spec.login_ms && a->connected[i])
			return a->spec.limit_ms;
		if (a->heard_ms[i] + a->spec.login_ms > most_ms)
			most_ms = a->heard_ms[i] + a->spec.login_ms;
	}
	return most_ms < a->spec.limit_ms ? most_ms : a->spec.limit_ms;
}

static void
on_tick(void *ctx)
{
	struct steprun *a = ctx;

	a->timer = 0;
	a->waited_ms += a->questions.n ? 0 : TICK_MS;
	if (!a->questions.n && a->waited_ms >= patience_ms(a))
		run_abort(a->run);
	else
		a->timer = loop_timer_add(a->front.ws->loop, TICK_MS, on_tick, a);
}

/* ---- start and end ---- */

static void
report_end(void *ctx)
{
	struct steprun *a = ctx;

	a->spec.done(a->spec.ctx, a->code);
}

/* A blocked task has a reason, but no error. The first one holds up the others. */
static void
blockage_explain(struct steprun *a)
{
	CLEAN_STR name = STR_INIT(FIELD_MAX);
	struct task **t;

	vec_each(t, &a->plan->tasks) {
		if ((*t)->state != TASK_BLOCKED || !(*t)->reason || !run_counts_task(a->run, *t))
			continue;
		task_call(*t, &name);
		err_set(&a->err, E_STEP, _("%s: %s"), name.s, (*t)->reason);
		err_hint(&a->err, _("Run 'bascule apply' first."));
		return;
	}
}

static void
on_end(void *ctx, int code)
{
	struct steprun *a = ctx;
	struct task **t;

	loop_timer_del(a->front.ws->loop, a->timer);
	a->code = recorder_code(&a->recorder, code);
	vec_each(t, &a->plan->tasks) {
		enum task_state state = (*t)->state;

		if (a->err.code || state == TASK_OK || state == TASK_CHANGED ||
		    state == TASK_UNDONE)
			continue;
		a->refused = state == TASK_TODO && (*t)->hands;
		if (a->refused)
			err_set(&a->err, E_STEP, "%s", (*t)->reason);
		else
			a->err = (*t)->err;
	}
	if (code == EXIT_TODO && !a->err.code && a->spec.mode != MODE_CHECK)
		blockage_explain(a);
	loop_defer(a->front.ws->loop, report_end, a);
}

static int
lock_lend(void *ctx, bool lend, struct err *err)
{
	struct steprun *a = ctx;
	int code = workspace_lend_lock(a->front.ws, lend, err);

	if (!lend && !code && a->spec.readmit && (code = a->spec.readmit(a->spec.ctx, err)))
		workspace_unlock(a->front.ws);
	a->lock_lent = lend || code;
	a->has_lent = true;
	return code;
}

static void
run_begin(struct steprun *a)
{
	struct workspace *ws = a->front.ws;
	const struct sink sink = { on_event, a };
	const struct run_opts opts = {
		.mode = a->spec.mode,
		.world = ws->world,
		.pins_path = ws->pins,
		.pins_read_only = true,
		.lease = a->spec.mode != MODE_CHECK && ws->world != WORLD_SIMULATED,
		.seize_lease = a->spec.seize_lease,
		.spares_lost = a->spec.spares_lost,
		.shares_lease = !a->spec.ordinary && (a->spec.args.vm || a->spec.args.vms),
		.lend_lock = a->spec.mode != MODE_CHECK && ws->lock >= 0 ? lock_lend : NULL,
		.lock_ctx = a,
		.new_vm = a->spec.new_vm,
		.brings_disks = a->spec.brings_disks,
		.secret = a->front.secret,
		.confirmed = a->front.confirmed,
		.given_ctx = a->front.given_ctx,
		.pool = a->front.pool,
		.intent = a->front.intent,
		.follows = a->front.follows,
	};

	a->run = run_new(ws->loop, a->plan, ws->sv, &a->asker, &opts, &sink, 1);
	if (a->spec.limit_ms)
		a->timer = loop_timer_add(ws->loop, TICK_MS, on_tick, a);
	run_start(a->run, on_end, a);
}

struct steprun *
steprun_start(const struct action_front *front, const struct steprun_spec *spec)
{
	struct workspace *ws = front->ws;
	const struct model *m = front_model(front);
	struct steprun *a = xcalloc(1, sizeof *a);
	const char *const steps[] = { spec->step, spec->also[0], spec->also[1], NULL };
	const struct selection sel = {
		.absence = spec->ordinary && spec->absence ? *spec->absence
							   : (struct absence){ "", "" },
		.only = spec->ordinary ? spec->only : steps,
		.action = spec->ordinary ? NULL : &a->spec.args,
		.vm = spec->ordinary ? spec->args.vm : NULL,
		.with_needs = spec->with_needs,
		.simulated = ws->world == WORLD_SIMULATED,
	};

	a->front = *front;
	a->spec = *spec;
	a->spec.args.urgent = spec->seize_lease && spec->args.text;
	a->arena = arena_new();
	a->asker = (struct asker){ on_question, a, front->asker.again };
	a->recorder = (struct recorder){ ws, &a->run, on_journal_error, a, .of_file = false };
	a->connected = xcalloc(m->nodes.n + 1, sizeof *a->connected);
	a->lost = xcalloc(m->nodes.n + 1, sizeof *a->lost);
	a->heard_ms = xcalloc(m->nodes.n + 1, sizeof *a->heard_ms);
	a->plan = plan_build(m, ws->catalog, &sel, on_plan_error, a);
	if (a->plan && a->plan->tasks.n) {
		if (spec->mode != MODE_CHECK) {
			workspace_select(ws, &sel);
			ws->covers_edits = false;
		}
		run_begin(a);
		return a;
	}
	if (a->plan)
		err_set(&a->err, E_INPUT, _("the step %s has nothing to run on this cluster"),
			spec->step);
	a->code = EXIT_INPUT;
	loop_defer(ws->loop, report_end, a);
	return a;
}

void
steprun_hurry(struct steprun *a, int64_t limit_ms)
{
	if (limit_ms && limit_ms < a->spec.limit_ms)
		a->spec.limit_ms = limit_ms;
}

void
steprun_stop(struct steprun *a, enum stop_how how)
{
	if (a->run && how == STOP_LEAVE)
		run_abort(a->run);
	else if (a->run && how == STOP_CANCEL)
		run_cancel(a->run);
	else if (a->run)
		run_stop(a->run);
}

bool
steprun_saw_restart(const struct steprun *a, const char *node)
{
	return a->run && run_saw_restart(a->run, node);
}

struct steprun *
steprun_free(struct steprun *a)
{
	if (!a)
		return NULL;
	a->front.sink.fn = NULL;
	questions_decline(a);
	a->run = run_free(a->run);
	loop_timer_del(a->front.ws->loop, a->timer);
	loop_forget(a->front.ws->loop, a);
	loop_forget(a->front.ws->loop, &a->recorder);
	plan_free(a->plan);
	vec_free(&a->rows);
	arena_free(a->arena);
	free(a->connected);
	free(a->lost);
	free(a->heard_ms);
	free(a);
	return NULL;
}
