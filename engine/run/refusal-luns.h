/* The rules of refusal.c that keep a LUN from being taken away under a VM, or mistaken for new. */
#ifndef ENGINE_REFUSAL_LUNS_H
#define ENGINE_REFUSAL_LUNS_H

#include "engine/run/runpriv.h"

/* Each adds its causes to err. No name lifts them. */
/* The run would erase or disconnect a LUN, or end the cluster, under a VM that the file lacks. */
void refuse_luns_in_use(const struct run *r, struct err *err);
/* A LUN that the run may format is the disk that was formatted under another name. */
void refuse_renamed_luns(const struct run *r, struct err *err);

#endif
