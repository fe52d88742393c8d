/* Refuses in the preview what the nodes would refuse, because of the state of a VM's folder. */
#ifndef ENGINE_ACTION_FOLDERTASK_H
#define ENGINE_ACTION_FOLDERTASK_H

#include "engine/action/flow.h"

/* Judges the proposed jobs and starts. Returns 0, or E_STEP with op->err. */
int foldertasks_admit(struct operation *op);

#endif
