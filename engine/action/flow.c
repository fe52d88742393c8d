/* The course of an action: status, what-if, question, change, downtimes, and status again. */
#include "engine/action/flow.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/flowrun.h"
#include "engine/action/history.h"
#include "engine/run/linkpool.h"
#include "engine/run/refusal.h"

enum {
	TEXT_MAX = 256 * 1024,
	POLL_MS = 250,
	STALE_MS = 30 * 1000,    /* a what-if that is older when it is confirmed is made again */
	FIRST_ANSWER_MS = 6000,  /* for the probes before the change */
	AFTER_MOVE_MS = 20 * 1000,
	AFTER_BOOT_MS = 120 * 1000,
	STEADY = 3, /* answers in a row */
};

static void look(struct operation *op);
static void ask_next(struct operation *op);
static void step_next(struct operation *op);
static void step_ended(void *ctx, int code);

static struct loop *
loop_of(const struct operation *op)
{
	return op->front.ws->loop;
}

static void
report_end(void *ctx)
{
	struct operation *op = ctx;

	op->run = steprun_free(op->run);
	op->front.pool = link_pool_free(op->front.pool);
	op->downtimes = downtimes_free(op->downtimes);
	if (op->front.ws->journal && op->command.len)
		journal_action_end(op->front.ws->journal, op->id, op->code);
	op->hooks.done(op->hooks.ctx, op->code);
}

static void
end(struct operation *op, int code)
{
	if (dialogue_end(&op->dialogue))
		op->code = code;
}

/* Ends with the error of the last run. */
static void
end_as_run(struct operation *op, int code)
{
	op->err = op->run->err;
	end(op, op->err.code == E_BUSY ? EXIT_TODO : code);
}

/* ---- after the change ---- */

static void
finish(struct operation *op)
{
	if (op->undone.len)
		err_set(&op->err, E_STEP, _("'%s' has not done all of its work"), op->type->name);
	end(op, op->undone.len ? EXIT_FAILED : EXIT_DONE);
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
		end(op, EXIT_STOPPED);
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
	int64_t waited = loop_now_ms(loop_of(op)) - op->since_ms;
	struct effect *e;

	vec_each(e, &op->effects) {
		const struct gaps *g = gaps_of(op, e);
		int64_t patience = e->how == EFFECT_LIVE ? AFTER_MOVE_MS : AFTER_BOOT_MS;

		if (g && !is_steady(op, g) && waited < patience && !op->stopping) {
			op->dialogue.timer = loop_timer_add(loop_of(op), POLL_MS, settle, op);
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
	if (op->stopping)
		end(op, op->step < op->steps.n ? EXIT_STOPPED : EXIT_DONE);
	else
		flow_status_run(op, STATUS_BRIEF, last_status_done);
}

/* ---- a step that starts a job ---- */

/* Then goes on with the next step, or with the status if the operation was only held. */
static void
lock_regain(void *ctx)
{
	struct operation *op = ctx;
	bool needed = op->lock_lent && op->front.ws->lock < 0 && op->step < op->steps.n &&
		      !op->stopping;
	int code = needed ? workspace_lock(op->front.ws, &op->err) : 0;

	if (code && code != E_BUSY) {
		end(op, EXIT_FAILED);
		return;
	}
	op->err = (struct err){ 0 };
	if (code)
		op->dialogue.timer = loop_timer_add(loop_of(op), POLL_MS, lock_regain, op);
	else if (op->step)
		step_next(op);
	else
		look(op);
}

static void
job_ended(struct operation *op, int code)
{
	op->following = false;
	if (code && (!op->steps.at[op->step].optional || op->stopping)) {
		end(op, code);
		return;
	}
	if (code)
		operation_undone(op, _("%s: %s. %s"), operation_step_vm(op), op->err.what,
				 op->err.hint);
	op->step++;
	lock_regain(op);
}

static void
job_checked(void *ctx, int code)
{
	struct operation *op = ctx;
	const struct operation_step *step = &op->steps.at[op->step];

	if (!code) {
		code = step->read(op, op->run->rows.at, op->run->rows.n);
		job_ended(op, code ? EXIT_FAILED : EXIT_DONE);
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
job_started(void *ctx, int code)
{
	struct operation *op = ctx;

	op->acted |= op->run->err.code != E_BUSY;
	if (code || !op->run->rows.n) {
		op->err = op->run->err;
		job_ended(op, op->acted ? EXIT_FAILED : EXIT_TODO);
		return;
	}
	str_put(op->job_node, sizeof op->job_node, op->run->rows.at[0].node->name);
	op->lock_lent |= op->front.ws->lock >= 0;
	workspace_unlock(op->front.ws);
	op->following = true;
	job_checked(op, EXIT_TODO);
}

/* ---- the change ---- */

static void
effects_doubt(struct operation *op)
{
	const struct effect *e;

	vec_each(e, &op->effects)
		operation_undone(op, _("It is unknown whether %s is running."), e->name);
}

/* The guests have been asked to stop. The other steps are planned again with a whole status. */
static void
second_status_done(void *ctx, int code)
{
	struct operation *op = ctx;

	(void)code;
	flow_status_take(op);
	if (operation_propose_rest(op))
		end(op, EXIT_UNTOLD);
	else
		step_next(op);
}

static void
step_ended(void *ctx, int code)
{
	struct operation *op = ctx;
	const struct operation_step *step = &op->steps.at[op->step++];

	filechange_end(op, !code);
	operation_forced_read(op, op->run->rows.at, op->run->rows.n);
	op->acted |= op->run->err.code != E_BUSY;
	if (code && op->deadline_ms && !op->stopping) {
		operation_undone(op, _("The step %s has failed: %s."), step->id,
				 op->run->err.code ? op->run->err.what : _("no answer in time"));
		code = EXIT_DONE;
	}
	if (code && step->left)
		operation_undone(op, "%s", step->left);
	if (code == EXIT_UNTOLD)
		effects_doubt(op);
	if (code)
		end_as_run(op, code == EXIT_TODO ? EXIT_FAILED : code);
	else if (step->finally)
		finish(op);
	else if (op->deadline_ms && op->step == 1 && status_is_partial(op->status))
		flow_status_run(op, STATUS_BRIEF, second_status_done);
	else
		step_next(op);
}

static void
step_next(struct operation *op)
{
	if (op->step < op->steps.n && !op->steps.at[op->step].finally && !op->stopping) {
		if (op->steps.at[op->step].adds && filechange_add(op)) {
			end(op, EXIT_FAILED);
			return;
		}
		flow_step_run(op, MODE_APPLY,
			      op->steps.at[op->step].follow ? job_started : step_ended);
		return;
	}
	op->since_ms = loop_now_ms(loop_of(op));
	settle(op);
}

static void
probes_await(void *ctx)
{
	struct operation *op = ctx;
	bool late = loop_now_ms(loop_of(op)) - op->since_ms >= FIRST_ANSWER_MS;
	struct effect *e;

	vec_each(e, &op->effects) {
		const struct gaps *g = e->vm ? downtimes_of(op->downtimes, e->vm) : NULL;
		bool ready = g && (g->tail || e->how == EFFECT_START);

		if (g && !ready && !late) {
			op->dialogue.timer = loop_timer_add(loop_of(op), POLL_MS, probes_await, op);
			return;
		}
		e->measured_ms = ready ? 0 : -1;
	}
	step_next(op);
}

static void
act(struct operation *op)
{
	const struct workspace *ws = op->front.ws;
	const struct downtimes_spec spec = {
		.loop = ws->loop, .sv = ws->sv, .model = &ws->model, .world = ws->world,
		.emulated = op->status->emulated,
		.on_sample = op->hooks.on_sample, .ctx = op->hooks.ctx,
	};
	const struct effect *e;
	const struct vm *vm;

	vec_each(vm, &ws->model.vms)
		if (op->yes_is_enough && request_has_object(&op->request, vm->name))
			vec_push(&op->dialogue.typed, xstrdup(vm->name));
	if (op->yes_is_enough && op->type->takes_unlisted && *op->added.name)
		vec_push(&op->dialogue.typed, xstrdup(op->added.name));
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

/* ---- the question ---- */

static bool
is_settled(const struct operation *op, const char *name)
{
	return dialogue_was_typed(&op->dialogue, name) ||
	       (op->yes_is_enough && !op->request.asks_names &&
		request_has_object(&op->request, name));
}

/* The name that is to be typed next; NULL = none. One name stands for a whole cluster. */
static const char *
name_due(const struct operation *op)
{
	const char *name = op->request.object;
	const struct effect *e;

	if (op->type->object == OBJECT_CLUSTER)
		name = op->front.ws->model.cluster.name;
	if (*op->also_typed && dialogue_was_typed(&op->dialogue, name))
		name = op->also_typed;
	if (op->type->typed)
		return is_settled(op, name) ? NULL : name;
	vec_each(e, &op->effects)
		if (effect_needs_name(e) && !is_settled(op, e->name))
			return e->name;
	return NULL;
}

static void
answered(void *ctx, int code)
{
	struct operation *op = ctx;

	if (code == EXIT_TODO)
		operation_names_hint(op);
	if (code || op->stopping) {
		end(op, op->stopping ? EXIT_STOPPED : code);
		return;
	}
	op->request.agreed = true;
	ask_next(op);
}

/* A backup that is taken meanwhile may be that of a broken guest, so the chosen one stays. */
static void
hold(struct operation *op)
{
	request_set(&op->request, "from", backup_chosen(op)->id);
	op->lock_lent = op->front.ws->lock >= 0;
	end(op, EXIT_DONE);
}

static void
ask_next(struct operation *op)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	const char *name = name_due(op);

	if (!name && op->request.agreed) {
		str_clear(&op->approved);
		str_addf(&op->approved, "+%s", str_text(&op->moves));
		if (op->request.holds)
			hold(op);
		else if (loop_now_ms(loop_of(op)) - op->since_ms > STALE_MS)
			look(op);
		else
			act(op);
		return;
	}
	operation_whatif_add(&text, op);
	dialogue_ask(&op->dialogue, "operation", name, str_text(&op->title), str_text(&text));
}

/* ---- the what-if ---- */

/* A script is rehearsed with --dry-run, and a wrong name would stop it when it is needed. */
static void
wrong_name_note(struct operation *op)
{
	const char *name = op->front.ws->model.cluster.name;

	if (!op->request.dry || !op->request.asks_names || !op->type->typed ||
	    op->type->object != OBJECT_CLUSTER)
		return;
	if (op->front.confirmed && !op->front.confirmed(op->front.given_ctx, name))
		operation_note(op, _("Warning: --confirm lacks the name %s. A script would change "
				     "nothing."), name);
}

static void
whatif_known(struct operation *op)
{
	history_predict(op->front.ws->home.folder, op->effects.at, op->effects.n);
	flow_moves_write(op);
	op->since_ms = loop_now_ms(loop_of(op));
	if (op->approved.len && !strcmp(op->approved.s + 1, str_text(&op->moves))) {
		act(op);
		return;
	}
	op->request.agreed &= !op->approved.len;
	dialogue_forget_names(&op->dialogue);
	wrong_name_note(op);
	if (op->hooks.whatif)
		op->hooks.whatif(op->hooks.ctx, op);
	if (op->request.dry)
		end(op, EXIT_DONE);
	else
		ask_next(op);
}

static void
whatif_ended(void *ctx, int code)
{
	struct operation *op = ctx;

	if (op->stopping) {
		end(op, EXIT_STOPPED);
		return;
	}
	if (op->run->refused || (code && code != EXIT_TODO)) {
		end_as_run(op, code);
		return;
	}
	if (operation_revise(op, op->run->rows.at, code ? op->run->rows.n : 0)) {
		end(op, EXIT_TODO);
		return;
	}
	op->needless = !code && !op->effects.n && !filechange_is_planned(op);
	if (op->needless)
		end(op, EXIT_DONE);
	else
		whatif_known(op);
}

/* The cluster may have changed during the question, so it is read again. */
static void
backup_picked(void *ctx, const char *line)
{
	struct operation *op = ctx;
	CLEANUP(freep) char *id = line ? xstrndup(line, strcspn(line, " ")) : NULL;

	op->backups.n = 0;
	if (id && !op->stopping &&
	    (*op->request.object ? request_set(&op->request, "from", id)
				 : request_add_object(&op->request, line)))
		look(op);
	else
		end(op, EXIT_STOPPED);
}

/* Proposes again, unless another survey follows. */
static int
survey_read(struct operation *op)
{
	static const struct step_row none;

	op->survey.step = NULL;
	int code = op->survey.read ? op->survey.read(op, op->run->rows.at, op->run->rows.n) : 0;

	if (code || op->survey.step)
		return code;
	op->found.at = op->run->rows.n ? op->run->rows.at : &none;
	op->found.n = op->run->rows.n;
	code = operation_propose(op);
	op->found.at = NULL;
	return code;
}

/* What would refuse the last step refuses the action, before a job has copied any disk. */
static void
obstacles_known(void *ctx, int code)
{
	struct operation *op = ctx;

	if (op->stopping || code == EXIT_INPUT) {
		end_as_run(op, op->stopping ? EXIT_STOPPED : code);
		return;
	}
	op->err = refusal_find(op->run->run).err;
	if (op->err.code)
		end(op, EXIT_TODO);
	else
		whatif_known(op);
}

static void
survey_ended(void *ctx, int code)
{
	struct operation *op = ctx;

	if (!code && !op->stopping && op->survey.step == op->type->survey.step &&
	    backup_ask(op, backup_picked))
		return;
	if (code && op->survey.optional && !op->stopping)
		whatif_known(op);
	else if (code || op->stopping)
		end_as_run(op, op->stopping ? EXIT_STOPPED : code);
	else if (survey_read(op))
		end(op, op->err.code == E_INPUT ? EXIT_INPUT : EXIT_TODO);
	else if (op->survey.step)
		flow_check_run(op, op->survey.step, survey_ended);
	else if (op->type->only_reads || op->needless)
		end(op, EXIT_DONE);
	else if (op->steps.n > 1 && op->steps.at[op->steps.n - 1].adds)
		flow_obstacles_run(op, obstacles_known);
	else
		whatif_known(op);
}

static bool
names_unknown_vm(struct operation *op)
{
	return op->type->takes_unlisted && !status_vm_unlisted(op->status, op->request.object) &&
	       request_vm_check(op->status->model, op->request.object, &op->err);
}

static void
first_status_done(void *ctx, int code)
{
	struct operation *op = ctx;

	flow_status_take(op);
	op->survey = op->type->survey;
	if (op->stopping) {
		end(op, EXIT_STOPPED);
	} else if (code == EXIT_INPUT) {
		end_as_run(op, code);
	} else if (names_unknown_vm(op)) {
		end(op, EXIT_INPUT);
	} else if (operation_propose(op) || filechange_admit(op)) {
		end(op, op->status->viewer ? EXIT_TODO : EXIT_UNTOLD);
	} else if (op->needless || (op->type->only_reads && !op->survey.step)) {
		end(op, EXIT_DONE);
	} else if (op->survey.step) {
		flow_check_run(op, op->survey.step, survey_ended);
	} else if (op->type->whatif) {
		flow_step_run(op, MODE_CHECK, whatif_ended);
	} else {
		whatif_known(op);
	}
}

static void
look(struct operation *op)
{
	op->began_ms = loop_now_ms(loop_of(op));
	flow_status_run(op, op->type->places_vms ? STATUS_FIT : STATUS_FULL, first_status_done);
}

/* ---- public ---- */

struct operation *
operation_new(const struct action_request *request)
{
	struct operation *op = xcalloc(1, sizeof *op);
	uint64_t seconds;

	op->request = *request;
	if (str_to_u64(request_get(request, "deadline"), &seconds))
		op->deadline_ms = (int64_t)seconds * 1000;
	op->arena = arena_new();
	op->type = request_variant(request);
	op->title = op->notes = op->rows = op->undone = op->done = op->command = STR_INIT(TEXT_MAX);
	op->objects = op->vms = op->moves = op->approved = op->away = STR_INIT(TEXT_MAX);
	request_objects_add(&op->objects, request);
	return op;
}

struct operation *
operation_start(const struct action_front *front, const struct action_request *request,
		const struct operation_hooks *hooks)
{
	struct operation *op = operation_new(request);

	op->front = *front;
	op->front.pool = link_pool_new();
	op->hooks = *hooks;
	op->dialogue = (struct action_dialogue){
		.front = &op->front, .owner = op, .answered = answered, .report_end = report_end,
		.err = &op->err,
	};
	if (op->type->absent && !model_vm(&front->ws->model, request->object))
		op->type = op->type->absent;
	if (request_validate(&front->ws->model, request, &op->err))
		end(op, EXIT_INPUT);
	else
		look(op);
	return op;
}

void
operation_resume(struct operation *op)
{
	op->request.holds = op->dialogue.ended = false;
	op->front.pool = link_pool_new();
	lock_regain(op);
}

void
operation_stop(struct operation *op, enum stop_how how)
{
	bool probing = op->downtimes && !op->acted && op->run->spec.mode == MODE_CHECK;

	op->stopping = true;
	if (probing)
		end(op, EXIT_STOPPED);
	else if (op->run && !op->dialogue.ended)
		steprun_stop(op->run, op->following ? STOP_LEAVE : how);
}

struct operation *
operation_free(struct operation *op)
{
	if (!op)
		return NULL;
	op->run = steprun_free(op->run);
	op->front.pool = link_pool_free(op->front.pool);
	op->downtimes = downtimes_free(op->downtimes);
	filechange_end(op, false);
	dialogue_done(&op->dialogue);
	failover_done(&op->cluster);
	status_free(op->before);
	status_free(op->status);
	vec_free(&op->effects);
	vec_free(&op->steps);
	str_done(&op->title);
	str_done(&op->notes);
	str_done(&op->rows);
	str_done(&op->undone);
	str_done(&op->done);
	vec_free(&op->backups);
	arena_free(op->arena);
	str_done(&op->objects);
	str_done(&op->command);
	str_done(&op->vms);
	str_done(&op->moves);
	str_done(&op->approved);
	str_done(&op->away);
	free(op);
	return NULL;
}
