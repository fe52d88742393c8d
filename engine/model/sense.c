/* What each machine, and the cluster as a whole, needs so that a later chapter does not fail on it. */
#include "engine/model/sense.h"

#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "engine/model/networks.h"
#include "engine/model/setting.h"

struct sense {
	const struct model *m;
	note_fn note;
	void *ctx;
	int mistakes;
};

static void
sense_note(struct sense *s, int line, const struct err *err)
{
	s->mistakes++;
	if (s->note)
		s->note(s->ctx, line, err);
}

/* Samba refuses a domain that is called like the machine it is made on. */
static void
check_short_name(struct sense *s)
{
	const struct domain *d = &s->m->domain;
	const struct node *n;
	struct err err = { 0 };
	size_t first = strcspn(d->name, ".");
	bool said = d->netbios[0] != '\0';

	vec_each(n, &s->m->nodes) {
		if (!(n->roles & ROLE_DC) || !d->name[0] ||
		    (said ? strcasecmp(d->netbios, n->name) != 0
			  : strlen(n->name) != first || strncasecmp(d->name, n->name, first) != 0))
			continue;
		setting_reject(&err, _("Choose another name with netbios = NAME."),
			       _("the domain's NetBIOS name is the same as the name of its controller '%s'"),
			       n->name);
		sense_note(s, model_line(s->m, SECTION_DOMAIN, "", said ? "netbios" : "name"), &err);
	}
}

/* Failover Clustering needs its nodes in a domain. */
static void
check_windows_domain(struct sense *s)
{
	const struct model *m = s->m;
	struct err err = { 0 };

	if (m->cluster.platform != PLATFORM_HYPERV || m->cluster.adopted || !m->nodes.n ||
	    m->domain.mode[0] || model_count_role(m, ROLE_DC))
		return;
	setting_reject(&err,
		       _("To join an existing domain, set mode = existing and user in [domain]. To create one, add dc to the roles of a machine."),
		       _("a Hyper-V cluster needs a domain controller"));
	sense_note(s, model_line(m, SECTION_CLUSTER, "", "platform"), &err);
}

static bool
node_is_in(const struct model *m, const struct node *n, enum net_use use)
{
	for (size_t i = 0; i < n->nnics; i++) {
		const struct network *net = model_network(m, n->nics[i].network);

		if (net && net->use == use)
			return true;
	}
	return false;
}

/* Of a use that other hypervisors have a NIC for, none may lack it. */
static void
check_network_of(struct sense *s, enum net_use use)
{
	const struct node *n, *with = NULL;
	struct err err = { 0 };

	if (s->m->cluster.adopted) /* it is described as it is */
		return;
	vec_each(n, &s->m->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT && node_is_in(s->m, n, use))
			with = n;
	vec_each(n, &s->m->nodes) {
		if (!with || !(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT ||
		    node_is_in(s->m, n, use))
			continue;
		setting_reject(&err, _("Add nic.NAME = NETWORK ADDRESS/PREFIX to its section."),
			       use == NET_STORAGE
				       ? _("hypervisor '%s' has no storage NIC, but '%s' has one")
				       : _("hypervisor '%s' has no heartbeat NIC, but '%s' has one"),
			       n->name, with->name);
		sense_note(s, n->line, &err);
	}
}

static void
check_address(struct sense *s, enum section section, const char *name, const char *address)
{
	struct err err = { 0 };

	if (!networks_reserve(s->m, address))
		return;
	setting_reject(&err, _("Choose an address other than the first and last of the subnet."),
		       _("%s is the network or broadcast address"), address);
	sense_note(s, model_line(s->m, section, name, "address"), &err);
}

static void
check_addresses(struct sense *s)
{
	const struct vm *vm;

	check_address(s, SECTION_CLUSTER, "", s->m->cluster.address);
	vec_each(vm, &s->m->vms)
		check_address(s, SECTION_VM, vm->name, vm->address);
}

static void
check_disks(struct sense *s)
{
	const struct vm *vm;
	struct err err = { 0 };

	vec_each(vm, &s->m->vms) {
		const struct lun *l = model_lun(s->m, vm->lun);
		CLEAN_STR disk = STR_INIT(64), size = STR_INIT(64);
		uint64_t all = vm->disk, one;

		for (size_t i = 0; i < vm->disks.n; i++)
			if (size_parse(vm->disks.at[i].text, &one))
				all += one;
		if (!l || !l->size || all <= l->size)
			continue;
		size_print(all, &disk);
		size_print(l->size, &size);
		setting_reject(&err, _("Make the disk smaller, or its LUN larger."),
			       _("the disk of VM '%s' (%s) does not fit on LUN '%s' (%s)"),
			       vm->name,
			       str_text(&disk), l->name, str_text(&size));
		sense_note(s, model_line(s->m, SECTION_VM, vm->name, "disk"), &err);
	}
}

/* On Hyper-V a cluster disk belongs to one role, unless it is a Cluster Shared Volume. */
static void
check_own_lun(struct sense *s, const struct vm *vm)
{
	const struct lun *l = model_lun(s->m, vm->lun);
	struct err err = { 0 };

	if (s->m->cluster.platform != PLATFORM_HYPERV || vm->state != PRESENT || !l || l->csv ||
	    s->m->cluster.adopted)
		return;
	for (const struct vm *other = s->m->vms.at; other < vm; other++) {
		if (other->state != PRESENT || strcmp(vm->lun, other->lun) != 0)
			continue;
		setting_reject(&err,
			       _("Set csv = yes for a new LUN, or give each VM a LUN of its own."),
			       _("VMs '%s' and '%s'%s are both on LUN '%s'"), vm->name,
			       other->name, model_cite_line(s->m, other->line).text, vm->lun);
		sense_note(s, model_line(s->m, SECTION_VM, vm->name, "lun"), &err);
		return;
	}
}

static void
vm_lacks(struct sense *s, const struct vm *vm, const char *key)
{
	struct err err = { 0 };

	err_missing_key(&err, key, _(field_in(SECTION_VM, key)->help));
	sense_note(s, vm->line, &err);
}

/* The default disk is the demo guest's. */
static void
check_origin(struct sense *s, const struct vm *vm)
{
	struct err err = { 0 };

	if (!!*vm->image + !!*vm->domain + !!*vm->install + !!*vm->export > 1) {
		setting_reject(&err, *vm->export ? _("Keep only one of image, export and install.")
						 : _("Keep only one of image, domain and install."),
			       _("VM '%s' has more than one source"), vm->name);
		sense_note(s, vm->line, &err);
	}
	if (*vm->install && !vm->disk)
		vm_lacks(s, vm, "disk");
	if (s->m->cluster.adopted && !*vm->resource)
		vm_lacks(s, vm, "resource");
}

/* Whether the setting would count on the other platform. */
static bool
is_for_other_platform(const struct model *m, const struct field *f, const void *object)
{
	struct model other = *m;

	other.cluster.platform =
		m->cluster.platform == PLATFORM_LINUX ? PLATFORM_HYPERV : PLATFORM_LINUX;
	return f->when(&other, object);
}

/* A setting that no step of this cluster would heed. */
static void
check_heeded(struct sense *s, const struct field *f, const void *object)
{
	CLEAN_STR text = STR_INIT(PATH_SIZE);
	struct err err = { 0 };

	field_get(f, object, &text);
	if (f->when(s->m, object) || !strcmp(str_text(&text), field_fallback(f, s->m)))
		return;
	setting_reject(&err, _("Remove the line."),
		       !is_for_other_platform(s->m, f, object) ? _("'%s' is for adopted clusters only")
		       : s->m->cluster.platform == PLATFORM_LINUX ? _("'%s' is for Hyper-V only")
								  : _("'%s' is for Linux only"),
		       f->key);
	sense_note(s, model_line(s->m, f->section, section_title(f->section, object), f->key), &err);
}

int
model_check_sense(const struct model *m, note_fn note, void *ctx)
{
	struct sense s = { m, note, ctx, 0 };

	check_short_name(&s);
	check_windows_domain(&s);
	check_addresses(&s);
	check_network_of(&s, NET_STORAGE);
	check_network_of(&s, NET_HEARTBEAT);
	check_disks(&s);
	for (size_t i = 0; i < m->vms.n; i++) {
		check_origin(&s, &m->vms.at[i]);
		check_own_lun(&s, &m->vms.at[i]);
	}
	for (const struct field *f = fields; f < fields + nfields; f++)
		for (size_t i = 0; f->when && i < section_count(m, f->section); i++)
			check_heeded(&s, f, section_at(m, f->section, i));
	return s.mistakes;
}
