/* The commands that reach the console of a VM on the node where it runs. */
#ifndef ENGINE_VMCONSOLE_H
#define ENGINE_VMCONSOLE_H

#include "engine/journal/workspace.h"

/* The VM's name in libvirt, which may point into `resource`. */
const char *vmconsole_domain(const struct vm *vm, char resource[PATH_SIZE]);
/* Linux: a shell command for that node, which needs a terminal. */
void vmconsole_serial_add(struct str *out, const struct node *node, const struct vm *vm);
/* A text for the user, with the command that shows the VM's screen. */
void vmconsole_screen_add(struct str *out, const struct workspace *ws, const struct node *node,
			  const struct vm *vm);

#endif
