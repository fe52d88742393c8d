/* Errors and warnings about the kinds, portals, IQNs and WWIDs in a cluster file. */
#include "engine/model/target.h"

#include <ctype.h>
#include <string.h>

#include "base/nls.h"
#include "engine/model/address.h"
#include "engine/model/networks.h"
#include "engine/model/setting.h"

/* ---- kinds ---- */

static const struct {
	const char *words, *way_round;
} unsupported[] = {
	{ "nfs nfs3 nfs4 smb smb3 cifs",
	  N_("Create iSCSI LUNs on the same server, and write kind = nas.") },
	{ "ceph cephfs rbd",
	  N_("Export RBD images through an iSCSI gateway, and write kind = nas.") },
	{ "drbd gluster glusterfs linstor local lvm s2d vsan zfs",
	  N_("Give one machine the role storage, so that it serves its disks over iSCSI.") },
	{ "nvme nvmeof nvme-of",
	  N_("Export the volumes over iSCSI (kind = nas), or as SCSI LUNs (kind = attached).") },
};

static bool
kind_is_among(const char *words, const char *text)
{
	char word[NAME_SIZE] = "";

	for (size_t i = 0; i < sizeof word - 1 && text[i]; i++)
		word[i] = (char)tolower((unsigned char)text[i]);
	return *word && word_in(words, word);
}

static const char *
way_round(const char *kind)
{
	for (size_t i = 0; i < sizeof unsupported / sizeof *unsupported; i++)
		if (kind_is_among(unsupported[i].words, kind))
			return _(unsupported[i].way_round);
	return NULL;
}

int
target_check_kind(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (way_round(text))
		return setting_reject(err, way_round(text),
				      _("bascule does not support %s storage"), text);
	if (kind_is_among("fc fcoe sas", text))
		return setting_reject(err, _("Write kind = attached, and give each LUN its wwid."),
				      _("'%s' is not a kind of target"), text);
	return 0;
}

/* ---- errors ---- */

static int
line_of(const struct model *m, const struct target *t, const char *key)
{
	return model_line(m, SECTION_TARGET, t->name, key);
}

static bool
is_member(const struct node *n)
{
	return (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
}

static bool
same_address(const char *one, const char *other)
{
	struct addr a, b;

	return addr_parse(one, &a) && addr_parse(other, &b) && addr_equal(&a, &b);
}

static bool
node_has_address(const struct node *n, const char *text)
{
	for (size_t i = 0; i < n->nnics; i++)
		if (same_address(n->nics[i].address, text))
			return true;
	return false;
}

static void
portals_check(const struct model *m, const struct target *t, struct notes *notes)
{
	const struct node *server = model_node(m, t->node);
	struct portals all = target_portals(t);

	for (const struct portal *p = all.at; p < all.at + all.n; p++) {
		const struct portal *first = all.at;

		while (first < p && !same_address(first->address, p->address))
			first++;
		if (first < p)
			notes_add(notes, line_of(m, t, "portal"), _("Name each portal once."),
				  _("portal %s is named twice"), p->address);
		else if (server && !node_has_address(server, p->address))
			notes_add(notes, line_of(m, t, "portal"),
				  _("Use the machine's address in the storage network."),
				  _("portal %s is not an address of machine '%s'"), p->address,
				  server->name);
	}
}

static bool
targets_share_iqn(const struct target *a, const struct target *b)
{
	for (size_t i = 0; i < PORTALS_MAX && *a->iqns[i]; i++)
		for (size_t k = 0; k < PORTALS_MAX; k++)
			if (!strcmp(a->iqns[i], b->iqns[k]))
				return true;
	return false;
}

static void
iqns_check(const struct model *m, const struct target *t, struct notes *notes)
{
	size_t n = 0, portals = target_portals(t).n;
	int line = line_of(m, t, "iqn");

	while (n < PORTALS_MAX && *t->iqns[n])
		n++;
	for (const struct target *other = m->targets.at; other < t; other++)
		if (targets_share_iqn(t, other))
			notes_add(notes, line, _("Give each target its own IQN."),
				  _("target '%s' has the same IQN as '%s'%s"), t->name,
				  other->name, model_cite_line(m, line_of(m, other, "iqn")).text);
	if (t->kind != TARGET_NAS && strpbrk(t->iqn, "ABCDEFGHIJKLMNOPQRSTUVWXYZ"))
		notes_add(notes, line,
			  _("Write it in lower case, such as iqn.2026-11.lan.cluster:nas."),
			  _("'%.80s' is not an iSCSI name"), t->iqn);
	if (n > 1 && t->kind != TARGET_NAS)
		notes_add(notes, line, _("Write one IQN."),
			  _("only a target with kind = nas can have several IQNs"));
	else if (n > 1 && n != portals)
		notes_add(notes, line,
			  _("Write one IQN, or one for each portal in the same order."),
			  _("the numbers of IQNs (%zu) and portals (%zu) differ"), n, portals);
}

static void
attached_check(const struct model *m, const struct target *t, struct notes *notes)
{
	for (const struct field *f = fields; f < fields + nfields; f++)
		if (f->section == SECTION_TARGET && word_in(TARGET_ISCSI_KEYS, f->key) &&
		    ((const char *)t)[f->offset])
			notes_add(notes, line_of(m, t, f->key), _("Remove the line."),
				  _("'%s' is for iSCSI targets only"), f->key);
}

static void
wwid_check(const struct model *m, const struct lun *l, struct notes *notes)
{
	int line = model_line(m, SECTION_LUN, l->name, "wwid");

	if (!*l->wwid && lun_is_attached(m, l))
		notes_add(notes, line, _("Add wwid = WWID, as the array shows it."),
			  _("the attached LUN '%s' has no WWID"), l->name);
	if (*l->wwid && model_target(m, l->target) && !lun_is_attached(m, l) &&
	    !model_refused(m, SECTION_TARGET, l->target, "kind"))
		notes_add(notes, line, _("Remove the line: an iSCSI LUN is found by its number."),
			  _("'wwid' is for the LUNs of a target with kind = attached"));
	for (const struct lun *other = m->luns.at; *l->wwid && other < l; other++)
		if (!strcmp(l->wwid, other->wwid))
			notes_add(notes, line, _("Give each LUN its own WWID."),
				  _("LUN '%s' has the same WWID as '%s'%s"), l->name,
				  other->name,
				  model_cite(m, SECTION_LUN, other->name, "wwid").text);
}

void
targets_check(const struct model *m, struct notes *notes)
{
	const struct target *t;
	const struct lun *l;

	vec_each(t, &m->targets) {
		if (t->kind == TARGET_ATTACHED) {
			attached_check(m, t, notes);
			continue;
		}
		iqns_check(m, t, notes);
		portals_check(m, t, notes);
	}
	vec_each(l, &m->luns)
		wwid_check(m, l, notes);
}

/* ---- warnings ---- */

static const struct node_path *
path_to(const struct node_paths *paths, const char *address)
{
	for (size_t i = 0; i < paths->n; i++)
		if (!strcmp(paths->at[i].portal.address, address))
			return &paths->at[i];
	return NULL;
}

static size_t
most_paths(const struct model *m, const struct target *t)
{
	struct node_paths paths;
	const struct node *n;
	size_t most = 0;

	vec_each(n, &m->nodes) {
		target_paths(m, t, n, &paths);
		if (is_member(n) && paths.n > most && paths.at[0].nic)
			most = paths.n;
	}
	return most;
}

/* With direct cables each node lacks the others' portals, but all have equally many paths. */
static void
portal_warn(const struct model *m, const struct target *t, const struct portal *p,
	    struct notes *notes)
{
	CLEAN_STR names = STR_INIT(160);
	size_t most = most_paths(m, t);
	struct node_paths paths;
	const struct node *n;

	vec_each(n, &m->nodes) {
		target_paths(m, t, n, &paths);
		const struct node_path *path = path_to(&paths, p->address);

		if (is_member(n) && (path ? !path->nic : paths.n < most))
			str_addf(&names, "%s%s", names.len ? ", " : "", n->name);
	}
	if (names.len)
		notes_add(notes, line_of(m, t, "portal"),
			  _("Correct the address or add a NIC in its subnet, unless it is routed."),
			  _("portal %s is in no network of %s"), p->address, str_text(&names));
}

static void
own_address_warn(const struct model *m, const struct target *t, const struct portal *p,
		 struct notes *notes)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		if (!*t->node && is_member(n) && node_has_address(n, p->address))
			notes_add(notes, line_of(m, t, "portal"), _("Use the storage's address."),
				  _("portal %s is an address of hypervisor '%s'"), p->address,
				  n->name);
}

static void
broadcast_warn(const struct model *m, const struct target *t, const struct portal *p,
	       struct notes *notes)
{
	if (networks_reserve(m, p->address))
		notes_add(notes, line_of(m, t, "portal"), _("Use the storage's address."),
			  _("%s is the network or broadcast address"), p->address);
}

static void
probe_warn(const struct model *m, const struct target *t, struct notes *notes)
{
	const struct node *via = model_node(m, t->probe_via);
	struct node_paths paths;

	if (!via)
		return;
	target_paths(m, t, via, &paths);
	if (paths.n && !path_to(&paths, t->portal))
		notes_add(notes, line_of(m, t, "probe_via"),
			  _("Name a machine that reaches it, or change the order of the portals."),
			  _("LUNs are inspected at the first portal, %s, which is in no network "
			    "of %s"), t->portal, via->name);
}

void
targets_warn(const struct model *m, struct notes *notes)
{
	const struct target *t;

	vec_each(t, &m->targets) {
		struct portals all = target_portals(t);

		if (t->state != PRESENT)
			continue;
		for (size_t i = 0; i < all.n; i++) {
			portal_warn(m, t, &all.at[i], notes);
			own_address_warn(m, t, &all.at[i], notes);
			broadcast_warn(m, t, &all.at[i], notes);
		}
		probe_warn(m, t, notes);
	}
}
