/* bascule exercise: guided exercises, for trainees, teachers and a class. */
#include "cli/verb.h"

#include <string.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "base/str.h"
#include "training/cli/exercises.h"
#include "cli/session.h"

/* ---- mistakes and names ---- */

/* The sentence has file and line already. */
void
exercise_mistake(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	err_print(err);
}

static bool
is_folder(const char *word)
{
	struct stat st;
	return strchr(word, '/') && !stat(word, &st) && S_ISDIR(st.st_mode);
}

struct exercise *
exercise_named(struct teaching *t, const char *word)
{
	const char *names[256] = { 0 };
	size_t n = 0;
	struct exercise **ex, *found = course_find(&t->course, word);
	if (!found && is_folder(word)) {
		found = t->sv->exercise_read(word, exercise_mistake, NULL);
		if (found)
			course_add(&t->course, found);
		return course_variant(&t->course, found);
	}
	if (found)
		return course_variant(&t->course, found);
	vec_each(ex, &t->course.all)
		if (n < sizeof names / sizeof *names)
			names[n++] = (*ex)->id;
	const char *near = word_nearest(word, names, n);
	CLEANUP(freep) char *here = xasprintf("./%s", word);
	if (is_folder(here))
		near = here;
	if (near && word[strspn(word, "0123456789.")])
		input_refused(_("bascule: there is no exercise '%s'; did you mean '%s'?\n"), word,
			near);
	else
		input_refused(
			_("bascule: there is no exercise '%s'; see 'bascule exercise list'\n"),
			word);
	return NULL;
}

/* ---- the verb ---- */

static const struct {
	const char *name;
	int (*run)(struct teaching *t);
	size_t least, most; /* words behind it */
} acts[] = {
	{ "list", exercise_list, 0, 0 },
	{ "start", exercise_work, 1, 1 },
	{ "check", exercise_work, 1, 1 },
	{ "look", exercise_work, 2, 2 },
	{ "answer", exercise_work, 2, ASKS_MAX + 1 },
	{ "do", exercise_work, 2, 6 },
	{ "hint", exercise_work, 1, 1 },
	{ "show", exercise_work, 1, 1 },
	{ "reset", exercise_work, 1, 1 },
	{ "shell", exercise_shell, 0, 1 },
	{ "stop", exercise_stop, 0, 0 },
	{ "prepare", exercise_prepare, 0, SIZE_MAX },
	{ "exam", exercise_exam, 0, 32 },
	{ "report", exercise_report, 1, SIZE_MAX },
	{ "new", exercise_new, 0, SIZE_MAX },
	{ "prove", exercise_prove, 0, SIZE_MAX },
};
enum { NACTS = sizeof acts / sizeof *acts };

static int
act_unknown(const char *word)
{
	const char *names[NACTS] = { 0 };
	for (size_t i = 0; i < NACTS; i++)
		names[i] = acts[i].name;
	const char *near = word_nearest(word, names, NACTS);
	if (near)
		input_refused(_("bascule: 'exercise' has no command '%s'; did you mean '%s'?\n"),
			word, near);
	else
		input_refused(
			_("bascule: 'exercise' has no command '%s'; see 'bascule exercise "
			  "--help'\n"),
			word);
	return EXIT_INPUT;
}

static int
act_run(struct teaching *t, size_t act)
{
	size_t given = t->o->words.n - 1;
	if (!given && acts[act].run == exercise_report) {
		input_refused(_("bascule: 'exercise report' needs the trainees' home folders, "
				"as in: bascule exercise report /home/tp*\n"));
		return EXIT_INPUT;
	}
	if (given < acts[act].least || given > acts[act].most) {
		input_refused(
			given < acts[act].least
				? _("bascule: 'exercise %s' needs the name of an exercise; see "
				    "'bascule exercise list'\n")
				: _("bascule: too many arguments for 'exercise %s'; "
				    "nothing was done\n"),
			acts[act].name);
		return EXIT_INPUT;
	}
	if (((t->o->html || t->o->csv) && acts[act].run != exercise_report) ||
	    (t->o->verbose && acts[act].run != exercise_prove) ||
	    (t->o->minutes && acts[act].run != exercise_exam) ||
	    (t->o->seed && acts[act].run != exercise_exam && acts[act].run != exercise_work &&
	     acts[act].run != exercise_list)) {
		input_refused(
			_("bascule: 'exercise %s' does not accept some of these options; "
			  "nothing was done\n"),
			acts[act].name);
		return EXIT_INPUT;
	}
	course_read(&t->course, t->sv, t->o->from, exercise_mistake, NULL);
	t->course.hyperv = t->o->platform == PLATFORM_HYPERV && acts[act].run != exercise_report;
	t->course.simulated = t->o->world == WORLD_SIMULATED || acts[act].run == exercise_exam;
	course_order(&t->course);
	int code = acts[act].run(t);
	course_done(&t->course);
	return code;
}

static int
exercise_command(struct session *s, const struct options *o)
{
	const char *list[] = { "list" };
	struct options given = *o;
	struct teaching t = { .sv = s->ws.sv, .o = &given };

	if (!given.words.n)
		given.words = (struct words){ .at = list, .n = 1 };
	for (size_t act = 0; act < NACTS; act++)
		if (!strcmp(acts[act].name, given.words.at[0]))
			return act_run(&t, act);
	return act_unknown(given.words.at[0]);
}

static const struct option_row exercise_options[] = {
	OPT_HTML,
	{ "world", 0, N_("WORLD"), OPTION_CHOICE, OPTION_AT(world),
	  N_("lab or simulated, if the exercise supports both"), option_worlds },
	{ "platform", 0, N_("NAME"), OPTION_CHOICE, OPTION_AT(platform),
	  N_("the platform of the course: linux or hyperv"), option_platforms },
	{ "verbose", 'v', NULL, OPTION_FLAG, OPTION_AT(verbose),
	  N_("prove: show each command and its output"), NULL },
	{ "from", 0, N_("FOLDER"), OPTION_TEXT, OPTION_AT(from),
	  N_("directory with your own exercises"), NULL },
	{ "seed", 0, "N", OPTION_NUMBER, OPTION_AT(seed),
	  N_("variant of part 1 or of an exam (default: 0)"), NULL },
	{ "minutes", 0, "N", OPTION_MINUTES, OPTION_AT(minutes),
	  N_("exam: duration in minutes (default: 60)"), NULL },
	{ "csv", 0, NULL, OPTION_FLAG, OPTION_AT(csv),
	  N_("report: print CSV for a spreadsheet"), NULL },
	OPT_JSON, OPT_LINEAR, OPT_COLOR, OPT_ASCII, OPT_MOUSE, OPT_SHOT,
	{ 0 },
};

const struct verb_entry exercise_verb = {
	.name = "exercise",
	.args = N_("[list|start|answer|prove|exam|report …]"),
	.help = N_("guided exercises, simulated or on lab VMs"),
	.max_args = 1024,
	.options = exercise_options,
	.run = exercise_command,
};
