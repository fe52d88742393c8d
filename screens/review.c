/* The preview: the changes that would be made, on which machines and with which commands.
 * Offline it is the dry run. On real machines and in the lab, it opens on Back. */
#include "screens/review-private.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/forecast-memory.h"
#include "screens/password-dialog.h"
#include "tui/dialog.h"
#include "wizard/approval.h"
#include "wizard/change.h"
#include "wizard/reread.h"

/* Returns a copy that lasts as long as the screen. */
static const char *
keep(struct review *s, const char *word)
{
	vec_push(&s->words, xstrdup(word));
	return s->words.at[s->words.n - 1];
}

/* ---- texts ---- */

static const char *
review_title(struct screen *screen)
{
	const struct review *s = (struct review *)screen;

	if (s->offline)
		return _("dry run");
	return s->mode == MODE_UNDO ? _("preview: teardown") : _("preview");
}

/* `bascule FILE --dry-run` has no screen below this one. */
static bool
is_only_screen(const struct review *s)
{
	return s->offline && s->w->setup.dry_run;
}

const char *
review_back_label(const struct review *s)
{
	return is_only_screen(s) ? _("Quit") : _("Back");
}

const char *
review_go_label(const struct review *s)
{
	if (s->offline)
		return _("Next step");
	if (!forecast_listed(s->forecast))
		return _("Check again");
	return s->mode == MODE_UNDO ? _("Tear down") : _("Apply");
}

static const char *
list_hint(struct review *s)
{
	const struct review_row *r = review_row_selected(s);

	if (!r && s->offline)
		return _("Ins previews Add storage, and Q a Quorum move.");
	if (r && !r->step && s->offline)
		return _("No machine is contacted. Enter shows each step and its command.");
	if (r && !r->step)
		return _("Enter shows this chapter's steps. F12 goes to the button.");
	if (r && r->entry->tasks.n > 1)
		return _("Right shows the next machine, LUN or VM. F4 shows all commands.");
	return _("F4 explains this step and shows all its commands.");
}

/* Windows decides during the run whether such a task needs the domain's administrator. */
static bool
may_need_logon(const struct review *s)
{
	struct task *const *t;

	vec_each(t, &s->forecast->plan->tasks)
		if ((*t)->step->net_retry && forecast_lists(s->forecast, *t))
			return !passwords_has(&s->w->passwords, "domain.admin");
	return false;
}

static const char *
review_hint(struct screen *screen)
{
	struct review *s = (struct review *)screen;

	if (s->focus == ON_LIST)
		return list_hint(s);
	if (s->focus == ON_SAVE)
		return _("Enter writes all commands to a Markdown file in the current folder.");
	if (s->offline)
		return _("No machine is contacted. Up and Down go to the steps.");
	if (s->focus == ON_GO && s->mode != MODE_UNDO && may_need_logon(s))
		return _("Enter starts the run. It asks only for passwords, and makes these "
			 "changes.");
	if (s->focus == ON_GO)
		return s->mode == MODE_UNDO
			       ? _("Enter starts the run. It asks only before it erases data.")
			       : _("Enter starts the run. It asks nothing more, and makes only "
				   "these changes.");
	return _("Nothing has been changed yet. F12, then Enter starts. Down goes to the steps.");
}

/* ---- keys ---- */

static void
review_leave(struct review *s)
{
	if (is_only_screen(s))
		app_quit(s->w->app);
	else
		app_close(s->w->app, &s->screen);
}

void
review_back_hit(void *review, int y, int x)
{
	(void)y;
	(void)x;
	review_leave(review);
}

/* A click is the first of the two that begin a run. */
void
review_go_hit(void *review, int y, int x)
{
	struct review *s = review;

	(void)y;
	(void)x;
	if (s->offline)
		review_step_next(s);
	else
		s->focus = ON_GO;
}

static void
review_started(void *ctx, bool started)
{
	struct review *s = ctx;

	if (!started)
		return;
	chapters_follow(s->w, true);
	app_close(s->w->app, &s->screen);
}

static void
review_approve(void *ctx)
{
	struct review *s = ctx;

	approval_start(s->w, s->mode, &s->sel, s->forecast, review_started, s);
}

static void
review_go(struct review *s)
{
	password_dialog_open(s->w, s->forecast, review_approve, s);
}

static void
teardown_answered(void *ctx, const struct dialog_answer *answer)
{
	if (answer->yes)
		review_go(ctx);
}

static void
review_accept(struct review *s)
{
	const char *name = forecast_teardown_name(s->forecast);
	CLEAN_STR risks = STR_INIT(16 * 1024);

	if (!name || s->mode != MODE_UNDO) {
		review_go(s);
		return;
	}
	CLEANUP(freep) char *label = xasprintf(_("Type %s to confirm:"), name);

	forecast_risks_add(&risks, s->forecast);
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_NAME, .title = _("Tear this down now?"), .text = keep(s, risks.s),
		.name = name, .label = label, .go = review_go_label(s),
		.done = teardown_answered, .ctx = s,
	});
}

/* On a chapter's row, its first step is explained. */
static void
review_explain(struct review *s)
{
	const struct review_row *r = review_row_selected(s);

	s->focus = ON_LIST;
	if (r && !r->step)
		review_step_next(s);
	if (review_task_selected(s))
		screen_explain(s->w, review_task_selected(s));
}

static void
review_enter(struct review *s)
{
	if (s->focus == ON_BACK)
		review_leave(s);
	else if (s->focus == ON_SAVE)
		review_save(s);
	else if (s->focus == ON_GO && !s->offline)
		review_accept(s);
	else if (s->offline || !review_task_selected(s))
		review_step_next(s);
	else
		review_explain(s);
}

/* Left and Right fold a chapter, and go through the machines that share a row. */
static bool
tree_key(struct review *s, enum action action)
{
	const struct review_row *r = review_row_selected(s);
	bool turns = s->folds && !s->filtered;

	if (!r || list_editing(&s->list))
		return false;
	if (action == ACTION_RIGHT && !r->step)
		review_step_next(s);
	else if (action == ACTION_RIGHT)
		s->task = (s->task + 1) % r->entry->tasks.n;
	else if (action == ACTION_LEFT && s->task)
		s->task--;
	else if (action == ACTION_LEFT && turns)
		review_row_select(s, r->chapter, 0);
	else if ((action == ACTION_PAGE_DOWN || action == ACTION_PAGE_UP) && turns)
		review_chapter_turn(s, action == ACTION_PAGE_DOWN);
	else
		return action == ACTION_LEFT;
	return true;
}

static void
focus_move(struct review *s, unsigned by)
{
	do
		s->focus = (s->focus + by) % FOCUS__COUNT;
	while (s->focus == ON_SAVE && !s->offline);
}

static bool
review_take_key(struct review *s, const struct key *k)
{
	if (k->action == ACTION_FIND)
		s->focus = ON_LIST;
	if (s->focus == ON_LIST && tree_key(s, k->action))
		return true;
	if (s->focus == ON_LIST && list_key(&s->list, k)) {
		s->task = 0;
		return true;
	}
	switch (k->action) {
	case ACTION_TAB: case ACTION_RIGHT:
		focus_move(s, 1);
		return true;
	case ACTION_BACKTAB: case ACTION_LEFT:
		focus_move(s, FOCUS__COUNT - 1);
		return true;
	case ACTION_UP: case ACTION_DOWN: case ACTION_PAGE_UP: case ACTION_PAGE_DOWN:
		s->focus = ON_LIST;
		return true;
	case ACTION_NEXT: case ACTION_APPLY:
		if (!s->offline)
			s->focus = ON_GO;
		else if (k->action == ACTION_NEXT)
			review_step_next(s);
		return true;
	case ACTION_ENTER:
		review_enter(s);
		return true;
	case ACTION_PROBLEMS:
		s->all = !s->all && !s->brief;
		s->brief = false;
		review_rows_fill(s);
		return true;
	case ACTION_EXPLAIN:
		review_explain(s);
		return true;
	default:
		return s->offline && review_offline_key(s, k);
	}
}

/* Going to a list that has no row yet asks for its tasks. */
static bool
review_key(struct screen *screen, const struct key *k)
{
	struct review *s = (struct review *)screen;
	bool taken = review_take_key(s, k);

	if (s->brief && s->focus == ON_LIST && !s->rows.n) {
		s->brief = false;
		review_rows_fill(s);
	}
	review_filter_follow(s);
	return taken;
}

static void
review_actions(struct screen *screen, struct action_set *set)
{
	struct review *s = (struct review *)screen;

	snprintf(s->to_go, sizeof s->to_go, _("Go to [%s]"), review_go_label(s));
	action_add(set, ACTION_EXPLAIN);
	action_add_as(set, ACTION_PROBLEMS,
		      s->brief ? _("Tasks") : s->all ? _("Changes") : _("All tasks"));
	action_add(set, ACTION_FIND);
	if (s->offline) {
		action_add_as(set, ACTION_EXPORT, _("Save"));
		action_add_as(set, ACTION_ADD, _("Add storage"));
		action_add(set, ACTION_QUORUM);
		set->help_only[ACTION_FIND] = set->help_only[ACTION_PROBLEMS] = s->dry->of_edit;
	}
	if (!is_only_screen(s))
		action_add(set, ACTION_BACK);
	if (s->folds)
		action_add_as(set, ACTION_PAGE_DOWN, _("Next chapter"));
	if (!s->offline)
		action_add_as(set, ACTION_NEXT, s->to_go);
	else if (s->focus != ON_BACK && s->focus != ON_SAVE)
		action_add_as(set, ACTION_ENTER, review_go_label(s));
}

static bool
review_editing(struct screen *screen)
{
	return list_editing(&((struct review *)screen)->list);
}

/* ---- opening and closing ---- */

void
review_empty(struct review *s)
{
	review_entries_done(&s->entries);
	review_entries_done(&s->chapters);
	review_summary_done(&s->summary);
	s->forecast = forecast_free(s->forecast);
	s->plan = plan_free(s->plan);
	s->dry = offline_free(s->dry);
	s->rows.n = s->notes.n = 0;
	s->open = NULL;
}

static void
review_close(struct screen *screen)
{
	struct review *s = (struct review *)screen;
	char **word;

	change_cancel(s->w);
	list_done(&s->list);
	review_empty(s);
	free(s->unedited);
	if (s->offline && s->w->offline)
		wizard_close(s->w);
	vec_each(word, &s->words)
		free(*word);
	vec_free(&s->words);
	vec_free(&s->only);
	vec_free(&s->rows);
	vec_free(&s->notes);
	free(s);
}

static const struct screen_ops review_ops = {
	.title = review_title,
	.hint = review_hint,
	.paint = review_paint,
	.key = review_key,
	.actions = review_actions,
	.editing = review_editing,
	.close = review_close,
};

static void
selection_keep(struct review *s, const struct selection *sel)
{
	s->sel = *sel;
	s->sel.through = sel->through ? keep(s, sel->through) : NULL;
	s->sel.vm = sel->vm ? keep(s, sel->vm) : NULL;
	for (size_t i = 0; sel->only && sel->only[i]; i++)
		vec_push(&s->only, keep(s, sel->only[i]));
	vec_push(&s->only, NULL);
	s->sel.only = sel->only ? s->only.at : NULL;
}

static void
note_keep(void *ctx, bool warning, const char *text)
{
	struct review *s = ctx;
	const struct review_note note = { warning ? ROLE_WARN : ROLE_TEXT, keep(s, text) };

	vec_push(&s->notes, note);
}

static void
digests_keep(struct review *s, const struct model *old)
{
	CLEAN_STR text = STR_INIT(1024);

	digests_add(&text, old, &s->w->ws.model);
	for (char *rest = text.s; *rest;)
		note_keep(s, false, strsep(&rest, "\n"));
}

static void
review_fill(struct review *s)
{
	s->forecast = forecast_of_known(s->plan, s->w->ws.plan);
	s->forecast->view = s->w->view;
	if (s->w->change)
		forecast_about(s->forecast, &s->w->ws.edits);
	for (size_t i = 0; i < s->plan->tasks.n; i++)
		s->brief |= forecast_is_routine(s->forecast, s->plan->tasks.at[i]);
	review_rows_fill(s);
	review_summary_make(&s->summary, s->forecast, REVIEW_CHECKED, "o");
	if (forecast_listed(s->forecast) && !s->sel.vm)
		review_notes(&s->w->ws, s->plan, !s->sel.through && !s->sel.only, note_keep, s);
	if (s->w->run && !s->w->change) {
		edits_read(&s->w->ws);
		forecast_memory_notes(s->plan, s->w->run, &s->w->ws.edits, note_keep, s);
	}
	if (s->w->ws.edits.difference.any && s->mode == MODE_APPLY && !s->plan->partial)
		digests_keep(s, &s->w->ws.edits.from);
}

static void
offline_fill(struct review *s)
{
	s->forecast = offline_forecast(s->dry, s->plan);
	s->forecast->view = s->w->view;
	review_rows_fill(s);
	offline_summary_make(&s->summary, s->dry);
	offline_notes(s->dry, note_keep, s);
	if (forecast_listed(s->forecast))
		review_notes(&s->w->ws, s->plan, true, note_keep, s);
	if (s->dry->edits.len)
		digests_keep(s, &s->dry->baseline.model);
	if (!s->dry->of_edit)
		note_keep(s, false, _("This dry run has contacted no machine. 'bascule apply "
				      "--dry-run' asks the machines, and lists only what they lack."));
}

/* Enter alone changes only simulated machines. */
static enum review_focus
focus_first(const struct review *s)
{
	if (s->offline)
		return ON_LIST;
	if (s->w->ws.world == WORLD_SIMULATED && s->mode != MODE_UNDO)
		return ON_GO;
	return ON_BACK;
}

static void
review_open(struct wizard *w, enum run_mode mode, const struct selection *sel,
	    struct plan *take_plan, struct offline *take_dry)
{
	struct review *s = xcalloc(1, sizeof *s);

	s->screen.ops = &review_ops;
	s->w = w;
	s->mode = mode;
	s->plan = take_plan;
	s->offline = take_dry;
	s->dry = take_dry;
	selection_keep(s, sel);
	if (take_dry)
		offline_fill(s);
	else
		review_fill(s);
	s->focus = focus_first(s);
	list_init(&s->list, &review_row_ops, s, NULL, COLUMN__COUNT);
	app_push(w->app, &s->screen);
}

void
screen_review(struct wizard *w, enum run_mode mode, const struct selection *sel)
{
	if (wizard_checking(w))
		wizard_abort(w);
	if (w->running) {
		app_say(w->app, ROLE_WARN, "%s",
			_("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
		return;
	}
	struct plan *plan = reread_is_due(w) ? NULL : wizard_plan(w, sel);
	struct err err = { 0 };
	if (plan && plan_may_change(plan, &err)) {
		wizard_error(w, &err);
		plan = plan_free(plan);
	}
	if (plan)
		review_open(w, mode, sel, plan, NULL);
}

void
screen_review_change(struct wizard *w, const struct selection *sel)
{
	screen_review(w, MODE_APPLY, sel);
	if (app_top(w->app)->ops != &review_ops)
		change_cancel(w);
}

void
review_refill_offline(struct review *s, struct offline *take)
{
	s->dry = take;
	s->plan = wizard_plan(s->w, &s->sel);
	if (!s->plan) {
		review_leave(s);
		return;
	}
	s->filtered = false;
	s->focus = ON_LIST;
	list_done(&s->list);
	offline_fill(s);
	list_init(&s->list, &review_row_ops, s, NULL, COLUMN__COUNT);
	app_refresh(s->w->app);
}

void
review_open_offline(struct wizard *w, struct offline *take)
{
	const struct selection all = { 0 };
	struct plan *plan = wizard_plan(w, &all);

	if (plan)
		review_open(w, MODE_APPLY, &all, plan, take);
	else
		offline_free(take);
}
