/* A VM that an apply would create afresh, although another cluster has backed it up. After the loss
 * of that cluster, a blank guest would take the place of the real one. */
#ifndef ENGINE_AFRESH_H
#define ENGINE_AFRESH_H

#include "engine/run/run.h"

/* True if the task would create a VM, and this run has yet to open the repository. */
bool afresh_awaits_repository(const struct run *r, const struct task *t);
/* True if the task would create a VM that has such backups, or may have. */
bool afresh_needs_name(const struct run *r, const struct task *t);
/* For such a task: why, and what to do instead. */
void afresh_objection_add(struct str *out, const struct run *r, const struct task *t);

#endif
