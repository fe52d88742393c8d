/* Runs the steps of an exercise's cluster, and keeps what their checks say. */
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"
#include "engine/plan/label.h"

bool
stage_starts_at_panel(const struct stage *s)
{
	return s->ex->start && !strcmp(s->ex->start, START_AT_PANEL);
}

bool
stage_begins_with(const struct stage *s, const struct step *step)
{
	struct step *const *at;
	if (!s->ex->start)
		return true;
	if (stage_starts_at_panel(s))
		return step->chapter->number <
		       catalog_chapter(s->ws.catalog, exercise_chapter(s->ex))->number;
	vec_each(at, &s->ws.catalog->steps) {
		if (*at == step)
			return true;
		if (!strcmp((*at)->id, s->ex->start))
			return false;
	}
	return false;
}

static void
stage_faults(const struct stage *s, struct str *out)
{
	const struct exercise_fault *f;
	vec_each(f, &s->ex->faults) {
		str_add(out, "says ");
		stage_text(s, f->text, out);
		str_addc(out, '\n');
	}
}

/* The machines, with everything done that the exercise begins with. */
int
stage_enter(struct stage *s, const char *faults, struct err *err)
{
	VEC(struct task *) held = { 0 };
	struct task **t;
	vec_each(t, &s->ws.plan->tasks)
		if (stage_begins_with(s, (*t)->step) && !work_adds_lun(s, (*t)->lun))
			vec_push(&held, *t);
	CLEANUP(freep) char *spoilt = xasprintf("%s\nresiliency %u", faults, s->ex->resiliency_s);
	const struct world_setup setup = {
		.world = s->ws.world, .spoilt = spoilt, .held = held.at, .nheld = held.n
	};
	int code = s->ws.sv->world_open(s->ws.loop, &s->ws.model, &setup, err);
	vec_free(&held);
	return code;
}

int
stage_wait(struct stage *s, loop_fn stop, void *ctx, struct err *err)
{
	if (s->deal.place)
		return practice_wait(&s->practice, stop, ctx, err);
	loop_run(s->ws.loop);
	return 0;
}

/* Pinned, so that they can be saved. */
static void
value_keep(void *values, const char *key, const char *text)
{
	if (*text && !strchr(text, '\n'))
		values_pin(values, key, text, NULL);
}

static void
run_leave(void *run)
{
	run_abort(run);
}

int
stage_run(struct stage *s, enum run_mode mode, const char *faults, const struct sink *sink, struct err *err)
{
	const struct asker asker = { .fn = ask_yes };
	const struct run_opts opts = { .mode = mode, .world = s->ws.world, .pins_path = s->pins };
	int code = stage_enter(s, faults, err);
	if (s->pins)
		unlink(s->pins); /* a trainee may make a LUN anew */
	if (!code) {
		struct run *r = run_new(s->ws.loop, s->ws.plan, s->ws.sv, &asker, &opts, sink, 1);
		run_start(r, loop_leave, s->ws.loop);
		code = stage_wait(s, run_leave, r, err) ? err->code : run_code(r);
		values_free(s->now);
		s->now = values_new();
		values_each(run_values(r), value_keep, s->now);
		run_free(r);
	}
	s->ws.sv->world_close();
	return code;
}

/* ---- findings, one for each task ---- */

void
findings_drop(struct stage *s)
{
	struct finding *f;
	vec_each(f, &s->findings) {
		free(f->title);
		free(f->node);
		free(f->reason);
	}
	s->findings.n = 0;
}

static void
finding_fill(struct finding *f, const struct task *t)
{
	CLEAN_STR title = STR_INIT(512);
	CLEAN_STR where = STR_INIT(256);
	task_title(&title, t);
	if (t->step->on == ON_ANY) /* whichever member answered: in the story it may be off */
		str_add(&where, _("the cluster"));
	else
		task_places(t, &where);
	f->title = xstrdup(str_text(&title));
	f->node = xstrdup(str_text(&where));
	if (f->reason) /* the nodes differ */
		return;
	f->reason = xstrdup(t->reason ? t->reason : t->err.code ? t->err.what : "");
	f->holds = t->state == TASK_OK || t->state == TASK_CHANGED;
}

static void
finding_event(void *ctx, const struct event *e)
{
	struct stage *s = ctx;
	bool differs = e->type == EV_WARN && !strcmp(e->name, "differs") && !s->findings.at[e->task->index].reason;
	if (e->type == EV_ERROR && e->node)
		str_put(s->silent, sizeof s->silent, e->node->name);
	if (differs)
		s->findings.at[e->task->index].reason = xstrdup(e->text);
	if (differs || e->type == EV_REASON)
		str_put(s->findings.at[e->task->index].message, sizeof s->findings.at->message, e->name);
	for (size_t i = 0; e->type == EV_RUN_END && i < s->findings.n; i++)
		finding_fill(&s->findings.at[i], s->ws.plan->tasks.at[i]);
}

void
findings_take(struct stage *s, const struct plan *plan)
{
	struct task *const *t;
	findings_drop(s);
	vec_each(t, &plan->tasks) {
		struct finding f = { .step = catalog_step(s->ws.catalog, (*t)->step->id) };
		finding_fill(&f, *t);
		vec_push(&s->findings, f);
	}
}

struct sink
findings_sink(struct stage *s)
{
	struct task **t;
	findings_drop(s);
	*s->silent = '\0';
	vec_each(t, &s->ws.plan->tasks)
		vec_push(&s->findings, ((struct finding){ .step = (*t)->step }));
	return (struct sink){ finding_event, s };
}

int
stage_check(struct stage *s, bool mended, struct err *err)
{
	CLEAN_STR faults = STR_INIT(64 * 1024);
	struct task **t;
	if (!mended)
		stage_faults(s, &faults);
	const struct sink sink = findings_sink(s);
	vec_each(t, &s->ws.plan->tasks) {
		(*t)->state = TASK_PENDING;
		(*t)->err = (struct err){ 0 };
		(*t)->by_hand = true;
	}
	if (stage_run(s, MODE_CHECK, str_text(&faults), &sink, err) < 0) {
		findings_drop(s);
		return err->code;
	}
	if (!s->before) {
		s->before = values_new();
		values_each(s->now, value_keep, s->before);
	}
	return 0;
}
