/* The commands and diffs of a task, as lines for the dry run and the wizards. */
#ifndef ENGINE_VIEWCOMMANDS_H
#define ENGINE_VIEWCOMMANDS_H

#include "engine/plan/values.h"
#include "engine/run/run.h"
#include "engine/view/view.h"

enum command_detail {
	COMMANDS_DIFF,   /* the diffs alone if there are any, else the main commands */
	COMMANDS_MAIN,   /* the main commands with the first lines of their input, then the diffs */
	COMMANDS_OTHERS, /* one line for each other command */
	COMMANDS_BRIEF,  /* the diffs, and one line for each command */
	COMMANDS_FULL,   /* also notes, optional commands and the content of files */
};

/* values: of the last check; NULL if there was none. The lines are cleaned. The task is one of
 * the view's plan, or a copy of one. */
void view_commands(const struct view *v, const struct values *values, const struct task *t,
		   enum command_detail detail, void (*line)(void *ctx, const char *text),
		   void *ctx);
/* Appends the task's main command as one cleaned line, without a prompt. False if it has none, as
 * a test that only reads. The other arguments are those of view_commands(). */
bool view_main_command(const struct view *v, const struct values *values, const struct task *t,
		       struct str *out);
/* The text of a question of this run. For a risky task, at most `most` lines of its commands
 * follow. The caller frees it; NULL if the question has no text. v and run may be NULL. */
char *view_ask_text(const struct view *v, struct run *run, const struct ask *question, size_t most);

#endif
