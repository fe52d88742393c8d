/* How VMs stop: the time that each guest gets, and which of them save their memory. */
#ifndef ENGINE_STOPS_H
#define ENGINE_STOPS_H

#include "engine/model/model.h"

/* A node that shuts down has at least two hours for all its guests. */
enum { SHUTDOWN_MIN_S = 10, SHUTDOWN_MAX_S = 5400, SHUTDOWN_WINDOWS_S = 1800 };

/* shutdown_timeout, or its default as far as the cluster file shows the guest's system. */
unsigned vm_shutdown_seconds(const struct model *m, const struct vm *vm);
bool vm_is_saved(const struct vm *vm);
/* How many VMs the cluster may save at the same time. */
size_t model_savers(const struct model *m);

#endif
