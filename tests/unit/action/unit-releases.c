/* Mixed releases, and updates that wait. */
#include "tests/support/statusrows.h"

#include "base/wall.h"
#include "engine/action/filechange.h"

#define MIXED THREE_NODES "* release 13 thirteen; hv-3 release 12 twelve;"
#define HV_3_NEW THREE_NODES "* node hv-3 offline; hv-3 drop cluster; hv-3 cluster down;"

static struct model model;
static struct operation *op;

static int
propose(const char *command, const char *rows)
{
	struct action_request r = { .type = &action_replace, .object = "hv-3" };

	assert_true(!command || request_parse(&r, command));
	operation_free(op);
	op = operation_new(&r);
	op->status = statusrows(&model, rows);
	return operation_propose(op);
}

static void
test_migration(void **state)
{
	(void)state;
	assert_int_equal(propose("drain hv-1", THREE_NODES), 0);
	assert_string_equal(op->effects.at[0].to, "hv-3");
	assert_int_equal(propose("drain hv-1", MIXED), 0);
	assert_string_equal(op->effects.at[0].to, "hv-2");
	assert_false(effect_needs_name(op->effects.at));
	assert_int_equal(propose("move seven hv-3", MIXED), 0);
	assert_true(effect_needs_name(op->effects.at));
	assert_int_equal(propose("move seven hv-3", THREE_NODES "* release 10 old 5 9;"
				 "hv-3 release 11 new 8 10; hv-1 version vm-seven 5"), E_STEP);
	assert_non_null(strstr(op->err.what, "lacks VM version 5"));
}

static void
test_changes(void **state)
{
	struct difference d = { .any = true };

	(void)state;
	assert_int_equal(propose("shutdown", MIXED "* level 13"), 0);
	assert_true(str_starts(op->status->headline, "hv-3 cannot rejoin"));
	assert_int_equal(filechange_releases_admit(op->status, &d, &op->err), E_STEP);
	d.nodes = true;
	assert_int_equal(filechange_releases_admit(op->status, &d, &op->err), 0);
	status_node(op->status, "hv-3")->joined = false;
	assert_int_equal(filechange_releases_admit(op->status, &d, &op->err), E_STEP);
	assert_int_equal(propose(NULL, HV_3_NEW "* level 10; hv-3 release 9 older"), E_STEP);
	assert_int_equal(propose(NULL, HV_3_NEW "* level 10; hv-3 release 12 far"), E_STEP);
	assert_int_equal(propose(NULL, HV_3_NEW "* level 10; hv-3 release 11 next"), 0);
}

static long long
days_ago(int days)
{
	return days ? wall_now() - days * 86400LL : 0;
}

static void
updates_give(int waiting, int reboot, int looked, enum status_verdict verdict, size_t notes)
{
	CLEANUP(freep) char *rows = xasprintf(THREE_NODES "hv-1 updates %d %lld %lld %lld",
					      waiting > 0, days_ago(waiting), days_ago(reboot),
					      days_ago(looked));

	assert_int_equal(propose("drain hv-1", rows), 0);
	assert_int_equal(op->status->verdict, verdict);
	/* The rows lack the example's third LUN. */
	assert_int_equal(op->status->notes.n, notes + 1);
	assert_non_null(strstr(op->status->notes.at[0].text, "is not applied"));
}

static void
test_updates(void **state)
{
	(void)state;
	updates_give(0, 0, 1, STATUS_OK, 0);
	updates_give(29, 29, 1, STATUS_OK, 2);
	updates_give(31, 0, 1, STATUS_WARNING, 0);
	updates_give(0, 31, 1, STATUS_WARNING, 0);
	updates_give(0, 0, 15, STATUS_OK, 1);
}

static int
setup(void **state)
{
	(void)state;
	statusrows_model(&model, "three-nodes.ini");
	return 0;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_migration),
		cmocka_unit_test(test_changes),
		cmocka_unit_test(test_updates),
	};

	return cmocka_run_group_tests(tests, setup, NULL);
}
