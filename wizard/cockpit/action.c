/* The action that the cockpit has begun last: its progress, and its outcome in sentences. */
#include "wizard/cockpit/priv.h"

#include <string.h>
#include "base/nls.h"
#include "base/redact.h"
#include "base/text.h"
#include "engine/plan/label.h"
#include "engine/view/advice.h"

enum { OUTPUT_KEPT = 1024 };

static void
progress_set(struct cockpit *c, const char *text)
{
	str_clear(&c->progress);
	str_add(&c->progress, text);
	cockpit_changed(c);
}

static void
action_asks(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct cockpit *c = ctx;
	bool own = c->front.asker.fn &&
		   (!strcmp(question->id, "operation") || !strcmp(question->id, "update"));
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);
	struct ask completed = *question;

	if (question->text && advice_add(&text, question->text) && !text.cut)
		completed.text = text.s;
	if (own || c->host.asker.fn)
		ask_put(own ? &c->front.asker : &c->host.asker, &completed, answer, answer_ctx);
	else
		answer(answer_ctx, NULL);
}

static void
action_event(void *ctx, const struct event *e)
{
	struct cockpit *c = ctx;
	CLEAN_STR text = STR_INIT(4096);

	if (c->host.event)
		c->host.event(c->host.ctx, e);
	if (e->type == EV_INTENT) {
		str_clear(&c->output);
		if (e->task->undo)
			str_add(&text, _("Undo: "));
		if (task_floats(e->task))
			task_title(&text, e->task);
		else
			task_call(e->task, &text);
		progress_set(c, str_text(&text));
		if (c->front.step)
			c->front.step(c->front.ctx, str_text(&text));
	} else if (e->type == EV_PROGRESS) {
		task_title(&text, e->task);
		str_addc(&text, ' ');
		task_progress_add(&text, e->task);
		progress_set(c, str_text(&text));
	} else if (e->type == EV_HINT && e->task->action) {
		progress_set(c, e->text);
	} else if (e->type == EV_RUN_END) {
		progress_set(c, _("Waiting for the VMs and the cluster to settle"));
	} else if (e->type == EV_WARN) {
		text_clean(&c->outcome, e->text, strlen(e->text), false);
		str_addc(&c->outcome, '\n');
	} else if (e->type == EV_OUTPUT) {
		redact_add(&c->output, e->text, e->len);
		if (c->output.len > OUTPUT_KEPT)
			str_drop(&c->output, c->output.len - OUTPUT_KEPT);
	}
}

static void
job_event(void *ctx, const struct event *e)
{
	struct cockpit_job *job = ctx;

	if (e->type == EV_INTENT || e->type == EV_PROGRESS) {
		str_clear(&job->progress);
		task_title(&job->progress, e->task);
		str_addc(&job->progress, ' ');
		task_progress_add(&job->progress, e->task);
	}
	if (job->op == job->c->op) {
		action_event(job->c, e);
	} else if (e->type == EV_WARN) {
		text_clean(&job->outcome, e->text, strlen(e->text), false);
		str_addc(&job->outcome, '\n');
	}
}

static void
job_sample(void *job, const struct vm *vm, int32_t rtt_us)
{
	cockpit_sample(((struct cockpit_job *)job)->c, vm, rtt_us);
}

static void
action_whatif(void *job, const struct operation *op)
{
	struct cockpit *c = ((struct cockpit_job *)job)->c;

	(void)op;
	cockpit_probes_adjust(c);
	progress_set(c, _("Preparing the change"));
}

static void
error_add(struct str *out, const struct err *err)
{
	if (err->code)
		str_addf(out, "%s\n%s%s", err->what, err->hint, *err->hint ? "\n" : "");
}

static void
outcome_tell(struct cockpit *c, int code, bool acted, const struct err *err)
{
	advice_complete(&c->outcome);
	c->declined = code && !acted && (!err->code || err->code == E_CANCELLED);
	if (code && acted)
		text_clean(&c->outcome, str_text(&c->output), c->output.len, true);
	if (c->op)
		cockpit_job_free(c->jobs.at[c->jobs.n - 1]);
	c->update = update_free(c->update);
	if (c->watching)
		cockpit_look(c, c->quiet);
	cockpit_changed(c);
	if (c->front.ended)
		c->front.ended(c->front.ctx, code);
}

static void
outcome_add(struct str *out, const struct operation *op, int code)
{
	if (!code) {
		/* A small screen shows only the first line. */
		operation_conclusion_add(out, op);
		operation_effects_add(out, op);
		return;
	}
	if (op->acted)
		str_add(out, str_text(&op->done));
	error_add(out, &op->err);
	str_add(out, str_text(&op->undone));
	str_add(out, op->acted ? _("The action has not finished.\n") : _("Nothing was changed.\n"));
}

static void
action_ended(void *ctx, int code)
{
	struct cockpit_job *job = ctx;
	struct cockpit *c = job->c;

	outcome_add(job->op == c->op ? &c->outcome : &job->outcome, job->op, code);
	if (c->host.acted)
		c->host.acted(c->host.ctx, job->op, code);
	if (job->op == c->op) {
		outcome_tell(c, code, c->op->acted, &c->op->err);
		return;
	}
	advice_complete(&job->outcome);
	job->code = code;
	job->op = operation_free(job->op);
	if (c->watching)
		cockpit_look(c, c->quiet);
	if (c->front.job_ended)
		c->front.job_ended(c->front.ctx, job);
}

static int
action_prepare(struct cockpit *c, struct action_front *ret, struct err *err)
{
	cockpit_set_aside(c);
	if (cockpit_acts(c))
		return err_set(err, E_BUSY, "%s", _("An action is in progress; Ctrl-C stops it."));
	/* The host may replace what a look has borrowed from the workspace. */
	cockpit_look_later(c);
	if (c->host.acting && c->host.acting(c->host.ctx, err))
		return err->code;
	if (c->host.busy && c->host.busy(c->host.ctx))
		return err_set(err, E_BUSY, "%s", _("A run is in progress; Ctrl-C stops it."));
	str_clear(&c->outcome);
	str_clear(&c->output);
	c->stopping = false;
	c->op_since_ms = loop_now_ms(c->host.ws->loop);
	progress_set(c, _("Asking the cluster what would happen"));
	*ret = (struct action_front){
		.ws = c->host.ws, .asker = { action_asks, c, NULL }, .sink = { action_event, c },
	};
	return 0;
}

int
cockpit_act(struct cockpit *c, const struct action_request *request, struct err *err)
{
	struct action_front front;

	/* A shutdown goes on with the file as it was opened, if that is broken now. */
	struct model *now = workspace_reread(c->host.ws, err);

	if (!now && !request->type->urgent)
		return err->code;
	*err = (struct err){ 0 };
	if (action_prepare(c, &front, err))
		return err->code;
	front.model = now;
	struct cockpit_job *job = xcalloc(1, sizeof *job);
	const struct operation_hooks hooks = {
		.whatif = action_whatif, .on_sample = job_sample, .done = action_ended, .ctx = job,
	};

	job->c = c;
	job->command = job->progress = job->outcome = STR_INIT(COCKPIT_TEXT_MAX);
	request_text_add(&job->command, request);
	vec_push(&c->jobs, job);
	front.sink = (struct sink){ job_event, job };
	c->op = job->op = operation_start(&front, request, &hooks);
	return 0;
}

/* ---- a rolling update ---- */

static void
update_noted(void *ctx, const char *text)
{
	struct cockpit *c = ctx;

	progress_set(c, text);
	if (c->front.step)
		c->front.step(c->front.ctx, text);
}

static void
update_ended(void *ctx, int code)
{
	struct cockpit *c = ctx;

	if (code)
		error_add(&c->outcome, &c->update->err);
	update_result_add(&c->outcome, c->update, code);
	if (c->host.acted)
		c->host.acted(c->host.ctx, NULL, code);
	outcome_tell(c, code, c->update->acted, &c->update->err);
}

int
cockpit_update(struct cockpit *c, const char *node, struct err *err)
{
	const char *const nodes[] = { node, NULL };
	const struct update_request request = { .nodes = *node ? nodes : NULL,
						.only_reboot = *node };
	const struct update_hooks hooks = {
		.note = update_noted, .on_sample = cockpit_sample, .done = update_ended, .ctx = c,
	};
	struct action_front front;

	if (workspace_is_outdated(c->host.ws)) {
		err_set(err, E_STEP, _("%s has changed since it was read"), c->host.ws->path);
		err_hint(err, _("Try again once the cockpit has read it, at its next refresh."));
		return E_STEP;
	}
	if (update_check(&c->host.ws->model, &request, err) || action_prepare(c, &front, err))
		return err->code;
	c->update = update_start(&front, &request, &hooks);
	return 0;
}

/* ---- either ---- */

void
cockpit_stop(struct cockpit *c)
{
	if (c->op)
		operation_stop(c->op, c->stopping ? STOP_LEAVE : STOP_CANCEL);
	else if (c->update)
		update_stop(c->update, c->stopping ? STOP_LEAVE : STOP_CANCEL);
	c->stopping = true;
}

bool
cockpit_acts(const struct cockpit *c)
{
	return c && (c->op || c->update);
}

const struct operation *
cockpit_operation(const struct cockpit *c)
{
	return c->update ? c->update->op : c->op;
}

void
cockpit_command_add(struct str *out, const struct cockpit *c)
{
	static const struct action_type types[] = { { .name = "update" }, { .name = "reboot" } };
	bool reboots = c->update && c->update->request.only_reboot;
	struct action_request update = { .type = &types[reboots] };

	for (size_t i = 0; reboots && i < c->update->nodes.n; i++)
		if (c->update->nodes.at[i].selected)
			request_add_object(&update, c->update->nodes.at[i].node->name);
	request_command_add(out, c->op ? &c->op->request : &update, c->host.ws);
}
