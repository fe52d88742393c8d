/* The names in a cluster file, and which of them fit at a place in a command line. */
#include "cli/names.h"

#include <string.h>
#include "base/nls.h"
#include "cli/current.h"
#include "cli/verb.h"

static void
error_ignore(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	(void)err;
}

bool
names_read(struct words *names, struct workspace *ws, const char *path, unsigned kinds)
{
	const struct model *m = &ws->model;
	struct step **s;

	if (workspace_read(ws, path, error_ignore, NULL))
		return false;
	for (size_t i = 0; (kinds & NAMES_VM) && i < m->vms.n; i++)
		vec_push(names, m->vms.at[i].name);
	for (size_t i = 0; (kinds & NAMES_NODE) && i < m->nodes.n; i++)
		vec_push(names, m->nodes.at[i].name);
	for (size_t i = 0; (kinds & NAMES_TARGET) && i < m->targets.n; i++)
		vec_push(names, m->targets.at[i].name);
	for (size_t i = 0; (kinds & NAMES_LUN) && i < m->luns.n; i++)
		vec_push(names, m->luns.at[i].name);
	if (kinds & NAMES_DRILL)
		vec_push(names, "restore");
	if (!(kinds & (NAMES_DRILL | NAMES_STEP)) || workspace_catalog(ws, error_ignore, NULL))
		return true;
	vec_each(s, &ws->catalog->steps)
		if (kinds & NAMES_STEP)
			vec_push(names, (*s)->id);
		else if ((*s)->kind == KIND_DRILL)
			vec_push(names, (*s)->name);
	return true;
}

/* "VM, node or LUN" */
static void
kinds_add(struct str *out, unsigned kinds)
{
	static const struct {
		unsigned kind;
		const char *word;
	} all[] = {
		{ NAMES_VM, N_("VM") },       { NAMES_NODE, N_("node") },
		{ NAMES_LUN, N_("LUN") },     { NAMES_TARGET, N_("target") },
		{ NAMES_DRILL, N_("drill") }, { NAMES_STEP, N_("step") },
	};

	for (size_t i = 0; i < sizeof all / sizeof *all; i++)
		if (kinds & all[i].kind) {
			kinds &= ~all[i].kind;
			str_addf(out, !out->len ? "%s" : kinds ? ", %s" : _(" or %s"),
				 _(all[i].word));
		}
}

static const char *
name_nearest(const struct words *names, const char *typed)
{
	for (size_t i = 0; i < names->n; i++)
		if (!strcasecmp(names->at[i], typed))
			return names->at[i];
	return word_nearest(typed, names->at, names->n);
}

void
names_refuse(struct err *err, const struct services *sv, const char *path, unsigned kinds,
	     const char *typed)
{
	CLEAN_STR words = STR_INIT(256);
	struct words names = { 0 };
	struct workspace ws;

	workspace_init(&ws, sv, NULL);
	names_read(&names, &ws, path, kinds);
	kinds_add(&words, kinds);
	const char *near = name_nearest(&names, typed), *cluster = ws.model.cluster.name;

	if (!kinds || !*typed || (!near && strpbrk(typed, "/.")))
		err_set(err, E_INPUT, _("there is no file '%s'"), typed);
	else if (near)
		err_set(err, E_INPUT, _("the cluster %s has no %s '%s'; did you mean '%s'?"),
			cluster, words.s, typed, near);
	else
		err_set(err, E_INPUT, _("the cluster %s has no %s '%s'"), cluster, words.s, typed);
	if (near)
		err_hint(err, _("Nothing was done."));
	vec_free(&names);
	workspace_done(&ws);
}

unsigned
names_of_option(const struct option_row *r)
{
	if (!r || !r->arg)
		return 0;
	if (str_starts(r->arg, "NODE"))
		return NAMES_NODE;
	return !strcmp(r->arg, "VM") ? NAMES_VM : 0;
}

/* ---- completion ---- */

/* A command line up to the word under the cursor. */
struct partial_line {
	const struct verb_entry *verb;
	const char *first;  /* argument; NULL = none yet */
	size_t arguments;   /* that are complete */
	const char *option; /* "--to" or "--to=h", if the cursor is on its value */
};

static struct partial_line
line_read(int n, char **words)
{
	struct partial_line line = { 0 };

	for (int i = 0; i < n - 1; i++) {
		if (!strcmp(words[i], "=")) /* bash makes it a word of its own */
			continue;
		if (line.option)
			line.option = NULL;
		else if (words[i][0] == '-')
			line.option = option_takes_value(words[i]) ? words[i] : NULL;
		else if (!line.verb)
			line.verb = verb_find(words[i]);
		else if (!line.arguments++)
			line.first = words[i];
	}
	if (n > 0 && str_starts(words[n - 1], "--"))
		line.option = words[n - 1];
	return line;
}

static void
names_print(const struct services *sv, const char *path, unsigned kinds, const char *typed)
{
	const char *value = strchr(typed, '=') ? strchr(typed, '=') + 1 : typed;
	const char *comma = strrchr(value, ',');
	struct words names = { 0 };
	struct workspace ws;

	workspace_init(&ws, sv, NULL);
	names_read(&names, &ws, path, kinds);
	for (size_t i = 0; i < names.n; i++)
		printf("%.*s%s\n", comma ? (int)(comma + 1 - value) : 0, value, names.at[i]);
	vec_free(&names);
	workspace_done(&ws);
}

int
names_complete(const struct services *sv, int argc, char **argv)
{
	const struct partial_line line = line_read(argc - 2, argv + 2);
	const struct verb_entry *v = line.verb;
	CLEANUP(current_done) struct current c = { 0 };
	CLEANUP(freep) char *path = NULL;
	size_t place = line.arguments;

	if (!v || v->opens == OPEN_NOTHING)
		return EXIT_DONE;
	if (!current_read(&c, NULL) && c.path && current_fits(&c, sv, v, line.first)) {
		path = xstrdup(c.path);
	} else if (line.first) {
		bool at_home = str_starts(line.first, "~/") && getenv("HOME");

		path = xasprintf("%s%s", at_home ? getenv("HOME") : "", line.first + at_home);
		place--;
	}
	if (place > 1 && v->action && action_takes_several(v->action))
		place = 1;
	unsigned kinds = place < sizeof v->names / sizeof *v->names ? v->names[place] : 0;

	if (line.option)
		kinds = names_of_option(
			option_find(v, line.option + 2, strcspn(line.option + 2, "=")));
	if (path && kinds)
		names_print(sv, path, kinds, argv[argc - 1]);
	return EXIT_DONE;
}
