/* bascule history: the runs and drills in the journal. It takes no lock and asks no machine. */
#include <string.h>
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/verb.h"
#include "engine/view/past.h"
#include "engine/view/wording.h"

enum { LAST_DEFAULT = 20, LINE_BYTES = 2048, WHAT_COLUMNS = 28 };

static void
entry_print(const struct past_entry *e)
{
	CLEAN_STR date = STR_INIT(LINE_BYTES);
	CLEANUP(freep) char *number = xasprintf("%lld", (long long)e->run.id);
	CLEANUP(freep) char *edits = xstrdup(e->edits);
	int blanks = WHAT_COLUMNS - text_width(e->what);

	past_date_add(&date, e);
	printf("%4s  %s  %s%*s  %s\n", e->run.id ? number : "-", str_text(&date), e->what,
	       blanks > 0 ? blanks : 0, "", e->result);
	for (char *rest = edits; rest && *rest;)
		printf("      %s\n", strsep(&rest, "\n"));
}

/* ---- JSON ---- */

static void
number_put(json_t *o, const char *key, int64_t value)
{
	json_object_set_new(o, key, json_integer(value));
}

static void
run_json(const struct journal_run *r, const char *edits)
{
	json_t *o = json_object();

	jsonl_text(o, "event", "past-run");
	number_put(o, "number", r->id);
	number_put(o, "began", r->began);
	jsonl_text(o, "mode", r->mode);
	jsonl_text(o, "selection", r->selection);
	jsonl_text(o, "action", r->action);
	jsonl_text(o, "edits", *edits ? edits : NULL);
	if (r->action_code >= 0)
		number_put(o, "action_code", r->action_code);
	number_put(o, "tasks", (int64_t)r->tasks);
	number_put(o, "changed", (int64_t)r->changed);
	number_put(o, "failed", (int64_t)r->failed);
	if (r->ended) {
		number_put(o, "code", r->code);
		number_put(o, "wall_ms", r->wall_ms);
	}
	jsonl_write(stdout, o);
}

static void
drill_json(const struct drill_record *r)
{
	json_t *o = json_object();

	jsonl_text(o, "event", "past-drill");
	number_put(o, "began", r->began);
	jsonl_text(o, "step", r->step);
	jsonl_text(o, "variant", r->variant);
	jsonl_text(o, "vm", r->vm);
	jsonl_text(o, "node", r->node);
	jsonl_text(o, "verdict", r->verdict);
	jsonl_write(stdout, o);
}

/* ---- the command ---- */

static void
history_print(const struct past *p, const struct session *s)
{
	CLEAN_STR title = STR_INIT(LINE_BYTES);
	const struct past_entry *e;

	cluster_title(&title, &s->ws.model, s->ws.world);
	puts(str_text(&title));
	vec_each(e, &p->entries)
		entry_print(e);
	if (!p->total)
		puts(_("The journal has no runs yet."));
	else if (p->entries.n < p->total)
		printf(_("Shown: %zu of %zu. --last=0 shows all.\n"), p->entries.n, p->total);
}

static int
history_run(struct session *s, const struct options *o)
{
	const struct past_filter filter = { .last = o->last < 0 ? LAST_DEFAULT : (size_t)o->last,
					    .raw = o->json };
	CLEANUP(past_done) struct past p = { 0 };
	const struct past_entry *e;
	struct err err = { 0 };

	if (past_read(&p, &s->ws, &filter, &err)) {
		err_print(&err);
		return EXIT_FAILED;
	}
	if (!o->json) {
		history_print(&p, s);
		return EXIT_DONE;
	}
	vec_each(e, &p.entries) {
		if (e->kind == PAST_DRILL)
			drill_json(&e->drill);
		else
			run_json(&e->run, e->edits);
	}
	return EXIT_DONE;
}

static const struct option_row history_options[] = {
	{ "last", 0, N_("N"), OPTION_NUMBER, OPTION_AT(last),
	  N_("only the newest N (default: 20; 0 = all)"), NULL },
	OPT_WORLD, OPT_SPEED, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_history = {
	.name = "history",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("list past runs, actions and drills"),
	.max_args = 1,
	.options = history_options,
	.opens = OPEN_FILE,
	.run = history_run,
};
