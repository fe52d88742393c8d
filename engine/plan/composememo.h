/* What is the same in all scripts of one plan, worked out once. */
#ifndef ENGINE_COMPOSEMEMO_H
#define ENGINE_COMPOSEMEMO_H

#include "engine/plan/checktext.h"
#include "engine/plan/library.h"
#include "engine/plan/plan.h"

struct compose_memo;

struct use_memo {
	const struct use *use;
	bool is_param;        /* it comes from the cluster file, so it is always known */
	const char *constant; /* its text if no task has another, else NULL; equal ids share it */
	VEC(const struct task *) provers; /* of "@all": the tasks that report this value */
};

/* The plan and its model must outlive it, and must not change meanwhile. */
struct compose_memo *compose_memo_new(const struct plan *p);
struct compose_memo *compose_memo_free(struct compose_memo *m); /* returns NULL */
/* `u` must belong to a step of the plan's catalog. */
const struct use_memo *compose_memo_use(struct compose_memo *m, const struct use *u);
/* The shell library, with or without the engine's own functions (job.sh). */
struct library *compose_memo_library(struct compose_memo *m, bool with_job);
/* What the check of this Linux step needs of its script. The texts last as long as the memo. */
struct check_text compose_memo_check(struct compose_memo *m, const struct step *s);

#endif
