/* A plan lists its tasks in the order of the catalogue, so those of a chapter are neighbours. */
#include "engine/plan/chapter-tasks.h"

/* The index after the last task of the chapter that begins at `first`. */
static size_t
chapter_end(const struct plan *p, size_t first)
{
	const struct chapter *chapter = p->tasks.at[first]->step->chapter;
	size_t low = first + 1, high = p->tasks.n;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (p->tasks.at[middle]->step->chapter == chapter)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

struct task_range
plan_chapter_tasks(const struct plan *p, const struct chapter *chapter)
{
	if (!chapter)
		return (struct task_range){ p->tasks.at, p->tasks.n };
	for (size_t first = 0, end; first < p->tasks.n; first = end) {
		end = chapter_end(p, first);
		if (p->tasks.at[first]->step->chapter == chapter)
			return (struct task_range){ p->tasks.at + first, end - first };
	}
	return (struct task_range){ 0 };
}
