/* The backups of simulated VMs. They hold no data: each is a line "vmbackup VM ID SECONDS
 * CONSISTENCY LABEL [STATE ORIGIN REPOSITORY]". Nothing runs on a schedule. */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/siminner.h"
#include "backends/sim/simintent.h"
#include "backends/sim/simversions.h"
#include "base/wall.h"

/* A job's request is a task and its arguments. A line "outcome" is split in the same way. */
enum { REQUEST_TASK, REQUEST_FIRST, REQUEST_SECOND, REQUEST_THIRD };
enum { OUTCOME_NAME };

/* Lines "TOKEN ROW" of a VM's earlier jobs, which a suspended command may still ask for. */
#define EARLIER_RESULT "applied\tresult"

enum { LINE_BYTES = 1024, PIECE_BYTES = 4 << 20 };
enum { VM, ID, SECONDS, CONSISTENCY, LABEL, STATE, ORIGIN, REPOSITORY, FIELDS };

struct line {
	char field[FIELDS][PATH_SIZE];
};

static void
line_split(const char *text, struct line *ret)
{
	for (size_t i = 0; i < FIELDS; i++) {
		int n = (int)strcspn(text, "\t");

		snprintf(ret->field[i], PATH_SIZE, "%.*s", n, text);
		text += n + (text[n] != '\0');
	}
}

/* Of this VM, or of any if its name is "". */
static bool
backup_next(const struct sim *s, const char *vm, size_t *at, struct line *ret)
{
	for (const char *text; (text = sim_world_next(&s->world, "vmbackup", at));) {
		line_split(text, ret);
		if ((!*vm || !strcmp(vm, ret->field[VM])) &&
		    (!*ret->field[REPOSITORY] ||
		     !strcmp(ret->field[REPOSITORY], s->model->backup.repository)))
			return true;
	}
	return false;
}

static long long
newest_time(const struct sim *s, const char *vm)
{
	long long seconds = 0;
	struct line b;

	for (size_t at = 0; backup_next(s, vm, &at, &b);)
		seconds = atoll(b.field[SECONDS]);
	return seconds;
}

/* The fields that a list and a new backup have in common. */
static void
backup_row_add(struct str *out, const struct sim *s, const struct line *b)
{
	const char *drilled = sim_world_get(&s->world, "drilled", b->field[VM]);
	struct vm vm;

	simrestore_section(s, b->field[VM], b->field[ID], &vm);
	str_addf(out, "ok\t%s\t%s\t%s\t%s\t%llu\t%llu\t%s", b->field[ID], b->field[SECONDS],
		 drilled && str_ends(drilled, b->field[ID]) ? "yes" : "no", b->field[CONSISTENCY],
		 (unsigned long long)simrestore_bytes(&vm), (unsigned long long)vm.memory,
		 *b->field[LABEL] ? b->field[LABEL] : "-");
}

static bool
is_own(const struct sim *s, const struct line *b)
{
	return !*b->field[ORIGIN] || !strcmp(b->field[ORIGIN], "own") ||
	       sim_world_has(&s->world, "repository", "taken-over");
}

static void
backups_list(struct exec *e, const char *vm)
{
	const struct sim *s = e->on->sim;
	VEC(struct line) lines = { 0 };
	struct line next;

	for (size_t at = 0; backup_next(s, vm, &at, &next);)
		vec_push(&lines, next);
	while (lines.n) {
		const struct line *b = &lines.at[--lines.n];
		CLEAN_STR row = STR_INIT(LINE_BYTES);

		backup_row_add(&row, s, b);
		exec_say(e, "@%s row\t%s\t%s\t%s\t%s", e->req.nonce, row.s,
			 *b->field[STATE] ? b->field[STATE] : "sound",
			 is_own(s, b) ? "own" : b->field[ORIGIN], b->field[VM]);
	}
	vec_free(&lines);
}

void
simvmbackup_disown(struct sim *s)
{
	VEC(char *) texts = { 0 };
	uint64_t origin = 0;
	size_t at = 0;
	char **text;

	for (const char *line; (line = sim_world_next(&s->world, "vmbackup", &at));) {
		vec_push(&texts, xstrdup(line));
		origin ^= hash64(line, strlen(line));
	}
	vec_each(text, &texts) {
		struct line b;

		line_split(*text, &b);
		if (!*b.field[ORIGIN] || !strcmp(b.field[ORIGIN], "own")) {
			CLEANUP(freep) char *foreign = xasprintf(
				"%s\t%s\t%s\t%s\t%s\t%s\t%08x\t%s", b.field[VM], b.field[ID],
				b.field[SECONDS], b.field[CONSISTENCY], b.field[LABEL],
				b.field[STATE], (unsigned)origin, b.field[REPOSITORY]);

			sim_world_put(&s->world, "vmbackup", *text, false);
			sim_world_put(&s->world, "vmbackup", foreign, true);
		}
		free(*text);
	}
	vec_free(&texts);
	sim_world_put(&s->world, "repository", "taken-over", false);
}

/* ---- jobs ---- */

/* All guests but the demo guest have an agent. */
static const char *
consistency_of(const struct sim *s, const struct vm *vm)
{
	if (sim_world_has(&s->world, "stopped", vm->name))
		return "stopped";
	return vm_is_demo(vm) || !vm->backup_freeze || sim_world_get(&s->world, "paused", vm->name)
		       ? "crash" : "frozen";
}

static void
backup_take(struct str *result, struct sim *s, const struct vm *vm, const char *label)
{
	long long newest = newest_time(s, vm->name);
	time_t now = wall_now() > newest ? wall_now() : newest + 1;
	char id[NAME_SIZE] = "";
	struct line b;
	struct tm tm;

	if (gmtime_r(&now, &tm))
		strftime(id, sizeof id, "%Y%m%d-%H%M%S", &tm);
	CLEANUP(freep) char *text = xasprintf("%s\t%s\t%lld\t%s\t%s\tsound\town\t%s", vm->name, id,
					      (long long)now, consistency_of(s, vm),
					      *label ? label : "-", s->model->backup.repository);

	sim_world_put(&s->world, "vmbackup", text, true);
	simrestore_section_keep(s, vm, id);
	simversions_keep(s, vm->name, id);
	line_split(text, &b);
	backup_row_add(result, s, &b);
	str_addf(result, "\t%llu", newest ? 0 : (unsigned long long)simrestore_bytes(vm));
}

void
simvmbackup_open(struct exec *e)
{
	struct sim *s = e->on->sim;

	if (!simvmbackup_is_installed(e) && !newest_time(s, ""))
		sim_world_put(&s->world, "inpieces", s->model->backup.repository, true);
}

bool
simvmbackup_is_incremental(const struct exec *e)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *key = xasprintf("cluster/backup(%s)", e->on->name);
	const char *applied = simvalues_applied(s, key, "backup.incremental");

	if (applied && word_in("yes no", applied))
		return !strcmp(applied, "yes");
	return sim_world_has(&s->world, "inpieces", s->model->backup.repository);
}

/* Why an incremental backup reads everything, or "-". The line "tracked VM BYTES PLACE" stands for
 * QEMU's bitmap, which sim_world_own() ends. */
static const char *
tracking_renew(struct sim *s, const struct vm *vm)
{
	const char *old = sim_world_get(&s->world, "tracked", vm->name), *reason = "-";
	const char *snapshot = sim_world_get(&s->world, "snapshot", vm->name);
	const char *check = sim_world_get(&s->world, "outcome", "check");
	CLEANUP(freep) char *place = xasprintf("\t%s\t%lld", simdisks_lun(s, vm),
					       snapshot ? atoll(snapshot) : 0);
	CLEANUP(freep) char *now = xasprintf("%llu%s", (unsigned long long)simrestore_bytes(vm),
					     place);

	if (sim_world_has(&s->world, "stopped", vm->name))
		reason = "the VM is not running";
	else if (!old)
		reason = "this node has not recorded its changes yet";
	else if (!str_ends(old, place))
		reason = "a migration, restart, snapshot or move has ended the record of its "
			 "changes";
	else if (strcmp(old, now) != 0)
		reason = "its size has changed";
	else if (check && strstr(check, "\tdamaged\t"))
		reason = "the repository is damaged";
	else if (s->model->backup.check_days == 1)
		reason = "every piece has changed, or was due to be read again";
	sim_world_set(&s->world, "tracked", vm->name, now);
	return reason;
}

/* Keeps the row "read" of the VM's job. Its disks count as one, and the guest writes nothing. */
static void
reading_keep(struct exec *e, const struct vm *vm, bool is_backup)
{
	struct sim *s = e->on->sim;
	CLEANUP(freep) char *text = NULL;

	if (is_backup && simvmbackup_is_incremental(e)) {
		const char *reason = tracking_renew(s, vm);
		uint64_t bytes = simrestore_bytes(vm), count = (bytes - 1) / PIECE_BYTES + 1;

		if (!strcmp(reason, "-"))
			bytes = ((count - 1) / s->model->backup.check_days + 1) * PIECE_BYTES;
		text = xasprintf("disk.img\t%llu\t%s", (unsigned long long)bytes, reason);
	}
	sim_world_set(&s->world, "jobread", vm->name, text);
}

static void
drill_pass(struct str *result, struct sim *s, const char *vm, const char *id)
{
	CLEANUP(freep) char *record = xasprintf("%lld\t%s", (long long)wall_now(), id);

	sim_world_set(&s->world, "drilled", vm, record);
	str_add(result, "ok\tping\t12000\t25000");
}

/* A failure is "KIND TEXT". Only a failure stays, as nothing would repeat a check. */
static void
outcome_keep(struct sim *s, const char *task, const char *vm, const char *failure)
{
	bool damaged = failure && str_starts(failure, "damaged");
	const char *cause = failure ? failure + strcspn(failure, "\t") : "";
	const char *what = strcmp(task, "drill") ? "restore" : task;
	CLEANUP(freep) char *name = xasprintf("%s.%s", what, vm);
	CLEANUP(freep) char *text = xasprintf("%lld\t%s\t0%s", (long long)wall_now(),
					      damaged ? "damaged" : "failed", cause);

	if (damaged || !strcmp(task, "check"))
		sim_world_set(&s->world, "outcome", "check", failure ? text : NULL);
	if (word_in("fetch verify overwrite create drill", task))
		sim_world_set(&s->world, "outcome", name, failure ? text : NULL);
}

static void
outcomes_dismiss(struct sim_world *w)
{
	struct line outcome;
	size_t at = 0;

	for (const char *text; (text = sim_world_next(w, "outcome", &at));) {
		line_split(text, &outcome);
		if (!strchr(outcome.field[OUTCOME_NAME], '.'))
			continue;
		sim_world_set(w, "outcome", outcome.field[OUTCOME_NAME], NULL);
		at = 0;
	}
}

/* The disks that a removed VM has left are taken to be as large as those of the backup. */
static uint64_t
current_bytes(const struct sim *s, const char *name, const char *backup)
{
	const struct vm *vm = model_vm(s->model, name);
	struct vm then;

	if (vm)
		return simrestore_bytes(vm);
	simrestore_section(s, name, backup, &then);
	return simrestore_bytes(&then);
}

static void
task_do(struct str *result, struct sim *s, const char *name, const struct line *request)
{
	const char *task = request->field[REQUEST_TASK], *first = request->field[REQUEST_FIRST];
	const char *to = request->field[REQUEST_THIRD];
	const char *file = strrchr(request->field[REQUEST_SECOND], '/');
	const struct vm *vm = model_vm(s->model, name);
	uint64_t bytes = simrestore_replaced_bytes(s, name) + current_bytes(s, name, first);
	CLEANUP(freep) char *replaced = xasprintf("%llu", (unsigned long long)bytes);
	CLEANUP(freep) char *disk = xasprintf("vm.disk(%s)", name);

	if (vm && !strcmp(task, "backup"))
		backup_take(result, s, vm, first);
	else if (!strcmp(task, "drill"))
		drill_pass(result, s, name, first);
	else if (!strcmp(task, "extract") && *to)
		str_addf(result, "ok\t%s%s", to, file ? file : "/file");
	else if (!strcmp(task, "extract"))
		str_addf(result, "ok\t/var/lib/bascule/restored/%s-%s%s", name, first,
			 file ? file : "/file");
	else
		str_addf(result, "ok\t%s/%s\tkept", s->model->hypervisor.path, name);
	if (word_in("commit create", task) && strcmp(first, "replaced") != 0 &&
	    sim_world_has(&s->world, "fact", disk))
		sim_world_set(&s->world, "replaced", name, replaced);
	else if (!strcmp(task, "delete-replaced"))
		sim_world_set(&s->world, "replaced", name, NULL);
	else if (!strcmp(task, "take-over"))
		sim_world_put(&s->world, "repository", "taken-over", true);
	else if (!strcmp(task, "check"))
		sim_world_put(&s->world, "repository", "checked", true);
	else if (!strcmp(task, "dismiss"))
		outcomes_dismiss(&s->world);
	else
		simsnapshot_do(s, name, task, first, request->field[REQUEST_SECOND]);
	if (word_in("commit overwrite create", task))
		sim_world_put(&s->world, "fact", disk, true);
	if (!word_in("commit overwrite", task))
		return;
	CLEANUP(freep) char *key = xasprintf("vm/disk(%s)", name);

	sim_world_put(&s->world, "done", key, true);
}

static const char *
object_of(const struct task *t)
{
	return t->action->vm && *t->action->vm ? t->action->vm : "repository";
}

void
simvmbackup_apply(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;
	const char *vm = object_of(t), *text = t->action->text ? t->action->text : "";
	const char *failure = sim_world_get(&s->world, "jobfails", vm);
	CLEAN_STR result = STR_INIT(LINE_BYTES);
	CLEANUP(freep) char *folder = simintent_folder(s, vm);
	struct line request;

	if (!strcmp(t->step->name, "discard")) {
		simintent_discard(s, text, true);
		return;
	}
	line_split(strcmp(t->step->name, "launch") ? text : strchr(text, '\t') + 1, &request);
	if (!failure)
		failure = simfolder_job_failure(s, model_vm(s->model, vm),
						request.field[REQUEST_TASK]);
	if (!failure)
		simjobs_begin(s, vm, request.field[REQUEST_TASK]);
	str_addf(&result, "%s\t", t->action->option);
	if (failure)
		str_add(&result, failure);
	else
		task_do(&result, s, vm, &request);
	if (!failure)
		simintent_job_done(s, t->action->option, request.field[REQUEST_TASK],
				   strcmp(request.field[REQUEST_TASK], "clone")
					   ? folder
					   : request.field[REQUEST_FIRST]);
	if (model_vm(s->model, vm))
		reading_keep(e, model_vm(s->model, vm),
			     !failure && !strcmp(request.field[REQUEST_TASK], "backup"));
	outcome_keep(s, request.field[REQUEST_TASK], vm, failure);
	const char *last = sim_world_get(&s->world, "jobresult", vm);
	CLEANUP(freep) char *earlier = last ? xstrdup(last) : NULL;

	if (earlier)
		sim_world_put(&s->world, EARLIER_RESULT, earlier, true);
	sim_world_set(&s->world, "jobresult", vm, result.s);
	exec_say(e, "@%s row\tstarted\t%s", e->req.nonce, t->action->option);
}

/* ---- checks ---- */

bool
simvmbackup_is_installed(const struct exec *e)
{
	const struct sim *s = e->on->sim;
	CLEANUP(freep) char *fact = xasprintf("backup.ready(%s)", e->on->name);
	CLEANUP(freep) char *key = xasprintf("cluster/repository(%s)", e->on->name);
	const char *applied = simvalues_applied(s, key, "backup.repository");
	const char *wanted = s->model->backup.repository;

	return sim_world_has(&s->world, "fact", fact) &&
	       (!applied || *applied == '#' || !*wanted || !strcmp(applied, wanted));
}

void
simvmbackup_obstacle(struct exec *e, const char *vm)
{
	const struct sim *s = e->on->sim;
	bool any = false, own = false, readable = simvmbackup_is_installed(e);
	struct line b;

	if (!*s->model->backup.repository)
		return;
	for (size_t at = 0; readable && backup_next(s, vm, &at, &b); any = true)
		own |= is_own(s, &b);
	if (own)
		exec_say(e, "@%s warn\thas-backups\t%s", e->req.nonce, vm);
	exec_say(e, "@%s obstacle\tbackups\t%s\t%s", e->req.nonce, vm,
		 !readable ? "unknown" : own ? "own" : any ? "foreign" : "none");
}

static void
contents_tell(struct exec *e, const struct action_args *a)
{
	struct line b;

	simversions_folder(e, a->vm);
	for (size_t at = 0; backup_next(e->on->sim, a->vm, &at, &b);)
		if (!strcmp(b.field[SECONDS], a->text) && strcmp(b.field[STATE], "incomplete") != 0)
			simversions_backup(e, a->vm, b.field[ID]);
}

bool
simvmbackup_check(struct exec *e, const struct task *t)
{
	const char *result = sim_world_get(&e->on->sim->world, "jobresult", object_of(t));

	if (!strcmp(t->step->name, "discard"))
		return simintent_discard(e->on->sim, t->action->text, false);
	if (!strcmp(t->step->name, "list"))
		backups_list(e, t->action->vm);
	if (!strcmp(t->step->name, "preview"))
		simrestore_preview(e, t->action);
	if (!strcmp(t->step->name, "contents"))
		contents_tell(e, t->action);
	if (!t->action->option)
		return strcmp(t->step->name, "snapshot") || simsnapshot_preview(e, t);
	if (result && str_starts(result, t->action->option))
		result += strlen(t->action->option) + 1;
	else
		result = sim_world_get(&e->on->sim->world, EARLIER_RESULT, t->action->option);
	if (!result || strcmp(t->step->name, "follow") != 0)
		return result;
	const char *reading = sim_world_get(&e->on->sim->world, "jobread", object_of(t));

	exec_say(e, "@%s row\t%s", e->req.nonce, result);
	if (reading)
		exec_say(e, "@%s row\tread\t%s", e->req.nonce, reading);
	return true;
}

void
simvmbackup_status(struct exec *e)
{
	const struct sim *s = e->on->sim;
	char id[PATH_SIZE];
	const struct vm *vm;
	struct vm unlisted;
	size_t at = 0;

	if (!simvmbackup_is_installed(e))
		return;
	for (size_t i = 0, fact = 0; (vm = simcluster_vm_next(s, &i, &fact, &unlisted));) {
		const char *drilled = sim_world_get(&s->world, "drilled", vm->name);
		const char *replaced = sim_world_get(&s->world, "replaced", vm->name);
		long long last = newest_time(s, vm->name);

		sim_vm_id(s, vm, id);
		exec_say(e, "@%s row\tbackup\t%s\t%lld\t%lld\t%lld", e->req.nonce, id, last,
			 drilled ? atoll(drilled) : 0, simrestore_missed(vm, last));
		if (replaced)
			exec_say(e, "@%s row\treplaced\t%s\t%s", e->req.nonce, id, replaced);
	}
	for (const char *text; (text = sim_world_next(&s->world, "outcome", &at));)
		exec_say(e, "@%s row\toutcome\t%s", e->req.nonce, text);
	if (sim_world_has(&s->world, "repository", "checked"))
		exec_say(e, "@%s row\toutcome\tcheck\t0\tok\t%lld", e->req.nonce,
			 (long long)wall_now());
}
