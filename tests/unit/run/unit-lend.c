/* A run lends its lock and its lease during a long copy. The scripts run in a local shell. */
#include "tests/support/unit.h"
#include "base/wall.h"
#include "tests/support/tinyrun.h"

static int lock_refusals;

static int
lend_lock(void *ctx, bool lend, struct err *err)
{
	(void)ctx;
	hear("%s\n", lend ? "lent" : "reclaimed");
	return !lend && lock_refusals && lock_refusals-- ? err_set(err, E_BUSY, "taken") : 0;
}

static struct transport *
connect_local(struct loop *l, const struct model *m, enum world w, const struct node *node,
	      const struct asker *asker, struct err *err)
{
	(void)node;
	return world_connect(l, m, w, NULL, asker, err);
}

static int
copy_run(const char *copy, const struct run_opts *opts, void (*hears)(void *, const struct event *))
{
	const struct sink sink = { hears, NULL };
	int code = -1;

	setenv("bascule_home", tiny_dir, 1);
	tiny_real_library();
	tiny_file("10-a/10-copy/step.ini", "[step]\ntitle = Copy\non = first\ngives = copy\n");
	tiny_file("10-a/10-copy/linux.sh", copy);
	tiny_file("10-a/20-next/step.ini", "[step]\ntitle = Next\non = first\nneeds = copy\n");
	tiny_file("10-a/20-next/linux.sh",
		  "check() { [ -e \"$bascule_home/next\" ] || return 7; }\n"
		  "apply() { echo went on | tee \"$bascule_home/next\"; }\n");
	make_plan();
	services.connect = connect_local;
	heard[0] = '\0';
	loop = loop_new();
	running = run_new(loop, plan, &services, &person, opts, &sink, 1);
	run_start(running, on_done, &code);
	loop_run(loop);
	run_free(running);
	loop = loop_free(loop);
	says("lent\n");
	return code;
}

/* The copy lasts until the lease has expired. `meanwhile` is shell text that runs then. */
static int
copy_then_next(const char *meanwhile)
{
	CLEANUP(freep) char *copy = xasprintf(
		"check() { [ -e \"$bascule_home/copied\" ] || return 7; }\n"
		"expired() { read -r _ end <lease && [ $end -le $(cut -d. -f1 /proc/uptime) ]; }\n"
		"apply() {\n"
		"cd \"$bascule_home\" && ! expired && bascule_mark yields yes &&\n"
		"until_true 30 expired && : >copied && %s\n"
		"}\n", meanwhile);
	const struct run_opts opts = {
		.mode = MODE_APPLY, .world = WORLD_REAL, .lease = true, .lend_lock = lend_lock,
	};

	return copy_run(copy, &opts, on_event);
}

/* The date jumps during a job that does not yield, and another host comes and goes. */
static void
sleep_through(void *ctx, const struct event *e)
{
	if (e->type == EV_OUTPUT && strstr(e->text, "asleep"))
		wall_follow(loop, wall_now() + 3600);
	on_event(ctx, e);
}

static void
test_the_admin_host_sleeps(void **state)
{
	const struct run_opts opts = {
		.mode = MODE_APPLY, .world = WORLD_REAL, .lease = true, .shares_lease = true,
		.lend_lock = lend_lock,
	};

	(void)state;
	int code = copy_run("check() { [ -e \"$bascule_home/copied\" ] || return 7; }\n"
			    "apply() {\n"
			    "cd \"$bascule_home\" && cut -d' ' -f1 lease >lease.lost &&\n"
			    "rm lease && : >copied && echo asleep\n"
			    "}\n", &opts, sleep_through);

	wall_follow(NULL, 0);
	assert_int_equal(code, EXIT_DONE);
	says("went on");
}

static void
test_nobody_comes(void **state)
{
	(void)state;
	assert_int_equal(copy_then_next(":"), EXIT_DONE);
	says("reclaimed\n");
	says("went on");
}

static void
test_another_host_takes_the_lease(void **state)
{
	(void)state;
	assert_int_equal(copy_then_next("mv lease.lent lease.lost"), EXIT_FAILED);
	says("lost its lease");
	says_not("went on");
}

static void
test_another_process_takes_the_lock(void **state)
{
	(void)state;
	lock_refusals = 1;
	assert_int_equal(copy_then_next(":"), EXIT_DONE);
	assert_int_equal(lock_refusals, 0);
	says("went on");
}

static void
test_another_host_shares_the_lease(void **state)
{
	(void)state;
	assert_int_equal(copy_then_next("echo b:1:a $(($(cut -d. -f1 /proc/uptime) + 3)) >lease"),
			 EXIT_DONE);
	says("went on");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TINY_RUN_TEST(test_nobody_comes),
		TINY_RUN_TEST(test_another_host_takes_the_lease),
		TINY_RUN_TEST(test_another_host_shares_the_lease),
		TINY_RUN_TEST(test_another_process_takes_the_lock),
		TINY_RUN_TEST(test_the_admin_host_sleeps),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
