/* A task's life, from the first question about it to its end, as a table. Only here its state changes. */
#include "engine/run/runpriv.h"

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
	{ STAGE_APPLYING, TURN_ENDED, STAGE_VERIFYING, TASK_VERIFYING, true },
	{ STAGE_APPLYING, TURN_RESTARTS, STAGE_RESTARTING, SAME, false },
	{ STAGE_APPLYING, TURN_CONFIRMS, STAGE_CONFIRMING, TASK_VERIFYING, false },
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

/* Whoever begins anew has no use for its locks. */
static bool
stage_has_locks(enum stage s)
{
	return s != STAGE_UNASKED && s != STAGE_CHECKING && s != STAGE_EARLY && s != STAGE_OVER;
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
	t->state = s;
	t->since_ms = now;
	run_emit(r, &(struct event){ .type = EV_TASK, .task = t, .node = t->node, .from = from });
}

static void
task_go(struct run *r, struct task *t, enum stage to, bool open, enum task_state shown)
{
	struct progress *p = run_progress(r, t);

	if (!stage_has_locks(to))
		lock_release(r, t);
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
