/* Which guards hold back a change, beyond the tasks that it needs directly. */
#include "engine/run/hold.h"

#include <string.h>
#include "engine/run/identity.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/restart.h"

/* ---- kinds of tasks ---- */

static bool
task_is_guard(const struct task *t)
{
	return t->step->risk == RISK_READ_ONLY && t->step->run != RUN_MANUAL && !t->undo;
}

/* A first build does this only after the validation. Earlier changes may be what cures a test. */
static bool
task_founds_cluster(const struct task *t)
{
	return !t->undo && (task_gives(t, "lun.formatted") || task_gives(t, "cluster.member"));
}

/* No step can cure a failure of these tests. */
static bool
task_tests_sizing(const struct task *t)
{
	return task_gives(t, "memory") || task_gives(t, "failures");
}

/* The file accepts a lack of memory. The test's other failures are refused by refusal.c. */
static bool
task_is_waived(const struct plan *p, const struct task *t)
{
	return task_gives(t, "failures") && !strcmp(p->model->hypervisor.overcommit, "allow");
}

static bool
task_tests_connection(const struct task *t)
{
	return t->step->category == CATEGORY_NETWORK || task_gives(t, "trust.ready") ||
	       (task_gives(t, "lun.probed") && t->state == TASK_UNKNOWN);
}

void
holds_init(struct run *r)
{
	const struct plan *p = r->plan;
	CLEANUP(freep) bool *late = xcalloc(p->tasks.n + 1, sizeof *late);
	const size_t *i, *need;

	r->holds.below = xcalloc(p->tasks.n + 1, sizeof *r->holds.below);
	r->holds.passed_on = xcalloc(p->tasks.n + 1, sizeof *r->holds.passed_on);
	vec_each(i, &p->order) {
		struct task *t = p->tasks.at[*i];

		late[*i] = task_founds_cluster(t);
		vec_each(need, &t->after)
			late[*i] |= late[*need];
		if (!task_is_guard(t) || late[*i] || task_is_waived(p, t))
			continue;
		if (task_gives(t, "reach"))
			vec_push(&r->holds.access, t);
		else if (task_tests_sizing(t))
			vec_push(&r->holds.sizing, t);
		if (task_validates(p, t) && (!t->node || t->node->state == PRESENT))
			vec_push(&r->holds.validation, t);
	}
}

void
holds_done(struct run *r)
{
	free(r->holds.below);
	free(r->holds.passed_on);
	vec_free(&r->holds.access);
	vec_free(&r->holds.sizing);
	vec_free(&r->holds.validation);
}

/* ---- the cluster ---- */

static bool
node_is_silent(const struct run *r, const struct node *n)
{
	struct link *const *l;

	vec_each(l, &r->links)
		if (n && (*l)->node == n)
			return link_is_given_up(*l);
	return false;
}

const struct node *
hold_silent_node(const struct run *r, unsigned roles)
{
	struct link *const *l;

	vec_each(l, &r->links) {
		const struct node *n = (*l)->node;

		if (n && (n->roles & roles) && n->state == PRESENT && link_is_given_up(*l))
			return n;
	}
	return NULL;
}

/* A stopped cluster still has its list of applied files, and its corosync.conf or its database.
 * The replacement of a node has seen the cluster's status before this run. */
static bool
cluster_is_found(const struct run *r)
{
	const struct obstacle *o;
	const struct node *n;

	vec_each(o, &r->obstacles)
		if (!strcmp(o->kind, "stopped"))
			return true;
	if (r->plan->model->cluster.adopted || absence_exists(&r->plan->absence) ||
	    r->history.entries.n || r->opts.replaced)
		return true;
	vec_each(n, &r->plan->model->nodes) {
		CLEANUP(freep) char *key = xasprintf("node.ids(%s)", n->name);
		const char *ids = values_get(r->values, key);

		if (node_is_member(r, n) || (ids && strchr(ids, '=')))
			return true;
	}
	return false;
}

/* ---- one guard ---- */

bool
hold_excuses(const struct run *r, const struct task *t)
{
	const size_t *i;

	if (!t->precaution || task_gives(t, "reach"))
		return false;
	vec_each(i, &t->after)
		if (r->plan->tasks.at[*i]->state == TASK_SKIPPED)
			return true;
	return t->part == PART_CONTEXT || task_is_waived(r->plan, t) ||
	       (r->admitted ? r->holds.built : cluster_is_found(r));
}

static enum needs
guard_result(const struct run *r, const struct task *t)
{
	if (r->holds.assumed)
		return r->holds.assumed[t->index] ? NEEDS_LOST : NEEDS_MET;
	if (!task_state_is_final(t->state))
		return NEEDS_OPEN;
	return task_state_is_good(t->state) || t->state == TASK_SKIPPED ? NEEDS_MET : NEEDS_LOST;
}

/* It only waits for work that this run does not do, and has found no fault. */
static bool
guard_is_left_out(const struct run *r, const struct task *t)
{
	return (t->state == TASK_BLOCKED || t->state == TASK_TODO) &&
	       (!run_progress(r, t)->check.objected || t->step->kind == KIND_PROOF);
}

/* A cluster that has lost a machine or a cable fails these guards, and must remain repairable. */
static bool
guard_yields_to_repairs(const struct run *r, const struct task *t)
{
	if (!r->holds.built)
		return false;
	if (task_tests_connection(t) && (t->part == PART_CONTEXT || hold_silent_node(r, ~0u)))
		return true;
	return !run_progress(r, t)->check.objected && node_is_silent(r, t->node);
}

/* What the task's own result means for changes that depend on it indirectly. */
static enum needs
guard_hold(const struct run *r, const struct task *t)
{
	enum needs result = task_is_guard(t) ? guard_result(r, t) : NEEDS_MET;

	if (result == NEEDS_LOST && (guard_is_left_out(r, t) || guard_yields_to_repairs(r, t)))
		return NEEDS_MET;
	return result;
}

/* ---- all guards of a change ---- */

static bool
needs_are_worse(enum needs a, enum needs than)
{
	return a != than && (a == NEEDS_LOST || than == NEEDS_MET);
}

static void
hold_carry(struct run *r, const struct task *t)
{
	struct holds *h = &r->holds;
	enum needs below = NEEDS_MET, own = guard_hold(r, t);
	const size_t *i;

	vec_each(i, &t->after)
		if (needs_are_worse(h->passed_on[*i], below))
			below = h->passed_on[*i];
	enum needs both = needs_are_worse(own, below) ? own : below;

	if (h->passed_on[t->index] != both)
		agenda_wake_users(r->agenda, t);
	h->below[t->index] = below;
	h->passed_on[t->index] = both;
}

/* The agenda has a task's dependencies first, so one sweep carries a result all the way. */
void
holds_update(struct run *r)
{
	const struct task *t;

	if (!r->admitted && !r->holds.built && cluster_is_found(r)) {
		r->holds.built = true;
		agenda_wake_all(r->agenda);
	}
	for (size_t at = 0; r->opts.mode != MODE_CHECK && (t = agenda_next(r->agenda, &at));)
		hold_carry(r, t);
}

void
holds_assume(struct run *r, const bool *fails)
{
	const size_t *i;

	r->holds.assumed = fails;
	vec_each(i, &r->plan->order)
		hold_carry(r, r->plan->tasks.at[*i]);
}

/* The lowest guard with this result is the cause of the others. */
static const struct task *
guard_below(const struct run *r, const struct task *t, enum needs result)
{
	const size_t *i;

	vec_each(i, &t->after)
		if (r->holds.passed_on[*i] == result)
			return guard_below(r, r->plan->tasks.at[*i], result);
	return t;
}

struct verdict {
	enum needs needs;
	const struct task *guard;
};

static void
verdict_add(struct verdict *v, const struct task *guard, enum needs result)
{
	if (needs_are_worse(result, v->needs))
		*v = (struct verdict){ result, guard };
}

/* Removals have no dependency on the first step, and neither may a task that floats. */
static void
access_add(struct verdict *v, const struct run *r, const struct node *n)
{
	struct task **g;

	vec_each(g, &r->holds.access)
		if ((*g)->node == n)
			verdict_add(v, *g, guard_result(r, *g));
}

static void
first_build_add(struct verdict *v, const struct run *r, const struct task *t)
{
	struct task **g;

	/* Such a test may itself wait for a change, so only its running check is waited for. */
	vec_each(g, &r->holds.sizing)
		if ((*g)->state == TASK_CHECKING ||
		    (guard_result(r, *g) == NEEDS_LOST && run_progress(r, *g)->check.objected))
			verdict_add(v, *g, guard_result(r, *g));
	if (task_founds_cluster(t))
		vec_each(g, &r->holds.validation)
			verdict_add(v, *g, (*g)->part == PART_CONTEXT ? guard_hold(r, *g)
								      : guard_result(r, *g));
}

enum needs
hold_of_node(const struct run *r, const struct node *n)
{
	struct verdict v = { NEEDS_MET, NULL };

	access_add(&v, r, n);
	return v.needs;
}

enum needs
hold_find(const struct run *r, const struct task *t, const struct task **guard)
{
	struct verdict v = { r->holds.below[t->index], t };
	const struct task *witness = NULL;
	enum needs identity = identity_hold(r, t, &witness);

	if (identity == NEEDS_LOST || needs_are_worse(identity, v.needs)) {
		if (guard)
			*guard = witness;
		return identity;
	}
	if (!task_gives(t, "reach") && (!task_floats(t) || t->placed))
		access_add(&v, r, t->node);
	if (!r->holds.built && !t->undo)
		first_build_add(&v, r, t);
	if (guard && v.needs != NEEDS_MET)
		*guard = guard_below(r, v.guard, v.needs);
	return v.needs;
}
