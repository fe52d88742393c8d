/* The cause of an incident: the first rule that its clues satisfy. */
#include "engine/incident/incident.h"

enum {
	SLACK_MS = 3000, /* clocks may differ by so much after their correction */
	NEAR_MS = 90 * 1000, /* an older line does not explain why a node was lost */
};

const char *const cause_ids[] = {
	"order", "moved", "storage", "lun", "service", "cut-off", "witness", "vm", "resource",
	"fenced", "blackout", "panic", "watchdog", "silent", "stall", "clients", "link", "unknown",
	NULL,
};

struct judging {
	const struct why *w;
	const struct incident *in;
	const struct clue *fault;  /* the first one; NULL = nothing has failed */
	const struct node *victim; /* the node that dropped out, or NULL */
	int64_t lost_at;           /* when that was noticed; what comes later is a consequence */
};

const struct clue *
incident_clue(const struct incident *in, enum sign sign, const struct node *about)
{
	const struct clue **c;

	vec_each(c, &in->clues)
		if ((*c)->sign == sign && (!about || (*c)->about == about))
			return *c;
	return NULL;
}

bool
clue_forces_quorum(const struct clue *c)
{
	return c->sign == SIGN_CLUSTER_ORDER && word_in("alone itself", c->detail);
}

/* The same, unless it came only after the victim was lost. */
static const struct clue *
early(const struct judging *j, enum sign sign, const struct node *about)
{
	const struct clue *c = incident_clue(j->in, sign, about);

	return c && c->at - SLACK_MS <= j->lost_at ? c : NULL;
}

/* The first such line about the victim that is not long before its loss. */
static const struct clue *
recent(const struct judging *j, enum sign sign)
{
	const struct clue **c;

	vec_each(c, &j->in->clues)
		if ((*c)->sign == sign && (*c)->about == j->victim &&
		    (*c)->at >= j->lost_at - NEAR_MS)
			return *c;
	return NULL;
}

/* Was the node that this clue is about told to go before? */
static bool
was_sent_away(const struct judging *j, const struct clue *c)
{
	for (enum sign sign = SIGN_REBOOT; sign <= SIGN_FENCE_ORDER; sign++) {
		const struct clue *order = incident_clue(j->in, sign, c->about);

		if (order && order < c)
			return true;
	}
	return false;
}

/* The first line in which the node itself misses the others, before it boots again. */
static const struct clue *
misses_others(const struct judging *j, const struct node *node)
{
	const struct clue **c;

	vec_each(c, &j->in->clues) {
		enum sign sign = (*c)->sign;

		if ((*c)->node != node || (*c)->at + SLACK_MS < j->in->began)
			continue;
		if (sign == SIGN_BOOTED || sign == SIGN_CRASHED)
			break;
		if ((*c)->at < j->lost_at - NEAR_MS || (sign == SIGN_LOST && was_sent_away(j, *c)))
			continue;
		if (sign == SIGN_LOST || sign == SIGN_TOKEN || sign == SIGN_QUORUM_LOST)
			return *c;
	}
	return NULL;
}

/* In a split each side loses the other. The victim is the one that is fenced or loses quorum. */
static void
victim_find(struct judging *j)
{
	const struct clue *lost = incident_clue(j->in, SIGN_LOST, NULL), **c;
	const struct clue *crashed = incident_clue(j->in, SIGN_CRASHED, NULL);
	const struct clue *fenced = incident_clue(j->in, SIGN_FENCED, NULL);
	const struct clue *first = lost && (!crashed || lost < crashed) ? lost : crashed;

	first = first ? first : fenced;
	j->lost_at = first ? first->at : INT64_MAX;
	j->victim = first ? first->about : NULL;
	if (!lost || first != lost)
		return;
	if (!misses_others(j, lost->about))
		return;
	vec_each(c, &j->in->clues)
		if ((*c)->sign == SIGN_QUORUM_LOST && incident_clue(j->in, SIGN_LOST, (*c)->node)) {
			j->victim = (*c)->node;
			break;
		}
	if (fenced)
		j->victim = fenced->about;
}

/* An order explains the loss of its own node. It does not explain that a VM failed to leave that
 * node, nor that another node went down meanwhile. */
static void
victim_reconsider(struct judging *j)
{
	const struct clue *lost = incident_clue(j->in, SIGN_LOST, j->victim), **c;

	if (!lost || !was_sent_away(j, lost))
		return;
	if (*j->fault->vm)
		j->victim = NULL;
	vec_each(c, &j->in->clues)
		if ((*c)->sign == SIGN_LOST && !was_sent_away(j, *c) &&
		    incident_clue(j->in, SIGN_FENCED, (*c)->about)) {
			j->victim = (*c)->about;
			j->lost_at = (*c)->at;
			return;
		}
}

/* ---- the rules. Each returns the clue that shows its cause, or NULL ---- */

static bool
order_explains(const struct judging *j, const struct clue *c)
{
	if (c->sign == SIGN_FENCE_RECEIVED)
		return c->about == j->victim && c->at + SLACK_MS < j->fault->at;
	if (clue_forces_quorum(c))
		return c < j->fault && j->fault->sign == SIGN_FENCE_REASON;
	if (c->sign < SIGN_REBOOT || c->sign > SIGN_FENCE_ORDER || c > j->fault || *j->fault->vm)
		return false;
	return c->about == (j->victim ? j->victim : j->fault->about) ||
	       (!(c->about->roles & ROLE_HYPERVISOR) && j->fault->sign == SIGN_LUN_LOST);
}

static const struct clue *
first_with(const struct incident *in, enum sign_role role)
{
	const struct clue **c;

	vec_each(c, &in->clues)
		if (sign_names[(*c)->sign].role == role)
			return *c;
	return NULL;
}

static const struct clue *
by_move(const struct judging *j)
{
	return j->fault ? NULL : first_with(j->in, SIGN_IS_MOVE);
}

static const struct clue *
by_order(const struct judging *j)
{
	const struct clue **c;

	vec_each(c, &j->in->clues)
		if (j->fault ? order_explains(j, *c) : sign_names[(*c)->sign].role == SIGN_IS_ORDER)
			return *c;
	return j->in->own ? by_move(j) : NULL;
}

/* The cluster's decision to fence the victim, if the victim was still a member then. */
static const struct clue *
by_fencing(const struct judging *j)
{
	const struct clue *c = incident_clue(j->in, SIGN_FENCE_REASON, j->victim);

	return c && c->at < j->lost_at && !strstr(c->detail, "no longer part") ? c : NULL;
}

static bool
is_covered(const struct judging *j, const struct node *node)
{
	return why_covers(j->w, node, j->in->began);
}

/* The node's loss of a storage connection, unless multipath says that it kept a path, or the
 * connection was back long before the victim was lost. */
static const struct clue *
storage_lost(const struct judging *j, const struct node *node)
{
	const struct clue **c, *last = NULL;
	bool some = false, none = false;

	vec_each(c, &j->in->clues) {
		if ((*c)->about != node || (*c)->at > j->lost_at)
			continue;
		if ((*c)->sign == SIGN_PATHS) {
			some = true;
			none |= !strcmp((*c)->detail, "0");
		}
		if ((*c)->sign == SIGN_LUN_LOST || (*c)->sign == SIGN_LUN_BACK)
			last = *c;
	}
	if (j->victim && last && last->sign == SIGN_LUN_BACK && last->at < j->lost_at - NEAR_MS)
		return NULL;
	return some && !none ? NULL : early(j, SIGN_LUN_LOST, node);
}

static const struct clue *
by_storage(const struct judging *j)
{
	const struct node *n;
	size_t lost = 0;

	vec_each(n, &j->w->model->nodes) {
		if (storage_lost(j, n))
			lost++;
		else if ((n->roles & ROLE_HYPERVISOR) && is_covered(j, n))
			return NULL;
	}
	return lost > 1 ? early(j, SIGN_LUN_LOST, NULL) : NULL;
}

static const struct clue *
by_lun(const struct judging *j)
{
	return j->victim ? storage_lost(j, j->victim) : early(j, SIGN_LUN_LOST, NULL);
}

/* A failure explains the loss of a node only if the cluster fenced the node for it. That follows
 * every failed stop, even if the line with the decision went down with the node. */
static const struct clue *
failure(const struct judging *j, enum sign sign)
{
	const struct clue **c;
	bool fenced = by_fencing(j);

	if (!j->victim)
		return j->fault->sign == sign ? j->fault : NULL;
	vec_each(c, &j->in->clues)
		fenced |= (*c)->sign == sign && (*c)->about == j->victim &&
			  (*c)->at < j->lost_at && !strcmp((*c)->detail, "stop");
	return fenced ? early(j, sign, j->victim) : NULL;
}

/* The service of a node that is cut off ends too, but later. */
static const struct clue *
by_service(const struct judging *j)
{
	const struct clue *c = early(j, SIGN_SERVICE_ENDED, j->victim);
	const struct clue *missing = c ? misses_others(j, c->node) : NULL;

	if (!c)
		return failure(j, SIGN_PROCESS_ENDED);
	return missing && missing < c ? NULL : c;
}

static const struct clue *
by_cut_off(const struct judging *j)
{
	if (!j->victim || recent(j, SIGN_SERVICE_STALLED) || by_fencing(j))
		return NULL;
	return misses_others(j, j->victim);
}

static const struct clue *
by_witness(const struct judging *j)
{
	const struct clue *c = incident_clue(j->in, SIGN_WITNESS, NULL);

	return c && !j->victim && c->at - SLACK_MS <= j->fault->at ? c : NULL;
}

static const struct clue *
by_vm(const struct judging *j)
{
	const struct clue *c = NULL;

	for (enum sign sign = SIGN_VM_FULL; !c && sign <= SIGN_VM_ABANDONED; sign++)
		c = failure(j, sign);
	return c;
}

static const struct clue *
by_resource(const struct judging *j)
{
	return failure(j, SIGN_RESOURCE_FAILED);
}

/* No hypervisor saw another one fail, and the log of each had ended when the first came back. */
static const struct clue *
by_blackout(const struct judging *j)
{
	const struct node *n;
	size_t count = 0;

	if (j->fault->sign != SIGN_CRASHED)
		return NULL;
	vec_each(n, &j->w->model->nodes) {
		const struct clue *c = incident_clue(j->in, SIGN_CRASHED, n);

		if (!(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		if (!c || c->log_ended > j->fault->at)
			return NULL;
		count++;
	}
	return count > 1 ? j->fault : NULL;
}

static const struct clue *
by_panic(const struct judging *j)
{
	return j->victim ? incident_clue(j->in, SIGN_PANIC, j->victim) : NULL;
}

static const struct clue *
by_watchdog(const struct judging *j)
{
	const struct clue *crashed = recent(j, SIGN_CRASHED), *c = recent(j, SIGN_WATCHDOG);

	if (!crashed || recent(j, SIGN_FENCE_RECEIVED))
		return NULL;
	c = c ? c : recent(j, SIGN_FENCE_SELF);
	return c && c < crashed ? c : NULL;
}

static const struct clue *
by_silence(const struct judging *j)
{
	if (!j->victim || !is_covered(j, j->victim))
		return NULL;
	const struct clue *stalled = recent(j, SIGN_SERVICE_STALLED);
	const struct clue *crashed = incident_clue(j->in, SIGN_CRASHED, j->victim);

	if (stalled && (!crashed || stalled < crashed))
		return stalled;
	/* A node that still wrote its log when it was lost went down only by its fencing. */
	return crashed && crashed->log_ended > j->lost_at ? NULL : crashed;
}

static const struct clue *
by_stall(const struct judging *j)
{
	const struct clue *c = incident_clue(j->in, SIGN_SERVICE_STALLED, NULL);

	return c && !j->victim && c->at - j->fault->at < NEAR_MS ? c : NULL;
}

static const struct clue *
by_clients(const struct judging *j)
{
	return j->victim ? NULL : incident_clue(j->in, SIGN_CLIENTS_LOST, NULL);
}

static const struct clue *
by_link(const struct judging *j)
{
	return j->victim ? NULL : incident_clue(j->in, SIGN_LINK_DOWN, NULL);
}

static const struct clue *(*const rules[CAUSE_UNKNOWN])(const struct judging *j) = {
	by_order, by_move, by_storage, by_lun, by_service, by_cut_off, by_witness, by_vm,
	by_resource, by_fencing, by_blackout, by_panic, by_watchdog, by_silence, by_stall,
	by_clients, by_link,
};

static const struct node *
affected_node(const struct judging *j)
{
	const struct clue *proof = j->in->proof;

	switch (j->in->cause) {
	case CAUSE_ORDER:
		return *proof->vm || proof->sign == SIGN_CLUSTER_ORDER ? NULL : proof->about;
	case CAUSE_MOVED:
	case CAUSE_STORAGE:
	case CAUSE_BLACKOUT:
	case CAUSE_LINK:
		return NULL;
	default:
		return j->victim || proof->sign == SIGN_VM_ABANDONED ? j->victim : proof->about;
	}
}

void
incident_judge(const struct why *w, struct incident *in)
{
	struct judging j = { .w = w, .in = in, .fault = first_with(in, SIGN_IS_FAULT) };

	in->own = own_run_at(w, in->began);
	victim_find(&j);
	victim_reconsider(&j);
	for (in->cause = 0; in->cause < CAUSE_UNKNOWN; in->cause++)
		if ((in->proof = rules[in->cause](&j)))
			break;
	in->proof = in->proof ? in->proof : j.fault;
	in->node = affected_node(&j);
	incident_collect(w, in, j.victim);
}
