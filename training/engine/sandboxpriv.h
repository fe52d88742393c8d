/* What the sandbox shares with the rules of its platforms. */
#ifndef TRAINING_ENGINE_SANDBOXPRIV_H
#define TRAINING_ENGINE_SANDBOXPRIV_H

#include "training/engine/sandbox.h"

enum { BOOT_S = 60 /* of a machine */ };
enum { NODES = SCENE_SERVER };

#define EVENT(b, ...) scene_event_add(&(b)->scene, (b)->scene.lost_ms.n, __VA_ARGS__)

/* A reboot also ends a freeze and starts the service. */
void sandbox_node_stop(struct sandbox *b, int i);
void sandbox_vm_start(struct sandbox *b, int i);
/* One second of the cluster's own work. */
void sandbox_linux_tick(struct sandbox *b);
void sandbox_hyperv_tick(struct sandbox *b);

static inline const char *
name(const struct sandbox *b, int i)
{
	return b->scene.machines[i].name;
}

static inline int
seconds(int64_t ms)
{
	return (int)((ms + 999) / 1000);
}

/* A guest without its disk answers until all its processes wait for it. */
static inline bool
vm_hangs(const struct sandbox *b)
{
	return b->stalled_s >= seconds(b->times[0].lun_ms);
}

/* ---- who reaches whom ---- */

static inline bool
is_up(const struct sandbox *b, int i)
{
	return !b->failed[i][FAILURE_POWER] && !b->nodes[i].boot_s;
}

static inline bool
talks(const struct sandbox *b, int i)
{
	return is_up(b, i) && !b->failed[i][FAILURE_FREEZE] && !b->failed[i][FAILURE_SERVICE];
}

static inline bool
linked(const struct sandbox *b, int i, int k, enum failure cable)
{
	return !b->failed[i][cable] && !b->failed[k][cable];
}

/* The LAN is the second link. */
static inline bool
in_touch(const struct sandbox *b)
{
	return talks(b, 0) && talks(b, 1) &&
	       (linked(b, 0, 1, FAILURE_HEARTBEAT) || linked(b, 0, 1, FAILURE_LAN));
}

/* The nodes that node i does not hear, as bits. */
static inline uint64_t
out_of_touch(const struct sandbox *b, int i)
{
	return in_touch(b) ? 0 : UINT64_C(1) << !i;
}

static inline bool
has_disks(const struct sandbox *b, int i)
{
	return talks(b, SCENE_SERVER) && linked(b, i, SCENE_SERVER, FAILURE_STORAGE);
}

static inline bool
has_quorum_lun(const struct sandbox *b, int i)
{
	return has_disks(b, i) && !b->failed[SCENE_SERVER][FAILURE_LUN];
}

#endif
