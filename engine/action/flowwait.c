/* An action waits for its turn between two steps, and then looks again (docs/dev/jobs.md). */
#include "engine/action/flowwait.h"

#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/flowchange.h"
#include "engine/action/flowrest.h"
#include "engine/action/flowrun.h"
#include "engine/run/linkpool.h"

enum { POLL_MS = 250, LEASE_RETRY_MS = 5000, HEARTBEAT_MS = 60 * 1000 };

/* ---- the lock ---- */

bool
operation_has_lock(const struct operation *op)
{
	return !op->lock_lent && !(op->run && op->run->lock_lent);
}

static void
heartbeat_sent(void *op, int code)
{
	(void)code;
	flowwait_end(op);
}

/* A status tells the nodes that the action's intent is still attended. */
static void
lock_await(struct operation *op)
{
	if (op->front.intent && ++op->polls % (HEARTBEAT_MS / POLL_MS) == 0)
		flow_status_run(op, STATUS_BRIEF, heartbeat_sent);
	else
		op->dialogue.timer = loop_timer_add(flow_loop(op), POLL_MS, flowwait_end, op);
}

void
flowwait_begin(struct operation *op)
{
	op->lock_lent |= op->front.ws->lock >= 0;
	workspace_unlock(op->front.ws);
}

static void
turn_await(struct operation *op, int64_t ms)
{
	flowwait_begin(op);
	op->dialogue.timer = loop_timer_add(flow_loop(op), ms, flowwait_end, op);
}

/* ---- the remaining steps ---- */

static void
rest_refuse(struct operation *op)
{
	const struct status_vm *v;

	vec_each(v, &op->status->vms)
		if (operation_affects(op, v) && op->status->viewer &&
		    !status_has(op->status, TROUBLE_HALTED))
			flow_whereabouts_note(op, v);
	if (op->err.code != E_ENDED &&
	    (!op->front.intent || op->status->model->cluster.platform == PLATFORM_HYPERV))
		operation_undone(op, _("Then run the command again, to finish it."));
	flow_break_off(op, EXIT_FAILED);
}

static void
restart_answered(void *ctx, int code)
{
	struct operation *op = ctx;

	if (code && !op->stopping) {
		operation_refuse(op, _("It may have newer data now."),
				 _("%s has been started meanwhile"), op->request.object);
		rest_refuse(op);
		return;
	}
	if (!code)
		operation_done(op, _("%s had been started meanwhile, and may have had newer data."),
			       op->request.object);
	flowwait_end(op);
}

/* Nobody may be there to answer, so other commands get the lock. */
static void
restart_ask(struct operation *op)
{
	const char *name = op->request.object;
	CLEAN_STR text = STR_INIT(op->notes.max);

	str_addf(&text, _("%s has been started meanwhile, and may have newer data."), name);
	str_addc(&text, '\n');
	effects_preview_add(&text, op->effects.at, op->effects.n, op->status);
	flowwait_begin(op);
	op->dialogue.answered = restart_answered;
	dialogue_ask(&op->dialogue, "started-meanwhile",
		     op->yes_is_enough && !op->request.asks_names ? NULL : name,
		     str_text(&op->title), str_text(&text));
}

static void
rest_status_done(void *ctx, int code)
{
	struct operation *op = ctx;

	(void)code;
	flow_status_take(op);
	code = op->stopping ? 0 : flowrest_admit(op);
	if (code == -EAGAIN)
		turn_await(op, flowrest_pause_ms(op));
	else if (code == -EPERM)
		restart_ask(op);
	else if (code)
		rest_refuse(op);
	else
		flow_step_next(op);
}

/* An action on the cluster or a node does not lend its lease, except to follow a job. */
static void
rest_look(struct operation *op)
{
	if (op->step == op->steps.n || op->stopping ||
	    (op->type->object != OBJECT_VM && !op->steps.at[op->step].follow))
		flow_step_next(op);
	else if (flowrest_file_read(op))
		rest_refuse(op);
	else
		flow_status_run(op, STATUS_BRIEF, rest_status_done);
}

void
flowwait_end(void *ctx)
{
	struct operation *op = ctx;
	bool needed = op->lock_lent && op->step < op->steps.n && !op->stopping;
	int code = needed ? workspace_lend_lock(op->front.ws, false, &op->err) : 0;

	if (code && code != E_BUSY) {
		flow_end(op, EXIT_FAILED);
		return;
	}
	op->err = (struct err){ 0 };
	op->lock_lent &= code || !needed;
	if (code)
		lock_await(op);
	else if (op->command.len)
		rest_look(op);
	else
		flow_look_anew(op);
}

void
operation_resume(struct operation *op)
{
	op->request.holds = op->dialogue.ended = false;
	op->front.pool = link_pool_new();
	op->lock_lent &= op->front.ws->lock < 0;
	flowwait_end(op);
}

/* ---- a step without its lease ---- */

static struct run_stats
step_stats(const struct operation *op)
{
	struct run_stats stats = { 0 };

	if (op->run->run)
		run_stats(op->run->run, &stats);
	return stats;
}

bool
flowwait_was_refused(const struct operation *op)
{
	return (op->run->err.code == E_BUSY || op->run->err.code == E_ENDED) &&
	       !step_stats(op).changed;
}

bool
flowwait_outlived_lease(const struct operation *op)
{
	struct run_stats stats = step_stats(op);

	return op->run->err.code == E_BUSY && !op->run->spec.ordinary &&
	       op->step + 1 == op->steps.n && stats.changed &&
	       stats.changed + stats.ok == op->run->plan->tasks.n;
}

/* The admin host has slept before the first change, so the action is proposed once more. */
static void
begin_anew(struct operation *op)
{
	op->downtimes = downtimes_free(op->downtimes);
	str_clear(&op->command);
	filechange_end(op, false);
	turn_await(op, 0);
}

/* An action on a VM that has begun does not give up because another command has the leases. */
bool
flowwait_repeats_step(struct operation *op)
{
	const struct steprun *run = op->run;
	bool is_busy = run->err.code == E_BUSY && !op->stopping;
	bool on_vm = op->type->object == OBJECT_VM;
	bool untouched = is_busy && !run->spec.ordinary && flowwait_was_refused(op);

	op->lock_lent |= run->lock_lent;
	op->acted |= run->has_lent && !(untouched && on_vm);
	if (untouched && !op->acted && flow_is_stale(op)) {
		if (!op->front.intent) {
			begin_anew(op);
			return true;
		}
		op->acted = on_vm;
	}
	op->repeats = is_busy && op->acted && (run->spec.ordinary || untouched) &&
		      (on_vm || op->steps.at[op->step].follow);
	if (!op->repeats)
		return false;
	filechange_end(op, false);
	turn_await(op, LEASE_RETRY_MS);
	return true;
}
