/* Words that all front ends use alike. */
#include "engine/view/wording.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/failover/parts.h"
#include "base/text.h"
#include "engine/journal/workspace.h"

enum { WHERE_MAX = 20, CHANGES_NAMED = 8 };

static const char *const risk_sentences[] = {
	[RISK_READ_ONLY] = N_("read-only"),
	[RISK_REVERSIBLE] = N_("reversible"),
	[RISK_DISRUPTIVE] = N_("disruptive"),
	[RISK_DESTRUCTIVE] = N_("DESTRUCTIVE"),
};

const char *
risk_sentence(enum risk r)
{
	return _(risk_sentences[r]);
}

enum risk
task_risk(const struct task *t)
{
	return t->undo ? t->step->undo_risk : t->step->risk;
}

int
plan_where_width(const struct plan *p)
{
	int width = 0;
	for (size_t i = 0; i < p->tasks.n; i++) {
		CLEAN_STR where = STR_INIT(1024);
		task_where(p->tasks.at[i], &where);
		int w = text_width(str_text(&where));
		width = w > width ? w : width;
	}
	return width > WHERE_MAX ? WHERE_MAX : width;
}

void
cluster_title(struct str *out, const struct model *m, enum world w)
{
	static const char *const platforms[] = { "linux", "hyperv" };
	char title[HOST_SIZE];
	model_title(m, title);
	str_addf(out, "%s  %s  %s", title, platforms[m->cluster.platform], world_sentence(w));
}

/* The list, ready for one more. */
static struct str *
more(struct str *list)
{
	if (list->len)
		str_add(list, ", ");
	return list;
}

void
run_counts_add(struct str *list, enum run_mode mode, const struct run_stats *st)
{
	if (st->failed)
		str_addf(more(list), P_("%zu failed", "%zu failed", st->failed), st->failed);
	if (st->declined)
		str_addf(more(list), P_("%zu declined", "%zu declined", st->declined), st->declined);
	if (st->unknown)
		str_addf(more(list), P_("%zu unknown", "%zu unknown", st->unknown), st->unknown);
	if (st->changed && mode == MODE_UNDO)
		str_addf(more(list), P_("%zu undone", "%zu undone", st->changed), st->changed);
	if (st->changed && mode != MODE_UNDO)
		str_addf(more(list), P_("%zu changed", "%zu changed", st->changed), st->changed);
	if (st->todo)
		str_addf(more(list), P_("%zu to do", "%zu to do", st->todo), st->todo);
	if (st->ok)
		str_addf(more(list), P_("%zu ok", "%zu ok", st->ok), st->ok);
	if (st->skipped)
		str_addf(more(list), P_("%zu skipped", "%zu skipped", st->skipped), st->skipped);
	if (st->blocked)
		str_addf(more(list), P_("%zu waiting", "%zu waiting", st->blocked), st->blocked);
	if (st->stopped)
		str_addf(more(list), P_("%zu not started", "%zu not started", st->stopped),
			 st->stopped);
	if (!list->len)
		str_add(list, _("no tasks"));
}

/* Has this chapter (NULL: any) changed something? */
static bool
plan_changed(const struct plan *p, const struct chapter *c)
{
	struct task *const *t;
	vec_each(t, &p->tasks)
		if ((!c || (*t)->step->chapter == c) && (*t)->state == TASK_CHANGED)
			return true;
	return false;
}

/* A chapter that only looks has something to say after changes, or when it was asked for alone. */
static bool
chapter_is_new(const struct plan *p, const struct chapter *c)
{
	struct task *const *t;
	bool looks = true, any = false;
	if (!p->model->vms.n && word_in("vm ha", c->id))
		return false;
	/* That chapter's sentence promises a failover from every node. */
	if (!strcmp(c->id, "ha") && failover_file_judge(p->model, NULL) != FAILOVER_HOLDS)
		return false;
	vec_each(t, &p->tasks) {
		if ((*t)->step->chapter != c || (*t)->part == PART_CONTEXT)
			continue;
		any = true;
		looks &= (*t)->step->risk == RISK_READ_ONLY;
		if ((*t)->undo || ((*t)->state != TASK_OK && (*t)->state != TASK_CHANGED && (*t)->state != TASK_SKIPPED))
			return false;
	}
	return any && *c->now && (plan_changed(p, c) || (looks && (p->whole.n == 1 || plan_changed(p, NULL))));
}

const struct chapter *
plan_news(const struct plan *p, const struct chapter *last)
{
	const struct chapter *const *c;
	vec_each(c, &p->whole)
		if ((!last || (*c)->number > last->number) && chapter_is_new(p, *c))
			return *c;
	return NULL;
}

bool
plan_found_cluster(const struct plan *p)
{
	struct task *const *t;

	vec_each(t, &p->tasks)
		if ((*t)->state == TASK_OK &&
		    (task_gives(*t, "cluster.member") || task_gives(*t, "cluster.address")))
			return true;
	return false;
}

/* A change is named by what is removed, by its VM or LUN, or else by its step: then false. */
static bool
change_add(struct str *out, const struct task *t)
{
	CLEAN_STR name = STR_INIT(512);
	bool of_node = t->node && (t->node->state != PRESENT || task_gives(t, "cluster.member"));

	if (of_node)
		str_addf(&name, _("node %s"), t->node->name);
	else if (t->vm || t->lun)
		task_object(t, &name);
	else
		str_add(&name, t->step->title);
	str_addf(out, t->undo ? _("%s (removal)") : "%s", str_text(&name));
	return of_node || t->vm || t->lun;
}

/* The last objects come first, as the purpose of the work. Steps follow in their own order. */
void
plan_changes_add(struct str *out, const struct plan *p)
{
	CLEAN_STR list = STR_INIT(2048), steps = STR_INIT(2048), seen = STR_INIT(256 * 1024);
	size_t n = 0;

	for (size_t i = p->tasks.n; i--;) {
		const struct task *t = p->tasks.at[i];
		CLEAN_STR name = STR_INIT(2048);

		if (t->state != TASK_CHANGED && t->state != TASK_UNDONE)
			continue;
		bool is_object = change_add(&name, t);
		CLEANUP(freep) char *line = xasprintf("\n%s\n", str_text(&name));

		if (strstr(str_text(&seen), line))
			continue;
		str_add(&seen, line);
		if (n++ >= CHANGES_NAMED)
			continue;
		if (is_object) {
			str_addf(&list, "%s%s", list.len ? _("; ") : "", str_text(&name));
			continue;
		}
		str_addf(&name, "%s%s", steps.len ? _("; ") : "", str_text(&steps));
		str_clear(&steps);
		str_add(&steps, str_text(&name));
	}
	str_addf(&list, "%s%s", list.len && steps.len ? _("; ") : "", str_text(&steps));
	if (n > CHANGES_NAMED)
		str_addf(&list, " (+%zu)", n - CHANGES_NAMED);
	if (n)
		str_addf(out, _("Changed: %s."), str_text(&list));
}

/* "INFO 2027-01-02 06:50:38,600 pid:812 /usr/lib/…/__init__.py #2128: Looking up addresses" */
void
output_line_add(struct str *out, const char *line, size_t n)
{
	CLEANUP(freep) char *text = xstrndup(line, n);
	int level = 0, head = 0;

	(void)sscanf(text, "%*[A-Z] %n%*[0-9-] %*[0-9:,] pid:%*[0-9] %*s #%*[0-9]: %n", &level,
		     &head);
	if (head && !str_starts(text, "INFO"))
		text_clean(out, line, (size_t)level, false);
	text_clean(out, line + head, n - (size_t)head, false);
}

const char *
action_result_word(int code)
{
	switch (code) {
	case -1: return _("not finished");
	case EXIT_DONE: return _("ok");
	case EXIT_STOPPED: return _("interrupted");
	case EXIT_UNTOLD: return _("result unknown");
	case EXIT_TODO: return _("refused");
	default: return _("FAILED");
	}
}

const char *
run_verdict(enum run_mode mode, int code, const struct run_stats *st)
{
	/* a mistake of the file may show only once a fence agent is installed */
	switch (code == EXIT_INPUT && st->changed ? EXIT_FAILED : code) {
	case EXIT_FAILED:
		if (st->declined && !st->failed)
			return _("The declined changes were not made. Run the same command again "
				 "and confirm them. Completed tasks are skipped.");
		return _("Failed. Fix the error and run the same command again. Completed tasks "
			 "are skipped.");
	case EXIT_INPUT:
		return mode == MODE_UNDO ? _("Nothing was undone.") : _("Nothing was changed.");
	case EXIT_UNTOLD:
		return _("Some tasks could not be checked. Fix the cause shown above, then run the "
			 "same command again.");
	case EXIT_STOPPED:
		return _("Stopped. Run the same command again to continue. Completed tasks are "
			 "skipped.");
	case EXIT_TODO:
		if (mode == MODE_UNDO)
			return _("Some tasks could not be undone.");
		if (mode == MODE_APPLY)
			return _("Some tasks could not start. The reason is under 'waiting' "
				 "above.");
		if (st->hands)
			return _("Manual work is needed. See the reasons given, then check again.");
		return _("Changes are needed. Run 'bascule apply' to make them.");
	}
	if (mode == MODE_UNDO)
		return st->changed ? _("Undo complete.") : _("Nothing to undo.");
	if (st->skipped && !st->changed)
		return _("Some tasks were skipped. The others are OK. Nothing was changed.");
	if (st->skipped)
		return _("Some tasks were skipped. The others are OK.");
	if (mode == MODE_CHECK || !st->changed)
		return _("Everything is OK. Nothing was changed.");
	return _("Everything is OK now.");
}

void
drill_event_add(struct str *out, const struct step *step, const char *name, const char *node)
{
	if (!*node)
		str_add(out, drill_phase_title(step, name));
	else if (!strcmp(name, drill_phase_ids[PHASE_FENCE]) && !drill_phase_own_title(step, name))
		str_addf(out, _("%s is fenced"), node);
	else if (!strcmp(name, drill_phase_ids[PHASE_START]))
		str_addf(out, _("VM running on %s"), node);
	else
		str_addf(out, "%s (%s)", drill_phase_title(step, name), node);
}

void
drill_heading_add(struct str *out, const struct drill_view *v)
{
	const struct drill_args *a = v->args;

	str_add(out, v->task->step->title);
	if (*a->variant)
		str_addf(out, " (%s)", drill_variant_name(v->task->step, a->variant));
	str_add(out, "  ");
	if (*a->node && !v->node_open) {
		str_addf(out, _("node %s"), a->node);
		str_add(out, ", ");
	}
	str_addf(out, _("VM %s"), a->vm);
	if (*a->to)
		str_addf(out, _(", to %s"), a->to);
}

static void
predicted_phases(struct str *out, const struct drill_view *v)
{
	bool any = false;

	for (int i = 0; i < PHASE_SETTLED; i++) {
		if (v->predicted.phase_ms[i] <= 0)
			continue;
		str_addf(out, "%s%s ", any ? ", " : " (",
			 drill_phase_noun(v->task->step, drill_phase_ids[i]));
		duration_add(out, v->predicted.phase_ms[i]);
		any = true;
	}
	str_add(out, any ? ")" : "");
}

void
drill_prediction_add(struct str *out, const struct drill_view *v)
{
	if (v->predicted.outage_ms < 0) {
		str_add(out, _("No prediction is available."));
		return;
	}
	str_add(out, _("Predicted downtime: "));
	duration_add(out, v->predicted.outage_ms);
	predicted_phases(out, v);
	if (v->predicted.emulated)
		str_add(out, _(". The VM is emulated and may take much longer; that does not fail "
			       "the drill"));
}
