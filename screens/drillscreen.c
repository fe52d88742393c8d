/* A drill as it goes: the answers of the VM as a chart, what happens on the same time axis, the
 * guest's own numbers; then the verdict beside what was predicted and what was measured before. */
#include "screens/screens.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/wording.h"
#include "screens/drill-show.h"
#include "tui/gauge.h"
#include "tui/glyph.h"

enum { HEAD_ROWS = 3, CHART_MIN = 7, TELL_MIN = 6, TICK_MS = 500 };

struct drillscreen {
	struct screen screen;
	struct wizard *w;
	struct show_buttons buttons;
	uint64_t tick;
};

static struct activity *
activity_of(struct screen *screen)
{
	return ((struct drillscreen *)screen)->w->activity;
}

/* A show that was stopped, or went wrong, ends as any drill does: with its log. */
static bool
is_show(const struct activity *x)
{
	return x && x->show && !x->stopping && (x->runs || x->show->stage == SHOW_OVER);
}

static const char *
drill_title(struct screen *screen)
{
	struct activity *x = activity_of(screen);
	return x && x->task ? x->task->step->title : NULL;
}

static const char *
drill_hint(struct screen *screen)
{
	struct activity *x = activity_of(screen);
	struct drill_view v;
	if (!x)
		return NULL;
	if (is_show(x))
		return show_hint(&((struct drillscreen *)screen)->buttons);
	if (!x->runs)
		return _("Arrows scroll the chart, + and - zoom; PgUp and PgDn scroll the text.");
	drill_view(x->drill, &v);
	if (v.deed_ms)
		return _("Ctrl-C restores normal operation and ends the drill.");
	return _("Nothing has been done yet; Ctrl-C cancels the drill.");
}

/* ---- the head ---- */

static void
stage_words(const struct activity *x, const struct drill_view *v, struct str *out)
{
	int64_t now = v->ended_ms ? v->ended_ms : loop_now_ms(x->w->loop);
	str_add(out, v->stage == DRILL_ENDED ? activity_verdict(x, v)
					     : _(drill_stage_words[v->stage]));
	if (v->deed_ms) {
		str_addf(out, " %s ", glyph(GLYPH_DOT));
		duration_add(out, now - v->deed_ms);
	}
	bool measured = v->deed_ms && v->outage_ms > 0;
	if (measured || !x->lines.unpredicted)
		str_addf(out, " %s ", glyph(GLYPH_DOT));
	if (measured) {
		str_add(out, _("longest downtime "));
		duration_add(out, v->outage_ms);
	}
	if (x->lines.unpredicted)
		return;
	str_add(out, measured ? ", " : "");
	if (v->predicted.outage_ms >= 0) {
		str_add(out, measured ? _("predicted ") : _("predicted downtime "));
		duration_add(out, v->predicted.outage_ms);
	} else {
		str_add(out, _("no prediction"));
	}
}

/* How far: of the migration where it tells, else of what is predicted until the VM answers. */
static void
gauge_show(const struct activity *x, const struct drill_view *v, const struct area *a, int y)
{
	CLEAN_STR words = STR_INIT(256);
	long done = 0, total = 0;
	if (v->stage == DRILL_DOING && v->progress_total > 0) {
		done = v->progress_done;
		total = v->progress_total;
		/* a machine that stays connected is one whose memory moves while it runs */
		str_addf(&words, strcmp(v->predicted.connection, "kept") ? _("%d %% done")
									   : _("%d %% of memory copied"),
			 (int)(done * 100 / total));
	} else if (v->deed_ms && x->silent && v->predicted.outage_ms > 0) {
		done = (long)gaps_open(v->after);
		total = (long)v->predicted.outage_ms;
		str_add(&words, _("downtime "));
		duration_add(&words, done);
		done = done > total ? total : done;
	}
	if (words.len)
		gauge_paint(a, y, x->silent ? ROLE_FAIL : ROLE_BUSY, done, total, str_text(&words));
}

static void
guest_words(const struct activity *x, const struct drill_view *v, struct str *out)
{
	const struct promises *p = v->promises;
	if (!p->answers) {
		str_add(out, _("No data from the guest yet."));
		return;
	}
	str_addf(out, P_("Data check: %llu confirmed write", "Data check: %llu confirmed writes",
			 p->answers),
		 (unsigned long long)p->answers);
	if (x->silent && !p->lost) {
		str_addf(out, ", %s", x->runs ? _("waiting for the guest") : _("not verified"));
		return;
	}
	str_addf(out, ", %s, %s, %s", p->lost ? _("some LOST") : _("none lost"),
		 p->nonces > 1 ? _("VM rebooted") : _("no reboot"),
		 p->connections > 1 ? _("connection broken") : _("connection kept"));
}

static void
head_paint(const struct activity *x, const struct drill_view *v, const struct area *a)
{
	CLEAN_STR stage = STR_INIT(512);
	CLEAN_STR guest = STR_INIT(512);
	enum role role = v->stage != DRILL_ENDED ? ROLE_BUSY : v->verdict == DRILL_PASSED ? ROLE_OK :
			 v->verdict == DRILL_FAILED ? ROLE_FAIL : ROLE_WARN;
	stage_words(x, v, &stage);
	paint_clip(a, 0, 0, a->w, role, str_text(&stage), CLIP_END);
	guest_words(x, v, &guest);
	paint_clip(a, 1, 0, a->w, v->promises->lost ? ROLE_FAIL : ROLE_TEXT, str_text(&guest), CLIP_END);
	gauge_show(x, v, a, 2);
}

/* ---- the screen ---- */

static void
box_title(const struct drill_view *v, struct str *out)
{
	str_add(out, v->task->step->title);
	if (*v->args->variant)
		str_addf(out, " (%s)", drill_variant_name(v->task->step, v->args->variant));
	str_addf(out, " %s %s", glyph(GLYPH_DOT), v->args->vm);
	if (*v->args->node)
		str_addf(out, " %s %s", glyph(GLYPH_DOT), v->args->node);
	if (v->world == WORLD_SIMULATED)
		str_addf(out, " %s %s", glyph(GLYPH_DOT), _("SIMULATED"));
}

/* While it goes the chart has the room, afterwards what is told. */
static int
chart_rows(const struct activity *x, enum drill_stage stage, int h)
{
	int rows = x->runs ? h - TELL_MIN : h / 2 + 3;
	/* The chart lists the events itself. */
	if (x->strip.samples.n && stage >= DRILL_DOING && stage < DRILL_AUDITING && !x->log.finding)
		return h;
	return !x->strip.samples.n ? 0 : rows < CHART_MIN ? CHART_MIN : rows > 18 ? 18 : rows;
}

/* Time goes on while nothing happens. */
static void
tick(void *ctx)
{
	struct drillscreen *s = ctx;
	s->tick = 0;
	app_refresh(s->w->app);
}

static void
drill_paint(struct screen *screen, const struct area *a)
{
	struct drillscreen *s = (struct drillscreen *)screen;
	struct activity *x = activity_of(screen);
	struct drill_view v;
	CLEAN_STR title = STR_INIT(512);
	if (!x)
		return;
	if (x->runs && !s->tick)
		s->tick = loop_timer_add(s->w->loop, TICK_MS, tick, s);
	if (is_show(x)) {
		show_paint(x->show, &s->buttons, a);
		return;
	}
	drill_view(x->drill, &v);
	box_title(&v, &title);
	struct area box = paint_box(a, ROLE_BORDER, str_text(&title)), in = area_cols(&box, 1, -2);
	int head_rows = HEAD_ROWS - !x->runs; /* the last one is the gauge's */
	struct area head = area_rows(&in, 0, head_rows), rest = area_rows(&in, head_rows, -1);
	head_paint(x, &v, &head);
	if (x->order) {
		int used = paint_wrap(&rest, 0, ROLE_WARN, x->order);
		rest = area_rows(&rest, used, -1);
	}
	int rows = chart_rows(x, v.stage, rest.h);
	struct area chart = area_rows(&rest, 0, rows), log = area_rows(&rest, rows + (rows > 0), -1);
	if (rows) {
		strip_paint(&x->strip, &chart, true);
		if (rows < rest.h)
			paint_divider(a, rest.y - a->y + rows, NULL);
	}
	pager_paint(&x->log, &log, !rows);
}

static bool
drill_key(struct screen *screen, const struct key *k)
{
	struct drillscreen *s = (struct drillscreen *)screen;
	struct activity *x = s->w->activity;
	bool reads = k->action == ACTION_UP || k->action == ACTION_DOWN || k->action == ACTION_PAGE_UP ||
		     k->action == ACTION_PAGE_DOWN;
	if (!x)
		return false;
	if (is_show(x) && k->action != ACTION_SKIP && k->action != ACTION_EXPLAIN)
		return show_key(&s->buttons, k);
	reads |= x->log.finding || k->action == ACTION_FIND || k->action == ACTION_FIND_NEXT ||
		 k->action == ACTION_FIND_BEFORE || k->action == ACTION_CANCEL;
	if (reads ? pager_key(&x->log, k) : strip_key(&x->strip, k))
		return true;
	switch (k->action) {
	case ACTION_EXPLAIN:
		screen_drill_why(s->w, x->task->step);
		return true;
	case ACTION_SKIP:
		activity_hurry(s->w);
		return true;
	case ACTION_RETRY:
		if (!x->runs && !activity_again(s->w))
			app_close(screen->app, screen);
		return true;
	case ACTION_COMPARE:
		if (!x->runs)
			screen_strips(s->w, x->task->step, x->args.variant);
		return true;
	case ACTION_DRILLS:
		app_close(screen->app, screen);
		return true;
	default:
		return false;
	}
}

static void
drill_actions(struct screen *screen, struct action_set *set)
{
	struct activity *x = activity_of(screen);
	if (is_show(x)) {
		action_add(set, ACTION_EXPLAIN);
	} else {
		action_add(set, ACTION_ZOOM_IN);
		action_add(set, ACTION_ZOOM_OUT);
		action_add(set, ACTION_FOLLOW);
		action_add(set, ACTION_FIND);
	}
	action_add(set, ACTION_MAP);
	action_add(set, ACTION_BACK);
	if (x && x->runs) {
		action_add(set, ACTION_STOP);
		if (x->w->ws.world == WORLD_SIMULATED)
			action_add_as(set, ACTION_SKIP, _("Fast-forward"));
	} else if (is_show(x)) {
		action_add(set, ACTION_ENTER);
	} else {
		action_add_as(set, ACTION_RETRY, _("Repeat"));
		action_add_as(set, ACTION_COMPARE, _("History"));
	}
}

static bool
drill_editing(struct screen *screen)
{
	struct activity *x = activity_of(screen);
	return x && pager_editing(&x->log);
}

static void
drill_close(struct screen *screen)
{
	struct drillscreen *s = (struct drillscreen *)screen;
	loop_timer_del(s->w->loop, s->tick);
	free(s);
}

static const struct screen_ops drill_ops = {
	.title = drill_title,
	.hint = drill_hint,
	.paint = drill_paint,
	.key = drill_key,
	.actions = drill_actions,
	.editing = drill_editing,
	.close = drill_close,
};

void
screen_drill(struct wizard *w)
{
	if (!w->activity || (app_top(w->app) && app_top(w->app)->ops == &drill_ops))
		return;
	struct drillscreen *s = xcalloc(1, sizeof *s);
	s->screen.ops = &drill_ops;
	s->w = w;
	s->buttons = (struct show_buttons){ .focus = BUTTON_COCKPIT, .w = w };
	app_push(w->app, &s->screen);
}
