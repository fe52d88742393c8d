/* Titles of tasks, durations and moments, as all front ends and messages write them. */
#ifndef ENGINE_LABEL_H
#define ENGINE_LABEL_H

#include <stdint.h>
#include "base/str.h"
#include "engine/plan/plan.h"

/* "0.4 s", "12 s", "3 min 05 s", "2 h 03 min". */
void duration_add(struct str *out, int64_t ms);
/* The same without tenths, for a time that a step declares. */
void whole_seconds_add(struct str *out, long long s);
/* "12.3 s", however long it is. */
void seconds_add(struct str *out, int64_t ms);
/* "2026-11-23 09:14:05 UTC"; nothing for 0. */
void moment_add(struct str *out, int64_t at);
/* "Format the LUN (LUN vm)". */
void task_title(struct str *out, const struct task *t);
/* "hv-1", "console", "hv-1 or hv-2": where it runs, also while that is open. */
void task_places(const struct task *t, struct str *out);
/* "Format the LUN (LUN vm) on hv-1" */
void task_call(const struct task *t, struct str *out);
/* "40 %", or for a copy "[####------] 40 % of 3.0 GiB, 2 min 05 s left". May add nothing. */
void task_progress_add(struct str *out, const struct task *t);

#endif
