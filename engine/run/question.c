/* What confirmations and prompts for secrets share: the task waits, then resumes. */
#include <stdlib.h>
#include "engine/run/confirm.h"
#include "engine/run/life.h"
#include "engine/run/progress.h"
#include "engine/run/question.h"

enum { GUARD_VALID_MS = 250 };

struct question *
question_new(struct run *r, struct task *t)
{
	struct question *q = xcalloc(1, sizeof *q);

	*q = (struct question){ .run = r, .task = t, .stage = run_progress(r, t)->stage,
				.back = t->state, .asked_ms = loop_now_ms(r->loop) };
	task_turn(r, t, TURN_QUESTION);
	return q;
}

void
question_put_name(struct question *q, struct object o, const struct ask *ask,
		  ask_answer_fn answered)
{
	struct run *r = q->run;
	struct err err = { 0 };

	if (confirm_claim(r, o) && confirm_is_ambiguous(r, o.name, &err)) {
		task_fail(r, q->task, TASK_DECLINED, &err);
		question_free(q);
	} else if (confirm_is_exact(r, o)) {
		answered(q, o.name);
	} else {
		ask_put(&r->asker, ask, answered, q);
	}
}

bool
question_is_stale(const struct question *q)
{
	return q->run->ended || run_progress(q->run, q->task)->stage != STAGE_ASKING;
}

bool
question_is_dropped(const struct question *q, const char *answer)
{
	if (answer || !q->run->stopping)
		return false;
	task_end(q->run, q->task, TASK_STOPPED);
	return true;
}

static enum turn
resume_turn(const struct question *q, int64_t waited_ms)
{
	if (q->stage == STAGE_UNASKED)
		return TURN_AGAIN;
	if (q->stage == STAGE_EARLY)
		return TURN_EARLY;
	/* Guard results expire: after a slower answer the guards run again. */
	if (q->stage == STAGE_CLEARED && waited_ms <= GUARD_VALID_MS)
		return TURN_YES;
	return q->back == TASK_TODO ? TURN_TODO : TURN_WAITS;
}

void
question_return(const struct question *q)
{
	task_turn(q->run, q->task, resume_turn(q, loop_now_ms(q->run->loop) - q->asked_ms));
}

void
question_forget_answer(struct question *q)
{
	if (q->first_answer)
		explicit_bzero(q->first_answer, strlen(q->first_answer));
	free(q->first_answer);
	q->first_answer = NULL;
}

void
question_free(struct question *q)
{
	question_forget_answer(q);
	if (!q->run->ended)
		schedule_later(q->run);
	free(q->secret);
	free(q);
}
