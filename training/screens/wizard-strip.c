/* What the strip says above the wizard's panel. */
#include "training/screens/wizard.h"

#include <string.h>
#include "base/nls.h"
#include "training/engine/work.h"
#include "training/screens/strip.h"

enum { PANEL_ROWS_LEAST = 14, NOTE_BYTES = 4096 };

static void
question_add(const struct hosted *h, const struct exercise_ask *a, struct str *out)
{
	const struct stage *s = h->t->tutor.stage;

	str_addf(out, "%s%s", out->len ? "\n" : "", said_text(&a->text));
	for (size_t i = 0; i < a->choices.n; i++)
		str_addf(out, "\n%zu) %s", i + 1, said_text(&judge_choice(s, a, i)->text));
}

/* The values of the exercise's `solve`, under the labels of their fields. */
static void
values_add(const struct tutor *t, struct str *out)
{
	const char *const *command;

	vec_each(command, &t->ex->solve) {
		CLEAN_STR dealt = STR_INIT(1024);
		void *object;

		stage_text(t->stage, *command, &dealt);
		char *rest = dealt.s;
		const char *verb = strsep(&rest, " "), *id = strsep(&rest, " ");
		const struct field *f = rest && !strcmp(verb, "set")
			? work_setting(&t->stage->ws.model, id, &object) : NULL;

		if (!f)
			continue;
		CLEANUP(freep) char *label = xasprintf(strchr(id, '(') ? "%s (%s)" : "%s",
						       _(f->label),
						       section_title(f->section, object));

		str_addf(out, _("%s: %s"), label, rest);
		str_add(out, ". ");
	}
}

static void
solution_add(const struct hosted *h, const struct exercise_ask *a, struct str *out)
{
	const struct tutor *t = &h->t->tutor;
	CLEAN_STR kept = STR_INIT(256);

	if (!t->ex->tool) {
		str_add(out, said_text(&t->ex->lesson));
	} else if (a && judge_right(t->stage, a, &kept, &(struct err){ 0 })) {
		str_addf(out, _("%s  Correct answer: "), said_text(&a->text));
		judge_words(t->stage, a, str_text(&kept), out);
	} else {
		values_add(t, out);
		str_add(out, _("Apply, and accept what is asked."));
	}
}

static enum role
note_add(const struct hosted *h, struct str *out)
{
	const struct tutor *t = &h->t->tutor;
	const struct exercise_ask *a = hosted_ask(h);
	const struct exercise_trap *trap = t->ex->tool ? t->stage->work->build.trap : NULL;
	bool done = hosted_goals_are_reached(h) && !a;

	if (h->note == NOTE_SOLUTION && !done) {
		solution_add(h, a, out);
		return ROLE_HINT;
	}
	if (h->note == NOTE_HINT && t->progress.hints)
		str_addf(out, _("Hint %u: %s"), t->progress.hints,
			 said_text(&t->ex->hints[t->progress.hints - 1]));
	else
		str_add(out, str_text(&h->measured));
	if (a) {
		question_add(h, a, out);
		return ROLE_ACCENT;
	}
	if (done) {
		str_addf(out, "%s%s", out->len ? "\n" : "", said_text(&t->ex->lesson));
		return ROLE_OK;
	}
	if (out->len || !trap)
		return ROLE_HINT;
	str_add(out, said_text(&trap->say));
	return ROLE_WARN;
}

/* On a small screen, the task is needed while typing, and the note at any other time. */
int
hosted_paint(void *hosted, const struct area *frame, bool typing)
{
	const struct hosted *h = hosted;
	const struct tutor *t = &h->t->tutor;
	CLEAN_STR note = STR_INIT(NOTE_BYTES);
	struct task_strip strip = { .t = t, .goals = true, .status = true };
	int most = frame->h - 1 - PANEL_ROWS_LEAST;

	strip.note_role = note_add(h, &note);
	strip.note = note.len ? note.s : NULL;
	strip.task = !hosted_goals_are_reached(h) || (!t->ex->tool && !t->progress.answered);
	strip.status = strip.task || task_strip_rows(&strip, frame->w) <= most;
	if (strip.task && strip.note && task_strip_rows(&strip, frame->w) > most) {
		strip.task = typing;
		strip.note = typing ? NULL : strip.note;
	}
	task_strip_paint(&strip, frame);
	return task_strip_rows(&strip, frame->w);
}
