/* The target, LUNs and quorum of a proposal. A LUN that is not proven empty is never proposed. */
#include "engine/survey/proposalpriv.h"

#include <stdio.h>

#include "base/nls.h"
#include "engine/model/field.h"

#define MIB(n) ((uint64_t)(n) << 20)
#define GIB(n) ((uint64_t)(n) << 30)

enum { LUN_NUMBER_MAX = 255, ISCSI_PORT = 3260 };

static void
volume_propose(struct proposal *p, const struct layout *l, const char *use)
{
	if (l->f->platform == PLATFORM_HYPERV)
		proposal_line(p, "%s", strcmp(use, "vm") ? "letter = Q" : "csv = yes");
}

static void
lun_propose(struct proposal *p, const struct layout *l, const char *use, unsigned number,
	    uint64_t size, const char *reason)
{
	CLEANUP(freep) char *key = xasprintf("lun.%s", use);
	CLEAN_STR exact = STR_INIT(64), value = STR_INIT(96);

	size_print(size, &exact);
	str_addf(&value, "LUN %u, %s", number, exact.s);
	proposal_line(p, "\n[lun %s]\ntarget = nas", use);
	proposal_guess(p, key, value.s, "%s", reason);
	proposal_line(p, "number = %u\nsize = %s\nuse = %s", number, exact.s, use);
	volume_propose(p, l, use);
}

static void
chap_propose(struct proposal *p)
{
	proposal_guess(p, "target.chap_user", p->name, "%s",
		       _("CHAP protects the LUNs with a password, for which apply will ask."));
	proposal_line(p, "chap_user = %s", p->name);
}

/* ---- a storage machine ---- */

static void
machine_propose(struct proposal *p, const struct layout *l, const char *iqn_prefix)
{
	const struct found_host *host = &l->f->hosts.at[l->storage];
	enum net_use use = l->nets[NET_STORAGE].wire == NO_WIRE ? NET_ENTERPRISE : NET_STORAGE;
	bool hyperv = l->f->platform == PLATFORM_HYPERV;
	uint64_t half = host->disk_free / 2 / GIB(1) * GIB(1), fallback = hyperv ? GIB(40) : GIB(4);
	char portal[ADDR_SIZE];

	ipv4_print(l->nets[use].seats[l->storage].address, -1, portal);
	proposal_line(p, "\n[target nas]\nnode = %s\niqn = %s:nas", host->name, iqn_prefix);
	proposal_line(p, "portal = %s\nprobe_via = %s", portal, host->name);
	chap_propose(p);
	if (host->disk_free && !half)
		proposal_warn(p, "disk", _("%s has less than 2 GiB of free disk space."),
			      host->name);
	lun_propose(p, l, "vm", 0, half ? half : fallback,
		    half ? _("Half of the free disk space of the storage server.")
			 : _("A default size. Make sure that the storage server has room "
			     "for it."));
	lun_propose(p, l, "quorum", 1, hyperv ? GIB(1) : MIB(64),
		    _("The usual size of a quorum LUN."));
}

/* ---- a NAS ---- */

struct choice {
	const struct found_target *target;
	const struct found_lun *vm, *quorum; /* NULL = it has to be created */
};

static bool
lun_is_usable(const struct found_lun *lun, uint64_t least)
{
	return lun->empty && lun->number <= LUN_NUMBER_MAX && lun->size >= least &&
	       lun->size <= GIB(1 << 20) && lun->size % 512 == 0;
}

/* The largest LUN is for VMs, and the smallest for the quorum unless that would waste it. */
static struct choice
choice_of(const struct found_target *t, enum platform platform)
{
	struct choice c = { .target = t };
	const struct found_lun *lun;

	vec_each(lun, &t->luns)
		if (lun_is_usable(lun, platform == PLATFORM_HYPERV ? MIB(512) : MIB(16)) &&
		    lun->size <= GIB(16) && (!c.quorum || lun->size < c.quorum->size))
			c.quorum = lun;
	vec_each(lun, &t->luns)
		if (lun != c.quorum && lun_is_usable(lun, GIB(1)) &&
		    (!c.vm || lun->size > c.vm->size))
			c.vm = lun;
	return c;
}

/* More usable LUNs count most, then that nobody else keeps data on the target. */
static int
choice_rank(const struct choice *c)
{
	const struct found_lun *lun;
	bool unused = true;

	vec_each(lun, &c->target->luns)
		unused &= lun->empty;
	return 4 * !!c->vm + 2 * !!c->quorum + unused;
}

static void
nas_lun_propose(struct proposal *p, const struct layout *l, const char *use,
		const struct found_lun *lun, unsigned *next)
{
	bool vm = !strcmp(use, "vm");

	if (lun) {
		lun_propose(p, l, use, lun->number, lun->size,
			    vm ? _("The largest empty LUN of the target.")
			       : _("The smallest empty LUN of the target."));
		return;
	}
	lun_propose(p, l, use, *next, vm ? GIB(100) : GIB(1),
		    _("The next free number, since the target shows no suitable empty LUN."));
	proposal_warn(p, "create", _("Create LUN %u on the NAS, or correct its number and size."),
		      (*next)++);
}

/* A NAS names its targets after its maker. */
static void
make_propose(struct proposal *p, const char *iqn)
{
	if (strstr(iqn, ".com.synology"))
		proposal_line(p, "make = synology");
	else if (strstr(iqn, ".com.qnap"))
		proposal_line(p, "make = qnap");
	else if (strstr(iqn, ".org.freenas") || strstr(iqn, "truenas"))
		proposal_line(p, "make = truenas");
}

static void
missing_warn(struct proposal *p, const struct findings *f, const char *iqn, const char *console)
{
	proposal_guess(p, "target.nas", iqn, "%s",
		       _("A suggestion, since no target was found. Use the name that the NAS gives."));
	if (f->portal_unread)
		proposal_warn(p, "no-target",
			      _("The portal %s could not be read from %s or from here. Check its "
				"address and cables."), f->portal, f->hosts.at[0].name);
	else
		proposal_warn(p, "no-target",
			      _("The portal %s offers no target yet. Create one on the NAS, and allow "
				"the initiator %s."), f->portal, console);
}

static void
nas_propose(struct proposal *p, const struct layout *l, const char *iqn_prefix)
{
	const struct findings *f = l->f;
	const struct found_target *t;
	const struct found_lun *lun;
	struct found_target missing = { 0 };
	struct choice best = { 0 };
	char console[IQN_SIZE];
	unsigned next = 0;

	proposal_console_iqn(f, console);
	vec_each(t, &f->targets) {
		struct choice c = choice_of(t, f->platform);

		if (!best.target || choice_rank(&c) > choice_rank(&best))
			best = c;
	}
	proposal_line(p, "\n[target nas]\nkind = nas");
	if (best.target) {
		proposal_guess(p, "target.nas", best.target->iqn, "%s", f->targets.n == 1
			       ? _("The portal's only target.")
			       : best.vm || best.quorum
			       ? _("The portal's target with the most suitable empty LUNs.")
			       : _("One of the portal's targets, none of which showed a suitable "
				   "empty LUN."));
	} else {
		snprintf(missing.iqn, sizeof missing.iqn, "%.200s:nas", iqn_prefix);
		best.target = &missing;
		missing_warn(p, f, missing.iqn, console);
	}
	proposal_line(p, "iqn = %s\nportal = %s", best.target->iqn, f->portal);
	make_propose(p, best.target->iqn);
	if (f->port != ISCSI_PORT)
		proposal_line(p, "port = %d", f->port);
	if (!f->portal_direct)
		proposal_line(p, "probe_via = %s", f->hosts.at[0].name);
	proposal_line(p, "console_iqn = %s", console);
	chap_propose(p);
	if (best.target->needs_chap)
		proposal_warn(p, "chap", "%s",
			      _("The target requires CHAP, so its LUNs could not be read. Correct "
				"chap_user, and check the LUNs."));
	else
		proposal_warn(p, "chap-off",
			      _("Turn CHAP on for this target on the NAS, with the user %s. "
				"'bascule nas FILE --probe' checks it."), p->name);
	vec_each(lun, &best.target->luns) {
		if (lun->number >= next && lun->number < LUN_NUMBER_MAX - 1)
			next = lun->number + 1;
		if (!lun->empty)
			proposal_warn(p, "used", _("LUN %u is left out, because it may not be "
						   "empty (%s)."), lun->number, lun->content);
	}
	nas_lun_propose(p, l, "vm", best.vm, &next);
	nas_lun_propose(p, l, "quorum", best.quorum, &next);
}

/* ---- an attached array ---- */

bool
proposal_is_attached(const struct findings *f)
{
	if (*f->portal || !f->targets.n)
		return false;
	struct choice c = choice_of(f->targets.at, f->platform);

	return c.vm && c.quorum;
}

static void
disk_propose(struct proposal *p, const struct layout *l, const char *use,
	     const struct found_lun *lun, const char *reason)
{
	CLEANUP(freep) char *key = xasprintf("lun.%s", use);
	CLEAN_STR size = STR_INIT(64);

	size_print(lun->size, &size);
	proposal_line(p, "\n[lun %s]\ntarget = san", use);
	proposal_guess(p, key, lun->wwid, "%s", reason);
	proposal_line(p, "wwid = %s\nsize = %s\nuse = %s", lun->wwid, size.s, use);
	volume_propose(p, l, use);
}

static void
attached_propose(struct proposal *p, const struct layout *l)
{
	struct choice c = choice_of(l->f->targets.at, l->f->platform);

	proposal_line(p, "\n[target san]\nkind = attached");
	disk_propose(p, l, "vm", c.vm, _("The largest empty disk that all machines see."));
	disk_propose(p, l, "quorum", c.quorum, _("The smallest empty disk that all machines see."));
}

void
proposal_storage(struct proposal *p, const struct layout *l, const char *iqn_prefix)
{
	if (l->storage >= 0)
		machine_propose(p, l, iqn_prefix);
	else if (proposal_is_attached(l->f))
		attached_propose(p, l);
	else
		nas_propose(p, l, iqn_prefix);
	proposal_line(p, "\n[quorum]\nlun = quorum");
}
