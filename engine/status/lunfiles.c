/* The trouble of a storage server that lacks the file of a LUN, or its disk. */
#include "base/nls.h"
#include "engine/status/reading.h"

enum { FIELD_PROBLEM, FIELD_SERVICE, FIELD_LUN, FIELD_FILE, FIELD_DISK, FIELD_MOUNT, FIELD_TARGET };

static const char *
cause(const struct reading *r, const struct step_row *row)
{
	const char *node = row->node->name, *lun = row_text(r, row, FIELD_LUN);
	const char *file = row_text(r, row, FIELD_FILE), *disk = row_text(r, row, FIELD_DISK);
	const char *target = row_text(r, row, FIELD_TARGET);
	struct arena *a = r->s->arena;

	if (row_is(row, FIELD_PROBLEM, "unmounted"))
		return arena_printf(a,
				    _("%s lacks the disk %s, which holds the LUN %s and belongs at %s."),
				    node, disk, lun, row_text(r, row, FIELD_MOUNT));
	if (row_is(row, FIELD_PROBLEM, "missing"))
		return arena_printf(a,
				    _("%s lacks the file %s of the LUN %s, which was on the disk %s."),
				    node, file, lun, disk);
	if (row_is(row, FIELD_PROBLEM, "replaced"))
		return arena_printf(a,
				    _("On %s, %s is not the file of the LUN %s that apply left on the disk %s."),
				    node, file, lun, disk);
	if (row_is(row, FIELD_PROBLEM, "unusable"))
		return arena_printf(a,
				    _("On %s, the file %s of the LUN %s is read-only or does not answer. Check the disk %s."),
				    node, file, lun, disk);
	if (row_is(row, FIELD_PROBLEM, "waiting"))
		return arena_printf(a,
				    _("%s has the files of the target %s again, but does not serve it yet. If this lasts, run there: journalctl -u bascule-lun-guard"),
				    node, target);
	return arena_printf(a,
				    _("The LUN files of the target %s could not be checked on %s."),
			    target, node);
}

static const char *
consequence(const struct reading *r, const struct step_row *row)
{
	if (row_is(row, FIELD_PROBLEM, "waiting"))
		return "";
	if (row_is(row, FIELD_SERVICE, "served"))
		return _("The LUN would not be served after a restart of that server.");
	if (row_is(row, FIELD_SERVICE, "stopped"))
		return arena_printf(r->s->arena,
				    _("The target %s is not served, and its VMs wait, until the original file is back."),
				    row_text(r, row, FIELD_TARGET));
	return "";
}

/* A file that the target still has open stops no VM. Otherwise the LUN is lost, and restricts
 * actions like any lost LUN. */
void
status_lun_files_judge(const struct reading *r)
{
	const struct step_row *row;

	rows_each(row, r, "lunfile") {
		bool down = row_is(row, FIELD_SERVICE, "stopped") ||
			    row_is(row, FIELD_SERVICE, "failed");
		const char *then = consequence(r, row);
		struct status_trouble *t =
			status_trouble_add(r->s, down ? TROUBLE_LUN : TROUBLE_LUN_FILE,
					   row->node->name, row_text(r, row, FIELD_LUN), "%s%s%s",
					   cause(r, row), *then ? " " : "", then);

		if (down) {
			t->id = trouble_id(TROUBLE_LUN_FILE);
			t->level = STATUS_CRITICAL;
		}
	}
}
