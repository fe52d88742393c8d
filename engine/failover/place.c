/* Where VMs go when they start, or when their host is drained or lost. */
#include "engine/failover/failover.h"
#include "engine/model/wish.h"

/* ---- one VM ---- */

static bool
takes_vms(const struct failover *f, int host)
{
	return f->hosts[host].member && f->hosts[host].takes_vms;
}

static bool
can_use(const struct failover *f, const struct failover_vm *v, int host)
{
	return takes_vms(f, host) && !failover_has(v->barred | v->diskless, host);
}

static bool
has_limit(const struct failover *f, int host)
{
	return f->memory_limits && f->hosts[host].memory_known;
}

/* Negative if the host is overfilled. */
static int64_t
free_bytes(const struct failover *f, int host)
{
	uint64_t bytes = f->hosts[host].memory_bytes;
	const struct failover_vm *v;

	vec_each(v, &f->vms)
		if (v->host == host)
			bytes -= v->memory_bytes;
	return (int64_t)bytes;
}

bool
failover_overfilled(const struct failover *f, int host)
{
	return host != FAILOVER_NOWHERE && has_limit(f, host) && free_bytes(f, host) < 0;
}

bool
failover_fits(const struct failover *f, const struct failover_vm *v, int host)
{
	int64_t needed = v->host == host ? 0 : (int64_t)v->memory_bytes;

	return host != FAILOVER_NOWHERE && can_use(f, v, host) &&
	       (!has_limit(f, host) || free_bytes(f, host) >= needed);
}

static int
wishes_score(const struct failover *f, const struct vm *vm, int host)
{
	const struct failover_vm *other;
	int score = 0;

	if (!strcmp(vm->prefer, f->hosts[host].name) && wish_node(f->model, vm))
		score = WISH_PREFER;
	if (!*vm->apart && !*vm->together)
		return score;
	vec_each(other, &f->vms)
		if (other->vm && other->host == host)
			score += wish_score(f->model, vm, other->vm);
	return score;
}

struct offer {
	int host;
	bool usable, fits, older;
	int wishes;
	int64_t free_bytes;
};

static bool
offer_is_better(const struct offer *a, const struct offer *b)
{
	if (a->usable != b->usable)
		return a->usable;
	if (a->fits != b->fits)
		return a->fits;
	if (a->older != b->older)
		return b->older;
	if (a->fits && a->wishes != b->wishes)
		return a->wishes > b->wishes;
	return a->free_bytes > b->free_bytes;
}

/* `room` has the free_bytes() of each host. */
static struct offer
offer_best(const struct failover *f, const struct failover_vm *v, const int64_t *room)
{
	struct offer best = { .host = FAILOVER_NOWHERE };

	for (int i = 0; i < (int)f->n; i++) {
		struct offer o = { .host = i, .usable = can_use(f, v, i), .free_bytes = room[i] };

		if (i == v->host || !takes_vms(f, i))
			continue;
		o.fits = o.usable && (!has_limit(f, i) || room[i] >= (int64_t)v->memory_bytes);
		o.older = f->hosts[i].release && f->hosts[i].release < v->release;
		o.wishes = v->vm ? wishes_score(f, v->vm, i) : 0;
		if (best.host == FAILOVER_NOWHERE || offer_is_better(&o, &best))
			best = o;
	}
	return best;
}

static void
room_measure(const struct failover *f, int64_t room[NODES_MAX])
{
	for (int i = 0; i < (int)f->n; i++)
		room[i] = free_bytes(f, i);
}

int
failover_destination(const struct failover *f, const struct failover_vm *v)
{
	int64_t room[NODES_MAX];

	room_measure(f, room);
	return offer_best(f, v, room).host;
}

/* ---- many VMs ---- */

static bool
is_waiting(const struct failover_vm *v)
{
	return v->wanted && v->host == FAILOVER_NOWHERE;
}

static void
hosts_empty(struct failover *f, uint64_t hosts)
{
	struct failover_vm *v;

	for (int i = 0; i < (int)f->n; i++)
		if (failover_has(hosts, i))
			f->hosts[i].takes_vms = false;
	vec_each(v, &f->vms)
		if (v->wanted && failover_has(hosts, v->host))
			v->host = FAILOVER_NOWHERE;
}

static int
turn_compare(const void *left, const void *right)
{
	const struct failover_vm *a = *(struct failover_vm *const *)left;
	const struct failover_vm *b = *(struct failover_vm *const *)right;

	if (a->priority != b->priority)
		return a->priority > b->priority ? -1 : 1;
	if (a->memory_bytes != b->memory_bytes)
		return a->memory_bytes > b->memory_bytes ? -1 : 1;
	return (a > b) - (a < b);
}

size_t
failover_place(struct failover *f, uint64_t emptied)
{
	VEC(struct failover_vm *) queue = { 0 };
	int64_t room[NODES_MAX];
	struct failover_vm *v;
	size_t unplaced = 0;

	hosts_empty(f, emptied);
	room_measure(f, room);
	vec_each(v, &f->vms)
		if (is_waiting(v))
			vec_push(&queue, v);
	if (queue.n)
		qsort(queue.at, queue.n, sizeof *queue.at, turn_compare);
	for (size_t i = 0; i < queue.n; i++) {
		struct offer o = offer_best(f, queue.at[i], room);

		if (o.fits) {
			queue.at[i]->host = o.host;
			room[o.host] -= (int64_t)queue.at[i]->memory_bytes;
		} else {
			unplaced++;
		}
	}
	vec_free(&queue);
	return unplaced;
}

/* ---- the worst case ----
 * Pacemaker does not pack. It takes VMs of one priority in the order of its configuration, and
 * prefers the node with the fewest resources of any kind. Neither is known here. */

/* A waiting VM is placed before those of a lower priority, and may take their room. */
static bool
may_be_displaced(const struct failover *f, const struct failover_vm *v, const int64_t *room)
{
	const struct failover_vm *other;
	uint64_t bytes = 0;

	if (!v->wanted || v->host == FAILOVER_NOWHERE || !has_limit(f, v->host))
		return false;
	vec_each(other, &f->vms)
		if (is_waiting(other) && other->priority > v->priority &&
		    can_use(f, other, v->host))
			bytes += other->memory_bytes;
	return (int64_t)bytes > room[v->host];
}

/* A displaced VM waits too, and may displace others in turn. */
static void
displaced_release(struct failover *f)
{
	int64_t room[NODES_MAX];
	struct failover_vm *v;

	room_measure(f, room);
	for (bool more = true; more;) {
		more = false;
		vec_each(v, &f->vms)
			if (may_be_displaced(f, v, room)) {
				v->host = FAILOVER_NOWHERE;
				more = true;
			}
	}
}

/* The waiting VMs that may be placed before another one. */
struct rivals {
	uint64_t count, bytes, largest;
	uint64_t unit; /* divides all their sizes */
};

static uint64_t
gcd(uint64_t a, uint64_t b)
{
	return b ? gcd(b, a % b) : a;
}

static struct rivals
rivals_of(const struct failover *f, const struct failover_vm *v)
{
	const struct failover_vm *other;
	struct rivals r = { 0 };

	vec_each(other, &f->vms) {
		if (other == v || !is_waiting(other) || other->priority < v->priority)
			continue;
		r.count++;
		r.bytes += other->memory_bytes;
		r.unit = gcd(r.unit, other->memory_bytes);
		if (other->memory_bytes > r.largest)
			r.largest = other->memory_bytes;
	}
	return r;
}

/* True if the VM's rivals are too few or too small to crowd it out of every host. */
static bool
always_fits(const struct failover *f, const struct failover_vm *v, const int64_t *room)
{
	struct rivals r = rivals_of(f, v);
	uint64_t count = 0, bytes = 0;

	for (int i = 0; i < (int)f->n; i++) {
		if (!can_use(f, v, i) || (has_limit(f, i) && room[i] < (int64_t)v->memory_bytes))
			continue;
		if (!has_limit(f, i) || !r.bytes)
			return true;
		uint64_t spare = (uint64_t)room[i] - v->memory_bytes;

		count += spare / r.largest + 1;
		bytes += (spare / r.unit + 1) * r.unit;
	}
	return count > r.count || bytes > r.bytes;
}

bool
failover_is_certain(const struct failover *f, uint64_t lost)
{
	int64_t room[NODES_MAX];
	struct failover after;
	bool certain = true;

	failover_copy(&after, f);
	hosts_empty(&after, lost);
	displaced_release(&after);
	room_measure(&after, room);
	for (size_t i = 0; i < f->vms.n && certain; i++)
		if (is_waiting(&after.vms.at[i]) && !is_waiting(&f->vms.at[i]))
			certain = always_fits(&after, &after.vms.at[i], room);
	failover_done(&after);
	return certain;
}

bool
failover_memory_is_known(const struct failover *f, uint64_t lost)
{
	const struct failover_vm *v;

	if (!f->memory_limits || !f->vms.n)
		return true;
	vec_each(v, &f->vms)
		if (!v->memory_known && (v->wanted || v->host != FAILOVER_NOWHERE))
			return false;
	for (int i = 0; i < (int)f->n; i++)
		if (takes_vms(f, i) && !failover_has(lost, i) && !f->hosts[i].memory_known)
			return false;
	return true;
}
