/* The page of a VM, a node or a LUN, for the cockpit and for `bascule status NAME`. */
#ifndef ENGINE_VIEW_STATUSPAGE_H
#define ENGINE_VIEW_STATUSPAGE_H

#include "engine/status/status.h"

struct statuspage {
	struct str *out; /* gets the lines, the most urgent first */
	const struct status *s;
	const char *remark; /* lines of the caller, which follow the state; may be NULL */
	/* Optional. Appends the chart of a figure, whose top is at least `scale`. */
	void (*chart)(const void *ctx, struct str *out, enum figure f, int64_t scale);
	const void *ctx;
};

void statuspage_vm_add(const struct statuspage *p, const struct status_vm *v);
void statuspage_node_add(const struct statuspage *p, const struct status_node *n);
void statuspage_lun_add(const struct statuspage *p, const struct status_lun *l);
/* The end of a VM's page. It reads the journal, so call it once when the page opens. */
void statuspage_events_add(struct str *out, struct workspace *ws, const char *vm);

#endif
