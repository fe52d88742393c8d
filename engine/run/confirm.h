/* The names that were given with --confirm, or typed to lift a refusal. Each confirms one object:
 * "KIND:NAME" says which, and a bare name serves the only object of that name that needs it. */
#ifndef ENGINE_CONFIRM_H
#define ENGINE_CONFIRM_H

#include "engine/run/runpriv.h"

/* The object whose name confirms the task. */
struct object confirm_object(const struct run *r, const struct task *t);
/* True if the object's name was given, with or without its kind. */
bool confirm_is_given(const struct run *r, struct object o);
/* True if it was given with its kind, or typed for this object. */
bool confirm_is_exact(const struct run *r, struct object o);
/* True if it was given, and can mean no other object of the cluster file. */
bool confirm_is_certain(const struct run *r, struct object o);
/* As confirm_is_given(), where the name is needed: its word now stands for this object. */
bool confirm_claim(struct run *r, struct object o);
/* Claims the names that the checks so far have shown to be needed for erasing. */
void confirm_claim_erasures(struct run *r);
/* Claims the name for a LUN that this run formats, even if that turns out to be empty. */
void confirm_claim_format(struct run *r, const char *name);
/* True, with an error, if the object of this name and another one have claimed the same word of
 * --confirm. NULL stands for any name. */
bool confirm_is_ambiguous(const struct run *r, const char *name, struct err *err);
/* True if the task is an undo that deletes a VM's disks, a LUN's data or the domain. */
bool confirm_deletes(const struct task *t);
/* A sentence on what such a task deletes. */
void confirm_deletion_add(struct str *out, const struct task *t);
/* The first deletion that the checks so far have found, and whose name is missing; or NULL. `err`
 * gets the refusal, which lists them all. */
const struct task *confirm_find_missing(const struct run *r, struct err *err);
/* The user has typed the object's name. */
void confirm_add_typed(struct run *r, struct object o);
void confirms_done(struct run *r);

#endif
