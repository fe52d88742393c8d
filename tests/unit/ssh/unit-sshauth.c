/* Ways in: keys, certificates, the agent, passwords, prompts, sudo. */
#include "tests/support/unit.h"
#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"
#include "tests/support/sshfixture.h"

#define PASSWORD "canary pass \"word"

static void
login_fails_with(const struct bssh_params *p, const char *hint)
{
	struct replies r;

	assert_int_equal(try_script(p, "exit 0", &r), E_AUTH);
	if (!strstr(r.err.hint, hint))
		fail_msg("%s. %s", r.err.what, r.err.hint);
	replies_free(&r);
}

static void
default_keys(void **state)
{
	struct bssh_params p = sshd_params(server);

	(void)state;
	fresh_front(NULL);
	p.key = NULL;
	assert_int_equal(try_login(&p), E_AUTH);
	assert_int_equal(sshd_run("cp id .ssh/id_ed25519"), 0);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(sshd_run("rm .ssh/id_ed25519"), 0);
}

static void
a_wrong_key_is_told(void **state)
{
	struct bssh_params p = sshd_params(server);
	CLEANUP(freep) char *key = in_home("stranger");
	struct replies r;

	(void)state;
	fresh_front(NULL);
	assert_int_equal(sshd_run("ssh-keygen -q -t ed25519 -N '' -f stranger"), 0);
	p.key = key;
	assert_int_equal(try_login(&p), E_AUTH);
	p.key = "~/nowhere";
	assert_int_equal(try_script(&p, "exit 0", &r), E_AUTH);
	free(key);
	key = in_home("nowhere");
	assert_non_null(strstr(r.err.hint, key));
	assert_non_null(strstr(r.err.hint, "ssh.key"));
	replies_free(&r);
}

/* As ssh does it. */
static void
a_key_that_others_can_read_is_refused(void **state)
{
	struct bssh_params p = sshd_params(server);
	struct replies r;

	(void)state;
	fresh_front(NULL);
	p.key = "~/id";
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(sshd_run("chmod 640 id"), 0);
	assert_int_equal(try_script(&p, "exit 0", &r), E_AUTH);
	assert_non_null(strstr(r.err.hint, "chmod 600"));
	replies_free(&r);
	assert_int_equal(sshd_run("chmod 600 id"), 0);
}

/* As where names and groups are asked of a service that is just being stopped: it may answer next time. */
static void
a_slow_answer_is_no_refusal(void **state)
{
	/* An ordinary user's sshd cannot run a key command. It waits for a FIFO's writer instead. */
	CLEANUP(freep) char *fifo = in_home("slow-keys");
	CLEANUP(freep) char *config = xasprintf("RevokedKeys %s\n", fifo);
	struct sshd *slow = sshd_start(config);
	struct bssh_params p = sshd_params(slow);

	(void)state;
	fresh_front(NULL);
	assert_int_equal(sshd_run("mkfifo slow-keys"), 0);
	p.login_ms = 1000;
	assert_int_equal(try_login(&p), E_TIMEOUT);
	assert_int_equal(sshd_run("rm slow-keys 3<>slow-keys"), 0);
	sshd_stop(slow);
}

static void
an_encrypted_key_asks_for_its_passphrase(void **state)
{
	struct bssh_params p = sshd_params(server);
	CLEANUP(freep) char *key = in_home("locked"), *id = NULL;
	const char *answers[] = { NULL, "the phrase", NULL };

	(void)state;
	id = xasprintf("secret:key:%s", key);
	answers[0] = id;
	assert_int_equal(sshd_run("ssh-keygen -q -t ed25519 -N 'the phrase' -f locked"), 0);
	p.key = key;
	/* the node does not want it: nobody is asked */
	fresh_front(answers);
	assert_int_equal(try_login(&p), E_AUTH);
	assert_int_equal(front.asked[ASK_SECRET], 0);
	assert_int_equal(sshd_run("cat locked.pub >>authorized"), 0);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 1);
	/* and once for all nodes */
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 1);
	answers[1] = "wrong";
	fresh_front(answers);
	login_fails_with(&p, "passphrase of");
	assert_int_equal(front.asked[ASK_SECRET], 3);
	fresh_front(NULL);
	assert_int_equal(try_login(&p), E_AUTH);
	assert_int_equal(front.asked[ASK_SECRET], 1);
}

static void
a_certificate_beside_the_key(void **state)
{
	struct sshd *d;
	struct bssh_params p;
	CLEANUP(freep) char *key = in_home("signed"), *trust = NULL;

	(void)state;
	fresh_front(NULL);
	trust = xasprintf("TrustedUserCAKeys %s/ca.pub\n", sshd_home());
	assert_int_equal(sshd_run("ssh-keygen -q -t ed25519 -N '' -f ca && "
				  "ssh-keygen -q -t ed25519 -N '' -f signed"),
			 0);
	d = sshd_start(trust);
	p = sshd_params(d);
	p.key = key;
	assert_int_equal(try_login(&p), E_AUTH);
	assert_int_equal(sshd_run("ssh-keygen -q -s ca -I test -n '%s' signed.pub", p.user), 0);
	assert_int_equal(try_login(&p), 0);
	sshd_stop(d);
}

static void
the_agent(void **state)
{
	struct bssh_params p = sshd_params(server);
	CLEANUP(freep) char *socket_path = in_home("agent");

	(void)state;
	fresh_front(NULL);
	assert_int_equal(sshd_run("ssh-agent -a agent >agent.env && . ./agent.env >/dev/null && "
				  "ssh-add -q id"),
			 0);
	setenv("SSH_AUTH_SOCK", socket_path, 1);
	p.key = NULL;
	assert_int_equal(try_login(&p), 0);
	unsetenv("SSH_AUTH_SOCK");
	assert_int_equal(try_login(&p), E_AUTH);
	sshd_run(". ./agent.env >/dev/null; kill $SSH_AGENT_PID");
}

/* The confirmation of ssh-add -c is not given. */
static void
an_agent_that_refuses_to_sign(void **state)
{
	struct bssh_params p = sshd_params(server);
	CLEANUP(freep) char *socket_path = in_home("wary");
	struct replies r;

	(void)state;
	fresh_front(NULL);
	assert_int_equal(sshd_run("SSH_ASKPASS=/bin/false SSH_ASKPASS_REQUIRE=force "
				  "ssh-agent -a wary >wary.env && . ./wary.env >/dev/null && "
				  "ssh-add -qc id"), 0);
	setenv("SSH_AUTH_SOCK", socket_path, 1);
	p.key = NULL;
	int alone = try_script(&p, "exit 0", &r);

	sshd_run("cp id .ssh/id_rsa");
	int with_file = try_login(&p);

	unsetenv("SSH_AUTH_SOCK");
	sshd_run("rm .ssh/id_rsa; . ./wary.env >/dev/null; kill $SSH_AGENT_PID");
	assert_int_equal(alone, E_AUTH);
	assert_non_null(strstr(r.err.hint, "agent refused"));
	assert_int_equal(with_file, 0);
	replies_free(&r);
}

static void
an_unusable_key_is_not_taken_for_encrypted(void **state)
{
	/* The type, 32 bytes of a key, and the application. */
	static const char token[] = "\0\0\0\032sk-ssh-ed25519@openssh.com"
				    "\0\0\0\040" "01234567890123456789012345678901\0\0\0\4ssh:";
	struct bssh_params p = sshd_params(server);
	CLEAN_STR blob = STR_INIT(256);

	(void)state;
	fresh_front(NULL);
	str_base64(&blob, token, sizeof token - 1);
	assert_int_equal(sshd_run("umask 077; echo 'PuTTY-User-Key-File-3: ssh-ed25519' >my.ppk; "
				  "echo text >junk; echo handle >.ssh/id_ed25519_sk; "
				  "echo sk-ssh-ed25519@openssh.com %s | "
				  "tee -a authorized >.ssh/id_ed25519_sk.pub", blob.s), 0);
	p.key = "~/my.ppk";
	login_fails_with(&p, "puttygen");
	p.key = "~/junk";
	login_fails_with(&p, "is no private key");
	p.key = NULL;
	login_fails_with(&p, "security token: load it with ssh-add");
	assert_int_equal(front.asked[ASK_SECRET], 0);
	assert_int_equal(sshd_run("rm .ssh/id_ed25519_sk*"), 0);
}

/* An sshd hangs up after six keys. The named one goes first, though only the agent can use it. */
static void
an_agent_with_many_keys(void **state)
{
	struct bssh_params p = sshd_params(server);
	CLEANUP(freep) char *socket_path = in_home("crowd"), *config = in_home(".ssh/config");
	struct replies r;

	(void)state;
	fresh_front(NULL);
	assert_int_equal(sshd_run("ssh-agent -a crowd >crowd.env && . ./crowd.env >/dev/null && "
				  "for i in 1 2 3 4 5 6 7 8; do ssh-keygen -q -t ed25519 -N '' -f many.$i && "
				  "ssh-add -q many.$i || exit 1; done; cp id last && cp id.pub last.pub && "
				  "ssh-add -q last && ssh-keygen -q -p -N 'a phrase' -f last >/dev/null"),
			 0);
	setenv("SSH_AUTH_SOCK", socket_path, 1);
	p.key = "~/last";
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 0);
	p.key = NULL;
	assert_int_equal(try_script(&p, "exit 0", &r), E_AUTH);
	assert_non_null(strstr(r.err.hint, "ssh.key"));
	replies_free(&r);
	unsetenv("SSH_AUTH_SOCK");
	/* or where ssh's configuration has it */
	sshd_write(config, "IdentityAgent %s\nIdentityFile ~/last\n", socket_path);
	assert_int_equal(try_login(&p), E_AUTH);
	p.config = true;
	assert_int_equal(try_login(&p), 0);
	unlink(config);
	sshd_run(". ./crowd.env >/dev/null; kill $SSH_AGENT_PID");
}

/* User, port, key and jump host come from there where the cluster file says nothing; what it says counts. */
static void
the_configuration_of_ssh(void **state)
{
	struct bssh_params p = sshd_params(server);
	struct sshd *gate = sshd_start(NULL);
	CLEANUP(freep) char *path = in_home(".ssh/config");
	struct transport *t;
	struct replies r;

	(void)state;
	fresh_front(NULL);
	sshd_write(path, "Host node-*\n HostName 127.0.0.1\n Port %d\n User %s\n IdentityFile ~/id\n "
			 "UserKnownHostsFile %s %s\nHost node-far\n ProxyJump node-gate:%d\n",
		   server->port, p.user, server->known_hosts, gate->known_hosts, gate->port);
	p = (struct bssh_params){ .name = "far", .host = "node-far", .config = true, .usual = "nobody-at-all",
				  .connect_ms = PATIENCE_MS };
	t = bssh_new(l, &p, &asker);
	assert_int_equal(run(t, &r, "echo $SSH_CONNECTION"), 0);
	assert_string_equal(r.err.what, "");
	assert_non_null(t->route);
	assert_non_null(strstr(t->route, "node-gate"));
	replies_free(&r);
	t->ops->close(t);
	p.user = "somebody-else";
	assert_int_equal(try_login(&p), E_AUTH);
	unlink(path);
	sshd_stop(gate);
}

/* As OpenSSH 10 does after failed logins: twice it refuses everybody, then it is an sshd again. */
static unsigned penalties;

static void
on_call(void *ctx, int listener, short revents)
{
	static const char refusal[] = "Not allowed at this time\r\n";
	int fd = accept(listener, NULL, NULL);

	(void)ctx, (void)revents;
	if (penalties && send(fd, refusal, strlen(refusal), MSG_NOSIGNAL) > 0) {
		penalties--;
	} else if (fork() == 0) {
		CLEANUP(freep) char *config = xasprintf("%s/config", server->dir);

		dup2(fd, 0);
		dup2(fd, 1);
		execl("/usr/sbin/sshd", "/usr/sbin/sshd", "-i", "-f", config, (char *)NULL);
		_exit(127);
	}
	close(fd);
}

static void
a_penalty_is_waited_for(void **state)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	struct bssh_params p = sshd_params(server);
	socklen_t size = sizeof a;

	(void)state;
	fresh_front(NULL);
	assert_int_equal(bind(fd, (struct sockaddr *)&a, sizeof a), 0);
	assert_int_equal(listen(fd, 4), 0);
	getsockname(fd, (struct sockaddr *)&a, &size);
	p.port = ntohs(a.sin_port);
	sshd_run("echo \"[127.0.0.1]:%d $(cut -d' ' -f1,2 %s/key.pub)\" >>%s", p.port, server->dir, p.known_hosts);
	penalties = 2;
	loop_fd_set(l, fd, POLLIN, on_call, NULL);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(penalties, 0);
	loop_fd_del(l, fd);
	close(fd);
}

static struct sshd *
password_server(const char *extra)
{
	const char *missing = sshd_users(PASSWORD);

	if (missing)
		unit_skip("%s", missing);
	return sshd_start(extra);
}

static void
a_password_is_asked_once(void **state)
{
	static const char *const right[] = { "secret:login:node", PASSWORD, NULL };
	static const char *const wrong[] = { "secret:login:node", "wrong", NULL };
	struct sshd *d = password_server("PasswordAuthentication yes\n");
	struct bssh_params p = sshd_params(d);

	(void)state;
	p.user = "rock";
	p.key = NULL;
	fresh_front(right);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 1);
	/* the same wrong one again is not worth another try: that is how accounts are locked */
	fresh_front(wrong);
	assert_int_equal(try_login(&p), E_AUTH);
	assert_int_equal(front.asked[ASK_SECRET], 2);
	/* it is not kept */
	front.answers = right;
	assert_int_equal(try_login(&p), 0);
	fresh_front(NULL);
	assert_int_equal(try_login(&p), E_AUTH);
	assert_int_equal(front.asked[ASK_SECRET], 1);
	sshd_stop(d);
}

static void
a_password_is_kept_for_its_own_user(void **state)
{
	static const char *const right[] = { "secret:login:node", PASSWORD, NULL };
	struct sshd *d = password_server("PasswordAuthentication yes\n");
	struct bssh_params p = sshd_params(d);

	(void)state;
	p.user = "rock";
	p.key = NULL;
	fresh_front(right);
	assert_int_equal(try_login(&p), 0);
	front.answers = NULL;
	p.user = "swing";
	assert_int_equal(try_login(&p), E_AUTH);
	sshd_stop(d);
}

static void
refusals_name_their_cause(void **state)
{
	static const char *const right[] = { "secret:login:node", PASSWORD, NULL };
	struct sshd *d = password_server("PasswordAuthentication yes\n");
	struct bssh_params p = sshd_params(d);
	struct replies r;

	(void)state;
	fresh_front(right);
	p.user = "root";
	p.key = NULL;
	login_fails_with(&p, "Debian refuses root's password");
	assert_int_equal(sshd_run("cp /etc/shadow saved && "
				  "sed '/^swing/s/:19000:/:0:/' saved >/etc/shadow"), 0);
	p.user = "swing";
	p.sudo = true;
	try_script(&p, "exit 0", &r);
	assert_int_equal(sshd_run("cat saved >/etc/shadow"), 0);
	assert_non_null(strstr(r.err.what, "has expired"));
	replies_free(&r);
	sshd_stop(d);
}

/* The stand-in logs what it is sent. */
static void
sudo_is_asked_for_its_own_password(void **state)
{
	static const char *const both[] = { "secret:login:node", PASSWORD,
					    "secret:sudo:node", "other", NULL };
	CLEANUP(freep) char *sudo = in_home("own/sudo");
	CLEANUP(freep) char *lines = xasprintf("PasswordAuthentication yes\n"
					       "SetEnv PATH=%s/own:/usr/bin:/bin\n", sshd_home());
	struct sshd *d = password_server(lines);
	struct bssh_params p = sshd_params(d);

	(void)state;
	assert_int_equal(sshd_run("mkdir own"), 0);
	sshd_write(sudo, "#!/bin/sh\nuntil [ \"$said\" = other ]; do printf %%s $4 >&2; "
			 "read -r said || exit 1; echo \"$said\" >>~/said; done; shift 5; exec \"$@\"\n");
	assert_int_equal(sshd_run("chmod 755 own/sudo"), 0);
	p.user = "rock";
	p.key = NULL;
	p.sudo = true;
	fresh_front(both);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 2);
	assert_int_equal(sshd_run("test $(grep -c canary rock/said) = 1"), 0);
	sshd_stop(d);
}

static void
only_a_password_is_kept(void **state)
{
	static const char *const passwords[] = { "Password: ", "LDAP Password: ",
						 "Password for coder@CORP.EXAMPLE: " };
	static const char *const others[] = { "Verification code: ", "New password: ", "Passcode: ",
					      "One-time password (OATH) for `ops': " };

	(void)state;
	for (size_t i = 0; i < sizeof passwords / sizeof *passwords; i++)
		assert_true(prompt_wants_password(passwords[i]));
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		assert_false(prompt_wants_password(others[i]));
}

static void
a_controller_is_tried_with_the_domain_password(void **state)
{
	static const char *const changed[] = { "secret:login:node", "former",
					       "secret:domain.admin", PASSWORD, NULL };
	struct sshd *d = password_server("PasswordAuthentication yes\n");
	struct bssh_params p = sshd_params(d);

	(void)state;
	p.user = "rock";
	p.key = NULL;
	fresh_front(changed);
	assert_int_equal(try_login(&p), E_AUTH);
	p.controller = true;
	fresh_front(changed);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 2);
	sshd_stop(d);
}

static void
prompts_are_answered(void **state)
{
	static const char *const right[] = { "secret:login:node", PASSWORD, NULL };
	static const char *const wrong[] = { "secret:login:node", "wrong", NULL };
	struct sshd *d = password_server("KbdInteractiveAuthentication yes\n"
					 "PasswordAuthentication no\nUsePAM yes\n");
	struct bssh_params p = sshd_params(d);

	(void)state;
	p.user = "rock";
	p.key = NULL;
	fresh_front(right);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 1);
	fresh_front(wrong);
	assert_int_equal(try_login(&p), E_AUTH);
	sshd_stop(d);
}

static void
two_ways_in_one_login(void **state)
{
	static const char *const right[] = { "secret:login:node", PASSWORD, NULL };
	struct sshd *d = password_server("AuthenticationMethods publickey,password\n"
					 "PasswordAuthentication yes\n");
	struct bssh_params p = sshd_params(d);

	(void)state;
	p.user = "rock";
	fresh_front(right);
	assert_int_equal(try_login(&p), 0);
	assert_int_equal(front.asked[ASK_SECRET], 1);
	fresh_front(NULL);
	assert_int_equal(try_login(&p), E_AUTH);
	sshd_stop(d);
}

static void
sudo_by_nonce(void **state)
{
	static const char *const right[] = { "secret:sudo:node", PASSWORD, NULL };
	static const char *const wrong[] = { "secret:sudo:node", "wrong", NULL };
	static const char script[] = "id -un; cat; cat /proc/[0-9]*/cmdline | grep -c 'canary.pas[s]'";
	struct sshd *d = password_server(NULL);
	struct bssh_params p = sshd_params(d);
	struct replies r;

	(void)state;
	if (access("/usr/bin/sudo", X_OK) < 0)
		unit_skip("there is no /usr/bin/sudo");
	p.sudo = true;
	p.user = "swing";
	fresh_front(right);
	assert_int_equal(try_script(&p, script, &r), 0);
	assert_string_equal(str_text(&r.out), "root\n0\n");
	assert_int_equal(front.asked[ASK_SECRET], 1);
	replies_free(&r);
	fresh_front(wrong);
	assert_int_equal(try_script(&p, script, &r), E_AUTH);
	assert_int_equal(r.out.len, 0);
	replies_free(&r);
	fresh_front(NULL);
	assert_int_equal(try_script(&p, script, &r), E_AUTH);
	replies_free(&r);

	/* without a password, none is asked for and none is sent */
	p.user = "rock";
	fresh_front(right);
	assert_int_equal(try_script(&p, script, &r), 0);
	assert_string_equal(str_text(&r.out), "root\n0\n");
	assert_int_equal(front.asked[ASK_SECRET], 0);
	replies_free(&r);

	/* who may not use it at all is told so */
	p.user = "swing";
	assert_int_equal(sshd_run("sed -i '/^swing/d' sudoers && cat sudoers >/dev/null"), 0);
	sshd_run("umount /etc/sudoers && mount --bind sudoers /etc/sudoers");
	fresh_front(right);
	assert_int_equal(try_script(&p, script, &r), E_AUTH);
	assert_non_null(strstr(r.err.what, "sudo"));
	print_message("# %s\n", r.err.what);
	replies_free(&r);
	sshd_stop(d);
}

static int
setup(void **state)
{
	(void)state;
	fixture_start("PasswordAuthentication no\nKbdInteractiveAuthentication no\n");
	return 0;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(default_keys),
		cmocka_unit_test(a_wrong_key_is_told),
		cmocka_unit_test(a_key_that_others_can_read_is_refused),
		cmocka_unit_test(an_agent_with_many_keys),
		cmocka_unit_test(the_configuration_of_ssh),
		cmocka_unit_test(a_penalty_is_waited_for),
		cmocka_unit_test(a_slow_answer_is_no_refusal),
		cmocka_unit_test(an_encrypted_key_asks_for_its_passphrase),
		cmocka_unit_test(a_certificate_beside_the_key),
		cmocka_unit_test(the_agent),
		cmocka_unit_test(an_agent_that_refuses_to_sign),
		cmocka_unit_test(an_unusable_key_is_not_taken_for_encrypted),
		cmocka_unit_test(a_password_is_asked_once),
		cmocka_unit_test(a_password_is_kept_for_its_own_user),
		cmocka_unit_test(refusals_name_their_cause),
		cmocka_unit_test(sudo_is_asked_for_its_own_password),
		cmocka_unit_test(only_a_password_is_kept),
		cmocka_unit_test(a_controller_is_tried_with_the_domain_password),
		cmocka_unit_test(prompts_are_answered),
		cmocka_unit_test(two_ways_in_one_login),
		cmocka_unit_test(sudo_by_nonce),
	};

	if (!sshd_is_there())
		return unit_skip_all("there is no /usr/sbin/sshd");
	return cmocka_run_group_tests(tests, setup, fixture_teardown);
}
