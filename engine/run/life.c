/* The life of a task: the table of its stages, and the locks, dependencies and values that go
 * with them. A task's state changes only here. */
#include <string.h>
#include "engine/run/life.h"
#include "engine/run/progress.h"

/* Shown as before. */
#define SAME TASK__COUNT

const struct stage_row stage_rows[] = {
	{ STAGE_UNASKED, TURN_ASKED, STAGE_CHECKING, TASK_CHECKING, true },
	{ STAGE_UNASKED, TURN_WAITS, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_UNASKED, TURN_GUARDS, STAGE_GUARDED, TASK_CHECKING, true },
	{ STAGE_UNASKED, TURN_QUESTION, STAGE_ASKING, TASK_ASKING, true },
	{ STAGE_UNASKED, TURN_FOUND, STAGE_REATTACHING, SAME, false },
	{ STAGE_CHECKING, TURN_CUT, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_CHECKING, TURN_EARLY, STAGE_EARLY, TASK_WAITING, false },
	{ STAGE_CHECKING, TURN_TODO, STAGE_DUE, TASK_TODO, false },
	{ STAGE_CHECKING, TURN_FOUND, STAGE_REATTACHING, TASK_PENDING, false },
	{ STAGE_EARLY, TURN_ASKED, STAGE_CHECKING, TASK_CHECKING, true },
	{ STAGE_EARLY, TURN_TODO, STAGE_DUE, TASK_TODO, false },
	{ STAGE_EARLY, TURN_QUESTION, STAGE_ASKING, TASK_ASKING, true },
	{ STAGE_EARLY, TURN_FOUND, STAGE_REATTACHING, SAME, false },
	{ STAGE_DUE, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_DUE, TURN_WAITS, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_DUE, TURN_GUARDS, STAGE_GUARDED, TASK_CHECKING, true },
	{ STAGE_DUE, TURN_QUESTION, STAGE_ASKING, TASK_ASKING, true },
	{ STAGE_DUE, TURN_BEGUN, STAGE_APPLYING, TASK_APPLYING, true },
	{ STAGE_DUE, TURN_FOUND, STAGE_REATTACHING, SAME, false },
	{ STAGE_GUARDED, TURN_CUT, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_GUARDED, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_GUARDED, TURN_YES, STAGE_CLEARED, TASK_WAITING, false },
	{ STAGE_GUARDED, TURN_FOUND, STAGE_REATTACHING, TASK_PENDING, false },
	{ STAGE_CLEARED, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_CLEARED, TURN_WAITS, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_CLEARED, TURN_QUESTION, STAGE_ASKING, TASK_ASKING, true },
	{ STAGE_CLEARED, TURN_BEGUN, STAGE_APPLYING, TASK_APPLYING, true },
	{ STAGE_CLEARED, TURN_FOUND, STAGE_REATTACHING, SAME, false },
	{ STAGE_ASKING, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_ASKING, TURN_EARLY, STAGE_EARLY, TASK_WAITING, false },
	{ STAGE_ASKING, TURN_TODO, STAGE_DUE, TASK_TODO, false },
	{ STAGE_ASKING, TURN_WAITS, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_ASKING, TURN_YES, STAGE_CLEARED, TASK_WAITING, false },
	{ STAGE_ASKING, TURN_FOUND, STAGE_REATTACHING, TASK_PENDING, false },
	{ STAGE_APPLYING, TURN_CUT, STAGE_REATTACHING, SAME, false },
	{ STAGE_APPLYING, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_APPLYING, TURN_ENDED, STAGE_VERIFYING, TASK_VERIFYING, true },
	{ STAGE_APPLYING, TURN_RESTARTS, STAGE_RESTARTING, SAME, false },
	{ STAGE_APPLYING, TURN_CONFIRMS, STAGE_CONFIRMING, TASK_VERIFYING, false },
	{ STAGE_APPLYING, TURN_HELD, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_REATTACHING, TURN_HELD, STAGE_DUE, TASK_WAITING, false },
	{ STAGE_REATTACHING, TURN_ASKED, STAGE_REATTACHING, TASK_APPLYING, true },
	{ STAGE_REATTACHING, TURN_CUT, STAGE_REATTACHING, SAME, false },
	{ STAGE_REATTACHING, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
	{ STAGE_REATTACHING, TURN_ENDED, STAGE_VERIFYING, TASK_VERIFYING, true },
	{ STAGE_REATTACHING, TURN_RESTARTS, STAGE_RESTARTING, SAME, false },
	{ STAGE_REATTACHING, TURN_CONFIRMS, STAGE_CONFIRMING, TASK_VERIFYING, false },
	{ STAGE_RESTARTING, TURN_ASKED, STAGE_RESTARTING, TASK_REBOOTING, true },
	{ STAGE_RESTARTING, TURN_ENDED, STAGE_VERIFYING, TASK_VERIFYING, false },
	{ STAGE_CONFIRMING, TURN_ASKED, STAGE_CONFIRMING, SAME, true },
	{ STAGE_CONFIRMING, TURN_CUT, STAGE_CONFIRMING, SAME, false },
	{ STAGE_CONFIRMING, TURN_ENDED, STAGE_VERIFYING, SAME, false },
	{ STAGE_VERIFYING, TURN_ASKED, STAGE_VERIFYING, SAME, true },
	{ STAGE_VERIFYING, TURN_CUT, STAGE_VERIFYING, SAME, false },
	{ STAGE_VERIFYING, TURN_BEGUN, STAGE_APPLYING, TASK_APPLYING, true },
	{ STAGE_OVER, TURN_AGAIN, STAGE_UNASKED, TASK_PENDING, false },
};
const size_t stage_rows_n = sizeof stage_rows / sizeof *stage_rows;

bool
stage_is_change(enum stage s)
{
	return s >= STAGE_APPLYING && s <= STAGE_VERIFYING;
}

bool
task_state_is_good(enum task_state s)
{
	return s == TASK_OK || s == TASK_CHANGED || s == TASK_UNDONE;
}

bool
task_state_is_final(enum task_state s)
{
	return task_state_is_good(s) || s == TASK_FAILED || s == TASK_DECLINED || s == TASK_UNKNOWN ||
	       s == TASK_SKIPPED || s == TASK_BLOCKED || s == TASK_STOPPED;
}

/* Whoever begins anew has no use for its locks. But a job that has reset its own node, as a fencing
 * test does, is not over until its check has seen the node return. */
static bool
stage_has_locks(const struct progress *p, enum stage s)
{
	if (s == STAGE_UNASKED || s == STAGE_CHECKING)
		return p->job.vanished;
	return s != STAGE_EARLY && s != STAGE_OVER;
}

static void
task_show(struct run *r, struct task *t, enum task_state s)
{
	enum task_state from = t->state;
	int64_t now = loop_now_ms(r->loop);

	if (from == s)
		return;
	if (from == TASK_APPLYING)
		t->spent_ms = now - t->since_ms;
	else if (from == TASK_REBOOTING || from == TASK_VERIFYING)
		t->spent_ms += now - t->since_ms;
	if (task_state_is_final(from) || task_state_is_final(s) ||
	    (r->opts.mode == MODE_CHECK && (from == TASK_TODO || s == TASK_TODO)))
		agenda_wake_users(r->agenda, t);
	agenda_wake(r->agenda, t);
	t->state = s;
	t->since_ms = now;
	run_emit(r, &(struct event){ .type = EV_TASK, .task = t, .node = t->node, .from = from });
}

static void
task_go(struct run *r, struct task *t, enum stage to, bool open, enum task_state shown)
{
	struct progress *p = run_progress(r, t);

	if (!stage_has_locks(p, to))
		lock_release(r, t);
	if (p->stage != to || p->open != open)
		agenda_wake(r->agenda, t);
	p->stage = to;
	p->open = open;
	if (shown != SAME)
		task_show(r, t, shown);
}

bool
task_turn(struct run *r, struct task *t, enum turn on)
{
	for (size_t i = 0; i < stage_rows_n; i++) {
		const struct stage_row *row = &stage_rows[i];

		if (row->from == run_progress(r, t)->stage && row->on == on) {
			task_go(r, t, row->to, row->open, row->shown);
			return true;
		}
	}
	return false;
}

void
task_end(struct run *r, struct task *t, enum task_state how)
{
	if (task_state_is_good(how))
		t->err = (struct err){ 0 }; /* of a check that ran before its needs were met */
	task_go(r, t, STAGE_OVER, false, how);
	if (!r->closing)
		schedule_later(r); /* others may have waited for this one */
}

void
task_fail(struct run *r, struct task *t, enum task_state how, const struct err *err)
{
	t->err = *err;
	task_end(r, t, how);
}

/* ---- locks ---- */

static bool
locks_meet(const struct task *a, const struct task *b)
{
	const unsigned both = a->step->locks & b->step->locks;

	return (both & LOCKS_OF_CLUSTER) || ((both & LOCKS_OF_LUN) && a->lun == b->lun) ||
	       ((both & LOCKS_OF_NODE) && a->node == b->node);
}

/* The first reply of a node may still report a job that an earlier run left there. */
static bool
jobs_may_be_left(const struct run *r, const struct task *t)
{
	struct link **l;

	if (t->step->locks & (LOCKS_OF_LUN | LOCKS_OF_CLUSTER))
		vec_each(l, &r->links)
			if ((*l)->requests && (*l)->contact == CONTACT_NEW)
				return true;
	return false;
}

const struct task *
lock_holder(const struct run *r, const struct task *t)
{
	struct task **holder;

	vec_each(holder, &r->holders)
		if (*holder != t && locks_meet(*holder, t))
			return *holder;
	return NULL;
}

bool
lock_is_held(const struct run *r, const struct task *t)
{
	struct task **holder;

	vec_each(holder, &r->holders)
		if (*holder == t)
			return true;
	return false;
}

bool
lock_take(struct run *r, struct task *t)
{
	if (lock_is_held(r, t))
		return true;
	if (jobs_may_be_left(r, t) || lock_holder(r, t))
		return false;
	vec_push(&r->holders, t);
	return true;
}

void
lock_seize(struct run *r, struct task *t)
{
	for (size_t i = r->holders.n; i-- > 0;) {
		struct task *other = r->holders.at[i];

		if (locks_meet(other, t) && !stage_is_change(run_progress(r, other)->stage))
			lock_release(r, other);
	}
	if (!lock_is_held(r, t))
		vec_push(&r->holders, t);
}

void
lock_release(struct run *r, struct task *t)
{
	for (size_t i = 0; i < r->holders.n; i++)
		if (r->holders.at[i] == t) {
			vec_remove(&r->holders, i);
			agenda_wake_waiters(r->agenda, t, AWAITED_UNLOCK);
			break;
		}
}

/* ---- dependencies and values ---- */

bool
undo_found_nothing(const struct run *r, const struct task *t)
{
	return t->undo && t->state == TASK_OK && r->opts.mode != MODE_CHECK;
}

enum needs
run_needs(const struct run *r, const struct task *t)
{
	enum needs answer = NEEDS_MET;

	for (size_t i = 0; i < t->after.n; i++) {
		const struct task *need = r->plan->tasks.at[t->after.at[i]];
		enum task_state s = need->state;

		if (undo_found_nothing(r, need)) {
			enum needs above = run_progress(r, need)->above;

			if (above == NEEDS_LOST)
				return above;
			answer = above == NEEDS_OPEN ? above : answer;
			continue;
		}
		/* What is skipped is owed: it may be, or it would not be optional. */
		if (task_state_is_good(s) || s == TASK_SKIPPED)
			continue;
		if (task_state_is_final(s) || (s == TASK_TODO && r->opts.mode == MODE_CHECK))
			return NEEDS_LOST;
		answer = NEEDS_OPEN;
	}
	return answer;
}

unsigned
task_missing(const struct run *r, const struct task *t)
{
	unsigned missing = run_needs(r, t) == NEEDS_MET ? 0 : MISSING_NEEDS;

	if (run_progress(r, t)->stage == STAGE_UNASKED && compose_guesses(&r->compose, t))
		missing |= MISSING_VALUE;
	return missing;
}

static void
task_outdate(struct run *r, struct task *t, const struct use *u, const char *key)
{
	CLEAN_STR own = STR_INIT(1024);

	values_key(u->id, t, &own);
	if (u->all || !strcmp(str_text(&own), key)) {
		task_turn(r, t, TURN_AGAIN);
		progress_reset(run_progress(r, t));
	}
}

/* Tasks that waited for a new value are woken. A check that was made with another value than the
 * one known now is no answer any more. */
static void
value_spread(struct run *r, const struct task *by, const char *name, const char *key, bool changed)
{
	const struct task_list *tasks;
	const struct use *u;
	struct task **t;

	for (size_t i = 0; (tasks = agenda_step(r->agenda, i)); i++)
		vec_each(u, &tasks->at[0]->step->uses) {
			if (strcmp(u->id, name) != 0)
				continue;
			vec_each(t, tasks)
				if (changed && *t != by && (*t)->state == TASK_OK)
					task_outdate(r, *t, u, key);
				else if (!changed && !u->optional && (*t)->state == TASK_PENDING)
					agenda_wake(r->agenda, *t);
		}
}

void
run_value(struct run *r, struct task *t, const char *name, const char *text)
{
	CLEAN_STR key = STR_INIT(1024);
	struct err err = { 0 };

	values_key(name, t, &key);
	run_emit(r, &(struct event){ .type = EV_VALUE, .task = t, .node = t->node,
				     .name = str_text(&key), .text = text, .len = strlen(text) });
	const char *before = values_get(r->values, str_text(&key));
	bool fresh = !before, changed = before && strcmp(before, text) != 0;

	if (!strcmp(name, "lun.content"))
		run_progress(r, t)->check.proven_empty = !strcmp(text, "empty");
	if (!step_pins(t->step, name)) {
		values_set(r->values, str_text(&key), text);
		if (changed || fresh)
			value_spread(r, t, name, str_text(&key), changed);
		return;
	}
	/* A job that makes an object may give it another identity. No job makes a disk's WWID. */
	bool of_disk = t->lun && !strcmp(name, "lun.wwid");

	if (t->state == TASK_APPLYING && !of_disk)
		values_unpin(r->values, str_text(&key));
	bool known = values_is_pinned(r->values, str_text(&key));

	if (values_pin(r->values, str_text(&key), text, &err)) {
		if (of_disk)
			run_wwid_error(r, t->lun, text, before, &err);
		t->err = err;
		run_progress(r, t)->check.identity_differs = true;
		r->identities.sightings[t->index] = SIGHTING_OTHER;
		return;
	}
	if (!run_progress(r, t)->check.identity_differs)
		r->identities.sightings[t->index] = SIGHTING_SAME;
	if (changed || fresh)
		value_spread(r, t, name, str_text(&key), changed);
	if (of_disk && fresh)
		r->judged = false; /* the disk may be pinned under another name */
	if (!known && r->opts.pins_path && !r->opts.pins_read_only &&
	    values_save_pins(r->values, r->opts.pins_path, &err))
		run_error(r, NULL, &err);
}
