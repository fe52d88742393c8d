/* move VM: a live migration. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"

static int
move_propose(struct operation *op)
{
	struct operation_step *step = operation_step_add(op, "operate/move");
	const char *named = request_get(&op->request, "to"), *to = named;
	const struct status_vm *v;

	vec_each(v, &op->status->vms) {
		if (!operation_is_for(op, v))
			continue;
		if (v->state != GUEST_RUNNING)
			return operation_refuse(op, _("'bascule status' shows its state."),
						_("%s is not running"), v->name);
		to = *named ? named : operation_destination(op, v);
		if (!to)
			return operation_refuse(op, _("Resume or start another node first."),
						_("no other node is online to take %s"), v->name);
		if (strcmp(to, v->node) != 0)
			operation_effect_add(op, effect_of(v, EFFECT_LIVE, to));
	}
	if (!*named && !*op->request.others) {
		request_set(&op->request, "to", to);
		step->option = "any";
	}
	return 0;
}

/* Where the user has named no node, the cluster may have chosen another one. */
static int
move_judge(struct operation *op)
{
	const char *to = request_get(&op->request, "to");
	const struct effect *e;

	vec_each(e, &op->effects)
		if (op->steps.at[0].option && e->vm == operation_vm(op)->vm && *e->to)
			request_set(&op->request, "to", e->to);
	op->steps.at[0].option = NULL;
	if (*to)
		str_addf(&op->title, _("Move %s to %s?"), str_text(&op->objects), to);
	else
		str_addf(&op->title, _("Move %s to other nodes?"), str_text(&op->objects));
	return 0;
}

static bool
is_destination(const struct status_node *n, const struct status_vm *v)
{
	return v->state == GUEST_RUNNING && n->state == MEMBER_ONLINE &&
	       n->node->state == PRESENT && strcmp(n->node->name, v->node) != 0;
}

/* Several destinations come late, so that they do not push the other actions out of sight. */
static void
move_offer(struct action_menu *menu)
{
	const struct status_node *n;
	size_t count = 0;

	vec_each(n, &menu->status->nodes)
		count += is_destination(n, menu->vm);
	if (count > 1)
		action_offer(menu, _("Move to the best node"));
	vec_each(n, &menu->status->nodes) {
		CLEANUP(freep) char *label = xasprintf(_("Move to %s"), n->node->name);

		if (is_destination(n, menu->vm))
			request_set(action_offer(menu, label), "to", n->node->name);
	}
}

const struct action_type action_move = {
	.name = "move",
	.help = N_("migrate a VM to another node"),
	.button = N_("Move"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "to", .value = VALUE_NODE, .arg = N_("NODE"), .positional = true,
		  .help = N_("the destination (default: by placement wishes and free memory)") },
	},
	.tolerates = TOLERANCE_MIGRATION,
	.several = true,
	.borrows_section = true,
	.places_vms = true,
	.whatif = true,
	.propose = move_propose,
	.judge = move_judge,
	.offer = move_offer,
};
