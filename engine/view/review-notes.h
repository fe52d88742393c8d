/* The review of a plan before it runs: counts, expected time and warnings. The command line, the
 * screens and the linear wizard only lay these out. */
#ifndef ENGINE_REVIEW_NOTES_H
#define ENGINE_REVIEW_NOTES_H

#include "base/str.h"
#include "engine/journal/workspace.h"

/* Tasks that are only context do not count. */
struct review_totals {
	size_t total;
	size_t done;                        /* of total, those whose state is OK */
	size_t risks[RISK_DESTRUCTIVE + 1]; /* the others, by risk */
	int64_t takes_s;                    /* the longest path through them */
	int64_t about_ms;                   /* the same on real machines, for estimate_add() */
	bool simulated;
};

/* An estimate, rounded: "3 s", "45 s", "13 min", "1 h 05 min". */
void estimate_add(struct str *out, int64_t ms);
void review_count(const struct plan *p, struct review_totals *ret);
/* "12 tasks, 2 done already: 7 reversible, 3 disruptive" */
void review_counts_add(struct str *out, const struct review_totals *t);
/* "Expected: about 5 min …" */
void review_time_add(struct str *out, const struct review_totals *t);

/* Calls note() for each paragraph that the user must read before confirming p, a plan of the
 * workspace's cluster. whole: p is not limited to some chapters or steps. */
void review_notes(const struct workspace *ws, const struct plan *p, bool whole,
		  void (*note)(void *ctx, bool warning, const char *text), void *ctx);
/* One of these notes: steps left out because the platform has no script. Adds nothing if none. */
void review_unscripted_add(struct str *out, const struct workspace *ws, bool whole);
/* The earlier chapters of which p, a plan for --through, lacks tasks. `through` may be NULL. */
void review_skipped_add(struct str *out, const struct plan *p, const char *through);
/* Seconds until a node that lost a LUN is fenced; 0 = p sets up no agent that watches a LUN. */
int review_lun_lost_s(const struct plan *p);

#endif
