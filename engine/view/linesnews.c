/* What is new in a run: its changes, and the warnings that the last apply did not have. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/journal/journal.h"
#include "engine/view/advice.h"
#include "engine/view/linespriv.h"
#include "engine/view/wording.h"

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
lines_news(struct lines *w)
{
	CLEAN_STR text = STR_INIT(4096);
	const struct chapter *c = NULL;
	bool formed = false;

	if (plan_found_cluster(w->plan)) {
		plan_changes_add(&text, w->plan);
		if (text.len)
			text_wrap(str_text(&text), w->out.columns, line_say, w);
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
		advice_wrap(_("The cluster has no VM yet. Add a [vm NAME] section to the cluster "
			      "file, then apply again."),
			    w->out.columns, line_say, w);
}

/* The first failure may be hundreds of lines above. */
void
lines_failure(struct lines *w, const struct run_stats *st)
{
	CLEAN_STR text = STR_INIT(4096);
	struct task **t;

	lines_news(w);
	vec_each(t, &w->plan->tasks) {
		if ((*t)->state != (st->failed ? TASK_FAILED : TASK_DECLINED))
			continue;
		task_call(*t, &text);
		str_add(&text, _(": "));
		text_clean(&text, (*t)->err.what, strlen((*t)->err.what), false);
		advice_wrap(str_text(&text), w->out.columns, line_say, w);
		/* A failed job's hint announces its output, which is not repeated. */
		if (*(*t)->err.hint && !(st->failed && w->saw_job))
			lines_under(w, "-> ", (*t)->err.hint, strlen((*t)->err.hint));
		break;
	}
	advice_wrap(w->saw_job ? run_verdict(w->mode, EXIT_FAILED, st) : _("Nothing was changed."),
		    w->out.columns, line_say, w);
}
