/* The storage in a status: LUNs, their paths, SBD devices, the witness and free space. */
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "engine/status/reading.h"

/* Space is low, or nearly gone, below both a share of the whole and an amount. A LUN of any size is
 * low below that share, because GFS2 then slows down. */
enum { LOW_PERCENT = 10, LOW_GIB = 50, GONE_PERCENT = 2, GONE_GIB = 2 };

/* The fields of the rows. */
enum { LUN_ROW_NAME, LUN_ROW_NODE, LUN_ROW_STATE };
enum { PATHS_LUN, PATHS_UP, PATHS_ALL, PATHS_LOST };
enum { DEVICE_NAME, DEVICE_STATE }; /* of "sbd" and "witness" */
enum { SPACE_ROW_KIND, SPACE_ROW_NAME, SPACE_ROW_FREE, SPACE_ROW_SIZE, SPACE_ROW_PROMISED };
enum { BUSY_WITH };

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
		if (row_is(row, BUSY_WITH, "job"))
			return true;
	return false;
}

/* A LUN may be reported twice for one node, by its mount and by its session: any loss counts. */
static void
lun_read(const struct reading *r, const struct step_row *row)
{
	struct status_node *n = status_member(r->s, row->field[LUN_ROW_NODE]);

	if (!n || n->state == MEMBER_UNCLEAN || (row->node != r->s->viewer && row->node != n->node))
		return;
	/* A job such as `resume` waits for the mount, and fails if it does not come. */
	if (row_is(row, LUN_ROW_STATE, "unmounted") && job_runs(r))
		return;
	struct status_disk *d = node_lun(n, row_text(r, row, LUN_ROW_NAME));

	d->redirected |= row_is(row, LUN_ROW_STATE, "redirected");
	if (!row_is(row, LUN_ROW_STATE, "ok") && !row_is(row, LUN_ROW_STATE, "redirected"))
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
	enum known reached = row_is(row, DEVICE_STATE, "ok") ? KNOWN_YES : KNOWN_NO;
	struct status_disk *d;

	if (!strcmp(row->kind, "paths")) {
		d = node_lun(n, row_text(r, row, PATHS_LUN));
		d->paths_up = row_number(row, PATHS_UP);
		d->paths = row_number(row, PATHS_ALL);
		d->paths_lost = row_text(r, row, PATHS_LOST);
	} else if (!strcmp(row->kind, "sbd")) {
		d = vec_add(&n->sbd);
		d->name = row_text(r, row, DEVICE_NAME);
		d->reached = status_reaches_lun(n, d->name) == KNOWN_NO ? KNOWN_NO : reached;
		qsort(n->sbd.at, n->sbd.n, sizeof *d, disk_compare);
	} else if (!strcmp(row->kind, "witness")) {
		n->witness = reached;
		n->witness_name = row_text(r, row, DEVICE_NAME);
		if (reached == KNOWN_NO && !status_has(r->s, TROUBLE_WITNESS_DOWN))
			status_trouble_add(r->s, TROUBLE_WITNESS_DOWN, "", "",
					   _("The witness %s is not online. Check its disk or file share."),
					   row->field[DEVICE_NAME]);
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

/* ---- edits that are not applied ---- */

/* Others may have given the witness disk another name, such as "Cluster Disk 1". */
const struct lun *
status_witness_lun(const struct status *s, const struct status_node *n)
{
	const struct lun *l;

	vec_each(l, &s->model->luns)
		if (n->witness != KNOWN_UNKNOWN && !strcasecmp(l->name, n->witness_name))
			return l;
	l = model_lun(s->model, s->model->quorum.lun);
	return l && status_node_lun(n, l->name) ? l : NULL;
}

/* The SBD devices or the witness in use, with blanks. NULL unless all are LUNs of the file. */
static const char *
quorum_luns(struct status *s, const struct status_node *n)
{
	const struct lun *witness = n->witness != KNOWN_UNKNOWN ? status_witness_lun(s, n) : NULL;
	const char *names = witness ? witness->name : "";
	const struct status_disk *d;

	vec_each(d, &n->sbd) {
		if (!model_lun(s->model, d->name))
			return NULL;
		names = status_join(s, names, " ", d->name);
	}
	return *names ? names : NULL;
}

/* A node in service reports each LUN that it has, or that the cluster wants it to have. */
static bool
is_only_in_file(const struct reading *r, const struct lun *l)
{
	const struct step_row *row;
	struct status_node **n;
	bool asked = false;

	rows_each(row, r, "local")
		if (row_is(row, MESSAGE_ROW_ID, "storage-unknown"))
			return false;
	rows_each(row, r, "remark")
		if (row_is(row, MESSAGE_ROW_ID, "paths-unknown") &&
		    row_is(row, MESSAGE_ROW_SUBJECT, l->name))
			return false;
	vec_each(n, &r->s->members) {
		const char *quorum = quorum_luns(r->s, *n);

		if (status_node_lun(*n, l->name) ||
		    (l->use == LUN_QUORUM && (quorum ? word_in(quorum, l->name) : (*n)->sbd.n > 0)))
			return false;
		asked |= (*n)->answers && (*n)->state == MEMBER_ONLINE && (*n)->luns.n;
	}
	return asked;
}

static void
quorum_edit_note(struct status *s, const char *used)
{
	const struct lun *wanted[MAILBOXES_MAX];
	bool differs = *s->model->quorum.share;

	for (size_t i = model_mailboxes(s->model, wanted); i-- > 0;)
		differs |= !word_in(used, wanted[i]->name);
	if (!differs)
		return;
	const char *text = arena_printf(s->arena, s->model->cluster.platform == PLATFORM_LINUX
		? _("The change of [quorum] is not applied: SBD uses LUN %s.")
		: _("The change of [quorum] is not applied: the witness is LUN %s."),
		used);

	status_remark(s, text)->quorum_edit = true;
}

/* These are notes, and no troubles: nothing that the cluster relies on is missing. */
static void
edits_note(const struct reading *r)
{
	struct status *s = r->s;
	const struct lun *l;

	if (!s->quorate || s->model->cluster.adopted)
		return;
	const char *used = quorum_luns(s, status_node(s, s->viewer->name));

	vec_each(l, &s->model->luns)
		if (!model_lun_leaves(s->model, l) && is_only_in_file(r, l))
			status_remark(s, arena_printf(s->arena,
						      _("The LUN %s is not applied: it is only in the "
							"cluster file. 'bascule apply' adds it."),
						      l->name));
	if (used)
		quorum_edit_note(s, used);
}

/* ---- free space ---- */

static void
space_read(const struct reading *r, const struct step_row *row)
{
	struct status_space *known, space = {
		.kind = (enum space_kind)row_choice(row, SPACE_ROW_KIND, space_kind_ids),
		.name = row_text(r, row, SPACE_ROW_NAME),
		.free = row_bytes(row, SPACE_ROW_FREE),
		.size = row_bytes(row, SPACE_ROW_SIZE),
		.promised = row_bytes(row, SPACE_ROW_PROMISED),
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
					   row->node->name, row->field[UNREACHED_WHY]);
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
	edits_note(r);
	spaces_judge(r);
}
