/* Each read-only step of both platforms fails in turn, on bare, half-built and built machines.
 * No change that depends on it may begin, also while a node is dead. Simulated, and in memory. */
#include "tests/support/unit.h"

#include "tests/support/simrun.h"
#include "tests/support/sitefile.h"

enum machines { BARE, HALF_BUILT, BUILT };

static struct workspace ws;

static bool
is_read_only(const struct task *t)
{
	return t->step->risk == RISK_READ_ONLY;
}

/* By task index: it needs `base`, however indirectly. The caller frees it. */
static bool *
users_find(const struct task *base)
{
	bool *uses = xcalloc(ws.plan->tasks.n, sizeof *uses);
	const size_t *i, *need;

	vec_each(i, &ws.plan->order)
		vec_each(need, &ws.plan->tasks.at[*i]->after)
			uses[*i] |= *need == base->index || uses[*need];
	return uses;
}

/* The built cluster lacks all that nothing else needs, so there are repairs far above a guard. */
static void
machines_open(enum machines machines, const char *faults)
{
	CLEANUP(freep) bool *needed = xcalloc(ws.plan->tasks.n, sizeof *needed);
	int luns = catalog_chapter(ws.catalog, "luns")->number;
	VEC(struct task *) done = { 0 };
	struct err err = { 0 };
	const size_t *need;
	struct task **t;

	vec_each(t, &ws.plan->tasks)
		vec_each(need, &(*t)->after)
			needed[*need] = true;
	vec_each(t, &ws.plan->tasks)
		if (machines != BARE && needed[(*t)->index] &&
		    (machines == BUILT || (*t)->step->chapter->number < luns))
			vec_push(&done, *t);
	const struct world_setup setup = { .world = WORLD_SIMULATED, .spoilt = faults,
					   .held = done.at, .nheld = done.n };

	assert_int_equal(world_open(ws.loop, &ws.model, &setup, &err), 0);
	vec_free(&done);
}

static void
change_note(void *began, const struct event *e)
{
	if (e->type == EV_TASK && e->task->state == TASK_APPLYING && !is_read_only(e->task))
		((bool *)began)[e->task->index] = true;
}

/* By task index: its change has begun. The caller frees it. */
static bool *
apply(enum machines machines, const char *faults)
{
	bool *began = xcalloc(ws.plan->tasks.n, sizeof *began);
	const struct run_opts opts = { .mode = MODE_APPLY, .world = WORLD_SIMULATED };
	const struct asker asker = { .fn = simrun_yes };
	const struct sink sink = { change_note, began };
	struct task **t;

	machines_open(machines, faults);
	vec_each(t, &ws.plan->tasks) {
		(*t)->state = TASK_PENDING;
		(*t)->err = (struct err){ 0 };
		(*t)->placed = false;
	}
	struct run *r = run_new(ws.loop, ws.plan, ws.sv, &asker, &opts, &sink, 1);

	run_start(r, simrun_done, ws.loop);
	loop_run(ws.loop);
	if ((run_code(r) == EXIT_DONE) != !faults)
		fail_msg("%s: exit code %d", faults ? faults : "no fault", run_code(r));
	run_free(r);
	world_close();
	return began;
}

/* Returns how many of the changes in `due` had to be held back. */
static size_t
guard_fail(enum machines machines, const struct task *guard, const char *how, const bool *due)
{
	CLEANUP(freep) char *fault = xasprintf("%s %s check", how, guard->key);
	CLEANUP(freep) bool *began = apply(machines, fault), *uses = users_find(guard);
	bool validates = machines != BUILT && guard->step->kind == KIND_STATE &&
			 !strcmp(guard->step->chapter->id, "validation");
	size_t held = 0;

	for (size_t i = 0; i < ws.plan->tasks.n; i++) {
		const struct task *t = ws.plan->tasks.at[i];
		bool founds = task_gives(t, "lun.formatted") || task_gives(t, "cluster.member");
		bool depends = uses[i] || (validates && founds);

		if (depends && began[i])
			fail_msg("%s, machines %d: %s has begun", fault, machines, t->key);
		if (!depends && machines == BUILT && due[i] && !began[i])
			fail_msg("%s: %s is not repaired", fault, t->key);
		held += depends && due[i];
	}
	return held;
}

/* Each step is both unknown and failed, on different machines. */
static void
test_each_guard(void **example)
{
	CLEANUP(freep) char *path = simrun_example(*example);
	struct task **t;

	simrun_open(&ws, path);
	*ws.catalog->lib = '\0'; /* no script runs here, and this halves the time */
	for (enum machines machines = BARE; machines <= BUILT; machines++) {
		CLEANUP(freep) bool *due = apply(machines, NULL);
		size_t held = 0, turn = machines;

		vec_each(t, &ws.plan->tasks) {
			bool last = (*t)->index + 1 == ws.plan->tasks.n || t[1]->step != (*t)->step;

			if (last && is_read_only(*t))
				held += guard_fail(machines, *t, turn++ % 2 ? "unknown" : "unready",
						   due);
		}
		assert_true(held > 0);
	}
	simrun_close(&ws);
}

/* ---- with a dead node ---- */

static void
plan_for(const struct selection *sel)
{
	assert_int_equal(workspace_plan(&ws, sel, simrun_note, NULL), 0);
}

/* The cluster is built, and no VM is. Returns by task index which changes have begun. */
static bool *
apply_new_vms(const struct plan *whole, const char *faults)
{
	bool *began = xcalloc(ws.plan->tasks.n, sizeof *began);
	const struct run_opts opts = { .mode = MODE_APPLY, .world = WORLD_SIMULATED };
	const struct asker asker = { .fn = simrun_yes };
	const struct sink sink = { change_note, began };
	VEC(struct task *) done = { 0 };
	struct err err = { 0 };
	struct task **t;

	vec_each(t, &whole->tasks)
		if (!(*t)->vm)
			vec_push(&done, *t);
	const struct world_setup setup = { .world = WORLD_SIMULATED, .spoilt = faults,
					   .held = done.at, .nheld = done.n };

	assert_int_equal(world_open(ws.loop, &ws.model, &setup, &err), 0);
	vec_each(t, &ws.plan->tasks) {
		(*t)->state = TASK_PENDING;
		(*t)->err = (struct err){ 0 };
		(*t)->placed = false;
	}
	struct run *r = run_new(ws.loop, ws.plan, ws.sv, &asker, &opts, &sink, 1);

	run_start(r, simrun_done, ws.loop);
	loop_run(ws.loop);
	run_free(r);
	world_close();
	vec_free(&done);
	return began;
}

/* The dependencies are those of the plan with all nodes. Returns how many changes were held. */
static size_t
guard_fail_beside(const char *dead, struct plan *whole, const struct task *guard, const char *how,
		  const bool *due)
{
	CLEANUP(freep) char *faults = xasprintf("refuse %s\n%s %s check", dead, how, guard->key);
	CLEANUP(freep) bool *began = apply_new_vms(whole, faults);
	struct plan *partial = ws.plan;
	size_t held = 0;
	struct task **t;

	ws.plan = whole;
	CLEANUP(freep) bool *uses = users_find(guard);

	ws.plan = partial;
	vec_each(t, &partial->tasks) {
		if (!uses[plan_task(whole, (*t)->key)->index])
			continue;
		if (began[(*t)->index])
			fail_msg("%s: %s has begun", faults, (*t)->key);
		held += due[(*t)->index];
	}
	return held;
}

/* Each node is dead in turn, and each guard that can run without it fails in turn. */
static void
test_dead_node(void **platform)
{
	CLEANUP(freep) char *path = sitefile_write(*platform, SITE_ATTACHED, NULL, NULL);
	const struct node *n;
	struct task **t;

	simrun_open(&ws, path);
	*ws.catalog->lib = '\0';
	const struct selection all = { .simulated = true };
	struct plan *whole = plan_build(&ws.model, ws.catalog, &all, simrun_note, NULL);

	vec_each(n, &ws.model.nodes) {
		CLEANUP(freep) char *dead = xasprintf("refuse %s", n->name);
		struct selection sel = { 0 };
		size_t turn = 0;

		snprintf(sel.absence.gone, sizeof sel.absence.gone, "%s ", n->name);
		plan_for(&sel);
		CLEANUP(freep) bool *due = apply_new_vms(whole, dead);

		assert_true(due[plan_task(ws.plan, "vm/disk(web)")->index]);
		vec_each(t, &whole->tasks) {
			if (!is_read_only(*t) || !(*t)->step->away || (*t)->node == n ||
			    (*t)->step->run == RUN_MANUAL)
				continue;
			size_t held = guard_fail_beside(n->name, whole, *t,
							turn++ % 2 ? "unknown" : "unready", due);

			if (task_gives(*t, "lun.identified") && (*t)->lun->use != LUN_QUORUM)
				assert_true(held > 0);
		}
	}
	plan_free(whole);
	simrun_close(&ws);
	unlink(path);
}

int
main(void)
{
	static char on_linux[] = "tutorial.ini", on_hyperv[] = "hyperv.ini";
	static char linux_site[] = "linux", hyperv_site[] = "hyperv";
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_prestate(test_each_guard, on_linux),
		cmocka_unit_test_prestate(test_each_guard, on_hyperv),
		cmocka_unit_test_prestate(test_dead_node, linux_site),
		cmocka_unit_test_prestate(test_dead_node, hyperv_site),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
