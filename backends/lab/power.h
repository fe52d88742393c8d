/* The power switch of a practice machine, for a person and for its BMC. Blocks. */
#ifndef BACKENDS_POWER_H
#define BACKENDS_POWER_H

#include "backends/lab/site.h"

int power_switch(struct site *s, struct lab_machine *m, enum lab_power p, struct err *err);
/* True if the environment has BASCULE_LAB_BMC=unplugged. */
bool power_off_unplugs(void);
/* Like power_switch(), for a person. If power_off_unplugs(), "off" pulls the plug: the machine's
 * BMC has no power either until the machine is on again. */
int power_switch_by_hand(struct site *s, struct lab_machine *m, enum lab_power p, struct err *err);
bool power_is_unplugged(struct site *s, struct lab_machine *m);

#endif
