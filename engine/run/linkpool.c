/* A pooled connection wraps the real one, and passes its callbacks on to the current run. */
#include "engine/run/linkpool.h"

#include <stdlib.h>
#include "engine/run/runpriv.h"

struct pooled {
	struct transport base;
	struct transport_ops ops;
	struct transport *inner;
	struct link_pool *pool;
	const struct node *node;
	struct loop *loop;
	struct asker relay;
	const struct asker *asker; /* of the current run */
	unsigned running;
	bool up, spent;
};

struct link_pool {
	VEC(struct pooled *) idle;
};

struct exec {
	struct pooled *owner;
	struct exec_req req;
	struct exec *inner;
};

static void
on_question(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	ask_put(((struct pooled *)ctx)->asker, question, answer, answer_ctx);
}

static void
on_link(void *ctx, enum link_state state, const struct err *err)
{
	struct pooled *p = ctx;

	p->up = state == LINK_UP;
	if (p->base.on_link)
		p->base.on_link(p->base.link_ctx, state, err);
}

static void
on_notice(void *ctx, enum link_notice notice, const char *text)
{
	struct pooled *p = ctx;

	if (p->base.on_notice)
		p->base.on_notice(p->base.link_ctx, notice, text);
}

static void
on_out(void *ctx, int stream, const char *data, size_t n)
{
	struct exec *e = ctx;

	e->req.on_out(e->req.ctx, stream, data, n);
}

static void
on_done(void *ctx, int status, const struct err *err)
{
	CLEANUP(freep) struct exec *e = ctx;

	e->owner->running--;
	e->owner->spent |= err->code != 0;
	e->req.on_done(e->req.ctx, status, err);
}

static struct exec *
pooled_exec(struct transport *t, const struct exec_req *req)
{
	struct pooled *p = (struct pooled *)t;
	struct exec *e = xcalloc(1, sizeof *e);
	struct exec_req through = *req;

	*e = (struct exec){ .owner = p, .req = *req };
	through.on_out = req->on_out ? on_out : NULL;
	through.on_done = on_done;
	through.ctx = e;
	p->running++;
	e->inner = p->inner->ops->exec(p->inner, &through);
	return e;
}

static void
pooled_cancel(struct transport *t, struct exec *e)
{
	struct transport *inner = ((struct pooled *)t)->inner;

	inner->ops->cancel(inner, e->inner);
}

static void
pooled_feed(struct transport *t, struct exec *e, const char *data, size_t n)
{
	struct transport *inner = ((struct pooled *)t)->inner;

	inner->ops->feed(inner, e->inner, data, n);
}

/* A forwarded port stays open until its connection is closed. */
static void
pooled_forward(struct transport *t, const char *host, int port,
	       void (*done)(void *ctx, int local_port, const struct err *err), void *ctx)
{
	struct pooled *p = (struct pooled *)t;

	p->spent = true;
	p->inner->ops->forward(p->inner, host, port, done, ctx);
}

static void
pooled_close(struct transport *t)
{
	struct pooled *p = (struct pooled *)t;

	p->inner->ops->close(p->inner);
	loop_forget(p->loop, p);
	free(p);
}

static struct transport *
pooled_new(struct run *r, const struct node *node, struct err *err)
{
	struct pooled *p = xcalloc(1, sizeof *p);

	*p = (struct pooled){
		.pool = r->opts.pool, .node = node, .loop = r->loop, .asker = &r->asker,
		.relay = { on_question, p, r->asker.again },
	};
	p->inner = r->sv->connect(r->loop, r->plan->model, r->opts.world, node, &p->relay, err);
	if (!p->inner) {
		free(p);
		return NULL;
	}
	p->ops = (struct transport_ops){
		.name = p->inner->ops->name, .exec = pooled_exec, .cancel = pooled_cancel,
		.feed = p->inner->ops->feed ? pooled_feed : NULL,
		.forward = p->inner->ops->forward ? pooled_forward : NULL, .close = pooled_close,
	};
	p->base = (struct transport){ .ops = &p->ops, .route = p->inner->route };
	p->inner->on_link = on_link;
	p->inner->on_notice = on_notice;
	p->inner->link_ctx = p;
	return &p->base;
}

static void
report_up(void *ctx)
{
	if (((struct pooled *)ctx)->up)
		on_link(ctx, LINK_UP, NULL);
}

struct transport *
link_pool_connect(struct run *r, const struct node *node, struct err *err)
{
	struct link_pool *pool = r->opts.pool;

	for (size_t i = 0; i < pool->idle.n; i++) {
		struct pooled *p = pool->idle.at[i];

		if (p->node != node)
			continue;
		vec_remove(&pool->idle, i);
		if (!p->up) {
			pooled_close(&p->base);
			break;
		}
		p->asker = &r->asker;
		loop_defer(p->loop, report_up, p);
		return &p->base;
	}
	return pooled_new(r, node, err);
}

void
link_pool_release(struct transport *t)
{
	struct pooled *p = (struct pooled *)t;

	if (!p->up || p->running || p->spent) {
		pooled_close(t);
		return;
	}
	t->on_link = NULL;
	t->on_notice = NULL;
	vec_push(&p->pool->idle, p);
}

struct link_pool *
link_pool_new(void)
{
	return xcalloc(1, sizeof(struct link_pool));
}

struct link_pool *
link_pool_free(struct link_pool *pool)
{
	struct pooled **p;

	if (!pool)
		return NULL;
	vec_each(p, &pool->idle)
		pooled_close(&(*p)->base);
	vec_free(&pool->idle);
	free(pool);
	return NULL;
}
