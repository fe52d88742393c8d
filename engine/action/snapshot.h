/* What snapshots and clones share (docs/dev/snapshots.md). */
#ifndef ENGINE_ACTION_SNAPSHOT_H
#define ENGINE_ACTION_SNAPSHOT_H

#include "engine/action/flow.h"

extern const struct action_type snapshot_list;

/* Adds the step that runs this task on the VM's node, and makes it the text of the survey. Returns
 * 0, or refuses if the VM has another job. */
int snapshot_job_add(struct operation *op, const char *task);
/* 0, or refuses if the request's VM has a snapshot. */
int snapshot_refuse(struct operation *op);

#endif
