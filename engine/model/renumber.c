/* Moving a network to another subnet: see renumber.h. */
#include "engine/model/renumber.h"

#include "base/str.h"
#include "engine/model/address.h"

/* A setting that holds an address of the old subnet. */
struct slot {
	char *text; /* in the model; at least ADDR_SIZE bytes */
	struct addr from, to;
	bool placed;
};

struct renumbering {
	struct model *m;
	const struct network *net;
	struct addr from, to;
	VEC(struct slot) slots;
};

static void
slot_add(struct renumbering *r, char *text)
{
	struct addr a;

	if (addr_parse(text, &a) && addr_within(&r->from, &a))
		vec_push(&r->slots, ((struct slot){ .text = text, .from = a }));
}

/* While two networks overlap, an address without a network goes with the one of the usual use. */
static void
slot_add_loose(struct renumbering *r, char *text, enum net_use usual)
{
	const struct network *other;
	struct addr a, subnet;

	if (!addr_parse(text, &a))
		return;
	vec_each(other, &r->m->networks)
		if (other != r->net && r->net->use != usual && addr_parse(other->subnet, &subnet) &&
		    addr_within(&subnet, &a))
			return;
	slot_add(r, text);
}

static void
slots_find(struct renumbering *r)
{
	struct node *n;
	struct target *t;
	struct vm *vm;

	vec_each(n, &r->m->nodes) {
		for (size_t i = 0; i < n->nnics; i++)
			if (!strcmp(n->nics[i].network, r->net->name))
				slot_add(r, n->nics[i].address);
		slot_add_loose(r, n->ssh.host, NET_ENTERPRISE);
	}
	vec_each(t, &r->m->targets)
		for (size_t i = 0; i < PORTALS_MAX; i++)
			slot_add_loose(r, t->portals[i], NET_STORAGE);
	slot_add_loose(r, r->m->cluster.address, NET_ENTERPRISE);
	vec_each(vm, &r->m->vms)
		slot_add_loose(r, vm->address, NET_ENTERPRISE);
}

/* Settings that had the same address, such as a NIC and its portal, get the same one again. */
static bool
slot_place(struct renumbering *r, const struct slot *slot, const struct addr *to)
{
	struct slot *other;

	if (!addr_is_host_of(&r->to, to))
		return false;
	vec_each(other, &r->slots)
		if (other->placed && addr_equal(&other->to, to))
			return false;
	vec_each(other, &r->slots)
		if (addr_equal(&other->from, &slot->from)) {
			other->to = *to;
			other->placed = true;
		}
	return true;
}

static bool
bit_from_end(const struct addr *a, int i)
{
	return a->bytes[(addr_bits(a) - 1 - i) / 8] >> (i % 8) & 1;
}

/* The new subnet with the old host number, as far as it has room for it. */
static struct addr
same_host(const struct renumbering *r, const struct addr *old)
{
	int had = addr_bits(&r->from) - r->from.prefix, has = addr_bits(&r->to) - r->to.prefix;
	struct addr a = r->to;

	for (int i = 0; i < had && i < has; i++)
		if (bit_from_end(old, i))
			a.bytes[(addr_bits(&a) - 1 - i) / 8] |= (unsigned char)(1 << i % 8);
	return a;
}

static void
slots_place(struct renumbering *r)
{
	struct slot *slot;

	vec_each(slot, &r->slots)
		if (!slot->placed)
			slot_place(r, slot, &slot->from);
	vec_each(slot, &r->slots) {
		struct addr a = same_host(r, &slot->from);

		if (!slot->placed)
			slot_place(r, slot, &a);
	}
	vec_each(slot, &r->slots)
		for (struct addr a = r->to; !slot->placed && addr_step(&r->to, &a);)
			slot_place(r, slot, &a);
}

size_t
network_renumber(struct model *m, struct network *net, const char *old_subnet)
{
	struct renumbering r = { .m = m, .net = net };
	struct slot *slot;
	size_t changed = 0;

	if (!addr_parse(old_subnet, &r.from) || !addr_parse(net->subnet, &r.to) || r.to.prefix < 0)
		return 0;
	slot_add(&r, net->gateway);
	slots_find(&r);
	slots_place(&r);
	vec_each(slot, &r.slots) {
		slot->to.prefix = slot->from.prefix < 0 ? -1 : r.to.prefix;
		if (!slot->placed ||
		    (addr_equal(&slot->from, &slot->to) && slot->from.prefix == slot->to.prefix))
			continue;
		addr_print(&slot->to, slot->text, ADDR_SIZE);
		changed++;
	}
	vec_free(&r.slots);
	return changed;
}
