/* Lends a run's lock and leases to other commands, and waits to get them back. */
#include "engine/run/lending.h"

#include <string.h>
#include "base/nls.h"
#include "base/wall.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/request.h"

enum { RETRY_LEAST_MS = 1000, RETRY_SPREAD_MS = 1000, UNDECIDED_MS = 250 };
enum { ASLEEP_S = LEASE_S / 2 }; /* between two renewals, after which a lease may have expired */

static bool
all_jobs_yield(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->holders)
		if (!run_progress(r, *t)->job.yields || (*t)->state != TASK_APPLYING)
			return false;
	return r->holders.n > 0;
}

/* Two scripts that change a lease could overtake each other. */
static bool
heads_are_open(const struct run *r)
{
	for (const struct request *req = r->requests; req; req = req->next)
		if (req->kind == REQUEST_HEAD && !req->link->silent)
			return true;
	return false;
}

static void
leases_send(struct run *r, enum lease lease)
{
	struct link **l;

	vec_each(l, &r->links)
		if ((*l)->leased && link_is_ready(*l) && (lease != LEASE_LEND || !(*l)->lent)) {
			(*l)->lent = lease == LEASE_LEND;
			request_head(*l, lease);
		}
}

static void
lend(struct run *r)
{
	r->opts.lend_lock(r->opts.lock_ctx, true, NULL);
	r->lending.state = LENDING_LENT;
	leases_send(r, LEASE_LEND);
}

static bool
has_begun(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->state == TASK_CHANGED || stage_is_change(run_progress(r, *t)->stage))
			return true;
	return false;
}

/* The loop's clock stands still while a laptop sleeps, so the date is used. */
void
lending_after_sleep(struct run *r)
{
	bool has_slept = r->awake_s && wall_now() - r->awake_s > ASLEEP_S;

	r->awake_s = wall_now();
	if (has_slept && r->opts.lease && r->opts.shares_lease && r->opts.lend_lock &&
	    r->lending.state == LENDING_NONE && !r->closing && has_begun(r))
		lend(r);
}

static void
retry_due(void *ctx)
{
	struct run *r = ctx;

	r->lending.timer = 0;
	schedule_later(r);
}

/* Two runs that have each got some of the leases must not try again at the same moment. */
static void
retry_later(struct run *r)
{
	const char *text = _("waiting for another bascule session to finish its change");
	int64_t ms = RETRY_LEAST_MS + (int64_t)(hash64(r->id, strlen(r->id)) % RETRY_SPREAD_MS);
	struct task *t = r->holders.n ? r->holders.at[0] : r->plan->tasks.at[0];

	r->lending.timer = loop_timer_add(r->loop, ms, retry_due, r);
	if (!r->lending.announced)
		run_emit(r, &(struct event){ .type = EV_HINT, .task = t, .name = "awaiting-turn",
					     .text = text, .len = strlen(text) });
	r->lending.announced = true;
}

static void
reclaim(struct run *r)
{
	struct err err = { 0 };
	int code = r->opts.lend_lock(r->opts.lock_ctx, false, &err);

	if (code == E_BUSY) {
		retry_later(r);
	} else if (code == -EAGAIN) {
		r->lending.timer = loop_timer_add(r->loop, UNDECIDED_MS, retry_due, r);
	} else if (code) {
		run_fatal(r, &err);
	} else {
		r->lending.state = LENDING_ASKED;
		leases_send(r, r->opts.shares_lease ? LEASE_SHARE : LEASE_RESUME);
		schedule_later(r);
	}
}

/* An action only verifies its last job, but an apply also records its cluster file. */
bool
lending_waits(const struct run *r)
{
	return r->lending.state != LENDING_NONE && !r->stopping &&
	       (r->lending.change_due || (!r->opts.shares_lease && !all_jobs_yield(r)));
}

void
lending_advance(struct run *r)
{
	if (!r->opts.lend_lock || r->fatal.code || heads_are_open(r))
		return;
	switch (r->lending.state) {
	case LENDING_NONE:
		if (all_jobs_yield(r))
			lend(r);
		break;
	case LENDING_LENT:
		if (lending_waits(r) && !r->lending.timer)
			reclaim(r);
		else
			leases_send(r, LEASE_LEND); /* to a node that has answered late */
		break;
	case LENDING_REFUSED:
		lend(r);
		retry_later(r);
		break;
	case LENDING_ASKED:
		r->lending = (struct lending){ 0 };
		agenda_wake_all(r->agenda);
		schedule_later(r);
		break;
	}
}

enum lease
lending_renewal(const struct run *r)
{
	return r->lending.state == LENDING_LENT ? LEASE_LEND : LEASE_NONE;
}

bool
run_is_lent(const struct run *r)
{
	return r->lending.state == LENDING_LENT;
}
