/* The edit that a choice of "Quorum move" or "Add storage" makes to the cluster file. */
#include "wizard/lunguide.h"

#include "base/nls.h"
#include "base/paths.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "wizard/change.h"

enum { FILE_MAX = 4 << 20 };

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
	struct target *t = g->offers[g->chosen].new_target ? lun_guide_target_add(g, m) : NULL;

	if (t)
		str_put(l->target, sizeof l->target, t->name);
	for (size_t i = 1; i < g->nfields; i++) {
		bool of_lun = g->fields[i]->section == SECTION_LUN;

		/* The other fields can still be judged; lun_guide_missing() finds this one. */
		if (!of_lun && !*g->texts[i])
			continue;
		if (typed_set(g->fields[i], m, of_lun ? (void *)l : t, g->texts[i], err))
			return NULL;
	}
	return l;
}

size_t
lun_guide_missing(const struct lun_guide *g)
{
	for (size_t i = 0; i < g->nfields && lun_guide_adds(g); i++)
		if (!*g->texts[i] && g->fields[i]->section != SECTION_LUN &&
		    !field_among(g->fields[i], "target.chap_user"))
			return i;
	return g->nfields;
}

static int
missing_refuse(const struct lun_guide *g, struct err *err)
{
	size_t i = lun_guide_missing(g);

	if (i == g->nfields || g->offers[g->chosen].share)
		return 0;
	return err_set(err, E_INPUT, _("%s: %s"), lun_guide_label(g->fields[i]),
		       _("a value is missing"));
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
	lun_change_strip(&g->pending, m);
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
	if (g->w->setup.sv->inventory_read(m, g->w->ws.path, change_first_error, err))
		return E_INPUT;
	lun_change_strip(&g->pending, m);
	if (field_set(g->fields[0], m, &m->quorum, g->texts[0], err))
		return E_INPUT;
	m->quorum.lun[0] = '\0';
	return model_validate(m, change_first_error, err) ? E_INPUT : 0;
}

int
lun_guide_model(const struct lun_guide *g, struct model *m, struct err *err)
{
	size_t iqn = lun_guide_index(g, "target.iqn");

	if (g->offers[g->chosen].share)
		return share_change(g, m, err);
	const struct lun *l = model_change(g, m, err);

	if (l && iqn < g->nfields && !*g->texts[iqn])
		model_target(m, l->target)->iqn[0] = '\0';
	return l ? 0 : E_INPUT;
}

static void
change_describe(const struct lun_guide *g, const struct lun *l, struct str *out)
{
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
	if (lun_guide_is_manual(g))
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

	if (missing_refuse(g, err))
		return E_INPUT;
	model_init(&m);
	bool share = g->offers[g->chosen].share;
	const struct lun *l = share ? NULL : model_change(g, &m, err);

	if (l)
		change_describe(g, l, out);
	else if (share && !share_change(g, &m, err))
		str_addf(out, _("The file share %s becomes the witness."), m.quorum.share);
	model_done(&m);
	return err->code ? E_INPUT : 0;
}

int
lun_guide_save(const struct lun_guide *g, struct err *err)
{
	CLEAN_STR before = STR_INIT(FILE_MAX);
	CLEANUP(model_done) struct model m = { 0 };

	model_init(&m);
	if (missing_refuse(g, err) || lun_guide_model(g, &m, err) ||
	    file_read(g->w->ws.path, &before, err))
		return E_INPUT;
	if (!g->w->offline)
		lun_change_note(g->w, &before);
	return g->w->setup.sv->inventory_write(&m, g->w->ws.path, err);
}

static char *
summary_of(const struct lun_guide *g)
{
	return xasprintf(g->use == LUN_QUORUM ? _("New quorum: %s.") : _("New LUN for VMs: %s."),
			 lun_guide_name(g));
}

void
lun_guide_apply(const struct lun_guide *g)
{
	CLEANUP(freep) char *summary = summary_of(g);

	change_begin(g->w, "", summary);
	g->w->change->of_lun = true;
}

int
lun_guide_try(const struct lun_guide *g, struct err *err)
{
	CLEANUP(freep) char *summary = summary_of(g);
	CLEAN_STR before = STR_INIT(FILE_MAX);

	if (file_read(g->w->ws.path, &before, err) || lun_guide_save(g, err))
		return err->code;
	change_try(g->w, summary, &before);
	g->w->change->of_lun = true;
	return 0;
}
