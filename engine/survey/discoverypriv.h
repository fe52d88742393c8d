/* What the parts of a discovery share: discovery.c has the order of its stages, discoveryhost.c the
 * way to one machine, discoveryportal.c the look at the portal, discoveryquery.c a single query. */
#ifndef ENGINE_DISCOVERYPRIV_H
#define ENGINE_DISCOVERYPRIV_H

#include "engine/survey/discovery.h"

struct surveyed {
	struct discovery *d;
	size_t index;
	struct transport *transport;
	struct str script, out, complaint;
};

struct discovery {
	struct loop *loop;
	const struct services *sv;
	struct discovery_request req; /* without its texts */
	struct model model;           /* the machines as they were typed */
	struct findings findings;
	struct proposal proposal;
	struct surveyed hosts[NODES_MAX];
	struct str library; /* the survey's functions */
	char nonce[33];
	size_t open;  /* calls that are under way */
	loop_fn next; /* runs when they have ended */
	struct probe *probe;
	unsigned probes;    /* for the cluster's address */
	uint32_t probed;    /* the first address of the last one */
	unsigned tries;     /* of addresses in the portal's network */
	size_t seen_before; /* addresses known to be in use before the last try */
	/* Of a query: */
	bool query, world_borrowed, names_only;
	const struct target *target; /* in `model` */
	bool world_open, tested, raised, closing;
	struct err err; /* the first one */
};

/* discoveryhost.c */
/* login may be NULL. */
int discovery_host_add(struct discovery *d, const char *word, const struct ssh_login *login,
		       struct err *err);
void discovery_members_add(struct discovery *d, const struct model *cluster);
/* Reads the scripts and opens the world. */
int discovery_connect(struct discovery *d, struct err *err);
/* Runs one function of the survey on a machine. Its rows go to the findings. */
void discovery_call(struct discovery *d, size_t host, const char *call);
/* Runs next(d) from the loop when all calls have ended. */
void discovery_then(struct discovery *d, loop_fn next);
void discovery_disconnect(struct discovery *d);

/* discoveryportal.c: fills the targets of the findings or sets d->err, then runs next(d). */
void discovery_portal(struct discovery *d, loop_fn next);

#endif
