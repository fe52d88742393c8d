/* The levels of the program that runs on Linux nodes (docs/dev/node.md). */
#ifndef ENGINE_STATUS_PROGRAM_H
#define ENGINE_STATUS_PROGRAM_H

#include "engine/status/status.h"

/* A node of the cluster, online or not, whose program is incomplete or has no level; or NULL. */
const struct status_node *status_program_missing(const struct status *s);
/* Why the state of its folder forbids this task of folder.py, with the way out; or NULL. */
const char *status_refusal(const struct status_vm *v, const char *task);

#endif
