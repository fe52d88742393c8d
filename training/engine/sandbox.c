/* The sandbox: its machines, their parts and its clock. What the cluster does about a failure is in
 * sandboxlinux.c and sandboxhyperv.c. */
#include "training/engine/sandboxpriv.h"

#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "engine/model/networks.h"
#include "engine/model/timers.h"

/* ---- the machines and the VM ---- */

void
sandbox_node_stop(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	n->member = n->outlasts = false;
	n->boot_s = BOOT_S;
	n->frozen_s = n->alone_s = n->diskless_s = n->waited_s = 0;
	b->failed[i][FAILURE_FREEZE] = b->failed[i][FAILURE_SERVICE] = false;
	if (b->scene.host == i)
		b->scene.host = SCENE_NOWHERE;
}

static void
boot_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	if (n->boot_s && !b->failed[i][FAILURE_POWER] && !--n->boot_s)
		EVENT(b, _("%s has booted"), name(b, i));
}

void
sandbox_vm_start(struct sandbox *b, int i)
{
	b->scene.host = b->owner = i;
	b->start_s = seconds(b->times[i].boot_ms);
	b->stalled_s = 0;
	b->restarts++;
	EVENT(b, _("%s starts on %s and boots"), b->scene.vm, name(b, i));
}

/* Outside its cluster, a Hyper-V node has no access to the iSCSI disks. */
static bool
pauses_vms(const struct sandbox *b, int i)
{
	return b->hyperv && (!b->nodes[i].member || b->failed[i][FAILURE_SERVICE]);
}

static void
ping_tick(struct sandbox *b)
{
	int i = b->scene.host;
	bool answers = i != SCENE_NOWHERE && !b->start_s && !b->failed[i][FAILURE_LAN] &&
		       !b->failed[i][FAILURE_FREEZE] && !pauses_vms(b, i) && !vm_hangs(b);
	if (answers != scene_answers(&b->scene))
		EVENT(b, answers ? _("%s answers again") : _("%s is unreachable"), b->scene.vm);
	vec_push(&b->scene.lost_ms, answers ? 0 : 1000);
}

/* ---- the scene ---- */

/* NULL = all is well. */
static const char *
trouble_of(const struct sandbox *b, int i)
{
	const struct sandbox_node *n = &b->nodes[i];
	bool fenced = n->fenced && !b->hyperv;
	if (b->failed[i][FAILURE_POWER])
		return fenced ? _("off, fenced") : _("powered off");
	if (n->boot_s)
		return fenced ? _("fenced, booting") : _("booting");
	if (b->failed[i][FAILURE_FREEZE])
		return _("frozen");
	if (b->failed[i][FAILURE_SERVICE])
		return _("service down");
	if (i == SCENE_SERVER)
		return b->failed[i][FAILURE_LUN] ? _("no quorum LUN") : NULL;
	if (!n->member && b->hyperv)
		return n->lost ? _("isolated") : n->fenced ? _("out of the cluster")
							   : _("no quorum");
	if (!n->member)
		return has_quorum_lun(b, i) ? _("waits for its peer") : _("waits for SBD");
	return n->lost ? _("lost") : !has_disks(b, i) ? _("no storage") : NULL;
}

static void
scene_update(struct sandbox *b)
{
	for (int i = 0; i < SCENE_MACHINES; i++) {
		struct scene_machine *m = &b->scene.machines[i];
		m->well = !trouble_of(b, i);
		m->state = m->well ? _("online") : trouble_of(b, i);
		m->cut[CABLE_LAN] = b->failed[i][FAILURE_LAN];
		m->cut[CABLE_HEARTBEAT] = i < NODES && b->failed[i][FAILURE_HEARTBEAT];
		m->cut[CABLE_STORAGE] = b->failed[i][FAILURE_STORAGE];
	}
}

void
sandbox_tick(struct sandbox *b)
{
	for (int i = 0; i < SCENE_MACHINES; i++)
		boot_tick(b, i);
	if (b->hyperv)
		sandbox_hyperv_tick(b);
	else
		sandbox_linux_tick(b);
	ping_tick(b);
	scene_update(b);
}

int
sandbox_pending(const struct sandbox *b)
{
	struct sandbox copy = *b;
	const struct failover_times *t = &b->times[0];
	int64_t fence_ms = t->unplugged_ms + b->times[1].unplugged_ms + t->sbd_ms;
	int last = 0, longest = seconds(t->detect_ms + t->watchdog_ms + fence_ms + t->lan_ms);
	memset(&copy.scene.events, 0, sizeof copy.scene.events);
	memset(&copy.scene.lost_ms, 0, sizeof copy.scene.lost_ms);
	vec_push(&copy.scene.lost_ms, !scene_answers(&b->scene));
	for (int s = 1; s <= last + longest && s <= SANDBOX_WAIT_MAX; s++) {
		size_t events = copy.scene.events.n;
		sandbox_tick(&copy);
		last = copy.scene.events.n > events ? s : last;
	}
	sandbox_done(&copy);
	return last;
}

void
sandbox_init(struct sandbox *b, const struct model *m)
{
	const struct cluster *c = &m->cluster;
	*b = (struct sandbox){
		.vote = *m->quorum.vote != '\0',
		.reservation_ms = timers_reserve(m) ? failover_times(m, NULL).fence_ms : 0,
		.tunnel = networks_fallback(m) != NULL,
		.hyperv = c->platform == PLATFORM_HYPERV,
	};
	scene_init(&b->scene, m);
	failover_init(&b->cluster, m, true);
	b->cluster.n = NODES;
	for (int i = 0; i < NODES; i++) {
		b->times[i] = failover_times_as(m, model_node(m, name(b, i)), false);
		b->nodes[i].member = b->nodes[i].counted = true;
		b->nodes[i].device = b->cluster.hosts[i].fence_device;
	}
}

const char *
sandbox_title(const struct sandbox *b)
{
	return b->hyperv ? _("Sandbox: a simulated Hyper-V cluster")
			 : _("Sandbox: a simulated Linux cluster");
}

void
sandbox_done(struct sandbox *b)
{
	scene_done(&b->scene);
}

/* ---- parts ---- */

static const struct {
	const char *id, *word;
} parts[] = {
	{ "power", N_("power cable") },     { "lan", N_("LAN cable") },
	{ "heartbeat", N_("heartbeat cable") }, { "storage", N_("storage cable") },
	{ "service", N_("cluster service") }, { "freeze", N_("CPU (freeze)") },
	/* of the storage server */
	{ "power", N_("power cable") },     { "lan", N_("LAN cable") },
	{ "lun", N_("quorum LUN") },        { "storage", N_("storage cable") },
	{ "service", N_("iSCSI service") },
};

static int
part_row(int part)
{
	return part < FAILURE__COUNT ? part : part - FAILURE__COUNT;
}

const char *
sandbox_part_word(int part)
{
	return _(parts[part_row(part)].word);
}

void
sandbox_part_id(const struct sandbox *b, int part, struct str *out)
{
	str_addf(out, "%s:%s", name(b, part / FAILURE__COUNT), parts[part_row(part)].id);
}

int
sandbox_part(const struct sandbox *b, const char *typed, struct err *err)
{
	uint64_t number;
	if (str_to_u64(typed, &number) && number >= 1 && number <= SANDBOX_PARTS)
		return (int)number - 1;
	for (int part = 0; part < SANDBOX_PARTS; part++) {
		CLEAN_STR id = STR_INIT(2 * NAME_SIZE);
		sandbox_part_id(b, part, &id);
		if (!strcasecmp(str_text(&id), typed))
			return part;
	}
	err_set(err, E_INPUT, _("the cluster has no component '%s' that could fail"), typed);
	err_hint(err, _("Write MACHINE:PART, such as hv-1:power. Parts: %s."),
		 "power, lan, heartbeat, storage, service, freeze, lun");
	return -1;
}

bool
sandbox_has_failed(const struct sandbox *b, int part)
{
	return b->failed[part / FAILURE__COUNT][part % FAILURE__COUNT];
}

void
sandbox_set(struct sandbox *b, int part, bool failed)
{
	int i = part / FAILURE__COUNT;
	if (sandbox_has_failed(b, part) == failed)
		return;
	b->failed[i][part % FAILURE__COUNT] = failed;
	EVENT(b, failed ? _("FAILURE on %s: %s") : _("REPAIR on %s: %s"), name(b, i),
	      sandbox_part_word(part));
	if (failed && part % FAILURE__COUNT == FAILURE_POWER)
		sandbox_node_stop(b, i);
	scene_update(b);
}
