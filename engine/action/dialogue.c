/* The question, the typed names and the end of an operation or an update. */
#include "engine/action/dialogue.h"

#include <string.h>
#include "base/nls.h"

bool
dialogue_was_typed(const struct action_dialogue *d, const char *name)
{
	for (size_t i = 0; i < d->typed.n; i++)
		if (!strcmp(d->typed.at[i], name))
			return true;
	return false;
}

void
dialogue_name_extend(struct action_dialogue *d, const char *name, const char *id)
{
	if (dialogue_was_typed(d, name))
		vec_push(&d->typed, xstrdup(id));
}

void
dialogue_forget_names(struct action_dialogue *d)
{
	for (size_t i = 0; i < d->typed.n; i++)
		free(d->typed.at[i]);
	vec_free(&d->typed);
}

static bool
is_named(void *ctx, const char *name)
{
	const struct action_dialogue *d = ctx;

	return d->all_named || dialogue_was_typed(d, name) ||
	       (d->front->confirmed && d->front->confirmed(d->front->given_ctx, name));
}

static const char *
secret_of(void *ctx, const char *name)
{
	const struct action_dialogue *d = ctx;

	return d->front->secret ? d->front->secret(d->front->given_ctx, name) : NULL;
}

/* The gate asks for a VM that is not in the cluster file, even if it was named already. */
static void
ask_unless_named(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct action_dialogue *d = ctx;

	if (question->type == ASK_NAME && is_named(d, question->expect))
		answer(answer_ctx, question->expect);
	else if (question->type == ASK_CONFIRM && question->expect &&
		 dialogue_was_typed(d, question->expect))
		answer(answer_ctx, "yes");
	else
		ask_put(&d->front->asker, question, answer, answer_ctx);
}

static void
warning_pass(void *ctx, const struct event *e)
{
	const struct sink *sink = &((const struct action_dialogue *)ctx)->front->sink;

	if ((e->type == EV_WARN || e->type == EV_PROGRESS) && sink->fn)
		sink->fn(sink->ctx, e);
}

struct action_front
dialogue_front(struct action_dialogue *d, bool changes)
{
	struct action_front front = *d->front;

	front.sink = changes ? front.sink : (struct sink){ warning_pass, d };
	front.asker = (struct asker){ ask_unless_named, d, d->front->asker.again };
	front.confirmed = is_named;
	front.secret = secret_of;
	front.given_ctx = d;
	return front;
}

/* It is freed by its answer, which may come after dialogue_done(). */
struct dialogue_question {
	struct action_dialogue *dialogue;
	char name[PATH_SIZE];
	ask_chosen_fn chosen;
};

static bool
id_is_given(const struct action_dialogue *d, const char *name)
{
	CLEANUP(freep) char *id = xasprintf("vm-%s", name);

	return d->front->confirmed && d->front->confirmed(d->front->given_ctx, id);
}

static void
on_answer(void *ctx, const char *answer)
{
	CLEANUP(freep) struct dialogue_question *q = ctx;
	struct action_dialogue *d = q->dialogue;

	if (!d)
		return;
	d->question = NULL;
	if (!*q->name) {
		d->answered(d->owner, answer ? EXIT_DONE : EXIT_STOPPED);
	} else if (answer) {
		vec_push(&d->typed, xstrdup(q->name));
		d->answered(d->owner, EXIT_DONE);
	} else if (id_is_given(d, q->name)) {
		err_set(d->err, E_INPUT,
			_("--confirm takes the name of the VM, %s, and not its id"), q->name);
		d->answered(d->owner, EXIT_INPUT);
	} else {
		err_set(d->err, E_CANCELLED, _("not confirmed: the name %s was not given"),
			q->name);
		d->answered(d->owner, EXIT_TODO);
	}
}

void
dialogue_ask(struct action_dialogue *d, const char *id, const char *name, const char *title,
	     const char *text)
{
	const struct ask question = {
		.type = name ? ASK_NAME : ASK_CONFIRM,
		.class = name ? ASK_DESTRUCTIVE : ASK_DISRUPTIVE,
		.id = id, .title = title, .text = text, .expect = name,
	};

	d->question = xcalloc(1, sizeof *d->question);
	d->question->dialogue = d;
	str_put(d->question->name, sizeof d->question->name, name ? name : "");
	ask_put(&d->front->asker, &question, on_answer, d->question);
}

static void
on_chosen(void *ctx, int index)
{
	CLEANUP(freep) struct dialogue_question *q = ctx;
	struct action_dialogue *d = q->dialogue;

	if (!d)
		return;
	d->question = NULL;
	q->chosen(d->owner, index);
}

void
dialogue_choose(struct action_dialogue *d, const char *title, const char *const *choices,
		ask_chosen_fn chosen)
{
	const struct ask question = {
		.type = ASK_CHOICE, .id = "choice", .title = title, .choices = choices,
	};

	d->question = xcalloc(1, sizeof *d->question);
	*d->question = (struct dialogue_question){ .dialogue = d, .chosen = chosen };
	ask_choose(&d->front->asker, &question, on_chosen, d->question);
}

bool
dialogue_end(struct action_dialogue *d)
{
	if (d->ended)
		return false;
	d->ended = true;
	loop_timer_del(d->front->ws->loop, d->timer);
	loop_defer(d->front->ws->loop, d->report_end, d->owner);
	return true;
}

void
dialogue_done(struct action_dialogue *d)
{
	if (!d->front)
		return;
	loop_timer_del(d->front->ws->loop, d->timer);
	loop_forget(d->front->ws->loop, d->owner);
	dialogue_forget_names(d);
	if (d->question)
		d->question->dialogue = NULL;
}
