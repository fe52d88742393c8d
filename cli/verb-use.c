/* bascule use: choose, show or forget the current cluster. */
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "cli/current.h"
#include "engine/journal/recent.h"

static int
failed(const struct err *err)
{
	err_print(err);
	return err_exit(err);
}

/* Symbolic links are kept, because the pins lie beside the name that was typed. */
static int
path_remember(char **ret, const char *path, struct err *err)
{
	CLEANUP(freep) char *here = getcwd(NULL, 0);
	struct stat st;

	*ret = *path == '/' || !here ? xstrdup(path) : xasprintf("%s/%s", here, path);
	if (**ret == '/' && !strchr(*ret, '\n') && !stat(*ret, &st) && S_ISREG(st.st_mode))
		return 0;
	err_set(err, E_INPUT, _("cannot remember '%s'"), path);
	err_hint(err, _("Name a regular file that exists, so that later commands can read it."));
	return E_INPUT;
}

static void
current_print(const struct current *c)
{
	CLEANUP(freep) char *sentence = current_sentence(c);

	puts(sentence);
	if (c->secrets)
		printf(_("Passwords are read from %s.\n"), c->secrets);
}

static int
use_show(const struct session *s)
{
	CLEANUP(current_done) struct current c = { 0 };
	struct err err = { 0 };

	if (current_read(&c, &err))
		return failed(&err);
	if (!c.path) {
		puts(_("There is no current cluster."));
		puts(_("Choose the current cluster with 'bascule use FILE'."));
		return EXIT_FAILED;
	}
	current_fits(&c, s->ws.sv, NULL, NULL);
	current_print(&c);
	if (*c.name)
		return EXIT_DONE;
	err_set(&err, E_INPUT, _("the current cluster's file '%s' is missing or has errors"),
		c.path);
	err_hint(&err, _("Choose the current cluster with 'bascule use FILE'."));
	return failed(&err);
}

static int
use_choose(struct session *s, const struct options *o)
{
	CLEANUP(current_done) struct current c = { .world = (enum world)o->world };
	struct err err = { 0 };

	if (path_remember(&c.path, o->words.at[0], &err) ||
	    (o->secrets && path_remember(&c.secrets, o->secrets, &err)))
		return failed(&err);
	int code = session_open(s, OPEN_FILE);

	if (code)
		return code;
	if (current_write(&c, &err))
		return failed(&err);
	recents_add(c.path, c.world);
	str_put(c.name, sizeof c.name, s->ws.model.cluster.name);
	current_print(&c);
	return EXIT_DONE;
}

static int
use_forget(void)
{
	struct err err = { 0 };

	if (current_write(&(struct current){ 0 }, &err))
		return failed(&err);
	puts(_("No cluster is remembered now."));
	return EXIT_DONE;
}

static int
use_run(struct session *s, const struct options *o)
{
	if (o->words.n ? o->forget : o->world_given || o->secrets) {
		input_refused(_("usage: bascule %s %s\n"), "use", _(verb_find("use")->args));
		return EXIT_INPUT;
	}
	int code = o->forget ? use_forget() : o->words.n ? use_choose(s, o) : use_show(s);

	if (getenv(CURRENT_VARIABLE))
		fprintf(stderr, _("bascule: %s is set, and overrides the remembered cluster\n"),
			CURRENT_VARIABLE);
	return code;
}

static const struct option_row use_options[] = {
	OPT_WORLD,
	{ "secrets", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(secrets),
	  N_("read passwords from NAME=VALUE lines"), NULL },
	{ "forget", 0, NULL, OPTION_FLAG, OPTION_AT(forget),
	  N_("forget the current cluster"), NULL },
	{ 0 },
};

const struct verb_entry verb_use = {
	.name = "use",
	.args = N_("[FILE [OPTIONS] | --forget]"),
	.help = N_("choose or show the current cluster"),
	.max_args = 1,
	.options = use_options,
	.run = use_run,
};
