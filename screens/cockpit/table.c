/* The cockpit's tables. They share one list, which has the focus, the filter and the marks. Each
 * has its own columns, and scrolls below its heading. */
#include "screens/cockpit/screenpriv.h"

#include "base/nls.h"

enum { MARK_COLUMNS = 2 };

/* ---- the list ---- */

static size_t
row_count(void *ctx)
{
	return ((struct cockpitscreen *)ctx)->c->rows.n;
}

static uint64_t
row_id(void *ctx, size_t row)
{
	return ((struct cockpitscreen *)ctx)->c->rows.at[row].id;
}

static bool
row_may_mark(void *ctx, size_t row)
{
	return ((struct cockpitscreen *)ctx)->c->rows.at[row].vm != NULL;
}

/* What the filter searches. A VM's name should not find the note of its node. */
static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct cockpitscreen *s = ctx;
	const struct cockpit_row *r = &s->c->rows.at[row];

	if (column == COLUMN_USED || (column >= COLUMN_DISK && column <= COLUMN_BUSIEST))
		return;
	if (column != COLUMN_LUN && (column != COLUMN_NOTE || r->kind == COCKPIT_VM))
		*role = cockpit_text_add(out, s, r, (enum cockpit_column)column);
}

static void
row_name(void *ctx, size_t row, struct str *out)
{
	cockpit_row_id_add(out, &((struct cockpitscreen *)ctx)->c->rows.at[row]);
}

static void
row_selected(void *ctx)
{
	((struct cockpitscreen *)ctx)->outcome_shown = false;
}

void
cockpit_list_init(struct cockpitscreen *s)
{
	static const struct list_ops ops = {
		.count = row_count, .cell = row_cell, .id = row_id, .may_mark = row_may_mark,
		.name = row_name, .clicked = row_selected,
	};

	list_init(&s->list, &ops, s, NULL, COCKPIT_COLUMNS);
}

struct cockpit_row *
cockpit_focused(struct cockpitscreen *s)
{
	long row = list_focus(&s->list);

	return row == LIST_NONE ? NULL : &s->c->rows.at[row];
}

/* ---- rows ---- */

static bool
is_filtered(const struct cockpitscreen *s)
{
	return list_editing(&s->list) || *editor_text(&s->list.filter);
}

static bool
lacks_vms(const struct cockpitscreen *s)
{
	return !s->tables[COCKPIT_VM].count && !is_filtered(s) && s->c->status &&
	       s->c->status->quorate;
}

int
cockpit_tables_measure(struct cockpitscreen *s, int w)
{
	size_t at = 0;
	int rows = 0;

	s->indent = list_marked(&s->list) ? MARK_COLUMNS : 0;
	list_focus(&s->list);
	for (enum cockpit_kind kind = 0; kind < COCKPIT_KINDS; kind++) {
		struct table *t = &s->tables[kind];

		t->s = s;
		t->kind = kind;
		t->first = at;
		while (at < s->list.shown.n && s->c->rows.at[s->list.shown.at[at]].kind == kind)
			at++;
		t->count = t->height = (int)(at - t->first);
		rows += kind == COCKPIT_CLUSTER ? 0 : t->count + !!t->count;
	}
	cockpit_columns_fit(s, w - s->indent);
	return rows + is_filtered(s) + 2 * lacks_vms(s);
}

/* Takes one row at a time from the table that most exceeds its share. The rows after each table's
 * first are shared in inverse proportion to their cost: 24 VMs to 16 nodes to 3 LUNs. */
static void
heights_reduce(struct cockpitscreen *s, int excess)
{
	enum { NODES_KEPT = 4 }; /* for as long as more VMs than that are shown */
	static const int cost[COCKPIT_KINDS] = {
		[COCKPIT_NODE] = 3, [COCKPIT_VM] = 2, [COCKPIT_LUN] = 16,
	};

	while (excess-- > 0) {
		struct table *most = &s->tables[COCKPIT_VM];

		for (struct table *t = s->tables; t < s->tables + COCKPIT_KINDS; t++)
			if ((t->height - 1) * cost[t->kind] > (most->height - 1) * cost[most->kind])
				most = t;
		if (most->kind == COCKPIT_NODE && most->height <= NODES_KEPT &&
		    s->tables[COCKPIT_VM].height > NODES_KEPT)
			most = &s->tables[COCKPIT_VM];
		most->height -= most->height > 1;
	}
}

/* ---- painting ---- */

static void
row_paint(const struct table *t, const struct area *a, int y)
{
	const struct list *l = &t->s->list;
	size_t at = t->first + (size_t)(t->top + y), row = l->shown.at[at];
	enum role over = at != l->focus ? ROLE_TEXT : list_editing(l) ? ROLE_SELECTED : ROLE_FOCUS;
	struct area whole = area_rows(a, y, 1), line = area_cols(&whole, 1, -2);

	if (over)
		paint_fill(&whole, over);
	if (over == ROLE_FOCUS)
		paint_cursor(&line, 0, t->s->indent);
	if (list_is_marked(l, row))
		paint_text(&line, 0, 0, over ? over : ROLE_ACCENT, glyph(GLYPH_MARK));
	cockpit_cells_paint(t, &line, &t->s->c->rows.at[row], over);
}

static void
row_hit(void *ctx, int y, int x)
{
	struct table *t = ctx;
	size_t at = t->first + (size_t)(t->top + y);

	(void)x;
	if (at < t->s->list.shown.n)
		list_set_focus(&t->s->list, t->s->list.shown.at[at]);
}

/* The node or LUN that stays in view: one with a problem, or else the fullest LUN. */
static int
first_of_interest(const struct table *t)
{
	uint64_t most = 0;
	int found = 0;

	for (int i = 0; i < t->count; i++) {
		const struct cockpit_row *r = &t->s->c->rows.at[t->s->list.shown.at[t->first + i]];

		if (r->role != ROLE_OK)
			return i;
		if (r->kind == COCKPIT_LUN && r->total && r->used * 100 / r->total > most) {
			most = r->used * 100 / r->total;
			found = i;
		}
	}
	return found;
}

static void
table_paint(struct table *t, const struct area *a)
{
	struct area framed = area_rows(a, 1, t->height), rows = area_cols(&framed, 1, -2);
	struct area rule = area_rows(a, 0, 1), heading = area_cols(&rule, 2, -3);
	int focus = (int)t->s->list.focus - (int)t->first;

	if (focus >= 0 && focus < t->count)
		t->top = larger(smaller(t->top, focus), focus - t->height + 1);
	else if (t->kind == COCKPIT_VM)
		t->top = focus < 0 ? 0 : t->count;
	else
		t->top = larger(first_of_interest(t) - t->height + 1, 0);
	t->top = smaller(t->top, t->count - t->height);
	paint_divider(&rule, 0, NULL);
	cockpit_heading_paint(t, &heading);
	for (int y = 0; y < t->height; y++)
		row_paint(t, &rows, y);
	paint_target(&rows, row_hit, t);
	if (t->height < t->count)
		paint_scroll(&framed, ROLE_BORDER, t->top, t->height, t->count);
}

void
cockpit_tables_paint(struct cockpitscreen *s, const struct area *a, int wanted)
{
	struct area in = area_cols(a, 2, -3), last = area_rows(&in, in.h - 1, 1);
	int y = 0;

	heights_reduce(s, wanted - a->h);
	s->list.page = s->tables[COCKPIT_VM].height;
	for (struct table *t = s->tables + COCKPIT_NODE; t < s->tables + COCKPIT_KINDS; t++) {
		struct area rest = area_rows(a, y, -1);

		if (t->kind == COCKPIT_VM && lacks_vms(s)) {
			paint_divider(&rest, 0, NULL);
			paint_text(&in, y + 1, 0, ROLE_TEXT,
				   s->c->host.edits ? _("No VM yet. Press + to create one.")
						    : _("No VM yet."));
			y += 2;
		} else if (t->count) {
			table_paint(t, &rest);
			y += 1 + t->height;
		}
	}
	if (!s->list.shown.n)
		paint_textf(&in, 0, 0, ROLE_DIM, _("No match for '%s'."),
			    editor_text(&s->list.filter));
	if (is_filtered(s))
		list_paint_filter(&s->list, &last, true);
}
