/* An action beside the running jobs of other commands (docs/dev/jobs.md). */
#ifndef ENGINE_ACTION_CONFLICTS_H
#define ENGINE_ACTION_CONFLICTS_H

#include "engine/action/flow.h"

/* After propose(). Returns 0, or refuses with E_STEP if a job is in the way. */
int conflicts_admit(struct operation *op);
/* E_STEP while a running command has stopped a VM that it has yet to start. */
int conflicts_admit_migration(const struct status *s, struct err *err);

#endif
