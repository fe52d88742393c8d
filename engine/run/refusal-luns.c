/* Refuses to take a LUN away under a VM, or to format a known disk under a new name. */
#include "engine/run/refusal-luns.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/causes.h"
#include "engine/model/names.h"
#include "engine/run/progress.h"
#include "engine/run/restart.h"

enum { NAMES_BYTES = 64 * 1024 };

/* ---- VMs that the file lacks ---- */

static bool
task_removes(const struct task *t)
{
	return t->undo && t->part != PART_CONTEXT && !t->vm;
}

/* A node that leaves disconnects every LUN, but only for itself. */
static bool
run_removes_lun(const struct run *r, const struct lun *l)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if (task_removes(*t) && (*t)->lun == l &&
		    (model_lun_leaves(r->plan->model, l) || task_gives(*t, "cluster.storage") ||
		     task_gives(*t, "lun.formatted")))
			return true;
	return false;
}

static bool
run_ends_cluster(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if (task_removes(*t) && task_gives(*t, "cluster.member") &&
		    (*t)->node->state == PRESENT)
			return true;
	return false;
}

/* What a stopped node has saved is outdated if the cluster runs elsewhere. */
static bool
is_outdated(const struct run *r, const struct obstacle *o)
{
	CLEANUP(freep) char *key = xasprintf("node.member(%s)", o->node->name);
	const char *member = values_get(r->values, key);
	const struct node *n;

	if (member && !strcmp(member, "no"))
		vec_each(n, &r->plan->model->nodes)
			if (node_is_member(r, n))
				return true;
	return false;
}

/* Adds the names of the VMs on this LUN, or with NULL of all that the cluster has. */
static void
holders_add(struct str *out, const struct run *r, const struct lun *l)
{
	const struct model *m = r->plan->model;
	CLEAN_STR seen = STR_INIT(NAMES_BYTES);
	const struct obstacle *o;

	vec_each(o, &r->obstacles) {
		bool holds = !strcmp(o->kind, "holder");
		CLEANUP(freep) char *line = xasprintf("\n%s\n", o->name);

		if (l ? !holds || names_lun_find(m, o->detail) != l
		      : !holds && strcmp(o->kind, "vm") != 0)
			continue;
		if (model_vm(m, o->name) || is_outdated(r, o) || strstr(str_text(&seen), line))
			continue;
		str_add(&seen, line);
		str_addf(out, "%s%s", out->len ? ", " : "", o->name);
	}
}

/* With NULL, for the whole cluster. */
static void
refuse_holders(const struct run *r, const struct lun *l, struct err *err)
{
	CLEAN_STR names = STR_INIT(NAMES_BYTES);
	struct err one = { 0 };

	holders_add(&names, r, l);
	if (!names.len)
		return;
	if (l)
		err_set(&one, E_STEP,
			_("the LUN %s is used by VMs that the cluster file lacks: %s"),
			l->name, names.s);
	else
		err_set(&one, E_STEP, _("the cluster has VMs that its file lacks: %s"), names.s);
	err_hint(&one, _("Remove each with 'bascule remove', or write its section back with "
			 "'bascule add --existing'. Shut down a guest that the cluster does not "
			 "manage."));
	if (l && l->state != PRESENT)
		err_hint(&one, _("Take 'state' out of [lun %s] for now. %s"), l->name, one.hint);
	causes_add(err, &one);
}

static bool
run_asks_hypervisors(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if (task_gives(*t, "reach") && (*t)->node->roles & ROLE_HYPERVISOR)
			return true;
	return false;
}

/* Only the hypervisors know what is on a LUN, and they have to let go of it first. */
static void
refuse_unasked_removal(const struct run *r, struct err *err)
{
	struct task **t;

	if (run_asks_hypervisors(r))
		return;
	vec_each(t, &r->plan->tasks) {
		const struct lun *l = (*t)->lun;
		struct err one = { 0 };

		if (!task_removes(*t) || !l || !model_lun_leaves(r->plan->model, l) ||
		    (*t)->state != TASK_TODO)
			continue;
		err_set(&one, E_STEP,
			_("this run would remove the LUN %s without asking the hypervisors"),
			l->name);
		err_hint(&one, _("Apply without --only and --nodes."));
		causes_add(err, &one);
		return;
	}
}

void
refuse_luns_in_use(const struct run *r, struct err *err)
{
	const struct lun *l;

	refuse_unasked_removal(r, err);
	if (run_ends_cluster(r))
		refuse_holders(r, NULL, err);
	else
		vec_each(l, &r->plan->model->luns)
			if (run_removes_lun(r, l))
				refuse_holders(r, l, err);
}

/* ---- one disk under two names ---- */

static const char *
lun_value(const struct run *r, const char *name, const char *lun)
{
	CLEANUP(freep) char *key = xasprintf("%s(%s)", name, lun);

	return values_get(r->values, key);
}

struct disk_search {
	const struct run *run;
	const struct lun *lun;
	const char *wwid;
	struct err *err;
};

/* An erased LUN keeps the pin of its WWID, but not that of its file system. */
static void
pin_compare(void *ctx, const char *key, const char *wwid)
{
	static const char start[] = "lun.wwid(";
	const struct disk_search *s = ctx;
	struct err one = { 0 };

	if (!str_starts(key, start) || !str_ends(key, ")") || strcmp(wwid, s->wwid) != 0)
		return;
	CLEANUP(freep) char *name = xstrndup(key + strlen(start), strlen(key) - sizeof start);

	if (!lun_value(s->run, "lun.fsuuid", name))
		return;
	err_set(&one, E_STEP, _("the LUN %s is the disk %s, which was formatted as the LUN %s"),
		s->lun->name, wwid, name);
	err_hint(&one, _("To keep its data, call the section [lun %s] again. To reuse the disk, "
			 "first apply that section with state = erased."), name);
	causes_add(s->err, &one);
}

void
refuse_renamed_luns(const struct run *r, struct err *err)
{
	const struct lun *l;

	vec_each(l, &r->plan->model->luns) {
		struct disk_search s = {
			r, l, *l->wwid ? l->wwid : lun_value(r, "lun.wwid", l->name), err,
		};
		bool changes = false;
		struct task **t;

		if (!s.wwid || lun_value(r, "lun.fsuuid", l->name))
			continue;
		vec_each(t, &r->plan->tasks)
			changes |= (*t)->lun == l && (*t)->part != PART_CONTEXT;
		if (changes && !r->plan->model->cluster.adopted)
			values_each(r->values, pin_compare, &s);
	}
}
