/* Does the drills of an exercise, and tells what was measured. */
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "training/engine/candidates.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"
#include "engine/failover/parts.h"
#include "engine/port/ping.h"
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
	const struct selection all = { .drills = true, .simulated = !s->deal.place };
	size_t n = strcspn(drill, ":");
	CLEANUP(freep) char *name = xstrndup(drill, n);
	if (!s->drills)
		s->drills = plan_build(&s->ws.model, s->ws.catalog, &all, mistake_drop, NULL);
	struct task *t = s->drills ? drill_task(s->drills, name, NULL, NULL) : NULL;
	if (!t || !str_put(args->variant, sizeof args->variant, drill[n] ? drill + n + 1 : "")) {
		struct candidates c = { 0 };
		struct step *const *step;
		vec_each(step, &s->ws.catalog->steps)
			if ((*step)->kind == KIND_DRILL)
				vec_push(&c.ids, strchr((*step)->id, '/') + 1);
		err_set(err, E_INPUT, _("there is no drill '%s'"), drill);
		candidates_hint(&c, name, err);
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
	if (e->type == DRILL_EV_REASON || e->type == DRILL_EV_ERROR)
		str_put(p->reason, sizeof p->reason, e->err ? e->err->what : e->text);
}

static void
replay_keep(const struct drill_view *v, struct played *p)
{
	const struct step *step = v->task->step;
	bool variant = strchr(p->drill, ':') != NULL;
	snprintf(p->title, sizeof p->title, variant ? "%s, %s" : "%s", step->title,
		 variant ? drill_variant_name(step, v->args->variant) : "");
	str_put(p->victim, sizeof p->victim, v->args->node);
	for (size_t i = 0; v->deed_ms && i < v->nphases; i++) {
		const struct drill_phase *from = &v->phases[i];
		struct played_phase *to = vec_add(&p->phases);
		to->id = from->id;
		to->at_s = from->at_ms > v->deed_ms ? (size_t)(from->at_ms - v->deed_ms) / 1000 : 0;
		str_put(to->name, sizeof to->name, from->name);
		str_put(to->node, sizeof to->node, from->node);
		str_put(to->title, sizeof to->title, drill_phase_title(step, from->name));
	}
	for (size_t i = 0; v->deed_ms && i < v->nsamples; i++) {
		int64_t at = v->samples[i].sent_ms - v->deed_ms;
		while (at >= (int64_t)p->lost_ms.n * 1000)
			vec_push(&p->lost_ms, 0);
		if (at >= 0 && v->samples[i].rtt_us == PING_LOST)
			p->lost_ms.at[at / 1000] += PING_INTERVAL_MS;
	}
}

static void
drill_read(struct stage *s, const struct drill *d, struct played *p)
{
	struct drill_view v;
	drill_view(d, &v);
	replay_keep(&v, p);
	p->outage_ms = v.outage_ms;
	p->predicted_ms = v.predicted.outage_ms;
	p->verdict = v.verdict;
	p->anew = v.promises && v.promises->nonces > 1;
	str_put(p->to, sizeof p->to, s->first);
	for (size_t i = 0; i < v.nphases; i++) {
		if (v.phases[i].id == PHASE_START && *v.phases[i].node)
			str_put(p->to, sizeof p->to, v.phases[i].node);
		p->fenced |= v.phases[i].id == PHASE_FENCE;
		if (v.phases[i].id == PHASE_REDUNDANT)
			p->redundant_ms = v.phases[i].at_ms - v.deed_ms;
	}
}

static void
drill_leave(void *drill)
{
	drill_stop(drill);
}

static int
drill_do(struct stage *s, const char *drill, const char *fault, ask_fn answer, struct played *p,
	 struct err *err)
{
	const struct asker asker = { .fn = answer };
	const struct drill_sink sink = { condition_keep, p };
	struct drill_opts opts = { .world = s->ws.world, .pins_path = s->pins };
	CLEAN_STR faults = STR_INIT(512);
	struct drill *d = NULL;
	const struct task *t = drill_named(s, drill, &opts.args, err);
	if (!t)
		return err->code;
	if (*fault)
		str_addf(&faults, "%s %s apply", fault, t->step->id);
	if (!stage_enter(s, str_text(&faults), err))
		d = drill_new(s->ws.loop, s->drills, t, s->ws.sv, &asker, &opts, &sink, 1, err);
	if (d) {
		drill_start(d, loop_leave, s->ws.loop);
		stage_wait(s, drill_leave, d, err);
		drill_read(s, d, p);
		drill_free(d);
	}
	s->ws.sv->world_close();
	return err->code;
}

int
stage_play_here(struct stage *s, const char *drill, struct err *err)
{
	const struct asker asker = { .fn = ask_yes };
	struct drill_opts opts = { .world = s->ws.world };
	const struct task *t = drill_named(s, drill, &opts.args, err);
	if (!t)
		return err->code;
	struct drill *d =
		drill_new(s->ws.loop, s->drills, t, s->ws.sv, &asker, &opts, NULL, 0, err);
	if (!d)
		return err->code;
	drill_start(d, loop_leave, s->ws.loop);
	loop_run(s->ws.loop);
	drill_free(d);
	return 0;
}

static struct played *
played_add(struct stage *s, const char *drill, const char *fault)
{
	struct played *p = xcalloc(1, sizeof *p);
	p->drill = xstrdup(drill);
	p->fault = xstrdup(fault);
	p->redundant_ms = -1;
	vec_push(&s->played, p);
	return p;
}

const struct played *
stage_play(struct stage *s, const char *drill, const char *fault, struct err *err)
{
	struct played **known;
	vec_each(known, &s->played)
		if ((*known)->verdict && !strcmp((*known)->drill, drill) && !strcmp((*known)->fault, fault))
			return *known;
	struct played *p = played_add(s, drill, fault);
	CLEANUP(freep) char *text = xasprintf(_("Running the drill '%s'…"), drill);
	practice_say(&s->practice, text);
	*err = (struct err){ 0 };
	return drill_do(s, drill, fault, ask_yes, p, err) ? NULL : p;
}

/* A drill asks only once its entry conditions hold. */
static void
drill_decline(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	if (question->type == ASK_SECRET)
		ask_yes(front, question, answer, ctx);
	else
		answer(ctx, NULL);
}

bool
stage_may_play(struct stage *s, const char *drill, struct str *why)
{
	struct err err = { 0 };
	struct played *p = played_add(s, "", "");
	if (!drill_do(s, drill, "", drill_decline, p, &err) && p->verdict == DRILL_STOPPED)
		return true;
	str_add(why, err.code ? err.what : p->reason);
	return false;
}

/* ---- measures ---- */

/* "witness" is the quorum LUN or the file share, without the machine that provides it. */
static bool
loss_add(const struct failover *w, const char *name, struct failover_loss *loss)
{
	const struct failover_part *p;
	CLEANUP(failover_parts_done) struct failover_parts parts;
	failover_parts_init(&parts, w);
	vec_each(p, &parts.all)
		if (!strcmp(p->name, name)) {
			*loss = failover_both(loss, &p->loss);
			return true;
		}
	loss->disks = (1u << w->disks) - 1;
	return w->disks && !strcmp(name, "witness");
}

/* "hv-1+quorum": both fail at the same moment. */
static bool
whatif_measure(const struct stage *s, const char *parts, struct str *text, struct err *err)
{
	struct failover w;
	struct failover_loss loss = { 0 };
	CLEAN_STR names = STR_INIT(4 * NAME_SIZE);
	const char *name = NULL;
	stage_text(s, parts, &names);
	failover_init(&w, &s->ws.model, false);
	for (char *rest = names.s; (name = strsep(&rest, "+")) && loss_add(&w, name, &loss);)
		continue;
	if (!name)
		str_add(text, failover_after(&w, &loss) == FAILOVER_HOLDS ? "holds" : "falls");
	failover_done(&w);
	if (!name)
		return true;
	err_set(err, E_INPUT, _("the cluster has no component '%s' that could fail"), name);
	err_hint(err,
		 _("Name a hypervisor, the quorum LUN or the storage server."));
	return false;
}

static bool
optional_measure(const struct stage *s, const char *id, struct str *text, struct err *err)
{
	const struct step *step = catalog_step(s->ws.catalog, id);
	if (step)
		str_add(text, step->optional ? "stay" : "mend");
	else
		stage_no_step(s, id, err);
	return step != NULL;
}

bool
stage_measure(struct stage *s, const struct quantity *q, int64_t *ret, struct str *text,
	      struct err *err)
{
	*ret = q->number * 1000;
	if (q->of == QUANTITY_NUMBER)
		return true;
	if (q->of == QUANTITY_SILENCE && s->work)
		*ret = s->work->downtime_ms + scene_downtime_ms(&s->work->sandbox.scene);
	if (q->of == QUANTITY_SILENCE)
		return !s->deal.place || !practice_silence(&s->practice, ret, err);
	if (q->of == QUANTITY_WHATIF)
		return whatif_measure(s, q->name, text, err);
	if (q->of == QUANTITY_OPTIONAL)
		return optional_measure(s, q->name, text, err);
	const struct played *p = stage_play(s, q->name, "", err);
	if (!p)
		return false;
	if ((s->deal.place || s->work) && p->verdict != DRILL_PASSED)
		err_set(err, E_STEP, _("the drill '%s' did not pass: %s"), q->name,
			p->failed.n ? p->failed.at[0] : p->reason);
	*ret = q->of == QUANTITY_OUTAGE ? p->outage_ms : p->redundant_ms;
	if (q->of == QUANTITY_TO)
		str_add(text, p->to);
	if (q->of == QUANTITY_SURVIVORS)
		str_add(text, p->fenced ? "one" : "both");
	if (q->of == QUANTITY_NONCE)
		str_add(text, p->anew ? "new" : "same");
	if (q->of == QUANTITY_REDUNDANT && *ret < 0)
		err_set(err, E_INPUT, _("the drill '%s' does not measure when redundancy is "
					"restored"),
			q->name);
	return !err->code;
}

void
stage_measured(struct stage *s, const char *drill, int64_t outage_ms)
{
	struct played **known, *p = NULL;
	vec_each(known, &s->played)
		if (!strcmp((*known)->drill, drill) && !*(*known)->fault)
			p = *known;
	p = p ? p : played_add(s, drill, "");
	p->outage_ms = outage_ms;
	p->verdict = DRILL_PASSED;
}
