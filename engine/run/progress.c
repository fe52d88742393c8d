/* The lowest layer of a run: per-task state, events, and the wake-up of the scheduler. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/plan/marker-args.h"
#include "engine/run/progress.h"

enum { REASON_MAX = 1024 };

struct progress *
run_progress(const struct run *r, const struct task *t)
{
	return &r->progress[t->index];
}

void
answer_clear(struct answer *a)
{
	struct held_event *s;

	vec_each(s, &a->buffered)
		for (size_t i = 0; i < s->nargs; i++)
			free(s->args[i]);
	vec_free(&a->buffered);
	*a = (struct answer){ .task = a->task, .node = a->node };
}

void
progress_reset(struct progress *p)
{
	struct answer *a;

	vec_each(a, &p->placing.answers)
		answer_clear(a);
	vec_free(&p->placing.answers);
	vec_each(a, &p->round.floating)
		answer_clear(a);
	vec_free(&p->round.floating);
	answer_clear(&p->check.warnings);
	vec_free(&p->stops);
	vec_free(&p->uploads);
	*p = (struct progress){ .check.missing = MISSING_NEEDS };
}

bool
task_is_confirmed(const struct task *t)
{
	return t->step->verbs & (1u << VERB_CONFIRM);
}

const struct native *
native_for(const struct run *r, const struct task *t)
{
	if (t->step->run != RUN_NATIVE)
		return NULL;
	for (const struct native *n = r->sv->natives; n && n->step; n++)
		if (!strcmp(n->step, t->step->id) &&
		    (n->everywhere || r->opts.world != WORLD_SIMULATED))
			return n;
	return NULL;
}

void
schedule_later(struct run *r)
{
	if (r->schedule_due || r->ended || !r->started)
		return;
	r->schedule_due = true;
	loop_defer(r->loop, r->advance, r);
}

void
run_emit(struct run *r, struct event *e)
{
	e->run = r;
	e->at_ms = loop_now_ms(r->loop);
	for (size_t i = 0; i < r->nsinks; i++)
		r->sinks[i].fn(r->sinks[i].ctx, e);
}

void
run_reason(struct run *r, struct task *t, enum event_type type, const char *id,
	   const char *const *args, size_t nargs)
{
	CLEAN_STR text = STR_INIT(REASON_MAX);
	char **manual;

	remote_sentence(t->step, id, args, nargs, &text);
	if (type == EV_REASON) {
		free(t->reason);
		t->reason = xstrdup(str_text(&text));
		t->hands = t->refused = false;
		vec_each(manual, &t->step->refuses)
			t->refused |= !strcmp(*manual, id);
		vec_each(manual, &t->step->hands)
			t->hands |= !strcmp(*manual, id);
	}
	run_emit(r, &(struct event){ .type = type, .task = t, .node = t->node, .name = id,
				     .text = str_text(&text), .len = text.len });
}

void
run_row(struct run *r, struct task *t, const struct node *node, const char *const *args,
	size_t nargs)
{
	CLEAN_STR text = STR_INIT(MARKER_LINE_MAX);

	for (size_t i = ARG_ROW_FIELDS; i < nargs; i++)
		str_addf(&text, "%s%s", i > ARG_ROW_FIELDS ? "\t" : "", args[i]);
	run_emit(r, &(struct event){ .type = EV_ROW, .task = t, .node = node,
				     .name = args[ARG_ROW_KIND], .text = str_text(&text),
				     .len = text.len });
}

void
run_output(struct run *r, struct task *t, const struct node *node, int stream, const char *text,
	   size_t n)
{
	run_emit(r, &(struct event){ .type = EV_OUTPUT, .task = t, .node = node, .stream = stream,
				     .text = text, .len = n });
}

void
run_error(struct run *r, const struct node *node, const struct err *err)
{
	run_emit(r, &(struct event){ .type = EV_ERROR, .node = node, .err = err });
}

void
run_wwid_error(const struct run *r, const struct lun *l, const char *named, const char *pinned,
	       struct err *err)
{
	err_set(err, E_STEP, _("the cluster file names the disk %s for the LUN %s, but the disk %s "
			       "was recorded for it"), named, l->name, pinned);
	if (r->opts.pins_path)
		err_hint(err, _("If the new disk is the right one, remove the lines that contain "
				"'(%s)' from %s, and read the dry run again."),
			 l->name, r->opts.pins_path);
	else
		err_hint(err, _("Check that all nodes reach the same LUN."));
}

void
run_fatal(struct run *r, const struct err *err)
{
	if (r->fatal.code)
		return;
	r->fatal = *err;
	r->stopping = true;
	run_error(r, NULL, err);
	schedule_later(r);
}

bool
task_has_second_job(const struct run *r, const struct task *t)
{
	const struct progress *p = run_progress(r, t);

	return p->restart == RESTART_DRAINED || (p->job.restarted && task_is_confirmed(t));
}

void
run_report_progress(struct run *r, struct task *t, uint64_t done, uint64_t total, bool bytes)
{
	enum { TOTAL_MAX = 1000000000, ESTIMATE_AFTER_MS = 3000 };
	struct progress *p = run_progress(r, t);
	uint64_t unit = bytes ? 1 << 20 : 1;

	if (!total || total / unit > TOTAL_MAX)
		return;
	int all = (int)((total + unit - 1) / unit), part = done < total ? (int)(done / unit) : all;

	if (all != t->progress_total || part < t->progress_done) {
		p->copy_began_ms = loop_now_ms(r->loop);
		p->copy_began_mib = part;
	}
	int64_t spent_ms = loop_now_ms(r->loop) - p->copy_began_ms;

	t->progress_done = part;
	t->progress_total = all;
	t->progress_in_mib = bytes;
	t->progress_left_ms = 0;
	if (spent_ms >= ESTIMATE_AFTER_MS && part > p->copy_began_mib)
		t->progress_left_ms = spent_ms * (all - part) / (part - p->copy_began_mib);
	run_emit(r, &(struct event){ .type = EV_PROGRESS, .task = t });
}
