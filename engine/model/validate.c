/* Mistakes of a cluster file that only the whole shows: names that lead nowhere, two machines at
 * one address, a cluster that could not work. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "engine/model/address.h"
#include "engine/model/backup.h"
#include "engine/model/domain.h"
#include "engine/model/fence.h"
#include "engine/model/field.h"
#include "engine/model/folders.h"
#include "engine/model/hardware.h"
#include "engine/model/hyperv.h"
#include "engine/model/names.h"
#include "engine/model/netdev.h"
#include "engine/model/networks.h"
#include "engine/model/sense.h"
#include "engine/model/target.h"
#include "engine/model/wish.h"

enum { NETBIOS_MAX = 15, WITNESS_MIN = 512 << 20 };

/* An address and whose it is. */
struct owned {
	struct addr addr;
	char owner[NAME_SIZE * 2 + 4];
	int line;
};

struct validation {
	const struct model *m;
	struct notes notes;
	VEC(struct owned) owned;
};

static bool
is_hyperv(const struct validation *v)
{
	return v->m->cluster.platform == PLATFORM_HYPERV;
}

/* ---- names ---------------------------------------------------------------------------- */

static void
unknown_name(struct validation *v, int line, enum section s, const char *name)
{
	struct err err = { 0 };
	const char *near = NULL;
	unsigned best = 3;

	for (size_t i = 0; i < section_count(v->m, s); i++) {
		const char *title = section_title(s, section_at(v->m, s, i));
		unsigned d = str_distance(name, title, 2);

		if (d < best) {
			best = d;
			near = title;
		}
	}
	err_set(&err, E_INPUT, _("there is no %s '%s' in this file"), section_names[s], name);
	if (near)
		err_suggest(&err, name, near);
	else
		err_hint(&err, _("Add a section [%s %s] or correct the name."), section_names[s],
			 name);
	notes_put(&v->notes, line, &err);
}

/* Every setting that names another object, straight from the field table. */
static void
check_references(struct validation *v)
{
	for (size_t i = 0; i < nfields; i++) {
		const struct field *f = &fields[i];

		for (size_t k = 0; f->refers && k < section_count(v->m, f->section); k++) {
			const char *object = section_at(v->m, f->section, k);
			const char *name = object + f->offset;
			const char *title = section_title(f->section, object);

			if (name[0] && !field_object((struct model *)v->m, f->to, name))
				unknown_name(v, model_line(v->m, f->section, title, f->key), f->to,
					     name);
		}
	}
}

/* Windows and DNS know no difference between small and capital letters. */
static void
check_same_names(struct validation *v, enum section s)
{
	for (size_t i = 1; i < section_count(v->m, s); i++) {
		const char *name = section_title(s, section_at(v->m, s, i));

		for (size_t k = 0; k < i; k++) {
			const char *other = section_title(s, section_at(v->m, s, k));

			if (strcasecmp(name, other) != 0)
				continue;
			notes_add(&v->notes, model_line(v->m, s, name, ""),
				  _("Rename one of them. Names are not case-sensitive."),
				  _("%s '%s' has the same name as '%s'%s"),
				  section_names[s],
				  name, other, model_cite(v->m, s, other, "").text);
			break;
		}
	}
}

/* ---- addresses ------------------------------------------------------------------------ */

static const struct network *
network_of(const struct validation *v, const struct addr *a)
{
	const struct network *net;
	struct addr subnet;

	vec_each(net, &v->m->networks)
		if (addr_parse(net->subnet, &subnet) && addr_within(&subnet, a))
			return net;
	return NULL;
}

static void own_address(struct validation *v, const char *text, int line, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));

/* Two machines at one address: told at the second one. */
static void
own_address(struct validation *v, const char *text, int line, const char *fmt, ...)
{
	struct owned mine = { .line = line };
	const struct owned *other;
	va_list ap;

	if (!addr_parse(text, &mine.addr))
		return;
	va_start(ap, fmt);
	vsnprintf(mine.owner, sizeof mine.owner, fmt, ap);
	va_end(ap);
	vec_each(other, &v->owned) {
		if (!addr_equal(&other->addr, &mine.addr))
			continue;
		notes_add(&v->notes, line, _("Give one of them another address."),
			  _("%s has the same address as %s%s"), mine.owner, other->owner,
			  model_cite_line(v->m, other->line).text);
		return;
	}
	vec_push(&v->owned, mine);
}

static void
check_networks(struct validation *v)
{
	const struct network *net, *other;
	struct addr a, b;

	vec_each(net, &v->m->networks) {
		if (!addr_parse(net->subnet, &a))
			continue;
		for (other = v->m->networks.at; other < net; other++)
			if (addr_parse(other->subnet, &b) &&
			    (addr_within(&a, &b) || addr_within(&b, &a)))
				notes_add(&v->notes,
					  model_line(v->m, SECTION_NETWORK, net->name, "subnet"),
					  _("Give each network its own subnet."),
					  _("network '%s' overlaps with '%s'%s"), net->name,
					  other->name,
					  model_cite(v->m, SECTION_NETWORK, other->name,
						     "subnet").text);
		/* a router of IPv6 usually has but its link-local address there */
		if (net->gateway[0] && addr_parse(net->gateway, &b) && !addr_within(&a, &b) &&
		    (a.family != b.family || !addr_is_link_local(&b)))
			notes_add(&v->notes,
				  model_line(v->m, SECTION_NETWORK, net->name, "gateway"),
				  _("Correct the gateway or the subnet."),
				  _("gateway %s is outside of %s"), net->gateway, net->subnet);
	}
}

static void
check_nic_address(struct validation *v, const struct nic *nic, int line)
{
	const struct network *net = model_network(v->m, nic->network);
	struct addr a, subnet;

	if (!net || !addr_parse(net->subnet, &subnet) || !addr_parse(nic->address, &a))
		return;
	if (!addr_within(&subnet, &a))
		notes_add(&v->notes, line, _("Correct the address or the network's subnet."),
			  _("%s is outside network '%s' (%s)"), nic->address, net->name,
			  net->subnet);
	else if (a.prefix != subnet.prefix)
		notes_add(&v->notes, line, _("Write the prefix length of the network's subnet."),
			  _("the prefix length of %s differs from that of network '%s' (%s)"),
			  nic->address, net->name, net->subnet);
	else if (a.prefix < 31 && (addr_host_bits(&a, a.prefix, 0) ||
				   (strchr(nic->address, '.') && addr_host_bits(&a, a.prefix, 1))))
		notes_add(&v->notes, line,
			  _("Choose an address other than the first and last of the subnet."),
			  _("%s is the network or broadcast address"), nic->address);
}

static void
check_nics(struct validation *v, const struct node *n)
{
	size_t count[NIC_SWITCH + 1] = { 0 };

	for (size_t i = 0; i < n->nnics; i++) {
		const struct nic *nic = &n->nics[i];
		char key[NAME_SIZE + 8];
		int line;

		snprintf(key, sizeof key, "nic.%s", nic->name);
		line = model_line(v->m, SECTION_NODE, n->name, key);
		if (!model_network(v->m, nic->network))
			unknown_name(v, line, SECTION_NETWORK, nic->network);
		check_nic_address(v, nic, line);
		own_address(v, nic->address, line, "%s %s", n->name, nic->name);
		if (++count[nic->role] == 2 && nic->role != NIC_PLAIN)
			notes_add(&v->notes, line,
				  _("Mark only one NIC, and remove the word from the others."),
				  nic->role == NIC_MANAGE
					  ? _("a second NIC of '%s' is marked manage")
					  : _("a second NIC of '%s' is marked switch"),
				  n->name);
	}
}

static void
check_other_addresses(struct validation *v)
{
	const struct network *net;
	const struct vm *vm;
	struct addr a;
	int line = model_line(v->m, SECTION_CLUSTER, "", "address");

	vec_each(net, &v->m->networks)
		/* A machine of the file may well be the router. */
		if (net->gateway[0] && strcmp(net->gateway, v->m->cluster.address) == 0)
			notes_add(&v->notes, line, _("Give one of them another address."),
				  _("the cluster has the same address as the gateway of '%s'"),
				  net->name);
	if (addr_parse(v->m->cluster.address, &a)) {
		net = network_of(v, &a);
		if ((!net || net->use != NET_ENTERPRISE) && !v->m->cluster.adopted)
			notes_add(&v->notes, line,
				  _("Clients connect to this address: choose a free one on the LAN."),
				  _("%s is not on the LAN (a network with use = enterprise)"),
				  v->m->cluster.address);
		own_address(v, v->m->cluster.address, line, "%s", _("the cluster"));
	}
	vec_each(vm, &v->m->vms) {
		line = model_line(v->m, SECTION_VM, vm->name, "address");
		if (!addr_parse(vm->address, &a))
			continue;
		net = network_of(v, &a);
		if (!strcmp(vm->connected, "no"))
			notes_add(&v->notes, line, _("Remove the address, or set connected = yes."),
				  _("VM '%s' is disconnected, so it cannot answer at %s"), vm->name,
				  vm->address);
		/* on another bridge it may be in a network that no node has an address in */
		if ((!net || net->use != NET_ENTERPRISE) && !vm->cards[0] && !vm->vlan[0] &&
		    !vm->domain[0] && !v->m->cluster.adopted)
			notes_add(&v->notes, line,
				  _("Give the VM an address on the LAN, or set its vlan or cards."),
				  _("%s is not on the LAN (a network with use = enterprise)"),
				  vm->address);
		own_address(v, vm->address, line, "vm '%s'", vm->name);
	}
}

/* ---- machines ------------------------------------------------------------------------- */

static void
check_node_name(struct validation *v, const struct node *n)
{
	if (strlen(n->name) > NETBIOS_MAX && (is_hyperv(v) || v->m->domain.name[0]))
		notes_add(&v->notes, n->line, _("Choose a shorter name."),
			  _("'%s' is longer than the %d characters of a computer name"), n->name,
			  NETBIOS_MAX);
	if (strcasecmp(n->name, v->m->cluster.name) == 0)
		notes_add(&v->notes, n->line, _("Choose another name for one of them."),
			  _("machine '%s' has the same name as the cluster"), n->name);
}

static void
check_reachable(struct validation *v, const struct node *n)
{
	char address[ADDR_SIZE];
	const struct node *jump = n;

	model_node_address(n, address);
	if (!address[0] && !n->ssh.host[0])
		notes_add(&v->notes, n->line, _("Give it a NIC with an address, or set ssh.host."),
			  _("machine '%s' has no address"), n->name);
	for (size_t hops = 0; jump && jump->ssh.jump[0]; hops++) {
		jump = model_node(v->m, jump->ssh.jump);
		if (hops < v->m->nodes.n)
			continue;
		notes_add(&v->notes, model_line(v->m, SECTION_NODE, n->name, "ssh.jump"),
			  _("One machine in the chain must be reachable directly."),
			  _("the jump hosts of '%s' form a loop"), n->name);
		return;
	}
}

static void
check_nodes(struct validation *v)
{
	const struct node *n, *other, *leaving = NULL;
	size_t hypervisors = 0;
	char iqn[IQN_SIZE], other_iqn[IQN_SIZE];

	vec_each(n, &v->m->nodes) {
		hypervisors += (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
		if ((n->roles & ROLE_HYPERVISOR) && n->state != PRESENT)
			leaving = n;
		check_node_name(v, n);
		check_nics(v, n);
		check_reachable(v, n);
		model_node_iqn(v->m, n, iqn);
		for (other = v->m->nodes.at; iqn[0] && other < n; other++) {
			model_node_iqn(v->m, other, other_iqn);
			/* twins by name have been told already */
			if (strcmp(iqn, other_iqn) == 0 && strcasecmp(n->name, other->name) != 0)
				notes_add(&v->notes, model_line(v->m, SECTION_NODE, n->name, "iqn"),
					  _("Give each initiator its own IQN."),
					  _("'%s' has the same IQN as '%s'%s"), n->name,
					  other->name,
					  model_cite(v->m, SECTION_NODE, other->name, "iqn").text);
		}
	}
	if (v->m->nodes.n > NODES_MAX)
		notes_add(&v->notes, v->m->nodes.at[NODES_MAX].line, _("Split the cluster."),
			  _("more than %d machines"), NODES_MAX);
	if (hypervisors < 2 && leaving)
		notes_add(&v->notes, model_line(v->m, SECTION_NODE, leaving->name, "state"),
			  _("Add its replacement first. To remove the whole cluster, use 'bascule teardown'."),
			  _("machine '%s' is being removed, but at least two hypervisors must remain"),
			  leaving->name);
	else if (hypervisors == 0)
		notes_add(&v->notes, 0,
			  _("Write roles = hypervisor in at least two [node] sections."),
			  _("no machine has the role hypervisor"));
	else if (hypervisors == 1)
		notes_add(&v->notes, 0,
			  _("Write roles = hypervisor in at least two [node] sections. If a node "
			    "has died, keep its section and use 'bascule apply --replace=NODE'."),
			  _("only one machine has the role hypervisor; a cluster needs at least two"));
}

/* ---- storage and virtual machines ----------------------------------------------------- */

static void
check_target(struct validation *v, const struct target *t)
{
	const struct node *n = model_node(v->m, t->node);

	if (!t->node[0] && t->kind != TARGET_NAS && t->kind != TARGET_ATTACHED)
		notes_add(&v->notes, model_line(v->m, SECTION_TARGET, t->name, "node"),
			  _("Write node = NAME, or kind = nas if you set it up by hand."),
			  _("target '%s' has no storage server"), t->name);
	/* No role at all is a mistake of its own. */
	if (n && n->roles && !(n->roles & ROLE_STORAGE))
		notes_add(&v->notes, model_line(v->m, SECTION_TARGET, t->name, "node"),
			  _("Add storage to its roles."),
			  _("machine '%s' does not have the role storage"), n->name);
	if (n && n->state == LEAVING && t->state == PRESENT)
		notes_add(&v->notes, model_line(v->m, SECTION_TARGET, t->name, "node"),
			  _("Write state = leaving in the target's section too, or serve it from "
			    "another machine."),
			  _("machine '%s' is being removed, but still serves target '%s'"),
			  n->name, t->name);
}

/* True if the two conflict. */
static bool
check_lun_pair(struct validation *v, const struct lun *l, const struct lun *other)
{
	bool number = l->number == other->number && l->target[0] && !*l->wwid && !*other->wwid &&
		      !lun_is_attached(v->m, l) && strcmp(l->target, other->target) == 0;
	bool letter = l->letter[0] && strcmp(l->letter, other->letter) == 0;
	bool serial = l->serial[0] && strcmp(l->serial, other->serial) == 0;

	if (number)
		notes_add(&v->notes, model_line(v->m, SECTION_LUN, l->name, "number"),
			  _("Give each LUN of a target its own number."),
			  _("LUN '%s' has the same number as '%s'%s"), l->name, other->name,
			  model_cite(v->m, SECTION_LUN, other->name, "number").text);
	if (letter)
		notes_add(&v->notes, model_line(v->m, SECTION_LUN, l->name, "letter"),
			  _("Give each LUN its own drive letter."),
			  _("LUN '%s' has the same drive letter as '%s'%s"), l->name,
			  other->name,
			  model_cite(v->m, SECTION_LUN, other->name, "letter").text);
	if (serial)
		notes_add(&v->notes, model_line(v->m, SECTION_LUN, l->name, "serial"),
			  _("Serial numbers must be unique. Remove the line to have one generated."),
			  _("LUN '%s' has the same serial number as '%s'%s"), l->name,
			  other->name,
			  model_cite(v->m, SECTION_LUN, other->name, "serial").text);
	return number || letter || serial;
}

static void
check_luns(struct validation *v)
{
	const struct lun *l, *other;

	vec_each(l, &v->m->luns) {
		for (other = v->m->luns.at; other < l; other++)
			if (check_lun_pair(v, l, other))
				break;
		if (is_hyperv(v) && !l->letter[0] && !l->csv && !v->m->cluster.adopted)
			notes_add(&v->notes, l->line,
				  _("Add a line such as letter = V, or csv = yes for a Cluster Shared Volume."),
				  _("LUN '%s' has no drive letter"), l->name);
	}
}

static void
check_vms(struct validation *v)
{
	const struct vm *vm;

	vec_each(vm, &v->m->vms) {
		const struct lun *l = model_lun(v->m, vm->lun);
		int line = model_line(v->m, SECTION_VM, vm->name, "lun");

		if (l && l->use != LUN_VM)
			notes_add(&v->notes, line, _("Choose a LUN with use = vm."),
				  _("LUN '%s' is not for VMs"), l->name);
		if (l && model_lun_leaves(v->m, l) && vm->state == PRESENT)
			notes_add(&v->notes, line,
				  _("Move the VM to another LUN first."),
				  _("LUN '%s' is being removed, but VM '%s' is still stored on it"),
				  l->name,
				  vm->name);
	}
}

static void
check_quorum(struct validation *v, const char *key, const char *name)
{
	const struct quorum *q = &v->m->quorum;
	const struct lun *l = model_lun(v->m, name);
	int line = model_line(v->m, SECTION_QUORUM, "", key);

	if (name == q->lun && !name[0] && !q->share[0] && !v->m->cluster.adopted)
		notes_add(&v->notes, line, _("Write lun = NAME in the section [quorum]."),
			  _("no quorum LUN is set"));
	if (!l)
		return;
	if ((name != q->lun && !strcmp(name, q->lun)) || (name == q->lun3 && !strcmp(name, q->lun2)))
		notes_add(&v->notes, line, _("Use a different LUN for each SBD device."),
			  _("LUN '%s' is named twice"), name);
	if (l->use != LUN_QUORUM)
		notes_add(&v->notes, line,
			  _("Name a small LUN that is only for the quorum (use = quorum)."),
			  _("LUN '%s' is not a quorum LUN"), l->name);
	if (model_lun_leaves(v->m, l))
		notes_add(&v->notes, line, _("Name the LUN that replaces it."),
			  _("LUN '%s' is being removed and cannot be the quorum LUN"), l->name);
	if (is_hyperv(v) && l->size < WITNESS_MIN && !v->m->cluster.adopted)
		notes_add(&v->notes, model_line(v->m, SECTION_LUN, l->name, "size"),
			  _("Write size = 1 GiB."), _("a disk witness needs at least 512 MiB"));
}

/* The third vote decides between equal halves, and none of the two may have it. */
static void
check_vote(struct validation *v)
{
	const struct node *n = model_node(v->m, v->m->quorum.vote), *other;
	int line = model_line(v->m, SECTION_QUORUM, "", "vote");
	size_t hypervisors = 0;

	if (!n)
		return;
	vec_each(other, &v->m->nodes)
		hypervisors += (other->roles & ROLE_HYPERVISOR) && other->state == PRESENT;
	if (is_hyperv(v))
		notes_add(&v->notes, line, _("Remove the line: on Hyper-V the disk witness votes."),
			  _("a quorum device is for Linux only"));
	else if (n->roles & ROLE_HYPERVISOR)
		notes_add(&v->notes, line, _("Name a machine that is not a cluster node."),
			  _("hypervisor '%s' already has a vote"), n->name);
	else if (n->state == LEAVING)
		notes_add(&v->notes, line, _("Name another machine, or remove the line."),
			  _("machine '%s' is being removed and cannot be the quorum device"),
			  n->name);
	else if (hypervisors > 1 && hypervisors % 2)
		notes_add(&v->notes, line,
			  _("Remove the line: an odd number of nodes needs no extra vote."),
			  _("a quorum device is for an even number of hypervisors, not for %zu"),
			  hypervisors);
}

/* The machines that stay need their domain. */
static void
check_last_dc(struct validation *v)
{
	const struct node *n, *leaver = NULL;

	vec_each(n, &v->m->nodes) {
		if (!(n->roles & ROLE_DC))
			continue;
		if (n->state == PRESENT)
			return;
		leaver = n;
	}
	if (leaver && v->m->domain.name[0])
		notes_add(&v->notes, model_line(v->m, SECTION_NODE, leaver->name, "state"),
			  _("Give another machine the role dc and apply that first."),
			  _("machine '%s' is being removed, but it is the last domain controller"),
			  leaver->name);
}

static void
check_once(struct validation *v)
{
	const struct cluster *c = &v->m->cluster;
	const struct domain *d = &v->m->domain;

	if (c->msgwait_s < 2 * c->watchdog_s && !c->adopted)
		notes_add(&v->notes, model_line(v->m, SECTION_CLUSTER, "", "msgwait"),
			  _("Increase msgwait: a fenced node needs this time to reset."),
			  _("msgwait (%u s) is less than twice the watchdog timeout (%u s)"),
			  c->msgwait_s, c->watchdog_s);
	if (d->name[0] && !d->netbios[0] && strcspn(d->name, ".") > NETBIOS_MAX)
		notes_add(&v->notes, model_line(v->m, SECTION_DOMAIN, "", "name"),
			  _("Choose a shorter name with netbios = NAME."),
			  _("the first part of '%s' is too long for a NetBIOS name"), d->name);
	if (d->production[0] && strcasecmp(d->production, d->name) == 0)
		notes_add(&v->notes, model_line(v->m, SECTION_DOMAIN, "", "production"),
			  _("Remove the line if there is only one domain."),
			  _("the production domain is the same as the cluster's domain"));
}

int
model_validate(const struct model *m, note_fn note, void *ctx)
{
	struct validation v = { .m = m, .notes = { .fn = note, .ctx = ctx } };
	const struct target *t;

	check_once(&v);
	domain_validate(m, &v.notes);
	check_references(&v);
	for (int s = SECTION_NETWORK; s < SECTION__COUNT; s++)
		check_same_names(&v, (enum section)s);
	check_networks(&v);
	check_nodes(&v);
	check_other_addresses(&v);
	targets_check(m, &v.notes);
	vec_each(t, &m->targets)
		check_target(&v, t);
	check_luns(&v);
	check_vms(&v);
	check_last_dc(&v);
	check_quorum(&v, "lun", m->quorum.lun);
	check_quorum(&v, "lun2", m->quorum.lun2);
	check_quorum(&v, "lun3", m->quorum.lun3);
	check_vote(&v);
	backup_check(m, &v.notes);
	folders_check(m, &v.notes);
	hyperv_check(m, &v.notes);
	hardware_check(m, &v.notes);
	names_check(m, &v.notes);
	fences_check(m, &v.notes);
	netdevs_check(m, &v.notes);
	wishes_check(m, &v.notes);
	vec_free(&v.owned);
	v.notes.n += (size_t)model_check_sense(m, note, ctx);
	/* A NIC that seems to be missing may only follow from one of the errors above. */
	if (!v.notes.n)
		networks_check(m, &v.notes);
	return (int)v.notes.n;
}
