/* The cells of the cockpit's tables, and the order of its VMs. */
#include "wizard/cockpit.h"

#include <string.h>
#include "base/nls.h"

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

const char *
cockpit_column_title(enum cockpit_kind kind, enum cockpit_column column)
{
	static const char *const titles[][COCKPIT_COLUMNS] = {
		[COCKPIT_NODE] = { N_("NODE"), N_("STATE"), N_("LINKS"), N_("LOAD"), N_("MEMORY"),
				   [COLUMN_UPTIME] = N_("UPTIME"),
				   [COLUMN_NOTE] = N_("IF IT FAILED NOW") },
		[COCKPIT_VM] = { N_("VM"), N_("STATE"), N_("NODE"), N_("CPU"), N_("MEMORY"),
				 N_("ADDRESS"), N_("UPTIME"), N_("LUN"), N_("BACKUP"), N_("PING"),
				 N_("NOTE") },
		[COCKPIT_LUN] = { N_("LUN"), N_("STATE"), N_("NODES"),
				  [COLUMN_SIZE] = N_("SPACE") },
	};

	return titles[kind][column] ? _(titles[kind][column]) : "";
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

	if (column == COLUMN_CPU && r->percent >= 0) {
		str_addf(out, "%3lld%%", (long long)r->percent);
		return r->percent >= BUSY_PERCENT ? ROLE_WARN : ROLE_TEXT;
	}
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
	[ORDER_CPU] = N_("by processor use"),   [ORDER_MEMORY] = N_("by memory"),
	[ORDER_UPTIME] = N_("by uptime"),
};

/* The largest comes first. */
static int64_t
weight(const struct cockpit_row *r, enum cockpit_order order)
{
	switch (order) {
	case ORDER_FILE: return -(int64_t)r->id;
	case ORDER_TROUBLE: return r->trouble;
	case ORDER_CPU: return r->percent;
	case ORDER_MEMORY: return (int64_t)r->used;
	case ORDER_UPTIME: return r->uptime_s;
	default: return 0;
	}
}

static bool
comes_before(const struct cockpit_row *a, const struct cockpit_row *b, enum cockpit_order order)
{
	if (a->kind != COCKPIT_VM || b->kind != COCKPIT_VM)
		return false;
	if (weight(a, order) != weight(b, order))
		return weight(a, order) > weight(b, order);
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

		for (; at && comes_before(&r, &c->rows.at[at - 1], order); at--)
			c->rows.at[at] = c->rows.at[at - 1];
		c->rows.at[at] = r;
	}
}
