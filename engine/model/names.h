/* What the names of the cluster file become on the nodes, and which ones the nodes refuse. */
#ifndef ENGINE_MODEL_NAMES_H
#define ENGINE_MODEL_NAMES_H

#include "base/notes.h"
#include "engine/model/model.h"

/* Can Windows create a file or folder of this name? */
bool name_fits_windows(const char *name);
void names_check(const struct model *m, struct notes *notes);
void names_warn(const struct model *m, struct notes *notes);
/* The id of the VM's resource in Pacemaker. */
void names_vm_resource(const struct vm *vm, char out[PATH_SIZE]);
/* The LUN with this name in the cluster file or in the cluster; NULL if there is none. */
const struct lun *names_lun_find(const struct model *m, const char *name);
/* A note for each VM that has another name in libvirt and Pacemaker than in the file. */
void names_explain(const struct model *m, struct notes *notes);

#endif
