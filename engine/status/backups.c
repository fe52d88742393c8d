/* Each VM's last backup and restore drill, and the backups that it has missed. */
#include "base/nls.h"
#include "engine/model/backup.h"
#include "engine/status/reading.h"

enum { MISSED_WARNING = 2, MINUTE = 60, HOUR = 60 * MINUTE, DAY = 24 * HOUR, TEXT_MAX = 64 };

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
	if (row->n < 4 || row_time(row, 1) < b->last_s ||
	    (row_time(row, 1) == b->last_s && row_number(row, 3) < b->missed))
		return;
	b->reported = true;
	b->last_s = row_time(row, 1);
	b->drill_s = row_time(row, 2);
	b->missed = row_number(row, 3);
	b->error = row_text(r, row, 4);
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
		if ((v = status_vm(s, row->field[0])))
			backup_read(r, row, &v->backup);
	if (!*s->model->backup.repository && row_next(r, "backup", NULL, false))
		status_trouble_add(s, TROUBLE_BACKUP, "", "",
				   _("The nodes still take and delete backups, but the cluster file "
				     "has no [backup]. Put it back; to end them, then run 'bascule "
				     "undo FILE --only=cluster/repository,cluster/backup'."));
	vec_each(v, &s->vms) {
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
