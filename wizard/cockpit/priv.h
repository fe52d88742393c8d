/* What cockpit.c lends to cockpitaction.c. */
#ifndef WIZARD_COCKPIT_PRIV_H
#define WIZARD_COCKPIT_PRIV_H

#include "wizard/cockpit/cockpit.h"

void cockpit_changed(const struct cockpit *c);
void cockpit_sample(void *ctx, const struct vm *vm, int32_t rtt_us);
/* Starts and stops probes; a VM that the action probes gets none of ours. */
void cockpit_probes_adjust(struct cockpit *c);
/* Drops the look in progress, and asks again after a pause. */
void cockpit_look_later(struct cockpit *c);

#endif
