/* The table of verbs, and how they are told on the terminal. */
#include "cli/verb.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/options.h"
#include "cli/session.h"

const struct verb_entry verbs[] = {
	{ "plan", N_("FILE [OPTIONS]"), N_("show what would be done, offline"), 1, verb_plan, 0 },
	{ "check", N_("FILE [OPTIONS]"), N_("ask the machines what holds; change nothing"),
	  1, verb_check, 0 },
	{ "apply", N_("FILE [OPTIONS]"), N_("make it hold, step by step, and check again"),
	  1, verb_apply, 0 },
	{ "undo", N_("FILE [OPTIONS]"), N_("take back what apply did, in reverse order"), 1, verb_undo,
	  0 },
	{ "drill", N_("FILE [NAME[:VARIANT]] [OPTIONS]"),
	  N_("do harm on purpose and measure what clients notice"), 2, verb_drill, 0 },
	{ "adopt", N_("[USER@]NODE… [OPTIONS]"), N_("write the cluster file of a cluster that is there"),
	  NODES_MAX, verb_adopt, 0 },
	{ "exercise", N_("[list|start|answer|prove|exam|report …]"),
	  N_("guided exercises, simulated or on practice machines"), 1024, verb_exercise, 0 },
	{ "script", N_("FILE STEP NODE [OBJECT] [OPTIONS]"),
	  N_("print the exact script a step would run"), 4, verb_script, 0 },
	{ "report", N_("FILE [OPTIONS]"), N_("what the tests said last: as lines, HTML or JSON"),
	  1, verb_report, 0 },
	{ "probe", N_("PORTAL [FILE] [OPTIONS]"), N_("what an iSCSI portal offers, and what is on it"),
	  2, verb_probe, 0 },
	{ "doctor", N_("[FILE] [OPTIONS]"), N_("is this console ready, and are the nodes?"),
	  1, verb_doctor, 0 },
	{ "lab", N_("build|up|down|reset|save|status|power|cut|ssh …"),
	  N_("practice machines on this console"), 5, verb_lab, 2 },
	{ "explain", N_("[STEP|FENCE-AGENT]"), N_("why a step exists, and what it risks"), 1, verb_explain, 0 },
	{ "example", N_("[NAME]"), N_("print a cluster file to begin with"), 1,
	  verb_example, 0 },
	{ "completion", "bash|zsh|fish", N_("what the shell needs to finish words"), 1, verb_completion, 0 },
	{ "help", N_("[VERB]"), N_("this text, or a verb's options"), 1, verb_help, 0 },
	{ .name = NULL },
};

const struct verb_entry *
verb_find(const char *name)
{
	for (const struct verb_entry *v = verbs; v->name; v++)
		if (!strcmp(v->name, name))
			return v;
	return NULL;
}

int
verb_unknown(const char *name)
{
	const char *names[32] = { 0 };
	size_t n = 0;
	for (const struct verb_entry *v = verbs; v->name && n < 32; v++)
		names[n++] = v->name;
	const char *near = word_nearest(name, names, n);
	if (near)
		input_refused(_("bascule: there is no verb '%s'; did you mean '%s'?\n"), name, near);
	else if (strpbrk(name, "./"))
		input_refused(_("bascule: there is no file '%s'; 'bascule example' prints one\n"), name);
	else
		input_refused(_("bascule: there is no verb '%s'; see 'bascule --help'\n"), name);
	return EXIT_INPUT;
}

static void
row_print(FILE *to, const char *left, const char *right)
{
	CLEAN_STR line = STR_INIT(256);
	text_pad(&line, left, 24);
	fprintf(to, "  %s %s\n", str_text(&line), right);
}

static void
globals_print(FILE *to)
{
	row_print(to, "--lang=en|fr", _("language (the locale's if left out)"));
	row_print(to, "-h, --help", _("this text, or with a verb its options"));
	row_print(to, "-V, --version", _("the program's version"));
}

void
verbs_usage(FILE *to)
{
	CLEANUP(freep) char *example = paths_example();
	fprintf(to, _("usage: bascule [FILE] [OPTIONS]       the wizard, on a terminal\n"
		      "       bascule VERB [FILE] [OPTIONS]  one task, also for scripts\n"));
	fprintf(to, _("Takes bare machines to a proven high-availability cluster, step by step.\n"));
	fputc('\n', to);
	for (const struct verb_entry *v = verbs; v->name; v++)
		row_print(to, v->name, _(v->help));
	fprintf(to, _("\nThe wizard takes:\n"));
	options_print(to, "wizard");
	fputc('\n', to);
	globals_print(to);
	fputc('\n', to);
	fprintf(to, _("FILE is a cluster file. One to try with --world=simulated --yes:\n  %s\n"), example);
	fprintf(to, _("Exit codes: 0 done or already true, 1 failed, 2 bad input, 3 stopped,\n"
		      "4 could not be told, 7 check found work to do.\n"));
}

void
verb_usage(FILE *to, const struct verb_entry *v)
{
	fprintf(to, _("usage: bascule %s %s\n"), v->name, _(v->args));
	fprintf(to, "%s\n\n", _(v->help));
	options_print(to, v->name);
	globals_print(to);
}
