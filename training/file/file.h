/* Finds the exercises and reads their folders. */
#ifndef TRAINING_FILE_FILE_H
#define TRAINING_FILE_FILE_H

#include "training/engine/exercise.h"
#include "engine/model/field.h"

/* Every mistake goes to note() with file and line in its sentence, and what to do; NULL when there
 * was any. */
struct exercise *exercise_read(const char *dir, note_fn note, void *ctx);

#endif
