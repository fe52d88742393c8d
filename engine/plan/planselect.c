/* Keeps the tasks that were selected, and those that they need. */
#include <string.h>
#include "engine/plan/planpriv.h"

static size_t
indices_renumber(size_t *at, size_t n, const size_t *number)
{
	size_t kept = 0;

	for (size_t i = 0; i < n; i++) {
		size_t new = number[at[i]];

		if (new == SIZE_MAX)
			continue;
		at[kept++] = new;
	}
	return kept;
}

void
plan_keep(struct plan *p, const bool *keep)
{
	size_t *number = xcalloc(p->tasks.n + 1, sizeof *number);
	size_t n = 0;

	for (size_t i = 0; i < p->tasks.n; i++)
		number[i] = keep[i] ? n++ : SIZE_MAX;
	n = 0;
	for (size_t i = 0; i < p->tasks.n; i++) {
		struct task *t = p->tasks.at[i];

		if (!keep[i]) {
			vec_free(&t->after);
			vec_free(&t->guards);
			vec_free(&t->leavers);
			vec_free(&t->gives);
			vec_free(&t->candidates);
			continue;
		}
		t->after.n = indices_renumber(t->after.at, t->after.n, number);
		t->guards.n = indices_renumber(t->guards.at, t->guards.n, number);
		t->leavers.n = indices_renumber(t->leavers.at, t->leavers.n, number);
		t->index = n;
		p->tasks.at[n++] = t;
	}
	p->tasks.n = n;
	free(number);
}

static bool
named_in(const char *const *names, const char *name)
{
	for (; names && *names; names++)
		if (!strcmp(*names, name))
			return true;
	return false;
}

/* Such as the host names, the packages and the backup schedule. A step that moves VMs reads their
 * list only for its time limits. */
static bool
step_depends_on_vms(const struct step *s)
{
	const struct use *u;

	vec_each(u, &s->uses)
		if (word_in("vms vms.settings cluster.extras cluster.guests", u->id))
			return !s->moves && s->risk <= RISK_REVERSIBLE;
	return false;
}

/* From the chapter "vm" on, a task without a VM is about all of them. */
static bool
task_concerns(const struct plan *p, const struct task *t, const char *vm)
{
	const struct chapter *first = catalog_chapter(p->catalog, "vm");

	if (t->vm)
		return !strcmp(t->vm->name, vm);
	/* The cluster's own setup is never a side effect of a VM's change. */
	if (t->lun || task_gives(t, "cluster.member") || task_gives(t, "cluster.fencing"))
		return false;
	if (step_depends_on_vms(t->step))
		return !t->undo;
	return first && t->step->chapter->number >= first->number;
}

/* The record of a VM's section goes with its role, and must not hold that back. */
static bool
task_is_named(const struct selection *sel, const struct task *t)
{
	if (sel->undo && t->vm && task_gives(t, "ha.section")) {
		CLEANUP(freep) char *role = xasprintf("ha/role(%s)", t->vm->name);

		if (named_in(sel->only, "ha/role") || named_in(sel->only, role))
			return true;
	}
	return named_in(sel->only, t->step->id) || named_in(sel->only, t->step->chapter->id) ||
	       named_in(sel->only, t->key);
}

static bool
chapter_is_wanted(const struct builder *b, const struct chapter *c)
{
	if (!b->sel->through)
		return true;
	const struct chapter *last = catalog_chapter(b->plan->catalog, b->sel->through);

	return c == last || (last && b->sel->with_earlier && c->number < last->number);
}

static bool
task_is_wanted(const struct builder *b, const struct task *t)
{
	const struct selection *sel = b->sel;

	if (t->precaution || (t->step->kind == KIND_DRILL && !sel->drills))
		return false;
	if (sel->only && !task_is_named(sel, t))
		return false;
	if (sel->nodes && t->node && !named_in(sel->nodes, t->node->name))
		return false;
	if (absence_exists(&sel->absence) && !t->step->away &&
	    !(b->plan->one_step && task_gives(t, "reach")))
		return false;
	if (sel->vm && !task_concerns(b->plan, t, sel->vm))
		return false;
	return chapter_is_wanted(b, t->step->chapter);
}

static bool
task_uses(const struct task *t, const struct task *other)
{
	const struct use *u;

	vec_each(u, &t->step->uses)
		if (other->step != t->step && !other->precaution &&
		    step_proves(other->step, u->id) &&
		    (u->all || !t->lun || !other->lun || t->lun == other->lun))
			return true;
	return false;
}

/* The earlier tasks that report a value that a step uses. All tasks of a step are neighbours, so
 * one list serves them all. */
struct suppliers {
	const struct step *of;
	VEC(const struct task *) tasks;
};

static void
suppliers_done(struct suppliers *s)
{
	vec_free(&s->tasks);
}

static bool
step_supplies(const struct step *s, const struct step *user)
{
	const struct use *u;

	vec_each(u, &user->uses)
		if (step_proves(s, u->id))
			return true;
	return false;
}

static void
suppliers_find(struct suppliers *s, const struct plan *p, const struct task *t)
{
	bool supplies = false;

	if (s->of == t->step)
		return;
	s->of = t->step;
	s->tasks.n = 0;
	for (size_t i = 0; i < t->index; i++) {
		const struct task *other = p->tasks.at[i];

		if (!i || other->step != p->tasks.at[i - 1]->step)
			supplies = step_supplies(other->step, t->step);
		if (supplies)
			vec_push(&s->tasks, other);
	}
}

static void
task_make_lean(const struct plan *p, struct task *t, struct suppliers *s)
{
	const struct task **other;

	t->after.n = t->guards.n = 0;
	suppliers_find(s, p, t);
	vec_each(other, &s->tasks)
		if (task_uses(t, *other))
			vec_push(&t->after, (*other)->index);
}

static bool
task_follows(const struct task *t, const struct task *other)
{
	const size_t *i;

	vec_each(i, &t->after)
		if (*i == other->index)
			return true;
	return false;
}

/* The checks of these tasks report what refuses an apply (engine/run/refusal.c), or what a VM
 * would lack. */
static bool
task_admits(const struct task *t)
{
	if (t->undo || t->precaution)
		return false;
	return task_gives(t, "reach") || task_gives(t, "cluster.member") ||
	       task_gives(t, "packages") || step_proves(t->step, "node.memory");
}

/* For a change of one VM, its tasks keep their guards and their direct needs. The rest of the build
 * and the other VMs are not checked. */
static void
task_narrow(const struct plan *p, struct task *t, const char *vm, struct suppliers *s)
{
	if (!task_concerns(p, t, vm)) {
		task_make_lean(p, t, s);
		return;
	}
	for (size_t i = 0; i < t->index; i++) {
		const struct task *other = p->tasks.at[i];

		if ((task_uses(t, other) || (t->vm && task_admits(other))) &&
		    !task_follows(t, other))
			vec_push(&t->after, i);
	}
	for (size_t i = t->after.n; i-- > 0;) {
		const struct task *need = p->tasks.at[t->after.at[i]];

		if (need->vm && !task_concerns(p, need, vm))
			vec_remove(&t->after, i);
	}
}

/* An idle node has no LUN mounted, and takes the VMs' definitions when it returns. */
static bool
task_is_absent(const struct plan *p, const struct task *t)
{
	return t->node && (word_in(p->absence.gone, t->node->name) ||
			   (t->vm && word_in(p->absence.idle, t->node->name)));
}

/* A read-only task that can pass while a node is away. */
static bool
task_guards_in_absence(const struct plan *p, const struct task *t)
{
	return t->step->away && t->step->risk == RISK_READ_ONLY && t->step->run != RUN_MANUAL &&
	       !t->undo && !t->precaution && !task_is_absent(p, t);
}

/* Gives t the guards that `need` depends on, however indirectly. seen: by task index, the last task
 * for which it was visited. */
static void
guards_inherit(const struct plan *p, struct task *t, const struct task *need,
	       const struct task **seen)
{
	for (size_t i = 0; i < need->after.n; i++) {
		const struct task *below = p->tasks.at[need->after.at[i]];

		if (seen[below->index] == t)
			continue;
		seen[below->index] = t;
		if (!task_guards_in_absence(p, below))
			guards_inherit(p, t, below, seen);
		else if (!task_follows(t, below))
			vec_push(&t->after, below->index);
	}
}

/* A guard holds a change back also through the tasks that an absence leaves out. */
static void
plan_bridge_absence(const struct plan *p)
{
	CLEANUP(freep) const struct task **seen = xcalloc(p->tasks.n + 1, sizeof *seen);
	struct task **t;

	vec_each(t, &p->tasks) {
		if (!(*t)->step->away || (*t)->undo || task_is_absent(p, *t))
			continue;
		for (size_t i = (*t)->after.n; i-- > 0;) {
			const struct task *need = p->tasks.at[(*t)->after.at[i]];

			if (!need->step->away || task_is_absent(p, need))
				guards_inherit(p, *t, need, seen);
		}
	}
}

/* The other steps take a missing node for a fault, so they only supply values. */
static void
task_narrow_for_absence(const struct plan *p, struct task *t)
{
	for (size_t i = t->after.n; i-- > 0;)
		if (!t->step->away || !p->tasks.at[t->after.at[i]]->step->away)
			vec_remove(&t->after, i);
	if (!t->step->away)
		t->guards.n = 0;
	for (size_t i = 0; i < t->index; i++) {
		const struct task *other = p->tasks.at[i];

		if ((task_uses(t, other) || (t->step->away && task_gives(other, "reach"))) &&
		    !other->precaution && !task_follows(t, other))
			vec_push(&t->after, i);
	}
}

/* Nothing that the change of a VM does or reads depends on it. */
static bool
task_is_settled(const struct builder *b, const struct task *t, const bool *keep)
{
	const struct task *before = b->sel->checked ? plan_task(b->sel->checked, t->key) : NULL;
	const struct chapter *first = catalog_chapter(b->plan->catalog, "vm");
	struct task **user;

	if (!before || before->state != TASK_OK || task_gives(t, "reach") || !first ||
	    task_gives(t, "cluster.storage") || t->step->chapter->number >= first->number)
		return false;
	vec_each(user, &b->plan->tasks)
		if (keep[(*user)->index] && ((*user)->guards.n || task_uses(*user, t)))
			return false;
	return true;
}

static void
task_mark(struct plan *p, struct task *t, bool *keep, enum task_part part)
{
	keep[t->index] = true;
	for (size_t i = 0; i < t->after.n; i++) {
		struct task *need = p->tasks.at[t->after.at[i]];

		if (!keep[need->index]) {
			need->part = part;
			task_mark(p, need, keep, part);
		}
	}
	for (size_t i = 0; i < t->guards.n; i++) {
		struct task *guard = p->tasks.at[t->guards.at[i]];

		if (!keep[guard->index]) {
			guard->part = part;
			task_mark(p, guard, keep, part);
		}
	}
}

/* What stands on the facts that an undo takes away is asked as well, though it was not selected:
 * while it holds, nothing is taken away under it. */
static void
plan_keep_users(const struct plan *p, bool *keep)
{
	bool more = true;
	struct task **t;

	while (more) {
		more = false;
		vec_each(t, &p->tasks)
			for (size_t i = 0; !keep[(*t)->index] && i < (*t)->after.n; i++) {
				if (!keep[(*t)->after.at[i]] || (*t)->step->kind == KIND_DRILL)
					continue;
				keep[(*t)->index] = more = true;
				(*t)->part = PART_CONTEXT;
			}
	}
}

static bool
task_is_applied(const struct task *t, const bool *keep)
{
	return keep[t->index] && t->part != PART_CONTEXT;
}

/* Nothing is removed from a machine before its first step has accepted it. */
static void
plan_keep_access(const struct plan *p, bool *keep)
{
	struct task **access, **t;

	vec_each(access, &p->tasks) {
		if (keep[(*access)->index] || !task_gives(*access, "reach"))
			continue;
		vec_each(t, &p->tasks)
			if ((*t)->undo && task_is_applied(*t, keep) &&
			    task_may_run_on(*t, (*access)->node)) {
				keep[(*access)->index] = (*access)->precaution = true;
				(*access)->part = PART_CONTEXT;
			}
	}
}

/* A selection that may create the cluster gets the validation tests. The changes that only those
 * need are checked, and not made. */
static void
plan_keep_validation(struct plan *p, bool *keep)
{
	CLEANUP(freep) bool *selected = xcalloc(p->tasks.n + 1, sizeof *selected);
	bool creates = false;
	struct task **t;

	memcpy(selected, keep, p->tasks.n * sizeof *keep);
	vec_each(t, &p->tasks)
		creates |= !(*t)->undo && task_is_applied(*t, keep) &&
			   task_gives(*t, "cluster.member");
	vec_each(t, &p->tasks)
		if (creates && !selected[(*t)->index] && !(*t)->precaution &&
		    task_validates(p, *t)) {
			(*t)->part = PART_NEEDED;
			task_mark(p, *t, keep, PART_CONTEXT);
		}
	vec_each(t, &p->tasks)
		(*t)->precaution |= keep[(*t)->index] && !selected[(*t)->index];
}

void
plan_select(struct builder *b)
{
	struct plan *p = b->plan;
	bool *keep = xcalloc(p->tasks.n + 1, sizeof *keep);
	bool partial = b->sel->only || b->sel->nodes || b->sel->vm || absence_exists(&p->absence);
	CLEANUP(suppliers_done) struct suppliers suppliers = { 0 };
	struct task **t;

	partial &= !b->sel->with_needs;
	vec_each(t, &p->tasks)
		if (b->sel->lean)
			task_make_lean(p, *t, &suppliers);
		else if (b->sel->vm)
			task_narrow(p, *t, b->sel->vm, &suppliers);
	if (absence_exists(&p->absence))
		plan_bridge_absence(p);
	vec_each(t, &p->tasks)
		if (absence_exists(&p->absence))
			task_narrow_for_absence(p, *t);
	/* Wanted ones first, so that a need of one wanted task that is wanted itself stays so. */
	vec_each(t, &p->tasks)
		if (task_is_wanted(b, *t))
			keep[(*t)->index] = true;
	if (!b->sel->undo)
		for (size_t i = 0; i < p->tasks.n; i++)
			if (keep[i] && p->tasks.at[i]->part == PART_WANTED)
				task_mark(p, p->tasks.at[i], keep,
					  partial ? PART_CONTEXT : PART_NEEDED);
	if (b->sel->undo && (partial || b->sel->through))
		plan_keep_users(p, keep);
	if (!b->sel->lean && !b->sel->vm && !p->model->cluster.adopted)
		plan_keep_validation(p, keep);
	plan_keep_access(p, keep);
	for (size_t i = p->tasks.n; i-- > 0;)
		keep[i] = keep[i] && !task_is_absent(p, p->tasks.at[i]) &&
			  !task_is_settled(b, p->tasks.at[i], keep);
	plan_keep(p, keep);
	free(keep);
}

/* Steps that were named one by one, or nodes, leave a chapter in part. */
void
plan_mark_whole(struct builder *b)
{
	const struct selection *sel = b->sel;
	struct chapter **c;

	vec_each(c, &b->plan->catalog->chapters)
		if (!sel->undo && !sel->nodes && !sel->vm && !absence_exists(&sel->absence) &&
		    (!sel->only || named_in(sel->only, (*c)->id)) &&
		    chapter_is_wanted(b, *c))
			vec_push(&b->plan->whole, *c);
}
