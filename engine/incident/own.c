/* The drills and changes of this admin host, so that an incident can name the one that ran. */
#include "engine/incident/incident.h"

#include "engine/journal/journaldrill.h"

/* The row "drill", which only the simulation prints. */
enum { DRILL_ROW_BEGAN_MS, DRILL_ROW_ENDED_MS, DRILL_ROW_NAME };

/* A drill's record has its start, and times that count from the fault, which comes later. */
enum { DRILL_ENTRY_MS = 30 * 1000 };

static int
drill_take(void *ctx, const struct drill_record *r)
{
	struct why *w = ctx;
	int64_t took = r->redundant_ms > r->outage_ms ? r->redundant_ms : r->outage_ms;
	const char *slash = strchr(r->step, '/');
	struct own_run run = { r->began * 1000, r->began * 1000 + DRILL_ENTRY_MS + took, true,
			       arena_strdup(w->arena, slash ? slash + 1 : r->step) };

	if (strcmp(r->verdict, "refused") != 0 && strcmp(r->step, RESTORE_DRILL) != 0)
		vec_push(&w->own_runs, run);
	return 0;
}

static int
run_take(void *ctx, const struct journal_run *r)
{
	static const char action[] = "--only=operate/";
	struct why *w = ctx;
	const char *name = r->mode;

	if (*r->action)
		name = r->action;
	else if (str_starts(r->selection, action))
		name = r->selection + strlen(action);
	if (strcmp(r->mode, "check") != 0 && r->changed + r->failed)
		vec_push(&w->own_runs, ((struct own_run){ r->began * 1000, (r->ended + 1) * 1000,
							  false, arena_strdup(w->arena, name) }));
	return 0;
}

/* Simulated time runs ahead of the journal's dates, so that world dates its drills itself. */
static void
simulated_drills_take(struct why *w)
{
	const struct step_row *row;

	w->own_runs.n = 0;
	vec_each(row, &w->run->rows)
		if (!strcmp(row->kind, "drill"))
			vec_push(&w->own_runs,
				 ((struct own_run){
					 atoll(row->field[DRILL_ROW_BEGAN_MS]),
					 atoll(row->field[DRILL_ROW_ENDED_MS]), true,
					 arena_strdup(w->arena, row->field[DRILL_ROW_NAME]) }));
}

void
own_runs_read(struct why *w, const struct workspace *ws)
{
	struct err err = { 0 };

	if (!ws->home.folder)
		return;
	CLEANUP(freep) char *path = xasprintf("%s/journal.db", ws->home.folder);
	struct journal *j = journal_open_read_only(ws->loop, path, &err);

	if (!j)
		return;
	(void)journal_drills(j, NULL, NULL, drill_take, w, &err);
	if (w->world != WORLD_SIMULATED)
		(void)journal_runs(j, run_take, w, &err);
	else if (w->own_runs.n)
		simulated_drills_take(w);
	journal_close(j);
}

const struct own_run *
own_run_at(const struct why *w, int64_t at)
{
	const struct own_run *run, *found = NULL;

	vec_each(run, &w->own_runs)
		if (run->began <= at && at <= run->ended && (!found || run->began > found->began))
			found = run;
	return found;
}
