/* Logging in with the agent and key files, and why a key could not be used. It runs in the thread
 * of sshauth.c. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"

#define flaw_note(u, ...) (*(u)->flaw.hint ? (void)0 : err_hint(&(u)->flaw, __VA_ARGS__))

struct passphrase {
	struct auth *u;
	char *text; /* NULL = none asked yet */
	bool wanted; /* the key is encrypted */
};

/* libssh calls this for an encrypted key; without a passphrase the file is merely found out. */
static int
give_passphrase(const char *prompt, char *buf, size_t size, int echo, int verify, void *ctx)
{
	struct passphrase *p = ctx;

	(void)prompt, (void)echo, (void)verify;
	p->wanted = true;
	if (!p->text || !str_put(buf, size, p->text))
		return -1;
	return 0;
}

static ssh_key
key_load(const char *file, struct passphrase *p)
{
	ssh_key key = NULL;

	if (ssh_pki_import_privkey_file(file, NULL, give_passphrase, p, &key) != SSH_OK)
		return NULL;
	return key;
}

static ssh_key
key_ask(struct auth *u, const char *file)
{
	struct passphrase p = { .u = u };
	CLEANUP(freep) char *id = xasprintf("secret:key:%s", file);
	CLEANUP(freep) char *title = xasprintf(_("Passphrase for key %s"), file);
	ssh_key key = NULL;
	int i;

	for (i = 0; i < BSSH_TRIES_MAX && !key && !auth_is_cancelled(u); i++) {
		p.text = attempt_ask(u->a, ASK_SECRET, id, title,
				     i ? _("Wrong passphrase.") : NULL, i > 0);
		if (!p.text) {
			u->declined = true;
			break;
		}
		key = key_load(file, &p);
		p.text = secret_free(p.text);
	}
	if (!key)
		flaw_note(u, i ? _("The passphrase of %s was wrong.")
			       : _("The key %s needs its passphrase, or load it with ssh-add."),
			  file);
	return key;
}

static int
key_sign(struct auth *u, ssh_key key)
{
	if (u->tried++ >= KEYS_MAX)
		return SSH_AUTH_DENIED;
	return ssh_userauth_publickey(u->session, NULL, key);
}

static int
cert_try(struct auth *u, const char *file, ssh_key key)
{
	CLEANUP(certs_done) struct certs certs = { 0 };
	int rc = SSH_AUTH_DENIED;

	certs_load(&certs, u->login, file, key);
	for (size_t i = 0; i < certs.all.n && rc == SSH_AUTH_DENIED; i++) {
		ssh_key both = ssh_key_dup(key);

		if (both && ssh_pki_copy_cert_to_privkey(certs.all.at[i].key, both) == SSH_OK)
			rc = key_sign(u, both);
		ssh_key_free(both);
	}
	return rc;
}

static bool
node_accepts(struct auth *u, ssh_key key)
{
	return ssh_userauth_try_publickey(u->session, NULL, key) == SSH_AUTH_SUCCESS;
}

/* Nobody is asked for the passphrase of a key that the node does not want. */
static bool
key_is_wanted(struct auth *u, const char *file)
{
	CLEANUP(certs_done) struct certs certs = { 0 };
	ssh_key pub = public_load(file, ".pub", false);
	bool wanted = !pub || node_accepts(u, pub);

	certs_load(&certs, u->login, file, pub);
	for (size_t i = 0; i < certs.all.n && !wanted; i++)
		wanted = node_accepts(u, certs.all.at[i].key);
	ssh_key_free(pub);
	return wanted;
}

/* As ssh sees it: a key of ours that others can read is no secret any more. */
static bool
key_is_private(struct auth *u, const char *file)
{
	struct stat st;

	if (stat(file, &st) < 0 || st.st_uid != getuid() || !(st.st_mode & 077))
		return true;
	flaw_note(u, _("The key %s was ignored because other users can read it: "
		       "protect it with chmod 600."), file);
	return false;
}

/* Only ssh's own programs can ask a FIDO token to sign. */
static bool
is_on_token(ssh_key key)
{
	const char *type = key ? ssh_key_type_to_char(ssh_key_type(key)) : NULL;

	return type && str_starts(type, "sk-");
}

static bool
file_is_on_token(const char *file)
{
	ssh_key pub = public_load(file, ".pub", false);
	bool token = is_on_token(pub);

	ssh_key_free(pub);
	return token;
}

static void
unusable_note(struct auth *u, const char *file, bool token)
{
	CLEAN_STR text = STR_INIT(PUBLIC_MAX);

	file_read(file, &text, NULL);
	if (token)
		flaw_note(u, _("The key %s is on a security token: load it with ssh-add."), file);
	else if (str_starts(str_text(&text), "PuTTY-User-Key-File"))
		flaw_note(u, _("%s is in PuTTY's format. Convert it: puttygen KEY.ppk -O "
			       "private-openssh -o KEY"), file);
	else
		flaw_note(u, _("%s is no private key that bascule can read. If ssh can use it, "
			       "load it with ssh-add."), file);
	str_wipe(&text);
}

/* NULL if the file cannot sign. With `ask`, the user is asked for a passphrase, or told why. */
static ssh_key
key_open(struct auth *u, const char *file, bool ask)
{
	struct passphrase none = { .u = u };
	ssh_key key = key_load(file, &none);
	bool token = is_on_token(key) || file_is_on_token(file);

	if (key && !token)
		return key;
	ssh_key_free(key);
	if (!ask || !key_is_wanted(u, file))
		return NULL;
	if (none.wanted && !token)
		return key_ask(u, file);
	unusable_note(u, file, token);
	return NULL;
}

static int
key_try(struct auth *u, const char *file, bool ask)
{
	ssh_key key;
	int rc;

	if (access(file, R_OK) < 0 || !key_is_private(u, file))
		return SSH_AUTH_DENIED;
	key = key_open(u, file, ask);
	if (!key)
		return SSH_AUTH_DENIED;
	rc = cert_try(u, file, key);
	if (rc == SSH_AUTH_DENIED && !auth_is_cancelled(u))
		rc = key_sign(u, key);
	ssh_key_free(key);
	return rc;
}

/* Lines: the key files that the cluster file or ~/.ssh/config names, else the usual ones. */
static char *
key_files(const struct login *l)
{
	static const char *const usual[] = { "ed25519", "ecdsa", "rsa", "ed25519_sk", "ecdsa_sk" };
	const char *home = getenv("HOME");
	struct str files = STR_INIT(64 << 10);

	if (l->key || l->keys)
		return xstrdup(l->key ? l->key : l->keys);
	if (!home)
		return xstrdup("");
	for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
		str_addf(&files, "%s/.ssh/id_%s\n", home, usual[i]);
	return str_steal(&files);
}

static int
files_try(struct auth *u, bool ask)
{
	CLEANUP(freep) char *files = key_files(u->login);
	char *rest = files, *file;
	int rc = SSH_AUTH_DENIED;

	while (rc == SSH_AUTH_DENIED && (file = strsep(&rest, "\n")))
		if (*file && !auth_is_cancelled(u))
			rc = key_try(u, file, ask);
	return rc;
}

static int
agent_try(struct auth *u)
{
	CLEANUP(freep) char *files = key_files(u->login);
	CLEANUP(certs_done) struct certs certs = { 0 };
	CLEAN_STR named = STR_INIT(64 << 10);
	struct agent_want want = { .only = u->login->only_keys, .socket = u->login->agent };
	char *rest = files, *file;
	eventfd_t refused = 0;
	int fd, rc = SSH_AUTH_DENIED;

	while ((file = strsep(&rest, "\n")))
		if (*file)
			public_add(&named, file);
	certs_load(&certs, u->login, NULL, NULL);
	want.certs = &certs;
	want.named = str_text(&named);
	want.most = KEYS_MAX > u->tried ? KEYS_MAX - u->tried : 0;
	want.refusals = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	fd = auth_is_cancelled(u) || !want.most ? -1 : agent_open(&want, &u->left);
	if (fd >= 0 && ssh_set_agent_socket(u->session, fd) >= 0)
		rc = ssh_userauth_agent(u->session, NULL);
	eventfd_read(want.refusals, &refused);
	close(want.refusals);
	if (!refused || rc != SSH_AUTH_ERROR)
		return rc;
	flaw_note(u, _("The SSH agent refused to sign. "
		       "Confirm its prompt, unlock it, or touch the token."));
	return SSH_AUTH_DENIED;
}

/* What needs no user first. */
int
auth_keys_try(struct auth *u)
{
	bool named = u->login->key || u->login->keys;
	int rc = named ? files_try(u, false) : SSH_AUTH_DENIED;

	if (rc == SSH_AUTH_DENIED)
		rc = agent_try(u);
	if (rc == SSH_AUTH_DENIED && !named)
		rc = files_try(u, false);
	if (rc == SSH_AUTH_DENIED)
		rc = files_try(u, true);
	return rc;
}

bool
auth_keys_hint(const struct auth *u)
{
	const char *key = u->login->key;

	if (key && access(key, R_OK) < 0)
		err_hint(u->err, _("The key file %s (ssh.key) cannot be read: %s."), key,
			 strerror(errno));
	else if (*u->flaw.hint)
		err_hint(u->err, "%s", u->flaw.hint);
	else if (u->left)
		err_hint(u->err,
			 _("The SSH agent has more keys than the server allows attempts: set ssh.key to the right one."));
	else
		return false;
	return true;
}
