/* A class at a glance: who has solved what, and who is stuck where. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/plan/label.h"
#include "training/engine/classroom.h"

struct table {
	const struct classroom *c;
	const struct course *course;
	int columns, name_columns;
	struct str *out;
};

static void
line_add(void *out, const char *text)
{
	str_addf(out, "%s\n", text);
}

static void
indented_add(void *out, const char *text)
{
	str_addf(out, "    %s\n", text);
}

/* ---- the whole course ---- */

static void
now_add(const struct classwork *w, struct str *out)
{
	CLEAN_STR since = STR_INIT(64);
	int64_t minutes = (wall_now() - w->progress.began) / 60;

	exercise_full_name_add(w->ex, out);
	if (w->progress.solved || w->progress.shown) {
		str_addf(out, _(": %s"), progress_state(&w->progress));
		return;
	}
	if (minutes > 0 && minutes < INT32_MAX) {
		duration_add(&since, minutes * 60 * 1000);
		str_addf(out, _(", for %s"), str_text(&since));
	}
	if (w->progress.hints_seen)
		str_addf(out, P_(", %u hint", ", %u hints", w->progress.hints_seen),
			 w->progress.hints_seen);
}

static void
trainee_add(const struct table *t, const struct trainee *who)
{
	const struct classwork *w, *last = NULL;
	struct exercise *const *ex;
	size_t solved = 0, all = 0;

	vec_each(w, &t->c->works) {
		if (w->who != who || w->exam)
			continue;
		solved += w->progress.solved && !w->progress.solution_seen;
		if (!last || w->progress.last >= last->progress.last)
			last = w;
	}
	vec_each(ex, &t->course->all) {
		w = classroom_work(t->c, who, *ex);
		all += w || (*ex)->hyperv == (last && last->ex->hyperv);
	}
	CLEANUP(freep) char *total = xasprintf("%zu/%zu", solved, all);

	text_pad(t->out, who->name, t->name_columns + 1);
	text_pad(t->out, total, text_width(_("SOLVED")) + 2);
	if (last)
		now_add(last, t->out);
	else
		str_add(t->out, _("no exercise begun"));
	str_addc(t->out, '\n');
}

/* ---- one part on one platform ---- */

static bool
is_beside(const struct exercise *a, const struct exercise *b)
{
	return a->part == b->part && a->hyperv == b->hyperv;
}

static bool
part_is_begun(const struct table *t, const struct exercise *first, const struct trainee *who)
{
	const struct classwork *w;

	vec_each(w, &t->c->works)
		if (!w->exam && (!who || w->who == who) && is_beside(w->ex, first))
			return true;
	return false;
}

static char
mark_of(const struct classwork *w)
{
	if (!w)
		return '.';
	if (w->progress.solution_seen)
		return 's';
	if (!w->progress.solved)
		return '>';
	if (w->progress.missed)
		return 'p';
	return w->progress.hints_seen ? 'h' : '+';
}

static void
marks_add(const struct table *t, const struct exercise *first, const struct trainee *who)
{
	struct exercise *const *ex;
	size_t solved = 0, all = 0;

	text_pad(t->out, who->name, t->name_columns - 1);
	vec_each(ex, &t->course->all) {
		if (!is_beside(*ex, first))
			continue;
		char mark = mark_of(classroom_work(t->c, who, *ex));

		str_addf(t->out, "  %c", mark);
		solved += strchr("+hp", mark) != NULL;
		all++;
	}
	str_addf(t->out, "  %zu/%zu\n", solved, all);
}

/* The titles stand in two columns. */
static void
titles_add(const struct table *t, const struct exercise *first)
{
	struct exercise *const *ex;
	bool left = false;

	vec_each(ex, &t->course->all) {
		CLEAN_STR name = STR_INIT(512);

		if (!is_beside(*ex, first))
			continue;
		str_add(&name, "  ");
		exercise_name_add(*ex, &name);
		str_add(t->out, str_text(&name));
		left = !left && text_width(str_text(&name)) < PAGE_COLUMNS / 2;
		if (left)
			str_addf(t->out, "%*s", PAGE_COLUMNS / 2 - text_width(str_text(&name)), "");
		else
			str_addc(t->out, '\n');
	}
	while (left && t->out->s[t->out->len - 1] == ' ')
		t->out->s[--t->out->len] = '\0';
	str_add(t->out, left ? "\n" : "");
}

static void
part_add(const struct table *t, const struct exercise *first)
{
	struct exercise *const *ex;
	struct trainee *const *who;

	str_addc(t->out, '\n');
	course_part_add(first, t->out);
	str_add(t->out, first->hyperv ? " (Hyper-V)\n" : "\n");
	text_pad(t->out, _("TRAINEE"), t->name_columns - 1);
	vec_each(ex, &t->course->all)
		if (is_beside(*ex, first))
			str_addf(t->out, "%3d", (*ex)->rank);
	str_addf(t->out, "  %s\n", _("SOLVED"));
	vec_each(who, &t->c->trainees)
		if (part_is_begun(t, first, *who))
			marks_add(t, first, *who);
	titles_add(t, first);
}

/* ---- wrong answers ---- */

static void
answer_add(const struct table *t, const struct classwork *w, const struct logbook_event *e)
{
	const struct exercise_ask *a = exercise_ask(w->ex, e->args[LOGGED_QUESTION]);
	const char *given = e->args[LOGGED_ANSWER];
	const struct exercise_choice *c = a ? exercise_choice(a, given) : NULL;
	CLEAN_STR text = STR_INIT(4096);

	str_addf(&text, "%s ", a ? said_text(&a->text) : e->args[LOGGED_QUESTION]);
	str_addf(&text, a && a->takes == TAKES_SECONDS ? _("%s s") : "%s",
		 c ? said_text(&c->text) : given);
	str_add(&text, strcmp(e->args[LOGGED_MARK], "near") ? "" : _(" (close)"));
	text_wrap(str_text(&text), t->columns - 4, indented_add, t->out);
}

static void
answers_add(const struct table *t)
{
	const struct classwork *w;
	const struct logbook_event *e;
	bool any = false;

	vec_each(w, &t->c->works)
		for (size_t at = 0, n = 0;
		     !w->exam && (e = wrong_answer_next(&w->who->book, NULL, w->id, &at)); n++) {
			if (!any)
				str_addf(t->out, "\n%s\n", _("Wrong answers"));
			any = true;
			if (!n) {
				str_addf(t->out, "  %s, ", w->who->name);
				exercise_full_name_add(w->ex, t->out);
				str_addc(t->out, '\n');
			}
			answer_add(t, w, e);
		}
}

void
classroom_tables(const struct classroom *c, const struct course *course, int columns,
		 struct str *out)
{
	struct table t = { c, course, columns, text_width(_("TRAINEE")) + 1, out };
	struct trainee *const *who;
	struct exercise *const *ex;
	bool any = false;

	vec_each(who, &c->trainees)
		if (text_width((*who)->name) >= t.name_columns)
			t.name_columns = text_width((*who)->name) + 1;
	text_pad(out, _("TRAINEE"), t.name_columns + 1);
	str_addf(out, "%s  %s\n", _("SOLVED"), _("NOW AT"));
	vec_each(who, &c->trainees)
		trainee_add(&t, *who);
	vec_each(ex, &course->all) {
		if ((*ex)->rank != 1 || !part_is_begun(&t, *ex, NULL))
			continue;
		part_add(&t, *ex);
		any = true;
	}
	if (any) {
		str_addc(out, '\n');
		text_wrap(_("+ solved, h with hints, p prediction missed, s solution seen, "
			    "> in progress"), columns, line_add, out);
	}
	answers_add(&t);
}
