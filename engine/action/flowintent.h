/* How an operation records its intent, and continues that of an interrupted one
 * (docs/dev/intents.md). */
#ifndef ENGINE_FLOWINTENT_H
#define ENGINE_FLOWINTENT_H

#include "engine/action/flow.h"

/* With each status before the change: sets op->earlier, and takes over that record's choices. */
void flowintent_find(struct operation *op);
/* In place of the action's propose(): calls it, and leaves out the steps that are done. */
int flowintent_propose(struct operation *op);
/* The same command was interrupted, and the cluster is still stopping or starting its VM. */
bool flowintent_must_wait(const struct operation *op);
/* 0, or E_ENDED if a shutdown or another command has ended the action, by this status. */
int flowintent_require(const struct operation *op, const struct status *s, struct err *err);
/* Goes on with the record that a `stop` has written while the action was unattended. */
void flowintent_overruling_take(struct operation *op);
/* Has the nodes test the same before each job. */
void flowintent_follow(struct operation *op);
/* The following runs carry a record of the current step, if the action needs one. */
void flowintent_step(struct operation *op);
/* They carry a closed record instead. False if there is nothing to close. */
bool flowintent_close(struct operation *op);
/* True if the step starts a job with one of these tasks, which are separated by blanks. */
bool step_has_task(const struct operation_step *step, const char *tasks);

/* abandon.c: runs in place of any action whose request `abandons`. */
const struct action_type *abandon_type(const struct operation *op);

#endif
