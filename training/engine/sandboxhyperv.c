/* The sandbox on Hyper-V: two nodes and a disk witness, with the default timers of Windows Server
 * 2019 and later. Quarantine and dynamic quorum are left out. The VM is on a plain cluster disk,
 * where Hyper-V's storage resiliency does not apply. */
#include "base/nls.h"
#include "training/engine/sandboxpriv.h"

/* ---- membership ---- */

static bool
reaches_witness(const struct sandbox *b, int i)
{
	return talks(b, i) && has_quorum_lun(b, i);
}

/* If the nodes are apart and both reach the witness, its owner keeps it. */
static bool
has_majority(const struct sandbox *b, int i)
{
	bool witness = reaches_witness(b, i) && (b->witness == i || !reaches_witness(b, !i));
	struct failover_loss lost = { .hosts = out_of_touch(b, i), .disks = !witness };
	return failover_quorum(&b->cluster, &lost).quorate;
}

static bool
is_active(const struct sandbox *b, int i)
{
	return b->nodes[i].member && has_majority(b, i);
}

static void
join_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	if (!has_majority(b, i))
		return;
	if (!reaches_witness(b, b->witness) && reaches_witness(b, i) &&
	    (in_touch(b) || !b->nodes[!i].member))
		b->witness = i;
	if (!n->member)
		EVENT(b, _("%s joins the cluster"), name(b, i));
	*n = (struct sandbox_node){ .member = true, .counted = true, .diskless_s = n->diskless_s };
}

/* Without a majority anywhere, the cluster stops, and waits for no node when it forms again. */
static void
cluster_stop(struct sandbox *b)
{
	if (b->scene.host != SCENE_NOWHERE)
		EVENT(b, _("No node has the quorum: %s stops"), b->scene.vm);
	b->scene.host = SCENE_NOWHERE;
	for (int i = 0; i < NODES; i++)
		b->nodes[i].counted = b->nodes[i].lost = false;
}

static void
isolation_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	if (!n->lost)
		EVENT(b, _("%s misses the heartbeats of %s, and isolates it"), name(b, !i),
		      name(b, i));
	n->lost = true;
	if (n->silent_s < seconds(b->times[i].detect_ms + b->times[i].fence_ms))
		return;
	n->counted = n->lost = false;
	n->fenced = true;
	b->resets++;
	if (b->scene.host == i)
		b->scene.host = SCENE_NOWHERE;
	EVENT(b, _("%s is removed from the cluster: its VMs may start elsewhere"), name(b, i));
}

static void
silence_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	if (has_majority(b, i) || ++n->silent_s < seconds(b->times[i].detect_ms))
		return;
	if (n->member && talks(b, i))
		EVENT(b, _("%s has one vote of three, and leaves the cluster"),
		      name(b, i));
	n->member = false;
	if (n->counted && is_active(b, !i))
		isolation_tick(b, i);
	else if (b->nodes[!i].silent_s >= seconds(b->times[i].detect_ms))
		cluster_stop(b);
}

/* ---- the VM ---- */

static bool
may_run_vm(const struct sandbox *b, int i)
{
	return is_active(b, i) && has_disks(b, i);
}

/* An owner that is silent or isolated keeps its VM. */
static void
vm_start(struct sandbox *b)
{
	int i = b->owner;
	if (may_run_vm(b, i))
		sandbox_vm_start(b, i);
	else if (may_run_vm(b, !i) && (is_active(b, i) || !b->nodes[i].counted))
		sandbox_vm_start(b, !i);
}

static void
vm_tick(struct sandbox *b, int i)
{
	struct sandbox_node *n = &b->nodes[i];
	b->start_s -= b->start_s > 0;
	n->diskless_s = has_disks(b, i) ? 0 : n->diskless_s + 1;
	b->offline_s = b->failed[i][FAILURE_LAN] ? b->offline_s + 1 : 0;
	if (n->diskless_s >= seconds(b->times[i].lun_ms)) {
		n->diskless_s = 0;
		b->scene.host = SCENE_NOWHERE;
		EVENT(b, _("%s has lost its disk and stops"), b->scene.vm);
		EVENT(b, _("On a shared volume (CSV), %s would wait for 30 min"), b->scene.vm);
	} else if (b->offline_s >= seconds(b->times[i].lan_ms) && in_touch(b) &&
		   has_disks(b, i) && !b->failed[!i][FAILURE_LAN] && may_run_vm(b, !i)) {
		b->scene.host = b->owner = !i;
		EVENT(b, _("%s migrates to %s, which still has the LAN"), b->scene.vm, name(b, !i));
	}
}

void
sandbox_hyperv_tick(struct sandbox *b)
{
	for (int i = 0; i < NODES; i++)
		join_tick(b, i);
	for (int i = 0; i < NODES; i++)
		silence_tick(b, i);
	if (b->scene.host == SCENE_NOWHERE)
		vm_start(b);
	else
		vm_tick(b, b->scene.host);
}
