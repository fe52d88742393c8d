/* Answers the questions of a previewed run, and remembers those that the preview did not cover. */
#include "wizard/approval.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/plan/label.h"
#include "engine/run/lookback.h"
#include "wizard/change.h"

enum { TEXT_BYTES = 4096 };

/* A question for a typed name. */
struct named {
	char *key, *title, *text, *name;
	bool held;  /* a run has asked it; else it is foreseen from a check */
	bool typed; /* for the run that is starting or in progress */
};

struct approval {
	char *file; /* the text of the cluster file that all this is about */
	VEC(struct named) names;
	VEC(char *) covered; /* keys of the tasks that were listed as disruptive or restarting */
	VEC(char *) unlisted; /* keys of the tasks that the last run has held back without a name */
	bool active;
	bool attended; /* what the preview did not cover is asked, and not held back */

	/* Until the run starts. */
	struct wizard *w;
	enum run_mode mode;
	const struct selection *sel;
	const struct forecast *forecast;
	size_t next; /* in names */
	void (*done)(void *ctx, bool started);
	void *ctx;
};

#define keys_clear(keys) \
	while ((keys)->n) \
		free((keys)->at[--(keys)->n])

static bool
keys_have(char *const *keys, size_t n, const char *key)
{
	while (n--)
		if (!strcmp(keys[n], key))
			return true;
	return false;
}

static void
named_drop(struct approval *a, size_t i)
{
	struct named *n = &a->names.at[i];

	free(n->key);
	free(n->title);
	free(n->text);
	free(n->name);
	vec_remove(&a->names, i);
}

static void
named_add(struct approval *a, const char *key, const struct ask *q, bool held)
{
	vec_push(&a->names, ((struct named){ xstrdup(key), xstrdup(q->title),
					     xstrdup(q->text ? q->text : ""), xstrdup(q->expect),
					     held, false }));
}

/* One task may ask for several names: of VMs that it would stop, and of its own object. */
static struct named *
named_find(const struct approval *a, const char *key, const struct ask *q)
{
	struct named *n;

	vec_each(n, &a->names)
		if (!strcmp(n->key, key) && !strcmp(n->name, q->expect) &&
		    (!n->held || !q->title || !strcmp(n->title, q->title)))
			return n;
	return NULL;
}

struct approval *
approval_free(struct approval *a)
{
	if (!a)
		return NULL;
	while (a->names.n)
		named_drop(a, 0);
	keys_clear(&a->covered);
	keys_clear(&a->unlisted);
	vec_free(&a->names);
	vec_free(&a->covered);
	vec_free(&a->unlisted);
	free(a->file);
	free(a);
	return NULL;
}

/* ---- the names that a check has shown to be needed ---- */

static void
erasure_describe(const struct wizard *w, const struct task *t, struct str *out)
{
	const struct task *known = plan_task(w->ws.plan, t->key);
	const struct task *last = w->run ? plan_task(w->run_plan, t->key) : NULL;
	bool attached = lun_is_attached(&w->ws.model, t->lun);

	if (!attached && !(last && run_found_data(w->run, last)))
		return;
	if (known && known->state == TASK_TODO && *view_reason(known))
		str_addf(out, _("Found: %s."), view_reason(known));
	else if (!attached)
		str_addf(out, _("The LUN %s is not empty."), t->lun->name);
	str_addf(out, "%s%s", out->len ? "\n\n" : "", _("All data on it will be lost."));
	if (attached) {
		str_add(out, "\n\n");
		str_addf(out, _("bascule cannot see who else uses an attached LUN. Check on the "
				"array that %s is mapped only to the nodes of this cluster."),
			 t->lun->wwid);
	}
}

/* Today's votes say nothing about the cluster that a new node will have joined. */
static bool
members_change(const struct forecast *f)
{
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		if (forecast_lists(f, *t) && task_gives(*t, "cluster.member"))
			return true;
	return false;
}

static void
objection_describe(const struct wizard *w, const struct task *t, struct str *out)
{
	struct task *last = w->run && w->mode == MODE_CHECK ? plan_task(w->run_plan, t->key) : NULL;
	CLEAN_STR objection = STR_INIT(TEXT_BYTES);

	if (last)
		run_objection(w->run, last, &objection);
	if (objection.len)
		str_addf(out, _("Risk: %s."), objection.s);
}

static void
name_foresee(struct approval *a, const struct task *t, bool stable)
{
	CLEAN_STR title = STR_INIT(TEXT_BYTES), text = STR_INIT(TEXT_BYTES);
	const char *name = t->vm     ? t->vm->name
			   : t->lun  ? t->lun->name
			   : t->node ? t->node->name
				     : NULL;

	/* The same task may ask whether it can stop a VM of that name. */
	if (!name || t->undo || (!t->vm && model_vm(&a->w->ws.model, name)) ||
	    named_find(a, t->key, &(struct ask){ .expect = name }))
		return;
	if (t->lun && task_gives(t, "lun.formatted"))
		erasure_describe(a->w, t, &text);
	else if (stable)
		objection_describe(a->w, t, &text);
	task_call(t, &title);
	if (text.len)
		named_add(a, t->key,
			  &(struct ask){ .title = title.s, .text = text.s, .expect = name }, false);
}

/* A VM, a LUN or a node that the file removes. */
static void
removal_foresee(struct approval *a, const struct task *t)
{
	CLEAN_STR title = STR_INIT(TEXT_BYTES), text = STR_INIT(TEXT_BYTES);
	const char *name = t->vm ? t->vm->name : t->lun ? t->lun->name : NULL;

	if (!name || (!t->vm && model_vm(&a->w->ws.model, name)) ||
	    named_find(a, t->key, &(struct ask){ .expect = name }))
		return;
	if (t->vm)
		str_addf(&text, _("The disks of %s on the LUN %s will be DELETED for good."), name,
			 t->vm->lun);
	else
		str_addf(&text, _("The data on the LUN %s will be DELETED for good."), name);
	task_call(t, &title);
	named_add(a, t->key, &(struct ask){ .title = title.s, .text = text.s, .expect = name },
		  false);
}

/* ---- before the run ---- */

static void
run_begin(struct approval *a)
{
	bool started = wizard_run(a->w, a->mode, a->sel, a->forecast);

	a->active = started;
	if (started)
		keys_clear(&a->unlisted);
	a->done(a->ctx, started);
}

static void name_ask_next(struct approval *a);

static void
name_answered(void *ctx, const char *answer)
{
	struct approval *a = ctx;

	if (!answer) {
		a->done(a->ctx, false);
		return;
	}
	a->names.at[a->next++].typed = true;
	name_ask_next(a);
}

static void
name_ask_next(struct approval *a)
{
	for (; a->next < a->names.n && !a->attended; a->next++) {
		const struct named *n = &a->names.at[a->next];
		const struct task *t = plan_task(a->forecast->plan, n->key);

		if (!t || !forecast_lists(a->forecast, t))
			continue;
		CLEANUP(freep) char *id = xasprintf("approve:%s", n->key);

		ask_put(&a->w->asker,
			&(struct ask){ .type = ASK_NAME, .class = ASK_DESTRUCTIVE, .id = id,
				       .title = n->title, .text = n->text, .expect = n->name },
			name_answered, a);
		return;
	}
	run_begin(a);
}

/* A question about another text of the file may describe another disk. */
static struct approval *
approval_renew(struct wizard *w)
{
	const char *file = w->ws.model.source ? w->ws.model.source : "";

	if (w->approval && strcmp(w->approval->file, file) != 0)
		w->approval = approval_free(w->approval);
	if (!w->approval) {
		w->approval = xcalloc(1, sizeof *w->approval);
		w->approval->file = xstrdup(file);
	}
	struct approval *a = w->approval;

	keys_clear(&a->covered);
	for (size_t i = a->names.n; i-- > 0;) {
		a->names.at[i].typed = false;
		if (!a->names.at[i].held)
			named_drop(a, i);
	}
	return a;
}

void
approval_start(struct wizard *w, enum run_mode mode, const struct selection *sel,
	       const struct forecast *f, void (*done)(void *ctx, bool started), void *ctx)
{
	struct approval *a = approval_renew(w);
	bool stable = !members_change(f);
	struct task *const *t;

	a->w = w;
	a->mode = mode;
	a->sel = sel;
	a->forecast = f;
	a->next = 0;
	a->done = done;
	a->ctx = ctx;
	/* A teardown and the edit of one VM have no panel to stop at. */
	a->attended = mode == MODE_UNDO || (w->change && *w->change->vm);
	vec_each(t, &f->plan->tasks) {
		if (!forecast_lists(f, *t))
			continue;
		if (task_risk(*t) >= RISK_DISRUPTIVE || forecast_restarts(*t))
			vec_push(&a->covered, xstrdup((*t)->key));
		if (a->attended)
			continue;
		if ((*t)->undo && task_risk(*t) == RISK_DESTRUCTIVE)
			removal_foresee(a, *t);
		else
			name_foresee(a, *t, stable);
	}
	name_ask_next(a);
}

/* ---- during and after the run ---- */

bool
approval_is_active(const struct wizard *w)
{
	return w->approval && w->approval->active;
}

static bool
is_approved(const struct approval *a, const char *key, const struct ask *q)
{
	if (q->type == ASK_NAME)
		return named_find(a, key, q) && named_find(a, key, q)->typed;
	return str_starts(q->id, "confirm:") && q->class <= ASK_DISRUPTIVE &&
	       keys_have(a->covered.at, a->covered.n, key);
}

bool
approval_answers(const struct wizard *w, const struct ask *q, ask_answer_fn answer, void *ctx)
{
	struct approval *a = w->approval;

	if (!approval_is_active(w) ||
	    (!str_starts(q->id, "confirm:") && !str_starts(q->id, "unlisted:")))
		return false;
	const char *key = strchr(q->id, ':') + 1;

	if (is_approved(a, key, q)) {
		answer(ctx, q->type == ASK_NAME ? q->expect : "yes");
		return true;
	}
	if (a->attended)
		return false;
	if (q->type != ASK_NAME)
		vec_push(&a->unlisted, xstrdup(key));
	else if (!named_find(a, key, q))
		named_add(a, key, q, true);
	answer(ctx, NULL);
	return true;
}

bool
approval_run_over(struct wizard *w)
{
	struct approval *a = w->approval;

	if (!approval_is_active(w))
		return false;
	a->active = false;
	for (size_t i = a->names.n; i-- > 0;) {
		const struct task *t = plan_task(w->run_plan, a->names.at[i].key);

		if (t && view_task_word(t) == VIEW_OK)
			named_drop(a, i);
	}
	return !a->attended;
}

const char *
approval_held(const struct wizard *w, const struct task *t)
{
	const struct approval *a = w->approval;
	const struct named *n;

	if (!a || !t || t->state != TASK_DECLINED)
		return NULL;
	vec_each(n, &a->names)
		if (n->held && !n->typed && !strcmp(n->key, t->key))
			return n->text;
	return keys_have(a->unlisted.at, a->unlisted.n, t->key)
		       ? _("The preview did not list this change.") : NULL;
}
