/* Answers as people type them. */
#ifndef TRAINING_ENGINE_TYPED_H
#define TRAINING_ENGINE_TYPED_H

#include <stdbool.h>

/* "90", "0,5 s", "2 minutes", "1m30", "1:30": rounded to seconds; -1 = it is not a duration. */
long typed_seconds(const char *text);
/* Does text begin with these whole words, whatever the case and the accents? */
bool typed_begins(const char *text, const char *words);

#endif
