/* How the form looks. First every row gets its place, mistakes included; then what is seen is
 * painted; last the choices, over the rest. */
#include "tui/formpriv.h"

#include <string.h>

#include "base/nls.h"
#include "base/text.h"
#include "tui/glyph.h"
#include "tui/select.h"

enum {
	GAP = 2,
	STACKED = 44,    /* in fewer columns a label stands above its field */
	FIELD_MAX = 44,
	NUMBER_MAX = 12,
	FIELD_MIN = 10,
	SWITCH = 4,      /* "[x] " */
	WRAPPED_MAX = 9, /* rows; the longest IQN needs that many */
};

/* The place of one row of a field. */
struct spot {
	size_t field;
	int item;
	int y, x, w;      /* of the value */
	int label_y;      /* -1: no label here */
	int wrong_y, wrong_x, wrong_rows; /* of the mistake; rows 0 = none */
};

struct layout {
	VEC(struct spot) spots;
	int label; /* columns of the labels */
	int w, h;  /* h: rows in all */
	int locks_y;
};

/* ---- places -------------------------------------------------------------------------- */

static int
label_columns(const struct form *f, int w)
{
	int widest = 0, n;

	if (w < STACKED && !f->compact)
		return 0;
	for (size_t i = 0; i < f->nfields; i++) {
		if (!form_is_there(f, i) || f->fields[i].type == FORM_HEADING ||
		    f->fields[i].type == FORM_BUTTON)
			continue;
		n = text_width(f->fields[i].label);
		widest = n > widest ? n : widest;
	}
	if (f->compact)
		return widest > w * 2 / 3 ? w * 2 / 3 : widest;
	return widest > w * 2 / 5 ? w * 2 / 5 : widest;
}

static int
widest_choice(const struct form_field *ff)
{
	int widest = 0, n;

	for (int i = 0; i < form_choices(ff); i++) {
		n = text_width(form_choice_label(ff, i));
		widest = n > widest ? n : widest;
	}
	return widest;
}

static int
radio_columns(const struct form_field *ff)
{
	int w = -1;

	for (int i = 0; i < form_choices(ff); i++)
		w += SWITCH + text_width(form_choice_label(ff, i)) + 1;
	return w;
}

static const char *
text_of(const struct form *f, size_t i)
{
	return str_text(&f->state[i].editors.at[0].text);
}

/* What a field of one line needs for its text and the cursor behind it; else 0. */
static int
typed_columns(const struct form *f, size_t i)
{
	if (f->fields[i].type != FORM_TEXT || !f->state[i].editors.n)
		return 0;
	return text_width(text_of(f, i)) + 1;
}

static int
value_columns(const struct form_field *ff, int text, int room)
{
	int w = text > FIELD_MAX ? text : FIELD_MAX;

	if (ff->type == FORM_BOOL)
		w = SWITCH - 1;
	else if (ff->radio && radio_columns(ff) <= room)
		w = radio_columns(ff);
	else if (ff->type == FORM_CHOICE)
		w = widest_choice(ff) + 2;
	else if (ff->type == FORM_SET)
		w = widest_choice(ff) + SWITCH;
	else if (ff->type == FORM_NUMBER)
		w = NUMBER_MAX;
	else if (ff->type == FORM_BUTTON)
		w = text_width(ff->label) + 4;
	else if (ff->columns)
		w = text > ff->columns ? text : ff->columns;
	else if (ff->max_bytes && ff->max_bytes < FIELD_MAX)
		w = (int)ff->max_bytes + 1 > FIELD_MIN ? (int)ff->max_bytes + 1 : FIELD_MIN;
	return w > room ? room : w;
}

/* Beside the field where the whole sentence fits, else below it. */
static void
place_mistake(const struct form *f, struct layout *l, struct spot *s)
{
	const char *what = f->state[s->field].mistake.what;
	int beside = s->x + s->w + GAP + f->compact;

	if (!f->state[s->field].mistake.code)
		return;
	s->wrong_rows = 1;
	s->wrong_y = s->y;
	s->wrong_x = beside;
	if (form_items(f, s->field) <= 1 && f->fields[s->field].type != FORM_BUTTON &&
	    text_width(what) <= l->w - beside)
		return;
	s->wrong_y = l->h;
	s->wrong_x = f->compact ? 0 : s->x;
	s->wrong_rows = paint_wrap_rows(l->w - s->wrong_x, what);
	l->h += s->wrong_rows;
}

static const char *
unused(const struct form_field *ff)
{
	return ff->unused ? ff->unused(ff) : NULL;
}

static const char *
suffix_of(const struct form_field *ff)
{
	return unused(ff) ? unused(ff) : ff->suffix;
}

/* A text or a list that would be cut beside its label stands below it, in the full width. */
static bool
is_stacked(const struct form *f, const struct layout *l, size_t i)
{
	const char *suffix = suffix_of(&f->fields[i]);
	int text = typed_columns(f, i);
	int beside = l->w - l->label - GAP - (suffix ? text_width(suffix) + 1 : 0);

	if (text > FIELD_MIN && text > beside && text <= l->w - GAP)
		return true;
	return !l->label || (f->fields[i].type == FORM_LIST && f->state[i].editors.n > 1 &&
			     l->w - l->label - GAP < FIELD_MAX);
}

/* A compact form wraps a long text, unless that would push its mistake off the screen. */
static bool
is_wrapped(const struct form *f, const struct spot *s)
{
	return f->compact && typed_columns(f, s->field) > s->w && s->w > FIELD_MIN &&
	       paint_wrap_rows(s->w, text_of(f, s->field)) <= WRAPPED_MAX;
}

static void
place_field(const struct form *f, struct layout *l, size_t i)
{
	const struct form_field *ff = &f->fields[i];
	bool stacked = !f->compact && is_stacked(f, l, i);
	int x = !stacked ? l->label + GAP : l->w > 12 ? GAP : 0, items = form_items(f, i);
	int label_y = l->h, room = l->w - x, wrong = f->state[i].wrong_line;

	l->h += stacked;
	if (suffix_of(ff) && !stacked && room - text_width(suffix_of(ff)) > FIELD_MIN)
		room -= text_width(suffix_of(ff)) + 1;
	for (int item = 0; item < (items ? items : 1); item++) {
		struct spot *s = vec_add(&l->spots);

		*s = (struct spot){ .field = i, .item = item, .y = l->h++, .x = x, .label_y = -1 };
		s->w = value_columns(ff, typed_columns(f, i), room - f->compact);
		if (is_wrapped(f, s))
			l->h += paint_wrap_rows(s->w, text_of(f, i)) - 1;
		if (!item)
			s->label_y = label_y;
		if (item + 1 == (wrong && wrong <= items ? wrong : items))
			place_mistake(f, l, s);
	}
}

/* Buttons stand side by side as far as there is room. */
static void
place_button(const struct form *f, struct layout *l, size_t i)
{
	struct spot *before = l->spots.n ? &l->spots.at[l->spots.n - 1] : NULL;
	int w = value_columns(&f->fields[i], 0, l->w), x = 0, y;
	struct spot *s;

	if (before && f->fields[before->field].type != FORM_BUTTON) {
		l->h++;
		before = NULL;
	}
	if (before && !before->wrong_rows && before->x + before->w + GAP + w <= l->w) {
		x = f->mirrored ? 0 : before->x + before->w + GAP;
		if (f->mirrored)
			l->spots.at[l->spots.n - 1].x = w + GAP;
		y = before->y;
	} else {
		y = l->h++;
	}
	s = vec_add(&l->spots);
	*s = (struct spot){ .field = i, .y = y, .x = x, .w = w, .label_y = -1 };
	place_mistake(f, l, s);
}

static void
place(const struct form *f, struct layout *l, int w)
{
	l->w = w;
	l->label = label_columns(f, w);
	for (size_t i = 0; i < f->nfields; i++) {
		struct spot *s;

		if (!form_is_there(f, i))
			continue;
		if (f->fields[i].type == FORM_BUTTON) {
			place_button(f, l, i);
		} else if (f->fields[i].type == FORM_HEADING) {
			l->h += l->h > 0;
			s = vec_add(&l->spots);
			*s = (struct spot){ .field = i, .y = l->h, .w = w, .label_y = l->h };
			l->h++;
		} else {
			place_field(f, l, i);
		}
	}
	l->locks_y = l->h;
	l->h += form_paint_locks(f, &(struct area){ .w = w }, 0);
}

static const struct spot *
focused_spot(const struct form *f, const struct layout *l)
{
	const struct spot *s;

	vec_each(s, &l->spots)
		if (s->field == f->focus && s->item == f->item &&
		    f->fields[s->field].type != FORM_HEADING)
			return s;
	return NULL;
}

/* The focused row is seen, with its label and its mistake, and the start of the form rather than
 * a blank above its first field. */
static void
scroll(struct form *f, const struct layout *l, int h)
{
	const struct spot *s = focused_spot(f, l);
	int first, last;

	f->page = h;
	if (s) {
		first = s->label_y >= 0 ? s->label_y : s->y;
		last = s->wrong_rows ? s->wrong_y + s->wrong_rows - 1 : s->y;
		if (first < h && last < h && f->top > first)
			f->top = 0;
		f->top = last >= f->top + h ? last - h + 1 : f->top;
		f->top = first < f->top ? first : f->top;
		f->top = s->y >= f->top + h ? s->y - h + 1 : f->top;
	}
	f->top = f->top + h > l->h ? l->h - h : f->top;
	f->top = f->top < 0 ? 0 : f->top;
}

/* ---- values -------------------------------------------------------------------------- */

static enum role
value_role(const struct form *f, const struct spot *s, bool here)
{
	if (f->state[s->field].mistake.code)
		return ROLE_FIELD_BAD;
	if (here)
		return ROLE_FOCUS;
	if (f->fields[s->field].read_only || unused(&f->fields[s->field]))
		return ROLE_DIM;
	return f->compact ? ROLE_TEXT : ROLE_FIELD;
}

/* A stored secret looks like any typed one. */
static void
paint_stored_secret(const struct form_field *ff, const struct area *a, enum role role, bool here)
{
	CLEAN_STR value = STR_INIT(FORM_VALUE_MAX);

	form_value(ff, &value);
	paint_pad(a, 0, 0, a->w, role, "", CLIP_CUT);
	for (int x = 0; value.len && x < 8 && x < a->w - 1; x++)
		paint_text(a, 0, x, role, glyph(GLYPH_SECRET));
	if (here)
		paint_cursor(a, 0, 0);
}

static void
paint_text_value(struct form *f, const struct spot *s, const struct area *a, enum role role,
		 bool here)
{
	const struct form_field *ff = &f->fields[s->field];
	struct editor *e = &f->state[s->field].editors.at[s->item];

	if (ff->type == FORM_SECRET && !e->text.len && !f->state[s->field].typed)
		paint_stored_secret(ff, a, role, here);
	else
		editor_paint(e, a, role, here);
}

static void
paint_choice(const struct form_field *ff, const struct area *a, enum role role)
{
	CLEAN_STR value = STR_INIT(FORM_VALUE_MAX);
	const char *text;

	form_value(ff, &value);
	text = str_text(&value);
	for (int i = 0; i < form_choices(ff); i++)
		if (!strcmp(ff->choices[i], str_text(&value)))
			text = form_choice_label(ff, i);
	if (text_width(text) > a->w - 2 && ff->brief && ff->brief(ff))
		text = ff->brief(ff);
	paint_pad(a, 0, 0, a->w - 2, role, text, CLIP_END);
	paint_pad(a, 0, a->w - 2, 2, role, " v", CLIP_CUT);
}

static bool
is_radio(const struct form_field *ff, int w)
{
	return ff->radio && radio_columns(ff) <= w;
}

static void
paint_radio(const struct form_field *ff, const struct area *a, enum role role, bool here)
{
	CLEAN_STR value = STR_INIT(FORM_VALUE_MAX);

	form_value(ff, &value);
	for (int i = 0, x = 0; i < form_choices(ff); i++) {
		bool on = !strcmp(ff->choices[i], str_text(&value));

		if (here && (on || !i))
			paint_cursor(a, 0, x + 1);
		x += paint_textf(a, 0, x, on || !value.len ? role : ROLE_TEXT, "(%c) %s",
				 on ? '*' : ' ', form_choice_label(ff, i)) + 1;
	}
}

static void
paint_switch(const struct area *a, enum role role, bool on, const char *label)
{
	int x = paint_text(a, 0, 0, role, glyph(on ? GLYPH_ON : GLYPH_OFF));

	if (label && a->w > SWITCH)
		paint_clip(a, 0, x + 1, a->w - x - 1, role, label, CLIP_END);
}

static void
paint_button(const struct area *a, const char *label, enum role role)
{
	CLEAN_STR text = STR_INIT(256);

	str_addf(&text, "[ %s ]", label);
	paint_clip(a, 0, 0, a->w, role, str_text(&text), CLIP_END);
}

static void
paint_value(struct form *f, const struct spot *s, const struct area *a, bool here)
{
	const struct form_field *ff = &f->fields[s->field];
	enum role role = value_role(f, s, here);
	CLEAN_STR value = STR_INIT(FORM_VALUE_MAX);

	if (here)
		paint_cursor(a, 0, ff->type == FORM_CHOICE ? 0 : ff->type == FORM_BUTTON ? 2 : 1);
	switch (ff->type) {
	case FORM_HEADING:
		break;
	case FORM_BOOL:
		form_value(ff, &value);
		paint_switch(a, role, !strcmp(str_text(&value), "yes"), NULL);
		break;
	case FORM_SET:
		form_value(ff, &value);
		paint_switch(a, role, form_set_has(str_text(&value), ff->choices[s->item]),
			     form_choice_label(ff, s->item));
		break;
	case FORM_CHOICE:
		if (is_radio(ff, a->w))
			paint_radio(ff, a, role, here);
		else
			paint_choice(ff, a, role);
		break;
	case FORM_BUTTON:
		paint_button(a, ff->label, here ? ROLE_FOCUS : ROLE_BUTTON);
		break;
	default:
		paint_text_value(f, s, a, role, here);
	}
}

/* In a compact form. The brackets stand just outside the value's columns. */
static void
paint_bracketed(struct form *f, const struct spot *s, const struct area *row, bool here)
{
	const struct form_field *ff = &f->fields[s->field];
	struct area value = area_cols(row, s->x, s->w);
	CLEAN_STR text = STR_INIT(FORM_VALUE_MAX);

	if (!ff->read_only && is_radio(ff, s->w)) {
		paint_value(f, s, &value, here);
		return;
	}
	if (!ff->read_only) {
		paint_text(row, 0, s->x - 1, ROLE_DIM, "[");
		paint_text(row, 0, s->x + s->w, ROLE_DIM, "]");
		paint_value(f, s, &value, here);
		if (!here && !ff->required && typed_columns(f, s->field) == 1)
			paint_clip(&value, 0, 0, value.w, ROLE_DIM,
				   ff->empty ? ff->empty : _("optional"), CLIP_END);
		if (ff->suffix && !s->wrong_rows)
			paint_text(row, 0, s->x + s->w + 2, ROLE_DIM, ff->suffix);
		return;
	}
	form_value(ff, &text);
	const char *shown = str_text(&text);

	for (int i = 0; i < form_choices(ff); i++)
		if (!strcmp(ff->choices[i], str_text(&text)))
			shown = form_choice_label(ff, i);
	int used = paint_clip(row, 0, s->x, row->w - s->x, *shown ? ROLE_TEXT : ROLE_DIM,
			      *shown ? shown : ff->empty ? ff->empty : _("none"), CLIP_MIDDLE);

	if (ff->suffix)
		paint_text(row, 0, s->x + used + 1, ROLE_DIM, ff->suffix);
}

/* ---- the whole ----------------------------------------------------------------------- */

/* A long text is shown whole, unless it is being edited. */
static void
paint_wrapped(const struct form *f, const struct spot *s, const struct area *a)
{
	struct area first = area_rows(a, s->y - f->top, 1);
	struct area rest = area_cols(&first, s->x, s->w + 1);
	struct area value = area_cols(a, s->x, s->w);

	rest.w -= !f->fields[s->field].read_only;
	paint_fill(&rest, ROLE_TEXT);
	paint_wrap(&value, s->y - f->top,
		   f->state[s->field].mistake.code ? ROLE_FIELD_BAD : ROLE_TEXT,
		   text_of(f, s->field));
}

static void
paint_spot(struct form *f, const struct layout *l, const struct spot *s, const struct area *a,
	   bool focused)
{
	const struct form_field *ff = &f->fields[s->field];
	struct area row = area_rows(a, s->y - f->top, 1), value = area_cols(&row, s->x, s->w);
	struct area wrong = area_cols(a, s->wrong_x, -1);
	bool here = focused && s->field == f->focus && s->item == f->item;
	enum role plain = unused(ff) || f->compact ? ROLE_DIM : ROLE_TEXT;
	int y = s->label_y - f->top;

	if (ff->type == FORM_HEADING) {
		paint_clip(a, y, 0, a->w, ROLE_TITLE, ff->label, CLIP_END);
		return;
	}
	if (s->label_y >= 0)
		paint_clip(a, y, 0, s->label_y == s->y ? l->label : a->w,
			   s->field == f->focus && focused ? ROLE_ACCENT : plain, ff->label,
			   CLIP_END);
	if (f->compact)
		paint_bracketed(f, s, s->y >= f->top ? &row : &(struct area){ 0 }, here);
	else if (!s->item && suffix_of(ff) && s->label_y != s->y)
		paint_right(a, y, 0, a->w, ROLE_DIM, suffix_of(ff));
	else if (!s->item && suffix_of(ff) && !(s->wrong_rows && s->wrong_y == s->y))
		paint_text(a, s->y - f->top, s->x + s->w + 1, ROLE_DIM, suffix_of(ff));
	if (!f->compact && s->y >= f->top && s->y < f->top + a->h)
		paint_value(f, s, &value, here);
	if (!here && s->y >= f->top && is_wrapped(f, s))
		paint_wrapped(f, s, a);
	if (s->wrong_rows)
		paint_wrap(&wrong, s->wrong_y - f->top, ROLE_FAIL, f->state[s->field].mistake.what);
}

/* The choices, in a box below the field or above it, whichever has more room. */
static void
paint_open(struct form *f, const struct layout *l, const struct area *a, bool focused)
{
	const struct spot *s = focused_spot(f, l);
	const struct form_field *ff = &f->fields[f->focus];
	int n = form_choices(ff), y, h, above, below, first;
	int w = widest_choice(ff) + 4, leftmost = a->w > w ? a->w - w : 0;
	struct area box, in;

	if (!s)
		return;
	y = s->y - f->top;
	above = y;
	below = a->h - y - 1;
	h = n + 2 < (below > above ? below : above) ? n + 2 : below > above ? below : above;
	if (h < 3) { /* no room for a frame: the choice itself says which it is */
		struct area row = area_rows(a, y, 1), value = area_cols(&row, s->x, s->w);

		paint_pad(&value, 0, 0, value.w, ROLE_FOCUS, form_choice_label(ff, f->pick),
			  CLIP_END);
		return;
	}
	box = area_rows(a, below >= h ? y + 1 : below > above ? y + 1 : y - h, h);
	box = area_cols(&box, f->compact && s->x > leftmost ? leftmost : s->x, w);
	in = paint_box(&box, ROLE_BORDER, NULL);
	first = f->pick >= in.h ? f->pick - in.h + 1 : 0;
	for (int i = 0; i < in.h && first + i < n; i++)
		paint_pad(&in, i, 0, in.w, first + i == f->pick ? ROLE_FOCUS : ROLE_TEXT,
			  form_choice_label(ff, first + i), CLIP_END);
	if (focused)
		paint_cursor(&in, f->pick - first, 0);
}

static int
help_rows(int h)
{
	return h >= 14 ? 3 : h >= 9 ? 2 : h >= 5 ? 1 : 0;
}

/* The text of the row with the focus, where its field is too narrow for it; else NULL. */
static const char *
text_cut(const struct form *f, const struct spot *s)
{
	enum form_type type = s ? f->fields[s->field].type : FORM_HEADING;
	const char *text;

	if (type != FORM_TEXT && type != FORM_LIST)
		return NULL;
	text = editor_text(&f->state[s->field].editors.at[s->item]);
	return text_width(text) >= s->w ? text : NULL;
}

/* What to do about a mistake says more than what the field is for. */
static void
paint_help(const struct form *f, const struct layout *l, const struct area *all)
{
	const struct err *mistake = &f->state[f->focus].mistake;
	const char *help = f->note ? f->note : f->fields[f->focus].help;
	struct area below = *all, *a = &below;
	const char *cut = f->note || all->h < 2 ? NULL : text_cut(f, focused_spot(f, l));

	if (cut)
		below = area_rows(all, paint_wrap(all, 0, ROLE_ACCENT, cut), -1);
	if (below.h < 1)
		return;

	if (!f->note && mistake->code && mistake->hint[0])
		paint_wrap(a, 0, ROLE_WARN, mistake->hint);
	else if (help)
		paint_wrap(a, 0, ROLE_HINT, help);
}

const char *
form_help(const struct form *f)
{
	const struct err *mistake = &f->state[f->focus].mistake;

	return mistake->code && mistake->hint[0] ? mistake->hint : f->fields[f->focus].help;
}

int
form_rows(struct form *f, int w)
{
	struct layout l = { .label = 0 };

	form_load(f);
	place(f, &l, w - !f->compact);
	vec_free(&l.spots);
	return l.h;
}

/* To the field of that row; what was typed in the one before is stored. */
static void
hit(void *form, int y, int x)
{
	struct form *f = form;
	struct layout l = { .label = 0 };
	const struct spot *s, *best = NULL;

	place(f, &l, f->width);
	vec_each(s, &l.spots)
		if (f->fields[s->field].type != FORM_HEADING && s->y == f->top + y && (!best || x >= s->x))
			best = s;
	if (best && (best->field == f->focus || form_commit(f))) {
		f->focus = best->field;
		f->item = best->item;
		f->open = false;
	}
	vec_free(&l.spots);
	if (best && f->clicked)
		f->clicked(f->ctx);
}

void
form_paint(struct form *f, const struct area *a, bool focused)
{
	int help = f->compact ? 0 : help_rows(a->h);
	struct area rows = area_rows(a, 0, a->h - help - (help > 1)), in = rows;
	struct area foot = area_rows(a, a->h - help, help);
	struct layout l = { .label = 0 };
	const struct spot *s;

	form_load(f);
	select_offer_form(f);
	if (!f->nfields || a->h < 1 || a->w < 2)
		return;
	if (!form_is_there(f, f->focus))
		form_focus_end(f, false);
	in = area_cols(&rows, 0, rows.w - !f->compact);
	f->width = in.w;
	place(f, &l, in.w);
	if (!f->open)
		paint_target(&in, hit, f);
	scroll(f, &l, rows.h);
	vec_each(s, &l.spots)
		paint_spot(f, &l, s, &in, focused);
	form_paint_locks(f, &in, l.locks_y - f->top);
	if (l.h > rows.h)
		paint_scroll(&rows, ROLE_DIM, f->top, rows.h, l.h);
	if (help)
		paint_help(f, &l, &foot);
	if (f->open)
		paint_open(f, &l, &in, focused);
	vec_free(&l.spots);
}

/* ---- parts, for an owner's own layout ---- */

static void
value_hit(void *state, int y, int x)
{
	struct form *f = ((struct form_state *)state)->form;
	size_t i = (size_t)((struct form_state *)state - f->state);

	(void)y;
	(void)x;
	if (i == f->focus || form_commit(f)) {
		f->focus = i;
		f->item = 0;
	}
	if (f->clicked)
		f->clicked(f->ctx);
}

int
form_paint_value(struct form *f, size_t i, const struct area *row, bool focused)
{
	const struct form_field *ff = &f->fields[i];
	int edge = ff->type != FORM_BUTTON;
	struct spot s = { .field = i, .x = edge };

	form_load(f);
	select_offer_form(f);
	s.w = value_columns(ff, typed_columns(f, i), row->w - 2 * edge);
	struct area place = area_cols(row, 0, s.w + 2 * edge);

	f->state[i].form = f;
	if (!ff->read_only)
		paint_target(&place, value_hit, &f->state[i]);
	if (edge)
		paint_bracketed(f, &s, row, focused && f->focus == i);
	else if (ff->read_only)
		paint_button(&place, ff->label, ROLE_DIM);
	else
		paint_value(f, &s, &place, focused && f->focus == i);
	return place.w;
}
