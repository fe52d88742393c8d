/* What is known of one task, in a box. */
#ifndef SCREENS_PANELS_TASKPANE_H
#define SCREENS_PANELS_TASKPANE_H

#include "engine/view/view.h"
#include "tui/paint.h"

struct values;

/* values and t may be NULL. */
void task_pane_paint(const struct view *v, const struct values *values, const struct task *t,
		     const struct area *a);

#endif
