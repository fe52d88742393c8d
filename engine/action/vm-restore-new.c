/* restore of a VM that was removed, and restore --as: a new folder, and the backup's section. */
#include "base/nls.h"
#include "engine/action/backup-rows.h"
#include "engine/action/filechange.h"
#include "engine/action/newvm.h"
#include "engine/model/causes.h"
#include "engine/model/vmsection.h"

enum { TEXT_MAX = 64 };

enum { SECTION_ROW_KEY, SECTION_ROW_TEXT };

static bool
is_copy(const struct operation *op)
{
	const char *as = request_get(&op->request, "as");

	return *as && strcmp(as, op->request.object) != 0;
}

static int
section_read(struct operation *op, struct vm *vm)
{
	struct model *m = front_model(&op->front);
	const struct vm *original = model_vm(m, op->request.object);
	const char *lun = request_get(&op->request, "lun");
	const struct step_row *row;
	struct err err = { 0 };

	section_defaults(m, SECTION_VM, vm);
	vec_each(row, &op->found)
		if (!strcmp(row->kind, "section") &&
		    strcmp(row->field[SECTION_ROW_KEY], "name") != 0 &&
		    vmsection_set(m, vm, row->field[SECTION_ROW_KEY], row->field[SECTION_ROW_TEXT],
				  &err))
			return operation_refuse(op, _("--to=DIR writes out its files."),
						_("the backup's section cannot be read (%s): %s"),
						row->field[SECTION_ROW_KEY], err.what);
	if (*lun || original)
		str_put(vm->lun, sizeof vm->lun, *lun ? lun : original->lun);
	if (!model_node(m, vm->prefer))
		*vm->prefer = '\0';
	if (is_copy(op)) {
		newvm_make_copy(vm);
		vm->backup = false;
	}
	return 0;
}

/* "folder PATH used|free" and "room MISSING-BYTES …" */
static int
folder_admit(struct operation *op, const struct step_row *folder)
{
	const struct step_row *room = backup_found(op, "room");
	CLEAN_STR size = STR_INIT(TEXT_MAX);
	struct err causes = { 0 };

	if (!model_lun(op->status->model, op->added.lun))
		return operation_refuse(op, _("Name another LUN with --lun."),
					_("the cluster file has no LUN '%s' for VMs"),
					op->added.lun);
	if (!folder || !room || *folder->field[FOLDER_PATH] != '/')
		return operation_refuse(op, _("Name another LUN with --lun."),
					_("the LUN %s is not mounted"), op->added.lun);
	if (operation_keeps(op, NULL))
		return 0;
	status_amount_add(&size, backup_number(room->field[ROOM_LACKS_FOR_COPY]));
	if (backup_number(room->field[ROOM_LACKS_FOR_COPY])) {
		operation_refuse(op, _("Name another LUN with --lun."),
				 _("the LUN %s needs %s more free space"), op->added.lun, size.s);
		causes = op->err;
	}
	if (!strcmp(folder->field[FOLDER_STATE], "used") && is_copy(op)) {
		operation_refuse(op, _("Choose another name."),
				 _("%s has the disks of another VM"), folder->field[FOLDER_PATH]);
		causes_add(&causes, &op->err);
	} else if (!strcmp(folder->field[FOLDER_STATE], "used")) {
		operation_note(op, _("%s still has disks, which may be newer. They are put aside."),
			       folder->field[FOLDER_PATH]);
	}
	return operation_refuse_all(op, &causes);
}

/* If the backup's LUN has left the cluster, asks for the preview again with the emptiest one. */
static bool
lun_replace(struct operation *op)
{
	const struct model *m = op->status->model;
	const char *lun = newvm_room(m, NULL, op->status, "").lun;

	if (*request_get(&op->request, "lun") || model_lun(m, op->added.lun) || !*lun)
		return false;
	request_set(&op->request, "lun", lun);
	backup_preview_ask(op);
	return true;
}

static int
new_propose(struct operation *op)
{
	const struct step_row *folder = backup_found(op, "folder");
	const char *name = is_copy(op) ? request_get(&op->request, "as") : op->request.object;
	const struct vm_backup *b = backup_chosen(op);
	struct vm *vm = &op->added;
	struct err causes = { 0 };
	char original[PATH_SIZE];

	*vm = (struct vm){ 0 };
	str_put(vm->name, sizeof vm->name, op->request.object);
	action_vm_id(op->status->model, vm, original);
	str_put(vm->name, sizeof vm->name, name);
	str_addf(&op->title, _("Restore %s?"), name);
	backup_launch_add(op, "%s\tcreate\t%s\t%s", folder ? folder->field[FOLDER_PATH] : "-",
			  b->id, original + strlen("vm-"))
		->vm = vm->name;
	newvm_step_add(op);
	if (!op->found.at)
		return 0;
	operation_note(op, _("%s will be created from the backup %s."), name,
		       backup_describe(op, b));
	if (is_copy(op))
		operation_note(op, _("It gets its own UUID and MAC addresses, and its network is "
				     "disconnected. %s is not changed."), op->request.object);
	backup_notes_add(op);
	if (section_read(op, vm))
		return E_STEP;
	if (!folder && lun_replace(op))
		return 0;
	if (folder_admit(op, folder))
		causes = op->err;
	if (!folder)
		return E_STEP;
	/* A backup must never make the admin host send one of its files. */
	newvm_sources_move(vm, folder->field[FOLDER_PATH], is_copy(op));
	if (newvm_admit(op))
		causes_add(&causes, &op->err);
	return operation_refuse_all(op, &causes);
}

static void
new_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("%s is restored from the backup %s."), op->added.name,
		 backup_chosen(op)->id);
	newvm_off_add(out, &op->added);
	if (is_copy(op))
		str_addf(out, "\n%s", _("Its guest still has the original's IP address. Change "
					"that on its console before you set connected = yes."));
}

const struct action_type restore_new = {
	.name = "restore",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_APPLY,
	.survey = { .step = "backup/list", .read = backup_preview },
	.propose = new_propose,
	.result_add = new_result_add,
};
