/* clone VM NAME: a new VM with a copy of the disks, its own identity, and no network yet. */
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/action/backup-rows.h"
#include "engine/action/filechange.h"
#include "engine/action/newvm.h"
#include "engine/action/snapshot.h"
#include "engine/model/edit.h"

static const char *
lun_of(const struct model *m, const struct action_request *r)
{
	return *request_get(r, "lun") ? request_get(r, "lun") : model_vm(m, r->object)->lun;
}

static bool
has_user_data(const struct vm *vm)
{
	return *vm->cloud_init || *vm->user;
}

/* On Hyper-V, the job leaves an export with all disks, which `apply` imports. */
static void
sources_set(struct operation *op, struct vm *vm, const char *folder)
{
	if (op->status->model->cluster.platform == PLATFORM_HYPERV) {
		*vm->image = *vm->install = '\0';
		vm->disk = vm->disks.n = 0;
		snprintf(vm->export, sizeof vm->export, "%s.clone\\%s", folder, op->request.object);
		return;
	}
	newvm_sources_move(vm, folder, true);
	if (has_user_data(vm))
		snprintf(vm->cloud_init, sizeof vm->cloud_init, "%s/user-data", folder);
	*vm->user = *vm->ssh_key = '\0';
}

static int
clone_propose(struct operation *op)
{
	const struct step_row *folder = backup_found(op, "folder");
	const struct status_vm *v = operation_vm(op);
	struct vm *vm = &op->added;

	*vm = *v->vm;
	str_put(vm->name, sizeof vm->name, request_get(&op->request, "name"));
	str_put(vm->lun, sizeof vm->lun, lun_of(op->status->model, &op->request));
	str_addf(&op->title, _("Clone %s as %s?"), v->name, vm->name);
	if (snapshot_job_add(op, arena_printf(op->arena, "clone\t%s\t%s\t%s",
					      folder ? folder->field[FOLDER_PATH] : vm->name,
					      has_user_data(vm) ? "yes" : "no", vm->lun)))
		return E_STEP;
	if (operation_keeps(op, NULL))
		op->survey.text = arena_printf(op->arena, "cloned\t%s\t-\t%s", vm->name, vm->lun);
	newvm_step_add(op);
	if (!op->found.at)
		return 0;
	if (!folder)
		return operation_refuse(op, _("Name another LUN with --lun."),
					_("the LUN %s is not mounted"), vm->lun);
	operation_note(op, _("%s will be created from the current disks of %s."), vm->name,
		       v->name);
	operation_note(op, _("It gets its own UUID and MAC addresses, and its network is "
			     "disconnected. %s is not changed."), v->name);
	newvm_make_copy(vm);
	sources_set(op, vm, folder->field[FOLDER_PATH]);
	return newvm_admit(op);
}

static void
clone_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("%s is a clone of %s."), op->added.name, op->request.object);
	newvm_off_add(out, &op->added);
	str_addf(out, "\n%s", has_user_data(&op->added)
		 ? _("cloud-init gives it its own host name and DHCP. To connect it, set "
		     "connected = yes, apply, and restart it.")
		 : _("Its guest still has the original's IP address. Change that on its console "
		     "before you set connected = yes."));
}

static int
clone_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const struct lun *l = model_lun(m, lun_of(m, r));

	if (filechange_validate(m, r, err) ||
	    edit_name_check(m, SECTION_VM, request_get(r, "name"), err))
		return E_INPUT;
	if (!l || l->use != LUN_VM)
		return err_set(err, E_INPUT, _("the cluster file has no LUN '%s' for VMs"),
			       lun_of(m, r));
	if (m->cluster.platform != PLATFORM_HYPERV || l->csv)
		return 0;
	err_set(err, E_INPUT, _("a clone needs a Cluster Shared Volume, and %s is none"), l->name);
	err_hint(err, _("Name another LUN with --lun."));
	return E_INPUT;
}

static void
clone_offer(struct action_menu *menu)
{
	if (!menu->status->model->cluster.adopted && menu->vm->control != CONTROL_OUTSIDE)
		action_offer_with(menu, "name", _("Clone the VM"));
}

const struct action_type action_clone = {
	.name = "clone",
	.help = N_("make an independent copy of a VM"),
	.button = N_("Clone it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "name", .value = VALUE_TEXT, .arg = N_("NAME"), .required = true,
		  .positional = true, .help = N_("the name of the clone") },
		{ .name = "lun", .value = VALUE_TEXT, .arg = N_("LUN"),
		  .help = N_("its LUN (default: that of the original)") },
	},
	.tolerates = TOLERANCE_APPLY,
	.survey = { .step = "backup/snapshot" },
	.validate = clone_validate,
	.propose = clone_propose,
	.result_add = clone_result_add,
	.offer = clone_offer,
};
