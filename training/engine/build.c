/* Applies a trainee's settings to the simulated machines, and keeps what came of it. */
#include "training/engine/build.h"

#include <string.h>
#include "base/nls.h"
#include "training/engine/lesson.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"
#include "engine/run/lookback.h"

/* ---- conditions ---- */

static const char *
part_trimmed(char **rest, const char *separator)
{
	char *part = strsep(rest, separator);

	for (size_t n = strlen(part); n && part[n - 1] == ' ';)
		part[--n] = '\0';
	return part + strspn(part, " ");
}

static bool
condition_holds(const struct model *m, const char *condition, struct err *err)
{
	CLEANUP(freep) char *copy = xstrdup(condition);
	CLEAN_STR value = STR_INIT(1024);
	char *rest = copy;
	void *object;
	const struct field *f = work_setting(m, strsep(&rest, " "), &object);
	const char *sign = strsep(&rest, " ");

	if (!f || !sign || !word_in("= != lacks", sign)) {
		err_set(err, E_INPUT, _("'%s' is not a condition on a setting"), condition);
		err_hint(err, _("Write it like this: lun(data).number != 2 | 3"));
		return false;
	}
	field_get(f, object, &value);
	if (!strcmp(sign, "lacks"))
		return rest && !word_in(str_text(&value), rest);
	bool equal = !rest && !value.len;

	while (rest)
		equal |= !strcasecmp(part_trimmed(&rest, "|"), str_text(&value));
	return equal == (*sign == '=');
}

/* A comma without a blank is part of a value, as in the name of an OU. */
bool
conditions_hold(const struct model *m, const char *conditions, struct err *err)
{
	const char *end = strstr(conditions, ", ");
	CLEANUP(freep) char *first =
		xstrndup(conditions, end ? (size_t)(end - conditions) : strlen(conditions));
	bool others = !end || conditions_hold(m, end + 2, err);

	return condition_holds(m, first, err) && others;
}

const struct exercise_trap *
build_traps(const struct stage *s, const struct model *m, struct str *faults)
{
	const struct exercise_trap *trap, *first = NULL;

	vec_each(trap, &s->ex->traps) {
		CLEAN_STR when = STR_INIT(4096);

		stage_text(s, trap->when, &when);
		if (!conditions_hold(m, str_text(&when), &(struct err){ 0 }))
			continue;
		first = first ? first : trap;
		for (size_t i = 0; i < trap->says.n; i++) {
			str_add(faults, "\nsays ");
			stage_text(s, trap->says.at[i].text, faults);
		}
		if (trap->foreign.text)
			str_addf(faults, "\nforeign %s", trap->foreign.text);
	}
	return first;
}

bool
build_is_blank(const struct stage *s, size_t edit)
{
	return s->ex->blank && edit < 64 && word_in(s->ex->blank, s->ex->edits.at[edit]) &&
	       !(s->work->build.filled >> edit & 1);
}

/* ---- one run ---- */

struct attempt {
	struct stage *s;
	const char *name;
	struct view *view;
};

static void
question_answer(void *attempt, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	struct attempt *a = attempt;
	struct build *b = &a->s->work->build;

	if (question->type == ASK_NAME && strcmp(question->expect, a->name) != 0) {
		str_put(b->wants_name, sizeof b->wants_name, question->expect);
		answer(ctx, NULL);
		return;
	}
	b->erased |= question->type == ASK_NAME;
	ask_yes(NULL, question, answer, ctx);
}

static const struct chapter *
panel_chapter(const struct stage *s)
{
	return catalog_chapter(s->ws.catalog, exercise_chapter(s->ex));
}

/* The steps that the exercise begins with have the trainee's values, except for the quorum. */
static int
machines_enter(struct stage *s, const char *faults, struct err *err)
{
	const struct selection steps = { .through = s->ex->start ? s->ex->panel : NULL,
					 .with_earlier = s->ex->start != NULL };
	const struct quorum wanted = s->ws.model.quorum;

	if (workspace_plan(&s->ws, &steps, note_keep_first, err))
		return err->code;
	s->ws.model.quorum = s->work->build.quorum;
	stage_enter(s, faults, err);
	s->ws.model.quorum = wanted;
	return err->code;
}

/* A trap fails the check after the job, whereas on a machine the job itself would fail. Only the
 * reason is true of both. */
static void
errors_drop(struct plan *plan)
{
	struct task **t;

	vec_each(t, &plan->tasks)
		if ((*t)->reason)
			(*t)->err = (struct err){ 0 };
}

/* The simulation has one reason for each step, which fits only a task that was tried. */
static void
reasons_drop(void *plan, const struct event *e)
{
	struct task **t;

	if (e->type != EV_RUN_END || run_mode(e->run) != MODE_CHECK)
		return;
	vec_each(t, &((struct plan *)plan)->tasks)
		if ((*t)->state == TASK_TODO) {
			free((*t)->reason);
			(*t)->reason = xstrdup(_("not applied yet"));
		}
}

/* Only the cluster itself knows its votes. */
static void
panel_take(const struct attempt *a)
{
	struct stage *s = a->s;
	struct build *b = &s->work->build;
	struct status *status = NULL;

	if (!strcmp(exercise_chapter(s->ex), "cluster") && (b->succeeded || !s->ex->start))
		status = work_status(s);
	panel_fill(&b->panel, a->view, status, panel_chapter(s));
	if (status)
		status_free(status);
}

static void
result_add(struct str *out, const struct run *r)
{
	struct task *const *t;

	if (run_fatal_error(r)) {
		str_addf(out, "%s.", run_fatal_error(r)->what);
		return;
	}
	vec_each(t, &run_plan(r)->tasks) {
		CLEAN_STR call = STR_INIT(1024);

		if (view_task_word(*t) < VIEW_TODO)
			continue;
		task_call(*t, &call);
		str_addf(out, _("The run stopped at \"%s\": %s."), str_text(&call),
			 view_reason(*t));
		return;
	}
	plan_changes_add(out, run_plan(r));
}

static void
attempt_run(struct attempt *a, enum run_mode mode)
{
	struct stage *s = a->s;
	struct build *b = &s->work->build;
	const struct asker asker = { .fn = question_answer, .front = a };
	const struct run_opts opts = { .mode = mode, .world = WORLD_SIMULATED };

	a->view = view_new(s->ws.loop, s->ws.plan);
	const struct sink sinks[] = {
		{ view_event, a->view }, { reasons_drop, s->ws.plan }, findings_sink(s),
	};
	struct run *r = run_new(s->ws.loop, s->ws.plan, s->ws.sv, &asker, &opts, sinks, 3);

	*b->wants_name = '\0';
	run_start(r, loop_leave, s->ws.loop);
	loop_run(s->ws.loop);
	b->succeeded = mode == MODE_APPLY && run_code(r) == EXIT_DONE;
	model_done(&b->applied);
	model_copy(&b->applied, &s->ws.model);
	errors_drop(s->ws.plan);
	panel_take(a);
	str_clear(&s->work->result);
	str_clear(&s->work->commands);
	if (mode == MODE_APPLY)
		result_add(&s->work->result, r);
	lesson_changes_add(s, run_values(r), &s->work->commands);
	run_free(r);
	view_free(a->view);
}

int
build_begin(struct stage *s, struct err *err)
{
	const struct lun *l;

	s->work->build.quorum = s->ws.model.quorum;
	if (!machines_enter(s, "", err))
		attempt_run(&(struct attempt){ .s = s, .name = "" }, MODE_CHECK);
	s->ws.sv->world_close();
	vec_each(l, &s->ws.model.luns) /* as "Quorum move" does */
		if (work_adds_lun(s, l) && l->use == LUN_QUORUM)
			str_put(s->ws.model.quorum.lun, sizeof s->ws.model.quorum.lun, l->name);
	return err->code;
}

void
build_follow_settings(struct stage *s)
{
	struct panel *shown = &s->work->build.panel, now = { 0 };

	if (!s->ws.plan)
		return;
	struct view *view = view_new(s->ws.loop, s->ws.plan);

	panel_fill(&now, view, NULL, panel_chapter(s));
	for (size_t i = 0; i < now.rows.n && i < shown->rows.n; i++) {
		struct panel_row *row = &shown->rows.at[i], *new = &now.rows.at[i];

		if (row->wanted && new->wanted && !strcmp(row->label, new->label)) {
			free(row->wanted);
			row->wanted = xstrdup(new->wanted);
		}
	}
	panel_done(&now);
	view_free(view);
}

int
build_apply(struct stage *s, const char *name, struct err *err)
{
	CLEAN_STR faults = STR_INIT(16 * 1024);
	const struct exercise_trap *trap = build_traps(s, &s->ws.model, &faults);

	for (size_t i = 0; i < s->ex->edits.n; i++) {
		CLEAN_STR id = STR_INIT(256);

		if (!build_is_blank(s, i))
			continue;
		stage_text(s, s->ex->edits.at[i], &id);
		err_set(err, E_INPUT, _("'%s' has no value yet"), str_text(&id));
		err_hint(err, _("Give it one: set %s VALUE"), str_text(&id));
		return E_INPUT;
	}
	if (!stage_validate(s)) {
		*err = s->invalid;
		s->invalid = (struct err){ 0 }; /* the goals are about the last run */
		return err->code;
	}
	if (!machines_enter(s, str_text(&faults), err))
		attempt_run(&(struct attempt){ .s = s, .name = name }, MODE_APPLY);
	s->ws.sv->world_close();
	s->work->build.trap = trap;
	s->work->build.changed = true;
	if (!err->code && trap) {
		str_add(&s->work->result, "\n\n");
		stage_text(s, said_text(&trap->say), &s->work->result);
	}
	return err->code;
}

static bool
is_done(const struct task *t)
{
	return t->state == TASK_OK || t->state == TASK_CHANGED || t->state == TASK_SKIPPED;
}

static bool
lacks_addition(const struct stage *s, const struct model *m)
{
	const struct lun *l;

	vec_each(l, &s->ws.model.luns) {
		const struct lun *added = model_lun(m, l->name);

		if (work_adds_lun(s, l) && (!added || added->state != PRESENT))
			return true;
	}
	return false;
}

void
build_observe(struct stage *s, const struct plan *plan, const struct model *m, bool applied,
	      struct str *erased)
{
	struct build *b = &s->work->build;
	CLEAN_STR faults = STR_INIT(16 * 1024);
	const struct exercise_trap *trap = build_traps(s, m, &faults);
	struct task *const *t;

	findings_take(s, plan);
	model_done(&b->applied);
	model_copy(&b->applied, m);
	b->succeeded = true;
	vec_each(t, &plan->tasks) {
		CLEANUP(freep) char *foreign = xasprintf("foreign %s", (*t)->key);

		if (!s->ex->start || (*t)->step->chapter->number <= panel_chapter(s)->number)
			b->succeeded &= is_done(*t);
		if (applied && (*t)->lun && (*t)->state == TASK_CHANGED &&
		    strstr(str_text(&faults), foreign))
			str_add(erased, (*t)->lun->name);
	}
	b->changed |= applied;
	b->erased |= erased->len > 0;
	if (applied)
		b->trap = trap;
	if (lacks_addition(s, m)) { /* the steps of the other LUNs prove nothing */
		findings_drop(s);
		b->succeeded = false;
	}
}

void
build_done(struct build *b)
{
	panel_done(&b->panel);
	model_done(&b->applied);
}
