/* The awake tasks as a bit set over the plan's order, and who is woken by whom. */
#include "engine/run/agenda.h"

#include <stdint.h>

enum { WORD_BITS = 64 };

/* Tasks of one step, node and LUN want the same locks, and stand in line for them. Only the first
 * one is woken when the locks are free; it wakes the next one when it leaves the line. */
enum line { LINE_OUT, LINE_FIRST, LINE_BEHIND, LINE_CALLED };

struct entry {
	struct entry *before, *behind; /* in the plan's order, those that want the same locks */
	enum line line;
	size_t position;   /* in the plan's order */
	size_t step;       /* index in agenda.steps */
	uint64_t woken_in; /* the pass */
	struct task_list users;
	struct task_list waiters[AWAITED__COUNT];
};

struct agenda {
	const struct plan *plan;
	struct entry *entries; /* by task index */
	uint64_t *awake;       /* by position */
	size_t words;
	uint64_t pass;
	VEC(struct task_list) steps;
};

static size_t
step_index(struct agenda *a, const struct step *s)
{
	for (size_t i = a->steps.n; i-- > 0;)
		if (a->steps.at[i].at[0]->step == s)
			return i;
	(void)vec_add(&a->steps);
	return a->steps.n - 1;
}

static void
lines_link(struct agenda *a)
{
	const struct plan *p = a->plan;
	size_t places = p->model->nodes.n;
	const struct task **last = xcalloc(a->steps.n * places + 1, sizeof *last);

	for (size_t i = 0; i < p->order.n; i++) {
		const struct task *t = p->tasks.at[p->order.at[i]];
		struct entry *e = &a->entries[t->index];

		if (!t->node || task_floats(t))
			continue;
		size_t slot = e->step * places + (size_t)(t->node - p->model->nodes.at);
		const struct task *before = last[slot];

		if (before && (before->lun == t->lun || !(t->step->locks & 1u << LOCK_LUN))) {
			e->before = &a->entries[before->index];
			e->before->behind = e;
		}
		last[slot] = t;
	}
	free(last);
}

struct agenda *
agenda_new(const struct plan *p)
{
	struct agenda *a = xcalloc(1, sizeof *a);
	struct task **t;

	a->plan = p;
	a->entries = xcalloc(p->tasks.n + 1, sizeof *a->entries);
	a->words = p->order.n / WORD_BITS + 1;
	a->awake = xcalloc(a->words, sizeof *a->awake);
	for (size_t i = 0; i < p->order.n; i++)
		a->entries[p->order.at[i]].position = i;
	vec_each(t, &p->tasks) {
		size_t step = step_index(a, (*t)->step);

		a->entries[(*t)->index].step = step;
		vec_push(&a->steps.at[step], *t);
		for (size_t k = 0; k < (*t)->after.n; k++)
			vec_push(&a->entries[(*t)->after.at[k]].users, *t);
	}
	lines_link(a);
	agenda_wake_all(a);
	return a;
}

struct agenda *
agenda_free(struct agenda *a)
{
	struct task_list *step;

	if (!a)
		return NULL;
	for (size_t i = 0; i < a->plan->tasks.n; i++) {
		vec_free(&a->entries[i].users);
		for (int what = 0; what < AWAITED__COUNT; what++)
			vec_free(&a->entries[i].waiters[what]);
	}
	vec_each(step, &a->steps)
		vec_free(step);
	vec_free(&a->steps);
	free(a->entries);
	free(a->awake);
	free(a);
	return NULL;
}

void
agenda_wake(struct agenda *a, const struct task *t)
{
	struct entry *e = &a->entries[t->index];

	a->awake[e->position / WORD_BITS] |= UINT64_C(1) << e->position % WORD_BITS;
	e->woken_in = a->pass;
	if (e->line != LINE_OUT)
		e->line = LINE_CALLED;
	agenda_wake_waiters(a, t, AWAITED_CHANGE);
}

void
agenda_wake_users(struct agenda *a, const struct task *t)
{
	struct task **user;

	vec_each(user, &a->entries[t->index].users)
		agenda_wake(a, *user);
}

void
agenda_wake_waiters(struct agenda *a, const struct task *t, enum awaited what)
{
	struct task_list *waiters = &a->entries[t->index].waiters[what];

	while (waiters->n)
		agenda_wake(a, waiters->at[--waiters->n]);
	vec_free(waiters);
}

void
agenda_wake_all(struct agenda *a)
{
	struct task **t;

	vec_each(t, &a->plan->tasks)
		agenda_wake(a, *t);
}

void
agenda_await_change(struct agenda *a, struct task *t, const struct task *other)
{
	vec_push(&a->entries[other->index].waiters[AWAITED_CHANGE], t);
}

void
agenda_line_join(struct agenda *a, struct task *t, const struct task *holder)
{
	struct entry *e = &a->entries[t->index];
	const struct entry *before = e->before;

	while (before && before->line != LINE_FIRST && before->line != LINE_BEHIND)
		before = before->before;
	e->line = before ? LINE_BEHIND : LINE_FIRST;
	if (!before)
		vec_push(&a->entries[holder->index].waiters[AWAITED_UNLOCK], t);
}

void
agenda_line_leave(struct agenda *a, const struct task *t)
{
	struct entry *e = &a->entries[t->index];

	if (e->line != LINE_CALLED)
		return;
	e->line = LINE_OUT;
	while (e && e->line == LINE_OUT)
		e = e->behind;
	if (e && e->line == LINE_BEHIND)
		agenda_wake(a, a->plan->tasks.at[e - a->entries]);
}

void
agenda_line_drop(struct agenda *a, const struct task *t)
{
	struct entry *e = &a->entries[t->index];

	if (e->line != LINE_OUT)
		return;
	if (e->before)
		e->before->behind = e->behind;
	if (e->behind)
		e->behind->before = e->before;
	e->before = e->behind = NULL;
}

void
agenda_begin(struct agenda *a)
{
	a->pass++;
}

bool
agenda_is_fresh(const struct agenda *a, const struct task *t)
{
	return a->entries[t->index].woken_in == a->pass;
}

void
agenda_sleep(struct agenda *a, const struct task *t)
{
	size_t position = a->entries[t->index].position;

	a->awake[position / WORD_BITS] &= ~(UINT64_C(1) << position % WORD_BITS);
}

struct task *
agenda_next(const struct agenda *a, size_t *cursor)
{
	size_t word = *cursor / WORD_BITS;
	uint64_t bits = a->awake[word] & ~UINT64_C(0) << *cursor % WORD_BITS;

	while (!bits) {
		if (++word == a->words)
			return NULL;
		bits = a->awake[word];
	}
	*cursor = word * WORD_BITS + (size_t)__builtin_ctzll(bits) + 1;
	return a->plan->tasks.at[a->plan->order.at[*cursor - 1]];
}

static int
task_compare(const void *a, const void *b)
{
	const struct task *const *x = a, *const *y = b;

	return ((*x)->index > (*y)->index) - ((*x)->index < (*y)->index);
}

void
agenda_list(const struct agenda *a, struct task_list *out)
{
	bool sorted = true;
	struct task *t;

	for (size_t cursor = 0; (t = agenda_next(a, &cursor));) {
		sorted &= !out->n || out->at[out->n - 1]->index < t->index;
		vec_push(out, t);
	}
	if (!sorted)
		qsort(out->at, out->n, sizeof *out->at, task_compare);
}

const struct task_list *
agenda_siblings(const struct agenda *a, const struct task *t)
{
	return &a->steps.at[a->entries[t->index].step];
}

const struct task_list *
agenda_step(const struct agenda *a, size_t i)
{
	return i < a->steps.n ? &a->steps.at[i] : NULL;
}
