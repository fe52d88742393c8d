/* How an action shares the lock and the leases with other commands (docs/dev/jobs.md). */
#ifndef ENGINE_FLOWWAIT_H
#define ENGINE_FLOWWAIT_H

#include "engine/action/flow.h"

/* Lets other commands have the lock. */
void flowwait_begin(struct operation *op);
/* Waits for the lock. Then it admits the remaining steps, or goes back to the preview if the
 * operation has not begun its change. */
void flowwait_end(void *op);

/* These judge the run of a step that has just ended. */

/* True if it lacked a lease, and will be tried again. */
bool flowwait_repeats_step(struct operation *op);
/* True if it has changed nothing, for want of a lease or because the command was ended. */
bool flowwait_was_refused(const struct operation *op);
/* True if it is the last one, and had done all its work when it lost a lease. */
bool flowwait_outlived_lease(const struct operation *op);

#endif
