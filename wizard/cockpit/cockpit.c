/* What goes on in the cockpit: looks and probes. */
#include "wizard/cockpit/priv.h"

#include <string.h>

enum {
	PAUSE_MS = 2000,
	PAUSE_MAX_MS = 30 * 1000,
	PAUSE_SHARE = 4, /* a pause lasts so many times as long as the look before it */
	SAMPLE_MS = 1000,
	PROBES_MAX = 8, /* each may be an SSH session, and sshd allows ten on a connection */
};

static struct loop *
loop_of(const struct cockpit *c)
{
	return c->host.ws->loop;
}

/* Milliseconds of the loop's clock that pass in so many real ones. */
static int64_t
paced(const struct cockpit *c, int64_t ms)
{
	if (c->host.ws->world != WORLD_SIMULATED || !c->host.speed)
		return ms;
	return (ms * c->host.speed + 999) / 1000;
}

void
cockpit_changed(const struct cockpit *c)
{
	if (c->front.changed)
		c->front.changed(c->front.ctx);
}

static bool
host_is_busy(const struct cockpit *c)
{
	return c->host.busy && c->host.busy(c->host.ctx);
}

/* ---- probes ---- */

/* A second in which any probe was lost shows as lost. */
void
cockpit_sample(void *ctx, const struct vm *vm, int32_t rtt_us)
{
	struct cockpit *c = ctx;
	struct cockpit_row *r = cockpit_row_find(c, COCKPIT_VM, vm->name);
	int64_t now = loop_now_ms(loop_of(c));

	if (!r)
		return;
	if (c->host.sample)
		c->host.sample(c->host.ctx, vm, rtt_us);
	if (r->nsamples && now - r->sampled_ms < paced(c, SAMPLE_MS)) {
		if (rtt_us == PING_LOST)
			r->samples[r->nsamples - 1] = PING_LOST;
		return;
	}
	if (r->nsamples == COCKPIT_SAMPLES)
		memmove(r->samples, r->samples + 1, --r->nsamples * sizeof *r->samples);
	r->samples[r->nsamples++] = rtt_us;
	r->sampled_ms = now;
	cockpit_changed(c);
}

static bool
action_probes(const struct cockpit *c, const struct vm *vm)
{
	const struct operation *op = cockpit_operation(c);
	const struct effect *e;

	if (op)
		vec_each(e, &op->effects)
			if (e->vm == vm)
				return true;
	return false;
}

static bool
probe_is_due(const struct cockpit_row *r)
{
	const struct status_vm *v = r->guest;

	return r->vm && *r->vm->address && v && v->state != GUEST_STOPPED &&
	       v->state != GUEST_UNKNOWN;
}

/* Of the VMs that are due, the number of the first one that gets a probe. */
static size_t
probes_first(const struct cockpit *c, size_t most)
{
	size_t due = 0, before = 0;

	for (size_t i = 0; i < c->rows.n; i++)
		if (probe_is_due(&c->rows.at[i])) {
			due++;
			before += i < c->focus;
		}
	if (due <= most || before < most / 2)
		return 0;
	return before + most / 2 > due ? due - most : before - most / 2;
}

void
cockpit_probes_adjust(struct cockpit *c)
{
	const struct workspace *ws = c->host.ws;
	const struct downtimes_spec spec = {
		.loop = ws->loop, .sv = ws->sv, .model = &ws->model, .world = ws->world,
		.emulated = true, /* the slower pace is enough for the eye */
		.on_sample = cockpit_sample, .ctx = c,
	};
	bool on = c->watching && !host_is_busy(c);
	size_t most = ws->world == WORLD_SIMULATED ? c->rows.n : PROBES_MAX;
	size_t first = probes_first(c, most), number = 0;
	struct cockpit_row *r;

	if (!on)
		c->probes = downtimes_free(c->probes);
	else if (!c->probes)
		c->probes = downtimes_new(&spec);
	vec_each(r, &c->rows) {
		bool due = probe_is_due(r);
		bool wanted = on && due && number >= first && number < first + most;

		number += due;
		if (!r->vm)
			continue;
		if (on && (!wanted || action_probes(c, r->vm) || !downtimes_of(c->probes, r->vm)))
			downtimes_drop(c->probes, r->vm);
		if (wanted && !action_probes(c, r->vm))
			downtimes_add(c->probes, r->vm);
		/* A drill of the host brings its own samples. */
		bool fed = host_is_busy(c) &&
			   loop_now_ms(ws->loop) - r->sampled_ms < paced(c, 3 * SAMPLE_MS);

		if (!wanted && !fed && !action_probes(c, r->vm))
			r->nsamples = 0;
	}
}

void
cockpit_focus(struct cockpit *c, size_t row)
{
	c->focus = row;
}

/* ---- looks ---- */

struct relayed {
	struct cockpit *c;
	ask_answer_fn answer;
	void *ctx;
};

/* What was declined once is not asked again at every look. */
static void
look_answered(void *ctx, const char *text)
{
	struct relayed relayed = *(struct relayed *)ctx;

	free(ctx);
	relayed.c->quiet |= !text;
	relayed.answer(relayed.ctx, text);
}

static void
look_asks(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct cockpit *c = ctx;

	if (c->quiet || !c->host.asker.fn) {
		answer(answer_ctx, NULL);
		return;
	}
	struct relayed *relayed = xcalloc(1, sizeof *relayed);

	*relayed = (struct relayed){ c, answer, answer_ctx };
	ask_put(&c->host.asker, question, look_answered, relayed);
}

static void look_begin(void *ctx);

static void
look_ended(void *ctx, int code)
{
	struct cockpit *c = ctx;
	int64_t pause = (loop_now_ms(loop_of(c)) - c->asked_ms) * PAUSE_SHARE;
	struct status *before = c->status;

	(void)code;
	c->status = status_of(c->look);
	status_rates_set(c->status, before);
	status_free(before);
	c->look = steprun_free(c->look);
	pause = pause < PAUSE_MS ? PAUSE_MS : pause > PAUSE_MAX_MS ? PAUSE_MAX_MS : pause;
	c->pause_ms = pause > paced(c, PAUSE_MS) ? pause : paced(c, PAUSE_MS);
	if (c->watching || c->again)
		c->timer = loop_timer_add(loop_of(c), c->again ? 0 : c->pause_ms, look_begin, c);
	cockpit_rows_update(c);
	cockpit_probes_adjust(c);
	if (c->host.looked)
		c->host.looked(c->host.ctx, c->status);
	cockpit_changed(c);
	if (c->front.looked && !c->again)
		c->front.looked(c->front.ctx);
}

static void
look_begin(void *ctx)
{
	struct cockpit *c = ctx;
	const struct action_front front = { .ws = c->host.ws, .asker = { look_asks, c, NULL } };

	loop_timer_del(loop_of(c), c->timer);
	c->again = c->look != NULL;
	if (c->again)
		return;
	if (c->host.idle && !c->why && !cockpit_acts(c) && !c->jobs.n && !host_is_busy(c)) {
		if (c->host.ws->world == WORLD_SIMULATED)
			c->probes = downtimes_free(c->probes);
		c->host.idle(c->host.ctx);
	}
	c->asked_ms = loop_now_ms(loop_of(c));
	c->look = status_ask(&front, STATUS_FULL, look_ended, c);
}

void
cockpit_look(struct cockpit *c, bool quiet)
{
	c->quiet = quiet;
	look_begin(c);
}

void
cockpit_watch(struct cockpit *c, bool on)
{
	c->watching = on;
	if (on) {
		cockpit_look(c, false);
		return;
	}
	c->again = false;
	loop_timer_del(loop_of(c), c->timer);
	cockpit_probes_adjust(c);
}

static void
why_ended(void *ctx, struct why *why)
{
	struct cockpit *c = ctx;

	c->why = NULL;
	if (c->front.explained)
		c->front.explained(c->front.ctx, why);
	why_free(why);
}

void
cockpit_why(struct cockpit *c, const struct cockpit_row *r)
{
	const struct action_front front = { .ws = c->host.ws, .asker = { look_asks, c, NULL } };
	const char *about = NULL;

	if (c->why)
		return;
	if (r && r->vm)
		about = r->vm->name;
	else if (r && r->kind == COCKPIT_NODE)
		about = r->node->name;
	c->quiet = false;
	c->why = why_ask(&front, WHY_DEFAULT_S, about, why_ended, c);
}

void
cockpit_look_later(struct cockpit *c)
{
	c->why = why_free(c->why);
	c->look = steprun_free(c->look);
	loop_timer_del(loop_of(c), c->timer);
	if (c->watching)
		c->timer = loop_timer_add(loop_of(c), paced(c, PAUSE_MS), look_begin, c);
}

/* ---- making ---- */

struct cockpit *
cockpit_new(const struct cockpit_host *host)
{
	struct cockpit *c = xcalloc(1, sizeof *c);

	c->host = *host;
	c->progress = c->outcome = c->output = STR_INIT(COCKPIT_TEXT_MAX);
	cockpit_rows_init(c);
	return c;
}

void
cockpit_attach(struct cockpit *c, const struct cockpit_front *front)
{
	const struct cockpit_front before = c->front;

	c->front = front ? *front : (struct cockpit_front){ 0 };
	if (before.gone)
		before.gone(before.ctx);
}

struct cockpit *
cockpit_free(struct cockpit *c)
{
	if (!c)
		return NULL;
	cockpit_attach(c, NULL);
	loop_timer_del(loop_of(c), c->timer);
	while (c->jobs.n)
		cockpit_job_free(c->jobs.at[0]);
	vec_free(&c->jobs);
	update_free(c->update);
	cockpit_displays_free(c);
	why_free(c->why);
	steprun_free(c->look);
	downtimes_free(c->probes);
	status_free(c->status);
	cockpit_rows_free(c);
	str_done(&c->progress);
	str_done(&c->outcome);
	str_done(&c->output);
	free(c);
	return NULL;
}
