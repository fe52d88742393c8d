/* The simulated cluster: changes that would stop a VM, and jobs that ask for a restart. */
#include <stdlib.h>
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/siminner.h"
#include "engine/model/names.h"

static const char may_stop[] = "\nbascule_may_stop=";

/* `at` is that assignment in the job's script, or NULL. */
static bool
job_may_stop(const char *at, const char *resource)
{
	if (!at)
		return false;
	at += strlen(may_stop);
	CLEANUP(freep) char *line = xstrndup(at, strcspn(at, "\n"));

	for (char *rest = line, *word; (word = strsep(&rest, " '\\\""));)
		if (!strcmp(word, "*") || !strcmp(word, resource))
			return true;
	return false;
}

bool
simgate_refuses(struct exec *e)
{
	const struct sim *s = e->on->sim;
	char resource[PATH_SIZE], owner[NAME_SIZE];
	const struct vm *vm;
	struct vm unlisted;
	bool refused = false;

	if (s->model->cluster.platform != PLATFORM_LINUX)
		return false;
	const char *assignment = strstr(e->req.script, may_stop);

	for (size_t i = 0, at = 0; (vm = simcluster_vm_next(s, &i, &at, &unlisted));) {
		names_vm_resource(vm, resource);
		if (job_may_stop(assignment, resource))
			continue;
		simdrill_owner(s, vm->name, owner);
		exec_say(e, "@%s stops\t%s\trestart\t%s", e->req.nonce, resource, owner);
		refused = true;
	}
	return refused;
}

bool
simgate_is_restart_job(const struct exec *e)
{
	return strstr(e->req.script, "{ restart_drain") ||
	       strstr(e->req.script, "{ restart_resume");
}

static bool
node_joined(const struct sim *s, const struct node *n)
{
	CLEAN_STR fact = STR_INIT(512);

	str_addf(&fact, "cluster.member(%s)", n->name);
	return sim_world_has(&s->world, "fact", str_text(&fact));
}

/* With `reboots = maybe`, setting a machine up needs a restart, and a later change does not. */
void
simgate_reboot(struct exec *e)
{
	const struct sim *s = e->on->sim;
	const struct node *here = e->on->node, *n;
	bool in_service = false;

	if (!here || simgate_is_restart_job(e))
		return;
	vec_each(n, &s->model->nodes)
		in_service |= node_joined(s, n) && (n == here || !(here->roles & ROLE_HYPERVISOR));
	if ((e->fault && e->fault->kind == FAULT_REBOOT) ||
	    (e->req.tasks[0]->step->reboots == REBOOTS_MAYBE && !in_service))
		exec_say(e, "@%s reboot%s", e->req.nonce, node_joined(s, here) ? "\tmember" : "");
}
