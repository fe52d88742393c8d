/* The keys of a VM that name a file, and the login of a cloud image. */
#ifndef ENGINE_MODEL_SOURCE_H
#define ENGINE_MODEL_SOURCE_H

#include "base/notes.h"
#include "base/str.h"
#include "engine/model/model.h"

int source_check_user(const struct model *m, const void *vm, const char *text, struct err *err);
int source_check_key(const struct model *m, const void *vm, const char *text, struct err *err);
void source_login_check(const struct model *m, const struct vm *vm, struct notes *notes);
/* Warns of paths that no node will find. */
void source_warn(const struct model *m, const struct vm *vm, struct notes *notes);
/* By its key os, or by the name of its source. */
bool source_suggests_windows(const struct vm *vm);
/* As seed_state in steps/lib/seed.sh, for user data or a key on the admin host; else nothing. */
void source_seed_sum_add(struct str *out, const struct model *m, const struct vm *vm);

#endif
