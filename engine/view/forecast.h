/* What an apply or an undo is going to do, derived from checks alone. Nothing is simulated. */
#ifndef ENGINE_FORECAST_H
#define ENGINE_FORECAST_H

#include "base/str.h"
#include "engine/journal/edits.h"
#include "engine/run/refusal.h"

struct view;

/* A task is "behind a change" when something that it needs may still change. */
enum outlook {
	OUTLOOK_SAME,
	OUTLOOK_CHANGE,   /* its check says "to do", and it is behind no change */
	OUTLOOK_EXPECTED, /* behind a change, or not checked: it may turn out to be unnecessary */
	OUTLOOK_TEST,     /* read-only, and behind a change: it runs afterwards */
	OUTLOOK_SKIPPED,
	OUTLOOK_HELD,     /* it cannot start */
	OUTLOOK_FAILS,
	OUTLOOK_UNKNOWN,
	OUTLOOK_STOPPED,  /* the check was interrupted */
	OUTLOOK__COUNT
};

struct forecast_task {
	enum outlook outlook;
	bool behind;     /* behind a change, however far down */
	bool of_edit;    /* the edit of forecast_about() causes it */
	bool no_room;    /* it starts a VM that fits on no node */
	bool confirmed;  /* it erases, and --confirm has its name */
	char *objection; /* why the cluster would not survive it; NULL = it would */
	const char *name; /* that has to be typed, as --confirm does not give it; NULL = none */
};

struct forecast {
	const struct plan *plan;     /* borrowed */
	struct forecast_task *tasks; /* by task index */
	size_t count[OUTLOOK__COUNT];
	bool refused; /* an undo on whose selection other steps depend */
	struct refusal refusal; /* of an apply; its name is valid as long as the check */
	bool lacks_name; /* a name has to be typed */
	bool lacks_room; /* a task has `no_room` */
	/* If the caller sets these two, forecast_lines() shows each change's commands and diffs. */
	const struct view *view;
	const struct values *values;
	struct difference edit; /* see forecast_about() */
	char *warnings; /* lines on the memory of new VMs; may be NULL */
	int code;     /* the exit code that a run with --yes is expected to have */
};

/* From a check that has ended. mode is that of the run to come; the check's plan is that run's. */
struct forecast *forecast_of_check(struct run *check, enum run_mode mode);
/* From what earlier runs found: the states of the tasks in `known`. Those may be outdated, so
 * whatever is not known to be done counts as work. The states of p are overwritten. */
struct forecast *forecast_of_known(struct plan *p, const struct plan *known);
struct forecast *forecast_free(struct forecast *f); /* returns NULL */

enum outlook forecast_outlook(const struct forecast *f, const struct task *t);
/* "Will change" or "expected". */
bool forecast_lists(const struct forecast *f, const struct task *t);
size_t forecast_listed(const struct forecast *f);
/* From now on it is the preview of this edit, unless the cluster has still to be built. */
void forecast_about(struct forecast *f, const struct edits *edits);
/* A harmless change that only carries out the edit. Such tasks are shown on request. */
bool forecast_is_routine(const struct forecast *f, const struct task *t);
/* The same for a task of another plan; fits run_opts.announced. */
bool forecast_announced(void *forecast, const struct task *t);

/* forecast-memory.c, a part of forecast_of_check(): sets `warnings`, `lacks_room` and `no_room`. */
void forecast_memory_judge(struct forecast *f, const struct values *values);

/* ---- forecasttext.c: all translated ---- */

/* Its machine restarts, or may have to. */
bool forecast_restarts(const struct task *t);
/* The task's title; for an undo, its effect: "Disconnect LUN vm; its data stay". */
void forecast_title_add(struct str *out, const struct forecast *f, const struct task *t);
const char *outlook_word(enum outlook o);
/* "1 to change, 11 expected, 6 tests afterwards, 109 unchanged" */
void forecast_counts_add(struct str *out, const struct forecast *f);
/* "9 routine tasks carry out this edit; -v lists them." Returns their number. */
size_t forecast_routine_add(struct str *out, const struct forecast *f, const char *request);
/* "4 changes are disruptive. No machine restarts." */
void forecast_risks_add(struct str *out, const struct forecast *f);
/* The cluster's name if VMs would be stopped, else NULL. */
const char *forecast_teardown_name(const struct forecast *f);
/* The tasks in groups by outlook, changes first and problems last. Unchanged tasks and tests are
 * listed only with `all`. omit: by task index, tasks that are reported elsewhere; may be NULL. */
void forecast_lines(const struct forecast *f, bool all, const bool *omit, int columns,
		    void (*line)(void *ctx, const char *text), void *ctx);

#endif
