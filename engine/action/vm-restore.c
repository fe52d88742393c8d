/* restore VM: puts a backup in place of the VM's disks, lists the backups, or writes one out. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"

/* ---- --list ---- */

static int
list_propose(struct operation *op)
{
	const struct vm_backup *b;

	str_clear(&op->done);
	if (!op->backups.n)
		operation_done(op, _("The repository has no backup of %s."), op->request.object);
	vec_each(b, &op->backups)
		operation_done(op, "%s", backup_line(op, b));
	return 0;
}

static const struct action_type restore_list = {
	.name = "restore",
	.object = OBJECT_VM,
	.tolerates = {
		.anywhere = ~(TROUBLE(ERROR) | TROUBLE(NO_ANSWER) | TROUBLE(NO_CLUSTER) |
			      TROUBLE(NO_QUORUM)),
		.motion = true,
	},
	.only_reads = true,
	.survey = { "backup/list", backups_read },
	.propose = list_propose,
};

/* ---- --to ---- */

static int
exported(struct operation *op, const struct step_row *rows, size_t n)
{
	if (!backup_job_result(op, rows, n))
		return E_STEP;
	operation_done(op, _("The files of the backup %s are in %s on %s."), backup_chosen(op)->id,
		       request_get(&op->request, "to"), op->job_node);
	return 0;
}

static int
export_propose(struct operation *op)
{
	const char *folder = request_get(&op->request, "to");
	const struct vm_backup *b = backup_chosen(op);

	str_addf(&op->title, _("Write out a backup of %s?"), op->request.object);
	backup_job_add(op, "export", b->id, folder)->read = exported;
	operation_note(op, _("The backup %s will be written to %s on the VM's node. The VM is not "
			     "changed."), backup_describe(op, b), folder);
	return 0;
}

static const struct action_type restore_export = {
	.name = "restore",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_BACKUP(TROUBLE(VM_MISSING)),
	.survey = { "backup/list", backup_choose },
	.propose = export_propose,
};

/* ---- in place ---- */

static int
fetched(struct operation *op, const struct step_row *rows, size_t n)
{
	return backup_job_result(op, rows, n) ? 0 : E_STEP;
}

/* "ok FOLDER kept|restored BLANK-DISKS" */
static int
committed(struct operation *op, const struct step_row *rows, size_t n)
{
	const struct step_row *row = backup_job_result(op, rows, n);
	const struct status_vm *v = operation_vm(op);

	if (!row) {
		operation_undone(op, _("%s is stopped, and starts with either all of its old disks "
				       "or all restored ones. Run the restore again."), v->name);
		return E_STEP;
	}
	operation_done(op, _("%s is restored from the backup %s."), v->name, backup_chosen(op)->id);
	if (v->control == CONTROL_OUTSIDE) {
		operation_done(op, _("'bascule apply' adds it to the cluster and starts it."));
		return 0;
	}
	operation_done(op, _("The replaced files stay in %s under names such as disk.img.before. "
			     "Delete them once you no longer need them."), row->field[0]);
	if (!strcmp(row->field[1], "restored"))
		operation_done(op, _("For its earlier UUID and MAC addresses, run 'bascule apply' "
				     "and 'bascule restart FILE %s'."), v->name);
	if (strcmp(row->field[2], "-") != 0)
		operation_done(op, _("These disks are not in the backup, and are now blank: %s."),
			       row->field[2]);
	return 0;
}

static int
restore_propose(struct operation *op)
{
	const struct vm_backup *b = backup_chosen(op);
	const struct status_vm *v = operation_vm(op);
	bool in_cluster = v->control != CONTROL_OUTSIDE;

	str_addf(&op->title, _("Restore %s?"), op->request.object);
	operation_note(op, _("The disks of %s will be replaced by the backup %s."), v->name,
		       backup_describe(op, b));
	/* If a newer backup appears during the question, the name is asked for again. */
	str_addf(&op->rows, "backup:%s\t-\t-\t-\n", b->id);
	backup_job_add(op, "fetch", b->id, NULL)->read = fetched;
	if (in_cluster) {
		operation_note(op, _("The backup is fetched first. The current disks are kept as "
				     "*.before, and saved memory is dropped."));
		operation_step_add(op, "operate/stop");
	}
	backup_job_add(op, "commit", b->id, NULL)->read = committed;
	if (in_cluster && v->state != GUEST_STOPPED) {
		enum effect_how how = status_is_active(v) ? EFFECT_RESTART : EFFECT_START;

		operation_step_add(op, "operate/start");
		operation_effect_add(op, effect_of(v, how, v->node));
		operation_note(op, _("The cluster may start it on another node."));
	}
	return 0;
}

static int
restore_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const char *folder = request_get(r, "to");

	if (backup_validate(m, r, err))
		return E_INPUT;
	if (*request_get(r, "list") && (*folder || *request_get(r, "from")))
		return err_set(err, E_INPUT, _("--list cannot be combined with --from or --to"));
	if (*folder && *folder != '/')
		return err_set(err, E_INPUT,
			       _("--to needs the absolute path of a folder on a node"));
	return 0;
}

static void
restore_offer(struct action_menu *menu)
{
	if (!backup_is_offered(menu))
		return;
	request_set(action_offer(menu, true, _("List its backups")), "list", "yes");
	action_offer(menu, true, _("Restore a backup"))->asks_backup = true;
}

const struct action_type action_restore = {
	.name = "restore",
	.help = N_("restore a VM from a backup, or list its backups"),
	.button = N_("Restore it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "list", .help = N_("list the VM's backups"), .variant = &restore_list },
		{ .name = "from", .value = VALUE_TEXT, .arg = N_("ID|LABEL"),
		  .help = N_("the backup to restore (default: the newest)") },
		{ .name = "to", .value = VALUE_TEXT, .arg = N_("DIR"), .variant = &restore_export,
		  .help = N_("only write its files to this folder on a node") },
	},
	.tolerates = TOLERANCE_BACKUP(TROUBLE(VM_MISSING)),
	.typed = true,
	.survey = { "backup/list", backup_choose },
	.validate = restore_validate,
	.propose = restore_propose,
	.offer = restore_offer,
};
