/* The time of each guest in a shutdown with a deadline. */
#include "engine/action/deadline.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/stops.h"

enum {
	NODES_MAX_MS = 45 * 1000, /* to unmount, stop the cluster service and order the power-off */
	LOCAL_MAX_MS = 120 * 1000,
	SAVE_MIB_PER_S = 50, /* of all nodes together: half of a storage link of 1 Gbit/s */
};

struct deadline_shares
deadline_divide(int64_t deadline_ms, bool stops_local_guests)
{
	int64_t nodes_ms = deadline_ms / 3 < NODES_MAX_MS ? deadline_ms / 3 : NODES_MAX_MS;
	int64_t local_ms = deadline_ms / 5 < LOCAL_MAX_MS ? deadline_ms / 5 : LOCAL_MAX_MS;

	return (struct deadline_shares){
		.clustered_ms = deadline_ms - nodes_ms - (stops_local_guests ? local_ms : 0),
		.local_ms = deadline_ms - nodes_ms / 3,
	};
}

static bool
wants_save(const struct status_vm *v)
{
	return v->vm && vm_is_saved(v->vm) && (status_is_active(v) || v->state == GUEST_UNKNOWN);
}

/* The smallest go first. Half of the time is kept for a shutdown after a save that is late. */
static bool
save_fits(const struct status *s, const struct status_vm *v, int seconds)
{
	const struct status_vm *o;
	uint64_t bytes = 0;

	vec_each(o, &s->vms)
		if (wants_save(o) && (o->memory < v->memory || (o->memory == v->memory && o <= v)))
			bytes += o->memory;
	return bytes >> 20 <= (uint64_t)seconds / 2 * SAVE_MIB_PER_S;
}

static void
clustered_propose(struct operation *op, const struct status_vm *v, int seconds)
{
	const struct status *s = op->status;
	const struct model *m = s->model;
	bool is_linux = m->cluster.platform == PLATFORM_LINUX;
	bool in_control = !s->viewer || (s->quorate && !status_has(s, TROUBLE_MAINTENANCE));

	if (wants_save(v) && in_control && save_fits(s, v, seconds)) {
		str_addf(&op->rows, "save:%s\tsave\t-\t-\n", v->id);
		operation_note(op, _("%s is saved."), v->name);
	} else if (wants_save(v)) {
		operation_note(op, _("%s cannot be saved in time, and gets %d s to shut down."),
			       v->name, seconds);
	} else if (is_linux && v->control == CONTROL_MANAGED && (!v->vm || m->cluster.adopted)) {
		operation_note(op, _("%s gets %d s to shut down, unless its resource allows less."),
			       v->name, seconds);
	} else if (is_linux && v->vm && !strcmp(v->vm->offline_action, "off")) {
		operation_note(op, _("%s is powered off at once (offline_action = off)."), v->name);
	} else {
		if (is_linux && v->vm && (int)vm_shutdown_seconds(m, v->vm) < seconds)
			seconds = (int)vm_shutdown_seconds(m, v->vm);
		operation_note(op, _("%s gets %d s to shut down."), v->name, seconds);
	}
}

void
deadline_propose(struct operation *op, const struct deadline_shares *shares)
{
	const struct status_vm *v;

	vec_each(v, &op->status->vms) {
		if (!operation_affects(op, v) && op->status->viewer)
			continue;
		if (v->control == CONTROL_OUTSIDE && v->on_shared == KNOWN_NO)
			operation_note(op, _("%s stops last, and has until %d s after the start."),
				       v->name, (int)(shares->local_ms / 1000));
		else
			clustered_propose(op, v, (int)(shares->clustered_ms / 1000));
	}
}
