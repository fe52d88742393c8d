/* bascule exercise start, check, look, hint, show, reset, answer and exam: an exercise done by
 * commands. */
#include "training/cli/exercises.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "cli/session.h"
#include "cli/terminal.h"
#include "cli/verb.h"
#include "training/engine/goal.h"
#include "training/engine/sheet.h"
#include "training/engine/work.h"

/* ---- telling ---- */

static void
ask_print(const struct tutor *t, const struct sheet_line *l)
{
	const struct exercise_ask *a = &t->ex->asks.at[l->index];
	CLEAN_STR line = STR_INIT(4096);
	str_addf(&line, "  %s  %s", a->id, l->text);
	if (*l->value)
		str_addf(&line, "  = %s", l->value);
	printf("%s\n", str_text(&line));
}

/* An exercise in a printed command, with the options that lead to the same machines. */
static char *
arguments_of(const char *id, const struct options *o)
{
	CLEAN_STR text = STR_INIT(8192);

	str_add(&text, id);
	if (o->world != WORLD_REAL)
		str_addf(&text, " --world=%s", option_worlds[o->world]);
	if (o->platform >= 0)
		str_addf(&text, " --platform=%s", option_platforms[o->platform]);
	if (o->seed)
		str_addf(&text, " --seed=%d", o->seed);
	if (o->from) {
		str_add(&text, " --from");
		shell_word_add(&text, o->from);
	}
	return str_steal(&text);
}

static void
line_print(const struct tutor *t, const struct sheet_line *l, const struct options *o)
{
	CLEANUP(freep) char *args = arguments_of(l->kind == SHEET_NEXT ? l->value : t->ex->id, o);

	switch (l->kind) {
	case SHEET_HEAD:
	case SHEET_GOALS:
		printf("\n%s\n", l->text);
		break;
	case SHEET_LOOK:
		printf("  %zu  %s%s%s\n", l->index + 1, l->text, *l->value ? "  · " : "", l->value);
		break;
	case SHEET_ASK:
		ask_print(t, l);
		break;
	case SHEET_CHOICE:
		printf("       %zu  %s\n", l->index + 1, l->text);
		break;
	case SHEET_TOOL:
		printf(_("%s: bascule exercise do %s COMMAND\n"), l->text, args);
		printf("%s\n", l->value);
		break;
	case SHEET_NEXT:
		printf("  %s\n  bascule exercise start %s\n", l->text, args);
		break;
	default:
		printf("%s\n", l->text);
	}
}

static void
events_print(const struct scene *s)
{
	const struct scene_event *e;
	if (s->events.n)
		printf("\n%s\n", _("Events"));
	vec_each(e, &s->events) {
		CLEAN_STR text = STR_INIT(1024);
		scene_event_words(e, &text);
		printf("%s\n", str_text(&text));
	}
}

static int
sheet_print(struct tutor *t, const struct options *o)
{
	CLEANUP(freep) char *args = arguments_of(t->ex->id, o);
	struct sheet s = { 0 };
	const struct sheet_line *l;
	CLEAN_STR title = STR_INIT(512);
	sheet_title(t->ex, &title);
	printf("%s\n\n", str_text(&title));
	sheet_fill(&s, t, terminal_columns() - 2, true);
	vec_each(l, &s.lines)
		line_print(t, l, o);
	sheet_done(&s);
	if (t->ex->tool == TOOL_FAILURES)
		events_print(&t->stage->work->sandbox.scene);
	if (t->stage->deal.place && !t->set)
		printf(_("\nTo start the machines: bascule exercise start %s\n"), args);
	else if (t->set && !tutor_solved(t))
		printf(_("\nOpen a shell:    bascule exercise shell MACHINE\nCheck your work: bascule exercise check %s\n"),
		       args);
	else if (t->set)
		printf(_("\nTo switch the machines off: bascule exercise stop\n"));
	return tutor_solved(t) || t->paper ? EXIT_DONE : EXIT_TODO;
}

static json_t *
goals_json(const struct tutor *t)
{
	json_t *goals = json_array();
	for (size_t i = 0; t->stage->outcomes && i < t->ex->goals.n; i++) {
		const struct outcome *o = &t->stage->outcomes[i];
		CLEAN_STR title = STR_INIT(1024);
		json_t *one = json_object();
		goal_title(t->stage, &t->ex->goals.at[i], &title);
		jsonl_text(one, "expected", str_text(&title));
		jsonl_text(one, "found", sheet_found(t, o));
		json_object_set_new(one, "reached", o->state ? json_boolean(o->state == OUTCOME_GREEN) : json_null());
		json_array_append_new(goals, one);
	}
	return goals;
}

static int
sheet_json(struct tutor *t)
{
	json_t *o = json_object(), *asks = json_object();
	const struct exercise_ask *a;
	jsonl_text(o, "event", "exercise-sheet");
	jsonl_text(o, "exercise", t->ex->id);
	json_object_set_new(o, "solved", json_boolean(tutor_solved(t)));
	json_object_set_new(o, "shown", json_boolean(t->progress.shown));
	if (tutor_solved(t) && tutor_next(t))
		jsonl_text(o, "next", tutor_next(t)->id);
	json_object_set_new(o, "hints", json_integer(t->progress.hints));
	vec_each(a, &t->ex->asks) {
		size_t i = (size_t)(a - t->ex->asks.at);
		json_t *one = json_object();
		jsonl_text(one, "answer", t->progress.given[i]);
		jsonl_text(one, "mark", tutor_judges(t) ? t->progress.marks[i] : NULL);
		json_object_set_new(asks, a->id, one);
	}
	json_object_set_new(o, "questions", asks);
	jsonl_text(o, "place", exercise_place_ids[t->stage->deal.place]);
	json_object_set_new(o, "goals", goals_json(t));
	jsonl_write(stdout, o);
	return tutor_solved(t) || t->paper ? EXIT_DONE : EXIT_TODO;
}

/* ---- doing ---- */

/* What somebody has done on the machines of another exercise is not thrown away unasked. */
static int
machines_free(const struct tutor *t, struct err *err)
{
	const struct exercise *other = t->stage->deal.place ? tutor_displaces(t) : NULL;
	if (!other)
		return 0;
	err_set(err, E_INPUT, _("the lab VMs are in use by exercise '%s', which is not solved yet"),
		other->id);
	err_hint(err, _("Stop that exercise first: bascule exercise stop"));
	return E_INPUT;
}

/* "where=hv-2" */
static int
answers_take(struct teaching *t, struct tutor *tutor, struct err *err)
{
	for (size_t i = 2; i < t->o->words.n; i++) {
		const char *word = t->o->words.at[i], *is = strchr(word, '=');
		CLEANUP(freep) char *id = xstrndup(word, is ? (size_t)(is - word) : strlen(word));
		const struct exercise_ask *a = exercise_ask(tutor->ex, id);
		if (!a || !is) {
			err_set(err, E_INPUT, _("'%s' does not match any question of '%s'"), word,
				tutor->ex->id);
			err_hint(err,
				 _("Use QUESTION=ANSWER; 'bascule exercise check %s' lists the "
				   "questions."),
				 tutor->ex->id);
			return E_INPUT;
		}
		if (tutor_answer(tutor, a, is + 1, err))
			return err->code;
	}
	return 0;
}

static void
command_take(struct teaching *t, struct tutor *tutor, struct err *err)
{
	CLEAN_STR command = STR_INIT(4096);
	for (size_t i = 2; i < t->o->words.n; i++)
		str_addf(&command, "%s%s", i > 2 ? " " : "", t->o->words.at[i]);
	for (char *rest = command.s, *one; !err->code && (one = strsep(&rest, ";"));) {
		for (size_t n = strlen(one); n && one[n - 1] == ' ';)
			one[--n] = '\0';
		tutor_do(tutor, one + strspn(one, " "), err);
	}
}

static int
look_print(struct teaching *t, struct tutor *tutor, struct err *err)
{
	uint64_t n = 0;
	const char *word = t->o->words.n > 2 ? t->o->words.at[2] : "";
	const struct exercise_typed *typed =
		str_to_u64(word, &n) && n ? exercise_look(tutor->ex, (size_t)n - 1) : NULL;
	CLEAN_STR command = STR_INIT(4096);
	CLEAN_STR text = STR_INIT(64 * 1024);
	if (!typed) {
		err_set(err, E_INPUT, _("there is no recorded command number '%s'"), word);
		err_hint(err, _("'bascule exercise check %s' lists the numbers."), tutor->ex->id);
		return exercise_failed(err);
	}
	if (tutor_look(tutor, (size_t)n - 1, err))
		return exercise_failed(err);
	sheet_look(tutor->stage, typed, true, &command, &text);
	if (!t->o->json) {
		printf("%s\n%s\n", str_text(&command), str_text(&text));
		return EXIT_DONE;
	}
	json_t *o = json_object();
	jsonl_text(o, "event", "exercise-look");
	jsonl_text(o, "command", str_text(&command));
	jsonl_text(o, "text", str_text(&text));
	jsonl_write(stdout, o);
	return EXIT_DONE;
}

static int
work(struct teaching *t, struct tutor *tutor)
{
	const char *act = t->o->words.at[0];
	struct exercise *ex = exercise_named(t, t->o->words.at[1]);
	struct err err = { 0 };
	if (!ex)
		return EXIT_INPUT;
	if (tutor_open(tutor, ex, &err))
		return exercise_failed(&err);
	if (!strcmp(act, "look"))
		return look_print(t, tutor, &err);
	if (!strcmp(act, "answer"))
		answers_take(t, tutor, &err);
	else if (!strcmp(act, "do"))
		command_take(t, tutor, &err);
	else if (!strcmp(act, "hint"))
		tutor_hint(tutor, &err);
	else if (!strcmp(act, "show"))
		tutor_show(tutor, &err);
	else if (!strcmp(act, "reset") && !machines_free(tutor, &err))
		tutor_reset(tutor, &err);
	else if (!strcmp(act, "start") && tutor->stage->deal.place && !machines_free(tutor, &err))
		tutor_machines(tutor, &err);
	else if (!strcmp(act, "check"))
		tutor_check(tutor, &err);
	if (err.code)
		return exercise_failed(&err);
	return t->o->json ? sheet_json(tutor) : sheet_print(tutor, t->o);
}

int
exercise_work(struct teaching *t)
{
	const struct venue venue = exercise_venue(t->o);
	struct tutor tutor;
	struct err err = { 0 };
	int code = tutor_init(&tutor, t->sv, &t->course, &venue, &err) ? exercise_failed(&err) : work(t, &tutor);
	tutor_done(&tutor);
	return code;
}

/* ---- an exam ---- */

static int
exam_ids(struct teaching *t, struct str *ids)
{
	for (size_t i = 1; i < t->o->words.n; i++) {
		const struct exercise *ex = exercise_named(t, t->o->words.at[i]);
		if (!ex)
			return EXIT_INPUT;
		if (!(ex->places & 1u << PLACE_SIMULATED)) {
			input_refused(_("bascule: '%s' needs lab VMs and cannot be part of an exam\n"),
				      ex->id);
			return EXIT_INPUT;
		}
		if (ex->tool || ex->panel) {
			input_refused(_("bascule: '%s' is hands-on "
					"and cannot be part of an exam\n"), ex->id);
			return EXIT_INPUT;
		}
		str_addf(ids, "%s%s", ids->len ? "," : "", ex->id);
	}
	if (!ids->cut)
		return EXIT_DONE;
	input_refused(_("bascule: too many exercises for one exam\n"));
	return EXIT_INPUT;
}

static int
exam_json(struct tutor *tutor)
{
	json_t *o = json_object();
	jsonl_text(o, "event", "exam");
	json_object_set_new(o, "began", json_integer(tutor->exam.began));
	json_object_set_new(o, "over", json_boolean(!tutor_examines(tutor)));
	jsonl_write(stdout, o);
	return tutor_examines(tutor) ? EXIT_TODO : EXIT_DONE;
}

static int
exam_tell(struct tutor *tutor, bool json)
{
	CLEAN_STR points = STR_INIT(32);
	const struct logbook_event *e;
	struct err err = { 0 };
	if (!tutor->exam.began) {
		input_refused(_("bascule: no exam has been started; start one with 'bascule "
				"exercise exam ID…'\n"));
		return EXIT_INPUT;
	}
	if (json)
		return exam_json(tutor);
	if (tutor_examines(tutor)) {
		printf(_("Exam: %s. %lld min left. No help, one answer per question.\n"),
		       tutor->exam.ids, (long long)(tutor_left(tutor) + 59) / 60);
		return EXIT_TODO;
	}
	int64_t score = exam_points(&tutor->book, &tutor->exam, tutor->course, &err);
	if (score < 0)
		return exercise_failed(&err);
	tenths_add(&points, score);
	printf(_("The exam is over. Score: %s out of 20.\n"), str_text(&points));
	for (size_t at = 0; (e = wrong_answer_next(&tutor->book, &tutor->exam, NULL, &at));)
		printf(strcmp(e->args[LOGGED_MARK], "near") ? _("Wrong: %s, question '%s'\n")
						  : _("Close: %s, question '%s'\n"),
		       e->exercise, e->args[LOGGED_QUESTION]);
	return EXIT_DONE;
}

int
exercise_exam(struct teaching *t)
{
	const struct venue venue = exercise_venue(t->o);
	struct tutor tutor;
	struct err err = { 0 };
	CLEAN_STR ids = STR_INIT(250);
	int code = exam_ids(t, &ids);
	if (code)
		return code;
	code = tutor_init(&tutor, t->sv, &t->course, &venue, &err);
	if (!code && ids.len)
		code = tutor_exam(&tutor, str_text(&ids), (unsigned)t->o->seed,
				  t->o->minutes, &err);
	code = code ? exercise_failed(&err) : exam_tell(&tutor, t->o->json);
	tutor_done(&tutor);
	return code;
}
