/* Judges goals. */
#include "training/engine/goal.h"

#include <string.h>
#include "base/nls.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"
#include "engine/plan/label.h"

/* A live migration that is silent for a second on servers is so for many on emulated machines. */
enum { EMULATED_SLOWER = 8 };

/* ---- one goal ---- */

static bool
goal_is_drill(const struct exercise_goal *g)
{
	return g->rule == GOAL_LESS ? g->a.of != QUANTITY_SILENCE : str_starts(g->what, "drill/");
}

bool
goal_is_guard(const struct exercise_goal *g)
{
	return g->rule == GOAL_SAME || g->rule == GOAL_NEVER || g->a.of == QUANTITY_SILENCE;
}

static bool
finding_is_against(const struct finding *f, const struct exercise_goal *g)
{
	return g->rule == GOAL_HOLDS && !f->holds && word_in(g->what, f->step->id);
}

/* The first check that says no; one that says why comes before one that could not be asked. */
static const struct finding *
finding_against(const struct stage *s, const struct exercise_goal *g)
{
	const struct finding *f, *first = NULL;
	vec_each(f, &s->findings)
		if (finding_is_against(f, g) && (!first || (!*first->message && *f->message)))
			first = f;
	return first;
}

static bool
steps_hold(const struct stage *s, const struct exercise_goal *g, struct str *why)
{
	const struct finding *f = finding_against(s, g);
	if (f) {
		str_addf(why, _("%s, %s: %s"), f->title, f->node, *f->reason ? f->reason : _("to do"));
		return false;
	}
	/* A chapter of tests, or one that the lab's image has done, holds from the start. */
	if (s->ex->subject == SUBJECT_TUTORIAL && s->ex->panel && !s->work->build.changed) {
		str_add(why, _("not applied yet"));
		return false;
	}
	vec_each(f, &s->findings)
		if (word_in(g->what, f->step->id))
			return true;
	str_addf(why, _("no result was reported for %s"), g->what);
	return false;
}

static bool
value_holds(const struct stage *s, const struct exercise_goal *g, struct str *why)
{
	CLEAN_STR key = STR_INIT(512);
	stage_text(s, g->what, &key);
	const char *before = values_get(s->before, str_text(&key));
	const char *now = values_get(s->now, str_text(&key));
	if (!before || !now)
		str_addf(why, before ? _("%s is missing, or its machine does not "
					 "respond") : _("no result was reported for %s"),
			 str_text(&key));
	else if (!strcmp(before, now) == (g->rule == GOAL_SAME))
		return true;
	else
		str_addf(why, g->rule == GOAL_SAME ? _("%s has changed") : _("%s has not changed"),
			 str_text(&key));
	return false;
}

static bool
measure_holds(struct stage *s, const struct exercise_goal *g, struct str *why)
{
	struct err err = { 0 };
	CLEAN_STR found = STR_INIT(256);
	CLEAN_STR limit = STR_INIT(256);
	int64_t a = 0, b = 0;
	if (!stage_measure(s, &g->a, &a, &found, &err) || !stage_measure(s, &g->b, &b, &limit, &err)) {
		str_add(why, err.what);
		return false;
	}
	bool slow = g->b.of == QUANTITY_NUMBER && stage_is_emulated(s);
	if (slow)
		b *= EMULATED_SLOWER;
	duration_add(&found, a);
	duration_add(&limit, b);
	str_addf(why, slow ? _("measured: %s; limit on emulated machines: "
			       "%s") : _("measured: %s; limit: %s"),
		 str_text(&found), str_text(&limit));
	return a < b;
}

bool
goal_is_reached(struct stage *s, const struct exercise_goal *g, struct str *why)
{
	if (g->rule >= GOAL_IS)
		return work_goal_is_reached(s, g, why);
	if (g->rule == GOAL_LESS)
		return measure_holds(s, g, why);
	if (g->rule != GOAL_HOLDS)
		return value_holds(s, g, why);
	return goal_is_drill(g) ? stage_may_play(s, g->what + strlen("drill/"), why) : steps_hold(s, g, why);
}

/* Without a text of its own it goes by its name: the title of its step could be the answer. */
void
goal_title(const struct stage *s, const struct exercise_goal *g, struct str *out)
{
	stage_text(s, g->text.line ? said_text(&g->text) : g->id, out);
}

/* ---- all of them, on practice machines ---- */

static bool
step_is_asked(const struct stage *s, const struct step *step)
{
	const struct exercise_goal *g;
	const struct sim_value *v;
	vec_each(g, &s->ex->goals) {
		if (g->rule == GOAL_HOLDS && word_in(g->what, step->id))
			return true;
		/* a drill wants the identities that the other steps prove */
		if (goal_is_drill(g) && step->pins.n)
			return true;
		vec_each(v, &step->sim_values)
			if (g->what && str_starts(g->what, v->name))
				return true;
	}
	return false;
}

static void
outcome_find(struct stage *s, const struct exercise_goal *g, bool at_start)
{
	struct outcome *o = &s->outcomes[g - s->ex->goals.at];
	const struct finding *f = finding_against(s, g);
	CLEANUP(freep) char *key = xasprintf("goal(%s)", g->id);
	CLEAN_STR why = STR_INIT(sizeof o->found - 1);
	o->state = goal_is_reached(s, g, &why) ? OUTCOME_GREEN : OUTCOME_RED;
	if (o->state == OUTCOME_RED && *s->silent && g->rule != GOAL_LESS && !(f && *f->message)) {
		str_clear(&why);
		str_addf(&why, _("%s does not respond: wait until it is back, or start over"),
			 s->silent);
	}
	str_put(o->found, sizeof o->found, str_text(&why));
	const char *said = o->state == OUTCOME_GREEN ? "+" : f && *f->message ? f->message : "-";
	if (at_start)
		values_pin(s->before, key, said, NULL);
	o->as_at_start = values_get(s->before, key) && !strcmp(values_get(s->before, key), said);
	o->hidden = o->as_at_start && f && s->ex->hide && word_in(s->ex->hide, f->step->id);
}

int
goals_check(struct stage *s, struct err *err)
{
	const struct exercise_goal *g;
	bool at_start = !s->before, green = true;
	memset(s->outcomes, 0, s->ex->goals.n * sizeof *s->outcomes);
	practice_say(&s->practice, _("Checking the machines…"));
	if (stage_reach(s, MODE_CHECK, step_is_asked, err) || stage_check(s, false, err))
		return err->code;
	for (int drills = 0; drills < 2 && green; drills++)
		vec_each(g, &s->ex->goals) {
			if (goal_is_drill(g) != drills)
				continue;
			outcome_find(s, g, at_start);
			if (s->practice.stopped)
				return err_set(err, E_CANCELLED,
					       _("stopped before the machines had finished"));
			green &= s->outcomes[g - s->ex->goals.at].state == OUTCOME_GREEN;
		}
	return 0;
}

void
goals_judge(struct stage *s)
{
	for (size_t i = 0; i < s->ex->goals.n; i++) {
		struct outcome *o = &s->outcomes[i];
		CLEAN_STR why = STR_INIT(sizeof o->found - 1);
		o->state = s->invalid.code				 ? OUTCOME_UNCHECKED
			   : goal_is_reached(s, &s->ex->goals.at[i], &why) ? OUTCOME_GREEN
									   : OUTCOME_RED;
		str_put(o->found, sizeof o->found, str_text(&why));
	}
}

bool
goals_are_green(const struct stage *s)
{
	for (size_t i = 0; i < s->ex->goals.n; i++)
		if (s->outcomes[i].state != OUTCOME_GREEN)
			return false;
	return true;
}

/* Its goal is red with one of its messages; where it names none, otherwise than at the start, and not
 * for want of an answer. */
static bool
mistake_shows(const struct stage *s, const struct exercise_wrong *w)
{
	const struct exercise_goal *g = exercise_goal(s->ex, w->red);
	const struct outcome *o = &s->outcomes[g - s->ex->goals.at];
	const struct finding *f;
	if (o->state != OUTCOME_RED ||
	    (w->green && s->outcomes[exercise_goal(s->ex, w->green) - s->ex->goals.at].state != OUTCOME_GREEN))
		return false;
	if (!*w->messages)
		return !*s->silent && (w->green || !o->as_at_start);
	vec_each(f, &s->findings)
		if (finding_is_against(f, g) && *f->message && word_in(w->messages, f->message))
			return true;
	return false;
}

const struct exercise_wrong *
goals_mistake(const struct stage *s)
{
	const struct exercise_wrong *w;
	vec_each(w, &s->ex->wrongs)
		if (w->red && exercise_block(s->ex, s->deal.place, "wrong", w->id) && mistake_shows(s, w))
			return w;
	return NULL;
}
