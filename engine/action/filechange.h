/* A step of an action that edits the VM's section: the edit is applied to the cluster, and only
 * then written to the cluster file. The workspace's model ends up as it was. */
#ifndef ENGINE_FILECHANGE_H
#define ENGINE_FILECHANGE_H

#include "engine/action/flow.h"

/* For an action that runs steps of `apply`. */
#define TOLERANCE_APPLY \
	{ .anywhere = TROUBLES_DEGRADED | TROUBLES_IDLE_VM | TROUBLE(VM_MISSING) | \
		      TROUBLE(NODE_OFFLINE) | TROUBLE(NODE_DRAINED), \
	  .elsewhere = TROUBLES_UNMANAGED_VM | TROUBLE(WRONG_DISK) }

/* The validate() of an action that works on a VM's files, and so not in an adopted cluster. */
int filechange_validate(const struct model *m, const struct action_request *r, struct err *err);
/* True if the last step has an edit. */
bool filechange_is_planned(const struct operation *op);
/* 0, or refuses if the file could not be written. */
int filechange_check(const struct workspace *ws, bool dry, struct err *err);
/* For the node that status_absence() has returned. Returns E_STEP. */
int filechange_refuse_node(const struct status_node *n, struct err *err);
int filechange_admit(struct operation *op);
/* Writes the section of op->added, before the step that adds it. A failure is in op->err. */
int filechange_add(struct operation *op);
/* 0, or refuses if this file has a section with the name of op->added. */
int filechange_name_admit(struct operation *op, const struct model *file);
/* Before and after the step's run. With `write`, a failure is added to op->undone. */
void filechange_begin(struct operation *op, const struct operation_step *step);
void filechange_end(struct operation *op, bool write);
/* 0, or E_STEP if the releases of the nodes forbid this edit. */
int filechange_releases_admit(const struct status *s, const struct difference *d, struct err *err);

/* Refuses while an edit of the cluster itself is not applied. It would be applied unannounced as a
 * prerequisite of the VM, or stop the action halfway. */
int filechange_pending_admit(struct operation *op);
/* Deletes the section of filechange_add() again, when the step was refused. */
void filechange_take_back(struct operation *op);

#endif
