/* The keys `tool`, `panel` and `subject` of an exercise, and its sections [trap X]. */
#include <string.h>
#include "training/file/priv.h"
#include "base/nls.h"
#include "base/str.h"

/* The value's index; -1 after an error. */
static int
word_take(struct folder *f, const struct ini_entry *e, const char *const *words)
{
	int index = ini_word(words, e->value);

	if (index < 0)
		word_unknown(f, e, e->value, words);
	return index;
}

void
set_tool(struct folder *f, const struct ini_entry *e)
{
	static const char *const tools[] = { "settings", "failures", "actions", "panel", NULL };

	f->ex->tool_line = e->line;
	f->ex->tool = (enum exercise_tool)(TOOL_SETTINGS + word_take(f, e, tools));
}

void
set_panel(struct folder *f, const struct ini_entry *e)
{
	static const char *const chapters[] = {
		"machines", "domain", "hypervisors", "target", "initiator", "luns", "service",
		"validation", "cluster", "vm", "ha", "drill", "add-storage", "quorum", NULL,
	};
	int index = word_take(f, e, chapters);

	f->ex->panel = index < 0 ? NULL : chapters[index];
}

void
set_blank(struct folder *f, const struct ini_entry *e)
{
	f->ex->blank = arena_strdup(f->ex->arena, e->value);
}

void
set_subject(struct folder *f, const struct ini_entry *e)
{
	f->ex->subject = word_take(f, e, exercise_subject_ids) + 1;
}

static void
trap_says(struct folder *f, const struct ini_entry *e)
{
	char *rest = arena_strdup(f->ex->arena, e->value), *text;

	for (int line = e->line; (text = part_next(&rest, "\n")); line++)
		if (*text)
			vec_push(&f->trap->says, ((struct exercise_fault){ text, line }));
}

void
trap_key(struct folder *f, const struct ini_entry *e)
{
	const struct exercise_fault value = { arena_strdup(f->ex->arena, e->value), e->line };

	if (!strcmp(e->key, "say") || str_starts(e->key, "say["))
		said_set(f, &f->trap->say, e);
	else if (!strcmp(e->key, "when"))
		f->trap->when = value.text;
	else if (!strcmp(e->key, "says"))
		trap_says(f, e);
	else if (!strcmp(e->key, "foreign"))
		f->trap->foreign = value;
	else
		notes_add(&f->notes, e->line,
			  _("The keys of a trap are when, says, foreign and say."),
			  _("unknown key '%s' in an exercise"), e->key);
}
