/* What comes back from a node: lines understood, and the end of a script turned into the answers
 * that the run waits for. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/fence.h"
#include "engine/run/runpriv.h"

/* ---- what comes back ---- */

/* The position of the task that is asked now: answers come in the order of the questions. */
static size_t
request_position(const struct request *t, const char *index)
{
	uint64_t i;

	if (t->begun >= t->tasks.n || !str_to_u64(index, &i) || t->tasks.at[t->begun]->index != i)
		return SIZE_MAX;
	return t->begun;
}

/* What is said of a task that floats is kept, and told on once it is known to count. */
static void
request_buffer(struct request *t)
{
	struct run *r = t->link->run;

	answer_clear(&t->own_answer);
	t->buffer = NULL;
	if (!place_floats(r, t->current))
		return;
	if (t->kind == REQUEST_CHECK)
		t->buffer = place_answer(r, t->current, t->link->node);
	if (!t->buffer)
		t->buffer = &t->own_answer;
}

static void
on_begin(struct request *t, const struct marker *m)
{
	size_t i = request_position(t, marker_arg(m, 0));

	remote_flush(&t->remote);
	t->current = NULL;
	if (i == SIZE_MAX)
		return;
	t->current = t->tasks.at[i];
	request_buffer(t);
	if (t->buffer)
		return;
	free(t->current->reason);
	t->current->reason = NULL;
}

/* Everybody who waits for this answer. */
static void
guards_answered(struct request *t, struct task *task, bool as_guard, const char *code)
{
	struct run *r = t->link->run;
	struct guard *g;

	t->own_answer.answered = true;
	t->own_answer.code = check_code(code);
	/* A guard that floats proves nothing on a node that may not be the right one. */
	if (!as_guard && place_floats(r, task) && place_rank(task->step, &t->own_answer))
		answer_replay(r, task, &t->own_answer);
	vec_each(g, &t->guards)
		if (g->task == task && (g->task != g->owner) == as_guard && !g->answered)
			guard_answered(r, g, t->link->node, &t->own_answer);
}

/* The check after an apply: if its node is no longer the right one, all are asked. */
static void
verify_answered(struct request *t, struct task *task, const char *code)
{
	struct run *r = t->link->run;

	t->own_answer.answered = true;
	if (!place_floats(r, task)) {
		task_answered(r, task, code);
		return;
	}
	if (place_rank(task->step, &t->own_answer)) {
		answer_replay(r, task, &t->own_answer);
		task_answered(r, task, code);
		return;
	}
	task_turn(r, task, TURN_CUT);
	schedule_later(r);
}

static void
on_end(struct request *t, const struct marker *m)
{
	size_t i = request_position(t, marker_arg(m, 0));
	const char *code = marker_arg(m, 1);
	struct answer *a;

	remote_flush(&t->remote);
	t->current = NULL;
	if (i == SIZE_MAX)
		return;
	t->begun = i + 1;
	t->answered++;
	t->buffer = NULL;
	a = place_answer(t->link->run, t->tasks.at[i], t->link->node);
	if (t->kind == REQUEST_CONFIRM)
		task_confirmed(t->link->run, t->tasks.at[i], code);
	else if (t->kind == REQUEST_GUARD)
		guards_answered(t, t->tasks.at[i], t->as_guard.at[i], code);
	else if (t->kind == REQUEST_CHECK && a)
		place_answered(t->link->run, t->tasks.at[i], a, code);
	else
		verify_answered(t, t->tasks.at[i], code);
}

static void
on_value(struct request *t, const struct marker *m)
{
	if (t->current)
		run_value(t->link->run, t->current, marker_arg(m, 0), marker_arg(m, 1));
}

static void
fence_mistake(void *run, int line, const struct err *err)
{
	(void)line;
	run_fatal(run, err);
}

/* The metadata of a fence agent: now the cluster file can be held against it. */
static void
on_agent(struct request *t, const struct marker *m)
{
	struct run *r = t->link->run;
	const struct model *model = r->plan->model;
	const struct fence *f;
	struct err err = { 0 };

	vec_each(f, &model->fences) {
		if (strcmp(f->agent, marker_arg(m, 0)) != 0)
			continue;
		if (agent_keep(f->agent, marker_arg(m, 1), &err))
			run_error(r, NULL, &err);
		fences_check(model, &(struct notes){ .fn = fence_mistake, .ctx = r, .path = model->path });
		return;
	}
}

static void
on_claim(struct request *t, const struct marker *m)
{
	if (t->current)
		answer_claim(t->buffer ? t->buffer : &t->own_answer, m->kind, marker_arg(m, 0));
}

static void
on_progress(struct request *t, const struct marker *m)
{
	uint64_t done, total;

	if (!t->current || !str_to_u64(marker_arg(m, 0), &done) ||
	    !str_to_u64(marker_arg(m, 1), &total) || !total || total > 1000000000)
		return;
	t->current->progress_done = (int)(done > total ? total : done);
	t->current->progress_total = (int)total;
	run_emit(t->link->run, &(struct event){ .type = EV_PROGRESS, .task = t->current });
}

static void
request_reason(struct request *t, const struct marker *m, enum event_type type)
{
	if (t->current && m->nargs)
		run_reason(t->link->run, t->current, type, m->args[0],
			   (const char *const *)m->args + 1, m->nargs - 1);
}

static void
on_reason(struct request *t, const struct marker *m)
{
	request_reason(t, m, EV_REASON);
}

/* A test that looks at what this very run may still make would warn of its absence. */
static bool
request_is_early(const struct request *t)
{
	const struct task *task = t->current;

	return task && t->kind == REQUEST_CHECK && task->state == TASK_CHECKING && !t->buffer &&
	       task->step->risk == RISK_READ_ONLY && task->after.n &&
	       (run_progress(t->link->run, task)->check.missing & MISSING_NEEDS);
}

static void
on_warn(struct request *t, const struct marker *m)
{
	if (request_is_early(t))
		answer_hold(&run_progress(t->link->run, t->current)->check.warnings, EV_WARN, (const char *const *)m->args,
			    m->nargs);
	else
		request_reason(t, m, EV_WARN);
}

static void
on_hint(struct request *t, const struct marker *m)
{
	request_reason(t, m, EV_HINT);
}

static void
on_reboot(struct request *t, const struct marker *m)
{
	(void)m;
	if (t->current)
		run_progress(t->link->run, t->current)->job.reboots = true;
}

static void
on_boot(struct request *t, const struct marker *m)
{
	link_set_boot(t->link, marker_arg(m, 0));
}

static void
on_job(struct request *t, const struct marker *m)
{
	uint64_t attempt;

	t->job_from = t->remote.reader.whole;
	str_put(t->remote.reader.nonces[1], sizeof t->remote.reader.nonces[1], marker_arg(m, 2));
	if (t->current && str_to_u64(marker_arg(m, 1), &attempt) && attempt < 1000)
		run_progress(t->link->run, t->current)->job.attempt = (unsigned)attempt;
}

static void
on_jobend(struct request *t, const struct marker *m)
{
	uint64_t code;

	t->job_code = str_to_u64(marker_arg(m, 1), &code) && code < 256 ? (int)code : JOB_DIED;
	vec_push(&t->link->ended, xstrdup(marker_arg(m, 0)));
	task_applied(t->link->run, t->tasks.at[0], t->job_code);
}

/* Its folder is not there: the node was started anew since. The check will tell. */
static void
on_jobgone(struct request *t, const struct marker *m)
{
	(void)m;
	t->job_code = JOB_MISSING;
	task_applied(t->link->run, t->tasks.at[0], JOB_MISSING);
}

/* Whose job this is; NULL = of no task of this node in this plan. */
static struct task *
request_job_owner(const struct request *t, const char *name)
{
	struct run *r = t->link->run;
	struct task **task;

	vec_each(task, &r->plan->tasks) {
		char own[JOB_NAME_SIZE];

		if (!task_may_run_on(*task, t->link->node))
			continue;
		compose_job_name(r->plan, *task, (*task)->undo ? VERB_UNDO : VERB_APPLY, own);
		if (!strcmp(name, own))
			return *task;
	}
	return NULL;
}

/* A job that an earlier console began: while it runs it is followed, never begun again. What it
 * has ended with does not matter, since the checks that come next tell what holds. One that this
 * console has begun meanwhile is in good hands. */
static void
on_left(struct request *t, const struct marker *m)
{
	const char *name = marker_arg(m, 0);
	struct task *task = request_job_owner(t, name);
	struct progress *p = task ? run_progress(t->link->run, task) : NULL;

	if (p && p->job.attempt)
		return;
	if (strcmp(marker_arg(m, 1), "running") != 0) {
		vec_push(&t->link->ended, xstrdup(name));
	} else if (p && task_turn(t->link->run, task, TURN_FOUND)) {
		p->job.inherited = true;
		if (place_floats(t->link->run, task))
			place_on(t->link->run, task, t->link->node);
		lock_seize(t->link->run, task);
	}
}

static void
on_busy(struct request *t, const struct marker *m)
{
	struct err e = { 0 };

	err_set(&e, E_BUSY, _("%s: another console is changing this cluster: %s"),
		t->link->node ? t->link->node->name : _("console"), marker_arg(m, 0));
	err_hint(&e, _("Wait for its end. If it died, its lease runs out in %s s."), marker_arg(m, 1));
	run_fatal(t->link->run, &e);
}

static void
on_lost(struct request *t, const struct marker *m)
{
	struct err e = { 0 };

	err_set(&e, E_BUSY, _("%s: the lease of this console was lost (holder now: %s)"),
		t->link->node ? t->link->node->name : _("console"),
		*marker_arg(m, 0) ? marker_arg(m, 0) : "-");
	err_hint(&e, _("Make sure that no other console works on the cluster, and run again."));
	run_fatal(t->link->run, &e);
}

static const struct {
	const char *kind;
	void (*fn)(struct request *t, const struct marker *m);
} request_markers[] = {
	{ "begin", on_begin },	     { "end", on_end },	      { "value", on_value },
	{ "progress", on_progress }, { "reason", on_reason }, { "warn", on_warn },
	{ "hint", on_hint },	     { "reboot", on_reboot }, { "boot", on_boot },
	{ "job", on_job },	     { "jobend", on_jobend }, { "jobgone", on_jobgone },
	{ "left", on_left },	     { "busy", on_busy },     { "lost", on_lost },
	{ "member", on_claim },	     { "owner", on_claim },   { "agent", on_agent },
};

static const struct {
	const char *kind;
	enum event_type type;
} kept_markers[] = {
	{ "value", EV_VALUE }, { "reason", EV_REASON }, { "warn", EV_WARN }, { "hint", EV_HINT },
};

/* true when the line is kept for later. */
static bool
request_keep(struct request *t, const struct marker *m)
{
	for (size_t i = 0; i < sizeof kept_markers / sizeof *kept_markers; i++)
		if (t->buffer && m->nargs && !strcmp(kept_markers[i].kind, m->kind)) {
			answer_hold(t->buffer, kept_markers[i].type, (const char *const *)m->args,
				    m->nargs);
			return true;
		}
	return false;
}

void
request_marker(void *ctx, const struct marker *m)
{
	struct request *t = ctx;

	if (request_keep(t, m))
		return;
	for (size_t i = 0; i < sizeof request_markers / sizeof *request_markers; i++)
		if (!strcmp(request_markers[i].kind, m->kind)) {
			request_markers[i].fn(t, m);
			return;
		}
}

void
request_printed(void *ctx, int stream, const char *text, size_t n)
{
	struct request *t = ctx;
	CLEAN_STR kept = STR_INIT(n + 1);

	if (t->current && t->buffer) {
		str_addn(&kept, text, n);
		answer_hold(t->buffer, EV_OUTPUT, (const char *const[]){ str_text(&kept) }, 1);
	} else if (t->current) {
		run_output(t->link->run, t->current, t->link->node, stream, text, n);
	}
}

void
request_out(void *ctx, int stream, const char *data, size_t n)
{
	struct request *t = ctx;

	if (!t->link->run->ended)
		remote_feed(&t->remote, stream, data, n);
}

/* ---- its end ---- */

/* Checks that were sent but not answered. After a loss they are asked again for as long as the link is
 * tried; only one that the node had begun is asked just once more, as it may be what breaks the link. */
static void
request_unanswered(struct request *t, int status, const struct err *err)
{
	struct run *r = t->link->run;
	struct err e = *err;
	/* A restart or a new connection cut it off: that is no fault of the check. */
	bool ours = link_is_restarting(t->link) || err->code == E_CANCELLED;

	if (!e.code) {
		err_set(&e, E_REMOTE, _("the node ended the script with code %d before the answer"),
			status);
		err_hint(&e, _("Look at the output; a shell start-up file on the node may interfere."));
	}
	for (size_t i = t->begun; i < t->tasks.n; i++) {
		struct task *task = t->tasks.at[i];
		struct progress *p = run_progress(r, task);
		struct answer *a = place_answer(r, task, t->link->node);

		if (a && t->kind == REQUEST_CHECK) {
			place_unanswered(r, task, a);
			continue;
		}
		if (place_floats(r, task) || (p->stage != STAGE_CHECKING && p->stage != STAGE_VERIFYING))
			continue;
		if (link_is_lost(t->link) && (ours || !p->check.retried)) {
			p->check.retried |= task == t->current && !ours;
			task_turn(r, task, TURN_CUT);
		} else {
			task_fail(r, task, TASK_UNKNOWN, &e);
		}
	}
}

static void
request_guards_ended(struct request *t)
{
	struct guard *g;

	t->link->guarding = false;
	vec_each(g, &t->guards)
		if (!g->answered)
			guard_unanswered(t->link->run, g, t->link, NULL);
}

static void
request_job_ended(struct request *t, const struct err *err)
{
	struct run *r = t->link->run;
	struct task *task = t->tasks.at[0];
	struct progress *p = run_progress(r, task);
	struct err e = *err;

	if (t->job_code != JOB_NONE) {
		/* The verify that travelled along was cut off: it is simply asked again. */
		if (p->stage == STAGE_VERIFYING)
			task_turn(r, task, TURN_CUT);
		return;
	}
	if (link_is_lost(t->link)) {
		task_turn(r, task, TURN_CUT);
		p->job.bytes += t->job_from ? t->remote.reader.whole - t->job_from : 0;
		return;
	}
	if (!e.code) {
		err_set(&e, E_REMOTE, _("the job could not be started on the node"));
		err_hint(&e, _("/run of the node may be full or read-only."));
	}
	task_fail(r, task, TASK_FAILED, &e);
}

static bool
request_is_job(const struct request *t)
{
	return t->kind == REQUEST_JOB || t->kind == REQUEST_ATTACH;
}

void
request_done(void *ctx, int status, const struct err *err)
{
	struct request *t = ctx;
	struct link *l = t->link;
	struct run *r = l->run;

	if (r->ended) { /* all was told: what still runs there goes on */
		request_free(t);
		return;
	}
	/* Half a line comes again, whole, when the job is attached to. */
	if (!err->code || !request_is_job(t))
		marker_end(&t->remote.reader);
	remote_flush(&t->remote);
	if (err->code) {
		link_broke(l, err);
	} else {
		remote_cleared(&t->remote);
		link_answered(l, status);
	}
	if (request_is_job(t))
		request_job_ended(t, err);
	else if (t->kind == REQUEST_GUARD)
		request_guards_ended(t);
	else if (t->kind == REQUEST_CONFIRM && !t->answered)
		task_turn(r, t->tasks.at[0], TURN_CUT);
	else if (t->kind == REQUEST_CHECK && t->answered < t->tasks.n)
		request_unanswered(t, status, err);
	request_free(t);
	schedule_later(r);
}
