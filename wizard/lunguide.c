/* The choices of "Quorum move" and "Add storage", and their change to the cluster file. */
#include "wizard/lunguide.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/edit.h"
#include "engine/model/target.h"
#include "engine/model/typed.h"
#include "engine/survey/findings.h"
#include "wizard/change.h"

enum { QUORUM_BYTES = 64 << 20, WITNESS_BYTES = 1 << 30 };

const char *
lun_guide_title(const struct lun_guide *g)
{
	return g->use == LUN_QUORUM ? _("Quorum move") : _("Add storage");
}

bool
lun_guide_adds(const struct lun_guide *g)
{
	return !*g->offers[g->chosen].name;
}

void
lun_guide_intro(const struct lun_guide *g, struct str *out)
{
	const struct quorum *q = &g->w->ws.model.quorum;

	if (g->use != LUN_QUORUM)
		str_add(out, _("Choose the LUN that becomes shared storage for VMs."));
	else
		str_addf(out, _("Currently: %s%s. Choose the LUN that replaces it."),
			 *q->lun ? "LUN " : "", *q->lun ? q->lun : q->share);
}

/* ---- choices ---- */

/* The settings of the LUN that would be added. */
static void
texts_propose(struct lun_guide *g, const struct lun_offer *offer)
{
	const struct model *open = &g->w->ws.model;
	const struct lun *l;
	char name[NAME_SIZE] = "quorum";
	struct model m;
	long like = -1;

	vec_each(l, &open->luns)
		if (l->use == g->use)
			like = l - open->luns.at;
	model_copy(&m, open);
	if (like >= 0 || g->use != LUN_QUORUM)
		edit_next_name(&m, SECTION_LUN, like, name);
	struct lun *made = edit_add(&m, SECTION_LUN, like, name);

	if (like < 0 && g->use == LUN_QUORUM)
		made->size = m.cluster.platform == PLATFORM_LINUX ? QUORUM_BYTES : WITNESS_BYTES;
	if (offer->size) {
		str_put(made->target, sizeof made->target, offer->target);
		made->number = offer->number;
		made->size = offer->size;
		str_put(made->wwid, sizeof made->wwid, offer->wwid);
	}
	for (size_t i = 0; i < g->nfields; i++) {
		CLEAN_STR text = STR_INIT(NAME_SIZE);

		if (g->fields[i]->unless_attached && lun_is_attached(&m, made))
			g->fields[i] = field_in(SECTION_LUN, "wwid");
		field_get(g->fields[i], made, &text);
		str_put(g->texts[i], sizeof g->texts[i], str_text(&text));
	}
	model_done(&m);
}

void
lun_guide_choose(struct lun_guide *g, size_t offer)
{
	static const char *const keys[] = { "name", "target", "number", "size", "letter" };

	g->chosen = offer;
	if (g->offers[offer].share) {
		g->nfields = 1;
		g->fields[0] = field_in(SECTION_QUORUM, "share");
		g->texts[0][0] = '\0';
		return;
	}
	g->nfields = LUN_GUIDE_FIELDS - (g->w->ws.model.cluster.platform == PLATFORM_LINUX);
	for (size_t i = 0; i < g->nfields; i++)
		g->fields[i] = field_in(SECTION_LUN, keys[i]);
	if (lun_guide_adds(g))
		texts_propose(g, &g->offers[offer]);
}

static bool
lun_is_spare(const struct lun_guide *g, const struct map_lun *l)
{
	if (l->lun->use != g->use || model_lun_leaves(&g->w->ws.model, l->lun))
		return false;
	return g->use == LUN_QUORUM ? !l->quorum : l->shared != TELL_YES;
}

static void
spare_offer(struct lun_guide *g, const struct lun *l)
{
	struct lun_offer *o = &g->offers[g->noffers++];
	CLEAN_STR size = STR_INIT(64);

	typed_size_add(&size, l->size);
	str_put(o->name, sizeof o->name, l->name);
	snprintf(o->label, sizeof o->label, _("%s (%s, in the cluster file)"), l->name,
		 str_text(&size));
}

static void
disk_offer(struct lun_guide *g, const struct lun_row *r)
{
	const struct target *t = targets_first_attached(&g->w->ws.model);
	CLEAN_STR size = STR_INIT(64);

	if (!t || r->probed->verdict != LUN_EMPTY || g->noffers == LUN_GUIDE_OFFERS)
		return;
	struct lun_offer *o = &g->offers[g->noffers++];

	size_print_rounded(r->size_bytes, &size);
	*o = (struct lun_offer){ .size = r->size_bytes };
	str_put(o->target, sizeof o->target, t->name);
	str_put(o->wwid, sizeof o->wwid, r->probed->wwid);
	snprintf(o->label, sizeof o->label, "%.32s (%s, %s)", r->probed->wwid, str_text(&size),
		 _("empty"));
}

/* A probe does not say on which target it found a LUN, so this needs a single one. */
void
lun_guide_found(struct lun_guide *g, const struct lun_rows *rows)
{
	const struct model *m = &g->w->ws.model;
	const struct lun_row *r;

	vec_each(r, &rows->rows) {
		CLEAN_STR size = STR_INIT(64);

		if (r->attached)
			disk_offer(g, r);
		if (r->lun || r->attached || r->probed->verdict != LUN_EMPTY || m->targets.n != 1 ||
		    g->noffers == LUN_GUIDE_OFFERS)
			continue;
		struct lun_offer *o = &g->offers[g->noffers++];

		typed_size_add(&size, r->size_bytes);
		*o = (struct lun_offer){ .number = r->probed->number, .size = r->size_bytes };
		str_put(o->target, sizeof o->target, m->targets.at[0].name);
		snprintf(o->label, sizeof o->label, _("number %u on %s (%s, empty)"), o->number,
			 m->targets.at[0].name, str_text(&size));
	}
	if (g->use == LUN_QUORUM && m->cluster.platform == PLATFORM_HYPERV &&
	    g->noffers < LUN_GUIDE_OFFERS) {
		struct lun_offer *o = &g->offers[g->noffers++];

		*o = (struct lun_offer){ .share = true };
		str_put(o->label, sizeof o->label, _("a file share, in place of a LUN"));
	}
}

static int
guide_refusal(const struct wizard *w, enum lun_use use, struct err *err)
{
	const struct lun *used[MAILBOXES_MAX];

	if (w->running)
		return err_set(err, E_BUSY, "%s",
			       _("A run is in progress. Wait for it to finish, or stop it with "
				 "Ctrl-C."));
	if (change_check_file(w, err))
		return E_INPUT;
	if (w->ws.model.cluster.adopted) {
		err_set(err, E_INPUT,
			_("bascule does not change the storage of an adopted cluster"));
		err_hint(err, _("Use the tools that built the cluster."));
		return E_INPUT;
	}
	if (use == LUN_QUORUM && model_mailboxes(&w->ws.model, used) == MAILBOXES_MAX) {
		err_set(err, E_INPUT, _("SBD supports three devices, and all three are in use"));
		err_hint(err, _("Remove one from [quorum] and apply, then add the new one."));
		return E_INPUT;
	}
	return 0;
}

int
lun_guide_init(struct lun_guide *g, struct wizard *w, enum lun_use use, struct err *err)
{
	const struct map_lun *l;

	if (guide_refusal(w, use, err))
		return err->code;
	*g = (struct lun_guide){ .w = w, .use = use, .noffers = 1 };
	str_put(g->offers[0].label, sizeof g->offers[0].label, _("a new LUN"));
	vec_each(l, &w->map->luns)
		if (lun_is_spare(g, l) && g->noffers < LUN_GUIDE_OFFERS)
			spare_offer(g, l->lun);
	lun_guide_choose(g, 0);
	return 0;
}

/* ---- the cluster file ---- */

static struct lun *
lun_add(const struct lun_guide *g, struct model *m, struct err *err)
{
	if (edit_name_check(m, SECTION_LUN, g->texts[0], err))
		return NULL;
	struct lun *l = section_add(m, SECTION_LUN, g->texts[0]);
	const struct lun *other;

	l->use = g->use;
	vec_each(other, &m->luns)
		l->csv |= other->csv && g->use == LUN_VM;
	for (size_t i = 1; i < g->nfields; i++)
		if (typed_set(g->fields[i], m, l, g->texts[i], err))
			return NULL;
	return l;
}

/* Reads the file anew, since the open model may have the lab's settings laid over it, and makes
 * the change in m. Returns the LUN, or NULL with err. */
static const struct lun *
model_change(const struct lun_guide *g, struct model *m, struct err *err)
{
	const char *name = g->offers[g->chosen].name;

	*err = (struct err){ 0 };
	if (g->w->setup.sv->inventory_read(m, g->w->ws.path, change_first_error, err))
		return NULL;
	const struct lun *l = *name ? model_lun(m, name) : lun_add(g, m, err);

	if (!l && *name)
		err_set(err, E_INPUT, _("LUN '%s' is no longer in the cluster file"), name);
	if (l && g->use == LUN_QUORUM) {
		str_put(m->quorum.lun, sizeof m->quorum.lun, l->name);
		m->quorum.share[0] = '\0';
	}
	return l && !model_validate(m, change_first_error, err) ? l : NULL;
}

/* Likewise for a file share. */
static int
share_change(const struct lun_guide *g, struct model *m, struct err *err)
{
	*err = (struct err){ 0 };
	if (!*g->texts[0])
		return err_set(err, E_INPUT, _("a value is missing"));
	if (g->w->setup.sv->inventory_read(m, g->w->ws.path, change_first_error, err) ||
	    field_set(g->fields[0], m, &m->quorum, g->texts[0], err))
		return E_INPUT;
	m->quorum.lun[0] = '\0';
	return model_validate(m, change_first_error, err) ? E_INPUT : 0;
}

static void
change_describe(const struct lun_guide *g, const struct model *m, const struct lun *l,
		struct str *out)
{
	const struct target *t = model_target(m, l->target);
	CLEAN_STR size = STR_INIT(64);

	typed_size_add(&size, l->size);
	if (*l->wwid)
		str_addf(out, _("LUN %s is the attached disk %s (%s)."), l->name, l->wwid,
			 str_text(&size));
	else
		str_addf(out, lun_guide_adds(g)
			 ? _("LUN %s (number %u on %s, %s) is added to the cluster file.")
			 : _("LUN %s (number %u on %s, %s) is in the cluster file already."),
			 l->name, l->number, l->target, str_text(&size));
	if (g->use == LUN_QUORUM)
		str_addf(out, " %s",
			 _("It becomes the quorum LUN. The old one is kept, with its data."));
	if (t && !g->chosen && (t->kind == TARGET_NAS || t->kind == TARGET_STARWIND))
		str_addf(out, "\n\n%s",
			 _("Create this LUN on the storage server yourself; "
			   "the run waits for it."));
	str_addf(out, "\n\n%s",
		 _("Next, the file is saved, the machines are checked and the changes are listed. "
		   "No machine is changed until you apply them."));
}

int
lun_guide_describe(const struct lun_guide *g, struct str *out, struct err *err)
{
	struct model m;

	model_init(&m);
	bool share = g->offers[g->chosen].share;
	const struct lun *l = share ? NULL : model_change(g, &m, err);

	if (l)
		change_describe(g, &m, l, out);
	else if (share && !share_change(g, &m, err))
		str_addf(out, _("The file share %s becomes the witness."), m.quorum.share);
	model_done(&m);
	return err->code ? E_INPUT : 0;
}

int
lun_guide_save(const struct lun_guide *g, struct err *err)
{
	struct model m;

	model_init(&m);
	int code = g->offers[g->chosen].share ? share_change(g, &m, err)
		   : model_change(g, &m, err) ? 0 : E_INPUT;

	if (!code)
		code = g->w->setup.sv->inventory_write(&m, g->w->ws.path, err);
	model_done(&m);
	return code;
}

void
lun_guide_apply(const struct lun_guide *g)
{
	const char *name = lun_guide_adds(g) ? g->texts[0] : g->offers[g->chosen].name;
	CLEANUP(freep) char *summary = xasprintf(g->use == LUN_QUORUM ? _("New quorum: %s.")
								      : _("New LUN for VMs: %s."),
						 name);

	change_begin(g->w, "", summary);
}
