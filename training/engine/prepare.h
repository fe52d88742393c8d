/* The states that exercises on practice machines start from: built once by the steps themselves. */
#ifndef TRAINING_ENGINE_PREPARE_H
#define TRAINING_ENGINE_PREPARE_H

#include "training/engine/practice.h"

/* "linux-initiator-connect"; step NULL = the whole cluster. Caller frees. */
char *start_name(enum exercise_place place, const char *step);
bool start_is_there(enum exercise_place place, const char *step);
/* Builds those that these exercises lack, each from the one before; the machines are off afterwards.
 * How many were built, or negative and err. */
int starts_prepare(const struct services *sv, enum exercise_place place, struct exercise *const *all,
		   size_t n, const struct waiting *waiting, struct err *err);

#endif
