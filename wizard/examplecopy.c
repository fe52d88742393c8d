/* Keeps an example's own values out of the file that is made from it: see examples.h. */
#include "wizard/examples.h"

#include <stdio.h>
#include <string.h>
#include "engine/model/fieldguide.h"
#include "engine/survey/proposal.h"

struct example_copy {
	struct model example;
	char *path;
	bool keeps_valid;       /* a NAS gets a suggested IQN in place of none */
	char prefix[IQN_SIZE];  /* of the IQNs that the last save made */
	VEC(struct vm) dropped; /* by the last save */
};

struct example_copy *
example_copy_new(const struct model *example, const char *path)
{
	struct example_copy *copy = xcalloc(1, sizeof *copy);

	model_copy(&copy->example, example);
	copy->path = xstrdup(path);
	str_put(copy->prefix, sizeof copy->prefix, example->cluster.iqn_prefix);
	return copy;
}

struct example_copy *
example_copy_of(struct example_copy *copy, const char *path)
{
	return copy && path && !strcmp(copy->path, path) ? copy : NULL;
}

void
example_copy_free(struct example_copy *copy)
{
	if (!copy)
		return;
	model_done(&copy->example);
	vec_free(&copy->dropped);
	free(copy->path);
	free(copy);
}

/* As long as the machines are the example's, the user is trying the example out, and needs its VM
 * for the drills. */
static bool
machines_differ(const struct model *example, const struct model *m)
{
	const struct node *n;

	vec_each(n, &example->nodes) {
		const struct node *own = model_node(m, n->name);
		char before[ADDR_SIZE], now[ADDR_SIZE];

		if (!own)
			return true;
		model_node_address(n, before);
		model_node_address(own, now);
		if (strcmp(before, now) != 0)
			return true;
	}
	return false;
}

/* ---- VMs ---- */

static const char *
host_part(const char *address)
{
	return strrchr(address, '.') ? strrchr(address, '.') : address;
}

/* A renamed LUN or a renumbered subnet does not make the VM the user's own. */
bool
example_vm_is_dropped(const struct example_copy *copy, const struct model *m, const struct vm *vm)
{
	const struct vm *original = copy ? model_vm(&copy->example, vm->name) : NULL;

	if (!original || !machines_differ(&copy->example, m))
		return false;
	for (const struct field *f = fields; f < fields + nfields; f++)
		if (f->section == SECTION_VM && !f->refers && !field_among(f, "vm.address") &&
		    !field_equal(f, original, vm))
			return false;
	return !strcmp(host_part(original->address), host_part(vm->address));
}

void
example_vms_show(const struct example_copy *copy, struct model *m)
{
	for (size_t i = 0; copy && i < copy->dropped.n; i++) {
		const struct vm *vm = &copy->dropped.at[i];

		if (!model_vm(m, vm->name) && model_lun(m, vm->lun))
			vec_push(&m->vms, *vm);
	}
}

static void
vms_drop(struct example_copy *copy, struct model *m)
{
	copy->dropped.n = 0;
	for (size_t i = 0; i < m->vms.n;)
		if (example_vm_is_dropped(copy, m, &m->vms.at[i])) {
			vec_push(&copy->dropped, m->vms.at[i]);
			vec_remove(&m->vms, i);
		} else {
			i++;
		}
}

/* ---- IQNs ---- */

/* Whether the IQN is the example's, or was made by the last save. */
static bool
iqn_is_inherited(const struct example_copy *copy, const char *iqn)
{
	const struct target *t;

	vec_each(t, &copy->example.targets)
		if (!strcmp(t->iqn, iqn) || !strcmp(t->console_iqn, iqn))
			return *iqn;
	return *copy->prefix && str_starts(iqn, copy->prefix) && iqn[strlen(copy->prefix)] == ':';
}

/* A NAS names its own target, so the example's name is cleared and has to be entered. */
static void
iqns_make(const struct example_copy *copy, struct model *m)
{
	char *prefix = m->cluster.iqn_prefix;
	struct target *t;

	if (!strcmp(prefix, copy->prefix))
		proposal_iqn_prefix(m->domain.name, m->cluster.name, prefix);
	vec_each(t, &m->targets) {
		char own[IQN_SIZE];
		struct err ignored = { 0 };

		if (iqn_is_inherited(copy, t->console_iqn))
			snprintf(t->console_iqn, sizeof t->console_iqn, "%.200s:console", prefix);
		if (!iqn_is_inherited(copy, t->iqn))
			continue;
		snprintf(own, sizeof own, "%.150s:%.63s", prefix, t->name);
		if (t->kind != TARGET_NAS ||
		    (copy->keeps_valid && machines_differ(&copy->example, m)))
			field_set(field_find("target.iqn"), m, t, own, &ignored);
		else if (machines_differ(&copy->example, m))
			*t->iqn = '\0';
	}
}

/* ---- settings without an effect ---- */

static void
unused_clear(const struct example_copy *copy, struct model *m, const struct field *f)
{
	struct err ignored = { 0 };

	for (size_t i = 0; i < section_count(m, f->section); i++) {
		void *object = section_at(m, f->section, i);
		bool inherited = false;

		for (size_t k = 0; k < section_count(&copy->example, f->section); k++)
			inherited |= field_equal(f, object,
						 section_at(&copy->example, f->section, k));
		if (inherited && field_unused(f, m, object))
			field_set(f, m, object, "", &ignored);
	}
}

int
example_save(const struct services *sv, struct example_copy *copy, const struct model *m,
	     const char *path, struct err *err)
{
	struct model own;

	model_copy(&own, m);
	bool follows = copy && !strcmp(own.cluster.iqn_prefix, copy->prefix);

	if (copy) {
		iqns_make(copy, &own);
		vms_drop(copy, &own);
	}
	for (size_t i = 0; copy && machines_differ(&copy->example, m) && i < nfields; i++)
		unused_clear(copy, &own, &fields[i]);
	int code = sv->inventory_write_draft(&own, path, err);

	if (!code && follows)
		str_put(copy->prefix, sizeof copy->prefix, own.cluster.iqn_prefix);
	model_done(&own);
	return code;
}

int
example_settle(const struct services *sv, struct example_copy *copy, struct err *err)
{
	CLEANUP(model_done) struct model m = { 0 };

	model_init(&m);
	if (!copy || sv->inventory_read(&m, copy->path, note_keep_first, &(struct err){ 0 }))
		return 0;
	copy->keeps_valid = true;
	int code = example_save(sv, copy, &m, copy->path, err);

	copy->keeps_valid = false;
	return code;
}
