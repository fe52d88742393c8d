/* Machines that the wizard takes for real ones, or for the lab's. They are simulated behind its
 * back, so nothing is contacted. */
#ifndef TESTS_PANEL_BED_H
#define TESTS_PANEL_BED_H

#include "engine/port/services.h"

extern const struct services panel_services;
extern const char *bed_faults; /* the path of a file of faults, or NULL */

int bed_make(const char *name); /* a folder for the state, with a copy of this example; 0 or -1 */
int bed_remove(void **state);
const char *bed_home(void);
const char *bed_file(void);
struct screen;
const struct model *bed_previewed(const struct screen *preview);

#endif
