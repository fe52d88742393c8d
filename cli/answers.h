/* Answers to the engine's questions: from the command line (--yes, --confirm, --secrets), else
 * from the person at the terminal, one line at a time, else nobody's. */
#ifndef CLI_ANSWERS_H
#define CLI_ANSWERS_H

#include <stdbool.h>
#include "base/loop.h"
#include "cli/options.h"
#include "engine/port/ask.h"

struct answers;
struct model;

struct answers_spec {
	const struct options *o;
	const struct model *model; /* its names are no lists in --confirm; may be NULL */
	bool tty; /* a person can be asked, on stderr and stdin */
	/* A secret given on the command line, by name; NULL = none. May be NULL. */
	const char *(*secret)(void *ctx, const char *name);
	void *secret_ctx;
	/* Called with true while a question stands on the terminal. May be NULL. */
	void (*hold)(void *ctx, bool hold);
	void *hold_ctx;
};

struct answers *answers_new(struct loop *l, const struct answers_spec *spec);
struct answers *answers_free(struct answers *a); /* calls answers_finish(); returns NULL */
/* For struct asker. */
void answers_ask(void *answers, const struct ask *question, ask_answer_fn answer, void *ctx);
/* A secret that the command line knows, by name; NULL = a person would have to be asked. */
const char *answers_secret(void *answers, const char *name);
bool answers_confirmed(void *answers, const char *name);
/* Every open question is answered with NULL: the run is being stopped. */
void answers_cancel(struct answers *a);
/* The same at a command's own end. It first waits for Enter if a password prompt is open. */
void answers_finish(struct answers *a);

#endif
