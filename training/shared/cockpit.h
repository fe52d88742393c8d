/* An exercise as the host of a cockpit. The simulated cluster keeps its own loop, which a timer of
 * the session's loop moves on. Each action that succeeds is given to tutor_do() as a command, so it
 * is recorded and judged exactly like a typed one. */
#ifndef TRAINING_SHARED_COCKPIT_H
#define TRAINING_SHARED_COCKPIT_H

#include "training/engine/work.h"
#include "wizard/cockpit/cockpit.h"
#include "training/shared/session.h"

struct exercise_cockpit {
	struct exercise_session *t;
	struct cockpit *cockpit;

	/* Private. */
	struct str command; /* of the action that has just succeeded */
	bool ended, unfinished;
	char *path; /* the workspace's own, while it shows a neutral one */
	uint64_t timer;
};

/* For the open exercise, whose tool is TOOL_ACTIONS. NULL after an error. */
struct exercise_cockpit *exercise_cockpit_new(struct exercise_session *t, struct err *err);
/* Must be called before the exercise is closed. Returns NULL. */
struct exercise_cockpit *exercise_cockpit_free(struct exercise_cockpit *x);

#endif
