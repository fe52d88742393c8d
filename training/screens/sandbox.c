/* The sandbox on the screen: the map, a switch for each part, and what the cluster does. */
#include "training/screens/screens.h"

#include "base/nls.h"
#include "training/engine/work.h"
#include "tui/glyph.h"

enum { SECOND_MS = 200 }; /* five times as fast as real time */

struct sandscreen {
	struct screen screen;
	struct exercise_session *t;
	struct sandbox own, *b; /* b is `own`, or that of the open exercise */
	int part;
	int pending; /* seconds until nothing changes any more; then the clock stands still */
	int waited;  /* seconds that the exercise has not been told of yet */
	bool paused;
	uint64_t timer;
};

static bool
in_exercise(const struct sandscreen *s)
{
	return s->b != &s->own;
}

/* ---- time ---- */

static void
second_pass(struct sandscreen *s)
{
	if (in_exercise(s))
		work_tick(s->t->tutor.stage->work);
	else
		sandbox_tick(s->b);
	s->pending -= s->pending > 0;
	s->waited++;
}

static void
waited_tell(struct sandscreen *s)
{
	struct err err = { 0 };
	if (in_exercise(s) && s->waited && tutor_waited(&s->t->tutor, s->waited, &err))
		app_say(s->t->app, ROLE_FAIL, "%s", err.what);
	s->waited = 0;
}

static void clock_ticks(void *ctx);

/* Downtime is counted for as long as it lasts, up to an hour. */
static void
clock_set(struct sandscreen *s)
{
	bool runs = s->pending || (!scene_answers(&s->b->scene) && s->waited < SANDBOX_WAIT_MAX);
	loop_timer_del(s->t->loop, s->timer);
	s->timer = runs && !s->paused ? loop_timer_add(s->t->loop, SECOND_MS, clock_ticks, s) : 0;
	app_refresh(s->t->app);
}

static void
clock_ticks(void *ctx)
{
	struct sandscreen *s = ctx;
	bool last = s->pending == 1;
	s->timer = 0;
	second_pass(s);
	if (last)
		waited_tell(s);
	clock_set(s);
}

/* ---- keys ---- */

static void
part_switch(struct sandscreen *s)
{
	CLEAN_STR command = STR_INIT(WORK_COMMAND_MAX);
	struct err err = { 0 };
	waited_tell(s);
	str_add(&command, sandbox_has_failed(s->b, s->part) ? "repair " : "fail ");
	sandbox_part_id(s->b, s->part, &command);
	if (in_exercise(s) ? tutor_do(&s->t->tutor, str_text(&command), &err)
			   : work_sandbox_do(s->b, str_text(&command), NULL, &err))
		app_say(s->t->app, ROLE_FAIL, "%s", err.what);
	s->pending = sandbox_pending(s->b);
}

static void
start_over(struct sandscreen *s)
{
	struct sandbox fresh;
	if (in_exercise(s) || exercise_sandbox_open(s->t, &fresh, &(struct err){ 0 }))
		return;
	sandbox_done(&s->own);
	s->own = fresh;
	s->pending = s->waited = 0;
}

static void
focus_move(struct sandscreen *s, int by)
{
	if (s->part + by >= 0 && s->part + by <= SANDBOX_PARTS)
		s->part = s->part + by - (s->part + by == SANDBOX_PARTS);
}

static bool
sandbox_key(struct screen *screen, const struct key *k)
{
	struct sandscreen *s = (struct sandscreen *)screen;
	switch (k->action) {
	case ACTION_UP: focus_move(s, -1); return true;
	case ACTION_DOWN: focus_move(s, 1); return true;
	case ACTION_LEFT: focus_move(s, -FAILURE__COUNT); return true;
	case ACTION_RIGHT: focus_move(s, FAILURE__COUNT); return true;
	case ACTION_ENTER: case ACTION_MARK: part_switch(s); break;
	case ACTION_FOLLOW: s->paused = !s->paused; break;
	case ACTION_UNDO: start_over(s); break;
	case ACTION_SKIP:
		while (s->pending)
			second_pass(s);
		waited_tell(s);
		break;
	default: return reference_key(s->t, k);
	}
	clock_set(s);
	return true;
}

static void
sandbox_actions(struct screen *screen, struct action_set *set)
{
	const struct sandscreen *s = (struct sandscreen *)screen;
	action_add_as(set, ACTION_SKIP, _("Go to the end"));
	action_add_as(set, ACTION_FOLLOW, s->paused ? _("Continue") : _("Pause"));
	if (!in_exercise(s))
		action_add_as(set, ACTION_UNDO, _("Start over"));
	action_add_as(set, ACTION_GUIDE, _("Glossary"));
	action_add(set, ACTION_BACK);
}

/* ---- the screen ---- */

static const char *
sandscreen_title(struct screen *screen)
{
	return sandbox_title(((struct sandscreen *)screen)->b);
}

static const char *
sandbox_hint(struct screen *screen)
{
	const struct sandscreen *s = (struct sandscreen *)screen;
	if (in_exercise(s) && tutor_solved(&s->t->tutor))
		return _("Solved. Esc goes back to the exercise.");
	if (s->paused)
		return _("Paused: you can make several parts fail at once. f continues.");
	return _("Arrows choose a part; Enter makes it fail, or repairs it. HB: heartbeat.");
}

static void
sandbox_paint(struct screen *screen, const struct area *a)
{
	const struct sandscreen *s = (struct sandscreen *)screen;
	struct area events = area_rows(a, SCENE_ROWS + FAILURE__COUNT + 2, -1);
	int w = (a->w + 4) / SCENE_MACHINES;
	scene_paint(&s->b->scene, a, 0);
	paint_rule(a, SCENE_ROWS, ROLE_BORDER, NULL);
	for (int part = 0; part < SANDBOX_PARTS; part++) {
		bool failed = sandbox_has_failed(s->b, part);
		int y = SCENE_ROWS + 1 + part % FAILURE__COUNT, x = part / FAILURE__COUNT * w;
		CLEANUP(freep) char *text = xasprintf("%s[%s] %s",
						      part == s->part ? glyph(GLYPH_HERE) : " ",
						      failed ? "XX" : "ok",
						      sandbox_part_word(part));
		enum role role = part == s->part ? ROLE_FOCUS : failed ? ROLE_FAIL : ROLE_TEXT;
		paint_clip(a, y, x, w, role, text, CLIP_END);
		if (part == s->part)
			paint_cursor(a, y, x);
	}
	paint_rule(a, SCENE_ROWS + FAILURE__COUNT + 1, ROLE_BORDER,
		   s->pending ? _("Events") : _("Events (nothing more will happen by itself)"));
	scene_events_paint(&s->b->scene, &events);
}

static bool
sandbox_may_leave(struct screen *screen, bool quit)
{
	(void)quit;
	waited_tell((struct sandscreen *)screen);
	return true;
}

static void
sandbox_close(struct screen *screen)
{
	struct sandscreen *s = (struct sandscreen *)screen;
	loop_timer_del(s->t->loop, s->timer);
	sandbox_done(&s->own);
	free(s);
}

static const struct screen_ops sandbox_ops = {
	.title = sandscreen_title,
	.hint = sandbox_hint,
	.paint = sandbox_paint,
	.key = sandbox_key,
	.actions = sandbox_actions,
	.may_leave = sandbox_may_leave,
	.close = sandbox_close,
};

void
screen_sandbox(struct exercise_session *t)
{
	struct sandscreen *s = xcalloc(1, sizeof *s);
	struct err err = { 0 };
	bool given = t->tutor.ex && t->tutor.ex->tool == TOOL_FAILURES;
	*s = (struct sandscreen){ .screen.ops = &sandbox_ops, .t = t };
	s->b = given ? &t->tutor.stage->work->sandbox : &s->own;
	if (!given && exercise_sandbox_open(t, &s->own, &err)) {
		app_say(t->app, ROLE_FAIL, "%s", err.what);
		free(s);
		return;
	}
	s->pending = sandbox_pending(s->b);
	app_push(t->app, &s->screen);
	clock_set(s);
}

void
screen_demo_sandbox(struct wizard *w)
{
	static struct exercise_session session; /* without a course or a logbook */

	wizard_close(w);
	session = (struct exercise_session){
		.loop = w->loop, .app = w->app, .tutor.sv = w->setup.sv,
		.course.hyperv = w->demo_platform == PLATFORM_HYPERV,
	};
	exercise_badge(&session);
	screen_sandbox(&session);
}
