/* The practice lab of a cluster on Windows: see winlab.h. */
#include "backends/lab/winlab.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"

enum { OUTPUT_MAX = 16384, BUILD_MS = 600000, COMMAND_MS = 120000 };

/* Codes of lab.sh that have a sentence of their own. */
enum { NOT_ROOT = 10, NO_SDK, NO_NAMESPACE, NO_PROGRAM, NO_LIBRARY, IS_OFF };

static char *
winlab_folder(const struct site *s)
{
	return site_path(s, NULL, "windows");
}

/* Why lab.sh did not do it; `output` is what it wrote last. */
static int
winlab_refused(int code, const char *output, struct err *err)
{
	static const struct {
		int code;
		const char *what, *hint;
	} reasons[] = {
		{ NOT_ROOT, N_("the Hyper-V lab requires root"),
		  N_("Use sudo: it runs one sshd per machine in a network namespace.") },
		{ NO_SDK, N_(".NET SDK 11 or later is not installed"),
		  N_("It is needed to build the model of Windows. Install it, or use --world=simulated.") },
		{ NO_NAMESPACE, N_("cannot create a network namespace"),
		  N_("In a container, check its privileges, or use --world=simulated.") },
		{ NO_PROGRAM, N_("a program that the model of Windows needs is not installed"), NULL },
		{ NO_LIBRARY, N_("cannot download System.Management.Automation from NuGet"),
		  N_("It is downloaded only once. Check that this machine can reach its NuGet source.") },
		{ IS_OFF, N_("the Hyper-V lab is not running"),
		  N_("Start it with its cluster file: bascule lab up FILE.") },
	};

	for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
		if (reasons[i].code == code) {
			code = err_set(err, code == IS_OFF ? -ENOTCONN : -ENOSYS, "%s", _(reasons[i].what));
			err_hint(err, "%s", reasons[i].hint ? _(reasons[i].hint) : output);
			return code;
		}
	return err_set(err, -EIO, _("the model of Windows reported an error: %s"),
		       *output ? output : _("no reason given"));
}

/* lab.sh WORDS…: 0 and its output. */
static int
winlab_run(const struct site *s, const char *const *words, int limit_ms, struct str *output, struct err *err)
{
	CLEANUP(freep) char *script = xasprintf("%s/winmodel/lab.sh", s->recipe);
	const char *argv[16] = { "sh", script };
	int code;

	for (size_t i = 0; i < 12 && words[i]; i++)
		argv[2 + i] = words[i];
	code = proc_run(argv, NULL, output, limit_ms, err);
	while (output->len && output->s[output->len - 1] == '\n')
		output->s[--output->len] = '\0';
	return code > 0 ? winlab_refused(code, str_text(output), err) : code;
}

bool
winlab_runs(const struct site *s)
{
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEAN_STR output = STR_INIT(OUTPUT_MAX);

	return site_has(s, NULL, "windows/pid") &&
	       !winlab_run(s, (const char *[]){ "status", folder, NULL }, COMMAND_MS, &output, NULL);
}

static int
winlab_up(struct site *s, const char *file, struct err *err)
{
	CLEANUP(freep) char *programs = xasprintf("%s/windows", s->images);
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEANUP(freep) char *from = xasprintf("%s/lab.ini", folder);
	CLEANUP(freep) char *overlay = site_path(s, NULL, "lab.ini");
	CLEAN_STR output = STR_INIT(OUTPUT_MAX), text = STR_INIT(65536);

	site_say(s, "", _("building the model of Windows; the first build takes a minute"));
	if (winlab_run(s, (const char *[]){ "build", programs, NULL }, BUILD_MS, &output, err))
		return err->code;
	str_clear(&output);
	if (winlab_run(s, (const char *[]){ "up", programs, folder, file, NULL }, COMMAND_MS, &output, err) ||
	    file_read(from, &text, err) < 0 || file_write(overlay, str_text(&text), text.len, 0600, err))
		return err->code;
	site_say(s, "", _("the machines are up; they run a model of Windows, not real Windows"));
	return 0;
}

static int
winlab_down(struct site *s, struct err *err)
{
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEAN_STR output = STR_INIT(OUTPUT_MAX);

	if (winlab_run(s, (const char *[]){ "down", folder, NULL }, COMMAND_MS, &output, err))
		return err->code;
	site_say(s, "", _("all machines are off"));
	return 0;
}

static int
winlab_reset(struct site *s, struct err *err)
{
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEAN_STR output = STR_INIT(OUTPUT_MAX);

	if (!site_has(s, NULL, "windows"))
		return 0;
	if (winlab_run(s, (const char *[]){ "down", folder, NULL }, COMMAND_MS, &output, err))
		return err->code;
	site_mark_reset(s);
	return proc_run((const char *[]){ "rm", "-rf", folder, NULL }, NULL, &output, COMMAND_MS, err) < 0 ? err->code : 0;
}

/* verb: keep or resume. The machines are off for it, and start again. */
static int
winlab_start(struct site *s, const char *verb, const struct lab_order *o, struct err *err)
{
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEANUP(freep) char *starts = paths_starts();
	CLEAN_STR output = STR_INIT(OUTPUT_MAX);

	if (winlab_run(s, (const char *[]){ verb, folder, starts, o->name, NULL }, COMMAND_MS, &output, err))
		return err->code;
	return winlab_up(s, o->file, err);
}

static int
winlab_control(struct site *s, const struct lab_order *o, struct err *err)
{
	static const char *const power[] = { [LAB_POWER_OFF] = "off",	  [LAB_POWER_ON] = "on",
					     [LAB_POWER_RESET] = "reset",   [LAB_POWER_CYCLE] = "reset",
					     [LAB_POWER_FREEZE] = "freeze", [LAB_POWER_THAW] = "thaw" };
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEAN_STR output = STR_INIT(OUTPUT_MAX);
	const char *words[] = { "control", folder, power[o->power], o->machine, NULL, NULL, NULL };

	if (o->action == LAB_CUT) {
		words[2] = o->peer ? o->cut ? "part" : "join" : o->cut ? "pull" : "plug";
		words[4] = o->peer ? o->peer : o->network;
		words[5] = o->peer ? o->network : NULL;
	}
	if (winlab_run(s, words, COMMAND_MS, &output, err))
		return err->code;
	site_say(s, o->machine, "%s: %s", words[2], str_text(&output));
	return 0;
}

/* "hv-1 on enterprise,heartbeat heartbeat": name, state, networks, those whose cable is out. */
static void
machine_read(struct lab_machine *m, char *line, pid_t pid)
{
	const char *name = strsep(&line, " "), *state = strsep(&line, " ");
	char *networks = strsep(&line, " "), *network;
	const char *out = line ? line : "";

	str_put(m->name, sizeof m->name, name);
	m->state = state && !strcmp(state, "off") ? LAB_OFF : LAB_ANSWERS;
	m->pid = m->state == LAB_OFF ? 0 : pid;
	str_put(m->accel, sizeof m->accel, "model");
	while (m->cards_n < LAB_CARDS_MAX && (network = strsep(&networks, ","))) {
		struct lab_card *c = &m->cards[m->cards_n++];

		str_put(c->network, sizeof c->network, network);
		c->cut = strstr(out, network) != NULL;
	}
}

static int
winlab_look(struct site *s, struct lab_status *st, struct err *err)
{
	CLEANUP(freep) char *folder = winlab_folder(s);
	CLEAN_STR output = STR_INIT(OUTPUT_MAX);
	char *rest, *line;
	pid_t pid;

	if (winlab_run(s, (const char *[]){ "status", folder, NULL }, COMMAND_MS, &output, err))
		return err->code;
	*st = (struct lab_status){ .built = true };
	rest = output.s;
	line = strsep(&rest, "\n");
	pid = (pid_t)strtol(line, NULL, 10);
	while (st->n < LAB_MACHINES_MAX && (line = strsep(&rest, "\n")))
		machine_read(&st->machines[st->n++], line, pid);
	return 0;
}

/* lab.sh VERB FOLDER, and room for more words. */
static const char **
winlab_argv(struct site *s, const char *verb, size_t more)
{
	const char **argv = xcalloc(5 + more, sizeof *argv);

	argv[0] = "sh";
	argv[1] = site_word(s, xasprintf("%s/winmodel/lab.sh", s->recipe));
	argv[2] = verb;
	argv[3] = site_word(s, winlab_folder(s));
	return argv;
}

const char **
winlab_client(struct site *s)
{
	return winlab_argv(s, "client", 0);
}

const char **
winlab_ssh(struct site *s, const char *machine, char *const *command, struct err *err)
{
	struct lab_status st;
	CLEAN_STR names = STR_INIT(200);
	const char **argv;
	size_t more = 0;

	if (winlab_look(s, &st, err))
		return NULL;
	for (size_t i = 0; i < st.n; i++) {
		if (!strcmp(st.machines[i].name, machine))
			more = 1;
		str_addf(&names, "%s%s", i ? ", " : "", st.machines[i].name);
	}
	if (!more) {
		err_set(err, E_INPUT, _("the lab has no machine '%s'"), machine);
		err_hint(err, _("Available: %s."), str_text(&names));
		return NULL;
	}
	for (more = 0; command && command[more];)
		more++;
	argv = winlab_argv(s, "ssh", 1 + more);
	argv[4] = machine;
	if (more)
		memcpy(argv + 5, command, more * sizeof *argv);
	return argv;
}

/* ---- an order of the lab ---- */

int
winlab_order(struct site *s, const struct lab_order *o, struct lab_status *st, struct err *err)
{
	switch (o->action) {
	case LAB_UP:
		return o->file ? winlab_up(s, o->file, err) : 0;
	case LAB_DOWN:
		return winlab_down(s, err);
	case LAB_RESET:
		return winlab_reset(s, err);
	case LAB_KEEP:
		return winlab_start(s, "keep", o, err);
	case LAB_RESUME:
		return winlab_start(s, "resume", o, err);
	case LAB_POWER:
	case LAB_CUT:
		return winlab_control(s, o, err);
	case LAB_STATUS:
		return winlab_look(s, st, err);
	default:
		err_set(err, -ENOTSUP, _("the Hyper-V lab has no image and no checkpoints"));
		err_hint(err,
			 _("Use 'bascule lab reset' to start over, then apply the cluster file again."));
		return err->code;
	}
}

/* ---- into their network and back ---- */

static int winlab_home = -1; /* the network this program came from; -1 = it is there */

static int
winlab_go(int fd, struct err *err)
{
	if (setns(fd, CLONE_NEWNET))
		return err_sys(err, errno, _("cannot enter the lab's network namespace"));
	return 0;
}

int
winlab_enter(struct err *err)
{
	CLEANUP(freep) char *state = paths_lab(err);
	CLEANUP(freep) char *note = state ? xasprintf("%s/windows/pid", state) : NULL;
	CLEAN_STR pid = STR_INIT(32);
	CLEAN_STR command = STR_INIT(OUTPUT_MAX);
	char path[64];
	int there, code;

	if (!note)
		return err->code;
	if (access(note, R_OK) || file_read(note, &pid, NULL) < 0)
		return winlab_refused(IS_OFF, "", err);
	/* A number that was left behind may be another process by now, whose network is a real one. */
	snprintf(path, sizeof path, "/proc/%ld/cmdline", strtol(str_text(&pid), NULL, 10));
	if (file_read(path, &command, NULL) < 0 || !memmem(str_text(&command), command.len, "winmodel/start.sh", 17))
		return winlab_refused(IS_OFF, "", err);
	snprintf(path, sizeof path, "/proc/%ld/ns/net", strtol(str_text(&pid), NULL, 10));
	there = open(path, O_RDONLY | O_CLOEXEC);
	if (there < 0)
		return winlab_refused(errno == ENOENT ? IS_OFF : NOT_ROOT, "", err);
	if (winlab_home < 0)
		winlab_home = open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
	code = winlab_go(there, err);
	close(there);
	return code;
}

void
winlab_leave(void)
{
	struct err ignored = { 0 };

	if (winlab_home < 0)
		return;
	winlab_go(winlab_home, &ignored);
	close(winlab_home);
	winlab_home = -1;
}
