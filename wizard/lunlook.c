/* One target after the other: a jump to its portal, a probe through it, and what it found. */
#include "wizard/lunlook.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/port/probe.h"
#include "engine/port/transport.h"
#include "engine/model/typed.h"
#include "engine/survey/discovery.h"

enum { LOOK_MS = 30 * 1000 };

struct lunlook {
	struct wizard *w;
	void (*changed)(void *ctx);
	void *ctx;
	size_t next; /* target of the model */
	bool runs;
	char initiator[IQN_SIZE];
	struct transport *jump; /* a node lends it; NULL = straight on */
	struct probe *probe;
	struct discovery *survey; /* of the attached disks, once for all such targets */
	struct probe_result *found; /* of all targets so far */
	struct lun_rows rows;
	struct err error;
};

static void look_on(void *lunlook);

static void
jump_close(struct lunlook *k)
{
	struct transport *jump = k->jump;
	k->jump = NULL;
	if (jump)
		jump->ops->close(jump);
}

/* Never from within the jump's own call: it is closed here. */
static void
look_next(struct lunlook *k, const struct err *err)
{
	if (err && err->code)
		k->error = *err;
	k->next++;
	loop_defer(k->w->loop, look_on, k);
}

static void
found_take(struct lunlook *k, struct probe_result *r)
{
	const struct probe_target *t;
	vec_each(t, &r->targets)
		vec_push(&k->found->targets, *t);
	r->targets.n = 0;
	probe_result_free(r);
	viewmap_probed(k->w->map, k->found);
}

static void
probe_done(void *ctx, struct probe_result *take_result, const struct err *err)
{
	struct lunlook *k = ctx;
	const struct probe_target *t;
	k->probe = NULL;
	vec_each(t, &take_result->targets)
		if (t->err.code)
			k->error = t->err;
		else if (t->auth_needed)
			err_set(&k->error, E_INPUT, _("the target %s requires authentication"),
				t->iqn);
	found_take(k, take_result);
	look_next(k, err);
}

static struct transport *
probe_via(void *ctx)
{
	return ((struct lunlook *)ctx)->jump;
}

static void
probe_begin(struct lunlook *k, int via_port)
{
	const struct target *t = &k->w->ws.model.targets.at[k->next];
	struct err err = { 0 };
	const struct probe_request request = {
		.host = t->portal,
		.port = t->port ? t->port : PROBE_PORT,
		.via_host = via_port ? "127.0.0.1" : NULL,
		.via_port = via_port,
		.via = probe_via,
		.initiator = k->initiator,
		.target = t->iqn,
		.timeout_ms = LOOK_MS,
		.on_done = probe_done,
		.ctx = k,
	};
	k->probe = k->w->setup.sv->probe->start(k->w->loop, &request, &err);
	if (!k->probe)
		look_next(k, &err);
}

static void
forwarded(void *ctx, int local_port, const struct err *err)
{
	struct lunlook *k = ctx;
	if (!k->jump)
		return; /* it is being closed */
	if (local_port)
		probe_begin(k, local_port);
	else
		look_next(k, err);
}

/* The attached disks that are not in the cluster file, as a target without an IQN. */
static void
disks_take(struct lunlook *k, const struct findings *f)
{
	struct probe_result *r = probe_result_new();
	struct probe_target *t = vec_add(&r->targets);
	const struct lun *l;

	for (size_t i = 0; f->targets.n && i < f->targets.at[0].luns.n; i++) {
		const struct found_lun *disk = &f->targets.at[0].luns.at[i];
		struct probe_lun found = { .size_bytes = disk->size, .nsigns = 1,
					   .verdict = disk->empty ? LUN_EMPTY : LUN_SIGNED };
		bool known = false;

		vec_each(l, &k->w->ws.model.luns)
			known |= !strcmp(l->wwid, disk->wwid);
		str_put(found.wwid, sizeof found.wwid, disk->wwid);
		found_text_put(found.signs[0].kind, sizeof found.signs[0].kind,
			       disk->empty ? _("nothing") : disk->content);
		if (!known)
			vec_push(&t->luns, found);
	}
	found_take(k, r);
}

static void
survey_done(void *lunlook, const struct err *err)
{
	struct lunlook *k = lunlook;

	disks_take(k, discovery_findings(k->survey));
	look_next(k, err);
}

static void
survey_begin(struct lunlook *k, const struct target *t)
{
	struct wizard *w = k->w;
	const struct discovery_request request = {
		.world = w->ws.world, .asker = &w->asker, .done = survey_done, .ctx = k,
	};
	const struct discovery_query query = {
		.model = &w->ws.model, .target = t, .world_open = true,
	};
	struct err err = { 0 };

	if (k->survey ||
	    !(k->survey = discovery_query(w->loop, w->setup.sv, &request, &query, &err)))
		look_next(k, &err);
}

static void
survey_simulate(struct lunlook *k)
{
	struct findings f = { .world = WORLD_SIMULATED };

	k->w->setup.sv->site_simulate(&f, SITE_ARRAY);
	disks_take(k, &f);
	findings_done(&f);
}

/* The console may have no jump to the storage network: then a node lends one. */
static void
target_begin(struct lunlook *k)
{
	const struct model *m = &k->w->ws.model;
	const struct target *t = &m->targets.at[k->next];
	const struct node *via = *t->probe_via ? model_node(m, t->probe_via) : NULL;
	struct err err = { 0 };
	if (t->kind == TARGET_ATTACHED) {
		survey_begin(k, t);
		return;
	}
	model_console_iqn(t, k->initiator);
	if (!via) {
		probe_begin(k, 0);
		return;
	}
	k->jump = k->w->setup.sv->connect(k->w->loop, m, k->w->ws.world, via, &k->w->asker, &err);
	if (k->jump && k->jump->ops->forward)
		k->jump->ops->forward(k->jump, t->portal, t->port ? t->port : PROBE_PORT, forwarded, k);
	else
		look_next(k, &err);
}

static void
look_on(void *lunlook)
{
	struct lunlook *k = lunlook;
	jump_close(k);
	k->runs = k->next < k->w->ws.model.targets.n;
	if (k->runs)
		target_begin(k);
	k->changed(k->ctx);
}

struct lunlook *
lunlook_new(struct wizard *w, void (*changed)(void *ctx), void *ctx)
{
	struct lunlook *k = xcalloc(1, sizeof *k);
	*k = (struct lunlook){ .w = w, .changed = changed, .ctx = ctx, .found = probe_result_new() };
	k->runs = w->ws.world != WORLD_SIMULATED && w->setup.sv->probe;
	if (k->runs)
		loop_defer(w->loop, look_on, k);
	else if (w->ws.world == WORLD_SIMULATED && targets_first_attached(&w->ws.model))
		survey_simulate(k);
	return k;
}

struct lunlook *
lunlook_free(struct lunlook *k)
{
	if (k->probe)
		k->w->setup.sv->probe->cancel(k->probe);
	discovery_free(k->survey);
	jump_close(k);
	loop_forget(k->w->loop, k);
	if (k->w->map)
		viewmap_probed(k->w->map, NULL);
	lun_rows_done(&k->rows);
	probe_result_free(k->found);
	free(k);
	return NULL;
}

bool
lunlook_runs(const struct lunlook *k)
{
	return k->runs;
}

const struct err *
lunlook_error(const struct lunlook *k)
{
	return k->error.code ? &k->error : NULL;
}

const struct lun_rows *
lunlook_rows(struct lunlook *k)
{
	lun_rows_fill(k->w->map, k->found, &k->rows);
	return &k->rows;
}

void
lun_row_describe(const struct lun_row *row, struct str *out)
{
	CLEAN_STR name = STR_INIT(256), size = STR_INIT(64), content = STR_INIT(512);
	lun_row_name(row, &name);
	typed_size_add(&size, row->size_bytes);
	lun_row_content(row, &content);
	str_addf(out, _("LUN %s: %s, contents: %s."), str_text(&name), str_text(&size),
		 str_text(&content));
	str_add(out, "\n");
	lun_row_reason(row, out);
	str_add(out, "\n");
	if (*row->tail) {
		str_addf(out, _("Its WWID ends in %s."), row->tail);
		str_add(out, "\n");
	}
	str_addf(out, P_("%zu node is logged in", "%zu nodes are logged in", row->logged_in), row->logged_in);
	str_add(out, _("; "));
	str_addf(out, P_("%zu reservation key.", "%zu reservation keys.", row->registered),
		 row->registered);
	str_add(out, "\n");
}
