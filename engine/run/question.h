/* A question to the user, on which one task waits: a confirmation or a secret. */
#ifndef ENGINE_QUESTION_H
#define ENGINE_QUESTION_H

#include "engine/run/runpriv.h"

enum { WHY_MAX = 1024 };

/* The effect on the cluster of losing a member. Both are empty if the task affects no member. */
struct impact {
	char objection[WHY_MAX]; /* why the cluster would not survive, as a sentence */
	char reserve[WHY_MAX];   /* the reserve that remains, if the cluster survives */
};

struct question {
	struct run *run;
	struct task *task;
	enum stage stage;     /* the task's stage before the question */
	enum task_state back; /* the task's state before the question */
	int64_t asked_ms;
	char *first_answer; /* of a new password, while it is asked for again */
	char *secret;         /* name of the secret; NULL for a confirmation */
	enum consent consent; /* the consent that a yes gives */
	struct impact impact;
};

/* Moves the task to STAGE_ASKING. The answer's callback frees the question. */
struct question *question_new(struct run *r, struct task *t);
/* Asks for the object's name, unless --confirm gives it with its kind. If --confirm gives a bare
 * name that another object needs too, the task is declined and the question is freed. */
void question_put_name(struct question *q, struct object o, const struct ask *ask,
		       ask_answer_fn answered);
/* True if the run has ended or the task no longer waits for the answer. */
bool question_is_stale(const struct question *q);
/* If the question was withdrawn because the run stops, ends the task as stopped, not as declined,
 * and returns true. */
bool question_is_dropped(const struct question *q, const char *answer);
/* Resumes the task where it was before the question. */
void question_return(const struct question *q);
/* Frees the question and wakes the scheduler. */
void question_forget_answer(struct question *q);
void question_free(struct question *q);

#endif
