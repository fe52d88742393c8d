/* What backup, restore and the restore drill share: the list of backups, and jobs on the nodes. */
#include "engine/action/backup.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"

enum { TEXT_MAX = 1024, TOKEN_BYTES = 8 };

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
			.at_s = (int64_t)backup_number(row->field[1]),
			.drilled = !strcmp(row->field[2], "yes"),
			.bytes = backup_number(row->field[4]),
			.memory_bytes = backup_number(row->field[5]),
		};

		str_put(b.vm, sizeof b.vm, operation_step_vm(op));
		str_put(b.id, sizeof b.id, row->field[0]);
		str_put(b.consistency, sizeof b.consistency, row->field[3]);
		str_put(b.label, sizeof b.label, strcmp(row->field[6], "-") ? row->field[6] : "");
		vec_push(&op->backups, b);
	}
	return 0;
}

int
backup_choose(struct operation *op, const struct step_row *rows, size_t n)
{
	const char *from = request_get(&op->request, "from"), *vm = op->request.object;
	const struct vm_backup *b;

	op->backups.n = 0;
	backups_read(op, rows, n);
	vec_each(b, &op->backups) {
		if (*from && strcmp(from, b->id) != 0 && strcmp(from, b->label) != 0)
			continue;
		op->backups.at[0] = *b;
		op->backups.n = 1;
		return 0;
	}
	if (op->backups.n) {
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
	return arena_strdup(op->arena, text.s);
}

bool
backup_ask(struct operation *op, ask_answer_fn chosen)
{
	if (!op->request.asks_backup || *request_get(&op->request, "from"))
		return false;
	op->backups.n = 0;
	backups_read(op, op->run->rows.at, op->run->rows.n);
	if (op->backups.n < 2)
		return false;
	CLEANUP(freep) const char **lines = xcalloc(op->backups.n + 1, sizeof *lines);

	for (size_t i = 0; i < op->backups.n; i++)
		lines[i] = backup_line(op, &op->backups.at[i]);
	dialogue_choose(&op->dialogue, _("Which backup?"), lines, chosen);
	return true;
}

/* ---- jobs ---- */

struct operation_step *
backup_job_add(struct operation *op, const char *task, const char *first, const char *second)
{
	struct operation_step *step = operation_step_add(op, "backup/start");
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	char token[2 * TOKEN_BYTES + 1];

	random_hex(token, TOKEN_BYTES);
	str_addf(&text, "%s\t%s", task, first);
	if (second)
		str_addf(&text, "\t%s", second);
	step->option = arena_strdup(op->arena, token);
	step->text = arena_strdup(op->arena, text.s);
	step->follow = "backup/follow";
	return step;
}

static const struct {
	const char *kind, *text;
} ways_out[] = {
	{ "repository", N_("Check the backup server and its free space, then try again.") },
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
	err_set(&op->err, E_STEP, _("the job for %s failed on %s: %s"), operation_step_vm(op),
		op->job_node, n ? status_backup_cause(&cause, rows->field[0]) : "?");
	err_hint(&op->err, _("See journalctl -t bascule-backup on that node."));
	for (size_t i = 0; n && i < sizeof ways_out / sizeof *ways_out; i++)
		if (!strcmp(rows->kind, ways_out[i].kind))
			err_hint(&op->err, "%s", _(ways_out[i].text));
	return NULL;
}
