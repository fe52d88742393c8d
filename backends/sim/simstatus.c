/* The rows that a simulated node prints: its view of the cluster, and the lines of the world. */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/simload.h"
#include "backends/sim/simversions.h"
#include "engine/model/networks.h"
#include "engine/model/timers.h"
#include "engine/model/target.h"

enum { ROOT_MIB = 410 * 1024 };

#define ROW(e, format, ...) exec_say(e, "@%s row\t" format, (e)->req.nonce, __VA_ARGS__)

/* ---- guests ---- */

static bool
hypervisor_answers(const struct exec *e)
{
	return !sim_world_get(&e->on->sim->world, "hypervisor", e->on->name);
}

/* An apply in another terminal is moving the VM, or was quit meanwhile. */
static void
job_row(struct exec *e, const char *vm)
{
	CLEANUP(freep) char *key = xasprintf("vm/move(%s)", vm);
	struct sim_job **j;

	vec_each(j, &e->on->sim->world.jobs)
		if (!(*j)->over && !strcmp((*j)->key, key) && !strcmp((*j)->node, e->on->name))
			ROW(e, "job\t%s\tmove", vm);
}

static void
vm_rows(struct exec *e, const struct sim_cluster *c, const struct failover_vm *v)
{
	const struct sim *s = e->on->sim;
	const char *home = sim_world_get(&s->world, "home", v->name);
	const char *paused = sim_world_get(&s->world, "paused", v->name);
	bool runs = v->host != FAILOVER_NOWHERE && c->f.hosts[v->host].takes_vms;
	const char *node = runs ? c->f.hosts[v->host].name : "-";
	char id[PATH_SIZE], mib[24] = "-";

	simcluster_vm_id(s, v->name, id);
	if (v->memory_known)
		snprintf(mib, sizeof mib, "%llu", (unsigned long long)v->memory_bytes >> 20);
	ROW(e, "vm\t%s\t%s\t%s\t%s", id, runs ? "running" : v->wanted ? "down" : "stopped", node,
	    mib);
	ROW(e, "domain\t%s\t%s", id, v->name);
	if (!strcmp(node, e->on->name) && !hypervisor_answers(e))
		ROW(e, "guest\t%s\tunknown\t%s\tyes", v->name, mib);
	else if (!strcmp(node, e->on->name) && !sim_world_has(&s->world, "crashed", v->name))
		ROW(e, "guest\t%s\t%s\t%s\tyes\t%s", v->name, paused ? "paused" : "running", mib,
		    paused ? paused : "-");
	if (v->vm && simdisks_has_saved_memory(s, v->vm))
		ROW(e, "saved\t%s", id);
	if (!runs && sim_world_has(&s->world, "bootdue", v->name))
		ROW(e, "boot-due\t%s", id);
	if (!runs || !strcmp(node, e->on->name))
		simversions_status(e, v->name);
	job_row(e, v->name);
	if (home)
		ROW(e, "left\t%s\t%s", home, id);
	CLEANUP(freep) char *pair = xasprintf("%s\t%s", e->on->name, v->name);

	if (sim_world_has(&s->world, "had", pair))
		ROW(e, "had\t%s", pair);
}

static void
source_rows(struct exec *e)
{
	const char *own = sim_world_get(&e->on->sim->world, "image", e->on->name);

	if (own)
		ROW(e, "source\timage\t%s\t400", own);
	if (e->on->sim->model->cluster.platform == PLATFORM_HYPERV) {
		ROW(e, "source\tinstall\t%s\t700", "C:\\images\\simulated-setup.iso");
		ROW(e, "source\timage\t%s\t900", "C:\\images\\simulated-server.vhdx");
	} else {
		ROW(e, "source\tinstall\t%s\t700", "/srv/simulated-netinst.iso");
		ROW(e, "source\timage\t%s\t400", "/srv/simulated-server.qcow2");
	}
}

/* The lines "guest NAME NODE [STATE MIB SHARED]". */
static void
guest_rows(struct exec *e)
{
	size_t at = 0;

	for (const char *line; (line = sim_world_next(&e->on->sim->world, "guest", &at));) {
		CLEANUP(freep) char *copy = xstrdup(line);
		char *rest = copy;
		const char *name = strsep(&rest, "\t"), *node = strsep(&rest, "\t");

		if (node && !strcmp(node, e->on->name))
			ROW(e, "guest\t%s\t%s", name, rest ? rest : "running\t1024\tyes");
	}
}

/* ---- the cluster ---- */

static void
fenced_rows(struct exec *e)
{
	char node[NAME_SIZE], kind[NAME_SIZE], when[32];
	size_t at = 0;
	struct tm tm;

	for (const char *line; (line = sim_world_next(&e->on->sim->world, "event", &at));) {
		CLEANUP(freep) char *copy = xstrdup(line);
		char *rest = copy;
		time_t seconds = (time_t)(atoll(strsep(&rest, "\t")) / 1000);

		str_put(node, sizeof node, rest ? strsep(&rest, "\t") : "");
		str_put(kind, sizeof kind, rest ? strsep(&rest, "\t") : "");
		if (!strcmp(kind, "fence") && gmtime_r(&seconds, &tm) &&
		    strftime(when, sizeof when, "%F %TZ", &tm))
			ROW(e, "fenced\t%s\t%s", node, when);
	}
}

static const char *
host_state(const struct sim_cluster *c, int i)
{
	if (!c->f.hosts[i].member)
		return failover_has(c->unclean, i) ? "unclean" : "offline";
	return c->f.hosts[i].takes_vms ? "online" : "drained";
}

static void
cluster_rows(struct exec *e, const struct sim_cluster *c)
{
	const struct sim *s = e->on->sim;
	const char *address = simvalues_applied(s, "cluster/address", "cluster.address");
	const char *first = NULL;

	for (int i = 0; i < (int)c->f.n; i++) {
		const struct failover_host *h = &c->f.hosts[i];

		ROW(e, "node\t%s\t%s", h->name, host_state(c, i));
		if (!first && h->member && h->takes_vms)
			first = h->name;
	}
	ROW(e, "fencing\t%s", "ready");
	if (first)
		ROW(e, "address\t%s\t%s", first, address ? address : s->model->cluster.address);
	fenced_rows(e);
}

/* ---- the node ---- */

/* Only the disks of VMs take space, unless a line "free" names its LUN or its node. */
static void
space_row(struct exec *e, const char *kind, const char *name, unsigned long long size_mib)
{
	const char *mib = sim_world_get(&e->on->sim->world, "free", name);
	const char *root = e->on->sim->model->cluster.platform == PLATFORM_LINUX ? "/" : "C:\\";
	unsigned long long used = strcmp(kind, "lun") ? 0 : simdisks_used(e->on->sim, name) >> 20;

	ROW(e, "space\t%s\t%s\t%llu\t%llu", kind, strcmp(kind, "root") ? name : root,
	    mib ? strtoull(mib, NULL, 10) : used < size_mib ? size_mib - used : 0, size_mib);
}

/* A simulated attached LUN has two paths. */
static void
paths_row(struct exec *e, const struct lun *l)
{
	const struct sim *s = e->on->sim;
	const struct target *t = model_target(s->model, l->target);
	const char *cut = sim_world_get(&s->world, "cut", e->on->name);
	CLEAN_STR lost = STR_INIT(4096);
	struct node_paths paths;

	target_paths(s->model, t, model_node(s->model, e->on->name), &paths);
	size_t all = t->kind == TARGET_ATTACHED ? 2 : paths.n, up = all;

	for (const struct node_path *p = paths.at; cut && p < paths.at + paths.n; p++)
		if (p->nic && (word_in(cut, p->nic->name) || word_in(cut, p->portal.address)))
			str_addf(&lost, "%s%s (%s)", up-- < all ? ", " : "\t", p->portal.address,
				 p->nic->name);
	ROW(e, "paths\t%s\t%zu\t%zu%s", l->name, up, all, str_text(&lost));
}

static void
lun_rows(struct exec *e, const struct lun *l)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *key = xasprintf("cluster/storage(%s)", l->name);
	const char *bytes = simvalues_applied(s, key, "lun.size");
	CLEANUP(freep) char *fact = xasprintf("lun.connected(%s,%s)", e->on->name, l->name);
	bool is_new = !s->model->cluster.adopted && !sim_world_has(&s->world, "fact", fact);
	bool lost = simcluster_lun_is_lost(s, l);

	if (is_new)
		return;
	ROW(e, "lun\t%s\t%s\t%s", l->name, e->on->name, lost ? "lost" : "ok");
	if (lost)
		return;
	paths_row(e, l);
	if (l->use != LUN_QUORUM && l->size)
		space_row(e, "lun", l->name, (bytes ? strtoull(bytes, NULL, 10) : l->size) >> 20);
}

static void
storage_rows(struct exec *e, const struct sim_cluster *c)
{
	const struct model *m = c->f.model;
	unsigned lost = c->f.hosts[failover_host(&c->f, e->on->name)].disks_lost;
	const struct lun *l;

	vec_each(l, &m->luns)
		if (!model_lun_leaves(m, l))
			lun_rows(e, l);
	for (size_t i = 0; i < c->f.disks; i++)
		ROW(e, "%s\t%s\t%s", c->f.platform == PLATFORM_LINUX ? "sbd" : "witness",
		    c->disk_names[i], lost >> i & 1 ? "lost" : "ok");
}

static void
host_rows(struct exec *e, const struct sim_cluster *c, bool member)
{
	const struct sim *s = e->on->sim;
	const struct network *net;
	unsigned links = 0, members = 0;

	for (size_t i = 0; i < c->f.n; i++)
		members += c->f.hosts[i].member;
	vec_each(net, &s->model->networks)
		links += member && net->use != NET_STORAGE;
	net = networks_fallback(s->model);
	links += member && net && net->use == NET_ENTERPRISE;
	bool unplugged = links > 1 && sim_world_has(&s->world, "unplugged", e->on->name);
	/* A link of Corosync is up only while it reaches a peer. */
	unsigned up = members < 2 && c->f.platform == PLATFORM_LINUX ? 0 : links - unplugged;

	ROW(e, "host\t%llu\t%u\t%u\t-",
	    (unsigned long long)simcluster_node_bytes(s, e->on->name) >> 20, up, links);
	ROW(e, "hypervisor\t%s", hypervisor_answers(e) ? "ok" : "silent");
	if (member && members == 1 && c->votes.quorate && failover_is_pair(&c->f) &&
	    !s->model->cluster.adopted)
		ROW(e, "%s", "runs-alone");
	if (member && timers_reserve(s->model))
		ROW(e, "%s", "reservable");
	if (unplugged && s->model->cluster.platform == PLATFORM_LINUX &&
	    !networks_fallback(s->model))
		ROW(e, "local\t%s", "frozen");
}

/* A simulated NIC reports no speed. */
static void
route_rows(struct exec *e, const struct sim_cluster *c)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *key = xasprintf("cluster/capacity(%s)", e->on->name);
	const char *applied = simvalues_applied(s, key, "cluster.migration");

	for (size_t i = 0; applied && strcmp(applied, "-") != 0 && i < c->f.n; i++) {
		const struct node *peer = model_node(s->model, c->f.hosts[i].name);
		const struct network *net = networks_migration(s->model, e->on->node, peer);

		if (net)
			ROW(e, "route\t%s\t%s", peer->name, net->name);
	}
}

static void
lines_print(struct exec *e, const char *kind)
{
	size_t at = 0;

	for (const char *line; (line = sim_world_next(&e->on->sim->world, kind, &at));)
		ROW(e, "%s", line);
}

static void
hypervisor_rows(struct exec *e, const struct sim_cluster *c)
{
	bool member = simcluster_is_member(c, e->on->name);
	const struct failover_vm *v;

	host_rows(e, c, member);
	if (member) {
		storage_rows(e, c);
		cluster_rows(e, c);
		route_rows(e, c);
	} else if (simcluster_awaits_sbd(c, e->on->sim, e->on->name)) {
		ROW(e, "starting\t%s", "sbd");
	}
	vec_each(v, &c->f.vms)
		vm_rows(e, c, v);
	guest_rows(e);
	simload_rows(e, c);
	if (sim_world_has(&e->on->sim->world, "halted", "cluster"))
		ROW(e, "trouble\t%s", "halted");
	lines_print(e, "row");
}

/* A drill writes its end state into the world at once. Until then, its node and VMs are away. */
static void
crash_show(struct sim_cluster *c, const struct sim_drill *d)
{
	const struct failover_loss lost = { .hosts = failover_bit(&c->f, d->args.node) };
	struct failover_vm *v;

	if (!lost.hosts)
		return;
	c->votes = failover_quorum(&c->f, &lost);
	c->f.hosts[failover_host(&c->f, d->args.node)].member = false;
	if (d->crash == CRASH_UNFENCED)
		c->unclean |= lost.hosts;
	vec_each(v, &c->f.vms)
		if (d->crash != CRASH_VM_STARTED && word_in(d->crashed, v->name))
			v->host = FAILOVER_NOWHERE;
}

static void
status_rows(struct exec *e)
{
	CLEANUP(freep) char *reports = xasprintf("reports\t%s", e->on->name);
	const struct sim_drill *drill = &e->on->sim->drill;
	CLEANUP(simcluster_done) struct sim_cluster c;

	simcluster_recover(e->on->sim);
	simcluster_init(&c, e->on->sim);
	if (drill->crash && !strcmp(drill->args.node, e->on->name))
		return;
	if (drill->crash)
		crash_show(&c, drill);
	space_row(e, "root", e->on->name, ROOT_MIB);
	hypervisor_rows(e, &c);
	lines_print(e, reports);
	if (simcluster_is_member(&c, e->on->name))
		ROW(e, "cluster\t%s\t%u\t%u\t%u", c.votes.quorate ? "quorate" : "inquorate",
		    c.votes.votes, c.votes.needed, c.votes.expected);
	else
		ROW(e, "cluster\t%s", "down");
}

void
simstatus_rows(struct exec *e, const struct task *t)
{
	CLEANUP(freep) char *kinds = xstrdup(t->step->sim_rows);

	for (char *rest = kinds, *kind; (kind = strsep(&rest, " "));) {
		const char *line;
		size_t at = 0;

		if (!strcmp(kind, "status"))
			status_rows(e);
		if (!strcmp(kind, "source"))
			source_rows(e);
		if (!strcmp(kind, "space"))
			space_row(e, "root", e->on->name, ROOT_MIB);
		while ((line = sim_world_next(&e->on->sim->world, kind, &at)))
			ROW(e, "%s\t%s", kind, line);
	}
}
