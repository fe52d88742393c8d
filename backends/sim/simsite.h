/* The simulated site that `bascule new` finds: servers with BMCs, a NAS and an existing domain. */
#ifndef BACKENDS_SIMSITE_H
#define BACKENDS_SIMSITE_H

#include "engine/port/services.h"
#include "engine/survey/findings.h"

/* What every simulated hypervisor has for VMs, and what it keeps for itself. */
enum { SITE_VM_MEMORY_MIB = 12288, SITE_OWN_MEMORY_MIB = 2048 };

void site_simulate(struct findings *f, enum site_part part);
/* True for a name such as "store" or "nas-1". */
bool site_is_storage_name(const char *name);

#endif
