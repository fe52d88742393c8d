/* The tasks of one chapter, without a walk through the whole plan. */
#ifndef ENGINE_PLAN_CHAPTER_TASKS_H
#define ENGINE_PLAN_CHAPTER_TASKS_H

#include "engine/plan/plan.h"

/* A part of the plan's own list, for vec_each(). */
struct task_range {
	struct task *const *at;
	size_t n;
};

/* chapter == NULL: all tasks. */
struct task_range plan_chapter_tasks(const struct plan *p, const struct chapter *chapter);

#endif
