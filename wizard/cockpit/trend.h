/* The course of a figure since the cockpit was opened, in a fixed number of bars. */
#ifndef WIZARD_COCKPIT_TREND_H
#define WIZARD_COCKPIT_TREND_H

#include "base/str.h"

enum { TREND_BARS = 32 };

/* Begins zeroed. A bar is the highest of 2^shift samples, so no peak gets lost. */
struct trend {
	int64_t bars[TREND_BARS]; /* -1 = unknown */
	uint64_t samples;
	unsigned shift;
};

void trend_push(struct trend *t, int64_t value); /* -1 = unknown */
int64_t trend_peak(const struct trend *t);       /* -1 if no sample is known */
/* A sparkline of TREND_BARS columns, from 0 to the peak or to scale, whichever is higher. */
void trend_add(struct str *out, const struct trend *t, int64_t scale);

#endif
