/* Other ways to write a value, and the one way in which the model keeps it. */
#ifndef ENGINE_MODEL_NOTATION_H
#define ENGINE_MODEL_NOTATION_H

#include "base/str.h"
#include "engine/model/field.h"

/* Reads what size_parse() does, and also "100g" and "0.5 GiB". With `typed`, "8 GB" and "8 Go" mean
 * 8 GiB, as on the screens of a NAS. A file may not say that, since a disk vendor means less. */
bool notation_size(const char *text, bool typed, uint64_t *ret_bytes);
/* Appends this value of the field in its usual form, or else as it is. */
void notation_add(struct str *out, const struct field *f, const char *text, bool typed);
/* The first character of a path that cannot be seen, or that looks like '-'; 0 if it has none. */
unsigned notation_odd_character(const char *path);

#endif
