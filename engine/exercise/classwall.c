/* What a class has predicted, beside what is measured: a lesson begins where the class was wrong. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/exercise/classroom.h"
#include "engine/exercise/stage.h"

/* The scale goes up to twice the measure, which so stands in its middle. */
enum { LABEL_COLUMNS = 14, HALF_COLUMNS = 28 };

/* The first answer is the prediction: later ones have seen the measure. -1 = none. */
static int64_t
predicted_ms(const struct trainee *t, const struct exercise *ex, const struct exercise_ask *a)
{
	const struct logbook_event *e;
	uint64_t seconds;
	vec_each(e, &t->book.events)
		if (!strcmp(e->exercise, ex->id) && !strcmp(e->what, "answer") && !strcmp(e->args[0], a->id))
			return str_to_u64(e->args[1], &seconds) && seconds < INT32_MAX ? (int64_t)seconds * 1000 : -1;
	return -1;
}

static bool
is_predicted(const struct classroom *c, const struct exercise *ex, const struct exercise_ask *a)
{
	struct trainee *const *t;
	vec_each(t, &c->trainees)
		if (a->takes == TAKES_SECONDS && predicted_ms(*t, ex, a) >= 0)
			return true;
	return false;
}

/* A digit says how many have answered so; the last column has all that lies beyond. */
static void
scale_add(const struct classroom *c, const struct exercise *ex, const struct exercise_ask *a,
	  int64_t measured_ms, struct str *out)
{
	unsigned counts[2 * HALF_COLUMNS + 1] = { 0 };
	CLEAN_STR seconds = STR_INIT(32);
	struct trainee *const *t;
	vec_each(t, &c->trainees) {
		int64_t ms = predicted_ms(*t, ex, a), column = (ms * HALF_COLUMNS + measured_ms / 2) / measured_ms;
		if (ms >= 0)
			counts[column < 2 * HALF_COLUMNS ? column : 2 * HALF_COLUMNS]++;
	}
	str_add(out, "  ");
	text_pad(out, _("predictions"), LABEL_COLUMNS);
	for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
		str_addc(out, ".123456789*"[counts[i] < 10 ? counts[i] : 10]);
	str_addf(out, "\n  %*s%-*s^ ", LABEL_COLUMNS, "", HALF_COLUMNS, "0 s");
	tenths_add(&seconds, measured_ms);
	str_addf(out, _("measured: %s s"), str_text(&seconds));
	str_addc(out, '\n');
}

static void
line_add(void *out, const char *text)
{
	str_addf(out, "%s\n", text);
}

static void
question_add(const struct classroom *c, const struct services *sv, const struct exercise *ex,
	     const struct exercise_ask *a, struct str *out)
{
	struct err err = { 0 };
	struct stage *s = stage_new(sv, ex, &(struct deal){ 0 }, stage_mistake_keep, &err);
	CLEANUP(freep) char *heading = xasprintf(_("%s: %s"), ex->id, said_text(&a->text));
	CLEAN_STR text = STR_INIT(2048);
	int64_t ms = 0;
	if (!s)
		return;
	if (stage_measure(s, &a->measure, &ms, &text, &err) && ms > 0) {
		stage_text(s, heading, &text);
		str_addc(out, '\n');
		text_wrap(str_text(&text), PAGE_COLUMNS, line_add, out);
		scale_add(c, ex, a, ms, out);
	}
	stage_free(s);
}

void
classroom_wall(const struct classroom *c, const struct services *sv, const struct course *course,
	       struct str *out)
{
	struct exercise *const *ex;
	const struct exercise_ask *a;
	vec_each(ex, &course->all)
		vec_each(a, &(*ex)->asks)
			if (is_predicted(c, *ex, a))
				question_add(c, sv, *ex, a, out);
}
