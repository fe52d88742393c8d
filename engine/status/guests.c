/* The VMs of a status: what the cluster believes, corrected by what the hypervisors run. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/job.h"
#include "engine/status/reading.h"

/* The fields of the rows. */
enum { VM_ROW_ID, VM_ROW_STATE, VM_ROW_NODE, VM_ROW_MIB };
enum { NOTE_ROW_VM, NOTE_ROW_MESSAGE };
enum { DOMAIN_VM, DOMAIN_NAME };
enum { HAD_NODE, HAD_GUEST };
enum { NEEDS_VM, NEEDS_LUN };
enum { HELD_VM };
enum { SAVED_VM };
enum { BOOT_DUE_VM };
enum { RECOVERS_VM };
enum { ORDER_ACTION, ORDER_OBJECT, ORDER_SECONDS, ORDER_JOB };
enum { USAGE_GUEST, USAGE_UPTIME_MS, USAGE_VCPUS, USAGE_CPU_MS, USAGE_PERCENT };
/* guest_is() reads these rows and "stopping", which all begin with the name of a guest. */
enum { GUEST_ROW_NAME, GUEST_ROW_STATE, GUEST_ROW_MIB, GUEST_ROW_SHARED, GUEST_ROW_REASON };
enum { JOB_ROW_GUEST = GUEST_ROW_NAME, JOB_ROW_KIND, JOB_ROW_PERCENT, JOB_ROW_SCHEDULED };
enum { USES_GUEST = GUEST_ROW_NAME, USES_LUN };

static struct status_vm *
vm_add(struct status *s, const struct vm *vm, const char *id)
{
	struct status_vm *v = vec_add(&s->vms);

	*v = (struct status_vm){ .vm = vm, .id = arena_strdup(s->arena, id) };
	v->name = vm ? vm->name : v->id;
	v->memory = vm ? vm->memory : 0;
	v->domain = v->reason = v->node = v->home = v->note = v->address = "";
	v->usage = (struct status_usage){ -1, -1, -1, -1 };
	return v;
}

/* ---- the cluster's view ---- */

static bool
name_fits(const struct model *m, const char *name, const char *id)
{
	struct vm named = { 0 };
	char own[PATH_SIZE];

	str_put(named.name, sizeof named.name, name);
	action_vm_id(m, &named, own);
	return *name && !strcmp(name, named.name) && !strcmp(own, id) && !model_vm(m, name);
}

/* The name that a VM had in its section. Its id has only a checksum of an unusual one, which is
 * then known from the record of that section. */
static const char *
unlisted_name(const struct reading *r, const char *id)
{
	const struct model *m = r->s->model;
	const struct step_row *row;

	if (m->cluster.adopted || !str_starts(id, "vm-"))
		return id;
	rows_each(row, r, "settings")
		for (size_t i = SETTINGS_PAIRS; row_is(row, SETTINGS_VM, id) && i < row->n; i++)
			if (str_starts(row->field[i], "name=") &&
			    name_fits(m, row->field[i] + strlen("name="), id))
				return arena_strdup(r->s->arena, row->field[i] + strlen("name="));
	return name_fits(m, id + strlen("vm-"), id) ? id + strlen("vm-") : id;
}

static void
resource_read(const struct reading *r, const struct step_row *row)
{
	const char *id = row->field[VM_ROW_ID];
	struct status_vm *v = status_vm(r->s, id);

	if (!v)
		v = vm_add(r->s, action_vm_find(r->s->model, id), id);
	if (!v->vm)
		v->name = unlisted_name(r, v->id);
	v->control = CONTROL_MANAGED;
	v->state = (enum guest_state)row_choice(row, VM_ROW_STATE, guest_state_ids);
	v->node = row_text(r, row, VM_ROW_NODE);
	if (row_bytes(row, VM_ROW_MIB))
		v->memory = row_bytes(row, VM_ROW_MIB);
}

static void
failure_read(struct status *s, const struct step_row *row)
{
	const struct node *n = model_node(s->model, row->field[HAD_NODE]);
	struct status_vm *v;

	vec_each(v, &s->vms) {
		const char *known = v->failed_nodes ? v->failed_nodes : "";

		if (n && row_is(row, HAD_GUEST, *v->domain ? v->domain : v->id) &&
		    !word_in(known, n->name))
			v->failed_nodes = arena_printf(s->arena, "%s %s", n->name, known);
	}
}

static void
details_read(const struct reading *r)
{
	struct status *s = r->s;
	const struct step_row *row;
	struct status_vm *v;

	view_each(row, r, "note")
		if ((v = status_vm(s, row->field[NOTE_ROW_VM])))
			status_note_add(s, v, "%s", row_message(r, row, NOTE_ROW_MESSAGE));
	view_each(row, r, "left")
		if ((v = status_vm(s, row->field[LEFT_VM])))
			v->home = row_text(r, row, LEFT_NODE);
	rows_each(row, r, "domain")
		if ((v = status_vm(s, row->field[DOMAIN_VM])))
			v->domain = row_text(r, row, DOMAIN_NAME);
	rows_each(row, r, "had")
		failure_read(s, row);
	rows_each(row, r, "held")
		if ((v = status_vm(s, row->field[HELD_VM])))
			v->held = true;
	rows_each(row, r, "saved")
		if ((v = status_vm(s, row->field[SAVED_VM])))
			v->saved = true;
	rows_each(row, r, "boot-due")
		if ((v = status_vm(s, row->field[BOOT_DUE_VM])))
			v->boot_due = true;
	rows_each(row, r, "needs")
		if ((v = status_vm(s, row->field[NEEDS_VM])))
			vec_push(&v->luns, row_text(r, row, NEEDS_LUN));
}

/* ---- the hypervisors' view ---- */

static enum guest_state
guest_state(const struct step_row *guest)
{
	if (row_is(guest, GUEST_ROW_STATE, "") || row_is(guest, GUEST_ROW_STATE, "-"))
		return GUEST_RUNNING;
	return (enum guest_state)row_choice(guest, GUEST_ROW_STATE, guest_state_ids);
}

static bool
has_domain(const struct status_vm *v, const char *name)
{
	if (*v->domain)
		return !strcmp(name, v->domain);
	return !strcmp(name, v->name) || !strcmp(name, v->id) ||
	       (str_starts(v->id, "vm-") && !strcmp(name, v->id + strlen("vm-")));
}

static bool
guest_is(const struct step_row *guest, const struct status_vm *v)
{
	return has_domain(v, guest->field[GUEST_ROW_NAME]);
}

struct status_vm *
row_guest(const struct reading *r, const struct step_row *row, size_t i)
{
	struct status_vm *v;

	vec_each(v, &r->s->vms)
		if (!strcmp(row->node->name, v->node) && has_domain(v, row->field[i]))
			return v;
	return NULL;
}

static void
guest_state_take(const struct reading *r, struct status_vm *v, const struct step_row *guest)
{
	static const char *const answers[] = { "", "no", "yes", NULL };

	v->state = guest_state(guest);
	v->node = guest->node->name;
	v->on_shared = (enum known)row_choice(guest, GUEST_ROW_SHARED, answers);
	v->reason = v->state == GUEST_PAUSED ? row_text(r, guest, GUEST_ROW_REASON) : "";
}

/* The nodes do not answer at the same instant. If members disagree about a VM, it has changed in
 * between, and their guests cannot be compared. Returns a row that disagrees, or NULL. */
static const struct step_row *
other_view(const struct reading *r, const struct status_vm *v)
{
	const struct step_row *row;
	struct status_node *n;

	vec_each(n, &r->s->nodes) {
		const struct step_row *last = NULL;

		if (!n->quorate || !status_is_member(n))
			continue;
		rows_each(row, r, "vm")
			if (row->node == n->node && row_is(row, VM_ROW_ID, v->id))
				last = row;
		if (last && (!row_is(last, VM_ROW_STATE, guest_state_ids[v->state]) ||
			     (*v->node && !row_is(last, VM_ROW_NODE, v->node))))
			return last;
	}
	return NULL;
}

/* Whether the node has a guest that might be this VM under another name. */
static bool
may_have_alias(const struct status *s, const struct status_vm *v)
{
	const struct status_vm *other;

	if (*v->domain || s->model->cluster.platform != PLATFORM_LINUX ||
	    (v->vm && !s->model->cluster.adopted))
		return false;
	vec_each(other, &s->vms)
		if (other->control == CONTROL_OUTSIDE && !strcmp(other->node, v->node))
			return true;
	return false;
}

static void
no_copy_judge(const struct reading *r, struct status_vm *v)
{
	const struct status_node *n = status_member(r->s, v->node);

	if (!n || !status_is_active(v))
		return;
	if (!status_is_member(n)) {
		v->state = GUEST_UNKNOWN;
	} else if (v->state == GUEST_RUNNING && n->answers && n->hypervisor == HYPERVISOR_OK &&
		   !may_have_alias(r->s, v)) {
		const struct step_row *other = other_view(r, v);

		if (other) {
			v->state =
				(enum guest_state)row_choice(other, VM_ROW_STATE, guest_state_ids);
			v->node = row_text(r, other, VM_ROW_NODE);
		} else {
			v->state = GUEST_FAILED;
			status_note_add(r->s, v, _("no process on %s"), v->node);
		}
	}
}

static void
one_copy_judge(const struct reading *r, struct status_vm *v, const struct step_row *guest)
{
	bool expected = !strcmp(v->node, guest->node->name);

	if (status_is_moving(v) || v->state == GUEST_FAILED || v->state == GUEST_TWICE)
		return;
	if (!expected && v->control != CONTROL_OUTSIDE && !other_view(r, v)) {
		v->control = CONTROL_OUTSIDE;
		status_trouble_add(r->s, TROUBLE_UNMANAGED_GUEST, guest->node->name, v->id,
				   _("%s runs on %s, but not under the control of the cluster."),
				   v->name, guest->node->name);
	}
	guest_state_take(r, v, guest);
}

static void
copies_judge(const struct reading *r, struct status_vm *v)
{
	const struct step_row *row, *guest = NULL;
	const char *hosts = "";
	size_t copies = 0;
	bool migrates = v->state == GUEST_MIGRATING;

	rows_each(row, r, "guest") {
		if (!guest_is(row, v))
			continue;
		if (!guest || guest->node != row->node) {
			hosts = status_join(r->s, hosts, ", ", row->node->name);
			copies++;
		}
		guest = row;
		migrates |= guest_state(row) == GUEST_MIGRATING;
		if (row_bytes(row, GUEST_ROW_MIB))
			v->memory = row_bytes(row, GUEST_ROW_MIB);
	}
	if (!guest) {
		no_copy_judge(r, v);
	} else if (copies == 1) {
		one_copy_judge(r, v, guest);
	} else if (copies == 2 && (migrates || other_view(r, v))) {
		v->state = GUEST_MIGRATING;
		if (!status_member(r->s, v->node))
			v->node = guest->node->name;
	} else {
		v->state = GUEST_TWICE;
		v->node = hosts;
	}
}

/* On the destination of a migration, or before its start has ended, QEMU does not run the guest. */
static bool
guest_waits(const struct step_row *guest)
{
	return guest_state(guest) == GUEST_STARTING ||
	       (guest_state(guest) == GUEST_MIGRATING &&
		row_is(guest, GUEST_ROW_REASON, "migration"));
}

static bool
hypervisor_is_silent(const struct status *s, const char *node)
{
	const struct status_node *n = status_node(s, node);

	return n && n->hypervisor == HYPERVISOR_SILENT;
}

/* The cluster calls a VM starting, stopping or migrating for as long as its operation hangs. */
static void
stall_judge(const struct reading *r, struct status_vm *v)
{
	const char *silent = hypervisor_is_silent(r->s, v->node) ? v->node : NULL;
	bool wanted = v->state == GUEST_STARTING || v->state == GUEST_MIGRATING;
	const struct step_row *row;

	view_each(row, r, "recovers")
		wanted |= v->state == GUEST_STOPPING && row_is(row, RECOVERS_VM, v->id);
	if (!wanted || r->s->model->cluster.platform != PLATFORM_LINUX ||
	    may_have_alias(r->s, v) || !status_vm_is_observed(r->s, NULL))
		return;
	rows_each(row, r, "guest") {
		if (!guest_is(row, v))
			continue;
		if (!guest_waits(row))
			return;
		if (hypervisor_is_silent(r->s, row->node->name))
			silent = row->node->name;
	}
	if (!silent)
		return;
	status_trouble_add(r->s, TROUBLE_VM_DOWN, silent, v->id,
			   _("%s is down: the cluster is waiting for libvirt on %s."), v->name,
			   silent);
	status_note_add(r->s, v, _("down, waiting for libvirt"));
}

static void
outsider_read(const struct reading *r, const struct step_row *guest, size_t known)
{
	CLEANUP(freep) char *id =
		xasprintf("%s@%s", guest->field[GUEST_ROW_NAME], guest->node->name);

	for (size_t i = 0; i < known; i++)
		if (guest_is(guest, &r->s->vms.at[i]))
			return;
	struct status_vm *v = vm_add(r->s, NULL, id);

	v->name = v->domain = row_text(r, guest, GUEST_ROW_NAME);
	v->memory = row_bytes(guest, GUEST_ROW_MIB);
	guest_state_take(r, v, guest);
}

static void
usage_read(const struct reading *r)
{
	const struct step_row *row;
	struct status_vm *v;

	rows_each(row, r, "usage")
		if ((v = row_guest(r, row, USAGE_GUEST)))
			v->usage = (struct status_usage){
				.uptime_ms = row_count(row, USAGE_UPTIME_MS),
				.processors = row_count(row, USAGE_VCPUS),
				.cpu_ms = row_count(row, USAGE_CPU_MS),
				.percent = row_count(row, USAGE_PERCENT),
			};
}

static void
job_read(const struct reading *r, struct status_vm *v, const struct step_row *row)
{
	CLEAN_STR text = STR_INIT(PATH_SIZE);
	int64_t percent = row_count(row, JOB_ROW_PERCENT);

	v->job.kind = row_text(r, row, JOB_ROW_KIND);
	v->job.node = row->node->name;
	v->job.percent = percent <= 100 ? (int)percent : -1;
	v->job.scheduled = row_is(row, JOB_ROW_SCHEDULED, "scheduled");
	status_job_add(&text, v);
	status_note_add(r->s, v, "%s", str_text(&text));
}

static void
vm_complete(const struct reading *r, struct status_vm *v)
{
	struct status_node *host = status_member(r->s, v->node);
	const struct step_row *row;

	rows_each(row, r, "job")
		if (guest_is(row, v))
			job_read(r, v, row);
	rows_each(row, r, "uses")
		if (guest_is(row, v) && !strcmp(row->node->name, v->node))
			vec_push(&v->luns, row_text(r, row, USES_LUN));
	if (!v->luns.n && v->vm && *v->vm->lun)
		vec_push(&v->luns, v->vm->lun);
	if (!status_is_active(v))
		return;
	v->saved = false;
	if (host)
		host->used += v->memory;
}

static void
orders_read(const struct reading *r)
{
	const struct step_row *row;

	rows_each(row, r, "order")
		*vec_add(&r->s->orders) = (struct status_order){
			.action = row_text(r, row, ORDER_ACTION),
			.object = row_text(r, row, ORDER_OBJECT),
			.seconds = row_count(row, ORDER_SECONDS),
			.job = row_text(r, row, ORDER_JOB),
			.node = row->node->name,
		};
}

void
status_guests_read(const struct reading *r)
{
	struct status *s = r->s;
	const struct step_row *row;
	const struct vm *vm;
	struct status_vm *v;
	char id[PATH_SIZE];

	vec_each(vm, &s->model->vms) {
		action_vm_id(s->model, vm, id);
		if (vm->state == PRESENT)
			vm_add(s, vm, id);
	}
	view_each(row, r, "vm")
		resource_read(r, row);
	details_read(r);
	const size_t known = s->vms.n;

	rows_each(row, r, "guest")
		outsider_read(r, row, known);
	for (size_t i = 0; i < known; i++) {
		v = &s->vms.at[i];
		if (v->control == CONTROL_OUTSIDE && s->quorate)
			status_trouble_add(s, TROUBLE_VM_MISSING, "", v->id,
					   _("%s is in the cluster file, but not in the cluster."),
					   v->name);
		/* The cluster is told of a stop or restart only once the guest is off. */
		rows_each(row, r, "stopping")
			if (v->state == GUEST_RUNNING && guest_is(row, v) &&
			    !strcmp(row->node->name, v->node)) {
				v->state = GUEST_STOPPING;
				v->awaited = true;
			}
		copies_judge(r, v);
		stall_judge(r, v);
	}
	vec_each(v, &s->vms)
		vm_complete(r, v);
	orders_read(r);
	usage_read(r);
}
