/* The strip above every exercise: its title, the task, the goals, and the latest note. */
#ifndef TRAINING_SCREENS_STRIP_H
#define TRAINING_SCREENS_STRIP_H

#include "training/engine/tutor.h"
#include "tui/paint.h"

struct task_strip {
	const struct tutor *t;
	bool task;   /* with the instructions */
	bool goals;  /* with each goal, and not only their count */
	bool status; /* with the goals, or what remains */
	const char *note; /* NULL = none */
	enum role note_role;
};

/* Of its texts, in a frame of w columns. */
int task_strip_rows(const struct task_strip *s, int w);
/* Into the top of a frame that is painted already. */
void task_strip_paint(const struct task_strip *s, const struct area *frame);
/* For the title bar: "exercise 1.2". */
void task_strip_title(const struct tutor *t, struct str *out);

#endif
