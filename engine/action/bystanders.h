/* The VMs that a drill stops besides the one that it measures: they are listed before its question,
 * can be moved away first, and are awaited after it. */
#ifndef ENGINE_ACTION_BYSTANDERS_H
#define ENGINE_ACTION_BYSTANDERS_H

#include "engine/action/flow.h"
#include "engine/drill/drill.h"

struct bystanders_spec {
	struct action_front front;
	const struct drill *drill;
	bool person; /* who is offered the move, and has to type a name */
	bool moves;  /* without that offer */
	bool dry;
	void (*say)(void *ctx, bool warning, const char *line);
	/* From the loop: after bystanders_find(), and after bystanders_await(). */
	void (*done)(void *ctx, int code);
	void *ctx;
};

/* Before drill_start(), which may follow a code of 0. */
struct bystanders *bystanders_find(const struct bystanders_spec *spec);
/* Completes the drill's own question. Returns the sentence that lists the VMs, or "". */
const char *bystanders_question(const struct bystanders *b, struct ask *question);
/* After the drill. Reports each VM's return. */
void bystanders_await(struct bystanders *b);
/* False if it is idle. The front end cancels its open question. */
bool bystanders_stop(struct bystanders *b);
struct bystanders *bystanders_free(struct bystanders *b);

#endif
