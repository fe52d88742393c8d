/* What the sandbox shares with the rules of its platforms. */
#ifndef ENGINE_SANDBOXPRIV_H
#define ENGINE_SANDBOXPRIV_H

#include "engine/exercise/sandbox.h"

/* As in the [sim] sections of steps/120-drill. */
enum { BOOT_S = 60, VM_START_S = 45, LAN_MOVE_S = 110 };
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
