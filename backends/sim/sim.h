/* The simulated cluster: it keeps the facts and values of each node on a virtual clock,
 * answers the scripts' engine lines as a node would, and fails where told. It knows no step: all
 * it says comes from [sim] in step.ini. */
#ifndef BACKENDS_SIM_H
#define BACKENDS_SIM_H

#include "base/loop.h"
#include "engine/model/model.h"
#include "engine/port/ping.h"
#include "engine/port/transport.h"

struct probe_result;
struct sim;

/* state_path: the world is read from there and kept there, so that the next start finds it as it
 * was left; NULL = only in memory. faults_path: scripted faults, NULL = none; a malformed line is
 * E_INPUT with file and line. NULL and err on failure. */
struct sim *sim_new(struct loop *l, const struct model *m, const char *state_path,
		    const char *faults_path, struct err *err);
struct sim *sim_free(struct sim *s); /* returns NULL; close the transports first */
/* From now on, this is its cluster file. */
void sim_follow(struct sim *s, const struct model *m);
/* The task holds, and so do the facts it gives. */
void sim_learn(struct sim *s, const struct task *t);
/* More scripted faults, as the lines of such a file. */
int sim_spoil(struct sim *s, const char *text, struct err *err);
/* Probes towards a VM of this world. */
struct ping *sim_ping_start(struct sim *s, const struct ping_spec *spec);
/* What the target's portal offers to this node, or with NULL to the admin host. */
void sim_portal(const struct sim *s, const struct model *m, const struct target *t,
		const struct node *node, struct probe_result *r, struct err *err);
/* node == NULL: the console itself. */
struct transport *sim_connect(struct sim *s, const struct node *node);

#endif
