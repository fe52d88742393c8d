/* Paints the matrix of a chapter's steps and machines, and the task that has the focus. */
#include "screens/panels/chapterspriv.h"
#include "screens/panels/panel-host.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/view/wording.h"
#include "screens/panels/taskpane.h"
#include "tui/gauge.h"
#include "tui/glyph.h"
#include "wizard/drills.h"
#include "wizard/wizardcockpit.h"

enum {
	TALL_FROM = 31,    /* rows that hold the panel and the task's pane together */
	MATRIX_BESIDES = 6, /* frame, summary and head */
	MATRIX_LEAST = 14,  /* rows of it on a tall screen */
	DETAIL_ROWS = 7,
	DETAIL_FROM = 20,  /* rows of the screen that leave room for the task's pane */
	TICK_MS = 1000,
	VERDICT_LASTS_S = 30,
};

/* Where there is no room for the words. The selected chapter's word stands above the matrix. */
static const char *const word_marks[VIEW__WORDS] = {
	[VIEW_NONE] = "",     [VIEW_OK] = "ok",    [VIEW_UNASKED] = "",	   [VIEW_TODO] = "-",
	[VIEW_STOPPED] = "-", [VIEW_RUNNING] = ">", [VIEW_ASKING] = "?", [VIEW_UNKNOWN] = "?",
	[VIEW_FAILED] = "!",  [VIEW_DECLINED] = "?",
};

enum role
view_word_role(enum view_word word)
{
	static const enum role roles[VIEW__WORDS] = {
		[VIEW_NONE] = ROLE_DIM,	    [VIEW_OK] = ROLE_OK,	[VIEW_UNASKED] = ROLE_DIM,
		[VIEW_TODO] = ROLE_TEXT,    [VIEW_STOPPED] = ROLE_DIM,  [VIEW_RUNNING] = ROLE_BUSY,
		[VIEW_ASKING] = ROLE_WARN,  [VIEW_UNKNOWN] = ROLE_WARN, [VIEW_FAILED] = ROLE_FAIL,
		[VIEW_DECLINED] = ROLE_WARN,
	};

	return roles[word];
}

const char *
chapters_mark(enum view_word word)
{
	return word_marks[word];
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
	/* The name is enough: the pane below says that it is a LUN. */
	if (*r->object)
		str_addf(out, " (%s)", name ? name + 1 : r->object);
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

/* ---- the whole ---- */

void
chapters_widgets(struct chapters *s)
{
	grid_init(&s->grid, &grid_ops, s);
	s->grid.corner = _("Step");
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
matrix_paint(struct chapters *s, const struct area *a)
{
	const struct chapter *c = chapters_chapter(s)->chapter;
	struct view_counts n;
	CLEAN_STR title = STR_INIT(256);
	view_count(s->w->view, c, &n);
	str_addf(&title, "%d %s %s", c->number, glyph(GLYPH_DOT), c->title);
	if (n.total)
		str_addf(&title, " %s %s", glyph(GLYPH_DOT), _(view_words[n.word]));
	struct area in = paint_box(a, ROLE_TITLE, str_text(&title));
	int used = in.h > 8 ? paint_wrap(&in, 0, ROLE_TEXT, c->summary) : 0;
	struct area grid = area_rows(&in, used ? used + 1 : 0, -1);
	if (!chapters_chapter(s)->n) {
		paint_wrap(&grid, 0, ROLE_HINT, chapters_empty_text(s));
		return;
	}
	grid_paint(&s->grid, &grid, true);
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
	const char *key = s->in_list ? "" : _(" F9 Cockpit ");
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

static void
below_paint(struct chapters *s, const struct area *a)
{
	task_pane_paint(s->w->view, s->w->run ? run_values(s->w->run) : NULL, chapters_focused(s), a);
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

/* The rows of the matrix: on a tall screen what it needs, up to half of it. */
static int
top_rows(const struct chapters *s, int h)
{
	int matrix = (int)chapters_chapter(s)->n + MATRIX_BESIDES;

	if (h < TALL_FROM)
		return h >= DETAIL_FROM - 3 ? h - DETAIL_ROWS : h;
	matrix = matrix > h / 2 ? h / 2 : matrix;
	return matrix > MATRIX_LEAST ? matrix : MATRIX_LEAST;
}

void
chapters_paint(struct screen *screen, const struct area *a)
{
	struct chapters *s = (struct chapters *)screen;
	int rows = top_rows(s, a->h);
	struct area top = area_rows(a, 0, rows), below = area_rows(a, rows, -1);

	if (s->w->running && !s->tick)
		s->tick = loop_timer_add(s->w->loop, TICK_MS, tick, s);
	if (s->in_list) {
		host_paint(s, a);
		return;
	}
	screen->framed = false;
	matrix_paint(s, &top);
	if (rows < a->h)
		below_paint(s, &below);
	if (!chapters_verdict_paint(s, a))
		progress_paint(s->w, a);
}
