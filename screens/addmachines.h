/* What the form "Add machines" shares with its painting. */
#ifndef SCREENS_ADDMACHINES_H
#define SCREENS_ADDMACHINES_H

#include "tui/form.h"
#include "wizard/newcluster.h"

/* Each is one row. Rules and host keys are read-only fields, so that they scroll with the
 * others. */
enum add_field {
	ADD_NAME, ADD_ADDRESSES, ADD_PORTAL,
	ADD_KEYS_RULE, ADD_KEYS, ADD_TRUST = ADD_KEYS + NODES_MAX,
	ADD_LOGIN_RULE, ADD_USER, ADD_PASSWORD, ADD_ROOT_PASSWORD, ADD_KEY, ADD_CABLING,
	ADD__COUNT
};

enum add_focus { ADD_ON_FORM, ADD_ON_CANCEL, ADD_ON_CONNECT };

struct add_machines {
	struct screen screen;
	struct newcluster *flow;
	struct form_field fields[ADD__COUNT];
	char suffixes[ADD__COUNT][160];
	char key_label[256], hint[1024];
	struct form form;
	enum add_focus focus;
};

/* addmachines-paint.c */
void add_machines_paint(struct screen *screen, const struct area *a);

#endif
