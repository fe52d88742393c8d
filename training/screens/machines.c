/* The keys of an exercise that concern its lab VMs. */
#include "training/screens/screenpriv.h"

#include <stdio.h>
#include "base/nls.h"
#include "tui/dialog.h"

/* After they were waited for. What has failed there is too long for the hint line. */
static void
machines_changed(struct worksheet *s, const struct err *err)
{
	CLEANUP(freep) char *text = xasprintf("%s\n\n%s", err->what, err->hint);
	bool solved = tutor_solved(&s->t->tutor);
	exercise_badge(s->t);
	if (solved)
		s->focus = FOCUS_NEXT;
	app_say(s->t->app, ROLE_HINT, "%s", s->screen.ops->hint(&s->screen));
	s->news = SHEET_GOALS;
	s->width = 0;
	app_refresh(s->t->app);
	if (err->code && err->code != E_CANCELLED)
		dialog_open(s->t->app, &(struct dialog_spec){ .title = _("Lab VMs"),
							      .text = text });
}

static void
shell_chosen(void *ctx, const struct dialog_answer *a)
{
	struct worksheet *s = ctx;
	struct stage *stage = s->t->tutor.stage;
	struct err err = { 0 };
	if (!a->yes || term_fd() < 0)
		return;
	s->machine = a->choice;
	term_give_back();
	printf(_("\nShell on %s; type 'exit' to return to the exercise.\n"),
	       stage->ws.model.nodes.at[s->machine].name);
	practice_shell(&stage->practice, stage->ws.model.nodes.at[s->machine].name, &err);
	term_retake();
	app_resized(s->t->app);
	machines_changed(s, &err);
}

static void
shell_choose(struct worksheet *s)
{
	const struct model *m = &s->t->tutor.stage->ws.model;
	CLEANUP(freep) const char **names = xcalloc(m->nodes.n + 1, sizeof *names);
	for (size_t i = 0; i < m->nodes.n; i++)
		names[i] = m->nodes.at[i].name;
	dialog_open(s->t->app, &(struct dialog_spec){ .kind = DIALOG_CHOICE,
						      .title = _("Console"),
						      .text = _("Open a shell on which machine?"),
						      .choices = names,
						      .nchoices = m->nodes.n,
						      .choice = s->machine,
						      .done = shell_chosen,
						      .ctx = s });
}

static void
machines_wanted(void *ctx, const struct dialog_answer *a)
{
	struct worksheet *s = ctx;
	struct tutor *t = &s->t->tutor;
	struct err err = { 0 };
	if (!a->yes)
		return;
	if (t->set)
		tutor_reset(t, &err);
	else
		tutor_machines(t, &err);
	machines_changed(s, &err);
}

/* An account has one set of machines: it is asked before work on them is lost. */
static void
machines_start(struct worksheet *s)
{
	const struct tutor *t = &s->t->tutor;
	const struct exercise *lost = t->set ? t->ex : tutor_displaces(t);
	if (!lost) {
		machines_wanted(s, &(struct dialog_answer){ .yes = true });
		return;
	}
	CLEANUP(freep) char *text = xasprintf(
		_("Your work on the machines in “%s” will be lost."), said_text(&lost->title));
	dialog_open(s->t->app, &(struct dialog_spec){ .kind = DIALOG_CONFIRM,
						      .title = _("Reset the machines?"),
						      .text = text,
						      .done = machines_wanted,
						      .ctx = s });
}

bool
worksheet_machines_act(struct worksheet *s, enum action action)
{
	struct tutor *t = &s->t->tutor;
	struct err err = { 0 };
	if (action == ACTION_RECHECK && t->set) {
		tutor_check(t, &err);
		machines_changed(s, &err);
	} else if (action == ACTION_CONSOLE && t->set) {
		shell_choose(s);
	} else if ((action == ACTION_CONSOLE && tutor_has_machines(t)) ||
		   (action == ACTION_UNDO && t->stage->deal.place)) {
		machines_start(s);
	} else {
		return false;
	}
	return true;
}
