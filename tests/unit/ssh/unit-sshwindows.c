/* PowerShell sessions that go wrong, through a real sshd. Shell scripts stand in for PowerShell. */
#include "tests/support/unit.h"
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "base/loopback.h"
#include "tests/support/sshfixture.h"

static const char prelude[] =
	"text=$(echo \"${SSH_ORIGINAL_COMMAND##* }\" | base64 -d | tr -d '\\000')\n"
	"nonce=$(echo \"$text\" | grep -o '[0-9a-f]\\{32\\}')\n"
	"ready() { echo \"ready $nonce\"; }\n"
	"receive() { sed -n '/^end$/q'; echo \"#$nonce received\"; }\n"
	"report() { echo \"#$nonce exit $1\"; }\n"
	"drain() { cat >/dev/null; }\n"
	"no_compiler() { case $text in *Add-Type*) echo disk full; exit 1; esac; }\n";

static int
setup(void **state)
{
	CLEANUP(freep) char *line = xasprintf("ForceCommand cd %s; sh powershell\n", sshd_home());

	(void)state;
	fixture_start(line);
	return 0;
}

static struct bssh_params
powershell_does(const char *script)
{
	CLEANUP(freep) char *path = in_home("powershell");
	struct bssh_params p = sshd_params(server);

	sshd_write(path, "%s%s\n", prelude, script);
	p.shell = WIRE_POWERSHELL;
	return p;
}

static struct err
failure_of(struct bssh_params p)
{
	struct replies r;

	try_script(&p, "1", &r);
	replies_free(&r);
	return r.err;
}

static void
the_reported_code_counts(void **state)
{
	static const char *const scripts[] = {
		"ready; receive; printf a; report 75; exit 1",
		"ready; receive; printf a; report 75; drain",
	};

	(void)state;
	for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++) {
		struct bssh_params p = powershell_does(scripts[i]);
		struct replies r;

		assert_int_equal(try_script(&p, "1", &r), 0);
		assert_int_equal(r.status, 75);
		assert_string_equal(str_text(&r.out), "a");
		replies_free(&r);
	}
}

static void
an_end_after_ready_fails_without_a_second_try(void **state)
{
	struct err err = failure_of(powershell_does("echo >>tries; ready; receive"));

	(void)state;
	assert_non_null(strstr(err.what, "without the script's exit code"));
	assert_non_null(strstr(err.hint, "antivirus"));
	assert_int_equal(failure_of(powershell_does("echo >>tries; ready")).code, E_LOST);
	assert_int_equal(sshd_run("[ $(wc -l <tries) = 2 ]"), 0);
}

/* The limit grows until the stand-in has had time to start. An EOF would end it with E_LOST. */
static void
an_unconfirmed_script_is_given_up(void **state)
{
	struct bssh_params p = powershell_does("ready; drain");
	struct err err;

	(void)state;
	p.shell_ms = 100;
	do {
		p.shell_ms *= 2;
		err = failure_of(p);
		assert_int_equal(err.code, E_TIMEOUT);
	} while (strstr(err.what, "did not start"));
	assert_non_null(strstr(err.what, "did not confirm the script"));
}

static void
the_fallback_is_kept_and_takes_no_upload(void **state)
{
	struct bssh_params p =
		powershell_does("echo >>starts; no_compiler; drain; ready; receive; report 7");
	struct transport *t = bssh_new(l, &p, &asker);
	struct replies r;

	(void)state;
	notices_listen(t);
	for (int i = 0; i < 2; i++) {
		assert_int_equal(run(t, &r, "1"), 7);
		replies_free(&r);
	}
	assert_int_equal(sshd_run("[ $(wc -l <starts) = 3 ]"), 0);
	assert_int_equal(notices.count, 1);
	assert_non_null(strstr(notices.text, "disk full"));
	replies_exec_req(t, &r, (struct exec_req){ .script = "1", .script_len = 1, .fed = true });
	assert_true(replies_wait(l, &r));
	assert_non_null(strstr(r.err.what, "needs Add-Type to receive files: disk full"));
	replies_free(&r);
	t->ops->close(t);
}

static void
constrained_language_is_named(void **state)
{
	struct err err = failure_of(powershell_does("no_compiler; echo ConstrainedLanguage"));

	(void)state;
	assert_non_null(strstr(err.hint, "Constrained Language Mode"));
}

/* doctor's upload says that it has survived them. */
static void
key_exchanges_can_be_forced(void **state)
{
	struct sshd *d = sshd_start("LogLevel DEBUG1\n");
	struct bssh_params p = sshd_params(d);
	struct replies r;

	(void)state;
	p.rekey_bytes = 1 << 20;
	assert_int_equal(try_script(&p, "head -c 8000000 /dev/zero", &r), 0);
	replies_free(&r);
	assert_int_equal(sshd_run("[ $(grep -c 'KEXINIT received' %s/log) -gt 1 ]", d->dir), 0);
	sshd_stop(d);
}

static void
hang_up(void *ctx, int fd, short revents)
{
	(void)ctx, (void)revents;
	close(accept(fd, NULL, NULL));
}

static void
a_forward_that_closes_at_once_is_unreachable(void **state)
{
	struct bssh_params jump = powershell_does("ready; receive; report 0"), behind = jump;
	int fd;

	(void)state;
	behind.jump = &jump;
	assert_int_equal(failure_of(behind).code, 0);
	behind.port = loopback_listen(0, &fd);
	loop_fd_set(l, fd, POLLIN, hang_up, NULL);
	struct err err = failure_of(behind);

	assert_non_null(strstr(err.what, "cannot reach 127.0.0.1 port"));
	loop_fd_del(l, fd);
	close(fd);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_reported_code_counts),
		cmocka_unit_test(an_end_after_ready_fails_without_a_second_try),
		cmocka_unit_test(an_unconfirmed_script_is_given_up),
		cmocka_unit_test(the_fallback_is_kept_and_takes_no_upload),
		cmocka_unit_test(constrained_language_is_named),
		cmocka_unit_test(key_exchanges_can_be_forced),
		cmocka_unit_test(a_forward_that_closes_at_once_is_unreachable),
	};

	if (!sshd_is_there())
		return unit_skip_all("there is no /usr/sbin/sshd");
	return cmocka_run_group_tests(tests, setup, fixture_teardown);
}
