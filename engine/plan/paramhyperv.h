/* The parameters that only the steps for Hyper-V use. paramtable.c and param.c describe each. */
#ifndef ENGINE_PARAMHYPERV_H
#define ENGINE_PARAMHYPERV_H

#include "engine/plan/paramtable.h"

void paramhyperv_cards(const struct scope *sc, struct str *out);
void paramhyperv_ports(const struct scope *sc, struct str *out);
void paramhyperv_adapters(const struct scope *sc, struct str *out);
void paramhyperv_mtus(const struct scope *sc, struct str *out);
void paramhyperv_multipath(const struct scope *sc, struct str *out);
void paramhyperv_vm_nics(const struct scope *sc, struct str *out);
void paramhyperv_default_disk(const struct scope *sc, struct str *out);

#endif
