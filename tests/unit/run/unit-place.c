/* Runs of tasks whose node is found at run time: any quorate member, the owner of a virtual machine. */
#include "tests/support/unit.h"

#include "tests/support/tinyrun.h"

/* ---- any quorate member ---- */

static void
any_step(const char *more)
{
	CLEAN_STR ini = STR_INIT(4096);

	tiny_step("10-a/10-join", "[step]\ntitle = Join\non = hypervisor\ngives = joined(node)\n",
		  "check apply");
	str_addf(&ini, "[step]\ntitle = Any\non = any\nneeds = joined(*) joined(node)\ngives = set\n%s\n"
		 "[sim]\nvalue.node.seen = {node}\n", more);
	tiny_step("10-a/20-any", str_text(&ini), "check apply undo");
	make_plan();
}

static void
test_any_is_applied_on_a_member(void **state)
{
	(void)state;
	any_step("");
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("place a/any n1\n");
	says("intent a/any n1\n");
	says("value node.seen(n1) n1\n");
	says_not("value node.seen(n2)");
	assert_int_equal(task("a/any")->state, TASK_CHANGED);
	assert_true(task("a/any")->placed);
}

/* What is given up then is given up while all machines can still be told of. */
static void
test_left_while_many_are_asked(void **state)
{
	(void)state;
	any_step("");
	quit_at = "a/any";
	assert_int_equal(go(MODE_CHECK, ""), -1);
	quit_at = NULL;
	says("asked a/any\n");
	make_plan();
	assert_int_equal(go(MODE_CHECK, ""), 7);
}

static void
test_any_before_there_is_a_cluster(void **state)
{
	(void)state;
	any_step("");
	assert_int_equal(go(MODE_CHECK, ""), 7);
	assert_int_equal(task("a/any")->state, TASK_TODO);
	says_not("place");
}

static void
test_any_check_asks_the_last_candidate(void **state)
{
	(void)state;
	any_step("");
	assert_int_equal(go(MODE_APPLY, ""), 0);
	any_step("");
	go(MODE_CHECK, "refuse n1");
	says("place a/any n3\n");
	assert_int_equal(task("a/any")->state, TASK_OK);
	any_step("");
	go(MODE_CHECK, "refuse n3");
	assert_int_equal(task("a/any")->state, TASK_OK);
	assert_string_equal(task("a/any")->node->name, "n1");
}

/* Its first check leaves with the others, and so without their values. */
static void
test_any_is_asked_again_with_its_values(void **state)
{
	static const struct {
		enum run_mode mode;
		const char *faults;
	} runs[] = {
		{ MODE_APPLY, "" }, { MODE_CHECK, "" }, { MODE_CHECK, "unready a/any check 1" },
	};

	(void)state;
	tiny_step("10-a/15-test", "[step]\ntitle = Test\non = hypervisor\ngives = tested(node)\n"
		  "[sim]\nvalue.node.word = x\n", "check apply");
	tiny_step("10-a/20-any", "[step]\ntitle = Any\non = any\nneeds = tested(*)\n"
		  "uses = node.word@all?\nfollows = yes\n", "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	for (size_t i = 0; i < sizeof runs / sizeof *runs; i++) {
		make_plan();
		assert_int_equal(go(runs[i].mode, runs[i].faults), 0);
		says("value node.word(n3) x\n");
		assert_non_null(strstr(strstr(heard, "value node.word(n3) x\n"), "asked a/any\n"));
	}
}

/* One's refusal queues the check for the others, which are given up before it is sent. */
static void
test_any_all_refuse(void **state)
{
	(void)state;
	for (int proof = 0; proof < 2; proof++) {
		any_step(proof ? "kind = proof" : "");
		go(MODE_CHECK, "refuse n1\nrefuse n2\nrefuse n3");
		assert_int_equal(task("a/any")->state, TASK_UNKNOWN);
	}
}

static void
test_any_no_member_that_is_not_quorate(void **state)
{
	(void)state;
	any_step("");
	assert_int_equal(go(MODE_APPLY, "apart n1"), 0);
	says("intent a/any n2\n");
	says_not("place a/any n1");
}

static void
test_any_no_quorum(void **state)
{
	(void)state;
	any_step("");
	assert_int_equal(go(MODE_APPLY, ""), 0);
	any_step("");
	go(MODE_CHECK, "refuse n2\nsilent n3");
	assert_int_equal(task("a/any")->state, TASK_UNKNOWN);
	assert_non_null(strstr(task("a/any")->err.what, "n1 is not a cluster member with quorum"));
	assert_non_null(strstr(task("a/any")->err.what, "n3 did not respond"));
	says_not("intent");
}

/* Asked first, it is a member; asked again right before the apply, it is not any more. */
static void
test_any_member_lost_before_apply(void **state)
{
	(void)state;
	any_step("");
	/* n1's checks: with its own join, after it, before the apply, and when all are asked again */
	assert_int_equal(go(MODE_APPLY, "apart n1 check 8\napart n1 check 9"), 0);
	says("place a/any n1\n");
	says("place a/any n2\n");
	says("intent a/any n2\n");
	says_not("intent a/any n1\n");
}

static void
test_any_link_lost_before_apply(void **state)
{
	(void)state;
	any_step("");
	assert_int_equal(go(MODE_APPLY, "refuse n1 check 7"), 0);
	says("place a/any n1\n");
	says("intent a/any n2\n");
	says_not("intent a/any n1\n");
}

/* Whichever node it was begun on: it is found and followed there, not begun again. */
static void
test_any_left_job_is_found(void **state)
{
	(void)state;
	any_step("");
	leave_at = "a/any";
	assert_int_equal(go(MODE_APPLY, "apart n1"), 3);
	leave_at = NULL;
	says("intent a/any n2\n");
	any_step("");
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("place a/any n2\n");
	says_not("intent a/any");
	assert_int_equal(task("a/any")->state, TASK_OK);
}

static void
test_guard_that_floats(void **state)
{
	(void)state;
	any_step("risk = read-only");
	tiny_step("10-a/30-do", "[step]\ntitle = Do\non = first\nneeds = set\nguard = set\n",
		  "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, "apart n1"), 0);
	says("intent a/do n1\n");
}

/* ---- the owner ---- */

static void
owner_step(const char *more)
{
	CLEAN_STR ini = STR_INIT(4096);

	str_addf(&ini, "[step]\ntitle = Own\non = owner\nfor = vm\ngives = own(vm)\npins = vm.id\n%s\n"
		 "[sim]\nvalue.vm.id = {hash}\nbefore.vm.id = {hash}\nvalue.vm.at = {node}\n", more);
	tiny_step("10-a/20-own", str_text(&ini), "check apply undo");
	make_plan();
}

static void
test_owner_is_asked(void **state)
{
	(void)state;
	owner_step("");
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("intent a/own(seven) n1\n");
	says("value vm.at(seven) n1\n");
	says_not("value vm.at(seven) n2");
}

/* The machine moves away between the check and the apply. */
static void
test_owner_changes_before_apply(void **state)
{
	(void)state;
	owner_step("");
	/* asked on three nodes first: the fourth is the one before the apply */
	assert_int_equal(go(MODE_APPLY, "move a/own(seven) check 4"), 0);
	says("place a/own(seven) n1\n");
	says("place a/own(seven) n2\n");
	says("intent a/own(seven) n2\n");
	says_not("intent a/own(seven) n1\n");
}

/* It moves by its own apply: the check after it is asked where it is now. */
static void
test_owner_changes_by_apply(void **state)
{
	(void)state;
	owner_step("");
	assert_int_equal(go(MODE_APPLY, "move a/own(seven) check 5"), 0);
	says("intent a/own(seven) n1\n");
	assert_string_equal(task("a/own(seven)")->node->name, "n2");
	assert_int_equal(task("a/own(seven)")->state, TASK_CHANGED);
}

static void
test_owner_lost(void **state)
{
	(void)state;
	owner_step("");
	assert_int_equal(go(MODE_APPLY, ""), 0);
	owner_step("");
	go(MODE_CHECK, "silent n1");
	says("place a/own(seven) n2\n");
	assert_int_equal(task("a/own(seven)")->state, TASK_OK);
}

static void
test_two_owners(void **state)
{
	(void)state;
	owner_step("");
	assert_int_equal(go(MODE_APPLY, "twice a/own(seven) check 3"), 4);
	assert_int_equal(task("a/own(seven)")->state, TASK_UNKNOWN);
	assert_non_null(strstr(task("a/own(seven)")->err.what, "n1 and n3 both"));
	says_not("intent");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TINY_RUN_TEST(test_any_is_applied_on_a_member),
		TINY_RUN_TEST(test_left_while_many_are_asked),
		TINY_RUN_TEST(test_any_before_there_is_a_cluster),
		TINY_RUN_TEST(test_any_check_asks_the_last_candidate),
		TINY_RUN_TEST(test_any_is_asked_again_with_its_values),
		TINY_RUN_TEST(test_any_all_refuse),
		TINY_RUN_TEST(test_any_no_member_that_is_not_quorate),
		TINY_RUN_TEST(test_any_no_quorum),
		TINY_RUN_TEST(test_any_member_lost_before_apply),
		TINY_RUN_TEST(test_any_link_lost_before_apply),
		TINY_RUN_TEST(test_any_left_job_is_found),
		TINY_RUN_TEST(test_guard_that_floats),
		TINY_RUN_TEST(test_owner_is_asked),
		TINY_RUN_TEST(test_owner_changes_before_apply),
		TINY_RUN_TEST(test_owner_changes_by_apply),
		TINY_RUN_TEST(test_owner_lost),
		TINY_RUN_TEST(test_two_owners),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
