/* The rule of refusal.c that keeps a cluster in its domain. */
#ifndef ENGINE_REFUSAL_DOMAIN_H
#define ENGINE_REFUSAL_DOMAIN_H

#include "engine/run/refusal.h"

/* The file names another domain than the last applied one. If that is an existing domain, the
 * cluster's name lifts the refusal: the nodes may have been taken out of theirs by hand. */
void refuse_renamed_domain(struct run *r, struct refusal *ret);

#endif
