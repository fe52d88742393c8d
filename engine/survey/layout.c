/* From interfaces to wires, and from wires to networks: see layout.h. */
#include "engine/survey/layout.h"

#include "base/nls.h"
#include "engine/survey/proposal.h"

enum { WIRES = NODES_MAX * FOUND_NICS_MAX, FIRST_NUMBER = 100 };

#define IPV4(a, b, c) ((uint32_t)(a) << 24 | (uint32_t)(b) << 16 | (uint32_t)(c) << 8)

/* ---- wires ---- */

static int
wire_root(const struct layout *l, int id)
{
	while (l->wires[id] != id)
		id = l->wires[id];
	return id;
}

/* A wire is numbered like its first interface, so wires are in the order of the interfaces. */
static void
wires_join(struct layout *l, int a, int b)
{
	a = wire_root(l, a);
	b = wire_root(l, b);
	l->wires[a > b ? a : b] = a > b ? b : a;
}

int
layout_wire(const struct layout *l, size_t host, const struct found_nic *nic)
{
	return wire_root(l, (int)host * FOUND_NICS_MAX + (int)(nic - l->f->hosts.at[host].nics));
}

bool
layout_is_hypervisor(const struct layout *l, size_t host)
{
	return (int)host != l->storage;
}

bool
layout_suits_fast_timers(const struct layout *l)
{
	if (l->f->platform != PLATFORM_LINUX || l->f->world == WORLD_LAB)
		return false;
	for (size_t h = 0; h < l->f->hosts.n; h++)
		if (layout_is_hypervisor(l, h) && l->f->hosts.at[h].guest)
			return false;
	return true;
}

/* NULL if the number stands for no interface. */
static const struct found_nic *
nic_at(const struct layout *l, int id)
{
	size_t host = (size_t)id / FOUND_NICS_MAX, i = (size_t)id % FOUND_NICS_MAX;

	return host < l->f->hosts.n && i < l->f->hosts.at[host].nnics
		       ? &l->f->hosts.at[host].nics[i]
		       : NULL;
}

/* The same address on two machines shows a private link of each, such as QEMU's or a BMC's. */
static bool
share_subnet(const struct found_nic *a, const struct found_nic *b)
{
	int prefix = 0;
	uint32_t one = ipv4_parse(a->address, &prefix), other = ipv4_parse(b->address, NULL);

	return one != other && ipv4_same_subnet(one, other, prefix);
}

/* Without the test, a subnet is taken for a wire, and free interfaces are paired in order. */
static void
wires_assume(struct layout *l)
{
	int first[FOUND_NICS_MAX];
	size_t nfirst = 0, rank = 0;

	for (int id = 0; id < WIRES; id++) {
		const struct found_nic *nic = nic_at(l, id);

		if (id % FOUND_NICS_MAX == 0)
			rank = 0;
		for (int other = 0; nic && *nic->address && other < id; other++)
			if (nic_at(l, other) && share_subnet(nic, nic_at(l, other)))
				wires_join(l, id, other);
		if (!nic || *nic->address || nic->carrier == CARRIER_NONE)
			continue;
		if (rank == nfirst)
			first[nfirst++] = id;
		wires_join(l, id, first[rank++]);
	}
}

/* True if every other hypervisor has the interface's subnet on the same segment. */
static bool
subnet_is_common(const struct layout *l, int id)
{
	for (int h = 0; h < (int)l->f->hosts.n; h++) {
		bool has = h == id / FOUND_NICS_MAX || !layout_is_hypervisor(l, (size_t)h);

		for (int other = h * FOUND_NICS_MAX; other < (h + 1) * FOUND_NICS_MAX; other++)
			has |= l->segments[other] == l->segments[id] &&
			       share_subnet(nic_at(l, id), nic_at(l, other));
		if (!has)
			return false;
	}
	return true;
}

/* Interfaces without a common subnet stay with the segment's LAN, or else its first subnet. */
static void
segment_split(struct layout *l, int segment)
{
	int rest = NO_WIRE, first = NO_WIRE;

	for (int id = segment; id < WIRES; id++) {
		const struct found_nic *nic = nic_at(l, id);

		if (!nic || l->segments[id] != segment)
			continue;
		if (!subnet_is_common(l, id)) {
			rest = rest == NO_WIRE ? id : rest;
			wires_join(l, id, rest);
			continue;
		}
		if (first == NO_WIRE || nic->is_entry)
			first = id;
		for (int other = segment; other < id; other++)
			if (l->segments[other] == segment && share_subnet(nic, nic_at(l, other)))
				wires_join(l, id, other);
	}
	if (rest != NO_WIRE && first != NO_WIRE)
		wires_join(l, rest, first);
}

static void
wires_find(struct layout *l)
{
	const struct found_link *link;

	for (int id = 0; id < WIRES; id++)
		l->wires[id] = id;
	vec_each(link, &l->f->links) {
		wires_join(l, link->from, link->to);
		l->tested |= link->from / FOUND_NICS_MAX != link->to / FOUND_NICS_MAX;
	}
	if (!l->tested)
		wires_assume(l);
	for (int id = 0; id < WIRES; id++)
		l->segments[id] = wire_root(l, id);
	for (int id = 0; id < WIRES; id++)
		l->wires[id] = id;
	for (int id = 0; id < WIRES; id++)
		if (nic_at(l, id) && l->segments[id] == id)
			segment_split(l, id);
}

/* The host's interface on a wire. One in a common subnet comes first, then one with any address. */
static const struct found_nic *
nic_on(const struct layout *l, size_t host, int wire)
{
	const struct found_host *h = &l->f->hosts.at[host];
	const struct found_nic *best = NULL;

	for (size_t i = 0; i < h->nnics; i++) {
		const struct found_nic *nic = &h->nics[i];

		if (layout_wire(l, host, nic) != wire)
			continue;
		if (subnet_is_common(l, (int)(host * FOUND_NICS_MAX + i)))
			return nic;
		if (!best || (*nic->address && !*best->address))
			best = nic;
	}
	return best;
}

bool
layout_share_port(const struct layout *l, int a, int b)
{
	for (size_t h = 0; h < l->f->hosts.n; h++)
		if (layout_is_hypervisor(l, h) &&
		    found_nics_share_port(nic_on(l, h, a), nic_on(l, h, b)))
			return true;
	return false;
}

/* The interface at which SSH arrived. */
static const struct found_nic *
nic_of_entry(const struct found_host *h)
{
	for (size_t i = 0; i < h->nnics; i++)
		if (h->nics[i].is_entry)
			return &h->nics[i];
	return NULL;
}

/* ---- the use of each wire ---- */

/* True if the wire has no use yet and joins all hypervisors. */
static bool
wire_is_free(const struct layout *l, int wire)
{
	if (!nic_at(l, wire) || l->wires[wire] != wire)
		return false;
	for (size_t use = 0; use < LAYOUT_NETS; use++)
		if (l->nets[use].wire == wire)
			return false;
	for (size_t h = 0; h < l->f->hosts.n; h++)
		if (layout_is_hypervisor(l, h) && !nic_on(l, h, wire))
			return false;
	return true;
}

static bool
wire_has_subnet_of(const struct layout *l, int wire, const char *address)
{
	for (int id = 0; id < WIRES; id++)
		if (wire_root(l, id) == wire && found_nic_reaches(nic_at(l, id), address))
			return true;
	return false;
}

static bool
wire_has_portal_subnet(const struct layout *l, int wire)
{
	return wire_has_subnet_of(l, wire, l->f->portal);
}

static bool
wire_has_gateway(const struct layout *l, int wire)
{
	return wire_has_subnet_of(l, wire, l->f->hosts.at[0].gateway);
}

static bool
wire_reaches_storage(const struct layout *l, int wire)
{
	if (l->storage >= 0)
		return nic_on(l, (size_t)l->storage, wire);
	for (int id = 0; id < WIRES; id++)
		if (nic_at(l, id) && nic_at(l, id)->hears_portal && wire_root(l, id) == wire &&
		    !*nic_at(l, id)->address)
			return true;
	return wire_has_portal_subnet(l, wire);
}

static bool
wire_has_addresses(const struct layout *l, int wire)
{
	for (int id = wire; id < WIRES; id++)
		if (wire_root(l, id) == wire && subnet_is_common(l, id))
			return true;
	return false;
}

/* A new subnet is of no use on the LAN's own cable, and a bridge's port can take no address. */
static bool
wire_suits_heartbeat(const struct layout *l, int wire)
{
	if (wire_has_addresses(l, wire))
		return true;
	for (size_t h = 0; h < l->f->hosts.n; h++)
		if (layout_is_hypervisor(l, h) && *nic_on(l, h, wire)->bridge)
			return false;
	return !layout_share_port(l, wire, l->nets[NET_ENTERPRISE].wire);
}

/* Greater is better. Each criterion outweighs all that follow it. */
static uint64_t
wire_rank(const struct layout *l, int wire, enum net_use use)
{
	const struct found_nic *nic = nic_at(l, wire);
	uint64_t rank = 0;

	if (use == NET_ENTERPRISE)
		return wire_has_gateway(l, wire);
	if (use == NET_HEARTBEAT) {
		rank = !layout_share_port(l, wire, l->nets[NET_ENTERPRISE].wire);
		rank = rank << 1 | !layout_share_port(l, wire, l->nets[NET_STORAGE].wire);
		rank = rank << 1 | !wire_reaches_storage(l, wire);
	}
	rank = rank << 1 | wire_has_addresses(l, wire);
	rank = rank << 1 | (l->segments[wire] != l->segments[l->nets[NET_ENTERPRISE].wire]);
	return rank << 32 | (nic ? (uint32_t)nic->mbps : 0);
}

/* The best or else the first free wire that fits. fits == NULL: any. */
static int
wire_choose(const struct layout *l, bool (*fits)(const struct layout *l, int wire),
	    enum net_use use)
{
	int best = NO_WIRE;

	for (int wire = 0; wire < WIRES; wire++)
		if (wire_is_free(l, wire) && (!fits || fits(l, wire)) &&
		    (best == NO_WIRE || wire_rank(l, wire, use) > wire_rank(l, best, use)))
			best = wire;
	return best;
}

/* Joins the interfaces at which SSH arrived, if they are in one subnet. */
static int
wire_of_entry(struct layout *l)
{
	const struct found_nic *first = nic_of_entry(&l->f->hosts.at[0]);

	for (size_t h = 1; first && h < l->f->hosts.n; h++) {
		const struct found_nic *nic = nic_of_entry(&l->f->hosts.at[h]);

		if (!nic || !share_subnet(first, nic))
			return NO_WIRE;
	}
	for (size_t h = 1; first && h < l->f->hosts.n; h++)
		wires_join(l, layout_wire(l, 0, first),
			   layout_wire(l, h, nic_of_entry(&l->f->hosts.at[h])));
	return first ? layout_wire(l, 0, first) : NO_WIRE;
}

static void
wires_assign(struct layout *l)
{
	int *enterprise = &l->nets[NET_ENTERPRISE].wire, *heartbeat = &l->nets[NET_HEARTBEAT].wire;

	*enterprise = wire_of_entry(l);
	l->by_entry = *enterprise != NO_WIRE;
	if (!l->by_entry)
		*enterprise = wire_choose(l, l->storage < 0 ? NULL : wire_reaches_storage,
					  NET_ENTERPRISE);
	if (*enterprise == NO_WIRE)
		return;
	/* A NAS answers ARP on all its ports, so being heard does not put it in another subnet. */
	if (!wire_has_portal_subnet(l, *enterprise))
		l->nets[NET_STORAGE].wire = wire_choose(l, wire_has_portal_subnet, NET_STORAGE);
	if (!wire_has_portal_subnet(l, *enterprise) && l->nets[NET_STORAGE].wire == NO_WIRE)
		l->nets[NET_STORAGE].wire = wire_choose(l, wire_reaches_storage, NET_STORAGE);
	*heartbeat = wire_choose(l, wire_suits_heartbeat, NET_HEARTBEAT);
}

/* ---- addresses ---- */

static bool
address_is_taken(const struct layout *l, uint32_t a)
{
	const struct findings *f = l->f;

	for (size_t i = 0; i < f->seen.n; i++)
		if (f->seen.at[i] == a)
			return true;
	for (size_t h = 0; h < f->hosts.n; h++) {
		const struct found_host *host = &f->hosts.at[h];
		char text[ADDR_SIZE];

		ipv4_print(a, -1, text);
		if (!strcmp(text, host->gateway) || !strcmp(text, host->bmc_address) ||
		    word_in(host->dns, text) || l->switches[h].address == a)
			return true;
		for (size_t use = 0; use < LAYOUT_NETS; use++)
			if (l->nets[use].seats[h].address == a)
				return true;
	}
	return a == ipv4_parse(f->portal, NULL) || a == l->cluster_address;
}

/* The first free address from this host number on; 0 if the subnet is full. */
static uint32_t
address_free(const struct layout *l, const struct layout_net *net, uint32_t number)
{
	uint32_t mask = (uint32_t)((UINT64_C(1) << (32 - net->prefix)) - 1);

	for (uint32_t i = 0; i <= mask; i++) {
		uint32_t n = (number + i) & mask;

		if (n && n != mask && !address_is_taken(l, net->base | n))
			return net->base | n;
	}
	return 0;
}

static bool
subnet_is_taken(const struct layout *l, uint32_t base)
{
	const struct found_address *used;

	vec_each(used, &l->f->subnets)
		if (ipv4_same_subnet(used->address, base, used->prefix < 24 ? used->prefix : 24))
			return true;
	for (uint32_t n = 1; n < 255; n++)
		if (address_is_taken(l, base | n))
			return true;
	for (size_t use = 0; use < LAYOUT_NETS; use++)
		if (l->nets[use].base == base)
			return true;
	return ipv4_same_subnet(ipv4_parse(l->f->portal, NULL), base, 24);
}

static uint32_t
subnet_invent(const struct layout *l, enum net_use use)
{
	const uint32_t third = use == NET_ENTERPRISE ? 1 : use == NET_HEARTBEAT ? 10 : 20;
	const uint32_t ranges[] = { IPV4(10, 10, 0), IPV4(172, 31, 0), IPV4(192, 168, 0) };

	for (size_t i = 0; i < 3; i++)
		for (uint32_t n = third; n < third + 10; n++) {
			uint32_t base = ranges[use == NET_ENTERPRISE ? 2 - i : i] | n << 8;

			if (!subnet_is_taken(l, base))
				return base;
		}
	return IPV4(198, 18, third);
}

static void
subnet_choose(struct layout *l, enum net_use use)
{
	struct layout_net *net = &l->nets[use];
	uint32_t portal = use == NET_STORAGE ? ipv4_parse(l->f->portal, NULL) : 0, base = 0;

	for (size_t h = 0; !base && h < l->f->hosts.n; h++) {
		const struct found_nic *nic = net->seats[h].nic;

		base = nic ? ipv4_parse(nic->address, &net->prefix) : 0;
		if (portal && !ipv4_same_subnet(base, portal, net->prefix))
			base = 0;
		for (size_t other = 0; other < LAYOUT_NETS; other++)
			if (ipv4_same_subnet(base, l->nets[other].base, l->nets[other].prefix))
				base = 0;
	}
	if (!base) {
		net->invented = !portal;
		net->prefix = 24;
		base = portal ? portal : subnet_invent(l, use);
	}
	net->base = base >> (32 - net->prefix) << (32 - net->prefix);
}

static void
seat_keep(struct seat *seat, const struct layout_net *net)
{
	uint32_t own = seat->nic ? ipv4_parse(seat->nic->address, NULL) : 0;

	seat->kept = ipv4_same_subnet(own, net->base, net->prefix);
	seat->address = seat->kept ? own : 0;
}

/* A machine gets the same host number in every network. False if the subnet is full. */
static bool
net_fill(struct layout *l, enum net_use use)
{
	struct layout_net *net = &l->nets[use];
	uint32_t number = FIRST_NUMBER;

	if (net->wire == NO_WIRE)
		return true;
	for (size_t h = 0; h < l->f->hosts.n; h++)
		if (use == NET_ENTERPRISE && l->by_entry)
			net->seats[h].nic = nic_of_entry(&l->f->hosts.at[h]);
		else if (use != NET_HEARTBEAT || layout_is_hypervisor(l, h))
			net->seats[h].nic = nic_on(l, h, net->wire);
	subnet_choose(l, use);
	for (size_t h = 0; h < l->f->hosts.n; h++) {
		struct seat *seat = &net->seats[h];
		uint32_t own = l->nets[NET_ENTERPRISE].seats[h].address;

		seat_keep(seat, net);
		if (!seat->nic || seat->kept)
			continue;
		seat->address = address_free(l, net, use == NET_ENTERPRISE ? number++ : own & 255);
		if (!seat->address)
			return false;
	}
	return true;
}

const char *
layout_switch(const struct layout *l, size_t host)
{
	const struct found_nic *nic = l->switches[host].nic;

	if (!nic)
		nic = l->nets[NET_ENTERPRISE].seats[host].nic;
	return *nic->bridge ? nic->bridge : l->f->hosts.at[host].vswitch;
}

/* A second interface on the LAN that has no other subnet. One with a bridge comes first. */
static const struct found_nic *
nic_for_switch(const struct layout *l, size_t host)
{
	const struct layout_net *net = &l->nets[NET_ENTERPRISE];
	const struct found_host *h = &l->f->hosts.at[host];
	const struct found_nic *own = net->seats[host].nic, *best = NULL;

	for (const struct found_nic *nic = h->nics; nic < h->nics + h->nnics; nic++) {
		if (nic == own || layout_wire(l, host, nic) != net->wire ||
		    found_nics_share_port(nic, own) || (*nic->address && !share_subnet(own, nic)))
			continue;
		if (*nic->bridge)
			return nic;
		if (!best || (*nic->address && !*best->address))
			best = nic;
	}
	return best;
}

/* The virtual switch needs no address, so it takes none from a subnet that others use. */
static void
enterprise_finish(struct layout *l)
{
	const struct layout_net *net = &l->nets[NET_ENTERPRISE];
	uint32_t last = 0;

	for (size_t h = 0; h < l->f->hosts.n; h++) {
		uint32_t gateway = ipv4_parse(l->f->hosts.at[h].gateway, NULL);
		struct seat *seat = &l->switches[h];

		if (!l->gateway && ipv4_same_subnet(gateway, net->base, net->prefix))
			l->gateway = gateway;
		if (net->seats[h].address > last)
			last = net->seats[h].address;
		if (!layout_is_hypervisor(l, h) || *layout_switch(l, h))
			continue;
		seat->nic = nic_for_switch(l, h);
		seat_keep(seat, net);
		if (seat->nic && net->invented)
			seat->address = address_free(l, net, FIRST_NUMBER);
	}
	l->cluster_address = address_free(l, net, last);
	l->gateway_invented = !l->gateway && l->f->platform == PLATFORM_HYPERV;
	if (l->gateway_invented)
		l->gateway = address_free(l, net, UINT32_MAX - 1);
}

/* ---- the whole ---- */

/* The most free disk space wins. Of similar disks, the machine that is the poorer hypervisor. */
static bool
serves_better(const struct found_host *a, const struct found_host *b)
{
	if (a->disk_free / 5 > b->disk_free / 4 || b->disk_free / 5 > a->disk_free / 4)
		return a->disk_free > b->disk_free;
	if (a->memory / 10 > b->memory / 9 || b->memory / 10 > a->memory / 9)
		return a->memory < b->memory;
	return a->nnics < b->nnics;
}

static int
layout_fill(struct layout *l, struct err *err)
{
	bool needs_server = !*l->f->portal && !proposal_is_attached(l->f) && !l->f->members;

	if (l->f->members)
		l->storage = l->f->server;
	for (size_t h = 0; needs_server && h < l->f->hosts.n; h++)
		if (!h || serves_better(&l->f->hosts.at[h], &l->f->hosts.at[l->storage]))
			l->storage = (int)h;
	wires_find(l);
	wires_assign(l);
	if (l->nets[NET_ENTERPRISE].wire == NO_WIRE) {
		err_set(err, E_INPUT, _("no network connects all these machines"));
		err_hint(err, _("Connect them to the same switch or VLAN, then try again."));
		return E_INPUT;
	}
	if (net_fill(l, NET_ENTERPRISE) && net_fill(l, NET_STORAGE) && net_fill(l, NET_HEARTBEAT))
		enterprise_finish(l);
	if (l->cluster_address)
		return 0;
	err_set(err, E_INPUT, _("a subnet of these machines has no free address left"));
	err_hint(err, _("The cluster needs an address of its own. Use a larger subnet."));
	return E_INPUT;
}

struct layout *
layout_make(const struct findings *f, struct err *err)
{
	struct layout *l = xcalloc(1, sizeof *l);

	l->f = f;
	l->storage = -1;
	for (size_t use = 0; use < LAYOUT_NETS; use++)
		l->nets[use].wire = NO_WIRE;
	if (!layout_fill(l, err))
		return l;
	free(l);
	return NULL;
}
