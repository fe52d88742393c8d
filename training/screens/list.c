/* The list of exercises, and the program around it. */
#include "training/screens/screens.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/run/run.h"
#include "training/screens/wizard.h"
#include "tui/dialog.h"
#include "tui/list.h"
#include "tui/shot.h"

enum {
	FIRST_DAY_S = 1768467600, /* of a script of keys: 15 January 2026, 9 o'clock */
	CLOCK_MS = 30 * 1000,
};

void
exercise_badge(struct exercise_session *t)
{
	static const char *const badges[] = { N_("SIMULATED"), N_("LAB"), N_("MODEL") };
	app_chrome(t->app)->badges[0] = _(badges[t->tutor.stage ? t->tutor.stage->deal.place : PLACE_SIMULATED]);
}

/* ---- the list ---- */

struct catalogue {
	struct screen screen;
	struct exercise_session *t;
	struct list list;
	VEC(const struct exercise *) rows; /* NULL: the heading of the next row's part */
	bool *went_back; /* NULL: no screen came before the list */
	uint64_t clock;
	struct str title;
};

static void
rows_fill(struct catalogue *s)
{
	struct exercise **ex;
	s->rows.n = 0;
	vec_each(ex, &s->t->course.all) {
		const struct exercise *before = s->rows.n ? s->rows.at[s->rows.n - 1] : NULL;
		if (!exercise_is_open(s->t, *ex))
			continue;
		if (!before || before->part != (*ex)->part)
			vec_push(&s->rows, NULL);
		vec_push(&s->rows, *ex);
	}
}

static bool
row_is_heading(void *ctx, size_t row)
{
	return !((struct catalogue *)ctx)->rows.at[row];
}

static size_t
row_count(void *ctx)
{
	return ((struct catalogue *)ctx)->rows.n;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct catalogue *s = ctx;
	const struct exercise *ex = s->rows.at[row];
	struct progress p;
	if (!ex) {
		if (!column)
			course_part_add(s->rows.at[row + 1], out);
		return;
	}
	progress_read(&s->t->tutor.book, ex, tutor_examines(&s->t->tutor), &p);
	switch (column) {
	case 0:
		exercise_number_add(ex, out);
		break;
	case 1:
		str_add(out, said_text(&ex->title));
		break;
	case 2:
		str_add(out, _(exercise_kind_words[ex->kind]));
		*role = ROLE_DIM;
		break;
	case 3:
		str_addf(out, _("%3d min"), ex->minutes);
		*role = ROLE_DIM;
		break;
	default:
		if (p.began)
			str_add(out, progress_state(&p));
		else if (!(ex->places & 1u << PLACE_SIMULATED))
			str_add(out, _("needs lab VMs"));
		*role = progress_earned(&p) ? ROLE_OK : p.began ? ROLE_TEXT : ROLE_DIM;
	}
}

static void
row_name(void *ctx, size_t row, struct str *out)
{
	str_add(out, ((struct catalogue *)ctx)->rows.at[row]->id);
}

static const struct list_ops rows = {
	.count = row_count, .cell = row_cell, .is_heading = row_is_heading, .name = row_name,
};
static const struct list_column columns[] = {
	{ .min = 4 },
	{ .min = 24, .shrink = 1 },
	{ .min = 9, .shrink = 3 },
	{ .min = 7, .shrink = 4 },
	{ .min = 10, .shrink = 2 },
};

static const char *
catalogue_title(struct screen *screen)
{
	struct catalogue *s = (struct catalogue *)screen;
	str_clear(&s->title);
	exercise_exam_add(s->t, &s->title);
	return s->title.len ? str_text(&s->title) : _("Exercises");
}

static const char *
catalogue_hint(struct screen *screen)
{
	if (exercise_has_sandbox(((struct catalogue *)screen)->t))
		return _("Do them from top to bottom. 0 opens a cluster to break as you like.");
	return _("The exercises never touch anybody else's machines.");
}

static void
catalogue_paint(struct screen *screen, const struct area *a)
{
	struct catalogue *s = (struct catalogue *)screen;
	struct area in = paint_box(a, ROLE_BORDER, _("Exercises"));
	struct area list = area_cols(&in, 1, in.w - 1);
	CLEAN_STR total = STR_INIT(128);
	size_t solved = 0, all = 0;

	for (size_t i = 0; i < s->rows.n; i++) {
		struct progress p;

		if (!s->rows.at[i])
			continue;
		progress_read(&s->t->tutor.book, s->rows.at[i], false, &p);
		solved += p.solved > 0;
		all++;
	}
	str_addf(&total, _("%zu of %zu solved"), solved, all);
	if (exercise_has_sandbox(s->t))
		paint_label_right(a, 0, ROLE_DIM, str_text(&total));
	screen->framed = true;
	list_paint(&s->list, &list, true);
}

static void
exercise_open(struct exercise_session *t, const struct exercise *ex)
{
	struct err err = { 0 };
	if (tutor_open(&t->tutor, ex, &err))
		app_say(t->app, ROLE_FAIL, "%s", err.what);
	else if (ex->panel)
		hosted_open(t->hosted);
	else
		screen_exercise(t);
}

void
exercise_next_open(struct exercise_session *t)
{
	const struct exercise *next = tutor_next(&t->tutor);
	while (app_depth(t->app) > 1)
		app_pop(t->app); /* the list closes this exercise */
	if (next)
		exercise_open(t, next);
}

static void
catalogue_open(struct catalogue *s)
{
	long row = list_focus(&s->list);
	if (row >= 0 && exercise_is_open(s->t, s->rows.at[row]))
		exercise_open(s->t, s->rows.at[row]);
}

static bool
catalogue_key(struct screen *screen, const struct key *k)
{
	struct catalogue *s = (struct catalogue *)screen;
	if (list_key(&s->list, k))
		return true;
	if (s->went_back && (k->action == ACTION_BACK || k->action == ACTION_CANCEL)) {
		*s->went_back = true;
		app_stop(s->t->app);
		return true;
	}
	if (k->action == ACTION_NODE_ALL && exercise_has_sandbox(s->t)) {
		screen_sandbox(s->t);
		return true;
	}
	if (k->action != ACTION_ENTER)
		return false;
	catalogue_open(s);
	return true;
}

static void
catalogue_actions(struct screen *screen, struct action_set *set)
{
	if (exercise_has_sandbox(((struct catalogue *)screen)->t))
		action_lead(set, ACTION_NODE_ALL, _("Sandbox"));
	action_add_as(set, ACTION_ENTER, _("Open"));
	action_add(set, ACTION_FIND);
	if (((struct catalogue *)screen)->went_back)
		action_add(set, ACTION_BACK);
}

static bool
catalogue_editing(struct screen *screen)
{
	return list_editing(&((struct catalogue *)screen)->list);
}

static void
catalogue_shown(struct screen *screen)
{
	struct catalogue *s = (struct catalogue *)screen;
	const struct exercise *left = s->t->tutor.ex;
	hosted_close(s->t->hosted);
	tutor_leave(&s->t->tutor);
	exercise_badge(s->t);
	rows_fill(s);
	for (size_t i = 0; left && i < s->rows.n; i++)
		if (s->rows.at[i] == left)
			list_set_focus(&s->list, i);
}

static void
catalogue_close(struct screen *screen)
{
	struct catalogue *s = (struct catalogue *)screen;
	loop_timer_del(s->t->loop, s->clock);
	list_done(&s->list);
	vec_free(&s->rows);
	str_done(&s->title);
	free(s);
}

static const struct screen_ops catalogue_ops = {
	.title = catalogue_title,
	.hint = catalogue_hint,
	.paint = catalogue_paint,
	.key = catalogue_key,
	.actions = catalogue_actions,
	.editing = catalogue_editing,
	.shown = catalogue_shown,
	.close = catalogue_close,
};

/* Only an exam has a clock that is to be seen. */
static void
clock_ticks(void *ctx)
{
	struct catalogue *s = ctx;
	s->clock = 0;
	rows_fill(s);
	app_refresh(s->t->app);
	if (tutor_examines(&s->t->tutor))
		s->clock = loop_timer_add(s->t->loop, CLOCK_MS, clock_ticks, s);
}

/* On the exercise of the last visit, or on the next one if that is done. */
static void
focus_resume(struct catalogue *s)
{
	const struct logbook *b = &s->t->tutor.book;
	const char *last = b->events.n ? b->events.at[b->events.n - 1].exercise : "";
	bool found = false;

	for (size_t i = 0; i < s->rows.n && !tutor_examines(&s->t->tutor); i++) {
		struct progress p;

		if (!s->rows.at[i] || !(found |= !strcmp(s->rows.at[i]->id, last)))
			continue;
		progress_read(b, s->rows.at[i], false, &p);
		list_set_focus(&s->list, i);
		if (!p.solved && !p.shown)
			return;
	}
}

static void
catalogue_show(struct exercise_session *t, bool *went_back)
{
	struct catalogue *s = xcalloc(1, sizeof *s);
	s->screen.ops = &catalogue_ops;
	s->t = t;
	s->went_back = went_back;
	s->title = STR_INIT(256);
	list_init(&s->list, &rows, s, columns, sizeof columns / sizeof *columns);
	s->list.empty = _("There are no exercises here.");
	app_push(t->app, &s->screen);
	focus_resume(s);
	if (tutor_examines(&t->tutor))
		s->clock = loop_timer_add(t->loop, CLOCK_MS, clock_ticks, s);
}

/* ---- the program ---- */

/* The wizard's keys, and what would write a file or give a shell back, do nothing here. */
static bool
exercise_action(void *ctx, const struct key *k)
{
	struct exercise_session *t = ctx;
	if (k->action == ACTION_GUIDE)
		return app_top(t->app)->ops->size || reference_key(t, k);
	if (t->hosted->open)
		return t->hosted->app.action(&t->hosted->w, k);
	if (k->action != ACTION_SUSPEND && k->action != ACTION_SAVE_SCREEN &&
	    k->action != ACTION_CHAPTERS && k->action != ACTION_LOG)
		return false;
	app_say(t->app, ROLE_HINT, "%s", _("This key does nothing during exercises."));
	return true;
}

static bool
exercise_allows(void *ctx, enum action action)
{
	const struct hosted *h = ((struct exercise_session *)ctx)->hosted;
	return !h->open || wizard_host_allows(&h->w, action);
}

static bool
exercise_may_quit(void *ctx)
{
	struct hosted *h = ((struct exercise_session *)ctx)->hosted;
	return !h->open || h->app.may_quit(&h->w);
}

static bool
exercise_ending(void *ctx, int signo)
{
	struct hosted *h = ((struct exercise_session *)ctx)->hosted;
	return !h->open || h->app.ending(&h->w, signo);
}

static bool
condition_holds(void *ctx, const char *condition)
{
	return wizard_script_holds(&((struct exercise_session *)ctx)->hosted->w, condition);
}

static int
script_play(struct exercise_session *t, struct shot *script)
{
	struct err err = { 0 };
	if (!shot_play(script, t->app, &err))
		return EXIT_DONE;
	exercise_error_print(&err);
	return EXIT_FAILED;
}

static void
progress_show(void *ctx, const char *text, bool stopped)
{
	const struct exercise_session *t = ctx;
	if (!t->app)
		return;
	app_say(t->app, ROLE_HINT, stopped ? "%s" : _("%s  Ctrl-C stops."), text);
	app_show(t->app);
}

static int
course_run(struct exercise_session *t, const struct exercise_setup *setup, struct shot *script,
	   bool *went_back)
{
	struct err err = { 0 };
	struct app_setup app = {
		.term = setup->term,
		.chrome = { .program = "bascule", .badges = { _("SIMULATED") } },
		.may_quit = exercise_may_quit,
		.ending = exercise_ending,
		.allows = exercise_allows,
		.action = exercise_action,
		.short_help = true,
		.ctx = t,
	};
	int code = EXIT_DONE;
	if (script)
		shot_size(script, &app.term);
	t->app = app_new(t->loop, &app, &err);
	if (!t->app) {
		exercise_error_print(&err);
		return EXIT_FAILED;
	}
	t->tutor.venue.waiting = (struct waiting){ .say = progress_show, .ctx = t, .raw = !script };
	t->hosted->w.app = t->app;
	catalogue_show(t, went_back);
	if (script)
		code = script_play(t, script);
	else
		loop_run(t->loop);
	while (app_depth(t->app) > 1)
		app_pop(t->app);
	t->app = app_free(t->app);
	return code;
}

int
exercise_main(const struct exercise_setup *setup, bool *went_back)
{
	struct hosted hosted;
	struct exercise_session t = { .loop = loop_new(), .hosted = &hosted };
	struct err err = { 0 };
	const struct shot_setup script = { .conditions = wizard_script_conditions,
					   .holds = condition_holds, .ctx = &t, .out = stdout };
	struct shot *s = setup->shot ? shot_read(setup->shot, &script, &err) : NULL;
	int code = EXIT_INPUT;
	hosted_init(&hosted, &t, setup);
	if (s) {
		loop_clock_virtual(t.loop, 0);
		wall_follow(t.loop, FIRST_DAY_S);
	}
	if (err.code)
		exercise_error_print(&err);
	else if (!(code = exercise_session_begin(&t, setup)))
		code = course_run(&t, setup, s, went_back);
	hosted_done(&hosted);
	exercise_session_end(&t);
	wall_follow(NULL, 0);
	shot_free(s);
	loop_free(t.loop);
	return code;
}
