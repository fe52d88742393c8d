/* stop VM: stops a VM, and marks it so that it stays off. */
#include <string.h>

#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/model/stops.h"
#include "engine/status/intent.h"

/* The resources of an adopted cluster have their own settings. */
static void
manner_note(struct operation *op, const struct status_vm *v)
{
	const struct model *m = op->status->model;

	if (!v->vm || m->cluster.adopted)
		return;
	if (vm_is_saved(v->vm))
		operation_note(op, _("The memory of %s will be saved, for its next start."),
			       v->name);
	else if (!strcmp(v->vm->offline_action, "off"))
		operation_note(op, _("%s is powered off at once (offline_action = off)."), v->name);
	else
		operation_note(op, m->cluster.platform == PLATFORM_HYPERV
				   ? _("%s gets %u s to shut down, and is then saved.")
				   : _("%s gets %u s to shut down, and is then powered off."),
			       v->name, vm_shutdown_seconds(m, v->vm));
}

static int
stop_propose(struct operation *op)
{
	bool force = *request_get(&op->request, "force");
	const struct status_vm *v;

	str_addf(&op->title, force ? _("Power off %s?") : _("Stop %s?"), str_text(&op->objects));
	operation_step_add(op, "operate/stop")->option = force ? "force" : NULL;
	op->yes_is_enough = true;
	if (force)
		operation_note(op, _("This is like pulling the plug: a guest loses all that it has "
				     "not written to its disks."));
	vec_each(v, &op->status->vms) {
		const struct status_trouble *wrong_disk =
			status_vm_trouble(op->status, v, TROUBLE_WRONG_DISK);

		if (!operation_is_for(op, v))
			continue;
		if (wrong_disk && !force && status_is_active(v))
			return admit_refuse(op->status, wrong_disk, &op->err);
		if (status_is_active(v))
			operation_effect_add(op, effect_of(v, EFFECT_STOP, ""));
		if (status_is_active(v) && !force)
			manner_note(op, v);
		operation_note(op, _("%s stays off until 'bascule start FILE %s'."), v->name,
			       v->name);
	}
	return 0;
}

/* A forced stop gets through while a restore or revert waits for the guest, but does not last. */
static void
stop_verify(struct operation *op)
{
	const struct effect *e;

	vec_each(e, &op->effects) {
		const struct intent *i = status_intent(op->status, e->id);

		if (i && i->open && i->attended && i->stopped)
			operation_undone(op, _("%s will not stay off: 'bascule %s' starts it at "
					       "its end. Stop it again then."), e->name,
					 i->command);
	}
}

static void
stop_offer(struct action_menu *menu)
{
	if (menu->vm->state != GUEST_STOPPED)
		action_offer(menu, _("Stop the VM and keep it off"));
	if (status_is_active(menu->vm))
		request_set(action_offer(menu, _("Power off the VM at once")), "force",
			    "yes");
}

/* A stop that cannot finish gets its node fenced, with all the other VMs there. So it needs the
 * VM's hypervisor and its storage, which also hangs while a lost node waits to be fenced. */
const struct action_type action_stop = {
	.name = "stop",
	.help = N_("stop a VM and keep it off"),
	.button = N_("Stop it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "force", .help = N_("power off at once, without a shutdown or a save") },
	},
	.tolerates = {
		.anywhere = TROUBLES_DEGRADED | TROUBLES_UNFIT_NODE | TROUBLES_IDLE_VM |
			    TROUBLE(WRONG_DISK) | TROUBLE(OTHER),
		.elsewhere = TROUBLES_LOCAL | TROUBLE(VM_TWICE),
		.motion = true,
	},
	.several = true,
	.borrows_section = true,
	.whatif = true,
	.propose = stop_propose,
	.verify = stop_verify,
	.offer = stop_offer,
};
