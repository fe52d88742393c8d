/* What the last survey of "Add machines" says about the open cluster: the reason for each proposed
 * value, the warnings, and whether the cables were tested. The values themselves are only in the
 * cluster file. All this lasts until the wizard ends; for another file there is nothing.
 *
 * screen_add_machines() in screens/screens.h adds machines to the open cluster. Its survey changes
 * no value of the file: it appends nodes and their fence devices, and what it finds is kept
 * here. */
#ifndef WIZARD_SURVEYED_H
#define WIZARD_SURVEYED_H

#include "engine/survey/discovery.h"
#include "wizard/wizard.h"

/* The hosts, their NICs and the portal's targets, for foundoffers.h. NULL = none. */
const struct findings *surveyed_findings(const struct wizard *w);
/* True from the survey that has written the file until a run may change a machine. */
bool surveyed_is_new(const struct wizard *w);
void surveyed_change_begins(struct wizard *w);
/* Why this setting has its value. `object` is of the open cluster's model, or of a draft of it.
 * NULL if no reason is known, or the value has been edited since. */
const char *surveyed_reason(const struct wizard *w, const struct field *f, const void *object);
/* The i-th warning that this chapter can fix: "machines", "domain", "hypervisors" or "target".
 * Translated sentences, without "Warning:". NULL after the last. A warning about a setting goes
 * when that setting is edited. */
const char *surveyed_warning(const struct wizard *w, const char *chapter, size_t i);
/* True if the cabling test has found these two NICs on one wire. */
bool surveyed_wired(const struct wizard *w, const struct node *a, const char *nic_a,
		    const struct node *b, const char *nic_b);

/* For newcluster.c, once the file has what this survey proposed. */
void surveyed_keep(struct wizard *w, const char *path, const struct discovery *d);
void surveyed_drop(struct wizard *w);

#endif
