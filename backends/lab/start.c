/* Start states of exercises: see start.h. A folder for each, with the login key and a folder a machine:
 * disk, memory, host key, and the notes that say how it was started. */
#include "backends/lab/start.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backends/lab/access.h"
#include "backends/lab/machine.h"
#include "backends/lab/tool.h"
#include "backends/lab/wires.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"

enum { TOOL_MS = 600000 };

#define RUN(err, ...) tool_run((const char *[]){ __VA_ARGS__, NULL }, TOOL_MS, NULL, NULL, err)

/* Nodes know one another by their host keys: those belong to the state. */
static int
notes_copy(const char *from, const char *to, struct err *err)
{
	static const char *const files[] = { "accel", "host_key", "host_key.pub", "id", "image" };

	for (size_t i = 0; i < sizeof files / sizeof *files && !dir_make(to, 0700, err); i++) {
		CLEANUP(freep) char *source = xasprintf("%s/%s", from, files[i]);

		if (RUN(err, "cp", source, to))
			break;
	}
	return err->code;
}

/* All within milliseconds, so that none of them misses another. */
static int
machines_freeze(const struct site *s, bool thaw, struct err *err)
{
	for (size_t i = 0; i < s->n; i++)
		if (machine_pid(s, &s->machines[i]) && machine_freeze(s, &s->machines[i], thaw, err))
			break;
	return err->code;
}

/* ---- keeping ---- */

/* A folder gets its name once it is whole. */
static int
folder_publish(const char *draft, const char *folder, struct err *err)
{
	if (!RUN(err, "chmod", "-R", "a+rX", draft) && rename(draft, folder))
		err_sys(err, errno, _("cannot write '%s'"), folder);
	return err->code;
}

/* The image lies in a cache that only its builder reads: the kept disk is laid on a copy. */
static int
image_share(const struct site *s, const struct lab_machine *m, const char *to, struct err *err)
{
	CLEANUP(freep) char *starts = paths_starts();
	CLEANUP(freep) char *image = site_note(s, m, "image");
	CLEANUP(freep) char *own = machine_image(s, m);
	CLEANUP(freep) char *shared = xasprintf("%s/image-%s", starts, image);
	CLEANUP(freep) char *draft = xasprintf("%s.new", shared);
	CLEANUP(freep) char *base = xasprintf("%s/base.img", shared);
	CLEANUP(freep) char *disk = xasprintf("%s/disk.qcow2", to);
	CLEANUP(freep) char *note = xasprintf("%s/image", to);

	if (*image == '/')
		return 0;
	if (access(shared, F_OK) &&
	    (RUN(err, "cp", "-RTf", "--reflink=auto", own, draft) || folder_publish(draft, shared, err)))
		return err->code;
	if (RUN(err, "qemu-img", "rebase", "-u", "-b", base, "-F", "raw", disk))
		return err->code;
	return file_write(note, shared, strlen(shared), 0644, err);
}

static int
machine_keep(const struct site *s, const struct lab_machine *m, const char *draft, struct err *err)
{
	CLEANUP(freep) char *from = site_path(s, m, "");
	CLEANUP(freep) char *disk = site_path(s, m, "disk.qcow2");
	CLEANUP(freep) char *to = xasprintf("%s/%s", draft, m->name);
	CLEANUP(freep) char *memory = xasprintf("%s/memory.zst", to);

	if (notes_copy(from, to, err) || machine_memory_save(s, m, memory, err) ||
	    RUN(err, "cp", "--reflink=auto", disk, to))
		return err->code;
	return image_share(s, m, to, err);
}

int
start_keep(struct site *s, const char *name, struct err *err)
{
	CLEANUP(freep) char *starts = paths_starts();
	CLEANUP(freep) char *folder = xasprintf("%s/%s", starts, name);
	CLEANUP(freep) char *draft = xasprintf("%s.new", folder);
	CLEANUP(freep) char *login = site_path(s, NULL, "login");
	struct err second = { 0 };

	if (!access(folder, F_OK)) {
		err_set(err, E_INPUT, _("the checkpoint '%s' already exists"), name);
		err_hint(err, _("Choose another name, or remove %s."), folder);
		return err->code;
	}
	if (RUN(err, "zstd", "--version") || RUN(err, "install", "-d", starts, draft) ||
	    RUN(err, "cp", login, draft))
		return err->code;
	machines_freeze(s, false, err);
	for (size_t i = 0; i < s->n && !err->code; i++)
		if (machine_pid(s, &s->machines[i]))
			machine_keep(s, &s->machines[i], draft, err);
	machines_freeze(s, true, err->code ? &second : err);
	return err->code ? err->code : folder_publish(draft, folder, err);
}

/* ---- resuming ---- */

static int
machine_resume(struct site *s, struct lab_machine *m, const char *folder, struct err *err)
{
	CLEANUP(freep) char *from = xasprintf("%s/%s", folder, m->name);
	CLEANUP(freep) char *kept = xasprintf("%s/disk.qcow2", from);
	CLEANUP(freep) char *memory = xasprintf("%s/memory.zst", from);
	CLEANUP(freep) char *to = site_path(s, m, "");
	CLEANUP(freep) char *disk = site_path(s, m, "disk.qcow2");

	if (access(from, F_OK))
		return 0;
	if (notes_copy(from, to, err) ||
	    RUN(err, "qemu-img", "create", "-q", "-f", "qcow2", "-b", kept, "-F", "qcow2", disk) ||
	    machine_make(s, m, "", err))
		return err->code;
	CLEANUP(freep) char *accel = site_note(s, m, "accel");

	return machine_start(s, m, accel, memory, err);
}

static int
machine_ask(const struct lab_machine *m, const char **argv, tool_line_fn line, void *ctx,
	    struct err *err)
{
	if (argv && tool_run(argv, TOOL_MS, line, ctx, err)) {
		err_prefix(err, _("cannot log in to %s after resuming it"), m->name);
		err_hint(err, _("On a busy host, one node may have fenced the other. Try again."));
	}
	return err->code;
}

/* The state's own key gets in once, to be replaced. The clocks of all move on by the same seconds. */
static int
machine_adopt(struct site *s, const struct lab_machine *m, char *shared_key, int64_t away_s, struct err *err)
{
	static char identity[] = "-i";
	CLEANUP(freep) char *key = site_note(s, NULL, "login.pub");
	CLEANUP(freep) char *command = xasprintf(
		"date -s '%+lld seconds' && sed -i '/ bascule-lab$/c %s' /root/.ssh/authorized_keys "
		"/home/admin/.ssh/authorized_keys",
		(long long)away_s, key);
	CLEANUP(freep) const char **argv = access_ssh(s, m, (char *[]){ identity, shared_key, command, NULL }, err);

	return machine_ask(m, argv, NULL, NULL, err);
}

static void
clock_read(void *away_s, const char *line)
{
	*(int64_t *)away_s = time(NULL) - strtol(line, NULL, 10);
}

static int
machines_adopt(struct site *s, const char *folder, struct err *err)
{
	static char identity[] = "-i", date[] = "date +%s";
	CLEANUP(freep) char *kept = xasprintf("%s/login", folder);
	CLEANUP(freep) char *key = site_path(s, NULL, "login.shared");
	CLEANUP(freep) const char **argv = access_ssh(s, s->machines, (char *[]){ identity, key, date, NULL }, err);
	int64_t away_s = 0;

	if (argv && !RUN(err, "cp", kept, key))
		machine_ask(s->machines, argv, clock_read, &away_s, err);
	for (size_t i = 0; i < s->n && !err->code; i++)
		if (machine_pid(s, &s->machines[i]))
			machine_adopt(s, &s->machines[i], key, away_s, err);
	return err->code;
}

int
start_resume(struct site *s, const char *name, struct err *err)
{
	CLEANUP(freep) char *starts = paths_starts();
	CLEANUP(freep) char *folder = xasprintf("%s/%s", starts, name);
	CLEANUP(freep) char *login = site_path(s, NULL, "login");

	unlink(login);
	wires_start(s, err);
	for (size_t i = 0; i < s->n && !err->code; i++)
		machine_resume(s, &s->machines[i], folder, err);
	for (size_t i = 0; i < s->n && !err->code; i++)
		if (site_has(s, &s->machines[i], "disk.qcow2") && machine_memory_wait(s, &s->machines[i], err))
			err_hint(err,
				 _("The checkpoint may be from another QEMU version: remove %s and run 'bascule exercise prepare' again."),
				 starts);
	if (err->code || machines_freeze(s, true, err) || access_write(s, err))
		return err->code;
	return machines_adopt(s, folder, err);
}
