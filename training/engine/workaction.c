/* The everyday actions in an exercise: the real operations, on a simulated cluster that is made
 * anew for each run. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/update.h"
#include "training/engine/lesson.h"
#include "training/engine/stagepriv.h"
#include "training/engine/work.h"
#include "engine/incident/incident.h"

enum { ACTIONS_MAX = 40, WHY_COLUMNS = 76 };

static int
room_check(const struct stage *s, struct err *err)
{
	if (s->work->actions.n < ACTIONS_MAX)
		return 0;
	err_set(err, E_INPUT, _("an exercise takes at most %d actions"), ACTIONS_MAX);
	err_hint(err, _("Start the exercise over."));
	return E_INPUT;
}

int
action_parse(const struct stage *s, const char *command, struct work_action *action,
	     struct err *err)
{
	action->kind = !strcmp(command, "why")      ? WORK_WHY
		       : !strcmp(command, "update") ? WORK_UPDATE
						    : WORK_OPERATION;
	if (action->kind != WORK_OPERATION)
		return action->kind == WORK_UPDATE ? room_check(s, err) : 0;
	if (!request_parse(&action->request, command)) {
		err_set(err, E_INPUT, _("'%s' is not a command of this exercise"), command);
		err_hint(err, "%s", work_usage(s->ex));
	} else if (!room_check(s, err)) {
		request_validate(&s->ws.model, &action->request, err);
	}
	action->request.agreed = true;
	return err->code;
}

static void
state_add(struct work *w, const struct status *status)
{
	const struct status_node *n;
	const struct status_vm *v;
	CLEAN_STR facts = STR_INIT(8192);
	str_addf(&facts, ",cluster %s,%s", status->quorate ? "quorate" : "down",
		 str_text(&w->updated));
	vec_each(n, &status->nodes)
		str_addf(&facts, "%s %s,", n->node->name, member_state_ids[n->state]);
	vec_each(v, &status->vms) {
		str_addf(&facts, "%s %s,", v->name, guest_state_ids[v->state]);
		if (v->state == GUEST_RUNNING)
			str_addf(&facts, "%s on %s,", v->name, v->node);
	}
	work_state_add(w, str_text(&facts));
}

struct status *
work_status(struct stage *s)
{
	const struct action_front front = { .ws = &s->ws, .asker = { .fn = ask_yes } };
	struct steprun *run = status_ask(&front, STATUS_FULL, loop_leave, s->ws.loop);
	loop_run(s->ws.loop);
	struct status *status = status_of(run);
	steprun_free(run);
	return status;
}

static void
status_take(struct stage *s)
{
	if (s->work->status)
		status_free(s->work->status);
	s->work->status = work_status(s);
	state_add(s->work, s->work->status);
}

/* The status before and after a restart does not show that the VM was stopped. */
static void
downtimes_keep(struct work *w, const struct operation *op)
{
	const struct effect *e;
	vec_each(e, &op->effects) {
		CLEANUP(freep) char *stopped = xasprintf(",%s stopped,", e->name);
		if (op->acted && e->how == EFFECT_RESTART)
			work_state_add(w, stopped);
		w->downtime_ms = e->measured_ms > w->downtime_ms ? e->measured_ms : w->downtime_ms;
	}
}

static void
refusal_keep(const struct err *why, struct err *err)
{
	*err = *why;
	err->code = E_INPUT;
}

static void
action_run(struct stage *s, const struct action_front *front,
	   const struct action_request *request, struct err *err)
{
	const struct operation_hooks hooks = { .done = loop_leave, .ctx = s->ws.loop };
	struct operation *op = operation_start(front, request, &hooks);
	loop_run(s->ws.loop);
	if (op->err.code)
		refusal_keep(&op->err, err);
	else
		operation_result_add(&s->work->result, op);
	downtimes_keep(s->work, op);
	native_operation_add(&s->work->commands, op);
	operation_free(op);
}

static void
update_moved(void *stage, const struct operation *op)
{
	struct stage *s = stage;
	downtimes_keep(s->work, op);
	state_add(s->work, op->status);
	native_operation_add(&s->work->commands, op);
	if (op->type == &action_drain)
		native_add(&s->work->commands, &s->ws.model, "install", "", op->request.object);
}

static void
update_over(void *stage, int code)
{
	loop_leave(((struct stage *)stage)->ws.loop, code);
}

static void
update_run(struct stage *s, const struct action_front *front, struct err *err)
{
	const struct update_hooks hooks = { .moved = update_moved, .done = update_over, .ctx = s };
	struct update *u = update_start(front, &(struct update_request){ .agreed = true }, &hooks);
	const struct update_node *n;
	loop_run(s->ws.loop);
	if (u->err.code)
		refusal_keep(&u->err, err);
	else
		update_result_add(&s->work->result, u, 0);
	vec_each(n, &u->nodes)
		if (n->finished)
			str_addf(&s->work->updated, "%s updated,", n->node->name);
	update_free(u);
}

static void
why_answered(void *loop, struct why *w)
{
	(void)w;
	loop_stop(loop);
}

static void
why_read(struct stage *s, const struct action_front *front, struct str *out)
{
	struct why *w = why_ask(front, WHY_DEFAULT_S, NULL, why_answered, s->ws.loop);
	loop_run(s->ws.loop);
	why_text_add(out, w, WHY_COLUMNS);
	why_free(w);
}

int
actions_run(struct stage *s, struct err *err)
{
	const struct action_front front = { .ws = &s->ws, .asker = { .fn = ask_yes } };
	struct work *w = s->work;
	if (w->live)
		s->ws.sv->world_close();
	str_clear(&w->updated);
	stage_enter(s, "", err);
	for (size_t i = 0; !err->code && i < s->ex->drills.n; i++)
		stage_play_here(s, s->ex->drills.at[i], err);
	for (size_t i = 0; !err->code; i++) {
		/* What the exercise has done itself does not count. */
		if (i <= s->ex->given.n) {
			work_states_drop(w);
			str_clear(&w->result);
			str_clear(&w->commands);
			w->downtime_ms = 0;
		}
		if (i >= s->ex->given.n)
			status_take(s);
		if (i == w->actions.n)
			break;
		str_clear(&w->result);
		if (w->actions.at[i].kind == WORK_WHY)
			native_add(&w->commands, &s->ws.model, "why", "", "");
		if (w->actions.at[i].kind == WORK_OPERATION)
			action_run(s, &front, &w->actions.at[i].request, err);
		else if (w->actions.at[i].kind == WORK_UPDATE)
			update_run(s, &front, err);
		else if (i + 1 == w->actions.n)
			why_read(s, &front, &w->result);
	}
	if (!w->live)
		s->ws.sv->world_close();
	return err->code;
}

int
work_live_begin(struct stage *s, struct err *err)
{
	s->work->live = true;
	if (actions_run(s, err))
		work_live_end(s);
	return err->code;
}

void
work_live_end(struct stage *s)
{
	s->work->live = false;
	s->ws.sv->world_close();
}
