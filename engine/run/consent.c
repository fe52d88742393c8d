/* Confirmation of disruptive and destructive tasks: what the cluster would lose, the text of the
 * question, and the answer. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/failover/parts.h"
#include "engine/model/target.h"
#include "engine/plan/label.h"
#include "engine/plan/param.h"
#include "engine/run/confirm.h"
#include "engine/run/consent.h"
#include "engine/run/afresh.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/question.h"
#include "engine/run/restart.h"
#include "engine/run/whatifcheck.h"

enum { TEXT_MAX = 4096 };

/* ---- confirmations ---- */

static void
question_refused(struct question *q)
{
	const char *objection = q->impact.objection;
	struct err e = { 0 };

	if (q->task->step->optional) {
		err_set(&e, E_CANCELLED, _("declined; no other task depends on it"));
		task_fail(q->run, q->task, TASK_SKIPPED, &e);
		return;
	}
	if (*objection)
		err_set(&e, E_CANCELLED, _("not confirmed: %s"), objection);
	else
		err_set(&e, E_CANCELLED, _("not confirmed"));
	if (q->run->asker.again)
		err_hint(&e, "%s", _(q->run->asker.again));
	else if (q->consent == CONSENT_BY_NAME)
		err_hint(&e, _("Run again and type the name to confirm. In a script, use "
			       "--confirm=%s."), confirm_object(q->run, q->task).name);
	else
		err_hint(&e, _("Run again and answer yes. In a script, use --yes."));
	task_fail(q->run, q->task, TASK_DECLINED, &e);
}

static void
question_answered(void *ctx, const char *answer)
{
	struct question *q = ctx;

	if (!question_is_stale(q) && !question_is_dropped(q, answer)) {
		if (answer) {
			run_progress(q->run, q->task)->consent = q->consent;
			question_return(q);
		} else {
			question_refused(q);
		}
	}
	question_free(q);
}

static enum ask_class
task_class(const struct run *r, const struct task *t)
{
	enum risk risk = t->undo ? t->step->undo_risk : t->step->risk;

	/* The VMs of a member can be moved away; those that use a storage machine cannot. */
	if (run_progress(r, t)->restart == RESTART_DUE)
		return restart_hits_storage(r, t) ? ASK_DESTRUCTIVE : ASK_DISRUPTIVE;
	/* Nothing is lost on an object that was proven empty a moment ago. But nobody can say who
	 * else uses an attached LUN. */
	if (risk == RISK_DESTRUCTIVE && !t->undo && run_progress(r, t)->check.proven_empty &&
	    !lun_is_attached(r->plan->model, t->lun))
		return ASK_REVERSIBLE;
	return risk == RISK_DESTRUCTIVE	 ? ASK_DESTRUCTIVE
	       : risk == RISK_DISRUPTIVE ? ASK_DISRUPTIVE
					 : ASK_REVERSIBLE;
}

/* ---- what the cluster bears ---- */

/* The task that tells whether the node is a member now; NULL = nothing of it is in the plan. */
static const struct task *
member_task(const struct run *r, const struct node *n)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->node == n && task_gives(*t, "cluster.member"))
			return *t;
	return NULL;
}

static bool
member_is_open(struct run *r, const struct node *n)
{
	const struct task *t = member_task(r, n);

	return t && (t->state == TASK_PENDING || t->state == TASK_CHECKING) &&
	       !link_is_given_up(link_for(r, n));
}

/* A node that leaves has a vote until the others have forgotten it; then their membership holds. */
static bool
leaving_nodes_vote(const struct run *r)
{
	const struct node *n;
	bool forgotten = false;

	vec_each(n, &r->plan->model->nodes) {
		const struct task *t = member_task(r, n);

		if (!node_is_member(r, n))
			continue;
		if (n->state != PRESENT)
			return true;
		forgotten |= t && task_state_is_good(t->state);
	}
	return !forgotten;
}

/* It has left in an earlier run, and no node still lists it in corosync.conf. */
static bool
node_is_forgotten(const struct run *r, const struct node *n)
{
	CLEANUP(freep) char *entry = xasprintf(" %s=", n->name);
	const struct task *t = member_task(r, n);
	const struct node *other;

	if (!t || !t->undo || t->state != TASK_OK)
		return false;
	vec_each(other, &r->plan->model->nodes) {
		CLEANUP(freep) char *key = xasprintf("node.ids(%s)", other->name);
		const char *ids = values_get(r->values, key);

		if (ids && (str_starts(ids, entry + 1) || strstr(ids, entry)))
			return false;
	}
	return true;
}

/* The cluster as the checks of this run have found it. */
static void
cluster_describe(const struct run *r, struct failover *f)
{
	const char *vote = values_get(r->values, "cluster.vote");
	size_t kept = 0;

	failover_init(f, r->plan->model, leaving_nodes_vote(r));
	/* The quorum device counts only once the cluster has it; "lost" means it is unreachable. */
	if (!vote || !strcmp(vote, "no"))
		f->qdevice_votes = 0;
	f->qdevice_lost = vote && strcmp(vote, "yes") != 0;
	for (size_t i = 0; i < f->n; i++) {
		const struct node *n = model_node(f->model, f->hosts[i].name);

		f->hosts[i].member = node_is_member(r, n);
		if (!node_is_forgotten(r, n))
			f->hosts[kept++] = f->hosts[i];
	}
	f->n = kept;
}

/* `why` gets the reason either way. */
static bool
cluster_continues(const struct failover *f, const struct failover_loss *loss, struct str *why)
{
	bool holds = failover_after(f, loss) == FAILOVER_HOLDS;

	if (holds && !failover_memory_is_known(f, loss->hosts)) {
		str_add(why, _("it is unknown whether the remaining nodes have enough memory"));
		return false;
	}
	failover_reason_add(why, f, loss);
	return holds;
}

/* Whether the cluster continues without the task's node. Memory counts if it leaves for good. */
static bool
loss_is_tolerated(struct run *r, const struct task *t, struct str *why)
{
	struct failover_loss loss = { .orderly = t->undo };
	CLEANUP(failover_done) struct failover f;

	cluster_describe(r, &f);
	loss.hosts = failover_bit(&f, t->node->name);
	/* Only a restart takes its LUNs away too, and a first build has nothing on them yet. */
	if (r->holds.built && (task_restarts(t) || run_progress(r, t)->restart == RESTART_DUE))
		failover_hosts_lose(&f, loss.hosts, &loss);
	if (t->undo && task_gives(t, "cluster.member"))
		whatifcheck_memory(&f, r->values);
	return cluster_continues(&f, &loss, why);
}

void
consent_leaving_objection(struct run *r, struct str *out)
{
	CLEAN_STR why = STR_INIT(WHY_MAX);
	struct failover_loss loss = { .orderly = true };
	CLEANUP(failover_done) struct failover f;

	cluster_describe(r, &f);
	for (size_t i = 0; i < f.n; i++) {
		const struct task *t = member_task(r, model_node(f.model, f.hosts[i].name));

		if (!t || t->part == PART_CONTEXT)
			continue;
		if (t->undo)
			loss.hosts |= failover_bit(&f, t->node->name);
		else if (!task_state_is_good(t->state) && !link_is_given_up(link_for(r, t->node)))
			f.hosts[i].member = true;
	}
	whatifcheck_memory(&f, r->values);
	if (!cluster_continues(&f, &loss, &why))
		str_add(out, str_text(&why));
}

/* A LUN is formatted, or a LUN, a target or a VM leaves: the task's node stays in service. */
static bool
spares_its_node(const struct task *t)
{
	if (!t->undo)
		return t->lun && t->step->risk == RISK_DESTRUCTIVE;
	return (t->lun || t->target || t->vm) && t->node->state == PRESENT;
}

/* Is something disruptive about to happen to a member? Then what is left has to go on without it,
 * or a person has to say its name. false = not all that are asked have answered. */
static bool
question_weigh(struct run *r, struct task *t, struct impact *ret)
{
	CLEAN_STR why = STR_INIT(WHY_MAX);
	CLEAN_STR text = STR_INIT(WHY_MAX);
	const struct node *n;
	bool open = false;

	if (!t->node || task_floats(t) || r->opts.mode == MODE_UNDO || spares_its_node(t) ||
	    !node_is_member(r, t->node))
		return true;
	vec_each(n, &r->plan->model->nodes)
		open |= n != t->node && member_is_open(r, n);
	if (!open) {
		bool holds = loss_is_tolerated(r, t, &why);

		if (holds)
			str_add(&text, str_text(&why));
		else
			str_addf(&text, _("without %s: %s"), t->node->name, str_text(&why));
		str_put(holds ? ret->reserve : ret->objection, WHY_MAX, str_text(&text));
	}
	return !open;
}

void
consent_objection(struct run *r, struct task *t, struct str *out)
{
	struct impact impact = { 0 };

	if (afresh_needs_name(r, t))
		afresh_objection_add(out, r, t);
	else if (task_class(r, t) >= ASK_DISRUPTIVE && question_weigh(r, t, &impact))
		str_add(out, impact.objection);
}

/* ---- what a person is told of it ---- */

/* A paragraph of its own. */
static struct str *
paragraph(struct str *out)
{
	if (out->len)
		str_add(out, "\n\n");
	return out;
}

/* One more sentence. */
static struct str *
more(struct str *out)
{
	str_add(out, " ");
	return out;
}

/* What happens after a yes: in the step's own words where it has them. */
static void
effect_tell(const struct task *t, struct str *out)
{
	const char *name = t->node ? t->node->name : "";
	CLEAN_STR takes = STR_INIT(64);

	whole_seconds_add(&takes, t->step->takes_s);
	if (!t->undo && step_says(t->step, "ask"))
		step_message(t->step, "ask", &name, 1, paragraph(out));
	else if (!t->undo && t->step->risk == RISK_DESTRUCTIVE)
		str_add(paragraph(out), _("All data on it will be lost."));
	else if (confirm_deletes(t))
		confirm_deletion_add(paragraph(out), t);
	else if (t->undo && t->node)
		str_addf(paragraph(out), _("What this step set up on %s will be removed. Anything "
					   "that uses it will stop."),
			 name);
	else
		str_add(paragraph(out), _("Services that depend on it may be interrupted "
					  "briefly."));
	if (t->step->takes_s)
		str_addf(more(out), _("The whole step takes about %s."), str_text(&takes));
}

/* Which virtual machines it concerns, as far as their places were told in this run; and whether the
 * others go on. */
static void
member_tell(const struct run *r, const struct task *t, const char *reserve, struct str *out)
{
	CLEAN_STR names = STR_INIT(WHY_MAX);
	const struct vm *vm;
	char key[NAME_SIZE + 16];

	vec_each(vm, &r->plan->model->vms) {
		snprintf(key, sizeof key, "vm.node(%s)", vm->name);
		const char *value = values_get(r->values, key);
		if (value && !strcmp(value, t->node->name))
			str_addf(&names, "%s%s", names.len ? ", " : "", vm->name);
	}
	if (names.len)
		str_addf(paragraph(out), _("VMs running on %s: %s."), t->node->name,
			 str_text(&names));
	if (*reserve)
		str_addf(names.len ? more(out) : paragraph(out),
			 _("Without %s, %s."), t->node->name, reserve);
}

static void
restart_tell(const struct run *r, const struct task *t, struct str *out)
{
	if (restart_hits_storage(r, t))
		str_addf(paragraph(out), _("%s must restart to finish this change. It serves the "
					   "cluster's LUNs: until it is back, the VMs have no "
					   "disks and may stop."),
			 t->node->name);
	else
		str_addf(paragraph(out), _("%s must restart to finish this change. It is drained "
					   "first, and no other member restarts until it is back."),
			 t->node->name);
}

static void
question_tell(const struct run *r, const struct task *t, const struct impact *impact,
	      struct str *out)
{
	if (*impact->objection)
		str_addf(out, _("Risk: %s."), impact->objection);
	else if (t->reason && *t->reason)
		str_addf(out, _("Found: %s."), t->reason);
	if (run_progress(r, t)->restart == RESTART_DUE)
		restart_tell(r, t, out);
	else
		effect_tell(t, out);
	if (task_gives(t, "lun.formatted") && lun_is_attached(r->plan->model, t->lun))
		str_addf(paragraph(out),
			 _("bascule cannot see who else uses an attached LUN. Check on the array "
			   "that %s is mapped only to the nodes of this cluster."), t->lun->wwid);
	if (t->node && node_is_member(r, t->node))
		member_tell(r, t, impact->reserve, out);
	str_add(paragraph(out), t->step->optional
					? _("If you decline, this step is skipped.")
					: _("If you decline, this step is not run and the steps "
					    "that depend on it wait."));
}

bool
consent_is_premature(const struct run *r, const struct task *t)
{
	const struct progress *p = run_progress(r, t);

	return !p->consent && p->stage != STAGE_CLEARED && (p->check.missing & MISSING_NEEDS) &&
	       !t->undo && task_class(r, t) >= ASK_DISRUPTIVE;
}

/* Removing a node asks no question. The node stays while the others cannot do without it, unless
 * its name was given with --confirm. */
static bool
question_leaves(struct run *r, struct task *t, const char *objection)
{
	if (!*objection || confirm_claim(r, (struct object){ NAMED_NODE, t->node->name }))
		return true;
	free(t->reason);
	t->reason = xasprintf(_("the node stays a member until the cluster can run without it: %s"),
			      objection);
	task_end(r, t, TASK_BLOCKED);
	return false;
}

/* Only the check right before the change counts, since the repository may just have been opened. */
static bool
creation_obtain(struct run *r, struct task *t)
{
	if (afresh_awaits_repository(r, t)) {
		lock_release(r, t);
		task_turn(r, t, TURN_WAITS);
		return false;
	}
	if (run_progress(r, t)->stage != STAGE_CLEARED || !afresh_needs_name(r, t))
		return true;
	CLEANUP(freep) char *id = xasprintf("confirm:%s", t->key);
	CLEANUP(freep) char *title = xasprintf(_("Create %s?"), t->vm->name);
	CLEAN_STR text = STR_INIT(WHY_MAX);
	struct question *q = question_new(r, t);

	afresh_objection_add(&text, r, t);
	str_put(q->impact.objection, WHY_MAX, str_text(&text));
	q->consent = CONSENT_BY_NAME;
	const struct ask ask = {
		.type = ASK_NAME, .class = ASK_DESTRUCTIVE,
		.id = id, .title = title, .text = str_text(&text), .expect = t->vm->name,
	};
	question_put_name(q, confirm_object(r, t), &ask, question_answered);
	return false;
}

bool
consent_obtain(struct run *r, struct task *t)
{
	struct impact impact = { 0 };
	enum ask_class class = task_class(r, t);
	CLEAN_STR id = STR_INIT(512);
	CLEAN_STR title = STR_INIT(1536);
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (run_progress(r, t)->consent)
		return true;
	if (class < ASK_DISRUPTIVE)
		return creation_obtain(r, t);
	if (!question_weigh(r, t, &impact)) {
		lock_release(r, t); /* who is waited for may need it to become a member */
		task_turn(r, t, TURN_WAITS);
		return false;
	}
	if (t->undo && t->node && t->node->state == LEAVING) {
		if (!question_leaves(r, t, impact.objection))
			return false;
	} else if (*impact.objection) {
		class = ASK_DESTRUCTIVE;
	}
	str_addf(&id, "confirm:%s", t->key);
	/* the same step asks once for each machine */
	if (t->node)
		str_addf(&title, "%s · ", t->node->name);
	task_title(&title, t);
	question_tell(r, t, &impact, &text);
	struct ask ask = {
		.type = class == ASK_DESTRUCTIVE ? ASK_NAME : ASK_CONFIRM,
		.class = class,
		.id = str_text(&id),
		.title = str_text(&title),
		.text = str_text(&text),
		.expect = confirm_object(r, t).name,
	};
	struct question *q = question_new(r, t);

	q->consent = class == ASK_DESTRUCTIVE ? CONSENT_BY_NAME : CONSENT_YES;
	q->impact = impact;
	if (class == ASK_DESTRUCTIVE)
		question_put_name(q, confirm_object(r, t), &ask, question_answered);
	else
		ask_put(&r->asker, &ask, question_answered, q);
	return false;
}
