/* Opening a cluster: file, overlay, catalogue, plan, lock, journal. */
#include "engine/journal/workspace.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "engine/journal/applied.h"
#include "engine/journal/baseline.h"
#include "engine/journal/journalpriv.h"
#include "engine/plan/initiators.h"
#include "engine/run/run.h"

enum { FILE_MAX = 4 << 20 };

void
workspace_init(struct workspace *w, const struct services *sv, struct loop *loop)
{
	*w = (struct workspace){ .sv = sv, .lock = -1 };
	w->loop_owned = !loop;
	w->loop = loop ? loop : loop_new();
	model_init(&w->model);
}

void
workspace_done(struct workspace *w)
{
	workspace_unrecord(w);
	w->plan = plan_free(w->plan);
	w->catalog = catalog_free(w->catalog);
	edits_done(&w->edits);
	model_done(&w->model);
	for (size_t i = 0; i < w->newer.n; free(w->newer.at[i++]))
		model_done(w->newer.at[i]);
	vec_free(&w->newer);
	w->loop = w->loop_owned ? loop_free(w->loop) : NULL;
	free(w->path);
	w->path = NULL;
}

int
workspace_read(struct workspace *w, const char *path, note_fn note, void *ctx)
{
	free(w->path);
	w->path = xstrdup(path);
	int code = w->sv->inventory_read(&w->model, path, note, ctx);

	vec_room(&w->model.vms); /* an action may add one while others point to the rest */
	return code;
}

int
workspace_overlay(const struct workspace *w, struct model *m, struct err *err)
{
	if (w->world == WORLD_REAL && w->path) {
		CLEANUP(freep) char *pins = xasprintf("%s.pins", w->path);

		initiators_recall(m, pins);
	}
	if (w->world != WORLD_LAB)
		return 0;
	CLEANUP(freep) char *folder = paths_lab(err);
	CLEANUP(freep) char *path = folder ? xasprintf("%s/lab.ini", folder) : NULL;
	return path ? w->sv->inventory_overlay(m, path, err) : err->code;
}

int
workspace_world(struct workspace *w, enum world world, struct err *err)
{
	w->world = world;
	return workspace_overlay(w, &w->model, err);
}

static void
error_keep(void *first, int line, const struct err *err)
{
	if (!((struct err *)first)->code)
		err_set(first, E_STEP, _("line %d of the cluster file is now invalid: %s"), line,
			err->what);
}

static bool
has_source(const struct model *m, const struct str *text)
{
	return text->len == m->source_len && !memcmp(str_text(text), m->source, text->len);
}

static bool
has_file(const struct workspace *w)
{
	return w->path && !w->path_is_label && w->model.source;
}

bool
workspace_is_outdated(const struct workspace *w)
{
	CLEAN_STR text = STR_INIT(FILE_MAX);

	return has_file(w) && (file_read(w->path, &text, NULL) || !has_source(&w->model, &text));
}

static struct model *
newer_read(struct workspace *w, struct err *err)
{
	struct model *m = xcalloc(1, sizeof *m);

	model_init(m);
	if (w->sv->inventory_read(m, w->path, error_keep, err) || workspace_overlay(w, m, err)) {
		err_hint(err, _("Change the cluster file first."));
	} else if (m->cluster.platform != w->model.cluster.platform ||
		   strcmp(m->cluster.name, w->model.cluster.name) != 0) {
		err_set(err, E_STEP, _("%s now describes another cluster"), w->path);
		err_hint(err, _("Change the cluster file first."));
	} else {
		if (w->pins)
			initiators_recall(m, w->pins);
		vec_room(&m->vms);
		vec_push(&w->newer, m);
		return m;
	}
	model_done(m);
	free(m);
	return NULL;
}

struct model *
workspace_reread(struct workspace *w, struct err *err)
{
	struct model *m = w->newer.n ? w->newer.at[w->newer.n - 1] : NULL;
	CLEAN_STR text = STR_INIT(FILE_MAX);

	if (!has_file(w))
		return &w->model;
	if (file_read(w->path, &text, err))
		return NULL;
	if (has_source(&w->model, &text))
		m = &w->model;
	else if (!m || !has_source(m, &text))
		m = newer_read(w, err);
	if (m && w->newer.n && w->sv->world_follow)
		w->sv->world_follow(m);
	return m;
}

int
workspace_catalog(struct workspace *w, note_fn note, void *ctx)
{
	w->plan = plan_free(w->plan);
	w->catalog = catalog_free(w->catalog);
	w->catalog = w->sv->catalog_read(w->model.cluster.platform, nls_lang(), note, ctx);
	return w->catalog ? 0 : E_INPUT;
}

void
workspace_select(struct workspace *w, const struct selection *sel)
{
	const struct {
		const char *name;
		const char *const *words;
	} lists[] = { { "only", sel->only }, { "nodes", sel->nodes } };
	CLEAN_STR out = STR_INIT(sizeof w->selection - 1);
	if (sel->through)
		str_addf(&out, sel->with_earlier ? " [up to %s]" : " --through=%s", sel->through);
	for (size_t l = 0; l < sizeof lists / sizeof *lists; l++)
		for (size_t i = 0; lists[l].words && lists[l].words[i]; i++)
			str_addf(&out, "%s%s%s%s", i ? "," : " --", i ? "" : lists[l].name,
				 i ? "" : "=", lists[l].words[i]);
	if (sel->vm)
		str_addf(&out, " [vm %s]", sel->vm);
	if (sel->proofs_later)
		str_add(&out, " --proofs=later");
	w->covers_edits = !sel->only && !sel->nodes && !sel->through;
	str_put(w->selection, sizeof w->selection, out.len ? str_text(&out) + 1 : "");
	if (w->journal)
		journal_select(w->journal, w->selection);
}

int
workspace_plan(struct workspace *w, const struct selection *sel, note_fn note, void *ctx)
{
	struct selection here = *sel;
	here.simulated = w->world == WORLD_SIMULATED;
	w->plan = plan_free(w->plan);
	w->plan = plan_build(&w->model, w->catalog, &here, note, ctx);
	if (w->plan)
		w->plan->slower_percent = workspace_slowness(w);
	workspace_select(w, sel);
	return w->plan ? 0 : E_INPUT;
}

int
workspace_lock(struct workspace *w, struct err *err)
{
	CLEANUP(freep) char *path = xasprintf("%s/lock", w->folder);

	return w->lock >= 0 ? 0 : journal_lock(path, &w->lock, err);
}

void
workspace_unlock(struct workspace *w)
{
	journal_unlock(w->lock);
	w->lock = -1;
}

int
workspace_lend_lock(void *workspace, bool lend, struct err *err)
{
	if (!lend && ((struct workspace *)workspace)->lock >= 0)
		return err_set(err, E_BUSY, "%s", _("An action is in progress; Ctrl-C stops it."));
	if (!lend)
		return workspace_lock(workspace, err);
	workspace_unlock(workspace);
	return 0;
}

static int
journal_inherit(const struct workspace *w, const char *path, struct err *err)
{
	if (!w->home.inherited || !access(path, F_OK))
		return 0;
	CLEANUP(freep) char *from = xasprintf("%s/journal.db", w->home.inherited);

	return journal_copy(w->loop, from, path, err);
}

/* A reset of the lab leaves a mark. Only a run can tell that real machines are new. */
static bool
machines_are_new(const struct workspace *w)
{
	CLEANUP(freep) char *machines = xasprintf("%s/machines", w->home.machines);
	struct journal_run last;
	struct stat st;

	if (w->world != WORLD_LAB)
		return w->world == WORLD_SIMULATED && access(machines, F_OK);
	CLEANUP(freep) char *lab = paths_lab(NULL), *mark = lab ? xasprintf("%s/reset", lab) : NULL;

	return mark && !stat(mark, &st) && journal_era(w->journal).began < st.st_mtime &&
	       !journal_run(w->journal, 0, &last, NULL) && last.began < st.st_mtime;
}

int
workspace_record(struct workspace *w, struct err *err)
{
	workspace_unrecord(w);
	int code = home_find(&w->home, &w->model, w->path, w->world, err);
	if (code)
		return code;
	w->folder = w->home.folder;
	w->pins = w->home.pins;
	code = workspace_lock(w, err);
	if (code)
		return code;
	home_take(&w->home, &w->model, w->path, w->world);
	initiators_recall(&w->model, w->pins);
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", w->folder);
	w->journal = journal_inherit(w, path, err) ? NULL : journal_open(w->loop, path, err);
	if (!w->journal)
		return err->code;
	if (machines_are_new(w))
		journal_era_begin(w->journal);
	journal_select(w->journal, w->selection);
	journal_keep(w->journal, w->model.cluster.keep_runs, w->model.cluster.keep_size);
	return 0;
}

void
workspace_unrecord(struct workspace *w)
{
	if (w->journal)
		home_keep_pins(&w->home);
	w->journal = journal_close(w->journal);
	workspace_unlock(w);
	home_done(&w->home);
	w->folder = w->pins = NULL;
}

static void
recorder_stop(void *recorder)
{
	struct recorder *r = recorder;
	if (r->failed && *r->run)
		run_stop(*r->run);
}

/* A repair with the file of the baseline does not leave it, and neither does a drill. */
static bool
leaves_baseline(const struct workspace *w, const struct event *e)
{
	if (!w->folder || !w->model.source || !e->task || e->task->step->kind == KIND_DRILL)
		return false;
	return run_mode(e->run) == MODE_UNDO || !w->edits.known || w->edits.difference.any;
}

static void
baseline_follow(struct recorder *r, const struct event *e)
{
	if (e->type == EV_INTENT && !r->has_left && leaves_baseline(r->ws, e)) {
		baseline_leave(r->ws);
		r->has_left = true;
	}
	if (e->type == EV_RUN_END && !e->code && r->has_left && r->covers_edits &&
	    run_mode(e->run) == MODE_UNDO)
		edits_forget(r->ws);
}

void
recorder_event(void *recorder, const struct event *e)
{
	struct recorder *r = recorder;
	struct err err = { 0 };
	if (e->type == EV_RUN_START) {
		r->covers_edits = r->ws->covers_edits;
		r->has_left = false;
	}
	if (e->run && r->of_file)
		baseline_follow(r, e);
	bool applies = e->run && r->covers_edits && run_mode(e->run) == MODE_APPLY;
	if (applies && e->type == EV_RUN_END && !e->code && r->ws->folder && r->ws->model.source) {
		edits_settle(r->ws, r->ws->model.source, r->ws->model.source_len,
			     absence_exists(&run_plan(e->run)->absence));
		str_clear(&r->ws->edits.text);
	}
	if (e->type == EV_INTENT && e->run && r->ws->edits.difference.any)
		applied_keep_tried(r->ws->path, e->run);
	if (e->type == EV_RUN_END && e->run)
		applied_keep(r->ws->path, e->run);
	if (!r->ws->journal)
		return;
	journal_event(r->ws->journal, e);
	if (e->type == EV_RUN_END)
		journal_era_follow(r->ws->journal, &r->ws->model);
	if (applies && e->type == EV_RUN_START && r->ws->edits.text.len)
		journal_edits(r->ws->journal, r->ws->edits.text.s);
	if (r->failed || r->ws->journal_optional || !journal_error(r->ws->journal, &err))
		return;
	r->failed = true;
	r->report(r->ctx, &err);
	if (e->type != EV_RUN_END)
		loop_defer(r->ws->loop, recorder_stop, r); /* a sink must not call into its run */
}

int
recorder_code(const struct recorder *r, int code)
{
	return r->failed ? EXIT_FAILED : code;
}
