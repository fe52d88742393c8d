/* The commands and diffs of a task. Diffs and values come from the nodes and are cleaned. */
#include "engine/view/viewcommands.h"

#include <string.h>
#include "base/nls.h"
#include "base/redact.h"
#include "base/text.h"
#include "engine/plan/commands.h"
#include "engine/view/viewpriv.h"

enum { LINE_BYTES = 16 * 1024, DIFF_BYTES = 256 * 1024, CONTENT_LINES = 8 };

struct printer {
	void (*line)(void *ctx, const char *text);
	void *ctx;
};

void
note_add_diff(struct view_note *n, const struct event *e)
{
	if (!n->diff.max)
		n->diff = STR_INIT(DIFF_BYTES);
	str_addf(&n->diff, "--- %s\n", e->name);
	if (e->len)
		str_addn(&n->diff, e->text, e->len);
	else
		str_addf(&n->diff, "%s\n", _("(differs; not shown, as not everybody may read it)"));
}

static void
lines_print(const struct printer *p, const char *first, const char *others, const char *text)
{
	for (const char *prefix = first; *text; prefix = others) {
		CLEAN_STR safe = STR_INIT(LINE_BYTES), line = STR_INIT(LINE_BYTES);
		size_t n = strcspn(text, "\n");

		redact_add(&safe, text, n);
		str_add(&line, prefix);
		text_clean(&line, str_text(&safe), safe.len, false);
		p->line(p->ctx, str_text(&line));
		text += n + (text[n] == '\n');
	}
}

/* The diff says more about a file than the command that writes it. */
static bool
diff_shows(const char *diff, const char *path)
{
	CLEANUP(freep) char *head = path ? xasprintf("--- %s\n", path) : NULL;

	return head && strstr(diff, head);
}

static const struct view_note *
task_note(const struct view *v, const struct task *t)
{
	static const struct view_note none;
	const struct task *own = plan_task((struct plan *)v->plan, t->key);

	return own ? &v->notes[own->index] : &none;
}

/* A command that writes a file is shown as the shortest one that would. */
static void
command_line_add(struct str *out, const struct command *c)
{
	if (c->path)
		str_addf(out, "cat %s %s", c->kind == TEXT_FILE ? ">" : ">>", c->path);
	else
		str_add(out, c->kind == TEXT_CIB ? "cibadmin --modify" : c->line);
}

static void
command_line_print(const struct printer *p, const struct command *c)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	command_line_add(&line, c);
	lines_print(p, c->kind == TEXT_ADMIN ? "admin$ " : "$ ", "", line.s);
}

/* The first lines of a command's input, without comments and the envelope of the CIB. */
static void
content_print(const struct printer *p, const struct command *c)
{
	CLEANUP(freep) char *content = xstrdup(c->content ? c->content : "");
	size_t n = 0;

	for (char *rest = content, *line; (line = strsep(&rest, "\n"));)
		if (*line && *line != '#' && !strstr(line, "configuration>") && n++ < CONTENT_LINES)
			lines_print(p, "  ", "", line);
	if (n <= CONTENT_LINES)
		return;
	n -= CONTENT_LINES;
	CLEANUP(freep) char *more =
		xasprintf(P_("(and %zu more line)", "(and %zu more lines)", n), n);

	lines_print(p, "  ", "", more);
}

static bool
command_is_main(const struct commands *all, const struct command *c)
{
	return c == commands_main(all) || (c->main && !c->optional && c->kind != TEXT_NOTE);
}

/* Of several files, only the first shows its content. Notes show if they are marked as main, or
 * if the task has no command. */
static void
main_print(const struct printer *p, const struct commands *all, const char *diff)
{
	const struct command *c;
	size_t files = 0;

	vec_each(c, &all->list) {
		if ((!commands_main(all) || c->main) && c->kind == TEXT_NOTE && !c->optional)
			lines_print(p, "# ", "", c->line);
		if (!command_is_main(all, c) || diff_shows(diff, c->path))
			continue;
		if (c->path && files++) {
			lines_print(p, _("writes "), "", c->path);
			continue;
		}
		command_line_print(p, c);
		content_print(p, c);
	}
	lines_print(p, "", "", diff);
}

static void
full_print(const struct printer *p, const struct command *c)
{
	const char *sign = c->kind == TEXT_ADMIN ? "admin$" : c->kind == TEXT_NOTE ? "#" : "$";
	CLEANUP(freep) char *prompt =
		xasprintf("%s%s ", c->optional ? _("(if needed) ") : "", sign);

	lines_print(p, prompt, "", c->typed);
}

static void
brief_print(const struct printer *p, const struct command *c, const char *diff)
{
	if (c->kind == TEXT_NOTE || c->optional || diff_shows(diff, c->path))
		return;
	if (c->kind == TEXT_INPUT)
		lines_print(p, "$ ", "  ", c->typed);
	else if (c->kind == TEXT_FILE)
		lines_print(p, _("writes "), "", c->path);
	else if (c->kind == TEXT_APPEND)
		lines_print(p, _("appends to "), "", c->path);
	else
		lines_print(p, c->kind == TEXT_ADMIN ? "admin$ " : "$ ", "", c->line);
}

void
view_commands(const struct view *v, const struct values *values, const struct task *t,
	      enum command_detail detail, void (*line)(void *ctx, const char *text), void *ctx)
{
	const struct printer p = { line, ctx };
	const struct view_note *note = task_note(v, t);
	const char *diff = str_text(&note->diff);
	CLEAN_COMMANDS commands = { 0 };
	const struct command *c;

	commands_of_task(v->plan, t, values, note->reason_id, &commands);
	if (detail == COMMANDS_MAIN || (detail == COMMANDS_DIFF && !*diff)) {
		main_print(&p, &commands, diff);
		return;
	}
	if (detail != COMMANDS_OTHERS)
		lines_print(&p, "", "", diff);
	if (detail == COMMANDS_DIFF) {
		line(ctx, _("(-v also lists the commands)"));
		return;
	}
	vec_each(c, &commands.list)
		if (detail == COMMANDS_FULL)
			full_print(&p, c);
		else if (detail == COMMANDS_BRIEF || !command_is_main(&commands, c))
			brief_print(&p, c, diff);
}

/* ---- the main command ---- */

/* The line of an input that says most: a resource of the CIB, what is created, or the first. */
static const char *
input_gist(const char *content)
{
	static const char *const signs[] = {
		"<primitive ", "<nvpair ", "<rsc_", " create ", " add ",
	};

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++) {
		const char *at = strstr(content, signs[i]);

		while (at && at > content && at[-1] != '\n')
			at--;
		if (at)
			return at + strspn(at, " \t");
	}
	return content;
}

bool
view_main_command(const struct view *v, const struct values *values, const struct task *t,
		  struct str *out)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES), safe = STR_INIT(LINE_BYTES);
	CLEAN_COMMANDS commands = { 0 };
	const struct command *c;

	commands_of_task(v->plan, t, values, task_note(v, t)->reason_id, &commands);
	if (!(c = commands_main(&commands)))
		return false;
	command_line_add(&line, c);
	if (c->content && !c->path) {
		const char *gist = input_gist(c->content);

		str_addf(&line, " <<< '%.*s'", (int)strcspn(gist, "\n"), gist);
	}
	redact_add(&safe, line.s, line.len);
	text_clean(out, str_text(&safe), safe.len, false);
	return true;
}

/* ---- in a question ---- */

struct excerpt {
	struct str text;
	size_t lines, most;
};

/* The leading blanks keep text_wrap() from joining the lines. */
static void
excerpt_add(void *excerpt, const char *line)
{
	struct excerpt *e = excerpt;

	if (!e->lines)
		str_addf(&e->text, "\n\n%s", _("The task runs these commands:"));
	if (e->lines++ < e->most)
		str_addf(&e->text, "\n  %s", line);
}

char *
view_ask_text(const struct view *v, struct run *run, const struct ask *question, size_t most)
{
	static const char prefix[] = "confirm:";
	bool risky = question->class >= ASK_DISRUPTIVE && str_starts(question->id, prefix);
	const struct task *t =
		risky && v && run ? plan_task(run_plan(run), question->id + strlen(prefix)) : NULL;
	struct excerpt e = { .text = STR_INIT(LINE_BYTES), .most = most };

	if (!question->text || !t)
		return question->text ? xstrdup(question->text) : NULL;
	str_add(&e.text, question->text);
	view_commands(v, run_values(run), t, COMMANDS_BRIEF, excerpt_add, &e);
	if (e.lines > most) {
		CLEAN_STR main = STR_INIT(LINE_BYTES);
		size_t more = e.lines - most;

		/* The first lines may only prepare what the question is about. */
		if (view_main_command(v, run_values(run), t, &main) && !strstr(e.text.s, main.s)) {
			str_clear(&e.text);
			str_addf(&e.text, "%s\n\n%s\n  $ %s", question->text,
				 _("The task's main command is:"), main.s);
			more = e.lines - 1;
		}
		str_add(&e.text, "\n  ");
		str_addf(&e.text, P_("(and %zu more line)", "(and %zu more lines)", more), more);
	}
	return str_steal(&e.text);
}
