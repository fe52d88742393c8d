/* Divides the clues into incidents. An incident lasts until all that it took away is back. */
#include "engine/incident/incident.h"

enum {
	QUIET_MS = 300 * 1000,  /* after so long without a line, a new fault is a new incident */
	SERIES_MS = 60 * 1000,  /* VMs that move so soon after each other move together */
	BEFORE_MS = 90 * 1000,  /* notes that are so much older than an incident belong to it */
	AFTER_MS = 5 * 1000,
	DUE_MS = 30 * 60 * 1000, /* an order, a recovery or a fencing may take so long */
};

enum loss_type { LOSS_NONE, LOSS_NODE, LOSS_LINK, LOSS_CLIENTS, LOSS_LUN, LOSS_VM, LOSS_RESOURCE };

/* Something that is not back yet. */
struct loss {
	enum loss_type type;
	const struct clue *clue;
	size_t incident;
};

struct grouping {
	struct why *w;
	VEC(struct loss) losses;
	size_t latest; /* the incident that got the last clue, a VM's orders apart; or SIZE_MAX */
};

static enum loss_type
loss_type(const struct clue *c)
{
	switch (c->sign) {
	case SIGN_CRASHED:
		return c->about->roles & ROLE_HYPERVISOR ? LOSS_NODE : LOSS_NONE;
	case SIGN_REBOOT:
	case SIGN_POWEROFF:
	case SIGN_LEAVE:
	case SIGN_FENCE_ORDER:
	case SIGN_LOST:
	case SIGN_FENCE_REASON:
	case SIGN_FENCED:
	case SIGN_SERVICE_ENDED:
		return LOSS_NODE;
	case SIGN_LINK_DOWN:
		return LOSS_LINK;
	case SIGN_CLIENTS_LOST:
		return LOSS_CLIENTS;
	case SIGN_LUN_LOST:
		return LOSS_LUN;
	case SIGN_VM_PANICKED:
	case SIGN_VM_FAILED:
	case SIGN_VM_STUCK:
	case SIGN_VM_FULL:
	case SIGN_VM_ABANDONED:
		return LOSS_VM;
	case SIGN_RESOURCE_FAILED:
		return LOSS_RESOURCE;
	default:
		return LOSS_NONE;
	}
}

static bool
is_same_thing(const struct loss *l, const struct clue *c)
{
	const struct clue *old = l->clue;

	if (l->type == LOSS_VM)
		return !strcmp(old->vm, c->vm);
	if (l->type == LOSS_RESOURCE)
		return !strcmp(old->resource, c->resource);
	if (l->type == LOSS_LUN && *old->detail && *c->detail && strcmp(old->detail, c->detail))
		return false;
	if (l->type == LOSS_LINK && (old->node != c->node || strcmp(old->detail, c->detail)))
		return false;
	return old->about == c->about;
}

/* A node that joins has its links and LUNs again. On Windows only that node logs the join, so it
 * also takes back the losses that it saw while it was cut off. */
static bool
join_ends(const struct grouping *g, const struct loss *l, const struct node *node)
{
	bool windows = g->w->model->cluster.platform == PLATFORM_HYPERV;

	return l->type != LOSS_VM && (l->clue->about == node ||
				      (l->clue->node == node && (l->type == LOSS_LINK || windows)));
}

static bool
clue_ends(const struct grouping *g, const struct loss *l, const struct clue *c)
{
	switch (c->sign) {
	case SIGN_JOINED:
		return join_ends(g, l, c->about);
	case SIGN_BOOTED:
	case SIGN_CRASHED:
		return !(c->about->roles & ROLE_HYPERVISOR) && is_same_thing(l, c);
	case SIGN_LINK_UP:
		return l->type == LOSS_LINK && is_same_thing(l, c);
	case SIGN_CLIENTS_BACK:
		return l->type == LOSS_CLIENTS && is_same_thing(l, c);
	case SIGN_LUN_BACK:
		return l->type == LOSS_LUN && is_same_thing(l, c);
	case SIGN_RESOURCE_BACK:
		return l->type == LOSS_RESOURCE && is_same_thing(l, c);
	case SIGN_VM_STARTED:
	case SIGN_VM_MIGRATED:
	case SIGN_VM_KEPT:
		return l->type == LOSS_VM && is_same_thing(l, c);
	default:
		return false;
	}
}

/* Is something of the incident not back? Of other things than nodes, only those count that were
 * lost after `since`. */
static bool
is_open(const struct grouping *g, const struct incident *in, int64_t since)
{
	const struct loss *l;

	vec_each(l, &g->losses)
		if (&g->w->incidents.at[l->incident] == in &&
		    (l->type == LOSS_NODE || l->clue->at >= since))
			return true;
	return false;
}

static bool
has_role(const struct incident *in, enum sign_role role)
{
	const struct clue **c;

	vec_each(c, &in->clues)
		if (sign_names[(*c)->sign].role == role)
			return true;
	return false;
}

/* Only the admin host's journal tells two actions apart if the log with the orders is missing, or
 * if the later one is a drill, which logs no order. */
static bool
is_of_later_run(const struct grouping *g, const struct incident *in, const struct clue *c)
{
	const struct own_run *run = own_run_at(g->w, c->at);

	return run && run->began > in->began && (run->is_drill || !has_role(in, SIGN_IS_ORDER)) &&
	       !has_role(in, SIGN_IS_FAULT);
}

/* No order explains these. */
static bool
is_guest_failure(const struct clue *c)
{
	return c->sign >= SIGN_VM_PANICKED && c->sign <= SIGN_VM_FAILED;
}

/* Does the clue continue the latest incident? */
static bool
continues(const struct grouping *g, const struct clue *c)
{
	const struct incident *in = &g->w->incidents.at[g->latest];
	const struct clue *last = in->clues.at[in->clues.n - 1];
	enum sign_role role = sign_names[c->sign].role;

	if (role == SIGN_IS_RECOVERY || c->at - in->ended > QUIET_MS || is_of_later_run(g, in, c))
		return false;
	if (is_open(g, in, c->at - QUIET_MS) || c->sign == SIGN_VM_STARTED)
		return true;
	if (c->sign == SIGN_FENCE_REASON && clue_forces_quorum(in->clues.at[0]))
		return true;
	/* A guest's dump is over for the cluster, and explains nothing else. */
	if (last->sign == SIGN_VM_DUMPED && strcmp(last->vm, c->vm) != 0)
		return false;
	/* Some faults have no line for their end. */
	if (sign_names[last->sign].role == SIGN_IS_FAULT && role != SIGN_IS_ORDER &&
	    c->at - last->at < SERIES_MS)
		return true;
	/* Several nodes log the same order. */
	if (role == SIGN_IS_ORDER && c->at - in->ended < AFTER_MS && last->sign == c->sign &&
	    incident_clue(in, c->sign, c->about))
		return true;
	if (has_role(in, SIGN_IS_FAULT) && c->sign != SIGN_RESUME)
		return c->sign == SIGN_VM_MIGRATED && (incident_clue(in, SIGN_CLIENTS_LOST, NULL) ||
						       incident_clue(in, SIGN_RESUME, NULL));
	if (role == SIGN_IS_MOVE)
		return has_role(in, SIGN_IS_ORDER) || c->at - in->ended < SERIES_MS;
	const struct clue *order = incident_clue(in, SIGN_CLUSTER_ORDER, NULL);

	if (role == SIGN_IS_ORDER && order)
		return c->sign == SIGN_LEAVE ||
		       (c->sign == order->sign && !strcmp(c->detail, order->detail));
	/* The migration that a drain or a resume has caused may fail on any node. */
	if (*c->vm)
		return has_role(in, SIGN_IS_ORDER) && !is_guest_failure(c);
	return incident_clue(in, SIGN_DRAIN, c->about) && !incident_clue(in, SIGN_RESUME, c->about);
}

/* Is the incident an order for the clue's VM, and the clue what became of that order? */
static bool
awaits_vm(const struct incident *in, const struct clue *c)
{
	const struct clue *order = in->clues.at[0], *last = in->clues.at[in->clues.n - 1];
	bool starts = c->sign == SIGN_VM_STARTED;

	if (order->sign != SIGN_VM_ORDER || strcmp(order->vm, c->vm) || is_guest_failure(c) ||
	    !strcmp(order->detail, "cancel"))
		return false;
	if (c->sign == SIGN_VM_FORCED)
		return word_in("stop restart", order->detail) && last->sign != SIGN_VM_STARTED;
	if (c->sign == SIGN_VM_MIGRATED && word_in("start stop", order->detail))
		return false;
	if (last == order || last->sign == SIGN_VM_FORCED)
		return !starts || word_in("start restart", order->detail);
	return last->sign == SIGN_VM_STOPPED && strcmp(order->detail, "stop") != 0;
}

/* A fencing goes on although its node has rejoined, and every node logs the result. */
static bool
awaits_fencing(const struct incident *in, const struct clue *c)
{
	const struct clue *reason = incident_clue(in, SIGN_FENCE_REASON, c->about);

	if (c->sign == SIGN_FENCED || c->sign == SIGN_FENCE_FAILED)
		return reason || incident_clue(in, SIGN_LOST, c->about);
	if (c->sign != SIGN_CRASHED && c->sign != SIGN_LOST && c->sign != SIGN_LINK_DOWN)
		return false;
	return reason && c->at - reason->at < QUIET_MS && !incident_clue(in, SIGN_FENCED, NULL) &&
	       !incident_clue(in, SIGN_CRASHED, NULL);
}

/* The last line on the VM before the order shows it running, and no node was lost since. */
static bool
vm_was_running(const struct why *w, const struct clue *order)
{
	for (const struct clue *c = order; c-- > w->clues.at;) {
		if (c->sign == SIGN_VM_STARTED || c->sign == SIGN_VM_MIGRATED) {
			if (!strcmp(c->vm, order->vm))
				return true;
		} else if (loss_type(c) == LOSS_NODE ||
			   (!strcmp(c->vm, order->vm) && c->sign != SIGN_VM_ORDER)) {
			return false;
		}
	}
	return false;
}

/* Was the order over when that node was lost, although no line shows its result? */
static bool
order_was_over(const struct why *w, const struct incident *in, const struct clue *loss)
{
	const struct clue *order = in->clues.at[0];

	/* The node may have carried it out, unseen. */
	if (!why_covers(w, loss->about, in->began))
		return true;
	if (strcmp(order->detail, "start") != 0)
		return false;
	const struct own_run *run = own_run_at(w, order->at);

	/* The cluster logs no start of a VM that runs already. */
	return (run && run->ended < loss->at) || loss->at - order->at > QUIET_MS ||
	       vm_was_running(w, order);
}

static struct incident *
incident_awaiting(const struct grouping *g, const struct clue *c)
{
	const struct clue *later_loss = NULL;

	for (size_t i = g->w->incidents.n; i-- > 0;) {
		struct incident *in = &g->w->incidents.at[i];
		const struct clue *loss = incident_clue(in, SIGN_LOST, NULL);
		bool awaits = awaits_vm(in, c) &&
			      !(later_loss && order_was_over(g->w, in, later_loss));

		if (c->at - in->ended < DUE_MS && (awaits || awaits_fencing(in, c)))
			return in;
		if (loss)
			later_loss = loss;
	}
	return NULL;
}

/* Is the clue more news of something that is not back? */
static bool
loss_goes_on(const struct loss *l, const struct incident *in, const struct clue *c)
{
	if (!is_same_thing(l, c))
		return false;
	if (l->type == LOSS_NODE)
		return !*c->vm && c->sign != SIGN_RESOURCE_BACK;
	return (l->type == LOSS_VM || l->type == loss_type(c)) && c->at - in->ended < DUE_MS;
}

/* A VM or resource may long since have been started on a node whose log is missing. */
static bool
loss_is_stale(const struct grouping *g, const struct loss *l, const struct clue *c)
{
	const struct node *n;

	if ((l->type != LOSS_VM && l->type != LOSS_RESOURCE) || c->at - l->clue->at < QUIET_MS)
		return false;
	vec_each(n, &g->w->model->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && !why_covers(g->w, n, l->clue->at))
			return true;
	return false;
}

/* Removes the losses that the clue ends. Returns the incident that it belongs to, or NULL. */
static struct incident *
incident_for(struct grouping *g, const struct clue *c)
{
	struct incident *found = NULL;

	for (size_t i = g->losses.n; i-- > 0;) {
		const struct loss *l = &g->losses.at[i];
		struct incident *in = &g->w->incidents.at[l->incident];
		bool ends = clue_ends(g, l, c);

		if (loss_is_stale(g, l, c))
			continue;
		if (ends && in->ended < c->at)
			in->ended = c->at;
		if (!found && (ends || loss_goes_on(l, in, c)))
			found = in;
		if (ends)
			vec_remove(&g->losses, i);
	}
	if (found)
		return found;
	struct incident *awaiting = incident_awaiting(g, c);

	if (g->latest == SIZE_MAX || !continues(g, c))
		return awaiting;
	found = &g->w->incidents.at[g->latest];
	/* An order that fails during an outage is part of that outage. */
	if (sign_names[c->sign].role == SIGN_IS_FAULT && is_open(g, found, 0))
		return found;
	return awaiting ? awaiting : found;
}

static void
clue_place(struct grouping *g, const struct clue *c)
{
	struct incident *in = c->sign == SIGN_VM_ORDER ? NULL : incident_for(g, c);
	struct loss loss = { loss_type(c), c, 0 }, *l;

	if (!in && sign_names[c->sign].role == SIGN_IS_RECOVERY)
		return;
	if (!in) {
		in = vec_add(&g->w->incidents);
		in->began = c->at;
		in->count = 1;
	}
	vec_push(&in->clues, c);
	in->ended = c->at;
	loss.incident = (size_t)(in - g->w->incidents.at);
	if (in->clues.at[0]->sign != SIGN_VM_ORDER || has_role(in, SIGN_IS_FAULT))
		g->latest = loss.incident;
	vec_each(l, &g->losses)
		if (l->incident == loss.incident && l->type == loss.type && is_same_thing(l, c))
			return;
	if (loss.type != LOSS_NONE)
		vec_push(&g->losses, loss);
}

static int
address_compare(const void *left, const void *right)
{
	const struct clue *const *a = left, *const *b = right;

	return *a < *b ? -1 : *a > *b;
}

/* Notes that are older than the end of the incident before belong to that one. */
static void
notes_attach(const struct why *w, struct incident *in, int64_t not_before)
{
	const struct clue *c = in->clues.at[0];

	while (c > w->clues.at && c[-1].at >= in->began - BEFORE_MS)
		c--;
	for (; c < w->clues.at + w->clues.n && c->at <= in->ended + AFTER_MS; c++)
		if ((c->at > not_before || c->at >= in->began) &&
		    sign_names[c->sign].role == SIGN_IS_NOTE)
			vec_push(&in->clues, c);
	qsort(in->clues.at, in->clues.n, sizeof *in->clues.at, address_compare);
}

/* During a restart, the monitor may find the VM off before the cluster has been told. */
static void
restart_excuse(const struct why *w, struct clue *order)
{
	const struct own_run *run = own_run_at(w, order->at);
	const struct clue *end = w->clues.at + w->clues.n;

	for (struct clue *c = order; run && c < end && c->at <= run->ended; c++) {
		if (strcmp(c->vm, order->vm) != 0)
			continue;
		if (c->sign == SIGN_VM_STARTED)
			return;
		if (c->sign == SIGN_VM_FAILED)
			c->sign = SIGN_VM_STOPPED;
	}
}

void
incidents_group(struct why *w)
{
	struct grouping g = { .w = w, .latest = SIZE_MAX };
	struct clue *c;
	struct incident *in;
	int64_t before = 0;

	vec_each(c, &w->clues)
		if (c->sign == SIGN_VM_ORDER && !strcmp(c->detail, "restart"))
			restart_excuse(w, c);
	vec_each(c, &w->clues)
		if (sign_names[c->sign].role != SIGN_IS_NOTE)
			clue_place(&g, c);
	vec_each(in, &w->incidents) {
		if (in->clues.at[0]->sign == SIGN_VM_ORDER && !has_role(in, SIGN_IS_FAULT))
			continue;
		notes_attach(w, in, before);
		before = in->ended;
		if (is_open(&g, in, 0))
			in->ended = 0;
	}
	vec_free(&g.losses);
}
