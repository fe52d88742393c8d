/* The portals of a target, and the paths to them: see target.h. */
#include "engine/model/target.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "engine/model/address.h"

struct portals
target_portals(const struct target *t)
{
	struct portals all = { 0 };

	for (; all.n < PORTALS_MAX && *t->portals[all.n]; all.n++)
		all.at[all.n] = (struct portal){ t->portals[all.n],
						 *t->iqns[all.n] ? t->iqns[all.n] : t->iqn };
	return all;
}

const char *
target_iqn_at(const struct target *t, const char *address)
{
	struct portals all = target_portals(t);

	for (size_t i = 0; i < all.n; i++)
		if (!strcmp(all.at[i].address, address))
			return all.at[i].iqn;
	return NULL;
}

static bool
nic_reaches(const struct nic *nic, const struct portal *p)
{
	struct addr own, portal;

	return addr_parse(nic->address, &own) && addr_parse(p->address, &portal) &&
	       addr_within(&own, &portal);
}

static const struct nic *
first_nic_to(const struct node *n, const struct portal *p)
{
	for (size_t i = 0; i < n->nnics; i++)
		if (nic_reaches(&n->nics[i], p))
			return &n->nics[i];
	return NULL;
}

static bool
portal_is_routed(const struct model *m, const struct portal *p)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && first_nic_to(n, p))
			return false;
	return true;
}

/* Adds nothing and returns false unless several storage NICs reach the portal. Two NICs on the LAN
 * are there for other reasons, and the sessions of an adopted cluster are its owner's choice. */
static bool
bound_paths_add(const struct model *m, const struct node *n, const struct portal *p,
		struct node_paths *all)
{
	size_t count = 0;

	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++) {
		const struct network *net = model_network(m, nic->network);

		if (net && net->use == NET_STORAGE && nic->role != NIC_SWITCH &&
		    nic_reaches(nic, p))
			all->at[all->n + count++] = (struct node_path){ *p, nic, true };
	}
	if (count < 2 || m->cluster.adopted)
		return false;
	all->n += count;
	return true;
}

void
target_paths(const struct model *m, const struct target *t, const struct node *n,
	     struct node_paths *ret)
{
	struct portals all = target_portals(t);
	bool serves = !strcmp(t->node, n->name); /* its own sessions use no cable */

	ret->n = 0;
	for (const struct portal *p = all.at; p < all.at + all.n; p++) {
		const struct nic *nic = first_nic_to(n, p);

		if ((serves || !bound_paths_add(m, n, p, ret)) && (nic || portal_is_routed(m, p)))
			ret->at[ret->n++] = (struct node_path){ .portal = *p, .nic = nic };
	}
	if (ret->n)
		return;
	for (size_t i = 0; i < all.n; i++)
		ret->at[ret->n++] = (struct node_path){ .portal = all.at[i] };
}

bool
target_is_multipath(const struct model *m, const struct target *t)
{
	struct node_paths paths;
	const struct node *n;

	if (t->kind == TARGET_ATTACHED || target_portals(t).n > 1)
		return true;
	vec_each(n, &m->nodes) {
		target_paths(m, t, n, &paths);
		if ((n->roles & ROLE_HYPERVISOR) && paths.n > 1)
			return true;
	}
	return false;
}

bool
lun_is_attached(const struct model *m, const struct lun *l)
{
	const struct target *t = l ? model_target(m, l->target) : NULL;

	return t && t->kind == TARGET_ATTACHED;
}

const char *
targets_first_iqn(const struct model *m)
{
	const struct target *t;

	vec_each(t, &m->targets)
		if (t->kind != TARGET_ATTACHED)
			return t->iqn;
	return "";
}

const struct target *
targets_first_attached(const struct model *m)
{
	const struct target *t;

	vec_each(t, &m->targets)
		if (t->kind == TARGET_ATTACHED && t->state == PRESENT)
			return t;
	return NULL;
}

bool
wwid_parse(const char *text, char ret[WWID_SIZE])
{
	if (!strncasecmp(text, "naa.", 4) || !strncasecmp(text, "eui.", 4))
		text += 4;
	else if (!strncasecmp(text, "0x", 2))
		text += 2;
	else if (strlen(text) % 2 && (*text == '2' || *text == '3')) /* multipath: EUI, NAA */
		text++;
	size_t n = strlen(text);

	if ((n != 16 && n != 32) || strspn(text, "0123456789abcdefABCDEF") != n ||
	    strspn(text, "0") == n)
		return false;
	for (size_t i = 0; i <= n; i++)
		ret[i] = (char)tolower((unsigned char)text[i]);
	return true;
}
