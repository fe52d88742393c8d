/* Answers questions where nobody is asked. */
#include "engine/port/ask.h"

/* Of the practice domain's administrator. No secret: the manual gives it to every trainee. */
static const char practice_password[] = "Practice.2026";

void
ask_yes(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	(void)front;
	if (question->type == ASK_SECRET)
		answer(ctx, practice_password);
	else
		answer(ctx, question->expect ? question->expect : "yes");
}
