/* Starts the steps, checks and status requests of an action. */
#include "engine/action/flowrun.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "engine/action/filechange.h"
#include "engine/action/flowrest.h"

enum {
	STEP_MIN_MS = 30 * 1000, /* that a step or a status gets, even after the deadline */
	HURRIED_MS = 5500,       /* for the status before the guests are asked to stop */
	UNREACHED_MS = 60 * 1000, CHECK_MAX_MS = 300 * 1000, /* of a survey, or a look at a job */
};

void
flow_moves_write(struct operation *op)
{
	const struct effect *e;

	str_clear(&op->moves);
	vec_each(e, &op->effects)
		effect_row_add(&op->moves, e, op->status);
	str_add(&op->moves, str_text(&op->rows));
}

static int
by_priority(const void *left, const void *right)
{
	const struct vm *a = ((const struct status_vm *)left)->vm;
	const struct vm *b = ((const struct status_vm *)right)->vm;

	if (a->priority != b->priority)
		return a->priority > b->priority ? -1 : 1;
	return (a > b) - (a < b);
}

static void
vms_write(struct operation *op)
{
	VEC(struct status_vm) chosen = { 0 };
	const struct status_vm *v;

	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v))
			vec_push(&chosen, *v);
	if (op->type->places_vms && chosen.n)
		qsort(chosen.at, chosen.n, sizeof *chosen.at, by_priority);
	str_clear(&op->vms);
	vec_each(v, &chosen)
		str_addf(&op->vms, "%s\t%s\n", v->id, v->name);
	vec_free(&chosen);
}

/* The time until so long after the start, or 0. */
static int64_t
ms_until(const struct operation *op, int64_t at_ms)
{
	int64_t ms = op->began_ms + at_ms - loop_now_ms(op->front.ws->loop);

	return ms > 0 ? ms : 0;
}

/* The script is told the seconds that its guests have left, and gets some more to finish. */
static void
step_limit(struct operation *op, struct steprun_spec *spec)
{
	int64_t ms = ms_until(op, op->steps.at[op->step].until_ms);

	spec->limit_ms = spec->silent_ms = ms + STEP_MIN_MS;
	snprintf(op->seconds, sizeof op->seconds, "%d", ms > 1000 ? (int)(ms / 1000) : 1);
	spec->args.text = op->seconds;
	spec->seize_lease = true;
}

void
flow_step_run(struct operation *op, enum run_mode mode, void (*done)(void *ctx, int code))
{
	const struct action_front front = dialogue_front(&op->dialogue, mode != MODE_CHECK);
	const struct operation_step *step = &op->steps.at[op->step];
	const char *object = op->request.object;

	op->run = steprun_free(op->run);
	flow_moves_write(op);
	vms_write(op);
	bool is_new = (step->adds || step->added) && op->added.state == PRESENT;
	struct steprun_spec spec = {
		.step = step->id,
		.only = step->only,
		.ordinary = step->edit || step->adds || step->added || step->only,
		.absence = &op->absence,
		.with_needs = is_new,
		.new_vm = is_new ? op->added.name : step->restores ? object : NULL,
		.brings_disks = step->restores || (is_new && strcmp(op->type->name, "add") != 0),
		.spares_lost = step->optional && !step->follow,
		.action_id = op->id,
		.command = str_text(&op->command),
		.args = {
			.vm = op->type->object == OBJECT_VM && !*op->request.others ? object : NULL,
			.vms = op->vms.len ? op->vms.s : NULL,
			.node = op->type->object == OBJECT_NODE ? object : NULL,
			.to = request_get(&op->request, "to"),
			.option = step->option,
			.text = step->text,
			.moves = str_text(&op->moves),
			.away = str_text(&op->away),
			.whatif = mode == MODE_CHECK,
		},
		.mode = mode,
		.readmit = op->type->several && op->type->whatif ? flowrest_turn_admit : NULL,
		.done = done,
		.ctx = op,
	};
	if (step->vm)
		spec.args.vm = step->vm;
	if (step->edit || step->adds)
		filechange_begin(op, step);
	if (op->deadline_ms)
		step_limit(op, &spec);
	op->run = steprun_start(&front, &spec);
}

void
flow_check_run(struct operation *op, const char *id, void (*done)(void *ctx, int code))
{
	const struct action_front front = dialogue_front(&op->dialogue, false);
	struct steprun_spec spec = {
		.step = id, .args = { .vm = op->request.object, .away = str_text(&op->away) },
		.mode = MODE_CHECK, .silent_ms = CHECK_MAX_MS, .limit_ms = CHECK_MAX_MS,
		.done = done, .ctx = op,
	};

	spec.args.text = op->survey.text;
	if (op->following) {
		spec.args.vm = operation_step_vm(op);
		spec.args.node = op->job_node;
		spec.args.text = op->cancels_job ? "cancel" : NULL;
		spec.args.option = op->steps.at[op->step].option;
		spec.silent_ms = UNREACHED_MS;
	}
	op->run = steprun_free(op->run);
	op->run = steprun_start(&front, &spec);
}

void
flow_obstacles_run(struct operation *op, void (*done)(void *ctx, int code))
{
	static const char *const reach[] = { "machines/reach", NULL };
	struct action_front front = dialogue_front(&op->dialogue, false);
	const struct steprun_spec spec = {
		.step = *reach, .only = reach, .ordinary = true, .absence = &op->absence,
		.mode = MODE_CHECK, .silent_ms = UNREACHED_MS, .limit_ms = CHECK_MAX_MS,
		.done = done, .ctx = op,
	};

	front.sink.fn = NULL;
	op->run = steprun_free(op->run);
	op->run = steprun_start(&front, &spec);
}

void
flow_disk_run(struct operation *op, void (*done)(void *ctx, int code))
{
	static const char *const disk[] = { "vm/disk", NULL };
	struct action_front front = dialogue_front(&op->dialogue, false);
	const struct steprun_spec spec = {
		.step = *disk, .only = disk, .ordinary = true, .absence = &op->absence,
		.args = { .vm = op->added.name },
		.mode = MODE_CHECK, .silent_ms = UNREACHED_MS, .limit_ms = CHECK_MAX_MS,
		.done = done, .ctx = op,
	};

	front.sink.fn = NULL;
	op->run = steprun_free(op->run);
	filechange_begin(op, &op->steps.at[op->steps.n - 1]);
	op->run = steprun_start(&front, &spec);
}

/* A person who has yet to type the cluster's name is shown a whole preview. */
static int64_t
status_limit_ms(const struct operation *op)
{
	const struct action_front *front = &op->front;

	if (!op->deadline_ms || op->request.dry)
		return 0;
	if (op->acted)
		return STEP_MIN_MS + ms_until(op, op->deadline_ms) / 8;
	return op->approved.len || (front->confirmed && front->confirmed(
		front->given_ctx, front->ws->model.cluster.name)) ? HURRIED_MS : 0;
}

void
flow_status_run(struct operation *op, enum status_depth depth, void (*done)(void *ctx, int code))
{
	const struct action_front front = dialogue_front(&op->dialogue, false);

	op->run = steprun_free(op->run);
	op->run = status_ask(&front, op->deadline_ms ? STATUS_BRIEF : depth, done, op);
	steprun_hurry(op->run, status_limit_ms(op));
}

void
flow_status_take(struct operation *op)
{
	const struct status_node *n;

	status_free(op->before);
	op->before = op->status;
	op->earlier = NULL;
	op->status = status_of(op->run);
	str_clear(&op->away);
	vec_each(n, &op->status->nodes)
		if (n->reach != REACH_ANSWERS && !(op->deadline_ms && n->slow))
			str_addf(&op->away, "%s ", n->node->name);
}
