/* The section of a VM that an action creates. */
#include "engine/action/newvm.h"

#include <stdio.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/failover/new-vm.h"
#include "engine/failover/parts.h"
#include "engine/model/causes.h"
#include "engine/model/field.h"
#include "engine/model/source.h"
#include "engine/model/upload.h"
#include "engine/plan/values.h"
#include "engine/run/uploadfiles.h"

#define GIB (1ULL << 30)

enum { TEXT_MAX = 4096 };

/* On Hyper-V, a LUN with a drive letter holds one VM. */
bool
newvm_fits_lun(const struct model *m, const struct vm *vm, const struct lun *l)
{
	const struct vm *other;

	vec_each(other, &m->vms)
		if (m->cluster.platform == PLATFORM_HYPERV && !l->csv && other != vm &&
		    other->state == PRESENT && !strcmp(other->lun, l->name))
			return false;
	return l->use == LUN_VM && !model_lun_leaves(m, l);
}

int
newvm_lun_refuse(const struct model *m, const char *what, struct err *err)
{
	err_set(err, E_INPUT, "%s", what);
	if (m->cluster.platform == PLATFORM_HYPERV)
		err_hint(err, _("A LUN with a drive letter holds one VM. Choose 'Add storage' in "
				"the actions of the cluster, or add a LUN with csv = yes."));
	else
		err_hint(err, _("Choose 'Add storage' in the actions of the cluster first."));
	return E_INPUT;
}

static void
error_keep(void *ctx, int line, const struct err *err)
{
	struct err *all = ctx, one = *err;

	(void)line;
	if (!*one.hint)
		err_hint(&one, _("Change the cluster file first."));
	causes_add(all, &one);
}

/* A cluster file only gets a warning, since its VM may exist already. */
int
newvm_sources_validate(const struct model *m, const struct vm *vm, const char *named_in,
		       struct err *err)
{
	struct notes notes = { .fn = error_keep, .ctx = err };
	const char *source;

	source_warn(m, vm, &notes);
	for (size_t i = 0; !notes.n && (source = upload_source(vm, i)); i++) {
		if (!upload_is_named(source))
			continue;
		CLEANUP(freep) char *path = upload_local_path(source, named_in);
		CLEANUP(upload_files_done) struct upload_files files = { 0 };
		enum upload_kind kind = upload_kind(vm, source);

		if (upload_files_list(&files, path, kind == UPLOAD_EXPORT, err) ||
		    upload_files_judge(&files, kind, err))
			return E_INPUT;
	}
	return notes.n ? E_INPUT : 0;
}

struct newvm_room
newvm_room(const struct model *m, const struct vm *vm, const struct status *s,
	   const char *except_lun)
{
	struct newvm_room room = { .lun = "" };
	const struct status_space *p;
	const struct status_node *n;
	const struct lun *l;

	vec_each(l, &m->luns) {
		if (!newvm_fits_lun(m, vm, l) || !strcmp(l->name, except_lun))
			continue;
		room.lun = *room.lun ? room.lun : l->name;
		vec_each(p, &s->spaces)
			if (p->kind == SPACE_LUN && !strcmp(p->name, l->name) &&
			    p->free > room.lun_free)
				room = (struct newvm_room){ .lun = l->name, .lun_free = p->free };
	}
	vec_each(n, &s->nodes)
		if (n->state == MEMBER_ONLINE && n->memory > n->used + room.node_free)
			room.node_free = n->memory - n->used;
	return room;
}

/* Halves the size until it takes at most half of the room. */
static uint64_t
size_fit(uint64_t bytes, uint64_t room)
{
	while (room && bytes > room / 2 && bytes > GIB / 8)
		bytes /= 2;
	return bytes;
}

void
newvm_size(struct vm *vm, const char *source, const struct newvm_room *room)
{
	uint64_t scale = source_suggests_windows(vm) ? 2 : 1;

	vm->memory = size_fit(scale * 2 * GIB, room->node_free);
	if (strcmp(source, "export") != 0)
		str_put(vm->processors, sizeof vm->processors, "2");
	if (!word_in("image export", source))
		vm->disk = size_fit(scale * 32 * GIB, room->lun_free);
}

uint64_t
newvm_export_memory(const struct run *check, const char *vm)
{
	CLEANUP(freep) char *key = xasprintf("vm.export_memory(%s)", vm);
	const char *text = values_get(run_values(check), key);
	const struct field *f = field_in(SECTION_VM, "memory");
	uint64_t bytes;

	return text && str_to_u64(text, &bytes) && bytes >= f->min && bytes <= f->max ? bytes : 0;
}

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
	if (upload_is_named(vm->ssh_key)) {
		snprintf(vm->cloud_init, PATH_SIZE, "%s/disk.seed", folder);
		*vm->user = *vm->ssh_key = '\0';
	}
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

bool
newvm_memory_warn(struct str *out, const struct status *s, const struct vm *vm)
{
	CLEANUP(failover_done) struct failover f;

	status_failover(s, &f);
	/* `apply` sets no limits in a cluster that is overcommitted already. */
	for (int host = 0; host < (int)f.n; host++)
		if (failover_overfilled(&f, host) &&
		    strcmp(s->model->hypervisor.overcommit, "refuse"))
			f.memory_limits = false;
	if (!failover_start_judge(out, &f, vm))
		return false;
	failover_reserve_warn(out, &f);
	return true;
}

/* Decides whether op->added is started, and adds the warnings. A copy starts only if the reserve is
 * known to remain, which it is not while a node is away. True if the VM will be running. */
static bool
start_judge(struct operation *op, struct str *warnings)
{
	struct vm *vm = &op->added;
	bool fits = newvm_memory_warn(warnings, op->status, vm);
	bool is_copy = strcmp(vm->name, op->request.object) != 0;
	struct absence absence = { "", "" };

	status_absence(op->status, &absence);
	vm->stays_off = is_copy && (warnings->len || absence_exists(&absence));
	if (vm->stays_off) {
		str_clear(warnings);
		str_addf(warnings, _("%s stays off, so that it takes none of the memory that a "
				     "failover needs."), vm->name);
		str_addc(warnings, '\n');
	} else if (!fits && !strcmp(op->type->name, "restore")) {
		vm->stays_off = true;
	} else if (!fits) {
		op->unstartable = vm->name;
	}
	return fits && !vm->stays_off;
}

void
newvm_off_add(struct str *out, const struct vm *vm)
{
	if (!vm->stays_off)
		return;
	str_addc(out, '\n');
	str_addf(out, _("%s stays off until 'bascule start FILE %s'."), vm->name, vm->name);
}

void
newvm_running_add(struct str *out, const struct status *s, const char *name)
{
	struct vm named = { 0 };
	char id[PATH_SIZE];

	str_put(named.name, sizeof named.name, name);
	action_vm_id(s->model, &named, id);
	const struct status_vm *v = status_vm(s, id);
	const struct status_node *n = v ? status_node(s, v->node) : NULL;

	if (failover_file_judge(s->model, NULL) != FAILOVER_HOLDS ||
	    (n && n->survivable == KNOWN_YES))
		failover_running_add(out, s->model, name);
	else if (n && n->survivable == KNOWN_NO)
		str_addf(out, _("%s is running, but if %s failed now, its VMs might not all "
				"restart. See 'bascule status'."), name, v->node);
	else
		str_addf(out, _("%s has been started."), name);
}

int
newvm_section_admit(struct operation *op)
{
	CLEANUP(model_done) struct model with = { 0 };
	struct err all = { 0 };

	if (filechange_pending_admit(op))
		return E_STEP;
	model_copy(&with, op->status->model);
	vec_push(&with.vms, op->added);
	if (!model_validate(&with, error_keep, &all))
		return 0;
	return operation_refuse(op, all.hint, _("the cluster file cannot take [vm %s]: %s"),
				op->added.name, all.what);
}

int
newvm_admit(struct operation *op)
{
	const struct model *m = op->status->model;
	CLEAN_STR warnings = STR_INIT(TEXT_MAX);
	char id[PATH_SIZE];

	action_vm_id(m, &op->added, id);
	const struct status_vm *v = status_vm(op->status, id);

	if (v && !operation_was_at(op, "apply"))
		return operation_refuse(op, _("Use the current cluster file, or another name. "
					      "'bascule add --existing' writes its section back."),
					_("the cluster has a VM %s that its file lacks"),
					op->added.name);
	if (newvm_section_admit(op))
		return E_STEP;
	if ((v && status_is_active(v)) || start_judge(op, &warnings))
		operation_note(op, _("The cluster file gets this section, and the VM is started:"));
	else
		operation_note(op, _("The cluster file gets this section:"));
	newvm_section_add(&op->notes, m, &op->added);
	operation_note(op, _("What the nodes lack for it, such as packages, is set up too."));
	str_add(&op->notes, str_text(&warnings));
	return 0;
}

void
newvm_step_add(struct operation *op)
{
	struct operation_step *step = operation_step_add(op, "apply");

	step->vm = op->added.name;
	step->adds = true;
}

int
newvm_rest_propose(struct operation *op)
{
	const struct status_node *unknown = status_absence(op->status, &op->absence);
	struct operation_step *step = operation_step_add(op, "apply");
	CLEAN_STR warnings = STR_INIT(TEXT_MAX);
	struct vm_backup chosen = { 0 };
	char id[PATH_SIZE];

	op->added = *model_vm(op->status->model, request_subject(&op->request));
	step->vm = op->added.name;
	step->added = true;
	str_put(chosen.id, sizeof chosen.id, op->earlier->backup);
	str_put(chosen.vm, sizeof chosen.vm, op->request.object);
	if (*chosen.id && !op->backups.n)
		vec_push(&op->backups, chosen);
	str_addf(&op->title, _("Create %s?"), op->added.name);
	operation_note(op, _("This section of the cluster file is applied:"));
	newvm_section_add(&op->notes, op->status->model, &op->added);
	action_vm_id(op->status->model, &op->added, id);
	const struct status_vm *v = status_vm(op->status, id);

	if (!v || !status_is_active(v))
		start_judge(op, &warnings);
	str_add(&op->notes, str_text(&warnings));
	if (unknown)
		return filechange_refuse_node(unknown, &op->err);
	return filechange_pending_admit(op) ? E_STEP : status_releases_admit(op->status, &op->err);
}
