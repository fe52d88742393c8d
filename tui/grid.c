/* The matrix: how wide its columns are, which of them are seen, and where the focus goes. */
#include "tui/grid.h"

#include <string.h>

#include "base/text.h"
#include "tui/glyph.h"

enum {
	CELL_BYTES = 256,
	GAP = 2,
	COLUMN_MIN = 5,  /* of a machine */
	COLUMN_MAX = 16,
	FIRST_MIN = 14,  /* of what is done */
	FIRST_CLEAR = 22, /* … where its beginning and its end tell it from others */
	SIDE = 2,        /* where the signs stand that more columns lie that way */
	MEASURED_ROWS = 200,
	APART_ROWS = 16, /* compared with each other */
	NARROW_MAX = 9,  /* of a machine where room is short */
	WORD_MIN = 7,    /* words change while it is looked at: "to do", "changed" */
	OWN_WIDTHS = 32, /* so many machines may have widths of their own */
};

void
grid_init(struct grid *g, const struct grid_ops *ops, void *ctx)
{
	*g = (struct grid){ .ops = ops, .ctx = ctx, .column = GRID_ALL };
}

static bool
is_heading(const struct grid *g, size_t row)
{
	return g->ops->is_heading && g->ops->is_heading(g->ctx, row);
}

/* The nearest row that is none of the headings, first in the direction of step. */
static size_t
nearest_row(const struct grid *g, long at, int step)
{
	long n = (long)g->ops->rows(g->ctx);

	at = at >= n ? n - 1 : at < 0 ? 0 : at;
	for (int turn = 0; turn < 2; turn++, step = -step)
		for (long i = at; i >= 0 && i < n; i += step)
			if (!is_heading(g, (size_t)i))
				return (size_t)i;
	return 0;
}

void
grid_set_focus(struct grid *g, size_t row, long column)
{
	long n = (long)g->ops->columns(g->ctx);

	g->row = nearest_row(g, (long)row, 1);
	g->column = column < 0 || !n ? GRID_ALL : column >= n ? n - 1 : column;
}

/* ---- keys ---------------------------------------------------------------------------- */

static void
move_rows(struct grid *g, long by)
{
	g->row = nearest_row(g, (long)g->row + by, by < 0 ? -1 : 1);
}

static bool
focus_node(struct grid *g, int n)
{
	if (n > 0 && (size_t)n > g->ops->columns(g->ctx))
		return false;
	grid_set_focus(g, g->row, n - 1);
	return true;
}

bool
grid_key(struct grid *g, const struct key *k)
{
	long page = g->page > 1 ? g->page - 1 : 1, all = (long)g->ops->rows(g->ctx);

	grid_set_focus(g, g->row, g->column);
	switch (k->action) {
	case ACTION_UP:
		move_rows(g, -1);
		return true;
	case ACTION_DOWN:
		move_rows(g, 1);
		return true;
	case ACTION_PAGE_UP:
		move_rows(g, -page);
		return true;
	case ACTION_PAGE_DOWN:
		move_rows(g, page);
		return true;
	case ACTION_HOME:
		move_rows(g, -all);
		return true;
	case ACTION_END:
		move_rows(g, all);
		return true;
	case ACTION_LEFT:
		grid_set_focus(g, g->row, g->column - 1);
		return true;
	case ACTION_RIGHT:
		grid_set_focus(g, g->row, g->column + 1);
		return true;
	case ACTION_NODE:
		return focus_node(g, k->n);
	case ACTION_NODE_ALL:
		return focus_node(g, 0);
	default:
		return false;
	}
}

/* ---- measures ------------------------------------------------------------------------ */

struct layout {
	int first;  /* columns of the screen of the fixed part */
	int column; /* of one machine, without the gap */
	size_t seen; /* machines */
	bool own;    /* each machine has its own width: */
	int widths[OWN_WIDTHS];
};

static void
clean(struct str *out, const struct str *raw)
{
	str_clear(out);
	text_clean(out, str_text(raw), raw->len, false);
}

static void
row_text(const struct grid *g, size_t row, struct str *out, enum role *role)
{
	CLEAN_STR raw = STR_INIT(CELL_BYTES);

	*role = ROLE_TEXT;
	g->ops->row_text(g->ctx, row, &raw, role);
	clean(out, &raw);
}

static void
cell_text(const struct grid *g, size_t row, size_t column, struct str *out, enum role *role)
{
	CLEAN_STR raw = STR_INIT(CELL_BYTES);

	*role = ROLE_TEXT;
	g->ops->cell(g->ctx, row, column, &raw, role);
	clean(out, &raw);
}

static void
column_text(const struct grid *g, size_t column, struct str *out)
{
	CLEAN_STR raw = STR_INIT(CELL_BYTES);

	g->ops->column_text(g->ctx, column, &raw);
	clean(out, &raw);
}

static int
larger(int a, const struct str *text)
{
	int w = text_width(str_text(text));

	return w > a ? w : a;
}

/* Whether two rows that differ read alike in w columns. */
static bool
rows_alike(const struct grid *g, size_t a, size_t b, int w)
{
	CLEAN_STR one = STR_INIT(CELL_BYTES), other = STR_INIT(CELL_BYTES);
	CLEAN_STR cut = STR_INIT(CELL_BYTES), other_cut = STR_INIT(CELL_BYTES);
	enum role role;

	row_text(g, a, &one, &role);
	row_text(g, b, &other, &role);
	paint_shorten(&cut, str_text(&one), w, CLIP_TITLE);
	paint_shorten(&other_cut, str_text(&other), w, CLIP_TITLE);
	return !strcmp(str_text(&cut), str_text(&other_cut)) &&
	       strcmp(str_text(&one), str_text(&other)) != 0;
}

/* Columns in which the rows from the top of the page on can be told apart. */
static int
apart_width(const struct grid *g)
{
	size_t rows = g->ops->rows(g->ctx), from = rows > APART_ROWS ? g->top : 0;
	int w = FIRST_MIN;

	for (size_t a = from; a < rows && a < from + APART_ROWS; a++)
		for (size_t b = from; b < a; b++)
			while (w < CELL_BYTES && rows_alike(g, a, b, w))
				w++;
	return w;
}

static void
measure(const struct grid *g, struct layout *l)
{
	size_t rows = g->ops->rows(g->ctx), columns = g->ops->columns(g->ctx);
	size_t from = rows > MEASURED_ROWS ? g->top : 0;
	CLEAN_STR text = STR_INIT(CELL_BYTES);
	enum role role;

	l->first = g->corner ? text_width(g->corner) : 0;
	l->first = l->first > FIRST_MIN ? l->first : FIRST_MIN;
	l->column = COLUMN_MIN;
	for (size_t c = 0; c < columns; c++) {
		column_text(g, c, &text);
		l->column = larger(l->column, &text);
		if (c < OWN_WIDTHS)
			l->widths[c] = larger(1, &text);
	}
	for (size_t r = from; r < rows && r < from + MEASURED_ROWS; r++) {
		if (is_heading(g, r))
			continue;
		row_text(g, r, &text, &role);
		l->first = larger(l->first, &text);
		for (size_t c = 0; c < columns; c++) {
			cell_text(g, r, c, &text, &role);
			l->column = larger(l->column, &text);
			if (c < OWN_WIDTHS)
				l->widths[c] = larger(l->widths[c], &text);
		}
	}
	l->column = l->column > COLUMN_MAX ? COLUMN_MAX : l->column;
}

/* How many machines fit beside a first part of that width. */
static size_t
room_for(int w, int first, int column)
{
	int left = w - first;

	return left > 0 ? (size_t)(left / (column + GAP)) : 0;
}

/* Columns of all machines, none wider than `most` or narrower than `least`. */
static int
machines_width(const struct layout *l, size_t columns, int most, int least)
{
	int w = 0;

	for (size_t c = 0; c < columns; c++)
		w += (l->widths[c] > most ? most : l->widths[c] < least ? least : l->widths[c]) + GAP;
	return w;
}

/* All machines with widths of their own: first with room for words to change and three eighths for the
 * names of what is done, then with ever less. */
static bool
all_fit(struct layout *l, size_t columns, int w, int apart)
{
	static const struct {
		int most, least, eighths;
	} limits[] = { { COLUMN_MAX, WORD_MIN, 3 }, { NARROW_MAX, COLUMN_MIN, 3 }, { NARROW_MAX, COLUMN_MIN, 0 } };

	for (size_t i = 0; i < sizeof limits / sizeof *limits && columns <= OWN_WIDTHS; i++) {
		int first = w * limits[i].eighths / 8 > FIRST_MIN ? w * limits[i].eighths / 8 : FIRST_MIN;
		int left = w - machines_width(l, columns, limits[i].most, limits[i].least);

		if (left < (l->first < first ? l->first : first) || (limits[i].eighths && left < apart))
			continue;
		for (size_t c = 0; c < columns; c++)
			l->widths[c] = l->widths[c] > limits[i].most    ? limits[i].most
				       : l->widths[c] < limits[i].least ? limits[i].least
								      : l->widths[c];
		l->first = l->first < left ? l->first : left;
		l->seen = columns;
		return l->own = true;
	}
	return false;
}

/* The names of what is done give way down to half of the width, so that more machines are seen, and
 * further where that shows all; one machine is seen at any rate. */
static void
arrange(const struct grid *g, struct layout *l, int w)
{
	size_t columns = g->ops->columns(g->ctx), seen;
	int narrow = w / 2 > FIRST_MIN ? w / 2 : FIRST_MIN;

	measure(g, l);
	narrow = l->first < narrow ? l->first : narrow;
	seen = room_for(w, l->first, l->column);
	if (seen >= columns) {
		l->seen = columns;
		return;
	}
	if (all_fit(l, columns, w, apart_width(g)))
		return;
	seen = room_for(w - SIDE, narrow, l->column);
	l->seen = seen < 1 ? 1 : seen > columns ? columns : seen;
	l->first = w - SIDE - (int)l->seen * (l->column + GAP);
	if (l->seen == 1 && l->first < w / 3) {
		l->first = w / 3;
		l->column = w - SIDE - l->first - GAP;
	}
	l->column = l->column < 1 ? 1 : l->column;
}

int
grid_least(const struct grid *g, int *ret_clear)
{
	size_t columns = g->ops->columns(g->ctx);
	struct layout l = { 0 };

	measure(g, &l);
	int apart = apart_width(g), clear = l.first < FIRST_CLEAR ? l.first : FIRST_CLEAR;
	int machines = machines_width(&l, columns < OWN_WIDTHS ? columns : OWN_WIDTHS, NARROW_MAX,
				      COLUMN_MIN);

	*ret_clear = machines + (clear > apart ? clear : apart);
	return machines + apart;
}

static void
scroll(struct grid *g, const struct layout *l, int h)
{
	size_t rows = g->ops->rows(g->ctx), columns = g->ops->columns(g->ctx);
	size_t page = h > 0 ? (size_t)h : 1, from = g->row;

	g->page = h;
	if (page > 1 && from && is_heading(g, from - 1))
		from--;
	if (g->top > from)
		g->top = from;
	if (g->row >= g->top + page)
		g->top = g->row - page + 1;
	if (g->top + page > rows)
		g->top = rows > page ? rows - page : 0;
	if (g->column >= 0 && g->left > (size_t)g->column)
		g->left = (size_t)g->column;
	if (g->column >= 0 && (size_t)g->column >= g->left + l->seen)
		g->left = (size_t)g->column - l->seen + 1;
	if (g->left + l->seen > columns)
		g->left = columns > l->seen ? columns - l->seen : 0;
}

/* ---- painting ------------------------------------------------------------------------ */

static int
column_width(const struct layout *l, size_t column)
{
	if (!l->own)
		return l->column;
	return l->widths[column];
}

static int
column_x(const struct grid *g, const struct layout *l, size_t column)
{
	int x = l->first + GAP;

	for (size_t c = g->left; c < column; c++)
		x += column_width(l, c) + GAP;
	return x;
}

static void
paint_head(const struct grid *g, const struct layout *l, const struct area *a)
{
	CLEAN_STR text = STR_INIT(CELL_BYTES);
	size_t columns = g->ops->columns(g->ctx);
	enum role role;

	if (g->corner)
		paint_clip(a, 0, 0, l->first, ROLE_TITLE, g->corner, CLIP_END);
	if (g->left)
		paint_text(a, 0, l->first, ROLE_ACCENT, "<");
	for (size_t c = g->left; c < columns && c < g->left + l->seen; c++) {
		role = (long)c == g->column ? ROLE_ACCENT : ROLE_TITLE;
		column_text(g, c, &text);
		paint_clip(a, 0, column_x(g, l, c), column_width(l, c), role, str_text(&text), CLIP_MIDDLE);
	}
	if (g->left + l->seen < columns)
		paint_text(a, 0, a->w - 1, ROLE_ACCENT, ">");
}

static void
paint_row(const struct grid *g, const struct layout *l, const struct area *a, int y, size_t row,
	  bool focused)
{
	CLEAN_STR text = STR_INIT(CELL_BYTES);
	size_t columns = g->ops->columns(g->ctx);
	enum role role, here = focused ? ROLE_FOCUS : ROLE_SELECTED;
	bool selected = row == g->row, all = selected && g->column == GRID_ALL;
	int x;

	row_text(g, row, &text, &role);
	if (is_heading(g, row)) {
		paint_clip(a, y, 0, a->w, role == ROLE_TEXT ? ROLE_TITLE : role, str_text(&text),
			   CLIP_END);
		return;
	}
	if (all)
		paint_pad(a, y, 0, l->first, here, str_text(&text), CLIP_TITLE);
	else
		paint_clip(a, y, 0, l->first, selected ? ROLE_ACCENT : role, str_text(&text),
			   CLIP_TITLE);
	for (size_t c = g->left; c < columns && c < g->left + l->seen; c++) {
		x = column_x(g, l, c);
		cell_text(g, row, c, &text, &role);
		if (selected && (long)c == g->column)
			paint_pad(a, y, x, column_width(l, c), here, str_text(&text), CLIP_END);
		else
			paint_clip(a, y, x, column_width(l, c), role, str_text(&text), CLIP_END);
	}
}

static void
hit(void *grid, int y, int x)
{
	struct grid *g = grid;
	struct layout l = { 0 };
	size_t row = g->top + (size_t)y;
	long column = GRID_ALL;

	if (row >= g->ops->rows(g->ctx) || is_heading(g, row))
		return;
	arrange(g, &l, g->width);
	for (size_t c = g->left; c < g->left + l.seen; c++)
		if (x >= column_x(g, &l, c))
			column = (long)c;
	grid_set_focus(g, row, column);
	if (g->ops->clicked)
		g->ops->clicked(g->ctx);
}

void
grid_paint(struct grid *g, const struct area *a, bool focused)
{
	struct area head = area_rows(a, 0, 1), rows = area_rows(a, 1, -1), in;
	size_t n = g->ops->rows(g->ctx);
	struct layout l = { 0 };
	int y;

	grid_set_focus(g, g->row, g->column);
	if (a->h < 2) /* the row that matters, without names above */
		rows = *a;
	in = area_cols(&rows, 0, rows.w - 1);
	head = area_cols(&head, 0, rows.w - 1);
	g->width = in.w;
	arrange(g, &l, in.w);
	paint_target(&rows, hit, g);
	scroll(g, &l, rows.h);
	if (a->h >= 2)
		paint_head(g, &l, &head);
	for (y = 0; y < rows.h && g->top + (size_t)y < n; y++)
		paint_row(g, &l, &in, y, g->top + (size_t)y, focused);
	if ((size_t)rows.h < n)
		paint_scroll(&rows, ROLE_DIM, (int)g->top, rows.h, (int)n);
	if (focused)
		paint_cursor(&in, (int)(g->row - g->top),
			     g->column < 0 ? 0 : column_x(g, &l, (size_t)g->column));
}
