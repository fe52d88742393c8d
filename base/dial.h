/* A connection to the first of some addresses that takes one. */
#ifndef BASE_DIAL_H
#define BASE_DIAL_H

#include <netdb.h>
#include <stdbool.h>

#include "base/loop.h"

struct dial;

struct dial_how {
	int limit_ms;     /* for each address; 0 = none */
	bool last_waits;  /* … but for the last one: whoever dials has a limit of its own */
	bool they_begin;  /* the other side speaks first: only that makes it a connection */
	int slow_ms;      /* added to the limit once somebody has taken the connection */
};

/* take_fd: not blocking; or -1 and why not, an errno (ENOMSG: it was taken, but nothing was said in time). By then
 * the dial is gone. */
typedef void (*dial_fn)(void *ctx, int take_fd, int errnum);
/* The addresses are borrowed until the end. Never calls back before it returned. */
struct dial *dial_new(struct loop *l, const struct addrinfo *addrs, const struct dial_how *how, dial_fn done,
		      void *ctx);
struct dial *dial_free(struct dial *d); /* returns NULL */

#endif
