/* The power switch of a practice machine, for a person and for its BMC. Blocks. */
#ifndef BACKENDS_POWER_H
#define BACKENDS_POWER_H

#include "backends/lab/site.h"

int power_switch(struct site *s, struct lab_machine *m, enum lab_power p, struct err *err);

#endif
