/* Folders whose names begin with a number, such as chapters and steps. */
#ifndef BACKENDS_FILE_NUMBERED_H
#define BACKENDS_FILE_NUMBERED_H

#include "base/err.h"

/* "40-format" gives "format". Returns NULL for a name of another shape. */
const char *numbered_name(const char *name);
/* The paths of the numbered entries of dir, in the order of their numbers. Free the list with
 * dir_list_free(). Returns NULL if dir cannot be read, or if two names differ only in leading
 * zeros. */
char **numbered_list(const char *dir, struct err *err);

#endif
