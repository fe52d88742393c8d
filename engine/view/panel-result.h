/* What a panel says about its chapter's outcome. Every sentence follows from tasks that a check has
 * found OK, and names their machines, LUNs or VMs. */
#ifndef ENGINE_VIEW_PANEL_RESULT_H
#define ENGINE_VIEW_PANEL_RESULT_H

#include "engine/status/status.h"
#include "engine/view/view.h"

struct facts_warning {
	const struct task *task; /* the first that has given it */
	const char *text;        /* valid until the view changes */
};

struct facts_warnings {
	struct facts_warning *at;
	size_t n, cap;
};

/* The chapter is about VMs, and the file has none. */
bool facts_lacks_vm(const struct model *m, const struct chapter *chapter);
/* Translated. status: of the running cluster; may be NULL. */
void facts_result_add(struct str *out, const struct view *v, const struct status *status,
		      const struct chapter *chapter);
/* Fills an empty vector. Equal texts count once. */
void facts_warnings(struct facts_warnings *ret, const struct view *v,
		    const struct chapter *chapter);

#endif
