/* The keys of a [vm] section that choose its virtual hardware on Linux. */
#ifndef ENGINE_MODEL_HARDWARE_H
#define ENGINE_MODEL_HARDWARE_H

#include "base/notes.h"
#include "base/str.h"
#include "engine/model/model.h"

/* Adds a note for each key that contradicts another key of its section. */
void hardware_check(const struct model *m, struct notes *notes);
/* Appends the VM's words of the parameter cluster.extras, each followed by a space. */
void hardware_extras_add(struct str *out, const struct vm *vm);
/* Appends the parameter vm.network; nothing if no network contains the VM's address. */
void hardware_network_add(struct str *out, const struct model *m, const struct vm *vm);

#endif
