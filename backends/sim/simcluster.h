/* The simulated cluster as the world's lines describe it, judged by engine/failover. */
#ifndef BACKENDS_SIMCLUSTER_H
#define BACKENDS_SIMCLUSTER_H

#include "backends/sim/siminner.h"
#include "engine/failover/failover.h"

/* It also has the members and VMs that the cluster file no longer lists. */
struct sim_cluster {
	struct failover f; /* a VM has its name of the cluster file, and a host while it runs */
	const char *disk_names[MAILBOXES_MAX]; /* of f.disks */
	struct failover_votes votes;
	uint64_t unclean; /* lost hosts that cannot be fenced */
	struct arena *arena;
};

void simcluster_init(struct sim_cluster *c, const struct sim *s);
void simcluster_done(struct sim_cluster *c);
/* After a boot, this node's cluster service would wait for SBD devices. */
bool simcluster_awaits_sbd(const struct sim_cluster *c, const struct sim *s, const char *node);
bool simcluster_is_member(const struct sim_cluster *c, const char *node);
/* The cluster moves or restarts the VMs whose node is drained or lost, as far as it can. */
void simcluster_recover(struct sim *s);
/* Where the VM goes when its node is emptied; "" if no other node takes VMs. */
void simcluster_destination(const struct sim *s, const char *vm, char out[NAME_SIZE]);
/* Chooses the node for a VM's first start. False if none has room. A trial changes nothing. */
bool simcluster_start(struct sim *s, const struct vm *vm, bool trial);
/* The VM's process ends. The next one has the memory of its definition, and is not paused. */
void simcluster_vm_end(struct sim *s, const char *vm);
/* Likewise, but the cluster starts it again. On Hyper-V that applies no waiting settings. */
void simcluster_vm_crash(struct sim *s, const char *vm);

uint64_t simcluster_node_bytes(const struct sim *s, const char *node);
/* Once the cluster is built, its nodes no longer grow with the VMs of the file. */
void simcluster_memory_keep(struct sim *s);
bool simcluster_lun_is_lost(const struct sim *s, const struct lun *l);
/* What scripts call the VM of this name. */
void simcluster_vm_id(const struct sim *s, const char *vm, char out[PATH_SIZE]);
/* The VMs of the file, then those that only the cluster has, which get default settings in
 * `unlisted`. Both counters begin as 0. NULL after the last. */
const struct vm *simcluster_vm_next(const struct sim *s, size_t *index, size_t *at,
				    struct vm *unlisted);
/* Notes or forgets that the VM ran on that node when it failed. */
void simcluster_had(struct sim *s, const char *node, const char *vm, bool had);

#endif
