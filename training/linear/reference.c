/* Prints what a trainee looks up. */
#include "training/linear/reference.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/shared/reference.h"
#include "wizard/guide.h"

enum { TEXT_MAX = 64 * 1024 };

static void
glossary_add(struct str *out)
{
	for (const struct guide_entry *e = guide_words; e->title; e++) {
		str_addf(out, _("%s: %s"), _(e->title), _(e->text));
		str_addc(out, '\n');
	}
}

/* Those of the chapter, or without one those that the exercise shows. */
static void
steps_add(struct str *out, const struct tutor *t, const struct chapter *chapter)
{
	struct reference_steps steps = { 0 };

	reference_steps_fill(&steps, t);
	for (size_t i = 0; i < steps.all.n; i++)
		if (chapter ? steps.all.at[i]->chapter == chapter : i < steps.related)
			str_addf(out, "  x %s  %s\n", steps.all.at[i]->id, steps.all.at[i]->title);
	vec_free(&steps.all);
}

static void
explanation_add(struct str *out, const struct tutor *t, const char *name)
{
	const struct catalog *c = t->stage->ws.catalog;
	const struct chapter *chapter = catalog_chapter(c, name);
	const struct step *step = catalog_step(c, name);

	if (step) {
		str_addf(out, "%s\n", step->title);
		reference_step_add(out, t, step);
		return;
	}
	steps_add(out, t, chapter);
	if (chapter)
		return;
	str_add(out, _("x STEP explains a step, and x CHAPTER lists the steps of a chapter:"));
	for (size_t i = 0; i < c->steps.n; i++)
		if (!i || c->steps.at[i]->chapter != c->steps.at[i - 1]->chapter)
			str_addf(out, "%s %s", i ? "," : "", c->steps.at[i]->chapter->id);
	str_addc(out, '\n');
}

static void
line_print(void *ctx, const char *text)
{
	(void)ctx;
	printf("%s\n", text);
}

bool
linear_reference(const struct exercise_session *t, const char *typed)
{
	bool map = t->tutor.ex && !strcmp(typed, "m"), glossary = !strcmp(typed, "h");
	bool explain = t->tutor.ex && (!strcmp(typed, "x") || str_starts(typed, "x "));
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (!map && !glossary && !explain)
		return false;
	if (map)
		reference_map_add(&text, &t->tutor.stage->ws.model);
	else if (reference_closed(t))
		str_add(&text, reference_closed(t));
	else if (glossary)
		glossary_add(&text);
	else
		explanation_add(&text, &t->tutor, typed + 1 + strspn(typed + 1, " "));
	for (char *rest = text.s; rest && *rest;)
		text_wrap(strsep(&rest, "\n"), PAGE_COLUMNS, line_print, NULL);
	printf("\n");
	return true;
}

const char *
linear_reference_keys(const struct exercise_session *t)
{
	if (reference_closed(t))
		return _("m describes the cluster.");
	return _("m describes the cluster, h shows the glossary, x explains steps.");
}
