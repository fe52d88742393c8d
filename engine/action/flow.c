/* The course of an action up to its change: status, what-if and question. */
#include "engine/action/flow.h"

#include <string.h>
#include "base/nls.h"
#include "base/wall.h"
#include "engine/action/filechange.h"
#include "engine/action/flowchange.h"
#include "engine/action/flowintent.h"
#include "engine/action/flowrest.h"
#include "engine/action/flowrun.h"
#include "engine/action/history.h"
#include "engine/action/unlisted.h"
#include "engine/run/linkpool.h"
#include "engine/run/refusal.h"

enum {
	TEXT_MAX = 256 * 1024,
	STALE_MS = 30 * 1000, /* a what-if that is older when it is confirmed is made again */
	WAIT_MS = 2000, WAITS_MAX = 30, /* for a stop or start that the earlier run has begun */
};

static void ask_next(struct operation *op);

static void
report_end(void *ctx)
{
	struct operation *op = ctx;

	op->run = steprun_free(op->run);
	op->rest.look = steprun_free(op->rest.look);
	op->front.pool = link_pool_free(op->front.pool);
	op->downtimes = downtimes_free(op->downtimes);
	if (op->front.ws->journal && *op->id)
		journal_action_end(op->front.ws->journal, op->id, op->code);
	op->hooks.done(op->hooks.ctx, op->code);
}

void
flow_end(struct operation *op, int code)
{
	if (dialogue_end(&op->dialogue))
		op->code = code;
}

void
flow_end_as_run(struct operation *op, int code)
{
	op->err = op->run->err;
	flow_end(op, op->err.code == E_BUSY ? EXIT_TODO : code);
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
		flow_end(op, op->stopping ? EXIT_STOPPED : code);
		return;
	}
	op->request.agreed = true;
	if (!flowrest_file_has_changed(op)) {
		ask_next(op);
		return;
	}
	/* The answer was to the preview of another file. No moves are like this text. */
	str_clear(&op->approved);
	str_add(&op->approved, "+\n");
	op->notes_newer_file = true;
	flow_look_anew(op);
}

/* A backup that is taken meanwhile may be that of a broken guest, so the chosen one stays. */
static void
hold(struct operation *op)
{
	request_set(&op->request, "from", backup_chosen(op)->id);
	op->held_serial = op->intent.since;
	op->lock_lent = op->front.ws->lock >= 0;
	flow_end(op, EXIT_DONE);
}

/* The loop's clock stands still while the admin host sleeps. */
bool
flow_is_stale(struct operation *op)
{
	return loop_now_ms(flow_loop(op)) - op->since_ms > STALE_MS ||
	       wall_now() - op->previewed_s > STALE_MS / 1000 || flowrest_file_is_newer(op);
}

static void
ask_next(struct operation *op)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	const char *name = name_due(op);
	const struct effect *e;

	if (!name && op->request.agreed) {
		vec_each(e, &op->effects)
			if (!e->vm)
				dialogue_name_extend(&op->dialogue, e->name, e->id);
		str_clear(&op->approved);
		str_addf(&op->approved, "+%s", str_text(&op->moves));
		if (op->request.holds)
			hold(op);
		else if (flow_is_stale(op))
			flow_look_anew(op);
		else
			flow_act(op);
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
preview_end(struct operation *op)
{
	if (op->unstartable) {
		err_set(&op->err, E_STEP, _("%s would not start: no node has enough free memory"),
			op->unstartable);
		err_hint(&op->err, _("Give it less memory, or make room first."));
	}
	flow_end(op, op->unstartable ? EXIT_FAILED : EXIT_DONE);
}

static void
whatif_known(struct operation *op)
{
	history_predict(op->front.ws->home.folder, op->effects.at, op->effects.n);
	flow_moves_write(op);
	op->since_ms = loop_now_ms(flow_loop(op));
	op->previewed_s = wall_now();
	if (op->approved.len && !strcmp(op->approved.s + 1, str_text(&op->moves))) {
		flow_act(op);
		return;
	}
	op->request.agreed &= !op->approved.len;
	dialogue_forget_names(&op->dialogue);
	wrong_name_note(op);
	if (op->notes_newer_file)
		operation_note(op, _("The cluster file has changed, and was read again."));
	if (op->hooks.whatif)
		op->hooks.whatif(op->hooks.ctx, op);
	if (op->request.dry || (op->unstartable && op->steps.n == 1 && op->steps.at[0].adds))
		preview_end(op);
	else
		ask_next(op);
}

static void
whatif_ended(void *ctx, int code)
{
	struct operation *op = ctx;

	if (op->stopping) {
		flow_end(op, EXIT_STOPPED);
		return;
	}
	if (op->run->refused || (code && code != EXIT_TODO)) {
		flow_end_as_run(op, code);
		return;
	}
	if (operation_revise(op, op->run->rows.at, code ? op->run->rows.n : 0)) {
		/* The check may have waited for a killed run's job, since the status. */
		if (!code && !op->waits++)
			flow_look(op);
		else
			flow_end(op, EXIT_TODO);
		return;
	}
	op->needless = !code && !op->effects.n && !filechange_is_planned(op);
	if (op->needless)
		flow_close(op, EXIT_DONE);
	else
		whatif_known(op);
}

/* The cluster may have changed during the question, so it is read again. */
static void
backup_picked(void *ctx, int index)
{
	struct operation *op = ctx;
	struct vm_backup b = { 0 };

	if (index >= 0)
		b = op->backups.at[index];
	op->backups.n = 0;
	op->intent.command = NULL; /* the choice is a part of it */
	if (index >= 0 && !op->stopping &&
	    (*op->request.object ? request_set(&op->request, "from", b.id)
				 : request_add_object(&op->request, b.vm)))
		flow_look(op);
	else
		flow_end(op, EXIT_STOPPED);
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
		flow_end_as_run(op, op->stopping ? EXIT_STOPPED : code);
		return;
	}
	op->err = refusal_find(op->run->run).err;
	if (op->err.code)
		flow_end(op, EXIT_TODO);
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
		flow_end_as_run(op, op->stopping ? EXIT_STOPPED : code);
	else if (survey_read(op))
		flow_end(op, op->err.code == E_INPUT ? EXIT_INPUT : EXIT_TODO);
	else if (op->survey.step)
		flow_check_run(op, op->survey.step, survey_ended);
	else if (op->type->only_reads || op->needless)
		flow_end(op, EXIT_DONE);
	else if (op->steps.n > 1 && op->steps.at[op->steps.n - 1].adds &&
		 !operation_was_at(op, "apply"))
		flow_obstacles_run(op, obstacles_known);
	else
		whatif_known(op);
}

static bool
names_wrong_vm(struct operation *op)
{
	struct action_request plain = op->request;

	plain.abandons = false;
	if (op->request.abandons && op->earlier)
		return false;
	if (op->request.abandons && !request_name_is_taken(op->status->model, &plain) &&
	    request_validate(op->status->model, &plain, &op->err))
		return true;
	if (request_name_is_taken(op->status->model, &op->request) && !op->request.abandons)
		return !op->has_section &&
		       request_validate(op->status->model, &op->request, &op->err);
	if (op->type->borrows_section && !model_vm(op->status->model, op->request.object))
		return status_vm_unlisted(op->status, op->request.object) ||
		       request_vm_check(op->status->model, op->request.object, &op->err);
	return op->type->takes_unlisted && !status_vm_unlisted(op->status, op->request.object) &&
	       request_vm_check(op->status->model, op->request.object, &op->err);
}

static void
look_again(void *ctx)
{
	flow_look(ctx);
}

static void
proposal_check(struct operation *op)
{
	if (op->survey.step)
		flow_check_run(op, op->survey.step, survey_ended);
	else if (op->type->whatif)
		flow_step_run(op, MODE_CHECK, whatif_ended);
	else
		whatif_known(op);
}

static void
disk_examined(void *ctx, int code)
{
	struct operation *op = ctx;
	bool broke_off = op->stopping || !op->run->run;
	int refused = broke_off ? 0 : op->type->examine(op, op->run->run);

	filechange_end(op, false);
	if (broke_off)
		flow_end_as_run(op, op->stopping ? EXIT_STOPPED : code);
	else if (refused || operation_propose(op))
		flow_end(op, op->err.code == E_INPUT ? EXIT_INPUT : EXIT_TODO);
	else
		proposal_check(op);
}

static void
first_status_done(void *ctx, int code)
{
	struct operation *op = ctx;

	flow_status_take(op);
	flowintent_find(op);
	op->survey = op->type->survey;
	if (op->has_section)
		op->survey = (struct action_survey){ 0 };
	if (op->stopping) {
		flow_end(op, EXIT_STOPPED);
	} else if (code == EXIT_INPUT) {
		flow_end_as_run(op, code);
	} else if (unlisted_borrow(op)) {
		flow_look(op);
	} else if (names_wrong_vm(op)) {
		flow_end(op, EXIT_INPUT);
	} else if (flowintent_require(op, op->status, &op->err)) {
		flow_end(op, EXIT_TODO);
	} else if (flowintent_must_wait(op) && op->waits++ < WAITS_MAX) {
		op->dialogue.timer = loop_timer_add(flow_loop(op), WAIT_MS, look_again, op);
	} else if (operation_propose(op) || filechange_admit(op)) {
		flow_end(op, op->status->viewer ? EXIT_TODO : EXIT_UNTOLD);
	} else if (op->needless || (op->type->only_reads && !op->survey.step)) {
		flow_close(op, EXIT_DONE);
	} else if (op->type->examine && !op->has_section && !operation_was_at(op, "apply")) {
		flow_disk_run(op, disk_examined);
	} else {
		proposal_check(op);
	}
}

void
flow_look(struct operation *op)
{
	op->err = (struct err){ 0 };
	op->began_ms = loop_now_ms(flow_loop(op));
	op->asked_s = wall_now();
	flow_status_run(op, op->type->places_vms ? STATUS_FIT : STATUS_FULL, first_status_done);
}

static int
request_admit(struct operation *op)
{
	const struct model *m = front_model(&op->front);

	op->type = request_variant(&op->request);
	if (op->type->absent && !model_vm(m, op->request.object))
		op->type = op->type->absent;
	if (request_name_is_taken(m, &op->request))
		return 0;
	if (request_validate(m, &op->request, &op->err))
		return E_INPUT;
	unlisted_revive(op);
	return 0;
}

/* The user has agreed to a variant, and gets no other one in its place. */
void
flow_look_anew(struct operation *op)
{
	const char *object = op->request.object;
	bool was_listed = model_vm(front_model(&op->front), object);

	if (flowrest_file_read(op) || request_admit(op) ||
	    (was_listed && op->type->object == OBJECT_VM && !op->request.abandons &&
	     request_vm_check(front_model(&op->front), object, &op->err)))
		flow_end(op, EXIT_TODO);
	else
		flow_look(op);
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
	op->shutdown_serial = op->held_serial = -1;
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
	op->front.intent = op->front.follows = NULL;
	op->hooks = *hooks;
	op->notes_newer_file = operation_has_newer_file(op);
	op->dialogue = (struct action_dialogue){
		.front = &op->front, .owner = op, .answered = answered, .report_end = report_end,
		.err = &op->err,
	};
	if (request_admit(op))
		flow_end(op, EXIT_INPUT);
	else
		flow_look(op);
	return op;
}

bool
operation_has_newer_file(const struct operation *op)
{
	return front_model(&op->front) != &op->front.ws->model;
}

void
operation_stop(struct operation *op, enum stop_how how)
{
	bool probing = op->downtimes && !op->acted && op->run->spec.mode == MODE_CHECK;

	op->stopping = true;
	op->leaving = how == STOP_LEAVE;
	if (how == STOP_CANCEL && op->front.intent && op->step < op->steps.n)
		op->cancels_job |= step_has_task(&op->steps.at[op->step],
						 "clone create fetch verify");
	if (probing)
		flow_end(op, EXIT_STOPPED);
	else if (op->run && !op->dialogue.ended)
		steprun_stop(op->run, op->following ? STOP_LEAVE : how);
}

struct operation *
operation_free(struct operation *op)
{
	if (!op)
		return NULL;
	op->run = steprun_free(op->run);
	op->rest.look = steprun_free(op->rest.look);
	op->front.pool = link_pool_free(op->front.pool);
	op->downtimes = downtimes_free(op->downtimes);
	filechange_end(op, false);
	unlisted_restore(op);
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
