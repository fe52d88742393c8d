/* The state of each panel, what its buttons do in that state, and the hints that say so. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "engine/plan/chapter-tasks.h"
#include "engine/view/panel-facts.h"
#include "engine/view/panel-result.h"
#include "wizard/approval.h"
#include "wizard/wizardcockpit.h"

static size_t
chapter_count(const struct chapters *s)
{
	return s->w->view->chapters.n;
}

size_t
panel_pages(const struct chapters *s)
{
	return chapter_count(s) + EXTRA__COUNT;
}

int
panel_number(const struct chapters *s, size_t page)
{
	size_t chapter = page < chapter_count(s) ? page : chapter_count(s) - 1;

	return s->w->view->chapters.at[chapter].chapter->number + (int)(page - chapter);
}

const char *
panel_title(const struct chapters *s, size_t page)
{
	bool hyperv = s->w->ws.model.cluster.platform == PLATFORM_HYPERV;

	if (page < chapter_count(s))
		return s->w->view->chapters.at[page].chapter->title;
	if (page - chapter_count(s) == EXTRA_QUORUM)
		return _("Quorum move");
	return hyperv ? _("Add a disk") : _("Add storage");
}

bool
panel_is_extra(const struct chapters *s)
{
	return s->page >= chapter_count(s);
}

/* A task that is being checked again keeps its word, so that no run makes the rail flicker. */
static enum view_word
task_word(const struct wizard *w, const struct task *t)
{
	enum task_state state = t->state == TASK_CHECKING ? w->known.at[t->index] : t->state;

	return state == TASK_SKIPPED ? VIEW_OK : facts_word_in(w->ws.plan, t, state);
}

static enum view_word
chapter_word(const struct chapters *s, size_t chapter)
{
	struct task_range tasks =
		plan_chapter_tasks(s->w->ws.plan, s->w->view->chapters.at[chapter].chapter);
	enum view_word gravest = VIEW_NONE;
	struct task *const *t;

	vec_each(t, &tasks) {
		enum view_word word = task_word(s->w, *t);

		gravest = word > gravest ? word : gravest;
	}
	return gravest;
}

size_t
panel_first_unfinished(const struct chapters *s)
{
	size_t i = 0;

	while (i < chapter_count(s) && chapter_word(s, i) <= VIEW_OK)
		i++;
	return i;
}

bool
panel_has_cluster(const struct chapters *s)
{
	const struct chapter *cluster = catalog_chapter(s->w->ws.catalog, "cluster");

	for (size_t i = 0; i < chapter_count(s); i++)
		if ((!cluster || panel_number(s, i) >= cluster->number) &&
		    chapter_word(s, i) > VIEW_OK)
			return false;
	return true;
}

bool
panel_is_busy(const struct chapters *s)
{
	return s->w->change || (s->w->running && !wizard_checking(s->w));
}

bool
panel_can_build(const struct chapters *s)
{
	return !s->w->ws.model.cluster.adopted &&
	       (s->settings.draft || panel_first_unfinished(s) < chapter_count(s));
}

const char *
panel_lacks(struct chapters *s, size_t last, size_t *ret_page)
{
	for (size_t page = 0; page <= last && page < chapter_count(s); page++) {
		const struct page_type *type = page_type(s, page);
		const char *lacks = type->lacks ? type->lacks(s) : NULL;

		*ret_page = page;
		if (lacks)
			return lacks;
	}
	return NULL;
}

size_t
panel_warnings(const struct chapters *s, size_t page)
{
	struct facts_warnings all = { 0 };

	if (page < chapter_count(s))
		facts_warnings(&all, s->w->view, s->w->view->chapters.at[page].chapter);
	size_t n = all.n;

	vec_free(&all);
	return n;
}

enum view_word
panel_word(const struct chapters *s, size_t page)
{
	if (page >= chapter_count(s))
		return page_type(s, page)->word((struct chapters *)s);
	enum view_word word = chapter_word(s, page);

	if (word != VIEW_OK)
		return word;
	if (page == s->page && s->settings.draft)
		return VIEW_UNASKED;
	return facts_lacks_vm(&s->w->ws.model, s->w->view->chapters.at[page].chapter) ? VIEW_NONE
										      : word;
}

bool
panel_has_work(const struct chapters *s)
{
	return s->page < chapter_count(s) ? chapter_word(s, s->page) > VIEW_OK
					  : !panel_has_cluster(s);
}

/* A machine that does not answer comes first, since it explains the rest. */
const struct task *
panel_trouble(const struct chapters *s)
{
	const struct task *found[VIEW__WORDS] = { 0 };
	struct task *const *t;

	if (!panel_has_work(s))
		return NULL;
	vec_each(t, &s->w->ws.plan->tasks) {
		enum view_word word = task_word(s->w, *t);

		if ((*t)->step->chapter->number > panel_number(s, s->page))
			continue;
		if (word >= VIEW_UNKNOWN && task_gives(*t, "reach"))
			return *t;
		found[word] = found[word] ? found[word] : *t;
	}
	if (found[VIEW_FAILED])
		return found[VIEW_FAILED];
	return found[VIEW_UNKNOWN] ? found[VIEW_UNKNOWN] : found[VIEW_DECLINED];
}

/* The optional panels are not on the way of someone who builds real machines. */
static enum press
press_onward(const struct chapters *s)
{
	bool simulated = s->w->ws.world == WORLD_SIMULATED && !s->file_refusal.code;
	bool last = s->page + 1 == (simulated ? panel_pages(s) : chapter_count(s));

	if (s->page + 1 == panel_pages(s))
		return PRESS_COCKPIT;
	return last && panel_has_cluster(s) ? PRESS_COCKPIT : PRESS_NEXT;
}

/* On lab and real machines the user first walks through the panels, and builds on the last one. */
static bool
is_walk(struct chapters *s)
{
	return s->w->ws.world != WORLD_SIMULATED && !panel_is_extra(s) &&
	       !s->w->ws.model.cluster.adopted;
}

enum press
panel_right(struct chapters *s)
{
	const struct task *trouble = panel_trouble(s);
	bool x = panel_is_extra(s);
	struct page_button own;

	if (page_button(s, ON_NEXT, &own))
		return PRESS_OWN_RIGHT;
	if (panel_is_busy(s) && (panel_has_work(s) || x || s->page == s->outcome.page))
		return PRESS_APPLY;
	if (trouble && task_gives(trouble, "reach"))
		return PRESS_CHECK;
	if (trouble)
		return PRESS_RETRY;
	if (!x && chapter_word(s, s->page) == VIEW_UNASKED && !s->w->running)
		return PRESS_CHECK;
	if (s->w->setup.host)
		return PRESS_APPLY;
	if (is_walk(s))
		return !strcmp(page_id(s, s->page), "ha") && panel_can_build(s) ? PRESS_BUILD
										: press_onward(s);
	if (panel_has_work(s) || s->settings.draft)
		return PRESS_APPLY;
	return press_onward(s);
}

enum press
panel_middle(struct chapters *s)
{
	struct page_button own;

	if (page_button(s, ON_MIDDLE, &own))
		return PRESS_OWN_MIDDLE;
	if (panel_is_busy(s) || panel_trouble(s) || s->w->setup.host)
		return PRESS_TASKS;
	if (panel_right(s) == PRESS_APPLY ||
	    (is_walk(s) && (panel_has_work(s) || s->settings.draft)))
		return PRESS_PREVIEW;
	if (panel_is_extra(s))
		return PRESS_NOTHING;
	if (chapters_at_drills(s))
		return PRESS_DRILLS;
	return chapters_chapter(s)->n ? PRESS_TASKS : PRESS_NOTHING;
}

const char *
panel_press_label(struct chapters *s, enum press press)
{
	static const char *const labels[PRESS__COUNT] = {
		[PRESS_NOTHING] = N_("Preview"), [PRESS_PREVIEW] = N_("Preview"),
		[PRESS_TASKS] = N_("Tasks"),     [PRESS_DRILLS] = N_("Run one"),
		[PRESS_APPLY] = N_("Apply"),
		[PRESS_RETRY] = N_("Retry"),     [PRESS_CHECK] = N_("Re-check"),
		[PRESS_NEXT] = N_("Next"),       [PRESS_COCKPIT] = N_("Cockpit"),
		[PRESS_BUILD] = N_("Build"),
	};
	struct page_button own;

	if (press == PRESS_APPLY && panel_is_busy(s) && s->ran == RAN_BUILD)
		press = PRESS_BUILD;
	else if (press <= PRESS_PREVIEW && is_walk(s))
		press = PRESS_APPLY;
	if (press < PRESS_OWN_MIDDLE)
		return _(labels[press]);
	page_button(s, press == PRESS_OWN_RIGHT ? ON_NEXT : ON_MIDDLE, &own);
	return own.label;
}

/* Retry goes on with the last run. Without one, it does what the machines' usual button does. */
bool
panel_press_builds(struct chapters *s, enum press press)
{
	size_t page;

	if (press != PRESS_RETRY || panel_is_extra(s) || panel_lacks(s, SIZE_MAX, &page))
		return press == PRESS_BUILD;
	return s->ran == RAN_BUILD || (s->ran == RAN_NOTHING && is_walk(s));
}

void
panel_selection(struct chapters *s, const char *only[2], struct selection *ret)
{
	wizard_selection(s->w, panel_is_extra(s) ? SCOPE_ALL : SCOPE_THROUGH,
			 chapters_chapter(s)->chapter, only, ret);
}

const char *
panel_hint(struct chapters *s)
{
	bool settings = panel_form_update(s);
	bool direct = s->w->ws.world == WORLD_SIMULATED || s->w->setup.host;
	const struct page_type *type = page_type(s, s->page);
	const char *hint = type->hint ? type->hint(s) : NULL;
	struct page_button own;

	if (hint)
		return hint;
	if (s->focus == ON_FORM)
		return form_help(&s->form);
	if (s->w->running)
		return working_hint(s->w);
	if (s->focus == ON_RAIL)
		return _("Up and Down choose a chapter. Enter opens it, Right lists its tasks.");
	if (s->focus == ON_BACK)
		return s->w->setup.host ? _("Enter goes back to the list. Your work is kept.")
		       : s->page ? _("Enter shows the previous chapter. Nothing is undone.")
			       : _("Enter goes back to the first screen.");
	if (page_button(s, s->focus, &own))
		return own.hint;
	switch (s->focus == ON_NEXT ? panel_right(s) : panel_middle(s)) {
	case PRESS_APPLY:
		if (!direct)
			return settings ? _("Enter lists the changes before any is made. Up edits "
					    "the settings.")
					: _("Enter lists the changes before any is made.");
		return settings ? _("Enter applies this chapter. Up edits the settings, Tab goes "
				    "to the chapters.")
				: _("Enter applies this chapter. Tab goes to the chapters.");
	case PRESS_BUILD:
		return _("Enter lists all changes. After your approval, the build runs "
			 "unattended.");
	case PRESS_PREVIEW:
		return is_walk(s) ? _("Enter lists the changes up to this chapter, before any is "
				      "made.")
				  : _("Enter lists the changes before any is made.");
	case PRESS_TASKS: return _("Enter lists each task of this chapter, with its output.");
	case PRESS_DRILLS:
		return _("Drills move a VM or cause a failure, and measure the downtime.");
	case PRESS_RETRY:
		if (approval_held(s->w, panel_trouble(s)))
			return _("Enter lists the remaining changes, with this one.");
		return panel_trouble(s) && panel_trouble(s)->state == TASK_DECLINED
			       ? _("Enter goes on with the declined task, and asks again.")
			       : _("Fix the cause, then press Enter. [ Tasks ] shows the output.");
	case PRESS_CHECK: return _("Enter checks the machines again. e edits their settings.");
	case PRESS_COCKPIT: return _("Enter opens the cockpit, where you run the cluster.");
	case PRESS_NEXT:
		if (!is_walk(s) || !panel_can_build(s))
			return _("Enter goes to the next chapter. e opens all settings.");
		return settings ? _("Enter shows the next chapter, and changes nothing. Up edits "
				    "this one.")
				: _("Enter shows the next chapter, and changes nothing.");
	default: return NULL;
	}
}

/* The key bar keeps to the few keys of a first visit; the help has all. */
void
panel_actions(struct chapters *s, struct action_set *set)
{
	static const enum action shown[] = {
		ACTION_HELP, ACTION_EXPLAIN, ACTION_RECHECK, ACTION_MAP, ACTION_QUIT, ACTION_STOP,
	};
	enum press press = s->focus == ON_NEXT ? panel_right(s) : panel_middle(s);

	for (int a = 0; a < ACTION__COUNT; a++)
		set->help_only[a] = true;
	for (size_t i = 0; i < sizeof shown / sizeof *shown; i++)
		set->help_only[shown[i]] = false;
	set->help_only[ACTION_LOG] = !s->w->running;
	set->help_only[ACTION_COCKPIT] = !wizard_verdict(s->w);
	if (panel_can_build(s) && !panel_is_busy(s) &&
	    !(panel_is_extra(s) && panel_has_cluster(s))) {
		action_add_as(set, ACTION_NEXT, _("Build the rest"));
		set->help_only[ACTION_NEXT] = false;
		set->help_only[ACTION_RECHECK] = true;
	}
	if (s->focus == ON_FORM)
		action_lead(set, ACTION_ENTER, form_enter_label(&s->form));
	else if (s->focus == ON_RAIL || s->focus == ON_BACK)
		action_lead(set, ACTION_ENTER, s->focus == ON_RAIL ? _("Open") : _("Back"));
	else if (press && !(press == PRESS_APPLY && panel_is_busy(s)))
		action_lead(set, ACTION_ENTER, panel_press_label(s, press));
}
