/* Composes what is shown of an exercise. */
#include "training/engine/sheet.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/engine/goal.h"
#include "training/engine/lesson.h"
#include "training/engine/replay.h"
#include "training/engine/work.h"
#include "engine/plan/label.h"

enum { RUNBOOK_LINES = 16 };

struct writer {
	struct sheet *sheet;
	enum sheet_kind kind;
	const char *indent;
};

static void
line_put(struct sheet *s, enum sheet_kind kind, size_t index, const char *text, const char *value)
{
	vec_push(&s->lines, ((struct sheet_line){ kind, index, xstrdup(text), xstrdup(value) }));
}

static void
wrapped_put(void *ctx, const char *text)
{
	const struct writer *w = ctx;
	CLEANUP(freep) char *line = xasprintf("%s%s", w->indent, text);
	line_put(w->sheet, w->kind, 0, line, "");
}

/* A text of the exercise, or of the program, broken at words. */
static void
text_put(struct sheet *s, const struct tutor *t, enum sheet_kind kind, const char *indent,
	 const char *text, int columns)
{
	CLEAN_STR own = STR_INIT(16 * 1024);
	CLEAN_STR clean = STR_INIT(16 * 1024);
	struct writer w = { s, kind, indent };
	stage_text(t->stage, text, &own);
	text_clean(&clean, str_text(&own), own.len, true);
	text_wrap(str_text(&clean), columns - (int)strlen(indent), wrapped_put, &w);
}

/* ---- the machines ---- */

static void
state_put(struct sheet *s, const struct tutor *t, int columns, bool over)
{
	const struct finding *f;
	bool begun = false;
	if (!t->ex->faults.n)
		return;
	vec_each(f, &t->stage->findings) {
		bool hidden = t->ex->hide && word_in(t->ex->hide, f->step->id) && !over;
		if (f->holds || hidden || !stage_begins_with(t->stage, f->step))
			continue;
		if (!begun)
			line_put(s, SHEET_HEAD, 0, _("Check results"), "");
		begun = true;
		const char *reason = *f->reason ? f->reason : _("to do");
		CLEANUP(freep) char *text =
			f->step->on == ON_ANY ? xasprintf(_("%s: %s"), f->title, reason)
			: xasprintf(_("%s, %s: %s"), f->title, f->node, reason);
		struct writer w = { s, SHEET_TODO, "  " };
		text_wrap(text, columns - 2, wrapped_put, &w);
	}
	if (!begun && over)
		line_put(s, SHEET_HEAD, 0, _("All checks pass again."), "");
}

const char *
sheet_found(const struct tutor *t, const struct outcome *o)
{
	return o->hidden && !t->progress.shown ? "" : o->found;
}

static void
goals_put(struct sheet *s, const struct tutor *t, int columns)
{
	static const enum sheet_kind kinds[] = { SHEET_TEXT, SHEET_TODO, SHEET_GOOD };
	const struct exercise_wrong *known = goals_mistake(t->stage);
	const struct said *task = &t->ex->tasks[t->stage->deal.place];
	if (task->line) {
		line_put(s, SHEET_TEXT, 0, "", "");
		text_put(s, t, SHEET_TEXT, "", said_text(task), columns);
	}
	line_put(s, SHEET_GOALS, 0,
		 t->ex->hyperv && t->ex->tool	       ? _("Goals, on a simulated Hyper-V cluster")
		 : t->ex->tool			       ? _("Goals, on a simulated Linux cluster")
		 : !t->set			       ? _("Goals (the machines are not started)")
		 : t->stage->deal.place == PLACE_MODEL ? _("Goals, on a model of Windows")
						       : _("Goals, on the lab VMs"),
		 "");
	for (size_t i = 0; i < t->ex->goals.n; i++) {
		const struct outcome *o = &t->stage->outcomes[i];
		enum outcome_state state = t->progress.mended ? OUTCOME_GREEN : o->state;
		CLEAN_STR title = STR_INIT(1024);
		goal_title(t->stage, &t->ex->goals.at[i], &title);
		CLEANUP(freep) char *text = xasprintf(_("%s: %s"), _(outcome_words[state]), str_text(&title));
		text_put(s, t, kinds[state], "  ", text, columns);
		if (*sheet_found(t, o))
			text_put(s, t, SHEET_TEXT, "    ", sheet_found(t, o), columns);
		if (known && !strcmp(known->red, t->ex->goals.at[i].id))
			text_put(s, t, SHEET_BAD, "    ", said_text(&known->say), columns);
	}
}

static void
work_put(struct sheet *s, const struct tutor *t, int columns)
{
	static const char *const offers[] = {
		[TOOL_SETTINGS] = N_("Change the settings"),
		[TOOL_FAILURES] = N_("Cause and repair failures"),
		[TOOL_ACTIONS] = N_("Act on the cluster"),
		[TOOL_PANEL] = N_("Fill in the panel and apply"),
	};
	const struct err *invalid = &t->stage->invalid;
	struct writer w = { s, SHEET_WORK, "" };
	line_put(s, SHEET_TEXT, 0, "", "");
	line_put(s, SHEET_TOOL, 0, _(offers[t->ex->tool]), work_usage(t->ex));
	goals_put(s, t, columns);
	if (invalid->code) {
		CLEANUP(freep) char *why = xasprintf(_("The settings are not valid: %s. %s"),
						     invalid->what, invalid->hint);
		text_put(s, t, SHEET_BAD, "  ", why, columns);
	}
	line_put(s, SHEET_TEXT, 0, "", "");
	work_lines(t->stage, columns, wrapped_put, &w);
}

static void
replays_put(struct sheet *s, struct tutor *t)
{
	const struct played *p;
	for (size_t i = 0; !t->ex->tool && (p = tutor_replay(t, i)); i++) {
		const struct scene_event *e;
		struct scene scene;
		replay_scene(t->stage, p, replay_length(p), &scene);
		line_put(s, SHEET_REPLAY, i, "", "");
		vec_each(e, &scene.events) {
			CLEAN_STR text = STR_INIT(1024);
			scene_event_words(e, &text);
			line_put(s, SHEET_REPLAY, i, str_text(&text), "");
		}
		scene_done(&scene);
	}
}

static bool
is_modelled(const struct exercise *ex)
{
	return ex->hyperv && ex->modelled;
}

void
sheet_look(const struct stage *s, const struct exercise_typed *typed, bool labelled,
	   struct str *command, struct str *output)
{
	CLEAN_STR first = STR_INIT(4096);
	CLEAN_STR text = STR_INIT(64 * 1024);
	stage_text(s, typed->node, &first);
	str_add(&first, "$ ");
	stage_text(s, typed->command, &first);
	text_clean(command, str_text(&first), first.len, false);
	stage_text(s, typed->output, &text);
	if (labelled && is_modelled(s->ex))
		str_addf(&text, "\n\n%s",
			 _("(Recorded on a model of Windows, not on Windows itself.)"));
	text_clean(output, str_text(&text), text.len, true);
}

static void
looks_put(struct sheet *s, const struct tutor *t)
{
	const struct exercise_typed *typed;
	for (size_t i = 0; (typed = exercise_look(t->ex, i)); i++) {
		CLEAN_STR text = STR_INIT(4096);
		CLEAN_STR output = STR_INIT(64 * 1024);
		if (!i)
			line_put(s, SHEET_HEAD, 0,
				 is_modelled(t->ex)
					 ? _("Command output, recorded on a model of Windows")
					 : _("Command output to read"),
				 "");
		sheet_look(t->stage, typed, true, &text, &output);
		line_put(s, SHEET_LOOK, i, str_text(&text),
			 t->progress.looks >> i & 1 ? _("read") : "");
	}
}

/* ---- questions ---- */

/* "Measured: 1 min 47 s. The program had foretold 1 min 45 s." */
static void
measured_put(struct sheet *s, struct tutor *t, const struct exercise_ask *a, int columns)
{
	struct err err = { 0 };
	CLEAN_STR text = STR_INIT(512);
	CLEAN_STR word = STR_INIT(64);
	CLEAN_STR predicted = STR_INIT(64);
	int64_t ms = 0;
	if (a->takes != TAKES_SECONDS || !stage_measure(t->stage, &a->measure, &ms, &word, &err))
		return;
	duration_add(&word, ms);
	str_addf(&text, _("Measured: %s."), str_text(&word));
	const struct played *p = a->measure.of == QUANTITY_OUTAGE
					 ? stage_play(t->stage, a->measure.name, "", &err)
					 : NULL;
	if (p && p->predicted_ms >= 0) {
		duration_add(&predicted, p->predicted_ms);
		str_addc(&text, ' ');
		str_addf(&text, _("bascule predicted %s."), str_text(&predicted));
	}
	text_put(s, t, SHEET_TEXT, "    ", str_text(&text), columns);
}

/* What came of the choice on the simulated machines. */
static void
played_put(struct sheet *s, struct tutor *t, const struct exercise_ask *a, const char *kept,
	   int columns)
{
	struct err err = { 0 };
	const struct exercise_choice *c = a->takes == TAKES_CHOICE ? exercise_choice(a, kept) : NULL;
	if (!c || !c->play)
		return;
	size_t n = strcspn(c->play, " ");
	CLEANUP(freep) char *drill = xstrndup(c->play, n);
	const struct played *p =
		stage_play(t->stage, drill, c->play[n] ? c->play + n + 1 : "", &err);
	if (!p)
		return;
	text_put(s, t, SHEET_TEXT, "    ",
		 p->verdict == DRILL_PASSED ? _("This choice was tested: the drill passed.")
					    : _("This choice was tested: the drill failed."),
		 columns);
	/* The explanation above tells the story. The last finding says how it ended. */
	if (p->failed.n)
		text_put(s, t, SHEET_BAD, "    ", p->failed.at[p->failed.n - 1], columns);
}

/* For a wrong answer that has no sentence of its own. */
static const char *
advice(struct tutor *t, const struct exercise_ask *a)
{
	CLEAN_STR word = STR_INIT(64);
	uint64_t seconds = 0;
	int64_t ms = 0;
	if (a->takes != TAKES_SECONDS)
		return _("Reread what each machine reports, or ask for a hint.");
	str_to_u64(t->progress.given[a - t->ex->asks.at], &seconds);
	stage_measure(t->stage, &a->measure, &ms, &word, &(struct err){ 0 });
	if ((int64_t)seconds * 1000 < ms)
		return _("That is too short. Watch the drill: which phase did you leave out?");
	return _("That is too long. Compare with the phases of the drill.");
}

static void
verdict_put(struct sheet *s, struct tutor *t, const struct exercise_ask *a, int columns)
{
	struct judgement j;
	struct err err = { 0 };
	judge_answer(t->stage, a, t->progress.given, &j, &err);
	const char *said = j.known ? said_text(&j.known->say) : advice(t, a);
	CLEANUP(freep) char *no = xasprintf(j.mark == ANSWER_NEAR ? _("ALMOST. %s") : _("NO. %s"), said);
	const struct exercise_choice *c = exercise_choice(a, t->progress.given[a - t->ex->asks.at]);
	CLEANUP(freep) char *yes = xasprintf(_("YES. %s"), c ? said_text(&c->accept) : "");
	if (c && c->accept.line)
		text_put(s, t, SHEET_GOOD, "    ", yes, columns);
	else if (j.mark == ANSWER_RIGHT)
		line_put(s, SHEET_GOOD, 0, _("    YES"), "");
	else if (j.mark != ANSWER_NONE)
		text_put(s, t, SHEET_BAD, "    ", no, columns);
	played_put(s, t, a, t->progress.given[a - t->ex->asks.at], columns);
	if (t->ex->kind == EXERCISE_PREDICT)
		measured_put(s, t, a, columns);
}

static void
asks_put(struct sheet *s, struct tutor *t, int columns, bool choices)
{
	const struct exercise_ask *a;
	vec_each(a, &t->ex->asks) {
		size_t i = (size_t)(a - t->ex->asks.at);
		const char *kept = t->progress.given[i];
		CLEAN_STR text = STR_INIT(1024);
		CLEAN_STR value = STR_INIT(512);
		if (!i)
			line_put(s, SHEET_HEAD, 0, _("Questions"), "");
		stage_text(t->stage, said_text(&a->text), &text);
		if (kept)
			judge_words(t->stage, a, kept, &value);
		line_put(s, SHEET_ASK, i, str_text(&text), str_text(&value));
		for (size_t c = 0; choices && !kept && c < a->choices.n; c++) {
			CLEAN_STR choice = STR_INIT(512);
			stage_text(t->stage, said_text(&judge_choice(t->stage, a, c)->text),
				   &choice);
			line_put(s, SHEET_CHOICE, c, str_text(&choice), "");
		}
		if (kept && tutor_judges(t))
			verdict_put(s, t, a, columns);
	}
}

/* ---- help, and the end ---- */

static void
hints_put(struct sheet *s, const struct tutor *t, int columns)
{
	for (unsigned i = 0; i < t->progress.hints; i++) {
		bool on_model = t->stage->deal.place == PLACE_MODEL && t->ex->model_hints[i].line;
		const struct said *hint = on_model ? &t->ex->model_hints[i] : &t->ex->hints[i];

		if (!i)
			line_put(s, SHEET_TEXT, 0, "", "");
		CLEANUP(freep) char *text = xasprintf(_("Hint %u: %s"), i + 1, said_text(hint));
		text_put(s, t, SHEET_HINT, "", text, columns);
	}
}

static void
typed_put(struct sheet *s, const struct tutor *t, const struct exercise_typed *typed)
{
	CLEANUP(freep) char *text = xasprintf("%s$ %s", typed->node, typed->command);
	CLEAN_STR dealt = STR_INIT(16 * 1024);
	CLEAN_STR clean = STR_INIT(16 * 1024);
	struct writer w = { s, SHEET_TYPED, "  " };
	stage_text(t->stage, text, &dealt);
	text_clean(&clean, str_text(&dealt), dealt.len, true);
	for (char *rest = clean.s; rest; w.indent = "  > ")
		wrapped_put(&w, strsep(&rest, "\n"));
}

static void
solution_put(struct sheet *s, struct tutor *t, int columns)
{
	const struct exercise_ask *a;
	enum exercise_place place = t->stage->deal.place;
	const struct exercise_block *b =
		exercise_block(t->ex, place ? place : exercise_recorded(t->ex), "solve", NULL);
	const struct exercise_typed *typed;
	vec_each(a, &t->ex->asks) {
		struct err err = { 0 };
		CLEAN_STR kept = STR_INIT(256);
		CLEAN_STR text = STR_INIT(1024);
		if (!t->progress.shown || !judge_right(t->stage, a, &kept, &err))
			continue;
		str_addf(&text, _("%s  Correct answer: "), said_text(&a->text));
		judge_words(t->stage, a, str_text(&kept), &text);
		text_put(s, t, SHEET_GOOD, "", str_text(&text), columns);
	}
	for (size_t i = 0; t->progress.shown && i < t->ex->solve.n; i++) {
		if (!i)
			line_put(s, SHEET_HEAD, 0, _("One solution"), "");
		text_put(s, t, SHEET_TYPED, "  ", t->ex->solve.at[i], columns);
	}
	if (!b)
		return;
	line_put(s, SHEET_HEAD, 0, _("One way to do it by hand"), "");
	vec_each(typed, &b->typed)
		typed_put(s, t, typed);
}

static void
terms_put(struct sheet *s, const struct tutor *t, int columns)
{
	static const char *const platforms[] = { "Linux", "Hyper-V" };
	for (size_t i = 0; i < 2 && t->ex->terms[i].line; i++) {
		CLEANUP(freep) char *text =
			xasprintf(_("%s: %s"), platforms[i], said_text(&t->ex->terms[i]));
		if (!i)
			line_put(s, SHEET_HEAD, 0, _("Terms to search for"), "");
		text_put(s, t, SHEET_TEXT, "  ", text, columns);
	}
}

static void
runbook_put(struct sheet *s, const struct tutor *t)
{
	CLEAN_STR text = STR_INIT(64 * 1024);
	struct writer w = { s, SHEET_TYPED, "  " };
	if (!lesson_commands(t->stage, &text))
		return;
	bool done = t->stage->work && t->stage->work->commands.len;
	CLEANUP(freep) char *head = NULL;
	if (done)
		head = xstrdup(_("What you did, in native commands"));
	else if (str_starts(t->ex->runbook, "operate/"))
		head = xstrdup(_("Native commands"));
	else
		head = xasprintf(_("From the runbook: bascule plan FILE --commands --only=%s"),
				 t->ex->runbook);
	line_put(s, SHEET_HEAD, 0, head, "");
	char *rest = text.s;
	for (int n = 0; rest && *rest && (done || n < RUNBOOK_LINES); n++)
		wrapped_put(&w, strsep(&rest, "\n"));
	if (rest && *rest)
		wrapped_put(&w, _("(continued in the runbook)"));
}

static void
next_put(struct sheet *s, const struct tutor *t)
{
	const struct exercise *next = tutor_next(t);
	CLEAN_STR title = STR_INIT(512);
	if (!next)
		return;
	sheet_title(next, &title);
	line_put(s, SHEET_HEAD, 0, _("Next exercise"), "");
	line_put(s, SHEET_NEXT, 0, str_text(&title), next->id);
}

static void
remains_put(struct sheet *s, const struct tutor *t, int columns)
{
	CLEAN_STR text = STR_INIT(512);

	tutor_remains(t, &text);
	if (!text.len)
		return;
	line_put(s, SHEET_REMAINS, 0, "", "");
	text_put(s, t, SHEET_REMAINS, "", str_text(&text), columns);
}

void
sheet_fill(struct sheet *s, struct tutor *t, int columns, bool choices)
{
	bool over = tutor_solved(t) || t->progress.shown;
	sheet_done(s);
	if (t->course->hyperv && !t->ex->hyperv && !t->stage->deal.place)
		text_put(s, t, SHEET_HINT, "", _("This exercise is about a Linux cluster."),
			 columns);
	text_put(s, t, SHEET_TASK, "", said_text(&t->ex->page), columns);
	if (t->stage->deal.place) {
		goals_put(s, t, columns);
	} else if (t->ex->tool) {
		work_put(s, t, columns);
	} else {
		state_put(s, t, columns, over);
		looks_put(s, t);
	}
	if (tutor_asks(t))
		asks_put(s, t, columns, choices);
	replays_put(s, t);
	if (!t->paper)
		hints_put(s, t, columns);
	remains_put(s, t, columns);
	if (over) {
		solution_put(s, t, columns);
		line_put(s, SHEET_HEAD, 0, _("Key points"), "");
		text_put(s, t, SHEET_GOOD, "  ", said_text(&t->ex->lesson), columns);
		terms_put(s, t, columns);
		runbook_put(s, t);
		next_put(s, t);
	}
}

void
sheet_done(struct sheet *s)
{
	struct sheet_line *l;
	vec_each(l, &s->lines) {
		free(l->text);
		free(l->value);
	}
	vec_free(&s->lines);
}

void
sheet_title(const struct exercise *ex, struct str *out)
{
	if (ex->part)
		str_addf(out, _("Exercise %d.%d: "), ex->part, ex->rank);
	str_addf(out, ex->hyperv ? "%s (Hyper-V)" : "%s", said_text(&ex->title));
}
