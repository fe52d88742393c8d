/* bascule update, and bascule reboot. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "cli/actionloop.h"
#include "cli/jsonl.h"
#include "engine/action/update.h"

enum { TEXT_MAX = 1024 * 1024 };

struct updating {
	struct session *s;
	struct actionloop loop;
	struct update *update;
	int code;
};

static void
text_print(const struct updating *x, const char *text)
{
	actionout_text(x->loop.out.json ? stderr : stdout, text);
	fflush(stdout);
}

static void
packages_json(const struct update_node *n)
{
	const struct update_package *p;

	vec_each(p, &n->packages) {
		json_t *o = json_object();

		jsonl_text(o, "event", "package");
		jsonl_text(o, "node", n->node->name);
		jsonl_text(o, "name", p->name);
		jsonl_text(o, "from", *p->from ? p->from : NULL);
		jsonl_text(o, "to", p->to);
		jsonl_write(stdout, o);
	}
}

static void
plan_print(void *ctx, const struct update *u)
{
	const struct updating *x = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	const struct update_node *n;

	vec_each(n, &u->nodes)
		if (x->loop.out.json && update_is_due(n)) {
			if (!update_is_reboot(n))
				packages_json(n);
			actionout_effects(n->moves.at, n->moves.n, false);
		}
	update_plan_add(&text, u);
	text_print(x, str_text(&text));
}

static void
note_print(void *ctx, const char *text)
{
	CLEANUP(freep) char *line = xasprintf("%s\n", text);

	text_print(ctx, line);
}

static void
moved_print(void *ctx, const struct operation *op)
{
	const struct updating *x = ctx;

	if (x->loop.out.json && op->acted)
		actionout_effects(op->effects.at, op->effects.n, true);
}

/* The output of a step that has succeeded explains no later failure. */
static void
event_print(void *ctx, const struct event *e)
{
	struct updating *x = ctx;

	if (e->type == EV_INTENT)
		str_clear(&x->loop.out.output);
	actionout_event(&x->loop.out, e);
}

static void
ended(void *ctx, int code)
{
	struct updating *x = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (code)
		actionout_failure(&x->loop.out, &x->update->err);
	update_result_add(&text, x->update, code);
	actionout_text(code || x->loop.out.json ? stderr : stdout, str_text(&text));
	if (x->loop.out.json)
		actionout_end(x->update->request.only_reboot ? "reboot" : "update", code,
			      x->update->acted);
	x->code = code;
	loop_stop(x->s->ws.loop);
}

static void
stop(void *ctx, enum stop_how how)
{
	update_stop(((struct updating *)ctx)->update, how);
}

static int
update_run(struct session *s, const struct options *o)
{
	const char *const node[] = { o->words.n > 1 ? o->words.at[1] : NULL, NULL };
	const struct update_request request = {
		.nodes = *node ? node : o->nodes.at, .dry = o->dry, .only_reboot = *node != NULL,
	};
	struct updating x = {
		.s = s, .loop = { .stop = stop, .ctx = &x, .printed = "update" },
	};
	const struct update_hooks hooks = {
		.plan = plan_print, .note = note_print, .moved = moved_print, .done = ended,
		.ctx = &x,
	};
	struct err err = { 0 };

	if (update_check(&s->ws.model, &request, &err)) {
		err_print(&err);
		return EXIT_INPUT;
	}
	if (!actionout_can_ask(o, *node ? "reboot" : "update"))
		return EXIT_INPUT;
	x.code = actionloop_open(&x.loop, s);
	if (!x.code) {
		x.loop.front.sink = (struct sink){ event_print, &x };
		x.update = update_start(&x.loop.front, &request, &hooks);
		actionloop_run(&x.loop);
	}
	update_free(x.update);
	actionloop_close(&x.loop);
	return x.code;
}

static const struct option_row update_options[] = {
	OPT_NODES, OPT_WORLD, OPT_YES, OPT_CONFIRM, OPT_DRY_RUN, OPT_SECRETS, OPT_SPEED, OPT_RECORD,
	OPT_FAULTS, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_update = {
	.name = "update",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("install updates node by node, while the VMs run"),
	.min_args = 1,
	.max_args = 1,
	.options = update_options,
	.opens = OPEN_FILE,
	.run = update_run,
};

const struct verb_entry verb_reboot = {
	.name = "reboot",
	.args = N_("FILE NODE [OPTIONS]"),
	.help = N_("drain a node, reboot it and resume it"),
	.min_args = 2,
	.max_args = 2,
	.names = { NAMES_NODE },
	.options = update_options + 1, /* without --nodes */
	.opens = OPEN_FILE,
	.run = update_run,
};
