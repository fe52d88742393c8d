/* What a restore, a revert or a removal does not bring back. Each function adds notes from the
 * versions in the rows of the survey (engine/status/comparison.h). */
#ifndef ENGINE_ACTION_LOSSES_H
#define ENGINE_ACTION_LOSSES_H

#include "engine/action/flow.h"

/* Both return 0, or refuse if the guest would boot from disks of two dates. A disk that its owner
 * has excluded from backups is only named, and a restore that has begun can always finish. */
int losses_note_restore(struct operation *op, const struct status_vm *v);
int losses_note_revert(struct operation *op);
/* For a VM whose disks are deleted. It asks for its survey itself. */
void losses_note_removal(struct operation *op, const struct status_vm *v);

#endif
