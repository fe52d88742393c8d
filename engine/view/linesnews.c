/* What matters at the end of a run: its changes, the warnings that the last apply did not have,
 * the tasks that could not start, and its errors. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/journal/journal.h"
#include "engine/run/lookback.h"
#include "engine/view/advice.h"
#include "engine/view/linespriv.h"
#include "engine/view/wording.h"

enum { ERRORS_MOST = 3, REASONS_MOST = 5 };

static uint64_t
warning_hash(const char *task, const char *text)
{
	CLEANUP(freep) char *both = xasprintf("%s\t%s", task, text);

	return hash64(both, strlen(both));
}

static int
warning_learn(void *lines, const struct journal_event_row *e)
{
	struct lines *w = lines;

	vec_push(&w->known, warning_hash(e->task, e->text));
	return 0;
}

void
lines_defer_warnings(struct lines *w, struct journal *j)
{
	w->defers_warnings = true;
	lines_omit_old_warnings(w, j);
}

void
lines_omit_old_warnings(struct lines *w, struct journal *j)
{
	struct err ignored = { 0 }; /* every warning is then new */

	if (j && !w->verbose)
		(void)journal_warnings(j, warning_learn, w, &ignored);
}

void
lines_name_journal(struct lines *w, const char *path)
{
	free(w->journal);
	w->journal = xstrdup(path);
}

bool
lines_warning_is_known(const struct lines *w, const struct task *t, const char *text)
{
	const uint64_t hash = warning_hash(t->key, text);
	bool unchanged = t->state == TASK_OK || t->state == TASK_CHECKING;

	for (size_t i = 0; unchanged && i < w->known.n; i++)
		if (w->known.at[i] == hash)
			return true;
	return false;
}

static void
line_say(void *lines, const char *text)
{
	lines_say(lines, text);
}

void
lines_changes(struct lines *w)
{
	CLEAN_STR text = STR_INIT(4096);

	if (w->mode == MODE_APPLY && plan_found_cluster(w->plan))
		plan_changes_add(&text, w->plan);
	if (text.len)
		text_wrap(str_text(&text), w->out.columns, line_say, w);
}

void
lines_news(struct lines *w)
{
	CLEAN_STR text = STR_INIT(4096);
	const struct chapter *c = NULL;
	bool formed = false;

	if (plan_found_cluster(w->plan)) {
		lines_changes(w);
		return;
	}
	while ((c = plan_news(w->plan, c))) {
		str_clear(&text);
		str_addf(&text, "%d ", c->number);
		str_addf(&text, _("%s: %s"), c->title, c->now);
		text_wrap(str_text(&text), w->out.columns, line_say, w);
		formed |= !strcmp(c->id, "cluster");
	}
	if (formed && !w->plan->model->vms.n)
		advice_wrap(_("The cluster has no VM yet. Create one with "
			      "'bascule add FILE NAME'."), w->out.columns, line_say, w);
}

static bool
waits_for_blocked(const struct plan *p, const struct task *t)
{
	for (size_t i = 0; i < t->after.n; i++)
		if (p->tasks.at[t->after.at[i]]->state == TASK_BLOCKED)
			return true;
	return false;
}

/* One reason for each step, of the tasks that do not merely wait for another waiting one. */
static void
reasons_print(struct lines *w, const bool *skip)
{
	const struct step *last = NULL;
	struct task **t;
	size_t n = 0;

	vec_each(t, &w->plan->tasks) {
		const char *reason = (*t)->err.code ? (*t)->err.what : (*t)->reason;
		CLEAN_STR text = STR_INIT(4096);

		if ((*t)->state != TASK_BLOCKED || !reason || (skip && skip[(*t)->index]) ||
		    (*t)->step == last || waits_for_blocked(w->plan, *t) || n++ >= REASONS_MOST)
			continue;
		last = (*t)->step;
		task_call(*t, &text);
		str_addf(&text, "%s%s", _(": "), reason);
		lines_under(w, "", text.s, text.len);
		lines_cause(w, *t);
	}
}

void
lines_blocked(struct lines *w, const bool *skip, bool with_reasons)
{
	CLEAN_STR line = STR_INIT(1024);
	const struct task *first = NULL;
	struct task **t;
	size_t n = 0;

	vec_each(t, &w->plan->tasks)
		if ((*t)->state == TASK_BLOCKED && !(skip && skip[(*t)->index]) && !n++)
			first = *t;
	if (n == 1)
		lines_task_print(w, first);
	if (n < 2)
		return;
	text_pad(&line, _(task_state_words[TASK_BLOCKED]), w->word_width + 2);
	str_addf(&line, P_("%zu task could not start; -v lists it",
			   "%zu tasks could not start; -v lists them", n), n);
	lines_say(w, line.s);
	if (with_reasons)
		reasons_print(w, skip);
}

static bool
error_is_repeated(const struct plan *p, const struct task *t)
{
	for (size_t i = 0; i < t->index; i++) {
		const struct task *before = p->tasks.at[i];

		if (before->state == t->state && before->step == t->step &&
		    !strcmp(before->err.what, t->err.what))
			return true;
	}
	return false;
}

static void
error_print(struct lines *w, const struct task *t, const char *what)
{
	CLEAN_STR text = STR_INIT(4096);

	if (t) {
		str_add(&text, t->undo ? _("Undo: ") : "");
		task_call(t, &text);
		str_add(&text, _(": "));
	}
	text_clean(&text, what, strlen(what), false);
	advice_wrap(str_text(&text), w->out.columns, line_say, w);
}

/* The errors may be hundreds of lines above. */
size_t
lines_errors(struct lines *w, enum task_state state, const bool *skip)
{
	size_t shown = 0, more = 0;
	struct task **t;

	vec_each(t, &w->plan->tasks) {
		if ((*t)->state != state || !(*t)->err.code || (skip && skip[(*t)->index]))
			continue;
		if (shown == ERRORS_MOST || error_is_repeated(w->plan, *t)) {
			more++;
			continue;
		}
		if (!shown++)
			lines_say(w, "");
		error_print(w, *t, (*t)->err.what);
		lines_cause(w, *t);
	}
	if (more && state == TASK_FAILED) {
		CLEANUP(freep) char *line = xasprintf(P_("%zu more task has failed; see above.",
							 "%zu more tasks have failed; see above.",
							 more), more);

		lines_say(w, line);
	}
	return shown;
}

void
lines_failure(struct lines *w, const struct run *r, const struct run_stats *st)
{
	const struct err *fatal = run_fatal_error(r);
	size_t shown = lines_errors(w, st->failed ? TASK_FAILED : TASK_DECLINED, NULL);

	if (fatal && !shown) {
		error_print(w, NULL, fatal->what);
		lines_under(w, "-> ", fatal->hint, strlen(fatal->hint));
	}
	advice_wrap(w->saw_job ? run_verdict(w->mode, EXIT_FAILED, st) : _("Nothing was changed."),
		    w->out.columns, line_say, w);
}
