/* Runs of small plans in the simulated world, with what goes wrong on the way: restarts, guards,
 * changes that must be confirmed, steps that others stand on, secrets in what programs print. */
#include "tests/support/unit.h"

#include "base/redact.h"
#include "engine/run/native.h"
#include "tests/support/tinyrun.h"

/* A machine that has answered after its restart may be lost again, more than once, before it hears the check. */
static void
test_restarted_and_lost_again(void **state)
{
	(void)state;
	tiny_step("10-a/10-anew",
		  "[step]\ntitle = Anew\non = hypervisor\ngives = anew(node)\nreboots = yes\n", "check apply");
	make_plan();
	/* one that strikes is not counted by those below it: three in a row */
	assert_int_equal(go(MODE_APPLY, "refuse n1 check 2\nrefuse n1 check 2\nrefuse n1 check 2"), 0);
	assert_int_equal(task("a/anew(n1)")->state, TASK_CHANGED);
}

/* Who looks at other machines while one of them restarts is asked again when that is over. */
static void
test_look_during_a_restart(void **state)
{
	(void)state;
	tiny_step("10-a/10-anew", "[step]\ntitle = Anew\non = first\nreboots = yes\n", "check apply");
	tiny_step("10-a/20-one", "[step]\ntitle = One\non = hypervisor\ngives = one(node)\n[sim]\ntakes = 3\n",
		  "check apply");
	tiny_step("10-a/30-look", "[step]\ntitle = Look\non = hypervisor\nneeds = one(node)\nrisk = read-only\n",
		  "check");
	make_plan();
	assert_int_equal(go(MODE_APPLY, "unready a/look(n2) check 1\nunready a/look(n2) check 1"), 0);
	assert_int_equal(task("a/look(n2)")->state, TASK_OK);
	/* not what does not hold with all of them there */
	make_plan();
	assert_int_equal(go(MODE_APPLY, "unready a/look(n2)"), 1);
}

/* ---- values that may be missing ---- */

/* In a check all are asked at once; who answered without what another was just saying is asked again. */
static void
test_check_without_a_value(void **state)
{
	(void)state;
	tiny_step("10-a/10-one", "[step]\ntitle = One\non = first\ngives = one\n[sim]\nvalue.one.word = x\n",
		  "check apply");
	tiny_step("10-a/20-two", "[step]\ntitle = Two\non = hypervisor\nneeds = one\nuses = one.word?\n",
		  "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	make_plan();
	assert_int_equal(go(MODE_CHECK, "unready a/two(n2) check 1"), 0);
	make_plan();
	assert_int_equal(go(MODE_CHECK, "unready a/two(n2)"), 7);
	assert_int_equal(task("a/two(n2)")->state, TASK_TODO);
	make_plan();
	assert_int_equal(go(MODE_CHECK, "unready a/one\nunready a/two(n2)"), 7);
	assert_int_equal(task("a/two(n2)")->state, TASK_TODO);
}

/* ---- guards ---- */

static void
test_guards_travel_together(void **state)
{
	(void)state;
	tiny_step("10-a/10-idle", "[step]\ntitle = Idle\non = hypervisor\nrisk = read-only\n"
		  "gives = idle(node)\n", "check");
	tiny_step("10-a/20-do", "[step]\ntitle = Do\non = hypervisor\nneeds = idle(*)\n"
		  "guard = idle(*)\n[sim]\ntakes = 0\n", "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	/* one script of checks, one of guards, one job on each node */
	assert_int_equal(stats.round_trips, 9);
}

/* What needs a value and is guarded is asked once when the value is there: its check travels with its guards. */
static void
test_guarded_is_asked_once(void **state)
{
	(void)state;
	tiny_step("10-a/10-one", "[step]\ntitle = One\non = first\ngives = one\n[sim]\nvalue.one.word = x\n",
		  "check apply");
	tiny_step("10-a/20-two", "[step]\ntitle = Two\non = first\nneeds = one\ngives = two\n[sim]\ntakes = 3\n",
		  "check apply");
	tiny_step("10-a/30-do", "[step]\ntitle = Do\non = first\nneeds = two\nguard = two\nuses = one.word\n",
		  "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("asked a/one\nasked a/two\nintent a/one n1\n");
	says("intent a/two n1\nasked a/do\nintent a/do n1\n");
	assert_int_equal(stats.round_trips, 5);
}

/* What one sees of the cluster while another changes it says nothing: nobody asks before it has the lock. */
static void
test_guarded_is_asked_under_its_lock(void **state)
{
	(void)state;
	tiny_step("10-a/10-one", "[step]\ntitle = One\non = first\ngives = one\n", "check apply");
	tiny_step("10-a/20-do", "[step]\ntitle = Do\non = hypervisor\nneeds = one\nguard = one\nlock = cluster\n",
		  "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("asked a/do(n2)\nintent a/do(n2) n2\nasked a/do(n3)\nintent a/do(n3) n3\n");
}

/* A fencing test resets its own node. Its check then waits until the node is back. */
static void
test_lock_outlasts_a_job_that_is_gone(void **state)
{
	(void)state;
	tiny_step("10-a/10-do", "[step]\ntitle = Do\non = hypervisor\nlock = cluster\n",
		  "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, "gone a/do(n1) apply 1"), 0);
	says("intent a/do(n1) n1\nasked a/do(n1)\nintent a/do(n1) n1\n");
}

static void
test_guard_silent_refuses(void **state)
{
	(void)state;
	tiny_step("10-a/10-idle", "[step]\ntitle = Idle\non = hypervisor\nrisk = read-only\n"
		  "gives = idle(node)\n", "check");
	tiny_step("10-a/20-do", "[step]\ntitle = Do\non = first\nneeds = idle(*)\n"
		  "guard = idle(*)\n", "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, "unknown a/idle(n3) check 2"), 1);
	assert_int_equal(task("a/do")->state, TASK_FAILED);
	assert_non_null(strstr(task("a/do")->err.what, "safety check failed"));
	says_not("intent");
}

static void
test_guard_skips_an_optional_task(void **state)
{
	(void)state;
	tiny_step("10-a/10-idle", "[step]\ntitle = Idle\non = hypervisor\nrisk = read-only\n"
		  "gives = idle(node)\n", "check");
	tiny_step("10-a/20-do", "[step]\ntitle = Do\non = first\nneeds = idle(*)\n"
		  "guard = idle(*)\noptional = yes\n", "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, "unknown a/idle(n3) check 2"), 0);
	assert_int_equal(task("a/do")->state, TASK_SKIPPED);
	assert_non_null(strstr(task("a/do")->err.hint, "continues without it"));
	says_not("intent");
}

/* The checks before it take longer than the change that it needs. */
static void
test_check_overtaken_by_its_need_is_repeated(void **state)
{
	char folder[32];

	(void)state;
	tiny_step("10-a/10-one", "[step]\ntitle = One\non = storage\ngives = one\n"
		  "[sim]\ntakes = 0\n", "check apply");
	for (int i = 0; i < 200; i++) {
		snprintf(folder, sizeof folder, "10-a/50-wait%d", i);
		tiny_step(folder, "[step]\ntitle = Wait\non = first\nrisk = read-only\n", "check");
	}
	tiny_step("10-a/90-two", "[step]\ntitle = Two\non = first\nrisk = read-only\n"
		  "needs = one\n", "check");
	make_plan();
	assert_int_equal(go(MODE_APPLY, "unknown a/two check 1"), 0);
	assert_int_equal(task("a/two")->state, TASK_OK);
}

/* ---- a change that must be confirmed ---- */

/* How often n1 was connected to, and over which of these its confirm went. */
static int connections;

static struct exec *
counted_exec(struct transport *t, const struct exec_req *req)
{
	if (req->verb == VERB_CONFIRM)
		hear("confirm over connection %d\n", connections);
	return real_exec(t, req);
}

static struct transport *
counted_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
		const struct asker *asker, struct err *err)
{
	connections += node && !strcmp(node->name, "n1");
	return with_exec(world_connect(l, m, w, node, asker, err), counted_exec);
}

static void
confirm_step(void)
{
	tiny_step("10-a/10-net", "[step]\ntitle = Net\non = first\ngives = net\n",
		  "check apply confirm");
	make_plan();
	services.connect = counted_connect;
	connections = 0;
}

static void
test_confirm_comes_over_a_new_connection(void **state)
{
	(void)state;
	confirm_step();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	assert_int_equal(task("a/net")->state, TASK_CHANGED);
	says("confirm over connection 2\n");
}

static void
test_confirm_when_the_link_breaks(void **state)
{
	(void)state;
	confirm_step();
	assert_int_equal(go(MODE_APPLY, "lost a/net apply"), 0);
	assert_int_equal(task("a/net")->state, TASK_CHANGED);
}

static void
test_confirm_reached_at_the_second_try(void **state)
{
	(void)state;
	confirm_step();
	assert_int_equal(go(MODE_APPLY, "refuse n1 confirm 1"), 0);
	assert_non_null(strstr(strstr(heard, "confirm over") + 1, "confirm over"));
	assert_int_equal(task("a/net")->state, TASK_CHANGED);
}

static void
test_confirm_too_late(void **state)
{
	(void)state;
	CLEAN_STR faults = STR_INIT(4096);

	/* tried again every two seconds: not reached for longer than the node waits */
	for (int i = 1; i <= 20; i++)
		str_add(&faults, "refuse n1 confirm 1\n");
	confirm_step();
	assert_int_equal(go(MODE_APPLY, str_text(&faults)), 1);
	assert_int_equal(task("a/net")->state, TASK_FAILED);
	assert_non_null(strstr(task("a/net")->err.what, "rolled back automatically"));
	confirm_step();
	assert_int_equal(go(MODE_CHECK, ""), 7);
}

static void
test_confirm_after_a_restart(void **state)
{
	(void)state;
	tiny_step("10-a/10-net", "[step]\ntitle = Net\non = first\nreboots = yes\n",
		  "check apply confirm");
	make_plan();
	services.connect = counted_connect;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("intent a/net n1\nintent a/net n1\nconfirm over");
}

static void
test_lockout_spares_the_other_nodes(void **state)
{
	(void)state;
	tiny_step("10-a/10-net", "[step]\ntitle = Net\non = hypervisor\nlock = address\n",
		  "check apply confirm");
	make_plan();
	assert_int_not_equal(go(MODE_APPLY, "refuse n1 confirm"), 0);
	assert_int_equal(task("a/net(n1)")->state, TASK_UNKNOWN);
	assert_int_equal(task("a/net(n2)")->state, TASK_BLOCKED);
	assert_non_null(strstr(task("a/net(n1)")->err.hint, "takes this change back"));
}

/* The change itself breaks the connection, and the job cannot be followed to its end. */
static void
test_lockout_during_the_job(void **state)
{
	CLEAN_STR faults = STR_INIT(8192);

	(void)state;
	tiny_step("10-a/10-net", "[step]\ntitle = Net\non = hypervisor\nlock = address\n",
		  "check apply confirm");
	make_plan();
	str_add(&faults, "lost a/net(n1) apply\n");
	for (int i = 0; i < 200; i++)
		str_add(&faults, "refuse n1 apply 2\n");
	assert_int_not_equal(go(MODE_APPLY, str_text(&faults)), 0);
	assert_int_equal(task("a/net(n1)")->state, TASK_FAILED);
	assert_non_null(strstr(task("a/net(n1)")->err.hint, "takes this change back"));
	assert_int_equal(task("a/net(n2)")->state, TASK_BLOCKED);
}

/* ---- questions that are taken back ---- */

static void
answer_by_stopping(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	(void)front;
	(void)question;
	run_stop(running);
	answer(ctx, NULL);
}

static void
answer_no(void *front, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	(void)front;
	(void)question;
	answer(ctx, NULL);
}

/* Who stops a run at a question has not said no: nothing has failed, and the code is that of a stop. */
static void
test_stopped_at_a_question(void **state)
{
	static const char *const wants[] = { "secrets = domain.admin", "risk = disruptive" };

	(void)state;
	for (size_t i = 0; i < sizeof wants / sizeof *wants; i++) {
		CLEAN_STR ini = STR_INIT(256);

		str_addf(&ini, "[step]\ntitle = One\non = first\n%s\n", wants[i]);
		tiny_step("10-a/10-one", str_text(&ini), "check apply");
		make_plan();
		person.fn = answer_by_stopping;
		assert_int_equal(go(MODE_APPLY, ""), 3);
		assert_int_equal(task("a/one")->state, TASK_STOPPED);
		make_plan();
		person.fn = answer_no;
		assert_int_equal(go(MODE_APPLY, ""), i ? 1 : 2);
		assert_int_equal(task("a/one")->state, i ? TASK_DECLINED : TASK_STOPPED);
	}
}

/* All that are missing are told at once, before the first change; what holds already needs none. */
static void
test_secrets_before_changes(void **state)
{
	(void)state;
	tiny_step("10-a/10-plain", "[step]\ntitle = Plain\non = hypervisor\ngives = plain(node)\n", "check apply");
	tiny_step("10-a/20-join",
		  "[step]\ntitle = Join\non = hypervisor\nneeds = plain(node)\nsecrets = domain.admin\n",
		  "check apply");
	tiny_step("20-b/10-other", "[step]\ntitle = Other\non = first\nsecrets = other.one other.two\n",
		  "check apply");
	make_plan();
	person.fn = answer_no;
	assert_int_equal(go(MODE_APPLY, ""), 2);
	says("domain.admin, other.one, other.two (");
	says("domain.admin = …; other.one = …");
	says_not("intent");
	make_plan();
	person.fn = answer_yes;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("intent b/other");
	make_plan();
	person.fn = answer_no;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says_not("error");
}

/* The console itself looks at a disk, for which it needs a password. */
static void
disk_seen(void *ctx)
{
	const struct native_call *call = ctx;

	call->tell(call->ctx, "value", (const char *[]){ "lun.wwid", "600140512345" }, 2);
	call->done(call->ctx, 0, NULL);
}

static void *
disk_look(const struct native_call *call)
{
	loop_defer(call->loop, disk_seen, (void *)(uintptr_t)call);
	return (void *)(uintptr_t)call;
}

static void
disk_look_end(void *work)
{
	loop_forget(loop, work);
}

/* Whose identity is known from earlier need not be looked at for that alone: nobody is asked. */
static void
test_no_secret_for_a_known_disk(void **state)
{
	static const struct native natives[] = { { "a/look", disk_look, disk_look_end, true }, { 0 } };
	CLEANUP(freep) char *pins = xasprintf("%s/pins", tiny_dir);

	(void)state;
	services.natives = natives;
	tiny_file("10-a/10-look/step.ini",
		  "[step]\ntitle = Look\non = console\nfor = lun\nrun = native\nrisk = read-only\n"
		  "secrets = disk.{lun}\npins = lun.wwid\n");
	make_plan();
	person.fn = answer_no;
	assert_int_equal(go(MODE_APPLY, ""), 2);
	says("disk.v");
	pins_path = pins;
	make_plan();
	person.fn = answer_yes;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	assert_int_equal(task("a/look(v)")->state, TASK_OK);
	make_plan();
	person.fn = answer_no;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	assert_int_equal(task("a/look(v)")->state, TASK_SKIPPED);
	make_plan();
	assert_int_equal(go(MODE_CHECK, ""), 0);
	pins_path = NULL;
}

/* ---- a part is taken back ---- */

static void
three_steps(const char *const *only)
{
	tiny_step("10-a/10-one", "[step]\ntitle = One\non = first\ngives = one\n", "check apply undo");
	tiny_step("10-a/20-two", "[step]\ntitle = Two\non = any\nneeds = one\ngives = two\n",
		  "check apply undo");
	tiny_step("10-a/30-three", "[step]\ntitle = Three\non = hypervisor\nneeds = two\n",
		  "check apply undo");
	selection = (struct selection){ .only = only, .undo = only != NULL };
	make_plan();
	selection = (struct selection){ 0 };
}

static void
test_undo_of_what_others_stand_on(void **state)
{
	static const char *const one[] = { "a/one", NULL };

	(void)state;
	three_steps(NULL);
	assert_int_equal(go(MODE_APPLY, ""), 0);
	three_steps(one);
	assert_int_equal(go(MODE_UNDO, ""), 2);
	says("because others depend on them: a/two,a/three (");
	says("--only=a)");
	says_not("intent");
	three_steps(NULL);
	assert_int_equal(go(MODE_CHECK, ""), 0);
}

static void
test_undo_of_what_nothing_stands_on(void **state)
{
	static const char *const later[] = { "a/two", "a/three", NULL };
	static const char *const one[] = { "a/one", NULL };

	(void)state;
	three_steps(NULL);
	assert_int_equal(go(MODE_APPLY, ""), 0);
	three_steps(later);
	assert_int_equal(go(MODE_UNDO, ""), 0);
	three_steps(one);
	assert_int_equal(go(MODE_UNDO, ""), 0);
	assert_int_equal(task("a/one")->state, TASK_UNDONE);
	says_not("intent a/two");
}

/* Whether something stands on it cannot be told: then it stays. */
static void
test_undo_unless_it_is_known(void **state)
{
	static const char *const later[] = { "a/two", "a/three", NULL };
	static const char *const one[] = { "a/one", NULL };

	(void)state;
	three_steps(NULL);
	assert_int_equal(go(MODE_APPLY, ""), 0);
	three_steps(later);
	assert_int_equal(go(MODE_UNDO, ""), 0);
	three_steps(one);
	assert_int_equal(go(MODE_UNDO, "unknown a/two"), 4);
	says_not("intent");
	assert_int_equal(task("a/one")->state, TASK_BLOCKED);
}

/* What lies between is gone already, or cannot be taken back: what is below still waits for what is above. */
static void
test_undo_waits_for_all_above(void **state)
{
	static const char *const all[] = { "a", NULL };
	const char *below, *above;

	(void)state;
	for (int i = 0; i < 2; i++) {
		tiny_step("10-a/10-one", "[step]\ntitle = One\non = first\ngives = one\n", "check apply undo");
		tiny_step("10-a/20-two", "[step]\ntitle = Two\non = first\nneeds = one\ngives = two\n",
			  "check apply undo");
		tiny_step("10-a/30-three", "[step]\ntitle = Three\non = first\nneeds = two\n", "check apply undo");
		selection = (struct selection){ .only = i ? all : NULL, .undo = i };
		make_plan();
		selection = (struct selection){ 0 };
		assert_int_equal(go(i ? MODE_UNDO : MODE_APPLY, i ? "unready a/two\n" : ""), 0);
	}
	below = strstr(heard, "intent a/one");
	above = strstr(heard, "undone a/three");
	assert_true(above && below && above < below);
	says_not("intent a/two");
}

/* ---- what programs print ---- */

/* They print a secret, in pieces that the network cut. */
static void
leak(void *ctx)
{
	static const char *const pieces[] = { "by mis", "take hun", "ter2000 and hu", "nter2", "000\n",
					      "the end hunter" };
	const struct exec_req *req = ctx;
	CLEAN_STR long_line = STR_INIT(100000);

	for (size_t i = 0; i < sizeof pieces / sizeof *pieces; i++)
		req->on_out(req->ctx, 2, pieces[i], strlen(pieces[i]));
	while (long_line.len < 65532)
		str_addc(&long_line, 'x');
	str_add(&long_line, "hunter2000 long\n");
	req->on_out(req->ctx, 1, str_text(&long_line), long_line.len);
}

static struct exec *
leaking_exec(struct transport *t, const struct exec_req *req)
{
	static struct exec_req kept;

	if (req->verb == VERB_APPLY) {
		kept = *req;
		loop_defer(loop, leak, &kept);
	}
	return real_exec(t, req);
}

static struct transport *
leaking_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
		const struct asker *asker, struct err *err)
{
	return with_exec(world_connect(l, m, w, node, asker, err), leaking_exec);
}

static void
test_secret_in_pieces(void **state)
{
	(void)state;
	tiny_step("10-a/10-one", "[step]\ntitle = One\non = first\n", "check apply");
	make_plan();
	redact_register("hunter2000");
	services.connect = leaking_connect;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	redact_forget();
	says("out 2 by mistake *** and ***\n");
	says("out 2 the end hunter");
	says("*** long\n");
	says_not("hun*");
	says_not("ter2");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TINY_RUN_TEST(test_restarted_and_lost_again),
		TINY_RUN_TEST(test_guards_travel_together),
		TINY_RUN_TEST(test_guarded_is_asked_once),
		TINY_RUN_TEST(test_guarded_is_asked_under_its_lock),
		TINY_RUN_TEST(test_confirm_comes_over_a_new_connection),
		TINY_RUN_TEST(test_confirm_when_the_link_breaks),
		TINY_RUN_TEST(test_confirm_reached_at_the_second_try),
		TINY_RUN_TEST(test_confirm_too_late),
		TINY_RUN_TEST(test_confirm_after_a_restart),
		TINY_RUN_TEST(test_lockout_spares_the_other_nodes),
		TINY_RUN_TEST(test_lockout_during_the_job),
		TINY_RUN_TEST(test_stopped_at_a_question),
		TINY_RUN_TEST(test_secrets_before_changes),
		TINY_RUN_TEST(test_no_secret_for_a_known_disk),
		TINY_RUN_TEST(test_undo_of_what_others_stand_on),
		TINY_RUN_TEST(test_undo_of_what_nothing_stands_on),
		TINY_RUN_TEST(test_undo_unless_it_is_known),
		TINY_RUN_TEST(test_undo_waits_for_all_above),
		TINY_RUN_TEST(test_look_during_a_restart),
		TINY_RUN_TEST(test_check_without_a_value),
		TINY_RUN_TEST(test_secret_in_pieces),
		TINY_RUN_TEST(test_lock_outlasts_a_job_that_is_gone),
		TINY_RUN_TEST(test_guard_silent_refuses),
		TINY_RUN_TEST(test_check_overtaken_by_its_need_is_repeated),
		TINY_RUN_TEST(test_guard_skips_an_optional_task),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
