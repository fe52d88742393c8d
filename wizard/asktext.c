/* Adds a risky task's commands to its question. */
#include "wizard/asktext.h"

#include "base/nls.h"
#include "engine/view/viewcommands.h"

enum { LINES_MAX = 4, TEXT_BYTES = 16 * 1024 };

struct excerpt {
	struct str text;
	size_t lines;
};

/* A line that begins with a blank is not joined to the one before when the text is wrapped. */
static void
line_add(void *excerpt, const char *line)
{
	struct excerpt *e = excerpt;

	if (!e->lines)
		str_addf(&e->text, "\n\n%s", _("The task runs these commands:"));
	if (e->lines++ < LINES_MAX)
		str_addf(&e->text, "\n  %s", line);
}

char *
wizard_ask_text(const struct wizard *w, const struct ask *question)
{
	bool risky = question->class >= ASK_DISRUPTIVE && str_starts(question->id, "confirm:");
	const struct task *asked = risky && w->run ? wizard_asked_task(w, question) : NULL;
	const struct task *t = asked ? plan_task(run_plan(w->run), asked->key) : NULL;
	struct excerpt e = { .text = STR_INIT(TEXT_BYTES) };

	if (!question->text || !t)
		return question->text ? xstrdup(question->text) : NULL;
	str_add(&e.text, question->text);
	view_commands(w->view, run_values(w->run), t, COMMANDS_BRIEF, line_add, &e);
	if (e.lines > LINES_MAX) {
		size_t more = e.lines - LINES_MAX;

		str_add(&e.text, "\n  ");
		str_addf(&e.text, P_("(and %zu more line)", "(and %zu more lines)", more), more);
	}
	return str_steal(&e.text);
}
