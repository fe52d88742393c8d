/* The levels of the program that runs on Linux nodes (docs/dev/node.md). */
#ifndef ENGINE_STATUS_PROGRAM_H
#define ENGINE_STATUS_PROGRAM_H

#include "engine/status/status.h"

/* The level that each feature needs. */
enum program_level {
	PROGRAM_SNAPSHOTS = 2,
	PROGRAM_BOOT_RECORDS = 3,
	PROGRAM_CANCELS_SCHEDULED = 3, /* a snapshot cancels the timer's job */
};

bool status_program_lacks(const struct status_node *n, enum program_level level);
/* A node of the cluster, online or not, whose program is too old; or NULL. */
const struct status_node *status_program_below(const struct status *s, enum program_level level);
/* Why the state of its folder forbids this task of folder.py, with the way out; or NULL. */
const char *status_refusal(const struct status_vm *v, const char *task);

#endif
