/* The SBD timers that suit the votes and the storage. */
#include "engine/model/timers.h"

enum { FAST_S = 5, OWN_STORAGE_S = 15, NAS_S = 30, OUTDATED_S = 4 /* sbd's timeout_io and loop */ };

unsigned
timers_watchdog_s(bool third_vote, bool on_nas)
{
	return third_vote ? FAST_S : on_nas ? NAS_S : OWN_STORAGE_S;
}

unsigned
timers_stall_s(unsigned watchdog_s)
{
	return watchdog_s + OUTDATED_S;
}

bool
timers_may_reserve(const struct model *m)
{
	const struct node *n;
	size_t members = 0;

	vec_each(n, &m->nodes)
		members += (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
	return members == 2 && m->cluster.platform == PLATFORM_LINUX && !m->cluster.adopted;
}

bool
timers_reserve(const struct model *m)
{
	return m->cluster.reservation && timers_may_reserve(m);
}
