/* Prints the runbook. It connects to nothing. */
#include "cli/runbook.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "cli/dryrun.h"
#include "cli/jsonl.h"
#include "engine/plan/commands.h"
#include "engine/view/advice.h"
#include "engine/view/review-summary.h"
#include "engine/view/viewcommands.h"
#include "engine/view/wording.h"

enum { TEXT_BYTES = 16 * 1024, GIST_COLUMNS = 72 };

/* Its files are longer than all the rest, so they go into an appendix. */
#define PROGRAM_STEP "service/agents"
/* They serve only bascule itself, and `check --by-hand` does not ask for them. */
#define OWN_STEPS "service/update-watch ha/section"

struct runbook {
	FILE *to;
	const struct session *s;
	const struct plan *plan;
	struct commands *commands; /* by task index */
	struct commands *once;     /* likewise: those marked `once:`, in the arena of the others */
	bool *once_printed;        /* likewise */
	bool *printed;             /* likewise */
	const struct chapter *chapter;
	const struct step *explained;
	const struct commands *appendix; /* the nodes' program, or NULL */
	char *appendix_places;
};

/* ---- one entry ---- */

static void
command_print(FILE *to, const struct command *c)
{
	const char *comment = c->optional || c->kind == TEXT_NOTE ? "# " : "";

	for (const char *s = c->typed; s; s = strchr(s, '\n'), s += s != NULL)
		fprintf(to, "%s%.*s\n", comment, (int)strcspn(s, "\n"), s);
}

/* A note belongs to the command that follows it. */
static bool
is_for_admin(const struct commands *c, size_t i)
{
	while (i + 1 < c->list.n && c->list.at[i].kind == TEXT_NOTE)
		i++;
	return c->list.at[i].kind == TEXT_ADMIN;
}

static void
commands_print(const struct runbook *r, const struct commands *c, const char *places)
{
	const char *language = r->plan->catalog->platform == PLATFORM_LINUX ? "sh" : "powershell";

	for (size_t i = 0; i < c->list.n;) {
		bool admin = is_for_admin(c, i), optional = false;

		fputc('\n', r->to);
		fprintf(r->to, _("On %s:"), admin ? _("the admin host") : places);
		fprintf(r->to, "\n\n```%s\n", admin ? "sh" : language);
		for (; i < c->list.n && is_for_admin(c, i) == admin; i++) {
			if (c->list.at[i].optional && !optional)
				fprintf(r->to, "## %s\n", _("Only if needed:"));
			optional = c->list.at[i].optional;
			command_print(r->to, &c->list.at[i]);
		}
		fputs("```\n", r->to);
	}
}

/* The first paragraph of why.txt, or with -v all of it. */
static void
purpose_print(struct runbook *r, const struct step *step)
{
	const char *why = step->why ? step->why : "", *end = strstr(why, "\n\n");
	size_t n = end && !r->s->o->verbose ? (size_t)(end - why) : strlen(why);

	while (n && why[n - 1] == '\n')
		n--;
	if (n && step != r->explained)
		fprintf(r->to, "\n%.*s\n", (int)n, why);
	r->explained = step;
}

static void
heading_print(struct runbook *r, const struct task *t)
{
	CLEAN_STR title = STR_INIT(TEXT_BYTES);

	if (t->step->chapter != r->chapter) {
		r->chapter = t->step->chapter;
		fprintf(r->to, "\n## %d. %s\n", r->chapter->number, r->chapter->title);
	}
	task_title(&title, t);
	fprintf(r->to, "\n### %s%s\n\n`%s`, ", t->undo ? _("Undo: ") : "", str_text(&title),
		t->step->id);
	fprintf(r->to, task_risk(t) >= RISK_DISRUPTIVE ? "**%s**\n" : "%s\n",
		risk_sentence(task_risk(t)));
}

static bool
has_work(const struct task *t)
{
	return t->part != PART_CONTEXT &&
	       (t->step->run == RUN_MANUAL ||
		(t->step->verbs & (1u << (t->undo ? VERB_UNDO : VERB_APPLY))));
}

static bool
has_entry(const struct runbook *r, const struct task *t)
{
	if (word_in(OWN_STEPS, t->step->id) && !r->s->o->verbose && !r->s->o->only.n)
		return false;
	return has_work(t) && (!t->step->commands || r->commands[t->index].list.n);
}

static bool
is_ready(const struct runbook *r, const struct task *t)
{
	for (size_t i = 0; i < t->after.n; i++)
		if (!r->printed[t->after.at[i]])
			return false;
	return true;
}

static bool
is_same_work(const struct task *a, const struct task *b)
{
	return a->step == b->step && a->lun == b->lun && a->vm == b->vm &&
	       a->target == b->target && a->undo == b->undo;
}

/* Moves the commands that are marked `once:` into a list of their own. */
static void
once_split(struct commands *all, struct commands *once)
{
	size_t kept = 0;

	for (size_t i = 0; i < all->list.n; i++)
		if (all->list.at[i].once)
			vec_push(&once->list, all->list.at[i]);
		else
			all->list.at[kept++] = all->list.at[i];
	all->list.n = kept;
}

static bool
once_is_due(const struct runbook *r, const struct task *t)
{
	for (size_t i = 0; i < r->plan->tasks.n; i++)
		if (r->once_printed[i] && r->plan->tasks.at[i]->node == t->node &&
		    commands_equal(&r->once[i], &r->once[t->index]))
			return false;
	return r->once[t->index].list.n > 0;
}

/* One block for all machines of this step that have not had these commands yet. */
static void
once_print(struct runbook *r, const struct task *t)
{
	CLEAN_STR places = STR_INIT(TEXT_BYTES);
	struct task *const *other;

	vec_each(other, &r->plan->tasks) {
		if (!is_same_work(t, *other) || !has_work(*other) || !once_is_due(r, *other) ||
		    !commands_equal(&r->once[t->index], &r->once[(*other)->index]))
			continue;
		r->once_printed[(*other)->index] = true;
		str_add(&places, places.len ? ", " : "");
		task_places(*other, &places);
	}
	commands_print(r, &r->once[t->index], str_text(&places));
}

/* Prints a task's commands once for all nodes that have the same. */
static void
places_print(struct runbook *r, const struct task *t)
{
	CLEAN_STR places = STR_INIT(TEXT_BYTES);
	const struct commands *own = &r->commands[t->index];
	struct task *const *other;
	size_t n = 1;

	if (once_is_due(r, t))
		once_print(r, t);
	if (task_floats(t) && t->node)
		str_add(&places, t->node->name);
	else
		task_places(t, &places);
	r->printed[t->index] = true;
	vec_each(other, &r->plan->tasks) {
		if (r->printed[(*other)->index] || !is_same_work(t, *other) || !has_work(*other) ||
		    !is_ready(r, *other) || !commands_equal(own, &r->commands[(*other)->index]))
			continue;
		r->printed[(*other)->index] = true;
		str_add(&places, ", ");
		task_places(*other, &places);
		n++;
	}
	if (n > 1 && task_risk(t) >= RISK_DISRUPTIVE)
		str_add(&places, _(", one after the other"));
	if (r->appendix || strcmp(t->step->id, PROGRAM_STEP) != 0 || t->undo) {
		commands_print(r, own, str_text(&places));
		return;
	}
	r->appendix = own;
	r->appendix_places = xstrdup(str_text(&places));
	fprintf(r->to, "\n**%s**\n",
		_("Run the commands of the appendix now, then continue here."));
}

/* Prints what the task needs, then the task with those like it on other nodes. */
static void
entry_print(struct runbook *r, const struct task *t)
{
	struct task *const *other;

	for (size_t i = 0; i < t->after.n && !r->printed[t->index]; i++)
		if (!r->printed[t->after.at[i]])
			entry_print(r, r->plan->tasks.at[t->after.at[i]]);
	if (r->printed[t->index] || !has_entry(r, t)) {
		r->printed[t->index] = true;
		return;
	}
	heading_print(r, t);
	purpose_print(r, t->step);
	vec_each(other, &r->plan->tasks)
		if (!r->printed[(*other)->index] && is_same_work(t, *other) && has_work(*other) &&
		    is_ready(r, *other))
			places_print(r, *other);
	if (!t->step->commands && t->step->run == RUN_SCRIPT) {
		CLEANUP(freep) char *text =
			xasprintf(_("The commands of this step are not listed. `bascule script` "
				    "prints its script, and `bascule apply --only=%s` runs it.\n"),
				  t->step->id);

		fputc('\n', r->to);
		advice_print(r->to, text);
	}
}

/* ---- the page ---- */

static void
summary_print(const struct runbook *r)
{
	struct forecast *f = dryrun_offline_forecast(r->s);
	CLEAN_SUMMARY summary = { 0 };

	review_summary_make(&summary, f, REVIEW_BY_HAND, "");
	for (enum summary_row row = 0; row < SUMMARY__COUNT; row++) {
		if (!summary.rows[row].len)
			continue;
		fputs("\n- ", r->to);
		if (summary_label(row))
			fprintf(r->to, "**%s** ", summary_label(row));
		fputs(summary.rows[row].s, r->to);
	}
	forecast_free(f);
}

static void
introduction_print(const struct runbook *r)
{
	char title[HOST_SIZE];

	/* The page outlives the choice of a current cluster. */
	advice_set_cluster(r->s->ws.path, r->s->ws.world, false);
	model_title(r->plan->model, title);
	fputs("# ", r->to);
	fprintf(r->to, _("Runbook for %s"), title);
	fputc('\n', r->to);
	summary_print(r);
	fprintf(r->to, "\n\n%s\n",
		_("These commands build the cluster from newly installed machines. Type them in "
		  "this order, with\nadministrator rights. Replace each `<password NAME>` with "
		  "that password.\n\nRead-only tests and the safety checks of `bascule apply` are "
		  "left out. **Nothing here checks that a\nLUN is empty before it is formatted.**"));
}

/* The start of the main command, up to a backtick, which would end Markdown's code. */
static void
gist_print(const struct runbook *r, const struct view *view, const struct task *t)
{
	CLEAN_STR main = STR_INIT(TEXT_BYTES), start = STR_INIT(TEXT_BYTES);

	if (!view_main_command(view, NULL, t, &main))
		return;
	CLEANUP(freep) char *plain = xstrndup(main.s, strcspn(main.s, "`"));

	text_clip(&start, plain, GIST_COLUMNS);
	if (start.len < main.len && strrchr(start.s, ' '))
		*strrchr(start.s, ' ') = '\0';
	fprintf(r->to, "%s`%s%s`", _(": "), start.s, start.len < main.len ? " …" : "");
}

static void
contents_print(const struct runbook *r)
{
	struct view *view = view_new(r->s->ws.loop, r->plan);
	const struct step *last = NULL;
	struct task *const *t;

	fprintf(r->to, "\n**%s**\n\n", _("Table of contents"));
	vec_each(t, &r->plan->tasks) {
		const struct step *step = (*t)->step;

		if (step == last || !has_entry(r, *t))
			continue;
		if (!last || last->chapter != step->chapter)
			fprintf(r->to, "- **%d. %s**\n", step->chapter->number,
				step->chapter->title);
		fprintf(r->to, "  - %s", step->title);
		gist_print(r, view, *t);
		fputc('\n', r->to);
		last = step;
	}
	view_free(view);
}

static void
conclusion_print(const struct runbook *r)
{
	CLEAN_STR path = STR_INIT(TEXT_BYTES);

	str_quote_sh(&path, r->s->ws.path);
	if (r->s->ws.world != WORLD_REAL)
		str_addf(&path, " --world=%s", world_id(r->s->ws.world));
	fprintf(r->to, "\n## %s\n\n", _("Check the result"));
	fprintf(r->to, _("On %s:"), _("the admin host"));
	fprintf(r->to, "\n\n```sh\nbascule check %s --by-hand\n```\n\n%s\n", str_text(&path),
		_("`bascule apply` has no record of a LUN that was formatted by hand, and treats "
		  "its content as foreign data.\nDo not confirm when it offers to format such a "
		  "LUN."));
}

void
runbook_print(FILE *to, const struct session *s)
{
	const struct plan *p = s->ws.plan;
	struct runbook r = { .to = to, .s = s, .plan = p };

	r.commands = xcalloc(p->tasks.n + 1, sizeof *r.commands);
	r.printed = xcalloc(p->tasks.n + 1, sizeof *r.printed);
	r.once = xcalloc(p->tasks.n + 1, sizeof *r.once);
	r.once_printed = xcalloc(p->tasks.n + 1, sizeof *r.once_printed);
	for (size_t i = 0; i < p->tasks.n; i++) {
		commands_of_task(p, p->tasks.at[i], NULL, NULL, &r.commands[i]);
		once_split(&r.commands[i], &r.once[i]);
	}
	introduction_print(&r);
	contents_print(&r);
	for (size_t i = 0; i < p->tasks.n; i++)
		entry_print(&r, p->tasks.at[i]);
	conclusion_print(&r);
	if (r.appendix) {
		fprintf(to, "\n## %s\n", _("Appendix: resource agents and node programs"));
		commands_print(&r, r.appendix, r.appendix_places);
	}
	free(r.appendix_places);
	for (size_t i = 0; i < p->tasks.n; i++) {
		commands_done(&r.once[i]);
		commands_done(&r.commands[i]);
	}
	free(r.once);
	free(r.once_printed);
	free(r.commands);
	free(r.printed);
}

json_t *
runbook_json(const struct plan *p, const struct task *t)
{
	static const char *const types[] = {
		[TEXT_NOTE] = "note", [TEXT_COMMAND] = "command", [TEXT_ADMIN] = "admin",
		[TEXT_FILE] = "file", [TEXT_APPEND] = "append",	  [TEXT_INPUT] = "input",
		[TEXT_CIB] = "cib",
	};
	CLEAN_COMMANDS commands = { 0 };
	json_t *list = json_array();
	const struct command *c;

	commands_of_task(p, t, NULL, NULL, &commands);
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
