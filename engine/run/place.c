/* Tasks that float: "any quorate member" and "whoever holds it now" are found by asking the
 * candidates with the check itself. The answer of the right one counts; no other is told on. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/plan/marker-args.h"
#include "engine/run/answer.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/place.h"
#include "engine/run/progress.h"

enum {
	HELD_MAX = 64 * 1024, /* of one candidate's output that is kept until it is known to count */
	REASON_MAX = 1024,
};

/* ---- answers ---- */

void
answer_hold(struct answer *a, enum event_type type, const char *const *args, size_t nargs)
{
	struct held_event s = { .type = type };

	for (size_t i = 0; i < nargs && i < MARKER_ARGS_MAX; i++)
		a->buffered_bytes += strlen(args[i]) + 1;
	if (type == EV_OUTPUT && a->buffered_bytes > HELD_MAX)
		return;
	for (; s.nargs < nargs && s.nargs < MARKER_ARGS_MAX; s.nargs++)
		s.args[s.nargs] = xstrdup(args[s.nargs]);
	vec_push(&a->buffered, s);
}

void
answer_claim(struct answer *a, const char *kind, const char *word)
{
	bool member = !strcmp(kind, "member");

	if (member && !strcmp(word, "drained"))
		a->claims |= CLAIM_DRAINED;
	else if (member)
		a->claims |= !strcmp(word, "quorate") ? CLAIM_QUORATE : CLAIM_APART;
	else if (!strcmp(word, "yes"))
		a->claims |= CLAIM_OWNER;
	else if (!strcmp(word, "free"))
		a->claims |= CLAIM_FREE;
	else
		a->claims &= ~(unsigned)CLAIM_FREE; /* on second thought it leaves the work to another */
}

void
answer_replay(struct run *r, struct task *t, const struct answer *a)
{
	const struct held_event *s;

	free(t->reason);
	t->reason = NULL;
	vec_each(s, &a->buffered) {
		const char *const *args = (const char *const *)s->args;

		if (s->type == EV_OUTPUT)
			run_output(r, t, a->node, 1, *args, strlen(*args));
		else if (s->type == EV_ROW)
			run_row(r, t, a->node, args, s->nargs);
		else if (s->type != EV_VALUE)
			run_reason(r, t, s->type, args[ARG_MESSAGE_ID], args + ARG_MESSAGE_ARGS,
				   s->nargs - ARG_MESSAGE_ARGS);
		else
			run_value(r, t, args[ARG_VALUE_NAME],
				  s->nargs > ARG_VALUE_TEXT ? args[ARG_VALUE_TEXT] : "");
	}
}

/* Why it does not hold, without what only the right candidate may prove. */
static void
answer_replay_reason(struct run *r, struct task *t, const struct answer *a)
{
	const struct held_event *s;

	vec_each(s, &a->buffered)
		if (s->type == EV_REASON)
			run_reason(r, t, s->type, s->args[ARG_MESSAGE_ID],
				   (const char *const *)s->args + ARG_MESSAGE_ARGS,
				   s->nargs - ARG_MESSAGE_ARGS);
}

int
place_rank(const struct step *s, const struct answer *a)
{
	if (!a->answered || (a->claims & CLAIM_APART))
		return 0;
	if (s->on == ON_ANY)
		return a->claims & CLAIM_QUORATE ? 2 : 0;
	return a->claims & CLAIM_OWNER ? 2 : a->claims & CLAIM_FREE ? 1 : 0;
}

/* Of two that are as good, the one that could tell, else one in service, else the first. */
static bool
answer_is_better(const struct task *t, const struct answer *a, const struct answer *than)
{
	int rank = place_rank(t->step, a), other = than ? place_rank(t->step, than) : 0;

	if (!rank || !than || rank != other)
		return rank > other;
	if ((a->code == CHECK_UNKNOWN) != (than->code == CHECK_UNKNOWN))
		return a->code != CHECK_UNKNOWN;
	return than->claims & ~a->claims & CLAIM_DRAINED;
}

const struct answer *
place_pick(const struct task *t, const struct answer *all, size_t n, const struct answer **other)
{
	const struct answer *best = NULL;

	*other = NULL;
	for (size_t i = 0; i < n; i++)
		if (all[i].task == t && answer_is_better(t, &all[i], best))
			best = &all[i];
	for (size_t i = 0; best && i < n; i++)
		if (all[i].task == t && &all[i] != best && (all[i].claims & CLAIM_OWNER) &&
		    place_rank(t->step, &all[i]) == 2 && t->step->on == ON_OWNER)
			*other = &all[i];
	return best;
}

/* ---- asking ---- */

bool
place_floats(const struct run *r, const struct task *t)
{
	return task_floats(t) && !native_for(r, t);
}

bool
place_ready(const struct run *r, const struct task *t)
{
	for (size_t i = 0; i < t->candidates.n; i++) {
		struct task here = *t;

		here.node = t->candidates.at[i];
		if (!compose_ready(&r->compose, &here, NULL))
			return false;
	}
	return true;
}

struct answer *
place_answer(const struct run *r, const struct task *t, const struct node *node)
{
	struct answer *a;

	vec_each(a, &run_progress(r, t)->placing.answers)
		if (a->node == node)
			return a;
	return NULL;
}

static void
place_forget(struct progress *p)
{
	struct answer *a;

	vec_each(a, &p->placing.answers)
		answer_clear(a);
	p->placing.answers.n = 0;
	p->placing.left = 0;
}

/* A candidate that is being tried again or restarted may answer soon. */
static bool
place_will_be_back(struct run *r, const struct task *t)
{
	for (size_t i = 0; i < t->candidates.n; i++) {
		const struct link *l = link_for(r, t->candidates.at[i]);

		if (!link_is_given_up(l) && !link_is_ready(l))
			return true;
	}
	return false;
}

/* If one candidate is a quorate member and can tell, no other answer is needed. */
static bool
place_one_may_suffice(const struct run *r, const struct task *t)
{
	return r->opts.mode == MODE_CHECK && t->step->on == ON_ANY && !r->ask_all_candidates;
}

/* The candidate that is asked alone, or NULL if all are asked. A preview names the node that apply
 * would use, the first. A plain check takes the last, which usually runs the fewest resources. */
static const struct node *
place_sole(struct run *r, const struct task *t)
{
	bool last = !r->opts.diffs && t->step->kind == KIND_STATE;
	const struct node *sole = NULL;

	for (size_t i = 0; i < t->candidates.n && place_one_may_suffice(r, t); i++)
		if ((last || !sole) && link_is_ready(link_for(r, t->candidates.at[i])))
			sole = t->candidates.at[i];
	return sole;
}

/* For all tasks at once, so that each node gets these checks in one script. */
static void
place_ask_reserves(struct run *r)
{
	struct task **t;
	struct answer *a;

	r->ask_all_candidates = true;
	vec_each(t, &r->plan->tasks) {
		struct placing *placing = &run_progress(r, *t)->placing;

		vec_each(a, &placing->answers)
			if (a->reserve && link_is_ready(link_for(r, a->node))) {
				a->queued = true;
				placing->left++;
			}
	}
	agenda_wake_all(r->agenda);
	schedule_later(r);
}

static void place_decide(struct run *r, struct task *t);

void
place_begin(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	const struct node *sole = place_sole(r, t);
	bool hope = place_will_be_back(r, t);

	if ((p->check.missing & MISSING_CANDIDATE) && hope)
		return;
	place_forget(p);
	for (size_t i = 0; i < t->candidates.n; i++) {
		struct link *l = link_for(r, t->candidates.at[i]);
		struct answer a = { .task = t, .node = l->node };

		a.reserve = sole && sole != l->node;
		a.queued = !a.reserve && link_is_ready(l);
		vec_push(&p->placing.answers, a);
		p->placing.left += a.queued;
	}
	if (!p->placing.left && hope) {
		place_forget(p);
		return;
	}
	p->check.missing = task_missing(r, t);
	task_turn(r, t, TURN_ASKED);
	if (!p->placing.left)
		place_decide(r, t);
}

/* ---- deciding ---- */

static void
place_tell_who(const struct task *t, const struct progress *p, struct str *out)
{
	const struct answer *a;

	vec_each(a, &p->placing.answers) {
		str_add(out, out->len ? ", " : "");
		if (!a->answered)
			str_addf(out, _("%s did not respond"), a->node->name);
		else if (t->step->on == ON_ANY || (a->claims & CLAIM_APART))
			str_addf(out, _("%s is not a cluster member with quorum"), a->node->name);
		else
			str_addf(out, _("%s is not the owner"), a->node->name);
	}
}

static void
place_fail(struct run *r, struct task *t, const struct err *err)
{
	struct progress *p = run_progress(r, t);

	/* Perhaps it can be told once what it needs is there. */
	if (r->opts.mode != MODE_CHECK && p->stage == STAGE_CHECKING && run_needs(r, t) == NEEDS_OPEN) {
		p->check.answered = false;
		task_turn(r, t, TURN_EARLY);
		return;
	}
	task_fail(r, t, TASK_UNKNOWN, err);
}

static void
place_nowhere(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	CLEAN_STR who = STR_INIT(REASON_MAX);
	struct err e = { 0 };

	place_tell_who(t, p, &who);
	err_set(&e, E_STEP, t->step->on == ON_ANY ? _("no cluster member with quorum is available: "
						      "%s")
						  : _("no node reports owning this resource: %s"),
		str_text(&who));
	err_hint(&e, _("Check the cluster status on these nodes, then check again."));
	place_fail(r, t, &e);
}

/* Two machines that hold one object: whatever is done on one is wrong on the other. */
static void
place_twice(struct run *r, struct task *t, const struct answer *a, const struct answer *b)
{
	struct err e = { 0 };

	err_set(&e, E_STEP, _("%s and %s both report owning this resource"),
		a->node->name, b->node->name);
	err_hint(&e, _("Before you do anything else, find out which node is the real owner and "
		       "stop the resource on the other."));
	place_fail(r, t, &e);
}

/* Nobody is a member, and each machine has said itself that the step does not hold there: there
 * is no cluster yet. A silent one might know better. */
static const struct answer *
place_bare(const struct run *r, const struct task *t)
{
	const struct progress *p = run_progress(r, t);
	const struct answer *a;

	vec_each(a, &p->placing.answers)
		if (!a->answered || a->code != CHECK_TODO)
			return NULL;
	if (r->opts.mode != MODE_CHECK && !t->undo && t->part != PART_CONTEXT)
		return NULL; /* it could not be applied anywhere */
	return p->placing.answers.n ? &p->placing.answers.at[0] : NULL;
}

static bool
answer_is_refusal(const struct answer *a)
{
	const struct held_event *s;

	if (!a->answered || !(a->claims & CLAIM_QUORATE) || strcmp(a->exit_text, "1") != 0)
		return false;
	vec_each(s, &a->buffered)
		if (s->type == EV_REASON)
			return true;
	return false;
}

/* No member takes the task, and each has said why it cannot. The first reason is reported. */
static const struct answer *
place_refused(const struct progress *p)
{
	const struct answer *a;

	vec_each(a, &p->placing.answers)
		if (!answer_is_refusal(a))
			return NULL;
	return p->placing.answers.n ? &p->placing.answers.at[0] : NULL;
}

static void
place_decide(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	const struct answer *other, *a = place_pick(t, p->placing.answers.at, p->placing.answers.n, &other);
	const struct answer *bare = a ? NULL : place_bare(r, t), *refusal = place_refused(p);

	if (p->stage != STAGE_CHECKING && p->stage != STAGE_VERIFYING) {
		/* it has ended meanwhile, or its job was found */
	} else if (a && other) {
		place_twice(r, t, a, other);
	} else if (a) {
		place_on(r, t, a->node);
		answer_replay(r, t, a);
		task_answered(r, t, a->exit_text);
	} else if (!bare && place_will_be_back(r, t)) {
		p->check.missing |= MISSING_CANDIDATE;
		task_turn(r, t, TURN_CUT);
	} else if (bare && p->stage == STAGE_CHECKING) {
		answer_replay_reason(r, t, bare);
		task_answered(r, t, "7");
	} else if (refusal && p->stage == STAGE_CHECKING) {
		answer_replay_reason(r, t, refusal);
		task_answered(r, t, refusal->exit_text);
	} else {
		place_nowhere(r, t);
	}
	place_forget(p);
	schedule_later(r);
}

static void
place_ended(struct run *r, struct task *t, const struct answer *a)
{
	struct progress *p = run_progress(r, t);

	if (place_one_may_suffice(r, t) && (!place_rank(t->step, a) || a->code == CHECK_UNKNOWN))
		place_ask_reserves(r);
	if (p->placing.left && --p->placing.left == 0)
		place_decide(r, t);
}

void
place_answered(struct run *r, struct task *t, struct answer *a, const char *code)
{
	a->answered = true;
	a->code = check_code(code);
	str_put(a->exit_text, sizeof a->exit_text, code);
	place_ended(r, t, a);
}

void
place_unanswered(struct run *r, struct task *t, struct answer *a)
{
	answer_clear(a);
	place_ended(r, t, a);
}

void
place_give_up(struct run *r, struct task *t, const struct node *node)
{
	struct answer *a = place_answer(r, t, node);

	a->queued = false;
	place_unanswered(r, t, a);
}

void
place_on(struct run *r, struct task *t, const struct node *node)
{
	bool same = t->placed && t->node == node;

	if (!same)
		lock_release(r, t); /* while its name still has the node that it was taken for */
	t->node = node;
	t->placed = true;
	if (!same)
		run_emit(r, &(struct event){ .type = EV_PLACE, .task = t, .node = node });
}

void
place_again(struct run *r, struct task *t)
{
	struct progress *p = run_progress(r, t);
	struct err e = { 0 };

	lock_release(r, t);
	t->placed = false;
	p->check.answered = false;
	if (p->placing.moves++ < MOVES_MAX) {
		task_turn(r, t, TURN_AGAIN);
		schedule_later(r);
		return;
	}
	err_set(&e, E_STEP, _("the resource keeps moving between nodes"));
	err_hint(&e, _("Wait until the cluster is stable, then run again."));
	task_fail(r, t, TASK_UNKNOWN, &e);
}
