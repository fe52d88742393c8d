/* The keys of a [vm] section that choose its virtual hardware on Linux. */
#include "engine/model/hardware.h"

#include <string.h>

#include "base/nls.h"
#include "engine/model/address.h"
#include "engine/model/field.h"
#include "engine/model/netdev.h"
#include "engine/model/source.h"
#include "engine/model/upload.h"

enum { IDE_DRIVES_MAX = 4 };

static bool
has_secure_boot(const struct vm *vm)
{
	return *vm->secure_boot && strcmp(vm->secure_boot, "off") != 0;
}

static int
key_line(const struct model *m, const struct vm *vm, const char *key)
{
	return model_line(m, SECTION_VM, vm->name, key);
}

static void
ide_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	bool has_cd = *vm->install && strcmp(vm->install, "done") != 0;

	if (strcmp(vm->bus, "ide") != 0)
		return;
	if (has_secure_boot(vm))
		notes_add(notes, key_line(m, vm, "bus"), _("Set bus = sata."),
			  _("Secure Boot needs the q35 chipset, which has no IDE"));
	else if (1 + vm->disks.n + has_cd > IDE_DRIVES_MAX)
		notes_add(notes, key_line(m, vm, "bus"), _("Set bus = sata."),
			  _("VM '%s' has more than the 4 drives that IDE allows"), vm->name);
}

/* The demo guest has only virtio drivers, and its kernel is not signed. */
static void
demo_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	const char *key = NULL;

	if (has_secure_boot(vm))
		key = "secure_boot";
	else if (*vm->bus && strcmp(vm->bus, "virtio") != 0)
		key = "bus";
	else if (!strcmp(vm->os, "windows"))
		key = "os";
	if (key && vm_is_demo(vm))
		notes_add(notes, key_line(m, vm, key),
			  _("Add image, export or install, or remove the line."),
			  _("the demo guest cannot run with this value of '%s'"), key);
}

void
hardware_check(const struct model *m, struct notes *notes)
{
	const struct vm *vm;

	if (m->cluster.platform != PLATFORM_LINUX)
		return;
	vec_each(vm, &m->vms) {
		ide_check(m, vm, notes);
		demo_check(m, vm, notes);
		if (has_secure_boot(vm) && !strcmp(vm->firmware, "bios"))
			notes_add(notes, key_line(m, vm, "secure_boot"),
				  _("Set firmware = uefi, or remove the line."),
				  _("Secure Boot needs UEFI firmware"));
		source_login_check(m, vm, notes);
		if (*vm->export && *vm->export != '/' && !upload_is_named(vm->export))
			notes_add(notes, key_line(m, vm, "export"),
				  _("Begin with '/' for a file on a node, or with 'admin:' for one "
				    "on this computer."),
				  _("'%s' is not an absolute path"), vm->export);
		netdev_vlans_check(m, vm, notes);
	}
}

void
hardware_extras_add(struct str *out, const struct vm *vm)
{
	/* Packages are installed before the source is read, which may then call for UEFI. */
	bool detected = !*vm->firmware && (*vm->image || *vm->export);
	bool windows = *vm->install && strcmp(vm->os, "linux") && strcmp(vm->firmware, "bios");

	for (size_t i = 0; upload_source(vm, i); i++)
		if (strstr(upload_source(vm, i), ".zst"))
			str_add(out, "zstd ");
	if (!vm_is_demo(vm))
		str_add(out, "screen ");
	if (detected || windows || has_secure_boot(vm) || !strcmp(vm->firmware, "uefi"))
		str_add(out, "uefi ");
	if (!strcmp(vm->tpm, "yes") || (windows && !*vm->tpm))
		str_add(out, "tpm ");
	if (*vm->cloud_init || *vm->user)
		str_add(out, "cloud-init ");
}

void
hardware_network_add(struct str *out, const struct model *m, const struct vm *vm)
{
	const struct network *net;
	struct addr address, subnet;

	if (!addr_parse(vm->address, &address))
		return;
	vec_each(net, &m->networks) {
		if (!addr_parse(net->subnet, &subnet) || !addr_within(&subnet, &address))
			continue;
		str_addf(out, "%s/%d %s", vm->address, subnet.prefix, net->gateway);
		return;
	}
}
