/* The dialogs of an exercise: an answer, and the consent to see the solution. */
#include "training/screens/screens.h"

#include "base/nls.h"
#include "tui/dialog.h"

static void
answer_given(void *ctx, const struct dialog_answer *a)
{
	struct exercise_session *t = ctx;
	CLEANUP(freep) char *number = xasprintf("%zu", a->choice + 1);
	const char *typed = a->text;

	if (!a->yes)
		return;
	if (t->dialog.ask->takes == TAKES_CHOICE)
		typed = number;
	else if (t->dialog.ask->takes == TAKES_MACHINE)
		typed = t->tutor.stage->ws.model.nodes.at[a->choice].name;
	t->dialog.answered(t->dialog.ctx, typed);
}

static int
seconds_check(void *ctx, const char *text, struct err *err)
{
	const struct exercise_session *t = ctx;
	CLEAN_STR kept = STR_INIT(64);

	return judge_read(t->tutor.stage, t->dialog.ask, text, false, &kept, err);
}

void
exercise_ask_open(struct exercise_session *t, size_t ask,
		  void (*answered)(void *ctx, const char *typed), void *ctx)
{
	const struct stage *stage = t->tutor.stage;
	const struct exercise_ask *a = &t->tutor.ex->asks.at[ask];
	const struct model *m = &stage->ws.model;
	size_t n = a->takes == TAKES_MACHINE ? m->nodes.n : a->choices.n;
	CLEANUP(freep) const char **choices = xcalloc(n + 1, sizeof *choices);
	struct arena *texts = arena_new();
	CLEAN_STR question = STR_INIT(1024);

	t->dialog.ask = a;
	t->dialog.answered = answered;
	t->dialog.ctx = ctx;
	stage_text(stage, said_text(&a->text), &question);
	for (size_t i = 0; i < n; i++) {
		CLEAN_STR text = STR_INIT(1024);

		if (a->takes == TAKES_CHOICE)
			stage_text(stage, said_text(&judge_choice(stage, a, i)->text), &text);
		else
			str_add(&text, m->nodes.at[i].name);
		choices[i] = arena_strdup(texts, str_text(&text));
	}
	dialog_open(t->app, &(struct dialog_spec){
		.kind = n ? DIALOG_CHOICE : DIALOG_INPUT,
		.title = _("Your answer"),
		.text = str_text(&question),
		.label = _("Seconds"),
		.choices = choices,
		.nchoices = n,
		.check = n ? NULL : seconds_check,
		.done = answer_given,
		.ctx = t,
	});
	arena_free(texts);
}

static void
solution_wanted(void *ctx, const struct dialog_answer *a)
{
	struct exercise_session *t = ctx;
	struct err err = { 0 };

	if (!a->yes)
		return;
	if (tutor_show(&t->tutor, &err))
		app_say(t->app, ROLE_FAIL, "%s. %s", err.what, err.hint);
	else
		t->dialog.shown(t->dialog.ctx);
}

void
exercise_solution_ask(struct exercise_session *t, loop_fn shown, void *ctx)
{
	if (t->tutor.paper)
		return;
	t->dialog.shown = shown;
	t->dialog.ctx = ctx;
	dialog_open(t->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM,
		.title = _("Show the solution?"),
		.text = _("The report will show that you saw the solution, "
			  "even if you start over."),
		.go = _("Show"),
		.harmless = true,
		.done = solution_wanted,
		.ctx = t,
	});
}
