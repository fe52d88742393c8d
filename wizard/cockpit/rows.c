/* The rows of the cockpit, and their words. */
#include "wizard/cockpit/cockpit.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/plan/label.h"
#include "engine/view/advice.h"
#include "engine/view/statuspage.h"

enum { CELL_MAX = 4096, OVERDUE_S = 10 };

static const char *const verdict_words[] = { "OK", N_("WARNING"), N_("CRITICAL"), N_("UNKNOWN") };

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
cockpit_verdict_add(struct str *out, const struct status *s)
{
	status_level_add(out, s->verdict, "");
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
				   .role = ROLE_DIM, .uptime_s = -1 };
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
	const struct status_node *n;
	size_t unpatched = 0;

	vec_each(n, &s->nodes)
		unpatched += n->updates.count > 0;
	if (s->expected)
		str_addf(&votes, _("%u of %u votes"), s->votes, s->expected);
	if (s->troubles.n > 1)
		str_addf(&note, _("%zu problems"), s->troubles.n);
	else
		status_fenced_add(&note, s);
	if (!note.len && unpatched)
		str_addf(&note, P_("updates are waiting on %zu node",
				   "updates are waiting on %zu nodes", unpatched), unpatched);
	texts_set(r, _(verdict_words[s->verdict]), "", str_text(&votes), str_text(&note));
	row_seen(r, s, cockpit_verdict_role(s->verdict));
}

static void
node_update(struct cockpit_row *r, const struct status *s, const struct status_node *n)
{
	CLEAN_STR links = STR_INIT(CELL_MAX), memory = STR_INIT(CELL_MAX);
	const struct status_vm *v;

	r->node = n->listed ? n->node : NULL;
	if (!n->answers && n->state == MEMBER_UNKNOWN) {
		text_set(&r->note, status_node_error(n));
		r->guests = 0;
		return;
	}
	status_links_add(&links, n);
	status_memory_add(&memory, n);
	texts_set(r, member_state_word(n->state, s->model->cluster.platform), str_text(&links),
		  str_text(&memory), n->answers ? n->if_lost_text : status_node_error(n));
	row_seen(r, s, n->state == MEMBER_ONLINE ? ROLE_OK
		       : status_is_member(n)     ? ROLE_WARN
						 : ROLE_FAIL);
	r->used = n->used;
	r->total = n->memory;
	r->load = n->load;
	r->uptime_s = n->processors ? n->uptime_s : -1;
	r->guests = 0;
	if (!n->answers || n->if_lost != FAILOVER_HOLDS || n->survivable == KNOWN_NO)
		r->note_role = ROLE_WARN;
	else if (*n->if_lost_text)
		vec_each(v, &s->vms)
			r->guests += status_is_active(v) && v->control == CONTROL_MANAGED &&
				     !strcmp(v->node, r->name);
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
	r->load = v->load;
	r->uptime_s = v->usage.uptime_ms < 0 ? -1 : v->usage.uptime_ms / 1000;
	status_vm_memory_add(&memory, v);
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
	r->load = l->load;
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
		r->load = (struct load){ 0 };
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
	vec_each(r, &c->rows)
		for (enum figure f = 0; f < LOAD_FIGURES; f++)
			trend_push(&r->trends[f], load_figure(&r->load, f));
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
	CLEAN_STR notes = STR_INIT(out->max);

	status_summary_add(out, s);
	line_end(out);
	for (size_t i = 1; i < s->shown.n; i++) {
		CLEAN_STR line = STR_INIT(CELL_MAX);

		status_line_add(&line, s, i);
		if (line.len)
			status_level_add(out, s->shown.at[i]->level, "");
		advice_add(out, str_text(&line));
		line_end(out);
	}
	status_fenced_add(out, s);
	line_end(out);
	status_notes_add(&notes, s);
	advice_add(out, str_text(&notes));
}

static void
chart_add(const void *row, struct str *out, enum figure f, int64_t scale)
{
	const struct trend *t = &((const struct cockpit_row *)row)->trends[f];

	if (trend_peak(t) < 0)
		return;
	trend_add(out, t, scale);
	str_addf(out, "  %s ", _("peak"));
	figure_text_add(out, f, trend_peak(t), false);
}

static void
cluster_summarize(struct str *out, const struct cockpit *c)
{
	status_summary_add(out, c->status);
	line_end(out);
	status_fenced_add(out, c->status);
	line_end(out);
	cockpit_notes_add(out, c);
}

void
cockpit_charts_add(struct str *out, const struct cockpit *c)
{
	const struct cockpit_row *r;
	int width = 0;

	vec_each(r, &c->rows)
		if (r->kind == COCKPIT_NODE && text_width(r->name) > width)
			width = text_width(r->name);
	vec_each(r, &c->rows) {
		if (r->kind != COCKPIT_NODE || trend_peak(&r->trends[FIGURE_CPU]) < 0)
			continue;
		str_addf(out, "%s  ", _(figure_types[FIGURE_CPU].label));
		text_pad(out, r->name, width + 2);
		chart_add(r, out, FIGURE_CPU, figure_types[FIGURE_CPU].scale);
		str_addc(out, '\n');
	}
}

void
cockpit_row_describe(struct str *out, const struct cockpit *c, const struct cockpit_row *r,
		     bool on_screen)
{
	CLEAN_STR age = STR_INIT(64), text = STR_INIT(out->max), remark = STR_INIT(CELL_MAX);
	struct statuspage page = { &text, c->status, NULL, on_screen ? chart_add : NULL, r };
	const struct status_lun *l;

	if (!c->status)
		return;
	cockpit_age_add(&age, c, r);
	if (age.len)
		str_addf(out, _("This row is %s: there is no newer answer.\n"), str_text(&age));
	if (r->vm && r->nsamples && r->samples[r->nsamples - 1] == PING_LOST)
		str_addf(&remark, _("Its address %s does not answer.\n"), r->vm->address);
	page.remark = str_text(&remark);
	if (r->kind == COCKPIT_CLUSTER && on_screen)
		cluster_summarize(out, c);
	else if (r->kind == COCKPIT_CLUSTER)
		cluster_describe(out, c->status);
	else if (r->kind == COCKPIT_NODE && status_member(c->status, r->name))
		statuspage_node_add(&page, status_member(c->status, r->name));
	else if (r->guest)
		statuspage_vm_add(&page, r->guest);
	vec_each(l, &c->status->luns)
		if (r->kind == COCKPIT_LUN && !strcmp(l->name, r->name))
			statuspage_lun_add(&page, l);
	advice_add(out, str_text(&text));
	line_end(out);
}

void
cockpit_events_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r)
{
	CLEAN_STR text = STR_INIT(out->max);

	if (r->vm)
		statuspage_events_add(&text, c->host.ws, r->vm->name);
	advice_add(out, str_text(&text));
}
