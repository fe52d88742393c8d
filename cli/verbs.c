/* The table of commands, their dispatcher, and --help. */
#include "cli/verb.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "cli/synonyms.h"
#include "cli/verb-operate.h"

/* The commands in the order of --help, with their group and the arguments of an example. Each is
 * defined in a file of its own, or SUPPLIED by bascule.c. The actions follow `status`. */
#define VERBS(X, SUPPLIED) \
	X(new, BUILD, "root@192.0.2.11 root@192.0.2.12 --portal=192.0.2.20") \
	X(adopt, BUILD, "root@192.0.2.11") \
	X(nas, BUILD, "my.ini") \
	X(plan, BUILD, "my.ini --through=luns") \
	X(check, BUILD, "my.ini") \
	X(apply, BUILD, "my.ini --dry-run") \
	X(revert, BUILD, "my.ini --dry-run") \
	X(teardown, BUILD, "my.ini --only=ha --dry-run") \
	X(backup, BACKUPS, "my.ini --to=backup") \
	X(use, CLUSTER, "my.ini --world=simulated") \
	X(status, CLUSTER, "my.ini") \
	X(console, VM, "my.ini web") \
	X(reboot, NODE, "my.ini hv-2") \
	X(update, NODE, "my.ini --dry-run") \
	X(drill, CLUSTER, "my.ini live") \
	X(health, CLUSTER, "/var/lib/bascule-status/root-my.ini") \
	X(why, REPAIR, "my.ini --since=2h") \
	X(history, REPAIR, "my.ini --last=5") \
	X(report, REPAIR, "my.ini --html=report.html") \
	X(doctor, REPAIR, "my.ini") \
	X(probe, REPAIR, "192.0.2.20") \
	X(demo, UNLISTED, "--lang=fr") \
	SUPPLIED(exercise, LEARN, "list") \
	X(lab, LEARN, "status") \
	X(example, LEARN, "three-nodes >my.ini") \
	X(explain, LEARN, "luns/format") \
	X(script, LEARN, "my.ini luns/format hv-1 vm") \
	X(completion, LEARN, "bash >>~/.bash_completion") \
	X(help, LEARN, "move")

#define DECLARE(name, group, example) extern const struct verb_entry verb_##name;
#define LIST(name, group, example) &verb_##name,
#define HELP(name, group, example) { &verb_##name, GROUP_##group, example },
#define RESERVE(id, group, example) static struct verb_entry verb_##id = { .name = #id };
VERBS(DECLARE, RESERVE)

void
verbs_supply_exercise(const struct verb_entry *v)
{
	verb_exercise = *v;
}

enum group {
	GROUP_BUILD, GROUP_VM, GROUP_NODE, GROUP_CLUSTER, GROUP_BACKUPS, GROUP_REPAIR, GROUP_LEARN,
	GROUP_UNLISTED
};

static const char *const group_titles[] = {
	[GROUP_BUILD] = N_("Build a cluster:"),
	[GROUP_VM] = N_("VMs:"),
	[GROUP_NODE] = N_("Nodes:"),
	[GROUP_CLUSTER] = N_("The whole cluster:"),
	[GROUP_BACKUPS] = N_("Backups:"),
	[GROUP_REPAIR] = N_("Diagnose and repair:"),
	[GROUP_LEARN] = N_("Learn:"),
};

struct verb_help {
	const struct verb_entry *verb;
	enum group group;
	const char *example;
};

static struct verb_help
action_help(const struct verb_entry *v)
{
	static const struct verb_help by_object[] = {
		[OBJECT_CLUSTER] = { NULL, GROUP_CLUSTER, "my.ini --dry-run" },
		[OBJECT_NODE] = { NULL, GROUP_NODE, "my.ini hv-2" },
		[OBJECT_VM] = { NULL, GROUP_VM, "my.ini web" },
	};
	const struct action_option *last = request_positional(v->action);
	struct verb_help help = by_object[v->action->object];

	if (word_in("restore repository", v->name))
		help.group = GROUP_BACKUPS;
	if (!strcmp(v->name, "add"))
		help.example = "my.ini web --install=admin:debian.iso";
	else if (!strcmp(v->name, "clone"))
		help.example = "my.ini web web2";
	else if (last && last->value == VALUE_TEXT)
		help.example = "my.ini web admin:drivers.iso";
	else if (last)
		help.example = "my.ini web hv-2";
	return help;
}

static struct verb_help
help_of(const struct verb_entry *v)
{
	static const struct verb_help fixed[] = { VERBS(HELP, HELP) };

	for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
		if (fixed[i].verb == v)
			return fixed[i];
	return action_help(v);
}

const struct verb_entry *const *
verbs(void)
{
	static const struct verb_entry *const fixed[] = { VERBS(LIST, LIST) NULL };
	static VEC(const struct verb_entry *) all;

	if (all.n)
		return all.at;
	for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++) {
		vec_push(&all, fixed[i]);
		for (size_t k = 0; fixed[i] == &verb_status && action_types[k]; k++)
			if (!action_types[k]->command)
				vec_push(&all, verb_of_action(action_types[k]));
	}
	return all.at;
}

static const struct option_row wizard_options[] = {
	OPT_WORLD, OPT_SPEED, OPT_FAULTS,
	{ "demo", 0, NULL, OPTION_FLAG, OPTION_AT(demo),
	  N_("explore the built-in simulated cluster"), NULL },
	{ "dry-run", 'n', NULL, OPTION_FLAG, OPTION_AT(dry),
	  N_("show each step of FILE and its command, offline"), NULL },
	OPT_SINCE,
	OPT_LINEAR, OPT_COLOR, OPT_ASCII, OPT_MOUSE, OPT_SHOT,
	{ 0 },
};

const struct verb_entry verb_wizard = {
	.name = "wizard",
	.max_args = 1,
	.options = wizard_options,
};

/* Another spelling of --demo. Like the wizard, it is started by bascule.c. */
const struct verb_entry verb_demo = {
	.name = "demo",
	.args = N_("[OPTIONS]"),
	.help = N_("explore the built-in simulated cluster"),
	.options = wizard_options,
};

const struct verb_entry *
verb_find(const char *name)
{
	for (const struct verb_entry *const *v = verbs(); *v; v++)
		if (!strcmp((*v)->name, name))
			return *v;
	return NULL;
}

bool
option_takes_value(const char *arg)
{
	if (!str_starts(arg, "--"))
		return false;
	const struct verb_entry *const *next = verbs();
	for (const struct verb_entry *v = &verb_wizard; v; v = *next++) {
		const struct option_row *r = option_find(v, arg + 2, strlen(arg + 2));

		if (r && r->arg)
			return true;
	}
	return !strcmp(arg, "--lang");
}

int
options_verb(int argc, char **argv)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
		if (argv[i][0] != '-') {
			bool file = !access(argv[i], F_OK) || strpbrk(argv[i], "./");

			return verb_find(argv[i]) || !file ? i : 0;
		}
		i += option_takes_value(argv[i]);
	}
	return 0;
}

static bool
is_for_programs(const struct options *o)
{
	return o->json || o->nagios || o->quiet || (o->prometheus && !strcmp(o->prometheus, "-"));
}

int
verb_run(const struct verb_entry *v, const struct services *sv, int argc, char **argv)
{
	struct options o;
	struct session s;

	if (v->raw_word && argc > 1 && !strcmp(argv[1], v->raw_word))
		return v->run_raw(sv, argc, argv);
	bool parsed = options_parse(&o, v, sv, argc, argv);
	if (parsed && o.current.sentence && !is_for_programs(&o))
		clean_print("", o.current.sentence);
	o.action = v->action;
	session_init(&s, sv, &o);
	int code = parsed ? session_open(&s, v->opens) : EXIT_INPUT;
	if (!code)
		code = v->run(&s, &o);
	else if (v->refused)
		code = v->refused(&o, code);
	if (code == EXIT_INPUT && !is_for_programs(&o))
		synonym_object_hint(sv, v, &o);
	session_done(&s);
	options_done(&o);
	return code;
}

int
verb_unknown(const char *name)
{
	struct words names = { 0 };

	if (synonym_report(name))
		return EXIT_INPUT;
	for (const struct verb_entry *const *v = verbs(); *v; v++)
		vec_push(&names, (*v)->name);
	const char *near = word_nearest(name, names.at, names.n);
	vec_free(&names);
	if (near)
		input_refused(_("bascule: there is no command '%s'; did you mean '%s'?\n"), name,
			      near);
	else if (strpbrk(name, "./"))
		input_refused(_("bascule: there is no file '%s'; 'bascule example' prints one\n"), name);
	else
		input_refused(_("bascule: there is no command '%s'; see 'bascule --help'\n"), name);
	return EXIT_INPUT;
}

static void
globals_print(FILE *to)
{
	help_row_print(to, "--lang=en|fr", _("language (default: from the locale)"));
	help_row_print(to, "-h, --help", _("show this help, or a command's options"));
	help_row_print(to, "-V, --version", _("show the version"));
}

void
verbs_usage(FILE *to)
{
	CLEANUP(freep) char *example = paths_example();
	fprintf(to, _("usage: bascule [FILE] [OPTIONS]          open the wizard in a terminal\n"
		      "       bascule COMMAND [FILE] [OPTIONS]  run one command\n"
		      "       bascule demo                      try a simulated cluster\n"));
	fprintf(to,
		_("Builds, tests and runs a high-availability virtualization cluster over SSH.\n"));
	for (enum group group = 0; group < GROUP_UNLISTED; group++) {
		fprintf(to, "\n%s\n", _(group_titles[group]));
		for (const struct verb_entry *const *v = verbs(); *v; v++)
			if (help_of(*v).group == group)
				help_row_print(to, (*v)->name, _((*v)->help));
	}
	fprintf(to, _("\nWizard options:\n"));
	options_print(to, &verb_wizard);
	fputc('\n', to);
	globals_print(to);
	fputc('\n', to);
	fprintf(to,
		_("FILE is a cluster file. Try this example with --world=simulated --yes:\n  %s\n"),
		example);
	fprintf(to, _("Exit codes: 0 success, 1 failed, 2 invalid input, 3 interrupted,\n"
		      "4 could not be checked, 7 check found tasks to do, status found a problem,\n"
		      "or an action was refused.\n"));
}

void
verb_usage(FILE *to, const struct verb_entry *v)
{
	fprintf(to, _("usage: bascule %s %s\n"), v->name, _(v->args));
	fprintf(to, "%s\n\n", _(v->help));
	options_print(to, v);
	globals_print(to);
	fprintf(to, "\n%s\n  bascule %s %s\n", _("Example:"), v->name, help_of(v).example);
	if (v->opens != OPEN_NOTHING)
		fprintf(to, "\n%s\n", _("After 'bascule use FILE', you can leave out FILE."));
}
