/* Other ways to write a value, and the one way in which the model keeps it. */
#include "engine/model/notation.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>
#include "base/text.h"
#include "engine/model/fieldguide.h"

#define DIGITS "0123456789"

enum { WHOLE_DIGITS_MAX = 12, DECIMALS_MAX = 3 };
enum { SOFT_HYPHEN = 0xad, HYPHEN = 0x2010, EM_DASH = 0x2014, MINUS = 0x2212 };

/* The power of two that the unit stands for; 0 if it is none. */
static unsigned
unit_shift(const char *unit, bool typed)
{
	static const char letters[] = "KMGTP";
	const char *at = *unit ? strchr(letters, toupper((unsigned char)*unit)) : NULL;

	if (!at)
		return 0;
	unit++;
	if (!*unit || !strcasecmp(unit, "iB") || !strcasecmp(unit, "io") ||
	    (typed && (!strcasecmp(unit, "B") || !strcasecmp(unit, "o"))))
		return 10 * (unsigned)(at - letters + 1);
	return 0;
}

/* A fraction is rounded to the next smaller unit: 1.3 GiB are 1331 MiB. */
bool
notation_size(const char *text, bool typed, uint64_t *ret_bytes)
{
	size_t whole = strspn(text, DIGITS);
	bool has_point = text[whole] == '.' || text[whole] == ',';
	size_t decimals = has_point ? strspn(text + whole + 1, DIGITS) : 0;
	const char *end = text + whole + has_point + decimals;
	unsigned shift = unit_shift(end + strspn(end, " "), typed);
	uint64_t number = 0, divisor = 1;

	if (size_parse(text, ret_bytes))
		return true;
	if (!shift || !whole || whole > WHOLE_DIGITS_MAX || (has_point && !decimals))
		return false;
	/* "1,024 MiB" and "1.024 MiB" may have a separator of thousands. */
	if (decimals > DECIMALS_MAX || (decimals == DECIMALS_MAX && *text != '0'))
		return false;
	for (const char *c = text; c < end; c++)
		if (isdigit((unsigned char)*c))
			number = 10 * number + (uint64_t)(*c - '0');
	for (size_t i = 0; i < decimals; i++)
		divisor *= 10;
	number = (number * 1024 + divisor / 2) / divisor;
	if (number > UINT64_MAX >> (shift - 10))
		return false;
	*ret_bytes = number << (shift - 10);
	return true;
}

static void
size_add(struct str *out, const char *text, bool is_rate, bool typed)
{
	size_t n = strlen(text);
	bool per_second = is_rate && n > 2 && !strcasecmp(text + n - 2, "/s");
	CLEANUP(freep) char *size = xstrndup(text, per_second ? n - 2 : n);
	uint64_t bytes;

	if (!size_parse(text, &bytes) && notation_size(size, typed, &bytes))
		size_print(bytes, out);
	else
		str_add(out, text);
}

/* "Wed" and "Wednesday" become "wed". */
static void
weekdays_add(struct str *out, const char *text)
{
	static const char *const days[] = { "monday", "tuesday",  "wednesday", "thursday",
					    "friday", "saturday", "sunday",    NULL };

	for (size_t n; *text; text += n) {
		const char *const *day = days;

		n = strcspn(text, " ,");
		while (*day && !((n == 3 || n == strlen(*day)) && !strncasecmp(text, *day, n)))
			day++;
		n += !n;
		str_addn(out, *day ? *day : text, *day ? 3 : n);
	}
}

static bool
takes_yes_or_no(const struct field *f)
{
	return f->type == FIELD_BOOL || (f->choices && !strcmp(f->choices[0], "yes"));
}

static const char *
yes_or_no(const char *text)
{
	static const char *const pairs[][2] = {
		{ "on", "off" }, { "true", "false" }, { "1", "0" }, { "oui", "non" }, { "y", "n" },
	};

	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
		if (!strcasecmp(text, pairs[i][0]))
			return "yes";
		if (!strcasecmp(text, pairs[i][1]))
			return "no";
	}
	return text;
}

void
notation_add(struct str *out, const struct field *f, const char *text, bool typed)
{
	bool is_rate = field_among(f, "vm.disk_limit backup.rate_limit");

	if (is_rate || f->type == FIELD_SIZE || field_among(f, "vm.disks"))
		size_add(out, text, is_rate, typed);
	else if (field_among(f, "vm.backup_days"))
		weekdays_add(out, text);
	else if (takes_yes_or_no(f))
		str_add(out, yes_or_no(text));
	else
		str_add(out, text);
}

unsigned
notation_odd_character(const char *path)
{
	unsigned c;

	for (size_t n, left = strlen(path); left && (n = text_decode(path, left, &c)); left -= n) {
		if (text_columns(c) < 0 || c == SOFT_HYPHEN || (c >= HYPHEN && c <= EM_DASH) ||
		    c == MINUS)
			return c;
		path += n;
	}
	return 0;
}
