/* The wizard on a terminal: title bar, dialogs, log, and the ways out. */
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "base/str.h"
#include "engine/view/advice.h"
#include "engine/view/wording.h"
#include "wizard/change.h"
#include "wizard/drills.h"
#include "wizard/examples.h"
#include "wizard/surveyed.h"
#include "wizard/host.h"
#include "wizard/vmguide.h"
#include "wizard/wizardcockpit.h"
#include "screens/cockpit/screen.h"
#include "screens/screens.h"
#include "tui/dialog.h"
#include "tui/shot.h"

enum { LOG_COLUMNS = 100 };

static const char *const badges[WORLD__COUNT] = { NULL, N_("LAB"), N_("SIMULATED") };
static const char *const platforms[PLATFORM__COUNT] = { "linux", "hyperv" };

void
wizard_message(struct wizard *w, const char *title, const char *text)
{
	enum { TITLE_COLUMNS = 76 }; /* what a frame holds on the narrowest screen */
	CLEANUP(freep) char *both = NULL;

	if (text_width(title) > TITLE_COLUMNS) {
		both = xasprintf("%s%s%s", title, text ? "\n\n" : "", text ? text : "");
		title = "bascule";
		text = both;
	}
	dialog_open(w->app, &(struct dialog_spec){ .kind = DIALOG_MESSAGE, .title = title, .text = text });
}

static void
note(struct wizard *w, const char *text)
{
	app_say(w->app, ROLE_HINT, "%s", text);
}

static void
changed(struct wizard *w)
{
	app_refresh(w->app);
}

static void
title_bar(struct wizard *w)
{
	struct chrome *c = app_chrome(w->app);
	free(w->place);
	w->place = NULL;
	*c = (struct chrome){ .program = "bascule" };
	if (w->view) {
		char title[HOST_SIZE];
		model_title(&w->ws.model, title);
		w->place = xstrdup(title);
		c->place = w->place;
		c->detail = platforms[w->ws.model.cluster.platform];
		if (w->offline)
			c->badges[0] = _("OFFLINE");
		else if (badges[w->ws.world])
			c->badges[0] = _(badges[w->ws.world]);
	}
	app_refresh(w->app);
}

static void
log_line(void *ctx, const char *text)
{
	struct wizard *w = ctx;
	pager_add(&w->log, text, strlen(text), w->log_role, w->log_problem);
}

/* What kind of line an event becomes in the log. */
static void
log_event(struct wizard *w, const struct event *e)
{
	enum task_state s = e->task ? e->task->state : TASK_OK;
	bool failed = s == TASK_FAILED, unknown = s == TASK_UNKNOWN;
	w->log_role = ROLE_TEXT;
	if (e->type == EV_TASK)
		w->log_role = failed ? ROLE_FAIL : unknown ? ROLE_WARN : s == TASK_CHANGED ? ROLE_CHANGED : ROLE_TEXT;
	else if (e->type == EV_OUTPUT)
		w->log_role = ROLE_DIM;
	else if (e->type == EV_WARN || e->type == EV_LINK || e->type == EV_ERROR)
		w->log_role = ROLE_WARN;
	w->log_problem = (e->type == EV_TASK && (failed || unknown)) || e->type == EV_WARN || e->type == EV_ERROR;
	lines_event(w->lines, e);
	if (e->type == EV_TASK)
		chapters_follow(w, false);
}

/* How it goes on from here: in keys, where the command line has commands. */
static const char *
verdict(enum run_mode mode, int code, const struct run_stats *st)
{
	switch (code) {
	case EXIT_FAILED:
		if (st->declined && !st->failed && mode == MODE_UNDO)
			return _("The undo was declined; this task was left unchanged.");
		if (st->declined && !st->failed)
			return _("A declined task was not run. To retry it, select it and press "
				 "r.");
		return _("The selected task failed; the cause is shown below. r retries.");
	case EXIT_INPUT:
		if (st->declined)
			return _("You did not enter a password, so the run did not start, and the "
				 "tasks that need it count as declined. F12 restarts the run and "
				 "prompts again.");
		return run_verdict(mode, code, st);
	case EXIT_UNTOLD:
		return _("Some tasks could not be checked. Fix the cause, then press F5.");
	case EXIT_STOPPED:
		return _("Stopped. Completed tasks are kept; F12 resumes.");
	case EXIT_TODO:
		if (mode == MODE_CHECK && !st->hands)
			return _("Some tasks are still to do. F12 shows the changes.");
		return run_verdict(mode, code, st);
	default:
		return run_verdict(mode, code, st);
	}
}

static struct lines_out
log_lines(struct wizard *w)
{
	return (struct lines_out){ .line = log_line, .columns = LOG_COLUMNS, .ctx = w,
				   .verdict = verdict };
}

static int
run_last_chapter(const struct wizard *w)
{
	struct task *const *t;
	int last = 0;
	vec_each(t, &w->run_plan->tasks)
		if ((*t)->part != PART_CONTEXT && (*t)->step->chapter->number > last)
			last = (*t)->step->chapter->number;
	return last;
}

/* The first task that is not done. */
static const struct task *
task_next(const struct wizard *w)
{
	struct task *const *t;
	vec_each(t, &w->ws.plan->tasks)
		if (view_task_word(*t) != VIEW_OK &&
		    ((*t)->state != TASK_SKIPPED ||
		     (*t)->step->chapter->number >= run_last_chapter(w)))
			return *t;
	return NULL;
}

/* What needs a person; after a stop, what would have come next. */
static const struct task *
task_left(const struct wizard *w, int code)
{
	struct task *const *t;
	const struct task *next = code == EXIT_DONE ? task_next(w) : NULL;
	if (code == EXIT_STOPPED)
		vec_each(t, &w->run_plan->tasks)
			if ((*t)->part != PART_CONTEXT && (*t)->state == TASK_STOPPED)
				return plan_task(w->ws.plan, (*t)->key);
	return next ? next : view_trouble(w->view, NULL);
}

static void
unfinished_add(struct str *out, const struct view *v)
{
	CLEAN_STR numbers = STR_INIT(256);
	const struct view_chapter *c;
	vec_each(c, &v->chapters) {
		struct view_counts n;
		view_count(v, c->chapter, &n);
		if (n.ok < n.total)
			str_addf(&numbers, "%s%d", numbers.len ? ", " : "", c->chapter->number);
	}
	str_addf(out, _("Unfinished chapters: %s.\n"), str_text(&numbers));
}

/* How it went, and what comes next. */
static void
outcome_add(const struct wizard *w, int code, const struct run_stats *st, const struct task *left, struct str *out)
{
	bool well = w->mode == MODE_APPLY && code == EXIT_DONE;
	const struct chapter *c = NULL, *news = NULL;
	while (w->mode == MODE_APPLY && (c = plan_news(w->run_plan, c)))
		news = c;
	if (news && !plan_found_cluster(w->run_plan))
		str_add(out, news->now);
	else if (well)
		plan_changes_add(out, w->run_plan);
	str_add(out, out->len ? "\n\n" : "");
	if (well && !left && !w->ws.model.vms.n) {
		str_add(out, _("All chapters are OK. There is no VM yet: F9 opens the cockpit, "
			       "where + creates one."));
		return;
	}
	if (well && !left && plan_found_cluster(w->run_plan)) {
		str_add(out, _("All chapters are OK. F9 opens the cockpit."));
		return;
	}
	if (well && !left) {
		str_add(out,
			_("All chapters are OK. Next, run the drills to measure the downtime of a failure."));
		return;
	}
	if (well && left->step->chapter->number == run_last_chapter(w)) {
		str_addf(out, _("Done, but chapter %d is not complete: F12 shows the rest."),
			 left->step->chapter->number);
		return;
	}
	if (w->run_error.code == E_CANCELLED && run_was_refused(w->run) && !st->changed) {
		str_add(out, _("Cancelled. Nothing was changed."));
		return;
	}
	if (w->run_error.code && !st->declined && !st->failed) {
		str_addf(out, "%s\n", w->run_error.what);
		advice_add(out, w->run_error.hint);
		str_add(out, w->run_error.hint[0] ? "\n\n" : "\n");
	}
	if (!well) {
		advice_add(out, verdict(w->mode, code, st));
		return;
	}
	unfinished_add(out, w->view);
	str_addf(out, _("Next is chapter %d: %s."), left->step->chapter->number, left->step->chapter->title);
}

static void
undo_more_answered(void *ctx, const struct dialog_answer *answer)
{
	struct wizard *w = ctx;
	const struct selection sel = { .only = w->dependents.at, .undo = true };
	if (answer->yes)
		screen_review(w, MODE_UNDO, &sel);
}

/* What stands on it can go as well, if that is wanted. */
static void
undo_more(struct wizard *w)
{
	vec_push(&w->dependents, NULL);
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM,
		.title = _("Other steps depend on it"),
		.text = str_text(&w->refusal),
		.go = _("Review all"),
		.harmless = true,
		.done = undo_more_answered,
		.ctx = w,
	});
}

/* Stops at a dialog: an open question, or that of a form with changes. */
static void
back_to_chapters(struct wizard *w)
{
	for (int n = app_depth(w->app); n > 1 && w->chapters; n--) {
		const struct screen *top = app_top(w->app);
		if (top == w->chapters || top->ops->size)
			return;
		app_back(w->app);
	}
}

/* The nodes have been asked whether they still have a cluster. */
static void
doubt_over(struct wizard *w)
{
	w->doubts_cluster = false;
	if (!wizard_opens_in_cockpit(w))
		back_to_chapters(w);
	chapters_check_if_due(w);
}

/* The verdict, and the focus on what comes next. */
static void
run_over(struct wizard *w, int code)
{
	struct run_stats st;
	CLEAN_STR counts = STR_INIT(512);
	bool seeks_cockpit = w->seeks_cockpit && app_top(w->app) == w->chapters;
	w->seeks_cockpit = false;
	if (w->leaving) {
		app_stop(w->app);
		return;
	}
	if (w->doubts_cluster) {
		doubt_over(w);
		return;
	}
	if (code != EXIT_STOPPED)
		wizard_verdict_look(w);
	run_stats(w->run, &st);
	run_counts_add(&counts, w->mode, &st);
	str_add(&counts, _("; "));
	duration_add(&counts, st.wall_ms - w->asked_ms);
	if (w->refusal.len) {
		undo_more(w);
	} else if (seeks_cockpit && wizard_opens_in_cockpit(w)) {
		screen_cockpit(w);
	} else if (w->mode == MODE_CHECK) {
		chapters_looked(w);
	} else if (w->mode == MODE_APPLY && chapters_applied(w, code)) {
		app_say(w->app, code ? ROLE_WARN : ROLE_OK, "%s",
			app_top(w->app) == w->chapters ? "" : str_text(&counts));
	} else {
		const struct task *left = task_left(w, code);
		CLEAN_STR text = STR_INIT(1024);
		outcome_add(w, code, &st, left, &text);
		app_say(w->app, ROLE_HINT, "%s", "");
		dialog_open(w->app, &(struct dialog_spec){
			.kind = DIALOG_MESSAGE,
			.title = str_text(&counts),
			.text = str_text(&text),
			.leads_on = app_top(w->app) == w->chapters,
		});
		if (w->mode == MODE_APPLY && code == EXIT_DONE && !left)
			chapters_show_last(w);
		else if (w->mode != MODE_UNDO)
			chapters_show(w, left);
	}
	w->front->changed(w);
}

static void
drill_line(struct wizard *w, enum role role, const char *text)
{
	bool problem = role == ROLE_FAIL || role == ROLE_WARN;
	pager_add(&w->log, text, strlen(text), role, problem);
	pager_add(&w->activity->log, text, strlen(text), role, problem);
}

static void
drill_over(struct wizard *w, int code)
{
	struct drill_view v;
	if (w->setup.host)
		w->setup.host->over(w->setup.host->ctx, HOST_DRILLED);
	if (w->leaving) {
		app_stop(w->app);
		return;
	}
	wizard_verdict_look(w);
	drill_view(w->activity->drill, &v);
	if (app_top(w->app) == w->cockpit->front.ctx) {
		str_clear(&w->cockpit->outcome);
		activity_result_add(&w->cockpit->outcome, w->activity);
		vm_guide_close(w);
		screen_cockpit_result(w, "", EXIT_DONE);
	}
	if (w->activity->show && !code)
		return;
	app_say(w->app, code ? ROLE_WARN : ROLE_OK, _("%s: %s"), v.task->step->title,
		activity_verdict(w->activity, &v));
}

static void
change_review(struct wizard *w, const struct selection *sel)
{
	if (!chapters_change_review(w, sel))
		screen_review_change(w, sel);
}

static void
change_over(struct wizard *w, const char *vm, int code)
{
	if (!chapters_change_over(w, code))
		screen_cockpit_result(w, vm, code);
}

static void
bell(struct wizard *w)
{
	term_put("\a", 1);
	app_refresh(w->app);
}

static const struct front front = {
	.message = wizard_message,
	.note = note,
	.changed = changed,
	.opened = title_bar,
	.event = log_event,
	.lines = log_lines,
	.verbose = true,
	.run_over = run_over,
	.bell = bell,
	.drill_line = drill_line,
	.drill_over = drill_over,
	.unask = question_cancel,
	.reread = screen_reread,
	.reopen = screen_reopen,
	.review = change_review,
	.change_over = change_over,
};

/* The first chapter in which something runs; 0 = none at the moment. */
static int
chapter_at_work(const struct view *v)
{
	const struct view_chapter *c;
	vec_each(c, &v->chapters) {
		struct view_counts n;
		view_count(v, c->chapter, &n);
		if (n.running)
			return c->chapter->number;
	}
	return 0;
}

/* Machines that keep a run waiting. */
static void
late_add(const struct wizard *w, struct str *out)
{
	const struct view_column *c;
	vec_each(c, &w->view->columns)
		if (c->node && wizard_awaits(w, c->node))
			str_addf(out, "%s%s", out->len ? ", " : "", c->node->name);
}

const char *
working_hint(const struct wizard *w)
{
	static char text[256];
	int number = chapter_at_work(w->view);
	CLEAN_STR late = STR_INIT(64);
	if (w->leaving)
		return _("Quitting once the running tasks finish. Ctrl-C quits now.");
	if (w->stopping)
		return _("Stopping once the running tasks finish. Ctrl-C again quits now.");
	if (activity_runs(w))
		return w->setup.host ? _("Ctrl-C restores normal operation and ends the drill.")
				     : _("A drill is in progress; d shows it.");
	late_add(w, &late);
	if (late.len) {
		snprintf(text, sizeof text,
			 wizard_checking(w) ? _("Still no answer from %s. Ctrl-C stops the check.")
					 : _("Still waiting for %s. Ctrl-C stops."),
			 str_text(&late));
		return text;
	}
	if (wizard_checking(w))
		return _("Checking the machines; nothing is changed.");
	/* An edit, such as more storage, runs steps of other chapters than the one that is shown. */
	if (!number || w->change)
		return _("Working. Ctrl-C stops after the running tasks.");
	snprintf(text, sizeof text,
		 _("Working on chapter %d. Ctrl-C stops after the running tasks."), number);
	return text;
}

static void
quit_answered(void *ctx, const struct dialog_answer *answer)
{
	struct wizard *w = ctx;
	if (!answer->yes)
		return;
	w->leaving = w->running && answer->choice == 0;
	if (w->leaving && !w->stopping)
		wizard_stop(w);
	if (w->leaving)
		return;
	wizard_abort(w);
	app_stop(w->app);
}

static bool
may_quit(void *ctx)
{
	struct wizard *w = ctx;
	bool drill = activity_runs(w);
	const char *const choices[] = {
		drill ? _("Restore normal operation, then quit")
		      : _("Wait for the running tasks, then quit"),
		drill && drill_at_risk(w->activity->drill)
			? _("Quit now, WITHOUT restoring normal operation")
			: _("Quit now, without waiting"),
	};
	/* a look at the machines leaves nothing behind */
	if (wizard_checking(w))
		wizard_abort(w);
	if (!w->running || wizard_checking(w))
		return true;
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = drill ? _("A drill is in progress") : _("A run is in progress"),
		.text = drill
			? _("A drill causes a deliberate failure, and restores normal operation at the end.")
			      : _("If you quit now, the running tasks are not cancelled: they "
				  "finish on the machines. The next run collects their results."),
		.go = _("Quit"),
		.back = _("Stay"),
		.choices = choices,
		.nchoices = sizeof choices / sizeof *choices,
		.done = quit_answered,
		.ctx = w,
	});
	return false;
}

/* The terminal is gone or a signal asks: what runs on the machines goes on and is found again. */
static bool
ending(void *ctx, int signo)
{
	struct wizard *w = ctx;
	(void)signo;
	wizard_abort(w);
	return true;
}

static bool
wizard_action(void *ctx, const struct key *k)
{
	struct wizard *w = ctx;
	bool needs_lock = k->action == ACTION_DRILLS || k->action == ACTION_REPORT ||
			  k->action == ACTION_JOURNAL;
	if (w->offline && k->action != ACTION_BACK && k->action != ACTION_CANCEL)
		return false;
	if (needs_lock && w->setup.cockpit)
		return wizard_cockpit_forbids(w);
	switch (k->action) {
	case ACTION_COCKPIT:
		screen_cockpit(w);
		return true;
	case ACTION_STOP:
		/* a run may have ended a moment before the key: its message is left, not the program */
		if ((!w->running || cockpit_acts(w->cockpit)) && app_top(w->app)->ops->size)
			app_key(w->app, KEYC_ESC);
		else if (w->running)
			wizard_stop(w);
		else
			return false;
		return true;
	case ACTION_CHAPTERS:
		back_to_chapters(w);
		return true;
	case ACTION_LOG:
		screen_log(w);
		return true;
	case ACTION_DRILLS:
		screen_drills(w, NULL);
		return true;
	case ACTION_MAP:
		screen_map(w);
		return w->map != NULL;
	case ACTION_GUIDE:
		screen_guide(w);
		return true;
	case ACTION_REPORT:
		screen_report(w);
		return true;
	case ACTION_JOURNAL:
		screen_journal(w);
		return true;
	case ACTION_BACK: case ACTION_CANCEL:
		if (!w->running || app_top(w->app) != w->chapters)
			app_back(w->app);
		return true;
	default:
		return false;
	}
}

static void
step_error(void *ctx, int line, const struct err *err)
{
	(void)line;
	if (!((struct err *)ctx)->code)
		*(struct err *)ctx = *err;
}

/* `status --watch` has no other screen to fall back on. */
static bool
cockpit_begin(struct wizard *w, struct err *ret)
{
	struct err err = { 0 };
	if (wizard_open(w, w->setup.file, w->setup.world, step_error, ret, &err)) {
		step_error(ret, 0, &err);
		return false;
	}
	screen_cockpit(w);
	return true;
}

static void
wizard_begin(void *ctx)
{
	struct wizard *w = ctx;
	const struct wizard_setup *setup = &w->setup;
	if (setup->dry_run) {
		screen_dry_run(w, setup->file);
		return;
	}
	screen_welcome(w);
	if (setup->file && !setup->simulate)
		screen_cluster(w, setup->file, setup->world);
}

struct app_setup
wizard_init(struct wizard *w, const struct wizard_setup *setup, struct loop *loop)
{
	*w = (struct wizard){ .setup = *setup, .loop = loop, .front = &front };
	w->asker = (struct asker){ question_ask, w, N_("This task was not run. r retries only this "
						       "task, and repeats its question.") };
	workspace_init(&w->ws, setup->sv, loop);
	pager_init(&w->log);
	return (struct app_setup){
		.term = setup->term,
		.chrome = { .program = "bascule" },
		.may_quit = may_quit,
		.ending = ending,
		.action = wizard_action,
		.ctx = w,
	};
}

void
wizard_done(struct wizard *w)
{
	free(w->place);
	vec_free(&w->asked);
	workspace_done(&w->ws);
	pager_done(&w->log);
}

/* Screens look at the cluster: they go first. */
static void
wizard_end(struct wizard *w)
{
	while (app_depth(w->app))
		app_pop(w->app);
	change_drop(w);
	wizard_close(w);
	wizard_forget(w);
	surveyed_drop(w);
	example_copy_free(w->example);
	w->app = app_free(w->app);
}

int
wizard_main(const struct wizard_setup *setup)
{
	struct err err = { 0 };
	struct wizard w;
	struct app_setup app = wizard_init(&w, setup, loop_new());
	struct shot *script = setup->shot ? wizard_script(&w) : NULL;
	if (setup->shot && !script) {
		wizard_done(&w);
		loop_free(w.loop);
		return EXIT_INPUT;
	}
	if (script)
		shot_size(script, &app.term);
	if (setup->sequel) /* after the exercises, the first screen has the same platform */
		w.demo_platform = setup->sequel->platform;
	w.app = app_new(w.loop, &app, &err);
	if (!w.app) {
		w.code = EXIT_FAILED;
	} else if (setup->cockpit && !cockpit_begin(&w, &err)) {
		w.code = EXIT_INPUT;
	} else {
		if (!setup->cockpit)
			wizard_begin(&w);
		if (script)
			wizard_play(&w, script);
		else
			loop_run(w.loop);
		question_cancel(&w);
	}
	if (w.app)
		wizard_end(&w);
	if (err.code)
		fprintf(stderr, _("bascule: %s\n  %s\n"), err.what, err.hint);
	shot_free(script);
	wizard_done(&w);
	loop_free(w.loop);
	return w.code;
}
