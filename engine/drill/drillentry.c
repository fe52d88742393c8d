/* What comes before a drill: its entry conditions on every hypervisor, and the question. */
#include <string.h>
#include "base/nls.h"
#include "engine/drill/drillpriv.h"
#include "engine/drill/drillvictim.h"

/* ---- the question ---- */

static void
on_allowed(void *ctx, const char *answer)
{
	struct drill *d = ctx;

	if (d->stage != DRILL_ASKING)
		return;
	if (answer)
		drill_steady(d);
	else
		drill_over(d, DRILL_STOPPED);
}

static const char *
drill_victim_name(const struct drill *d)
{
	return *d->opts.args.node ? d->opts.args.node : d->opts.args.vm;
}

static void
drill_ask(struct drill *d)
{
	bool named = d->task->step->risk == RISK_DESTRUCTIVE;
	CLEAN_STR id = STR_INIT(512);
	CLEAN_STR title = STR_INIT(512);
	struct ask q = { .type = named ? ASK_NAME : ASK_CONFIRM,
			 .class = named ? ASK_DESTRUCTIVE : ASK_DISRUPTIVE,
			 .expect = named ? drill_victim_name(d) : NULL };

	drill_predict(d);
	drill_stage_set(d, DRILL_ASKING);
	str_addf(&id, "confirm:%s", d->task->key);
	str_addf(&title, _("%s: run this drill now on %s?"),
		 d->task->step->title, drill_victim_name(d));
	q.id = str_text(&id);
	q.title = str_text(&title);
	ask_put(&d->asker, &q, on_allowed, d);
}

/* ---- entry conditions ---- */

static void checks_send(struct drill *d);

/* Before anything is asked it is known who will lend a hand. */
static void
checks_passed(struct drill *d)
{
	struct err err = { 0 };

	if (d->stage == DRILL_ENDED)
		return;
	if (!drill_victim_admit(d, d->opts.args.node, &err) && operator_wanted(d, "deed.orders"))
		d->operator = operator_new(d, "deed.orders", drill_operator_done, &err);
	if (!err.code) {
		drill_ask(d);
		return;
	}
	drill_error(d, NULL, &err);
	drill_over(d, DRILL_REFUSED);
}

/* Where nobody chose a node, what happens shall happen to the one that runs the VM: anything else would
 * prove little. What was told of another node is asked again of that one. */
static bool
drill_follow_vm(struct drill *d)
{
	const char *owner = drill_value(d, "drill.owner");
	CLEAN_STR text = STR_INIT(512);
	struct task *t;

	if (!d->node_open)
		return false;
	d->node_open = false;
	t = owner ? drill_task(d->plan, d->task->step->name, d->opts.args.vm, owner) : NULL;
	if (t && !strcmp(t->node->name, owner)) {
		str_addf(&text, _("%s runs on %s: the drill will target that node"),
			 d->opts.args.vm, owner);
	} else {
		t = d->task;
		str_addf(&text, _("the drill will target %s"), t->node->name);
	}
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_HINT, .text = str_text(&text),
					     .len = text.len });
	if (t == d->task)
		return false;
	d->task = t;
	str_put(d->opts.args.node, sizeof d->opts.args.node, owner);
	drill_forget(d);
	checks_send(d);
	return true;
}

/* The refusal has to be about the node that the drill would have hit. */
static void
refusal_settle(struct drill *d)
{
	d->entry = CHECK_HOLDS;
	if (drill_value(d, "drill.owner") && drill_follow_vm(d))
		return;
	d->node_open = false;
	drill_forget(d);
	checks_send(d);
}

static void
checks_answered(struct drill *d)
{
	if (d->err.code)
		drill_over(d, DRILL_UNTOLD);
	else if (d->entry == CHECK_TODO && d->node_open)
		refusal_settle(d);
	else if (d->entry == CHECK_TODO)
		drill_over(d, DRILL_REFUSED);
	else if (!drill_follow_vm(d))
		checks_passed(d);
}

static void
check_done(struct drill_request *req, const struct err *err)
{
	struct drill *d = req->drill;
	struct err why = *err;

	if (!why.code && req->code != CHECK_HOLDS && req->code != CHECK_TODO) {
		err_set(&why, E_REMOTE, _("the check exited with code %d"), req->code);
		err_hint(&why, _("Read the output, fix the cause on the node, then check again."));
	}
	if (why.code)
		drill_error(d, req->link->node->name, &why);
	if (req->code == CHECK_TODO)
		d->entry = CHECK_TODO;
	if (--d->replies_left == 0)
		checks_answered(d);
}

/* Every hypervisor is asked: a drill with a node that does not answer proves nothing. */
static void
checks_send(struct drill *d)
{
	const struct node *n;
	size_t sent = 0;

	vec_each(n, &d->plan->model->nodes)
		if (drill_asks_node(n) && drill_send(d, n, VERB_CHECK, check_done))
			sent++;
	d->replies_left = sent;
	if (!sent)
		drill_over(d, DRILL_UNTOLD);
}

void
drill_check(struct drill *d)
{
	drill_stage_set(d, DRILL_CHECKING);
	checks_send(d);
}
