/* The map, the glossary and the explanations, as screens above an exercise. */
#include "training/screens/screens.h"

#include "base/nls.h"
#include "screens/screens.h"
#include "tui/list.h"
#include "tui/pager.h"
#include "training/shared/reference.h"
#include "wizard/guide.h"

enum { TEXT_MAX = 64 * 1024 };

/* ---- the map ---- */

struct plan_map {
	struct screen screen;
	struct scene scene;
	struct pager pager;
};

static const char *
map_title(struct screen *screen)
{
	(void)screen;
	return _("map");
}

static const char *
map_hint(struct screen *screen)
{
	(void)screen;
	return _("The cluster as it is planned, not its state now. HB: heartbeat.");
}

static void
map_paint(struct screen *screen, const struct area *a)
{
	struct plan_map *s = (struct plan_map *)screen;
	struct area below = area_rows(a, SCENE_MAP_ROWS + 1, -1);

	scene_map_paint(&s->scene, a);
	pager_paint(&s->pager, &below, true);
}

static bool
map_key(struct screen *screen, const struct key *k)
{
	return pager_key(&((struct plan_map *)screen)->pager, k);
}

static void
map_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add(set, ACTION_BACK);
}

static bool
map_editing(struct screen *screen)
{
	return pager_editing(&((struct plan_map *)screen)->pager);
}

static void
map_close(struct screen *screen)
{
	struct plan_map *s = (struct plan_map *)screen;

	scene_done(&s->scene);
	pager_done(&s->pager);
	free(s);
}

static const struct screen_ops map_ops = {
	.title = map_title,
	.hint = map_hint,
	.paint = map_paint,
	.key = map_key,
	.actions = map_actions,
	.editing = map_editing,
	.close = map_close,
};

static void
map_open(struct exercise_session *t)
{
	const struct model *m = &t->tutor.stage->ws.model;
	struct plan_map *s = xcalloc(1, sizeof *s);
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	s->screen.ops = &map_ops;
	scene_init(&s->scene, m);
	s->scene.host = SCENE_NOWHERE;
	for (int i = 0; i < SCENE_MACHINES; i++)
		s->scene.machines[i].state = i == SCENE_SERVER ? "" : _("hypervisor");
	reference_map_add(&text, m);
	pager_init(&s->pager);
	pager_add(&s->pager, str_text(&text), text.len, ROLE_TEXT, false);
	s->pager.wrap = true;
	pager_home(&s->pager);
	app_push(t->app, &s->screen);
}

/* ---- the glossary ---- */

static void
glossary_open(struct exercise_session *t)
{
	struct pager *p = text_open(t->app, _("Glossary"), _("Glossary"));

	for (const struct guide_entry *e = guide_words; e->title; e++) {
		pager_addf(p, ROLE_ACCENT, false, "%s", _(e->title));
		pager_addf(p, ROLE_TEXT, false, "  %s", _(e->text));
	}
	p->wrap = true;
	pager_home(p);
}

/* ---- the explanations ---- */

struct steplist {
	struct screen screen;
	struct exercise_session *t;
	struct reference_steps steps;
	struct list list;
};

static size_t
step_count(void *ctx)
{
	return ((struct steplist *)ctx)->steps.all.n;
}

static void
step_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct steplist *s = ctx;
	const struct step *step = s->steps.all.at[row];

	if (!column)
		str_add(out, row < s->steps.related ? "*" : "");
	else
		str_add(out, column == 1 ? step->title : step->id);
	*role = column == 2 ? ROLE_DIM : ROLE_TEXT;
}

static const struct list_ops step_rows = { .count = step_count, .cell = step_cell };
static const struct list_column step_columns[] = {
	{ .min = 1 }, { .min = 30 }, { .min = 12, .shrink = 1 },
};

static const char *
steps_title(struct screen *screen)
{
	(void)screen;
	return _("explain");
}

static const char *
steps_hint(struct screen *screen)
{
	(void)screen;
	return _("Enter explains a step. * marks the steps that this exercise shows.");
}

static void
steps_paint(struct screen *screen, const struct area *a)
{
	list_paint(&((struct steplist *)screen)->list, a, true);
}

static bool
steps_key(struct screen *screen, const struct key *k)
{
	struct steplist *s = (struct steplist *)screen;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (list_key(&s->list, k))
		return true;
	if (k->action != ACTION_ENTER || list_focus(&s->list) < 0)
		return false;
	const struct step *step = s->steps.all.at[list_focus(&s->list)];
	struct pager *p = text_open(s->t->app, _("explain"), step->title);

	reference_step_add(&text, &s->t->tutor, step);
	pager_add(p, str_text(&text), text.len, ROLE_TEXT, false);
	p->wrap = true;
	pager_home(p);
	return true;
}

static void
steps_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add_as(set, ACTION_ENTER, _("Explain"));
	action_add(set, ACTION_FIND);
	action_add(set, ACTION_BACK);
}

static bool
steps_editing(struct screen *screen)
{
	return list_editing(&((struct steplist *)screen)->list);
}

static void
steps_close(struct screen *screen)
{
	struct steplist *s = (struct steplist *)screen;

	vec_free(&s->steps.all);
	list_done(&s->list);
	free(s);
}

static const struct screen_ops steps_ops = {
	.title = steps_title,
	.hint = steps_hint,
	.paint = steps_paint,
	.key = steps_key,
	.actions = steps_actions,
	.editing = steps_editing,
	.close = steps_close,
};

static void
steps_open(struct exercise_session *t)
{
	struct steplist *s = xcalloc(1, sizeof *s);

	*s = (struct steplist){ .screen.ops = &steps_ops, .t = t };
	reference_steps_fill(&s->steps, &t->tutor);
	list_init(&s->list, &step_rows, s, step_columns,
		  sizeof step_columns / sizeof *step_columns);
	app_push(t->app, &s->screen);
}

/* ---- keys ---- */

bool
reference_key(struct exercise_session *t, const struct key *k)
{
	bool map = k->action == ACTION_MAP || k->action == ACTION_LUNS;

	if (k->action != ACTION_GUIDE && (!t->tutor.ex || (!map && k->action != ACTION_EXPLAIN)))
		return false;
	if (map)
		map_open(t);
	else if (reference_closed(t))
		app_say(t->app, ROLE_HINT, "%s", reference_closed(t));
	else if (k->action == ACTION_GUIDE)
		glossary_open(t);
	else
		steps_open(t);
	return true;
}

void
reference_actions(const struct exercise_session *t, struct action_set *set)
{
	if (t->tutor.ex)
		action_add(set, ACTION_MAP);
	if (reference_closed(t))
		return;
	action_add_as(set, ACTION_GUIDE, _("Glossary"));
	if (t->tutor.ex)
		action_add(set, ACTION_EXPLAIN);
}
