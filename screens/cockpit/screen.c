/* The keys of the cockpit. No single key changes anything: Enter lists the actions of a row, and
 * the question of an action opens on Cancel. */
#include "screens/cockpit/screenpriv.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "screens/screens.h"
#include "tui/dialog.h"
#include "wizard/change.h"

enum { TICK_MS = 1000 };

/* ---- the question of an action ---- */

static void
question_end(struct cockpitscreen *s, bool yes)
{
	CLEANUP(freep) char *expect = s->expect;

	s->question = NULL;
	s->expect = NULL;
	if (s->c)
		s->c->op_since_ms = loop_now_ms(s->c->host.ws->loop);
	s->answer(s->answer_ctx, !yes ? NULL : expect ? expect : "yes");
}

static void
question_answered(void *ctx, const struct dialog_answer *answer)
{
	question_end(ctx, answer->yes);
}

static void
question_close(struct cockpitscreen *s)
{
	if (!s->question)
		return;
	app_close(s->screen.app, s->question);
	question_end(s, false);
}

static void
question_put(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct cockpitscreen *s = ctx;
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX), label = STR_INIT(1024);

	cockpit_lines_add(&text, question->text);
	str_add(&text, "\n\n ");
	cockpit_command_add(&text, s->c);
	if (question->expect)
		str_addf(&label, _("Type %s to confirm:"), question->expect);
	s->answer = answer;
	s->answer_ctx = answer_ctx;
	s->expect = question->expect ? xstrdup(question->expect) : NULL;
	s->question = dialog_new(&(struct dialog_spec){
		.kind = question->expect ? DIALOG_NAME : DIALOG_CONFIRM,
		.title = question->title,
		.text = str_text(&text),
		.label = str_text(&label),
		.go = s->c->op                            ? _(operation_button(s->c->op))
		      : s->c->update->request.only_reboot ? _("Reboot") : _("Update"),
		.name = question->expect,
		.done = question_answered,
		.ctx = s,
	});
	app_push(s->screen.app, s->question);
}

/* ---- what the cockpit tells ---- */

static void
changed(void *ctx)
{
	app_refresh(((struct cockpitscreen *)ctx)->screen.app);
}

static void
ended(void *ctx, int code)
{
	struct cockpitscreen *s = ctx;

	if (s->c->stopping)
		cockpit_say(s, ""); /* another Ctrl-C would now quit */
	if (code == EXIT_DONE)
		s->list.marks.n = 0;
	if (s->leaving && !cockpit_owes_steps(s->c))
		app_stop(s->screen.app);
	else if (code == EXIT_DONE)
		s->outcome_shown = true;
	else if (s->c->declined)
		cockpit_say(s, _("Cancelled. Nothing was changed."));
	else
		cockpit_message(s, code == EXIT_TODO ? _("The action was refused")
				   : code == EXIT_STOPPED ? _("The action was stopped")
							  : _("The action failed"),
				str_text(&s->c->outcome));
}

/* Not over a dialog or another screen: that would take the keys from it. */
static void
explained(void *ctx, const struct why *why)
{
	struct cockpitscreen *s = ctx;
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	if (app_top(s->screen.app) != &s->screen)
		return;
	why_text_add(&text, why, s->screen.area.w - 4);
	cockpit_text_show(s, _("Why"), &text);
}

static void
displayed(void *ctx, const char *text)
{
	struct cockpitscreen *s = ctx;

	if (app_top(s->screen.app) == &s->screen)
		cockpit_message(s, _("Screen"), text);
}

static void
gone(void *ctx)
{
	struct cockpitscreen *s = ctx;

	s->c = NULL;
	question_close(s);
}

/* Ages and the time of an action grow. */
static void
tick(void *ctx)
{
	struct cockpitscreen *s = ctx;

	s->tick = loop_timer_add(app_loop(s->screen.app), TICK_MS, tick, s);
	cockpit_reload_if_due(s);
	app_refresh(s->screen.app);
}

static void
action_stop(struct cockpitscreen *s)
{
	cockpit_stop(s->c);
	question_close(s);
	cockpit_say(s, _("Cancelling or finishing the current change. Ctrl-C again stops "
			 "waiting."));
}

/* ---- the screen ---- */

static bool
cockpit_key(struct screen *screen, const struct key *k)
{
	struct cockpitscreen *s = (struct cockpitscreen *)screen;
	bool moved = list_key(&s->list, k);
	const struct cockpit_row *r = cockpit_focused(s);

	if (r)
		cockpit_focus(s->c, (size_t)(r - s->c->rows.at));
	s->outcome_shown &= !moved;
	if (moved)
		return true;
	switch (k->action) {
	case ACTION_STOP:
		if (cockpit_acts(s->c))
			action_stop(s);
		return cockpit_acts(s->c);
	case ACTION_CANCEL:
		if (!s->w || !s->w->chapters)
			return false;
		if (!s->outcome_shown)
			cockpit_say(s, _("F2 shows the chapters, F8 goes back, and q quits."));
		s->outcome_shown = false;
		return true;
	case ACTION_EXPORT: cockpit_jobs_show(s); return true;
	case ACTION_WHY: cockpit_why(s->c, r); return true;
	case ACTION_RECHECK: cockpit_look(s->c, false); return true;
	case ACTION_COCKPIT: app_back(screen->app); return true;
	default: return cockpit_menu_key(s, k, r);
	}
}

static void
help_add(struct action_set *set, enum action a, const char *label)
{
	action_add_as(set, a, label);
	set->help_only[a] = true;
}

static void
cockpit_actions(struct screen *screen, struct action_set *set)
{
	struct cockpitscreen *s = (struct cockpitscreen *)screen;
	const struct cockpit_row *r = cockpit_focused(s);

	action_add(set, ACTION_FIND);
	if (s->w)
		action_add(set, ACTION_MAP);
	action_add_as(set, ACTION_SKIP, _("Sort"));
	if (cockpit_is_busy(s))
		action_add(set, ACTION_STOP);
	if (cockpit_is_blocked(s))
		return;
	if (s->c->host.overlaps)
		help_add(set, ACTION_EXPORT, _("Jobs"));
	action_add_as(set, ACTION_ENTER, _("Actions"));
	action_add(set, ACTION_WHY);
	if (s->w && r && r->node && s->c->host.ws->world != WORLD_SIMULATED)
		action_add(set, ACTION_CONSOLE);
	if (r && r->vm)
		help_add(set, ACTION_DISPLAY, _("Screen"));
	action_add(set, ACTION_MARK);
	help_add(set, ACTION_UPDATE, _("Update the nodes, one by one"));
	action_add_as(set, ACTION_NODE, _("Repair the problem with that number"));
	if (s->c->host.edits) {
		action_add_as(set, ACTION_ZOOM_IN, _("New VM"));
		action_add(set, ACTION_EDIT);
		help_add(set, ACTION_ADD, _("Add storage"));
		help_add(set, ACTION_QUORUM, _("Quorum move"));
		help_add(set, ACTION_APPLY, _("Apply the cluster file"));
		help_add(set, ACTION_UNDO, _("Revert the last edit"));
	}
	if (s->w && s->w->chapters) {
		action_add(set, ACTION_CHAPTERS);
		action_add(set, ACTION_DRILLS);
	} else if (app_depth(screen->app) > 1) {
		action_add(set, ACTION_BACK);
	}
}

static const char *
cockpit_title(struct screen *screen)
{
	(void)screen;
	return _("cockpit");
}

/* What a narrow table leaves out of a VM's row. */
static const char *
hidden_cells(struct cockpitscreen *s, const struct cockpit_row *r)
{
	const int *width = s->tables[COCKPIT_VM].width;
	CLEAN_STR text = STR_INIT(sizeof s->hint - 1), age = STR_INIT(64);

	if (!width[COLUMN_BACKUP])
		cockpit_cell_add(&age, s->c, r, COLUMN_BACKUP);
	if (age.len)
		str_addf(&text, _("Last backup: %s. "), str_text(&age));
	if (text_width(r->note) > width[COLUMN_NOTE])
		str_add(&text, r->note);
	else if (age.len && s->c->host.edits)
		str_add(&text, _("Enter: actions. t: console. +: new VM."));
	str_put(s->hint, sizeof s->hint, str_text(&text));
	return s->hint;
}

static const char *
cockpit_hint(struct screen *screen)
{
	struct cockpitscreen *s = (struct cockpitscreen *)screen;
	const struct cockpit_row *r = cockpit_focused(s);

	if (cockpit_is_blocked(s))
		return _("An action is in progress; Ctrl-C stops it.");
	if (cockpit_is_busy(s))
		return _("You can work on other VMs meanwhile. w lists the jobs.");
	if (s->c->why)
		return _("Reading the logs of all machines.");
	if (list_marked(&s->list))
		return _("Enter on a VM lists the actions for the marked VMs. U unmarks all.");
	if (r && r->guest && *hidden_cells(s, r))
		return s->hint;
	if (r && r->kind == COCKPIT_CLUSTER && cockpit_shows_digits(s))
		return _("A digit in [ ] starts that action, o lists all problems. Enter: "
			 "other actions.");
	if (r && r->kind == COCKPIT_CLUSTER && s->c->status && s->c->status->troubles.n)
		return _("o lists all problems, y finds their cause. Enter lists the actions.");
	if (s->c->host.edits && r && r->vm)
		return _("Enter: actions. t: console. T: screen. Space: mark. +: new VM.");
	if (s->c->host.edits)
		return _("Enter lists the actions for a row, F4 shows its details. + adds a VM.");
	return _("Enter lists the actions for a row, F4 shows its details, F5 refreshes.");
}

static bool
cockpit_editing(struct screen *screen)
{
	return list_editing(&((struct cockpitscreen *)screen)->list);
}

static void
quit_answered(void *ctx, const struct dialog_answer *answer)
{
	struct cockpitscreen *s = ctx;

	if (!answer->yes)
		return;
	s->leaving = (cockpit_acts(s->c) || cockpit_owes_steps(s->c)) && answer->choice == 0;
	if (!s->leaving)
		app_stop(s->screen.app);
	else if (cockpit_acts(s->c))
		action_stop(s);
}

static bool
cockpit_may_leave(struct screen *screen, bool quit)
{
	struct cockpitscreen *s = (struct cockpitscreen *)screen;
	const char *const choices[] = { _("Wait for the running tasks, then quit"),
					_("Quit now, without waiting") };

	/* The chapters may show the apply of a change, but must not start a run before it. */
	if (s->w && s->w->change)
		return quit || s->w->change->applies;
	if (!cockpit_owes_steps(s->c) && (!cockpit_acts(s->c) || (quit && s->question)))
		return true;
	if (!quit) {
		cockpit_say(s, _("An action is in progress; Ctrl-C stops it."));
		return false;
	}
	dialog_open(screen->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("An action is in progress"),
		.text = cockpit_owes_steps(s->c) ?
			_("If you quit now, the jobs stop after their current step. 'bascule "
			  "status' then names the commands that finish them.") :
			_("If you quit now, the action is not cancelled: the cluster finishes the "
			  "change that has begun."),
		.go = _("Quit"),
		.back = _("Stay"),
		.choices = choices,
		.nchoices = sizeof choices / sizeof *choices,
		.done = quit_answered,
		.ctx = s,
	});
	return false;
}

static void
cockpit_close(struct screen *screen)
{
	struct cockpitscreen *s = (struct cockpitscreen *)screen;

	if (s->c) {
		cockpit_watch(s->c, false);
		cockpit_attach(s->c, NULL);
	}
	loop_timer_del(app_loop(screen->app), s->tick);
	str_done(&s->events);
	list_done(&s->list);
	vec_free(&s->offers.all);
	vec_free(&s->jobs.all);
	free(s);
}

static const struct screen_ops cockpit_ops = {
	.title = cockpit_title,
	.hint = cockpit_hint,
	.paint = cockpit_paint,
	.key = cockpit_key,
	.actions = cockpit_actions,
	.editing = cockpit_editing,
	.may_leave = cockpit_may_leave,
	.close = cockpit_close,
};

void
cockpit_open(struct app *app, struct cockpit *c, struct wizard *w)
{
	struct cockpitscreen *s = xcalloc(1, sizeof *s);

	s->screen.ops = &cockpit_ops;
	s->c = c;
	s->w = w;
	s->problems_shown = 3; /* as on the usual screen */
	s->events = STR_INIT(COCKPIT_TEXT_MAX);
	if (c->order == ORDER_FILE)
		cockpit_sort(c, ORDER_TROUBLE);
	cockpit_list_init(s);
	app_push(app, &s->screen);
	cockpit_attach(c, &(struct cockpit_front){
		.changed = changed, .ended = ended, .explained = explained, .gone = gone,
		.job_ended = cockpit_job_ended,
		.displayed = displayed, .asker = { question_put, s, NULL }, .ctx = s,
	});
	cockpit_watch(c, true);
	tick(s);
}

/* An open cockpit is below the screens that were opened from it, or has just been left. */
void
screen_cockpit(struct wizard *w)
{
	const struct screen *open;

	if (!w->cockpit) {
		app_say(w->app, ROLE_HINT, "%s", _("Open a cluster file first."));
		return;
	}
	open = w->cockpit->front.ctx;
	if (!app_has(w->app, open)) {
		if (!app_top(w->app) || !app_top(w->app)->ops->size)
			cockpit_open(w->app, w->cockpit, w);
		return;
	}
	for (int n = app_depth(w->app); n > 1; n--)
		if (app_top(w->app) != open && !app_top(w->app)->ops->size)
			app_back(w->app);
}

bool
screen_cockpit_is_open(const struct wizard *w)
{
	return w->cockpit && app_has(w->app, w->cockpit->front.ctx);
}

/* A panel whose change was taken back opens again, with what was typed. */
void
screen_cockpit_result(struct wizard *w, const char *vm, int code)
{
	const struct cockpit_row *r;

	if (!screen_cockpit_is_open(w))
		cockpit_open(w->app, w->cockpit, w);
	struct cockpitscreen *s = w->cockpit->front.ctx;

	if ((r = cockpit_row_find(s->c, COCKPIT_VM, vm)))
		list_set_focus(&s->list, (size_t)(r - s->c->rows.at));
	cockpit_look(s->c, false);
	s->c->declined = false;
	s->outcome_shown = true;
	if (w->vm_guide)
		screen_vm_form(w);
	if (code != EXIT_STOPPED)
		ended(s, code);
	app_refresh(w->app);
}
