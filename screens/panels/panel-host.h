/* The panels under a host (wizard/host.h). Without one, none of these changes anything. */
#ifndef SCREENS_PANELS_PANEL_HOST_H
#define SCREENS_PANELS_PANEL_HOST_H

#include "screens/panels/page.h"
#include "wizard/host.h"

size_t host_page(const struct chapters *s, size_t wanted); /* the only one that is shown */
/* The host's button; *closed says whether the page's own is ruled out. */
bool host_button(struct chapters *s, enum panel_focus which, struct page_button *ret, bool *closed);
enum press host_press(struct chapters *s, enum press wanted); /* PRESS_NOTHING if it is closed */
void host_fields_update(struct chapters *s);
void host_field_stored(void *chapters, const struct form_field *f, const char *text);
/* Moves the focus to the first field that still has to be filled in; false if there is none. */
bool host_blank_focus(struct chapters *s);
/* The strip, and the panel below it. */
void host_paint(struct chapters *s, const struct area *a);

#endif
