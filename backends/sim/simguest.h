/* What simulated guests do by themselves: they take time to boot, stay mute, or crash. */
#ifndef BACKENDS_SIMGUEST_H
#define BACKENDS_SIMGUEST_H

#include "backends/sim/siminner.h"

enum { SIM_GUEST_BOOT_MS = 25 * 1000 };

bool simguest_is_mute(const struct sim *s, const struct vm *vm);
/* The VM's node logs this of it, such as "started", after that time. */
void simguest_log(struct sim *s, const struct vm *vm, const char *what, int64_t after_ms);
/* Restarts each guest with a line "panics VM" whose cluster would notice that. */
void simguest_recover(struct sim *s);

/* True if the task is a startup that waits for this VM before it starts others. */
bool simguest_is_awaited(const struct sim *s, const struct task *t, const struct vm *vm);
/* How long the task waits for all such VMs. */
int64_t simguest_waves_ms(const struct sim *s, const struct task *t);
void simguest_waves_warn(struct exec *e, const struct task *t);

#endif
