/* The list of exercises, and the program around it. */
#include "training/screens/screens.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/run/run.h"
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
		if (course_heading(&s->t->course, before, *ex))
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
		str_add(out, column ? "" : course_part(s->rows.at[row + 1]));
		return;
	}
	progress_read(&s->t->tutor.book, ex, tutor_examines(&s->t->tutor), &p);
	/* A number is only a name. At the left, it would suggest another order. */
	bool leads = !s->t->course.by_subject;
	switch (column) {
	case 0:
		if (ex->number && leads)
			str_addf(out, "%2d", ex->number);
		break;
	case 4:
		if (ex->number && !leads)
			str_addf(out, _("no. %d"), ex->number);
		*role = ROLE_DIM;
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
		progress_words(&p, out);
		if (!p.began && !(ex->places & 1u << PLACE_SIMULATED))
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
	{ .min = 2 },
	{ .min = 24, .shrink = 1 },
	{ .min = 9, .shrink = 3 },
	{ .min = 7, .shrink = 4 },
	{ .min = 6, .shrink = 5 },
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
	if (((struct catalogue *)screen)->t->course.by_subject)
		return _("Do them from top to bottom. Tab sorts them by number.");
	return _("The exercises never touch anybody else's machines.");
}

static void
catalogue_paint(struct screen *screen, const struct area *a)
{
	struct catalogue *s = (struct catalogue *)screen;
	struct area list = area_rows(a, exercise_has_sandbox(s->t), -1);
	if (exercise_has_sandbox(s->t))
		paint_clip(a, 0, 0, a->w, ROLE_ACCENT,
			   _("Start here: the key 0 opens the sandbox, a cluster to break as you like."),
			   CLIP_END);
	list_paint(&s->list, &list, true);
}

static void
catalogue_open(struct catalogue *s)
{
	struct err err = { 0 };
	long row = list_focus(&s->list);
	if (row < 0 || !exercise_is_open(s->t, s->rows.at[row]))
		return;
	if (tutor_open(&s->t->tutor, s->rows.at[row], &err))
		app_say(s->t->app, ROLE_FAIL, "%s", err.what);
	else
		screen_exercise(s->t);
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
	if (k->action == ACTION_TAB) {
		course_sort(&s->t->course, !s->t->course.by_subject);
		rows_fill(s);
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
		action_add_as(set, ACTION_NODE_ALL, _("Sandbox"));
	action_add_as(set, ACTION_ENTER, _("Open"));
	action_add_as(set, ACTION_TAB, _("Sort"));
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
	tutor_leave(&s->t->tutor);
	exercise_badge(s->t);
	rows_fill(s);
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
	if (tutor_examines(&t->tutor))
		s->clock = loop_timer_add(t->loop, CLOCK_MS, clock_ticks, s);
}

/* ---- the program ---- */

/* The wizard's keys, and what would write a file or give a shell back, do nothing here. */
static bool
exercise_action(void *ctx, const struct key *k)
{
	struct exercise_session *t = ctx;
	if (k->action == ACTION_GUIDE && !app_top(t->app)->ops->size)
		return reference_key(t, k);
	if (k->action != ACTION_SUSPEND && k->action != ACTION_SAVE_SCREEN &&
	    k->action != ACTION_CHAPTERS && k->action != ACTION_LOG)
		return false;
	app_say(t->app, ROLE_HINT, "%s", _("This key does nothing during exercises."));
	return true;
}

static bool
condition_holds(void *ctx, const char *condition)
{
	(void)ctx;
	(void)condition;
	return true;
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
	catalogue_show(t, went_back);
	if (script)
		code = script_play(t, script);
	else
		loop_run(t->loop);
	t->app = app_free(t->app);
	return code;
}

int
exercise_main(const struct exercise_setup *setup, bool *went_back)
{
	struct exercise_session t = { .loop = loop_new() };
	struct err err = { 0 };
	const struct shot_setup script = { .conditions = (const char *const[]){ NULL },
					   .holds = condition_holds,
					   .out = stdout };
	struct shot *s = setup->shot ? shot_read(setup->shot, &script, &err) : NULL;
	int code = EXIT_INPUT;
	if (s) {
		loop_clock_virtual(t.loop, 0);
		wall_follow(t.loop, FIRST_DAY_S);
	}
	if (err.code)
		exercise_error_print(&err);
	else if (!(code = exercise_session_begin(&t, setup)))
		code = course_run(&t, setup, s, went_back);
	exercise_session_end(&t);
	wall_follow(NULL, 0);
	shot_free(s);
	loop_free(t.loop);
	return code;
}
