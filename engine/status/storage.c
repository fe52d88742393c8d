/* The storage in a status: LUNs, their paths, SBD devices, the witness and free space. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

/* Space is low, or nearly gone, below both a share of the whole and an amount. A LUN of any size is
 * low below that share, because GFS2 then slows down. */
enum { LOW_PERCENT = 10, LOW_GIB = 50, GONE_PERCENT = 2, GONE_GIB = 2 };

static struct status_disk *
node_lun(struct status_node *n, const char *name)
{
	struct status_disk *d = status_node_lun(n, name);

	if (d)
		return d;
	d = vec_add(&n->luns);
	d->name = name;
	return d;
}

static bool
job_runs(const struct reading *r)
{
	const struct step_row *row;

	rows_each(row, r, "busy")
		if (row_is(row, 0, "job"))
			return true;
	return false;
}

/* A LUN may be reported twice for one node, by its mount and by its session: any loss counts. */
static void
lun_read(const struct reading *r, const struct step_row *row)
{
	struct status_node *n = status_member(r->s, row->field[1]);

	if (!n || n->state == MEMBER_UNCLEAN || (row->node != r->s->viewer && row->node != n->node))
		return;
	/* A job such as `resume` waits for the mount, and fails if it does not come. */
	if (row_is(row, 2, "unmounted") && job_runs(r))
		return;
	struct status_disk *d = node_lun(n, row_text(r, row, 0));

	d->redirected |= row_is(row, 2, "redirected");
	if (!row_is(row, 2, "ok") && !row_is(row, 2, "redirected"))
		d->reached = KNOWN_NO;
	else if (d->reached == KNOWN_UNKNOWN)
		d->reached = KNOWN_YES;
}

static int
disk_compare(const void *a, const void *b)
{
	return strcmp(((const struct status_disk *)a)->name, ((const struct status_disk *)b)->name);
}

static void
device_read(const struct reading *r, struct status_node *n, const struct step_row *row)
{
	enum known reached = row_is(row, 1, "ok") ? KNOWN_YES : KNOWN_NO;
	struct status_disk *d;

	if (!strcmp(row->kind, "paths")) {
		d = node_lun(n, row_text(r, row, 0));
		d->paths_up = row_number(row, 1);
		d->paths = row_number(row, 2);
		d->paths_lost = row_text(r, row, 3);
	} else if (!strcmp(row->kind, "sbd")) {
		d = vec_add(&n->sbd);
		d->name = row_text(r, row, 0);
		d->reached = status_reaches_lun(n, d->name) == KNOWN_NO ? KNOWN_NO : reached;
		qsort(n->sbd.at, n->sbd.n, sizeof *d, disk_compare);
	} else if (!strcmp(row->kind, "witness")) {
		n->witness = reached;
		if (reached == KNOWN_NO && !status_has(r->s, TROUBLE_WITNESS_DOWN))
			status_trouble_add(r->s, TROUBLE_WITNESS_DOWN, "", "",
					   _("The witness %s is not online. Check its disk or file share."),
					   row->field[0]);
	}
}

static void
lun_count(struct status *s, const struct status_node *n, const struct status_disk *d)
{
	struct status_lun *l, *found = NULL;

	if (d->reached == KNOWN_UNKNOWN)
		return;
	vec_each(l, &s->luns)
		if (!strcmp(l->name, d->name))
			found = l;
	if (!found) {
		found = vec_add(&s->luns);
		*found = (struct status_lun){ .name = d->name, .lost_on = "" };
	}
	found->asked++;
	if (d->reached == KNOWN_YES)
		found->reached++;
	else
		found->lost_on = status_join(s, found->lost_on, ", ", n->node->name);
}

static bool
lun_is_used_on(const struct status *s, const char *lun, const char *node)
{
	const struct status_vm *v;

	vec_each(v, &s->vms)
		if (!strcmp(v->node, node) && v->luns.n && status_needs_lun(v, lun))
			return true;
	return false;
}

static void
lun_judge(struct status *s, const struct status_lun *l)
{
	struct status_trouble *t;
	struct status_node **n;

	vec_each(n, &s->members) {
		const char *node = (*n)->node->name;

		if (status_reaches_lun(*n, l->name) != KNOWN_NO)
			continue;
		t = status_trouble_add(s, TROUBLE_LUN, l->reached ? node : "", l->name,
				       _("The LUN %s is not available on %s."), l->name,
				       l->reached ? node : l->lost_on);
		if (!l->reached || lun_is_used_on(s, l->name, node))
			t->level = STATUS_CRITICAL;
	}
}

static void
devices_judge(struct status *s, const struct status_node *n)
{
	const char *node = n->node->name;
	const struct status_disk *d;

	vec_each(d, &n->luns) {
		if (d->reached == KNOWN_NO)
			continue;
		if (d->redirected)
			status_trouble_add(s, TROUBLE_REDIRECTED, node, d->name,
					   _("%s reaches the LUN %s only through another node."),
					   node, d->name);
		if (d->paths_up < d->paths && d->paths_lost && *d->paths_lost)
			status_trouble_add(s, TROUBLE_PATH, node, d->name,
					   _("Storage paths from %s to the LUN %s: only %u of %u "
					     "are up. Lost: %s."),
					   node, d->name, d->paths_up, d->paths, d->paths_lost);
		else if (d->paths_up < d->paths)
			status_trouble_add(s, TROUBLE_PATH, node, d->name,
					   _("Storage paths from %s to the LUN %s: only %u of %u are up."),
					   node, d->name, d->paths_up, d->paths);
	}
	vec_each(d, &n->sbd)
		if (d->reached == KNOWN_NO)
			status_trouble_add(s, TROUBLE_SBD, node, d->name,
					   _("%s cannot read the SBD device %s."), node, d->name);
}

/* ---- free space ---- */

static void
space_read(const struct reading *r, const struct step_row *row)
{
	struct status_space *known, space = {
		.kind = (enum space_kind)row_choice(row, 0, space_kind_ids),
		.name = row_text(r, row, 1),
		.free = row_bytes(row, 2),
		.size = row_bytes(row, 3),
		.promised = row_bytes(row, 4),
	};

	if (!space.size)
		return;
	space.node = space.kind == SPACE_LUN ? "" : row->node->name;
	vec_each(known, &r->s->spaces)
		if (known->kind == space.kind && !strcmp(known->node, space.node) &&
		    !strcmp(known->name, space.name)) {
			if (space.free < known->free)
				*known = space;
			return;
		}
	vec_push(&r->s->spaces, space);
}

static bool
space_is_below(const struct status_space *p, uint64_t percent, uint64_t gib)
{
	return p->free < p->size / 100 * percent && p->free < gib << 30;
}

static void
space_judge(struct status *s, const struct status_space *p)
{
	const char *left = status_size(s, p->free), *size = status_size(s, p->size);
	bool low = space_is_below(p, LOW_PERCENT, LOW_GIB), overbooked = p->promised > p->free;
	struct status_trouble *t;

	if (p->kind == SPACE_BACKING && overbooked)
		t = status_trouble_add(s, TROUBLE_SPACE, p->node, p->name,
				       _("The LUN files in %s on %s can still grow by %s, but only %s are free."),
				       p->name, p->node, status_size(s, p->promised), left);
	else if (p->kind == SPACE_ROOT && low)
		t = status_trouble_add(s, TROUBLE_SPACE, p->node, p->name,
				       _("The system disk of %s is nearly full: %s of %s are free."),
				       p->node, left, size);
	else if (p->kind == SPACE_LUN && p->free < p->size / 100 * LOW_PERCENT)
		t = status_trouble_add(s, TROUBLE_SPACE, "", p->name,
				       _("The LUN %s is nearly full: %s of %s are free."), p->name,
				       left, size);
	else
		return;
	if (space_is_below(p, GONE_PERCENT, GONE_GIB))
		t->level = STATUS_CRITICAL;
}

static void
spaces_judge(const struct reading *r)
{
	const struct status_space *p;
	const struct step_row *row;

	rows_each(row, r, "space")
		space_read(r, row);
	vec_each(p, &r->s->spaces)
		space_judge(r->s, p);
	rows_each(row, r, "unreached")
		if (!(row->node->roles & ROLE_HYPERVISOR) && r->s->quorate)
			status_trouble_add(r->s, TROUBLE_SPACE, row->node->name, "",
					   _("The free space on %s could not be checked: %s."),
					   row->node->name, row->field[1]);
}

void
status_storage_judge(const struct reading *r)
{
	struct status *s = r->s;
	const struct status_disk *d;
	const struct status_lun *l;
	const struct step_row *row;
	struct status_node **n;

	rows_each(row, r, "lun")
		lun_read(r, row);
	vec_each(n, &s->members) {
		for (size_t i = 0; i < r->n; i++)
			if (r->rows[i].node == (*n)->node)
				device_read(r, *n, &r->rows[i]);
		vec_each(d, &(*n)->luns)
			lun_count(s, *n, d);
	}
	vec_each(l, &s->luns)
		lun_judge(s, l);
	vec_each(n, &s->members)
		devices_judge(s, *n);
	spaces_judge(r);
}
