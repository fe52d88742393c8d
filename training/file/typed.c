/* What is typed on the machines of an exercise, as it was pasted from a terminal. */
#include <string.h>
#include <unistd.h>
#include "training/file/priv.h"
#include "backends/file/ini.h"
#include "base/nls.h"
#include "base/paths.h"

static const char *
keep(struct folder *f, const char *text)
{
	return arena_strdup(f->ex->arena, text);
}

/* "hv-2$ COMMAND": the command, NULL when the line is none. */
static char *
prompt_split(char *line)
{
	size_t n =
		strspn(line, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");
	if (!n || strncmp(line + n, "$ ", 2) != 0)
		return NULL;
	line[n] = '\0';
	return line + n + 2;
}

static void
block_begin(struct folder *f, enum exercise_place place, int line, char *rest)
{
	static const char *const kinds[] = { "fault", "look", "solve", "wrong", NULL };
	char *kind = part_next(&rest, " "), *name = rest ? part_next(&rest, " ") : NULL;
	bool wrong = kind && !strcmp(kind, "wrong");
	if (!kind || ini_word(kinds, kind) < 0 ||
	    (name && *name ? !strcmp(kind, "fault") : wrong))
		notes_add(&f->notes, line,
			  _("The blocks are == fault, == look, == solve and == wrong NAME."),
			  _("unknown block '== %s'"), kind ? kind : "");
	vec_push(&f->ex->blocks, ((struct exercise_block){ .kind = keep(f, kind ? kind : ""),
							   .name = keep(f, name ? name : ""),
							   .place = place,
							   .line = line }));
}

/* "> " is the shell's prompt for a command that goes on; anything else is its output. */
static void
typed_extend(struct folder *f, struct exercise_typed *t, int number, const char *line, struct str *output)
{
	if (number == t->last_line + 1 && (str_starts(line, "> ") || !strcmp(line, ">"))) {
		CLEANUP(freep) char *command = xasprintf("%s\n%s", t->command, line + (line[1] ? 2 : 1));
		t->command = keep(f, command);
		t->last_line = number;
		return;
	}
	str_addf(output, "%s%s", output->len ? "\n" : "", line);
	t->output = keep(f, str_text(output));
}

static void
typed_line(struct folder *f, struct exercise_block *b, int number, char *line, struct str *output)
{
	char *command = NULL;
	if (!b && *line)
		notes_add(&f->notes, number, _("Begin with a line == look."),
			  _("this line is outside any block"));
	if (!b)
		return;
	command = prompt_split(line);
	if (command) {
		vec_push(&b->typed,
			 ((struct exercise_typed){ keep(f, line), keep(f, command), "", number, number }));
		str_clear(output);
		return;
	}
	if (!b->typed.n) {
		if (*line)
			notes_add(&f->notes, number,
				  _("Paste it as the terminal shows it: MACHINE$ COMMAND, then its "
				    "output."),
				  _("output without a command"));
		return;
	}
	typed_extend(f, &b->typed.at[b->typed.n - 1], number, line, output);
}

void
typed_read(struct folder *f, enum exercise_place place)
{
	struct err err = { 0 };
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	CLEAN_STR output = STR_INIT(TEXT_MAX);
	CLEANUP(freep) char *name = xasprintf("%s.txt", exercise_platform_ids[place]);
	struct exercise_block *b = NULL;
	char *line;
	folder_file(f, name);
	if (access(f->path, F_OK))
		return;
	if (file_read_text(f->path, &text, &err)) {
		notes_add(&f->notes, 0, NULL, "%s", err.what);
		return;
	}
	char *rest = text.s;
	for (int number = 1; rest && (line = strsep(&rest, "\n")); number++) {
		if (!rest && !*line)
			break;
		if (str_starts(line, "== ")) {
			block_begin(f, place, number, line + 3);
			b = &f->ex->blocks.at[f->ex->blocks.n - 1];
			str_clear(&output);
		} else {
			typed_line(f, b, number, line, &output);
		}
	}
}
