/* Keeps the open cluster in step with its file, which another program may edit at any time. */
#ifndef WIZARD_REREAD_H
#define WIZARD_REREAD_H

#include "wizard/wizard.h"

/* To be asked before each check, preview and run. True if the file has changed: the caller then
 * starts nothing. The cluster is opened again from the loop, and the user is told. */
bool reread_is_due(struct wizard *w);
/* True if the cockpit shows an outdated file, and could be opened again without losing any work. */
bool reread_suits_cockpit(struct wizard *w);
/* Does that, from the loop. */
void reread_cockpit(struct wizard *w);

#endif
