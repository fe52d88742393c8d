/* bascule exercise report: a class for its teacher. */
#include "training/cli/exercises.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "cli/session.h"
#include "cli/terminal.h"
#include "cli/verb.h"
#include "training/engine/classroom.h"

enum { REPORT_MAX = 16 * 1024 * 1024, MISTAKES_SHOWN = 5 };

/* The recorded commands, from 1, in the order in which they were read. */
static json_t *
looks_json(const struct classwork *w)
{
	const struct logbook_event *e;
	json_t *looks = json_array();
	uint64_t n;
	vec_each(e, &w->who->book.events)
		if (!w->exam && !strcmp(e->exercise, w->id) && !strcmp(e->what, "look") &&
		    str_to_u64(e->args[LOGGED_NUMBER], &n) && exercise_look(w->ex, n))
			json_array_append_new(looks, json_integer((json_int_t)n + 1));
	return looks;
}

static json_t *
wrong_json(const struct classwork *w)
{
	const struct exam *exam = w->exam ? &w->exam->exam : NULL;
	const struct logbook_event *e;
	json_t *all = json_array();
	for (size_t at = 0; (e = wrong_answer_next(&w->who->book, exam, w->id, &at));) {
		json_t *one = json_object();
		jsonl_text(one, "question", e->args[LOGGED_QUESTION]);
		jsonl_text(one, "answer", e->args[LOGGED_ANSWER]);
		jsonl_text(one, "mark", e->args[LOGGED_MARK]);
		json_array_append_new(all, one);
	}
	return all;
}

static void
work_json(const struct classwork *w)
{
	json_t *o = json_object();
	jsonl_text(o, "event", "exercise-work");
	jsonl_text(o, "trainee", w->who->name);
	jsonl_text(o, "exercise", w->id);
	json_object_set_new(o, "exam", json_boolean(w->exam != NULL));
	json_object_set_new(o, "solved", json_boolean(w->progress.solved && !w->progress.missed));
	json_object_set_new(o, "shown", json_boolean(w->progress.solution_seen));
	json_object_set_new(o, "hints", json_integer(w->progress.hints_seen));
	json_object_set_new(o, "answers", json_integer(w->progress.tries));
	json_object_set_new(o, "checks", json_integer(w->progress.checks));
	json_object_set_new(o, "looks", looks_json(w));
	json_object_set_new(o, "began", json_integer(w->progress.began));
	json_object_set_new(o, "last", json_integer(w->progress.last));
	json_object_set_new(o, "wrong", wrong_json(w));
	if (w->exam) {
		json_object_set_new(o, "sitting", json_integer((json_int_t)w->exam->column + 1));
		json_object_set_new(o, "seed", json_integer(w->exam->exam.seed));
	}
	if (w->exam && w->exam->points >= 0)
		json_object_set_new(o, "points", json_real((double)w->exam->points / 1000));
	jsonl_write(stdout, o);
}

static void
work_line(const struct classwork *w)
{
	CLEAN_STR line = STR_INIT(1024);
	CLEAN_STR wrong = STR_INIT(2048);
	str_addf(&line, "%-12s %-11s ", w->who->name, w->id);
	str_addf(&line, P_("exam, %u answer", "exam, %u answers", w->progress.tries),
		 w->progress.tries);
	printf("%s\n", str_text(&line));
	classwork_wrong(w, &wrong);
	if (wrong.len)
		printf(_("  wrong answers: %s\n"), str_text(&wrong));
}

static void
exam_print(const struct classroom *c, size_t column)
{
	const struct classwork *w;
	printf("\n%s\n", c->exams.at[column]);
	vec_each(w, &c->works) {
		CLEAN_STR points = STR_INIT(32);
		if (!w->exam || w->exam->column != column)
			continue;
		work_line(w);
		if (w->exam->points < 0 ||
		    (w + 1 < c->works.at + c->works.n && w[1].exam == w->exam))
			continue;
		tenths_add(&points, w->exam->points);
		printf(_("%s: exam, %s out of 20\n"), w->who->name, str_text(&points));
	}
}

static void
line_put(void *ctx, const char *text)
{
	(void)ctx;
	printf("  %s\n", text);
}

static void
class_print(const struct classroom *c, const struct course *course)
{
	CLEAN_STR tables = STR_INIT(REPORT_MAX);
	classroom_tables(c, course, terminal_columns() - 1, &tables);
	fputs(str_text(&tables), stdout);
	for (size_t i = 0; i < c->exams.n; i++)
		exam_print(c, i);
	if (c->mistakes.n)
		printf("\n%s\n", _("Most frequent errors"));
	for (size_t i = 0; i < c->mistakes.n && i < MISTAKES_SHOWN; i++) {
		const struct classmistake *m = &c->mistakes.at[i];
		CLEAN_STR text = STR_INIT(4096);
		classmistake_add(m, &text);
		text_wrap(str_text(&text), terminal_columns() - 4, line_put, NULL);
	}
}

static int
class_write(const struct teaching *t, const struct classroom *c, struct err *err)
{
	CLEAN_STR text = STR_INIT(REPORT_MAX);
	const struct classwork *w;
	if (t->o->html) {
		classroom_html(c, t->sv, &t->course, &text);
		return file_write(t->o->html, str_text(&text), text.len, 0644, err);
	}
	if (t->o->csv) {
		classroom_csv(c, &text);
		fwrite(str_text(&text), 1, text.len, stdout);
	} else if (t->o->json) {
		vec_each(w, &c->works)
			work_json(w);
	} else {
		class_print(c, &t->course);
		classroom_wall(c, t->sv, &t->course, &text);
		fputs(str_text(&text), stdout);
	}
	return 0;
}

int
exercise_report(struct teaching *t)
{
	struct classroom c;
	struct err err = { 0 };
	classroom_read(&c, &t->course, t->o->words.at + 1, t->o->words.n - 1, exercise_mistake,
		       NULL);
	int code = c.refused ? EXIT_UNTOLD : EXIT_DONE;
	if (class_write(t, &c, &err)) {
		err_print(&err);
		code = err_exit(&err);
	}
	classroom_done(&c);
	return code;
}
