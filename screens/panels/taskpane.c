/* What is known of one task: why, what to do, what it waits for, what it put out last. */
#include "screens/panels/taskpane.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "engine/view/advice.h"
#include "engine/view/viewcommands.h"
#include "engine/view/wording.h"
#include "tui/glyph.h"

struct pane {
	const struct area *a;
	int y;
	enum role role;
	size_t commands; /* lines of them so far */
	bool more;       /* not all of them had room */
};

static void
line_count(void *ctx, const char *text)
{
	(void)text;
	++*(size_t *)ctx;
}

static void
pane_line(void *ctx, const char *text)
{
	struct pane *p = ctx;
	if (p->y < p->a->h)
		paint_clip(p->a, p->y++, 0, p->a->w, p->role, text, CLIP_END);
}

/* Wrapped, and only whole; but the first one is shown as far as it goes. */
static void
pane_command(void *ctx, const char *text)
{
	struct pane *p = ctx;
	size_t rows = 0;
	text_fold(text, p->a->w, line_count, &rows);
	p->more |= p->y + (int)rows > p->a->h;
	if (!p->more || !p->commands)
		text_fold(text, p->a->w, pane_line, p);
	p->commands++;
}

static void
pane_wrap(struct pane *p, enum role role, const char *text)
{
	struct area rest = area_rows(p->a, p->y, -1);
	CLEAN_STR whole = STR_INIT(ADVICE_BYTES);
	advice_add(&whole, text);
	if (*text && rest.h > 0)
		p->y += paint_wrap(&rest, 0, role, str_text(&whole));
}

static void
pane_sentence(void *pane, const char *text)
{
	pane_wrap(pane, ROLE_DIM, text);
}

/* What a cell has no room for: what is being done, and how long that takes. */
static void
pane_running(const struct view *v, const struct task *t, struct pane *p)
{
	struct view_cell c;
	CLEAN_STR spent = STR_INIT(64), takes = STR_INIT(64), line = STR_INIT(512);
	view_cell(v, t, &c);
	duration_add(&spent, c.elapsed_ms);
	duration_add(&takes, t->step->takes_s * INT64_C(10) * (100 + v->plan->slower_percent));
	if (t->step->takes_s)
		str_addf(&line, _("%s: %s so far; this step usually takes %s."), c.word,
			 str_text(&spent), str_text(&takes));
	else
		str_addf(&line, _("%s: %s so far."), c.word, str_text(&spent));
	pane_wrap(p, ROLE_BUSY, str_text(&line));
}

static void
pane_body(const struct view *v, const struct values *values, const struct task *t, struct pane *p)
{
	const struct area *a = p->a;
	bool bad = t->state == TASK_FAILED || t->state == TASK_UNKNOWN;
	size_t waits = 0;
	if (view_task_word(t) == VIEW_RUNNING)
		pane_running(v, t, p);
	/* the lines below say it with its state */
	if (t->state == TASK_BLOCKED)
		view_waits(v, t, line_count, &waits);
	if (!waits)
		pane_wrap(p, bad ? ROLE_FAIL : ROLE_TEXT, view_reason(t));
	pane_wrap(p, ROLE_HINT, view_hint(v, t));
	for (size_t i = 0; i < view_warns(v, t); i++)
		pane_wrap(p, ROLE_WARN, view_warn(v, t, i));
	p->role = ROLE_DIM;
	if (t->state == TASK_WAITING || t->state == TASK_BLOCKED || t->state == TASK_PENDING)
		view_waits(v, t, pane_sentence, p);
	if (t->state == TASK_TODO || t->state == TASK_ASKING)
		view_commands(v, values, t, COMMANDS_BRIEF, pane_command, p);
	if (a->h > p->y && !p->more)
		view_output(v, t, (size_t)(a->h - p->y), pane_line, p);
	if (p->y)
		return;
	if (t->state == TASK_PENDING)
		pane_wrap(p, ROLE_DIM, _("This machine has not been checked yet; F5 checks it."));
	else if (t->state == TASK_OK)
		pane_wrap(p, ROLE_DIM, _("OK: nothing to do."));
	else if (t->state == TASK_TODO && t->step->risk == RISK_READ_ONLY)
		pane_wrap(p, ROLE_DIM, _("This test has not passed yet; F12 runs it."));
	else if (t->state == TASK_BLOCKED)
		pane_wrap(p, ROLE_DIM, _("The prerequisites are now met; F12 continues."));
	else if (t->state == TASK_TODO)
		pane_wrap(p, ROLE_DIM, _("To do. F4 explains the step and shows its script."));
	else if (t->state == TASK_STOPPED)
		pane_wrap(p, ROLE_DIM, _("Not started; F12 continues."));
	else if (t->state == TASK_CHANGED)
		pane_wrap(p, ROLE_DIM, _("Changed, then verified."));
}

/* Rows that are left over explain the step, in whole paragraphs. */
static void
pane_why(struct pane *p, const char *why)
{
	for (why += strspn(why, "\n"); *why; why += strspn(why, "\n")) {
		const char *end = strstr(why, "\n\n");
		size_t n = end ? (size_t)(end - why) : strlen(why);
		CLEANUP(freep) char *paragraph = xstrndup(why, n);

		why += n;
		for (char *c = paragraph; (c = strchr(c, '\n'));)
			*c = ' ';
		if (p->y + 1 + paint_wrap_rows(p->a->w, paragraph) > p->a->h)
			return;
		p->y++;
		pane_wrap(p, ROLE_DIM, paragraph);
	}
}

void
task_pane_paint(const struct view *v, const struct values *values, const struct task *t,
		const struct area *a)
{
	CLEAN_STR title = STR_INIT(1024);
	if (t) {
		task_places(t, &title);
		str_addf(&title, " %s ", glyph(GLYPH_DOT));
		task_title(&title, t);
	}
	struct area box = paint_box(a, ROLE_BORDER, t ? str_text(&title) : NULL);
	struct area in = area_cols(&box, 1, box.w - 2);
	struct pane p = { .a = &in };
	if (!t)
		return;
	pane_body(v, values, t, &p);
	if (p.more)
		paint_right(a, 0, 0, a->w - 1, ROLE_KEY, _(" F4: all "));
	else if (t->step->why)
		pane_why(&p, t->step->why);
}
