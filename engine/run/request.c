/* One script on its way to one node: composed and sent. What comes back: reply.c. */
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "engine/run/runpriv.h"

struct request *
request_new(struct link *l, enum request_kind kind, enum verb verb)
{
	struct request *t = xcalloc(1, sizeof *t);

	t->link = l;
	t->kind = kind;
	t->verb = verb;
	t->job_code = JOB_NONE;
	l->run->compose.now_s = time(NULL);
	remote_init(&t->remote, &l->ended, request_marker, request_printed, t);
	t->next = l->run->requests;
	l->run->requests = t;
	l->requests++;
	return t;
}

void
request_free(struct request *t)
{
	struct request **p;

	for (p = &t->link->run->requests; *p; p = &(*p)->next)
		if (*p == t) {
			*p = t->next;
			break;
		}
	t->link->requests--;
	vec_free(&t->tasks);
	vec_free(&t->as_guard);
	vec_free(&t->guards);
	answer_clear(&t->own_answer);
	remote_done(&t->remote);
	free(t);
}

/* ---- sending ---- */

static struct compose_head
request_head_for(struct request *t, enum lease lease)
{
	struct link *l = t->link;
	struct compose_head head = remote_head(
		&t->remote, &(struct remote_lease){ lease, l->run->opts.lease && l->node, l->leased });

	head.list_jobs = l->contact == CONTACT_NEW && l->requests == 1;
	return head;
}

static void
request_exec(struct request *t, const struct secret_value *secrets, size_t nsecrets, int64_t limit_ms)
{
	struct exec_req req = {
		.verb = t->verb,
		.tasks = t->tasks.at,
		.ntasks = t->tasks.n,
		.secrets = secrets,
		.nsecrets = nsecrets,
		.deadline_ms = limit_ms,
		.on_out = request_out,
		.on_done = request_done,
		.ctx = t,
	};

	/* not those of which there are as many as there is time */
	t->link->run->round_trips += t->kind != REQUEST_HEAD && t->kind != REQUEST_REBOOT;
	t->link->sent_ms = loop_now_ms(t->link->run->loop);
	remote_send(&t->remote, t->link->transport, &req);
}

/* A script that could not be composed fails what it was for, without a journey. */
static void
request_refuse(struct request *t, const struct err *err)
{
	struct run *r = t->link->run;
	struct guard *g;

	for (size_t i = 0; i < t->tasks.n && t->kind != REQUEST_GUARD; i++) {
		struct task *task = t->tasks.at[i];
		struct answer *a = t->kind == REQUEST_CHECK ? place_answer(r, task, t->link->node) : NULL;

		if (a)
			place_unanswered(r, task, a);
		else
			task_fail(r, task, TASK_FAILED, err);
	}
	if (t->kind == REQUEST_GUARD)
		t->link->guarding = false;
	vec_each(g, &t->guards)
		guard_unanswered(r, g, t->link, err);
	request_free(t);
}

static void
request_add(struct request *t, struct task *task, bool as_guard)
{
	vec_push(&t->tasks, task);
	vec_push(&t->as_guard, as_guard);
}

/* Composes for this node what floats, and sends it. */
static void
request_checks_send(struct request *t)
{
	struct link *l = t->link;
	struct compose_head head = request_head_for(t, LEASE_NONE);
	const struct node **was = xcalloc(t->tasks.n + 1, sizeof *was);
	int64_t limit_ms = 30 * 1000;
	struct err err = { 0 };
	int code;

	for (size_t i = 0; i < t->tasks.n; i++) {
		was[i] = t->tasks.at[i]->node;
		limit_ms += t->tasks.at[i]->step->check_limit_s * 1000;
	}
	for (size_t i = 0; i < t->tasks.n; i++)
		if (place_floats(l->run, t->tasks.at[i]))
			t->tasks.at[i]->node = l->node;
	code = compose_checks(&l->run->compose, &head, t->tasks.at, t->as_guard.at, t->tasks.n,
			      &t->remote.script, &err);
	for (size_t i = 0; i < t->tasks.n; i++)
		t->tasks.at[i]->node = was[i];
	free(was);
	if (code)
		request_refuse(t, &err);
	else
		request_exec(t, NULL, 0, limit_ms);
}

void
request_check(struct link *l, struct task **tasks, size_t n)
{
	struct request *t = request_new(l, REQUEST_CHECK, VERB_CHECK);

	for (size_t i = 0; i < n; i++) {
		struct answer *a = place_answer(l->run, tasks[i], l->node);

		request_add(t, tasks[i], false);
		if (a)
			a->due = false;
		else
			task_turn(l->run, tasks[i], TURN_ASKED);
	}
	request_checks_send(t);
}

static bool
request_asks(const struct request *t, const struct task *task, bool as_guard)
{
	for (size_t i = 0; i < t->tasks.n; i++)
		if (t->tasks.at[i] == task && t->as_guard.at[i] == as_guard)
			return true;
	return false;
}

void
request_guards(struct link *l)
{
	struct request *t = request_new(l, REQUEST_GUARD, VERB_CHECK);
	struct guard *g;

	l->guarding = true;
	vec_each(g, &l->guards) {
		bool as_guard = g->task != g->owner;

		vec_push(&t->guards, *g);
		if (!request_asks(t, g->task, as_guard))
			request_add(t, g->task, as_guard);
	}
	l->guards.n = 0;
	request_checks_send(t);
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
	struct request *t = request_new(l, REQUEST_JOB, verb);
	struct compose_head head = request_head_for(t, LEASE_NONE);
	struct secret_value *secrets = xcalloc(r->secrets.n + 1, sizeof *secrets);
	struct err err = { 0 };
	/* What stops a reboot's verify is that the machine must come back first. */
	bool verify = !task_restarts(task) && !task_is_confirmed(task);
	size_t nsecrets;

	vec_push(&t->tasks, task);
	t->current = task;
	p->job.bytes = 0;
	/* Why it was to do is no reason for how it ends. */
	free(task->reason);
	task->reason = NULL;
	p->job.attempt++;
	nsecrets = request_secrets(r, task, secrets);
	if (compose_job(&r->compose, &head, task, verb, p->job.attempt,
			p->consent == CONSENT_BY_NAME, verify, &t->remote.script, &err)) {
		request_refuse(t, &err);
	} else {
		run_emit(r, &(struct event){ .type = EV_INTENT, .task = task, .node = l->node });
		request_exec(t, secrets, nsecrets, (task->step->limit_s + 60) * 1000);
	}
	free(secrets);
}

void
request_attach(struct link *l, struct task *task, enum verb verb)
{
	struct run *r = l->run;
	struct request *t = request_new(l, REQUEST_ATTACH, verb);
	struct compose_head head = request_head_for(t, LEASE_NONE);
	struct err err = { 0 };

	vec_push(&t->tasks, task);
	t->current = task;
	if (compose_attach(&r->compose, &head, task, verb, run_progress(r, task)->job.bytes,
			   &t->remote.script, &err)) {
		request_refuse(t, &err);
		return;
	}
	request_exec(t, NULL, 0, (task->step->limit_s + 60) * 1000);
}

void
request_confirm(struct link *l, struct task *task)
{
	struct request *t = request_new(l, REQUEST_CONFIRM, VERB_CONFIRM);
	struct compose_head head = request_head_for(t, LEASE_NONE);
	struct err err = { 0 };

	request_add(t, task, false);
	if (compose_verb(&l->run->compose, &head, task, VERB_CONFIRM, &t->remote.script, &err))
		request_refuse(t, &err);
	else
		request_exec(t, NULL, 0, (task->step->check_limit_s + 10) * 1000);
}

void
request_head(struct link *l, enum lease lease)
{
	struct request *t = request_new(l, REQUEST_HEAD, VERB_CHECK);
	struct compose_head head = request_head_for(t, lease);
	struct err err = { 0 };

	if (compose_head_only(&l->run->compose, &head, &t->remote.script, &err))
		request_refuse(t, &err);
	else
		request_exec(t, NULL, 0, ANSWER_MS);
}

/* Restarts the node unless its boot id has changed already; the answer carries the boot id. */
void
request_reboot(struct link *l)
{
	struct request *t = request_new(l, REQUEST_REBOOT, VERB_APPLY);
	struct compose_head head = request_head_for(t, LEASE_NONE);
	struct err err = { 0 };

	head.reboot_from = l->old_boot;
	if (compose_head_only(&l->run->compose, &head, &t->remote.script, &err)) {
		link_stays(l, &err);
		request_free(t);
	} else {
		request_exec(t, NULL, 0, link_look_limit(l));
	}
}

