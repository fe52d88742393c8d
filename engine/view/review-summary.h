/* What every preview says first, and its list with one entry for equal work. The screen, the
 * printed dry run and the runbook only lay these out. */
#ifndef ENGINE_REVIEW_SUMMARY_H
#define ENGINE_REVIEW_SUMMARY_H

#include "engine/view/forecast.h"

/* ---- review-summary.c ---- */

enum review_basis {
	REVIEW_CHECKED, /* the machines were asked */
	REVIEW_OFFLINE, /* they were not, and are taken to be new */
	REVIEW_EDIT,    /* they were not, and are taken to be as an older file describes them */
	REVIEW_BY_HAND, /* they are new, and a person types the commands */
};

enum summary_row {
	SUMMARY_HEADLINE, /* "72 changes and 22 tests on 3 machines, in about 41 min." */
	SUMMARY_STOPS,
	SUMMARY_ERASES,
	SUMMARY_RESTARTS,
	SUMMARY_DISRUPTS,
	SUMMARY_WAY_BACK, /* only offline */
	SUMMARY_SPARES, /* "Nothing will be erased. No machine will restart." */
	SUMMARY__COUNT
};

/* A row is empty if it has nothing to say. The texts are translated and cleaned. */
struct review_summary {
	struct str rows[SUMMARY__COUNT];
};

#define CLEAN_SUMMARY CLEANUP(review_summary_done) struct review_summary

/* request: the key or option that lists the routine tasks of an edit. */
void review_summary_make(struct review_summary *out, const struct forecast *f,
			 enum review_basis basis, const char *request);
void review_summary_done(struct review_summary *s);
/* Something is stopped, erased, restarted or disrupted. */
bool review_summary_has_risk(const struct review_summary *s);
/* "ERASES"; NULL for a row that is a sentence. */
const char *summary_label(enum summary_row row);
/* The columns that the labels of these rows take, with the gap after them. */
int summary_label_width(const struct review_summary *s);
void review_summary_lines(const struct review_summary *s, int columns,
			  void (*line)(void *ctx, const char *text), void *ctx);

/* ---- review-entries.c ---- */

/* One step on one or more machines, or all entries of a chapter. */
struct review_entry {
	VEC(const struct task *) tasks; /* never empty */
	int64_t takes_ms;               /* on real machines */
};

struct review_entries {
	VEC(struct review_entry) list; /* in the order of the plan */
};

enum {
	ENTRIES_BRIEF = 1 << 0,   /* without the routine tasks of an edit */
	ENTRIES_ALL = 1 << 1,     /* also tests, and tasks that are OK */
	ENTRIES_OFFLINE = 1 << 2, /* a chapter without a change lists its tests, and only equal
				     main commands share an entry. It needs the forecast's view */
};

/* `out` must be zeroed, or hold earlier entries. */
void review_entries_make(struct review_entries *out, const struct forecast *f, unsigned flags);
void review_entries_done(struct review_entries *e);
/* All tasks of the chapter that the forecast runs or `e` lists. The caller frees ret->tasks. */
void review_chapter_entry(const struct review_entries *e, const struct forecast *f,
			  const struct chapter *c, struct review_entry *ret);

size_t entry_objects(const struct review_entry *e); /* its LUNs, VMs or targets; at least 1 */
/* "Format the LUN (LUN vm)", "Create the disk (40 VMs)". With f NULL, an undo is not marked. */
void entry_title_add(struct str *out, const struct forecast *f, const struct review_entry *e);
/* "hv-1, hv-2", or "8 nodes" if the names take more than `columns`. */
void entry_places_add(struct str *out, const struct model *m, const struct review_entry *e,
		      int columns);
/* "18 changes", or "6 tests" if there is no change. */
void entry_counts_add(struct str *out, const struct forecast *f, const struct review_entry *e);
/* The gravest effect in a word, such as "restart", or "". *ret_risk says how grave it is. */
const char *entry_effect(const struct forecast *f, const struct review_entry *e,
			 enum risk *ret_risk);

#endif
