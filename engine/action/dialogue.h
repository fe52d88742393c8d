/* What an operation and an update share: several runs behind one question, names that are typed
 * only once, and an end that is reported once, from the loop. */
#ifndef ENGINE_DIALOGUE_H
#define ENGINE_DIALOGUE_H

#include "engine/status/steprun.h"

struct action_dialogue {
	/* Set by the owner, who is the ctx of both callbacks. */
	const struct action_front *front;
	void *owner;
	/* 0 for a yes or the right name, EXIT_STOPPED for a no, EXIT_TODO for a missing name,
	 * EXIT_INPUT for an id in its place. */
	void (*answered)(void *owner, int code);
	void (*report_end)(void *owner);
	struct err *err; /* gets the missing name */
	bool all_named;  /* no run asks for a name any more */
	uint64_t timer;  /* the owner's; 0 = none */

	/* Private. */
	VEC(char *) typed;
	struct dialogue_question *question; /* the open one */
	bool ended;
};

/* The front for one run. It does not ask for a name again, and passes on only warnings and
 * progress unless the run `changes` something. */
struct action_front dialogue_front(struct action_dialogue *d, bool changes);
/* Asks for the name, or for a yes if it is NULL. */
void dialogue_ask(struct action_dialogue *d, const char *id, const char *name, const char *title,
		  const char *text);
/* Asks for one of the choices, which end with NULL. chosen() gets its index, or -1 for none. */
void dialogue_choose(struct action_dialogue *d, const char *title, const char *const *choices,
		     ask_chosen_fn chosen);
bool dialogue_was_typed(const struct action_dialogue *d, const char *name);
/* If the name was typed, the id counts too. The gate asks for the id of a VM without a section. */
void dialogue_name_extend(struct action_dialogue *d, const char *name, const char *id);
void dialogue_forget_names(struct action_dialogue *d);
/* Cancels the timer and defers report_end. False if it had ended already. */
bool dialogue_end(struct action_dialogue *d);
/* Cancels all that is pending. The answer to an open question is ignored. */
void dialogue_done(struct action_dialogue *d);

#endif
