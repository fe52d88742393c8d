/* A step that waits for VMs gets what until_moved (steps/lib/timeouts.sh) allows them on the
 * slowest link, so the script always gives up first and can clean up. */
#include "engine/plan/limit.h"
#include "engine/model/stops.h"

enum { EACH_VM_S = 60, MEMORY_MAX_S = 600000 };

int
limit_seconds(const struct step *s, const struct model *m)
{
	const struct vm *vm;
	uint64_t mib = 0, stops_s = 0, memory_s;

	if (!s->moves)
		return s->limit_s;
	vec_each(vm, &m->vms) {
		unsigned own_s = vm_shutdown_seconds(m, vm);

		/* A node may know that a guest is Windows, although the file does not say so. */
		stops_s += own_s > SHUTDOWN_WINDOWS_S ? own_s : SHUTDOWN_WINDOWS_S;
		mib += vm->memory >> 20;
	}
	memory_s = stops_s + mib * 3 / 5; /* three passes at 5 MiB/s */
	if (memory_s > MEMORY_MAX_S)
		memory_s = MEMORY_MAX_S;
	return s->limit_s + EACH_VM_S * (int)m->vms.n + (int)memory_s;
}
