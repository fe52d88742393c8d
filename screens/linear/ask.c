/* The engine's questions in sentences, one at a time; they come before any page's. */
#include "screens/linear/priv.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>
#include "base/echo.h"
#include "base/nls.h"
#include "wizard/asktext.h"

struct query {
	struct ask ask;
	char *texts[5];
	char **choices;
	ask_answer_fn answer;
	void *ctx;
};

static void
prompt_echo(bool shown)
{
	if (!shown) {
		echo_hide();
	} else if (echo_is_hidden()) {
		echo_show();
		printf("\n");
	}
}

static void
question_show(struct linear *l)
{
	if (!l->questions.n) {
		l->asking = false;
		page_show(l);
		return;
	}
	const struct query *a = l->questions.at[0];
	l->asking = true;
	prompt_echo(a->ask.type != ASK_SECRET);
	linear_say(a->ask.title);
	if (a->ask.text)
		linear_say(a->ask.text);
	for (size_t i = 0; a->choices[i]; i++)
		printf("  %zu  %s\n", i + 1, a->choices[i]);
	if (wizard_asks_more(&l->w, &a->ask))
		linear_prompt(_("yes, no, or all (run this step everywhere) [no]:"));
	else if (a->ask.type == ASK_CONFIRM || a->ask.type == ASK_HOSTKEY)
		linear_prompt(_("yes or no [no]:"));
	else if (a->ask.type == ASK_NAME)
		printf(_("type '%s' to allow it: "), a->ask.expect);
	else
		linear_prompt(":");
	fflush(stdout);
}

static char *
copy(const char *text)
{
	return text ? xstrdup(text) : NULL;
}

void
linear_ask(void *wizard, const struct ask *q, ask_answer_fn answer, void *ctx)
{
	struct linear *l = wizard;
	if (wizard_answers(&l->w, q, answer, ctx))
		return;
	if (wizard_agreed(&l->w, q)) {
		answer(ctx, "yes");
		return;
	}
	if (q->repeats && !isatty(STDIN_FILENO)) {
		answer(ctx, q->repeats);
		return;
	}
	struct query *a = xcalloc(1, sizeof *a);
	size_t n = 0;
	while (q->choices && q->choices[n])
		n++;
	*a = (struct query){ .ask = *q, .answer = answer, .ctx = ctx,
			     .choices = xcalloc(n + 1, sizeof *a->choices),
			     .texts = { copy(q->id), copy(q->title), wizard_ask_text(&l->w, q),
					copy(q->expect), copy(q->fallback) } };
	for (size_t i = 0; i < n; i++)
		a->choices[i] = xstrdup(q->choices[i]);
	a->ask.id = a->texts[0];
	a->ask.title = a->texts[1];
	a->ask.text = a->texts[2];
	a->ask.expect = a->texts[3];
	a->ask.fallback = a->texts[4];
	vec_push(&l->questions, a);
	if (l->questions.n == 1 && !l->answering)
		question_show(l);
	linear_resume(l);
}

/* text NULL = declined. */
static void
question_end(struct linear *l, const char *text)
{
	struct query *a = l->questions.at[0];
	vec_remove(&l->questions, 0);
	prompt_echo(true);
	a->answer(a->ctx, text);
	for (size_t i = 0; i < sizeof a->texts / sizeof *a->texts; i++)
		free(a->texts[i]);
	for (size_t i = 0; a->choices[i]; i++)
		free(a->choices[i]);
	free(a->choices);
	free(a);
}

void
linear_unask(struct wizard *w)
{
	struct linear *l = (struct linear *)w;
	while (l->questions.n)
		question_end(l, NULL);
	l->asking = false;
}

void
linear_answer(struct linear *l, const char *text)
{
	const struct query *a = l->questions.at[0];
	size_t n = 0;
	/* Where only yes or no is expected, r and k steer the run and leave the question open. */
	bool yes_or_no = a->ask.type == ASK_CONFIRM || a->ask.type == ASK_HOSTKEY;
	if (!strcmp(text, "?") || (yes_or_no && linear_run_command(l, text))) {
		question_show(l);
		return;
	}
	while (a->choices[n])
		n++;
	l->answering = true;
	switch (a->ask.type) {
	case ASK_CONFIRM: case ASK_HOSTKEY:
		if ((!strcasecmp(text, _("all")) || !strcasecmp(text, "all")) && wizard_asks_more(&l->w, &a->ask)) {
			wizard_agree(&l->w, &a->ask, true);
			text = "yes";
		} else if (notation_agrees(text)) {
			wizard_agree(&l->w, &a->ask, false);
		}
		question_end(l, notation_agrees(text) ? "yes" : NULL);
		break;
	case ASK_NAME:
		question_end(l, a->ask.expect && !strcmp(text, a->ask.expect) ? text : NULL);
		break;
	case ASK_CHOICE:
		n = linear_number(text, n);
		question_end(l, n ? a->choices[n - 1] : a->ask.fallback);
		break;
	default:
		question_end(l, *text ? text : a->ask.fallback);
	}
	l->answering = false;
	question_show(l);
}
