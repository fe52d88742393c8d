/* A simulated iSCSI portal. It has the LUNs of the cluster file, and a NAS has a few more. The
 * faults that make "initiator/connect" say no-discovery, not-offered or refused show here too. */
#include <stdio.h>
#include <string.h>
#include "backends/sim/siminner.h"
#include "backends/sim/sim.h"
#include "base/nls.h"
#include "engine/port/probe.h"

static const struct {
	uint64_t size;
	const char *kind, *label;
} spares[] = {
	{ 1ULL << 30, "", "" },
	{ 500ULL << 30, "", "" },
	{ 1ULL << 30, "", "" },
	{ 2ULL << 40, "ext4", "backup" },
};

static bool
connect_says(const struct sim *s, const struct model *m, const struct target *t,
	     const struct node *node, const char *message)
{
	const struct fault *f;
	const struct node *n;
	const struct lun *l;

	vec_each(f, &s->faults.all) {
		if (f->kind != FAULT_SAYS || !str_starts(f->says, message))
			continue;
		if (!strcmp(f->where, "initiator/connect"))
			return true;
		vec_each(n, &m->nodes)
			vec_each(l, &m->luns) {
				CLEANUP(freep) char *key =
					xasprintf("initiator/connect(%s,%s)", n->name, l->name);

				if ((!node || node == n) && !strcmp(l->target, t->name) &&
				    !strcmp(f->where, key))
					return true;
			}
	}
	return false;
}

static const char *
content_of(const struct sim *s, const struct lun *l)
{
	CLEANUP(freep) char *formatted = xasprintf("lun.formatted(%s)", l->name);

	if (!sim_world_has(&s->world, "fact", formatted))
		return faults_fill_lun(&s->faults, l) ? "ext4" : "";
	if (s->model->cluster.platform == PLATFORM_HYPERV)
		return "gpt";
	return l->use == LUN_QUORUM ? "sbd" : "gfs2";
}

static void
lun_add(struct probe_target *to, unsigned number, uint64_t size, const char *kind,
	const char *label)
{
	struct probe_lun *l = vec_add(&to->luns);

	l->number = number;
	l->size_bytes = size;
	l->pr.known = l->pr.supported = true;
	l->nsigns = *kind != '\0';
	l->verdict = *kind ? LUN_SIGNED : LUN_EMPTY;
	str_put(l->signs->kind, sizeof l->signs->kind, kind);
	str_put(l->signs->label, sizeof l->signs->label, label);
	snprintf(l->wwid, sizeof l->wwid, "naa.6001405%016llx%09x",
		 (unsigned long long)hash64(to->iqn, strlen(to->iqn)), number);
}

static void
luns_add(const struct sim *s, const struct target *t, struct probe_target *to)
{
	for (unsigned number = 0; number < PROBE_TRIALS; number++) {
		bool spare = t->kind == TARGET_NAS && number < sizeof spares / sizeof *spares;
		const struct lun *l, *own = NULL;

		vec_each(l, &s->model->luns)
			if (l->number == number && !strcmp(l->target, t->name))
				own = l;
		if (spare && (!own || (own->size == spares[number].size && !*content_of(s, own))))
			lun_add(to, number, spares[number].size, spares[number].kind,
				spares[number].label);
		else if (own)
			lun_add(to, number, own->size, content_of(s, own), "");
	}
}

void
sim_portal(const struct sim *s, const struct model *m, const struct target *t,
	   const struct node *node, struct probe_result *r, struct err *err)
{
	if (connect_says(s, m, t, NULL, "no-discovery")) {
		err_set(err, -ECONNREFUSED, _("cannot connect: connection refused"));
		return;
	}
	r->listed = true;
	if (connect_says(s, m, t, node, "not-offered") ||
	    (node && connect_says(s, m, t, node, "refused")))
		return;
	struct probe_target *to = vec_add(&r->targets);

	if (*t->iqn)
		str_put(to->iqn, sizeof to->iqn, t->iqn);
	else
		snprintf(to->iqn, sizeof to->iqn, "iqn.2026-01.org.example.simulated:%.100s",
			 t->name);
	luns_add(s, t, to);
}
