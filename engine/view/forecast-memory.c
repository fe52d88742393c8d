/* Whether the VMs that an apply starts for the first time fit on the nodes of a running cluster. */
#include "engine/view/forecast-memory.h"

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
is_for_idle_vm(const struct task *t, const struct values *values)
{
	return t->vm && !t->undo && t->part != PART_CONTEXT &&
	       !value_of(values, "vm.node", t->vm->name);
}

/* Both arrays are by task index. `starts` has one task of each VM to judge. */
static void
starts_judge(struct str *warnings, const struct plan *p, const struct values *values,
	     const bool *starts, bool *no_room)
{
	CLEANUP(failover_done) struct failover cluster;
	bool any_fits = false;
	const size_t *i;

	failover_init(&cluster, p->model, false);
	for (int host = 0; host < (int)cluster.n; host++) {
		host_read(&cluster, host, values);
		cluster.hosts[host].takes_vms = !absence_has(&p->absence, cluster.hosts[host].name);
	}
	vec_each(i, &p->order) {
		if (!starts[*i] || !is_for_idle_vm(p->tasks.at[*i], values))
			continue;
		no_room[*i] = !failover_start_judge(warnings, &cluster, p->tasks.at[*i]->vm);
		any_fits |= !no_room[*i];
	}
	if (any_fits && !absence_exists(&p->absence))
		failover_reserve_warn(warnings, &cluster);
}

void
forecast_memory_judge(struct forecast *f, const struct values *values)
{
	const struct plan *p = f->plan;
	CLEANUP(freep) bool *starts = xcalloc(p->tasks.n + 1, sizeof *starts);
	CLEANUP(freep) bool *no_room = xcalloc(p->tasks.n + 1, sizeof *no_room);
	CLEAN_STR warnings = STR_INIT(WARNINGS_BYTES);

	for (size_t i = 0; i < p->tasks.n; i++)
		starts[i] = forecast_lists(f, p->tasks.at[i]) &&
			    task_gives(p->tasks.at[i], "ha.started");
	starts_judge(&warnings, p, values, starts, no_room);
	for (size_t i = 0; i < p->tasks.n; i++) {
		f->tasks[i].no_room = no_room[i];
		f->lacks_room |= no_room[i];
	}
	f->warnings = warnings.len ? xstrdup(warnings.s) : NULL;
}

bool
forecast_vm_is_added(const struct edits *edits, const struct vm *vm)
{
	return vm && vm->state == PRESENT && edits->known && !model_vm(&edits->from, vm->name);
}

void
forecast_memory_notes(const struct plan *p, const struct run *run, const struct edits *edits,
		      void (*note)(void *ctx, bool warning, const char *text), void *ctx)
{
	CLEANUP(freep) bool *starts = xcalloc(p->tasks.n + 1, sizeof *starts);
	CLEANUP(freep) bool *no_room = xcalloc(p->tasks.n + 1, sizeof *no_room);
	CLEAN_STR warnings = STR_INIT(WARNINGS_BYTES);

	for (size_t i = 0; i < p->tasks.n; i++)
		starts[i] = forecast_vm_is_added(edits, p->tasks.at[i]->vm) &&
			    !strcmp(p->tasks.at[i]->step->id, "vm/disk");
	starts_judge(&warnings, p, run_values(run), starts, no_room);
	for (char *rest = warnings.s; rest && *rest;)
		note(ctx, true, strsep(&rest, "\n"));
}
