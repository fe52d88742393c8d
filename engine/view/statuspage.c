/* The pages of VMs, nodes and LUNs. They show only what the machines have reported. */
#include "engine/view/statuspage.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/model/field.h"
#include "engine/model/vmsection.h"
#include "engine/status/comparison.h"
#include "engine/status/job.h"
#include "engine/view/past.h"

enum { TEXT_MAX = 8192, LABEL_COLUMNS = 14, VALUE_COLUMNS = 12, LINE_COLUMNS = 76, EVENTS = 5 };
enum { TITLE_LEAST = 24 };

/* Settings that another line of the page has, or that serve only the comparison. */
#define HIDDEN_KEYS \
	"uuid generation_id cpu_features cloud_init_instance address cards nic_models install " \
	"backup backup_exclude disk_limit"

/* ---- lines ---- */

static void
line_end(struct str *out)
{
	if (out->len && out->s[out->len - 1] != '\n')
		str_addc(out, '\n');
}

/* Unlike text_pad(), it cuts nothing off. */
static void
column_add(struct str *out, const char *text, int columns)
{
	int blanks = columns - text_width(text);

	str_addf(out, "%s%*s", text, blanks > 0 ? blanks : 1, "");
}

/* Lines with a label beside the first. */
struct block {
	struct str *out;
	const char *label;
};

static void
block_line(void *ctx, const char *text)
{
	struct block *b = ctx;

	column_add(b->out, b->label, LABEL_COLUMNS);
	str_addf(b->out, "%s\n", text);
	b->label = "";
}

/* Empties the text. */
static void
block_add(struct block *b, struct str *text)
{
	if (text->len)
		text_fold(text->s, LINE_COLUMNS - LABEL_COLUMNS, block_line, b);
	str_clear(text);
}

static void __attribute__((format(printf, 2, 3)))
item_add(struct str *list, const char *format, ...)
{
	char item[TEXT_MAX];
	va_list ap;

	va_start(ap, format);
	vsnprintf(item, sizeof item, format, ap);
	va_end(ap);
	str_addf(list, "%s%s", list->len && *item ? ", " : "", item);
}

/* Either number is -1 if it is unknown. */
static void
use_add(struct str *list, int64_t used, int64_t size, bool is_file)
{
	CLEAN_STR part = STR_INIT(TEXT_MAX), whole = STR_INIT(TEXT_MAX);

	figure_text_add(&part, FIGURE_MEMORY, used, false);
	figure_text_add(&whole, FIGURE_MEMORY, size, false);
	if (used >= 0 && size >= 0)
		item_add(list, is_file ? _("%s of %s allocated") : _("%s of %s used"), part.s,
			 whole.s);
	else if (used >= 0)
		item_add(list, _("%s allocated"), part.s);
	else
		item_add(list, "%s", size >= 0 ? whole.s : _("size unknown"));
}

/* ---- parts of every page ---- */

static void
troubles_add(const struct statuspage *p, enum load_owner owner, const char *id)
{
	const struct status_trouble *t;

	vec_each(t, &p->s->troubles)
		if (!strcmp(owner == LOAD_NODE ? t->node : t->object, id)) {
			status_level_add(p->out, t->level, t->text);
			line_end(p->out);
		}
}

static void
figures_add(const struct statuspage *p, enum load_owner owner, const struct load *l, int64_t memory)
{
	line_end(p->out);
	for (enum figure f = 0; f < LOAD_FIGURES; f++) {
		CLEAN_STR value = STR_INIT(TEXT_MAX), chart = STR_INIT(TEXT_MAX);

		if (!figure_applies(f, owner))
			continue;
		figure_text_add(&value, f, load_figure(l, f), false);
		if (p->chart)
			p->chart(p->ctx, &chart, f,
				 f == FIGURE_MEMORY && memory > 0 ? memory : figure_types[f].scale);
		column_add(p->out, _(figure_types[f].label), LABEL_COLUMNS);
		if (chart.len)
			column_add(p->out, value.s, VALUE_COLUMNS);
		str_addf(p->out, "%s\n", chart.len ? chart.s : value.s);
	}
}

static void
uptime_add(struct str *out, int64_t seconds)
{
	column_add(out, _("Uptime"), LABEL_COLUMNS);
	status_age_add(out, seconds);
	line_end(out);
}

struct ranked {
	const struct status_vm *v;
	int64_t weight;
};

static int
ranked_compare(const void *left, const void *right)
{
	const struct ranked *a = left, *b = right;

	if (a->weight != b->weight)
		return a->weight > b->weight ? -1 : 1;
	return strcmp(a->v->id, b->v->id);
}

/* With v NULL, the heading. */
static void
guest_line(struct block *b, const struct status_vm *v, int name_columns)
{
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	column_add(&line, v ? v->name : "", name_columns + 2);
	for (enum figure f = 0; f < LOAD_FIGURES && (!v || status_is_active(v)); f++) {
		CLEAN_STR value = STR_INIT(TEXT_MAX);

		if (v)
			figure_text_add(&value, f, load_figure(&v->load, f), false);
		if (figure_applies(f, LOAD_VM))
			column_add(&line, v ? value.s : _(figure_types[f].heading),
				   f == FIGURE_CPU ? VALUE_COLUMNS / 2 : VALUE_COLUMNS);
	}
	if (v && v->job.kind)
		status_job_add(&line, v);
	else if (v && v->state != GUEST_RUNNING)
		str_add(&line, status_vm_word(v));
	while (line.len && line.s[line.len - 1] == ' ')
		line.s[--line.len] = '\0';
	block_line(b, line.s);
}

/* The VMs of a node or a LUN, the busiest first. */
static void
guests_add(const struct statuspage *p, enum load_owner owner, const char *name)
{
	enum figure by = owner == LOAD_LUN ? FIGURE_DISK : FIGURE_CPU;
	struct block b = { p->out, _("VMs") };
	VEC(struct ranked) list = { 0 };
	const struct status_vm *v;
	int width = 0;

	vec_each(v, &p->s->vms)
		if (owner == LOAD_LUN ? v->luns.n && status_needs_lun(v, name)
				      : status_is_active(v) && !strcmp(v->node, name)) {
			*vec_add(&list) = (struct ranked){ v, load_figure(&v->load, by) };
			width = text_width(v->name) > width ? text_width(v->name) : width;
		}
	if (!list.n)
		return;
	qsort(list.at, list.n, sizeof *list.at, ranked_compare);
	guest_line(&b, NULL, width);
	for (size_t i = 0; i < list.n; i++)
		guest_line(&b, list.at[i].v, width);
	vec_free(&list);
}

/* How one node reaches one LUN, under the name of either. */
static void
access_add(struct block *b, const char *name, const struct status_disk *d)
{
	static const enum figure shown[] = { FIGURE_LATENCY, FIGURE_DISK };
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	str_addf(&line, _("%s: %s"), name,
		 !d || !d->reached        ? _("unknown")
		 : d->reached == KNOWN_NO ? _("OFFLINE")
		 : d->redirected          ? _("redirected") : _("online"));
	if (d && d->paths)
		item_add(&line, _("paths up: %u of %u"), d->paths_up, d->paths);
	for (size_t i = 0; d && i < sizeof shown / sizeof *shown; i++)
		if (load_figure(&d->load, shown[i]) >= 0) {
			str_add(&line, ", ");
			figure_text_add(&line, shown[i], load_figure(&d->load, shown[i]), false);
		}
	block_add(b, &line);
}

/* ---- a VM ---- */

static void
vm_state_add(const struct statuspage *p, const struct status_vm *v)
{
	struct str *out = p->out;

	troubles_add(p, LOAD_VM, v->id);
	if (v->state == GUEST_RUNNING) {
		str_addf(out, _("The VM %s is running on %s.\n"), v->name, v->node);
	} else {
		str_addf(out, _("%s: %s"), v->name, status_vm_word(v));
		str_addf(out, *v->node ? " (%s)\n" : "%s\n", v->node);
	}
	if (!v->vm && v->applied)
		str_add(out, _("Its section was deleted. Write it back, or remove the VM.\n"));
	else if (!v->vm)
		str_add(out, _("It is not in the cluster file, so bascule cannot act on it.\n"));
	str_add(out, p->remark ? p->remark : "");
	if (*v->home)
		str_addf(out, _("It returns to %s when that node is resumed.\n"), v->home);
	str_add(out, v->note);
	line_end(out);
	status_pending_add(out, v);
	status_snapshot_add(out, p->s, v);
	line_end(out);
	status_backup_add(out, p->s, v);
	line_end(out);
	status_replaced_add(out, v);
	line_end(out);
}

/* By its label in the forms, where it has one. A line never ends within a setting. */
static void
setting_add(struct block *b, struct str *line, const char *key, const char *value)
{
	const struct field *f = field_in(SECTION_VM, key);
	CLEANUP(freep) char *pair =
		xasprintf(_("%s: %s"), f && !f->prefix ? _(f->label) : key, value);

	if (text_width(str_text(line)) + text_width(pair) + 2 > LINE_COLUMNS - LABEL_COLUMNS)
		block_add(b, line);
	item_add(line, "%s", pair);
}

static void
hardware_add(struct str *out, const struct status_vm *v)
{
	struct block b = { out, _("Hardware") };
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	for (const struct vm_setting *one = v->hardware; one; one = one->next)
		if (*one->value && !word_in(HIDDEN_KEYS, one->key) && !strchr(one->key, ':'))
			setting_add(&b, &line, one->key, one->value);
	if (!v->hardware && v->usage.processors > 0) {
		CLEANUP(freep) char *count = xasprintf("%lld", (long long)v->usage.processors);
		CLEAN_STR memory = STR_INIT(TEXT_MAX);

		status_amount_add(&memory, v->memory);
		setting_add(&b, &line, "processors", count);
		setting_add(&b, &line, "memory", memory.s);
	}
	str_add(&line, line.len ? "" : _("unknown"));
	block_add(&b, &line);
}

static void
policy_add(struct str *out, const struct status_vm *v)
{
	static const char *const keys[] = { "lun", "priority", "prefer", "offline_action", NULL };
	struct block b = { out, _("Cluster") };
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	for (const char *const *key = keys; v->applied && *key; key++) {
		CLEAN_STR value = STR_INIT(TEXT_MAX);

		vmsection_get(v->applied, *key, &value);
		if (value.len)
			setting_add(&b, &line, *key, value.s);
	}
	for (size_t i = 0; !v->applied && i < v->luns.n; i++)
		setting_add(&b, &line, "lun", v->luns.at[i]);
	block_add(&b, &line);
}

static void
network_add(struct str *out, const struct status_vm *v)
{
	struct block b = { out, _("Addresses") };
	CLEAN_STR line = STR_INIT(TEXT_MAX);
	const struct status_nic *nic;

	for (size_t i = 0; i < v->addresses.n; i++)
		item_add(&line, "%s", v->addresses.at[i]);
	if (!line.len && v->vm && *v->vm->address)
		str_addf(&line, _("%s (from the cluster file)"), v->vm->address);
	str_add(&line, line.len ? "" : _("unknown"));
	if (v->vm && v->vm->watch_port)
		item_add(&line, _("watched on TCP port %u"), v->vm->watch_port);
	block_add(&b, &line);
	b.label = _("NICs");
	vec_each(nic, &v->nics) {
		item_add(&line, "%s", nic->mac);
		item_add(&line, "%s", nic->network);
		item_add(&line, "%s", nic->model);
		block_add(&b, &line);
	}
}

static void
volumes_add(struct str *out, const struct status_volume *list, size_t n, bool are_files)
{
	struct block b = { out, are_files ? _("Disks") : _("Volumes") };
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	for (size_t i = 0; i < n; i++) {
		item_add(&line, "%s", list[i].path);
		item_add(&line, "%s", list[i].label);
		use_add(&line, list[i].used, list[i].size, are_files);
		block_add(&b, &line);
	}
}

/* Hyper-V's status has only the limit that was applied. */
static void
limit_add(struct str *out, const struct status_vm *v)
{
	const char *limit = v->applied ? v->applied->disk_limit : "";
	CLEAN_STR line = STR_INIT(TEXT_MAX);
	uint64_t bytes;

	for (const struct vm_setting *one = v->hardware; one; one = one->next)
		if (!strcmp(one->key, "disk_limit"))
			limit = one->value;
	if (!size_parse(limit, &bytes) || !bytes)
		return;
	figure_text_add(&line, FIGURE_DISK, (int64_t)bytes, false);
	str_addf(out, _("Each of its disks is limited to %s.\n"), line.s);
}

static void
agent_add(const struct statuspage *p, const struct status_vm *v)
{
	static const char *const words[PLATFORM__COUNT][3] = {
		[PLATFORM_LINUX] = { N_("No guest agent has answered."),
				     N_("The guest agent does not answer."),
				     N_("The guest agent answers.") },
		[PLATFORM_HYPERV] = { N_("No heartbeat was received."),
				      N_("The heartbeat has stopped."),
				      N_("The heartbeat is OK.") },
	};
	struct block b = { p->out, _("Guest") };
	CLEAN_STR line = STR_INIT(TEXT_MAX);

	str_add(&line, _(words[p->s->model->cluster.platform][v->agent]));
	block_add(&b, &line);
	if (load_figure(&v->load, FIGURE_MEMORY) >= 0 &&
	    load_measure(&v->load, MEASURE_MEMORY_USED) < 0)
		str_add(&line, _("Memory is measured on the node, and includes caches."));
	block_add(&b, &line);
}

void
statuspage_vm_add(const struct statuspage *p, const struct status_vm *v)
{
	vm_state_add(p, v);
	limit_add(p->out, v);
	figures_add(p, LOAD_VM, &v->load, (int64_t)v->memory);
	if (v->usage.uptime_ms >= 0)
		uptime_add(p->out, v->usage.uptime_ms / 1000);
	if (v->state == GUEST_RUNNING)
		agent_add(p, v);
	hardware_add(p->out, v);
	network_add(p->out, v);
	volumes_add(p->out, v->drives.at, v->drives.n, true);
	volumes_add(p->out, v->filesystems.at, v->filesystems.n, false);
	policy_add(p->out, v);
}

/* In one line: a long title is shortened, and `history` has all of it. */
static void
event_add(struct str *line, const struct past_entry *e)
{
	CLEAN_STR title = STR_INIT(TEXT_MAX), result = STR_INIT(TEXT_MAX);

	past_date_add(line, e);
	str_add(line, "  ");
	past_title_add(&title, e);
	str_addf(&result, "%s%s", _(": "), e->result);
	int room = LINE_COLUMNS - LABEL_COLUMNS - text_width(line->s) - text_width(result.s);

	room = room > TITLE_LEAST ? room : TITLE_LEAST;
	if (text_width(str_text(&title)) <= room) {
		str_add(line, str_text(&title));
	} else {
		text_clip(line, title.s, room - (int)strlen("..."));
		str_add(line, "...");
	}
	str_add(line, result.s);
}

void
statuspage_events_add(struct str *out, struct workspace *ws, const char *vm)
{
	CLEANUP(past_done) struct past past = { 0 };
	struct block b = { out, _("Events") };
	CLEAN_STR line = STR_INIT(TEXT_MAX);
	struct err err = { 0 };

	if (past_read(&past, ws, &(struct past_filter){ .vm = vm, .last = EVENTS }, &err))
		block_line(&b, err.what);
	else if (!past.entries.n)
		block_line(&b, _("None in the history of this admin host."));
	for (size_t i = 0; i < past.entries.n; i++) {
		event_add(&line, &past.entries.at[i]);
		block_line(&b, line.s);
		str_clear(&line);
	}
	str_addf(&line, _("Failovers and crashes: 'bascule why FILE %s'"), vm);
	block_line(&b, line.s);
}

/* ---- a node ---- */

static void
machine_add(const struct statuspage *p, const struct status_node *n)
{
	int64_t total = load_measure(&n->load, MEASURE_MEMORY_TOTAL);
	CLEAN_STR line = STR_INIT(TEXT_MAX), number = STR_INIT(TEXT_MAX);
	struct block cluster = { p->out, _("Cluster") };

	if (n->processors)
		item_add(&line, P_("%u processor", "%u processors", n->processors), n->processors);
	figure_text_add(&number, FIGURE_MEMORY, total, false);
	if (total >= 0)
		item_add(&line, _("%s of memory"), number.s);
	block_add(&(struct block){ p->out, _("Hardware") }, &line);
	str_clear(&number);
	status_memory_add(&number, n);
	if (number.len)
		item_add(&line, _("memory reserved for VMs: %s"), number.s);
	block_add(&cluster, &line);
	if (n->links)
		item_add(&line, _("links up: %u of %u"), n->links_up, n->links);
	block_add(&cluster, &line);
}

static void
system_add(const struct statuspage *p, const struct status_node *n)
{
	CLEAN_STR line = STR_INIT(TEXT_MAX), average = STR_INIT(TEXT_MAX);
	const struct status_space *space;

	item_add(&line, "%s", n->release ? n->system : "");
	tenths_add(&average, (int64_t)n->load_average * 10);
	if (n->processors && p->s->model->cluster.platform == PLATFORM_LINUX)
		item_add(&line, _("load average: %s"), average.s);
	if (n->updates.reported && n->updates.count >= 0)
		item_add(&line, _("waiting security updates: %lld"), (long long)n->updates.count);
	if (n->updates.reboot_s > 0)
		item_add(&line, "%s", _("reboot pending"));
	block_add(&(struct block){ p->out, _("System") }, &line);
	vec_each(space, &p->s->spaces)
		if (!strcmp(space->node, n->node->name) && space->free <= space->size) {
			item_add(&line, "%s", space->name);
			use_add(&line, (int64_t)(space->size - space->free), (int64_t)space->size,
				false);
		}
	block_add(&(struct block){ p->out, _("Volumes") }, &line);
}

void
statuspage_node_add(const struct statuspage *p, const struct status_node *n)
{
	const char *name = n->node->name;
	struct block luns = { p->out, _("LUNs") };
	const struct status_disk *d;

	if (!n->answers)
		str_addf(p->out, _("%s does not answer: %s\n"), name, status_node_error(n));
	else
		str_addf(p->out, _("The state of %s is: %s."), name,
			 member_state_word(n->state, p->s->model->cluster.platform));
	line_end(p->out);
	if (*n->if_lost_text)
		str_addf(p->out, _("If %s failed now: %s."), name, n->if_lost_text);
	line_end(p->out);
	troubles_add(p, LOAD_NODE, name);
	figures_add(p, LOAD_NODE, &n->load, load_measure(&n->load, MEASURE_MEMORY_TOTAL));
	if (n->processors && n->uptime_s >= 0)
		uptime_add(p->out, n->uptime_s);
	machine_add(p, n);
	system_add(p, n);
	vec_each(d, &n->luns)
		access_add(&luns, d->name, d);
	guests_add(p, LOAD_NODE, name);
}

/* ---- a LUN ---- */

void
statuspage_lun_add(const struct statuspage *p, const struct status_lun *l)
{
	struct block paths = { p->out, _("Paths") };
	struct status_node **n;

	troubles_add(p, LOAD_LUN, l->name);
	status_lun_add(p->out, l);
	status_free_add(p->out, p->s, l);
	figures_add(p, LOAD_LUN, &l->load, 0);
	vec_each(n, &p->s->members)
		access_add(&paths, (*n)->node->name, status_node_lun(*n, l->name));
	guests_add(p, LOAD_LUN, l->name);
}
