/* What comes back from a node: lines understood, and the end of a script turned into the answers
 * that the run waits for. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/model/fence.h"
#include "engine/plan/marker-args.h"
#include "engine/run/admission.h"
#include "engine/run/answer.h"
#include "engine/run/gate.h"
#include "engine/run/guard.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"
#include "engine/run/ranlog.h"
#include "engine/run/reply.h"
#include "engine/run/uploadrun.h"

enum { LOGIN_USUAL_MS = 5000 };

/* ---- what comes back ---- */

/* The position of the task that is asked now: answers come in the order of the questions. */
static size_t
request_position(const struct request *req, const char *index)
{
	uint64_t i;

	if (req->begun >= req->tasks.n || !str_to_u64(index, &i) ||
	    req->tasks.at[req->begun]->index != i)
		return SIZE_MAX;
	return req->begun;
}

/* What is said of a task that floats is kept, and told on once it is known to count. */
static void
request_buffer(struct request *req)
{
	struct run *r = req->link->run;

	answer_clear(&req->own_answer);
	req->buffer = NULL;
	if (!place_floats(r, req->current))
		return;
	if (req->kind == REQUEST_CHECK)
		req->buffer = place_answer(r, req->current, req->link->node);
	if (!req->buffer)
		req->buffer = &req->own_answer;
}

/* A person may take minutes at the login's prompts. The node's clock would seem that far ahead. */
static bool
request_is_stale(const struct request *req, const struct task *task)
{
	const struct use *u;

	if (req->kind != REQUEST_CHECK || !req->held_up)
		return false;
	vec_each(u, &task->step->uses)
		if (!strcmp(u->id, "task.now"))
			return true;
	return false;
}

static void
on_begin(struct request *req, const struct marker *m)
{
	size_t i = request_position(req, marker_arg(m, ARG_BEGIN_TASK));

	remote_flush(&req->remote);
	req->current = NULL;
	if (req->login_ms)
		req->held_up = loop_now_ms(req->link->run->loop) - req->login_ms > LOGIN_USUAL_MS;
	req->login_ms = 0;
	if (i == SIZE_MAX || request_is_stale(req, req->tasks.at[i]))
		return;
	req->current = req->tasks.at[i];
	request_buffer(req);
	if (req->buffer)
		return;
	free(req->current->reason);
	req->current->reason = NULL;
}

/* Everybody who waits for this answer. */
static void
guards_answered(struct request *req, struct task *task, bool as_guard, const char *code)
{
	struct run *r = req->link->run;
	struct guard *g;

	req->own_answer.answered = true;
	req->own_answer.code = check_code(code);
	/* A guard that floats proves nothing on a node that may not be the right one. */
	if (!as_guard && place_floats(r, task) && place_rank(task->step, &req->own_answer))
		answer_replay(r, task, &req->own_answer);
	vec_each(g, &req->guards)
		if (g->task == task && (g->task != g->owner) == as_guard && !g->answered)
			guard_answered(r, g, req->link->node, &req->own_answer);
}

/* The check after an apply: if its node is no longer the right one, all are asked. */
static void
verify_answered(struct request *req, struct task *task, const char *code)
{
	struct run *r = req->link->run;

	req->own_answer.answered = true;
	if (!place_floats(r, task)) {
		task_answered(r, task, code);
		return;
	}
	if (place_rank(task->step, &req->own_answer)) {
		answer_replay(r, task, &req->own_answer);
		task_answered(r, task, code);
		return;
	}
	task_turn(r, task, TURN_CUT);
	schedule_later(r);
}

static void
on_end(struct request *req, const struct marker *m)
{
	size_t i = request_position(req, marker_arg(m, ARG_END_TASK));
	const char *code = marker_arg(m, ARG_END_CODE);
	struct answer *a;

	remote_flush(&req->remote);
	req->current = NULL;
	if (i == SIZE_MAX)
		return;
	req->begun = i + 1;
	req->answered++;
	req->buffer = NULL;
	if (request_is_stale(req, req->tasks.at[i])) {
		task_turn(req->link->run, req->tasks.at[i], TURN_CUT);
		schedule_later(req->link->run);
		return;
	}
	a = place_answer(req->link->run, req->tasks.at[i], req->link->node);
	if (req->kind == REQUEST_CONFIRM)
		task_confirmed(req->link->run, req->tasks.at[i], code);
	else if (req->kind == REQUEST_GUARD)
		guards_answered(req, req->tasks.at[i], req->as_guard.at[i], code);
	else if (req->kind == REQUEST_CHECK && a)
		place_answered(req->link->run, req->tasks.at[i], a, code);
	else
		verify_answered(req, req->tasks.at[i], code);
}

static void
on_value(struct request *req, const struct marker *m)
{
	if (req->current)
		run_value(req->link->run, req->current, marker_arg(m, ARG_VALUE_NAME),
			  marker_arg(m, ARG_VALUE_TEXT));
}

static void
fence_mistake(void *run, int line, const struct err *err)
{
	(void)line;
	run_fatal(run, err);
}

/* The metadata of a fence agent: now the cluster file can be held against it. */
static void
on_agent(struct request *req, const struct marker *m)
{
	struct run *r = req->link->run;
	const struct model *model = r->plan->model;
	const struct fence *f;
	struct err err = { 0 };

	vec_each(f, &model->fences) {
		if (strcmp(f->agent, marker_arg(m, ARG_AGENT_NAME)) != 0)
			continue;
		if (agent_keep(f->agent, marker_arg(m, ARG_AGENT_METADATA), &err))
			run_error(r, NULL, &err);
		fences_check(model, &(struct notes){ .fn = fence_mistake, .ctx = r, .path = model->path });
		return;
	}
}

static void
on_claim(struct request *req, const struct marker *m)
{
	if (req->current)
		answer_claim(req->buffer ? req->buffer : &req->own_answer, m->kind,
			     marker_arg(m, ARG_CLAIM_ANSWER));
}

static void
on_progress(struct request *req, const struct marker *m)
{
	uint64_t done, total;

	if (req->current && str_to_u64(marker_arg(m, ARG_PROGRESS_DONE), &done) &&
	    str_to_u64(marker_arg(m, ARG_PROGRESS_TOTAL), &total))
		run_report_progress(req->link->run, req->current, done, total,
				    !strcmp(marker_arg(m, ARG_PROGRESS_UNIT), "bytes"));
}

static void
on_takes(struct request *req, const struct marker *m)
{
	enum { ARG_SECONDS, DAY_S = 24 * 3600 };
	uint64_t seconds;

	if (req->current && str_to_u64(marker_arg(m, ARG_SECONDS), &seconds) && seconds <= DAY_S)
		req->current->takes_s = (int)seconds;
}

static void
request_reason(struct request *req, const struct marker *m, enum event_type type)
{
	if (req->current && m->nargs)
		run_reason(req->link->run, req->current, type, m->args[ARG_MESSAGE_ID],
			   (const char *const *)m->args + ARG_MESSAGE_ARGS,
			   m->nargs - ARG_MESSAGE_ARGS);
}

static void
on_reason(struct request *req, const struct marker *m)
{
	request_reason(req, m, EV_REASON);
}

/* A test that looks at what this very run may still make would warn of its absence. */
static bool
request_is_early(const struct request *req)
{
	const struct task *task = req->current;

	return task && req->kind == REQUEST_CHECK && task->state == TASK_CHECKING && !req->buffer &&
	       task->step->risk == RISK_READ_ONLY && task->after.n &&
	       (run_progress(req->link->run, task)->check.missing & MISSING_NEEDS);
}

static void
on_warn(struct request *req, const struct marker *m)
{
	if (request_is_early(req))
		answer_hold(&run_progress(req->link->run, req->current)->check.warnings, EV_WARN,
			    (const char *const *)m->args, m->nargs);
	else
		request_reason(req, m, EV_WARN);
}

static void
on_hint(struct request *req, const struct marker *m)
{
	request_reason(req, m, EV_HINT);
}

static void
on_row(struct request *req, const struct marker *m)
{
	if (req->current && m->nargs)
		run_row(req->link->run, req->current, req->link->node, m->args, m->nargs);
}

static void
on_reboot(struct request *req, const struct marker *m)
{
	if (!req->current)
		return;
	struct job *job = &run_progress(req->link->run, req->current)->job;

	job->reboots = true;
	for (size_t i = 0; i < m->nargs; i++) {
		job->member |= !strcmp(m->args[i], "member");
		job->serves |= !strcmp(m->args[i], "storage");
	}
}

static bool
request_is_job(const struct request *req)
{
	return req->kind == REQUEST_JOB || req->kind == REQUEST_ATTACH;
}

static void
on_stops(struct request *req, const struct marker *m)
{
	if (request_is_job(req) && req->job_code == JOB_NONE)
		gate_refused(req->link->run, req->tasks.at[0], m);
}

/* The job runs once more, with the domain's password. */
static void
on_denied(struct request *req, const struct marker *m)
{
	struct run *r = req->link->run;
	const struct model *model = r->plan->model;

	(void)m;
	if (!request_is_job(req) || req->job_code != JOB_NONE || task_logs_on(req->tasks.at[0]) ||
	    !req->tasks.at[0]->step->net_retry || !model->domain.name[0])
		return;
	req->tasks.at[0]->needs_logon = true;
	run_progress(r, req->tasks.at[0])->job.refused = true;
}

static void
on_untried(struct request *req, const struct marker *m)
{
	if (!request_is_job(req))
		return;
	struct job *job = &run_progress(req->link->run, req->tasks.at[0])->job;

	str_put(job->untried, sizeof job->untried, marker_arg(m, ARG_UNTRIED_PROGRAM));
}

static void
on_yields(struct request *req, const struct marker *m)
{
	struct run *r = req->link->run;

	if (!request_is_job(req))
		return;
	run_progress(r, req->tasks.at[0])->job.yields =
		!strcmp(marker_arg(m, ARG_YIELDS_ANSWER), "yes");
	schedule_later(r);
}

static void
on_cancelled(struct request *req, const struct marker *m)
{
	(void)m;
	if (request_is_job(req))
		run_progress(req->link->run, req->tasks.at[0])->job.cancelled = true;
}

static void
on_boot(struct request *req, const struct marker *m)
{
	link_set_boot(req->link, marker_arg(m, ARG_BOOT_ID));
}

static void
on_job(struct request *req, const struct marker *m)
{
	uint64_t attempt;

	req->job_from = req->remote.reader.whole;
	str_put(req->remote.reader.nonces[1], sizeof req->remote.reader.nonces[1],
		marker_arg(m, ARG_JOB_NONCE));
	if (req->current && str_to_u64(marker_arg(m, ARG_JOB_ATTEMPT), &attempt) && attempt < 1000)
		run_progress(req->link->run, req->current)->job.attempt = (unsigned)attempt;
}

static void
on_jobend(struct request *req, const struct marker *m)
{
	uint64_t code;

	req->job_code = str_to_u64(marker_arg(m, ARG_JOBEND_CODE), &code) && code < 256 ? (int)code
											: JOB_DIED;
	vec_push(&req->link->ended, xstrdup(marker_arg(m, ARG_JOBEND_NAME)));
	task_applied(req->link->run, req->tasks.at[0], req->job_code);
}

/* Its folder is not there: the node was started anew since. The check will tell. */
static void
on_jobgone(struct request *req, const struct marker *m)
{
	(void)m;
	req->job_code = JOB_MISSING;
	task_applied(req->link->run, req->tasks.at[0], JOB_MISSING);
}

/* Whose job this is; NULL = of no task of this node in this plan. */
static struct task *
request_job_owner(const struct request *req, const char *name)
{
	struct run *r = req->link->run;
	struct task **task;

	vec_each(task, &r->plan->tasks) {
		char own[JOB_NAME_SIZE];

		if (!task_may_run_on(*task, req->link->node))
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
on_left(struct request *req, const struct marker *m)
{
	const char *name = marker_arg(m, ARG_LEFT_JOB);
	struct task *task = request_job_owner(req, name);
	struct progress *p = task ? run_progress(req->link->run, task) : NULL;

	if (p && p->job.attempt)
		return;
	if (strcmp(marker_arg(m, ARG_LEFT_STATE), "running") != 0) {
		vec_push(&req->link->ended, xstrdup(name));
	} else if (p && task_turn(req->link->run, task, TURN_FOUND)) {
		p->job.inherited = req->link->run->job_found = true;
		if (place_floats(req->link->run, task))
			place_on(req->link->run, task, req->link->node);
		lock_seize(req->link->run, task);
	}
}

static void
on_busy(struct request *req, const struct marker *m)
{
	struct err e = { 0 };

	if (req->link->run->lending.state >= LENDING_ASKED) {
		req->link->run->lending.state = LENDING_REFUSED;
		return;
	}
	err_set(&e, E_BUSY, _("%s: another bascule session is changing this cluster: %s"),
		req->link->node ? req->link->node->name : _("admin host"),
		marker_arg(m, ARG_LEASE_HOLDER));
	err_hint(&e, _("Wait for it to finish, or quit it with Ctrl-C twice. Once it has ended, "
		       "its lease expires within %s s."),
		 marker_arg(m, ARG_LEASE_SECONDS));
	run_fatal(req->link->run, &e);
}

static void
on_lost(struct request *req, const struct marker *m)
{
	struct err e = { 0 };

	err_set(&e, E_BUSY, _("%s: this bascule session lost its lease (now held by: %s)"),
		req->link->node ? req->link->node->name : _("admin host"),
		*marker_arg(m, ARG_LEASE_HOLDER) ? marker_arg(m, ARG_LEASE_HOLDER) : "-");
	err_hint(&e, _("Make sure that no other bascule session is working on the cluster, then "
		       "run again."));
	run_fatal(req->link->run, &e);
}

int
run_ended_by(struct err *err, const char *key, const char *owner, const char *command)
{
	if (!strcmp(key, "shutdown")) {
		err_set(err, E_ENDED, _("a shutdown from %s has ended this command"), owner);
		err_hint(err, _("Once the cluster runs again, repeat the command."));
		return E_ENDED;
	}
	err_set(err, E_ENDED, _("this command was finished, given up or replaced meanwhile, by "
				"'bascule %s' on %s"), command, owner);
	err_hint(err, _("'bascule status' names each unfinished command."));
	return E_ENDED;
}

static void
on_ended(struct request *req, const struct marker *m)
{
	CLEAN_STR owner = STR_INIT(HOST_SIZE), command = STR_INIT(PATH_SIZE);
	struct err e = { 0 };

	text_clean(&owner, marker_arg(m, ARG_ENDED_OWNER), strlen(marker_arg(m, ARG_ENDED_OWNER)),
		   false);
	text_clean(&command, marker_arg(m, ARG_ENDED_COMMAND),
		   strlen(marker_arg(m, ARG_ENDED_COMMAND)), false);
	run_ended_by(&e, marker_arg(m, ARG_ENDED_KEY), str_text(&owner), str_text(&command));
	run_fatal(req->link->run, &e);
}

static const struct {
	const char *kind;
	void (*fn)(struct request *req, const struct marker *m);
} request_markers[] = {
	{ "begin", on_begin },	     { "end", on_end },	      { "value", on_value },
	{ "progress", on_progress }, { "reason", on_reason }, { "warn", on_warn },
	{ "hint", on_hint },	     { "reboot", on_reboot }, { "boot", on_boot },
	{ "job", on_job },	     { "jobend", on_jobend }, { "jobgone", on_jobgone },
	{ "left", on_left },	     { "busy", on_busy },     { "lost", on_lost },
	{ "member", on_claim },	     { "owner", on_claim },   { "agent", on_agent },
	{ "ran", ranlog_marker },    { "diff", ranlog_marker },
	{ "stops", on_stops },	     { "untried", on_untried },
	{ "denied", on_denied },
	{ "row", on_row },	     { "applied", admission_applied },
	{ "obstacle", admission_obstacle }, { "drained", admission_obstacle },
	{ "halted", admission_obstacle },   { "upload", upload_marker },
	{ "yields", on_yields },     { "cancelled", on_cancelled },
	{ "ended", on_ended },	     { "takes", on_takes },
};

static const struct {
	const char *kind;
	enum event_type type;
} kept_markers[] = {
	{ "value", EV_VALUE }, { "reason", EV_REASON }, { "warn", EV_WARN }, { "hint", EV_HINT },
	{ "row", EV_ROW },
};

/* true when the line is kept for later. */
static bool
request_keep(struct request *req, const struct marker *m)
{
	for (size_t i = 0; i < sizeof kept_markers / sizeof *kept_markers; i++)
		if (req->buffer && m->nargs && !strcmp(kept_markers[i].kind, m->kind)) {
			answer_hold(req->buffer, kept_markers[i].type, (const char *const *)m->args,
				    m->nargs);
			return true;
		}
	return false;
}

void
request_marker(void *ctx, const struct marker *m)
{
	struct request *req = ctx;

	if (request_keep(req, m))
		return;
	for (size_t i = 0; i < sizeof request_markers / sizeof *request_markers; i++)
		if (!strcmp(request_markers[i].kind, m->kind)) {
			request_markers[i].fn(req, m);
			return;
		}
}

void
request_printed(void *ctx, int stream, const char *text, size_t n)
{
	struct request *req = ctx;
	CLEAN_STR kept = STR_INIT(n + 1);

	if (req->current && req->buffer) {
		str_addn(&kept, text, n);
		answer_hold(req->buffer, EV_OUTPUT, (const char *const[]){ str_text(&kept) }, 1);
	} else if (req->current) {
		run_output(req->link->run, req->current, req->link->node, stream, text, n);
	}
}

void
request_out(void *ctx, int stream, const char *data, size_t n)
{
	struct request *req = ctx;

	if (!req->link->run->ended)
		remote_feed(&req->remote, stream, data, n);
}

/* ---- its end ---- */

void
request_free(struct request *req)
{
	struct request **p;

	for (p = &req->link->run->requests; *p; p = &(*p)->next)
		if (*p == req) {
			*p = req->next;
			break;
		}
	req->link->requests--;
	vec_free(&req->tasks);
	vec_free(&req->as_guard);
	vec_free(&req->guards);
	answer_clear(&req->own_answer);
	remote_done(&req->remote);
	str_done(&req->cancelled);
	free(req);
}

/* Checks that were sent but not answered. After a loss they are asked again for as long as the link is
 * tried; only one that the node had begun is asked just once more, as it may be what breaks the link. */
static void
request_unanswered(struct request *req, int status, const struct err *err)
{
	struct run *r = req->link->run;
	struct err e = *err;
	/* A restart or a new connection cut it off: that is no fault of the check. */
	bool ours = link_is_restarting(req->link) || err->code == E_CANCELLED;

	if (!e.code) {
		err_set(&e, E_REMOTE, _("the script exited with code %d before reporting a result"),
			status);
		err_hint(&e, _("Read the output. A shell startup file on the node may be "
			       "interfering."));
	}
	for (size_t i = req->begun; i < req->tasks.n; i++) {
		struct task *task = req->tasks.at[i];
		struct progress *p = run_progress(r, task);
		struct answer *a = place_answer(r, task, req->link->node);

		if (a && req->kind == REQUEST_CHECK) {
			place_unanswered(r, task, a);
			continue;
		}
		if (place_floats(r, task) || (p->stage != STAGE_CHECKING && p->stage != STAGE_VERIFYING))
			continue;
		bool suspect = task == req->current && !ours;

		if (link_is_lost(req->link) && !(suspect && p->check.retried)) {
			p->check.retried |= suspect;
			task_turn(r, task, TURN_CUT);
		} else {
			task_fail(r, task, TASK_UNKNOWN, &e);
		}
	}
}

static void
request_guards_ended(struct request *req)
{
	struct guard *g;

	req->link->guarding = false;
	vec_each(g, &req->guards)
		if (!g->answered)
			guard_unanswered(req->link->run, g, req->link, NULL);
}

static void
request_job_ended(struct request *req, const struct err *err)
{
	struct run *r = req->link->run;
	struct task *task = req->tasks.at[0];
	struct progress *p = run_progress(r, task);
	struct err e = *err;

	if (req->job_code != JOB_NONE) {
		/* The verify that travelled along was cut off: it is simply asked again. */
		if (p->stage == STAGE_VERIFYING)
			task_turn(r, task, TURN_CUT);
		return;
	}
	if (link_is_lost(req->link)) {
		task_turn(r, task, TURN_CUT);
		p->job.bytes += req->job_from ? req->remote.reader.whole - req->job_from : 0;
		return;
	}
	if (!e.code && r->fatal.code == E_ENDED) {
		e = r->fatal;
	} else if (!e.code) {
		err_set(&e, E_REMOTE, _("the job could not be started on the node"));
		err_hint(&e, _("Check whether the node's /run (Windows: system drive) is full or "
			       "read-only."));
	}
	link_hint_rollback(req->link, task, &e);
	task_fail(r, task, TASK_FAILED, &e);
}

void
request_done(void *ctx, int status, const struct err *err)
{
	struct request *req = ctx;
	struct link *l = req->link;
	struct run *r = l->run;

	if (r->ended) { /* all was told: what still runs there goes on */
		request_free(req);
		return;
	}
	/* Half a line comes again, whole, when the job is attached to. */
	if (!err->code || !request_is_job(req))
		marker_end(&req->remote.reader);
	remote_flush(&req->remote);
	if (err->code) {
		link_broke(l, err);
	} else {
		remote_cleared(&req->remote);
		link_answered(l, status);
	}
	if (request_is_job(req))
		request_job_ended(req, err);
	else if (req->kind == REQUEST_GUARD)
		request_guards_ended(req);
	else if (req->kind == REQUEST_CONFIRM && !req->answered)
		task_turn(r, req->tasks.at[0], TURN_CUT);
	else if (req->kind == REQUEST_CHECK && req->answered < req->tasks.n)
		request_unanswered(req, status, err);
	request_free(req);
	schedule_later(r);
}
