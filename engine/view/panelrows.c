/* The rows of each panel. */
#include "engine/view/panelpriv.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/domain.h"
#include "engine/model/target.h"
#include "engine/view/lunseen.h"
#include "engine/model/typed.h"

static bool
is_linux(const struct panel_maker *k)
{
	return k->model->cluster.platform == PLATFORM_LINUX;
}

static const char *
size_text(const struct panel_maker *k, uint64_t bytes)
{
	CLEAN_STR text = STR_INIT(64);

	typed_size_add(&text, bytes);
	return panel_text(k, "%s", str_text(&text));
}

void
panel_machines(struct panel_maker *k)
{
	const struct node *n;

	vec_each(n, &k->model->nodes) {
		const struct task *t = panel_task(k, "reach", n, NULL);
		const char *system = panel_value(k, t, "node.system", NULL);
		char address[ADDR_SIZE];

		model_node_address(n, address);
		const char *host = *n->ssh.host ? n->ssh.host : address;

		panel_checked(k, t, n->name, panel_text(k, _("reachable at %s"), host),
			      system ? panel_text(k, _("reachable (%s)"), system) : NULL);
	}
}

/* ---- domain ---- */

static void
controller_rows(struct panel_maker *k)
{
	const struct domain *d = &k->model->domain;
	const struct node *n;

	vec_each(n, &k->model->nodes) {
		const struct task *t = panel_task(k, "domain.created", n, NULL);
		const struct task *find = panel_task(k, "domain.found", n, NULL);
		char address[ADDR_SIZE];

		model_node_address(n, address);
		panel_checked(k, t ? t : panel_task(k, "domain.controller", n, NULL),
			      _("Controller"), panel_text(k, "%s, %s", n->name, address), NULL);
		panel_checked(k, find, panel_text(k, _("Controller for %s"), n->name),
			      *d->servers ? d->servers : _("any, found by DNS"),
			      panel_value(k, find, "node.controller", NULL));
	}
}

void
panel_domain(struct panel_maker *k)
{
	const struct model *m = k->model;
	const struct node *n;

	if (domain_mode(m) == DOMAIN_NONE) {
		panel_add(k, _("Domain"), _("no domain"), _("nothing to check"), VIEW_NONE);
		return;
	}
	const char *fact = domain_mode(m) == DOMAIN_NEW ? "domain.created" : "domain.found";

	panel_checked(k, panel_task(k, fact, NULL, NULL), _("Domain"), m->domain.name, NULL);
	controller_rows(k);
	vec_each(n, &m->nodes) {
		char fqdn[HOST_SIZE];

		model_node_fqdn(m, n, fqdn);
		panel_checked(k, panel_task(k, "domain.joined", n, NULL),
			      panel_text(k, _("Member %s"), n->name), fqdn, NULL);
	}
}

/* ---- iSCSI ---- */

static const char *
portal_text(const struct panel_maker *k, const struct target *t)
{
	const char *open = strchr(t->portal, ':') ? "[" : "";
	const char *text = panel_text(k, "%s%s%s:%u", open, t->portal, *open ? "]" : "", t->port);
	struct portals all = target_portals(t);

	for (size_t i = 1; i < all.n; i++)
		text = panel_text(k, "%s, %s", text, all.at[i].address);
	return text;
}

static const char *
lun_text(struct panel_maker *k, const struct lun *l)
{
	if (*l->wwid)
		return panel_text(k, "%s, WWID %s", size_text(k, l->size), l->wwid);
	return panel_text(k, _("number %u, %s"), l->number, size_text(k, l->size));
}

void
panel_target(struct panel_maker *k)
{
	const struct target *t;
	const struct lun *l;

	vec_each(t, &k->model->targets)
		panel_checked(k, panel_task(k, "target.access", NULL, t),
			      panel_text(k, _("Target %s"), t->name), t->iqn, NULL);
	vec_each(l, &k->model->luns)
		panel_checked(k, panel_task(k, "lun.probed", NULL, l),
			      panel_text(k, "LUN %s", l->name), lun_text(k, l), NULL);
}

/* The LUNs of one target on one node: their names, and two of the tasks that connect them. */
struct session {
	struct str wanted, found;
	const struct task *good, *gravest;
};

static void
session_find(const struct panel_maker *k, const struct target *target, const struct node *n,
	     struct session *s)
{
	const struct lun *l;

	vec_each(l, &k->model->luns) {
		const struct task *t = panel_task(k, "lun.connected", n, l);

		if (!t || strcmp(l->target, target->name) != 0)
			continue;
		str_addf(&s->wanted, "%s%s", s->wanted.len ? ", " : "", l->name);
		if (view_task_word(t) == VIEW_OK) {
			str_addf(&s->found, "%s%s", s->found.len ? ", " : "", l->name);
			s->good = t;
		}
		if (!s->gravest || view_task_word(t) > view_task_word(s->gravest))
			s->gravest = t;
	}
}

static void
session_row(struct panel_maker *k, const struct target *target, const struct node *n)
{
	struct session s = { .wanted = STR_INIT(900), .found = STR_INIT(900) };
	const char *label = *target->iqn ? panel_text(k, _("Session %s"), n->name) : n->name;

	session_find(k, target, n, &s);
	const char *wanted = panel_text(k, "LUN %s", str_text(&s.wanted));

	if (s.good && view_task_word(s.gravest) != VIEW_OK)
		panel_add(k, label, wanted, panel_text(k, _("only LUN %s"), str_text(&s.found)),
			  view_task_word(s.gravest));
	else
		panel_checked(k, s.gravest, label, wanted, NULL);
	str_done(&s.wanted);
	str_done(&s.found);
}

/* The rows of the sessions give the reason. */
static void
target_row(struct panel_maker *k, const struct task *t, const char *label, const char *wanted)
{
	if (t && view_task_word(t) == VIEW_TODO)
		panel_add(k, label, wanted, _(view_words[VIEW_TODO]), VIEW_TODO);
	else
		panel_checked(k, t, label, wanted, NULL);
}

/* One session proves the portal and the target's name. */
static void
target_rows(struct panel_maker *k, const struct target *target)
{
	struct session s = { .wanted = STR_INIT(900), .found = STR_INIT(900) };
	const struct node *n;

	vec_each(n, &k->model->nodes)
		session_find(k, target, n, &s);
	const struct task *t = s.good ? s.good : s.gravest;

	if (*target->portal)
		target_row(k, t, _("Portal"), portal_text(k, target));
	target_row(k, t, panel_text(k, _("Target %s"), target->name),
		   *target->iqn ? target->iqn : "SAS/FC");
	vec_each(n, &k->model->nodes)
		session_row(k, target, n);
	str_done(&s.wanted);
	str_done(&s.found);
}

void
panel_initiator(struct panel_maker *k)
{
	const struct target *t;
	const struct node *n;

	vec_each(t, &k->model->targets)
		target_rows(k, t);
	vec_each(n, &k->model->nodes) {
		char iqn[IQN_SIZE];

		model_node_iqn(k->model, n, iqn);
		if (*iqn)
			panel_checked(k, panel_task(k, "initiator.service", n, NULL),
				      panel_text(k, "IQN %s", n->name), iqn, NULL);
	}
}

/* ---- LUNs ---- */

static void
lun_node_row(struct panel_maker *k, const struct lun *l, const struct node *n, bool formatted_since)
{
	const struct task *t = panel_task(k, "lun.identified", n, l);
	const char *wwid = panel_value(k, panel_task(k, "lun.connected", n, l), "lun.wwid", NULL);
	CLEAN_STR found = STR_INIT(900);
	struct lun_seen seen;

	lun_seen_parse(panel_value(k, t, "lun.seen", ""), &seen);
	str_add(&found, size_text(k, seen.bytes ? seen.bytes : l->size));
	if (str_starts(seen.disk, "disk "))
		str_addf(&found, _(", disk %s"), seen.disk + strlen("disk "));
	else if (*seen.disk)
		str_addf(&found, ", %s", seen.disk);
	if (*seen.content && !formatted_since)
		str_addf(&found, ", %s", strcmp(seen.content, "empty") ? seen.content : _("blank"));
	if (wwid)
		str_addf(&found, ", WWID %s", wwid);
	panel_checked(k, t, panel_text(k, _("%s on %s"), l->name, n->name), lun_text(k, l),
		      str_text(&found));
}

static const char *
members_text(const struct panel_maker *k)
{
	CLEAN_STR names = STR_INIT(900);
	const struct node *n;

	vec_each(n, &k->model->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT)
			str_addf(&names, "%s%s", names.len ? ", " : "", n->name);
	return panel_text(k, "%s", str_text(&names));
}

/* Reading the test file gives each node the letter. The cluster may change it, and then warns. */
static void
lun_letter_row(struct panel_maker *k, const struct lun *l, const struct task *storage)
{
	const char *label = panel_text(k, _("%s: letter"), l->name);
	const char *wanted = panel_text(k, _("%s on %s"), panel_text(k, "%s:", l->letter),
					members_text(k));

	if (storage && view_warns(k->view, storage))
		panel_add(k, label, wanted, view_warn(k->view, storage, 0), VIEW_UNKNOWN);
	else
		panel_checked(k, panel_task(k, "lun.readable", NULL, l), label, wanted, NULL);
}

static void
lun_place_row(struct panel_maker *k, const struct lun *l)
{
	const struct task *t = panel_task(k, "cluster.storage", NULL, l);
	const char *point = panel_value(k, t, "lun.point", NULL), *nodes = members_text(k);

	if (is_linux(k))
		panel_checked(k, t, panel_text(k, _("%s: mount"), l->name),
			      panel_text(k, _("on %s"), nodes),
			      point ? panel_text(k, _("%s on %s"), point, nodes) : NULL);
	else if (l->csv)
		panel_checked(k, t, panel_text(k, _("%s: mount"), l->name), "Cluster Shared Volume",
			      point);
	else if (*l->letter)
		lun_letter_row(k, l, t);
}

void
panel_luns(struct panel_maker *k)
{
	const struct lun *l;
	const struct node *n;

	vec_each(l, &k->model->luns) {
		const struct task *format = panel_task(k, "lun.formatted", NULL, l);
		const char *id = panel_value(k, format, "lun.fsuuid", NULL);
		const char *content = !is_linux(k) ? "NTFS" : l->use == LUN_QUORUM ? "SBD" : "GFS2";

		vec_each(n, &k->model->nodes)
			lun_node_row(k, l, n, format && format->state == TASK_CHANGED);
		panel_checked(k, format, panel_text(k, _("%s: content"), l->name), content,
			      id ? panel_text(k, "%s, %s", content, id) : NULL);
		lun_place_row(k, l);
	}
}

/* ---- cluster and quorum ---- */

static void
member_row(struct panel_maker *k, const struct node *n)
{
	const struct task *t = panel_task(k, "cluster.member", n, NULL);
	const struct status_node *now = k->status ? status_node(k->status, n->name) : NULL;
	const char *label = panel_text(k, _("Member %s"), n->name);
	enum platform platform = k->model->cluster.platform;

	if (t && now && now->state != MEMBER_UNKNOWN && view_task_word(t) == VIEW_OK)
		panel_add(k, label, member_state_word(MEMBER_ONLINE, platform),
			  member_state_word(now->state, platform),
			  now->state == MEMBER_ONLINE ? VIEW_OK : VIEW_UNKNOWN);
	else
		panel_checked(k, t, label, member_state_word(MEMBER_ONLINE, platform), _("member"));
}

/* Only the running cluster knows its votes. Windows gives and takes the witness's vote itself. */
static void
votes_row(struct panel_maker *k)
{
	const struct status *now = k->status;
	const struct node *n;
	unsigned nodes = 0;

	vec_each(n, &k->model->nodes)
		nodes += (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
	const char *wanted = !is_linux(k)	      ? panel_text(k, _("%u and a witness"), nodes)
			     : *k->model->quorum.vote ? panel_text(k, _("%u and a QDevice"), nodes)
						      : panel_text(k, "%u", nodes);

	if (now && now->viewer)
		panel_add(k, _("Votes"), wanted,
			  panel_text(k, _("%u of %u, %u needed"), now->votes, now->expected,
				     now->needed),
			  !now->quorate ? VIEW_FAILED
			  : now->votes < now->expected ? VIEW_UNKNOWN : VIEW_OK);
	else
		panel_add(k, _("Votes"), wanted, _("not reported"), VIEW_UNASKED);
}

/* Its check waits for every new LUN, while the cluster keeps the witness that it has. */
static void
witness_row(struct panel_maker *k, const char *wanted)
{
	const struct task *t = panel_task(k, "quorum.ready", NULL, NULL);
	const struct status_node *now =
		k->status && k->status->viewer ? status_node(k->status, k->status->viewer->name)
					       : NULL;

	if (t && view_task_word(t) == VIEW_STOPPED && now && now->witness == KNOWN_YES)
		panel_add(k, _("Witness"), wanted, _("current one online"), VIEW_UNASKED);
	else
		panel_checked(k, t, _("Witness"), wanted, NULL);
}

static void
quorum_rows(struct panel_maker *k)
{
	const struct model *m = k->model;
	const struct lun *luns[MAILBOXES_MAX];
	size_t count = model_mailboxes(m, luns);
	CLEAN_STR names = STR_INIT(900);
	const struct node *n;

	for (size_t i = 0; i < count; i++)
		str_addf(&names, "%s%s", i ? ", " : "LUN ", luns[i]->name);
	if (!is_linux(k)) {
		witness_row(k, *m->quorum.share ? m->quorum.share : str_text(&names));
		return;
	}
	vec_each(n, &m->nodes) {
		const struct task *t = panel_task(k, "quorum.joined", n, NULL);

		if (t && view_task_word(t) == VIEW_OK)
			t = panel_task(k, "quorum.ready", n, NULL);
		panel_checked(k, t, panel_text(k, _("%s on %s"), "SBD", n->name), str_text(&names),
			      NULL);
	}
	panel_checked(k, panel_task(k, "vote.given", NULL, NULL), "QDevice", m->quorum.vote, NULL);
}

void
panel_cluster(struct panel_maker *k)
{
	const struct cluster *c = &k->model->cluster;
	const char *holder = k->status ? k->status->address_on : "";
	const struct node *n;

	panel_checked(k, panel_task(k, "cluster.member", NULL, NULL), _("Cluster"), c->name, NULL);
	panel_checked(k, panel_task(k, "cluster.address", NULL, NULL), _("Address"), c->address,
		      *holder ? panel_text(k, _("%s on %s"), c->address, holder) : NULL);
	vec_each(n, &k->model->nodes)
		member_row(k, n);
	votes_row(k);
	panel_heading(k, _("Quorum"));
	quorum_rows(k);
}
