/* restore --put-back and --delete-replaced: the disks that a restore has put aside. */
#include "base/nls.h"
#include "engine/action/backup-rows.h"
#include "engine/action/snapshot.h"

enum { TEXT_MAX = 64 };

static int
replaced_require(struct operation *op)
{
	if (request_vm_check(op->status->model, op->request.object, &op->err))
		return E_STEP;
	if (operation_vm(op)->backup.replaced_bytes)
		return 0;
	return operation_refuse(op, _("Only a restore leaves such disks."),
				_("%s has no replaced disks"), op->request.object);
}

static int
put_back(struct operation *op, const struct step_row *rows, size_t n)
{
	if (!backup_job_result(op, rows, n))
		return E_STEP;
	operation_done(op, _("%s has its earlier disks again."), op->request.object);
	if (!strcmp(rows->field[COMMITTED_DEFINITION], "restored"))
		operation_done(op, _("For its earlier UUID and MAC addresses, run 'bascule apply' "
				     "and 'bascule restart FILE %s'."), op->request.object);
	return 0;
}

static int
put_back_propose(struct operation *op)
{
	op->yes_is_enough = true;
	if (replaced_require(op) || snapshot_refuse(op))
		return E_STEP;
	str_addf(&op->title, _("Put back the replaced disks of %s?"), op->request.object);
	operation_note(op, _("%s gets the disks that were last put aside. Its current disks are "
			     "put aside in their place."), op->request.object);
	backup_job_add(op, "put-back", NULL, NULL);
	backup_swap_add(op, "commit", "replaced", put_back);
	return 0;
}

const struct action_type restore_put_back = {
	.name = "restore",
	.button = N_("Put them back"),
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_BACKUP(TROUBLE(VM_MISSING)),
	.typed = true,
	.propose = put_back_propose,
};

static int
delete_propose(struct operation *op)
{
	CLEAN_STR size = STR_INIT(TEXT_MAX);

	if (replaced_require(op))
		return E_STEP;
	status_amount_add(&size, operation_vm(op)->backup.replaced_bytes);
	str_addf(&op->title, _("Delete the replaced disks of %s?"), op->request.object);
	operation_note(op, _("All disks of %s that restores have put aside (%s) will be DELETED. "
			     "Their newest data are in no backup. The VM is not changed."),
		       op->request.object, size.s);
	backup_job_add(op, "delete-replaced", NULL, NULL);
	return 0;
}

static void
delete_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("The replaced disks of %s are deleted."), op->request.object);
}

const struct action_type restore_delete_replaced = {
	.name = "restore",
	.button = N_("Delete them"),
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_BACKUP(TROUBLE(VM_MISSING)),
	.typed = true,
	.propose = delete_propose,
	.result_add = delete_result_add,
};
