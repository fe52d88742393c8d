/* The list of a preview: the tasks of one step share an entry. */
#include "engine/view/review-summary.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/estimate.h"
#include "engine/view/viewcommands.h"
#include "engine/view/wording.h"

enum { TEXT_BYTES = 16 * 1024, OBJECTS_APART = 3 /* more LUNs or VMs share an entry */ };

static bool
same_object(const struct task *a, const struct task *b)
{
	return a->lun == b->lun && a->vm == b->vm && a->target == b->target;
}

size_t
entry_objects(const struct review_entry *e)
{
	size_t n = 0;

	for (size_t i = 0; i < e->tasks.n; i++) {
		size_t first = 0;

		while (!same_object(e->tasks.at[first], e->tasks.at[i]))
			first++;
		n += first == i;
	}
	return n;
}

/* ---- which tasks ---- */

static bool
chapter_changes(const struct forecast *f, const struct chapter *c)
{
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		if ((*t)->step->chapter == c && forecast_lists(f, *t))
			return true;
	return false;
}

static bool
task_is_shown(const struct forecast *f, const struct task *t, unsigned flags)
{
	if (t->part == PART_CONTEXT || (flags & ENTRIES_BRIEF && forecast_is_routine(f, t)))
		return false;
	if (flags & ENTRIES_ALL)
		return true;
	if (!(flags & ENTRIES_OFFLINE))
		return forecast_lists(f, t);
	if (forecast_lists(f, t))
		return true;
	return forecast_outlook(f, t) == OUTLOOK_TEST && !chapter_changes(f, t->step->chapter);
}

static bool
is_marked(const void *marks, const struct task *t)
{
	return ((const bool *)marks)[t->index];
}

static void
entry_time(struct review_entry *e, const struct plan *p)
{
	CLEANUP(freep) bool *marks = xcalloc(p->tasks.n + 1, sizeof *marks);
	const struct task **t;

	vec_each(t, &e->tasks)
		marks[(*t)->index] = (*t)->state != TASK_OK;
	if (e->tasks.n > 1)
		e->takes_ms = plan_real_ms(p, is_marked, marks);
	else if (marks[e->tasks.at[0]->index])
		e->takes_ms = task_real_ms(p, e->tasks.at[0]);
}

static void
line_hash(void *hash, const char *text)
{
	*(uint64_t *)hash = *(uint64_t *)hash * 31 + hash64(text, strlen(text));
}

/* Distributes the tasks of one step over new entries. mains: by task index, for the hash of the
 * main commands; NULL if they may differ within an entry. */
static void
step_split(struct review_entries *out, const struct forecast *f, const struct review_entry *step,
	   uint64_t *mains)
{
	bool apart = entry_objects(step) <= OBJECTS_APART;
	size_t from = out->list.n;
	const struct task **t;

	vec_each(t, &step->tasks) {
		size_t i = from;

		if (mains && apart)
			view_commands(f->view, NULL, *t, COMMANDS_MAIN, line_hash,
				      &mains[(*t)->index]);
		for (; i < out->list.n; i++) {
			const struct task *first = out->list.at[i].tasks.at[0];

			if (first->undo == (*t)->undo && (!apart || same_object(first, *t)) &&
			    (!mains || mains[first->index] == mains[(*t)->index]) &&
			    forecast_lists(f, first) == forecast_lists(f, *t))
				break;
		}
		if (i == out->list.n)
			vec_push(&out->list, (struct review_entry){ 0 });
		vec_push(&out->list.at[i].tasks, *t);
	}
}

void
review_entries_make(struct review_entries *out, const struct forecast *f, unsigned flags)
{
	const struct plan *p = f->plan;
	CLEANUP(freep) uint64_t *mains =
		flags & ENTRIES_OFFLINE ? xcalloc(p->tasks.n + 1, sizeof *mains) : NULL;
	struct review_entry step = { 0 }, *e;

	review_entries_done(out);
	for (size_t i = 0; i < p->tasks.n; i++) {
		if (task_is_shown(f, p->tasks.at[i], flags))
			vec_push(&step.tasks, p->tasks.at[i]);
		if (i + 1 < p->tasks.n && p->tasks.at[i + 1]->step == p->tasks.at[i]->step)
			continue;
		step_split(out, f, &step, mains);
		step.tasks.n = 0;
	}
	vec_free(&step.tasks);
	vec_each(e, &out->list)
		entry_time(e, p);
}

void
review_entries_done(struct review_entries *entries)
{
	struct review_entry *e;

	vec_each(e, &entries->list)
		vec_free(&e->tasks);
	vec_free(&entries->list);
}

void
review_chapter_entry(const struct review_entries *entries, const struct forecast *f,
		     const struct chapter *c, struct review_entry *ret)
{
	const struct review_entry *e;
	struct task *const *t;

	*ret = (struct review_entry){ 0 };
	vec_each(t, &f->plan->tasks)
		if ((*t)->step->chapter == c &&
		    (forecast_lists(f, *t) || forecast_outlook(f, *t) == OUTLOOK_TEST))
			vec_push(&ret->tasks, *t);
	if (ret->tasks.n) {
		entry_time(ret, f->plan);
		return;
	}
	vec_each(e, &entries->list)
		for (size_t i = 0; i < e->tasks.n && e->tasks.at[0]->step->chapter == c; i++)
			vec_push(&ret->tasks, e->tasks.at[i]);
}

/* ---- in words ---- */

/* Each LUN is named, since one may keep its data while another is erased. */
static void
effects_add(struct str *out, const struct forecast *f, const struct review_entry *e)
{
	for (size_t i = 0; i < e->tasks.n; i++) {
		size_t first = 0;

		while (e->tasks.at[first]->lun != e->tasks.at[i]->lun)
			first++;
		if (first < i)
			continue;
		str_add(out, i ? ". " : "");
		forecast_title_add(out, f, e->tasks.at[i]);
	}
}

void
entry_title_add(struct str *out, const struct forecast *f, const struct review_entry *e)
{
	const struct task *t = e->tasks.at[0];
	size_t n = entry_objects(e);

	if (n == 1 && f)
		forecast_title_add(out, f, t);
	else if (n == 1)
		task_title(out, t);
	if (n == 1)
		return;
	if (f && t->undo && t->step->per == FOR_LUN && step_says(t->step, "undo")) {
		effects_add(out, f, e);
		return;
	}
	str_addf(out, "%s%s (", f && t->undo ? _("Undo: ") : "", t->step->title);
	if (t->vm)
		str_addf(out, P_("%zu VM", "%zu VMs", n), n);
	else if (t->lun)
		str_addf(out, P_("%zu LUN", "%zu LUNs", n), n);
	else
		str_addf(out, P_("%zu target", "%zu targets", n), n);
	str_addc(out, ')');
}

static bool
entry_runs_on(const struct review_entry *e, const struct node *node)
{
	const struct task **t;

	vec_each(t, &e->tasks)
		if ((*t)->placed ? (*t)->node == node : task_may_run_on(*t, node))
			return true;
	return false;
}

/* Its first task speaks for all: no machine has a task, or one node of several does the step. */
static bool
entry_has_one_place(const struct model *m, const struct review_entry *e)
{
	const struct task *first = e->tasks.at[0];
	const struct node *node;

	if (task_floats(first) && first->step == e->tasks.at[e->tasks.n - 1]->step)
		return true;
	vec_each(node, &m->nodes)
		if (entry_runs_on(e, node))
			return false;
	return true;
}

void
entry_places_add(struct str *out, const struct model *m, const struct review_entry *e, int columns)
{
	const struct task *first = e->tasks.at[0];
	CLEAN_STR names = STR_INIT(TEXT_BYTES);
	const struct node *node;
	size_t n = 0, hypervisors = 0;

	if (entry_has_one_place(m, e)) {
		task_places(first, &names);
		if (text_width(str_text(&names)) > columns)
			task_where(first, out);
		else
			str_add(out, str_text(&names));
		return;
	}
	vec_each(node, &m->nodes) {
		if (!entry_runs_on(e, node))
			continue;
		str_addf(&names, "%s%s", n++ ? ", " : "", node->name);
		hypervisors += (node->roles & ROLE_HYPERVISOR) != 0;
	}
	if (n == 1 || text_width(str_text(&names)) <= columns)
		str_add(out, str_text(&names));
	else if (n == hypervisors)
		str_addf(out, P_("%zu node", "%zu nodes", n), n);
	else
		str_addf(out, P_("%zu machine", "%zu machines", n), n);
}

void
entry_counts_add(struct str *out, const struct forecast *f, const struct review_entry *e)
{
	size_t changes = 0, tests = 0;
	const struct task **t;

	vec_each(t, &e->tasks) {
		changes += forecast_lists(f, *t);
		tests += forecast_outlook(f, *t) == OUTLOOK_TEST;
	}
	if (changes)
		str_addf(out, P_("%zu change", "%zu changes", changes), changes);
	else if (tests)
		str_addf(out, P_("%zu test", "%zu tests", tests), tests);
	else
		str_add(out, outlook_word(OUTLOOK_SAME));
}

const char *
entry_effect(const struct forecast *f, const struct review_entry *e, enum risk *ret_risk)
{
	enum risk risk = RISK_READ_ONLY;
	bool restarts = false;
	const struct task **t;

	vec_each(t, &e->tasks) {
		if (!forecast_lists(f, *t))
			continue;
		risk = task_risk(*t) > risk ? task_risk(*t) : risk;
		restarts |= forecast_restarts(*t);
	}
	*ret_risk = restarts && risk < RISK_DISRUPTIVE ? RISK_DISRUPTIVE : risk;
	if (risk == RISK_DESTRUCTIVE)
		return summary_label(SUMMARY_ERASES);
	if (restarts)
		return _("restart");
	return risk == RISK_DISRUPTIVE ? _("disruption") : "";
}
