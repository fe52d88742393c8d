/* A drill as JSON lines. */
#include "cli/drilljson.h"

#include "cli/jsonl.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/wording.h"

enum { TEXT_BYTES = 64 * 1024 };

static const char *const event_ids[] = {
	[DRILL_EV_STAGE] = "stage",	  [DRILL_EV_SAMPLE] = "sample",
	[DRILL_EV_SILENCE] = "silence",	  [DRILL_EV_ANSWER] = "answer",
	[DRILL_EV_NUMBER] = "number",
	[DRILL_EV_PHASE] = "phase",	  [DRILL_EV_PROGRESS] = "progress",
	[DRILL_EV_OUTPUT] = "output",	  [DRILL_EV_REASON] = "reason",
	[DRILL_EV_WARN] = "warn",	  [DRILL_EV_HINT] = "hint",
	[DRILL_EV_CONDITION] = "condition", [DRILL_EV_ERROR] = "error",
	[DRILL_EV_END] = "end",
};

static void
member_int(json_t *o, const char *key, int64_t value)
{
	json_object_set_new(o, key, json_integer(value));
}

static void
json_stage(json_t *o, const struct drill *d, const struct drill_view *v)
{
	jsonl_text(o, "stage", drill_stage_ids[v->stage]);
	if (v->stage == DRILL_CHECKING) {
		jsonl_text(o, "drill", drill_id(d));
		json_object_set_new(o, "task", jsonl_task(v->task));
		jsonl_text(o, "variant", v->args->variant);
		jsonl_text(o, "vm", v->args->vm);
		jsonl_text(o, "victim", v->args->node);
		jsonl_text(o, "to", v->args->to);
		jsonl_text(o, "world", world_id(v->world));
	}
	if (v->stage == DRILL_ASKING)
		jsonl_text(o, "victim", v->args->node);
	if (v->stage == DRILL_ASKING && v->predicted.outage_ms >= 0)
		member_int(o, "predicted_ms", v->predicted.outage_ms);
}

static void
json_end(json_t *o, const struct drill *d, const struct drill_view *v)
{
	jsonl_text(o, "verdict", drill_verdict_ids[v->verdict]);
	if (v->deed_ms) {
		member_int(o, "outage_ms", v->outage_ms);
		member_int(o, "sent", (int64_t)v->after->sent);
		member_int(o, "lost", (int64_t)v->after->lost);
		member_int(o, "acknowledged", (int64_t)v->promises->answers);
		member_int(o, "numbers_lost", (int64_t)v->promises->lost);
	}
	json_object_set_new(o, "at_risk", json_boolean(drill_at_risk(d)));
	if (v->err->code)
		json_object_set_new(o, "error", jsonl_err(v->err));
}

static void
json_details(json_t *o, const struct drill_event *e, const struct drill_view *v)
{
	const struct ping_sample *s = v->nsamples ? &v->samples[v->nsamples - 1] : NULL;

	if (e->type == DRILL_EV_SAMPLE && s) {
		member_int(o, "seq", (int64_t)s->seq);
		member_int(o, "sent_ms", s->sent_ms);
		json_object_set_new(o, "rtt_us",
				    s->rtt_us == PING_LOST ? json_null() : json_integer(s->rtt_us));
	}
	if (e->phase) {
		jsonl_text(o, "phase", e->phase->name);
		member_int(o, "phase_at_ms", e->phase->at_ms - v->deed_ms);
		member_int(o, "took_ms", e->phase->took_ms);
	}
	if (e->number) {
		jsonl_text(o, "nonce", e->number->said.nonce);
		member_int(o, "number", (int64_t)e->number->said.number);
		member_int(o, "connection", (int64_t)e->number->connection);
	}
	if (e->condition) {
		jsonl_text(o, "condition", e->condition->id);
		jsonl_text(o, "mark", drill_mark_ids[e->condition->mark]);
		jsonl_text(o, "text", e->condition->text);
	}
	if (e->type == DRILL_EV_PROGRESS) {
		member_int(o, "done", v->progress_done);
		member_int(o, "total", v->progress_total);
	}
}

void
drilljson_event(void *file, const struct drill_event *e)
{
	CLEAN_STR event = STR_INIT(64);
	json_t *o = json_object();
	struct drill_view v;

	drill_view(e->drill, &v);
	str_addf(&event, "drill-%s", event_ids[e->type]);
	jsonl_text(o, "event", str_text(&event));
	member_int(o, "at_ms", e->at_ms);
	jsonl_text(o, "node", e->node);
	json_details(o, e, &v);
	if (e->text) {
		CLEAN_STR text = STR_INIT(TEXT_BYTES);

		str_addn(&text, e->text, e->len);
		jsonl_text(o, "text", str_text(&text));
	}
	if (e->type == DRILL_EV_ERROR)
		json_object_set_new(o, "error", jsonl_err(e->err));
	if (e->type == DRILL_EV_STAGE)
		json_stage(o, e->drill, &v);
	if (e->type == DRILL_EV_END)
		json_end(o, e->drill, &v);
	jsonl_write(file, o);
}
