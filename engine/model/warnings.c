/* Collects the warnings about a cluster file from the rules of each subject. */
#include "engine/model/warnings.h"

#include <string.h>

#include "base/nls.h"
#include "engine/model/backup.h"
#include "engine/model/domain.h"
#include "engine/model/fence.h"
#include "engine/model/field.h"
#include "engine/model/folders.h"
#include "engine/model/hyperv.h"
#include "engine/model/names.h"
#include "engine/model/networks.h"
#include "engine/model/source.h"
#include "engine/model/target.h"
#include "engine/model/timezone.h"

static void
remark_add(void *ctx, int line, const struct err *err)
{
	struct model *m = ctx;

	vec_push(&m->remarks, ((struct remark){ line, *err }));
}

struct notes
model_warnings(struct model *m)
{
	return (struct notes){ .fn = remark_add, .ctx = m };
}

/* Only a warning, because a StarWind target that was made by hand may have gaps. */
static void
starwind_warn(const struct model *m, const struct target *t, struct notes *notes)
{
	const struct lun *l, *last = NULL;
	size_t n = 0;

	vec_each(l, &m->luns) {
		if (l->state != PRESENT || strcmp(l->target, t->name) != 0)
			continue;
		n++;
		if (!last || l->number > last->number)
			last = l;
	}
	if (last && last->number >= n)
		notes_add(notes, model_line(m, SECTION_LUN, last->name, "number"),
			  _("Number them from 0 without gaps, or create the target by hand."),
			  _("the LUN numbers of StarWind target '%s' have a gap"), t->name);
}

static void
synology_warn(const struct model *m, const struct lun *l, struct notes *notes)
{
	const struct target *t = model_target(m, l->target);

	if (!t || t->kind != TARGET_NAS || strcmp(t->make, "synology") || l->state != PRESENT)
		return;
	if (l->number == 0)
		notes_add(notes, model_line(m, SECTION_LUN, l->name, "number"),
			  _("Use the number that 'bascule probe' shows."),
			  _("LUN '%s' has the number 0, but a Synology numbers its LUNs from 1"),
			  l->name);
	if (l->size < 1 << 30)
		notes_add(notes, model_line(m, SECTION_LUN, l->name, "size"),
			  _("Set size = 1 GiB."),
			  _("LUN '%s' is too small: on a Synology a LUN has at least 1 GiB"),
			  l->name);
}

/* A node without an iqn takes the first target's, up to the colon. */
static void
initiator_warn(const struct model *m, const struct node *n, struct notes *notes)
{
	const struct target *t;
	char iqn[IQN_SIZE];

	if (n->iqn[0] || m->cluster.iqn_prefix[0] || !(n->roles & ROLE_HYPERVISOR))
		return;
	model_node_iqn(m, n, iqn);
	vec_each(t, &m->targets) {
		size_t len = strcspn(t->iqn, ":");

		if (!len || (len == strcspn(iqn, ":") && strncasecmp(t->iqn, iqn, len) == 0))
			continue;
		notes_add(notes, model_line(m, SECTION_NODE, n->name, ""),
			  _("Set iqn_prefix in [cluster] to the part of its current initiator name before the colon."),
			  _("without the pins file, the initiator name of '%s' depends on the order of the targets"),
			  n->name);
		return;
	}
}

bool
vm_lacks_memory(const struct model *m, const struct vm *vm)
{
	return !vm_is_demo(vm) && !*vm->resource && vm->line &&
	       model_line(m, SECTION_VM, vm->name, "memory") == vm->line;
}

/* Not an error, since released versions left out the line when they wrote 64 MiB. An apply refuses
 * to create such a VM. */
static void
memory_warn(const struct model *m, const struct vm *vm, struct notes *notes)
{
	if (vm_lacks_memory(m, vm))
		notes_add(notes, vm->line, _("Set its memory, such as memory = 2 GiB."),
			  _("VM '%s' gets only 64 MiB of memory, too little for most systems"),
			  vm->name);
}

static void
timezone_warn(const struct model *m, struct notes *notes)
{
	struct err err = { 0 };

	if (*m->cluster.timezone && m->cluster.platform == PLATFORM_LINUX &&
	    timezone_check(m->cluster.timezone, &err))
		notes_add(notes, model_line(m, SECTION_CLUSTER, "", "timezone"), err.hint, "%s",
			  err.what);
}

void
model_warn(struct model *m)
{
	struct notes notes = model_warnings(m);
	const struct target *t;
	const struct node *n;

	domain_warn(m, &notes);
	fences_warn(m, &notes);
	if (m->cluster.adopted)
		return;
	timezone_warn(m, &notes);
	backup_warn(m, &notes);
	folders_warn(m, &notes);
	hyperv_warn(m, &notes);
	names_warn(m, &notes);
	networks_warn(m, &notes);
	targets_warn(m, &notes);
	vec_each(n, &m->nodes)
		initiator_warn(m, n, &notes);
	for (size_t i = 0; i < m->vms.n; i++) {
		memory_warn(m, &m->vms.at[i], &notes);
		source_warn(m, &m->vms.at[i], &notes);
	}
	for (size_t i = 0; i < m->luns.n; i++)
		synology_warn(m, &m->luns.at[i], &notes);
	vec_each(t, &m->targets)
		if (t->kind == TARGET_STARWIND && t->state == PRESENT)
			starwind_warn(m, t, &notes);
}
