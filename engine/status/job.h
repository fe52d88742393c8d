/* A long job on a VM's disks, which gives way to the cluster (docs/dev/node.md). */
#ifndef ENGINE_STATUS_JOB_H
#define ENGINE_STATUS_JOB_H

#include "engine/status/status.h"

/* kinds: words with blanks between them. */
bool status_job_is(const struct status_vm *v, const char *kinds);
/* "backing up: 40%", for a VM that has a job. */
void status_job_add(struct str *out, const struct status_vm *v);
/* The line of a preview that says that the job ends. */
void status_job_cancel_add(struct str *out, const struct status_vm *v);
/* An order with one of these actions for the object, or for any if that is NULL; or NULL. */
const struct status_order *status_order(const struct status *s, const char *actions,
					const char *object);
/* "stop web" */
void status_order_add(struct str *out, const struct status *s, const struct status_order *o);

/* Whether every node that could run the VM, or a job on its files, has answered. Otherwise a state
 * that looks abandoned may be in use, and gets the sentence of status_unobserved_text() in place
 * of a remedy that changes data. Without a VM, all nodes count. */
bool status_vm_is_observed(const struct status *s, const struct status_vm *v);
const char *status_unobserved_text(void);

#endif
