/* Sends files of the admin host to a task's node before its job. The task's check asks for them
 * (steps/lib/upload.*). */
#ifndef ENGINE_UPLOADRUN_H
#define ENGINE_UPLOADRUN_H

#include "engine/run/runpriv.h"

/* The marker "upload PATH". A node gets nothing but the sources that the user has named. */
void upload_marker(struct request *req, const struct marker *m);
/* After a check that has found work: ends the run if a file that was asked for cannot be sent. */
void upload_check(struct run *r, const struct task *t);
/* Starts to send the next source; the task is due again afterwards. False if none is left. */
bool upload_start(struct run *r, struct task *t);
/* Call it when the links are closed. */
void uploads_cancel(struct run *r);

#endif
