/* Each VM's last backup and restore drill, the backups that it has missed, and how the last
 * check, prune and restore have ended. */
#include <string.h>
#include "base/nls.h"
#include "engine/model/backup.h"
#include "engine/status/job.h"
#include "engine/status/reading.h"

enum { MISSED_WARNING = 2, MINUTE = 60, HOUR = 60 * MINUTE, DAY = 24 * HOUR, TEXT_MAX = 64 };
enum { CHECK_OVERDUE_S = 3 * DAY, CAUSE_MAX = 1024 };

/* The fields of the rows. */
enum { BACKUP_ROW_VM, BACKUP_ROW_LAST, BACKUP_ROW_DRILL, BACKUP_ROW_MISSED, BACKUP_ROW_ERROR };
enum { OUTCOME_NAME, OUTCOME_ENDED, OUTCOME_STATE, OUTCOME_PASSED, OUTCOME_TEXT };
enum { REPLACED_VM, REPLACED_BYTES };
enum { UNFINISHED_VM, UNFINISHED_BACKUP };

static int64_t
row_time(const struct step_row *row, size_t i)
{
	uint64_t seconds;

	return str_to_u64(row->field[i], &seconds) && seconds <= INT64_MAX ? (int64_t)seconds : 0;
}

/* A node that has joined later has seen fewer missed backups. */
static void
backup_read(const struct reading *r, const struct step_row *row, struct status_backup *b)
{
	b->installed = true;
	if (row->n <= BACKUP_ROW_MISSED || row_time(row, BACKUP_ROW_LAST) < b->last_s ||
	    (row_time(row, BACKUP_ROW_LAST) == b->last_s &&
	     row_number(row, BACKUP_ROW_MISSED) < b->missed))
		return;
	b->reported = true;
	b->last_s = row_time(row, BACKUP_ROW_LAST);
	b->drill_s = row_time(row, BACKUP_ROW_DRILL);
	b->missed = row_number(row, BACKUP_ROW_MISSED);
	b->error = row_text(r, row, BACKUP_ROW_ERROR);
}

static void
repository_judge(struct status *s, const struct step_row *row, const char *cause)
{
	if (row_is(row, OUTCOME_STATE, "damaged"))
		status_trouble_add(s, TROUBLE_REPOSITORY, "", "damage",
				   _("The backup repository is DAMAGED, and new backups may be "
				     "too: %s. Nothing expires until it is repaired: see "
				     "docs/backup.md."), cause);
	else if (row_is(row, OUTCOME_NAME, "check"))
		status_trouble_add(s, TROUBLE_REPOSITORY, "", "check",
				   _("The backup repository could not be checked: %s. Check the "
				     "backup server; the nodes try again every hour."), cause);
	else if (row_is(row, OUTCOME_NAME, "prune"))
		status_trouble_add(s, TROUBLE_REPOSITORY, "", "prune",
				   _("Expired backups could not be deleted: %s. Check the backup "
				     "server; the nodes try again every hour."), cause);
	else if (row_is(row, OUTCOME_NAME, "space"))
		status_trouble_add(s, TROUBLE_REPOSITORY, "", "space",
				   _("The backup repository has only %s%% of free space. Enlarge "
				     "it, or keep fewer backups."), cause);
}

/* "restore.DOMAIN". That VM may not exist. */
static void
vm_outcome_judge(struct status *s, const char *name, const char *cause)
{
	const char *domain = strchr(name, '.') + 1;
	CLEANUP(freep) char *resource = xasprintf("vm-%s", domain);
	const struct status_vm *v = status_vm(s, resource);
	const char *id = arena_strdup(s->arena, resource), *vm = v ? v->name : domain;

	if (str_starts(name, "restore."))
		status_trouble_add(s, TROUBLE_RESTORE, "", id,
				   _("The last restore of %s failed: %s. Repeat it, or run "
				     "'bascule repository FILE --dismiss'."), vm, cause);
	else if (str_starts(name, "drill."))
		status_trouble_add(s, TROUBLE_RESTORE, "", id,
				   _("The last restore drill of %s failed: %s. Repeat it, or run "
				     "'bascule repository FILE --dismiss'."), vm, cause);
	else if (str_starts(name, "thaw."))
		status_trouble_add(s, TROUBLE_BACKUP, "", id,
				   _("The file systems of %s may still be frozen after its backup. "
				     "Check the guest, and set backup_freeze = no."), vm);
}

/* Each node reports the copy on each LUN. */
static bool
outcome_is_newest(const struct reading *r, const struct step_row *row)
{
	const struct step_row *other;

	rows_each(other, r, "outcome")
		if (row_is(other, OUTCOME_NAME, row->field[OUTCOME_NAME]) &&
		    row_time(other, OUTCOME_ENDED) > row_time(row, OUTCOME_ENDED))
			return false;
	return !str_ends(row->field[OUTCOME_NAME], ".part");
}

static void
outcome_judge(const struct reading *r, const struct step_row *row)
{
	CLEAN_STR buffer = STR_INIT(CAUSE_MAX);
	const char *name = row->field[OUTCOME_NAME];
	const char *cause = status_backup_cause(&buffer, row_text(r, row, OUTCOME_TEXT));
	bool ok = row_is(row, OUTCOME_STATE, "ok"), check = !strcmp(name, "check");
	struct status *s = r->s;

	if (check)
		s->repository_checked_s = row_time(row, OUTCOME_PASSED);
	if (!ok && strchr(name, '.'))
		vm_outcome_judge(s, name, cause);
	else if (!ok)
		repository_judge(s, row, cause);
	else if (check && s->at - s->repository_checked_s > CHECK_OVERDUE_S &&
		 !s->model->backup.read_only)
		status_trouble_add(s, TROUBLE_REPOSITORY, "", "check",
				   _("The daily check of the backup repository is overdue. See "
				     "journalctl -u bascule-backup on the nodes."));
}

static void
unfinished_report(struct status *s, const struct status_vm *v)
{
	struct status_trouble *t;

	if (!*v->backup.unfinished)
		t = status_trouble_add(s, TROUBLE_RESTORE, "", v->id,
				       _("%s cannot start, because its restore is unfinished. %s"),
				       v->name, _("The id of that backup could not be read. Check "
						  "the storage first."));
	else if (status_vm_is_observed(s, v))
		t = status_trouble_add(s, TROUBLE_RESTORE, "", v->id,
				       _("%s cannot start, because its restore is unfinished. "
					 "Run 'bascule restore FILE %s --from=%s'."),
				       v->name, v->name, v->backup.unfinished);
	else
		t = status_trouble_add(s, TROUBLE_RESTORE, "", v->id,
				       _("%s cannot start, because its restore is unfinished. %s"),
				       v->name, status_unobserved_text());
	t->level = STATUS_CRITICAL;
}

static void
restores_judge(const struct reading *r)
{
	const struct step_row *row;
	struct status_vm *v;

	rows_each(row, r, "replaced")
		if ((v = status_vm(r->s, row->field[REPLACED_VM])))
			str_to_u64(row->field[REPLACED_BYTES], &v->backup.replaced_bytes);
	rows_each(row, r, "unfinished")
		if ((v = status_vm(r->s, row->field[UNFINISHED_VM])) &&
		    (!v->backup.unfinished || !*v->backup.unfinished))
			v->backup.unfinished = row_text(r, row, UNFINISHED_BACKUP);
	vec_each(v, &r->s->vms)
		if (v->backup.unfinished && !v->job.kind)
			unfinished_report(r->s, v);
	rows_each(row, r, "outcome")
		if (outcome_is_newest(r, row))
			outcome_judge(r, row);
}

/* Earlier releases ended its backups with its section, and kept no record of that. */
static void
unlisted_judge(struct status *s, const struct status_vm *v)
{
	static const struct vm unrecorded = { .backup = true, .state = PRESENT };

	if (!v->applied && !v->backup.installed && !status_files_are_read(s))
		return;
	if (str_starts(v->id, "vm-") &&
	    backup_covers(s->model, v->applied ? v->applied : &unrecorded) &&
	    (!v->backup.installed || v->backup.missed >= MISSED_WARNING))
		status_trouble_add(s, TROUBLE_BACKUP, "", v->id,
				   _("%s is in the cluster, but is no longer backed up. Put its "
				     "section back in the cluster file, and run 'bascule apply'."),
				   v->name);
}

/* The demo guest has nothing to lose. */
static void
absence_remark(struct status *s)
{
	const struct model *m = s->model;
	const struct status_vm *v;

	if (*m->backup.repository || m->cluster.platform != PLATFORM_LINUX || m->cluster.adopted)
		return;
	vec_each(v, &s->vms)
		if (v->vm && v->vm->state == PRESENT && v->vm->backup && !vm_is_demo(v->vm))
			status_remark(s, _("No VM is backed up. Add [backup] as docs/backup.md "
					   "shows, or set backup = no for each VM."));
}

void
status_backups_judge(const struct reading *r)
{
	struct status *s = r->s;
	const struct step_row *row;
	struct status_vm *v;

	vec_each(v, &s->vms)
		v->backup.error = "";
	rows_each(row, r, "backup")
		if ((v = status_vm(s, row->field[BACKUP_ROW_VM])))
			backup_read(r, row, &v->backup);
	restores_judge(r);
	if (!*s->model->backup.repository && row_next(r, "backup", NULL, false))
		status_trouble_add(s, TROUBLE_BACKUP, "", "",
				   _("The nodes still take and delete backups, but the cluster file "
				     "has no [backup]. Put it back; to end them, then run 'bascule "
				     "teardown FILE --only=cluster/repository,cluster/backup'."));
	else
		absence_remark(s);
	vec_each(v, &s->vms) {
		if (!v->vm && v->control != CONTROL_OUTSIDE)
			unlisted_judge(s, v);
		if (!backup_covers(s->model, v->vm) || v->control == CONTROL_OUTSIDE)
			continue;
		if (!v->backup.installed)
			status_trouble_add(s, TROUBLE_BACKUP, "", v->id,
					   _("No backup of %s is scheduled yet. Run 'bascule apply'."),
					   v->name);
		else if (v->backup.missed >= MISSED_WARNING)
			status_trouble_add(s, TROUBLE_BACKUP, "", v->id,
					   _("%s has missed %u backups. 'bascule backup FILE "
					     "--vm=%s' tries again."),
					   v->name, v->backup.missed, v->name);
	}
}

void
status_age_add(struct str *out, int64_t seconds)
{
	if (seconds < 2 * HOUR)
		str_addf(out, _("%lld min"), (long long)(seconds > 0 ? seconds / MINUTE : 0));
	else if (seconds < 2 * DAY)
		str_addf(out, _("%lld h"), (long long)(seconds / HOUR));
	else
		str_addf(out, _("%lld days"), (long long)(seconds / DAY));
}

void
status_backup_age_add(struct str *out, const struct status *s, const struct status_vm *v)
{
	if (v->backup.last_s)
		status_age_add(out, s->at - v->backup.last_s);
	else if (backup_covers(s->model, v->vm))
		str_add(out, v->backup.reported ? _("never") : _("unknown"));
}

void
status_backup_add(struct str *out, const struct status *s, const struct status_vm *v)
{
	const struct status_backup *b = &v->backup;
	CLEAN_STR last = STR_INIT(TEXT_MAX), drill = STR_INIT(TEXT_MAX);

	status_backup_age_add(&last, s, v);
	status_age_add(&drill, s->at - b->drill_s);
	if (!last.len)
		return;
	if (b->last_s && b->drill_s)
		str_addf(out, _("Last backup of %s: %s ago. Last restore drill passed: %s ago."),
			 v->name, last.s, drill.s);
	else if (b->last_s)
		str_addf(out, _("Last backup of %s: %s ago. No restore drill has passed."), v->name,
			 last.s);
	else
		str_addf(out, _("Last backup of %s: %s."), v->name, last.s);
	if (*b->error) {
		CLEAN_STR cause = STR_INIT(out->max);

		str_addc(out, ' ');
		str_addf(out, _("The last attempt failed: %s"),
			 status_backup_cause(&cause, b->error));
	}
}

void
status_backup_failure_add(struct str *out, const struct status_vm *v)
{
	CLEAN_STR cause = STR_INIT(out->max);

	if (v->backup.error && *v->backup.error)
		str_addf(out, _("The last backup of %s failed: %s"), v->name,
			 status_backup_cause(&cause, v->backup.error));
}

void
status_replaced_add(struct str *out, const struct status_vm *v)
{
	CLEAN_STR size = STR_INIT(TEXT_MAX);

	status_amount_add(&size, v->backup.replaced_bytes);
	if (v->backup.replaced_bytes)
		str_addf(out, _("Replaced disks of %s: %s. 'bascule restore FILE %s "
				"--delete-replaced' frees that space."), v->name, size.s, v->name);
}

void
status_repository_add(struct str *out, const struct status *s)
{
	CLEAN_STR age = STR_INIT(TEXT_MAX);

	status_age_add(&age, s->at - s->repository_checked_s);
	if (s->repository_checked_s)
		str_addf(out, _("The backup repository last passed a check %s ago."), age.s);
}
