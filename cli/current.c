/* The current cluster. The variable and the file "current" in the state folder both hold
 * "FILE --world=WORLD --secrets=FILE", the file with a line for each part. */
#include "cli/current.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/paths.h"

enum { TEXT_MAX = 16 * 1024 };

/* The option comes without its dashes. */
static bool
option_read(struct current *c, const char *option)
{
	if (str_starts(option, "secrets=") && !c->secrets) {
		c->secrets = xstrdup(option + strlen("secrets="));
		return *c->secrets;
	}
	for (c->world = 0; str_starts(option, "world=") && c->world < WORLD__COUNT; c->world++)
		if (!strcmp(option + strlen("world="), world_id(c->world)))
			return true;
	return false;
}

static bool
text_parse(struct current *c, const char *text, const char *separator)
{
	const char *end = strstr(text, separator);

	c->path = xstrndup(text, end ? (size_t)(end - text) : strlen(text));
	while (end) {
		text = end + strlen(separator);
		end = strstr(text, separator);
		CLEANUP(freep) char *option =
			xstrndup(text, end ? (size_t)(end - text) : strcspn(text, "\n"));

		if (!option_read(c, option))
			return false;
	}
	return *c->path && *c->path != '-';
}

static int
stored_read(struct current *c, struct err *err)
{
	CLEANUP(freep) char *folder = paths_state_name();
	CLEANUP(freep) char *path = folder ? xasprintf("%s/current", folder) : NULL;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (!path || access(path, F_OK))
		return 0;
	int code = file_read(path, &text, err);

	/* A file that has lost its world must not lead to real machines. */
	if (!code && (!strstr(str_text(&text), "\n--world=") || !text_parse(c, text.s, "\n--")))
		code = err_set(err, E_INPUT, _("'%s' has errors"), path);
	if (code)
		err_hint(err, _("Choose the current cluster with 'bascule use FILE'."));
	return code;
}

int
current_read(struct current *c, struct err *err)
{
	const char *text = getenv(CURRENT_VARIABLE);

	*c = (struct current){ 0 };
	if (!text)
		return stored_read(c, err);
	if (!*text || text_parse(c, text, " --"))
		return 0;
	err_set(err, E_INPUT, _("invalid value in %s: '%s'"), CURRENT_VARIABLE, text);
	err_hint(err, _("Set it to: FILE [--world=real|lab|simulated] [--secrets=FILE]"));
	return E_INPUT;
}

int
current_write(const struct current *c, struct err *err)
{
	CLEANUP(freep) char *folder = paths_state("", err);
	CLEANUP(freep) char *path = folder ? xasprintf("%s/current", folder) : NULL;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (!path)
		return err->code;
	if (!c->path && unlink(path) && errno != ENOENT)
		return err_sys(err, errno, _("cannot remove '%s'"), path);
	if (!c->path)
		return 0;
	str_addf(&text, "%s\n--world=%s\n", c->path, world_id(c->world));
	if (c->secrets)
		str_addf(&text, "--secrets=%s\n", c->secrets);
	return file_write(path, text.s, text.len, 0600, err);
}

void
current_done(struct current *c)
{
	free(c->path);
	free(c->secrets);
}

char *
current_sentence(const struct current *c)
{
	return xasprintf(_("Current cluster: %s (%s), world: %s"), *c->name ? c->name : "?",
			 c->path, world_id(c->world));
}

/* ---- a command line without FILE ---- */

static bool
is_file(const char *word)
{
	struct stat st;

	return str_ends(word, ".ini") || (!lstat(word, &st) && !S_ISDIR(st.st_mode));
}

static bool
is_among(const struct words *names, unsigned kinds, const char *word)
{
	bool drill = kinds & NAMES_DRILL; /* "[drill/]NAME[:VARIANT]" */

	if (drill && str_starts(word, "drill/"))
		word += strlen("drill/");
	CLEANUP(freep) char *name = xstrndup(word, strcspn(word, drill ? ":" : ""));

	for (size_t i = 0; i < names->n; i++)
		if (!strcmp(names->at[i], name))
			return true;
	return false;
}

bool
current_fits(struct current *c, const struct services *sv, const struct verb_entry *v,
	     const char *first)
{
	struct words names = { 0 };
	struct workspace ws;

	workspace_init(&ws, sv, NULL);
	if (names_read(&names, &ws, c->path, first ? v->names[0] : 0))
		str_put(c->name, sizeof c->name, ws.model.cluster.name);
	bool is_new = first && *c->name && v->action && v->action->absent && !strchr(first, '/');
	bool fits = !first || (!is_file(first) && (is_new || is_among(&names, v->names[0], first)));

	vec_free(&names);
	workspace_done(&ws);
	return fits;
}

static const char *
owned(struct options *o, char *take_text)
{
	vec_push(&o->owned, take_text);
	return take_text;
}

static void
options_fill(struct options *o, struct current *c, const struct verb_entry *v)
{
	bool same_world = !o->world_given || o->world == (int)c->world;

	vec_push(&o->words, NULL);
	memmove(o->words.at + 1, o->words.at, (o->words.n - 1) * sizeof *o->words.at);
	o->words.at[0] = owned(o, xstrdup(c->path));
	if (same_world)
		o->world = (int)c->world;
	else
		c->world = (enum world)o->world;
	o->current.secrets = same_world && c->secrets && !o->secrets &&
			     option_find(v, "secrets", strlen("secrets"));
	if (o->current.secrets)
		o->secrets = owned(o, xstrdup(c->secrets));
	/* The variable may have been set for this one command. */
	o->current.lasts = same_world && !getenv(CURRENT_VARIABLE);
	o->current.sentence = owned(o, current_sentence(c));
}

void
current_for_wizard(struct options *o)
{
	CLEANUP(current_done) struct current c = { 0 };

	if (!o->words.n && !o->demo && !o->shot && !o->world_given && isatty(STDIN_FILENO) &&
	    !current_read(&c, &(struct err){ 0 }) && c.path && !access(c.path, R_OK))
		options_fill(o, &c, &verb_wizard);
}

/* "check web" */
static bool
is_misplaced_name(const struct services *sv, const struct verb_entry *v, const char *word)
{
	const struct verb_entry any = { .names = { NAMES_VM | NAMES_NODE } };
	CLEANUP(current_done) struct current c = { 0 };
	struct err err = { 0 };

	if (current_read(&c, &(struct err){ 0 }) || !c.path || !current_fits(&c, sv, &any, word))
		return false;
	err_set(&err, E_INPUT, _("'%s' covers the whole cluster, and takes no name such as '%s'"),
		v->name, word);
	err_hint(&err, _("Nothing was done."));
	err_print(&err);
	return true;
}

bool
current_apply(struct options *o, const struct services *sv, const struct verb_entry *v)
{
	const char *first = o->words.n ? o->words.at[0] : NULL;
	CLEANUP(current_done) struct current c = { 0 };
	struct err err = { 0 };

	if (v->opens != OPEN_NOTHING && v->max_args == 1 && first && !is_file(first))
		return !is_misplaced_name(sv, v, first);
	if (v->opens == OPEN_NOTHING || o->words.n >= v->max_args || o->file_swallowed ||
	    (first && is_file(first)))
		return true;
	if (current_read(&c, &err)) {
		err_print(&err);
		return false;
	}
	if (!c.path)
		return true;
	if (current_fits(&c, sv, v, first)) {
		options_fill(o, &c, v);
		return true;
	}
	if (*c.name)
		names_refuse(&err, sv, c.path, v->names[0], first);
	else
		err_set(&err, E_INPUT,
			_("the current cluster's file '%s' is missing or has errors"), c.path);
	if (!*err.hint)
		err_hint(&err, _("Nothing was done. 'bascule use' shows the current cluster."));
	err_print(&err);
	return false;
}
