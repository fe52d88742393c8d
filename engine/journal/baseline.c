/* The cluster file of the last completed apply: see baseline.h. */
#include "engine/journal/baseline.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/wall.h"
#include "engine/journal/workspace.h"

/* Each file has simulated machines of its own. */
char *
baseline_path(const struct workspace *ws, const char *name)
{
	bool own = ws->world == WORLD_SIMULATED;

	return xasprintf("%s/%s", own ? ws->home.machines : ws->home.folder, name);
}

int
baseline_write(const char *path, const char *text, size_t length, int64_t date)
{
	const struct timespec times[] = { { .tv_nsec = UTIME_OMIT }, { .tv_sec = (time_t)date } };
	int code = file_write(path, text, length, 0600, NULL);

	if (!code)
		utimensat(AT_FDCWD, path, times, 0);
	return code;
}

static int64_t
date_of(const char *path)
{
	struct stat st;

	return stat(path, &st) ? 0 : st.st_mtime;
}

struct first_error {
	const char *path;
	struct err err;
};

static void
error_keep(void *ctx, int line, const struct err *err)
{
	struct first_error *first = ctx;

	if (first->err.code)
		return;
	if (line > 0)
		err_set(&first->err, E_INPUT, "%s:%d: %s", first->path, line, err->what);
	else
		err_set(&first->err, E_INPUT, "%s: %s", first->path, err->what);
}

int
baseline_read_file(const struct workspace *ws, const char *path, struct baseline *ret,
		   struct err *err)
{
	struct first_error first = { .path = path };

	*ret = (struct baseline){ 0 };
	model_init(&ret->model);
	if (!ws->sv->inventory_read(&ret->model, path, error_keep, &first))
		return 0;
	if (err)
		*err = first.err;
	return E_INPUT;
}

int
baseline_read(const struct workspace *ws, struct baseline *ret, struct err *err)
{
	CLEANUP(freep) char *path = baseline_path(ws, "applied.ini");

	if (access(path, F_OK) && errno == ENOENT) {
		*ret = (struct baseline){ 0 };
		return -ENOENT;
	}
	int code = baseline_read_file(ws, path, ret, err);

	ret->date = date_of(path);
	return code;
}

void
baseline_done(struct baseline *b)
{
	model_done(&b->model);
	*b = (struct baseline){ 0 };
}

int64_t
baseline_unfinished(const struct workspace *ws)
{
	CLEANUP(freep) char *path = baseline_path(ws, "unfinished.ini");

	return date_of(path);
}

void
baseline_leave(const struct workspace *ws)
{
	CLEANUP(freep) char *path = baseline_path(ws, "unfinished.ini");

	baseline_write(path, ws->model.source, ws->model.source_len, wall_now());
}
