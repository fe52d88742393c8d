/* The course of a rolling update. Before each node it reads the cluster and the nodes' lists again,
 * so a run that continues another one takes the same path as the first. */
#include "engine/action/update.h"

#include <string.h>
#include "base/nls.h"

enum { TEXT_MAX = 1024 * 1024, POLL_MS = 10 * 1000, PATIENCE_MS = 10 * 60 * 1000 };

enum stage { STAGE_DRAIN, STAGE_INSTALL, STAGE_RESTART, STAGE_JOIN, STAGE_RESUME, STAGE_OVER };

static void look(void *ctx);
static void ask_next(struct update *u);
static void stage_next(struct update *u);
static void whatif_next(struct update *u);

static struct loop *
loop_of(const struct update *u)
{
	return u->front.ws->loop;
}

static void
report_end(void *ctx)
{
	struct update *u = ctx;

	u->run = steprun_free(u->run);
	u->op = operation_free(u->op);
	if (u->front.ws->journal)
		journal_action_end(u->front.ws->journal, u->intent.id, u->code);
	u->hooks.done(u->hooks.ctx, u->code);
}

/* A refusal means that nothing was changed; later it is a failure. */
static void
end(struct update *u, int code)
{
	if (dialogue_end(&u->dialogue))
		u->code = code == EXIT_TODO && u->acted ? EXIT_FAILED : code;
}

static void
note(struct update *u, char *text)
{
	if (u->hooks.note)
		u->hooks.note(u->hooks.ctx, text);
	free(text);
}

/* ---- runs ---- */

/* Also ends the run or operation before. */
static struct action_front
front_for(struct update *u, bool changes)
{
	u->run = steprun_free(u->run);
	u->op = operation_free(u->op);
	return dialogue_front(&u->dialogue, changes);
}

static void
step_ended(void *ctx, int code)
{
	struct update *u = ctx;

	if (code)
		u->err = u->run->err;
	if (code && u->err.code == E_BUSY)
		end(u, EXIT_TODO);
	else if (code || u->stopping)
		end(u, u->stopping ? EXIT_STOPPED : code == EXIT_TODO ? EXIT_FAILED : code);
	else
		u->then(u);
}

/* Runs a step on the current node, or else on the selected ones. */
static void
step_run(struct update *u, const char *step, const char *option, void (*then)(struct update *u))
{
	bool reads = !strcmp(step, "operate/updates");
	/* For a reboot, the other steps only keep its state. */
	bool shown = !u->request.only_reboot || word_in("operate/restart operate/join", step);
	struct action_front front = front_for(u, !reads);
	const struct update_node *n;

	if (!shown)
		front.sink.fn = NULL;
	str_clear(&u->away);
	vec_each(n, &u->nodes)
		if (u->current ? n != u->current : !n->selected)
			str_addf(&u->away, "%s ", n->node->name);
	const char *command = u->intent.command, *file = strstr(command, " FILE");
	const struct steprun_spec spec = {
		.step = step,
		.action_id = u->intent.id,
		.command = arena_printf(u->arena, "%.*s%s", (int)(file - command), command,
					file + strlen(" FILE")),
		.args = { .option = option, .away = str_text(&u->away) },
		.mode = reads ? MODE_CHECK : MODE_APPLY,
		.done = step_ended,
		.ctx = u,
	};
	u->then = then;
	u->run = steprun_start(&front, &spec);
}

static void
sample_pass(void *ctx, const struct vm *vm, int32_t rtt_us)
{
	const struct update *u = ctx;

	if (u->hooks.on_sample)
		u->hooks.on_sample(u->hooks.ctx, vm, rtt_us);
}

static void
operation_run(struct update *u, const struct action_type *type, const struct node *n,
	      void (*done)(void *ctx, int code))
{
	const struct action_front front = front_for(u, u->approved);
	const struct operation_hooks hooks = { .on_sample = sample_pass, .done = done, .ctx = u };
	struct action_request request = { .type = type, .dry = !u->approved, .agreed = true };

	str_put(request.object, sizeof request.object, n->name);
	u->op = operation_start(&front, &request, &hooks);
}

/* ---- one node ---- */

static void
move_ended(void *ctx, int code)
{
	struct update *u = ctx;
	const struct effect *e;

	u->acted |= u->op->acted;
	u->err = u->op->err;
	if (u->op->undone.len)
		note(u, xstrndup(u->op->undone.s, u->op->undone.len - 1));
	if (code || u->stopping) {
		end(u, code ? code : EXIT_STOPPED);
		return;
	}
	if (u->hooks.moved)
		u->hooks.moved(u->hooks.ctx, u->op);
	vec_each(e, &u->op->effects) {
		vec_push(&u->measured, *e);
		if (e->unreachable)
			err_set(&u->err, E_STEP, _("%s does not answer since it has moved to %s"),
				e->name, e->to);
	}
	if (u->err.code)
		end(u, EXIT_FAILED);
	else
		stage_next(u);
}

static bool
stage_is_needed(const struct update *u, const struct update_node *n, size_t stage)
{
	const struct status_node *member = status_node(u->status, n->node->name);

	if (stage == STAGE_DRAIN)
		return member && status_is_member(member) && n->state < UPDATE_RESTARTED;
	return member || stage <= STAGE_RESTART || stage == STAGE_OVER;
}

static void
stage_next(struct update *u)
{
	static const char *const steps[] = {
		[STAGE_INSTALL] = "operate/install",
		[STAGE_RESTART] = "operate/restart",
		[STAGE_JOIN] = "operate/join",
	};

	while (!stage_is_needed(u, u->current, u->at))
		u->at++;
	size_t stage = u->at++;

	if (stage == STAGE_OVER) {
		u->current->finished = true;
		u->current = NULL;
		look(u);
	} else if (stage == STAGE_DRAIN || stage == STAGE_RESUME) {
		operation_run(u, stage == STAGE_DRAIN ? &action_drain : &action_resume,
			      u->current->node, move_ended);
	} else {
		u->acted = true;
		step_run(u, steps[stage], NULL, stage_next);
	}
}

static void
intent_closed(void *ctx, int code)
{
	struct update *u = ctx;

	(void)code;
	end(u, u->code);
}

/* A status reaches the hypervisors that are not selected too. */
static void
lists_deleted(struct update *u)
{
	const struct intent *recorded = status_intent(u->status, u->intent.key);

	if (!recorded || !recorded->open) {
		end(u, u->code);
		return;
	}
	u->intent.open = false;
	u->front.intent = intent_line(u->arena, &u->intent, u->status);
	const struct action_front front = front_for(u, false);

	u->run = status_ask(&front, STATUS_BRIEF, intent_closed, u);
}

static void
lists_delete(struct update *u, int code)
{
	u->code = code;
	step_run(u, "operate/forget", NULL, lists_deleted);
}

static void
node_next(struct update *u)
{
	u->current = update_node_next(u);
	u->at = STAGE_DRAIN;
	if (!u->current) {
		lists_delete(u, EXIT_DONE);
		return;
	}
	const struct update_node *n;
	size_t done = 0, due = 0;

	vec_each(n, &u->nodes) {
		done += n->finished;
		due += !n->finished && update_is_due(n);
	}
	if (update_is_reboot(u->current))
		note(u, xasprintf(_("Rebooting %s."), u->current->node->name));
	else if (u->current->state < UPDATE_RESTARTED)
		note(u, xasprintf(_("Updating %s (node %zu of %zu)."), u->current->node->name,
				  done + 1, done + due));
	else
		note(u, xasprintf(_("%s is updated already. Checking that it is in service."),
				  u->current->node->name));
	stage_next(u);
}

/* ---- the question ---- */

/* A VM that would be restarted, or a storage server; NULL = none is left. */
static const char *
name_due(const struct update *u)
{
	const struct update_node *n;
	const struct effect *e;

	vec_each(n, &u->nodes) {
		if (!update_is_due(n))
			continue;
		if ((n->node->roles & ROLE_STORAGE) &&
		    !dialogue_was_typed(&u->dialogue, n->node->name))
			return n->node->name;
		vec_each(e, &n->moves)
			if (effect_needs_name(e) && !dialogue_was_typed(&u->dialogue, e->name))
				return e->name;
	}
	return NULL;
}

static void
answered(void *ctx, int code)
{
	struct update *u = ctx;

	code = u->stopping ? EXIT_STOPPED : code;
	u->request.agreed = !code;
	if (!code)
		ask_next(u);
	else if (u->resumed)
		end(u, code);
	else
		lists_delete(u, code);
}

static void
ask_next(struct update *u)
{
	CLEAN_STR title = STR_INIT(4096), text = STR_INIT(TEXT_MAX);
	const char *name = name_due(u);
	const struct update_node *n;
	const struct effect *e;

	if (!name && u->request.agreed) {
		vec_each(n, &u->nodes)
			vec_each(e, &n->moves)
				if (!e->vm)
					dialogue_name_extend(&u->dialogue, e->name, e->id);
		u->approved = true;
		u->front.intent = intent_line(u->arena, &u->intent, u->status);
		u->front.follows = intent_requirement(
			u->arena, u->status, "shutdown", u->intent.run,
			intent_horizon(u->status, "shutdown", u->status->at));
		look(u);
		return;
	}
	update_title_add(&title, u);
	update_plan_add(&text, u);
	dialogue_ask(&u->dialogue, "update", name, str_text(&title), str_text(&text));
}

static void
plan_known(struct update *u)
{
	bool due = update_node_next(u) != NULL;

	if (u->hooks.plan)
		u->hooks.plan(u->hooks.ctx, u);
	if (u->request.dry)
		end(u, EXIT_DONE);
	else if (due)
		ask_next(u);
	else
		lists_delete(u, EXIT_DONE);
}

/* ---- the what-if of each drain, and the downloads ---- */

static bool
is_listed(const struct update *u)
{
	const struct update_node *n;

	vec_each(n, &u->nodes)
		if (n->state >= UPDATE_FETCHED)
			return true;
	return false;
}

static void
list_known(struct update *u)
{
	update_read(u, u->run);
	plan_known(u);
}

static void
list_read(struct update *u)
{
	const char *preview = u->request.only_reboot ? "reboot" : "preview";

	step_run(u, "operate/updates", u->request.dry ? preview : NULL, list_known);
}

static void
fetch(struct update *u)
{
	step_run(u, "operate/fetch", u->request.only_reboot ? "reboot" : NULL, list_read);
}

/* The drain of a killed run may have taken effect since the cluster was read. */
static bool
whatif_is_stale(const struct update *u)
{
	return !u->reread && !u->stopping && is_listed(u);
}

static void
whatif_ended(void *ctx, int code)
{
	struct update *u = ctx;
	struct update_node *n = &u->nodes.at[u->at++];
	const struct effect *e;

	if (code == EXIT_TODO && whatif_is_stale(u)) {
		u->reread = true;
		u->at = 0;
		vec_each(n, &u->nodes)
			n->moves.n = 0;
		look(u);
		return;
	}
	u->err = u->op->err;
	vec_each(e, &u->op->effects)
		vec_push(&n->moves, *e);
	if (code || u->stopping)
		end(u, code ? code : EXIT_STOPPED);
	else
		whatif_next(u);
}

/* While a node is out, the scheduler cannot be asked about the drains of the others. */
static void
whatif_next(struct update *u)
{
	for (; u->at < u->nodes.n && !update_node_out(u); u->at++) {
		const struct update_node *n = &u->nodes.at[u->at];

		if (n->selected && stage_is_needed(u, n, STAGE_DRAIN)) {
			operation_run(u, &action_drain, n->node, whatif_ended);
			return;
		}
	}
	if (u->resumed)
		plan_known(u);
	else if (u->request.dry)
		list_read(u);
	else /* lists that nobody has begun to install may be old */
		step_run(u, "operate/forget", NULL, fetch);
}

/* ---- the state of the cluster and of the lists ---- */

/* A node that an earlier run has restarted is waited for; a new update is refused at once. */
static bool
waits(struct update *u)
{
	int64_t now = loop_now_ms(loop_of(u));

	if (u->request.dry || !(is_listed(u) || u->approved))
		return false;
	if (!u->waiting) {
		u->waiting = true;
		u->waiting_since_ms = now;
		note(u, xasprintf(_("Waiting for up to 10 minutes: %s."), u->err.what));
	}
	return now - u->waiting_since_ms < PATIENCE_MS;
}

static void
states_known(void *ctx, int code)
{
	struct update *u = ctx;

	(void)code;
	update_read(u, u->run);
	u->err = (struct err){ 0 };
	u->resumed |= !u->approved && update_is_begun(u);
	enum update_verdict verdict = update_judge(u);

	if (u->stopping) {
		u->err = (struct err){ 0 };
		end(u, EXIT_STOPPED);
	} else if (verdict == UPDATE_WAIT && waits(u)) {
		u->dialogue.timer = loop_timer_add(loop_of(u), POLL_MS, look, u);
	} else if (verdict != UPDATE_GO) {
		end(u, u->status->viewer || u->acted ? EXIT_TODO : EXIT_UNTOLD);
	} else {
		u->waiting = false;
		(u->approved ? node_next : whatif_next)(u);
	}
}

/* Hypervisors that are not selected are asked too: one may be in the middle of an update. */
static void
status_known(void *ctx, int code)
{
	struct update *u = ctx;
	const struct update_node *n;

	(void)code;
	status_free(u->status);
	u->status = status_of(u->run);
	str_clear(&u->away);
	vec_each(n, &u->nodes) {
		const struct status_node *s = status_node(u->status, n->node->name);

		if (s ? s->reach != REACH_ANSWERS : !n->selected)
			str_addf(&u->away, "%s ", n->node->name);
	}
	const struct action_front front = front_for(u, false);
	const struct steprun_spec spec = {
		.step = "operate/updates", .args.away = str_text(&u->away), .mode = MODE_CHECK,
		.done = states_known, .ctx = u,
	};
	u->run = steprun_start(&front, &spec);
}

static void
look(void *ctx)
{
	struct update *u = ctx;
	const struct action_front front = front_for(u, false);

	u->dialogue.timer = 0;
	u->run = status_ask(&front, STATUS_FULL, status_known, u);
}

/* ---- public ---- */

static const char *
command_of(struct update *u)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	const char *before = u->request.only_reboot ? " " : " --nodes=";

	str_add(&text, u->request.only_reboot ? "reboot FILE" : "update FILE");
	for (const char *const *name = u->request.nodes; name && *name; name++, before = ",")
		str_addf(&text, "%s%s", before, *name);
	return arena_strdup(u->arena, text.s);
}

struct update *
update_start(const struct action_front *front, const struct update_request *request,
	     const struct update_hooks *hooks)
{
	struct update *u = xcalloc(1, sizeof *u);

	u->front = *front;
	u->dialogue = (struct action_dialogue){
		.front = &u->front, .owner = u, .answered = answered, .report_end = report_end,
		.err = &u->err,
	};
	u->request = *request;
	u->hooks = *hooks;
	u->arena = arena_new();
	u->away = STR_INIT(TEXT_MAX);
	u->intent = intent_new(u->arena, "update", command_of(u));
	update_select(u);
	if (update_check(&front->ws->model, request, &u->err))
		end(u, EXIT_INPUT);
	else
		look(u);
	return u;
}

void
update_stop(struct update *u, enum stop_how how)
{
	u->stopping = true;
	if (u->dialogue.ended)
		return;
	if (u->dialogue.timer) {
		u->err = (struct err){ 0 };
		end(u, EXIT_STOPPED);
	} else if (u->op) {
		operation_stop(u->op, how);
	} else if (u->run) {
		steprun_stop(u->run, how);
	}
}

struct update *
update_free(struct update *u)
{
	struct update_node *n;

	if (!u)
		return NULL;
	u->run = steprun_free(u->run);
	u->op = operation_free(u->op);
	dialogue_done(&u->dialogue);
	vec_each(n, &u->nodes) {
		vec_free(&n->packages);
		vec_free(&n->moves);
	}
	vec_free(&u->nodes);
	vec_free(&u->measured);
	status_free(u->status);
	arena_free(u->arena);
	str_done(&u->away);
	free(u);
	return NULL;
}
