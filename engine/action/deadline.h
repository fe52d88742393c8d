/* How a shutdown divides the time until its deadline (docs/shutdown.md). */
#ifndef ENGINE_DEADLINE_H
#define ENGINE_DEADLINE_H

#include "engine/action/flow.h"

/* When the guests are powered off, from the start of the operation. 0 without a deadline. */
struct deadline_shares {
	int64_t clustered_ms, local_ms;
};

struct deadline_shares deadline_divide(int64_t deadline_ms, bool stops_local_guests);
/* Chooses the VMs that there is time to save, and notes how long each guest gets. */
void deadline_propose(struct operation *op, const struct deadline_shares *shares);

#endif
