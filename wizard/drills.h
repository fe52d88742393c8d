/* Drills: which there are, the one under way or the last one, and what it tells. */
#ifndef WIZARD_DRILLS_H
#define WIZARD_DRILLS_H

#include "engine/drill/drill.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/drilllines.h"
#include "wizard/wizard.h"
#include "engine/view/drilloffer.h"
#include "tui/strip.h"

struct drill_offers {
	VEC(struct drill_offer) at;
	size_t tutorial; /* so many of them, the first ones, are the tutorial's */
};

/* The tutorial's three migrations and three failures come first, each in one variant. */
void drill_offers_fill(struct wizard *w, struct drill_offers *ret);
void drill_offers_done(struct drill_offers *o);
/* Does it happen to a node that has to be chosen? */
bool drill_has_victim(const struct step *s);

struct activity {
	struct wizard *w;
	struct plan *plan;
	struct task *task;
	struct drill_args args;
	struct bystanders *others;
	char latest[256]; /* the last event of the chart */
	bool begun;
	int code;
	struct str returns; /* of the other VMs, in lines */
	struct drill *drill;
	struct drill_journal *kept;
	struct asker asker;
	bool runs, stopping, hurried;
	/* what it tells, for a chart; times count from zero_ms */
	struct strip strip;
	int64_t zero_ms;     /* loop clock; of the first probe */
	int64_t phase_ms;    /* where the phase that goes on began */
	int64_t silence_ms;  /* and the last silence */
	struct pager log;
	bool silent;
	bool on_host;        /* it happens to the node that had the VM */
	struct failover_show *show; /* of the demo; NULL for any other drill */
	struct drill_lines lines;
	char *order;         /* what a person has been asked to do to a machine; NULL = nothing now */
};

/* Begins; args as for drill_new(). False after it was told why not. */
bool activity_begin(struct wizard *w, const struct step *s, const struct drill_args *args);
/* The last one once more, where its VM is now. */
bool activity_again(struct wizard *w);
/* First call: what was taken away is put back; second: leave at once. */
void activity_stop(struct wizard *w);
void activity_abort(struct wizard *w);
/* In the simulated world: the rest passes at once. */
void activity_hurry(struct wizard *w);
void activity_drop(struct wizard *w);
/* Whether it ended by a no to its question; and the word for its end, translated. */
bool activity_declined(const struct activity *x, const struct drill_view *v);
const char *activity_verdict(const struct activity *x, const struct drill_view *v);
bool activity_runs(const struct wizard *w);
/* The verdict, the downtime and the return of the other VMs, in lines. */
void activity_result_add(struct str *out, const struct activity *x);

#endif
