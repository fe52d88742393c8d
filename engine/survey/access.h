/* From typed addresses to a login as root or an administrator, on real machines: their host keys,
 * su or sudo, and the user's public key. */
#ifndef ENGINE_ACCESS_H
#define ENGINE_ACCESS_H

#include "engine/port/services.h"

enum { ACCESS_PASSWORD_SIZE = 256, ACCESS_KEY_SIZE = 96 };

enum access_state {
	ACCESS_SCANNING, /* its host key is being read */
	ACCESS_UNSEEN,   /* that has failed */
	ACCESS_READY,    /* the key is known, or is in `new_key` */
	ACCESS_BUSY,
	ACCESS_FAILED,
	ACCESS_OK,
};

struct access_host {
	char name[NAME_SIZE]; /* in messages */
	enum access_state state;
	char new_key[ACCESS_KEY_SIZE]; /* "ssh-ed25519 SHA256:…", if it was not known; else "" */
	bool trusted;                  /* the user has accepted new_key */
	struct err err;                /* if UNSEEN or FAILED */
	bool wants_root_password;      /* that error can be fixed with it */
	/* If OK: */
	struct ssh_login ssh; /* how it is entered from now on */
	char about[96];       /* "kvm-a, Debian 13", cleaned */
	bool by_key;          /* no password is needed */
};

struct access_login {
	char user[NAME_SIZE]; /* "" = root or Administrator. USER@ in an address counts first */
	char password[ACCESS_PASSWORD_SIZE];
	char root_password[ACCESS_PASSWORD_SIZE]; /* for su; "" = sudo */
	bool install_key;
};

struct access_setup {
	enum platform platform;
	const struct asker *asker;
	bool asks; /* host keys and passwords are questions too, and nothing is scanned */
	void (*changed)(void *ctx); /* from the loop, after a host's state has changed */
	void *ctx;
};

struct access;

struct access *access_new(struct loop *l, const struct services *sv,
			  const struct access_setup *setup);
struct access *access_free(struct access *a); /* no question may be open. Returns NULL */

/* Sets the hosts, each [NAME=][USER@]HOST[:PORT], and reads the host keys that were not seen yet.
 * A host that stays keeps its state. E_INPUT if a word is wrong; nothing changes then. */
int access_hosts_set(struct access *a, const char *const *words, size_t n, struct err *err);
size_t access_count(const struct access *a);
const struct access_host *access_at(const struct access *a, size_t i);
size_t access_count_in(const struct access *a, enum access_state state);
bool access_is_busy(const struct access *a);
/* Accepts the new keys that have been seen so far, or takes that back. */
void access_trust(struct access *a, bool trusted);
bool access_lacks_trust(const struct access *a);
/* Logs in to the hosts that are READY or FAILED. Nothing is sent to one whose key is not trusted.
 * Returns 0, or an error if the user's key can be neither read nor made. */
int access_connect(struct access *a, const struct access_login *login, struct err *err);
/* Ends all connections. The caller answers open questions with NULL afterwards. */
void access_stop(struct access *a);

/* accesskey.c */
struct access_key {
	char path[32]; /* of the private key, beginning with ~/ */
	bool exists;
	bool usual; /* ssh tries it without being told */
};
void access_key_find(struct access_key *ret);
/* "Let root log in with my key, ~/.ssh/id_ed25519.pub": what install_key does. */
void access_key_label(enum platform platform, char *out, size_t size);
/* Appends the public key as a line of authorized_keys. A key that does not exist is made first. */
int access_key_read(struct access_key *key, struct str *out, struct err *err);

#endif
