/* The folders of VMs and of LUN files: see folders.h. */
#include "engine/model/folders.h"

#include <string.h>

#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/names.h"

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

static bool
absolute_check(const char *path, bool windows, int line, struct notes *notes)
{
	if (windows ? path[0] && strchr(LETTERS, path[0]) && str_starts(path + 1, ":\\")
		    : path[0] == '/')
		return true;
	if (path[0])
		notes_add(notes, line,
			  windows ? _("Include the drive, as in C:\\vm.")
				  : _("Begin with '/', as in /vm."),
			  _("'%s' is not an absolute path"), path);
	return false;
}

static void
windows_path_check(const char *path, int line, struct notes *notes)
{
	CLEANUP(freep) char *copy = xstrdup(path + strlen("C:\\"));
	char *rest = copy, *part;

	while ((part = strsep(&rest, "\\/")))
		if (!name_fits_windows(part))
			notes_add(notes, line,
				  _("Avoid the characters <>:\"|?* and device names such as CON."),
				  _("'%s' is not a valid file name on Windows"), part);
}

static bool
has_vm_lun(const struct model *m)
{
	const struct lun *l;

	vec_each(l, &m->luns)
		if (l->use == LUN_VM && !model_lun_leaves(m, l))
			return true;
	return false;
}

/* The steps look for the folder among the kernel's mount points, which are in their shortest
 * form and have blanks and backslashes escaped. */
static void
mount_point_check(const struct model *m, int line, struct notes *notes)
{
	const char *path = m->hypervisor.path;
	CLEANUP(freep) char *folder = xasprintf("%s/", path);

	if (strstr(folder, "/../") || strstr(path + 1, "//") ||
	    (has_vm_lun(m) &&
	     (strstr(folder, "/./") || strstr(path, "//") || strpbrk(path, " \\"))))
		notes_add(notes, line, _("Write it without spaces, '\\', '//', '.' and '..'."),
			  _("'%s' cannot be the mount point of a LUN"), path);
}

static void
vm_folder_check(const struct model *m, struct notes *notes)
{
	const char *path = m->hypervisor.path;
	bool windows = m->cluster.platform == PLATFORM_HYPERV;
	int line = model_line(m, SECTION_HYPERVISOR, "", "path");

	if (!absolute_check(path, windows, line, notes) || m->cluster.adopted)
		return;
	if (strlen(path) == strlen(windows ? "C:\\" : "/"))
		notes_add(notes, line, _("Use a subfolder."),
			  _("the root folder '%s' cannot be the VM folder"), path);
	else if (windows)
		windows_path_check(path, line, notes);
	else
		mount_point_check(m, line, notes);
}

static void
target_folder_check(const struct model *m, const struct target *t, struct notes *notes)
{
	bool windows = t->kind != TARGET_LIO;
	int line = model_line(m, SECTION_TARGET, t->name, "path");

	if (!absolute_check(t->path, windows, line, notes) || m->cluster.adopted ||
	    t->state != PRESENT)
		return;
	if (windows)
		windows_path_check(t->path, line, notes);
	else if (t->path[strspn(t->path, LETTERS "0123456789._/+-")])
		notes_add(notes, line,
			  _("Use letters without accents, digits, '.', '_', '+' and '-' only."),
			  _("'%s' cannot be the folder of a LIO target"), t->path);
}

void
folders_check(const struct model *m, struct notes *notes)
{
	const struct target *t;

	vm_folder_check(m, notes);
	vec_each(t, &m->targets)
		if (t->kind != TARGET_NAS && t->kind != TARGET_ATTACHED)
			target_folder_check(m, t, notes);
}

/* libvirt's virt-aa-helper refuses disks whose path begins like one of these or has a '"'.
 * It is only a warning, because nodes without AppArmor run such VMs. */
void
folders_warn(const struct model *m, struct notes *notes)
{
	static const char *const restricted[] = {
		"/bin/", "/boot/", "/etc/", "/initrd", "/lib", "/lost+found/", "/proc/", "/sbin/",
		"/selinux/", "/sys/", "/usr/bin/", "/usr/lib", "/usr/local/bin/", "/usr/local/etc/",
		"/usr/local/lib", "/usr/local/sbin/", "/usr/sbin/", "/usr/share/", "/vmlinuz",
	};
	CLEANUP(freep) char *folder = xasprintf("%s/", m->hypervisor.path);
	bool refused = strchr(folder, '"');

	for (size_t i = 0; i < sizeof restricted / sizeof *restricted; i++)
		refused |= str_starts(folder, restricted[i]);
	if (refused && m->cluster.platform == PLATFORM_LINUX)
		notes_add(notes, model_line(m, SECTION_HYPERVISOR, "", "path"),
			  _("Choose a folder such as /vm or /srv/vm."),
			  _("no VM in '%s' can start on a node with AppArmor, Debian's default"),
			  m->hypervisor.path);
}
