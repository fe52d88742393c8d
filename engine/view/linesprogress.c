/* The one line of progress that is overwritten while a run goes on. Where no line can be
 * overwritten, a sign of life each minute. */
#include <time.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/linespriv.h"
#include "engine/view/wording.h"

enum { TICK_MS = 100, ALIVE_MS = 60 * 1000 };

static int64_t
real_ms(void)
{
	struct timespec t;
	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

void
lines_progress_clear(struct lines *w)
{
	if (w->drawn)
		w->out.status(w->out.ctx, NULL);
	w->drawn = false;
}

static bool
task_runs(const struct task *t)
{
	return t->state == TASK_CHECKING || t->state == TASK_APPLYING ||
	       t->state == TASK_REBOOTING || t->state == TASK_VERIFYING;
}

bool
lines_task_ended(const struct lines *w, const struct task *t)
{
	return t->state >= TASK_OK || (t->state == TASK_TODO && w->mode == MODE_CHECK);
}

/* "hv-1 changing Format the LUN (LUN vm) 40 % 12 s" of the task that runs longest. */
static void
progress_task(const struct lines *w, const struct task *t, struct str *out)
{
	CLEAN_STR where = STR_INIT(1024);
	CLEAN_STR title = STR_INIT(1024);
	task_where(t, &where);
	task_title(&title, t);
	if (t->progress_in_mib) { /* its bar needs the room */
		str_addf(out, "  %s  ", str_text(&title));
		task_progress_add(out, t);
		return;
	}
	str_addf(out, "  %s  %s  %s", str_text(&where), _(task_state_words[t->state]),
		 str_text(&title));
	str_add(out, t->progress_total > 0 ? "  " : "");
	task_progress_add(out, t);
	str_add(out, "  ");
	duration_add(out, loop_now_ms(w->loop) - t->since_ms);
}

static bool
task_goes_before(const struct task *t, const struct task *other)
{
	if (t->progress_in_mib != other->progress_in_mib)
		return t->progress_in_mib;
	return t->since_ms < other->since_ms;
}

static void
progress_draw(struct lines *w)
{
	size_t ended = 0, running = 0, total = w->plan->tasks.n;
	const struct task *longest = NULL;
	for (size_t i = 0; i < total; i++) {
		const struct task *t = w->plan->tasks.at[i];
		ended += lines_task_ended(w, t);
		if (!task_runs(t))
			continue;
		running++;
		if (!longest || task_goes_before(t, longest))
			longest = t;
	}
	CLEAN_STR line = STR_INIT(4096);
	CLEAN_STR fit = STR_INIT(4096);
	str_addf(&line, _("%zu of %zu"), ended, total);
	if (longest)
		progress_task(w, longest, &line);
	if (running > 1)
		str_addf(&line, _("  and %zu more"), running - 1);
	text_clip(&fit, str_text(&line), w->out.columns - 1);
	w->out.status(w->out.ctx, str_text(&fit));
	w->drawn = true;
	w->drawn_ms = real_ms();
}

static void
progress_tick(void *lines)
{
	struct lines *w = lines;
	w->timer = 0;
	if (!w->run)
		return;
	if (!w->held && real_ms() - w->drawn_ms >= TICK_MS)
		progress_draw(w);
	w->timer = loop_timer_add(w->loop, TICK_MS, progress_tick, w);
}

void
lines_progress_start(struct lines *w)
{
	if (w->out.status)
		w->timer = loop_timer_add(w->loop, TICK_MS, progress_tick, w);
}

/* ---- the sign of life ---- */

static const struct task *
task_longest(const struct lines *w, size_t *ret_running)
{
	const struct task *longest = NULL;
	struct task **t;

	*ret_running = 0;
	vec_each(t, &w->plan->tasks) {
		if (!task_runs(*t))
			continue;
		++*ret_running;
		if (!longest || (*t)->since_ms < longest->since_ms)
			longest = *t;
	}
	return longest;
}

/* A minute after the task began or the output fell silent, and then each minute. */
static int64_t
alive_due_ms(const struct lines *w, const struct task *longest)
{
	int64_t from = longest->since_ms < w->said_ms ? longest->since_ms : w->said_ms;

	return (from > w->alive_ms ? from : w->alive_ms) + ALIVE_MS;
}

static void
alive_print(struct lines *w, const struct task *t, size_t running)
{
	CLEAN_STR line = STR_INIT(4096);

	lines_task_columns(w, t, _("working"), &line);
	str_add(&line, "  ");
	duration_add(&line, loop_now_ms(w->loop) - t->since_ms);
	if (t->state == TASK_APPLYING && t->progress_total > 0) {
		str_add(&line, "  ");
		task_progress_add(&line, t);
	}
	if (running > 1)
		str_addf(&line, _("  and %zu more"), running - 1);
	lines_say(w, line.s);
}

static void
alive_tick(void *lines)
{
	struct lines *w = lines;
	size_t running;
	const struct task *t = w->run ? task_longest(w, &running) : NULL;

	w->timer = 0;
	if (!t)
		return;
	if (alive_due_ms(w, t) <= loop_now_ms(w->loop)) {
		w->alive_ms = loop_now_ms(w->loop);
		if (!w->held)
			alive_print(w, t, running);
	}
	lines_alive_schedule(w);
}

/* There is no timer while no task runs: it would drive a simulated clock on during a question. */
void
lines_alive_schedule(struct lines *w)
{
	const struct task *t;
	size_t running;

	if (w->out.status || !w->run)
		return;
	/* Nobody waits through a simulated minute. -v shows what a real run would print. */
	if (w->plan->simulated && (!w->verbose || w->out.verdict))
		return;
	t = task_longest(w, &running);
	if (!t) {
		loop_timer_del(w->loop, w->timer);
		w->timer = 0;
	} else if (!w->timer) {
		int64_t in_ms = alive_due_ms(w, t) - loop_now_ms(w->loop);

		w->timer = loop_timer_add(w->loop, in_ms > 0 ? in_ms : 0, alive_tick, w);
	}
}
