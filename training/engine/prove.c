/* Plays an exercise through, and tells what is wrong with it. */
#include "training/engine/prove.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "training/engine/candidates.h"
#include "training/engine/goal.h"
#include "training/engine/judge.h"
#include "training/engine/lesson.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"

enum { PROVEN_SITE = 7 };

struct proof {
	const struct exercise *ex;
	struct stage *stage;
	struct notes notes;
};

static void
wrong_err(struct proof *p, int line, const struct err *err)
{
	p->notes.n++;
	stage_note(p->stage, line, p->notes.fn, p->notes.ctx, err);
}

/* ---- the faults ---- */

/* The highest {N} of a message: so many arguments it wants. */
static size_t
message_wants(const char *text)
{
	size_t most = 0;
	for (const char *c = text; (c = strchr(c, '{')); c++)
		if (c[1] >= '1' && c[1] <= '9' && (c[2] == '}' || c[2] == ':') &&
		    (size_t)(c[1] - '0') > most)
			most = (size_t)(c[1] - '0');
	return most;
}

static size_t
words_count(const char *text)
{
	size_t n = 0;
	for (text += strspn(text, " "); *text; text += strspn(text, " ")) {
		text += strcspn(text, " ");
		n++;
	}
	return n;
}

static void
message_prove(struct proof *p, const struct exercise_fault *f, const struct step *s,
	      const char *said)
{
	const struct message *m;
	CLEANUP(freep) char *id = xstrndup(said, strcspn(said, " "));
	size_t given = words_count(said);
	struct candidates c = { 0 };
	struct err err = { 0 };
	vec_each(m, &s->messages) {
		if (strcmp(m->id, id) != 0)
			continue;
		if (message_wants(m->text) != given - 1)
			notes_add(&p->notes, f->line, m->text,
				  _("the message '%s' takes %zu arguments, not %zu"), id,
				  message_wants(m->text), given - 1);
		return;
	}
	vec_each(m, &s->messages)
		vec_push(&c.ids, m->id);
	err_set(&err, E_INPUT, _("the step '%s' has no message '%s'"), s->id, id);
	candidates_hint(&c, id, &err);
	wrong_err(p, f->line, &err);
}

static void
task_unknown(struct proof *p, const struct exercise_fault *f, const char *key)
{
	struct candidates c = { 0 };
	struct err err = { 0 };
	struct task *const *t;
	vec_each(t, &p->stage->ws.plan->tasks)
		vec_push(&c.ids, (*t)->key);
	err_set(&err, E_INPUT, _("there is no task '%s' on these machines"), key);
	candidates_hint(&c, key, &err);
	wrong_err(p, f->line, &err);
}

static void
fault_prove(struct proof *p, const struct exercise_fault *f)
{
	CLEAN_STR text = STR_INIT(1024);
	stage_text(p->stage, f->text, &text);
	size_t n = strcspn(str_text(&text), " ");
	CLEANUP(freep) char *key = xstrndup(str_text(&text), n);
	const struct task *t = plan_task(p->stage->ws.plan, key);
	const struct step *s = t ? t->step : catalog_step(p->stage->ws.catalog, key);
	if (!s)
		task_unknown(p, f, key);
	else if (!p->ex->panel && !stage_begins_with(p->stage, s))
		notes_add(&p->notes, f->line,
			  _("Start the exercise at a later step, or remove this line."),
			  _("'%s' comes after the step that the exercise starts with"), s->id);
	else
		message_prove(p, f, s, str_text(&text) + n + strspn(str_text(&text) + n, " "));
}

/* ---- goals ---- */

static void
goals_prove(struct proof *p, bool solved)
{
	const struct exercise_goal *g;
	vec_each(g, &p->ex->goals) {
		CLEAN_STR why = STR_INIT(512);
		/* Nobody's hands are simulated: of their work it is only seen that its values exist. */
		struct exercise_goal asked = *g;
		if (!(p->ex->places & 1u << PLACE_SIMULATED) && (g->rule == GOAL_HOLDS || g->rule == GOAL_LESS))
			continue;
		if (!(p->ex->places & 1u << PLACE_SIMULATED))
			asked.rule = GOAL_SAME;
		bool holds = goal_is_reached(p->stage, &asked, &why);
		if (solved && !holds)
			notes_add(&p->notes, g->rule_line,
				  _("The goal must describe the state after the fault is fixed."),
				  _("the goal '%s' is still not reached after the solution: %s"),
				  g->id,
				  str_text(&why));
		else if (!solved && holds && g->rule == GOAL_HOLDS)
			notes_add(&p->notes, g->rule_line,
				  _("Make it fail with a 'says' line, or remove the goal."),
				  _("the goal '%s' is already reached at the start"), g->id);
	}
}

/* ---- questions ---- */

static void
mark_of(struct proof *p, const struct exercise_ask *a, const char *kept, struct judgement *ret)
{
	const char *given[ASKS_MAX] = { NULL };
	struct err err = { 0 };
	given[a - p->ex->asks.at] = kept;
	judge_answer(p->stage, a, given, ret, &err);
}

/* A prediction has to be one that can be made: bascule's own passes. */
static void
prediction_prove(struct proof *p, const struct exercise_ask *a)
{
	struct err err = { 0 };
	struct judgement j;
	char kept[24];
	const struct played *d = stage_play(p->stage, a->measure.name, "", &err);
	if (!d || a->measure.of != QUANTITY_OUTAGE || d->predicted_ms < 0)
		return;
	snprintf(kept, sizeof kept, "%lld", (long long)(d->predicted_ms + 500) / 1000);
	mark_of(p, a, kept, &j);
	if (j.mark != ANSWER_RIGHT)
		notes_add(&p->notes, a->right_line, _("Increase the tolerance: … within 30 %"),
			  _("bascule's own prediction, %s s, would be marked wrong"), kept);
}

/* Whoever chooses wrongly is told why. */
static void
choices_prove(struct proof *p, const struct exercise_ask *a, const char *right)
{
	const struct exercise_choice *c;
	if (!exercise_choice(a, right))
		notes_add(&p->notes, a->right_line, _("Add this choice."),
			  _("the correct answer is '%s', but '%s' has no such choice"),
			  right, a->id);
	vec_each(c, &a->choices) {
		struct judgement j;
		struct err err = { 0 };
		mark_of(p, a, c->id, &j);
		if (j.mark == ANSWER_WRONG && !j.known && !p->ex->cause)
			notes_add(&p->notes, c->text.line,
				  _("Add a section [wrong X] with this answer and say = …"),
				  _("there is no explanation of why '%s' is wrong"), c->id);
		if (!c->play || p->ex->cause) /* an exam plays nothing */
			continue;
		size_t n = strcspn(c->play, " ");
		CLEANUP(freep) char *drill = xstrndup(c->play, n);
		const struct played *d =
			stage_play(p->stage, drill, c->play[n] ? c->play + n + 1 : "", &err);
		if (!d)
			wrong_err(p, c->play_line, &err);
		else if ((d->verdict == DRILL_PASSED) != (j.mark == ANSWER_RIGHT))
			notes_add(&p->notes, c->play_line,
				  _("Write play.ID = DRILL FAULT, with a fault that shows the "
				    "consequence."),
				  _("the drill result for the choice '%s' contradicts how it is "
				    "marked"),
				  c->id);
	}
}

static void
ask_prove(struct proof *p, const struct exercise_ask *a)
{
	struct err err = { 0 };
	CLEAN_STR right = STR_INIT(512);
	if (!judge_right(p->stage, a, &right, &err)) {
		wrong_err(p, a->right_line, &err);
		return;
	}
	if (a->takes == TAKES_MACHINE && !model_node(&p->stage->ws.model, str_text(&right)))
		notes_add(&p->notes, a->right_line,
			  _("Use the machine names of etc/tutorial.ini: srv-clust, hv-1, hv-2."),
			  _("there is no machine '%s'"), str_text(&right));
	if (a->takes == TAKES_SECONDS)
		prediction_prove(p, a);
	if (a->takes == TAKES_CHOICE)
		choices_prove(p, a, str_text(&right));
}

/* "0-5": both ends have to be wrong, and to be told with this sentence. */
static void
known_prove(struct proof *p, const struct exercise_wrong *w)
{
	const struct known_answer *k;
	vec_each(k, &w->answers) {
		const struct exercise_ask *a = exercise_ask(p->ex, k->ask);
		size_t n = a->takes == TAKES_SECONDS ? strcspn(k->text, "-") : strlen(k->text);
		const char *last = k->text[n] ? k->text + n + 1 : k->text;
		CLEAN_STR first = STR_INIT(256);
		CLEANUP(freep) char *part = xstrndup(k->text, n);
		struct judgement j, end;
		stage_text(p->stage, part, &first);
		mark_of(p, a, str_text(&first), &j);
		mark_of(p, a, k->text[n] ? last : str_text(&first), &end);
		if (a->by_when && j.mark == ANSWER_RIGHT)
			continue; /* it is wrong for other values of the settings */
		if (j.mark == ANSWER_RIGHT || end.mark == ANSWER_RIGHT)
			notes_add(
				&p->notes, k->line,
				_("Give an answer that is wrong for every value of the settings."),
				_("the known error '%s' would be accepted"), w->id);
		else if (w->answers.n == 1 && (j.known != w || end.known != w))
			notes_add(&p->notes, k->line,
				  _("Give each error its own range of answers, such as 0-5 and "
				    "6-60."),
				  _("the feedback for '%s' is never shown"), w->id);
	}
}

/* ---- what was typed ---- */

static void
typed_prove(struct proof *p, const struct exercise_block *b)
{
	const struct exercise_typed *t;
	CLEANUP(freep) char *path = xasprintf("%s/%s.txt", p->ex->dir, exercise_platform_ids[b->place]);
	struct notes notes = p->notes;
	notes.path = path;
	vec_each(t, &b->typed)
		if (!model_node(&p->stage->ws.model, t->node))
			notes_add(&notes, t->line,
				  _("Use the machine names of etc/tutorial.ini: srv-clust, hv-1, "
				    "hv-2."),
				  _("there is no machine '%s'"), t->node);
	p->notes.n = notes.n;
}

static void
runbook_prove(struct proof *p)
{
	CLEAN_STR text = STR_INIT(64 * 1024);
	if (p->ex->runbook && !p->notes.n && !lesson_commands(p->stage, &text))
		notes_add(&p->notes, p->ex->runbook_line,
			  _("Name a step that 'bascule plan FILE --commands' lists."),
			  _("the step '%s' has no commands for this cluster"), p->ex->runbook);
}

/* ---- hands-on, on simulated machines ---- */

static void
solution_run(struct proof *p)
{
	const char *const *command;
	struct err err = { 0 };
	vec_each(command, &p->ex->solve) {
		CLEAN_STR dealt = STR_INIT(1024);
		stage_text(p->stage, *command, &dealt);
		if (work_redo(p->stage, str_text(&dealt), &err))
			break;
	}
	if (!err.code && !work_settle(p->stage, &err))
		err = p->stage->invalid;
	if (err.code)
		wrong_err(p, p->ex->solve_line, &err);
}

static void
trap_prove(struct proof *p, const struct exercise_trap *trap)
{
	struct err err = { 0 };
	CLEAN_STR when = STR_INIT(4096);
	stage_text(p->stage, trap->when, &when);
	if (conditions_hold(&p->stage->ws.model, str_text(&when), &err))
		notes_add(&p->notes, trap->line, _("Correct its condition, or the solution."),
			  _("the solution falls into this trap"));
	if (err.code)
		wrong_err(p, trap->line, &err);
	for (size_t i = 0; i < trap->says.n; i++)
		fault_prove(p, &trap->says.at[i]);
	if (trap->foreign.text && !plan_task(p->stage->ws.plan, trap->foreign.text))
		task_unknown(p, &trap->foreign, trap->foreign.text);
}

/* Doing nothing must fail, also after a wait, and the solution must pass. */
static void
tool_prove(struct proof *p)
{
	const struct exercise_goal *g;
	struct err err = { 0 };
	vec_each(g, &p->ex->goals)
		if (g->rule >= GOAL_IS && work_goal_check(p->stage, g, &err)) {
			wrong_err(p, g->rule_line, &err);
			return;
		}
	if (p->ex->tool == TOOL_FAILURES)
		work_redo(p->stage, "wait", &err);
	if (work_settle(p->stage, &err)) {
		wrong_err(p, p->ex->tool_line, &err);
		return;
	}
	goals_judge(p->stage);
	if (goals_are_green(p->stage) && !p->ex->asks.n)
		notes_add(&p->notes, p->ex->tool_line,
			  _("Add a goal that is not reached at the start."),
			  _("the trainee has nothing to do on simulated machines"));
	else
		solution_run(p);
	for (size_t i = 0; !p->notes.n && i < p->ex->traps.n; i++)
		trap_prove(p, &p->ex->traps.at[i]);
	if (!p->notes.n)
		goals_prove(p, true);
}

/* ---- all of it ---- */

static void
play_through(struct proof *p)
{
	const struct exercise_fault *f;
	const struct exercise_ask *a;
	const struct exercise_wrong *w;
	const struct exercise_block *b;
	const char *const *drill;
	struct err err = { 0 };
	vec_each(f, &p->ex->faults)
		fault_prove(p, f);
	vec_each(drill, &p->ex->drills)
		if (!stage_play(p->stage, *drill, "", &err))
			wrong_err(p, p->ex->drill_line, &err);
	vec_each(b, &p->ex->blocks)
		typed_prove(p, b);
	if (!p->notes.n && p->ex->tool)
		tool_prove(p);
	if (p->notes.n)
		return;
	if (!p->ex->tool && stage_check(p->stage, false, &err)) {
		wrong_err(p, 0, &err);
		return;
	}
	if (!p->ex->cause && !p->ex->tool)
		goals_prove(p, false);
	vec_each(a, &p->ex->asks)
		ask_prove(p, a);
	vec_each(w, &p->ex->wrongs)
		if (!p->ex->cause)
			known_prove(p, w);
	if (p->ex->tool)
		return;
	if (stage_check(p->stage, true, &err))
		wrong_err(p, 0, &err);
	else
		goals_prove(p, true);
}

static unsigned
values_most(const struct exercise *ex)
{
	const struct exercise_set *s;
	size_t most = 1;
	vec_each(s, &ex->sets)
		most = s->values.n > most ? s->values.n : most;
	return (unsigned)most;
}

/* On simulated machines a trainee answers questions, or works with a tool. */
static void
work_prove(struct proof *p)
{
	const struct exercise *ex = p->ex;
	const struct exercise_goal *g;
	bool work = false;
	if (ex->tool)
		return; /* see tool_prove() */
	vec_each(g, &ex->goals)
		work |= !goal_is_guard(g);
	if (ex->places & 1u << PLACE_SIMULATED && (!ex->asks.n || ex->kind == EXERCISE_DO))
		notes_add(&p->notes, ex->place_line ? ex->place_line : ex->kind_line,
			  _("Add a tool, or place = lab or model, or use another kind with an [ask X]."),
			  _("the trainee has nothing to do on simulated machines"));
	else if (ex->places & ~(1u << PLACE_SIMULATED) && !work)
		notes_add(&p->notes, ex->place_line,
			  _("Add a goal that is not reached at the start."),
			  _("the trainee has nothing to do on the lab VMs"));
}

/* Would the right answers to one variant all be right in another? */
static bool
answers_carry_over(struct stage *from, struct stage *to)
{
	for (size_t i = 0; i < from->ex->asks.n; i++) {
		CLEAN_STR right = STR_INIT(512);
		struct judgement j;
		judge_right(from, &from->ex->asks.at[i], &right, &(struct err){ 0 });
		mark_of(&(struct proof){ .ex = to->ex, .stage = to }, &to->ex->asks.at[i],
			str_text(&right), &j);
		if (j.mark != ANSWER_RIGHT)
			return false;
	}
	return true;
}

/* Values may be too close to change the answers, but a cause must change them. */
static bool
variants_prove(struct proof *p, struct stage *const *stages, size_t n)
{
	bool varies = n > 1;
	for (size_t a = 0; a < n && !p->notes.n; a++)
		for (size_t b = 0; b < n && !p->notes.n; b++) {
			const struct exercise *ex = stages[a > b ? a : b]->ex;
			if (a == b || !answers_carry_over(stages[a], stages[b]))
				continue;
			varies = false;
			if (stages[a]->ex != stages[b]->ex)
				notes_add(&p->notes, ex->cause_line,
					  _("Change an answer with right.QUESTION = ANSWER."),
					  _("the cause '%s' has the same answers as another cause"),
					  ex->cause);
		}
	return varies;
}

unsigned
prove_exercise(const struct services *sv, const struct exercise *ex, bool *ret_varies, note_fn note,
	       void *ctx)
{
	CLEANUP(freep) char *path = xasprintf("%s/exercise.ini", ex->dir);
	struct proof p = { .ex = ex, .notes = { .fn = note, .ctx = ctx, .path = path } };
	unsigned values = values_most(ex), variants = 2 * values * ((unsigned)ex->causes.n + 1);
	/* Swapped nodes change the names in an answer, but not its meaning. */
	VEC(struct stage *) unswapped = { 0 };
	struct stage **s;
	unsigned tested = 0;
	work_prove(&p);
	/* An error shows in the first variant already, and is reported once. */
	for (unsigned i = 0; i < variants && !p.notes.n; i++) {
		struct deal deal = { .swapped = i % 2, .value = i / 2 % values, .turn = i };
		/* These are in no exam. The tutorial's have other names in place of the swap,
		 * and the others have Hyper-V. */
		if (ex->subject == SUBJECT_TUTORIAL)
			deal = (struct deal){ .site = i * PROVEN_SITE };
		else if (deal.swapped && ex->tool && (ex->twin || ex->hyperv || ex->panel))
			continue;
		p.ex = exercise_drawn(ex, i / 2 / values);
		p.stage = stage_new(sv, p.ex, &deal, note, ctx);
		if (!p.stage) {
			p.notes.n++;
			break;
		}
		play_through(&p);
		if (!tested++)
			runbook_prove(&p);
		if (i % 2)
			stage_free(p.stage);
		else
			vec_push(&unswapped, p.stage);
	}
	*ret_varies = variants_prove(&p, unswapped.at, unswapped.n);
	vec_each(s, &unswapped)
		stage_free(*s);
	vec_free(&unswapped);
	return p.notes.n ? 0 : tested;
}
