/* The course of an action after its question: change, downtimes, and status again. */
#include "engine/action/flowchange.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/flowintent.h"
#include "engine/action/flowrun.h"
#include "engine/action/flowwait.h"
#include "engine/action/history.h"
#include "engine/run/refusal.h"

enum {
	POLL_MS = 250,
	FIRST_ANSWER_MS = 6000,  /* for the probes before the change */
	AFTER_MOVE_MS = 20 * 1000,
	AFTER_BOOT_MS = 120 * 1000,
	STEADY = 3, /* answers in a row */
};

static void step_ended(void *ctx, int code);

/* ---- early ends ---- */

static void
closed(void *ctx, int code)
{
	struct operation *op = ctx;

	(void)code;
	flow_status_take(op);
	flow_end(op, op->code);
}

void
flow_close(struct operation *op, int code)
{
	op->code = code;
	if (flowintent_close(op))
		flow_status_run(op, STATUS_BRIEF, closed);
	else
		flow_end(op, code);
}

void
flow_whereabouts_note(struct operation *op, const struct status_vm *v)
{
	const struct status_node *n = status_node(op->status, v->node);

	if (!op->status->quorate || v->state == GUEST_UNKNOWN || (n && !n->answers))
		operation_undone(op, _("It is unknown whether %s is running."), v->name);
	else if (*v->node)
		operation_undone(op, _("%s is now on %s. Its state is: %s."), v->name, v->node,
				 status_vm_word(v));
	else
		operation_undone(op, _("%s now runs on no node. Its state is: %s."), v->name,
				 status_vm_word(v));
}

static void
whereabouts_known(void *ctx, int code)
{
	struct operation *op = ctx;
	const struct status_vm *v;

	(void)code;
	flow_status_take(op);
	vec_each(v, &op->status->vms)
		if (operation_affects(op, v) || operation_is_for(op, v))
			flow_whereabouts_note(op, v);
	flow_end(op, op->code);
}

/* If the step's node was lost, the others are asked where the guests are. */
void
flow_break_off(struct operation *op, int code)
{
	op->code = code;
	if (op->err.code == E_ENDED)
		op->code = code = op->acted ? EXIT_STOPPED : EXIT_TODO;
	else if (op->front.intent && op->intent.open && op->acted)
		operation_undone(op, _("The same command continues this, and --abandon gives it "
				       "up."));
	if (op->run->code == EXIT_UNTOLD || code == EXIT_UNTOLD)
		flow_status_run(op, STATUS_BRIEF, whereabouts_known);
	else if (!op->acted && !op->earlier)
		flow_close(op, code);
	else
		flow_end(op, code);
}

/* While a guest waits for its start, no further step waits for a node that has been lost. */
static void
lost_nodes_skip(struct operation *op)
{
	const struct model *m = front_model(&op->front);
	const struct effect *e;
	bool starts = false;

	vec_each(e, &op->effects)
		starts |= e->how == EFFECT_START || e->how == EFFECT_RESTART;
	for (size_t i = 0; starts && i < m->nodes.n; i++)
		if (op->run->lost[i])
			str_addf(&op->away, "%s ", m->nodes.at[i].name);
}

/* ---- after the change ---- */

static void
finish(struct operation *op)
{
	if (op->undone.len)
		err_set(&op->err, E_STEP, _("'%s' has not done all of its work"), op->type->name);
	flow_end(op, op->undone.len ? EXIT_FAILED : EXIT_DONE);
}

static void
last_status_done(void *ctx, int code)
{
	struct operation *op = ctx;

	(void)code;
	flow_status_take(op);
	operation_verify(op);
	if (op->step == op->steps.n) {
		finish(op);
	} else if (op->stopping) {
		flow_end(op, EXIT_STOPPED);
	} else {
		op->steps.at[op->step].finally(op);
		flow_step_run(op, MODE_APPLY, step_ended);
	}
}

/* A running VM that did not answer before the change is not measured. */
static const struct gaps *
gaps_of(const struct operation *op, const struct effect *e)
{
	return e->vm && e->measured_ms >= 0 ? downtimes_of(op->downtimes, e->vm) : NULL;
}

static bool
is_steady(const struct operation *op, const struct gaps *g)
{
	return g->tail >= STEADY && g->last_ms > op->since_ms;
}

static void
settle(void *ctx)
{
	struct operation *op = ctx;
	int64_t waited = loop_now_ms(flow_loop(op)) - op->since_ms;
	struct effect *e;

	vec_each(e, &op->effects) {
		const struct gaps *g = gaps_of(op, e);
		int64_t patience = e->how == EFFECT_LIVE ? AFTER_MOVE_MS : AFTER_BOOT_MS;

		if (g && !is_steady(op, g) && waited < patience && !op->stopping) {
			op->dialogue.timer = loop_timer_add(flow_loop(op), POLL_MS, settle, op);
			return;
		}
	}
	vec_each(e, &op->effects) {
		const struct gaps *g = gaps_of(op, e);

		e->unreachable = g && !g->tail;
		/* After Ctrl-C, the probes that would show the gap may not have timed out yet. */
		e->measured_ms = g && g->tail && (!op->stopping || is_steady(op, g))
					 ? gaps_longest(g) : -1;
	}
	op->downtimes = downtimes_free(op->downtimes);
	history_record(op->front.ws->home.folder, op->effects.at, op->effects.n);
	if (op->stopping && op->step < op->steps.n) {
		flow_break_off(op, EXIT_STOPPED);
	} else if (op->stopping) {
		flow_close(op, EXIT_DONE);
	} else {
		flowintent_close(op);
		flow_status_run(op, STATUS_BRIEF, last_status_done);
	}
}

/* ---- a step that starts a job ---- */

static void
job_ended(struct operation *op, int code)
{
	op->following = false;
	if (code && (!op->steps.at[op->step].optional || op->stopping || op->err.code == E_ENDED)) {
		/* A first job that has reported its failure has cleaned up too. */
		if (!op->step && !op->earlier && !op->intent.stopped && !op->run->code)
			flow_close(op, code);
		else
			flow_break_off(op, code);
		return;
	}
	if (code)
		operation_undone(op, _("%s: %s. %s"), operation_step_vm(op), op->err.what,
				 op->err.hint);
	op->step++;
	flowwait_end(op);
}

/* A first job that finds its VM busy has not begun, so the whole action is refused. */
static bool
job_is_refused(const struct operation *op)
{
	return !op->step && !op->earlier && !op->steps.at[0].optional && op->run->rows.n &&
	       !strcmp(op->run->rows.at[0].kind, "busy");
}

static void
job_checked(void *ctx, int code)
{
	struct operation *op = ctx;
	const struct operation_step *step = &op->steps.at[op->step];

	if (!code && job_is_refused(op)) {
		step->read(op, op->run->rows.at, op->run->rows.n);
		op->acted = false;
		job_ended(op, EXIT_TODO);
	} else if (!code) {
		code = step->read(op, op->run->rows.at, op->run->rows.n);
		if (code && op->cancels_job)
			err_set(&op->err, E_CANCELLED, _("the job on %s was cancelled"),
				op->job_node);
		job_ended(op, !code ? EXIT_DONE : op->cancels_job ? EXIT_STOPPED : EXIT_FAILED);
	} else if (op->cancels_job && !op->leaving && (code == EXIT_STOPPED || code == EXIT_TODO)) {
		flow_check_run(op, step->follow, job_checked);
	} else if (op->stopping && model_vm(op->status->model, operation_step_vm(op))) {
		operation_undone(op, _("The job goes on. To end it, run 'bascule cancel FILE %s'."),
				 operation_step_vm(op));
		job_ended(op, EXIT_STOPPED);
	} else if (op->stopping) {
		operation_undone(op, _("The job goes on. To end it, run 'systemctl stop "
				       "bascule-backup-%s' on %s."), step->option, op->job_node);
		job_ended(op, EXIT_STOPPED);
	} else if (code == EXIT_TODO) {
		flow_check_run(op, step->follow, job_checked);
	} else {
		err_set(&op->err, E_STEP, _("the result of the job on %s is unknown: %s"),
			op->job_node,
			 op->run->err.code ? op->run->err.what : _("no answer in time"));
		job_ended(op, EXIT_UNTOLD);
	}
}

/* A job may take hours, during which a drain or a shutdown has to get through. */
static void
job_follow(struct operation *op, const char *node)
{
	str_put(op->job_node, sizeof op->job_node, node);
	flowwait_begin(op);
	op->following = op->acted = true;
	job_checked(op, EXIT_TODO);
}

static void
job_started(void *ctx, int code)
{
	struct operation *op = ctx;

	if (flowwait_repeats_step(op))
		return;
	op->acted |= !flowwait_was_refused(op);
	if ((code && code != EXIT_STOPPED) || !op->run->rows.n) {
		op->err = op->run->err;
		job_ended(op, op->stopping ? EXIT_STOPPED : op->acted ? EXIT_FAILED : EXIT_TODO);
		return;
	}
	lost_nodes_skip(op);
	job_follow(op, op->run->rows.at[0].node->name);
}

/* ---- the change ---- */

/* The guests have been asked to stop. The other steps are planned again with a whole status. */
static void
second_status_done(void *ctx, int code)
{
	struct operation *op = ctx;

	(void)code;
	flow_status_take(op);
	if (operation_propose_rest(op))
		flow_end(op, EXIT_UNTOLD);
	else
		flow_step_next(op);
}

/* A job that was lost with its node runs again, and cannot see a failover that came in between. */
static void
restarts_report(struct operation *op)
{
	const struct effect *e;

	vec_each(e, &op->effects) {
		const char *node = steprun_saw_restart(op->run, e->from) ? e->from : e->to;

		if (e->how == EFFECT_LIVE && steprun_saw_restart(op->run, node))
			operation_undone(op, _("%s has restarted meanwhile, so %s may have been "
					       "restarted too. See 'bascule why'."), node, e->name);
	}
}

static void
step_ended(void *ctx, int code)
{
	struct operation *op = ctx;
	const struct operation_step *step = &op->steps.at[op->step];

	if (flowwait_outlived_lease(op)) {
		op->run->err = (struct err){ 0 };
		code = EXIT_DONE;
	}
	if (flowwait_repeats_step(op))
		return;
	bool is_refused = code && op->edited && !op->acted && !op->earlier && op->run->run &&
			  run_was_refused(op->run->run);

	op->step++;
	if (is_refused)
		filechange_take_back(op);
	filechange_end(op, !code);
	operation_forced_read(op, op->run->rows.at, op->run->rows.n);
	op->acted |= (!is_refused && !flowwait_was_refused(op)) || op->file_changed;
	lost_nodes_skip(op);
	if (!code)
		restarts_report(op);
	if (code && (op->deadline_ms || (step->optional && op->acted)) && !op->stopping &&
	    op->run->err.code != E_ENDED) {
		operation_undone(op, _("The step %s has failed: %s."), step->id,
				 op->run->err.code ? op->run->err.what : _("no answer in time"));
		code = EXIT_DONE;
	}
	if (code && step->left && op->run->err.code != E_ENDED)
		operation_undone(op, "%s", step->left);
	if (!code && step->added)
		edits_settle_vm(op->front.ws, &op->added, absence_exists(&op->absence));
	if (code)
		op->err = op->run->err;
	if ((code && op->err.code == E_BUSY && flowwait_was_refused(op)) ||
	    (is_refused && code != EXIT_INPUT && !op->stopping && !op->acted))
		flow_break_off(op, EXIT_TODO);
	else if (code)
		flow_break_off(op, code == EXIT_TODO ? EXIT_FAILED : code);
	else if (step->finally)
		finish(op);
	else if (op->deadline_ms && op->step == 1 && status_is_partial(op->status))
		flow_status_run(op, STATUS_BRIEF, second_status_done);
	else
		flowwait_end(op);
}

void
flow_step_next(struct operation *op)
{
	if (op->step < op->steps.n && !op->steps.at[op->step].finally && !op->stopping) {
		if (op->steps.at[op->step].adds && filechange_add(op)) {
			flow_end(op, EXIT_FAILED);
			return;
		}
		if (!op->repeats)
			flowintent_step(op);
		if (op->steps.at[op->step].started_on)
			job_follow(op, op->steps.at[op->step].started_on);
		else
			flow_step_run(op, MODE_APPLY,
				      op->steps.at[op->step].follow ? job_started : step_ended);
		return;
	}
	op->since_ms = loop_now_ms(flow_loop(op));
	settle(op);
}

static void
probes_await(void *ctx)
{
	struct operation *op = ctx;
	bool late = loop_now_ms(flow_loop(op)) - op->since_ms >= FIRST_ANSWER_MS;
	struct effect *e;

	vec_each(e, &op->effects) {
		const struct gaps *g = e->vm ? downtimes_of(op->downtimes, e->vm) : NULL;
		bool ready = g && (g->tail || e->how == EFFECT_START);

		if (g && !ready && !late) {
			op->dialogue.timer =
				loop_timer_add(flow_loop(op), POLL_MS, probes_await, op);
			return;
		}
		e->measured_ms = ready ? 0 : -1;
	}
	flow_step_next(op);
}

void
flow_act(struct operation *op)
{
	const struct workspace *ws = op->front.ws;
	const struct model *m = front_model(&op->front);
	const struct downtimes_spec spec = {
		.loop = ws->loop, .sv = ws->sv, .model = m, .world = ws->world,
		.emulated = op->status->emulated,
		.on_sample = op->hooks.on_sample, .ctx = op->hooks.ctx,
	};
	const struct effect *e;
	const struct vm *vm;

	vec_each(vm, &m->vms)
		if (op->yes_is_enough && request_has_object(&op->request, vm->name))
			vec_push(&op->dialogue.typed, xstrdup(vm->name));
	if (op->yes_is_enough && op->type->takes_unlisted && *op->added.name)
		vec_push(&op->dialogue.typed, xstrdup(op->added.name));
	op->acted |= op->earlier && !op->steps.n;
	flowintent_follow(op);
	if (!*op->id)
		random_hex(op->id, JOURNAL_ID_BYTES);
	request_text_add(&op->command, &op->request);
	op->dialogue.all_named = op->type->typed && op->type->object == OBJECT_CLUSTER;
	op->downtimes = downtimes_new(&spec);
	vec_each(e, &op->effects)
		if (e->vm && e->how != EFFECT_STOP)
			downtimes_add(op->downtimes, e->vm);
	op->since_ms = loop_now_ms(ws->loop);
	probes_await(op);
}
