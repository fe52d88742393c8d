/* The admin host's copy of the cluster file that was applied last. */
#ifndef ENGINE_JOURNAL_APPLIED_H
#define ENGINE_JOURNAL_APPLIED_H

#include "engine/run/run.h"

/* The path of the copy for the cluster file `path`, which need not be valid or exist. NULL if there
 * is no copy. Writes nothing. The caller frees it. */
char *applied_path(const char *path, enum world world);
/* The same for the last file that the nodes have admitted, also if its apply has then failed. That
 * copy need not exist. */
char *applied_tried_path(const char *path, enum world world);
void applied_write(const char *path, enum world world, const char *text, size_t length);
/* Call it before a change, so that an edit can be taken back even if bascule is killed. */
void applied_keep_tried(const char *path, const struct run *r);
/* Call it at the end of a run. Renews the copy if an apply has succeeded or changed something. */
void applied_keep(const char *path, const struct run *r);

#endif
