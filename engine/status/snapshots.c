/* The VMs' snapshots in a status: forgotten, unfinished, or about to fill their LUN. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/job.h"
#include "engine/status/reading.h"

enum { TEXT_MAX = 1024, FORGOTTEN_S = 3 * 24 * 60 * 60, RESERVE_PERCENT = 80, SETTLED_S = 30 };

static void
snapshot_read(const struct reading *r, const struct step_row *row)
{
	struct status_vm *v = status_vm(r->s, row->field[CHECKPOINT_VM]);

	if (!v || (v->snapshot.exists && v->snapshot.bytes >= 0))
		return;
	v->snapshot = (struct status_snapshot){
		.exists = true,
		.ready = row_is(row, CHECKPOINT_STATE, "ready"),
		.taken_s = row_count(row, CHECKPOINT_TIME),
		.bytes = row_count(row, CHECKPOINT_BYTES),
		.reserve_bytes = row_count(row, CHECKPOINT_RESERVE),
		.largest_bytes = row_count(row, CHECKPOINT_LARGEST),
		.consistency = row_text(r, row, CHECKPOINT_CONSISTENCY),
		.label = row_text(r, row, CHECKPOINT_LABEL),
	};
}

static struct status_trouble *
report(struct status *s, const struct status_vm *v, const char *what)
{
	return status_trouble_add(s, TROUBLE_SNAPSHOT, "", v->id,
				  _("%s 'bascule snapshot FILE %s --delete' keeps the current "
				    "data."), what, v->name);
}

/* Hyper-V reserves nothing, but its merge needs as much room again. */
static void
room_judge(struct status *s, const struct status_vm *v)
{
	const struct status_snapshot *p = &v->snapshot;
	int64_t needed = p->reserve_bytes < 0 ? p->bytes : p->reserve_bytes - p->bytes;
	const struct status_space *space;

	if (p->reserve_bytes < p->largest_bytes &&
	    p->bytes >= p->reserve_bytes / 100 * RESERVE_PERCENT)
		report(s, v, arena_printf(s->arena,
					  _("The snapshot of %s has used most of its reserve of %s."),
					  v->name, status_size(s, (uint64_t)p->reserve_bytes)))
			->level = STATUS_CRITICAL;
	vec_each(space, &s->spaces)
		if (space->kind == SPACE_LUN && v->vm && !strcmp(v->vm->lun, space->name) &&
		    needed > (int64_t)space->free)
			report(s, v, arena_printf(s->arena,
						  _("The snapshot of %s may fill the LUN %s."),
						  v->name, space->name));
}

/* As after `virsh blockcommit`. The agent would refuse to start it. */
static void
bypass_judge(const struct reading *r, const struct status_vm *v)
{
	const struct step_row *row;

	rows_each(row, r, "writes")
		if (row_is(row, DRIVE_VM, v->id) && r->s->at > v->snapshot.taken_s + SETTLED_S &&
		    (str_ends(row->field[DRIVE_PATH], ".img") ||
		     str_ends(row->field[DRIVE_PATH], ".raw")))
			status_trouble_add(r->s, TROUBLE_SNAPSHOT, "", v->id,
					   _("%s writes to %s, past its snapshot, and may not start "
					     "after a failover. See docs/snapshots.md."),
					   v->name, row->field[DRIVE_PATH])
				->level = STATUS_CRITICAL;
}

static void
snapshot_judge(const struct reading *r, struct status_vm *v)
{
	struct status *s = r->s;
	CLEAN_STR age = STR_INIT(TEXT_MAX);

	if (!v->snapshot.ready) {
		const char *what = arena_printf(s->arena, _("%s has an unfinished snapshot."),
						v->name);

		if (status_vm_is_observed(s, v))
			report(s, v, what);
		else
			status_trouble_add(s, TROUBLE_SNAPSHOT, "", v->id, "%s %s", what,
					   status_unobserved_text());
		return;
	}
	status_age_add(&age, s->at - v->snapshot.taken_s);
	status_note_add(s, v, _("snapshot: %s"), age.s);
	if (s->at - v->snapshot.taken_s >= FORGOTTEN_S)
		report(s, v, arena_printf(s->arena, _("The snapshot of %s is over 3 days old."),
					  v->name));
	bypass_judge(r, v);
	if (v->snapshot.bytes >= 0)
		room_judge(s, v);
}

void
status_snapshots_judge(const struct reading *r)
{
	const struct step_row *row;
	struct status_vm *v;

	rows_each(row, r, "checkpoint")
		snapshot_read(r, row);
	vec_each(v, &r->s->vms)
		if (v->snapshot.exists && !status_job_is(v, "snapshot merge"))
			snapshot_judge(r, v);
}

void
status_snapshot_add(struct str *out, const struct status *s, const struct status_vm *v)
{
	CLEAN_STR age = STR_INIT(TEXT_MAX), size = STR_INIT(TEXT_MAX);
	const struct status_snapshot *p = &v->snapshot;

	if (!p->ready) {
		if (p->exists)
			str_addf(out, _("%s has an unfinished snapshot."), v->name);
		return;
	}
	status_age_add(&age, s->at - p->taken_s);
	str_addf(out, _("Snapshot of %s: %s old"), v->name, age.s);
	if (p->bytes >= 0) {
		status_amount_add(&size, (uint64_t)p->bytes);
		str_addf(out, _(", %s of changes"), size.s);
	}
	if (!strcmp(p->consistency, "crash"))
		str_addf(out, ", %s", _("crash-consistent"));
	if (*p->label)
		str_addf(out, _(", label \"%s\""), p->label);
	str_addc(out, '.');
}
