/* The screens as sentences and numbered questions, for screen readers, serial lines and logs. */
#ifndef LINEAR_LINEAR_H
#define LINEAR_LINEAR_H

#include "wizard/wizard.h"

/* From the first question to the last; reads stdin, writes stdout. An exit code. */
int linear_main(const struct wizard_setup *setup);

#endif
