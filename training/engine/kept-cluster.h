/* The cluster that a trainee builds in the wizard: its file and its simulated machines, which
 * outlast a logout. The tutorial's exercises share one; every other exercise has its own. */
#ifndef TRAINING_ENGINE_KEPT_CLUSTER_H
#define TRAINING_ENGINE_KEPT_CLUSTER_H

#include "training/engine/tutor.h"

struct kept_cluster {
	char *path; /* of its cluster file */
	enum world world;
	bool ahead; /* it has gone on to a later exercise than the open one */
};

/* For the open exercise. The cluster stays as it is if it belongs to that exercise, or has reached
 * the goals of the one before; else, or with `anew`, it is built up to that exercise. Lab VMs then
 * begin bare. No other machines may be open. */
int kept_cluster_open(struct kept_cluster *k, struct tutor *t, bool anew, struct err *err);
/* Notes how far it is, after the goals were judged. */
int kept_cluster_note(const struct kept_cluster *k, const struct tutor *t, struct err *err);
void kept_cluster_done(struct kept_cluster *k);

#endif
