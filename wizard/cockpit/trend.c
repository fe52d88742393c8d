/* Sparklines. When all bars are taken, each two become one. */
#include "wizard/cockpit/trend.h"

#include "tui/glyph.h"

enum { HEIGHTS = GLYPH_BAR_8 - GLYPH_BAR_1 + 1 };

static int64_t
higher(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

static size_t
bars_count(const struct trend *t)
{
	return t->samples ? (size_t)((t->samples - 1) >> t->shift) + 1 : 0;
}

void
trend_push(struct trend *t, int64_t value)
{
	if (t->samples >> t->shift == TREND_BARS) {
		for (size_t i = 0; i < TREND_BARS / 2; i++)
			t->bars[i] = higher(t->bars[2 * i], t->bars[2 * i + 1]);
		t->shift++;
	}
	size_t at = (size_t)(t->samples >> t->shift);

	t->bars[at] = at < bars_count(t) ? higher(t->bars[at], value) : value;
	t->samples++;
}

int64_t
trend_peak(const struct trend *t)
{
	int64_t peak = -1;

	for (size_t i = 0; i < bars_count(t); i++)
		peak = higher(peak, t->bars[i]);
	return peak;
}

void
trend_add(struct str *out, const struct trend *t, int64_t scale)
{
	int64_t top = higher(trend_peak(t), scale);

	for (size_t i = 0; i < TREND_BARS; i++) {
		int64_t height = t->bars[i] * HEIGHTS / (top + 1);
		bool known = i < bars_count(t) && t->bars[i] >= 0;

		str_add(out, known ? glyph(GLYPH_BAR_1 + (enum glyph)height) : " ");
	}
}
