/* What each node lacks for each VM, and what binds a running guest to its node. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

/* The fields of the rows. */
enum { UNCHECKED_WHAT, UNCHECKED_FOLDER };
enum { LACKS_VM, LACKS_WHAT }; /* also of "wants", and of "unreadable" with its reason */
enum { HAS_WHAT };
enum { TIED_VM, TIED_WHAT };
enum { ATTACHED_VM, ATTACHED_KIND, ATTACHED_WHAT };
enum { EMULATED_VM };

static bool
node_has(const struct reading *r, const struct status_node *n, const char *what)
{
	const struct step_row *row;

	rows_each(row, r, "has")
		if (row->node == n->node && row_is(row, HAS_WHAT, what))
			return true;
	return false;
}

static void
lack_add(const struct reading *r, const struct step_row *row, const struct node *node)
{
	const struct status_lack lack = { row_text(r, row, LACKS_VM), node->name,
					  row_text(r, row, LACKS_WHAT),
					  .unknown = !strcmp(row->kind, "unreadable") };

	vec_push(&r->s->lacks, lack);
}

static void
unchecked_read(const struct reading *r, const struct step_row *row)
{
	struct status_node *n = status_node(r->s, row->node->name);
	const struct status_vm *v;

	if (!n)
		return;
	n->unchecked = true;
	vec_each(v, &r->s->vms) {
		const struct status_lack lack = { v->id, n->node->name, _("no answer in time"),
						  .unknown = true };

		if (row_is(row, UNCHECKED_WHAT, "definitions") && v->control != CONTROL_OUTSIDE)
			vec_push(&r->s->lacks, lack);
	}
}

/* "unchecked files FOLDER": one note for each folder, which names all those nodes. */
static void
unread_remark(const struct reading *r, const struct step_row *unread)
{
	const struct node *last = NULL;
	const struct step_row *row;
	const char *nodes = "";

	rows_each(row, r, "unchecked")
		if (row->node != last && row_is(row, UNCHECKED_WHAT, "files") &&
		    row_is(row, UNCHECKED_FOLDER, unread->field[UNCHECKED_FOLDER])) {
			nodes = status_join(r->s, nodes, ", ", row->node->name);
			last = row->node;
		}
	const char *folder = row_text(r, unread, UNCHECKED_FOLDER);

	if (*folder)
		status_remark(r->s, arena_printf(r->s->arena,
						 _("Files in %s could not be read on %s, so the "
						   "state of the VMs' disks there is unknown."),
						 folder, nodes));
	else
		status_remark(r->s, arena_printf(r->s->arena,
						 _("Some files of the VMs could not be read on "
						   "%s."), nodes));
}

static void
lacks_read(const struct reading *r)
{
	const struct status_node *n;
	const struct step_row *row;

	rows_each(row, r, "lacks")
		lack_add(r, row, row->node);
	rows_each(row, r, "wants")
		vec_each(n, &r->s->nodes)
			if (n->hypervisor == HYPERVISOR_OK &&
			    !node_has(r, n, row->field[LACKS_WHAT]))
				lack_add(r, row, n->node);
	rows_each(row, r, "unreadable")
		lack_add(r, row, row->node);
	rows_each(row, r, "unchecked") {
		unchecked_read(r, row);
		if (row_is(row, UNCHECKED_WHAT, "files"))
			unread_remark(r, row);
	}
}

bool
status_files_are_read(const struct status *s)
{
	const struct status_node *n;
	const struct status_disk *d;

	vec_each(n, &s->nodes) {
		bool read = n->state == MEMBER_ONLINE && n->answers && !n->unchecked;

		vec_each(d, &n->luns)
			read &= d->reached != KNOWN_NO;
		if (read)
			return true;
	}
	return false;
}

static bool
may_take_vms(const struct status_node *n)
{
	return n && n->state == MEMBER_ONLINE && n->hypervisor == HYPERVISOR_OK;
}

static void
lack_note(struct status *s, const struct status_lack *lack)
{
	const struct status_node *n = status_node(s, lack->node);
	struct status_vm *v = status_vm(s, lack->id);

	if (!v || !may_take_vms(n))
		return;
	if (!lack->unknown)
		status_note_add(s, v, _("%s lacks %s"), lack->node, lack->what);
	else if (!n->unchecked)
		status_note_add(s, v, _("%s cannot read %s"), lack->node, lack->what);
}

/* The running guest has this, and its definition does not. The preview of a move looks for it. */
static void
attached_note(const struct reading *r, struct status_vm *v, const struct step_row *row)
{
	const char *what = row->field[ATTACHED_WHAT];
	const struct status_node *n;

	if (!row_is(row, ATTACHED_KIND, "nic")) {
		status_note_add(r->s, v, _("migrates only to a node that has %s"), what);
		return;
	}
	vec_each(n, &r->s->nodes)
		if (may_take_vms(n) && !node_has(r, n, what))
			status_note_add(r->s, v, _("cannot migrate to %s, which lacks %s"),
					n->node->name, what);
}

void
status_fit_read(const struct reading *r)
{
	struct status *s = r->s;
	const struct status_lack *lack;
	const struct step_row *row;
	struct status_vm *v;

	lacks_read(r);
	vec_each(lack, &s->lacks)
		lack_note(s, lack);
	rows_each(row, r, "tied") {
		if (!(v = status_vm(s, row->field[TIED_VM])) || v->tied)
			continue;
		v->tied = row_text(r, row, TIED_WHAT);
		if (*v->tied)
			status_note_add(s, v, _("cannot migrate live: %s"), v->tied);
	}
	rows_each(row, r, "attached")
		if ((v = status_vm(s, row->field[ATTACHED_VM])) &&
		    !strcmp(v->node, row->node->name))
			attached_note(r, v, row);
	rows_each(row, r, "emulated")
		if ((v = status_vm(s, row->field[EMULATED_VM])) &&
		    !strcmp(v->node, row->node->name))
			status_note_add(s, v, _("emulated, although %s has KVM"), v->node);
}
