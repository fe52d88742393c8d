/* Answers: read as they are typed, told as a person reads them, and judged by what the simulated
 * machines do. */
#ifndef TRAINING_ENGINE_JUDGE_H
#define TRAINING_ENGINE_JUDGE_H

#include "training/engine/stage.h"

enum answer_mark { ANSWER_NONE, ANSWER_RIGHT, ANSWER_NEAR, ANSWER_WRONG };

struct judgement {
	enum answer_mark mark;
	const struct exercise_wrong *known; /* the mistake that was made; NULL = an unknown one */
};

/* Of the choices as they are dealt, the one at this place, from 0. */
const struct exercise_choice *judge_choice(const struct stage *s, const struct exercise_ask *a,
					   size_t place);
/* What was typed -> as it is kept: a choice's id, a machine, seconds. numbered: choices go by their
 * number alone, so that an answer means nothing without the sheet that it belongs to. E_INPUT and
 * err. */
int judge_read(const struct stage *s, const struct exercise_ask *a, const char *typed,
	       bool numbered, struct str *out, struct err *err);
/* Back into words: "the target knows hv-2 by another name", "90 s". */
void judge_words(const struct stage *s, const struct exercise_ask *a, const char *kept,
		 struct str *out);
/* given: as kept, in the order of the questions; NULL = not answered yet. */
void judge_answer(struct stage *s, const struct exercise_ask *a, const char *const *given,
		  struct judgement *ret, struct err *err);
/* The right one, as it would be kept. false and err: it can't be had. */
bool judge_right(struct stage *s, const struct exercise_ask *a, struct str *out, struct err *err);

#endif
