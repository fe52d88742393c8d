/* What the state of a simulated VM's folder forbids on Linux. These are the rules of
 * steps/node/python/folder.py for the states that the simulation can reach, in their order.
 * tests/cli/folder-states.test compares both with one table. */
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/siminner.h"

#define BACKUPS "backup clone scheduled export drill delete-replaced "
#define SNAPSHOTS "snapshot snapshot-revert snapshot-delete "
#define RESTORES "fetch commit verify overwrite create put-back "

static bool
has_backup_job(const struct sim *s, const struct vm *vm)
{
	return word_in("backup drill", simjobs_kind(s, vm->name));
}

static bool
has_other_job(const struct sim *s, const struct vm *vm)
{
	return word_in("clone snapshot merge restore", simjobs_kind(s, vm->name));
}

#define BUSY "busy\tthe VM has another job, or is starting, stopping or moving"

static const struct rule {
	bool (*applies)(const struct sim *s, const struct vm *vm);
	const char *forbids, *message;
	const char *failure; /* of a job: its kind and its text */
	bool in_status;      /* jobs and saved memory have rows of their own */
} rules[] = {
	{ has_other_job, BACKUPS SNAPSHOTS RESTORES "move end-move grow", "has-job", BUSY, false },
	{ has_backup_job, BACKUPS SNAPSHOTS "move end-move grow", "has-job", BUSY, false },
	{ simdisks_is_moving,
	  "backup clone export drill delete-replaced " SNAPSHOTS RESTORES "move insert",
	  "lun-changing",
	  "other\tthe VM's move to another LUN is unfinished: run bascule apply", true },
	{ simsnapshot_exists, RESTORES "snapshot move end-move grow edit", "has-snapshot",
	  "input\tthe VM has a snapshot already: delete that first", true },
	{ simdisks_has_saved_memory, "snapshot snapshot-delete grow", "has-memory",
	  "input\tthe VM has saved memory: start it first", false },
};

static const struct rule *const rules_end = rules + sizeof rules / sizeof *rules;

static bool
is_linux(const struct sim *s)
{
	return s->model->cluster.platform == PLATFORM_LINUX;
}

static const struct rule *
rule_find(const struct sim *s, const struct vm *vm, const char *task)
{
	for (const struct rule *r = rules; vm && is_linux(s) && r < rules_end; r++)
		if (word_in(r->forbids, task) && r->applies(s, vm))
			return r;
	return NULL;
}

const char *
simfolder_refusal(const struct sim *s, const struct vm *vm, const char *task)
{
	const struct rule *r = rule_find(s, vm, task);

	return r ? r->message : NULL;
}

const char *
simfolder_job_failure(const struct sim *s, const struct vm *vm, const char *task)
{
	const struct rule *r = rule_find(s, vm, task);

	return r ? r->failure : NULL;
}

bool
simfolder_admits(struct exec *e, const struct vm *vm, const char *task)
{
	const char *message = simfolder_refusal(e->on->sim, vm, task);

	if (message)
		exec_say(e, "@%s reason\t%s\t%s\t%s", e->req.nonce, message, vm->name,
			 simjobs_kind(e->on->sim, vm->name));
	return !message;
}

/* Of two rows that name a task, the later one counts. */
void
simfolder_status(struct exec *e, const struct vm *vm)
{
	char id[PATH_SIZE];

	sim_vm_id(e->on->sim, vm, id);
	for (const struct rule *r = rules_end; is_linux(e->on->sim) && r-- > rules;)
		if (r->in_status && r->applies(e->on->sim, vm))
			exec_say(e, "@%s row\trefuses\t%s\t%s\t%s\t-", e->req.nonce, id, r->forbids,
				 r->message);
}
