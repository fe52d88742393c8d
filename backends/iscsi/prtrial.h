/* Are persistent reservations kept? Two sessions try them on a LUN that nobody uses yet. */
#ifndef BACKENDS_PRTRIAL_H
#define BACKENDS_PRTRIAL_H

#include "backends/iscsi/iscsi.h"
#include "engine/port/probe.h"

struct prtrial;

/* `first` is logged in, `second` says how to log in once more; its texts are borrowed. Sets
 * lun->pr.trial and calls done() once, never before it returned; then it is gone. */
struct prtrial *prtrial_start(struct loop *l, struct biscsi *first, const struct biscsi_spec *second,
			      struct probe_lun *lun, void (*done)(void *ctx), void *ctx);
/* The first session must have been aborted before. NULL is fine; returns NULL. */
struct prtrial *prtrial_cancel(struct prtrial *t);

#endif
