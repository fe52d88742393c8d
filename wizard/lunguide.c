/* The choices of "Quorum move" and "Add storage". */
#include "wizard/lunguide.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/model/edit.h"
#include "engine/model/setting.h"
#include "engine/model/target.h"
#include "engine/model/twin.h"
#include "engine/model/typed.h"
#include "engine/survey/findings.h"
#include "wizard/change.h"

enum { QUORUM_BYTES = 64 << 20, WITNESS_BYTES = 1 << 30, FILE_MAX = 4 << 20 };

/* The fields of all choices, in the order in which they are asked. */
static const char *const settings[LUN_GUIDE_SETTINGS] = {
	"lun.name", "lun.target", "target.portal", "target.iqn", "target.chap_user", "lun.number",
	"lun.size", "lun.letter", "lun.wwid",      "quorum.share",
};

static size_t
setting_index(const struct field *f)
{
	size_t i = 0;

	while (field_find(settings[i]) != f)
		i++;
	return i;
}

size_t
lun_guide_index(const struct lun_guide *g, const char *id)
{
	size_t i = lun_guide_adds(g) ? 0 : g->nfields;

	while (i < g->nfields && g->fields[i] != field_find(id))
		i++;
	return i;
}

bool
lun_guide_is_typed(const struct lun_guide *g, const char *id)
{
	return g->is_typed[setting_index(field_find(id))];
}

/* The open cluster file without the pending change. */
static void
model_before(const struct lun_guide *g, struct model *ret)
{
	model_copy(ret, &g->w->ws.model);
	lun_change_strip(&g->pending, ret);
}

void
lun_guide_target(const struct lun_guide *g, char ret[NAME_SIZE])
{
	CLEANUP(model_done) struct model m = { 0 };

	str_put(ret, NAME_SIZE, lun_guide_index(g, "lun.target") < g->nfields ? g->texts[1] : "");
	if (!g->offers[g->chosen].new_target)
		return;
	if (*g->pending.target) {
		str_put(ret, NAME_SIZE, g->pending.target);
		return;
	}
	model_before(g, &m);
	edit_next_name(&m, SECTION_TARGET, (long)m.targets.n - 1, ret);
}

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

const char *
lun_guide_name(const struct lun_guide *g)
{
	return lun_guide_adds(g) ? g->texts[0] : g->offers[g->chosen].name;
}

const char *
lun_guide_label(const struct field *f)
{
	if (field_among(f, "target.iqn"))
		return _("Target IQN");
	return field_among(f, "lun.name")     ? _("LUN name")
	       : field_among(f, "lun.number") ? _("LUN number")
					      : _(f->label);
}

bool
lun_guide_is_manual(const struct lun_guide *g)
{
	const struct target *t = model_target(&g->w->ws.model, g->texts[1]);

	return g->offers[g->chosen].new_target ||
	       (!g->chosen && t && (t->kind == TARGET_NAS || t->kind == TARGET_STARWIND));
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

/* A NAS beside the last target. The admin host has the same name there. Its portal and IQN are
 * invented: they are valid, but only a simulated NAS has them. */
struct target *
lun_guide_target_add(const struct lun_guide *g, struct model *m)
{
	long like = (long)m->targets.n - 1;
	char name[NAME_SIZE], after[ADDR_SIZE] = "";
	const struct network *net;

	lun_guide_target(g, name);
	struct target *t = section_add(m, SECTION_TARGET, name);
	const char *iqn = *targets_first_iqn(m) ? targets_first_iqn(m) : "iqn.2026-01.org.example";

	t->kind = TARGET_NAS;
	str_put(t->probe_via, sizeof t->probe_via, g->probe_via);
	if (like >= 0) {
		model_console_iqn(&m->targets.at[like], t->console_iqn);
		str_put(after, sizeof after, m->targets.at[like].portal);
	}
	if (!*t->console_iqn)
		snprintf(t->console_iqn, sizeof t->console_iqn, "%.*s:console",
			 (int)strcspn(iqn, ":"), iqn);
	vec_each(net, &m->networks)
		if (net->use == NET_STORAGE && !*t->portal)
			address_free(m, net->subnet, after, false, t->portal);
	CLEANUP(freep) char *own = xasprintf("%.*s:%s", (int)strcspn(iqn, ":"), iqn, name);

	field_set(field_in(SECTION_TARGET, "iqn"), m, t, own, NULL);
	return t;
}

/* The settings of the LUN that would be added. */
static void
texts_propose(struct lun_guide *g, const struct lun_offer *offer)
{
	const struct lun *l;
	char name[NAME_SIZE] = "quorum";
	struct model m;
	long like = -1;

	model_before(g, &m);
	vec_each(l, &m.luns)
		if (l->use == g->use)
			like = l - m.luns.at;
	if (like >= 0 || g->use != LUN_QUORUM)
		edit_next_name(&m, SECTION_LUN, like, name);
	struct lun *made = edit_add(&m, SECTION_LUN, like, name);

	if (like < 0 && g->use == LUN_QUORUM)
		made->size = m.cluster.platform == PLATFORM_LINUX ? QUORUM_BYTES : WITNESS_BYTES;
	if (lun_guide_is_typed(g, "lun.target"))
		str_put(made->target, sizeof made->target,
			g->typed[setting_index(field_find("lun.target"))]);
	if (offer->size) {
		str_put(made->target, sizeof made->target, offer->target);
		made->number = offer->number;
		made->size = offer->size;
		str_put(made->wwid, sizeof made->wwid, offer->wwid);
	}
	const struct target *target = offer->new_target ? lun_guide_target_add(g, &m) : NULL;

	if (target) {
		str_put(made->target, sizeof made->target, target->name);
		made->number = 0;
	}
	for (size_t i = 0; i < g->nfields; i++) {
		CLEAN_STR text = STR_INIT(PATH_SIZE);

		if (g->fields[i]->unless_attached && lun_is_attached(&m, made))
			g->fields[i] = field_in(SECTION_LUN, "wwid");
		if (g->fields[i]->type == FIELD_SIZE)
			typed_size_add(&text, made->size);
		else if (g->fields[i]->section == SECTION_LUN)
			field_get(g->fields[i], made, &text);
		else if (g->w->ws.world == WORLD_SIMULATED)
			field_get(g->fields[i], target, &text);
		str_put(g->texts[i], sizeof g->texts[i], str_text(&text));
	}
	model_done(&m);
}

/* A LUN that was found has its own place and size. */
static void
typed_restore(struct lun_guide *g)
{
	for (size_t i = 0; i < g->nfields; i++) {
		size_t setting = setting_index(g->fields[i]);

		if (g->is_typed[setting] &&
		    (!g->offers[g->chosen].size ||
		     field_among(g->fields[i], "lun.name lun.letter")))
			str_put(g->texts[i], sizeof *g->texts, g->typed[setting]);
	}
}

void
lun_guide_choose(struct lun_guide *g, size_t offer)
{
	const char *left_out = g->offers[offer].new_target
				       ? "lun.target lun.wwid quorum.share"
				       : "target.portal target.iqn target.chap_user lun.wwid "
					 "quorum.share";
	bool hyperv = g->w->ws.model.cluster.platform == PLATFORM_HYPERV;

	g->chosen = offer;
	g->nfields = 0;
	if (g->offers[offer].share) {
		g->fields[g->nfields++] = field_in(SECTION_QUORUM, "share");
		g->texts[0][0] = '\0';
	}
	for (size_t i = 0; i < LUN_GUIDE_SETTINGS && !g->offers[offer].share; i++)
		if (!word_in(left_out, settings[i]) &&
		    (hyperv || strcmp(settings[i], "lun.letter")))
			g->fields[g->nfields++] = field_find(settings[i]);
	if (lun_guide_adds(g) && !g->offers[offer].share)
		texts_propose(g, &g->offers[offer]);
	typed_restore(g);
}

/* The last two rows are kept for the file share and the new target. */
static bool
offers_are_full(const struct lun_guide *g)
{
	return g->noffers >= LUN_GUIDE_OFFERS - 2;
}

static bool
lun_is_spare(const struct lun_guide *g, const struct map_lun *l)
{
	if (l->lun->use != g->use || model_lun_leaves(&g->w->ws.model, l->lun))
		return false;
	if (g->pending.state && !strcmp(l->lun->name, g->pending.lun))
		return !g->pending.adds_lun;
	if (g->pending.state && !strcmp(l->lun->name, g->pending.old_lun))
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
	snprintf(o->id, sizeof o->id, "lun %s", l->name);
	snprintf(o->label, sizeof o->label, _("%s (%s, in the cluster file)"), l->name,
		 str_text(&size));
}

static void
disk_offer(struct lun_guide *g, const struct lun_row *r)
{
	const struct target *t = targets_first_attached(&g->w->ws.model);
	CLEAN_STR size = STR_INIT(64);

	if (!t || r->probed->verdict != LUN_EMPTY || offers_are_full(g))
		return;
	struct lun_offer *o = &g->offers[g->noffers++];

	size_print_rounded(r->size_bytes, &size);
	*o = (struct lun_offer){ .size = r->size_bytes };
	str_put(o->target, sizeof o->target, t->name);
	str_put(o->wwid, sizeof o->wwid, r->probed->wwid);
	snprintf(o->id, sizeof o->id, "wwid %.32s", r->probed->wwid);
	snprintf(o->label, sizeof o->label, "%.32s (%s, %s)", r->probed->wwid, str_text(&size),
		 _("empty"));
}

/* A probe does not say on which target it found a LUN, so this needs a single one. */
void
lun_guide_found(struct lun_guide *g, const struct lun_rows *rows)
{
	const struct model *m = &g->w->ws.model;
	const struct lun_offer chosen = g->offers[g->chosen];
	const struct lun_row *r;

	g->noffers = g->in_file;
	vec_each(r, &rows->rows) {
		CLEAN_STR size = STR_INIT(64);

		if (r->attached)
			disk_offer(g, r);
		if (r->lun || r->attached || r->probed->verdict != LUN_EMPTY || m->targets.n != 1 ||
		    offers_are_full(g))
			continue;
		struct lun_offer *o = &g->offers[g->noffers++];

		typed_size_add(&size, r->size_bytes);
		*o = (struct lun_offer){ .number = r->probed->number, .size = r->size_bytes };
		str_put(o->target, sizeof o->target, m->targets.at[0].name);
		snprintf(o->id, sizeof o->id, "number %u", o->number);
		snprintf(o->label, sizeof o->label, _("number %u on %s (%s, empty)"), o->number,
			 m->targets.at[0].name, str_text(&size));
	}
	if (g->use == LUN_QUORUM && m->cluster.platform == PLATFORM_HYPERV) {
		struct lun_offer *o = &g->offers[g->noffers++];

		*o = (struct lun_offer){ "share", .share = true };
		str_put(o->label, sizeof o->label, _("a file share, in place of a LUN"));
	}
	struct lun_offer *last = &g->offers[g->noffers++];

	*last = (struct lun_offer){ "new-target", .new_target = true };
	str_put(last->label, sizeof last->label, _("a LUN on a new target"));
	for (g->chosen = g->noffers - 1; g->chosen; g->chosen--)
		if (!strcmp(g->offers[g->chosen].id, chosen.id))
			return;
	if (strcmp(g->offers[0].id, chosen.id) != 0)
		lun_guide_choose(g, 0);
}

int
lun_guide_refusal(const struct wizard *w, enum lun_use use, struct err *err)
{
	const struct lun *used[MAILBOXES_MAX];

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

static void
offers_fill(struct lun_guide *g)
{
	const struct model *m = &g->w->ws.model;
	const struct map_lun *l;

	g->offers[g->noffers++] = (struct lun_offer){ .id = "new" };
	str_put(g->offers[0].label, sizeof g->offers[0].label, _("a new LUN"));
	if (m->targets.n)
		str_put(g->probe_via, sizeof g->probe_via,
			m->targets.at[m->targets.n - 1].probe_via);
	if (g->w->map)
		vec_each(l, &g->w->map->luns)
			if (lun_is_spare(g, l) && !offers_are_full(g))
				spare_offer(g, l->lun);
	g->in_file = g->noffers;
	lun_guide_choose(g, 0);
}

void
lun_guide_fill(struct lun_guide *g, struct wizard *w, enum lun_use use)
{
	*g = (struct lun_guide){ .w = w, .use = use };
	offers_fill(g);
}

static uint64_t
values_hash(const struct lun_guide *g)
{
	CLEAN_STR all = STR_INIT(FILE_MAX);

	str_add(&all, g->offers[g->chosen].id);
	for (size_t i = 0; i < g->nfields && lun_guide_adds(g); i++)
		str_addf(&all, "\n%s", g->texts[i]);
	return hash64(all.s, all.len);
}

static void
pending_take(struct lun_guide *g)
{
	const struct model *m = &g->w->ws.model;
	const struct lun *l = g->pending.adds_lun ? model_lun(m, g->pending.lun) : NULL;
	const void *objects[SECTION__COUNT] = {
		[SECTION_LUN] = l, [SECTION_TARGET] = model_target(m, g->pending.target),
		[SECTION_QUORUM] = *g->pending.lun ? NULL : &m->quorum,
	};

	for (size_t i = 0; i < LUN_GUIDE_SETTINGS; i++) {
		const struct field *f = field_find(settings[i]);
		CLEAN_STR text = STR_INIT(PATH_SIZE);

		if (!objects[f->section] || (*g->pending.target && field_among(f, "lun.target")))
			continue;
		if (l && f->type == FIELD_SIZE)
			typed_size_add(&text, l->size);
		else
			field_get(f, objects[f->section], &text);
		g->is_typed[i] = str_put(g->typed[i], sizeof *g->typed, str_text(&text));
	}
}

void
lun_guide_load(struct lun_guide *g, struct wizard *w, const struct lun_change *c)
{
	size_t chosen = 0;

	*g = (struct lun_guide){ .w = w, .use = c->use, .pending = *c };
	pending_take(g);
	offers_fill(g);
	lun_guide_found(g, &(struct lun_rows){ 0 });
	for (size_t i = 0; i < g->noffers; i++)
		if (*c->target ? g->offers[i].new_target
		    : *c->lun  ? !strcmp(g->offers[i].name, c->lun)
			       : g->offers[i].share)
			chosen = i;
	lun_guide_choose(g, chosen);
	g->pending_hash = values_hash(g);
}

bool
lun_guide_corrects(const struct lun_guide *g)
{
	return g->pending.state && values_hash(g) != g->pending_hash;
}

int
lun_guide_init(struct lun_guide *g, struct wizard *w, enum lun_use use, struct err *err)
{
	if (w->running)
		return err_set(err, E_BUSY, "%s",
			       _("A run is in progress. Wait for it to finish, or stop it with "
				 "Ctrl-C."));
	if (lun_guide_refusal(w, use, err))
		return err->code;
	lun_guide_fill(g, w, use);
	return 0;
}

int
lun_guide_set(struct lun_guide *g, size_t field, const char *text, struct err *err)
{
	CLEANUP(freep) char *old = xstrdup(g->texts[field]);
	size_t setting = setting_index(g->fields[field]);
	struct model m;

	text += strspn(text, " ");
	model_init(&m);
	int code = str_put(g->texts[field], sizeof *g->texts, text)
			   ? lun_guide_model(g, &m, err)
			   : setting_too_long(err, text, sizeof *g->texts - 1);

	model_done(&m);
	if (code) {
		str_put(g->texts[field], sizeof *g->texts, old);
		return E_INPUT;
	}
	g->is_typed[setting] = str_put(g->typed[setting], sizeof *g->typed, text);
	return 0;
}
