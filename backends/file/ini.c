/* Reads ini files strictly. inih splits keys from values and strips blanks. Its builds differ in
 * the longest line, in comments after a value and in indented lines, so it is given none of these.
 *
 * The rest is done here, because inih cannot do it:
 * - Section headers. inih cuts them at 49 bytes or at the first ']', ignores text after them and
 *   does not report a section without keys.
 * - Every error with its line and cause. inih returns only the number of the first bad line.
 * - Checks for control characters, duplicates and limits.
 * - A ':' belongs to the key, as in nic.eth0:1. inih always splits there.
 * - Indented lines continue a value, even with '#' or ';'. An empty line or a comment ends it. */
#include "backends/file/ini.h"

#include <ini.h>
#include <stdio.h>
#include <string.h>

#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/text.h"
#include "base/vec.h"

/* These replace ':' and ';' in a key while inih has the line. No file can contain them. */
enum { KEY_COLON = 0x01, KEY_SEMICOLON = 0x02 };

struct seen {
	uint64_t hash;
	int line;
};

struct seen_list {
	struct seen *at;
	size_t n, cap;
};

struct scan {
	const char *at, *end; /* what is left of the text */
	int line;             /* the one at hand */
	bool in_section;      /* a header was read, well formed or not */
	bool in_value;        /* an indented line would continue something */
	const char *tail;     /* the end of the line's value, which inih was not given */
	size_t tail_len;

	const struct ini_sink *sink;
	ini_fold_fn fold; /* may be NULL */
	struct notes notes;
	void *ctx; /* of the sink */

	char section[INI_KEY_MAX + 1];
	struct str name;
	bool skip; /* keys of this section are not handed on */
	char key[INI_KEY_MAX + 1]; /* "" = none open */
	struct str value;
	int first, last;
	struct seen_list sections;
	struct seen_list keys; /* of the section at hand */
};

/* Blanks at both ends off. */
static const char *
trim(const char *text, size_t *n)
{
	while (*n && (text[*n - 1] == ' ' || text[*n - 1] == '\t'))
		--*n;
	while (*n && (*text == ' ' || *text == '\t')) {
		text++;
		--*n;
	}
	return text;
}

/* Nothing of a line that fails here is used. */
static bool
line_check_bytes(struct scan *s, const char *text, size_t n)
{
	unsigned c;
	size_t len;

	for (size_t i = 0; i < n; i += len) {
		len = text_decode(text + i, n - i, &c);
		if ((c < ' ' && c != '\t') || (c >= 0x7f && c < 0xa0)) {
			notes_add(&s->notes, s->line,
				  c == '\r' ? _("Save it with LF or CRLF line endings.")
					    : _("Remove it."),
				  _("this line contains a control character (%02X)"), c);
			return false;
		}
	}
	return true;
}

/* The line where the same was said before, or 0, and then it is remembered. */
static int
seen_before(struct seen_list *list, const char *text, int line)
{
	struct seen now = { hash64(text, strlen(text)), line };
	const struct seen *before;

	vec_each(before, list)
		if (before->hash == now.hash)
			return before->line;
	vec_push(list, now);
	return 0;
}

static void
duplicate_note(struct scan *s, struct err *err)
{
	err_hint(err, _("Keep one of the two."));
	err->flaw = FLAW_DUPLICATE;
	notes_put(&s->notes, s->first, err);
}

static bool
section_is_new(struct scan *s)
{
	CLEAN_STR id = STR_INIT(INI_VALUE_MAX + 64);
	int before;

	if (s->sections.n == INI_SECTIONS_MAX) {
		notes_add(&s->notes, s->first, _("Remove unused sections."),
			  _("more than %d sections in one file"), INI_SECTIONS_MAX);
		vec_push(&s->sections, ((struct seen){ 0, s->first }));
	}
	if (s->sections.n > INI_SECTIONS_MAX)
		return false;
	str_addf(&id, "%s %s", s->section, str_text(&s->name));
	before = seen_before(&s->sections, str_text(&id), s->first);
	if (!before)
		return true;
	struct err err = { 0 };

	err_set(&err, E_INPUT, _("section [%s] is already defined on line %d"),
		str_text(&s->name)[0] ? str_text(&id) : s->section, before);
	duplicate_note(s, &err);
	return false;
}

static bool
key_is_new(struct scan *s)
{
	int before;

	if (s->keys.n >= INI_KEYS_MAX) {
		if (s->keys.n == INI_KEYS_MAX)
			notes_add(&s->notes, s->first, _("Remove unused keys."),
				  _("more than %d keys in one section"), INI_KEYS_MAX);
		vec_push(&s->keys, ((struct seen){ 0, s->first }));
		s->skip = true;
		return false;
	}
	before = seen_before(&s->keys, s->key, s->first);
	if (!before)
		return true;
	struct err err = { 0 };

	err_set(&err, E_INPUT, _("'%s' is already set on line %d"), s->key, before);
	duplicate_note(s, &err);
	return false;
}

static void
section_begin(struct scan *s)
{
	if (s->fold)
		s->fold(s->section, NULL);
	s->first = s->line;
	vec_free(&s->keys);
	s->skip = !section_is_new(s) ||
		  !s->sink->section(s->ctx, s->section, str_text(&s->name), s->line);
}

static void
line_header(struct scan *s, const char *text, size_t n)
{
	size_t len = n - 1;
	size_t kind;
	const char *name;

	while (len && text[len] != ']')
		len--;
	if (!len) {
		notes_add(&s->notes, s->line, _("Write it as [section name]."),
			  _("the section header has no closing ']'"));
		return;
	}
	if (len + 1 < n) {
		notes_add(&s->notes, s->line, _("Put comments on lines of their own."),
			  _("unexpected text after the section's ']'"));
		return;
	}
	len--;
	text = trim(text + 1, &len);
	for (kind = 0; kind < len && text[kind] != ' ' && text[kind] != '\t';)
		kind++;
	if (!kind || kind > INI_KEY_MAX) {
		notes_add(&s->notes, s->line, _("Write it as [section name]."),
			  kind ? _("the section's first word is too long")
			       : _("the section has no name"));
		return;
	}
	len -= kind;
	name = trim(text + kind, &len);
	if (len > INI_VALUE_MAX) {
		notes_add(&s->notes, s->line, _("Use a shorter text."),
			  _("the section's name is longer than %d bytes"), INI_VALUE_MAX);
		return;
	}
	snprintf(s->section, sizeof s->section, "%.*s", (int)kind, text);
	str_clear(&s->name);
	str_addn(&s->name, name, len);
	section_begin(s);
}

/* The open key has all of its value. */
static void
scan_flush(struct scan *s)
{
	struct ini_entry entry = { s->section,	       str_text(&s->name), s->key,
				   str_text(&s->value), s->first,	  s->last };

	if (s->value.cut)
		notes_add(&s->notes, s->first, _("Use a shorter text."),
			  _("the value is longer than %d bytes"), INI_VALUE_MAX);
	else if (s->key[0] && !s->skip && key_is_new(s))
		s->sink->key(s->ctx, &entry);
	s->key[0] = '\0';
	str_done(&s->value);
	s->value = STR_INIT(INI_VALUE_MAX);
}

/* An empty first line is no line: "key =" and the text below. */
static void
value_add(struct scan *s, const char *text, size_t n)
{
	if (s->value.len)
		str_addc(&s->value, '\n');
	str_addn(&s->value, text, n);
	s->last = s->line;
}

static void
chars_replace(char *text, char from, char to)
{
	while ((text = strchr(text, from)))
		*text++ = to;
}

/* inih's handler: called for a key's line. */
static int
scan_entry(void *user, const char *section, const char *name, const char *value)
{
	struct scan *s = user;

	(void)section;
	snprintf(s->key, sizeof s->key, "%s", name);
	chars_replace(s->key, KEY_COLON, ':');
	chars_replace(s->key, KEY_SEMICOLON, ';');
	if (s->fold)
		s->fold(s->section, s->key);
	s->first = s->line;
	s->in_value = true;
	value_add(s, value, strlen(value));
	if (!*value)
		s->tail = trim(s->tail, &s->tail_len);
	str_addn(&s->value, s->tail, s->tail_len);
	return 1;
}

static bool
key_check(struct scan *s, const char *key, size_t n)
{
	if (!n)
		notes_add(&s->notes, s->line, _("Write 'key = value'."),
			  _("there is no key before the '='"));
	else if (n > INI_KEY_MAX)
		notes_add(&s->notes, s->line, _("Write 'key = value'."),
			  _("the key is %zu bytes long, the limit is %d"), n, INI_KEY_MAX);
	else if (!s->in_section)
		notes_add(&s->notes, s->line, _("Begin with a section header, such as [cluster]."),
			  _("'%.*s' comes before the first section"), (int)n, key);
	else
		return true;
	return false;
}

/* Copies a setting to inih's buffer, up to the value's first ';' and as far as it fits. */
static void
line_setting(struct scan *s, const char *text, size_t n, char *buf, size_t size)
{
	const char *equals = memchr(text, '=', n), *end = text + n;
	size_t key_len, head_len = 0;

	if (!equals) {
		notes_add(&s->notes, s->line,
			  memchr(text, ':', n) ? _("Write 'key = value', with '=' instead of ':'.")
					       : _("Write 'key = value'; comments begin with '#'."),
			  _("this line is not a section header, a setting or a comment"));
		return;
	}
	key_len = (size_t)(equals - text);
	trim(text, &key_len);
	if (!key_check(s, text, key_len))
		return;
	snprintf(buf, size, "%.*s", (int)key_len, text);
	chars_replace(buf, ':', KEY_COLON);
	chars_replace(buf, ';', KEY_SEMICOLON);
	/* inih wants room for CR, LF and NUL. */
	while (equals + head_len < end && equals[head_len] != ';' && key_len + head_len + 3 < size)
		head_len++;
	trim(equals, &head_len);
	strncat(buf, equals, head_len);
	s->tail = equals + head_len;
	s->tail_len = (size_t)(end - s->tail);
}

static void
line_read(struct scan *s, const char *text, size_t n, char *buf, size_t size)
{
	size_t len = n;
	const char *inside = trim(text, &len);
	bool indented = len && inside != text;

	/* A finished value is handed on first, so that errors come in the order of their lines. */
	if (!indented || !s->in_value) {
		scan_flush(s);
		s->in_value = false;
	}
	/* The keys after a bad header must not count for the section before it. */
	if (*text == '[')
		s->in_section = s->skip = true;
	if (!line_check_bytes(s, text, n))
		s->in_value = false;
	else if (indented && s->in_value)
		value_add(s, inside, len);
	else if (indented)
		notes_add(&s->notes, s->line,
			  _("Remove the indentation: an indented line continues the value above it."),
			  _("this line is indented, but there is no value to continue"));
	else if (*text == '[')
		line_header(s, inside, len);
	else if (len && *text != '#' && *text != ';')
		line_setting(s, inside, len, buf, size);
}

/* inih's reader. A line that was dealt with here reaches inih as an empty one. */
static char *
scan_line(char *buf, int size, void *stream)
{
	struct scan *s = stream;
	const char *text = s->at, *newline = memchr(text, '\n', (size_t)(s->end - text));
	size_t n = (size_t)((newline ? newline : s->end) - text);

	if (text == s->end)
		return NULL;
	s->at = newline ? newline + 1 : s->end;
	s->line++;
	buf[0] = '\0';
	line_read(s, text, n, buf, (size_t)size);
	return buf;
}

/* Returns false, with one note, if no line of the file can be read. */
static bool
text_take(struct str *text, const char *bytes, size_t n, struct notes *notes)
{
	struct err err = { 0 };
	int line;

	if (n > INI_FILE_MAX) {
		notes_add(notes, 0, _("Remove unused keys."), _("the text is larger than %d bytes"),
			  INI_FILE_MAX);
		return false;
	}
	str_addn(text, bytes, n);
	line = text_from_bytes(text, &err);
	if (line)
		notes_add(notes, line, err.hint, "%s", err.what);
	return !line;
}

int
ini_refuse(const char *bytes, size_t n, struct notes *notes)
{
	CLEAN_STR text = STR_INIT(INI_FILE_MAX);

	return text_take(&text, bytes, n, notes) ? 0 : E_INPUT;
}

int
ini_refuse_file(const char *path, const struct str *bytes, struct err *err)
{
	struct err why = { 0 };
	struct notes notes = { .fn = note_keep_first, .ctx = &why, .path = path };

	if (ini_refuse(str_text(bytes), bytes->len, &notes) && err)
		*err = why;
	return why.code;
}

int
ini_scan(const char *text, size_t n, const struct ini_sink *sink, note_fn note, void *ctx)
{
	return ini_scan_folded(text, n, sink, NULL, note, ctx);
}

int
ini_scan_folded(const char *text, size_t n, const struct ini_sink *sink, ini_fold_fn fold,
		note_fn note, void *ctx)
{
	CLEAN_STR clean = STR_INIT(INI_FILE_MAX);
	struct scan s = {
		.sink = sink,
		.fold = fold,
		.notes = { .fn = note, .ctx = ctx },
		.ctx = ctx,
		.name = STR_INIT(INI_VALUE_MAX),
		.value = STR_INIT(INI_VALUE_MAX),
	};
	int refused;

	if (!text_take(&clean, text, n, &s.notes))
		return 1;
	s.at = str_text(&clean);
	s.end = s.at + clean.len;
	refused = ini_parse_stream(scan_line, &s, scan_entry, &s);
	scan_flush(&s);
	if (refused || s.at != s.end)
		notes_add(&s.notes, s.line, _("Write 'key = value'."), _("a line cannot be read"));
	str_done(&s.name);
	str_done(&s.value);
	vec_free(&s.sections);
	vec_free(&s.keys);
	return (int)s.notes.n;
}

int
ini_read(const char *path, const struct ini_sink *sink, note_fn note, void *ctx)
{
	CLEAN_STR text = STR_INIT(INI_FILE_MAX);
	struct err err = { 0 };

	if (file_read(path, &text, &err)) {
		note(ctx, 0, &err);
		return 1;
	}
	return ini_scan(str_text(&text), text.len, sink, note, ctx);
}

int
ini_word(const char *const *words, const char *text)
{
	for (int i = 0; words[i]; i++)
		if (!strcmp(words[i], text))
			return i;
	return -1;
}

const char *
ini_suggest(const char *word, const char *const *words)
{
	unsigned limit = strlen(word) > 4 ? 3 : 2;
	const char *near = NULL;

	for (; *words; words++) {
		unsigned d = str_distance(word, *words, limit);

		if (d <= limit && d < strlen(*words)) {
			near = *words;
			limit = d ? d - 1 : 0;
		}
	}
	return near;
}
