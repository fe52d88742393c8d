/* The copies are "applied/HASH-WORLD.ini" in the state folder, by the hash of the file's path.
 * HASH-WORLD.tried is that of the last apply, however it has ended. */
#include "engine/journal/applied.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "base/paths.h"
#include "engine/run/lookback.h"

/* An editor may have renamed the file away, so its folder is resolved if the file cannot be. */
static char *
path_resolve(const char *path)
{
	CLEANUP(freep) char *head = xstrdup(path), *tail = xstrdup(path);
	CLEANUP(freep) char *folder = realpath(dirname(head), NULL);
	char *real = realpath(path, NULL);

	return real ? real : xasprintf("%s/%s", folder ? folder : "", basename(tail));
}

static char *
copy_name(const char *path, enum world world, const char *ending)
{
	CLEANUP(freep) char *state = paths_state_name(), *real = path_resolve(path);
	unsigned long long hash = hash64(real, strlen(real));

	if (!state)
		return NULL;
	return xasprintf("%s/applied/%016llx-%s.%s", state, hash, world_id(world), ending);
}

char *
applied_path(const char *path, enum world world)
{
	CLEANUP(freep) char *copy = copy_name(path, world, "ini");

	return copy && !access(copy, R_OK) ? xstrdup(copy) : NULL;
}

char *
applied_tried_path(const char *path, enum world world)
{
	return copy_name(path, world, "tried");
}

static void
copy_write(char *take_copy, const char *text, size_t length)
{
	CLEANUP(freep) char *folder = paths_state("applied", NULL), *copy = take_copy;

	if (folder && copy)
		file_write(copy, text, length, 0600, NULL);
}

void
applied_write(const char *path, enum world world, const char *text, size_t length)
{
	copy_write(copy_name(path, world, "ini"), text, length);
}

static bool
applies_file(const char *path, const struct run *r)
{
	const struct plan *p = run_plan(r);

	return run_mode(r) == MODE_APPLY && path && p->model->source && p->tasks.n &&
	       !p->tasks.at[0]->action;
}

void
applied_keep_tried(const char *path, const struct run *r)
{
	const struct model *m = run_plan(r)->model;

	if (applies_file(path, r) && !run_fatal_error(r))
		copy_write(applied_tried_path(path, run_world(r)), m->source, m->source_len);
}

void
applied_keep(const char *path, const struct run *r)
{
	const struct plan *p = run_plan(r);
	struct run_stats stats;

	if (!applies_file(path, r))
		return;
	run_stats(r, &stats);
	applied_keep_tried(path, r);
	if (run_code(r) == EXIT_DONE || stats.changed)
		applied_write(path, run_world(r), p->model->source, p->model->source_len);
}
