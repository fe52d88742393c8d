/* A panel as a table: a label, the wanted value and the found one. Long values wrap. */
#ifndef SCREENS_PANELS_PANELPANE_H
#define SCREENS_PANELS_PANELPANE_H

#include "engine/view/panel.h"
#include "tui/paint.h"
#include "wizard/wizard.h"

enum role view_word_role(enum view_word word);
/* The rows that the whole box needs at this width, with its frame. */
int panel_pane_rows(const struct panel *p, int w);
/* Paints the box from row `first` on. `more` stands on its frame if rows are left over.
 * Returns the index of the first row that is not shown whole. */
size_t panel_pane_paint(const struct panel *p, size_t first, const struct area *a,
			const char *more);
/* The last row to begin with that still fills the box. */
size_t panel_pane_last_top(const struct panel *p, const struct area *a);

#endif
