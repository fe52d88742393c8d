/* With the same ~/.ssh/config, we log in wherever the real ssh does. */
#include "tests/support/unit.h"
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "tests/support/sshfixture.h"

#define LOGIN "User %s\nUserKnownHostsFile %s\n"

/* `more` follows a Host block that has only the address; it must name the user and the key. */
static void
side_by_side(const struct sshd *d, bool works, const char *more)
{
	const struct bssh_params p = { .host = "n1", .config = true, .usual = "nobody-at-all",
				       .connect_ms = PATIENCE_MS };
	CLEANUP(freep) char *path = in_home(".ssh/config");

	sshd_write(path, "Host n1\nHostName 127.0.0.1\nPort %d\n%s\n" LOGIN, d->port, more,
		   sshd_params(d).user, d->known_hosts);
	assert_int_equal(sshd_run("ssh -q -F .ssh/config -oBatchMode=yes n1 true") == 0, works);
	fresh_front(NULL);
	assert_int_equal(try_login(&p), works ? 0 : E_AUTH);
}

/* ssh takes "~" from the password file, and not from HOME. */
#define KEY(name) "IdentityFile ${HOME}/" name "\n"
#define CERTIFICATE(name) "CertificateFile ${HOME}/" name "\n"

static void
the_second_pass_counts(void **state)
{
	(void)state;
	side_by_side(server, true, "Match final host 127.0.0.1\n" KEY("id"));
	side_by_side(server, true, "CanonicalizeHostname yes\nMatch canonical host *\n" KEY("id"));
	side_by_side(server, true, "CanonicalizeHostname yes\nHost 127.0.0.1\n" KEY("id"));
}

static void
no_second_pass_is_added(void **state)
{
	(void)state;
	side_by_side(server, false, KEY("none") "Host 127.0.0.1\n" KEY("id") "Host *");
}

static void
an_own_key_beside_the_usual_ones(void **state)
{
	(void)state;
	side_by_side(server, true, KEY("id") "Host *\n" KEY(".ssh/id_rsa") KEY(".ssh/id_ecdsa")
				   KEY(".ssh/id_ed25519"));
}

static void
the_usual_keys_where_none_is_named(void **state)
{
	struct bssh_params p = sshd_params(server);

	(void)state;
	p.key = NULL;
	p.config = true;
	assert_int_equal(sshd_run("rm -f .ssh/config && cp id .ssh/id_ed25519"), 0);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(sshd_run("rm .ssh/id_ed25519"), 0);
}

static void
certificate_files(void **state)
{
	CLEANUP(freep) char *trust = xasprintf("TrustedUserCAKeys %s/ca.pub\n", sshd_home());
	CLEANUP(freep) char *agent = in_home("agent");
	struct sshd *d;

	(void)state;
	assert_int_equal(sshd_run("ssh-keygen -q -t ed25519 -N '' -f ca && "
				  "for t in ed25519 ecdsa rsa; do "
				  "ssh-keygen -q -t $t -b $([ $t = rsa ] && echo 2048 || echo 256) "
				  "-N '' -f $t && ssh-keygen -q -s ca -I test -n '%s' $t.pub && "
				  "mv $t-cert.pub $t.signed || exit 1; done",
				  sshd_params(server).user), 0);
	d = sshd_start(trust);
	side_by_side(d, false, KEY("ed25519"));
	side_by_side(d, true,
		     KEY("ed25519") CERTIFICATE("rsa.signed") CERTIFICATE("ed25519.signed"));
	side_by_side(d, true, KEY("rsa") CERTIFICATE("rsa.signed"));
	/* Only the agent has the keys, and only the files have the certificates. */
	assert_int_equal(sshd_run("ssh-agent -a agent >agent.env && . ./agent.env >/dev/null && "
				  "ssh-add -q ecdsa rsa && rm ecdsa rsa"), 0);
	setenv("SSH_AUTH_SOCK", agent, 1);
	side_by_side(d, true, KEY("none") CERTIFICATE("ecdsa.signed"));
	side_by_side(d, true, KEY("none") CERTIFICATE("rsa.signed"));
	side_by_side(d, false, KEY("none") CERTIFICATE("ed25519.signed"));
	sshd_stop(d);
}

/* The name does not resolve, so only the command can lead to the server. */
static void
a_proxy_command(void **state)
{
	struct bssh_params p = { .host = "far.invalid", .config = true, .connect_ms = PATIENCE_MS };
	CLEANUP(freep) char *path = in_home(".ssh/config");

	(void)state;
	sshd_write(path, "Host far*\nPort %d\nHostKeyAlias [127.0.0.1]:%d\n" KEY("id") LOGIN
			 "ProxyCommand bash -c 'echo %%h >${HOME}/asked; exec 3<>/dev/tcp/127.0.0.1/%%p; "
			 "cat <&3 & cat >&3'\n",
		   server->port, server->port, sshd_params(server).user, server->known_hosts);
	fresh_front(NULL);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(sshd_run("grep -qx far.invalid asked && rm asked"), 0);
	p.host = "far;true";
	assert_int_equal(try_login(&p), E_INPUT);
	assert_int_equal(sshd_run("test ! -e asked"), 0);
	p.host = "far.invalid";
	sshd_write(path, "ProxyCommand false\n");
	assert_int_equal(try_login(&p), -EPROTO);
}

static int
agent_end(void **state)
{
	(void)state;
	unsetenv("SSH_AUTH_SOCK");
	sshd_run("[ -f agent.env ] && . ./agent.env >/dev/null && kill $SSH_AGENT_PID");
	return 0;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_second_pass_counts),
		cmocka_unit_test(no_second_pass_is_added),
		cmocka_unit_test(an_own_key_beside_the_usual_ones),
		cmocka_unit_test(the_usual_keys_where_none_is_named),
		cmocka_unit_test(a_proxy_command),
		cmocka_unit_test_teardown(certificate_files, agent_end),
	};

	if (!sshd_is_there())
		return unit_skip_all("there is no /usr/sbin/sshd");
	return cmocka_run_group_tests(tests, fixture_setup, fixture_teardown);
}
