/* Does the drills of an exercise, and tells what was measured. */
#include <string.h>
#include "base/nls.h"
#include "engine/exercise/stagepriv.h"
#include "engine/plan/whatif.h"
#include "engine/run/run.h"

/* ---- drills ---- */

/* The same cluster has been planned once already: there is nothing to be told. */
static void
mistake_drop(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	(void)err;
}

/* "move:shutdown" -> the task and its variant. */
static struct task *
drill_named(struct stage *s, const char *drill, struct drill_args *args, struct err *err)
{
	const struct selection all = { .drills = true, .simulated = true };
	size_t n = strcspn(drill, ":");
	CLEANUP(freep) char *name = xstrndup(drill, n);
	if (!s->drills)
		s->drills = plan_build(&s->ws.model, s->ws.catalog, &all, mistake_drop, NULL);
	struct task *t = s->drills ? drill_task(s->drills, name, NULL, NULL) : NULL;
	if (!t || !str_put(args->variant, sizeof args->variant, drill[n] ? drill + n + 1 : "")) {
		err_set(err, E_INPUT, _("there is no drill '%s'"), drill);
		err_hint(err, _("'bascule drill etc/tutorial.ini --world=simulated' lists them."));
		return NULL;
	}
	return t;
}

static void
condition_keep(void *ctx, const struct drill_event *e)
{
	struct played *p = ctx;
	if (e->type == DRILL_EV_CONDITION && e->condition->mark == MARK_FAIL)
		vec_push(&p->failed, xstrdup(e->condition->text));
}

static void
drill_read(struct stage *s, const struct drill *d, struct played *p)
{
	struct drill_view v;
	drill_view(d, &v);
	p->outage_ms = v.outage_ms;
	p->predicted_ms = v.predicted.outage_ms;
	p->verdict = v.verdict;
	p->anew = v.promises && v.promises->nonces > 1;
	str_put(p->to, sizeof p->to, s->first ? s->first : "");
	for (size_t i = 0; i < v.nphases; i++) {
		if (v.phases[i].id == PHASE_START && *v.phases[i].node)
			str_put(p->to, sizeof p->to, v.phases[i].node);
		if (v.phases[i].id == PHASE_REDUNDANT)
			p->redundant_ms = v.phases[i].at_ms - v.deed_ms;
	}
}

static int
drill_do(struct stage *s, struct task *t, const struct drill_args *args, struct played *p,
	 struct err *err)
{
	const struct asker asker = { .fn = stage_yes, .front = NULL };
	const struct drill_opts opts = { .world = WORLD_SIMULATED, .args = *args };
	const struct drill_sink sink = { condition_keep, p };
	struct drill *d =
		drill_new(s->ws.loop, s->drills, t, s->ws.sv, &asker, &opts, &sink, 1, err);
	if (!d)
		return err->code;
	drill_start(d, stage_over, s->ws.loop);
	loop_run(s->ws.loop);
	drill_read(s, d, p);
	drill_free(d);
	return 0;
}

const struct played *
stage_play(struct stage *s, const char *drill, const char *fault, struct err *err)
{
	struct played **known;
	struct drill_args args = { 0 };
	CLEAN_STR faults = STR_INIT(512);
	vec_each(known, &s->played)
		if (!strcmp((*known)->drill, drill) && !strcmp((*known)->fault, fault))
			return *known;
	struct task *t = drill_named(s, drill, &args, err);
	if (!t)
		return NULL;
	struct played *p = xcalloc(1, sizeof *p);
	p->drill = xstrdup(drill);
	p->fault = xstrdup(fault);
	p->redundant_ms = -1;
	vec_push(&s->played, p);
	if (*fault)
		str_addf(&faults, "%s %s apply", fault, t->step->id);
	int code = stage_enter(s, str_text(&faults), err);
	if (!code)
		code = drill_do(s, t, &args, p, err);
	s->ws.sv->world_close();
	return code ? NULL : p;
}

/* ---- measures ---- */

static bool
whatif_measure(const struct stage *s, const char *part, struct str *text, struct err *err)
{
	struct whatif w;
	const struct whatif_part *p;
	CLEAN_STR name = STR_INIT(NAME_SIZE);
	bool found = false;
	stage_text(s, part, &name);
	whatif_init(&w, &s->ws.model, false);
	vec_each(p, &w.parts)
		if (!found && !strcmp(p->name, str_text(&name))) {
			found = true;
			str_add(text, whatif_after(&w, &p->loss, NULL) == WHATIF_HOLDS ? "holds"
										       : "falls");
		}
	whatif_done(&w);
	if (found)
		return true;
	err_set(err, E_INPUT, _("the cluster has no part '%s' that could be lost"), part);
	err_hint(err,
		 _("Name a hypervisor, the quorum LUN or the machine that serves the storage."));
	return false;
}

bool
stage_measure(struct stage *s, const struct quantity *q, int64_t *ret, struct str *text,
	      struct err *err)
{
	*ret = q->number * 1000;
	if (q->of == QUANTITY_NUMBER)
		return true;
	if (q->of == QUANTITY_WHATIF)
		return whatif_measure(s, q->name, text, err);
	const struct played *p = stage_play(s, q->name, "", err);
	if (!p)
		return false;
	*ret = q->of == QUANTITY_OUTAGE ? p->outage_ms : p->redundant_ms;
	if (q->of == QUANTITY_TO)
		str_add(text, p->to);
	if (q->of == QUANTITY_NONCE)
		str_add(text, p->anew ? "new" : "same");
	if (q->of == QUANTITY_REDUNDANT && *ret < 0)
		err_set(err, E_INPUT, _("the drill '%s' does not tell when all is well again"),
			q->name);
	return !err->code;
}

/* ---- goals ---- */

static bool
goal_holds(const struct stage *s, const char *step, struct str *why)
{
	const struct finding *f;
	bool found = false;
	vec_each(f, &s->findings) {
		if (strcmp(f->step->id, step) != 0)
			continue;
		found = true;
		if (f->holds)
			continue;
		str_addf(why, _("%s, %s: %s"), f->title, f->node,
			 *f->reason ? f->reason : _("to do"));
		return false;
	}
	return found;
}

static bool
goal_value(const struct stage *s, const char *value, bool same, struct str *why)
{
	CLEAN_STR key = STR_INIT(512);
	const struct reading *t;
	stage_text(s, value, &key);
	vec_each(t, &s->readings)
		if (!strcmp(t->key, str_text(&key))) {
			bool holds = !strcmp(t->first, t->last) == same;
			if (!holds)
				str_addf(why,
					 same ? _("%s is another one by now")
					      : _("%s is still the same"),
					 t->key);
			return holds;
		}
	str_addf(why, _("nobody has told %s"), str_text(&key));
	return false;
}

bool
stage_goal(struct stage *s, const struct exercise_goal *g, struct str *why)
{
	struct err err = { 0 };
	CLEAN_STR text = STR_INIT(256);
	int64_t a = 0, b = 0;
	if (g->rule == GOAL_HOLDS)
		return goal_holds(s, g->what, why);
	if (g->rule != GOAL_LESS)
		return goal_value(s, g->what, g->rule == GOAL_SAME, why);
	if (!stage_measure(s, &g->a, &a, &text, &err) ||
	    !stage_measure(s, &g->b, &b, &text, &err)) {
		str_add(why, err.what);
		return false;
	}
	if (a >= b)
		str_addf(why, _("%lld ms are not less than %lld ms"), (long long)a, (long long)b);
	return a < b;
}
