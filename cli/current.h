/* The current cluster: what a command works on if its FILE is left out. */
#ifndef CLI_CURRENT_H
#define CLI_CURRENT_H

#include "cli/verb.h"

#define CURRENT_VARIABLE "BASCULE_USE"

struct current {
	char *path;    /* of the cluster file; NULL = there is no current cluster */
	char *secrets; /* a path, or NULL */
	enum world world;
	char name[NAME_SIZE]; /* set by current_fits(); "" if the file has errors */
};

/* From the environment, or else from the state folder. Call current_done() even after an error. */
int current_read(struct current *c, struct err *err);
/* To the state folder. Without a path, the cluster is forgotten. */
int current_write(const struct current *c, struct err *err);
void current_done(struct current *c);
/* True if a command with this first argument (NULL = none) is meant for the current cluster: the
 * argument is no file, and the cluster has such an object. */
bool current_fits(struct current *c, const struct services *sv, const struct verb_entry *v,
		  const char *first);
/* "Current cluster: NAME (PATH), world: WORLD". The caller frees it. */
char *current_sentence(const struct current *c);
/* Adds file, world and secrets to a command line without FILE. False after a message. */
bool current_apply(struct options *o, const struct services *sv, const struct verb_entry *v);
/* Plain `bascule` at a terminal opens the current cluster. */
void current_for_wizard(struct options *o);

#endif
