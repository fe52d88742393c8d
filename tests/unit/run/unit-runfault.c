/* What a run says when a link breaks, a machine restarts or a console dies at the wrong moment:
 * "ok" is what was asked and holds, one lock has one holder, a restart cuts nothing off. */
#include "tests/support/unit.h"

#include "tests/support/tinyrun.h"

/* ---- what is done when a task comes into a state ---- */

static enum task_state at_state;
static const char *at_key; /* NULL = any */
static loop_fn at_do;	   /* gets the task */

static int applying, most; /* tasks at once */
static int after_end;	   /* what was told behind the end of the run */

static void
watch(void *ctx, const struct event *e)
{
	static bool ended;

	(void)ctx;
	after_end += ended && e->type != EV_RUN_START;
	ended = e->type == EV_RUN_END || (ended && e->type != EV_RUN_START);
	if (e->type == EV_RUN_START)
		applying = most = after_end = 0;
	if (e->type != EV_TASK)
		return;
	hear("%s %s\n", task_state_ids[e->task->state], e->task->key);
	applying += (e->task->state == TASK_APPLYING) - (e->from == TASK_APPLYING);
	most = applying > most ? applying : most;
	if (at_do && e->task->state == at_state && (!at_key || !strcmp(at_key, e->task->key)))
		loop_defer(loop, at_do, (void *)(uintptr_t)e->task);
}

static void
when(enum task_state state, const char *key, loop_fn fn)
{
	also_heard = watch;
	at_state = state;
	at_key = key;
	at_do = fn;
}

static void
stop_now(void *task)
{
	(void)task;
	run_stop(running);
}

static void
skip_it(void *task)
{
	run_skip(running, task);
}

static enum task_state
state_of(const char *key)
{
	return task(key)->state;
}

/* ---- guards ---- */

/* Its first question travels with its guards, and the link breaks under them. (The first contact is
 * no link yet.) */
static void
test_ok_was_asked(void **state)
{
	for (int i = 2; i <= 8; i++) {
		char fault[64];

		begin(state);
		tiny_step(
			"10-a/10-one",
			"[step]\ntitle = One\non = first\ngives = one\n[sim]\nvalue.one.word = x\n",
			"check apply");
		tiny_step("10-a/20-two",
			  "[step]\ntitle = Two\non = first\nneeds = one\ngives = two\n",
			  "check apply");
		tiny_step("10-a/30-do",
			  "[step]\ntitle = Do\non = first\nneeds = two\nguard = two\nuses = "
			  "one.word\n",
			  "check apply");
		make_plan();
		snprintf(fault, sizeof fault, "refuse n1 check %d", i);
		assert_int_equal(go(MODE_APPLY, fault), 0);
		assert_int_equal(state_of("a/do"), TASK_CHANGED);
		make_plan();
		assert_int_equal(go(MODE_CHECK, ""), 0);
		end(state);
	}
}

/* A job that takes ten minutes goes first: what the guards said before it is old. */
static void
test_guards_are_asked_again_after_a_wait(void **state)
{
	const char *last;

	(void)state;
	tiny_step("10-a/10-idle",
		  "[step]\ntitle = Idle\non = hypervisor\nrisk = read-only\ngives = idle(node)\n",
		  "check");
	tiny_step("10-a/20-anew",
		  "[step]\ntitle = Anew\non = first\nneeds = idle(*)\nguard = idle(*)\nreboots = "
		  "yes\n",
		  "check apply");
	tiny_step("10-a/30-short",
		  "[step]\ntitle = Short\non = first\ngives = short\n[sim]\ntakes = 0\n",
		  "check apply");
	tiny_step("10-a/40-long",
		  "[step]\ntitle = Long\non = first\nneeds = short\n[sim]\ntakes = 600\n",
		  "check apply");
	make_plan();
	also_heard = watch;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	says("changed a/long\n");
	last = strstr(heard, "changed a/long\n");
	assert_non_null(strstr(last, "checking a/anew\n"));
	assert_true(strstr(last, "checking a/anew\n") < strstr(last, "applying a/anew\n"));
}

/* ---- locks ---- */

/* The console dies during n2's apply: the next one finds that job, and nobody else begins
 * meanwhile. */
static void
test_a_job_that_was_left_has_its_lock(void **state)
{
	(void)state;
	tiny_step("10-a/10-do",
		  "[step]\ntitle = Do\non = hypervisor\nlock = cluster\n[sim]\ntakes = 100\n",
		  "check apply");
	make_plan();
	also_heard = watch;
	leave_at = "a/do(n2)";
	assert_int_equal(go(MODE_APPLY, ""), 3);
	assert_int_equal(after_end, 0);
	leave_at = NULL;
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	assert_int_equal(most, 1);
}

/* Whoever is weighed against the members that would remain must not keep one from becoming a
 * member. */
static struct transport *n3;
static struct exec_req slow_req;

static void
slow_goes_on(void *ctx)
{
	(void)ctx;
	real_exec(n3, &slow_req);
}

static struct exec *
slow_exec(struct transport *t, const struct exec_req *req)
{
	if (t != n3 || slow_req.script)
		return real_exec(t, req);
	slow_req = *req;
	loop_timer_add(loop, 1000, slow_goes_on, &slow_req);
	return NULL;
}

static struct transport *
slow_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
	     const struct asker *asker, struct err *err)
{
	struct transport *t = with_exec(world_connect(l, m, w, node, asker, err), slow_exec);

	if (node && !strcmp(node->name, "n3"))
		n3 = t;
	return t;
}

static void
test_a_new_member_may_be_late(void **state)
{
	static const char *const two[] = { "n1", "n2", NULL };

	(void)state;
	tiny_step("10-a/10-conf",
		  "[step]\ntitle = Conf\non = hypervisor\ngives = conf(node)\nlock = "
		  "cluster\n[sim]\nvalue.node.word = x\n",
		  "check apply");
	tiny_step("10-a/20-join",
		  "[step]\ntitle = Join\non = hypervisor\nneeds = conf(node)\nuses = node.word\n"
		  "gives = cluster.member(node)\n[sim]\nvalue.node.member = "
		  "yes\nbefore.node.member = no\n",
		  "check apply");
	selection = (struct selection){ .nodes = two };
	make_plan();
	selection = (struct selection){ 0 };
	assert_int_equal(go(MODE_APPLY, ""), 0);
	tiny_step("10-a/30-do",
		  "[step]\ntitle = Do\non = hypervisor\nneeds = cluster.member(node)\nlock = "
		  "cluster\nrisk = disruptive\n",
		  "check apply");
	make_plan();
	services.connect = slow_connect;
	slow_req = (struct exec_req){ 0 };
	assert_int_equal(go(MODE_APPLY, ""), 0);
}

/* A copy that was like its original is compared again once that has changed. */
static void
test_a_copy_follows(void **state)
{
	const char *changed;

	(void)state;
	tiny_step("10-a/20-copy", "[step]\ntitle = Copy\non = storage\n", "check apply");
	make_plan();
	assert_int_equal(go(MODE_APPLY, ""), 0);
	tiny_step("10-a/10-make", "[step]\ntitle = Make\non = first\ngives = made\n[sim]\ntakes = 20\n", "check apply");
	tiny_step("10-a/20-copy", "[step]\ntitle = Copy\non = storage\nneeds = made\nfollows = yes\n", "check apply");
	make_plan();
	also_heard = watch;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	changed = strstr(heard, "changed a/make\n");
	assert_non_null(changed);
	assert_non_null(strstr(changed, "checking a/copy(srv)\n"));
	assert_int_equal(state_of("a/copy(srv)"), TASK_OK);
	assert_int_equal(go(MODE_APPLY, ""), 0);
	assert_int_equal(stats.round_trips, 2);
}

/* ---- restarts ---- */

/* The machine goes down by itself under the job that would have ended in a restart. */
static void
test_a_restart_under_a_restart(void **state)
{
	for (int late = 0; late < 2; late++) {
		begin(state);
		tiny_step(
			"10-a/10-one",
			"[step]\ntitle = One\non = first\ngives = one\n[sim]\nvalue.one.word = x\n",
			"check apply");
		tiny_step("10-a/20-two",
			  "[step]\ntitle = Two\non = first\nneeds = one\ngives = two\n",
			  "check apply");
		tiny_step("10-a/30-do",
			  late ? "[step]\ntitle = Do\non = first\nneeds = two\nuses = "
				 "one.word\nreboots = yes\nrisk = disruptive\n"
			       : "[step]\ntitle = Do\non = first\nneeds = two\nreboots = yes\nrisk "
				 "= disruptive\n",
			  "check apply");
		make_plan();
		assert_int_equal(go(MODE_APPLY, "gone a/do apply 1"), 0);
		assert_int_equal(state_of("a/do"), TASK_CHANGED);
		end(state);
	}
}

/* The link breaks under a long job: until it is found again, its machine is not restarted. */
static void
test_a_restart_waits_for_a_lost_job(void **state)
{
	const char *anew, *found;

	(void)state;
	tiny_step("10-a/05-other",
		  "[step]\ntitle = Other\non = storage\ngives = other\n[sim]\ntakes = 20\n",
		  "check apply");
	tiny_step("10-a/10-anew",
		  "[step]\ntitle = Anew\non = first\nreboots = yes\nneeds = other\n[sim]\ntakes = "
		  "0\n",
		  "check apply");
	tiny_step("10-a/21-s1", "[step]\ntitle = S1\non = first\ngives = s1\n[sim]\ntakes = 0\n",
		  "check apply");
	tiny_step("10-a/22-s2",
		  "[step]\ntitle = S2\non = first\nneeds = s1\ngives = s2\n[sim]\ntakes = 0\n",
		  "check apply");
	tiny_step("10-a/30-long",
		  "[step]\ntitle = Long\non = first\nneeds = s2\n[sim]\ntakes = 600\n",
		  "check apply");
	make_plan();
	also_heard = watch;
	assert_int_equal(go(MODE_APPLY, "lost a/long apply"), 0);
	anew = strstr(heard, "applying a/anew\n");
	found = strstr(heard, "verifying a/long\n");
	assert_non_null(anew);
	assert_non_null(found);
	assert_true(found < anew);
}

/* ---- a person steps in ---- */

/* What was applied when the stop came is also looked at, and told as what it is. */
static void
test_stopped_after_the_change(void **state)
{
	static const struct {
		const char *ini, *verbs;
		enum task_state at;
	} cases[] = {
		{ "reboots = yes\n", "check apply", TASK_REBOOTING },
		{ "", "check apply confirm", TASK_APPLYING },
		{ "", "check apply", TASK_APPLYING },
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEAN_STR ini = STR_INIT(256);

		begin(state);
		str_addf(&ini, "[step]\ntitle = Do\non = first\n%s[sim]\ntakes = 3\n",
			 cases[i].ini);
		tiny_step("10-a/10-do", str_text(&ini), cases[i].verbs);
		tiny_step("10-a/20-next",
			  "[step]\ntitle = Next\non = hypervisor\n[sim]\ntakes = 3\n", "check");
		make_plan();
		when(cases[i].at, NULL, stop_now);
		go(MODE_APPLY, "");
		assert_int_equal(state_of("a/do"), TASK_CHANGED);
		end(state);
	}
}

static void
leave_opt_out(void *task)
{
	(void)task;
	run_skip(running, plan_task(plan, "a/opt"));
}

/* An optional step that has failed is left out: what it had blocked goes on. */
static void
test_left_out_after_a_failure(void **state)
{
	(void)state;
	tiny_step("10-a/10-opt", "[step]\ntitle = Opt\non = first\noptional = yes\ngives = opt\n",
		  "check apply");
	tiny_step("10-a/20-next", "[step]\ntitle = Next\non = first\nneeds = opt\n", "check apply");
	tiny_step("10-a/30-long", "[step]\ntitle = Long\non = storage\n[sim]\ntakes = 600\n",
		  "check apply");
	make_plan();
	when(TASK_BLOCKED, "a/next", leave_opt_out);
	go(MODE_APPLY, "fail a/opt apply");
	assert_int_equal(state_of("a/opt"), TASK_SKIPPED);
	says("blocked a/next\n");
	assert_non_null(strstr(
		strstr(heard, "blocked a/next\n"),
		"applying a/next\n")); /* how it ends there is the simulated machine's affair */
}

/* What restarts a machine already cannot be left out any more. */
static void
test_not_left_out_in_its_restart(void **state)
{
	(void)state;
	tiny_step(
		"10-a/10-do",
		"[step]\ntitle = Do\non = first\nreboots = yes\noptional = yes\n[sim]\ntakes = 3\n",
		"check apply");
	make_plan();
	when(TASK_REBOOTING, NULL, skip_it);
	assert_int_equal(go(MODE_APPLY, ""), 0);
	assert_int_equal(state_of("a/do"), TASK_CHANGED);
	says_not("skipped");
}

/* ---- a job that asks for a restart ---- */

static struct exec_req asking;
static void (*job_filter)(void *ctx, int stream, const char *text, size_t n);

static void
ask_for_restart(void *ctx, int stream, const char *text, size_t n)
{
	CLEAN_STR line = STR_INIT(256);

	(void)ctx;
	if (n > 40 && !strncmp(text + 33, " jobend", 7)) {
		str_addf(&line, "@%s reboot\n", asking.nonce);
		asking.on_out(asking.ctx, 1, str_text(&line), line.len);
	}
	asking.on_out(asking.ctx, stream, text, n);
}

static struct exec *
asking_exec(struct transport *t, const struct exec_req *req)
{
	struct exec_req other = *req;

	if (req->verb == VERB_APPLY && req->ntasks && !strcmp(req->tasks[0]->key, "a/do")) {
		asking = *req;
		other.on_out = job_filter;
	}
	/* cppcheck-suppress returnDanglingLifetime ; the request is copied */
	return real_exec(t, &other);
}

static struct transport *
asking_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
	       const struct asker *asker, struct err *err)
{
	return with_exec(world_connect(l, m, w, node, asker, err), asking_exec);
}

/* It is done once the machine is back and the check has said so; other jobs there end before. */
static void
test_a_job_asks_for_a_restart(void **state)
{
	const char *restart;

	(void)state;
	tiny_step("10-a/10-do", "[step]\ntitle = Do\non = first\ngives = do\n[sim]\ntakes = 3\n",
		  "check apply");
	tiny_step("10-a/20-next", "[step]\ntitle = Next\non = storage\nneeds = do\n",
		  "check apply");
	tiny_step("10-a/30-other", "[step]\ntitle = Other\non = first\n[sim]\ntakes = 60\n",
		  "check apply");
	make_plan();
	also_heard = watch;
	job_filter = ask_for_restart;
	services.connect = asking_connect;
	assert_int_equal(go(MODE_APPLY, ""), 0);
	restart = strstr(heard, "rebooting a/do\n");
	assert_non_null(restart);
	assert_non_null(strstr(restart, "verifying a/do\nchanged a/do\n"));
	assert_non_null(strstr(restart, "applying a/next(srv)\n"));
	assert_null(strstr(restart, "verifying a/other\n"));
	says_not("ok a/do\n");
}

/* ---- a job whose folder is removed while the connection stands ---- */

static int jobs_gone;

static void
lose_result(void *ctx, int stream, const char *text, size_t n)
{
	CLEANUP(freep) char *line = xasprintf("@%s jobgone\tjob\n", asking.nonce);

	(void)ctx;
	if (n > 40 && !strncmp(text + 33, " jobend", 7)) {
		assert_true(++jobs_gone <= 2);
		asking.on_out(asking.ctx, stream, line, strlen(line));
	}
}

static int
go_without_results(const char *faults_text)
{
	tiny_step("10-a/10-do", "[step]\ntitle = Do\non = first\n", "check apply");
	make_plan();
	jobs_gone = 0;
	job_filter = lose_result;
	services.connect = asking_connect;
	return go(MODE_APPLY, faults_text);
}

static void
test_the_check_judges_a_vanished_job(void **state)
{
	(void)state;
	assert_int_equal(go_without_results(""), 0);
	assert_int_equal(state_of("a/do"), TASK_CHANGED);
	assert_int_equal(jobs_gone, 1);
}

static void
test_a_vanished_job_is_repeated_once(void **state)
{
	(void)state;
	assert_int_equal(go_without_results("fail a/do apply"), 1);
	assert_int_equal(jobs_gone, 2);
}

/* ---- a job that has its own machine switched off ---- */

static bool switched;
static int alarms;

static void
holds_now(void *ctx, int stream, const char *text, size_t n)
{
	CLEANUP(freep) char *line = xstrndup(text, n);

	if (strstr(line, " end\t") && str_ends(line, "\t7\n"))
		line[n - 2] = '0';
	asking.on_out(ctx, stream, line, n);
}

static struct exec *
switching_exec(struct transport *t, const struct exec_req *req)
{
	struct exec_req other = *req;

	if (switched && req->verb == VERB_CHECK && req->ntasks) {
		asking = *req;
		other.on_out = holds_now;
	}
	switched |= req->verb == VERB_APPLY;
	/* cppcheck-suppress returnDanglingLifetime ; the request is copied */
	return real_exec(t, &other);
}

static struct transport *
switching_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
		  const struct asker *asker, struct err *err)
{
	return with_exec(world_connect(l, m, w, node, asker, err), switching_exec);
}

static void
count_alarms(void *ctx, const struct event *e)
{
	watch(ctx, e);
	alarms += e->type == EV_LINK && (e->link == LINK_LOST || e->link == LINK_SILENT);
}

/* It does not live to tell its end. What holds afterwards is a change all the same, and the silence no alarm. */
static void
test_a_job_goes_with_its_machine(void **state)
{
	(void)state;
	tiny_step("10-a/10-do", "[step]\ntitle = Do\non = first\nreboots = yes\nrisk = disruptive\n", "check apply");
	make_plan();
	also_heard = count_alarms;
	services.connect = switching_connect;
	assert_int_equal(go(MODE_APPLY, "gone a/do apply 1"), 0);
	says_not("rebooting a/do\n");
	assert_int_equal(state_of("a/do"), TASK_CHANGED);
	assert_int_equal(alarms, 0);
}

/* A node that was reset during a check refuses connections for a while. */
static void
test_a_cut_check_waits_for_its_node(void **state)
{
	char text[200];

	for (int nth = 2; nth <= 6; nth++) {
		begin(state);
		tiny_step("10-a/10-do", "[step]\ntitle = Do\non = first\nreboots = yes\n",
			  "check apply");
		make_plan();
		snprintf(text, sizeof text, "lost a/do check 2\nrefuse %s check %d",
			 plan_task(plan, "a/do")->node->name, nth);
		assert_int_equal(go(MODE_APPLY, text), 0);
		assert_int_equal(state_of("a/do"), TASK_CHANGED);
		end(state);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_ok_was_asked),
		TINY_RUN_TEST(test_guards_are_asked_again_after_a_wait),
		TINY_RUN_TEST(test_a_job_that_was_left_has_its_lock),
		TINY_RUN_TEST(test_a_new_member_may_be_late),
		TINY_RUN_TEST(test_a_copy_follows),
		cmocka_unit_test(test_a_restart_under_a_restart),
		TINY_RUN_TEST(test_a_restart_waits_for_a_lost_job),
		cmocka_unit_test(test_a_cut_check_waits_for_its_node),
		cmocka_unit_test(test_stopped_after_the_change),
		TINY_RUN_TEST(test_left_out_after_a_failure),
		TINY_RUN_TEST(test_not_left_out_in_its_restart),
		TINY_RUN_TEST(test_a_job_asks_for_a_restart),
		TINY_RUN_TEST(test_the_check_judges_a_vanished_job),
		TINY_RUN_TEST(test_a_vanished_job_is_repeated_once),
		TINY_RUN_TEST(test_a_job_goes_with_its_machine),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
