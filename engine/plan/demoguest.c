/* Finds the demo guest on the admin host. Nothing is created here, since `plan` asks too. */
#include "engine/plan/demoguest.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"

const char *const demoguest_files[] = { "kernel", "initrd", NULL };

bool
demoguest_is_needed(const struct model *m)
{
	const struct vm *vm;

	if (m->cluster.platform != PLATFORM_LINUX || m->cluster.adopted)
		return false;
	vec_each(vm, &m->vms)
		if (vm->state == PRESENT && vm_is_demo(vm))
			return true;
	return false;
}

/* When the guest in this folder was built, or -1 if one of its files is missing. */
static time_t
built_at(const char *folder)
{
	struct stat st = { 0 };

	for (const char *const *name = demoguest_files; *name; name++) {
		CLEANUP(freep) char *path = xasprintf("%s/%s", folder, *name);

		if (access(path, R_OK) || stat(path, &st) || !S_ISREG(st.st_mode) || !st.st_size)
			return -1;
	}
	return st.st_mtime;
}

static char *
newest_of_lab(void)
{
	const char *cache = getenv("XDG_CACHE_HOME"), *home = getenv("HOME");
	CLEANUP(freep) char *lab = cache && *cache == '/'
					   ? xasprintf("%s/bascule/lab", cache)
					   : xasprintf("%s/.cache/bascule/lab", home ? home : "");
	struct err ignored = { 0 };
	char **names = dir_list(lab, &ignored), *newest = NULL;
	time_t newest_at = -1;

	if (!names)
		return NULL;
	for (char **name = names; *name; name++) {
		CLEANUP(freep) char *folder = xasprintf("%s/%s", lab, *name);
		time_t at = str_starts(*name, "guest-") ? built_at(folder) : -1;

		if (at > newest_at) {
			free(newest);
			newest = xstrdup(folder);
			newest_at = at;
		}
	}
	dir_list_free(names);
	return newest;
}

char *
demoguest_folder(void)
{
	char *installed = paths_data("guest");

	if (built_at(installed) >= 0)
		return installed;
	free(installed);
	return newest_of_lab();
}

/* Hyper-V has no demo guest. In the lab, a VM with an empty disk boots from the network. */
static void
empty_disk_note_add(struct str *out, const struct model *m)
{
	const struct vm *vm;

	vec_each(vm, &m->vms) {
		if (vm->state != PRESENT || !vm_is_demo(vm) || !*vm->address)
			continue;
		str_addf(out, _("VM '%s' gets an empty disk. To answer at %s and pass drills, it "
				"needs an operating system that answers ping: give it an 'image', "
				"'export' or 'install' line."), vm->name, vm->address);
		return;
	}
}

void
demoguest_note_add(struct str *out, const struct model *m, enum world world)
{
	if (world == WORLD_REAL && m->cluster.platform == PLATFORM_HYPERV)
		empty_disk_note_add(out, m);
	if (world != WORLD_REAL || !demoguest_is_needed(m))
		return;
	CLEANUP(freep) char *found = demoguest_folder();
	CLEANUP(freep) char *script = paths_data("lab/guest/build.sh");
	CLEANUP(freep) char *folder = paths_data("guest");

	if (!found)
		str_addf(out, _("The demo guest is not on this host, so it cannot be sent to nodes "
				"that lack it. Build it first with 'sudo %s %s', or give each VM "
				"an 'image', 'domain' or 'install' line."), script, folder);
}
