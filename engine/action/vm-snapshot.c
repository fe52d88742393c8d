/* snapshot VM: takes the VM's one snapshot, lists it, reverts to it or deletes it. */
#include "engine/action/snapshot.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/losses.h"
#include "engine/model/field.h"
#include "engine/model/typed.h"
#include "engine/status/job.h"
#include "engine/status/program.h"

enum { TEXT_MAX = 1024, LABEL_MAX = 80, RESERVE_MIN = 1 << 20 };

enum { NEEDS_BYTES }; /* the row "needs" of backup/snapshot */

int
snapshot_job_add(struct operation *op, const char *task)
{
	const struct status_vm *v = operation_vm(op);

	backup_job_add(op, task, NULL, NULL)->id = "backup/snapshot";
	op->survey.text = task;
	if (!v->job.kind || operation_keeps(op, NULL))
		return 0;
	if (!v->job.scheduled || str_starts(task, "clone"))
		return operation_refuse_job(op, v);
	/* The preview names the job of a VM that is restarted anyway. */
	if (strcmp(task, "snapshot-revert") != 0 || v->state == GUEST_STOPPED)
		status_job_cancel_add(&op->notes, v);
	return 0;
}

int
snapshot_refuse(struct operation *op)
{
	if (!operation_vm(op)->snapshot.exists)
		return 0;
	return operation_refuse(op, arena_printf(op->arena, _("Delete it first: 'bascule snapshot "
							      "FILE %s --delete'."),
						 op->request.object),
				_("%s has a snapshot"), op->request.object);
}

static void
snapshot_line_add(struct str *out, const struct status *s, const struct status_vm *v)
{
	status_snapshot_add(out, s, v);
	if (v->snapshot.exists)
		str_addc(out, '\n');
}

/* A node that has not looked at the VMs' folders says nothing of snapshots. */
static int
known_require(struct operation *op)
{
	bool shared = op->status->model->cluster.platform == PLATFORM_LINUX;
	size_t online = 0, looked = 0;
	const struct status_node *n;

	vec_each(n, &op->status->nodes) {
		online += n->state == MEMBER_ONLINE;
		looked += n->state == MEMBER_ONLINE && n->answers && !n->unchecked &&
			  (shared || n->hypervisor != HYPERVISOR_SILENT);
	}
	if (looked && (shared ? status_files_are_read(op->status) : looked == online) &&
	    !status_has(op->status, TROUBLE_HALTED))
		return 0;
	return operation_refuse(op, _("Repair that first. 'bascule status' and 'bascule check' "
				      "tell more."), _("the nodes could not look for snapshots"));
}

static int
memory_refuse(struct operation *op)
{
	if (!operation_vm(op)->saved || op->status->model->cluster.platform != PLATFORM_LINUX)
		return 0;
	return operation_refuse(op, _("Start the VM first."), _("%s has saved memory"),
				op->request.object);
}

/* ---- --list ---- */

static int
list_propose(struct operation *op)
{
	const struct status_vm *v;

	vec_each(v, &op->status->vms)
		if (!*op->request.object || operation_is_for(op, v))
			snapshot_line_add(&op->done, op->status, v);
	if (!op->done.len)
		operation_done(op, _("There is no snapshot."));
	return known_require(op);
}

const struct action_type snapshot_list = {
	.name = "snapshot",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_LIST,
	.only_reads = true,
	.propose = list_propose,
};

/* ---- --revert ---- */

static int
revert_propose(struct operation *op)
{
	const struct status_vm *v = operation_vm(op);

	if (!v->snapshot.ready)
		return operation_refuse(op, _("'bascule restore' returns to a backup."),
					v->snapshot.exists ? _("the snapshot of %s is unfinished")
							   : _("%s has no snapshot"), v->name);
	str_addf(&op->title, _("Revert %s to its snapshot?"), v->name);
	snapshot_line_add(&op->notes, op->status, v);
	operation_note(op, _("%s is powered off, and LOSES all that it has written since. The "
			     "snapshot stays."), v->name);
	backup_stop_add(op)->option = "force";
	if (snapshot_job_add(op, "snapshot-revert") || losses_note_revert(op))
		return E_STEP;
	backup_start_add(op);
	return 0;
}

static void
revert_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("%s is back at its snapshot."), op->request.object);
}

static const struct action_type snapshot_revert = {
	.name = "snapshot",
	.button = N_("Revert it"),
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_BACKUP(0),
	.typed = true,
	.survey = { .step = "backup/snapshot" },
	.propose = revert_propose,
	.result_add = revert_result_add,
};

/* ---- --delete ---- */

static int
delete_propose(struct operation *op)
{
	const struct status_vm *v = operation_vm(op);

	op->needless = !v->snapshot.exists;
	if (op->needless)
		return known_require(op);
	str_addf(&op->title, _("Delete the snapshot of %s?"), v->name);
	snapshot_line_add(&op->notes, op->status, v);
	operation_note(op, _("%s keeps its current data, and can no longer return to the "
			     "snapshot. Its changes are merged into its disks."), v->name);
	return memory_refuse(op) ? E_STEP : snapshot_job_add(op, "snapshot-delete");
}

static void
delete_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, op->needless ? _("%s has no snapshot.") : _("The snapshot of %s is deleted."),
		 op->request.object);
}

static const struct action_type snapshot_delete = {
	.name = "snapshot",
	.button = N_("Delete it"),
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_BACKUP(0),
	.propose = delete_propose,
	.result_add = delete_result_add,
};

/* ---- taking it ---- */

static void
reserve_note(struct operation *op, uint64_t reserve, uint64_t largest)
{
	CLEAN_STR size = STR_INIT(TEXT_MAX);
	bool lowered = reserve && reserve < largest;

	status_amount_add(&size, lowered ? reserve : largest);
	operation_note(op, _("%s are reserved for its changes on the LUN %s."), size.s,
		       operation_vm(op)->vm->lun);
	if (lowered)
		operation_note(op, _("It can outgrow that, and a full LUN PAUSES the guest. "
				     "status is critical at 80%% of the reserve."));
}

/* Any node may have to start the VM, even one that is offline now. */
static int
programs_require(struct operation *op)
{
	const struct status_node *n = status_program_missing(op->status);

	if (!n)
		return 0;
	return operation_refuse(op, _("Run 'bascule apply' while that node is online."),
				_("the node program of %s is too old for snapshots"),
				n->node->name);
}

static int
take_propose(struct operation *op)
{
	const struct step_row *needs = backup_found(op, "needs");
	const char *name = op->request.object;
	uint64_t reserve = 0;

	if (snapshot_refuse(op) || memory_refuse(op) || programs_require(op))
		return E_STEP;
	if (*request_get(&op->request, "reserve"))
		typed_size(request_get(&op->request, "reserve"), &reserve, NULL);
	str_addf(&op->title, _("Take a snapshot of %s?"), name);
	operation_note(op, _("%s gets a snapshot of its disks, without its memory. It is no "
			     "backup: it is lost with the LUN."), name);
	if (needs)
		reserve_note(op, reserve, backup_number(needs->field[NEEDS_BYTES]));
	return snapshot_job_add(op, arena_printf(op->arena, "snapshot\t%llu\t%s",
						 (unsigned long long)reserve,
						 request_get(&op->request, "label")));
}

static void
take_result_add(struct str *out, const struct operation *op)
{
	snapshot_line_add(out, op->status, operation_vm(op));
	str_addf(out, _("'bascule snapshot FILE %s --revert' returns to it, and --delete keeps the "
			"changes."), op->request.object);
}

static int
snapshot_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	const char *reserve = request_get(r, "reserve"), *first = NULL;
	uint64_t bytes;

	if (filechange_validate(m, r, err) || (*r->object && request_vm_check(m, r->object, err)))
		return E_INPUT;
	if (!*r->object && !*request_get(r, "list"))
		return err_set(err, E_INPUT, _("'%s' needs the argument %s"), r->type->name, "VM");
	for (const struct action_option *o = r->type->options; o->name; o++) {
		if (!*request_get(r, o->name))
			continue;
		if (first && o->variant)
			return err_set(err, E_INPUT, _("--%s cannot be combined with --%s"), first,
				       o->name);
		first = o->name;
	}
	if (strlen(request_get(r, "label")) > LABEL_MAX)
		return err_set(err, E_INPUT, _("--label has more than %d bytes"), LABEL_MAX);
	if (*reserve && typed_size(reserve, &bytes, err))
		return E_INPUT;
	if (*reserve && (m->cluster.platform != PLATFORM_LINUX || bytes < RESERVE_MIN))
		return err_set(err, E_INPUT, _("--reserve takes a size such as 20GiB, on Linux"));
	return 0;
}

static void
snapshot_offer(struct action_menu *menu)
{
	if (menu->status->model->cluster.adopted || menu->vm->control == CONTROL_OUTSIDE)
		return;
	if (menu->vm->snapshot.ready)
		action_offer_with(menu, "revert", _("Revert to its snapshot"));
	if (menu->vm->snapshot.exists)
		action_offer_with(menu, "delete", _("Delete its snapshot"));
	else
		action_offer(menu, _("Take a snapshot"));
}

const struct action_type action_snapshot = {
	.name = "snapshot",
	.help = N_("take a VM's snapshot, revert to it or delete it"),
	.button = N_("Take it"),
	.object = OBJECT_VM,
	.options = {
		{ .name = "label", .value = VALUE_TEXT, .arg = N_("TEXT"),
		  .help = N_("what the snapshot is for") },
		{ .name = "reserve", .value = VALUE_TEXT, .arg = N_("SIZE"),
		  .help = N_("Linux: room for changes (default: the disks' size)") },
		{ .name = "list", .variant = &snapshot_list,
		  .help = N_("show the snapshot; without a VM, all of them") },
		{ .name = "revert", .variant = &snapshot_revert,
		  .help = N_("return to it, and lose all later changes") },
		{ .name = "delete", .variant = &snapshot_delete,
		  .help = N_("delete it, and keep all later changes") },
	},
	.tolerates = TOLERANCE_BACKUP(0),
	.absent = &snapshot_list,
	.survey = { .step = "backup/snapshot" },
	.validate = snapshot_validate,
	.propose = take_propose,
	.result_add = take_result_add,
	.offer = snapshot_offer,
};
