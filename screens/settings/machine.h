/* The dialog for one machine: its name, roles, login and NICs, and Remove. */
#ifndef SCREENS_SETTINGS_MACHINE_H
#define SCREENS_SETTINGS_MACHINE_H

#include "wizard/wizard.h"

struct machine_dialog_spec {
	struct model *take_model;
	const struct node *node; /* of that model; NULL adds a copy of the last hypervisor */
	bool is_member;          /* of a built cluster: it keeps its name, and leaves by a run */
	/* Gets the edited model, which has no error. Not called after Cancel, or without an
	 * edit. */
	void (*done)(void *ctx, struct model *take_model, const char *name);
	void *ctx;
};

void machine_dialog_open(struct wizard *w, const struct machine_dialog_spec *spec);

#endif
