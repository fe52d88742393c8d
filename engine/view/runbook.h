/* The documents of `plan --commands`, as Markdown. They hold no secret. */
#ifndef ENGINE_VIEW_RUNBOOK_H
#define ENGINE_VIEW_RUNBOOK_H

#include <stdio.h>
#include "engine/view/offline.h"

enum {
	RUNBOOK_VERBOSE = 1 << 0,   /* with the whole explanation of each step */
	RUNBOOK_OWN_STEPS = 1 << 1, /* with the steps that serve only bascule itself */
};

/* The runbook of a first build, or the document of an edit for its approver. */
void runbook_print(FILE *to, const struct offline *o, unsigned flags);

/* ---- between runbook.c and runbook-edit.c ---- */

void runbook_summary_print(FILE *to, const struct review_summary *s);
void runbook_commands_print(FILE *to, const struct offline *o, unsigned flags);
void runbook_edit_print(FILE *to, const struct offline *o, unsigned flags);

#endif
