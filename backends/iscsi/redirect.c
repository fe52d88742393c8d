/* The way to the portal that a target has redirected a login to. */
#include "backends/iscsi/redirect.h"

#include <stdlib.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "engine/port/probe.h"

struct redirect {
	struct loop *loop;
	struct reach *reach;
	bool forwarding; /* a transport cannot be told to forget it: it is freed by the answer */
	struct err err;
	reach_fn done;   /* NULL = cancelled */
	void *ctx;
};

void
redirect_cancel(struct redirect *r)
{
	if (!r)
		return;
	r->done = NULL;
	if (r->forwarding)
		return;
	reach_cancel(r->reach);
	loop_forget(r->loop, r);
	free(r);
}

static void
on_reached(void *ctx, const char *address, const struct err *err)
{
	struct redirect *r = ctx;
	struct redirect ended = *r;

	free(r);
	ended.done(ended.ctx, address, err ? err : &ended.err);
}

static void
on_failed(void *ctx)
{
	on_reached(ctx, NULL, NULL);
}

static void
on_forwarded(void *ctx, int local_port, const struct err *err)
{
	struct redirect *r = ctx;

	r->forwarding = false;
	if (!r->done) {
		free(r);
	} else if (local_port) {
		r->reach = reach_start(r->loop, "127.0.0.1", local_port, on_reached, r);
	} else {
		r->err = *err;
		loop_defer(r->loop, on_failed, r);
	}
}

static void
forward_start(struct redirect *r, const struct redirect_route *route, const char *host, int port)
{
	struct transport *t = route->via ? route->via(route->ctx) : NULL;

	if (t && t->ops->forward) {
		r->forwarding = true;
		t->ops->forward(t, host, port, on_forwarded, r);
		return;
	}
	err_set(&r->err, E_REMOTE, _("no node is connected to forward the connection"));
	err_hint(&r->err, _("Probe one of the portals that the target itself lists."));
	loop_defer(r->loop, on_failed, r);
}

struct redirect *
redirect_start(struct loop *l, const char *portal, const struct redirect_route *route,
	       reach_fn done, void *ctx)
{
	struct redirect *r = xcalloc(1, sizeof *r);
	char host[256];
	int port;

	*r = (struct redirect){ .loop = l, .done = done, .ctx = ctx };
	if (probe_portal_parse(portal, host, &port, &r->err) || *host == '/') {
		err_set(&r->err, E_REMOTE, _("invalid portal address"));
		err_hint(&r->err, _("Check the log on the storage server."));
		loop_defer(l, on_failed, r);
	} else if (route->forwarded) {
		forward_start(r, route, host, port);
	} else {
		r->reach = reach_start(l, host, port, on_reached, r);
	}
	return r;
}
