/* A job that was refused a CIB write has reported the VMs that the write would stop. Each is asked
 * for by name, and the job runs again with those names. */
#include "engine/run/gate.h"

#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/names.h"
#include "engine/plan/label.h"
#include "engine/plan/marker-args.h"
#include "engine/run/confirm.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"
#include "engine/run/question.h"

enum { STOPS_MAX = 1024 };

/* The name in the cluster file. A VM that is not in the file goes by the id of its resource,
 * and a guest that is no resource by its name in libvirt. */
static const char *
stop_name(const struct run *r, const struct vm_stop *stop)
{
	static const char guest[] = "guest:";
	const struct vm *vm;
	char resource[PATH_SIZE];

	vec_each(vm, &r->plan->model->vms) {
		names_vm_resource(vm, resource);
		if (!strcmp(resource, stop->resource))
			return vm->name;
	}
	return stop->resource + (str_starts(stop->resource, guest) ? strlen(guest) : 0);
}

/* The id goes back into a list of words, in which "*" would allow everything. */
static bool
resource_is_valid(const char *id)
{
	for (const char *c = id; *c; c++)
		if ((unsigned char)*c <= ' ' || *c == '*')
			return false;
	return *id != '\0';
}

void
gate_refused(struct run *r, struct task *t, const struct marker *m)
{
	struct progress *p = run_progress(r, t);
	struct vm_stop stop = { 0 }, *known;

	if (!resource_is_valid(marker_arg(m, ARG_STOPS_VM)) || p->stops.n >= STOPS_MAX ||
	    !str_put(stop.resource, sizeof stop.resource, marker_arg(m, ARG_STOPS_VM)))
		return;
	vec_each(known, &p->stops)
		if (!strcmp(known->resource, stop.resource))
			return;
	str_put(stop.how, sizeof stop.how, marker_arg(m, ARG_STOPS_HOW));
	str_put(stop.node, sizeof stop.node, marker_arg(m, ARG_STOPS_NODE));
	vec_push(&p->stops, stop);
	p->job.refused = true;
}

static struct vm_stop *
stop_next(const struct run *r, const struct task *t)
{
	struct vm_stop *stop;

	vec_each(stop, &run_progress(r, t)->stops)
		if (!stop->named)
			return stop;
	return NULL;
}

static void
gate_declined(struct run *r, struct task *t)
{
	CLEAN_STR names = STR_INIT(WHY_MAX), options = STR_INIT(WHY_MAX);
	const struct vm_stop *stop;
	struct err e = { 0 };

	vec_each(stop, &run_progress(r, t)->stops) {
		CLEANUP(freep) char *option = xasprintf("--confirm=%s", stop_name(r, stop));

		str_addf(&names, "%s%s", names.len ? ", " : "", stop_name(r, stop));
		str_add(&options, options.len ? " " : "");
		str_quote_sh(&options, option);
	}
	err_set(&e, E_CANCELLED, _("not confirmed: it would stop or restart running VMs (%s)"),
		str_text(&names));
	if (r->asker.again)
		err_hint(&e, "%s", _(r->asker.again));
	else
		err_hint(&e, _("To confirm, run again and type the name of each VM, or use %s. "
			       "--yes is not enough."),
			 str_text(&options));
	task_fail(r, t, t->step->optional ? TASK_SKIPPED : TASK_DECLINED, &e);
}

static void
gate_answered(void *ctx, const char *answer)
{
	struct question *q = ctx;

	if (!question_is_stale(q) && !question_is_dropped(q, answer)) {
		if (answer) {
			stop_next(q->run, q->task)->named = true;
			question_return(q);
		} else {
			gate_declined(q->run, q->task);
		}
	}
	question_free(q);
}

static void
stop_describe(const struct vm_stop *stop, const char *name, struct str *out)
{
	if (!strcmp(stop->how, "restart"))
		str_addf(out, _("This change would restart the VM %s, which runs on %s."), name,
			 stop->node);
	else if (!strcmp(stop->how, "move"))
		str_addf(out, _("This change would stop the VM %s on %s and start it on another "
				"node, without live migration."),
			 name, stop->node);
	else
		str_addf(out, _("This change would stop the VM %s, which runs on %s, and the "
				"cluster would not start it again."),
			 name, stop->node);
	str_addf(out, "\n\n%s",
		 _("The change was tried on a copy of the cluster's configuration. If you decline, "
		   "the VM keeps running."));
}

bool
gate_obtain(struct run *r, struct task *t)
{
	const struct vm_stop *stop = stop_next(r, t);
	CLEAN_STR id = STR_INIT(1024), title = STR_INIT(2048), text = STR_INIT(4096);

	if (!stop)
		return true;
	str_addf(&id, "confirm:%s", t->key);
	task_call(t, &title);
	stop_describe(stop, stop_name(r, stop), &text);
	const struct ask ask = {
		.type = ASK_NAME,
		.class = ASK_DESTRUCTIVE,
		.id = str_text(&id),
		.title = str_text(&title),
		.text = str_text(&text),
		.expect = stop_name(r, stop),
	};
	confirm_claim_format(r, ask.expect);
	question_put_name(question_new(r, t), (struct object){ NAMED_VM, ask.expect }, &ask,
			  gate_answered);
	return false;
}

/* A name that may mean another object too is judged when the gate asks for it. An action has asked
 * for the names of its own objects. */
static bool
vm_is_named(const struct run *r, const struct task *t, const char *name)
{
	const struct object vm = { NAMED_VM, name };

	return t->action ? confirm_is_given(r, vm) : confirm_is_certain(r, vm);
}

void
gate_may_stop(const struct run *r, const struct task *t, struct str *out)
{
	const struct progress *p = run_progress(r, t);
	const struct vm_stop *stop;
	const struct obstacle *o;
	const struct vm *vm;
	char resource[PATH_SIZE];

	if (r->opts.mode == MODE_UNDO) {
		str_add(out, "*");
		return;
	}
	vec_each(vm, &r->plan->model->vms) {
		if (vm->state == PRESENT && !vm_is_named(r, t, vm->name) &&
		    !(vm == t->vm && p->consent == CONSENT_BY_NAME))
			continue;
		names_vm_resource(vm, resource);
		str_addf(out, "%s%s", out->len ? " " : "", resource);
	}
	vec_each(o, &r->obstacles)
		if (o->node == t->node && !strcmp(o->kind, "guest") && resource_is_valid(o->name) &&
		    vm_is_named(r, t, o->name))
			str_addf(out, "%sguest:%s", out->len ? " " : "", o->name);
	vec_each(stop, &p->stops)
		if (stop->named)
			str_addf(out, "%s%s", out->len ? " " : "", stop->resource);
}
