/* One exercise on the screen: brief, what the machines say, questions, and what became of the
 * answers. */
#include "training/screens/screenpriv.h"

#include <string.h>
#include "base/nls.h"
#include "screens/cockpit/screen.h"
#include "screens/screens.h"
#include "training/screens/strip.h"
#include "tui/dialog.h"
#include "tui/pager.h"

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
answered(void *ctx, const char *typed)
{
	struct worksheet *s = ctx;
	struct tutor *t = &s->t->tutor;
	struct err err = { 0 };
	bool judged = tutor_judges(t);
	tutor_answer(t, &t->ex->asks.at[s->asked], typed, &err);
	s->news = SHEET_ASK;
	sheet_changed(s, &err);
	worksheet_advance(s, s->asked);
	if (!judged)
		replayer_start(&s->replayer, 0);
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
solution_shown(void *ctx)
{
	struct worksheet *s = ctx;
	s->focus = FOCUS_NEXT;
	s->news = SHEET_GOOD;
	s->width = 0;
}

/* ---- the screen ---- */

static const char *
worksheet_title(struct screen *screen)
{
	struct worksheet *s = (struct worksheet *)screen;
	str_clear(&s->title);
	if (s->t->tutor.paper)
		exercise_exam_add(s->t, &s->title);
	else
		task_strip_title(&s->t->tutor, &s->title);
	return str_text(&s->title);
}

static const char *
worksheet_hint(struct screen *screen)
{
	const struct worksheet *s = (struct worksheet *)screen;
	if (s->replayer.on)
		return _("Space skips ahead, then goes to the next drill. m plays it again.");
	if (s->focus == FOCUS_BACK)
		return _("Enter goes back to the list. Your work is kept.");
	if (s->focus == FOCUS_NEXT && s->t->tutor.ex && worksheet_is_over(s))
		return _("Enter opens the next exercise. Up and Down scroll.");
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
next_open(struct worksheet *s)
{
	CLEAN_STR remains = STR_INIT(512);
	tutor_remains(&s->t->tutor, &remains);
	if (remains.len)
		app_say(s->t->app, ROLE_WARN, "%s", str_text(&remains));
	else
		exercise_next_open(s->t); /* s is gone */
}

static void
tool_open(struct worksheet *s)
{
	struct err err = { 0 };
	if (s->t->tutor.ex->tool == TOOL_SETTINGS)
		screen_exercise_settings(s->t);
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
	if (s->item_kind == SHEET_TOOL && s->t->tutor.ex && worksheet_is_over(s))
		s->focus = FOCUS_NEXT;
}

static void
item_open(struct worksheet *s)
{
	if (s->item_kind == SHEET_ASK) {
		s->asked = s->item_index;
		exercise_ask_open(s->t, s->asked, answered, s);
	} else if (s->item_kind == SHEET_LOOK) {
		look_open(s, s->item_index);
	} else if (s->item_kind == SHEET_TOOL) {
		tool_open(s);
	}
}

static bool
worksheet_act(struct worksheet *s, enum action action)
{
	struct err err = { 0 };
	if (action == ACTION_ENTER && s->focus != FOCUS_ITEM)
		action = s->focus == FOCUS_BACK ? ACTION_BACK
			 : s->focus == FOCUS_HINT ? ACTION_HINT : ACTION_NEXT;
	switch (action) {
	case ACTION_ENTER:
		item_open(s);
		return true;
	case ACTION_BACK:
		app_back(s->t->app);
		return true;
	case ACTION_NEXT:
		next_open(s);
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
		exercise_solution_ask(s->t, solution_shown, s);
		return true;
	case ACTION_UNDO:
		tutor_reset(&s->t->tutor, &err);
		s->focus = FOCUS_ITEM;
		s->item_kind = SHEET_TEXT;
		s->top = 0;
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
	if (!s->width) { /* keys that were typed ahead need the rows too */
		app_frame(s->t->app);
		app_refresh(s->t->app);
	}
	bool hides_verdict = s->replayer.on && k->action == ACTION_ENTER;
	if (replayer_key(&s->replayer, k) || hides_verdict)
		return true;
	return worksheet_move(s, k->action) || worksheet_machines_act(s, k->action) ||
	       worksheet_act(s, k->action) || reference_key(s->t, k);
}

static void
worksheet_actions(struct screen *screen, struct action_set *set)
{
	const struct worksheet *s = (struct worksheet *)screen;
	const char *const labels[] = {
		s->item_kind == SHEET_ASK ? _("Answer") : _("Open"), _("Back"), _("Hint"), _("Next"),
	};
	action_lead(set, ACTION_ENTER, labels[s->focus]);
	action_add(set, ACTION_TAB);
	action_add(set, ACTION_NEXT);
	set->help_only[ACTION_NEXT] = true;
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

static void
worksheet_close(struct screen *screen)
{
	struct worksheet *s = (struct worksheet *)screen;
	replayer_stop(&s->replayer);
	worksheet_rows_drop(s);
	vec_free(&s->rows);
	sheet_done(&s->sheet);
	str_done(&s->title);
	free(s);
}

static const struct screen_ops worksheet_ops = {
	.title = worksheet_title,
	.hint = worksheet_hint,
	.paint = worksheet_paint,
	.key = worksheet_key,
	.actions = worksheet_actions,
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
	exercise_badge(t);
	app_push(t->app, &s->screen);
}
