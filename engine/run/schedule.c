/* What may start now: needs met, locks free, node there. Checks of one node travel together;
 * whatever may run at once does. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/plan/label.h"
#include "engine/run/admission.h"
#include "engine/run/announce.h"
#include "engine/run/consent.h"
#include "engine/run/gate.h"
#include "engine/run/guard.h"
#include "engine/run/hold.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/nativerun.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"
#include "engine/run/readiness.h"
#include "engine/run/request.h"
#include "engine/run/restart.h"
#include "engine/run/runsecret.h"
#include "engine/run/schedule.h"
#include "engine/run/undo.h"
#include "engine/run/uploadrun.h"

enum { REASON_MAX = 1024 };

/* The task that stands in the way: the first one that ended badly, or else has not ended. */
static const struct task *
run_culprit(const struct run *r, const struct task *t)
{
	const struct task *open = NULL;

	if (run_progress(r, t)->held_by)
		return run_progress(r, t)->held_by;
	for (size_t i = 0; i < t->after.n; i++) {
		const struct task *need = r->plan->tasks.at[t->after.at[i]];

		if (task_state_is_good(need->state) || need->state == TASK_SKIPPED)
			continue;
		if (task_state_is_final(need->state))
			return need;
		open = open ? open : need;
	}
	return open;
}

/* ---- the schedule ---- */

/* Its check goes to this node now. */
static bool
task_is_due(const struct run *r, const struct task *t, const struct node *node)
{
	const struct answer *a;

	if (!place_floats(r, t))
		return t->node == node && task_may_be_checked(r, t);
	a = place_answer(r, t, node);
	return a && a->queued;
}

/* A task whose check cannot run before something else is done tells so. */
static void
run_tell_waiting(struct run *r, struct task *t)
{
	const char *missing = NULL;
	const struct task *culprit = run_culprit(r, t);
	CLEAN_STR text = STR_INIT(REASON_MAX);
	CLEAN_STR call = STR_INIT(REASON_MAX);

	if (!t->reason && !compose_ready(&r->compose, t, &missing) &&
	    !(culprit && task_state_is_final(culprit->state))) {
		const char *giver = compose_giver(&r->compose, missing);
		const struct step *s = giver ? catalog_step(r->plan->catalog, giver) : NULL;

		if (t->lun && t->lun->state == LEAVING && !strcmp(missing, "lun.fsuuid"))
			str_addf(&text, _("no file system of %s is recorded. If bascule has never "
					  "formatted it, set 'state = erased', which leaves "
					  "foreign data alone. Otherwise, apply once without "
					  "'state'"), t->lun->name);
		else
			str_addf(&text, _("waiting for the result of \"%s\""),
				 s ? s->title : missing);
	} else if (culprit) {
		task_call(culprit, &call);
		str_addf(&text, _("waiting for \"%s\""), str_text(&call));
	} else {
		return;
	}
	free(t->reason);
	t->reason = xstrdup(str_text(&text));
}

void
run_block(struct run *r, struct task *t)
{
	run_tell_waiting(r, t);
	task_end(r, t, TASK_BLOCKED);
}

/* To do, but outside of what was selected: it is left as it is, and what needs it has to wait. */
static void
run_leave(struct run *r, struct task *t)
{
	CLEAN_STR text = STR_INIT(REASON_MAX);

	str_addf(&text, _("not selected, and still to do: %s"), t->reason ? t->reason : "-");
	free(t->reason);
	t->reason = xstrdup(str_text(&text));
	task_end(r, t, TASK_BLOCKED);
}

static void
run_no_script(struct run *r, struct task *t)
{
	struct err e = { 0 };

	err_set(&e, E_STEP, t->step->run == RUN_MANUAL
				    ? _("this step is manual; later steps verify it")
				    : _("this step has no script for this platform"));
	err_hint(&e, _("Follow the step's explanation, then check the later steps."));
	task_fail(r, t, t->step->run == RUN_MANUAL ? TASK_SKIPPED : TASK_UNKNOWN, &e);
}

static void
run_spare(struct run *r, struct task *t)
{
	struct err e = { 0 };

	err_set(&e, E_INPUT, _("not inspected from the admin host: no secret was provided, and the "
			       "LUN's identity is already known"));
	err_hint(&e, _("Use --secrets to inspect it again."));
	task_fail(r, t, TASK_SKIPPED, &e);
}

/* All checks of one node that may be asked now, in one script. */
static void
schedule_checks(struct run *r, const struct node *node, const struct task_list *due)
{
	struct link *l = link_for(r, node);
	VEC(struct task *) batch = { 0 };
	struct task **t;

	vec_each(t, due) {
		if (!task_is_due(r, *t, node))
			continue;
		const struct native *native = native_for(r, *t);

		if (link_is_given_up(l) && place_floats(r, *t))
			place_give_up(r, *t, node);
		else if (link_is_given_up(l) && !native)
			task_fail(r, *t, TASK_UNKNOWN, &l->err);
		else if (task_is_missing_script(r, *t))
			run_no_script(r, *t);
		else if (native && runsecret_skips_check(r, *t))
			run_spare(r, *t);
		else if (native && (*t)->step->secrets.n && !r->prepared && r->opts.mode != MODE_CHECK)
			continue; /* asked for with the others */
		else if (native && runsecret_obtain(r, *t))
			native_start(r, *t, native);
		else if (native)
			continue;
		else if (link_is_ready(l))
			vec_push(&batch, *t);
	}
	vec_each(t, &batch) {
		if (place_floats(r, *t))
			continue;
		struct progress *p = run_progress(r, *t);

		p->check.missing = task_missing(r, *t);
		p->check.restarts = r->restarts - links_restarting(r);
	}
	if (batch.n)
		request_check(l, batch.at, batch.n);
	vec_free(&batch);
}

/* What floats is asked of all its candidates. */
static void
schedule_floating(struct run *r, const struct task_list *awake)
{
	struct task **t;

	vec_each(t, awake) {
		if (!place_floats(r, *t) || run_progress(r, *t)->placing.left ||
		    !task_may_be_checked(r, *t) || task_awaited_sibling(r, *t))
			continue;
		if (task_is_missing_script(r, *t))
			run_no_script(r, *t);
		else
			place_begin(r, *t);
	}
}

static void
schedule_all_checks(struct run *r)
{
	struct task_list due = { 0 };
	struct node *n;
	size_t kept = 0;

	agenda_list(r->agenda, &due);
	schedule_floating(r, &due);
	for (size_t i = 0; i < due.n; i++) {
		struct task *t = due.at[i];

		if (place_floats(r, t) ? task_is_queued(r, t) : task_may_be_checked(r, t))
			due.at[kept++] = t;
	}
	due.n = kept;
	/* The first pass also opens the links. */
	if (due.n || !r->links.n) {
		schedule_checks(r, NULL, &due);
		vec_each(n, &r->plan->model->nodes)
			if (r->nodes_used[n - r->plan->model->nodes.at])
				schedule_checks(r, n, &due);
	}
	vec_free(&due);
}

/* A node that is being tried again or restarted may answer its guards soon. */
static bool
task_guards_may_answer(struct run *r, const struct task *t)
{
	for (size_t i = 0; i < t->guards.n; i++) {
		const struct task *guard = r->plan->tasks.at[t->guards.at[i]];
		const struct link *l = link_for(r, guard->node);

		if (place_floats(r, guard))
			continue;
		if (!link_is_given_up(l) && !link_is_ready(l))
			return false;
	}
	return true;
}

/* A guard cannot answer before this run has made what it needs, such as a new node's iSCSI session.
 * An undo does not wait for that, since such work may in turn wait for the undo. */
static bool
task_guards_are_premature(const struct run *r, const struct task *t)
{
	for (size_t i = 0; i < t->guards.n && !t->undo; i++) {
		const struct task *guard = r->plan->tasks.at[t->guards.at[i]];

		if (!task_state_is_final(guard->state) && run_needs(r, guard) == NEEDS_OPEN)
			return true;
	}
	return false;
}

/* A restart would cut off what runs there. Jobs may take long, and others may join them; the end of a check is near,
 * and nothing else begins before it. */
static bool
restart_waits(struct link *l)
{
	bool jobs = link_has_job(l);

	l->restart_next = !jobs && link_is_asked(l);
	return jobs || l->restart_next;
}

/* May reserve the node for a restart. Takes the task's locks when it returns true. */
static bool
task_try_acquire(struct run *r, struct task *t, struct link *l)
{
	if (!link_is_ready(l))
		return false;
	if (task_restarts(t) && restart_waits(l))
		return false; /* a restart would cut off running jobs or checks */
	if (link_restarts_soon(l) || l->restart_next)
		return false; /* another task is about to restart this node */
	if (!compose_ready(&r->compose, t, NULL))
		return false; /* a parameter is still unknown */
	return lock_take(r, t);
}

/* The task's own job has ended. Its restart waits for its turn and a confirmation, then drains. */
static void
schedule_drain(struct run *r, struct task *t, struct link *l)
{
	if (!restart_take_turn(r, t) || !consent_obtain(r, t))
		return;
	run_progress(r, t)->restart = RESTART_DRAINING;
	task_turn(r, t, TURN_BEGUN);
	request_job(l, t, t->undo ? VERB_UNDO : VERB_APPLY);
}

/* Blocks the task if its step has locked the admin host out of another node. */
static bool
block_after_lockout(struct run *r, struct task *t)
{
	struct task **other;

	if (!task_is_confirmed(t))
		return false;
	vec_each(other, &r->plan->tasks) {
		const struct task *o = *other;
		const struct job *job = &run_progress(r, o)->job;

		if (o->step != t->step || !o->node || !job->attempt)
			continue;
		if (o->state == TASK_UNKNOWN ||
		    (o->state == TASK_FAILED &&
		     (job->rolled_back || link_is_given_up(link_for(r, o->node))))) {
			free(t->reason);
			t->reason = xasprintf(
				_("not tried: %s stopped answering after the same change"),
				o->node->name);
			task_end(r, t, TASK_BLOCKED);
			return true;
		}
	}
	return false;
}

/* True if a guard keeps the change from beginning. The task then waits, or is blocked. */
static bool
schedule_hold(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	enum needs hold = hold_find(r, t, NULL);

	if (hold == NEEDS_LOST) {
		hold_find(r, t, &p->held_by);
		run_block(r, t);
	} else if (hold == NEEDS_OPEN) {
		lock_release(r, t);
		task_turn(r, t, TURN_WAITS);
	}
	return hold != NEEDS_MET;
}

static void
schedule_apply(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	struct link *l = link_for(r, t->node);

	if (place_floats(r, t) && (!t->placed || link_is_given_up(l) || !link_is_ready(l))) {
		place_again(r, t);
		return;
	}
	if (link_is_given_up(l)) {
		task_fail(r, t, TASK_UNKNOWN, &l->err);
		return;
	}
	if (schedule_hold(r, t))
		return;
	if (task_guards_are_premature(r, t) || !task_try_acquire(r, t, l)) {
		task_turn(r, t, TURN_WAITS); /* its guards speak of now, not of when its turn comes */
		return;
	}
	if (r->lending.state != LENDING_NONE) {
		r->lending.change_due = true;
		task_turn(r, t, TURN_WAITS);
		return;
	}
	if (block_after_lockout(r, t) || !gate_obtain(r, t))
		return;
	if (p->restart != RESTART_NONE) {
		schedule_drain(r, t, l);
		return;
	}
	/* asked about how it is now: then its check and its guards come before the question */
	if (p->check.answered && !consent_is_premature(r, t) &&
	    (!announce_obtain(r, t) || !consent_obtain(r, t) || !runsecret_obtain(r, t)))
		return;
	if (task_wants_guard(t) && p->stage != STAGE_CLEARED) {
		if (task_guards_may_answer(r, t))
			guard_begin(r, t);
		else
			task_turn(r, t, TURN_WAITS);
		return;
	}
	task_turn(r, t, TURN_BEGUN);
	if (!upload_start(r, t))
		request_job(l, t, t->undo ? VERB_UNDO : VERB_APPLY);
}

/* An undo of a part begins once it is known that nothing else stands on it. */
static bool
undo_may_begin(struct run *r)
{
	enum dependents dependents = undo_dependents(r);

	if (dependents == DEPENDENTS_STAND)
		undo_refuse(r);
	return dependents == DEPENDENTS_NONE;
}

/* A question about it is on its way, or its answer. */
static bool
task_is_asked(const struct run *r, const struct task *t)
{
	for (const struct request *request = r->requests; request; request = request->next)
		for (size_t i = request->begun; i < request->tasks.n; i++)
			if (request->tasks.at[i] == t)
				return true;
	return false;
}

/* Sends the reboot script if the link asks for it and the node is not back in the meantime. */
static void
schedule_reboot(struct link *l)
{
	bool send = l->reboot_due && link_is_restarting(l);

	l->reboot_due = false;
	if (send)
		request_reboot(l);
}

/* A change that has begun: what its stage awaits is asked for, once, as soon as its machine can be asked. */
static void
schedule_change(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	struct link *l = link_for(r, t->node);

	if (p->open || (p->stage == STAGE_VERIFYING && !task_has_second_job(r, t)))
		return; /* checks travel together */
	if (link_is_given_up(l)) {
		struct err e = l->err;

		link_hint_rollback(l, t, &e);
		task_fail(r, t, TASK_UNKNOWN, &e);
		return;
	}
	if (!link_is_ready(l) || (p->stage == STAGE_RESTARTING && link_has_job(l)) ||
	    (p->stage == STAGE_REATTACHING && (l->contact != CONTACT_READY || task_is_asked(r, t))))
		return;
	if (p->stage == STAGE_VERIFYING) {
		if (p->restart == RESTART_DRAINED)
			p->restart = RESTART_RESUMING;
		task_turn(r, t, TURN_BEGUN);
		request_job(l, t, t->undo ? VERB_UNDO : VERB_APPLY);
		p->job.repeated = true;
		return;
	}
	task_turn(r, t, TURN_ASKED);
	if (p->stage == STAGE_REATTACHING) {
		request_attach(l, t, t->undo ? VERB_UNDO : VERB_APPLY);
	} else if (p->stage == STAGE_RESTARTING) {
		p->job.reboots = false;
		link_reboot(l, t);
		schedule_reboot(l);
	} else if (p->stage == STAGE_CONFIRMING) {
		request_confirm(l, t);
	}
}

static void
schedule_task(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	enum needs needs = run_needs(r, t);

	if (stage_is_change(p->stage)) {
		schedule_change(r, t);
		return;
	}
	if (r->stopping)
		return;
	if (undo_is_needless(r, t) || task_is_still_alike(r, t)) {
		task_end(r, t, TASK_OK);
		schedule_later(r);
		return;
	}
	if (needs == NEEDS_LOST && !p->open && !(t->state == TASK_TODO && r->opts.mode == MODE_CHECK)) {
		/* In a check, a question whose answer needs a value is only work to do. */
		if ((p->check.missing & MISSING_VALUE) && r->opts.mode == MODE_CHECK)
			task_turn(r, t, TURN_TODO);
		else
			run_block(r, t);
		return;
	}
	if (r->opts.mode == MODE_CHECK || !task_waits_for_apply(r, t) || needs != NEEDS_MET)
		return;
	if (!undo_may_begin(r) || !admission_is_granted(r) || !runsecret_prepare(r))
		return;
	if (t->part == PART_CONTEXT) {
		run_leave(r, t);
		return;
	}
	schedule_apply(r, t);
}

/* What nodes do in turns begins where nothing else runs: the first node would do the work on every LUN at
 * a time, and the others wait for it. */
static bool
task_goes_first(struct run *r, const struct task *t)
{
	const unsigned shared = LOCKS_OF_LUN | LOCKS_OF_CLUSTER;

	return (t->step->locks & shared) && t->node && task_waits_for_apply(r, t) &&
	       !link_has_holder(link_for(r, t->node));
}

/* In their order; which NULL: all. */
static void
schedule_tasks(struct run *r, bool (*which)(struct run *r, const struct task *t))
{
	struct task *t;

	for (size_t cursor = 0; (t = agenda_next(r->agenda, &cursor));)
		if (!task_state_is_final(t->state) && (!which || which(r, t)))
			schedule_task(r, t);
}

/* Sends the queued guards of each node as one script, or fails them if its link is not ready. */
static void
guards_send(struct run *r)
{
	struct link **l;

	vec_each(l, &r->links) {
		VEC(struct guard) lost = { 0 };
		struct guard *g;

		if (!(*l)->guards.n || (*l)->guarding)
			continue;
		if (link_is_ready(*l)) {
			request_guards(*l);
			continue;
		}
		vec_each(g, &(*l)->guards)
			vec_push(&lost, *g);
		(*l)->guards.n = 0;
		vec_each(g, &lost)
			guard_unanswered(r, g, *l, NULL);
		vec_free(&lost);
	}
}

void
schedule(struct run *r)
{
	struct link **l;

	for (size_t i = 0; i < r->links.n; i++)
		schedule_reboot(r->links.at[i]);
	readiness_update(r);
	vec_each(l, &r->links)
		(*l)->restart_next = false;
	if (!r->fatal.code) /* after a stop: only what was applied already */
		schedule_all_checks(r);
	admission_decide(r);
	if (r->opts.mode == MODE_APPLY && admission_is_granted(r))
		runsecret_prepare(r);
	schedule_tasks(r, task_goes_first);
	schedule_tasks(r, NULL);
	if (!r->stopping)
		guards_send(r);
	readiness_rest(r);
}
