/* Snapshots and clones in the simulated world. A line "snapshot VM TIME RESERVE LABEL" is one. */
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/siminner.h"
#include "backends/sim/simintent.h"
#include "backends/sim/simversions.h"
#include "base/wall.h"

enum { GROWTH_BYTES_PER_S = 20 * 1000, EMPTY_BYTES = 1 << 20 };

bool
simsnapshot_exists(const struct sim *s, const struct vm *vm)
{
	return sim_world_get(&s->world, "snapshot", vm->name);
}

static bool
is_linux(const struct sim *s)
{
	return s->model->cluster.platform == PLATFORM_LINUX;
}

bool
simsnapshot_preview(struct exec *e, const struct task *t)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *request = xstrdup(t->action->text);
	char *rest = request;
	const char *task = strsep(&rest, "\t"), *first = strsep(&rest, "\t");
	bool clones = !strcmp(task, "clone");

	if (!strcmp(task, "snapshot-revert"))
		simversions_snapshot(e, t->vm->name);
	if (!first || (!clones && !is_linux(s)))
		return true;
	CLEANUP(freep) char *folder = simintent_folder(s, first);

	if (!strcmp(task, "cloned")) {
		exec_say(e, "@%s row\tfolder\t%s", e->req.nonce, folder);
		return true;
	}
	CLEANUP(freep) char *copy = simintent_copy_find(s, folder);

	if (clones && copy) {
		exec_say(e, "@%s reason\tfolder-used\t%s", e->req.nonce, folder);
		return false;
	}
	const struct lun *l = clones ? model_lun(s->model, strrchr(rest, '\t') + 1) : t->lun;
	unsigned long long bytes = simdisks_bytes(s, t->vm), spare = simrestore_spare_bytes(s, l);
	unsigned long long reserve = clones ? 0 : strtoull(first, NULL, 10);

	exec_say(e, "@%s row\tneeds\t%llu", e->req.nonce, bytes);
	if (is_linux(s))
		exec_say(e, "@%s row\tfolder\t%s", e->req.nonce, folder);
	else
		exec_say(e, "@%s row\tfolder\tC:\\ClusterStorage\\%s\\%s", e->req.nonce, l->name,
			 first);
	bytes = reserve && reserve < bytes ? reserve : bytes;
	if (bytes <= spare)
		return true;
	exec_say(e, "@%s reason\t%s\t%s\t%llu\t%s\t%llu", e->req.nonce,
		 clones ? "lun-full" : "no-reserve", t->vm->name, bytes >> 20, l->name,
		 spare >> 20);
	return false;
}

void
simsnapshot_do(struct sim *s, const char *vm, const char *task, const char *reserve,
	       const char *label)
{
	CLEANUP(freep) char *line = xasprintf("%lld\t%s\t%s", (long long)wall_now(), reserve,
					      label);

	if (!strcmp(task, "snapshot")) {
		sim_world_set(&s->world, "snapshot", vm, line);
		simversions_keep(s, vm, "snapshot");
	} else if (!strcmp(task, "snapshot-delete")) {
		sim_world_set(&s->world, "snapshot", vm, NULL);
	} else if (!strcmp(task, "snapshot-revert") && !is_linux(s)) {
		simversions_revert(s, vm);
	}
}

/* A line "program NODE LEVEL" sets the level that the CIB has for a node. */
static void
levels_say(struct exec *e)
{
	const struct sim *s = e->on->sim;
	const struct node *n;

	vec_each(n, &s->model->nodes) {
		const char *level = sim_world_get(&s->world, "program", n->name);

		if (level)
			exec_say(e, "@%s row\trecorded\t%s\t%s", e->req.nonce, n->name, level);
	}
}

void
simsnapshot_status(struct exec *e)
{
	const struct sim *s = e->on->sim;
	char id[PATH_SIZE], *rest;
	const struct vm *vm;
	struct vm unlisted;

	levels_say(e);
	for (size_t i = 0, at = 0; (vm = simcluster_vm_next(s, &i, &at, &unlisted));) {
		const char *line = sim_world_get(&s->world, "snapshot", vm->name);

		simfolder_status(e, vm);
		if (!line)
			continue;
		long long taken = strtoll(line, &rest, 10), reserve = strtoll(rest, &rest, 10);
		long long largest = (long long)simdisks_bytes(s, vm);
		long long bytes = EMPTY_BYTES + (wall_now() - taken) * GROWTH_BYTES_PER_S;

		reserve = reserve && reserve < largest ? reserve : largest;
		sim_vm_id(s, vm, id);
		exec_say(e, "@%s row\tcheckpoint\t%s\tready\t%lld\t%lld\t%lld\t%lld\t-%s",
			 e->req.nonce,
			 id, taken, bytes < largest ? bytes : largest, is_linux(s) ? reserve : -1,
			 is_linux(s) ? largest : -1, rest);
	}
}
