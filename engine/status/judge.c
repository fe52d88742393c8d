/* The troubles of the cluster, its VMs and its nodes, and the verdict. */
#include <string.h>
#include "base/nls.h"
#include "engine/model/wish.h"
#include "engine/status/reading.h"

void
status_cluster_judge(struct status *s)
{
	const struct status_node *n, *alone = NULL;
	bool runs = false;

	vec_each(n, &s->nodes) {
		runs |= n->service;
		alone = n->runs_alone ? n : alone;
	}
	vec_each(n, &s->nodes)
		if (n->quorate && n->state >= MEMBER_OFFLINE && n->node != s->viewer)
			status_trouble_add(s, TROUBLE_SPLIT, "", "",
					   _("The cluster is split: %s and %s each claim quorum."),
					   s->viewer->name, n->node->name);
	if (!s->viewer && alone)
		status_trouble_add(s, TROUBLE_NO_ANSWER, "", "",
				   _("The state of the cluster is unknown: %s runs it alone, and "
				     "has not answered in time."), alone->node->name);
	else if (!s->viewer && runs)
		status_trouble_add(s, TROUBLE_NO_ANSWER, "", "",
				   _("The state of the cluster is unknown: Pacemaker answers on "
				     "no node."));
	else if (!s->viewer)
		status_trouble_add(s, TROUBLE_NO_ANSWER, "", "", _("No hypervisor answers."));
	else if (!status_node(s, s->viewer->name)->service)
		status_trouble_add(s, TROUBLE_NO_CLUSTER, "", "",
				   _("The cluster is not running on any node that answers."));
	else if (status_has(s, TROUBLE_ELECTION))
		return;
	else if (!s->quorate)
		status_trouble_add(s, TROUBLE_NO_QUORUM, "", "",
				   _("The cluster has no quorum: %u of %u votes."), s->votes,
				   s->expected);
	else if (s->fencing_disabled)
		status_trouble_add(s, TROUBLE_FENCING_DISABLED, "", "",
				   _("Fencing is disabled. After a network failure, a VM could run twice and damage its disk."));
	else if (!s->fencing && s->model->cluster.platform == PLATFORM_LINUX)
		status_trouble_add(s, TROUBLE_NO_FENCING, "", "", _("Fencing is not ready."));
}

/* ---- nodes ---- */

static void
member_judge(struct status *s, const struct status_node *n)
{
	const char *name = n->node->name;

	if (n->state == MEMBER_UNCLEAN && s->model->cluster.platform == PLATFORM_LINUX)
		status_trouble_add(s, TROUBLE_NODE_UNCLEAN, name, "",
				   _("%s is lost and has not been fenced yet."), name);
	else if (n->state == MEMBER_UNCLEAN)
		status_trouble_add(s, TROUBLE_NODE_UNCLEAN, name, "",
				   _("%s is isolated: the cluster has lost contact with it."),
				   name);
	else if (n->state == MEMBER_OFFLINE && n->start == START_AWAITS_SBD)
		status_trouble_add(s, TROUBLE_NODE_OFFLINE, name, "",
				   _("%s is up, but waits for SBD devices."), name);
	else if (n->state == MEMBER_OFFLINE && n->start)
		status_trouble_add(s, TROUBLE_NODE_OFFLINE, name, "",
				   _("%s is starting its cluster service."), name);
	else if (n->state == MEMBER_OFFLINE && n->answers && !n->service)
		status_trouble_add(s, TROUBLE_NODE_OFFLINE, name, "",
				   _("%s is up, but its cluster service is not running."), name);
	else if (n->state == MEMBER_OFFLINE)
		status_trouble_add(s, TROUBLE_NODE_OFFLINE, name, "", _("%s is offline."), name);
	else if (!n->answers && n->listed && n->slow && status_is_member(n))
		status_trouble_add(s, TROUBLE_NODE_SILENT, name, "",
				   _("%s is slow: it is in the cluster, but its status is late."),
				   name);
	else if (!n->answers && n->listed)
		status_trouble_add(s, TROUBLE_NODE_SILENT, name, "", _("%s does not answer: %s."),
				   name, status_node_error(n));
	else if (n->state == MEMBER_DRAINED && n->hypervisor != HYPERVISOR_NONE)
		status_trouble_add(s, TROUBLE_NODE_DRAINED, name, "",
				   _("%s is drained: it takes no VM until it is resumed."), name);
	else if (n->state != MEMBER_ONLINE && n->state != MEMBER_DRAINED && s->viewer)
		status_trouble_add(s, TROUBLE_NODE_STATE, name, "", _("The state of %s is: %s."),
				   name, member_state_word(n->state, s->model->cluster.platform));
}

static bool
has_peer(const struct status *s, const struct status_node *n)
{
	struct status_node **other;

	vec_each(other, &s->members)
		if (*other != n && status_is_member(*other))
			return true;
	return false;
}

static void
links_judge(struct status *s, const struct status_node *n)
{
	const char *name = n->node->name;

	if (!status_is_member(n) || n->links_up >= n->links || !has_peer(s, n))
		return;
	if (n->links_up)
		status_trouble_add(s, TROUBLE_LINK, name, "",
				   _("Only %u of the %u cluster links of %s are up."), n->links_up,
				   n->links, name);
	else
		status_trouble_add(s, TROUBLE_LINK, name, "",
				   _("No cluster link of %s is up."), name);
}

static void
node_judge(struct status *s, const struct status_node *n)
{
	const char *name = n->node->name;
	const char *service = s->model->cluster.platform == PLATFORM_LINUX ? "libvirt" : "Hyper-V";

	member_judge(s, n);
	if (!n->listed)
		status_trouble_add(s, TROUBLE_UNLISTED, name, "",
				   _("The cluster node %s is not in the cluster file."), name);
	if (n->hypervisor == HYPERVISOR_SILENT)
		status_trouble_add(s, TROUBLE_HYPERVISOR, name, "",
				   _("%s does not answer on %s, so no VM can start, stop or migrate there."),
				   service, name);
	links_judge(s, n);
	if (n->memory && n->used > n->memory && strcmp(s->model->hypervisor.overcommit, "allow"))
		status_trouble_add(s, TROUBLE_OVERCOMMIT, name, "",
				   _("The VMs on %s have %s of memory, but the node has only %s for them."),
				   name, status_size(s, n->used), status_size(s, n->memory));
}

/* ---- VMs ---- */

static void
pause_judge(struct status *s, const struct status_vm *v)
{
	if (!strcmp(v->reason, "ioerror"))
		status_trouble_add(s, TROUBLE_VM_PAUSED, v->node, v->id,
				   _("%s is paused on %s after an I/O error: its storage is full or lost."),
				   v->name, v->node);
	else
		status_trouble_add(s, TROUBLE_VM_PAUSED, v->node, v->id,
				   _("%s is paused on %s (reason: %s)."), v->name, v->node,
				   *v->reason ? v->reason : _("unknown"));
}

static void
vm_judge(struct status *s, const struct status_vm *v)
{
	/* The state of a local guest is its owner's business, unless its storage has failed. */
	if (!v->vm && v->control == CONTROL_OUTSIDE && strcmp(v->reason, "ioerror"))
		return;
	if (v->state == GUEST_TWICE)
		status_trouble_add(s, TROUBLE_VM_TWICE, "", v->id, _("%s is running twice: on %s."),
				   v->name, v->node);
	else if (v->state == GUEST_FAILED)
		status_trouble_add(s, TROUBLE_VM_FAILED, v->node, v->id, _("%s has failed."),
				   v->name);
	else if (v->state == GUEST_DOWN)
		status_trouble_add(s, TROUBLE_VM_DOWN, "", v->id,
				   _("%s should be running, but is down."), v->name);
	else if (v->state == GUEST_PAUSED)
		pause_judge(s, v);
	else if (v->state == GUEST_ASLEEP)
		status_trouble_add(s, TROUBLE_VM_ASLEEP, v->node, v->id,
				   _("%s is asleep on %s (suspend to RAM)."), v->name, v->node);
}

static bool
is_shared_outsider(const struct status_vm *v)
{
	return v->control == CONTROL_OUTSIDE && v->on_shared == KNOWN_YES &&
	       v->state == GUEST_RUNNING;
}

/* Local guests may have one name on several nodes. On the shared storage, they are one VM. */
static void
namesakes_judge(struct status *s, const struct status_vm *v)
{
	for (const struct status_vm *other = s->vms.at; other < v; other++)
		if (is_shared_outsider(v) && is_shared_outsider(other) &&
		    !strcmp(v->name, other->name))
			status_trouble_add(s, TROUBLE_VM_TWICE, "", v->id,
					   _("%s is running twice: on %s."), v->name,
					   status_join(s, other->node, ", ", v->node));
}

static void
origin_note(struct status *s, struct status_vm *v)
{
	if (!v->vm && v->control == CONTROL_OUTSIDE)
		status_note_add(s, v, v->on_shared == KNOWN_YES
					      ? _("outside the cluster, but on its storage")
					      : _("outside the cluster"));
	else if (!v->vm)
		status_note_add(s, v, _("not in the cluster file"));
}

/* An unmet wish is a note, and no trouble. */
static void
wishes_judge(struct status *s, struct status_vm *v)
{
	const struct status_vm *other;

	if (!v->vm || v->state != GUEST_RUNNING)
		return;
	if (wish_node(s->model, v->vm) && strcmp(v->vm->prefer, v->node) != 0)
		status_note_add(s, v, _("prefers %s"), v->vm->prefer);
	vec_each(other, &s->vms) {
		bool runs = other->vm && other->state == GUEST_RUNNING;
		int score = runs ? wish_score(s->model, v->vm, other->vm) : 0;

		if (score < 0 && !strcmp(v->node, other->node))
			status_note_add(s, v, _("should be apart from %s"), other->name);
		else if (score > 0 && strcmp(v->node, other->node) != 0)
			status_note_add(s, v, _("should be with %s"), other->name);
	}
}

void
status_objects_judge(struct status *s)
{
	struct status_node **n;
	struct status_vm *v;

	vec_each(v, &s->vms) {
		vm_judge(s, v);
		namesakes_judge(s, v);
		origin_note(s, v);
		wishes_judge(s, v);
	}
	vec_each(n, &s->members)
		node_judge(s, *n);
	/* These come after the lost node that is their cause. */
	vec_each(v, &s->vms)
		if (v->state == GUEST_UNKNOWN && v->control != CONTROL_OUTSIDE)
			status_trouble_add(s, TROUBLE_VM_UNKNOWN, v->node, v->id,
					   _("It is unknown whether %s is running."), v->name);
}

/* ---- the verdict ---- */

/* After a shutdown, stopped VMs and services are no troubles of their own. */
static bool
follows_from_halt(enum trouble_kind kind)
{
	return kind == TROUBLE_NO_CLUSTER || kind == TROUBLE_NO_QUORUM || kind == TROUBLE_VM_DOWN ||
	       kind == TROUBLE_NODE_OFFLINE || kind == TROUBLE_NO_FENCING ||
	       kind == TROUBLE_NO_RESERVE;
}

/* The worst first, and otherwise in the order in which they were found. */
static void
troubles_sort(struct status *s)
{
	for (size_t i = 1; i < s->troubles.n; i++) {
		struct status_trouble t = s->troubles.at[i];
		size_t at = i;

		for (; at && s->troubles.at[at - 1].level < t.level; at--)
			s->troubles.at[at] = s->troubles.at[at - 1];
		s->troubles.at[at] = t;
	}
}

static int
exit_code(const struct status *s)
{
	static const enum trouble_kind failures[] = {
		TROUBLE_NO_CLUSTER, TROUBLE_NO_QUORUM, TROUBLE_VM_TWICE,
		TROUBLE_VM_FAILED,  TROUBLE_VM_DOWN,   TROUBLE_VM_PAUSED,
	};

	if (!s->viewer)
		return EXIT_UNTOLD;
	for (size_t i = 0; i < sizeof failures / sizeof *failures; i++)
		if (status_has(s, failures[i]))
			return EXIT_FAILED;
	return s->troubles.n ? EXIT_TODO : EXIT_DONE;
}

void
status_verdict_set(struct status *s)
{
	const struct status_vm *v;
	size_t running = 0;

	s->code = exit_code(s);
	if (status_has(s, TROUBLE_HALTED))
		for (size_t i = s->troubles.n; i-- > 0;)
			if (follows_from_halt(s->troubles.at[i].kind))
				vec_remove(&s->troubles, i);
	troubles_sort(s);
	if (s->troubles.n) {
		s->verdict = s->troubles.at[0].level;
		return;
	}
	vec_each(v, &s->vms)
		running += status_is_running(v) && v->control != CONTROL_OUTSIDE;
	if (s->nodes.n == 2)
		s->headline = arena_printf(s->arena,
					   P_("Both nodes are online, and %zu VM is running.",
					      "Both nodes are online, and %zu VMs are running.",
					      running), running);
	else
		s->headline = arena_printf(s->arena,
					   P_("All %zu nodes are online, and %zu VM is running.",
					      "All %zu nodes are online, and %zu VMs are running.",
					      running), s->nodes.n, running);
}
