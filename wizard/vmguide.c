/* The settings of "New VM", "Edit", "Grow" and "Move to another LUN", with their defaults. */
#include "wizard/vmguide.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/model/edit.h"
#include "wizard/change.h"

enum { TEXT_MAX = 4096 };

#define NEW_KEYS "memory processors disk lun cards vlan address os firmware secure_boot tpm"
#define CLOUD_KEYS "user ssh_key " NEW_KEYS " cloud_init"

static const char *const form_keys[] = {
	[VM_NEW] = NEW_KEYS,
	[VM_EDIT] = ("memory processors address watch_port cards vlan priority prefer "
		     "offline_action disks connected disk_limit panic_device"),
	[VM_GROW] = "disk disks",
	[VM_MOVE] = "lun",
};

void
vm_guide_title_add(struct str *out, const struct vm_guide *g)
{
	switch (g->purpose) {
	case VM_NEW: str_add(out, _("New VM")); break;
	case VM_EDIT: str_addf(out, _("Edit %s"), g->vm->name); break;
	case VM_GROW: str_addf(out, _("Grow the disk of %s"), g->vm->name); break;
	case VM_MOVE: str_addf(out, _("Move %s to another LUN"), g->vm->name); break;
	}
}

/* Leaves out the keys that the platform does not have. */
static void
fields_add(struct vm_guide *g, const char *keys)
{
	CLEANUP(freep) char *copy = xstrdup(keys);

	for (char *rest = copy, *key; (key = strsep(&rest, " "));) {
		const struct field *f = field_in(SECTION_VM, key);

		if (f && (!f->when || f->when(&g->model, g->vm)))
			vec_push(&g->fields, f);
	}
}

/* ---- defaults ---- */

/* Only the demo guest takes its address from the file. Apply would wait in vain for any other. */
void
vm_guide_choose(struct vm_guide *g, size_t source)
{
	const struct vm_source *from = &g->sources.all.at[source];

	fields_add(g, "name");
	if (!*from->key && g->model.cluster.platform == PLATFORM_LINUX) {
		fields_add(g, "memory lun address");
		return;
	}
	fields_add(g, from->key);
	fields_add(g, word_in("image export", from->key) ? CLOUD_KEYS : NEW_KEYS);
	if (*from->path)
		field_set(field_in(SECTION_VM, from->key), &g->model, g->vm, from->path, NULL);
	g->vm->address[0] = '\0';
	newvm_size(g->vm, from->key, &g->room);
}

/* Lists the LUNs, and proposes the one with the most free space. */
static int
lun_propose(struct vm_guide *g, const struct status *s, struct err *err)
{
	const char *except = g->purpose == VM_MOVE ? g->before.lun : "";
	const struct lun *l;

	vec_each(l, &g->model.luns)
		if (newvm_fits_lun(&g->model, g->vm, l) && strcmp(l->name, except) != 0)
			vec_push(&g->luns, l->name);
	g->room = newvm_room(&g->model, g->vm, s, except);
	vec_push(&g->luns, NULL);
	if (g->purpose != VM_NEW && g->purpose != VM_MOVE)
		return 0;
	if (g->luns.at[0]) {
		str_put(g->vm->lun, sizeof g->vm->lun, g->room.lun);
		return 0;
	}
	return newvm_lun_refuse(&g->model,
				g->purpose == VM_MOVE ? _("no other LUN can take this VM")
						      : _("no LUN can take another VM"),
				err);
}

/* ---- opening ---- */

/* Apply would refuse these too, but only after the panel has been filled in. */
static int
cluster_check(struct vm_guide *g, const struct status *s, struct err *err)
{
	struct absence away;
	const struct status_node *unknown = status_absence(s, &away);

	if (change_check_file(g->w, err))
		return E_INPUT;
	if (s->model->cluster.adopted) {
		err_set(err, E_INPUT, _("bascule does not define the VMs of an adopted cluster"));
		err_hint(err, _("Use the tools that built the cluster."));
		return E_INPUT;
	}
	if (unknown)
		return filechange_refuse_node(unknown, err);
	if (g->purpose != VM_MOVE || !absence_exists(&away))
		return 0;
	err_set(err, E_STEP, _("disks can move only while every node is in service"));
	err_hint(err, _("Start or resume the other nodes first."));
	return E_STEP;
}

static bool
vm_is_missing(const struct status *s, const char *name)
{
	const struct status_vm *v;

	vec_each(v, &s->vms)
		if (v->vm && !strcmp(v->name, name))
			return v->control == CONTROL_OUTSIDE;
	return true;
}

/* The file is read anew, since the open model may have the lab's settings laid over it. */
static int
guide_fill(struct vm_guide *g, const struct status *s, const char *name, struct err *err)
{
	char next[NAME_SIZE];

	if (cluster_check(g, s, err) ||
	    g->w->setup.sv->inventory_read(&g->model, g->w->ws.path, change_first_error, err))
		return E_INPUT;
	edit_next_name(&g->model, SECTION_VM, -1, next);
	g->vm = g->purpose == VM_NEW ? edit_add(&g->model, SECTION_VM, -1, next)
				     : field_object(&g->model, SECTION_VM, name);
	if (!g->vm)
		return err_set(err, E_INPUT, _("VM '%s' is no longer in the cluster file"), name);
	g->before = *g->vm;
	if (g->purpose == VM_EDIT && vm_is_missing(s, name)) {
		fields_add(g, vm_origin(g->vm));
		fields_add(g, NEW_KEYS);
	} else if (g->purpose != VM_NEW) {
		fields_add(g, form_keys[g->purpose]);
	}
	return lun_propose(g, s, err);
}

int
vm_guide_open(struct wizard *w, const struct status *s, enum vm_purpose purpose, const char *name,
	      struct err *err)
{
	struct vm_guide *g = xcalloc(1, sizeof *g);

	vm_guide_close(w);
	w->vm_guide = g;
	g->w = w;
	g->purpose = purpose;
	vm_sources_init(&g->sources, w);
	model_init(&g->model);
	return guide_fill(g, s, name, err);
}

void
vm_guide_close(struct wizard *w)
{
	struct vm_guide *g = w->vm_guide;

	if (!g)
		return;
	model_done(&g->model);
	vec_free(&g->fields);
	vec_free(&g->luns);
	vm_sources_done(&g->sources);
	free(g);
	w->vm_guide = NULL;
}

/* ---- editing ---- */

int
vm_guide_set(struct vm_guide *g, const struct field *f, const char *text, struct err *err)
{
	CLEAN_STR unused = STR_INIT(TEXT_MAX);
	struct vm usual = *g->vm;
	uint64_t memory = usual.memory;

	newvm_size(&usual, "install", &g->room);
	if (edit_set(&g->model, f, g->vm, text, &unused, err))
		return E_INPUT;
	g->has_own_memory |= g->vm->memory != memory;
	/* The proposed sizes follow the system, until the user has chosen others. */
	if (g->purpose == VM_NEW && word_in("install os", f->key) && *g->vm->install &&
	    usual.memory == g->vm->memory && usual.disk == g->vm->disk &&
	    !strcmp(usual.processors, g->vm->processors))
		newvm_size(g->vm, "install", &g->room);
	if (g->purpose != VM_GROW || g->vm->disk >= g->before.disk)
		return 0;
	g->vm->disk = g->before.disk;
	err_set(err, E_INPUT, _("a disk cannot shrink"));
	err_hint(err, _("Enter the new total size."));
	return E_INPUT;
}

void
vm_guide_take_export(struct vm_guide *g, const struct run *check, struct str *out)
{
	uint64_t bytes = newvm_export_memory(check, g->vm->name);

	if (g->purpose != VM_NEW || !*g->vm->export || g->has_own_memory || bytes == g->vm->memory)
		return;
	g->has_own_memory = true;
	g->vm->memory = bytes ? bytes : g->vm->memory;
	str_addf(out, "%s\n", bytes ? _("The export has another amount of memory. The VM's form "
					"now has that amount: check it, and create the VM again.")
				    : _("The memory of the export cannot be read yet. Check the "
					"amount in the VM's form, and create the VM again."));
}

/* A copy is written, so that the panel can be used again after the file was restored. */
int
vm_guide_save(struct vm_guide *g, struct err *err)
{
	const struct field **f;
	struct model copy;

	vec_each(f, &g->fields)
		if (word_in("install image export", (*f)->key) && vm_is_demo(g->vm))
			return err_set(err, E_INPUT, _("%s: %s"), _((*f)->label),
				       _("a value is missing"));
	if (model_validate(&g->model, change_first_error, err))
		return E_INPUT;
	model_copy(&copy, &g->model);
	int code = g->w->setup.sv->inventory_write(&copy, g->w->ws.path, err);

	model_done(&copy);
	return code;
}
