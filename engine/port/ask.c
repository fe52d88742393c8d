/* Asks for a choice, and answers questions where nobody is asked. */
#include "engine/port/ask.h"

#include <string.h>
#include "base/alloc.h"
#include "base/vec.h"

/* It is freed by its answer. */
struct choice {
	VEC(char *) offered;
	ask_chosen_fn chosen;
	void *ctx;
};

/* A front end answers with one of the texts that it was given. */
static void
choice_answered(void *choice, const char *answer)
{
	CLEANUP(freep) struct choice *c = choice;
	int index = -1;

	for (size_t i = c->offered.n; i-- > 0;) {
		if (answer && !strcmp(c->offered.at[i], answer))
			index = (int)i;
		free(c->offered.at[i]);
	}
	vec_free(&c->offered);
	c->chosen(c->ctx, index);
}

void
ask_choose(const struct asker *a, const struct ask *question, ask_chosen_fn chosen, void *ctx)
{
	struct choice *c = xcalloc(1, sizeof *c);

	*c = (struct choice){ .chosen = chosen, .ctx = ctx };
	for (const char *const *text = question->choices; *text; text++)
		vec_push(&c->offered, xstrdup(*text));
	ask_put(a, question, choice_answered, c);
}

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
