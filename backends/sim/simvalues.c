/* The values of the cluster file that each simulated task was applied with. A line
 * "applied KEY NAME VALUE" keeps one of them, and a check compares it with the file. */
#include <string.h>
#include "backends/sim/simcluster.h"
#include "backends/sim/simversions.h"
#include "engine/plan/delta.h"

enum { VALUE_MAX = 1024 * 1024, PLAIN_MAX = 300 };

/* ---- values ---- */

/* A table is kept as its hash, behind "#". False if the script of this platform does not get the
 * value. */
static bool
value_now(const struct sim *s, const struct task *t, const struct sim_compare *c, struct str *out)
{
	if (!task_compared_value(s->model, t, c, out))
		return false;
	if (out->len > PLAIN_MAX || strpbrk(str_text(out), "\t\n")) {
		uint64_t hash = hash64(str_text(out), out->len);

		str_clear(out);
		str_addf(out, "#%016llx", (unsigned long long)hash);
	}
	if (!out->len)
		str_addc(out, '-');
	return true;
}

const char *
simvalues_applied(const struct sim *s, const char *key, const char *name)
{
	CLEANUP(freep) char *kind = xasprintf("applied\t%s", key);

	return sim_world_get(&s->world, kind, name);
}

const char *
simvalues_vm_memory(const struct sim *s, const char *vm)
{
	CLEANUP(freep) char *key = xasprintf("vm/define(%s)", vm);
	const char *booted = sim_world_get(&s->world, "booted", vm);

	return booted ? booted : simvalues_applied(s, key, "vm.memory");
}

/* An action has made the change of this value possible. */
static bool
is_prepared(const struct sim *s, const struct sim_compare *c)
{
	return c->kind == SIM_UNSURE && sim_world_has(&s->world, "prepared", c->id);
}

static void
values_record(struct sim *s, const struct task *t, bool replace)
{
	CLEANUP(freep) char *kind = xasprintf("applied\t%s", t->key);
	const struct sim_compare *c;

	vec_each(c, &t->step->sim_compares) {
		CLEAN_STR now = STR_INIT(VALUE_MAX);

		if ((replace || !simvalues_applied(s, t->key, c->name)) && value_now(s, t, c, &now))
			sim_world_set(&s->world, kind, c->name, str_text(&now));
		if (replace && is_prepared(s, c))
			sim_world_put(&s->world, "prepared", c->id, false);
	}
}

static bool
vm_runs(const struct sim *s, const struct vm *vm)
{
	CLEANUP(freep) char *started = xasprintf("ha.started(%s)", vm->name);

	return sim_world_has(&s->world, "fact", started) &&
	       !sim_world_has(&s->world, "stopped", vm->name);
}

bool
simvalues_differ(struct sim *s, const struct task *t, const char *names)
{
	const struct sim_compare *c;

	vec_each(c, &t->step->sim_compares) {
		const char *was = simvalues_applied(s, t->key, c->name);
		CLEAN_STR now = STR_INIT(VALUE_MAX);

		if (word_in(names, c->id) && was && value_now(s, t, c, &now) &&
		    strcmp(was, str_text(&now)) != 0)
			return true;
	}
	return false;
}

bool
simvalues_need_vm_off(struct sim *s, const struct task *t)
{
	return s->model->cluster.platform == PLATFORM_HYPERV && vm_runs(s, t->vm) &&
	       simvalues_differ(s, t, "vm.tpm vm.secure_boot");
}

/* A running VM keeps the memory that it has booted with. */
static void
memory_keep(struct sim *s, const struct vm *vm)
{
	const char *bytes = simvalues_vm_memory(s, vm->name);

	if (bytes && !sim_world_get(&s->world, "booted", vm->name) && vm_runs(s, vm))
		sim_world_set(&s->world, "booted", vm->name, bytes);
}

void
simvalues_record(struct sim *s, const struct task *t)
{
	if (t->vm)
		simversions_record(s, t);
	if (t->vm && (task_gives(t, "vm.defined") || simvalues_differ(s, t, "vm.section")))
		memory_keep(s, t->vm);
	if (task_gives(t, "cluster.address"))
		simcluster_memory_keep(s);
	values_record(s, t, true);
}

/* ---- the check ---- */

static void
change_report(struct exec *e, const struct sim_compare *c, const char *was, const char *now)
{
	if (c->kind == SIM_UNSURE && !is_prepared(e->on->sim, c))
		exec_say(e, "@%s reason\tsim-unsure\t%s", e->req.nonce, c->id);
	else if (*was == '#' || *now == '#')
		exec_say(e, "@%s reason\tsim-differs\t%s", e->req.nonce, c->id);
	else
		exec_say(e, "@%s reason\tsim-changed\t%s\t%s\t%s", e->req.nonce, c->id, was, now);
}

/* Only the step that has created a LUN refuses a smaller size. NULL for the steps after it. */
static const char *
shrink_reason(const struct sim *s, const struct task *t)
{
	const struct target *target = t->lun ? model_target(s->model, t->lun->target) : NULL;

	if (!target || (target->kind != TARGET_LIO && target->kind != TARGET_WINDOWS))
		return "sim-shrunk";
	return task_gives(t, "target.lun") ? "shrink" : NULL;
}

/* The check's return code for the first value of this kind that has changed, or 0. */
static int
values_compare(struct exec *e, const struct task *t, enum sim_change kind)
{
	const struct sim_compare *c;

	vec_each(c, &t->step->sim_compares) {
		const char *was = simvalues_applied(e->on->sim, t->key, c->name);
		CLEAN_STR now = STR_INIT(VALUE_MAX);

		if (c->kind != kind || !was || !value_now(e->on->sim, t, c, &now) ||
		    !strcmp(was, str_text(&now)))
			continue;
		if (kind == SIM_GROWS && strtoull(now.s, NULL, 10) < strtoull(was, NULL, 10)) {
			const char *reason = shrink_reason(e->on->sim, t);

			if (!reason)
				continue;
			exec_say(e, "@%s reason\t%s\t%s\t%s\t%s", e->req.nonce, reason,
				 sim_object_name(t), was, now.s);
			return 1;
		}
		change_report(e, c, was, now.s);
		return kind == SIM_UNSURE && !is_prepared(e->on->sim, c) ? 5 : 7;
	}
	return 0;
}

/* Earlier releases kept no values. The next apply takes those of the file. */
static void
values_missing(struct exec *e, const struct task *t)
{
	struct sim *s = e->on->sim;

	if (task_gives(t, "cluster.address") && t->step->sim_compares.n &&
	    !simvalues_applied(s, t->key, "cluster.address"))
		exec_say(e, "@%s warn\tsim-unrecorded", e->req.nonce);
	if (e->req.applying)
		values_record(s, t, false);
}

int
simvalues_check(struct exec *e, const struct task *t)
{
	int code = 0;

	if (t->undo)
		return 0;
	values_missing(e, t);
	for (int kind = 0; kind < SIM__CHANGES && !code; kind++)
		code = values_compare(e, t, (enum sim_change)kind);
	return code;
}
