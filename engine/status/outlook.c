/* What waits for the cause of an outage, and whether it goes on by itself. That is promised only
 * where the nodes' answers show it, and where bascule has made the settings that it rests on. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

enum { TEXT_MAX = 2048 };

struct names {
	size_t n;
	const char *text;
};

static void __attribute__((format(printf, 2, 3)))
say(struct status *s, const char *fmt, ...)
{
	char text[TEXT_MAX];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	s->outlook = status_join(s, s->outlook, " ", text);
}

static struct names
names_of(struct status *s, const char *const *all, size_t n)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	status_names_add(&text, all, n, STATUS_NAMED, false);
	return (struct names){ n, arena_strdup(s->arena, str_text(&text)) };
}

static struct names
vms_that(struct status *s, bool (*fit)(const struct status *s, const struct status_vm *v))
{
	VEC(const char *) all = { 0 };
	const struct status_vm *v;

	vec_each(v, &s->vms)
		if (fit(s, v))
			vec_push(&all, v->name);
	struct names names = names_of(s, all.at, all.n);

	vec_free(&all);
	return names;
}

static struct names
nodes_that(struct status *s, bool (*fit)(const struct status_node *n))
{
	VEC(const char *) all = { 0 };
	struct status_node **n;

	vec_each(n, &s->members)
		if (fit(*n))
			vec_push(&all, (*n)->node->name);
	struct names names = names_of(s, all.at, all.n);

	vec_free(&all);
	return names;
}

static bool
is_linux(const struct status *s)
{
	return s->model->cluster.platform == PLATFORM_LINUX;
}

/* ---- nodes ---- */

static bool
node_is_absent(const struct status_node *n)
{
	return !status_is_member(n) && n->reach == REACH_SILENT && !n->slow;
}

static bool
node_is_idle(const struct status_node *n)
{
	return n->answers && !n->service && !n->start;
}

static bool
node_is_starting(const struct status_node *n)
{
	return n->start != START_NONE;
}

static bool
node_awaits_sbd(const struct status_node *n)
{
	return n->start == START_AWAITS_SBD;
}

static bool
node_is_apart(const struct status_node *n)
{
	return n->service && n->state >= MEMBER_OFFLINE;
}

static bool
node_is_alive(const struct status_node *n)
{
	return n->reach != REACH_SILENT || n->slow;
}

static bool
reads_sbd(const struct status_node *n)
{
	const struct status_disk *d;
	size_t read = 0;

	vec_each(d, &n->sbd)
		read += d->reached == KNOWN_YES;
	return status_is_member(n) && 2 * read > n->sbd.n;
}

/* With two votes, a node does without its SBD devices only beside the other node, or after it has
 * recorded there that it runs alone. */
static bool
resets_alone(const struct status *s, const struct status_node *n)
{
	return is_linux(s) && n && n->sbd.n && !reads_sbd(n) && s->expected == 2 && s->votes == 1 &&
	       !n->runs_alone;
}

/* Returns false if there is no such node. */
static bool
apart_tell(struct status *s)
{
	struct names apart = nodes_that(s, node_is_apart);

	if (apart.n)
		say(s, _("The cluster service runs on %s, but has no contact with %s. If this "
			 "lasts, check the cluster networks."), apart.text, s->viewer->name);
	return apart.n;
}

/* ---- the storage ---- */

static bool
needs_lost_lun(const struct status *s, const struct status_vm *v)
{
	const struct status_lun *l;

	if (v->state == GUEST_STOPPED || (v->control == CONTROL_OUTSIDE && !status_is_active(v)))
		return false;
	vec_each(l, &s->luns)
		if (!l->reached && status_needs_lun(v, l->name))
			return true;
	return false;
}

/* A guest gives up on an emulated disk, and nothing is certain while a node awaits fencing. */
static bool
outlasts_storage(const struct status *s, const struct status_vm *v)
{
	const struct status_node *n = status_node(s, v->node);

	return needs_lost_lun(s, v) && v->state == GUEST_RUNNING && n && n->answers &&
	       is_linux(s) && !s->model->cluster.adopted && s->quorate &&
	       !status_has(s, TROUBLE_NODE_UNCLEAN) && !resets_alone(s, n) && v->vm &&
	       (!*v->vm->bus || !strcmp(v->vm->bus, "virtio"));
}

static bool
may_need_start(const struct status *s, const struct status_vm *v)
{
	return needs_lost_lun(s, v) && !outlasts_storage(s, v);
}

/* Before the cluster has started, or while it is down. */
static void
cold_storage_tell(struct status *s)
{
	struct names waiting = nodes_that(s, node_is_starting);
	struct names absent = nodes_that(s, node_is_absent);

	if (!waiting.n || nodes_that(s, node_is_idle).n || s->model->cluster.adopted ||
	    status_trouble(s, "sbd-fails"))
		say(s, _("Bring the storage back. If the cluster does not start then, run "
			 "'bascule startup'."));
	else if (absent.n)
		say(s, P_("%s waits for the storage, and may then wait for %s.",
			  "%s wait for the storage, and may then wait for %s.", waiting.n),
		    waiting.text, absent.text);
	else
		say(s, P_("%s waits for the storage, and starts by itself when it is back.",
			  "%s wait for the storage, and start by themselves when it is back.",
			  waiting.n), waiting.text);
}

static void
unsure_tell(struct status *s, struct names vms)
{
	if (vms.n)
		say(s, P_("%s needs the storage, and may have to be started when it is back.",
			  "%s need the storage, and may have to be started when it is back.",
			  vms.n), vms.text);
}

static void
storage_tell(struct status *s)
{
	struct names sure = vms_that(s, outlasts_storage), unsure = vms_that(s, may_need_start);

	if (!s->quorate && !s->luns.n) {
		cold_storage_tell(s);
		return;
	}
	if (resets_alone(s, status_node(s, s->viewer->name)))
		say(s, _("%s is the only member, so SBD is about to reset it."), s->viewer->name);
	if (sure.n)
		say(s, P_("%s waits for the storage, and continues by itself when it is back.",
			  "%s wait for the storage, and continue by themselves when it is back.",
			  sure.n), sure.text);
	unsure_tell(s, unsure);
	if (!sure.n && !unsure.n && s->luns.n && !status_trouble(s, "storage-unknown"))
		say(s, _("No VM is known to wait for it."));
}

/* ---- no answer ---- */

static void
silence_tell(const struct reading *r)
{
	struct status *s = r->s;
	struct names alive = nodes_that(s, node_is_alive);
	const struct step_row *server = row_next(r, "space", NULL, false);

	if (alive.n) {
		for (size_t i = 0; i < s->nodes.n; i++)
			if (s->nodes.at[i].answers)
				return;
		say(s, P_("%s is up, but gives no status, so the VMs may be running.",
			  "%s are up, but give no status, so the VMs may be running.", alive.n),
		    alive.text);
		say(s, _("'bascule doctor' tests the SSH access."));
		return;
	}
	if (!*s->shown.at[0]->id) {
		say(s, _("Check its own network. The VMs may be running."));
	} else if (server) {
		say(s, _("%s answers, so check the hypervisors' power and network. It is unknown "
			 "whether the VMs are running."), server->node->name);
	} else {
		say(s, _("Check the network of this admin host, then the site's power and network. "
			 "It is unknown whether the VMs are running."));
	}
}

/* ---- the cluster and its members ---- */

static bool
is_of_cluster(const struct status *s, const struct status_vm *v)
{
	(void)s;
	return v->control != CONTROL_OUTSIDE;
}

static void
no_cluster_tell(struct status *s)
{
	struct names absent = nodes_that(s, node_is_absent);

	if (absent.n)
		say(s, _("It may need the votes of %s. Power all nodes on, then run 'bascule "
			 "startup'."), absent.text);
	else if (vms_that(s, is_of_cluster).n)
		say(s, _("It is not starting: run 'bascule startup'."));
}

static void
no_quorum_tell(struct status *s)
{
	struct names absent = nodes_that(s, node_is_absent), idle = nodes_that(s, node_is_idle);

	if (idle.n)
		say(s, _("The cluster service is not starting on %s: run 'bascule startup'."),
		    idle.text);
	if (idle.n || apart_tell(s) || !absent.n)
		return;
	if (status_trouble(s, "alone-soon")) {
		say(s, _("%s goes on alone within minutes, unless %s comes back."), s->viewer->name,
		    absent.text);
		return;
	}
	if (s->model->cluster.adopted || status_has(s, TROUBLE_NODE_UNCLEAN))
		say(s, _("No VM can start or move. Bring back %s."), absent.text);
	else
		say(s, P_("It waits for %s, and goes on by itself when that node is back.",
			  "It waits for %s, and goes on by itself when they are back.", absent.n),
		    absent.text);
	say(s, _("If that is impossible, see 'bascule resume FILE %s --alone'."), s->viewer->name);
}

static bool
awaits_fencing(const struct status *s, const struct status_vm *v)
{
	const struct status_node *n = status_member(s, v->node);

	return v->control == CONTROL_MANAGED &&
	       (v->state == GUEST_DOWN || (n && n->state == MEMBER_UNCLEAN));
}

static void
unclean_tell(struct status *s)
{
	struct names vms = vms_that(s, awaits_fencing);

	if (!is_linux(s)) {
		say(s, _("The cluster waits for a while, by default 4 minutes, and then fails over "
			 "by itself."));
		return;
	}
	if (vms.n)
		say(s, P_("%s waits for that before it restarts.",
			  "%s wait for that before they restart.", vms.n), vms.text);
	if (s->fencing && nodes_that(s, reads_sbd).n)
		say(s, _("The cluster fences by itself, and shared file systems wait meanwhile."));
	else
		say(s, _("Fencing may be impossible, and shared file systems wait for it."));
	say(s, _("If this lasts, run on %s: stonith_admin --history '*'"), s->viewer->name);
}

static bool
is_unsettled(const struct status *s, const struct status_vm *v)
{
	return is_of_cluster(s, v) && v->state != GUEST_RUNNING && v->state != GUEST_STOPPED;
}

static bool
has_no_room(const struct status *s, const struct status_vm *v)
{
	CLEANUP(failover_done) struct failover f = { 0 };

	if (v->state != GUEST_DOWN || v->control != CONTROL_MANAGED)
		return false;
	status_failover(s, &f);
	for (int host = 0; host < (int)f.n; host++)
		if (failover_fits(&f, &f.vms.at[v - s->vms.at], host))
			return false;
	return true;
}

static void
offline_tell(struct status *s)
{
	struct names absent = nodes_that(s, node_is_absent), idle = nodes_that(s, node_is_idle);
	struct names waiting = nodes_that(s, node_awaits_sbd);
	struct names stranded = s->quorate ? vms_that(s, has_no_room) : (struct names){ 0 };

	if (stranded.n)
		say(s, P_("%s waits: no other node can run it.",
			  "%s wait: no other node can run them.", stranded.n), stranded.text);
	else if (s->quorate && !vms_that(s, is_unsettled).n)
		say(s, _("No VM is down."));
	apart_tell(s);
	if (idle.n)
		say(s, _("The cluster service is not starting on %s: run 'bascule startup'."),
		    idle.text);
	if (s->model->cluster.adopted)
		return;
	if (waiting.n)
		say(s, P_("%s joins by itself when the SBD devices are back.",
			  "%s join by themselves when the SBD devices are back.", waiting.n),
		    waiting.text);
	if (absent.n && s->quorate)
		say(s, P_("%s rejoins by itself when it boots.",
			  "%s rejoin by themselves when they boot.", absent.n), absent.text);
}

static bool
has_no_link(const struct status_node *n)
{
	return status_is_member(n) && n->links && !n->links_up;
}

static bool
lacks_link(const struct status_node *n)
{
	return status_is_member(n) && n->links_up < n->links;
}

static void
warning_tell(struct status *s, const struct status_trouble *t)
{
	const struct status_node *n = status_node(s, t->node);

	if (!s->quorate || !n)
		return;
	if (t->kind == TROUBLE_LINK && lacks_link(n) && !nodes_that(s, has_no_link).n)
		say(s, _("The cluster goes on, and uses a repaired link again by itself."));
	if (t->kind == TROUBLE_NODE_SILENT && status_is_member(n) && !n->answers && !n->slow)
		say(s, _("The cluster has not lost a member, so only SSH may be affected."));
}

void
status_outlook_set(const struct reading *r, bool storage)
{
	struct status *s = r->s;
	const struct status_trouble *t = s->shown.at[0];

	if (t->kind == TROUBLE_NO_ANSWER)
		silence_tell(r);
	else if (!s->viewer)
		return;
	else if (storage && t->kind == TROUBLE_HALTED)
		say(s, _("Bring the storage back first."));
	else if (storage)
		storage_tell(s);
	else if (t->kind == TROUBLE_NO_CLUSTER)
		no_cluster_tell(s);
	else if (t->kind == TROUBLE_NO_QUORUM)
		no_quorum_tell(s);
	else if (t->kind == TROUBLE_NODE_UNCLEAN)
		unclean_tell(s);
	else if (t->kind == TROUBLE_NODE_OFFLINE)
		offline_tell(s);
	else if (t->kind == TROUBLE_LUN)
		unsure_tell(s, vms_that(s, needs_lost_lun));
	else if (t->kind == TROUBLE_FROZEN)
		say(s, _("The VMs continue by themselves when the link is back."));
	else
		warning_tell(s, t);
}
