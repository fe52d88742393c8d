/* The simulated cluster: what holds on its machines. */
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/simguest.h"
#include "backends/sim/simintent.h"
#include "backends/sim/simversions.h"
#include "engine/model/networks.h"
#include "engine/plan/param.h"

/* The text of the task's [sim] setting in the cluster file; "" for a step without one. */
static void
task_setting(const struct sim *s, const struct task *t, struct str *out)
{
	if (t->step->sim_setting)
		param_text(s->model, t->node, t->lun, t->target, t->vm, t->step->sim_setting, out, NULL);
}

/* On Linux, "Add SBD device" and "Remove old SBD device" share a node's list of devices. Returns
 * the key of the other one, or NULL. */
static char *
sbd_partner(const struct sim *s, const struct task *t)
{
	bool adds = task_gives(t, "quorum.joined");

	if (t->undo || s->model->cluster.platform != PLATFORM_LINUX ||
	    !(adds || task_gives(t, "quorum.ready")))
		return NULL;
	return xasprintf(adds ? "cluster/quorum(%s)" : "cluster/quorum-join(%s)", t->node->name);
}

static bool
task_moves_quorum(const struct task *t)
{
	return task_gives(t, "quorum.joined") || task_gives(t, "quorum.ready");
}

/* A failed job leaves the witness as it was. */
static void
quorum_finish(struct sim *s, const struct task *t)
{
	CLEANUP(freep) char *partner = sbd_partner(s, t);
	CLEAN_STR setting = STR_INIT(512);

	task_setting(s, t, &setting);
	sim_world_set_for(&s->world, t->key, str_text(&setting));
	if (partner && task_gives(t, "quorum.ready"))
		sim_world_set_for(&s->world, partner, str_text(&setting));
}

void
sim_begun(struct sim *s, const struct task *t)
{
	CLEAN_STR setting = STR_INIT(512);

	task_setting(s, t, &setting);
	if (t->step->sim_setting && !(task_moves_quorum(t) && sim_world_setting(&s->world, t->key)))
		sim_world_set_for(&s->world, t->key, str_text(&setting));
}

void
sim_learn(struct sim *s, const struct task *t)
{
	char **fact;

	sim_begun(s, t);
	simvalues_record(s, t);
	sim_world_put(&s->world, "done", t->key, true);
	vec_each(fact, &t->gives)
		sim_world_put(&s->world, "fact", *fact, true);
}

/* True if another step has done this one as well. An undo goes by the task's own record. */
static bool
task_done_along(struct sim *s, const struct task *t)
{
	CLEAN_STR key = STR_INIT(1024);
	const char *objects = strchr(t->key, '(');

	if (t->undo || !t->step->sim_with || sim_world_setting(&s->world, t->key))
		return false;
	str_addf(&key, "%s%s", t->step->sim_with, objects ? objects : "");
	return sim_world_has(&s->world, "done", str_text(&key));
}

static bool
task_done(struct sim *s, const struct task *t)
{
	CLEAN_STR setting = STR_INIT(512);
	const char *was;

	if (task_done_along(s, t))
		sim_learn(s, t);
	task_setting(s, t, &setting);
	was = sim_world_setting(&s->world, t->key);
	CLEANUP(freep) char *partner = sbd_partner(s, t);
	const char *other = partner ? sim_world_setting(&s->world, partner) : NULL;
	bool same = !was || !strcmp(was, str_text(&setting));

	/* Between the two steps a node has both devices. */
	if (other && task_gives(t, "quorum.joined"))
		same |= !strcmp(other, str_text(&setting));
	else if (other)
		same &= !strcmp(other, str_text(&setting));
	return sim_world_has(&s->world, "done", t->key) && same;
}

static bool
tunnel_lacks(const struct sim *s, const struct task *t)
{
	if (!task_gives(t, "tunnel.tested") || !networks_fallback(s->model))
		return false;
	CLEANUP(freep) char *fact = xasprintf("tunnel(%s)", t->node->name);

	return !sim_world_has(&s->world, "fact", fact);
}

bool
sim_is_preview(const struct exec *e, const struct task *t)
{
	return !e->req.applying && t->vm && !t->vm->line;
}

bool
sim_needs_hold(const struct sim *s, const struct task *t)
{
	return s->model->cluster.adopted || sim_world_needs_hold(&s->world, t);
}

/* Whoever built an adopted cluster has done what every cluster needs. Only the steps that exist
 * for such clusters find something to change. */
static bool
task_done_by_others(const struct sim *s, const struct task *t)
{
	return s->model->cluster.adopted && t->step->adopted == ADOPTED_TOO &&
	       t->step->kind == KIND_STATE;
}

/* Nothing has to be done for a read-only step: it holds as soon as what it looks at is there.
 * Nor for machines/upgrade, since simulated machines are converted when they are loaded. */
bool
sim_holds(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;
	char **fact;

	if (t->step->risk != RISK_READ_ONLY && !simdisks_has(t) && !task_gives(t, "upgraded") &&
	    !task_done_by_others(s, t))
		return task_done(s, t);
	if (tunnel_lacks(s, t) ||
	    !(simdisks_has(t) ? simdisks_mounted(s, t) : sim_needs_hold(s, t)))
		return false;
	if (sim_is_preview(e, t))
		return true;
	vec_each(fact, &t->gives)
		sim_world_put(&s->world, "fact", *fact, true);
	return true;
}

static bool
vms_fit_node(struct exec *e)
{
	uint64_t bytes = simcluster_node_bytes(e->on->sim, e->on->name);
	const struct vm *vm;

	vec_each(vm, &e->on->sim->model->vms)
		if (vm->state == PRESENT && vm->memory > bytes) {
			exec_say(e, "@%s reason\ttoo-large\t%s\t%llu\t%s\t%llu", e->req.nonce,
				 vm->name, (unsigned long long)vm->memory >> 20, e->on->name,
				 (unsigned long long)bytes >> 20);
			return false;
		}
	return true;
}

/* Whether the task may give the VM a new disk or other firmware. If not, it gives the reason. */
static bool
edit_is_admitted(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;

	if (!t->vm || t->undo)
		return true;
	if (s->model->cluster.platform == PLATFORM_LINUX)
		return !(task_gives(t, "vm.defined") || task_gives(t, "vm.disk")) ||
		       !(simversions_adds_disk(s, t->vm) ||
			 simvalues_differ(s, t, "vm.firmware vm.tpm")) ||
		       simfolder_admits(e, t->vm, "edit");
	if (!task_gives(t, "vm.defined") || !simsnapshot_exists(s, t->vm) ||
	    !simversions_adds_disk(s, t->vm))
		return true;
	exec_say(e, "@%s reason\thas-snapshot\t%s", e->req.nonce, t->vm->name);
	return false;
}

bool
sim_lacks_lun(struct exec *e, const struct task *t)
{
	if (!t->vm || !t->lun || t->undo ||
	    !(task_gives(t, "vm.disk") || task_gives(t, "ha.started")) ||
	    !simcluster_lun_is_lost(e->on->sim, t->lun))
		return false;
	exec_say(e, "@%s reason\tsim-lun-lost\t%s\t%s", e->req.nonce, t->lun->name, t->vm->name);
	return true;
}

int
sim_recheck(struct exec *e, const struct task *t)
{
	if (task_gives(t, "memory") && !vms_fit_node(e))
		return 7;
	if (!edit_is_admitted(e, t))
		return 1;
	return simdisks_has(t) ? simdisks_check(e, t) : simvalues_check(e, t);
}

static size_t
member_count(const struct sim *s)
{
	size_t count = 0, at = 0;

	while (sim_world_next_fact(&s->world, "cluster.member(", &at))
		count++;
	return count;
}

static void
erasure_report(struct exec *e, const struct task *t)
{
	const char *text = *t->lun->wwid ? "{wwid}" : "6001405{hash}";
	CLEAN_STR wwid = STR_INIT(WWID_SIZE);

	sim_expand(e, t, text, strlen(text), &wwid);
	exec_say(e, "@%s warn\terased\t%s\t%s\text4", e->req.nonce, t->lun->name, wwid.s);
}

int
sim_job_finish(struct exec *e)
{
	struct sim *s = e->on->sim;
	const struct task *t = e->req.tasks[0];
	bool starts = t->vm && task_gives(t, "ha.started");

	if (t->vm && word_in("operate/insert operate/eject", t->step->id) &&
	    !simfolder_admits(e, t->vm, "insert"))
		return 1;
	if (t->vm)
		simdisks_finish(e, t);
	if (starts && t->vm->stays_off && !e->job->undo) {
		sim_world_put(&s->world, "stopped", t->vm->name, true);
		return 0;
	}
	bool ordered = starts && simaction_role_log(e, t->vm, e->job->undo ? "stop" : "start");

	if (e->job->undo) {
		simobstacle_undone(s, t);
		if (starts)
			simcluster_vm_end(s, t->vm->name);
		if (task_gives(t, "cluster.member") && member_count(s) == 1) {
			sim_world_set(&s->world, "memory", "*", NULL);
			simvmbackup_disown(s);
		}
		return 0;
	}
	if (t->step->sim_setting && task_moves_quorum(t))
		quorum_finish(s, t);
	if (task_gives(t, "backup.ready"))
		simvmbackup_open(e);
	if (task_gives(t, "lun.formatted") && faults_fill_lun(&s->faults, t->lun))
		erasure_report(e, t);
	if (starts && !simcluster_start(s, t->vm, false)) {
		exec_say(e, "@%s reason\tno-room\t%s", e->req.nonce, t->vm->name);
		return 1;
	}
	if (ordered)
		simguest_log(s, t->vm, "started", 0);
	if (t->vm && task_gives(t, "vm.defined") && simvalues_need_vm_off(s, t)) {
		exec_say(e, "@%s reason\truns\t%s", e->req.nonce, t->vm->name);
		return 1;
	}
	if (t->vm && task_gives(t, "vm.defined"))
		simintent_defined(s, t->vm->name);
	bool waits = s->model->cluster.platform == PLATFORM_LINUX ||
		     simvalues_differ(s, t, "vm.memory vm.processors");

	simvalues_record(s, t);
	if (t->vm && task_gives(t, "vm.defined") && waits &&
	    sim_world_get(&s->world, "booted", t->vm->name))
		exec_say(e, "@%s warn\tnext-start\t%s", e->req.nonce, t->vm->name);
	return 0;
}
