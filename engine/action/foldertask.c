/* Holds a proposal against the nodes' answers from the table of folder.py. */
#include "engine/action/foldertask.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/causes.h"
#include "engine/status/program.h"

static int
task_admit(struct operation *op, const struct status_vm *v, const char *task)
{
	const char *why = v ? status_refusal(v, task) : NULL;

	return why ? operation_refuse(op, "", "%s", why) : 0;
}

/* One VM that cannot start must not keep a node or the cluster from starting. */
static int
starts_admit(struct operation *op)
{
	struct err causes = { 0 };
	const struct effect *e;

	vec_each(e, &op->effects) {
		bool starts = e->how == EFFECT_START && op->type->object == OBJECT_VM;

		if ((starts || e->how == EFFECT_RESTART) &&
		    task_admit(op, status_vm(op->status, e->id), "start"))
			causes_add(&causes, &op->err);
	}
	return operation_refuse_all(op, &causes);
}

/* A start that follows a job is not judged, because a revert or a restore is the way out. */
int
foldertasks_admit(struct operation *op)
{
	const struct operation_step *step;

	vec_each(step, &op->steps) {
		if (step->started_on)
			return 0;
		if (step->vm || !step->id || !word_in("backup/start backup/snapshot", step->id))
			continue;
		CLEANUP(freep) char *task = xstrndup(step->text, strcspn(step->text, "\t"));

		return task_admit(op, operation_vm(op), task);
	}
	return starts_admit(op);
}
