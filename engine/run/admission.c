/* Collects what refusal.c judges, and acts on its verdict. */
#include "engine/run/admission.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/label.h"
#include "engine/plan/marker-args.h"
#include "engine/run/confirm.h"
#include "engine/run/hold.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/restart.h"
#include "engine/run/undo.h"

enum { OBSTACLES_MAX = 4096 };

static char *
field_clean(const char *text)
{
	CLEAN_STR clean = STR_INIT(PATH_SIZE);

	text_clean(&clean, text, strlen(text), false);
	return xstrdup(str_text(&clean));
}

void
admission_obstacle(struct request *req, const struct marker *m)
{
	struct run *r = req->link->run;
	/* The markers "drained" and "halted" are their own kind, so they lack that argument. */
	size_t omitted = strcmp(m->kind, "obstacle") != 0;

	if (!req->link->node || r->obstacles.n >= OBSTACLES_MAX)
		return;
	struct obstacle o = {
		.node = req->link->node,
		.kind = field_clean(omitted ? m->kind : marker_arg(m, ARG_OBSTACLE_KIND)),
		.name = field_clean(marker_arg(m, ARG_OBSTACLE_NAME - omitted)),
		.detail = field_clean(marker_arg(m, ARG_OBSTACLE_DETAIL - omitted)),
	};
	vec_push(&r->obstacles, o);
	r->judged = false;
}

void
admission_applied(struct request *req, const struct marker *m)
{
	struct link *l = req->link, **other;
	uint64_t serial =
		l->run->admitted ? 0
				 : history_read(&l->run->history, marker_arg(m, ARG_APPLIED_ENTRY));

	if (serial > l->history_serial)
		l->history_serial = serial;
	if (!str_starts(marker_arg(m, ARG_APPLIED_ENTRY), "away "))
		return;
	vec_each(other, &l->run->links)
		if ((*other)->node && !strcmp((*other)->node->name,
					      marker_arg(m, ARG_APPLIED_ENTRY) + strlen("away ")))
			(*other)->was_away = true;
}

static bool
first_checks_are_over(const struct run *r)
{
	struct link *const *l;

	vec_each(l, &r->links)
		if (link_is_lost(*l) || link_is_asked(*l))
			return false;
	return true;
}

static void
name_answered(void *ctx, const char *answer)
{
	struct run *r = ctx;

	if (answer)
		confirm_add_typed(r, (struct object){ r->asking.kind, r->asking.name });
	else if (!r->stopping && !r->ended)
		run_fatal(r, &r->asking.err);
	r->asking.name = NULL;
	schedule_later(r);
}

static void
name_ask(struct run *r, const struct refusal *refusal)
{
	r->asking = *refusal;
	const struct ask ask = {
		.type = ASK_NAME,
		.class = ASK_DESTRUCTIVE,
		.id = "refusal",
		.title = _("Apply this cluster file anyway?"),
		.text = r->asking.err.what,
		.expect = r->asking.name,
	};
	ask_put(&r->asker, &ask, name_answered, r);
}

static bool
changes_have_begun(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->state == TASK_UNDONE || stage_is_change(run_progress(r, *t)->stage))
			return true;
	return r->admitted;
}

/* What stands on the data is stopped and removed before them, so their names cannot wait for that
 * task's turn. The question has the task's id, by which a front end knows it. True if it asked. */
static bool
deletion_ask(struct run *r)
{
	struct refusal refusal = { 0 };
	const struct task *t = changes_have_begun(r) ? NULL : confirm_find_missing(r, &refusal.err);

	if (!t)
		return false;
	CLEANUP(freep) char *id = xasprintf("confirm:%s", t->key);
	CLEAN_STR title = STR_INIT(ERR_WHAT_SIZE), text = STR_INIT(ERR_WHAT_SIZE);
	struct object o = confirm_object(r, t);

	refusal.name = o.name;
	refusal.kind = o.kind;
	r->asking = refusal;
	if (t->node)
		str_addf(&title, "%s · ", t->node->name);
	str_add(&title, _("Undo: "));
	task_title(&title, t);
	confirm_deletion_add(&text, t);
	str_addf(&text, "\n\n%s", _("If you decline, nothing is changed."));
	const struct ask ask = {
		.type = ASK_NAME, .class = ASK_DESTRUCTIVE,
		.id = id, .title = str_text(&title), .text = str_text(&text), .expect = o.name,
	};
	ask_put(&r->asker, &ask, name_answered, r);
	return true;
}

/* The first run of apply --replace has a model that no file describes. */
static void
history_extend(struct run *r)
{
	const struct model *m = r->plan->model;
	uint64_t newest = r->history.entries.n ? r->history.entries.at->serial : 0;
	const struct node *n;
	struct link **l;

	if (m->cluster.adopted || (r->opts.replaced && !model_node(m, r->opts.replaced)))
		return;
	history_push(&r->history, m, (uint64_t)time(NULL));
	r->history_text = STR_INIT(SCRIPT_MAX);
	/* `status` compares this with the node's own list once it is back. */
	vec_each(n, &m->nodes)
		if (word_in(r->plan->absence.gone, n->name))
			str_addf(&r->history_text, "away %s\n", n->name);
	vec_each(l, &r->links) {
		(*l)->stays_behind = r->plan->partial && (*l)->was_away &&
				     (*l)->history_serial < newest &&
				     !word_in(r->plan->absence.gone, (*l)->node->name);
		if ((*l)->stays_behind)
			str_addf(&r->history_text, "away %s\n", (*l)->node->name);
	}
	history_add(&r->history_text, &r->history);
}

bool
admission_is_granted(const struct run *r)
{
	bool action = r->plan->tasks.n && r->plan->tasks.at[0]->action;

	return r->opts.mode == MODE_CHECK || action || r->judged;
}

static void
undo_admit(struct run *r)
{
	struct refusal refusal = refusal_of_undo(r);
	enum dependents dependents = undo_dependents(r);

	/* No name is asked for an undo that its dependents will refuse. */
	if (refusal.err.code)
		run_fatal(r, &refusal.err);
	else if (dependents == DEPENDENTS_STAND ||
		 (dependents == DEPENDENTS_NONE && !deletion_ask(r)))
		r->judged = true;
}

void
admission_decide(struct run *r)
{
	if (admission_is_granted(r) || r->stopping || r->asking.name ||
	    (!r->admitted && !first_checks_are_over(r) && !refusal_is_certain(r)))
		return;
	if (r->opts.mode == MODE_UNDO) {
		undo_admit(r);
		return;
	}
	struct refusal refusal = refusal_find(r);

	if (refusal.name) {
		name_ask(r, &refusal);
	} else if (refusal.err.code) {
		run_fatal(r, &refusal.err);
	} else if (!deletion_ask(r)) {
		if (!r->admitted)
			history_extend(r);
		r->admitted = r->judged = true;
	}
}

bool
run_was_refused(const struct run *r)
{
	return !r->admitted && r->fatal.code;
}

bool
admission_owes_history(const struct link *l)
{
	const struct run *r = l->run;

	return r->history_text.len && l->node && l->node->state == PRESENT && !l->stays_behind &&
	       l->history_serial < r->history.entries.at[0].serial &&
	       hold_of_node(r, l->node) != NEEDS_LOST &&
	       (l->history_serial || node_is_member(r, l->node));
}

void
admission_done(struct run *r)
{
	struct obstacle *o;

	vec_each(o, &r->obstacles) {
		free(o->kind);
		free(o->name);
		free(o->detail);
	}
	vec_free(&r->obstacles);
	history_done(&r->history);
	str_done(&r->history_text);
}
