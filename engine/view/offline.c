/* The offline preview: see offline.h. */
#include "engine/view/offline.h"

#include "base/nls.h"
#include "engine/view/viewpriv.h"

enum { EDITS_BYTES = 1024 * 1024 };

static void
error_keep(void *first, int line, const struct err *err)
{
	(void)line;
	if (!((struct err *)first)->code)
		err_set(first, E_INPUT, _("the older cluster file has no valid plan: %s"),
			err->what);
}

static struct plan *
whole_plan(const struct workspace *ws, const struct model *m, struct err *err)
{
	const struct selection all = { .simulated = ws->plan->simulated };

	return plan_build(m, ws->catalog, &all, error_keep, err);
}

static int
deltas_find(struct offline *o, struct err *err)
{
	struct plan *p = o->ws->plan;
	struct plan *old = o->of_edit ? whole_plan(o->ws, &o->baseline.model, err) : NULL;
	struct plan *whole = p->partial ? whole_plan(o->ws, p->model, err) : p;
	bool planned = whole && (old || !o->of_edit);

	o->deltas = xcalloc(p->tasks.n + 1, sizeof *o->deltas);
	for (size_t i = 0; planned && i < p->tasks.n; i++) {
		o->deltas[i] = task_delta(p->tasks.at[i], whole, old);
		p->tasks.at[i]->state = o->deltas[i].kind < DELTA_WORK ? TASK_OK : TASK_PENDING;
	}
	plan_free(old);
	if (whole != p)
		plan_free(whole);
	return planned ? 0 : E_INPUT;
}

struct offline *
offline_against(struct workspace *ws, struct baseline *take, struct err *err)
{
	struct offline *o = xcalloc(1, sizeof *o);

	*o = (struct offline){ .ws = ws, .of_edit = take, .edits = STR_INIT(EDITS_BYTES) };
	if (take) {
		o->baseline = *take;
		*take = (struct baseline){ 0 };
	}
	if ((take && workspace_overlay(ws, &o->baseline.model, err)) || deltas_find(o, err))
		return offline_free(o);
	if (take)
		difference_add(&o->edits, &o->baseline.model, &ws->model);
	o->view = offline_view(o);
	o->forecast = offline_forecast(o, ws->plan);
	o->forecast->view = o->view;
	return o;
}

struct offline *
offline_new(struct workspace *ws, const char *since, struct err *err)
{
	CLEANUP(baseline_done) struct baseline found = { 0 };
	bool has_home = ws->home.folder || home_peek(&ws->home, &ws->model, ws->path, ws->world);
	int code = baseline_find(ws, since, &found, err);
	struct offline *o = code == E_INPUT ? NULL : offline_against(ws, code ? NULL : &found, err);

	if (o && o->of_edit && since)
		o->since = xstrdup(since);
	if (o && has_home && (o->of_edit || !since))
		o->unfinished = baseline_unfinished(ws);
	return o;
}

int
offline_peek(struct workspace *ws, const char *since, bool *ret_unedited, struct err *err)
{
	CLEANUP(baseline_done) struct baseline found = { 0 };
	CLEAN_STR edits = STR_INIT(EDITS_BYTES);

	*ret_unedited = false;
	if (!ws->home.folder)
		home_peek(&ws->home, &ws->model, ws->path, ws->world);
	int code = baseline_find(ws, since, &found, err);

	if (code)
		return code == E_INPUT ? code : 0;
	if (workspace_overlay(ws, &found.model, err))
		return E_INPUT;
	struct plan *old = whole_plan(ws, &found.model, err);

	if (!old)
		return E_INPUT;
	plan_free(old);
	difference_add(&edits, &found.model, &ws->model);
	*ret_unedited = !edits.len;
	return 0;
}

struct offline *
offline_free(struct offline *o)
{
	if (!o)
		return NULL;
	forecast_free(o->forecast);
	view_free(o->view);
	baseline_done(&o->baseline);
	str_done(&o->edits);
	free(o->deltas);
	free(o->since);
	free(o);
	return NULL;
}

/* A task that copies another's work is listed only if its own values have changed. */
struct forecast *
offline_forecast(const struct offline *o, struct plan *p)
{
	struct forecast *f = forecast_of_known(p, o->ws->plan);
	struct task **t;

	vec_each(t, &p->tasks) {
		if ((*t)->state != TASK_OK || !forecast_lists(f, *t))
			continue;
		f->count[forecast_outlook(f, *t)]--;
		f->count[OUTLOOK_SAME]++;
		f->tasks[(*t)->index].outlook = OUTLOOK_SAME;
	}
	return f;
}

const char *
offline_reason(const struct offline *o, const struct task *t)
{
	return o->deltas[t->index].reason;
}

struct view *
offline_view(const struct offline *o)
{
	const struct plan *p = o->ws->plan;
	struct view *v = view_new(o->ws->loop, p);

	for (size_t i = 0; i < p->tasks.n; i++)
		if (o->deltas[i].reason)
			str_put(v->notes[i].reason_id, sizeof v->notes[i].reason_id,
				o->deltas[i].reason);
	return v;
}
