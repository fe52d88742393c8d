/* drill restore: boots a backup in isolation. Unlike the other drills it causes no failure and
 * measures no downtime, so it is an action. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/journal/journaldrill.h"
#include "engine/plan/label.h"

enum { TEXT_MAX = 256 };

/* The row "ok" of a drill: how the guest has answered, and when. */
enum { PASSED_ANSWER, PASSED_RESTORE_MS, PASSED_BOOT_MS };

#define TIMEOUT_SECONDS "600"

/* True if the host has this much memory beyond its VMs and the reserve for a failover. */
static bool
has_spare_memory(const struct failover *now, int host, uint64_t bytes)
{
	CLEANUP(failover_done) struct failover then;

	failover_copy(&then, now);
	then.memory_limits = true;
	struct failover_host *h = &then.hosts[host];
	uint64_t certain = 0;

	if (!h->memory_known || h->memory_bytes < bytes)
		return false;
	for (size_t i = 0; i < then.n; i++)
		certain |= (uint64_t)failover_is_certain(&then, UINT64_C(1) << i) << i;
	h->memory_bytes -= bytes;
	for (size_t i = 0; i < then.n; i++)
		if (failover_has(certain, (int)i) && !failover_is_certain(&then, UINT64_C(1) << i))
			return false;
	return !failover_overfilled(&then, host);
}

/* A VM's job runs on its node. That of a stopped VM may run on any. */
static int
memory_check(struct operation *op, const struct status_vm *v, uint64_t bytes)
{
	for (size_t i = 0; bytes && i < op->cluster.n; i++) {
		const struct failover_host *h = &op->cluster.hosts[i];

		if (*v->node ? strcmp(v->node, h->name) != 0 : !h->member || !h->takes_vms)
			continue;
		if (!has_spare_memory(&op->cluster, (int)i, bytes))
			return operation_refuse(op, _("Stop or move another VM first."),
						_("a copy of %s would take memory on %s that is in "
						  "use or reserved for a failover"),
						v->name, h->name);
	}
	return 0;
}

/* "ok ping|port|agent RESTORE-MS BOOT-MS" */
static int
passed(struct operation *op, const struct step_row *rows, size_t n)
{
	const struct step_row *row = backup_job_result(op, rows, n);
	CLEAN_STR restore = STR_INIT(TEXT_MAX), boot = STR_INIT(TEXT_MAX);
	struct vm_backup *b = op->backups.at;

	if (!row)
		return E_STEP;
	b->drilled = true;
	b->restore_ms = (int64_t)backup_number(row->field[PASSED_RESTORE_MS]);
	b->boot_ms = (int64_t)backup_number(row->field[PASSED_BOOT_MS]);
	duration_add(&restore, b->restore_ms);
	duration_add(&boot, b->boot_ms);
	operation_done(op, _("Passed: %s boots from the backup %s."), b->vm,
		       backup_describe(op, b));
	operation_done(op,
		       _("The restore took %s, and the guest answered (%s) %s after its start."),
		       restore.s, row->field[PASSED_ANSWER], boot.s);
	return 0;
}

/* A job that could not run says nothing about the backup. */
static int
drill_ended(struct operation *op, const struct step_row *rows, size_t n)
{
	const struct workspace *ws = op->front.ws;
	const struct vm_backup *b = backup_chosen(op);
	int code = passed(op, rows, n);
	bool tried = n && !word_in("busy cancelled room memory agent", rows->kind);

	if (ws->journal)
		journal_restore_drill(ws->journal, &(struct restore_record){
			.id = op->id, .vm = b->vm, .node = op->job_node, .backup = b->id,
			.world = ws->world, .began = op->status->at,
			.verdict = !code ? DRILL_PASSED : tried ? DRILL_FAILED : DRILL_UNTOLD,
			.restore_ms = b->restore_ms, .boot_ms = b->boot_ms,
		});
	return code;
}

static int
drill_propose(struct operation *op)
{
	const char *seconds = request_get(&op->request, "timeout");
	const struct vm_backup *b = backup_chosen(op);

	str_addf(&op->title, _("Test a backup of %s?"), op->request.object);
	if (!*seconds)
		seconds = TIMEOUT_SECONDS;
	backup_job_add(op, "drill", b->id, seconds)->read = drill_ended;
	operation_note(op, _("A copy of %s will boot from the backup %s, cut off from all "
			     "networks. The VM is not changed."),
		       op->request.object, backup_describe(op, b));
	return memory_check(op, operation_vm(op), b->memory_bytes);
}

static void
drill_offer(struct action_menu *menu)
{
	if (backup_is_offered(menu) && menu->vm->backup.last_s)
		action_offer(menu, _("Test a backup"))->asks_backup = true;
}

const struct action_type action_restore_drill = {
	.name = "restore-drill",
	.command = "drill restore",
	.button = N_("Test it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "from", .value = VALUE_TEXT },
		{ .name = "timeout", .value = VALUE_SECONDS },
	},
	.tolerates = TOLERANCE_BACKUP(0),
	.survey = { .step = "backup/list", .read = backup_choose },
	.validate = backup_validate,
	.propose = drill_propose,
	.offer = drill_offer,
};
