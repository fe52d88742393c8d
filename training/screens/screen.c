/* One exercise on the screen: brief, what the machines say, questions, and what became of the
 * answers. */
#include "training/screens/screenpriv.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "screens/cockpit/screen.h"
#include "screens/screens.h"
#include "tui/dialog.h"
#include "tui/pager.h"

enum { INLINE_LINES = 5 };

/* ---- rows ---- */

struct filler {
	struct worksheet *s;
	const struct sheet_line *line;
	const char *first; /* before the first row; blanks before the others */
};

static void
row_put(void *ctx, const char *text)
{
	struct filler *f = ctx;
	vec_push(&f->s->rows, ((struct row){ f->line->kind, f->line->index,
					     xasprintf("%s%s", f->first, text) }));
	f->first = "     ";
}

static bool
opens(enum sheet_kind kind)
{
	return kind == SHEET_LOOK || kind == SHEET_NEXT || kind == SHEET_TOOL;
}

/* Wrapping would destroy the columns of a table. */
static bool
fits_inline(const char *output, int width)
{
	CLEANUP(freep) char *copy = xstrdup(output);
	size_t lines = 0;
	for (char *rest = copy; rest && *rest; lines++)
		if (text_width(strsep(&rest, "\n")) > width)
			return false;
	return lines <= INLINE_LINES;
}

/* Short output stays below its command once it was read, so that outputs can be compared. */
static void
output_rows(struct filler *f, int width)
{
	const struct tutor *t = &f->s->t->tutor;
	CLEAN_STR command = STR_INIT(1024), output = STR_INIT(64 * 1024);
	sheet_look(t->stage, exercise_look(t->ex, f->line->index), false, &command, &output);
	if (!fits_inline(str_text(&output), width - 8))
		return;
	for (char *rest = output.s; rest && *rest;) {
		f->first = "       ";
		row_put(f, strsep(&rest, "\n"));
	}
}

static void
line_rows(struct worksheet *s, const struct sheet_line *l, int width)
{
	struct filler f = { s, l, "" };
	CLEAN_STR text = STR_INIT(8192);
	if (l->kind == SHEET_HEAD || l->kind == SHEET_GOALS)
		row_put(&f, "");
	f.first = opens(l->kind)	   ? "  >  "
		  : l->kind == SHEET_ASK   ? "  ?  "
		  : l->kind == SHEET_TYPED ? "  "
					   : "";
	str_add(&text, l->text);
	if (l->kind == SHEET_LOOK && *l->value)
		str_addf(&text, "  · %s", l->value);
	if (!*f.first) {
		row_put(&f, l->text);
		return;
	}
	text_wrap(str_text(&text), width - 6, row_put, &f);
	if (l->kind == SHEET_LOOK && *l->value)
		output_rows(&f, width);
	if (l->kind != SHEET_ASK)
		return;
	CLEANUP(freep) char *answer = xasprintf("[ %s ]", *l->value ? l->value : _("Enter: answer"));
	text_wrap(answer, width - 6, row_put, &f);
}

static void
rows_drop(struct worksheet *s)
{
	struct row *r;
	vec_each(r, &s->rows)
		free(r->text);
	s->rows.n = 0;
}

static void
rows_fill(struct worksheet *s, int width)
{
	const struct sheet_line *l;
	rows_drop(s);
	sheet_fill(&s->sheet, &s->t->tutor, width - 2, false);
	vec_each(l, &s->sheet.lines)
		if (l->kind != SHEET_REPLAY && !(l->kind == SHEET_WORK && s->t->tutor.ex->panel))
			line_rows(s, l, width);
	s->width = width;
}

static size_t
row_count(void *ctx)
{
	return ((struct worksheet *)ctx)->rows.n;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	static const enum role roles[] = {
		[SHEET_HEAD] = ROLE_TITLE, [SHEET_TODO] = ROLE_WARN, [SHEET_GOOD] = ROLE_OK,
		[SHEET_BAD] = ROLE_FAIL,   [SHEET_HINT] = ROLE_HINT, [SHEET_GOALS] = ROLE_TITLE,
		[SHEET_NEXT] = ROLE_TEXT,
	};
	const struct row *r = &((struct worksheet *)ctx)->rows.at[row];
	(void)column;
	str_add(out, r->text);
	*role = roles[r->kind];
}

static const struct list_ops rows = { .count = row_count, .cell = row_cell };
static const struct list_column columns[] = { { .min = 20 } };

/* The last row of what became of the answer, of the goals, or of the hints. */
static void
news_show(struct worksheet *s)
{
	long found = -1;
	for (size_t i = 0; i < s->rows.n; i++) {
		const struct row *r = &s->rows.at[i];
		bool answered = found >= 0 && r->kind != SHEET_ASK && r->kind != SHEET_HEAD &&
				r->kind != SHEET_HINT;
		if (s->news != SHEET_ASK ? r->kind == s->news
					  : r->kind == SHEET_ASK && r->index == s->asked)
			found = (long)i;
		else if (s->news != SHEET_HINT && answered && found == (long)i - 1)
			found = (long)i;
	}
	if (found >= 0)
		list_set_focus(&s->list, (size_t)found);
	s->news = SHEET_TEXT;
}

/* ---- answers ---- */

static void
sheet_changed(struct worksheet *s, const struct err *err)
{
	if (err->code)
		app_say(s->t->app, ROLE_FAIL, "%s. %s", err->what, err->hint);
	s->width = 0;
	app_refresh(s->t->app);
}

static void
answer_take(struct worksheet *s, const char *typed)
{
	struct tutor *t = &s->t->tutor;
	struct err err = { 0 };
	bool before = tutor_solved(t), judged = tutor_judges(t);
	tutor_answer(t, &t->ex->asks.at[s->asked], typed, &err);
	s->news = SHEET_ASK;
	sheet_changed(s, &err);
	if (!judged)
		replayer_start(&s->replayer, 0);
	if (!before && tutor_solved(t) && !s->replayer.on)
		app_say(s->t->app, ROLE_OK, "%s",
			_("Solved. The key points are at the end."));
}

static void
machine_answered(void *ctx, const struct dialog_answer *a)
{
	struct worksheet *s = ctx;
	if (a->yes)
		answer_take(s, s->t->tutor.stage->ws.model.nodes.at[a->choice].name);
}

static void
choice_answered(void *ctx, const struct dialog_answer *a)
{
	CLEANUP(freep) char *number = xasprintf("%zu", a->choice + 1);
	if (a->yes)
		answer_take(ctx, number);
}

static void
seconds_answered(void *ctx, const struct dialog_answer *a)
{
	if (a->yes)
		answer_take(ctx, a->text);
}

static int
seconds_check(void *ctx, const char *text, struct err *err)
{
	const struct worksheet *s = ctx;
	const struct tutor *t = &s->t->tutor;
	CLEAN_STR kept = STR_INIT(64);
	return judge_read(t->stage, &t->ex->asks.at[s->asked], text, false, &kept, err);
}

static void
ask_open(struct worksheet *s, size_t index)
{
	const struct tutor *t = &s->t->tutor;
	const struct exercise_ask *a = &t->ex->asks.at[index];
	const struct model *m = &t->stage->ws.model;
	size_t n = a->takes == TAKES_CHOICE ? a->choices.n : a->takes == TAKES_MACHINE ? m->nodes.n : 0;
	char **choices = xcalloc(n + 1, sizeof *choices);
	CLEAN_STR title = STR_INIT(1024);
	s->asked = index;
	stage_text(t->stage, said_text(&a->text), &title);
	for (size_t i = 0; i < n; i++) {
		CLEAN_STR text = STR_INIT(1024);
		if (a->takes == TAKES_CHOICE)
			stage_text(t->stage, said_text(&judge_choice(t->stage, a, i)->text), &text);
		else
			str_add(&text, m->nodes.at[i].name);
		choices[i] = xstrdup(str_text(&text));
	}
	dialog_open(s->t->app, &(struct dialog_spec){
				       .kind = n ? DIALOG_CHOICE : DIALOG_INPUT,
				       .title = _("Your answer"),
				       .text = str_text(&title),
				       .label = _("Seconds"),
				       .choices = (const char *const *)choices,
				       .nchoices = n,
				       .check = n ? NULL : seconds_check,
				       .done = a->takes == TAKES_CHOICE ? choice_answered
					       : n		    ? machine_answered
								    : seconds_answered,
				       .ctx = s,
			       });
	for (size_t i = 0; i < n; i++)
		free(choices[i]);
	free(choices);
}

/* ---- a recorded command ---- */

static void
look_open(struct worksheet *s, size_t index)
{
	struct tutor *t = &s->t->tutor;
	const struct exercise_typed *typed = exercise_look(t->ex, index);
	struct err err = { 0 };
	CLEAN_STR title = STR_INIT(1024);
	CLEAN_STR text = STR_INIT(64 * 1024);
	sheet_look(t->stage, typed, true, &title, &text);
	tutor_look(t, index, &err);
	sheet_changed(s, &err);
	struct pager *p = text_open(s->t->app, _("Command output"), str_text(&title));
	pager_add(p, str_text(&text), text.len, ROLE_TEXT, false);
	pager_home(p);
	p->wrap = true;
}

/* ---- giving up ---- */

static void
solution_wanted(void *ctx, const struct dialog_answer *a)
{
	struct worksheet *s = ctx;
	struct err err = { 0 };
	if (!a->yes)
		return;
	tutor_show(&s->t->tutor, &err);
	sheet_changed(s, &err);
}

static void
solution_ask(struct worksheet *s)
{
	if (s->t->tutor.paper)
		return;
	dialog_open(s->t->app, &(struct dialog_spec){
				       .kind = DIALOG_CONFIRM,
				       .title = _("Show the solution?"),
				       .text = _("The report will show that you saw the solution, even if you start over."),
				       .go = _("Show"),
				       .harmless = true,
				       .done = solution_wanted,
				       .ctx = s,
			       });
}

/* ---- the screen ---- */

static const char *
worksheet_title(struct screen *screen)
{
	struct worksheet *s = (struct worksheet *)screen;
	str_clear(&s->title);
	if (s->t->tutor.paper)
		exercise_exam_add(s->t, &s->title);
	else if (s->t->tutor.ex)
		sheet_title(s->t->tutor.ex, &s->title);
	return str_text(&s->title);
}

static const char *
worksheet_hint(struct screen *screen)
{
	const struct worksheet *s = (struct worksheet *)screen;
	if (s->replayer.on)
		return _("Space skips ahead, then goes to the next drill. m plays it again.");
	if (s->t->tutor.ex && s->t->tutor.ex->tool)
		return _("e opens your tool, u starts over. "
			 "The goals are checked after each change.");
	if (s->t->tutor.set)
		return _("t opens a shell, F5 checks your work, i gives a hint, u starts over.");
	if (s->t->tutor.stage && s->t->tutor.stage->deal.place)
		return _("t starts the lab VMs for this exercise.");
	if (tutor_has_machines(&s->t->tutor))
		return _("Enter answers (?) or shows output (>). i gives a hint, t starts the lab VMs.");
	return s->t->tutor.paper ? _("Enter answers (one attempt only). Esc goes back to the list.")
				 : _("Enter answers a question (?) or shows command output (>). i gives a hint.");
}

static void
worksheet_paint(struct screen *screen, const struct area *a)
{
	struct worksheet *s = (struct worksheet *)screen;
	if (s->width != a->w && s->t->tutor.ex)
		rows_fill(s, a->w);
	if (s->news != SHEET_TEXT)
		news_show(s);
	struct area rest = area_rows(a, replayer_paint(&s->replayer, a), -1);
	list_paint(&s->list, &rest, true);
}

/* To the next question or record, round the end. */
static void
next_field(struct worksheet *s, bool back)
{
	size_t n = s->rows.n;
	long row = list_focus(&s->list);
	for (size_t i = 1; n && i <= n; i++) {
		size_t at = ((size_t)(row < 0 ? 0 : row) + (back ? n - i : i)) % n;
		const struct row *r = &s->rows.at[at];
		bool first = !at || s->rows.at[at - 1].kind != r->kind ||
			     s->rows.at[at - 1].index != r->index;
		if (first && (r->kind == SHEET_ASK || opens(r->kind))) {
			list_set_focus(&s->list, at);
			return;
		}
	}
}

static void
next_open(struct worksheet *s)
{
	struct exercise_session *t = s->t;
	const struct exercise *next = tutor_next(&t->tutor);
	struct err err = { 0 };
	if (!next)
		return;
	app_pop(t->app); /* the list closes this exercise, and s is gone */
	if (tutor_open(&t->tutor, next, &err))
		app_say(t->app, ROLE_FAIL, "%s", err.what);
	else
		screen_exercise(t);
}

static void
tool_open(struct worksheet *s)
{
	struct err err = { 0 };
	if (s->t->tutor.ex->tool == TOOL_SETTINGS)
		screen_exercise_settings(s->t);
	else if (s->t->tutor.ex->tool == TOOL_PANEL)
		screen_exercise_panel(s->t);
	else if (s->t->tutor.ex->tool == TOOL_FAILURES)
		screen_sandbox(s->t);
	else if ((s->cockpit = exercise_cockpit_new(s->t, &err)))
		cockpit_open(s->t->app, s->cockpit->cockpit, NULL);
	else
		sheet_changed(s, &err);
}

static void
worksheet_shown(struct screen *screen)
{
	struct worksheet *s = (struct worksheet *)screen;
	s->cockpit = exercise_cockpit_free(s->cockpit);
	s->width = 0; /* the tool may have changed the sheet */
}

static bool
worksheet_act(struct worksheet *s, enum action action)
{
	struct err err = { 0 };
	long row = list_focus(&s->list);
	const struct row *r = row >= 0 ? &s->rows.at[row] : NULL;
	switch (action) {
	case ACTION_ENTER:
		if (r && r->kind == SHEET_ASK)
			ask_open(s, r->index);
		else if (r && r->kind == SHEET_LOOK)
			look_open(s, r->index);
		else if (r && r->kind == SHEET_NEXT)
			next_open(s);
		else if (r && r->kind == SHEET_TOOL)
			tool_open(s);
		else
			next_field(s, false);
		return true;
	case ACTION_EDIT:
		if (s->t->tutor.ex->tool)
			tool_open(s);
		return true;
	case ACTION_COCKPIT:
		if (s->t->tutor.ex->tool == TOOL_ACTIONS)
			tool_open(s);
		return true;
	case ACTION_HINT:
		tutor_hint(&s->t->tutor, &err);
		s->news = SHEET_HINT;
		break;
	case ACTION_SOLUTION:
		solution_ask(s);
		return true;
	case ACTION_UNDO:
		tutor_reset(&s->t->tutor, &err);
		break;
	default:
		return false;
	}
	sheet_changed(s, &err);
	return true;
}

static bool
worksheet_key(struct screen *screen, const struct key *k)
{
	struct worksheet *s = (struct worksheet *)screen;
	if (replayer_key(&s->replayer, k))
		return true;
	if (k->action == ACTION_TAB || k->action == ACTION_BACKTAB) {
		next_field(s, k->action == ACTION_BACKTAB);
		return true;
	}
	return list_key(&s->list, k) || worksheet_machines_act(s, k->action) ||
	       worksheet_act(s, k->action) || reference_key(s->t, k);
}

static void
worksheet_actions(struct screen *screen, struct action_set *set)
{
	const struct worksheet *s = (struct worksheet *)screen;
	if (s->t->tutor.ex && s->t->tutor.ex->asks.n) {
		action_add_as(set, ACTION_ENTER, _("Answer"));
		action_add(set, ACTION_TAB);
	}
	action_add(set, ACTION_FIND);
	action_add(set, ACTION_BACK);
	reference_actions(s->t, set);
	if (s->t->tutor.paper)
		return;
	if (s->t->tutor.ex && s->t->tutor.ex->tool)
		action_add_as(set, ACTION_EDIT, _("Act"));
	if (s->t->tutor.ex && tutor_replay(&s->t->tutor, 0))
		action_add_as(set, ACTION_MAP, _("Replay"));
	if (s->t->tutor.set)
		action_add_as(set, ACTION_RECHECK, _("Check"));
	if (tutor_has_machines(&s->t->tutor))
		action_add_as(set, ACTION_CONSOLE, s->t->tutor.set ? _("Console") : _("Machines"));
	action_add(set, ACTION_HINT);
	action_add(set, ACTION_SOLUTION);
	action_add_as(set, ACTION_UNDO, _("Start over"));
}

static bool
worksheet_editing(struct screen *screen)
{
	return list_editing(&((struct worksheet *)screen)->list);
}

static void
worksheet_close(struct screen *screen)
{
	struct worksheet *s = (struct worksheet *)screen;
	replayer_stop(&s->replayer);
	rows_drop(s);
	vec_free(&s->rows);
	sheet_done(&s->sheet);
	list_done(&s->list);
	str_done(&s->title);
	free(s);
}

static const struct screen_ops worksheet_ops = {
	.title = worksheet_title,
	.hint = worksheet_hint,
	.paint = worksheet_paint,
	.key = worksheet_key,
	.actions = worksheet_actions,
	.editing = worksheet_editing,
	.shown = worksheet_shown,
	.close = worksheet_close,
};

void
screen_exercise(struct exercise_session *t)
{
	struct worksheet *s = xcalloc(1, sizeof *s);
	s->screen.ops = &worksheet_ops;
	s->t = s->replayer.t = t;
	s->title = STR_INIT(512);
	list_init(&s->list, &rows, s, columns, sizeof columns / sizeof *columns);
	exercise_badge(t);
	app_push(t->app, &s->screen);
}
