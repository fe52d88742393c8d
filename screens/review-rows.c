/* The rows of the preview: which of them are shown, and how the selection moves among them. */
#include "screens/review-private.h"

enum { UNFOLDED_MOST = 10 /* rows of a list that is never folded */ };

static size_t
row_count(void *ctx)
{
	return ((struct review *)ctx)->rows.n;
}

/* A chapter takes the focus only to be unfolded. */
static bool
row_is_heading(void *ctx, size_t row)
{
	const struct review *s = ctx;

	return !s->rows.at[row].step && (!s->folds || s->filtered);
}

/* It stays the same when other rows come and go. */
static uint64_t
row_id(void *ctx, size_t row)
{
	const struct review *s = ctx;
	const struct review_row *r = &s->rows.at[row];

	return r->step ? r->entry->tasks.at[0]->index : UINT64_MAX - (uint64_t)r->chapter->number;
}

static void
row_name(void *ctx, size_t row, struct str *out)
{
	const struct review *s = ctx;
	const struct review_row *r = &s->rows.at[row];

	str_add(out, r->step ? r->entry->tasks.at[0]->step->id : r->chapter->id);
}

/* The filter also finds a machine whose name the column has no room for. */
static void
row_text(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct review *s = ctx;

	if (column == COLUMN_PLACES && s->rows.at[row].step)
		entry_places_add(out, s->plan->model, s->rows.at[row].entry, INT32_MAX);
	else
		review_cell(ctx, row, column, out, role);
}

static void
row_clicked(void *ctx)
{
	struct review *s = ctx;

	s->focus = ON_LIST;
	s->task = 0;
}

const struct list_ops review_row_ops = {
	.clicked = row_clicked,
	.count = row_count,
	.cell = row_text,
	.id = row_id,
	.is_heading = row_is_heading,
	.name = row_name,
};

static const struct chapter *
entry_chapter(const struct review_entry *e)
{
	return e->tasks.at[0]->step->chapter;
}

static void
rows_make(struct review *s)
{
	const struct review_entry *chapter = s->chapters.list.at;
	const struct chapter *last = NULL;

	s->rows.n = 0;
	for (size_t i = 0; i < s->entries.list.n; i++) {
		const struct review_entry *e = &s->entries.list.at[i];

		if (last != entry_chapter(e))
			vec_push(&s->rows, ((struct review_row){ entry_chapter(e), chapter++, 0 }));
		last = entry_chapter(e);
		if (!s->folds || s->filtered || last == s->open)
			vec_push(&s->rows, ((struct review_row){ last, e, i + 1 }));
	}
}

void
review_rows_fill(struct review *s)
{
	unsigned flags = (s->brief ? ENTRIES_BRIEF : 0) | (s->all ? ENTRIES_ALL : 0) |
			 (s->offline ? ENTRIES_OFFLINE : 0);
	const struct chapter *last = NULL;
	const struct review_entry *e;

	review_entries_make(&s->entries, s->forecast, flags);
	review_entries_done(&s->chapters);
	vec_each(e, &s->entries.list) {
		if (last != entry_chapter(e))
			review_chapter_entry(&s->entries, s->forecast, entry_chapter(e),
					     vec_add(&s->chapters.list));
		last = entry_chapter(e);
	}
	s->folds = s->chapters.list.n > 1 &&
		   s->chapters.list.n + s->entries.list.n > UNFOLDED_MOST;
	s->task = 0;
	rows_make(s);
}

const struct review_row *
review_row_selected(struct review *s)
{
	long row = list_focus(&s->list);

	return row == LIST_NONE ? NULL : &s->rows.at[row];
}

const struct task *
review_task_selected(struct review *s)
{
	const struct review_row *r = review_row_selected(s);

	if (!r || !r->step)
		return NULL;
	s->task = s->task < r->entry->tasks.n ? s->task : 0;
	return r->entry->tasks.at[s->task];
}

static void
row_select(struct review *s, const struct chapter *c, size_t step, bool unfolded)
{
	s->open = unfolded ? c : NULL;
	s->focus = ON_LIST;
	s->task = 0;
	rows_make(s);
	for (size_t row = 0; row < s->rows.n; row++)
		if (s->rows.at[row].chapter == c && s->rows.at[row].step == step)
			list_set_focus(&s->list, row);
}

/* Unfolds that chapter alone, or none if `step` is 0, and selects the step or else the chapter. */
void
review_row_select(struct review *s, const struct chapter *c, size_t step)
{
	row_select(s, c, step, step != 0);
}

static void
step_select(struct review *s, size_t step)
{
	const struct chapter *c = entry_chapter(&s->entries.list.at[step - 1]);
	bool unfolds = s->folds && !s->filtered && c != s->open;

	review_row_select(s, c, step);
	for (size_t row = 0; unfolds && row < s->rows.n; row++)
		if (s->rows.at[row].chapter == c && !s->rows.at[row].step)
			s->list.top = row;
}

/* The number of the chapter's first step. */
static size_t
step_first(const struct review *s, const struct chapter *c)
{
	size_t i = 0;

	while (entry_chapter(&s->entries.list.at[i]) != c)
		i++;
	return i + 1;
}

/* After the last step of the dry run come its notes, and the way out. */
void
review_step_next(struct review *s)
{
	const struct review_row *r = review_row_selected(s);

	if (!r)
		return;
	s->task = 0;
	if (s->filtered)
		list_key(&s->list, &(struct key){ .action = ACTION_DOWN });
	else if (!r->step)
		step_select(s, step_first(s, r->chapter));
	else if (r->step < s->entries.list.n)
		step_select(s, r->step + 1);
	else if (!review_tour_next(s))
		s->focus = ON_BACK;
}

/* To the first step of the next chapter, or of the one before. */
void
review_chapter_turn(struct review *s, bool forward)
{
	const struct review_row *r = review_row_selected(s);
	size_t at = 0;

	if (!r)
		return;
	while (entry_chapter(&s->chapters.list.at[at]) != r->chapter)
		at++;
	if (forward && at + 1 < s->chapters.list.n)
		at++;
	else if (!forward && at)
		at--;
	step_select(s, step_first(s, entry_chapter(&s->chapters.list.at[at])));
}

/* A filter searches all chapters. When it ends, the selected step stays in sight. */
void
review_filter_follow(struct review *s)
{
	bool filtered = list_editing(&s->list) || *editor_text(&s->list.filter);
	const struct review_row *r = filtered == s->filtered ? NULL : review_row_selected(s);

	if (r && r->step)
		s->open = r->chapter;
	s->filtered = filtered;
	rows_make(s);
}

/* A click selects the row under the pointer. On a chapter it also folds or unfolds it. */
void
review_row_hit(void *review, int y, int x)
{
	struct review *s = review;
	size_t at = s->list.top + (size_t)y;

	(void)x;
	if (at >= s->list.shown.n || row_is_heading(s, s->list.shown.at[at]))
		return;
	const struct review_row r = s->rows.at[s->list.shown.at[at]];
	bool unfolds = r.step || r.chapter != s->open;

	row_select(s, r.chapter, r.step, unfolds);
}
