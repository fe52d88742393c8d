/* What a survey has found, as choices for the forms: see foundoffers.h. */
#include "engine/survey/foundoffers.h"

#include <stdio.h>

#include "base/nls.h"

void
findings_merge(struct findings *kept, const struct findings *more)
{
	struct found_target *t;

	for (size_t i = 0; i < more->hosts.n; i++)
		if (more->hosts.at[i].nnics)
			vec_push(&kept->hosts, more->hosts.at[i]);
	if (!*more->portal && !more->targets.n)
		return;
	str_put(kept->portal, sizeof kept->portal, more->portal);
	vec_each(t, &kept->targets)
		vec_free(&t->luns);
	kept->targets.n = 0;
	vec_each(t, &more->targets) {
		struct found_target *copy = vec_add(&kept->targets);

		str_put(copy->iqn, sizeof copy->iqn, t->iqn);
		for (size_t i = 0; i < t->luns.n; i++)
			vec_push(&copy->luns, t->luns.at[i]);
	}
}

struct findings *
findings_keep(const struct findings *found)
{
	struct findings *kept = xcalloc(1, sizeof *kept);

	findings_merge(kept, found);
	return kept;
}

static const struct found_target *
target_of(const struct findings *found, const struct model *m, const struct lun *l)
{
	const struct target *own = model_target(m, l->target);

	for (size_t i = 0; found && own && i < found->targets.n; i++)
		if (!strcmp(found->targets.at[i].iqn, own->iqn))
			return &found->targets.at[i];
	return NULL;
}

const struct found_lun *
found_lun_of(const struct findings *found, const struct model *m, const struct lun *l)
{
	const struct found_target *t = target_of(found, m, l);

	for (size_t i = 0; t && i < t->luns.n; i++)
		if (*t->iqn ? t->luns.at[i].number == l->number
			    : !strcmp(t->luns.at[i].wwid, l->wwid))
			return &t->luns.at[i];
	return NULL;
}

static void
luns_offer(const struct found_target *t, struct offers *out)
{
	const struct found_lun *lun;

	vec_each(lun, &t->luns) {
		CLEAN_STR size = STR_INIT(64);
		char number[16];

		snprintf(number, sizeof number, "%u", lun->number);
		size_print_rounded(lun->size, &size);
		const char *id = *lun->wwid ? lun->wwid : number;

		offers_add(out, id, "LUN %s (%s, %s)", id, str_text(&size),
			   lun->empty ? _("empty") : lun->content);
	}
}

void
found_offers(const struct findings *found, const struct field *f, const struct model *m,
	     const void *object, struct offers *out)
{
	if (!found)
		return;
	if (f->section == SECTION_LUN && target_of(found, m, object) &&
	    !strcmp(f->key, *target_of(found, m, object)->iqn ? "number" : "wwid"))
		luns_offer(target_of(found, m, object), out);
	if (f != field_find("target.iqn") || !*found->portal ||
	    strcmp(found->portal, ((const struct target *)object)->portal) != 0)
		return;
	for (size_t i = 0; i < found->targets.n; i++)
		offers_add(out, found->targets.at[i].iqn, "%s", found->targets.at[i].iqn);
}

bool
found_has_node(const struct findings *found, const struct node *n)
{
	for (size_t h = 0; found && h < found->hosts.n; h++)
		if (!strcmp(found->hosts.at[h].name, n->name))
			return true;
	return false;
}

void
found_nic_offers(const struct findings *found, const struct node *n, size_t index,
		 struct offers *out)
{
	for (size_t h = 0; found && h < found->hosts.n; h++) {
		const struct found_host *host = &found->hosts.at[h];

		for (size_t i = 0; !strcmp(host->name, n->name) && i < host->nnics; i++) {
			const struct found_nic *nic = &host->nics[i];
			const struct nic *own = node_nic(n, nic->name);
			const char *idle = nic->carrier == CARRIER_NONE ? _("no link")
									: _("no address");

			if (!own || own == &n->nics[index])
				offers_add(out, nic->name, "%s (%s)", nic->name,
					   *nic->address ? nic->address : idle);
		}
	}
}
