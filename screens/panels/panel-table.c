/* A panel's table of facts, with a column for each machine. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/panel-facts.h"

enum { GAP = 2, CELL_LEAST = 9, CELL_MOST = 18, LABEL_LEAST = 12, MERGED_LEAST = 27 };

static int
larger(int a, int b)
{
	return a > b ? a : b;
}

static const char *
machine_name(const struct view *v, size_t column)
{
	return v->columns.at[column].node ? v->columns.at[column].node->name : _("admin host");
}

/* The admin host has no column: what it finds is about the whole cluster. */
static bool
is_of_admin_host(const struct view *v, const struct fact_row *row)
{
	for (size_t c = 0; c < v->columns.n; c++)
		if (!v->columns.at[c].node && row->cells[c].text)
			return true;
	return false;
}

static bool
column_is_used(const struct view *v, const struct facts *f, size_t column)
{
	const struct fact_row *row;

	vec_each(row, &f->rows)
		if (!is_of_admin_host(v, row) &&
		    (row->cells[column].word != VIEW_NONE || row->cells[column].text))
			return true;
	return false;
}

static void
heading_paint(const struct area *a, int x, int w, const char *text)
{
	if (x)
		paint_text(a, 0, x - 1, ROLE_TEXT, " ");
	x += paint_clip(a, 0, x, w, ROLE_TITLE, text, CLIP_MIDDLE);
	paint_text(a, 0, x, ROLE_TEXT, " ");
}

static const struct fact_cell *
gravest_of(const struct view *v, const struct fact_row *row)
{
	const struct fact_cell *gravest = NULL;

	for (size_t c = 0; c < v->columns.n; c++)
		if (row->cells[c].text && (!gravest || row->cells[c].word > gravest->word))
			gravest = &row->cells[c];
	return gravest;
}

/* "10.10.20.101, .102, .103": in the order of the machines, without the start that repeats. */
static void
addresses_add(const struct view *v, const struct fact_row *row, struct str *out)
{
	const char *before = "";

	for (size_t c = 0; c < v->columns.n; c++) {
		const char *text = row->cells[c].text;

		if (!text)
			continue;
		const char *end = strrchr(text, strchr(text, '.') ? '.' : ':');
		bool repeats = end && !strncmp(text, before, (size_t)(end - text) + 1);

		str_addf(out, "%s%s", out->len ? ", " : "", repeats ? end : text);
		before = text;
	}
}

/* A row that its columns would cut, and that loses nothing as one text. */
static bool
reads_better_merged(const struct view *v, const struct fact_row *row, int w)
{
	const struct fact_cell *gravest = gravest_of(v, row);
	bool cut = false, alike = true;

	for (size_t c = 0; c < v->columns.n; c++) {
		if (!row->cells[c].text)
			continue;
		cut |= text_width(row->cells[c].text) > w;
		alike &= !strcmp(row->cells[c].text, gravest->text);
	}
	return cut && (alike || row->addresses);
}

/* With too many machines for a column each: the gravest state, and where it is. */
static void
merged_paint(const struct view *v, const struct fact_row *row, const struct area *a)
{
	const struct fact_cell *gravest = gravest_of(v, row);
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES), names = STR_INIT(PANEL_TEXT_BYTES);
	size_t all = 0, same = 0;

	for (size_t c = 0; gravest && c < v->columns.n; c++) {
		all += row->cells[c].text != NULL;
		if (row->cells[c].text && !strcmp(row->cells[c].text, gravest->text))
			str_addf(&names, "%s%s", same++ ? ", " : "", machine_name(v, c));
	}
	if (!gravest)
		return;
	if (row->addresses && same < all)
		addresses_add(v, row, &text);
	else if (all == 1 && is_of_admin_host(v, row))
		str_add(&text, gravest->text);
	else if (same == all && all > 2)
		str_addf(&text, _("%s on all %zu machines"), gravest->text, all);
	else
		str_addf(&text, _("%s on %s"), gravest->text, str_text(&names));
	paint_clip(a, 0, 0, a->w, view_word_role(gravest->word), str_text(&text), CLIP_END);
}

/* Without room for their names, the steps are counted. */
static void
unfinished_paint(const struct facts *f, const struct area *a, int y)
{
	if (y + paint_wrap_rows(a->w, f->unfinished) <= a->h)
		paint_wrap(a, y, ROLE_DIM, f->unfinished);
	else
		paint_textf(a, y, 0, ROLE_DIM,
			    P_("%zu more step is not done yet.", "%zu more steps are not done yet.",
			       f->unfinished_count), f->unfinished_count);
}

int
page_facts_rows(const struct facts *f, int w)
{
	int below = f->unfinished ? paint_wrap_rows(w, f->unfinished) : 0;

	return f->rows.n || below ? 1 + (int)f->rows.n + below : 0;
}

/* The columns follow from the labels and the machines, so that a run moves nothing. */
void
page_facts_paint(const struct view *v, const struct facts *f, const struct area *a)
{
	int used = 0, label = LABEL_LEAST;
	size_t shown = (int)f->rows.n < a->h ? f->rows.n : (size_t)larger(a->h - 2, 0);

	for (size_t c = 0; c < v->columns.n; c++)
		used += column_is_used(v, f, c);
	for (size_t i = 0; i < f->rows.n; i++)
		label = larger(label, text_width(f->rows.at[i].label));
	label = (label > a->w / 2 ? a->w / 2 : label) + GAP;
	int cell = (a->w + 1 - label) / larger(used, 1);
	bool merged = cell <= CELL_LEAST;

	if (merged && label > a->w - MERGED_LEAST)
		label = larger(a->w - MERGED_LEAST, LABEL_LEAST + GAP);
	cell = cell > CELL_MOST ? CELL_MOST : cell;
	page_section_paint(a, _("Now"));
	for (size_t c = 0, n = 0; c < v->columns.n && !merged; c++) {
		int x = label + cell * (int)n;

		if (!column_is_used(v, f, c))
			continue;
		n++;
		heading_paint(a, x, cell - 1, machine_name(v, c));
		for (size_t i = 0; i < shown; i++)
			if (f->rows.at[i].cells[c].text && !is_of_admin_host(v, &f->rows.at[i]) &&
			    !reads_better_merged(v, &f->rows.at[i], cell - 1))
				paint_clip(a, (int)i + 1, x, cell - 1,
					   view_word_role(f->rows.at[i].cells[c].word),
					   f->rows.at[i].cells[c].text, CLIP_END);
	}
	for (size_t i = 0; i < shown; i++) {
		struct area line = area_rows(a, (int)i + 1, 1), rest = area_cols(&line, label, -1);

		paint_clip(&line, 0, 0, label - 1, ROLE_DIM, f->rows.at[i].label, CLIP_END);
		if (merged || is_of_admin_host(v, &f->rows.at[i]) ||
		    reads_better_merged(v, &f->rows.at[i], cell - 1))
			merged_paint(v, &f->rows.at[i], &rest);
	}
	if (shown < f->rows.n)
		paint_textf(a, (int)shown + 1, 0, ROLE_DIM,
			    P_("%zu more", "%zu more", f->rows.n - shown), f->rows.n - shown);
	else if (f->unfinished)
		unfinished_paint(f, a, (int)shown + 1);
}
