/* A run from its start to its end: what it tells, how it is steered, how it closes. */
#include <stdlib.h>
#include <string.h>
#include <stdio.h>
#include "base/nls.h"
#include "engine/plan/initiators.h"
#include "engine/plan/composememo.h"
#include "engine/run/admission.h"
#include "engine/run/answer.h"
#include "engine/run/confirm.h"
#include "engine/run/hold.h"
#include "engine/run/identity.h"
#include "engine/run/lending.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/lookback.h"
#include "engine/run/nativerun.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"
#include "engine/run/request.h"
#include "engine/run/runsecret.h"
#include "engine/run/schedule.h"
#include "engine/run/uploadrun.h"

enum { REASON_MAX = 1024 };

/* ---- what only shows side by side ---- */

static const char *
task_value(const struct run *r, const struct task *t, const char *name)
{
	CLEAN_STR key = STR_INIT(512);

	values_key(name, t, &key);
	return values_get(r->values, str_text(&key));
}

/* Values that only differ between nodes: told as one warning per value. */
static void
run_compare(struct run *r, const struct step *s)
{
	char **name;

	vec_each(name, &s->same) {
		CLEAN_STR text = STR_INIT(REASON_MAX);
		const char *first = NULL;
		bool differs = false;
		struct task **t, *any = NULL;

		vec_each(t, &r->plan->tasks) {
			const char *value;

			if ((*t)->step != s)
				continue;
			value = task_value(r, *t, *name);
			any = *t;
			differs |= first && value && strcmp(first, value) != 0;
			first = first ? first : value;
			str_addf(&text, "%s%s = %s", text.len ? ", " : "",
				 (*t)->node ? (*t)->node->name : "-", value ? value : "?");
		}
		if (differs)
			run_reason(r, any, EV_WARN, "differs",
				   (const char *[]){ *name, str_text(&text) }, 2);
	}
}

/* Warns of each node that has the same value as an earlier one, and names both. */
static void
run_find_shared(struct run *r, const struct step *s, const char *name)
{
	VEC(const struct task *) seen = { 0 };
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		const char *value = (*t)->step == s && (*t)->node ? task_value(r, *t, name) : NULL;
		size_t i = 0;

		if (!value || !*value)
			continue;
		while (i < seen.n && strcmp(task_value(r, seen.at[i], name), value) != 0)
			i++;
		if (i == seen.n)
			vec_push(&seen, *t);
		else
			run_reason(r, *t, EV_WARN, "shared",
				   (const char *[]){ seen.at[i]->node->name, (*t)->node->name }, 2);
	}
	vec_free(&seen);
}

static void
run_compare_all(struct run *r)
{
	struct step **s;
	char **name;

	vec_each(s, &r->plan->catalog->steps) {
		run_compare(r, *s);
		vec_each(name, &(*s)->distinct)
			run_find_shared(r, *s, *name);
	}
}

/* ---- the end ---- */

static void
run_count(const struct run *r, struct run_stats *st)
{
	size_t *const counters[TASK__COUNT] = {
		[TASK_OK] = &st->ok,	       [TASK_CHANGED] = &st->changed,
		[TASK_UNDONE] = &st->changed,  [TASK_FAILED] = &st->failed,
		[TASK_UNKNOWN] = &st->unknown, [TASK_TODO] = &st->todo,
		[TASK_SKIPPED] = &st->skipped, [TASK_BLOCKED] = &st->blocked,
		[TASK_STOPPED] = &st->stopped, [TASK_DECLINED] = &st->declined,
	};
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		if (counters[(*t)->state] && run_counts_task(r, *t))
			++*counters[(*t)->state];
		st->hands += (*t)->state == TASK_TODO && (*t)->hands;
	}
}

void
run_stats(const struct run *r, struct run_stats *ret)
{
	struct link **l;

	memset(ret, 0, sizeof *ret);
	run_count(r, ret);
	vec_each(l, &r->links)
		ret->nodes += (*l)->node != NULL;
	ret->round_trips = r->round_trips;
	ret->wall_ms = (r->ended ? r->ended_ms : loop_now_ms(r->loop)) - r->began_ms;
}

int
run_code(const struct run *r)
{
	struct run_stats st = { 0 };

	run_count(r, &st);
	if (r->fatal.code)
		return refusal_code(&r->fatal);
	if (st.failed || st.declined)
		return 1;
	if (st.unknown)
		return 4;
	if (st.stopped)
		return 3;
	return st.todo || st.blocked ? 7 : 0;
}

static void
run_finish(struct run *r)
{
	if (r->ended)
		return;
	r->ended = true;
	r->ended_ms = loop_now_ms(r->loop);
	loop_timer_del(r->loop, r->lease_timer);
	r->lease_timer = 0;
	run_emit(r, &(struct event){ .type = EV_RUN_END, .code = run_code(r) });
	r->done(r->done_ctx, run_code(r));
}

/* Who was asked early and warned of something that holds by itself was right. */
static void
run_tell_early(struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		struct progress *p = run_progress(r, *t);

		if (p->check.warnings.buffered.n && task_state_is_good((*t)->state) &&
		    run_needs(r, *t) == NEEDS_MET)
			answer_replay(r, *t, &p->check.warnings);
		answer_clear(&p->check.warnings);
	}
}

/* One last word to each node: the lease goes, and the folders of jobs whose result is here. */
static void
run_close(struct run *r)
{
	struct run_stats st = { 0 };
	struct link **l;
	struct task **t;

	r->closing = true;
	vec_each(t, &r->plan->tasks) {
		bool quiet = r->opts.mode == MODE_CHECK && (*t)->state == TASK_TODO;

		if (task_state_is_final((*t)->state) || quiet)
			continue;
		if ((*t)->state == TASK_VERIFYING)
			task_unverified(r, *t);
		else if (r->stopping)
			task_end(r, *t, TASK_STOPPED);
		else
			run_block(r, *t);
	}
	run_tell_early(r);
	run_compare_all(r);
	run_count(r, &st);
	r->applied = st.changed || run_code(r) == EXIT_DONE;
	r->applied_all = r->admitted && !r->plan->partial && run_code(r) == EXIT_DONE;
	vec_each(l, &r->links)
		if ((*l)->contact == CONTACT_READY && !(r->stopping && (*l)->silent) &&
		    ((*l)->leased || (*l)->ended.n || (r->applied && admission_owes_history(*l))))
			request_head(*l, (*l)->leased ? LEASE_DROP : LEASE_NONE);
}

/* Does it look at what was changed? */
static bool
request_verifies(const struct request *req)
{
	struct task *const *task;

	vec_each(task, &req->tasks)
		if ((*task)->state == TASK_VERIFYING)
			return true;
	return false;
}

/* Once a run is to stop, what only asks is not waited for, and who is silent is asked nothing more. */
static bool
request_counts(const struct run *r, const struct request *req)
{
	if (!r->stopping || request_verifies(req))
		return true;
	if (req->kind == REQUEST_HEAD)
		return !req->link->silent;
	return req->kind != REQUEST_CHECK && req->kind != REQUEST_GUARD;
}

static bool
requests_count(const struct run *r)
{
	const struct request *req;

	for (req = r->requests; req; req = req->next)
		if (request_counts(r, req))
			return true;
	return false;
}

/* Something was changed there and has not been proven yet. */
static bool
link_owes_proof(const struct run *r, const struct link *l)
{
	struct task *const *t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->node == l->node && stage_is_change(run_progress(r, *t)->stage))
			return true;
	return false;
}

static bool
run_is_idle(const struct run *r)
{
	struct link **l;
	struct task **t;

	if (requests_count(r) || r->natives.n || r->uploads.n || r->asking.name)
		return false;
	vec_each(l, &r->links)
		if (link_is_restarting(*l) ||
		    (link_is_lost(*l) && (!r->stopping || link_has_job(*l) || link_owes_proof(r, *l))))
			return false;
	vec_each(t, &r->plan->tasks)
		if ((*t)->state == TASK_ASKING)
			return false;
	return true;
}

static void
run_advance(void *ctx)
{
	struct run *r = ctx;

	r->schedule_due = false;
	if (r->ended)
		return;
	if (!r->closing) {
		lending_after_sleep(r);
		schedule(r);
		lending_advance(r);
		if (run_is_idle(r) && !r->schedule_due) {
			/* Before the rest is told as blocked, every task has a last turn. */
			agenda_wake_all(r->agenda);
			schedule(r);
		}
		if (!run_is_idle(r) || r->schedule_due || lending_waits(r))
			return;
		run_close(r);
	}
	if (run_is_idle(r))
		run_finish(r);
}

/* A machine may take longer for a renewal than is between two: one at a time, or they would never
 * end. */
static bool
run_is_renewing(const struct run *r, const struct link *l)
{
	const struct request *req;

	for (req = r->requests; req; req = req->next)
		if (req->link == l && req->kind == REQUEST_HEAD)
			return true;
	return false;
}

static void
run_renew_leases(void *ctx)
{
	struct run *r = ctx;
	struct link **l;

	lending_after_sleep(r);
	/* whatever is sent renews it on the way */
	vec_each(l, &r->links)
		if ((*l)->leased && link_is_ready(*l) && !r->closing && !run_is_renewing(r, *l) &&
		    loop_now_ms(r->loop) - (*l)->sent_ms >= LEASE_RENEW_MS / 2)
			request_head(*l, lending_renewal(r));
	r->lease_timer = loop_timer_add(r->loop, LEASE_RENEW_MS, run_renew_leases, r);
}

/* ---- public ---- */

struct run *
run_new(struct loop *l, struct plan *p, const struct services *sv, const struct asker *asker,
	const struct run_opts *opts, const struct sink *sinks, size_t nsinks)
{
	struct run *r = xcalloc(1, sizeof *r);
	struct task **t;

	r->loop = l;
	r->advance = run_advance;
	r->plan = p;
	r->sv = sv;
	r->asker = *asker;
	r->opts = *opts;
	r->sinks = xcalloc(nsinks + 1, sizeof *sinks);
	if (nsinks)
		memcpy(r->sinks, sinks, nsinks * sizeof *sinks);
	r->nsinks = nsinks;
	r->values = opts->take_processors ? opts->take_processors : values_new();
	r->progress = xcalloc(p->tasks.n + 1, sizeof *r->progress);
	for (size_t i = 0; i < p->tasks.n; i++)
		progress_reset(&r->progress[i]);
	r->nodes_used = xcalloc(p->model->nodes.n + 1, sizeof *r->nodes_used);
	r->agenda = agenda_new(p);
	holds_init(r);
	identities_init(r);
	vec_each(t, &p->tasks) {
		if ((*t)->part == PART_CONTEXT)
			vec_push(&r->context, *t);
		if ((*t)->node)
			r->nodes_used[(*t)->node - p->model->nodes.at] = true;
		for (size_t i = 0; i < (*t)->candidates.n; i++)
			r->nodes_used[(*t)->candidates.at[i] - p->model->nodes.at] = true;
	}
	random_hex(r->id, 8);
	console_name(r->console, r->id);
	r->compose = (struct compose){ .plan = p, .values = r->values, .run_nonce = r->id,
				       .console = r->console, .memo = compose_memo_new(p),
				       .diffs = opts->diffs };
	return r;
}

struct run *
run_free(struct run *r)
{
	if (!r)
		return NULL;
	r->ended = r->closing = true;
	loop_timer_del(r->loop, r->lease_timer);
	loop_timer_del(r->loop, r->lending.timer);
	loop_forget(r->loop, r);
	links_free(r);
	natives_cancel(r);
	uploads_cancel(r);
	vec_free(&r->holders);
	runsecret_forget(r);
	admission_done(r);
	values_free(r->values);
	for (size_t i = 0; i < r->plan->tasks.n; i++)
		progress_reset(&r->progress[i]);
	compose_memo_free(r->compose.memo);
	holds_done(r);
	identities_done(r);
	confirms_done(r);
	agenda_free(r->agenda);
	vec_free(&r->context);
	free(r->progress);
	free(r->nodes_used);
	free(r->sinks);
	free(r);
	return NULL;
}

/* A check saves the initiators' prefix only along with other pins. */
static int
pins_load(struct run *r, struct err *err)
{
	if (values_load_pins(r->values, r->opts.pins_path, err))
		return err->code;
	if (initiators_pin(r->values, r->plan->model) && r->opts.mode == MODE_APPLY)
		return values_save_pins(r->values, r->opts.pins_path, err);
	return 0;
}

/* Asking libvirt for them again would be a third of a VM's checks. */
static void
known_processors_settle(struct run *r)
{
	struct task **t;

	vec_each(t, &r->context) {
		CLEAN_STR key = STR_INIT(512);

		if (!task_gives(*t, "cpu.models"))
			continue;
		values_key("node.cpus", *t, &key);
		if (values_get(r->values, str_text(&key)))
			task_end(r, *t, TASK_OK);
	}
}

void
run_start(struct run *r, void (*done)(void *ctx, int code), void *ctx)
{
	struct err err = { 0 };

	r->done = done;
	r->done_ctx = ctx;
	r->started = true;
	r->began_ms = loop_now_ms(r->loop);
	run_emit(r, &(struct event){ .type = EV_RUN_START });
	if (r->opts.pins_path && pins_load(r, &err))
		run_fatal(r, &err);
	if (r->opts.mode != MODE_CHECK && plan_may_change(r->plan, &err))
		run_fatal(r, &err);
	known_processors_settle(r);
	for (size_t i = 0; i < r->plan->tasks.n; i++)
		identity_refuse(r, r->plan->tasks.at[i]);
	if (r->opts.lease)
		r->lease_timer = loop_timer_add(r->loop, LEASE_RENEW_MS, run_renew_leases, r);
	schedule_later(r);
}

void
run_stop(struct run *r)
{
	if (r->opts.mode == MODE_CHECK) { /* a look leaves nothing behind */
		run_abort(r);
		return;
	}
	r->stopping = true;
	schedule_later(r);
}

/* Every later script repeats the request, for a job that is still on its way to the node. */
void
run_cancel(struct run *r)
{
	struct link **l;

	r->cancelling = true;
	vec_each(l, &r->links)
		if (!r->closing && (*l)->leased && link_is_ready(*l) && link_has_job(*l))
			request_head(*l, lending_renewal(r));
	run_stop(r);
}

void
run_abort(struct run *r)
{
	struct task **t;

	r->stopping = r->closing = true;
	vec_each(t, &r->plan->tasks)
		if (!task_state_is_final((*t)->state) &&
		    !(r->opts.mode == MODE_CHECK && (*t)->state == TASK_TODO))
			task_end(r, *t, TASK_STOPPED);
	run_finish(r);
}

static void run_revive(struct run *r, struct task *t);

/* What was blocked because this task had ended badly may go on. */
static void
run_revive_users(struct run *r, const struct task *t)
{
	for (size_t i = 0; i < r->plan->tasks.n; i++) {
		struct task *user = r->plan->tasks.at[i];

		if (user->state == TASK_BLOCKED && run_progress(r, user)->held_by == t)
			run_revive(r, user);
		for (size_t k = 0; k < user->after.n; k++)
			if (user->after.at[k] == t->index && user->state == TASK_BLOCKED) {
				run_revive(r, user);
				break;
			}
	}
}

static void
run_revive(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	unsigned attempt = p->job.attempt;

	memset(&t->err, 0, sizeof t->err);
	task_turn(r, t, TURN_AGAIN);
	progress_reset(p);
	p->job.attempt = attempt;
	identity_refuse(r, t);
	if (!task_state_is_final(t->state))
		run_revive_users(r, t);
}

void
run_retry(struct run *r, struct task *t)
{
	struct link *l = link_for(r, t->node);

	if (r->closing || (t->state != TASK_FAILED && t->state != TASK_DECLINED && t->state != TASK_UNKNOWN))
		return;
	link_retry(l);
	for (size_t i = 0; i < t->candidates.n; i++)
		link_retry(link_for(r, t->candidates.at[i]));
	run_revive(r, t);
	schedule_later(r);
}

/* What has begun to change a machine ends as it ends. */
void
run_skip(struct run *r, struct task *t)
{
	if (r->closing || !t->step->optional || task_state_is_good(t->state) || stage_is_change(run_progress(r, t)->stage))
		return;
	task_end(r, t, TASK_SKIPPED);
	run_revive_users(r, t);
	schedule_later(r);
}

bool
run_is_accepted(const struct run *r, const struct node *node)
{
	struct link **l;

	vec_each(l, &r->links)
		if ((*l)->node == node)
			return (*l)->accepted;
	return false;
}

const struct values *
run_values(const struct run *r)
{
	return r->values;
}

struct plan *
run_plan(const struct run *r)
{
	return r->plan;
}

enum run_mode
run_mode(const struct run *r)
{
	return r->opts.mode;
}

enum world
run_world(const struct run *r)
{
	return r->opts.world;
}

const char *
run_id(const struct run *r)
{
	return r->id;
}
