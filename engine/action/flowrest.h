/* After a wait, the remaining steps of an action are admitted like a new command
 * (docs/dev/jobs.md). */
#ifndef ENGINE_FLOWREST_H
#define ENGINE_FLOWREST_H

#include "engine/action/flow.h"

/* The following runs use the cluster file as it is saved now. If that is invalid, they keep the
 * last one, unless a step is left that applies it: then the error is in op->err. */
int flowrest_file_read(struct operation *op);
/* True if a step is left that applies the file, and that has changed. */
bool flowrest_file_is_newer(struct operation *op);
/* True if the cluster file is valid, and differs from the action's. False for a shutdown. */
bool flowrest_file_has_changed(struct operation *op);
/* Judges by op->status, and drops the steps that are no longer wanted. Returns 0, -EAGAIN if the
 * obstacle may pass by itself, -EPERM if it has added a restart that the user has to agree to, or
 * the error in op->err. */
int flowrest_admit(struct operation *op);
/* How long to wait after -EAGAIN. */
int64_t flowrest_pause_ms(const struct operation *op);
/* The `readmit` of a step that has a task for each of several VMs. */
int flowrest_turn_admit(void *op, struct err *err);

#endif
