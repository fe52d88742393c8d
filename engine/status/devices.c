/* The drives, NICs and addresses of each VM, and what its guest agent reports. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

enum { SILENT_S = 5 * 60, FILESYSTEMS_MAX = 64 };

/* The fields of the rows. A "drive" has the id of its VM and a target, where a "filesystem" has
 * the name of its guest and a type. */
enum { VOLUME_VM, VOLUME_TARGET_OR_TYPE, VOLUME_PATH, VOLUME_SIZE, VOLUME_USED };
enum { NIC_VM = VOLUME_VM, NIC_MAC, NIC_NETWORK, NIC_MODEL };
enum { IP_GUEST, IP_ADDRESSES };
enum { AGENT_GUEST, AGENT_STATE, AGENT_SECONDS };

/* Every Linux node describes a VM that is off, and then the viewer counts. */
static struct status_vm *
described_vm(const struct reading *r, const struct step_row *row)
{
	struct status_vm *v = status_vm(r->s, row->field[VOLUME_VM]);

	if (!v || r->s->model->cluster.platform == PLATFORM_HYPERV)
		return v;
	if (*v->node)
		return strcmp(v->node, row->node->name) ? NULL : v;
	return row->node == r->s->viewer ? v : NULL;
}

static struct status_volume
volume_read(const struct reading *r, const struct step_row *row)
{
	return (struct status_volume){ row_text(r, row, VOLUME_TARGET_OR_TYPE),
				       row_text(r, row, VOLUME_PATH), row_count(row, VOLUME_SIZE),
				       row_count(row, VOLUME_USED) };
}

static void
agent_judge(struct status *s, struct status_vm *v, const struct step_row *row)
{
	v->agent = row_is(row, AGENT_STATE, "ok") ? KNOWN_YES : KNOWN_NO;
	if (v->agent == KNOWN_YES || row_count(row, AGENT_SECONDS) < SILENT_S ||
	    v->control == CONTROL_OUTSIDE)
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
				row_text(r, row, NIC_MAC),
				row_text(r, row, NIC_NETWORK),
				row_text(r, row, NIC_MODEL),
			};
	rows_each(row, r, "filesystem")
		if ((v = row_guest(r, row, VOLUME_VM)) && v->filesystems.n < FILESYSTEMS_MAX)
			vec_push(&v->filesystems, volume_read(r, row));
	rows_each(row, r, "ip") {
		if (!(v = row_guest(r, row, IP_GUEST)))
			continue;
		v->address = row_text(r, row, IP_ADDRESSES);
		v->addresses.n = 0;
		for (size_t i = IP_ADDRESSES; i < row->n; i++)
			vec_push(&v->addresses, row_text(r, row, i));
	}
	rows_each(row, r, "agent")
		if ((v = row_guest(r, row, AGENT_GUEST)) && v->state == GUEST_RUNNING)
			agent_judge(r->s, v, row);
}
