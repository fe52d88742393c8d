/* The order of a section's settings in the forms of both wizards. */
#ifndef WIZARD_FORMORDER_H
#define WIZARD_FORMORDER_H

#include "engine/model/field.h"

/* The setting at this place, whether it applies or not; NULL after the last. */
const struct field *form_order_at(const struct model *m, enum section section, size_t place);

#endif
