/* How the run of a single step ends, in the simulated world. */
#include "tests/support/unit.h"

#include "engine/status/steprun.h"
#include "tests/support/simrun.h"

static struct workspace ws;

static void
step_ended(void *ret, int code)
{
	*(int *)ret = code;
	loop_stop(ws.loop);
}

static struct steprun *
step_start(const char *step, int *code)
{
	const struct steprun_spec spec = {
		.step = step, .mode = MODE_APPLY, .done = step_ended, .ctx = code,
	};

	return steprun_start(&(struct action_front){ .ws = &ws }, &spec);
}

static void
test_stop(void **state)
{
	int code;
	struct steprun *run = step_start("operate/poweroff", &code);

	(void)state;
	steprun_stop(run, STOP_FINISH);
	loop_run(ws.loop);
	assert_int_equal(code, EXIT_STOPPED);
	steprun_free(run);
}

static void
test_step_of_other_platform(void **state)
{
	int code;
	struct steprun *run = step_start("operate/evict", &code);

	(void)state;
	loop_run(ws.loop);
	assert_int_equal(code, EXIT_INPUT);
	assert_non_null(strstr(run->err.what, "nothing to run"));
	steprun_free(run);
}

static int
setup(void **state)
{
	CLEANUP(freep) char *path = simrun_example("tutorial.ini");

	(void)state;
	simrun_open(&ws, path);
	const struct world_setup world = { .world = WORLD_SIMULATED, .folder = ws.home.machines };

	return world_open(ws.loop, &ws.model, &world, &(struct err){ 0 });
}

static int
teardown(void **state)
{
	(void)state;
	world_close();
	simrun_close(&ws);
	return 0;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_stop),
		cmocka_unit_test(test_step_of_other_platform),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
