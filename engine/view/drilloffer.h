/* A drill in one of its variants, with what the journal knows of it. */
#ifndef ENGINE_VIEW_DRILLOFFER_H
#define ENGINE_VIEW_DRILLOFFER_H

#include "engine/journal/journaldrill.h"

struct drill_offer {
	const struct step *step;
	const char *variant; /* "" = it has none */
	struct drill_record last;
	bool had;          /* last is one */
	int64_t median_ms; /* of the last ones; median_n = 0: there is none */
	size_t median_n;
};

/* Borrows the step and the variant; NULL stands for any variant. The journal may be NULL. */
struct drill_offer drill_offer_read(struct journal *j, const struct step *s, const char *variant);
/* "PASSED, downtime 1.4 s, median of 3: 1.5 s"; "never run". */
void drill_offer_past(const struct drill_offer *o, struct str *out);

#endif
