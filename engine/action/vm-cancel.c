/* cancel VM: ends the copy of its disks or the wait for its guest, whoever has begun that. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/status/job.h"

static int
cancel_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	(void)r;
	if (m->cluster.platform == PLATFORM_LINUX)
		return 0;
	err_set(err, E_INPUT, _("bascule cancels the jobs of VMs only on Linux"));
	err_hint(err, _("Use Hyper-V Manager, or 'bascule stop FILE VM --force'."));
	return E_INPUT;
}

/* One job waits for all the VMs of its command. */
static void
waits_note(struct operation *op, const struct status_order *own)
{
	const struct status_order *o;

	vec_each(o, &op->status->orders) {
		const struct status_vm *v = status_vm(op->status, o->object);

		if (v && v->awaited && !strcmp(o->job, own->job) && !strcmp(o->node, own->node))
			operation_note(op, _("%s is no longer asked to shut down. If it does so "
					     "anyway, the cluster starts it again."), v->name);
	}
}

static int
cancel_propose(struct operation *op)
{
	const struct status_vm *v = operation_vm(op);
	const struct status_order *o = status_order(op->status, "stop restart import", v->id);

	if (o && !v->awaited)
		return operation_refuse(op, _("Wait for it to finish, or stop it with Ctrl-C in "
					      "its terminal."),
					_("the job of %s on %s cannot be cancelled from here"),
					v->name, o->node);
	str_addf(&op->title, _("Cancel the job of %s?"), v->name);
	operation_step_add(op, "operate/cancel");
	op->needless = !o && !v->job.kind;
	if (o)
		waits_note(op, o);
	if (v->job.kind)
		status_job_cancel_add(&op->notes, v);
	if (v->backup.unfinished)
		operation_note(op, _("Its disks are deleted: it cannot start until a restore has "
				     "finished."));
	return 0;
}

static void
cancel_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("%s has no job now."), op->request.object);
}

static void
cancel_offer(struct action_menu *menu)
{
	if (menu->status->model->cluster.platform == PLATFORM_LINUX &&
	    (menu->vm->job.kind || menu->vm->awaited))
		action_offer(menu, _("Cancel its job"));
}

/* The job may be on any node, so all members have to answer. */
const struct action_type action_cancel = {
	.name = "cancel",
	.help = N_("cancel a VM's copy, or the wait for its shutdown"),
	.button = N_("End the job"),
	.object = OBJECT_VM,
	.tolerates = {
		.anywhere = ~(TROUBLE(ERROR) | TROUBLE(NO_ANSWER) | TROUBLE(NODE_SILENT)),
		.motion = true,
	},
	.validate = cancel_validate,
	.propose = cancel_propose,
	.result_add = cancel_result_add,
	.offer = cancel_offer,
};
