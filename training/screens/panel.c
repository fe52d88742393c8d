/* An exercise in a panel of the wizard: its instructions, the settings, and the desired state
 * beside the actual one. */
#include "training/screens/screens.h"

#include "base/nls.h"
#include "training/engine/goal.h"
#include "training/engine/work.h"
#include "screens/panels/panelpane.h"
#include "tui/dialog.h"

enum { PANE_ROWS_LEAST = 6, FORM_ROWS_WITH_HELP = 5, ROOMY_ROWS = 30 };

struct panelscreen {
	struct screen screen;
	struct exercise_form settings;
	size_t top, end; /* the panel's rows that are shown */
};

static const struct work *
work_of(const struct panelscreen *s)
{
	return s->settings.t->tutor.stage->work;
}

/* To the first row with something to do, or else to the end. */
static void
trouble_show(struct panelscreen *s)
{
	const struct panel *p = &work_of(s)->build.panel;

	for (s->top = 0; s->top < p->rows.n && p->rows.at[s->top].word <= VIEW_UNASKED;)
		s->top++;
}

/* ---- applying ---- */

static void settings_apply(struct panelscreen *s, const char *name);

static void
name_answered(void *ctx, const struct dialog_answer *answer)
{
	if (answer->yes)
		settings_apply(ctx, work_of(ctx)->build.wants_name);
}

static void
missed_goals_add(struct str *out, const struct stage *stage)
{
	for (size_t i = 0; i < stage->ex->goals.n; i++) {
		if (stage->outcomes[i].state == OUTCOME_GREEN)
			continue;
		str_add(out, "\n\n");
		str_addf(out, _("%s: "), _(outcome_words[OUTCOME_RED]));
		goal_title(stage, &stage->ex->goals.at[i], out);
		if (*stage->outcomes[i].found)
			str_addf(out, " (%s)", stage->outcomes[i].found);
	}
}

static void
settings_apply(struct panelscreen *s, const char *name)
{
	struct exercise_session *t = s->settings.t;
	const struct build *b = &work_of(s)->build;
	CLEANUP(freep) char *command = xasprintf("apply%s%s", *name ? " " : "", name);
	CLEAN_STR text = STR_INIT(16 * 1024);
	struct dialog_spec dialog = { .kind = DIALOG_MESSAGE, .title = _("Not applied") };
	struct err err = { 0 };

	if (tutor_do(&t->tutor, command, &err)) {
		str_addf(&text, "%s.\n%s", err.what, err.hint);
	} else if (b->succeeded) {
		dialog.title = goals_are_green(t->tutor.stage) ? _("Applied: all goals are reached")
							       : _("Applied, but a goal is missed");
		str_add(&text, str_text(&work_of(s)->result));
		missed_goals_add(&text, t->tutor.stage);
	} else {
		dialog.title = _("The apply did not finish");
		str_add(&text, str_text(&work_of(s)->result));
	}
	if (!err.code && *b->wants_name)
		dialog = (struct dialog_spec){
			.kind = DIALOG_NAME, .title = _("Erase this LUN?"), .name = b->wants_name,
			.go = _("Erase"), .done = name_answered, .ctx = s,
		};
	dialog.text = str_text(&text);
	dialog_open(t->app, &dialog);
	trouble_show(s);
}

/* ---- the screen ---- */

static const char *
panel_title(struct screen *screen)
{
	return said_text(&((struct panelscreen *)screen)->settings.t->tutor.ex->title);
}

static const char *
panel_hint(struct screen *screen)
{
	if (tutor_solved(&((struct panelscreen *)screen)->settings.t->tutor))
		return _("Solved. Esc goes back to the exercise.");
	return _("Enter in the last field, or F12, applies. Each try begins on fresh machines.");
}

/* A small screen does without the instructions. */
static void
panel_paint(struct screen *screen, const struct area *a)
{
	struct panelscreen *s = (struct panelscreen *)screen;
	const struct stage *stage = s->settings.t->tutor.stage;
	const struct panel *p = &work_of(s)->build.panel;
	struct area text = area_cols(a, 1, a->w - 2);
	CLEAN_STR page = STR_INIT(4096);
	int y = 0, form_rows = (int)s->settings.fields.n + (a->h < ROOMY_ROWS ? 2 : 6);

	if (form_rows < FORM_ROWS_WITH_HELP)
		form_rows = FORM_ROWS_WITH_HELP;
	stage_text(stage, said_text(&stage->ex->page), &page);
	if (paint_wrap_rows(text.w, str_text(&page)) + form_rows + PANE_ROWS_LEAST < a->h) {
		y = paint_wrap(&text, 0, ROLE_TEXT, str_text(&page));
		paint_rule(a, y++, ROLE_BORDER, NULL);
	}
	struct area form = area_rows(a, y, form_rows), pane = area_rows(a, y + form_rows, -1);
	size_t last = panel_pane_last_top(p, &pane);

	s->top = s->top < last ? s->top : last;
	s->end = panel_pane_paint(p, s->top, &pane, "PgDn");
	if (s->top)
		paint_textf(&pane, pane.h - 1, 1, ROLE_KEY, " %s ", "PgUp");
	form_paint(&s->settings.form, &form, true);
}

static bool
panel_key(struct screen *screen, const struct key *k)
{
	struct panelscreen *s = (struct panelscreen *)screen;
	struct form *form = &s->settings.form;
	size_t page = s->end > s->top ? s->end - s->top : 1;

	if (k->action == ACTION_PAGE_UP) {
		s->top -= s->top < page ? s->top : page;
	} else if (k->action == ACTION_PAGE_DOWN) {
		s->top += page;
	} else if (k->action == ACTION_NEXT ||
		   (k->action == ACTION_ENTER && form->focus + 1 == form->nfields)) {
		if (form_commit_all(form)) {
			form_propose(form, 0);
			settings_apply(s, "");
		}
	} else if (!exercise_form_key(&s->settings, k)) {
		if (k->action != ACTION_TAB)
			return false;
		form_focus_end(form, false);
	}
	return true;
}

static void
panel_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add_as(set, ACTION_NEXT, _("Apply"));
	action_add(set, ACTION_TAB);
	action_add(set, ACTION_BACK);
}

static bool
panel_editing(struct screen *screen)
{
	return form_editing(&((struct panelscreen *)screen)->settings.form);
}

static bool
panel_may_leave(struct screen *screen, bool quit)
{
	return form_commit_all(&((struct panelscreen *)screen)->settings.form) || quit;
}

static void
panel_close(struct screen *screen)
{
	exercise_form_done(&((struct panelscreen *)screen)->settings);
	free(screen);
}

void
screen_exercise_panel(struct exercise_session *t)
{
	static const struct screen_ops ops = {
		.title = panel_title, .hint = panel_hint, .paint = panel_paint, .key = panel_key,
		.actions = panel_actions, .editing = panel_editing, .may_leave = panel_may_leave,
		.close = panel_close,
	};
	struct panelscreen *s = xcalloc(1, sizeof *s);

	s->screen.ops = &ops;
	exercise_form_init(&s->settings, t);
	form_propose(&s->settings.form, 0);
	trouble_show(s);
	app_push(t->app, &s->screen);
}
