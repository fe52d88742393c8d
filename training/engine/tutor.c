/* A trainee's way through an exercise. */
#include "training/engine/tutor.h"

#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/wall.h"
#include "training/engine/goal.h"
#include "training/engine/work.h"

enum { EXAM_MINUTES = 60 };

/* ---- the logbook ---- */

static int
book_reread(struct tutor *t, struct err *err)
{
	logbook_done(&t->book);
	int code = logbook_read(&t->book, err);
	exam_read(&t->book, &t->exam);
	if (t->ex)
		progress_read(&t->book, t->ex, t->paper, &t->progress);
	return code;
}

static int
note_down(struct tutor *t, const char *what, const char *const *args, struct err *err)
{
	int code = logbook_write(t->ex->id, what, args, err);
	return code ? code : book_reread(t, err);
}

int
tutor_init(struct tutor *t, const struct services *sv, const struct course *course,
	   const struct venue *venue, struct err *err)
{
	*t = (struct tutor){ .sv = sv, .course = course, .venue = *venue };
	return book_reread(t, err);
}

void
tutor_done(struct tutor *t)
{
	tutor_close(t);
	logbook_done(&t->book);
}

/* ---- an exam ---- */

/* To its last minute, for those who are ready as well: their neighbours are not. */
int64_t
tutor_left(const struct tutor *t)
{
	int64_t left = t->exam.began + t->exam.minutes * INT64_C(60) - wall_now();
	return t->exam.began && left > 0 ? left : 0;
}

bool
tutor_examines(const struct tutor *t)
{
	return tutor_left(t) > 0;
}

int
tutor_exam(struct tutor *t, const char *ids, unsigned seed, int minutes, struct err *err)
{
	char number[16], time[16], questions[16];
	snprintf(number, sizeof number, "%u", seed);
	snprintf(time, sizeof time, "%d", minutes > 0 ? minutes : EXAM_MINUTES);
	snprintf(questions, sizeof questions, "%u", exam_questions(ids, t->course));
	if (t->exam.began && t->exam.seed == seed && !strcmp(t->exam.ids, ids)) {
		if (minutes <= t->exam.minutes)
			return 0; /* the connection was lost, or it is over: the clock ran on */
		int code = logbook_write("-", "extend", (const char *const[]){ time, NULL }, err);
		return code ? code : book_reread(t, err);
	}
	if (tutor_examines(t)) {
		err_set(err, E_INPUT, _("another exam is in progress"));
		err_hint(err, _("It ends in %lld minutes."), (long long)tutor_left(t) / 60 + 1);
		return E_INPUT;
	}
	const char *const args[] = { number, time, ids, questions, NULL };
	int code = logbook_write("-", "exam", args, err);
	return code ? code : book_reread(t, err);
}

int64_t
tutor_points(const struct tutor *t)
{
	return exam_points(&t->book, &t->exam, t->course, NULL);
}

/* The same for the same seed, account and exercise; from one seed to the next everything changes.
 */
static struct deal
exam_deal(const struct tutor *t, const struct exercise *ex)
{
	const struct passwd *who = getpwuid(getuid());
	CLEANUP(freep) char *text = xasprintf("%s/%s", who ? who->pw_name : "", ex->id);
	uint64_t own = hash64(text, strlen(text));
	return (struct deal){
		.swapped = ((own >> 8) + t->exam.seed) % 2,
		.value = (unsigned)(own >> 16) % 1000 + t->exam.seed,
		.turn = (unsigned)(own >> 32) % 1000 + t->exam.seed,
	};
}

/* ---- an exercise ---- */

/* Its practice machines; PLACE_SIMULATED = it has none of those that are wanted. */
static enum exercise_place
machines_of(const struct tutor *t, const struct exercise *ex)
{
	CLEAN_STR id = STR_INIT(64);
	enum exercise_place noted = stage_noted(&id), place = t->venue.machines;
	if (!place)
		place = !strcmp(str_text(&id), ex->id) ? noted
			: ex->places & 1u << PLACE_LAB ? PLACE_LAB
						       : PLACE_MODEL;
	return ex->places & 1u << place && t->venue.world != WORLD_SIMULATED && !t->paper ? place
											  : PLACE_SIMULATED;
}

static enum exercise_place
place_of(const struct tutor *t, const struct exercise *ex)
{
	CLEAN_STR id = STR_INIT(64);
	stage_noted(&id);
	if (t->venue.world == WORLD_LAB || t->venue.machines || !strcmp(str_text(&id), ex->id) ||
	    !(ex->places & 1u << PLACE_SIMULATED))
		return machines_of(t, ex);
	return PLACE_SIMULATED;
}

/* Runs the commands since the last reset again. One that no longer applies is left out. */
static int
work_restore(struct tutor *t, struct err *err)
{
	size_t first = 0;
	for (size_t i = 0; i < t->book.events.n; i++)
		if (!strcmp(t->book.events.at[i].exercise, t->ex->id) &&
		    !strcmp(t->book.events.at[i].what, "reset"))
			first = i;
	for (size_t i = first; i < t->book.events.n; i++) {
		const struct logbook_event *e = &t->book.events.at[i];
		CLEAN_STR command = STR_INIT(1024);
		if (strcmp(e->exercise, t->ex->id) != 0 || strcmp(e->what, "do") != 0 ||
		    strtoul(e->args[LOGGED_DO_SITE], NULL, 10) != t->stage->deal.site)
			continue;
		logbook_unescape(e->args[LOGGED_DO_COMMAND], &command);
		work_redo(t->stage, str_text(&command), &(struct err){ 0 });
	}
	while (work_settle(t->stage, err) && t->stage->work->actions.n > t->ex->given.n) {
		t->stage->work->actions.n--;
		*err = (struct err){ 0 };
	}
	if (!err->code)
		goals_judge(t->stage);
	return err->code;
}

/* The right diagnosis fixes the simulated machines; a decision leaves them as they are. */
static int
simulated_check(struct tutor *t, struct err *err)
{
	bool fixed = t->ex->kind != EXERCISE_DECIDE && (tutor_solved(t) || t->progress.shown);
	if (t->stage->deal.place || t->stage->work || t->hosted)
		return 0;
	return stage_check(t->stage, fixed, err);
}

int
tutor_open(struct tutor *t, const struct exercise *ex, struct err *err)
{
	tutor_close(t);
	t->paper = tutor_examines(t);
	if (t->paper && !exam_has(&t->exam, ex->id)) {
		err_set(err, E_INPUT, _("'%s' is not available during the exam"), ex->id);
		err_hint(err, _("The exam covers: %s."), t->exam.ids);
		return E_INPUT;
	}
	progress_read(&t->book, ex, t->paper, &t->progress);
	struct deal deal = t->paper ? exam_deal(t, ex)
				    : (struct deal){ .value = t->progress.round,
						     .place = place_of(t, ex),
						     .waiting = t->venue.waiting };
	if (ex->subject == SUBJECT_TUTORIAL && t->venue.world != WORLD_LAB)
		deal.site = t->venue.site;
	if (t->paper)
		ex = exercise_drawn(ex, deal.value);
	if (!(ex->places & 1u << deal.place)) {
		err_set(err, E_INPUT, _("'%s' cannot be done on these machines"), ex->id);
		err_hint(err, _("Omit --world and --platform."));
		return E_INPUT;
	}
	t->stage = stage_new(t->sv, ex, &deal, note_keep_first, err);
	if (!t->stage)
		return err->code ? err->code : E_INPUT;
	t->ex = ex;
	t->set = stage_is_set(t->stage);
	if (!t->paper && !t->progress.began && note_down(t, "begin", NULL, err))
		return err->code;
	return ex->tool ? work_restore(t, err) : simulated_check(t, err);
}

void
tutor_close(struct tutor *t)
{
	t->stage = t->stage ? stage_free(t->stage) : NULL;
	t->ex = NULL;
	t->set = t->hosted = false;
}

bool
tutor_builds_in_lab(const struct tutor *t)
{
	return t->venue.world == WORLD_LAB && t->ex->subject == SUBJECT_TUTORIAL;
}

bool
tutor_judges(const struct tutor *t)
{
	bool all = true;
	for (size_t i = 0; i < t->ex->asks.n; i++)
		all &= t->progress.given[i] != NULL;
	return !t->paper && (all || t->ex->kind != EXERCISE_PREDICT);
}

bool
tutor_asks(const struct tutor *t)
{
	return !t->ex->tool || t->progress.solved || goals_are_green(t->stage);
}

bool
tutor_awaits(const struct tutor *t, size_t ask)
{
	const char *mark = t->progress.marks[ask];

	/* A question that was added after the exercise was solved does not undo that. */
	if (!mark)
		return !t->progress.solved;
	return !t->paper && t->ex->kind != EXERCISE_PREDICT && strcmp(mark, "right") != 0;
}

static size_t
asks_awaited(const struct tutor *t)
{
	size_t n = 0;

	for (size_t i = 0; i < t->ex->asks.n; i++)
		n += tutor_awaits(t, i);
	return n;
}

bool
tutor_solved(const struct tutor *t)
{
	if (t->stage->deal.place)
		return t->progress.mended;
	if (t->ex->tool)
		return t->progress.solved > 0;
	return t->ex->asks.n && !asks_awaited(t) && !t->paper;
}

void
tutor_remains(const struct tutor *t, struct str *out)
{
	CLEAN_STR parts = STR_INIT(256);
	size_t goals = 0, asks = t->stage->deal.place ? 0 : asks_awaited(t);

	if (tutor_solved(t) || t->progress.shown)
		return;
	for (size_t i = 0; t->stage->outcomes && i < t->ex->goals.n; i++)
		goals += t->stage->outcomes[i].state != OUTCOME_GREEN;
	if (goals)
		str_addf(&parts, P_("%zu goal", "%zu goals", goals), goals);
	str_add(&parts, goals && asks ? ", " : "");
	if (asks)
		str_addf(&parts, P_("%zu question", "%zu questions", asks), asks);
	if (parts.len)
		str_addf(out, _("Still to do: %s."), str_text(&parts));
}

const struct exercise *
tutor_next(const struct tutor *t)
{
	size_t n = t->course->all.n, at = 0;
	unsigned places = 1u << PLACE_SIMULATED | 1u << t->stage->deal.place;
	while (at < n && t->course->all.at[at] != t->ex)
		at++;
	for (size_t i = 1; at < n && !t->paper && i < n; i++) {
		const struct exercise *ex = t->course->all.at[(at + i) % n];
		struct progress p;
		progress_read(&t->book, ex, false, &p);
		bool listed = t->course->hyperv ? course_lists(t->course, ex)
						: ex->hyperv == t->ex->hyperv;
		if (!p.solved && !p.shown && ex->places & places && listed)
			return ex;
	}
	return NULL;
}

/* An exam may have begun in another terminal of the same trainee. */
static int
still_open(struct tutor *t, struct err *err)
{
	if (book_reread(t, err) || t->paper || !tutor_examines(t))
		return err->code;
	err_set(err, E_INPUT, _("'%s' is not available during the exam"), t->ex->id);
	err_hint(err, _("The exam covers: %s."), t->exam.ids);
	return E_INPUT;
}

static int
work_solved_note(struct tutor *t, struct err *err)
{
	if (t->progress.solved || !goals_are_green(t->stage) || asks_awaited(t))
		return 0;
	return note_down(t, "solved", NULL, err);
}

static const char *const mark_ids[] = { "", "right", "near", "wrong" };

int
tutor_answer(struct tutor *t, const struct exercise_ask *a, const char *typed, struct err *err)
{
	size_t i = (size_t)(a - t->ex->asks.at);
	CLEAN_STR kept = STR_INIT(255);
	struct judgement j;
	if (still_open(t, err))
		return err->code;
	if (t->paper && (t->progress.given[i] || !tutor_examines(t))) {
		err_set(err, E_INPUT,
			t->progress.given[i] ? _("'%s' has already been answered")
					     : _("time is up for '%s'"),
			a->id);
		err_hint(err, _("In an exam, you can answer each question only once, within the "
				"time limit."));
		return E_INPUT;
	}
	if (!tutor_asks(t)) {
		err_set(err, E_INPUT, _("the question '%s' comes after the goals"), a->id);
		err_hint(err, "%s", work_usage(t->ex));
		return E_INPUT;
	}
	if (judge_read(t->stage, a, typed, t->paper, &kept, err))
		return err->code;
	const char *given[ASKS_MAX];
	memcpy(given, t->progress.given, sizeof given);
	given[i] = str_text(&kept);
	judge_answer(t->stage, a, given, &j, err);
	if (err->code)
		return err->code;
	CLEANUP(freep) char *cause = t->ex->cause ? xasprintf(EXAM_CAUSE "%s", t->ex->cause) : NULL;
	const char *const args[] = { a->id, given[i], mark_ids[j.mark],
				     j.known ? j.known->id : cause, NULL };
	bool was_solved = t->progress.solved;
	if (note_down(t, t->paper ? "paper" : "answer", args, err))
		return err->code;
	if (t->ex->tool)
		return work_solved_note(t, err);
	if (!tutor_solved(t) || was_solved)
		return 0;
	return note_down(t, "solved", NULL, err) ? err->code : simulated_check(t, err);
}

int
tutor_measured(struct tutor *t, const struct exercise_ask *a, int64_t outage_ms, struct err *err)
{
	CLEANUP(freep) char *ms = xasprintf("%lld", (long long)outage_ms);
	stage_measured(t->stage, a->measure.name, outage_ms);
	return note_down(t, "measured", (const char *const[]){ a->id, ms, NULL }, err);
}

static int
not_now(struct tutor *t, struct err *err)
{
	if (still_open(t, err) || !t->paper)
		return err->code;
	err_set(err, E_INPUT, _("help is not available during an exam"));
	err_hint(err, _("Answer what you can: a close prediction earns half the points."));
	return E_INPUT;
}

static int
command_note(struct tutor *t, const char *command, struct err *err)
{
	const struct exercise_trap *trap =
		str_starts(command, "apply") ? t->stage->work->build.trap : NULL;
	CLEANUP(freep) char *site = xasprintf("%u", t->stage->deal.site);
	CLEAN_STR word = STR_INIT(1024);
	logbook_escape(command, &word);
	const char *const args[] = { str_text(&word), trap || t->stage->deal.site ? site : NULL,
				     trap ? "-" : NULL, trap ? trap->id : NULL, NULL };
	return note_down(t, "do", args, err);
}

static int
command_keep(struct tutor *t, const char *command, struct err *err)
{
	if (command_note(t, command, err))
		return err->code;
	goals_judge(t->stage);
	return work_solved_note(t, err);
}

/* A panel may change a setting without a field of its own, as by the choice of a LUN. */
static void
settings_follow(struct tutor *t, const struct model *m)
{
	for (size_t i = 0; i < t->ex->edits.n; i++) {
		CLEAN_STR id = STR_INIT(256), ours = STR_INIT(1024), theirs = STR_INIT(1024);
		void *own, *other;
		stage_text(t->stage, t->ex->edits.at[i], &id);
		const struct field *f = work_field(t->stage, i, &own);
		if (!f || !work_setting(m, str_text(&id), &other))
			continue;
		field_get(f, own, &ours);
		field_get(f, other, &theirs);
		CLEANUP(freep) char *command =
			xasprintf("set %s %s", str_text(&id), str_text(&theirs));
		if ((build_is_blank(t->stage, i) || strcmp(str_text(&ours), str_text(&theirs))) &&
		    !work_redo(t->stage, command, &(struct err){ 0 }))
			command_note(t, command, &(struct err){ 0 });
	}
}

int
tutor_observe(struct tutor *t, const struct plan *plan, const struct model *m, bool applied,
	      struct err *err)
{
	CLEAN_STR erased = STR_INIT(NAME_SIZE);
	if (!t->ex->tool || not_now(t, err))
		return err->code;
	build_observe(t->stage, plan, m, applied, &erased);
	goals_judge(t->stage);
	CLEANUP(freep) char *command =
		xasprintf("apply%s%s", erased.len ? " " : "", str_text(&erased));
	if (applied)
		settings_follow(t, m);
	if (applied && command_note(t, command, err))
		return err->code;
	return work_solved_note(t, err);
}

int
tutor_waited(struct tutor *t, int seconds, struct err *err)
{
	CLEANUP(freep) char *command = xasprintf("wait %d", seconds);
	return command_keep(t, command, err);
}

int
tutor_do(struct tutor *t, const char *command, struct err *err)
{
	if (!t->ex->tool) {
		err_set(err, E_INPUT, _("the exercise '%s' takes no commands"), t->ex->id);
		err_hint(err, _("'bascule exercise check %s' shows what to do."), t->ex->id);
		return E_INPUT;
	}
	if (not_now(t, err) || work_do(t->stage, command, err))
		return err->code;
	return command_keep(t, command, err);
}

const struct played *
tutor_replay(struct tutor *t, size_t i)
{
	bool predicted = t->ex->kind == EXERCISE_PREDICT && (tutor_judges(t) || t->progress.shown);
	if ((!predicted && t->ex->tool != TOOL_SETTINGS) || t->stage->deal.place ||
	    t->stage->invalid.code || i >= t->ex->drills.n)
		return NULL;
	return stage_play(t->stage, t->ex->drills.at[i], "", &(struct err){ 0 });
}

static int
number_down(struct tutor *t, const char *what, size_t n, struct err *err)
{
	char number[24];
	snprintf(number, sizeof number, "%zu", n);
	return note_down(t, what, (const char *const[]){ number, NULL }, err);
}

int
tutor_hint(struct tutor *t, struct err *err)
{
	if (not_now(t, err))
		return err->code;
	return t->progress.hints < HINTS_MAX ? number_down(t, "hint", t->progress.hints + 1, err)
					     : 0;
}

int
tutor_look(struct tutor *t, size_t i, struct err *err)
{
	return t->paper ? 0 : number_down(t, "look", i, err);
}

int
tutor_show(struct tutor *t, struct err *err)
{
	if (not_now(t, err) || note_down(t, "shown", NULL, err))
		return err->code;
	return simulated_check(t, err);
}

/* ---- on practice machines ---- */

static int
machines_set(struct tutor *t, struct err *err)
{
	const char *const args[] = { exercise_place_ids[t->stage->deal.place], NULL };
	t->set = !stage_set(t->stage, err);
	return t->set ? note_down(t, "machines", args, err) : err->code;
}

int
tutor_reset(struct tutor *t, struct err *err)
{
	if (not_now(t, err) || note_down(t, "reset", NULL, err) || note_down(t, "begin", NULL, err))
		return err->code;
	if (t->stage->deal.place)
		return machines_set(t, err);
	/* A prediction is made again with other values. */
	struct deal deal = t->stage->deal;
	deal.value = t->progress.round;
	struct stage *next = stage_new(t->sv, t->ex, &deal, note_keep_first, err);
	if (!next)
		return err->code;
	stage_free(t->stage);
	t->stage = next;
	return t->ex->tool ? work_restore(t, err) : simulated_check(t, err);
}

bool
tutor_has_machines(const struct tutor *t)
{
	return t->ex && machines_of(t, t->ex);
}

const struct exercise *
tutor_displaces(const struct tutor *t)
{
	CLEAN_STR id = STR_INIT(64);
	struct progress p;
	const struct exercise *other = stage_noted(&id) ? course_find(t->course, str_text(&id)) : NULL;
	if (!other || !strcmp(other->id, t->ex->id))
		return NULL;
	progress_read(&t->book, other, false, &p);
	return p.mended ? NULL : other;
}

int
tutor_machines(struct tutor *t, struct err *err)
{
	const struct deal deal = { .place = machines_of(t, t->ex), .waiting = t->venue.waiting };
	struct stage *before = t->stage;
	if (not_now(t, err))
		return err->code;
	if (!deal.place)
		return err_set(err, E_INPUT, _("'%s' cannot be done on these machines"), t->ex->id);
	if ((t->set = stage_is_set(before)))
		return 0;
	t->stage = stage_new(t->sv, t->ex, &deal, note_keep_first, err);
	if (t->stage && ((t->set = stage_is_set(t->stage)) || !machines_set(t, err))) {
		stage_free(before);
		return 0;
	}
	if (t->stage)
		stage_free(t->stage);
	t->stage = before;
	return err->code;
}

int
tutor_check(struct tutor *t, struct err *err)
{
	if (still_open(t, err) || !(t->set = stage_is_set(t->stage)) || goals_check(t->stage, err))
		return err->code;
	const struct exercise_wrong *known = goals_mistake(t->stage);
	bool green = goals_are_green(t->stage);
	const char *const args[] = { "-", "-", green ? "right" : "wrong", known ? known->id : NULL, NULL };
	if (!note_down(t, "check", args, err) && green && !t->progress.solved)
		note_down(t, "solved", NULL, err);
	return err->code;
}

void
tutor_leave(struct tutor *t)
{
	if (t->ex && tutor_solved(t) && stage_is_set(t->stage))
		stage_stop(t->stage, &(struct err){ 0 });
	tutor_close(t);
}
