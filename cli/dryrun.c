/* The forecast on the command line: the result of a dry run, and the review before a question. */
#include "cli/dryrun.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/terminal.h"
#include "engine/view/advice.h"
#include "engine/view/explain.h"
#include "engine/view/review-notes.h"
#include "engine/view/review-summary.h"
#include "engine/view/unreachable.h"
#include "engine/view/viewcommands.h"

enum { TEXT_BYTES = 16 * 1024, LINES_BYTES = 1024 * 1024 };

static void
note_print(void *lines_out, bool warning, const char *text)
{
	const struct lines_out *out = lines_out;

	(void)warning;
	advice_wrap(text, out->columns, out->line, out->ctx);
}

/* They are never wrapped, so that they can be compared. */
static void
digests_print(const struct model *old, const struct model *now, const struct lines_out *out)
{
	CLEAN_STR text = STR_INIT(TEXT_BYTES);

	digests_add(&text, old, now);
	for (char *rest = text.s; *rest;)
		out->line(out->ctx, strsep(&rest, "\n"));
}

void
dryrun_print(const struct session *s, const struct run *check, const struct forecast *f,
	     struct lines *warnings, const struct lines_out *out)
{
	CLEAN_STR text = STR_INIT(TEXT_BYTES);
	CLEAN_SUMMARY summary = { 0 };
	struct lines_out to = *out;
	bool *omit = s->o->verbose ? NULL : unreachable_tasks(check);

	review_summary_make(&summary, f, REVIEW_CHECKED, "-v");
	review_summary_lines(&summary, out->columns, out->line, out->ctx);
	if (forecast_listed(f))
		out->line(out->ctx, "");
	forecast_lines(f, s->o->verbose, omit, out->columns, out->line, out->ctx);
	free(omit);
	if (warnings && lines_warnings(warnings))
		lines_say(warnings, "");
	if (forecast_listed(f))
		review_notes(&s->ws, f->plan, !s->o->through && !s->o->only.n, note_print, &to);
	if (s->ws.edits.difference.any && s->ws.covers_edits)
		digests_print(&s->ws.edits.from, &s->ws.model, out);
	review_skipped_add(&text, f->plan, s->o->through);
	if (text.len)
		note_print(&to, false, str_text(&text));
	str_clear(&text);
	str_add(&text, f->warnings ? f->warnings : "");
	for (char *rest = text.s; rest && *rest;)
		note_print(&to, true, strsep(&rest, "\n"));
	str_clear(&text);
	forecast_counts_add(&text, f);
	str_add(&text, ".");
	note_print(&to, false, str_text(&text));
	str_clear(&text);
	/* The summary may have left the screen, and the question comes next. */
	forecast_risks_add(&text, f);
	if (review_summary_has_risk(&summary))
		note_print(&to, false, str_text(&text));
	unreachable_lines(check, out->columns, out->line, out->ctx);
}

void
dryrun_secrets_add(struct str *out, struct session *s, const struct forecast *f)
{
	CLEAN_STR name = STR_INIT(256), seen = STR_INIT(TEXT_BYTES);
	struct task *const *t;

	vec_each(t, &f->plan->tasks) {
		if (!forecast_lists(f, *t) && forecast_outlook(f, *t) != OUTLOOK_TEST)
			continue;
		for (size_t i = 0; task_secret(f->plan->model, *t, i, &name); i++) {
			CLEANUP(freep) char *line = xasprintf("\n%s\n", str_text(&name));

			if (session_secret(s, str_text(&name)) || strstr(str_text(&seen), line))
				continue;
			str_add(&seen, line);
			str_addf(out, "%s%s", out->len ? ", " : "", str_text(&name));
		}
	}
}

/* ---- offline ---- */

static void
command_print(void *lines_out, const char *text)
{
	const struct lines_out *out = lines_out;
	CLEANUP(freep) char *line = xasprintf("      %s", text);

	out->line(out->ctx, line);
}

/* "Create the domain on srv-clust [restart]". Its commands are not wrapped, and can be copied. */
static void
entry_print(const struct forecast *f, const struct review_entry *e, struct lines_out *out)
{
	CLEAN_STR title = STR_INIT(TEXT_BYTES), places = STR_INIT(TEXT_BYTES);
	CLEAN_STR line = STR_INIT(TEXT_BYTES);
	const struct task *t = e->tasks.at[0];
	enum risk risk;
	const char *effect = entry_effect(f, e, &risk);

	entry_title_add(&title, f, e);
	entry_places_add(&places, f->plan->model, e, out->columns / 3);
	str_add(&line, "   ");
	str_addf(&line, _("%s on %s"), title.s, str_text(&places));
	if (*effect || !forecast_lists(f, t))
		str_addf(&line, " [%s]", *effect ? effect : outlook_word(OUTLOOK_TEST));
	out->line(out->ctx, line.s);
	if (entry_objects(e) > 1) {
		str_clear(&line);
		str_add(&line, "# ");
		forecast_title_add(&line, f, t);
		command_print(out, line.s);
	}
	view_commands(f->view, NULL, t, COMMANDS_MAIN, command_print, out);
}

static void
chapter_print(const struct forecast *f, const struct review_entries *entries,
	      const struct chapter *c, const struct lines_out *out)
{
	CLEAN_STR line = STR_INIT(TEXT_BYTES);
	struct review_entry all;

	review_chapter_entry(entries, f, c, &all);
	str_addf(&line, "%-2d %s (", c->number, c->title);
	entry_counts_add(&line, f, &all);
	str_add(&line, ", ");
	estimate_add(&line, all.takes_ms);
	str_addc(&line, ')');
	out->line(out->ctx, "");
	out->line(out->ctx, line.s);
	vec_free(&all.tasks);
}

static void
lines_print(const char *lines, struct lines_out *out)
{
	CLEAN_STR text = STR_INIT(LINES_BYTES);

	text_clean(&text, lines, strlen(lines), true);
	for (char *rest = text.s; rest && *rest;)
		note_print(out, false, strsep(&rest, "\n"));
}

void
dryrun_offline_summary(const struct offline *o, struct lines_out *out)
{
	CLEAN_STR title = STR_INIT(TEXT_BYTES);
	CLEAN_SUMMARY summary = { 0 };

	offline_title_add(&title, o);
	out->line(out->ctx, title.s);
	lines_print(str_text(&o->edits), out);
	offline_summary_make(&summary, o);
	review_summary_lines(&summary, out->columns, out->line, out->ctx);
}

void
dryrun_offline_notes(const struct offline *o, struct lines_out *out)
{
	if (!o->of_edit || forecast_listed(o->forecast))
		review_notes(o->ws, o->ws->plan, !o->ws->plan->partial, note_print, out);
	offline_notes(o, note_print, out);
	if (o->edits.len)
		digests_print(&o->baseline.model, &o->ws->model, out);
}

void
dryrun_offline_print(const struct offline *o)
{
	const struct forecast *f = o->forecast;
	CLEANUP(review_entries_done) struct review_entries entries = { 0 };
	CLEAN_STR title = STR_INIT(TEXT_BYTES);
	struct lines_out out = terminal_out();
	const struct chapter *chapter = NULL;
	const struct review_entry *e;
	char name[HOST_SIZE];

	model_title(&o->ws->model, name);
	str_addf(&title, "%s  %s  %s", name, platform_id(o->ws->catalog->platform), _("OFFLINE"));
	out.line(out.ctx, title.s);
	out.line(out.ctx, "");
	dryrun_offline_summary(o, &out);
	review_entries_make(&entries, f, ENTRIES_OFFLINE);
	vec_each(e, &entries.list) {
		if (chapter != e->tasks.at[0]->step->chapter)
			chapter_print(f, &entries, chapter = e->tasks.at[0]->step->chapter, &out);
		entry_print(f, e, &out);
	}
	out.line(out.ctx, "");
	dryrun_offline_notes(o, &out);
	if (!o->of_edit)
		note_print(&out, false, _("No machine was contacted."));
	CLEANUP(freep) char *since = o->since ? xasprintf(" --since=%s", o->since) : xstrdup("");

	str_clear(&title);
	str_addf(&title, _("All commands: 'bascule plan --commands%s'"), since);
	lines_print(title.s, &out);
	note_print(&out, false, _("What the machines lack now: 'bascule apply --dry-run'"));
}

/* ---- JSON ---- */

static const struct {
	enum task_state state;
	const char *forecast; /* NULL = the member is left out */
} outlook_json[OUTLOOK__COUNT] = {
	[OUTLOOK_SAME] = { TASK_OK, NULL },
	[OUTLOOK_CHANGE] = { TASK_CHANGED, "change" },
	[OUTLOOK_EXPECTED] = { TASK_BLOCKED, "expected" },
	[OUTLOOK_TEST] = { TASK_BLOCKED, "test" },
	[OUTLOOK_SKIPPED] = { TASK_SKIPPED, NULL },
	[OUTLOOK_HELD] = { TASK_BLOCKED, NULL },
	[OUTLOOK_FAILS] = { TASK_FAILED, NULL },
	[OUTLOOK_UNKNOWN] = { TASK_UNKNOWN, NULL },
	[OUTLOOK_STOPPED] = { TASK_STOPPED, NULL },
};

void
dryrun_json_event(const struct event *e, enum run_mode mode)
{
	if (e->type == EV_TASK || e->type == EV_RUN_END)
		return;
	json_t *o = jsonl_object(e);
	if (e->type == EV_RUN_START) {
		jsonl_text(o, "mode", mode == MODE_UNDO ? "undo" : "apply");
		json_object_set_new(o, "dry_run", json_true());
	}
	jsonl_write(stdout, o);
	fflush(stdout);
}

static void
task_json(const struct event *end, const struct forecast *f, const struct task *t)
{
	const struct forecast_task *ft = &f->tasks[t->index];
	struct task shown = *t;

	shown.state = outlook_json[ft->outlook].state;
	if (shown.state == TASK_CHANGED && t->undo)
		shown.state = TASK_UNDONE;
	if (outlook_json[ft->outlook].forecast)
		shown.err = (struct err){ 0 };
	else if (shown.state == TASK_FAILED && !t->err.code)
		err_set(&shown.err, E_STEP, "%s",
			t->reason ? t->reason : _("the check did not pass"));
	if (ft->objection)
		shown.reason = ft->objection;
	json_t *o = jsonl_object(&(struct event){ .type = EV_TASK, .at_ms = end->at_ms,
						  .task = &shown, .from = TASK_CHECKING });
	jsonl_text(o, "forecast", outlook_json[ft->outlook].forecast);
	jsonl_text(o, "confirm", ft->name);
	if (forecast_lists(f, t) && forecast_restarts(t))
		json_object_set_new(o, "restarts", json_true());
	jsonl_write(stdout, o);
}

void
dryrun_json_end(const struct event *end, const struct forecast *f)
{
	json_int_t counts[TASK__COUNT] = { 0 };
	json_t *o = jsonl_object(end);
	struct task *const *t;

	vec_each(t, &f->plan->tasks)
		task_json(end, f, *t);
	for (int i = 0; i < OUTLOOK__COUNT; i++)
		counts[outlook_json[i].state] += (json_int_t)f->count[i];
	for (int s = 0; s < TASK__COUNT; s++)
		if (json_object_get(o, task_state_ids[s]))
			json_object_set_new(o, task_state_ids[s], json_integer(counts[s]));
	json_object_set_new(o, "dry_run", json_true());
	jsonl_write(stdout, o);
}
