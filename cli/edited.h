/* apply and revert of an edited cluster file, also while a node is away. */
#ifndef CLI_EDITED_H
#define CLI_EDITED_H

#include "cli/swap.h"

/* Reads the edits, finds out who is away, and applies. Both return the exit code. */
int edited_run(struct session *s, apply_fn apply);
int edited_revert(struct session *s, apply_fn apply);

#endif
