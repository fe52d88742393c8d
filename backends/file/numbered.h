/* Folders whose names begin with a number, such as chapters and steps. */
#ifndef BACKENDS_FILE_NUMBERED_H
#define BACKENDS_FILE_NUMBERED_H

#include "base/err.h"

/* "40-format" gives "format". Returns NULL for a name of another shape. */
const char *numbered_name(const char *name);
/* The paths of the numbered entries of dir, and of `also` if that exists, in the order of their
 * numbers. Of names that differ only in leading zeros, the first one found counts, which is the
 * padded one. Free the list with dir_list_free(). Returns NULL if dir cannot be read. */
char **numbered_list(const char *dir, const char *also, struct err *err);

#endif
