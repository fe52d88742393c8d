/* Rules for an undo: tasks that need none, and the refusal when other steps depend on the
 * selection. */
#include <string.h>
#include "base/nls.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"
#include "engine/run/readiness.h"
#include "engine/run/undo.h"

enum { REASON_MAX = 1024 };

/* No completed apply has had this LUN, and no run has recorded a file system on it. */
static bool
lun_was_never_formatted(const struct run *r, const struct task *t, const char *missing)
{
	const struct model *last = r->opts.last_applied;

	return last && t->lun && t->lun->state == LEAVING && !strcmp(missing, "lun.fsuuid") &&
	       !model_lun(last, t->lun->name);
}

bool
undo_is_needless(const struct run *r, const struct task *t)
{
	const char *missing = NULL;
	bool made = false;
	struct task **giver;

	if (!t->undo || run_progress(r, t)->stage != STAGE_UNASKED ||
	    compose_ready(&r->compose, t, &missing))
		return false;
	if (lun_was_never_formatted(r, t, missing))
		return true;
	vec_each(giver, &r->plan->tasks) {
		/* A leaving node has nothing of a new LUN, and must not wait for its formatting. */
		if (t->node && t->node->state == LEAVING && (*giver)->node == t->node &&
		    (*giver)->lun == t->lun && (*giver)->state == TASK_OK &&
		    task_gives(*giver, "lun.connected"))
			return true;
		if (!(*giver)->undo || (*giver)->lun != t->lun || (*giver)->vm != t->vm ||
		    !step_proves((*giver)->step, missing))
			continue;
		if (!task_state_is_good((*giver)->state))
			return false;
		made = true;
	}
	return made;
}

static bool
text_has_word(const char *text, const char *word)
{
	size_t n = strlen(word);

	for (const char *at = text; (at = strstr(at, word)); at += n)
		if ((at == text || at[-1] == ',') && (!at[n] || at[n] == ','))
			return true;
	return false;
}

/* The steps, each once, that hold outside of the selection, or with those that were selected:
 * "luns/format,luns/write". */
static void
steps_name(const struct run *r, bool selected, struct str *out)
{
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		if ((*t)->part == PART_CONTEXT ? (*t)->state != TASK_TODO : !selected)
			continue;
		if (!text_has_word(str_text(out), (*t)->step->id))
			str_addf(out, "%s%s", out->len ? "," : "", (*t)->step->id);
	}
}

/* This cluster has something to do in it that can be undone. */
static bool
step_is_undone(const struct run *r, const struct step *s)
{
	struct task **t;

	if (s->verbs & (1u << VERB_UNDO))
		vec_each(t, &r->plan->tasks)
			if ((*t)->step == s)
				return true;
	return s->undo_risk == RISK_DESTRUCTIVE; /* a chapter's name must not bring it in */
}

/* A chapter of which every step that can be undone is named stands for all of them. */
static void
steps_shorten(const struct run *r, const char *all, struct str *out)
{
	const struct catalog *c = r->plan->catalog;
	struct chapter **chapter;
	struct step **s;

	vec_each(chapter, &c->chapters) {
		bool whole = true;

		vec_each(s, &c->steps)
			whole &= (*s)->chapter != *chapter || !step_is_undone(r, *s) ||
				 text_has_word(all, (*s)->id);
		vec_each(s, &c->steps) {
			const char *name = whole ? (*chapter)->id : (*s)->id;

			if ((*s)->chapter == *chapter && text_has_word(all, (*s)->id) &&
			    !text_has_word(str_text(out), name))
				str_addf(out, "%s%s", out->len ? "," : "", name);
		}
	}
}

static bool
vms_depend(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->vm && (*t)->part == PART_CONTEXT && (*t)->state == TASK_TODO)
			return true;
	return false;
}

enum dependents
undo_dependents(const struct run *r)
{
	enum dependents found = DEPENDENTS_NONE;
	struct task **t;

	if (r->opts.mode != MODE_UNDO)
		return found;
	vec_each(t, &r->context) {
		if (task_state_is_final((*t)->state))
			continue;
		/* What cannot even be asked yet keeps back only what it stands on. */
		if ((*t)->state == TASK_TODO)
			found = DEPENDENTS_STAND;
		else if ((*t)->state != TASK_PENDING || task_may_be_checked(r, *t))
			return DEPENDENTS_UNKNOWN;
	}
	return found;
}

void
undo_refuse(struct run *r)
{
	CLEAN_STR standing = STR_INIT(REASON_MAX);
	CLEAN_STR all = STR_INIT(REASON_MAX);
	CLEAN_STR select = STR_INIT(REASON_MAX);
	struct err e = { 0 };

	steps_name(r, false, &standing);
	steps_name(r, true, &all);
	steps_shorten(r, str_text(&all), &select);
	err_set(&e, E_INPUT, _("cannot undo the selected steps because others depend on them: %s"),
		str_text(&standing));
	if (vms_depend(r))
		err_hint(&e, _("Nothing was changed. VMs depend on what would be torn down. "
			       "'bascule revert' takes back an edit, and 'bascule remove' removes "
			       "one VM."));
	else
		err_hint(&e, _("Nothing was changed. To undo those too, use --only=%s"),
			 str_text(&select));
	run_fatal(r, &e);
}
