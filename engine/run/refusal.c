/* The rules that refuse an apply. They judge the obstacles that the nodes have reported
 * (steps/lib/obstacles.*), and the results of the first checks. */
#include "engine/run/refusal.h"

#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "engine/failover/parts.h"
#include "engine/model/causes.h"
#include "engine/model/fence.h"
#include "engine/model/names.h"
#include "engine/run/confirm.h"
#include "engine/run/consent.h"
#include "engine/run/hold.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"
#include "engine/run/question.h"
#include "engine/run/refusal-domain.h"
#include "engine/run/refusal-luns.h"
#include "engine/run/restart.h"

enum { DATE_SIZE = 32 };

/* ---- refusals that no name lifts ---- */

/* An apply would wait in vain for a drained node. One that is being removed may be drained. */
static void
refuse_drained(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	const struct node *n = model_node(r->plan->model, o->name);

	if (!n || n->state != PRESENT || absence_has(&r->plan->absence, n->name))
		return;
	err_set(&ret->err, E_STEP, _("%s is drained, so the cluster is not changed"), n->name);
	err_hint(&ret->err, _("Run 'bascule resume FILE %s' first. Until then, apply only changes "
			      "VMs and grows LUNs."), n->name);
}

/* What a stopped node has saved is outdated if the cluster runs elsewhere. */
static void
refuse_halted(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	const struct node *n;

	vec_each(n, &r->plan->model->nodes)
		if (!strcmp(o->name, "saved") && node_is_member(r, n))
			return;
	err_set(&ret->err, E_STEP, _("the cluster is shut down"));
	err_hint(&ret->err, _("Run 'bascule startup' first."));
}

/* A new VM gets the steps that it needs, but only `startup` and `apply` start a cluster service. */
static void
refuse_founding(const struct run *r, struct refusal *ret)
{
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		if (!task_gives(*t, "cluster.member") || (*t)->part == PART_CONTEXT ||
		    (*t)->state != TASK_TODO || node_is_member(r, (*t)->node))
			continue;
		err_set(&ret->err, E_STEP, _("%s is no longer in the running cluster"),
			(*t)->node->name);
		err_hint(&ret->err, _("Run 'bascule startup' first."));
		return;
	}
}

/* Refuses nothing if all hypervisors are there. */
static void
refuse_absence(const struct run *r, struct refusal *ret, const char *what)
{
	const struct node *silent = r->admitted ? NULL : hold_silent_node(r, ROLE_HYPERVISOR);

	if (silent) {
		err_set(&ret->err, E_STEP,
			_("the change of %s needs all nodes, and %s does not answer"), what,
			silent->name);
		err_hint(&ret->err, _("Make that node reachable, or take the edit out for now. "
				      "See docs/nodes.md."));
	}
	if (silent || !absence_exists(&r->plan->absence))
		return;
	err_set(&ret->err, E_STEP, _("the change of %s needs all nodes, and one is away"), what);
	err_hint(&ret->err, _("Take that edit out for now. VMs can change, except for their LUN, "
			      "and LUNs can grow."));
}

/* Early releases left no list on the nodes. The admin host's copy then stands in for it. */
static void
refuse_beyond_vms(struct run *r, struct refusal *ret)
{
	CLEAN_STR sections = STR_INIT(PATH_SIZE);
	CLEANUP(history_done) struct history local = { 0 };
	const struct history *h = r->history.entries.n ? &r->history : &local;
	const struct model *last = r->opts.last_applied;

	if (h == &local && last && r->holds.built)
		history_push(&local, last, 0);
	history_differences_add(&sections, h, r->plan->model, true);
	if (last)
		history_deletions_add(&sections, h, last, r->plan->model);
	if (sections.len)
		refuse_absence(r, ret, sections.s);
}

/* vm/move needs both LUNs in the cluster. */
static void
refuse_other_lun(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	const struct vm *vm = model_vm(r->plan->model, o->name);
	const struct lun *old = names_lun_find(r->plan->model, o->detail);

	if (vm && vm->state == PRESENT)
		refuse_absence(r, ret, vm->name);
	if (!vm || vm->state != PRESENT || (old && !model_lun_leaves(r->plan->model, old)))
		return;
	err_set(&ret->err, E_STEP,
		_("the VM %s has its disks on the LUN %s, but the cluster file says %s"), vm->name,
		o->detail, vm->lun);
	err_hint(&ret->err, _("Keep [lun %s] and its target in the cluster file, without 'state', "
			      "until apply has moved %s."),
		 old ? old->name : o->detail, vm->name);
}

static void
refuse_online_member(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	(void)r;
	if (strcmp(o->detail, "online") != 0)
		return;
	err_set(&ret->err, E_STEP, _("%s is a running member, but is not in the cluster file"),
		o->name);
	err_hint(&ret->err, _("Use the current cluster file. To remove the node, keep [node %s] "
			      "and set 'state = leaving' in it."),
		 o->name);
}

/* No name allows this: even attaching the LUN would change how the node treats its own disk. */
static void
refuse_used_lun(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	(void)r;
	err_set(&ret->err, E_STEP, _("%s uses the LUN %s outside this cluster: %s"), o->node->name,
		o->name, o->detail);
	err_hint(&ret->err, _("Check that [lun %s] names the right disk. If it does, stop using "
			      "that disk on %s first."), o->name, o->node->name);
}

/* The validation would fail on any machines. One that does not answer may have the cluster. */
static void
refuse_first_build(struct run *r, struct refusal *ret)
{
	CLEAN_STR why = STR_INIT(WHY_MAX);
	bool builds = false;
	struct task **t;

	if (r->holds.built || hold_silent_node(r, ROLE_HYPERVISOR))
		return;
	vec_each(t, &r->plan->tasks)
		builds |= !(*t)->undo && (*t)->part != PART_CONTEXT &&
			  task_gives(*t, "cluster.member");
	if (!builds || !catalog_step(r->plan->catalog, "validation/failures") ||
	    failover_file_judge(r->plan->model, &why) <= FAILOVER_NO_STORAGE)
		return;
	err_set(&ret->err, E_STEP, _("this cluster would fail its validation: %s"), str_text(&why));
	err_hint(&ret->err, _("Change the cluster file or add hardware, so that the cluster "
			      "survives this failure. Then run again."));
}

/* Fencing a failed node would also switch off the node that has taken over. */
static void
refuse_shared_outlets(struct run *r, struct refusal *ret)
{
	const struct model *m = r->plan->model;
	struct notes notes = { .fn = note_keep_first, .ctx = &ret->err, .path = m->path };
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if (!(*t)->undo && (*t)->part != PART_CONTEXT &&
		    (task_gives(*t, "fence.reached") || task_gives(*t, "power.proven") ||
		     task_gives(*t, "cluster.power"))) {
			fences_check_outlets(m, &notes);
			return;
		}
}

/* ---- nodes that leave ---- */

static bool
task_removes_member(const struct run *r, const struct task *t)
{
	return t->undo && t->part != PART_CONTEXT && task_gives(t, "cluster.member") &&
	       node_is_member(r, t->node);
}

/* A hypervisor that stays, but cannot take VMs before this run has set it up. */
static const struct node *
node_joining(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		if ((*t)->undo || (*t)->part == PART_CONTEXT || task_state_is_good((*t)->state))
			continue;
		if (task_gives(*t, "cluster.member") ? !node_is_member(r, (*t)->node)
						     : task_gives(*t, "fencing.proven"))
			return (*t)->node;
	}
	return NULL;
}

static void
refuse_leaving(struct run *r, const struct task *t, struct refusal *ret)
{
	CLEAN_STR why = STR_INIT(WHY_MAX);
	const char *name = t->node->name;

	consent_leaving_objection(r, &why);
	if ((why.len || node_joining(r)) && confirm_claim(r, (struct object){ NAMED_NODE, name }))
		return;
	ret->joins_first = !why.len && node_joining(r);
	if (!why.len)
		return;
	err_set(&ret->err, -EAGAIN, _("%s stays a member until the cluster can run without it: %s"),
		name, str_text(&why));
	err_hint(&ret->err, _("Add or repair a node first, and remove one node at a time. To "
			      "remove it anyway, use --confirm=%s."),
		 name);
}

static void
refuse_swap(struct run *r, struct refusal *ret)
{
	err_set(&ret->err, -EAGAIN, _("no node is removed until %s is in service"),
		node_joining(r)->name);
	err_hint(&ret->err, _("Apply without 'state = leaving' first, then with it. The command "
			      "'bascule apply FILE' does both."));
}

/* ---- refusals that a name lifts ---- */

/* True if the object's name was given. Otherwise typing it lifts the refusal that follows. */
static bool
name_lifts(struct run *r, enum named_kind kind, const char *name, struct refusal *ret)
{
	if (confirm_claim(r, (struct object){ kind, name }))
		return true;
	ret->name = name;
	ret->kind = kind;
	return false;
}

static void
refuse_eviction(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	if ((r->opts.replaced && !strcmp(r->opts.replaced, o->name)) ||
	    name_lifts(r, NAMED_NODE, o->name, ret))
		return;
	err_set(&ret->err, E_CANCELLED,
		_("%s is a member that the cluster file lacks, so it would be evicted"), o->name);
	err_hint(&ret->err, _("Use the current cluster file. If the node is gone for good, use "
			      "--confirm=%s."),
		 o->name);
}

/* A restart that only the job can foresee counts once the job has asked for it. */
static bool
task_stops_guests(const struct run *r, const struct task *t)
{
	if (t->part == PART_CONTEXT || task_state_is_good(t->state))
		return false;
	return task_removes_member(r, t) || run_progress(r, t)->restart == RESTART_DUE ||
	       (task_restarts(t) && t->step->reboots == REBOOTS_YES);
}

static void
refuse_guest(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	CLEANUP(freep) char *option = xasprintf("--confirm=%s", o->name);
	CLEAN_STR quoted = STR_INIT(WHY_MAX);
	bool stops = false;
	struct task **t;

	vec_each(t, &r->plan->tasks)
		stops |= (*t)->node == o->node && task_stops_guests(r, *t);
	if (!stops || name_lifts(r, NAMED_VM, o->name, ret))
		return;
	str_quote_sh(&quoted, option);
	err_set(&ret->err, E_CANCELLED,
		o->node->state == LEAVING
			? _("removing %s may stop the guest %s, which the cluster does not manage")
			: _("restarting %s stops the guest %s, which the cluster does not manage"),
		o->node->name, o->name);
	err_hint(&ret->err, _("Shut the guest down or move it first, or use %s."),
		 str_text(&quoted));
}

/* This run would create the VM's disk, and no check has found any part of the VM. */
static bool
vm_is_new(const struct run *r, const struct vm *vm)
{
	bool creates = false;
	struct task **t;

	vec_each(t, &r->plan->tasks) {
		if ((*t)->vm != vm || (*t)->undo)
			continue;
		bool disk = task_gives(*t, "vm.disk");

		if (task_state_is_good((*t)->state) &&
		    (disk || task_gives(*t, "vm.defined") || task_gives(*t, "ha.started")))
			return false;
		creates |= disk && (*t)->part != PART_CONTEXT;
	}
	return creates;
}

/* The cluster has a VM that the file lacks. If the node knows its address, that decides whether a
 * new section is the same VM; otherwise the user does. */
static void
refuse_renamed_vm(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	const struct vm *vm;

	if (model_vm(r->plan->model, o->name))
		return; /* the simulated nodes know the file as it was opened */
	vec_each(vm, &r->plan->model->vms) {
		bool known = *o->detail && *vm->address;

		if (r->admitted || !vm_is_new(r, vm) ||
		    (known ? strcmp(o->detail, vm->address) != 0
			   : name_lifts(r, NAMED_VM, vm->name, ret)))
			continue;
		err_set(&ret->err, known ? E_STEP : E_CANCELLED,
			known ? _("%s would be a second VM with the address of %s, which the "
				  "cluster file lacks")
			      : _("%s would be a second VM beside %s, which the cluster file "
				  "lacks; confirm its name only if that is intended"),
			vm->name, o->name);
		err_hint(&ret->err,
			 _("To rename a VM, restore [vm %s], run 'bascule remove FILE %s', "
			   "and import its files in [vm %s] with '%s'."),
			 o->name, o->name, vm->name,
			 r->plan->model->cluster.platform == PLATFORM_LINUX ? "domain" : "image");
		return;
	}
}

static bool
run_brings_disks(const struct run *r, const struct vm *vm)
{
	return r->opts.brings_disks && !strcmp(r->opts.new_vm, vm->name);
}

/* The VM's folder has disks that were made from another source, or from an unknown one. */
static void
refuse_other_disks(struct run *r, const struct obstacle *o, struct refusal *ret)
{
	const struct vm *vm = model_vm(r->plan->model, o->name);

	if (!vm || vm->state != PRESENT || run_brings_disks(r, vm) ||
	    name_lifts(r, NAMED_VM, vm->name, ret))
		return;
	err_set(&ret->err, E_CANCELLED,
		_("%s would start from the disks of an earlier VM in %s, and not from its %s"),
		vm->name, o->detail, vm_origin(vm));
	err_hint(&ret->err, _("Choose another name, or delete those disks with state = erased. To "
			      "start from them, use --confirm=%s."), vm->name);
}

/* True if no apply has had this VM. The checks cannot tell that while the cluster is stopped. */
static bool
vm_was_never_applied(const struct run *r, const struct vm *vm)
{
	const struct model *last = r->opts.last_applied;
	bool is_known = r->history.entries.n ||
			(!r->holds.built && !hold_silent_node(r, ROLE_HYPERVISOR));
	struct task **t;

	vec_each(t, &r->plan->tasks)
		is_known |= (*t)->lun && !strcmp((*t)->lun->name, vm->lun) &&
			    task_gives(*t, "cluster.storage") && task_state_is_good((*t)->state);
	return is_known && vm_is_new(r, vm) && !history_has_vm(&r->history, vm->name) &&
	       !(last && model_vm(last, vm->name));
}

/* The default suits only the demo guest. A VM that exists, or is restored, keeps it. */
static void
refuse_default_memory(const struct run *r, struct refusal *ret)
{
	const struct vm *vm;

	vec_each(vm, &r->plan->model->vms) {
		struct err one = { 0 };

		if (!vm_lacks_memory(r->plan->model, vm) || !vm_was_never_applied(r, vm) ||
		    run_brings_disks(r, vm))
			continue;
		err_set(&one, E_INPUT, _("line %d of the cluster file: the new VM %s needs the key "
					 "memory"), vm->line, vm->name);
		err_hint(&one, _("Set its memory, such as memory = 2 GiB."));
		causes_add(&ret->err, &one);
	}
}

static const char *
entry_date(const struct history_entry *e, char out[DATE_SIZE])
{
	time_t seconds = (time_t)e->time_s;
	struct tm tm;

	return localtime_r(&seconds, &tm) && strftime(out, DATE_SIZE, "%F %R", &tm) ? out : "?";
}

static bool
vm_has_disks(const struct run *r, const struct vm *vm)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->vm == vm && !(*t)->undo && task_gives(*t, "vm.disk"))
			return task_state_is_good((*t)->state);
	return false;
}

/* The file is an edit of the newest one. It may bring a VM back only as `remove` has promised: with
 * the disks that stayed. */
static bool
file_returns_on_purpose(const struct run *r)
{
	const struct model *last = r->opts.last_applied;
	const struct vm *vm;

	if (!r->opts.edited_from || !history_is_newest(&r->history, r->opts.edited_from))
		return false;
	vec_each(vm, &r->plan->model->vms)
		if (last && !model_vm(last, vm->name) && !vm_has_disks(r, vm))
			return false;
	return true;
}

static void
refuse_older_file(struct run *r, struct refusal *ret)
{
	const struct model *m = r->plan->model;
	const struct history_entry *older =
		history_older(&r->history, m, r->opts.replaced, r->opts.new_vm);
	char then[DATE_SIZE], since[DATE_SIZE];

	if (!older || history_is_newest(&r->history, m) || file_returns_on_purpose(r) ||
	    name_lifts(r, NAMED_CLUSTER, m->cluster.name, ret))
		return;
	CLEAN_STR sections = STR_INIT(PATH_SIZE);
	size_t lacking = history_differences_add(&sections, &r->history, m, false);

	str_add(&sections, lacking && sections.len ? ", " : "");
	if (lacking)
		str_addf(&sections, P_("%zu missing section", "%zu missing sections", lacking),
			 lacking);
	err_set(&ret->err, E_CANCELLED,
		_("this cluster file returns to settings of %s, but a newer file was applied on "
		  "%s. They differ in: %s"),
		entry_date(older, then), entry_date(r->history.entries.at, since),
		str_text(&sections));
	err_hint(&ret->err, _("Use the newer file. To go back on purpose, use --confirm=%s."),
		 ret->name);
}

/* ---- all rules ---- */

static void
obstacles_judge(struct run *r, const char *kind,
		void (*rule)(struct run *r, const struct obstacle *o, struct refusal *ret),
		struct refusal *ret)
{
	const struct obstacle *o;

	vec_each(o, &r->obstacles) {
		struct refusal one = { 0 };

		if (!strcmp(o->kind, kind))
			rule(r, o, &one);
		if (!ret->err.code)
			ret->name = one.name;
		causes_add(&ret->err, &one.err);
	}
}

/* That needs no cluster, but a node without VMs. */
static bool
sets_only_mtus(const struct run *r)
{
	struct task **t;

	vec_each(t, &r->plan->tasks)
		if ((*t)->part != PART_CONTEXT && !task_gives(*t, "mtu"))
			return false;
	return true;
}

/* A word of --confirm fits two objects that would be harmed. */
static struct refusal
refusal_of_names(struct run *r)
{
	struct refusal found = { 0 };

	confirm_claim_erasures(r);
	confirm_is_ambiguous(r, NULL, &found.err);
	return found;
}

struct refusal
refusal_find(struct run *r)
{
	struct refusal found = { 0 };
	struct task **t;

	if (!sets_only_mtus(r)) {
		obstacles_judge(r, "halted", refuse_halted, &found);
		obstacles_judge(r, "drained", refuse_drained, &found);
	}
	if (!found.err.code && !r->admitted)
		refuse_shared_outlets(r, &found);
	if (!found.err.code && r->opts.new_vm)
		refuse_founding(r, &found);
	obstacles_judge(r, "member", refuse_online_member, &found);
	obstacles_judge(r, "used", refuse_used_lun, &found);
	if (!found.err.code && !r->admitted)
		refuse_first_build(r, &found);
	obstacles_judge(r, "lun", refuse_other_lun, &found);
	refuse_luns_in_use(r, &found.err);
	refuse_renamed_luns(r, &found.err);
	if (!found.err.code && !r->admitted)
		refuse_default_memory(r, &found);
	vec_each(t, &r->plan->tasks)
		if (!found.err.code && !r->admitted && task_removes_member(r, *t))
			refuse_leaving(r, *t, &found);
	if (!found.err.code && !r->admitted)
		refuse_beyond_vms(r, &found);
	obstacles_judge(r, "vm", refuse_renamed_vm, &found);
	if (!found.err.code && !r->admitted)
		refuse_renamed_domain(r, &found);
	if (!found.err.code && !r->admitted)
		refuse_older_file(r, &found);
	obstacles_judge(r, "other-disks", refuse_other_disks, &found);
	obstacles_judge(r, "member", refuse_eviction, &found);
	obstacles_judge(r, "guest", refuse_guest, &found);
	if (!found.err.code && found.joins_first)
		refuse_swap(r, &found);
	return found.err.code ? found : refusal_of_names(r);
}

struct refusal
refusal_of_undo(struct run *r)
{
	struct refusal found = { 0 };

	refuse_luns_in_use(r, &found.err);
	return found.err.code ? found : refusal_of_names(r);
}

/* The first step reports the applied files. A node that leaves is judged by later checks. */
bool
refusal_is_certain(struct run *r)
{
	struct refusal found = { 0 };
	const struct node *n;

	if (r->opts.mode == MODE_UNDO || !hold_silent_node(r, ROLE_HYPERVISOR))
		return false;
	vec_each(n, &r->plan->model->nodes)
		if (n->state != PRESENT || hold_of_node(r, n) == NEEDS_OPEN)
			return false;
	refuse_beyond_vms(r, &found);
	return found.err.code != 0;
}

int
refusal_code(const struct err *fatal)
{
	if (fatal->code == E_INPUT)
		return EXIT_INPUT;
	return fatal->code == -EAGAIN ? EXIT_TODO : EXIT_FAILED;
}
