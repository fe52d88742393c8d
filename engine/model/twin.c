/* One machine more, made like one that is there: its names and addresses are the next free ones. */
#include "engine/model/twin.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/str.h"
#include "engine/model/address.h"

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

static bool
is_taken(const struct model *m, const struct addr *a)
{
	const struct node *n;
	const struct vm *vm;
	const struct network *net;
	struct addr other;

	vec_each(n, &m->nodes)
		for (size_t i = 0; i < n->nnics; i++)
			if (addr_parse(n->nics[i].address, &other) && addr_equal(&other, a))
				return true;
	vec_each(vm, &m->vms)
		if (addr_parse(vm->address, &other) && addr_equal(&other, a))
			return true;
	vec_each(net, &m->networks)
		if (addr_parse(net->gateway, &other) && addr_equal(&other, a))
			return true;
	return addr_parse(m->cluster.address, &other) && addr_equal(&other, a);
}

/* The next one of the same network that nobody has; "" where there is none. */
static void
address_next(const struct model *m, char address[ADDR_SIZE])
{
	char text[INET6_ADDRSTRLEN];
	struct addr a, first;

	if (!addr_parse(address, &a) || a.prefix < 0) {
		address[0] = '\0';
		return;
	}
	first = a;
	for (int tries = 0; tries < TRIES; tries++) {
		int i = a.family == AF_INET ? 3 : 15;

		while (i >= 0 && ++a.bytes[i] == 0)
			i--;
		if (!addr_within(&first, &a) || addr_host_bits(&a, a.prefix, 1))
			break;
		if (is_taken(m, &a) || !inet_ntop(a.family, a.bytes, text, sizeof text))
			continue;
		snprintf(address, ADDR_SIZE, "%s/%d", text, a.prefix);
		return;
	}
	address[0] = '\0';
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
	for (size_t i = 0; i < made->nnics; i++)
		address_next(m, made->nics[i].address);
	return made;
}
