/* restore VM: puts a backup in place of the VM's disks. Its variants are in vm-restore-*.c. */
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/action/backup-rows.h"
#include "engine/action/filechange.h"
#include "engine/action/losses.h"
#include "engine/action/newvm.h"
#include "engine/action/snapshot.h"
#include "engine/model/causes.h"
#include "engine/model/edit.h"

enum { TEXT_MAX = 64 };

/* "ok FOLDER kept|restored" */
static int
committed(struct operation *op, const struct step_row *rows, size_t n)
{
	const struct step_row *row = backup_job_result(op, rows, n);
	const struct status_vm *v = operation_vm(op);

	if (!row) {
		operation_undone(op, _("%s is stopped, and never starts with a part of its disks "
				       "restored. Run the restore again."), v->name);
		return E_STEP;
	}
	operation_done(op, _("%s is restored from the backup %s."), v->name, backup_chosen(op)->id);
	if (v->control == CONTROL_OUTSIDE)
		return 0;
	if (!*op->also_typed && !v->backup.unfinished)
		operation_done(op, _("'bascule restore FILE %s --put-back' returns to the replaced "
				     "disks, and --delete-replaced deletes them."), v->name);
	if (!strcmp(row->field[COMMITTED_DEFINITION], "restored"))
		operation_done(op, _("For its earlier UUID and MAC addresses, run 'bascule apply' "
				     "and 'bascule restart FILE %s'."), v->name);
	return 0;
}

/* The row has the bytes that are missing for a second copy, and without the current disks. */
static int
overwrite_propose(struct operation *op, const struct step_row *room)
{
	const struct status_vm *v = operation_vm(op);
	uint64_t missing = backup_number(room->field[ROOM_LACKS_AFTER_DELETING]);
	CLEAN_STR size = STR_INIT(TEXT_MAX);

	status_amount_add(&size,
			  missing ? missing : backup_number(room->field[ROOM_LACKS_FOR_COPY]));
	if (missing && !operation_keeps(op, NULL))
		return operation_refuse(op, _("Free some space there or enlarge the LUN, then try "
					      "again."),
					_("the LUN %s needs %s more free space"), v->vm->lun,
					size.s);
	snprintf(op->also_typed, sizeof op->also_typed, "overwrite-%s", v->name);
	operation_note(op, _("The LUN %s lacks %s for a second copy. So the backup is verified "
			     "first, and then the current disks are DELETED for good. %s cannot "
			     "start until the restore has finished."), v->vm->lun, size.s, v->name);
	if (v->backup.replaced_bytes) {
		status_replaced_add(&op->notes, v);
		str_addc(&op->notes, '\n');
	}
	backup_job_add(op, "verify", backup_chosen(op)->id, NULL);
	backup_swap_add(op, "overwrite", backup_chosen(op)->id, committed);
	return 0;
}

/* ---- a VM that the cluster lacks ---- */

static size_t
missing_count(const struct status *s)
{
	const struct status_vm *v;
	size_t n = 0;

	vec_each(v, &s->vms)
		n += v->vm && v->vm->state == PRESENT && v->control == CONTROL_OUTSIDE;
	return n;
}

static bool
lacks_disks(struct operation *op)
{
	const struct step_row *folder = backup_found(op, "folder");

	return folder && !strcmp(folder->field[FOLDER_STATE], "free");
}

/* Placement rules name other VMs, so they are set with the last one. */
static int
start_propose(struct operation *op)
{
	static const char *const own[] = { "machines/identity", "vm", "ha/role", "ha/start",
					   "ha/section", NULL };
	static const char *const all[] = { "machines/identity", "vm", "ha", NULL };
	const struct status_node *unknown = status_absence(op->status, &op->absence);
	struct operation_step *step = operation_step_add(op, "apply");
	const struct status_vm *v = operation_vm(op);
	CLEAN_STR warnings = STR_INIT(op->notes.max);

	if (unknown)
		return filechange_refuse_node(unknown, &op->err);
	step->restores = true;
	step->only = missing_count(op->status) > (v->control == CONTROL_OUTSIDE) ? own : all;
	step->left = arena_printf(op->arena, _("%s has its disks, but may not be running. Fix "
					       "the cause, then run 'bascule apply'."),
				  op->request.object);
	if (status_is_active(v) || newvm_memory_warn(&warnings, op->status, v->vm))
		operation_note(op, _("%s is then added to the cluster, and started."), v->name);
	else
		op->unstartable = op->request.object;
	str_add(&op->notes, str_text(&warnings));
	/* Without disks, nothing is lost. */
	op->yes_is_enough = lacks_disks(op);
	str_add(&op->rows, op->yes_is_enough ? "backup:no-disks\t-\t-\t-\n" : "");
	return status_releases_admit(op->status, &op->err);
}

static void
restore_verify(struct operation *op)
{
	const struct status_vm *v = operation_vm(op);
	size_t missing = missing_count(op->status);

	if (!op->steps.n || !op->steps.at[op->steps.n - 1].only || !op->status->viewer)
		return;
	CLEAN_STR running = STR_INIT(PATH_SIZE);

	newvm_running_add(&running, op->status, v->name);
	if (v->state == GUEST_RUNNING)
		operation_done(op, "%s", str_text(&running));
	else
		operation_undone(op, _("%s should be running now, but its state is: %s."), v->name,
				 status_vm_word(v));
	if (missing)
		operation_done(op, P_("The cluster still lacks %zu VM of its file.",
				      "The cluster still lacks %zu VMs of its file.", missing),
			       missing);
}

/* ---- the action ---- */

static int
restore_propose(struct operation *op)
{
	const struct step_row *room = backup_found(op, "room");
	const struct vm_backup *b = backup_chosen(op);
	const struct status_vm *v = operation_vm(op);
	struct err causes = { 0 };

	op->yes_is_enough = false;
	str_addf(&op->title, _("Restore %s?"), op->request.object);
	if (snapshot_refuse(op))
		return E_STEP;
	if (op->found.at && !room)
		return operation_refuse(op, _("Wait until the LUN is back, or repair the storage "
					      "first."),
					_("the LUN %s is not mounted"), v->vm->lun);
	operation_note(op,
		       lacks_disks(op) ? _("The disks of %s will be restored from the backup %s.")
				       : _("The disks of %s will be replaced by the backup %s."),
		       v->name, backup_describe(op, b));
	if (losses_note_restore(op, v))
		causes_add(&causes, &op->err);
	if (room &&
	    (operation_keeps(op, NULL) ? operation_keeps(op, "verify overwrite")
				       : backup_number(room->field[ROOM_LACKS_FOR_COPY]) > 0)) {
		if (overwrite_propose(op, room))
			causes_add(&causes, &op->err);
	} else {
		if (v->control != CONTROL_OUTSIDE && !v->backup.unfinished)
			operation_note(op, _("The backup is fetched first. The current disks are "
					     "put aside, and can be put back."));
		if (v->backup.replaced_bytes)
			operation_note(op, _("The disks that an earlier restore put aside can then "
					     "only be put back by hand. To keep that simple, use "
					     "--put-back first."));
		backup_job_add(op, "fetch", b->id, NULL);
		backup_swap_add(op, "commit", b->id, committed);
	}
	if (causes.code)
		return operation_refuse_all(op, &causes);
	backup_notes_add(op);
	if (v->control == CONTROL_OUTSIDE || operation_was_at(op, "apply"))
		return start_propose(op);
	return 0;
}

static int
options_validate(const struct action_request *r, struct err *err)
{
	static const char *const partners[][2] = {
		{ "list", "" }, { "put-back", "" }, { "delete-replaced", "" },
		{ "as", "from lun" }, { "lun", "from as" },
	};

	for (const struct action_option *o = r->type->options; o->name; o++)
		if (*r->others && *request_get(r, o->name) && strcmp(o->name, "from") != 0)
			return err_set(err, E_INPUT, _("--%s takes only one VM"), o->name);
	for (size_t i = 0; i < sizeof partners / sizeof *partners; i++)
		for (const struct action_option *o = r->type->options; o->name; o++)
			if (*request_get(r, partners[i][0]) && *request_get(r, o->name) &&
			    strcmp(o->name, partners[i][0]) && !word_in(partners[i][1], o->name))
				return err_set(err, E_INPUT, _("--%s cannot be combined with --%s"),
					       partners[i][0], o->name);
	return 0;
}

static int
restore_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const char *folder = request_get(r, "to"), *file = request_get(r, "file");
	const char *as = request_get(r, "as"), *lun = request_get(r, "lun");

	if (backup_validate(m, r, err) || options_validate(r, err) ||
	    (*as && edit_name_check(m, SECTION_VM, as, err)))
		return E_INPUT;
	if (*folder && *folder != '/')
		return err_set(err, E_INPUT,
			       _("--to needs the absolute path of a folder on a node"));
	if (*file && *file != '/' && file[1] != ':')
		return err_set(err, E_INPUT, _("--file needs a full path in the guest, such as "
					       "/etc/fstab or C:/Users"));
	if (*lun && !*as && model_vm(m, r->object))
		return err_set(err, E_INPUT, _("--lun is only for a removed VM, or with --as"));
	if (*lun && (!model_lun(m, lun) || model_lun(m, lun)->use != LUN_VM))
		return err_set(err, E_INPUT, _("the cluster file has no LUN '%s' for VMs"), lun);
	return 0;
}

static void
restore_offer(struct action_menu *menu)
{
	if (!backup_is_offered(menu))
		return;
	request_set(action_offer(menu, _("List its backups")), "list", "yes");
	action_offer(menu, _("Restore a backup"))->asks_backup = true;
	action_offer_with(menu, "file", _("Restore one file or folder"))->asks_backup = true;
	action_offer_with(menu, "as", _("Restore to a new VM"))->asks_backup = true;
	if (!menu->vm->backup.replaced_bytes)
		return;
	action_offer_with(menu, "put-back", _("Put back the replaced disks"));
	action_offer_with(menu, "delete-replaced", _("Delete the replaced disks"));
}

const struct action_type action_restore = {
	.name = "restore",
	.help = N_("restore a VM or a file from a backup"),
	.button = N_("Restore it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "list", .help = N_("list the VM's backups"), .variant = &restore_list },
		{ .name = "from", .value = VALUE_TEXT, .arg = N_("ID|LABEL"),
		  .help = N_("the backup to restore (default: the newest)") },
		{ .name = "file", .value = VALUE_TEXT, .arg = N_("PATH"), .variant = &restore_file,
		  .help = N_("the guest's file or folder to restore") },
		{ .name = "to", .value = VALUE_TEXT, .arg = N_("DIR"), .variant = &restore_export,
		  .help = N_("only write its files to this folder on a node") },
		{ .name = "as", .value = VALUE_TEXT, .arg = N_("NAME"), .variant = &restore_new,
		  .help = N_("the name of a new VM beside the original") },
		{ .name = "lun", .value = VALUE_TEXT, .arg = N_("LUN"),
		  .help = N_("the LUN for a new or removed VM") },
		{ .name = "put-back", .variant = &restore_put_back,
		  .help = N_("return to the disks that a restore replaced") },
		{ .name = "delete-replaced", .variant = &restore_delete_replaced,
		  .help = N_("delete the disks that restores replaced") },
	},
	.tolerates = TOLERANCE_BACKUP(TROUBLE(VM_MISSING)),
	.absent = &restore_new,
	.in_turn = true,
	.typed = true,
	.survey = { .step = "backup/list", .read = backup_preview },
	.validate = restore_validate,
	.propose = restore_propose,
	.verify = restore_verify,
	.offer = restore_offer,
};
