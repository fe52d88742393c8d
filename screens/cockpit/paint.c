/* What the cockpit shows: the troubles, the tables, and a pane for the row with the focus or
 * the action in progress. */
#include "screens/cockpit/screenpriv.h"

#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/label.h"
#include "tui/select.h"
#include "wizard/change.h"
#include "wizard/drills.h"
#include "wizard/wizardcockpit.h"

enum {
	CELL_MAX = 4096,
	PANE_ROWS = 3,
	PANE_ROWS_TALL = 4,
	TALL_FROM = 30,
	TROUBLE_KEYS = 9,
};

bool
cockpit_is_busy(const struct cockpitscreen *s)
{
	return cockpit_acts(s->c) || (s->w && s->w->change);
}

bool
cockpit_is_blocked(const struct cockpitscreen *s)
{
	return (cockpit_acts(s->c) && !cockpit_only_waits(s->c)) ||
	       (s->w && s->w->change && !wizard_change_only_waits(s->w));
}

/* ---- the pane ---- */

static bool
shows_drill(const struct cockpitscreen *s)
{
	return s->w && activity_runs(s->w);
}

static void
action_describe(const struct cockpitscreen *s, struct str *title, struct str *text)
{
	const struct cockpit *c = s->c;
	const struct operation *op = cockpit_operation(c);
	CLEAN_STR time = STR_INIT(64);
	const struct effect *e;

	cockpit_command_add(title, c);
	if (s->question)
		return;
	duration_add(&time, (loop_now_ms(c->host.ws->loop) - c->op_since_ms) / 1000 * 1000);
	str_addf(text, "%s (%s)\n", str_text(&c->progress), str_text(&time));
	if (!op)
		return;
	vec_each(e, &op->effects) {
		const struct gaps *g = e->vm ? downtimes_of(op->downtimes, e->vm) : NULL;

		if (!g || !gaps_longest(g))
			continue;
		str_clear(&time);
		seconds_add(&time, gaps_longest(g));
		str_addf(text, g->tail ? _("%s answers again after %s.\n")
				       : _("%s has not answered for %s.\n"),
			 e->name, str_text(&time));
	}
}

static void
pane_fill(struct cockpitscreen *s, struct str *title, struct str *text)
{
	const struct cockpit_row *r = cockpit_focused(s);

	if (cockpit_acts(s->c)) {
		action_describe(s, title, text);
	} else if (cockpit_is_busy(s)) {
		str_add(title, *s->w->change->vm ? s->w->change->vm : _("Cluster"));
		change_progress_add(text, s->w);
	} else if (shows_drill(s)) {
		str_add(title, s->w->activity->task->step->title);
		str_add(text, s->w->activity->latest);
	} else if (s->outcome_shown) {
		str_add(title, _("Result"));
		str_add(text, str_text(&s->c->outcome));
	} else if (r) {
		str_add(title, r->name);
		cockpit_row_describe(text, s->c, r, true);
	}
}

void
cockpit_lines_add(struct str *out, const char *text)
{
	while (*text) {
		size_t n = strcspn(text, "\n");

		str_addf(out, "%s %.*s", out->len ? "\n" : "", (int)n, text);
		text += n + (text[n] != '\0');
	}
}

/* A line that fits keeps its blanks, which align the columns of a page. Returns the rows that the
 * text takes, also beyond the area. */
static int
lines_paint(const struct area *a, const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);
	int y = 0;

	for (char *rest = copy; rest && *rest;) {
		const char *line = strsep(&rest, "\n");
		bool fits = text_width(line) <= a->w;

		if (y < a->h && fits)
			paint_text(a, y, 0, ROLE_TEXT, line);
		else if (y < a->h)
			paint_wrap(a, y, ROLE_TEXT, line);
		y += fits ? 1 : paint_wrap_rows(a->w, line);
	}
	return y;
}

/* ---- the whole ---- */

static void
moment_paint(const struct cockpitscreen *s, const struct area *a)
{
	time_t at = (time_t)s->c->status->at;
	CLEAN_STR text = STR_INIT(128);
	char clock[16];
	struct tm tm;

	if (!localtime_r(&at, &tm) || !strftime(clock, sizeof clock, "%H:%M:%S", &tm))
		return;
	str_addc(&text, ' ');
	str_addf(&text, _("as of %s"), clock);
	str_addc(&text, ' ');
	paint_right(a, 0, 0, a->w - 2, ROLE_DIM, str_text(&text));
}

/* With its repair at the right edge. Returns the rows that it takes. */
static int
trouble_paint(const struct cockpitscreen *s, const struct area *a, size_t i)
{
	const struct status_trouble *t = &s->c->status->troubles.at[i];
	CLEAN_STR text = STR_INIT(CELL_MAX), key = STR_INIT(CELL_MAX);
	enum role role = cockpit_verdict_role(t->level);
	struct offer repair;

	if (!cockpit_is_blocked(s) && i < TROUBLE_KEYS && cockpit_repair(s->c, t, &repair))
		str_addf(&key, " [%zu] %s", i + 1, repair.label);
	paint_right(a, 0, 0, a->w, ROLE_ACCENT, str_text(&key));
	struct area left = area_cols(a, 0, a->w - text_width(str_text(&key)));

	cockpit_trouble_add(&text, t);
	if (paint_wrap_rows(left.w, str_text(&text)) <= left.h)
		return paint_wrap(&left, 0, role, str_text(&text));
	paint_clip(&left, 0, 0, left.w, role, str_text(&text), CLIP_END);
	return 1;
}

/* Returns the rows that it takes. The cluster's row counts the troubles that find no room. */
static int
verdict_paint(const struct cockpitscreen *s, const struct area *a)
{
	const struct status *st = s->c->status;
	CLEAN_STR text = STR_INIT(CELL_MAX);
	int y = 0;

	if (!st)
		return paint_wrap(a, 0, ROLE_BUSY, _("Asking the hypervisors."));
	cockpit_verdict_add(&text, st);
	if (!st->troubles.n)
		return paint_wrap(a, 0, cockpit_verdict_role(st->verdict), str_text(&text));
	for (size_t i = 0; i < st->troubles.n && y < a->h; i++) {
		struct area rest = area_rows(a, y, -1);

		y += trouble_paint(s, &rest, i);
	}
	return y;
}

/* Returns the rows that it takes. The pane has the action in progress. */
static int
jobs_paint(const struct cockpitscreen *s, const struct area *a)
{
	CLEAN_STR text = STR_INIT(CELL_MAX);
	struct job_lines lines = { 0 };
	const struct job_line *line;

	if (!s->c->host.overlaps)
		return 0;
	cockpit_job_lines(s->c, &lines);
	vec_each(line, &lines.all)
		if (text.len)
			str_addf(&text, "; %s", line->text);
		else
			str_addf(&text, _("Jobs (w): %s"), line->text);
	vec_free(&lines.all);
	if (text.len)
		paint_clip(a, 0, 0, a->w, ROLE_BUSY, text.s, CLIP_END);
	return text.len > 0;
}

static void
count_paint(const struct cockpitscreen *s, const struct area *a)
{
	const struct table *t = &s->tables[COCKPIT_VM];
	CLEAN_STR text = STR_INIT(CELL_MAX);

	if (t->count < 2 && !s->indent)
		return;
	str_addf(&text, _("VMs %d-%d of %d, %s"), t->top + !!t->count, t->top + t->height, t->count,
		 _(cockpit_order_words[s->c->order]));
	if (s->indent)
		str_addf(&text, _("; marked: %zu"), list_marked(&s->list));
	paint_textf(a, a->h - 1, 1, ROLE_DIM, " %s ", str_text(&text));
}

/* Details give way to the VMs on a small screen. A result keeps its first line. */
static int
pane_rows(const struct cockpitscreen *s, int h, int spare, int wanted)
{
	int least = h >= TALL_FROM ? PANE_ROWS_TALL : PANE_ROWS;

	if (s->outcome_shown && spare < h / 3 && !script_has(s->c->host.script, TRAIT_SHORT_RESULT))
		spare = h / 3;
	if ((s->outcome_shown || shows_drill(s)) && spare < least && h < TALL_FROM)
		return spare > 1 ? spare : 1;
	if (spare < least)
		return h >= TALL_FROM || cockpit_is_busy(s) ? least : spare > 1 ? spare : 0;
	return wanted < least ? least : wanted < spare ? wanted : spare;
}

void
cockpit_paint(struct screen *screen, const struct area *a)
{
	struct cockpitscreen *s = (struct cockpitscreen *)screen;
	CLEAN_STR title = STR_INIT(CELL_MAX), text = STR_INIT(COCKPIT_TEXT_MAX);
	struct area in = paint_box(a, ROLE_TITLE, s->c->host.ws->model.cluster.name);
	int tables = cockpit_tables_measure(s, in.w);
	struct area top = area_rows(&in, 0, in.h / (tables < in.h * 2 / 3 ? 3 : 5));
	int above = verdict_paint(s, &top);
	struct area jobs = area_rows(&in, above, 1);

	above += jobs_paint(s, &jobs);
	select_offer_list(&s->list);
	if (s->c->status)
		moment_paint(s, a);
	pane_fill(s, &title, &text);
	int wanted = lines_paint(&(struct area){ .w = in.w }, str_text(&text));
	int below = pane_rows(s, in.h, in.h - above - tables - 1, wanted);
	struct area rows = area_rows(&in, above, in.h - above - below - !!below);
	struct area pane = area_rows(&in, in.h - below, below);

	cockpit_tables_paint(s, &rows, tables);
	count_paint(s, a);
	if (!below)
		return;
	paint_rule(&in, in.h - below - 1, ROLE_BORDER, str_text(&title));
	lines_paint(&pane, str_text(&text));
	if (wanted > below)
		paint_right(a, a->h - 1, 0, a->w - 2, ROLE_DIM, _(" F4 shows more "));
}
