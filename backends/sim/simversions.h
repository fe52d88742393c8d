/* The versions of a simulated VM (docs/dev/comparison.md). */
#ifndef BACKENDS_SIMVERSIONS_H
#define BACKENDS_SIMVERSIONS_H

#include "backends/sim/siminner.h"

/* Call it before the task's values are recorded. */
void simversions_record(struct sim *s, const struct task *t);
/* Keeps the VM as it runs, or else as it is defined, under "snapshot" or a backup's id. */
void simversions_keep(struct sim *s, const char *vm, const char *version);
/* Hyper-V: the VM gets the settings of its checkpoint. */
void simversions_revert(struct sim *s, const char *vm);
/* True if the section would attach a disk that the VM's snapshot lacks. On Hyper-V, that counts
 * only after a revert. */
bool simversions_adds_disk(const struct sim *s, const struct vm *vm);

/* These print the rows `settings` of operate/status, of a revert's preview, of a restore's, and of
 * backup/contents. */
void simversions_status(struct exec *e, const char *vm);
void simversions_snapshot(struct exec *e, const char *vm);
void simversions_backup(struct exec *e, const char *vm, const char *id);
void simversions_folder(struct exec *e, const char *vm);
/* True if the running guest has "yes" for this key. */
bool simversions_runs_with(const struct sim *s, const char *vm, const char *key);
bool simversions_is_unplugged(const struct sim *s, const char *vm);
/* Gives the VMs of a world from before 0.2.4 a definition, from the values of their task. */
void simversions_upgrade(struct sim *s);

#endif
