/* The columns of the cockpit's tables: which ones fit, and how a cell is painted. All tables share
 * the widths of their first five columns, so that their bars and numbers line up. */
#include "screens/cockpit/screenpriv.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "tui/gauge.h"
#include "wizard/pings.h"

enum {
	CELL_MAX = 4096,
	NOTE_LEAST = 16,  /* columns that a note keeps; the hint line has all of a VM's note */
	NOTE_WANTED = 24, /* columns of a note for which the less important columns give way */
	RATES_FROM = 96,  /* the width within the frame of 100 columns */
	WIDE_FROM = 140,
	PERCENT_COLUMNS = 4,
	PINGS = 4, PINGS_MOST = 12,
	MIB = 20, GIB = 30, TIB = 40, /* as shifts */
};

/* A LUN has its latency where the others have their CPU. */
static const enum cockpit_column order[COCKPIT_COLUMNS] = {
	COLUMN_NAME, COLUMN_STATE, COLUMN_PLACE, COLUMN_CPU, COLUMN_LATENCY, COLUMN_SIZE,
	COLUMN_DISK, COLUMN_NETWORK, COLUMN_USED, COLUMN_BUSIEST, COLUMN_ADDRESS, COLUMN_UPTIME,
	COLUMN_LUN, COLUMN_BACKUP, COLUMN_PING, COLUMN_NOTE,
};

static bool
is_shared(enum cockpit_column column)
{
	return column <= COLUMN_CPU || column == COLUMN_LATENCY || column == COLUMN_SIZE;
}

static bool
is_number(enum cockpit_column column)
{
	return column == COLUMN_USED || column == COLUMN_DISK || column == COLUMN_NETWORK ||
	       column == COLUMN_LATENCY || column == COLUMN_UPTIME || column == COLUMN_BACKUP;
}

/* ---- memory and space ---- */

/* Bytes; -1 = unknown. */
static int64_t
size_used(const struct cockpit_row *r)
{
	return r->kind == COCKPIT_VM ? load_figure(&r->load, FIGURE_MEMORY) : (int64_t)r->used;
}

static uint64_t
size_total(const struct cockpit_row *r)
{
	return r->kind == COCKPIT_VM ? r->used : r->total;
}

/* In the table's unit. A small amount is not rounded down to nothing. */
static void
amount_add(struct str *out, const struct table *t, int64_t bytes, bool tenths)
{
	int64_t thousandths = (bytes >> (t->unit - 10)) * 1000 / 1024;

	if (bytes < 0) {
		str_addc(out, '-');
	} else if (tenths) {
		str_add(out, bytes && thousandths < 50 ? "<" : "");
		tenths_add(out, bytes && thousandths < 50 ? 100 : thousandths);
	} else if (bytes && thousandths < 500) {
		str_add(out, "<1");
	} else {
		str_addf(out, "%lld", (long long)(thousandths + 500) / 1000);
	}
}

/* Chooses the unit and the decimals that suit the table's largest size. */
static void
unit_choose(struct table *t)
{
	const struct cockpit_row *r;
	uint64_t most = 0;
	bool fractions = false;

	vec_each(r, &t->s->c->rows)
		if (r->kind == t->kind && size_total(r) > most)
			most = size_total(r);
	t->unit = most >> GIB >= 10000 ? TIB : most >> GIB || !most ? GIB : MIB;
	vec_each(r, &t->s->c->rows)
		fractions |= r->kind == t->kind && size_total(r) % (1ULL << t->unit);
	t->used_tenths = t->unit != MIB && most >> t->unit < 100;
	t->total_tenths = t->used_tenths && fractions;
}

static void
title_add(struct str *out, const struct table *t, enum cockpit_column column)
{
	str_add(out, cockpit_column_title(t->kind, column));
	if (column == COLUMN_SIZE)
		str_addf(out, " %s", t->unit == TIB ? _("TiB") : t->unit == GIB ? _("GiB")
										 : _("MiB"));
}

/* ---- widths ---- */

/* The longest wording that fits. */
static void
failover_add(struct str *out, const struct cockpit_row *r, int w)
{
	str_addf(out, P_("%zu VM would fail over", "%zu VMs would fail over", r->guests),
		 r->guests);
	if (text_width(str_text(out)) <= w)
		return;
	str_clear(out);
	str_addf(out, P_("%zu VM fails over", "%zu VMs fail over", r->guests), r->guests);
}

enum role
cockpit_text_add(struct str *out, const struct cockpitscreen *s, const struct cockpit_row *r,
		 enum cockpit_column column)
{
	size_t w = (size_t)s->tables[r->kind].width[column];

	if (column == COLUMN_PING) {
		for (size_t i = r->nsamples > w ? r->nsamples - w : 0; i < r->nsamples; i++)
			str_add(out, pings_bar(r->samples[i]));
		return r->nsamples && r->samples[r->nsamples - 1] == PING_LOST ? ROLE_FAIL
									       : ROLE_OK;
	}
	/* Names that do not fit are counted. */
	if (column == COLUMN_NOTE && r->guests && cockpit_row_age(s->c, r) < 0 &&
	    text_width(r->note) > (int)w) {
		failover_add(out, r, (int)w);
		return ROLE_TEXT;
	}
	if (column == COLUMN_NOTE && r->kind == COCKPIT_NODE && r->known && !r->used &&
	    r->note_role == ROLE_TEXT && cockpit_row_age(s->c, r) < 0 &&
	    text_width(r->note) > (int)w) {
		str_add(out, _("no VM"));
		return ROLE_TEXT;
	}
	return cockpit_cell_add(out, s->c, r, column);
}

/* Without a bar, and 0 for a column without any text. */
static int
column_measure(const struct table *t, enum cockpit_column column)
{
	CLEAN_STR text = STR_INIT(CELL_MAX), title = STR_INIT(CELL_MAX);
	const struct cockpit_row *r;
	int width = 0;

	title_add(&title, t, column);
	vec_each(r, &t->s->c->rows) {
		if (r->kind != t->kind)
			continue;
		str_clear(&text);
		cockpit_cell_add(&text, t->s->c, r, column);
		if (column == COLUMN_SIZE && size_total(r))
			width = text_width(str_text(&title));
		else if (text.len || (column == COLUMN_PING && r->vm && *r->vm->address))
			width = larger(larger(width, text_width(str_text(&text))),
				       text_width(str_text(&title)));
	}
	return width;
}

/* Returns the width of "14.5 / 126". */
static int
amounts_measure(struct cockpitscreen *s)
{
	CLEAN_STR used = STR_INIT(CELL_MAX), total = STR_INIT(CELL_MAX);
	const struct cockpit_row *r;

	s->used_width = s->total_width = 0;
	vec_each(r, &s->c->rows) {
		const struct table *t = &s->tables[r->kind];

		if (!size_total(r))
			continue;
		str_clear(&used);
		str_clear(&total);
		amount_add(&used, t, (int64_t)size_total(r), t->used_tenths);
		amount_add(&total, t, (int64_t)size_total(r), t->total_tenths);
		s->used_width = larger(s->used_width, text_width(str_text(&used)));
		str_clear(&used);
		amount_add(&used, t, size_used(r), t->used_tenths);
		s->used_width = larger(s->used_width, text_width(str_text(&used)));
		s->total_width = larger(s->total_width, text_width(str_text(&total)));
	}
	return s->used_width ? s->used_width + 1 + s->total_width : 0;
}

static int
widest(const struct cockpitscreen *s, enum cockpit_column column)
{
	int width = 0;

	for (enum cockpit_kind kind = COCKPIT_NODE; kind < COCKPIT_KINDS; kind++)
		width = larger(width, s->tables[kind].width[column]);
	return width;
}

/* What the other columns leave for the note. */
static int
note_room(const struct table *t, int w)
{
	for (enum cockpit_column i = 0; i < COLUMN_NOTE; i++)
		w -= t->width[i] ? t->width[i] + (is_shared(i) ? t->s->gap : t->gap) : 0;
	return w;
}

static bool
has_room(const struct table *t, int w, int note)
{
	note = smaller(t->width[COLUMN_NOTE], note);
	return note_room(t, w) >= (note ? note : -t->gap);
}

/* Leaves out columns until the table fits. Returns false if it loses what is more use than the
 * bars: the addresses, the pings, or the least of its notes. */
static bool
tail_fit(struct table *t, int w)
{
	static const enum cockpit_column dropped[] = {
		COLUMN_LUN, COLUMN_BACKUP, COLUMN_UPTIME, COLUMN_NETWORK, COLUMN_DISK, COLUMN_USED,
		COLUMN_BUSIEST, COLUMN_PING, COLUMN_ADDRESS,
	};
	enum cockpit_column sorted = cockpit_order_column(t->s->c->order);
	bool replaced = t->width[COLUMN_NOTE] || (!is_shared(sorted) && t->width[sorted]);
	bool whole = true;

	t->gap = has_room(t, w, NOTE_WANTED) ? 2 : 1;
	for (size_t i = 0; i < sizeof dropped / sizeof *dropped; i++) {
		enum cockpit_column c = dropped[i];
		bool is_main = c == COLUMN_PING || c == COLUMN_ADDRESS;
		bool too_narrow = (c == COLUMN_DISK || c == COLUMN_NETWORK) &&
				  t->kind != COCKPIT_LUN && w < RATES_FROM;
		int note = is_main || t->kind == COCKPIT_VM ? NOTE_LEAST : NOTE_WANTED;

		if (c == sorted || !t->width[c] || (has_room(t, w, note) && !too_narrow))
			continue;
		t->width[c] = 0;
		whole &= !is_main || replaced;
	}
	t->gap = 2;
	t->gap = has_room(t, w, NOTE_WANTED) ? 2 : 1;
	whole &= has_room(t, w, NOTE_LEAST);
	if (t->width[COLUMN_NOTE])
		t->width[COLUMN_NOTE] = larger(note_room(t, w), 0);
	else if (t->width[COLUMN_PING])
		t->width[COLUMN_PING] =
			larger(smaller(PINGS + note_room(t, w) + t->gap, PINGS_MOST), 1);
	return whole;
}

/* With s->gap and s->gauge as they are. `natural` has the widths without bars. */
static bool
tables_fit(struct cockpitscreen *s, int natural[][COCKPIT_COLUMNS], int amounts, int w)
{
	int bar = s->gauge ? s->gauge + 1 : 0, shared[COCKPIT_COLUMNS];
	bool whole = true;

	for (enum cockpit_kind kind = COCKPIT_NODE; kind < COCKPIT_KINDS; kind++)
		memcpy(s->tables[kind].width, natural[kind], sizeof natural[kind]);
	shared[COLUMN_NAME] = smaller(widest(s, COLUMN_NAME), w / 5);
	shared[COLUMN_STATE] = widest(s, COLUMN_STATE);
	shared[COLUMN_PLACE] = smaller(widest(s, COLUMN_PLACE), w / 7);
	shared[COLUMN_CPU] = shared[COLUMN_LATENCY] = larger(
		widest(s, COLUMN_CPU) ? bar + PERCENT_COLUMNS : 0, widest(s, COLUMN_LATENCY));
	shared[COLUMN_SIZE] = amounts ? larger(bar + amounts, widest(s, COLUMN_SIZE)) : 0;
	for (enum cockpit_kind kind = COCKPIT_NODE; kind < COCKPIT_KINDS; kind++) {
		struct table *t = &s->tables[kind];

		for (enum cockpit_column i = 0; i < COCKPIT_COLUMNS; i++)
			if (is_shared(i))
				t->width[i] = shared[i];
		t->width[kind == COCKPIT_LUN ? COLUMN_CPU : COLUMN_LATENCY] = 0;
		if (t->width[COLUMN_PING])
			t->width[COLUMN_PING] = PINGS;
		t->gap = 2;
		whole &= tail_fit(t, w);
	}
	return whole;
}

void
cockpit_columns_fit(struct cockpitscreen *s, int w)
{
	static const struct {
		int from, gap, gauge;
	} layouts[] = { /* the first that fits */
		{ WIDE_FROM, 2, 10 }, { 0, 2, 6 }, { 0, 1, 6 }, { 0, 1, 4 }, { 0, 1, 0 },
	};
	int natural[COCKPIT_KINDS][COCKPIT_COLUMNS];

	for (enum cockpit_kind kind = COCKPIT_NODE; kind < COCKPIT_KINDS; kind++) {
		unit_choose(&s->tables[kind]);
		for (enum cockpit_column i = 0; i < COCKPIT_COLUMNS; i++)
			natural[kind][i] = column_measure(&s->tables[kind], i);
	}
	int amounts = amounts_measure(s);

	for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
		s->gap = layouts[i].gap;
		s->gauge = layouts[i].gauge;
		if (w >= layouts[i].from && tables_fit(s, natural, amounts, w))
			return;
	}
}

/* ---- painting ---- */

/* True if the status reports a problem with this figure. */
static bool
has_alarm(const struct cockpit *c, const struct cockpit_row *r, enum cockpit_column column)
{
	const struct status_trouble *t;

	if (!c->status)
		return false;
	vec_each(t, &c->status->troubles) {
		bool of_node = r->kind == COCKPIT_NODE && !strcmp(t->node, r->name);
		bool of_lun = r->kind == COCKPIT_LUN && !strcmp(t->object, r->name);

		if ((column == COLUMN_SIZE && of_node && t->kind == TROUBLE_OVERCOMMIT) ||
		    (column == COLUMN_USED && of_node && t->kind == TROUBLE_SWAPPING) ||
		    (column == COLUMN_SIZE && of_lun && t->kind == TROUBLE_SPACE && !*t->node) ||
		    (column == COLUMN_LATENCY && of_lun && t->kind == TROUBLE_SLOW_LUN))
			return true;
	}
	return false;
}

/* A cell that is being painted. `over` replaces every role, unless it is ROLE_TEXT. */
struct cell {
	struct area a;
	const struct table *t;
	const struct cockpit_row *r;
	enum role over;
	bool alarm;
};

static void
bar_paint(const struct cell *c, int64_t used, uint64_t total)
{
	int n = c->t->s->gauge;
	enum role role = c->over ? c->over : gauge_role((uint64_t)used, total, c->alarm);

	if (used < 0 || !total)
		return;
	uint64_t part = (uint64_t)used < total ? (uint64_t)used : total;
	int full = (int)((part * (uint64_t)n + total / 2) / total);

	for (int x = 0; x < n; x++)
		paint_text(&c->a, 0, x, x < full || c->over ? role : ROLE_DIM,
			   glyph(x < full ? GLYPH_GAUGE_ON : GLYPH_GAUGE_OFF));
}

static void
size_paint(const struct cell *c)
{
	const struct cockpitscreen *s = c->t->s;
	CLEAN_STR used = STR_INIT(CELL_MAX), total = STR_INIT(CELL_MAX);
	int slash = c->a.w - s->total_width - 1;

	if (!size_total(c->r))
		return;
	bar_paint(c, size_used(c->r), size_total(c->r));
	str_add(&used, c->alarm ? "!" : "");
	amount_add(&used, c->t, size_used(c->r), c->t->used_tenths);
	str_addc(&total, '/');
	amount_add(&total, c->t, (int64_t)size_total(c->r), c->t->total_tenths);
	paint_right(&c->a, 0, 0, slash, c->over ? c->over : c->alarm ? ROLE_FAIL : ROLE_TEXT,
		    used.s);
	paint_text(&c->a, 0, slash, c->over ? c->over : ROLE_DIM, total.s);
}

static void
cell_paint(const struct cell *c, enum cockpit_column column)
{
	CLEAN_STR text = STR_INIT(CELL_MAX);
	enum role role = cockpit_text_add(&text, c->t->s, c->r, column);

	role = c->over ? c->over : c->alarm ? ROLE_FAIL : role;
	if (column == COLUMN_CPU)
		bar_paint(c, load_figure(&c->r->load, FIGURE_CPU), 100);
	if (column == COLUMN_CPU || is_number(column))
		paint_right(&c->a, 0, 0, c->a.w, role, str_text(&text));
	else
		paint_clip(&c->a, 0, 0, c->a.w, role, str_text(&text),
			   column >= COLUMN_BUSIEST ? CLIP_END : CLIP_MIDDLE);
	if (c->alarm)
		paint_text(&c->a, 0, 0, role, "!");
}

static int
column_step(const struct table *t, enum cockpit_column column)
{
	return t->width[column] ? t->width[column] + (is_shared(column) ? t->s->gap : t->gap) : 0;
}

void
cockpit_cells_paint(const struct table *t, const struct area *line, const struct cockpit_row *r,
		    enum role over)
{
	bool stale = cockpit_row_age(t->s->c, r) >= 0;
	int x = t->s->indent;

	for (size_t i = 0; i < COCKPIT_COLUMNS; x += column_step(t, order[i++])) {
		struct cell c = { area_cols(line, x, t->width[order[i]]), t, r, over,
				  has_alarm(t->s->c, r, order[i]) };

		if (stale && !over && order[i] == COLUMN_SIZE)
			c.over = ROLE_DIM;
		if (c.a.w && order[i] == COLUMN_SIZE)
			size_paint(&c);
		else if (c.a.w)
			cell_paint(&c, order[i]);
	}
}

void
cockpit_heading_paint(const struct table *t, const struct area *line)
{
	const struct area wider = { line->y, line->x - 1, line->h, line->w + 2 };
	int x = t->s->indent;

	for (size_t i = 0; i < COCKPIT_COLUMNS; x += column_step(t, order[i++])) {
		CLEAN_STR title = STR_INIT(CELL_MAX), fitted = STR_INIT(CELL_MAX);
		int w = smaller(t->width[order[i]], line->w - x);

		title_add(&title, t, order[i]);
		if (w <= 0 || !title.len)
			continue;
		paint_shorten(&fitted, title.s, w, CLIP_END);
		paint_textf(&wider, 0, x + (is_number(order[i]) ? w - text_width(fitted.s) : 0),
			    ROLE_TITLE, " %s ", fitted.s);
	}
}
