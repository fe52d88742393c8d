/* What a new VM does to the cluster's memory: whether it can start, and leaves a reserve. */
#ifndef ENGINE_FAILOVER_NEW_VM_H
#define ENGINE_FAILOVER_NEW_VM_H

#include "engine/failover/failover.h"

/* Places the VM in f. If no host has room, adds a warning as a line, and returns false. */
bool failover_start_judge(struct str *out, struct failover *f, const struct vm *vm);
/* Adds a warning as a line if memory may lack after the failure of a host. */
void failover_reserve_warn(struct str *out, const struct failover *f);

#endif
