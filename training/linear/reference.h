/* The map, the glossary and the explanations of an exercise, as sentences. */
#ifndef TRAINING_LINEAR_REFERENCE_H
#define TRAINING_LINEAR_REFERENCE_H

#include "training/shared/session.h"

/* Answers m, h, x, x CHAPTER and x STEP; false = something else was typed. */
bool linear_reference(const struct exercise_session *t, const char *typed);
/* A sentence about those of them that work now. */
const char *linear_reference_keys(const struct exercise_session *t);

#endif
