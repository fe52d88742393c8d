/* What a run that has ended knows beyond the states of its tasks. */
#ifndef ENGINE_LOOKBACK_H
#define ENGINE_LOOKBACK_H

#include "base/str.h"
#include "engine/run/run.h"

/* Why the run gave up on this machine; NULL if it did not. */
const struct err *run_unreachable(const struct run *r, const struct node *node);
/* The error that ended the whole run; NULL if there was none. */
const struct err *run_fatal_error(const struct run *r);
/* Adds why the cluster would not survive this task; nothing if it would. */
void run_objection(struct run *r, struct task *t, struct str *out);
/* Sets ret[i] to the guard that would block the change of task i, if there is one. `fails` tells,
 * also by task index, which tasks an apply would not pass. */
void run_holds_find(struct run *r, const bool *fails, const struct task **ret);
/* True if the name of the task's object was given with --confirm. */
bool run_confirmed(const struct run *r, const struct task *t);
/* True if a check has found something on the task's LUN. */
bool run_found_data(const struct run *r, const struct task *t);
/* The folder in which a check has found disks of this VM, which the cluster lacks; or NULL. */
const char *run_found_disks(const struct run *r, const char *vm);
/* If the task formats a LUN, makes its reason say what is on it, or that this is unknown. */
void run_describe_erasure(struct run *r, struct task *t);
/* After the check of an undo plan: reports the steps that depend on the selection. */
void run_refuse_undo(struct run *r);
/* Copies the passwords that were typed for an earlier run, so that none is asked twice. */
void run_inherit_secrets(struct run *r, const struct run *earlier);
/* What the run has found of the nodes' processors, for run_opts.take_processors. */
struct values *run_processors(const struct run *r);

/* Its check has found the node to be a member of the running cluster. */
bool run_found_member(const struct run *r, const struct node *n);
/* False for a precaution that is only checked, unless it has refused a machine. It then has no part
 * in the totals and the exit code. */
bool run_counts_task(const struct run *r, const struct task *t);

#endif
