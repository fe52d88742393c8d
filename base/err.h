/* One error type: a code, what failed, and what the reader can do next. No heap. */
#ifndef BASE_ERR_H
#define BASE_ERR_H

#include <errno.h>

/* Private codes, beside negative errno values. */
enum {
	E_AUTH = -1001,      /* the node refused every way to log in */
	E_HOSTKEY = -1002,   /* the host key is not the known one, or is revoked */
	E_REMOTE = -1003,    /* the remote side answered something that makes no sense */
	E_STEP = -1004,      /* a step's files are wrong */
	E_TIMEOUT = -1005,   /* a deadline passed */
	E_CANCELLED = -1006, /* the user or the program gave up on it */
	E_LOST = -1007,      /* the connection went away */
	E_INPUT = -1008,     /* the user's input is wrong: exit code 2 */
	E_BUSY = -1009,      /* another console holds the lock */
};

/* What a program may need to know of an error. Its texts are translated, so none reads those. */
enum err_flaw {
	FLAW_OTHER,
	FLAW_DUPLICATE,   /* a section or key is there twice */
	FLAW_MISSING_KEY, /* `word` is the key */
	FLAW_MISSPELT,    /* `word` was typed, and `meant` is near it */
	FLAW_MANY,        /* it has more causes than `what` has room for */
	FLAW_NO_SUDO,     /* the node has no sudo, or not for this user */
};

/* Room for a long path, a node's answer and their French. A longer text ends in an ellipsis. */
enum { ERR_WHAT_SIZE = 1536, ERR_HINT_SIZE = 768 };

struct err {
	int code;                 /* 0 = no error; else one of the above or -errno */
	char what[ERR_WHAT_SIZE]; /* "cannot open 'x': no such file": no capital, no full stop */
	char hint[ERR_HINT_SIZE]; /* the next action, a sentence; may be empty */
	enum err_flaw flaw;
	char word[80], meant[80];
};

/* All take e == NULL. err_set replaces what was there and returns code, so that
 * `return err_set(e, -EINVAL, …)` is one line. */
int err_set(struct err *e, int code, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
int err_sys(struct err *e, int errnum, const char *fmt, ...)
	__attribute__((format(printf, 3, 4))); /* appends ": strerror" ; returns -errnum */
void err_hint(struct err *e, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void err_prefix(struct err *e, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* The text without "PREFIX: ", in any language; the whole text if it does not begin so. */
const char *err_unprefixed(const char *what, const char *prefix);
/* After err_set(): the hint "Did you mean…?", and FLAW_MISSPELT. */
void err_suggest(struct err *e, const char *typed, const char *meant);
/* E_INPUT with FLAW_MISSING_KEY. */
int err_missing_key(struct err *e, const char *key, const char *hint);

#endif
