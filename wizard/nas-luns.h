/* Which LUNs of a NAS a cluster file uses, beside those that Discover has found there. The edits
 * are for a cluster that has connected none of them. They keep the quorum's LUN and those of the
 * VMs in the file: one that loses its place gets a free number, and is then to be created. */
#ifndef WIZARD_NAS_LUNS_H
#define WIZARD_NAS_LUNS_H

#include "engine/model/model.h"
#include "engine/port/probe.h"

/* The section with the number and size of this LUN, or NULL. */
struct lun *nas_lun_section(const struct model *m, const char *target, const struct probe_lun *l);
/* The opposite. found may be NULL. */
const struct probe_lun *nas_lun_found(const struct probe_target *found, const struct lun *l);
/* Returns the LUN's section, or NULL with err if it is not fit for that use. */
const struct lun *nas_lun_take(struct model *m, const char *target,
			       const struct probe_target *found, const struct probe_lun *l,
			       enum lun_use use, struct err *err);
void nas_lun_release(struct model *m, const char *target, const struct probe_target *found,
		     const struct probe_lun *l);
/* If the file has none of these LUNs, it takes the largest empty one for VMs, and a small one for
 * the quorum; a lone one above 1 GiB is for VMs. anew: the file's LUNs were meant for another IQN,
 * so that one of two may match by chance. True if it has changed. */
bool nas_luns_propose(struct model *m, const char *target, const struct probe_target *found,
		      bool anew);
/* The target still has the name that a survey suggests where it finds none, and no check has logged
 * in to it. `t` is of `m`: the open cluster's model, or a draft of it. */
struct wizard;
bool nas_target_is_missing(const struct wizard *w, const struct model *m, const struct target *t);
/* "800 GiB, empty" */
void nas_lun_describe(const struct probe_lun *l, struct str *out);

#endif
