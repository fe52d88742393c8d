/* Which object a name of --confirm stands for. */
#include "engine/run/confirm.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/run/erasure.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"

enum { OPTION_MAX = 1024, HINT_OPTIONS_MAX = ERR_HINT_SIZE - 128 };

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

/* The word of --confirm that stands for the object: KIND:NAME, or else its bare name. NULL if
 * neither was given. The caller frees it. */
static char *
word_of(const struct run *r, struct object o)
{
	char *word = xasprintf("%s:%s", kind_ids[o.kind], o.name);

	if (word_is_given(r, word))
		return word;
	free(word);
	return word_is_given(r, o.name) ? xstrdup(o.name) : NULL;
}

bool
confirm_is_exact(const struct run *r, struct object o)
{
	CLEANUP(freep) char *word = word_of(r, o);

	return objects_have(&r->typed, o) || (word && strcmp(word, o.name) != 0);
}

bool
confirm_is_given(const struct run *r, struct object o)
{
	return word_is_given(r, o.name) || confirm_is_exact(r, o);
}

static bool
model_has(const struct model *m, enum named_kind kind, const char *name)
{
	return kind == NAMED_CLUSTER ? !strcmp(m->cluster.name, name)
	       : kind == NAMED_NODE  ? model_node(m, name) != NULL
	       : kind == NAMED_LUN   ? model_lun(m, name) != NULL
				     : model_vm(m, name) != NULL;
}

/* A name may look like KIND:NAME itself. */
static bool
word_fits_other(const struct model *m, const char *word, struct object o)
{
	for (enum named_kind kind = NAMED_CLUSTER; kind <= NAMED_VM; kind++) {
		CLEANUP(freep) char *prefix = xasprintf("%s:", kind_ids[kind]);
		size_t skipped = str_starts(word, prefix) ? strlen(prefix) : 0;
		const char *names[] = { word, word + skipped };

		for (size_t i = 0; i < sizeof names / sizeof *names; i++)
			if (model_has(m, kind, names[i]) &&
			    (kind != o.kind || strcmp(names[i], o.name) != 0))
				return true;
	}
	return false;
}

bool
confirm_is_certain(const struct run *r, struct object o)
{
	CLEANUP(freep) char *word = word_of(r, o);

	return objects_have(&r->typed, o) || (word && !word_fits_other(r->plan->model, word, o));
}

bool
confirm_claim(struct run *r, struct object o)
{
	if (!confirm_is_given(r, o))
		return false;
	if (!objects_have(&r->typed, o))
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
		return confirm_deletes(t) && run_progress(r, t)->check.answered;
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
ambiguity_describe(const char *word, const struct object *a, const struct object *b,
		   struct err *err)
{
	CLEAN_STR for_a = STR_INIT(OPTION_MAX), for_b = STR_INIT(OPTION_MAX);

	option_add(&for_a, a);
	option_add(&for_b, b);
	err_set(err, E_CANCELLED,
		_("the name %s in --confirm is ambiguous: this run affects %s and %s of that name"),
		word, _(kind_phrases[a->kind]), _(kind_phrases[b->kind]));
	err_hint(err, _("Use %s for %s, and %s for %s."), str_text(&for_a),
		 _(kind_phrases[a->kind]), str_text(&for_b), _(kind_phrases[b->kind]));
}

bool
confirm_is_ambiguous(const struct run *r, const char *name, struct err *err)
{
	const struct object *a, *b;

	vec_each(a, &r->claims) {
		CLEANUP(freep) char *word = word_of(r, *a);

		vec_each(b, &r->claims) {
			CLEANUP(freep) char *other = a == b ? NULL : word_of(r, *b);

			if (!other || a->kind > b->kind || strcmp(word, other) != 0 ||
			    (name && strcmp(a->name, name) != 0 && strcmp(b->name, name) != 0))
				continue;
			ambiguity_describe(word, a, b, err);
			return true;
		}
	}
	return false;
}

bool
confirm_deletes(const struct task *t)
{
	return t->undo && t->step->undo_risk == RISK_DESTRUCTIVE;
}

void
confirm_deletion_add(struct str *out, const struct task *t)
{
	if (t->vm)
		str_addf(out, _("The disks of %s on the LUN %s will be DELETED for good."),
			 t->vm->name, t->vm->lun);
	else if (t->lun)
		str_addf(out, _("The data on the LUN %s will be DELETED for good."), t->lun->name);
	else if (!strcmp(t->step->id, "domain/create"))
		str_add(out, _("The domain and its accounts will be DELETED for good."));
	else
		str_add(out, _("All data on it will be lost."));
}

static bool
task_lacks_name(const struct run *r, const struct task *t)
{
	return confirm_deletes(t) && !task_state_is_final(t->state) && task_erases(r, t) &&
	       !confirm_is_given(r, confirm_object(r, t));
}

/* The option has the object's kind only where the bare name fits another object too. */
static void
missing_add(struct str *what, struct str *options, const struct run *r, const struct task *t)
{
	struct object o = confirm_object(r, t);
	CLEANUP(freep) char *bare = xasprintf("--confirm=%s", o.name);

	str_add(what, what->len ? ", " : "");
	if (!strcmp(t->step->id, "domain/create"))
		str_addf(what, _("the domain on %s"), o.name);
	else
		str_addf(what, "%s %s", _(kind_phrases[o.kind]), o.name);
	str_add(options, options->len ? " " : "");
	if (word_fits_other(r->plan->model, o.name, o))
		option_add(options, &o);
	else
		str_quote_sh(options, bare);
}

const struct task *
confirm_find_missing(const struct run *r, struct err *err)
{
	CLEAN_STR what = STR_INIT(2 * ERR_WHAT_SIZE), options = STR_INIT(2 * ERR_HINT_SIZE);
	const struct task *first = NULL;
	const size_t *i;

	vec_each(i, &r->plan->order) {
		const struct task *t = r->plan->tasks.at[*i];

		if (!task_lacks_name(r, t))
			continue;
		missing_add(&what, &options, r, t);
		first = first ? first : t;
	}
	if (!first)
		return NULL;
	err_set(err, E_CANCELLED, _("this run would DELETE data, which is not confirmed for: %s"),
		str_text(&what));
	if (options.len <= HINT_OPTIONS_MAX)
		err_hint(err, _("Type each name when asked. In a script, add %s"),
			 str_text(&options));
	else
		err_hint(err, _("Type each name when asked. In a script, give each to --confirm; "
				"--dry-run lists them."));
	return first;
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
