/* A repeated command is proposed and confirmed like a new one. The record adds only what the
 * cluster cannot show: who has stopped the VM, what was chosen, and which job is done. */
#include "engine/action/flowintent.h"

#include <string.h>
#include "base/nls.h"
#include "engine/action/filechange.h"
#include "engine/action/newvm.h"

enum { TEXT_MAX = 4096, BACKUPS_FRESH_S = 6 * 60 * 60 };

/* These may have been undone since, and the node keeps what is still valid. */
#define TASKS_REPEATED "fetch verify put-back snapshot-revert"

/* ---- names ---- */

static char *
task_of(const struct operation_step *step)
{
	const char *text = step->text;

	if (!step->follow)
		return xstrdup("-");
	if (!strcmp(step->id, "backup/launch"))
		text += strcspn(text, "\t") + 1;
	return xstrndup(text, strcspn(text, "\t"));
}

bool
step_has_task(const struct operation_step *step, const char *tasks)
{
	CLEANUP(freep) char *task = task_of(step);

	return word_in(tasks, task);
}

/* "commit web", "operate/stop force", "apply" */
static const char *
step_name(struct operation *op, const struct operation_step *step)
{
	CLEANUP(freep) char *task = task_of(step);

	if (step->follow)
		return arena_printf(op->arena, "%s %s", task,
				    step->vm ? step->vm : op->request.object);
	return step->option ? arena_printf(op->arena, "%s %s", step->id, step->option) : step->id;
}

/* NULL for an action on a node, which has one step. */
static const char *
key_of(struct operation *op)
{
	const struct action_type *type = op->request.type;
	struct vm vm = { 0 };
	char id[PATH_SIZE];

	if (word_in("backup repository", type->name))
		return type->name;
	if (type->object != OBJECT_VM)
		return type->object == OBJECT_CLUSTER ? "cluster" : NULL;
	str_put(vm.name, sizeof vm.name, request_subject(&op->request));
	action_vm_id(op->status->model, &vm, id);
	return arena_strdup(op->arena, id);
}

static const char *
command_of(struct operation *op, const struct action_request *r)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	request_command_add(&text, r, NULL);
	return arena_strdup(op->arena, text.s + strlen("bascule "));
}

/* ---- the earlier record ---- */

/* Of any command on the same subject. */
static const struct intent *
open_record(const struct operation *op)
{
	const struct intent *i = op->intent.key ? status_intent(op->status, op->intent.key) : NULL;

	return i && i->open ? i : NULL;
}

/* A cockpit names the backup that a command line may have left to the default. */
static bool
is_same_command(struct operation *op, const struct intent *i)
{
	struct action_request plain = op->request;

	if (!strcmp(request_get(&plain, "from"), i->backup))
		request_set(&plain, "from", "");
	return !strcmp(i->command, op->intent.command) ||
	       !strcmp(i->command, command_of(op, &plain));
}

static void
default_set(struct operation *op, const char *option, const char *value)
{
	if (!*request_get(&op->request, option))
		request_set(&op->request, option, value);
}

static const char *
size_text(struct operation *op, uint64_t bytes)
{
	return bytes ? arena_printf(op->arena, "%llu MiB", (unsigned long long)bytes >> 20) : "";
}

/* The newest backup may be another one by now, and so may the emptiest LUN. */
static void
choices_take(struct operation *op, const struct intent *i)
{
	op->repeats_backup |= *i->backup && !*request_get(&op->request, "from");
	default_set(op, "from", i->backup);
	default_set(op, "lun", model_lun(op->status->model, i->lun) ? i->lun : "");
	default_set(op, "memory", size_text(op, i->memory_bytes));
	default_set(op, "disk", size_text(op, i->disk_bytes));
}

static int
nothing_propose(struct operation *op)
{
	op->needless = true;
	return 0;
}

/* For a VM that has left both the cluster and its file. */
static const struct action_type action_removed = {
	.name = "remove",
	.object = OBJECT_VM,
	.tolerates = TOLERANCE_LIST,
	.propose = nothing_propose,
};

/* Nothing ends a shutdown with a deadline. Backups of different VMs run at once under one key. */
static void
horizons_set(struct operation *op)
{
	if (op->deadline_ms)
		return;
	if (op->shutdown_serial < 0)
		op->shutdown_serial = intent_horizon(op->status, "shutdown", op->asked_s);
	if (op->intent.key && strcmp(op->intent.key, "backup") != 0)
		op->intent.since = intent_horizon(op->status, op->intent.key, op->asked_s);
}

void
flowintent_find(struct operation *op)
{
	if (!op->intent.command)
		op->intent = intent_new(op->arena, key_of(op), command_of(op, &op->request));
	const struct intent *i = open_record(op);

	horizons_set(op);
	op->earlier = i && is_same_command(op, i) ? i : NULL;
	op->has_section = false;
	if (op->request.abandons)
		op->type = abandon_type(op);
	if (!op->earlier || op->request.abandons)
		return;
	choices_take(op, i);
	op->has_section = i->creates && (i->job_done || !*i->job) &&
			  model_vm(op->status->model, request_subject(&op->request));
	if (op->has_section && op->type == op->request.type && op->type->absent)
		op->type = op->type->absent;
	else if (op->type->takes_unlisted && !i->creates && !operation_vm(op))
		op->type = &action_removed;
}

bool
flowintent_must_wait(const struct operation *op)
{
	const struct status_vm *v = op->earlier ? status_vm(op->status, op->earlier->key) : NULL;

	return v && status_is_moving(v) && !op->earlier->attended && !op->request.dry;
}

bool
operation_keeps(const struct operation *op, const char *tasks)
{
	const struct intent *i = op->earlier;
	CLEANUP(freep) char *task = i ? xstrndup(i->job, strcspn(i->job, " ")) : NULL;

	if (!i || (tasks && !word_in(tasks, task)))
		return false;
	return intent_job_runs(i) || (i->job_done && !word_in(TASKS_REPEATED, task));
}

bool
operation_was_at(const struct operation *op, const char *step)
{
	return op->earlier && !strcmp(op->earlier->step, step);
}

bool
operation_vm_stays_off(const struct operation *op)
{
	const struct intent *i = open_record(op);
	const struct status_vm *v = operation_vm(op);

	return v->state == GUEST_STOPPED && !v->boot_due && !(i && i->stopped && !i->booted);
}

/* ---- the proposal ---- */

static bool
is_shutdown(const struct operation *op)
{
	return !strcmp(op->type->name, "shutdown") && !op->request.abandons;
}

/* `startup` ends an unfinished shutdown, however little is left for it to do. */
static bool
is_recorded(const struct operation *op)
{
	if (!op->intent.key || op->status->model->cluster.platform != PLATFORM_LINUX)
		return false;
	if (is_shutdown(op) && op->steps.n)
		return true;
	return op->steps.n > 1 || filechange_is_planned(op) || op->earlier ||
	       (open_record(op) && !strcmp(op->intent.key, "cluster"));
}

/* The disks are as the action wants them, so its warnings of lost data no longer apply. */
static void
job_done_note(struct operation *op)
{
	const struct status_vm *v = status_vm(op->status, op->intent.key);

	if (op->earlier->creates) {
		operation_note(op, _("Its copy of the disks is complete, and is used as it is."));
		return;
	}
	str_clear(&op->notes);
	*op->also_typed = '\0';
	if (v && status_is_active(v))
		op->effects.n = 0;
	operation_note(op, _("The disks are replaced already, and stay as they are. To replace "
			     "them once more, run the command again afterwards."));
}

/* Continues at the recorded job. If a node still has that job, it is only followed. Optional steps
 * do not depend on each other, so those before it are done in any case. */
static void
steps_skip(struct operation *op)
{
	const struct intent *i = op->earlier;
	bool kept = operation_keeps(op, NULL);
	size_t at = 0;

	while (at < op->steps.n && strcmp(step_name(op, &op->steps.at[at]), i->job) != 0)
		at++;
	if (at == op->steps.n)
		return;
	struct operation_step *job = &op->steps.at[at];

	if (job->optional ? op->status->at - i->serial / 1000 > BACKUPS_FRESH_S : !kept)
		return;
	if (i->job_done && !job->optional)
		job_done_note(op);
	if (kept && *i->job_node) {
		job->option = arena_strdup(op->arena, i->token);
		job->started_on = i->job_node;
	} else if (kept) {
		at++;
	}
	for (; at; at--) {
		if (op->steps.at[0].optional)
			operation_note(op, _("%s is done already, and is skipped."),
				       op->steps.at[0].vm);
		vec_remove(&op->steps, 0);
	}
}

/* The rows make a start during the question ask it again. */
static void
repeat_note(struct operation *op)
{
	const struct intent *i = op->earlier;
	const struct status_vm *v = status_vm(op->status, i->key);
	CLEAN_STR age = STR_INIT(NAME_SIZE);

	status_age_add(&age, op->status->at - i->serial / 1000);
	operation_note(op, _("This continues an unfinished command, whose last step began %s ago."),
		       age.s);
	if (!v || i->creates || !(i->booted || status_is_active(v)))
		return;
	op->yes_is_enough &= !i->stopped || i->job_done;
	str_add(&op->rows, "backup:has-run\t-\t-\t-\n");
	operation_note(op, _("%s HAS RUN since then, and may have newer data."), v->name);
}

int
flowintent_propose(struct operation *op)
{
	const struct intent *i = op->acted ? NULL : open_record(op);
	int code = op->has_section ? newvm_rest_propose(op) : op->type->propose(op);

	if (!i || !is_recorded(op))
		return code;
	if (i->attended && strcmp(i->key, "cluster") != 0 &&
	    (op->earlier || strcmp(i->key, "backup") != 0))
		return operation_refuse(op, _("Wait until that has ended. A lost connection is "
					      "noticed within three minutes."),
					_("'bascule %s' is still running on %s"), i->command,
					i->owner);
	if (code || op->request.abandons)
		return code;
	if (op->earlier) {
		steps_skip(op);
		repeat_note(op);
	} else if (!i->attended) {
		operation_note(op, _("This gives up the unfinished 'bascule %s'."), i->command);
	}
	return 0;
}

/* ---- what ends the action ---- */

int
flowintent_require(const struct operation *op, const struct status *s, struct err *err)
{
	const struct intent *own = &op->intent;

	if (op->shutdown_serial < 0 || op->type->only_reads)
		return 0;
	const struct intent *i = own->key ? status_intent(s, own->key) : NULL;
	bool is_repeat = i && !strcmp(i->command, own->command);
	int64_t since = -1;

	if (op->front.intent && own->since >= 0)
		since = own->since;
	else if (is_repeat)
		since = op->front.intent ? own->serial : op->held_serial;
	if (since >= 0 && intent_require(s, own->key, own->run, since, err))
		return E_ENDED;
	return intent_require(s, "shutdown", own->run, op->shutdown_serial, err);
}

static const char *
lines_join(struct operation *op, const char *first, const char *second)
{
	return first && second ? arena_printf(op->arena, "%s\n%s", first, second)
			       : first ? first : second;
}

void
flowintent_follow(struct operation *op)
{
	const struct intent *own = &op->intent;

	if (op->shutdown_serial < 0)
		return;
	const char *record = is_recorded(op) && own->since >= 0
		? intent_requirement(op->arena, op->status, own->key, own->run, own->since) : NULL;

	op->front.follows = lines_join(op, record, intent_requirement(
		op->arena, op->status, "shutdown", own->run, op->shutdown_serial));
}

/* Such a record differs from the action's own only in that the VM is to stay off. */
void
flowintent_overruling_take(struct operation *op)
{
	const struct intent *i = op->front.intent ? open_record(op) : NULL;
	struct intent *own = &op->intent;

	if (!i || i->attended || i->stopped || !own->stopped || i->serial <= own->serial ||
	    strcmp(i->id, own->id) || strcmp(i->step, own->step) || strcmp(i->token, own->token))
		return;
	own->stopped = false;
	own->since = i->serial;
	flowintent_follow(op);
}

/* `startup` replaces the shutdown's own record, but not this one. */
static const char *
shutdown_line(struct operation *op)
{
	struct intent mark = op->intent;

	mark.key = "shutdown";
	mark.open = false;
	mark.since = -1;
	return is_shutdown(op) ? intent_line(op->arena, &mark, op->status) : NULL;
}

/* ---- the own record ---- */

static void
record_begin(struct operation *op)
{
	const struct intent *was = op->earlier;
	struct intent *i = &op->intent;

	i->creates = *op->added.name && op->added.state == PRESENT;
	i->backup = arena_strdup(op->arena, backup_chosen(op)->id);
	i->lun = op->added.lun;
	i->memory_bytes = op->added.memory;
	i->disk_bytes = op->added.disk;
	i->stopped = op->type->object == OBJECT_VM && !i->creates && operation_vm(op) &&
		     operation_vm(op)->state == GUEST_STOPPED && !operation_vm_stays_off(op);
	if (!was)
		return;
	i->command = arena_strdup(op->arena, was->command);
	i->id = arena_strdup(op->arena, was->id);
	i->job = arena_strdup(op->arena, was->job);
	i->token = arena_strdup(op->arena, was->token);
	i->job_done = was->job_done;
}

/* The node takes the id in the token for the job's receipt. After a failure the record stays at
 * that job, so that a repeat does not skip it. */
static void
job_record(struct operation *op, struct operation_step *step)
{
	if (op->undone.len)
		return;
	op->intent.job_done |= op->step && step[-1].follow;
	if (!step->follow || step->started_on)
		return;
	step->option = arena_printf(op->arena, "%s_%s", op->intent.id, step->option);
	op->intent.job = op->intent.step;
	op->intent.token = step->option;
	op->intent.job_done = false;
}

/* After a power failure nobody wants a shutdown finished, so one with a deadline only closes. */
void
flowintent_step(struct operation *op)
{
	struct operation_step *step = &op->steps.at[op->step];

	if (op->status->model->cluster.platform == PLATFORM_HYPERV) {
		op->intent.open = false;
		op->front.intent = shutdown_line(op);
		return;
	}
	if (op->request.abandons || (!op->front.intent && !is_recorded(op)))
		return;
	if (!op->front.intent)
		record_begin(op);
	op->intent.open = !op->deadline_ms;
	op->intent.step = step_name(op, step);
	if (!strcmp(step->id, "operate/stop"))
		op->intent.stopped = !operation_vm_stays_off(op);
	job_record(op, step);
	const char *own = intent_line(op->arena, &op->intent, op->status);

	op->front.intent = lines_join(op, own, shutdown_line(op));
}

/* The owner has now decided whether the VM runs. If an unfinished command had only that left to do,
 * it is finished. Otherwise its repeat must not start a VM that was stopped. */
static const char *
overruled_line(struct operation *op, const struct status_vm *v)
{
	const struct intent *i = status_intent(op->status, v->id);

	if (!i || !i->open || i->attended || i->creates || !strcmp(i->step, "apply"))
		return NULL;
	struct intent amended = *i;

	amended.open = !intent_has_replaced_disks(i);
	amended.stopped = false;
	amended.run = op->intent.run;
	amended.since = i->serial;
	if (amended.open && (strcmp(op->type->name, "stop") != 0 || !i->stopped))
		return NULL;
	operation_done(op, amended.open ? _("The unfinished 'bascule %s' will leave the VM off.")
					: _("This finishes 'bascule %s'."), i->command);
	if (!amended.open) {
		amended.owner = op->intent.owner;
		amended.command = op->intent.command;
	}
	return intent_line(op->arena, &amended, op->status);
}

static bool
overruled_close(struct operation *op)
{
	const struct status_vm *v;

	if (op->code || op->request.abandons || !word_in("start stop", op->type->name))
		return false;
	op->intent.open = false;
	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v))
			op->front.intent = lines_join(op, op->front.intent, overruled_line(op, v));
	return op->front.intent;
}

bool
flowintent_close(struct operation *op)
{
	if (op->request.dry || !op->intent.open)
		return false;
	if (!op->front.intent && !is_recorded(op))
		return overruled_close(op);
	/* A command that was refused its first step closes no record but its own. */
	if (op->code && !op->acted)
		op->intent.since = 0;
	op->intent.open = false;
	op->front.intent = intent_line(op->arena, &op->intent, op->status);
	return true;
}
