/* The defaults for stopping VMs. */
#include "engine/model/stops.h"

#include <string.h>
#include "base/str.h"

enum { ORDINARY_S = 600, FORCED_S = 45, OPERATIONS_PER_NODE = 8 /* node-action-limit */ };

unsigned
vm_shutdown_seconds(const struct model *m, const struct vm *vm)
{
	const char *system = *vm->os ? vm->os : vm->secure_boot;
	uint64_t seconds;

	if (str_to_u64(vm->shutdown_timeout, &seconds))
		return (unsigned)seconds;
	if (m->cluster.platform == PLATFORM_HYPERV)
		return strcmp(system, "linux") != 0 ? SHUTDOWN_WINDOWS_S : ORDINARY_S;
	if (!strcmp(vm->offline_action, "forced"))
		return FORCED_S;
	return strcmp(system, "windows") != 0 ? ORDINARY_S : SHUTDOWN_WINDOWS_S;
}

bool
vm_is_saved(const struct vm *vm)
{
	return vm->state == PRESENT && !strcmp(vm->offline_action, "save");
}

size_t
model_savers(const struct model *m)
{
	size_t savers = 0, places = 0;
	const struct node *n;
	const struct vm *vm;

	vec_each(vm, &m->vms)
		savers += vm_is_saved(vm);
	vec_each(n, &m->nodes)
		places += n->roles & ROLE_HYPERVISOR ? OPERATIONS_PER_NODE : 0;
	return savers < places ? savers : places;
}
