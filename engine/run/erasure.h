/* What the format of a LUN would erase, as far as the checks have been able to read it. */
#ifndef ENGINE_ERASURE_H
#define ENGINE_ERASURE_H

#include "engine/run/runpriv.h"

/* True if a check has found something on the task's LUN. */
bool erasure_finds_data(const struct run *r, const struct task *t);
/* If the task formats a LUN, makes its reason say what is on it, or that this is unknown. */
void erasure_describe(struct run *r, struct task *t);

#endif
