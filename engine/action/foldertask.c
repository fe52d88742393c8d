/* Holds a proposal against the nodes' answers from the table of folder.py. */
#include "engine/action/foldertask.h"

#include <string.h>
#include "base/nls.h"
#include "engine/status/program.h"

static int
task_admit(struct operation *op, const struct status_vm *v, const char *task)
{
	const char *why = v ? status_refusal(v, task) : NULL;

	return why ? err_set(&op->err, E_STEP, "%s", why) : 0;
}

/* One VM that cannot start must not keep a node or the cluster from starting. */
static int
starts_admit(struct operation *op)
{
	const struct effect *e;

	vec_each(e, &op->effects) {
		bool starts = e->how == EFFECT_START && op->type->object == OBJECT_VM;

		if ((starts || e->how == EFFECT_RESTART) &&
		    task_admit(op, status_vm(op->status, e->id), "start"))
			return E_STEP;
	}
	return 0;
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
