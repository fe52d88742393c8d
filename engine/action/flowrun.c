/* Starts the steps, checks and status requests of an action. */
#include "engine/action/flowrun.h"

#include <stdio.h>
#include <stdlib.h>
#include "engine/action/filechange.h"

enum {
	STEP_MIN_MS = 20 * 1000, /* that a step gets, even after the deadline */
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

/* A step gets two thirds of the time until the deadline. Its script is told three quarters of that,
 * so that it can force off what has not stopped by then. */
static void
step_limit(struct operation *op, struct steprun_spec *spec)
{
	int64_t ms = (op->began_ms + op->deadline_ms - loop_now_ms(op->front.ws->loop)) * 2 / 3;

	spec->limit_ms = spec->silent_ms = ms > STEP_MIN_MS ? ms : STEP_MIN_MS;
	snprintf(op->seconds, sizeof op->seconds, "%d", (int)(spec->limit_ms * 3 / 4 / 1000));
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
	struct steprun_spec spec = {
		.step = step->id,
		.only = step->only,
		.ordinary = step->edit,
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
		.done = done,
		.ctx = op,
	};
	if (step->vm)
		spec.args.vm = step->vm;
	if (step->edit)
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
		.step = id, .args = { .vm = operation_step_vm(op), .away = str_text(&op->away) },
		.mode = MODE_CHECK, .silent_ms = CHECK_MAX_MS, .limit_ms = CHECK_MAX_MS,
		.done = done, .ctx = op,
	};

	if (op->following) {
		spec.args.node = op->job_node;
		spec.args.option = op->steps.at[op->step].option;
		spec.silent_ms = UNREACHED_MS;
	}
	op->run = steprun_free(op->run);
	op->run = steprun_start(&front, &spec);
}

void
flow_status_run(struct operation *op, enum status_depth depth, void (*done)(void *ctx, int code))
{
	const struct action_front front = dialogue_front(&op->dialogue, false);

	op->run = steprun_free(op->run);
	op->run = status_ask(&front, depth, done, op);
}

void
flow_status_take(struct operation *op)
{
	const struct status_node *n;

	status_free(op->before);
	op->before = op->status;
	op->status = status_of(op->run);
	str_clear(&op->away);
	vec_each(n, &op->status->nodes)
		if (n->reach != REACH_ANSWERS)
			str_addf(&op->away, "%s ", n->node->name);
}
