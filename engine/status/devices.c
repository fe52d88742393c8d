/* The drives, NICs and addresses of each VM, and what its guest agent reports. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

enum { SILENT_S = 5 * 60, FILESYSTEMS_MAX = 64 };

/* Every Linux node describes a VM that is off, and then the viewer counts. */
static struct status_vm *
described_vm(const struct reading *r, const struct step_row *row)
{
	struct status_vm *v = status_vm(r->s, row->field[0]);

	if (!v || r->s->model->cluster.platform == PLATFORM_HYPERV)
		return v;
	if (*v->node)
		return strcmp(v->node, row->node->name) ? NULL : v;
	return row->node == r->s->viewer ? v : NULL;
}

static struct status_volume
volume_read(const struct reading *r, const struct step_row *row)
{
	return (struct status_volume){ row_text(r, row, 1), row_text(r, row, 2), row_count(row, 3),
				       row_count(row, 4) };
}

static void
agent_judge(struct status *s, struct status_vm *v, const struct step_row *row)
{
	v->agent = row_is(row, 1, "ok") ? KNOWN_YES : KNOWN_NO;
	if (v->agent == KNOWN_YES || row_count(row, 2) < SILENT_S || v->control == CONTROL_OUTSIDE)
		return;
	status_note_add(s, v, _("guest not responding"));
	status_trouble_add(s, TROUBLE_GUEST_SILENT, v->node, v->id,
			   s->model->cluster.platform == PLATFORM_LINUX
				   ? _("The guest agent of %s has not answered for over 5 minutes. "
				       "The guest may have crashed: check its screen.")
				   : _("%s has sent no heartbeat for over 5 minutes. "
				       "The guest may have crashed: check its screen."),
			   v->name);
}

void
status_devices_read(const struct reading *r)
{
	const struct step_row *row;
	struct status_vm *v;

	rows_each(row, r, "drive")
		if ((v = described_vm(r, row)))
			vec_push(&v->drives, volume_read(r, row));
	rows_each(row, r, "nic")
		if ((v = described_vm(r, row)))
			*vec_add(&v->nics) = (struct status_nic){
				row_text(r, row, 1), row_text(r, row, 2), row_text(r, row, 3),
			};
	rows_each(row, r, "filesystem")
		if ((v = row_guest(r, row, 0)) && v->filesystems.n < FILESYSTEMS_MAX)
			vec_push(&v->filesystems, volume_read(r, row));
	rows_each(row, r, "ip") {
		if (!(v = row_guest(r, row, 0)))
			continue;
		v->address = row_text(r, row, 1);
		v->addresses.n = 0;
		for (size_t i = 1; i < row->n; i++)
			vec_push(&v->addresses, row_text(r, row, i));
	}
	rows_each(row, r, "agent")
		if ((v = row_guest(r, row, 0)) && v->state == GUEST_RUNNING)
			agent_judge(r->s, v, row);
}
