/* Made-up load. It follows from a VM's name and the time, so every process sees the same. */
#include "backends/sim/simload.h"

#include <string.h>
#include "backends/sim/simversions.h"
#include "base/wall.h"

enum { PROCESSORS = 8, IDLE_LOAD = 15, KIB = 1024, REQUEST_BYTES = 32 * KIB, REQUEST_US = 1800 };
enum { YEAR_S = 365 * 86400 };

#define SYSTEM_BYTES (1536LL << 20)
#define ROW(e, format, ...) exec_say(e, "@%s row\t" format, (e)->req.nonce, __VA_ARGS__)

struct profile {
	const char *name;
	int cpu_percent, memory_percent, disk_kib, network_kib;
};

struct totals {
	long long load, memory, disk, network;
};

static struct profile
profile_of(const char *name)
{
	static const struct profile usual[] = {
		{ "db", 46, 88, 24000, 2600 },   { "files", 7, 41, 9000, 8800 },
		{ "web", 24, 52, 300, 3400 },    { "erp", 31, 71, 2100, 1700 },
		{ "desktop", 38, 66, 3200, 900 }, { "mail", 12, 63, 1400, 420 },
	};
	int hash = (int)(hash64(name, strlen(name)) >> 40);

	for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
		if (str_starts(name, usual[i].name))
			return usual[i];
	return (struct profile){ name, 2 + hash % 7, 25 + hash % 31, 8 + hash % 53, 4 + hash % 41 };
}

/* Between 0 and the period, with a slope between -1 and 1 that changes once in each period. */
static double
wander(const char *name, int salt, int64_t seconds, int64_t period)
{
	double ends[2];

	for (int i = 0; i < 2; i++) {
		CLEANUP(freep) char *key =
			xasprintf("%lld %d %s", (long long)(seconds / period + i), salt, name);

		ends[i] = (double)(hash64(key, strlen(key)) % 1009) / 1009;
	}
	return ends[0] * (double)period + (ends[1] - ends[0]) * (double)(seconds % period);
}

/* A counter that never falls, and grows by 1 a second on average. */
static double
counter(const char *name, int salt, int64_t seconds)
{
	return (double)seconds + 0.35 * wander(name, salt, seconds, 3) +
	       0.6 * wander(name, salt, seconds, 19);
}

static int64_t
uptime_s(const struct sim *s, const char *vm)
{
	const char *since = sim_world_get(&s->world, "since", vm);
	int64_t seconds = wall_now() - (since ? (uint32_t)atoll(since) : 0);

	/* A key script has a date of its own. Its screens must not depend on a later start. */
	return (seconds < 0 ? wall_now() : seconds) % YEAR_S + 1;
}

static long long
processors_of(const struct failover_vm *v)
{
	uint64_t count;

	return v->vm && str_to_u64(v->vm->processors, &count) && count ? (long long)count : 1;
}

/* Bytes since its start. A guest that wants more than its limit gets just that. */
static long long
disk_total(const struct sim *s, const char *vm, int64_t seconds)
{
	CLEANUP(freep) char *task = xasprintf("vm/define(%s)", vm);
	const char *iops = simvalues_applied(s, task, "vm.disk_iops");
	long long limit_kib = iops ? 8LL * (uint32_t)strtoul(iops, NULL, 10) : 0;
	long long usual_kib = profile_of(vm).disk_kib;

	if (limit_kib > 0 && limit_kib < 2 * usual_kib)
		return seconds * (limit_kib < usual_kib ? limit_kib : usual_kib) * KIB;
	return (long long)(counter(vm, 2, seconds) * (double)usual_kib * KIB);
}

static struct totals
guest_totals(const struct sim *s, const struct failover_vm *v)
{
	const struct profile p = profile_of(v->name);
	int64_t t = uptime_s(s, v->name);
	double pace = counter(v->name, 0, t + 1) - counter(v->name, 0, t);
	double share = (p.memory_percent + wander(v->name, 1, t, 40) / 8) / 100;
	struct totals own = { .memory = (long long)((double)v->memory_bytes * share) };

	if (sim_world_get(&s->world, "paused", v->name))
		return own;
	own.load = (long long)(p.cpu_percent * pace) * processors_of(v);
	own.disk = disk_total(s, v->name, t);
	if (!simversions_is_unplugged(s, v->name))
		own.network = (long long)(counter(v->name, 3, t) * p.network_kib * KIB);
	return own;
}

static bool
runs_here(const struct exec *e, const struct sim_cluster *c, const struct failover_vm *v)
{
	return v->host != FAILOVER_NOWHERE && v->host == failover_host(&c->f, e->on->name);
}

static void
totals_row(struct exec *e, const char *kind, const char *name, const struct totals *t)
{
	ROW(e, "measures\t%s\t%s\t%lld000\tmemory_used=%lld\tread_bytes=%lld\twritten_bytes=%lld"
	       "\treceived_bytes=%lld\tsent_bytes=%lld", kind, name, (long long)wall_now(),
	    t->memory, t->disk / 3 * 2, t->disk / 3, t->network / 4, t->network / 4 * 3);
}

static void
lun_row(struct exec *e, const struct sim_cluster *c, const struct lun *l)
{
	const struct sim *s = e->on->sim;
	const struct failover_vm *v;
	long long now = wall_now(), checks = now % YEAR_S, bytes = 0;

	vec_each(v, &c->f.vms)
		if (runs_here(e, c, v) && v->vm && !strcmp(simdisks_lun(s, v->vm), l->name))
			bytes += guest_totals(s, v).disk;
	long long requests = checks + bytes / REQUEST_BYTES;
	double time = 0.3 * (double)checks + (double)(bytes / REQUEST_BYTES);

	ROW(e, "measures\tlun\t%s\t%lld000\tread_bytes=%lld\twritten_bytes=%lld\trequests=%lld"
	       "\trequest_us=%.0f", l->name, now, checks * 512 + bytes / 3 * 2, bytes / 3, requests,
	    (time + (bytes ? 0.4 * wander(l->name, 4, requests, 3000) : 0)) * REQUEST_US);
}

/* From the lines "disk BYTES" and "disk.NAME BYTES" of simdisks.c. */
static void
drive_rows(struct exec *e, const struct vm *vm, const char *id)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *kind = xasprintf("applied\tvm/grow(%s)", vm->name);
	size_t at = 0;

	for (const char *line; (line = sim_world_next(&s->world, kind, &at));) {
		int length = (int)strcspn(line, "\t");
		long long bytes = atoll(line + length);

		if (str_starts(line, "disk") && bytes > 0)
			ROW(e, "drive\t%s\t-\t%.*s\t%lld\t%lld", id, length, line, bytes, bytes);
	}
}

static void
device_rows(struct exec *e, const struct vm *vm)
{
	const struct model *m = e->on->sim->model;
	bool is_linux = m->cluster.platform == PLATFORM_LINUX;
	unsigned hash = (unsigned)hash64(vm->name, strlen(vm->name));
	char id[PATH_SIZE];

	simcluster_vm_id(e->on->sim, vm->name, id);
	drive_rows(e, vm, id);
	ROW(e, "nic\t%s\t%s:%02x:%02x:%02x\t%s", id, is_linux ? "52:54:00" : "00:15:5d", hash & 255,
	    hash >> 8 & 255, hash >> 16 & 255, m->hypervisor.switch_name);
}

static void
guest_rows(struct exec *e, const struct failover_vm *v, struct totals *node)
{
	const struct totals own = guest_totals(e->on->sim, v);

	ROW(e, "usage\t%s\t%lld000\t-\t-\t%lld", v->name, (long long)uptime_s(e->on->sim, v->name),
	    own.load / processors_of(v));
	totals_row(e, "vm", v->name, &own);
	if (v->vm && !vm_is_demo(v->vm))
		ROW(e, "agent\t%s\tok", v->name);
	node->load += own.load;
	node->memory += own.memory;
	node->disk += own.disk;
	node->network += own.network + own.disk;
}

void
simload_rows(struct exec *e, const struct sim_cluster *c)
{
	struct totals node = { .load = IDLE_LOAD, .memory = SYSTEM_BYTES };
	long long memory = (long long)simcluster_node_bytes(e->on->sim, e->on->name);
	const struct failover_vm *v;
	const struct lun *l;

	vec_each(v, &c->f.vms) {
		if (runs_here(e, c, v))
			guest_rows(e, v, &node);
		if (v->vm && (runs_here(e, c, v) || (v->host == FAILOVER_NOWHERE &&
						     !failover_host(&c->f, e->on->name))))
			device_rows(e, v->vm);
	}
	vec_each(l, &c->f.model->luns)
		lun_row(e, c, l);
	totals_row(e, "node", "-", &node);
	ROW(e, "measures\tnode\t-\t%lld000\tcpu_percent=%lld\tmemory_total=%lld",
	    (long long)wall_now(), node.load / PROCESSORS, memory + (2LL << 30));
	ROW(e, "load\t%lld\t%d", node.load, PROCESSORS);
}
