/* The model of a cluster that another tool has built, from what its machines tell (steps/adopt/):
 *   name               of the machine; as Pacemaker calls it, if it is a member
 *   cluster, members   of a member alone
 *   nics               { name, address, subnet, use, role } each; use "" = the cluster does nothing there
 *   settings           [ section, its name, key, value ] each, as in a cluster file
 *   left               [ kind, what, key ] each: not understood; the key is optional
 *   placed             keys of what this machine understood, which another may have left
 * None of it is trusted: each value passes the checks of the cluster file, and none says how to log in. */
#ifndef ENGINE_ADOPT_H
#define ENGINE_ADOPT_H

#include "base/json.h"
#include "engine/model/model.h"

/* What simulated machines get instead of steps/adopt/. */
#define SURVEY_SIMULATED "# survey\n"

struct survey {
	struct ssh_login ssh; /* by which it was reached, for the file */
	json_t *told;
};

/* Into an empty model. left: a line for each thing that it does not hold, harmless on a terminal. E_INPUT
 * unless these are all the members of one cluster, and besides them machines that serve its targets. */
int model_adopt(struct model *m, const struct survey *surveys, size_t n, struct str *left, struct err *err);

#endif
