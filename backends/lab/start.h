/* Start states of exercises: running machines with their memory, kept once for all accounts in
 * paths_starts(). Whoever resumes one writes to overlays of their own. Blocks. */
#ifndef BACKENDS_START_H
#define BACKENDS_START_H

#include "backends/lab/site.h"

/* The machines stand still meanwhile, and go on afterwards. */
int start_keep(struct site *s, const char *name, struct err *err);
/* The site's machines are off and erased. Afterwards they run, with today's time and a login key that
 * no other account has. */
int start_resume(struct site *s, const char *name, struct err *err);

#endif
