/* What the pins file of the open cluster has recorded about a LUN. */
#ifndef WIZARD_LUN_PINS_H
#define WIZARD_LUN_PINS_H

#include "engine/journal/workspace.h"

/* Appends the value of "lun.wwid" or "lun.fsuuid". False if it is not pinned. out may be NULL. */
bool lun_pin_get(const struct workspace *ws, const char *name, const char *lun, struct str *out);
/* The name may stand for another disk from now on. */
int lun_pins_drop(const struct workspace *ws, const char *lun, struct err *err);

#endif
