/* Parameters that are tables: one line for each object, tabs between the columns, "-" for nothing.
 * Scripts read the columns by position, so a new column goes last. */
#include "engine/plan/paramtable.h"

#include <inttypes.h>
#include <string.h>

#include "engine/model/agent.h"
#include "engine/model/fence.h"
#include "engine/model/names.h"
#include "engine/model/stops.h"
#include "engine/model/upload.h"
#include "engine/model/vmsection.h"
#include "engine/model/wish.h"
#include "engine/model/address.h"
#include "engine/model/target.h"
#include "engine/plan/paramhyperv.h"
#include "engine/plan/paramnetwork.h"

static void
cell(struct str *out, const char *text)
{
	if (out->len && out->s[out->len - 1] != '\n')
		str_addc(out, '\t');
	str_add(out, text[0] ? text : "-");
}

static void
cell_number(struct str *out, uint64_t n)
{
	str_addf(out, "\t%" PRIu64, n);
}

/* A setting as the cluster file would have it; lists with commas, so that it is one word. */
static void
cell_field(struct str *out, enum section s, const char *key, const void *object)
{
	CLEAN_STR text = STR_INIT(4096);

	field_get(field_in(s, key), object, &text);
	for (size_t i = 0; i < text.len; i++)
		if (text.s[i] == ' ' && strcmp(key, "roles") == 0)
			text.s[i] = ',';
	cell(out, str_text(&text));
}

static void
list_nodes(const struct scope *sc, struct str *out)
{
	char text[HOST_SIZE];
	const struct node *n;

	vec_each(n, &sc->m->nodes) {
		cell(out, n->name);
		cell_field(out, SECTION_NODE, "roles", n);
		model_node_fqdn(sc->m, n, text);
		cell(out, text);
		model_node_iqn(sc->m, n, text);
		cell(out, text);
		model_node_address(n, text);
		cell(out, text);
		cell_field(out, SECTION_NODE, "state", n);
		str_addc(out, '\n');
	}
}

static void
cell_network_use(struct str *out, const struct model *m, const char *name)
{
	const struct network *net = model_network(m, name);

	if (net)
		cell_field(out, SECTION_NETWORK, "use", net);
	else
		cell(out, "");
}

static const char *
nic_role_word(const struct nic *nic)
{
	return nic->role == NIC_MANAGE ? "manage" : nic->role == NIC_SWITCH ? "switch" : "plain";
}

static void
list_addresses(const struct scope *sc, struct str *out)
{
	const struct node *n;

	vec_each(n, &sc->m->nodes) {
		for (size_t i = 0; i < n->nnics; i++) {
			const struct nic *nic = &n->nics[i];

			cell(out, n->name);
			cell(out, nic->network);
			cell_network_use(out, sc->m, nic->network);
			cell(out, nic->name);
			cell(out, nic->address);
			cell(out, nic_role_word(nic));
			str_addc(out, '\n');
		}
	}
}

/* One way out for each network: by the card that is managed, else by the first that is in it. */
const char *
nic_gateway(const struct scope *sc, const struct nic *nic)
{
	const struct network *net = model_network(sc->m, nic->network);
	const struct nic *by = NULL;

	for (size_t i = 0; net && i < sc->node->nnics; i++) {
		const struct nic *other = &sc->node->nics[i];

		if (strcmp(other->network, nic->network) != 0 || !other->address[0])
			continue;
		if (!by || (other->role == NIC_MANAGE && by->role != NIC_MANAGE))
			by = other;
	}
	return by == nic ? net->gateway : "";
}

static void
list_nics(const struct scope *sc, struct str *out)
{
	for (size_t i = 0; i < sc->node->nnics; i++) {
		const struct nic *nic = &sc->node->nics[i];

		cell(out, nic->name);
		cell(out, nic->network);
		cell_network_use(out, sc->m, nic->network);
		cell(out, nic->address);
		cell(out, nic_role_word(nic));
		cell(out, nic_gateway(sc, nic));
		str_addc(out, '\n');
	}
}

static void
list_networks(const struct scope *sc, struct str *out)
{
	const struct network *net;

	vec_each(net, &sc->m->networks) {
		cell(out, net->name);
		cell_field(out, SECTION_NETWORK, "use", net);
		cell(out, net->subnet);
		str_addc(out, '\n');
	}
}

static void
list_luns(const struct scope *sc, struct str *out)
{
	const struct lun *l;

	vec_each(l, &sc->m->luns) {
		cell(out, l->name);
		cell(out, l->target);
		cell_number(out, l->number);
		cell_field(out, SECTION_LUN, "use", l);
		cell_number(out, l->size);
		cell(out, l->letter);
		cell(out, lun_label(l));
		if (l->state == PRESENT && model_lun_leaves(sc->m, l))
			cell(out, "leaving");
		else
			cell_field(out, SECTION_LUN, "state", l);
		str_addc(out, '\n');
	}
}

static void
list_portals(const struct scope *sc, struct str *out)
{
	const struct target *t;

	vec_each(t, &sc->m->targets) {
		if (strcmp(t->node, sc->node->name) != 0 || t->state != PRESENT)
			continue;
		struct portals all = target_portals(t);

		cell(out, t->name);
		cell_number(out, t->port);
		cell(out, t->portal);
		cell(out, all.n > 1 ? all.at[1].address : "");
		for (size_t i = 2; i < all.n; i++)
			str_addf(out, " %s", all.at[i].address);
		cell(out, t->probe_via);
		cell(out, t->chap_user);
		str_addc(out, '\n');
	}
}

static void
list_targets(const struct scope *sc, struct str *out)
{
	const struct target *t;

	vec_each(t, &sc->m->targets) {
		cell(out, t->name);
		cell(out, t->iqn);
		cell(out, t->portal);
		cell_number(out, t->port);
		cell(out, t->node);
		cell_field(out, SECTION_TARGET, "kind", t);
		str_addc(out, '\n');
	}
}

static void
list_chap_targets(const struct scope *sc, struct str *out)
{
	const struct target *t;

	vec_each(t, &sc->m->targets)
		if (*t->chap_user && t->state == PRESENT)
			str_addf(out, "%s\n", t->name);
}

static void
list_saved(const struct scope *sc, struct str *out)
{
	const struct vm *vm;

	vec_each(vm, &sc->m->vms) {
		if (!vm_is_saved(vm) || model_lun(sc->m, vm->lun) != sc->lun)
			continue;
		cell(out, vm->name);
		cell_number(out, vm->memory);
		str_addc(out, '\n');
	}
}

static void
list_vms(const struct scope *sc, struct str *out)
{
	const struct vm *vm;

	vec_each(vm, &sc->m->vms) {
		cell(out, vm->name);
		cell_number(out, vm->memory);
		cell(out, vm->lun);
		cell(out, vm->address);
		cell_field(out, SECTION_VM, "state", vm);
		str_addc(out, '\n');
	}
}

static void
list_stops(const struct scope *sc, struct str *out)
{
	const struct vm *vm;

	vec_each(vm, &sc->m->vms)
		str_addf(out, "%s\t%u\n", vm->name, vm_shutdown_seconds(sc->m, vm));
}

static void
list_starts(const struct scope *sc, struct str *out)
{
	const struct vm *vm;
	char id[PATH_SIZE];

	vec_each(vm, &sc->m->vms) {
		names_vm_resource(vm, id);
		cell(out, sc->m->cluster.platform == PLATFORM_LINUX ? id : vm->name);
		cell_number(out, vm->priority);
		cell(out, vm->address);
		cell_number(out, vm->watch_port);
		str_addc(out, '\n');
	}
}

static void
row(struct str *out, const char *first, const char *second)
{
	cell(out, first);
	cell(out, second);
	str_addc(out, '\n');
}

static void
list_paths(const struct scope *sc, struct str *out)
{
	struct node_paths paths;
	const struct target *t;

	vec_each(t, &sc->m->targets) {
		target_paths(sc->m, t, sc->node, &paths);
		for (const struct node_path *p = paths.at; p < paths.at + paths.n; p++) {
			char source[ADDR_SIZE] = "";

			if (p->bound)
				addr_bare(source, sizeof source, p->nic->address);
			cell(out, t->name);
			cell(out, p->portal.iqn);
			cell(out, p->portal.address);
			cell_number(out, t->port);
			row(out, p->nic ? p->nic->name : "", source);
		}
	}
}

static void
list_attached(const struct scope *sc, struct str *out)
{
	const struct lun *l;

	vec_each(l, &sc->m->luns)
		if (*l->wwid)
			row(out, l->name, l->wwid);
}

static void
list_caches(const struct scope *sc, struct str *out)
{
	const struct lun *l;

	vec_each(l, &sc->m->luns) {
		const struct target *t = model_target(sc->m, l->target);

		if (t && (t->kind == TARGET_NAS || t->kind == TARGET_ATTACHED))
			row(out, l->name, t->cache);
	}
}

static void
list_images(const struct scope *sc, struct str *out)
{
	const struct vm *vm;
	uint64_t bytes;

	vec_each(vm, &sc->m->vms) {
		if (vm->state != PRESENT)
			continue;
		if (*vm->image)
			row(out, vm->name, vm->image);
		for (size_t i = 0; i < vm->disks.n; i++)
			if (!size_parse(vm->disks.at[i].text, &bytes))
				row(out, vm->name, vm->disks.at[i].text);
	}
}

static void
list_fences(const struct scope *sc, struct str *out)
{
	const struct fence *f;

	vec_each(f, &sc->m->fences) {
		CLEAN_STR plugs = STR_INIT(2 * PATH_SIZE);

		fence_plugs(sc->m, f, &plugs);
		if (plugs.len)
			str_addf(out, "%s\t%s\t%" PRIu32 "\t%s\n", f->name, f->agent, f->delay_s,
				 str_text(&plugs));
	}
}

static void
list_fence_params(const struct scope *sc, struct str *out)
{
	const struct fence *f;

	vec_each(f, &sc->m->fences)
		for (size_t i = 0; i < f->params.n; i++) {
			cell(out, f->name);
			row(out, f->params.at[i].name, f->params.at[i].text);
		}
}

static void
list_agents(const struct scope *sc, struct str *out)
{
	const struct fence *f;

	vec_each(f, &sc->m->fences) {
		const struct fence *first = sc->m->fences.at;

		while (strcmp(first->agent, f->agent) != 0)
			first++;
		if (first != f)
			continue;
		struct agent *a = agent_load(f->agent);

		row(out, f->agent, a && *a->stamp ? a->stamp : "-");
		agent_free(a);
	}
}

static void
list_links(const struct scope *sc, struct str *out)
{
	for (size_t i = 0; i < sc->node->links.n; i++)
		row(out, sc->node->links.at[i].name, sc->node->links.at[i].text);
}

static void
list_uploads(const struct scope *sc, struct str *out)
{
	const char *source;

	for (size_t i = 0; (source = upload_source(sc->vm, i)); i++) {
		if (!upload_is_named(source))
			continue;
		str_addf(out, "%s%s\t", out->len ? "\n" : "", source + strlen(UPLOAD_PREFIX));
		upload_folder_add(out, sc->m, sc->vm, source);
		str_addc(out, '\t');
		upload_path_add(out, sc->m, sc->vm, source);
	}
}

static void
list_disks(const struct scope *sc, struct str *out)
{
	for (size_t i = 0; i < sc->vm->disks.n; i++) {
		const struct item *disk = &sc->vm->disks.at[i];
		CLEAN_STR path = STR_INIT(2 * PATH_SIZE);
		uint64_t bytes;

		upload_path_add(&path, sc->m, sc->vm, disk->text);
		if (size_parse(disk->text, &bytes))
			str_addf(out, "%s\t%" PRIu64 "\n", disk->name, bytes);
		else
			row(out, disk->name, str_text(&path));
	}
}

static void
list_resources(const struct scope *sc, struct str *out)
{
	const struct vm *vm;

	vec_each(vm, &sc->m->vms)
		if (*vm->resource)
			row(out, vm->name, vm->resource);
}

static void
list_wishes(const struct scope *sc, struct str *out)
{
	wishes_table_add(out, sc->m);
}

struct section_rows {
	struct str *out;
	const char *vm;
};

static void
setting_row_add(void *ctx, const char *key, const char *text)
{
	const struct section_rows *rows = ctx;

	str_addf(rows->out, "%s\t%s\t%s\n", rows->vm, key, text);
}

static void
list_vm_settings(const struct scope *sc, struct str *out)
{
	const struct vm *vm;

	vec_each(vm, &sc->m->vms) {
		struct section_rows rows = { out, vm->name };

		if (vm->state == PRESENT && *sc->m->backup.repository)
			vmsection_each(vm, setting_row_add, &rows);
	}
}

static void
setting_line_add(void *out, const char *key, const char *text)
{
	str_addf(out, "%s=%s\n", key, text);
}

static void
list_vm_section(const struct scope *sc, struct str *out)
{
	vmsection_each(sc->vm, setting_line_add, out);
}

const struct param param_tables[] = {
	{ "nodes", SECTION_CLUSTER, list_nodes,
	  "All nodes. Roles are separated by commas.",
	  "name roles fqdn iqn address state" },
	{ "addresses", SECTION_CLUSTER, list_addresses,
	  "The network interfaces of all nodes. An address has its prefix; role is manage, "
	  "switch or plain.",
	  "node network use nic address role" },
	{ "nics", SECTION_NODE, list_nics,
	  "This node's network interfaces. One interface of each network has its gateway.",
	  "nic network use address role gateway" },
	{ "networks", SECTION_CLUSTER, list_networks,
	  "All networks.",
	  "name use subnet" },
	{ "luns", SECTION_CLUSTER, list_luns,
	  "All LUNs.",
	  "name target number use size letter label state" },
	{ "targets", SECTION_CLUSTER, list_targets,
	  "All targets, with their first IQN and portal.",
	  "name iqn portal port node kind" },
	{ "targets.chap", SECTION_CLUSTER, list_chap_targets,
	  "The targets that have a CHAP user.",
	  "name" },
	{ "luns.attached", SECTION_CLUSTER, list_attached,
	  "The LUNs of attached targets.",
	  "name wwid" },
	{ "luns.caches", SECTION_CLUSTER, list_caches,
	  "The LUNs of a NAS or an array, with the key cache of their target.",
	  "name cache" },
	{ "node.paths", SECTION_NODE, list_paths,
	  "This node's iSCSI paths. A routed one has no NIC. The source is the NIC's address if "
	  "the session must be bound to it.",
	  "target iqn portal port nic source" },
	{ "node.portals", SECTION_NODE, list_portals,
	  "The iSCSI targets that this node serves. portal2 has all further portals.",
	  "name port portal portal2 probe_via chap_user" },
	{ "vms", SECTION_CLUSTER, list_vms,
	  "All virtual machines.",
	  "name memory lun address state" },
	{ "vms.settings", SECTION_CLUSTER, list_vm_settings,
	  "The sections of the VMs that stay. Each begins with its name, and values are as in the "
	  "cluster file. Empty without [backup].",
	  "vm key value" },
	{ "vms.starts", SECTION_CLUSTER, list_starts,
	  "The start priority of each VM, and where it answers. The port 0 stands for ping.",
	  "id priority address port" },
	{ "vms.stops", SECTION_CLUSTER, list_stops,
	  "The time that each VM's guest gets to shut down.",
	  "name seconds" },
	{ "images", SECTION_CLUSTER, list_images,
	  "The disk images from which VMs are copied.",
	  "vm path" },
	{ "lun.saved", SECTION_LUN, list_saved,
	  "The VMs that save their memory to this LUN when they stop.",
	  "name memory" },
	{ "fences", SECTION_CLUSTER, list_fences,
	  "The fence devices that stay. Plugs are words NODE:PLUG, with \\040 for a space.",
	  "name agent delay plugs" },
	{ "fence.params", SECTION_CLUSTER, list_fence_params,
	  "The parameters of all fence devices.",
	  "device name value" },
	{ "agents", SECTION_CLUSTER, list_agents,
	  "The fence agents. The stamp is the size and time of the agent's file when the admin "
	  "host got its metadata, or -.",
	  "agent stamp" },
	{ "wishes", SECTION_CLUSTER, list_wishes,
	  "Placement wishes. The kind is prefer (other is a node), apart or together (a resource).",
	  "resource kind other score" },
	{ "resources", SECTION_CLUSTER, list_resources,
	  "The Pacemaker resources of an adopted cluster's VMs.",
	  "vm resource" },
	{ "node.links", SECTION_NODE, list_links,
	  "This node's bonds and VLANs.",
	  "name definition" },
	{ "node.cards", SECTION_NODE, paramhyperv_cards,
	  "Hyper-V: the addresses that need no virtual switch. The management address of a team "
	  "begins on its first NIC.",
	  "nic address gateway" },
	{ "node.ports", SECTION_NODE, paramhyperv_ports,
	  "Hyper-V: the NICs of this node's bonds and bridges, which are virtual switches.",
	  "switch nic" },
	{ "node.adapters", SECTION_NODE, paramhyperv_adapters,
	  "Hyper-V: this node's host adapters. VLAN 0 is untagged.",
	  "name switch vlan address gateway" },
	{ "node.bridges", SECTION_NODE, paramnetwork_bridges,
	  "Linux: this hypervisor's bridges for guests, and its address on each.",
	  "name address" },
	{ "node.mtus", SECTION_NODE, paramnetwork_mtus,
	  "The interfaces that get an MTU. Those that only carry others have no network.",
	  "nic mtu network" },
	{ "cluster.migration", SECTION_CLUSTER, paramnetwork_migration,
	  "The networks that live migration prefers.",
	  "name subnet" },
	{ "vm.nics", SECTION_VM, paramhyperv_vm_nics,
	  "Hyper-V: this VM's NICs, numbered from 0. The MAC address is for a new VM.",
	  "number switch vlan mac" },
	{ "vm.section", SECTION_VM, list_vm_section,
	  "This VM's section, as KEY=VALUE for each key that has a value.",
	  "setting" },
	{ "vm.uploads", SECTION_VM, list_uploads,
	  "This VM's sources on the admin host, and where a node gets them.",
	  "local folder path" },
	{ "vm.disks", SECTION_VM, list_disks,
	  "This VM's additional disks. The source is a size or the path of an image.",
	  "name source" },
	{ 0 },
};
