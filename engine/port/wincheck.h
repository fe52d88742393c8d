/* The test of an SSH connection to Windows, for `doctor --windows`. */
#ifndef ENGINE_WINCHECK_H
#define ENGINE_WINCHECK_H

#include <stdbool.h>
#include "base/err.h"
#include "base/loop.h"
#include "base/str.h"
#include "engine/port/ask.h"

/* No member holds a name, an address or free text from the machine. */
struct wincheck_answer {
	const char *id;
	const char *found;    /* a fixed word or a number */
	const char *expected; /* NULL = bascule works with any answer */
	bool required;        /* without the expected one, bascule cannot work as documented */
	const char *hint;     /* translated, for another answer than the expected one */
	const char *measured; /* a number and its unit, or "" */
};

struct wincheck {
	const char *user, *host;
	int port;      /* 0 = as ~/.ssh/config says */
	bool with_job; /* also runs and removes a scheduled task */
	const char *account; /* of a domain, which also gets a task; or NULL */
	struct str password; /* of that account */
	const char *peer;    /* a second machine for that task to call, or NULL */
	struct asker asker;
	void (*on_answer)(void *ctx, const struct wincheck_answer *answer);
	void *ctx;
};

/* Sets user, host and port from USER@HOST[:PORT]. They borrow `text`, which is changed, and `host`.
 * Returns 0, or E_INPUT and err. */
int wincheck_parse(struct wincheck *check, char *text, char host[256], struct err *err);

/* Checks the names of the account and the peer, and runs the loop until the asker has given the
 * password, which the caller wipes. Returns 0, also without an account, or E_INPUT and err. */
int wincheck_account_ask(struct wincheck *check, struct loop *l, struct err *err);

#endif
