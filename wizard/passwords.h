/* The passwords of the open cluster. One that a run was given stays in memory, so that the next run
 * does not ask again. It is dropped when a task that uses it fails, and it may be the cause. */
#ifndef WIZARD_PASSWORDS_H
#define WIZARD_PASSWORDS_H

#include "engine/run/run.h"

struct kept_password {
	char *name; /* "domain.admin" */
	struct str value;
};

struct passwords {
	char *path; /* of the cluster file that they belong to; NULL = none */
	enum world world;
	VEC(struct kept_password) kept;
};

/* This cluster is open now. The passwords of another one are wiped. */
void passwords_open(struct passwords *p, const char *path, enum world world);
const char *passwords_get(const struct passwords *p, const char *name); /* NULL = not kept */
bool passwords_has(const struct passwords *p, const char *name);
/* Keeps a password that was typed before a run, in place of an earlier one. */
void passwords_set(struct passwords *p, const char *name, const char *value);
/* After a run has ended. */
void passwords_take(struct passwords *p, struct run *r);
/* Answers a question for a kept password; false for any other. Outside a check or an apply, only
 * the domain's is given: an action may ask in order to test what the user knows. */
bool passwords_answer(const struct passwords *p, bool in_run, const struct ask *question,
		      ask_answer_fn answer, void *ctx);
void passwords_wipe(struct passwords *p);

#endif
