/* Which networks the nodes need, and which traffic crosses the clients' network. */
#ifndef ENGINE_MODEL_NETWORKS_H
#define ENGINE_MODEL_NETWORKS_H

#include "base/notes.h"
#include "engine/model/model.h"

void networks_check(const struct model *m, struct notes *notes);
void networks_warn(const struct model *m, struct notes *notes);
/* The network of Corosync's first link, if a tunnel on the second is to stand in for it; else NULL.
 * These are the heartbeat network and the LAN, or else the LAN and the storage network. */
const struct network *networks_fallback(const struct model *m);
/* True if some network has migration = yes. */
bool networks_prefer_migration(const struct model *m);
/* The first such network that two hypervisors share; else NULL. `b` may be NULL. */
const struct network *networks_migration(const struct model *m, const struct node *a,
					 const struct node *b);
/* True for the first and the last address of an IPv4 network of the file. */
bool networks_reserve(const struct model *m, const char *address);

#endif
