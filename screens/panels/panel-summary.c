/* The lines above a panel's buttons: what Apply will do, what it is doing, or how it has ended. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/advice.h"
#include "engine/view/panel-result.h"
#include "engine/view/viewcommands.h"
#include "tui/glyph.h"
#include "wizard/approval.h"
#include "wizard/drills.h"
#include "wizard/wizardcockpit.h"

enum { BAR_COLUMNS = 12, RUN_ROWS = 3, NAMED_MAX = 4 };

/* "Connect the LUN (vm)": the title has said what kind of object it is. */
static void
title_add(struct str *out, const struct task *t)
{
	const char *kind = t->vm ? "VM" : "LUN";
	const char *name = t->vm ? t->vm->name : t->lun ? t->lun->name : NULL;

	if (name && strstr(t->step->title, kind))
		str_addf(out, "%s (%s)", t->step->title, name);
	else
		task_title(out, t);
}

static void
call_add(struct str *out, const struct task *t)
{
	CLEAN_STR title = STR_INIT(PANEL_TEXT_BYTES), where = STR_INIT(PANEL_TEXT_BYTES);

	title_add(&title, t);
	task_places(t, &where);
	str_addf(out, _("%s on %s"), str_text(&title), str_text(&where));
}

/* ---- before ---- */

/* "a, b, c, d (+2)" */
struct names {
	struct str text;
	size_t n;
};

static void
name_add(struct names *all, const char *name)
{
	if (all->n++ < NAMED_MAX)
		str_addf(&all->text, "%s%s", all->text.len ? ", " : "", name);
}

static const char *
names_text(struct names *all)
{
	if (all->n > NAMED_MAX)
		str_addf(&all->text, " (+%zu)", all->n - NAMED_MAX);
	return str_text(&all->text);
}

static void
restarts_add(struct str *out, const struct forecast *f)
{
	struct names nodes = { STR_INIT(PANEL_TEXT_BYTES), 0 };
	const struct node *n;
	struct task *const *t;

	vec_each(n, &f->plan->model->nodes)
		vec_each(t, &f->plan->tasks)
			if (forecast_lists(f, *t) && forecast_restarts(*t) &&
			    task_may_run_on(*t, n)) {
				name_add(&nodes, n->name);
				break;
			}
	if (nodes.n)
		str_addf(out, _(" May restart: %s."), names_text(&nodes));
	str_done(&nodes.text);
}

static void
erasures_add(struct str *out, const struct forecast *f)
{
	struct names objects = { STR_INIT(PANEL_TEXT_BYTES), 0 };
	struct task *const *t;

	vec_each(t, &f->plan->tasks) {
		CLEAN_STR object = STR_INIT(PANEL_TEXT_BYTES);

		if (!forecast_lists(f, *t) || task_risk(*t) != RISK_DESTRUCTIVE)
			continue;
		task_object(*t, &object);
		name_add(&objects, object.len ? object.s : (*t)->step->title);
	}
	if (objects.n)
		str_addf(out, _("ERASES %s. Where there is data, you must type the name first."),
			 names_text(&objects));
	str_done(&objects.text);
}

/* With Next as the button, it is about this chapter alone. */
static void
work_add(struct str *out, const struct forecast *f, const struct plan *p, enum press press)
{
	const char *who = press == PRESS_APPLY   ? _("Apply")
			  : press == PRESS_BUILD ? _("Build")
						 : _("This chapter");
	size_t changes = forecast_listed(f), tests = f->count[OUTLOOK_TEST];
	CLEAN_STR takes = STR_INIT(64);
	struct review_totals totals;

	review_count(p, &totals);
	estimate_add(&takes, totals.about_ms);
	if (changes > 1 && f->count[OUTLOOK_EXPECTED])
		str_addf(out, _("%s makes up to %zu changes"), who, changes);
	else if (changes)
		str_addf(out, P_("%s makes %zu change", "%s makes %zu changes", changes), who,
			 changes);
	else
		str_addf(out, P_("%s runs %zu test", "%s runs %zu tests", tests), who, tests);
	if (!totals.about_ms)
		str_addc(out, '.');
	else
		str_addf(out, p->simulated ? _(", in about %s on real machines.")
					   : _(", in about %s."), str_text(&takes));
}

static void
prospect_make(struct chapters *s, enum press press)
{
	struct prospect *p = &s->prospect;
	const char *only[2];
	struct selection sel;

	if (p->known && p->press == press && (p->changes == s->w->view->changes || s->w->running))
		return;
	p->known = true;
	p->press = press;
	p->changes = s->w->view->changes;
	str_clear(&p->text);
	str_clear(&p->erases);
	if (press == PRESS_APPLY)
		panel_selection(s, only, &sel);
	else
		wizard_selection(s->w, press == PRESS_BUILD ? SCOPE_ALL : SCOPE_CHAPTER,
				 chapters_chapter(s)->chapter, only, &sel);
	struct plan *plan = wizard_plan(s->w, &sel);
	struct forecast *f = plan ? forecast_of_known(plan, s->w->ws.plan) : NULL;

	if (f) {
		work_add(&p->text, f, plan, press);
		restarts_add(&p->text, f);
		erasures_add(&p->erases, f);
	}
	forecast_free(f);
	plan_free(plan);
}

static void
unfinished_say(struct page_lines *out, const struct chapters *s)
{
	size_t first = panel_first_unfinished(s);
	CLEANUP(freep) char *text = xasprintf(_("Apply begins with the unfinished chapter %d."),
					      panel_number(s, first));

	if (first < s->page && first < s->w->view->chapters.n)
		page_say(out, ROLE_WARN, text);
}

/* ---- during ---- */

/* The task that has been at work for the longest, so that the line can be read. */
static const struct task *
task_at_work(const struct wizard *w)
{
	const struct task *found = NULL;
	struct task *const *t;

	vec_each(t, &w->run_plan->tasks)
		if ((*t)->state >= TASK_ASKING && (*t)->state <= TASK_VERIFYING &&
		    (!found || (*t)->since_ms < found->since_ms))
			found = *t;
	return found;
}

static void
progress_say(struct page_lines *out, const struct wizard *w, const char *doing)
{
	CLEAN_STR count = STR_INIT(64);
	size_t done = 0, total = 0;
	struct task *const *t;

	vec_each(t, &w->run_plan->tasks) {
		if (w->mode != MODE_CHECK && !wizard_has_listed(w, *t))
			continue;
		total++;
		done += (*t)->state >= TASK_OK ||
			((*t)->state == TASK_TODO && w->mode == MODE_CHECK);
	}
	if (total)
		str_addf(&count, _("%zu of %zu"), done, total);
	paint_gauge(out->a, out->y, 0, BAR_COLUMNS, ROLE_BUSY, (long)done, (long)total);
	paint_clip(out->a, out->y, BAR_COLUMNS + 1, out->a->w - BAR_COLUMNS - 1, ROLE_TEXT, doing,
		   CLIP_END);
	paint_right(out->a, out->y++, 0, out->a->w, ROLE_DIM, str_text(&count));
}

static void
run_say(struct page_lines *out, const struct wizard *w)
{
	const struct task *t = w->running && w->mode != MODE_CHECK ? task_at_work(w) : NULL;
	CLEAN_STR line = STR_INIT(PANEL_TEXT_BYTES), spent = STR_INIT(64);
	int end = out->y + RUN_ROWS;

	if (t)
		duration_add(&spent, (loop_now_ms(w->loop) - t->since_ms) / 1000 * 1000);
	if (t && t->progress_total) {
		str_clear(&spent);
		task_progress_add(&spent, t);
	}
	if (w->running)
		progress_say(out, w,
			     t ? _(task_state_words[t->state]) : _("Checking the machines"));
	if (t) {
		task_places(t, &line);
		str_add(&line, _(": "));
		title_add(&line, t);
		if (loop_now_ms(w->loop) - t->since_ms >= 1000)
			str_addf(&line, " %s %s", glyph(GLYPH_DOT), str_text(&spent));
		paint_clip(out->a, out->y++, 0, out->a->w, ROLE_BUSY, str_text(&line), CLIP_MIDDLE);
		str_clear(&line);
		str_add(&line, "$ ");
	}
	if (t && view_main_command(w->view, run_values(w->run), t, &line))
		paint_clip(out->a, out->y, 0, out->a->w, ROLE_DIM, str_text(&line), CLIP_END);
	out->y = end;
}

/* ---- after ---- */

static void
trouble_say(struct page_lines *out, const struct view *v, const struct task *t)
{
	enum role role = t->state == TASK_FAILED ? ROLE_FAIL : ROLE_WARN;
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	call_add(&text, t);
	str_addf(&text, "%s%s", _(": "), _(view_words[view_task_word(t)]));
	page_say(out, role, str_text(&text));
	str_clear(&text);
	advice_add(&text, view_reason(t));
	page_say(out, ROLE_TEXT, str_text(&text));
	str_clear(&text);
	if (t->state != TASK_DECLINED)
		advice_add(&text, view_hint(v, t));
	page_say(out, ROLE_TEXT, str_text(&text));
}

static void
held_say(struct page_lines *out, const struct task *t, const char *why)
{
	CLEAN_STR call = STR_INIT(PANEL_TEXT_BYTES);
	CLEANUP(freep) char *first = xstrndup(why, strcspn(why, "\n"));

	call_add(&call, t);
	CLEANUP(freep) char *text = xasprintf(_("The run has stopped before: %s"), str_text(&call));

	page_say(out, ROLE_WARN, text);
	page_say(out, ROLE_TEXT, first);
	page_say(out, ROLE_TEXT, _("Retry lists the remaining changes for your approval."));
}

int
panel_warnings_paint(struct chapters *s, const struct area *a, int room)
{
	struct page_lines out = { a, 0 };
	struct facts_warnings all = { 0 };
	size_t shown = 0;

	if (room > 0)
		facts_warnings(&all, s->w->view, chapters_chapter(s)->chapter);
	for (; shown < all.n; shown++) {
		CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

		str_add(&text, _("Warning: "));
		advice_add(&text, all.at[shown].text);
		if (out.y + paint_wrap_rows(a->w, text.s) + (shown + 1 < all.n) > room)
			break;
		page_say(&out, ROLE_WARN, text.s);
	}
	size_t n = all.n - shown;
	CLEANUP(freep) char *rest = xasprintf(
		shown ? P_("%zu more warning: see its task.",
			   "%zu more warnings: see their tasks.", n)
		      : P_("%zu warning: see its task.", "%zu warnings: see their tasks.", n), n);

	if (n)
		page_say(&out, ROLE_WARN, rest);
	vec_free(&all);
	return out.y;
}

static void
done_say(struct page_lines *out, struct chapters *s, bool ran)
{
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES), took = STR_INIT(64);

	duration_add(&took, s->outcome.wall_ms);
	if (ran && s->outcome.wall_ms)
		str_addf(&text, _("Done in %s. "), str_text(&took));
	facts_result_add(&text, s->w->view, wizard_verdict(s->w), chapters_chapter(s)->chapter);
	page_say(out, panel_word(s, s->page) == VIEW_OK ? ROLE_OK : ROLE_TEXT, str_text(&text));
}

static void
idle_say(struct page_lines *out, struct chapters *s)
{
	bool x = panel_is_extra(s);
	bool ran = s->outcome.known && s->outcome.page == s->page;
	const struct task *trouble = panel_trouble(s);
	enum press press = panel_right(s);

	if (ran && s->outcome.text.len && (!trouble || x)) {
		page_say(out, s->outcome.code == EXIT_STOPPED ? ROLE_TEXT : ROLE_FAIL,
		    str_text(&s->outcome.text));
	} else if (trouble && approval_held(s->w, trouble)) {
		held_say(out, trouble, approval_held(s->w, trouble));
	} else if (trouble) {
		trouble_say(out, s->w->view, trouble);
	} else if (press == PRESS_CHECK) {
		page_say(out, ROLE_TEXT, _("The machines have not been checked yet."));
	} else if (s->settings.draft && press != PRESS_APPLY) {
		page_say(out, ROLE_TEXT, _("These settings are saved in the cluster file when you "
					   "go on."));
	} else if (s->settings.draft) {
		page_say(out, ROLE_TEXT, _("Apply saves these settings in the cluster file, and "
					   "checks the machines against them first."));
	} else if (press == PRESS_BUILD || panel_has_work(s)) {
		prospect_make(s, press);
		if (ran && s->outcome.code == EXIT_STOPPED)
			page_say(out, ROLE_WARN, _("Stopped. The finished tasks are kept."));
		if (x)
			page_say(out, ROLE_WARN, _("The cluster must be built first."));
		else if (press == PRESS_APPLY)
			unfinished_say(out, s);
		page_say(out, ROLE_TEXT, str_text(&s->prospect.text));
		page_say(out, ROLE_FAIL, str_text(&s->prospect.erases));
	} else if (chapters_chapter(s)->n) {
		done_say(out, s, ran);
	} else if (chapters_at_drills(s)) {
		page_say(out, ROLE_TEXT, _("Drills are optional. Apply never runs one."));
	} else {
		page_say(out, ROLE_TEXT, chapters_empty_text(s));
	}
}

/* Its result need not wait for the check that follows it. */
static bool
change_has_ended(const struct chapters *s)
{
	return wizard_checking(s->w) && !s->w->change && panel_is_extra(s) && s->outcome.known &&
	       s->outcome.page == s->page && !s->outcome.code;
}

int
panel_summary_paint(struct chapters *s, const struct area *a)
{
	const struct page_type *type = page_type(s, s->page);
	struct page_lines out = { a, 0 };

	if (activity_runs(s->w))
		page_say(&out, ROLE_BUSY, working_hint(s->w));
	else if (change_has_ended(s) && type->say && type->say(s, &out))
		progress_say(&out, s->w, _("Checking the machines"));
	else if (s->w->running || s->w->change)
		run_say(&out, s->w);
	else if (!type->say || !type->say(s, &out))
		idle_say(&out, s);
	return out.y;
}
