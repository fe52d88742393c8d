/* What the user has approved with a preview. The run then asks nothing: listed disruptions and
 * restarts are allowed, names are typed before it starts, and anything else is held back. */
#ifndef WIZARD_APPROVAL_H
#define WIZARD_APPROVAL_H

#include "wizard/wizard.h"

/* Asks for the names that the run is known to need, and starts it. `sel` and `f` must last until
 * done() is called, which may happen at once. */
void approval_start(struct wizard *w, enum run_mode mode, const struct selection *sel,
		    const struct forecast *f, void (*done)(void *ctx, bool started), void *ctx);
/* Answers a question of such a run. False if a person has to. */
bool approval_answers(const struct wizard *w, const struct ask *question, ask_answer_fn answer,
		      void *ctx);
/* The run in progress was started by approval_start(). */
bool approval_is_active(const struct wizard *w);
/* True if the run was one that the user may have walked away from. */
bool approval_run_over(struct wizard *w);
/* Why the last run has held this task back, as a sentence; NULL if it has not, or t is NULL. */
const char *approval_held(const struct wizard *w, const struct task *t);
struct approval *approval_free(struct approval *a); /* returns NULL */

#endif
