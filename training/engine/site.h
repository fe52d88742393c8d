/* The tutorial's cluster under other names and addresses, for --seed. */
#ifndef TRAINING_ENGINE_SITE_H
#define TRAINING_ENGINE_SITE_H

#include "base/str.h"

/* Appends the text with the names of this site; site 0 has the tutorial's. No name of a site
 * contains one of the tutorial, so a second pass changes nothing. */
void site_text(unsigned site, const char *text, struct str *out);

#endif
