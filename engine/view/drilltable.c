/* The words and the table of a drill. */
#include "engine/view/drilltable.h"
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/wording.h"

enum { TITLE_WIDTH = 30, CELL_WIDTH = 14, LINE_BYTES = 4096, NO_CELL = -2 };

void
drill_time_add(struct str *out, int width, const struct drill_view *v, int64_t at_ms)
{
	CLEAN_STR text = STR_INIT(32);

	if (v->deed_ms)
		seconds_add(&text, at_ms - v->deed_ms);
	str_addf(out, "%*s  ", width, str_text(&text));
}

const char *
drill_stage_sentence(enum drill_stage s)
{
	return s == DRILL_DOING	      ? _("drill started")
	       : s == DRILL_RESTORING ? _("restoring normal operation")
	       : s == DRILL_AUDITING  ? _("running the final audit")
				      : NULL;
}

void
drill_said_add(struct str *out, const struct drill_event *e)
{
	if (e->node && *e->node)
		str_addf(out, _("%s: %s"), e->node, "");
	str_addn(out, e->text, e->len);
}

void
drill_error_add(struct str *out, const struct drill_event *e)
{
	if (e->node && *e->node && !strstr(e->err->what, e->node))
		str_addf(out, "%s: ", e->node);
	str_add(out, e->err->what);
}

/* ---- the table ---- */

struct table {
	void (*line)(void *ctx, bool head, const char *text);
	void *ctx;
	size_t columns;
};

static void
table_row(const struct table *t, const char *title, int64_t measured, int64_t predicted,
	  int64_t earlier)
{
	const int64_t cells[] = { measured, predicted, earlier };
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	text_pad(&line, title, TITLE_WIDTH);
	for (size_t i = 0; i < t->columns && cells[i] != NO_CELL; i++) {
		CLEAN_STR cell = STR_INIT(64);

		if (cells[i] < 0)
			str_add(&cell, "-");
		else
			duration_add(&cell, cells[i]);
		str_addf(&line, "%*s%s", CELL_WIDTH - text_width(str_text(&cell)), "",
			 str_text(&cell));
	}
	t->line(t->ctx, false, str_text(&line));
}

static void
table_head(const struct table *t, size_t earlier)
{
	const char *heads[] = { _("measured"), _("predicted"), "" };
	CLEAN_STR line = STR_INIT(LINE_BYTES);
	CLEAN_STR median = STR_INIT(64);

	if (earlier)
		str_addf(&median, _("median of %zu"), earlier);
	heads[2] = str_text(&median);
	text_pad(&line, "", TITLE_WIDTH);
	for (size_t i = 0; i < t->columns && *heads[i]; i++)
		str_addf(&line, "%*s%s", CELL_WIDTH - text_width(heads[i]), "", heads[i]);
	t->line(t->ctx, true, str_text(&line));
}

static bool
phase_is(const struct drill_view *v, size_t i, enum drill_phase_id id)
{
	return i < v->nphases && v->phases[i].id == id;
}

/* A restarted VM may answer before its start is reported. Its answer then includes its start. */
static int64_t
phase_predicted(const struct drill_view *v, size_t i)
{
	const int64_t *ms = v->predicted.phase_ms;
	bool restarts = !strcmp(v->predicted.nonce, "new") && ms[PHASE_START] >= 0 &&
			ms[PHASE_ANSWER] >= 0;

	if (restarts && phase_is(v, i, PHASE_ANSWER) && phase_is(v, i + 1, PHASE_START))
		return ms[PHASE_START] + ms[PHASE_ANSWER];
	if (restarts && i && phase_is(v, i - 1, PHASE_ANSWER) && phase_is(v, i, PHASE_START))
		return -1;
	return v->phases[i].id < PHASE_OTHER ? ms[v->phases[i].id] : -1;
}

void
drill_table(const struct drill_view *v, struct journal *journal, bool compares,
	    void (*line)(void *ctx, bool head, const char *text), void *ctx)
{
	const struct table t = { line, ctx, compares ? 3 : 1 };
	size_t n = 0;
	int64_t median = journal ? journal_drill_median(journal, v->task->step->id,
							v->args->variant, DRILL_MEDIAN_OF, &n)
				 : 0;
	CLEAN_STR lost = STR_INIT(256);

	table_head(&t, n);
	table_row(&t, _("downtime"), v->outage_ms, v->predicted.outage_ms, n ? median : NO_CELL);
	if (v->nphases)
		line(ctx, false, _("time since the previous event:"));
	for (size_t i = 0; i < v->nphases; i++) {
		const struct drill_phase *p = &v->phases[i];
		const char *raw = drill_phase_title(v->task->step, p->name);
		CLEAN_STR title = STR_INIT(256);

		str_add(&title, "  ");
		text_clean(&title, raw, strlen(raw), false);
		table_row(&t, str_text(&title), p->took_ms, phase_predicted(v, i), NO_CELL);
	}
	str_addf(&lost, P_("%llu of %llu probe lost", "%llu of %llu probes lost", v->after->sent),
		 (unsigned long long)v->after->lost, (unsigned long long)v->after->sent);
	line(ctx, false, str_text(&lost));
}

const char *
drill_verdict_sentence(enum drill_verdict v)
{
	static const char *const sentences[] = {
		[DRILL_NO_VERDICT] = "",
		[DRILL_PASSED] = N_("The cluster behaved as expected."),
		[DRILL_FAILED] = N_("The cluster did not behave as expected: see the lines marked "
				    "FAILED."),
		[DRILL_REFUSED] = N_("A precondition is not met. Nothing was done."),
		[DRILL_UNTOLD] = N_("Some results could not be checked."),
		[DRILL_STOPPED] = N_("The drill was stopped."),
	};

	return *sentences[v] ? _(sentences[v]) : "";
}
