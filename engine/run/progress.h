/* The lowest layer of a run: per-task state, events, and the wake-up of the scheduler. */
#ifndef ENGINE_PROGRESS_H
#define ENGINE_PROGRESS_H

#include "engine/run/runpriv.h"

/* The run's state for this task. */
struct progress *run_progress(const struct run *r, const struct task *t);
/* Frees what p holds and resets it to "not checked yet". */
void progress_reset(struct progress *p);
/* Frees the buffered events and resets the answer, except for its task and node. */
void answer_clear(struct answer *a);

/* True if the task's change must be confirmed over a new connection. */
bool task_is_confirmed(const struct task *t);

/* True if a job follows the restart of the task's node: one that resumes the drained node, or
 * the step's own once more, before it is confirmed. */
bool task_has_second_job(const struct run *r, const struct task *t);
/* The native implementation of the task's step in this world, or NULL. */
const struct native *native_for(const struct run *r, const struct task *t);

/* Runs the scheduler once before the loop sleeps. Does nothing unless the run is in progress. */
void schedule_later(struct run *r);

/* Adds the run and the time to the event, and passes it to every sink. */
void run_emit(struct run *r, struct event *e);
/* Emits the step's message `id`. With EV_REASON it also becomes the task's reason. */
void run_reason(struct run *r, struct task *t, enum event_type type, const char *id,
		const char *const *args, size_t nargs);
/* Emits output of a task. The node is passed because a floating task may have none yet. */
void run_output(struct run *r, struct task *t, const struct node *node, int stream,
		const char *text, size_t n);
/* Emits how far the task has come. For bytes it also estimates the remaining time. */
void run_report_progress(struct run *r, struct task *t, uint64_t done, uint64_t total, bool bytes);
/* Emits a row. args: its kind, then its fields. */
void run_row(struct run *r, struct task *t, const struct node *node, const char *const *args,
	     size_t nargs);
/* Emits an error that belongs to no task. node may be NULL. */
void run_error(struct run *r, const struct node *node, const struct err *err);
/* Sets the error of a LUN that the cluster file names, and that is not the pinned disk. */
void run_wwid_error(const struct run *r, const struct lun *l, const char *named, const char *pinned,
		    struct err *err);
/* Stops the run because going on would be unsafe (a lost lease). Only the first error is kept. */
void run_fatal(struct run *r, const struct err *err);

#endif
