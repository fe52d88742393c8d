/* One refusal with several causes. */
#ifndef ENGINE_MODEL_CAUSES_H
#define ENGINE_MODEL_CAUSES_H

#include "base/err.h"

/* Adds `one` to the refusal `all`, which begins zeroed and keeps the code of its first cause. What
 * it says already is not repeated, and a cause without a code is ignored. Returns all->code. */
int causes_add(struct err *all, const struct err *one);

#endif
