/* insert VM ISO, eject VM: the medium in a VM's CD drive. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/model/hyperv.h"
#include "engine/model/source.h"
#include "engine/model/upload.h"

#define TOLERANCE_CDROM \
	{ .anywhere = TROUBLES_DEGRADED | TROUBLES_UNFIT_NODE | TROUBLES_IDLE_VM, \
	  .elsewhere = TROUBLES_LOCAL }

static bool
is_installing(const struct vm *vm)
{
	return *vm->install && strcmp(vm->install, "done") != 0;
}

/* Saved memory can only be restored with the medium that it has known. */
static int
saved_refuse(struct operation *op)
{
	err_set(&op->err, E_STEP, _("%s is saved, so its CD drive cannot be changed"),
		op->request.object);
	err_hint(&op->err, _("'bascule start FILE %s' starts it."), op->request.object);
	return E_STEP;
}

static bool
may_offer(const struct action_menu *menu)
{
	return !menu->status->model->cluster.adopted && !menu->vm->saved;
}

/* ---- insert ---- */

static int
insert_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const char *iso = request_get(r, "iso");

	if (upload_is_named(iso) ||
	    (m->cluster.platform == PLATFORM_LINUX ? *iso == '/' : hyperv_is_path(iso)))
		return filechange_validate(m, r, err);
	err_set(err, E_INPUT, _("'%s' is not an absolute path"), iso);
	err_hint(err, _("Give the full path on a node, or admin:%s for a file on this computer."),
		 iso);
	return E_INPUT;
}

/* On real nodes, the step finds that out. */
static bool
may_have_two_drives(const struct status *s, const struct vm *vm)
{
	return s->model->cluster.platform == PLATFORM_LINUX &&
	       (s->world != WORLD_SIMULATED || source_suggests_windows(vm));
}

static int
insert_propose(struct operation *op)
{
	const struct status_vm *v = operation_vm(op);
	struct operation_step *step = operation_step_add(op, "operate/insert");

	if (v->saved)
		return saved_refuse(op);
	if (is_installing(v->vm) && !may_have_two_drives(op->status, v->vm)) {
		err_set(&op->err, E_STEP, _("%s still has its installation image"), v->name);
		err_hint(&op->err, _("Run 'bascule eject FILE %s' first."), v->name);
		return E_STEP;
	}
	step->option = "file";
	step->text = request_get(&op->request, "iso");
	str_addf(&op->title, _("Insert the ISO image into %s?"), v->name);
	operation_note(op, is_installing(v->vm)
			   ? _("%s is copied to the LUN %s, and goes into the second CD drive "
			       "of %s.")
			   : _("%s is copied to the LUN %s, and replaces any medium in the CD "
			       "drive of %s."), step->text, v->vm->lun, v->name);
	return 0;
}

static void
insert_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("The image is inserted until 'bascule eject FILE %s'."),
		 op->request.object);
}

static void
insert_offer(struct action_menu *menu)
{
	if (may_offer(menu))
		action_offer(menu, _("Insert an ISO image"));
}

const struct action_type action_insert = {
	.name = "insert",
	.help = N_("put an ISO image into a VM's CD drive"),
	.button = N_("Insert it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "iso", .value = VALUE_TEXT, .arg = N_("ISO"), .required = true,
		  .positional = true,
		  .help = N_("its path on a node, or admin:PATH on this computer") },
	},
	.tolerates = TOLERANCE_CDROM,
	.whatif = true,
	.validate = insert_validate,
	.propose = insert_propose,
	.result_add = insert_result_add,
	.offer = insert_offer,
};

/* ---- eject ---- */

static void
install_end(struct vm *vm)
{
	str_put(vm->install, sizeof vm->install, "done");
}

static int
eject_propose(struct operation *op)
{
	static const char *const steps[] = { "vm/define", "vm/copy", "cluster/backup", NULL };
	static const char *const with_record[] = { "vm/define", "vm/copy", "cluster/backup",
						   "ha/role", "ha/section", NULL };
	static const struct tolerance for_apply = TOLERANCE_APPLY;
	const struct status_vm *v = operation_vm(op);

	if (v->saved)
		return saved_refuse(op);
	str_addf(&op->title, _("Eject the ISO image of %s?"), v->name);
	operation_step_add(op, "operate/eject");
	operation_note(op, _("The CD drive of %s is emptied, even if the guest has locked it."),
		       v->name);
	if (!is_installing(v->vm))
		return 0;
	struct operation_step *step = operation_step_add(op, "apply");

	/* Other edits of the section wait for an apply, and so does its record. */
	step->only = v->applied && !v->not_applied ? with_record : steps;
	step->edit = install_end;
	operation_note(op, _("The cluster file gets install = done, and the definition of %s is "
			     "applied."), v->name);
	return admit(&(struct admission){ .status = op->status, .tolerates = &for_apply },
		     &op->err);
}

static void
eject_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("The CD drive of %s is empty."), op->request.object);
}

static void
eject_offer(struct action_menu *menu)
{
	if (may_offer(menu))
		action_offer(menu, _("Eject the ISO image"));
}

const struct action_type action_eject = {
	.name = "eject",
	.help = N_("empty a VM's CD drive"),
	.button = N_("Eject it"),
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_CDROM,
	.whatif = true,
	.validate = filechange_validate,
	.propose = eject_propose,
	.result_add = eject_result_add,
	.offer = eject_offer,
};
