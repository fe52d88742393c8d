/* What the cockpit shows: the troubles, the tables, and a pane for the row with the focus or
 * the action in progress. */
#include "screens/cockpit/screenpriv.h"

#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/label.h"
#include "engine/view/advice.h"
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
	CLOCK_FROM = 80, /* columns, from which the time has room beside a count of problems */
	LABEL_ROOM = 6,  /* the corners and blanks around a text in the frame */
	TITLE_ROOM = 24, /* and the cluster's name beside it */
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
lines_paint(const struct area *a, enum role role, const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);
	int y = 0;

	for (char *rest = copy; rest && *rest;) {
		const char *line = strsep(&rest, "\n");
		bool fits = text_width(line) <= a->w;

		if (y < a->h && fits)
			paint_text(a, y, 0, role, line);
		else if (y < a->h)
			paint_wrap(a, y, role, line);
		y += fits ? 1 : paint_wrap_rows(a->w, line);
	}
	return y;
}

/* ---- the whole ---- */

/* In the top line of the frame, from the right: the time, the votes, and hidden problems. */
static void
corner_paint(const struct cockpitscreen *s, const struct area *a, bool hides_problems)
{
	const struct status *st = s->c->status;
	const struct cockpit_row *cluster = &s->c->rows.at[0];
	CLEAN_STR moment = STR_INIT(128), problems = STR_INIT(128);
	struct area left = *a;
	time_t at = (time_t)st->at;
	char clock[16];
	struct tm tm;

	cockpit_age_add(&moment, s->c, cluster);
	bool stale = moment.len;

	if (!stale && (!hides_problems || a->w >= CLOCK_FROM) && localtime_r(&at, &tm) &&
	    strftime(clock, sizeof clock, "%H:%M:%S", &tm))
		str_addf(&moment, _("as of %s"), clock);
	if (hides_problems)
		str_addf(&problems, _("%zu problems (o)"), st->troubles.n);
	const struct {
		const char *text;
		enum role role;
	} labels[] = {
		{ str_text(&moment), stale ? ROLE_WARN : ROLE_DIM },
		{ cluster->memory, st->votes < st->expected ? ROLE_WARN : ROLE_TEXT },
		{ str_text(&problems), cockpit_verdict_role(st->verdict) },
	};

	for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
		if (text_width(labels[i].text) + TITLE_ROOM < left.w)
			left.w -= paint_label_right(&left, 0, labels[i].role, labels[i].text);
}

/* The level keeps its colour beside the focus. `key` stands at the right edge. Returns the rows
 * that the line takes. */
static int
verdict_line_paint(const struct area *a, enum status_verdict level, const char *text,
		   const char *key, enum role over)
{
	CLEAN_STR word = STR_INIT(CELL_MAX);

	status_level_add(&word, level, "");
	int x = paint_text(a, 0, 0, cockpit_verdict_role(level), word.s);
	struct area rest = area_cols(a, x, a->w - x - (*key ? text_width(key) + 1 : 0));
	int rows = paint_wrap_rows(rest.w, text);

	rows = rows <= rest.h ? larger(rows, 1) : 1;
	if (over)
		paint_fill(&(struct area){ rest.y, rest.x, rows, a->w - x + 1 }, over);
	if (over == ROLE_FOCUS)
		paint_cursor(a, 0, 0);
	paint_right(a, 0, 0, a->w, over ? over : ROLE_KEY, key);
	if (rows > 1)
		paint_wrap(&rest, 0, over, text);
	else
		paint_clip(&rest, 0, 0, rest.w, over, text, CLIP_END);
	return rows;
}

static bool
has_digit(const struct cockpitscreen *s, const struct cockpit_problems *problems, size_t i)
{
	return !cockpit_is_blocked(s) && i < TROUBLE_KEYS && problems->all.at[i].has_repair;
}

bool
cockpit_shows_digits(const struct cockpitscreen *s)
{
	struct cockpit_problems problems = { 0 };
	bool found = false;

	cockpit_problems(s->c, &problems);
	for (size_t i = 0; i < problems.all.n && i < s->problems_shown; i++)
		found |= has_digit(s, &problems, i);
	vec_free(&problems.all);
	return found;
}

/* Returns the rows that it takes. In an area without rows, returns those that it needs. */
static int
outlook_paint(const struct cockpitscreen *s, const struct area *a)
{
	CLEAN_STR text = STR_INIT(CELL_MAX);
	struct area in = area_cols(a, 2, a->w - 2);

	advice_add(&text, cockpit_outlook(s->c));
	if (!text.len)
		return 0;
	int rows = paint_wrap_rows(in.w, text.s);

	if (!a->h)
		return rows;
	paint_wrap(&in, 0, ROLE_TEXT, text.s);
	return rows < a->h ? rows : a->h;
}

/* The cause of an outage is shown whole, with its outlook. Each other problem gets a row before
 * any gets a second one. Returns the rows that they take. */
static int
problems_paint(struct cockpitscreen *s, const struct area *a, const struct cockpit_problems *all,
	       enum role over)
{
	int y = 0;

	s->problems_shown = 0;
	for (size_t i = 0; i < all->all.n && y < a->h; i++) {
		const struct cockpit_problem *p = &all->all.at[i];
		CLEAN_STR text = STR_INIT(CELL_MAX), key = STR_INIT(CELL_MAX);
		bool outlook = cockpit_has_outlook(s->c, p);
		int later = outlook ? 0 : (int)(all->all.n - i - 1);
		struct area rest = area_rows(a, y, larger(a->h - y - later, 1));

		if (has_digit(s, all, i))
			str_addf(&key, "[%zu] %s", i + 1, p->repair.label);
		cockpit_problem_add(&text, s->c, p);
		y += verdict_line_paint(&rest, p->trouble->level, str_text(&text), str_text(&key),
					i ? ROLE_TEXT : over);
		s->problems_shown++;
		if (outlook && y < a->h)
			y += outlook_paint(s, &(struct area){ a->y + y, a->x, a->h - y, a->w });
	}
	return y;
}

static void
cluster_hit(void *screen, int y, int x)
{
	struct cockpitscreen *s = screen;

	(void)y;
	(void)x;
	list_set_focus(&s->list, 0);
}

/* Its first line is the cluster's row. Returns the rows that it takes. */
static int
verdict_paint(struct cockpitscreen *s, const struct area *frame, const struct area *a)
{
	const struct status *st = s->c->status;
	const struct cockpit_row *r = cockpit_focused(s);
	struct cockpit_problems problems = { 0 };
	CLEAN_STR text = STR_INIT(CELL_MAX);
	enum role over = !r || r->kind != COCKPIT_CLUSTER ? ROLE_TEXT
			 : list_editing(&s->list)         ? ROLE_SELECTED
							  : ROLE_FOCUS;
	int rows;

	if (!st)
		return paint_wrap(a, 0, ROLE_BUSY, _("Asking the hypervisors."));
	cockpit_problems(s->c, &problems);
	advice_add(&text, st->headline);
	rows = problems.all.n ? problems_paint(s, a, &problems, over)
			      : verdict_line_paint(a, st->verdict, str_text(&text), "", over);
	corner_paint(s, frame, s->problems_shown < problems.all.n);
	paint_target(&(struct area){ a->y, a->x, rows, a->w }, cluster_hit, s);
	vec_free(&problems.all);
	return rows;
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

/* What the tables leave out, their order and their marks; nothing if there is nothing to say. */
static void
count_add(struct str *out, const struct cockpitscreen *s)
{
	const struct table *t = &s->tables[COCKPIT_VM];
	int nodes = s->tables[COCKPIT_NODE].count - s->tables[COCKPIT_NODE].height;
	int luns = s->tables[COCKPIT_LUN].count - s->tables[COCKPIT_LUN].height;
	bool sorted = s->c->order != ORDER_TROUBLE;

	if (t->height < t->count || sorted || s->indent)
		str_addf(out, _("VMs %d-%d of %d, %s"), t->top + !!t->count, t->top + t->height,
			 t->count, _(cockpit_order_words[s->c->order]));
	if (s->indent)
		str_addf(out, _("; marked: %zu"), list_marked(&s->list));
	if (nodes) {
		str_add(out, out->len ? _("; ") : "");
		str_addf(out, P_("%d more node", "%d more nodes", nodes), nodes);
	}
	if (luns) {
		str_add(out, out->len ? _("; ") : "");
		str_addf(out, P_("%d more LUN", "%d more LUNs", luns), luns);
	}
}

/* The last line of the frame. The updates are left out if the pane has them, or room is short. */
static void
footer_paint(const struct cockpitscreen *s, const struct area *a, bool with_updates, bool is_cut)
{
	CLEAN_STR count = STR_INIT(CELL_MAX), updates = STR_INIT(CELL_MAX);
	struct area left = *a;

	count_add(&count, s);
	left.w -= paint_label_right(a, a->h - 1, ROLE_DIM, is_cut ? _("F4 shows more") : NULL);
	if (count.len) {
		paint_label(a, a->h - 1, left.w, ROLE_DIM, count.s);
		return;
	}
	if (with_updates && s->c->status && !cockpit_is_busy(s))
		cockpit_updates_add(&updates, s->c);
	if (text_width(str_text(&updates)) + LABEL_ROOM <= left.w)
		paint_label(a, a->h - 1, left.w, ROLE_TEXT, str_text(&updates));
}

/* Only where all of them fit. */
static void
charts_paint(const struct cockpitscreen *s, const struct area *a)
{
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	cockpit_charts_add(&text, s->c);
	if (lines_paint(&(struct area){ .w = a->w }, ROLE_DIM, str_text(&text)) <= a->h)
		lines_paint(a, ROLE_DIM, str_text(&text));
}

/* Details give way to the VMs on a small screen. A result keeps its first line. */
static int
pane_rows(const struct cockpitscreen *s, int h, int spare, int wanted)
{
	int least = h >= TALL_FROM ? PANE_ROWS_TALL : PANE_ROWS;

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
	struct area box = paint_box(a, ROLE_BORDER, s->c->host.ws->model.cluster.name);
	struct area in = area_cols(&box, 1, -2);
	const struct cockpit_row *r = cockpit_focused(s);
	int tables = cockpit_tables_measure(s, in.w);
	int share = larger(in.h / (tables < in.h * 2 / 3 ? 3 : 5), 1);
	int outlook = outlook_paint(s, &(struct area){ .w = in.w });
	struct area top = area_rows(&in, 0, share + (outlook < share ? outlook : share));
	int above = verdict_paint(s, a, &top);
	struct area jobs = area_rows(&in, above, 1);

	above += jobs_paint(s, &jobs);
	select_offer_list(&s->list);
	pane_fill(s, &title, &text);
	int wanted = lines_paint(&(struct area){ .w = in.w }, ROLE_TEXT, str_text(&text));
	int below = pane_rows(s, in.h, in.h - above - tables - 1, wanted);

	/* The pane follows the tables, so that it stays in place as the focus moves. */
	if (below)
		below = larger(below, in.h - above - tables - 1);
	struct area rows = area_rows(a, 1 + above, in.h - above - below - !!below);
	struct area pane = area_rows(&in, in.h - below, below);

	cockpit_tables_paint(s, &rows, tables);
	footer_paint(s, a, !below || !r || r->kind != COCKPIT_CLUSTER, below && wanted > below);
	if (!below)
		return;
	paint_divider(a, in.h - below, str_text(&title));
	lines_paint(&pane, ROLE_TEXT, str_text(&text));
	pane = area_rows(&pane, wanted + 1, -1);
	if (r && r->kind == COCKPIT_CLUSTER && !s->outcome_shown)
		charts_paint(s, &pane);
}
