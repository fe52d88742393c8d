/* What a restore of a simulated VM would meet. A backup keeps the VM's section as lines
 * "vmsection VM ID KEY TEXT". */
#include <string.h>
#include <time.h>
#include "backends/sim/siminner.h"
#include "backends/sim/simversions.h"
#include "base/wall.h"
#include "engine/model/backup.h"
#include "engine/model/field.h"

enum { TEXT_MAX = 4096, DISK_BYTES = 16 << 20, USUAL_RATE = 110 << 20, HOUR = 3600 };
enum { DAY = 24 * HOUR, WEEK = 7, USUAL_CHANGE_PERCENT = 7 };

#define ROW(e, fmt, ...) exec_say(e, "@%s row\t" fmt, (e)->req.nonce, __VA_ARGS__)

static char *
kind_of(const char *vm, const char *id)
{
	return xasprintf("vmsection\t%s\t%s", vm, id);
}

void
simrestore_section_keep(struct sim *s, const struct vm *vm, const char *id)
{
	CLEANUP(freep) char *kind = kind_of(vm->name, id);

	for (const struct field *f = fields; f < fields + nfields; f++) {
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (f->section == SECTION_VM && !f->prefix)
			field_get(f, vm, &text);
		if (text.len)
			sim_world_set(&s->world, kind, f->key, text.s);
	}
	for (size_t i = 0; i < vm->disks.n; i++) {
		CLEANUP(freep) char *key = xasprintf("disk.%s", vm->disks.at[i].name);

		sim_world_set(&s->world, kind, key, vm->disks.at[i].text);
	}
}

void
simrestore_section(const struct sim *s, const char *vm, const char *id, struct vm *ret)
{
	CLEANUP(freep) char *kind = kind_of(vm, id);
	const struct vm *now = model_vm(s->model, vm);
	size_t at = 0;

	*ret = now && !sim_world_get(&s->world, kind, "name") ? *now : (struct vm){ 0 };
	for (const char *line; (line = sim_world_next(&s->world, kind, &at));) {
		CLEANUP(freep) char *key = xstrndup(line, strcspn(line, "\t"));
		const char *text = sim_world_get(&s->world, kind, key);
		const struct field *f = text ? field_in(SECTION_VM, key) : NULL;
		struct err ignored = { 0 };

		if (f && f->prefix)
			field_item_set(f, ret, key + strlen(f->prefix), text, &ignored);
		else if (f)
			field_set(f, (struct model *)(uintptr_t)s->model, ret, text, &ignored);
	}
}

static bool
is_stored(const struct vm *vm, const char *disk)
{
	return items_text(&vm->disks, disk) && !word_in(vm->backup_exclude, disk);
}

uint64_t
simrestore_bytes(const struct vm *vm)
{
	uint64_t all = vm->disk ? vm->disk : DISK_BYTES, bytes;

	for (size_t i = 0; i < vm->disks.n; i++)
		if (is_stored(vm, vm->disks.at[i].name) && size_parse(vm->disks.at[i].text, &bytes))
			all += bytes;
	return all;
}

static uint64_t
less(uint64_t bytes, uint64_t taken)
{
	return bytes > taken ? bytes - taken : 0;
}

uint64_t
simrestore_spare_bytes(const struct sim *s, const struct lun *l)
{
	const char *mib = sim_world_get(&s->world, "free", l->name);
	uint64_t used = simdisks_used(s, l->name);
	const struct vm *vm;

	vec_each(vm, &s->model->vms)
		if (!strcmp(vm->lun, l->name))
			used += simrestore_replaced_bytes(s, vm->name);
	return mib ? strtoull(mib, NULL, 10) << 20 : less(l->size, used);
}

uint64_t
simrestore_replaced_bytes(const struct sim *s, const char *vm)
{
	const char *bytes = sim_world_get(&s->world, "replaced", vm);

	return bytes ? strtoull(bytes, NULL, 10) : 0;
}

void
simrestore_preview(struct exec *e, const struct action_args *a)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *request = xstrdup(a->text);
	char *lun = request;
	const char *id = strsep(&lun, "\t"), *target = strsep(&lun, "\t");
	CLEANUP(freep) char *kind = kind_of(a->vm, id), *fact = xasprintf("vm.disk(%s)", target);
	const struct vm *now = model_vm(s->model, target);
	struct vm then;
	size_t at = 0;

	simrestore_section(s, a->vm, id, &then);
	for (const char *line; (line = sim_world_next(&s->world, kind, &at));)
		ROW(e, "section\t%s", line);
	const struct lun *l = model_lun(s->model, *lun ? lun : then.lun);

	if (!l)
		return;
	uint64_t missing = less(simrestore_bytes(&then), simrestore_spare_bytes(s, l));
	bool used = sim_world_has(&s->world, "fact", fact);

	ROW(e, "folder\t%s/%s\t%s", s->model->hypervisor.path, target, used ? "used" : "free");
	ROW(e, "room\t%llu\t%llu", (unsigned long long)missing,
	    (unsigned long long)less(missing, now && used ? simrestore_bytes(now) : 0));
	if (now && used)
		simversions_backup(e, a->vm, id);
}

/* ---- the schedule ---- */

static const char *const weekdays[WEEK] = { "mon", "tue", "wed", "thu", "fri", "sat", "sun" };

static bool
is_backup_day(const struct vm *vm, size_t day)
{
	return !*vm->backup_days || strstr(vm->backup_days, weekdays[day]);
}

long long
simrestore_missed(const struct vm *vm, long long last_s)
{
	for (time_t at = last_s + DAY; last_s && at <= wall_now(); at += DAY) {
		struct tm tm;

		if (localtime_r(&at, &tm) && is_backup_day(vm, (size_t)(tm.tm_wday + 6) % WEEK))
			return (wall_now() - at) / DAY + 1;
	}
	return 0;
}

/* What a backup reads: everything, or else the changes and the pieces that are due again. */
static uint64_t
night_bytes(const struct model *m, const struct vm *vm, bool is_full)
{
	uint64_t all = simrestore_bytes(vm), days = 0;
	uint64_t daily = all / 100 * USUAL_CHANGE_PERCENT + all / m->backup.check_days;

	for (size_t day = 0; day < WEEK; day++)
		days += is_backup_day(vm, day);
	return is_full || !days || daily * WEEK / days > all ? all : daily * WEEK / days;
}

/* As if the VMs were spread evenly. 0 if none is due. */
static unsigned long long
night_minutes(const struct model *m, size_t day, bool is_full)
{
	uint64_t rate = m->backup.rate_limit * model_count_role(m, ROLE_HYPERVISOR), bytes = 0;
	const struct vm *vm;

	vec_each(vm, &m->vms)
		if (backup_covers(m, vm) && is_backup_day(vm, day))
			bytes += night_bytes(m, vm, is_full);
	return bytes ? bytes / (rate && rate < USUAL_RATE ? rate : USUAL_RATE) / 60 + 1 : 0;
}

/* "03:20+1 (sat sun)", unless an earlier day has the same end. */
static void
night_end_add(struct str *out, const struct model *m, size_t day, bool is_full)
{
	CLEAN_STR days = STR_INIT(TEXT_MAX);
	char *colon;
	unsigned long long minutes = night_minutes(m, day, is_full);
	unsigned long long end = 60 * strtoull(m->backup.at, &colon, 10);
	size_t n = 0;

	end = 60 * (end + strtoull(colon + 1, NULL, 10) + minutes);
	for (size_t other = 0; other < WEEK; other++) {
		if (night_minutes(m, other, is_full) != minutes)
			continue;
		if (other < day || !minutes)
			return;
		str_addf(&days, "%s%s", n++ ? " " : "", weekdays[other]);
	}
	str_addf(out, "%s%02llu:%02llu", out->len ? ", " : "", end % DAY / HOUR, end % HOUR / 60);
	if (end >= DAY)
		str_addf(out, "+%llu", end / DAY);
	if (n < WEEK)
		str_addf(out, " (%s)", str_text(&days));
}

static void
nights_say(struct exec *e, const struct model *m)
{
	CLEAN_STR ends = STR_INIT(TEXT_MAX), full_ends = STR_INIT(TEXT_MAX);
	bool is_full = !simvmbackup_is_incremental(e);
	unsigned long long longest = 0;

	for (size_t day = 0; day < WEEK; day++) {
		night_end_add(&ends, m, day, is_full);
		night_end_add(&full_ends, m, day, true);
		if (night_minutes(m, day, is_full) > longest)
			longest = night_minutes(m, day, is_full);
	}
	if (ends.len && is_full)
		exec_say(e, "@%s hint\tnight\t%s\t%s", e->req.nonce, m->backup.at, ends.s);
	if (ends.len && !is_full)
		exec_say(e, "@%s hint\tnights\t%s\t%s\t%s", e->req.nonce, m->backup.at, ends.s,
			 full_ends.s);
	if (longest * 60 > DAY)
		exec_say(e, "@%s warn\tlong-night\t%llu", e->req.nonce, (longest + 59) / 60);
}

void
simrestore_advise(struct exec *e)
{
	const struct sim *s = e->on->sim;
	const struct node *n;
	const struct lun *l;
	const struct vm *vm;

	vec_each(n, &s->model->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && strcmp(n->name, e->on->name) < 0)
			return;
	vec_each(l, &s->model->luns) {
		CLEAN_STR large = STR_INIT(TEXT_MAX);
		uint64_t spare = simrestore_spare_bytes(s, l);

		vec_each(vm, &s->model->vms)
			if (backup_covers(s->model, vm) && !strcmp(vm->lun, l->name) &&
			    simrestore_bytes(vm) > spare)
				str_addf(&large, "%s%s", large.len ? ", " : "", vm->name);
		if (large.len)
			exec_say(e, "@%s warn\tno-second-copy\t%s\t%s", e->req.nonce, l->name,
				 large.s);
	}
	if (simvmbackup_is_installed(e))
		nights_say(e, s->model);
}
