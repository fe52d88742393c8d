/* What the screen of the chapters shows: the list of them, the matrix of steps and machines of one, and
 * what is known of the task with the focus. */
#include "screens/panels/chapterspriv.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/view/wording.h"
#include "screens/panels/panelpane.h"
#include "screens/panels/taskpane.h"
#include "tui/gauge.h"
#include "tui/glyph.h"
#include "wizard/drills.h"
#include "wizard/wizardcockpit.h"

enum {
	SIDE_FRAME = 2 + 1, /* around the list, and its column of signs */
	SIDE_GAP = 2,
	MARK_WIDTH = 2,    /* that of the longest sign */
	SIDE_WORDS = 100,  /* columns of the screen that leave room for words in it */
	SIDE_FROM = 76,    /* columns of the screen that leave room for the list */
	STATE_WIDTH = 10,  /* of the usual words in a cell */
	TALL_FROM = 31,    /* rows that hold the panel and the task's pane together */
	MATRIX_BESIDES = 6, /* frame, summary and head */
	DETAIL_ROWS = 7,
	DETAIL_FROM = 20,  /* rows of the screen that leave room for the task's pane */
	TICK_MS = 1000,
	VERDICT_LASTS_S = 30,
};

/* Where there is no room for the words. The selected chapter's word stands above the matrix. */
static const char *const word_marks[VIEW__WORDS] = {
	[VIEW_NONE] = "",     [VIEW_OK] = "ok",    [VIEW_UNASKED] = "",	   [VIEW_TODO] = "-",
	[VIEW_STOPPED] = "-", [VIEW_RUNNING] = ">", [VIEW_ASKING] = "?", [VIEW_UNKNOWN] = "?",
	[VIEW_FAILED] = "!",  [VIEW_DECLINED] = "",
};

const char *
chapters_mark(enum view_word word)
{
	return word_marks[word];
}

/* ---- the list of chapters ---- */

static size_t
chapter_count(void *ctx)
{
	return ((struct chapters *)ctx)->w->view->chapters.n;
}

static void
chapter_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	struct chapters *s = ctx;
	const struct chapter *c = s->w->view->chapters.at[row].chapter;
	struct view_counts n;
	view_count(s->w->view, c, &n);
	if (column == 0) {
		if (!s->words)
			str_addf(out, "%-*s", MARK_WIDTH, word_marks[n.word]);
		else if (n.word != VIEW_UNASKED && n.word != VIEW_NONE)
			str_add(out, _(view_words[n.word]));
		*role = view_word_role(n.word);
		return;
	}
	str_addf(out, "%2d", c->number);
	if (!s->numbers)
		str_addf(out, " %s", c->title);
}

static void
chapter_clicked(void *ctx)
{
	struct chapters *s = ctx;
	long row = list_focus(&s->list);
	s->in_list = true;
	s->following = false;
	if (row >= 0 && (size_t)row != s->chapter)
		chapters_go(s, (size_t)row);
}

static void
chapter_name(void *ctx, size_t row, struct str *out)
{
	str_add(out, ((struct chapters *)ctx)->w->view->chapters.at[row].chapter->id);
}

static const struct list_ops chapter_rows = {
	.name = chapter_name,
	.count = chapter_count, .cell = chapter_cell, .clicked = chapter_clicked,
};
static const struct list_column chapter_columns[] = {
	{ .min = 2, .clip = CLIP_END },
	{ .min = 10, .clip = CLIP_END },
};

/* So wide that every title is whole, but never more than leaves room for the matrix. */
static int
side_width(struct chapters *s, int w)
{
	const struct view *v = s->w->view;
	int first = 2, second = 0;
	s->words = w >= SIDE_WORDS;
	for (size_t i = 0; i < v->chapters.n; i++) {
		CLEAN_STR word = STR_INIT(64);
		CLEAN_STR title = STR_INIT(256);
		enum role role = ROLE_TEXT;
		chapter_cell(s, i, 0, &word, &role);
		chapter_cell(s, i, 1, &title, &role);
		first = text_width(str_text(&word)) > first ? text_width(str_text(&word)) : first;
		second = text_width(str_text(&title)) > second ? text_width(str_text(&title)) : second;
	}
	int width = SIDE_FRAME + first + SIDE_GAP + second;
	return width > w * 2 / 5 ? w * 2 / 5 : width;
}

/* ---- the matrix ---- */

static size_t
step_count(void *ctx)
{
	return chapters_chapter(ctx)->n;
}

static size_t
machine_count(void *ctx)
{
	return ((struct chapters *)ctx)->columns.n;
}

static void
step_text(void *ctx, size_t row, struct str *out, enum role *role)
{
	const struct chapters *s = ctx;
	const struct view_row *r = &s->w->view->rows.at[chapters_chapter(s)->first + row];
	const char *name = strchr(r->object, ' ');
	(void)role;
	str_add(out, r->step->title);
	/* where it is narrow the name will do: the pane below says that it is a LUN */
	if (*r->object)
		str_addf(out, " (%s)", name && !s->words ? name + 1 : r->object);
}

static void
machine_text(void *ctx, size_t column, struct str *out)
{
	const struct chapters *s = ctx;
	const struct node *n = s->w->view->columns.at[s->columns.at[column]].node;
	str_add(out, n ? n->name : _("admin host"));
}

static void
task_word(const struct view *v, const struct task *t, struct str *out, enum role *role)
{
	struct view_cell c;
	view_cell(v, t, &c);
	*role = view_word_role(view_task_word(t));
	if (t->state == TASK_CHANGED || t->state == TASK_UNDONE)
		*role = ROLE_CHANGED;
	if (view_task_word(t) != VIEW_RUNNING)
		str_add(out, c.word);
	else if (c.percent >= 0)
		str_addf(out, "%s %d %%", glyph(GLYPH_ELLIPSIS), c.percent);
	else if (c.elapsed_ms >= 1000)
		str_addf(out, "%s %lld s", glyph(GLYPH_ELLIPSIS), (long long)c.elapsed_ms / 1000);
	else
		str_add(out, c.word);
}

static void
cell_text(void *ctx, size_t row, size_t column, struct str *out, enum role *role)
{
	const struct chapters *s = ctx;
	const struct task *t = chapters_task(s, row, column);
	if (t)
		task_word(s->w->view, t, out, role);
}

static void
cell_clicked(void *ctx)
{
	struct chapters *s = ctx;
	s->in_list = s->following = false;
}

static const struct grid_ops grid_ops = {
	.clicked = cell_clicked,
	.rows = step_count,
	.columns = machine_count,
	.row_text = step_text,
	.column_text = machine_text,
	.cell = cell_text,
};

/* ---- the overview: one column for all machines ---- */

static size_t
one_column(void *ctx)
{
	(void)ctx;
	return 1;
}

static void
overview_head(void *ctx, size_t column, struct str *out)
{
	(void)ctx;
	(void)column;
	str_add(out, _("State"));
}

static void
overview_cell(void *ctx, size_t row, size_t column, struct str *out, enum role *role)
{
	const struct chapters *s = ctx;
	const struct task *gravest = NULL;

	for (column = 0; column < s->columns.n; column++) {
		const struct task *t = chapters_task(s, row, column);

		if (t && (!gravest || view_task_word(t) > view_task_word(gravest)))
			gravest = t;
	}
	if (gravest)
		task_word(s->w->view, gravest, out, role);
}

static void
overview_clicked(void *ctx)
{
	struct chapters *s = ctx;

	grid_set_focus(&s->grid, s->overview.row, 0);
	cell_clicked(s);
}

static const struct grid_ops overview_ops = {
	.clicked = overview_clicked,
	.rows = step_count,
	.columns = one_column,
	.row_text = step_text,
	.column_text = overview_head,
	.cell = overview_cell,
};

/* Columns in which no title is cut. States do not count, so that a run changes no layout. */
static int
matrix_width(struct chapters *s)
{
	int w = 0;

	for (size_t row = 0; row < step_count(s); row++) {
		CLEAN_STR title = STR_INIT(512);
		enum role role;

		step_text(s, row, &title, &role);
		w = text_width(str_text(&title)) > w ? text_width(str_text(&title)) : w;
	}
	for (size_t column = 0; column < s->columns.n; column++) {
		CLEAN_STR name = STR_INIT(256);

		machine_text(s, column, &name);
		w += SIDE_GAP + (name.len > STATE_WIDTH ? (int)name.len : STATE_WIDTH);
	}
	return w + SIDE_FRAME;
}

/* ---- the whole ---- */

void
chapters_widgets(struct chapters *s)
{
	list_init(&s->list, &chapter_rows, s, chapter_columns, 2);
	grid_init(&s->grid, &grid_ops, s);
	grid_init(&s->overview, &overview_ops, s);
	s->grid.corner = s->overview.corner = _("Step");
}

const char *
chapters_empty_text(const struct chapters *s)
{
	if (chapters_at_drills(s))
		return _("Apply never runs drills. Press Enter to list them.");
	if (!s->w->ws.model.vms.n && word_in("vm ha", chapters_chapter(s)->chapter->id))
		return _("No VM yet. Once the cluster is built, F9 and + create one.");
	return _("This cluster needs no step of this chapter.");
}

static void
matrix_paint(struct chapters *s, const struct area *a, bool overview)
{
	const struct chapter *c = chapters_chapter(s)->chapter;
	struct view_counts n;
	CLEAN_STR title = STR_INIT(256);
	view_count(s->w->view, c, &n);
	str_addf(&title, "%d %s %s", c->number, glyph(GLYPH_DOT), c->title);
	if (n.total)
		str_addf(&title, " %s %s", glyph(GLYPH_DOT), _(view_words[n.word]));
	struct area in = paint_box(a, s->in_list ? ROLE_BORDER : ROLE_TITLE, str_text(&title));
	int used = in.h > 8 ? paint_wrap(&in, 0, ROLE_TEXT, c->summary) : 0;
	struct area grid = area_rows(&in, used ? used + 1 : 0, -1);
	if (!chapters_chapter(s)->n) {
		paint_wrap(&grid, 0, ROLE_HINT, chapters_empty_text(s));
		return;
	}
	s->overview.row = s->grid.row;
	grid_paint(overview ? &s->overview : &s->grid, &grid, !s->in_list);
}

/* Seconds pass in the cells of what runs. */
static void
tick(void *ctx)
{
	struct chapters *s = ctx;
	s->tick = 0;
	app_refresh(s->w->app);
}

/* Only a screen that is painted asks again. */
static void
verdict_renew(void *ctx)
{
	struct chapters *s = ctx;
	s->renewal = 0;
	if (wizard_verdict(s->w) && !s->w->running && !s->w->cockpit->look)
		wizard_verdict_look(s->w);
	app_refresh(s->w->app);
}

/* On the lowest line of the frames, so that it takes no row from them. */
bool
chapters_verdict_paint(struct chapters *s, const struct area *a)
{
	const struct status *st = wizard_verdict(s->w);
	if (!st)
		return false;
	CLEAN_STR text = STR_INIT(4096);
	CLEAN_STR line = STR_INIT(4096);
	const char *key = s->has_panels && s->in_list ? "" : _(" F9 Cockpit ");
	bool ages = s->w->ws.world != WORLD_SIMULATED; /* that one changes only by our runs */
	long long minutes = (wall_now() - st->at) / 60;
	if (ages && !s->renewal)
		s->renewal = loop_timer_add(s->w->loop, VERDICT_LASTS_S * 1000L, verdict_renew, s);
	if (ages && minutes > 0)
		str_addf(&text, _("(%lld min ago) "), minutes);
	cockpit_verdict_add(&text, st);
	str_addc(&line, ' ');
	paint_shorten(&line, str_text(&text), a->w - text_width(key) - 6, CLIP_END);
	str_addc(&line, ' ');
	paint_text(a, a->h - 1, 1, cockpit_verdict_role(st->verdict), str_text(&line));
	paint_right(a, a->h - 1, 0, a->w - 2, ROLE_KEY, key);
	return true;
}

/* Where the list and the matrix do not both fit, the one with the focus is whole: beside the list
 * stands the overview, beside the matrix the chapters' numbers, or nothing. */
static void
top_paint(struct chapters *s, const struct area *a)
{
	s->wide = a->w >= SIDE_FROM && !s->has_panels;
	s->numbers = false;
	int side = s->wide ? side_width(s, a->w) : s->in_list ? a->w : 0;
	bool tight = side + matrix_width(s) > a->w;

	if (s->wide && tight && !s->in_list) {
		s->numbers = true;
		side = side_width(s, a->w);
		side = side + matrix_width(s) > a->w ? 0 : side;
	}
	struct area left = area_cols(a, 0, side), right = area_cols(a, side, -1);

	if (side) {
		struct area in = paint_box(&left, s->in_list ? ROLE_TITLE : ROLE_BORDER,
					   s->numbers ? NULL : _("Chapters"));
		list_paint(&s->list, &in, s->in_list);
	}
	if (side < a->w)
		matrix_paint(s, &right, tight && s->in_list && s->columns.n > 1);
}

/* With room for one box only, the panel belongs to the list of chapters; but a run or a failure
 * needs the task's pane. */
static bool
panel_is_first(const struct chapters *s)
{
	struct view_counts n;

	view_count(s->w->view, chapters_chapter(s)->chapter, &n);
	return s->in_list && (!s->w->running || wizard_checking(s->w)) && n.word < VIEW_UNKNOWN &&
	       !n.declined;
}

static void
below_paint(struct chapters *s, const struct area *a, bool tall)
{
	const struct view_chapter *c = chapters_chapter(s);
	int rows = 0;

	/* the drills' chapter has no tasks, and shows the whole cluster */
	tall = tall && c->n;
	panel_done(&s->panel);
	if (tall || !c->n || panel_is_first(s))
		panel_fill(&s->panel, s->w->view, wizard_verdict(s->w), c->n ? c->chapter : NULL);
	if (s->panel.rows.n)
		rows = tall ? panel_pane_rows(&s->panel, a->w) : a->h;
	if (tall && rows > a->h - DETAIL_ROWS)
		rows = a->h - DETAIL_ROWS;
	struct area panel = area_rows(a, 0, rows), pane = area_rows(a, rows, -1);

	if (rows)
		panel_pane_paint(&s->panel, 0, &panel, _("V: all"));
	if (rows < a->h)
		task_pane_paint(s->w->view, s->w->run ? run_values(s->w->run) : NULL,
				chapters_focused(s), &pane);
}

/* On the lowest line of the frames: the run under way, else how much of the cluster is built. */
static void
progress_paint(const struct wizard *w, const struct area *a)
{
	struct area row = area_rows(a, a->h - 1, 1), line = area_cols(&row, 2, row.w - 4);
	CLEAN_STR words = STR_INIT(256);
	struct view_counts n;
	struct task *const *t;

	view_count(w->view, NULL, &n);
	size_t done = n.ok, total = n.total;
	bool runs = w->running && !activity_runs(w);

	if (runs) {
		done = 0;
		total = w->run_plan->tasks.n;
		vec_each(t, &w->run_plan->tasks)
			done += (*t)->state >= TASK_OK ||
				((*t)->state == TASK_TODO && w->mode == MODE_CHECK);
	}
	str_addf(&words, runs ? _(" %zu of %zu tasks done ") : _(" %zu of %zu tasks OK "), done,
		 total);
	gauge_paint(&line, 0, runs ? ROLE_BUSY : ROLE_OK, (long)done, (long)total,
		    str_text(&words));
}

/* The rows of the list and the matrix: on a tall screen what they need, up to half of it. */
static int
top_rows(const struct chapters *s, int h)
{
	int list = (int)s->w->view->chapters.n + 2;
	int matrix = (int)chapters_chapter(s)->n + MATRIX_BESIDES;

	if (h < TALL_FROM)
		return h >= DETAIL_FROM - 3 ? h - DETAIL_ROWS : h;
	matrix = matrix > h / 2 ? h / 2 : matrix;
	return list > matrix ? list : matrix;
}

void
chapters_paint(struct screen *screen, const struct area *a)
{
	struct chapters *s = (struct chapters *)screen;
	int rows = top_rows(s, a->h);
	struct area top = area_rows(a, 0, rows), below = area_rows(a, rows, -1);

	if (s->w->running && !s->tick)
		s->tick = loop_timer_add(s->w->loop, TICK_MS, tick, s);
	if (s->has_panels && s->in_list) {
		panel_paint(s, a);
		return;
	}
	screen->framed = false;
	top_paint(s, &top);
	if (rows < a->h)
		below_paint(s, &below, a->h >= TALL_FROM);
	if (!chapters_verdict_paint(s, a))
		progress_paint(s->w, a);
}
