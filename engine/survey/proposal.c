/* A proposal as a whole: the cluster's name and address, its domain, and the listing of guesses. */
#include "engine/survey/proposalpriv.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <strings.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/domain.h"
#include "engine/model/timers.h"

enum { TEXT_MAX = 1 << 20, LINE_SIZE = 2048, COMMENT_COLUMNS = 92, STEM_MAX = 7 };

void
proposal_line(struct proposal *p, const char *fmt, ...)
{
	char line[LINE_SIZE];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(line, sizeof line, fmt, ap);
	va_end(ap);
	str_addf(&p->text, "%s\n", line);
}

static void
comment_add(void *proposal, const char *text)
{
	proposal_line(proposal, "# %s", text);
}

void
proposal_guess(struct proposal *p, const char *key, const char *value, const char *fmt, ...)
{
	struct guess *g = vec_add(&p->guesses);
	char reason[LINE_SIZE];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(reason, sizeof reason, fmt, ap);
	va_end(ap);
	str_put(g->key, sizeof g->key, key);
	g->value = value ? xstrdup(value) : NULL;
	g->reason = xstrdup(reason);
	CLEANUP(freep) char *comment =
		value ? xstrdup(reason) : xasprintf(_("Warning: %s"), reason);
	text_wrap(comment, COMMENT_COLUMNS, comment_add, p);
}

void
proposal_done(struct proposal *p)
{
	struct guess *g;

	vec_each(g, &p->guesses) {
		free(g->value);
		free(g->reason);
	}
	vec_free(&p->guesses);
	str_done(&p->text);
}

/* ---- names ---- */

/* "kvm-a" and "kvm-b" give "kvm-cluster". Returns false if the names have nothing in common. */
static bool
cluster_name(const struct findings *f, char out[NAME_SIZE])
{
	const char *first = f->hosts.at[0].name;
	size_t stem = 0;
	bool common = true;

	if (*f->name)
		return str_put(out, NAME_SIZE, f->name);
	while (stem < STEM_MAX && isalpha((unsigned char)first[stem]))
		stem++;
	snprintf(out, NAME_SIZE, "%.*s-cluster", (int)stem, first);
	for (size_t h = 0; h < f->hosts.n; h++)
		common &= !strncasecmp(f->hosts.at[h].name, first, stem) &&
			  strcasecmp(f->hosts.at[h].name, out) != 0;
	if (common && stem > 1)
		return true;
	for (size_t n = 1, h = 0; h < f->hosts.n; n++) {
		snprintf(out, NAME_SIZE, "cluster-%zu", n);
		for (h = 0; h < f->hosts.n && strcasecmp(f->hosts.at[h].name, out) != 0;)
			h++;
	}
	return false;
}

/* The first machine that knows a DNS domain, or an Active Directory; NULL = none. */
static const struct found_host *
host_with_domain(const struct findings *f, bool directory)
{
	const struct found_host *h;

	vec_each(h, &f->hosts)
		if (*h->domain && (h->directory || !directory))
			return h;
	return NULL;
}

/* The date is fixed, so that a second survey gives the same names as the first. */
void
proposal_iqn_prefix(const char *dns_domain, const char *name, char out[IQN_SIZE])
{
	CLEANUP(freep) char *domain = xstrdup(*dns_domain ? dns_domain : "lan");
	CLEAN_STR text = STR_INIT(IQN_SIZE);

	str_add(&text, "iqn.2026-01.");
	for (char *dot; (dot = strrchr(domain, '.')); *dot = '\0')
		str_addf(&text, "%s.", dot + 1);
	str_addf(&text, "%s.%s", domain, name);
	str_put(out, IQN_SIZE, text.s);
	for (; *out; out++)
		*out = *out == '_' ? '-' : (char)tolower((unsigned char)*out);
}

static void
iqn_prefix(const struct findings *f, char out[IQN_SIZE])
{
	const struct found_host *h = host_with_domain(f, false);
	char name[NAME_SIZE];

	cluster_name(f, name);
	proposal_iqn_prefix(h ? h->domain : "", name, out);
}

void
proposal_console_iqn(const struct findings *f, char out[IQN_SIZE])
{
	char prefix[IQN_SIZE];

	iqn_prefix(f, prefix);
	snprintf(out, IQN_SIZE, "%.200s:console", prefix);
}

/* ---- sections ---- */

enum { DEFAULT_WATCHDOG_S = 15 };

/* The first hypervisor whose watchdog is known to be slow on many boards, or NULL. */
static const struct found_host *
host_with_slow_watchdog(const struct layout *l)
{
	for (size_t h = 0; h < l->f->hosts.n; h++)
		if (layout_is_hypervisor(l, h) && !strcmp(l->f->hosts.at[h].watchdog, "iTCO_wdt"))
			return &l->f->hosts.at[h];
	return NULL;
}

static void
timers_propose(struct proposal *p, const struct layout *l)
{
	const struct found_host *slow = host_with_slow_watchdog(l);
	bool on_nas = l->storage < 0, third_vote = l->f->hosts.n - !on_nas > 2;
	bool fast = layout_suits_fast_timers(l);
	unsigned watchdog_s = fast ? timers_watchdog_s(third_vote, on_nas) : DEFAULT_WATCHDOG_S;
	unsigned msgwait_s = (slow ? 4 : 2) * watchdog_s;
	CLEANUP(freep) char *timers =
		xasprintf("%d ms, %u s, %u s", TIMERS_FAST_TOKEN_MS, watchdog_s, msgwait_s);
	CLEANUP(freep) char *msgwait = xasprintf("%u s", msgwait_s);

	if (fast) {
		proposal_guess(p, "cluster.timers", timers, "%s", third_vote ?
		       _("The nodes are physical servers, so they get the fast failover timers.") :
		       _("With two votes, SBD must outlast a stall of the storage. A quorum device "
			 "allows faster timers."));
		proposal_line(p, "token = %d", TIMERS_FAST_TOKEN_MS);
	}
	if (!fast && !slow)
		return;
	proposal_line(p, "watchdog = %u", watchdog_s);
	if (slow)
		proposal_guess(p, "cluster.msgwait", msgwait,
			       _("%s has Intel's TCO watchdog, which often takes twice its "
				 "time-out. So msgwait is doubled. 'bascule apply' measures the "
				 "real delay."), slow->name);
	proposal_line(p, "msgwait = %u", msgwait_s);
}

static void
platform_propose(struct proposal *p, const struct findings *f)
{
	proposal_line(p, "platform = %s", f->platform == PLATFORM_LINUX ? "linux" : "hyperv");
}

static void
cluster_propose(struct proposal *p, const struct layout *l, const char *prefix)
{
	char address[ADDR_SIZE];
	bool common = cluster_name(l->f, p->name);

	proposal_line(p, "\n[cluster]");
	if (!*l->f->name)
		proposal_guess(p, "cluster.name", p->name, "%s", common
			       ? _("Made from the beginning of the machines' names.")
			       : _("A default, since the machines' names have nothing in common."));
	proposal_line(p, "name = %s", p->name);
	ipv4_print(l->cluster_address, -1, address);
	proposal_guess(p, "cluster.address", address, "%s",
		       _("The next address after the nodes' that none of them has seen in use."));
	proposal_warn(p, "cluster.address",
		      _("Make sure that the cluster's address %s is free and outside the DHCP "
			"range."), address);
	proposal_line(p, "address = %s", address);
	platform_propose(p, l->f);
	proposal_guess(p, "cluster.iqn_prefix", prefix, "%s",
		       _("Made from the cluster's name. A node's IQN is this prefix, a colon and "
			 "the node's name."));
	proposal_line(p, "iqn_prefix = %s", prefix);
	timers_propose(p, l);
}

/* Returns the host that becomes domain controller, or -1. */
static int
domain_propose(struct proposal *p, const struct layout *l)
{
	const struct found_host *member = host_with_domain(l->f, true);
	int dc = l->storage < 0 ? 0 : l->storage;

	proposal_line(p, "\n[domain]");
	if (member) {
		char user[NAME_SIZE];

		domain_user_propose(l->f->platform, member->ssh.user, user);
		proposal_guess(p, "domain", member->domain,
			       _("The DNS settings of %s lead to this Active Directory domain."),
			       member->name);
		proposal_line(p, "mode = existing\nname = %s", member->domain);
		proposal_guess(p, "domain.user", user, "%s",
			       _("The account that joins the machines. Prefer a delegated account, "
				 "and name its OU."));
		proposal_line(p, "user = %s", user);
		return -1;
	}
	if (l->storage < 0 && l->f->platform == PLATFORM_LINUX) {
		proposal_guess(p, "domain", "none", "%s",
			       _("No Active Directory was found, and a Linux cluster needs none."));
		proposal_line(p, "mode = none");
		return -1;
	}
	proposal_guess(p, "domain", "cluster.lan",
		       _("No Active Directory was found, so a new domain is created on %s."),
		       l->f->hosts.at[dc].name);
	if (l->storage < 0)
		proposal_warn(p, "domain",
			      _("The only domain controller would be the hypervisor %s. Prefer an "
				"existing domain or a separate machine."), l->f->hosts.at[dc].name);
	proposal_line(p, "mode = new\nname = cluster.lan");
	return dc;
}

/* A bridge or virtual switch that exists already carries the VMs. */
static void
switch_propose(struct proposal *p, const struct layout *l)
{
	const char *name = NULL;

	for (size_t h = 0; h < l->f->hosts.n; h++) {
		const char *own = layout_is_hypervisor(l, h) ? layout_switch(l, h) : "";
		const char *node = l->f->hosts.at[h].name;

		if (*own && !name) {
			name = own;
			proposal_line(p, "\n[hypervisor]");
			proposal_guess(p, "hypervisor.switch", name,
				       _("%s has this virtual switch already."), node);
			proposal_line(p, "switch = %s", name);
		} else if (*own && strcmp(own, name) != 0) {
			proposal_warn(p, "hypervisor.switch",
				      _("The virtual switch of %s is named %s. Rename it to %s, or "
					"VMs cannot migrate there."), node, own, name);
		}
	}
}

int
proposal_check_count(size_t hosts, struct err *err)
{
	if (hosts > NODES_MAX)
		return err_set(err, E_INPUT, _("more than %d machines"), NODES_MAX);
	if (hosts < 2) {
		err_set(err, E_INPUT, _("a cluster needs at least two machines"));
		err_hint(err, _("Give the SSH address of each, separated by spaces."));
		return E_INPUT;
	}
	return 0;
}

static int
storage_check(const struct findings *f, struct err *err)
{
	if (f->hosts.n > 2 || f->members || *f->portal || proposal_is_attached(f))
		return 0;
	err_set(err, E_INPUT, _("two hypervisors need shared storage"));
	err_hint(err, _("Give the iSCSI portal of a NAS (--portal), or a third machine to serve "
			"the LUNs. With SAS or Fibre Channel, map two empty LUNs to both machines: "
			"one for VMs, and one of 1 GiB for the quorum."));
	return E_INPUT;
}

/* Two machines may share a private address, but not all of their addresses and their name. */
static bool
is_same_machine(const struct found_host *a, const struct found_host *b)
{
	bool same = a->nnics == b->nnics && !strcmp(a->hostname, b->hostname) && *a->ssh.host &&
		    a->ssh.port == b->ssh.port;

	for (size_t i = 0; same && i < a->nnics; i++)
		same = !strcmp(a->nics[i].address, b->nics[i].address);
	return same;
}

int
proposal_check_hosts(const struct findings *f, struct err *err)
{
	const struct found_host *h;

	vec_each(h, &f->hosts) {
		if (*h->cluster && h >= f->hosts.at + f->members) {
			err_set(err, E_INPUT, _("%s is already a member of the cluster '%s'"),
				h->name, h->cluster);
			err_hint(err, f->platform == PLATFORM_LINUX
					      ? _("Use 'bascule adopt' for an existing cluster.")
					      : _("Name machines that are in no cluster."));
			return E_INPUT;
		}
		for (const struct found_host *other = f->hosts.at; other < h; other++) {
			if (!is_same_machine(h, other) && strcasecmp(h->name, other->name) != 0)
				continue;
			err_set(err, E_INPUT, _("'%s' and '%s' are the same machine or name"),
				other->ssh.host, h->ssh.host);
			err_hint(err, _("Name each machine once."));
			return E_INPUT;
		}
	}
	return storage_check(f, err);
}

/* Only the user knows a repository, and the section is not valid without one. */
static void
backup_propose(struct proposal *p)
{
	proposal_line(p, "%s", "");
	text_wrap(_("For nightly backups, remove the # from these three lines, and name your "
		    "repository."), COMMENT_COLUMNS, comment_add, p);
	comment_add(p, "[backup]");
	comment_add(p, "repository = sftp:backup@nas2:/vms");
	comment_add(p, "incremental = yes");
}

int
proposal_make(struct proposal *p, const struct findings *f, struct err *err)
{
	char prefix[IQN_SIZE];

	*p = (struct proposal){ .text = STR_INIT(TEXT_MAX) };
	if (proposal_check_count(f->hosts.n, err) || proposal_check_hosts(f, err))
		return E_INPUT;
	CLEANUP(freep) struct layout *l = layout_make(f, err);
	if (!l)
		return E_INPUT;
	if (f->members) {
		proposal_line(p, "[cluster]");
		platform_propose(p, f);
		proposal_networks(p, l);
		proposal_nodes(p, l, -1);
		proposal_fences(p, l);
		return 0;
	}
	text_wrap(_("Proposed by 'bascule new'. The comments give the reason for each guess. "
		    "See bascule-cluster-file(5)."), COMMENT_COLUMNS, comment_add, p);
	if (f->world == WORLD_SIMULATED)
		comment_add(p, _("These machines are simulated."));
	iqn_prefix(f, prefix);
	cluster_propose(p, l, prefix);
	int dc = domain_propose(p, l);
	switch_propose(p, l);
	proposal_networks(p, l);
	proposal_nodes(p, l, dc);
	proposal_fences(p, l);
	proposal_storage(p, l, prefix);
	if (f->platform == PLATFORM_LINUX)
		backup_propose(p);
	return 0;
}

/* ---- for a person ---- */

struct listing {
	void (*line)(void *ctx, enum proposal_line kind, const char *text);
	void *ctx;
	enum proposal_line kind;
	const char *margin;
};

static void
listing_line(void *listing, const char *text)
{
	const struct listing *to = listing;
	CLEANUP(freep) char *line = xasprintf("%s%s", to->margin, text);

	to->line(to->ctx, to->kind, line);
}

void
proposal_describe(const struct proposal *p, const struct findings *f, int columns,
		  void (*line)(void *ctx, enum proposal_line kind, const char *text), void *ctx)
{
	struct listing text = { line, ctx, PROPOSAL_TEXT, "  " };
	struct listing reason = { line, ctx, PROPOSAL_TEXT, "    " };
	struct listing warning = { line, ctx, PROPOSAL_WARNING, "  " };
	CLEAN_STR found = STR_INIT(TEXT_MAX);
	const struct guess *g;

	vec_each(g, &p->guesses) {
		if (g->value)
			continue;
		CLEANUP(freep) char *sentence = xasprintf(_("Warning: %s"), g->reason);
		text_wrap(sentence, columns - 2, listing_line, &warning);
	}
	line(ctx, PROPOSAL_TEXT, "");
	line(ctx, PROPOSAL_HEADING, _("Found"));
	findings_describe(f, &found);
	for (char *rest = found.s, *one; (one = strsep(&rest, "\n")) && *one;)
		listing_line(&text, one);
	line(ctx, PROPOSAL_TEXT, "");
	line(ctx, PROPOSAL_HEADING, _("Proposed"));
	vec_each(g, &p->guesses) {
		if (!g->value)
			continue;
		CLEANUP(freep) char *head = xasprintf("%s = %s", g->key, g->value);
		listing_line(&text, head);
		text_wrap(g->reason, columns - 4, listing_line, &reason);
	}
}
