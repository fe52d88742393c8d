/* The parameters of a script, and how each language writes them. For the compose*.c files only. */
#ifndef ENGINE_COMPOSEPARAM_H
#define ENGINE_COMPOSEPARAM_H

#include "engine/plan/compose.h"

enum { PARAM_MAX = SCRIPT_MAX };

struct dialect {
	void (*quote)(struct str *out, const char *text);
	const char *sigil, *equals; /* before and after the name in an assignment */
	const char *join[3];        /* before, between and after two texts that become one */
	const char *comment;
	const char *load; /* runs the text in bascule_lib; NULL: the library is plain text */
};

/* How a task is asked: what its script is told beside settings and values. */
struct manner {
	bool confirmed; /* run.confirmed: the object's own name was typed */
	bool guard;     /* task.guard: asked right before another task changes the object */
	bool verify;    /* right after its apply: what it makes itself may be another by now */
};

const struct dialect *compose_dialect(const struct compose *c);
/* Appends a line that assigns the text to the variable of that name or id. */
void compose_assign(const struct dialect *d, const char *name, const char *text, struct str *out);
void compose_assign_use(const struct dialect *d, const struct use *u, const char *text,
			struct str *out);
/* Appends the parameter's text. -ENOENT when it is a value that is not known yet. */
int compose_param(const struct compose *c, const struct task *t, const struct use *u,
		  const struct manner *how, struct str *out, struct err *err);
/* Like compose_param(), but an unknown value is empty if it is optional, and an error if not. */
int compose_param_sent(const struct compose *c, const struct task *t, const struct use *u,
		       const struct manner *how, struct str *out, struct err *err);
/* Appends the assignments that every task has, whatever it uses. */
void compose_task(const struct compose *c, const struct task *t, struct str *out);
/* Appends all assignments of the task. */
int compose_params(const struct compose *c, const struct task *t, const struct manner *how,
		   struct str *out, struct err *err);
/* -E2BIG if the text was cut at SCRIPT_MAX. */
int compose_fits(const struct str *text, struct err *err);

#endif
