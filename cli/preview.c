/* What would be done, told before anything is: the offline list of `plan`. */
#include "cli/preview.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/dryrun.h"
#include "cli/jsonl.h"
#include "cli/terminal.h"
#include "engine/plan/commands.h"
#include "engine/view/advice.h"
#include "engine/view/explain.h"
#include "engine/view/review-notes.h"
#include "engine/view/wording.h"

enum { RISKS = RISK_DESTRUCTIVE + 1 };

struct columns {
	int where, title, risk;
};

static int
width_max(int width, const char *text)
{
	int w = text_width(text);
	return w > width ? w : width;
}

static struct columns
columns_measure(const struct plan *p)
{
	struct columns c = { .where = plan_where_width(p) };
	for (int r = 0; r < RISKS; r++)
		c.risk = width_max(c.risk, risk_sentence((enum risk)r));
	int room = terminal_columns() - 2 - c.where - 2 - 2 - c.risk - 2 - 6;
	for (size_t i = 0; i < p->tasks.n; i++) {
		CLEAN_STR title = STR_INIT(1024);
		task_title(&title, p->tasks.at[i]);
		c.title = width_max(c.title, str_text(&title));
	}
	c.title = c.title > room && room > 20 ? room : c.title;
	return c;
}

static void
task_line(FILE *to, const struct columns *c, const struct task *t)
{
	CLEAN_STR where = STR_INIT(1024);
	CLEAN_STR fit = STR_INIT(1024);
	CLEAN_STR title = STR_INIT(1024);
	CLEAN_STR short_title = STR_INIT(1024);
	CLEAN_STR line = STR_INIT(4096);
	task_where(t, &where);
	text_clip_middle(&fit, str_text(&where), c->where);
	task_title(&title, t);
	text_clip_middle(&short_title, str_text(&title), c->title);
	str_add(&line, "  ");
	text_pad(&line, str_text(&fit), c->where);
	str_add(&line, "  ");
	text_pad(&line, str_text(&short_title), c->title);
	str_add(&line, "  ");
	text_pad(&line, risk_sentence(task_risk(t)), c->risk);
	if (t->part == PART_CONTEXT)
		str_addf(&line, "  %s", _("check only"));
	else
		str_addf(&line, _("  %4d s"), t->step->takes_s);
	fprintf(to, "%s\n", str_text(&line));
}

/* With -v: which step it is and what it waits for. */
static void
task_details(FILE *to, const struct plan *p, const struct task *t)
{
	fprintf(to, "      %s%s\n", t->key, t->undo ? _("  (undo)") : "");
	for (size_t i = 0; i < t->after.n; i++)
		fprintf(to, _("      after %s\n"), p->tasks.at[t->after.at[i]]->key);
}

static void
tasks_print(FILE *to, const struct session *s, const struct offline *o)
{
	const struct chapter *chapter = NULL;
	struct columns c = columns_measure(s->ws.plan);
	for (size_t i = 0; i < s->ws.plan->tasks.n; i++) {
		const struct task *t = s->ws.plan->tasks.at[i];
		if ((t->part == PART_CONTEXT && !s->o->verbose) ||
		    (o->of_edit && t->state == TASK_OK))
			continue;
		if (t->step->chapter != chapter) {
			chapter = t->step->chapter;
			fprintf(to, "\n%d  %s\n", chapter->number, chapter->title);
		}
		task_line(to, &c, t);
		if (s->o->verbose)
			task_details(to, s->ws.plan, t);
	}
}

static bool
is_whole(const struct options *o)
{
	return !o->through && !o->only.n;
}

static void
line_print(void *to, const char *text)
{
	fprintf(to, "%s\n", text);
}

static void
skipped_print(FILE *to, const struct session *s)
{
	CLEAN_STR text = STR_INIT(4096);
	review_skipped_add(&text, s->ws.plan, s->o->through);
	if (text.len)
		text_wrap(text.s, terminal_columns(), line_print, to);
}

void
preview_lacks(FILE *to, const struct session *s)
{
	CLEAN_STR text = STR_INIT(512);
	review_unscripted_add(&text, &s->ws, is_whole(s->o));
	if (text.len)
		fprintf(to, "%s\n", str_text(&text));
	skipped_print(to, s);
}

/* The totals are those of all tasks, whether they have work or not. */
static void
states_forget(struct plan *p)
{
	struct task **t;

	vec_each(t, &p->tasks)
		(*t)->state = TASK_PENDING;
}

static void
totals_print(FILE *to, const struct plan *p)
{
	CLEAN_STR counts = STR_INIT(512), time = STR_INIT(512);
	struct review_totals totals;
	review_count(p, &totals);
	review_counts_add(&counts, &totals);
	review_time_add(&time, &totals);
	fputc('\n', to);
	text_fold(str_text(&counts), terminal_columns(), line_print, to);
	line_print(to, str_text(&time));
}

static void
note_print(void *to, bool warning, const char *text)
{
	if (warning)
		fputc('\n', to);
	advice_wrap(text, terminal_columns(), line_print, to);
}

void
preview_print(FILE *to, const struct session *s, const struct offline *o)
{
	struct lines_out out = { .columns = terminal_columns(), .line = line_print, .ctx = to };
	CLEAN_STR title = STR_INIT(1024);
	cluster_title(&title, &s->ws.model, (enum world)s->o->world);
	fprintf(to, "%s\n", str_text(&title));
	if (o->of_edit)
		dryrun_offline_summary(o, &out);
	tasks_print(to, s, o);
	if (o->of_edit) {
		fputc('\n', to);
		dryrun_offline_notes(o, &out);
	} else {
		states_forget(s->ws.plan);
		totals_print(to, s->ws.plan);
		review_notes(&s->ws, s->ws.plan, is_whole(s->o), note_print, to);
		offline_notes(o, note_print, to);
	}
	skipped_print(to, s);
}

static json_t *
commands_json(const struct offline *offline, const struct task *t)
{
	static const char *const types[] = {
		[TEXT_NOTE] = "note", [TEXT_COMMAND] = "command", [TEXT_ADMIN] = "admin",
		[TEXT_FILE] = "file", [TEXT_APPEND] = "append",	  [TEXT_INPUT] = "input",
		[TEXT_CIB] = "cib",
	};
	CLEAN_COMMANDS commands = { 0 };
	json_t *list = json_array();
	const struct command *c;

	commands_of_task(offline->ws->plan, t, NULL, offline_reason(offline, t), &commands);
	vec_each(c, &commands.list) {
		json_t *o = json_object();

		jsonl_text(o, "type", types[c->kind]);
		jsonl_text(o, "text", c->typed);
		jsonl_text(o, "path", c->path);
		jsonl_text(o, "content", c->content);
		if (c->optional)
			json_object_set_new(o, "optional", json_true());
		json_array_append_new(list, o);
	}
	return list;
}

static void
task_json(FILE *to, const struct offline *offline, const struct task *t, bool commands)
{
	const struct plan *p = offline->ws->plan;
	static const char *const parts[] = { "wanted", "needed", "context" };
	json_t *o = jsonl_task(t), *after = json_array(), *gives = json_array();
	jsonl_text(o, "event", "planned");
	jsonl_text(o, "chapter", t->step->chapter->id);
	jsonl_text(o, "risk", risk_words[task_risk(t)]);
	jsonl_text(o, "kind", step_kind_words[t->step->kind]);
	jsonl_text(o, "part", parts[t->part]);
	if (forecast_lists(offline->forecast, t))
		jsonl_text(o, "forecast", "expected");
	else if (forecast_outlook(offline->forecast, t) == OUTLOOK_TEST)
		jsonl_text(o, "forecast", "test");
	if (forecast_lists(offline->forecast, t) && forecast_restarts(t))
		json_object_set_new(o, "restarts", json_true());
	json_object_set_new(o, "takes_s", json_integer(t->step->takes_s));
	for (size_t i = 0; i < t->after.n; i++)
		json_array_append_new(after, json_string(p->tasks.at[t->after.at[i]]->key));
	for (size_t i = 0; i < t->gives.n; i++)
		json_array_append_new(gives, json_string(t->gives.at[i]));
	json_object_set_new(o, "after", after);
	json_object_set_new(o, "gives", gives);
	if (commands)
		json_object_set_new(o, "commands", commands_json(offline, t));
	jsonl_write(to, o);
}

void
preview_json(FILE *to, const struct session *s, const struct offline *o)
{
	char title[HOST_SIZE];
	struct review_totals totals;
	json_t *end = json_object();
	states_forget(s->ws.plan);
	int lun_lost_s = review_lun_lost_s(s->ws.plan);
	review_count(s->ws.plan, &totals);
	for (size_t i = 0; i < s->ws.plan->tasks.n; i++)
		task_json(to, o, s->ws.plan->tasks.at[i], s->o->commands);
	model_title(&s->ws.model, title);
	jsonl_text(end, "event", "plan-end");
	jsonl_text(end, "cluster", title);
	jsonl_text(end, "world", world_id((enum world)s->o->world));
	for (int r = 0; r < RISKS; r++)
		json_object_set_new(end, risk_words[r], json_integer((json_int_t)totals.risks[r]));
	json_object_set_new(end, "takes_s", json_integer(totals.takes_s));
	if (lun_lost_s)
		json_object_set_new(end, "lun_lost_fenced_s", json_integer(lun_lost_s));
	jsonl_write(to, end);
}
