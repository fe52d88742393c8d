/* Charts of drills that are over: the last time above, an earlier one below it on the same time axis. */
#include "screens/screens.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/wording.h"
#include "wizard/drills.h"
#include "tui/glyph.h"

enum { BEFORE_MS = 5000, RECORDS_MAX = 100 };

struct chart {
	size_t record;
	struct strip strip;
};

struct stripscreen {
	struct screen screen;
	struct wizard *w;
	const struct step *step;
	VEC(struct drill_record) records; /* newest first */
	struct chart charts[2];
};

static int
record_take(void *ctx, const struct drill_record *r)
{
	struct stripscreen *s = ctx;
	if (r->outage_ms >= 0)
		vec_push(&s->records, *r);
	return s->records.n == RECORDS_MAX;
}

/* ---- one chart ---- */

static int
sample_take(void *ctx, const struct ping_sample *p)
{
	struct strip *strip = ctx;
	if (p->sent_ms >= -BEFORE_MS)
		strip_sample(strip, p->sent_ms + BEFORE_MS, p->rtt_us == PING_LOST ? -1 : p->rtt_us);
	return 0;
}

struct phases {
	const struct step *step;
	struct strip *strip;
	int64_t from_ms;
};

static void
phase_take(void *ctx, const char *name, const char *node, int64_t at_ms)
{
	struct phases *p = ctx;
	const char *title = drill_phase_noun(p->step, name);
	CLEAN_STR text = STR_INIT(256);
	drill_event_add(&text, p->step, name, node);
	if (at_ms > p->from_ms) {
		strip_phase(p->strip, p->from_ms + BEFORE_MS, ROLE_BUSY, title);
		strip_phase(p->strip, at_ms + BEFORE_MS, ROLE_TEXT, NULL);
		p->from_ms = at_ms;
	}
	strip_event(p->strip, at_ms + BEFORE_MS, ROLE_TEXT, str_text(&text));
}

/* The deed stands at the same column in both. */
static void
chart_load(struct stripscreen *s, struct chart *c, size_t record)
{
	const struct drill_record *r = &s->records.at[record];
	struct phases phases = { .step = s->step, .strip = &c->strip };
	struct err err = { 0 };
	int per_column_ms = c->strip.per_column_ms;
	int64_t left_ms = c->strip.left_ms;
	strip_done(&c->strip);
	strip_init(&c->strip, per_column_ms);
	c->record = record;
	c->strip.zero_ms = BEFORE_MS;
	c->strip.tied = true;
	c->strip.follow = false;
	c->strip.left_ms = left_ms;
	if (journal_drill_samples(s->w->ws.journal, r->id, sample_take, &c->strip, &err) ||
	    journal_drill_phases(s->w->ws.journal, r->id, phase_take, &phases, &err))
		wizard_error(s->w, &err);
}

/* ---- the screen ---- */

static const char *
strips_title(struct screen *screen)
{
	return ((struct stripscreen *)screen)->step->title;
}

static const char *
strips_hint(struct screen *screen)
{
	return ((struct stripscreen *)screen)->records.n < 2
		? _("Left and Right scroll the chart, + and - zoom.")
		: _("Up, Down: compare with another run. Left, Right: scroll. + and -: zoom.");
}

static void
chart_paint(struct stripscreen *s, struct chart *c, const struct area *a, bool focused)
{
	const struct drill_record *r = &s->records.at[c->record];
	CLEAN_STR title = STR_INIT(512);
	moment_add(&title, r->began);
	str_addf(&title, " %s %s", glyph(GLYPH_DOT), drill_verdict_word(r->verdict));
	str_add(&title, _(", downtime "));
	duration_add(&title, r->outage_ms);
	if (*r->node)
		str_addf(&title, " %s %s", glyph(GLYPH_DOT), r->node);
	struct area in = paint_box(a, ROLE_BORDER, str_text(&title));
	in = area_cols(&in, 1, -2);
	strip_paint(&c->strip, &in, focused);
}

static void
strips_paint(struct screen *screen, const struct area *a)
{
	struct stripscreen *s = (struct stripscreen *)screen;
	bool two = s->records.n > 1;
	struct area top = area_rows(a, 0, two ? a->h / 2 : a->h), below = area_rows(a, a->h / 2, -1);
	chart_paint(s, &s->charts[0], &top, !two);
	if (two)
		chart_paint(s, &s->charts[1], &below, true);
}

static bool
strips_key(struct screen *screen, const struct key *k)
{
	struct stripscreen *s = (struct stripscreen *)screen;
	size_t at = s->charts[1].record;
	if (k->action == ACTION_UP || k->action == ACTION_DOWN) {
		at += k->action == ACTION_DOWN ? 1 : (size_t)-1;
		if (s->records.n > 1 && at > 0 && at < s->records.n)
			chart_load(s, &s->charts[1], at);
		return true;
	}
	if (k->action == ACTION_FOLLOW || !strip_key(&s->charts[0].strip, k))
		return false;
	s->charts[0].strip.follow = false;
	s->charts[1].strip.left_ms = s->charts[0].strip.left_ms;
	s->charts[1].strip.per_column_ms = s->charts[0].strip.per_column_ms;
	return true;
}

static void
strips_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add(set, ACTION_ZOOM_IN);
	action_add(set, ACTION_ZOOM_OUT);
	action_add(set, ACTION_BACK);
}

static void
strips_close(struct screen *screen)
{
	struct stripscreen *s = (struct stripscreen *)screen;
	strip_done(&s->charts[0].strip);
	strip_done(&s->charts[1].strip);
	vec_free(&s->records);
	free(s);
}

static const struct screen_ops strips_ops = {
	.title = strips_title,
	.hint = strips_hint,
	.paint = strips_paint,
	.key = strips_key,
	.actions = strips_actions,
	.close = strips_close,
};

/* All of the longer silence fits. */
static int
scale_of(const struct stripscreen *s)
{
	static const int scales[] = { 100, 200, 500, 1000, 2000, 5000, 10000 };
	int64_t longest = s->records.at[0].outage_ms;
	size_t i = 0;
	if (s->records.n > 1 && s->records.at[1].outage_ms > longest)
		longest = s->records.at[1].outage_ms;
	while (i + 1 < sizeof scales / sizeof *scales && scales[i] * (int64_t)70 < longest + 4 * (int64_t)BEFORE_MS)
		i++;
	return scales[i];
}

void
screen_strips(struct wizard *w, const struct step *step, const char *variant)
{
	struct stripscreen *s = xcalloc(1, sizeof *s);
	struct err err = { 0 };
	s->screen.ops = &strips_ops;
	s->w = w;
	s->step = step;
	if (w->ws.journal)
		journal_drills(w->ws.journal, step->id, variant, record_take, s, &err);
	if (!s->records.n) {
		app_say(w->app, ROLE_HINT, "%s", _("This drill has not been run yet."));
		vec_free(&s->records);
		free(s);
		return;
	}
	for (size_t i = 0; i < 2; i++) {
		strip_init(&s->charts[i].strip, scale_of(s));
		if (i < s->records.n)
			chart_load(s, &s->charts[i], i);
	}
	app_push(w->app, &s->screen);
}
