/* remove VM: what `apply` does for state = leaving or erased, and then the section is deleted. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/losses.h"
#include "engine/action/newvm.h"
#include "engine/action/snapshot.h"
#include "engine/action/unlisted.h"

static bool
deletes_disks(const struct operation *op)
{
	return *request_get(&op->request, "disks");
}

static void
vm_leave(struct vm *vm)
{
	vm->state = LEAVING;
}

static void
vm_erase(struct vm *vm)
{
	vm->state = ERASED;
}

/* The steps look for the VM's files only on the LUN of its section. */
static int
luns_admit(struct operation *op, const struct status_vm *v)
{
	const char *hint = _("'bascule apply' finishes a move. To remove the VM as it is, apply "
			     "with state = leaving.");

	for (size_t i = 0; i < v->luns.n; i++)
		if (strcmp(v->luns.at[i], v->vm->lun) != 0)
			return operation_refuse(op, hint,
						_("%s uses the LUN %s, but its section says %s"),
						v->name, v->luns.at[i], v->vm->lun);
	return 0;
}

static void
backup_note(struct operation *op, const struct status_vm *v)
{
	CLEAN_STR age = STR_INIT(NAME_SIZE);

	status_backup_age_add(&age, op->status, v);
	if (v->backup.last_s)
		operation_note(op, _("Its last backup is %s old. 'bascule restore FILE %s' can "
				     "bring it back."), age.s, v->name);
}

/* The removal applies the whole file, which would take the LUN away too. */
static int
leaving_lun_refuse(struct operation *op, const struct lun *l, const struct status_vm *v)
{
	operation_refuse(op, "", _("LUN '%s' is being removed, but VM '%s' is still stored on it"),
			 l->name, v->name);
	err_hint(&op->err, _("Take 'state' out of [lun %s] for now. %s"), l->name,
		 _("Then run the command again."));
	return E_STEP;
}

static int
removal_propose(struct operation *op, const struct status_vm *v)
{
	const struct lun *lun = model_lun(op->status->model, v->vm->lun);
	bool disks = deletes_disks(op);

	if (lun && lun->state != PRESENT)
		return leaving_lun_refuse(op, lun, v);
	if ((!disks && snapshot_refuse(op)) || filechange_pending_admit(op))
		return E_STEP;
	if (v->held)
		return operation_refuse(op, _("Wait until that has ended, then run the command "
					      "again."),
					_("backup software has a checkpoint of %s, so a backup may "
					  "be running"), v->name);
	op->yes_is_enough = !disks;
	str_addf(&op->title, disks ? _("Remove %s and delete its disks?") : _("Remove %s?"),
		 v->name);
	if (status_is_active(v))
		operation_effect_add(op, effect_of(v, EFFECT_STOP, ""));
	operation_note(op, disks ? _("The disks of %s on the LUN %s will be DELETED for good.")
				 : _("The disks of %s stay on the LUN %s."), v->name, v->vm->lun);
	if (disks)
		losses_note_removal(op, v);
	else
		backup_note(op, v);
	if (v->vm != &op->added)
		operation_note(op, _("%s leaves the cluster, and its section is deleted from the "
				     "cluster file."), v->name);
	operation_note(op, _("Host names, placement and any backup schedule are applied from the "
			     "cluster file."));
	return luns_admit(op, v);
}

static int
remove_propose(struct operation *op)
{
	void (*edit)(struct vm *vm) = deletes_disks(op) ? vm_erase : vm_leave;
	struct status_vm v = *operation_vm(op);

	if (v.vm) {
		operation_step_add(op, "apply")->edit = edit;
		return removal_propose(op, &v);
	}
	if (!unlisted_recall(op))
		return E_STEP;
	edit(&op->added);
	newvm_step_add(op);
	v.vm = &op->added;
	v.name = op->added.name;
	return removal_propose(op, &v);
}

static int
remove_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const struct vm *vm = model_vm(m, r->object);

	if (!vm || vm->state != ERASED || *request_get(r, "disks"))
		return filechange_validate(m, r, err);
	err_set(err, E_INPUT, _("the section of %s has state = erased"), vm->name);
	err_hint(err, _("Add --disks to delete its disks. To keep them, write state = leaving."));
	return E_INPUT;
}

static void
remove_verify(struct operation *op)
{
	if (operation_vm(op) && operation_vm(op)->control != CONTROL_OUTSIDE)
		operation_undone(op, _("The cluster still has %s."), op->request.object);
}

static void
remove_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, deletes_disks(op) ? _("%s is removed, and its disks are deleted.")
					: _("%s is removed. To get it back, add its section again "
					    "and apply."), op->request.object);
	if (deletes_disks(op))
		return;
	struct vm section = *op->added.name ? op->added : *operation_vm(op)->vm;
	CLEAN_STR lines = STR_INIT(out->max);

	section.state = PRESENT;
	newvm_section_add(&lines, op->status->model, &section);
	/* Pasted into the cluster file, an indented line would continue the value above it. */
	for (char *rest = lines.s, *line; (line = strsep(&rest, "\n"));)
		str_addf(out, "\n%s", line + strspn(line, " "));
}

static void
remove_offer(struct action_menu *menu)
{
	if (menu->status->model->cluster.adopted)
		return;
	action_offer(menu, _("Remove the VM, keeping its disks"));
	request_set(action_offer(menu, _("Remove the VM and its disks")), "disks", "yes");
}

const struct action_type action_remove_vm = {
	.name = "remove",
	.help = N_("remove a VM from the cluster and from its file"),
	.button = N_("Remove it"),
	.object = OBJECT_VM,
	.options = { { .name = "disks", .help = N_("also delete its disks") } },
	.tolerates = TOLERANCE_APPLY,
	.absent = &action_remove_vm,
	.takes_unlisted = true,
	.typed = true,
	.validate = remove_validate,
	.propose = remove_propose,
	.verify = remove_verify,
	.result_add = remove_result_add,
	.offer = remove_offer,
};
