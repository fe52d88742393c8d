/* What an apply or an undo is going to do, derived from checks alone. Nothing is simulated. */
#include "engine/view/forecast.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/plan/label.h"
#include "engine/plan/param.h"
#include "engine/run/lookback.h"
#include "engine/view/wording.h"

enum { OBJECTION_BYTES = 1024, PARAM_BYTES = 1024 * 1024 };

/* What is forecast for the tasks that one task needs. */
struct needs_outlook {
	bool changes; /* one of them changes first, or waits for a change */
	bool behind;  /* the same, however far down */
	bool held;    /* one of them will not be done */
};

static bool
outlook_is_change(enum outlook o)
{
	return o == OUTLOOK_CHANGE || o == OUTLOOK_EXPECTED;
}

static struct needs_outlook
needs_outlook(const struct forecast *f, const struct task *t)
{
	struct needs_outlook needs = { 0 };
	const size_t *i;

	vec_each(i, &t->after) {
		const struct forecast_task *need = &f->tasks[*i];

		needs.changes |= outlook_is_change(need->outlook) || need->outlook == OUTLOOK_TEST;
		needs.behind |= needs.changes || need->behind;
		needs.held |= need->outlook >= OUTLOOK_HELD;
	}
	return needs;
}

static bool
task_only_tests(const struct task *t)
{
	const struct step *s = t->step;

	return !t->undo && s->risk == RISK_READ_ONLY && !(s->verbs & (1u << VERB_APPLY)) &&
	       (s->script || s->sim_only || s->run == RUN_NATIVE);
}

static enum outlook
outlook_later(const struct task *t)
{
	return task_only_tests(t) ? OUTLOOK_TEST : OUTLOOK_EXPECTED;
}

/* A copy that matches its original today has to follow when the original changes. */
static enum outlook
outlook_of_ok(const struct task *t, struct needs_outlook needs)
{
	bool follows = t->step->follows && !t->undo && t->part != PART_CONTEXT;

	return follows && needs.changes && !needs.held ? OUTLOOK_EXPECTED : OUTLOOK_SAME;
}

static bool
task_was_reached(const struct run *check, const struct task *t)
{
	for (size_t i = 0; i < t->candidates.n; i++)
		if (!run_unreachable(check, t->candidates.at[i]))
			return true;
	return !t->candidates.n && !run_unreachable(check, t->node);
}

/* A LUN that grows, a VM that makes room or new software may lift it; other settings cannot. */
static bool
refusal_may_lift(const struct plan *p)
{
	struct task *const *t;

	vec_each(t, &p->tasks)
		if ((*t)->state == TASK_TODO && !(*t)->refused &&
		    ((*t)->undo || !strcmp((*t)->step->id, "vm/move") ||
		     (!(*t)->vm && ((*t)->lun || !(*t)->step->away))))
			return true;
	return false;
}

static enum outlook
outlook_of_checked(const struct run *check, const struct task *t, struct needs_outlook needs)
{
	bool waits = needs.changes && !needs.held && t->part != PART_CONTEXT;

	switch (t->state) {
	case TASK_OK:
		return outlook_of_ok(t, needs);
	case TASK_SKIPPED:
		return OUTLOOK_SKIPPED;
	case TASK_FAILED:
	case TASK_DECLINED:
		return OUTLOOK_FAILS;
	case TASK_UNKNOWN:
		return waits && task_was_reached(check, t) ? outlook_later(t) : OUTLOOK_UNKNOWN;
	case TASK_TODO:
	case TASK_BLOCKED:
		break;
	default:
		return OUTLOOK_STOPPED;
	}
	if (needs.held || t->part == PART_CONTEXT)
		return OUTLOOK_HELD;
	if (t->state == TASK_BLOCKED)
		return needs.behind ? outlook_later(t) : OUTLOOK_HELD;
	if (t->refused && !refusal_may_lift(run_plan(check)))
		return OUTLOOK_FAILS;
	if (task_only_tests(t) || t->hands)
		return needs.changes ? outlook_later(t) : OUTLOOK_FAILS;
	return needs.behind ? OUTLOOK_EXPECTED : OUTLOOK_CHANGE;
}

static bool
member_joins(const struct plan *p)
{
	struct task *const *t;

	vec_each(t, &p->tasks)
		if (!(*t)->undo && (*t)->state != TASK_OK && task_gives(*t, "cluster.member"))
			return true;
	return false;
}

static void
objection_find(struct forecast_task *ft, struct run *check, struct task *t)
{
	CLEAN_STR text = STR_INIT(OBJECTION_BYTES);

	/* Today's votes say nothing about the cluster that a new node will have joined. */
	if (!t->undo && ft->outlook == OUTLOOK_EXPECTED && member_joins(run_plan(check)))
		return;
	run_objection(check, t, &text);
	if (!text.len)
		return;
	ft->objection = xstrdup(str_text(&text));
}

/* Data are destroyed, or the cluster put at risk, only by name. */
static const char *
name_to_type(const struct forecast_task *ft, const struct run *check, const struct task *t)
{
	bool in_doubt = lun_is_attached(run_plan(check)->model, t->lun);
	bool destroys = task_risk(t) == RISK_DESTRUCTIVE &&
			(t->undo || in_doubt || run_found_data(check, t));
	bool endangers = ft->objection && !(t->undo && t->node->state == LEAVING);
	const char *name = t->vm     ? t->vm->name
			   : t->lun  ? t->lun->name
			   : t->node ? t->node->name
				     : NULL;

	return name && (destroys || endangers) && !run_confirmed(check, t) ? name : NULL;
}

static struct forecast *
forecast_new(const struct plan *p)
{
	struct forecast *f = xcalloc(1, sizeof *f);

	f->plan = p;
	f->tasks = xcalloc(p->tasks.n + 1, sizeof *f->tasks);
	return f;
}

static bool
undo_is_refused(const struct plan *p)
{
	struct task *const *t;

	vec_each(t, &p->tasks)
		if ((*t)->part == PART_CONTEXT && (*t)->state == TASK_TODO)
			return true;
	return false;
}

/* In the order of run_code(). */
static int
forecast_code(const struct forecast *f, const struct err *fatal)
{
	if (f->refused)
		return EXIT_INPUT;
	if (fatal || f->refusal.err.code)
		return refusal_code(fatal ? fatal : &f->refusal.err);
	if (f->lacks_name || f->lacks_room || f->count[OUTLOOK_FAILS])
		return EXIT_FAILED;
	if (f->count[OUTLOOK_UNKNOWN])
		return EXIT_UNTOLD;
	if (f->count[OUTLOOK_STOPPED])
		return EXIT_STOPPED;
	return f->count[OUTLOOK_HELD] ? EXIT_TODO : EXIT_DONE;
}

static void
held_reason_set(struct task *t, const struct task *guard)
{
	CLEAN_STR call = STR_INIT(OBJECTION_BYTES);

	task_call(guard, &call);
	free(t->reason);
	t->reason = xasprintf(_("waiting for \"%s\""), str_text(&call));
}

/* These tests restart a machine only before it joins the cluster. Later they just warn. */
static bool
proof_spares_member(const struct plan *p, const struct task *t)
{
	struct task *const *other;

	if (t->undo || !(task_gives(t, "initiator.proven") || task_gives(t, "service.watchdog")) ||
	    !forecast_restarts(t))
		return false;
	vec_each(other, &p->tasks)
		if ((*other)->node == t->node && task_gives(*other, "cluster.member"))
			return !(*other)->undo &&
			       ((*other)->state == TASK_OK || (*other)->state == TASK_CHANGED);
	return false;
}

/* Both arrays are by task index. True if more tasks fail than `fails` had: they may be guards. */
static bool
outlooks_find(struct forecast *f, const struct run *check, const struct task **held_by, bool *fails)
{
	bool more = false;
	const size_t *i;

	vec_each(i, &f->plan->order) {
		struct task *t = f->plan->tasks.at[*i];
		struct forecast_task *ft = &f->tasks[*i];
		struct needs_outlook needs = needs_outlook(f, t);

		needs.held |= f->refused;
		ft->behind = needs.behind;
		ft->outlook = outlook_of_checked(check, t, needs);
		if (ft->outlook == OUTLOOK_EXPECTED && proof_spares_member(f->plan, t))
			ft->outlook = OUTLOOK_TEST;
		if (held_by[*i] && outlook_is_change(ft->outlook)) {
			ft->outlook = OUTLOOK_HELD;
			held_reason_set(t, held_by[*i]);
		}
		if (ft->outlook >= OUTLOOK_HELD && !fails[*i])
			more = fails[*i] = true;
	}
	return more;
}

struct forecast *
forecast_of_check(struct run *check, enum run_mode mode)
{
	const struct plan *p = run_plan(check);
	struct forecast *f = forecast_new(p);
	CLEANUP(freep) const struct task **held_by = xcalloc(p->tasks.n + 1, sizeof *held_by);
	CLEANUP(freep) bool *fails = xcalloc(p->tasks.n + 1, sizeof *fails);
	const size_t *i;

	f->refused = mode == MODE_UNDO && undo_is_refused(p);
	if (mode == MODE_APPLY && !run_fatal_error(check))
		f->refusal = refusal_find(check);
	else if (mode == MODE_UNDO && !f->refused)
		f->refusal = refusal_of_undo(check);
	while (outlooks_find(f, check, held_by, fails) && mode != MODE_CHECK)
		run_holds_find(check, fails, held_by);
	vec_each(i, &p->order) {
		struct task *t = p->tasks.at[*i];
		struct forecast_task *ft = &f->tasks[*i];

		if (mode == MODE_APPLY && outlook_is_change(ft->outlook))
			objection_find(ft, check, t);
		if (outlook_is_change(ft->outlook))
			run_describe_erasure(check, t);
		if (outlook_is_change(ft->outlook))
			ft->name = name_to_type(ft, check, t);
		ft->confirmed = task_risk(t) == RISK_DESTRUCTIVE && run_confirmed(check, t);
		f->lacks_name |= ft->name && !t->step->optional;
		f->count[ft->outlook] += run_counts_task(check, t);
	}
	if (mode == MODE_APPLY)
		forecast_memory_judge(f, run_values(check));
	f->code = forecast_code(f, run_fatal_error(check));
	return f;
}

/* What a check of t would have said. `known` may be the same task in the other direction. */
static enum task_state
state_of_known(const struct task *t, const struct task *known)
{
	enum task_state s = known ? known->state : TASK_PENDING;
	bool done = s == TASK_OK || s == TASK_CHANGED || (s == TASK_UNDONE && known->undo);

	if (s == TASK_SKIPPED && t->step->run == RUN_MANUAL)
		return TASK_SKIPPED; /* as in every run on real machines */
	if (!done && s != TASK_TODO && s != TASK_UNDONE)
		return TASK_PENDING;
	return done == (t->undo == known->undo) ? TASK_OK : TASK_TODO;
}

struct forecast *
forecast_of_known(struct plan *p, const struct plan *known)
{
	struct forecast *f = forecast_new(p);
	const size_t *i;

	vec_each(i, &p->order) {
		struct task *t = p->tasks.at[*i];
		struct forecast_task *ft = &f->tasks[*i];
		struct needs_outlook needs = needs_outlook(f, t);

		t->state = state_of_known(t, plan_task(known, t->key));
		if (t->part == PART_CONTEXT)
			continue;
		ft->behind = needs.behind;
		if (t->state == TASK_OK)
			ft->outlook = outlook_of_ok(t, needs);
		else if (t->state == TASK_SKIPPED)
			ft->outlook = OUTLOOK_SKIPPED;
		else if (t->state == TASK_TODO && !needs.behind && !task_only_tests(t))
			ft->outlook = OUTLOOK_CHANGE;
		else
			ft->outlook = outlook_later(t);
		if (ft->outlook == OUTLOOK_EXPECTED && proof_spares_member(known, t))
			ft->outlook = OUTLOOK_TEST;
		f->count[ft->outlook]++;
	}
	return f;
}

struct forecast *
forecast_free(struct forecast *f)
{
	if (!f)
		return NULL;
	for (size_t i = 0; i < f->plan->tasks.n; i++)
		free(f->tasks[i].objection);
	free(f->warnings);
	free(f->tasks);
	free(f);
	return NULL;
}

enum outlook
forecast_outlook(const struct forecast *f, const struct task *t)
{
	return f->tasks[t->index].outlook;
}

bool
forecast_lists(const struct forecast *f, const struct task *t)
{
	return outlook_is_change(forecast_outlook(f, t));
}

size_t
forecast_listed(const struct forecast *f)
{
	return f->count[OUTLOOK_CHANGE] + f->count[OUTLOOK_EXPECTED];
}

/* ---- the preview of an edit ---- */

/* The task is new since `old`, or its script gets another value from the cluster file. */
static bool
task_is_edited(const struct task *t, const struct model *old, const struct model *now)
{
	const struct node *node = t->node ? model_node(old, t->node->name) : NULL;
	const struct vm *vm = t->vm ? model_vm(old, t->vm->name) : NULL;
	const struct lun *lun = t->lun ? model_lun(old, t->lun->name) : NULL;
	const struct target *target = t->target ? model_target(old, t->target->name) : NULL;
	const struct use *u;

	if (!node != !t->node || !vm != !t->vm || !lun != !t->lun || !target != !t->target)
		return true;
	vec_each(u, &t->step->uses) {
		CLEAN_STR was = STR_INIT(PARAM_BYTES), is = STR_INIT(PARAM_BYTES);

		param_text(old, node, vm ? NULL : lun, vm ? NULL : target, vm, u->id, &was, NULL);
		param_text(now, t->node, t->lun, t->target, t->vm, u->id, &is, NULL);
		if (strcmp(str_text(&was), str_text(&is)) != 0)
			return true;
	}
	return false;
}

/* The file had this VM before the edit, but no apply has got as far as creating it. */
static bool
vm_is_unfinished(const struct plan *p, const struct model *old, const struct vm *vm)
{
	struct task *const *t;
	bool planned = false;

	vec_each(t, &p->tasks) {
		if ((*t)->vm != vm || !task_gives(*t, "ha.started"))
			continue;
		if ((*t)->state == TASK_OK)
			return false;
		planned = true;
	}
	vec_each(t, &p->tasks)
		if ((*t)->vm == vm && (*t)->state == TASK_OK &&
		    task_gives(*t, planned ? "ha.role" : "vm.disk"))
			return false;
	return model_vm(old, vm->name) != NULL;
}

/* A task whose own check has found work needs a cause of its own, unless it copies what others
 * make. The rest is only checked again because of the changes before it. */
static bool
task_is_of_edit(const struct forecast *f, const struct task *t, const struct model *old)
{
	bool behind = false;
	const size_t *i;

	vec_each(i, &t->after)
		behind |= f->tasks[*i].of_edit;
	if (!forecast_lists(f, t))
		return behind;
	if (t->vm && vm_is_unfinished(f->plan, old, t->vm))
		return false;
	return (behind && (t->state != TASK_TODO || t->step->follows)) ||
	       task_is_edited(t, old, f->plan->model);
}

void
forecast_about(struct forecast *f, const struct edits *edits)
{
	const size_t *i;

	if (!edits->difference.any ||
	    !(f->plan->partial || absence_exists(&f->plan->absence) || plan_found_cluster(f->plan)))
		return;
	f->edit = edits->difference;
	vec_each(i, &f->plan->order)
		f->tasks[*i].of_edit = task_is_of_edit(f, f->plan->tasks.at[*i], &edits->from);
}

/* Repairs and unfinished work stay in sight. So do the steps of a storage edit, and work on a VM's
 * disk, whose check knows more than the cluster file. */
bool
forecast_is_routine(const struct forecast *f, const struct task *t)
{
	bool of_storage = t->step->per == FOR_LUN || t->step->per == FOR_TARGET;

	if (!f->tasks[t->index].of_edit || !forecast_lists(f, t) || of_storage ||
	    task_risk(t) > RISK_REVERSIBLE || t->undo || forecast_restarts(t) || t->refused ||
	    f->tasks[t->index].objection || f->tasks[t->index].no_room)
		return false;
	if (forecast_outlook(f, t) == OUTLOOK_EXPECTED || task_gives(t, "backup.installed"))
		return true;
	if (f->edit.beyond_vms || word_in("vm/disk vm/move vm/grow", t->step->id))
		return false;
	return t->vm || t->step->away;
}

bool
forecast_announced(void *forecast, const struct task *t)
{
	const struct forecast *f = forecast;
	const struct task *own = plan_task(f->plan, t->key);

	return own && forecast_lists(f, own);
}
