/* The lines by which two cluster files differ, in the form of a diff. */
#ifndef ENGINE_VIEW_FILEDIFF_H
#define ENGINE_VIEW_FILEDIFF_H

#include "base/str.h"

/* Each section that differs, with its changed lines. It has no comments, since they may hold
 * anything, and no secret values. The text is cleaned. */
void filediff_add(struct str *out, const char *old, const char *now);

#endif
