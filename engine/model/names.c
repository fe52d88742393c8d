/* Names on the nodes: see names.h. */
#include "engine/model/names.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/field.h"

#define PLAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"
#define NOT_ON_WINDOWS "<>:\"/\\|?*"

enum { BRIDGE_NAME_MAX = 15, NTFS_LABEL_MAX = 32, PLAIN_VM_NAME_MAX = 40 };

/* ---- Windows ---- */

bool
name_fits_windows(const char *name)
{
	size_t n = strcspn(name, ".");
	bool device = n == 3 && (!strncasecmp(name, "CON", 3) || !strncasecmp(name, "PRN", 3) ||
				 !strncasecmp(name, "AUX", 3) || !strncasecmp(name, "NUL", 3));
	bool port = n == 4 && (!strncasecmp(name, "COM", 3) || !strncasecmp(name, "LPT", 3)) &&
		    name[3] >= '1' && name[3] <= '9';

	return !device && !port && !strpbrk(name, NOT_ON_WINDOWS);
}

/* As the step target/luns makes a file name: '_' for each UTF-16 unit that is not plain.
 * Returns the number of units. */
static size_t
windows_plain(const char *name, char out[NAME_SIZE])
{
	size_t units = 0, bytes;
	unsigned c;

	for (; *name && (bytes = text_decode(name, strlen(name), &c)); name += bytes) {
		out[units++] = strchr(PLAIN, *name) ? *name : '_';
		if (c > 0xffff)
			out[units++] = '_';
	}
	out[units] = '\0';
	return units;
}

static void
windows_name_reject(const struct model *m, enum section s, const char *name, struct notes *notes)
{
	notes_add(notes, model_line(m, s, name, ""),
		  _("The name is used as a file name on Windows."),
		  _("'%s' is not a valid file name on Windows"), name);
}

static void
lun_file_check(const struct model *m, const struct lun *l, struct notes *notes)
{
	const struct target *t = model_target(m, l->target), *u;
	char file[NAME_SIZE], other_file[NAME_SIZE];

	if (!t || t->kind != TARGET_WINDOWS)
		return;
	windows_plain(l->name, file);
	if (!name_fits_windows(file))
		windows_name_reject(m, SECTION_LUN, l->name, notes);
	for (const struct lun *other = m->luns.at; other < l; other++) {
		windows_plain(other->name, other_file);
		/* Names that differ only in case are an error of their own. */
		if (strcasecmp(file, other_file) != 0 || !strcasecmp(l->name, other->name))
			continue;
		u = model_target(m, other->target);
		if (!u || u->kind != t->kind || strcmp(u->node, t->node) != 0 ||
		    strcasecmp(u->path, t->path) != 0)
			continue;
		notes_add(notes, l->line,
			  _("Rename the newer LUN, using letters without accents and digits."),
			  _("LUNs '%s' and '%s'%s would share the file %s.vhdx"), l->name,
			  other->name, model_cite_line(m, other->line).text, file);
		return;
	}
}

static void
windows_check(const struct model *m, struct notes *notes)
{
	const struct lun *l;
	const struct vm *vm;
	char plain[NAME_SIZE];

	vec_each(l, &m->luns) {
		const char *label = l->label[0] ? l->label : l->name;

		if (strpbrk(l->name, NOT_ON_WINDOWS))
			windows_name_reject(m, SECTION_LUN, l->name, notes);
		lun_file_check(m, l, notes);
		if (l->state == PRESENT && windows_plain(label, plain) > NTFS_LABEL_MAX)
			notes_add(notes, model_line(m, SECTION_LUN, l->name, "label"),
				  _("Write label = TEXT with a shorter text."),
				  _("the label '%s' exceeds the NTFS limit of %d characters"),
				  label, NTFS_LABEL_MAX);
	}
	vec_each(vm, &m->vms)
		if (!name_fits_windows(vm->name))
			windows_name_reject(m, SECTION_VM, vm->name, notes);
}

/* ---- both platforms ---- */

void
names_check(const struct model *m, struct notes *notes)
{
	const char *bridge = m->hypervisor.switch_name;

	if (m->cluster.platform == PLATFORM_HYPERV)
		windows_check(m, notes);
	else if (!m->cluster.adopted &&
		 (strlen(bridge) > BRIDGE_NAME_MAX || bridge[strspn(bridge, PLAIN ".")]))
		notes_add(notes, model_line(m, SECTION_HYPERVISOR, "", "switch"),
			  _("Use at most 15 letters, digits, '-', '_' and '.'."),
			  _("'%s' cannot be the name of a Linux bridge"), bridge);
}

void
names_warn(const struct model *m, struct notes *notes)
{
	const struct vm *vm;

	vec_each(vm, &m->vms)
		if (m->cluster.platform == PLATFORM_HYPERV && str_ends(vm->name, "."))
			notes_add(notes, vm->line, _("Give a new VM a name without a final dot."),
				  _("Windows drops the final dot from the folder of VM '%s'"),
				  vm->name);
}

/* ---- Linux ---- */

/* The rule is that of plain_name in the steps' library. */
void
names_vm_resource(const struct vm *vm, char out[PATH_SIZE])
{
	if (*vm->resource)
		str_put(out, PATH_SIZE, vm->resource);
	else if (!vm->name[strspn(vm->name, PLAIN)] && strlen(vm->name) <= PLAIN_VM_NAME_MAX)
		snprintf(out, PATH_SIZE, "vm-%s", vm->name);
	else
		snprintf(out, PATH_SIZE, "vm-x%" PRIu32, posix_cksum(vm->name));
}

const struct lun *
names_lun_find(const struct model *m, const char *name)
{
	const struct lun *l;
	char plain[NAME_SIZE];

	vec_each(l, &m->luns) {
		snprintf(plain, sizeof plain, "x%" PRIu32, posix_cksum(l->name));
		if (!strcmp(name, l->name) || !strcmp(name, plain))
			return l;
	}
	return NULL;
}

void
names_explain(const struct model *m, struct notes *notes)
{
	const struct vm *vm;
	char name[NAME_SIZE];

	if (m->cluster.platform != PLATFORM_LINUX || m->cluster.adopted)
		return;
	vec_each(vm, &m->vms) {
		if (!vm->name[strspn(vm->name, PLAIN)] && strlen(vm->name) <= PLAIN_VM_NAME_MAX)
			continue;
		snprintf(name, sizeof name, "x%" PRIu32, posix_cksum(vm->name));
		notes_add(notes, vm->line,
			  _("Only names of at most 40 letters, digits, '-' and '_' are used as "
			    "they are."),
			  _("VM '%s' is called %s in libvirt and vm-%s in Pacemaker"), vm->name,
			  name, name);
	}
}
