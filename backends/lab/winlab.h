/* The practice lab of a cluster on Windows: a model of such machines, which lives in a network namespace of its
 * own. What is done to it, lab/winmodel/lab.sh does. Blocks. */
#ifndef BACKENDS_WINLAB_H
#define BACKENDS_WINLAB_H

#include "backends/lab/site.h"

/* Do its machines run? */
bool winlab_runs(const struct site *s);
/* LAB_UP starts what order->file describes; LAB_RESET is 0 also where there are none. */
int winlab_order(struct site *s, const struct lab_order *order, struct lab_status *st, struct err *err);
/* The argv of a command on one of them, or of a prompt: as lab_ops.ssh(). */
const char **winlab_ssh(struct site *s, const char *machine, char *const *command, struct err *err);
const char **winlab_client(struct site *s); /* as lab_ops.client() */

/* From now on this thread, and those it starts, are in the network of the machines; 0 or err. */
int winlab_enter(struct err *err);
/* Back where the program was started; nothing where it never left. */
void winlab_leave(void);

#endif
