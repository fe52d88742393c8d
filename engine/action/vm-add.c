/* add VM: writes a new section from the options, and applies it. */
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/newvm.h"
#include "engine/action/unlisted.h"
#include "engine/model/field.h"
#include "engine/model/typed.h"
#include "engine/run/lookback.h"
#include "engine/model/upload.h"

static const char *
source_of(const struct action_request *r)
{
	for (const struct action_option *o = r->type->options; o->name; o++)
		if (word_in("image install export", o->name) && *request_get(r, o->name))
			return o->name;
	return "";
}

/* In the cluster file, a relative path would start beside that file. */
static char *
value_of(const struct action_request *r, const char *option)
{
	const char *value = request_get(r, option);
	CLEANUP(freep) char *local = upload_is_named(value) ? upload_local_path(value, "") : NULL;
	CLEANUP(freep) char *real = local && *local != '/' ? realpath(local, NULL) : NULL;

	return real ? xasprintf(UPLOAD_PREFIX "%s", real) : xstrdup(value);
}

/* Each option has the name of its key. */
static int
options_read(const struct model *m, const struct action_request *r, struct vm *vm, struct err *err)
{
	CLEANUP(model_done) struct model copy = { 0 };

	model_copy(&copy, m);
	for (const struct action_option *o = r->type->options; o->name; o++) {
		CLEANUP(freep) char *key = xstrdup(o->name);
		CLEANUP(freep) char *value = value_of(r, o->name);

		for (char *dash; (dash = strchr(key, '-'));)
			*dash = '_';
		if (*value && typed_set(field_in(SECTION_VM, key), &copy, vm, value, err))
			return E_INPUT;
	}
	return field_set(field_in(SECTION_VM, "name"), &copy, vm, r->object, err);
}

static int
existing_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	for (const struct action_option *o = r->type->options; o->name; o++)
		if (!o->variant && *request_get(r, o->name))
			return err_set(err, E_INPUT, _("--%s cannot be combined with --%s"),
				       "existing", o->name);
	return filechange_validate(m, r, err);
}

static int
add_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	struct vm vm = { 0 };

	if (model_vm(m, r->object)) {
		err_set(err, E_INPUT, _("the cluster file already has a VM '%s'"), r->object);
		err_hint(err, _("Choose another name, or edit its section and run "
				"'bascule apply'."));
		return E_INPUT;
	}
	if (*request_get(r, "existing"))
		return existing_validate(m, r, err);
	if (m->cluster.platform == PLATFORM_LINUX && !*source_of(r) &&
	    !*request_get(r, "address")) {
		err_set(err, E_INPUT, _("a new VM needs --image, --install or --export"));
		err_hint(err, _("With only --address, it runs the small demo guest."));
		return E_INPUT;
	}
	if (filechange_validate(m, r, err) || options_read(m, r, &vm, err))
		return E_INPUT;
	return newvm_sources_validate(m, &vm, "", err);
}

static void
backups_warn(struct operation *op)
{
	if (backup_found(op, "ok"))
		operation_note(op, _("Warning: the repository has backups of a VM with this name. "
				     "To get that VM back, run 'bascule restore FILE %s' instead."),
			       op->added.name);
	else if (!op->found.at && *op->status->model->backup.repository)
		op->survey = (struct action_survey){ .step = "backup/list", .optional = true };
}

static int
add_propose(struct operation *op)
{
	const struct model *m = op->status->model;
	const struct newvm_room room = newvm_room(m, NULL, op->status, "");
	struct vm *vm = &op->added;

	*vm = (struct vm){ 0 };
	section_defaults(m, SECTION_VM, vm);
	str_put(vm->lun, sizeof vm->lun, room.lun);
	options_read(m, &op->request, vm, &op->err); /* the proposed sizes depend on them */
	if (*source_of(&op->request) || m->cluster.platform == PLATFORM_HYPERV)
		newvm_size(vm, source_of(&op->request), &room);
	if (op->export_memory)
		vm->memory = op->export_memory;
	if (options_read(m, &op->request, vm, &op->err))
		return E_STEP;
	if (!*vm->lun)
		return operation_refuse(op, _("Add a LUN to the cluster file first."),
					_("no LUN can take another VM"));
	str_addf(&op->title, _("Create %s?"), vm->name);
	backups_warn(op);
	newvm_step_add(op);
	return newvm_admit(op);
}

static int
add_examine(struct operation *op, const struct run *check)
{
	const char *name = op->added.name, *folder = run_found_disks(check, name);
	struct task **t;

	if (folder)
		return operation_refuse(op, _("Choose another name. To get that VM back, add its "
					      "section again and apply. To delete its disks, apply "
					      "that section with state = erased."),
					_("%s has the disks of an earlier VM"), folder);
	/* A folder that could not be read may have disks. */
	vec_each(t, &run_plan(check)->tasks)
		if (task_gives(*t, "vm.disk") && !strcmp((*t)->vm->name, name) &&
		    ((*t)->refused || (*t)->state == TASK_UNKNOWN))
			return operation_refuse(op, _("Fix the cause, then run again."), "%s",
						(*t)->reason ? (*t)->reason : (*t)->err.what);
	op->export_memory = newvm_export_memory(check, name);
	if (!*op->added.export || op->export_memory || *request_get(&op->request, "memory"))
		return 0;
	err_set(&op->err, E_INPUT, _("the memory of the VM in %s cannot be read before its import"),
		op->added.export);
	err_hint(&op->err, _("Give the amount with --memory."));
	return E_INPUT;
}

static void
add_result_add(struct str *out, const struct operation *op)
{
	newvm_running_add(out, op->status, op->added.name);
}

#define KEY(key, word, text) { .name = key, .value = VALUE_TEXT, .arg = word, .help = text }

const struct action_type action_add_vm = {
	.name = "add",
	.help = N_("create a VM, and add it to the cluster file"),
	.button = N_("Create it"),
	.object = OBJECT_VM,
	.options = {
		KEY("image", N_("PATH"), N_("copy this disk image")),
		KEY("install", N_("PATH"), N_("boot this ISO image with an empty disk")),
		KEY("export", N_("PATH"), N_("import this exported VM")),
		KEY("memory", N_("SIZE"), N_("its memory (2 GiB, or as in the export)")),
		KEY("processors", N_("N"), N_("its virtual processors (2)")),
		KEY("disk", N_("SIZE"), N_("its disk (32 GiB, or as in the image)")),
		KEY("lun", N_("LUN"), N_("its LUN (the one with the most free space)")),
		KEY("cards", N_("NAMES"), N_("the bridge or virtual switch of each NIC")),
		KEY("vlan", N_("N"), N_("the VLAN of each NIC")),
		KEY("address", N_("ADDRESS"), N_("the IP address that it will have")),
		KEY("priority", N_("N"), N_("its start priority: higher ones start first (0)")),
		KEY("os", N_("NAME"), N_("Linux: the guest system, linux or windows")),
		KEY("user", N_("NAME"), N_("Linux: the account for a cloud image")),
		KEY("ssh-key", N_("PATH"), N_("Linux: that account's public key")),
		KEY("cloud-init", N_("PATH"), N_("Linux: user data for a cloud image")),
		{ .name = "existing", .variant = &add_existing,
		  .help = N_("write back the deleted section of a clustered VM") },
	},
	.tolerates = TOLERANCE_APPLY,
	.absent = &action_add_vm,
	.validate = add_validate,
	.propose = add_propose,
	.examine = add_examine,
	.result_add = add_result_add,
};
