/* Which tasks the scheduler looks at. A task sleeps while nothing can happen to it, and is woken
 * by whatever could change that. Waking a task in vain is always safe. */
#ifndef ENGINE_AGENDA_H
#define ENGINE_AGENDA_H

#include "engine/plan/plan.h"

struct agenda;

struct task_list {
	struct task **at;
	size_t n, cap;
};

/* What a sleeping task awaits of another task. */
enum awaited { AWAITED_CHANGE, AWAITED_UNLOCK, AWAITED__COUNT };

/* All tasks are awake at first. The plan must outlive it. */
struct agenda *agenda_new(const struct plan *p);
struct agenda *agenda_free(struct agenda *a); /* returns NULL */

/* Wakes the task, and those that await its change. */
void agenda_wake(struct agenda *a, const struct task *t);
/* Wakes the tasks that need this one. */
void agenda_wake_users(struct agenda *a, const struct task *t);
/* Wakes the tasks that await this of `t`. */
void agenda_wake_waiters(struct agenda *a, const struct task *t, enum awaited what);
void agenda_wake_all(struct agenda *a);
/* `t` is woken whenever `other` is. */
void agenda_await_change(struct agenda *a, struct task *t, const struct task *other);
/* `t` is woken when `holder` unlocks, or when the task before it leaves their line. */
void agenda_line_join(struct agenda *a, struct task *t, const struct task *holder);
/* If `t` was woken in a line and has not joined it again, wakes the next task there. */
void agenda_line_leave(struct agenda *a, const struct task *t);
/* The task has ended, so those behind it no longer look at it. After a retry it waits alone. */
void agenda_line_drop(struct agenda *a, const struct task *t);

/* Begins a pass of the scheduler. */
void agenda_begin(struct agenda *a);
/* True if the task was woken during this pass: it must stay awake for the next one. */
bool agenda_is_fresh(const struct agenda *a, const struct task *t);
void agenda_sleep(struct agenda *a, const struct task *t);

/* The next awake task in topological order, or NULL. *cursor begins at 0. A task that is woken
 * meanwhile is found if it comes later in that order. */
struct task *agenda_next(const struct agenda *a, size_t *cursor);
/* Appends the awake tasks in display order. */
void agenda_list(const struct agenda *a, struct task_list *out);

/* The tasks of one step in display order: of the same step as `t`, or of the i-th step that has
 * any (NULL after the last). */
const struct task_list *agenda_siblings(const struct agenda *a, const struct task *t);
const struct task_list *agenda_step(const struct agenda *a, size_t i);

#endif
