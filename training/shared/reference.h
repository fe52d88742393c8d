/* What a trainee may look up during an exercise: the map, the glossary and the explanations of the
 * steps. All of it comes from the cluster file and the catalog, and none from the exercise's fault.
 * The screens and --linear only lay it out. */
#ifndef TRAINING_SHARED_REFERENCE_H
#define TRAINING_SHARED_REFERENCE_H

#include "training/shared/session.h"

struct reference_steps {
	VEC(const struct step *) all;
	size_t related; /* so many come first, because the exercise shows them */
};

/* The machines with their networks, the LUNs and the VMs, as lines. */
void reference_map_add(struct str *out, const struct model *m);
/* Why the glossary and the explanations are closed now; NULL = they are open. */
const char *reference_closed(const struct exercise_session *t);
/* Every step of the open exercise's platform. The caller frees the list with vec_free(). */
void reference_steps_fill(struct reference_steps *out, const struct tutor *t);
/* What 'bascule explain' says, unless that answers a question which is still open. */
void reference_step_add(struct str *out, const struct tutor *t, const struct step *step);

#endif
