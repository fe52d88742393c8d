/* Hypervisors that are away, and those that have missed a change. */
#include <stdio.h>
#include "base/nls.h"
#include "engine/status/reading.h"

/* The row "applied": the node's newest applied file, and who was away at that time. */
enum { APPLIED_SERIAL, APPLIED_AWAY };

static bool
runs_vms(const struct status *s, const struct status_node *n)
{
	const struct status_vm *v;

	vec_each(v, &s->vms)
		if (v->vm && status_is_active(v) && !strcmp(v->node, n->node->name))
			return true;
	return false;
}

const struct status_node *
status_absence(const struct status *s, struct absence *ret)
{
	bool safe = s->quorate && (s->fencing || s->model->cluster.platform == PLATFORM_HYPERV);
	const struct status_node *n;
	struct absence found = { 0 };

	*ret = found;
	vec_each(n, &s->nodes) {
		char *names = n->answers ? found.idle : found.gone;
		bool out = n->state == MEMBER_OFFLINE ? !n->service
						      : n->state == MEMBER_DRAINED && n->answers;

		if (n->node->state != PRESENT || (n->state == MEMBER_ONLINE && n->answers))
			continue;
		if (!safe || !out || !n->joined || (n->answers && runs_vms(s, n)) ||
		    strlen(names) + NAME_SIZE >= ABSENCE_SIZE)
			return n;
		snprintf(names + strlen(names), NAME_SIZE + 1, "%s ", n->node->name);
	}
	*ret = found;
	return NULL;
}

void
status_absence_judge(const struct reading *r)
{
	const struct step_row *row, *own;

	rows_each(row, r, "applied")
		rows_each(own, r, "applied")
			if (word_in(row->field[APPLIED_AWAY], own->node->name) &&
			    row_number(own, APPLIED_SERIAL) < row_number(row, APPLIED_SERIAL))
				status_trouble_add(r->s, TROUBLE_BEHIND, own->node->name, "",
						   _("%s was away during a change, and may lack "
						     "host names, packages, backup settings or "
						     "keys for the VMs. Run 'bascule apply'."),
						   own->node->name);
}

void
absence_add(struct str *out, const struct absence *a)
{
	if (*a->gone)
		str_addf(out, _("Away: %.*s. It gets the VMs' definitions by itself when it "
				"returns. Then run 'bascule apply' for the rest: host names, "
				"packages, backup settings and keys.\n"),
			 (int)strlen(a->gone) - 1, a->gone);
	if (*a->idle)
		str_addf(out, _("Out of service: %.*s. It gets the VMs' definitions by itself when "
				"it returns.\n"), (int)strlen(a->idle) - 1, a->idle);
	if (absence_exists(a))
		str_addf(out, "%s\n", _("Until then, apply covers only VMs and the size of LUNs."));
}
