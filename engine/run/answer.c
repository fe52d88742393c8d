/* What a node's answer to a check, an apply or a guard means for its task. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/plan/limit.h"
#include "engine/run/answer.h"
#include "engine/run/hold.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/restart.h"
#include "engine/run/uploadrun.h"

static void
run_identity_failed(struct run *r, struct task *t)
{
	run_progress(r, t)->check.identity_differs = false;
	task_end(r, t, TASK_FAILED);
}

/* Every node has a task of its own: undone on one, the object is the same for the others. */
static bool
task_is_one_of_many(const struct task *t)
{
	return t->step->on == ON_HYPERVISOR || t->step->on == ON_ALL;
}

/* What was undone has no identity any more. */
static void
run_forget_pins(struct run *r, struct task *t)
{
	struct err err = { 0 };
	char **name;

	if (task_is_one_of_many(t))
		return;

	vec_each(name, &t->step->pins) {
		CLEAN_STR key = STR_INIT(1024);

		values_key(*name, t, &key);
		values_unpin(r->values, str_text(&key));
	}
	if (t->step->pins.n && r->opts.pins_path && values_save_pins(r->values, r->opts.pins_path, &err))
		run_error(r, NULL, &err);
}

/* Windows lets SSH in long before its services are ready after a restart. */
static bool
task_may_still_settle(struct run *r, const struct task *t)
{
	int64_t waited_ms = loop_now_ms(r->loop) - t->since_ms;

	return r->plan->model->cluster.platform == PLATFORM_HYPERV && !r->stopping &&
	       run_progress(r, t)->job.restarted && waited_ms < t->step->limit_s * 1000L;
}

/* Ends a task with the result of the check that followed its change. */
static void
task_verified(struct run *r, struct task *t, enum check_result code)
{
	bool verified = code == (t->undo ? CHECK_TODO : CHECK_HOLDS);
	struct err e = { 0 };

	if (run_progress(r, t)->job.rolled_back && !verified && code != CHECK_UNKNOWN) {
		err_set(&e, E_STEP, _("rolled back automatically: %s was not reachable again in "
				      "time"),
			t->node ? t->node->name : _("admin host"));
		err_hint(&e, _("The previous settings were restored. Check the machine's address "
			       "and network in the cluster file, then run again."));
		task_fail(r, t, TASK_FAILED, &e);
		return;
	}

	if (verified) {
		if (t->undo)
			run_forget_pins(r, t);
		task_end(r, t, t->undo ? TASK_UNDONE : TASK_CHANGED);
		return;
	}
	if (task_may_still_settle(r, t) && task_turn(r, t, TURN_CUT)) {
		schedule_later(r);
		return;
	}
	err_set(&e, E_STEP,
		code == CHECK_UNKNOWN ? _("the change was applied, but could not be verified")
				      : _("the change was applied, but the check still fails: %s"),
		t->reason ? t->reason : "-");
	err_hint(&e, _("Read the step's output, then run again. Completed tasks are skipped."));
	task_fail(r, t, code == CHECK_UNKNOWN ? TASK_UNKNOWN : TASK_FAILED, &e);
}

void
task_unverified(struct run *r, struct task *t)
{
	task_verified(r, t, CHECK_UNKNOWN);
}

/* What it needs is still to come, or has come while the check was running. */
static bool
task_has_open_needs(const struct run *r, const struct task *t)
{
	bool was_open = run_progress(r, t)->check.missing & MISSING_NEEDS;

	return (r->opts.mode != MODE_CHECK || r->job_found) &&
	       (run_needs(r, t) == NEEDS_OPEN || (was_open && run_needs(r, t) != NEEDS_LOST));
}

bool
task_is_test(const struct run *r, const struct task *t)
{
	return r->opts.mode == MODE_APPLY && !t->undo && t->part != PART_CONTEXT &&
	       !(t->step->verbs & (1u << VERB_APPLY)) &&
	       (t->step->script || t->step->sim_only || t->step->run == RUN_NATIVE) &&
	       t->step->risk == RISK_READ_ONLY;
}

/* It does not hold: perhaps it will once what it needs is there; if that was there, it fails. */
static void
test_failed(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	struct err e = { 0 };

	/* What looks at other machines does not see one that is restarting. */
	if (p->check.restarts != r->restarts)
		p->check.missing |= MISSING_NODE;
	if (p->check.missing & (MISSING_NEEDS | MISSING_NODE)) {
		p->check.answered = false;
		task_turn(r, t, TURN_EARLY);
		return;
	}
	err_set(&e, E_STEP, "%s", t->reason ? t->reason : _("the check failed"));
	if (task_gives(t, "failures"))
		err_hint(&e, _("Change the cluster file or add hardware, so that the cluster "
			       "survives this failure. Then run again."));
	else if (task_gives(t, "memory"))
		err_hint(&e, _("Give the VM less memory in the cluster file, or add memory to the "
			       "node. Then run again."));
	else
		err_hint(&e, _("bascule cannot fix this. Fix it on the machine, then run again."));
	task_fail(r, t, TASK_FAILED, &e);
}

/* Its copy was compared with an original that this run may still change, or that was not found yet. */
static bool
task_looked_early(const struct run *r, const struct task *t, enum check_result code)
{
	unsigned missing = run_progress(r, t)->check.missing;

	return t->step->follows && r->opts.mode == MODE_APPLY && !t->undo && (missing & MISSING_NEEDS) &&
	       (code == CHECK_HOLDS || (missing & MISSING_VALUE));
}

/* Who is asked at once may lack what another is just saying. */
static bool
check_has_guessed(const struct run *r, const struct task *t)
{
	return (run_progress(r, t)->check.missing & MISSING_VALUE) && r->opts.mode == MODE_CHECK &&
	       run_needs(r, t) != NEEDS_LOST;
}

/* The reason has its own remedy. For a check, this is work that apply cannot do. */
static void
task_refuse(struct run *r, struct task *t)
{
	char *reason = xasprintf(_("refused: %s"), t->reason);
	struct err e = { 0 };

	free(t->reason);
	t->reason = reason;
	t->err = e;
	t->hands = true;
	err_set(&e, E_STEP, "%s", reason);
	if (r->opts.mode == MODE_CHECK)
		task_turn(r, t, TURN_TODO);
	else
		task_fail(r, t, TASK_FAILED, &e);
}

void
task_checked(struct run *r, struct task *t, enum check_result code)
{
	struct progress *p = run_progress(r, t);

	/* Its job was found there meanwhile, or it has ended: that answer is none. */
	if (p->stage != STAGE_CHECKING && p->stage != STAGE_VERIFYING) {
		schedule_later(r);
		return;
	}
	p->check.retried = false;
	p->check.objected = code != CHECK_HOLDS || p->check.identity_differs;
	if (p->check.identity_differs) {
		run_identity_failed(r, t);
		return;
	}
	if (p->stage == STAGE_VERIFYING ||
	    (p->job.vanished && code == (t->undo ? CHECK_TODO : CHECK_HOLDS))) {
		p->job.vanished = false;
		task_verified(r, t, code);
		return;
	}
	if (code == CHECK_TODO)
		upload_check(r, t);
	p->check.answered = true;
	p->check.alike = code == CHECK_HOLDS && task_looked_early(r, t, code) &&
			 !(p->check.missing & MISSING_VALUE);
	if (task_looked_early(r, t, code) ||
	    (code == CHECK_HOLDS && p->check.warnings.buffered.n && task_is_test(r, t) &&
	     run_needs(r, t) != NEEDS_LOST)) {
		/* Perhaps there is something to copy, or nothing to warn of, once what it needs is there. */
		answer_clear(&p->check.warnings);
		p->check.answered = false;
		task_turn(r, t, TURN_EARLY);
	} else if (code == CHECK_HOLDS && t->step->follows && !t->undo && check_has_guessed(r, t)) {
		task_turn(r, t, TURN_EARLY);
	} else if (code == CHECK_HOLDS || (code == CHECK_TODO && t->undo)) {
		/* What is to be undone and does not hold is undone already. */
		if (t->undo == (code == CHECK_TODO))
			task_end(r, t, TASK_OK);
		else
			task_turn(r, t, TURN_TODO);
	} else if (hold_excuses(r, t)) {
		task_end(r, t, TASK_SKIPPED);
	} else if (code == CHECK_TODO && task_is_test(r, t)) {
		test_failed(r, t);
	} else if (code == CHECK_TODO && check_has_guessed(r, t)) {
		task_turn(r, t, TURN_EARLY);
	} else if (code == CHECK_TODO &&
		   !(r->opts.mode == MODE_CHECK && task_has_open_needs(r, t))) {
		task_turn(r, t, TURN_TODO);
	} else if (task_has_open_needs(r, t)) {
		/* Perhaps it can be told once what it needs is there. */
		p->check.answered = false;
		task_turn(r, t, TURN_EARLY);
	} else if (t->refused && t->reason && !t->undo) {
		task_refuse(r, t);
	} else {
		task_end(r, t, TASK_UNKNOWN);
	}
	schedule_later(r);
}

enum check_result
check_code(const char *text)
{
	uint64_t code;

	if (!str_to_u64(text, &code))
		return CHECK_UNKNOWN;
	return code == CHECK_HOLDS || code == CHECK_TODO ? (enum check_result)code : CHECK_UNKNOWN;
}

void
task_answered(struct run *r, struct task *t, const char *code)
{
	struct err *e = &t->err;

	t->refused &= !strcmp(code, "1");
	if (check_code(code) == CHECK_UNKNOWN) {
		if (t->reason)
			err_set(e, E_STEP, "%s", t->reason);
		else if (!strcmp(code, "timeout"))
			err_set(e, E_TIMEOUT, _("the check timed out after %d s"),
				t->step->check_limit_s);
		else
			err_set(e, E_REMOTE, _("the check exited with code %s"), code);
		err_hint(e, _("Read the output, fix the cause on the node, then check again."));
	}
	task_checked(r, t, check_code(code));
}

/* Whatever it says, the check comes next: only that tells how the node is now. */
void
task_confirmed(struct run *r, struct task *t, const char *code)
{
	struct progress *p = run_progress(r, t);

	if (task_turn(r, t, TURN_ENDED))
		p->job.rolled_back = check_code(code) != CHECK_HOLDS;
	schedule_later(r);
}

static void
job_succeeded(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	bool restarts = !p->job.repeated &&
			(p->job.reboots || (task_restarts(t) && t->step->reboots == REBOOTS_YES));

	p->job.restarted = restarts || p->restart != RESTART_NONE;
	if (p->restart == RESTART_DRAINING) {
		p->restart = RESTART_DRAINED;
		task_turn(r, t, TURN_RESTARTS);
	} else if (p->restart == RESTART_RESUMING) {
		p->restart = RESTART_NONE;
		task_turn(r, t, TURN_ENDED);
	} else if (restarts && restart_needs_care(r, t)) {
		p->restart = RESTART_DUE;
		r->judged = false; /* the restart may stop guests */
		task_turn(r, t, TURN_HELD);
	} else if (restarts) {
		task_turn(r, t, TURN_RESTARTS);
	} else {
		task_turn(r, t, task_is_confirmed(t) ? TURN_CONFIRMS : TURN_ENDED);
		p->job.rolled_back = false;
		if (task_is_confirmed(t))
			link_renew(link_for(r, t->node));
	}
}

static void
job_failed(struct run *r, struct task *t, int code)
{
	const struct progress *p = run_progress(r, t);
	struct err e = { 0 };

	if (*p->job.untried)
		err_set(&e, E_STEP,
			_("the change was not made: it could not be tried on a copy of the "
			  "cluster's configuration (%s), so it might stop a running VM"),
			p->job.untried);
	else if (p->restart == RESTART_DRAINING)
		err_set(&e, E_STEP, _("%s could not be drained, so it was not restarted"),
			t->node->name);
	else if (p->restart == RESTART_RESUMING)
		err_set(&e, E_STEP, _("%s has restarted, but has not rejoined the cluster"),
			t->node->name);
	else if (code == JOB_DIED)
		err_set(&e, E_REMOTE, _("the job was killed, or timed out after %d s"),
			limit_seconds(t->step, r->plan->model));
	else if (t->reason)
		err_set(&e, E_STEP, "%s", t->reason);
	else
		err_set(&e, E_STEP, _("the step exited with code %d"), code);
	if (p->job.cancelled)
		err_hint(&e, _("If you still want this, run the command again."));
	else if (!t->refused || !t->reason)
		err_hint(&e, _("Fix the cause, then run again."));
	task_fail(r, t, p->job.cancelled ? TASK_STOPPED : TASK_FAILED, &e);
}

void
task_applied(struct run *r, struct task *t, int code)
{
	struct progress *p = run_progress(r, t);

	if (code == JOB_MISSING && p->stage == STAGE_APPLYING && p->job.vanished) {
		job_failed(r, t, JOB_DIED); /* whatever removes it would do so a third time */
	} else if (p->job.inherited || code == JOB_MISSING) {
		/* Not begun by this run, or its folder is gone: only the check knows. */
		p->job.vanished = !p->job.inherited;
		p->check.answered = p->job.reboots = p->job.inherited = false;
		p->restart = RESTART_NONE;
		p->stops.n = 0;
		task_turn(r, t, TURN_AGAIN);
	} else if (p->job.refused) {
		/* The script's own reason only says that the write failed. */
		free(t->reason);
		t->reason = NULL;
		task_turn(r, t, TURN_HELD);
	} else if (code == 0 && !*p->job.untried) {
		job_succeeded(r, t);
	} else {
		job_failed(r, t, code);
	}
	schedule_later(r);
}
