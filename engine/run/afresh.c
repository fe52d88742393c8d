/* Judges the obstacle "backups", which the check of vm/disk reports for a VM without a disk. */
#include "engine/run/afresh.h"

#include <string.h>
#include "base/nls.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"

/* What the task's node has said last: foreign, own, none or unknown. */
static const char *
backups_of(const struct run *r, const struct task *t)
{
	const char *found = "none";
	const struct obstacle *o;

	/* The user of `add` has just chosen the name, and was warned. */
	if (!t->vm || t->undo || r->opts.new_vm || !task_gives(t, "vm.disk"))
		return found;
	vec_each(o, &r->obstacles)
		if (!strcmp(o->kind, "backups") && !strcmp(o->name, t->vm->name) &&
		    (!t->node || o->node == t->node))
			found = o->detail;
	return found;
}

/* The repository is no need of vm/disk: backups can fail or be undone while the VMs stay. */
bool
afresh_awaits_repository(const struct run *r, const struct task *t)
{
	struct task **other;

	if (strcmp(backups_of(r, t), "unknown") != 0)
		return false;
	vec_each(other, &r->plan->tasks)
		if (task_gives(*other, "backup.ready") && (*other)->part != PART_CONTEXT &&
		    (r->opts.mode == MODE_CHECK ? !task_state_is_good((*other)->state)
						: !task_state_is_final((*other)->state)))
			return true;
	return false;
}

bool
afresh_needs_name(const struct run *r, const struct task *t)
{
	return !word_in("own none", backups_of(r, t)) && !afresh_awaits_repository(r, t);
}

void
afresh_objection_add(struct str *out, const struct run *r, const struct task *t)
{
	const char *vm = t->vm->name;

	if (!strcmp(backups_of(r, t), "foreign"))
		str_addf(out, _("%s would be created afresh, but has backups from another cluster. "
				"To get its data back, run 'bascule restore FILE %s'"), vm, vm);
	else
		str_addf(out, _("%s would be created afresh, but may have backups: the repository "
				"could not be read. Set it up or repair it first"), vm);
}
