/* Other ways to write a value, and the one way in which the model keeps it. */
#include "engine/model/notation.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/model/fieldguide.h"
#include "engine/model/setting.h"
#include "engine/model/stops.h"

#define DIGITS "0123456789"

enum { DECIMALS_MAX = 3, BARE_SIZE_MIN_BYTES = 256 << 10, LIKELY_GIB_MAX = 512 };
enum { SOFT_HYPHEN = 0xad, HYPHEN = 0x2010, EM_DASH = 0x2014, MINUS = 0x2212 };

/* ---- sizes ---- */

struct size_text {
	size_t whole, decimals; /* digits before and after the point */
	bool has_point;
	const char *unit;
};

static struct size_text
size_split(const char *text)
{
	struct size_text s = { .whole = strspn(text, DIGITS) };

	s.has_point = text[s.whole] == '.' || text[s.whole] == ',';
	s.decimals = s.has_point ? strspn(text + s.whole + 1, DIGITS) : 0;
	s.unit = text + s.whole + s.has_point + s.decimals;
	s.unit += strspn(s.unit, " ");
	return s;
}

/* The power of two of "Giga", "gigabytes" or "mégaoctets"; -1 for another word. */
static int
unit_word_shift(const char *unit)
{
	static const char *const prefixes[][2] = {
		{ "kilo", "kilo" }, { "mega", "méga" }, { "giga", "giga" },
		{ "tera", "téra" }, { "peta", "péta" },
	};
	static const char *const endings[] = { "", "s", "byte", "bytes", "octet", "octets", NULL };

	for (size_t i = 0; i < 2 * sizeof prefixes / sizeof *prefixes; i++) {
		const char *prefix = prefixes[i / 2][i % 2];

		if (strncasecmp(unit, prefix, strlen(prefix)) != 0)
			continue;
		for (const char *const *ending = endings; *ending; ending++)
			if (!strcasecmp(unit + strlen(prefix), *ending))
				return 10 * (int)(i / 2 + 1);
	}
	return -1;
}

/* The power of two that the unit stands for; -1 if it is none. As on the screens of Windows and of
 * a NAS, GB and Go mean GiB. */
static int
unit_shift(const char *unit)
{
	static const char letters[] = "KMGTP";
	const char *at = *unit ? strchr(letters, toupper((unsigned char)*unit)) : NULL;

	if (!at)
		return !*unit || !strcmp(unit, "B") ? 0 : -1;
	const char *rest = unit + 1;

	rest += tolower((unsigned char)*rest) == 'i' && rest[1];
	if (*rest && strcasecmp(rest, "B") != 0 && strcasecmp(rest, "o") != 0)
		return unit_word_shift(unit);
	return 10 * (int)(at - letters + 1);
}

/* "1,024 MiB" and "1.024 MiB" may have a separator of thousands. */
static bool
size_is_ambiguous(const char *text)
{
	struct size_text s = size_split(text);

	return s.whole && s.decimals == DECIMALS_MAX && *text != '0';
}

/* A fraction is rounded to the next smaller unit: 1.3 GiB are 1331 MiB. */
bool
size_parse(const char *text, uint64_t *ret_bytes)
{
	struct size_text s = size_split(text);
	CLEANUP(freep) char *digits = xstrndup(text, s.whole);
	int shift = unit_shift(s.unit);
	uint64_t whole, fraction = 0, divisor = 1;

	if (shift < 0 || !str_to_u64(digits, &whole) || whole > UINT64_MAX >> shift)
		return false;
	if (s.has_point &&
	    (!shift || !s.decimals || s.decimals > DECIMALS_MAX || size_is_ambiguous(text)))
		return false;
	for (size_t i = 1; i <= s.decimals; i++, divisor *= 10)
		fraction = 10 * fraction + (uint64_t)(text[s.whole + i] - '0');
	*ret_bytes = whole << shift;
	if (fraction)
		*ret_bytes += (fraction * 1024 + divisor / 2) / divisor << (shift - 10);
	return true;
}

/* "4G" and "4 GiB" stay as they are written: the journal has digests of such texts. */
static bool
size_is_usual(const char *text)
{
	struct size_text s = size_split(text);

	return !s.has_point && (!*s.unit || (isupper((unsigned char)*s.unit) &&
					     (!s.unit[1] || word_in("iB io", s.unit + 1))));
}

static bool
rate_is_in_bits(const char *text)
{
	const char *unit = size_split(text).unit;

	return isdigit((unsigned char)*text) && *unit &&
	       (word_in("bit bit/s bits/s bps", unit + 1) ||
		(isupper((unsigned char)*unit) && !strcmp(unit + 1, "b/s")));
}

/* Text that is no size is passed on, for the setting's own error. */
static int
size_add(struct str *out, const char *text, bool is_rate, struct err *err)
{
	size_t n = strlen(text);
	bool per_second = is_rate && n > 2 && !strcasecmp(text + n - 2, "/s");
	CLEANUP(freep) char *size = xstrndup(text, per_second ? n - 2 : n);
	uint64_t bytes;

	if (is_rate && rate_is_in_bits(text))
		return setting_reject(err, _("Write bytes: 400 Mbit/s are about 50 MB/s."),
				      _("'%.80s' counts bits, and the limit counts bytes"), text);
	if (size_is_ambiguous(size) && unit_shift(size_split(size).unit) > 0)
		return setting_reject(err, _("Leave out the separator, or write fewer decimals."),
				      _("in '%.80s', the separator may mark thousands or decimals"),
				      text);
	if (str_to_u64(size, &bytes) && bytes && bytes < BARE_SIZE_MIN_BYTES) {
		err_set(err, E_INPUT, _("the size '%.80s' has no unit"), size);
		if (bytes < LIKELY_GIB_MAX && !is_rate)
			err_hint(err, _("Did you mean '%.80s GiB'?"), size);
		else
			err_hint(err, _("Add a unit, such as 64 MiB or 4 GiB."));
		return E_INPUT;
	}
	if (size_parse(size, &bytes) && (per_second || !size_is_usual(size)))
		size_print(bytes, out);
	else
		str_add(out, text);
	return 0;
}

/* ---- times ---- */

struct duration_range
notation_duration(const struct field *f)
{
	struct duration_range r = { DURATION_NONE, f->min, f->max };

	if (field_among(f, "vm.shutdown_timeout"))
		return (struct duration_range){ DURATION_SECONDS, SHUTDOWN_MIN_S, SHUTDOWN_MAX_S };
	if (f->type != FIELD_U32)
		return r;
	if (field_among(f, "cluster.token"))
		r.unit = DURATION_MS;
	else if (field_among(f, "cluster.watchdog cluster.msgwait fence.delay"))
		r.unit = DURATION_SECONDS;
	else if (field_among(f, "backup.check_days backup.drill_days"))
		r.unit = DURATION_DAYS;
	return r;
}

/* The model keeps the bare number. */
static int
bare_duration_add(struct str *out, const char *text, struct duration_range range, struct err *err)
{
	uint64_t n;

	if (duration_read(text, range, &n, err))
		return E_INPUT;
	str_addf(out, "%" PRIu64, n);
	return 0;
}

/* ---- words ---- */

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

const char *
notation_yes_or_no(const char *text)
{
	static const char *const pairs[][2] = {
		{ "yes", "no" }, { "on", "off" },  { "true", "false" }, { "enabled", "disabled" },
		{ "1", "0" },    { "oui", "non" }, { "vrai", "faux" },  { "y", "n" },
	};

	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
		if (!strcasecmp(text, pairs[i][0]))
			return "yes";
		if (!strcasecmp(text, pairs[i][1]))
			return "no";
	}
	return text;
}

bool
notation_agrees(const char *answer)
{
	const char *const words[] = { "yes", "y", _("yes"), _("y") };

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (!strcasecmp(answer, words[i]))
			return true;
	return false;
}

static bool
is_drive(const char *text)
{
	return isalpha((unsigned char)*text) &&
	       (!text[1] || !strcmp(text + 1, ":") || !strcmp(text + 1, ":\\"));
}

char *
notation_unquote(const char *text)
{
	static const char *const pairs[][2] = {
		{ "\"", "\"" }, { "'", "'" }, { "“", "”" }, { "‘", "’" },
		{ "« ", " »" }, { "«", "»" },
	};

	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
		const char *inner = str_starts(text, pairs[i][0]) ? text + strlen(pairs[i][0]) : "";
		const char *end = strstr(inner, pairs[i][1]);

		if (end && !strcmp(end, pairs[i][1]))
			return xstrndup(inner, (size_t)(end - inner));
	}
	return NULL;
}

void
notation_references_unquote(struct model *m)
{
	for (const struct field *f = fields; f < fields + nfields; f++)
		for (size_t i = 0; f->refers && i < section_count(m, f->section); i++) {
			char *name = (char *)section_at(m, f->section, i) + f->offset;
			CLEANUP(freep) char *inner = notation_unquote(name);

			if (inner && !field_object(m, f->to, name))
				str_put(name, f->size, inner);
		}
}

int
notation_add(struct str *out, const struct field *f, const char *text, struct err *err)
{
	bool is_rate = field_among(f, "vm.disk_limit backup.rate_limit");
	struct duration_range range = notation_duration(f);
	unsigned minutes;

	if (range.unit && *text)
		return bare_duration_add(out, text, range, err);
	if (is_rate || f->type == FIELD_SIZE || field_among(f, "vm.disks"))
		return size_add(out, text, is_rate, err);
	if (field_among(f, "vm.backup_days"))
		weekdays_add(out, text);
	else if (french_time_parse(text, &minutes) && field_among(f, "backup.at"))
		str_addf(out, "%02u:%02u", minutes / 60, minutes % 60);
	else if (takes_yes_or_no(f))
		str_add(out, notation_yes_or_no(text));
	else if (field_among(f, "vm.secure_boot") && !strcmp(notation_yes_or_no(text), "no"))
		str_add(out, "off");
	else if (field_among(f, "lun.letter") && is_drive(text))
		str_addc(out, (char)toupper((unsigned char)*text));
	else
		str_add(out, text);
	return 0;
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
