/* The wizard in sentences: one question at a time, choices by number, nothing that is drawn over.
 * "?" says the question again, "<" goes back, an empty line takes what stands in brackets. */
#include "screens/linear/linear.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/scriptversion.h"
#include "base/text.h"
#include "engine/view/advice.h"
#include "screens/linear/cockpit.h"
#include "wizard/change.h"
#include "wizard/cockpit/cockpit.h"
#include "wizard/newcluster.h"
#include "wizard/surveyed.h"

/* ---- saying ---- */

void
linear_line(void *ctx, const char *text)
{
	(void)ctx;
	printf("%s\n", text);
}

void
linear_say(const char *text)
{
	CLEAN_STR clean = STR_INIT(LINE_MAX_BYTES);
	if (!*text)
		linear_line(NULL, text);
	text_clean(&clean, text, strlen(text), true);
	text_wrap(str_text(&clean), LINEAR_COLUMNS, linear_line, NULL);
}

void
linear_advise(const char *text)
{
	if (!advice_line(text, linear_line, NULL))
		linear_say(text);
}

void
linear_prompt(const char *text)
{
	printf("%s ", text);
	fflush(stdout);
}

void
page_show(struct linear *l)
{
	if (!l->w.running && !l->w.change && !l->w.rereads && !l->waiting && !l->asking && l->depth)
		l->stack[l->depth - 1].show(l);
}

void
page_push(struct linear *l, const struct page *p)
{
	if (l->depth < DEPTH_MAX)
		l->stack[l->depth++] = *p;
	page_show(l);
}

void
page_back(struct linear *l)
{
	if (l->depth > 1)
		l->depth--;
	page_show(l);
}

void
linear_end(struct linear *l)
{
	l->ended = true;
	loop_stop(l->w.loop);
}

/* The number that was typed, 1..n, else 0. */
size_t
linear_number(const char *text, size_t n)
{
	uint64_t value;
	return str_to_u64(text, &value) && value >= 1 && value <= n ? (size_t)value : 0;
}

void
linear_refuse(struct linear *l)
{
	linear_say(_("That is not one of the choices."));
	page_show(l);
}

/* ---- the front ---- */

static void
front_message(struct wizard *w, const char *title, const char *text)
{
	(void)w;
	linear_say(title);
	if (text)
		linear_say(text);
}

static void
front_note(struct wizard *w, const char *text)
{
	(void)w;
	linear_say(text);
}

static void
front_nothing(struct wizard *w)
{
	(void)w;
}

static void
front_event(struct wizard *w, const struct event *e)
{
	/* A change has its own review and outcome. */
	if (!w->change || (w->change->applies && e->task && e->task->part != PART_CONTEXT))
		lines_event(w->lines, e);
}

/* How it goes on from here: by answers, where the command line has commands. */
static const char *
verdict(enum run_mode mode, int code, const struct run_stats *st)
{
	if (mode == MODE_UNDO && code != EXIT_DONE)
		return _("The undo is not complete.");
	switch (code) {
	case EXIT_FAILED:
		if (st->declined && !st->failed)
			return _("Declined tasks were not run. Type a to retry them.");
		return _("The run failed. Fix the error, then type a to run it again. Completed steps are skipped.");
	case EXIT_UNTOLD:
		return _("Some tasks could not be checked. Fix the cause, then type l.");
	case EXIT_STOPPED:
		return _("Stopped. Completed tasks are kept; a resumes.");
	case EXIT_TODO:
		if (mode == MODE_CHECK && !st->hands)
			return _("Some tasks are still to do: a lists the changes and asks before making them.");
		return run_verdict(mode, code, st);
	default:
		return run_verdict(mode, code, st);
	}
}

static struct lines_out
front_lines(struct wizard *w)
{
	return (struct lines_out){ .line = linear_line, .columns = LINEAR_COLUMNS, .ctx = w,
				   .verdict = verdict, .brief = isatty(STDOUT_FILENO) };
}

static void
front_run_over(struct wizard *w, int code)
{
	if (code != EXIT_STOPPED)
		linear_verdict_await((struct linear *)w);
	linear_run_over((struct linear *)w);
	linear_resume((struct linear *)w);
}

static void
front_drill_over(struct wizard *w, int code)
{
	(void)code;
	linear_verdict_await((struct linear *)w);
	page_show((struct linear *)w);
	linear_resume((struct linear *)w);
}

static void
front_drill_line(struct wizard *w, enum role role, const char *text)
{
	(void)w;
	(void)role;
	linear_line(NULL, text);
}

static void
front_review(struct wizard *w, const struct selection *sel)
{
	struct linear *l = (struct linear *)w;

	linear_lines_say(&w->change->summary);
	linear_review(l, sel);
	if (!l->forecast)
		change_cancel(w);
}

static void
front_reread(struct wizard *w, const char *title, const char *text)
{
	struct linear *l = (struct linear *)w;
	CLEANUP(freep) char *path = xstrdup(w->ws.path);

	front_message(w, title, text);
	for (size_t i = 0; i < l->depth; i++)
		if (l->stack[i].show == linear_chapters.show)
			l->depth = i;
	linear_open(l, path, w->ws.world);
	linear_resume(l);
}

static void
front_bell(struct wizard *w)
{
	if (((struct linear *)w)->person)
		putchar('\a');
}

static const struct front front = {
	.message = front_message,
	.note = front_note,
	.changed = front_nothing,
	.opened = front_nothing,
	.event = front_event,
	.lines = front_lines,
	.run_over = front_run_over,
	.bell = front_bell,
	.drill_line = front_drill_line,
	.drill_over = front_drill_over,
	.unask = linear_unask,
	.reread = front_reread,
	.reopen = linear_reopen,
	.review = front_review,
	.change_over = linear_change_over,
};

/* ---- what is typed ---- */

static void
line_take(struct linear *l, char *text)
{
	if (l->questions.n) {
		linear_answer(l, text);
	} else if (l->w.running) {
		if (!linear_run_command(l, text))
			linear_say(_("A run is in progress; Ctrl-C stops it."));
	} else if (linear_file_keeps(l, text)) {
		page_show(l);
	} else if (!strcmp(text, "q")) {
		linear_end(l);
	} else if (!strcmp(text, "?")) {
		page_show(l);
	} else if (!strcmp(text, "<")) {
		page_back(l);
	} else {
		l->stack[l->depth - 1].answer(l, text);
	}
}

static bool
line_next(struct linear *l, struct str *line)
{
	char *end = l->typed.len ? memchr(l->typed.s, '\n', l->typed.len) : NULL;
	if (!end)
		return false;
	size_t length = (size_t)(end - l->typed.s);
	str_addn(line, l->typed.s, length);
	str_drop(&l->typed, length + 1);
	return true;
}

/* A person is told at once that a run is under way; what comes out of a file waits for its end. */
static bool
takes_lines(const struct linear *l)
{
	return l->questions.n ||
	       (!l->waiting && !l->w.rereads && (l->w.running ? l->person : !l->w.change));
}

static void
lines_take(void *ctx)
{
	struct linear *l = ctx;
	CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);
	while (!l->ended && takes_lines(l) && line_next(l, &line)) {
		/* what a person types ends the line by itself */
		if (!l->person)
			printf("\n");
		bool is_version = script_version_take(str_text(&line));

		/* The file of the command line is opened and checked before any line is read. */
		if (l->w.view && l->w.ws.world != WORLD_SIMULATED)
			script_version_require();
		if (!is_version)
			line_take(l, line.s ? line.s : (char[]){ "" });
		if (line.s)
			explicit_bzero(line.s, line.len);
		str_clear(&line);
	}
	if (!l->over || l->ended)
		return;
	linear_unask(&l->w);
	if (!l->w.running && !l->waiting && !l->w.change && !l->w.rereads)
		linear_end(l);
}

void
linear_resume(struct linear *l)
{
	loop_defer(l->w.loop, lines_take, l);
}

static void
typed(void *ctx, int fd, short revents)
{
	struct linear *l = ctx;
	char part[4096];
	(void)revents;
	ssize_t n = read(fd, part, sizeof part);
	if (n < 0 && (errno == EINTR || errno == EAGAIN))
		return;
	if (n > 0) {
		str_addn(&l->typed, part, (size_t)n);
		explicit_bzero(part, sizeof part);
	} else {
		loop_fd_del(l->w.loop, fd);
		l->over = true;
		if (l->w.running && l->person)
			wizard_stop(&l->w);
	}
	lines_take(l);
}

static void
interrupted(void *ctx)
{
	struct linear *l = ctx;
	if (cockpit_acts(l->w.cockpit)) {
		cockpit_stop(l->w.cockpit);
		linear_unask(&l->w);
	} else if (l->w.running)
		wizard_stop(&l->w);
	else if (!l->newcluster || !newcluster_stop(l->newcluster))
		linear_end(l);
}

static void
linear_begin(struct linear *l)
{
	const struct wizard_setup *setup = &l->w.setup;
	if (!setup->cockpit)
		l->stack[l->depth++] = linear_welcome;
	if (setup->simulate)
		page_push(l, &linear_demo);
	else if (setup->file)
		linear_open(l, setup->file, setup->world);
	else
		page_show(l);
}

int
linear_main(const struct wizard_setup *setup)
{
	struct linear l = { .w = { .setup = *setup, .loop = loop_new(), .front = &front },
			    .typed = STR_INIT(LINE_MAX_BYTES), .person = isatty(STDIN_FILENO) };
	l.w.asker = (struct asker){ linear_ask, &l,
				    N_("This task was not run. Type a to be asked again.") };
	workspace_init(&l.w.ws, setup->sv, l.w.loop);
	loop_signal(l.w.loop, SIGINT, interrupted, &l);
	loop_signal(l.w.loop, SIGTERM, interrupted, &l);
	loop_fd_set(l.w.loop, STDIN_FILENO, POLLIN, typed, &l);
	loop_fd_idle(l.w.loop, STDIN_FILENO);
	linear_begin(&l);
	if (!l.ended)
		loop_run(l.w.loop);
	linear_unask(&l.w);
	l.look = l.look ? lunlook_free(l.look) : NULL;
	l.newcluster = newcluster_free(l.newcluster);
	change_drop(&l.w);
	wizard_close(&l.w);
	wizard_forget(&l.w);
	surveyed_drop(&l.w);
	workspace_done(&l.w.ws);
	loop_free(l.w.loop);
	recents_done(&l.recents);
	linear_file_close(&l);
	str_wipe(&l.typed);
	vec_free(&l.questions);
	drill_offers_done(&l.offers);
	free(l.path);
	vec_free(&l.only);
	return l.w.code;
}
