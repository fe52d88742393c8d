/* What is left of an action is put into an operation of its own, which is judged and never run. */
#include "engine/action/flowrest.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/flowchange.h"
#include "engine/action/flowintent.h"
#include "engine/action/newvm.h"

enum {
	PATIENCE_MS = 5 * 60 * 1000, /* for a fencing, an election, or the admin host's network */
	RETRY_MS = 2000, FRESH_MS = 5000,
};

#define TROUBLES_PASSING \
	(TROUBLE(NO_ANSWER) | TROUBLE(ELECTION) | TROUBLE(NODE_UNCLEAN) | TROUBLE(NODE_SILENT) | \
	 TROUBLE(NODE_STATE) | TROUBLE(FROZEN) | TROUBLE(VM_UNKNOWN))

/* ---- the steps ---- */

/* Among those that are done, or else among those that are left. */
static bool
has_step(const struct operation *op, bool done, const char *id)
{
	for (size_t i = done ? 0 : op->step; i < (done ? op->step : op->steps.n); i++)
		if (!strcmp(op->steps.at[i].id, id))
			return true;
	return false;
}

static bool
has_job_left(const struct operation *op)
{
	for (size_t i = op->step; i < op->steps.n; i++)
		if (op->steps.at[i].follow)
			return true;
	return false;
}

/* ---- the cluster file ---- */

/* A shutdown may run on the copy of a file that is broken. */
int
flowrest_file_read(struct operation *op)
{
	struct err err = { 0 };
	struct model *m = op->type->urgent ? NULL : workspace_reread(op->front.ws, &err);

	if (m)
		op->front.model = m;
	if (m || !has_step(op, false, "apply"))
		return 0;
	op->err = err;
	return E_STEP;
}

bool
flowrest_file_has_changed(struct operation *op)
{
	const struct model *now =
		op->type->urgent ? NULL : workspace_reread(op->front.ws, &(struct err){ 0 });

	return now && now != front_model(&op->front);
}

bool
flowrest_file_is_newer(struct operation *op)
{
	return has_step(op, false, "apply") &&
	       workspace_reread(op->front.ws, &(struct err){ 0 }) != front_model(&op->front);
}

/* ---- the rest as an operation ---- */

/* It borrows the status, in which the action's own record is then no obstacle. */
static struct operation *
rest_new(const struct operation *op, const struct action_request *request, struct status *s)
{
	struct operation *rest = operation_new(request);

	rest->type = op->type;
	rest->front = (struct action_front){ .ws = op->front.ws, .model = op->front.model };
	rest->status = s;
	for (struct intent *i = s->intents; i; i = i->next)
		i->attended &= strcmp(i->run, op->intent.run) != 0;
	return rest;
}

static void
rest_free(struct operation **rest)
{
	(*rest)->status = NULL;
	operation_free(*rest);
}

/* The work of other commands ends within their own limits, so it is awaited without one. */
static bool
is_worth_waiting(struct operation *op, const struct status *s)
{
	int64_t now = loop_now_ms(flow_loop(op)) + 1;
	const struct status_trouble *t;
	const struct status_vm *v;
	bool passes = false;

	if (status_has(s, TROUBLE_HALTED) || status_has(s, TROUBLE_NO_CLUSTER))
		return false;
	vec_each(t, &s->troubles)
		passes |= TROUBLES_PASSING >> t->kind & 1;
	vec_each(v, &s->vms)
		passes |= status_is_moving(v) || (v->job.kind && operation_is_for(op, v));
	if (s->orders.n || !op->rest.troubled_ms)
		op->rest.troubled_ms = now;
	return s->orders.n || (passes && now - op->rest.troubled_ms < PATIENCE_MS);
}

int64_t
flowrest_pause_ms(const struct operation *op)
{
	return RETRY_MS + (loop_now_ms(flow_loop(op)) - op->rest.troubled_ms) / 8;
}

/* ---- a VM that exists ---- */

/* Once the action has stopped the VM, its record or the VM's mark shows who wants it off. */
static bool
is_stopped_by_owner(const struct operation *op, const struct status_vm *v)
{
	const struct intent *i = status_intent(op->status, v->id);
	bool booted = i && i->booted && strcmp(op->intent.step, "operate/stop") != 0;

	if (v->state != GUEST_STOPPED)
		return false;
	if (op->status->model->cluster.platform == PLATFORM_HYPERV)
		return !v->boot_due;
	return booted || !op->intent.stopped;
}

static void
effects_update(struct operation *op, const struct status_vm *v)
{
	const char *last = op->steps.at[op->steps.n - 1].option;
	bool stays_off = last && !strcmp(last, "boot") && is_stopped_by_owner(op, v);
	struct effect *e;

	vec_each(e, &op->effects) {
		const struct status_node *to = status_node(op->status, e->to);

		if (status_is_active(v) && *e->from) {
			str_put(e->from, sizeof e->from, v->node);
			str_put(e->to, sizeof e->to, e->how == EFFECT_STOP ? "" : v->node);
		} else if (!to || to->state != MEMBER_ONLINE) {
			*e->to = '\0';
		}
	}
	if (!stays_off)
		return;
	op->steps.n--;
	op->effects.n = 0;
	operation_done(op, _("%s was stopped meanwhile, and stays off until 'bascule start FILE "
			     "%s'."), v->name, v->name);
}

/* No VM is stopped unannounced, and no disks are replaced beneath a guest. */
static int
vm_admit(const struct operation *op, struct operation *rest)
{
	const struct model *m = op->status->model;

	if (request_vm_check(m, op->request.object, &rest->err) ||
	    (has_job_left(op) && request_validate(m, &op->request, &rest->err)))
		return E_STEP;
	const struct status_vm *v = operation_vm(rest);

	if (!status_is_active(v) || !has_job_left(op))
		return 0;
	if (!has_step(op, false, "operate/stop") && !has_step(op, true, "operate/stop"))
		return operation_refuse(rest, _("It may have newer data now."),
					_("%s has been started meanwhile"), v->name);
	vec_push(&rest->effects, effect_of(v, EFFECT_RESTART, v->node));
	return 0;
}

/* A guest that was started meanwhile needs a stop that the user has yet to agree to. */
static bool
restart_add(struct operation *op, const struct status_vm *v)
{
	if (!status_is_active(v) || !has_job_left(op) ||
	    (has_step(op, false, "operate/stop") && operation_affects(op, v)))
		return false;
	while (!has_step(op, false, "operate/stop"))
		op->step--;
	op->repeats = false;
	for (size_t i = op->step; i < op->steps.n; i++)
		if (!strcmp(op->steps.at[i].id, "operate/stop"))
			op->steps.at[i].text = "boot";
	if (!has_step(op, false, "operate/start"))
		operation_step_add(op, "operate/start")->option = "boot";
	op->effects.n = 0;
	operation_effect_add(op, effect_of(v, EFFECT_RESTART, v->node));
	return true;
}

/* ---- a section that the action adds ---- */

/* A step that is repeated has written its section already, and then applies it as it is now. */
static int
section_admit(struct operation *op, struct operation *rest)
{
	struct operation_step *step = &op->steps.at[op->step];
	const struct model *m = op->status->model;

	if (step->adds && !op->file_changed) {
		rest->added = op->added;
		if (filechange_name_admit(rest, m))
			return E_STEP;
		if (op->type->takes_unlisted)
			return 0;
		/* A repeat on another admin host was admitted with the VM half created. */
		if (!op->rest.troubled_ms && status_vm(op->before, op->intent.key))
			return newvm_section_admit(rest);
		return newvm_admit(rest);
	}
	if (request_vm_check(m, op->added.name, &rest->err))
		return E_STEP;
	op->added = *model_vm(m, op->added.name);
	step->adds = false;
	step->added = true;
	return 0;
}

static int
apply_admit(struct operation *op, struct operation *rest)
{
	const struct operation_step *step = &op->steps.at[op->step];
	const struct status_node *unknown = status_absence(op->status, &op->absence);

	if (unknown)
		return filechange_refuse_node(unknown, &rest->err);
	if ((step->adds || step->added) && section_admit(op, rest))
		return E_STEP;
	if (!step->only && filechange_pending_admit(rest))
		return E_STEP;
	return status_releases_admit(op->status, &rest->err);
}

/* ---- between two steps ---- */

/* Each of these steps is for another VM, whose node refuses it if need be. */
static void
removed_vms_drop(struct operation *op)
{
	for (size_t i = op->steps.n; i-- > op->step;) {
		const char *vm = op->steps.at[i].vm;
		struct err err = { 0 };

		if (!request_vm_check(op->status->model, vm, &err))
			continue;
		if (op->type->object == OBJECT_VM)
			operation_undone(op, _("%s: %s. %s"), vm, err.what, err.hint);
		vec_remove(&op->steps, i);
	}
}

/* The troubles of the whole cluster come first, since they explain all else. */
static int
rest_admit(struct operation *op, struct operation *rest, bool of_object)
{
	if (operation_admit(rest))
		return E_STEP;
	if (of_object) {
		rest->request = op->request;
		for (size_t i = op->step; i < op->steps.n; i++)
			vec_push(&rest->steps, op->steps.at[i]);
	}
	if ((of_object && vm_admit(op, rest)) ||
	    (!strcmp(op->steps.at[op->step].id, "apply") && apply_admit(op, rest)))
		return E_STEP;
	return operation_admit(rest);
}

int
flowrest_admit(struct operation *op)
{
	const struct operation_step *step = &op->steps.at[op->step];
	const struct action_request bare = { .type = op->request.type };
	CLEANUP(rest_free) struct operation *rest = rest_new(op, &bare, op->status);
	bool of_object = !step->vm, optional = step->optional;

	flowintent_overruling_take(op);
	if (flowintent_require(op, op->status, &op->err))
		return E_ENDED;
	if (rest_admit(op, rest, of_object)) {
		if (is_worth_waiting(op, op->status))
			return -EAGAIN;
		op->err = rest->err;
		op->err.code = E_STEP;
		return E_STEP;
	}
	op->rest.troubled_ms = 0;
	if (of_object && restart_add(op, operation_vm(op)))
		return -EPERM;
	if (of_object)
		effects_update(op, operation_vm(op));
	else if (optional)
		removed_vms_drop(op);
	return 0;
}

/* ---- between the VMs of one step ---- */

static int
turn_judge(struct operation *op, struct status *s)
{
	struct action_request request = op->request;
	struct task **t;

	if (flowintent_require(op, s, &op->rest.verdict))
		return E_ENDED;
	request.object[0] = request.others[0] = '\0';
	vec_each(t, &op->run->plan->tasks)
		if ((*t)->vm && (*t)->state < TASK_APPLYING)
			request_add_object(&request, (*t)->vm->name);
	CLEANUP(rest_free) struct operation *rest = rest_new(op, &request, s);

	if (!*request.object ||
	    (!request_validate(s->model, &request, &rest->err) && !operation_propose(rest)))
		return 0;
	if (is_worth_waiting(op, s))
		return -EAGAIN;
	op->rest.verdict = rest->err;
	operation_undone(op, _("Not completed for: %s"), str_text(&rest->objects));
	return op->rest.verdict.code = E_STEP;
}

static void
turn_status_done(void *ctx, int code)
{
	struct operation *op = ctx;
	struct status *s = status_of(op->rest.look);

	op->rest.look = steprun_free(op->rest.look);
	op->rest.verdict = (struct err){ 0 };
	code = op->run && op->run->spec.readmit ? turn_judge(op, s) : 0;
	op->rest.postponed = code == -EAGAIN;
	op->rest.judged = true;
	op->rest.judged_ms = loop_now_ms(flow_loop(op));
	status_free(s);
}

int
flowrest_turn_admit(void *ctx, struct err *err)
{
	struct operation *op = ctx;
	int64_t age_ms = loop_now_ms(flow_loop(op)) - op->rest.judged_ms;
	struct action_front front = dialogue_front(&op->dialogue, false);

	if (op->rest.look || (op->rest.postponed && age_ms < flowrest_pause_ms(op)))
		return -EAGAIN;
	if (op->rest.judged && !op->rest.postponed &&
	    (op->rest.verdict.code || age_ms < FRESH_MS)) {
		op->rest.judged = false;
		*err = op->rest.verdict;
		return err->code;
	}
	struct model *newer = workspace_reread(front.ws, &(struct err){ 0 });

	front.model = newer ? newer : front.model;
	op->rest.look = status_ask(&front, STATUS_BRIEF, turn_status_done, op);
	return -EAGAIN;
}
