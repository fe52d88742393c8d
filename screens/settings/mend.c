/* The errors of a cluster file in its forms: each one in its turn, and the word
 * that was meant taken by one key. */
#include "screens/settings/priv.h"

#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "base/paths.h"

enum { FILE_MAX = 4 << 20 };

/* The section in which that line stands. */
static long
part_at(const struct settings *s, int line)
{
	long found = -1;
	int nearest = 0;
	for (size_t i = 0; i < s->parts.n; i++) {
		const struct part *p = &s->parts.at[i];
		const char *name = section_title(p->section, section_at((struct model *)(uintptr_t)&s->model, p->section, p->index));
		int from = model_line(&s->model, p->section, name, "");
		if (from && from <= line && from >= nearest) {
			nearest = from;
			found = (long)i;
		}
	}
	return found;
}

void
settings_show_mistake(struct settings *s, size_t which)
{
	if (!s->mistakes.n)
		return;
	s->at = which % s->mistakes.n;
	long part = part_at(s, s->mistakes.at[s->at].line);
	if (part < 0)
		return;
	list_unfilter(&s->list);
	list_set_focus(&s->list, (size_t)part);
	settings_form(s, part);
	s->in_form = false;
}

void
settings_drop_mistakes(struct settings *s)
{
	for (size_t i = s->mistakes.n; i-- > 0;)
		if (part_at(s, s->mistakes.at[i].line) == s->shown)
			vec_remove(&s->mistakes, i);
	s->at = 0;
}

void
settings_next_mistake(struct settings *s)
{
	if (!s->has_form || form_commit_all(&s->form))
		settings_show_mistake(s, s->at + 1);
}

bool
settings_knows_word(const struct settings *s)
{
	return s->at < s->mistakes.n && s->mistakes.at[s->at].err.flaw == FLAW_MISSPELT;
}

/* The word is looked for from the end of the line, because a value may read like its key. Keys are
 * reported in lower case. */
static const char *
word_find(const char *line, const char *word)
{
	static const char between[] = " \t=,[]\r\n";
	size_t bytes = strlen(word);

	for (size_t at = strcspn(line, "\n"); bytes && at-- > 0;)
		if ((!at || strchr(between, line[at - 1])) &&
		    !strncasecmp(line + at, word, bytes) && strchr(between, line[at + bytes]))
			return line + at;
	return NULL;
}

/* In the file itself, where all else stays as it is. */
static int
word_replace(const struct settings *s, const struct mistake *m, struct err *err)
{
	CLEAN_STR text = STR_INIT(FILE_MAX), mended = STR_INIT(FILE_MAX);
	struct stat st;
	int code = file_read(s->path, &text, err);
	if (code || stat(s->path, &st))
		return code ? code : err_sys(err, ENOENT, _("cannot open '%s'"), s->path);
	const char *line = str_text(&text);
	for (int i = 1; i < m->line && line; i++)
		line = strchr(line, '\n') ? strchr(line, '\n') + 1 : NULL;
	const char *wrong = line ? word_find(line, m->err.word) : NULL;
	if (!wrong) {
		err_set(err, E_INPUT, _("line %d has changed in the meantime"), m->line);
		err_hint(err, _("Open the file again."));
		return E_INPUT;
	}
	str_addn(&mended, text.s, (size_t)(wrong - text.s));
	str_add(&mended, m->err.meant);
	str_add(&mended, wrong + strlen(m->err.word));
	return file_write(s->path, str_text(&mended), mended.len, st.st_mode & 0777, err);
}

/* What was typed here goes into the file first; the mistake may be on another line then, or gone. */
static bool
edits_write(struct settings *s, struct mistake *m)
{
	if (!settings_write(s))
		return false;
	for (size_t i = 0; i < s->mistakes.n; i++)
		if (s->mistakes.at[i].err.flaw == FLAW_MISSPELT &&
		    !strcmp(s->mistakes.at[i].err.word, m->err.word) &&
		    !strcmp(s->mistakes.at[i].err.meant, m->err.meant)) {
			s->at = i;
			*m = s->mistakes.at[i];
			return true;
		}
	return false;
}

void
settings_mend(struct settings *s)
{
	struct err err = { 0 };
	if (!settings_knows_word(s))
		return;
	struct mistake m = s->mistakes.at[s->at];
	if ((s->has_form && !form_commit_all(&s->form)) || (s->edited && !edits_write(s, &m)))
		return;
	if (word_replace(s, &m, &err)) {
		wizard_error(s->w, &err);
		return;
	}
	settings_read(s);
	settings_show_mistake(s, s->at);
	app_say(s->w->app, ROLE_OK, _("Line %d now reads '%s'."), m.line, m.err.meant);
}
