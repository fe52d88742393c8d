/* The drill under way: begun, stopped, and told to the chart, the map, the journal and the front. */
#include "wizard/drills.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/bystanders.h"
#include "engine/view/wording.h"
#include "wizard/cockpit/priv.h"
#include "wizard/failover-show.h"
#include "wizard/pings.h"
#include "wizard/reread.h"
#include "wizard/wizardcockpit.h"

enum { CHART_COLUMNS = 70, AROUND_MS = 30000, TEXT_BYTES = 8192 };
enum { MARGIN_WIDTH = 9, PERCENT_STEP = 25 };

/* ---- which there are ---- */

static const char *
power_variant(const struct wizard *w)
{
	if (w->ws.world == WORLD_REAL)
		return "hand";
	return w->ws.world == WORLD_LAB || w->ws.model.cluster.platform == PLATFORM_HYPERV ? "lab"
											 : "agent";
}

static void
tutorial_first(const struct wizard *w, struct drill_offers *o)
{
	const char *const drills[][2] = {
		{ "drill/live", "" },           { "drill/quick", "" },
		{ "drill/move", "shutdown" },   { "drill/service", "stopped" },
		{ "drill/reboot", "ordered" },  { "drill/power", power_variant(w) },
	};

	for (size_t d = 0; d < sizeof drills / sizeof *drills; d++)
		for (size_t i = o->tutorial; i < o->at.n; i++) {
			const struct drill_offer found = o->at.at[i];
			struct drill_offer *place = &o->at.at[o->tutorial];

			if (strcmp(found.step->id, drills[d][0]) != 0 ||
			    strcmp(found.variant, drills[d][1]) != 0)
				continue;
			memmove(place + 1, place, (i - o->tutorial++) * sizeof *place);
			*place = found;
		}
}

void
drill_offers_fill(struct wizard *w, struct drill_offers *ret)
{
	struct step **s;
	ret->at.n = ret->tutorial = 0;
	vec_each(s, &w->ws.catalog->steps) {
		if (!drill_is_for(*s, w->ws.model.cluster.platform))
			continue;
		for (size_t i = 0; i < (*s)->variants.n; i++)
			vec_push(&ret->at,
				 drill_offer_read(w->ws.journal, *s, (*s)->variants.at[i]));
		if (!(*s)->variants.n)
			vec_push(&ret->at, drill_offer_read(w->ws.journal, *s, ""));
	}
	tutorial_first(w, ret);
}

void
drill_offers_done(struct drill_offers *o)
{
	vec_free(&o->at);
}

bool
drill_has_victim(const struct step *s)
{
	return s->on == ON_HYPERVISOR;
}

/* ---- the chart ---- */

static int64_t
chart_ms(const struct activity *x, int64_t at_ms)
{
	return x->zero_ms && at_ms > x->zero_ms ? at_ms - x->zero_ms : 0;
}

/* The demo's chart ends when the VMs are back. */
static bool
chart_is_over(const struct activity *x)
{
	return x->show && x->show->stage == SHOW_OVER;
}

static void
chart_event(struct activity *x, int64_t at_ms, enum role role, const char *text)
{
	if (!chart_is_over(x))
		strip_event(&x->strip, chart_ms(x, at_ms), role, text);
	str_put(x->latest, sizeof x->latest, text);
}

/* All of what is predicted shall fit, and a little before and after it. */
static void
chart_scale(struct activity *x, const struct drill_view *v)
{
	static const int scales[] = { 100, 200, 500, 1000, 2000, 5000, 10000 };
	int64_t whole = AROUND_MS + (v->predicted.outage_ms > 0 ? v->predicted.outage_ms : 0);
	size_t i = v->predicted.emulated ? 2 : 0; /* no column without a probe */
	while (i + 1 < sizeof scales / sizeof *scales && scales[i] * (int64_t)CHART_COLUMNS < whole)
		i++;
	x->strip.per_column_ms = scales[i];
}

/* A phase is told at its end: it lasted since the one before it. */
static void
chart_phase(struct activity *x, const struct drill_event *e, const char *title)
{
	static const enum role roles[] = {
		[PHASE_DETECT] = ROLE_WARN,  [PHASE_FENCE] = ROLE_WARN,	    [PHASE_START] = ROLE_BUSY,
		[PHASE_ANSWER] = ROLE_BUSY,  [PHASE_SETTLED] = ROLE_OK,	    [PHASE_REDUNDANT] = ROLE_OK,
		[PHASE_OTHER] = ROLE_TEXT,
	};
	CLEAN_STR text = STR_INIT(256);
	int64_t at = chart_ms(x, e->phase->at_ms);
	/* that it answers again ends the silence alone */
	if (e->phase->id == PHASE_ANSWER && x->silence_ms > x->phase_ms)
		x->phase_ms = x->silence_ms;
	if (at > x->phase_ms && !chart_is_over(x) && !(x->show && e->phase->id == PHASE_SETTLED)) {
		str_add(&text, title);
		if (x->show)
			str_addf(&text, " %d s", (int)((at - x->phase_ms + 500) / 1000));
		strip_phase(&x->strip, x->phase_ms, roles[e->phase->id], text.s);
		str_clear(&text);
		strip_phase(&x->strip, at, ROLE_TEXT, NULL);
		x->phase_ms = at;
	}
	drill_event_add(&text, x->task->step, e->phase->name, e->phase->node);
	chart_event(x, e->phase->at_ms, roles[e->phase->id], str_text(&text));
}

/* Where the VM is now: the map moves it. */
static void
map_move(struct activity *x, const struct drill_phase *p)
{
	CLEAN_STR name = STR_INIT(NAME_SIZE + 16);
	if (p->id != PHASE_START || !*p->node)
		return;
	str_addf(&name, "vm.node(%s)", x->args.vm);
	viewmap_event(x->w->map, &(struct event){ .type = EV_VALUE, .name = str_text(&name),
						  .text = p->node });
}

static void
sample_show(struct activity *x, const struct drill_view *v)
{
	const struct ping_sample *s = &v->samples[v->nsamples - 1];
	if (!x->zero_ms)
		x->zero_ms = s->sent_ms;
	x->silent = v->deed_ms && s->rtt_us == PING_LOST;
	if (!chart_is_over(x))
		strip_sample(&x->strip, chart_ms(x, s->sent_ms), s->rtt_us);
	const struct vm *vm = model_vm(&x->w->ws.model, v->args->vm);
	if (vm && x->w->cockpit && x->w->cockpit->status)
		cockpit_sample(x->w->cockpit, vm, s->rtt_us); /* which passes it on to the map */
	else
		pings_take(x->w, v->args->vm, s->rtt_us);
}

static void
stage_show(struct activity *x, const struct drill_view *v, int64_t at_ms)
{
	if (v->stage == DRILL_STEADY)
		chart_scale(x, v);
	if (v->stage == DRILL_DOING) {
		x->strip.zero_ms = x->phase_ms = chart_ms(x, v->deed_ms);
		chart_event(x, v->deed_ms, ROLE_ACCENT, _("drill started"));
	}
	if (v->stage == DRILL_RESTORING)
		chart_event(x, at_ms, ROLE_CHANGED, _("restoring normal operation"));
}

static void
event_show(struct activity *x, const struct drill_event *e, const struct drill_view *v)
{
	CLEAN_STR text = STR_INIT(256);
	if (e->type == DRILL_EV_SAMPLE) {
		sample_show(x, v);
	} else if (e->type == DRILL_EV_STAGE) {
		stage_show(x, v, e->at_ms);
	} else if (e->type == DRILL_EV_SILENCE) {
		str_addf(&text, _("%s is unreachable"), v->args->vm);
		x->silence_ms = chart_ms(x, v->samples[v->nsamples - 1].sent_ms);
		chart_event(x, v->samples[v->nsamples - 1].sent_ms, ROLE_FAIL, str_text(&text));
	} else if (e->type == DRILL_EV_PHASE) {
		chart_phase(x, e, drill_phase_noun(v->task->step, e->phase->name));
		map_move(x, e->phase);
	}
}

/* What a person shall do stays to be read after the name is typed, until something comes of it. */
static void
order_keep(struct activity *x, const char *text)
{
	free(x->order);
	x->order = text ? xstrdup(text) : NULL;
}

static void
on_line(void *ctx, const struct drill_line *line)
{
	static const enum role roles[] = {
		[TONE_TEXT] = ROLE_TEXT,    [TONE_TITLE] = ROLE_TITLE,     [TONE_DIM] = ROLE_DIM,
		[TONE_FAULT] = ROLE_ACCENT, [TONE_RESTORE] = ROLE_CHANGED, [TONE_OK] = ROLE_OK,
		[TONE_WARN] = ROLE_WARN,    [TONE_FAIL] = ROLE_FAIL,       [TONE_HINT] = ROLE_HINT,
	};
	struct activity *x = ctx;
	CLEAN_STR text = STR_INIT(TEXT_BYTES);
	drill_line_add(&text, &x->lines, line);
	x->w->front->drill_line(x->w, roles[line->tone], str_text(&text));
}

static void
on_event(void *ctx, const struct drill_event *e)
{
	struct activity *x = ctx;
	struct drill_view v;
	drill_view(e->drill, &v);
	x->args = *v.args; /* with what was left open */
	if (e->type == DRILL_EV_PHASE || v.stage >= DRILL_AUDITING)
		order_keep(x, NULL);
	event_show(x, e, &v);
	drill_lines_event(&x->lines, e);
	x->w->front->changed(x->w);
}

/* ---- the questions ---- */

/* With what is predicted, so that one knows what one agrees to. */
static void
on_ask(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	struct activity *x = front;
	struct ask q = *question;
	struct drill_view v;
	CLEAN_STR text = STR_INIT(TEXT_BYTES);
	drill_view(x->drill, &v);
	if (str_starts(q.id, "hand:")) {
		order_keep(x, q.title);
		q.text = q.title;
		q.title = _("Manual action");
	} else if (q.type == ASK_CONFIRM || q.type == ASK_NAME) {
		str_add(&text, bystanders_question(x->others, &q));
		str_add(&text, text.len ? "\n\n" : "");
		drill_prediction_add(&text, &v);
		str_add(&text, "\n\n");
		str_add(&text, x->w->ws.world == WORLD_SIMULATED
			? _("SIMULATED: no real machine is touched.")
			: _("This will affect the VM's clients. Normal operation is restored afterwards."));
		q.text = str_text(&text);
	}
	ask_put(&x->w->asker, &q, answer, ctx);
}

/* ---- from its beginning to its end ---- */

bool
activity_runs(const struct wizard *w)
{
	return w->activity && w->activity->runs;
}

bool
activity_declined(const struct activity *x, const struct drill_view *v)
{
	return drill_was_declined(&x->lines, v);
}

const char *
activity_verdict(const struct activity *x, const struct drill_view *v)
{
	return activity_declined(x, v) ? _("declined") : _(drill_verdict_words[v->verdict]);
}

void
activity_drop(struct wizard *w)
{
	struct activity *x = w->activity;
	if (!x)
		return;
	if (x->runs)
		w->running = w->stopping = w->unattended = false;
	x->show = failover_show_free(x->show);
	x->others = bystanders_free(x->others);
	str_done(&x->returns);
	x->drill = drill_free(x->drill);
	x->kept = drill_journal_free(x->kept);
	x->plan = plan_free(x->plan);
	strip_done(&x->strip);
	pager_done(&x->log);
	free(x->order);
	free(x);
	w->activity = NULL;
}

void
activity_result_add(struct str *out, const struct activity *x)
{
	struct drill_view v;
	drill_view(x->drill, &v);
	str_addf(out, _("%s: %s"), v.task->step->title, activity_verdict(x, &v));
	if (v.outage_ms > 0) {
		str_add(out, _(", downtime "));
		duration_add(out, v.outage_ms);
	}
	str_addf(out, "\n%s", str_text(&x->returns));
}

static void
activity_end(struct activity *x, int code)
{
	struct wizard *w = x->w;
	x->runs = false;
	workspace_unlock(&w->ws);
	if (x->strip.follow)
		strip_rewind(&x->strip);
	w->running = w->stopping = w->unattended = false;
	pings_pause(w, false);
	if (w->ws.world == WORLD_SIMULATED)
		loop_clock_virtual(w->loop, w->setup.speed);
	w->code = code;
	w->front->drill_over(w, code);
	w->front->changed(w);
}

static void
on_over(void *ctx, int code)
{
	struct activity *x = ctx;
	x->code = code;
	if (x->w->leaving || x->stopping)
		activity_end(x, code);
	else
		bystanders_await(x->others);
}

static void
others_say(void *ctx, bool warning, const char *line)
{
	struct activity *x = ctx;
	if (x->begun)
		str_addf(&x->returns, "%s\n", line);
	str_put(x->latest, sizeof x->latest, line);
	x->w->front->drill_line(x->w, warning ? ROLE_WARN : ROLE_TEXT, line);
	x->w->front->changed(x->w);
}

static void
activity_start(void *ctx)
{
	struct activity *x = ctx;
	x->begun = true;
	drill_start(x->drill, on_over, x);
	if (x->stopping)
		drill_stop(x->drill);
}

static void
others_done(void *ctx, int code)
{
	struct activity *x = ctx;
	if (x->begun) {
		activity_end(x, x->code);
	} else if (!code && x->show) {
		show_count_down(x->show, activity_start);
	} else {
		activity_start(x);
		if (code && !x->stopping)
			drill_stop(x->drill);
	}
}

static void
others_find(struct activity *x)
{
	x->returns = STR_INIT(TEXT_BYTES);
	x->others = bystanders_find(&(struct bystanders_spec){
		.front = { .ws = &x->w->ws, .asker = x->w->asker }, .drill = x->drill,
		.person = !x->w->unattended,
		.say = others_say, .done = others_done, .ctx = x,
	});
}

/* True if the drill itself has not begun, or is over. */
static bool
others_stop(struct activity *x)
{
	if (!bystanders_stop(x->others) && x->begun)
		return false;
	x->stopping = x->lines.stopping = true;
	x->w->front->unask(x->w);
	return true;
}

static bool
activity_prepare(struct activity *x, const struct step *s, struct err *err)
{
	struct wizard *w = x->w;
	const struct selection sel = { .drills = true };
	struct drill_sink sinks[2] = { { on_event, x } };
	size_t n = 1;
	x->plan = wizard_plan(w, &sel);
	if (!x->plan)
		return false;
	x->task = drill_task(x->plan, s->name, *x->args.vm ? x->args.vm : NULL,
			     drill_has_victim(s) && *x->args.node ? x->args.node : NULL);
	if (!x->task) {
		err_set(err, E_INPUT, _("the drill '%s' does not apply to this VM or node"),
			s->title);
		err_hint(err, _("Choose another VM or another node."));
		return false;
	}
	/* last, so that what is compared with is what was before */
	if (w->ws.journal) {
		x->kept = drill_journal_new(w->ws.journal);
		sinks[n++] = (struct drill_sink){ drill_journal_event, x->kept };
	}
	const struct drill_opts opts = {
		.world = w->ws.world,
		.args = x->args,
		.pins_path = w->ws.pins,
		.lease = w->ws.world != WORLD_SIMULATED,
	};
	x->drill = drill_new(w->loop, x->plan, x->task, w->setup.sv, &x->asker, &opts, sinks, n, err);
	return x->drill != NULL;
}

bool
activity_begin(struct wizard *w, const struct step *s, const struct drill_args *args)
{
	struct err err = { 0 };
	if (wizard_cockpit_forbids(w))
		return false;
	if (wizard_checking(w))
		wizard_abort(w);
	if (w->running) {
		w->front->note(w,
			       _("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
		return false;
	}
	if (reread_is_due(w))
		return false;
	activity_drop(w);
	struct activity *x = xcalloc(1, sizeof *x);
	w->activity = x;
	*x = (struct activity){ .w = w, .args = *args, .asker = { .fn = on_ask, .front = x } };
	x->lines = (struct drill_lines){
		.line = on_line,
		.ctx = x,
		.journal = w->ws.journal,
		.margin_width = MARGIN_WIDTH,
		.percent_step = PERCENT_STEP,
		.reasons = true,
		.unpredicted = w->setup.host != NULL,
	};
	strip_init(&x->strip, 0);
	pager_init(&x->log);
	x->log.follow = x->log.wrap = true;
	if (workspace_lock(&w->ws, &err) || !activity_prepare(x, s, &err)) {
		workspace_unlock(&w->ws);
		if (err.code)
			wizard_error(w, &err);
		activity_drop(w);
		return false;
	}
	const struct map_vm *v = viewmap_vm(w->map, x->args.vm);
	x->on_host = v && v->node && !strcmp(v->node->name, x->args.node);
	pings_pause(w, true);
	x->runs = w->running = true;
	others_find(x);
	return true;
}

bool
activity_again(struct wizard *w)
{
	struct activity *x = w->activity;
	const struct step *step = x->task->step;
	struct drill_args args = x->args;
	const struct map_vm *v = viewmap_vm(w->map, args.vm);
	/* the VM may live elsewhere since the last time */
	if (x->on_host && v && v->node)
		str_put(args.node, sizeof args.node, v->node->name);
	if (v && v->node && !strcmp(args.to, v->node->name))
		args.to[0] = '\0';
	return activity_begin(w, step, &args);
}

void
activity_abort(struct wizard *w)
{
	if (activity_runs(w) && !others_stop(w->activity))
		drill_abort(w->activity->drill);
}

void
activity_stop(struct wizard *w)
{
	struct activity *x = w->activity;
	struct drill_view v;
	if (!activity_runs(w) || others_stop(x))
		return;
	if (x->stopping) {
		w->front->note(w, drill_at_risk(x->drill)
			       ? _("Quitting now; normal operation is NOT restored.")
			       : _("Quitting now."));
		drill_abort(x->drill);
		return;
	}
	x->stopping = x->lines.stopping = w->stopping = true;
	drill_view(x->drill, &v);
	w->front->unask(w);
	w->front->note(w, v.deed_ms
		       ? _("Stopping: restoring normal operation first. Ctrl-C again quits now.")
				    : _("Stopping: nothing has been done yet."));
	drill_cancel_job(x->drill);
	drill_stop(x->drill);
}

void
activity_hurry(struct wizard *w)
{
	if (!activity_runs(w))
		return;
	w->activity->hurried = true;
	if (w->ws.world == WORLD_SIMULATED)
		loop_clock_virtual(w->loop, 0);
	else
		w->front->note(w, _("Time can be sped up only in the simulated world."));
}
