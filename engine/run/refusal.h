/* Why an apply must not change the cluster. The run and the dry run both ask refusal_find(). */
#ifndef ENGINE_REFUSAL_H
#define ENGINE_REFUSAL_H

#include "engine/run/run.h"

/* The kinds of objects that a name can confirm. A guest outside the cluster counts as a VM. */
enum named_kind { NAMED_CLUSTER, NAMED_NODE, NAMED_LUN, NAMED_VM };

struct refusal {
	struct err err;   /* code 0 = nothing is refused */
	const char *name; /* typing it lifts the refusal; NULL = nothing does. The run owns it. */
	enum named_kind kind; /* of the object with that name */
	bool joins_first; /* a node would leave before another one has joined */
};

/* The first refusal that follows from the checks so far. */
struct refusal refusal_find(struct run *r);
/* The same for an undo. No name lifts it. */
struct refusal refusal_of_undo(struct run *r);
/* True if an edit needs a node that does not answer. The other checks would wait for that node for
 * minutes, and cannot lift the refusal. */
bool refusal_is_certain(struct run *r);
/* True if the run has ended before it was allowed any change. */
bool run_was_refused(const struct run *r);
/* The exit code of a run that this error has stopped. */
int refusal_code(const struct err *fatal);

#endif
