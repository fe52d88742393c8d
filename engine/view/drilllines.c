/* A drill as lines of text: its events as they come, then its table and verdict. */
#include "engine/view/drilllines.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/advice.h"
#include "engine/view/drilltable.h"
#include "engine/view/wording.h"

enum { LINE_BYTES = 4096, PROGRESS_MS = 1000 };

/* ---- one line ---- */

void
drill_line_add(struct str *out, const struct drill_lines *n, const struct drill_line *line)
{
	if (line->shape == SHAPE_DETAIL || line->shape == SHAPE_OUTPUT) {
		text_pad(out, line->margin, n->margin_width);
		str_addf(out, "  %s", line->prefix);
	}
	advice_add(out, line->text);
}

/* line.text has len bytes and is not clean yet. */
static void
line_emit(struct drill_lines *n, struct drill_line line, size_t len)
{
	CLEAN_STR clean = STR_INIT(LINE_BYTES);

	text_clean(&clean, line.text, len, false);
	line.text = str_text(&clean);
	n->line(n->ctx, &line);
}

static void
text_emit(struct drill_lines *n, enum drill_tone tone, enum drill_shape shape, const char *text)
{
	line_emit(n, (struct drill_line){ tone, shape, "", "", text }, strlen(text));
}

static void
detail_emit(struct drill_lines *n, enum drill_tone tone, const char *margin, const char *prefix,
	    const char *text)
{
	line_emit(n, (struct drill_line){ tone, SHAPE_DETAIL, margin, prefix, text }, strlen(text));
}

/* The margin shows the time since the fault. */
static void
timed_emit(struct drill_lines *n, const struct drill_view *v, int64_t at_ms, enum drill_tone tone,
	   const char *text)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	drill_time_add(&line, n->margin_width, v, at_ms);
	str_add(&line, text);
	text_emit(n, tone, SHAPE_ROW, str_text(&line));
}

/* ---- events ---- */

static void
stage_emit(struct drill_lines *n, const struct drill_view *v, int64_t at_ms)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);
	const char *sentence = drill_stage_sentence(v->stage);

	n->percent_ms = at_ms;
	if (v->stage == DRILL_CHECKING) {
		drill_heading_add(&line, v);
		text_emit(n, TONE_TITLE, SHAPE_SENTENCE, str_text(&line));
	} else if (v->stage == DRILL_ASKING) {
		drill_prediction_add(&line, v);
		if (!n->unpredicted)
			text_emit(n, TONE_TEXT, SHAPE_SENTENCE, str_text(&line));
	} else if (v->stage == DRILL_DOING) {
		timed_emit(n, v, at_ms, TONE_FAULT, sentence);
	} else if (v->stage == DRILL_RESTORING) {
		timed_emit(n, v, at_ms, TONE_RESTORE, sentence);
	} else if (sentence) {
		timed_emit(n, v, at_ms, TONE_TEXT, sentence);
	}
}

static void
reachability_emit(struct drill_lines *n, const struct drill_view *v, bool answers)
{
	CLEAN_STR text = STR_INIT(LINE_BYTES);

	str_addf(&text, answers ? _("%s responds again") : _("%s is unreachable"), v->args->vm);
	timed_emit(n, v, v->samples[v->nsamples - 1].sent_ms, answers ? TONE_TEXT : TONE_FAIL,
		   str_text(&text));
}

static void
phase_emit(struct drill_lines *n, const struct drill_view *v, const struct drill_phase *p)
{
	CLEAN_STR text = STR_INIT(LINE_BYTES);

	drill_event_add(&text, v->task->step, p->name, p->node);
	timed_emit(n, v, p->at_ms, TONE_TEXT, str_text(&text));
}

static void
progress_emit(struct drill_lines *n, const struct drill_view *v, int64_t at_ms)
{
	CLEAN_STR text = STR_INIT(32);

	if (v->stage != DRILL_DOING || v->progress_total <= 0)
		return;
	int percent = (int)((int64_t)v->progress_done * 100 / v->progress_total);
	if (percent / n->percent_step == n->percent / n->percent_step ||
	    at_ms - n->percent_ms < PROGRESS_MS)
		return;
	n->percent = percent;
	n->percent_ms = at_ms;
	str_addf(&text, "%d %%", percent);
	timed_emit(n, v, at_ms, TONE_DIM, str_text(&text));
}

/* One event may hold several lines, or only the end of one. */
static void
output_emit(struct drill_lines *n, const struct drill_event *e)
{
	const char *at = e->text, *end = at + e->len;

	while (n->output && at < end) {
		const char *stop = memchr(at, '\n', (size_t)(end - at));
		size_t len = (size_t)((stop ? stop : end) - at);

		if (len)
			line_emit(n, (struct drill_line){ TONE_DIM, SHAPE_OUTPUT, "", "| ", at },
				  len);
		at = stop ? stop + 1 : end;
	}
}

static void
message_emit(struct drill_lines *n, const struct drill_event *e, enum drill_tone tone,
	     const char *prefix)
{
	CLEAN_STR text = STR_INIT(LINE_BYTES);

	drill_said_add(&text, e);
	detail_emit(n, tone, "", prefix, str_text(&text));
}

static void
error_emit(struct drill_lines *n, const struct drill_event *e)
{
	CLEAN_STR text = STR_INIT(LINE_BYTES);

	drill_error_add(&text, e);
	detail_emit(n, TONE_FAIL, "", "", str_text(&text));
	if (e->err->hint[0])
		detail_emit(n, TONE_HINT, "", "-> ", e->err->hint);
}

static void
condition_emit(struct drill_lines *n, const struct drill_condition *c)
{
	static const enum drill_tone tones[] = { TONE_OK, TONE_FAIL, TONE_WARN, TONE_WARN };

	detail_emit(n, tones[c->mark], _(drill_mark_words[c->mark]), "", c->text);
}

/* ---- the end ---- */

static void
table_row(void *drill_lines, bool head, const char *text)
{
	text_emit(drill_lines, head ? TONE_TITLE : TONE_TEXT, SHAPE_ROW, text);
}

struct earlier {
	struct drill_lines *lines;
	const char *this_id;
	int count;
};

static int
earlier_emit(void *ctx, const struct drill_record *r)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES), lasted = STR_INIT(64);
	struct earlier *earlier = ctx;

	/* a drill that was cancelled has measured nothing */
	if (!strcmp(r->drill_id, earlier->this_id) || r->outage_ms < 0)
		return 0;
	duration_add(&lasted, r->outage_ms);
	str_addf(&line, _("earlier run: %s, downtime %s"), drill_verdict_word(r->verdict),
		 str_text(&lasted));
	text_emit(earlier->lines, TONE_DIM, SHAPE_SENTENCE, str_text(&line));
	return ++earlier->count >= DRILL_MEDIAN_OF;
}

static void
table_emit(struct drill_lines *n, const struct drill *d, const struct drill_view *v)
{
	struct earlier earlier = { n, drill_id(d), 0 };
	struct err err = { 0 };

	text_emit(n, TONE_TEXT, SHAPE_ROW, "");
	drill_table(v, n->journal, !n->unpredicted, table_row, n);
	if (n->journal)
		journal_drills(n->journal, v->task->step->id, v->args->variant, earlier_emit,
			       &earlier, &err);
}

bool
drill_was_declined(const struct drill_lines *n, const struct drill_view *v)
{
	return v->verdict == DRILL_STOPPED && !v->deed_ms && !n->stopping;
}

static void
verdict_emit(struct drill_lines *n, const struct drill_view *v)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);
	enum drill_tone tone = TONE_WARN;

	if (v->verdict == DRILL_PASSED)
		tone = TONE_OK;
	if (v->verdict == DRILL_FAILED)
		tone = TONE_FAIL;
	str_addf(&line, "%s. %s", _(drill_verdict_words[v->verdict]),
		 drill_was_declined(n, v) ? _("It was not confirmed.")
					  : drill_verdict_sentence(v->verdict));
	text_emit(n, tone, SHAPE_SENTENCE, str_text(&line));
}

static void
end_emit(struct drill_lines *n, const struct drill *d, const struct drill_view *v)
{
	CLEAN_STR world = STR_INIT(LINE_BYTES);

	if (v->deed_ms)
		table_emit(n, d, v);
	text_emit(n, TONE_TEXT, SHAPE_ROW, "");
	verdict_emit(n, v);
	if (v->verdict == DRILL_STOPPED && !v->deed_ms)
		text_emit(n, TONE_TEXT, SHAPE_SENTENCE, _("Nothing was done."));
	if (drill_at_risk(d))
		text_emit(n, TONE_FAIL, SHAPE_SENTENCE,
			  _("The affected component is still out of service. Restore it manually, "
			    "then run 'bascule check'."));
	if (v->world == WORLD_REAL)
		return;
	str_addf(&world, "(%s)", world_sentence(v->world));
	text_emit(n, TONE_DIM, SHAPE_ROW, str_text(&world));
}

void
drill_lines_event(void *drill_lines, const struct drill_event *e)
{
	struct drill_lines *n = drill_lines;
	struct drill_view v;

	drill_view(e->drill, &v);
	switch (e->type) {
	case DRILL_EV_STAGE: stage_emit(n, &v, e->at_ms); break;
	case DRILL_EV_SILENCE: reachability_emit(n, &v, false); break;
	case DRILL_EV_ANSWER: reachability_emit(n, &v, true); break;
	case DRILL_EV_PHASE: phase_emit(n, &v, e->phase); break;
	case DRILL_EV_PROGRESS: progress_emit(n, &v, e->at_ms); break;
	case DRILL_EV_OUTPUT: output_emit(n, e); break;
	case DRILL_EV_REASON:
		if (v.stage == DRILL_CHECKING || v.stage == DRILL_DOING || n->reasons)
			message_emit(n, e, TONE_TEXT, "");
		break;
	case DRILL_EV_WARN: message_emit(n, e, TONE_WARN, _("warning: ")); break;
	case DRILL_EV_HINT: message_emit(n, e, TONE_HINT, "-> "); break;
	case DRILL_EV_CONDITION: condition_emit(n, e->condition); break;
	case DRILL_EV_ERROR: error_emit(n, e); break;
	case DRILL_EV_END: end_emit(n, e->drill, &v); break;
	case DRILL_EV_SAMPLE: case DRILL_EV_NUMBER: break;
	}
}
