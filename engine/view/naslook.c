/* The questions of Discover, one after the other: see naslook.h. */
#include "engine/view/naslook.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/field.h"

enum { SECRET_BYTES = 4096, READ_MS = 60 * 1000, ROUTES_MAX = 3 };

enum question { ASK_TARGETS, ASK_LOGIN, ASK_WITHOUT_CHAP, ASK_AS_NODE };

struct nas_look_work {
	struct nas_look_request request;
	struct str secret;
	char routes[ROUTES_MAX][NAME_SIZE]; /* machines to ask from; "" = the admin host */
	size_t nroutes, route;
	struct transport *via;
	int via_port;
	struct probe *probe;
	enum question question;
	size_t item; /* of the sheet, for ASK_AS_NODE */
	struct probe_result *answer;
	struct err err; /* of that answer */
};

static void answer_take(void *look);

static const struct probe_target *
target_find(const struct probe_result *r, const char *iqn)
{
	const struct probe_target *t;

	if (r)
		vec_each(t, &r->targets)
			if (!strcmp(t->iqn, iqn))
				return t;
	return NULL;
}

/* ---- one question ---- */

/* The answer is taken from the loop, where the connection may be closed. */
static void
answered(void *look, struct probe_result *take_result, const struct err *err)
{
	struct nas_look_work *work = ((struct nas_look *)look)->work;

	work->probe = NULL;
	work->answer = take_result;
	work->err = *err;
	loop_defer(work->request.loop, answer_take, look);
}

static struct transport *
probe_via(void *look)
{
	return ((struct nas_look *)look)->work->via;
}

static void
ask(struct nas_look *k, enum question question)
{
	struct nas_look_work *work = k->work;
	const struct nas_look_request *r = &work->request;
	const struct target *t = k->target;
	const struct node *node = question == ASK_AS_NODE
		? k->sheet.items.at[work->item].node : NULL;
	bool login = question == ASK_LOGIN || question == ASK_WITHOUT_CHAP;
	bool chap = *t->chap_user && work->secret.len && question != ASK_WITHOUT_CHAP;
	bool reads = question == ASK_LOGIN && r->explores;
	char initiator[IQN_SIZE];
	struct err err = { 0 };

	work->question = question;
	if (r->world == WORLD_SIMULATED) {
		struct probe_result *result = probe_result_new();

		r->sv->portal_simulate(&k->model, t, node, result, &err);
		answered(k, result, &err);
		return;
	}
	if (node)
		model_node_iqn(&k->model, node, initiator);
	else
		model_console_iqn(t, initiator);
	work->probe = r->sv->probe->start(r->loop, &(struct probe_request){
		.host = t->portal, .port = t->port, .via_port = work->via_port, .via = probe_via,
		.via_host = work->via_port ? "127.0.0.1" : NULL, .initiator = initiator,
		.target = login ? t->iqn : NULL, .chap_user = chap ? t->chap_user : NULL,
		.chap_secret = chap ? work->secret.s : NULL, .timeout_ms = reads ? READ_MS : 0,
		.names_only = !login, .identity_only = !reads, .on_done = answered, .ctx = k,
	}, &err);
	if (!work->probe)
		answered(k, probe_result_new(), &err);
}

/* ---- the route to the portal ---- */

static void
route_close(struct nas_look_work *work)
{
	struct transport *via = work->via;

	work->via = NULL;
	work->via_port = 0;
	if (via)
		via->ops->close(via);
}

static void
forwarded(void *look, int local_port, const struct err *err)
{
	struct nas_look *k = look;

	if (!k->work->via)
		return; /* it is being closed */
	k->work->via_port = local_port;
	if (local_port)
		ask(k, ASK_TARGETS);
	else
		answered(k, probe_result_new(), err);
}

static void
route_open(void *look)
{
	struct nas_look *k = look;
	struct nas_look_work *work = k->work;
	const struct nas_look_request *r = &work->request;
	const struct node *node = model_node(&k->model, work->routes[work->route]);
	struct err err = { 0 };

	work->question = ASK_TARGETS;
	if (!node || r->world == WORLD_SIMULATED) {
		ask(k, ASK_TARGETS);
		return;
	}
	work->via = r->sv->connect(r->loop, &k->model, r->world, node, r->asker, &err);
	if (work->via)
		work->via->ops->forward(work->via, k->target->portal, k->target->port, forwarded,
					k);
	else
		answered(k, probe_result_new(), &err);
}

static void
route_add(struct nas_look_work *work, const char *name)
{
	for (size_t i = 0; i < work->nroutes; i++)
		if (!strcmp(work->routes[i], name))
			return;
	str_put(work->routes[work->nroutes++], NAME_SIZE, name);
}

/* The lab's addresses mean something else on the admin host's own network. */
static void
routes_list(struct nas_look *k)
{
	const struct nas_look_request *r = &k->work->request;
	const struct node *n;

	route_add(k->work, k->target->probe_via);
	if (!r->explores || r->world == WORLD_SIMULATED)
		return;
	vec_each(n, &k->model.nodes)
		if ((n->roles & ROLE_HYPERVISOR) && n->state == PRESENT) {
			route_add(k->work, n->name);
			break;
		}
	if (r->world == WORLD_REAL)
		route_add(k->work, "");
}

/* ---- the answers ---- */

static void
look_end(struct nas_look *k)
{
	route_close(k->work);
	k->runs = false;
	k->work->request.done(k->work->request.ctx);
}

static void
nodes_ask(struct nas_look *k, size_t from)
{
	for (size_t i = from; *k->target->iqn && i < k->sheet.items.n; i++)
		if (k->sheet.items.at[i].node) {
			k->work->item = i;
			ask(k, ASK_AS_NODE);
			return;
		}
	look_end(k);
}

static void
sheet_renew(struct nas_look *k)
{
	nas_sheet_done(&k->sheet);
	nas_sheet_init(&k->sheet, &k->model, k->target);
}

/* A portal may protect its discovery with another login than its targets. */
static void
targets_take(struct nas_look *k)
{
	struct nas_look_work *work = k->work;
	bool silent = !k->listed->listed && !k->listed->targets.n && work->err.code != E_AUTH;

	if (!silent || !k->err.code)
		k->err = work->err;
	if (silent && work->route + 1 < work->nroutes) {
		route_close(work);
		work->route++;
		route_open(k);
		return;
	}
	if (!silent)
		str_put(k->target->probe_via, NAME_SIZE, work->routes[work->route]);
	if (!*k->target->iqn && k->listed->targets.n == 1)
		field_set(field_find("target.iqn"), &k->model, k->target,
			  k->listed->targets.at[0].iqn, NULL);
	sheet_renew(k);
	if (*k->target->iqn && (target_find(k->listed, k->target->iqn) || k->err.code == E_AUTH)) {
		ask(k, ASK_LOGIN);
		return;
	}
	nas_sheet_probed(&k->sheet, k->listed, &k->err);
	if (k->listed->listed)
		nodes_ask(k, 0);
	else
		look_end(k);
}

/* A target without CHAP ignores a secret. A NAS may block whoever is refused too often. */
static void
login_take(struct nas_look *k)
{
	struct nas_look_work *work = k->work;
	bool real = work->request.world != WORLD_SIMULATED;

	nas_sheet_probed(&k->sheet, k->login, &work->err);
	if (k->login->targets.n)
		k->err = (struct err){ 0 };
	if (real && *k->target->chap_user && !work->secret.len)
		k->needs_chap = nas_sheet_probed_anonymously(&k->sheet, k->login);
	else if (real && *k->target->chap_user && !k->needs_chap && nas_look_luns(k)) {
		ask(k, ASK_WITHOUT_CHAP);
		return;
	}
	nodes_ask(k, 0);
}

static void
answer_take(void *look)
{
	struct nas_look *k = look;
	struct probe_result *answer = k->work->answer;

	k->work->answer = NULL;
	switch (k->work->question) {
	case ASK_TARGETS:
		probe_result_free(k->listed);
		k->listed = answer;
		targets_take(k);
		break;
	case ASK_LOGIN:
		k->login = answer;
		login_take(k);
		break;
	case ASK_WITHOUT_CHAP:
		k->needs_chap = nas_sheet_probed_anonymously(&k->sheet, answer);
		probe_result_free(answer);
		nodes_ask(k, 0);
		break;
	case ASK_AS_NODE:
		nas_sheet_offered(&k->sheet, &k->sheet.items.at[k->work->item], answer);
		probe_result_free(answer);
		nodes_ask(k, k->work->item + 1);
		break;
	}
}

/* ---- the look ---- */

void
nas_look_again(struct nas_look *k)
{
	k->login = probe_result_free(k->login);
	k->err = (struct err){ 0 };
	k->runs = true;
	sheet_renew(k);
	loop_defer(k->work->request.loop, route_open, k);
}

struct nas_look *
nas_look_new(const struct nas_look_request *request)
{
	struct nas_look *k = xcalloc(1, sizeof *k);

	k->work = xcalloc(1, sizeof *k->work);
	k->work->request = *request;
	k->work->secret = STR_INIT(SECRET_BYTES);
	str_add(&k->work->secret, request->secret ? request->secret : "");
	model_copy(&k->model, request->model);
	k->target = model_target(&k->model, request->target);
	routes_list(k);
	nas_look_again(k);
	return k;
}

struct nas_look *
nas_look_free(struct nas_look *k)
{
	if (!k)
		return NULL;
	if (k->work->probe)
		k->work->request.sv->probe->cancel(k->work->probe);
	route_close(k->work);
	loop_forget(k->work->request.loop, k);
	probe_result_free(k->work->answer);
	probe_result_free(k->listed);
	probe_result_free(k->login);
	str_wipe(&k->work->secret);
	nas_sheet_done(&k->sheet);
	model_done(&k->model);
	free(k->work);
	free(k);
	return NULL;
}

bool
nas_look_is_of(const struct nas_look *k, const struct model *m, const struct target *t)
{
	const struct target *asked = k->target;
	const struct node *n;

	vec_each(n, &m->nodes)
		if (!model_node(&k->model, n->name) ||
		    strcmp(model_node(&k->model, n->name)->iqn, n->iqn) != 0)
			return false;
	return !strcmp(asked->portal, t->portal) && asked->port == t->port &&
	       !strcmp(asked->iqn, t->iqn) && !strcmp(asked->chap_user, t->chap_user) &&
	       !strcmp(asked->console_iqn, t->console_iqn);
}

const struct probe_target *
nas_look_luns(const struct nas_look *k)
{
	const struct probe_target *t = target_find(k->login, k->target->iqn);

	return t && !t->err.code ? t : NULL;
}

const struct nas_item *
nas_look_obstacle(const struct nas_look *k)
{
	const struct nas_item *item;

	vec_each(item, &k->sheet.items)
		if (item->state == NAS_WRONG && item->kind != NAS_LUN)
			return item;
	return NULL;
}

/* ---- what to do ---- */

static void
chap_advice(const struct nas_look *k, struct str *out)
{
	const struct target *t = k->target;

	if (nas_look_luns(k))
		str_addf(out, _("The NAS also accepts logins without CHAP. Turn CHAP on there for "
				"the user %s, or empty the CHAP user here."), t->chap_user);
	else if (!*t->chap_user)
		str_add(out, _("The NAS requires CHAP. Type its user and secret."));
	else if (!k->work->secret.len)
		str_add(out, _("The NAS requires CHAP. Type the secret."));
	else
		str_addf(out, _("The NAS refused the CHAP login of %s. Check the user and the "
				"secret."), t->chap_user);
}

static void
target_advice(const struct nas_look *k, struct str *out)
{
	char iqn[IQN_SIZE];

	model_console_iqn(k->target, iqn);
	if (!k->listed->targets.n)
		str_addf(out, _("%s offers no target to %s. Create one, and allow these IQNs or "
				"their addresses."), k->target->portal, iqn);
	else if (!*k->target->iqn)
		str_addf(out, _("%s has several targets. Choose one."), k->target->portal);
	else
		str_addf(out, _("%s does not offer this target to %s. Correct the target, or allow "
				"that IQN or its address."), k->target->portal, iqn);
}

void
nas_look_advice(const struct nas_look *k, const struct nas_item *item, struct str *out)
{
	const char *found = item->found ? item->found : "";

	switch (item->kind) {
	case NAS_PORTAL:
		if (k->err.code == E_AUTH)
			chap_advice(k, out);
		else
			str_addf(out, _("The portal %s does not answer: %s. Check its address, and "
					"that iSCSI is on."), k->target->portal, found);
		break;
	case NAS_TARGET: target_advice(k, out); break;
	case NAS_CHAP: chap_advice(k, out); break;
	case NAS_NODE:
		str_addf(out, _("The NAS hides this target from %s. Give its IQN read and write "
				"access."), item->node->name);
		break;
	case NAS_CONSOLE:
		str_addf(out, _("The admin host cannot log in: %s. Allow its IQN on the NAS."),
			 found);
		break;
	default:
		str_addf(out, _("The NAS lacks this: %s."), item->wanted);
		break;
	}
}
