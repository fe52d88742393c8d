/* Which object a name of --confirm stands for. */
#include "engine/run/confirm.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/run/erasure.h"
#include "engine/run/progress.h"

enum { OPTION_MAX = 1024 };

static const char *const kind_ids[] = {
	[NAMED_CLUSTER] = "cluster", [NAMED_NODE] = "node", [NAMED_LUN] = "lun", [NAMED_VM] = "vm",
};

static const char *const kind_phrases[] = {
	[NAMED_CLUSTER] = N_("the cluster"), [NAMED_NODE] = N_("the node"),
	[NAMED_LUN] = N_("the LUN"),         [NAMED_VM] = N_("the VM"),
};

struct object
confirm_object(const struct run *r, const struct task *t)
{
	if (run_progress(r, t)->restart == RESTART_DUE)
		return (struct object){ NAMED_NODE, t->node->name };
	if (t->vm)
		return (struct object){ NAMED_VM, t->vm->name };
	if (t->lun)
		return (struct object){ NAMED_LUN, t->lun->name };
	if (t->node)
		return (struct object){ NAMED_NODE, t->node->name };
	return (struct object){ NAMED_CLUSTER, r->plan->model->cluster.name };
}

static bool
objects_have(const struct objects *list, struct object o)
{
	const struct object *have;

	vec_each(have, list)
		if (have->kind == o.kind && !strcmp(have->name, o.name))
			return true;
	return false;
}

static void
objects_add(struct objects *list, struct object o)
{
	if (!objects_have(list, o))
		vec_push(list, ((struct object){ o.kind, xstrdup(o.name) }));
}

static bool
word_is_given(const struct run *r, const char *word)
{
	return r->opts.confirmed && r->opts.confirmed(r->opts.given_ctx, word);
}

bool
confirm_is_exact(const struct run *r, struct object o)
{
	CLEANUP(freep) char *word = xasprintf("%s:%s", kind_ids[o.kind], o.name);

	return objects_have(&r->typed, o) || word_is_given(r, word);
}

bool
confirm_is_given(const struct run *r, struct object o)
{
	return word_is_given(r, o.name) || confirm_is_exact(r, o);
}

static bool
name_is_shared(const struct model *m, struct object o)
{
	return (o.kind != NAMED_CLUSTER && !strcmp(m->cluster.name, o.name)) ||
	       (o.kind != NAMED_NODE && model_node(m, o.name)) ||
	       (o.kind != NAMED_LUN && model_lun(m, o.name)) ||
	       (o.kind != NAMED_VM && model_vm(m, o.name));
}

bool
confirm_is_certain(const struct run *r, struct object o)
{
	return (word_is_given(r, o.name) && !name_is_shared(r->plan->model, o)) ||
	       confirm_is_exact(r, o);
}

bool
confirm_claim(struct run *r, struct object o)
{
	if (confirm_is_exact(r, o))
		return true;
	if (!word_is_given(r, o.name))
		return false;
	objects_add(&r->claims, o);
	return true;
}

static bool
task_changes(const struct task *t)
{
	return t->part != PART_CONTEXT && t->state != TASK_OK && t->state != TASK_SKIPPED;
}

/* An iSCSI LUN that nobody has read yet may be empty, and then needs no name. */
static bool
task_erases(const struct run *r, const struct task *t)
{
	if (!task_changes(t))
		return false;
	if (t->undo)
		return t->step->undo_risk == RISK_DESTRUCTIVE && run_progress(r, t)->check.answered;
	return task_gives(t, "lun.formatted") &&
	       (lun_is_attached(r->plan->model, t->lun) || erasure_finds_data(r, t));
}

void
confirm_claim_erasures(struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if (task_erases(r, *t))
			confirm_claim(r, confirm_object(r, *t));
}

void
confirm_claim_format(struct run *r, const char *name)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if (task_gives(*t, "lun.formatted") && task_changes(*t) &&
		    !strcmp((*t)->lun->name, name))
			confirm_claim(r, confirm_object(r, *t));
}

static void
option_add(struct str *out, const struct object *o)
{
	CLEANUP(freep) char *option = xasprintf("--confirm=%s:%s", kind_ids[o->kind], o->name);

	str_quote_sh(out, option);
}

static void
ambiguity_describe(const struct object *a, const struct object *b, struct err *err)
{
	CLEAN_STR for_a = STR_INIT(OPTION_MAX), for_b = STR_INIT(OPTION_MAX);

	option_add(&for_a, a);
	option_add(&for_b, b);
	err_set(err, E_CANCELLED,
		_("the name %s in --confirm is ambiguous: this run affects %s and %s of that name"),
		a->name, _(kind_phrases[a->kind]), _(kind_phrases[b->kind]));
	err_hint(err, _("Use %s for %s, and %s for %s."), str_text(&for_a),
		 _(kind_phrases[a->kind]), str_text(&for_b), _(kind_phrases[b->kind]));
}

bool
confirm_is_ambiguous(const struct run *r, const char *name, struct err *err)
{
	const struct object *a, *b;

	vec_each(a, &r->claims)
		vec_each(b, &r->claims)
			if (a->kind < b->kind && !strcmp(a->name, b->name) &&
			    (!name || !strcmp(a->name, name))) {
				ambiguity_describe(a, b, err);
				return true;
			}
	return false;
}

bool
confirm_fits_vm_and_lun(const struct run *r)
{
	const struct lun *l;

	vec_each(l, &r->plan->model->luns)
		if (word_is_given(r, l->name) && model_vm(r->plan->model, l->name))
			return true;
	return false;
}

void
confirm_add_typed(struct run *r, struct object o)
{
	objects_add(&r->typed, o);
}

static void
objects_free(struct objects *list)
{
	struct object *o;

	vec_each(o, list)
		free((char *)o->name);
	vec_free(list);
}

void
confirms_done(struct run *r)
{
	objects_free(&r->typed);
	objects_free(&r->claims);
}
