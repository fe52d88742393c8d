/* What the buttons of a panel do, and what follows when a run ends. Only simulated machines are
 * changed at once: for all others, Apply and Build open the preview, whose focus is on Back. */
#include "screens/panels/page.h"
#include "screens/panels/panel-host.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/advice.h"
#include "engine/view/panel-facts.h"
#include "screens/cockpit/screen.h"
#include "wizard/approval.h"
#include "wizard/change.h"
#include "wizard/wizardcockpit.h"

/* ---- pages ---- */

static void
page_show(struct chapters *s, size_t page)
{
	size_t last = s->w->view->chapters.n - 1;

	s->page = page = host_page(s, page);
	s->prospect.known = false;
	s->file_refusal = (struct err){ 0 };
	change_check_file(s->w, &s->file_refusal);
	chapters_matrix_go(s, page < last ? page : last);
	panel_form_make(s);
}

/* The screen stays, with its page. False if the file cannot be opened: the screen is then gone. */
static bool
cluster_reopen(struct chapters *s)
{
	struct wizard *w = s->w;
	CLEANUP(freep) char *path = xstrdup(w->ws.path);
	struct err err = { 0 }, first = { 0 };

	while (app_top(w->app) != &s->screen)
		app_pop(w->app);
	panel_form_drop(s);
	if (wizard_open(w, path, w->ws.world, change_first_error, &first, &err)) {
		app_close(w->app, &s->screen);
		wizard_error(w, first.code ? &first : &err);
		return false;
	}
	s->stale = false;
	s->in_list = true;
	page_show(s, s->page);
	return true;
}

static bool
cluster_recheck(struct chapters *s)
{
	if (!cluster_reopen(s))
		return false;
	s->following = s->outcome.known = false;
	wizard_check(s->w);
	return true;
}

/* Writes edited settings, and checks the machines against them. */
bool
panel_save(struct chapters *s)
{
	struct err err = { 0 };

	if (!panel_form_commit(s, false))
		return false;
	if (!s->settings.draft)
		return true;
	if (change_prepare(s->w, &err) || chapter_settings_save(&s->settings, &err)) {
		wizard_error(s->w, &err);
		return false;
	}
	return cluster_recheck(s);
}

/* Tasks that had to wait for an earlier chapter can be checked now. */
static void
check_if_stale(struct chapters *s)
{
	const char *only[2];
	struct selection sel;
	struct task *const *t;

	if (!s->stale || s->w->running || s->w->change || panel_is_extra(s) ||
	    panel_first_unfinished(s) != s->page)
		return;
	vec_each(t, &s->w->ws.plan->tasks)
		if ((*t)->step->chapter == chapters_chapter(s)->chapter &&
		    ((*t)->state == TASK_BLOCKED || view_task_word(*t) >= VIEW_UNKNOWN)) {
			wizard_selection(s->w, SCOPE_CHAPTER, (*t)->step->chapter, only, &sel);
			wizard_run(s->w, MODE_CHECK, &sel, NULL);
			return;
		}
}

bool
panel_go(struct chapters *s, size_t page)
{
	if (page == s->page || page >= panel_pages(s))
		return true;
	if (s->w->offline)
		return false;
	if (s->w->setup.host) {
		app_say(s->w->app, ROLE_HINT, "%s",
			_("Each chapter is an exercise of its own. F8 lists them."));
		return false;
	}
	if (!panel_is_extra(s) && !panel_save(s))
		return false;
	s->following = false;
	s->queued = PRESS_NOTHING;
	if (s->focus == ON_FORM)
		s->focus = ON_NEXT;
	page_show(s, page);
	return true;
}

void
panel_back(struct chapters *s)
{
	if (s->page && !s->w->setup.host && !s->w->offline)
		panel_go(s, s->page - 1);
	else if (!panel_is_busy(s))
		app_back(s->w->app);
}

/* ---- applying ---- */

static void
run_directly(struct chapters *s, const struct selection *sel)
{
	struct wizard *w = s->w;
	struct plan *plan = wizard_plan(w, sel);
	struct forecast *forecast = plan ? forecast_of_known(plan, w->ws.plan) : NULL;

	if (plan && wizard_run(w, MODE_APPLY, sel, forecast))
		chapters_follow(w, true);
	else
		change_cancel(w);
	forecast_free(forecast);
	plan_free(plan);
}

static bool
runs_directly(const struct chapters *s, enum press press)
{
	return s->w->setup.host || (press != PRESS_PREVIEW && s->w->ws.world == WORLD_SIMULATED);
}

/* Goes to the first panel up to `last` whose settings are incomplete. */
static bool
must_wait(struct chapters *s, size_t last)
{
	size_t page;
	const char *lacks = panel_lacks(s, last, &page);
	CLEANUP(freep) char *text = lacks ? xstrdup(lacks) : NULL;

	s->in_list |= text != NULL;
	if (text && panel_go(s, page))
		app_say(s->w->app, ROLE_WARN, "%s", text);
	return text != NULL;
}

/* An adopted cluster is changed one step at a time, from the matrix. */
static void
apply(struct chapters *s, enum press press)
{
	const char *only[2];
	struct selection sel;

	if (!panel_save(s))
		return;
	bool builds = panel_press_builds(s, press);

	if (must_wait(s, builds ? SIZE_MAX : s->page))
		return;
	panel_selection(s, only, &sel);
	if (wizard_checking(s->w))
		s->queued = press;
	else if (s->w->ws.model.cluster.adopted)
		panel_press(s, PRESS_TASKS);
	else if (builds)
		screen_review(s->w, MODE_APPLY, &(struct selection){ 0 });
	else if (runs_directly(s, press))
		run_directly(s, &sel);
	else
		screen_review(s->w, MODE_APPLY, &sel);
}

static void
tasks_open(struct chapters *s)
{
	const struct task *t = panel_trouble(s);
	struct task *const *warned;

	if (!t && (panel_is_extra(s) || s->w->ws.model.cluster.adopted))
		t = view_trouble(s->w->view, NULL);
	vec_each(warned, &s->w->ws.plan->tasks)
		if (!t && (*warned)->step->chapter == chapters_chapter(s)->chapter &&
		    view_warns(s->w->view, *warned))
			t = *warned;
	if (s->focus != ON_RAIL)
		s->focus = ON_NEXT;
	if (t)
		chapters_go_task(s, t);
	else if (chapters_chapter(s)->n)
		s->in_list = false;
}

void
panel_press(struct chapters *s, enum press press)
{
	struct page_button own;

	if (press != PRESS_OWN_MIDDLE && press != PRESS_TASKS && host_blank_focus(s)) {
		app_say(s->w->app, ROLE_WARN, "%s", _("Fill in this field first."));
		return;
	}
	switch (host_press(s, press)) {
	case PRESS_OWN_MIDDLE:
	case PRESS_OWN_RIGHT:
		if (page_button(s, press == PRESS_OWN_RIGHT ? ON_NEXT : ON_MIDDLE, &own))
			own.press(s);
		break;
	case PRESS_PREVIEW:
	case PRESS_APPLY:
	case PRESS_BUILD:
	case PRESS_RETRY:
		if (!panel_is_busy(s))
			apply(s, press);
		break;
	case PRESS_TASKS:
		if (panel_save(s))
			tasks_open(s);
		break;
	case PRESS_NEXT:
		if (panel_go(s, s->page + 1))
			check_if_stale(s);
		break;
	case PRESS_CHECK:
		if (panel_save(s) && !s->w->running)
			wizard_check(s->w);
		break;
	case PRESS_DRILLS: screen_drills(s->w, NULL); break;
	case PRESS_COCKPIT: screen_cockpit(s->w); break;
	default: break;
	}
}

/* ---- what the wizard reports ---- */

void
panel_began(struct chapters *s)
{
	const struct wizard *w = s->w;
	bool whole = approval_is_active(w) && w->mode == MODE_APPLY && !w->change &&
		     w->run_plan->tasks.n == w->ws.plan->tasks.n;
	struct task *const *t;

	vec_each(t, &w->run_plan->tasks)
		whole &= (*t)->part != PART_CONTEXT || (*t)->precaution;
	s->ran = whole && !panel_is_extra(s) ? RAN_BUILD : RAN_PART;
	if (s->ran == RAN_BUILD)
		s->focus = ON_NEXT;
}

static bool
is_changing(const struct chapters *s, size_t page)
{
	struct task *const *t;

	vec_each(t, &s->w->run_plan->tasks)
		if ((*t)->step->chapter->number == panel_number(s, page) &&
		    (*t)->state >= TASK_APPLYING && (*t)->state <= TASK_VERIFYING)
			return true;
	return false;
}

/* Chapters overlap in a build. It leaves a panel only when nothing runs there any more. */
static void
build_follow(struct chapters *s)
{
	for (size_t page = 0; page < s->w->view->chapters.n; page++) {
		if (!is_changing(s, page))
			continue;
		if (page != s->page && !is_changing(s, s->page))
			page_show(s, page);
		return;
	}
}

/* A run of many chapters takes the panel along, once this one is done. */
void
panel_follow(struct chapters *s)
{
	if (!s->w->running || wizard_checking(s->w) || s->w->change)
		return;
	size_t first = panel_first_unfinished(s);

	if (s->following && s->ran == RAN_BUILD)
		build_follow(s);
	else if (s->following && first > s->page && first < s->w->view->chapters.n &&
	    panel_word(s, first) == VIEW_RUNNING && !s->w->asked.n &&
	    (s->w->run_plan->tasks.at[s->w->run_plan->tasks.n - 1]->step->chapter->number >=
	     panel_number(s, first)))
		page_show(s, first);
	s->outcome.known = false;
	if (s->following)
		s->outcome.page = s->page;
}

static void
queued_press(void *ctx)
{
	struct chapters *s = ctx;
	enum press press = s->queued;

	s->queued = PRESS_NOTHING;
	if (app_top(s->w->app) != &s->screen || (press != PRESS_BUILD && !s->in_list))
		return;
	if (press == PRESS_BUILD ? panel_can_build(s)
				 : press >= PRESS_OWN_MIDDLE || panel_right(s) == PRESS_APPLY ||
					   panel_middle(s) == PRESS_PREVIEW)
		panel_press(s, press);
}

/* A check that came too early must not count as a fault once the work before it is done. */
static void
early_checks_wait(struct wizard *w)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if ((*t)->state == TASK_UNKNOWN && facts_word(w->ws.plan, *t) == VIEW_STOPPED)
			(*t)->state = w->known.at[(*t)->index] = TASK_BLOCKED;
}

void
panel_looked(struct chapters *s)
{
	size_t first = panel_first_unfinished(s), last = s->w->view->chapters.n - 1;

	early_checks_wait(s->w);
	s->prospect.known = false;
	for (size_t page = last + 1; page < panel_pages(s); page++)
		if (panel_word(s, page) > VIEW_OK)
			first = last = page; /* a pending change explains the chapters' work */
	if (s->following && s->in_list && !panel_is_extra(s) && first != s->page &&
	    !s->settings.draft) {
		s->queued = s->queued == PRESS_BUILD ? PRESS_BUILD : PRESS_NOTHING;
		page_show(s, first < last ? first : last);
	} else if (s->opened && s->opened->checked) {
		s->opened->checked(s);
	}
	if (s->focus == ON_NEXT && !s->queued)
		host_blank_focus(s);
	s->following = false;
	if (run_code(s->w->run) == EXIT_STOPPED)
		s->queued = PRESS_NOTHING;
	if (s->queued)
		loop_defer(s->w->loop, queued_press, s);
}

static struct chapters *
panels_of(const struct wizard *w)
{
	struct chapters *s = (struct chapters *)w->chapters;

	return s && app_has(w->app, w->chapters) ? s : NULL;
}

static void
outcome_keep(struct chapters *s, int code, const char *text)
{
	struct run_stats st = { 0 };

	if (s->w->run)
		run_stats(s->w->run, &st);
	s->outcome.known = true;
	s->outcome.code = code;
	s->outcome.wall_ms = st.wall_ms - s->w->asked_ms;
	s->prospect.known = s->following = false;
	str_clear(&s->outcome.text);
	advice_add(&s->outcome.text, text);
}

/* The panel of the task that has stopped the build, or else the last one that a build has. */
static size_t
build_end_page(const struct chapters *s)
{
	size_t first = panel_first_unfinished(s), page = first;

	/* A node that is lost in one chapter leaves tasks of earlier ones unknown. */
	for (; page < s->w->view->chapters.n; page++)
		if (panel_word(s, page) == VIEW_FAILED)
			return page;
	for (page = first; page < s->w->view->chapters.n; page++)
		if (panel_word(s, page) >= VIEW_DECLINED)
			return page;
	if (first < s->w->view->chapters.n)
		return first;
	for (page = 0; page < first; page++)
		if (!strcmp(page_id(s, page), "ha"))
			return page;
	return s->page;
}

bool
chapters_applied(struct wizard *w, int code)
{
	struct chapters *s = panels_of(w);
	const struct err *err = &w->run_error;

	if (!s)
		return false;
	CLEANUP(freep) char *text = xasprintf("%s\n%s", err->what, err->hint);

	if (s->ran == RAN_BUILD && s->following && s->in_list) {
		page_show(s, build_end_page(s));
		s->outcome.page = s->page;
	}
	s->stale = true;
	outcome_keep(s, code, err->code && err->code != E_CANCELLED ? text : "");
	if (s->in_list && s->focus != ON_RAIL)
		s->focus = ON_NEXT;
	return s->in_list;
}

bool
chapters_reread(struct wizard *w)
{
	struct chapters *s = panels_of(w);

	if (!s)
		return false;
	s->queued = PRESS_NOTHING;
	struct model *draft = panel_form_lift(s);

	if (cluster_recheck(s))
		panel_form_resume(s, draft);
	else
		chapter_settings_discard(draft);
	return true;
}

bool
chapters_change_reopen(struct wizard *w)
{
	struct chapters *s = panels_of(w);

	if (!s || !s->change)
		return false;
	cluster_reopen(s);
	return true;
}

bool
chapters_change_review(struct wizard *w, const struct selection *sel)
{
	struct chapters *s = panels_of(w);

	if (!s || !s->change || !runs_directly(s, s->change))
		return false;
	run_directly(s, sel);
	return true;
}

/* A change that has applied nothing has put the old file back, and opened it again. */
bool
chapters_change_over(struct wizard *w, int code)
{
	struct chapters *s = panels_of(w);

	if (!s || !s->change)
		return false;
	s->change = PRESS_NOTHING;
	bool told = w->checked && (!code || code == EXIT_STOPPED || panel_trouble(s));

	outcome_keep(s, code, told ? "" : str_text(&w->cockpit->outcome));
	str_clear(&w->cockpit->outcome);
	if (page_type(s, s->outcome.page)->change_over)
		page_type(s, s->outcome.page)->change_over(s);
	if (w->change)
		return true;
	if (!w->checked)
		wizard_check(w);
	else if (code != EXIT_STOPPED)
		wizard_verdict_look(w);
	app_refresh(w->app);
	return true;
}

/* ---- the screen ---- */

void
panel_init(struct chapters *s, size_t page)
{
	s->focus = ON_NEXT;
	s->outcome.text = s->prospect.text = s->prospect.erases = STR_INIT(PANEL_TEXT_BYTES);
	panel_rail_init(s);
	page_show(s, page);
}

void
panel_free(struct chapters *s)
{
	panel_form_drop(s);
	page_states_free(s);
	list_done(&s->rail);
	vec_free(&s->rail_rows);
	str_done(&s->outcome.text);
	str_done(&s->prospect.text);
	str_done(&s->prospect.erases);
}
