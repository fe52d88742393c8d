/* The cluster files that were applied to a cluster, as its members remember them. */
#ifndef ENGINE_HISTORY_H
#define ENGINE_HISTORY_H

#include "base/str.h"
#include "engine/model/model.h"

/* One line "SERIAL TIME DIGEST". The digest has a hash of each section's name and settings. */
struct history_entry {
	uint64_t serial; /* from 1 */
	uint64_t time_s;
	char *digest;
};

struct history {
	VEC(struct history_entry) entries; /* the newest first */
};

void history_done(struct history *h);
/* Takes in a line from a node. Returns its serial, or 0 if it is invalid. */
uint64_t history_read(struct history *h, const char *line);
/* Makes this file the newest entry, unless it has the same settings as that. */
void history_push(struct history *h, const struct model *m, uint64_t time_s);
/* The entries, one line each. */
void history_add(struct str *out, const struct history *h);
/* The older entry that the file resembles more than the newest: it is that file, or an edited copy
 * of it. NULL if there is none. The named node and VM make no difference; each may be NULL. */
const struct history_entry *history_older(const struct history *h, const struct model *m,
					  const char *node, const char *vm);
/* True if the newest entry has a section for this VM. */
bool history_has_vm(const struct history *h, const char *name);
/* True if the newest entry is this file. */
bool history_is_newest(const struct history *h, const struct model *m);
/* "[vm web], [lun data]": the sections that the newest entry lacks or has otherwise. With
 * `beyond_vms`, only those that cannot change while a node is away. Returns how many sections of
 * that entry the file lacks. */
size_t history_differences_add(struct str *out, const struct history *h, const struct model *m,
			       bool beyond_vms);
/* Adds the sections of the newest entry that `m` lacks, except VMs and nodes. Entries have only
 * hashes, so the names come from `old`. */
void history_deletions_add(struct str *out, const struct history *h, const struct model *old,
			   const struct model *m);

#endif
