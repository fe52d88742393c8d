/* How long a failover takes. docs/measurements.md has the runs that the constants come from. */
#include "engine/failover/failover.h"
#include "engine/model/fence.h"
#include "engine/model/hyperv.h"
#include "engine/model/timers.h"

enum {
	FENCE_MS = 10000,            /* a fence device, or SBD beyond its msgwait */
	RESERVATION_MS = 6000,       /* with a head start */
	GIVE_WAY_MS = 14000,         /* from a failed reservation to the next level */
	SILENT_BMC_MS = 29000,       /* until fence_ipmilan gives up */
	SILENT_BMC_SHORT_MS = 21000, /* the same with ipmitool_timeout = 1 */
	BOOT_MS = 45000,
	LAN_MS = 110000,
	ISCSI_MS = 20000,
	/* the agent of cluster/storage */
	LUN_MONITOR_MS = 15000,
	LUN_PATIENCE_MIN_MS = 30000,
	PACEMAKER_MS = 15000,
	/* Windows: iSCSI's MaxRequestHoldTime, and the check of a protected network */
	DISK_HOLD_MS = 60000,
	PROTECTED_NETWORK_MS = 60000,
};

/* A node whose plug is pulled takes its BMC along, but not its outlets. */
static int64_t
unplugged_ms(const struct model *m, const struct node *node, const struct failover_times *t)
{
	int64_t wasted_ms = 0, fence_ms = t->sbd_ms;
	const struct fence *f;
	char plug[PATH_SIZE];

	vec_each(f, &m->fences) {
		const char *timeout = items_text(&f->params, "ipmitool_timeout");

		if (!node || !fence_plug(f, node, plug))
			continue;
		if (*plug)
			fence_ms = t->device_ms;
		else if (timeout && !strcmp(timeout, "1"))
			wasted_ms += SILENT_BMC_SHORT_MS;
		else
			wasted_ms += SILENT_BMC_MS;
	}
	return wasted_ms + fence_ms;
}

/* The agent notices the loss at its next monitor, and fails at the first monitor after its
 * patience. One node of a pair is then spared for a watchdog timeout (cluster/fencing). */
static int64_t
lun_fenced_max_ms(const struct model *m, const struct failover_times *t)
{
	int64_t ms = t->msgwait_ms > LUN_PATIENCE_MIN_MS ? t->msgwait_ms : LUN_PATIENCE_MIN_MS;
	struct failover f;

	failover_init(&f, m, false);
	if (failover_is_pair(&f))
		ms += t->watchdog_ms;
	failover_done(&f);
	return ms + 2 * LUN_MONITOR_MS + t->msgwait_ms + PACEMAKER_MS;
}

static void
linux_times(const struct model *m, const struct node *node, struct failover_times *t)
{
	t->token_ms = m->cluster.token_ms;
	t->detect_ms = t->token_ms + t->token_ms * 6 / 5; /* and Corosync's consensus */
	t->msgwait_ms = m->cluster.msgwait_s * INT64_C(1000);
	t->device_ms = FENCE_MS;
	t->sbd_ms = FENCE_MS + t->msgwait_ms;
	t->fence_ms = node && node_has_fence(m, node) ? t->device_ms : t->sbd_ms;
	t->unplugged_ms = unplugged_ms(m, node, t);
	t->lan_ms = t->token_ms + LAN_MS;
	t->lun_ms = ISCSI_MS + t->msgwait_ms;
	t->lun_fenced_max_ms = lun_fenced_max_ms(m, t);
}

static void
hyperv_times(struct failover_times *t)
{
	t->token_ms = t->detect_ms = HYPERV_DETECT_S * 1000;
	t->fence_ms = t->unplugged_ms = HYPERV_RESILIENCY_S * 1000;
	t->lan_ms = PROTECTED_NETWORK_MS;
	t->lun_ms = DISK_HOLD_MS;
}

struct failover_times
failover_times_as(const struct model *m, const struct node *node, bool reserves)
{
	struct failover_times t = {
		.watchdog_ms = m->cluster.watchdog_s * INT64_C(1000),
		.boot_ms = BOOT_MS,
	};

	if (m->cluster.platform == PLATFORM_HYPERV)
		hyperv_times(&t);
	else
		linux_times(m, node, &t);
	if (reserves) {
		t.fence_ms = t.unplugged_ms = RESERVATION_MS;
		t.lun_fenced_max_ms += GIVE_WAY_MS;
	}
	t.restart_ms = t.detect_ms + t.fence_ms + t.boot_ms;
	return t;
}

struct failover_times
failover_times(const struct model *m, const struct node *node)
{
	return failover_times_as(m, node, timers_reserve(m));
}
