/* The transport to a node over SSH. */
#ifndef BACKENDS_SSH_H
#define BACKENDS_SSH_H

#include <stdbool.h>
#include "backends/ssh/wire.h"
#include "base/loop.h"
#include "engine/port/ask.h"
#include "engine/port/transport.h"

/* How to reach and enter one node. Everything is copied by bssh_new(); 0 and NULL are defaults. */
struct bssh_params {
	const char *name;        /* the node's name in questions and messages; NULL = host */
	const char *host;        /* name or address, without brackets */
	int port;                /* 22 */
	const char *user;        /* NULL = the usual one */
	const char *usual;       /* root */
	const char *key;         /* private key file; NULL = the agent and ~/.ssh/id_* */
	const char *known_hosts; /* instead of ~/.ssh/known_hosts; the system's files count as well */
	bool config;             /* ~/.ssh/config is asked for what is not said here */
	const struct bssh_params *jump; /* the machine to go through, which may have its own */
	enum wire_shell shell;
	bool sudo;               /* become root by sudo, unless the user is root */
	bool controller;         /* creating the domain sets its password to domain.admin */
	int family;              /* AF_INET, AF_INET6; 0 = any */
	int connect_ms;          /* 10000: for each address */
	int login_ms;            /* 60000: for each wait, once the connection is taken */
	int silent_ms;           /* 3000: the link is then called silent */
	int lost_ms;             /* 30000: … and then lost */
	int shell_ms;            /* 60000, for PowerShell 120000: until the first shell runs */
	uint64_t rekey_bytes;    /* between key exchanges; 0 = as the cipher needs */
};

/* Connects when first used. Freed by its ops' close(). The asker must outlive it. */
struct transport *bssh_new(struct loop *l, const struct bssh_params *params,
			   const struct asker *asker);

/* "0.10.6": the version of libssh. */
const char *bssh_version(void);

/* The service windows_check of engine/port/services.h. */
struct wincheck;
int bssh_check_windows(struct loop *l, const struct wincheck *spec, struct err *err);

/* Wipes the answers kept so that no password is asked twice. */
void bssh_forget_answers(void);

#endif
