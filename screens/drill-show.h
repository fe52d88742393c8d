/* The drill screen's layout and buttons during "Watch a failover". */
#ifndef SCREENS_DRILL_SHOW_H
#define SCREENS_DRILL_SHOW_H

#include "wizard/failover-show.h"

enum show_button { BUTTON_AGAIN, BUTTON_BREAK, BUTTON_COCKPIT, SHOW_BUTTONS };

struct show_buttons {
	enum show_button focus;
	struct wizard *w;
	int ends[SHOW_BUTTONS]; /* the column after each, for clicks */
};

void show_paint(const struct failover_show *f, struct show_buttons *b,
		    const struct area *a);
/* True if the key was for the buttons. Pressing one may close the screen that owns them. */
bool show_key(struct show_buttons *b, const struct key *k);
const char *show_hint(const struct show_buttons *b);

#endif
