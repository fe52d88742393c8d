/* The tables of bridges, MTUs and migration networks. paramtable.c describes each. */
#ifndef ENGINE_PARAMNETWORK_H
#define ENGINE_PARAMNETWORK_H

#include "engine/plan/paramtable.h"

void paramnetwork_bridges(const struct scope *sc, struct str *out);
void paramnetwork_mtus(const struct scope *sc, struct str *out);
void paramnetwork_migration(const struct scope *sc, struct str *out);

#endif
