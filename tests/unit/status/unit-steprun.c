/* How the run of a single step ends, in the simulated world. */
#include "tests/support/unit.h"

#include "base/paths.h"
#include "engine/action/display.h"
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

static void
screen_ready(void *ret, const char *text, const struct err *err)
{
	(void)text;
	*(struct err *)ret = *err;
	loop_stop(ws.loop);
}

static void
test_screen_of_a_slow_node(void **state)
{
	CLEANUP(freep) char *faults = xasprintf("%s/faults", ws.home.folder);
	const char line[] = "silent hv-2\n";
	struct err err = { 0 };

	(void)state;
	world_close();
	assert_int_equal(file_write(faults, line, strlen(line), 0600, &err), 0);
	assert_int_equal(world_open(ws.loop, &ws.model, &(struct world_setup){
		.world = WORLD_SIMULATED, .folder = ws.home.machines, .faults = faults }, &err), 0);
	struct display *d = display_open(&(struct display_spec){
		.front.ws = &ws, .vm = ws.model.vms.at, .ready = screen_ready, .ctx = &err });

	loop_run(ws.loop);
	assert_non_null(strstr(err.what, "hv-2 does not answer"));
	display_free(d);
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
		cmocka_unit_test(test_screen_of_a_slow_node),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
