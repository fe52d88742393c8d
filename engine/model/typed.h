/* Values that a person types, into a form or after an option. No-break spaces and combining accents
 * become what the reader of the file makes of them. All functions return 0 or E_INPUT. */
#ifndef ENGINE_MODEL_TYPED_H
#define ENGINE_MODEL_TYPED_H

#include "engine/model/field.h"

/* Like field_set(). */
int typed_set(const struct field *f, struct model *m, void *object, const char *text,
	      struct err *err);
/* Like field_item_set_line(). */
int typed_item_set(const struct field *f, void *object, const char *line, struct err *err);
/* For a size that is no setting. */
int typed_size(const char *text, uint64_t *ret_bytes, struct err *err);
/* Like size_print(), with the unit in the user's language. typed_size() reads it back. */
void typed_size_add(struct str *out, uint64_t bytes);

#endif
