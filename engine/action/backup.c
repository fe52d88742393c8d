/* What backup, restore and the restore drill share: the list of backups, and jobs on the nodes. */
#include "engine/action/backup.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/action/backup-rows.h"
#include "engine/action/flow.h"
#include "engine/status/job.h"

enum { TEXT_MAX = 1024, TOKEN_BYTES = 8 };

/* The fields of the rows. */
enum { EMPTY_FILE };
enum { FAILURE_TEXT }; /* of a failed job, whose row has the kind of the failure */

int
backup_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	(void)r;
	if (m->cluster.platform != PLATFORM_LINUX || m->cluster.adopted) {
		err_set(err, E_INPUT,
			_("bascule backs up VMs only on a Linux cluster that it has built"));
		err_hint(err, _("See \"Hyper-V and adopted clusters\" in docs/backup.md."));
		return E_INPUT;
	}
	if (*m->backup.repository)
		return 0;
	err_set(err, E_INPUT, _("the cluster file has no [backup] section"));
	err_hint(err, _("Add one as docs/backup.md shows, then run 'bascule apply'."));
	return E_INPUT;
}

int
backup_validate_writing(const struct model *m, const struct action_request *r, struct err *err)
{
	if (!m->backup.read_only)
		return backup_validate(m, r, err);
	err_set(err, E_INPUT, _("the repository is read-only for this cluster"));
	err_hint(err, _("Remove read_only from [backup], then run 'bascule apply'."));
	return E_INPUT;
}

bool
backup_is_offered(const struct action_menu *menu)
{
	return *menu->status->model->backup.repository && menu->vm->backup.installed;
}

/* ---- the backups of a VM ---- */

uint64_t
backup_number(const char *text)
{
	uint64_t number;

	return str_to_u64(text, &number) && number <= INT64_MAX / 2 ? number : 0;
}

int
backups_read(struct operation *op, const struct step_row *rows, size_t n)
{
	for (const struct step_row *row = rows; row < rows + n; row++) {
		if (strcmp(row->kind, "ok") != 0)
			continue;
		struct vm_backup b = {
			.at_s = (int64_t)backup_number(row->field[BACKUP_TIME]),
			.drilled = !strcmp(row->field[BACKUP_DRILLED], "yes"),
			.bytes = backup_number(row->field[BACKUP_BYTES]),
			.memory_bytes = backup_number(row->field[BACKUP_MEMORY]),
		};
		const char *vm = op->acted ? operation_step_vm(op) : op->request.object;
		/* A backup that was just taken has none, and no verdict. */
		bool has_origin = *row->field[BACKUP_ORIGIN];

		str_put(b.vm, sizeof b.vm, *vm ? vm : row->field[BACKUP_VM]);
		str_put(b.state, sizeof b.state, has_origin ? row->field[BACKUP_STATE] : "sound");
		if (strcmp(row->field[BACKUP_ORIGIN], "own") != 0)
			str_put(b.origin, sizeof b.origin, row->field[BACKUP_ORIGIN]);
		str_put(b.id, sizeof b.id, row->field[BACKUP_ID]);
		str_put(b.consistency, sizeof b.consistency, row->field[BACKUP_CONSISTENCY]);
		str_put(b.label, sizeof b.label,
			strcmp(row->field[BACKUP_LABEL], "-") ? row->field[BACKUP_LABEL] : "");
		vec_push(&op->backups, b);
	}
	return 0;
}

/* A whole backup comes first, and then one of this cluster. */
static int
rank_of(const struct vm_backup *b)
{
	return 2 * (strcmp(b->state, "incomplete") != 0) + !*b->origin;
}

/* The repeat of a command means its first backup, and a new command the newest. */
static int
repeat_admit(struct operation *op, const struct vm_backup *recorded)
{
	const struct vm_backup *b;

	vec_each(b, &op->backups) {
		if (b->at_s <= recorded->at_s || rank_of(b) < rank_of(recorded))
			continue;
		err_set(&op->err, E_STEP, _("an unfinished command restores the backup %s, but %s "
					    "has a newer one"), recorded->id, op->request.object);
		err_hint(&op->err, _("Add --from=%s to finish that command, or --from=%s to "
				     "restore the newer backup."), recorded->id, b->id);
		op->backups.n = 0;
		return E_STEP;
	}
	return 0;
}

int
backup_choose(struct operation *op, const struct step_row *rows, size_t n)
{
	const char *from = request_get(&op->request, "from"), *vm = op->request.object;
	const struct vm_backup *b, *best = NULL;

	op->backups.n = 0;
	if (!*vm)
		return operation_refuse(op, _("'bascule repository' lists what it has."),
					_("the repository has no backup of a removed VM"));
	backups_read(op, rows, n);
	vec_each(b, &op->backups)
		if ((!*from || !strcmp(from, b->id) || !strcmp(from, b->label)) &&
		    (!best || rank_of(b) > rank_of(best)))
			best = b;
	if (best && op->repeats_backup && repeat_admit(op, best))
		return E_STEP;
	if (best && strcmp(best->state, "incomplete") != 0) {
		op->backups.at[0] = *best;
		op->backups.n = 1;
		return 0;
	}
	if (!op->backups.n && request_vm_check(op->status->model, vm, &op->err))
		return E_INPUT;
	if (best) {
		err_set(&op->err, E_STEP, _("the backup %s has lost a disk"), best->id);
		err_hint(&op->err, _("'bascule restore FILE %s --list' lists its backups."), vm);
	} else if (op->backups.n) {
		err_set(&op->err, E_STEP, _("%s has no backup with the id or label '%s'"), vm,
			from);
		err_hint(&op->err, _("'bascule restore FILE %s --list' lists its backups."), vm);
	} else {
		err_set(&op->err, E_STEP, _("the repository has no backup of %s"), vm);
		err_hint(&op->err, _("Backups are found by the names of the cluster and the VM."));
	}
	op->backups.n = 0;
	return E_STEP;
}

void
backup_preview_ask(struct operation *op)
{
	const char *as = request_get(&op->request, "as"), *lun = request_get(&op->request, "lun");
	const struct vm *vm = model_vm(op->status->model, op->request.object);
	CLEANUP(freep) char *text = xasprintf("%s\t%s\t%s", backup_chosen(op)->id,
					      *as ? as : op->request.object,
					      *lun || !vm ? lun : vm->lun);

	op->survey = (struct action_survey){ .step = "backup/preview" };
	op->survey.text = arena_strdup(op->arena, text);
}

int
backup_preview(struct operation *op, const struct step_row *rows, size_t n)
{
	if (backup_choose(op, rows, n))
		return op->err.code;
	backup_preview_ask(op);
	return 0;
}

const struct step_row *
backup_found(const struct operation *op, const char *kind)
{
	const struct step_row *row;

	vec_each(row, &op->found)
		if (!strcmp(row->kind, kind))
			return row;
	return NULL;
}

void
backup_notes_add(struct operation *op)
{
	const struct status_trouble *t;
	const struct step_row *row;

	if (*backup_chosen(op)->origin)
		operation_note(op, _("Another cluster of the same name has taken this backup "
				     "(origin: %s)."), backup_chosen(op)->origin);
	vec_each(row, &op->found)
		if (!strcmp(row->kind, "empty"))
			operation_note(op, _("%s was left out of the backup, and is created "
					     "empty."), row->field[EMPTY_FILE]);
	vec_each(t, &op->status->troubles)
		if (t->kind == TROUBLE_REPOSITORY && !strcmp(t->object, "damage"))
			operation_note(op, "%s", t->text);
	/* If a newer backup appears during the question, it is asked again. */
	str_addf(&op->rows, "backup:%s%s\t-\t-\t-\n", backup_chosen(op)->id, op->also_typed);
}

const struct vm_backup *
backup_chosen(const struct operation *op)
{
	static const struct vm_backup none;

	return op->backups.n ? op->backups.at : &none;
}

const char *
backup_consistency_word(const struct vm_backup *b)
{
	if (!strcmp(b->consistency, "frozen"))
		return _("file systems frozen");
	return strcmp(b->consistency, "stopped") ? _("crash-consistent") : _("VM stopped");
}

const char *
backup_describe(struct operation *op, const struct vm_backup *b)
{
	CLEAN_STR age = STR_INIT(TEXT_MAX), size = STR_INIT(TEXT_MAX), text = STR_INIT(TEXT_MAX);

	status_age_add(&age, op->status->at - b->at_s);
	status_amount_add(&size, b->bytes);
	str_addf(&text, _("%s (%s old, %s, %s)"), b->id, age.s, backup_consistency_word(b), size.s);
	return arena_strdup(op->arena, text.s);
}

const char *
backup_line(struct operation *op, const struct vm_backup *b)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	str_add(&text, backup_describe(op, b));
	if (*b->label)
		str_addf(&text, _(", label \"%s\""), b->label);
	if (b->drilled)
		str_add(&text, _(", passed a restore drill"));
	if (*b->origin)
		str_addf(&text, _(", from another cluster (%s)"), b->origin);
	if (strcmp(b->state, "sound") != 0)
		str_add(&text, strcmp(b->state, "incomplete") ? _(", not known to be complete")
							      : _(", INCOMPLETE: a disk is lost"));
	return arena_strdup(op->arena, text.s);
}

bool
backup_is_newest(const struct operation *op, const struct vm_backup *b)
{
	for (const struct vm_backup *newer = op->backups.at; newer < b; newer++)
		if (!strcmp(newer->vm, b->vm))
			return false;
	return true;
}

bool
backup_is_of_removed(const struct operation *op, const struct vm_backup *b)
{
	return !model_vm(op->status->model, b->vm) && !status_vm_unlisted(op->status, b->vm);
}

bool
backup_ask(struct operation *op, ask_chosen_fn chosen)
{
	if (!op->request.asks_backup || *request_get(&op->request, "from"))
		return false;
	op->backups.n = 0;
	backups_read(op, op->run->rows.at, op->run->rows.n);
	CLEANUP(freep) const char **lines = xcalloc(op->backups.n + 1, sizeof *lines);
	CLEANUP(freep) struct vm_backup *offered = xcalloc(op->backups.n + 1, sizeof *offered);
	bool has_vm = *op->request.object;
	const struct vm_backup *b;
	size_t n = 0;

	vec_each(b, &op->backups)
		if (has_vm || (backup_is_newest(op, b) && backup_is_of_removed(op, b))) {
			offered[n] = *b;
			lines[n++] = has_vm ? backup_line(op, b) : arena_strdup(op->arena, b->vm);
		}
	if (n <= has_vm)
		return false;
	memcpy(op->backups.at, offered, n * sizeof *offered);
	op->backups.n = n;
	dialogue_choose(&op->dialogue, has_vm ? _("Which backup?") : _("Which VM?"), lines, chosen);
	return true;
}

/* ---- jobs ---- */

struct operation_step *
backup_step_add(struct operation *op, const char *id)
{
	struct operation_step *step = operation_step_add(op, id);
	char token[2 * TOKEN_BYTES + 1];

	random_hex(token, TOKEN_BYTES);
	step->option = arena_strdup(op->arena, token);
	return step;
}

static int
job_ended(struct operation *op, const struct step_row *rows, size_t n)
{
	return backup_job_result(op, rows, n) ? 0 : E_STEP;
}

static struct operation_step *
job_add(struct operation *op, const char *id, const char *text)
{
	struct operation_step *step = backup_step_add(op, id);

	step->text = arena_strdup(op->arena, text);
	step->follow = "backup/follow";
	step->read = job_ended;
	return step;
}

struct operation_step *
backup_job_add(struct operation *op, const char *task, const char *first, const char *second)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	str_add(&text, task);
	if (first)
		str_addf(&text, "\t%s", first);
	if (second)
		str_addf(&text, "\t%s", second);
	return job_add(op, "backup/start", text.s);
}

struct operation_step *
backup_launch_add(struct operation *op, const char *fmt, ...)
{
	char text[TEXT_MAX];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	return job_add(op, "backup/launch", text);
}

struct operation_step *
backup_stop_add(struct operation *op)
{
	struct operation_step *step = operation_step_add(op, "operate/stop");

	step->text = operation_vm_stays_off(op) ? NULL : "boot";
	return step;
}

void
backup_start_add(struct operation *op)
{
	const struct status_vm *v = operation_vm(op);

	if (v->saved)
		operation_note(op, _("Its saved memory is dropped."));
	if (operation_vm_stays_off(op)) {
		operation_note(op, _("It stays off until 'bascule start FILE %s'."), v->name);
		return;
	}
	operation_step_add(op, "operate/start")->option = "boot";
	operation_effect_add(op, effect_of(v, status_is_active(v) ? EFFECT_RESTART : EFFECT_START,
					   v->node));
	operation_note(op, _("The cluster may start it on another node."));
}

void
backup_swap_add(struct operation *op, const char *task, const char *id, action_read_fn read)
{
	const struct status_vm *v = operation_vm(op);
	bool in_cluster = v->control != CONTROL_OUTSIDE;

	if (in_cluster)
		backup_stop_add(op);
	backup_job_add(op, task, id, NULL)->read = read;
	if (in_cluster)
		backup_start_add(op);
	if (!operation_affects(op, v) && status_job_is(v, "backup drill"))
		status_job_cancel_add(&op->notes, v);
}

static const struct {
	const char *kind, *text;
} ways_out[] = {
	{ "repository", N_("Check the backup server and its free space, then try again.") },
	{ "damaged", N_("The repository is damaged. Follow \"Repair the repository\" in "
			"docs/backup.md.") },
	{ "changed", N_("Check that its volume is mounted. If it is lost for good, run 'bascule "
			"repository FILE --replace'.") },
	{ "input", N_("Correct that, then run the command again.") },
	{ "path", N_("Write the path as in the guest: /etc/fstab, or C:/Users.") },
	{ "drive", N_("Name a volume in place of the letter: --file=/dev/sdb2:/PATH. A disk in "
		      "backup_exclude is in no backup.") },
	{ "content", N_("Such files are deduplicated, compacted or kept in a cloud. Restore a copy "
			"of the VM with --as=NAME, and take them from there.") },
	{ "memory", N_("Stop or move another VM first.") },
	{ "room", N_("Free some space there or enlarge the LUN, then try again.") },
	{ "busy", N_("Wait until that has ended, then run the command again.") },
	{ "cancelled", N_("Moving, starting or stopping a VM cancels its job. Try again.") },
	{ "agent", N_("Stop the VM, run 'bascule apply', and start the VM.") },
	{ "boot", N_("Try an older backup with --from, or wait longer with --timeout. The guest "
		     "needs a static address or a guest agent.") },
};

const struct step_row *
backup_job_result(struct operation *op, const struct step_row *rows, size_t n)
{
	CLEAN_STR cause = STR_INIT(TEXT_MAX);

	if (n && !strcmp(rows->kind, "ok"))
		return rows;
	err_set(&op->err, E_STEP, _("the job for %s failed on %s: %s"),
		*operation_step_vm(op) ? operation_step_vm(op) : op->status->model->cluster.name,
		op->job_node, n ? status_backup_cause(&cause, rows->field[FAILURE_TEXT]) : "?");
	err_hint(&op->err, _("See journalctl -t bascule-backup on that node."));
	for (size_t i = 0; n && i < sizeof ways_out / sizeof *ways_out; i++)
		if (!strcmp(rows->kind, ways_out[i].kind))
			err_hint(&op->err, "%s", _(ways_out[i].text));
	return NULL;
}
