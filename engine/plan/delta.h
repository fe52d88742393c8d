/* What an apply has to do on machines that are as an older cluster file describes them. It follows
 * from the two plans alone, and from the values that each step says its check compares. */
#ifndef ENGINE_PLAN_DELTA_H
#define ENGINE_PLAN_DELTA_H

#include "base/str.h"
#include "engine/plan/plan.h"

enum delta_kind {
	DELTA_SAME,
	DELTA_RECHECKED, /* its commands have changed, but its check is not known to notice */
	DELTA_WORK,      /* it changes something, or is a test that has never run */
	DELTA_DOUBTFUL,  /* only the machines know whether the edited value can be applied */
	DELTA_SHRINKS,   /* it would have to shrink a LUN, and fails */
};

struct delta {
	enum delta_kind kind;
	const char *reason; /* the message id that its check should give; NULL for new work */
	const char *value;  /* the id of the edited value; may be NULL */
};

/* old: the whole plan of the older file; NULL for new machines. `whole` is that of t's file. */
struct delta task_delta(const struct task *t, const struct plan *whole, const struct plan *old);
/* The value that the task's check compares. False if its script does not get that value. */
bool task_compared_value(const struct model *m, const struct task *t, const struct sim_compare *c,
			 struct str *out);

#endif
