/* Builds the plan: expands steps into tasks, ties them by facts, keeps what was selected,
 * and walks the result once, symbolically, so that a missing prerequisite is found offline. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "engine/plan/param.h"
#include "engine/plan/planpriv.h"

const char *const task_state_words[] = {
	[TASK_PENDING] = N_("not checked"), [TASK_CHECKING] = N_("checking"),
	[TASK_TODO] = N_("to do"),          [TASK_WAITING] = N_("queued"),
	[TASK_ASKING] = N_("asking"),       [TASK_APPLYING] = N_("changing"),
	[TASK_REBOOTING] = N_("rebooting"), [TASK_VERIFYING] = N_("verifying"),
	[TASK_OK] = N_("ok"),               [TASK_CHANGED] = N_("changed"),
	[TASK_UNDONE] = N_("undone"),       [TASK_FAILED] = N_("FAILED"),
	[TASK_UNKNOWN] = N_("unknown"),     [TASK_SKIPPED] = N_("skipped"),
	[TASK_BLOCKED] = N_("waiting"),     [TASK_STOPPED] = N_("not run"),
	[TASK_DECLINED] = N_("declined"),
};

const char *const task_state_ids[] = {
	[TASK_PENDING] = "pending",     [TASK_CHECKING] = "checking", [TASK_TODO] = "todo",
	[TASK_WAITING] = "waiting",     [TASK_ASKING] = "asking",     [TASK_APPLYING] = "applying",
	[TASK_REBOOTING] = "rebooting", [TASK_VERIFYING] = "verifying", [TASK_OK] = "ok",
	[TASK_CHANGED] = "changed",     [TASK_UNDONE] = "undone",     [TASK_FAILED] = "failed",
	[TASK_UNKNOWN] = "unknown",     [TASK_SKIPPED] = "skipped",   [TASK_BLOCKED] = "blocked",
	[TASK_STOPPED] = "stopped",     [TASK_DECLINED] = "declined",
};

/* ---- from steps to tasks ---- */

struct object {
	const struct lun *lun;
	const struct target *target;
	const struct vm *vm;
	const struct action_args *action; /* NULL = that of the selection */
};

static const char *
object_name(const struct object *o)
{
	return o->vm ? o->vm->name : o->lun ? o->lun->name : o->target ? o->target->name : NULL;
}

static bool
object_is_leaving(const struct object *o)
{
	return (o->lun && o->lun->state != PRESENT) || (o->vm && o->vm->state != PRESENT) ||
	       (o->target && o->target->state != PRESENT);
}

/* Data of what leaves stay where they are, unless it is to be erased or `teardown` itself was asked for. */
static bool
data_stay(const struct builder *b, const struct step *s, const struct object *o)
{
	if (b->sel->undo || !(s->data || s->undo_risk == RISK_DESTRUCTIVE))
		return false;
	return o->vm ? o->vm->state != ERASED : !o->lun || o->lun->state != ERASED;
}

static bool
step_applies(const struct builder *b, const struct step *s, const struct node *node,
	     const struct object *o)
{
	const struct condition *c;

	vec_each(c, &s->when) {
		CLEAN_STR text = STR_INIT(4096);

		if (param_text(b->plan->model, node, o->lun, o->target, o->vm, c->field, &text, NULL))
			return c->negated;
		if (!strcmp(str_text(&text), c->value) == c->negated)
			return false;
	}
	return true;
}

static char *
task_key(struct builder *b, const struct step *s, const struct node *node, const struct object *o)
{
	const char *object = object_name(o);
	bool per_node = node && (s->on == ON_HYPERVISOR || s->on == ON_ALL ||
				 (!object && (s->on == ON_DC || s->on == ON_STORAGE)));
	struct arena *a = b->plan->arena;

	if (per_node && object)
		return arena_printf(a, "%s(%s,%s)", s->id, node->name, object);
	if (per_node || object)
		return arena_printf(a, "%s(%s)", s->id, object ? object : node->name);
	return arena_strdup(a, s->id);
}

static bool
node_is_away(const struct builder *b, const struct node *n)
{
	return b->sel->action && b->sel->action->away && word_in(b->sel->action->away, n->name);
}

static bool
task_restarts_on(struct builder *b, const struct task *t, const struct node *n)
{
	return t->action && t->action->moves &&
	       strstr(t->action->moves,
		      arena_printf(b->plan->arena, "\trestart\t%s\t%s\n", n->name, n->name));
}

/* A guest that is restarted in place must not stay off because another node has died with the job.
 * So its own node comes first. */
static void
task_candidates(struct builder *b, struct task *t)
{
	struct node *n;

	for (int own = 1; own >= 0; own--)
		vec_each(n, &b->plan->model->nodes)
			if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT &&
			    !node_is_away(b, n) && !absence_has(&b->sel->absence, n->name) &&
			    task_restarts_on(b, t, n) == own)
				vec_push(&t->candidates, n);
}

static void
plan_add(struct builder *b, const struct step *s, const struct node *node, const struct object *o)
{
	struct task *t;
	bool leaving = object_is_leaving(o) || (node && node->state == LEAVING);

	if (!step_applies(b, s, node, o))
		return;
	t = arena_alloc(b->plan->arena, sizeof *t);
	t->step = s;
	t->node = node;
	t->lun = o->lun;
	t->target = o->target;
	t->vm = o->vm;
	t->action = o->action ? o->action : b->sel->action;
	t->undo = s->kind != KIND_ACTION && (leaving || b->sel->undo);
	/* Even a removal has to know whose machine this is. */
	t->precaution = t->undo && task_gives(t, "reach");
	t->undo &= !t->precaution;
	t->pass = t->undo && (!(s->verbs & (1u << VERB_UNDO)) || data_stay(b, s, o));
	t->key = task_key(b, s, node, o);
	if (s->on == ON_ANY || s->on == ON_OWNER)
		task_candidates(b, t);
	t->index = b->plan->tasks.n;
	vec_push(&b->plan->tasks, t);
}

/* The roles whose nodes carry the step; 0 = none by role. */
static unsigned
step_roles(const struct step *s)
{
	static const unsigned roles[] = {
		[ON_DC] = ROLE_DC,
		[ON_STORAGE] = ROLE_STORAGE,
		[ON_HYPERVISOR] = ROLE_HYPERVISOR,
		[ON_ALL] = ROLE_DC | ROLE_STORAGE | ROLE_HYPERVISOR,
		[ON_FIRST] = ROLE_HYPERVISOR,
		[ON_ANY] = ROLE_HYPERVISOR,
		[ON_OWNER] = ROLE_HYPERVISOR,
		[ON_CONSOLE] = 0,
	};

	return roles[s->on];
}

static bool
step_is_everywhere(const struct step *s)
{
	return s->on == ON_HYPERVISOR || s->on == ON_ALL || s->on == ON_DC || s->on == ON_STORAGE;
}

/* An action is for the VM and the node that its arguments name. */
static bool
action_skips(const struct builder *b, const struct step *s, const struct node *n,
	     const struct object *o)
{
	const struct action_args *a = b->sel->action;

	return a && (node_is_away(b, n) || (a->vm && o->vm && strcmp(a->vm, o->vm->name)) ||
		     (a->node && step_is_everywhere(s) && strcmp(a->node, n->name)));
}

static void
plan_add_nodes(struct builder *b, const struct step *s, const struct object *o)
{
	const struct model *m = b->plan->model;
	struct node *n;

	if (s->on == ON_CONSOLE) {
		plan_add(b, s, NULL, o);
		return;
	}
	if (s->on == ON_STORAGE && o->target) {
		n = model_node(m, o->target->node);
		if (n)
			plan_add(b, s, n, o);
		return;
	}
	vec_each(n, &m->nodes) {
		if (!(n->roles & step_roles(s)) || action_skips(b, s, n, o))
			continue;
		if (!step_is_everywhere(s) &&
		    (n->state == LEAVING || absence_has(&b->sel->absence, n->name)))
			continue;
		plan_add(b, s, n, o);
		if (!step_is_everywhere(s))
			return;
	}
}

/* Several VMs share one task if the step can handle them together. */
static void
plan_add_vms(struct builder *b, const struct step *s)
{
	const struct model *m = b->plan->model;
	const struct action_args *a = b->sel->action;
	bool several = a && a->vms && !a->vm;
	const struct use *u;
	const struct vm *v;

	vec_each(u, &s->uses)
		if (several && !strcmp(u->id, "action.vms")) {
			plan_add_nodes(b, s, &(struct object){ 0 });
			return;
		}
	vec_each(v, &m->vms) {
		struct object o = { .vm = v, .lun = model_lun(m, v->lun) };

		o.action = several ? action_args_of_vm(b->plan->arena, a, v->name) : NULL;
		if (!several || o.action)
			plan_add_nodes(b, s, &o);
	}
}

static void
plan_expand(struct builder *b, const struct step *s)
{
	const struct model *m = b->plan->model;
	struct object o = { 0 };
	struct lun *l;
	struct target *t;

	switch (s->per) {
	case FOR_NONE:
		plan_add_nodes(b, s, &o);
		break;
	case FOR_LUN:
		vec_each(l, &m->luns) {
			o = (struct object){ .lun = l, .target = model_target(m, l->target) };
			plan_add_nodes(b, s, &o);
		}
		break;
	case FOR_TARGET:
		vec_each(t, &m->targets) {
			o = (struct object){ .target = t };
			plan_add_nodes(b, s, &o);
		}
		break;
	case FOR_VM:
		plan_add_vms(b, s);
		break;
	}
}

/* ---- parameters ---- */

static bool
value_is_given(const struct catalog *c, const char *name)
{
	struct step **s;
	const struct sim_value *v;

	vec_each(s, &c->steps)
		vec_each(v, &(*s)->sim_values)
			if (!strcmp(v->name, name))
				return true;
	return false;
}

/* Every parameter of a step is a setting, something computed, or a value that a step proves. */
static void
plan_check_uses(struct builder *b, const struct task *t)
{
	const char *with = t->step->sim_with;
	const struct use *u;

	if (with && !catalog_step(b->plan->catalog, with))
		notes_add(&b->notes, 0, _("Correct 'with' in the [sim] section of its step.ini."),
			  _("step %s has 'with = %s', but there is no such step"),
			  t->step->id, with);
	vec_each(u, &t->step->uses) {
		CLEAN_STR text = STR_INIT(1024 * 1024);

		if (str_starts(u->id, "task.") || str_starts(u->id, "run.") ||
		    (t->step->kind == KIND_ACTION && str_starts(u->id, "action.")) ||
		    (t->step->kind == KIND_DRILL && str_starts(u->id, "drill.")))
			continue;
		if (param_text(b->plan->model, t->node, t->lun, t->target, t->vm, u->id, &text, NULL) !=
		    -ENOENT)
			continue;
		if (!value_is_given(b->plan->catalog, u->id))
			notes_add(
				&b->notes, 0,
				_("Correct 'uses' in its step.ini, or declare the value in the [sim] section of the step that reports it."),
				_("step %s uses '%s', which is neither a setting nor a value of a step"),
				t->step->id, u->id);
	}
}

static void
plan_check_steps(struct builder *b)
{
	const struct step *last = NULL;
	struct task **t;

	vec_each(t, &b->plan->tasks) {
		if ((*t)->step != last)
			plan_check_uses(b, *t);
		last = (*t)->step;
	}
}

static void
plan_check_selection(struct builder *b)
{
	const struct catalog *c = b->plan->catalog;

	if (b->sel->through && !catalog_chapter(c, b->sel->through))
		notes_add(&b->notes, 0, _("'bascule plan' lists the chapters."),
			  _("unknown chapter '%s'"), b->sel->through);
	for (const char *const *o = b->sel->only; o && *o; o++) {
		CLEAN_STR id = STR_INIT(1024);

		str_addn(&id, *o, strcspn(*o, "("));
		if (!catalog_chapter(c, *o) && !catalog_step(c, str_text(&id)))
			notes_add(&b->notes, 0, _("'bascule plan' lists chapters and steps."),
				  _("unknown step or chapter '%s'"), *o);
		else if (b->plan->model->cluster.adopted && catalog_step(c, *o) && !catalog_step(c, *o)->adopted)
			notes_add(&b->notes, 0, _("'bascule plan' lists chapters and steps."),
				  _("%s does not apply to an adopted cluster"), *o);
	}
	for (const char *const *n = b->sel->nodes; n && *n; n++)
		if (!model_node(b->plan->model, *n))
			notes_add(&b->notes, 0, _("Use a node name from the cluster file."),
				  _("the cluster file has no node '%s'"), *n);
}

static bool
step_is_planned(const struct model *m, const struct selection *sel, const struct step *s)
{
	if ((s->kind == KIND_ACTION) != (sel->action != NULL))
		return false;
	return (sel->simulated || !s->sim_only) &&
	       s->adopted != (m->cluster.adopted ? ADOPTED_NO : ADOPTED_ONLY);
}

static int
key_order(const void *key, const void *task)
{
	return strcmp(key, (*(struct task *const *)task)->key);
}

static int
task_key_order(const void *left, const void *right)
{
	return key_order((*(struct task *const *)left)->key, right);
}

static void
plan_index_keys(struct plan *p)
{
	p->by_key = arena_alloc(p->arena, (p->tasks.n + 1) * sizeof *p->by_key);
	for (size_t i = 0; i < p->tasks.n; i++)
		p->by_key[i] = p->tasks.at[i];
	qsort(p->by_key, p->tasks.n, sizeof *p->by_key, task_key_order);
}

struct plan *
plan_build(const struct model *m, const struct catalog *c, const struct selection *sel,
	   note_fn note, void *ctx)
{
	struct builder b = { .sel = sel, .notes = { .fn = note, .ctx = ctx, .code = E_STEP } };
	struct step **s;
	struct task **t;

	b.plan = xcalloc(1, sizeof *b.plan);
	b.plan->arena = arena_new();
	b.plan->model = m;
	b.plan->simulated = sel->simulated;
	b.plan->absence = sel->absence;
	b.plan->catalog = c;
	b.plan->partial = sel->only || sel->nodes || sel->through || sel->vm;
	b.plan->one_step = sel->only && sel->only[0] && !sel->only[1] && strchr(sel->only[0], '/');
	plan_check_selection(&b);
	vec_each(s, &c->steps)
		if (step_is_planned(m, sel, *s))
			plan_expand(&b, *s);
	plan_index_facts(&b);
	vec_each(t, &b.plan->tasks)
		plan_tie_task(&b, *t);
	plan_check_steps(&b);
	plan_drop_passing(b.plan);
	plan_select(&b);
	plan_turn_undos(b.plan);
	if (!sel->undo)
		plan_leave_first(b.plan);
	if (sel->proofs_later)
		plan_delay_proofs(b.plan);
	plan_sort(&b);
	plan_mark_whole(&b);
	plan_index_keys(b.plan);
	vec_free(&b.given);
	givers_free(&b);
	return b.notes.n ? plan_free(b.plan) : b.plan;
}

struct plan *
plan_free(struct plan *p)
{
	struct task **t;

	if (!p)
		return NULL;
	vec_each(t, &p->tasks) {
		vec_free(&(*t)->after);
		vec_free(&(*t)->guards);
		vec_free(&(*t)->leavers);
		vec_free(&(*t)->gives);
		vec_free(&(*t)->candidates);
		free((*t)->reason);
	}
	vec_free(&p->tasks);
	vec_free(&p->order);
	vec_free(&p->whole);
	arena_free(p->arena);
	free(p);
	return NULL;
}

int
plan_may_change(const struct plan *p, struct err *err)
{
	struct task **t;

	if (!p->model->cluster.adopted)
		return 0;
	vec_each(t, &p->tasks)
		if ((*t)->undo) {
			err_set(err, E_INPUT,
				_("bascule does not remove anything from an adopted cluster"));
			err_hint(err, _("Use the tool that built it, then adopt it again."));
			return E_INPUT;
		}
	if (p->one_step)
		return 0;
	err_set(err, E_INPUT, _("an adopted cluster is changed one step at a time"));
	err_hint(err,
		 _("Run a check, then choose a step: use --only=STEP, or select it in the wizard."));
	return E_INPUT;
}

struct task *
plan_task(const struct plan *p, const char *key)
{
	struct task **t = bsearch(key, p->by_key, p->tasks.n, sizeof *p->by_key, key_order);

	return t ? *t : NULL;
}

bool
task_restarts(const struct task *t)
{
	return t->step->reboots && !(t->undo && t->step->kind == KIND_PROOF);
}

bool
task_validates(const struct plan *p, const struct task *t)
{
	const struct step *s = t->step;

	if (t->undo || !s->category || s->risk != RISK_READ_ONLY || s->run == RUN_MANUAL)
		return false;
	const struct chapter *last = catalog_chapter(p->catalog, "validation");

	return last && s->chapter->number <= last->number;
}

bool
task_floats(const struct task *t)
{
	return t->step->on == ON_ANY || t->step->on == ON_OWNER;
}

bool
task_may_run_on(const struct task *t, const struct node *node)
{
	if (!task_floats(t))
		return t->node == node;
	for (size_t i = 0; i < t->candidates.n; i++)
		if (t->candidates.at[i] == node)
			return true;
	return false;
}

void
task_where(const struct task *t, struct str *out)
{
	if (task_floats(t) && !t->placed)
		str_add(out, t->step->on == ON_OWNER ? _("owner node") : _("any member"));
	else
		str_add(out, t->node ? t->node->name : _("admin host"));
}

void
task_object(const struct task *t, struct str *out)
{
	if (t->vm)
		str_addf(out, "VM %s", t->vm->name);
	else if (t->lun)
		str_addf(out, "LUN %s", t->lun->name);
	else if (t->target)
		str_add(out, t->target->name);
}

bool
task_gives(const struct task *t, const char *fact)
{
	const struct fact_ref *f;

	vec_each(f, &t->step->gives)
		if (!strcmp(f->name, fact))
			return true;
	return false;
}
