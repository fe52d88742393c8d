/* The chapters: the list of them, the matrix of steps and machines of one, and what is known of the
 * task with the focus. From here everything is begun. */
#include "screens/screens.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/wording.h"
#include "screens/drills.h"
#include "screens/scope.h"
#include "screens/taskpane.h"
#include "tui/dialog.h"
#include "tui/glyph.h"
#include "tui/grid.h"
#include "tui/list.h"

enum {
	SIDE_FRAME = 2 + 1, /* around the list, and its column of signs */
	SIDE_GAP = 2,
	MARK_WIDTH = 2,    /* that of the longest sign */
	SIDE_WORDS = 100,  /* columns of the screen that leave room for words in it */
	SIDE_FROM = 76,    /* columns of the screen that leave room for the list */
	MACHINES_SEEN = 5, /* with more of them the matrix scrolls in any case */
	DETAIL_ROWS = 7,
	DETAIL_FROM = 20,  /* rows of the screen that leave room for the task's pane */
	TICK_MS = 1000,
};

struct chapters {
	struct screen screen;
	struct wizard *w;
	struct list list;
	struct grid grid;
	size_t chapter;
	VEC(size_t) columns; /* machines that have a task in this chapter */
	bool in_list, wide;
	bool following; /* the focus goes where the run is, until a key moves it */
	bool words; /* in the list of chapters, not their signs */
	bool numbers; /* there, without titles */
	enum view_word word_shown; /* of the run's end, told once */
	uint64_t tick;
	char *find; /* what was looked for last */
	struct scope scope; /* what was asked about last */
};

static const enum role word_roles[VIEW__WORDS] = {
	[VIEW_NONE] = ROLE_DIM,	  [VIEW_OK] = ROLE_OK,	      [VIEW_UNASKED] = ROLE_DIM,
	[VIEW_TODO] = ROLE_TEXT,  [VIEW_STOPPED] = ROLE_WARN, [VIEW_RUNNING] = ROLE_BUSY,
	[VIEW_ASKING] = ROLE_WARN, [VIEW_UNKNOWN] = ROLE_WARN, [VIEW_FAILED] = ROLE_FAIL,
	[VIEW_DECLINED] = ROLE_WARN,
};

/* Where there is no room for the words; the one of the chapter with the focus stands above the matrix.
 * What is to be done has no sign: it is what is left when the others have theirs. */
static const char *const word_marks[VIEW__WORDS] = {
	[VIEW_NONE] = "",     [VIEW_OK] = "ok",    [VIEW_UNASKED] = "",	   [VIEW_TODO] = "",
	[VIEW_STOPPED] = "",  [VIEW_RUNNING] = ">", [VIEW_ASKING] = "?", [VIEW_UNKNOWN] = "?",
	[VIEW_FAILED] = "!",  [VIEW_DECLINED] = "",
};

enum { SIDE_LEAST = 22 }; /* columns that still tell one chapter from another */

static const struct view_chapter *
chapter_of(const struct chapters *s)
{
	return &s->w->view->chapters.at[s->chapter];
}

static const struct task *
task_at(const struct chapters *s, size_t row, size_t column)
{
	const struct view_chapter *c = chapter_of(s);
	return row < c->n ? s->w->view->rows.at[c->first + row].cells[s->columns.at[column]] : NULL;
}

/* The task with the focus; with the whole row in focus, or on a machine that has none, the first of
 * the row. */
static const struct task *
task_focused(const struct chapters *s)
{
	const struct task *t = NULL;
	if (s->grid.column != GRID_ALL && (size_t)s->grid.column < s->columns.n)
		t = task_at(s, s->grid.row, (size_t)s->grid.column);
	if (t)
		return t;
	for (size_t i = 0; i < s->columns.n; i++)
		if (task_at(s, s->grid.row, i))
			return task_at(s, s->grid.row, i);
	return NULL;
}

/* Where a shell would be: the machine of the column. */
static const struct node *
node_focused(const struct chapters *s)
{
	size_t column = s->grid.column == GRID_ALL ? 0 : (size_t)s->grid.column;
	return column < s->columns.n ? s->w->view->columns.at[s->columns.at[column]].node : NULL;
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
		*role = word_roles[n.word];
		return;
	}
	str_addf(out, "%2d", c->number);
	if (!s->numbers)
		str_addf(out, " %s", c->title);
}

static void chapter_clicked(void *ctx);
static const struct list_ops chapter_rows = {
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

/* That every machine is seen and every step told apart matters more than the titles of the chapters:
 * their last letters go first, then all but their numbers. */
static int
side_fit(struct chapters *s, int w)
{
	int side = side_width(s, w), clear, least = grid_least(&s->grid, &clear);
	int room = w - clear - SIDE_FRAME;
	if (room >= SIDE_LEAST)
		return side < room ? side : room;
	s->numbers = !s->in_list;
	if (s->in_list && w - least - SIDE_FRAME < SIDE_LEAST)
		s->numbers = s->columns.n <= MACHINES_SEEN;
	return s->numbers ? side_width(s, w) : SIDE_LEAST;
}

/* ---- the matrix ---- */

static void
columns_find(struct chapters *s)
{
	const struct view *v = s->w->view;
	const struct view_chapter *c = chapter_of(s);
	s->columns.n = 0;
	for (size_t i = 0; i < v->columns.n; i++)
		for (size_t row = c->first; row < c->first + c->n; row++)
			if (v->rows.at[row].cells[i]) {
				vec_push(&s->columns, i);
				break;
			}
}

static size_t
step_count(void *ctx)
{
	return chapter_of(ctx)->n;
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
	const struct view_row *r = &s->w->view->rows.at[chapter_of(s)->first + row];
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
	str_add(out, n ? n->name : _("console"));
}

static void
task_word(const struct view *v, const struct task *t, struct str *out, enum role *role)
{
	struct view_cell c;
	view_cell(v, t, &c);
	*role = word_roles[view_task_word(t)];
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
	const struct task *t = task_at(s, row, column);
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

static void
chapter_go(struct chapters *s, size_t chapter)
{
	if (chapter >= s->w->view->chapters.n)
		return;
	s->chapter = chapter;
	columns_find(s);
	grid_set_focus(&s->grid, 0, 0);
	list_set_focus(&s->list, chapter);
}

static void
chapter_clicked(void *ctx)
{
	struct chapters *s = ctx;
	long row = list_focus(&s->list);
	s->in_list = true;
	s->following = false;
	if (row >= 0 && (size_t)row != s->chapter)
		chapter_go(s, (size_t)row);
}

/* Takes the focus to what needs a person. */
static void
task_go(struct chapters *s, const struct task *t)
{
	struct view_focus f;
	if (!t || !view_find(s->w->view, t, &f))
		return;
	chapter_go(s, f.chapter);
	size_t column = 0;
	for (size_t i = 0; i < s->columns.n; i++)
		if (s->columns.at[i] == f.column)
			column = i;
	grid_set_focus(&s->grid, f.row - chapter_of(s)->first, (long)column);
	s->in_list = false;
}

static bool
task_changes(const struct task *t)
{
	return t->state == TASK_ASKING || t->state == TASK_APPLYING || t->state == TASK_REBOOTING ||
	       t->state == TASK_VERIFYING;
}

/* Leaves a task only when it has ended: a cursor that jumps about can't be read. */
static void
follow(struct chapters *s)
{
	const struct task *now = task_focused(s);
	struct task *const *t;
	bool in_list = s->in_list;
	if (!s->following || !s->w->running || (now && task_changes(now)))
		return;
	vec_each(t, &s->w->ws.plan->tasks)
		if (task_changes(*t)) {
			task_go(s, *t);
			s->in_list = in_list && s->wide;
			return;
		}
}

/* ---- painting ---- */

static const char *
chapters_title(struct screen *screen)
{
	static char title[64];
	struct chapters *s = (struct chapters *)screen;
	CLEAN_STR text = STR_INIT(sizeof title);
	str_addf(&text, _("chapter %d/%d"), chapter_of(s)->chapter->number,
		 s->w->view->chapters.at[s->w->view->chapters.n - 1].chapter->number);
	str_put(title, sizeof title, str_text(&text));
	return title;
}

static void
matrix_paint(struct chapters *s, const struct area *a)
{
	const struct chapter *c = chapter_of(s)->chapter;
	struct view_counts n;
	CLEAN_STR title = STR_INIT(256);
	view_count(s->w->view, c, &n);
	str_addf(&title, "%d %s %s", c->number, glyph(GLYPH_DOT), c->title);
	if (n.total)
		str_addf(&title, " %s %s", glyph(GLYPH_DOT), _(view_words[n.word]));
	struct area in = paint_box(a, s->in_list ? ROLE_BORDER : ROLE_TITLE, str_text(&title));
	int used = in.h > 8 ? paint_wrap(&in, 0, ROLE_TEXT, c->summary) : 0;
	struct area grid = area_rows(&in, used ? used + 1 : 0, -1);
	if (!chapter_of(s)->n) {
		paint_wrap(&grid, 0, ROLE_HINT, _("Nothing of this is done by an apply. Enter lists the drills."));
		return;
	}
	grid_paint(&s->grid, &grid, !s->in_list);
}

/* Seconds pass in the cells of what runs. */
static void
tick(void *ctx)
{
	struct chapters *s = ctx;
	s->tick = 0;
	app_refresh(s->w->app);
}

static void
chapters_paint(struct screen *screen, const struct area *a)
{
	struct chapters *s = (struct chapters *)screen;
	if (s->w->running && !s->tick)
		s->tick = loop_timer_add(s->w->loop, TICK_MS, tick, s);
	int below = a->h >= DETAIL_FROM - 3 ? DETAIL_ROWS : 0;
	if (a->h > 30)
		below = a->h / 3;
	struct area top = area_rows(a, 0, a->h - below), right = top;
	s->wide = a->w >= SIDE_FROM;
	s->numbers = false;
	if (s->wide) {
		int side = side_fit(s, a->w);
		struct area left = area_cols(&top, 0, side);
		struct area in = paint_box(&left, s->in_list ? ROLE_TITLE : ROLE_BORDER,
					   s->numbers ? NULL : _("Chapters"));
		list_paint(&s->list, &in, s->in_list);
		right = area_cols(&top, side, -1);
	} else if (s->in_list) {
		struct area in = paint_box(&top, ROLE_TITLE, _("Chapters"));
		list_paint(&s->list, &in, true);
	}
	if (s->wide || !s->in_list)
		matrix_paint(s, &right);
	if (below) {
		struct area pane = area_rows(a, a->h - below, below);
		task_pane_paint(s->w->view, task_focused(s), &pane);
	}
}

/* What comes next, in a sentence. */
static const char *
chapters_hint(struct screen *screen)
{
	struct chapters *s = (struct chapters *)screen;
	struct view_counts n;
	if (s->w->running)
		return working_hint(s->w);
	view_count(s->w->view, chapter_of(s)->chapter, &n);
	if (!chapter_of(s)->n)
		return _("Drills: what clients notice is measured while something is moved or broken.");
	if (n.word == VIEW_FAILED)
		return _("Something failed: the reason stands below. r tries again, F4 explains it.");
	if (n.word == VIEW_UNKNOWN)
		return _("Something could not be told; F5 looks again.");
	if (n.word == VIEW_DECLINED)
		return _("What was declined is as it was. r on it asks again.");
	if (n.todo || n.rest)
		return _("F12 shows what would be done on which machine, before anything is.");
	if (n.word == VIEW_OK)
		return _("All of this chapter holds. F12 goes on to the next one.");
	return _("F5 looks at the machines; that changes nothing.");
}

/* ---- what can be done ---- */

/* What the focus is on now. */
static struct scope *
scope_now(struct chapters *s)
{
	s->scope = (struct scope){ s->w, chapter_of(s)->chapter, task_focused(s) };
	return &s->scope;
}

static void
next(struct chapters *s)
{
	struct view_counts n;
	if (!chapter_of(s)->n) {
		screen_drills(s->w, NULL);
		return;
	}
	view_count(s->w->view, chapter_of(s)->chapter, &n);
	if (s->w->running && !wizard_checking(s->w))
		app_say(s->w->app, ROLE_HINT, "%s", _("A run is under way: wait for its end, or stop it with Ctrl-C."));
	else if (s->w->ws.model.cluster.adopted && task_focused(s) && task_focused(s)->state == TASK_TODO)
		scope_review_step(scope_now(s), MODE_APPLY);
	else if ((wizard_checking(s->w) && n.word != VIEW_OK) || n.todo || n.declined || n.failed || n.rest)
		scope_review(scope_now(s), SCOPE_THROUGH);
	else if (n.word == VIEW_OK)
		chapter_go(s, s->chapter + 1);
	else
		wizard_check(s->w);
}

static void
retry(struct chapters *s)
{
	const struct task *t = task_focused(s);
	if (!t || (t->state != TASK_FAILED && t->state != TASK_DECLINED && t->state != TASK_UNKNOWN &&
		   t->state != TASK_BLOCKED))
		app_say(s->w->app, ROLE_HINT, "%s", _("There is nothing to try again here."));
	else if (!wizard_retry(s->w, t))
		scope_review_step(scope_now(s), MODE_APPLY);
}

/* ---- finding ---- */

static bool
row_reads(const struct view_row *r, const char *what)
{
	size_t n;
	return text_find(r->step->title, what, &n) || text_find(r->object, what, &n) ||
	       text_find(r->step->chapter->title, what, &n);
}

/* The next step that reads so, through all chapters and round. */
static void
find_next(struct chapters *s, int by)
{
	const struct view *v = s->w->view;
	size_t n = v->rows.n, at = chapter_of(s)->first + s->grid.row;
	for (size_t seen = 0; s->find && *s->find && seen < n; seen++) {
		at = (at + n + (size_t)by) % n;
		if (!row_reads(&v->rows.at[at], s->find))
			continue;
		size_t chapter = 0;
		while (at >= v->chapters.at[chapter].first + v->chapters.at[chapter].n)
			chapter++;
		chapter_go(s, chapter);
		grid_set_focus(&s->grid, at - v->chapters.at[chapter].first, 0);
		s->in_list = s->following = false;
		return;
	}
	if (s->find && *s->find)
		app_say(s->w->app, ROLE_WARN, _("No step reads like '%s'."), s->find);
}

static void
find_given(void *ctx, const struct dialog_answer *answer)
{
	struct chapters *s = ctx;
	if (!answer->yes)
		return;
	free(s->find);
	s->find = xstrdup(answer->text);
	find_next(s, 1);
}

static void
find_ask(struct chapters *s)
{
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_INPUT,
		.title = _("Find a step"),
		.label = _("In the titles of all chapters; n goes on to the next one"),
		.go = _("Find"),
		.initial = s->find,
		.done = find_given,
		.ctx = s,
	});
}

static bool
list_side_key(struct chapters *s, const struct key *k)
{
	if (list_key(&s->list, k)) {
		long row = list_focus(&s->list);
		if (row >= 0 && (size_t)row != s->chapter)
			chapter_go(s, (size_t)row);
		return true;
	}
	if (k->action != ACTION_ENTER && k->action != ACTION_TAB && k->action != ACTION_RIGHT)
		return false;
	if (chapter_of(s)->n)
		s->in_list = false;
	else if (k->action == ACTION_ENTER)
		screen_drills(s->w, NULL);
	return true;
}

static bool
grid_side_key(struct chapters *s, const struct key *k)
{
	const struct task *t = task_focused(s);
	if (k->action == ACTION_LEFT && s->grid.column <= 0) {
		s->in_list = true;
		return true;
	}
	if (grid_key(&s->grid, k))
		return true;
	switch (k->action) {
	case ACTION_TAB: case ACTION_BACKTAB: case ACTION_LEFT:
		s->in_list = true;
		return true;
	case ACTION_ENTER:
		if (t)
			screen_explain(s->w, t);
		return true;
	default:
		return false;
	}
}

/* Who only wants to be rid of something does not want to be rid of the cluster. */
static void
cancel(struct chapters *s)
{
	if (s->in_list)
		app_say(s->w->app, ROLE_HINT, "%s", _("F8 goes back to the first screen, F10 leaves the program."));
	s->in_list = true;
}

static bool
chapters_key(struct screen *screen, const struct key *k)
{
	struct chapters *s = (struct chapters *)screen;
	if (k->action == ACTION_FIND) {
		find_ask(s);
		return true;
	}
	if (s->in_list ? list_side_key(s, k) : grid_side_key(s, k)) {
		s->following = false;
		return true;
	}
	const struct task *t = task_focused(s);
	switch (k->action) {
	case ACTION_CHAPTERS: s->in_list = true; return true;
	case ACTION_FIND_NEXT: case ACTION_FIND_BEFORE:
		find_next(s, k->action == ACTION_FIND_NEXT ? 1 : -1);
		return true;
	case ACTION_CANCEL: cancel(s); return true;
	case ACTION_EXPLAIN: if (t) screen_explain(s->w, t); return true;
	case ACTION_RECHECK: wizard_check(s->w); return true;
	case ACTION_APPLY: scope_ask(scope_now(s)); return true;
	case ACTION_NEXT: next(s); return true;
	case ACTION_RETRY: retry(s); return true;
	case ACTION_SKIP: wizard_skip(s->w, t); return true;
	case ACTION_UNDO: scope_review_step(scope_now(s), MODE_UNDO); return true;
	case ACTION_LUNS: screen_luns(s->w, NULL, NULL); return true;
	case ACTION_CONSOLE: screen_console(s->w, node_focused(s), t); return true;
	case ACTION_EDIT: screen_settings(s->w, s->w->ws.path, s->w->ws.world); return true;
	case ACTION_FOLLOW: s->following = true; follow(s); return true;
	case ACTION_PROBLEMS: task_go(s, view_trouble(s->w->view, NULL)); return true;
	default: return false;
	}
}

static void
chapters_actions(struct screen *screen, struct action_set *set)
{
	struct chapters *s = (struct chapters *)screen;
	const struct task *t = task_focused(s);
	action_add(set, ACTION_CHAPTERS);
	if (t)
		action_add(set, ACTION_EXPLAIN);
	action_add(set, ACTION_MAP);
	action_add(set, ACTION_LOG);
	action_add(set, ACTION_REPORT);
	action_add(set, ACTION_JOURNAL);
	action_add(set, ACTION_CONSOLE);
	action_add(set, ACTION_GUIDE);
	action_add(set, ACTION_FIND);
	if (t && t->lun)
		action_add(set, ACTION_LUNS);
	action_add(set, ACTION_BACK);
	if (s->w->running) {
		action_add(set, ACTION_STOP);
		if (wizard_checking(s->w))
			action_add(set, ACTION_NEXT);
		if (!s->following)
			action_add_as(set, ACTION_FOLLOW, _("To what runs"));
		return;
	}
	action_add(set, ACTION_RECHECK);
	action_add(set, ACTION_APPLY);
	action_add(set, ACTION_NEXT);
	action_add_as(set, ACTION_PROBLEMS, _("To the problem"));
	action_add(set, ACTION_DRILLS);
	action_add_as(set, ACTION_EDIT, _("Settings"));
	if (t && (t->state == TASK_FAILED || t->state == TASK_DECLINED || t->state == TASK_UNKNOWN))
		action_add(set, ACTION_RETRY);
	if (t && t->step->optional && t->state == TASK_FAILED)
		action_add(set, ACTION_SKIP);
	if (t && (t->state == TASK_OK || t->state == TASK_CHANGED))
		action_add(set, ACTION_UNDO);
}


static bool
chapters_editing(struct screen *screen)
{
	return list_editing(&((struct chapters *)screen)->list);
}

static void
chapters_close(struct screen *screen)
{
	struct chapters *s = (struct chapters *)screen;
	s->w->chapters = NULL;
	loop_timer_del(s->w->loop, s->tick);
	list_done(&s->list);
	vec_free(&s->columns);
	free(s->find);
	free(s);
}

static const struct screen_ops chapters_ops = {
	.title = chapters_title,
	.hint = chapters_hint,
	.paint = chapters_paint,
	.key = chapters_key,
	.actions = chapters_actions,
	.editing = chapters_editing,
	.close = chapters_close,
};

void
screen_chapters(struct wizard *w)
{
	struct chapters *s = xcalloc(1, sizeof *s);
	s->screen.ops = &chapters_ops;
	s->w = w;
	list_init(&s->list, &chapter_rows, s, chapter_columns, 2);
	grid_init(&s->grid, &grid_ops, s);
	s->grid.corner = _("Step");
	s->in_list = s->following = true;
	chapter_go(s, 0);
	w->chapters = &s->screen;
	app_push(w->app, &s->screen);
}

void
chapters_show_last(struct wizard *w)
{
	struct chapters *s = (struct chapters *)w->chapters;
	if (!s)
		return;
	chapter_go(s, w->view->chapters.n - 1);
	s->in_list = true;
}

void
chapters_show(struct wizard *w, const struct task *t)
{
	if (w->chapters)
		task_go((struct chapters *)w->chapters, t);
}

/* The first chapter with work is where one begins, whatever later ones have to say. */
void
chapters_looked(struct wizard *w)
{
	struct chapters *s = (struct chapters *)w->chapters;
	size_t i = 0;
	for (; i < w->view->chapters.n; i++) {
		struct view_counts n;
		view_count(w->view, w->view->chapters.at[i].chapter, &n);
		if (n.ok < n.total)
			break;
	}
	if (s && s->following && i < w->view->chapters.n)
		chapter_go(s, i);
}

void
chapters_follow(struct wizard *w, bool begin)
{
	struct chapters *s = (struct chapters *)w->chapters;
	if (!s)
		return;
	s->following |= begin;
	follow(s);
}
