/* The commands of one task: its step's command text, filled with the values of this cluster. */
#ifndef ENGINE_COMMANDS_H
#define ENGINE_COMMANDS_H

#include "engine/plan/commandtext.h"
#include "engine/plan/values.h"

struct command {
	enum text_kind kind; /* from TEXT_NOTE to TEXT_CIB */
	bool optional;       /* it runs only if the state of the machine calls for it */
	bool main;           /* the text marks it with `main:` */
	bool once;           /* other steps repeat it, but a machine needs it only once */
	bool lookup;         /* it only finds a value that another command needs */
	const char *line;    /* the note, or the command without its here-document */
	const char *typed;   /* all that a person types */
	const char *path;    /* of a file; else NULL */
	const char *content; /* of a file or of the command's input; else NULL */
};

struct commands {
	struct arena *arena;
	VEC(struct command) list;
};

#define CLEAN_COMMANDS CLEANUP(commands_done) struct commands

/* values: what checks have reported; NULL offline, where commands look up what is not known.
 * reason: the message id that the task's check gave; may be NULL. `out` must be zeroed. */
void commands_of_task(const struct plan *p, const struct task *t, const struct values *values,
		      const char *reason, struct commands *out);
void commands_done(struct commands *c);
/* The first command that is marked as main, or else the first that always runs; NULL if none. */
const struct command *commands_main(const struct commands *c);
bool commands_equal(const struct commands *a, const struct commands *b);

#endif
