/* Without --yes a check comes first, for the list of changes. A dry run ends with that list. */
#include "cli/execution.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "cli/answers.h"
#include "cli/dryrun.h"
#include "cli/jsonl.h"
#include "cli/monitor.h"
#include "cli/preview.h"
#include "cli/session.h"
#include "cli/terminal.h"
#include "engine/run/lookback.h"
#include "engine/view/advice.h"
#include "engine/view/forecast-memory.h"
#include "engine/view/viewcommands.h"

enum { TTY_SPEED = 20 * 1000, QUESTION_LINES = 16 };

struct execution {
	struct session *s;
	const struct options *o;
	enum run_mode mode;
	struct answers *answers;
	struct asker asker;
	struct lines *lines; /* NULL when the output is for a program */
	struct run *run;
	struct view *view; /* of the run, for its questions; NULL without a terminal */
	struct lines_out out;
	struct plan *look_plan; /* of the check that comes first; NULL = there is none */
	struct view *look_view;
	struct event look_end;
	struct forecast *forecast;
	bool reviewing; /* the question about the list is open */
	bool named;     /* its answer was the name that covers every VM in the list */
	bool memory_judged; /* of the new VMs */
	bool stopping;
	struct recorder recorder;
	struct err cause; /* what went wrong on the admin host; code 0 = nothing */
	int code;
};

static void
run_done(void *ctx, int code)
{
	struct execution *x = ctx;
	x->code = recorder_code(&x->recorder, code);
	loop_stop(x->s->ws.loop);
}

static void
user_print(struct execution *x, const char *text)
{
	if (x->lines)
		lines_say(x->lines, text);
	else
		fprintf(stderr, _("bascule: %s\n"), text);
}

static void
stop_asked(void *ctx)
{
	struct execution *x = ctx;
	if (x->reviewing) {
		fputc('\n', stderr); /* after the question */
		answers_cancel(x->answers);
		return;
	}
	if (x->look_plan && !x->forecast) {
		run_abort(x->run);
		answers_cancel(x->answers);
		return;
	}
	if (x->stopping) {
		user_print(x, _("Quitting now; running tasks continue on the machines, and the "
				"next run picks them up."));
		run_abort(x->run);
		return;
	}
	x->stopping = true;
	user_print(x, _("Stopping: waiting for running tasks to finish. Press Ctrl-C again to "
			"quit now."));
	run_stop(x->run);
	answers_cancel(x->answers);
}

static void
cancel_asked(void *ctx)
{
	struct execution *x = ctx;

	if (!x->reviewing && !x->stopping && run_mode(x->run) != MODE_CHECK)
		run_cancel(x->run);
	stop_asked(x);
}

/* A service manager asks: stop, and never more than that. */
static void
term_asked(void *ctx)
{
	struct execution *x = ctx;
	if (!x->stopping)
		stop_asked(x);
}

/* The terminal is gone: nobody can be told or asked. */
static void
hangup(void *ctx)
{
	struct execution *x = ctx;
	if (x->reviewing)
		answers_cancel(x->answers);
	else
		run_abort(x->run);
}

static void
signals_set(struct execution *x)
{
	loop_signal(x->s->ws.loop, SIGINT, cancel_asked, x);
	loop_signal(x->s->ws.loop, SIGTERM, term_asked, x);
	loop_signal(x->s->ws.loop, SIGHUP, hangup, x);
}

static void
journal_failed(void *ctx, const struct err *err)
{
	struct execution *x = ctx;
	x->cause = *err;
	user_print(x, err->what);
}

/* Below the title of the first run. */
static void
edits_print(struct execution *x, const struct event *e)
{
	const struct workspace *ws = &x->s->ws;

	if (e->type != EV_RUN_START || !x->lines || !ws->covers_edits || !ws->edits.text.len)
		return;
	CLEANUP(freep) char *text = xstrdup(ws->edits.text.s);

	for (char *rest = text; rest;)
		lines_say(x->lines, strsep(&rest, "\n"));
}

/* With --yes there is no preview, and nothing is known yet about the VMs. */
static void
teardown_print(struct execution *x, const struct event *e)
{
	CLEAN_STR names = STR_INIT(64 * 1024);
	struct task **t;

	if (e->type != EV_RUN_START || x->mode != MODE_UNDO)
		return;
	vec_each(t, &x->s->ws.plan->tasks)
		if ((*t)->undo && (*t)->vm && (*t)->part != PART_CONTEXT &&
		    task_gives(*t, "ha.started"))
			str_addf(&names, "%s%s", names.len ? ", " : "", (*t)->vm->name);
	CLEANUP(freep) char *text = xasprintf(_("These VMs are STOPPED if they run: %s."),
					      str_text(&names));

	if (names.len)
		user_print(x, text);
}

static void
warning_line(void *execution, const char *text)
{
	user_print(execution, text);
}

static void
warning_print(void *execution, bool warning, const char *text)
{
	struct execution *x = execution;

	(void)warning;
	if (x->lines)
		advice_wrap(text, x->out.columns, warning_line, x);
	else
		user_print(x, text);
}

/* With --yes, these warnings of the preview come before the first change for a new VM. */
static void
memory_print(struct execution *x, const struct event *e)
{
	const struct workspace *ws = &x->s->ws;

	if (e->type != EV_INTENT || x->memory_judged ||
	    !forecast_vm_is_added(&ws->edits, e->task->vm))
		return;
	x->memory_judged = true;
	forecast_memory_notes(ws->plan, x->run, &ws->edits, warning_print, x);
}

/* Passes the events to the output. A run that was stopped by its journal has failed. */
static void
output_event(void *ctx, const struct event *e)
{
	struct execution *x = ctx;
	struct event shown = *e;
	if (x->view)
		view_event(x->view, e);
	if (e->type == EV_ERROR && !e->node && !x->cause.code)
		x->cause = *e->err;
	if (e->type == EV_RUN_END)
		shown.code = recorder_code(&x->recorder, e->code);
	if (x->o->json)
		jsonl_event(stdout, &shown);
	else if (x->lines)
		lines_event(x->lines, &shown);
	if (!x->look_plan) {
		edits_print(x, e);
		teardown_print(x, e);
		memory_print(x, e);
	}
}

static bool
output_is_for_program(const struct options *o)
{
	return o->json || o->nagios || (o->prometheus && !strcmp(o->prometheus, "-"));
}

static void
output_hold(void *ctx, bool hold)
{
	struct execution *x = ctx;
	if (x->lines)
		lines_hold(x->lines, hold);
}

static void
output_open(struct execution *x, const struct plan *p, enum run_mode mode)
{
	struct lines_out out = x->out;
	out.brief &= p != x->look_plan; /* the forecast takes the place of a summary */
	x->lines = lines_free(x->lines);
	if (!output_is_for_program(x->o))
		x->lines = lines_new(x->s->ws.loop, p, mode, x->o->verbose, &out);
	if (x->lines && x->mode != MODE_CHECK &&
	    (p == x->look_plan || (out.brief && !x->o->verbose)))
		lines_defer_warnings(x->lines, x->s->ws.journal);
	else if (x->lines && (x->mode != MODE_CHECK || *x->s->ws.edits.difference.only_vm))
		lines_omit_old_warnings(x->lines, x->s->ws.journal);
	if (x->lines && x->s->ws.journal) {
		CLEANUP(freep) char *path = xasprintf("%s/journal.db", x->s->ws.folder);

		lines_name_journal(x->lines, path);
	}
}

static struct run_opts
run_opts_for(const struct execution *x, enum run_mode mode)
{
	return (struct run_opts){
		.mode = mode,
		.world = (enum world)x->o->world,
		.pins_path = x->s->ws.pins,
		.diffs = mode != x->mode,
		.pins_read_only = mode != x->mode,
		.proofs_later = x->o->proofs_later,
		.lease = mode != MODE_CHECK && x->o->world != WORLD_SIMULATED,
		.lend_lock = workspace_lend_lock,
		.lock_ctx = &x->s->ws,
		.edited_from = edits_origin(&x->s->ws.edits),
		.last_applied = x->s->ws.edits.known ? &x->s->ws.edits.from : NULL,
		.replaced = x->o->node,
		.secret = answers_secret,
		.confirmed = answers_confirmed,
		.given_ctx = x->answers,
		.announced = x->forecast ? forecast_announced : NULL,
		.announced_ctx = x->forecast,
	};
}

/* Takes the place of the check that came first, if there was one. */
static void
run_prepare(struct execution *x)
{
	struct workspace *ws = &x->s->ws;
	const struct sink sinks[] = { { recorder_event, &x->recorder }, { output_event, x } };
	const struct run_opts opts = run_opts_for(x, x->mode);
	struct run *run = run_new(ws->loop, ws->plan, ws->sv, &x->asker, &opts, sinks, 2);
	if (x->run)
		run_inherit_secrets(run, x->run);
	run_free(x->run);
	x->run = run;
	if (x->mode != MODE_CHECK && session_has_tty())
		x->view = view_new(ws->loop, ws->plan);
	output_open(x, ws->plan, x->mode);
}

static void
question_ask(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct execution *x = ctx;
	CLEANUP(freep) char *text = view_ask_text(x->view, x->run, question, QUESTION_LINES);
	struct ask shown = *question;
	shown.text = text;
	if (x->named && question->type == ASK_CONFIRM && question->class == ASK_DISRUPTIVE)
		answer(answer_ctx, "yes");
	else
		answers_ask(x->answers, &shown, answer, answer_ctx);
}

/* ---- the list of changes ---- */

static void
review_answered(void *ctx, const char *answer)
{
	struct execution *x = ctx;
	x->reviewing = false;
	if (answer && workspace_is_outdated(&x->s->ws)) {
		struct err err = { 0 };

		err_set(&err, E_STEP, _("%s has changed since the preview, so nothing was done"),
			x->s->ws.path);
		err_hint(&err, _("Run the command again for a new preview."));
		err_print(&err);
		run_done(x, EXIT_TODO);
		return;
	}
	if (answer) {
		x->named = x->mode == MODE_UNDO && forecast_teardown_name(x->forecast);
		run_start(x->run, run_done, x);
		return;
	}
	fprintf(stderr, _("Nothing was done.\n"));
	run_done(x, EXIT_STOPPED);
}

static void
stderr_line(void *ctx, const char *text)
{
	(void)ctx;
	fprintf(stderr, "%s\n", text);
}

/* With nothing to change there is no question: the run checks again and reports as usual. */
static void
review_ask(struct execution *x)
{
	const struct lines_out aside = { .line = stderr_line, .columns = x->out.columns };
	const char *name = x->mode == MODE_UNDO ? forecast_teardown_name(x->forecast) : NULL;
	const struct ask q = {
		.type = name ? ASK_NAME : ASK_CONFIRM,
		.expect = name,
		.class = ASK_REVERSIBLE,
		.id = "review",
		.title = x->mode == MODE_UNDO ? _("Tear this down now?")
					      : _("Make these changes now?"),
	};
	bool changes = forecast_listed(x->forecast) > 0;
	if (changes)
		dryrun_print(x->s, x->run, x->forecast, x->lines,
			     x->o->json || x->o->quiet ? &aside : &x->out);
	fflush(stdout);
	run_prepare(x);
	x->reviewing = changes;
	if (changes)
		ask_put(&x->asker, &q, review_answered, x);
	else
		run_start(x->run, run_done, x);
}

static void
review_refuse(struct execution *x)
{
	err_print(&x->forecast->refusal.err);
	run_done(x, x->forecast->code);
}

static void
look_event(void *ctx, const struct event *e)
{
	struct execution *x = ctx;
	view_event(x->look_view, e);
	if (e->type == EV_RUN_END)
		x->look_end = *e;
	if (x->o->json && x->o->dry)
		dryrun_json_event(e, x->mode);
	else if (x->lines && e->type == EV_RUN_END)
		lines_end(x->lines);
	else if (x->lines)
		lines_event(x->lines, e);
	edits_print(x, e);
}

static void
look_error(struct execution *x, const struct err *err)
{
	look_event(x, &(struct event){ .type = EV_ERROR, .run = x->run, .at_ms = x->look_end.at_ms,
				       .err = err });
}

/* Without a terminal, the run would end with 2 for want of these passwords. */
static int
secrets_forecast(struct execution *x)
{
	CLEAN_STR names = STR_INIT(4096);
	struct err err = { 0 };
	if (x->o->world != WORLD_SIMULATED)
		dryrun_secrets_add(&names, x->s, x->forecast);
	if (!names.len || session_has_tty())
		return x->forecast->code;
	err_set(&err, E_INPUT, _("the remaining tasks need secrets that were not provided: %s"),
		str_text(&names));
	err_hint(&err, _("Add a NAME = VALUE line for each to the --secrets file."));
	look_error(x, &err);
	return EXIT_INPUT;
}

static void
dry_run_end(struct execution *x)
{
	const struct err *refusal = &x->forecast->refusal.err;
	if (x->forecast->refused)
		run_refuse_undo(x->run);
	if (x->lines && !run_fatal_error(x->run))
		dryrun_print(x->s, x->run, x->forecast, x->lines, &x->out);
	if (refusal->code)
		look_error(x, refusal);
	x->look_end.code = refusal->code ? x->forecast->code : secrets_forecast(x);
	if (x->o->json)
		dryrun_json_end(&x->look_end, x->forecast);
	else
		user_print(x, _("Dry run. Nothing was changed."));
	run_done(x, x->look_end.code);
}

static void
look_ended(void *ctx)
{
	struct execution *x = ctx;
	x->forecast = forecast_of_check(x->run, x->mode);
	x->forecast->view = x->look_view;
	x->forecast->values = run_values(x->run);
	if (x->mode == MODE_APPLY && x->s->ws.covers_edits && x->lines && !x->o->verbose &&
	    !x->o->quiet)
		forecast_about(x->forecast, &x->s->ws.edits);
	if (x->o->dry)
		dry_run_end(x);
	else if (x->forecast->count[OUTLOOK_STOPPED] && !run_fatal_error(x->run))
		review_answered(x, NULL);
	else if (x->forecast->refusal.err.code && !x->forecast->refusal.name)
		review_refuse(x);
	else
		review_ask(x);
}

/* A run cannot be freed from its own callback. */
static void
look_done(void *ctx, int code)
{
	struct execution *x = ctx;
	(void)code;
	loop_defer(x->s->ws.loop, look_ended, x);
}

static void
look_start(struct execution *x)
{
	struct workspace *ws = &x->s->ws;
	const struct sink sink = { look_event, x };
	const struct run_opts opts = run_opts_for(x, MODE_CHECK);
	x->look_plan = session_plan_again(x->s, x->mode == MODE_UNDO ? OPEN_UNDO_PLAN : OPEN_PLAN);
	x->look_view = view_new(ws->loop, x->look_plan);
	output_open(x, x->look_plan, MODE_CHECK);
	x->run = run_new(ws->loop, x->look_plan, ws->sv, &x->asker, &opts, &sink, 1);
	run_start(x->run, look_done, x);
}

/* ---- the command ---- */

static void
run_go(struct execution *x)
{
	struct session *s = x->s;
	const struct answers_spec spec = {
		.o = x->o, .tty = session_has_tty(), .secret = session_secret, .secret_ctx = s,
		.hold = output_hold, .hold_ctx = x, .model = &s->ws.model,
	};
	if (x->o->world == WORLD_SIMULATED) {
		int usual = isatty(STDOUT_FILENO) ? TTY_SPEED : 0;
		int speed = x->o->speed >= 0 ? x->o->speed : usual;
		loop_clock_virtual(s->ws.loop, (unsigned)speed);
	}
	x->recorder = (struct recorder){ &s->ws, &x->run, journal_failed, x, .of_file = true };
	x->out = x->o->quiet ? terminal_out_quiet() : terminal_out();
	x->answers = answers_new(s->ws.loop, &spec);
	x->asker = (struct asker){ .fn = question_ask, .front = x };
	x->code = EXIT_FAILED;
	signals_set(x);
	if (x->mode != MODE_CHECK && (x->o->dry || !x->o->yes)) {
		look_start(x);
	} else {
		run_prepare(x);
		run_start(x->run, run_done, x);
	}
	loop_run(s->ws.loop);
}

static void
journal_print(const struct execution *x)
{
	if (x->recorder.failed)
		err_print(&x->cause);
	else if (x->s->ws.journal && x->lines && x->code == EXIT_FAILED && x->mode == MODE_CHECK)
		printf(_("Journal: %s/journal.db\n"), x->s->ws.folder);
}

static bool
change_allowed(const struct execution *x)
{
	struct err err = { 0 };
	if (x->mode != MODE_CHECK && plan_may_change(x->s->ws.plan, &err)) {
		err_print(&err);
		return false;
	}
	if (x->mode == MODE_CHECK || x->o->yes || session_has_tty())
		return true;
	input_refused(_("bascule: '%s' changes machines and there is no terminal to confirm "
			"on; nothing was done\n"
			"  Preview it with --dry-run, then use --yes.\n"),
		x->mode == MODE_UNDO ? "teardown" : "apply");
	return false;
}

static int
world_enter(struct execution *x)
{
	struct err err = { 0 };
	struct world_setup setup = {
		.world = (enum world)x->o->world,
		.folder = x->s->ws.home.machines,
		.faults = x->o->faults,
		/* --replace has checked the faults, and leaves their node out of its first run. */
		.catalog = x->o->node ? NULL : x->s->ws.catalog,
		.record = x->o->record,
	};
	if (!x->s->ws.sv->world_open(x->s->ws.loop, &x->s->ws.model, &setup, &err))
		return EXIT_DONE;
	err_print(&err);
	return err_exit(&err);
}

/* Reports to the monitoring systems that were asked for, and returns the exit code.
 * run is NULL if the check could not start. cause: trouble on the admin host, or NULL. */
static int
monitors_print(const struct options *o, const struct run *run, int code, const char *cause)
{
	struct err err = { 0 };
	bool metrics = o->prometheus && (run || strcmp(o->prometheus, "-") != 0);
	if (metrics && monitor_prometheus(o->prometheus, run, code, &err)) {
		err_print(&err);
		if (!o->nagios)
			return run ? EXIT_FAILED : code;
		if (code == EXIT_DONE) /* what ails the cluster comes first */
			return monitor_nagios_error(err.what);
	}
	if (o->nagios && !run) {
		CLEANUP(freep) char *why = xasprintf(_("the check could not start: %s"),
						     errors_first());
		return monitor_nagios_error(why);
	}
	if (o->nagios && cause && code != EXIT_DONE)
		return monitor_nagios_error(cause);
	return o->nagios ? monitor_nagios(run, code) : code;
}

int
execution_run(struct session *s, const struct options *o, enum run_mode mode)
{
	struct execution x = { .s = s, .o = o, .mode = mode };

	x.code = change_allowed(&x) ? session_record(s, mode != MODE_CHECK && !o->dry) : EXIT_INPUT;
	if (!x.code)
		x.code = world_enter(&x);
	if (!x.code) {
		run_go(&x);
		if (o->quiet)
			terminal_release(x.code == EXIT_FAILED || x.code == EXIT_UNTOLD);
		else if (x.lines && !o->dry && (x.code != EXIT_FAILED || mode == MODE_CHECK))
			preview_lacks(stdout, s);
		journal_print(&x);
	}
	x.code = monitors_print(o, x.run, x.code, x.cause.code ? x.cause.what : NULL);
	x.run = run_free(x.run);
	s->ws.sv->world_close();
	x.answers = answers_free(x.answers);
	x.lines = lines_free(x.lines);
	forecast_free(x.forecast);
	if (x.look_view)
		view_free(x.look_view);
	if (x.view)
		view_free(x.view);
	plan_free(x.look_plan);
	return x.code;
}

int
execution_check_refused(const struct options *o, int code)
{
	return monitors_print(o, NULL, code, NULL);
}
