/* A status for programs. bascule-json(7) and docs/monitoring.md describe these formats. */
#include "cli/statusout.h"

#include <stdio.h>
#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "base/paths.h"
#include "cli/jsonl.h"
#include "cli/monitor.h"
#include "engine/status/comparison.h"

enum { TEXT_MAX = 4 * 1024 * 1024, NAGIOS_TROUBLES = 3 };

/* A guest that neither the file nor the cluster has. It is not counted among the VMs. */
static bool
is_local(const struct status_vm *v)
{
	return !v->vm && v->control == CONTROL_OUTSIDE;
}

/* ---- JSON ---- */

static void
number_put(json_t *o, const char *key, uint64_t n)
{
	json_object_set_new(o, key, json_integer((json_int_t)n));
}

static void
text_put(json_t *o, const char *key, const char *text)
{
	jsonl_text(o, key, *text ? text : NULL);
}

/* A new object at the end of that array. */
static json_t *
item_add(json_t *o, const char *array)
{
	json_t *item = json_object();

	json_array_append_new(json_object_get(o, array), item);
	return item;
}

/* An unknown value is left out. */
static void
known_put(json_t *o, const char *key, enum known value)
{
	if (value != KNOWN_UNKNOWN)
		json_object_set_new(o, key, json_boolean(value == KNOWN_YES));
}

static void
figure_put(json_t *o, const char *key, int64_t n)
{
	if (n >= 0)
		number_put(o, key, (uint64_t)n);
}

static void
load_put(json_t *o, const struct load *l)
{
	if (l->has_measure)
		json_object_set_new(o, "measures", json_object());
	for (enum measure m = 0; m < LOAD_MEASURES; m++)
		figure_put(json_object_get(o, "measures"), measure_types[m].id, load_measure(l, m));
	if (l->has_figure)
		json_object_set_new(o, "load", json_object());
	for (enum figure f = 0; f < LOAD_FIGURES; f++)
		figure_put(json_object_get(o, "load"), figure_types[f].id, load_figure(l, f));
}

static void
disks_put(json_t *o, const char *key, const struct status_disk *disks, size_t n)
{
	json_object_set_new(o, key, json_array());
	for (size_t i = 0; i < n; i++) {
		json_t *item = item_add(o, key);

		text_put(item, "name", disks[i].name);
		known_put(item, "reached", disks[i].reached);
		load_put(item, &disks[i].load);
		if (!disks[i].paths)
			continue;
		number_put(item, "paths", disks[i].paths);
		number_put(item, "paths_up", disks[i].paths_up);
	}
}

static void
node_put(json_t *o, const struct status_node *n)
{
	static const char *const reach_ids[] = { "silent", "alive", "answers" };

	text_put(o, "name", n->node->name);
	text_put(o, "state", member_state_ids[n->state]);
	json_object_set_new(o, "answers", json_boolean(n->answers));
	number_put(o, "memory", n->memory);
	number_put(o, "used", n->used);
	number_put(o, "links", n->links);
	number_put(o, "links_up", n->links_up);
	if (n->processors) {
		number_put(o, "processors", n->processors);
		number_put(o, "load_percent", n->load_average / n->processors);
		figure_put(o, "uptime_ms", n->uptime_s * 1000);
	}
	if (n->survivable != KNOWN_UNKNOWN)
		text_put(o, "if_lost", failover_verdict_ids[n->if_lost]);
	else if (*n->if_lost_text)
		text_put(o, "if_lost", "unknown");
	text_put(o, "if_lost_text", n->if_lost_text);
	json_object_set_new(o, "in_file", json_boolean(n->listed));
	text_put(o, "reach", n->listed ? reach_ids[n->reach] : "");
	text_put(o, "hypervisor", hypervisor_state_ids[n->hypervisor]);
	known_put(o, "witness", n->witness);
	load_put(o, &n->load);
	disks_put(o, "luns", n->luns.at, n->luns.n);
	disks_put(o, "sbd", n->sbd.at, n->sbd.n);
}

static void
keys_put(json_t *o, const char *name, const struct vm_difference *d)
{
	if (d)
		json_object_set_new(o, name, json_array());
	for (; d; d = d->next)
		json_array_append_new(json_object_get(o, name), json_string(d->key));
}

static void
volumes_put(json_t *o, const char *key, const struct status_volume *volumes, size_t n)
{
	json_object_set_new(o, key, json_array());
	for (size_t i = 0; i < n; i++) {
		json_t *item = item_add(o, key);

		text_put(item, "path", volumes[i].path);
		figure_put(item, "size", volumes[i].size);
		figure_put(item, "used", volumes[i].used);
	}
}

static void
devices_put(json_t *o, const struct status_vm *v)
{
	json_t *addresses = json_array(), *item;
	const struct status_nic *nic;

	known_put(o, "agent", v->agent);
	for (size_t i = 0; i < v->addresses.n; i++)
		json_array_append_new(addresses, json_string(v->addresses.at[i]));
	json_object_set_new(o, "addresses", addresses);
	json_object_set_new(o, "nics", json_array());
	vec_each(nic, &v->nics) {
		text_put(item = item_add(o, "nics"), "mac", nic->mac);
		text_put(item, "network", nic->network);
	}
	volumes_put(o, "disks", v->drives.at, v->drives.n);
	volumes_put(o, "filesystems", v->filesystems.at, v->filesystems.n);
}

static void
vm_put(json_t *o, const struct status_vm *v)
{
	static const char *const control_ids[] = { "outside", "unmanaged", "managed" };

	text_put(o, "name", v->name);
	text_put(o, "state", guest_state_ids[v->state]);
	text_put(o, "node", v->node);
	text_put(o, "note", v->note);
	keys_put(o, "not_applied", v->not_applied);
	keys_put(o, "restart_needed", v->restart_needed);
	text_put(o, "reason", v->reason);
	text_put(o, "control", control_ids[v->control]);
	json_object_set_new(o, "in_file", json_boolean(v->vm != NULL));
	json_object_set_new(o, "saved", json_boolean(v->saved));
	known_put(o, "on_shared", v->on_shared);
	number_put(o, "memory", v->memory);
	text_put(o, "address", v->address);
	figure_put(o, "processors", v->usage.processors);
	figure_put(o, "cpu_ms", v->usage.cpu_ms);
	figure_put(o, "cpu_percent", v->usage.percent);
	figure_put(o, "uptime_ms", v->usage.uptime_ms);
	load_put(o, &v->load);
	devices_put(o, v);
	if (v->job.kind)
		text_put(o, "job", v->job.kind);
	if (v->job.kind && v->job.percent >= 0)
		number_put(o, "job_percent", (uint64_t)v->job.percent);
	if (v->snapshot.exists) {
		figure_put(o, "snapshot_at", v->snapshot.taken_s);
		figure_put(o, "snapshot_size", v->snapshot.bytes);
	}
	if (v->backup.reported) {
		number_put(o, "backup_at", (uint64_t)v->backup.last_s);
		number_put(o, "restore_drill_at", (uint64_t)v->backup.drill_s);
		number_put(o, "backups_missed", v->backup.missed);
		text_put(o, "backup_error", v->backup.error);
		number_put(o, "replaced_size", v->backup.replaced_bytes);
	}
}

static void
space_put(json_t *o, const struct status_space *p)
{
	text_put(o, "kind", space_kind_ids[p->kind]);
	text_put(o, "node", p->node);
	text_put(o, "name", p->name);
	number_put(o, "free", p->free);
	number_put(o, "size", p->size);
	number_put(o, "promised", p->promised);
}

static void
lists_put(json_t *o, const struct status *s, const char *name)
{
	const struct status_trouble *t;
	const struct status_space *p;
	const struct status_lun *l;
	const struct status_vm *v;
	struct status_node **n;
	json_t *item;

	vec_each(n, &s->members)
		if (!name || !strcmp(name, (*n)->node->name))
			node_put(item_add(o, "nodes"), *n);
	vec_each(v, &s->vms)
		if (!name || !strcmp(name, v->name) || (!v->vm && !strcmp(name, v->id)))
			vm_put(item_add(o, "vms"), v);
	vec_each(p, &s->spaces)
		space_put(item_add(o, "spaces"), p);
	vec_each(l, &s->luns) {
		if (name && strcmp(name, l->name) != 0)
			continue;
		text_put(item = item_add(o, "luns"), "name", l->name);
		number_put(item, "reached", l->reached);
		number_put(item, "asked", l->asked);
		load_put(item, &l->load);
	}
	vec_each(t, &s->troubles) {
		text_put(item = item_add(o, "troubles"), "id", t->id);
		text_put(item, "level", status_verdict_ids[t->level]);
		text_put(item, "text", t->text);
		text_put(item, "node", t->node);
		v = status_vm(s, t->object);
		text_put(item, "object", v ? v->name : t->object);
	}
}

void
status_json_print(const struct status *s, const char *name)
{
	json_t *o = json_pack("{s:s, s:[], s:[], s:[], s:[], s:[]}", "event", "status", "nodes",
			      "vms", "luns", "spaces", "troubles");
	char title[HOST_SIZE];

	model_title(s->model, title);
	jsonl_text(o, "cluster", title);
	text_put(o, "world", world_id(s->world));
	text_put(o, "verdict", status_verdict_ids[s->verdict]);
	text_put(o, "text", s->headline);
	number_put(o, "code", (uint64_t)s->code);
	json_object_set_new(o, "quorate", json_boolean(s->quorate));
	number_put(o, "votes", s->votes);
	number_put(o, "needed", s->needed);
	text_put(o, "fenced", s->fenced_node);
	text_put(o, "fenced_at", s->fenced_at);
	if (s->notes.n)
		json_object_set_new(o, "notes", json_array());
	for (size_t i = 0; i < s->notes.n; i++)
		json_array_append_new(json_object_get(o, "notes"),
				      json_string(s->notes.at[i].text));
	lists_put(o, s, name);
	jsonl_write(stdout, o);
}

/* ---- Nagios ---- */

static void
nagios_add(struct str *text, struct str *figures, const struct status *s)
{
	size_t online = 0, running = 0, vms = 0;
	const struct status_node *n;
	const struct status_vm *v;

	status_verdict_add(text, s);
	for (size_t i = 1, lines = 1; i < s->shown.n && lines < NAGIOS_TROUBLES; i++) {
		CLEAN_STR line = STR_INIT(TEXT_MAX);

		status_line_add(&line, s, i);
		str_addf(text, "%s%s", line.len ? " " : "", str_text(&line));
		lines += line.len > 0;
	}
	vec_each(n, &s->nodes)
		online += n->state == MEMBER_ONLINE;
	vec_each(v, &s->vms) {
		if (is_local(v))
			continue;
		vms++;
		running += status_is_running(v);
		if (s->verdict != STATUS_CRITICAL || v->state != GUEST_RUNNING ||
		    running > NAGIOS_TROUBLES)
			continue;
		str_addc(text, ' ');
		str_addf(text, _("%s runs on %s."), v->name, v->node);
	}
	if (s->viewer)
		str_addf(figures, " | nodes=%zu;;;0;%zu vms=%zu;;;0;%zu votes=%u;;;0;%u", online,
			 s->nodes.n, running, vms, s->votes, s->expected);
}

int
status_nagios_print(const struct status *s)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX), figures = STR_INIT(256);

	nagios_add(&text, &figures, s);
	return monitor_nagios_line((int)s->verdict, str_text(&text), str_text(&figures));
}

int
status_save(const char *path, const struct status *s, struct err *err)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX), figures = STR_INIT(256);

	nagios_add(&text, &figures, s);
	CLEANUP(freep) char *saved = xasprintf("%lld %d%s\n%s\n", (long long)time(NULL), s->verdict,
					       figures.len ? figures.s : " ", str_text(&text));

	return file_write(path, saved, strlen(saved), 0644, err);
}

/* ---- Prometheus ---- */

struct metrics {
	struct str out, cluster;
	const char *name; /* of the metric that is being written */
	int decimals;     /* that its values include */
};

static void
metric(struct metrics *m, const char *name, const char *help)
{
	m->name = name;
	m->decimals = 0;
	monitor_metric_add(&m->out, name, help);
}

/* labels has a name and a text in turn, and then NULL. */
static void
sample_add(struct metrics *m, uint64_t value, const char *const *labels)
{
	str_addf(&m->out, "bascule_%s{cluster=\"%s\"", m->name, str_text(&m->cluster));
	for (; *labels; labels += 2) {
		str_addf(&m->out, ",%s=\"", labels[0]);
		monitor_label_add(&m->out, labels[1]);
		str_addc(&m->out, '"');
	}
	CLEANUP(freep) char *digits =
		xasprintf("%0*llu", m->decimals + 1, (unsigned long long)value);
	int whole = (int)strlen(digits) - m->decimals;

	str_addf(&m->out, "} %.*s%s%s\n", whole, digits, m->decimals ? "." : "", digits + whole);
}

#define sample(m, value, ...) sample_add(m, value, (const char *const[]){ __VA_ARGS__, NULL })

static void
nodes_sample(struct metrics *m, const struct status *s)
{
	const struct status_node *n;
	struct status_node **any;

	metric(m, "quorate", "1 if the cluster has quorum.");
	sample(m, s->quorate, NULL);
	metric(m, "node_member", "1 if the node is a member of the cluster.");
	vec_each(any, &s->members)
		sample(m, status_is_member(*any), "node", (*any)->node->name);
	metric(m, "node_drained", "1 if the node is drained.");
	vec_each(any, &s->members)
		sample(m, (*any)->state == MEMBER_DRAINED, "node", (*any)->node->name);
	metric(m, "node_loss_tolerated",
	       "1 if all VMs would run again after the loss of the node.");
	vec_each(any, &s->members)
		if (*(*any)->if_lost_text)
			sample(m, (*any)->survivable == KNOWN_YES, "node", (*any)->node->name);
	metric(m, "node_hypervisor_up", "1 if libvirt or Hyper-V answers on the node.");
	vec_each(n, &s->nodes)
		if (n->hypervisor != HYPERVISOR_NONE)
			sample(m, n->hypervisor == HYPERVISOR_OK, "node", n->node->name);
}

static void
updates_sample(struct metrics *m, const struct status *s)
{
	const struct status_node *n;

	metric(m, "node_security_updates", "Security updates that wait. Left out if unknown.");
	vec_each(n, &s->nodes)
		if (n->updates.reported && n->updates.count >= 0)
			sample(m, (uint64_t)n->updates.count, "node", n->node->name);
	metric(m, "node_reboot_pending", "1 if an installed update waits for a reboot.");
	vec_each(n, &s->nodes)
		if (n->updates.reported && n->updates.reboot_s >= 0)
			sample(m, n->updates.reboot_s > 0, "node", n->node->name);
}

static void
vms_sample(struct metrics *m, const struct status *s)
{
	const struct status_vm *v;

	metric(m, "vm_running", "1 if the VM runs. One that was stopped on purpose is left out.");
	vec_each(v, &s->vms)
		if (v->state != GUEST_STOPPED && !is_local(v))
			sample(m, status_is_running(v), "vm", v->name);
	metric(m, "vm_info", "The state and the node of each guest, in the cluster or not.");
	vec_each(v, &s->vms)
		sample(m, 1, "vm", v->name, "node", v->node, "state", guest_state_ids[v->state]);
	metric(m, "vm_memory_bytes", "The memory of a guest that has a process.");
	vec_each(v, &s->vms)
		if (v->memory && status_is_active(v))
			sample(m, v->memory, "vm", v->name, "node", v->node);
}

static void
backups_sample(struct metrics *m, const struct status *s)
{
	const struct status_vm *v;

	if (!*s->model->backup.repository)
		return;
	metric(m, "backup_check_timestamp_seconds",
	       "When the backup repository last passed a check; 0 for never.");
	sample(m, (uint64_t)s->repository_checked_s, NULL);
	metric(m, "vm_backup_timestamp_seconds", "When the last backup was taken; 0 for never.");
	vec_each(v, &s->vms)
		if (v->backup.reported)
			sample(m, (uint64_t)v->backup.last_s, "vm", v->name);
	metric(m, "vm_restore_drill_timestamp_seconds", "When a restore drill last passed.");
	vec_each(v, &s->vms)
		if (v->backup.reported)
			sample(m, (uint64_t)v->backup.drill_s, "vm", v->name);
}

static void
snapshots_sample(struct metrics *m, const struct status *s)
{
	const struct status_vm *v;

	metric(m, "vm_snapshot_timestamp_seconds", "When the VM's snapshot was taken.");
	vec_each(v, &s->vms)
		if (v->snapshot.ready)
			sample(m, (uint64_t)v->snapshot.taken_s, "vm", v->name);
	metric(m, "vm_snapshot_bytes", "The size of the changes since the VM's snapshot.");
	vec_each(v, &s->vms)
		if (v->snapshot.exists && v->snapshot.bytes >= 0)
			sample(m, (uint64_t)v->snapshot.bytes, "vm", v->name);
}

static void
disks_sample(struct metrics *m, const struct status *s)
{
	const struct status_node *n;
	const struct status_disk *d;
	const struct status_lun *l;

	metric(m, "lun_nodes_missing", "Members on which the LUN is not available.");
	vec_each(l, &s->luns)
		sample(m, l->asked - l->reached, "lun", l->name);
	metric(m, "lun_paths", "Storage paths from the node to the LUN.");
	vec_each(n, &s->nodes)
		vec_each(d, &n->luns)
			if (d->paths)
				sample(m, d->paths, "node", n->node->name, "lun", d->name);
	metric(m, "lun_paths_up", "Storage paths that are up.");
	vec_each(n, &s->nodes)
		vec_each(d, &n->luns)
			if (d->paths)
				sample(m, d->paths_up, "node", n->node->name, "lun", d->name);
	metric(m, "sbd_readable", "1 if the node can read the SBD device.");
	vec_each(n, &s->nodes)
		vec_each(d, &n->sbd)
			sample(m, d->reached == KNOWN_YES, "node", n->node->name,
			       "device", d->name);
}

static void
space_sample(struct metrics *m, const struct status_space *p, uint64_t bytes)
{
	sample(m, bytes, "kind", space_kind_ids[p->kind], "node", p->node, "name", p->name);
}

static void
spaces_sample(struct metrics *m, const struct status *s)
{
	const struct status_space *p;

	metric(m, "space_free_bytes", "Free space on a LUN, on a system disk, or under LUN files.");
	vec_each(p, &s->spaces)
		space_sample(m, p, p->free);
	metric(m, "space_size_bytes", "The size of that file system.");
	vec_each(p, &s->spaces)
		space_sample(m, p, p->size);
	metric(m, "space_promised_bytes", "How much the sparse files there can still grow.");
	vec_each(p, &s->spaces)
		space_sample(m, p, p->promised);
}

/* One measure of one kind of owner. It gets its head with its first sample. */
struct family {
	struct metrics *m;
	enum load_owner owner;
	enum measure what;
	char name[128];
};

static void
family_sample(struct family *f, const struct load *l, const char *node, const char *name)
{
	const struct measure_type *type = &measure_types[f->what];
	const char *owner = load_owner_ids[f->owner];

	if (load_measure(l, f->what) < 0)
		return;
	if (!*f->name) {
		snprintf(f->name, sizeof f->name, "%s_%s", owner, type->metric);
		metric(f->m, f->name, type->help);
		f->m->decimals = type->decimals;
	}
	sample(f->m, (uint64_t)load_measure(l, f->what), "node", node, name ? owner : NULL, name);
}

static void
measures_sample(struct metrics *m, const struct status *s, enum measure what)
{
	struct family vms = { m, LOAD_VM, what, "" }, nodes = { m, LOAD_NODE, what, "" };
	struct family luns = { m, LOAD_LUN, what, "" };
	const struct status_node *n;
	const struct status_disk *d;
	const struct status_vm *v;

	vec_each(v, &s->vms)
		family_sample(&vms, &v->load, v->node, v->name);
	vec_each(n, &s->nodes)
		family_sample(&nodes, &n->load, n->node->name, NULL);
	vec_each(n, &s->nodes)
		vec_each(d, &n->luns)
			family_sample(&luns, &d->load, n->node->name, d->name);
	m->name = NULL;
}

static void
troubles_sample(struct metrics *m, const struct status *s)
{
	size_t counts[TROUBLE__COUNT] = { 0 };
	const struct status_trouble *t;

	/* Two kinds have one id. */
	vec_each(t, &s->troubles)
		counts[t->kind == TROUBLE_FENCING_DISABLED ? TROUBLE_NO_FENCING : t->kind]++;
	metric(m, "troubles", "How many problems of this kind there are.");
	for (enum trouble_kind kind = 0; kind < TROUBLE__COUNT; kind++)
		if (counts[kind])
			sample(m, counts[kind], "id", trouble_id(kind));
}

int
status_prometheus_write(const char *path, const struct status *s, struct err *err)
{
	struct metrics m = { STR_INIT(TEXT_MAX), STR_INIT(2 * HOST_SIZE), NULL, 0 };
	char title[HOST_SIZE];
	int code = 0;

	model_title(s->model, title);
	if (*s->model->cluster.name)
		monitor_label_add(&m.cluster, title);
	else
		monitor_label_keep(&m.cluster, path);
	metric(&m, "status", "The verdict: 0 ok, 1 warning, 2 critical, 3 unknown.");
	sample(&m, s->verdict, NULL);
	metric(&m, "status_timestamp_seconds", "When the status was taken.");
	sample(&m, (uint64_t)s->at, NULL);
	troubles_sample(&m, s);
	if (s->viewer) {
		nodes_sample(&m, s);
		updates_sample(&m, s);
		vms_sample(&m, s);
		backups_sample(&m, s);
		snapshots_sample(&m, s);
		disks_sample(&m, s);
		spaces_sample(&m, s);
		for (enum measure what = 0; what < LOAD_MEASURES; what++)
			measures_sample(&m, s, what);
	}
	if (strcmp(path, "-") != 0)
		code = file_write(path, str_text(&m.out), m.out.len, 0644, err);
	else
		fputs(str_text(&m.out), stdout);
	str_done(&m.out);
	str_done(&m.cluster);
	return code;
}
