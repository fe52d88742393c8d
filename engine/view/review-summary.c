/* The summary of a preview: how much changes, how long it takes, what is erased and restarted. */
#include "engine/view/review-summary.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/model/typed.h"
#include "engine/plan/estimate.h"
#include "engine/view/review-notes.h"
#include "engine/view/viewpriv.h"
#include "engine/view/wording.h"

enum { ROW_BYTES = 16 * 1024, NAMED_MOST = 8, LABEL_GAP = 2 };

/* "a, b, c and 5 more" */
struct names {
	struct str text;
	size_t n;
};

static void
names_done(struct names *names)
{
	str_done(&names->text);
}

#define CLEAN_NAMES(name) CLEANUP(names_done) struct names name = { .text = STR_INIT(ROW_BYTES) }

static void
names_push(struct names *names, const char *name)
{
	if (names->n++ < NAMED_MOST)
		str_addf(&names->text, "%s%s", names->text.len ? ", " : "", name);
}

static void
names_add(struct str *out, const struct names *names)
{
	text_clean(out, str_text(&names->text), names->text.len, false);
	if (names->n > NAMED_MOST)
		str_addf(out, P_(" and %zu more", " and %zu more", names->n - NAMED_MOST),
			 names->n - NAMED_MOST);
}

/* ---- the headline ---- */

static bool
task_will_run(const void *forecast, const struct task *t)
{
	return forecast_lists(forecast, t) || forecast_outlook(forecast, t) == OUTLOOK_TEST;
}

/* Offline every task takes its time, as in the estimate of `plan`. */
static bool
task_is_planned(const void *forecast, const struct task *t)
{
	(void)forecast;
	return t->part != PART_CONTEXT;
}

static size_t
machines_count(const struct forecast *f)
{
	const struct node *node;
	size_t n = 0;

	vec_each(node, &f->plan->model->nodes) {
		struct task *const *t;
		bool changes = false;

		vec_each(t, &f->plan->tasks)
			changes |= forecast_lists(f, *t) && task_may_run_on(*t, node);
		n += changes;
	}
	return n;
}

static void
counts_add(struct str *out, const struct forecast *f, enum review_basis basis)
{
	size_t changes = forecast_listed(f), tests = f->count[OUTLOOK_TEST];

	if (basis == REVIEW_CHECKED && f->count[OUTLOOK_EXPECTED])
		str_addf(out, P_("Up to %zu change", "Up to %zu changes", changes), changes);
	else
		str_addf(out, P_("%zu change", "%zu changes", changes), changes);
	if (tests && basis != REVIEW_BY_HAND)
		str_addf(out, P_(" and %zu test", " and %zu tests", tests), tests);
}

static bool
has_work_beside_edit(const struct forecast *f)
{
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		if (forecast_lists(f, *t) && !(*t)->undo && !f->tasks[(*t)->index].of_edit)
			return true;
	return false;
}

static void
headline_add(struct str *out, const struct forecast *f, enum review_basis basis,
	     const char *request)
{
	CLEAN_STR counts = STR_INIT(256), takes = STR_INIT(64);
	bool is_built = basis == REVIEW_CHECKED || basis == REVIEW_EDIT;
	size_t n = machines_count(f);

	estimate_add(&takes, plan_real_ms(f->plan, is_built ? task_will_run : task_is_planned, f));
	counts_add(&counts, f, basis);
	bool has_routine = forecast_routine_add(out, f, request);

	if (has_routine && has_work_beside_edit(f))
		str_addf(out, _(" %s in all; about %s."), counts.s, takes.s);
	else if (has_routine)
		str_addf(out, _(" About %s in all."), takes.s);
	else if (basis == REVIEW_CHECKED && f->plan->simulated)
		str_addf(out, _("%s; about %s on real machines."), counts.s, takes.s);
	else if (is_built || f->plan->model->cluster.adopted)
		str_addf(out, P_("%s on %zu machine, in about %s.",
				 "%s on %zu machines, in about %s.", n), counts.s, n, takes.s);
	else
		str_addf(out, P_("%s on %zu new machine, in about %s.",
				 "%s on %zu new machines, in about %s.", n), counts.s, n, takes.s);
}

/* ---- the risks ---- */

static void
stops_add(struct str *out, const struct forecast *f)
{
	CLEAN_NAMES(vms);
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		if ((*t)->undo && (*t)->vm && forecast_lists(f, *t) && task_gives(*t, "ha.started"))
			names_push(&vms, (*t)->vm->name);
	if (vms.n)
		str_addf(out, P_("%zu VM: ", "%zu VMs: ", vms.n), vms.n);
	names_add(out, &vms);
}

static bool
holds_foreign_data(const struct forecast *f, const struct task *t)
{
	const struct task *seen = f->view ? plan_task(f->view->plan, t->key) : NULL;
	const char *reason = seen ? f->view->notes[seen->index].reason_id : NULL;

	return !t->undo && reason && !strcmp(reason, "foreign");
}

/* Returns true if the run would ask before it erases data that no check has found yet. */
static bool
lun_push(struct names *luns, const struct forecast *f, const struct task *t)
{
	CLEAN_STR name = STR_INIT(1024);
	bool holds_data = holds_foreign_data(f, t);
	bool unread = !t->undo && !holds_data, confirmed = f->tasks[t->index].confirmed;

	task_object(t, &name);
	if (t->lun->size) {
		str_add(&name, " (");
		typed_size_add(&name, t->lun->size);
		str_addc(&name, ')');
	}
	if (holds_data)
		str_add(&name, _(" with the FOREIGN DATA on it"));
	else if (unread && confirmed)
		str_add(&name, _(" with any data on it"));
	names_push(luns, name.s);
	return unread && !confirmed;
}

static void
part_begin(struct str *out)
{
	str_add(out, out->len ? _("; ") : "");
}

static void
asking_add(struct str *out, const struct names *luns, bool all)
{
	CLEAN_STR names = STR_INIT(ROW_BYTES);

	names_add(&names, luns);
	if (all)
		str_add(out, P_("; asks first if it holds data", "; asks first if one holds data",
				luns->n));
	else
		str_addf(out, P_("; asks first if %s holds data",
				 "; asks first if one of %s holds data", luns->n), names.s);
}

static void
erases_add(struct str *out, const struct forecast *f, enum review_basis basis)
{
	CLEAN_NAMES(luns);
	CLEAN_NAMES(vms);
	CLEAN_NAMES(others);
	CLEAN_NAMES(asking);
	struct task *const *t;

	vec_each(t, &f->plan->tasks) {
		if (!forecast_lists(f, *t) || task_risk(*t) != RISK_DESTRUCTIVE)
			continue;
		if ((*t)->vm) {
			names_push(&vms, (*t)->vm->name);
		} else if ((*t)->lun) {
			if (lun_push(&luns, f, *t))
				names_push(&asking, (*t)->lun->name);
		} else if (!strcmp((*t)->step->id, "domain/create")) {
			names_push(&others, _("the domain and its accounts"));
		} else {
			names_push(&others, (*t)->step->title);
		}
	}
	names_add(out, &luns);
	if (vms.n) {
		part_begin(out);
		str_add(out, P_("the disks of VM ", "the disks of the VMs ", vms.n));
		names_add(out, &vms);
	}
	if (others.n)
		part_begin(out);
	names_add(out, &others);
	if (asking.n && basis != REVIEW_BY_HAND)
		asking_add(out, &asking, asking.n == luns.n + vms.n + others.n);
}

static size_t
restarts_count(const struct forecast *f, const struct node *node)
{
	struct task *const *t;
	size_t n = 0;

	vec_each(t, &f->plan->tasks)
		n += forecast_lists(f, *t) && forecast_restarts(*t) && task_may_run_on(*t, node);
	return n;
}

/* Machines that restart equally often are named together. */
static void
restarts_add(struct str *out, const struct forecast *f)
{
	const struct model *m = f->plan->model;
	CLEANUP(freep) size_t *counts = xcalloc(m->nodes.n + 1, sizeof *counts);

	for (size_t i = 0; i < m->nodes.n; i++)
		counts[i] = restarts_count(f, &m->nodes.at[i]);
	for (size_t i = 0; i < m->nodes.n; i++) {
		CLEAN_NAMES(nodes);
		size_t n = counts[i];

		if (!n)
			continue;
		for (size_t k = i; k < m->nodes.n; k++)
			if (counts[k] == n) {
				names_push(&nodes, m->nodes.at[k].name);
				counts[k] = 0;
			}
		part_begin(out);
		names_add(out, &nodes);
		if (n == 1)
			str_add(out, _(" at most once"));
		else
			str_addf(out, _(" up to %zu times"), n);
	}
}

static void
disrupts_add(struct str *out, const struct forecast *f)
{
	const struct task *last = NULL;
	CLEAN_NAMES(steps);
	struct task *const *t;

	vec_each(t, &f->plan->tasks) {
		bool has_effect = (*t)->undo && step_says((*t)->step, "undo");
		CLEAN_STR title = STR_INIT(1024);

		if (!forecast_lists(f, *t) || task_risk(*t) != RISK_DISRUPTIVE ||
		    (last && (*t)->step == last->step && (!has_effect || (*t)->lun == last->lun)))
			continue;
		last = *t;
		if (has_effect)
			forecast_title_add(&title, f, last);
		else
			str_addf(&title, "%s%s", last->undo ? _("Undo: ") : "", last->step->title);
		names_push(&steps, title.s);
	}
	names_add(out, &steps);
}

/* True also for a destructive task whose check gave no result. */
static bool
may_erase(const struct forecast *f)
{
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		if (task_risk(*t) == RISK_DESTRUCTIVE && (*t)->part != PART_CONTEXT &&
		    (forecast_lists(f, *t) || forecast_outlook(f, *t) >= OUTLOOK_HELD))
			return true;
	return false;
}

void
review_summary_make(struct review_summary *out, const struct forecast *f, enum review_basis basis,
		    const char *request)
{
	struct str *spares = &out->rows[SUMMARY_SPARES];

	for (int row = 0; row < SUMMARY__COUNT; row++)
		out->rows[row] = STR_INIT(ROW_BYTES);
	if (!forecast_listed(f))
		return;
	headline_add(&out->rows[SUMMARY_HEADLINE], f, basis, request);
	stops_add(&out->rows[SUMMARY_STOPS], f);
	erases_add(&out->rows[SUMMARY_ERASES], f, basis);
	restarts_add(&out->rows[SUMMARY_RESTARTS], f);
	disrupts_add(&out->rows[SUMMARY_DISRUPTS], f);
	if (!may_erase(f))
		str_add(spares, _("Nothing will be erased."));
	if (!out->rows[SUMMARY_RESTARTS].len)
		str_addf(spares, "%s%s", spares->len ? " " : "", _("No machine will restart."));
}

void
review_summary_done(struct review_summary *s)
{
	for (int row = 0; row < SUMMARY__COUNT; row++)
		str_done(&s->rows[row]);
}

bool
review_summary_has_risk(const struct review_summary *s)
{
	for (enum summary_row row = 0; row < SUMMARY__COUNT; row++)
		if (summary_label(row) && s->rows[row].len)
			return true;
	return false;
}

/* ---- as lines ---- */

const char *
summary_label(enum summary_row row)
{
	static const char *const labels[SUMMARY__COUNT] = {
		[SUMMARY_STOPS] = N_("STOPS"),
		[SUMMARY_ERASES] = N_("ERASES"),
		[SUMMARY_RESTARTS] = N_("Restarts"),
		[SUMMARY_DISRUPTS] = N_("Disrupts"),
		[SUMMARY_WAY_BACK] = N_("Way back"),
	};

	return labels[row] ? _(labels[row]) : NULL;
}

int
summary_label_width(const struct review_summary *s)
{
	int width = 0;

	for (enum summary_row row = 0; row < SUMMARY__COUNT; row++) {
		const char *label = s->rows[row].len ? summary_label(row) : NULL;

		if (label && text_width(label) > width)
			width = text_width(label);
	}
	return width + LABEL_GAP;
}

struct labelled {
	const char *label; /* in front of the next line; then blanks */
	int width;
	void (*line)(void *ctx, const char *text);
	void *ctx;
};

static void
labelled_line(void *labelled, const char *text)
{
	struct labelled *l = labelled;
	CLEAN_STR line = STR_INIT(ROW_BYTES);

	text_pad(&line, l->label, l->width);
	str_add(&line, text);
	l->line(l->ctx, str_text(&line));
	l->label = "";
}

void
review_summary_lines(const struct review_summary *s, int columns,
		     void (*line)(void *ctx, const char *text), void *ctx)
{
	for (enum summary_row row = 0; row < SUMMARY__COUNT; row++) {
		struct labelled l = { summary_label(row), summary_label_width(s), line, ctx };

		if (s->rows[row].len && l.label)
			text_wrap(s->rows[row].s, columns - l.width, labelled_line, &l);
		else if (s->rows[row].len)
			text_wrap(s->rows[row].s, columns, line, ctx);
	}
}
