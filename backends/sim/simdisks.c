/* The place and the sizes of a VM's disks in the simulated world: vm/move, vm/grow and ha/moved.
 * These steps have nothing to do until the cluster file differs from the lines "setting lun(VM)
 * LUN" and "applied vm/grow(VM) KEY BYTES", or there is a line "applied ha/moved VM OLD-LUN". */
#include <stdio.h>
#include <string.h>
#include "backends/sim/siminner.h"
#include "engine/model/field.h"

enum { DEMO_BYTES = 16 << 20, SPARE_BYTES = 64 << 20 };

#define MOVING "applied\tha/moved"
#define MIB(bytes) ((unsigned long long)(bytes) >> 20)

struct disk {
	char name[NAME_SIZE]; /* its key in the cluster file */
	uint64_t has, wanted; /* bytes; 0 = unknown, as for an image */
};

/* Number 0 is the first disk. */
static struct disk
disk_of(const struct sim *s, const struct vm *vm, size_t number)
{
	CLEANUP(freep) char *kind = xasprintf("applied\tvm/grow(%s)", vm->name);
	struct disk d = { .name = "disk", .wanted = vm->disk };

	if (number) {
		snprintf(d.name, sizeof d.name, "disk.%s", vm->disks.at[number - 1].name);
		if (!size_parse(vm->disks.at[number - 1].text, &d.wanted))
			d.wanted = 0;
	}
	const char *bytes = sim_world_get(&s->world, kind, d.name);

	d.has = bytes ? strtoull(bytes, NULL, 10) : d.wanted;
	if (!d.has && !number && vm_is_demo(vm))
		d.has = DEMO_BYTES;
	return d;
}

static void
sizes_record(struct sim *s, const struct vm *vm, bool grow)
{
	CLEANUP(freep) char *kind = xasprintf("applied\tvm/grow(%s)", vm->name);

	for (size_t i = 0; i <= vm->disks.n; i++) {
		struct disk d = disk_of(s, vm, i);
		unsigned long long bytes = grow && d.wanted > d.has ? d.wanted : d.has;
		CLEANUP(freep) char *text = xasprintf("%llu", bytes);

		sim_world_set(&s->world, kind, d.name, text);
	}
}

static void
sizes_forget(struct sim *s, const struct vm *vm)
{
	CLEANUP(freep) char *kind = xasprintf("applied\tvm/grow(%s)", vm->name);

	for (const char *line; (line = sim_world_next(&s->world, kind, &(size_t){ 0 })) &&
			       strchr(line, '\t');) {
		CLEANUP(freep) char *name = xstrndup(line, strcspn(line, "\t"));

		sim_world_set(&s->world, kind, name, NULL);
	}
	sim_world_set(&s->world, "snapshot", vm->name, NULL);
}

uint64_t
simdisks_bytes(const struct sim *s, const struct vm *vm)
{
	uint64_t bytes = 0;

	for (size_t i = 0; i <= vm->disks.n; i++)
		bytes += disk_of(s, vm, i).has;
	return bytes;
}

static bool
vm_has_disk(const struct sim *s, const struct vm *vm)
{
	CLEANUP(freep) char *fact = xasprintf("vm.disk(%s)", vm->name);

	return sim_world_has(&s->world, "fact", fact);
}

const char *
simdisks_lun(const struct sim *s, const struct vm *vm)
{
	CLEANUP(freep) char *key = xasprintf("lun(%s)", vm->name);
	const char *lun = sim_world_setting(&s->world, key);

	return lun && vm_has_disk(s, vm) ? lun : vm->lun;
}

uint64_t
simdisks_used(const struct sim *s, const char *lun)
{
	const struct vm *vm;
	uint64_t bytes = 0;

	vec_each(vm, &s->model->vms)
		if (!strcmp(simdisks_lun(s, vm), lun) && vm_has_disk(s, vm))
			bytes += simdisks_bytes(s, vm);
	return bytes;
}

bool
simdisks_has_saved_memory(const struct sim *s, const struct vm *vm)
{
	return sim_world_has(&s->world, "stopped", vm->name) &&
	       !strcmp(vm->offline_action, "save") &&
	       !sim_world_has(&s->world, SIM_FORCED_OFF, vm->name);
}

bool
simdisks_is_moving(const struct sim *s, const struct vm *vm)
{
	return sim_world_get(&s->world, MOVING, vm->name);
}

/* ---- the checks ---- */

static bool
lun_has_room(struct exec *e, const struct task *t, uint64_t bytes)
{
	const struct sim *s = e->on->sim;
	const char *mib = sim_world_get(&s->world, "free", t->lun->name);
	uint64_t size = mib ? strtoull(mib, NULL, 10) << 20 : t->lun->size, used = SPARE_BYTES;
	const struct vm *vm;

	vec_each(vm, &s->model->vms)
		if (!mib && !strcmp(simdisks_lun(s, vm), t->lun->name))
			used += simdisks_bytes(s, vm);
	if (used + bytes <= size)
		return true;
	exec_say(e, "@%s reason\tlun-full\t%s\t%llu\t%s\t%llu", e->req.nonce, t->vm->name,
		 MIB(bytes), t->lun->name, MIB(size > used ? size - used : 0));
	return false;
}

static int
move_check(struct exec *e, const struct task *t)
{
	const char *from = simdisks_lun(e->on->sim, t->vm);

	if (!strcmp(from, t->vm->lun))
		return 0;
	if (simdisks_is_moving(e->on->sim, t->vm)) {
		exec_say(e, "@%s reason\tunfinished\t%s\tLUN %s\tLUN %s", e->req.nonce, t->vm->name,
			 sim_world_get(&e->on->sim->world, MOVING, t->vm->name), from);
		return 1;
	}
	if (!simfolder_admits(e, t->vm, "move") ||
	    !lun_has_room(e, t, simdisks_bytes(e->on->sim, t->vm)))
		return 1;
	exec_say(e, "@%s reason\tto-move\t%s\tLUN %s\tLUN %s", e->req.nonce, t->vm->name, from,
		 t->vm->lun);
	return 7;
}

static int
release_check(struct exec *e, const struct task *t)
{
	const char *moving = sim_world_get(&e->on->sim->world, MOVING, t->vm->name);
	const char *from = moving ? moving : simdisks_lun(e->on->sim, t->vm);

	if (!moving && !strcmp(from, t->vm->lun))
		return 0;
	exec_say(e, "@%s reason\tto-release\t%s\tLUN %s", e->req.nonce, t->vm->name, from);
	return 7;
}

static int
grow_check(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;
	struct disk first = { 0 };
	uint64_t bytes = 0;

	if (e->req.applying && vm_has_disk(s, t->vm))
		sizes_record(s, t->vm, false); /* earlier releases kept none */
	for (size_t i = 0; i <= t->vm->disks.n; i++) {
		struct disk d = disk_of(s, t->vm, i);

		if (d.wanted > d.has) {
			first = bytes ? first : d;
			bytes += d.wanted - d.has;
		} else if (d.wanted && d.wanted < d.has) {
			exec_say(e, "@%s warn\tsmaller\t%s\t%s\t%llu\t%llu", e->req.nonce,
				 t->vm->name, d.name, MIB(d.has), MIB(d.wanted));
		}
	}
	if (!bytes)
		return 0;
	const char *refusal = simfolder_refusal(s, t->vm, "grow");

	if (refusal ? !strcmp(refusal, "has-memory") : simdisks_has_saved_memory(s, t->vm)) {
		exec_say(e, "@%s warn\tsaved\t%s", e->req.nonce, t->vm->name);
		return 0;
	}
	if (!simfolder_admits(e, t->vm, "grow"))
		return 1;
	if (simsnapshot_exists(s, t->vm)) { /* on Hyper-V */
		exec_say(e, "@%s reason\thas-snapshot\t%s", e->req.nonce, t->vm->name);
		return 1;
	}
	if (!lun_has_room(e, t, bytes))
		return 1;
	exec_say(e, "@%s reason\tto-grow\t%s\t%s\t%llu\t%llu", e->req.nonce, t->vm->name,
		 first.name, MIB(first.has), MIB(first.wanted));
	return 7;
}

bool
simdisks_has(const struct task *t)
{
	return t->vm && t->lun && (task_gives(t, "vm.placed") || task_gives(t, "vm.sized") ||
				   task_gives(t, "ha.moved"));
}

bool
simdisks_mounted(const struct sim *s, const struct task *t)
{
	CLEANUP(freep) char *fact = xasprintf("cluster.storage(%s)", t->lun->name);

	return !t->undo && sim_world_has(&s->world, "fact", fact);
}

int
simdisks_check(struct exec *e, const struct task *t)
{
	if (task_gives(t, "vm.placed"))
		return move_check(e, t);
	return task_gives(t, "vm.sized") ? grow_check(e, t) : release_check(e, t);
}

/* ---- the changes ---- */

void
simdisks_finish(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;
	CLEANUP(freep) char *key = xasprintf("lun(%s)", t->vm->name);
	CLEANUP(freep) char *from = xstrdup(simdisks_lun(s, t->vm));

	if (task_gives(t, "vm.disk")) {
		if (e->job->undo)
			sizes_forget(s, t->vm);
		else
			sizes_record(s, t->vm, false);
	} else if (task_gives(t, "vm.placed") && strcmp(from, t->vm->lun) != 0) {
		if (s->model->cluster.platform == PLATFORM_LINUX)
			sim_world_set(&s->world, MOVING, t->vm->name, from);
		sim_world_set(&s->world, "setting", key, t->vm->lun);
	} else if (task_gives(t, "vm.sized")) {
		sizes_record(s, t->vm, true);
		exec_say(e, "@%s hint\textend\t%s", e->req.nonce, t->vm->name);
	} else if (task_gives(t, "ha.moved")) {
		sim_world_set(&s->world, MOVING, t->vm->name, NULL);
	}
}
