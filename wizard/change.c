/* The stages of a change. Each runs from the loop, as it may close the screen that began it. */
#include "wizard/change.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/text.h"
#include "engine/failover/parts.h"
#include "engine/view/advice.h"
#include "engine/view/wording.h"
#include "wizard/cockpit/cockpit.h"
#include "wizard/reread.h"
#include "wizard/vmguide.h"

enum { FILE_MAX = 4 << 20, FAILURES_SHOWN = 3, CHECK_LASTS_MS = 30 * 1000 };

static void
line_add(struct str *out, const char *text)
{
	if (!*text)
		return;
	text_clean(out, text, strlen(text), false);
	str_addc(out, '\n');
}

/* ---- the end ---- */

/* Not if another program has written the file since. */
static bool
file_restore(struct change *c)
{
	CLEAN_STR now = STR_INIT(FILE_MAX);

	bool restored = c->before.len && !file_read(c->path, &now, NULL) &&
			!strcmp(str_text(&now), str_text(&c->after)) &&
			!file_write(c->path, c->before.s, c->before.len, 0644, NULL);

	if (restored && c->of_lun)
		lun_change_withdrawn(c);
	return restored;
}

static void
change_free(struct change *c)
{
	loop_forget(c->w->loop, c);
	c->w->change = NULL;
	str_done(&c->summary);
	str_done(&c->warnings);
	str_done(&c->standing);
	str_done(&c->outcome);
	str_done(&c->before);
	str_done(&c->after);
	free(c->path);
	free(c);
}

void
change_drop(struct wizard *w)
{
	if (w->change && !w->change->applies)
		file_restore(w->change);
	if (w->change)
		change_free(w->change);
	vm_guide_close(w);
}

static void
error_keep(void *ctx, int line, const struct err *err)
{
	(void)line;
	line_add(&((struct change *)ctx)->outcome, err->what);
}

/* The open cluster is closed only for a file that can be read. */
static bool
file_is_valid(struct change *c)
{
	struct model m;

	model_init(&m);
	int code = c->w->setup.sv->inventory_read(&m, c->path, error_keep, c);

	model_done(&m);
	return !code;
}

/* False if no cluster is open any more. The change is then gone. */
static bool
cluster_reopen(struct change *c)
{
	struct wizard *w = c->w;
	enum cockpit_order order = w->cockpit->order;

	w->front->unask(w);
	w->front->reopen(w, c->path);
	if (w->cockpit)
		cockpit_sort(w->cockpit, order);
	else
		change_drop(w);
	return w->cockpit != NULL;
}

static void
change_end(void *ctx)
{
	struct change *c = ctx;
	struct wizard *w = c->w;
	CLEANUP(freep) char *vm = xstrdup(c->vm);
	int code = c->code;

	advice_complete(&c->outcome);
	if (!c->outcome.len)
		str_add(&c->outcome, str_text(&w->cockpit->outcome));
	if (c->reopens && !cluster_reopen(c))
		return;
	if (!c->reopens || !c->before.len)
		vm_guide_close(w);
	wizard_disconnect(w);
	str_clear(&w->cockpit->outcome);
	str_add(&w->cockpit->outcome, str_text(&c->outcome));
	change_free(c);
	w->front->change_over(w, vm, code);
}

static void
end_later(struct change *c, int code)
{
	c->code = code;
	c->in_review = false;
	loop_defer(c->w->loop, change_end, c);
}

static void
end_unapplied(struct change *c, int code)
{
	bool restored = file_restore(c);

	c->reopens = restored || c->outdated;
	if (c->outdated) {
		line_add(&c->outcome, _("The cluster file has changed, and was read again."));
		str_clear(&c->before); /* a VM's panel has the old text, and is closed */
		code = EXIT_TODO;
	}
	line_add(&c->outcome,
		 restored ? _("Nothing was changed, in the cluster or in its file.")
			  : _("The cluster was not changed. Its file stays as it was saved."));
	end_later(c, code);
}

bool
change_is_at_work(const struct wizard *w)
{
	return w->change && (w->running || !w->change->in_review);
}

void
change_cancel(struct wizard *w)
{
	if (w->change && !change_is_at_work(w))
		end_unapplied(w->change, EXIT_STOPPED);
}

/* ---- the apply ---- */

static int
standing_take(void *change, const struct journal_event_row *e)
{
	line_add(&((struct change *)change)->standing, e->text);
	return 0;
}

/* Old advice on a task that this change leaves alone. */
static bool
warning_stands(const struct change *c, const struct event *e)
{
	return (e->task->state == TASK_OK || e->task->state == TASK_CHECKING) &&
	       strstr(str_text(&c->standing), e->text);
}

void
change_event(struct change *c, const struct event *e)
{
	c->applies = c->w->mode == MODE_APPLY;
	c->began |= e->type == EV_INTENT;
	if (e->type == EV_RUN_START)
		str_clear(&c->warnings);
	if (e->type == EV_RUN_START && !c->applies && c->w->ws.journal)
		journal_action(c->w->ws.journal, c->preview_id, "preview");
	if (e->type == EV_WARN && e->task && e->task->part != PART_CONTEXT &&
	    !strstr(str_text(&c->warnings), e->text) && !warning_stands(c, e))
		line_add(&c->warnings, e->text);
}

void
change_progress_add(struct str *out, const struct wizard *w)
{
	struct task **t;

	if (w->running && w->change->applies)
		vec_each(t, &w->run_plan->tasks) {
			if ((*t)->state < TASK_APPLYING || (*t)->state > TASK_VERIFYING)
				continue;
			task_call(*t, out);
			str_add(out, " (");
			duration_add(out, (loop_now_ms(w->loop) - (*t)->since_ms) / 1000 * 1000);
			str_add(out, ") ");
			task_progress_add(out, *t);
			str_addc(out, '\n');
		}
	if (!out->len)
		str_add(out, _("Checking what the change needs."));
}

static void
failure_add(struct change *c, const struct task *t)
{
	task_call(t, &c->outcome);
	str_add(&c->outcome, _(": "));
	line_add(&c->outcome, *view_reason(t) ? view_reason(t) : _(task_state_words[t->state]));
	line_add(&c->outcome, t->err.hint);
}

static bool
vm_was_started(const struct change *c)
{
	struct task **t;

	vec_each(t, &c->w->run_plan->tasks)
		if ((*t)->vm && !strcmp((*t)->vm->name, c->vm) && task_gives(*t, "ha.started"))
			return (*t)->state == TASK_CHANGED;
	return false;
}

static void
success_add(struct change *c)
{
	if (c->way_back) {
		line_add(&c->outcome,
			 _("The change is cancelled, and taken out of the cluster file."));
		return;
	}
	if (vm_was_started(c) && c->lacks_memory)
		str_addf(&c->outcome, _("%s has been started."), c->vm);
	else if (vm_was_started(c))
		failover_running_add(&c->outcome, &c->w->ws.model, c->vm);
	else if (!c->applies)
		str_add(&c->outcome,
			_("The cluster matches its file: there was nothing to apply."));
	else if (c->sel.vm)
		str_addf(&c->outcome, _("%s has its new settings."), c->vm);
	else
		plan_changes_add(&c->outcome, c->w->run_plan);
	str_add(&c->outcome, c->sel.vm && c->summary.len ? " " : "\n");
	str_add(&c->outcome, str_text(&c->summary));
	str_add(&c->outcome, str_text(&c->warnings));
}

static void
apply_ended(struct change *c, int code)
{
	struct task **t;
	struct err err = { 0 };
	size_t shown = 0;

	if (!code && c->of_lun && lun_change_applied(c, &err)) {
		line_add(&c->outcome, err.what);
		line_add(&c->outcome, err.hint);
		end_later(c, EXIT_FAILED);
		return;
	}
	if (!code) {
		success_add(c);
		end_later(c, code);
		return;
	}
	line_add(&c->outcome, c->w->run_error.what);
	/* The hint after a declined question is for the command line. */
	if (c->w->run_error.code != E_CANCELLED)
		line_add(&c->outcome, c->w->run_error.hint);
	if (c->w->run_error.code && !c->began) {
		end_unapplied(c, EXIT_TODO);
		return;
	}
	vec_each(t, &c->w->run_plan->tasks)
		if (((*t)->err.code || (*t)->state == TASK_TODO) && shown++ < FAILURES_SHOWN)
			failure_add(c, *t);
	line_add(&c->outcome, _("The change is saved in the cluster file, but not fully applied. "
				"'Apply the cluster file' in the cluster's actions continues it."));
	end_later(c, code);
}

/* ---- the check ---- */

static void
check_begin(void *ctx)
{
	struct change *c = ctx;

	if (!wizard_run(c->w, MODE_CHECK, &c->sel, NULL))
		end_unapplied(c, EXIT_FAILED);
}

/* It changes nothing, but the nodes must learn that the earlier file is the newest again. */
static void
return_begin(void *ctx)
{
	struct change *c = ctx;

	if (!wizard_run(c->w, MODE_APPLY, &c->sel, NULL))
		end_unapplied(c, EXIT_FAILED);
}

static void
review_begin(void *ctx)
{
	struct change *c = ctx;

	c->in_review = true;
	c->w->front->review(c->w, &c->sel);
}

/* Adds why the apply cannot succeed. One of the whole file may still do a part of its work. */
static void
obstacles_add(struct change *c, const struct forecast *f)
{
	struct task **t;
	size_t shown = 0;

	if (f->refusal.err.code && !f->refusal.name) {
		line_add(&c->outcome, f->refusal.err.what);
		line_add(&c->outcome, f->refusal.err.hint);
		return;
	}
	if (!c->sel.vm && forecast_listed(f)) {
		vec_each(t, &f->plan->tasks)
			if ((*t)->refused && forecast_outlook(f, *t) == OUTLOOK_FAILS)
				line_add(&c->summary, view_reason(*t));
		return;
	}
	vec_each(t, &f->plan->tasks) {
		enum outlook o = forecast_outlook(f, *t);

		if ((o == OUTLOOK_FAILS || o == OUTLOOK_UNKNOWN) && shown++ < FAILURES_SHOWN)
			failure_add(c, *t);
	}
}

/* Such as a package for a TPM, or a LUN that is new too. */
static bool
needs_more(const struct change *c)
{
	struct task **t;

	vec_each(t, &c->w->run_plan->tasks)
		if (c->sel.vm && (*t)->part == PART_CONTEXT && (*t)->state == TASK_TODO)
			return true;
	return false;
}

static void
check_ended(struct change *c, int code)
{
	struct forecast *f = forecast_of_check(c->w->run, MODE_APPLY);

	if (c->way_back)
		lun_change_refusal_add(c, &c->outcome);
	if (code && code != EXIT_STOPPED && !needs_more(c) && !c->outcome.len)
		obstacles_add(c, f);
	if (f->warnings && !c->lacks_memory)
		str_add(&c->summary, f->warnings);
	c->lacks_memory |= f->warnings != NULL;
	forecast_free(f);
	if (c->w->vm_guide && code != EXIT_STOPPED && !c->outcome.len)
		vm_guide_take_export(c->w->vm_guide, c->w->run, &c->outcome);
	c->checked_ms = loop_now_ms(c->w->loop);
	int verdict = c->outcome.len ? EXIT_TODO : EXIT_DONE;

	if (c->w->ws.journal)
		journal_action_end(c->w->ws.journal, c->preview_id,
				   code == EXIT_STOPPED ? code : verdict);
	if (code == EXIT_STOPPED || c->outcome.len || reread_is_due(c->w)) {
		end_unapplied(c, code == EXIT_STOPPED ? code : EXIT_TODO);
	} else if (needs_more(c)) {
		c->sel.vm = NULL;
		loop_defer(c->w->loop, check_begin, c);
	} else if (code) {
		loop_defer(c->w->loop, review_begin, c);
	} else if (c->way_back) {
		loop_defer(c->w->loop, return_begin, c);
	} else {
		edits_settle(&c->w->ws, NULL, 0, absence_exists(&c->sel.absence));
		apply_ended(c, code);
	}
}

bool
change_is_checked(const struct change *c)
{
	return c->sel.vm && loop_now_ms(c->w->loop) - c->checked_ms < CHECK_LASTS_MS;
}

void
change_run_over(struct change *c, int code)
{
	if (c->applies)
		apply_ended(c, code);
	else
		check_ended(c, code);
}

/* ---- the beginning ---- */

static struct change *
change_new(struct wizard *w)
{
	struct change *c = xcalloc(1, sizeof *c);

	c->w = w;
	random_hex(c->preview_id, JOURNAL_ID_BYTES);
	c->path = xstrdup(w->ws.path);
	c->summary = c->warnings = c->outcome = STR_INIT(COCKPIT_TEXT_MAX);
	c->before = c->after = c->standing = STR_INIT(FILE_MAX);
	w->change = c;
	return c;
}

/* The sentences are about the whole file. So if it has other edits too, all of it is applied. */
static void
edits_take(struct change *c)
{
	struct workspace *ws = &c->w->ws;
	const struct difference *d = &ws->edits.difference;

	edits_read(ws);
	ws->edits.may_return |= c->reverts;
	if (c->of_lun)
		lun_change_opened(c);
	if (d->any && strcmp(d->only_vm, c->vm) != 0)
		c->sel.vm = NULL;
	if (!c->sel.vm && !edits_allow_absence(ws))
		c->sel.absence = (struct absence){ "", "" };
	if (!c->way_back)
		str_add(&c->summary, str_text(&ws->edits.text));
	absence_add(&c->summary, &c->sel.absence);
}

static void
room_add(struct str *out, const struct vm_guide *g, const struct status *s)
{
	CLEAN_STR amount = STR_INIT(64);
	const struct status_space *p;

	vec_each(p, &s->spaces)
		if (p->kind == SPACE_LUN && !strcmp(p->name, g->vm->lun) && !amount.len)
			status_amount_add(&amount, p->free);
	if (amount.len && (g->purpose == VM_GROW || g->vm->disk > g->before.disk))
		str_addf(out, _("Free on the LUN %s before this change: %s.\n"), g->vm->lun,
			 amount.s);
}

/* That of the panel, or the one whose section the cluster lacks. NULL if there is none. */
static const struct vm *
vm_to_create(const struct change *c, const struct status *s)
{
	const struct vm_guide *g = c->w->vm_guide;
	const struct status_vm *v;

	if (g)
		return g->purpose == VM_NEW ? g->vm : NULL;
	vec_each(v, &s->vms)
		if (v->vm && v->vm->state == PRESENT && v->control == CONTROL_OUTSIDE &&
		    !status_is_active(v) && !strcmp(v->vm->name, c->vm))
			return v->vm;
	return NULL;
}

static void
change_open(void *ctx)
{
	struct change *c = ctx;
	const struct status *s = c->w->cockpit->status;
	CLEAN_STR room = STR_INIT(COCKPIT_TEXT_MAX);
	struct err mixed = { 0 };

	if (s && c->w->vm_guide && c->w->vm_guide->purpose != VM_NEW)
		room_add(&room, c->w->vm_guide, s);
	if (s && vm_to_create(c, s)) {
		newvm_memory_warn(&room, s, vm_to_create(c, s));
		c->lacks_memory = room.len > 0;
	}
	if (s) {
		status_absence(s, &c->sel.absence);
		status_releases_admit(s, &mixed);
	}
	if (!file_is_valid(c)) {
		end_unapplied(c, EXIT_TODO);
	} else if (cluster_reopen(c)) {
		edits_take(c);
		if (c->w->ws.journal)
			journal_warnings(c->w->ws.journal, standing_take, c, NULL);
		str_add(&c->summary, str_text(&room));
		if (mixed.code && !c->w->ws.edits.difference.nodes) {
			line_add(&c->outcome, mixed.what);
			end_unapplied(c, EXIT_TODO);
		} else {
			check_begin(c);
		}
	}
}

void
change_begin(struct wizard *w, const char *vm, const char *summary)
{
	struct change *c = change_new(w);

	str_put(c->vm, sizeof c->vm, vm);
	c->sel.vm = *vm ? c->vm : NULL;
	line_add(&c->summary, summary);
	loop_defer(w->loop, change_open, c);
}

void
change_reload(struct wizard *w, const char *vm, int code)
{
	struct change *c = change_new(w);

	str_put(c->vm, sizeof c->vm, vm);
	c->reopens = true;
	end_later(c, code);
}
