/* A VM's section as keys and values, as the nodes and the backups keep it. */
#ifndef ENGINE_MODEL_VMSECTION_H
#define ENGINE_MODEL_VMSECTION_H

#include "engine/model/field.h"

typedef void (*vmsection_fn)(void *ctx, const char *key, const char *text);

/* Calls the function for each key that has a value, beginning with "name". */
void vmsection_each(const struct vm *vm, vmsection_fn take, void *ctx);
/* Appends the value of a key such as "memory" or "disk.data". */
void vmsection_get(const struct vm *vm, const char *key, struct str *out);
/* Returns 0 or E_INPUT. It ignores "state" and "resource", which only the file decides. */
int vmsection_set(const struct model *m, struct vm *vm, const char *key, const char *text,
		  struct err *err);

#endif
