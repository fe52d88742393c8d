/* A status in words: the parts that every front end shows, and all of it as plain text. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/status/status.h"

enum { COLUMNS = 5, CELL_MAX = 4096 };

const char *const status_verdict_ids[] = { "ok", "warning", "critical", "unknown", NULL };
const char *const member_state_ids[] = {
	"unknown", "online", "drained", "maintenance", "joining", "offline", "unclean", NULL,
};
const char *const guest_state_ids[] = {
	"unknown", "running", "starting", "stopping", "migrating", "stopped", "down", "failed",
	"twice", "paused", "asleep", NULL,
};
const char *const hypervisor_state_ids[] = { "unknown", "ok", "silent", "none", NULL };
const char *const space_kind_ids[] = { "lun", "root", "backing", NULL };

const char *
member_state_word(enum member_state state, enum platform platform)
{
	static const char *const words[] = {
		N_("unknown"), N_("online"), N_("drained"), N_("maintenance"), N_("joining"),
		N_("OFFLINE"), N_("UNCLEAN"),
	};

	if (platform == PLATFORM_HYPERV && state == MEMBER_DRAINED)
		return _("paused");
	return platform == PLATFORM_HYPERV && state == MEMBER_UNCLEAN ? _("ISOLATED")
								      : _(words[state]);
}

const char *
guest_state_word(enum guest_state state)
{
	static const char *const words[] = {
		N_("unknown"),
		/* TRANSLATORS: only what follows the | is shown. */
		N_("VM|running"), N_("starting"), N_("stopping"), N_("migrating"),
		N_("shut off"), N_("DOWN"), N_("FAILED"), N_("RUNS TWICE"), N_("PAUSED"),
		N_("ASLEEP"),
	};
	const char *word = _(words[state]), *bar = strchr(word, '|');

	return bar ? bar + 1 : word;
}

const char *
status_vm_word(const struct status_vm *v)
{
	if (v->saved && v->state == GUEST_STOPPED)
		return _("state saved");
	return guest_state_word(v->state);
}

static bool
fencing_is_ready(const struct status *s)
{
	struct status_node **n;

	vec_each(n, &s->members)
		if ((*n)->if_lost == FAILOVER_NO_FENCING || (*n)->if_lost == FAILOVER_NO_PEER)
			return false;
	return s->fencing && s->model->cluster.platform == PLATFORM_LINUX;
}

void
status_summary_add(struct str *out, const struct status *s)
{
	const char *address = *s->address ? s->address : s->model->cluster.address;

	if (!s->expected)
		return;
	str_addf(out, _("Votes: %u of %u, %u needed for quorum."), s->votes, s->expected,
		 s->needed);
	if (fencing_is_ready(s))
		str_addf(out, " %s", _("Fencing is ready."));
	if (*s->address_on && *s->model->cluster.address) {
		str_addc(out, '\n');
		str_addf(out, _("The cluster IP address %s is on %s."), address, s->address_on);
	}
}

static void
gibibytes_add(struct str *out, uint64_t bytes)
{
	tenths_add(out, (int64_t)((bytes >> 20) * 1000 / 1024));
}

void
status_size_add(struct str *out, uint64_t bytes)
{
	gibibytes_add(out, bytes);
	str_addf(out, " %s", _("GiB"));
}

void
status_amount_add(struct str *out, uint64_t bytes)
{
	if (bytes >> 30)
		status_size_add(out, bytes);
	else
		str_addf(out, _("%llu MiB"), (unsigned long long)(bytes + (1 << 19)) >> 20);
}

void
status_memory_add(struct str *out, const struct status_node *n)
{
	if (!n->memory)
		return;
	gibibytes_add(out, n->used);
	str_addc(out, '/');
	status_size_add(out, n->memory);
}

void
status_vm_memory_add(struct str *out, const struct status_vm *v)
{
	int64_t used = load_figure(&v->load, FIGURE_MEMORY);

	if (!v->memory)
		return;
	if (used >= 0 && v->memory >> 30)
		gibibytes_add(out, (uint64_t)used);
	else if (used >= 0)
		str_addf(out, "%lld", (long long)used >> 20);
	str_add(out, used >= 0 ? "/" : "");
	status_amount_add(out, v->memory);
}

const char *
status_node_error(const struct status_node *n)
{
	return err_unprefixed(n->error, n->node->name);
}

void
status_links_add(struct str *out, const struct status_node *n)
{
	if (n->links)
		str_addf(out, "%u/%u", n->links_up, n->links);
}

void
status_lun_add(struct str *out, const struct status_lun *l)
{
	str_addf(out, _("LUN %s: available on %zu of %zu nodes."), l->name, l->reached, l->asked);
}

void
status_free_add(struct str *out, const struct status *s, const struct status_lun *l)
{
	CLEAN_STR left = STR_INIT(CELL_MAX), size = STR_INIT(CELL_MAX);
	const struct status_space *p;

	vec_each(p, &s->spaces) {
		if (p->kind != SPACE_LUN || strcmp(p->name, l->name))
			continue;
		gibibytes_add(&left, p->free);
		status_size_add(&size, p->size);
		str_add(out, out->len ? " " : "");
		str_addf(out, _("Free: %s of %s."), str_text(&left), str_text(&size));
	}
}

void
status_fenced_add(struct str *out, const struct status *s)
{
	if (!*s->fenced_node)
		return;
	/* Pacemaker gives microseconds. */
	int whole = (int)strcspn(s->fenced_at, ".");
	const char *zone = s->fenced_at + whole + strspn(s->fenced_at + whole, ".0123456789");
	CLEANUP(freep) char *at = xasprintf("%.*s%s", whole, s->fenced_at, zone);

	str_addf(out, _("Last node failure: %s, %s."), s->fenced_node, at);
}

/* ---- plain text ---- */

struct table {
	VEC(char *) cells;
	int width[COLUMNS];
};

static void
table_row(struct table *t, const char *const cells[COLUMNS])
{
	for (size_t i = 0; i < COLUMNS; i++) {
		const char *text = *cells[i] || i == COLUMNS - 1 ? cells[i] : "-";

		vec_push(&t->cells, xstrdup(text));
		if (text_width(text) > t->width[i])
			t->width[i] = text_width(text);
	}
}

/* Also frees the table. */
static void
table_print(struct str *out, struct table *t)
{
	str_addc(out, '\n');
	for (size_t i = 0; i < t->cells.n; i++) {
		size_t column = i % COLUMNS;

		if (column == COLUMNS - 1)
			str_addf(out, "%s\n", t->cells.at[i]);
		else if (column == COLUMNS - 2 && !*t->cells.at[i + 1])
			str_add(out, t->cells.at[i]);
		else
			text_pad(out, t->cells.at[i], t->width[column] + 2);
		free(t->cells.at[i]);
	}
	vec_free(&t->cells);
}

static void
nodes_print(struct str *out, const struct status *s)
{
	struct table t = { 0 };

	table_row(&t, (const char *[]){ _("NODE"), _("STATE"), _("MEMORY"), _("LINKS"),
					_("IF IT FAILED NOW") });
	for (size_t i = 0; i < s->members.n; i++) {
		const struct status_node *n = s->members.at[i];
		CLEAN_STR memory = STR_INIT(CELL_MAX), links = STR_INIT(CELL_MAX);

		status_memory_add(&memory, n);
		status_links_add(&links, n);
		table_row(&t, (const char *[]){ n->node->name,
						member_state_word(n->state,
								  s->model->cluster.platform),
						str_text(&memory), str_text(&links),
						n->if_lost_text });
	}
	table_print(out, &t);
}

static void
vms_print(struct str *out, const struct status *s)
{
	const struct status_vm *v;
	struct table t = { 0 };

	table_row(&t, (const char *[]){ "VM", _("STATE"), _("NODE"), _("MEMORY"), _("NOTE") });
	vec_each(v, &s->vms) {
		CLEAN_STR memory = STR_INIT(CELL_MAX);

		if (v->memory)
			status_amount_add(&memory, v->memory);
		table_row(&t, (const char *[]){ v->name, status_vm_word(v), v->node,
						str_text(&memory), v->note });
	}
	table_print(out, &t);
}

static void
line_end(struct str *out)
{
	if (out->len && out->s[out->len - 1] != '\n')
		str_addc(out, '\n');
}

void
status_notes_add(struct str *out, const struct status *s)
{
	for (size_t i = 0; i < s->notes.n; i++)
		str_addf(out, _("Note: %s\n"), s->notes.at[i].text);
}

void
status_level_add(struct str *out, enum status_verdict level, const char *text)
{
	static const char *const verdicts[] = {
		"OK", N_("WARNING"), N_("CRITICAL"), N_("UNKNOWN"),
	};

	str_addf(out, _("%s: %s"), _(verdicts[level]), text);
}

void
status_verdict_add(struct str *out, const struct status *s)
{
	str_addf(out, "%s%s%s", s->headline, *s->outlook ? " " : "", s->outlook);
}

static void
troubles_print(struct str *out, const struct status *s)
{
	status_level_add(out, s->verdict, "");
	status_verdict_add(out, s);
	line_end(out);
	for (size_t i = 1; i < s->shown.n; i++) {
		CLEAN_STR line = STR_INIT(CELL_MAX);

		status_line_add(&line, s, i);
		if (line.len)
			status_level_add(out, s->shown.at[i]->level, line.s);
		line_end(out);
	}
}

/* With l NULL, the heading. last fills the column that a LUN's figures leave. */
static void
load_row(struct table *t, enum load_owner owner, const char *name, const struct load *l,
	 const char *last)
{
	const char *cells[COLUMNS] = { name, "", "", "", last };
	struct str texts[COLUMNS];
	size_t n = 1;

	for (enum figure f = 0; f < LOAD_FIGURES && n < COLUMNS; f++) {
		if (!figure_applies(f, owner))
			continue;
		texts[n] = STR_INIT(CELL_MAX);
		if (l)
			figure_text_add(&texts[n], f, load_figure(l, f), false);
		cells[n] = l ? str_text(&texts[n]) : _(figure_types[f].heading);
		n++;
	}
	table_row(t, cells);
	while (--n)
		str_done(&texts[n]);
}

void
status_load_add(struct str *out, const struct status *s)
{
	struct table nodes = { 0 }, vms = { 0 }, luns = { 0 };
	const struct status_node *n;
	const struct status_lun *l;
	const struct status_vm *v;

	troubles_print(out, s);
	if (!s->viewer)
		return;
	load_row(&nodes, LOAD_NODE, _("NODE"), NULL, "");
	vec_each(n, &s->nodes)
		load_row(&nodes, LOAD_NODE, n->node->name, &n->load, "");
	table_print(out, &nodes);
	load_row(&vms, LOAD_VM, "VM", NULL, "");
	vec_each(v, &s->vms)
		load_row(&vms, LOAD_VM, v->name, &v->load, "");
	table_print(out, &vms);
	load_row(&luns, LOAD_LUN, "LUN", NULL, _("BUSIEST"));
	vec_each(l, &s->luns) {
		v = status_busiest(s, l->name);
		load_row(&luns, LOAD_LUN, l->name, &l->load, v ? v->name : "");
	}
	table_print(out, &luns);
}

void
status_text_add(struct str *out, const struct status *s)
{
	const struct status_lun *l;

	troubles_print(out, s);
	if (!s->viewer)
		return;
	status_summary_add(out, s);
	line_end(out);
	nodes_print(out, s);
	if (s->vms.n)
		vms_print(out, s);
	if (s->luns.n || *s->fenced_node)
		str_addc(out, '\n');
	vec_each(l, &s->luns) {
		status_lun_add(out, l);
		status_free_add(out, s, l);
		line_end(out);
	}
	for (size_t i = 0; i < s->vms.n; i++) {
		status_backup_add(out, s, &s->vms.at[i]);
		line_end(out);
		status_replaced_add(out, &s->vms.at[i]);
		line_end(out);
		status_snapshot_add(out, s, &s->vms.at[i]);
		line_end(out);
	}
	status_repository_add(out, s);
	line_end(out);
	status_fenced_add(out, s);
	line_end(out);
	status_notes_add(out, s);
}
