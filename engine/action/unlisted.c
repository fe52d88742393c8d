/* A VM whose section was deleted: the cluster's record stands in for it, or is written back. */
#include "engine/action/unlisted.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/newvm.h"
#include "engine/model/upload.h"

/* A node must never make the admin host send one of its files. The VM has its disks already. */
static void
uploads_disarm(const struct model *m, struct vm *vm)
{
	const char *source;

	for (size_t i = 0; (source = upload_source(vm, i)); i++) {
		CLEAN_STR path = STR_INIT(PATH_SIZE - 1);

		upload_path_add(&path, m, vm, source);
		str_put((char *)(uintptr_t)source, PATH_SIZE, str_text(&path));
	}
}

const struct status_vm *
unlisted_recall(struct operation *op)
{
	const struct model *m = op->status->model;
	const char *name = op->request.object;
	const struct status_vm *v = status_vm_unlisted(op->status, name);

	if (!v || !v->applied || strcmp(v->applied->name, name) != 0 ||
	    !model_lun(m, v->applied->lun)) {
		operation_refuse(op, _("Write its section by hand, or take it from an earlier "
				       "cluster file."),
				 _("the cluster has no record of [vm %s] that fits this file"),
				 name);
		return NULL;
	}
	op->added = *v->applied;
	if (!model_node(m, op->added.prefer))
		*op->added.prefer = '\0';
	uploads_disarm(m, &op->added);
	return v;
}

void
unlisted_revive(struct operation *op)
{
	struct vm *vm = model_vm(front_model(&op->front), op->request.object);

	if (!vm || vm->state == PRESENT || !op->type->takes_unlisted)
		return;
	op->stood_for = *vm;
	vm->state = PRESENT;
}

bool
unlisted_borrow(struct operation *op)
{
	struct model *m = front_model(&op->front);

	if (!op->type->borrows_section || *op->stood_for.name || model_vm(m, op->request.object) ||
	    !unlisted_recall(op))
		return false;
	op->stood_for = op->added;
	op->stood_for.line = 0;
	op->added = (struct vm){ 0 };
	op->run = steprun_free(op->run);
	status_free(op->status);
	op->status = NULL;
	vec_push(&m->vms, op->stood_for);
	return true;
}

void
unlisted_restore(struct operation *op)
{
	struct model *m = *op->stood_for.name ? front_model(&op->front) : NULL;
	struct vm *vm = m ? model_vm(m, op->stood_for.name) : NULL;

	if (vm && op->stood_for.state != PRESENT)
		vm->state = op->stood_for.state;
	else if (vm && !vm->line)
		vec_remove(&m->vms, (size_t)(vm - m->vms.at));
}

static int
existing_propose(struct operation *op)
{
	if (!unlisted_recall(op) || newvm_section_admit(op))
		return E_STEP;
	str_addf(&op->title, _("Write the section of %s back?"), op->added.name);
	operation_note(op, _("The cluster file gets the section that was applied last:"));
	newvm_section_add(&op->notes, op->status->model, &op->added);
	newvm_step_add(op);
	return 0;
}

static void
existing_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("%s is in the cluster file again."), op->added.name);
}

const struct action_type add_existing = {
	.name = "add",
	.button = N_("Proceed"),
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_APPLY,
	.takes_unlisted = true,
	.propose = existing_propose,
	.result_add = existing_result_add,
};

void
unlisted_offer(struct action_menu *menu)
{
	struct action_offer *o;

	if (!menu->vm->applied)
		return;
	menu->type = action_find("add");
	action_offer_with(menu, "existing", _("Write its section back"));
	menu->type = action_find("remove");
	menu->type->offer(menu);
	vec_each(o, &menu->offers)
		str_put(o->request.object, sizeof o->request.object, menu->vm->applied->name);
}
