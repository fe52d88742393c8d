/* The baseline: the cluster file of the last completed apply, which is applied.ini in the cluster's
 * state folder. A failed or partial apply does not renew it, but leaves unfinished.ini beside it.
 * An action that edits the file (add, remove, clone) renews only the section of its VM. */
#ifndef ENGINE_JOURNAL_BASELINE_H
#define ENGINE_JOURNAL_BASELINE_H

#include <stdint.h>
#include "base/err.h"
#include "engine/model/model.h"

#define BASELINE_NONE "none" /* as `since`: a first build */

struct workspace;

struct baseline {
	struct model model; /* as the file says, without the lab's settings; `source` is its text */
	int64_t date;       /* seconds since 1970; 0 = it was assumed, or is not from an apply */
};

/* The workspace needs its home. Returns 0, -ENOENT if there is no baseline, or E_INPUT if it cannot
 * be read. err may be NULL. Call baseline_done() in any case. */
int baseline_read(const struct workspace *ws, struct baseline *ret, struct err *err);
/* The same for any cluster file. A missing one is E_INPUT. */
int baseline_read_file(const struct workspace *ws, const char *path, struct baseline *ret,
		       struct err *err);
/* baselinefind.c: the file `since`, or the stored baseline; the home may be empty. -ENOENT only
 * for a cluster that was never built. One that was, and has no usable baseline, is E_INPUT. */
int baseline_find(const struct workspace *ws, const char *since, struct baseline *ret,
		  struct err *err);
void baseline_done(struct baseline *b);
/* When the last run began to change the machines away from the baseline, if no apply has been
 * completed since; otherwise 0. That run may have failed, been partial, or been a teardown. */
int64_t baseline_unfinished(const struct workspace *ws);

/* For the recorder: a run of the open file is about to change something. */
void baseline_leave(const struct workspace *ws);
/* The path of a file beside the baseline. The caller frees it. */
char *baseline_path(const struct workspace *ws, const char *name);
/* Writes such a file, with the date as its time of modification. 0 or an error. */
int baseline_write(const char *path, const char *text, size_t length, int64_t date);

#endif
