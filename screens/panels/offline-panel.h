/* Add storage and Quorum move in the dry run: their panels, with typed values and without any
 * machine. They edit a temporary copy of the open model. */
#ifndef SCREENS_PANELS_OFFLINE_PANEL_H
#define SCREENS_PANELS_OFFLINE_PANEL_H

#include "wizard/wizard.h"

/* After Preview, once the panel is gone. `draft` is the edited copy, and is then deleted. */
typedef void (*offline_edited_fn)(void *ctx, const char *draft);

void offline_panel_open(struct wizard *w, enum lun_use use, offline_edited_fn edited, void *ctx);

#endif
