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
void flow_end(struct operation *op, int code);
/* Ends with the error of the last run. */
void flow_end_as_run(struct operation *op, int code);

/* ---- flowchange.c ---- */

/* Runs the steps that the user has agreed to. */
void flow_act(struct operation *op);
/* Ends with this code, once any record of the action is closed. */
void flow_close(struct operation *op, int code);

#endif
