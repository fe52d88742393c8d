/* The networks, nodes and fence devices of a proposal. */
#include "engine/survey/proposalpriv.h"

#include <stdio.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/timers.h"

static const char *const net_names[LAYOUT_NETS] = { "enterprise", "heartbeat", "storage" };

/* ---- networks ---- */

static const struct found_nic *
nic_named(const struct found_host *h, const char *name)
{
	for (size_t i = 0; i < h->nnics; i++)
		if (!strcmp(h->nics[i].name, name))
			return &h->nics[i];
	return NULL;
}

/* Cables are crossed where a hypervisor has an interface of the same name on another wire. */
static void
crossings_warn(struct proposal *p, const struct layout *l, const struct layout_net *net)
{
	size_t first = l->storage == 0;
	const struct found_nic *model = net->seats[first].nic;

	for (size_t h = first + 1; l->tested && h < l->f->hosts.n; h++) {
		const struct found_host *host = &l->f->hosts.at[h];
		const struct found_nic *namesake = nic_named(host, model->name);

		if (!layout_is_hypervisor(l, h) || !namesake ||
		    l->segments[layout_wire(l, h, namesake)] == l->segments[net->wire])
			continue;
		proposal_warn(p, "crossed",
			      _("Crossed cables: %s of %s is connected to %s of %s, and not to its "
				"%s. The file follows the cables as they are."),
			      model->name, l->f->hosts.at[first].name, net->seats[h].nic->name,
			      host->name, namesake->name);
	}
}

static const char *
network_reason(const struct layout *l, enum net_use use)
{
	if (use == NET_ENTERPRISE)
		return l->by_entry ? _("SSH reaches the machines over this network.")
				   : _("SSH arrives by a separate way, so the first network that "
				       "connects all machines is for clients.");
	if (use == NET_HEARTBEAT)
		return _("This further network connects all hypervisors.");
	return l->storage < 0 ? _("The iSCSI portal is on this network.")
			      : _("This network connects the hypervisors to the storage server.");
}

static void
network_propose(struct proposal *p, const struct layout *l, enum net_use use)
{
	const struct layout_net *net = &l->nets[use];
	CLEANUP(freep) char *key = xasprintf("network.%s", net_names[use]);
	CLEAN_STR seats = STR_INIT(1024);
	char subnet[ADDR_SIZE], gateway[ADDR_SIZE];
	const char *origin = _("The portal's subnet is assumed to be a /24.");

	for (size_t h = 0; h < l->f->hosts.n; h++) {
		if (net->seats[h].nic)
			str_addf(&seats, "%s%s %s", seats.len ? ", " : "", l->f->hosts.at[h].name,
				 net->seats[h].nic->name);
		if (net->seats[h].kept)
			origin = _("The machines use this subnet already.");
	}
	if (net->invented)
		origin = _("It has no addresses yet, and no machine uses this private subnet.");
	ipv4_print(net->base, net->prefix, subnet);
	proposal_line(p, "\n[network %s]\nuse = %s", net_names[use], net_names[use]);
	proposal_guess(p, key, subnet, _("%s %s Interfaces: %s."), network_reason(l, use), origin,
		       str_text(&seats));
	crossings_warn(p, l, net);
	proposal_line(p, "subnet = %s", subnet);
	ipv4_print(l->gateway, -1, gateway);
	if (use != NET_ENTERPRISE || !l->gateway)
		return;
	if (l->gateway_invented)
		proposal_warn(p, "gateway",
			      _("The machines have no gateway, but a Windows cluster needs one. %s is an unused address. Replace it if the network has a router."),
			      gateway);
	proposal_line(p, "gateway = %s", gateway);
}

static void
sharing_warn(struct proposal *p, const struct layout *l, enum net_use a, enum net_use b)
{
	int one = l->nets[a].wire, other = l->nets[b].wire;

	if (one == NO_WIRE || other == NO_WIRE)
		return;
	if (layout_share_port(l, one, other))
		proposal_warn(p, "shared-cable",
			      _("The networks '%s' and '%s' use the same cables, so they would "
				"fail together."), net_names[a], net_names[b]);
	else if (l->segments[one] == l->segments[other])
		proposal_warn(p, "shared-switch",
			      _("The networks '%s' and '%s' are on the same switch or VLAN, so "
				"they could fail together."), net_names[a], net_names[b]);
}

void
proposal_networks(struct proposal *p, const struct layout *l)
{
	for (enum net_use use = 0; use < (enum net_use)LAYOUT_NETS; use++)
		if (l->nets[use].wire != NO_WIRE)
			network_propose(p, l, use);
	sharing_warn(p, l, NET_ENTERPRISE, NET_HEARTBEAT);
	sharing_warn(p, l, NET_ENTERPRISE, NET_STORAGE);
	sharing_warn(p, l, NET_HEARTBEAT, NET_STORAGE);
	if (!l->tested)
		proposal_warn(p, "untested", "%s",
			      _("The cabling was not tested. Interfaces were paired by subnet, or "
				"else in the order of their names. Compare them with the cables."));
	if (l->nets[NET_HEARTBEAT].wire == NO_WIRE)
		proposal_warn(p, "network.heartbeat", "%s",
			      _("No further network connects all hypervisors, so the heartbeat and "
				"live migration share the LAN."));
	if (l->nets[NET_STORAGE].wire == NO_WIRE)
		proposal_warn(p, "network.storage", "%s",
			      _("No separate network reaches the storage, so iSCSI shares the "
				"LAN."));
}

/* ---- nodes ---- */

static void
seat_propose(struct proposal *p, const struct layout *l, size_t h, const struct seat *seat,
	     enum net_use use, const char *role)
{
	const struct found_nic *nic = seat->nic;
	const char *node = l->f->hosts.at[h].name;
	bool needs_bridge = !strcmp(role, " switch") && !*nic->bridge;
	char address[ADDR_SIZE] = "";

	if (seat->address)
		ipv4_print(seat->address, l->nets[use].prefix, address);
	if (seat->kept && nic->dhcp && needs_bridge && nic->yields)
		proposal_warn(p, "dhcp", _("%s got %s by DHCP, and it will become static. Reserve "
					   "or exclude it on the DHCP server."), node, address);
	else if (seat->kept && nic->dhcp)
		proposal_warn(p, "dhcp", _("%s got %s by DHCP. Reserve that address, or give %s a "
					   "fixed one."), node, address, nic->name);
	if (*nic->address && !seat->kept)
		proposal_warn(p, "address",
			      _("%s of %s has %s, which does not fit the network that it is "
				"connected to."), nic->name, node, nic->address);
	if (*nic->keeper &&
	    ((needs_bridge && !nic->yields) || (seat->address && !seat->kept)))
		proposal_warn(p, "managed",
			      _("%s of %s is managed by %s, so its address or bridge has to be set "
				"up there. 'bascule check' says what is missing."),
			      nic->name, node, nic->keeper);
	proposal_line(p, "nic.%s = %s%s%s%s", nic->name, net_names[use], *address ? " " : "",
		      address, role);
}

static void
nics_propose(struct proposal *p, const struct layout *l, size_t h)
{
	const struct found_host *host = &l->f->hosts.at[h];
	/* Hyper-V uses an existing switch by its name alone. */
	bool marked = layout_is_hypervisor(l, h) &&
		      (l->f->platform == PLATFORM_LINUX || !*layout_switch(l, h));
	bool shared = marked && !l->switches[h].nic;
	CLEANUP(freep) char *key = xasprintf("node.%s.unused", host->name);
	CLEAN_STR unused = STR_INIT(1024);

	seat_propose(p, l, h, &l->nets[NET_ENTERPRISE].seats[h], NET_ENTERPRISE,
		     shared ? " switch" : " manage");
	if (marked && !shared)
		seat_propose(p, l, h, &l->switches[h], NET_ENTERPRISE, " switch");
	for (enum net_use use = NET_HEARTBEAT; use <= NET_STORAGE; use++)
		if (l->nets[use].seats[h].nic)
			seat_propose(p, l, h, &l->nets[use].seats[h], use, "");
	for (const struct found_nic *nic = host->nics; nic < host->nics + host->nnics; nic++) {
		bool used = nic == l->switches[h].nic;

		for (size_t use = 0; use < LAYOUT_NETS; use++)
			used |= nic == l->nets[use].seats[h].nic;
		if (!used)
			str_addf(&unused, "%s%s", unused.len ? ", " : "", nic->name);
	}
	if (unused.len)
		proposal_guess(p, key, unused.s, "%s",
			       _("The other interfaces are not needed, and stay as they are."));
}

/* The lab says by itself how its machines are reached. */
static void
login_propose(struct proposal *p, const struct layout *l, size_t h)
{
	const struct ssh_login *ssh = &l->f->hosts.at[h].ssh;

	if (l->f->world == WORLD_LAB)
		return;
	if (*ssh->host && ipv4_parse(ssh->host, NULL) != l->nets[NET_ENTERPRISE].seats[h].address)
		proposal_line(p, "ssh.host = %s", ssh->host);
	if (ssh->port && ssh->port != 22)
		proposal_line(p, "ssh.port = %u", ssh->port);
	if (*ssh->user)
		proposal_line(p, "ssh.user = %s", ssh->user);
	if (*ssh->key)
		proposal_line(p, "ssh.key = %s", ssh->key);
	if (ssh->sudo)
		proposal_line(p, "ssh.sudo = yes");
}

static void
hardware_warn(struct proposal *p, const struct layout *l, const struct found_host *host)
{
	if (!host->virtualization)
		proposal_warn(p, "virtualization",
			      _("%s reports no hardware virtualization. Enable VT-x or AMD-V in "
				"its firmware."), host->name);
	if (l->f->platform == PLATFORM_LINUX && !*host->watchdog)
		proposal_warn(p, "watchdog",
			      _("%s shows no watchdog. The software watchdog is used unless a "
				"driver is found."), host->name);
}

void
proposal_nodes(struct proposal *p, const struct layout *l, int dc)
{
	for (size_t h = 0; h < l->f->hosts.n; h++) {
		const struct found_host *host = &l->f->hosts.at[h];
		CLEANUP(freep) char *key = xasprintf("node.%s", host->name);
		CLEANUP(freep) char *roles =
			xasprintf("%s%s", (int)h == dc ? "dc " : "",
				  layout_is_hypervisor(l, h) ? "hypervisor" : "storage");

		proposal_line(p, "\n[node %s]", host->name);
		if (layout_is_hypervisor(l, h))
			hardware_warn(p, l, host);
		else
			proposal_guess(p, key, roles, "%s",
				       _("No portal was given. This machine has the most free disk "
					 "space or, among equals, the least memory and fewest "
					 "interfaces."));
		proposal_line(p, "roles = %s", roles);
		nics_propose(p, l, h);
		login_propose(p, l, h);
	}
}

/* ---- fence devices ---- */

static const char *
bmc_user(const char *vendor)
{
	static const struct {
		const char *vendor, *user;
	} usual[] = {
		{ "Dell", "root" }, { "HP", "Administrator" }, { "Supermicro", "ADMIN" },
		{ "Lenovo", "USERID" },
	};
	size_t bytes;

	for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
		if (text_find(vendor, usual[i].vendor, &bytes))
			return usual[i].user;
	return "admin";
}

void
proposal_fences(struct proposal *p, const struct layout *l)
{
	for (size_t h = 0; l->f->platform == PLATFORM_LINUX && h < l->f->hosts.n; h++) {
		const struct found_host *host = &l->f->hosts.at[h];
		CLEANUP(freep) char *key = xasprintf("fence.bmc-%s", host->name);

		if (!layout_is_hypervisor(l, h) || !host->bmc)
			continue;
		if (!*host->bmc_address) {
			proposal_warn(p, key, _("%s has a BMC whose address is unknown. Install "
						"ipmitool there, or add the fence device by hand."),
				      host->name);
			continue;
		}
		proposal_line(p, "\n[fence bmc-%s]", host->name);
		proposal_guess(p, key, host->bmc_address,
			       _("The BMC of %s reports this address. The user '%s' is the maker's "
				 "default. IPMI over LAN must be enabled."),
			       host->name, bmc_user(host->vendor));
		proposal_line(p, "agent = fence_ipmilan\nnode = %s\nip = %s\nlanplus = yes",
			      host->name, host->bmc_address);
		proposal_line(p, "username = %s\npassword = ask", bmc_user(host->vendor));
		if (layout_suits_fast_timers(l))
			proposal_line(p, "%s", TIMERS_FAST_IPMI);
	}
}
