/* start VM: starts a VM that is off, and resumes one that is paused or asleep. */
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/status/job.h"

static int
start_add(struct operation *op, const struct status_vm *v)
{
	/* If a job is known, conflicts_admit() names it. */
	if (v->state == GUEST_STOPPING && !status_order(op->status, "stop restart", v->id))
		return operation_refuse(
			op, _("Wait until that has ended, then run the command again."),
			_("the cluster is still starting, stopping or moving %s"), v->name);
	if (status_is_running(v))
		return 0;
	if (v->backup.unfinished && !*v->backup.unfinished)
		return operation_refuse(op, _("The id of that backup could not be read. Check the "
					      "storage first."),
					_("the restore of %s is unfinished"), v->name);
	if (v->backup.unfinished)
		return operation_refuse(op, _("Wait for it, or run 'bascule restore' again."),
					_("the restore of %s is unfinished"), v->name);
	/* A merge may have paused it to protect its disks. */
	if (v->state == GUEST_PAUSED && v->snapshot.exists && !v->snapshot.ready)
		return operation_refuse(op, _("'bascule snapshot FILE VM --delete' resumes it."),
					_("the snapshot of %s is unfinished"), v->name);
	/* A VM that has failed may start on its own node again. */
	failover_vm(&op->cluster, v->id)->host = FAILOVER_NOWHERE;
	const char *to = status_is_active(v) ? v->node : operation_destination(op, v);

	if (!to)
		return operation_refuse(op, _("Resume or start another node first."),
					_("no other node is online to take %s"), v->name);
	operation_effect_add(op, effect_of(v, EFFECT_START, to));
	return 0;
}

static int
start_propose(struct operation *op)
{
	const struct status_vm *v;

	str_addf(&op->title, _("Start %s?"), str_text(&op->objects));
	operation_step_add(op, "operate/start");
	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v) && start_add(op, v))
			return E_STEP;
	return 0;
}

static void
start_offer(struct action_menu *menu)
{
	if (!status_is_running(menu->vm))
		action_offer(menu, _("Start the VM"));
}

const struct action_type action_start = {
	.name = "start",
	.help = N_("start a VM, or resume a paused one"),
	.button = N_("Start it"),
	.object = OBJECT_VM,
	.tolerates = {
		.anywhere = TROUBLES_DEGRADED | TROUBLES_UNFIT_NODE | TROUBLE(NODE_SILENT),
		.elsewhere = TROUBLES_LOCAL,
		.repairs = TROUBLES_IDLE_VM,
		.motion = true,
	},
	.several = true,
	.borrows_section = true,
	.places_vms = true,
	.whatif = true,
	.propose = start_propose,
	.offer = start_offer,
};
