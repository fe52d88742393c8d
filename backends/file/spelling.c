/* How people write a cluster file: see spelling.h. */
#include "backends/file/spelling.h"

#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/fieldguide.h"
#include "engine/model/notation.h"
#include "engine/model/setting.h"
#include "engine/model/warnings.h"

/* What follows a prefix keeps its case: it names a NIC, a disk or an agent's parameter. */
static void
key_fold(enum section s, char *key)
{
	for (const struct field *f = fields; f < fields + nfields; f++) {
		const char *known = f->prefix ? f->prefix : f->key;

		if (f->section == s && !f->title &&
		    !strncasecmp(key, known, strlen(known) + !f->prefix))
			memcpy(key, known, strlen(known));
	}
	if (s == SECTION_TARGET && !strcasecmp(key, "portal2"))
		memcpy(key, "portal2", strlen(key));
}

static void
case_fold(char *section, char *key)
{
	for (enum section s = 0; s < SECTION__COUNT; s++) {
		if (strcasecmp(section, section_names[s]) != 0)
			continue;
		if (key)
			key_fold(s, key);
		else
			memcpy(section, section_names[s], strlen(section));
	}
}

int
cluster_scan(const char *text, size_t n, const struct ini_sink *sink, note_fn note, void *ctx)
{
	CLEAN_STR plain = STR_INIT(2 * INI_FILE_MAX);

	text_compose(&plain, text, n);
	return ini_scan_folded(str_text(&plain), plain.len, sink, case_fold, note, ctx);
}

int
spelling_refuse_line_ends(const char *text, size_t n, struct err *err)
{
	if (n < 2 || !memchr(text, '\r', n - 1) || memchr(text, '\n', n - 1))
		return 0;
	return setting_reject(err, _("Save it with LF or CRLF line endings."),
			      _("the lines of this file end with CR alone"));
}

int
spelling_unindent(struct str *out, const char *text, size_t n)
{
	CLEAN_STR plain = STR_INIT(2 * INI_FILE_MAX);
	int line = 0, first = 0;

	text_compose(&plain, text, n);
	for (const char *at = str_text(&plain); *at;) {
		size_t blanks = strspn(at, " \t"), length = strcspn(at, "\n");
		bool stands_alone = memchr("[#;", at[blanks], 3) || memchr(at, '=', length);

		line++;
		if (!stands_alone)
			blanks = 0;
		if (blanks && !first)
			first = line;
		length += at[length] == '\n';
		str_addn(out, at + blanks, length - blanks);
		at += length;
	}
	return first;
}

static bool
has_comment(const char *value)
{
	return strstr(value, " #") || strstr(value, " ; ");
}

/* The value is not repeated: it may be a password. */
void
spelling_blame_comment(const char *value, struct err *err)
{
	if (has_comment(value))
		setting_reject(err, _("Put comments on lines of their own."),
			       _("the value is followed by a comment"));
}

static void
bare_size_warn(struct notes *notes, const struct ini_entry *e, const char *text)
{
	CLEAN_STR size = STR_INIT(64);
	uint64_t bytes;

	if (text[strspn(text, "0123456789")] || !size_parse(text, &bytes))
		return;
	size_print(bytes, &size);
	if (!strchr(str_text(&size), ' '))
		str_add(&size, " B");
	notes_add(notes, e->line, _("Add a unit, such as 64 MiB or 4 GiB."),
		  _("%s: a number without a unit means bytes, so this is %s"),
		  e->key, str_text(&size));
}

static bool
keeps_quotes(const struct field *f, const void *object, const struct ini_entry *e)
{
	CLEAN_STR stored = STR_INIT(INI_VALUE_MAX);

	field_get(f, object, &stored);
	return strstr(str_text(&stored), e->value) != NULL;
}

void
spelling_warn(struct model *m, const struct field *f, const void *object,
	      const struct ini_entry *e)
{
	struct notes notes = model_warnings(m);
	CLEAN_STR value = STR_INIT(INI_VALUE_MAX);
	CLEANUP(freep) char *bare = notation_unquote(e->value);
	bool is_text = f->type == FIELD_TEXT || f->type == FIELD_NAME || f->type == FIELD_PATH;

	entry_join(e, &value);
	bool is_path = f->type == FIELD_PATH ||
		       field_among(f, "vm.disks quorum.share backup.repository");
	unsigned odd = is_path ? notation_odd_character(str_text(&value)) : 0;

	if (odd)
		notes_add(&notes, e->line, _("If it came with copied text, type the path by hand."),
			  _("%s: the path has the character U+%04X, which is invisible or looks like '-'"),
			  e->key, odd);
	else if (f->type == FIELD_SIZE)
		bare_size_warn(&notes, e, str_text(&value));
	else if (is_text && has_comment(str_text(&value)))
		notes_add(&notes, e->line, _("Put comments on lines of their own."),
			  _("%s: what looks like a comment is part of the value '%s'"), e->key,
			  str_text(&value));
	else if (bare && !f->refers && keeps_quotes(f, object, e))
		notes_add(&notes, e->line, _("Remove them: a value may contain spaces."),
			  _("%s: the quotes are part of the value"), e->key);
}
