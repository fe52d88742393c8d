/* Adds the new machines of a survey to a cluster file. All that the file says already stays. */
#ifndef WIZARD_NEWNODES_H
#define WIZARD_NEWNODES_H

#include "engine/survey/discovery.h"

/* The survey was made with request.cluster. On error the file is as it was. */
int new_nodes_write(const struct services *sv, const struct discovery *d, const char *path,
		    struct err *err);

#endif
