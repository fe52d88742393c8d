/* The settings that only Hyper-V has: see hyperv.h. */
#include "engine/model/hyperv.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/netdev.h"
#include "engine/model/setting.h"
#include "engine/model/upload.h"

enum { MIB = 1 << 20, DISK_MIN = 4 * MIB, TEAM_MAX = 8 };

bool
hyperv_is_path(const char *text)
{
	return str_starts(text, "\\\\") ||
	       (isalpha((unsigned char)text[0]) && str_starts(text + 1, ":\\"));
}

/* ---- the witness ---- */

int
hyperv_check_share(const struct model *m, const void *object, const char *text, struct err *err)
{
	const char *name = str_starts(text, "\\\\") ? strchr(text + 2, '\\') : NULL;

	(void)m;
	(void)object;
	if (name && name > text + 2 && name[1] && name[1] != '\\' && !strpbrk(text, "/<>:\"|?*"))
		return 0;
	return setting_reject(err, _("Write it as \\\\SERVER\\SHARE."),
			      _("'%.80s' is not the path of a file share"), text);
}

static bool
share_is_on(const struct model *m, const char *name)
{
	const char *host = m->quorum.share + strspn(m->quorum.share, "\\");
	size_t n = strlen(name);

	return n && !strncasecmp(host, name, n) && (host[n] == '\\' || host[n] == '.');
}

const struct node *
hyperv_share_node(const struct model *m)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		if (share_is_on(m, n->name))
			return n;
	return NULL;
}

static void
witness_check(const struct model *m, struct notes *notes)
{
	const struct node *n = hyperv_share_node(m);
	int line = model_line(m, SECTION_QUORUM, "", "share");
	bool inside = n && (n->roles & ROLE_HYPERVISOR);
	const struct vm *vm;

	if (*m->quorum.share && *m->quorum.lun)
		notes_add(notes, line, _("Keep only one of lun and share."),
			  _("a cluster can have only one witness"));
	vec_each(vm, &m->vms)
		inside |= share_is_on(m, vm->name);
	if (inside && !m->cluster.adopted)
		notes_add(notes, line, _("Use a share on a machine outside the cluster."),
			  _("the witness '%s' would fail together with a node"), m->quorum.share);
}

/* ---- shared volumes ---- */

static bool
letter_is_named(const struct model *m, char letter)
{
	const struct lun *l;

	vec_each(l, &m->luns)
		if (l->letter[0] == letter)
			return true;
	return false;
}

char
hyperv_lun_letter(const struct model *m, const struct lun *l)
{
	char letter = 'Z' + 1;

	if (l->letter[0] || !l->csv)
		return l->letter[0];
	for (const struct lun *other = m->luns.at; other <= l; other++) {
		if (!other->csv || other->letter[0])
			continue;
		do
			letter--;
		while (letter_is_named(m, letter));
		if (letter < 'E')
			return '\0';
	}
	return letter;
}

static void
volume_check(const struct model *m, const struct lun *l, struct notes *notes)
{
	int line = model_line(m, SECTION_LUN, l->name, "csv");

	if (l->csv && l->use == LUN_QUORUM)
		notes_add(notes, line, _("Remove the line."),
			  _("a quorum LUN cannot be a Cluster Shared Volume"));
	else if (l->csv && !hyperv_lun_letter(m, l) && !m->cluster.adopted)
		notes_add(notes, line, _("Use fewer and larger LUNs."),
			  _("no drive letter is free for formatting LUN '%s'"), l->name);
}

/* The bytes of the disks whose size the file gives. Counts the empty disks that have none. */
static uint64_t
disks_sum(const struct model *m, const struct lun *l, size_t *ret_unsized)
{
	uint64_t sum = 0, bytes;
	const struct vm *vm;

	*ret_unsized = 0;
	vec_each(vm, &m->vms) {
		if (vm->state != PRESENT || strcmp(vm->lun, l->name) != 0)
			continue;
		sum += vm->disk;
		*ret_unsized += !vm->disk && !*vm->image && !*vm->export;
		for (size_t i = 0; i < vm->disks.n; i++)
			if (size_parse(vm->disks.at[i].text, &bytes))
				sum += bytes;
	}
	return sum;
}

/* They share half of what the others leave. The rest is for images, checkpoints and memory. */
uint64_t
hyperv_default_disk(const struct model *m, const struct lun *l)
{
	size_t unsized;
	uint64_t sum = disks_sum(m, l, &unsized);
	uint64_t share = sum < l->size && unsized ? (l->size - sum) / 2 / unsized : 0;

	return share < DISK_MIN ? DISK_MIN : share / MIB * MIB;
}

static void
room_warn(const struct model *m, const struct lun *l, struct notes *notes)
{
	size_t unsized;
	uint64_t sum = disks_sum(m, l, &unsized);

	if (l->state == PRESENT && sum > l->size)
		notes_add(notes, model_line(m, SECTION_LUN, l->name, "size"),
			  _("Grow the LUN, or use smaller disks. Hyper-V pauses the VMs on a full volume."),
			  _("LUN '%s' is %llu MiB too small for the disks of its VMs"), l->name,
			  (unsigned long long)((sum - l->size + MIB - 1) / MIB));
}

/* ---- switches, host adapters and networks ---- */

static size_t
names_count(const char *text)
{
	char name[PATH_SIZE];
	size_t n = 0;

	while (netdev_next_name(&text, name))
		n++;
	return n;
}

/* A switch is made of physical NICs, and a host adapter sits on a switch. */
static bool
is_valid_base(const struct node *n, const char *name, bool of_adapter)
{
	const char *link = items_text(&n->links, name);

	if (!link)
		return !of_adapter || !node_nic(n, name);
	return of_adapter && !str_starts(link, "vlan");
}

static void
link_check(const struct model *m, const struct node *n, const struct item *link,
	   struct notes *notes)
{
	CLEANUP(freep) char *key = xasprintf("link.%s", link->name);
	int line = model_line(m, SECTION_NODE, n->name, key);
	const struct nic *nic = node_nic(n, link->name);
	char kind[PATH_SIZE], name[PATH_SIZE];
	uint64_t vlan;
	const char *names = netdev_split(link->text, kind, &vlan);

	if (!(n->roles & ROLE_HYPERVISOR))
		notes_add(notes, line,
			  _("Create the team or VLAN by hand, and name it in a nic line."),
			  _("on Hyper-V, only a hypervisor can have link lines"));
	else if (!strcmp(kind, "lacp") || names_count(names) > TEAM_MAX)
		notes_add(notes, line, _("Use bond, on switch ports without LACP."),
			  _("Switch Embedded Teaming has no LACP, and at most 8 NICs"));
	else if (vlan && !(nic && *nic->address))
		notes_add(notes, line,
			  _("Add its nic line. For a VM, set vlan in the VM's section."),
			  _("the host adapter %s has no address"), link->name);
	else if (nic && nic->role == NIC_SWITCH && strcmp(link->name, m->hypervisor.switch_name))
		notes_add(notes, line, _("Give both the same name."),
			  _("%s is marked switch, but the virtual switch is named %s"), link->name,
			  m->hypervisor.switch_name);
	while (netdev_next_name(&names, name))
		if (!is_valid_base(n, name, vlan))
			notes_add(notes, line,
				  _("Build a bond or bridge on physical NICs, and a VLAN on a bond or bridge."),
				  _("on Hyper-V, %s cannot be built on %s"), link->name, name);
}

/* hypervisors/switch would create its host adapter after machines/mtu has run. */
static void
switch_mtu_check(const struct model *m, const struct node *n, struct notes *notes)
{
	const struct nic *port = NULL;
	const struct network *net;

	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++)
		if (nic->role == NIC_SWITCH || (nic->role == NIC_MANAGE && !port))
			port = nic;
	if (!port || !*port->address || str_starts(port->name, "vEthernet") ||
	    items_text(&n->links, m->hypervisor.switch_name))
		return;
	net = model_network(m, port->network);
	if (net && net->mtu > MTU_STANDARD && (n->roles & ROLE_HYPERVISOR))
		notes_add(notes, model_line(m, SECTION_NETWORK, net->name, "mtu"),
			  _("Describe the switch with link.NAME = bridge NIC."),
			  _("jumbo frames on the virtual switch of '%s' need a link line"),
			  n->name);
}

static void
network_check(const struct model *m, const struct network *net, struct notes *notes)
{
	if (net->migration && net->use == NET_STORAGE)
		notes_add(notes, model_line(m, SECTION_NETWORK, net->name, "migration"),
			  _("Remove the line."), _("live migration cannot use a storage network"));
}

/* ---- VMs ---- */

static bool
has_suffix(const char *path, const char *suffix)
{
	const char *dot = strrchr(path, '.');

	return dot && !strcasecmp(dot + 1, suffix);
}

/* Chapter 1 checks the content of images with any other name. */
static void
image_check(const char *path, int line, struct notes *notes)
{
	static const char *const foreign[] = { "vmdk", "qcow", "qcow2", "vdi", "raw", "ova", "ovf",
					       "iso" };
	const char *hint = has_suffix(path, "iso")
				   ? _("To install from an ISO image, use the key install.")
				   : _("Convert it first: qemu-img convert -O vhdx IMAGE NEW.vhdx");

	for (size_t i = 0; i < sizeof foreign / sizeof *foreign; i++)
		if (has_suffix(path, foreign[i]))
			notes_add(notes, line, hint,
				  _("'%s' is not a VHD or VHDX image"), path);
}

static void
path_check(const char *path, int line, struct notes *notes)
{
	if (*path && !hyperv_is_path(path) && !upload_is_named(path))
		notes_add(notes, line, _("Include the drive, as in C:\\vm."),
			  _("'%s' is not an absolute path"), path);
}

static void
disks_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	for (const struct item *disk = vm->disks.at; disk < vm->disks.at + vm->disks.n; disk++) {
		CLEANUP(freep) char *key = xasprintf("disk.%s", disk->name);
		int line = model_line(m, SECTION_VM, vm->name, key);
		uint64_t bytes;

		if (size_parse(disk->text, &bytes))
			continue;
		if (m->cluster.platform == PLATFORM_HYPERV) {
			path_check(disk->text, line, notes);
			image_check(disk->text, line, notes);
		} else if (*disk->text != '/' && !upload_is_named(disk->text)) {
			notes_add(notes, line, _("Begin with '/', as in /vm."),
				  _("'%s' is not an absolute path"), disk->text);
		}
	}
}

static void
vm_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	bool vhd = has_suffix(vm->image, "vhd");

	netdev_vlans_check(m, vm, notes);
	image_check(vm->image, model_line(m, SECTION_VM, vm->name, "image"), notes);
	path_check(vm->export, model_line(m, SECTION_VM, vm->name, "export"), notes);
	if (strcmp(vm->install, "done") != 0)
		path_check(vm->install, model_line(m, SECTION_VM, vm->name, "install"), notes);
	if (vhd && !strcmp(vm->firmware, "uefi"))
		notes_add(notes, model_line(m, SECTION_VM, vm->name, "firmware"),
			  _("Set firmware = bios, or convert the image with Convert-VHD."),
			  _("a generation 2 VM cannot use a .vhd image"));
	else if (*vm->secure_boot && (vhd || !strcmp(vm->firmware, "bios")))
		notes_add(notes, model_line(m, SECTION_VM, vm->name, "secure_boot"),
			  _("Remove the line."), _("a generation 1 VM has no Secure Boot"));
	else if (!strcmp(vm->tpm, "yes") && (vhd || !strcmp(vm->firmware, "bios")))
		notes_add(notes, model_line(m, SECTION_VM, vm->name, "tpm"), _("Remove the line."),
			  _("a generation 1 VM has no TPM"));
}

void
hyperv_check(const struct model *m, struct notes *notes)
{
	const struct network *net;
	const struct node *n;
	const struct lun *l;
	const struct vm *vm;

	vec_each(vm, &m->vms)
		disks_check(m, vm, notes);
	if (m->cluster.platform != PLATFORM_HYPERV)
		return;
	witness_check(m, notes);
	vec_each(net, &m->networks)
		network_check(m, net, notes);
	vec_each(n, &m->nodes) {
		switch_mtu_check(m, n, notes);
		for (size_t i = 0; i < n->links.n; i++)
			link_check(m, n, &n->links.at[i], notes);
	}
	vec_each(l, &m->luns)
		volume_check(m, l, notes);
	vec_each(vm, &m->vms)
		vm_check(m, vm, notes);
}

void
hyperv_warn(const struct model *m, struct notes *notes)
{
	const struct node *n = hyperv_share_node(m);
	const struct lun *l;

	if (m->cluster.platform != PLATFORM_HYPERV)
		return;
	vec_each(l, &m->luns)
		room_warn(m, l, notes);
	if (n && !(n->roles & (ROLE_DC | ROLE_HYPERVISOR)))
		notes_add(notes, model_line(m, SECTION_QUORUM, "", "share"),
			  _("Join it to the domain before chapter 9, or use a share on a domain controller."),
			  _("the witness server '%s' must be in the domain, and bascule does not join it"),
			  n->name);
}
