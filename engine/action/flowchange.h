/* What the two halves of an action's course call of each other. */
#ifndef ENGINE_FLOWCHANGE_H
#define ENGINE_FLOWCHANGE_H

#include "engine/action/flow.h"

#define flow_loop(op) ((op)->front.ws->loop)

/* ---- flow.c ---- */

/* Reads the cluster, and goes on to the preview. */
void flow_look(struct operation *op);
/* Likewise after a wait, with the cluster file as it is saved now. */
void flow_look_anew(struct operation *op);
/* True if the preview is too old to act on. */
bool flow_is_stale(struct operation *op);
void flow_end(struct operation *op, int code);
/* Ends with the error of the last run. */
void flow_end_as_run(struct operation *op, int code);

/* ---- flowchange.c ---- */

/* Runs the steps that the user has agreed to. */
void flow_act(struct operation *op);
/* Runs the next one, or measures the result if none is left. */
void flow_step_next(struct operation *op);
/* Ends after a step that has not succeeded. */
void flow_break_off(struct operation *op, int code);
/* Notes in op->undone where the VM is now. */
void flow_whereabouts_note(struct operation *op, const struct status_vm *v);
/* Ends with this code, once any record of the action is closed. */
void flow_close(struct operation *op, int code);

#endif
