/* Adds a risky task's commands to its question. */
#include "wizard/asktext.h"

#include <string.h>
#include "base/text.h"
#include "engine/view/viewcommands.h"

enum { LINES_MAX = 4, COMMAND_COLUMNS = 60, COMMAND_BYTES = 4096 };

/* A dialog has one line for the main command, since F4 shows them all. */
char *
wizard_ask_text(const struct wizard *w, const struct ask *question)
{
	CLEAN_STR command = STR_INIT(COMMAND_BYTES), line = STR_INIT(COMMAND_BYTES);

	if (!w->app || !question->text)
		return view_ask_text(w->view, w->run, question, LINES_MAX);
	const struct task *t = w->run && w->view && str_starts(question->id, "confirm:")
				       ? plan_task(w->run_plan, question->id + strlen("confirm:"))
				       : NULL;

	if (!t || !view_main_command(w->view, run_values(w->run), t, &command))
		return xstrdup(question->text);
	text_clip(&line, str_text(&command), COMMAND_COLUMNS);
	return xasprintf("%s\n\n$ %s", question->text, str_text(&line));
}
