/* Finds the exams in a logbook and computes their scores. */
#include "training/engine/exam.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"

static unsigned
number_of(const char *text)
{
	uint64_t n;
	return str_to_u64(text, &n) && n <= INT32_MAX ? (unsigned)n : 0;
}

static bool
starts_exam(const struct logbook_event *e)
{
	return !strcmp(e->what, "exam") && number_of(e->args[LOGGED_EXAM_MINUTES]);
}

bool
exam_next(const struct logbook *b, struct exam *e)
{
	size_t i = e->end;
	while (i < b->events.n && !starts_exam(&b->events.at[i]))
		i++;
	if (i == b->events.n)
		return false;
	const struct logbook_event *start = &b->events.at[i];
	*e = (struct exam){ .began = start->at,
			    .seed = number_of(start->args[LOGGED_EXAM_SEED]),
			    .minutes = (int)number_of(start->args[LOGGED_EXAM_MINUTES]),
			    .ids = start->args[LOGGED_EXAM_IDS],
			    .questions = number_of(start->args[LOGGED_EXAM_QUESTIONS]),
			    .first = i };
	for (i++; i < b->events.n && !starts_exam(&b->events.at[i]); i++)
		if (!strcmp(b->events.at[i].what, "extend"))
			e->minutes = (int)number_of(b->events.at[i].args[LOGGED_EXTEND_MINUTES]);
	e->end = i;
	return true;
}

void
exam_read(const struct logbook *b, struct exam *ret)
{
	*ret = (struct exam){ 0 };
	while (exam_next(b, ret))
		continue;
}

bool
exam_has(const struct exam *e, const char *id)
{
	size_t n = strlen(id);
	for (const char *at = e->ids; at && *at; at += strcspn(at, ","), at += *at == ',')
		if (strcspn(at, ",") == n && !strncmp(at, id, n))
			return true;
	return false;
}

/* Older logbooks do not record the number of questions. This is what the bundled exercises had
 * then, so that those scores stay the same when the exercises change. Never update it. */
static unsigned
questions_then(const char *id)
{
	static const char *const by_count[] = {
		"",
		"unclean memory restored second",
		"look backup clock acl sdb cable fuse autostart switch ban",
		"whatif votes ways killed plug cold",
		"",
		"warnings",
	};
	for (unsigned n = 1; n < sizeof by_count / sizeof *by_count; n++)
		if (word_in(by_count[n], id))
			return n;
	return 0;
}

static unsigned
questions_count(const char *ids, const struct course *c, bool older, struct err *err)
{
	CLEANUP(freep) char *copy = xstrdup(ids);
	const char *id;
	unsigned sum = 0;
	for (char *rest = copy; (id = strsep(&rest, ","));) {
		const struct exercise *ex = course_find(c, id);
		unsigned n = older ? questions_then(id) : 0;
		if (!n && !ex) {
			err_set(err, E_INPUT, _("the exam has no score without the exercise '%s'"),
				id);
			err_hint(err, _("Give the folder that contains it with --from=FOLDER."));
			return 0;
		}
		if (!exam_has(&(struct exam){ .ids = rest }, id)) /* it may be named twice */
			sum += n ? n : (unsigned)ex->asks.n;
	}
	return sum;
}

unsigned
exam_questions(const char *ids, const struct course *c)
{
	return questions_count(ids, c, false, NULL);
}

int64_t
exam_points(const struct logbook *b, const struct exam *e, const struct course *c, struct err *err)
{
	struct err missing = { 0 };
	unsigned questions = e->questions ? e->questions
					  : questions_count(e->ids, c, true, &missing);
	int64_t halves = 0;
	if (missing.code) {
		if (err)
			*err = missing;
		return -1;
	}
	for (size_t i = e->first; i < e->end; i++) {
		const struct logbook_event *a = &b->events.at[i];
		if (!strcmp(a->what, "paper") && exam_has(e, a->exercise))
			halves += !strcmp(a->args[LOGGED_MARK], "right")
					  ? 2
					  : !strcmp(a->args[LOGGED_MARK], "near");
	}
	int64_t points = questions ? halves * 10000 / questions : 0;
	return points < 20000 ? points : 20000;
}

const struct logbook_event *
wrong_answer_next(const struct logbook *b, const struct exam *exam, const char *id, size_t *at)
{
	if (exam && *at < exam->first)
		*at = exam->first;
	while (*at < (exam ? exam->end : b->events.n)) {
		const struct logbook_event *e = &b->events.at[(*at)++];
		if (!strcmp(e->what, exam ? "paper" : "answer") &&
		    (!id || !strcmp(e->exercise, id)) && strcmp(e->args[LOGGED_MARK], "right") != 0)
			return e;
	}
	return NULL;
}
