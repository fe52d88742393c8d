/* What the screen of an exercise (exercisescreen.c) shares with its keys for the lab VMs
 * (exercisemachines.c). */
#ifndef TRAINING_SCREENS_SCREENPRIV_H
#define TRAINING_SCREENS_SCREENPRIV_H

#include "training/screens/screens.h"
#include "tui/list.h"
#include "training/shared/cockpit.h"

struct row {
	enum sheet_kind kind;
	size_t index;
	char *text;
};

struct worksheet {
	struct screen screen;
	struct exercise_session *t;
	struct sheet sheet;
	struct list list;
	VEC(struct row) rows;
	int width;	      /* that the rows were broken for; 0 = they are to be made anew */
	size_t asked;	      /* the question whose dialog is open */
	size_t machine;	      /* where the last shell was */
	enum sheet_kind news; /* what has just come is shown: what became of an answer, or a hint */
	struct str title;
	struct replayer replayer;
	struct exercise_cockpit *cockpit; /* while it is shown above this screen */
};

/* Takes the keys that start, check and reset the lab VMs, or open a shell on one. */
bool worksheet_machines_act(struct worksheet *s, enum action action);

#endif
