/* How much is to be done at once. */
#include "screens/scope.h"

#include "base/nls.h"
#include "screens/screens.h"
#include "tui/dialog.h"

void
scope_review(const struct scope *s, enum view_scope scope)
{
	const char *only[2];
	struct selection sel;
	wizard_selection(s->w, scope, s->chapter, only, &sel);
	screen_review(s->w, MODE_APPLY, &sel);
}

void
scope_review_step(const struct scope *s, enum run_mode mode)
{
	const struct task *t = s->task;
	const char *only[2] = { t ? t->step->id : NULL, NULL };
	struct selection sel = { .only = only, .undo = mode == MODE_UNDO };
	if (t)
		screen_review(s->w, mode, &sel);
}

static void
reset_answered(void *ctx, const struct dialog_answer *answer)
{
	struct scope *s = ctx;
	if (answer->yes)
		screen_reset(s->w);
}

static void
reset_ask(struct scope *s)
{
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM,
		.title = _("Start over?"),
		.text = _("All changes on the simulated machines will be lost. No real machine is touched."),
		.go = _("Start over"),
		.done = reset_answered,
		.ctx = s,
	});
}

static void
scope_chosen(void *ctx, const struct dialog_answer *answer)
{
	struct scope *s = ctx;
	if (!answer->yes)
		return;
	if (answer->choice == 0)
		scope_review_step(s, MODE_APPLY);
	else if (answer->choice > SCOPE_ALL + 1)
		reset_ask(s);
	else
		scope_review(s, (enum view_scope)(answer->choice - 1));
}

void
scope_ask(struct scope *s)
{
	const char *const scopes[] = {
		_("Only the selected step, on all its machines"),
		_("This chapter"),
		_("All chapters up to this one"),
		_("All chapters"),
		_("Start over: reset the simulated machines"),
	};
	static const char *const ids[] = { "step", "chapter", "through", "all", "reset" };
	size_t n = sizeof scopes / sizeof *scopes;
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("What do you want to apply?"),
		.text = _("A chapter is a group of steps, and a task is one step on one machine. "
			  "The next screen lists the changes before any is made."),
		.go = _("Show"),
		.choices = scopes,
		.ids = ids,
		.nchoices = s->w->ws.world == WORLD_SIMULATED ? n : n - 1,
		.choice = SCOPE_THROUGH + 1,
		.done = scope_chosen,
		.ctx = s,
	});
}
