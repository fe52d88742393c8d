/* What a person is told about a password. `name` is its key, such as "chap.nas". All translated. */
#ifndef ENGINE_RUN_SECRET_TEXT_H
#define ENGINE_RUN_SECRET_TEXT_H

#include "base/str.h"
#include "engine/plan/plan.h"

/* "CHAP password of nas" */
void secret_label_add(struct str *out, const struct model *m, const char *name);
/* Whose password it is, and what becomes of it. */
void secret_help_add(struct str *out, const struct model *m, const char *name, bool is_new);
/* A task of the plan may set it, so that a typing error would go unnoticed. */
bool secret_may_be_new(const struct plan *p, const char *name);

#endif
