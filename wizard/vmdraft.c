/* The VM of panel 10: its source, the values proposed for it, and the room that it needs. */
#include "wizard/vmdraft.h"

#include <string.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "engine/action/newvm.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "engine/model/upload.h"
#include "engine/plan/values.h"
#include "wizard/change.h"

enum { TEXT_MAX = 4096 };

const struct model *
vm_draft_model(const struct vm_draft *d)
{
	return d->model ? d->model : &d->settings->w->ws.model;
}

const struct vm *
vm_draft_vm(const struct vm_draft *d)
{
	return *d->name ? model_vm(vm_draft_model(d), d->name) : NULL;
}

void
vm_draft_show(struct vm_draft *d, const char *name)
{
	str_put(d->name, sizeof d->name, name);
	const struct vm *vm = vm_draft_vm(d);

	str_put(d->saved_name, sizeof d->saved_name,
		model_vm(&d->settings->w->ws.model, name) ? name : "");
	d->source = !vm || !word_in("image install export domain", vm_origin(vm)) ? ""
										  : vm_origin(vm);
	d->left = (struct vm){ 0 };
	str_put(d->typed, sizeof d->typed, vm ? "memory processors disk address" : "");
}

void
vm_draft_init(struct vm_draft *d, struct chapter_settings *settings, const char *name)
{
	const struct model *m = &settings->w->ws.model;

	*d = (struct vm_draft){ .settings = settings };
	vm_draft_show(d, name && model_vm(m, name) ? name : m->vms.n ? m->vms.at[0].name : "");
}

void
vm_draft_done(struct vm_draft *d)
{
	if (d->model)
		chapter_settings_discard(d->model);
	d->model = NULL;
}

bool
vm_draft_is_open(const struct vm_draft *d, const struct field *f)
{
	struct chapter_setting one = { .field = f, .fact = "vm.defined" };

	if (!*d->saved_name)
		return !d->settings->w->ws.model.cluster.adopted;
	if (!word_in("memory processors address", f->key))
		one.fact = "vm.disk vm.defined";
	str_put(one.name, sizeof one.name, d->saved_name);
	return chapter_setting_is_open(d->settings, &one);
}

/* ---- room ---- */

static uint64_t
node_memory(const struct wizard *w, const struct status *s, const struct node *n)
{
	const struct status_node *found = s ? status_node(s, n->name) : NULL;
	CLEANUP(freep) char *key = xasprintf("node.memory(%s)", n->name);
	const char *text = w->run ? values_get(run_values(w->run), key) : NULL;
	uint64_t bytes;

	if (found && found->memory)
		return found->memory;
	return text && str_to_u64(text, &bytes) ? bytes : 0;
}

void
vm_draft_measure(struct vm_draft *d, const struct status *s)
{
	const struct wizard *w = d->settings->w;
	uint64_t all = 0, largest = 0;
	const struct node *n;

	vec_each(n, &w->ws.model.nodes) {
		if (!(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		uint64_t bytes = node_memory(w, s, n);

		if (!bytes)
			return;
		all += bytes;
		largest = bytes > largest ? bytes : largest;
	}
	d->node_memory = all - largest;
}

static uint64_t
upload_bytes(const struct wizard *w, const struct vm *vm)
{
	const char *source = *vm->image ? vm->image : *vm->install ? vm->install : vm->export;
	CLEANUP(freep) char *path =
		upload_is_named(source) ? upload_local_path(source, w->ws.path) : NULL;
	struct stat st;

	return path && !stat(path, &st) && S_ISREG(st.st_mode) ? (uint64_t)st.st_size : 0;
}

struct vm_room
vm_draft_room(const struct vm_draft *d)
{
	const struct wizard *w = d->settings->w;
	const struct model *m = vm_draft_model(d);
	const struct vm *vm = vm_draft_vm(d), *other;
	const struct lun *lun = vm ? model_lun(m, vm->lun) : NULL;
	struct vm_room room = { .node = d->node_memory, .lun = lun ? lun->size : 0 };

	vec_each(other, &m->vms) {
		if (other->state != PRESENT)
			continue;
		room.memory += other->memory;
		room.disks += vm && !strcmp(other->lun, vm->lun) ? other->disk : 0;
	}
	room.upload = vm ? upload_bytes(w, vm) : 0;
	return room;
}

/* ---- edits ---- */

static int
model_read(struct vm_draft *d, struct err *err)
{
	if (!d->model && !(d->model = chapter_settings_copy(d->settings, err)))
		return E_INPUT;
	if (!*d->name || model_vm(d->model, d->name))
		return 0;
	vm_draft_done(d);
	return err_set(err, E_INPUT, _("'%s' is no longer in the cluster file"), d->name);
}

static bool
lacks_memory(const struct vm_draft *d)
{
	return !strcmp(d->source, "export") && !word_in(d->typed, "memory");
}

const char *
vm_draft_mistake(const struct vm_draft *d, struct err *err)
{
	const struct vm *vm = vm_draft_vm(d);
	const char *missing = !vm ? NULL : *d->source && vm_is_demo(vm) ? d->source
			    : lacks_memory(d) ? "memory"
			    : *vm->user && !*vm->ssh_key ? "ssh_key"
			    : *vm->ssh_key && !*vm->user ? "user" : NULL;

	if (!d->model)
		return NULL;
	if (missing) {
		err_set(err, E_INPUT, _("a value is missing"));
		return missing;
	}
	if (vm && newvm_sources_validate(d->model, vm, d->settings->w->ws.path, err))
		return *vm->ssh_key && strstr(err->what, strrchr(vm->ssh_key, '/') ?: vm->ssh_key)
			       ? "ssh_key" : d->source;
	return model_validate(d->model, change_first_error, err) ? "name" : NULL;
}

static void
draft_renew(struct vm_draft *d)
{
	if (vm_draft_mistake(d, &(struct err){ 0 }))
		return;
	struct model *copy = xcalloc(1, sizeof *copy);

	model_copy(copy, d->model);
	chapter_settings_keep(d->settings, copy);
}

static struct vm *
section_add_proposed(struct vm_draft *d, struct err *err)
{
	const struct lun *l;

	if (*d->left.name && !model_vm(d->model, d->left.name))
		str_put(d->name, sizeof d->name, d->left.name);
	else
		edit_next_name(d->model, SECTION_VM, -1, d->name);
	vec_each(l, &d->model->luns) {
		if (!newvm_fits_lun(d->model, NULL, l))
			continue;
		struct vm *vm = edit_add(d->model, SECTION_VM, -1, d->name);

		if (!strcmp(d->left.name, d->name))
			*vm = d->left;
		else
			str_put(vm->lun, sizeof vm->lun, l->name);
		return vm;
	}
	*d->name = '\0';
	newvm_lun_refuse(d->model, _("no LUN can take another VM"), err);
	return NULL;
}

/* Only the demo guest needs an address. Apply would wait in vain for another guest to take it. */
static void
values_propose(struct vm_draft *d, struct vm *vm)
{
	const struct vm_room room = vm_draft_room(d);
	bool demo = !*d->source && d->model->cluster.platform == PLATFORM_LINUX;
	struct vm usual = { 0 };

	section_defaults(d->model, SECTION_VM, &usual);
	memcpy(usual.install, vm->install, sizeof usual.install);
	memcpy(usual.image, vm->image, sizeof usual.image);
	if (!demo)
		newvm_size(&usual, d->source,
			   &(struct newvm_room){ .lun_free = room.lun, .node_free = room.node });
	if (!word_in(d->typed, "memory"))
		vm->memory = usual.memory;
	if (!word_in(d->typed, "processors"))
		memcpy(vm->processors, usual.processors, sizeof vm->processors);
	if (!word_in(d->typed, "disk"))
		vm->disk = usual.disk;
	if (word_in(d->typed, "address"))
		return;
	*vm->address = '\0';
	if (demo)
		edit_vm_address_propose(d->model, vm);
}

int
vm_draft_source_set(struct vm_draft *d, const char *key, const char *path, struct err *err)
{
	if (model_read(d, err))
		return E_INPUT;
	struct vm *vm = *d->name ? field_object(d->model, SECTION_VM, d->name)
				 : section_add_proposed(d, err);

	if (!vm)
		return E_INPUT;
	if (*d->saved_name && vm_is_demo(vm) && *key)
		str_put(d->typed, sizeof d->typed, "address");
	*vm->image = *vm->install = *vm->export = *vm->domain = '\0';
	if (!word_in("image export", key))
		*vm->user = *vm->ssh_key = *vm->cloud_init = '\0';
	d->source = key;
	if (*path && field_set(field_in(SECTION_VM, key), d->model, vm, path, err))
		return E_INPUT;
	values_propose(d, vm);
	draft_renew(d);
	return 0;
}

int
vm_draft_remove(struct vm_draft *d, struct err *err)
{
	CLEAN_STR unused = STR_INIT(TEXT_MAX);

	if (!*d->name || model_read(d, err))
		return err->code;
	const struct vm *vm = vm_draft_vm(d);

	if (!vm)
		return 0;
	d->left = *vm;
	d->left.disks = (struct items){ 0 };
	edit_remove(d->model, SECTION_VM, (size_t)(vm - d->model->vms.at), &unused);
	*d->name = '\0';
	d->source = "";
	draft_renew(d);
	return 0;
}

void
vm_draft_get(const struct vm_draft *d, const struct field *f, struct str *out)
{
	const struct vm *vm = vm_draft_vm(d);

	if (!vm || (field_among(f, "vm.memory") && lacks_memory(d)))
		return;
	if (!field_among(f, "vm.memory vm.disk"))
		field_get(f, vm, out);
	else if (field_among(f, "vm.memory") || vm->disk)
		typed_size_add(out, field_among(f, "vm.memory") ? vm->memory : vm->disk);
}

/* A user without a key could not log in. */
static void
key_propose(const struct wizard *w, struct vm *vm)
{
	static const char *const keys[] = {
		UPLOAD_PREFIX "~/.ssh/id_ed25519.pub", UPLOAD_PREFIX "~/.ssh/bascule_ed25519.pub",
		UPLOAD_PREFIX "~/.ssh/id_ecdsa.pub",   UPLOAD_PREFIX "~/.ssh/id_rsa.pub",
	};
	struct stat st;

	for (size_t i = 0; i < sizeof keys / sizeof *keys && !*vm->ssh_key; i++) {
		CLEANUP(freep) char *path = upload_local_path(keys[i], w->ws.path);

		if (!stat(path, &st))
			str_put(vm->ssh_key, sizeof vm->ssh_key, keys[i]);
	}
}

int
vm_draft_set(struct vm_draft *d, const struct field *f, const char *text, struct err *err)
{
	CLEAN_STR unused = STR_INIT(TEXT_MAX);

	if (model_read(d, err))
		return E_INPUT;
	struct vm *vm = field_object(d->model, SECTION_VM, d->name), before = *vm;
	bool was_valid = !model_validate(d->model, change_first_error, &(struct err){ 0 });

	if (!text[strspn(text, " ")] && field_among(f, "vm.name vm.memory"))
		return err_set(err, E_INPUT, _("a value is missing"));
	if (edit_set(d->model, f, vm, text, &unused, err))
		return E_INPUT;
	if (field_among(f, "vm.user") && *vm->user)
		key_propose(d->settings->w, vm);
	if (was_valid && !field_among(f, "vm.user vm.ssh_key") && *text &&
	    model_validate(d->model, change_first_error, err)) {
		*vm = before;
		return E_INPUT;
	}
	str_put(d->name, sizeof d->name, vm->name);
	if (word_in("memory processors disk address", f->key) && !word_in(d->typed, f->key)) {
		CLEANUP(freep) char *typed = xasprintf("%s %s", f->key, d->typed);

		str_put(d->typed, sizeof d->typed, typed);
	}
	if (!strcmp(f->key, d->source))
		values_propose(d, vm);
	draft_renew(d);
	return 0;
}
