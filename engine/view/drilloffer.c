/* The last result of a drill's variant, for the lists of drills. */
#include "engine/view/drilloffer.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/wording.h"

enum { MEDIAN_OF = 5 };

static int
last_take(void *ctx, const struct drill_record *r)
{
	struct drill_offer *o = ctx;
	/* declined before it began: nothing was tried */
	if (!strcmp(r->verdict, drill_verdict_ids[DRILL_STOPPED]) && r->outage_ms < 0)
		return 0;
	o->last = *r;
	o->had = true;
	return 1;
}

struct drill_offer
drill_offer_read(struct journal *j, const struct step *s, const char *variant)
{
	struct drill_offer o = { .step = s, .variant = variant };
	struct err ignored = { 0 };
	if (!j)
		return o;
	journal_drills(j, s->id, variant, last_take, &o, &ignored);
	o.median_ms = journal_drill_median(j, s->id, o.had ? o.last.variant : variant, MEDIAN_OF,
					   &o.median_n);
	return o;
}

void
drill_offer_past(const struct drill_offer *o, struct str *out)
{
	if (!o->had) {
		str_add(out, _("never run"));
		return;
	}
	str_add(out, drill_verdict_word(o->last.verdict));
	if (o->last.outage_ms < 0)
		return;
	str_add(out, _(", downtime "));
	duration_add(out, o->last.outage_ms);
	if (o->median_n < 2)
		return;
	str_addf(out, _(", median of %zu: "), o->median_n);
	duration_add(out, o->median_ms);
}
