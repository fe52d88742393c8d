/* The cells of the cockpit's tables, and the order of its VMs. */
#include "wizard/cockpit/cockpit.h"

#include <string.h>
#include "base/nls.h"
#include "engine/status/job.h"

enum { MINUTE_S = 60, HOUR_S = 3600, DAY_S = 86400, BUSY_PERCENT = 90 };

enum section
cockpit_section(const struct cockpit_row *r)
{
	static const enum section sections[COCKPIT_KINDS] = {
		SECTION_CLUSTER, SECTION_NODE, SECTION_VM, SECTION_LUN,
	};

	return sections[r->kind];
}

void
cockpit_row_id_add(struct str *out, const struct cockpit_row *r)
{
	section_id_add(out, cockpit_section(r), r->name);
}

/* LOAD_FIGURES if the column shows none for such a row. A VM's memory is beside its size. */
static enum figure
column_figure(enum cockpit_kind kind, enum cockpit_column column)
{
	static const enum load_owner owners[] = { LOAD_OWNERS, LOAD_NODE, LOAD_VM, LOAD_LUN };
	static const enum cockpit_column columns[LOAD_FIGURES] = {
		[FIGURE_CPU] = COLUMN_CPU,           [FIGURE_MEMORY] = COLUMN_USED,
		[FIGURE_DISK] = COLUMN_DISK,         [FIGURE_NETWORK] = COLUMN_NETWORK,
		[FIGURE_REQUESTS] = COCKPIT_COLUMNS, [FIGURE_LATENCY] = COLUMN_LATENCY,
	};

	for (enum figure f = 0; f < LOAD_FIGURES; f++)
		if (columns[f] == column && figure_applies(f, owners[kind]) &&
		    (kind != COCKPIT_VM || f != FIGURE_MEMORY))
			return f;
	return LOAD_FIGURES;
}

const char *
cockpit_column_title(enum cockpit_kind kind, enum cockpit_column column)
{
	static const char *const titles[][COCKPIT_COLUMNS] = {
		[COCKPIT_NODE] = { N_("NODE"), N_("STATE"), N_("LINKS"), [COLUMN_USED] = N_("RAM"),
				   N_("RESERVED"), [COLUMN_UPTIME] = N_("UPTIME"),
				   [COLUMN_NOTE] = N_("IF IT FAILED NOW") },
		[COCKPIT_VM] = { N_("VM"), N_("STATE"), N_("NODE"), [COLUMN_SIZE] = N_("MEMORY"),
				 [COLUMN_ADDRESS] = N_("ADDRESS"), N_("UPTIME"), N_("LUN"),
				 N_("BACKUP"), N_("PING"), N_("NOTE") },
		[COCKPIT_LUN] = { N_("LUN"), N_("STATE"), N_("NODES"), [COLUMN_SIZE] = N_("SPACE"),
				  [COLUMN_BUSIEST] = N_("BUSIEST") },
	};
	enum figure f = column_figure(kind, column);

	if (titles[kind][column])
		return _(titles[kind][column]);
	return f < LOAD_FIGURES ? _(figure_types[f].heading) : "";
}

/* In a fixed width, so that the columns stay in place. A node's memory is a percentage. */
static enum role
load_add(struct str *out, const struct cockpit_row *r, enum figure f)
{
	int64_t value = load_figure(&r->load, f);
	int64_t total = load_measure(&r->load, MEASURE_MEMORY_TOTAL);
	bool is_share = f == FIGURE_CPU || f == FIGURE_MEMORY;
	CLEAN_STR text = STR_INIT(NAME_SIZE);

	if (!r->load.has_measure && r->kind != COCKPIT_LUN)
		return ROLE_TEXT;
	if (f == FIGURE_MEMORY)
		value = value >= 0 && total > 0 ? value * 100 / total : -1;
	figure_text_add(&text, is_share ? FIGURE_CPU : f, value, true);
	str_addf(out, "%*s", (int)strlen(is_share ? "100%" : "999M/s"), text.s);
	return value < 0 ? ROLE_DIM : is_share && value >= BUSY_PERCENT ? ROLE_WARN : ROLE_TEXT;
}

static void
busiest_add(struct str *out, const struct status_vm *v)
{
	str_add(out, v ? v->name : "-");
	if (v && v->job.kind) {
		str_add(out, ", ");
		status_job_add(out, v);
	}
}

static void
uptime_add(struct str *out, int64_t seconds)
{
	if (seconds >= 2 * DAY_S)
		str_addf(out, _("%lld d"), (long long)(seconds / DAY_S));
	else if (seconds >= HOUR_S)
		str_addf(out, "%lld h", (long long)(seconds / HOUR_S));
	else if (seconds >= MINUTE_S)
		str_addf(out, "%lld min", (long long)(seconds / MINUTE_S));
	else if (seconds >= 0)
		str_add(out, "<1 min");
}

/* An address that only the cluster file gives is dimmed until it answers. */
static enum role
address_add(struct str *out, const struct cockpit_row *r, const struct status_vm *v)
{
	str_add(out, *v->address || !v->vm ? v->address : v->vm->address);
	if (*v->address || (r->nsamples && r->samples[r->nsamples - 1] != PING_LOST))
		return ROLE_TEXT;
	return ROLE_DIM;
}

/* These cells are empty in a stale row. */
static enum role
figure_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r,
	   enum cockpit_column column)
{
	const struct status_vm *v = r->guest;

	if (column_figure(r->kind, column) < LOAD_FIGURES)
		return load_add(out, r, column_figure(r->kind, column));
	if (column == COLUMN_BUSIEST && r->kind == COCKPIT_LUN)
		busiest_add(out, status_busiest(c->status, r->name));
	if (column == COLUMN_ADDRESS && v)
		return address_add(out, r, v);
	if (column == COLUMN_UPTIME)
		uptime_add(out, r->uptime_s);
	if (column == COLUMN_LUN && v && v->luns.n)
		str_add(out, v->luns.at[0]);
	if (column == COLUMN_BACKUP && v)
		status_backup_age_add(out, c->status, v);
	return ROLE_TEXT;
}

enum role
cockpit_cell_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r,
		 enum cockpit_column column)
{
	const char *const texts[COCKPIT_COLUMNS] = {
		[COLUMN_NAME] = r->name, [COLUMN_STATE] = r->state, [COLUMN_PLACE] = r->place,
		[COLUMN_SIZE] = r->memory, [COLUMN_NOTE] = r->note,
	};
	bool stale = cockpit_row_age(c, r) >= 0;

	if (!texts[column])
		return stale ? ROLE_DIM : figure_add(out, c, r, column);
	if (column == COLUMN_NOTE && stale) {
		cockpit_age_add(out, c, r);
		str_add(out, *r->note ? _("; ") : "");
	} else if (column == COLUMN_NOTE && r->note_role == ROLE_WARN && *r->note) {
		str_add(out, "! ");
	}
	str_add(out, texts[column]);
	if (column == COLUMN_NOTE)
		return stale ? ROLE_WARN : r->note_role;
	if (stale)
		return ROLE_DIM;
	if (column == COLUMN_SIZE && r->total && r->used > r->total / 100 * BUSY_PERCENT)
		return ROLE_WARN;
	return column == COLUMN_STATE ? r->role : ROLE_TEXT;
}

/* ---- order ---- */

const char *const cockpit_order_words[COCKPIT_ORDERS] = {
	[ORDER_FILE] = N_("order in the file"), [ORDER_TROUBLE] = N_("problems first"),
	[ORDER_NAME] = N_("by name"),           [ORDER_NODE] = N_("by node"),
	[ORDER_CPU] = N_("by processor use"),   [ORDER_MEMORY] = N_("by memory size"),
	[ORDER_UPTIME] = N_("by uptime"),       [ORDER_USED] = N_("by memory use"),
	[ORDER_DISK] = N_("by disk traffic"),   [ORDER_NETWORK] = N_("by network traffic"),
	[ORDER_LATENCY] = N_("by LUN latency"),
};

enum cockpit_column
cockpit_order_column(enum cockpit_order order)
{
	static const enum cockpit_column columns[COCKPIT_ORDERS] = {
		[ORDER_CPU] = COLUMN_CPU,         [ORDER_UPTIME] = COLUMN_UPTIME,
		[ORDER_USED] = COLUMN_USED,       [ORDER_DISK] = COLUMN_DISK,
		[ORDER_NETWORK] = COLUMN_NETWORK, [ORDER_LATENCY] = COLUMN_LATENCY,
	};

	return columns[order];
}

/* Of the LUN, or of the VM's slowest one. */
static int64_t
latency(const struct cockpit *c, const struct cockpit_row *r)
{
	int64_t worst = load_figure(&r->load, FIGURE_LATENCY);
	const struct status_lun *l;

	if (r->guest)
		vec_each(l, &c->status->luns)
			if (load_figure(&l->load, FIGURE_LATENCY) > worst &&
			    status_needs_lun(r->guest, l->name))
				worst = load_figure(&l->load, FIGURE_LATENCY);
	return worst;
}

/* The largest comes first. */
static int64_t
weight(const struct cockpit *c, const struct cockpit_row *r, enum cockpit_order order)
{
	switch (order) {
	case ORDER_FILE: return -(int64_t)r->id;
	case ORDER_TROUBLE: return r->trouble;
	case ORDER_CPU: return load_figure(&r->load, FIGURE_CPU);
	case ORDER_USED: return load_figure(&r->load, FIGURE_MEMORY);
	case ORDER_DISK: return load_figure(&r->load, FIGURE_DISK);
	case ORDER_NETWORK: return load_figure(&r->load, FIGURE_NETWORK);
	case ORDER_LATENCY: return latency(c, r);
	case ORDER_MEMORY: return (int64_t)r->used;
	case ORDER_UPTIME: return r->uptime_s;
	default: return 0;
	}
}

static bool
comes_before(const struct cockpit *c, const struct cockpit_row *a, const struct cockpit_row *b)
{
	enum cockpit_order order = c->order;

	if (a->kind != b->kind || a->kind == COCKPIT_NODE)
		return false;
	if (a->kind == COCKPIT_LUN && order != ORDER_DISK && order != ORDER_LATENCY)
		order = ORDER_FILE;
	if (weight(c, a, order) != weight(c, b, order))
		return weight(c, a, order) > weight(c, b, order);
	if (order == ORDER_NODE && strcmp(a->place, b->place) != 0)
		return strverscmp(a->place, b->place) < 0;
	return strverscmp(a->name, b->name) < 0;
}

void
cockpit_sort(struct cockpit *c, enum cockpit_order order)
{
	c->order = order;
	for (size_t i = 1; i < c->rows.n; i++) {
		const struct cockpit_row r = c->rows.at[i];
		size_t at = i;

		for (; at && comes_before(c, &r, &c->rows.at[at - 1]); at--)
			c->rows.at[at] = c->rows.at[at - 1];
		c->rows.at[at] = r;
	}
}
