/* The panels, "Quorum move" and "Add storage" in sentences. */
#ifndef SCREENS_LINEAR_PANELS_H
#define SCREENS_LINEAR_PANELS_H

#include "screens/linear/priv.h"

/* chapter == NULL: of all chapters. */
void linear_panel_say(const struct linear *l, const struct chapter *chapter);
/* Carries out "values", "quorum" or "storage". Returns false for any other text. */
bool linear_panel_command(struct linear *l, const char *text);

#endif
