/* What each machine, and the cluster as a whole, needs so that a later chapter does not fail on it. */
#include "engine/model/sense.h"

#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "engine/model/address.h"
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
		setting_reject(&err, _("Write netbios = NAME with another one."),
			       _("the domain's short name is the name of its controller '%s'"), n->name);
		sense_note(s, model_line(s->m, SECTION_DOMAIN, "", said ? "netbios" : "name"), &err);
	}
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

	vec_each(n, &s->m->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT && node_is_in(s->m, n, use))
			with = n;
	vec_each(n, &s->m->nodes) {
		if (!with || !(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT ||
		    node_is_in(s->m, n, use))
			continue;
		setting_reject(&err, _("Write nic.NAME = NETWORK ADDRESS/PREFIX for it."),
			       use == NET_STORAGE
				       ? _("hypervisor '%s' has no NIC in a storage network, '%s' has one")
				       : _("hypervisor '%s' has no NIC in a heartbeat network, '%s' has one"),
			       n->name, with->name);
		sense_note(s, n->line, &err);
	}
}

/* The first and the last address of an IPv4 network are nobody's. */
static void
check_address(struct sense *s, enum section section, const char *name, const char *address)
{
	const struct network *net;
	struct addr a, subnet;
	struct err err = { 0 };

	if (!addr_parse(address, &a) || !strchr(address, '.'))
		return;
	vec_each(net, &s->m->networks) {
		if (!addr_parse(net->subnet, &subnet) || !addr_within(&subnet, &a) || subnet.prefix > 30 ||
		    (!addr_host_bits(&a, subnet.prefix, 0) && !addr_host_bits(&a, subnet.prefix, 1)))
			continue;
		setting_reject(&err, _("Choose an address between the first and the last one."),
			       _("%s is the address of the network itself"), address);
		sense_note(s, model_line(s->m, section, name, "address"), &err);
	}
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

		if (!l || !l->size || vm->disk <= l->size)
			continue;
		size_print(vm->disk, &disk);
		size_print(l->size, &size);
		setting_reject(&err, _("Make the disk smaller, or its LUN larger."),
			       _("the disk of vm '%s' (%s) does not fit on LUN '%s' (%s)"), vm->name,
			       str_text(&disk), l->name, str_text(&size));
		sense_note(s, model_line(s->m, SECTION_VM, vm->name, "disk"), &err);
	}
}

int
model_check_sense(const struct model *m, note_fn note, void *ctx)
{
	struct sense s = { m, note, ctx, 0 };

	check_short_name(&s);
	check_addresses(&s);
	check_network_of(&s, NET_STORAGE);
	check_network_of(&s, NET_HEARTBEAT);
	check_disks(&s);
	return s.mistakes;
}
