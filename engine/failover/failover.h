/* What follows from a loss: the rules of quorum, placement and failover times. No function here
 * does I/O. The caller describes the cluster in a struct failover, from what it knows. */
#ifndef ENGINE_FAILOVER_H
#define ENGINE_FAILOVER_H

#include "base/str.h"
#include "engine/model/model.h"

/* A host is an index into failover.hosts, and a set of hosts has a bit for each. */
enum { FAILOVER_NOWHERE = -1 };

struct failover_host {
	const char *name;
	unsigned votes;
	bool member;    /* it votes now */
	bool takes_vms; /* as a member: it is not drained */
	bool fence_device;
	unsigned release; /* of its system, as in a status */
	unsigned disks_lost; /* a bit for each of failover.disks that it does not reach */
	bool memory_known;   /* if not, every VM is assumed to fit */
	uint64_t memory_bytes; /* for VMs */
};

struct failover_vm {
	const char *name;
	const struct vm *vm; /* for its wishes; NULL = it is not in the cluster file */
	int host;            /* where it takes memory */
	bool wanted;         /* the cluster keeps it running: neither stopped nor unmanaged */
	unsigned release;    /* of the host on which it has been running */
	int64_t priority;
	bool memory_known;
	uint64_t memory_bytes;
	uint64_t diskless; /* the hosts that do not reach its LUN */
	uint64_t barred;   /* the hosts that it cannot use for another reason */
};

/* Borrows the model and all names. */
struct failover {
	const struct model *model;
	enum platform platform;
	size_t n;
	struct failover_host hosts[NODES_MAX];
	VEC(struct failover_vm) vms;
	size_t disks; /* how many SBD devices or witnesses there are */
	const struct lun *disk_luns[MAILBOXES_MAX]; /* of each; NULL = no LUN of the cluster file */
	bool share_is_witness;                      /* the file share of the cluster file */
	unsigned qdevice_votes;
	bool qdevice_lost;
	bool needed_known; /* Corosync has reported `needed`, which replaces the majority rule */
	unsigned needed;
	bool fencing;       /* Linux: it is configured and enabled */
	bool memory_limits; /* a VM starts only where it has room */
};

/* What fails at one moment, on top of what is lost already. */
struct failover_loss {
	uint64_t hosts;
	bool orderly;   /* these hosts leave by themselves, and need no fencing */
	unsigned disks; /* bits */
	bool qdevice;
	bool storage; /* the VMs' disks */
};

/* ---- state.c ---- */

/* The file's cluster in full health: its hypervisors in the file's order, with unknown memory, and
 * no VM yet. */
void failover_init(struct failover *f, const struct model *m, bool leaving_too);
void failover_copy(struct failover *to, const struct failover *from);
void failover_done(struct failover *f);
/* Adds a healthy member with one vote. NULL if there are NODES_MAX already. */
struct failover_host *failover_host_add(struct failover *f, const char *name);
/* Adds a VM that is wanted and runs nowhere. `vm` gives its size and priority, and may be NULL.
 * The result is valid until the next call. */
struct failover_vm *failover_vm_add(struct failover *f, const char *name, const struct vm *vm);
/* Adds the VMs of the cluster file, under their names. */
void failover_vms_add(struct failover *f);
/* For an unknown name these return FAILOVER_NOWHERE, the empty set and NULL. */
int failover_host(const struct failover *f, const char *name);
uint64_t failover_bit(const struct failover *f, const char *name);
struct failover_vm *failover_vm(const struct failover *f, const char *name);
uint64_t failover_members(const struct failover *f);

static inline bool
failover_has(uint64_t hosts, int host)
{
	return host != FAILOVER_NOWHERE && (hosts >> host & 1);
}

/* ---- quorum.c ---- */

struct failover_votes {
	bool quorate;
	unsigned votes, needed, expected;
};

/* The votes of the members that remain of a running cluster. */
struct failover_votes failover_quorum(const struct failover *f, const struct failover_loss *lost);
/* The votes of these hosts if they start while the cluster runs nowhere. */
struct failover_votes failover_quorum_cold(const struct failover *f, uint64_t hosts);
/* Linux: two nodes without a quorum device, between which fencing decides. */
bool failover_is_pair(const struct failover *f);

/* ---- place.c ---- */

/* To record a move, a start or a stop, set the VM's `host`. */

/* The host's VMs exceed its memory, and memory is a limit. */
bool failover_overfilled(const struct failover *f, int host);
/* The host takes VMs, the VM can use it, and it has room for the VM. */
bool failover_fits(const struct failover *f, const struct failover_vm *v, int host);
/* The best host for the VM other than its own: one that it can use, then one with room, then by
 * its wishes, then by free memory. The VM may not fit there. FAILOVER_NOWHERE if no other host
 * takes VMs. */
int failover_destination(const struct failover *f, const struct failover_vm *v);
/* The hosts `emptied` take no more VMs. Each wanted VM that runs there or nowhere gets a host that
 * it fits on, by priority and then the largest first. Other VMs stay. Returns how many found no
 * host: these are now FAILOVER_NOWHERE. */
size_t failover_place(struct failover *f, uint64_t emptied);
/* True if the VMs of these hosts restart, and no other VM is stopped for them, in whatever order
 * and on whichever hosts the cluster's scheduler places them. */
bool failover_is_certain(const struct failover *f, uint64_t lost);
/* False if a verdict on this loss rests on a host or a VM of unknown size. */
bool failover_memory_is_known(const struct failover *f, uint64_t lost);

/* ---- verdict.c ---- */

enum failover_verdict { /* from the best to the worst */
	FAILOVER_HOLDS,
	FAILOVER_NO_MEMORY,  /* the cluster continues, but some VM may find no host */
	FAILOVER_NO_STORAGE, /* the disks of a VM are out of reach */
	FAILOVER_NO_FENCING, /* the lost hosts cannot be fenced, so nothing restarts */
	FAILOVER_NO_PEER,    /* the last node sees neither SBD nor another node, and resets */
	FAILOVER_NO_VOTES,
	FAILOVER_NO_NODE,
	FAILOVER__VERDICTS
};

/* "holds", "no-memory" and so on, for messages and JSON; NULL-terminated. */
extern const char *const failover_verdict_ids[];

enum failover_verdict failover_after(const struct failover *f, const struct failover_loss *lost);
/* The verdict as the second half of a sentence: "no quorum: 1 of 3 votes remain, 2 are needed". */
void failover_reason_add(struct str *out, const struct failover *f,
			 const struct failover_loss *lost);

/* ---- times.c ---- */

/* Estimates from the cluster file's timers. On Hyper-V, "fenced" is the end of the isolation. */
struct failover_times {
	int64_t token_ms;  /* from a node's failure until the others miss it */
	int64_t detect_ms; /* from its failure until they act */
	int64_t watchdog_ms, msgwait_ms;
	int64_t device_ms, sbd_ms; /* to fence in either way */
	int64_t fence_ms;          /* to fence this node */
	int64_t unplugged_ms;      /* the same if its BMC has lost power too */
	int64_t boot_ms;           /* from "fenced" until a VM answers */
	int64_t restart_ms;        /* from the node's failure until then */
	int64_t lan_ms;            /* from the loss of its LAN until its VMs have migrated */
	int64_t lun_ms;            /* from the loss of its storage until the cluster acts */
	int64_t lun_fenced_max_ms; /* Linux: from that loss until it is fenced, at most */
};

/* A NULL node is one without a fence device. */
struct failover_times failover_times(const struct model *m, const struct node *node);
/* The same, if it is known whether the cluster fences by reservation. */
struct failover_times failover_times_as(const struct model *m, const struct node *node,
					bool reserves);

#endif
