/* The wizard as the host of its cockpit. */
#ifndef WIZARD_WIZARDCOCKPIT_H
#define WIZARD_WIZARDCOCKPIT_H

#include "wizard/cockpit/cockpit.h"
#include "wizard/wizard.h"

/* The cockpit of the open cluster, which feeds the map. */
struct cockpit *wizard_cockpit_new(struct wizard *w);
/* Finds the state folder without its lock, for `status --watch`. */
int wizard_home_find(struct wizard *w, struct err *err);
/* After a run: asks for the status once, if there seems to be a cluster. Returns whether. */
bool wizard_verdict_look(struct wizard *w);
/* The status for the first screen; NULL = there is no cluster, or a run may be changing it. */
const struct status *wizard_verdict(const struct wizard *w);
/* The open cluster begins in the cockpit: it is adopted, or its journal says that it is built. */
bool wizard_opens_in_cockpit(const struct wizard *w);
/* Takes an offer from OFFER_VM on as far as it needs no screen: opens w->vm_guide, or begins the
 * change. 0, or why not. */
int wizard_offer_begin(struct wizard *w, const struct offer *o, struct err *err);
/* True, after saying why, if no run or drill may change the cluster now. */
bool wizard_cockpit_forbids(struct wizard *w);
/* True while its change only copies disks, so that an action may begin. */
bool wizard_change_only_waits(const struct wizard *w);

#endif
