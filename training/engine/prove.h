/* Is an exercise one that can be done? Plays it through: as it begins, solved, and with every
 * mistake that it knows; with the nodes in either order and with every value of its settings. */
#ifndef TRAINING_ENGINE_PROVE_H
#define TRAINING_ENGINE_PROVE_H

#include "training/engine/stage.h"

/* Every mistake goes to note(), with file, line and what to do. Returns the number of variants that
 * were tested; 0 = it has errors. Of one that needs lab VMs, only the names are checked.
 * *ret_varies: it has several causes or values, and the answers to each fail for every other. */
unsigned prove_exercise(const struct services *sv, const struct exercise *ex, bool *ret_varies,
			note_fn note, void *ctx);
/* The same on practice machines, which are off afterwards: how many solutions and mistakes were typed;
 * negative and err: it could not be tried. */
int prove_on_machines(const struct services *sv, const struct exercise *ex, const struct deal *deal,
		      note_fn note, void *ctx, struct err *err);

#endif
