/* The versions of a simulated VM. Each is a line "applied versions(VM) VERSION KEY=VALUE…". */
#include "backends/sim/simversions.h"

#include <string.h>
#include "backends/sim/simcluster.h"
#include "engine/model/vmsection.h"

enum { TEXT_MAX = 32 * 1024, PAIRS_PER_ROW = 12 };

#define SIZE_KEYS "memory processors"
#define LINUX_KEYS "bus os cpu trunk panic_device"
#define CHECKPOINT_KEYS SIZE_KEYS " secure_boot tpm cards vlan connected disks disk_limit"

static bool
is_linux(const struct sim *s)
{
	return s->model->cluster.platform == PLATFORM_LINUX;
}

/* ---- lists of pairs, each followed by a tab ---- */

static const char *
pair_next(const char *pair)
{
	pair += strcspn(pair, "\t");
	return pair + (*pair != '\0');
}

/* NULL if the list lacks that key. The caller frees it. */
static char *
pair_value(const char *list, const char *key)
{
	for (size_t n = strlen(key); *list; list = pair_next(list))
		if (str_starts(list, key) && list[n] == '=')
			return xstrndup(list + n + 1, strcspn(list + n + 1, "\t"));
	return NULL;
}

static void
pair_add(void *list, const char *key, const char *value)
{
	str_addf(list, "%s=%s\t", key, value);
}

/* Appends the pairs that have one of these keys, or else all the others. */
static void
pairs_filter(struct str *out, const char *list, const char *keys, bool wanted)
{
	for (; *list; list = pair_next(list)) {
		CLEANUP(freep) char *key = xstrndup(list, strcspn(list, "="));

		if (word_in(keys, str_starts(key, "disk.") ? "disks" : key) == wanted)
			str_addf(out, "%.*s\t", (int)strcspn(list, "\t"), list);
	}
}

static const char *
version_get(const struct sim *s, const char *vm, const char *version)
{
	CLEANUP(freep) char *key = xasprintf("versions(%s)", vm);
	const char *list = simvalues_applied(s, key, version);

	return list ? list : "";
}

static void
version_set(struct sim *s, const char *vm, const char *version, const struct str *list)
{
	CLEANUP(freep) char *kind = xasprintf("applied\tversions(%s)", vm);

	sim_world_set(&s->world, kind, version, list->len ? list->s : NULL);
}

static void
version_say(struct exec *e, const char *vm, const char *version, const char *list)
{
	char id[PATH_SIZE];

	simcluster_vm_id(e->on->sim, vm, id);
	for (const char *end = list; *list; list = end) {
		for (int i = 0; i < PAIRS_PER_ROW; i++)
			end = pair_next(end);
		exec_say(e, "@%s row\tsettings\t%s\t%s\t%.*s", e->req.nonce, id, version,
			 (int)(end - list), list);
	}
}

/* ---- hardware ---- */

/* The key of the disk with this name, which is "" for the first. The caller frees it. */
static char *
disk_key(const struct sim *s, const char *vm, const char *name)
{
	if (!is_linux(s))
		return xasprintf("disk:%s%s%s.vhdx", vm, *name ? "-" : "", name);
	return *name ? xasprintf("disk:disk.%s.raw", name) : xstrdup("disk:disk.img");
}

/* A key that the section leaves empty keeps its value of `before`. */
static void
hardware_add(struct str *out, const struct sim *s, const struct vm *vm, const char *before)
{
	bool is_new = !*before;
	const char *const defaults[][2] = {
		{ "memory", "" }, { "processors", "1" }, { "cpu", "common" },
		{ "firmware", is_linux(s) ? "bios" : "uefi" },
		{ "secure_boot", is_linux(s) ? "off" : "windows" }, { "tpm", "no" },
		{ "os", "linux" }, { "bus", "virtio" }, { "vlan", "0" },
		{ "cards", s->model->hypervisor.switch_name }, { "trunk", "no" },
		{ "connected", "yes" }, { "cloud_init_instance", "1" },
		{ "panic_device", is_linux(s) && is_new && !vm_is_demo(vm) ? "yes" : "no" },
	};

	for (size_t i = 0; i < sizeof defaults / sizeof *defaults; i++) {
		CLEANUP(freep) char *kept = pair_value(before, defaults[i][0]);
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		vmsection_get(vm, defaults[i][0], &text);
		pair_add(out, defaults[i][0], text.len ? text.s : kept ? kept : defaults[i][1]);
	}
	if (is_linux(s) && vm_is_demo(vm))
		pair_add(out, "address", vm->address);
	for (size_t i = 0; i <= vm->disks.n; i++) {
		CLEANUP(freep) char *key = disk_key(s, vm->name, i ? vm->disks.at[i - 1].name : "");

		pair_add(out, key, "");
	}
}

/* simdisks.c has a line for each disk that was ever made: "disk BYTES" or "disk.NAME BYTES". */
static void
folder_add(struct str *out, const struct sim *s, const char *vm)
{
	CLEANUP(freep) char *kind = xasprintf("applied\tvm/grow(%s)", vm);
	size_t at = 0;

	for (const char *line; (line = sim_world_next(&s->world, kind, &at));) {
		CLEANUP(freep) char *name = xstrndup(line, strcspn(line, "\t"));
		const char *dot = strchr(name, '.');
		CLEANUP(freep) char *key = disk_key(s, vm, dot ? dot + 1 : "");

		pair_add(out, key, "");
	}
}

void
simversions_upgrade(struct sim *s)
{
	const struct vm *vm;

	vec_each(vm, &s->model->vms) {
		CLEANUP(freep) char *task = xasprintf("vm/define(%s)", vm->name);
		CLEANUP(freep) char *fact = xasprintf("vm.defined(%s)", vm->name);
		const char *memory = simvalues_applied(s, task, "vm.memory");
		CLEAN_STR list = STR_INIT(TEXT_MAX);

		if (!memory || !sim_world_has(&s->world, "fact", fact) ||
		    *version_get(s, vm->name, "defined"))
			continue;
		pair_add(&list, "memory", memory);
		folder_add(&list, s, vm->name);
		version_set(s, vm->name, "defined", &list);
	}
}

static void
defined_add(struct str *out, const struct sim *s, const char *vm)
{
	CLEANUP(freep) char *fact = xasprintf("vm.defined(%s)", vm);

	if (sim_world_has(&s->world, "fact", fact))
		str_add(out, version_get(s, vm, "defined"));
}

static void
running_add(struct str *out, const struct sim *s, const char *vm)
{
	const char *booted = sim_world_get(&s->world, "booted", vm);

	if (!booted)
		defined_add(out, s, vm);
	else if (*version_get(s, vm, "running"))
		str_add(out, version_get(s, vm, "running"));
	else
		pair_add(out, "memory", booted);
}

static bool
running_is(const struct sim *s, const char *vm, const char *key, const char *wanted)
{
	CLEAN_STR list = STR_INIT(TEXT_MAX);

	running_add(&list, s, vm);
	CLEANUP(freep) char *value = pair_value(str_text(&list), key);

	return value && !strcmp(value, wanted);
}

bool
simversions_runs_with(const struct sim *s, const char *vm, const char *key)
{
	return running_is(s, vm, key, "yes");
}

bool
simversions_is_unplugged(const struct sim *s, const char *vm)
{
	return running_is(s, vm, "connected", "no");
}

static void
snapshot_add(struct str *out, const struct sim *s, const char *vm)
{
	str_add(out, version_get(s, vm, "snapshot"));
	if (!out->len)
		folder_add(out, s, vm);
}

/* ---- changes ---- */

/* Hyper-V changes all but the size of a running VM at once. */
static void
definition_record(struct sim *s, const struct vm *vm)
{
	CLEAN_STR before = STR_INIT(TEXT_MAX), defined = STR_INIT(TEXT_MAX);
	CLEAN_STR running = STR_INIT(TEXT_MAX), mixed = STR_INIT(TEXT_MAX);

	defined_add(&before, s, vm->name);
	running_add(&running, s, vm->name);
	hardware_add(&defined, s, vm, str_text(&before));
	pairs_filter(&mixed, str_text(&running), SIZE_KEYS, true);
	pairs_filter(&mixed, defined.s, SIZE_KEYS, false);
	version_set(s, vm->name, "running", is_linux(s) ? &running : &mixed);
	version_set(s, vm->name, "defined", &defined);
}

void
simversions_record(struct sim *s, const struct task *t)
{
	CLEAN_STR section = STR_INIT(TEXT_MAX);

	if (task_gives(t, "vm.defined") || task_gives(t, "ha.section"))
		definition_record(s, t->vm);
	if (!task_gives(t, "ha.section"))
		return;
	vmsection_each(t->vm, pair_add, &section);
	version_set(s, t->vm->name, "applied", &section);
}

/* On Linux, a disk that awaits the next boot gets an overlay too. */
void
simversions_keep(struct sim *s, const char *vm, const char *version)
{
	CLEAN_STR list = STR_INIT(TEXT_MAX);

	running_add(&list, s, vm);
	for (const char *pair = version_get(s, vm, "defined"); *pair; pair = pair_next(pair))
		if (is_linux(s) && !strcmp(version, "snapshot") && str_starts(pair, "disk:"))
			str_addf(&list, "%.*s\t", (int)strcspn(pair, "\t"), pair);
	version_set(s, vm, version, &list);
	if (is_linux(s))
		return;
	str_clear(&list);
	version_set(s, vm, "reverted", &list);
	str_add(&list, version_get(s, vm, "applied"));
	version_set(s, vm, "snapshot-section", &list);
}

void
simversions_revert(struct sim *s, const char *vm)
{
	CLEAN_STR then = STR_INIT(TEXT_MAX), section = STR_INIT(TEXT_MAX);
	CLEANUP(freep) char *task = xasprintf("applied\tvm/define(%s)", vm);
	CLEANUP(freep) char *record = xasprintf("applied\tha/section(%s)", vm);
	CLEANUP(freep) char *memory = pair_value(version_get(s, vm, "snapshot"), "memory");
	uint64_t bytes;

	str_add(&then, version_get(s, vm, "snapshot"));
	version_set(s, vm, "reverted", &then);
	if (!memory || !size_parse(memory, &bytes) ||
	    !strcmp(then.s, version_get(s, vm, "defined")))
		return;
	CLEANUP(freep) char *number = xasprintf("%llu", (unsigned long long)bytes);

	pairs_filter(&section, version_get(s, vm, "applied"), CHECKPOINT_KEYS, false);
	pairs_filter(&section, version_get(s, vm, "snapshot-section"), CHECKPOINT_KEYS, true);
	version_set(s, vm, "applied", &section);
	version_set(s, vm, "defined", &then);
	sim_world_set(&s->world, task, "vm.memory", number);
	sim_world_set(&s->world, record, "vm.section", "#reverted");
}

bool
simversions_adds_disk(const struct sim *s, const struct vm *vm)
{
	CLEAN_STR known = STR_INIT(TEXT_MAX);

	if (!is_linux(s) && !*version_get(s, vm->name, "reverted"))
		return false;
	snapshot_add(&known, s, vm->name);
	str_addf(&known, "\t%s", version_get(s, vm->name, "defined"));
	for (size_t i = 0; i < vm->disks.n; i++) {
		CLEANUP(freep) char *key = disk_key(s, vm->name, vm->disks.at[i].name);
		CLEANUP(freep) char *size = pair_value(known.s, key);

		if (!size)
			return true;
	}
	return false;
}

/* ---- rows ---- */

static void
version_tell(struct exec *e, const char *vm, const char *version,
	     void (*add)(struct str *out, const struct sim *s, const char *vm))
{
	CLEAN_STR all = STR_INIT(TEXT_MAX), list = STR_INIT(TEXT_MAX);

	add(&all, e->on->sim, vm);
	pairs_filter(&list, str_text(&all), is_linux(e->on->sim) ? "-" : LINUX_KEYS, false);
	version_say(e, vm, version, str_text(&list));
}

/* On Linux, a disk that has still to grow is recorded with its current size. */
static void
applied_add(struct str *out, const struct sim *s, const char *vm)
{
	CLEANUP(freep) char *sizes = xasprintf("vm/grow(%s)", vm);

	for (const char *pair = version_get(s, vm, "applied"); *pair; pair = pair_next(pair)) {
		CLEANUP(freep) char *key = xstrndup(pair, strcspn(pair, "="));
		CLEANUP(freep) char *value = pair_value(pair, key);
		const char *size = is_linux(s) ? simvalues_applied(s, sizes, key) : NULL;
		unsigned long long bytes = size ? strtoull(size, NULL, 10) : 0;
		uint64_t wanted;

		if (value && bytes && size_parse(value, &wanted) && bytes < wanted)
			str_addf(out, "%s=%llu MiB\t", key, bytes >> 20);
		else if (value)
			pair_add(out, key, value);
	}
}

void
simversions_status(struct exec *e, const char *vm)
{
	version_tell(e, vm, "applied", applied_add);
	version_tell(e, vm, "defined", defined_add);
	version_tell(e, vm, "running", running_add);
}

void
simversions_snapshot(struct exec *e, const char *vm)
{
	version_tell(e, vm, "snapshot", snapshot_add);
	version_tell(e, vm, "defined", defined_add);
}

void
simversions_backup(struct exec *e, const char *vm, const char *id)
{
	const struct sim *s = e->on->sim;
	CLEAN_STR all = STR_INIT(TEXT_MAX), excluded = STR_INIT(TEXT_MAX);
	CLEAN_STR stored = STR_INIT(TEXT_MAX);
	struct vm then;

	simrestore_section(s, vm, id, &then);
	str_add(&all, version_get(s, vm, id));
	if (!all.len)
		hardware_add(&all, s, &then, "");
	for (char *rest = then.backup_exclude, *name; (name = strsep(&rest, " ,"));)
		str_addf(&excluded, "disk:disk.%s.raw ", name);
	pairs_filter(&stored, all.s, excluded.s, false);
	version_say(e, vm, "backup", str_text(&stored));
	version_tell(e, vm, "defined", defined_add);
}

void
simversions_folder(struct exec *e, const char *vm)
{
	version_tell(e, vm, "folder", folder_add);
	if (simrestore_replaced_bytes(e->on->sim, vm))
		version_say(e, vm, "folder", "disk:disk.img.before=");
}
