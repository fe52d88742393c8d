/* The backups of simulated VMs. They hold no data: each is a line "vmbackup VM ID SECONDS
 * CONSISTENCY LABEL". Nothing runs on a schedule. */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include "backends/sim/siminner.h"
#include "base/wall.h"

enum { LINE_BYTES = 1024, DAY = 24 * 60 * 60, DISK_BYTES = 16 << 20 };

static const char *
backup_next(const struct sim *s, const struct vm *vm, size_t *at)
{
	CLEANUP(freep) char *kind = xasprintf("vmbackup\t%s", vm->name);

	return sim_world_next(&s->world, kind, at);
}

static long long
newest_time(const struct sim *s, const struct vm *vm)
{
	long long seconds = 0;
	size_t at = 0;

	for (const char *line; (line = backup_next(s, vm, &at));)
		seconds = atoll(line + strcspn(line, "\t"));
	return seconds;
}

static unsigned long long
disk_bytes(const struct vm *vm)
{
	return vm->disk ? vm->disk : DISK_BYTES;
}

/* The row of backup/list for the rest of a line. */
static void
backup_row_add(struct str *out, const struct sim *s, const struct vm *vm, const char *line)
{
	CLEANUP(freep) char *copy = xasprintf("%s\t\t\t", line);
	char *rest = copy;
	const char *id = strsep(&rest, "\t"), *seconds = strsep(&rest, "\t");
	const char *consistency = strsep(&rest, "\t"), *label = strsep(&rest, "\t");
	const char *drilled = sim_world_get(&s->world, "drilled", vm->name);

	str_addf(out, "ok\t%s\t%s\t%s\t%s\t%llu\t%llu\t%s", id, seconds,
		 drilled && str_ends(drilled, id) ? "yes" : "no", consistency, disk_bytes(vm),
		 (unsigned long long)vm->memory, *label ? label : "-");
}

static void
backups_list(struct exec *e, const struct vm *vm)
{
	VEC(const char *) lines = { 0 };
	size_t at = 0;

	for (const char *line; (line = backup_next(e->on->sim, vm, &at));)
		vec_push(&lines, line);
	while (lines.n) {
		CLEAN_STR row = STR_INIT(LINE_BYTES);

		backup_row_add(&row, e->on->sim, vm, lines.at[--lines.n]);
		exec_say(e, "@%s row\t%s", e->req.nonce, row.s);
	}
	vec_free(&lines);
}

static void
backup_take(struct str *result, struct sim *s, const struct vm *vm, const char *label)
{
	long long newest = newest_time(s, vm);
	time_t now = wall_now() > newest ? wall_now() : newest + 1;
	bool stopped = sim_world_has(&s->world, "stopped", vm->name);
	char id[NAME_SIZE] = "";
	struct tm tm;

	if (gmtime_r(&now, &tm))
		strftime(id, sizeof id, "%Y%m%d-%H%M%S", &tm);
	CLEANUP(freep) char *line = xasprintf("%s\t%s\t%lld\t%s\t%s", vm->name, id, (long long)now,
					      stopped ? "stopped" : "crash", *label ? label : "-");

	sim_world_put(&s->world, "vmbackup", line, true);
	backup_row_add(result, s, vm, line + strlen(vm->name) + 1);
	str_addf(result, "\t%llu", newest ? 0 : disk_bytes(vm));
}

static void
drill_pass(struct str *result, struct sim *s, const struct vm *vm, const char *id)
{
	CLEANUP(freep) char *record = xasprintf("%lld\t%s", (long long)wall_now(), id);

	sim_world_set(&s->world, "drilled", vm->name, record);
	str_add(result, "ok\tping\t12000\t25000");
}

void
simvmbackup_apply(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;
	CLEANUP(freep) char *request = xstrdup(t->action->text);
	char *rest = request;
	const char *task = strsep(&rest, "\t"), *first = strsep(&rest, "\t");
	const char *failure = sim_world_get(&s->world, "jobfails", t->vm->name);
	CLEAN_STR result = STR_INIT(LINE_BYTES);

	str_addf(&result, "%s\t", t->action->option);
	if (failure)
		str_add(&result, failure);
	else if (!strcmp(task, "backup"))
		backup_take(&result, s, t->vm, first);
	else if (!strcmp(task, "drill"))
		drill_pass(&result, s, t->vm, first);
	else
		str_addf(&result, "ok\t%s/%s\tkept\t-", s->model->hypervisor.path, t->vm->name);
	sim_world_set(&s->world, "jobresult", t->vm->name, result.s);
	exec_say(e, "@%s row\tstarted\t%s", e->req.nonce, t->action->option);
}

static bool
is_installed(const struct exec *e)
{
	CLEANUP(freep) char *fact = xasprintf("backup.ready(%s)", e->on->name);

	return sim_world_has(&e->on->sim->world, "fact", fact);
}

bool
simvmbackup_check(struct exec *e, const struct task *t)
{
	const char *result = sim_world_get(&e->on->sim->world, "jobresult", t->vm->name);

	if (!strcmp(t->step->name, "list")) {
		backups_list(e, t->vm);
		return true;
	}
	if (!result || !str_starts(result, t->action->option))
		return false;
	if (!strcmp(t->step->name, "follow"))
		exec_say(e, "@%s row%s", e->req.nonce, result + strlen(t->action->option));
	return true;
}

void
simvmbackup_status(struct exec *e)
{
	const struct sim *s = e->on->sim;
	char id[PATH_SIZE];
	const struct vm *vm;

	if (!is_installed(e))
		return;
	vec_each(vm, &s->model->vms) {
		const char *drilled = sim_world_get(&s->world, "drilled", vm->name);
		long long last = newest_time(s, vm);

		sim_vm_id(s, vm, id);
		exec_say(e, "@%s row\tbackup\t%s\t%lld\t%lld\t%lld", e->req.nonce, id, last,
			 drilled ? atoll(drilled) : 0, last ? (wall_now() - last) / DAY : 0);
	}
}
