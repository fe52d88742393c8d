/* A run as lines a person likes to read: one for each task when it ends, causes and next actions
 * under it, a line of progress where there is a place for it, a verdict at the end. */
#ifndef ENGINE_LINES_H
#define ENGINE_LINES_H

#include <stdbool.h>
#include "base/loop.h"
#include "engine/run/event.h"
#include "engine/run/run.h"

struct journal;
struct lines;

/* Where the lines go. Texts are clean, without their line end, and borrowed for the call. */
struct lines_out {
	void (*line)(void *ctx, const char *text);
	/* What goes on at the moment, in place of what it said before; NULL = nothing. The function
	 * is NULL where lines can't be replaced. */
	void (*status)(void *ctx, const char *text);
	int columns;
	void *ctx;
	/* How it goes on, where that is not by commands; NULL = run_verdict(). */
	const char *(*verdict)(enum run_mode mode, int code, const struct run_stats *st);
	/* For a terminal: a chapter that is all right is one line, and problems come last. */
	bool brief;
};

struct lines *lines_new(struct loop *l, const struct plan *p, enum run_mode mode, bool verbose,
			const struct lines_out *out);
struct lines *lines_free(struct lines *w); /* returns NULL */
/* The sink. */
void lines_event(void *lines, const struct event *e);
/* Keeps the warnings for lines_warnings(), which brief output calls by itself. Those of the last
 * apply in the journal (may be NULL) are then only counted. */
void lines_defer_warnings(struct lines *w, struct journal *j);
void lines_omit_old_warnings(struct lines *w, struct journal *j);
/* A failed run names this file before its errors. */
void lines_name_journal(struct lines *w, const char *path);
bool lines_warnings(struct lines *w); /* false if there was none */
/* In place of EV_RUN_END: removes the progress line, and adds no summary. */
void lines_end(struct lines *w);
/* A line of the program itself between those of the run, e.g. "stopping". */
void lines_say(struct lines *w, const char *text);
/* Takes the progress line off the screen while a question is open, and lets it come again. */
void lines_hold(void *lines, bool hold);

#endif
