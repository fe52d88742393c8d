/* How the preview looks: the summary, the list of steps, a pane with the selected step's commands,
 * and the buttons, all in one frame. */
#include "screens/review-private.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/advice.h"
#include "engine/view/viewcommands.h"
#include "tui/glyph.h"
#include "tui/select.h"
#include "wizard/change.h"

enum {
	TEXT_BYTES = 16 * 1024,
	GAP = 2,
	STEP_X = 2,          /* after the sign of the selected row */
	STEP_LEAST = 34,     /* columns */
	LIST_LEAST = 3,      /* rows */
	LIST_ENOUGH = 14,    /* the pane gets all further rows */
	PANE_ROOMY = 8,      /* rows from which the pane always tells the step's purpose */
	FIXED_ROWS = 5,      /* the frame, two rules and the buttons */
	TALL_ROWS = 28,      /* from here on, no row of the summary is cut */
	COMMAND_INDENT = 4,  /* of a wrapped command's further lines */
};

static const enum role risk_roles[] = {
	[RISK_READ_ONLY] = ROLE_DIM,
	[RISK_REVERSIBLE] = ROLE_DIM,
	[RISK_DISRUPTIVE] = ROLE_WARN,
	[RISK_DESTRUCTIVE] = ROLE_FAIL,
};

/* ---- text that is wrapped first, and painted once its room is known ---- */

struct text_row {
	const char *label; /* of the summary; NULL = none */
	enum role label_role, role;
	int x;
	char *text;
};

struct text {
	VEC(struct text_row) rows;
	int width;
	struct text_row next; /* the form of the next row */
};

static void
text_cut(struct text *t, size_t rows)
{
	while (t->rows.n > rows)
		free(t->rows.at[--t->rows.n].text);
}

static void
text_done(struct text *t)
{
	text_cut(t, 0);
	vec_free(&t->rows);
}

#define CLEAN_TEXT CLEANUP(text_done) struct text

static void
text_row_add(void *text, const char *line)
{
	struct text *t = text;

	t->next.text = xstrdup(line);
	vec_push(&t->rows, t->next);
	t->next.label = NULL;
}

static void
prose_add(struct text *t, enum role role, const char *prose)
{
	CLEAN_STR text = STR_INIT(TEXT_BYTES);

	t->next = (struct text_row){ .role = role };
	advice_add(&text, prose);
	if (text.len)
		text_wrap(text.s, t->width, text_row_add, t);
}

/* Breaks at blanks where it can, and keeps the blanks within a line. */
static void
command_add(void *text, const char *line)
{
	struct text *t = text;
	int indent = (int)strspn(line, " ") + COMMAND_INDENT;

	t->next.x = 0;
	do {
		CLEAN_STR row = STR_INIT(TEXT_BYTES);
		const char *blank;

		text_clip(&row, line, t->width - t->next.x > 2 ? t->width - t->next.x : 2);
		blank = strrchr(str_text(&row), ' ');
		if (line[row.len] && line[row.len] != ' ' && blank && blank - row.s > indent)
			row.s[row.len = (size_t)(blank - row.s)] = '\0';
		text_row_add(t, str_text(&row));
		line += row.len + strspn(line + row.len, " ");
		t->next.x = indent < t->width / 2 ? indent : COMMAND_INDENT;
	} while (*line);
}

/* The last row that fits ends with a sign if more would follow. */
static void
text_paint(const struct text *t, const struct area *a)
{
	for (int y = 0; y < a->h && (size_t)y < t->rows.n; y++) {
		const struct text_row *r = &t->rows.at[y];
		bool goes_on = y == a->h - 1 && t->rows.n > (size_t)a->h;
		CLEANUP(freep) char *text =
			xasprintf("%s %s", r->text, goes_on ? glyph(GLYPH_ELLIPSIS) : "");

		if (r->label)
			paint_text(a, y, 0, r->label_role, r->label);
		paint_clip(a, y, r->x, a->w - r->x, r->role, goes_on ? text : r->text, CLIP_END);
	}
}

/* ---- the summary ---- */

/* The edit in the user's words, in at most that many rows. */
static void
edits_add(struct text *t, const struct review *s, size_t most)
{
	const struct str *text =
		s->dry ? &s->dry->edits : s->w->change ? &s->w->change->summary : NULL;
	CLEANUP(freep) char *edits = xstrdup(text ? str_text(text) : "");

	for (char *rest = edits; rest && *rest;) {
		size_t before = t->rows.n;

		prose_add(t, ROLE_TITLE, strsep(&rest, "\n"));
		if (t->rows.n < most || (t->rows.n == most && !(rest && *rest)))
			continue;
		text_cut(t, before);
		prose_add(t, ROLE_WARN,
			  s->dry ? _("There are more edits: Save lists them all.")
				 : _("There are more edits: see 'bascule apply --dry-run'."));
		return;
	}
}

/* As many names of a list as fit in one row. */
static void
names_row_add(struct text *t, const char *names)
{
	CLEANUP(freep) char *text = xstrdup(names);
	int room = t->width - t->next.x;
	char *comma = NULL;

	while (text_width(text) + (comma ? 3 : 0) > room && strrchr(text, ','))
		*(comma = strrchr(text, ',')) = '\0';
	CLEANUP(freep) char *row =
		xasprintf("%s%s%s", text, comma ? ", " : "", comma ? glyph(GLYPH_ELLIPSIS) : "");

	text_row_add(t, row);
}

/* On a low screen, the disruptive steps get one row, since the list marks them too. */
static void
summary_add(struct text *t, const struct review *s, bool tall)
{
	for (enum summary_row row = 0; row < SUMMARY__COUNT; row++) {
		const char *text = str_text(&s->summary.rows[row]);
		bool grave = row == SUMMARY_STOPS || row == SUMMARY_ERASES;

		if (!*text)
			continue;
		if (!summary_label(row)) {
			bool leads = row == SUMMARY_HEADLINE && !s->w->change &&
				     !(s->dry && s->dry->edits.len);

			prose_add(t, leads ? ROLE_TITLE : ROLE_TEXT, text);
			continue;
		}
		t->next = (struct text_row){ summary_label(row), grave ? ROLE_FAIL : ROLE_WARN,
					     ROLE_TEXT, summary_label_width(&s->summary), NULL };
		if (tall || row != SUMMARY_DISRUPTS)
			text_wrap(text, t->width - t->next.x, text_row_add, t);
		else
			names_row_add(t, text);
	}
}

static void
scope_add(struct str *out, const struct review *s)
{
	const struct chapter *c =
		s->sel.through ? catalog_chapter(s->w->ws.catalog, s->sel.through) : NULL;

	if (s->dry)
		offline_title_add(out, s->dry);
	else if (s->mode == MODE_UNDO)
		str_add(out, _("Tasks to undo"));
	else if (c && c->number == 1)
		str_addf(out, _("Planned changes: chapter %d"), c->number);
	else if (c)
		str_addf(out, _("Planned changes: chapters 1 to %d"), c->number);
	else if (s->sel.vm)
		str_addf(out, _("Planned changes: VM %s"), s->sel.vm);
	else if (!s->sel.only && !s->brief)
		str_add(out, _("Planned changes: all chapters"));
	else
		str_add(out, _("Planned changes"));
}

/* ---- the list ---- */

static void
effect_add(struct str *out, const struct review *s, const struct review_row *r, enum role *role)
{
	enum outlook outlook = forecast_outlook(s->forecast, r->entry->tasks.at[0]);
	const struct task **t;
	enum risk risk;

	str_add(out, entry_effect(s->forecast, r->entry, &risk));
	*role = risk_roles[risk];
	vec_each(t, &r->entry->tasks)
		if (forecast_outlook(s->forecast, *t) == OUTLOOK_CHANGE)
			outlook = OUTLOOK_CHANGE;
	if (!out->len && r->step && (!s->offline || outlook != OUTLOOK_EXPECTED))
		str_add(out, outlook_word(outlook));
}

void
review_cell(void *review, size_t row, int column, struct str *out, enum role *role)
{
	const struct review *s = review;
	const struct review_row *r = &s->rows.at[row];

	*role = ROLE_TEXT;
	if (column == COLUMN_STEP && r->step) {
		entry_title_add(out, s->mode == MODE_UNDO ? NULL : s->forecast, r->entry);
	} else if (column == COLUMN_STEP) {
		*role = ROLE_TITLE;
		str_addf(out, "%2d %s%s", r->chapter->number, r->chapter->title, _(": "));
		entry_counts_add(out, s->forecast, r->entry);
	} else if (column == COLUMN_PLACES) {
		entry_places_add(out, s->plan->model, r->entry, s->places_width);
	} else if (column == COLUMN_EFFECT) {
		effect_add(out, s, r, role);
	} else if (r->entry->takes_ms) {
		*role = r->step ? ROLE_DIM : ROLE_TEXT;
		estimate_add(out, r->entry->takes_ms);
	}
}

/* The columns depend on the screen alone, so that they stay in place while chapters unfold. */
struct columns {
	int x[COLUMN__COUNT], w[COLUMN__COUNT]; /* w = 0: left out */
};

static struct columns
columns_fit(int width)
{
	enum { TIME = 6, TIME_LONG = 10, EFFECT = 11, PLACES = 14, WIDE = 90, NARROW = 70 };
	struct columns c = { .x[COLUMN_STEP] = STEP_X };
	int x = width;

	c.w[COLUMN_TIME] = width < NARROW ? 0 : width < WIDE ? TIME : TIME_LONG;
	c.w[COLUMN_EFFECT] = EFFECT;
	c.w[COLUMN_PLACES] = width < STEP_LEAST + EFFECT ? 0 : width < NARROW ? EFFECT
			     : width < WIDE ? PLACES : width / 4;
	for (int i = COLUMN_TIME; i > COLUMN_STEP; i--) {
		c.x[i] = x - c.w[i];
		x -= c.w[i] ? c.w[i] + (width < WIDE ? 1 : GAP) : 0;
	}
	c.w[COLUMN_STEP] = x - STEP_X;
	return c;
}

static void
headings_paint(const struct area *frame, int y, const struct columns *c)
{
	const char *const titles[] = { _("STEP"), _("WHERE"), _("EFFECT"), _("TAKES") };

	paint_divider(frame, y, NULL);
	for (int i = 0; i < COLUMN__COUNT; i++) {
		int right = i == COLUMN_TIME ? c->w[i] - text_width(titles[i]) : 0;

		if (c->w[i])
			paint_textf(frame, y, c->x[i] + right + 1, ROLE_DIM, " %s ", titles[i]);
	}
}

/* "Format the LUN (LUN vm)" becomes "Format the LUN (vm)". */
static void
object_shorten(struct str *title)
{
	char *kind = strstr(str_text(title), " (LUN ");
	const size_t n = strlen("LUN ");

	if (!kind)
		return;
	memmove(kind + 2, kind + 2 + n, strlen(kind + 2 + n) + 1);
	title->len -= n;
}

/* "1 h 05 min" becomes "1 h 05" in a narrow column. */
static const char *
time_fit(struct str *time, int columns)
{
	const char *unit = strrchr(str_text(time), ' ');

	if (unit && text_width(time->s) > columns)
		time->s[time->len -= strlen(unit)] = '\0';
	return str_text(time);
}

static void
row_paint(struct review *s, const struct area *a, int y, size_t at, const struct columns *c)
{
	size_t row = s->list.shown.at[at];
	const struct review_row *r = &s->rows.at[row];
	bool selected = r == review_row_selected(s);
	bool focused = selected && s->focus == ON_LIST && !list_editing(&s->list);
	bool spills = false; /* a chapter's count is not cut, but takes the place of its machines */

	if (focused) {
		paint_pad(a, y, 0, a->w, ROLE_FOCUS, "", CLIP_CUT);
		paint_cursor(a, y, 0);
	}
	if (selected && (focused || !s->notes.n))
		paint_text(a, y, 0, focused ? ROLE_FOCUS : ROLE_SELECTED, glyph(GLYPH_HERE));
	for (int i = 0; i < COLUMN__COUNT; i++) {
		CLEAN_STR text = STR_INIT(TEXT_BYTES);
		int indent = i == COLUMN_STEP && r->step ? (int)strlen("12 ") : 0;
		int w = c->w[i] - indent;
		enum role role;

		if (!c->w[i] || (i == COLUMN_PLACES && spills))
			continue;
		review_cell(s, row, i, &text, &role);
		role = focused ? ROLE_FOCUS : role;
		if (i == COLUMN_STEP && text_width(str_text(&text)) > w) {
			object_shorten(&text);
			spills = !r->step;
			w = spills ? c->x[COLUMN_EFFECT] - 1 - c->x[i] : w;
		}
		if (i == COLUMN_TIME)
			paint_right(a, y, 0, a->w, role, time_fit(&text, w));
		else
			paint_clip(a, y, c->x[i] + indent, w, role, str_text(&text),
				   i == COLUMN_STEP ? CLIP_TITLE : CLIP_MIDDLE);
	}
}

/* Keeps a row in sight on either side of the selected one. */
static void
list_scroll(struct list *l, size_t page)
{
	size_t margin = page > 2;

	l->page = (int)page;
	if (l->top + margin > l->focus)
		l->top = l->focus > margin ? l->focus - margin : 0;
	if (l->focus + margin >= l->top + page)
		l->top = l->focus + margin + 1 - page;
	if (l->top + page > l->shown.n)
		l->top = l->shown.n > page ? l->shown.n - page : 0;
}

/* Rows y to y + h of the frame, below their headings. */
static void
list_rows_paint(struct review *s, const struct area *frame, int y, int h)
{
	const struct area band = area_rows(frame, y, h), inside = area_cols(&band, 2, band.w - 4);
	const struct area rows = area_rows(&inside, 0, h - s->filtered);
	const struct area filter = area_rows(&inside, h - 1, 1), edge = area_rows(&band, 0, rows.h);
	const struct columns c = columns_fit(inside.w);
	struct list *l = &s->list;

	s->places_width = c.w[COLUMN_PLACES];
	headings_paint(frame, y - 1, &c);
	select_offer_list(l);
	if (s->filtered)
		list_paint_filter(l, &filter, s->focus == ON_LIST);
	if (rows.h <= 0)
		return;
	if (!l->shown.n)
		paint_text(&rows, 0, STEP_X, ROLE_TEXT,
			   s->filtered ? _("No step matches.") : _("Nothing to change."));
	list_scroll(l, (size_t)rows.h);
	paint_target(&rows, review_row_hit, s);
	for (int i = 0; i < rows.h && l->top + (size_t)i < l->shown.n; i++)
		row_paint(s, &rows, i, l->top + (size_t)i, &c);
	if (l->shown.n > (size_t)rows.h)
		paint_scroll(&edge, ROLE_BORDER, (int)l->top, rows.h, (int)l->shown.n);
}

/* ---- the pane ---- */

/* The first paragraph of the step's explanation if it fits in that many rows, or else its first
 * sentence if that does. */
static void
purpose_add(struct text *t, const struct step *step, size_t most)
{
	const char *why = step->why ? step->why : "", *end = strstr(why, "\n\n");
	CLEANUP(freep) char *text = xstrndup(why, end ? (size_t)(end - why) : strlen(why));
	size_t before = t->rows.n;

	for (char *at = text; (at = strchr(at, '\n'));)
		*at = ' ';
	for (char *stop = text + strlen(text); stop; stop = strrchr(text, '.')) {
		bool ends_sentence = !*stop || stop[1] == ' ';

		if (ends_sentence && *stop)
			stop[1] = '\0';
		if (ends_sentence)
			prose_add(t, ROLE_TEXT, text);
		if (ends_sentence && t->rows.n - before <= most)
			return;
		text_cut(t, before);
		*stop = '\0';
	}
}

static void
commands_add(struct text *t, const struct review *s, const struct task *task,
	     enum command_detail detail, enum role role)
{
	t->next = (struct text_row){ .role = role };
	view_commands(s->w->view, s->w->run ? run_values(s->w->run) : NULL, task, detail,
		      command_add, t);
}

/* The main command always shows. Further rows go to the purpose, then to the other commands. */
static void
step_add(struct text *t, const struct review *s, const struct task *task, size_t rows)
{
	CLEAN_TEXT main = { .width = t->width };
	CLEAN_TEXT others = { .width = t->width };
	size_t spare;

	commands_add(&main, s, task, COMMANDS_MAIN, ROLE_TITLE);
	spare = rows > main.rows.n ? rows - main.rows.n : 0;
	if (rows >= PANE_ROOMY)
		spare = spare > 3 ? spare - 1 : 2;
	purpose_add(t, task->step, spare);
	if (t->rows.n && main.rows.n && rows >= PANE_ROOMY)
		text_row_add(t, "");
	commands_add(t, s, task, COMMANDS_MAIN, ROLE_TITLE);
	commands_add(&others, s, task, COMMANDS_OTHERS, ROLE_DIM);
	if (!others.rows.n || t->rows.n + 3 > rows)
		return;
	text_row_add(t, "");
	prose_add(t, ROLE_DIM, _("The step also runs:"));
	commands_add(t, s, task, COMMANDS_OTHERS, ROLE_DIM);
}

static void
notes_add_all(struct text *t, const struct review *s)
{
	const struct review_note *note;

	vec_each(note, &s->notes)
		prose_add(t, note->role, note->text);
}

static bool
pane_has_notes(const struct review *s)
{
	return s->notes.n && (s->focus != ON_LIST || !s->rows.n);
}

/* "Connect the LUN (LUN vm) · hv-1 (1/2)" */
static void
step_title_paint(struct review *s, const struct area *frame, int y, const struct review_row *r)
{
	CLEAN_STR title = STR_INIT(TEXT_BYTES), place = STR_INIT(64);
	const struct task *t = review_task_selected(s);

	forecast_title_add(&title, s->forecast, t);
	if (!task_floats(t)) {
		str_addf(&title, " %s ", glyph(GLYPH_DOT));
		task_where(t, &title);
	}
	if (r->entry->tasks.n > 1)
		str_addf(&title, " (%zu/%zu)", s->task + 1, r->entry->tasks.n);
	str_addf(&place, _("%zu of %zu"), r->step, s->entries.list.n);
	paint_divider(frame, y, NULL);
	paint_label(frame, y, frame->w - paint_label_right(frame, y, ROLE_DIM, place.s), ROLE_TITLE,
		    title.s);
}

/* Paints the pane at the bottom of `room` rows that begin at y, below a rule of its own. Returns
 * the rows that are left for the list. */
static int
pane_paint(struct review *s, const struct area *frame, int y, int room)
{
	const struct review_row *r = pane_has_notes(s) ? NULL : review_row_selected(s);
	CLEAN_TEXT text = { .width = frame->w - 4 };
	int listed = (int)s->list.shown.n + s->filtered, h = room / 3;

	listed = listed < 1 ? 1 : listed;
	h = h > room - LIST_ENOUGH ? h : room - LIST_ENOUGH;
	if (!s->folds && h < room - listed)
		h = room - listed;
	if (pane_has_notes(s)) {
		int least = room > 2 * LIST_LEAST ? LIST_LEAST : 1;
		int most = room - (listed < least ? listed : least);

		notes_add_all(&text, s);
		if (h < (int)text.rows.n || listed > room - h)
			h = (int)text.rows.n < most ? (int)text.rows.n : most;
	} else if (r && !r->step) {
		prose_add(&text, ROLE_TEXT, r->chapter->summary);
		if (!s->open && listed > room - h)
			h = room - listed > 1 ? room - listed : 1;
	} else if (r) {
		step_add(&text, s, review_task_selected(s), (size_t)(h > 0 ? h : 0));
	}
	h = h > 0 ? h : 0;
	y += room - h;
	if (r && r->step)
		step_title_paint(s, frame, y, r);
	else if (r)
		paint_divider(frame, y, r->chapter->title);
	else
		paint_divider(frame, y, pane_has_notes(s) ? _("Notes") : NULL);
	const struct area band = area_rows(frame, y + 1, h), pane = area_cols(&band, 2, text.width);

	text_paint(&text, &pane);
	return room - h;
}

/* ---- the screen ---- */

static void
button_paint(const struct area *row, int x, const char *text, enum role role, paint_hit_fn hit,
	     struct review *s)
{
	struct area button = area_cols(row, x, paint_text(row, 0, x, role, text));

	paint_target(&button, hit, s);
	if (role == ROLE_FOCUS)
		paint_cursor(row, 0, x + 2);
}

static void
buttons_paint(struct review *s, const struct area *row)
{
	CLEANUP(freep) char *back = xasprintf("[ < %s ]", review_back_label(s));
	CLEANUP(freep) char *go = xasprintf("[ %s > ]", review_go_label(s));
	CLEANUP(freep) char *save = xasprintf("[ %s ]", _("Save"));
	enum role idle = s->offline && s->focus == ON_LIST ? ROLE_ACCENT : ROLE_BUTTON;

	button_paint(row, 0, back, s->focus == ON_BACK ? ROLE_FOCUS : ROLE_BUTTON, review_back_hit,
		     s);
	if (s->offline)
		button_paint(row, text_width(back) + GAP, save,
			     s->focus == ON_SAVE ? ROLE_FOCUS : ROLE_BUTTON, review_save_hit, s);
	button_paint(row, row->w - text_width(go), go, s->focus == ON_GO ? ROLE_FOCUS : idle,
		     review_go_hit, s);
}

/* In the lower border, while the pane shows something else. */
static void
warnings_paint(const struct review *s, const struct area *frame)
{
	CLEAN_STR text = STR_INIT(256);
	const struct review_note *note;
	size_t n = 0;

	vec_each(note, &s->notes)
		n += note->role == ROLE_WARN;
	str_addf(&text, P_("%zu warning: Tab shows it", "%zu warnings: Tab shows them", n), n);
	if (n && !pane_has_notes(s))
		paint_label(frame, frame->h - 1, frame->w, ROLE_WARN, text.s);
}

void
review_paint(struct screen *screen, const struct area *a)
{
	struct review *s = (struct review *)screen;
	const struct area inside = area_cols(a, 2, a->w - 4);
	const struct area foot = area_rows(&inside, a->h - 2, 1);
	bool only_edit = s->brief && !s->rows.n;
	CLEAN_TEXT top = { .width = inside.w };
	CLEAN_STR title = STR_INIT(256);
	int most = only_edit ? a->h - 3 : a->h - FIXED_ROWS - LIST_LEAST;

	scope_add(&title, s);
	paint_box(a, ROLE_BORDER, NULL);
	paint_label(a, 0, a->w, ROLE_TITLE, title.s);
	edits_add(&top, s, (size_t)(only_edit ? a->h * 2 / 3 : a->h / (s->dry ? 5 : 3)));
	if (only_edit)
		text_row_add(&top, "");
	summary_add(&top, s, a->h >= TALL_ROWS || only_edit);
	if (only_edit)
		notes_add_all(&top, s);
	int h = (int)top.rows.n < most ? (int)top.rows.n : most > 0 ? most : 0;
	const struct area summary = area_rows(&inside, 1, h);

	text_paint(&top, &summary);
	review_row_selected(s); /* brings the list up to date */
	if (!only_edit)
		list_rows_paint(s, a, h + 2, pane_paint(s, a, h + 2, a->h - h - FIXED_ROWS));
	buttons_paint(s, &foot);
	warnings_paint(s, a);
}
