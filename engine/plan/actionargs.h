/* What a step of kind action is told: its parameters action.* (docs/dev/actions.md). */
#ifndef ENGINE_ACTIONARGS_H
#define ENGINE_ACTIONARGS_H

#include <stdbool.h>
#include "base/alloc.h"

/* Every text is borrowed and may be NULL. */
struct action_args {
	const char *vm;     /* a step with "for = vm" gets a task for this VM alone */
	const char *vms;    /* a table: VM id, name. If it has several, `vm` is NULL */
	const char *node;   /* a step that runs on several nodes gets a task for this one alone */
	const char *to;
	const char *option; /* one word, such as "stay" */
	const char *moves;  /* a table: VM, how, from, to */
	const char *text;   /* anything else */
	const char *away;   /* nodes that are not contacted, separated by blanks */
	bool urgent;        /* `text` is a deadline */
	bool whatif;        /* the check is to print what would happen */
};

/* One VM's share of the arguments for several, in the arena. NULL if it is not among them. */
const struct action_args *action_args_of_vm(struct arena *arena, const struct action_args *all,
					    const char *name);

#endif
