/* The runs that an action makes on the nodes. Each one replaces op->run. */
#ifndef ENGINE_FLOWRUN_H
#define ENGINE_FLOWRUN_H

#include "engine/action/flow.h"

/* Writes op->moves, the table of effects that a step gets. */
void flow_moves_write(struct operation *op);
void flow_step_run(struct operation *op, enum run_mode mode, void (*done)(void *ctx, int code));
/* A check for the current step's VM. */
void flow_check_run(struct operation *op, const char *id, void (*done)(void *ctx, int code));
void flow_status_run(struct operation *op, enum status_depth depth,
		     void (*done)(void *ctx, int code));
/* Makes the result of that run op->status, and the previous one op->before. */
void flow_status_take(struct operation *op);
/* Has the nodes report what would refuse an apply, for refusal_find(). */
void flow_obstacles_run(struct operation *op, void (*done)(void *ctx, int code));
/* Checks vm/disk for op->added, which stays in the model until filechange_end(). */
void flow_disk_run(struct operation *op, void (*done)(void *ctx, int code));

#endif
