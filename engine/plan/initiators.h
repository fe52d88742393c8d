/* Without iqn_prefix, initiator names follow the file's first target. Once the targets have
 * different prefixes, the pins keep the one that the cluster was built with. */
#ifndef ENGINE_INITIATORS_H
#define ENGINE_INITIATORS_H

#include "engine/plan/values.h"

/* Sets the model's iqn_prefix from the pins if the file has none. Unreadable pins are ignored. */
void initiators_recall(struct model *m, const char *pins_path);
/* Pins the prefix if it could depend on the order of the targets. True if that changed the pins. */
bool initiators_pin(struct values *v, const struct model *m);

#endif
