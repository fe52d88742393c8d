/* What an action would do to the cluster as it is now, and what it has done. These rules are the
 * same on both platforms; the scripts add only what their cluster's scheduler says. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/action/conflicts.h"
#include "engine/action/foldertask.h"
#include "engine/action/flowintent.h"
#include "engine/model/causes.h"
#include "engine/status/job.h"

enum { FORCED_VM };

int
operation_refuse(struct operation *op, const char *hint, const char *fmt, ...)
{
	char text[2 * ERR_WHAT_SIZE];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	err_set(&op->err, E_STEP, "%s", text);
	err_hint(&op->err, "%s", hint);
	return E_STEP;
}

int
operation_refuse_all(struct operation *op, const struct err *causes)
{
	if (causes->code)
		op->err = *causes;
	return causes->code;
}

int
operation_refuse_job(struct operation *op, const struct status_vm *v)
{
	CLEAN_STR job = STR_INIT(PATH_SIZE);

	status_job_add(&job, v);
	return operation_refuse(op, _("Wait until that has ended, then run the command again."),
				_("%s is busy on %s (%s)"), v->name, v->job.node, job.s);
}

const struct status_vm *
operation_vm(const struct operation *op)
{
	const struct vm *vm = model_vm(op->status->model, op->request.object);
	char id[PATH_SIZE];

	if (!vm)
		return status_vm_unlisted(op->status, op->request.object);
	action_vm_id(op->status->model, vm, id);
	return status_vm(op->status, id);
}

bool
operation_is_for(const struct operation *op, const struct status_vm *v)
{
	return op->type->object == OBJECT_VM && v->vm &&
	       request_has_object(&op->request, v->vm->name);
}

const struct status_node *
operation_node(const struct operation *op)
{
	return status_node(op->status, op->request.object);
}

struct operation_step *
operation_step_add(struct operation *op, const char *id)
{
	vec_push(&op->steps, (struct operation_step){ .id = id });
	return &op->steps.at[op->steps.n - 1];
}

const char *
operation_step_vm(const struct operation *op)
{
	const char *vm = op->step < op->steps.n ? op->steps.at[op->step].vm : NULL;

	return vm ? vm : op->request.object;
}

/* ---- effects and room ---- */

/* A node on which this migration would be refused is the last choice. */
static void
destinations_bar(struct operation *op, const struct status_vm *v)
{
	struct failover_vm *placed = failover_vm(&op->cluster, v->id);
	const struct status_trouble *t;

	vec_each(t, &op->status->troubles)
		if (admit_bars_node(t, v))
			placed->barred |= failover_bit(&op->cluster, t->node);
}

static void
cluster_reset(struct operation *op)
{
	const struct status *s = op->status;
	struct failover *f = &op->cluster;
	const struct status_node *n;
	const struct status_vm *v;

	failover_done(f);
	status_failover(s, f);
	vec_each(n, &s->nodes) {
		int host = failover_host(f, n->node->name);

		if (n->node->state != PRESENT)
			f->hosts[host].takes_vms = false;
		/* `apply` sets no limits in a cluster that is overcommitted already. */
		if (failover_overfilled(f, host) &&
		    strcmp(s->model->hypervisor.overcommit, "refuse"))
			f->memory_limits = false;
	}
	vec_each(v, &s->vms)
		destinations_bar(op, v);
}

void
operation_effect_add(struct operation *op, struct effect e)
{
	struct failover_vm *placed = failover_vm(&op->cluster, e.id);

	e.to_older = e.how == EFFECT_LIVE && status_is_older(op->status, e.to, e.from);
	vec_push(&op->effects, e);
	if (placed) {
		placed->host = failover_host(&op->cluster, e.to);
		placed->wanted = e.how != EFFECT_STOP;
	}
}

bool
operation_affects(const struct operation *op, const struct status_vm *v)
{
	const struct effect *e;

	vec_each(e, &op->effects)
		if (!strcmp(e->id, v->id))
			return true;
	return false;
}

const char *
operation_destination(const struct operation *op, const struct status_vm *v)
{
	int host = failover_destination(&op->cluster, failover_vm(&op->cluster, v->id));

	return host == FAILOVER_NOWHERE ? NULL : op->cluster.hosts[host].name;
}

/* The largest of the VMs that go to this effect's node. */
static const char *
largest_arrival(const struct operation *op, const struct effect *to)
{
	const char *name = to->name;
	const struct effect *e;
	uint64_t bytes = 0;

	vec_each(e, &op->effects) {
		const struct failover_vm *v = failover_vm(&op->cluster, e->id);

		if (v && v->memory_bytes > bytes && !strcmp(e->to, to->to)) {
			bytes = v->memory_bytes;
			name = e->name;
		}
	}
	return name;
}

static int
lack_refuse(const struct status_lack *l, const struct effect *e, struct err *err)
{
	if (l->unknown) {
		err_set(err, E_STEP, _("%s cannot read the definition of %s (%s)"), l->node,
			e->name, l->what);
		err_hint(err, _("Repair that first. 'bascule status' and 'bascule check' tell "
				"more."));
		return E_STEP;
	}
	err_set(err, E_STEP, _("%s cannot run on %s, which lacks %s"), e->name, e->to, l->what);
	if (strcasestr(l->what, ".iso"))
		err_hint(err, _("Copy the image to that node, or eject it and remove it from the "
				"VM's definition."));
	else
		err_hint(err, _("Add that to the node, or move the VM to another one."));
	return E_STEP;
}

int
operation_room(const struct operation *op, const struct effect *e, struct err *err)
{
	struct err all = { 0 }, one = { 0 };
	const struct status_lack *l;

	vec_each(l, &op->status->lacks)
		if (!strcmp(l->id, e->id) && !strcmp(l->node, e->to) && lack_refuse(l, e, &one))
			causes_add(&all, &one);
	if (failover_overfilled(&op->cluster, failover_host(&op->cluster, e->to))) {
		err_set(&one, E_STEP, _("%s does not have enough free memory for %s"), e->to,
			largest_arrival(op, e));
		err_hint(&one, _("Stop or move another VM first."));
		causes_add(&all, &one);
	}
	if (all.code && err)
		*err = all;
	return all.code;
}

/* ---- before ---- */

static struct admission
admission_of(const struct operation *op)
{
	return (struct admission){
		.status = op->status,
		.tolerates = &op->type->tolerates,
		.node = op->type->object == OBJECT_NODE ? op->request.object : NULL,
		.effects = op->effects.at,
		.neffects = op->effects.n,
	};
}

/* Before there are effects, an action on a VM touches that VM where it is. */
static int
object_admit(struct operation *op)
{
	struct admission a = admission_of(op);
	VEC(struct effect) in_place = { 0 };
	const struct status_vm *v;

	vec_each(v, &op->status->vms)
		if (operation_is_for(op, v) || (op->type->takes_unlisted && v == operation_vm(op)))
			vec_push(&in_place, effect_of(v, EFFECT_STOP, ""));
	a.effects = in_place.at;
	a.neffects = in_place.n;
	int code = admit(&a, &op->err);

	vec_free(&in_place);
	return code;
}

/* On Hyper-V these jobs are those of other software, and cannot be cancelled. */
static int
job_admit(struct operation *op, const struct effect *e)
{
	const struct status_vm *v = status_vm(op->status, e->id);

	if (op->status->model->cluster.platform != PLATFORM_HYPERV || op->deadline_ms || !v ||
	    !status_job_is(v, "backup export merge checkpoint"))
		return 0;
	return operation_refuse_job(op, v);
}

static int
effects_admit(struct operation *op)
{
	const struct admission a = admission_of(op);
	struct err causes = { 0 };
	const struct effect *e;

	admit(&a, &causes);
	if (conflicts_admit(op))
		causes_add(&causes, &op->err);
	if (foldertasks_admit(op))
		causes_add(&causes, &op->err);
	vec_each(e, &op->effects) {
		if (job_admit(op, e))
			causes_add(&causes, &op->err);
		if (operation_room(op, e, &op->err))
			causes_add(&causes, &op->err);
	}
	return operation_refuse_all(op, &causes);
}

int
operation_propose(struct operation *op)
{
	op->effects.n = op->steps.n = 0;
	*op->also_typed = '\0';
	op->unstartable = NULL;
	str_clear(&op->title);
	str_clear(&op->notes);
	str_clear(&op->rows);
	if (object_admit(op))
		return E_STEP;
	cluster_reset(op);
	return flowintent_propose(op) ? E_STEP : effects_admit(op);
}

int
operation_admit(struct operation *op)
{
	size_t n = op->effects.n;

	if (object_admit(op))
		return E_STEP;
	cluster_reset(op);
	op->effects.n = 0;
	for (size_t i = 0; i < n; i++)
		operation_effect_add(op, op->effects.at[i]);
	return effects_admit(op);
}

int
operation_propose_rest(struct operation *op)
{
	VEC(struct effect) earlier = { 0 };
	const struct effect *e;

	vec_each(e, &op->effects)
		vec_push(&earlier, *e);
	int code = operation_propose(op);

	vec_each(e, &earlier) {
		const struct status_vm *v = status_vm(op->status, e->id);

		if (v && !operation_affects(op, v))
			operation_effect_add(op, *e);
	}
	vec_free(&earlier);
	return code;
}

/* The cluster's answer replaces the proposal, except for the guests that it does not know. */
int
operation_revise(struct operation *op, const struct step_row *rows, size_t n)
{
	size_t proposed = op->effects.n;
	struct effect e;

	cluster_reset(op);
	op->effects.n = 0;
	for (size_t i = 0; i < proposed; i++)
		if (op->effects.at[i].outside)
			operation_effect_add(op, op->effects.at[i]);
	for (size_t i = 0; i < n; i++)
		if (effect_read(&e, op->status, &rows[i]))
			operation_effect_add(op, e);
	if (effects_admit(op))
		return E_STEP;
	return op->type->judge ? op->type->judge(op) : 0;
}

/* The job of a stopped VM ends when its node unmounts the LUNs. */
static bool
cancels_job(const struct operation *op, const struct status_vm *v)
{
	const struct effect *e;

	vec_each(e, &op->effects)
		if (!strcmp(e->id, v->id))
			return true;
	return !strcmp(op->type->name, "shutdown") ||
	       (!strcmp(op->type->name, "drain") && !strcmp(op->request.object, v->job.node));
}

void
operation_whatif_add(struct str *out, const struct operation *op)
{
	const struct admission a = admission_of(op);
	const struct status_vm *v;

	admit_notes_add(out, &a);
	effects_preview_add(out, op->effects.at, op->effects.n, op->status);
	vec_each(v, &op->status->vms)
		if (v->job.kind && cancels_job(op, v))
			status_job_cancel_add(out, v);
	str_add(out, str_text(&op->notes));
	if (!op->effects.n && !op->notes.len)
		str_addf(out, "%s\n", _("No VM is affected."));
}

/* ---- after ---- */

static void
forced_note(struct operation *op, const char *id)
{
	const char *name = id;
	struct effect *e;

	vec_each(e, &op->effects) {
		if (!effect_has_id(e, op->status, id))
			continue;
		if (e->forced)
			return;
		e->forced = true;
		name = e->name;
	}
	operation_done(op, _("%s did not shut down in time, and was POWERED OFF."), name);
}

void
operation_forced_read(struct operation *op, const struct step_row *rows, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!strcmp(rows[i].kind, "forced"))
			forced_note(op, rows[i].field[FORCED_VM]);
}

void
operation_verify(struct operation *op)
{
	struct effect *e;

	if (op->type->verify)
		op->type->verify(op);
	vec_each(e, &op->effects) {
		const struct status_vm *v = status_vm(op->status, e->id);
		bool failed = effect_has_failed(e, op->status);

		if (failed && e->how == EFFECT_STOP)
			operation_undone(op, _("%s has not stopped on %s. Its state is: %s."),
					 e->name, e->from, status_vm_word(v));
		else if (failed)
			operation_undone(op, _("%s should be running now, but its state is: %s."),
					 e->name, status_vm_word(v));
		else if (v && e->how == EFFECT_LIVE && v->state == GUEST_RUNNING &&
			 !strcmp(v->node, e->from))
			operation_undone(op, _("%s still runs on %s."), e->name, e->from);
		else if (v && v->state == GUEST_RUNNING)
			str_put(e->to, sizeof e->to, v->node);
	}
}

void
operation_effects_add(struct str *out, const struct operation *op)
{
	const struct admission a = admission_of(op);
	const struct effect *e;

	if (op->needless) {
		admit_notes_add(out, &a);
		str_addf(out, "%s\n", _("Nothing to do: the cluster is in that state already."));
	}
	effects_summary_add(out, op->effects.at, op->effects.n);
	vec_each(e, &op->effects)
		effect_outcome_add(out, e, op->status);
	str_add(out, str_text(&op->done));
}

void
operation_conclusion_add(struct str *out, const struct operation *op)
{
	if (op->type->result_add) {
		op->type->result_add(out, op);
		str_addc(out, '\n');
	}
}

void
operation_result_add(struct str *out, const struct operation *op)
{
	operation_effects_add(out, op);
	operation_conclusion_add(out, op);
}

void
operation_names_hint(struct operation *op)
{
	CLEAN_STR options = STR_INIT(sizeof op->err.hint);
	const struct effect *e;
	size_t n = 0;

	vec_each(e, &op->effects) {
		if (!effect_needs_name(e))
			continue;
		CLEANUP(freep) char *option = xasprintf("--confirm=%s", e->name);

		shell_word_add(&options, option);
		n++;
	}
	if (n > 1 && !op->type->typed)
		err_hint(&op->err, _("Each of these VMs needs its name: %s"), options.s + 1);
}

const char *
operation_button(const struct operation *op)
{
	return op->type->button ? op->type->button : op->request.type->button;
}
