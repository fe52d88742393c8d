/* What the screen of an exercise (screen.c) shares with its painter (sheet-paint.c) and its keys
 * for the lab VMs (machines.c). */
#ifndef TRAINING_SCREENS_SCREENPRIV_H
#define TRAINING_SCREENS_SCREENPRIV_H

#include "training/screens/screens.h"
#include "training/shared/cockpit.h"

struct row {
	enum sheet_kind kind;
	size_t index;
	char *text;
	bool item; /* the cursor stops here: the first row of an output, a question or a tool */
};

enum sheet_focus { FOCUS_ITEM, FOCUS_BACK, FOCUS_HINT, FOCUS_NEXT };

struct worksheet {
	struct screen screen;
	struct exercise_session *t;
	struct sheet sheet;
	enum sheet_focus focus;
	enum sheet_kind item_kind; /* with item_index, the item that had the cursor last */
	size_t item_index;
	int top, height;           /* the rows that are shown */
	struct area buttons[FOCUS_NEXT + 1]; /* their columns in the last frame */
	bool follows;              /* the next frame scrolls to the cursor */
	bool task_below;           /* the instructions are among the rows, and not in the strip */
	VEC(struct row) rows;
	int width;	      /* that the rows were broken for; 0 = they are to be made anew */
	size_t asked;	      /* the question whose dialog is open */
	size_t machine;	      /* where the last shell was */
	enum sheet_kind news; /* what has just come is shown: what became of an answer, or a hint */
	struct str title;
	struct replayer replayer;
	struct exercise_cockpit *cockpit; /* while it is shown above this screen */
};

/* sheet-paint.c */
void worksheet_paint(struct screen *screen, const struct area *a);
void worksheet_rows_drop(struct worksheet *s);
/* The arrows, Tab and the keys that scroll. */
bool worksheet_move(struct worksheet *s, enum action action);
/* To the next question that needs an answer, from this one on; else to Next. */
void worksheet_advance(struct worksheet *s, size_t ask);
/* Is the exercise over, so that Next leads on? */
bool worksheet_is_over(const struct worksheet *s);

/* Takes the keys that start, check and reset the lab VMs, or open a shell on one. */
bool worksheet_machines_act(struct worksheet *s, enum action action);

#endif
