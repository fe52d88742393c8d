/* What a drill does to the node that it hits. */
#ifndef ENGINE_DRILLVICTIM_H
#define ENGINE_DRILLVICTIM_H

#include "engine/drill/drill.h"

/* Whether the step's key `others` has this word, for all variants or for the chosen one. */
bool drill_fate_is(const struct drill *d, const char *word);
/* E_STEP if the drill, aimed at this node, may take away storage that the cluster needs. */
int drill_victim_admit(const struct drill *d, const char *node, struct err *err);

#endif
