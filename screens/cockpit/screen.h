/* The cockpit as a screen. */
#ifndef SCREENS_COCKPIT_SCREEN_H
#define SCREENS_COCKPIT_SCREEN_H

#include "wizard/wizardcockpit.h"

/* Shows a cockpit whose workspace's loop is kept running. The caller frees the cockpit, at any
 * time after the screen has left the stack. Without a wizard (w == NULL) there is no map and no
 * shell: no key leads to a file or a program. */
void cockpit_open(struct app *app, struct cockpit *c, struct wizard *w);
/* That of the wizard's open cluster. */
void screen_cockpit(struct wizard *w);
/* Shows the cockpit with its outcome, and the focus on that VM if it has a row. */
void screen_cockpit_result(struct wizard *w, const char *vm, int code);
/* Opens the cockpit, and takes this entry of the VM's menu. */
void screen_cockpit_offer(struct wizard *w, const char *vm, const char *id);
/* vmguidedialog.c: the panel of w->vm_guide from its start, and only its form. */
void screen_vm_guide(struct wizard *w);
void screen_vm_form(struct wizard *w);
/* consolescreen.c: a shell on the node that runs this command in its place. */
void screen_console_run(struct wizard *w, const struct node *node, const char *heading,
			const char *command);

#endif
