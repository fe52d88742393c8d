/* The program: sets language and signals, wires the layers, chooses the verb. The only file
 * that sees all of them. */
#include <fcntl.h>
#include <malloc.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "training/file/file.h"
#include "backends/file/inventory.h"
#include "backends/iscsi/portalscan.h"
#include "backends/lab/labops.h"
#include "backends/sim/simsite.h"
#include "backends/ssh/ssh.h"
#include "backends/watch/virtops.h"
#include "backends/world.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "cli/current.h"
#include "training/cli/exercises.h"
#include "cli/dryrun.h"
#include "cli/options.h"
#include "cli/session.h"
#include "cli/verb.h"
#include "engine/port/services.h"
#include "engine/run/demosend.h"
#include "engine/run/lunprobe.h"
#include "engine/run/whatifcheck.h"
#include "engine/view/advice.h"
#include "training/linear/exercise.h"
#include "screens/linear/linear.h"
#include "revision.h"
#include "screens/screens.h"
#include "training/screens/screens.h"
#include "wizard/demo.h"

/* Seconds of the simulated world in a real one: long enough to be watched, not to be waited for. */
enum { WIZARD_SPEED = 10 * 1000 }; /* as for loop_clock_virtual() */

/* What the words before, between and after the verb's own say. */
struct globals {
	const char *lang;
	bool help, version;
};

static const struct native natives[] = {
	{ "target/probe", lunprobe_check, lunprobe_cancel, false },
	{ "validation/failures", whatifcheck, whatifcheck_cancel, true },
	{ "vm/demo", demosend_check, demosend_cancel, false },
	{ NULL, NULL, NULL, false },
};

static const struct services services = {
	.inventory_read = inventory_read,
	.inventory_overlay = inventory_overlay,
	.inventory_write = inventory_write,
	.inventory_write_draft = inventory_write_draft,
	.inventory_merge = inventory_merge,
	.catalog_read = world_catalog,
	.exercise_read = exercise_read,
	.world_open = world_open,
	.world_close = world_close,
	.world_follow = world_follow,
	.connect = world_connect,
	.ssh_version = bssh_version,
	.windows_check = bssh_check_windows,
	.natives = natives,
	.site_simulate = site_simulate,
	.portal_simulate = world_portal,
	.probe = &portalscan_ops,
	.lab = &lab_qemu,
	.ping = &world_ping,
	.virt = &virt_libvirt,
};

/* true when argv[*i] is one of ours; steps over its value. */
static bool
global_take(struct globals *g, int argc, char **argv, int *i)
{
	const char *arg = argv[*i];
	if (!strcmp(arg, "--help") || !strcmp(arg, "-h"))
		g->help = true;
	else if (!strcmp(arg, "--version") || !strcmp(arg, "-V"))
		g->version = true;
	else if (str_starts(arg, "--lang="))
		g->lang = arg + 7;
	else if (!strcmp(arg, "--lang"))
		g->lang = *i + 1 < argc ? argv[++*i] : "";
	else
		return false;
	return true;
}

/* Removes the global options from argv, NULL-terminated, and returns the new argc. What stands
 * behind "--", or behind the words of a verb that carries another command, is not ours. */
static int
globals_take(struct globals *g, int argc, char **argv)
{
	int n = 1, words = 0, limit = 0;
	for (int i = 1; i < argc; i++) {
		bool ours = !limit || words <= limit;
		if (ours && !strcmp(argv[i], "--"))
			limit = -1;
		if (ours && limit >= 0 && global_take(g, argc, argv, &i))
			continue;
		const struct verb_entry *v = n == 1 ? verb_find(argv[i]) : NULL;
		if (v)
			limit = v->own_words;
		words += argv[i][0] != '-';
		argv[n++] = argv[i];
	}
	argv[n] = NULL;
	return n;
}

/* The screens need a terminal that can move its cursor, and a person who looks at it. */
static bool
plain_wanted(const struct options *o)
{
	const char *term = getenv("TERM"), *plain = getenv("ACCESSIBLE");
	if (o->shot)
		return false;
	return o->linear || !isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO) || !term || !*term ||
	       !strcmp(term, "dumb") || (plain && *plain);
}

static int
sequel_adopt(const struct wizard_setup *setup)
{
	static char verb[] = "adopt", options_end[] = "--";
	CLEANUP(freep) char *world = xasprintf("--world=%s", world_id(setup->world));
	CLEANUP(freep) char *platform =
		xasprintf("--platform=%s", option_platforms[setup->sequel->platform]);
	char *argv[sizeof setup->sequel->nodes] = { verb, world, platform, options_end };
	int argc = 4;

	for (char *rest = setup->sequel->nodes, *node; (node = strsep(&rest, " ,"));)
		if (*node)
			argv[argc++] = node;
	return verb_run(verb_find(verb), &services, argc, argv);
}

/* The course on Hyper-V is the one that needs no machines. */
static int
sequel_exercise(const struct wizard_setup *setup, const struct options *o, bool *went_back)
{
	struct exercise_setup course = {
		.sv = &services,
		.term = setup->term,
		.venue = exercise_venue(o),
		.sandbox = setup->sequel->command == SEQUEL_SANDBOX,
		.speed = setup->speed,
	};

	if (setup->sequel->platform == PLATFORM_HYPERV) {
		course.venue.world = WORLD_SIMULATED;
		course.venue.machines = PLACE_MODEL;
	}
	return plain_wanted(o) ? exercise_linear(&course) : exercise_main(&course, went_back);
}

static int dry_run_front(const struct options *o);

static int
sequel_dry_run(const struct wizard_setup *setup, const struct options *o)
{
	CLEANUP(freep) char *path = paths_data(demo_tutorial(setup->sequel->platform));
	struct options example = *o;

	example.dry = true;
	example.since = BASELINE_NONE;
	example.words = (typeof(example.words)){ 0 };
	vec_push(&example.words, path);
	int code = dry_run_front(&example);

	vec_free(&example.words);
	return code;
}

/* Runs the wizard, and then the command that was chosen on its first screen. */
static int
wizard_and_sequel(const struct wizard_setup *setup, const struct options *o, bool *went_back)
{
	int code = plain_wanted(o) ? linear_main(setup) : wizard_main(setup);

	if (!setup->sequel->command || o->shot)
		return code;
	if (setup->sequel->command == SEQUEL_DRY_RUN)
		return sequel_dry_run(setup, o);
	if (setup->sequel->command == SEQUEL_ADOPT)
		return sequel_adopt(setup);
	return sequel_exercise(setup, o, went_back);
}

static int
wizard_run_front(const struct options *o)
{
	struct sequel sequel = { 0 };
	struct wizard_setup setup = {
		.sv = &services,
		.term = { .color = (enum theme_color)o->color, .ascii = o->ascii, .mouse = o->mouse },
		.file = o->words.n ? o->words.at[0] : NULL,
		/* a script of keys touches nobody's machines */
		.world = o->shot && o->world == WORLD_REAL ? WORLD_SIMULATED : (enum world)o->world,
		.world_given = o->world != WORLD_REAL,
		.faults = o->faults,
		.speed = o->speed >= 0 ? (unsigned)o->speed : o->shot ? 0 : WIZARD_SPEED,
		.sequel = &sequel,
		.sandbox = screen_demo_sandbox,
		.simulate = o->demo,
		.cockpit = o->watch,
		.dry_run = o->dry,
		.since = o->since,
		.shot = o->shot,
	};

	for (;;) {
		bool went_back = false;
		int code = wizard_and_sequel(&setup, o, &went_back);

		if (!went_back)
			return code;
		paths_lab_use(NULL); /* the exercises have used a lab of their own */
		sequel.command = SEQUEL_NONE;
		setup.file = NULL;
	}
}

/* `status --watch` is the cockpit for a person at a terminal. Other options keep the lines. */
static int
status_front(const struct verb_entry *v, int argc, char **argv)
{
	struct options o;
	struct session s;
	int code = EXIT_INPUT;
	if (!options_have(argc, argv, "--watch") || options_have(argc, argv, "--nagios"))
		return verb_run(v, &services, argc, argv);
	bool parsed = options_parse(&o, v, &services, argc, argv);
	bool lines = o.json || o.nagios || o.prometheus || o.notify || o.record || o.load ||
		     o.words.n > 1 || (o.secrets && !o.current.secrets);
	if (parsed && (lines || !o.watch || (plain_wanted(&o) && !o.linear))) {
		code = verb_run(v, &services, argc, argv);
	} else if (parsed) {
		session_init(&s, &services, &o);
		code = session_open(&s, v->opens);
		session_done(&s);
		code = code ? code : wizard_run_front(&o);
	}
	options_done(&o);
	return code;
}

/* `ssh -t tp03@server hv-1` under sshd's ForceCommand: one plain word is the name of a practice machine.
 * Whatever else was sent along is not looked at. */
static char *
machine_sent(void)
{
	char *word = getenv("SSH_ORIGINAL_COMMAND");
	return word && *word && *word != '-' && !word[strspn(word, "abcdefghijklmnopqrstuvwxyz0123456789-")] ? word : NULL;
}

/* `bascule exercise` and an exam: the screens, where somebody sits at them. What else was typed is the
 * verb's. */
static int
exercise_front(const struct verb_entry *v, int argc, char **argv)
{
	static char shell[] = "shell";
	struct options o;
	bool parsed = options_parse(&o, v, &services, argc, argv);
	if (parsed && !o.words.n && machine_sent()) {
		options_done(&o);
		return verb_run(v, &services, 3, (char *[]){ argv[0], shell, machine_sent(), NULL });
	}
	bool exam = parsed && o.words.n && !strcmp(o.words.at[0], "exam");
	bool front = parsed && (!o.words.n || exam) && (o.linear || o.shot || isatty(STDIN_FILENO));
	const struct exercise_setup setup = {
		.sv = &services,
		.term = { .color = (enum theme_color)o.color, .ascii = o.ascii, .mouse = o.mouse },
		.from = o.from,
		.venue = exercise_venue(&o),
		.exam_only = exam,
		.speed = o.shot ? 0 : WIZARD_SPEED,
		.shot = o.shot,
	};
	int code = parsed ? EXIT_DONE : EXIT_INPUT;
	if (parsed && (!front || exam))
		code = verb_run(v, &services, argc, argv);
	if (front && (code == EXIT_DONE || code == EXIT_TODO))
		code = plain_wanted(&o) ? exercise_linear(&setup) : exercise_main(&setup, NULL);
	options_done(&o);
	return code;
}

/* No person to ask and no verb: say what a script would write. */
static int
nobody_there(const struct options *o)
{
	const char *word = o->words.n ? o->words.at[0] : NULL;
	if (o->demo) {
		input_refused(_("bascule: the demo needs a terminal, or --linear\n"));
		return EXIT_INPUT;
	}
	if (!word) {
		verbs_usage(stderr);
		return EXIT_INPUT;
	}
	fprintf(stderr, _("bascule: name a command to run on '%s', for example:\n"), word);
	advice_set_cluster(word, (enum world)o->world, false);
	advice_print(stderr, "  bascule plan\n  bascule check\n  bascule apply\n");
	return EXIT_INPUT;
}

/* `bascule FILE --dry-run`. The file is read first, so that its errors are printed as by `plan`. */
static int
dry_run_front(const struct options *o)
{
	struct session s;
	struct err err = { 0 };
	int code;

	session_init(&s, &services, o);
	code = session_open(&s, OPEN_PLAN);
	bool plain = plain_wanted(o);
	struct offline *offline = !code && plain ? offline_new(&s.ws, o->since, &err) : NULL;

	if (!code && (plain ? !offline : offline_peek(&s.ws, o->since, &(bool){ false }, &err))) {
		err_print(&err);
		code = EXIT_INPUT;
	}
	if (offline)
		dryrun_offline_print(offline);
	offline_free(offline);
	session_done(&s);
	return code || plain ? code : wizard_run_front(o);
}

/* `bascule`, `bascule FILE`, and what is neither a file nor a verb. */
static int
no_verb(int argc, char **argv)
{
	struct stat st;
	struct options o;
	if (argc > 1 && argv[1][0] != '-' && stat(argv[1], &st))
		return verb_unknown(argv[1]);
	int code = EXIT_INPUT;
	if (options_parse(&o, &verb_wizard, &services, argc, argv)) {
		current_for_wizard(&o);
		if (o.dry)
			code = dry_run_front(&o);
		else if (o.since)
			input_refused(_("bascule: --since needs --dry-run\n"));
		else if (o.linear || o.shot || isatty(STDIN_FILENO))
			code = wizard_run_front(&o);
		else
			code = nobody_there(&o);
	}
	options_done(&o);
	return code;
}

/* A cluster file of that name comes first. */
static int
demo_front(int argc, char **argv)
{
	static char option[] = "--demo";
	struct stat st;

	if (stat(argv[1], &st) || !S_ISREG(st.st_mode))
		argv[1] = option;
	return no_verb(argc, argv);
}

/* A build between two releases says from which commit it is. */
static int
version_print(void)
{
	printf("%s%s%s%s\n", PACKAGE_STRING, *REVISION ? " (" : "", REVISION, *REVISION ? ")" : "");
	printf(_("Licence GPL-2.0-or-later: free software, without any warranty.\n"));
	return EXIT_DONE;
}

static int
dispatch(const struct globals *g, int argc, char **argv)
{
	if (g->version)
		return version_print();
	const struct verb_entry *v = argc > 1 ? verb_find(argv[1]) : NULL;
	if (g->help && v)
		verb_usage(stdout, v);
	else if (g->help)
		verbs_usage(stdout);
	if (g->help)
		return EXIT_DONE;
	if (v && !strcmp(v->name, "demo"))
		return demo_front(argc, argv);
	if (v && !strcmp(v->name, "exercise"))
		return exercise_front(v, argc - 1, argv + 1);
	if (v && !strcmp(v->name, "status"))
		return status_front(v, argc - 1, argv + 1);
	return v ? verb_run(v, &services, argc - 1, argv + 1) : no_verb(argc, argv);
}

/* Whoever starts us with a closed descriptor must not find our output in the next file that is opened. That
 * of stdout cannot be written to, so that what was lost is noticed. */
static void
descriptors_fill(void)
{
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		if (fcntl(fd, F_GETFD) < 0)
			/* cppcheck-suppress leakReturnValNotUsed ; it becomes fd, and stays */
			open("/dev/null", fd == STDOUT_FILENO ? O_RDONLY : O_RDWR);
}

/* `bascule --world=simulated plan x.ini`: the verb goes to the front. */
static void
verb_first(int argc, char **argv)
{
	int at = options_verb(argc, argv);
	char *verb = argv[at];
	if (at < 2)
		return;
	memmove(argv + 2, argv + 1, (size_t)(at - 1) * sizeof *argv);
	argv[1] = verb;
}

/* What was asked for and did not arrive was not done. A reader that had enough (`| head`) needs no words. */
static int
output_end(int code)
{
	struct pollfd out = { .fd = STDOUT_FILENO };
	if (!fflush(stdout) && !ferror(stdout))
		return code;
	if (poll(&out, 1, 0) <= 0 || !(out.revents & POLLERR))
		fprintf(stderr, _("bascule: write error, some output was lost\n"));
	return code == EXIT_DONE || code == EXIT_TODO ? EXIT_FAILED : code;
}

int
main(int argc, char **argv)
{
	struct globals g = { 0 };
	descriptors_fill();
	/* Passwords pass through this memory: no core file, no other process of this user looks. */
	prctl(PR_SET_DUMPABLE, 0);
	/* Scripts and outputs are large and soon over: said once, glibc gives each back at its end, and does
	 * not learn to keep such blocks (48 instead of 34 MiB with 64 nodes). */
	mallopt(M_MMAP_THRESHOLD, 128 * 1024);
	/* Who reads a pipe reads along. */
	setvbuf(stdout, NULL, _IOLBF, 0);
	umask(077);
	signal(SIGPIPE, SIG_IGN);
	signal(SIGXFSZ, SIG_IGN); /* a file over its limit is an error of write(), not our end */
	verbs_supply_exercise(&exercise_verb);
	verb_first(argc, argv);
	argc = globals_take(&g, argc, argv);
	errors_json(options_have(argc, argv, "--json"));
	if (nls_init(g.lang) < 0) {
		nls_init(NULL);
		input_refused(_("bascule: unsupported language '%s'; available: en, fr\n"), g.lang);
		return EXIT_INPUT;
	}
	return output_end(dispatch(&g, argc, argv));
}
