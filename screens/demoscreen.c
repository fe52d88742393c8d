/* The demo's menu. */
#include "screens/screens.h"

#include "base/nls.h"
#include "base/paths.h"
#include "screens/cockpit/screen.h"
#include "tui/list.h"
#include "wizard/demo.h"

enum { BOX_COLUMNS = 76, PLATFORM_ROW = DEMO__COUNT, ROWS, TEXT_ROWS = 2 };

struct demoscreen {
	struct screen screen;
	struct wizard *w;
	struct list list;
};

static size_t
row_count(void *ctx)
{
	(void)ctx;
	return ROWS;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct demoscreen *s = ctx;

	(void)column;
	if (row == PLATFORM_ROW)
		*role = ROLE_ACCENT;
	str_add(out, row == PLATFORM_ROW ? demo_platform_title(s->w->demo_platform)
					 : demo_title((enum demo_scene)row));
}

static void
row_name(void *ctx, size_t row, struct str *out)
{
	static const char *const ids[ROWS] = {
		"failover", "run", "break", "watch-build", "build", "platform",
	};

	(void)ctx;
	str_add(out, ids[row]);
}

static void
scene_show(struct wizard *w, enum demo_scene scene)
{
	app_say(w->app, ROLE_ACCENT, "%s", _("Preparing the simulated cluster..."));
	app_show(w->app);
	app_say(w->app, ROLE_HINT, "%s", "");
	CLEANUP(freep) char *path = demo_prepare(w, scene, w->demo_platform);
	struct err err = { 0 };

	if (!path)
		return;
	if (wizard_open(w, path, WORLD_SIMULATED, note_keep_first, &err, &err)) {
		wizard_error(w, &err);
		return;
	}
	screen_chapters(w);
	if (scene == DEMO_BUILD)
		wizard_check(w);
	else if (scene != DEMO_WATCH_BUILD)
		screen_cockpit(w);
	if (!demo_play(w, scene))
		return;
	if (scene != DEMO_FAILOVER)
		chapters_follow(w, true);
	else if (!script_has(w->script, TRAIT_DEMO_SITE) || script_has(w->script, TRAIT_PANELS))
		screen_drill(w);
}

static bool
demo_key(struct screen *screen, const struct key *k)
{
	struct demoscreen *s = (struct demoscreen *)screen;
	struct wizard *w = s->w;
	long row = list_focus(&s->list);

	if (k->action != ACTION_ENTER && k->action != ACTION_NEXT)
		return k->action != ACTION_FIND && list_key(&s->list, k);
	if (w->running)
		app_say(w->app, ROLE_WARN, "%s", working_hint(w));
	else if (row == PLATFORM_ROW)
		demo_platform_switch(w);
	else if (row == DEMO_BREAK)
		w->setup.sandbox(w);
	else
		scene_show(w, (enum demo_scene)row);
	return true;
}

static void
demo_paint(struct screen *screen, const struct area *a)
{
	struct demoscreen *s = (struct demoscreen *)screen;
	struct area box = area_center(a, ROWS + TEXT_ROWS + 3, BOX_COLUMNS);
	struct area in = paint_box(&box, ROLE_BORDER, _("Demo, on simulated machines"));
	struct area list = area_rows(&in, 0, ROWS);
	long row = list_focus(&s->list);

	paint_rule(&in, ROWS, ROLE_BORDER, NULL);
	if (row != PLATFORM_ROW)
		paint_wrap(&in, ROWS + 1, ROLE_TEXT, demo_text((enum demo_scene)row));
	list_paint(&s->list, &list, true);
}

static const char *
demo_hint(struct screen *screen)
{
	(void)screen;
	return _("Each choice starts on a fresh copy of the example. Nothing real is touched.");
}

static void
demo_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add(set, ACTION_ENTER);
	action_add(set, ACTION_BACK);
}

/* The sandbox leaves its badge in the title bar. */
static void
demo_shown(struct screen *screen)
{
	struct wizard *w = ((struct demoscreen *)screen)->w;

	w->front->opened(w);
}

static void
demo_close(struct screen *screen)
{
	list_done(&((struct demoscreen *)screen)->list);
	free(screen);
}

void
screen_demo(struct wizard *w)
{
	static const struct screen_ops ops = {
		.hint = demo_hint, .paint = demo_paint, .key = demo_key, .actions = demo_actions,
		.shown = demo_shown, .close = demo_close,
	};
	static const struct list_ops rows = {
		.count = row_count, .cell = row_cell, .name = row_name,
	};
	static const struct list_column column = { .min = 10, .clip = CLIP_END };
	CLEANUP(freep) char *tutorial = paths_data("etc/tutorial.ini");

	if (!w->cockpit_is_home) {
		screen_cluster(w, tutorial, WORLD_SIMULATED);
		return;
	}
	struct demoscreen *s = xcalloc(1, sizeof *s);

	*s = (struct demoscreen){ .screen.ops = &ops, .w = w };
	list_init(&s->list, &rows, s, &column, 1);
	s->list.order = frozen_list(w->script, "demo");
	app_push(w->app, &s->screen);
}
