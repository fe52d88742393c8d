/* The guided panels of a VM, for both wizards. They edit a copy of the cluster file, which
 * change_vm() saves and applies. */
#ifndef WIZARD_VMGUIDE_H
#define WIZARD_VMGUIDE_H

#include "engine/action/newvm.h"
#include "wizard/vmsources.h"

struct vm_guide {
	struct wizard *w;
	enum vm_purpose purpose;
	struct model model;
	struct vm *vm, before;
	VEC(const struct field *) fields; /* of the panel */
	VEC(const char *) luns;           /* to choose from, and NULL */
	struct vm_sources sources;

	/* Private. */
	struct newvm_room room;
	bool has_own_memory; /* the user has set it, or was asked to check it */
};

/* Replaces w->vm_guide. name: of the VM, unless it is new. 0, or why it cannot be changed now. */
int vm_guide_open(struct wizard *w, const struct status *s, enum vm_purpose purpose,
		  const char *name, struct err *err);
void vm_guide_close(struct wizard *w);
void vm_guide_title_add(struct str *out, const struct vm_guide *g);

/* A new VM begins with this, after vm_sources_search(). */
void vm_guide_choose(struct vm_guide *g, size_t source);

int vm_guide_set(struct vm_guide *g, const struct field *f, const char *text, struct err *err);
/* Validates the whole file, and writes it. */
int vm_guide_save(struct vm_guide *g, struct err *err);
/* After the check of a new VM from an export, whose memory is still the proposed one: gives the VM
 * the export's, and adds a sentence if the user has to look at the panel again. */
void vm_guide_take_export(struct vm_guide *g, const struct run *check, struct str *out);

#endif
