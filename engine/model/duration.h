/* Durations as people write them, in English and French: "90", "10 min", "1,5 h", "2h30". */
#ifndef ENGINE_MODEL_DURATION_H
#define ENGINE_MODEL_DURATION_H

#include <stdbool.h>
#include <stdint.h>
#include "base/err.h"

/* Each value is the unit's length in milliseconds. */
enum duration_unit {
	DURATION_NONE = 0,
	DURATION_MS = 1,
	DURATION_SECONDS = 1000,
	DURATION_MINUTES = 60 * DURATION_SECONDS,
	DURATION_HOURS = 60 * DURATION_MINUTES,
	DURATION_DAYS = 24 * DURATION_HOURS,
	DURATION_WEEKS = 7 * DURATION_DAYS,
};

/* What a setting or an option counts, and its limits in that unit. */
struct duration_range {
	enum duration_unit unit;
	uint64_t min, max;
};

/* A number alone counts in `bare`, and is refused if that is DURATION_NONE. The result is rounded
 * to milliseconds. */
bool duration_parse(const char *text, enum duration_unit bare, int64_t *ret_ms);
/* A whole number of the range's unit. 0, or E_INPUT with the cause. */
int duration_read(const char *text, struct duration_range range, uint64_t *ret, struct err *err);
/* A number without a unit, such as "20", "0.5" or "0,5", in thousandths. */
bool decimal_parse(const char *text, int64_t *ret_thousandths);
/* A time of day as French writes it, "2h30" or "14 h", in minutes since midnight. */
bool french_time_parse(const char *text, unsigned *ret_minutes);

#endif
