/* Prints the runbook. It connects to nothing. */
#include "engine/view/runbook.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/commands.h"
#include "engine/view/advice.h"
#include "engine/view/markdown.h"
#include "engine/view/viewcommands.h"
#include "engine/view/wording.h"

enum { TEXT_BYTES = 16 * 1024, BLOCK_BYTES = 64 << 20, GIST_COLUMNS = 72 };

/* Its files are longer than all the rest, so they go into an appendix. */
#define PROGRAM_STEP "service/agents"
/* They serve only bascule itself, and `check --by-hand` does not ask for them. */
#define OWN_STEPS "service/update-watch ha/section"

struct runbook {
	FILE *to;
	const struct offline *o;
	unsigned flags;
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
command_add(struct str *out, const struct command *c)
{
	const char *comment = c->optional || c->kind == TEXT_NOTE ? "# " : "";

	for (const char *s = c->typed; s; s = strchr(s, '\n'), s += s != NULL)
		str_addf(out, "%s%.*s\n", comment, (int)strcspn(s, "\n"), s);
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
		CLEAN_STR head = STR_INIT(TEXT_BYTES), block = STR_INIT(BLOCK_BYTES);

		str_addf(&head, _("On %s:"), admin ? _("the admin host") : places);
		fputc('\n', r->to);
		markdown_text(r->to, head.s);
		fputs("\n\n", r->to);
		for (; i < c->list.n && is_for_admin(c, i) == admin; i++) {
			if (c->list.at[i].optional && !optional)
				str_addf(&block, "## %s\n", _("Only if needed:"));
			optional = c->list.at[i].optional;
			command_add(&block, &c->list.at[i]);
		}
		markdown_block(r->to, admin ? "sh" : language, str_text(&block));
	}
}

/* The first paragraph of why.txt, or with -v all of it. */
static void
purpose_print(struct runbook *r, const struct step *step)
{
	const char *why = step->why ? step->why : "", *end = strstr(why, "\n\n");
	size_t n = end && !(r->flags & RUNBOOK_VERBOSE) ? (size_t)(end - why) : strlen(why);

	while (n && why[n - 1] == '\n')
		n--;
	if (n && step != r->explained)
		fprintf(r->to, "\n%.*s\n", (int)n, why);
	r->explained = step;
}

static void
heading_print(struct runbook *r, const struct task *t)
{
	const char *deeper = r->o->of_edit ? "#" : "";
	CLEAN_STR title = STR_INIT(TEXT_BYTES);

	if (t->step->chapter != r->chapter) {
		r->chapter = t->step->chapter;
		fprintf(r->to, "\n%s## %d. %s\n", deeper, r->chapter->number, r->chapter->title);
	}
	forecast_title_add(&title, r->o->forecast, t);
	fprintf(r->to, "\n%s### ", deeper);
	markdown_text(r->to, str_text(&title));
	fprintf(r->to, "\n\n`%s`, ", t->step->id);
	fprintf(r->to, task_risk(t) >= RISK_DISRUPTIVE ? "**%s**\n" : "%s\n",
		risk_sentence(task_risk(t)));
}

static bool
has_work(const struct runbook *r, const struct task *t)
{
	if (r->o->of_edit)
		return forecast_lists(r->o->forecast, t);
	return t->part != PART_CONTEXT &&
	       (t->step->run == RUN_MANUAL ||
		(t->step->verbs & (1u << (t->undo ? VERB_UNDO : VERB_APPLY))));
}

static bool
has_entry(const struct runbook *r, const struct task *t)
{
	if (word_in(OWN_STEPS, t->step->id) && !(r->flags & RUNBOOK_OWN_STEPS))
		return false;
	return has_work(r, t) &&
	       (r->o->of_edit || !t->step->commands || r->commands[t->index].list.n);
}

/* In an edit, most tasks only tie others. */
static bool
is_ready(const struct runbook *r, const struct task *t)
{
	for (size_t i = 0; i < t->after.n; i++) {
		const struct task *need = r->plan->tasks.at[t->after.at[i]];

		if (r->o->of_edit && !r->printed[need->index] && !has_work(r, need))
			r->printed[need->index] = is_ready(r, need);
		if (!r->printed[need->index])
			return false;
	}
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
		if (!is_same_work(t, *other) || !has_work(r, *other) || !once_is_due(r, *other) ||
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
		if (r->printed[(*other)->index] || !is_same_work(t, *other) ||
		    !has_work(r, *other) || !is_ready(r, *other) ||
		    !commands_equal(own, &r->commands[(*other)->index]))
			continue;
		r->printed[(*other)->index] = true;
		str_add(&places, ", ");
		task_places(*other, &places);
		n++;
	}
	if (n > 1 && task_risk(t) >= RISK_DISRUPTIVE)
		str_add(&places, _(", one after the other"));
	if (r->o->of_edit && !own->list.n && t->step->run != RUN_MANUAL) {
		CLEANUP(freep) char *text =
			xasprintf(_("On %s. No command is known offline."), str_text(&places));

		fputc('\n', r->to);
		markdown_text(r->to, text);
		fputc('\n', r->to);
	}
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
	if (!t->undo) /* why.txt describes what the step builds */
		purpose_print(r, t->step);
	vec_each(other, &r->plan->tasks)
		if (!r->printed[(*other)->index] && is_same_work(t, *other) &&
		    has_work(r, *other) && is_ready(r, *other))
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

void
runbook_summary_print(FILE *to, const struct review_summary *s)
{
	for (enum summary_row row = 0; row < SUMMARY__COUNT; row++) {
		if (!s->rows[row].len)
			continue;
		fputs("- ", to);
		if (summary_label(row))
			fprintf(to, "**%s** ", summary_label(row));
		markdown_text(to, s->rows[row].s);
		fputc('\n', to);
	}
}

static void
introduction_print(const struct runbook *r)
{
	CLEAN_SUMMARY summary = { 0 };
	char name[HOST_SIZE];

	model_title(r->plan->model, name);
	CLEANUP(freep) char *title = xasprintf(_("Runbook for %s"), name);

	fputs("# ", r->to);
	markdown_text(r->to, title);
	fputs("\n\n", r->to);
	review_summary_make(&summary, r->o->forecast, REVIEW_BY_HAND, "");
	runbook_summary_print(r->to, &summary);
	fprintf(r->to, "\n%s\n",
		_("These commands build the cluster from newly installed machines. Type them in "
		  "this order, with\nadministrator rights. Replace each `<password NAME>` with "
		  "that password.\n\nRead-only tests and the safety checks of `bascule apply` are "
		  "left out. **Nothing here checks that a\nLUN is empty before it is "
		  "formatted.**"));
}

/* The start of the main command, up to a backtick, which would end Markdown's code. */
static void
gist_print(const struct runbook *r, const struct task *t)
{
	CLEAN_STR main = STR_INIT(TEXT_BYTES), start = STR_INIT(TEXT_BYTES);

	if (!view_main_command(r->o->view, NULL, t, &main))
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
		gist_print(r, *t);
		fputc('\n', r->to);
		last = step;
	}
}

static void
conclusion_print(const struct runbook *r)
{
	CLEAN_STR command = STR_INIT(TEXT_BYTES);

	str_add(&command, "bascule check ");
	str_quote_sh(&command, r->o->ws->path);
	if (r->o->ws->world != WORLD_REAL)
		str_addf(&command, " --world=%s", world_id(r->o->ws->world));
	str_add(&command, " --by-hand\n");
	fprintf(r->to, "\n## %s\n\n", _("Check the result"));
	fprintf(r->to, _("On %s:"), _("the admin host"));
	fputs("\n\n", r->to);
	markdown_block(r->to, "sh", command.s);
	fprintf(r->to, "\n%s\n",
		_("`bascule apply` has no record of a LUN that was formatted by hand, and treats "
		  "its content as foreign data.\nDo not confirm when it offers to format such a "
		  "LUN."));
}

/* A first build has them between its introduction and its conclusion. */
void
runbook_commands_print(FILE *to, const struct offline *o, unsigned flags)
{
	const struct plan *p = o->ws->plan;
	struct runbook r = { .to = to, .o = o, .flags = flags, .plan = p };

	r.commands = xcalloc(p->tasks.n + 1, sizeof *r.commands);
	r.printed = xcalloc(p->tasks.n + 1, sizeof *r.printed);
	r.once = xcalloc(p->tasks.n + 1, sizeof *r.once);
	r.once_printed = xcalloc(p->tasks.n + 1, sizeof *r.once_printed);
	for (size_t i = 0; i < p->tasks.n; i++) {
		const struct task *t = p->tasks.at[i];

		if (has_work(&r, t))
			commands_of_task(p, t, NULL, offline_reason(o, t), &r.commands[i]);
		once_split(&r.commands[i], &r.once[i]);
	}
	if (!o->of_edit) {
		introduction_print(&r);
		contents_print(&r);
	}
	for (size_t i = 0; i < p->tasks.n; i++)
		entry_print(&r, p->tasks.at[i]);
	if (!o->of_edit)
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

void
runbook_print(FILE *to, const struct offline *o, unsigned flags)
{
	/* The page outlives the choice of a current cluster. */
	advice_set_cluster(o->ws->path, o->ws->world, false);
	if (o->of_edit)
		runbook_edit_print(to, o, flags);
	else
		runbook_commands_print(to, o, flags);
}
