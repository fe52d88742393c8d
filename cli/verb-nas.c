/* bascule nas: prints the setup sheet of a NAS, probes the NAS and ticks off what is right. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "cli/answers.h"
#include "cli/jsonl.h"
#include "cli/probesim.h"
#include "engine/view/nassheet.h"

enum { SHEET_MAX = 256 * 1024, SHEET_COLUMNS = 80, PAUSE_MS = 3000 };

struct nas {
	struct session *s;
	const struct options *o;
	const struct target *target;
	struct asker asker;
	struct transport *via; /* to the node of probe_via */
	int via_port;
	char *secret;
	bool needs_chap; /* the target has refused a login without it */
	/* Of the operation that the loop is waiting for. */
	bool over;
	struct probe_result *result;
	struct err err;
};

static void
nas_await(struct nas *n)
{
	while (!n->over && loop_turn(n->s->ws.loop, -1))
		continue;
	n->over = false;
}

static void
on_pause(void *ctx)
{
	((struct nas *)ctx)->over = true;
}

/* ---- the way to the portal ---- */

static void
on_secret(void *ctx, const char *answer)
{
	struct nas *n = ctx;

	n->secret = answer && *answer ? xstrdup(answer) : NULL;
	n->over = true;
}

static bool
secret_obtain(struct nas *n)
{
	CLEANUP(freep) char *id = xasprintf("secret:chap.%s", n->target->name);
	CLEANUP(freep) char *title = xasprintf(_("CHAP secret of '%s'"), n->target->chap_user);
	const char *given = session_secret(n->s, id + strlen("secret:"));

	if (given)
		on_secret(n, given);
	else
		ask_put(&n->asker, &(struct ask){ .type = ASK_SECRET, .id = id, .title = title },
			on_secret, n);
	nas_await(n);
	return n->secret;
}

static void
on_forwarded(void *ctx, int local_port, const struct err *err)
{
	struct nas *n = ctx;

	n->via_port = local_port;
	if (err)
		n->err = *err;
	n->over = true;
}

static int
way_open(struct nas *n)
{
	struct workspace *ws = &n->s->ws;
	const struct node *node = model_node(&ws->model, n->target->probe_via);

	if (n->target->chap_user[0] && !secret_obtain(n))
		return EXIT_INPUT;
	if (!node)
		return EXIT_DONE;
	n->via = ws->sv->connect(ws->loop, &ws->model, (enum world)n->o->world, node, &n->asker,
				 &n->err);
	if (n->via && n->via->ops->forward) {
		n->via->ops->forward(n->via, n->target->portal, n->target->port, on_forwarded, n);
		nas_await(n);
	}
	if (n->via_port)
		return EXIT_DONE;
	err_print(&n->err);
	return EXIT_UNTOLD;
}

/* ---- probing ---- */

static void
on_probed(void *ctx, struct probe_result *take_result, const struct err *err)
{
	struct nas *n = ctx;

	probe_result_free(n->result);
	n->result = take_result;
	n->err = *err;
	n->over = true;
}

static struct transport *
nas_via(void *ctx)
{
	return ((struct nas *)ctx)->via;
}

enum portal_question { DISCOVERY, LOGIN, LOGIN_WITHOUT_CHAP };

/* Leaves the answer in n->result and n->err. */
static void
portal_ask(struct nas *n, const char *initiator, enum portal_question question)
{
	const char *secret = question == LOGIN_WITHOUT_CHAP ? NULL : n->secret;
	const bool login = question != DISCOVERY;
	const struct target *t = n->target;
	const struct probe_request req = {
		.host = t->portal, .port = t->port,
		.via_host = n->via_port ? "127.0.0.1" : NULL, .via_port = n->via_port,
		.via = nas_via, .initiator = initiator, .target = login ? t->iqn : NULL,
		.chap_user = secret ? t->chap_user : NULL, .chap_secret = secret,
		.names_only = !login, .identity_only = true, .on_done = on_probed, .ctx = n,
	};

	probe_result_free(n->result);
	n->result = probe_result_new();
	n->err = (struct err){ 0 };
	if (n->o->world == WORLD_SIMULATED)
		probe_simulate(n->s, t->portal, t->port, req.target, n->result, &n->err);
	else if (n->s->ws.sv->probe->start(n->s->ws.loop, &req, &n->err))
		nas_await(n);
}

static bool
target_is_listed(const struct nas *n)
{
	const struct probe_target *t;

	vec_each(t, &n->result->targets)
		if (!strcmp(t->iqn, n->target->iqn))
			return true;
	return false;
}

/* It never logs in to a target under a node's IQN, which could end that node's session. */
static void
sheet_probe(struct nas *n, struct nas_sheet *sheet)
{
	bool simulated = n->o->world == WORLD_SIMULATED;
	char iqn[IQN_SIZE];
	struct nas_item *item;

	model_console_iqn(n->target, iqn);
	portal_ask(n, iqn, DISCOVERY);
	/* A portal may protect its discovery with another login than its targets. */
	if (!simulated && (target_is_listed(n) || n->err.code == E_AUTH))
		portal_ask(n, iqn, LOGIN);
	nas_sheet_probed(sheet, n->result, &n->err);
	if (!n->result->listed && !n->result->targets.n)
		return;
	/* A target without CHAP ignores a secret. A NAS may block whoever is refused too often. */
	if (!simulated && n->secret && !n->needs_chap && target_is_listed(n)) {
		portal_ask(n, iqn, LOGIN_WITHOUT_CHAP);
		n->needs_chap = nas_sheet_probed_anonymously(sheet, n->result);
	}
	vec_each(item, &sheet->items) {
		if (!item->node)
			continue;
		model_node_iqn(sheet->model, item->node, iqn);
		if (!simulated)
			portal_ask(n, iqn, DISCOVERY);
		nas_sheet_offered(sheet, item, n->result);
	}
}

/* ---- output ---- */

static void
sheet_json(const struct nas *n, const struct nas_sheet *sheet)
{
	json_t *o = json_object(), *items = json_array();
	const struct nas_item *item;

	jsonl_text(o, "event", "nas");
	jsonl_text(o, "world", world_id((enum world)n->o->world));
	jsonl_text(o, "target", sheet->target->name);
	jsonl_text(o, "make", sheet->target->make);
	json_object_set_new(o, "ready", json_boolean(nas_sheet_is_ready(sheet)));
	vec_each(item, &sheet->items) {
		json_t *one = json_object();

		jsonl_text(one, "item", nas_kind_ids[item->kind]);
		jsonl_text(one, "state", nas_state_ids[item->state]);
		jsonl_text(one, "node", item->node ? item->node->name : NULL);
		jsonl_text(one, "lun", item->lun ? item->lun->name : NULL);
		jsonl_text(one, "wanted", item->wanted);
		jsonl_text(one, "how", item->how);
		jsonl_text(one, "found", item->found);
		json_array_append_new(items, one);
	}
	json_object_set_new(o, "items", items);
	jsonl_write(stdout, o);
}

/* Prints the sheet if it differs from `shown`, and says whether it did. */
static bool
sheet_show(const struct nas *n, const struct nas_sheet *sheet, struct str *shown)
{
	CLEAN_STR text = STR_INIT(SHEET_MAX);

	nas_sheet_text(sheet, SHEET_COLUMNS, &text);
	if (!strcmp(str_text(&text), str_text(shown)))
		return false;
	if (n->o->json)
		sheet_json(n, sheet);
	else
		printf("%s\n", str_text(&text));
	fflush(stdout);
	str_clear(shown);
	str_add(shown, str_text(&text));
	return true;
}

static int
sheet_follow(struct nas *n)
{
	const struct options *o = n->o;
	struct loop *loop = n->s->ws.loop;
	int64_t end_ms = loop_now_ms(loop) + 1000LL * o->timeout_s;
	CLEAN_STR shown = STR_INIT(SHEET_MAX);

	for (;;) {
		struct nas_sheet sheet;

		nas_sheet_init(&sheet, &n->s->ws.model, n->target);
		if (o->probe || o->wait)
			sheet_probe(n, &sheet);
		bool changed = sheet_show(n, &sheet, &shown), ready = nas_sheet_is_ready(&sheet);
		nas_sheet_done(&sheet);
		if (ready || !(o->probe || o->wait))
			return EXIT_DONE;
		/* Nobody can set up a simulated NAS meanwhile. */
		if (!o->wait || o->world == WORLD_SIMULATED ||
		    (o->timeout_s && loop_now_ms(loop) >= end_ms))
			return EXIT_TODO;
		if (changed && !o->json)
			fprintf(stderr, "%s\n\n",
				_("Waiting for the NAS to be set up. Ctrl-C stops."));
		loop_timer_add(loop, PAUSE_MS, on_pause, n);
		nas_await(n);
	}
}

static int
target_run(struct session *s, const struct options *o, const struct target *t)
{
	const struct answers_spec spec = { .o = o, .tty = session_has_tty() && !o->json,
					   .secret = session_secret, .secret_ctx = s };
	struct answers *answers = answers_new(s->ws.loop, &spec);
	struct nas n = { .s = s, .o = o, .target = t, .asker = { answers_ask, answers, NULL } };
	bool connects = (o->probe || o->wait) && o->world != WORLD_SIMULATED;
	int code = connects ? way_open(&n) : EXIT_DONE;

	if (!code)
		code = sheet_follow(&n);
	if (n.via)
		n.via->ops->close(n.via);
	if (connects)
		loop_run(s->ws.loop); /* the logouts */
	if (n.secret)
		explicit_bzero(n.secret, strlen(n.secret));
	free(n.secret);
	probe_result_free(n.result);
	answers_free(answers);
	return code;
}

static int
nas_command(struct session *s, const struct options *o)
{
	const char *name = o->words.n > 1 ? o->words.at[1] : NULL;
	const struct target *t;
	int code = EXIT_DONE, sheets = 0;

	if (o->world == WORLD_SIMULATED && (o->probe || o->wait)) {
		if ((code = session_plan(s, OPEN_PLAN)) || (code = session_record(s, false)))
			return code;
		fprintf(o->json ? stderr : stdout, "(%s)\n", world_sentence(WORLD_SIMULATED));
	}
	vec_each(t, &s->ws.model.targets) {
		if (t->kind != TARGET_NAS || t->state != PRESENT || (name && strcmp(name, t->name)))
			continue;
		int one = target_run(s, o, t);

		code = code ? code : one;
		sheets++;
	}
	if (sheets)
		return code;
	if (name)
		input_refused(_("bascule: the cluster file has no target '%s' with kind = nas\n"),
			      name);
	else
		input_refused(_("bascule: the cluster file has no target with kind = nas\n"));
	return EXIT_INPUT;
}

static const struct option_row nas_options[] = {
	{ "probe", 0, NULL, OPTION_FLAG, OPTION_AT(probe),
	  N_("probe the NAS and tick off what is right"), NULL },
	{ "wait", 0, NULL, OPTION_FLAG, OPTION_AT(wait),
	  N_("probe again until everything is right"), NULL },
	{ "timeout", 0, N_("S"), OPTION_SECONDS, OPTION_AT(timeout_s),
	  N_("stop waiting after so many seconds"), NULL },
	OPT_WORLD, OPT_SPEED, OPT_SECRETS, OPT_JSON,
	{ 0 },
};

const struct verb_entry verb_nas = {
	.name = "nas",
	.args = N_("FILE [TARGET] [OPTIONS]"),
	.help = N_("print what to set on a NAS, and check it"),
	.min_args = 1,
	.max_args = 2,
	.names = { NAMES_TARGET },
	.options = nas_options,
	.opens = OPEN_FILE,
	.run = nas_command,
};
