/* The stages of a drill, from its entry conditions to its verdict. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "engine/drill/drillpriv.h"

/* ---- small things ---- */

bool
drill_has(const struct drill *d, enum verb v)
{
	return d->task->step->verbs & (1u << v);
}

bool
drill_fault_begun(const struct drill *d)
{
	return d->fault == FAULT_BEGUN || d->fault == FAULT_FOLLOW_UP;
}

bool
drill_needs_restore(const struct drill *d)
{
	return drill_has(d, VERB_UNDO) || operator_wanted(d, "deed.back");
}

bool
drill_answers(const struct drill *d)
{
	return d->probes == PROBES_FAILED || d->after.tail >= SETTLED_PROBES;
}

void
drill_error(struct drill *d, const char *node, const struct err *err)
{
	if (!d->err.code)
		d->err = *err;
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_ERROR, .node = node, .err = err });
}

void
drill_over(struct drill *d, enum drill_verdict verdict)
{
	if (!d->verdict)
		d->verdict = verdict;
	drill_end(d);
}

/* ---- who does what ---- */

bool
drill_asks_node(const struct node *n)
{
	return (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
}

/* The node that a value names, else the first hypervisor that is not the victim. */
static const struct node *
drill_place(const struct drill *d, const char *value, bool victim)
{
	const struct model *m = d->plan->model;
	const char *named = drill_value(d, value), *owner = drill_value(d, "drill.owner");
	const char *hit = *d->opts.args.node ? d->opts.args.node : owner ? owner : "";
	const struct node *n;

	if (named && *named)
		return model_node(m, named);
	if (victim && *hit)
		return model_node(m, hit);
	vec_each(n, &m->nodes)
		if (drill_asks_node(n) && strcmp(n->name, hit) != 0)
			return n;
	return NULL;
}

/* What happens to a node is done on that node, unless the check names another one. */
const struct node *
drill_injector(const struct drill *d)
{
	return drill_place(d, "drill.on", d->task->step->on == ON_HYPERVISOR);
}

const struct node *
drill_watcher(const struct drill *d)
{
	return drill_place(d, "drill.watcher", false);
}

struct drill_request *
drill_send(struct drill *d, const struct node *node, enum verb verb, drill_reply_fn done)
{
	struct err err = { 0 };
	struct drill_link *link = NULL;
	struct drill_request *req = NULL;

	if (!node) {
		err_set(&err, E_INPUT, _("no node is left to run or observe the drill"));
		err_hint(&err, _("A drill needs a second hypervisor in the cluster file."));
	} else {
		link = drill_link_for(d, node, &err);
	}
	if (link)
		req = drill_request_send(d, link, verb, done, &err);
	if (!req)
		drill_error(d, node ? node->name : NULL, &err);
	return req;
}

/* ---- probes ---- */

static void
on_sample(void *ctx, const struct ping_sample *s)
{
	struct drill *d = ctx;
	bool since = drill_fault_begun(d) && s->sent_ms >= d->fault_ms;

	vec_push(&d->samples, *s);
	gaps_add(since ? &d->after : &d->before, s);
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_SAMPLE });
	if (!since)
		return;
	if (s->rtt_us == PING_LOST && d->probes == PROBES_ANSWERED) {
		d->probes = PROBES_LOST;
		d->number_due = d->promises.answers > 0;
		drill_emit(d, &(struct drill_event){ .type = DRILL_EV_SILENCE });
	} else if (s->rtt_us != PING_LOST && d->probes == PROBES_LOST) {
		d->probes = PROBES_ANSWERED;
		if (!drill_phase_add(d, "answer", "", s->sent_ms))
			drill_emit(d, &(struct drill_event){ .type = DRILL_EV_ANSWER });
	}
}

static void
on_number(void *ctx, const struct ping_number *n)
{
	struct drill *d = ctx;

	promises_add(&d->promises, n);
	d->number_due = false;
	if (!drill_fault_begun(d))
		d->wrote_in_time = true;
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_NUMBER, .number = n });
}

/* An emulated guest that has moved live answers no ping while its new QEMU translates the code of a write
 * to the disk: for seconds, and several times as long while the cluster's agents share that processor. So
 * it is asked before the move and after it, on the same connection. */
static bool
numbers_rest(void *ctx)
{
	struct drill *d = ctx;
	const struct drill_prediction *p = &d->predicted;
	bool moves = d->stage == DRILL_DOING || (d->stage == DRILL_WATCHING && !drill_phase(d, PHASE_START));

	if (!moves || !p->emulated || !*p->connection || p->outage_ms <= 0 || !d->promises.answers)
		return false;
	d->number_due = true;
	return true;
}

static void
on_held(void *ctx, enum held_state state)
{
	struct drill *d = ctx;

	d->held = state;
	if (!drill_fault_begun(d))
		d->held_in_time = state != HELD_LOST;
}

static void
on_ping_fail(void *ctx, const struct err *err)
{
	struct drill *d = ctx;

	d->probes = PROBES_FAILED;
	drill_error(d, NULL, err);
	if (!drill_fault_begun(d))
		drill_over(d, DRILL_UNTOLD);
}

/* Never a hypervisor: this machine if the model says it may, else the first node that is none. */
static bool
drill_ping(struct drill *d, struct err *err)
{
	const struct model *m = d->plan->model;
	const struct node *n, *from = NULL;
	struct drill_link *link = NULL;
	struct ping_spec spec = {
		.world = d->opts.world,
		.vm = model_vm(m, d->opts.args.vm),
		.powershell = m->cluster.platform == PLATFORM_HYPERV,
		.emulated = d->predicted.emulated,
		.on_sample = on_sample,
		.on_number = on_number,
		.numbers_rest = numbers_rest,
		.on_held = on_held,
		.on_fail = on_ping_fail,
		.ctx = d,
	};

	vec_each(n, &m->nodes)
		if (!from && !(n->roles & ROLE_HYPERVISOR) && n->state == PRESENT)
			from = n;
	if (from && !(link = drill_link_for(d, from, err)))
		return false;
	spec.via = link ? link->transport : NULL;
	spec.port = drill_guest_counts(d) ? GUEST_PORT : 0;
	d->ping = d->sv->ping->start(d->loop, &spec, err);
	return d->ping != NULL;
}

/* ---- probes before, then the fault ---- */

static void drill_look(void *ctx);

static void
drill_look_later(struct drill *d)
{
	loop_timer_del(d->loop, d->look_timer);
	d->look_timer = loop_timer_add(d->loop, LOOK_MS, drill_look, d);
}

void
drill_steady(struct drill *d)
{
	struct err err = { 0 };

	drill_stage_set(d, DRILL_STEADY);
	if (drill_ping(d, &err)) {
		drill_look_later(d);
		return;
	}
	drill_error(d, NULL, &err);
	drill_over(d, DRILL_UNTOLD);
}

static void
watch_again(void *ctx);

static void
watch_done(struct drill_request *req, const struct err *err)
{
	struct drill *d = req->drill;

	(void)err;
	d->watch = NULL;
	if (d->stage == DRILL_ENDED)
		return;
	/* It came to its end, or it can't: it is asked again until redundancy is back. */
	if (!drill_phase(d, PHASE_REDUNDANT))
		d->watch_timer = loop_timer_add(d->loop, WATCH_AGAIN_MS, watch_again, d);
}

static void
watch_again(void *ctx)
{
	struct drill *d = ctx;

	d->watch_timer = 0;
	d->watch = drill_send(d, drill_watcher(d), VERB_WATCH, watch_done);
}

static void on_attach(void *ctx);

static void
injection_over(struct drill *d)
{
	drill_unfollow(d);
	if (d->stage == DRILL_DOING)
		drill_stage_set(d, DRILL_WATCHING);
	if (d->stopping || d->fault_code > 0)
		drill_restore(d);
}

/* What was begun goes on without a link: it is followed again, but on a node that was taken
 * away, where silence is the answer. */
static void
on_injected(struct drill_request *req, const struct err *err)
{
	struct drill *d = req->drill;
	bool victim = req->link->node && !strcmp(req->link->node->name, d->opts.args.node);
	bool followed = err->code == E_LOST || err->code == E_TIMEOUT || d->attach_tries;
	bool lost = err->code && victim && req->code < 0;

	d->fault_code = lost ? FAULT_VICTIM_LOST : req->code;
	if (err->code && !lost && !d->attach_tries)
		drill_error(d, req->link->node->name, err);
	if (err->code && !lost && followed && d->attach_tries++ < ATTACH_MAX)
		d->attach_timer = loop_timer_add(d->loop, WATCH_AGAIN_MS, on_attach, d);
	else
		injection_over(d);
}

static void
on_attach(void *ctx)
{
	struct drill *d = ctx;
	struct err err = { 0 };
	struct drill_link *link = drill_link_for(d, drill_injector(d), &err);

	d->attach_timer = 0;
	if (!link || !drill_request_attach(d, link, on_injected, &err)) {
		drill_error(d, NULL, &err);
		injection_over(d);
	}
}

void
drill_fault_mark(struct drill *d)
{
	if (drill_fault_begun(d))
		return;
	d->fault_ms = loop_now_ms(d->loop);
	d->fault = FAULT_BEGUN;
	drill_stage_set(d, DRILL_DOING);
}

/* What hands had to do is done; the script may have its own part, now or after a phase. */
void
drill_operator_done(struct drill *d, const struct err *err)
{
	if (d->stage == DRILL_ENDED)
		return;
	d->fault_code = err->code ? 1 : 0;
	if (err->code)
		drill_error(d, NULL, err);
	if (!drill_fault_begun(d))
		drill_over(d, DRILL_STOPPED);
	else
		injection_over(d);
}

static void
drill_inject(struct drill *d)
{
	if (d->fault != FAULT_PENDING)
		return;
	loop_timer_del(d->loop, d->watch_timer);
	d->watch_timer = 0;
	if (d->operator) {
		d->fault = FAULT_ORDERED;
		operator_begin(d->operator);
		return;
	}
	drill_fault_mark(d);
	drill_follow(d);
	if (!drill_send(d, drill_injector(d), VERB_APPLY, on_injected)) {
		d->fault = FAULT_PENDING;
		d->fault_ms = 0;
		drill_over(d, DRILL_UNTOLD);
	}
}

/* ---- what only a person may order, once a phase was reached ---- */

static void
on_then_allowed(void *ctx, const char *answer)
{
	struct drill *d = ctx;
	struct err err = { 0 };

	if (d->stage != DRILL_WATCHING)
		return;
	if (answer && drill_send(d, drill_injector(d), VERB_APPLY, on_injected))
		return;
	d->fault_code = 1;
	if (!answer) {
		err_set(&err, E_CANCELLED, _("not confirmed"));
		drill_error(d, NULL, &err);
	}
	drill_restore(d);
}

void
drill_confirm_follow_up(struct drill *d, const char *phase)
{
	const char *then = drill_value(d, "deed.then");
	const struct node *injector = then ? drill_injector(d) : NULL;
	CLEAN_STR id = STR_INIT(512);
	CLEAN_STR title = STR_INIT(1024);
	struct ask q = { .type = ASK_NAME, .class = ASK_DESTRUCTIVE };

	if (!then || strcmp(then, phase) != 0 || d->fault == FAULT_FOLLOW_UP || !injector)
		return;
	d->fault = FAULT_FOLLOW_UP;
	d->fault_code = -1;
	str_addf(&id, "then:%s", d->task->key);
	str_addf(&title, _("%s is alone. Let it continue only if you are sure that the other nodes "
			   "are powered off: type its name"),
		 injector->name);
	q.id = str_text(&id);
	q.title = str_text(&title);
	q.expect = injector->name;
	ask_put(&d->asker, &q, on_then_allowed, d);
}

void
drill_watch_begun(struct drill *d)
{
	if (d->stage == DRILL_STEADY)
		drill_inject(d);
}

static void
on_watch_late(void *ctx)
{
	struct drill *d = ctx;
	struct err err = { 0 };

	d->watch_timer = 0;
	err_set(&err, E_TIMEOUT, _("monitoring of the cluster did not start in time"));
	drill_error(d, NULL, &err);
	drill_over(d, DRILL_UNTOLD);
}

/* The VM answers: somebody looks on, then it is done. */
static void
drill_begin(struct drill *d)
{
	if (!drill_has(d, VERB_WATCH)) {
		drill_inject(d);
		return;
	}
	if (d->watch)
		return;
	d->watch = drill_send(d, drill_watcher(d), VERB_WATCH, watch_done);
	if (!d->watch)
		drill_over(d, DRILL_UNTOLD);
	else
		d->watch_timer = loop_timer_add(d->loop, WATCH_BEGINS_MS, on_watch_late, d);
}

/* A restart and a lost write only show against a write from before the fault. A guest that has just
 * been migrated answers probes well before it confirms one. */
static bool
awaits_first_write(const struct drill *d)
{
	return drill_guest_counts(d) && !d->wrote_in_time && d->before.sent > d->before.lost &&
	       loop_now_ms(d->loop) - d->stage_ms < FIRST_WRITE_MS;
}

static void
look_steady(struct drill *d)
{
	const struct gaps *g = &d->before;
	struct err err = { 0 };

	if (loop_now_ms(d->loop) - d->stage_ms < STEADY_MS || !g->sent)
		return;
	if (g->tail >= SETTLED_PROBES / 2) {
		if (!awaits_first_write(d))
			drill_begin(d);
		return;
	}
	if (loop_now_ms(d->loop) - d->stage_ms < STEADY_LIMIT_MS || awaits_first_write(d))
		return;
	err_set(&err, E_TIMEOUT, _("%s does not respond reliably: %llu of %llu probes were lost"),
		d->opts.args.vm, (unsigned long long)g->lost, (unsigned long long)g->sent);
	err_hint(&err, _("A drill measures downtime, so the VM must respond before it starts."));
	drill_error(d, NULL, &err);
	drill_over(d, DRILL_REFUSED);
}

/* ---- what is looked at until the end ---- */

static void
drill_look(void *ctx)
{
	struct drill *d = ctx;

	d->look_timer = 0;
	if (d->stage == DRILL_STEADY)
		look_steady(d);
	else if (d->stage == DRILL_WATCHING)
		drill_look_after(d);
	else if (d->stage == DRILL_AUDITING)
		drill_look_audited(d);
	if (d->stage > DRILL_ASKING && d->stage < DRILL_ENDED)
		drill_look_later(d);
}

/* ---- the end ---- */

void
drill_stop_monitoring(struct drill *d)
{
	drill_unfollow(d);
	loop_timer_del(d->loop, d->look_timer);
	loop_timer_del(d->loop, d->watch_timer);
	loop_timer_del(d->loop, d->lease_timer);
	loop_timer_del(d->loop, d->attach_timer);
	d->look_timer = d->watch_timer = d->lease_timer = d->attach_timer = 0;
	if (d->ping)
		d->ping = d->sv->ping->stop(d->ping);
}

/* The links close with the drill. A lease that is not dropped by then keeps other admin hosts out
 * until it expires. A drill that was cut short must not go on with a late answer, though. */
static bool
awaits_leases(const struct drill *d)
{
	enum { DROP_MS = 3000 };

	for (size_t i = 0; i < d->requests.n; i++)
		if (d->requests.at[i]->done)
			return false;
	return d->opts.lease && d->requests.n && d->verdict != DRILL_STOPPED &&
	       loop_now_ms(d->loop) - d->ended_ms < DROP_MS;
}

static void
on_end(void *ctx)
{
	struct drill *d = ctx;
	const struct drill_condition *c;

	d->lease_timer = awaits_leases(d) ? loop_timer_add(d->loop, LOOK_MS, on_end, d) : 0;
	if (d->lease_timer)
		return;
	vec_each(c, &d->conditions)
		drill_emit(d, &(struct drill_event){ .type = DRILL_EV_CONDITION, .condition = c });
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_END, .err = &d->err });
	d->done(d->done_ctx, drill_code(d));
}

void
drill_end(struct drill *d)
{
	struct drill_link **link;

	if (d->stage == DRILL_ENDED)
		return;
	drill_stop_monitoring(d);
	d->ended_ms = loop_now_ms(d->loop);
	drill_judge(d);
	drill_stage_set(d, DRILL_ENDED);
	vec_each(link, &d->links)
		if ((*link)->leased)
			drill_request_lease(d, *link, LEASE_DROP);
	/* from a fresh turn: whoever is told may free the drill */
	loop_defer(d->loop, on_end, d);
}

void
drill_stage_set(struct drill *d, enum drill_stage s)
{
	d->stage = s;
	d->stage_ms = loop_now_ms(d->loop);
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_STAGE });
}

/* ---- from outside ---- */

static void
lease_renew(void *ctx)
{
	struct drill *d = ctx;
	struct drill_link **link;

	vec_each(link, &d->links)
		if ((*link)->leased)
			drill_request_lease(d, *link, LEASE_RENEW);
	d->lease_timer = loop_timer_add(d->loop, LEASE_RENEW_MS, lease_renew, d);
}

void
drill_start(struct drill *d, void (*done)(void *ctx, int code), void *ctx)
{
	struct err err = { 0 };

	d->done = done;
	d->done_ctx = ctx;
	d->began_ms = loop_now_ms(d->loop);
	if (d->pins_path && values_load_pins(d->values, d->pins_path, &err)) {
		drill_error(d, NULL, &err);
		drill_over(d, DRILL_UNTOLD);
		return;
	}
	if (d->opts.lease)
		d->lease_timer = loop_timer_add(d->loop, LEASE_RENEW_MS, lease_renew, d);
	drill_check(d);
}

void
drill_stop(struct drill *d)
{
	if (d->stopping || d->stage == DRILL_ENDED || d->stage == DRILL_NEW)
		return;
	d->stopping = true;
	d->verdict = DRILL_STOPPED;
	if (!drill_fault_begun(d))
		drill_end(d);
	else if (d->stage == DRILL_WATCHING)
		drill_restore(d);
}

void
drill_cancel_job(struct drill *d)
{
	struct drill_link **link;

	d->cancelling = true;
	vec_each(link, &d->links)
		if (d->stage == DRILL_DOING && (*link)->leased)
			drill_request_lease(d, *link, LEASE_RENEW);
}

void
drill_abort(struct drill *d)
{
	d->verdict = DRILL_STOPPED;
	drill_end(d);
}
