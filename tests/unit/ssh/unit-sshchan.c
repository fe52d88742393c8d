/* Channels of an SSH session, on sshds of our own: how many a node allows, and terminals. */
#include "tests/support/unit.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include "backends/ssh/sshinner.h"
#include "base/alloc.h"
#include "tests/support/sshfixture.h"

/* Two functions of libssh, with a node of this kind between: it says nothing while a command is asked for, and
 * everything while the command is written. */
static struct bssh *late_node;
static pid_t late_sshd;

__typeof__(ssh_channel_request_exec) __real_ssh_channel_request_exec;
__typeof__(ssh_channel_request_exec) __wrap_ssh_channel_request_exec;
__typeof__(ssh_channel_write) __real_ssh_channel_write, __wrap_ssh_channel_write;

int
__wrap_ssh_channel_request_exec(ssh_channel ch, const char *command)
{
	int rc;

	if (late_node)
		kill(late_sshd, SIGSTOP);
	rc = __real_ssh_channel_request_exec(ch, command);
	if (late_node)
		kill(late_sshd, SIGCONT);
	return rc;
}

int
__wrap_ssh_channel_write(ssh_channel ch, const void *data, uint32_t n)
{
	int written;

	while (late_node && !ssh_channel_window_size(ch))
		ssh_event_dopoll(late_node->event, 20);
	written = __real_ssh_channel_write(ch, data, n);
	while (late_node && !ssh_channel_is_closed(ch))
		ssh_event_dopoll(late_node->event, 20);
	return written;
}

static void
a_command_may_end_while_it_is_sent(void **state)
{
	struct transport *t = node_connection(server);
	struct replies r;

	(void)state;
	/* the next one is sent without a word from its shell */
	assert_int_equal(run(t, &r, "echo $PPID"), 0);
	late_sshd = (pid_t)strtol(str_text(&r.out), NULL, 10);
	assert_true(late_sshd > 1);
	replies_free(&r);
	late_node = (struct bssh *)t;
	run(t, &r, "echo out; exit 3");
	late_node = NULL;
	assert_string_equal(r.err.what, "");
	assert_int_equal(r.status, 3);
	assert_string_equal(str_text(&r.out), "out\n");
	replies_free(&r);
	t->ops->close(t);
}

static void
many_at_once(struct sshd *d, size_t n)
{
	struct transport *t = node_connection(d);
	struct replies *r = xcalloc(n, sizeof *r);
	char scripts[64][64];
	size_t i;

	for (i = 0; i < n; i++) {
		snprintf(scripts[i], sizeof scripts[i], "sleep 0.02; echo %zu; exit %zu", i, i % 256);
		replies_exec(t, &r[i], scripts[i]);
	}
	for (i = 0; i < n; i++) {
		assert_true(replies_wait(l, &r[i]));
		assert_string_equal(r[i].err.what, "");
		assert_int_equal(r[i].err.code, 0);
		assert_int_equal(r[i].status, i % 256);
		replies_free(&r[i]);
	}
	t->ops->close(t);
	free(r);
}

static void
commands_queue_for_channels(void **state)
{
	struct sshd *three = sshd_start("MaxSessions 3\n"), *one = sshd_start("MaxSessions 1\n");

	(void)state;
	many_at_once(server, 40);
	many_at_once(three, 20);
	many_at_once(one, 10);
	sshd_stop(three);
	sshd_stop(one);
}

/* The node counts a channel for a moment longer than we do: for as long as the command runs. */
static void
a_place_that_is_not_yet_free_is_waited_for(void **state)
{
	struct sshd *d = sshd_start("MaxSessions 1\n");
	struct transport *t = node_connection(d);
	struct replies r;
	struct exec *e;

	(void)state;
	assert_int_equal(run(t, &r, "exit 2"), 2);
	replies_free(&r);
	e = replies_exec(t, &r, "trap '' HUP; echo; sleep 1");
	while (!r.out.len && !r.done)
		loop_turn(l, 100);
	assert_string_equal(r.err.what, "");
	t->ops->cancel(t, e);
	assert_true(replies_wait(l, &r));
	replies_free(&r);
	assert_int_equal(run(t, &r, "exit 4"), 4);
	replies_free(&r);
	t->ops->close(t);
	sshd_stop(d);
}

static void
sudo_where_one_channel_is_allowed(void **state)
{
	const char *why = sshd_users("not used");
	char path[128], lines[256];
	struct bssh_params p;
	struct transport *t;
	struct replies r;
	struct sshd *d;

	(void)state;
	if (why)
		unit_skip("%s", why);
	(void)snprintf(path, sizeof path, "%s/sudo", sshd_home());
	(void)snprintf(lines, sizeof lines, "MaxSessions 1\nSetEnv PATH=%s:/usr/bin:/bin\n", sshd_home());
	sshd_write(path, "#!/bin/sh\nuntil [ \"$1\" = -- ]; do shift; done\nshift\nexec \"$@\"\n");
	assert_int_equal(chmod(path, 0755), 0);
	d = sshd_start(lines);
	p = sshd_params(d);
	p.user = "rock";
	p.sudo = true;
	t = bssh_new(l, &p, &asker);
	assert_int_equal(run(t, &r, "exit 2"), 2);
	replies_free(&r);
	run(t, &r, "exit 3");
	assert_string_equal(r.err.what, "");
	assert_int_equal(r.status, 3);
	replies_free(&r);
	t->ops->close(t);
	sshd_stop(d);
}

/* Runs a command, and has the sshd that ran it stand still as soon as its place there is free again. */
static pid_t
node_stands_still(struct transport *t)
{
	struct bssh *s = (struct bssh *)t;
	struct replies r;
	uint64_t heard;
	pid_t pid;

	run(t, &r, "echo $PPID");
	assert_string_equal(r.err.what, "");
	pid = (pid_t)strtol(str_text(&r.out), NULL, 10);
	assert_true(pid > 1);
	replies_free(&r);
	session_ask(s);
	for (heard = s->counter.in_bytes; s->counter.in_bytes == heard;)
		loop_turn(l, 20);
	kill(pid, SIGSTOP);
	return pid;
}

/* Given up before the node has said yes to its channel: that yes still takes a place there. */
static void
a_channel_given_up_early_is_given_back(void **state)
{
	struct sshd *d = sshd_start("MaxSessions 1\n");
	struct transport *t = node_connection(d);
	struct replies r;
	struct exec *e;
	int i;

	(void)state;
	for (i = 0; i < 5; i++) {
		pid_t pid = node_stands_still(t);

		e = replies_exec(t, &r, "exit 3");
		while (!((const struct bssh *)t)->active)
			loop_turn(l, 20);
		t->ops->cancel(t, e);
		assert_true(replies_wait(l, &r));
		replies_free(&r);
		kill(pid, SIGCONT);
	}
	assert_int_equal(run(t, &r, "exit 4"), 4);
	replies_free(&r);
	t->ops->close(t);
	sshd_stop(d);
}

/* As a cloud image's root answers, and a sudo that wants a terminal. */
static void
what_a_node_says_instead_is_understood(void **state)
{
	struct sshd *cloud = sshd_start("ForceCommand echo 'Please login as the user \"debian\".'; echo; exit 142\n");
	CLEANUP(freep) char *path = xasprintf("%s/tty/sudo", sshd_home());
	CLEANUP(freep) char *lines = xasprintf("SetEnv PATH=%s/tty:/usr/bin:/bin\n", sshd_home());
	struct transport *t = node_connection(cloud);
	struct bssh_params p;
	struct replies r;
	struct sshd *d;

	(void)state;
	run(t, &r, "exit 0");
	assert_non_null(strstr(r.err.hint, "ssh.user"));
	replies_free(&r);
	t->ops->close(t);
	sshd_stop(cloud);
	if (sshd_users("not used"))
		return;
	assert_int_equal(sshd_run("mkdir tty"), 0);
	sshd_write(path, "#!/bin/sh\necho 'sudo: sorry, you must have a tty to run sudo' >&2\nexit 1\n");
	assert_int_equal(chmod(path, 0755), 0);
	d = sshd_start(lines);
	p = sshd_params(d);
	p.user = "rock";
	p.sudo = true;
	t = bssh_new(l, &p, &asker);
	run(t, &r, "exit 0");
	assert_non_null(strstr(r.err.hint, "requiretty"));
	replies_free(&r);
	t->ops->close(t);
	sshd_stop(d);
}

static void
no_session_allowed_is_told(void **state)
{
	struct sshd *d = sshd_start("MaxSessions 0\n");
	struct transport *t = node_connection(d);
	struct replies r;

	(void)state;
	run(t, &r, "echo out");
	assert_int_equal(r.err.code, E_REMOTE);
	assert_non_null(strstr(r.err.hint, "MaxSessions"));
	replies_free(&r);
	t->ops->close(t);
	sshd_stop(d);
}

struct shell_answer {
	struct str out;
	bool done;
	struct err err;
};

static void
shell_out(void *ctx, const char *data, size_t n)
{
	str_addn(&((struct shell_answer *)ctx)->out, data, n);
}

static void
shell_done(void *ctx, const struct err *err)
{
	struct shell_answer *a = ctx;

	a->done = true;
	a->err = *err;
}

/* A shell on a terminal of 91 columns and 23 rows says so. */
static struct shell *
terminal_open(struct transport *t, struct shell_answer *a)
{
	static const struct shell_ops ops = { shell_out, shell_done };
	struct shell *sh = t->ops->shell(t, NULL, 91, 23, &ops, a);
	int i;

	a->out = STR_INIT(1 << 20);
	t->ops->shell_write(sh, "stty size; echo go=$((1+1))\n", 28);
	for (i = 0; i < 200 && !a->done && !strstr(str_text(&a->out), "go=2"); i++)
		loop_turn(l, 50);
	assert_non_null(strstr(str_text(&a->out), "23 91"));
	return sh;
}

static void
shell_on_a_terminal(void **state)
{
	struct shell_answer a = { 0 };
	struct transport *t = node_connection(server);
	struct shell *sh = terminal_open(t, &a);
	int i;

	(void)state;
	t->ops->shell_resize(sh, 120, 40);
	t->ops->shell_write(sh, "stty size; exit\n", 16);
	for (i = 0; i < 200 && !a.done; i++)
		loop_turn(l, 50);
	assert_true(a.done);
	assert_int_equal(a.err.code, 0);
	assert_non_null(strstr(str_text(&a.out), "40 120"));
	str_done(&a.out);
	t->ops->close(t);
}

static void
a_terminal_where_one_channel_is_allowed(void **state)
{
	struct sshd *d = sshd_start("MaxSessions 1\n");
	struct transport *t = node_connection(d);
	struct shell_answer a = { 0 };
	struct replies r;

	(void)state;
	assert_int_equal(run(t, &r, "exit 2"), 2);
	replies_free(&r);
	t->ops->shell_close(terminal_open(t, &a));
	str_done(&a.out);
	t->ops->close(t);
	sshd_stop(d);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_may_end_while_it_is_sent),
		cmocka_unit_test(commands_queue_for_channels),
		cmocka_unit_test(a_place_that_is_not_yet_free_is_waited_for),
		cmocka_unit_test(sudo_where_one_channel_is_allowed),
		cmocka_unit_test(a_channel_given_up_early_is_given_back),
		cmocka_unit_test(what_a_node_says_instead_is_understood),
		cmocka_unit_test(no_session_allowed_is_told),
		cmocka_unit_test(shell_on_a_terminal),
		cmocka_unit_test(a_terminal_where_one_channel_is_allowed),
	};

	if (!sshd_is_there())
		return unit_skip_all("there is no /usr/sbin/sshd");
	return cmocka_run_group_tests(tests, fixture_setup, fixture_teardown);
}
