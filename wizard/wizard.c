/* The wizard: opens clusters, runs plans, and takes what a run tells to every screen. */
#include "wizard/wizard.h"

#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/scriptversion.h"
#include "base/str.h"
#include "engine/run/linkpool.h"
#include "engine/run/lookback.h"
#include "engine/view/advice.h"
#include "wizard/approval.h"
#include "wizard/change.h"
#include "wizard/demo.h"
#include "wizard/drills.h"
#include "wizard/host.h"
#include "wizard/lun-pins.h"
#include "wizard/pings.h"
#include "wizard/reread.h"
#include "wizard/vmsources.h"
#include "wizard/surveyed.h"
#include "wizard/wizardcockpit.h"

enum {
	REFUSAL_MAX = 4096,
	LATE_MS = 5000, /* after which it is said who does not answer */
};

void
wizard_error(struct wizard *w, const struct err *err)
{
	CLEAN_STR hint = STR_INIT(ADVICE_BYTES);

	advice_add(&hint, err->hint);
	w->front->message(w, err->what, hint.len ? hint.s : NULL);
}

/* ---- questions ---- */

static void
agreed_drop(struct wizard *w)
{
	char **id;
	vec_each(id, &w->agreed)
		free(*id);
	vec_free(&w->agreed);
}

const struct task *
wizard_asked_task(const struct wizard *w, const struct ask *question)
{
	struct task *const *t;
	if (w->view && str_starts(question->id, "confirm:"))
		return plan_task(w->ws.plan, question->id + strlen("confirm:"));
	if (w->view)
		vec_each(t, &w->ws.plan->tasks)
			if ((*t)->state == TASK_ASKING)
				return *t;
	return NULL;
}

/* Who types an object's own name means that object. */
static const struct task *
task_of_kind(const struct wizard *w, const struct ask *question)
{
	bool plain = question->type == ASK_CONFIRM && question->class <= ASK_DISRUPTIVE &&
		     str_starts(question->id, "confirm:");
	return plain && !activity_runs(w) ? wizard_asked_task(w, question) : NULL;
}

static bool
agreed_has(const struct wizard *w, const char *what)
{
	char *const *id;
	vec_each(id, &w->agreed)
		if (!strcmp(*id, what))
			return true;
	return false;
}

bool
wizard_agreed(const struct wizard *w, const struct ask *question)
{
	const struct task *t = task_of_kind(w, question);
	return t && agreed_has(w, t->step->id);
}

void
wizard_agree(struct wizard *w, const struct ask *question, bool all)
{
	const struct task *t = task_of_kind(w, question);
	if (t)
		vec_push(&w->agreed, xstrdup(all ? t->step->id : t->key));
}

bool
wizard_asks_more(const struct wizard *w, const struct ask *question)
{
	const struct task *t = task_of_kind(w, question);
	struct task *const *o;
	if (t && w->run_plan)
		vec_each(o, &w->run_plan->tasks)
			if ((*o)->step == t->step && strcmp((*o)->key, t->key) != 0 && (*o)->part != PART_CONTEXT &&
			    (*o)->state < TASK_APPLYING && !agreed_has(w, (*o)->key))
				return true;
	return false;
}

bool
wizard_asks_once(const struct wizard *w, const struct ask *question)
{
	return (w->ws.world == WORLD_SIMULATED || w->setup.host) && w->running &&
	       w->mode == MODE_APPLY && task_of_kind(w, question);
}

/* The check that opens a cluster asks for no CHAP secret before the storage is built: the target's
 * panel shows first what to enter on the NAS, and has a field for it. Later, only a LUN whose
 * identity is not pinned yet needs the secret. */
static bool
chap_is_deferred(const struct wizard *w)
{
	const struct lun *l;

	if (!wizard_checking(w) || !w->first_run || w->change || w->ws.model.cluster.adopted)
		return false;
	vec_each(l, &w->ws.model.luns)
		if (lun_pin_get(&w->ws, "lun.fsuuid", l->name, NULL))
			return false;
	return true;
}

static bool
chap_declines(const struct wizard *w, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	if (!str_starts(question->id, "secret:chap.") || !chap_is_deferred(w))
		return false;
	answer(ctx, NULL);
	return true;
}

/* A question that nobody has seen is no fault: its task waits. */
static bool
task_awaits_chap(const struct wizard *w, const struct task *t)
{
	if (t->state != TASK_UNKNOWN || t->err.code != E_INPUT || !task_gives(t, "lun.probed"))
		return false;
	const struct target *target = model_target(&w->ws.model, t->lun->target);
	CLEANUP(freep) char *name = xasprintf("chap.%s", t->lun->target);

	return target && *target->chap_user && !passwords_has(&w->passwords, name) &&
	       chap_is_deferred(w);
}

bool
wizard_answers(const struct wizard *w, const struct ask *question, ask_answer_fn answer, void *ctx)
{
	return demo_answers(w, question, answer, ctx) ||
	       approval_answers(w, question, answer, ctx) ||
	       passwords_answer(&w->passwords, w->running && !activity_runs(w), question, answer,
				ctx) ||
	       chap_declines(w, question, answer, ctx);
}

/* ---- clusters ---- */

static void
wizard_run_drop(struct wizard *w)
{
	char **key;
	vec_each(key, &w->listed)
		free(*key);
	vec_free(&w->listed);
	w->run = run_free(w->run);
	w->lines = lines_free(w->lines);
	w->run_plan = plan_free(w->run_plan);
	w->running = w->stopping = w->unattended = false;
}

void
wizard_disconnect(struct wizard *w)
{
	wizard_run_drop(w);
	w->pool = link_pool_free(w->pool);
}

void
wizard_close(struct wizard *w)
{
	advice_set_cluster(NULL, WORLD_REAL, false);
	w->cockpit = cockpit_free(w->cockpit);
	w->checked = w->doubts_cluster = w->offline = false;
	activity_drop(w);
	vm_sources_stop(w);
	wizard_disconnect(w);
	pings_stop(w);
	if (w->view)
		w->setup.sv->world_close();
	w->view = view_free(w->view);
	w->map = viewmap_free(w->map);
	agreed_drop(w);
	vec_free(&w->known);
	vec_free(&w->dependents);
	str_done(&w->refusal);
	w->refusal = STR_INIT(REFUSAL_MAX);
	workspace_done(&w->ws);
	workspace_init(&w->ws, w->setup.sv, w->loop);
	if (w->setup.shot)
		loop_clock_virtual(w->loop, w->setup.speed);
	else
		loop_clock_real(w->loop);
	w->front->opened(w);
}

void
wizard_forget(struct wizard *w)
{
	passwords_wipe(&w->passwords);
	w->approval = approval_free(w->approval);
}

void
wizard_leave(struct wizard *w)
{
	if (wizard_checking(w))
		wizard_abort(w);
	if (w->running || w->change || cockpit_acts(w->cockpit) || cockpit_owes_steps(w->cockpit))
		return;
	wizard_close(w);
	wizard_forget(w);
}

int
wizard_world_enter(struct wizard *w, struct err *err)
{
	CLEAN_STR spoilt = STR_INIT(16 * 1024);
	if (w->setup.host)
		w->setup.host->faults(w->setup.host->ctx, &w->ws.model, &spoilt);
	struct world_setup setup = {
		.world = w->ws.world,
		.spoilt = spoilt.s,
		.folder = w->ws.home.machines,
		.anew = w->anew,
		.faults = w->ws.world == WORLD_SIMULATED ? w->setup.faults : NULL,
		.catalog = w->ws.catalog,
	};
	int code = w->setup.sv->world_open(w->loop, &w->ws.model, &setup, err);
	if (!code && w->ws.world == WORLD_SIMULATED)
		loop_clock_virtual(w->loop, w->setup.speed);
	else if (!code)
		loop_clock_real(w->loop);
	return code;
}

int
wizard_open(struct wizard *w, const char *path, enum world world, note_fn note, void *ctx,
	    struct err *err)
{
	struct selection all = { .drills = false };
	wizard_close(w);
	if (world != WORLD_SIMULATED)
		script_version_require();
	passwords_open(&w->passwords, path, world);
	if (!w->setup.host) /* its user has no file to name in a command */
		advice_set_cluster(path, world, false);
	int code = workspace_read(&w->ws, path, note, ctx);
	if (code)
		err_set(err, code, _("'%s' has errors"), path);
	if (!code)
		code = workspace_world(&w->ws, world, err);
	if (!code && ((code = workspace_catalog(&w->ws, note, ctx)) ||
		      (code = workspace_plan(&w->ws, &all, note, ctx))))
		err_set(err, code, _("cannot make a plan from '%s'"), path);
	if (!code)
		code = w->setup.cockpit ? wizard_home_find(w, err) : workspace_record(&w->ws, err);
	if (!code && w->anew && w->ws.journal) {
		journal_era_begin(w->ws.journal);
		edits_forget(&w->ws);
	}
	workspace_unlock(&w->ws);
	if (!code)
		code = wizard_world_enter(w, err);
	if (code) {
		workspace_done(&w->ws);
		workspace_init(&w->ws, w->setup.sv, w->loop);
		return code;
	}
	w->view = view_new(w->loop, w->ws.plan);
	w->map = viewmap_new(w->loop, w->ws.plan);
	w->cockpit = wizard_cockpit_new(w);
	for (size_t i = 0; i < w->ws.plan->tasks.n; i++)
		vec_push(&w->known, TASK_PENDING);
	w->front->opened(w);
	if (w->ws.home.before)
		w->front->note(w,
			       _("A cluster with this name and address is already known; its journal is reused."));
	return 0;
}

/* ---- runs ---- */

static void
journal_failed(void *wizard, const struct err *err)
{
	wizard_error(wizard, err);
}

/* What a look at the machines would say of it: while something is taken back, "to do" means that it is there.
 * What was not begun, or declined, is as it was. */
static enum task_state
state_shown(struct wizard *w, const struct task *from, const struct task *to)
{
	bool back = from->undo && !to->undo;
	enum task_state *known = &w->known.at[to->index], s = from->state;
	bool left = s == TASK_STOPPED || (back && (s == TASK_BLOCKED || s == TASK_DECLINED));
	if (left && (back || w->mode == MODE_CHECK || *known == TASK_OK) && *known != TASK_PENDING)
		return *known;
	if (from->precaution && s == TASK_SKIPPED)
		s = TASK_TODO;
	if (back && (s == TASK_TODO || s == TASK_OK))
		s = s == TASK_OK ? TASK_TODO : TASK_OK;
	if (s == TASK_TODO || s >= TASK_OK)
		*known = s == TASK_CHANGED ? TASK_OK : s;
	return s;
}

/* One that any machine may do waits for all of them: it says nothing of a single one. */
static bool
task_is_late(const struct wizard *w, const struct task *t)
{
	return t->node && !task_floats(t) && t->state == TASK_CHECKING &&
	       t->since_ms < loop_now_ms(w->loop) - LATE_MS;
}

/* A slow machine answers one check after the other, while the rest wait. */
bool
wizard_awaits(const struct wizard *w, const struct node *n)
{
	struct task *const *t;
	bool late = false;
	vec_each(t, &w->ws.plan->tasks) {
		if ((*t)->node != n)
			continue;
		if (((*t)->state == TASK_OK || (*t)->state == TASK_TODO) &&
		    (*t)->since_ms >= loop_now_ms(w->loop) - LATE_MS)
			return false;
		late |= task_is_late(w, *t);
	}
	return late;
}

/* A run has a plan of its own, a part of the one that is shown: what it tells of its task is kept
 * with ours, so that tasks outside this run still show what was found before. */
static struct task *
task_follow(struct wizard *w, const struct task *from)
{
	struct task *to = from ? plan_task(w->ws.plan, from->key) : NULL;
	if (!to)
		return NULL;
	bool unanswered = from->state == TASK_STOPPED && task_is_late(w, to);
	to->state = state_shown(w, from, to);
	to->since_ms = from->since_ms;
	to->spent_ms = from->spent_ms;
	to->progress_done = from->progress_done;
	to->progress_total = from->progress_total;
	to->err = from->err;
	free(to->reason);
	to->reason = from->reason ? xstrdup(from->reason) : NULL;
	if (unanswered) {
		free(to->reason);
		to->reason = xasprintf(_("%s had not answered when the run was stopped; F5 checks again."),
				       to->node->name);
	}
	if (task_awaits_chap(w, from)) {
		to->state = w->known.at[to->index] = TASK_BLOCKED;
		free(to->reason);
		to->reason = xstrdup(_("waiting for the CHAP secret"));
		to->err = (struct err){ 0 };
	}
	/* it holds: why it was not taken back is told, and no failure */
	if (from->state == TASK_DECLINED && to->state != TASK_DECLINED) {
		free(to->reason);
		to->reason = xstrdup(_("The undo was declined; this task was left unchanged."));
		to->err = (struct err){ 0 };
	}
	return to;
}

static bool
standing_has(const struct wizard *w, const struct step *s)
{
	const char *const *id;
	vec_each(id, &w->dependents)
		if (!strcmp(*id, s->id))
			return true;
	return false;
}

/* It is there, and was not to be taken back. */
static bool
task_stands(const struct wizard *w, const struct task *t)
{
	const struct task *ours = plan_task(w->ws.plan, t->key);
	return t->state == TASK_TODO || (t->state == TASK_BLOCKED && ours && w->known.at[ours->index] == TASK_OK);
}

/* What is selected by a command there is a list to be looked at here. */
static void
undo_refused(struct wizard *w, struct err *ret)
{
	struct task *const *t;
	str_clear(&w->refusal);
	w->dependents.n = 0;
	str_add(&w->refusal, _("Nothing was undone. These dependent steps must be undone first: "));
	for (int pass = 0; pass < 2; pass++)
		vec_each(t, &w->run_plan->tasks) {
			bool above = (*t)->part == PART_CONTEXT;
			if ((*t)->precaution)
				continue;
			if (above != !pass || (above && !task_stands(w, *t)) || standing_has(w, (*t)->step))
				continue;
			if (above)
				str_addf(&w->refusal, "%s%s", w->dependents.n ? ", " : "", (*t)->step->title);
			vec_push(&w->dependents, (*t)->step->id);
		}
	str_add(&w->refusal, ".");
	*ret = (struct err){ .code = E_INPUT };
	err_set(ret, E_INPUT, "%s", str_text(&w->refusal));
}

/* Stays to be read where it was wished for. */
static void
refusal_keep(struct wizard *w)
{
	struct task *const *t;
	vec_each(t, &w->run_plan->tasks) {
		struct task *ours = (*t)->part == PART_CONTEXT ? NULL : plan_task(w->ws.plan, (*t)->key);
		if (!ours)
			continue;
		free(ours->reason);
		ours->reason = xstrdup(str_text(&w->refusal));
	}
}

static void
wizard_event(void *ctx, const struct event *e)
{
	struct wizard *w = ctx;
	struct event ours = *e;
	struct err refused;
	recorder_event(&w->recorder, e);
	if (w->change)
		change_event(w->change, e);
	if (e->type == EV_ERROR && w->mode == MODE_UNDO && e->err->code == E_INPUT) {
		undo_refused(w, &refused);
		ours.err = &refused;
		w->front->event(w, &ours);
		return;
	}
	if (e->type == EV_ERROR && !e->node)
		w->run_error = *e->err;
	ours.task = task_follow(w, e->task);
	if (!e->task || ours.task) {
		view_event(w->view, &ours);
		viewmap_event(w->map, &ours);
		pings_look(w);
	}
	w->front->event(w, e);
	w->front->changed(w);
}

/* What an earlier look said of a test, or of what had to wait, was true before this run changed the machines. */
static void
reasons_age(struct wizard *w)
{
	struct task *const *t;
	vec_each(t, &w->ws.plan->tasks) {
		const struct task *mine = plan_task(w->run_plan, (*t)->key);
		bool old = (*t)->state == TASK_BLOCKED ||
			   ((*t)->state == TASK_TODO && (*t)->step->risk == RISK_READ_ONLY);
		if (!old || (mine && mine->part != PART_CONTEXT))
			continue;
		free((*t)->reason);
		(*t)->reason = NULL;
	}
}

static void
run_over(void *ctx, int code)
{
	struct wizard *w = ctx;
	passwords_take(&w->passwords, w->run);
	if (approval_run_over(w) && code != EXIT_STOPPED && w->front->bell)
		w->front->bell(w);
	w->running = w->stopping = w->unattended = false;
	if (w->mode != MODE_CHECK) {
		w->code = recorder_code(&w->recorder, code);
		workspace_unlock(&w->ws);
	}
	struct run_stats st;
	struct err refused;
	run_stats(w->run, &st);
	if (w->mode != MODE_CHECK && st.changed)
		reasons_age(w);
	if (w->mode == MODE_UNDO && code == EXIT_TODO && !st.changed)
		undo_refused(w, &refused);
	if (w->refusal.len)
		refusal_keep(w);
	if (w->setup.host)
		w->setup.host->over(w->setup.host->ctx,
				    w->mode == MODE_APPLY ? HOST_APPLIED : HOST_CHECKED);
	if (w->change && !w->leaving)
		change_run_over(w->change, code);
	else
		w->front->run_over(w, code);
	alloc_trim();
}

struct noted {
	struct str text;
	size_t n;
};

static void
mistake_note(void *ctx, int line, const struct err *err)
{
	struct noted *n = ctx;
	if (n->n++)
		str_add(&n->text, "\n");
	if (line > 0)
		str_addf(&n->text, _("line %d: "), line);
	str_add(&n->text, err->what);
	if (err->hint[0])
		str_addf(&n->text, "\n  %s", err->hint);
}

void
wizard_selection(const struct wizard *w, enum view_scope scope, const struct chapter *chapter,
		 const char *only[2], struct selection *ret)
{
	const struct plan *p = w->ws.plan;
	view_selection(scope, chapter, only, ret);
	ret->with_earlier = ret->through != NULL;
	if (ret->with_earlier && p->tasks.n &&
	    p->tasks.at[p->tasks.n - 1]->step->chapter->number <= chapter->number)
		*ret = (struct selection){ 0 };
}

struct plan *
wizard_plan(struct wizard *w, const struct selection *sel)
{
	struct noted noted = { .text = STR_INIT(16 * 1024) };
	struct selection here = *sel;
	here.simulated = w->ws.world == WORLD_SIMULATED;
	struct plan *p = plan_build(&w->ws.model, w->ws.catalog, &here, mistake_note, &noted);
	if (!p)
		w->front->message(w, _("Cannot make a plan"), str_text(&noted.text));
	else
		p->slower_percent = w->ws.plan->slower_percent = workspace_slowness(&w->ws);
	str_done(&noted.text);
	return p;
}

bool
wizard_has_listed(const struct wizard *w, const struct task *t)
{
	char *const *key;
	vec_each(key, &w->listed)
		if (!strcmp(*key, t->key))
			return true;
	return false;
}

static bool
task_is_listed(void *wizard, const struct task *t)
{
	return wizard_has_listed(wizard, t);
}

static void
listed_keep(struct wizard *w, const struct forecast *f)
{
	struct task *const *t;
	vec_each(t, &f->plan->tasks)
		if (forecast_lists(f, *t))
			vec_push(&w->listed, xstrdup((*t)->key));
}

bool
wizard_run(struct wizard *w, enum run_mode mode, const struct selection *sel,
	   const struct forecast *reviewed)
{
	if (!w->change && wizard_cockpit_forbids(w))
		return false;
	if (wizard_checking(w) && mode != MODE_CHECK)
		wizard_abort(w);
	if (w->running || !w->view || reread_is_due(w))
		return false;
	struct err err = { 0 };
	if (mode != MODE_CHECK && workspace_lock(&w->ws, &err)) {
		wizard_error(w, &err);
		return false;
	}
	if (mode != MODE_CHECK)
		surveyed_change_begins(w);
	struct selection rest = *sel;
	if (w->change && mode == MODE_APPLY && change_is_checked(w->change))
		rest.checked = w->run_plan;
	struct plan *plan = wizard_plan(w, &rest);
	struct values *known = plan && rest.checked ? run_processors(w->run) : NULL;
	wizard_run_drop(w);
	w->run_plan = plan;
	if (mode == MODE_APPLY && !w->change)
		edits_read(&w->ws);
	if (w->change && !w->pool)
		w->pool = link_pool_new();
	if (!w->run_plan) {
		workspace_unlock(&w->ws);
		return false;
	}
	const struct sink sink = { wizard_event, w };
	const struct run_opts opts = {
		.mode = mode,
		.world = w->ws.world,
		.pins_path = w->ws.pins,
		.proofs_later = sel->proofs_later,
		.lease = mode != MODE_CHECK && w->ws.world != WORLD_SIMULATED,
		.lend_lock = workspace_lend_lock,
		.lock_ctx = &w->ws,
		.take_processors = known,
		.pool = w->pool,
		.edited_from = edits_origin(&w->ws.edits),
		.last_applied = w->ws.edits.known ? &w->ws.edits.from : NULL,
		.diffs = mode == MODE_CHECK,
		.announced = task_is_listed,
		.announced_ctx = w,
	};
	if (reviewed)
		listed_keep(w, reviewed);
	const struct lines_out out = w->front->lines(w);
	w->mode = mode;
	w->asked_ms = 0;
	w->first_run = !w->checked;
	w->checked |= !sel->vm;
	w->doubts_cluster = false;
	w->running = true;
	str_clear(&w->refusal);
	w->run_error = (struct err){ 0 };
	agreed_drop(w);
	w->recorder = (struct recorder){ &w->ws, &w->run, journal_failed, w, .of_file = true };
	workspace_select(&w->ws, sel);
	w->lines = lines_new(w->loop, w->run_plan, mode, w->front->verbose, &out);
	w->run = run_new(w->loop, w->run_plan, w->setup.sv, &w->asker, &opts, &sink, 1);
	run_start(w->run, run_over, w);
	w->front->changed(w);
	return true;
}

void
wizard_abort(struct wizard *w)
{
	if (activity_runs(w))
		activity_abort(w);
	else if (w->running)
		run_abort(w->run);
}

void
wizard_stop(struct wizard *w)
{
	if (activity_runs(w))
		activity_stop(w);
	if (!w->running || activity_runs(w))
		return;
	if (w->stopping || wizard_checking(w)) {
		run_abort(w->run);
		return;
	}
	w->stopping = true;
	run_cancel(w->run);
	w->front->unask(w);
	w->front->note(w, _("Stopping once the running tasks finish. Ctrl-C again quits now."));
}

void
wizard_check(struct wizard *w)
{
	const struct selection all = { 0 };
	if (w->running)
		w->front->note(w,
			       _("A run is in progress. Wait for it to finish, or stop it with Ctrl-C."));
	else
		wizard_run(w, MODE_CHECK, &all, NULL);
}

bool
wizard_checking(const struct wizard *w)
{
	return w->running && !activity_runs(w) && w->mode == MODE_CHECK;
}

static struct task *
run_task(const struct wizard *w, const struct task *t)
{
	return w->running && !activity_runs(w) && t ? plan_task(w->run_plan, t->key) : NULL;
}

bool
wizard_retry(struct wizard *w, const struct task *t)
{
	struct task *mine = run_task(w, t);
	if (mine)
		run_retry(w->run, mine);
	return mine != NULL;
}

bool
wizard_skip(struct wizard *w, const struct task *t)
{
	struct task *mine = run_task(w, t);
	if (mine && mine->step->optional)
		run_skip(w->run, mine);
	else
		w->front->note(w, _("Only an optional step of the current run can be skipped."));
	return mine && mine->step->optional;
}
