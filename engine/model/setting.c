/* Settings as text: every type of field is parsed and printed here. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/address.h"
#include "engine/model/field.h"
#include "engine/model/notation.h"
#include "engine/model/setting.h"
#include "engine/model/target.h"

enum { SETTING_MAX = 16384 };

int
setting_reject(struct err *err, const char *hint, const char *fmt, ...)
{
	char what[ERR_WHAT_SIZE];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(what, sizeof what, fmt, ap);
	va_end(ap);
	err_set(err, E_INPUT, "%s", what);
	err_hint(err, "%s", hint);
	return E_INPUT;
}

int
setting_too_long(struct err *err, const char *text, size_t limit)
{
	err_set(err, E_INPUT, _("'%.40s…' is %zu bytes long, the limit is %zu"), text,
		strlen(text),
		limit);
	err_hint(err, _("Use a shorter text."));
	return E_INPUT;
}

/* A user's text must be printable UTF-8: it ends up in scripts and on screens. */
int
setting_check_text(const char *text, bool lines, struct err *err)
{
	unsigned c;
	size_t n;

	for (const char *s = text; *s; s += n) {
		n = text_decode(s, strlen(s), &c);
		if (!n) {
			err_set(err, E_INPUT, _("the text is not UTF-8"));
			err_hint(err, _("Save the file as UTF-8."));
			return E_INPUT;
		}
		if ((c < ' ' && !(lines && c == '\n')) || (c >= 0x7f && c < 0xa0)) {
			err_set(err, E_INPUT, _("the text contains a control character (%02X)"),
				c);
			err_hint(err, _("Remove it. Only spaces may separate words."));
			return E_INPUT;
		}
	}
	return 0;
}

bool
setting_is_word(const char *text)
{
	return !strchr("-_.", *text) &&
	       !text[strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.")];
}

bool
setting_word(const char **text, char word[PATH_SIZE])
{
	const char *from = *text + strspn(*text, " ");

	*text = from + strcspn(from, " ");
	snprintf(word, PATH_SIZE, "%.*s", (int)(*text - from), from);
	return *word;
}

/* Words of a list: separated by blanks or commas. Returns the length, 0 at the end. */
static size_t
word_next(const char **text)
{
	*text += strspn(*text, " ,");
	return strcspn(*text, " ,");
}

static int
choice_index(const char *const *choices, const char *word, size_t n)
{
	for (int i = 0; choices[i]; i++)
		if (strlen(choices[i]) == n && strncasecmp(choices[i], word, n) == 0)
			return i;
	return -1;
}

/* Short words are near to their opposites: "on" and "off", "unsafe" and "safe". */
static bool
is_misspelling(const char *given, const char *word, unsigned distance)
{
	return 2 * distance < strlen(given) && 2 * distance < strlen(word) &&
	       str_starts(given, "un") == str_starts(word, "un");
}

/* The hint lists what there is, the nearest first when one is near. */
static int
choice_reject(const struct field *f, const char *word, size_t n, struct err *err)
{
	CLEAN_STR all = STR_INIT(200);
	CLEAN_STR given = STR_INIT(80);
	const char *near = NULL;
	unsigned best = 3;

	str_addn(&given, word, n < 80 ? n : 80);
	for (int i = 0; f->choices[i]; i++) {
		unsigned d = str_distance(str_text(&given), f->choices[i], 2);

		if (d < best && is_misspelling(str_text(&given), f->choices[i], d)) {
			best = d;
			near = f->choices[i];
		}
		str_addf(&all, "%s%s", i ? ", " : "", f->choices[i]);
	}
	err_set(err, E_INPUT, _("'%s' is not one of %s"), str_text(&given), str_text(&all));
	if (near)
		err_suggest(err, str_text(&given), near);
	else
		err_hint(err, _("Write one of: %s."), str_text(&all));
	return E_INPUT;
}

void
size_print(uint64_t bytes, struct str *out)
{
	static const char *const units[] = { "", " KiB", " MiB", " GiB", " TiB", " PiB" };
	size_t u = 0;

	while (bytes && bytes % 1024 == 0 && u + 1 < sizeof units / sizeof units[0]) {
		bytes /= 1024;
		u++;
	}
	str_addf(out, "%" PRIu64 "%s", bytes, units[u]);
}

static int
put_text(const struct field *f, void *at, const char *text, struct err *err)
{
	int choice = f->choices ? choice_index(f->choices, text, strlen(text)) : -1;

	if (f->choices && choice < 0)
		return choice_reject(f, text, strlen(text), err);
	if (strlen(text) >= f->size)
		return setting_too_long(err, text, f->size - 1);
	str_put(at, f->size, f->choices ? f->choices[choice] : text);
	return 0;
}

static void
show_text(const struct field *f, const void *at, struct str *out)
{
	(void)f;
	str_add(out, at);
}

/* A path may hold anything, but this has never been meant as one. */
static int
put_path(const struct field *f, void *at, const char *text, struct err *err)
{
	size_t n = strlen(text);

	if (strstr(text, " # "))
		return setting_reject(err, _("Put comments on lines of their own."),
				      _("'%.80s' is followed by a comment"), text);
	/* The VM folder is compared with the kernel's mount points, which have no final slash. */
	while (f->section == SECTION_HYPERVISOR && n > 1 && text[n - 1] == '/')
		n--;
	CLEANUP(freep) char *path = xstrndup(text, n);
	return put_text(f, at, path, err);
}

static int
put_name(const struct field *f, void *at, const char *text, struct err *err)
{
	if (strchr(text, '/') || strchr(text, '\\') || strchr("-. ", text[0]) ||
	    str_ends(text, " "))
		return setting_reject(
			err,
			_("A name cannot contain '/' or '\\', or begin with '-', '.' or a space."),
			_("'%.80s' is not a valid name"), text);
	return put_text(f, at, text, err);
}

bool
setting_is_host(const char *text)
{
	struct addr a;
	size_t n;

	if (addr_parse(text, &a))
		return a.prefix < 0;
	for (const char *label = text; strlen(text) <= 253; label += n + 1) {
		n = strspn(label,
			   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_");
		if (n == 0 || n > 63 || label[0] == '-' || label[n - 1] == '-')
			return false;
		if (!label[n])
			/* All digits at the end: a mistyped address, never a name. */
			return label[strspn(label, "0123456789")] != '\0';
		if (label[n] != '.')
			return false;
	}
	return false;
}

static int
put_host(const struct field *f, void *at, const char *text, struct err *err)
{
	if (!setting_is_host(text))
		return setting_reject(err, _("Examples: srv-clust.cluster.lan, 192.168.1.100."),
				      _("'%.80s' is not a host name or address"), text);
	return put_text(f, at, text, err);
}

static int
put_addr(const struct field *f, void *at, const char *text, struct err *err)
{
	struct addr a;

	if (!addr_parse(text, &a))
		return setting_reject(err,
				      _("Write an IPv4 or IPv6 address, such as 192.168.1.100."),
				      _("'%.80s' is not an address"), text);
	if (a.prefix >= 0)
		return setting_reject(err, _("Remove the '/' and what follows."),
				      _("'%.80s' must be an address without a prefix length"),
				      text);
	if (!addr_is_unicast(&a))
		return setting_reject(err,
				      _("Loopback, multicast and zero addresses cannot be used."),
				      _("'%.80s' is not a host address"), text);
	return put_text(f, at, text, err);
}

static int
put_cidr(const struct field *f, void *at, const char *text, struct err *err)
{
	struct addr a;

	if (!addr_parse(text, &a))
		return setting_reject(err, _("Example: 192.168.1.0/24."),
				      _("'%.80s' is not an address with a prefix length"), text);
	if (a.prefix < 0)
		return setting_reject(err, _("Example: 192.168.1.0/24."),
				      _("'%.80s' has no prefix length"), text);
	return put_text(f, at, text, err);
}

/* What a NAS calls its target counts as it writes it; model_validate() knows whether it is one. */
static bool
text_is_iqn(const char *text, bool capitals)
{
	/* RFC 7143, 4.2.7: iqn.yyyy-mm.reversed.domain[:text], lower case, or eui./naa. */
	size_t n = strlen(text);

	if (strspn(text, capitals ? "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.:"
				  : "abcdefghijklmnopqrstuvwxyz0123456789-.:") != n)
		return false;
	if (str_starts(text, "iqn."))
		return strspn(text + 4, "0123456789") == 4 && text[8] == '-' &&
		       strspn(text + 9, "0123456789") == 2 && text[11] == '.' && text[12] &&
		       text[12] != '.' && text[12] != ':' && n < IQN_SIZE;
	return (str_starts(text, "eui.") && n == 20) ||
	       (str_starts(text, "naa.") && (n == 20 || n == 36));
}

static int
put_iqn(const struct field *f, void *at, const char *text, struct err *err)
{
	if (!text_is_iqn(text, f->section == SECTION_TARGET && !strcmp(f->key, "iqn")))
		return setting_reject(err,
				      _("Write it in lower case, such as iqn.2026-11.lan.cluster:nas."),
				      _("'%.80s' is not an iSCSI name"), text);
	return put_text(f, at, text, err);
}

static int
put_wwid(const struct field *f, void *at, const char *text, struct err *err)
{
	(void)f;
	if (wwid_parse(text, at))
		return 0;
	return setting_reject(err, _("Write its 16 or 32 hexadecimal digits."),
			      _("'%.80s' is not a WWID"), text);
}

static int
put_size(const struct field *f, void *at, const char *text, struct err *err)
{
	uint64_t bytes;

	if (!size_parse(text, &bytes))
		return setting_reject(err,
				      _("Write a number and a unit: 64 MiB, 1.5 GiB, 2 TiB."),
				      _("'%.80s' is not a size"), text);
	if (bytes < f->min || (f->max && bytes > f->max)) {
		CLEAN_STR range = STR_INIT(64);

		size_print(f->min, &range);
		str_add(&range, " … ");
		size_print(f->max, &range);
		err_set(err, E_INPUT, _("'%.80s' is outside the range %s"), text, str_text(&range));
		err_hint(err, _("Choose a size within these limits."));
		return E_INPUT;
	}
	memcpy(at, &bytes, sizeof bytes);
	return 0;
}

static void
show_size(const struct field *f, const void *at, struct str *out)
{
	uint64_t bytes;

	(void)f;
	memcpy(&bytes, at, sizeof bytes);
	if (bytes)
		size_print(bytes, out);
}

static int
put_number(const struct field *f, void *at, const char *text, struct err *err)
{
	uint64_t max = f->max ? f->max : f->size == 2 ? UINT16_MAX : UINT32_MAX;
	uint64_t n;

	if (!str_to_u64(text, &n))
		return setting_reject(err, _("Write digits only."), _("'%.80s' is not a number"),
				      text);
	if (n < f->min || n > max) {
		err_set(err, E_INPUT, _("%llu is outside the range %llu … %llu"),
			(unsigned long long)n,
			(unsigned long long)f->min, (unsigned long long)max);
		err_hint(err, _("Choose a number within these limits."));
		return E_INPUT;
	}
	if (f->size == sizeof(uint16_t))
		memcpy(at, &(uint16_t){ (uint16_t)n }, sizeof(uint16_t));
	else
		memcpy(at, &(uint32_t){ (uint32_t)n }, sizeof(uint32_t));
	return 0;
}

static void
show_number(const struct field *f, const void *at, struct str *out)
{
	uint32_t wide = 0;
	uint16_t narrow = 0;

	if (f->size == sizeof narrow)
		memcpy(&narrow, at, sizeof narrow);
	else
		memcpy(&wide, at, sizeof wide);
	/* Without a default, 0 means that the setting is not given. */
	if (wide + narrow || f->required || f->fallback)
		str_addf(out, "%" PRIu32, wide + narrow);
}

static int
put_bool(const struct field *f, void *at, const char *text, struct err *err)
{
	bool yes = strcasecmp(text, "yes") == 0;

	(void)f;
	if (!yes && strcasecmp(text, "no") != 0)
		return setting_reject(err, _("Write yes or no."), _("'%.80s' is not yes or no"),
				      text);
	memcpy(at, &yes, sizeof yes);
	return 0;
}

static void
show_bool(const struct field *f, const void *at, struct str *out)
{
	(void)f;
	str_add(out, *(const bool *)at ? "yes" : "no");
}

static int
put_choice(const struct field *f, void *at, const char *text, struct err *err)
{
	int i = choice_index(f->choices, text, strlen(text));

	if (i < 0)
		return choice_reject(f, text, strlen(text), err);
	memcpy(at, &i, sizeof i);
	return 0;
}

static void
show_choice(const struct field *f, const void *at, struct str *out)
{
	int i;

	memcpy(&i, at, sizeof i);
	str_add(out, f->choices[i]);
}

static int
put_roles(const struct field *f, void *at, const char *text, struct err *err)
{
	unsigned bits = 0;
	size_t n;

	for (; (n = word_next(&text)); text += n) {
		int i = choice_index(f->choices, text, n);

		if (i < 0)
			return choice_reject(f, text, n, err);
		bits |= 1u << i;
	}
	memcpy(at, &bits, sizeof bits);
	return 0;
}

static void
show_roles(const struct field *f, const void *at, struct str *out)
{
	unsigned bits;
	const char *gap = "";

	memcpy(&bits, at, sizeof bits);
	for (int i = 0; f->choices[i]; i++) {
		if (!(bits & 1u << i))
			continue;
		str_addf(out, "%s%s", gap, f->choices[i]);
		gap = " ";
	}
}

/* Those whose values have a name each are in items.c. */
static const struct setting_type {
	int (*put)(const struct field *f, void *at, const char *text, struct err *err);
	void (*show)(const struct field *f, const void *at, struct str *out);
} setting_types[] = {
	[FIELD_TEXT] = { put_text, show_text },	   [FIELD_NAME] = { put_name, show_text },
	[FIELD_HOST] = { put_host, show_text },	   [FIELD_ADDR] = { put_addr, show_text },
	[FIELD_CIDR] = { put_cidr, show_text },	   [FIELD_IQN] = { put_iqn, show_text },
	[FIELD_PATH] = { put_path, show_text },	   [FIELD_SIZE] = { put_size, show_size },
	[FIELD_U16] = { put_number, show_number }, [FIELD_U32] = { put_number, show_number },
	[FIELD_BOOL] = { put_bool, show_bool },
	[FIELD_CHOICE] = { put_choice, show_choice },
	[FIELD_ROLES] = { put_roles, show_roles },
	[FIELD_WWID] = { put_wwid, show_text },
};

static int
put_list(const struct field *f, void *at, const char *text, struct err *err)
{
	CLEANUP(freep) char *all = xcalloc(1, f->size);
	struct field one = *f;

	one.size = f->size / f->list;
	for (size_t i = 0, n; (n = word_next(&text)) || !i; text += n, i++) {
		CLEANUP(freep) char *word = xstrndup(text, n), *bare = notation_unquote(word);

		if (i == f->list)
			return setting_reject(err, _("Shorten the list."),
					      _("the list has more than %zu entries"), f->list);
		if (setting_types[f->type].put(&one, all + i * one.size, bare ? bare : word, err))
			return E_INPUT;
	}
	memcpy(at, all, f->size);
	return 0;
}

static void
show_list(const struct field *f, const char *at, struct str *out)
{
	for (size_t i = 0; i < f->list && *at; i++, at += f->size / f->list)
		str_addf(out, "%s%s", i ? " " : "", at);
}

void
field_get(const struct field *f, const void *object, struct str *out)
{
	if (f->prefix)
		items_get(f, object, out);
	else if (f->list)
		show_list(f, (const char *)object + f->offset, out);
	else
		setting_types[f->type].show(f, (const char *)object + f->offset, out);
}

bool
field_equal(const struct field *f, const void *a, const void *b)
{
	CLEAN_STR one = STR_INIT(SETTING_MAX);
	CLEAN_STR other = STR_INIT(SETTING_MAX);

	if (f->prefix)
		return items_equal(f, a, b);
	field_get(f, a, &one);
	field_get(f, b, &other);
	return strcmp(str_text(&one), str_text(&other)) == 0;
}

static int
field_put(const struct field *f, struct model *m, void *object, const char *text, struct err *err)
{
	if (!*text && field_is_required(f, m, object)) {
		err_set(err, E_INPUT, _("a value is missing"));
		err_hint(err, "%s", _(f->help));
		return E_INPUT;
	}
	if (!*text)
		text = field_fallback(f, m);
	if (!*text) {
		memset((char *)object + f->offset, 0, f->size);
		return 0;
	}
	if (f->check && f->check(m, object, text, err))
		return E_INPUT;
	if (f->list)
		return put_list(f, (char *)object + f->offset, text, err);
	return setting_types[f->type].put(f, (char *)object + f->offset, text, err);
}

static int
field_read(const struct field *f, struct model *m, void *object, const char *text, struct err *err)
{
	CLEAN_STR usual = STR_INIT(SETTING_MAX);

	if (notation_add(&usual, f, text, err))
		return E_INPUT;
	return field_put(f, m, object, str_text(&usual), err);
}

/* Quotes around a value are dropped, unless it is free text, of which they may be a part. */
int
field_set(const struct field *f, struct model *m, void *object, const char *text, struct err *err)
{
	CLEAN_STR bare = STR_INIT(SETTING_MAX);
	size_t n;

	if (setting_check_text(text, f->prefix != NULL, err))
		return E_INPUT;
	if (f->prefix)
		return items_set(f, object, text, err);
	/* A file cannot hold blanks at the ends, so a form must not either. */
	text += strspn(text, " ");
	for (n = strlen(text); n && text[n - 1] == ' ';)
		n--;
	str_addn(&bare, text, n);
	if (bare.cut)
		return setting_too_long(err, text, SETTING_MAX);
	CLEANUP(freep) char *inner = notation_unquote(str_text(&bare));

	if (inner && f->type != FIELD_PATH && !field_read(f, m, object, bare.s, NULL))
		return 0;
	return field_read(f, m, object, inner ? inner : str_text(&bare), err);
}
