/* What a drill tells a person, in the same words on a terminal and on a screen. */
#ifndef ENGINE_DRILLTABLE_H
#define ENGINE_DRILLTABLE_H

#include "engine/drill/drill.h"

struct journal;

enum { DRILL_MEDIAN_OF = 5 };

/* "    12.3 s  ": since the deed, or blanks before it. width: columns before the two blanks, also
 * below. */
void drill_time_add(struct str *out, int width, const struct drill_view *v, int64_t at_ms);
/* "it begins" and the like; NULL = this stage has a line of its own. */
const char *drill_stage_sentence(enum drill_stage s);
/* "hv-1: …": what its node, or the engine itself, says. */
void drill_said_add(struct str *out, const struct drill_event *e);
void drill_error_add(struct str *out, const struct drill_event *e);
/* Measured, predicted, and the median of earlier ones (journal may be NULL), line by line; the
 * first is the head. Without `compares`, only what was measured. */
void drill_table(const struct drill_view *v, struct journal *journal, bool compares,
		 void (*line)(void *ctx, bool head, const char *text), void *ctx);
const char *drill_verdict_sentence(enum drill_verdict v); /* "" = none */

#endif
