/* The links of a run: one connection to each node, retried when lost and followed through a
 * restart. This file sends no script. */
#ifndef ENGINE_LINK_H
#define ENGINE_LINK_H

#include "engine/run/runpriv.h"

/* The link to the node (NULL = the admin host), opened on first use. Never returns NULL. */
struct link *link_for(struct run *r, const struct node *node);
/* Closes all links, then frees them. */
void links_free(struct run *r);
/* The number of nodes that are restarting. */
unsigned links_restarting(const struct run *r);

/* Applies the row of link_rows for this event. Without a row: false, and nothing changes. */
bool link_turn(struct link *l, enum contact_event e);
bool link_is_ready(const struct link *l);      /* a script may be sent now */
bool link_is_lost(const struct link *l);       /* the node is unreachable and will be retried */
bool link_is_restarting(const struct link *l); /* a restart was ordered and is not over */
bool link_is_given_up(const struct link *l);   /* no more retries; l->err says why */
bool link_is_asked(const struct link *l);      /* a check is in progress on the node */
bool link_has_job(const struct link *l);       /* a job is followed, or is to be reattached */
bool link_has_holder(const struct link *l);    /* a task on the node holds its locks */
bool link_restarts_soon(const struct link *l); /* a change that ends in a restart has begun */

/* Records that a script has ended with this exit status. */
void link_answered(struct link *l, int status);
/* Records that a script was cut off. The link is retried or given up. */
void link_broke(struct link *l, const struct err *err);
/* Replaces the connection by a new one. Running jobs are reattached. */
void link_renew(struct link *l);
/* Tries a link once more that was given up. */
void link_retry(struct link *l);

/* Begins a restart for the task: sets reboot_due, and waits for a new boot id. */
void link_reboot(struct link *l, struct task *t);
/* Records the boot id that the node reported. A new one ends the restart. */
void link_set_boot(struct link *l, const char *boot);
/* Records that the node did not restart, and fails the task that wanted the restart. */
void link_stays(struct link *l, const struct err *err);
/* For a task whose change has begun when the node is given up: its timer will restore the node. */
void link_hint_rollback(const struct link *l, const struct task *t, struct err *err);
/* Timeout in milliseconds for the next reboot script. */
int64_t link_look_limit(const struct link *l);

#endif
