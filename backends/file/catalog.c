/* Reads steps/: NN-chapter/chapter.ini, NN-chapter/NN-step/step.ini, why.txt and the script of
 * one platform. What stands in the ini files is stepfile.c's. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "backends/file/catalog.h"
#include "backends/file/numbered.h"
#include "backends/file/stepfile.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "engine/plan/commandtext.h"

enum { SCRIPT_FILE_MAX = 256 * 1024, TEXT_FILE_MAX = 64 * 1024 };

static const char *const script_names[] = { "linux.sh", "hyperv.ps1" };
static const char *const commands_names[] = { "linux.txt", "hyperv.txt" };
static const char *const endings[] = { ".sh", ".ps1" };

/* A mistake of the ini reader itself: the file's name goes before it. */
static void
catalog_ini_note(void *ctx, int line, const struct err *err)
{
	struct reader *r = ctx;
	struct err e = *err;

	if (line)
		err_prefix(&e, "%s:%d", r->notes.path, line);
	r->notes.fn(r->notes.ctx, 0, &e);
}

static void
catalog_ini(struct reader *r, const char *dir, const char *file, const struct ini_sink *sink)
{
	char *path = xasprintf("%s/%s", dir, file);
	int found;

	r->notes.path = path;
	found = ini_read(path, sink, catalog_ini_note, r);
	r->notes.n += (size_t)found;
	free(path);
	r->notes.path = dir;
}

/* A text file into the arena; NULL when there is none. */
static char *
catalog_text(struct reader *r, const char *dir, const char *file, size_t max)
{
	CLEAN_STR text = STR_INIT(max);
	char *path = xasprintf("%s/%s", dir, file);
	struct err err = { 0 };
	int code = file_read(path, &text, &err);

	free(path);
	if (code == -ENOENT)
		return NULL;
	if (code) {
		r->notes.n++;
		r->notes.fn(r->notes.ctx, 0, &err);
		return NULL;
	}
	return arena_strdup(reader_arena(r), str_text(&text));
}

/* True if the line begins with "check()" or "function check", for that verb. */
static bool
line_defines(const char *line, const char *verb, enum platform platform)
{
	const char *before = platform == PLATFORM_LINUX ? "" : "function ";
	const char *after = platform == PLATFORM_LINUX ? "()" : "";

	return !strncasecmp(line, before, strlen(before)) &&
	       !strncasecmp(line + strlen(before), verb, strlen(verb)) &&
	       str_starts(line + strlen(before) + strlen(verb), after);
}

/* Every command reads all scripts, so this makes one pass and skips most lines at once. */
static unsigned
script_verbs(const char *script, enum platform platform)
{
	unsigned verbs = 0;

	for (const char *line = script; *line; line = strchrnul(line, '\n'), line += *line == '\n')
		for (int v = 0; isalpha((unsigned char)*line) && verb_words[v]; v++)
			if (line_defines(line, verb_words[v], platform))
				verbs |= 1u << v;
	return verbs;
}

/* The line without its mark; NULL if it is for another platform. */
static const char *
why_line(const char *line, enum platform platform)
{
	static const char *const marks[] = {
		[PLATFORM_LINUX] = "[linux] ", [PLATFORM_HYPERV] = "[hyperv] ",
		[PLATFORM__COUNT] = "[both] ",
	};

	for (enum platform p = 0; p <= PLATFORM__COUNT; p++)
		if (str_starts(line, marks[p]))
			return p == platform || p == PLATFORM__COUNT ? line + strlen(marks[p])
								     : NULL;
	return line;
}

/* Keeps this platform's lines, in place. A paragraph that loses all of them leaves no gap. */
static void
why_select(char *text, enum platform platform)
{
	char *out = text;
	bool gap = false;

	for (const char *line = text, *end; *line; line = end) {
		const char *kept = why_line(line, platform);

		end = strchrnul(line, '\n');
		end += *end == '\n';
		if (*line == '\n') {
			gap = out > text;
		} else if (kept) {
			if (gap)
				*out++ = '\n';
			gap = false;
			memmove(out, kept, (size_t)(end - kept));
			out += end - kept;
		}
	}
	*out = '\0';
}

static void
step_why(struct reader *r, struct step *s)
{
	char name[32];

	snprintf(name, sizeof name, "why.%s.txt", r->lang);
	s->why = catalog_text(r, s->dir, name, TEXT_FILE_MAX);
	if (!s->why)
		s->why = catalog_text(r, s->dir, "why.txt", TEXT_FILE_MAX);
	if (s->why)
		why_select(s->why, r->catalog->platform);
}

/* A step that the platform has no script for yet is seen in the simulated world all the same,
 * with the verbs that it has on another platform. */
static void
step_borrow(struct reader *r, struct step *s)
{
	if (s->script || s->verbs || s->run != RUN_SCRIPT || !r->simulated)
		return;
	for (int p = 0; p < PLATFORM__COUNT && !s->sim_only; p++) {
		char *script = catalog_text(r, s->dir, script_names[p], SCRIPT_FILE_MAX);

		s->verbs = script ? script_verbs(script, (enum platform)p) : 0;
		s->sim_only = script != NULL;
	}
}

/* Gives the step those messages of `from` that it does not have yet. */
static void
step_inherit(struct step *s, const struct step *from)
{
	const struct message *shared;
	size_t own = s->messages.n;

	vec_each(shared, &from->messages) {
		bool has = false;

		for (size_t i = 0; i < own && !has; i++)
			has = !strcmp(s->messages.at[i].id, shared->id);
		if (!has)
			vec_push(&s->messages, *shared);
	}
}

/* Adds what the chapter and the library share with the step. */
static void
step_share(struct reader *r, struct step *s)
{
	step_inherit(s, &r->shared);
	step_inherit(s, &r->library);
	if (s->script && r->shared_script)
		s->script = arena_printf(reader_arena(r), "%s\n%s", r->shared_script, s->script);
}

/* Adds a line for each file below a folder of steps/node. folder is "" or ends with a slash. */
static void
node_files_add(struct str *out, const char *steps, const char *folder)
{
	CLEANUP(freep) char *dir = xasprintf("%s/node/%s", steps, folder);
	char **names = dir_list(dir, NULL);

	for (char **n = names; n && *n; n++) {
		CLEANUP(freep) char *inner = xasprintf("%s%s/", folder, *n);
		CLEANUP(freep) char *path = xasprintf("%s%s/", dir, *n);

		if (str_ends(*n, "~") || !strcmp(*n, "__pycache__"))
			continue;
		if (!access(path, F_OK))
			node_files_add(out, steps, inner);
		else
			str_addf(out, "%s%s\n", folder, *n);
	}
	dir_list_free(names);
}

/* files/NAME of the step; for "node/NAME" or "lib/NAME", that file of steps; for "node/", a list. */
static const char *
step_file_text(void *reader, const char *name)
{
	struct reader *r = reader;
	CLEANUP(freep) char *dir = xasprintf("%s/files", r->step->dir ? r->step->dir : "");
	CLEAN_STR list = STR_INIT(TEXT_FILE_MAX);

	if (!strcmp(name, "node/")) {
		node_files_add(&list, r->steps, "");
		return arena_strdup(reader_arena(r), str_text(&list));
	}
	if (str_starts(name, "node/") || str_starts(name, "lib/"))
		return catalog_text(r, r->steps, name, SCRIPT_FILE_MAX);
	return r->step->dir ? catalog_text(r, dir, name, SCRIPT_FILE_MAX) : NULL;
}

/* Returns the file's text, or "" after an error. */
static const char *
file_case_add(struct str *cases, struct reader *r, const char *name)
{
	const char *text = step_file_text(r, name);

	if (!text || !str_ends(text, "\n")) {
		notes_add(&r->notes, 0, NULL,
			  _("files/%s must be a text file that ends with a newline"), name);
		return "";
	}
	str_quote_sh(cases, name);
	str_add(cases, ") REPLY=");
	str_quote_sh(cases, text);
	str_add(cases, " ;;\n");
	return text;
}

static void
node_cases_add(struct str *cases, struct reader *r)
{
	for (const char *at = file_case_add(cases, r, "node/"); *at; at = strchr(at, '\n') + 1) {
		CLEANUP(freep) char *name = xasprintf("node/%.*s", (int)strcspn(at, "\n"), at);

		file_case_add(cases, r, name);
	}
}

/* Appends the programs in files/ to a script that calls step_file or step_text, and each
 * lib/NAME.py that it names. */
static void
step_files(struct reader *r, struct step *s)
{
	CLEANUP(freep) char *dir = xasprintf("%s/files", s->dir);
	CLEAN_STR cases = STR_INIT(4 * SCRIPT_FILE_MAX);
	char **names;

	if (!s->script || (!strstr(s->code, "step_file ") && !strstr(s->code, "step_text ")))
		return;
	names = dir_list(dir, NULL);
	for (char **n = names; n && *n; n++)
		if (!str_ends(*n, "~"))
			file_case_add(&cases, r, *n);
	dir_list_free(names);
	for (const char *at = s->code; (at = strstr(at, " lib/")); at++) {
		CLEANUP(freep) char *name = xasprintf("%.*s", (int)strcspn(at + 1, " '\n"), at + 1);

		if (str_ends(name, ".py"))
			file_case_add(&cases, r, name);
	}
	if (strstr(s->code, "step_text node/"))
		node_cases_add(&cases, r);
	s->script = arena_printf(reader_arena(r),
				 "%s\nbascule_files()\n{\ncase $1 in\n%s*) return 1 ;;\nesac\n}\n",
				 s->script, str_text(&cases));
}

/* linux.py of the step, or else of its chapter, comes before a script that calls step_python. */
static void
step_python(struct reader *r, struct step *s)
{
	CLEAN_STR quoted = STR_INIT(4 * SCRIPT_FILE_MAX);
	const char *program;

	if (!s->script || !strstr(s->script, "step_python"))
		return;
	program = catalog_text(r, s->dir, "linux.py", SCRIPT_FILE_MAX);
	if (!program)
		program = catalog_text(r, r->chapter_dir, "linux.py", SCRIPT_FILE_MAX);
	if (!program)
		notes_add(&r->notes, 0, NULL, _("%s or %s is missing"), "linux.py", "../linux.py");
	str_quote_sh(&quoted, program ? program : "");
	s->script = arena_printf(reader_arena(r), "bascule_python=%s\n%s", str_text(&quoted), s->script);
}

/* Where a step reaches for other machines, its job runs as the domain's administrator: the login by
 * key that brought it there is worth nothing to them. */
static void
step_identify(struct reader *r, struct step *s)
{
	const struct secret_ref *known;

	if (!s->net)
		return;
	vec_each(known, &s->secrets)
		if (!strcmp(known->name, "domain.admin"))
			return;
	vec_push(&s->secrets, ((struct secret_ref){ arena_strdup(reader_arena(r), "domain.admin"),
						    arena_strdup(reader_arena(r), "domain.name") }));
}

/* The command text in this folder: a step's, or with s == NULL the lookups. */
static const struct text_line *
catalog_commands(struct reader *r, const char *dir, const struct step *s)
{
	const char *name = commands_names[r->catalog->platform], *outer = r->notes.path;
	const char *text = catalog_text(r, dir, name, TEXT_FILE_MAX);
	CLEANUP(freep) char *path = xasprintf("%s/%s", dir, name);
	const struct text_source source = {
		.arena = reader_arena(r), .notes = &r->notes, .lang = r->lang, .step = s,
		.lookups = r->catalog->lookups, .include = step_file_text, .ctx = r,
	};
	const struct text_line *parts;

	r->notes.path = path;
	parts = text ? commandtext_read(&source, text) : NULL;
	r->notes.path = outer;
	return parts;
}

static void
step_complete(struct reader *r, struct step *s)
{
	enum platform platform = r->catalog->platform;

	if (!s->title)
		notes_add(&r->notes, 0, NULL, _("the step has no title"));
	s->script = catalog_text(r, s->dir, script_names[platform], SCRIPT_FILE_MAX);
	step_share(r, s);
	if (s->script)
		s->verbs = script_verbs(s->script, platform);
	if (s->script && !(s->verbs & (1u << VERB_CHECK)))
		notes_add(&r->notes, 0, NULL, _("%s does not define the function check"),
			  script_names[platform]);
	s->code = s->script;
	step_python(r, s);
	step_files(r, s);
	step_borrow(r, s);
	step_why(r, s);
	s->commands = catalog_commands(r, s->dir, s);
	step_identify(r, s);
	if (!s->limit_s)
		s->limit_s = 300;
	if (!s->check_limit_s)
		s->check_limit_s = 120;
	if (!s->takes_s)
		s->takes_s = 2;
	if (!s->sim_takes_ms)
		s->sim_takes_ms = s->takes_s * 1000;
}

/* A step without a script for this platform is not part of its flow, unless it runs no script or
 * can at least be simulated. */
static void
catalog_step_dir(struct reader *r, const char *dir, const char *name)
{
	struct arena *a = reader_arena(r);
	struct step *s = arena_alloc(a, sizeof *s);

	s->risk = RISK_REVERSIBLE;
	s->undo_risk = (enum risk)-1;
	s->dir = arena_strdup(a, dir);
	s->name = arena_strdup(a, name);
	s->chapter = r->chapter;
	s->id = arena_printf(a, "%s/%s", r->chapter->id, name);
	r->step = s;
	r->said_in = NULL;
	r->simulated = false;
	catalog_ini(r, dir, "step.ini", &step_sink);
	step_complete(r, s);
	if ((int)s->undo_risk < 0)
		s->undo_risk = s->risk;
	vec_push(&r->catalog->steps, s);
}

static bool
step_is_for(const struct reader *r, const struct step *s)
{
	(void)r;
	return s->script || s->run != RUN_SCRIPT || s->sim_only ||
	       (s->kind == KIND_DRILL && s->verbs);
}

static void
catalog_drop_foreign(struct reader *r)
{
	size_t kept = 0;

	for (size_t i = 0; i < r->catalog->steps.n; i++)
		if (step_is_for(r, r->catalog->steps.at[i]))
			r->catalog->steps.at[kept++] = r->catalog->steps.at[i];
		else
			step_done(r->catalog->steps.at[i]);
	r->catalog->steps.n = kept;
}

/* Calls one() for each numbered folder of dir. */
static void
catalog_each_dir(struct reader *r, const char *dir,
		 void (*one)(struct reader *r, const char *dir, const char *name))
{
	struct err err = { 0 };
	char **paths = numbered_list(dir, &err);

	if (!paths) {
		r->notes.n++;
		r->notes.fn(r->notes.ctx, 0, &err);
		return;
	}
	for (char **path = paths; *path; path++)
		one(r, *path, numbered_name(strrchr(*path, '/') + 1));
	dir_list_free(paths);
}

static void
catalog_chapter_dir(struct reader *r, const char *dir, const char *name)
{
	struct arena *a = reader_arena(r);
	struct chapter *c = arena_alloc(a, sizeof *c);
	const char *folder = strrchr(dir, '/') + 1;

	c->id = arena_strdup(a, name);
	c->number = (int)strtol(folder, NULL, 10) / 10;
	r->chapter = c;
	r->chapter_dir = dir;
	r->shared.messages.n = 0;
	r->step = &r->shared;
	r->shared_script = catalog_text(r, dir, script_names[r->catalog->platform], SCRIPT_FILE_MAX);
	catalog_ini(r, dir, "chapter.ini", &chapter_sink);
	if (!c->title)
		notes_add(&r->notes, 0, NULL, _("the chapter has no title"));
	if (!c->summary)
		c->summary = arena_strdup(r->catalog->arena, "");
	if (!c->now)
		c->now = arena_strdup(r->catalog->arena, "");
	vec_push(&r->catalog->chapters, c);
	catalog_each_dir(r, dir, catalog_step_dir);
	/* A chapter of actions is no part of building a cluster. */
	size_t n = r->catalog->steps.n;
	const struct step *last = n ? r->catalog->steps.at[n - 1] : NULL;

	if (last && last->chapter == c && last->kind == KIND_ACTION)
		r->catalog->chapters.n--;
}

bool
catalog_in_library(const char *file, const char *ending)
{
	return str_ends(file, ending) && !str_starts(file, "job.") && !str_starts(file, "ping.");
}

/* NAME.py becomes $NAME_py, and NAME.awk $NAME_awk. An empty line would end the definition. */
static void
library_program_add(struct reader *r, const char *dir, const char *file, struct str *out)
{
	const char *ending = strrchr(file, '.');
	const char *text = catalog_text(r, dir, file, SCRIPT_FILE_MAX);
	CLEAN_STR program = STR_INIT(SCRIPT_FILE_MAX + 1);

	for (size_t n; text && *text; text += n + strspn(text + n, "\n")) {
		n = strcspn(text, "\n");
		str_addn(&program, text, n);
		str_addc(&program, '\n');
	}
	str_addf(out, "%.*s_%s=", (int)(ending - file), file, ending + 1);
	str_quote_sh(out, str_text(&program));
	str_add(out, "\n\n");
}

/* Joins the library's files in the order of their names, and reads its messages. */
static void
catalog_library(struct reader *r, const char *steps)
{
	struct catalog *c = r->catalog;
	CLEANUP(freep) char *dir = xasprintf("%s/lib", steps);
	CLEANUP(freep) char *python = xasprintf("%s/node/python", steps);
	CLEANUP(freep) char *job = xasprintf("job%s", endings[c->platform]);
	CLEAN_STR joined = STR_INIT(4 * SCRIPT_FILE_MAX);
	char **names = dir_list(dir, NULL);

	r->step = &r->library;
	for (char **n = names; n && *n; n++) {
		const char *text;

		if (!strcmp(*n, "messages.ini"))
			catalog_ini(r, dir, *n, &messages_sink);
		if (c->platform == PLATFORM_LINUX &&
		    (catalog_in_library(*n, ".py") || catalog_in_library(*n, ".awk")))
			library_program_add(r, dir, *n, &joined);
		if (!catalog_in_library(*n, endings[c->platform]))
			continue;
		text = catalog_text(r, dir, *n, SCRIPT_FILE_MAX);
		str_addf(&joined, "%s\n", text ? text : "");
	}
	dir_list_free(names);
	if (c->platform == PLATFORM_LINUX && joined.len && !access(python, F_OK)) {
		library_program_add(r, python, "folder.py", &joined);
		library_program_add(r, python, "fua.py", &joined);
		library_program_add(r, python, "outdated.py", &joined);
	}
	r->notes.path = steps;
	c->lib = arena_strdup(c->arena, str_text(&joined));
	c->lookups = catalog_commands(r, dir, NULL);
	c->job = catalog_text(r, dir, job, SCRIPT_FILE_MAX);
	if (!joined.len || !c->job)
		notes_add(&r->notes, 0, NULL, _("%s or %s is missing"),
			  arena_printf(c->arena, "lib/engine%s", endings[c->platform]),
			  arena_printf(c->arena, "lib/%s", job));
}

struct catalog *
catalog_read_dir(const char *dir, enum platform platform, const char *lang, note_fn note, void *ctx)
{
	struct catalog *c = xcalloc(1, sizeof *c);
	struct reader r = { .catalog = c,
			    .lang = lang,
			    .steps = dir,
			    .notes = { .fn = note, .ctx = ctx, .code = E_STEP, .path = dir } };

	c->arena = arena_new();
	c->platform = platform;
	catalog_library(&r, dir);
	catalog_each_dir(&r, dir, catalog_chapter_dir);
	catalog_drop_foreign(&r);
	step_done(&r.shared);
	step_done(&r.library);
	return r.notes.n ? catalog_free(c) : c;
}
