/* The sandbox: a model of the example cluster in which any parts can fail together. It
 * advances in seconds, with the quorum rules and the times of engine/failover.
 * It runs no step, and the same input always gives the same result. */
#ifndef TRAINING_ENGINE_SANDBOX_H
#define TRAINING_ENGINE_SANDBOX_H

#include "training/engine/scene.h"
#include "engine/failover/failover.h"

/* The storage server has its quorum LUN where the others have FAILURE_HEARTBEAT, and does not
 * freeze. Its service is the iSCSI target. */
enum failure {
	FAILURE_POWER, FAILURE_LAN, FAILURE_HEARTBEAT, FAILURE_STORAGE, FAILURE_SERVICE,
	FAILURE_FREEZE, FAILURE__COUNT, FAILURE_LUN = FAILURE_HEARTBEAT,
};

/* A part is machine * FAILURE__COUNT + failure. */
enum { SANDBOX_PARTS = SCENE_MACHINES * FAILURE__COUNT - 1, SANDBOX_WAIT_MAX = 3600 };

struct sandbox_node {
	bool member;  /* it has joined the cluster since it booted */
	bool counted; /* the cluster assumes that it may be running VMs */
	bool lost;    /* it will be fenced even if it answers again. Hyper-V: it is isolated */
	bool fenced;  /* since it was last a member. Hyper-V: it was removed from the cluster */
	bool device;  /* it has a fence device */
	bool recorded; /* Linux: the SBD device says that it runs alone, or last did */
	bool outlasts; /* Linux: it no longer resets without that device */
	int boot_s, fence_s; /* still to go */
	int frozen_s, silent_s, alone_s, diskless_s, waited_s; /* so far */
};

struct sandbox {
	struct scene scene;
	struct failover cluster; /* in full health, and without VMs */
	struct failover_times times[SCENE_SERVER]; /* of each node */
	int64_t reservation_ms;                    /* to fence in that way; 0 without that level */
	bool vote, tunnel, hyperv;
	int owner, witness; /* Hyper-V: the nodes that own the VM and the witness disk */
	bool failed[SCENE_MACHINES][FAILURE__COUNT];
	struct sandbox_node nodes[SCENE_MACHINES];
	int start_s;      /* until the VM has booted */
	int offline_s;    /* since the VM's node lost the LAN */
	int stalled_s;    /* Linux: since the VM has lost its disk */
	bool locks_hang;  /* Linux: DLM has lost its connection */
	unsigned restarts; /* of the VM */
	unsigned resets;   /* of nodes, by fencing or by their watchdogs */
};

void sandbox_init(struct sandbox *b, const struct model *m);
const char *sandbox_title(const struct sandbox *b);
void sandbox_done(struct sandbox *b);
void sandbox_set(struct sandbox *b, int part, bool failed);
bool sandbox_has_failed(const struct sandbox *b, int part);
void sandbox_tick(struct sandbox *b); /* one second */
/* The seconds until the last thing that will still happen by itself; 0 = nothing will. */
int sandbox_pending(const struct sandbox *b);

/* "hv-1:power", as it is typed; and "power cable", translated. */
void sandbox_part_id(const struct sandbox *b, int part, struct str *out);
const char *sandbox_part_word(int part);
/* By its id or its number from 1; -1 and err if there is none. */
int sandbox_part(const struct sandbox *b, const char *typed, struct err *err);

#endif
