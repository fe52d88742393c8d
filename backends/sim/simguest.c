/* Crashes of simulated guests, and the waves in which a startup boots them. */
#include "backends/sim/simguest.h"

#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/simversions.h"

enum { MONITOR_MS = 8000, START_MS = 3000, WAVE_MS = 120 * 1000, WAVES_MS = 600 * 1000 };

bool
simguest_is_mute(const struct sim *s, const struct vm *vm)
{
	return sim_world_has(&s->world, "mute", vm->name) ||
	       sim_world_has(&s->world, "panics", vm->name);
}

void
simguest_log(struct sim *s, const struct vm *vm, const char *what, int64_t after_ms)
{
	char id[PATH_SIZE], owner[NAME_SIZE];

	sim_vm_id(s, vm, id);
	simdrill_owner(s, vm->name, owner);
	CLEANUP(freep) char *text = xasprintf("%s %s", what, id);

	sim_event(s, loop_now_ms(s->loop) + after_ms, owner, "vm", text);
}

/* ---- crashes ---- */

/* The cluster of Windows misses the guest's heartbeat. */
void
simguest_recover(struct sim *s)
{
	bool is_linux = s->model->cluster.platform == PLATFORM_LINUX;
	const struct vm *vm;

	vec_each(vm, &s->model->vms) {
		if (!sim_world_has(&s->world, "panics", vm->name) ||
		    (is_linux && !simversions_runs_with(s, vm->name, "panic_device")))
			continue;
		sim_world_put(&s->world, "panics", vm->name, false);
		if (is_linux)
			simguest_log(s, vm, "panicked", 0);
		simguest_log(s, vm, "failed", MONITOR_MS);
		simguest_log(s, vm, "started", MONITOR_MS + START_MS);
		simcluster_vm_crash(s, vm->name);
	}
}

/* ---- waves ---- */

static bool
is_due(const struct sim *s, const struct vm *vm)
{
	return vm->state == PRESENT && !sim_world_has(&s->world, "stopped", vm->name);
}

bool
simguest_is_awaited(const struct sim *s, const struct task *t, const struct vm *vm)
{
	const char *option = t->action ? t->action->option : NULL;
	const struct vm *other;

	if (!option || strcmp(option, "waves") != 0 || !vm || !*vm->address || !is_due(s, vm))
		return false;
	vec_each(other, &s->model->vms)
		if (other->priority < vm->priority && is_due(s, other))
			return true;
	return false;
}

static int64_t
wait_ms(const struct sim *s, const struct task *t, const struct vm *vm)
{
	if (!simguest_is_awaited(s, t, vm))
		return 0;
	return simguest_is_mute(s, vm) ? WAVE_MS : SIM_GUEST_BOOT_MS;
}

/* A wave takes as long as its slowest VM. */
int64_t
simguest_waves_ms(const struct sim *s, const struct task *t)
{
	const struct vm *vm;
	int64_t sum_ms = 0;

	vec_each(vm, &s->model->vms) {
		int64_t own_ms = wait_ms(s, t, vm), counted_ms = 0;

		for (const struct vm *other = s->model->vms.at; own_ms && other < vm; other++)
			if (other->priority == vm->priority && wait_ms(s, t, other) > counted_ms)
				counted_ms = wait_ms(s, t, other);
		sum_ms += own_ms > counted_ms ? own_ms - counted_ms : 0;
	}
	return sum_ms < WAVES_MS ? sum_ms : WAVES_MS;
}

void
simguest_waves_warn(struct exec *e, const struct task *t)
{
	const struct vm *vm;

	vec_each(vm, &e->on->sim->model->vms)
		if (wait_ms(e->on->sim, t, vm) == WAVE_MS)
			exec_say(e, "@%s warn\twave-silent\t%s", e->req.nonce, vm->name);
}
