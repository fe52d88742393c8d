/* How long a plan takes to apply. */
#ifndef ENGINE_ESTIMATE_H
#define ENGINE_ESTIMATE_H

#include <stdint.h>
#include "engine/plan/plan.h"

/* Milliseconds until the last task ends, if each begins once its dependencies have ended and its
 * locks are free. Only the tasks for which runs() holds take time. A plan for the simulated
 * world is reckoned with the durations of the simulation. */
int64_t plan_estimate_ms(const struct plan *p, bool (*runs)(const void *ctx, const struct task *t),
			 const void *ctx);
/* The same on real machines, also for a simulated plan. Only the tasks that runs() names count. */
int64_t plan_real_ms(const struct plan *p, bool (*runs)(const void *ctx, const struct task *t),
		     const void *ctx);
int64_t task_real_ms(const struct plan *p, const struct task *t);

#endif
