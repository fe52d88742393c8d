/* The command text of a step (linux.txt, hyperv.txt) as a tree of lines. docs/dev/commands.md
 * describes the format; commands.h fills it with the values of a task. */
#ifndef ENGINE_COMMANDTEXT_H
#define ENGINE_COMMANDTEXT_H

#include "base/notes.h"
#include "engine/plan/step.h"

enum text_kind {
	TEXT_NOTE,
	TEXT_COMMAND,
	TEXT_ADMIN,    /* a command for the admin host */
	TEXT_FILE,     /* text: "PATH [MODE]" */
	TEXT_APPEND,   /* text: the path */
	TEXT_INPUT,    /* text: the command that reads the content */
	TEXT_CIB,
	TEXT_CONTENT,  /* one line in the body of the four kinds above */
	TEXT_INCLUDE,  /* likewise, a whole file that is taken literally */
	TEXT_IF,       /* text: the condition */
	TEXT_ELSE,
	TEXT_EACH,     /* name: the table or list; text: the condition, or "" */
	TEXT_OPTIONAL,
	TEXT_MAIN,
	TEXT_ONCE,
	TEXT_LET,      /* name = text */
	TEXT_ADD,
	TEXT_PART,     /* "== name" */
};

struct text_line {
	enum text_kind kind;
	int number;
	const char *name, *text;
	struct text_line *body, *next;
};

struct text_source {
	struct arena *arena;
	struct notes *notes;
	const char *lang;
	const struct step *step;         /* NULL for the lookups */
	const struct text_line *lookups;
	/* The content of files/NAME, or NULL. */
	const char *(*include)(void *ctx, const char *name);
	void *ctx;
};

/* Returns the parts, in the arena. Every error goes to source->notes with its line. */
const struct text_line *commandtext_read(const struct text_source *source, const char *text);
/* The part with this name, or NULL. */
const struct text_line *commandtext_part(const struct text_line *parts, const char *name);
/* The length of the placeholder that begins at text[at], with its braces; 0 if none does. */
size_t commandtext_placeholder(const char *text, size_t at);
/* The column names of a table, separated by blanks; NULL if there is no such table. */
const char *commandtext_columns(const char *table);
/* The position of a word in a list of them, or -1. */
int commandtext_column(const char *columns, const char *name);

#endif
