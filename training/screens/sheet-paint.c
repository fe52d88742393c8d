/* The rows of an exercise below its strip, the cursor among them, and the buttons. */
#include "training/screens/screenpriv.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/screens/strip.h"

enum { INLINE_LINES = 5, ROWS_LEAST = 7, GAP = 2 };

/* ---- rows ---- */

struct filler {
	struct worksheet *s;
	const struct sheet_line *line;
	const char *first; /* before the first row; blanks before the others */
	bool item;
};

static void
row_put(void *ctx, const char *text)
{
	struct filler *f = ctx;
	vec_push(&f->s->rows, ((struct row){ f->line->kind, f->line->index,
					     xasprintf("%s%s", f->first, text), f->item }));
	f->item = false;
	f->first = "     ";
}

static bool
opens(enum sheet_kind kind)
{
	return kind == SHEET_LOOK || kind == SHEET_TOOL;
}

/* Wrapping would destroy the columns of a table. */
static bool
fits_inline(const char *output, int width)
{
	CLEANUP(freep) char *copy = xstrdup(output);
	size_t lines = 0;
	for (char *rest = copy; rest && *rest; lines++)
		if (text_width(strsep(&rest, "\n")) > width)
			return false;
	return lines <= INLINE_LINES;
}

/* Short output stays below its command once it was read, so that outputs can be compared. */
static void
output_rows(struct filler *f, int width)
{
	const struct tutor *t = &f->s->t->tutor;
	CLEAN_STR command = STR_INIT(1024), output = STR_INIT(64 * 1024);
	sheet_look(t->stage, exercise_look(t->ex, f->line->index), false, &command, &output);
	if (!fits_inline(str_text(&output), width - 8))
		return;
	for (char *rest = output.s; rest && *rest;) {
		f->first = "       ";
		row_put(f, strsep(&rest, "\n"));
	}
}

static void
line_rows(struct worksheet *s, const struct sheet_line *l, int width)
{
	struct filler f = { s, l, "", opens(l->kind) || l->kind == SHEET_ASK };
	CLEAN_STR text = STR_INIT(8192);
	if ((l->kind == SHEET_HEAD || l->kind == SHEET_GOALS) && s->rows.n)
		row_put(&f, "");
	f.first = opens(l->kind)	   ? "  >  "
		  : l->kind == SHEET_ASK   ? "  ?  "
		  : l->kind == SHEET_TYPED ? "  "
		  : l->kind == SHEET_NEXT  ? "  "
					   : "";
	str_add(&text, l->text);
	if (l->kind == SHEET_LOOK && *l->value)
		str_addf(&text, "  · %s", l->value);
	if (!*f.first) {
		row_put(&f, l->text);
		return;
	}
	text_wrap(str_text(&text), width - 6, row_put, &f);
	if (l->kind == SHEET_LOOK && *l->value)
		output_rows(&f, width);
	if (l->kind != SHEET_ASK)
		return;
	CLEANUP(freep) char *answer =
		xasprintf("[ %s ]", *l->value ? l->value : _("Enter: answer"));
	text_wrap(answer, width - 6, row_put, &f);
}

void
worksheet_rows_drop(struct worksheet *s)
{
	struct row *r;
	vec_each(r, &s->rows)
		free(r->text);
	s->rows.n = 0;
}

static void
rows_fill(struct worksheet *s, int width)
{
	const struct sheet_line *l;
	worksheet_rows_drop(s);
	sheet_fill(&s->sheet, &s->t->tutor, width, false);
	vec_each(l, &s->sheet.lines)
		if (l->kind != SHEET_REPLAY && l->kind != SHEET_REMAINS &&
		    (l->kind != SHEET_TASK || s->task_below) && (s->rows.n || *l->text))
			line_rows(s, l, width);
	s->width = width;
}

/* ---- the cursor ---- */

bool
worksheet_is_over(const struct worksheet *s)
{
	CLEAN_STR remains = STR_INIT(512);

	tutor_remains(&s->t->tutor, &remains);
	return !remains.len;
}

/* The first row of an item from this row on, in either direction; -1 = none. */
static int
item_from(const struct worksheet *s, int row, int by)
{
	for (; row >= 0 && row < (int)s->rows.n; row += by)
		if (s->rows.at[row].item)
			return row;
	return -1;
}

static int
item_row(const struct worksheet *s)
{
	for (int row = 0; (row = item_from(s, row, 1)) >= 0; row++)
		if (s->rows.at[row].kind == s->item_kind && s->rows.at[row].index == s->item_index)
			return row;
	return -1;
}

/* The row after its text, its output or its verdict. */
static int
item_end(const struct worksheet *s, int row)
{
	while (++row < (int)s->rows.n && !s->rows.at[row].item && *s->rows.at[row].text)
		continue;
	return row;
}

static void
item_focus(struct worksheet *s, int row)
{
	s->focus = row < 0 ? FOCUS_NEXT : FOCUS_ITEM;
	s->follows = row >= 0;
	if (row < 0)
		return;
	s->item_kind = s->rows.at[row].kind;
	s->item_index = s->rows.at[row].index;
}

static void
rows_show(struct worksheet *s, int first, int end)
{
	if (s->top < end - s->height)
		s->top = end - s->height;
	if (s->top > first)
		s->top = first;
}

void
worksheet_advance(struct worksheet *s, size_t ask)
{
	const struct tutor *t = &s->t->tutor;

	s->focus = FOCUS_NEXT;
	for (size_t i = 0; i < t->ex->asks.n && !worksheet_is_over(s); i++) {
		s->item_index = (ask + i) % t->ex->asks.n;
		s->item_kind = SHEET_ASK;
		s->focus = FOCUS_ITEM;
		if (tutor_awaits(t, s->item_index))
			break;
	}
	s->follows = s->focus == FOCUS_ITEM;
}

/* Text between two items is scrolled through, so that no row is skipped unread. */
static void
cursor_step(struct worksheet *s, int by)
{
	int end = (int)s->rows.n, from = s->focus == FOCUS_ITEM ? item_row(s) : end;
	int to = item_from(s, from + by, by), page = s->height > 1 ? s->height - 1 : 1;
	bool far = by > 0 ? (to < 0 ? end > s->top + s->height : to > s->top + s->height + page)
			  : (to < 0 ? s->top > 0 : to < s->top - page);

	if (far)
		s->top += by * page;
	else if (to >= 0 || (by > 0 && s->focus == FOCUS_ITEM))
		item_focus(s, to);
}

static void
cursor_tab(struct worksheet *s, int by)
{
	int row = s->focus == FOCUS_ITEM ? item_from(s, item_row(s) + by, by) : -1;

	if (row < 0 && s->focus == (by > 0 ? FOCUS_NEXT : FOCUS_BACK))
		row = item_from(s, by > 0 ? 0 : (int)s->rows.n - 1, by);
	if (row >= 0)
		item_focus(s, row);
	else if (s->focus == FOCUS_ITEM || s->focus == (by > 0 ? FOCUS_NEXT : FOCUS_BACK))
		s->focus = by > 0 ? FOCUS_BACK : FOCUS_NEXT;
	else
		s->focus = by > 0 ? s->focus + 1 : s->focus - 1;
}

bool
worksheet_move(struct worksheet *s, enum action action)
{
	switch (action) {
	case ACTION_UP: cursor_step(s, -1); break;
	case ACTION_DOWN: cursor_step(s, 1); break;
	case ACTION_TAB: cursor_tab(s, 1); break;
	case ACTION_BACKTAB: cursor_tab(s, -1); break;
	case ACTION_LEFT: s->focus -= s->focus > FOCUS_BACK; break;
	case ACTION_RIGHT: s->focus += s->focus == FOCUS_BACK || s->focus == FOCUS_HINT; break;
	case ACTION_PAGE_UP: s->top -= s->height - 1; break;
	case ACTION_PAGE_DOWN: s->top += s->height - 1; break;
	case ACTION_HOME:
		item_focus(s, item_from(s, 0, 1));
		s->top = 0;
		break;
	case ACTION_END:
		s->focus = FOCUS_NEXT;
		s->top = (int)s->rows.n;
		break;
	default:
		return false;
	}
	return true;
}

/* What became of the answer, the goals, the last hint, or the solution. */
static void
news_show(struct worksheet *s)
{
	int first = -1, last = -1;

	for (int i = 0; i < (int)s->rows.n; i++) {
		const struct row *r = &s->rows.at[i];

		if (r->kind != s->news || (r->kind == SHEET_ASK && r->index != s->asked))
			continue;
		first = first < 0 ? i : first;
		last = i;
	}
	if (first >= 0 && s->news == SHEET_HINT)
		rows_show(s, last, last + 1);
	else if (first >= 0 && worksheet_is_over(s))
		s->top = first;
	else if (first >= 0)
		rows_show(s, first, item_end(s, first));
	s->news = SHEET_TEXT;
}

static void
view_settle(struct worksheet *s)
{
	if (s->focus == FOCUS_ITEM && item_row(s) < 0)
		item_focus(s, worksheet_is_over(s) ? -1 : item_from(s, 0, 1));
	if (s->news != SHEET_TEXT)
		news_show(s);
	if (s->follows && s->focus == FOCUS_ITEM)
		rows_show(s, item_row(s), item_end(s, item_row(s)));
	s->follows = false;
	if (s->top > (int)s->rows.n - s->height)
		s->top = (int)s->rows.n - s->height;
	if (s->top < 0)
		s->top = 0;
}

/* ---- painting ---- */

static void
row_hit(void *ctx, int y, int x)
{
	struct worksheet *s = ctx;
	int row = item_from(s, s->top + y, -1);

	(void)x;
	if (row >= 0 && s->top + y < item_end(s, row))
		item_focus(s, row);
}

static void
rows_paint(struct worksheet *s, const struct area *a)
{
	static const enum role roles[SHEET_NEXT + 1] = {
		[SHEET_HEAD] = ROLE_TITLE, [SHEET_TODO] = ROLE_WARN, [SHEET_GOOD] = ROLE_OK,
		[SHEET_BAD] = ROLE_FAIL,   [SHEET_HINT] = ROLE_HINT, [SHEET_GOALS] = ROLE_TITLE,
	};
	int focused = s->focus == FOCUS_ITEM ? item_row(s) : -1;

	for (int y = 0; y < a->h && s->top + y < (int)s->rows.n; y++) {
		const struct row *r = &s->rows.at[s->top + y];

		paint_clip(a, y, 0, a->w - 1, s->top + y == focused ? ROLE_FOCUS : roles[r->kind],
			   r->text, CLIP_END);
		if (s->top + y == focused)
			paint_cursor(a, y, 0);
	}
	paint_target(a, row_hit, s);
	if ((int)s->rows.n > a->h)
		paint_scroll(a, ROLE_DIM, s->top, a->h, (int)s->rows.n);
}

static void
buttons_hit(void *ctx, int y, int x)
{
	struct worksheet *s = ctx;

	(void)y;
	for (enum sheet_focus b = FOCUS_BACK; b <= FOCUS_NEXT; b++)
		if (x >= s->buttons[b].x && x < s->buttons[b].x + s->buttons[b].w) {
			s->focus = b;
			app_key(s->t->app, KEYC_ENTER);
			return;
		}
}

static void
button_paint(struct worksheet *s, const struct area *row, int x, enum sheet_focus button,
	     const char *text, bool works)
{
	enum role role = s->focus == button ? ROLE_FOCUS : works ? ROLE_BUTTON : ROLE_DIM;

	s->buttons[button] = (struct area){ .x = x, .w = paint_text(row, 0, x, role, text) };
	if (s->focus == button)
		paint_cursor(row, 0, x + 2);
}

static void
buttons_paint(struct worksheet *s, const struct area *row)
{
	CLEANUP(freep) char *back = xasprintf("[ < %s ]", _("Back"));
	CLEANUP(freep) char *hint = xasprintf("[ %s ]", _("Hint"));
	CLEANUP(freep) char *next = xasprintf("[ %s > ]", _("Next"));

	button_paint(s, row, 0, FOCUS_BACK, back, true);
	button_paint(s, row, text_width(back) + GAP, FOCUS_HINT, hint, !s->t->tutor.paper);
	button_paint(s, row, row->w - 1 - text_width(next), FOCUS_NEXT, next, worksheet_is_over(s));
	paint_target(row, buttons_hit, s);
}

/* The instructions give way to the lesson and to a drill, and scroll with the rows then. */
void
worksheet_paint(struct screen *screen, const struct area *a)
{
	struct worksheet *s = (struct worksheet *)screen;
	struct task_strip strip = { .t = &s->t->tutor, .task = true, .status = true };

	if (!strip.t->ex)
		return;
	strip.task = !worksheet_is_over(s) && !s->replayer.on &&
		     a->h - task_strip_rows(&strip, a->w) - 4 >= ROWS_LEAST;
	int above = task_strip_rows(&strip, a->w) + 1;
	struct area box = paint_box(a, ROLE_BORDER, NULL), in = area_cols(&box, 1, -1);
	struct area body = area_rows(&in, above, in.h - above - 1);
	struct area buttons = area_rows(&in, in.h - 1, 1);

	screen->framed = true;
	task_strip_paint(&strip, a);
	paint_divider(a, above, NULL);
	if (s->width != in.w - 1 || s->task_below == strip.task) {
		s->task_below = !strip.task;
		rows_fill(s, in.w - 1);
	}
	body = area_rows(&body, replayer_paint(&s->replayer, &body), -1);
	s->height = body.h;
	view_settle(s);
	rows_paint(s, &body);
	buttons_paint(s, &buttons);
}
