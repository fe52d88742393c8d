/* What one task has for itself while it changes something: a LUN, a node, the package tool, the cluster. */
#include "engine/run/runpriv.h"

static bool
locks_meet(const struct task *a, const struct task *b)
{
	const unsigned both = a->step->locks & b->step->locks;
	const unsigned of_lun = 1u << LOCK_LUN, of_cluster = 1u << LOCK_CLUSTER;

	return (both & of_cluster) || ((both & of_lun) && a->lun == b->lun) ||
	       ((both & ~(of_lun | of_cluster)) && a->node == b->node);
}

/* A node that is being asked for the first time may tell of a job that an earlier console left there. */
static bool
jobs_may_be_left(const struct run *r, const struct task *t)
{
	struct link **l;

	if (t->step->locks & ((1u << LOCK_LUN) | (1u << LOCK_CLUSTER)))
		vec_each(l, &r->links)
			if ((*l)->requests && (*l)->contact == CONTACT_NEW)
				return true;
	return false;
}

static bool
lock_is_free(const struct run *r, const struct task *t)
{
	struct task **holder;

	if (jobs_may_be_left(r, t))
		return false;
	vec_each(holder, &r->holders)
		if (*holder != t && locks_meet(*holder, t))
			return false;
	return true;
}

bool
lock_is_held(const struct run *r, const struct task *t)
{
	struct task **holder;

	vec_each(holder, &r->holders)
		if (*holder == t)
			return true;
	return false;
}

bool
lock_take(struct run *r, struct task *t)
{
	if (lock_is_held(r, t))
		return true;
	if (!lock_is_free(r, t))
		return false;
	vec_push(&r->holders, t);
	return true;
}

void
lock_seize(struct run *r, struct task *t)
{
	for (size_t i = r->holders.n; i-- > 0;) {
		struct task *other = r->holders.at[i];

		if (locks_meet(other, t) && !stage_is_change(run_progress(r, other)->stage))
			lock_release(r, other);
	}
	if (!lock_is_held(r, t))
		vec_push(&r->holders, t);
}

void
lock_release(struct run *r, struct task *t)
{
	for (size_t i = 0; i < r->holders.n; i++)
		if (r->holders.at[i] == t) {
			vec_remove(&r->holders, i);
			break;
		}
}
