/* The history of a cluster in the user's words: for `history`, the journal screen and a VM's page.
 * It takes no lock and asks no machine. */
#ifndef ENGINE_VIEW_PAST_H
#define ENGINE_VIEW_PAST_H

#include "engine/journal/journaldrill.h"
#include "engine/journal/workspace.h"

enum past_kind { PAST_RUN, PAST_DRILL, PAST_ERA /* what follows is of an earlier cluster */ };
enum past_outcome { PAST_PLAIN, PAST_OK, PAST_CHANGED, PAST_DOUBTFUL, PAST_FAILED };

/* Its texts are clean and translated. */
struct past_entry {
	enum past_kind kind;
	int64_t began; /* seconds since 1970 */
	const char *what, *result; /* "move web hv-2", "ok" */
	const char *edits;         /* of the cluster file, a line each; or "" */
	enum past_outcome outcome;
	struct journal_run run; /* of an action: its last one. The id is 0 for other kinds. */
	struct drill_record drill;
};

struct past_filter {
	const char *vm; /* only what was done to this VM, in today's cluster; or NULL */
	size_t last;    /* at most so many entries; 0 = all */
	bool raw;       /* an entry for each record: the runs of an action are not merged */
};

struct past {
	VEC(struct past_entry) entries; /* newest first */
	size_t total;                   /* with those beyond `last`; not counted for a VM */
	struct arena *arena;
};

/* Replaces what p has; it may be zeroed. Opens the journal for the call, unless ws has it open. */
int past_read(struct past *p, const struct workspace *ws, const struct past_filter *filter,
	      struct err *err);
void past_done(struct past *p);
/* "2027-01-02 06:50", in UTC. */
void past_date_add(struct str *out, const struct past_entry *e);
/* Its edits on one line, or else `what`. */
void past_title_add(struct str *out, const struct past_entry *e);
/* "2027-01-02 06:50  move web hv-2: ok" */
void past_line_add(struct str *out, const struct past_entry *e);

#endif
