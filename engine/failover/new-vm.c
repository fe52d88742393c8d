/* What a new VM does to the cluster's memory: whether it can start, and leaves a reserve. */
#include "engine/failover/new-vm.h"

#include "base/nls.h"
#include "engine/model/typed.h"

enum { TEXT_MAX = 4096, MIB = 1 << 20 };

/* The largest VM that could start on one of the hosts. UINT64_MAX if that is unknown. */
static uint64_t
largest_room(const struct failover *f)
{
	uint64_t largest = 0;
	bool any = false;

	for (int i = 0; i < (int)f->n; i++) {
		uint64_t room = f->hosts[i].memory_bytes;
		const struct failover_vm *v;

		if (!f->hosts[i].member || !f->hosts[i].takes_vms)
			continue;
		if (!f->hosts[i].memory_known)
			return UINT64_MAX;
		vec_each(v, &f->vms)
			if (v->host == i && f->memory_limits)
				room -= v->memory_bytes < room ? v->memory_bytes : room;
		largest = room > largest ? room : largest;
		any = true;
	}
	return any ? largest : UINT64_MAX;
}

bool
failover_start_judge(struct str *out, struct failover *f, const struct vm *vm)
{
	CLEAN_STR needed = STR_INIT(TEXT_MAX), left = STR_INIT(TEXT_MAX);
	uint64_t room = largest_room(f);

	if (vm->memory <= room) {
		struct failover_vm *v = failover_vm_add(f, vm->name, vm);

		v->host = failover_destination(f, v);
		v->wanted = v->host != FAILOVER_NOWHERE;
		return true;
	}
	typed_size_add(&needed, vm->memory);
	if (room < MIB)
		str_addf(&left, "0 %s", _("MiB"));
	else
		typed_size_add(&left, room / MIB * MIB);
	str_addf(out, _("Warning: %s fits on no node. It needs %s of memory, and no node has more "
			"than %s free. To start it, give it less memory or make room first."),
		 vm->name, needed.s, left.s);
	str_addc(out, '\n');
	return false;
}

void
failover_reserve_warn(struct str *out, const struct failover *f)
{
	CLEAN_STR hosts = STR_INIT(TEXT_MAX);

	for (size_t i = 0; i < f->n; i++) {
		const struct failover_loss loss = { .hosts = UINT64_C(1) << i };

		if (f->hosts[i].member && failover_after(f, &loss) == FAILOVER_NO_MEMORY)
			str_addf(&hosts, "%s%s", hosts.len ? _(" or ") : "", f->hosts[i].name);
	}
	if (!hosts.len)
		return;
	str_addf(out, _("Warning: the cluster will have no failover reserve. If %s fails, the "
			"other nodes may not have enough memory for all VMs."), hosts.s);
	str_addc(out, '\n');
}
