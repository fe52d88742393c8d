/* The variants of restore that leave the VM alone: --list, --to and --file. */
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/model/backup.h"

enum { EXTRACTED_FILE }; /* the row "ok" of the job */

/* ---- --list ---- */

static int
list_read(struct operation *op, const struct step_row *rows, size_t n)
{
	backups_read(op, rows, n);
	if (op->backups.n)
		return 0;
	return request_vm_check(op->status->model, op->request.object, &op->err);
}

static int
list_propose(struct operation *op)
{
	const struct status_trouble *t;
	const struct vm_backup *b;
	const struct status_vm *v;

	str_clear(&op->done);
	if (!op->backups.n)
		operation_done(op, _("The repository has no backup of %s."), op->request.object);
	vec_each(b, &op->backups)
		operation_done(op, "%s", backup_line(op, b));
	vec_each(t, &op->status->troubles)
		if (t->kind == TROUBLE_REPOSITORY)
			operation_done(op, "%s", t->text);
	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v))
			status_replaced_add(&op->done, v);
	return 0;
}

const struct action_type restore_list = {
	.name = "restore",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_LIST,
	.only_reads = true,
	.survey = { .step = "backup/list", .read = list_read },
	.propose = list_propose,
};

/* ---- --to ---- */

static int
exported(struct operation *op, const struct step_row *rows, size_t n)
{
	if (!backup_job_result(op, rows, n))
		return E_STEP;
	operation_done(op, _("The files of the backup %s are in %s on %s."), backup_chosen(op)->id,
		       request_get(&op->request, "to"), op->job_node);
	return 0;
}

static int
export_propose(struct operation *op)
{
	const char *folder = request_get(&op->request, "to");
	const struct vm_backup *b = backup_chosen(op);

	str_addf(&op->title, _("Write out a backup of %s?"), op->request.object);
	if (model_vm(op->status->model, op->request.object))
		backup_job_add(op, "export", b->id, folder)->read = exported;
	else
		backup_launch_add(op, "-\texport\t%s\t%s", b->id, folder)->read = exported;
	operation_note(op, _("The backup %s will be written to %s on the VM's node. The VM is not "
			     "changed."), backup_describe(op, b), folder);
	backup_notes_add(op);
	return 0;
}

const struct action_type restore_export = {
	.name = "restore",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_BACKUP(TROUBLE(VM_MISSING)),
	.survey = { .step = "backup/list", .read = backup_choose },
	.propose = export_propose,
};

/* ---- --file ---- */

/* "ok FILE" */
static int
extracted(struct operation *op, const struct step_row *rows, size_t n)
{
	const struct step_row *row = backup_job_result(op, rows, n);

	if (!row)
		return E_STEP;
	operation_done(op, _("Restored as %s on %s. Only root can read it."),
		       row->field[EXTRACTED_FILE], op->job_node);
	str_put(op->backups.at->file, sizeof op->backups.at->file, row->field[EXTRACTED_FILE]);
	str_put(op->backups.at->node, sizeof op->backups.at->node, op->job_node);
	return 0;
}

static int
file_propose(struct operation *op)
{
	const char *path = request_get(&op->request, "file");
	const struct vm_backup *b = backup_chosen(op);

	if (!backup_has_single_files(op->status->model))
		return operation_refuse(op, _("Set single_files = yes in [backup], and run "
					      "'bascule apply'. It also reads earlier backups."),
					_("restoring single files needs libguestfs on the nodes"));
	str_addf(&op->title, _("Restore a file of %s?"), op->request.object);
	backup_launch_add(op, "-\textract\t%s\t%s\t%s", b->id, path,
			  request_get(&op->request, "to"))->read = extracted;
	operation_note(op, _("%s will be copied from the backup %s to a node. A folder becomes a "
			     "tar archive. The VM is not changed."), path, backup_describe(op, b));
	backup_notes_add(op);
	return 0;
}

const struct action_type restore_file = {
	.name = "restore",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_LIST,
	.survey = { .step = "backup/list", .read = backup_choose },
	.propose = file_propose,
};
