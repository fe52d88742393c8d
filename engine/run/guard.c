/* Right before an apply, under its locks, its own check and its guards are asked anew. Whatever
 * is due on a node then goes out as one script, and a question that several wait for is asked
 * once: with many nodes the guards would be most of all that travels. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/run/guard.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"

static void
guard_put(struct run *r, struct task *owner, struct task *task, const struct node *node)
{
	struct link *l = link_for(r, node);

	run_progress(r, owner)->round.left++;
	vec_push(&l->guards, ((struct guard){ .owner = owner, .task = task }));
}

/* It floats: all candidates are asked, and the one that counts decides. */
static void
guard_put_floating(struct run *r, struct task *owner, struct task *task)
{
	for (size_t i = 0; i < task->candidates.n; i++)
		if (link_is_ready(link_for(r, task->candidates.at[i])))
			guard_put(r, owner, task, task->candidates.at[i]);
}

static void guards_decide(struct run *r, struct task *owner);

static void
guard_done(struct run *r, struct task *owner)
{
	if (--run_progress(r, owner)->round.left == 0)
		guards_decide(r, owner);
}

void
guard_begin(struct run *r, struct task *t)
{
	struct round *round = &run_progress(r, t)->round;
	struct answer *a;

	task_turn(r, t, TURN_GUARDS);
	vec_each(a, &round->floating)
		answer_clear(a);
	round->floating.n = 0;
	round->verdict = GUARD_YES;
	round->err.code = 0;
	round->own = CHECK_UNKNOWN;
	round->left = 1; /* until all are put */
	guard_put(r, t, t, t->node);
	for (size_t i = 0; i < t->guards.n; i++) {
		struct task *g = r->plan->tasks.at[t->guards.at[i]];

		if (place_floats(r, g))
			guard_put_floating(r, t, g);
		else
			guard_put(r, t, g, g->node);
	}
	guard_done(r, t);
}

/* ---- answers ---- */

static void
guard_says(struct run *r, const struct guard *g, enum guard_verdict verdict)
{
	struct round *round = &run_progress(r, g->owner)->round;

	if (verdict > round->verdict)
		round->verdict = verdict;
}

static void
guard_refuse(struct run *r, const struct guard *g)
{
	struct err *e = &run_progress(r, g->owner)->round.err;

	guard_says(r, g, GUARD_NO);
	if (!e->code)
		err_set(e, E_STEP, _("%s: %s"), g->task->key,
			g->task->reason ? g->task->reason : _("could not be checked"));
}

void
guard_answered(struct run *r, struct guard *g, const struct node *node, const struct answer *a)
{
	struct round *round = &run_progress(r, g->owner)->round;
	bool floats = place_floats(r, g->task);

	g->answered = true;
	if (run_progress(r, g->task)->check.identity_differs) {
		guard_says(r, g, GUARD_OTHER_OBJECT);
		if (!round->err.code)
			round->err = g->task->err;
	} else if (g->task == g->owner && floats && !place_rank(g->task->step, a)) {
		guard_says(r, g, GUARD_MOVED);
	} else if (g->task == g->owner) {
		round->own = a->code;
		if (a->code == CHECK_UNKNOWN)
			guard_refuse(r, g);
	} else if (floats) {
		vec_push(&round->floating, ((struct answer){ .task = g->task, .node = node, .answered = true,
							     .code = a->code, .claims = a->claims }));
	} else if (a->code != CHECK_HOLDS) {
		guard_refuse(r, g);
	}
	guard_done(r, g->owner);
}

void
guard_unanswered(struct run *r, struct guard *g, const struct link *l, const struct err *err)
{
	struct round *round = &run_progress(r, g->owner)->round;
	bool floats = place_floats(r, g->task);

	if (err && !round->err.code)
		round->err = *err;
	if (err)
		guard_says(r, g, GUARD_NO);
	else if (floats && g->task == g->owner)
		guard_says(r, g, GUARD_MOVED);
	else if (!floats && !link_is_given_up(l) && !link_is_ready(l) && round->cuts++ < GUARD_CUTS_MAX)
		guard_says(r, g, GUARD_CUT);
	else if (!floats)
		guard_says(r, g, GUARD_NO);
	guard_done(r, g->owner);
}

/* Of each guard that floats, one answer must count and be yes. */
static void
guards_weigh_floating(struct run *r, struct task *owner)
{
	const struct round *round = &run_progress(r, owner)->round;

	for (size_t i = 0; i < owner->guards.n; i++) {
		struct guard g = { owner, r->plan->tasks.at[owner->guards.at[i]], false };
		const struct answer *other, *a;

		if (!place_floats(r, g.task))
			continue;
		a = place_pick(g.task, round->floating.at, round->floating.n, &other);
		if (!a || other || a->code != CHECK_HOLDS)
			guard_refuse(r, &g);
	}
}

static bool
guard_may_skip(const struct task *owner)
{
	return owner->step->optional && !owner->undo;
}

static void
guards_decide(struct run *r, struct task *owner)
{
	struct progress *p = run_progress(r, owner);
	struct round *round = &p->round;
	struct err e = { 0 };

	if (p->stage != STAGE_GUARDED) /* stopped meanwhile, or its job was found there */
		return;
	guards_weigh_floating(r, owner);
	if (round->own == (owner->undo ? CHECK_TODO : CHECK_HOLDS) &&
	    round->verdict != GUARD_OTHER_OBJECT) {
		/* it holds by now: nothing is to be done that somebody could mind */
		task_end(r, owner, TASK_OK);
	} else if (round->verdict >= GUARD_NO && !p->check.answered) {
		/* a check of its own tells why */
		p->check.deferred = false;
		task_turn(r, owner, TURN_AGAIN);
	} else if (round->verdict >= GUARD_NO) {
		e = round->err;
		if (!e.code)
			err_set(&e, E_STEP, _("a node required for the safety check did not "
					      "respond"));
		if (guard_may_skip(owner)) {
			err_prefix(&e, _("not safe at present"));
			err_hint(&e, _("This task is optional, so the run continues without it."));
		} else {
			err_prefix(&e, _("safety check failed"));
			err_hint(&e, _("Nothing was changed. Fix the problem on that node, then "
				       "run again."));
		}
		/* what may be left out is left out; it was not tried, so it has not failed */
		task_fail(r, owner, guard_may_skip(owner) ? TASK_SKIPPED : TASK_FAILED, &e);
	} else if (round->verdict == GUARD_MOVED) {
		place_again(r, owner);
	} else if (round->verdict == GUARD_CUT) {
		task_turn(r, owner, TURN_CUT);
	} else {
		p->check.answered = true;
		task_turn(r, owner, TURN_YES);
	}
	schedule_later(r);
}
