/* The VMs of a cluster file as panel 10 edits them, also before the cluster exists. One of them is
 * shown. Unlike a chapter's settings, its values may be incomplete while they are typed. */
#ifndef WIZARD_VMDRAFT_H
#define WIZARD_VMDRAFT_H

#include "engine/status/status.h"
#include "wizard/chapter-settings.h"

struct vm_draft {
	struct chapter_settings *settings; /* gets each complete state as its draft */
	struct model *model;               /* NULL until the first edit */
	char name[NAME_SIZE];              /* "" = a VM without a source, which has no section */
	char saved_name[NAME_SIZE];        /* in the file; "" = it is not there */
	const char *source;                /* image, install, export, domain, or "" */

	/* Private. */
	struct vm left;    /* the values of the VM whose source was taken away */
	uint64_t node_memory;
	char typed[256];   /* the keys that the user has set, with blanks between */
};

/* name: NULL, or one that the file lacks, shows the first VM. */
void vm_draft_init(struct vm_draft *d, struct chapter_settings *settings, const char *name);
void vm_draft_done(struct vm_draft *d);
const struct model *vm_draft_model(const struct vm_draft *d);
const struct vm *vm_draft_vm(const struct vm_draft *d); /* NULL without a section */
void vm_draft_show(struct vm_draft *d, const char *name); /* "" begins a new VM */
/* True while no machine uses this value of the VM. */
bool vm_draft_is_open(const struct vm_draft *d, const struct field *f);

/* Gives the VM a section, and proposes the sizes that the user has not set. key: as `source`. */
int vm_draft_source_set(struct vm_draft *d, const char *key, const char *path, struct err *err);
int vm_draft_remove(struct vm_draft *d, struct err *err);
void vm_draft_get(const struct vm_draft *d, const struct field *f, struct str *out);
int vm_draft_set(struct vm_draft *d, const struct field *f, const char *text, struct err *err);
/* NULL if it can be saved. Otherwise fills err, and returns the key to correct. */
const char *vm_draft_mistake(const struct vm_draft *d, struct err *err);

struct vm_room {
	uint64_t disks, lun;    /* bytes: of the VMs on its LUN, and of that LUN; 0 = unknown */
	uint64_t memory, node;  /* of all VMs, and of all hypervisors but the largest */
	uint64_t upload;        /* from the admin host */
};

/* Reads the nodes' memory from the status, which may be NULL, or from the last check. */
void vm_draft_measure(struct vm_draft *d, const struct status *s);
struct vm_room vm_draft_room(const struct vm_draft *d);

#endif
