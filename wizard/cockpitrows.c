/* The rows of the cockpit, and their words. */
#include "wizard/cockpit.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/plan/label.h"
#include "engine/view/advice.h"

enum { CELL_MAX = 4096, OVERDUE_S = 10 };

static const char *const verdict_words[] = { "OK", "WARNING", "CRITICAL", "UNKNOWN" };

enum role
cockpit_verdict_role(enum status_verdict verdict)
{
	return verdict == STATUS_OK ? ROLE_OK : verdict == STATUS_WARNING ? ROLE_WARN : ROLE_FAIL;
}

void
cockpit_status_add(struct str *out, const struct status *s)
{
	CLEAN_STR text = STR_INIT(out->max);

	status_text_add(&text, s);
	advice_add(out, str_text(&text));
}

void
cockpit_trouble_add(struct str *out, const struct status_trouble *t)
{
	str_addf(out, _("%s: %s"), verdict_words[t->level], "");
	advice_add(out, t->text);
}

void
cockpit_verdict_add(struct str *out, const struct status *s)
{
	str_addf(out, _("%s: %s"), verdict_words[s->verdict], "");
	advice_add(out, s->headline);
}

/* ---- which rows there are ---- */

static void
text_set(char **cell, const char *text)
{
	free(*cell);
	*cell = text ? xstrdup(text) : NULL;
}

static void
texts_set(struct cockpit_row *r, const char *state, const char *place, const char *memory,
	  const char *note)
{
	text_set(&r->state, state);
	text_set(&r->place, place);
	text_set(&r->memory, memory);
	text_set(&r->note, note);
}

struct cockpit_row *
cockpit_row_find(const struct cockpit *c, enum cockpit_kind kind, const char *name)
{
	struct cockpit_row *r;

	vec_each(r, &c->rows)
		if (r->kind == kind && !strcmp(r->name, name))
			return r;
	return NULL;
}

/* A new row becomes the last one of its kind. */
static struct cockpit_row *
row_get(struct cockpit *c, enum cockpit_kind kind, const char *name)
{
	struct cockpit_row *r = cockpit_row_find(c, kind, name);

	if (r)
		return r;
	for (r = vec_add(&c->rows); r > c->rows.at && r[-1].kind > kind; r--)
		*r = r[-1];
	*r = (struct cockpit_row){ .kind = kind, .id = ++c->last_id, .name = xstrdup(name),
				   .role = ROLE_DIM, .percent = -1, .uptime_s = -1 };
	texts_set(r, _("unknown"), "", "", "");
	return r;
}

static void
row_remove(struct cockpit *c, size_t i)
{
	texts_set(&c->rows.at[i], NULL, NULL, NULL, NULL);
	free(c->rows.at[i].name);
	vec_remove(&c->rows, i);
}

void
cockpit_rows_init(struct cockpit *c)
{
	const struct model *m = &c->host.ws->model;
	const struct node *n;
	const struct vm *vm;

	row_get(c, COCKPIT_CLUSTER, _("Cluster"));
	vec_each(n, &m->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT)
			row_get(c, COCKPIT_NODE, n->name)->node = n;
	vec_each(vm, &m->vms)
		if (vm->state == PRESENT)
			row_get(c, COCKPIT_VM, vm->name)->vm = vm;
}

void
cockpit_rows_free(struct cockpit *c)
{
	while (c->rows.n)
		row_remove(c, c->rows.n - 1);
	vec_free(&c->rows);
}

/* ---- from a status ---- */

static void
row_seen(struct cockpit_row *r, const struct status *s, enum role role)
{
	r->known = true;
	r->missed = false;
	r->seen = s->at;
	r->role = role;
	r->note_role = ROLE_TEXT;
}

static void
cluster_update(struct cockpit_row *r, const struct status *s)
{
	CLEAN_STR votes = STR_INIT(CELL_MAX), note = STR_INIT(CELL_MAX);

	if (s->expected)
		str_addf(&votes, _("%u of %u votes"), s->votes, s->expected);
	if (s->troubles.n > 1)
		str_addf(&note, _("%zu problems"), s->troubles.n);
	else
		status_fenced_add(&note, s);
	texts_set(r, verdict_words[s->verdict], "", str_text(&votes), str_text(&note));
	row_seen(r, s, cockpit_verdict_role(s->verdict));
}

/* Without the name of the node, with which it usually begins. */
static const char *
node_error(const struct status_node *n)
{
	size_t length = strlen(n->node->name);
	const char *colon = strstr(n->error, ": ");

	if (!str_starts(n->error, n->node->name) || !colon || colon > n->error + length + 2)
		return n->error;
	return colon + 2;
}

static void
node_update(struct cockpit_row *r, const struct status *s, const struct status_node *n)
{
	CLEAN_STR links = STR_INIT(CELL_MAX), memory = STR_INIT(CELL_MAX);
	const struct status_vm *v;

	r->node = n->listed ? n->node : NULL;
	if (!n->answers && n->state == MEMBER_UNKNOWN) {
		text_set(&r->note, node_error(n));
		r->guests = 0;
		return;
	}
	status_links_add(&links, n);
	status_memory_add(&memory, n);
	texts_set(r, member_state_word(n->state, s->model->cluster.platform), str_text(&links),
		  str_text(&memory), n->answers ? n->if_lost_text : node_error(n));
	row_seen(r, s, n->state == MEMBER_ONLINE ? ROLE_OK
		       : status_is_member(n)     ? ROLE_WARN
						 : ROLE_FAIL);
	r->used = n->used;
	r->total = n->memory;
	r->percent = n->processors ? (int64_t)(n->load / n->processors) : -1;
	r->uptime_s = n->processors ? n->uptime_s : -1;
	r->guests = 0;
	if (!n->answers || n->if_lost != FAILOVER_HOLDS || n->survivable == KNOWN_NO)
		r->note_role = ROLE_WARN;
	else if (*n->if_lost_text)
		vec_each(v, &s->vms)
			r->guests += status_is_active(v) && v->control == CONTROL_MANAGED &&
				     !strcmp(v->node, r->name);
}

/* Processor times give a rate only if both are of the same process. */
static void
usage_update(struct cockpit_row *r, const struct status_vm *v)
{
	const struct status_usage *now = &v->usage, *last = &r->usage;
	int64_t passed_ms = now->uptime_ms - last->uptime_ms;

	r->percent = now->percent;
	if (now->percent < 0 && last->cpu_ms > 0 && now->cpu_ms >= last->cpu_ms && passed_ms > 0 &&
	    now->processors > 0 && !strcmp(r->place, v->node))
		r->percent = (now->cpu_ms - last->cpu_ms) * 100 / passed_ms / now->processors;
	/* The process also works for the guest's devices. */
	if (r->percent > 100)
		r->percent = 100;
	r->uptime_s = now->uptime_ms < 0 ? -1 : now->uptime_ms / 1000;
	r->usage = *now;
}

static void
vm_update(struct cockpit_row *r, const struct status *s, const struct status_vm *v)
{
	CLEAN_STR memory = STR_INIT(CELL_MAX);
	const struct status_trouble *t;

	r->vm = v->vm;
	r->guest = v;
	if (v->state == GUEST_UNKNOWN && !s->quorate)
		return;
	r->trouble = STATUS_OK;
	vec_each(t, &s->troubles)
		if (t->level > r->trouble && !strcmp(t->object, v->id))
			r->trouble = t->level;
	r->used = v->memory;
	usage_update(r, v);
	if (v->memory)
		status_amount_add(&memory, v->memory);
	texts_set(r, status_vm_word(v), v->node, str_text(&memory), v->note);
	row_seen(r, s, v->state == GUEST_RUNNING ? ROLE_OK
		       : v->state == GUEST_STOPPED || v->state == GUEST_UNKNOWN ? ROLE_DIM
		       : v->state < GUEST_STOPPED ? ROLE_BUSY
						  : ROLE_FAIL);
	r->node = status_is_active(v) ? model_node(s->model, v->node) : NULL;
}

static void
lun_update(struct cockpit_row *r, const struct status *s, const struct status_lun *l)
{
	CLEAN_STR nodes = STR_INIT(CELL_MAX), note = STR_INIT(CELL_MAX);
	CLEAN_STR space = STR_INIT(CELL_MAX);
	bool whole = l->reached == l->asked;
	const struct status_space *p;

	str_addf(&nodes, "%zu/%zu", l->reached, l->asked);
	if (!whole)
		str_addf(&note, _("not available on %s"), l->lost_on);
	r->total = 0;
	vec_each(p, &s->spaces)
		if (p->kind == SPACE_LUN && !strcmp(p->name, l->name) && p->free <= p->size) {
			r->total = p->size;
			r->used = p->size - p->free;
		}
	status_free_add(&space, s, l);
	texts_set(r, whole ? _("online") : l->reached ? _("degraded") : _("OFFLINE"),
		  str_text(&nodes), str_text(&space), str_text(&note));
	row_seen(r, s, whole ? ROLE_OK : l->reached ? ROLE_WARN : ROLE_FAIL);
}

/* Guests outside the cluster may have the same name on several nodes. */
static const char *
vm_label(const struct status_vm *v)
{
	return v->vm ? v->name : v->id;
}

static bool
row_is_unlisted(const struct cockpit_row *r)
{
	return r->kind == COCKPIT_VM ? !r->vm : r->kind == COCKPIT_NODE && !r->node;
}

void
cockpit_rows_update(struct cockpit *c)
{
	const struct status *s = c->status;
	const struct status_node *n;
	const struct status_vm *v;
	const struct status_lun *l;
	struct cockpit_row *r;

	vec_each(r, &c->rows) {
		r->missed = true;
		r->guest = NULL;
	}
	cluster_update(&c->rows.at[0], s);
	vec_each(n, &s->nodes)
		node_update(row_get(c, COCKPIT_NODE, n->node->name), s, n);
	vec_each(n, &s->unlisted)
		node_update(row_get(c, COCKPIT_NODE, n->node->name), s, n);
	vec_each(v, &s->vms)
		vm_update(row_get(c, COCKPIT_VM, vm_label(v)), s, v);
	vec_each(l, &s->luns)
		lun_update(row_get(c, COCKPIT_LUN, l->name), s, l);
	for (size_t i = c->rows.n; s->quorate && i-- > 0;)
		if (c->rows.at[i].missed && row_is_unlisted(&c->rows.at[i]))
			row_remove(c, i);
	cockpit_sort(c, c->order);
}

/* ---- age ---- */

int64_t
cockpit_row_age(const struct cockpit *c, const struct cockpit_row *r)
{
	int64_t age = wall_now() - r->seen;

	if (!r->known || (!r->missed && age <= c->pause_ms / 1000 + OVERDUE_S))
		return -1;
	return age > 0 ? age : 0;
}

void
cockpit_age_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r)
{
	CLEAN_STR age = STR_INIT(64);

	if (cockpit_row_age(c, r) < 0)
		return;
	duration_add(&age, cockpit_row_age(c, r) * 1000);
	str_addf(out, _("%s old"), str_text(&age));
}

/* ---- in sentences ---- */

static void
line_end(struct str *out)
{
	if (out->len && out->s[out->len - 1] != '\n')
		str_addc(out, '\n');
}

static void
cluster_describe(struct str *out, const struct status *s)
{
	status_summary_add(out, s);
	line_end(out);
	for (size_t i = 1; i < s->troubles.n; i++) {
		cockpit_trouble_add(out, &s->troubles.at[i]);
		line_end(out);
	}
	status_notes_add(out, s);
	status_fenced_add(out, s);
}

static void
node_describe(struct str *out, const struct status *s, const struct cockpit_row *r)
{
	const struct status_node *n = status_node(s, r->name);
	CLEAN_STR guests = STR_INIT(CELL_MAX), load = STR_INIT(CELL_MAX);
	const struct status_vm *v;

	if (n && !n->answers)
		str_addf(out, _("%s does not answer: %s\n"), r->name, node_error(n));
	if (n && *n->if_lost_text)
		str_addf(out, _("If %s failed now: %s."), r->name, n->if_lost_text);
	line_end(out);
	vec_each(v, &s->vms)
		if (status_is_active(v) && !strcmp(v->node, r->name))
			str_addf(&guests, "%s%s", guests.len ? ", " : "", v->name);
	if (guests.len)
		str_addf(out, _("VMs on this node: %s.\n"), str_text(&guests));
	if (n && n->processors) {
		tenths_add(&load, (int64_t)n->load * 10);
		str_addf(out, _("Load: %s. Processors: %u.\n"), str_text(&load), n->processors);
	}
	if (*r->memory)
		str_addf(out, _("Memory used by VMs: %s. Cluster links that are up: %s."),
			 r->memory, *r->place ? r->place : "-");
}

static void
settings_describe(struct str *out, const struct vm *vm)
{
	const char *separator = "";

	str_addf(out, _("%s: %s"), _("In the cluster file"), "");
	for (const struct field *f = fields; f < fields + nfields; f++) {
		CLEAN_STR value = STR_INIT(CELL_MAX);

		if (f->section != SECTION_VM || f->title || f->prefix)
			continue;
		field_get(f, vm, &value);
		if (!value.len || !strcmp(value.s, f->fallback ? f->fallback : "0"))
			continue;
		str_addf(out, "%s%s = %s", separator, f->key, value.s);
		separator = ", ";
	}
	for (size_t i = 0; i < vm->disks.n; i++)
		str_addf(out, ", disk.%s = %s", vm->disks.at[i].name, vm->disks.at[i].text);
	line_end(out);
}

static void
vm_describe(struct str *out, const struct cockpit *c, const struct cockpit_row *r)
{
	const struct status_vm *v = r->guest;
	const struct status_trouble *t;

	vec_each(t, &c->status->troubles)
		if (v && !strcmp(t->object, v->id)) {
			cockpit_trouble_add(out, t);
			line_end(out);
		}
	if (r->node && v && status_is_running(v))
		str_addf(out, _("The VM %s is running on %s.\n"), r->name, r->node->name);
	if (!r->vm && v && v->applied)
		str_add(out, _("Its section was deleted. Write it back, or remove the VM.\n"));
	else if (!r->vm)
		str_add(out, _("It is not in the cluster file, so bascule cannot act on it.\n"));
	else if (r->nsamples && r->samples[r->nsamples - 1] == PING_LOST)
		str_addf(out, _("Its address %s does not answer.\n"), r->vm->address);
	else if (*r->vm->address && r->vm->watch_port)
		str_addf(out, _("Its address is %s. It is watched on TCP port %u.\n"),
			 r->vm->address, r->vm->watch_port);
	else if (*r->vm->address)
		str_addf(out, _("Its address is %s.\n"), r->vm->address);
	if (v && *v->home)
		str_addf(out, _("It returns to %s when that node is resumed.\n"), v->home);
	str_add(out, r->note);
	line_end(out);
	if (v) {
		status_pending_add(out, v);
		status_snapshot_add(out, c->status, v);
	}
	line_end(out);
	if (v)
		status_backup_add(out, c->status, v);
	line_end(out);
	if (v)
		status_replaced_add(out, v);
	line_end(out);
	if (r->vm)
		settings_describe(out, r->vm);
}

void
cockpit_row_describe(struct str *out, const struct cockpit *c, const struct cockpit_row *r)
{
	CLEAN_STR age = STR_INIT(64);
	const struct status_lun *l;

	if (!c->status)
		return;
	cockpit_age_add(&age, c, r);
	if (age.len)
		str_addf(out, _("This row is %s: there is no newer answer.\n"), str_text(&age));
	if (r->kind == COCKPIT_CLUSTER)
		cluster_describe(out, c->status);
	else if (r->kind == COCKPIT_NODE)
		node_describe(out, c->status, r);
	else if (r->kind == COCKPIT_VM)
		vm_describe(out, c, r);
	else
		vec_each(l, &c->status->luns)
			if (!strcmp(l->name, r->name))
				status_lun_add(out, l);
	line_end(out);
}
