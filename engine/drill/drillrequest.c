/* What a drill sends to the nodes, and what their lines mean to it. */
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include "base/nls.h"
#include "engine/drill/drillpriv.h"
#include "engine/plan/marker-args.h"

/* ---- links ---- */

static void
link_noticed(void *ctx, enum link_notice notice, const char *text)
{
	struct drill_link *link = ctx;
	struct drill_event e = { .type = DRILL_EV_WARN, .text = text, .len = strlen(text),
				 .node = link->node ? link->node->name : NULL };

	if (notice == NOTICE_FORWARD_REFUSED || notice == NOTICE_INPUT_FALLBACK)
		drill_emit(link->drill, &e);
}

struct drill_link *
drill_link_for(struct drill *d, const struct node *node, struct err *err)
{
	struct drill_link **p, *w;
	struct transport *t;

	vec_each(p, &d->links)
		if ((*p)->node == node)
			return *p;
	t = d->sv->connect(d->loop, d->plan->model, d->opts.world, node, &d->asker, err);
	if (!t)
		return NULL;
	w = xcalloc(1, sizeof *w);
	w->node = node;
	w->drill = d;
	w->transport = t;
	t->on_notice = link_noticed;
	t->link_ctx = w;
	vec_push(&d->links, w);
	return w;
}

struct drill_link *
drill_link_free(struct drill *d, struct drill_link *link)
{
	(void)d;
	link->transport->ops->close(link->transport);
	joblist_free(&link->ended);
	free(link);
	return NULL;
}

/* ---- what comes back ---- */

static const char *
request_node(const struct drill_request *req)
{
	return req->link->node ? req->link->node->name : "console";
}

/* "phase NAME [NODE [AGE_MS]]": it happened so long ago on the clock of the node that tells. */
static void
on_phase(struct drill_request *req, const struct marker *m)
{
	struct drill *d = req->drill;
	int64_t now = loop_now_ms(d->loop);
	uint64_t age = 0;

	if (!m->nargs || !*m->args[ARG_PHASE_NAME])
		return;
	if (!str_to_u64(marker_arg(m, ARG_PHASE_AGE_MS), &age) || age > 3600 * 1000)
		age = 0;
	if (now - (int64_t)age < d->fault_ms)
		age = (uint64_t)(now - d->fault_ms);
	drill_phase_add(d, m->args[ARG_PHASE_NAME], marker_arg(m, ARG_PHASE_NODE),
			now - (int64_t)age);
}

static void
on_progress(struct drill_request *req, const struct marker *m)
{
	struct drill *d = req->drill;
	uint64_t done, total;

	if (!str_to_u64(marker_arg(m, ARG_PROGRESS_DONE), &done) ||
	    !str_to_u64(marker_arg(m, ARG_PROGRESS_TOTAL), &total) || !total || total > 1000000000)
		return;
	d->progress_done = (int)(done > total ? total : done);
	d->progress_total = (int)total;
	drill_emit(d, &(struct drill_event){ .type = DRILL_EV_PROGRESS,
					     .node = request_node(req) });
}

static void
request_sentence(struct drill_request *req, const struct marker *m, enum drill_event_type type)
{
	struct drill *d = req->drill;
	CLEAN_STR text = STR_INIT(2048);

	if (!m->nargs)
		return;
	remote_sentence(d->task->step, m->args[ARG_MESSAGE_ID],
			(const char *const *)m->args + ARG_MESSAGE_ARGS,
			m->nargs - ARG_MESSAGE_ARGS, &text);
	if (req->verb == VERB_AUDIT && type == DRILL_EV_REASON)
		drill_condition(d, MARK_FAIL, m->args[ARG_MESSAGE_ID], str_text(&text));
	drill_emit(d, &(struct drill_event){ .type = type, .node = request_node(req),
					     .text = str_text(&text), .len = text.len });
}

static void
on_reason(struct drill_request *req, const struct marker *m)
{
	/* It may be about the wrong node. A refusal is checked again once the node is settled. */
	if (!req->drill->node_open)
		request_sentence(req, m, DRILL_EV_REASON);
}

static void
on_warn(struct drill_request *req, const struct marker *m)
{
	request_sentence(req, m, DRILL_EV_WARN);
}

static void
on_hint(struct drill_request *req, const struct marker *m)
{
	request_sentence(req, m, DRILL_EV_HINT);
}

/* "passed ID ARG…": one thing that an audit looked at and found in order. */
static void
on_passed(struct drill_request *req, const struct marker *m)
{
	CLEAN_STR text = STR_INIT(2048);

	if (!m->nargs || req->verb != VERB_AUDIT)
		return;
	remote_sentence(req->drill->task->step, m->args[ARG_MESSAGE_ID],
			(const char *const *)m->args + ARG_MESSAGE_ARGS,
			m->nargs - ARG_MESSAGE_ARGS, &text);
	drill_condition(req->drill, MARK_PASS, m->args[ARG_MESSAGE_ID], str_text(&text));
}

static void
on_value(struct drill_request *req, const struct marker *m)
{
	if (m->nargs > ARG_VALUE_TEXT)
		drill_value_put(req->drill, m->args[ARG_VALUE_NAME], m->args[ARG_VALUE_TEXT]);
}

/* As in other checks that are asked of many nodes: who says "no" is no place to begin a drill. */
static void
on_member(struct drill_request *req, const struct marker *m)
{
	struct err err = { 0 };

	if (req->verb != VERB_CHECK || !strcmp(marker_arg(m, ARG_CLAIM_ANSWER), "quorate"))
		return;
	req->drill->entry = CHECK_TODO;
	if (req->drill->node_open)
		return;
	err_set(&err, E_STEP, _("%s is not a cluster member with quorum"), request_node(req));
	drill_emit(req->drill, &(struct drill_event){ .type = DRILL_EV_ERROR,
						      .node = request_node(req),
						      .err = &err });
}

static void
on_owner(struct drill_request *req, const struct marker *m)
{
	if (req->verb == VERB_CHECK && !strcmp(marker_arg(m, ARG_CLAIM_ANSWER), "yes"))
		drill_value_put(req->drill, "drill.owner", request_node(req));
}

static void
on_begin(struct drill_request *req, const struct marker *m)
{
	(void)m;
	req->begun = true;
	if (req == req->drill->watch)
		drill_watch_begun(req->drill);
}

static void
on_end(struct drill_request *req, const struct marker *m)
{
	uint64_t code;

	req->code = str_to_u64(marker_arg(m, ARG_END_CODE), &code) && code < 256 ? (int)code : -1;
}

static void
on_job(struct drill_request *req, const struct marker *m)
{
	str_put(req->remote.reader.nonces[1], sizeof req->remote.reader.nonces[1],
		marker_arg(m, ARG_JOB_NONCE));
}

static void
on_jobend(struct drill_request *req, const struct marker *m)
{
	uint64_t code;

	req->code =
		str_to_u64(marker_arg(m, ARG_JOBEND_CODE), &code) && code < 256 ? (int)code : -1;
	vec_push(&req->link->ended, xstrdup(marker_arg(m, ARG_JOBEND_NAME)));
}

static void
on_busy(struct drill_request *req, const struct marker *m)
{
	(void)m;
	req->busy = true;
}

static const struct {
	const char *kind;
	void (*fn)(struct drill_request *req, const struct marker *m);
} request_markers[] = {
	{ "phase", on_phase },	 { "value", on_value },	  { "progress", on_progress },
	{ "reason", on_reason }, { "warn", on_warn },	  { "hint", on_hint },
	{ "passed", on_passed }, { "begin", on_begin },	  { "end", on_end },
	{ "job", on_job },	 { "jobend", on_jobend }, { "member", on_member },
	{ "owner", on_owner },	 { "busy", on_busy },	  { "lost", on_busy },
};

static void
request_marker(void *ctx, const struct marker *m)
{
	for (size_t i = 0; i < sizeof request_markers / sizeof *request_markers; i++)
		if (!strcmp(request_markers[i].kind, m->kind))
			request_markers[i].fn(ctx, m);
}

static void
request_on_output(void *ctx, int stream, const char *text, size_t n)
{
	struct drill_request *req = ctx;

	(void)stream;
	drill_emit(req->drill, &(struct drill_event){ .type = DRILL_EV_OUTPUT,
						      .node = request_node(req),
						      .text = text, .len = n });
}

static void
request_out(void *ctx, int stream, const char *data, size_t n)
{
	struct drill_request *req = ctx;

	remote_feed(&req->remote, stream, data, n);
}

static void
request_free(struct drill_request *req)
{
	struct drill *d = req->drill;

	for (size_t i = 0; i < d->requests.n; i++)
		if (d->requests.at[i] == req) {
			vec_remove(&d->requests, i);
			break;
		}
	remote_done(&req->remote);
	free(req);
}

/* Status 75 means busy too, but PowerShell as the login shell turns it into 1. */
static void
request_done(void *ctx, int status, const struct err *err)
{
	struct drill_request *req = ctx;
	struct err why = *err;

	marker_end(&req->remote.reader);
	remote_flush(&req->remote);
	if (!why.code && (req->busy || status == 75))
		err_set(&why, E_BUSY, _("another bascule session is working on %s"),
			request_node(req));
	if (!why.code) {
		req->link->leased = req->drill->opts.lease;
		remote_cleared(&req->remote);
	}
	if (req->done)
		req->done(req, &why);
	request_free(req);
}

/* ---- sending ---- */

static const char *
drill_extra(void *ctx, const char *id)
{
	const struct drill *d = ctx;
	const struct drill_args *a = &d->opts.args;

	if (!strcmp(id, "drill.variant"))
		return a->variant;
	if (!strcmp(id, "drill.vm"))
		return a->vm;
	if (!strcmp(id, "drill.node"))
		return a->node;
	if (!strcmp(id, "drill.to"))
		return a->to;
	if (!strcmp(id, "drill.world"))
		return world_id(d->opts.world);
	if (!strcmp(id, "drill.unplugs"))
		return operator_unplugs(d) ? "yes" : "no";
	return drill_value(d, id);
}

static struct compose
drill_compose(struct drill *d)
{
	return (struct compose){ .plan = d->plan, .values = d->values, .run_nonce = d->run_nonce,
				 .now_s = time(NULL), .console = d->console, .extra = drill_extra,
				 .extra_ctx = d };
}

static struct drill_request *
request_new(struct drill *d, struct drill_link *link, enum verb verb)
{
	struct drill_request *req = xcalloc(1, sizeof *req);

	req->drill = d;
	req->link = link;
	req->verb = verb;
	req->code = -1;
	remote_init(&req->remote, &link->ended, request_marker, request_on_output, req);
	vec_push(&d->requests, req);
	return req;
}

static struct compose_head
request_head(struct drill_request *req, enum lease lease)
{
	struct remote_lease how = { lease, req->drill->opts.lease, req->link->leased };

	return remote_head(&req->remote, &how);
}

static int
request_script(struct drill_request *req, const struct compose_head *h, struct err *err)
{
	struct drill *d = req->drill;
	struct compose c = drill_compose(d);
	struct task *t = d->task;

	if (req->verb == VERB_CHECK)
		return compose_checks(&c, h, &t, NULL, 1, &req->remote.script, err);
	if (req->verb == VERB_APPLY || req->verb == VERB_UNDO)
		return compose_job(&c, h, t, req->verb, d->attempt, true, false,
				   &req->remote.script, err);
	return compose_verb(&c, h, t, req->verb, &req->remote.script, err);
}

static void
request_exec(struct drill_request *req, struct task *const *tasks, size_t ntasks, int64_t limit_ms)
{
	struct exec_req exec = {
		.verb = req->verb,
		.tasks = tasks,
		.ntasks = ntasks,
		.drill = &req->drill->opts.args,
		.deadline_ms = limit_ms,
		.on_out = request_out,
		.on_done = request_done,
		.ctx = req,
	};

	remote_send(&req->remote, req->link->transport, &exec);
}

struct drill_request *
drill_request_send(struct drill *d, struct drill_link *link, enum verb verb,
		   drill_reply_fn done, struct err *err)
{
	struct drill_request *req = request_new(d, link, verb);
	struct compose_head head = request_head(req, LEASE_NONE);
	const struct step *s = d->task->step;
	int limit_s = verb == VERB_CHECK || verb == VERB_AUDIT ? s->check_limit_s :
								 drill_limit_s(d);

	if (request_script(req, &head, err)) {
		request_free(req);
		return NULL;
	}
	req->done = done;
	request_exec(req, &d->task, 1, (limit_s + 60) * 1000);
	return req;
}

struct drill_request *
drill_request_attach(struct drill *d, struct drill_link *link, drill_reply_fn done,
		     struct err *err)
{
	struct drill_request *req = request_new(d, link, VERB_APPLY);
	struct compose_head head = request_head(req, LEASE_NONE);
	struct compose c = drill_compose(d);

	if (compose_attach(&c, &head, d->task, VERB_APPLY, 0, &req->remote.script, err)) {
		request_free(req);
		return NULL;
	}
	req->done = done;
	request_exec(req, &d->task, 1, (drill_limit_s(d) + 60) * 1000);
	return req;
}

/* Nobody waits for its answer. */
void
drill_request_lease(struct drill *d, struct drill_link *link, enum lease lease)
{
	struct drill_request *req = request_new(d, link, VERB_CHECK);
	struct compose_head head = request_head(req, lease);
	struct compose c = drill_compose(d);
	struct err err = { 0 };

	head.cancel_jobs = d->cancelling && d->stage == DRILL_DOING;
	if (compose_head_only(&c, &head, &req->remote.script, &err))
		request_free(req);
	else
		request_exec(req, NULL, 0, 20 * 1000);
}

void
drill_request_cancel(struct drill_request *req)
{
	req->done = NULL;
	req->link->transport->ops->cancel(req->link->transport, req->remote.exec);
}
