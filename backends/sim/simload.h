/* The load and the devices of simulated guests, as rows of the status. */
#ifndef BACKENDS_SIM_SIMLOAD_H
#define BACKENDS_SIM_SIMLOAD_H

#include "backends/sim/simcluster.h"

void simload_rows(struct exec *e, const struct sim_cluster *c);

#endif
