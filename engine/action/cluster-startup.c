/* startup: starts the cluster service on every node that answers, and then the VMs. */
#include "base/nls.h"
#include "engine/action/flow.h"

enum { NAMES_MAX = 4096 };

static bool
is_due(const struct status_vm *v)
{
	return !status_is_active(v) && v->state != GUEST_STOPPED;
}

/* Pacemaker spreads the VMs in the order of its configuration, which can leave a large one without
 * room. Others start their VMs by rules of their own, and a cluster that is not halted at once. */
static bool
places_vms(const struct status *s)
{
	const struct cluster *c = &s->model->cluster;

	return c->platform == PLATFORM_LINUX && !c->adopted && status_has(s, TROUBLE_HALTED);
}

/* The what-if of a cluster that does not run: its nodes that answer have joined. */
static void
vms_place(struct operation *op)
{
	struct failover *f = &op->cluster;
	const struct status_node *n;
	const struct status_vm *v;

	vec_each(n, &op->status->nodes) {
		struct failover_host *host = &f->hosts[failover_host(f, n->node->name)];

		if (!host->member && n->reach == REACH_ANSWERS) {
			host->member = true;
			host->takes_vms = n->node->state == PRESENT && !n->drained;
		}
	}
	vec_each(v, &op->status->vms)
		failover_vm(f, v->id)->wanted |= is_due(v);
	failover_place(f, 0);
}

static void
vms_propose(struct operation *op)
{
	bool placed = places_vms(op->status);
	const struct status_vm *v;

	if (placed)
		vms_place(op);
	vec_each(v, &op->status->vms) {
		int host = failover_vm(&op->cluster, v->id)->host;

		if (!is_due(v) || (placed && v->state == GUEST_UNKNOWN))
			continue;
		if (placed && host == FAILOVER_NOWHERE) {
			operation_note(op, _("%s stays off: no node can take it."), v->name);
			continue;
		}
		const char *to = placed ? op->cluster.hosts[host].name : "";

		operation_effect_add(op, effect_of(v, EFFECT_START, to));
	}
}

static int64_t
priority_of(const struct effect *e)
{
	return e->vm ? e->vm->priority : 0;
}

/* The priority of the wave after this one, or -1. */
static int64_t
wave_after(const struct operation *op, int64_t priority)
{
	const struct effect *e;
	int64_t next = -1;

	vec_each(e, &op->effects)
		if (priority_of(e) < priority && priority_of(e) > next)
			next = priority_of(e);
	return next;
}

static void
wave_note(struct operation *op, int number, int64_t priority)
{
	CLEAN_STR names = STR_INIT(NAMES_MAX);
	bool is_last = wave_after(op, priority) < 0;
	const struct effect *e;

	vec_each(e, &op->effects) {
		if (priority_of(e) != priority)
			continue;
		str_addf(&names, "%s%s", names.len ? ", " : "", e->name);
		if (!is_last && !*e->vm->address)
			str_add(&names, _(" (no address to wait for)"));
	}
	operation_note(op, _("  wave %d: %s"), number, str_text(&names));
}

/* False if all VMs start at once. */
static bool
waves_propose(struct operation *op)
{
	int64_t priority = wave_after(op, INT64_MAX);

	if (wave_after(op, priority) < 0 ||
	    (op->status->model->cluster.platform == PLATFORM_LINUX && !places_vms(op->status)))
		return false;
	operation_note(op, _("The VMs start by priority. Each wave gets 2 minutes to answer:"));
	for (int number = 1; priority >= 0; priority = wave_after(op, priority))
		wave_note(op, number++, priority);
	return true;
}

static int
startup_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	if (!*request_get(r, "sbd-timers") ||
	    (m->cluster.platform == PLATFORM_LINUX && !m->cluster.adopted))
		return 0;
	return err_set(err, E_INPUT,
		       _("--sbd-timers is only for a Linux cluster that bascule has built"));
}

/* A node with the old timers could still be running when the others take it for fenced. */
static int
timers_propose(struct operation *op)
{
	const struct cluster *c = &op->status->model->cluster;
	bool written = operation_was_at(op, "operate/join") ||
		       operation_was_at(op, "operate/timers cluster") ||
		       operation_was_at(op, "operate/release") ||
		       operation_was_at(op, "operate/release waves");
	struct status_node **n;

	vec_each(n, &op->status->members)
		if (!written && (!(*n)->answers || (*n)->service))
			return operation_refuse(
				op, _("Run 'bascule shutdown' first, and leave all nodes on."),
				_("the SBD timers cannot change while the cluster may run on %s"),
				(*n)->node->name);
	if (!written) {
		operation_step_add(op, "operate/timers")->option = "possible";
		operation_step_add(op, "operate/timers")->option = "devices";
	}
	operation_step_add(op, "operate/join");
	operation_step_add(op, "operate/timers")->option = "cluster";
	operation_note(op, _("The SBD timers become watchdog = %u and msgwait = %u. Run 'bascule "
			     "apply' afterwards, for the delays that follow from them."),
		       c->watchdog_s, c->msgwait_s);
	return 0;
}

static int
startup_propose(struct operation *op)
{
	const struct status *s = op->status;
	const struct status_node *n, *silent = NULL;
	const struct status_vm *v;
	bool joins = !s->quorate, serves = false;
	uint64_t up = 0;

	vec_each(n, &s->nodes) {
		serves |= n->state == MEMBER_ONLINE;
		if (n->reach == REACH_ANSWERS) {
			up |= failover_bit(&op->cluster, n->node->name);
			joins |= !n->service;
		} else {
			silent = n;
		}
	}
	if (silent && !s->quorate && !failover_quorum_cold(&op->cluster, up).quorate)
		return operation_refuse(
			op, _("Power it on first. If it stays off, see "
			      "'bascule resume FILE NODE --alone'."),
			_("%s does not answer, and the other nodes have no quorum without it"),
			silent->node->name);
	str_addf(&op->title, _("Start the cluster %s?"), s->model->cluster.name);
	if (*request_get(&op->request, "sbd-timers")) {
		if (timers_propose(op))
			return E_STEP;
	} else if (joins) {
		/* If a node fails meanwhile, the others may have quorum without it. */
		operation_step_add(op, "operate/join")->optional = true;
	}
	/* `shutdown --autostart` leaves every node in standby until its service stops. */
	if (!s->quorate || !serves || status_has(s, TROUBLE_HALTED)) {
		vms_propose(op);
		operation_step_add(op, "operate/release")->option =
			waves_propose(op) ? "waves" : NULL;
	}
	op->needless = !op->steps.n;
	vec_each(v, &s->vms)
		if (op->needless && (v->state == GUEST_DOWN || v->state == GUEST_FAILED)) {
			err_set(&op->err, E_STEP, _("the cluster runs already, but %s is down"),
				v->name);
			err_hint(&op->err, _("'bascule start FILE %s' starts it."), v->name);
			return E_STEP;
		}
	return 0;
}

static void
startup_verify(struct operation *op)
{
	const struct status_vm *v;

	/* A cluster that does not run may not tell which VMs are off on purpose. */
	for (size_t i = op->effects.n; i-- > 0;) {
		v = status_vm(op->status, op->effects.at[i].id);
		if (v && v->state == GUEST_STOPPED)
			vec_remove(&op->effects, i);
	}
	vec_each(v, &op->status->vms)
		if (places_vms(op->before) && v->state == GUEST_DOWN && !operation_affects(op, v))
			operation_undone(op, _("%s stays off: no node can take it."), v->name);
}

static void
startup_result_add(struct str *out, const struct operation *op)
{
	str_add(out, op->status->headline);
}

static void
startup_offer(struct action_menu *menu)
{
	if (!menu->status->quorate || status_has(menu->status, TROUBLE_HALTED))
		action_offer(menu, _("Start the cluster"));
}

const struct action_type action_startup = {
	.name = "startup",
	.help = N_("start the whole cluster again"),
	.button = N_("Start it"),
	.object = OBJECT_CLUSTER,
	.options = {
		{ .name = "sbd-timers",
		  .help = N_("first give SBD the file's watchdog and msgwait") },
	},
	.tolerates = {
		.anywhere = TROUBLES_DEGRADED | TROUBLES_LOCAL | TROUBLE(NODE_UNCLEAN) |
			    TROUBLE(MAINTENANCE) | TROUBLE(OTHER),
		.repairs = TROUBLE(NO_CLUSTER) | TROUBLE(NO_QUORUM) | TROUBLE(ELECTION) |
			   TROUBLE(HALTED) | TROUBLE(VM_DOWN),
		.motion = true,
	},
	.validate = startup_validate,
	.propose = startup_propose,
	.verify = startup_verify,
	.result_add = startup_result_add,
	.offer = startup_offer,
};
