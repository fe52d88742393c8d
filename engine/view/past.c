/* Merges the journal's runs and drills into one list, and words each entry. */
#include "engine/view/past.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/wording.h"

enum { LINE_BYTES = 2048, TEXT_BYTES = 64 * 1024, VMS_NAMED = 3 };

struct reading {
	struct past *past;
	const struct past_filter *filter;
	const struct workspace *ws;
	struct journal *journal;
	VEC(struct journal_run) runs; /* newest first, as are the drills */
	VEC(struct drill_record) drills;
};

static const char *
text_keep(const struct reading *x, const struct str *text, bool lines)
{
	CLEAN_STR clean = STR_INIT(TEXT_BYTES);

	text_clean(&clean, str_text(text), text->len, lines);
	return arena_strdup(x->past->arena, str_text(&clean));
}

static bool
is_full(const struct reading *x)
{
	return x->filter->last && x->past->entries.n >= x->filter->last;
}

/* ---- runs ---- */

static bool
runs_are_merged(const struct reading *x, const struct journal_run *a, const struct journal_run *b)
{
	return a == b || (!x->filter->raw && *a->action && !strcmp(a->action_id, b->action_id));
}

/* What the tasks of an entry tell. */
struct tasks {
	const struct workspace *ws;
	struct str vms; /* that were worked on, each with a blank after it */
	size_t nvms, declined;
};

/* A key ends with its object: "vm/copy(hv-1,web)". A LUN may have the name of a VM. */
static int
task_take(void *tasks, const struct journal_task *t)
{
	struct tasks *all = tasks;
	CLEANUP(freep) char *key = xstrdup(t->key);
	char *rest = key, *id = strsep(&rest, "("), *object = strsep(&rest, ")");

	all->declined += !strcmp(t->state, task_state_ids[TASK_DECLINED]);
	if (!object || !word_in("changed undone failed", t->state))
		return 0;
	const struct step *step = all->ws->catalog ? catalog_step(all->ws->catalog, id) : NULL;

	object = strrchr(object, ',') ? strrchr(object, ',') + 1 : object;
	if ((step && step->per != FOR_VM) || !model_vm(&all->ws->model, object) ||
	    word_in(str_text(&all->vms), object))
		return 0;
	str_addf(&all->vms, "%s ", object);
	all->nvms++;
	return 0;
}

static void
vms_add(struct str *out, const struct tasks *tasks)
{
	CLEANUP(freep) char *names = xstrdup(str_text(&tasks->vms));
	char *rest = names;

	for (size_t i = 0; i < tasks->nvms && i < VMS_NAMED; i++)
		str_addf(out, " %s", strsep(&rest, " "));
	if (tasks->nvms > VMS_NAMED)
		str_addf(out, " (+%zu)", tasks->nvms - VMS_NAMED);
}

/* The wizard's selection has no option, so workspace_select() stores it in English words. */
static void
selection_add(struct str *out, const char *selection)
{
	static const char up_to[] = "[up to ";

	if (str_starts(selection, up_to))
		str_addf(out, " [%s %s", _("up to"), selection + strlen(up_to));
	else if (*selection)
		str_addf(out, " %s", selection);
}

/* Early releases recorded only the step of an action. */
static void
command_add(struct str *out, const struct reading *x, const struct journal_run *r,
	    const struct tasks *tasks)
{
	static const char step[] = "--only=operate/";
	bool is_step = !*r->action && str_starts(r->selection, step);

	if (is_step) {
		str_add(out, r->selection + strlen(step));
	} else if (*r->action) {
		str_add(out, strcmp(r->action, "preview") ? r->action : _("preview"));
	} else {
		const char *command = strcmp(r->mode, "undo") ? r->mode : N_("teardown");

		str_add(out, x->filter->raw ? command : _(command));
		selection_add(out, r->selection);
	}
	if ((is_step || !strcmp(r->action, "backup")) && !x->filter->vm)
		vms_add(out, tasks);
}

static void
result_add(struct str *out, const struct journal_run *r, size_t declined)
{
	const struct run_stats stats = {
		.ok = r->ok, .changed = r->changed, .failed = r->failed, .unknown = r->unknown,
		.todo = r->todo, .declined = declined,
	};
	bool found_work = r->code == EXIT_TODO && !strcmp(r->mode, "check");

	run_counts_add(out, !strcmp(r->mode, "undo") ? MODE_UNDO : MODE_APPLY, &stats);
	if (!r->ended)
		str_add(out, _(" (not finished)"));
	else if (r->code && !found_work)
		str_addf(out, _(" (exit code %d)"), r->code);
}

static enum past_outcome
run_outcome(const struct journal_run *r, int code)
{
	if (code == EXIT_FAILED)
		return PAST_FAILED;
	if (!r->ended || (code && code != EXIT_TODO))
		return PAST_DOUBTFUL;
	return code ? PAST_PLAIN : r->changed ? PAST_CHANGED : PAST_OK;
}

static int
edits_take(void *out, const struct journal_event_row *e)
{
	str_add(out, e->text);
	return 0;
}

/* A VM's line begins with its name and a colon. French has a hard blank between the two. */
static void
edits_add(struct str *out, const struct reading *x, const struct journal_run *r)
{
	CLEAN_STR all = STR_INIT(TEXT_BYTES);
	const char *vm = x->filter->vm;

	journal_events(x->journal, r->id, "edits", edits_take, &all, NULL);
	for (char *rest = all.s; rest && *rest;) {
		const char *line = strsep(&rest, "\n");

		if (!vm || (str_starts(line, vm) && strchr(": \xc2", line[strlen(vm)])))
			str_addf(out, "%s\n", line);
	}
}

static void
run_enter(struct reading *x, const struct journal_run *r)
{
	CLEAN_STR what = STR_INIT(LINE_BYTES), result = STR_INIT(LINE_BYTES);
	CLEAN_STR edits = STR_INIT(TEXT_BYTES);
	struct tasks tasks = { .ws = x->ws, .vms = STR_INIT(TEXT_BYTES) };
	bool changes = strcmp(r->mode, "check") != 0;
	bool ends_action = *r->action && (!x->filter->raw || r->action_code >= 0);
	const struct journal_run *part;
	const char *vm = x->filter->vm;

	vec_each(part, &x->runs)
		if (changes && runs_are_merged(x, r, part))
			journal_tasks(x->journal, part->id, task_take, &tasks, NULL);
	if (changes)
		edits_add(&edits, x, r);
	command_add(&what, x, r, &tasks);
	if (ends_action)
		str_add(&result, action_result_word(r->action_code));
	else
		result_add(&result, r, tasks.declined);
	if (!vm || edits.len || word_in(str_text(&tasks.vms), vm) ||
	    word_in(r->action + strcspn(r->action, " "), vm))
		*vec_add(&x->past->entries) = (struct past_entry){
			.began = r->began,
			.what = text_keep(x, &what, false),
			.result = text_keep(x, &result, false),
			.edits = text_keep(x, &edits, true),
			.outcome = run_outcome(r, ends_action ? r->action_code : r->code),
			.run = *r,
		};
	str_done(&tasks.vms);
}

/* An action's last run stands for all of its runs. */
static void
run_list(struct reading *x, const struct journal_run *r)
{
	for (const struct journal_run *later = x->runs.at; later < r; later++)
		if (runs_are_merged(x, later, r))
			return;
	x->past->total++;
	if (!is_full(x))
		run_enter(x, r);
}

/* ---- drills ---- */

static void
drill_list(struct reading *x, const struct drill_record *r)
{
	CLEAN_STR what = STR_INIT(LINE_BYTES);
	const char *slash = strchr(r->step, '/');
	bool has_action = !x->filter->raw && !strcmp(r->step, RESTORE_DRILL);

	if (has_action || (x->filter->vm && strcmp(r->vm, x->filter->vm) != 0))
		return;
	x->past->total++;
	if (is_full(x))
		return;
	str_addf(&what, "%s %s%s%s (%s)", x->filter->raw ? "drill" : _("drill"),
		 slash ? slash + 1 : r->step, *r->variant ? ":" : "",
		 r->variant, *r->node ? r->node : r->vm);
	*vec_add(&x->past->entries) = (struct past_entry){
		.kind = PAST_DRILL,
		.began = r->began,
		.what = text_keep(x, &what, false),
		.result = arena_strdup(x->past->arena, drill_verdict_word(r->verdict)),
		.edits = "",
		.outcome = !strcmp(r->verdict, "passed")   ? PAST_OK
			   : !strcmp(r->verdict, "failed") ? PAST_FAILED : PAST_DOUBTFUL,
		.drill = *r,
	};
}

/* ---- the list ---- */

/* Merges by date the records from *run and *drill on, as far as they are of this era. */
static void
era_list(struct reading *x, struct journal_era era, size_t *run, size_t *drill)
{
	for (;;) {
		bool has_run = *run < x->runs.n && x->runs.at[*run].id > era.run;
		bool has_drill = *drill < x->drills.n && x->drills.at[*drill].id > era.drill;

		if (has_drill && (!has_run || x->drills.at[*drill].began >= x->runs.at[*run].began))
			drill_list(x, &x->drills.at[(*drill)++]);
		else if (has_run)
			run_list(x, &x->runs.at[(*run)++]);
		else
			return;
	}
}

static void
entries_list(struct reading *x)
{
	const struct journal_era era = journal_era(x->journal);
	size_t run = 0, drill = 0;

	era_list(x, era, &run, &drill);
	if (x->filter->vm || run + drill == x->runs.n + x->drills.n)
		return;
	x->past->total += !x->filter->raw;
	if (!x->filter->raw && !is_full(x))
		*vec_add(&x->past->entries) = (struct past_entry){
			.kind = PAST_ERA, .began = era.began, .edits = "",
			.what = _("new machines"), .result = _("below: an earlier cluster"),
		};
	era_list(x, (struct journal_era){ 0 }, &run, &drill);
}

static int
run_take(void *reading, const struct journal_run *r)
{
	vec_push(&((struct reading *)reading)->runs, *r);
	return 0;
}

static int
drill_take(void *reading, const struct drill_record *r)
{
	vec_push(&((struct reading *)reading)->drills, *r);
	return 0;
}

/* *ret stays NULL if the cluster has no journal yet. */
static int
journal_find(const struct workspace *ws, struct journal **ret, struct err *err)
{
	CLEANUP(home_done) struct home home = { 0 };

	if (home_find(&home, &ws->model, ws->path, ws->world, err))
		return err->code;
	const char *folder = home.inherited ? home.inherited : home.folder;
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", folder);

	if (access(path, F_OK) && errno == ENOENT)
		return 0;
	*ret = (access(folder, W_OK) ? journal_open_read_only : journal_open)(ws->loop, path, err);
	return *ret ? 0 : err->code;
}

int
past_read(struct past *p, const struct workspace *ws, const struct past_filter *filter,
	  struct err *err)
{
	struct reading x = { .past = p, .filter = filter, .ws = ws, .journal = ws->journal };
	int code = x.journal ? 0 : journal_find(ws, &x.journal, err);

	past_done(p);
	if (!x.journal)
		return code;
	p->arena = arena_new();
	code = journal_runs(x.journal, run_take, &x, err);
	if (!code)
		code = journal_drills_ever(x.journal, drill_take, &x, err);
	if (!code)
		entries_list(&x);
	if (!ws->journal)
		journal_close(x.journal);
	vec_free(&x.runs);
	vec_free(&x.drills);
	return code;
}

void
past_done(struct past *p)
{
	vec_free(&p->entries);
	if (p->arena)
		arena_free(p->arena);
	*p = (struct past){ 0 };
}

/* ---- one entry ---- */

void
past_date_add(struct str *out, const struct past_entry *e)
{
	CLEAN_STR moment = STR_INIT(LINE_BYTES);

	moment_add(&moment, e->began);
	str_addf(out, "%.16s", str_text(&moment));
}

void
past_title_add(struct str *out, const struct past_entry *e)
{
	CLEANUP(freep) char *lines = xstrdup(*e->edits && !*e->run.action ? e->edits : e->what);

	for (char *rest = lines; rest && *rest;) {
		str_add(out, rest == lines ? "" : _("; "));
		str_add(out, strsep(&rest, "\n"));
	}
}

void
past_line_add(struct str *out, const struct past_entry *e)
{
	past_date_add(out, e);
	str_add(out, "  ");
	past_title_add(out, e);
	str_addf(out, "%s%s", _(": "), e->result);
}
