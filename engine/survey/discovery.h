/* The survey behind `bascule new`: reads the named machines, tests their cabling, looks at a
 * portal, and makes a proposal. There is no cluster file yet, so it has no plan and no journal. */
#ifndef ENGINE_DISCOVERY_H
#define ENGINE_DISCOVERY_H

#include "engine/port/services.h"
#include "engine/survey/proposal.h"

enum cabling_test { CABLING_ASK, CABLING_TEST, CABLING_SKIP };

struct discovery_request {
	enum platform platform;
	enum world world;
	const char *const *hosts; /* each [NAME=][USER@]HOST[:PORT] */
	size_t nhosts;
	const struct ssh_login *logins; /* one for each host, in place of its word's; or NULL */
	const char *name;               /* of the cluster; NULL or "" = it is proposed */
	/* The hosts are added to this cluster, whose world is open. Its nodes are surveyed too, and
	 * the proposal has only networks, nodes and fence devices. NULL = a new cluster. */
	const struct model *cluster;
	enum cabling_test cabling;
	bool portal_may_fail; /* a portal that cannot be read is only a warning */
	const char *portal; /* ADDRESS[:PORT]; NULL or "" = none */
	const struct asker *asker;
	void (*progress)(void *ctx, const char *sentence);
	/* Once, from the loop. err->code is 0 if there is a proposal, E_INPUT if these machines
	 * cannot be a cluster, E_CANCELLED after a stop; otherwise a machine did not answer. */
	void (*done)(void *ctx, const struct err *err);
	void *ctx;
};

struct discovery;

/* Starts it; the texts are copied. NULL and err (E_INPUT) if the request is wrong. */
struct discovery *discovery_start(struct loop *l, const struct services *sv,
				  const struct discovery_request *req, struct err *err);
/* Appends the node that [NAME=][USER@]HOST[:PORT] stands for. NULL and E_INPUT if it is wrong. */
struct node *discovery_word_parse(struct model *m, const char *word, struct err *err);
/* E_INPUT unless the text is empty or ADDRESS[:PORT]. */
int discovery_portal_check(const char *text, struct err *err);
/* One question about a machine or a target of a cluster file. It changes nothing. */
struct discovery_query {
	const struct model *model;   /* it is copied, and may have errors */
	const struct node *node;     /* whose interfaces are read; or NULL and: */
	const struct target *target; /* whose portal is asked; all hypervisors if it is attached */
	bool luns;                   /* for that target's LUNs, instead of the names of all */
	bool world_open;             /* the caller has opened the world */
};

/* Like discovery_start(), but it makes findings only. Of req it uses world, asker, done and ctx.
 * Not for the simulated world. */
struct discovery *discovery_query(struct loop *l, const struct services *sv,
				  const struct discovery_request *req,
				  const struct discovery_query *query, struct err *err);
/* Restores the interfaces and ends. The caller answers open questions with NULL afterwards. */
void discovery_stop(struct discovery *d);
/* Ends at once, without done(); the machines then restore their interfaces by a timer. No question
 * may be open. Returns NULL. */
struct discovery *discovery_free(struct discovery *d);
const struct findings *discovery_findings(const struct discovery *d);
const struct proposal *discovery_proposal(const struct discovery *d);

/* discoveryfile.c */
/* E_INPUT unless a new file can be made there. */
int proposal_path_check(const char *path, struct err *err);
/* Writes a new file, and only one that can be read back and planned. Never replaces a file. */
int proposal_write(const struct services *sv, const struct proposal *p, const char *path,
		   struct err *err);

#endif
