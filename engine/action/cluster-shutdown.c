/* shutdown: stops the VMs, then the cluster service, and on request the machines. */
#include "base/nls.h"
#include "engine/action/deadline.h"
#include "engine/status/intent.h"

static bool
powers_off(const struct operation *op)
{
	return *request_get(&op->request, "poweroff");
}

/* Only a quorate cluster can vouch for a node that does not answer, or the user with --confirm. */
static bool
is_known_off(const struct operation *op, const struct status *s, const char *name)
{
	const struct status_node *n = status_member(s, name);

	if (op->front.confirmed && op->front.confirmed(op->front.given_ctx, name))
		return true;
	return n && n->reach == REACH_SILENT && s->quorate && n->state == MEMBER_OFFLINE;
}

static bool
uses_storage(const struct status_vm *v)
{
	return status_is_active(v) && (v->control != CONTROL_OUTSIDE || v->on_shared != KNOWN_NO);
}

/* ---- after the cluster service has stopped ---- */

static bool
may_still_run(const struct operation *op, const char *name)
{
	const struct status_node *n = status_node(op->status, name);

	return n && n->reach == REACH_ANSWERS ? n->service : !is_known_off(op, op->before, name);
}

/* Names a VM that ran, or that a command was to start, if it will not return with the cluster. */
static void
absence_tell(struct operation *op, const struct status_vm *was)
{
	const struct status_vm *now = op->status->viewer ? status_vm(op->status, was->id) : NULL;
	const struct intent *i = status_intent(op->before, was->id);
	bool is_marked = (now ? now : was)->state == GUEST_STOPPED;

	if (is_marked && i && i->open && i->stopped && !i->booted)
		operation_done(op, _("%s will stay off, because 'bascule %s' is unfinished. Run "
				     "that again when the cluster is back."), was->name,
			       i->command);
	else if (is_marked && status_is_active(was))
		operation_done(op, _("%s stays off until 'bascule start FILE %s'."), was->name,
			       was->name);
	else if (uses_storage(was) && was->control != CONTROL_MANAGED)
		operation_done(op, _("%s will stay off, because the cluster does not manage it."),
			       was->name);
}

static void
shutdown_verify(struct operation *op)
{
	const struct status_vm *v;
	struct status_node **was;

	vec_each(v, &op->before->vms)
		absence_tell(op, v);
	vec_each(was, &op->before->members) {
		const char *name = (*was)->node->name;
		const struct status_node *n = status_node(op->status, name);

		if (n && n->service)
			operation_undone(op, _("The cluster service still runs on %s."), name);
		else if (may_still_run(op, name))
			operation_undone(op, _("%s was not reached, and may still be on. Restore "
					       "its SSH access and run the command again. If it is "
					       "off, add --confirm=%s."), name, name);
	}
}

static void
storage_spare(struct operation *op)
{
	const struct status_vm *v;
	struct status_node **was;
	const struct node *n;
	bool in_use = false;

	vec_each(was, &op->before->members)
		in_use |= may_still_run(op, (*was)->node->name);
	vec_each(v, &op->status->vms)
		in_use |= uses_storage(v);
	vec_each(n, &op->status->model->nodes) {
		if (!in_use || !(n->roles & ROLE_STORAGE))
			continue;
		str_addf(&op->away, "%s ", n->name);
		operation_undone(op, _("%s stays on, because its LUNs may still be in use."),
				 n->name);
	}
}

/* ---- the proposal ---- */

/* Returns how many of the guests use the cluster's storage. */
static size_t
guests_propose(struct operation *op)
{
	const struct status_vm *v;
	bool is_blind = op->deadline_ms && !op->status->viewer && status_is_partial(op->status);
	size_t count = 0;

	vec_each(v, &op->status->vms) {
		bool stops = uses_storage(v) || (is_blind && v->state == GUEST_UNKNOWN);

		count += stops;
		if (status_is_active(v) && !uses_storage(v))
			str_addf(&op->rows, "local:%s\tlocal\t%s\t-\n",
				 *v->domain ? v->domain : v->name, v->node);
		if (stops || (status_is_active(v) && powers_off(op)))
			operation_effect_add(op, effect_of(v, EFFECT_STOP, ""));
		else if (status_is_active(v))
			operation_note(op, _("%s is outside the cluster, and keeps running on %s."),
				       v->name, v->node);
		if (stops && !op->deadline_ms && v->vm && !op->status->model->cluster.adopted &&
		    !strcmp(v->vm->offline_action, "off"))
			operation_note(op, _("%s is powered off at once (offline_action = off)."),
				       v->name);
	}
	return count;
}

/* Returns how many nodes may be on without being reached. */
static size_t
unreached_note(struct operation *op)
{
	struct status_node **n;
	size_t count = 0;

	vec_each(n, &op->status->members) {
		if ((*n)->reach == REACH_ANSWERS || is_known_off(op, op->status, (*n)->node->name))
			continue;
		if (op->deadline_ms && (*n)->slow) {
			operation_note(op, _("%s is slow to answer. Its VMs stop all the same."),
				       (*n)->node->name);
			/* Its scripts sort its guests into local ones and others. */
			str_addf(&op->rows, "slow:%s\tslow\t-\t-\n", (*n)->node->name);
			continue;
		}
		operation_note(op, _("%s cannot be shut down from here, and may run VMs. The "
				     "storage must stay on."), (*n)->node->name);
		count++;
	}
	return count;
}

static bool
service_runs(const struct status *s)
{
	const struct status_node *n;

	vec_each(n, &s->nodes)
		if (n->service)
			return true;
	return false;
}

static struct operation_step *
step_add(struct operation *op, const char *id, int64_t until_ms)
{
	struct operation_step *step = operation_step_add(op, id);

	step->until_ms = until_ms;
	return step;
}

/* With a deadline, the first step asks the guests, and needs no status. When the action is proposed
 * again after that step, it stays the first. */
static void
steps_propose(struct operation *op, bool in_control, bool stops_local_guests)
{
	const struct deadline_shares shares = deadline_divide(op->deadline_ms, stops_local_guests);
	bool is_linux = op->status->model->cluster.platform == PLATFORM_LINUX;
	bool hurried = op->deadline_ms && (op->acted || status_is_partial(op->status));
	bool runs = hurried || service_runs(op->status);
	bool is_blind = !op->status->viewer && !service_runs(op->status);

	if (op->deadline_ms)
		deadline_propose(op, &shares);
	if (op->deadline_ms && is_linux && runs)
		step_add(op, "operate/press", shares.clustered_ms);
	if (in_control || (hurried && (!is_linux || is_blind)))
		step_add(op, "operate/halt", shares.clustered_ms)->option =
			*request_get(&op->request, "autostart") ? "autostart" : NULL;
	if (runs || op->effects.n)
		step_add(op, "operate/leave", shares.clustered_ms);
	if (stops_local_guests)
		step_add(op, "operate/locals", shares.local_ms);
	if (powers_off(op))
		step_add(op, "operate/poweroff", op->deadline_ms)->finally = storage_spare;
}

static int
shutdown_propose(struct operation *op)
{
	const struct status *s = op->status;
	const struct status_trouble *no_answer = status_has(s, TROUBLE_NO_ANSWER);
	bool in_control = s->quorate && !status_has(s, TROUBLE_MAINTENANCE);
	bool has_slow_node = op->deadline_ms && status_is_partial(s);
	size_t guests = guests_propose(op), unreached = unreached_note(op);

	/* With a deadline, each node stops its own guests, and needs no answer from Pacemaker. */
	if (no_answer && !has_slow_node && !(op->deadline_ms && service_runs(s)))
		return admit_refuse(s, no_answer, &op->err);
	if (guests && !in_control && !op->deadline_ms)
		return operation_refuse(
			op, _("Repair that, or add --deadline=SECONDS: each node then stops "
			      "its own."),
			s->quorate ? _("the cluster is in maintenance mode, so it cannot stop "
				       "its VMs")
				   : _("the cluster has no quorum, so it cannot stop its VMs"));
	steps_propose(op, in_control, op->effects.n > guests || (has_slow_node && powers_off(op)));
	op->needless = !op->steps.n && !unreached;
	str_addf(&op->title, _("Shut down the cluster %s?"), s->model->cluster.name);
	if (unreached && powers_off(op))
		operation_note(op, _("The other hypervisors leave the cluster and power off."));
	else if (unreached)
		operation_note(op, _("The cluster service stops on the other nodes."));
	else if (powers_off(op))
		operation_note(op, _("The cluster service stops on every node. Then the "
				     "hypervisors power off, and the other machines after them."));
	else
		operation_note(op, _("The cluster service stops on every node."));
	return 0;
}

static void
shutdown_result_add(struct str *out, const struct operation *op)
{
	if (powers_off(op))
		str_add(out, _("The cluster is shut down, and its machines power off within two "
			       "minutes. 'bascule startup' brings it back."));
	else
		str_add(out, _("The cluster is shut down. Power off the hypervisors first and the "
			       "storage last. 'bascule startup' brings it back."));
	for (size_t i = 0; i < op->steps.n; i++)
		if (op->steps.at[i].option)
			str_addf(out, "\n%s",
				 _("The VMs also start by themselves when the nodes boot."));
}

static void
shutdown_offer(struct action_menu *menu)
{
	if (!menu->status->quorate)
		return;
	action_offer(menu, _("Shut down the cluster"));
	request_set(action_offer(menu, _("Shut down and power off all machines")), "poweroff",
		    "yes");
}

/* UPS software runs this once, and the power fails whatever the cluster's state is. */
const struct action_type action_shutdown = {
	.name = "shutdown",
	.help = N_("stop the whole cluster in the right order"),
	.button = N_("Shut down"),
	.object = OBJECT_CLUSTER,
	.options = {
		{ .name = "poweroff", .help = N_("also power off all machines, the storage last") },
		{ .name = "deadline", .value = VALUE_SECONDS,
		  .help = N_("for a UPS: go on after errors, force VMs off in time") },
		{ .name = "autostart", .help = N_("let the VMs start when the nodes boot again") },
	},
	.tolerates = {
		.anywhere = ~TROUBLE(ERROR),
		.repairs = TROUBLE(HALTED) | TROUBLE(NO_ANSWER),
		.motion = true,
	},
	.typed = true,
	.urgent = true,
	.propose = shutdown_propose,
	.verify = shutdown_verify,
	.result_add = shutdown_result_add,
	.offer = shutdown_offer,
};
