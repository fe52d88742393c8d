/* Whether the disks that the nodes would boot have a VM's newest data. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/job.h"
#include "engine/status/program.h"
#include "engine/status/reading.h"

enum { COMMAND_MAX = 2048 };

/* The fields of the rows. */
enum { FILE_ROW_PATH, FILE_ROW_REAL };
enum { SNAPSHOT_ROW_VM, SNAPSHOT_ROW_NAME, SNAPSHOT_ROW_PATH };
enum { OVERLAY_DISK, OVERLAY_FILE, OVERLAY_AGE_MS, OVERLAY_STATE, OVERLAY_BETWEEN };

/* The drive's path without symbolic links, or NULL if its node has not said. */
static const char *
real_path(const struct reading *r, const struct step_row *drive)
{
	const struct step_row *row;

	rows_each(row, r, "file")
		if (row->node == drive->node &&
		    row_is(row, FILE_ROW_PATH, drive->field[DRIVE_PATH]))
			return row->field[FILE_ROW_REAL];
	return NULL;
}

static bool
leads_to(const struct reading *r, const struct step_row *drive, const char *path)
{
	const char *real = real_path(r, drive);

	return path && (row_is(drive, DRIVE_PATH, path) || (real && !strcmp(real, path)));
}

static bool
is_same_file(const struct reading *r, const struct step_row *a, const struct step_row *b)
{
	return row_is(a, DRIVE_PATH, b->field[DRIVE_PATH]) || leads_to(r, a, real_path(r, b));
}

/* A row of that kind with the same VM and file, from this node or else from any. */
static const struct step_row *
same_file_find(const struct reading *r, const char *kind, const struct step_row *drive,
	       const struct node *node)
{
	const struct step_row *row;

	rows_each(row, r, kind)
		if ((!node || row->node == node) && row_is(row, DRIVE_VM, drive->field[DRIVE_VM]) &&
		    is_same_file(r, row, drive))
			return row;
	return NULL;
}

/* The running guest's drive with the same target. */
static const struct step_row *
writer_find(const struct reading *r, const struct step_row *drive)
{
	const struct step_row *row;

	rows_each(row, r, "writes")
		if (row_is(row, DRIVE_VM, drive->field[DRIVE_VM]) &&
		    row_is(row, DRIVE_TARGET, drive->field[DRIVE_TARGET]))
			return row;
	return NULL;
}

static void
remedy_set(struct status *s, struct status_trouble *t, const char *remedy)
{
	size_t length = strlen(t->text);

	if (t->remedy)
		return;
	t->text = status_join(s, t->text, " ", remedy);
	t->remedy = t->text + length + 1;
}

/* ---- the running guest ---- */

/* The rows of a chain come from the top down. */
static bool
is_above(const struct reading *r, const struct step_row *base, const struct step_row *top,
	 const char *path)
{
	const struct step_row *row = top;

	while (row && row < base && !row_is(row, DRIVE_PATH, path))
		row = row_next(r, "backing", row, false);
	return row && row < base;
}

/* Without --base, libvirt would also merge a linked clone into its template. */
static const char *
blockcommit_text(const struct reading *r, const struct status_vm *v, const struct step_row *base,
		 const struct step_row *top)
{
	const char *domain = *v->domain ? v->domain : v->name;
	CLEAN_STR command = STR_INIT(COMMAND_MAX);
	const struct step_row *row;

	str_add(&command, "virsh blockcommit");
	shell_word_add(&command, domain);
	shell_word_add(&command, top->field[DRIVE_TARGET]);
	str_add(&command, " --base");
	shell_word_add(&command, base->field[DRIVE_PATH]);
	str_add(&command, " --active --pivot --delete");
	rows_each(row, r, "snapshot") {
		if (!row_is(row, SNAPSHOT_ROW_VM, v->id) ||
		    !is_above(r, base, top, row->field[SNAPSHOT_ROW_PATH]))
			continue;
		str_add(&command, " && virsh snapshot-delete");
		shell_word_add(&command, domain);
		shell_word_add(&command, row->field[SNAPSHOT_ROW_NAME]);
		str_add(&command, " --metadata");
	}
	return arena_printf(r->s->arena, _("Merge them on %s: %s"), top->node->name,
			    str_text(&command));
}

/* Whether this node knows where each path in the VM's definition leads. */
static bool
boots_are_known(const struct reading *r, const struct status_vm *v, const struct node *node)
{
	const struct step_row *row;

	rows_each(row, r, "boots")
		if (row->node == node && row_is(row, DRIVE_VM, v->id) &&
		    *row->field[DRIVE_PATH] == '/' && !real_path(r, row))
			return false;
	return true;
}

/* Whether the guest writes to the file in which a snapshot of bascule keeps this disk's changes. */
static bool
is_own_overlay(const struct step_row *writes, const struct step_row *base)
{
	const char *path = base->field[DRIVE_PATH], *slash = strrchr(path, '/');
	CLEANUP(freep) char *end = xasprintf("/snapshot%s.qcow2", slash ? slash : "/");

	return str_ends(writes->field[DRIVE_PATH], end);
}

/* The guest's drive differs from this one in its path, and only a node that can read both can tell
 * whether they are one file. An overlay that is not bascule's stays a trouble, so that restarts
 * are refused. */
static void
unread_judge(const struct reading *r, struct status_vm *v, const struct step_row *base,
	     const struct step_row *writes)
{
	v->disk_unknown = true;
	if (base && !is_own_overlay(writes, base))
		status_trouble_add(r->s, TROUBLE_WRONG_DISK, writes->node->name, v->id,
				   _("%s writes to an overlay, %s. Its files cannot be read on %s, "
				     "so it is unknown whether its next boot would use that one."),
				   v->name, writes->field[DRIVE_PATH], writes->node->name);
}

/* An edit that awaits its restart may give a target to another disk, which has another serial
 * number. While a VM moves to another LUN, the link to its copy comes after the switch. */
static bool
is_replaced(const struct reading *r, const struct status_vm *v, const struct step_row *boots,
	    const struct step_row *writes)
{
	return row_is(writes, DRIVE_SERIAL, boots->field[DRIVE_SERIAL]) &&
	       *boots->field[DRIVE_PATH] == '/' && *writes->field[DRIVE_PATH] == '/' &&
	       !same_file_find(r, "boots", writes, boots->node) && !status_job_is(v, "move");
}

/* Returns true if the guest writes to another file in place of this one, or if that is unknown. */
static bool
writer_judge(const struct reading *r, struct status_vm *v, const struct step_row *boots)
{
	const struct step_row *base = same_file_find(r, "backing", boots, NULL);
	const struct step_row *writes = writer_find(r, base ? base : boots);
	const char *remedy;

	if (!writes || same_file_find(r, "writes", boots, NULL) ||
	    (!base && !is_replaced(r, v, boots, writes)))
		return false;
	if (!real_path(r, writes) || !boots_are_known(r, v, writes->node)) {
		unread_judge(r, v, base, writes);
		return true;
	}
	if (!boots_are_known(r, v, boots->node))
		return true;
	if (same_file_find(r, "boots", writes, writes->node))
		remedy = arena_printf(r->s->arena, _("Copy its definition from %s to all nodes."),
				      writes->node->name);
	else if (base)
		remedy = blockcommit_text(r, v, base, writes);
	else
		remedy = _("Correct its definition, or copy the data back with 'virsh blockcopy'.");
	remedy_set(r->s,
		   status_trouble_add(r->s, TROUBLE_WRONG_DISK, writes->node->name, v->id,
				      _("%s writes to %s, but would boot from the outdated %s."),
				      v->name, writes->field[DRIVE_PATH], boots->field[DRIVE_PATH]),
		   remedy);
	return true;
}

/* The disks of the cluster file have a serial number, and stay attached until the next boot. */
static void
extra_disk_note(const struct reading *r, struct status_vm *v, const struct step_row *writes)
{
	if (status_vm_trouble(r->s, v, TROUBLE_WRONG_DISK) || !boots_are_known(r, v, writes->node))
		return;
	if (!strcmp(v->node, writes->node->name) && !v->job.kind && real_path(r, writes) &&
	    !*row_text(r, writes, DRIVE_SERIAL) && !same_file_find(r, "boots", writes, NULL))
		status_note_add(r->s, v, _("would boot without %s"), writes->field[DRIVE_PATH]);
}

/* ---- an overlay that no guest has open ---- */

/* Several nodes see the same file. That of the VM counts, because it also gives the uptime. */
static bool
is_repeated(const struct reading *r, const struct status_vm *v, const struct step_row *overlay)
{
	const struct step_row *row;

	rows_each(row, r, "overlay")
		if (row != overlay && !strcmp(row->node->name, v->node) &&
		    row_is(row, OVERLAY_FILE, overlay->field[OVERLAY_FILE]))
			return true;
	return false;
}

/* An overlay that stayed behind could be merged later, over newer data. */
static const char *
commit_text(const struct reading *r, const struct step_row *overlay)
{
	CLEAN_STR command = STR_INIT(COMMAND_MAX);

	str_add(&command, "qemu-img commit -b");
	shell_word_add(&command, overlay->field[OVERLAY_DISK]);
	shell_word_add(&command, overlay->field[OVERLAY_FILE]);
	str_add(&command, " && rm");
	shell_word_add(&command, overlay->field[OVERLAY_FILE]);
	for (size_t i = OVERLAY_BETWEEN; i < overlay->n; i++)
		shell_word_add(&command, overlay->field[i]);
	return arena_printf(r->s->arena, _("Merge them on %s: %s"), overlay->node->name,
			    str_text(&command));
}

/* Only a VM that stays off gets the command: any other may boot before it is typed. */
static void
unmerged_report(const struct reading *r, const struct status_vm *v, const struct step_row *overlay)
{
	const char *remedy;

	if (v->state != GUEST_STOPPED)
		remedy = _("If it is not running, keep it off with 'bascule stop --force'.");
	else if (!row_is(overlay, OVERLAY_STATE, "intact") || status_program_missing(r->s))
		remedy = _("No record says whether it has booted from that disk since, in which "
			   "case a merge would damage it. See docs/repair.md.");
	else if (!status_vm_is_observed(r->s, v))
		remedy = status_unobserved_text();
	else
		remedy = commit_text(r, overlay);
	remedy_set(r->s,
		   status_trouble_add(r->s, TROUBLE_WRONG_DISK, v->node, v->id,
				      _("%s would boot from the outdated %s: its newer data are "
					"in %s."),
				      v->name, overlay->field[OVERLAY_DISK],
				      overlay->field[OVERLAY_FILE]),
		   remedy);
}

/* If the overlay was written during the life of this guest, then no boot has left it behind. */
static void
overlay_judge(const struct reading *r, struct status_vm *v, const struct step_row *boots,
	      const struct step_row *overlay)
{
	const bool booted = same_file_find(r, "writes", boots, NULL);
	const int64_t age_ms = row_count(overlay, OVERLAY_AGE_MS);
	const char *file = overlay->field[OVERLAY_FILE];

	if (booted && v->usage.uptime_ms < 0)
		return;
	if (booted && age_ms >= 0 && age_ms < v->usage.uptime_ms)
		status_note_add(r->s, v,
				_("no longer uses the overlay %s: delete it, or it cannot fail over"),
				file);
	else if (!booted && !row_is(overlay, OVERLAY_STATE, "changed"))
		unmerged_report(r, v, overlay);
	else
		status_trouble_add(r->s, TROUBLE_OUTDATED_DISK, "", v->id,
				   _("%s has booted from %s without the newer data in %s, unless "
				     "you have merged them. A merge could now damage the disk: "
				     "keep the VM stopped, recover what you need (docs/repair.md), "
				     "then delete that overlay."),
				   v->name, overlay->field[OVERLAY_DISK], file);
}

/* A guest on a member that has not listed its drives may use any of these files. */
static bool
has_unknown_drives(const struct reading *r, const struct status_vm *v)
{
	const struct status_node *n = status_member(r->s, v->node);
	const struct step_row *row;

	if (!n || !status_is_member(n) || !status_is_active(v))
		return false;
	rows_each(row, r, "writes")
		if (row_is(row, DRIVE_VM, v->id))
			return false;
	return !n->answers || n->unchecked || v->state == GUEST_UNKNOWN;
}

static void
disk_judge(const struct reading *r, struct status_vm *v, const struct step_row *boots)
{
	const struct step_row *overlay;

	/* The nodes may have looked before and after the switch. */
	if (status_job_is(v, "snapshot merge") || writer_judge(r, v, boots) ||
	    has_unknown_drives(r, v))
		return;
	rows_each(overlay, r, "overlay")
		if (overlay->node == boots->node && !is_repeated(r, v, overlay) &&
		    leads_to(r, boots, overlay->field[OVERLAY_DISK]))
			overlay_judge(r, v, boots, overlay);
}

/* A node that is out of service has no mounts, so its paths say nothing. */
void
status_disks_judge(const struct reading *r)
{
	const struct step_row *row;
	struct status_vm *v;

	rows_each(row, r, "boots") {
		const struct status_node *n = status_node(r->s, row->node->name);

		v = status_vm(r->s, row->field[DRIVE_VM]);
		if (v && n && (n->state == MEMBER_ONLINE || !strcmp(v->node, n->node->name)))
			disk_judge(r, v, row);
	}
	rows_each(row, r, "writes")
		if ((v = status_vm(r->s, row->field[DRIVE_VM])))
			extra_disk_note(r, v, row);
}
