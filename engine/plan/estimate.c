/* A dry schedule of a plan: tasks get their locks in the order in which they become ready. */
#include "engine/plan/estimate.h"
#include "engine/model/field.h"

enum { SIM_TRIP_MS = 60, SIM_BOOT_MS = 40 * 1000 }; /* as in backends/sim/sim.c */

struct slot {
	int64_t ready_ms;
	size_t needs; /* dependencies that are not scheduled yet */
	size_t first; /* of the tasks that become ready together with it */
	size_t open;  /* of the first one: how many of them have unscheduled dependencies */
	VEC(size_t) users;
};

struct schedule {
	const struct plan *plan;
	struct slot *slots; /* by task index */
	VEC(size_t) heap;   /* the tasks whose dependencies are scheduled, earliest first */
	size_t objects;     /* more than there are nodes or LUNs */
	int64_t *free_ms;   /* by lock and object */
};

static bool
heap_is_before(const struct schedule *s, size_t a, size_t b)
{
	int64_t x = s->slots[a].ready_ms, y = s->slots[b].ready_ms;

	return x < y || (x == y && a < b);
}

static void
heap_push(struct schedule *s, size_t task)
{
	size_t i = s->heap.n;

	vec_push(&s->heap, task);
	for (; i && heap_is_before(s, task, s->heap.at[(i - 1) / 2]); i = (i - 1) / 2)
		s->heap.at[i] = s->heap.at[(i - 1) / 2];
	s->heap.at[i] = task;
}

static size_t
heap_pop(struct schedule *s)
{
	size_t *at = s->heap.at, first = at[0], last = at[--s->heap.n], i = 0;

	for (size_t child; (child = 2 * i + 1) < s->heap.n; i = child) {
		child += child + 1 < s->heap.n && heap_is_before(s, at[child + 1], at[child]);
		if (!heap_is_before(s, at[child], last))
			break;
		at[i] = at[child];
	}
	at[i] = last;
	return first;
}

/* GFS2 writes every block that it allocates. The size of an image is only known on its node. */
static int64_t
allocation_ms(const struct vm *vm)
{
	enum { MIB_PER_S = 110 /* 1 Gbit/s */ };
	uint64_t mib = vm->disk >> 20, bytes;

	for (size_t i = 0; i < vm->disks.n; i++)
		if (size_parse(vm->disks.at[i].text, &bytes))
			mib += bytes >> 20;
	return (int64_t)(mib / MIB_PER_S) * 1000;
}

int64_t
task_real_ms(const struct plan *p, const struct task *t)
{
	int takes_s = t->takes_s ? t->takes_s : t->step->takes_s;

	return takes_s * INT64_C(10) * (100 + p->slower_percent) +
	       (t->step->allocates && t->vm && !t->undo ? allocation_ms(t->vm) : 0);
}

static int64_t
task_takes_ms(const struct plan *p, const struct task *t)
{
	const struct step *s = t->step;

	if (!p->simulated)
		return task_real_ms(p, t);
	if (s->risk == RISK_READ_ONLY || s->sim_with)
		return SIM_TRIP_MS;
	return SIM_TRIP_MS + s->sim_takes_ms + (task_restarts(t) ? SIM_BOOT_MS : 0);
}

/* When this lock of the task is free. A task that floats counts as on its first candidate. */
static int64_t *
lock_free_ms(const struct schedule *s, const struct task *t, enum lock lock)
{
	const struct model *m = s->plan->model;
	size_t object = 0;

	if (lock == LOCK_LUN && t->lun)
		object = (size_t)(t->lun - m->luns.at) + 1;
	else if ((LOCKS_OF_NODE & 1 << lock) && t->node)
		object = (size_t)(t->node - m->nodes.at) + 1;
	return &s->free_ms[lock * s->objects + object];
}

/* Returns the task's end. */
static int64_t
task_schedule(struct schedule *s, const struct task *t)
{
	int64_t ms = s->slots[t->index].ready_ms;

	for (enum lock lock = 0; lock < LOCK__COUNT; lock++)
		if ((t->step->locks & 1u << lock) && *lock_free_ms(s, t, lock) > ms)
			ms = *lock_free_ms(s, t, lock);
	ms += task_takes_ms(s->plan, t);
	for (enum lock lock = 0; lock < LOCK__COUNT; lock++)
		if (t->step->locks & 1u << lock)
			*lock_free_ms(s, t, lock) = ms;
	return ms;
}

/* A step that floats is checked for all VMs at once, so none begins before the last one could. */
static bool
tasks_go_together(const struct task *a, const struct task *b)
{
	return a->step == b->step && a->vm && task_floats(a) && !a->undo && !b->undo;
}

/* All dependencies of the task are scheduled. */
static void
task_release(struct schedule *s, size_t task)
{
	size_t first = s->slots[task].first;
	struct slot *group = &s->slots[first];

	if (group->ready_ms < s->slots[task].ready_ms)
		group->ready_ms = s->slots[task].ready_ms;
	if (--group->open)
		return;
	for (size_t i = first; i < s->plan->tasks.n && s->slots[i].first == first; i++) {
		s->slots[i].ready_ms = group->ready_ms;
		heap_push(s, i);
	}
}

static void
schedule_init(struct schedule *s, const struct plan *p)
{
	*s = (struct schedule){ .plan = p, .objects = p->model->nodes.n + p->model->luns.n + 1 };
	s->slots = xcalloc(p->tasks.n + 1, sizeof *s->slots);
	s->free_ms = xcalloc(LOCK__COUNT * s->objects, sizeof *s->free_ms);
	for (size_t i = 0; i < p->tasks.n; i++) {
		const struct task *t = p->tasks.at[i];

		s->slots[i].needs = t->after.n;
		for (size_t k = 0; k < t->after.n; k++)
			vec_push(&s->slots[t->after.at[k]].users, i);
		s->slots[i].first = i;
		if (i && tasks_go_together(p->tasks.at[i - 1], t))
			s->slots[i].first = s->slots[i - 1].first;
		s->slots[s->slots[i].first].open++;
	}
	for (size_t i = 0; i < p->tasks.n; i++)
		if (!s->slots[i].needs)
			task_release(s, i);
}

int64_t
plan_estimate_ms(const struct plan *p, bool (*runs)(const void *ctx, const struct task *t),
		 const void *ctx)
{
	struct schedule s;
	int64_t total_ms = 0;

	schedule_init(&s, p);
	while (s.heap.n) {
		const struct task *t = p->tasks.at[heap_pop(&s)];
		struct slot *slot = &s.slots[t->index];
		int64_t end_ms = runs(ctx, t) ? task_schedule(&s, t) : slot->ready_ms;
		const size_t *user;

		total_ms = end_ms > total_ms ? end_ms : total_ms;
		vec_each(user, &slot->users) {
			if (s.slots[*user].ready_ms < end_ms)
				s.slots[*user].ready_ms = end_ms;
			if (!--s.slots[*user].needs)
				task_release(&s, *user);
		}
	}
	for (size_t i = 0; i < p->tasks.n; i++)
		vec_free(&s.slots[i].users);
	vec_free(&s.heap);
	free(s.slots);
	free(s.free_ms);
	return total_ms;
}

int64_t
plan_real_ms(const struct plan *p, bool (*runs)(const void *ctx, const struct task *t),
	     const void *ctx)
{
	struct plan real = *p;

	real.simulated = false;
	return plan_estimate_ms(&real, runs, ctx);
}
