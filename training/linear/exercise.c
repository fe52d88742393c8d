/* Exercises as sentences and questions, one at a time: for screen readers, serial lines and logs.
 */
#include "training/linear/exercise.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/scriptversion.h"
#include "base/text.h"
#include "training/engine/work.h"
#include "engine/run/run.h"
#include "training/linear/reference.h"

enum { COLUMNS = 78 };

/* ---- saying and hearing ---- */

static void
line_print(void *ctx, const char *text)
{
	(void)ctx;
	printf("%s\n", text);
}

static void
say(const char *text)
{
	text_wrap(text, COLUMNS, line_print, NULL);
}

static void
say_err(const struct err *err)
{
	CLEAN_STR text = STR_INIT(1024);
	str_addf(&text, "%s. %s", err->what, err->hint);
	say(str_text(&text));
}

/* What was typed, without its end; false: nobody types any more. */
static bool
prompt_read(const char *prompt, char **line, size_t *size)
{
	printf("%s ", prompt);
	fflush(stdout);
	ssize_t n = getline(line, size, stdin);
	if (n < 0)
		return false;
	if (n && (*line)[n - 1] == '\n')
		(*line)[--n] = '\0';
	if (!isatty(STDIN_FILENO))
		printf("\n");
	return !script_version_take(*line) || prompt_read(prompt, line, size);
}

/* ---- the sandbox ---- */

static void
parts_say(const struct sandbox *b)
{
	for (int part = 0; part < SANDBOX_PARTS; part++) {
		CLEAN_STR id = STR_INIT(2 * NAME_SIZE);
		sandbox_part_id(b, part, &id);
		printf("  %d  %s, %s%s\n", part + 1, str_text(&id), sandbox_part_word(part),
		       sandbox_has_failed(b, part) ? _(" (failed)") : "");
	}
}

static void
events_say(const struct scene *s, size_t first)
{
	for (size_t i = first; i < s->events.n; i++) {
		CLEAN_STR text = STR_INIT(1024);
		scene_event_words(&s->events.at[i], &text);
		printf("%s\n", str_text(&text));
	}
}

static void
sandbox_act(struct sandbox *b, const char *typed)
{
	struct err err = { 0 };
	size_t known = b->scene.events.n;
	CLEAN_STR text = STR_INIT(2048);
	if (!*typed || !strcmp(typed, "?")) {
		parts_say(b);
		say(work_usage(&(struct exercise){ .tool = TOOL_FAILURES }));
		say(_("A part's number works too. Time passes only when you wait; "
		      "without SECONDS, until nothing changes any more."));
	} else if (work_sandbox_do(b, typed, NULL, &err)) {
		say_err(&err);
		return;
	}
	events_say(&b->scene, known);
	scene_words(&b->scene, &text);
	printf("%s\n", str_text(&text));
}

/* false: the program ends. */
static bool
sandbox_go(struct exercise_session *t, char **line, size_t *size)
{
	struct err err = { 0 };
	struct sandbox b;
	bool more;
	if (exercise_sandbox_open(t, &b, &err)) {
		say_err(&err);
		return true;
	}
	printf("\n%s\n", sandbox_title(&b));
	sandbox_act(&b, "?");
	while ((more = prompt_read(_("Command, ? parts, < back, q quit:"), line, size) &&
		       strcmp(*line, "q") != 0) && strcmp(*line, "<") != 0)
		if (!linear_reference(t, *line))
			sandbox_act(&b, *line);
	sandbox_done(&b);
	return more;
}

/* ---- an exercise ---- */

static void
sheet_line_say(const struct sheet_line *l)
{
	CLEAN_STR text = STR_INIT(4096);
	if (l->kind == SHEET_HEAD || l->kind == SHEET_GOALS)
		str_addf(&text, "\n%s", l->text);
	else if (l->kind == SHEET_LOOK)
		str_addf(&text, _("  r%zu shows: %s"), l->index + 1, l->text);
	else if (l->kind == SHEET_TOOL)
		str_addf(&text, "%s. %s", l->text, l->value);
	else if (l->kind == SHEET_NEXT)
		str_addf(&text, _("  n opens: %s"), l->text);
	else if (l->kind == SHEET_ASK && *l->value)
		str_addf(&text, _("  %zu. %s Your answer: %s"), l->index + 1, l->text, l->value);
	else if (l->kind == SHEET_ASK)
		str_addf(&text, "  %zu. %s", l->index + 1, l->text);
	else
		str_add(&text, l->text);
	printf("%s\n", str_text(&text));
}

static void
sheet_say(struct tutor *t)
{
	struct sheet s = { 0 };
	const struct sheet_line *l;
	CLEAN_STR title = STR_INIT(512);
	sheet_title(t->ex, &title);
	printf("\n%s\n\n", str_text(&title));
	sheet_fill(&s, t, COLUMNS, false);
	vec_each(l, &s.lines)
		sheet_line_say(l);
	sheet_done(&s);
	printf("\n");
}

/* The first question without an answer, else the first one with a wrong answer. */
static const struct exercise_ask *
ask_next(const struct tutor *t)
{
	const struct exercise_ask *a;
	if (!tutor_asks(t))
		return NULL;
	vec_each(a, &t->ex->asks)
		if (!t->progress.given[a - t->ex->asks.at])
			return a;
	vec_each(a, &t->ex->asks)
		if (!t->progress.shown && tutor_awaits(t, (size_t)(a - t->ex->asks.at)))
			return a;
	return NULL;
}

static void
ask_say(const struct tutor *t, const struct exercise_ask *a)
{
	CLEAN_STR text = STR_INIT(1024);
	stage_text(t->stage, said_text(&a->text), &text);
	say(str_text(&text));
	for (size_t i = 0; i < a->choices.n; i++) {
		CLEAN_STR choice = STR_INIT(1024);
		str_addf(&choice, "  %zu  ", i + 1);
		stage_text(t->stage, said_text(&judge_choice(t->stage, a, i)->text), &choice);
		printf("%s\n", str_text(&choice));
	}
	say(a->takes == TAKES_MACHINE   ? _("Type the name of a machine.")
	    : a->takes == TAKES_SECONDS ? _("Type a number of seconds.")
				    : _("Type the number of a choice."));
}

static void
look_say(struct tutor *t, const char *typed, struct err *err)
{
	uint64_t n = 0;
	const struct exercise_typed *look =
		str_to_u64(typed, &n) && n ? exercise_look(t->ex, (size_t)n - 1) : NULL;
	CLEAN_STR command = STR_INIT(4096);
	CLEAN_STR text = STR_INIT(64 * 1024);
	if (!look) {
		say(_("There is no output with this number."));
		return;
	}
	sheet_look(t->stage, look, true, &command, &text);
	printf("%s\n", text.len ? str_text(&text) : _("No output."));
	tutor_look(t, (size_t)n - 1, err);
}

/* "t" starts the machines, "t hv-1" opens a shell there. */
static void
machines_act(struct tutor *t, const char *typed, struct err *err)
{
	const struct exercise *other = tutor_displaces(t);
	if (other && strcmp(typed, "t!") != 0) {
		err_set(err, E_INPUT, _("the lab VMs are in use by the unsolved exercise '%s'"),
			other->id);
		err_hint(err, _("Type t! to abandon that exercise."));
	} else if (!tutor_machines(t, err) && typed[1] == ' ') {
		printf(_("\nShell on %s; type 'exit' to return to the exercise.\n"), typed + 2);
		practice_shell(&t->stage->practice, typed + 2, err);
	}
}

static void
command_do(struct tutor *t, const char *typed, struct err *err)
{
	const struct sandbox *b = &t->stage->work->sandbox;
	size_t known = b->scene.events.n;
	if (*typed && strcmp(typed, "?") != 0)
		tutor_do(t, typed, err);
	else if (t->ex->tool == TOOL_FAILURES)
		parts_say(b);
	events_say(&b->scene, known);
}

static void
act(struct tutor *t, const struct exercise_ask *a, const char *typed)
{
	struct err err = { 0 };
	if (*typed == 'r' && typed[1] >= '0' && typed[1] <= '9') {
		look_say(t, typed + 1, &err);
	} else {
		if (!strcmp(typed, "i"))
			tutor_hint(t, &err);
		else if (!strcmp(typed, "s"))
			tutor_show(t, &err);
		else if (t->set && !strcmp(typed, "c"))
			tutor_check(t, &err);
		else if (tutor_has_machines(t) && *typed == 't' && strchr(" !", typed[1]))
			machines_act(t, typed, &err);
		else if (!strcmp(typed, "u") && t->stage->deal.place && !t->set)
			machines_act(t, "t", &err);
		else if (!strcmp(typed, "u"))
			tutor_reset(t, &err);
		else if (t->ex->tool && !a)
			command_do(t, typed, &err);
		else if (a && *typed && strcmp(typed, "?") != 0)
			tutor_answer(t, a, typed, &err);
		if (!err.code)
			sheet_say(t);
	}
	if (err.code)
		say_err(&err);
}

/* false: the program ends. */
static bool
exercise_do(struct exercise_session *t, char **line, size_t *size)
{
	sheet_say(&t->tutor);
	for (;;) {
		const struct exercise_ask *a = ask_next(&t->tutor);
		if (a)
			ask_say(&t->tutor, a);
		if (tutor_has_machines(&t->tutor))
			say(t->tutor.set ? _("t MACHINE opens a shell there, c checks your work.")
					 : _("t starts the lab VMs for this exercise."));
		say(linear_reference_keys(t));
		if (!prompt_read(t->tutor.paper
				  ? _("Answer, < back:")
				  : t->tutor.ex->tool && !a
				  ? _("Command, i hint, s solution, u start over, < back, q quit:")
				  : _("Answer, i hint, s solution, u start over, < back, q quit:"),
			  line, size) ||
		    !strcmp(*line, "q"))
			return false;
		if (!strcmp(*line, "<"))
			return true;
		if (linear_reference(t, *line))
			continue;
		bool moves_on = !strcmp(*line, "n") &&
				(!a || t->tutor.progress.given[a - t->tutor.ex->asks.at]);
		const struct exercise *next = moves_on ? tutor_next(&t->tutor) : NULL;
		struct err err = { 0 };
		if (!next) {
			act(&t->tutor, a, *line);
			continue;
		}
		tutor_leave(&t->tutor);
		if (tutor_open(&t->tutor, next, &err)) {
			say_err(&err);
			return true;
		}
		sheet_say(&t->tutor);
	}
}

/* ---- the list ---- */

static void
list_say(const struct exercise_session *t)
{
	int part = 0;
	struct exercise *const *ex;
	CLEAN_STR exam = STR_INIT(256);
	exercise_exam_add(t, &exam);
	printf("\n%s\n", exam.len ? str_text(&exam) : _("Exercises"));
	if (exercise_has_sandbox(t))
		printf("  %s\n",
		       _("sandbox: start here, and break a simulated cluster as you like"));
	vec_each(ex, &t->course.all) {
		struct progress p;
		CLEAN_STR words = STR_INIT(256), heading = STR_INIT(512), name = STR_INIT(128);
		if (!exercise_is_open(t, *ex))
			continue;
		course_part_add(*ex, &heading);
		if ((*ex)->part != part)
			printf("%s\n", str_text(&heading));
		part = (*ex)->part;
		exercise_number_add(*ex, &name);
		str_addf(&name, " %s", (*ex)->id);
		progress_read(&t->tutor.book, *ex, tutor_examines(&t->tutor), &p);
		progress_words(&p, &words);
		printf(_("  %s: %s, %d minutes%s%s\n"), str_text(&name), said_text(&(*ex)->title),
		       (*ex)->minutes, words.len ? "; " : "", str_text(&words));
	}
}

/* A plain id means the variant that the list shows. */
static const struct exercise *
exercise_typed_name(const struct exercise_session *t, const char *name)
{
	const struct exercise *ex = course_find(&t->course, name);
	if (ex && ex->twin && !exercise_is_open(t, ex) && exercise_is_open(t, ex->twin))
		return ex->twin;
	return ex;
}

static void
list_go(struct exercise_session *t, bool sandbox)
{
	CLEANUP(freep) char *line = NULL;
	size_t size = 0;
	bool more = !sandbox || sandbox_go(t, &line, &size);
	while (more) {
		struct err err = { 0 };
		list_say(t);
		if (!prompt_read(_("Name or number of an exercise, q quit:"), &line, &size) ||
		    !strcmp(line, "q"))
			return;
		const struct exercise *ex = exercise_typed_name(t, line);
		if (!ex && exercise_has_sandbox(t) && word_in("sandbox 0", line))
			more = sandbox_go(t, &line, &size);
		else if (!ex)
			say(_("There is no such exercise."));
		else if (!tutor_examines(&t->tutor) && t->exam_only)
			say(_("The exam is over."));
		else if (tutor_open(&t->tutor, ex, &err))
			say_err(&err);
		else
			more = exercise_do(t, &line, &size);
		tutor_leave(&t->tutor);
	}
}

int
exercise_linear(const struct exercise_setup *setup)
{
	struct exercise_session t = { 0 };
	int code = exercise_session_begin(&t, setup);
	if (!code)
		list_go(&t, setup->sandbox && exercise_has_sandbox(&t));
	exercise_session_end(&t);
	return code;
}
