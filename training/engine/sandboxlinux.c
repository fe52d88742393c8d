/* The sandbox on Linux: membership, quorum, watchdogs, fencing and the VM. */
#include "base/nls.h"
#include "training/engine/sandboxpriv.h"

enum { BOOT_ALONE_S = 300 };

/* ---- quorum ---- */

static bool
has_vote(const struct sandbox *b, int i)
{
	return b->vote && is_up(b, SCENE_SERVER) && linked(b, i, SCENE_SERVER, FAILURE_LAN);
}

/* What node i misses. */
static struct failover_loss
loss_seen(const struct sandbox *b, int i)
{
	return (struct failover_loss){
		.hosts = out_of_touch(b, i),
		.disks = has_quorum_lun(b, i) ? 0 : ~0u,
		.qdevice = !has_vote(b, i),
	};
}

static bool
is_quorate(const struct sandbox *b, int i)
{
	struct failover_loss lost = loss_seen(b, i);
	return b->nodes[i].member && !b->nodes[i].lost && talks(b, i) &&
	       failover_quorum(&b->cluster, &lost).quorate;
}

/* The quorum device does not vote for a booting node against a member. */
static bool
has_quorum_at_boot(const struct sandbox *b, int i)
{
	struct failover cold = b->cluster;
	cold.qdevice_lost = !has_vote(b, i) || b->nodes[!i].member;
	return failover_quorum_cold(&cold, ~out_of_touch(b, i)).quorate;
}

/* ---- nodes ---- */

static void
node_reset(struct sandbox *b, int i)
{
	b->resets++;
	sandbox_node_stop(b, i);
}

/* A peer that has booted answers through SBD. One that ran alone may live without it. */
static bool
may_start_alone(struct sandbox *b, int i)
{
	if (b->vote || b->nodes[!i].recorded || (talks(b, !i) && has_quorum_lun(b, !i)))
		b->nodes[i].waited_s = 0;
	return ++b->nodes[i].waited_s > BOOT_ALONE_S;
}

/* After a boot, a node needs its SBD device. Without its peer or a quorum device, it waits. */
static void
join_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	if (n->member || n->fence_s || !talks(b, i) || !has_quorum_lun(b, i))
		return;
	bool alone = !has_quorum_at_boot(b, i);
	if (alone && !may_start_alone(b, i))
		return;
	*n = (struct sandbox_node){ .member = true, .counted = true, .device = n->device,
				    .recorded = n->recorded || alone };
	b->nodes[!i].counted |= alone;
	EVENT(b, alone ? _("%s has waited five minutes for its peer, and goes on alone")
		       : _("%s joins the cluster"), name(b, i));
}

static void
record_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i], *peer = &b->nodes[!i];
	bool paired = peer->member && in_touch(b);
	n->outlasts &= !paired;
	if (b->vote || !is_quorate(b, i) || !has_quorum_lun(b, i))
		return;
	if (paired) {
		n->recorded = false;
	} else if (!peer->counted) {
		n->recorded = n->outlasts = true;
		peer->recorded = false;
	}
}

static void
watchdog_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	struct failover_loss lost = loss_seen(b, i);
	bool safe = n->outlasts || failover_after(&b->cluster, &lost) < FAILOVER_NO_PEER;
	n->frozen_s = b->failed[i][FAILURE_FREEZE] && is_up(b, i) ? n->frozen_s + 1 : 0;
	n->alone_s = n->member && !safe ? n->alone_s + 1 : 0;
	if (n->frozen_s >= seconds(b->times[i].watchdog_ms))
		EVENT(b, _("%s is frozen: its watchdog resets it"), name(b, i));
	else if (n->alone_s >= seconds(b->times[i].token_ms + b->times[i].watchdog_ms))
		EVENT(b, b->vote ? _("%s has no quorum: its watchdog resets it")
				 : _("%s has neither its peer nor SBD: its watchdog resets it"),
		      name(b, i));
	else
		return;
	node_reset(b, i);
}

/* ---- fencing ---- */

/* A BMC is on the LAN, and loses power with its node. */
static bool
device_works(const struct sandbox *b, int victim)
{
	return b->nodes[victim].device && !b->failed[victim][FAILURE_POWER] &&
	       !b->failed[!victim][FAILURE_LAN];
}

static void
fence_begin(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	bool by_message = has_quorum_lun(b, !i) && !n->recorded;
	if (by_message && b->reservation_ms && has_disks(b, !i)) {
		EVENT(b, _("%s reserves the LUNs, so that %s cannot write until SBD has reset it"),
		      name(b, !i), name(b, i));
		n->fence_s = seconds(b->reservation_ms);
	} else if (device_works(b, i)) {
		EVENT(b, _("%s fences %s through its BMC"), name(b, !i), name(b, i));
		n->fence_s = seconds(b->times[i].fence_ms);
	} else if (by_message) {
		EVENT(b, _("%s fences %s through SBD, and waits for msgwait"), name(b, !i),
		      name(b, i));
		n->fence_s = seconds(b->times[i].unplugged_ms);
	} else {
		return;
	}
	if (is_up(b, i))
		node_reset(b, i);
}

/* If both nodes could fence the other, the one with the VM is first. */
static bool
wins_race(const struct sandbox *b, int i)
{
	return is_quorate(b, i) && is_quorate(b, !i) && i == (b->scene.host == 1) &&
	       (has_quorum_lun(b, i) || device_works(b, !i));
}

static void
fence_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	if (n->fence_s) {
		if (--n->fence_s)
			return;
		n->counted = n->lost = false;
		n->fenced = true;
		EVENT(b, _("%s is fenced: its VMs may start elsewhere"), name(b, i));
		return;
	}
	n->silent_s = n->counted && (n->lost || !in_touch(b) || !n->member) ? n->silent_s + 1 : 0;
	if (!n->silent_s || !is_quorate(b, !i) || wins_race(b, i))
		return;
	if (!n->lost && n->silent_s >= seconds(b->times[i].token_ms)) {
		n->lost = true;
		EVENT(b, _("%s declares %s lost: the token has timed out"), name(b, !i),
		      name(b, i));
	}
	if (n->silent_s >= seconds(b->times[i].detect_ms))
		fence_begin(b, i);
}

/* A node is fenced only if it alone has lost the storage. If both have, they wait. */
static void
storage_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	bool alone = n->member && !has_disks(b, i) && has_disks(b, !i);
	n->diskless_s = alone ? n->diskless_s + 1 : 0;
	if (n->diskless_s >= seconds(b->times[i].lun_ms) && !n->fence_s && is_quorate(b, !i))
		fence_begin(b, i);
}

/* Corosync continues over the LAN, but DLM needs the tunnel for that. */
static void
locks_tick(struct sandbox *b)
{
	bool hang = !b->tunnel && in_touch(b) && b->nodes[0].member && b->nodes[1].member &&
		    !linked(b, 0, 1, FAILURE_HEARTBEAT);
	if (hang && !b->locks_hang)
		EVENT(b, "%s",
		      _("GFS2 waits for the heartbeat network: no VM can start or migrate"));
	b->locks_hang = hang;
}

/* ---- the VM ---- */

static bool
may_run_vm(const struct sandbox *b, int i)
{
	const struct sandbox_node *peer = &b->nodes[!i];
	return is_quorate(b, i) && has_disks(b, i) && !b->locks_hang &&
	       (!peer->counted || (in_touch(b) && is_quorate(b, !i) && has_disks(b, !i)));
}

static void
vm_start(struct sandbox *b)
{
	int i = !may_run_vm(b, 0) || (b->failed[0][FAILURE_LAN] && may_run_vm(b, 1));
	if (may_run_vm(b, i))
		sandbox_vm_start(b, i);
}

static void
disk_tick(struct sandbox *b, int i)
{
	if (!has_disks(b, i) && !b->stalled_s)
		EVENT(b, _("%s waits for its disk"), b->scene.vm);
	if (has_disks(b, i) && b->stalled_s)
		EVENT(b, _("%s has its disk again, and continues"), b->scene.vm);
	b->stalled_s = has_disks(b, i) ? 0 : b->stalled_s + 1;
}

static void
vm_tick(struct sandbox *b)
{
	int i = b->scene.host;
	if (i == SCENE_NOWHERE) {
		vm_start(b);
		return;
	}
	disk_tick(b, i);
	b->start_s -= b->start_s > 0 && !b->stalled_s;
	b->offline_s = b->failed[i][FAILURE_LAN] ? b->offline_s + 1 : 0;
	if (b->offline_s < seconds(b->times[i].lan_ms) || b->failed[!i][FAILURE_LAN] ||
	    !may_run_vm(b, !i))
		return;
	b->scene.host = !i;
	EVENT(b, _("%s migrates to %s, which still has the LAN"), b->scene.vm, name(b, !i));
}

void
sandbox_linux_tick(struct sandbox *b)
{
	static void (*const rules[])(struct sandbox *, int) = {
		join_tick, record_tick, watchdog_tick, fence_tick, storage_tick,
	};
	for (size_t r = 0; r < sizeof rules / sizeof *rules; r++)
		for (int i = 0; i < NODES; i++)
			rules[r](b, i);
	locks_tick(b);
	vm_tick(b);
}
