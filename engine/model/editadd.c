/* New objects, with the next free values: see edit.h. */
#include "engine/model/edit.h"

#include <stdio.h>

#include "base/nls.h"
#include "engine/model/address.h"
#include "engine/model/fencepreset.h"
#include "engine/model/setting.h"
#include "engine/model/twin.h"

enum { LUN_NUMBER_MAX = 255 };

bool
edit_can_add(const struct model *m, enum section s)
{
	return section_is_named(s) && (s != SECTION_FENCE || m->cluster.platform == PLATFORM_LINUX);
}

const struct edit_kind *
edit_kind(const struct model *m, size_t i)
{
	static const struct edit_kind kinds[] = { /* those of one platform come last */
		{ N_("Add a machine"), SECTION_NODE, false },
		{ N_("Add a network"), SECTION_NETWORK, false },
		{ N_("Add an iSCSI target"), SECTION_TARGET, false },
		{ N_("Add a LUN"), SECTION_LUN, false },
		{ N_("Add a VM"), SECTION_VM, false },
		{ N_("Add a BMC (IPMI, iDRAC, iLO, Redfish)"), SECTION_FENCE, true },
		{ N_("Add another fence device, such as a PDU"), SECTION_FENCE, false },
	};

	return i < sizeof kinds / sizeof *kinds && edit_can_add(m, kinds[i].section) ? &kinds[i]
										     : NULL;
}

/* A new machine is most often one more hypervisor. */
static long
node_to_copy(const struct model *m, long like)
{
	for (size_t i = m->nodes.n; like < 0 && i-- > 0;)
		if (m->nodes.at[i].roles & ROLE_HYPERVISOR)
			like = (long)i;
	return like;
}

void
edit_next_name(const struct model *m, enum section s, long like, char ret[NAME_SIZE])
{
	static const char *const firsts[SECTION__COUNT] = {
		[SECTION_NETWORK] = "network-1", [SECTION_NODE] = "hv-1", [SECTION_TARGET] = "nas",
		[SECTION_LUN] = "vm", [SECTION_VM] = "vm-1", [SECTION_FENCE] = "bmc-1",
	};

	if (s == SECTION_NODE)
		like = node_to_copy(m, like);
	if (like < 0)
		name_free(m, s, firsts[s], ret);
	else
		name_next(m, s, section_title(s, section_at(m, s, (size_t)like)), ret);
}

int
edit_name_check(const struct model *m, enum section s, const char *name, struct err *err)
{
	CLEANUP(freep) union named_object *scratch = xcalloc(1, sizeof *scratch);
	struct model *unchanged = (struct model *)(uintptr_t)m;

	if (field_set(field_in(s, "name"), unchanged, scratch, name, err))
		return E_INPUT;
	if (field_object(unchanged, s, section_title(s, scratch)))
		return setting_reject(err, _("Choose another name."), _("'%s' already exists"),
				      name);
	return 0;
}

/* ---- networks ---- */

static const struct network *
network_for(const struct model *m, enum net_use use, const struct network *except)
{
	const struct network *net;

	vec_each(net, &m->networks)
		if (net != except && net->use == use)
			return net;
	return NULL;
}

static bool
subnet_is_free(const struct model *m, const char *text)
{
	const struct network *net;
	struct addr a, b;

	addr_parse(text, &a);
	vec_each(net, &m->networks)
		if (addr_parse(net->subnet, &b) && (addr_within(&a, &b) || addr_within(&b, &a)))
			return false;
	return true;
}

static void
network_propose(const struct model *m, struct network *net, long like)
{
	char subnet[ADDR_SIZE];

	if (like >= 0)
		net->use = m->networks.at[like].use;
	while (like < 0 && net->use != NET_STORAGE && network_for(m, net->use, net))
		net->use++;
	for (int third = 10; third < 256 && !*net->subnet; third += 10) {
		snprintf(subnet, sizeof subnet, "10.10.%d.0/24", third);
		if (subnet_is_free(m, subnet))
			str_put(net->subnet, sizeof net->subnet, subnet);
	}
}

/* ---- storage ---- */

/* A NAS names its target itself, so nothing is proposed for one. */
static void
target_propose(const struct model *m, struct target *t, long like)
{
	const struct target *other = &m->targets.at[like < 0 ? 0 : like];
	char iqn[IQN_SIZE];

	if (other == t ? !model_count_role(m, ROLE_STORAGE) : other->kind == TARGET_NAS)
		t->kind = TARGET_NAS;
	if (other == t || t->kind == TARGET_NAS)
		return;
	t->kind = other->kind;
	if (t->kind == TARGET_ATTACHED)
		return;
	str_put(t->node, sizeof t->node, other->node);
	memmove(t->portals, other->portals, sizeof t->portals);
	str_put(t->probe_via, sizeof t->probe_via, other->probe_via);
	snprintf(iqn, sizeof iqn, "%.*s:%s", (int)strcspn(other->iqn, ":"), other->iqn, t->name);
	field_set(field_in(SECTION_TARGET, "iqn"), (struct model *)(uintptr_t)m, t, iqn, NULL);
}

static bool
number_is_taken(const struct model *m, const struct lun *l)
{
	for (const struct lun *other = m->luns.at; other < l; other++)
		if (!*other->wwid && other->number == l->number &&
		    !strcmp(other->target, l->target))
			return true;
	return false;
}

static bool
letter_is_taken(const struct model *m, char letter)
{
	const struct lun *other;

	vec_each(other, &m->luns)
		if (other->letter[0] == letter)
			return true;
	return false;
}

/* Numbers count on from one that is in use, because some NAS have no LUN 0. */
static void
lun_propose(const struct model *m, struct lun *l, long like)
{
	const struct lun *other = &m->luns.at[like < 0 ? 0 : like];

	if (other != l) {
		str_put(l->target, sizeof l->target, other->target);
		l->number = other->number;
		l->size = other->size;
		l->use = like < 0 ? LUN_VM : other->use;
	}
	if (!*l->target && m->targets.n)
		str_put(l->target, sizeof l->target, m->targets.at[0].name);
	for (int tries = 0; tries < LUN_NUMBER_MAX && number_is_taken(m, l); tries++)
		l->number = (uint16_t)((l->number + 1) % (LUN_NUMBER_MAX + 1));
	for (const char *c = "VWXYZRSTUQPONMLKJIHGFE"; *c && !*l->letter; c++)
		if (m->cluster.platform == PLATFORM_HYPERV && !letter_is_taken(m, *c))
			l->letter[0] = *c;
}

/* ---- VMs and fence devices ---- */

void
edit_vm_address_propose(const struct model *m, struct vm *vm)
{
	const struct network *lan = network_for(m, NET_ENTERPRISE, NULL);
	const char *after = m->cluster.address;

	for (const struct vm *other = m->vms.at; other < vm; other++)
		if (*other->address)
			after = other->address;
	if (lan)
		address_free(m, lan->subnet, after, false, vm->address);
}

static void
vm_propose(const struct model *m, struct vm *vm, long like)
{
	const struct lun *l;

	if (like >= 0)
		str_put(vm->lun, sizeof vm->lun, m->vms.at[like].lun);
	vec_each(l, &m->luns)
		if (!*vm->lun && l->use == LUN_VM && !model_lun_leaves(m, l))
			str_put(vm->lun, sizeof vm->lun, l->name);
	edit_vm_address_propose(m, vm);
}

/* The second BMC is like the first one, but for its address and its node. */
static void
fence_propose(const struct model *m, struct fence *f, long like)
{
	const struct fence *other = &m->fences.at[like < 0 ? 0 : like];
	struct bmc_settings b;

	if (other == f || !fence_preset_of(other))
		return;
	bmc_settings_get(m, other, &b);
	b.address[0] = '\0';
	str_put(b.node, sizeof b.node, node_without_fence(m));
	bmc_settings_put(f, &b, NULL);
}

void *
edit_add(struct model *m, enum section s, long like, const char *name)
{
	if (s == SECTION_NODE && node_to_copy(m, like) >= 0)
		return node_twin(m, (size_t)node_to_copy(m, like), name);

	void *object = section_add(m, s, name);
	switch (s) {
	case SECTION_NETWORK: network_propose(m, object, like); break;
	case SECTION_NODE: ((struct node *)object)->roles = ROLE_HYPERVISOR; break;
	case SECTION_TARGET: target_propose(m, object, like); break;
	case SECTION_LUN: lun_propose(m, object, like); break;
	case SECTION_VM: vm_propose(m, object, like); break;
	case SECTION_FENCE: fence_propose(m, object, like); break;
	default: break;
	}
	return object;
}
