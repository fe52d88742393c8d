/* What steps/lib/intent.sh does on a real node. docs/dev/simulation.md has the lines. */
#ifndef BACKENDS_SIMINTENT_H
#define BACKENDS_SIMINTENT_H

#include "backends/sim/siminner.h"

/* True if the script's head ends it, because its record was replaced. */
bool simintent_refuses(struct exec *e);
/* Stores or closes records, as the script's head says. */
void simintent_keep(struct exec *e);
void simintent_disconnect(struct sim_node *n);
void simintent_boot(struct sim *s, const char *id);
/* Adds " VERB" if this connection has brought an open record for that VM. */
void simintent_verb_add(struct str *out, const struct exec *e, const char *id);
void simintent_status(struct exec *e);

/* The caller frees it. */
char *simintent_folder(const struct sim *s, const char *vm);
/* Of files: Windows ignores case. */
bool simintent_is_same_name(const struct sim *s, const char *a, const char *b);
/* The leftover copy in that folder as it is spelled in the world, or NULL. The caller frees it. */
char *simintent_copy_find(const struct sim *s, const char *folder);
/* Notes the copy and the receipt that the job leaves in this folder. The token may be NULL. */
void simintent_job_done(struct sim *s, const char *token, const char *task, const char *folder);
/* The VM's folder is no longer a leftover. */
void simintent_defined(struct sim *s, const char *vm);
/* True if the record with this id has no copy. Otherwise `change` deletes it. */
bool simintent_discard(struct sim *s, const char *id, bool change);

#endif
