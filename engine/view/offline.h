/* The offline preview: what an apply would do, from the cluster file and its baseline alone. */
#ifndef ENGINE_VIEW_OFFLINE_H
#define ENGINE_VIEW_OFFLINE_H

#include "engine/journal/baseline.h"
#include "engine/journal/workspace.h"
#include "engine/plan/delta.h"
#include "engine/view/review-summary.h"

typedef void (*offline_note_fn)(void *ctx, bool warning, const char *text);

struct offline {
	const struct workspace *ws; /* borrowed, with its plan */
	bool of_edit;               /* there is a baseline; otherwise it is a first build */
	struct baseline baseline;
	char *since;          /* the file that was named as the baseline, or NULL */
	int64_t unfinished;   /* see baseline_unfinished() */
	struct str edits;     /* a line for each change of the file */
	struct delta *deltas; /* by task of ws->plan */
	struct view *view;    /* of ws->plan, for its commands */
	struct forecast *forecast; /* likewise */
};

/* For ws->plan, whose tasks it marks OK where they have no work. since: as for baseline_find().
 * NULL and err if the baseline is missing or unusable. */
struct offline *offline_new(struct workspace *ws, const char *since, struct err *err);
/* The same against this baseline, which it takes. */
struct offline *offline_against(struct workspace *ws, struct baseline *take, struct err *err);
struct offline *offline_free(struct offline *o); /* returns NULL */
/* Fails as offline_new() would, but compares no task. *ret_unedited: there is a baseline, and the
 * file has no edit since. */
int offline_peek(struct workspace *ws, const char *since, bool *ret_unedited, struct err *err);
/* For another plan of the same file. The caller frees each. */
struct forecast *offline_forecast(const struct offline *o, struct plan *p);
struct view *offline_view(const struct offline *o);
/* The reason that the task's check is expected to give, or NULL. */
const char *offline_reason(const struct offline *o, const struct task *t);

/* ---- offline-text.c: all translated ---- */

/* "First build", "Planned changes since the apply of 2027-01-08 11:42" */
void offline_title_add(struct str *out, const struct offline *o);
void offline_summary_make(struct review_summary *out, const struct offline *o);
/* The way back: what to know first, then a line for each step. A line that begins with a tab is a
 * remark on the step above it. */
void offline_way_back_add(struct str *before, struct str *steps, const struct offline *o);
/* The warnings, then what cannot be known offline. */
void offline_notes(const struct offline *o, offline_note_fn note, void *ctx);
/* Two lines with the SHA-256 of the files, by which an approved edit is recognised. */
void digests_add(struct str *out, const struct model *old, const struct model *now);

#endif
