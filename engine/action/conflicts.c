/* Refuses an action that a running job would undo, or whose memory such a job has reserved. */
#include "engine/action/conflicts.h"

#include <string.h>
#include "base/nls.h"
#include "engine/status/intent.h"
#include "engine/status/job.h"

static bool
has_step(const struct operation *op, const char *ids)
{
	const struct operation_step *step;

	vec_each(step, &op->steps)
		if (word_in(ids, step->id))
			return true;
	return false;
}

static bool
fills_node(const struct operation *op, const char *node)
{
	const struct effect *e;

	vec_each(e, &op->effects)
		if (!strcmp(e->to, node))
			return true;
	return has_step(op, "operate/resume") && !strcmp(op->request.object, node);
}

/* On Hyper-V, a stop of several VMs has one job after the other, so any of them may be next. */
static bool
may_be_stopped_next(const struct operation *op, const struct status_order *o)
{
	const struct status_vm *v;

	if (op->status->model->cluster.platform != PLATFORM_HYPERV || strcmp(o->action, "stop"))
		return false;
	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v) && status_is_running(v))
			return has_step(op, "operate/start");
	return false;
}

static bool
is_undone_by(const struct operation *op, const struct status_order *o)
{
	const struct status_vm *v = status_vm(op->status, o->object);
	bool touched = v && (operation_is_for(op, v) || operation_affects(op, v));

	if (!strcmp(o->action, "shutdown"))
		return word_in("start restart move resume startup", op->type->name);
	if (!strcmp(o->action, "drain"))
		return fills_node(op, o->object);
	if (!strcmp(o->action, "resume"))
		return has_step(op, "operate/drain") && !strcmp(op->request.object, o->object);
	if (!strcmp(o->action, "start"))
		return touched && v->state == GUEST_STOPPED && !has_step(op, "operate/start");
	if (!strcmp(o->action, "import"))
		return touched && strcmp(op->type->name, "add") != 0;
	return touched ? !has_step(op, "operate/stop operate/cancel") : may_be_stopped_next(op, o);
}

static int
order_refuse(struct operation *op, const struct status_order *o)
{
	const struct status_vm *v = status_vm(op->status, o->object);
	CLEAN_STR order = STR_INIT(PATH_SIZE);

	status_order_add(&order, op->status, o);
	operation_refuse(op, _("Wait until that has ended, then run the command again."),
			 _("a job on %s is still at work on '%s'"), o->node, str_text(&order));
	if (v && v->awaited)
		err_hint(&op->err, _("Wait for it, or end it with 'bascule cancel FILE %s' or "
				     "'bascule stop FILE %s --force'."), v->name, v->name);
	return E_STEP;
}

/* A stop or start cancels the copy of a VM that runs on. A later step cannot be cancelled so. */
static int
steps_admit(struct operation *op, const struct status_vm *v)
{
	const struct intent *i = status_intent(op->status, v->id);

	if (!i || !i->open || !i->attended || !word_in("start stop restart", op->type->name) ||
	    (v->job.kind && !i->stopped && operation_affects(op, v)))
		return 0;
	if (!*request_get(&op->request, "force") || !status_is_active(v))
		return operation_refuse(
			op, _("Wait until that has ended, then run the command again."),
			_("'bascule %s' is still running on %s"), i->command, i->owner);
	if (!strstr(str_text(&op->notes), i->command))
		operation_note(op, _("But 'bascule %s' goes on, and may start %s at its end."),
			       i->command, v->name);
	return 0;
}

/* A migration holds the leases and Pacemaker, both of which a restore or revert needs to boot its
 * guest. A restart needs no lease, so a migration gives way to it on the nodes. */
int
conflicts_admit_migration(const struct status *s, struct err *err)
{
	for (const struct intent *i = s->intents; i; i = i->next) {
		const struct status_vm *v = status_vm(s, i->key);

		if (!v || !i->open || !i->attended || !i->stopped ||
		    (v->state == GUEST_RUNNING && !status_order(s, "stop", v->id)))
			continue;
		err_set(err, E_STEP, _("a live migration would keep %s off: 'bascule %s' on %s has "
				       "yet to start it"), v->name, i->command, i->owner);
		err_hint(err, _("Wait until that has ended, then run the command again."));
		return E_STEP;
	}
	return 0;
}

static bool
migrates(const struct operation *op)
{
	const struct effect *e;

	vec_each(e, &op->effects)
		if (e->how == EFFECT_LIVE)
			return true;
	return false;
}

/* ---- memory ---- */

/* Of a VM that the recorded action is going to start. */
static uint64_t
reserved_bytes(const struct operation *op, const struct intent *i)
{
	const struct status_vm *v = status_vm(op->status, i->key);

	if (!i->open || !i->attended || (v && status_is_active(v)))
		return 0;
	return i->creates ? i->memory_bytes : v && i->stopped ? v->memory : 0;
}

/* On that host, or else on the best one. False if there is no room. */
static bool
memory_take(struct failover *f, uint64_t bytes, int host)
{
	struct failover_vm *v = failover_vm_add(f, "", NULL);

	v->memory_known = true;
	v->memory_bytes = bytes;
	if (host == FAILOVER_NOWHERE)
		host = failover_destination(f, v);
	if (host == FAILOVER_NOWHERE || !failover_fits(f, v, host))
		return false;
	v->host = host;
	return true;
}

/* Returns how many jobs find no memory, and names the last. */
static size_t
reservations_place(const struct operation *op, struct failover *f, const char **ret)
{
	const struct status_vm *v;
	size_t missed = 0;

	vec_each(v, &op->status->vms)
		if (status_job_is(v, "drill") && !v->job.scheduled && !operation_affects(op, v) &&
		    !memory_take(f, v->memory, failover_host(f, v->job.node))) {
			*ret = arena_printf(op->arena, "drill FILE restore --vm=%s", v->name);
			missed++;
		}
	for (const struct intent *i = op->status->intents; i; i = i->next) {
		uint64_t bytes = reserved_bytes(op, i);

		if (bytes && !memory_take(f, bytes, FAILOVER_NOWHERE)) {
			*ret = i->command;
			missed++;
		}
	}
	return missed;
}

/* The cluster's own recovery knows no reservations, and neither does a drain. */
static int
memory_admit(struct operation *op)
{
	CLEANUP(failover_done) struct failover before = { 0 }, after = { 0 };
	const char *command = "";

	status_failover(op->status, &before);
	failover_copy(&after, &op->cluster);
	if (*op->added.name && op->added.state == PRESENT)
		memory_take(&after, op->added.memory, FAILOVER_NOWHERE);
	size_t missed = reservations_place(op, &before, &command);

	if (reservations_place(op, &after, &command) <= missed)
		return 0;
	return operation_refuse(op, _("Stop or move another VM first."),
				_("the free memory is reserved for 'bascule %s', which is running"),
				command);
}

int
conflicts_admit(struct operation *op)
{
	const struct status_order *o;
	const struct status_vm *v;

	if (op->type->urgent || op->type->only_reads)
		return 0;
	vec_each(o, &op->status->orders)
		if (is_undone_by(op, o))
			return order_refuse(op, o);
	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v) && steps_admit(op, v))
			return E_STEP;
	if (migrates(op) && conflicts_admit_migration(op->status, &op->err))
		return E_STEP;
	return op->type->object == OBJECT_VM ? memory_admit(op) : 0;
}
