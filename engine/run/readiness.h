/* Whether a task may be checked or changed now, and whether it may sleep until that changes. */
#ifndef ENGINE_READINESS_H
#define ENGINE_READINESS_H

#include "engine/run/runpriv.h"

/* True if its check and its guards run again right before its change. */
bool task_wants_guard(const struct task *t);
bool task_is_missing_script(const struct run *r, const struct task *t);
/* True if nothing that it copies was changed since its check: it needs no second one. */
bool task_is_still_alike(const struct run *r, const struct task *t);
bool task_may_be_checked(const struct run *r, const struct task *t);
/* True if the task floats, and its check is still to be sent to a candidate. */
bool task_is_queued(const struct run *r, const struct task *t);
bool task_waits_for_apply(const struct run *r, const struct task *t);
/* The task of another VM that this one's check waits for, so that both travel together; or NULL. */
const struct task *task_awaited_sibling(const struct run *r, const struct task *t);

/* Before a pass of the scheduler: updates what the awake tasks derive from their dependencies. */
void readiness_update(struct run *r);
/* After a pass: sends to sleep the tasks for which another pass would do nothing. */
void readiness_rest(struct run *r);

#endif
