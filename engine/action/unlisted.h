/* A VM of the cluster whose section was deleted from the cluster file. */
#ifndef ENGINE_ACTION_UNLISTED_H
#define ENGINE_ACTION_UNLISTED_H

#include "engine/action/flow.h"

extern const struct action_type add_existing; /* add --existing */

/* Finds the request's VM, and puts its last applied section in op->added. Otherwise NULL, with the
 * reason in op->err. */
const struct status_vm *unlisted_recall(struct operation *op);
/* The menu of such a VM. */
void unlisted_offer(struct action_menu *menu);
/* These change the model until unlisted_restore(), but not the file. The first shows `remove` a VM
 * with 'state = leaving' or 'erased' as present. The second adds the section that was applied last,
 * for a type with borrows_section, and then returns true: the status must be read again. */
void unlisted_revive(struct operation *op);
bool unlisted_borrow(struct operation *op);
void unlisted_restore(struct operation *op);

#endif
