/* Logging in: key exchange, host key, then the agent and keys, then passwords. All of it blocks,
 * and runs in a thread of its own. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"
#include "base/nls.h"

bool
auth_is_cancelled(const struct auth *u)
{
	return !ssh_is_connected(u->session) || attempt_is_cancelled(u->a);
}

/* ---- passwords -------------------------------------------------------------------------- */

static bool
login_is_root(const struct login *l)
{
	return l->shell == WIRE_SH && !strcmp(l->user, "root");
}

static char *
ask_password(struct auth *u, const char *prompt, bool again)
{
	CLEANUP(freep) char *id = xasprintf("secret:login:%s", u->login->name);
	CLEANUP(freep) char *title =
		xasprintf(_("Password of '%s' on %s"), u->login->user, u->login->name);
	const char *refused = login_is_root(u->login)
		? _("Refused. Debian also refuses root's right password over SSH.")
		: _("Wrong password.");

	return attempt_ask(u->a, ASK_SECRET, id, title, again ? refused : prompt, again);
}

/* Also ends the tries when the same wrong password comes twice: nobody typed that. */
static bool
password_is_new(struct auth *u, char **last, char *password)
{
	bool same = password && *last && strcmp(*last, password) == 0;

	secret_free(*last);
	*last = password;
	if (!password)
		u->declined = true;
	return password && !same;
}

static int
password_try(struct auth *u)
{
	char *password = NULL;
	int i, rc = SSH_AUTH_DENIED;

	for (i = 0; i < BSSH_TRIES_MAX && rc == SSH_AUTH_DENIED && !auth_is_cancelled(u); i++) {
		if (!password_is_new(u, &password, ask_password(u, NULL, i > 0)))
			break;
		rc = ssh_userauth_password(u->session, NULL, password);
		u->wrong = rc == SSH_AUTH_DENIED;
	}
	if (rc == SSH_AUTH_SUCCESS || rc == SSH_AUTH_PARTIAL) {
		u->password = password;
		return rc;
	}
	secret_free(password);
	return rc;
}

/* Other prompts (a code, a new password) are asked as they come, and never kept. */
static char *
ask_prompt(struct auth *u, const char *prompt, bool echo)
{
	CLEANUP(freep) char *id = xasprintf("login:prompt:%s", u->login->name);
	CLEANUP(freep) char *title =
		xasprintf(_("Login prompt from %s for '%s'"), u->login->name, u->login->user);

	return attempt_ask(u->a, echo ? ASK_TEXT : ASK_SECRET, id, title, prompt, true);
}

bool
prompt_wants_password(const char *prompt)
{
	static const char *const others[] = { "one-time", "one time", "otp", "oath", "token",
					      "code", "new " };
	const char *user = strstr(prompt, " for "), *at;

	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if ((at = strcasestr(prompt, others[i])) && (!user || at < user) && !strchr(at, '@'))
			return false;
	return strcasestr(prompt, "passw") || strcasestr(prompt, "mot de passe");
}

/* One round of prompts. asked: the password has been asked for. False when the user gave up. */
static bool
prompts_answer(struct auth *u, bool *asked, char **last, bool again)
{
	int n = ssh_userauth_kbdint_getnprompts(u->session), i;

	for (i = 0; i < n; i++) {
		char echo = 0;
		const char *prompt = ssh_userauth_kbdint_getprompt(u->session, (unsigned)i, &echo);
		bool password = !*asked && !echo && prompt_wants_password(prompt);
		char *answer = password ? ask_password(u, prompt, again)
					: ask_prompt(u, prompt, echo);
		bool given = answer;

		*asked |= password;
		if (given)
			ssh_userauth_kbdint_setanswer(u->session, (unsigned)i, answer);
		if (password)
			given = password_is_new(u, last, answer);
		else
			secret_free(answer);
		if (!given)
			return false;
	}
	return true;
}

static int
dialogue_once(struct auth *u, char **last, bool again)
{
	int rc = ssh_userauth_kbdint(u->session, NULL, NULL), round;
	bool asked = false;

	for (round = 0; rc == SSH_AUTH_INFO && round < 16 && !auth_is_cancelled(u); round++) {
		if (!prompts_answer(u, &asked, last, again)) {
			u->wrong = again;
			u->declined = !again;
			return SSH_AUTH_ERROR;
		}
		rc = ssh_userauth_kbdint(u->session, NULL, NULL);
	}
	return rc;
}

static int
dialogue_try(struct auth *u)
{
	char *last = NULL;
	int i, rc = SSH_AUTH_DENIED;

	for (i = 0; i < BSSH_TRIES_MAX && rc == SSH_AUTH_DENIED && !auth_is_cancelled(u); i++) {
		rc = dialogue_once(u, &last, i > 0);
		u->wrong |= rc == SSH_AUTH_DENIED;
	}
	if (rc == SSH_AUTH_SUCCESS && last)
		u->password = last;
	else
		secret_free(last);
	return rc;
}

/* ---- the whole -------------------------------------------------------------------------- */

/* libssh says with either of two codes that the time was up while the node thought about the last try. */
static bool
auth_is_unanswered(const struct auth *u, int rc)
{
	return (rc == SSH_AUTH_AGAIN || rc == SSH_AUTH_ERROR) && !u->wrong && !u->declined;
}

/* Debian's PermitRootLogin prohibit-password refuses the right password like a wrong one. */
static void
password_hint(const struct auth *u)
{
	if (login_is_root(u->login))
		err_hint(u->err, _("Debian refuses root's password over SSH, also the right one. "
				   "Authorize your key for root ('bascule new USER@HOST "
				   "--install-key'), or set ssh.user and ssh.sudo."));
	else
		err_hint(u->err, _("The password was rejected: check the user name and try again."));
}

static int
auth_fail(struct auth *u, int rc)
{
	const struct login *l = u->login;
	int code;

	if (!ssh_is_connected(u->session)) {
		code = err_set(u->err, -ECONNRESET,
			       _("'%s' closed the connection during login: %s"),
			       l->name, ssh_get_error(u->session));
		if (!auth_keys_hint(u))
			err_hint(u->err, _("Check its sshd log; it may limit logins "
					   "(MaxStartups, MaxAuthTries). If you have many "
					   "keys, set ssh.key to the right one."));
		return code;
	}
	if (auth_is_unanswered(u, rc))
		return login_stalled(l, u->err);
	code = err_set(u->err, E_AUTH, _("'%s' denied SSH access to user '%s'"), l->name, l->user);
	if (u->wrong)
		password_hint(u);
	else if (auth_keys_hint(u))
		return code;
	else if (u->declined)
		err_hint(u->err, _("The server requires a password, and none was provided."));
	else if (u->methods & (SSH_AUTH_METHOD_PASSWORD | SSH_AUTH_METHOD_INTERACTIVE))
		err_hint(u->err,
			 _("No key was accepted: add yours to authorized_keys on the node."));
	else
		err_hint(u->err, _("The server accepts only keys: add yours to its "
				   "authorized_keys, or set ssh.key to another key."));
	return code;
}

/* The methods that are left, in order; a partial success asks for another way. */
static int
methods_try(struct auth *u)
{
	static const struct {
		int method;
		int (*run)(struct auth *u);
	} methods[] = {
		{ SSH_AUTH_METHOD_PUBLICKEY, auth_keys_try },
		{ SSH_AUTH_METHOD_PASSWORD, password_try },
		{ SSH_AUTH_METHOD_INTERACTIVE, dialogue_try },
	};
	int rc = SSH_AUTH_DENIED;
	size_t i;

	for (i = 0; i < sizeof methods / sizeof *methods && rc == SSH_AUTH_DENIED; i++) {
		if (u->wrong || u->declined)
			break;
		if (u->methods & methods[i].method && !auth_is_cancelled(u))
			rc = methods[i].run(u);
	}
	return rc;
}

static int
log_in(struct auth *u)
{
	int rc = ssh_userauth_none(u->session, NULL), parts;

	for (parts = 0; parts < 4 && rc != SSH_AUTH_SUCCESS && !auth_is_cancelled(u); parts++) {
		if (parts && rc != SSH_AUTH_PARTIAL)
			break;
		u->methods = ssh_userauth_list(u->session, NULL);
		rc = methods_try(u);
	}
	return rc == SSH_AUTH_SUCCESS ? 0 : auth_fail(u, rc);
}

/* libssh reads no configuration file: ssh itself was asked before. The known hosts are ours to judge, so libssh is
 * shown none. */
static void
set_options(ssh_session session, const struct login *l, int fd, const char *algorithms)
{
	const long timeout_s = (l->login_ms + 999) / 1000;
	const int no = 0;

	ssh_options_set(session, SSH_OPTIONS_PROCESS_CONFIG, &no);
	ssh_options_set(session, SSH_OPTIONS_HOST, l->host);
	ssh_options_set(session, SSH_OPTIONS_PORT, &l->port);
	ssh_options_set(session, SSH_OPTIONS_USER, l->user);
	ssh_options_set(session, SSH_OPTIONS_FD, &fd);
	ssh_options_set(session, SSH_OPTIONS_TIMEOUT, &timeout_s);
	ssh_options_set(session, SSH_OPTIONS_KNOWNHOSTS, "/dev/null");
	ssh_options_set(session, SSH_OPTIONS_GLOBAL_KNOWNHOSTS, "/dev/null");
	ssh_options_set(session, SSH_OPTIONS_HOSTKEYS, algorithms);
	ssh_options_set(session, SSH_OPTIONS_REKEY_DATA, &l->rekey_bytes);
	if (l->rsa_bits)
		ssh_options_set(session, SSH_OPTIONS_RSA_MIN_SIZE, &l->rsa_bits);
}

/* OpenSSH 9.8 and later say this, and hang up, where logins from the same address have failed before. */
static int
penalty_check(const struct login *l, int fd, struct err *err)
{
	static const char words[] = "Not allowed at this time";
	char said[sizeof words - 1];

	if (recv(fd, said, sizeof said, MSG_PEEK | MSG_DONTWAIT) != (ssize_t)sizeof said ||
	    memcmp(said, words, sizeof said) != 0)
		return 0;
	err_set(err, -EBUSY, _("'%s' is temporarily blocking this host after failed logins"),
		l->name);
	err_hint(err,
		 _("Wait a few minutes, or restart its sshd. PerSourcePenalties in its sshd_config sets the duration."));
	return -EBUSY;
}

static int
handshake(ssh_session session, const struct login *l, struct err *err)
{
	int code;

	if (ssh_connect(session) == SSH_OK)
		return 0;
	if (strstr(ssh_get_error(session), "host key algo") || strstr(ssh_get_error(session), "RSA_MIN_SIZE")) {
		err_set(err, E_HOSTKEY, _("'%s' has no host key of an allowed type: %s"), l->name,
			ssh_get_error(session));
		err_hint(err, _("See HostKeyAlgorithms and RequiredRSASize in ~/.ssh/config."));
		return E_HOSTKEY;
	}
	if (strstr(ssh_get_error(session), "Timeout connecting"))
		return login_stalled(l, err);
	code = err_set(err, -EPROTO, _("'%s' (%s port %d) does not answer as an SSH server: %s"),
		       l->name, l->host, l->port, ssh_get_error(session));
	err_hint(err, _("Check the port number and the node's sshd log."));
	return code;
}

static int
auth_session(struct attempt *a, const struct login *l, ssh_session session,
	     struct known_keys *known, char **ret_password, struct err *err)
{
	struct auth u = { .a = a, .login = l, .session = session, .err = err };
	int rc = handshake(session, l, err);

	if (rc == 0)
		rc = hostkey_check(a, l, known, session, err);
	if (rc == 0)
		rc = log_in(&u);
	*ret_password = u.password;
	return rc;
}

ssh_session
auth_run(struct attempt *a, const struct login *l, int take_fd, char **ret_password,
	 struct err *err)
{
	CLEAN_STR algorithms = STR_INIT(4096);
	struct known_keys known = { 0 };
	ssh_session session;
	int rc = penalty_check(l, take_fd, err);

	if (rc == 0)
		rc = known_keys_read(&known, l, err);
	if (rc == 0)
		rc = known_keys_order(&known, l, &algorithms, err);
	if (rc < 0) {
		close(take_fd);
		known_keys_done(&known);
		return NULL;
	}
	session = ssh_new();
	set_options(session, l, take_fd, str_text(&algorithms));
	rc = auth_session(a, l, session, &known, ret_password, err);
	known_keys_done(&known);
	if (rc == 0)
		return session;
	auth_end(session); /* in the thread that made it */
	return NULL;
}

void
auth_end(ssh_session session)
{
	int none = -1;

	/* since 0.11 the library leaves a socket open that it was given: now it has none of ours */
	ssh_options_set(session, SSH_OPTIONS_FD, &none);
	ssh_silent_disconnect(session);
	ssh_free(session);
}
