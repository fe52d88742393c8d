/* Finds the cluster of an exercise in the wizard, or builds it up to that exercise. */
#include "training/engine/kept-cluster.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/model/edit.h"
#include "engine/run/run.h"
#include "training/engine/goal.h"
#include "training/engine/work.h"

/* ---- the note beside the file: "EXERCISE SITE CHANGES REACHED" ---- */

/* Applies and resets, in any front end. If their number has grown, the machines have missed one. */
static unsigned
changes_count(const struct logbook *b, const struct exercise *ex)
{
	const struct logbook_event *e;
	unsigned n = 0;

	vec_each(e, &b->events)
		n += !strcmp(e->exercise, ex->id) &&
		     (!strcmp(e->what, "reset") ||
		      (!strcmp(e->what, "do") && str_starts(e->args[LOGGED_DO_COMMAND], "apply")));
	return n;
}

int
kept_cluster_note(const struct kept_cluster *k, const struct tutor *t, struct err *err)
{
	CLEANUP(freep) char *path = xasprintf("%s.note", k->path);
	CLEANUP(freep) char *text = xasprintf("%s %u %u %d\n", t->ex->id, t->stage->deal.site,
					      changes_count(&t->book, t->ex),
					      !t->ex->tool || goals_are_green(t->stage));

	return k->ahead ? 0 : file_write(path, text, strlen(text), 0600, err);
}

static bool
is_in_place(struct kept_cluster *k, const struct tutor *t)
{
	CLEANUP(freep) char *path = xasprintf("%s.note", k->path);
	CLEAN_STR text = STR_INIT(256);
	char id[64];
	unsigned site, changes, reached;

	if (file_read(path, &text, NULL) ||
	    sscanf(str_text(&text), "%63s %u %u %u", id, &site, &changes, &reached) != 4)
		return false;
	const struct exercise *at = course_find(t->course, id);

	if (!at || site != t->stage->deal.site || changes != changes_count(&t->book, at))
		return false;
	k->ahead = at->rank > t->ex->rank && t->progress.solved;
	return at == t->ex || k->ahead ||
	       (at->rank + 1 == t->ex->rank && reached && !changes_count(&t->book, t->ex));
}

/* ---- the file ---- */

static bool
is_unused(const struct model *m, const struct target *target)
{
	const struct lun *l;

	vec_each(l, &m->luns)
		if (!strcmp(l->target, target->name))
			return false;
	return true;
}

/* "Add storage" and "Quorum move" write their LUN and its target themselves. */
static void
additions_remove(const struct stage *s, struct model *m)
{
	CLEAN_STR told = STR_INIT(4096);

	m->quorum = s->work->build.quorum;
	for (size_t i = m->luns.n; i-- > 0;)
		if (work_adds_lun(s, &s->ws.model.luns.at[i]))
			edit_remove(m, SECTION_LUN, i, &told);
	for (size_t i = m->targets.n; i-- > 0;)
		if (is_unused(m, &m->targets.at[i]))
			edit_remove(m, SECTION_TARGET, i, &told);
}

/* With the settings of the last apply, which are valid. */
static int
file_make(const struct stage *s, const char *path, bool reached, struct err *err)
{
	struct model m;

	model_copy(&m, s->work ? &s->work->build.applied : &s->ws.model);
	if (!reached && exercise_adds_lun(s->ex))
		additions_remove(s, &m);
	if (!file_write(path, m.source, m.source_len, 0600, err))
		s->ws.sv->inventory_write(&m, path, err);
	model_done(&m);
	return err->code;
}

/* Opens the file for machines that are new: nothing that was recorded of the old ones holds. */
static int
workspace_renew(struct workspace *ws, const char *path, enum world world, struct err *err)
{
	if (workspace_read(ws, path, note_keep_first, err) || workspace_world(ws, world, err) ||
	    workspace_catalog(ws, note_keep_first, err) || workspace_record(ws, err))
		return err->code;
	unlink(ws->pins);
	edits_forget(ws);
	journal_era_begin(ws->journal);
	return 0;
}

/* ---- simulated machines ---- */

static void
journal_failed(void *first, const struct err *err)
{
	note_keep_first(first, 0, err);
}

static void
steps_apply(struct workspace *ws, const struct selection *sel, struct err *err)
{
	const struct asker asker = { .fn = ask_yes };
	const struct run_opts opts = { .mode = MODE_APPLY, .world = WORLD_SIMULATED,
				       .pins_path = ws->pins };
	struct run *r = NULL;
	struct recorder recorder = { ws, &r, journal_failed, err, .of_file = true };
	const struct sink sink = { recorder_event, &recorder };

	if (workspace_plan(ws, sel, note_keep_first, err))
		return;
	r = run_new(ws->loop, ws->plan, ws->sv, &asker, &opts, &sink, 1);
	run_start(r, loop_leave, ws->loop);
	loop_run(ws->loop);
	if (run_code(r) && !err->code) {
		err_set(err, E_STEP, _("the cluster of this exercise could not be built"));
		err_hint(err, _("'bascule exercise prove' says what is wrong with the exercise."));
	}
	r = run_free(r);
}

static bool
stage_plans(const struct stage *s, const struct step *step)
{
	struct task *const *t;

	vec_each(t, &s->ws.plan->tasks)
		if ((*t)->step == step)
			return true;
	return false;
}

static void
start_apply(const struct stage *s, struct workspace *ws, bool reached, struct err *err)
{
	const struct chapter *last =
		s->ex->start ? catalog_chapter(s->ws.catalog, s->ex->panel) : NULL;
	VEC(const char *) ids = { 0 };
	struct step *const *step;

	vec_each(step, &s->ws.catalog->steps) {
		bool done = reached && last && (*step)->chapter->number <= last->number;

		if ((done || stage_begins_with(s, *step)) && stage_plans(s, *step))
			vec_push(&ids, (*step)->id);
	}
	vec_push(&ids, NULL);
	if (ids.n > 1)
		steps_apply(ws, &(struct selection){ .only = last ? ids.at : NULL }, err);
	vec_free(&ids);
}

static int
machines_make(const struct stage *s, const char *path, bool reached, struct err *err)
{
	struct workspace ws;

	workspace_init(&ws, s->ws.sv, NULL);
	loop_clock_virtual(ws.loop, 0);
	if (!workspace_renew(&ws, path, WORLD_SIMULATED, err)) {
		const struct world_setup setup = { .world = WORLD_SIMULATED,
						   .folder = ws.home.machines, .anew = true };

		if (!ws.sv->world_open(ws.loop, &ws.model, &setup, err))
			start_apply(s, &ws, reached, err);
		ws.sv->world_close();
	}
	workspace_done(&ws);
	return err->code;
}

/* ---- lab VMs ---- */

/* Apply includes the chapters before its own, so any exercise can begin on bare machines. */
static int
lab_open(struct kept_cluster *k, struct tutor *t, bool anew, struct err *err)
{
	const struct exercise all = { .dir = "", .id = "tutorial",
				      .start = exercise_lab_start(t->ex) };
	const struct deal deal = { .place = t->ex->hyperv ? PLACE_MODEL : PLACE_LAB,
				   .waiting = t->venue.waiting };
	struct stage *lab = stage_new(t->sv, &all, &deal, note_keep_first, err);

	if (!lab)
		return err->code;
	if (anew || access(k->path, F_OK) || !stage_is_set(lab)) {
		struct workspace ws;

		workspace_init(&ws, t->sv, NULL);
		if (!stage_set_plain(lab, err) && !file_make(t->stage, k->path, false, err))
			workspace_renew(&ws, k->path, WORLD_LAB, err);
		workspace_done(&ws);
	}
	stage_free(lab);
	return err->code;
}

int
kept_cluster_open(struct kept_cluster *k, struct tutor *t, bool anew, struct err *err)
{
	const struct exercise *ex = t->ex;
	CLEANUP(freep) char *folder = paths_state("exercises/clusters", err);
	CLEANUP(freep) char *note = NULL;
	bool lab = tutor_builds_in_lab(t), reached = ex->tool && goals_are_green(t->stage);

	if (!folder)
		return err->code;
	*k = (struct kept_cluster){
		.path = xasprintf("%s/%s-%s%s.ini", folder,
				  ex->subject == SUBJECT_TUTORIAL ? "tutorial" : ex->folder_id,
				  ex->hyperv ? "hyperv" : "linux", lab ? "-lab" : ""),
		.world = lab ? WORLD_LAB : WORLD_SIMULATED,
	};
	if (lab)
		return lab_open(k, t, anew, err);
	if (!anew && !access(k->path, F_OK) && is_in_place(k, t))
		return kept_cluster_note(k, t, err);
	note = xasprintf("%s.note", k->path);
	unlink(note); /* a build that is cut short is begun again */
	if (file_make(t->stage, k->path, reached, err) ||
	    machines_make(t->stage, k->path, reached, err))
		return err->code;
	return kept_cluster_note(k, t, err);
}

void
kept_cluster_done(struct kept_cluster *k)
{
	free(k->path);
	*k = (struct kept_cluster){ 0 };
}
