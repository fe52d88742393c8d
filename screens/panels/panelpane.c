/* The panels as a box below the matrix of tasks. */
#include "screens/panels/panelpane.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"

enum { GAP = 2, MARGIN = 2 /* frame and a blank */, LABEL_MAX = 28, WANTED_LEAST = 16 };
enum { FOUND_LEAST = 13 };

struct columns {
	int label, wanted, found;
};

enum role
view_word_role(enum view_word word)
{
	static const enum role roles[VIEW__WORDS] = {
		[VIEW_NONE] = ROLE_DIM,	    [VIEW_OK] = ROLE_OK,	[VIEW_UNASKED] = ROLE_DIM,
		[VIEW_TODO] = ROLE_TEXT,    [VIEW_STOPPED] = ROLE_DIM,  [VIEW_RUNNING] = ROLE_BUSY,
		[VIEW_ASKING] = ROLE_WARN,  [VIEW_UNKNOWN] = ROLE_WARN, [VIEW_FAILED] = ROLE_FAIL,
		[VIEW_DECLINED] = ROLE_WARN,
	};

	return roles[word];
}

static int
widen(int w, const char *text, int most)
{
	int needed = text_width(text) < most ? text_width(text) : most;

	return needed > w ? needed : w;
}

static struct columns
columns_of(const struct panel *p, int box_w)
{
	struct columns c = { .wanted = WANTED_LEAST, .found = FOUND_LEAST };
	const struct panel_row *r;
	int w = box_w - 2 * MARGIN - 2 * GAP;

	vec_each(r, &p->rows)
		if (r->wanted)
			c.label = widen(c.label, r->label, w / 3 < LABEL_MAX ? w / 3 : LABEL_MAX);
	vec_each(r, &p->rows)
		if (r->wanted && strcmp(r->found, r->wanted) != 0)
			c.found = widen(c.found, r->found, (w - c.label) * 2 / 5);
	vec_each(r, &p->rows)
		if (r->wanted)
			c.wanted = widen(c.wanted, r->wanted, w - c.label - c.found);
	c.found = w - c.label - c.wanted;
	return c;
}

/* A long value that is found as wanted is not wrapped a second time. */
static const char *
found_text(const struct panel_row *r, const struct columns *c)
{
	return !strcmp(r->found, r->wanted) && text_width(r->found) > c->found ? _("as desired")
									       : r->found;
}

static int
row_height(const struct panel_row *r, const struct columns *c)
{
	if (!r->wanted)
		return 1;
	int label = paint_wrap_rows(c->label, r->label);
	int wanted = paint_wrap_rows(c->wanted, r->wanted);
	int found = paint_wrap_rows(c->found, found_text(r, c));
	int most = label > wanted ? label : wanted;

	return found > most ? found : most;
}

int
panel_pane_rows(const struct panel *p, int w)
{
	struct columns c = columns_of(p, w);
	const struct panel_row *r;
	int rows = 2;

	vec_each(r, &p->rows)
		rows += row_height(r, &c);
	return rows;
}

static void
row_paint(const struct panel_row *r, const struct columns *c, const struct area *a)
{
	struct area label = area_cols(a, 0, c->label);
	struct area wanted = area_cols(a, c->label + GAP, c->wanted);
	struct area found = area_cols(a, c->label + c->wanted + 2 * GAP, c->found);

	if (!r->wanted) {
		paint_clip(a, 0, 0, a->w, ROLE_TITLE, r->label, CLIP_END);
		return;
	}
	paint_wrap(&label, 0, ROLE_DIM, r->label);
	paint_wrap(&wanted, 0, ROLE_TEXT, r->wanted);
	paint_wrap(&found, 0, view_word_role(r->word), found_text(r, c));
}

size_t
panel_pane_paint(const struct panel *p, size_t first, const struct area *a, const char *more)
{
	struct columns c = columns_of(p, a->w);
	struct area box = paint_box(a, ROLE_BORDER, NULL), in = area_cols(&box, 1, box.w - 2);
	int wanted_x = MARGIN + c.label + GAP, y = 0;
	size_t i = first;

	paint_textf(a, 0, wanted_x - 1, ROLE_TITLE, " %s ", _("Desired state"));
	paint_textf(a, 0, wanted_x + c.wanted + GAP - 1, ROLE_TITLE, " %s ", _("Actual state"));
	for (; i < p->rows.n && y < in.h; i++) {
		struct area row = area_rows(&in, y, -1);
		int end = y + row_height(&p->rows.at[i], &c);

		if (end > in.h && y)
			break;
		row_paint(&p->rows.at[i], &c, &row);
		y = end;
	}
	if (i == p->rows.n)
		return i;
	/* at the right end of the frame, or at its left end where the heading leaves no room */
	int x = a->w - text_width(more) - 3;
	bool fits = x > wanted_x + c.wanted + GAP + text_width(_("Actual state"));

	paint_textf(a, 0, fits ? x : 1, ROLE_KEY, " %s ", more);
	return i;
}

size_t
panel_pane_last_top(const struct panel *p, const struct area *a)
{
	struct columns c = columns_of(p, a->w);
	size_t first = p->rows.n;
	int rows = 2;

	while (first && (rows += row_height(&p->rows.at[first - 1], &c)) <= a->h)
		first--;
	return first && first == p->rows.n ? first - 1 : first;
}
