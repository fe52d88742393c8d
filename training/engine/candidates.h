/* For an id that does not exist: those that do, as the hint of the error. */
#ifndef TRAINING_ENGINE_CANDIDATES_H
#define TRAINING_ENGINE_CANDIDATES_H

#include "base/err.h"
#include "base/vec.h"

struct candidates {
	VEC(const char *) ids; /* borrowed */
};

/* Lists as many as fit, the most similar first, and empties the list. */
void candidates_hint(struct candidates *c, const char *typed, struct err *err);

#endif
