/* --abandon: closes the record of an unfinished command, and deletes the copy that it has left. */
#include "base/nls.h"
#include "engine/action/flowintent.h"

/* Once a new VM has a section, its folder is for `remove` to delete. */
static bool
deletes_copy(const struct operation *op)
{
	const struct intent *i = op->earlier;

	return i && *i->leftovers && !operation_was_at(op, "apply") &&
	       !(i->creates && model_vm(op->status->model, request_subject(&op->request)));
}

static int
abandon_propose(struct operation *op)
{
	const struct intent *i = op->earlier;
	CLEAN_STR request = STR_INIT(sizeof op->request);

	if (!i)
		return operation_refuse(op, _("'bascule status' names each unfinished command."),
					_("this command is not unfinished"));
	if (intent_job_runs(i))
		return operation_refuse(op, _("Wait until that has ended, then run the command "
					      "again."),
					_("its job still runs on %s"), i->job_node);
	request_text_add(&request, &op->request);
	str_addf(&op->title, _("Give up '%s'?"), request.s);
	operation_note(op, _("Its finished steps are not undone, and no VM is started or "
			     "stopped."));
	if (deletes_copy(op)) {
		operation_note(op, _("Its copy will be DELETED: %s."), i->leftovers);
		operation_step_add(op, "backup/discard")->text = arena_strdup(op->arena, i->id);
	}
	return 0;
}

static void
abandon_result_add(struct str *out, const struct operation *op)
{
	str_addf(out, _("'bascule %s' is given up."), op->intent.command);
}

const struct action_type *
abandon_type(const struct operation *op)
{
	struct action_type *type = arena_alloc(op->arena, sizeof *type);

	*type = (struct action_type){
		.name = op->request.type->name,
		.object = op->request.type->object,
		.tolerates = { .repairs = ~(TROUBLE(ERROR) | TROUBLE(NO_ANSWER)), .motion = true },
		.typed = deletes_copy(op),
		.propose = abandon_propose,
		.result_add = abandon_result_add,
	};
	return type;
}
