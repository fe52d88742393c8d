/* Read-only tasks are guards. One that has not passed holds back the changes that depend on it,
 * also through tasks that are OK already. docs/dev/run.md has the rules and their reasons. */
#ifndef ENGINE_HOLD_H
#define ENGINE_HOLD_H

#include "engine/run/runpriv.h"

void holds_init(struct run *r);
void holds_done(struct run *r);
/* Before a pass: carries the guards' results to the tasks that depend on them. */
void holds_update(struct run *r);
/* The same for a check that has ended. `fails` tells by task index what an apply would not pass. */
void holds_assume(struct run *r, const bool *fails);
/* Whether the task's change may begin, has to wait, or is blocked. Unless it may begin, *guard is
 * the reason. `guard` may be NULL. */
enum needs hold_find(const struct run *r, const struct task *t, const struct task **guard);
/* Whether this machine has passed the first step. */
enum needs hold_of_node(const struct run *r, const struct node *n);
/* A machine with one of these roles that stays in the cluster and does not answer, or NULL. */
const struct node *hold_silent_node(const struct run *r, unsigned roles);
/* A validation test that was not selected counts only in a first build, and only if the changes
 * that it needs are made. True if this task is skipped unless it is OK. */
bool hold_excuses(const struct run *r, const struct task *t);

#endif
