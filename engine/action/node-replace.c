/* The first part of apply --replace=NODE: the cluster forgets a dead machine. */
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/model/domain.h"

static int
refuse(struct operation *op, const char *hint, const char *what)
{
	operation_refuse(op, hint, "%s", what);
	if (op->status->world == WORLD_SIMULATED)
		err_hint(&op->err, _("To rehearse this, write 'reinstalled %s' in a file, and name "
				     "that file with --faults."), op->request.object);
	return E_STEP;
}

/* Only the cluster can say that the old machine runs nothing any more. */
static int
replace_propose(struct operation *op)
{
	const struct status_node *n = operation_node(op);
	const char *name = n->node->name;

	if (n->service || status_is_member(n))
		return refuse(op, _("If it is the new machine already, run apply without "
				    "--replace."),
			      arena_printf(op->arena, _("%s is not dead: its cluster service runs"),
					   name));
	if (n->reach != REACH_ANSWERS)
		return refuse(op, _("Install it with the same address. Remove the old host key "
				    "with ssh-keygen -R; 'bascule check' prints the whole "
				    "command."),
			      arena_printf(op->arena, _("the new %s does not answer: %s"), name,
					   n->error));
	if (status_newcomer_admit(op->status, n, &op->err))
		return E_STEP;
	str_addf(&op->title, _("Replace %s?"), name);
	if (domain_mode(op->status->model) == DOMAIN_EXISTING && n->joined)
		operation_step_add(op, "operate/inherit");
	/* On Linux an apply without the node removes it, from the other machines' files too. */
	if (op->cluster.platform == PLATFORM_HYPERV)
		operation_step_add(op, "operate/evict");
	operation_note(op, _("The cluster forgets the old machine, and the new one joins under its "
			     "name. The old machine must never be started again."));
	operation_note(op, "%s", op->cluster.platform == PLATFORM_HYPERV
		? _("Its disk holds the CHAP secrets and the keys of the VMs' TPMs. Erase it, or "
		    "see docs/safety.md.")
		: _("Its disk holds Corosync's key, the CHAP, fencing and backup passwords, and a "
		    "key for the backup server. Erase it, or renew these as in docs/safety.md."));
	return 0;
}

const struct action_type action_replace = {
	.name = "replace",
	.object = OBJECT_NODE,
	.tolerates = {
		.anywhere = TROUBLES_DEGRADED | (TROUBLES_LOCAL & ~TROUBLE(UNLISTED)),
		.motion = true,
	},
	.typed = true,
	.propose = replace_propose,
};
