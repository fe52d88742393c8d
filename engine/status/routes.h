/* The network that a live migration would take, and the least time that its copy needs there. */
#ifndef ENGINE_STATUS_ROUTES_H
#define ENGINE_STATUS_ROUTES_H

#include "engine/status/status.h"

/* Fills *ret with the speeds of the slower end. False if the route is unknown. */
bool status_route(const struct status *s, const char *from, const char *to,
		  struct status_route *ret);
/* The least time to copy the memory of some VMs once; 0 if the speed is unknown. */
int64_t route_copy_ms(const struct status_route *route, uint64_t bytes, uint64_t largest_bytes);

#endif
