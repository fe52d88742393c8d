/* bascule history: the runs and drills in the journal. It takes no lock and asks no machine. */
#include <string.h>
#include <unistd.h>
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/verb.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/wording.h"

enum { LAST_DEFAULT = 20, LINE_BYTES = 2048, EDITS_BYTES = 64 * 1024, WHAT_COLUMNS = 28 };

struct history {
	struct journal *journal;
	bool json;
	VEC(struct journal_run) runs; /* newest first, as are the drills */
	VEC(struct drill_record) drills;
};

/* In text, an action's last run stands for all of its runs. */
static int
run_take(void *history, const struct journal_run *r)
{
	struct history *h = history;

	for (size_t i = 0; i < h->runs.n && *r->action && !h->json; i++)
		if (!strcmp(h->runs.at[i].action_id, r->action_id))
			return 0;
	vec_push(&h->runs, *r);
	return 0;
}

static int
drill_take(void *history, const struct drill_record *r)
{
	struct history *h = history;

	if (h->json || strcmp(r->step, RESTORE_DRILL) != 0) /* its action has a line */
		vec_push(&h->drills, *r);
	return 0;
}

static int
history_read(struct history *h, struct workspace *ws, struct err *err)
{
	if (home_find(&ws->home, &ws->model, ws->path, ws->world, err))
		return err->code;
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", ws->home.folder);

	if (access(path, F_OK) && errno == ENOENT)
		return 0;
	bool read_only = access(ws->home.folder, W_OK);

	h->journal = (read_only ? journal_open_read_only : journal_open)(ws->loop, path, err);
	if (!h->journal || journal_runs(h->journal, run_take, h, err))
		return err->code;
	return journal_drills(h->journal, NULL, NULL, drill_take, h, err);
}

/* ---- text ---- */

static void
row_print(const char *number, int64_t began, const char *what, const char *result)
{
	CLEAN_STR moment = STR_INIT(LINE_BYTES), line = STR_INIT(LINE_BYTES);

	moment_add(&moment, began);
	text_clean(&line, what, strlen(what), false);
	while (text_width(str_text(&line)) < WHAT_COLUMNS)
		str_addc(&line, ' ');
	printf("%4s  %.16s  %s  %s\n", number, str_text(&moment), str_text(&line), result);
}

static int
object_add(void *out, const struct journal_task *t)
{
	str_add(out, t->key + strcspn(t->key, "("));
	return 0;
}

static void
counts_add(struct str *out, const struct journal_run *r)
{
	const struct run_stats stats = {
		.ok = r->ok, .changed = r->changed, .failed = r->failed, .unknown = r->unknown,
		.todo = r->todo,
	};
	bool found_work = r->code == EXIT_TODO && !strcmp(r->mode, "check");

	run_counts_add(out, !strcmp(r->mode, "undo") ? MODE_UNDO : MODE_APPLY, &stats);
	if (!r->ended)
		str_add(out, _(" (not finished)"));
	else if (r->code && !found_work)
		str_addf(out, _(" (exit code %d)"), r->code);
}

static int
edits_take(void *out, const struct journal_event_row *e)
{
	text_clean(out, e->text, strlen(e->text), true);
	return 0;
}

static void
edits_print(const struct history *h, const struct journal_run *r)
{
	CLEAN_STR text = STR_INIT(EDITS_BYTES);

	journal_events(h->journal, r->id, "edits", edits_take, &text, NULL);
	for (char *rest = text.s; rest && *rest;)
		printf("      %s\n", strsep(&rest, "\n"));
}

static void
run_print(const struct history *h, const struct journal_run *r)
{
	static const char action[] = "--only=operate/";
	CLEAN_STR what = STR_INIT(LINE_BYTES), result = STR_INIT(LINE_BYTES);
	CLEANUP(freep) char *number = xasprintf("%lld", (long long)r->id);

	if (*r->action) {
		str_add(&what, r->action);
	} else if (str_starts(r->selection, action)) {
		str_add(&what, r->selection + strlen(action));
		if (r->tasks == 1)
			journal_tasks(h->journal, r->id, object_add, &what, NULL);
	} else {
		str_addf(&what, "%s%s%s", r->mode, *r->selection ? " " : "", r->selection);
	}
	if (*r->action)
		str_add(&result, action_result_word(r->action_code));
	else
		counts_add(&result, r);
	row_print(number, r->began, str_text(&what), str_text(&result));
	edits_print(h, r);
}

static void
drill_print(const struct drill_record *r)
{
	CLEANUP(freep) char *what = xasprintf("%s%s%s(%s)", r->step, *r->variant ? ":" : "",
					      r->variant, *r->node ? r->node : r->vm);

	row_print("-", r->began, what, drill_verdict_word(r->verdict));
}

/* ---- JSON ---- */

static void
number_put(json_t *o, const char *key, int64_t value)
{
	json_object_set_new(o, key, json_integer(value));
}

static void
run_json(const struct history *h, const struct journal_run *r)
{
	CLEAN_STR edits = STR_INIT(EDITS_BYTES);
	json_t *o = json_object();

	jsonl_text(o, "event", "past-run");
	number_put(o, "number", r->id);
	number_put(o, "began", r->began);
	jsonl_text(o, "mode", r->mode);
	jsonl_text(o, "selection", r->selection);
	jsonl_text(o, "action", r->action);
	journal_events(h->journal, r->id, "edits", edits_take, &edits, NULL);
	jsonl_text(o, "edits", edits.len ? edits.s : NULL);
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

/* Merges the two lists by date. */
static void
entries_print(const struct history *h, size_t count, bool json)
{
	for (size_t run = 0, drill = 0; run + drill < count;) {
		bool is_drill = run == h->runs.n ||
				(drill < h->drills.n &&
				 h->drills.at[drill].began >= h->runs.at[run].began);

		if (is_drill && json)
			drill_json(&h->drills.at[drill++]);
		else if (is_drill)
			drill_print(&h->drills.at[drill++]);
		else if (json)
			run_json(h, &h->runs.at[run++]);
		else
			run_print(h, &h->runs.at[run++]);
	}
}

static void
history_print(const struct history *h, const struct session *s)
{
	size_t total = h->runs.n + h->drills.n;
	size_t last = s->o->last < 0 ? LAST_DEFAULT : (size_t)s->o->last;
	size_t count = last && last < total ? last : total;
	CLEAN_STR title = STR_INIT(LINE_BYTES);

	if (s->o->json) {
		entries_print(h, count, true);
		return;
	}
	cluster_title(&title, &s->ws.model, s->ws.world);
	puts(str_text(&title));
	entries_print(h, count, false);
	if (!total)
		puts(_("The journal has no runs yet."));
	else if (count < total)
		printf(_("Shown: %zu of %zu. --last=0 shows all.\n"), count, total);
}

static int
history_run(struct session *s, const struct options *o)
{
	struct history h = { .json = o->json };
	struct err err = { 0 };
	int code = history_read(&h, &s->ws, &err);

	if (code)
		err_print(&err);
	else
		history_print(&h, s);
	journal_close(h.journal);
	vec_free(&h.runs);
	vec_free(&h.drills);
	return code ? EXIT_FAILED : EXIT_DONE;
}

static const struct option_row history_options[] = {
	{ "last", 0, N_("N"), OPTION_NUMBER, OPTION_AT(last),
	  N_("only the newest N (default: 20; 0 = all)"), NULL },
	OPT_WORLD, OPT_JSON,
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
