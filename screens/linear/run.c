/* Runs in the linear wizard: the review before an apply or an undo, retry and skip. */
#include "screens/linear/priv.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/forecast-memory.h"
#include "engine/view/wording.h"
#include "wizard/approval.h"
#include "wizard/change.h"
#include "wizard/nas-luns.h"
#include "wizard/reread.h"

/* ---- the review ---- */

static void
review_over(void *ctx, bool started)
{
	struct linear *l = ctx;
	struct forecast *f = l->forecast;
	struct plan *p = l->reviewed_plan;

	l->forecast = NULL;
	l->reviewed_plan = NULL;
	if (!started && !l->w.change && !l->w.rereads)
		linear_say(_("Nothing was done."));
	change_cancel(&l->w);
	forecast_free(f);
	plan_free(p);
}

static void
review_answered(void *ctx, const char *answer)
{
	struct linear *l = ctx;

	if (answer)
		approval_start(&l->w, l->reviewed.undo ? MODE_UNDO : MODE_APPLY, &l->reviewed,
			       l->forecast, review_over, l);
	else
		review_over(l, false);
}

static void
changes_say(const struct forecast *f, bool is_edit)
{
	struct task *const *t;

	vec_each(t, &f->plan->tasks) {
		CLEAN_STR line = STR_INIT(4096);

		if (!forecast_lists(f, *t) || forecast_is_routine(f, *t))
			continue;
		task_places(*t, &line);
		str_add(&line, ": ");
		forecast_title_add(&line, f, *t);
		str_addf(&line, ", %s", outlook_word(forecast_outlook(f, *t)));
		if (!is_edit || task_risk(*t) > RISK_REVERSIBLE)
			str_addf(&line, ", %s", risk_sentence(task_risk(*t)));
		if (forecast_restarts(*t))
			str_addf(&line, ", %s", _("restart"));
		linear_say(str_text(&line));
	}
}

static void
totals_say(const struct forecast *f)
{
	CLEAN_STR text = STR_INIT(16 * 1024);
	struct review_totals totals;

	review_count(f->plan, &totals);
	if (!forecast_routine_add(&text, f, "o")) {
		forecast_counts_add(&text, f);
		str_addc(&text, '.');
	}
	str_addc(&text, ' ');
	forecast_risks_add(&text, f);
	if (totals.takes_s) {
		str_addc(&text, ' ');
		review_time_add(&text, &totals);
	}
	linear_say(str_text(&text));
}

static void
note_say(void *ctx, bool warning, const char *text)
{
	(void)ctx;
	(void)warning;
	linear_say(text);
}

static void
selection_keep(struct linear *l, const struct selection *sel)
{
	l->only.n = 0;
	for (size_t i = 0; sel->only && sel->only[i]; i++)
		vec_push(&l->only, sel->only[i]);
	vec_push(&l->only, NULL);
	l->reviewed = *sel;
	l->reviewed.only = sel->only ? l->only.at : NULL;
}

/* The chapters before the target's can be applied without it. */
static int
target_await(const struct wizard *w, const struct plan *p, struct err *err)
{
	const struct model *m = &w->ws.model;
	struct task *const *t;

	vec_each(t, &p->tasks) {
		if (!task_gives(*t, "lun.probed") || (*t)->undo || w->change ||
		    !nas_target_is_missing(w, m, model_target(m, (*t)->lun->target)))
			continue;
		err_set(err, E_INPUT, _("The target has not been found on the NAS yet."));
		err_hint(err, _("Create it there. In the list of chapters, apply chapter 1 and "
				"type l to check again. If its IQN differs, correct the "
				"cluster file."));
		return E_INPUT;
	}
	return 0;
}

void
linear_review(struct linear *l, const struct selection *sel)
{
	struct plan *p = reread_is_due(&l->w) ? NULL : wizard_plan(&l->w, sel);
	struct err err = { 0 };

	if (p && (plan_may_change(p, &err) || target_await(&l->w, p, &err))) {
		wizard_error(&l->w, &err);
		p = plan_free(p);
	}
	if (!p) {
		page_show(l);
		return;
	}
	if (!p->tasks.n) {
		linear_say(_("There is nothing to do here."));
		plan_free(p);
		page_show(l);
		return;
	}
	selection_keep(l, sel);
	l->reviewed_plan = p;
	l->forecast = forecast_of_known(p, l->w.ws.plan);
	if (!forecast_listed(l->forecast)) {
		linear_say(_("Nothing to change. The checks and tests run again."));
		review_answered(l, "yes");
		return;
	}
	if (l->w.change)
		forecast_about(l->forecast, &l->w.ws.edits);
	if (!l->forecast->edit.any)
		linear_say(sel->undo ? _("These tasks would be undone:")
				     : _("These changes would be made:"));
	changes_say(l->forecast, l->w.change != NULL);
	totals_say(l->forecast);
	if (!sel->vm)
		review_notes(&l->w.ws, p, !sel->through && !sel->only, note_say, NULL);
	if (l->w.run && !l->w.change) {
		edits_read(&l->w.ws);
		forecast_memory_notes(p, l->w.run, &l->w.ws.edits, note_say, NULL);
	}
	const char *name = sel->undo ? forecast_teardown_name(l->forecast) : NULL;
	const struct ask q = {
		.type = name ? ASK_NAME : ASK_CONFIRM,
		.expect = name,
		.class = ASK_REVERSIBLE,
		.id = "review",
		.title = sel->undo ? _("Tear this down now?") : _("Make these changes now?"),
	};
	linear_ask(l, &q, review_answered, l);
}

/* ---- undo ---- */

static void
dependents_answer(struct linear *l, const char *text)
{
	struct wizard *w = &l->w;

	if (!*text) {
		page_back(l);
	} else if (strcmp(text, "u") != 0) {
		linear_refuse(l);
	} else {
		l->depth--;
		vec_push(&w->dependents, NULL);
		w->dependents.n--;
		linear_review(l, &(struct selection){ .only = w->dependents.at, .undo = true });
	}
}

static void
dependents_show(struct linear *l)
{
	linear_say(str_text(&l->w.refusal));
	linear_say(_("u reviews the undo together with these steps, < goes back."));
	linear_prompt("[<]:");
}

void
linear_run_over(struct linear *l)
{
	static const struct page page = { dependents_show, dependents_answer };
	bool review = l->review_next && run_code(l->w.run) != EXIT_STOPPED;

	l->review_next = false;
	if (l->w.refusal.len && l->w.dependents.n)
		page_push(l, &page);
	else if (review)
		linear_review(l, &(struct selection){ 0 });
	else
		page_show(l);
}

/* ---- retry and skip ---- */

static bool
can_retry(const struct task *t)
{
	return t->state == TASK_FAILED || t->state == TASK_DECLINED || t->state == TASK_UNKNOWN;
}

void
linear_retry(struct linear *l)
{
	const struct plan *p = l->w.run_plan;
	VEC(const char *) steps = { 0 };

	for (size_t i = 0; p && i < p->tasks.n; i++) {
		const struct task *t = p->tasks.at[i];

		if (can_retry(t) && (!steps.n || steps.at[steps.n - 1] != t->step->id))
			vec_push(&steps, t->step->id);
	}
	if (steps.n) {
		vec_push(&steps, NULL);
		linear_review(l, &(struct selection){ .only = steps.at,
						      .undo = l->w.mode == MODE_UNDO });
	} else {
		linear_say(_("No task failed in the last run."));
		page_show(l);
	}
	vec_free(&steps);
}

static void
task_say(const char *before, const struct task *t)
{
	CLEAN_STR line = STR_INIT(4096);

	str_add(&line, before);
	task_title(&line, t);
	str_add(&line, " (");
	task_places(t, &line);
	str_add(&line, ")");
	linear_say(str_text(&line));
}

static void
running_retry(struct wizard *w)
{
	struct task **t;
	size_t n = 0;

	vec_each(t, &w->run_plan->tasks) {
		if (!can_retry(*t))
			continue;
		task_say(_("Retrying: "), *t);
		n += wizard_retry(w, *t);
	}
	if (!n)
		linear_say(_("No task of this run has failed."));
}

static bool
can_skip(const struct task *t)
{
	bool changing = t->state >= TASK_APPLYING && t->state <= TASK_VERIFYING;

	return t->step->optional && t->part != PART_CONTEXT && !changing &&
	       t->state != TASK_SKIPPED && view_task_word(t) != VIEW_OK;
}

/* Skips the task with this number, or lists the candidates. A task keeps its number during the
 * whole run, so that a task that ends meanwhile cannot shift the choice. */
static void
running_skip(struct wizard *w, const char *choice)
{
	size_t chosen = linear_number(choice, w->run_plan->tasks.n), number = 0, listed = 0;
	struct task **t;

	vec_each(t, &w->run_plan->tasks) {
		if ((*t)->step->optional && ++number == chosen && can_skip(*t)) {
			wizard_skip(w, *t);
			return;
		}
	}
	number = 0;
	vec_each(t, &w->run_plan->tasks) {
		char key[32];

		number += (*t)->step->optional;
		if (!can_skip(*t))
			continue;
		if (!listed++)
			linear_say(_("To skip an optional task, type k and its number:"));
		snprintf(key, sizeof key, "k %zu  ", number);
		task_say(key, *t);
	}
	if (!listed)
		linear_say(_("This run has no optional task left to skip."));
}

bool
linear_run_command(struct linear *l, const char *text)
{
	if (l->forecast && l->forecast->edit.any && !strcmp(text, "o")) {
		struct forecast whole = *l->forecast;

		whole.edit.any = false;
		changes_say(&whole, true);
		return true;
	}
	if (!l->w.running || activity_runs(&l->w))
		return false;
	if (!strcmp(text, "r"))
		running_retry(&l->w);
	else if (!strcmp(text, "k") || str_starts(text, "k "))
		running_skip(&l->w, text + 1 + strspn(text + 1, " "));
	else
		return false;
	return true;
}
