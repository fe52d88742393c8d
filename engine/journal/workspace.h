/* An opened cluster: its file, the lab laid over it, catalogue, plan, and the state folder with
 * journal, pins and lock. Every front end opens a cluster this way. */
#ifndef ENGINE_WORKSPACE_H
#define ENGINE_WORKSPACE_H

#include <stdbool.h>
#include "base/loop.h"
#include "engine/journal/edits.h"
#include "engine/journal/home.h"
#include "engine/journal/journal.h"
#include "engine/plan/plan.h"
#include "engine/port/services.h"

struct workspace {
	const struct services *sv;
	struct loop *loop;
	bool loop_owned;
	char *path;        /* of the cluster file */
	bool path_is_label; /* commands show it, but it names no file to read again */
	enum world world;
	struct model model;
	VEC(struct model *) newer; /* from workspace_reread() */
	struct catalog *catalog;
	struct plan *plan;
	char selection[256]; /* of the plan, as it is typed; "" = everything */
	bool covers_edits;   /* it is the whole file, or all of one VM */
	struct edits edits;  /* empty until edits_read() */
	struct home home;
	const char *folder, *pins; /* of home: the history of this cluster in this world, and its pins */
	struct journal *journal; /* NULL when another console holds it (checks only) */
	int lock;                /* -1 = not held */
	bool journal_optional;   /* a run goes on when the journal fails */
};

/* Cannot fail. loop: borrowed; NULL = one of its own. */
void workspace_init(struct workspace *w, const struct services *sv, struct loop *loop);
void workspace_done(struct workspace *w);

/* The cluster file. Every mistake goes to note(); 0 or E_INPUT. The path is copied. */
int workspace_read(struct workspace *w, const char *path, note_fn note, void *ctx);
/* The world, with the lab laid over the model when it is the lab's. */
int workspace_world(struct workspace *w, enum world world, struct err *err);
/* Lays the same over another model of this cluster. */
int workspace_overlay(const struct workspace *w, struct model *m, struct err *err);
/* True if the cluster file no longer has the text of w->model, or cannot be read. */
bool workspace_is_outdated(const struct workspace *w);
/* The cluster file as it is saved now: w->model, unless it has changed. It lives as long as the
 * workspace. NULL if it cannot be read, or describes another cluster. */
struct model *workspace_reread(struct workspace *w, struct err *err);
/* The steps of the cluster's platform in the language of the program. 0 or E_INPUT, mistakes to note(). */
int workspace_catalog(struct workspace *w, note_fn note, void *ctx);
/* A plan of this selection, in this world, instead of the one that was; likewise. */
int workspace_plan(struct workspace *w, const struct selection *sel, note_fn note, void *ctx);
/* For slower_percent of a plan: 0 except in the lab. */
unsigned workspace_slowness(const struct workspace *w);
/* What the next run is about, as it is typed on a command line: for the journal. */
void workspace_select(struct workspace *w, const struct selection *sel);
/* State folder, local lock, journal. E_BUSY: another console holds them; folder and pins are
 * told all the same, so that one may go on without a journal as long as nothing is changed. */
int workspace_record(struct workspace *w, struct err *err);
void workspace_unrecord(struct workspace *w);
/* Only a change holds the lock. A reader gives it up after workspace_record(), and keeps the
 * journal open. Both do nothing if the lock is already as they would leave it. */
void workspace_unlock(struct workspace *w);
int workspace_lock(struct workspace *w, struct err *err);
/* The lend_lock of struct run_opts. E_BUSY also while another run of this process has it. */
int workspace_lend_lock(void *workspace, bool lend, struct err *err);

struct run;

/* Writes the events of one run to the journal, if there is one. When the journal fails, the error
 * is reported once and the run is stopped, so that no task starts without a record. */
struct recorder {
	struct workspace *ws;
	struct run **run; /* where the front end keeps the run; NULL there = none any more */
	void (*report)(void *ctx, const struct err *err);
	void *ctx;
	bool of_file; /* it applies or tears down the cluster file, and is no part of an action */
	bool failed; /* the journal has failed during this run */
	bool covers_edits; /* as the workspace said when this run began */
	bool has_left;     /* this run has left the baseline */
};

/* The sink. */
void recorder_event(void *recorder, const struct event *e);
/* The exit code of a run that ended with this one: 1 if the journal has failed. */
int recorder_code(const struct recorder *r, int code);

#endif
