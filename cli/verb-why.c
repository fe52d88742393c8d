/* bascule why: the incidents in the logs of all machines, and their causes. */
#include "cli/verb.h"

#include <ctype.h>
#include <signal.h>
#include <time.h>
#include "base/nls.h"
#include "cli/actionfront.h"
#include "cli/jsonl.h"
#include "engine/incident/incident.h"
#include "engine/model/duration.h"
#include "engine/view/wording.h"

enum { TEXT_MAX = 64 * 1024 * 1024, COLUMNS = 80 };

static void
time_put(json_t *o, const char *key, int64_t ms)
{
	time_t at = (time_t)(ms / 1000);
	char text[32];
	struct tm tm;

	if (ms > 0 && gmtime_r(&at, &tm) && strftime(text, sizeof text, "%FT%TZ", &tm))
		jsonl_text(o, key, text);
}

static json_t *
item_add(json_t *o, const char *array, const char *key, const char *text)
{
	json_t *item = json_object();

	json_array_append_new(json_object_get(o, array), item);
	jsonl_text(item, key, text);
	return item;
}

static void
warnings_put(json_t *o, const struct clue_list *warnings)
{
	const struct clue **c;

	json_object_set_new(o, "warnings", json_array());
	vec_each(c, warnings) {
		json_t *item = item_add(o, "warnings", "node", (*c)->node->name);

		time_put(item, "time", (*c)->at);
		jsonl_text(item, "line", (*c)->line);
	}
}

static void
incident_print(const struct incident *in)
{
	json_t *o = json_pack("{s:s, s:[], s:[], s:[]}", "event", "incident", "vms", "evidence",
			      "gaps");
	const struct incident_vm *vm;
	const struct clue **c;
	const char **gap;

	time_put(o, "began", in->began);
	time_put(o, "ended", in->ended);
	jsonl_text(o, "cause", cause_ids[in->cause]);
	jsonl_text(o, "node", in->node ? in->node->name : NULL);
	jsonl_text(o, "text", in->text);
	json_object_set_new(o, "count", json_integer((json_int_t)in->count));
	warnings_put(o, &in->warnings);
	vec_each(vm, &in->vms) {
		json_t *item = item_add(o, "vms", "name", vm->name);

		jsonl_text(item, "node", vm->node ? vm->node->name : NULL);
		json_object_set_new(item, "down_ms", json_integer(vm->down_ms));
	}
	vec_each(c, &in->evidence) {
		json_t *item = item_add(o, "evidence", "node", (*c)->node->name);

		time_put(item, "time", (*c)->at);
		jsonl_text(item, "kind", sign_names[(*c)->sign].kind);
		jsonl_text(item, "line", (*c)->line);
	}
	vec_each(gap, &in->gaps)
		json_array_append_new(json_object_get(o, "gaps"), json_string(*gap));
	jsonl_write(stdout, o);
}

static void
json_print(const struct why *w)
{
	json_t *o = json_pack("{s:s, s:s, s:i, s:[]}", "event", "logs", "world", world_id(w->world),
			      "code", w->code, "machines");
	const struct incident *in;
	const struct log_source *s;

	vec_each(in, &w->incidents)
		incident_print(in);
	time_put(o, "since", w->since);
	time_put(o, "until", w->until);
	warnings_put(o, &w->unexplained);
	vec_each(s, &w->sources) {
		json_t *item = item_add(o, "machines", "name", s->node->name);

		json_object_set_new(item, "answers", json_boolean(s->answered));
		json_object_set_new(item, "volatile", json_boolean(s->is_volatile));
		json_object_set_new(item, "offset_ms", json_integer(s->offset_ms));
		time_put(item, "from", s->from);
		json_object_set_new(item, "dropped", json_integer((json_int_t)s->dropped));
	}
	jsonl_write(stdout, o);
}

static void
text_print(const struct why *w)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	cluster_title(&text, w->model, w->world);
	str_addc(&text, '\n');
	why_text_add(&text, w, COLUMNS);
	fputs(str_text(&text), stdout);
}

struct asking {
	struct session *s;
	int code;
};

static void
answered(void *ctx, struct why *w)
{
	struct asking *a = ctx;

	if (w->code == EXIT_INPUT)
		err_print(&w->err);
	else if (a->s->o->json)
		json_print(w);
	else
		text_print(w);
	a->code = w->code;
	loop_stop(a->s->ws.loop);
}

static void
interrupted(void *ctx)
{
	struct action_front *front = ctx;

	answers_cancel(front->given_ctx);
	loop_stop(front->ws->loop);
}

/* "2h" is a duration, but "14h30" is also how French writes a time of day. */
static int
time_check(const char *text, struct err *err)
{
	unsigned minutes;
	int64_t ms;

	if (!text)
		return 0;
	if (french_time_parse(text, &minutes) && isdigit((unsigned char)text[strlen(text) - 1])) {
		err_set(err, E_INPUT, _("'%s' may be a time of day or a duration"), text);
		err_hint(err, _("Write %02u:%02u for the time, or %uh%02umin for the duration."),
			 minutes / 60, minutes % 60, minutes / 60, minutes % 60);
		return E_INPUT;
	}
	if (duration_parse(text, DURATION_NONE, &ms) && ms % 1000)
		return err_set(err, E_INPUT, _("'%.80s' is not a whole number of %s"), text,
			       _("seconds"));
	return 0;
}

static bool
arguments_read(const struct model *m, const char *about, const struct options *o, int64_t *seconds,
	       int64_t *until)
{
	const char *since = o->since;
	struct err err = { 0 };

	if (time_check(since, &err) || time_check(o->until, &err)) {
		err_print(&err);
		return false;
	}
	if (about && !model_vm(m, about) && !model_node(m, about)) {
		err_set(&err, E_INPUT, _("the cluster file has no VM or node '%s'"), about);
		err_hint(&err, _("'bascule status' lists them."));
	} else if (since && !why_seconds_parse(since, seconds)) {
		err_set(&err, E_INPUT, _("--since=%s is neither a duration nor a time in the past"),
			since);
		err_hint(&err, _("Examples: 90m, 24h, 7d, 03:00, '2026-03-01 03:00'."));
	} else if (o->until && !why_seconds_parse(o->until, until)) {
		err_set(&err, E_INPUT, _("--until=%s is neither a duration nor a time in the past"),
			o->until);
		err_hint(&err, _("Examples: 90m, 24h, 7d, 03:00, '2026-03-01 03:00'."));
	} else if (!since) {
		*seconds = *until + WHY_DEFAULT_S;
	} else if (*until >= *seconds) {
		err_set(&err, E_INPUT, _("--until=%s is not later than --since=%s"), o->until,
			since);
		err_hint(&err, _("Durations count back from now, as in --since=3h --until=2h."));
	}
	if (err.code)
		err_print(&err);
	return !err.code;
}

static int
why_run(struct session *s, const struct options *o)
{
	const char *about = o->words.n > 1 ? o->words.at[1] : NULL;
	struct asking a = { s, EXIT_STOPPED };
	int64_t seconds = 0, until = 0;
	struct action_front front;

	if (!arguments_read(&s->ws.model, about, o, &seconds, &until))
		return EXIT_INPUT;
	int code = actionfront_open(&front, s, false);

	if (!code) {
		struct why *w = why_ask_until(&front, seconds, until, about, answered, &a);

		loop_signal(s->ws.loop, SIGINT, interrupted, &front);
		loop_signal(s->ws.loop, SIGTERM, interrupted, &front);
		loop_run(s->ws.loop);
		answers_finish(front.given_ctx);
		why_free(w);
	}
	actionfront_close(&front);
	return code ? code : a.code;
}

static const struct option_row why_options[] = {
	OPT_WORLD,
	{ "since", 0, N_("TIME"), OPTION_TEXT, OPTION_AT(since),
	  N_("how far back to read: 24h (default), 7d, 03:00, a date"), NULL },
	{ "until", 0, N_("TIME"), OPTION_TEXT, OPTION_AT(until),
	  N_("leave out the incidents that began later"), NULL },
	OPT_SECRETS, OPT_SPEED, OPT_RECORD, OPT_FAULTS, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_why = {
	.name = "why",
	.args = N_("FILE [VM|NODE] [OPTIONS]"),
	.help = N_("explain incidents from the logs"),
	.max_args = 2,
	.names = { NAMES_VM | NAMES_NODE },
	.options = why_options,
	.opens = OPEN_FILE,
	.run = why_run,
};
