/* Opens the wizard on the cluster of an exercise, and takes its runs, drills and buttons. */
#include "training/screens/wizard.h"

#include <string.h>
#include "base/nls.h"
#include "engine/plan/label.h"
#include "training/engine/goal.h"
#include "training/engine/work.h"
#include "training/screens/strip.h"
#include "tui/dialog.h"
#include "wizard/change.h"
#include "wizard/drills.h"

static void cluster_open(struct hosted *h, bool anew);

static void
error_show(struct hosted *h, const struct err *err)
{
	if (err->code && err->code != E_CANCELLED)
		wizard_message(&h->w, err->what, err->hint);
}

/* Drills have no goals, but need the whole cluster. */
bool
hosted_goals_are_reached(const struct hosted *h)
{
	const struct tutor *t = &h->t->tutor;
	struct task *const *task;

	if (t->ex->tool)
		return h->judged && goals_are_green(t->stage);
	vec_each(task, &h->w.ws.plan->tasks)
		if ((*task)->state == TASK_TODO || (*task)->state == TASK_FAILED)
			return false;
	return h->judged;
}

const struct exercise_ask *
hosted_ask(const struct hosted *h)
{
	const struct tutor *t = &h->t->tutor;

	for (size_t i = 0; hosted_goals_are_reached(h) && i < t->ex->asks.n; i++)
		if (tutor_awaits(t, i))
			return &t->ex->asks.at[i];
	return NULL;
}

/* ---- fields ---- */

/* A field is called by the key of its setting, and may add the name of its object: "size vm". */
static long
edit_of(const struct hosted *h, const char *id)
{
	const struct field *f;
	void *object;

	for (size_t i = 0; (f = work_field(h->t->tutor.stage, i, &object)); i++) {
		CLEANUP(freep) char *named =
			xasprintf("%s %s", f->key, section_title(f->section, object));

		if (!strcmp(id, f->key) || !strcmp(id, named))
			return (long)i;
	}
	return -1;
}

static enum host_field
field_judge(void *ctx, const char *id)
{
	const struct hosted *h = ctx;
	long edit = h->cluster.ahead ? -1 : edit_of(h, id);

	if (edit < 0)
		return HOST_LOCKED;
	const struct stage *s = h->t->tutor.stage;

	if (build_is_blank(s, (size_t)edit))
		return HOST_BLANK;
	return s->work->build.trap && s->work->build.trap->says.n ? HOST_WRONG : HOST_OPEN;
}

static void
field_stored(void *ctx, const char *id, const char *text)
{
	struct hosted *h = ctx;
	struct tutor *t = &h->t->tutor;
	long edit = edit_of(h, id);
	CLEAN_STR command = STR_INIT(1024);
	struct err err = { 0 };

	if (edit < 0)
		return;
	str_add(&command, "set ");
	stage_text(t->stage, t->ex->edits.at[edit], &command);
	str_addf(&command, " %s", text);
	if (tutor_do(t, str_text(&command), &err))
		app_say(h->t->app, ROLE_FAIL, "%s", err.what);
}

/* ---- answers ---- */

static void
answer_take(void *ctx, const char *typed)
{
	struct hosted *h = ctx;
	struct tutor *t = &h->t->tutor;
	const struct exercise_ask *a = &t->ex->asks.at[h->asked];
	CLEAN_STR text = STR_INIT(4096);
	struct err err = { 0 };
	struct judgement j;

	if (tutor_answer(t, a, typed, &err)) {
		app_say(h->t->app, ROLE_FAIL, "%s. %s", err.what, err.hint);
		return;
	}
	judge_answer(t->stage, a, t->progress.given, &j, &err);
	if (j.known)
		stage_text(t->stage, said_text(&j.known->say), &text);
	if (j.mark == ANSWER_RIGHT)
		app_say(h->t->app, ROLE_OK, "%s", _("That is right."));
	else
		wizard_message(&h->w, _("That is not right"), str_text(&text));
}

/* The tutorial's variant of a drill depends on the machines. */
static void
drill_begin(void *ctx, const char *typed)
{
	struct hosted *h = ctx;
	const char *name = h->t->tutor.ex->asks.at[h->asked].measure.name;
	CLEANUP(freep) char *id = xasprintf("drill/%.*s", (int)strcspn(name, ":"), name);
	const struct step *step = catalog_step(h->w.ws.catalog, id);
	struct drill_offers offers = { 0 };
	struct drill_args args = { 0 };

	drill_offers_fill(&h->w, &offers);
	for (size_t i = 0; i < offers.tutorial; i++)
		if (offers.at.at[i].step == step)
			str_put(args.variant, sizeof args.variant, offers.at.at[i].variant);
	drill_offers_done(&offers);
	if (strchr(name, ':'))
		str_put(args.variant, sizeof args.variant, strchr(name, ':') + 1);
	str_clear(&h->predicted);
	str_add(&h->predicted, typed);
	h->w.unattended = true;
	if (step && activity_begin(&h->w, step, &args))
		screen_drill(&h->w);
	else
		h->w.unattended = false;
}

/* The prediction is judged by the drill that the trainee has watched. */
static void
drill_ended(struct hosted *h, struct err *err)
{
	struct tutor *t = &h->t->tutor;
	const struct exercise_ask *a = &t->ex->asks.at[h->asked];
	CLEAN_STR given = STR_INIT(64), outage = STR_INIT(64);
	struct drill_view v;
	struct judgement j;

	drill_view(h->w.activity->drill, &v);
	str_clear(&h->measured);
	if (v.verdict != DRILL_PASSED) {
		str_add(&h->measured,
			_("The drill did not pass, so your prediction was not counted."));
		return;
	}
	if (tutor_measured(t, a, v.outage_ms, err) ||
	    tutor_answer(t, a, str_text(&h->predicted), err))
		return;
	judge_answer(t->stage, a, t->progress.given, &j, err);
	judge_words(t->stage, a, t->progress.given[h->asked], &given);
	duration_add(&outage, v.outage_ms);
	str_addf(&h->measured,
		 j.mark == ANSWER_RIGHT ? _("Well predicted: you said %s, and it took %s.")
					: _("You said %s, but it took %s."),
		 str_text(&given), str_text(&outage));
	if (j.known)
		str_addf(&h->measured, " %s", said_text(&j.known->say));
}

/* ---- buttons and keys ---- */

static void
ask_press(void *ctx)
{
	struct hosted *h = ctx;
	const struct exercise *ex = h->t->tutor.ex;

	h->asked = (size_t)(hosted_ask(h) - ex->asks.at);
	exercise_ask_open(h->t, h->asked, ex->tool ? answer_take : drill_begin, h);
}

static void
hint_press(void *ctx)
{
	struct hosted *h = ctx;
	struct err err = { 0 };

	h->note = NOTE_HINT;
	tutor_hint(&h->t->tutor, &err);
	error_show(h, &err);
}

static void
next_press(void *ctx)
{
	exercise_next_open(((struct hosted *)ctx)->t);
}

static void
restart_wanted(void *ctx, const struct dialog_answer *answer)
{
	struct hosted *h = ctx;
	struct tutor *t = &h->t->tutor;
	const struct exercise *ex = t->ex;
	struct err err = { 0 };

	if (!answer->yes)
		return;
	while (app_depth(h->t->app) > 1)
		app_pop(h->t->app); /* the list closes the wizard and the exercise */
	if (tutor_open(t, ex, &err) || tutor_reset(t, &err))
		error_show(h, &err);
	else
		cluster_open(h, true);
}

static void
restart_press(void *ctx)
{
	struct hosted *h = ctx;

	dialog_open(h->t->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM,
		.title = _("Start this exercise over?"),
		.text = h->cluster.world == WORLD_LAB
			? _("Your lab VMs become bare again. "
			    "Apply then repeats the earlier chapters.")
			: _("The cluster returns to the start of this chapter. "
			    "Your other results stay."),
		.go = _("Start over"),
		.harmless = h->cluster.world != WORLD_LAB,
		.done = restart_wanted,
		.ctx = h,
	});
}

/* All is applied, and yet a goal is missed: the machines have taken a wrong value. */
static bool
is_dead_end(const struct hosted *h)
{
	const struct tutor *t = &h->t->tutor;
	const struct build *b = t->ex->tool ? &t->stage->work->build : NULL;

	return b && h->judged && !h->w.running && (b->erased || (b->succeeded && b->changed));
}

static bool
button_find(void *ctx, bool right, struct host_button *ret)
{
	const struct hosted *h = ctx;
	const struct tutor *t = &h->t->tutor;
	const struct host_button next = { _("Next"), _("Enter opens the next exercise."),
					  next_press };
	bool reached = hosted_goals_are_reached(h);

	if (!right && (t->progress.shown || t->progress.solved) && (!reached || hosted_ask(h)))
		*ret = next;
	else if (!right && !t->ex->tool)
		*ret = (struct host_button){
			_("Hint"), _("Enter shows the next hint."), hint_press };
	else if (right && hosted_ask(h) && t->ex->tool)
		*ret = (struct host_button){
			_("Answer"), _("Type the number of your answer, or press Enter."),
			ask_press };
	else if (right && hosted_ask(h))
		*ret = (struct host_button){
			_("Predict"), _("Enter asks for your prediction, then runs the drill."),
			ask_press };
	else if (right && reached)
		*ret = next;
	else if (right && is_dead_end(h))
		*ret = (struct host_button){
			_("Start over"), _("This was applied, but it misses a goal."),
			restart_press };
	else
		return false;
	return true;
}

static void
solution_shown(void *ctx)
{
	((struct hosted *)ctx)->note = NOTE_SOLUTION;
}

static bool
key_take(void *ctx, const struct key *k)
{
	struct hosted *h = ctx;
	struct tutor *t = &h->t->tutor;
	const struct exercise_ask *a = hosted_ask(h);

	switch (k->action) {
	case ACTION_HINT:
		hint_press(h);
		return true;
	case ACTION_SOLUTION:
		exercise_solution_ask(h->t, solution_shown, h);
		return true;
	case ACTION_UNDO:
		if (!h->w.change && (!h->w.running || wizard_checking(&h->w)))
			restart_press(h);
		return true;
	case ACTION_NODE:
		if (a && a->takes == TAKES_CHOICE) {
			h->asked = (size_t)(a - t->ex->asks.at);
			answer_take(h, (char[]){ (char)k->code, '\0' });
		}
		return true;
	default:
		return false;
	}
}

static void
actions_add(void *ctx, struct action_set *set)
{
	(void)ctx;
	action_add(set, ACTION_HINT);
	action_add(set, ACTION_SOLUTION);
	action_add_as(set, ACTION_UNDO, _("Start over"));
	set->help_only[ACTION_HINT] = set->help_only[ACTION_SOLUTION] = set->editing;
	set->help_only[ACTION_UNDO] = set->editing;
	set->help_only[ACTION_BACK] = false;
	set->help_only[ACTION_RECHECK] = set->help_only[ACTION_MAP] = true;
}

/* ---- what the wizard reports ---- */

static const char *
title_get(void *ctx)
{
	struct hosted *h = ctx;

	str_clear(&h->title);
	task_strip_title(&h->t->tutor, &h->title);
	return str_text(&h->title);
}

static void
faults_add(void *ctx, const struct model *m, struct str *out)
{
	struct hosted *h = ctx;

	h->judged = false; /* the cluster is being opened again */
	build_traps(h->t->tutor.stage, m, out);
}

static void
run_ended(void *ctx, enum host_event event)
{
	struct hosted *h = ctx;
	struct tutor *t = &h->t->tutor;
	struct err err = { 0 };

	if (!h->open || (event == HOST_CHECKED && run_code(h->w.run) == EXIT_STOPPED))
		return;
	if (h->w.change && h->w.change->way_back) /* a correction takes its first try back */
		event = HOST_CHECKED;
	h->judged = true;
	if (event != HOST_CHECKED)
		h->note = NOTE_TRAP;
	if (event == HOST_DRILLED)
		drill_ended(h, &err);
	else
		tutor_observe(t, h->w.ws.plan, &h->w.ws.model, event == HOST_APPLIED, &err);
	if (!err.code)
		kept_cluster_note(&h->cluster, t, &err);
	error_show(h, &err);
}

/* ---- opening and closing ---- */

static void
cluster_open(struct hosted *h, bool anew)
{
	struct tutor *t = &h->t->tutor;
	struct err err = { 0 }, first = { 0 };

	app_say(h->t->app, ROLE_HINT, "%s", _("Preparing the cluster…"));
	app_show(h->t->app);
	h->host.page = t->ex->panel;
	h->note = t->progress.hints ? NOTE_HINT : NOTE_TRAP;
	str_clear(&h->measured);
	if (kept_cluster_open(&h->cluster, t, anew, &err) ||
	    wizard_open(&h->w, h->cluster.path, h->cluster.world, note_keep_first, &first, &err)) {
		kept_cluster_done(&h->cluster);
		tutor_close(t);
		exercise_badge(h->t);
		error_show(h, first.code ? &first : &err);
		return;
	}
	app_say(h->t->app, ROLE_HINT, "%s", "");
	t->hosted = h->open = true;
	screen_chapters(&h->w);
	wizard_check(&h->w);
}

static void
displacing_answered(void *ctx, const struct dialog_answer *answer)
{
	struct hosted *h = ctx;
	struct err err = { 0 };

	if (answer->yes && !tutor_open(&h->t->tutor, h->waiting, &err))
		cluster_open(h, false);
	error_show(h, &err);
}

/* An account has one set of lab VMs. The list closes the exercise when a dialog above it ends. */
void
hosted_open(struct hosted *h)
{
	struct tutor *t = &h->t->tutor;
	const struct exercise *lost = tutor_builds_in_lab(t) ? tutor_displaces(t) : NULL;

	if (!lost) {
		cluster_open(h, false);
		return;
	}
	CLEANUP(freep) char *text = xasprintf(
		_("Your work on the machines in “%s” will be lost."), said_text(&lost->title));

	h->waiting = t->ex;
	dialog_open(h->t->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM, .title = _("Reset the machines?"), .text = text,
		.done = displacing_answered, .ctx = h,
	});
}

void
hosted_close(struct hosted *h)
{
	if (!h->open)
		return;
	h->open = false;
	question_cancel(&h->w);
	wizard_abort(&h->w);
	change_drop(&h->w);
	wizard_close(&h->w);
	kept_cluster_done(&h->cluster);
}

void
hosted_init(struct hosted *h, struct exercise_session *t, const struct exercise_setup *setup)
{
	const struct wizard_setup wizard = {
		.sv = setup->sv, .term = setup->term, .host = &h->host, .speed = setup->speed,
		.shot = setup->shot,
	};

	*h = (struct hosted){
		.t = t,
		.host = {
			.ctx = h, .title = title_get, .paint = hosted_paint, .key = key_take,
			.actions = actions_add, .field = field_judge, .stored = field_stored,
			.button = button_find, .faults = faults_add, .over = run_ended,
		},
	};
	h->predicted = h->measured = h->title = STR_INIT(4096);
	h->app = wizard_init(&h->w, &wizard, t->loop);
}

void
hosted_done(struct hosted *h)
{
	wizard_forget(&h->w);
	wizard_done(&h->w);
	str_done(&h->predicted);
	str_done(&h->measured);
	str_done(&h->title);
}
