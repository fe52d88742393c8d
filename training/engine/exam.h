/* The exams in a logbook, and their scores. A score needs nothing but the logbook. */
#ifndef TRAINING_ENGINE_EXAM_H
#define TRAINING_ENGINE_EXAM_H

#include "training/engine/logbook.h"

/* In a logbook, an answer for another [cause X] has this and X in place of a known error. */
#define EXAM_CAUSE "cause."

struct exam {
	int64_t began; /* 0 = there was none */
	int minutes;   /* including extra time */
	unsigned seed;
	const char *ids;    /* "acl,plug"; borrowed from the logbook */
	unsigned questions; /* 0 = not recorded, as in older logbooks */
	size_t first, end;  /* its events in the logbook */
};

/* Replaces *e, which starts zeroed, with the next exam; false = there are no more. */
bool exam_next(const struct logbook *b, struct exam *e);
/* The exam that was started last. */
void exam_read(const struct logbook *b, struct exam *ret);
bool exam_has(const struct exam *e, const char *id);
/* The number of questions in these exercises: "acl,plug". 0 = one of them is unknown. */
unsigned exam_questions(const char *ids, const struct course *c);
/* Out of 20, in thousandths: a right answer counts 1, a close one 1/2. The course is only used for
 * an older exam with a teacher's exercise; if that is missing, returns -1 and names it in err. */
int64_t exam_points(const struct logbook *b, const struct exam *e, const struct course *c,
		    struct err *err);
/* The next answer that was not right, from event *at on; NULL = there are no more. exam: NULL = in
 * training. id: NULL = in any exercise. */
const struct logbook_event *wrong_answer_next(const struct logbook *b, const struct exam *exam,
					      const char *id, size_t *at);

#endif
