/* What an edit of the cluster file changes, in the user's words. */
#ifndef ENGINE_MODEL_DIFFERENCE_H
#define ENGINE_MODEL_DIFFERENCE_H

#include "engine/model/field.h"

struct difference {
	bool any;
	bool beyond_vms; /* more than VMs and the sizes of LUNs */
	bool foundation; /* more than VMs and their backups */
	bool nodes;      /* a node is among the changes */
	bool weighty;    /* more than those settings of a VM that can be changed back and forth */
	char only_vm[NAME_SIZE]; /* if nothing else has changed; or "" */
};

/* It concerns only this admin host. */
bool field_is_local(const struct field *f);
/* False if giving a VM's key this value leaves an existing VM as it is. */
bool difference_changes_vm(const char *key, const char *text, enum platform platform);
/* Adds a line for each change: "web: memory 2 to 4 GiB, at its next start". */
struct difference difference_add(struct str *out, const struct model *old, const struct model *new);
/* Gives `m` the old value of each setting that the edit has changed, and returns their number.
 * `left` gets a line for each change that this cannot take back. */
size_t difference_revert(struct model *m, const struct model *old, const struct model *new,
			 struct str *left);

#endif
