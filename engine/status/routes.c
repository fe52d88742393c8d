/* The network that a live migration would take, and the least time that its copy needs there. */
#include "engine/status/routes.h"

#include <string.h>
#include "engine/status/reading.h"

enum { BYTES_PER_MS_PER_MBIT = 125, MIGRATIONS_AT_ONCE = 2 };

enum { ROUTE_PEER, ROUTE_NETWORK, ROUTE_MBIT, ROUTE_SHARED_MBIT };

void
status_routes_read(const struct reading *r)
{
	const struct step_row *row;

	rows_each(row, r, "route")
		*vec_add(&r->s->routes) = (struct status_route){
			.from = row->node->name,
			.to = row_text(r, row, ROUTE_PEER),
			.network = row_text(r, row, ROUTE_NETWORK),
			.mbit = row_number(row, ROUTE_MBIT),
			.shared_mbit = row_number(row, ROUTE_SHARED_MBIT),
		};
}

static const struct status_route *
route_find(const struct status *s, const char *from, const char *to)
{
	const struct status_route *route, *usual = NULL;

	vec_each(route, &s->routes) {
		if (strcmp(route->from, from) != 0)
			continue;
		if (!strcmp(route->to, to))
			return route;
		if (!*route->to)
			usual = route;
	}
	return usual;
}

static bool
has_lost_link(const struct status *s, const char *node)
{
	const struct status_node *n = status_member(s, node);

	return n && n->links_up < n->links;
}

static unsigned
lower_known(unsigned a, unsigned b)
{
	return !a || (b && b < a) ? b : a;
}

bool
status_route(const struct status *s, const char *from, const char *to, struct status_route *ret)
{
	const struct status_route *there = route_find(s, from, to), *back = route_find(s, to, from);

	if (!there || !*there->network)
		return false;
	/* The usual network may then be replaced by the tunnel on the LAN. */
	if (!*there->to && (has_lost_link(s, from) || has_lost_link(s, to)))
		return false;
	*ret = *there;
	if (back && !strcmp(back->network, there->network)) {
		ret->mbit = lower_known(ret->mbit, back->mbit);
		ret->shared_mbit = lower_known(ret->shared_mbit, back->shared_mbit);
	}
	return true;
}

int64_t
route_copy_ms(const struct status_route *route, uint64_t bytes, uint64_t largest_bytes)
{
	uint64_t ms = route->mbit ? bytes / route->mbit / BYTES_PER_MS_PER_MBIT : 0;

	if (route->shared_mbit) {
		/* The limit that steps/node/bin/migration-path.sh gives each migration. */
		uint64_t mib_per_s = ((uint64_t)route->shared_mbit + 19) / 20;
		uint64_t share = bytes / MIGRATIONS_AT_ONCE;
		uint64_t mib = (share > largest_bytes ? share : largest_bytes) >> 20;

		if (mib * 1000 / mib_per_s > ms)
			ms = mib * 1000 / mib_per_s;
	}
	return (int64_t)ms;
}
