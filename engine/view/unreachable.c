/* The machines that a run could not reach, and the tasks that wait for them. */
#include "engine/view/unreachable.h"

#include <errno.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/run/lookback.h"

enum { LINE_BYTES = 4096 };

static const struct plan *
plan_of(const struct run *r)
{
	return run_plan((struct run *)(uintptr_t)r);
}

/* Marks the unfinished tasks that had to run on the node, or that need such a task. */
static size_t
held_mark(const struct plan *p, const struct node *node, bool *held)
{
	const size_t *i, *need;
	size_t n = 0;

	vec_each(i, &p->order) {
		const struct task *t = p->tasks.at[*i];

		held[*i] = false;
		if (t->state != TASK_UNKNOWN && t->state != TASK_BLOCKED && t->state != TASK_TODO)
			continue;
		if (t->state == TASK_UNKNOWN)
			held[*i] = t->placed ? t->node == node : task_may_run_on(t, node);
		vec_each(need, &t->after)
			held[*i] |= held[*need];
		n += held[*i];
	}
	return n;
}

bool *
unreachable_tasks(const struct run *r)
{
	const struct plan *p = plan_of(r);
	bool *all = xcalloc(p->tasks.n + 1, sizeof *all);
	bool *held = xcalloc(p->tasks.n + 1, sizeof *held);
	const struct node *node;

	vec_each(node, &p->model->nodes) {
		if (!run_unreachable(r, node))
			continue;
		held_mark(p, node, held);
		for (size_t i = 0; i < p->tasks.n; i++)
			all[i] |= held[i];
	}
	free(held);
	return all;
}

/* The port of a lab VM is open for as long as the VM has power. */
static bool
lab_vm_is_off(const struct run *r, const struct err *err)
{
	return run_world(r) == WORLD_LAB && err && err->code == -ECONNREFUSED;
}

static bool
lab_is_off(const struct run *r)
{
	struct run_stats st;
	const struct node *node;
	size_t off = 0;

	run_stats(r, &st);
	vec_each(node, &plan_of(r)->model->nodes)
		off += lab_vm_is_off(r, run_unreachable(r, node));
	return off && off == st.nodes;
}

static void
node_add(struct str *out, const struct node *node, size_t held, const char *why)
{
	why = err_unprefixed(why, node->name);
	str_addf(out, P_("%s is unreachable and blocks %zu task: ",
			 "%s is unreachable and blocks %zu tasks: ", held),
		 node->name, held);
	text_clean(out, why, strlen(why), false);
}

static void
hint_add(struct str *out, const struct run *r, const struct node *node)
{
	const struct err *err = run_unreachable(r, node);

	if (lab_is_off(r))
		str_add(out, _("The lab is off. Start it: bascule lab up"));
	else if (lab_vm_is_off(r, err))
		str_addf(out, _("Switch the lab VM on: bascule lab power %s on"), node->name);
	else
		text_clean(out, err->hint, strlen(err->hint), false);
}

static void
hint_print(const struct str *hint, int columns, void (*line)(void *ctx, const char *text),
	   void *ctx)
{
	CLEAN_STR text = STR_INIT(LINE_BYTES);

	str_addf(&text, "-> %s", str_text(hint));
	if (hint->len)
		text_wrap(str_text(&text), columns, line, ctx);
}

void
unreachable_lines(const struct run *r, int columns, void (*line)(void *ctx, const char *text),
		  void *ctx)
{
	const struct plan *p = plan_of(r);
	bool *held = xcalloc(p->tasks.n + 1, sizeof *held);
	CLEAN_STR pending = STR_INIT(LINE_BYTES); /* the hint of the machines listed last */
	const struct node *node;

	vec_each(node, &p->model->nodes) {
		const struct err *err = run_unreachable(r, node);
		CLEAN_STR text = STR_INIT(LINE_BYTES), hint = STR_INIT(LINE_BYTES);

		if (!err)
			continue;
		hint_add(&hint, r, node);
		if (strcmp(str_text(&hint), str_text(&pending)) != 0)
			hint_print(&pending, columns, line, ctx);
		str_clear(&pending);
		str_add(&pending, str_text(&hint));
		node_add(&text, node, held_mark(p, node, held), err->what);
		text_wrap(str_text(&text), columns, line, ctx);
	}
	hint_print(&pending, columns, line, ctx);
	free(held);
}
