/* drain NODE: moves all VMs off a node, and keeps them off. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/failover/parts.h"

static bool
runs_on(const struct status_vm *v, const char *node)
{
	return status_is_active(v) && !strcmp(v->node, node);
}

/* Pacemaker unmounts the LUNs of a drained node, and kills whatever still uses them. */
static void
outside_guest_propose(struct operation *op, const struct status_vm *v)
{
	if (op->cluster.platform == PLATFORM_LINUX && v->on_shared != KNOWN_NO)
		operation_effect_add(op, effect_of(v, EFFECT_STOP, ""));
	else
		operation_note(op, _("%s is outside the cluster, and keeps running on %s."),
			       v->name, v->node);
}

/* A VM that fits nowhere gets the best node, so that the refusal can say what is missing there. */
static void
vm_propose(struct operation *op, const struct status_vm *v)
{
	int host = failover_vm(&op->cluster, v->id)->host;
	const char *to = host == FAILOVER_NOWHERE ? operation_destination(op, v)
						  : op->cluster.hosts[host].name;

	operation_effect_add(op, effect_of(v, EFFECT_LIVE, to));
}

static int
drain_propose(struct operation *op)
{
	const char *name = op->request.object;
	struct failover *f = &op->cluster;
	const struct status_vm *v;
	size_t others = 0;

	/* Storage Spaces Direct loses the disks of a paused node. */
	if (status_has(op->status, TROUBLE_POOL))
		return admit_refuse(op->status, status_has(op->status, TROUBLE_POOL), &op->err);
	if (!operation_node(op)->joined)
		return operation_refuse(op, _("Run 'bascule apply' first."),
					_("%s is not in the cluster"), name);
	failover_place(f, failover_bit(f, name));
	for (size_t i = 0; i < f->n; i++)
		others += f->hosts[i].member && f->hosts[i].takes_vms;
	if (!others)
		return operation_refuse(op, _("Resume or start another node first. 'bascule "
					      "shutdown' stops the whole cluster."),
					_("%s is the last node that can run VMs"), name);
	str_addf(&op->title, _("Drain %s?"), name);
	operation_step_add(op, "operate/drain");
	vec_each(v, &op->status->vms)
		if (runs_on(v, name))
			(v->control == CONTROL_OUTSIDE ? outside_guest_propose : vm_propose)(op, v);
	if (others == 1 && op->status->vms.n)
		operation_note(op, _("Until %s is resumed, the VMs have no node to fail over to."),
			       name);
	return 0;
}

static int
drain_judge(struct operation *op)
{
	const struct status_vm *v;

	vec_each(v, &op->status->vms)
		if (runs_on(v, op->request.object) && v->control != CONTROL_OUTSIDE &&
		    !operation_affects(op, v))
			return operation_refuse(op, _("Move or stop that VM first."),
						_("the cluster would leave %s on %s"), v->name,
						v->node);
	return 0;
}

/* A drained node still votes, and on Hyper-V it may be the only one that reaches the storage. */
bool
drain_allows_power_off(const struct status *s, const char *node, struct str *why)
{
	CLEANUP(failover_done) struct failover f;

	status_failover(s, &f);
	struct failover_loss loss = failover_machine_loss(&f, node);

	loss.orderly = true;
	if (failover_after(&f, &loss) > FAILOVER_NO_MEMORY) {
		failover_reason_add(why, &f, &loss);
		return false;
	}
	failover_hosts_lose(&f, status_silent_members(s, &f), &loss);
	if (failover_after(&f, &loss) <= FAILOVER_NO_MEMORY)
		return true;
	str_add(why, _("the cluster would depend on a node that does not answer"));
	return false;
}

static void
drain_result_add(struct str *out, const struct operation *op)
{
	const char *node = op->request.object;
	CLEAN_STR why = STR_INIT(1024);
	const struct status_vm *v;

	vec_each(v, &op->status->vms)
		if (runs_on(v, node) && !why.len)
			str_addf(&why, _("it still runs %s"), v->name);
	if (!why.len && operation_node(op)->state == MEMBER_OFFLINE)
		str_addf(out, _("%s is offline, and will take no VM when it returns."), node);
	else if (why.len || !drain_allows_power_off(op->status, node, &why))
		str_addf(out, _("%s is drained, but do NOT power it off: %s."), node,
			 str_text(&why));
	else if (failover_is_pair(&op->cluster))
		str_addf(out, _("%s is drained and may be shut down now. While it is off, do not "
				"restart the other node: that one would wait for it."),
			 node);
	else
		str_addf(out, _("%s is drained and may be shut down now."), node);
}

static void
drain_offer(struct action_menu *menu)
{
	if (menu->status->quorate && menu->node->state == MEMBER_ONLINE)
		action_offer(menu, _("Drain: move all VMs off this node"));
}

const struct action_type action_drain = {
	.name = "drain",
	.help = N_("move all VMs off a node, for maintenance"),
	.button = N_("Drain"),
	.object = OBJECT_NODE,
	.tolerates = TOLERANCE_MIGRATION,
	.places_vms = true,
	.whatif = true,
	.propose = drain_propose,
	.judge = drain_judge,
	.result_add = drain_result_add,
	.offer = drain_offer,
};
