/* restart VM: a real boot, which also applies the changes that wait for one. */
#include "base/nls.h"
#include "engine/action/flow.h"

static int
restart_add(struct operation *op, const struct status_vm *v)
{
	if (!status_is_active(v)) {
		err_set(&op->err, E_STEP, _("%s is not running"), v->name);
		err_hint(&op->err, _("'bascule start FILE %s' starts it."), v->name);
		return E_STEP;
	}
	operation_effect_add(op, effect_of(v, EFFECT_RESTART, v->node));
	if (op->status->model->cluster.platform == PLATFORM_LINUX &&
	    !strcmp(v->vm->offline_action, "off"))
		operation_note(op, _("%s is powered off without a shutdown (offline_action = off), "
				     "and boots."), v->name);
	else
		operation_note(op, _("%s shuts down and boots, with any changes that were applied "
				     "to it."), v->name);
	status_pending_add(&op->notes, v);
	return 0;
}

static int
restart_propose(struct operation *op)
{
	const struct status_vm *v;

	str_addf(&op->title, _("Restart %s?"), str_text(&op->objects));
	operation_step_add(op, "operate/reboot");
	op->yes_is_enough = true;
	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v) && restart_add(op, v))
			return E_STEP;
	return 0;
}

static void
restart_offer(struct action_menu *menu)
{
	if (menu->vm->state == GUEST_RUNNING)
		action_offer(menu, _("Restart the VM"));
}

const struct action_type action_restart = {
	.name = "restart",
	.help = N_("shut down and boot a VM, applying pending changes"),
	.button = N_("Restart it"),
	.object = OBJECT_VM,
	.tolerates = {
		.anywhere = TROUBLES_DEGRADED | TROUBLE(CLIENTS) | TROUBLE(REDIRECTED),
		.elsewhere = TROUBLES_LOCAL,
	},
	.several = true,
	.places_vms = true,
	.whatif = true,
	.propose = restart_propose,
	.offer = restart_offer,
};
