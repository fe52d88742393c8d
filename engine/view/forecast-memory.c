/* Whether the VMs that an apply starts for the first time fit on the nodes of a running cluster. */
#include "engine/view/forecast.h"

#include <string.h>
#include "engine/failover/new-vm.h"
#include "engine/plan/values.h"

enum { WARNINGS_BYTES = 16 * 1024 };

static const char *
value_of(const struct values *values, const char *id, const char *object)
{
	CLEANUP(freep) char *key = xasprintf("%s(%s)", id, object);

	return values_get(values, key);
}

/* A Linux node reports the sizes of its guests. On Hyper-V, each VM's own check names its node. */
static void
host_read(struct failover *f, int host, const struct values *values)
{
	struct failover_host *h = &f->hosts[host];
	const char *memory = value_of(values, "node.memory", h->name);
	const char *sizes = value_of(values, "node.running", h->name);
	const struct vm *vm;
	uint64_t size;
	char *end;

	h->memory_known = memory && str_to_u64(memory, &h->memory_bytes) && h->memory_bytes;
	for (const char *at = sizes; at && (size = strtoull(at, &end, 10)) != 0; at = end) {
		struct failover_vm *v = failover_vm_add(f, "", NULL);

		v->memory_known = true;
		v->memory_bytes = size;
		v->host = host;
	}
	vec_each(vm, &f->model->vms) {
		const char *node = sizes ? NULL : value_of(values, "vm.node", vm->name);

		if (node && !strcasecmp(node, h->name) && vm->state == PRESENT)
			failover_vm_add(f, vm->name, vm)->host = host;
	}
}

static bool
starts_vm(const struct forecast *f, const struct task *t, const struct values *values)
{
	return t->vm && !t->undo && task_gives(t, "ha.started") && forecast_lists(f, t) &&
	       !value_of(values, "vm.node", t->vm->name);
}

void
forecast_memory_judge(struct forecast *f, const struct values *values)
{
	const struct plan *p = f->plan;
	CLEANUP(failover_done) struct failover cluster;
	CLEAN_STR warnings = STR_INIT(WARNINGS_BYTES);
	bool starts = false;
	const size_t *i;

	failover_init(&cluster, p->model, false);
	for (int host = 0; host < (int)cluster.n; host++) {
		host_read(&cluster, host, values);
		cluster.hosts[host].takes_vms = !absence_has(&p->absence, cluster.hosts[host].name);
	}
	vec_each(i, &p->order) {
		const struct task *t = p->tasks.at[*i];

		if (!starts_vm(f, t, values))
			continue;
		f->tasks[*i].no_room = !failover_start_judge(&warnings, &cluster, t->vm);
		starts |= !f->tasks[*i].no_room;
	}
	if (starts && !absence_exists(&p->absence))
		failover_reserve_warn(&warnings, &cluster);
	f->warnings = warnings.len ? xstrdup(warnings.s) : NULL;
}
