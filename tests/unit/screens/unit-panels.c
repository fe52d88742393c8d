/* The panels on machines that the wizard takes for real ones, or for the lab's. They are simulated
 * behind its back, so nothing is contacted. Also the wiping of the kept password. */
#include "tests/support/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "backends/file/inventory.h"
#include "backends/world.h"
#include "base/paths.h"
#include "base/scriptversion.h"
#include "base/proc.h"
#include "base/redact.h"
#include "engine/run/native.h"
#include "screens/screens.h"
#include "wizard/demo.h"
#include "wizard/examples.h"

static char home[] = "/tmp/bascule-panels.XXXXXX";

static void
clock_jumps(void *loop)
{
	loop_clock_virtual(loop, 0);
}

static int
open_simulated(struct loop *l, const struct model *m, const struct world_setup *setup,
	       struct err *err)
{
	struct world_setup simulated = *setup;

	simulated.world = WORLD_SIMULATED;
	simulated.folder = home;
	loop_defer(l, clock_jumps, l);
	return world_open(l, m, &simulated, err);
}

static struct transport *
connect_simulated(struct loop *l, const struct model *m, enum world w, const struct node *node,
		  const struct asker *asker, struct err *err)
{
	(void)w;
	return world_connect(l, m, WORLD_SIMULATED, node, asker, err);
}

static int
overlay_nothing(struct model *m, const char *path, struct err *err)
{
	(void)m;
	(void)path;
	(void)err;
	return 0;
}

static struct ping *
ping_simulated(struct loop *l, const struct ping_spec *spec, struct err *err)
{
	struct ping_spec simulated = *spec;

	simulated.world = WORLD_SIMULATED;
	/* cppcheck-suppress returnDanglingLifetime ; start() copies the settings */
	return world_ping.start(l, &simulated, err);
}

static struct ping *
ping_stop(struct ping *p)
{
	return world_ping.stop(p);
}

static const struct ping_ops pings = { ping_simulated, ping_stop };

static void
native_passes(void *ctx)
{
	const struct native_call *call = ctx;

	call->done(call->ctx, 0, NULL);
}

static void *
native_begin(const struct native_call *call)
{
	loop_defer(call->loop, native_passes, (void *)call);
	return (void *)call;
}

static void
native_cancel(void *call)
{
	loop_forget(((struct native_call *)call)->loop, call);
}

/* A whole build needs these steps, and the real ones would contact machines. */
static const struct native natives[] = {
	{ "target/probe", native_begin, native_cancel, false },
	{ "validation/failures", native_begin, native_cancel, false },
	{ "vm/demo", native_begin, native_cancel, false },
	{ NULL, NULL, NULL, false },
};
static const struct services services = {
	.inventory_read = inventory_read, .inventory_write = inventory_write,
	.inventory_overlay = overlay_nothing, .catalog_read = world_catalog,
	.world_open = open_simulated, .world_close = world_close, .connect = connect_simulated,
	.natives = natives, .ping = &pings,
};

static int
home_make(void **state)
{
	CLEANUP(freep) char *example = paths_data("etc/tutorial.ini");
	CLEAN_STR text = STR_INIT(1 << 16);

	(void)state;
	snprintf(home, sizeof home, "/tmp/bascule-panels.XXXXXX");
	if (!mkdtemp(home) || setenv("XDG_STATE_HOME", home, 1) ||
	    setenv("XDG_CACHE_HOME", home, 1) || file_read(example, &text, NULL))
		return -1;
	CLEANUP(freep) char *path = xasprintf("%s/mine.ini", home);

	return file_write(path, text.s, text.len, 0644, NULL);
}

static int
home_remove(void **state)
{
	const char *const argv[] = { "rm", "-rf", home, NULL };
	CLEAN_STR out = STR_INIT(1024);

	(void)state;
	proc_run(argv, NULL, &out, 10000, NULL);
	return 0;
}

/* Every `wait text` of the script is an assertion. */
static void
play(enum world world, const char *keys)
{
	CLEANUP(freep) char *file = xasprintf("%s/mine.ini", home);
	CLEANUP(freep) char *script = xasprintf("%s/keys", home);
	CLEANUP(freep) char *text = xasprintf("version %d\nwait idle\n%s", SCRIPT_VERSION, keys);
	struct sequel sequel = { 0 };
	const struct wizard_setup setup = {
		.sv = &services, .sequel = &sequel, .file = file, .world = world, .shot = script,
	};

	assert_int_equal(file_write(script, text, strlen(text), 0644, NULL), 0);
	assert_int_equal(wizard_main(&setup), 0);
}

static void
enter_alone_changes_nothing(enum world world)
{
	CLEAN_STR keys = STR_INIT(1 << 16);

	for (int chapter = 1; chapter < 11; chapter++)
		str_addf(&keys, "wait text chapter %d/\nkey Enter\nwait idle\n", chapter);
	for (int i = 0; i < 3; i++)
		str_add(&keys, "wait text [ Build > ]\nkey Enter\nwait text Planned changes: all\n"
			       "key Enter\nwait gone Planned changes\nwait idle\n");
	str_add(&keys, "key F5\nwait idle\nwait text -    1 Machines\n");
	play(world, str_text(&keys));
}

static void
enter_alone_changes_no_real_machine(void **state)
{
	(void)state;
	enter_alone_changes_nothing(WORLD_REAL);
}

static void
enter_alone_changes_no_lab_machine(void **state)
{
	(void)state;
	enter_alone_changes_nothing(WORLD_LAB);
}

static void
real_machines_are_built_after_one_preview(void **state)
{
	(void)state;
	/* Only in the simulated world do the machines notice that their LUNs were inspected. */
	play(WORLD_SIMULATED, "select target\nkey Enter Left Enter Enter\nwait asking\n"
			      "type Secret-42\nkey Enter\nwait idle\nwait text ok   4 iSCSI\n");
	play(WORLD_REAL, "wait text F12 Build the rest\nkey F12\nwait text Planned changes: all\n"
			 "key F12 Enter\nwait idle\nwait text ok   9 Cluster\n");
}

static void
the_middle_button_applies_up_to_its_chapter(void **state)
{
	(void)state;
	play(WORLD_REAL, "select hypervisors\nkey Enter\nwait text [ Apply ]\nkey Left Enter\n"
			 "wait text chapters 1 to 3\nkey F12 Enter\nwait asking\ntype Secret-42\n"
			 "key Enter\nwait idle\nwait text ok   3 Hypervisors\n"
			 "wait text -    5 Initiator\n");
}

static void
the_password_is_wiped_at_the_end(void **state)
{
	(void)state;
	play(WORLD_SIMULATED, "select domain\nkey Enter Enter\nwait asking\ntype Other-43\n"
			      "key Enter\nwait idle\nwait text ok   2 Domain\n");
	assert_false(redact_finds("Other-43", strlen("Other-43")));
}

static void
the_lab_has_a_copy_that_keeps_its_edits(void **state)
{
	struct err err = { 0 };
	CLEANUP(freep) char *path = demo_lab_file(&err);
	CLEAN_STR made = STR_INIT(1 << 16), kept = STR_INIT(1 << 16);

	(void)state;
	assert_non_null(path);
	assert_false(example_is_built_in(path, &err));
	assert_int_equal(file_read(path, &made, NULL), 0);
	assert_non_null(strstr(str_text(&made), "[node hv-1]"));
	assert_int_equal(file_write(path, "# mine\n", strlen("# mine\n"), 0644, NULL), 0);
	CLEANUP(freep) char *again = demo_lab_file(&err);

	assert_int_equal(file_read(again, &kept, NULL), 0);
	assert_string_equal(str_text(&kept), "# mine\n");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(enter_alone_changes_no_real_machine, home_make,
						home_remove),
		cmocka_unit_test_setup_teardown(enter_alone_changes_no_lab_machine, home_make,
						home_remove),
		cmocka_unit_test_setup_teardown(real_machines_are_built_after_one_preview,
						home_make, home_remove),
		cmocka_unit_test_setup_teardown(the_middle_button_applies_up_to_its_chapter,
						home_make, home_remove),
		cmocka_unit_test_setup_teardown(the_password_is_wiped_at_the_end, home_make,
						home_remove),
		cmocka_unit_test_setup_teardown(the_lab_has_a_copy_that_keeps_its_edits, home_make,
						home_remove),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
