/* The screen of the chapters, from where everything is begun: its focus and its keys. */
#include "screens/panels/page.h"
#include "screens/panels/panel-host.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "wizard/drills.h"
#include "tui/dialog.h"

const struct view_chapter *
chapters_chapter(const struct chapters *s)
{
	return &s->w->view->chapters.at[s->chapter];
}

bool
chapters_at_drills(const struct chapters *s)
{
	return !chapters_chapter(s)->n && !strcmp(chapters_chapter(s)->chapter->id, "drill");
}

const struct task *
chapters_task(const struct chapters *s, size_t row, size_t column)
{
	const struct view_chapter *c = chapters_chapter(s);
	return row < c->n ? s->w->view->rows.at[c->first + row].cells[s->columns.at[column]] : NULL;
}

const struct task *
chapters_focused(const struct chapters *s)
{
	const struct task *t = NULL;
	if (s->grid.column != GRID_ALL && (size_t)s->grid.column < s->columns.n)
		t = chapters_task(s, s->grid.row, (size_t)s->grid.column);
	if (t)
		return t;
	for (size_t i = 0; i < s->columns.n; i++)
		if (chapters_task(s, s->grid.row, i))
			return chapters_task(s, s->grid.row, i);
	return NULL;
}

/* Where a shell would be: the machine of the column. */
static const struct node *
node_focused(const struct chapters *s)
{
	size_t column = s->grid.column == GRID_ALL ? 0 : (size_t)s->grid.column;
	return column < s->columns.n ? s->w->view->columns.at[s->columns.at[column]].node : NULL;
}

static void
columns_find(struct chapters *s)
{
	const struct view *v = s->w->view;
	const struct view_chapter *c = chapters_chapter(s);
	s->columns.n = 0;
	for (size_t i = 0; i < v->columns.n; i++)
		for (size_t row = c->first; row < c->first + c->n; row++)
			if (v->rows.at[row].cells[i]) {
				vec_push(&s->columns, i);
				break;
			}
}

void
chapters_matrix_go(struct chapters *s, size_t chapter)
{
	s->chapter = chapter;
	columns_find(s);
	grid_set_focus(&s->grid, 0, 0);
}

/* "Add storage" and "Quorum move" stay behind the matrix, whichever chapter that shows. */
void
chapters_go(struct chapters *s, size_t chapter)
{
	if (chapter >= s->w->view->chapters.n)
		return;
	if (chapter != s->chapter && !(panel_is_extra(s) && !s->in_list))
		panel_go(s, chapter);
	else
		chapters_matrix_go(s, chapter);
}

void
chapters_go_task(struct chapters *s, const struct task *t)
{
	struct view_focus f;
	if (!t || !view_find(s->w->view, t, &f))
		return;
	s->in_list = false;
	chapters_go(s, f.chapter);
	if (s->chapter != f.chapter)
		return;
	size_t column = 0;
	for (size_t i = 0; i < s->columns.n; i++)
		if (s->columns.at[i] == f.column)
			column = i;
	grid_set_focus(&s->grid, f.row - chapters_chapter(s)->first, (long)column);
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
	const struct task *now = chapters_focused(s);
	struct task *const *t;
	panel_follow(s);
	if (s->in_list || !s->following || !s->w->running || (now && task_changes(now)))
		return;
	vec_each(t, &s->w->ws.plan->tasks)
		if (task_changes(*t)) {
			chapters_go_task(s, *t);
			return;
		}
}

/* ---- title and hint ---- */

static const char *
chapters_title(struct screen *screen)
{
	static char title[64];
	struct chapters *s = (struct chapters *)screen;
	CLEAN_STR text = STR_INIT(sizeof title);
	if (s->w->setup.host)
		return s->w->setup.host->title(s->w->setup.host->ctx);
	str_addf(&text, _("chapter %d/%d"), panel_number(s, s->in_list ? s->page : s->chapter),
		 panel_number(s, panel_pages(s) - 1));
	str_put(title, sizeof title, str_text(&text));
	return title;
}

/* What comes next, in a sentence. */
static const char *
chapters_hint(struct screen *screen)
{
	struct chapters *s = (struct chapters *)screen;
	if (s->in_list)
		return panel_hint(s);
	if (s->w->running)
		return working_hint(s->w);
	return _("Enter explains the task. Esc goes back to the panel.");
}

/* ---- what can be done ---- */

/* What the focus is on now. */
static struct scope *
scope_now(struct chapters *s)
{
	s->scope = (struct scope){ s->w, chapters_chapter(s)->chapter, chapters_focused(s) };
	return &s->scope;
}

/* F12 builds the rest. On a finished cluster it goes on, and an adopted one is changed one step at
 * a time. */
static void
next(struct chapters *s)
{
	const struct task *t = chapters_focused(s);

	if (panel_is_busy(s))
		app_say(s->w->app, ROLE_HINT, "%s",
			_("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
	else if (panel_can_build(s))
		panel_press(s, PRESS_BUILD);
	else if (s->settings.draft)
		panel_save(s);
	else if (chapters_at_drills(s))
		screen_drills(s->w, NULL);
	else if (t && t->state == TASK_TODO)
		scope_review_step(scope_now(s), MODE_APPLY);
	else if (panel_word(s, s->chapter) > VIEW_OK)
		scope_review(scope_now(s), SCOPE_THROUGH);
	else
		chapters_go(s, s->chapter + 1);
}

static void
retry(struct chapters *s)
{
	const struct task *t = chapters_focused(s);
	if (!t || (t->state != TASK_FAILED && t->state != TASK_DECLINED && t->state != TASK_UNKNOWN &&
		   t->state != TASK_BLOCKED))
		app_say(s->w->app, ROLE_HINT, "%s", _("There is nothing to retry here."));
	else if (!wizard_retry(s->w, t))
		scope_review_step(scope_now(s), MODE_APPLY);
}

static void
settings_open(struct chapters *s)
{
	const char *name;
	const struct task *t = s->in_list ? NULL : chapters_focused(s);
	enum section section = panel_section(chapters_chapter(s)->chapter, t, &name);

	screen_settings_at(s->w, section, name);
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
	size_t n = v->rows.n, at = chapters_chapter(s)->first + s->grid.row;
	for (size_t seen = 0; s->find && *s->find && seen < n; seen++) {
		at = (at + n + (size_t)by) % n;
		if (!row_reads(&v->rows.at[at], s->find))
			continue;
		size_t chapter = 0;
		while (at >= v->chapters.at[chapter].first + v->chapters.at[chapter].n)
			chapter++;
		chapters_go(s, chapter);
		grid_set_focus(&s->grid, at - v->chapters.at[chapter].first, 0);
		s->in_list = s->following = false;
		return;
	}
	if (s->find && *s->find)
		app_say(s->w->app, ROLE_WARN, _("No step matches '%s'."), s->find);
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
		.label = _("Searches all chapters by title; n goes to the next match"),
		.go = _("Find"),
		.initial = s->find,
		.done = find_given,
		.ctx = s,
	});
}

static bool
grid_side_key(struct chapters *s, const struct key *k)
{
	const struct task *t = chapters_focused(s);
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
		app_say(s->w->app, ROLE_HINT, "%s",
			_("F8 goes back to the first screen, F10 quits."));
	s->in_list = true;
}

static bool
chapters_key(struct screen *screen, const struct key *k)
{
	struct chapters *s = (struct chapters *)screen;
	s->w->seeks_cockpit = false;
	if (s->w->setup.host && s->w->setup.host->key(s->w->setup.host->ctx, k))
		return true;
	if (s->in_list && panel_key(s, k))
		return true;
	if (k->action == ACTION_FIND) {
		find_ask(s);
		return true;
	}
	if (!s->in_list && grid_side_key(s, k)) {
		s->following = false;
		return true;
	}
	const struct task *t = chapters_focused(s);
	switch (k->action) {
	case ACTION_CHAPTERS: s->in_list = true; return true;
	case ACTION_FIND_NEXT: case ACTION_FIND_BEFORE:
		find_next(s, k->action == ACTION_FIND_NEXT ? 1 : -1);
		return true;
	case ACTION_CANCEL: cancel(s); return true;
	case ACTION_BACK:
		if (s->in_list)
			return false;
		s->in_list = true;
		return true;
	case ACTION_EXPLAIN: if (t) screen_explain(s->w, t); return true;
	case ACTION_RECHECK: wizard_check(s->w); return true;
	case ACTION_APPLY: scope_ask(scope_now(s)); return true;
	case ACTION_NEXT: next(s); return true;
	case ACTION_RETRY: retry(s); return true;
	case ACTION_SKIP: wizard_skip(s->w, t); return true;
	case ACTION_UNDO: scope_review_step(scope_now(s), MODE_UNDO); return true;
	case ACTION_CONSOLE: screen_console(s->w, node_focused(s), t); return true;
	case ACTION_EDIT: settings_open(s); return true;
	case ACTION_QUORUM: screen_lun_change(s->w, LUN_QUORUM); return true;
	case ACTION_ADD: screen_lun_change(s->w, LUN_VM); return true;
	case ACTION_FOLLOW: s->following = true; follow(s); return true;
	case ACTION_PROBLEMS: chapters_go_task(s, view_trouble(s->w->view, NULL)); return true;
	default: return false;
	}
}

static void
actions_add(struct chapters *s, struct action_set *set)
{
	const struct task *t = chapters_focused(s);
	action_add(set, ACTION_CHAPTERS);
	if (t)
		action_add(set, ACTION_EXPLAIN);
	action_add(set, ACTION_MAP);
	action_add(set, ACTION_COCKPIT);
	action_add(set, ACTION_LOG);
	action_add(set, ACTION_REPORT);
	action_add(set, ACTION_JOURNAL);
	action_add(set, ACTION_CONSOLE);
	action_add(set, ACTION_GUIDE);
	action_add(set, ACTION_FIND);
	action_add(set, ACTION_BACK);
	if (s->w->running) {
		action_add(set, ACTION_STOP);
		if (wizard_checking(s->w))
			action_add(set, ACTION_NEXT);
		if (!s->following)
			action_add_as(set, ACTION_FOLLOW, _("Running task"));
		return;
	}
	action_add(set, ACTION_RECHECK);
	action_add(set, ACTION_APPLY);
	action_add(set, ACTION_NEXT);
	action_add_as(set, ACTION_PROBLEMS, _("Go to the problem"));
	action_add(set, ACTION_DRILLS);
	action_add_as(set, ACTION_EDIT, _("Settings"));
	action_add(set, ACTION_QUORUM);
	action_add_as(set, ACTION_ADD, _("Add storage"));
	if (t && (t->state == TASK_FAILED || t->state == TASK_DECLINED || t->state == TASK_UNKNOWN))
		action_add(set, ACTION_RETRY);
	if (t && t->step->optional && t->state == TASK_FAILED)
		action_add(set, ACTION_SKIP);
	if (t && (t->state == TASK_OK || t->state == TASK_CHANGED))
		action_add(set, ACTION_UNDO);
}

static void
chapters_actions(struct screen *screen, struct action_set *set)
{
	struct chapters *s = (struct chapters *)screen;
	actions_add(s, set);
	if (s->in_list)
		panel_actions(s, set);
	if (s->w->setup.host)
		s->w->setup.host->actions(s->w->setup.host->ctx, set);
}

static bool
chapters_editing(struct screen *screen)
{
	struct chapters *s = (struct chapters *)screen;
	return s->in_list && s->focus == ON_FORM && form_editing(&s->form);
}

static void
chapters_close(struct screen *screen)
{
	struct chapters *s = (struct chapters *)screen;
	struct wizard *w = s->w;
	panel_free(s);
	if (w->chapters == screen) { /* a screen is freed later, when its successor may be open */
		w->chapters = NULL;
		if (app_depth(w->app) == 1)
			wizard_leave(w);
	}
	loop_timer_del(s->w->loop, s->tick);
	loop_timer_del(s->w->loop, s->renewal);
	loop_forget(s->w->loop, s);
	vec_free(&s->columns);
	free(s->find);
	free(s);
}

static void
check_if_due(void *ctx)
{
	struct wizard *w = ((struct chapters *)ctx)->w;
	if (app_top(w->app) == ctx && !w->checked && !w->running && !w->change)
		wizard_check(w);
}

/* A cluster that has opened in the cockpit is checked when its chapters are first seen. */
static void
chapters_shown(struct screen *screen)
{
	loop_defer(app_loop(screen->app), check_if_due, screen);
}

void
chapters_check_if_due(struct wizard *w)
{
	if (w->chapters)
		chapters_shown(w->chapters);
}

static const struct screen_ops chapters_ops = {
	.shown = chapters_shown,
	.title = chapters_title,
	.hint = chapters_hint,
	.paint = chapters_paint,
	.key = chapters_key,
	.actions = chapters_actions,
	.editing = chapters_editing,
	.may_leave = panel_may_leave,
	.close = chapters_close,
};

void
chapters_init(struct chapters *s, struct wizard *w, size_t page)
{
	s->screen.ops = &chapters_ops;
	s->w = w;
	chapters_widgets(s);
	s->in_list = s->following = true;
	chapters_matrix_go(s, 0);
	panel_init(s, page);
}

void
screen_chapters(struct wizard *w)
{
	struct chapters *s = xcalloc(1, sizeof *s);

	chapters_init(s, w, 0);
	w->chapters = &s->screen;
	app_push(w->app, &s->screen);
}

void
chapters_show_last(struct wizard *w)
{
	struct chapters *s = (struct chapters *)w->chapters;
	if (!s)
		return;
	chapters_go(s, w->view->chapters.n - 1);
	s->in_list = true;
}

void
chapters_show(struct wizard *w, const struct task *t)
{
	struct chapters *s = (struct chapters *)w->chapters;
	if (!s)
		return;
	chapters_go_task(s, t);
	if (run_code(w->run) == EXIT_DONE)
		s->in_list = true;
}

void
chapters_looked(struct wizard *w)
{
	struct chapters *s = (struct chapters *)w->chapters;
	if (s)
		panel_looked(s);
}

void
chapters_follow(struct wizard *w, bool begin)
{
	struct chapters *s = (struct chapters *)w->chapters;
	if (!s || (w->change && app_top(w->app) != w->chapters))
		return;
	if (begin)
		panel_began(s);
	s->following |= begin;
	follow(s);
}
