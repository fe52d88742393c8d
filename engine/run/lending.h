/* While a run only waits for a guest or a copy, other commands may have its lock and its leases
 * (docs/dev/jobs.md). */
#ifndef ENGINE_RUN_LENDING_H
#define ENGINE_RUN_LENDING_H

#include "engine/run/runpriv.h"

/* Lends them, or asks for them again. Call it after the scheduler. */
void lending_advance(struct run *r);
/* An action on VMs whose admin host has slept goes on as if it had lent them. Call it before any
 * script is sent, and at each renewal. */
void lending_after_sleep(struct run *r);
/* True if the run has more to do once it has them back. */
bool lending_waits(const struct run *r);
/* What a script without any other purpose does with the lease. */
enum lease lending_renewal(const struct run *r);

#endif
