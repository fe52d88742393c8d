/* What an incident did to each VM, and the log lines that are shown for it. */
#include "engine/incident/incident.h"

enum {
	EVIDENCE_MAX = 30,
	WARNINGS_MAX = 8,             /* of each node */
	DETECT_MS = 60 * 1000,        /* from a node's last packet until the others give it up */
	WARNED_BEFORE_MS = 600 * 1000,
	WARNED_AFTER_MS = 30 * 1000,
};

/* ---- when a node went ---- */

/* A link that went down long before its node was lost is a fault of its own. */
static bool
shows_absence(const struct clue *c, const struct clue *lost)
{
	return c->sign == SIGN_LOST ||
	       (c->sign == SIGN_LINK_DOWN && lost && lost->at - c->at < DETECT_MS);
}

int64_t
incident_missed_at(const struct incident *in, const struct node *node)
{
	const struct clue *lost = incident_clue(in, SIGN_LOST, node), **c;

	vec_each(c, &in->clues)
		if ((*c)->about == node && (shows_absence(*c, lost) ||
		    (*c)->sign == SIGN_FENCE_REASON || (*c)->sign == SIGN_FENCE_ORDER))
			return (*c)->at;
	return 0;
}

/* The first sign after `from` that the node's VMs no longer ran, or 0. They run as long as the
 * node writes its log, and on a node that is only cut off. */
static int64_t
gone_at(const struct incident *in, const struct node *node, int64_t from)
{
	const struct clue *lost = incident_clue(in, SIGN_LOST, node), **c;
	const struct clue *crashed = incident_clue(in, SIGN_CRASHED, node);

	if (crashed && crashed->log_ended > from)
		from = crashed->log_ended;
	vec_each(c, &in->clues) {
		enum sign sign = (*c)->sign;

		if ((*c)->about != node || (*c)->at < from)
			continue;
		if (sign == SIGN_FENCE_SELF || sign == SIGN_FENCED || sign == SIGN_CRASHED ||
		    (in->cause != CAUSE_CUT_OFF && shows_absence(*c, lost)))
			return (*c)->at;
	}
	return 0;
}

/* ---- VMs ---- */

struct following {
	struct incident_vm vm;
	const struct node *on; /* where it runs or ran; NULL = not known */
	int64_t up_at;         /* when it came there during the incident, or 0 */
	int64_t down_at;       /* the first sign that it no longer ran, or 0 */
	bool was_off;          /* before the incident */
};

/* The last that the logs say of the VM before the incident, or NULL. */
static const struct clue *
vm_before(const struct why *w, const struct incident *in, const char *name)
{
	const struct clue *c, *last = NULL;

	vec_each(c, &w->clues)
		if (*c->vm && c->at < in->began && sign_names[c->sign].role == SIGN_IS_MOVE &&
		    c->sign != SIGN_VM_FORCED && !strcmp(c->vm, name))
			last = c;
	return last;
}

static void
vm_arrive(struct following *f, const struct clue *c)
{
	if (c->sign == SIGN_VM_STARTED) {
		f->vm.start = c;
		f->vm.via = NULL;
		if (f->down_at && f->down_at < c->at)
			f->vm.down_ms += c->at - f->down_at;
	} else if (!f->vm.via) {
		f->vm.via = c->about;
	}
	f->vm.node = f->on = c->about;
	f->up_at = c->at;
	f->down_at = 0;
	f->was_off = false;
}

/* A VM whose monitor, stop or migration has failed may well be running. After a failed migration
 * it is also "stopped" on the node where it never ran. */
static void
vm_step(struct following *f, const struct incident *in, const struct clue *c,
	const struct node *victim)
{
	bool starts = c->sign == SIGN_VM_STARTED || !strcmp(c->detail, "start");
	bool stops = c->sign == SIGN_VM_STOPPED && (!f->on || f->on == c->about);

	if (c->sign == SIGN_VM_FORCED) {
		f->vm.forced = c;
		return;
	}
	f->vm.last = c;
	f->vm.node = NULL;
	if (!f->down_at && starts && !f->was_off)
		f->down_at = gone_at(in, f->on ? f->on : victim, f->up_at);
	if (!f->down_at && (stops || c->sign == SIGN_VM_FAILED || c->sign == SIGN_VM_FULL ||
			    c->sign == SIGN_VM_PANICKED))
		f->down_at = c->at;
	if (c->sign == SIGN_VM_STARTED || c->sign == SIGN_VM_MIGRATED)
		vm_arrive(f, c);
	else if (c->sign == SIGN_VM_KEPT || c->sign == SIGN_VM_DUMPED)
		f->vm.node = f->on = c->about;
	else if (c->sign == SIGN_VM_ABANDONED)
		f->on = NULL;
	else if (!strcmp(c->detail, "migrate_to"))
		f->on = c->about;
}

static void
vm_follow(const struct why *w, struct incident *in, const char *name, const struct node *victim)
{
	struct following f = { .vm.name = name };
	const struct clue *before = victim ? vm_before(w, in, name) : NULL, **c;

	f.was_off = before && before->sign == SIGN_VM_STOPPED;
	f.on = before && !f.was_off ? before->about : NULL;
	bool hit = f.on && f.on == victim && in->cause != CAUSE_ORDER;

	vec_each(c, &in->clues) {
		/* Once the node is back, a start no longer suggests that the VM had run there. */
		if ((*c)->sign == SIGN_JOINED && (*c)->about == victim)
			victim = NULL;
		if (!strcmp((*c)->vm, name) && (*c)->sign != SIGN_VM_EXITED &&
		    (*c)->sign != SIGN_VM_ORDER)
			vm_step(&f, in, *c, victim);
	}
	if (hit || f.vm.last || f.vm.forced)
		vec_push(&in->vms, f.vm);
}

/* ---- lines ---- */

static bool
is_repeated(const struct incident *in, const struct clue *c)
{
	const struct clue **old;

	vec_each(old, &in->evidence)
		if ((*old)->sign == c->sign && (*old)->about == c->about &&
		    !strcmp((*old)->vm, c->vm) && !strcmp((*old)->resource, c->resource) &&
		    !strcmp((*old)->detail, c->detail))
			return true;
	return false;
}

static void
evidence_collect(const struct why *w, struct incident *in)
{
	const struct clue **c;

	vec_each(c, &in->clues) {
		enum sign sign = (*c)->sign;
		bool has_room = in->evidence.n < EVIDENCE_MAX || sign == SIGN_LOST ||
				sign == SIGN_FENCED || sign == SIGN_VM_STARTED ||
				(w->only_vm && !strcmp((*c)->vm, w->only_vm));

		if (*c == in->proof || (has_room && sign != SIGN_BARRED && !is_repeated(in, *c)))
			vec_push(&in->evidence, *c);
	}
}

void
warnings_collect(const struct why *w, struct clue_list *out, const struct node *node, int64_t from,
		 int64_t to)
{
	const struct clue *found[WARNINGS_MAX];
	size_t n = 0;

	for (size_t i = w->warnings.n; i-- > 0 && n < WARNINGS_MAX;) {
		const struct clue *c = &w->warnings.at[i];
		bool wanted = c->node == node && c->at >= from && c->at <= to;

		for (size_t k = 0; wanted && k < n; k++)
			wanted = strcmp(found[k]->line, c->line) != 0;
		if (wanted)
			found[n++] = c;
	}
	while (n)
		vec_push(out, found[--n]);
}

static bool
is_affected(const struct incident *in, const struct node *node)
{
	const struct clue **c;

	if (in->node)
		return node == in->node || incident_clue(in, SIGN_CRASHED, node);
	vec_each(c, &in->clues)
		if ((*c)->about == node)
			return true;
	return false;
}

/* The warnings up to the end of a crashed node's log, or else up to the fault. */
static void
node_warnings_collect(const struct why *w, struct incident *in, const struct node *node)
{
	const struct clue *crashed = incident_clue(in, SIGN_CRASHED, node);
	int64_t from = in->began;

	if (crashed && crashed->log_ended && crashed->log_ended < from)
		from = crashed->log_ended;
	warnings_collect(w, &in->warnings, node, from - WARNED_BEFORE_MS,
			 crashed ? crashed->at - 1 : in->proof->at + WARNED_AFTER_MS);
}

void
incident_collect(const struct why *w, struct incident *in, const struct node *victim)
{
	const struct node *node;
	const struct vm *vm;

	vec_each(vm, &w->model->vms)
		vm_follow(w, in, vm->name, victim);
	evidence_collect(w, in);
	vec_each(node, &w->model->nodes)
		if (in->cause != CAUSE_ORDER && is_affected(in, node))
			node_warnings_collect(w, in, node);
}
