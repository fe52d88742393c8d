/* How much slower the lab is than the machines for which the steps give their durations. */
#include "engine/journal/workspace.h"

#include <string.h>
#include "base/paths.h"

enum {
	EMULATED_PERCENT = 200, /* the tutorial, without KVM */
	MAX_PERCENT = 2000,
	SAMPLE_MIN_MS = 60 * 1000, /* of expected work */
	SAMPLE_MAX_MS = 10 * 60 * 1000,
};

struct sample {
	const struct workspace *ws;
	int64_t expected_ms, spent_ms;
};

static bool
lab_is_emulated(const struct model *m)
{
	CLEANUP(freep) char *lab = paths_lab(NULL);

	for (size_t i = 0; lab && m->cluster.platform == PLATFORM_LINUX && i < m->nodes.n; i++) {
		CLEANUP(freep) char *path = xasprintf("%s/%s/accel", lab, m->nodes.at[i].name);
		CLEAN_STR accel = STR_INIT(64);

		if (!file_read(path, &accel, NULL))
			return str_starts(str_text(&accel), "tcg");
	}
	return false;
}

static int
task_take(void *sample, const struct journal_task *t)
{
	struct sample *s = sample;
	CLEANUP(freep) char *id = xstrndup(t->key, strcspn(t->key, "("));
	const struct step *step = catalog_step(s->ws->catalog, id);

	if (step && !step->allocates && !strcmp(t->state, task_state_ids[TASK_CHANGED])) {
		s->expected_ms += step->takes_s * INT64_C(1000);
		s->spent_ms += t->spent_ms;
	}
	return 0;
}

static int
run_take(void *sample, const struct journal_run *r)
{
	struct sample *s = sample;

	if (r->changed && !*r->action)
		journal_tasks(s->ws->journal, r->id, task_take, s, NULL);
	return s->expected_ms >= SAMPLE_MAX_MS;
}

/* The journal has the time of changes, but not of checks. So it can only raise the estimate. */
unsigned
workspace_slowness(const struct workspace *w)
{
	struct sample s = { .ws = w };

	if (w->world != WORLD_LAB)
		return 0;
	if (w->journal)
		journal_runs(w->journal, run_take, &s, NULL);
	int64_t least = lab_is_emulated(&w->model) ? EMULATED_PERCENT : 0;
	int64_t found = s.expected_ms < SAMPLE_MIN_MS ? 0 : s.spent_ms * 100 / s.expected_ms - 100;

	return (unsigned)(found < least ? least : found > MAX_PERCENT ? MAX_PERCENT : found);
}
