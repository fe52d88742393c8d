/* May an action run in this state? Every trouble refuses it, unless the action tolerates it. */
#ifndef ENGINE_ADMIT_H
#define ENGINE_ADMIT_H

#include "engine/action/effect.h"

/* A bit for each kind of trouble. A 32-bit machine has no wider integer than 64 bits. */
#ifdef __SIZEOF_INT128__
typedef __uint128_t trouble_set;
#else
typedef uint64_t trouble_set;
#endif
_Static_assert(TROUBLE__COUNT <= 8 * sizeof(trouble_set), "too many kinds of trouble");

#define TROUBLE(kind) ((trouble_set)1 << TROUBLE_##kind)

/* Every action tolerates these. */
#define TROUBLES_REMARKS \
	(TROUBLE(GUEST_SILENT) | TROUBLE(SWAPPING) | TROUBLE(NETWORK) | TROUBLE(DAEMON) | \
	 TROUBLE(FAILED_ACTION) | TROUBLE(NO_RESERVE) | TROUBLE(CONSTRAINT) | TROUBLE(UPDATE) | \
	 TROUBLE(BACKUP) | TROUBLE(OUTDATED_DISK) | TROUBLE(RESTORE) | TROUBLE(REPOSITORY) | \
	 TROUBLE(BEHIND) | TROUBLE(SNAPSHOT) | TROUBLE(REPLICA) | TROUBLE(UNPATCHED) | \
	 TROUBLE(MIXED) | TROUBLE(NO_START))
/* The cluster works, but has lost some of its redundancy. */
#define TROUBLES_DEGRADED \
	(TROUBLE(NO_FENCING) | TROUBLE(FENCING_DISABLED) | TROUBLE(NO_VOTE) | \
	 TROUBLE(WITNESS_DOWN) | TROUBLE(LINK) | TROUBLE(PATH) | TROUBLE(SBD) | TROUBLE(SPACE) | \
	 TROUBLE(LUN_FILE) | TROUBLE(OVERCOMMIT) | TROUBLE(SLOW_LUN) | TROUBLE(POOL))
/* A node should get no VM, but VMs can leave it. */
#define TROUBLES_UNFIT_NODE \
	(TROUBLE(NODE_OFFLINE) | TROUBLE(NODE_DRAINED) | TROUBLE(QUARANTINED) | \
	 TROUBLE(UNLISTED) | TROUBLE(CLIENTS) | TROUBLE(REDIRECTED))
/* An operation on a node may hang or fail, which gets that node fenced. */
#define TROUBLES_STUCK_NODE \
	(TROUBLE(NODE_SILENT) | TROUBLE(NODE_STATE) | TROUBLE(HYPERVISOR) | TROUBLE(LUN))
/* A VM does not run, and the cluster can start or stop it. */
#define TROUBLES_IDLE_VM \
	(TROUBLE(VM_FAILED) | TROUBLE(VM_DOWN) | TROUBLE(VM_PAUSED) | TROUBLE(VM_ASLEEP))
/* The cluster is not in control of a VM. */
#define TROUBLES_UNMANAGED_VM \
	(TROUBLE(VM_UNKNOWN) | TROUBLE(VM_MISSING) | TROUBLE(UNMANAGED) | TROUBLE(UNMANAGED_GUEST))
/* Those that concern one node or one VM. */
#define TROUBLES_LOCAL \
	(TROUBLES_UNFIT_NODE | TROUBLES_STUCK_NODE | TROUBLES_IDLE_VM | TROUBLES_UNMANAGED_VM | \
	 TROUBLE(WRONG_DISK))

struct tolerance {
	trouble_set anywhere;
	trouble_set except_destination; /* unless a VM goes to the trouble's node */
	trouble_set elsewhere;          /* unless the action touches its node, VM or LUN */
	trouble_set repairs;            /* anywhere, and without a note: the action ends them */
	bool motion;                    /* a VM may be starting, stopping or migrating */
};

/* For a live migration. */
#define TOLERANCE_MIGRATION \
	{ .anywhere = TROUBLES_DEGRADED, .except_destination = TROUBLES_UNFIT_NODE, \
	  .elsewhere = TROUBLES_LOCAL }

/* What an action touches. */
struct admission {
	const struct status *status;
	const struct tolerance *tolerates;
	const char *node; /* with all its VMs and LUNs; NULL = none */
	const struct effect *effects;
	size_t neffects;
};

/* 0, or E_STEP with the worst trouble that is not tolerated, and the way out. err may be NULL. */
int admit(const struct admission *a, struct err *err);
/* The same for one live migration, also to a node that is being resumed. */
int admit_migration(const struct status *s, const struct effect *e, struct err *err);
/* True if the trouble keeps this VM from migrating to the trouble's node. */
bool admit_bars_node(const struct status_trouble *t, const struct status_vm *v);
/* A line for each tolerated trouble that a preview has to show. */
void admit_notes_add(struct str *out, const struct admission *a);
/* The refusal for this trouble. Returns E_STEP. */
int admit_refuse(const struct status *s, const struct status_trouble *t, struct err *err);

#endif
