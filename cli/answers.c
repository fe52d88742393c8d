/* The asker of the plain command line. Questions wait in a queue: one stands on the terminal at
 * a time. A password is read without echo, and the terminal is put back however we end. */
#include "cli/answers.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/echo.h"
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/terminal.h"
#include "engine/model/notation.h"

enum { ANSWER_MAX = 4096 };

struct question {
	struct ask ask; /* every text is a copy of ours */
	char **choices;
	ask_answer_fn answer;
	void *ctx;
};

struct answers {
	struct loop *loop;
	struct answers_spec spec;
	VEC(struct question) queue; /* [0] stands on the terminal */
	VEC(char *) confirmed; /* the values of --confirm, and the entries of its lists */
	bool shown;
	struct str typed;
};

/* ---- what the command line has answered already ---- */

static bool
names_object(const struct model *m, const char *name)
{
	return model_vm(m, name) || model_lun(m, name) || model_node(m, name) ||
	       !strcmp(m->cluster.name, name);
}

static void
confirmed_add(struct answers *a, const char *value)
{
	const struct model *m = a->spec.model;
	const char *after_kind = strchr(value, ':');
	CLEANUP(freep) char *list = xstrdup(value);
	char *rest = list, *entry;

	vec_push(&a->confirmed, xstrdup(value));
	if (!strchr(value, ',') || (m && names_object(m, value)))
		return;
	if (m && after_kind && after_kind < strchr(value, ',') && names_object(m, after_kind + 1))
		return;
	while ((entry = strsep(&rest, ",")))
		if (*entry)
			vec_push(&a->confirmed, xstrdup(entry));
}

bool
answers_confirmed(void *answers, const char *name)
{
	const struct answers *a = answers;
	for (size_t i = 0; name && i < a->confirmed.n; i++)
		if (!strcmp(a->confirmed.at[i], name))
			return true;
	return false;
}

/* A first contact may be confirmed by the fingerprint it shows: --confirm=SHA256:… */
static bool
fingerprint_confirmed(const struct answers *a, const struct ask *q)
{
	for (size_t i = 0; q->text && i < a->confirmed.n; i++) {
		const char *given = a->confirmed.at[i];
		/* who knows a machine's fingerprint knows whose machines they are */
		if (!strcmp(q->id, "example-addresses") && str_starts(given, "SHA256:"))
			return true;
		const char *at = str_starts(given, "SHA256:") ? strstr(q->text, given) : NULL;
		size_t n = strlen(given);
		if (at && n == strlen("SHA256:") + 43)
			return true;
	}
	return false;
}

/* One that was given; or with --yes, where no machine would notice, anything. */
const char *
answers_secret(void *answers, const char *name)
{
	const struct answers *a = answers;
	const char *given = a->spec.secret ? a->spec.secret(a->spec.secret_ctx, name) : NULL;
	if (!given && a->spec.o->yes && a->spec.o->world == WORLD_SIMULATED)
		return "any-password-will-do";
	return given;
}

/* NULL = the command line says nothing about it. */
static const char *
batch_answer(struct answers *a, const struct ask *q)
{
	switch (q->type) {
	case ASK_SECRET:
		return str_starts(q->id, "secret:") ? answers_secret(a, q->id + strlen("secret:")) : NULL;
	case ASK_NAME:
		return answers_confirmed(a, q->expect) ? q->expect : NULL;
	case ASK_CONFIRM:
		if (q->class == ASK_DESTRUCTIVE)
			return answers_confirmed(a, q->expect) ? "yes" : NULL;
		return a->spec.o->yes ? "yes" : NULL;
	case ASK_HOSTKEY:
		return fingerprint_confirmed(a, q) ? "yes" : NULL;
	case ASK_TEXT:
	case ASK_CHOICE:
		return a->spec.o->yes ? q->fallback : NULL;
	}
	return NULL;
}

/* As a shell takes it, whatever the name is made of. */
static void
confirm_print(const char *name)
{
	CLEANUP(freep) char *plain = xasprintf("--confirm=%s", name);
	CLEAN_STR option = STR_INIT(2048);
	str_quote_sh(&option, plain);
	fprintf(stderr, _("  Not confirmed; use %s to allow it.\n"), str_text(&option));
}

/* Nobody can be asked: say what would have answered it. */
static void
nobody_print(const struct ask *q)
{
	CLEAN_STR title = STR_INIT(2048);
	text_clean(&title, q->title, strlen(q->title), false);
	fprintf(stderr, _("bascule: %s\n"), str_text(&title));
	if (q->text && (q->type == ASK_HOSTKEY || q->type == ASK_NAME)) {
		CLEAN_STR text = STR_INIT(4096);
		const char *end = strstr(q->text, "\n\n"); /* the rest helps whoever answers */
		text_clean(&text, q->text, end && q->type == ASK_NAME ? (size_t)(end - q->text)
								       : strlen(q->text), true);
		fprintf(stderr, "  %s\n", str_text(&text));
	}
	if (q->type == ASK_NAME || (q->type == ASK_CONFIRM && q->class == ASK_DESTRUCTIVE))
		confirm_print(q->expect ? q->expect : "?");
	else if (q->type == ASK_SECRET)
		fprintf(stderr, _("  Not provided; add '%s=…' to the --secrets file.\n"),
			str_starts(q->id, "secret:") ? q->id + 7 : q->id);
	else if (!strcmp(q->id, "example-addresses"))
		fprintf(stderr, _("  Not confirmed: nothing is sent to these addresses.\n"));
	else if (q->type == ASK_HOSTKEY)
		fprintf(stderr, _("  Host key not trusted; verify it on the machine's console, "
				  "then use --confirm=SHA256:… or add it to known_hosts.\n"));
	else
		fprintf(stderr,
			_("  Cannot prompt for an answer; run the command in a terminal.\n"));
}

/* ---- the person ---- */

static bool
grave(const struct ask *q)
{
	return q->type == ASK_CONFIRM || q->type == ASK_HOSTKEY;
}

static void
line_add(void *out, const char *text)
{
	str_addf(out, "%s\n", text);
}

static void
question_show(struct answers *a)
{
	const struct question *q = &a->queue.at[0];
	CLEAN_STR out = STR_INIT(16 * 1024);
	CLEAN_STR title = STR_INIT(4096);
	if (a->spec.hold)
		a->spec.hold(a->spec.hold_ctx, true);
	text_clean(&title, q->ask.title, strlen(q->ask.title), false);
	if (str_starts(q->ask.id, "confirm:"))
		str_addf(&title, "  [%s]", q->ask.id + strlen("confirm:"));
	text_fold(str_text(&title), terminal_columns(), line_add, &out);
	if (q->ask.text) {
		CLEAN_STR text = STR_INIT(16 * 1024);
		text_clean(&text, q->ask.text, strlen(q->ask.text), true);
		text_wrap(str_text(&text), terminal_columns(), line_add, &out);
	}
	for (size_t i = 0; q->choices && q->choices[i]; i++)
		str_addf(&out, "  %zu  %s\n", i + 1, q->choices[i]);
	if (grave(&q->ask))
		str_add(&out, _("yes or no [no]: "));
	else if (q->ask.type == ASK_NAME)
		str_addf(&out, _("type '%s' to allow it: "), q->ask.expect);
	else if (q->ask.fallback)
		str_addf(&out, _("[%s]: "), q->ask.fallback);
	else if (q->ask.type == ASK_CHOICE)
		str_add(&out, _("a number, or Ctrl-C to cancel: "));
	else
		str_add(&out, _(": "));
	if (q->ask.type == ASK_SECRET)
		echo_hide();
	fputs(str_text(&out), stderr);
	fflush(stderr);
	a->shown = true;
}

static void
question_done(struct question *q)
{
	free((char *)(uintptr_t)q->ask.id);
	free((char *)(uintptr_t)q->ask.title);
	free((char *)(uintptr_t)q->ask.text);
	free((char *)(uintptr_t)q->ask.expect);
	free((char *)(uintptr_t)q->ask.fallback);
	for (char **c = q->choices; c && *c; c++)
		free(*c);
	free(q->choices);
}

static void input_read(void *answers, int fd, short revents);

static void
queue_next(void *answers)
{
	struct answers *a = answers;
	if (!a->queue.n) {
		loop_fd_del(a->loop, STDIN_FILENO);
		if (a->spec.hold)
			a->spec.hold(a->spec.hold_ctx, false);
		return;
	}
	loop_fd_set(a->loop, STDIN_FILENO, POLLIN, input_read, a);
	if (!a->shown)
		question_show(a);
}

/* Takes the shown question off before it answers: the answer may raise the next one. */
static void
question_answer(struct answers *a, const char *text)
{
	struct question q = a->queue.at[0];
	if (echo_is_hidden()) {
		echo_show();
		fputc('\n', stderr);
	}
	a->shown = false;
	vec_remove(&a->queue, 0);
	q.answer(q.ctx, text);
	question_done(&q);
	queue_next(a);
}

/* The line that was typed, as the question wants it; false = ask again. */
static bool
line_accept(const struct question *q, const char *line, const char **ret_answer)
{
	uint64_t number = 0;
	*ret_answer = line;
	if (grave(&q->ask)) {
		*ret_answer = notation_agrees(line) ? "yes" : NULL;
		return true;
	}
	if (q->ask.type == ASK_NAME) {
		*ret_answer = !strcmp(line, q->ask.expect) ? line : NULL;
		return true;
	}
	if (!*line && q->ask.fallback)
		*ret_answer = q->ask.fallback;
	if (q->ask.type != ASK_CHOICE)
		return true;
	size_t n = 0;
	while (q->choices && q->choices[n])
		n++;
	if (str_to_u64(*ret_answer, &number) && number >= 1 && number <= n) {
		*ret_answer = q->choices[number - 1];
		return true;
	}
	for (size_t i = 0; i < n; i++)
		if (!strcmp(q->choices[i], *ret_answer))
			return true;
	return false;
}

static void
line_take(struct answers *a, char *line)
{
	const char *answer = NULL;
	if (line_accept(&a->queue.at[0], line, &answer))
		question_answer(a, answer);
	else
		question_show(a);
}

static void
input_ended(struct answers *a)
{
	fputc('\n', stderr);
	a->spec.tty = false;
	answers_cancel(a);
}

static void
input_read(void *answers, int fd, short revents)
{
	struct answers *a = answers;
	char buffer[512];
	(void)revents;
	ssize_t n = read(fd, buffer, sizeof buffer);
	if (n < 0 && (errno == EINTR || errno == EAGAIN))
		return;
	if (n <= 0) {
		input_ended(a);
		return;
	}
	str_addn(&a->typed, buffer, (size_t)n);
	explicit_bzero(buffer, sizeof buffer);
	char *end;
	while (a->queue.n && a->typed.len && (end = memchr(a->typed.s, '\n', a->typed.len))) {
		*end = '\0';
		CLEANUP(freep) char *line = xstrdup(a->typed.s);
		size_t used = (size_t)(end - a->typed.s) + 1;
		str_drop(&a->typed, used);
		if (line[0] && line[strlen(line) - 1] == '\r')
			line[strlen(line) - 1] = '\0';
		line_take(a, line);
		explicit_bzero(line, strlen(line));
	}
}

/* ---- the asker ---- */

static char *
copy(const char *text)
{
	return text ? xstrdup(text) : NULL;
}

static void
question_add(struct answers *a, const struct ask *ask, ask_answer_fn answer, void *ctx)
{
	struct question q = { .ask = *ask, .answer = answer, .ctx = ctx };
	size_t n = 0;
	q.ask.id = copy(ask->id);
	q.ask.title = copy(ask->title);
	q.ask.text = copy(ask->text);
	q.ask.expect = copy(ask->expect);
	q.ask.fallback = copy(ask->fallback);
	while (ask->choices && ask->choices[n])
		n++;
	q.choices = n ? xcalloc(n + 1, sizeof *q.choices) : NULL;
	for (size_t i = 0; i < n; i++)
		q.choices[i] = xstrdup(ask->choices[i]);
	q.ask.choices = NULL;
	vec_push(&a->queue, q);
	loop_defer(a->loop, queue_next, a);
}

/* With --yes nobody watches: only what a machine cannot know is still asked for. */
static bool
person_asked(const struct answers *a, const struct ask *q)
{
	if (!a->spec.tty)
		return false;
	return !a->spec.o->yes || q->type == ASK_SECRET || q->type == ASK_HOSTKEY ||
	       q->type == ASK_TEXT || q->type == ASK_CHOICE;
}

void
answers_ask(void *answers, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	struct answers *a = answers;
	const char *known = batch_answer(a, question);
	if (known) {
		answer(ctx, known);
	} else if (person_asked(a, question)) {
		question_add(a, question, answer, ctx);
	} else {
		nobody_print(question);
		answer(ctx, NULL);
	}
}

void
answers_cancel(struct answers *a)
{
	echo_show();
	str_wipe(&a->typed);
	while (a->queue.n) {
		struct question q = a->queue.at[0];
		vec_remove(&a->queue, 0);
		a->shown = false;
		q.answer(q.ctx, NULL);
		question_done(&q);
	}
	queue_next(a);
}

/* The rest of a password would go to the shell, which shows it, runs it and keeps it. */
void
answers_finish(struct answers *a)
{
	if (echo_is_hidden()) {
		fprintf(stderr, "\n%s ", _("This password is no longer needed. Press Enter."));
		fflush(stderr);
		echo_skip_line();
		fputc('\n', stderr);
	}
	answers_cancel(a);
}

struct answers *
answers_new(struct loop *l, const struct answers_spec *spec)
{
	struct answers *a = xcalloc(1, sizeof *a);
	a->loop = l;
	a->spec = *spec;
	a->typed = STR_INIT(ANSWER_MAX);
	for (size_t i = 0; i < spec->o->confirm.n; i++)
		confirmed_add(a, spec->o->confirm.at[i]);
	return a;
}

struct answers *
answers_free(struct answers *a)
{
	if (!a)
		return NULL;
	answers_finish(a);
	loop_forget(a->loop, a);
	vec_free(&a->queue);
	for (size_t i = 0; i < a->confirmed.n; i++)
		free(a->confirmed.at[i]);
	vec_free(&a->confirmed);
	str_wipe(&a->typed);
	free(a);
	return NULL;
}
