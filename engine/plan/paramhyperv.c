/* On Hyper-V a bond or bridge is a virtual switch, and a link with an address a host adapter. */
#include "engine/plan/paramhyperv.h"

#include <inttypes.h>
#include <string.h>

#include "engine/model/address.h"
#include "engine/model/hyperv.h"
#include "engine/model/netdev.h"
#include "engine/model/target.h"

struct adapter {
	char switch_name[PATH_SIZE];
	uint64_t vlan;
};

static const char *
or_dash(const char *text)
{
	return *text ? text : "-";
}

/* False if no link line makes this NIC. */
static bool
adapter_find(const struct node *n, const struct nic *nic, struct adapter *ret)
{
	const char *text = items_text(&n->links, nic->name);
	char kind[PATH_SIZE];

	if (!text)
		return false;
	text = netdev_split(text, kind, &ret->vlan);
	if (ret->vlan)
		netdev_next_name(&text, ret->switch_name);
	else
		str_put(ret->switch_name, sizeof ret->switch_name, nic->name);
	return true;
}

/* The list of its NICs; "" unless a link line makes this switch. */
static const char *
switch_ports(const struct node *n, const char *name)
{
	const char *text = items_text(&n->links, name);
	char kind[PATH_SIZE];
	uint64_t vlan;

	if (!text)
		return "";
	text = netdev_split(text, kind, &vlan);
	return vlan ? "" : text;
}

void
paramhyperv_cards(const struct scope *sc, struct str *out)
{
	const struct node *n = sc->node;
	char managed[ADDR_SIZE], address[ADDR_SIZE], name[PATH_SIZE];
	struct adapter a;

	model_node_address(n, managed);
	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++) {
		if (!*nic->address)
			continue;
		str_put(name, sizeof name, nic->name);
		if (adapter_find(n, nic, &a)) {
			const char *ports = switch_ports(n, a.switch_name);

			addr_bare(address, sizeof address, nic->address);
			if (strcmp(address, managed) != 0 || !netdev_next_name(&ports, name))
				continue;
		}
		str_addf(out, "%s\t%s\t%s\n", name, nic->address, or_dash(nic_gateway(sc, nic)));
	}
}

void
paramhyperv_ports(const struct scope *sc, struct str *out)
{
	const struct items *links = &sc->node->links;
	char name[PATH_SIZE];

	for (const struct item *link = links->at; link < links->at + links->n; link++) {
		const char *ports = switch_ports(sc->node, link->name);

		while (netdev_next_name(&ports, name))
			str_addf(out, "%s\t%s\n", link->name, name);
	}
}

void
paramhyperv_adapters(const struct scope *sc, struct str *out)
{
	const struct node *n = sc->node;
	struct adapter a;

	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++)
		if (*nic->address && adapter_find(n, nic, &a))
			str_addf(out, "%s\t%s\t%" PRIu64 "\t%s\t%s\n", nic->name, a.switch_name,
				 a.vlan, nic->address, or_dash(nic_gateway(sc, nic)));
}

static unsigned
nic_mtu(const struct model *m, const struct nic *nic)
{
	const struct network *net = model_network(m, nic->network);

	return net ? net->mtu : 0;
}

/* The NICs of a switch carry the largest frames of its networks. */
static void
switch_mtus_add(const struct scope *sc, const char *switch_name, struct str *out)
{
	const struct node *n = sc->node;
	const char *ports = switch_ports(n, switch_name);
	char name[PATH_SIZE];
	unsigned mtu = 0;
	struct adapter a;

	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++)
		if (adapter_find(n, nic, &a) && !strcmp(a.switch_name, switch_name) &&
		    nic_mtu(sc->m, nic) > mtu)
			mtu = nic_mtu(sc->m, nic);
	while (mtu && netdev_next_name(&ports, name))
		str_addf(out, "%s\t%u\t-\n", name, mtu);
}

void
paramhyperv_mtus(const struct scope *sc, struct str *out)
{
	const struct node *n = sc->node;

	for (size_t i = 0; i < n->links.n; i++)
		switch_mtus_add(sc, n->links.at[i].name, out);
	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++) {
		unsigned mtu = nic_mtu(sc->m, nic);

		if (mtu && !items_text(&n->links, nic->name))
			str_addf(out, "%s\t%u\t%s\n", nic->name, mtu, nic->network);
		else if (mtu && *nic->address)
			str_addf(out, "vEthernet (%s)\t%u\t%s\n", nic->name, mtu, nic->network);
	}
}

void
paramhyperv_multipath(const struct scope *sc, struct str *out)
{
	const struct target *t;

	vec_each(t, &sc->m->targets)
		if (target_is_multipath(sc->m, t))
			str_addf(out, "%s%s", out->len ? " " : "", t->name);
}

/* The MAC address is locally administered (02), so it is in no host's pool of dynamic ones. */
static void
vm_nic_add(const struct scope *sc, unsigned number, const char *switch_name, const char **vlans,
	   struct str *out)
{
	const struct cluster *c = &sc->m->cluster;
	CLEANUP(freep) char *key =
		xasprintf("%u %s %s %s", number, sc->vm->name, c->name, c->address);
	char vlan[PATH_SIZE];

	netdev_next_name(vlans, vlan);
	str_addf(out, "%u\t%s\t%s\t02%010" PRIX64 "\n", number, switch_name, or_dash(vlan),
		 hash64(key, strlen(key)) >> 24);
}

void
paramhyperv_vm_nics(const struct scope *sc, struct str *out)
{
	const char *cards = sc->vm->cards, *vlans = sc->vm->vlan;
	char name[PATH_SIZE];
	unsigned number = 0;

	while (netdev_next_name(&cards, name))
		vm_nic_add(sc, number++, name, &vlans, out);
	if (!number)
		vm_nic_add(sc, 0, sc->m->hypervisor.switch_name, &vlans, out);
}

void
paramhyperv_default_disk(const struct scope *sc, struct str *out)
{
	str_addf(out, "%" PRIu64, hyperv_default_disk(sc->m, sc->lun));
}
