/* The cockpit's tables. They share one list, which has the focus, the filter and the marks. Each
 * has its own columns, and scrolls below its heading. */
#include "screens/cockpit/screenpriv.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "tui/glyph.h"
#include "wizard/pings.h"

enum {
	CELL_MAX = 4096,
	MARK_COLUMNS = 2,
	NOTE_LEAST = 24,    /* columns, for which gauges and extra columns give way */
	VM_NOTE_LEAST = 15, /* the hint line has the note of the focused VM */
	GAUGE = 6, GAUGE_WIDE = 12,
	BARS = 4, BARS_WIDE = 12,
	WIDE_FROM = 110,
	SPACED_FROM = 20, /* rows, from which blank lines part the tables */
};

/* ---- cells ---- */

static void
gauge_add(struct str *out, uint64_t used, uint64_t total, uint64_t n)
{
	for (uint64_t i = 0; total && i < n; i++) {
		bool full = 2 * used * n >= (2 * i + 1) * total;

		str_addf(out, "%s%s", glyph(full ? GLYPH_GAUGE_ON : GLYPH_GAUGE_OFF), i + 1 < n ? "" : " ");
	}
}

static enum role
pings_add(struct str *out, const struct cockpit_row *r, size_t most)
{
	for (size_t i = r->nsamples > most ? r->nsamples - most : 0; i < r->nsamples; i++)
		str_add(out, pings_bar(r->samples[i]));
	return r->nsamples && r->samples[r->nsamples - 1] == PING_LOST ? ROLE_FAIL : ROLE_TEXT;
}

static enum role
cell_add(struct str *out, const struct cockpitscreen *s, const struct cockpit_row *r,
	 enum cockpit_column column)
{
	const struct table *t = &s->tables[r->kind];
	int64_t percent = load_figure(&r->load, FIGURE_CPU);

	if (column == COLUMN_PING)
		return pings_add(out, r, (size_t)t->width[column]);
	if (column == COLUMN_SIZE)
		gauge_add(out, r->used, r->total, (uint64_t)t->gauge);
	if (column == COLUMN_CPU && r->kind == COCKPIT_VM && r->load.has_measure)
		gauge_add(out, percent > 0 ? (uint64_t)percent : 0, 100, (uint64_t)t->gauge);
	/* Names that do not fit are counted. */
	if (column == COLUMN_NOTE && r->guests && cockpit_row_age(s->c, r) < 0 &&
	    text_width(r->note) > t->width[column]) {
		str_addf(out, P_("%zu VM would fail over", "%zu VMs would fail over", r->guests),
			 r->guests);
		return ROLE_TEXT;
	}
	return cockpit_cell_add(out, s->c, r, column);
}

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
	if (column != COLUMN_LUN && (s->scripted || column != COLUMN_NOTE || r->kind == COCKPIT_VM))
		*role = cell_add(out, s, r, (enum cockpit_column)column);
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

/* ---- columns ---- */

static int
larger(int a, int b)
{
	return a > b ? a : b;
}

static int
smaller(int a, int b)
{
	return a < b ? a : b;
}

/* 0 for a column without any text. The first three have the same width in all tables. */
static int
column_measure(const struct cockpitscreen *s, enum cockpit_kind kind, enum cockpit_column column)
{
	CLEAN_STR text = STR_INIT(CELL_MAX);
	const struct cockpit_row *r;
	int width = 0;

	vec_each(r, &s->c->rows) {
		if (r->kind != kind && column > COLUMN_PLACE)
			continue;
		str_clear(&text);
		cockpit_cell_add(&text, s->c, r, column);
		if (text.len || (column == COLUMN_PING && r->vm && *r->vm->address))
			width = larger(larger(width, text_width(str_text(&text))),
				       text_width(cockpit_column_title(r->kind, column)));
	}
	return width;
}

/* What the other columns leave for the note. */
static int
note_room(const struct table *t, int w)
{
	for (int i = 0; i < COLUMN_NOTE; i++)
		w -= t->width[i] ? t->width[i] + (i < COLUMN_CPU ? t->lead_gap : t->gap) : 0;
	return w;
}

static void
columns_fit(struct table *t, int w)
{
	static const enum cockpit_column dropped[] = {
		COLUMN_LUN, COLUMN_BACKUP, COLUMN_UPTIME, COLUMN_NETWORK, COLUMN_DISK, COLUMN_USED,
		COLUMN_BUSIEST, COLUMN_PING, COLUMN_ADDRESS, COLUMN_LATENCY, COLUMN_CPU,
	};
	enum cockpit_column sorted = cockpit_order_column(t->s->c->order);
	int note = smaller(t->width[COLUMN_NOTE], NOTE_LEAST);
	enum cockpit_column gauged = t->kind == COCKPIT_VM ? COLUMN_CPU : COLUMN_SIZE;
	int gauge = w >= WIDE_FROM ? GAUGE_WIDE : GAUGE;

	for (size_t i = 0; i < sizeof dropped / sizeof *dropped && note_room(t, w) < note; i++) {
		if (dropped[i] == (t->kind == COCKPIT_VM ? COLUMN_UPTIME : COLUMN_ADDRESS))
			note = smaller(note, VM_NOTE_LEAST);
		if (dropped[i] == COLUMN_NETWORK && note_room(t, w) < note)
			t->gap = 1;
		if (note_room(t, w) < note && dropped[i] != sorted)
			t->width[dropped[i]] = 0;
	}
	t->gauge = 0;
	if (t->kind != COCKPIT_CLUSTER && t->width[gauged] &&
	    (t->kind != COCKPIT_VM || w >= WIDE_FROM) &&
	    note_room(t, w) - gauge > smaller(t->width[COLUMN_NOTE], NOTE_LEAST)) {
		t->gauge = gauge;
		t->width[gauged] += gauge + 1;
	}
	if (t->width[COLUMN_NOTE])
		t->width[COLUMN_NOTE] = larger(note_room(t, w), 0);
}

static void
table_measure(struct table *t, int w, int lead_gap)
{
	for (enum cockpit_column i = 0; i < COCKPIT_COLUMNS; i++)
		t->width[i] = column_measure(t->s, t->kind, i);
	t->width[COLUMN_NAME] = smaller(t->width[COLUMN_NAME], w / 5);
	t->width[COLUMN_PLACE] = smaller(t->width[COLUMN_PLACE], w / 7);
	if (t->width[COLUMN_PING])
		t->width[COLUMN_PING] = w >= WIDE_FROM ? BARS_WIDE : BARS;
	t->lead_gap = lead_gap;
	t->gap = 2;
	columns_fit(t, w);
}

/* ---- rows ---- */

static bool
is_filtered(const struct cockpitscreen *s)
{
	return list_editing(&s->list) || *editor_text(&s->list.filter);
}

static int
heading_rows(const struct table *t)
{
	return t->kind != COCKPIT_CLUSTER && t->count;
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
	struct table *vms = &s->tables[COCKPIT_VM];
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
		rows += t->count + heading_rows(t);
	}
	/* If the VMs need narrow gaps, the shared columns get them in all tables. */
	w -= 1 + s->indent;
	table_measure(vms, w, 2);
	for (int kind = 0, gap = vms->gap; kind < COCKPIT_KINDS; kind++)
		table_measure(&s->tables[kind], w, gap);
	return rows + is_filtered(s) + lacks_vms(s);
}

/* Takes rows from the table that most exceeds its share. */
static void
heights_reduce(struct cockpitscreen *s, int excess)
{
	enum { NODES_KEPT = 4 };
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

/* r NULL: the heading. */
static void
line_paint(const struct table *t, const struct area *a, int y, const struct cockpit_row *r,
	   enum role over)
{
	int x = t->s->indent;

	for (enum cockpit_column i = 0; i < COCKPIT_COLUMNS; i++) {
		CLEAN_STR text = STR_INIT(CELL_MAX);
		enum role role = ROLE_ACCENT;

		if (!t->width[i])
			continue;
		if (r)
			role = cell_add(&text, t->s, r, i);
		else
			str_add(&text, cockpit_column_title(t->kind, i));
		paint_clip(a, y, x, t->width[i], over ? over : role, str_text(&text),
			   i == COLUMN_NOTE ? CLIP_END : CLIP_MIDDLE);
		x += t->width[i] + (i < COLUMN_CPU ? t->lead_gap : t->gap);
	}
}

static void
row_paint(const struct table *t, const struct area *a, int y)
{
	const struct list *l = &t->s->list;
	size_t at = t->first + (size_t)(t->top + y), row = l->shown.at[at];
	enum role over = at != l->focus ? ROLE_TEXT : list_editing(l) ? ROLE_SELECTED : ROLE_FOCUS;

	if (over)
		paint_pad(a, y, 0, a->w - 1, over, "", CLIP_CUT);
	if (over == ROLE_FOCUS)
		paint_cursor(a, y, t->s->indent);
	if (list_is_marked(l, row))
		paint_text(a, y, 0, over ? over : ROLE_ACCENT, glyph(GLYPH_MARK));
	line_paint(t, a, y, &t->s->c->rows.at[row], over);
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
	struct area rows = area_rows(a, heading_rows(t), t->height);
	int focus = (int)t->s->list.focus - (int)t->first;

	if (focus >= 0 && focus < t->count)
		t->top = larger(smaller(t->top, focus), focus - t->height + 1);
	else if (t->kind == COCKPIT_VM)
		t->top = focus < 0 ? 0 : t->count;
	else
		t->top = larger(first_of_interest(t) - t->height + 1, 0);
	t->top = smaller(t->top, t->count - t->height);
	if (heading_rows(t))
		line_paint(t, a, 0, NULL, ROLE_TEXT);
	for (int y = 0; y < t->height; y++)
		row_paint(t, &rows, y);
	paint_target(&rows, row_hit, t);
	if (t->height < t->count)
		paint_scroll(&rows, ROLE_DIM, t->top, t->height, t->count);
}

void
cockpit_tables_paint(struct cockpitscreen *s, const struct area *a, int wanted)
{
	struct area last = area_rows(a, a->h - 1, 1);
	int y = 0, space = a->h >= SPACED_FROM && a->h - wanted >= COCKPIT_KINDS - 1;

	heights_reduce(s, wanted - a->h);
	s->list.page = s->tables[COCKPIT_VM].height;
	for (struct table *t = s->tables; t < s->tables + COCKPIT_KINDS; t++) {
		struct area rest = area_rows(a, y, -1);

		if (t->kind == COCKPIT_VM && lacks_vms(s)) {
			paint_text(&rest, 0, 0, ROLE_ACCENT,
				   s->c->host.edits ? _("No VM yet. Press + to create one.")
						    : _("No VM yet."));
			y += 1 + space;
		} else if (t->count) {
			table_paint(t, &rest);
			y += heading_rows(t) + t->height + space;
		}
	}
	if (!s->list.shown.n)
		paint_textf(a, 0, 0, ROLE_DIM, _("No match for '%s'."),
			    editor_text(&s->list.filter));
	if (is_filtered(s))
		list_paint_filter(&s->list, &last, true);
}
