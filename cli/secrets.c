/* Reading passwords from a file or a descriptor, and forgetting them again. A value never stands
 * in an error. */
#include "cli/secrets.h"

#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/redact.h"
#include "base/str.h"
#include "base/text.h"
#include "base/vec.h"

enum { FILE_MAX = 64 << 10 };

struct secret {
	const char *name, *value; /* in the text */
};

struct secrets {
	char *text; /* the whole file, cut into strings; FILE_MAX + 1 bytes */
	VEC(struct secret) list;
	struct secrets *next; /* of all that are loaded */
};

static struct secrets *loaded;

static void
secrets_wipe_all(void)
{
	for (struct secrets *s = loaded; s; s = s->next)
		explicit_bzero(s->text, FILE_MAX + 1);
}

struct secrets *
secrets_free(struct secrets *s)
{
	struct secrets **link = &loaded;

	if (!s)
		return NULL;
	while (*link && *link != s)
		link = &(*link)->next;
	if (*link)
		*link = s->next;
	explicit_bzero(s->text, FILE_MAX + 1);
	free(s->text);
	vec_free(&s->list);
	free(s);
	return NULL;
}

const char *
secrets_get(const struct secrets *s, const char *name)
{
	const struct secret *one;

	if (s)
		vec_each(one, &s->list)
			if (strcmp(one->name, name) == 0)
				return one->value;
	return NULL;
}

static bool
is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\r';
}

/* Cuts the blanks off both ends, in place. */
static char *
trim(char *s)
{
	size_t n;

	while (is_blank(*s))
		s++;
	n = strlen(s);
	while (n && is_blank(s[n - 1]))
		s[--n] = '\0';
	return s;
}

static int
line_error(struct err *err, const char *spec, int line, const char *what, const char *hint)
{
	err_set(err, E_INPUT, "%s:%d: %s", spec, line, what);
	err_hint(err, "%s", hint ? hint : _("Write one NAME = VALUE per line."));
	return E_INPUT;
}

/* The text is valid UTF-8. */
static bool
text_has(const char *s, bool (*is_such)(unsigned c))
{
	unsigned c;

	for (size_t n; (n = text_decode(s, strnlen(s, 4), &c)); s += n)
		if (is_such(c))
			return true;
	return false;
}

static bool
is_line_end(unsigned c)
{
	return c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
}

static bool
is_invisible(unsigned c)
{
	return c != '\t' && text_columns(c) < 0;
}

static bool
is_typographic_quote(unsigned c)
{
	return (c >= 0x2018 && c <= 0x201f) || c == 0xab || c == 0xbb || c == 0x2039 || c == 0x203a;
}

static bool
is_special_space(unsigned c)
{
	return c == 0xa0 || (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x3000;
}

static bool
is_separate_accent(unsigned c)
{
	return c >= 0x300 && c < 0x370;
}

/* Steps may ask for secrets of any name, so only a near miss of a built-in one is reported. */
static const char *
name_warning(const char *name)
{
	static const char *const starts[] = { "domain.admin", "chap.", "starwind.", "fence.",
					      "login:", "sudo:", "key:", "backup.password" };

	if (str_starts(name, "export "))
		return _("unknown secret name: remove 'export'");
	for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
		if (!strncasecmp(name, starts[i], strlen(starts[i])) &&
		    !str_starts(name, starts[i]))
			return _("unknown secret name: check upper and lower case");
	return NULL;
}

/* Why a value without double quotes may not be what its writer meant, or NULL. A new domain or
 * repository would get a password that nobody knows. */
static const char *
value_doubt(const char *value)
{
	size_t n = strlen(value);

	if (strstr(value, " #") || strstr(value, "\t#") || strstr(value, " ; "))
		return _("the secret is followed by what looks like a comment");
	if (n > 1 && value[0] == '\'' && value[n - 1] == '\'')
		return _("the secret is between single quotes");
	if (text_has(value, is_typographic_quote))
		return _("the secret contains a typographic quote");
	if (text_has(value, is_special_space))
		return _("the secret contains a no-break space or another special space");
	if (text_has(value, is_separate_accent))
		return _("the secret contains an accent that is stored apart from its letter");
	return NULL;
}

static int
line_take(struct secrets *s, const char *spec, int line, char *text, struct str *warning,
	  struct err *err)
{
	char *equals = strchr(text, '='), *name, *value;
	const char *doubt;
	size_t n;

	text = trim(text);
	if (text_has(text, is_line_end))
		return line_error(err, spec, line, _("this line does not end with LF or CRLF"),
				  _("Save it with LF or CRLF line endings."));
	if (!*text || *text == '#' || *text == ';')
		return 0;
	if (text_has(text, is_invisible))
		return line_error(err, spec, line, _("this line contains an invisible character"),
				  _("Type the line again instead of pasting it."));
	if (!equals)
		return line_error(err, spec, line, _("missing '='"), NULL);
	*equals = '\0';
	name = trim(text);
	value = trim(equals + 1);
	n = strlen(value);
	if (text_has(name, is_special_space))
		return line_error(err, spec, line,
				  _("the name contains a no-break space or another special space"),
				  _("Type the line again instead of pasting it."));
	if (n > 1 && value[0] == '"' && value[n - 1] == '"') {
		value[n - 1] = '\0';
		value++;
	} else if ((doubt = value_doubt(value))) {
		return line_error(err, spec, line, doubt,
				  _("Correct it, or put the secret between straight double quotes if it is meant that way."));
	}
	if (!*name)
		return line_error(err, spec, line, _("missing name before '='"), NULL);
	if (!*value)
		return line_error(err, spec, line, _("missing value after '='"), NULL);
	if (secrets_get(s, name))
		return line_error(err, spec, line, _("duplicate name"), NULL);
	if (warning && (doubt = name_warning(name)))
		str_addf(warning, "%s%s:%d: %s", warning->len ? "; " : "", spec, line, doubt);
	vec_push(&s->list, ((struct secret){ name, value }));
	redact_register(value);
	return 0;
}

static int
text_parse(struct secrets *s, const char *spec, struct str *warning, struct err *err)
{
	char *rest = s->text, *text;
	int line = 0, code;

	while ((text = strsep(&rest, "\n"))) {
		code = line_take(s, spec, ++line, text, warning, err);
		if (code)
			return code;
	}
	return 0;
}

static int
text_read(struct secrets *s, const char *spec, int fd, struct err *err)
{
	size_t n = 0;
	ssize_t got;

	while ((got = read(fd, s->text + n, FILE_MAX + 1 - n)) != 0) {
		if (got < 0 && errno == EINTR)
			continue;
		if (got < 0)
			return err_sys(err, errno, _("cannot read '%s'"), spec);
		n += (size_t)got;
		if (n > FILE_MAX)
			return err_set(err, E_INPUT, _("'%s' is longer than %d KiB"), spec,
				       FILE_MAX >> 10);
	}
	struct str text = { .s = s->text, .len = n };
	int line = text_from_bytes(&text, err);

	if (line)
		err_prefix(err, "%s:%d", spec, line);
	return line ? E_INPUT : 0;
}

static int
fd_parse(const char *spec, struct err *err)
{
	uint64_t fd;

	if (!str_to_u64(spec + 3, &fd) || fd > INT32_MAX) {
		err_set(err, E_INPUT, _("'%s' is not a file descriptor"), spec);
		err_hint(err, _("Use fd:N, where N is an open file descriptor."));
		return -1;
	}
	return (int)fd;
}

static int
spec_open(const char *spec, struct str *warning, struct err *err)
{
	struct stat st;
	int fd;

	if (str_starts(spec, "fd:"))
		return fd_parse(spec, err);
	fd = open(spec, O_RDONLY | O_CLOEXEC | O_NOCTTY);
	if (fd < 0 || fstat(fd, &st) < 0) {
		err_sys(err, errno, _("cannot open '%s'"), spec);
		err_hint(err, _("--secrets takes a file of NAME = VALUE lines, or fd:N."));
	} else if (!S_ISREG(st.st_mode) && !S_ISFIFO(st.st_mode)) {
		err_set(err, E_INPUT, _("'%s' is neither a file nor a pipe"), spec);
		close(fd);
		fd = -1;
	} else if (S_ISREG(st.st_mode) && (st.st_mode & 077) && warning) {
		str_addf(warning, _("'%s' is readable by other users; protect it with 'chmod 600'"),
			 spec);
	}
	return fd;
}

struct secrets *
secrets_load(const char *spec, struct str *warning, struct err *err)
{
	static bool at_exit;
	int fd = spec_open(spec, warning, err), code;
	struct secrets *s;

	if (fd < 0)
		return NULL;
	s = xcalloc(1, sizeof *s);
	s->text = xcalloc(1, FILE_MAX + 1);
	s->next = loaded;
	loaded = s;
	if (!at_exit)
		atexit(secrets_wipe_all);
	at_exit = true;
	code = text_read(s, spec, fd, err);
	if (fd > STDERR_FILENO)
		close(fd);
	if (!code)
		code = text_parse(s, spec, warning, err);
	return code ? secrets_free(s) : s;
}
