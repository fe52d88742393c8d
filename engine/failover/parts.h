/* The parts of a cluster that can fail on their own, and what each one takes along. */
#ifndef ENGINE_FAILOVER_PARTS_H
#define ENGINE_FAILOVER_PARTS_H

#include "engine/failover/failover.h"

enum failover_kind { FAILOVER_NODE, FAILOVER_LUN, FAILOVER_MACHINE, FAILOVER_TARGET };

struct failover_part {
	const char *name; /* borrowed from the model */
	enum failover_kind kind;
	struct failover_loss loss;
};

struct failover_parts {
	VEC(struct failover_part) all;
};

/* All that goes with a machine: its vote and VMs, the LUNs and SBD devices that it serves, the file
 * share witness and the quorum device. */
struct failover_loss failover_machine_loss(const struct failover *f, const char *name);
/* Adds that of each of these hosts to the loss. */
void failover_hosts_lose(const struct failover *f, uint64_t hosts, struct failover_loss *loss);
/* The worst result of one hypervisor's failure that follows from the file alone. Unless the cluster
 * survives it, `why` gets "without hv-1: …". `why` may be NULL. */
enum failover_verdict failover_file_judge(const struct model *m, struct str *why);
/* Says that a new VM is running, and promises only the protection that the file allows. */
void failover_running_add(struct str *out, const struct model *m, const char *vm);

void failover_parts_init(struct failover_parts *parts, const struct failover *f);
void failover_parts_done(struct failover_parts *parts);
/* Both losses at the same moment. */
struct failover_loss failover_both(const struct failover_loss *a, const struct failover_loss *b);

#endif
