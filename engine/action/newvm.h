/* The section of a VM that an action creates: op->added. */
#ifndef ENGINE_ACTION_NEWVM_H
#define ENGINE_ACTION_NEWVM_H

#include "engine/action/flow.h"

/* What the panel of a VM is opened for. */
enum vm_purpose { VM_NEW, VM_EDIT, VM_GROW, VM_MOVE };

struct newvm_room {
	const char *lun;              /* with the most free space; "" = none can take the VM */
	uint64_t lun_free, node_free; /* bytes; 0 = unknown */
};

bool newvm_fits_lun(const struct model *m, const struct vm *vm, const struct lun *l);
int newvm_lun_refuse(const struct model *m, const char *what, struct err *err); /* if none fits */
/* Refuses paths that no node will find, and missing or wrong files on the admin host. named_in: as
 * for upload_local_path(). */
int newvm_sources_validate(const struct model *m, const struct vm *vm, const char *named_in,
			   struct err *err);
struct newvm_room newvm_room(const struct model *m, const struct vm *vm, const struct status *s,
			     const char *except_lun);
/* Proposes its memory, processors and disk. source: "install", "image", "export" or "". */
void newvm_size(struct vm *vm, const char *source, const struct newvm_room *room);
/* The bytes of memory that a check of vm/disk has read in the VM's export; 0 = unknown. */
uint64_t newvm_export_memory(const struct run *check, const char *vm);
/* Without what only the original may have, and with its network disconnected. */
void newvm_make_copy(struct vm *vm);
/* Points its sources to the files in its own folder: all, or only those on the admin host. */
void newvm_sources_move(struct vm *vm, const char *folder, bool all);
/* Adds lines if the VM fits on no node, and then returns false, or leaves no failover reserve. */
bool newvm_memory_warn(struct str *out, const struct status *s, const struct vm *vm);
/* A sentence for the result: the VM is running, and whether it would survive its node. */
void newvm_running_add(struct str *out, const struct status *s, const char *name);
/* A further line for the result, if the VM is a copy that was left off. */
void newvm_off_add(struct str *out, const struct vm *vm);
/* 0, or refuses if the cluster or its file cannot take op->added. Adds its section to the notes. */
int newvm_admit(struct operation *op);
/* 0, or refuses if the cluster file cannot take op->added. */
int newvm_section_admit(struct operation *op);
/* The last step, which writes the section and applies it. */
void newvm_step_add(struct operation *op);
/* The lines of a VM's section, without its defaults. */
void newvm_section_add(struct str *out, const struct model *m, const struct vm *vm);
/* For a repeated command that has written the section: only that is left to apply. */
int newvm_rest_propose(struct operation *op);

#endif
