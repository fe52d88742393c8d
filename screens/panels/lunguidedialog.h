/* The dialogs of "Quorum move" (use = LUN_QUORUM) and "Add storage" (LUN_VM). */
#ifndef SCREENS_PANELS_LUNGUIDEDIALOG_H
#define SCREENS_PANELS_LUNGUIDEDIALOG_H

#include "wizard/wizard.h"

void screen_lun_guide(struct wizard *w, enum lun_use use);

#endif
