/* The map, and the explanations that give no answer away. */
#include "training/shared/reference.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/wording.h"
#include "wizard/maprows.h"

/* ---- the map ---- */

static void
node_add(struct str *out, const struct model *m, const struct node *n)
{
	CLEAN_STR roles = STR_INIT(256);

	map_roles_add(m, n, &roles);
	str_addf(out, _("%s: %s"), n->name, str_text(&roles));
	for (size_t i = 0; i < n->nnics; i++)
		str_addf(out, "%s%s %s", i % 2 ? ", " : "\n  ", n->nics[i].network,
			 n->nics[i].address);
	str_addc(out, '\n');
}

void
reference_map_add(struct str *out, const struct model *m)
{
	const struct node *n;
	const struct lun *l;
	const struct vm *v;

	vec_each(n, &m->nodes)
		node_add(out, m, n);
	vec_each(l, &m->luns) {
		const struct target *target = model_target(m, l->target);

		str_addf(out, _("LUN %s: number %u on %s, shared by the hypervisors\n"), l->name,
			 l->number, target && *target->node ? target->node : l->target);
	}
	vec_each(v, &m->vms)
		str_addf(out, _("VM %s: address %s, disk on the LUN %s\n"), v->name, v->address,
			 v->lun);
}

/* ---- explanations ---- */

const char *
reference_closed(const struct exercise_session *t)
{
	return tutor_examines(&t->tutor)
		       ? _("The glossary and the explanations are closed during an exam.") : NULL;
}

static bool
is_over(const struct tutor *t)
{
	return tutor_solved(t) || t->progress.shown ||
	       (t->ex->kind == EXERCISE_PREDICT && tutor_judges(t));
}

/* name: "move:shutdown" */
static bool
is_drill(const struct step *step, const char *name)
{
	size_t n = strcspn(name, ":");

	return step->kind == KIND_DRILL && strlen(step->name) == n && !strncmp(step->name, name, n);
}

/* A question is about what this step does, or about whether it may be skipped. */
static bool
is_asked_about(const struct exercise *ex, const struct step *step)
{
	const struct exercise_ask *a;

	vec_each(a, &ex->asks)
		if (!strcmp(a->measure.name, step->id) || is_drill(step, a->measure.name))
			return true;
	for (size_t i = 0; ex->asks.n && i < ex->drills.n; i++)
		if (is_drill(step, ex->drills.at[i]))
			return true;
	return false;
}

static bool
is_related(const struct tutor *t, const struct step *step)
{
	const struct exercise *ex = t->ex;
	const struct exercise_goal *g;
	const struct finding *f;

	if (ex->hide && word_in(ex->hide, step->id))
		return is_over(t);
	if (ex->panel)
		return ex->runbook && word_in(ex->runbook, step->id);
	vec_each(f, &t->stage->findings)
		if (ex->faults.n && f->step == step && !f->holds &&
		    stage_begins_with(t->stage, step))
			return true;
	vec_each(g, &ex->goals)
		if (t->stage->deal.place && g->rule == GOAL_HOLDS && word_in(g->what, step->id))
			return true;
	for (size_t i = 0; i < ex->drills.n; i++)
		if (ex->tool != TOOL_ACTIONS && is_drill(step, ex->drills.at[i]))
			return true;
	return ex->tool == TOOL_ACTIONS && !strcmp(step->chapter->id, "operate");
}

void
reference_steps_fill(struct reference_steps *out, const struct tutor *t)
{
	struct step *const *step;

	vec_each(step, &t->stage->ws.catalog->steps)
		if (is_related(t, *step))
			vec_push(&out->all, *step);
	out->related = out->all.n;
	vec_each(step, &t->stage->ws.catalog->steps)
		if (!is_related(t, *step))
			vec_push(&out->all, *step);
}

static void
line_add(void *out, const char *text)
{
	str_addf(out, "%s\n", text);
}

void
reference_step_add(struct str *out, const struct tutor *t, const struct step *step)
{
	if (!is_over(t) && is_asked_about(t->ex, step)) {
		line_add(out, _("This explanation would give an answer away. Answer first."));
		return;
	}
	if (step->why)
		text_wrap(step->why, PAGE_COLUMNS, line_add, out);
	str_addf(out, "\n%s\n", risk_sentence(step->risk));
}
