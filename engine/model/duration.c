/* The one parser of durations: see duration.h. */
#include "engine/model/duration.h"

#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "engine/model/setting.h"

#define DIGITS "0123456789"

enum { DECIMALS_MAX = 6, WHOLE_DIGITS_MAX = 12, MILLION = 1000000, THOUSANDS_GROUP = 3 };
enum { WORD_SIZE = 16 };

static const struct unit {
	enum duration_unit length;
	const char *words;
	const char *name;
	enum duration_unit next; /* of a last number without a unit, as in "2h30" */
} units[] = {
	{ DURATION_WEEKS, "w week weeks sem semaine semaines", N_("weeks"), DURATION_NONE },
	{ DURATION_DAYS, "d day days j jour jours", N_("days"), DURATION_NONE },
	{ DURATION_HOURS, "h hr hrs hour hours heure heures", N_("hours"), DURATION_MINUTES },
	{ DURATION_MINUTES, "m mn min mins minute minutes", N_("minutes"), DURATION_SECONDS },
	{ DURATION_SECONDS, "s sec secs second seconds seconde secondes", N_("seconds"),
	  DURATION_NONE },
	{ DURATION_MS, "ms msec millisecond milliseconds milliseconde millisecondes",
	  N_("milliseconds"), DURATION_NONE },
	{ 0 },
};

static void
blanks_skip(const char **text)
{
	for (;;) {
		if (**text == ' ')
			++*text;
		else if (str_starts(*text, "\u00a0"))
			*text += strlen("\u00a0");
		else if (str_starts(*text, "\u202f"))
			*text += strlen("\u202f");
		else
			return;
	}
}

/* "3,600" and "1.500" may have a separator of thousands. */
static bool
number_is_ambiguous(const char *text)
{
	const char *point = text + strspn(text, DIGITS);

	return point > text && *text != '0' && (*point == '.' || *point == ',') &&
	       strspn(point + 1, DIGITS) == THOUSANDS_GROUP;
}

/* Takes "90" or "1,5" off the text, in millionths. */
static bool
number_take(const char **text, int64_t *ret)
{
	const char *at = *text;
	size_t whole = strspn(at, DIGITS);
	int64_t n = 0;

	if (!whole || whole > WHOLE_DIGITS_MAX || number_is_ambiguous(at))
		return false;
	for (; whole; whole--)
		n = 10 * n + (*at++ - '0');
	at += (*at == '.' || *at == ',') && isdigit((unsigned char)at[1]);
	for (int i = 0; i < DECIMALS_MAX; i++)
		n = 10 * n + (isdigit((unsigned char)*at) ? *at++ - '0' : 0);
	if (isdigit((unsigned char)*at))
		return false;
	blanks_skip(&at);
	*text = at;
	*ret = n;
	return true;
}

/* Takes the next word off the text if it is one of these, whatever its case. */
static bool
word_take(const char **text, const char *words)
{
	char word[WORD_SIZE] = "";
	const char *at = *text;

	for (size_t n = 0; n + 1 < sizeof word && isalpha((unsigned char)*at); n++)
		word[n] = (char)tolower((unsigned char)*at++);
	if (!*word || !word_in(words, word))
		return false;
	at += *at == '.' && !isdigit((unsigned char)at[1]);
	blanks_skip(&at);
	*text = at;
	return true;
}

/* In milliseconds. Each part has a smaller unit than the one before it. */
static bool
parts_add_up(const char *text, enum duration_unit bare, int64_t *ret_ms, bool *ret_is_exact)
{
	int64_t ms = 0, rest = 0; /* rest: millionths of a millisecond */

	blanks_skip(&text);
	for (const struct unit *u = units;; bare = u++->next) {
		int64_t number, part;

		if (!number_take(&text, &number))
			return false;
		bool has_unit = *text;

		while (has_unit && u->length && !word_take(&text, u->words))
			u++;
		int64_t length = has_unit ? u->length : bare;

		if (!length || __builtin_mul_overflow(number / MILLION, length, &part) ||
		    part > INT64_MAX / 16)
			return false;
		ms += part;
		rest += number % MILLION * length;
		if (!*text)
			break;
		word_take(&text, "and et");
	}
	*ret_ms = ms + (rest + MILLION / 2) / MILLION;
	*ret_is_exact = rest % MILLION == 0;
	return true;
}

bool
duration_parse(const char *text, enum duration_unit bare, int64_t *ret_ms)
{
	return parts_add_up(text, bare, ret_ms, &(bool){ false });
}

static const char *
unit_name(enum duration_unit length)
{
	const struct unit *u = units;

	while (u[1].length && u->length != length)
		u++;
	return _(u->name);
}

int
duration_read(const char *text, struct duration_range range, uint64_t *ret, struct err *err)
{
	bool is_exact;
	int64_t ms;

	if (number_is_ambiguous(text))
		return setting_reject(err, _("Leave out the separator, or write fewer decimals."),
				      _("in '%.80s', the separator may mark thousands or decimals"),
				      text);
	if (!parts_add_up(text, range.unit, &ms, &is_exact)) {
		err_set(err, E_INPUT, _("'%s' is not a duration"), text);
		err_hint(err, _("Write a number of %s, or add a unit: s, min, h or d."),
			 unit_name(range.unit));
		return E_INPUT;
	}
	uint64_t n = (uint64_t)ms / range.unit;

	if (!is_exact || ms % range.unit)
		err_set(err, E_INPUT, _("'%.80s' is not a whole number of %s"), text,
			unit_name(range.unit));
	else if (n < range.min || n > range.max)
		err_set(err, E_INPUT, n < range.min ? _("the duration '%.80s' is too short")
						    : _("the duration '%.80s' is too long"), text);
	else {
		*ret = n;
		return 0;
	}
	err_hint(err, _("Write a number of %s from %llu to %llu."), unit_name(range.unit),
		 (unsigned long long)range.min, (unsigned long long)range.max);
	return E_INPUT;
}

bool
decimal_parse(const char *text, int64_t *ret_thousandths)
{
	int64_t millionths;

	if (!number_take(&text, &millionths) || *text || millionths % 1000)
		return false;
	*ret_thousandths = millionths / 1000;
	return true;
}

bool
french_time_parse(const char *text, unsigned *ret_minutes)
{
	int64_t hour, minute = 0;

	if (strpbrk(text, ".,") || !number_take(&text, &hour) || !word_take(&text, "h"))
		return false;
	if (*text && (strspn(text, DIGITS) != 2 || !number_take(&text, &minute) || *text))
		return false;
	hour /= MILLION;
	minute /= MILLION;
	if (hour >= 24 || minute >= 60)
		return false;
	*ret_minutes = (unsigned)(60 * hour + minute);
	return true;
}
