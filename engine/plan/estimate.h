/* How long a plan takes to apply. */
#ifndef ENGINE_ESTIMATE_H
#define ENGINE_ESTIMATE_H

#include <stdint.h>
#include "engine/plan/plan.h"

/* Milliseconds until the last task ends, if each begins once its dependencies have ended and its
 * locks are free. Tasks for which is_done() holds take no time. A plan for the simulated world is
 * reckoned with the durations of the simulation. */
int64_t plan_estimate_ms(const struct plan *p, bool (*is_done)(const struct task *t));
int64_t task_takes_ms(const struct plan *p, const struct task *t); /* by the same clock */

#endif
