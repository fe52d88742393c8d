/* Rules for an undo. */
#ifndef ENGINE_UNDO_H
#define ENGINE_UNDO_H

#include "engine/run/runpriv.h"

/* True if the task's check needs a value whose provider is undone already: nothing that the task
 * made can be left. */
bool undo_is_needless(const struct run *r, const struct task *t);

enum dependents { DEPENDENTS_NONE, DEPENDENTS_UNKNOWN, DEPENDENTS_STAND };

/* Do steps outside the selection stand on it? Unknown while some are being checked. */
enum dependents undo_dependents(const struct run *r);
/* Stops the run because steps outside the selection depend on it. The error names the --only
 * that includes them. */
void undo_refuse(struct run *r);

#endif
