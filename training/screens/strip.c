/* Paints the strip of an exercise. */
#include "training/screens/strip.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/engine/goal.h"
#include "tui/glyph.h"

enum { MARGIN = 2, GAP = 3, TEXT_BYTES = 4096 };

/* An area without rows only measures. */
struct flow {
	const struct area *a;
	int y, x;
};

static void
item_put(struct flow *f, enum role role, const char *mark, const char *text)
{
	CLEANUP(freep) char *item = xasprintf("[%s] %s", mark, text);

	if (f->x && f->x + text_width(item) > f->a->w) {
		f->y++;
		f->x = 0;
	}
	paint_clip(f->a, f->y, f->x, f->a->w - f->x, role, item, CLIP_END);
	f->x += text_width(item) + GAP;
}

static void
goals_put(struct flow *f, const struct tutor *t)
{
	size_t open = 0;

	for (size_t i = 0; t->stage->outcomes && i < t->ex->goals.n; i++) {
		bool reached = t->stage->outcomes[i].state == OUTCOME_GREEN;
		CLEAN_STR title = STR_INIT(TEXT_BYTES);

		goal_title(t->stage, &t->ex->goals.at[i], &title);
		item_put(f, reached ? ROLE_OK : ROLE_TEXT, reached ? "x" : " ", str_text(&title));
	}
	for (size_t i = 0; i < t->ex->asks.n; i++)
		open += tutor_awaits(t, i);
	size_t n = open ? open : t->ex->asks.n;
	CLEANUP(freep) char *asks = xasprintf(P_("%zu question", "%zu questions", n), n);

	if (n)
		item_put(f, open ? ROLE_TEXT : ROLE_OK, open ? " " : "x", asks);
	f->y++;
}

static void
text_put(struct flow *f, const struct tutor *t, enum role role, const char *text)
{
	CLEAN_STR dealt = STR_INIT(TEXT_BYTES);

	stage_text(t->stage, text, &dealt);
	while (dealt.len && dealt.s[dealt.len - 1] == '\n')
		dealt.s[--dealt.len] = '\0';
	paint_wrap(f->a, f->y, role, str_text(&dealt));
	f->y += paint_wrap_rows(f->a->w, str_text(&dealt));
}

static void
remains_put(struct flow *f, const struct tutor *t)
{
	CLEAN_STR text = STR_INIT(TEXT_BYTES);

	tutor_remains(t, &text);
	if (text.len)
		text_put(f, t, ROLE_WARN, str_text(&text));
	else if (t->paper)
		text_put(f, t, ROLE_OK, _("All questions are answered."));
	else if (t->progress.shown)
		text_put(f, t, ROLE_HINT, _("The solution and the key points are below."));
	else
		text_put(f, t, ROLE_OK, t->progress.missed
			 ? _("Done, with a missed prediction. The key points are below.")
			 : _("Solved. The key points are below."));
}

static int
texts_put(const struct task_strip *s, const struct area *a)
{
	struct flow f = { a, 0, 0 };

	if (s->task)
		text_put(&f, s->t, ROLE_TEXT, said_text(&s->t->ex->page));
	if (s->status && s->goals)
		goals_put(&f, s->t);
	else if (s->status)
		remains_put(&f, s->t);
	CLEANUP(freep) char *note = s->note ? xstrdup(s->note) : NULL;

	for (char *rest = note; rest;)
		text_put(&f, s->t, s->note_role, strsep(&rest, "\n"));
	return f.y;
}

int
task_strip_rows(const struct task_strip *s, int w)
{
	return texts_put(s, &(struct area){ .w = w - 2 * MARGIN });
}

void
task_strip_paint(const struct task_strip *s, const struct area *frame)
{
	const struct tutor *t = s->t;
	struct area in = area_in(frame), text = area_cols(&in, MARGIN - 1, frame->w - 2 * MARGIN);
	CLEAN_STR title = STR_INIT(512), state = STR_INIT(128);

	exercise_number_add(t->ex, &title);
	if (title.len)
		str_addf(&title, " %s ", glyph(GLYPH_DOT));
	stage_text(t->stage, said_text(&t->ex->title), &title);
	if (t->progress.solved || t->progress.shown)
		str_add(&state, progress_state(&t->progress));
	else if (t->progress.hints && !t->paper)
		str_addf(&state, _("hint %u of %d"), t->progress.hints, HINTS_MAX);
	paint_label(frame, 0, frame->w - 2, ROLE_TITLE, str_text(&title));
	if (state.len)
		paint_label_right(frame, 0, t->progress.solved ? ROLE_OK : ROLE_DIM,
				  str_text(&state));
	texts_put(s, &text);
}

void
task_strip_title(const struct tutor *t, struct str *out)
{
	if (t->ex)
		str_addf(out, _("exercise %d.%d"), t->ex->part, t->ex->rank);
}
