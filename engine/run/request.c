/* One script on its way to one node: composed and sent. What comes back: reply.c. */
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "engine/plan/limit.h"
#include "engine/run/admission.h"
#include "engine/run/gate.h"
#include "engine/run/guard.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"
#include "engine/run/reply.h"
#include "engine/run/request.h"
#include "engine/run/restart.h"
#include "engine/run/runsecret.h"

static struct request *
request_new(struct link *l, enum request_kind kind, enum verb verb)
{
	struct request *req = xcalloc(1, sizeof *req);

	req->link = l;
	req->kind = kind;
	req->verb = verb;
	req->job_code = JOB_NONE;
	req->cancelled = STR_INIT(SCRIPT_MAX);
	l->run->compose.now_s = time(NULL);
	req->login_ms = l->contact == CONTACT_NEW ? loop_now_ms(l->run->loop) : 0;
	remote_init(&req->remote, &l->ended, request_marker, request_printed, req);
	req->next = l->run->requests;
	l->run->requests = req;
	l->requests++;
	return req;
}

/* ---- sending ---- */

/* Other commands may have jobs on the node too. */
static void
own_jobs_add(struct str *out, const struct link *l)
{
	char name[JOB_NAME_SIZE];
	struct task **t;

	vec_each(t, &l->run->holders) {
		if ((*t)->node != l->node)
			continue;
		compose_job_name(l->run->plan, *t, (*t)->undo ? VERB_UNDO : VERB_APPLY, name);
		str_addf(out, "%s ", name);
	}
}

static struct compose_head
request_head_for(struct request *req, enum lease lease)
{
	struct link *l = req->link;
	bool lent = l->run->lending.state != LENDING_NONE;
	struct compose_head head = remote_head(
		&req->remote,
		&(struct remote_lease){ lease, l->run->opts.lease && l->node && !lent, l->leased });

	/* A command of this admin host that has waited for its turn could take it over. */
	if ((head.lease == LEASE_TAKE || head.lease == LEASE_RENEW) && l->run->opts.seize_lease)
		head.lease = LEASE_SEIZE;
	else if (head.lease == LEASE_TAKE && l->run->opts.shares_lease)
		head.lease = LEASE_SHARE;
	/* An apply that fails without a change leaves no entry. */
	if ((req->kind == REQUEST_JOB || (l->run->closing && l->run->applied)) && !lent &&
	    admission_owes_history(l)) {
		head.history = str_text(&l->run->history_text);
		l->history_serial = l->run->history.entries.at[0].serial;
	}
	if (l->node && (l->node->roles & ROLE_HYPERVISOR)) {
		head.intent = l->run->opts.intent;
		head.follows = req->kind == REQUEST_JOB ? l->run->opts.follows : NULL;
		head.settles_intents = l->run->applied_all;
	}
	if (l->run->cancelling)
		own_jobs_add(&req->cancelled, l);
	head.cancelled = req->cancelled.s;
	head.list_jobs = l->contact == CONTACT_NEW && l->requests == 1;
	return head;
}

static void
request_exec(struct request *req, const struct secret_value *secrets, size_t nsecrets,
	     int64_t limit_ms)
{
	struct exec_req exec = {
		.verb = req->verb,
		.tasks = req->tasks.at,
		.ntasks = req->tasks.n,
		.applying = req->link->run->opts.mode == MODE_APPLY,
		.secrets = secrets,
		.nsecrets = nsecrets,
		.deadline_ms = limit_ms,
		.on_out = request_out,
		.on_done = request_done,
		.ctx = req,
	};

	/* not those of which there are as many as there is time */
	req->link->run->round_trips += req->kind != REQUEST_HEAD && req->kind != REQUEST_REBOOT;
	req->link->sent_ms = loop_now_ms(req->link->run->loop);
	remote_send(&req->remote, req->link->transport, &exec);
}

/* A script that could not be composed fails what it was for, without a journey. */
static void
request_refuse(struct request *req, const struct err *err)
{
	struct run *r = req->link->run;
	struct guard *g;

	for (size_t i = 0; i < req->tasks.n && req->kind != REQUEST_GUARD; i++) {
		struct task *task = req->tasks.at[i];
		struct answer *a =
			req->kind == REQUEST_CHECK ? place_answer(r, task, req->link->node) : NULL;

		if (a)
			place_unanswered(r, task, a);
		else
			task_fail(r, task, TASK_FAILED, err);
	}
	if (req->kind == REQUEST_GUARD)
		req->link->guarding = false;
	vec_each(g, &req->guards)
		guard_unanswered(r, g, req->link, err);
	request_free(req);
}

static void
request_add(struct request *req, struct task *task, bool as_guard)
{
	vec_push(&req->tasks, task);
	vec_push(&req->as_guard, as_guard);
}

static void request_checks_send(struct request *req);

/* Checks that do not fit into one script travel in two, or in as many as it takes. */
static void
request_split(struct request *req)
{
	struct link *l = req->link;
	struct task **tasks = req->tasks.at;
	size_t bounds[] = { 0, req->tasks.n / 2, req->tasks.n };

	req->tasks.at = NULL;
	request_free(req);
	for (size_t half = 0; half < 2; half++) {
		req = request_new(l, REQUEST_CHECK, VERB_CHECK);
		for (size_t i = bounds[half]; i < bounds[half + 1]; i++)
			request_add(req, tasks[i], false);
		request_checks_send(req);
	}
	free(tasks);
}

static bool
request_needs_secret(const struct request *req, const char *wanted)
{
	CLEAN_STR name = STR_INIT(256);
	struct task **t;

	vec_each(t, &req->tasks)
		for (size_t i = 0; task_secret(req->link->run->plan->model, *t, i, &name); i++)
			if (!(*t)->undo && !strcmp(str_text(&name), wanted))
				return true;
	return false;
}

/* A CHAP password that was given beforehand goes along, so that a check notices a new one. */
static void
request_checks_exec(struct request *req, int64_t limit_ms)
{
	struct run *r = req->link->run;
	const struct model *m = r->plan->model;
	VEC(struct secret_value) secrets = { 0 };
	const struct target *t;

	vec_each(t, &m->targets) {
		if (!*t->chap_user)
			continue;
		CLEANUP(freep) char *name = xasprintf("chap.%s", t->name);
		bool needed = request_needs_secret(req, name);
		const char *value = needed ? runsecret_find(r, name) : NULL;

		if (value)
			vec_push(&secrets, ((struct secret_value){ xstrdup(name), value }));
	}
	request_exec(req, secrets.at, secrets.n, limit_ms);
	for (size_t i = 0; i < secrets.n; i++)
		free((char *)secrets.at[i].name);
	vec_free(&secrets);
}

/* Composes for this node what floats, and sends it. */
static void
request_checks_send(struct request *req)
{
	struct link *l = req->link;
	struct compose_head head = request_head_for(req, LEASE_NONE);
	const struct node **was = xcalloc(req->tasks.n + 1, sizeof *was);
	int64_t limit_ms = 60 * 1000; /* the node's clock may end a check up to 30 s late */
	struct err err = { 0 };
	int code;

	/* A guard speaks of the moment before a change, so it always asks for itself. */
	head.share_reads = req->kind == REQUEST_CHECK && req->tasks.n > 1;
	for (size_t i = 0; i < req->tasks.n; i++) {
		was[i] = req->tasks.at[i]->node;
		limit_ms += req->tasks.at[i]->step->check_limit_s * 1000;
	}
	for (size_t i = 0; i < req->tasks.n; i++)
		if (place_floats(l->run, req->tasks.at[i]))
			req->tasks.at[i]->node = l->node;
	code = compose_checks(&l->run->compose, &head, req->tasks.at, req->as_guard.at,
			      req->tasks.n, &req->remote.script, &err);
	for (size_t i = 0; i < req->tasks.n; i++)
		req->tasks.at[i]->node = was[i];
	free(was);
	if (code == -E2BIG && req->kind == REQUEST_CHECK && req->tasks.n > 1)
		request_split(req);
	else if (code)
		request_refuse(req, &err);
	else
		request_checks_exec(req, limit_ms);
}

void
request_check(struct link *l, struct task **tasks, size_t n)
{
	struct request *req = request_new(l, REQUEST_CHECK, VERB_CHECK);

	for (size_t i = 0; i < n; i++) {
		struct answer *a = place_answer(l->run, tasks[i], l->node);

		request_add(req, tasks[i], false);
		if (a)
			a->queued = false;
		else
			task_turn(l->run, tasks[i], TURN_ASKED);
	}
	request_checks_send(req);
}

static bool
request_asks(const struct request *req, const struct task *task, bool as_guard)
{
	for (size_t i = 0; i < req->tasks.n; i++)
		if (req->tasks.at[i] == task && req->as_guard.at[i] == as_guard)
			return true;
	return false;
}

void
request_guards(struct link *l)
{
	struct request *req = request_new(l, REQUEST_GUARD, VERB_CHECK);
	struct guard *g;

	l->guarding = true;
	vec_each(g, &l->guards) {
		bool as_guard = g->task != g->owner;

		vec_push(&req->guards, *g);
		if (!request_asks(req, g->task, as_guard))
			request_add(req, g->task, as_guard);
	}
	l->guards.n = 0;
	request_checks_send(req);
}

/* The secrets that the step names, as they were answered; the transport copies and wipes them. */
static size_t
request_secrets(struct run *r, const struct task *t, struct secret_value *out)
{
	CLEAN_STR name = STR_INIT(256);
	const struct secret_value *known;
	size_t n = 0;

	vec_each(known, &r->secrets)
		for (size_t i = 0; task_secret(r->plan->model, t, i, &name); i++)
			if (!strcmp(known->name, str_text(&name))) {
				out[n++] = *known;
				break;
			}
	return n;
}

void
request_job(struct link *l, struct task *task, enum verb verb)
{
	struct run *r = l->run;
	struct progress *p = run_progress(r, task);
	struct request *req = request_new(l, REQUEST_JOB, verb);
	struct compose_head head = request_head_for(req, LEASE_NONE);
	struct secret_value *secrets = xcalloc(r->secrets.n + 1, sizeof *secrets);
	struct err err = { 0 };
	/* What stops a reboot's verify is that the machine must come back first. */
	bool verify = !task_restarts(task) && !task_is_confirmed(task) && !p->restart;
	struct compose compose = r->compose;
	CLEAN_STR may_stop = STR_INIT(SCRIPT_MAX);
	size_t nsecrets;

	vec_push(&req->tasks, task);
	req->current = task;
	p->job = (struct job){ .attempt = p->job.attempt + 1, .vanished = p->job.vanished };
	/* Why it was to do is no reason for how it ends. */
	free(task->reason);
	task->reason = NULL;
	gate_may_stop(r, task, &may_stop);
	compose.may_stop = str_text(&may_stop);
	compose.instead = restart_script(r, task);
	nsecrets = request_secrets(r, task, secrets);
	if (compose_job(&compose, &head, task, verb, p->job.attempt,
			p->consent == CONSENT_BY_NAME, verify, &req->remote.script, &err)) {
		request_refuse(req, &err);
	} else {
		run_emit(r, &(struct event){ .type = EV_INTENT, .task = task, .node = l->node });
		request_exec(req, secrets, nsecrets,
			     (limit_seconds(task->step, l->run->plan->model) + 60) * 1000);
	}
	free(secrets);
}

void
request_attach(struct link *l, struct task *task, enum verb verb)
{
	struct run *r = l->run;
	struct request *req = request_new(l, REQUEST_ATTACH, verb);
	struct compose_head head = request_head_for(req, LEASE_NONE);
	struct err err = { 0 };

	vec_push(&req->tasks, task);
	req->current = task;
	if (compose_attach(&r->compose, &head, task, verb, run_progress(r, task)->job.bytes,
			   &req->remote.script, &err)) {
		request_refuse(req, &err);
		return;
	}
	request_exec(req, NULL, 0, (limit_seconds(task->step, l->run->plan->model) + 60) * 1000);
}

void
request_confirm(struct link *l, struct task *task)
{
	struct request *req = request_new(l, REQUEST_CONFIRM, VERB_CONFIRM);
	struct compose_head head = request_head_for(req, LEASE_NONE);
	struct err err = { 0 };

	request_add(req, task, false);
	if (compose_verb(&l->run->compose, &head, task, VERB_CONFIRM, &req->remote.script, &err))
		request_refuse(req, &err);
	else
		request_exec(req, NULL, 0, (task->step->check_limit_s + 10) * 1000);
}

void
request_head(struct link *l, enum lease lease)
{
	struct request *req = request_new(l, REQUEST_HEAD, VERB_CHECK);
	struct compose_head head = request_head_for(req, lease);
	struct err err = { 0 };

	if (compose_head_only(&l->run->compose, &head, &req->remote.script, &err))
		request_refuse(req, &err);
	else
		request_exec(req, NULL, 0, ANSWER_MS);
}

void
request_reboot(struct link *l)
{
	struct request *req = request_new(l, REQUEST_REBOOT, VERB_APPLY);
	struct compose_head head = request_head_for(req, LEASE_NONE);
	struct err err = { 0 };

	head.reboot_from = l->old_boot;
	if (compose_head_only(&l->run->compose, &head, &req->remote.script, &err)) {
		link_stays(l, &err);
		request_free(req);
	} else {
		request_exec(req, NULL, 0, link_look_limit(l));
	}
}
