/* How a panel looks: the rail of chapters, and beside it purpose, settings, facts, summary and
 * buttons. The buttons and the summary keep their rows, and the facts take what is left. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/panel-facts.h"
#include "tui/glyph.h"
#include "tui/select.h"
#include "wizard/approval.h"
#include "wizard/wizardcockpit.h"

enum {
	RAIL_FROM = 76,   /* columns of the screen that hold the rail beside a panel */
	DETAILS_FROM = 64, /* columns of a panel in which the titles of steps are not cut */
	RAIL_BESIDES = 9, /* columns of a row of the rail without its title */
	GAP = 2,
	FACT_ROWS_LEAST = 3, /* the heading, a fact and "2 more" */
	FORM_ROWS_LEAST = 3,
};

static int
larger(int a, int b)
{
	return a > b ? a : b;
}

/* ---- the rail ---- */

static size_t
rail_count(void *ctx)
{
	return ((struct chapters *)ctx)->rail_rows.n;
}

static bool
rail_is_blank(void *ctx, size_t row)
{
	return ((struct chapters *)ctx)->rail_rows.at[row] < 0;
}

static void
rail_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct chapters *s = ctx;

	if (rail_is_blank(ctx, row))
		return;
	size_t page = (size_t)s->rail_rows.at[row];

	if (column) {
		str_addf(out, "%2d %s", panel_number(s, page), panel_title(s, page));
		return;
	}
	enum view_word word = panel_word(s, page);

	str_addf(out, "%-2s", chapters_mark(word));
	*role = word == VIEW_TODO ? ROLE_DIM : view_word_role(word);
}

static void
rail_name(void *ctx, size_t row, struct str *out)
{
	const struct chapters *s = ctx;

	str_add(out, page_id(s, (size_t)s->rail_rows.at[row]));
}

static void
rail_focus(struct chapters *s)
{
	for (size_t row = 0; row < s->rail_rows.n; row++)
		if (s->rail_rows.at[row] == (long)s->page)
			list_set_focus(&s->rail, row);
}

static void
rail_clicked(void *ctx)
{
	struct chapters *s = ctx;

	s->following = false;
	if (panel_go(s, (size_t)s->rail_rows.at[list_focus(&s->rail)]))
		s->focus = ON_RAIL;
	rail_focus(s);
}

void
panel_rail_init(struct chapters *s)
{
	static const struct list_ops ops = {
		.count = rail_count, .cell = rail_cell, .name = rail_name,
		.is_heading = rail_is_blank, .clicked = rail_clicked,
	};
	static const struct list_column columns[] = {
		{ .min = 2, .clip = CLIP_END },
		{ .min = 10, .clip = CLIP_END },
	};

	list_init(&s->rail, &ops, s, columns, sizeof columns / sizeof *columns);
}

/* Blank rows part machines, storage, cluster, VMs and the optional panels, if there is room. */
static void
rail_rows_make(struct chapters *s, int h)
{
	enum { GROUP = 3 };
	size_t pages = panel_pages(s);
	bool blanks = (int)(pages + (pages - 1) / GROUP) <= h;

	s->rail_rows.n = 0;
	for (size_t page = 0; page < pages; page++) {
		if (blanks && page && page % GROUP == 0)
			vec_push(&s->rail_rows, -1L);
		vec_push(&s->rail_rows, (long)page);
	}
	rail_focus(s);
}

static int
rail_width(const struct chapters *s)
{
	int widest = 0;

	for (size_t page = 0; page < panel_pages(s); page++)
		widest = larger(widest, text_width(panel_title(s, page)));
	return widest + RAIL_BESIDES + 1;
}

/* A VM that the build has not reached yet is no reason for a warning. */
static bool
shows_verdict(const struct chapters *s)
{
	const struct status *st = wizard_verdict(s->w);
	const struct status_trouble *t;

	if (!st || !status_has(st, TROUBLE_VM_MISSING) ||
	    panel_first_unfinished(s) >= s->w->view->chapters.n)
		return st != NULL;
	vec_each(t, &st->troubles)
		if (t->kind != TROUBLE_VM_MISSING && t->level != STATUS_OK)
			return true;
	return false;
}

/* How much of the cluster is built, in the lowest line of the frame. */
static void
total_paint(const struct chapters *s, const struct area *frame)
{
	enum { BAR = 8 };
	CLEAN_STR text = STR_INIT(64);
	struct task *const *t;
	size_t done = 0, total = 0;

	vec_each(t, &s->w->ws.plan->tasks) {
		done += s->w->known.at[(*t)->index] == TASK_OK;
		total += s->w->known.at[(*t)->index] != TASK_SKIPPED;
	}
	str_addf(&text, "%*s ", BAR, "");
	str_addf(&text, _("%zu of %zu"), done, total);
	paint_label(frame, frame->h - 1, frame->w, ROLE_DIM, str_text(&text));
	paint_gauge(frame, frame->h - 1, 2, BAR, ROLE_OK, (long)done, (long)total);
}

/* After the mark of each chapter that has warnings, on its tasks or on its values. */
static void
stars_paint(struct chapters *s, const struct area *rows)
{
	for (size_t row = s->rail.top; row < s->rail_rows.n; row++) {
		size_t page = (size_t)s->rail_rows.at[row];
		bool here = s->focus == ON_RAIL && row == s->rail.focus;

		if (rail_is_blank(s, row) ||
		    (!panel_warnings(s, page) && !page_warnings_count(s, page)))
			continue;
		paint_text(rows, (int)(row - s->rail.top),
			   text_width(chapters_mark(panel_word(s, page))),
			   here ? ROLE_FOCUS : ROLE_WARN, "*");
	}
}

static void
rail_paint(struct chapters *s, const struct area *frame)
{
	struct area in = paint_box(frame, ROLE_BORDER, _("Chapters")), rows = area_cols(&in, 1, -1);

	list_paint(&s->rail, &rows, s->focus == ON_RAIL);
	stars_paint(s, &rows);
	if (!shows_verdict(s))
		total_paint(s, frame);
}

/* ---- the buttons ---- */

static void
button_hit(struct chapters *s, enum panel_focus button)
{
	if (!panel_form_commit(s, false))
		return;
	s->focus = button;
	app_key(s->w->app, KEYC_ENTER);
}

static void
back_hit(void *ctx, int y, int x)
{
	(void)y;
	(void)x;
	button_hit(ctx, ON_BACK);
}

static void
middle_hit(void *ctx, int y, int x)
{
	(void)y;
	(void)x;
	button_hit(ctx, ON_MIDDLE);
}

static void
next_hit(void *ctx, int y, int x)
{
	(void)y;
	(void)x;
	button_hit(ctx, ON_NEXT);
}

static int
button_paint(struct chapters *s, const struct area *row, int x, enum panel_focus button,
	     const char *text, bool works)
{
	static const paint_hit_fn hits[] = {
		[ON_BACK] = back_hit, [ON_MIDDLE] = middle_hit, [ON_NEXT] = next_hit,
	};
	enum role role = s->focus == button ? ROLE_FOCUS : works ? ROLE_BUTTON : ROLE_DIM;

	if (button == ON_NEXT && !works)
		role = ROLE_DIM;
	struct area place = area_cols(row, x, paint_text(row, 0, x, role, text));

	paint_target(&place, hits[button], s);
	if (s->focus == button)
		paint_cursor(row, 0, x + 2);
	return x + place.w + GAP;
}

static void
buttons_paint(struct chapters *s, const struct area *row)
{
	enum press middle = panel_middle(s), right = panel_right(s);
	CLEANUP(freep) char *back = xasprintf("[ < %s ]", _("Back"));
	CLEANUP(freep) char *second = xasprintf("[ %s ]", panel_press_label(s, middle));
	CLEANUP(freep) char *next = xasprintf("[ %s > ]", panel_press_label(s, right));
	int x = button_paint(s, row, 0, ON_BACK, back, true);

	button_paint(s, row, x, ON_MIDDLE, second, middle != PRESS_NOTHING);
	button_paint(s, row, row->w - text_width(next), ON_NEXT, next,
		     right != PRESS_APPLY || !panel_is_busy(s));
}

/* ---- the panel ---- */

static const char *
purpose(struct chapters *s)
{
	const struct page_type *type = page_type(s, s->page);

	if (type->purpose)
		return type->purpose(s);
	return facts_purpose(chapter_settings_model(&s->settings), chapters_chapter(s)->chapter);
}

/* Rows of the parts above the summary, each with the blank row after it. */
struct heights {
	int purpose, form, facts;
};

/* The purpose gives way before the `least` rows of facts do, and the form scrolls last of all. */
static void
heights_fit(struct heights *h, int room, int least)
{
	if (h->purpose + h->form + least > room + !least)
		h->purpose = 0;
	if (h->form > room)
		h->form = room;
	if (h->facts > room - h->purpose - h->form)
		h->facts = room - h->purpose - h->form;
}

/* A page's own table that is cut gets the blank row above it. If a long failure leaves it no room,
 * the form scrolls, until that has the focus. */
static void
own_table_fit(const struct chapters *s, struct heights *h, int room, int rows)
{
	if (h->facts >= rows || !h->form)
		return;
	if (h->facts) {
		h->form--;
		h->facts++;
	}
	if (h->facts >= FACT_ROWS_LEAST || !panel_is_extra(s) || s->focus == ON_FORM ||
	    room < FORM_ROWS_LEAST + FACT_ROWS_LEAST)
		return;
	h->form = larger(room - rows, FORM_ROWS_LEAST);
	h->facts = room - h->form;
}

/* A large screen has a row for every step. */
static void
facts_choose(struct chapters *s, struct facts *f, int w, int h)
{
	const struct chapter *chapter = chapters_chapter(s)->chapter;

	if (w >= DETAILS_FROM)
		facts_of_all_steps(f, s->w->view, wizard_verdict(s->w), chapter);
	if (w < DETAILS_FROM || page_facts_rows(f, w) >= h) {
		facts_done(f);
		facts_of_chapter(f, s->w->view, wizard_verdict(s->w), chapter);
	}
	if (s->settings.draft)
		facts_outdate(f, s->w->view);
}

static void
body_paint(struct chapters *s, const struct area *a)
{
	struct facts facts = { 0 };
	const struct page_type *type = page_type(s, s->page);

	if (type->paint) {
		type->paint(s, a);
		return;
	}
	int form = type->fields_rows ? type->fields_rows(s, a->w) : form_rows(&s->form, a->w);
	int above = paint_wrap_rows(a->w, purpose(s)) + form + 2;

	int own = type->table_rows ? type->table_rows(s, a->w) : -1;

	if (own < 0)
		facts_choose(s, &facts, a->w, a->h - above);
	if (type->facts)
		type->facts(s, &facts);
	int table = larger((own < 0 ? page_facts_rows(&facts, a->w) : own) - 1, 0);
	struct heights h = {
		*purpose(s) ? paint_wrap_rows(a->w, purpose(s)) + 1 : 0, form ? form + 1 : 0,
		table ? table + 2 : 0,
	};

	heights_fit(&h, a->h, table ? 1 + (own >= 0 ? table : (int)facts.rows.n) : 0);
	if (own >= 0 && table)
		own_table_fit(s, &h, a->h, table + 1);
	struct area rest = area_rows(a, h.purpose + h.form, -1),
		    part = area_rows(&rest, 0, h.facts);

	if (h.purpose)
		paint_wrap(a, 0, ROLE_TEXT, purpose(s));
	if (part.h > table + 1)
		part = area_rows(&part, 0, table + 1);
	if (own >= 0 && table && part.h > 1)
		type->table_paint(s, &part);
	else if (part.h >= FACT_ROWS_LEAST || (table && part.h > table))
		page_facts_paint(s->w->view, &facts, &part);
	part = area_rows(a, h.purpose, s->form.open ? -1 : h.form < form ? h.form : form);
	if (type->fields_paint)
		type->fields_paint(s, &part);
	else
		form_paint(&s->form, &part, s->focus == ON_FORM);
	facts_done(&facts);
}

/* Warnings displace the chapter's facts, but not the form or a page's own table. */
static int
warnings_room(struct chapters *s, const struct area *body)
{
	const struct page_type *type = page_type(s, s->page);
	int form = type->fields_rows ? type->fields_rows(s, body->w) : form_rows(&s->form, body->w);
	int room = body->h - (form ? form + 1 : 0);

	if (type->shows_warnings || panel_is_extra(s) || s->w->running || s->form.open)
		return 0;
	if (type->paint)
		return body->h / 3;
	if (type->table_rows && type->table_rows(s, body->w) >= 0)
		room -= type->table_rows(s, body->w) + 1;
	return larger(room, 2);
}

static void
state_label_paint(struct chapters *s, const struct area *frame)
{
	enum view_word word = panel_word(s, s->page);
	size_t n = panel_warnings(s, s->page);
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	word = word == VIEW_STOPPED ? VIEW_TODO : word;
	if (word == VIEW_NONE && (panel_is_extra(s) || chapters_at_drills(s)))
		paint_label_right(frame, 0, ROLE_DIM, _("optional"));
	if (word == VIEW_NONE)
		return;
	bool held = word == VIEW_DECLINED && approval_held(s->w, panel_trouble(s));

	str_add(&text, held ? _("stopped") : _(view_words[word]));
	if (word == VIEW_OK && n)
		str_addf(&text, P_(", %zu warning", ", %zu warnings", n), n);
	paint_label_right(frame, 0, word == VIEW_OK && n ? ROLE_WARN : view_word_role(word),
			  str_text(&text));
}

static void
page_paint(struct chapters *s, const struct area *frame)
{
	CLEANUP(freep)
	char *title = xasprintf("%d %s %s", panel_number(s, s->page), glyph(GLYPH_DOT),
				panel_title(s, s->page));
	struct area box = paint_box(frame, ROLE_BORDER, title);
	int margin = box.w > RAIL_FROM ? 2 : 1, top = box.h > 24;
	struct area wide = area_cols(&box, margin, box.w - 2 * margin),
		    in = area_rows(&wide, top, -1);
	struct area none = area_rows(&in, 0, 0), buttons = area_rows(&in, in.h - 1, 1);
	int summary = panel_summary_paint(s, &none);

	summary = summary > in.h - 2 ? in.h - 2 : summary;
	struct area lines = area_rows(&in, in.h - 2 - summary, summary);
	struct area body = area_rows(&in, 0, in.h - 2 - summary);
	int room = warnings_room(s, &body), warnings = panel_warnings_paint(s, &none, room - 1);
	struct area warned = area_rows(&body, body.h - warnings - 1, warnings);

	if (warnings) {
		panel_warnings_paint(s, &warned, room - 1);
		body = area_rows(&body, 0, larger(body.h - warnings - 1, 0));
	}
	state_label_paint(s, frame);
	panel_summary_paint(s, &lines);
	buttons_paint(s, &buttons);
	body_paint(s, &body);
}

void
panel_paint(struct chapters *s, const struct area *a)
{
	int side = a->w >= RAIL_FROM ? rail_width(s) : 0;
	struct area left = area_cols(a, 0, side + 1), right = area_cols(a, side, -1);

	s->screen.framed = true;
	panel_form_update(s);
	rail_rows_make(s, a->h - 2);
	select_offer_list(&s->rail);
	if (!side && s->focus == ON_RAIL) {
		rail_paint(s, a);
		return;
	}
	if (side)
		rail_paint(s, &left);
	page_paint(s, &right);
	if (side) {
		paint_text(a, 0, side, ROLE_BORDER, glyph(GLYPH_TEE_TOP));
		paint_text(a, a->h - 1, side, ROLE_BORDER, glyph(GLYPH_TEE_BOTTOM));
	}
	if (side && s->focus != ON_RAIL)
		paint_text(a, (int)(s->rail.focus - s->rail.top) + 1, side, ROLE_SELECTED, ">");
	if (shows_verdict(s))
		chapters_verdict_paint(s, a);
}
