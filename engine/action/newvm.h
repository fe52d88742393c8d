/* The section of a VM that an action creates from files that exist already: op->added. */
#ifndef ENGINE_ACTION_NEWVM_H
#define ENGINE_ACTION_NEWVM_H

#include "engine/action/flow.h"

/* Without what only the original may have, and with its network disconnected. */
void newvm_make_copy(struct vm *vm);
/* Points its sources to the files in its own folder: all, or only those on the admin host. */
void newvm_sources_move(struct vm *vm, const char *folder, bool all);
/* 0, or refuses if the cluster or its file cannot take op->added. Adds its section to the notes. */
int newvm_admit(struct operation *op);
/* The last step, which writes the section and applies it. */
void newvm_step_add(struct operation *op);
/* The lines of a VM's section, without its defaults. */
void newvm_section_add(struct str *out, const struct model *m, const struct vm *vm);

#endif
