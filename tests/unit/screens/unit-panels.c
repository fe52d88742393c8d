/* The panels on machines that the wizard takes for real ones, or for the lab's. They are simulated
 * behind its back, so nothing is contacted. Also the wiping of the kept password. */
#include "tests/support/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/paths.h"
#include "base/scriptversion.h"
#include "base/redact.h"
#include "screens/screens.h"
#include "tests/unit/screens/panel-bed.h"
#include "wizard/demo.h"
#include "wizard/examples.h"

static int
home_make(void **state)
{
	(void)state;
	return bed_make("tutorial");
}

/* Every `wait text` of the script is an assertion. */
static void
play(enum world world, const char *keys)
{
	CLEANUP(freep) char *file = xasprintf("%s/mine.ini", bed_home());
	CLEANUP(freep) char *script = xasprintf("%s/keys", bed_home());
	CLEANUP(freep) char *text = xasprintf("version %d\nwait idle\n%s", SCRIPT_VERSION, keys);
	struct sequel sequel = { 0 };
	const struct wizard_setup setup = {
		.sv = &panel_services, .sequel = &sequel, .file = file, .world = world,
		.shot = script,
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
						bed_remove),
		cmocka_unit_test_setup_teardown(enter_alone_changes_no_lab_machine, home_make,
						bed_remove),
		cmocka_unit_test_setup_teardown(real_machines_are_built_after_one_preview,
						home_make, bed_remove),
		cmocka_unit_test_setup_teardown(the_middle_button_applies_up_to_its_chapter,
						home_make, bed_remove),
		cmocka_unit_test_setup_teardown(the_password_is_wiped_at_the_end, home_make,
						bed_remove),
		cmocka_unit_test_setup_teardown(the_lab_has_a_copy_that_keeps_its_edits, home_make,
						bed_remove),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
