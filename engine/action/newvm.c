/* The section of a VM that an action creates from files that exist already. */
#include "engine/action/newvm.h"

#include <stdio.h>
#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/upload.h"

enum { TEXT_MAX = 4096 };

void
newvm_make_copy(struct vm *vm)
{
	*vm->address = *vm->apart = *vm->together = '\0';
	vm->priority = vm->watch_port = 0;
	str_put(vm->connected, sizeof vm->connected, "no");
}

static void
source_move(char source[PATH_SIZE], const char *folder, const char *file, bool all)
{
	uint64_t size;

	if (upload_is_named(source) || (all && *source && !size_parse(source, &size)))
		snprintf(source, PATH_SIZE, "%s%s", folder, file);
}

void
newvm_sources_move(struct vm *vm, const char *folder, bool all)
{
	source_move(vm->image, folder, "/disk.img", all);
	source_move(vm->domain, folder, "/taken.xml", all);
	source_move(vm->export, folder, "", all);
	source_move(vm->cloud_init, folder, "/disk.seed", all);
	for (size_t i = 0; i < vm->disks.n; i++) {
		CLEANUP(freep) char *file = xasprintf("/disk.%s.raw", vm->disks.at[i].name);

		source_move(vm->disks.at[i].text, folder, file, all);
	}
	if (*vm->install)
		str_put(vm->install, sizeof vm->install, "done");
}

void
newvm_section_add(struct str *out, const struct model *m, const struct vm *vm)
{
	struct vm defaults = { 0 };

	section_defaults(m, SECTION_VM, &defaults);
	str_addf(out, "  [vm %s]\n", vm->name);
	for (const struct field *f = fields; f < fields + nfields; f++) {
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (f->section != SECTION_VM || f->title || f->prefix ||
		    field_equal(f, vm, &defaults))
			continue;
		field_get(f, vm, &text);
		str_addf(out, "  %s = %s\n", f->key, str_text(&text));
	}
	for (size_t i = 0; i < vm->disks.n; i++)
		str_addf(out, "  disk.%s = %s\n", vm->disks.at[i].name, vm->disks.at[i].text);
}

static void
error_keep(void *ctx, int line, const struct err *err)
{
	struct operation *op = ctx;

	(void)line;
	if (!op->err.code)
		operation_refuse(op, _("Change the cluster file first, or try --lun or --as."),
				 _("the cluster file cannot take [vm %s]: %s"), op->added.name,
				 err->what);
}

int
newvm_admit(struct operation *op)
{
	const struct model *m = op->status->model;
	char id[PATH_SIZE];
	struct model with;

	action_vm_id(m, &op->added, id);
	if (status_vm(op->status, id))
		return operation_refuse(op, _("Use the current cluster file, or another name."),
					_("the cluster has a VM %s that its file lacks"),
					op->added.name);
	model_copy(&with, m);
	vec_push(&with.vms, op->added);
	int errors = model_validate(&with, error_keep, op);

	model_done(&with);
	operation_note(op, _("The cluster file gets this section, and the VM is started:"));
	newvm_section_add(&op->notes, m, &op->added);
	return errors ? E_STEP : 0;
}

void
newvm_step_add(struct operation *op)
{
	struct operation_step *step = operation_step_add(op, "apply");

	step->vm = op->added.name;
	step->adds = true;
}
