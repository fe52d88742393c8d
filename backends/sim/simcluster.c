/* Members, votes and the places of VMs in the simulated world. */
#include "backends/sim/simcluster.h"

#include "backends/sim/simguest.h"
#include "backends/sim/simsite.h"
#include "engine/model/field.h"
#include "engine/model/hyperv.h"

/* ---- the world's lines ---- */

static bool
has_fact(const struct sim *s, const char *fact, const char *object)
{
	CLEANUP(freep) char *text = xasprintf("%s(%s)", fact, object);

	return s->model->cluster.adopted || sim_world_has(&s->world, "fact", text);
}

/* The OBJECT of the next "FACT(OBJECT)", or NULL. `start` is "FACT(". */
static const char *
object_next(struct sim_cluster *c, const struct sim *s, const char *start, size_t *at)
{
	for (const char *fact; (fact = sim_world_next_fact(&s->world, start, at));) {
		fact += strlen(start);
		if (str_ends(fact, ")"))
			return arena_printf(c->arena, "%.*s", (int)strlen(fact) - 1, fact);
	}
	return NULL;
}

/* On Linux, a node that alone has lost the storage is fenced, and then waits for SBD. */
static bool
is_lost(const struct sim *s, const char *name)
{
	const struct node *n = model_node(s->model, name);

	if (s->model->cluster.platform == PLATFORM_LINUX &&
	    sim_world_has(&s->world, "diskless", name))
		return true;
	return n ? sim_is_lost(s, n) : sim_world_has(&s->world, "down", name);
}

/* A site with a VM that is too large for the usual node has servers that can each run all VMs. */
static uint64_t
default_node_mib(const struct model *m)
{
	uint64_t all_mib = 0, server_mib = 16384;
	const struct vm *vm;
	bool is_large = false;

	vec_each(vm, &m->vms) {
		all_mib += vm->memory >> 20;
		is_large |= vm->memory >> 20 > SITE_VM_MEMORY_MIB;
	}
	while (server_mib - SITE_OWN_MEMORY_MIB < all_mib)
		server_mib *= 2;
	return is_large ? server_mib - SITE_OWN_MEMORY_MIB : SITE_VM_MEMORY_MIB;
}

uint64_t
simcluster_node_bytes(const struct sim *s, const char *node)
{
	const char *mib = sim_world_get(&s->world, "memory", node);

	if (!mib)
		mib = sim_world_get(&s->world, "memory", "*");
	return (mib ? strtoull(mib, NULL, 10) : default_node_mib(s->model)) << 20;
}

void
simcluster_memory_keep(struct sim *s)
{
	unsigned long long size = default_node_mib(s->model);
	CLEANUP(freep) char *mib = xasprintf("%llu", size);

	if (!sim_world_get(&s->world, "memory", "*"))
		sim_world_set(&s->world, "memory", "*", mib);
}

bool
simcluster_lun_is_lost(const struct sim *s, const struct lun *l)
{
	const struct target *t = model_target(s->model, l->target);

	return sim_world_has(&s->world, "lost", l->name) || (t && is_lost(s, t->node));
}

void
simcluster_vm_id(const struct sim *s, const char *name, char out[PATH_SIZE])
{
	const struct vm *vm = model_vm(s->model, name);
	struct vm unlisted = { 0 };

	str_put(unlisted.name, sizeof unlisted.name, name);
	sim_vm_id(s, vm ? vm : &unlisted, out);
}

const struct vm *
simcluster_vm_next(const struct sim *s, size_t *index, size_t *at, struct vm *unlisted)
{
	static const char start[] = "ha.role(";

	if (*index < s->model->vms.n)
		return &s->model->vms.at[(*index)++];
	for (const char *fact; (fact = sim_world_next_fact(&s->world, start, at));) {
		fact += strlen(start);
		CLEANUP(freep) char *name = xstrndup(fact, strlen(fact) - 1);

		if (model_vm(s->model, name))
			continue;
		*unlisted = (struct vm){ 0 };
		section_defaults(s->model, SECTION_VM, unlisted);
		str_put(unlisted->name, sizeof unlisted->name, name);
		return unlisted;
	}
	return NULL;
}

/* ---- the cluster before any loss ---- */

/* What the task was last applied with; NULL if it is not done, or was done by the first build. */
static const char *
done_setting(const struct sim *s, const char *key)
{
	return sim_world_has(&s->world, "done", key) ? sim_world_setting(&s->world, key) : NULL;
}

/* The SBD devices or the witness as they were last applied, or else those of the file. */
static void
disks_read(struct sim_cluster *c, const struct sim *s)
{
	const struct quorum *q = &s->model->quorum;
	struct failover *f = &c->f;
	const char *key = f->platform == PLATFORM_LINUX && f->n
		? arena_printf(c->arena, "cluster/quorum(%s)", f->hosts[0].name) : "cluster/quorum";
	const char *lun = done_setting(s, key), *share = done_setting(s, "cluster/witness");
	const char *names[MAILBOXES_MAX] = { lun ? lun : q->lun, q->lun2, q->lun3 };

	if (lun && f->platform == PLATFORM_LINUX) {
		const char *second = simvalues_applied(s, key, "quorum.lun2");
		const char *third = simvalues_applied(s, key, "quorum.lun3");

		names[1] = second ? second : q->lun2;
		names[2] = third ? third : q->lun3;
	}
	bool has_lun = lun && (!share || !strcmp(lun, q->lun));

	f->share_is_witness = !has_lun && (share || *q->share);
	memset(f->disk_luns, 0, sizeof f->disk_luns);
	c->disk_names[0] = arena_strdup(c->arena, share ? share : q->share);
	f->disks = f->share_is_witness;
	for (size_t i = 0; !f->share_is_witness && i < MAILBOXES_MAX; i++)
		if (*names[i] && strcmp(names[i], "-") != 0) {
			f->disk_luns[f->disks] = model_lun(s->model, names[i]);
			c->disk_names[f->disks++] = arena_strdup(c->arena, names[i]);
		}
}

static unsigned
disks_lost(const struct failover *f, const struct sim *s)
{
	const struct node *sharing = hyperv_share_node(s->model);
	unsigned lost = 0;

	if (f->share_is_witness)
		return sharing && sim_is_lost(s, sharing);
	for (size_t i = 0; i < f->disks; i++)
		if (f->disk_luns[i] && simcluster_lun_is_lost(s, f->disk_luns[i]))
			lost |= 1u << i;
	return lost;
}

static void
hosts_read(struct sim_cluster *c, const struct sim *s)
{
	struct failover *f = &c->f;
	size_t joined = 0, at = 0;

	for (size_t i = 0; i < f->n; i++)
		if (has_fact(s, "cluster.member", f->hosts[i].name))
			f->hosts[joined++] = f->hosts[i];
	f->n = joined;
	for (const char *name; (name = object_next(c, s, "cluster.member(", &at));)
		if (!failover_bit(f, name))
			failover_host_add(f, name);
	disks_read(c, s);
	for (struct failover_host *h = f->hosts; h < f->hosts + f->n; h++) {
		h->takes_vms = !sim_world_has(&s->world, "standby", h->name);
		h->disks_lost = disks_lost(f, s);
		h->memory_known = true;
		h->memory_bytes = simcluster_node_bytes(s, h->name);
	}
}

static void
vm_read(struct sim_cluster *c, const struct sim *s, const char *name)
{
	struct failover_vm *v = failover_vm_add(&c->f, name, model_vm(s->model, name));
	const struct lun *lun = v->vm ? model_lun(s->model, simdisks_lun(s, v->vm)) : NULL;
	const char *bytes = simvalues_vm_memory(s, name);
	char owner[NAME_SIZE];

	if (bytes)
		v->memory_known = str_to_u64(bytes, &v->memory_bytes);
	if (lun && simcluster_lun_is_lost(s, lun))
		v->diskless = UINT64_MAX;
	v->wanted = has_fact(s, "ha.started", name) && !sim_world_has(&s->world, "stopped", name);
	simdrill_owner(s, name, owner);
	if (v->wanted && !sim_world_has(&s->world, "halted", "cluster"))
		v->host = failover_host(&c->f, owner);
}

static void
vms_read(struct sim_cluster *c, const struct sim *s)
{
	const struct vm *vm;
	size_t at = 0;

	vec_each(vm, &s->model->vms)
		if (has_fact(s, "ha.role", vm->name))
			vm_read(c, s, vm->name);
	for (const char *name; (name = object_next(c, s, "ha.role(", &at));)
		if (!model_vm(s->model, name))
			vm_read(c, s, name);
}

/* ---- what is lost ---- */

/* The lines have no order. A lost host that no longer has a VM is taken to have been fenced
 * earlier; the others fail now, together with whatever else is lost. */
static uint64_t
hosts_crashed(const struct sim_cluster *c, const struct sim *s)
{
	const struct failover_vm *v;
	uint64_t crashed = 0;

	vec_each(v, &c->f.vms)
		if (v->host != FAILOVER_NOWHERE && is_lost(s, c->f.hosts[v->host].name))
			crashed |= UINT64_C(1) << v->host;
	return crashed;
}

static void
members_remove(struct failover *f, uint64_t hosts)
{
	struct failover_vm *v;

	for (int i = 0; i < (int)f->n; i++)
		if (failover_has(hosts, i))
			f->hosts[i].member = false;
	vec_each(v, &f->vms)
		if (failover_has(hosts, v->host))
			v->host = FAILOVER_NOWHERE;
}

bool
simcluster_awaits_sbd(const struct sim_cluster *c, const struct sim *s, const char *node)
{
	int host = failover_host(&c->f, node);

	if (c->f.platform != PLATFORM_LINUX || host == FAILOVER_NOWHERE ||
	    sim_world_has(&s->world, "outside", node))
		return false;
	size_t lost = (size_t)__builtin_popcount(c->f.hosts[host].disks_lost);

	return sim_world_has(&s->world, "diskless", node) || (lost && 2 * lost >= c->f.disks);
}

static void
losses_apply(struct sim_cluster *c, const struct sim *s)
{
	struct failover *f = &c->f;
	struct failover_loss away = { 0 }, crash = { .hosts = hosts_crashed(c, s) };
	enum failover_verdict verdict = failover_after(f, &crash);

	for (size_t i = 0; i < f->n; i++)
		if (is_lost(s, f->hosts[i].name) ||
		    sim_world_has(&s->world, "outside", f->hosts[i].name) ||
		    (sim_world_has(&s->world, "booting", f->hosts[i].name) &&
		     simcluster_awaits_sbd(c, s, f->hosts[i].name)))
			away.hosts |= UINT64_C(1) << i;
	if (verdict == FAILOVER_NO_PEER)
		away.hosts = failover_members(f);
	if (verdict == FAILOVER_NO_FENCING)
		c->unclean = crash.hosts;
	c->votes = failover_quorum(f, &away);
	if (!c->votes.quorate && sim_world_has(&s->world, "alone", "cluster")) {
		c->votes.needed = c->votes.votes;
		c->votes.quorate = true;
	}
	/* Windows stops its cluster service without quorum. Pacemaker lets the VMs run. */
	if (!c->votes.quorate && f->platform == PLATFORM_HYPERV)
		away.hosts = failover_members(f);
	members_remove(f, away.hosts);
}

void
simcluster_init(struct sim_cluster *c, const struct sim *s)
{
	*c = (struct sim_cluster){ .arena = arena_new() };
	failover_init(&c->f, s->model, true);
	c->f.qdevice_lost = is_lost(s, s->model->quorum.vote);
	hosts_read(c, s);
	vms_read(c, s);
	losses_apply(c, s);
}

void
simcluster_done(struct sim_cluster *c)
{
	failover_done(&c->f);
	arena_free(c->arena);
}

bool
simcluster_is_member(const struct sim_cluster *c, const char *node)
{
	return failover_members(&c->f) & failover_bit(&c->f, node);
}

bool
simstatus_quorate(const struct sim *s, const struct node *n)
{
	CLEANUP(simcluster_done) struct sim_cluster c;

	simcluster_init(&c, s);
	return n && c.votes.quorate && simcluster_is_member(&c, n->name);
}

/* ---- placing VMs ---- */

void
simcluster_vm_end(struct sim *s, const char *vm)
{
	if (sim_world_has(&s->world, "panics", vm))
		sim_world_put(&s->world, "panics", vm, false);
	if (sim_world_get(&s->world, "booted", vm))
		sim_world_set(&s->world, "booted", vm, NULL);
	if (sim_world_get(&s->world, "paused", vm))
		sim_world_set(&s->world, "paused", vm, NULL);
}

void
simcluster_vm_crash(struct sim *s, const char *vm)
{
	if (s->model->cluster.platform == PLATFORM_LINUX)
		simcluster_vm_end(s, vm);
	else if (sim_world_get(&s->world, "paused", vm))
		sim_world_set(&s->world, "paused", vm, NULL);
}

void
simcluster_had(struct sim *s, const char *node, const char *vm, bool had)
{
	CLEANUP(freep) char *pair = xasprintf("%s\t%s", node, vm);

	if (sim_world_has(&s->world, "had", pair) != had)
		sim_world_put(&s->world, "had", pair, had);
}

void
simstatus_evacuate(struct sim *s, const char *from)
{
	CLEANUP(simcluster_done) struct sim_cluster c;
	const struct failover_vm *v;
	char owner[NAME_SIZE];

	simcluster_init(&c, s);
	if (!c.votes.quorate || c.unclean || sim_world_has(&s->world, "halted", "cluster"))
		return;
	uint64_t emptied = failover_bit(&c.f, from);

	for (size_t i = 0; i < c.f.n; i++)
		emptied |= (uint64_t)!c.f.hosts[i].takes_vms << i;
	failover_place(&c.f, emptied);
	vec_each(v, &c.f.vms) {
		simdrill_owner(s, v->name, owner);
		if (v->host == FAILOVER_NOWHERE || v->host == failover_host(&c.f, owner))
			continue;
		if (is_lost(s, owner)) {
			simcluster_vm_crash(s, v->name);
			simcluster_had(s, owner, v->name, true);
		}
		sim_world_own(&s->world, v->name, c.f.hosts[v->host].name);
	}
}

void
simcluster_recover(struct sim *s)
{
	simstatus_evacuate(s, "");
	simguest_recover(s);
}

void
simcluster_destination(const struct sim *s, const char *vm, char out[NAME_SIZE])
{
	CLEANUP(simcluster_done) struct sim_cluster c;

	simcluster_init(&c, s);
	/* Steps of another author may give other facts. The cluster is then that of the file. */
	if (!c.f.n) {
		failover_done(&c.f);
		failover_init(&c.f, s->model, false);
	}
	struct failover_vm *v = failover_vm(&c.f, vm);

	if (!v)
		v = failover_vm_add(&c.f, vm, model_vm(s->model, vm));
	simdrill_owner(s, vm, out);
	v->host = failover_host(&c.f, out);
	int host = failover_destination(&c.f, v);

	str_put(out, NAME_SIZE, host == FAILOVER_NOWHERE ? "" : c.f.hosts[host].name);
}

/* True if the VM fits on the host, and the other waiting VMs still find one each. */
static bool
start_is_harmless(const struct failover *f, const struct failover_vm *v, int host)
{
	CLEANUP(failover_done) struct failover trial;

	failover_copy(&trial, f);
	failover_vm(&trial, v->name)->host = host;
	return failover_fits(f, v, host) && !failover_place(&trial, 0);
}

/* On Hyper-V, a VM starts on the node that has created it if it can. */
bool
simcluster_start(struct sim *s, const struct vm *vm, bool trial)
{
	CLEANUP(simcluster_done) struct sim_cluster c;
	const struct vm *other;
	struct failover_vm *v;
	char owner[NAME_SIZE];

	simcluster_init(&c, s);
	if (has_fact(s, "ha.started", vm->name))
		return true;
	vec_each(other, &s->model->vms) {
		if (other->state != PRESENT || has_fact(s, "ha.started", other->name))
			continue;
		if (!(v = failover_vm(&c.f, other->name)))
			v = failover_vm_add(&c.f, other->name, other);
		v->wanted = true;
	}
	v = failover_vm(&c.f, vm->name);
	simdrill_owner(s, vm->name, owner);
	if (!v || !c.f.n)
		return true;
	int host = c.f.platform == PLATFORM_HYPERV ? failover_host(&c.f, owner)
						   : failover_destination(&c.f, v);

	if (start_is_harmless(&c.f, v, host))
		v->host = host;
	else
		failover_place(&c.f, 0);
	if (v->host != FAILOVER_NOWHERE && !trial)
		sim_world_own(&s->world, vm->name, c.f.hosts[v->host].name);
	return v->host != FAILOVER_NOWHERE;
}
