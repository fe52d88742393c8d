/* The fast failover timers for real hardware (docs/fencing.md). The defaults of the cluster file
 * stay slower, so that existing clusters and emulated machines keep theirs. */
#ifndef ENGINE_TIMERS_H
#define ENGINE_TIMERS_H

#include <stdbool.h>

#include "engine/model/model.h"

enum { TIMERS_FAST_TOKEN_MS = 3000 };

/* The lines of a [fence] section with fence_ipmilan. Both default to 2 s: the wait for an answer of
 * the BMC, and the pause after switching off and after switching on. */
#define TIMERS_FAST_IPMI "ipmitool_timeout = 1\npower_wait = 1"

/* The shortest watchdog time-out that is advisable. Without a third vote, a node lives on its SBD
 * device alone until its lost peer is fenced, so a stall of the storage then resets it. */
unsigned timers_watchdog_s(bool third_vote, bool on_nas);
/* About how long such a stall may last. */
unsigned timers_stall_s(unsigned watchdog_s);
/* True if the file has two Linux hypervisors, whatever its key `reservation` says. */
bool timers_may_reserve(const struct model *m);
/* True if they are to fence by reserving the LUNs. Whether that works is tested there. */
bool timers_reserve(const struct model *m);

#endif
