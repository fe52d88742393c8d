/* The work between two cluster files: see delta.h. */
#include "engine/plan/delta.h"

#include <string.h>
#include "engine/plan/commands.h"
#include "engine/plan/param.h"

enum { VALUE_MAX = 1024 * 1024, KEY_MAX = 1024 };

/* ---- values ---- */

/* A row ends with its object's state, or begins with the name of its node. */
static bool
row_is_leaving(const struct model *m, const char *row)
{
	CLEANUP(freep) char *name = xstrndup(row, strcspn(row, "\t"));
	const struct node *n = model_node(m, name);

	return str_ends(row, "\tleaving") || str_ends(row, "\terased") ||
	       (n && n->state != PRESENT);
}

/* Replaces a table by the cells of one column, without the objects that are being removed. */
static void
column_keep(const struct model *m, struct str *table, int column)
{
	CLEANUP(freep) char *copy = xstrdup(str_text(table));

	str_clear(table);
	for (char *rest = copy, *row; (row = strsep(&rest, "\n")) && *row;) {
		if (row_is_leaving(m, row))
			continue;
		for (int i = 0; i < column; i++)
			strsep(&row, "\t");
		const char *cell = strsep(&row, "\t");

		if (cell && strcmp(cell, "-") != 0)
			str_addf(table, "%s\n", cell);
	}
}

static bool
value_add(const struct model *m, const struct task *t, const char *id, struct str *out)
{
	return !param_text(m, t->node, t->lun, t->target, t->vm, id, out, NULL);
}

bool
task_compared_value(const struct model *m, const struct task *t, const struct sim_compare *c,
		    struct str *out)
{
	const struct use *u;
	bool used = false;

	vec_each(u, &t->step->uses)
		used |= !strcmp(u->id, c->id);
	if (!used || !value_add(m, t, c->id, out))
		return false;
	if (c->by_column)
		column_keep(m, out, c->column);
	return true;
}

/* ---- a task that both plans have ---- */

struct pair {
	const struct plan *old, *now;
	const struct task *was, *is;
};

static bool
value_differs(const struct pair *p, const char *id)
{
	CLEAN_STR was = STR_INIT(VALUE_MAX), is = STR_INIT(VALUE_MAX);

	value_add(p->old->model, p->was, id, &was);
	value_add(p->now->model, p->is, id, &is);
	return strcmp(str_text(&was), str_text(&is)) != 0;
}

/* Command texts tell an edit from a first build by these reasons. */
static const char *
reason_of(const struct step *s, enum sim_change kind)
{
	if (kind == SIM_GROWS)
		return step_says(s, "to-grow") ? "to-grow" : "smaller";
	if (step_says(s, "hosts"))
		return "hosts";
	return step_says(s, "forwarder") ? "forwarder" : "differs";
}

static struct delta
compared_delta(const struct pair *p, const struct sim_compare *c)
{
	CLEAN_STR was = STR_INIT(VALUE_MAX), is = STR_INIT(VALUE_MAX);
	struct delta d = { DELTA_WORK, reason_of(p->is->step, c->kind), c->id };

	if (!task_compared_value(p->old->model, p->was, c, &was) ||
	    !task_compared_value(p->now->model, p->is, c, &is) ||
	    !strcmp(str_text(&was), str_text(&is)))
		return (struct delta){ .kind = DELTA_SAME };
	if (c->kind == SIM_UNSURE)
		d.kind = DELTA_DOUBTFUL;
	if (c->kind == SIM_GROWS &&
	    strtoull(str_text(&is), NULL, 10) < strtoull(str_text(&was), NULL, 10))
		d.kind = DELTA_SHRINKS;
	return d;
}

/* The size of an image is unknown, so a disk that gets its first size may grow. */
static bool
disks_grow(const struct vm *old, const struct vm *now)
{
	for (size_t i = 0; i < now->disks.n; i++)
		for (size_t k = 0; k < old->disks.n; k++) {
			uint64_t was, is;

			if (!strcmp(now->disks.at[i].name, old->disks.at[k].name) &&
			    size_parse(old->disks.at[k].text, &was) &&
			    size_parse(now->disks.at[i].text, &is) && is > was)
				return true;
		}
	return now->disk > old->disk;
}

/* These steps compare the file with the disks themselves. NULL if they have no work. */
static const char *
disks_reason(const struct pair *p)
{
	const struct task *t = p->is;
	bool moves = strcmp(p->was->vm->lun, t->vm->lun) != 0;

	if (moves && task_gives(t, "vm.placed"))
		return "to-move";
	if (moves && task_gives(t, "ha.moved"))
		return "to-release";
	return task_gives(t, "vm.sized") && disks_grow(p->was->vm, t->vm) ? "to-grow" : NULL;
}

static bool
commands_differ(const struct pair *p)
{
	CLEAN_COMMANDS was = { 0 }, is = { 0 };

	commands_of_task(p->old, p->was, NULL, NULL, &was);
	commands_of_task(p->now, p->is, NULL, NULL, &is);
	return !commands_equal(&was, &is);
}

static struct delta
pair_delta(const struct pair *p)
{
	const struct step *s = p->is->step;
	const char *reason = p->is->vm ? disks_reason(p) : NULL;
	struct delta worst = { .kind = DELTA_SAME };
	const struct sim_compare *c;

	if (reason)
		return (struct delta){ DELTA_WORK, reason, NULL };
	vec_each(c, &s->sim_compares) {
		struct delta d = compared_delta(p, c);

		worst = d.kind > worst.kind ? d : worst;
	}
	if (worst.kind)
		return worst;
	if (s->sim_setting && value_differs(p, s->sim_setting))
		return (struct delta){ DELTA_WORK, "differs", s->sim_setting };
	if (s->kind == KIND_STATE && s->risk != RISK_READ_ONLY && s->risk != RISK_DESTRUCTIVE &&
	    commands_differ(p))
		worst.kind = DELTA_RECHECKED;
	return worst;
}

/* ---- a task that is new ---- */

/* An earlier step does its work on a new object, and a machine of this release needs no upgrade.
 * Whether one restart serves two steps is certain only in the simulation. */
static bool
task_is_done_along(const struct task *t, const struct plan *whole)
{
	const char *objects = strchr(t->key, '(');
	CLEAN_STR key = STR_INIT(KEY_MAX);

	if (!t->step->sim_with)
		return task_gives(t, "upgraded");
	str_addf(&key, "%s%s", t->step->sim_with, objects ? objects : "");
	const struct task *with = plan_task(whole, str_text(&key));

	return with && with->step->chapter->number <= t->step->chapter->number &&
	       (whole->simulated || !t->step->reboots);
}

/* Its object was removed from the cluster, but what this step has made was left in place. */
static bool
task_was_left(const struct task *t, const struct model *old)
{
	const struct step *s = t->step;
	const struct vm *vm = t->vm ? model_vm(old, t->vm->name) : NULL;
	const struct lun *lun = t->lun && !t->vm ? model_lun(old, t->lun->name) : NULL;

	return ((vm && vm->state == LEAVING) || (lun && lun->state == LEAVING)) &&
	       (s->data || s->undo_risk == RISK_DESTRUCTIVE);
}

/* Such a target has its initiators, to which a new LUN is mapped at once. */
static bool
target_serves(const struct plan *p, const char *name)
{
	struct task *const *t;

	vec_each(t, &p->tasks)
		if (!(*t)->undo && task_gives(*t, "target.lun") && !strcmp((*t)->lun->target, name))
			return true;
	return false;
}

struct delta
task_delta(const struct task *t, const struct plan *whole, const struct plan *old)
{
	const struct task *was = old ? plan_task(old, t->key) : NULL;
	bool holds = was ? !was->undo : old && task_was_left(t, old->model);

	if (t->undo)
		return (struct delta){ .kind = holds ? DELTA_WORK : DELTA_SAME };
	if (holds && was)
		return pair_delta(&(struct pair){ old, whole, was, t });
	if (!holds && old && task_gives(t, "target.lun") && target_serves(old, t->lun->target))
		return (struct delta){ DELTA_WORK, "added", NULL };
	return (struct delta){ .kind = holds || task_is_done_along(t, whole) ? DELTA_SAME
									      : DELTA_WORK };
}
