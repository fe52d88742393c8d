/* Keeps changes away from a LUN whose pinned identity is contradicted, or not confirmed yet.
 * A witness is a task that reports which disk the cluster file names: it pins lun.wwid. */
#ifndef ENGINE_IDENTITY_H
#define ENGINE_IDENTITY_H

#include "engine/run/runpriv.h"

void identities_init(struct run *r);
void identities_done(struct run *r);
/* If the file gives another WWID than the pins, ends the task before it has looked at a disk. */
void identity_refuse(struct run *r, struct task *t);
/* True if a witness of this run has reported the pinned disk. */
bool identity_is_seen(const struct run *r, const struct lun *l);
/* Whether the task's change may begin, has to wait, or is blocked. Unless it may begin, *witness is
 * the reason. */
enum needs identity_hold(const struct run *r, const struct task *t, const struct task **witness);

#endif
