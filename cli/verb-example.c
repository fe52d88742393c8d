/* bascule example: prints one of the cluster files that come with the program. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "engine/view/exampletext.h"

enum { EXAMPLE_MAX = 1 << 20, NAMES_MAX = 512 };

/* The names of the cluster files that come with the program, without their ending. */
static size_t
examples_list(char **files, const char **names)
{
	size_t n = 0;

	for (char **f = files; f && *f && n < NAMES_MAX; f++) {
		if (!str_ends(*f, ".ini"))
			continue;
		(*f)[strlen(*f) - strlen(".ini")] = '\0';
		names[n++] = *f;
	}
	return n;
}

static int
example_unknown(const char *name, const char *const *names, size_t n)
{
	const char *near = word_nearest(name, names, n);
	CLEAN_STR all = STR_INIT(4096);

	for (size_t i = 0; i < n; i++)
		str_addf(&all, "%s%s", i ? ", " : "", names[i]);
	if (near)
		input_refused(_("bascule: there is no example '%s'; did you mean '%s'?\n"),
			      name, near);
	else
		input_refused(_("bascule: there is no example '%s'; available: %s\n"),
			      name, str_text(&all));
	return EXIT_INPUT;
}

static int
example_print(const char *name)
{
	CLEANUP(freep) char *folder = paths_data("etc");
	const char *names[NAMES_MAX] = { 0 };
	CLEAN_STR text = STR_INIT(EXAMPLE_MAX);
	struct err err = { 0 };
	char **files = dir_list(folder, &err);
	size_t n = examples_list(files, names), i = 0;
	int code = EXIT_DONE;

	while (i < n && strcmp(names[i], name) != 0)
		i++;
	if (err.code) {
		err_print(&err);
		code = EXIT_FAILED;
	} else if (i == n) {
		code = example_unknown(name, names, n);
	} else {
		if (example_text_read(name, &text, &err)) {
			err_print(&err);
			code = EXIT_FAILED;
		}
		fwrite(str_text(&text), 1, text.len, stdout);
	}
	dir_list_free(files);
	return code;
}

static int
example_run(struct session *s, const struct options *o)
{
	(void)s;
	return example_print(o->words.n ? o->words.at[0] : "tutorial");
}

const struct verb_entry verb_example = {
	.name = "example",
	.args = N_("[NAME]"),
	.help = N_("print an example cluster file"),
	.max_args = 1,
	.options = options_none,
	.run = example_run,
};
