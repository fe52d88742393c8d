/* What a step's `uses` stand for: settings, and what is derived from them. */
#include "engine/plan/param.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "base/nls.h"
#include "engine/model/backup.h"
#include "engine/model/domain.h"
#include "engine/model/fence.h"
#include "engine/model/field.h"
#include "engine/model/hardware.h"
#include "engine/model/hyperv.h"
#include "engine/model/networks.h"
#include "engine/model/source.h"
#include "engine/model/stops.h"
#include "engine/model/target.h"
#include "engine/model/timers.h"
#include "engine/model/upload.h"
#include "engine/model/wish.h"
#include "engine/plan/demoguest.h"
#include "engine/plan/paramhyperv.h"
#include "engine/plan/paramtable.h"

/* ---- derived from several settings ---------------------------------------------------- */

static void
derive_fqdn(const struct scope *sc, struct str *out)
{
	char text[HOST_SIZE];

	model_node_fqdn(sc->m, sc->node, text);
	str_add(out, text);
}

static void
derive_node_iqn(const struct scope *sc, struct str *out)
{
	char text[IQN_SIZE];

	model_node_iqn(sc->m, sc->node, text);
	str_add(out, text);
}

static void
derive_node_address(const struct scope *sc, struct str *out)
{
	char text[ADDR_SIZE];

	model_node_address(sc->node, text);
	str_add(out, text);
}

static void
derive_roles(const struct scope *sc, struct str *out)
{
	CLEAN_STR text = STR_INIT(256);

	field_get(field_in(SECTION_NODE, "roles"), sc->node, &text);
	for (const char *c = str_text(&text); *c; c++)
		str_addc(out, *c == ' ' ? ',' : *c);
	if (!text.len)
		str_addc(out, '-');
}

static const struct node *
first_dc(const struct model *m)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		if ((n->roles & ROLE_DC) && n->state == PRESENT)
			return n;
	return NULL;
}

static void
derive_domain_dc(const struct scope *sc, struct str *out)
{
	const struct node *dc = first_dc(sc->m);

	str_add(out, dc ? dc->name : "");
}

static void
derive_domain_mode(const struct scope *sc, struct str *out)
{
	str_add(out, domain_modes[domain_mode(sc->m)]);
}

/* Which of the domain controllers the node is: the first one makes the domain. */
static void
derive_node_dc(const struct scope *sc, struct str *out)
{
	if (sc->node->roles & ROLE_DC)
		str_add(out, sc->node == first_dc(sc->m) ? "first" : "other");
	else
		str_add(out, "none");
}

static void
derive_node_hypervisor(const struct scope *sc, struct str *out)
{
	str_add(out, sc->node->roles & ROLE_HYPERVISOR ? "yes" : "no");
}

/* What the node has to do with the third vote: it gives it, or its votes count beside it. */
static void
derive_node_vote(const struct scope *sc, struct str *out)
{
	const struct node *giver = model_node(sc->m, sc->m->quorum.vote);

	if (!giver || sc->m->cluster.platform != PLATFORM_LINUX)
		str_add(out, "none");
	else if (sc->node == giver)
		str_add(out, "gives");
	else
		str_add(out, sc->node->roles & ROLE_HYPERVISOR ? "has" : "none");
}

static void
derive_serial(const struct scope *sc, struct str *out)
{
	char text[NAME_SIZE];

	model_lun_serial(sc->m, sc->lun, text);
	str_add(out, text);
}

static void
derive_console_iqn(const struct scope *sc, struct str *out)
{
	char text[IQN_SIZE];

	model_console_iqn(sc->target, text);
	str_add(out, text);
}

static void
derive_first_iqn(const struct scope *sc, struct str *out)
{
	str_add(out, sc->target->iqn);
}

static void
derive_first_portal(const struct scope *sc, struct str *out)
{
	str_add(out, sc->target->portal);
}

static void
derive_portals(const struct scope *sc, struct str *out)
{
	struct portals all = target_portals(sc->target);

	for (size_t i = 0; i < all.n; i++)
		str_addf(out, "%s%s", i ? " " : "", all.at[i].address);
}

static void
derive_multipath(const struct scope *sc, struct str *out)
{
	str_add(out, target_is_multipath(sc->m, sc->target) ? "yes" : "no");
}

static void
derive_attached_only(const struct scope *sc, struct str *out)
{
	str_add(out, sc->m->targets.n && !*targets_first_iqn(sc->m) ? "yes" : "no");
}

static void
derive_given_wwid(const struct scope *sc, struct str *out)
{
	str_add(out, sc->lun->wwid);
}

static void
derive_label(const struct scope *sc, struct str *out)
{
	str_add(out, lun_label(sc->lun));
}

static void
derive_letter(const struct scope *sc, struct str *out)
{
	str_add(out, (char[]){ hyperv_lun_letter(sc->m, sc->lun), '\0' });
}

static void
derive_node_share(const struct scope *sc, struct str *out)
{
	str_add(out, sc->node == hyperv_share_node(sc->m) ? "yes" : "no");
}

static void
derive_witness(const struct scope *sc, struct str *out)
{
	str_add(out, *sc->m->quorum.share ? "share" : "disk");
}

static void
derive_lun_size(const struct scope *sc, struct str *out)
{
	str_addf(out, "%" PRIu64, sc->lun->size);
}

static void
derive_vm_memory(const struct scope *sc, struct str *out)
{
	str_addf(out, "%" PRIu64, sc->vm->memory);
}

static void
derive_vm_disk(const struct scope *sc, struct str *out)
{
	str_addf(out, "%" PRIu64, sc->vm->disk);
}

static void
derive_netbios(const struct scope *sc, struct str *out)
{
	const struct domain *d = &sc->m->domain;

	if (d->netbios[0])
		str_add(out, d->netbios);
	else
		for (const char *s = d->name; *s && *s != '.'; s++)
			str_addc(out, (char)toupper((unsigned char)*s));
}

/* GFS2 needs a journal for each node that mounts, and one that leaves mounts until it has left. */
static void
derive_journals(const struct scope *sc, struct str *out)
{
	size_t n = model_count_role(sc->m, ROLE_HYPERVISOR);

	str_addf(out, "%zu", n < 2 ? 2 : n);
}

static void
derive_origin(const struct scope *sc, struct str *out)
{
	str_add(out, vm_origin(sc->vm));
}

static void
derive_source(const struct scope *sc, struct str *out)
{
	const struct vm *vm = sc->vm;

	if (!vm_is_demo(vm) && strcmp(vm->install, "done") != 0)
		str_addf(out, "%s = %s%s%s%s", vm_origin(vm), vm->image, vm->export, vm->install,
			 vm->domain);
}

static void
derive_stays_off(const struct scope *sc, struct str *out)
{
	str_add(out, sc->vm->stays_off ? "yes" : "");
}

static void
derive_shutdown_seconds(const struct scope *sc, struct str *out)
{
	str_addf(out, "%u", vm_shutdown_seconds(sc->m, sc->vm));
}

static void
derive_disk_iops(const struct scope *sc, struct str *out)
{
	uint64_t bytes;

	if (*sc->vm->disk_limit && size_parse(sc->vm->disk_limit, &bytes))
		str_addf(out, "%llu", (unsigned long long)bytes / 8192);
}

static void
derive_savers(const struct scope *sc, struct str *out)
{
	str_addf(out, "%zu", model_savers(sc->m));
}

/* Also one that is leaving gives the steps something to do. */
static void
derive_fenced(const struct scope *sc, struct str *out)
{
	str_add(out, sc->m->fences.n ? "yes" : "no");
}

static void
derive_levels(const struct scope *sc, struct str *out)
{
	str_add(out, sc->m->fences.n || timers_may_reserve(sc->m) ? "yes" : "no");
}

static void
derive_reserves(const struct scope *sc, struct str *out)
{
	str_add(out, timers_reserve(sc->m) ? "yes" : "no");
}

static void
derive_fallback(const struct scope *sc, struct str *out)
{
	const struct network *net = networks_fallback(sc->m);

	str_add(out, net ? net->subnet : "");
}

static void
derive_wishes(const struct scope *sc, struct str *out)
{
	CLEAN_STR table = STR_INIT(4096);

	wishes_table_add(&table, sc->m);
	str_add(out, table.len ? "yes" : "no");
}

static void
derive_node_fenced(const struct scope *sc, struct str *out)
{
	str_add(out, node_has_fence(sc->m, sc->node) ? "yes" : "no");
}

static void
derive_guests(const struct scope *sc, struct str *out)
{
	const struct vm *vm;
	bool real = false;

	vec_each(vm, &sc->m->vms)
		real |= !vm_is_demo(vm);
	str_add(out, real ? "real" : "demo");
}

static void
derive_demo(const struct scope *sc, struct str *out)
{
	str_add(out, demoguest_is_needed(sc->m) ? "yes" : "no");
}

/* What needs more packages on the hypervisors: words, perhaps several times. */
static void
derive_extras(const struct scope *sc, struct str *out)
{
	const struct target *t;
	const struct fence *f;
	const struct vm *vm;

	str_add(out, domain_mode(sc->m) == DOMAIN_EXISTING ? "member " : "");
	str_add(out, *sc->m->backup.repository ? "backup " : "");
	str_add(out, backup_may_be_incremental(sc->m) ? "incremental " : "");
	str_add(out, backup_has_single_files(sc->m) ? "single-files " : "");
	vec_each(t, &sc->m->targets)
		str_add(out, target_is_multipath(sc->m, t) ? "multipath " : "");
	vec_each(vm, &sc->m->vms)
		hardware_extras_add(out, vm);
	vec_each(f, &sc->m->fences)
		if (f->state == PRESENT)
			str_addf(out, "%s ", f->agent);
}

static void
derive_vm_network(const struct scope *sc, struct str *out)
{
	hardware_network_add(out, sc->m, sc->vm);
}

static void
derive_seed_sum(const struct scope *sc, struct str *out)
{
	source_seed_sum_add(out, sc->m, sc->vm);
}

static void
derive_secret_words(const struct scope *sc, struct str *out)
{
	(void)sc;
	str_add(out, FENCE_SECRET_WORDS);
}

static void
derive_plain_endings(const struct scope *sc, struct str *out)
{
	(void)sc;
	str_add(out, FENCE_PLAIN_ENDINGS);
}

/* A router that is a VM or a node would still answer a node that has lost the LAN. */
static bool
is_own_address(const struct model *m, const char *address)
{
	const struct node *n;
	const struct vm *vm;

	vec_each(vm, &m->vms)
		if (!strcmp(vm->address, address))
			return true;
	vec_each(n, &m->nodes)
		for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++)
			if (str_starts(nic->address, address) &&
			    nic->address[strlen(address)] == '/')
				return true;
	return false;
}

static void
derive_gateway(const struct scope *sc, struct str *out)
{
	const struct node *n;

	vec_each(n, &sc->m->nodes) {
		if ((n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++) {
			const struct network *net = model_network(sc->m, nic->network);

			if (!out->len && net && net->use == NET_ENTERPRISE && *nic->address &&
			    !is_own_address(sc->m, net->gateway))
				str_add(out, net->gateway);
		}
	}
}

/* ---- the parameters ------------------------------------------------------------------- */

const struct param param_derived[] = {
	{ "vm.origin", SECTION_VM, derive_origin,
	  .help = "Where the VM comes from, such as demo or image." },
	{ "vm.source", SECTION_VM, derive_source,
	  .help = "The line of the VM's section that names its source, or nothing." },
	{ "vm.stays_off", SECTION_VM, derive_stays_off,
	  .help = "yes for a new copy of a VM that is not to be started, else empty." },
	{ "vm.shutdown_seconds", SECTION_VM, derive_shutdown_seconds,
	  .help = "Its shutdown_timeout, or the default for its system." },
	{ "vm.disk_iops", SECTION_VM, derive_disk_iops,
	  .help = "Its disk_limit in requests of 8 KiB; empty without that key." },
	{ "cluster.savers", SECTION_CLUSTER, derive_savers,
	  .help = "How many VMs may save their memory at the same time." },
	{ "vm.network", SECTION_VM, derive_vm_network,
	  .help = "The VM's address with its prefix, a space, and its network's gateway." },
	{ "vm.seed_sum", SECTION_VM, derive_seed_sum,
	  .help = "Four digits that change with its user data or key on the admin host." },
	{ "node.fenced", SECTION_NODE, derive_node_fenced,
	  .help = "yes if a fence device switches this node, else no." },
	{ "cluster.extras", SECTION_CLUSTER, derive_extras,
	  .help = "Words for what needs more packages: member, multipath, uefi, tpm, "
		  "cloud-init, backup, incremental, single-files, fence agents." },
	{ "cluster.fenced", SECTION_CLUSTER, derive_fenced,
	  .help = "yes if the cluster file has a fence device, else no." },
	{ "cluster.reserves", SECTION_CLUSTER, derive_reserves,
	  .help = "yes if two Linux hypervisors are to fence by reservation, else no." },
	{ "cluster.levels", SECTION_CLUSTER, derive_levels,
	  .help = "yes with a fence device or with two Linux hypervisors, else no." },
	{ "cluster.fallback", SECTION_CLUSTER, derive_fallback,
	  .help = "The subnet of Corosync's first link if it has a fallback tunnel, else empty." },
	{ "cluster.gateway", SECTION_CLUSTER, derive_gateway,
	  .help = "The gateway of the LAN of the machines that are no hypervisors, unless it is "
		  "a node or a VM." },
	{ "fence.secret_words", SECTION_CLUSTER, derive_secret_words,
	  .help = "A regular expression for the words that mark a parameter as a secret." },
	{ "fence.plain_endings", SECTION_CLUSTER, derive_plain_endings,
	  .help = "One for the endings of parameters that only say where a secret is." },
	{ "cluster.wishes", SECTION_CLUSTER, derive_wishes,
	  .help = "yes if the table wishes has a row, else no." },
	{ "cluster.guests", SECTION_CLUSTER, derive_guests,
	  .help = "demo if every VM is the demo guest, else real." },
	{ "cluster.demo", SECTION_CLUSTER, derive_demo,
	  .help = "yes if a VM on linux is the demo guest, else no." },
	{ "cluster.journals", SECTION_CLUSTER, derive_journals,
	  .help = "The number of GFS2 journals: one for each hypervisor, at least 2." },
	{ "domain.dc", SECTION_CLUSTER, derive_domain_dc,
	  .help = "The name of the first domain controller." },
	{ "domain.mode", SECTION_CLUSTER, derive_domain_mode,
	  .help = "new, existing or none, also if the cluster file does not say." },
	{ "domain.netbios", SECTION_CLUSTER, derive_netbios,
	  .help = "The domain's NetBIOS name." },
	{ "quorum.witness", SECTION_CLUSTER, derive_witness,
	  .help = "share if the witness is a file share, else disk." },
	{ "node.hypervisor", SECTION_NODE, derive_node_hypervisor,
	  .help = "yes if that is one of its roles, else no." },
	{ "node.dc", SECTION_NODE, derive_node_dc,
	  .help = "Which domain controller this node is: first, other or none." },
	{ "node.fqdn", SECTION_NODE, derive_fqdn, .help = "The node's fully qualified name." },
	{ "node.iqn", SECTION_NODE, derive_node_iqn, .help = "The node's iSCSI initiator name." },
	{ "node.address", SECTION_NODE, derive_node_address,
	  .help = "The node's management address." },
	{ "node.roles", SECTION_NODE, derive_roles,
	  .help = "The node's roles, separated by commas." },
	{ "node.share", SECTION_NODE, derive_node_share,
	  .help = "yes if this machine has the file share witness, else no." },
	{ "node.vote", SECTION_NODE, derive_node_vote,
	  .help = "gives on the quorum device's host, has on its clients, else none." },
	{ "target.console_iqn", SECTION_TARGET, derive_console_iqn,
	  .help = "The initiator name that the admin host uses for this target." },
	{ "target.iqn", SECTION_TARGET, derive_first_iqn, .help = "The IQN at the first portal." },
	{ "target.portal", SECTION_TARGET, derive_first_portal, .help = "The first portal." },
	{ "target.portals", SECTION_TARGET, derive_portals,
	  .help = "All portals, separated by spaces." },
	{ "target.multipath", SECTION_TARGET, derive_multipath,
	  .help = "yes if the nodes use multipath for this target, else no." },
	{ "cluster.attached_only", SECTION_CLUSTER, derive_attached_only,
	  .help = "yes if all targets are attached, so that no node needs iSCSI, else no." },
	{ "lun.given_wwid", SECTION_LUN, derive_given_wwid,
	  .help = "The WWID in the cluster file. Empty for an iSCSI LUN." },
	{ "lun.serial", SECTION_LUN, derive_serial, .help = "The LUN's serial number." },
	{ "lun.label", SECTION_LUN, derive_label, .help = "The LUN's label, or else its name." },
	{ "lun.letter", SECTION_LUN, derive_letter,
	  .help = "The LUN's drive letter. A Cluster Shared Volume has it only during chapter 6." },
	{ "lun.size", SECTION_LUN, derive_lun_size, .help = "The LUN's size in bytes." },
	{ "lun.default_disk", SECTION_LUN, paramhyperv_default_disk,
	  .help = "Hyper-V: the bytes of an empty disk on this LUN whose size is not given." },
	{ "cluster.multipath", SECTION_CLUSTER, paramhyperv_multipath,
	  .help = "The names of the targets that are used with multipath." },
	{ "vm.memory", SECTION_VM, derive_vm_memory, .help = "The VM's memory in bytes." },
	{ "vm.disk", SECTION_VM, derive_vm_disk, .help = "The size of the VM's disk in bytes." },
	{ 0 },
};

static const struct param *
param_find(const char *id)
{
	for (const struct param *p = param_tables; p->id; p++)
		if (strcmp(p->id, id) == 0)
			return p;
	for (const struct param *p = param_derived; p->id; p++)
		if (strcmp(p->id, id) == 0)
			return p;
	return NULL;
}

/* How to log in is no business of a script, and neither a network nor a fence device is an object of a task. */
static const struct field *
param_field(const char *id)
{
	const struct field *f = field_find(id);

	if (!f || f->section == SECTION_NETWORK || f->section == SECTION_FENCE || f->prefix ||
	    str_starts(f->key, "ssh."))
		return NULL;
	return f->type == FIELD_WWID ? NULL : f; /* lun.wwid is what the nodes report */
}

bool
param_is_known(const char *id)
{
	return param_find(id) || param_field(id);
}

bool
param_is_setting(const char *id)
{
	return !param_find(id) && param_field(id);
}

static const struct target *
scope_target(const struct scope *sc)
{
	const struct target *t;

	if (sc->lun)
		return model_target(sc->m, sc->lun->target);
	vec_each(t, &sc->m->targets)
		if (sc->node && strcmp(t->node, sc->node->name) == 0)
			return t;
	return sc->m->targets.n == 1 ? sc->m->targets.at : NULL;
}

static const void *
scope_object(const struct scope *sc, enum section s)
{
	switch (s) {
	case SECTION_NODE: return sc->node;
	case SECTION_TARGET: return sc->target;
	case SECTION_LUN: return sc->lun;
	case SECTION_VM: return sc->vm;
	default: return section_at(sc->m, s, 0);
	}
}

int
param_text(const struct model *m, const struct node *node, const struct lun *lun,
	   const struct target *target, const struct vm *vm, const char *id, struct str *out,
	   struct err *err)
{
	const struct param *p = param_find(id);
	const struct field *f = p ? NULL : param_field(id);
	struct scope sc = { m, node, lun, target, vm };
	enum section of = p ? p->of : f ? f->section : SECTION_CLUSTER;
	CLEAN_STR text = STR_INIT(out->max);

	if (!p && !f)
		return -ENOENT;
	if (!sc.lun && vm)
		sc.lun = model_lun(m, vm->lun);
	if (!sc.target)
		sc.target = scope_target(&sc);
	if (!scope_object(&sc, of)) {
		err_set(err, E_STEP, _("'%s' has no meaning here: the task has no %s"), id,
			section_names[of]);
		err_hint(err, _("Correct 'uses', 'on' or 'for' in the step's step.ini."));
		return E_STEP;
	}
	/* Lines begin in a text of their own: `out` may hold something already. */
	if (p)
		p->text(&sc, &text);
	else
		field_get(f, scope_object(&sc, of), &text);
	if (!p && of == SECTION_VM && word_in(UPLOAD_KEYS, f->key))
		upload_path_add(out, m, vm, str_text(&text));
	else
		str_addn(out, str_text(&text), text.len);
	return 0;
}
