/* Panel 12: the tutorial's drills, and how each one has last ended. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "wizard/drills.h"

enum { GAP = 2 };

static int
table_rows(struct chapters *s, int w)
{
	struct drill_offers all = { 0 };

	(void)w;
	drill_offers_fill(s->w, &all);
	int rows = all.tutorial ? (int)all.tutorial + 1 : 0;

	drill_offers_done(&all);
	return rows;
}

static void
table_paint(struct chapters *s, const struct area *a)
{
	struct drill_offers all = { 0 };
	int label = 0;

	drill_offers_fill(s->w, &all);
	page_section_paint(a, _("The tutorial's drills"));
	for (size_t i = 0; i < all.tutorial; i++)
		if (label < text_width(all.at.at[i].step->title) + GAP)
			label = text_width(all.at.at[i].step->title) + GAP;
	for (size_t i = 0; i < all.tutorial; i++) {
		const struct drill_offer *o = &all.at.at[i];
		bool passed = o->had && !strcmp(o->last.verdict, "passed");
		CLEAN_STR past = STR_INIT(PANEL_TEXT_BYTES);

		drill_offer_past(o, &past);
		paint_text(a, (int)i + 1, 0, ROLE_TEXT, o->step->title);
		paint_clip(a, (int)i + 1, label, a->w - label,
			   passed   ? ROLE_OK
			   : o->had ? ROLE_WARN
				    : ROLE_DIM,
			   str_text(&past), CLIP_END);
	}
	drill_offers_done(&all);
}

const struct page_type page_drills = {
	.id = "drill",
	.table_rows = table_rows,
	.table_paint = table_paint,
};
