/* The VMs that a drill stops besides the one that it measures. */
#include "engine/action/bystanders.h"

#include "base/nls.h"
#include "engine/drill/drillvictim.h"

enum { TEXT_MAX = 64 * 1024, POLL_MS = 5000, PATIENCE_MS = 10 * 60 * 1000 };

struct bystanders {
	struct bystanders_spec spec;
	struct action_dialogue dialogue;
	struct drill_view view;
	struct steprun *run;
	struct operation *move;
	VEC(struct effect) others;
	struct action_request movable;
	char node[NAME_SIZE]; /* "" = all of them */
	struct str sentence;
	int64_t since_ms;
	bool moved, stopping;
	int code;
};

static void before_read(void *ctx, int code);

static bool
fate_is(const struct bystanders *b, const char *word)
{
	return drill_fate_is(b->spec.drill, word);
}

static bool
has_fate(const struct bystanders *b)
{
	return fate_is(b, "crash") || fate_is(b, "split") || fate_is(b, "halt") ||
	       fate_is(b, "stop") || fate_is(b, "move");
}

static void
report_end(void *ctx)
{
	struct bystanders *b = ctx;

	b->run = steprun_free(b->run);
	b->move = operation_free(b->move);
	b->spec.done(b->spec.ctx, b->code);
}

static void
end(struct bystanders *b, int code)
{
	if (dialogue_end(&b->dialogue))
		b->code = b->stopping ? EXIT_STOPPED : code;
}

static void
say(const struct bystanders *b, bool warning, char *take_lines)
{
	for (char *rest = take_lines; rest && *rest;)
		b->spec.say(b->spec.ctx, warning, strsep(&rest, "\n"));
	free(take_lines);
}

static void
look(struct bystanders *b, void (*done)(void *ctx, int code))
{
	steprun_free(b->run);
	b->run = status_ask(&b->spec.front, fate_is(b, "move") ? STATUS_FULL : STATUS_BRIEF,
			    done, b);
}

/* ---- before ---- */

static void
vms_list(struct bystanders *b, const struct status *s)
{
	CLEAN_STR names = STR_INIT(TEXT_MAX);
	const struct status_vm *v;
	size_t n = 0;

	vec_each(v, &s->vms) {
		struct effect e = effect_of(v, EFFECT_LIVE, "");
		bool migrates = e.how == EFFECT_LIVE && v->control != CONTROL_OUTSIDE;

		if (!status_is_active(v) || (*b->node && strcmp(v->node, b->node) != 0) ||
		    (fate_is(b, "move") && migrates))
			continue;
		str_addf(&names, "%s%s", n++ ? ", " : "", v->name);
		if (v->vm && !strcmp(v->name, b->view.args->vm))
			continue;
		vec_push(&b->others, e);
		if (v->vm && migrates && *b->node)
			request_add_object(&b->movable, v->name);
	}
	if (n && fate_is(b, "crash"))
		str_addf(&b->sentence, P_("%zu VM on %s will CRASH: %s.",
					  "%zu VMs on %s will CRASH: %s.", n), n, b->node, names.s);
	else if (n && (fate_is(b, "halt") || fate_is(b, "stop")))
		str_addf(&b->sentence, P_("%zu VM will be STOPPED: %s. ",
					  "%zu VMs will be STOPPED: %s. ", n), n, names.s);
	else if (n && fate_is(b, "split"))
		str_addf(&b->sentence,
			 _("Either side may lose, so any of these VMs may CRASH: %s."),
			 names.s);
	else if (n)
		str_addf(&b->sentence, _("These VMs cannot migrate live, and may be STOPPED: %s."),
			 names.s);
}

static void
move_ended(void *ctx, int code)
{
	struct bystanders *b = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (code)
		str_addf(&text, "%s\n%s\n%s", b->move->err.what, b->move->err.hint,
			 _("The other VMs were not all moved, so the drill was not started."));
	else
		(b->spec.dry ? operation_whatif_add : operation_result_add)(&text, b->move);
	b->moved = b->move->acted;
	say(b, code != 0, xstrdup(str_text(&text)));
	if (code || b->stopping || b->spec.dry)
		end(b, code);
	else
		look(b, before_read);
}

static void
move_start(struct bystanders *b)
{
	const struct operation_hooks hooks = { .done = move_ended, .ctx = b };

	say(b, false, xstrdup(_("The other VMs move away first.")));
	b->run = steprun_free(b->run);
	b->move = operation_start(&b->spec.front, &b->movable, &hooks);
}

enum { CHOICE_MOVE, CHOICE_LEAVE };

static void
offer_answered(void *ctx, int choice)
{
	struct bystanders *b = ctx;

	if (choice == CHOICE_MOVE && !b->stopping)
		move_start(b);
	else
		end(b, choice < 0 ? EXIT_STOPPED : EXIT_DONE);
}

static void
before_read(void *ctx, int code)
{
	struct bystanders *b = ctx;
	const char *const choices[] = {
		[CHOICE_MOVE] = _("Move the other VMs away first"),
		[CHOICE_LEAVE] = fate_is(b, "stop") ? _("Let them stop too")
						    : _("Let them crash too"),
		NULL,
	};
	struct status *s = status_of(b->run);
	const struct status_vm *v;
	struct err err = { 0 };

	(void)code;
	str_put(b->node, sizeof b->node, b->view.args->node);
	vec_each(v, &s->vms)
		if ((b->view.node_open || !*b->node) && v->vm && *v->node &&
		    !strcmp(v->name, b->view.args->vm))
			str_put(b->node, sizeof b->node, v->node);
	if (status_releases_admit(s, &err) || drill_victim_admit(b->spec.drill, b->node, &err) ||
	    !has_fate(b)) {
		if (err.code)
			say(b, true, xasprintf("%s\n%s", err.what, err.hint));
		status_free(s);
		end(b, err.code ? EXIT_TODO : EXIT_DONE);
		return;
	}
	if (fate_is(b, "halt") || fate_is(b, "split"))
		*b->node = '\0';
	b->others.n = 0;
	str_clear(&b->sentence);
	b->movable = (struct action_request){ .type = action_find("move"), .dry = b->spec.dry,
					      .agreed = true };
	vms_list(b, s);
	if (!s->viewer)
		str_add(&b->sentence, _("It is not known which VMs this drill will stop."));
	status_free(s);
	bool can_move = *b->movable.object && !b->move && !b->stopping;
	CLEANUP(freep) char *title = xasprintf(_("%s also runs other VMs"), b->node);

	if (!can_move || !b->spec.moves)
		say(b, true, xstrdup(str_text(&b->sentence)));
	if (can_move && b->spec.moves)
		move_start(b);
	else if (can_move && b->spec.person && !b->spec.dry)
		dialogue_choose(&b->dialogue, title, choices, offer_answered);
	else
		end(b, EXIT_DONE);
}

struct bystanders *
bystanders_find(const struct bystanders_spec *spec)
{
	struct bystanders *b = xcalloc(1, sizeof *b);

	b->spec = *spec;
	b->sentence = STR_INIT(TEXT_MAX);
	b->dialogue = (struct action_dialogue){
		.front = &b->spec.front, .owner = b, .report_end = report_end,
	};
	drill_view(spec->drill, &b->view);
	look(b, before_read);
	return b;
}

const char *
bystanders_question(const struct bystanders *b, struct ask *question)
{
	if (!str_starts(question->id, "confirm:"))
		return "";
	if (b->others.n && b->spec.person && question->type == ASK_CONFIRM) {
		question->type = ASK_NAME;
		question->expect = *b->node ? b->node : b->spec.front.ws->model.cluster.name;
	}
	return str_text(&b->sentence);
}

/* ---- after ---- */

static void after_look(void *ctx);

/* False if it may still come. */
static bool
return_report(const struct bystanders *b, const struct effect *e, const struct status *s)
{
	const struct status_vm *v = status_vm(s, e->id);
	bool last = b->stopping || loop_now_ms(b->spec.front.ws->loop) - b->since_ms >= PATIENCE_MS;

	if (v && v->state == GUEST_RUNNING)
		say(b, false, xasprintf(_("%s is running on %s."), e->name, v->node));
	else if (last || e->outside || (v && v->state == GUEST_FAILED))
		say(b, true, xasprintf(_("%s has NOT been seen running again. See "
					 "'bascule status'."), e->name));
	else
		return false;
	return true;
}

static void
after_read(void *ctx, int code)
{
	struct bystanders *b = ctx;
	struct status *s = status_of(b->run);
	size_t left = 0;

	(void)code;
	for (size_t i = 0; i < b->others.n; i++)
		if (!return_report(b, &b->others.at[i], s))
			b->others.at[left++] = b->others.at[i];
	b->others.n = left;
	status_free(s);
	b->run = steprun_free(b->run);
	if (left && !b->dialogue.timer)
		say(b, false, xstrdup(_("Waiting for the other VMs, for up to 10 minutes.")));
	if (left)
		b->dialogue.timer = loop_timer_add(b->spec.front.ws->loop, POLL_MS, after_look, b);
	else
		end(b, EXIT_DONE);
}

static void
after_look(void *ctx)
{
	look(ctx, after_read);
}

void
bystanders_await(struct bystanders *b)
{
	drill_view(b->spec.drill, &b->view);
	b->dialogue.ended = false;
	b->since_ms = loop_now_ms(b->spec.front.ws->loop);
	if (b->moved)
		say(b, false, xstrdup(_("The VMs that were moved away stay on their new nodes.")));
	if (b->others.n && b->view.deed_ms && !drill_at_risk(b->spec.drill))
		after_look(b);
	else
		end(b, EXIT_DONE);
}

bool
bystanders_stop(struct bystanders *b)
{
	if (!b || b->dialogue.ended)
		return false;
	enum stop_how how = b->stopping ? STOP_LEAVE : STOP_CANCEL;

	b->stopping = true;
	if (b->run)
		steprun_stop(b->run, how);
	else if (b->move)
		operation_stop(b->move, how);
	return true;
}

struct bystanders *
bystanders_free(struct bystanders *b)
{
	if (!b)
		return NULL;
	steprun_free(b->run);
	operation_free(b->move);
	dialogue_done(&b->dialogue);
	vec_free(&b->others);
	str_done(&b->sentence);
	free(b);
	return NULL;
}
