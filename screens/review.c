/* The review: the changes that would be made, on which machine and at what risk.
 * The focus begins on the button that does nothing. */
#include "screens/screens.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/estimate.h"
#include "engine/view/wording.h"
#include "tui/dialog.h"
#include "tui/list.h"
#include "wizard/change.h"

enum { FOOT_ROWS = 3, BOX_MIN_ROWS = 3 };
enum focus { ON_LIST, ON_BACK, ON_GO, FOCUS__COUNT };

struct row {
	const struct chapter *heading; /* NULL: a task */
	const struct task *task;
};

struct note {
	enum role role;
	const char *text; /* in words */
};

struct review {
	struct screen screen;
	struct wizard *w;
	enum run_mode mode;
	struct selection sel;
	VEC(char *) words; /* what sel and notes point to, ours */
	VEC(const char *) only;
	struct plan *plan;
	struct forecast *forecast;
	bool brief; /* the routine tasks of an edit are left out */
	bool all; /* unchanged tasks and tests are listed too */
	VEC(struct row) rows;
	struct list list;
	struct review_totals sum;
	char to_go[64]; /* the key bar's label of F12 */
	VEC(struct note) notes;
	enum focus focus;
};

static const enum role risk_roles[] = {
	[RISK_READ_ONLY] = ROLE_DIM,
	[RISK_REVERSIBLE] = ROLE_TEXT,
	[RISK_DISRUPTIVE] = ROLE_WARN,
	[RISK_DESTRUCTIVE] = ROLE_FAIL,
};

/* ---- rows ---- */

static size_t
row_count(void *ctx)
{
	return ((struct review *)ctx)->rows.n;
}

static bool
row_is_heading(void *ctx, size_t row)
{
	return ((struct review *)ctx)->rows.at[row].heading != NULL;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct review *s = ctx;
	const struct row *r = &s->rows.at[row];
	if (r->heading) {
		*role = ROLE_TITLE;
		str_addf(out, "%d  %s", r->heading->number, r->heading->title);
		return;
	}
	const struct task *t = r->task;
	bool listed = forecast_lists(s->forecast, t);
	switch (column) {
	case 0:
		task_places(t, out);
		break;
	case 1:
		if (s->mode == MODE_UNDO)
			task_title(out, t);
		else
			forecast_title_add(out, s->forecast, t);
		break;
	case 2:
		*role = listed ? ROLE_CHANGED : ROLE_DIM;
		str_add(out, outlook_word(forecast_outlook(s->forecast, t)));
		break;
	case 3:
		*role = risk_roles[task_risk(t)];
		if (listed && (!s->w->change || task_risk(t) > RISK_REVERSIBLE))
			str_add(out, risk_sentence(task_risk(t)));
		break;
	default:
		*role = ROLE_DIM;
		if (t->step->takes_s && t->state != TASK_OK)
			duration_add(out, task_takes_ms(s->plan, t));
	}
}

static void
row_clicked(void *ctx)
{
	((struct review *)ctx)->focus = ON_LIST;
}

static const struct list_ops rows = {
	.clicked = row_clicked,
	.count = row_count,
	.cell = row_cell,
	.is_heading = row_is_heading,
};

static void
rows_make(struct review *s)
{
	const struct chapter *chapter = NULL;
	struct task **t;
	s->rows.n = 0;
	vec_each(t, &s->plan->tasks) {
		if ((*t)->part == PART_CONTEXT || !(s->all || forecast_lists(s->forecast, *t)))
			continue;
		if (s->brief && forecast_is_routine(s->forecast, *t))
			continue;
		if (chapter != (*t)->step->chapter)
			vec_push(&s->rows, ((struct row){ .heading = (*t)->step->chapter }));
		chapter = (*t)->step->chapter;
		vec_push(&s->rows, ((struct row){ .task = *t }));
	}
}

/* ---- painting ---- */

static const char *
review_title(struct screen *screen)
{
	return ((struct review *)screen)->mode == MODE_UNDO ? _("review: teardown") : _("review");
}

static const char *const risk_meanings[] = {
	[RISK_READ_ONLY] = N_("read-only: changes nothing."),
	[RISK_REVERSIBLE] = N_("reversible: stops nothing, and erases nothing."),
	[RISK_DISRUPTIVE] = N_("disruptive: stops something for a while; asks right before it starts."),
	[RISK_DESTRUCTIVE] = N_("destructive: erases data; asks first, unless the disk is verified empty."),
};

/* What the word of risk means, of the row with the focus or of the worst there is. */
static const char *
risk_meaning(struct review *s)
{
	long row = list_focus(&s->list);
	const struct review_totals *r = &s->sum;
	if (s->focus == ON_LIST && row != LIST_NONE && s->rows.at[row].task &&
	    !s->w->change && forecast_lists(s->forecast, s->rows.at[row].task))
		return _(risk_meanings[task_risk(s->rows.at[row].task)]);
	if (r->risks[RISK_DESTRUCTIVE] || r->risks[RISK_DISRUPTIVE])
		return _(risk_meanings[r->risks[RISK_DESTRUCTIVE] ? RISK_DESTRUCTIVE
								  : RISK_DISRUPTIVE]);
	if (s->mode == MODE_UNDO || s->brief || !r->risks[RISK_REVERSIBLE])
		return NULL;
	if (s->forecast->count[OUTLOOK_EXPECTED])
		return _("likely: changed only if still needed.");
	return s->w->change ? NULL : _(risk_meanings[RISK_REVERSIBLE]);
}

/* How much was chosen. */
static void
scope_text(const struct review *s, struct str *out)
{
	const struct chapter *c = s->sel.through ? catalog_chapter(s->w->ws.catalog, s->sel.through) : NULL;
	if (s->mode == MODE_UNDO)
		str_add(out, _("Tasks to undo"));
	else if (c && c->number == 1)
		str_addf(out, _("Planned changes: chapter %d"), c->number);
	else if (c && s->sel.with_earlier)
		str_addf(out, _("Planned changes: chapters 1 to %d"), c->number);
	else if (c)
		str_addf(out, _("Planned changes: chapter %d and its prerequisites"), c->number);
	else if (s->sel.vm)
		str_addf(out, _("Planned changes: VM %s"), s->sel.vm);
	else if (!s->sel.only && !s->brief)
		str_add(out, _("Planned changes: all chapters"));
	else
		str_add(out, _("Planned changes"));
}

/* Beside the buttons, so that the counts and the meaning of the risk have a line each. */
static void
estimate_paint(const struct review *s, const struct area *a, int y, int x)
{
	CLEAN_STR text = STR_INIT(128);
	if (!s->sum.takes_s)
		return;
	str_add(&text, _("Estimated time: "));
	duration_add(&text, s->sum.about_ms);
	if (s->plan->simulated)
		str_add(&text, _(" (the simulation is faster)"));
	paint_clip(a, y, x, a->w - x, ROLE_ACCENT, str_text(&text), CLIP_END);
}

static int
button_paint(const struct area *a, int y, int x, const char *label, bool focused, paint_hit_fn hit, struct review *s)
{
	int used = paint_textf(a, y, x, focused ? ROLE_FOCUS : ROLE_BUTTON, "[ %s ]", label);
	struct area row = area_rows(a, y, 1), button = area_cols(&row, x, used);
	paint_target(&button, hit, s);
	if (focused)
		paint_cursor(a, y, x + 2);
	return x + used + 2;
}

static void
back_hit(void *ctx, int y, int x)
{
	struct review *s = ctx;
	(void)y;
	(void)x;
	app_close(s->w->app, &s->screen);
}

/* A click is the first of the two that begin. */
static void
go_hit(void *ctx, int y, int x)
{
	(void)y;
	(void)x;
	((struct review *)ctx)->focus = ON_GO;
}

/* Paints the notes above the foot. Returns the rows that are left for the list. */
static int
notes_paint(const struct review *s, const struct area *a)
{
	struct area inner = area_cols(a, 1, a->w - 2);
	int room = a->h - FOOT_ROWS, height = 0, y = 0;
	const struct note *note;
	vec_each(note, &s->notes)
		height += paint_wrap_rows(inner.w, note->text);
	if (height > room - BOX_MIN_ROWS)
		height = room - BOX_MIN_ROWS;
	if (height <= 0)
		return room;
	inner = area_rows(&inner, room - height, height);
	vec_each(note, &s->notes)
		y += paint_wrap(&inner, y, note->role, note->text);
	return room - height;
}

static const char *
go_label(const struct review *s)
{
	if (!forecast_listed(s->forecast))
		return _("Check again");
	return s->mode == MODE_UNDO ? _("Tear down") : _("Apply");
}

/* The edit in the user's words. Returns the rows that it takes. */
static int
edits_paint(const struct review *s, const struct area *a)
{
	struct area top = area_cols(a, 1, a->w - 2);
	CLEANUP(freep) char *text = xstrdup(s->w->change ? str_text(&s->w->change->summary) : "");
	int y = 0;
	for (char *rest = text; rest && *rest;) {
		const char *line = strsep(&rest, "\n");
		if (y + paint_wrap_rows(top.w, line) >= top.h)
			return y + paint_wrap(&top, y, ROLE_WARN, _("There are more edits: see "
								    "'bascule apply --dry-run'."));
		y += paint_wrap(&top, y, ROLE_TITLE, line);
	}
	return y;
}

static void
review_paint(struct screen *screen, const struct area *whole)
{
	struct review *s = (struct review *)screen;
	bool only_edit = s->brief && !s->rows.n;
	const struct area half = area_rows(whole, 0, whole->h / 2);
	const struct area below = area_rows(whole, only_edit ? 0 : edits_paint(s, &half), -1);
	const struct area *a = &below;
	struct area box = area_rows(a, 0, notes_paint(s, a));
	struct area foot = area_rows(a, a->h - FOOT_ROWS, FOOT_ROWS);
	CLEAN_STR title = STR_INIT(256);
	CLEAN_STR sum = STR_INIT(512);
	scope_text(s, &title);
	struct area in = paint_box(&box, ROLE_BORDER, str_text(&title));
	if (only_edit)
		edits_paint(s, &in);
	else
		list_paint(&s->list, &in, s->focus == ON_LIST);
	if (s->brief)
		forecast_routine_add(&sum, s->forecast, "o");
	else
		forecast_counts_add(&sum, s->forecast);
	struct area summary = area_cols(&foot, 1, foot.w - 2);
	summary = area_rows(&summary, 0, 2);
	if (paint_wrap(&summary, 0, ROLE_ACCENT, str_text(&sum)) == 1 && risk_meaning(s))
		paint_clip(&summary, 1, 0, summary.w, ROLE_HINT, risk_meaning(s), CLIP_END);
	int x = button_paint(&foot, 2, 1, _("Back"), s->focus == ON_BACK, back_hit, s);
	x = button_paint(&foot, 2, x, go_label(s), s->focus == ON_GO, go_hit, s);
	estimate_paint(s, &foot, 2, x);
}

static const char *
review_hint(struct screen *screen)
{
	struct review *s = (struct review *)screen;
	if (s->focus == ON_GO)
		return _("Enter starts the run. You will be asked before any change not listed "
			 "here.");
	if (s->focus == ON_LIST)
		return _("Enter explains the task and shows its script.");
	return _("Nothing has been changed yet. To start, press F12, then Enter. Tab: task list.");
}

/* ---- keys ---- */

static void
review_go(struct review *s)
{
	struct wizard *w = s->w;
	if (!wizard_run(w, s->mode, &s->sel, s->forecast))
		return;
	chapters_follow(w, true);
	app_close(w->app, &s->screen);
}

static void
teardown_answered(void *ctx, const struct dialog_answer *answer)
{
	if (answer->yes)
		review_go(ctx);
}

static void
review_accept(struct review *s)
{
	const char *name = forecast_teardown_name(s->forecast);
	if (!name || s->mode != MODE_UNDO || !script_has(s->w->script, TRAIT_TEARDOWN_NAME)) {
		review_go(s);
		return;
	}
	CLEANUP(freep) char *label = xasprintf(_("Type %s to confirm:"), name);
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_NAME, .title = _("Tear this down now?"), .text = s->notes.at[0].text,
		.name = name, .label = label, .go = go_label(s),
		.done = teardown_answered, .ctx = s,
	});
}

static void
review_enter(struct review *s)
{
	long row = list_focus(&s->list);
	if (s->focus == ON_BACK)
		app_close(s->w->app, &s->screen);
	else if (s->focus == ON_GO)
		review_accept(s);
	else if (row != LIST_NONE && s->rows.at[row].task)
		screen_explain(s->w, s->rows.at[row].task);
}

static bool
review_take_key(struct review *s, const struct key *k)
{
	if (k->action == ACTION_FIND)
		s->focus = ON_LIST;
	if (s->focus == ON_LIST && list_key(&s->list, k))
		return true;
	switch (k->action) {
	case ACTION_TAB: case ACTION_RIGHT:
		s->focus = (s->focus + 1) % FOCUS__COUNT;
		return true;
	case ACTION_BACKTAB: case ACTION_LEFT:
		s->focus = (s->focus + FOCUS__COUNT - 1) % FOCUS__COUNT;
		return true;
	case ACTION_UP: case ACTION_DOWN: case ACTION_PAGE_UP: case ACTION_PAGE_DOWN:
		s->focus = ON_LIST;
		return true;
	case ACTION_NEXT: case ACTION_APPLY:
		s->focus = ON_GO;
		return true;
	case ACTION_ENTER:
		review_enter(s);
		return true;
	case ACTION_PROBLEMS:
		s->all = !s->all && !s->brief;
		s->brief = false;
		rows_make(s);
		return true;
	case ACTION_EXPLAIN:
		s->focus = ON_LIST;
		review_enter(s);
		return true;
	default:
		return false;
	}
}

/* Going to a list that has no row yet asks for its tasks. */
static bool
review_key(struct screen *screen, const struct key *k)
{
	struct review *s = (struct review *)screen;
	bool taken = review_take_key(s, k);
	if (s->brief && s->focus == ON_LIST && !s->rows.n) {
		s->brief = false;
		rows_make(s);
	}
	return taken;
}

static void
review_actions(struct screen *screen, struct action_set *set)
{
	struct review *s = (struct review *)screen;
	snprintf(s->to_go, sizeof s->to_go, _("Go to [%s]"), go_label(s));
	action_add(set, ACTION_EXPLAIN);
	action_add_as(set, ACTION_PROBLEMS,
		      s->brief ? _("Tasks") : s->all ? _("Changes") : _("All tasks"));
	action_add(set, ACTION_FIND);
	action_add(set, ACTION_BACK);
	action_add_as(set, ACTION_NEXT, s->to_go);
}

static bool
review_editing(struct screen *screen)
{
	return list_editing(&((struct review *)screen)->list);
}

static void
review_close(struct screen *screen)
{
	struct review *s = (struct review *)screen;
	char **word;
	change_cancel(s->w);
	list_done(&s->list);
	s->forecast = forecast_free(s->forecast);
	s->plan = plan_free(s->plan);
	vec_each(word, &s->words)
		free(*word);
	vec_free(&s->words);
	vec_free(&s->only);
	vec_free(&s->rows);
	vec_free(&s->notes);
	free(s);
}

static const struct screen_ops review_ops = {
	.title = review_title,
	.hint = review_hint,
	.paint = review_paint,
	.key = review_key,
	.actions = review_actions,
	.editing = review_editing,
	.close = review_close,
};

/* The selection is kept until the button is pressed. */
static const char *
keep(struct review *s, const char *word)
{
	vec_push(&s->words, xstrdup(word));
	return s->words.at[s->words.n - 1];
}

static void
selection_keep(struct review *s, const struct selection *sel)
{
	s->sel = *sel;
	s->sel.through = sel->through ? keep(s, sel->through) : NULL;
	s->sel.vm = sel->vm ? keep(s, sel->vm) : NULL;
	for (size_t i = 0; sel->only && sel->only[i]; i++)
		vec_push(&s->only, keep(s, sel->only[i]));
	vec_push(&s->only, NULL);
	s->sel.only = sel->only ? s->only.at : NULL;
}

static void
note_keep(void *ctx, bool warning, const char *text)
{
	struct review *s = ctx;
	vec_push(&s->notes, ((struct note){ warning ? ROLE_WARN : ROLE_TEXT, keep(s, text) }));
}

static void
review_fill(struct review *s)
{
	CLEAN_STR risks = STR_INIT(16 * 1024);
	s->forecast = forecast_of_known(s->plan, s->w->ws.plan);
	if (s->w->change && script_has(s->w->script, TRAIT_EDIT_PREVIEW))
		forecast_about(s->forecast, &s->w->ws.edits);
	for (size_t i = 0; i < s->plan->tasks.n; i++)
		s->brief |= forecast_is_routine(s->forecast, s->plan->tasks.at[i]);
	rows_make(s);
	review_count(s->plan, &s->sum);
	if (!forecast_listed(s->forecast))
		return;
	forecast_risks_add(&risks, s->forecast);
	note_keep(s, false, str_text(&risks));
	if (!s->sel.vm)
		review_notes(&s->w->ws, s->plan, !s->sel.through && !s->sel.only, note_keep, s);
}

void
screen_review(struct wizard *w, enum run_mode mode, const struct selection *sel)
{
	static const struct list_column columns[] = {
		{ .min = 9, .shrink = 1, .clip = CLIP_MIDDLE },
		{ .min = 38, .clip = CLIP_TITLE },
		{ .min = 11, .clip = CLIP_END },
		{ .min = 13, .shrink = 2, .clip = CLIP_END },
		{ .min = 11, .shrink = 3, .clip = CLIP_END, .right = true },
	};
	if (wizard_checking(w))
		wizard_abort(w);
	if (w->running) {
		app_say(w->app, ROLE_WARN, "%s",
			_("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
		return;
	}
	struct plan *plan = wizard_plan(w, sel);
	struct err err = { 0 };
	if (plan && plan_may_change(plan, &err)) {
		wizard_error(w, &err);
		plan = plan_free(plan);
	}
	if (!plan)
		return;
	struct review *s = xcalloc(1, sizeof *s);
	s->screen.ops = &review_ops;
	s->w = w;
	s->mode = mode;
	s->plan = plan;
	s->focus = ON_BACK;
	selection_keep(s, sel);
	review_fill(s);
	list_init(&s->list, &rows, s, columns, sizeof columns / sizeof *columns);
	s->list.empty = _("Nothing to change.");
	app_push(w->app, &s->screen);
}

void
screen_review_change(struct wizard *w, const struct selection *sel)
{
	screen_review(w, MODE_APPLY, sel);
	if (app_top(w->app)->ops != &review_ops)
		change_cancel(w);
}
