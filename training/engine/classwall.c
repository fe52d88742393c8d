/* What a class has predicted, beside what is measured: a lesson begins where the class was wrong. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/engine/classroom.h"
#include "training/engine/stage.h"

enum { LABEL_COLUMNS = 14 };

/* The number in the first event of this kind about the question. -1 = none. */
static int64_t
first_number(const struct trainee *t, const struct exercise *ex, const struct exercise_ask *a,
	     const char *what)
{
	const struct logbook_event *e;
	uint64_t n;
	vec_each(e, &t->book.events)
		if (!strcmp(e->exercise, ex->id) && !strcmp(e->what, what) &&
		    !strcmp(e->args[LOGGED_QUESTION], a->id))
			return str_to_u64(e->args[LOGGED_ANSWER], &n) && n < INT32_MAX ? (int64_t)n
										       : -1;
	return -1;
}

/* The first answer is the prediction: later ones have seen the measure. Negative = none. */
static int64_t
predicted_ms(const struct trainee *t, const struct exercise *ex, const struct exercise_ask *a)
{
	return first_number(t, ex, a, "answer") * 1000;
}

/* The mean of the drills that the trainees have watched on their own clusters. 0 = none. */
static int64_t
watched_ms(const struct classroom *c, const struct exercise *ex, const struct exercise_ask *a)
{
	struct trainee *const *t;
	int64_t sum = 0, n = 0;
	vec_each(t, &c->trainees) {
		int64_t ms = first_number(*t, ex, a, "measured");
		sum += ms > 0 ? ms : 0;
		n += ms > 0;
	}
	return n ? sum / n : 0;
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

static void
predictions_count(const struct classroom *c, const struct exercise *ex,
		  const struct exercise_ask *a, struct wall *w)
{
	struct trainee *const *t;
	vec_each(t, &c->trainees) {
		int64_t ms = predicted_ms(*t, ex, a);
		int64_t column = (ms * WALL_HALF + w->measured_ms / 2) / w->measured_ms;
		if (ms >= 0)
			w->counts[column < WALL_COLUMNS ? column : WALL_COLUMNS - 1]++;
	}
}

static void
question_add(const struct classroom *c, const struct services *sv, const struct exercise *ex,
	     const struct exercise_ask *a, void (*add)(struct str *out, const struct wall *w),
	     struct str *out)
{
	struct err err = { 0 };
	struct stage *s = stage_new(sv, ex, &(struct deal){ 0 }, note_keep_first, &err);
	CLEAN_STR name = STR_INIT(512);
	exercise_full_name_add(ex, &name);
	CLEANUP(freep) char *heading = xasprintf(_("%s: %s"), str_text(&name), said_text(&a->text));
	CLEAN_STR text = STR_INIT(2048);
	struct wall w = { .measured_ms = watched_ms(c, ex, a) };
	if (!s)
		return;
	if ((w.measured_ms || stage_measure(s, &a->measure, &w.measured_ms, &text, &err)) &&
	    w.measured_ms > 0) {
		stage_text(s, heading, &text);
		w.heading = str_text(&text);
		predictions_count(c, ex, a, &w);
		add(out, &w);
	}
	stage_free(s);
}

void
classroom_walls(const struct classroom *c, const struct services *sv, const struct course *course,
		void (*add)(struct str *out, const struct wall *w), struct str *out)
{
	struct exercise *const *ex;
	const struct exercise_ask *a;
	vec_each(ex, &course->all)
		vec_each(a, &(*ex)->asks)
			if (is_predicted(c, *ex, a))
				question_add(c, sv, *ex, a, add, out);
}

static void
line_add(void *out, const char *text)
{
	str_addf(out, "%s\n", text);
}

/* A digit says how many have answered so. */
static void
scale_add(struct str *out, const struct wall *w)
{
	CLEAN_STR seconds = STR_INIT(32);
	str_addc(out, '\n');
	text_wrap(w->heading, PAGE_COLUMNS, line_add, out);
	str_add(out, "  ");
	text_pad(out, _("predictions"), LABEL_COLUMNS);
	for (size_t i = 0; i < WALL_COLUMNS; i++)
		str_addc(out, ".123456789*"[w->counts[i] < 10 ? w->counts[i] : 10]);
	str_addf(out, "\n  %*s%-*s^ ", LABEL_COLUMNS, "", WALL_HALF, "0 s");
	tenths_add(&seconds, w->measured_ms);
	str_addf(out, _("measured: %s s"), str_text(&seconds));
	str_addc(out, '\n');
}

void
classroom_wall(const struct classroom *c, const struct services *sv, const struct course *course,
	       struct str *out)
{
	classroom_walls(c, sv, course, scale_add, out);
}
