/* The end of a run as lines: what was kept back, the counts, and the verdict. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/run/lookback.h"
#include "engine/view/advice.h"
#include "engine/view/linespriv.h"
#include "engine/view/unreachable.h"
#include "engine/view/wording.h"

static void
counts_print(struct lines *w, const struct run_stats *st)
{
	CLEAN_STR line = STR_INIT(1024);
	run_counts_add(&line, w->mode, st);
	str_add(&line, _("; "));
	duration_add(&line, st->wall_ms);
	str_addf(&line, P_(", %llu round trip", ", %llu round trips", st->round_trips),
		 (unsigned long long)st->round_trips);
	lines_say(w, str_text(&line));
}

static void
verdict_line(void *lines, const char *text)
{
	lines_say(lines, text);
}

/* Counted in the end, not listed: what never began, and what is only in the way of an undo but was
 * undone already. */
bool
lines_task_is_aside(const struct lines *w, const struct task *t)
{
	if (t->precaution && t->part == PART_CONTEXT &&
	    (t->state == TASK_OK || t->state == TASK_SKIPPED))
		return true;
	return t->state == TASK_STOPPED ||
	       (w->mode == MODE_UNDO && t->part == PART_CONTEXT && t->state == TASK_OK);
}

/* A check is read as a whole: its tasks stand in the order of the flow, under their chapters. */
static void
tasks_list(struct lines *w)
{
	const struct chapter *chapter = NULL;
	struct task **t;
	vec_each(t, &w->plan->tasks) {
		if (chapter != (*t)->step->chapter) {
			CLEAN_STR line = STR_INIT(1024);
			str_addf(&line, "%s%d  %s", chapter ? "\n" : "",
				 (*t)->step->chapter->number, (*t)->step->chapter->title);
			lines_say(w, str_text(&line));
		}
		chapter = (*t)->step->chapter;
		lines_task_print(w, *t);
	}
}

/* "ok  3  Hypervisors: 12 tasks", if all its tasks were found ok without a warning. */
static void
chapter_print(struct lines *w, const struct chapter *c)
{
	CLEAN_STR line = STR_INIT(1024);
	struct task **t;
	size_t n = 0;
	vec_each(t, &w->plan->tasks) {
		if ((*t)->step->chapter != c || lines_task_is_aside(w, *t))
			continue;
		if ((*t)->state != TASK_OK || lines_note(w, *t)->warnings.len)
			return;
		n++;
	}
	text_pad(&line, _(task_state_words[TASK_OK]), w->word_width);
	str_addf(&line, P_("  %2d  %s: %zu task", "  %2d  %s: %zu tasks", n), c->number,
		 c->title, n);
	if (n)
		lines_say(w, str_text(&line));
}

/* What has not ended well, or has not begun, may be due to an unreachable machine. */
bool
lines_task_waits_for_end(const struct lines *w, const struct task *t)
{
	return w->mode == MODE_CHECK || t->state == TASK_UNKNOWN || t->state == TASK_BLOCKED;
}

/* Where commands go on from here, -v can list the tasks that could not start. */
bool
lines_task_is_counted(const struct lines *w, const struct task *t)
{
	return t->state == TASK_BLOCKED && w->mode != MODE_CHECK && !w->verbose && !w->out.verdict;
}

bool
lines_warnings(struct lines *w)
{
	CLEAN_STR line = STR_INIT(1024);
	struct task **t;
	size_t known = w->omitted, all = known;
	vec_each(t, &w->plan->tasks) {
		char *rest = lines_note(w, *t)->warnings.s, *warning;
		for (; (warning = strsep(&rest, "\n")) && *warning; all++)
			if (lines_warning_is_known(w, *t, warning))
				known++;
			else
				lines_sentence(w, _("warning"), *t, warning);
	}
	text_pad(&line, _("warning"), w->word_width + 2);
	str_addf(&line, P_("%zu warning is the same as at the last apply; -v shows it",
			   "%zu warnings are the same as at the last apply; -v shows them", known),
		 known);
	if (known)
		lines_say(w, str_text(&line));
	return all > 0;
}

/* The chapters that are OK would push the changes off the screen. */
static void
brief_list(struct lines *w)
{
	bool *unreached = unreachable_tasks(w->run);
	struct chapter **c;
	struct task **t;
	vec_each(c, &w->plan->catalog->chapters)
		if (!w->began_change)
			chapter_print(w, *c);
	lines_warnings(w);
	vec_each(t, &w->plan->tasks)
		if (lines_task_waits_for_end(w, *t) && !lines_task_is_aside(w, *t) &&
		    !unreached[(*t)->index] && !lines_task_is_counted(w, *t) &&
		    ((*t)->state != TASK_OK || lines_task_has_forecast(w, *t)))
			lines_task_print(w, *t);
	free(unreached);
}

/* Of an adopted cluster, where each has to be asked for by its name. */
static void
mendable_print(struct lines *w)
{
	const struct step *last = NULL;
	struct task *const *t;
	vec_each(t, &w->plan->tasks) {
		if ((*t)->state != TASK_TODO || (*t)->step == last ||
		    (*t)->step->risk == RISK_READ_ONLY)
			continue;
		CLEANUP(freep) char *line = xasprintf("  --only=%s", (*t)->step->id);
		if (!last)
			advice_wrap(_("'bascule apply' can fix these, one at a time; fix the rest "
				      "manually:"), w->out.columns, verdict_line, w);
		lines_say(w, line);
		last = (*t)->step;
	}
}

/* The error that has ended an apply before its first change; NULL if there is none. */
const struct err *
lines_refusal(const struct lines *w, const struct run *r)
{
	return w->mode == MODE_APPLY && !w->began_change ? run_fatal_error(r) : NULL;
}

static void
refusal_print(struct lines *w, const struct run *r)
{
	lines_error(w, &(struct event){ .run = r, .err = lines_refusal(w, r) });
	lines_say(w, _("Nothing was changed."));
}

static void
progress_stop(struct lines *w)
{
	lines_progress_clear(w);
	loop_timer_del(w->loop, w->timer);
	w->timer = 0;
}

void
lines_end(struct lines *w)
{
	progress_stop(w);
	if (w->in_paragraph)
		lines_say(w, "");
}

static void
world_print(struct lines *w, const struct run *r)
{
	CLEAN_STR line = STR_INIT(256);

	if (run_world(r) == WORLD_REAL)
		return;
	str_addf(&line, "(%s)", world_sentence(run_world(r)));
	lines_say(w, str_text(&line));
}

/* What was kept for the end. */
static void
rest_print(struct lines *w, const struct run_stats *st)
{
	if (w->out.brief)
		brief_list(w);
	else if (w->mode == MODE_CHECK && (!w->fatal || st->ok || st->todo))
		tasks_list(w);
	else if (w->omitted || !w->defers_warnings)
		lines_warnings(w);
	if (w->mode == MODE_CHECK || w->verbose || w->out.verdict)
		return;
	CLEANUP(freep) bool *unreached = w->out.brief ? unreachable_tasks(w->run) : NULL;

	lines_blocked(w, unreached, !st->failed && !st->declined && !st->unknown);
}

/* An apply or undo that did not end well ends with its error. */
void
lines_run_ended(struct lines *w, const struct event *e)
{
	bool troubled = w->mode != MODE_CHECK && e->code;
	struct run_stats st;

	run_stats(e->run, &st);
	progress_stop(w);
	rest_print(w, &st);
	w->run = NULL;
	lines_say(w, "");
	counts_print(w, &st);
	if (troubled) {
		lines_changes(w);
		world_print(w, e->run);
	}
	if (troubled && e->code == EXIT_FAILED && w->journal) {
		CLEANUP(freep) char *line = xasprintf(_("Journal: %s"), w->journal);

		lines_say(w, line);
	}
	if (troubled && e->code == EXIT_UNTOLD && !w->out.brief && !w->out.verdict) {
		CLEANUP(freep) bool *unreached = unreachable_tasks(e->run);

		lines_errors(w, TASK_UNKNOWN, unreached);
	}
	unreachable_lines(e->run, w->out.columns, verdict_line, w);
	if (w->plan->model->cluster.adopted && w->mode == MODE_CHECK && e->code == EXIT_TODO)
		mendable_print(w);
	else if (lines_refusal(w, e->run))
		refusal_print(w, e->run);
	else if (troubled && e->code == EXIT_FAILED && !w->out.verdict)
		lines_failure(w, e->run, &st);
	else if (!e->code && absence_exists(&w->plan->absence))
		lines_say(w, _("The nodes in service are up to date."));
	else if (!e->code && w->plan->partial && w->mode != MODE_UNDO)
		lines_say(w, st.changed ? _("The selected tasks are OK now.")
					: _("The selected tasks are OK. Nothing was changed."));
	else
		advice_wrap((w->out.verdict ? w->out.verdict : run_verdict)(w->mode, e->code, &st),
			    w->out.columns, verdict_line, w);
	if (troubled)
		return;
	if (w->mode == MODE_APPLY)
		lines_news(w);
	world_print(w, e->run);
}
