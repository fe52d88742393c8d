/* The panel of the validation: failures, then warnings in full, then measurements. */
#include "screens/panels/page.h"

#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/advice.h"
#include "engine/view/panel-facts.h"
#include "engine/view/panel-result.h"
#include "wizard/wizardcockpit.h"

extern const struct page_type page_validation;

struct scroll {
	size_t first; /* of the findings that are shown */
	bool more;    /* something did not fit below them */
	bool painted; /* else `more` is not known yet */
};

/* A failure, or a warning. */
struct finding {
	const struct task *task;
	const char *warning;
};

struct findings {
	struct finding *at;
	size_t n, cap;
};

static bool
has_failed(const struct chapters *s, const struct task *t)
{
	return t->step->chapter == chapters_chapter(s)->chapter &&
	       facts_word(s->w->ws.plan, t) >= VIEW_UNKNOWN;
}

static void
findings_fill(struct findings *ret, const struct chapters *s)
{
	struct facts_warnings warnings = { 0 };
	const struct facts_warning *one;
	struct task *const *t;

	vec_each(t, &s->w->ws.plan->tasks)
		if (has_failed(s, *t))
			vec_push(ret, ((struct finding){ *t, NULL }));
	facts_warnings(&warnings, s->w->view, chapters_chapter(s)->chapter);
	vec_each(one, &warnings)
		vec_push(ret, ((struct finding){ one->task, one->text }));
	vec_free(&warnings);
}

/* A step's message is a clause. Its first word may be a name, which keeps its spelling. */
static void
sentence_add(struct str *out, const struct model *m, const char *text)
{
	CLEANUP(freep) char *word = xstrndup(text, strcspn(text, " ,:'"));
	size_t begin = out->len;

	if (!*text)
		return;
	str_add(out, begin ? " " : "");
	begin = out->len;
	advice_add(out, text);
	if (out->len == begin)
		return;
	if (!word[strspn(word, "abcdefghijklmnopqrstuvwxyz")] && !model_node(m, word) &&
	    !model_lun(m, word) && !model_vm(m, word) && !model_target(m, word))
		out->s[begin] = (char)toupper((unsigned char)out->s[begin]);
	if (isalpha((unsigned char)out->s[out->len - 1]) || out->s[out->len - 1] == ']')
		str_addc(out, '.');
}

static void
finding_describe(const struct view *v, const struct finding *f, struct str *title, struct str *text)
{
	if (f->warning) {
		str_addf(title, "%s%s", _("Warning: "), f->task->step->title);
		sentence_add(text, v->plan->model, f->warning);
		return;
	}
	str_addf(title, "%s%s", _(view_words[view_task_word(f->task)]), _(": "));
	task_call(f->task, title);
	sentence_add(text, v->plan->model, view_reason(f->task));
	sentence_add(text, v->plan->model, view_hint(v, f->task));
}

/* Returns the next free row. The last one stays free for the line that tells of more. */
static int
findings_paint(struct chapters *s, const struct findings *all, const struct area *a)
{
	struct scroll *scroll = page_state(s, &page_validation);
	int y = 0;

	scroll->first = scroll->first > all->n ? 0 : scroll->first;
	scroll->more = false;
	scroll->painted = true;
	for (size_t i = scroll->first; i < all->n && !scroll->more; i++) {
		CLEAN_STR title = STR_INIT(PANEL_TEXT_BYTES), text = STR_INIT(PANEL_TEXT_BYTES);
		struct area rest = area_rows(a, y, -1);

		finding_describe(s->w->view, &all->at[i], &title, &text);
		int rows = 1 + paint_wrap_rows(a->w, str_text(&text));

		scroll->more = y && rows + 1 >= rest.h;
		if (scroll->more)
			break;
		page_section_paint(&rest, str_text(&title));
		paint_clip(&rest, 0, 0, rest.w, all->at[i].warning ? ROLE_WARN : ROLE_FAIL,
			   str_text(&title), CLIP_MIDDLE);
		paint_wrap(&rest, 1, ROLE_TEXT, str_text(&text));
		y += rows + 1;
	}
	return y;
}

static void
validation_paint(struct chapters *s, const struct area *a)
{
	const struct chapter *chapter = chapters_chapter(s)->chapter;
	struct scroll *scroll = page_state(s, &page_validation);
	struct findings all = { 0 };
	struct facts facts = { 0 };

	findings_fill(&all, s);
	facts_of_chapter(&facts, s->w->view, NULL, chapter);
	int y = findings_paint(s, &all, a);

	if (!all.n)
		y = paint_wrap(a, 0, ROLE_TEXT, facts_purpose(&s->w->ws.model, chapter)) + 1;
	struct area rest = area_rows(a, y, -1);

	scroll->more |= scroll->first < all.n && page_facts_rows(&facts, a->w) >= rest.h;
	if (scroll->more)
		paint_clip(a, y < a->h - 1 ? y : a->h - 1, 0, a->w, ROLE_DIM, _("Down shows more."),
			   CLIP_END);
	else if (page_facts_rows(&facts, a->w))
		page_facts_paint(s->w->view, &facts, &rest);
	facts_done(&facts);
	vec_free(&all);
}

static bool
validation_key(struct chapters *s, const struct key *k)
{
	struct scroll *scroll = page_state(s, &page_validation);

	if (s->focus == ON_RAIL)
		return false;
	if (k->action == ACTION_DOWN &&
	    (scroll->painted ? scroll->more : panel_warnings(s, s->page) > 1))
		scroll->first++;
	else if (k->action == ACTION_UP && scroll->first)
		scroll->first--;
	else
		return false;
	return true;
}

/* A test is a step, and counts by its worst result on any machine. */
static bool
validation_say(struct chapters *s, struct page_lines *out)
{
	enum { PASSED, WARNED, SKIPPED, FAILED, RESULTS };
	const struct task *trouble = panel_trouble(s);
	const struct step *step = NULL;
	size_t count[RESULTS] = { 0 };
	struct task *const *t;
	int worst = PASSED;

	if (trouble ? !has_failed(s, trouble) : panel_has_work(s) || !chapters_chapter(s)->n)
		return false;
	vec_each(t, &s->w->ws.plan->tasks) {
		if ((*t)->step->chapter != chapters_chapter(s)->chapter)
			continue;
		int result = has_failed(s, *t)               ? FAILED
			     : view_task_word(*t) != VIEW_OK ? SKIPPED
			     : view_warns(s->w->view, *t)    ? WARNED
							     : PASSED;

		if ((*t)->step == step)
			count[worst]--;
		worst = (*t)->step != step || result > worst ? result : worst;
		step = (*t)->step;
		count[worst]++;
	}
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	str_addf(&text, P_("%zu test passed", "%zu tests passed", count[PASSED]), count[PASSED]);
	if (count[WARNED])
		str_addf(&text, P_(", %zu gave a warning", ", %zu gave a warning", count[WARNED]),
			 count[WARNED]);
	if (count[SKIPPED])
		str_addf(&text, P_(", %zu did not run", ", %zu did not run", count[SKIPPED]),
			 count[SKIPPED]);
	if (count[FAILED])
		str_addf(&text, P_(", %zu failed.", ", %zu failed.", count[FAILED]), count[FAILED]);
	else
		str_add(&text, _(", none failed."));
	page_say(out, count[FAILED] ? ROLE_FAIL : count[WARNED] ? ROLE_WARN : ROLE_OK, text.s);
	return true;
}

static void
validation_close(struct chapters *s)
{
	*(struct scroll *)page_state(s, &page_validation) = (struct scroll){ 0 };
}

const struct page_type page_validation = {
	.id = "validation",
	.size = sizeof(struct scroll),
	.close = validation_close,
	.key = validation_key,
	.paint = validation_paint,
	.shows_warnings = true,
	.say = validation_say,
};
