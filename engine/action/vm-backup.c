/* backup --vm=VM and backup --all-vms: backups now, one VM after the other. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/backup-rows.h"
#include "engine/action/flow.h"
#include "engine/model/backup.h"
#include "engine/status/program.h"

enum { TEXT_MAX = 256, REASON_MAX = 1024 };
enum { READ_DISK, READ_BYTES, READ_REASON };

/* A label travels as a field of a row, where "-" means none. */
static int
label_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	if (backup_validate_writing(m, r, err))
		return E_INPUT;
	if (strcmp(request_get(r, "label"), "-") != 0)
		return 0;
	return err_set(err, E_INPUT, _("'-' cannot be a label"));
}

/* Only an incremental backup has a row "read" for each disk. Any other has read everything. */
static uint64_t
bytes_read(const struct vm_backup *b, const struct step_row *rows, size_t n)
{
	uint64_t bytes = 0;
	bool any = false;

	for (const struct step_row *row = rows; row < rows + n; row++) {
		if (strcmp(row->kind, "read") != 0)
			continue;
		bytes += backup_number(row->field[READ_BYTES]);
		any = true;
	}
	return any ? bytes : b->bytes;
}

static void
full_reads_explain(struct operation *op, const struct vm_backup *b, const struct step_row *rows,
		   size_t n)
{
	CLEAN_STR reason = STR_INIT(REASON_MAX);

	for (const struct step_row *row = rows; row < rows + n; row++)
		if (!strcmp(row->kind, "read") && strcmp(row->field[READ_REASON], "-") != 0)
			operation_done(op, _("%s of %s was read in full: %s."),
				       row->field[READ_DISK], b->vm,
				       status_backup_cause(&reason, row->field[READ_REASON]));
}

static int
taken(struct operation *op, const struct step_row *rows, size_t n)
{
	const struct step_row *row = backup_job_result(op, rows, n);
	CLEAN_STR size = STR_INIT(TEXT_MAX), added = STR_INIT(TEXT_MAX);

	if (!row)
		return E_STEP;
	backups_read(op, row, 1);
	const struct vm_backup *b = &op->backups.at[op->backups.n - 1];

	status_amount_add(&size, bytes_read(b, rows, n));
	status_amount_add(&added, backup_number(row->field[BACKUP_ADDED_BYTES]));
	operation_done(op, _("%s is backed up as %s (%s): %s read, %s new."), b->vm, b->id,
		       backup_consistency_word(b), size.s, added.s);
	full_reads_explain(op, b, rows, n);
	return 0;
}

static bool
is_chosen(const struct operation *op, const struct status_vm *v)
{
	return op->type == &action_backup_all ? backup_covers(op->status->model, v->vm)
					      : operation_is_for(op, v);
}

static int
backup_propose(struct operation *op)
{
	const char *label = request_get(&op->request, "label"), *refusal = NULL;
	const struct model *m = op->status->model;
	bool all = op->type == &action_backup_all, installed = false;
	const struct status_vm *v;

	vec_each(v, &op->status->vms) {
		if (all && !v->vm && v->backup.installed && backup_covers(m, v->applied))
			operation_note(op, _("%s has no section, so only the schedule backs it "
					     "up."), v->applied->name);
		if (!is_chosen(op, v))
			continue;
		if (status_refusal(v, "backup")) {
			refusal = status_refusal(v, "backup");
			operation_note(op, _("%s will NOT be backed up: %s."), v->name, refusal);
			continue;
		}
		struct operation_step *step = backup_job_add(op, "backup", label, NULL);

		step->vm = v->vm->name;
		step->read = taken;
		step->optional = all || *op->request.others;
		installed |= v->backup.installed;
		operation_note(op, _("%s will be backed up, without downtime."), v->name);
	}
	if (!op->steps.n && refusal)
		return operation_refuse(op, "", "%s", refusal);
	if (!op->steps.n)
		return operation_refuse(op, _("Name one with --vm=VM."),
					_("no VM of the cluster file has scheduled backups"));
	if (!installed)
		return operation_refuse(op, _("Run 'bascule apply' first."),
					_("the nodes do not have these backup settings yet"));
	backup_place_add(&op->notes, m);
	str_addc(&op->notes, '\n');
	if (*label)
		operation_note(op, _("A backup with a label is never deleted automatically."));
	if (all)
		str_add(&op->title, _("Back up all VMs?"));
	else
		str_addf(&op->title, _("Back up %s?"), str_text(&op->objects));
	return 0;
}

static bool
has_step(const struct operation *op, const struct status_vm *v)
{
	const struct operation_step *step;

	vec_each(step, &op->steps)
		if (step->vm && !strcmp(step->vm, v->vm->name))
			return true;
	return false;
}

/* A VM that was left out makes the command fail, after the others are backed up. */
static void
backup_verify(struct operation *op)
{
	const struct status_vm *v;

	vec_each(v, &op->status->vms) {
		const char *refusal = status_refusal(v, "backup");

		if (refusal && is_chosen(op, v) && !has_step(op, v))
			operation_undone(op, _("%s was not backed up: %s."), v->name, refusal);
	}
}

static void
backup_offer(struct action_menu *menu)
{
	if (backup_is_offered(menu))
		action_offer(menu, _("Back up the VM now"));
}

const struct action_type action_backup = {
	.name = "backup",
	.command = "backup",
	.button = N_("Back it up"),
	.object = OBJECT_VM,
	.several = true,
	.options = { { .name = "label", .value = VALUE_TEXT } },
	.tolerates = TOLERANCE_BACKUP(0),
	.validate = label_validate,
	.propose = backup_propose,
	.verify = backup_verify,
	.offer = backup_offer,
};

/* The trouble of one VM does not keep the others from being backed up. */
const struct action_type action_backup_all = {
	.name = "backup",
	.command = "backup --all-vms",
	.object = OBJECT_CLUSTER,
	.options = { { .name = "label", .value = VALUE_TEXT } },
	.tolerates = TOLERANCE_BACKUP(0),
	.validate = label_validate,
	.propose = backup_propose,
	.verify = backup_verify,
};
