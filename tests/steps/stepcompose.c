/* compose FOLDER: writes what the engine makes of every step, for the tests of the steps.
 *   CHAPTER+STEP.lib     the part of the shell library that is sent with the script
 *   CHAPTER+STEP.sh      the script as it is sent
 *   CHAPTER+STEP.check   the part of it that is sent for a check
 *   CHAPTER+STEP.linux   script and library as `bascule script` shows them; .hyperv likewise */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "backends/file/catalog.h"
#include "base/paths.h"
#include "engine/plan/checktext.h"
#include "engine/plan/compose.h"
#include "engine/plan/library.h"

static void
mistake_print(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	fprintf(stderr, "%s\n", err->what);
}

static void
text_write(const char *dir, const struct step *s, const char *ending, const char *text)
{
	CLEANUP(freep) char *path = xasprintf("%s/%s+%s.%s", dir, s->chapter->id, s->name, ending);
	FILE *f = fopen(path, "we");

	if (!f || fputs(text, f) < 0 || fclose(f)) {
		perror(path);
		exit(1);
	}
}

static void
check_write(const char *dir, const struct catalog *c, const struct step *s)
{
	struct library *library = library_new((const char *const[]){ c->lib, c->job }, 2);
	CLEANUP(check_text_done) struct check_text t = check_text_make(s, library);
	CLEANUP(freep) char *text = xasprintf("%s%s%s", t.python, t.code, t.files);

	text_write(dir, s, "check", text);
	library_free(library);
}

static void
step_write(const char *dir, const struct catalog *c, const struct step *s)
{
	CLEANUP(freep) char *calls = xasprintf("%s\nbascule_run\n", s->script);
	CLEAN_STR shown = STR_INIT(SCRIPT_MAX);
	CLEAN_STR linked = STR_INIT(SCRIPT_MAX);

	compose_step_text(c, s, &shown);
	text_write(dir, s, c->platform == PLATFORM_LINUX ? "linux" : "hyperv", str_text(&shown));
	if (c->platform != PLATFORM_LINUX)
		return;
	library_link((const char *const[]){ c->lib }, 1, calls, &linked);
	text_write(dir, s, "lib", str_text(&linked));
	text_write(dir, s, "sh", s->script);
	check_write(dir, c, s);
}

int
main(int argc, char **argv)
{
	CLEANUP(freep) char *steps = paths_data("steps");

	if (argc != 2 || !steps)
		return 2;
	for (enum platform p = 0; p < PLATFORM__COUNT; p++) {
		struct catalog *c = catalog_read_dir(steps, p, "en", mistake_print, NULL);
		struct step **s;

		if (!c)
			return 1;
		vec_each(s, &c->steps)
			if ((*s)->script)
				step_write(argv[1], c, *s);
		catalog_free(c);
	}
	return 0;
}
