/* Events as lines a person likes to read. Everything that came from a machine is cleaned. */
#include "engine/view/lines.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/journal/workspace.h"
#include "engine/run/lookback.h"
#include "engine/view/advice.h"
#include "engine/view/linespriv.h"
#include "engine/view/wording.h"

enum { TAIL_BYTES = 4096, TAIL_LINES = 6, LINE_MAX_BYTES = 16 * 1024, WAITING_MAX = 1024 * 1024 };

static void
waiting_say(struct lines *w)
{
	char *at = w->waiting.s, *end;
	for (; at && (end = strchr(at, '\n')); at = end + 1) {
		*end = 0;
		w->out.line(w->out.ctx, at);
	}
	str_clear(&w->waiting);
}

/* What is said meanwhile waits, so that nothing comes between a question and its answer. */
void
lines_hold(void *lines, bool hold)
{
	struct lines *w = lines;
	lines_progress_clear(w);
	if (!hold)
		waiting_say(w);
	w->held = hold;
}

/* Writing */

void
lines_say(struct lines *w, const char *text)
{
	lines_progress_clear(w);
	w->in_paragraph = *text;
	w->said_ms = loop_now_ms(w->loop);
	if (w->held)
		str_addf(&w->waiting, "%s\n", text);
	else
		w->out.line(w->out.ctx, text);
}

struct indent {
	struct lines *w;
	const char *first; /* before the first line; blanks of that width before the rest */
};

static void
indent_line(void *ctx, const char *text)
{
	struct indent *in = ctx;
	int width = in->w->word_width + 2;
	CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);
	str_addf(&line, "%*s%s%s", width, "", in->first, text);
	lines_say(in->w, str_text(&line));
	in->first = "";
}

/* A sentence under a task's line, wrapped. */
void
lines_under(struct lines *w, const char *first, const char *text, size_t n)
{
	CLEAN_STR clean = STR_INIT(LINE_MAX_BYTES);
	struct indent in = { w, first };
	text_clean(&clean, text, n, false);
	int columns = w->out.columns - w->word_width - 2 - text_width(first);
	advice_wrap(str_text(&clean), columns > 20 ? columns : 20, indent_line, &in);
}

struct note *
lines_note(struct lines *w, const struct task *t)
{
	while (w->notes.n <= t->index) {
		struct note *added = vec_add(&w->notes);
		added->tail = STR_INIT(TAIL_BYTES * 2);
		added->hint = STR_INIT(1024);
		added->warnings = STR_INIT(LINE_MAX_BYTES);
	}
	return &w->notes.at[t->index];
}

/* The last lines of what the task put out. */
static void
tail_print(struct lines *w, const struct str *tail)
{
	const char *text = str_text(tail), *at = text + tail->len;
	size_t lines = 0;
	while (at > text && at[-1] == '\n')
		at--;
	const char *end = at;
	while (at > text && lines < TAIL_LINES)
		if (*--at == '\n')
			lines++;
	at += *at == '\n';
	while (at < end) {
		size_t n = strcspn(at, "\n");
		CLEAN_STR clean = STR_INIT(LINE_MAX_BYTES);
		CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);
		output_line_add(&clean, at, n);
		str_addf(&line, "%*s| ", w->word_width + 2, "");
		text_clip(&line, str_text(&clean), w->out.columns - w->word_width - 4);
		lines_say(w, str_text(&line));
		at += n + (at[n] == '\n');
	}
}

/* A machine that does not answer fails all its tasks alike: that is told once. */
static bool
cause_seen(struct lines *w, const struct node *node, const char *cause)
{
	CLEAN_STR text = STR_INIT(2048);

	str_addf(&text, "%s\t%s", node ? node->name : "", cause);
	const uint64_t hash = hash64(str_text(&text), text.len);
	for (size_t i = 0; i < w->reported.n; i++)
		if (w->reported.at[i] == hash)
			return true;
	vec_push(&w->reported, hash);
	return false;
}

static void
hint_print(struct lines *w, const struct task *t)
{
	const struct note *note = lines_note(w, t);

	if (note->hint.len)
		lines_under(w, "-> ", note->hint.s, note->hint.len);
	else if (t->err.hint[0])
		lines_under(w, "-> ", t->err.hint, strlen(t->err.hint));
}

void
lines_cause(struct lines *w, const struct task *t)
{
	if (t->state == TASK_FAILED)
		tail_print(w, &lines_note(w, t)->tail);
	hint_print(w, t);
}

static void
cause_print(struct lines *w, const struct task *t)
{
	const struct note *note = lines_note(w, t);
	if (t->state == TASK_UNKNOWN && t->err.code && cause_seen(w, t->node, t->err.what))
		return;
	if (t->err.code)
		lines_under(w, "", t->err.what, strlen(t->err.what));
	else if (t->reason)
		lines_under(w, "", t->reason, strlen(t->reason));
	hint_print(w, t);
	if (t->state == TASK_FAILED || t->state == TASK_UNKNOWN)
		tail_print(w, &note->tail);
}

/* Word, node, title: the columns of a task's line. */
void
lines_task_columns(struct lines *w, const struct task *t, const char *word, struct str *line)
{
	CLEAN_STR where = STR_INIT(1024);
	CLEAN_STR fit = STR_INIT(1024);
	CLEAN_STR title = STR_INIT(1024);
	task_where(t, &where);
	task_title(&title, t);
	text_clip_middle(&fit, str_text(&where), w->where_width);
	text_pad(line, word, w->word_width);
	str_add(line, "  ");
	text_pad(line, str_text(&fit), w->where_width);
	str_addf(line, "  %s", str_text(&title));
}

/* A check shows when the backups will end, although their task is OK. */
bool
lines_task_has_forecast(struct lines *w, const struct task *t)
{
	return w->mode == MODE_CHECK && task_gives(t, "backup.ready") && lines_note(w, t)->hint.len;
}

void
lines_task_print(struct lines *w, const struct task *t)
{
	CLEAN_STR line = STR_INIT(4096);
	lines_task_columns(w, t, _(task_state_words[t->state]), &line);
	if (t->spent_ms > 0 && t->state >= TASK_CHANGED) {
		str_add(&line, "  ");
		duration_add(&line, t->spent_ms);
	}
	lines_say(w, str_text(&line));
	bool quiet = t->state == TASK_OK || t->state == TASK_CHANGED || t->state == TASK_UNDONE;
	const struct str *hint = &lines_note(w, t)->hint;
	if (!quiet)
		cause_print(w, t);
	else if ((t->state == TASK_CHANGED && hint->len) || lines_task_has_forecast(w, t))
		lines_under(w, "-> ", hint->s, hint->len);
}

void
lines_sentence(struct lines *w, const char *word, const struct task *t, const char *text)
{
	CLEAN_STR line = STR_INIT(4096);
	lines_task_columns(w, t, word, &line);
	lines_say(w, str_text(&line));
	lines_under(w, "", text, strlen(text));
}

static void
output_add(struct lines *w, const struct event *e)
{
	struct str *tail = &lines_note(w, e->task)->tail;
	size_t n = e->len < TAIL_BYTES ? e->len : TAIL_BYTES;
	if (tail->len + n > TAIL_BYTES)
		str_drop(tail, tail->len + n - TAIL_BYTES);
	str_addn(tail, e->text + e->len - n, n);
	if (!w->verbose)
		return;
	CLEAN_STR where = STR_INIT(1024);
	task_where(e->task, &where);
	for (size_t at = 0; at < e->len;) {
		const char *end = memchr(e->text + at, '\n', e->len - at);
		size_t length = end ? (size_t)(end - e->text) - at : e->len - at;
		CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);
		str_addf(&line, "%*s%s| ", w->word_width + 2, "", str_text(&where));
		output_line_add(&line, e->text + at, length);
		lines_say(w, str_text(&line));
		at += length + 1;
	}
}

static void
link_print(struct lines *w, const struct event *e)
{
	CLEAN_STR line = STR_INIT(1024);
	const char *name = e->node ? e->node->name : _("admin host");
	if (e->link == LINK_SILENT)
		str_addf(&line, _("%s: no response for 3 s"), name);
	else if (e->link == LINK_LOST)
		str_addf(&line, _("%s: %s"), name, e->err->what);
	else if (e->link == LINK_UP && w->verbose)
		str_addf(&line, _("%s: connected"), name);
	else
		return;
	CLEAN_STR clean = STR_INIT(2048);
	text_clean(&clean, str_text(&line), line.len, false);
	lines_say(w, str_text(&clean));
}

void
lines_error(struct lines *w, const struct event *e)
{
	CLEAN_STR line = STR_INIT(1024);
	if (cause_seen(w, e->node, e->err->what))
		return;
	if (run_unreachable(e->run, e->node)) /* these machines are listed at the end */
		return;
	if (e->node && !str_starts(e->err->what, e->node->name))
		str_addf(&line, _("%s: "), e->node->name);
	str_add(&line, e->err->what);
	CLEAN_STR clean = STR_INIT(2048);
	text_clean(&clean, str_text(&line), line.len, false);
	lines_say(w, str_text(&clean));
	if (e->err->hint[0])
		lines_under(w, "-> ", e->err->hint, strlen(e->err->hint));
}

static void
run_began(struct lines *w, const struct event *e)
{
	CLEAN_STR line = STR_INIT(1024);
	w->run = e->run;
	cluster_title(&line, w->plan->model, run_world(e->run));
	lines_say(w, str_text(&line));
	lines_say(w, "");
	lines_progress_start(w);
}

static void
task_event(struct lines *w, const struct task *t)
{
	w->saw_job |= t->state == TASK_APPLYING;
	if (t->state == TASK_APPLYING) /* what its check has advised is being done */
		str_clear(&lines_note(w, t)->hint);
	if (w->mode == MODE_CHECK || !lines_task_ended(w, t) || lines_task_is_counted(w, t) ||
	    (!w->verbose && lines_task_is_aside(w, t)))
		return;
	if (!w->out.brief || (t->state != TASK_OK && !lines_task_waits_for_end(w, t)))
		lines_task_print(w, t);
}

/* A command is shown like a line of its task's output. */
static void
ran_print(struct lines *w, const struct event *e)
{
	CLEANUP(freep) char *line = xasprintf("$ %s\n", e->name);

	output_add(w, &(struct event){ .task = e->task, .text = line, .len = strlen(line) });
}

static void
warn_event(struct lines *w, const struct event *e)
{
	struct str *warnings = &lines_note(w, e->task)->warnings;
	if (!w->defers_warnings) {
		if (lines_warning_is_known(w, e->task, e->text))
			w->omitted++;
		else
			lines_sentence(w, _("warning"), e->task, e->text);
		/* What a task has erased is said again at the end. */
		if (e->task->state != TASK_APPLYING || task_risk(e->task) != RISK_DESTRUCTIVE)
			return;
	}
	text_clean(warnings, e->text, strlen(e->text), false);
	str_addc(warnings, '\n');
}

/* Where no line can be overwritten, a long copy prints one from time to time. */
static void
copy_print(struct lines *w, const struct event *e)
{
	enum { EVERY_MS = 30 * 1000 };
	CLEAN_STR bar = STR_INIT(256);

	if (w->out.status || !e->task->progress_in_mib || !e->task->progress_left_ms ||
	    e->at_ms - w->copy_told_ms < EVERY_MS)
		return;
	w->copy_told_ms = e->at_ms;
	w->alive_ms = loop_now_ms(w->loop);
	task_progress_add(&bar, e->task);
	lines_sentence(w, _(task_state_words[e->task->state]), e->task, str_text(&bar));
}

void
lines_event(void *lines, const struct event *e)
{
	struct lines *w = lines;
	switch (e->type) {
	case EV_RUN_START:
		run_began(w, e);
		break;
	case EV_TASK:
		task_event(w, e->task);
		lines_alive_schedule(w);
		break;
	case EV_OUTPUT:
		output_add(w, e);
		break;
	case EV_WARN:
		warn_event(w, e);
		break;
	case EV_HINT:
		str_clear(&lines_note(w, e->task)->hint);
		str_add(&lines_note(w, e->task)->hint, e->text);
		break;
	case EV_LINK:
		link_print(w, e);
		break;
	case EV_ERROR:
		w->fatal |= !e->node;
		if (e->node || !lines_refusal(w, e->run)) /* a refusal comes last */
			lines_error(w, e);
		break;
	case EV_RUN_END:
		lines_run_ended(w, e);
		break;
	case EV_RAN:
		ran_print(w, e);
		break;
	case EV_INTENT:
		w->began_change = true;
		break;
	case EV_PROGRESS:
		copy_print(w, e);
		break;
	case EV_DIFF: case EV_PLACE: case EV_VALUE: case EV_REASON: case EV_ROW:
		break;
	}
}

struct lines *
lines_new(struct loop *l, const struct plan *p, enum run_mode mode, bool verbose,
	  const struct lines_out *out)
{
	struct lines *w = xcalloc(1, sizeof *w);
	w->loop = l;
	w->waiting = STR_INIT(WAITING_MAX);
	w->plan = p;
	w->mode = mode;
	w->verbose = verbose;
	w->out = *out;
	w->out.brief &= !verbose;
	w->defers_warnings = w->out.brief;
	w->where_width = plan_where_width(p);
	w->word_width = text_width(_("warning"));
	for (int s = 0; s < TASK__COUNT; s++) {
		bool last = s == TASK_TODO || s >= TASK_OK;
		int width = last ? text_width(_(task_state_words[s])) : 0;
		w->word_width = width > w->word_width ? width : w->word_width;
	}
	return w;
}

struct lines *
lines_free(struct lines *w)
{
	if (!w)
		return NULL;
	struct note *note;
	vec_each(note, &w->notes) {
		str_done(&note->tail);
		str_done(&note->hint);
		str_done(&note->warnings);
	}
	vec_free(&w->notes);
	vec_free(&w->reported);
	vec_free(&w->known);
	str_done(&w->waiting);
	free(w->journal);
	loop_timer_del(w->loop, w->timer);
	free(w);
	return NULL;
}
