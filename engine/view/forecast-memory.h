/* The warnings on the memory of new VMs, where no complete check has come first. */
#ifndef ENGINE_VIEW_FORECAST_MEMORY_H
#define ENGINE_VIEW_FORECAST_MEMORY_H

#include "engine/view/forecast.h"

/* True if the edits add this VM, which may be NULL. */
bool forecast_vm_is_added(const struct edits *edits, const struct vm *vm);
/* Calls `note` with each warning on the VMs that the edits add and whose disks p creates. It judges
 * by what `run` has read so far, and says nothing if that run does not know a node's memory. */
void forecast_memory_notes(const struct plan *p, const struct run *run, const struct edits *edits,
			   void (*note)(void *ctx, bool warning, const char *text), void *ctx);

#endif
