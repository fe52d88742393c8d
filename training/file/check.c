/* Is all of an exercise there, and does it fit together? Whether it can be done is another
 * question: training/engine/prove.c. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "training/file/priv.h"
#include "base/nls.h"
#include "base/str.h"

static bool
speaks_french(const struct exercise *ex)
{
	const struct exercise_ask *a;
	const struct exercise_wrong *w;
	bool french = ex->title.french || ex->lesson.french || ex->page.french;
	for (size_t i = 0; i < HINTS_MAX; i++)
		french |= ex->hints[i].french != NULL;
	vec_each(a, &ex->asks)
		french |= a->text.french != NULL;
	vec_each(w, &ex->wrongs)
		french |= w->say.french != NULL;
	return french;
}

/* An exercise speaks one language or both, and then in every text. */
static void
said_check(struct folder *f, const struct said *s, int line, const char *key, bool both)
{
	CLEANUP(freep) char *hint = xasprintf(_("Add %s%s = …"), key, s->plain ? "[fr]" : "");
	if (!s->plain && (both || !s->french))
		notes_add(&f->notes, s->line ? s->line : line, hint, _("'%s' is missing"), key);
	else if (both && !s->french)
		notes_add(&f->notes, s->line, hint, _("'%s' has no French text"), key);
}

static void
ask_check(struct folder *f, struct exercise_ask *a, bool both)
{
	struct exercise_choice *c;
	enum quantity_of of = a->measure.of;
	said_check(f, &a->text, a->line, "text", both);
	vec_each(c, &a->choices) {
		CLEANUP(freep) char *key = xasprintf("choice.%s", c->id);
		said_check(f, &c->text, c->play_line ? c->play_line : a->line, key, both);
		if (c->accept.line) {
			CLEANUP(freep) char *accept = xasprintf("accept.%s", c->id);
			said_check(f, &c->accept, a->line, accept, both);
		}
	}
	a->takes = a->choices.n				    ? TAKES_CHOICE
		 : of == QUANTITY_NONE || of == QUANTITY_TO ? TAKES_MACHINE
							    : TAKES_SECONDS;
	if (!a->right)
		notes_add(&f->notes, a->line,
			  _("Set right to a choice, a machine or a measurement."),
			  _("question '%s' has no correct answer"), a->id);
	else if (a->takes == TAKES_CHOICE && of == QUANTITY_NONE && !a->by_when &&
		 !exercise_choice(a, a->right))
		notes_add(&f->notes, a->right_line, _("Name one of its choices."),
			  _("the question '%s' has no choice '%s'"), a->id, a->right);
	else if (a->takes == TAKES_SECONDS && !a->within)
		notes_add(&f->notes, a->right_line,
			  _("Add a tolerance, such as: … within 30 %"),
			  _("the measurement '%s' needs a tolerance"), a->right);
	else if (a->choices.n == 1)
		notes_add(&f->notes, a->line, _("Add another choice.ID."),
			  _("question '%s' has only one choice"), a->id);
}

static void
wrong_check(struct folder *f, const struct exercise_wrong *w, bool both)
{
	const struct known_answer *k;
	said_check(f, &w->say, w->line, "say", both);
	vec_each(k, &w->answers) {
		const struct exercise_ask *a = exercise_ask(f->ex, k->ask);
		if (!a)
			notes_add(&f->notes, k->line,
				  _("Use the name of an [ask X] section of this exercise, 'say' or 'red'."),
				  _("there is no question '%s'"), k->ask);
		else if (a->takes == TAKES_CHOICE && !exercise_choice(a, k->text))
			notes_add(&f->notes, k->line, _("Name one of its choices."),
				  _("the question '%s' has no choice '%s'"), a->id, k->text);
	}
	if (w->red && !exercise_goal(f->ex, w->red))
		notes_add(&f->notes, w->red_line, _("Name a [goal X] of this exercise."),
			  _("there is no goal '%s'"), w->red);
	if (w->green && !exercise_goal(f->ex, w->green))
		notes_add(&f->notes, w->line, _("Name a [goal X] of this exercise."),
			  _("there is no goal '%s'"), w->green);
	if (!w->answers.n && !w->red)
		notes_add(&f->notes, w->line, _("Give the wrong answer as QUESTION = ANSWER."),
			  _("[wrong %s] does not say which answer it applies to"), w->id);
}

/* What is done on the machines by mistake stands in linux.txt or hyperv.txt under the same name. */
static void
blocks_check(struct folder *f)
{
	const struct exercise_wrong *w;
	const struct exercise_block *b;
	folder_file(f, "linux.txt");
	vec_each(w, &f->ex->wrongs) {
		bool there = !w->red;
		vec_each(b, &f->ex->blocks)
			there |= !strcmp(b->kind, "wrong") && !strcmp(b->name, w->id);
		if (!there)
			notes_add(&f->notes, 0,
				  _("Add this block with the wrong commands that a trainee might type."),
				  _("the block '== wrong %s' is missing"), w->id);
	}
}

/* On machines the goals judge, and the solution proves that they can be reached. */
static void
places_check(struct folder *f, bool both)
{
	const struct exercise *ex = f->ex;
	const struct exercise_goal *g;
	for (enum exercise_place place = PLACE_LAB; place < PLACE__COUNT; place++) {
		CLEANUP(freep) char *key = xasprintf("task.%s", exercise_platform_ids[place]);
		if (ex->tasks[place].line)
			said_check(f, &ex->tasks[place], 1, key, both);
		if (ex->places & 1u << place && (!ex->goals.n || !exercise_block(ex, place, "solve", NULL)))
			notes_add(&f->notes, ex->place_line,
				  _("Add what is missing, or remove this place from the exercise."),
				  _("the place '%s' needs a [goal X], and a block '== solve' in %s.txt"),
				  exercise_place_ids[place], exercise_platform_ids[place]);
	}
	vec_each(g, &ex->goals)
		if (g->text.line)
			said_check(f, &g->text, g->line, "text", both);
}

static bool
is_edited(const struct exercise *ex, const char *id)
{
	for (size_t i = 0; i < ex->edits.n; i++)
		if (!strcmp(ex->edits.at[i], id))
			return true;
	return false;
}

static void
blanks_check(struct folder *f)
{
	CLEANUP(freep) char *copy = xstrdup(f->ex->blank ? f->ex->blank : "");
	char *rest = copy, *id;
	while ((id = part_next(&rest, " ")))
		if (*id && !is_edited(f->ex, id))
			notes_add(&f->notes, f->ex->tool_line, _("Add it to 'edit'."),
				  _("'%s' starts empty, but cannot be changed"), id);
}

static void
panel_check(struct folder *f, bool both)
{
	struct exercise *ex = f->ex;
	const char *hint = _("See the list of keys in docs/write-exercises.md.");
	const struct exercise_trap *trap;
	bool predicts = ex->panel && !strcmp(ex->panel, "drill") && ex->kind == EXERCISE_PREDICT;
	/* On a built cluster, the work of these two chapters is done in the last two panels. */
	if (ex->panel && !ex->start && word_in("luns cluster", ex->panel))
		ex->panel = strcmp(ex->panel, "luns") ? "quorum" : "add-storage";
	if (!ex->panel &&
	    (ex->tool == TOOL_PANEL || (ex->start && !strcmp(ex->start, START_AT_PANEL))))
		notes_add(&f->notes, ex->tool_line, hint, _("'%s' is missing"), "panel");
	if (ex->tool != TOOL_PANEL && ((ex->panel && !predicts) || ex->traps.n))
		notes_add(&f->notes, 1, hint, _("'%s' is missing"), "tool = panel");
	for (size_t i = 0; predicts && i < ex->asks.n; i++)
		if (ex->asks.at[i].measure.of != QUANTITY_OUTAGE)
			notes_add(&f->notes, ex->asks.at[i].line,
				  _("Write a measurement and a tolerance: "
				    "power.outage within 30 %"),
				  _("'%s' is not a measurement with a tolerance"),
				  ex->asks.at[i].id);
	blanks_check(f);
	for (size_t i = 0; ex->tool == TOOL_PANEL && i < ex->asks.n; i++)
		if (ex->asks.at[i].measure.of != QUANTITY_NONE || ex->asks.at[i].by_when)
			notes_add(&f->notes, ex->asks.at[i].line, _("Name one of its choices."),
				  _("a panel cannot measure the answer to '%s'"),
				  ex->asks.at[i].id);
	vec_each(trap, &ex->traps) {
		said_check(f, &trap->say, trap->line, "say", both);
		if (!trap->when)
			notes_add(&f->notes, trap->line, hint, _("'%s' is missing"), "when");
	}
}

static bool
rule_fits(enum exercise_tool tool, enum goal_rule rule)
{
	if (tool == TOOL_PANEL)
		return rule == GOAL_HOLDS || rule == GOAL_IS || rule == GOAL_NEVER;
	return tool ? rule >= GOAL_LESS : rule < GOAL_IS;
}

static void
tool_check(struct folder *f)
{
	const struct exercise *ex = f->ex;
	const struct exercise_goal *g;
	vec_each(g, &ex->goals)
		if (g->rule_line && !rule_fits(ex->tool, g->rule))
			notes_add(&f->notes, g->rule_line,
				  ex->tool == TOOL_PANEL ? _("A panel takes holds, is and never.") :
				  _("is, was, never, survives and recovers need a tool; holds, same and changed work without one."),
				  _("the goal '%s' cannot be judged in this exercise"), g->id);
	if (!ex->tool && (ex->solve.n || ex->given.n || ex->edits.n))
		notes_add(&f->notes, 1, _("Write tool = settings, failures or actions."),
			  _("'%s' is missing"), "tool");
	if (!ex->tool)
		return;
	if (ex->kind != EXERCISE_DO || ex->places != 1u << PLACE_SIMULATED ||
	    (ex->asks.n && ex->tool != TOOL_PANEL))
		notes_add(&f->notes, ex->tool_line,
			  _("Write kind = do, and remove 'place' and the questions."),
			  _("a tool is only for a hands-on exercise on simulated machines"));
	if (!ex->solve.n || (ex->tool == TOOL_SETTINGS && !ex->edits.n))
		notes_add(&f->notes, ex->tool_line,
			  _("See the list of keys in docs/write-exercises.md."),
			  _("'%s' is missing"), ex->solve.n ? "edit" : "solve");
}

void
folder_check(struct folder *f)
{
	struct exercise *ex = f->ex;
	struct exercise_ask *a;
	struct exercise_goal *g;
	const struct exercise_wrong *w;
	bool both = speaks_french(ex) && ex->title.plain;
	folder_file(f, "exercise.ini");
	said_check(f, &ex->title, 1, "title", both);
	said_check(f, &ex->lesson, 1, "lesson", both);
	for (size_t i = 0; i < HINTS_MAX; i++) {
		char key[] = "hint.1";
		key[5] = (char)('1' + i);
		said_check(f, &ex->hints[i], 1, key, both);
		CLEANUP(freep) char *model_key = xasprintf("%s.model", key);

		if (ex->model_hints[i].line)
			said_check(f, &ex->model_hints[i], 1, model_key, both);
	}
	if (ex->terms[0].line || ex->terms[1].line) {
		said_check(f, &ex->terms[0], ex->terms[1].line, "term.linux", both);
		said_check(f, &ex->terms[1], ex->terms[0].line, "term.hyperv", both);
	}
	if (!ex->kind_line)
		notes_add(&f->notes, 1, _("Write kind = do, predict, find or decide."),
			  _("'%s' is missing"), "kind");
	if (!ex->minutes)
		notes_add(&f->notes, 1, _("Give the duration in minutes, from 1 to 240."),
			  _("'%s' is missing"), "minutes");
	vec_each(a, &ex->asks)
		ask_check(f, a, both);
	vec_each(g, &ex->goals)
		if (!g->rule_line)
			notes_add(&f->notes, g->line, _("Write true = holds STEP."),
				  _("goal '%s' has no condition"), g->id);
	vec_each(w, &ex->wrongs)
		wrong_check(f, w, both);
	places_check(f, both);
	tool_check(f);
	panel_check(f, both);
	if (!ex->asks.n && !ex->goals.n)
		notes_add(&f->notes, 1, _("Add a section [ask X] or [goal X]."),
			  _("the exercise has no question and no goal"));
	if (ex->cause) {
		said_check(f, &ex->page, ex->cause_line, "page", both);
	} else if (both && !ex->page.plain != !ex->page.french) {
		folder_file(f, ex->page.plain ? "page.fr.txt" : "page.txt");
		notes_add(&f->notes, 0, _("Write the instructions in this language too."),
			  _("the instructions are missing"));
	}
	blocks_check(f);
}
