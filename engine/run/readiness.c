/* What a task waits for. Each reason to sleep names here what wakes the task again. */
#include "engine/run/readiness.h"

#include "engine/run/answer.h"
#include "engine/run/hold.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"

bool
task_wants_guard(const struct task *t)
{
	enum risk risk = t->undo ? t->step->undo_risk : t->step->risk;

	/* What floats may have moved since. */
	return t->guards.n > 0 || risk >= RISK_DISRUPTIVE || task_floats(t);
}

bool
task_is_missing_script(const struct run *r, const struct task *t)
{
	return !t->step->script && !native_for(r, t) && r->opts.world != WORLD_SIMULATED;
}

bool
task_is_still_alike(const struct run *r, const struct task *t)
{
	const struct progress *p = run_progress(r, t);

	for (size_t i = 0; i < t->after.n && p->check.alike; i++)
		if (r->plan->tasks.at[t->after.at[i]]->state != TASK_OK)
			return false;
	return p->check.alike && p->stage == STAGE_EARLY;
}

bool
task_may_be_checked(const struct run *r, const struct task *t)
{
	struct progress *p = run_progress(r, t);

	if (p->stage == STAGE_VERIFYING)
		return !p->open && !task_has_second_job(r, t);
	if (r->stopping)
		return false;
	if (p->stage == STAGE_EARLY)
		return run_needs(r, t) == NEEDS_MET && !task_is_still_alike(r, t) &&
		       !((p->check.missing & MISSING_NODE) && links_restarting(r));
	if (p->stage != STAGE_UNASKED ||
	    (p->check.deferred && (p->work_below || task_wants_guard(t))))
		return false;
	/* A native check is work of its own: it waits for what it needs. */
	if (native_for(r, t))
		return run_needs(r, t) == NEEDS_MET;
	return place_floats(r, t) ? place_ready(r, t) : compose_ready(&r->compose, t, NULL);
}

bool
task_waits_for_apply(const struct run *r, const struct task *t)
{
	const struct progress *p = run_progress(r, t);

	/* Its guards come first anyway, and its own check runs with them. */
	if (!p->check.answered)
		return p->check.deferred && task_wants_guard(t) &&
		       (p->stage == STAGE_UNASKED || p->stage == STAGE_DUE);
	return p->stage == STAGE_DUE || p->stage == STAGE_CLEARED;
}

/* Asking all nodes about each virtual machine in its turn would cost nodes times machines round
 * trips. Those of one LUN take turns anyway: a step is asked for all of them at once. */
const struct task *
task_awaited_sibling(const struct run *r, const struct task *t)
{
	const struct task_list *siblings = agenda_siblings(r->agenda, t);

	if (!t->vm || t->undo || run_progress(r, t)->stage != STAGE_EARLY)
		return NULL;
	for (size_t i = siblings->n; i-- > 0;) {
		const struct task *other = siblings->at[i];

		if (other->lun == t->lun && !other->undo &&
		    run_progress(r, other)->stage == STAGE_EARLY &&
		    run_needs(r, other) == NEEDS_OPEN)
			return other;
	}
	return NULL;
}

/* ---- before a pass ---- */

/* Right before its apply it would be asked again; or only then can it say yes. */
static bool
task_is_asked_twice(const struct run *r, const struct task *t)
{
	/* whether its secret is needed has to be known before anything is changed */
	return !t->undo && t->part != PART_CONTEXT && !place_floats(r, t) && !t->step->secrets.n &&
	       !native_for(r, t) && !task_is_missing_script(r, t) &&
	       (task_wants_guard(t) || task_is_test(r, t));
}

/* The task, or something that it needs, is known to be to do. */
static bool
task_means_work(const struct run *r, const struct task *t)
{
	const struct progress *p = run_progress(r, t);

	return (p->check.answered || p->work_below) && !task_state_is_good(t->state) &&
	       t->state != TASK_SKIPPED;
}

/* Busy nodes are not asked what can wait: such a check is deferred while something that the task
 * needs is known to be to do. */
static void
mark_work_below(struct run *r, const struct task *t)
{
	struct progress *p = run_progress(r, t);
	size_t needs = task_state_is_final(t->state) ? 0 : t->after.n;

	p->work_below = false;
	for (size_t k = needs; k-- > 0 && !p->work_below;)
		p->work_below = task_means_work(r, r->plan->tasks.at[t->after.at[k]]);
	p->check.deferred |= p->work_below && p->stage == STAGE_UNASKED &&
			     task_is_asked_twice(r, t);
	if (p->means_work != task_means_work(r, t))
		agenda_wake_users(r->agenda, t);
	p->means_work = task_means_work(r, t);
}

/* What stood on a task that was gone already may still be there, and stands on what is below it. */
static void
mark_needs_above(struct run *r, const struct task *t)
{
	struct progress *p = run_progress(r, t);
	enum needs above = run_needs(r, t);

	if (p->above != above)
		agenda_wake_users(r->agenda, t);
	p->above = above;
}

/* A node that goes or returns concerns too many tasks to name them. */
static void
links_notice(struct run *r)
{
	struct link **l;

	vec_each(l, &r->links) {
		enum reach now = link_is_ready(*l)	? REACH_READY
				 : link_is_given_up(*l) ? REACH_GIVEN_UP
							: REACH_LATER;

		if ((*l)->noticed != now)
			agenda_wake_all(r->agenda);
		(*l)->noticed = now;
	}
}

/* In this order a task's dependencies come first, so one sweep carries a change all the way. */
void
readiness_update(struct run *r)
{
	const struct task *t;

	links_notice(r);
	holds_update(r);
	for (size_t cursor = 0; (t = agenda_next(r->agenda, &cursor));) {
		if (undo_found_nothing(r, t))
			mark_needs_above(r, t);
		if (r->opts.mode == MODE_APPLY)
			mark_work_below(r, t);
	}
	agenda_begin(r->agenda);
}

/* ---- after a pass ---- */

bool
task_is_queued(const struct run *r, const struct task *t)
{
	const struct answer *a;

	vec_each(a, &run_progress(r, t)->placing.answers)
		if (a->queued)
			return true;
	return false;
}

static bool
task_awaits_lock(struct run *r, struct task *t)
{
	const struct task *holder;

	/* One that ends in a restart reserves its node in every pass. */
	if (t->state != TASK_WAITING || task_restarts(t) || (task_floats(t) && !t->placed))
		return false;
	holder = lock_is_held(r, t) ? NULL : lock_holder(r, t);
	if (holder)
		agenda_line_join(r->agenda, t, holder);
	return holder;
}

static bool
task_awaits_sibling(struct run *r, struct task *t)
{
	const struct task *other = place_floats(r, t) ? task_awaited_sibling(r, t) : NULL;

	if (other)
		agenda_await_change(r->agenda, t, other);
	return other;
}

/* A task is woken by its own change of stage, by the end or return of a task that it needs, by a
 * new value that it uses, and by a change of any link. In doubt it stays awake. */
static bool
task_may_sleep(struct run *r, struct task *t)
{
	const struct progress *p = run_progress(r, t);

	if (task_is_queued(r, t))
		return false;
	if (p->stage == STAGE_OVER || p->open)
		return true;
	switch (p->stage) {
	case STAGE_UNASKED:
		return !t->undo && run_needs(r, t) == NEEDS_OPEN && !task_may_be_checked(r, t);
	case STAGE_EARLY:
		return run_needs(r, t) == NEEDS_OPEN || task_awaits_sibling(r, t);
	case STAGE_DUE:
		return (r->opts.mode == MODE_CHECK && t->state == TASK_TODO) ||
		       (r->opts.mode != MODE_CHECK && r->holds.below[t->index] == NEEDS_OPEN) ||
		       run_needs(r, t) == NEEDS_OPEN || task_awaits_lock(r, t);
	default:
		return false;
	}
}

void
readiness_rest(struct run *r)
{
	struct task *t;

	for (size_t cursor = 0; (t = agenda_next(r->agenda, &cursor));) {
		bool fresh = agenda_is_fresh(r->agenda, t);

		if (!fresh && task_may_sleep(r, t))
			agenda_sleep(r->agenda, t);
		if (!fresh || run_progress(r, t)->stage != STAGE_DUE)
			agenda_line_leave(r->agenda, t);
		if (run_progress(r, t)->stage == STAGE_OVER)
			agenda_line_drop(r->agenda, t);
	}
}
