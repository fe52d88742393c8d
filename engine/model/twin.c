/* One machine more, made like one that is there: its names and addresses are the next free ones. */
#include "engine/model/twin.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/str.h"
#include "engine/model/address.h"
#include "engine/model/target.h"

enum { TRIES = 65536 };

void
name_next(const struct model *m, enum section s, const char *from, char ret[NAME_SIZE])
{
	size_t n = strlen(from), digits = n;
	unsigned long number;

	while (digits && from[digits - 1] >= '0' && from[digits - 1] <= '9')
		digits--;
	number = digits < n && n - digits < 9 ? strtoul(from + digits, NULL, 10) : 1;
	/* a name that leaves no room for a number is cut: its number still tells it from the others */
	do
		snprintf(ret, NAME_SIZE, "%.*s%s%0*lu", (int)(digits < NAME_SIZE - 12 ? digits : NAME_SIZE - 12), from,
			 digits == n ? "-" : "", (int)(n - digits < 9 ? n - digits : 0), ++number);
	while (field_object((struct model *)(uintptr_t)m, s, ret));
}

void
name_free(const struct model *m, enum section s, const char *wanted, char ret[NAME_SIZE])
{
	if (field_object((struct model *)(uintptr_t)m, s, wanted))
		name_next(m, s, wanted, ret);
	else
		str_put(ret, NAME_SIZE, wanted);
}

static bool
is_same(const char *text, const struct addr *a)
{
	struct addr other;

	return text && addr_parse(text, &other) && addr_equal(&other, a);
}

static bool
is_taken(const struct model *m, const struct addr *a)
{
	const struct node *n;
	const struct vm *vm;
	const struct network *net;
	const struct target *t;
	const struct fence *f;
	bool taken = is_same(m->cluster.address, a) || is_same(m->domain.forwarder, a);

	vec_each(n, &m->nodes)
		for (size_t i = 0; i < n->nnics; i++)
			taken |= is_same(n->nics[i].address, a);
	vec_each(vm, &m->vms)
		taken |= is_same(vm->address, a);
	vec_each(net, &m->networks)
		taken |= is_same(net->gateway, a);
	vec_each(t, &m->targets) {
		struct portals all = target_portals(t);

		for (size_t i = 0; i < all.n; i++)
			taken |= is_same(all.at[i].address, a);
	}
	vec_each(f, &m->fences)
		taken |= is_same(items_text(&f->params, "ip"), a);
	return taken;
}

void
address_free(const struct model *m, const char *subnet, const char *after, bool with_prefix,
	     char ret[ADDR_SIZE])
{
	struct addr net, a;
	bool known = addr_parse(subnet, &net);

	if (!addr_parse(after, &a) || !addr_within(&net, &a))
		a = net;
	a.prefix = with_prefix ? net.prefix : -1;
	for (int tries = 0; known && tries < TRIES && addr_step(&net, &a); tries++)
		if (!is_taken(m, &a)) {
			addr_print(&a, ret, ADDR_SIZE);
			return;
		}
	ret[0] = '\0';
}

struct node *
node_twin(struct model *m, size_t of, const char *name)
{
	struct node twin = m->nodes.at[of], *made;

	str_put(twin.name, sizeof twin.name, name);
	twin.iqn[0] = twin.ssh.host[0] = '\0';
	twin.line = 0;
	twin.state = PRESENT;
	/* there is one first controller, and one keeper of the disks */
	if (twin.roles & ROLE_HYPERVISOR)
		twin.roles = ROLE_HYPERVISOR;
	made = section_add(m, SECTION_NODE, name);
	*made = twin;
	/* in the model, so that two cards on one network don't get the same address */
	for (struct nic *nic = made->nics; nic < made->nics + made->nnics; nic++)
		address_free(m, nic->address, nic->address, true, nic->address);
	return made;
}
