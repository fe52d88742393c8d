/* The part of a connection that blocks, and so runs in a thread: key exchange, the host key,
 * logging in. It owns copies of all it uses and reaches the rest by questions only. */
#ifndef BACKENDS_SSHAUTH_H
#define BACKENDS_SSHAUTH_H

#include "backends/ssh/sshinner.h"

struct attempt;

/* A question from the thread; waits for the answer. NULL = declined or cancelled. The caller ends
 * it with secret_free(). `again`: an earlier answer was wrong, so none that is kept will do. */
char *attempt_ask(struct attempt *a, enum ask_type type, const char *id, const char *title,
		  const char *text, bool again);
bool attempt_is_cancelled(struct attempt *a);

/* sshauth.c: from a connected socket to a session that is logged in. NULL and err. */
ssh_session auth_run(struct attempt *a, const struct login *login, int take_fd,
		     char **ret_password, struct err *err);
/* Ends such a session and its socket. A hung node does not hold it up. */
void auth_end(ssh_session session);

/* Signatures tried before the server's usual limit of six attempts is near. */
enum { KEYS_MAX = 5 };

/* One login, as sshauth.c and sshkeys.c share it. */
struct auth {
	struct attempt *a;
	const struct login *login;
	ssh_session session;
	int methods;
	unsigned tried;   /* keys */
	bool declined;    /* the user was asked for a password or passphrase, and gave none */
	bool wrong;       /* … or a wrong password */
	struct err flaw;  /* its hint says why a key could not be used; the first one counts */
	size_t left;      /* keys of the agent that were not offered: the server would hang up */
	char *password;   /* the right one */
	struct err *err;
};

bool auth_is_cancelled(const struct auth *u);
/* True for the account's password, which alone is kept and offered to sudo. False for a code. */
bool prompt_wants_password(const char *prompt);

/* sshkeys.c: the agent and the key files. Returns an SSH_AUTH_ code. */
int auth_keys_try(struct auth *u);
/* Gives the error a hint about what stands in the way of keys; false if nothing is known. */
bool auth_keys_hint(const struct auth *u);

/* sshpublic.c */
enum { PUBLIC_MAX = 64 << 10 }; /* bytes of a public key or a certificate */
/* "KEY-cert.pub" or "KEY.pub"; NULL when there is none. */
ssh_key public_load(const char *file, const char *suffix, bool cert);
/* Lines of base64: the public keys that lie beside this key file, or in it. */
void public_add(struct str *out, const char *file);
struct cert {
	ssh_key key;
	struct str bytes; /* as the protocol has it */
};
struct certs {
	VEC(struct cert) all;
};
/* Those of CertificateFile that certify `key` (NULL = any), then the one beside key_file (may be
 * NULL). */
void certs_load(struct certs *list, const struct login *l, const char *key_file, ssh_key key);
void certs_done(struct certs *list);
/* Does it certify this public key, given as the protocol has it? */
bool cert_is_of(const struct str *cert, const char *key, size_t n);

/* sshagent.c */
struct agent_want {
	const char *named; /* public keys, as files have them: these come first */
	bool only;         /* … and no other */
	const struct certs *certs; /* offered before all, where the agent has their keys */
	size_t most;
	const char *socket; /* NULL = the one of SSH_AUTH_SOCK */
	int refusals;       /* an eventfd that counts the signatures which the agent refuses */
};
/* A descriptor that speaks as the user's agent does, with these keys alone; -1 = there is none. ret_left: how many
 * it has beyond them. */
int agent_open(const struct agent_want *want, size_t *ret_left);

/* sshstranger.c: may this be somebody else's machine, at an address of the example files? */
extern const char stranger_id[]; /* of the question */
bool stranger_maybe(const struct login *login);
void stranger_agree(void); /* the loop's, as stranger_maybe() */
/* In the thread. 0: its key is known, or a person has said that it is theirs; else E_HOSTKEY. */
int stranger_ask(struct attempt *a, const struct login *login, struct err *err);

/* hostkey.c */
struct known_key {
	char *type, *blob; /* "ssh-ed25519", base64 */
	char *file;
	bool revoked;
};
struct known_keys {
	VEC(struct known_key) keys;
	char *name; /* "host" or "[host]:port" */
	char *store; /* the file that new keys are written to */
};

/* What the files say of this host. -ENOENT and err without an ssh-keygen to ask. */
int known_keys_read(struct known_keys *k, const struct login *login, struct err *err);
void known_keys_done(struct known_keys *k);
/* Algorithms for the key exchange, those of known keys first. E_HOSTKEY when none is allowed. */
int known_keys_order(const struct known_keys *k, const struct login *login, struct str *out, struct err *err);
/* 0, or E_HOSTKEY. Asks on first contact, and then remembers the key. */
int hostkey_check(struct attempt *a, const struct login *login, struct known_keys *k,
		  ssh_session session, struct err *err);

#endif
