/* A person who is slow at a prompt: no limit runs, and what the server ends is begun again. */
#include "tests/support/unit.h"
#include <string.h>
#include <sys/stat.h>
#include "base/alloc.h"
#include "tests/support/sshfixture.h"

#define PASSWORD "slow typist"

/* Newer versions of sshd add up to four seconds to LoginGraceTime, at random. */
enum { LIMIT_MS = 6000, TYPING_MS = 8000 };

static struct {
	ask_answer_fn answer;
	void *ctx;
	const char *text;
	unsigned asked;
} person;

static void
person_answers(void *unused)
{
	(void)unused;
	person.answer(person.ctx, person.text);
}

static void
person_ask(void *unused, const struct ask *q, ask_answer_fn answer, void *ctx)
{
	(void)unused;
	person.answer = answer;
	person.ctx = ctx;
	person.text = q->type == ASK_HOSTKEY ? "yes" : PASSWORD;
	person.asked++;
	loop_timer_add(l, TYPING_MS, person_answers, NULL);
}

static const struct asker slow = { .fn = person_ask };

/* The script's limit is shorter than one answer takes. Returns the error's code. */
static int
slow_run(const struct bssh_params *p, const char *script)
{
	const struct exec_req req = { .script = script, .script_len = strlen(script),
				      .deadline_ms = LIMIT_MS };
	struct transport *t = bssh_new(l, p, &slow);
	struct replies r;

	fresh_front(NULL);
	person.asked = 0;
	replies_exec_req(t, &r, req);
	assert_true(replies_wait(l, &r));
	int code = r.err.code;

	if (!code)
		assert_int_equal(r.status, 6);
	replies_free(&r);
	t->ops->close(t);
	return code;
}

static struct sshd *
server_with_users(const char *extra)
{
	const char *missing = sshd_users(PASSWORD);

	if (missing)
		unit_skip("%s", missing);
	return sshd_start(extra);
}

static void
the_limit_runs_after_the_answer(void **state)
{
	CLEANUP(freep) char *unknown = in_home("no-hosts-1");
	struct bssh_params p = sshd_params(server);

	(void)state;
	p.known_hosts = unknown;
	assert_int_equal(slow_run(&p, "sleep 30"), E_TIMEOUT);
	assert_int_equal(person.asked, 1);
	assert_int_equal(sshd_run("test -s no-hosts-1"), 0);
}

static void
a_jump_host_s_question_stops_the_limit(void **state)
{
	CLEANUP(freep) char *unknown = in_home("no-hosts-2");
	struct bssh_params gate = sshd_params(server), p = sshd_params(server);

	(void)state;
	gate.known_hosts = unknown;
	p.jump = &gate;
	assert_int_equal(slow_run(&p, "exit 6"), 0);
	assert_int_equal(person.asked, 1);
}

static void
a_host_key_outlasts_the_grace_time(void **state)
{
	CLEANUP(freep) char *unknown = in_home("no-hosts-3");
	struct sshd *hasty = sshd_start("LoginGraceTime 3\n");
	struct bssh_params gate = sshd_params(server), p = sshd_params(hasty);

	(void)state;
	p.known_hosts = unknown;
	p.jump = &gate;
	assert_int_equal(slow_run(&p, "exit 6"), 0);
	assert_int_equal(person.asked, 1);
	sshd_stop(hasty);
}

static void
a_password_outlasts_the_grace_time(void **state)
{
	struct sshd *hasty = server_with_users("LoginGraceTime 3\nPasswordAuthentication yes\n");
	struct bssh_params p = sshd_params(hasty);

	(void)state;
	p.user = "rock";
	p.key = NULL;
	assert_int_equal(slow_run(&p, "exit 6"), 0);
	assert_int_equal(person.asked, 1);
	sshd_stop(hasty);
}

/* The stand-in waits one second for its password. */
static void
a_password_outlasts_sudo_s_patience(void **state)
{
	CLEANUP(freep) char *sudo = in_home("sudo");
	CLEANUP(freep) char *config = xasprintf("SetEnv PATH=%s:/usr/bin:/bin\n", sshd_home());
	struct sshd *d = server_with_users(config);
	struct bssh_params p = sshd_params(d);

	(void)state;
	sshd_write(sudo, "#!/bin/bash\n"
			 "until [ \"$1\" = -- ]; do [ \"$1\" != -p ] || prompt=$2; shift; done\n"
			 "shift; printf %%s \"$prompt\" >&2\n"
			 "read -r -t 1 typed && [ \"$typed\" = '" PASSWORD "' ] && exec \"$@\"\n");
	assert_int_equal(chmod(sudo, 0755), 0);
	p.user = "rock";
	p.sudo = true;
	assert_int_equal(slow_run(&p, "exit 6"), 0);
	assert_int_equal(person.asked, 1);
	sshd_stop(d);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_limit_runs_after_the_answer),
		cmocka_unit_test(a_jump_host_s_question_stops_the_limit),
		cmocka_unit_test(a_host_key_outlasts_the_grace_time),
		cmocka_unit_test(a_password_outlasts_the_grace_time),
		cmocka_unit_test(a_password_outlasts_sudo_s_patience),
	};

	if (!sshd_is_there())
		return unit_skip_all("there is no /usr/sbin/sshd");
	return cmocka_run_group_tests(tests, fixture_setup, fixture_teardown);
}
