/* Asks a machine or a portal for the choices of a list, and shows a box until it has answered. */
#include "screens/settings/priv.h"

#include "base/nls.h"
#include "base/scriptversion.h"
#include "engine/survey/discovery.h"
#include "tui/dialog.h"

enum { COLUMNS = 64, ROWS = 4 };

/* It covers the forms, so the objects of their model stay where they are. */
struct query {
	struct screen screen;
	struct settings *s;
	struct discovery_query what;
	char address[HOST_SIZE]; /* that is contacted */
	struct discovery *discovery;
	loop_fn then;
	void *ctx;
};

static void
found_add(struct settings *s, const struct findings *more)
{
	if (!s->found)
		s->found = xcalloc(1, sizeof *s->found);
	findings_merge(s->found, more);
	s->surveyed &= !*more->portal;
}

/* ---- the simulated world ---- */

/* Its portal offers what the file describes. A NAS also has the targets of the simulated site. */
static void
portal_simulate(struct settings *s, const struct target *target)
{
	struct findings f = { .world = WORLD_SIMULATED };
	const struct lun *l;
	bool listed = !*target->iqn;

	if (target->kind == TARGET_ATTACHED)
		s->w->setup.sv->site_simulate(&f, SITE_ARRAY);
	str_put(f.portal, sizeof f.portal, target->portal);
	if (target->kind == TARGET_NAS)
		s->w->setup.sv->site_simulate(&f, SITE_PORTAL);
	for (size_t i = 0; i < f.targets.n; i++)
		listed |= !strcmp(f.targets.at[i].iqn, target->iqn);
	struct found_target *own = listed ? NULL : findings_target(&f, target->iqn);

	vec_each(l, &s->model.luns) {
		struct found_lun found = { .number = l->number, .size = l->size };

		found_text_put(found.content, sizeof found.content, _("simulated"));
		if (own && !strcmp(l->target, target->name))
			vec_push(&own->luns, found);
	}
	found_add(s, &f);
	findings_done(&f);
}

/* ---- the box ---- */

static void
query_paint(struct screen *screen, const struct area *a)
{
	const struct query *q = (struct query *)screen;
	struct area box = paint_box(a, ROLE_BORDER, q->address), in = area_cols(&box, 1, box.w - 2);

	paint_wrap(&in, 0, ROLE_BUSY,
		   q->what.node ? _("Reading the machine's interfaces. Esc cancels.")
		   : q->what.target->kind == TARGET_ATTACHED
				? _("Reading the nodes' disks; nothing is written. Esc cancels.")
				: _("Reading the portal; nothing is written to it. Esc cancels."));
	paint_cursor(&in, 0, 0);
}

static void
query_size(struct screen *screen, int *h, int *w)
{
	(void)screen;
	*h = ROWS < *h ? ROWS : *h;
	*w = COLUMNS < *w ? COLUMNS : *w;
}

static bool
query_key(struct screen *screen, const struct key *k)
{
	struct query *q = (struct query *)screen;

	if (k->action != ACTION_CANCEL && k->action != ACTION_BACK)
		return false;
	q->discovery = discovery_free(q->discovery);
	app_close(screen->app, screen);
	return true;
}

static void
query_close(struct screen *screen)
{
	discovery_free(((struct query *)screen)->discovery);
	free(screen);
}

static void
query_done(void *query, const struct err *err)
{
	struct query *q = query;
	struct wizard *w = q->s->w;
	const struct findings *found = discovery_findings(q->discovery);

	w->front->unask(w);
	app_close(w->app, &q->screen);
	if (err->code) {
		wizard_error(w, err);
	} else if (q->what.luns && found->targets.n && found->targets.at[0].needs_chap) {
		wizard_message(w, q->address,
			       _("This target requires CHAP, so its LUNs cannot be listed here. "
				 "'bascule probe' can list them."));
	} else {
		found_add(q->s, found);
		q->then(q->ctx);
	}
}

static void
query_start(struct query *q)
{
	static const struct screen_ops ops = {
		.paint = query_paint, .size = query_size, .key = query_key, .close = query_close,
	};
	struct wizard *w = q->s->w;
	const struct discovery_request request = {
		.world = q->s->world, .asker = &w->asker, .done = query_done, .ctx = q,
	};
	struct err err = { 0 };

	if (request.world != WORLD_SIMULATED)
		script_version_require();
	if (w->view && w->ws.world != request.world) /* another cluster, left open */
		wizard_close(w);
	q->what.world_open = w->view != NULL;
	q->discovery = discovery_query(w->loop, w->setup.sv, &request, &q->what, &err);
	if (!q->discovery) {
		wizard_error(w, &err);
		free(q);
		return;
	}
	q->screen.ops = &ops;
	app_push(w->app, &q->screen);
}

/* ---- the question before the first connection ---- */

/* Without an answer from the machine, its list still has the names that the file knows. */
static void
connect_answered(void *query, const struct dialog_answer *answer)
{
	struct query *q = query;

	q->s->may_connect = answer->yes;
	if (answer->yes) {
		query_start(q);
		return;
	}
	if (q->what.node)
		q->then(q->ctx);
	free(q);
}

/* The file may still have an example's addresses, which belong to somebody else. */
static void
query_open(const struct query *wanted)
{
	struct settings *s = wanted->s;

	if (s->w->running) {
		app_say(s->w->app, ROLE_WARN, "%s", working_hint(s->w));
		return;
	}
	struct query *q = xcalloc(1, sizeof *q);
	CLEANUP(freep) char *title = xasprintf(_("Connect to %s?"), wanted->address);

	*q = *wanted;
	if (s->may_connect || s->world == WORLD_LAB) {
		query_start(q);
		return;
	}
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM, .title = title, .go = _("Connect"),
		.text = _("bascule reads the choices from the real machine and changes nothing. "
			  "Make sure that the addresses in this file are yours."),
		.done = connect_answered, .ctx = q,
	});
}

void
settings_query_node(struct settings *s, const struct node *n, loop_fn then, void *ctx)
{
	struct query q = { .s = s, .what = { .model = &s->model, .node = n }, .then = then,
			   .ctx = ctx };

	model_node_address(n, q.address);
	if (*n->ssh.host)
		str_put(q.address, sizeof q.address, n->ssh.host);
	if (s->world == WORLD_SIMULATED || !*q.address || found_has_node(s->found, n))
		then(ctx);
	else
		query_open(&q);
}

void
settings_query_portal(struct settings *s, const struct target *t, bool luns, loop_fn then,
		      void *ctx)
{
	struct query q = { .s = s, .what = { .model = &s->model, .target = t, .luns = luns },
			   .then = then, .ctx = ctx };

	str_put(q.address, sizeof q.address, *t->portal ? t->portal : _("the hypervisors"));
	if (s->world != WORLD_SIMULATED) {
		query_open(&q);
		return;
	}
	portal_simulate(s, t);
	then(ctx);
}
