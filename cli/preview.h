/* The plan as a page: chapters, tasks in order with node and risk, counts, expected time. */
#ifndef CLI_PREVIEW_H
#define CLI_PREVIEW_H

#include <stdio.h>
#include "cli/session.h"
#include "engine/view/offline.h"
#include "engine/view/wording.h"

/* Tasks that are only context are left out unless verbose. An edit lists only its work. */
void preview_print(FILE *to, const struct session *s, const struct offline *o);
void preview_json(FILE *to, const struct session *s, const struct offline *o);
/* How many steps are missing because the platform has no script for them; nothing where none is. */
void preview_lacks(FILE *to, const struct session *s);

#endif
