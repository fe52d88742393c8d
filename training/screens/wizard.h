/* An exercise in the wizard's own panel: the exercises are its host. */
#ifndef TRAINING_SCREENS_WIZARD_H
#define TRAINING_SCREENS_WIZARD_H

#include "screens/screens.h"
#include "training/engine/kept-cluster.h"
#include "training/screens/screens.h"
#include "wizard/host.h"

/* One for a whole session, since screens that are closed still look at their wizard. */
struct hosted {
	struct exercise_session *t;
	struct wizard w;
	struct wizard_host host;
	struct app_setup app; /* the wizard's callbacks */
	struct kept_cluster cluster;
	const struct exercise *waiting; /* for the consent to take the lab VMs */
	bool open;
	bool judged; /* the goals are about these machines */
	enum { NOTE_TRAP, NOTE_HINT, NOTE_SOLUTION } note; /* which one came last */
	size_t asked;       /* the question in the dialog, or the one that the drill answers */
	struct str predicted; /* until its drill has ended */
	struct str measured;  /* what the last drill has shown */
	struct str title;
};

void hosted_init(struct hosted *h, struct exercise_session *t, const struct exercise_setup *setup);
void hosted_done(struct hosted *h);
/* Shows the exercise that the tutor has open. If that fails, it says why and closes it. */
void hosted_open(struct hosted *h);
void hosted_close(struct hosted *h); /* once its screens are off the stack; harmless if closed */

/* The question that is due now; NULL = none. */
const struct exercise_ask *hosted_ask(const struct hosted *h);
bool hosted_goals_are_reached(const struct hosted *h);
/* wizard-strip.c: the paint() of the host. */
int hosted_paint(void *hosted, const struct area *frame, bool typing);

#endif
