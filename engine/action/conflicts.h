/* An action beside the running jobs of other commands (docs/dev/jobs.md). */
#ifndef ENGINE_ACTION_CONFLICTS_H
#define ENGINE_ACTION_CONFLICTS_H

#include "engine/action/flow.h"

/* After propose(). Returns 0, or refuses with E_STEP if a job is in the way. */
int conflicts_admit(struct operation *op);

#endif
