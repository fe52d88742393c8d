/* "Watch a failover": what the drill screen tells while the demo's node loses power. It follows
 * every VM of that node, where a drill measures only one. */
#ifndef WIZARD_FAILOVER_SHOW_H
#define WIZARD_FAILOVER_SHOW_H

#include "wizard/drills.h"

enum show_stage {
	SHOW_COUNTDOWN, SHOW_SILENT, SHOW_DETECTED, SHOW_FENCED, SHOW_STARTING, SHOW_OVER,
};

struct show_vm {
	const struct vm *vm;
	const struct node *node; /* where it runs, or ran last */
	bool lost;               /* it ran on the node that loses power */
	bool back;               /* and answers again */
};

struct failover_show {
	struct activity *x;
	enum show_stage stage;
	const struct node *victim; /* NULL until the first status */
	VEC(struct show_vm) vms; /* by name */
	int64_t downtime_ms;         /* of the drill's VM, once the show is over */

	/* Private. */
	struct downtimes *probes;
	void (*begin)(void *ctx);
	uint64_t timer;
	int64_t cut_ms, over_ms; /* loop clock */
};

struct failover_show *failover_show_new(struct activity *x);
/* Ends with begin(x), which starts the drill. */
void show_count_down(struct failover_show *f, void (*begin)(void *ctx));
struct failover_show *failover_show_free(struct failover_show *f); /* returns NULL */
/* The one thing that happens now, or the result. */
enum role show_headline_add(struct str *out, const struct failover_show *f);
const char *show_explanation(const struct failover_show *f);
/* "online", "OFF, fenced" */
const char *show_node_word(const struct failover_show *f, const struct node *n,
			       enum role *ret_role);

#endif
