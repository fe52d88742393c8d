/* The life of a task: its stages, locks, dependencies and values. */
#ifndef ENGINE_LIFE_H
#define ENGINE_LIFE_H

#include "engine/run/runpriv.h"

/* Applies the row of stage_rows for this event and emits the new state. Without a row: false, and
 * nothing changes. */
bool task_turn(struct run *r, struct task *t, enum turn on);
/* Ends the task from any stage, and releases its locks. */
void task_end(struct run *r, struct task *t, enum task_state how);
/* Like task_end(), and stores the error in the task. */
void task_fail(struct run *r, struct task *t, enum task_state how, const struct err *err);
bool task_state_is_final(enum task_state s);
bool task_state_is_good(enum task_state s); /* ok, changed or undone */
/* True from the start of a job to its verification: the task keeps its locks and cannot be
 * skipped. */
bool stage_is_change(enum stage s);

/* Takes all locks of the task, or none and returns false. */
bool lock_take(struct run *r, struct task *t);
/* Takes the locks for a job that an earlier run left. Holders that have not begun lose theirs. */
void lock_seize(struct run *r, struct task *t);
/* Another task that holds a lock which this one needs, or NULL. */
const struct task *lock_holder(const struct run *r, const struct task *t);
bool lock_is_held(const struct run *r, const struct task *t);
void lock_release(struct run *r, struct task *t);

/* Whether the task's dependencies are met, still open, or can no longer be met. */
enum needs run_needs(const struct run *r, const struct task *t);
/* What a check that is sent now has to do without: MISSING_NEEDS and MISSING_VALUE. */
unsigned task_missing(const struct run *r, const struct task *t);
/* True if the task was to be undone and there was nothing to undo. */
bool undo_found_nothing(const struct run *r, const struct task *t);
/* Stores a value that the task reported; tasks that used another value are checked again. A new
 * pin is saved at once. A value that contradicts its pin makes the task fail. */
void run_value(struct run *r, struct task *t, const char *name, const char *text);

#endif
