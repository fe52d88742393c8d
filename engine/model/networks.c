/* The networks that the nodes need: see networks.h. */
#include "engine/model/networks.h"

#include <string.h>

#include "base/nls.h"
#include "engine/model/address.h"
#include "engine/model/field.h"
#include "engine/model/netdev.h"
#include "engine/model/target.h"

static bool
is_member(const struct node *n)
{
	return (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
}

static const struct network *
network_of(const struct model *m, const struct node *n, enum net_use use)
{
	for (size_t i = 0; i < n->nnics; i++) {
		const struct network *net = model_network(m, n->nics[i].network);

		if (net && net->use == use && n->nics[i].address[0])
			return net;
	}
	return NULL;
}

static bool
has_address_in(const struct model *m, const struct node *n, enum net_use use)
{
	return network_of(m, n, use) != NULL;
}

/* The first network of that use, if all hypervisors have the same. */
static const struct network *
network_shared(const struct model *m, enum net_use use)
{
	const struct network *shared = NULL;
	const struct node *n;
	size_t members = 0;

	vec_each(n, &m->nodes) {
		if (!is_member(n))
			continue;
		if (members++ && network_of(m, n, use) != shared)
			return NULL;
		shared = network_of(m, n, use);
	}
	return members > 1 ? shared : NULL;
}

const struct network *
networks_fallback(const struct model *m)
{
	const struct node *n;

	if (m->cluster.platform != PLATFORM_LINUX || m->cluster.adopted || !m->cluster.tunnel)
		return NULL;
	vec_each(n, &m->nodes)
		if (is_member(n) && has_address_in(m, n, NET_HEARTBEAT))
			return network_shared(m, NET_HEARTBEAT);
	return network_shared(m, NET_STORAGE) ? network_shared(m, NET_ENTERPRISE) : NULL;
}

bool
networks_reserve(const struct model *m, const char *address)
{
	const struct network *net;
	struct addr a, subnet;

	if (!addr_parse(address, &a) || !strchr(address, '.'))
		return false;
	vec_each(net, &m->networks)
		if (addr_parse(net->subnet, &subnet) && addr_within(&subnet, &a) &&
		    subnet.prefix <= 30 &&
		    (addr_host_bits(&a, subnet.prefix, 0) || addr_host_bits(&a, subnet.prefix, 1)))
			return true;
	return false;
}

static bool
has_nic_role(const struct node *n, enum nic_role role)
{
	for (size_t i = 0; i < n->nnics; i++)
		if (n->nics[i].role == role)
			return true;
	return false;
}

static void
member_check(const struct model *m, const struct node *n, struct notes *notes)
{
	bool on_linux = m->cluster.platform == PLATFORM_LINUX;

	if (!has_nic_role(n, NIC_SWITCH) && (on_linux || !has_nic_role(n, NIC_MANAGE)))
		notes_add(notes, n->line,
			  _("Add the word switch to the line of its LAN interface."),
			  _("hypervisor '%s' has no NIC for the virtual switch"), n->name);
	else if (on_linux && !has_address_in(m, n, NET_ENTERPRISE))
		notes_add(notes, n->line,
			  _("Add nic.NAME = NETWORK ADDRESS/PREFIX to its section."),
			  _("hypervisor '%s' has no address on the LAN (use = enterprise)"),
			  n->name);
}

static void
network_check(const struct model *m, const struct network *net, struct notes *notes)
{
	const char *key = net->mtu ? "mtu" : "migration";
	int line = model_line(m, SECTION_NETWORK, net->name, key);

	if (net->mtu && net->mtu < MTU_STANDARD)
		notes_add(notes, line, _("Use 1500 to 9000."), _("the MTU of '%s' is too small"),
			  net->name);
	else if ((net->mtu || net->migration) && m->cluster.adopted &&
		 m->cluster.platform == PLATFORM_LINUX)
		notes_add(notes, line, _("Remove the line."),
			  _("'%s' has no effect on an adopted cluster"), key);
}

static void
mtus_check(const struct model *m, const struct node *n, struct notes *notes)
{
	struct netdev_mtus list = netdev_mtus(m, n);
	const struct netdev_mtu *one;

	vec_each(one, &list.all) {
		const struct nic *nic = node_nic(n, one->name);
		const struct network *net = nic ? model_network(m, nic->network) : NULL;

		if (net && *nic->address && one->mtu > MTU_STANDARD && one->mtu > net->mtu)
			notes_add(notes, n->line,
				  _("Give both networks the same mtu, or put each on a VLAN."),
				  _("%s of '%s' needs the MTU %u for a VLAN, but its network '%s' "
				    "has a smaller one"), one->name, n->name, one->mtu, net->name);
	}
	vec_free(&list.all);
}

void
networks_check(const struct model *m, struct notes *notes)
{
	const struct network *net;
	const struct node *n;

	vec_each(net, &m->networks)
		network_check(m, net, notes);
	if (m->cluster.adopted)
		return;
	vec_each(n, &m->nodes) {
		if (is_member(n))
			member_check(m, n, notes);
		if (m->cluster.platform == PLATFORM_LINUX)
			mtus_check(m, n, notes);
	}
	n = model_node(m, m->quorum.vote);
	if (n && !has_address_in(m, n, NET_ENTERPRISE) && !has_address_in(m, n, NET_HEARTBEAT) &&
	    !has_address_in(m, n, NET_STORAGE))
		notes_add(notes, model_line(m, SECTION_QUORUM, "", "vote"),
			  _("Add nic.NAME = NETWORK ADDRESS/PREFIX to its section."),
			  _("quorum device '%s' has no address in a network of the cluster"),
			  n->name);
}

static void
heartbeat_warn(const struct model *m, struct notes *notes)
{
	const struct node *n;

	vec_each(n, &m->nodes) {
		if (!is_member(n) || has_address_in(m, n, NET_HEARTBEAT))
			continue;
		notes_add(notes, n->line,
			  _("Add a network with use = heartbeat, and a NIC in it on each "
			    "hypervisor."),
			  m->cluster.platform == PLATFORM_LINUX
				  ? _("no heartbeat network: live migration and DLM traffic "
				      "cross the LAN unencrypted")
				  : _("no heartbeat network: live migration crosses the LAN"));
		return;
	}
}

static bool
is_member_in(const struct node *n, const struct network *net)
{
	for (size_t i = 0; is_member(n) && i < n->nnics; i++)
		if (!strcmp(n->nics[i].network, net->name) && n->nics[i].address[0])
			return true;
	return false;
}

const struct network *
networks_migration(const struct model *m, const struct node *a, const struct node *b)
{
	const struct network *net;

	vec_each(net, &m->networks)
		if (net->migration && b && b != a && is_member_in(a, net) && is_member_in(b, net))
			return net;
	return NULL;
}

static bool
has_migration_peer(const struct model *m, const struct node *n)
{
	const struct node *peer;

	vec_each(peer, &m->nodes)
		if (networks_migration(m, n, peer))
			return true;
	return false;
}

bool
networks_prefer_migration(const struct model *m)
{
	const struct network *net;

	vec_each(net, &m->networks)
		if (net->migration)
			return true;
	return false;
}

static void
migration_warn(const struct model *m, struct notes *notes)
{
	bool wanted = networks_prefer_migration(m);
	const struct node *n;

	vec_each(n, &m->nodes)
		if (wanted && is_member(n) && !has_migration_peer(m, n))
			notes_add(notes, n->line,
				  _("Add nic.NAME = NETWORK ADDRESS/PREFIX to its section."),
				  _("hypervisor '%s' shares no migration network with another"),
				  n->name);
}

static bool
portal_warn(const struct model *m, const struct target *t, const char *portal, struct notes *notes)
{
	const struct network *net;
	struct addr a, subnet;

	vec_each(net, &m->networks)
		if (net->use == NET_ENTERPRISE && addr_parse(portal, &a) &&
		    addr_parse(net->subnet, &subnet) && addr_within(&subnet, &a)) {
			notes_add(notes, model_line(m, SECTION_TARGET, t->name, "portal"),
				  _("Set chap_user, or move the portal to a storage network."),
				  _("portal %s is on the LAN without CHAP: a client that uses a node's IQN can write to every LUN"),
				  portal);
			return true;
		}
	return false;
}

/* Only a warning, because the NIC may have a gateway that the file does not name. */
static void
gateway_warn(const struct model *m, struct notes *notes)
{
	const struct network *net;
	struct addr address, subnet;

	if (m->cluster.platform != PLATFORM_HYPERV || !addr_parse(m->cluster.address, &address))
		return;
	vec_each(net, &m->networks)
		if (!net->gateway[0] && addr_parse(net->subnet, &subnet) &&
		    addr_within(&subnet, &address))
			notes_add(notes, model_line(m, SECTION_NETWORK, net->name, ""),
				  _("Set 'gateway' in this section. An unused address will do."),
				  _("network '%s' has no gateway: New-Cluster needs one for the "
				    "cluster's address"), net->name);
}

void
networks_warn(const struct model *m, struct notes *notes)
{
	const struct target *t;
	const struct vm *vm;

	heartbeat_warn(m, notes);
	migration_warn(m, notes);
	gateway_warn(m, notes);
	vec_each(vm, &m->vms)
		netdev_vlans_warn(m, vm, notes);
	vec_each(t, &m->targets) {
		if (t->chap_user[0] || t->state != PRESENT || t->kind == TARGET_ATTACHED)
			continue;
		struct portals all = target_portals(t);
		bool on_lan = false;

		for (size_t i = 0; i < all.n; i++)
			on_lan |= portal_warn(m, t, all.at[i].address, notes);
		if (!on_lan && !*t->node && !m->cluster.adopted)
			notes_add(notes, model_line(m, SECTION_TARGET, t->name, ""),
				  _("Turn CHAP on there, and set chap_user."),
				  _("target '%s' has no CHAP, and a NAS may also accept logins "
				    "from the LAN"), t->name);
	}
}
