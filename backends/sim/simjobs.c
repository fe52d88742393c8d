/* Simulated jobs that last. While the world has a line "stalls VM", its guest ignores the power
 * button, and the copy of its disks does not end. A line "waits VM KIND NODE PID SINCE" is such a
 * job. Only the process that has begun it can advance it, so it ends with that process. The kind
 * "boot" is the stop of a restore or revert. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "backends/sim/simcluster.h"
#include "base/wall.h"

#define JOB_KIND "applied\tjob" /* lines "VM KIND" of the jobs that copy disks */

struct wait {
	char kind[16], node[64];
	int pid;
	long long since_s;
};

static bool
wait_read(const struct sim *s, const char *vm, struct wait *w)
{
	const char *line = sim_world_get(&s->world, "waits", vm);

	return line &&
	       sscanf(line, "%15s %63s %d %lld", w->kind, w->node, &w->pid, &w->since_s) == 4 &&
	       w->pid > 0 && !kill(w->pid, 0);
}

/* A NULL kind ends it. A cancelled job keeps its process, which has yet to notice. */
static void
wait_write(struct exec *e, const char *vm, const char *kind)
{
	struct wait w;
	int pid = wait_read(e->on->sim, vm, &w) ? w.pid : (int)getpid();
	CLEANUP(freep) char *line = !kind ? NULL : xasprintf("%s\t%s\t%d\t%lld", kind, e->on->name,
							     pid, (long long)wall_now());

	sim_world_set(&e->on->sim->world, "waits", vm, line);
	sim_world_save(&e->on->sim->world);
}

void
simjobs_suspend(struct sim *s)
{
	sim_world_save(&s->world);
	raise(SIGSTOP);
	sim_world_refresh(&s->world);
}

static enum sim_wait
wait_advance(struct exec *e, const char *vm, const char *kind)
{
	struct sim *s = e->on->sim;
	struct wait w;

	if (e->fault && e->fault->kind == FAULT_HOLD) {
		wait_write(e, vm, kind);
		/* The command needs a moment to lend its lock to a job that has just yielded. */
		if (e->job && !e->held) {
			e->held = true;
			return SIM_WAIT_LASTS;
		}
		e->fault = NULL;
		simjobs_suspend(s);
	}
	sim_world_refresh(&s->world);
	bool known = wait_read(s, vm, &w), cancelled = known && !strcmp(w.kind, "cancelled");

	if (!cancelled && sim_world_has(&s->world, "stalls", vm)) {
		if (!known)
			wait_write(e, vm, kind);
		return SIM_WAIT_LASTS;
	}
	if (known)
		wait_write(e, vm, NULL);
	return cancelled ? SIM_WAIT_CANCELLED : SIM_WAIT_OVER;
}

static bool
has_job(const struct sim *s, const char *vm, struct wait *w)
{
	return vm && wait_read(s, vm, w) && strcmp(w->kind, "cancelled") != 0;
}

const char *
simjobs_kind(const struct sim *s, const char *vm)
{
	struct wait w;

	if (!has_job(s, vm, &w) || strcmp(w.kind, "backup") != 0)
		return "";
	const char *kind = sim_world_get(&s->world, JOB_KIND, vm);

	return kind ? kind : "backup";
}

void
simjobs_begin(struct sim *s, const char *vm, const char *task)
{
	const char *kind = word_in("backup drill clone snapshot", task) ? task
			   : !strcmp(task, "snapshot-revert")		? "snapshot"
			   : !strcmp(task, "snapshot-delete")		? "merge"
									: "restore";

	bool lasts = sim_world_has(&s->world, "stalls", vm) || s->faults.all.n;

	sim_world_set(&s->world, JOB_KIND, vm, lasts ? kind : NULL);
}

/* A shutdown ends every guest. Only a plain stop then still marks its VM. */
static void
waits_replace(struct exec *e)
{
	struct sim *s = e->on->sim;
	const struct vm *vm;
	struct wait w;

	vec_each(vm, &s->model->vms) {
		if (!has_job(s, vm->name, &w) || !word_in("stop boot restart", w.kind))
			continue;
		if (!strcmp(w.kind, "stop"))
			sim_world_put(&s->world, "stopped", vm->name, true);
		wait_write(e, vm->name, "cancelled");
	}
}

static const char *
wait_kind(const struct task *t)
{
	if (strcmp(t->step->name, "stop") != 0)
		return "restart";
	return t->action->text && !strcmp(t->action->text, "boot") ? "boot" : "stop";
}

enum sim_wait
simjobs_guest_wait(struct exec *e)
{
	const struct task *t = e->req.tasks[0];
	struct wait w;

	if (!strcmp(t->step->id, "operate/halt") &&
	    e->on->sim->model->cluster.platform == PLATFORM_LINUX)
		waits_replace(e);
	if (!t->action || !word_in("operate/stop operate/reboot operate/cancel", t->step->id))
		return SIM_WAIT_OVER;
	const char *vm = t->vm ? t->vm->name : t->action->vm;

	if (!strcmp(t->step->name, "cancel") ||
	    (t->action->option && !strcmp(t->action->option, "force"))) {
		if (has_job(e->on->sim, vm, &w))
			wait_write(e, vm, "cancelled");
		return SIM_WAIT_OVER;
	}
	enum sim_wait result = vm ? wait_advance(e, vm, wait_kind(t)) : SIM_WAIT_OVER;

	exec_say(e, "@%s yields\tyes", e->req.nonce);
	if (result == SIM_WAIT_CANCELLED) {
		exec_say(e, "@%s cancelled", e->req.nonce);
		exec_say(e, "@%s reason\torder-replaced", e->req.nonce);
	}
	return result;
}

bool
simjobs_check(struct exec *e, const struct task *t)
{
	const char *vm = t->action ? t->action->vm : NULL;
	struct wait w;

	if (!strcmp(t->step->id, "operate/cancel"))
		return !has_job(e->on->sim, vm, &w) || strcmp(w.node, e->on->name) != 0;
	if (t->vm && word_in("operate/insert operate/eject", t->step->id) &&
	    !simfolder_admits(e, t->vm, "insert"))
		return false;
	if (strcmp(t->step->id, "backup/follow") != 0 || !vm)
		return simaction_check(e, t);
	if (t->action->text && !strcmp(t->action->text, "cancel") && has_job(e->on->sim, vm, &w))
		wait_write(e, vm, "cancelled");
	enum sim_wait result = wait_advance(e, vm, "backup");

	if (result == SIM_WAIT_CANCELLED)
		exec_say(e, "@%s row\tcancelled\tthe job was cancelled or killed", e->req.nonce);
	return result == SIM_WAIT_OVER ? simaction_check(e, t) : result == SIM_WAIT_CANCELLED;
}

void
simjobs_status(struct exec *e)
{
	const struct sim *s = e->on->sim;
	char id[PATH_SIZE];
	const struct vm *vm;
	struct wait w;

	vec_each(vm, &s->model->vms) {
		if (!has_job(s, vm->name, &w))
			continue;
		bool copies = !strcmp(w.kind, "backup"), here = !strcmp(w.node, e->on->name);

		sim_vm_id(s, vm, id);
		if (copies && here)
			exec_say(e, "@%s row\tjob\t%s\t%s\t50\t-", e->req.nonce, vm->name,
				 simjobs_kind(s, vm->name));
		if (!copies && here)
			exec_say(e, "@%s row\torder\t%s\t%s\t%lld\t%s", e->req.nonce,
				 strcmp(w.kind, "boot") ? w.kind : "stop", id,
				 (long long)wall_now() - w.since_s, id);
		if (!copies && s->model->cluster.platform == PLATFORM_LINUX)
			exec_say(e, "@%s row\tstopping\t%s", e->req.nonce, vm->name);
	}
}
