/* The guided exercises as sentences and numbered questions. */
#ifndef TRAINING_LINEAR_EXERCISE_H
#define TRAINING_LINEAR_EXERCISE_H

#include "training/shared/session.h"

/* From the first question to the last; reads stdin, writes stdout. Returns an exit code. */
int exercise_linear(const struct exercise_setup *setup);

#endif
