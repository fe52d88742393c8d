/* The form of the tables in frozenlists.c. */
#ifndef WIZARD_KEYSCRIPT_FROZENPRIV_H
#define WIZARD_KEYSCRIPT_FROZENPRIV_H

#include "wizard/keyscript/frozen.h"

struct frozen_list {
	const char *name; /* NULL ends the table */
	const char *ids;  /* separated by spaces */
};

struct frozen {
	const struct frozen_list *lists;
	unsigned traits;
};

extern const struct frozen frozen_versions[SCRIPT__COUNT];

#endif
