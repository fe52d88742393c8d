/* Is an exercise one that can be done? Plays it through: as it begins, solved, and with every
 * mistake that it knows; with the nodes in either order and with every value of its settings. */
#ifndef ENGINE_PROVE_H
#define ENGINE_PROVE_H

#include "engine/exercise/stage.h"

/* Every mistake goes to note(), with file, line and what to do. How many ways it was dealt in; 0 =
 * it has mistakes. Of one that needs practice machines only the names are proven. */
unsigned prove_exercise(const struct services *sv, const struct exercise *ex, note_fn note,
			void *ctx);
/* The same on practice machines, which are off afterwards: how many solutions and mistakes were typed;
 * negative and err: it could not be tried. */
int prove_on_machines(const struct services *sv, const struct exercise *ex, const struct deal *deal,
		      note_fn note, void *ctx, struct err *err);

#endif
