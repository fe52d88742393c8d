/* The journal: the history of this cluster in this world, newest first. */
#include "screens/screens.h"

#include "base/nls.h"
#include "engine/view/wording.h"
#include "wizard/records.h"
#include "tui/list.h"

enum { DETAIL_ROWS = 5, LINE_BYTES = 4096 };

struct journalscreen {
	struct screen screen;
	struct wizard *w;
	struct past past;
	struct list list;
	bool was_running;
};

static void
load(void *ctx)
{
	struct journalscreen *s = ctx;
	record_history(s->w, &s->past);
	app_refresh(s->w->app);
}

/* ---- rows ---- */

static size_t
row_count(void *ctx)
{
	return ((struct journalscreen *)ctx)->past.entries.n;
}

static const struct past_entry *
entry_at(const struct journalscreen *s, size_t row)
{
	return &s->past.entries.at[row];
}

static uint64_t
row_id(void *ctx, size_t row)
{
	const struct past_entry *e = entry_at(ctx, row);
	return (uint64_t)(e->run.id + e->drill.id) * (PAST_ERA + 1) + e->kind;
}

static bool
row_may_mark(void *ctx, size_t row)
{
	return entry_at(ctx, row)->kind == PAST_RUN;
}

static const enum role outcome_roles[] = {
	[PAST_PLAIN] = ROLE_TEXT,    [PAST_OK] = ROLE_OK,       [PAST_CHANGED] = ROLE_CHANGED,
	[PAST_DOUBTFUL] = ROLE_WARN, [PAST_FAILED] = ROLE_FAIL,
};

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct past_entry *e = entry_at(ctx, row);
	switch (column) {
	case 0:
		if (e->run.id)
			str_addf(out, "%lld", (long long)e->run.id);
		break;
	case 1: past_date_add(out, e); break;
	case 2: past_title_add(out, e); break;
	default:
		*role = outcome_roles[e->outcome];
		str_add(out, e->result);
	}
}

static const struct list_ops rows = {
	.count = row_count, .cell = row_cell, .id = row_id, .may_mark = row_may_mark,
};

/* ---- the screen ---- */

static const char *
journal_title(struct screen *screen)
{
	(void)screen;
	return _("journal");
}

static const char *
journal_hint(struct screen *screen)
{
	struct journalscreen *s = (struct journalscreen *)screen;
	return list_marked(&s->list) ? _("= compares the two marked runs.")
				     : _("Enter opens a run. = compares it with the previous one, "
					 "or two marked runs.");
}

/* The selected row in full. */
static void
detail_paint(struct journalscreen *s, const struct area *a)
{
	CLEAN_STR text = STR_INIT(LINE_BYTES);
	long row = list_focus(&s->list);
	struct area in = paint_box(a, ROLE_BORDER, NULL);
	if (row == LIST_NONE)
		return;
	const struct past_entry *e = entry_at(s, (size_t)row);
	str_addf(&text, _("%s: %s"), e->what, e->result);
	if (e->run.ended && !*e->run.action) {
		str_add(&text, _("; "));
		duration_add(&text, e->run.wall_ms);
	}
	if (e->drill.outage_ms > 0) {
		str_add(&text, _(", downtime "));
		duration_add(&text, e->drill.outage_ms);
	}
	int y = paint_wrap(&in, 0, outcome_roles[e->outcome], str_text(&text));
	str_clear(&text);
	past_title_add(&text, e);
	if (strcmp(str_text(&text), e->what) != 0)
		paint_wrap(&in, y, ROLE_TEXT, str_text(&text));
}

static void
journal_paint(struct screen *screen, const struct area *a)
{
	struct journalscreen *s = (struct journalscreen *)screen;
	struct area top = area_rows(a, 0, a->h - DETAIL_ROWS), below = area_rows(a, top.h, -1);
	struct area in = paint_box(&top, ROLE_TITLE, _("Runs, newest first"));
	if (s->was_running != s->w->running)
		loop_defer(s->w->loop, load, s);
	s->was_running = s->w->running;
	list_paint(&s->list, &in, true);
	detail_paint(s, &below);
}

struct pair {
	const struct journalscreen *s;
	size_t n;
	int64_t ids[2];
};

static void
pair_take(void *ctx, size_t row)
{
	struct pair *p = ctx;
	if (entry_at(p->s, row)->kind != PAST_RUN)
		return;
	if (p->n < 2)
		p->ids[p->n] = entry_at(p->s, row)->run.id;
	p->n++;
}

/* The marked ones, else the one with the focus and the one before it. The older one comes first. */
static void
compare(struct journalscreen *s)
{
	struct pair p = { .s = s };
	long row = list_focus(&s->list);
	list_each_chosen(&s->list, pair_take, &p);
	while (!list_marked(&s->list) && p.n == 1 && (size_t)++row < s->past.entries.n)
		pair_take(&p, (size_t)row);
	if (p.n == 2)
		screen_compare(s->w, p.ids[1], p.ids[0]);
	else
		app_say(s->w->app, ROLE_HINT, "%s",
			list_marked(&s->list) || !p.n ? _("Mark exactly two runs.")
						      : _("There is no run before this one."));
}

static bool
journal_key(struct screen *screen, const struct key *k)
{
	struct journalscreen *s = (struct journalscreen *)screen;
	if (list_key(&s->list, k))
		return true;
	long row = list_focus(&s->list);
	switch (k->action) {
	case ACTION_ENTER:
		if (row != LIST_NONE && entry_at(s, (size_t)row)->kind == PAST_RUN)
			screen_journal_run(s->w, entry_at(s, (size_t)row)->run.id);
		return true;
	case ACTION_COMPARE: compare(s); return true;
	case ACTION_JOURNAL: app_close(screen->app, screen); return true;
	default: return false;
	}
}

static void
journal_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add(set, ACTION_ENTER);
	action_add(set, ACTION_COMPARE);
	action_add(set, ACTION_MARK);
	action_add(set, ACTION_FIND);
	action_add(set, ACTION_BACK);
}

static bool
journal_editing(struct screen *screen)
{
	return list_editing(&((struct journalscreen *)screen)->list);
}

static void
journal_close_screen(struct screen *screen)
{
	struct journalscreen *s = (struct journalscreen *)screen;
	loop_forget(s->w->loop, s);
	list_done(&s->list);
	past_done(&s->past);
	free(s);
}

static const struct screen_ops journal_ops = {
	.title = journal_title,
	.hint = journal_hint,
	.paint = journal_paint,
	.key = journal_key,
	.actions = journal_actions,
	.editing = journal_editing,
	.close = journal_close_screen,
};

void
screen_journal(struct wizard *w)
{
	static struct list_column columns[] = {
		{ .min = 5, .clip = CLIP_END, .right = true },
		{ .min = 16, .shrink = 2, .clip = CLIP_START },
		{ .min = 26, .clip = CLIP_END },
		{ .min = 21, .clip = CLIP_END },
	};
	if (!w->view)
		return;
	struct journalscreen *s = xcalloc(1, sizeof *s);
	columns[0].title = _("Run");
	columns[1].title = _("Start (UTC)");
	columns[2].title = _("Action");
	columns[3].title = _("Result");
	s->screen.ops = &journal_ops;
	s->w = w;
	s->was_running = w->running;
	list_init(&s->list, &rows, s, columns, sizeof columns / sizeof *columns);
	s->list.empty = _("The journal has no runs yet.");
	load(s);
	app_push(w->app, &s->screen);
}
