/* The filters of a command text's placeholders. */
#include "engine/plan/commandfilter.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

static void
filter_ip(const char *s, const char *arg, struct str *out)
{
	(void)arg;
	str_addn(out, s, strcspn(s, "/"));
}

static void
filter_bits(const char *s, const char *arg, struct str *out)
{
	(void)arg;
	str_add(out, strchr(s, '/') ? strchr(s, '/') + 1 : "");
}

static void
filter_family(const char *s, const char *arg, struct str *out)
{
	(void)arg;
	str_add(out, !*s ? "" : strchr(s, ':') ? "6" : "4");
}

static void
filter_host(const char *s, const char *arg, struct str *out)
{
	(void)arg;
	str_addf(out, strchr(s, ':') ? "[%s]" : "%s", s);
}

static void
filter_case(const char *s, const char *arg, struct str *out)
{
	for (; *s; s++)
		str_addc(out, (char)(*arg == 'A' ? toupper : tolower)((unsigned char)*s));
}

/* The LUNs a-b and a_b must not share a variable. */
static void
filter_variable(const char *s, const char *arg, struct str *out)
{
	(void)arg;
	for (; *s; s++)
		str_add(out, *s == '_' ? "__" : *s == '-' ? "_" : (char[]){ *s, 0 });
}

/* arg: the character to replace, then its replacement. */
static void
filter_replace(const char *s, const char *arg, struct str *out)
{
	for (; *s; s++)
		str_addc(out, *s == arg[0] ? arg[1] : *s);
}

static void
filter_word(const char *s, const char *arg, struct str *out)
{
	s += strspn(s, " ");
	for (int i = 1; *s && i < strtol(arg, NULL, 10); i++) {
		s += strcspn(s, " ");
		s += strspn(s, " ");
	}
	str_addn(out, s, strcspn(s, " "));
}

static void
filter_rest(const char *s, const char *arg, struct str *out)
{
	(void)arg;
	str_add(out, strchr(s, ' ') ? strchr(s, ' ') + 1 : "");
}

static void
filter_count(const char *s, const char *arg, struct str *out)
{
	size_t n = 0;

	(void)arg;
	for (; *s; s++)
		n += *s != ' ' && (s[1] == ' ' || !s[1]);
	str_addf(out, "%zu", n);
}

static void
filter_xml(const char *s, const char *arg, struct str *out)
{
	static const char special[] = "&<>\"";
	static const char *const entities[] = { "&amp;", "&lt;", "&gt;", "&quot;" };

	(void)arg;
	for (; *s; s++)
		if (strchr(special, *s))
			str_add(out, entities[strchr(special, *s) - special]);
		else
			str_addc(out, *s);
}

/* The plugs of the table `fences` have "\040" for a blank. */
static void
filter_blanks(const char *s, const char *arg, struct str *out)
{
	for (; *s; s += str_starts(s, arg) ? strlen(arg) : 1)
		str_addc(out, str_starts(s, arg) ? ' ' : *s);
}

static void
filter_hostname(const char *s, const char *arg, struct str *out)
{
	for (const char *c = s; *c; c++)
		if (!isalnum((unsigned char)*c) && !strchr(arg, *c))
			return;
	str_add(out, s);
}

/* The same as plain_name of steps/lib/engine.sh, which uses cksum(1). */
static void
filter_id(const char *s, const char *arg, struct str *out)
{
	size_t n = strlen(s), plain = 0;

	while (isalnum((unsigned char)s[plain]) || s[plain] == '-' || s[plain] == '_')
		plain++;
	if (n && *s != '-' && plain == n && n <= strtoul(arg, NULL, 10))
		str_add(out, s);
	else
		str_addf(out, "x%u", posix_cksum(s));
}

/* The name of an address's PTR record; with arg "zone", that of its /24 or /64 zone. */
static void
filter_reverse(const char *s, const char *arg, struct str *out)
{
	unsigned char bytes[16];

	if (inet_pton(AF_INET, s, bytes) == 1) {
		for (int i = *arg ? 2 : 3; i >= 0; i--)
			str_addf(out, "%d.", bytes[i]);
		str_add(out, "in-addr.arpa");
	} else if (inet_pton(AF_INET6, s, bytes) == 1) {
		for (int i = *arg ? 7 : 15; i >= 0; i--)
			str_addf(out, "%x.%x.", bytes[i] & 15u, bytes[i] / 16u);
		str_add(out, "ip6.arpa");
	}
}

static const struct {
	const char *name;
	void (*fn)(const char *s, const char *arg, struct str *out);
	const char *arg; /* NULL = the number that follows the name */
} filters[] = {
	{ "ip", filter_ip, "" },	    { "bits", filter_bits, "" },
	{ "family", filter_family, "" },    { "host", filter_host, "" },
	{ "upper", filter_case, "A" },	    { "lower", filter_case, "a" },
	{ "commas", filter_replace, " ," }, { "semicolons", filter_replace, " ;" },
	{ "labels", filter_replace, ". " }, { "variable", filter_variable, "" },
	{ "words", filter_replace, "  " },  { "word", filter_word, NULL },
	{ "rest", filter_rest, "" },	    { "count", filter_count, "" },
	{ "xml", filter_xml, "" },	    { "id", filter_id, NULL },
	{ "parts", filter_replace, "/ " },  { "underscores", filter_replace, "_ " },
	{ "colons", filter_replace, ": " }, { "blanks", filter_blanks, "\\040" },
	{ "hostname", filter_hostname, ".-" },
	{ "ptr", filter_reverse, "" },	    { "zone", filter_reverse, "zone" },
};

bool
commandfilter_apply(const char *name, struct str *value)
{
	size_t n = strcspn(name, "0123456789");

	for (size_t i = 0; i < sizeof filters / sizeof *filters; i++) {
		struct str out = STR_INIT(value->max);

		if (strlen(filters[i].name) != n || strncmp(filters[i].name, name, n) != 0 ||
		    !filters[i].arg == !name[n])
			continue;
		if (!value->max) /* the caller only asks whether it exists */
			return true;
		filters[i].fn(str_text(value), filters[i].arg ? filters[i].arg : name + n, &out);
		str_done(value);
		*value = out;
		return true;
	}
	return false;
}
