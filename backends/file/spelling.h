/* How people write a cluster file: capital letters, quotes, comments after a value. */
#ifndef BACKENDS_SPELLING_H
#define BACKENDS_SPELLING_H

#include "backends/file/inventory.h"

/* Replaces the error of a refused value if a comment follows that value. */
void spelling_blame_comment(const char *value, struct err *err);
/* Adds a warning to the model if an accepted value was probably meant otherwise. */
void spelling_warn(struct model *m, const struct field *f, const void *object,
		   const struct ini_entry *e);
/* 0, or E_INPUT if all lines end with CR alone. */
int spelling_refuse_line_ends(const char *text, size_t n, struct err *err);
/* Copies the text without the indentation of its settings, headers and comments. Returns the first
 * such line, or 0. */
int spelling_unindent(struct str *out, const char *text, size_t n);

#endif
