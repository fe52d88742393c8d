/* Connections that outlive a run, so that the runs of one action log in to each node once. */
#ifndef ENGINE_LINKPOOL_H
#define ENGINE_LINKPOOL_H

#include "engine/port/transport.h"

struct node;
struct run;

struct link_pool *link_pool_new(void);
/* Closes the idle connections, and returns NULL. Its runs must have been freed. */
struct link_pool *link_pool_free(struct link_pool *pool);

/* Like connect() of the run's services, but takes an idle connection from r->opts.pool if there is
 * one. The transport has no shell. Its close() really closes it. */
struct transport *link_pool_connect(struct run *r, const struct node *node, struct err *err);
/* Gives such a transport back. It is closed unless it is up, idle and has never failed. */
void link_pool_release(struct transport *t);

#endif
