/* Discover: asks an iSCSI portal what it offers to the admin host and to each node, and ticks off
 * the setup sheet. It only reads, and never logs in under a node's IQN, which could end that
 * node's session. */
#ifndef ENGINE_VIEW_NASLOOK_H
#define ENGINE_VIEW_NASLOOK_H

#include "engine/port/services.h"
#include "engine/view/nassheet.h"

struct nas_look_request {
	struct loop *loop;
	const struct services *sv;
	enum world world; /* it is open */
	const struct asker *asker;
	const struct model *model; /* it is copied, and the target may lack its IQN */
	const char *target;
	const char *secret; /* of CHAP; it is copied, and may be NULL */
	/* Also reads what each LUN holds, and tries other machines if probe_via has no route. */
	bool explores;
	void (*done)(void *ctx); /* from the loop */
	void *ctx;
};

struct nas_look {
	struct model model;
	/* Of that model. It gets the portal's only IQN if it had none, and the probe_via that
	 * works. */
	struct target *target;
	struct nas_sheet sheet;
	struct probe_result *listed; /* the targets that the admin host is offered */
	struct probe_result *login;  /* NULL = none was tried */
	struct err err;              /* why the portal could not be asked */
	bool runs;
	bool needs_chap; /* the target has refused a login without it */
	struct nas_look_work *work;
};

struct nas_look *nas_look_new(const struct nas_look_request *request);
void nas_look_again(struct nas_look *k);             /* after done() */
struct nas_look *nas_look_free(struct nas_look *k); /* also while it runs; returns NULL */
/* True if it has asked with the portal, the target and the names that this model has. */
bool nas_look_is_of(const struct nas_look *k, const struct model *m, const struct target *t);
/* The target with its LUNs, or NULL if the admin host has not logged in. */
const struct probe_target *nas_look_luns(const struct nas_look *k);
/* The first thing that keeps a node or the admin host from logging in, or NULL. */
const struct nas_item *nas_look_obstacle(const struct nas_look *k);
/* What is wrong with that item, and what to do about it. */
void nas_look_advice(const struct nas_look *k, const struct nas_item *item, struct str *out);

#endif
