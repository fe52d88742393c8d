/* bascule help, example and explain: what the program knows of itself, its steps and its cluster files. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/options.h"
#include "cli/session.h"
#include "cli/terminal.h"
#include "engine/model/fence.h"
#include "engine/plan/step.h"
#include "engine/port/services.h"
#include "engine/view/wording.h"

enum { EXAMPLE_MAX = 1 << 20, NAMES_MAX = 512 };

int
verb_help(const struct services *sv, int argc, char **argv)
{
	const struct verb_entry *v;
	struct options o;
	int code = EXIT_INPUT;

	(void)sv;
	if (options_parse(&o, argc, argv)) {
		v = o.words.n ? verb_find(o.words.at[0]) : NULL;
		code = o.words.n && !v ? verb_unknown(o.words.at[0]) : EXIT_DONE;
		if (v)
			verb_usage(stdout, v);
		else if (!code)
			verbs_usage(stdout);
	}
	options_done(&o);
	return code;
}

/* ---- example ------------------------------------------------------------------------------- */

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
		input_refused(_("bascule: there is no example '%s'; did you mean '%s'?\n"), name, near);
	else
		input_refused(_("bascule: there is no example '%s'; there are: %s\n"), name, str_text(&all));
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
		CLEANUP(freep) char *path = xasprintf("%s/%s.ini", folder, name);

		if (file_read(path, &text, &err)) {
			err_print(&err);
			code = EXIT_FAILED;
		}
		fwrite(str_text(&text), 1, text.len, stdout);
	}
	dir_list_free(files);
	return code;
}

int
verb_example(const struct services *sv, int argc, char **argv)
{
	struct options o;
	int code = EXIT_INPUT;

	(void)sv;
	if (options_parse(&o, argc, argv))
		code = example_print(o.words.n ? o.words.at[0] : "tutorial");
	options_done(&o);
	return code;
}

/* ---- explain ------------------------------------------------------------------------------- */

static void
line_print(void *ctx, const char *text)
{
	(void)ctx;
	printf("%s\n", text);
}

static void
step_json(const struct step *s)
{
	json_t *o = json_object();

	jsonl_text(o, "event", "explain");
	jsonl_text(o, "step", s->id);
	jsonl_text(o, "title", s->title);
	jsonl_text(o, "why", s->why);
	jsonl_text(o, "risk", risk_words[s->risk]);
	json_object_set_new(o, "takes_s", json_integer(s->takes_s));
	jsonl_write(stdout, o);
}

static void
step_print(const struct step *s)
{
	int columns = terminal_columns();

	printf("%s\n%s\n\n", s->id, s->title);
	if (s->why)
		text_wrap(s->why, columns > 80 ? 80 : columns, line_print, NULL);
	printf("\n%s\n", risk_sentence(s->risk));
	printf(_("What it runs: bascule script FILE %s NODE\n"), s->id);
}

static int
step_unknown(const struct catalog *c, const char *name)
{
	const char *names[NAMES_MAX] = { 0 };
	size_t n = 0;

	for (size_t i = 0; i < c->steps.n && n < NAMES_MAX; i++)
		names[n++] = c->steps.at[i]->id;
	const char *near = word_nearest(name, names, n);
	if (near)
		input_refused(_("bascule: there is no step '%s'; did you mean '%s'?\n"), name, near);
	else
		input_refused(_("bascule: there is no step '%s'; 'bascule explain' lists them\n"), name);
	return EXIT_INPUT;
}

/* Without a name: all of them, a line each. A chapter's name: the steps of that chapter. */
static int
steps_explain(const struct catalog *c, const char *name, bool json)
{
	const struct step *one = name ? catalog_step(c, name) : NULL;
	const struct chapter *chapter = name ? catalog_chapter(c, name) : NULL;

	if (name && !one && !chapter)
		return step_unknown(c, name);
	for (size_t i = 0; i < c->steps.n; i++) {
		const struct step *s = c->steps.at[i];

		if ((one && s != one) || (chapter && s->chapter != chapter))
			continue;
		if (json) {
			step_json(s);
		} else if (one) {
			step_print(s);
		} else {
			CLEAN_STR line = STR_INIT(1024);

			text_pad(&line, s->id, 26);
			str_addf(&line, " %s", s->title);
			printf("%s\n", str_text(&line));
		}
	}
	return EXIT_DONE;
}

static void
row_print(void *ctx, const char *text)
{
	const char **name = ctx;

	printf("%-23s %s\n", *name, text);
	*name = "";
}

static int
agent_explain(const char *name)
{
	CLEANUP(freep) char *path = agent_path(name);
	struct agent *a = agent_load(name);
	const struct agent_param *p;

	if (!a) {
		input_refused(_("bascule: no node has told of '%s' yet\n"
				"  Name it in a [fence NAME] section, and check the cluster once.\n"), name);
		return EXIT_INPUT;
	}
	printf("%s\n%s\n\n", name, a->title);
	vec_each(p, &a->params) {
		CLEAN_STR help = STR_INIT(1024);
		const char *left = p->name;

		fence_param_help(p, &help);
		if (fence_param_is_offered(p))
			text_wrap(str_text(&help), 56, row_print, &left);
	}
	printf(_("\nIn the agent's own words, as a node last told them. To forget them, delete\n  %s\n"), path);
	agent_free(a);
	return EXIT_DONE;
}

static void
mistake_print(void *ctx, int line, const struct err *err)
{
	(void)ctx, (void)line;
	err_print(err);
}

int
verb_explain(const struct services *sv, int argc, char **argv)
{
	struct options o;
	int code = EXIT_INPUT;
	bool parsed = options_parse(&o, argc, argv);

	if (parsed && o.words.n && !o.json && str_starts(o.words.at[0], "fence_")) {
		code = agent_explain(o.words.at[0]);
	} else if (parsed) {
		enum platform platform = o.platform >= 0 ? (enum platform)o.platform : PLATFORM_LINUX;
		struct catalog *c = sv->catalog_read(platform, nls_lang(), mistake_print, NULL);

		code = c ? steps_explain(c, o.words.n ? o.words.at[0] : NULL, o.json) : EXIT_FAILED;
		catalog_free(c);
	}
	options_done(&o);
	return code;
}
