/* The table of every setting of the cluster file. */
#include "engine/model/field.h"

#include <ctype.h>
#include <string.h>

#include "base/nls.h"
#include "engine/model/backup.h"
#include "engine/model/domain.h"
#include "engine/model/fence.h"
#include "engine/model/fieldcheck.h"
#include "engine/model/hyperv.h"
#include "engine/model/netdev.h"
#include "engine/model/source.h"
#include "engine/model/target.h"

const char *const section_names[SECTION__COUNT] = {
	[SECTION_CLUSTER] = "cluster", [SECTION_DOMAIN] = "domain",
	[SECTION_HYPERVISOR] = "hypervisor", [SECTION_QUORUM] = "quorum",
	[SECTION_NETWORK] = "network", [SECTION_NODE] = "node",
	[SECTION_TARGET] = "target", [SECTION_LUN] = "lun", [SECTION_VM] = "vm",
	[SECTION_FENCE] = "fence", [SECTION_BACKUP] = "backup",
};

static const char *const platforms[] = { "linux", "hyperv", NULL };
static const char *const presences[] = { "present", "leaving", NULL };
static const char *const data_presences[] = { "present", "leaving", "erased", NULL };
static const char *const net_uses[] = { "enterprise", "heartbeat", "storage", NULL };
static const char *const roles[] = { "dc", "storage", "hypervisor", NULL };
static const char *const target_kinds[] = { "lio", "windows", "starwind", "nas", "attached", NULL };
static const char *const lun_uses[] = { "vm", "quorum", "data", NULL };
static const char *const offline_actions[] = { "save", "shutdown", "forced", "off", NULL };
static const char *const overcommits[] = { "auto", "refuse", "allow", NULL };
static const char *const caches[] = { "unknown", "safe", NULL };
static const char *const makes[] = { "other", "synology", "qnap", "truenas", NULL };
static const char *const firmwares[] = { "bios", "uefi", NULL };
static const char *const secure_boots[] = { "windows", "linux", "off", NULL };
static const char *const systems[] = { "linux", "windows", NULL };
static const char *const buses[] = { "virtio", "sata", "ide", "sas", "pvscsi", "prepare-virtio",
				     NULL };
static const char *const answers[] = { "yes", "no", NULL };

static bool
on_linux(const struct model *m, const void *object)
{
	(void)object;
	return m->cluster.platform == PLATFORM_LINUX;
}

static bool
on_hyperv(const struct model *m, const void *object)
{
	return !on_linux(m, object);
}

static bool
when_adopted(const struct model *m, const void *object)
{
	(void)object;
	return m->cluster.adopted;
}

/* A cluster resource of Windows may have any name. */
static int
check_resource(const struct model *m, const void *object, const char *text, struct err *err)
{
	return m && on_hyperv(m, object) ? 0 : check_id(m, object, text, err);
}

static int
check_switch(const struct model *m, const void *object, const char *text, struct err *err)
{
	if (m && on_hyperv(m, object) && !strpbrk(text, "\"*?[]`$"))
		return 0;
	return check_word(m, object, text, err);
}

#define MEMBER(type, member) \
	.offset = offsetof(struct type, member), .size = sizeof(((struct type *)NULL)->member)
#define REFERS(section_) .refers = true, .to = section_

const struct field fields[] = {
	{ SECTION_CLUSTER, "name", N_("Cluster name"),
	  N_("The name of the cluster. With a domain, it is also the cluster's DNS name."),
	  FIELD_NAME, MEMBER(cluster, name), .required = true, .check = check_netbios },
	{ SECTION_CLUSTER, "address", N_("Cluster address"),
	  N_("The cluster's floating IP address: a free address on the LAN (enterprise network)."),
	  FIELD_ADDR, MEMBER(cluster, address), .required = true, .unless_adopted = true },
	{ SECTION_CLUSTER, "platform", N_("Platform"),
	  N_("linux: KVM, Pacemaker and GFS2. hyperv: Windows Server with Hyper-V."),
	  FIELD_CHOICE, MEMBER(cluster, platform), .fallback = "linux", .choices = platforms },
	{ SECTION_CLUSTER, "timezone", N_("Time zone"),
	  N_("The time zone of all Linux machines, such as Europe/Paris. Empty: unchanged."),
	  FIELD_TEXT, MEMBER(cluster, timezone), .check = check_word },
	{ SECTION_CLUSTER, "token", N_("Token timeout"),
	  N_("Milliseconds without a response before Corosync declares a node lost."),
	  FIELD_U32, MEMBER(cluster, token_ms), .fallback = "10000", .min = 1000, .max = 120000 },
	{ SECTION_CLUSTER, "watchdog", N_("Watchdog timeout"),
	  N_("Seconds before the watchdog resets a node that hangs or must fence itself."),
	  FIELD_U32, MEMBER(cluster, watchdog_s), .fallback = "15", .min = 5, .max = 600 },
	{ SECTION_CLUSTER, "msgwait", N_("SBD msgwait"),
	  N_("Seconds until an SBD fencing message counts as delivered. At least twice the watchdog timeout."),
	  FIELD_U32, MEMBER(cluster, msgwait_s), .fallback = "30", .min = 10, .max = 1200 },
	{ SECTION_CLUSTER, "keep.runs", N_("Max. saved runs"),
	  N_("How many check runs, and how many apply runs, bascule keeps in its journal (its history of runs). Checks that found nothing new are deleted first."),
	  FIELD_U32, MEMBER(cluster, keep_runs), .fallback = "200", .min = 1, .max = 100000 },
	{ SECTION_CLUSTER, "keep.size", N_("Max. history size"),
	  N_("Above this size, old runs are deleted from the journal, checks first. A check never deletes an apply run."),
	  FIELD_SIZE, MEMBER(cluster, keep_size), .fallback = "256 MiB", .min = 1 << 20,
	  .max = UINT64_C(1) << 40 },
	{ SECTION_CLUSTER, "adopted", N_("Adopted"),
	  N_("The cluster was built with another tool. bascule checks it, runs drills, and applies only steps that you name."),
	  FIELD_BOOL, MEMBER(cluster, adopted), .fallback = "no", .when = when_adopted },
	{ SECTION_CLUSTER, "ntp", N_("Time servers"),
	  N_("NTP servers, separated by spaces. Empty: the machines keep their current ones."),
	  FIELD_TEXT, MEMBER(cluster, ntp), .check = check_hosts, .when = on_linux },
	{ SECTION_CLUSTER, "iqn_prefix", N_("IQN prefix"),
	  N_("A node's IQN is this prefix, a colon and its name. Empty: the first target's "
	     "prefix. Changing it renames the initiators."),
	  FIELD_IQN, MEMBER(cluster, iqn_prefix), .check = check_iqn_prefix },
	{ SECTION_CLUSTER, "tunnel", N_("Fallback tunnel"),
	  N_("If the cluster's first link fails, GFS2 and migration use an encrypted tunnel on the "
	     "second: the LAN, or the storage network if there is no heartbeat network."),
	  FIELD_BOOL, MEMBER(cluster, tunnel), .fallback = "yes", .when = on_linux },
	{ SECTION_CLUSTER, "isolate", N_("Isolate"),
	  N_("Keeps guests and the LAN away from the storage and migration ports. Empty: only on "
	     "machines that are set up from now on."),
	  FIELD_TEXT, MEMBER(cluster, isolate), .choices = answers },
	{ SECTION_CLUSTER, "reservation", N_("Reserve to fence"),
	  N_("One of two nodes bars the other from the LUNs, instead of waiting for msgwait. A "
	     "fenced node's guests may then overlap briefly with their copies on the network."),
	  FIELD_BOOL, MEMBER(cluster, reservation), .fallback = "yes", .when = on_linux },

	{ SECTION_DOMAIN, "name", N_("Domain"),
	  N_("The DNS name of the domain. Empty: no domain."),
	  FIELD_HOST, MEMBER(domain, name), .check = check_domain },
	{ SECTION_DOMAIN, "netbios", N_("NetBIOS name"),
	  N_("The domain's short name. Empty: the first part of the DNS name."),
	  FIELD_NAME, MEMBER(domain, netbios), .check = check_netbios },
	{ SECTION_DOMAIN, "forwarder", N_("DNS forwarder"),
	  N_("The DNS server to which the domain controller forwards all other queries."),
	  FIELD_ADDR, MEMBER(domain, forwarder) },
	{ SECTION_DOMAIN, "production", N_("Production domain"),
	  N_("The domain of the VMs, if it differs from the cluster's domain."),
	  FIELD_HOST, MEMBER(domain, production), .check = check_domain },
	{ SECTION_DOMAIN, "logins", N_("Login group"),
	  N_("The domain group whose members may log in to the hypervisors."),
	  FIELD_NAME, MEMBER(domain, logins), .fallback = "Domain Admins" },
	{ SECTION_DOMAIN, "mode", N_("Mode"),
	  N_("new: create the domain. existing: join it. none: no domain (Linux). Empty: new if a machine has the role dc."),
	  FIELD_TEXT, MEMBER(domain, mode), .choices = domain_modes },
	{ SECTION_DOMAIN, "user", N_("Join account"),
	  N_("For an existing domain: an account that may create computer objects in the OU. bascule prompts for its password."),
	  FIELD_TEXT, MEMBER(domain, user), .check = domain_check_user },
	{ SECTION_DOMAIN, "ou", N_("OU"),
	  N_("For an existing domain: the OU of the computer accounts, such as OU=Servers,DC=example,DC=org. Empty: Computers."),
	  FIELD_TEXT, MEMBER(domain, ou), .check = domain_check_ou },
	{ SECTION_DOMAIN, "servers", N_("DNS servers"),
	  N_("For an existing domain: its DNS servers, separated by spaces. Empty: the nodes keep their current ones."),
	  FIELD_TEXT, MEMBER(domain, servers), .check = domain_check_servers },

	{ SECTION_HYPERVISOR, "path", N_("VM folder"),
	  N_("The folder for the VMs' files, the same on every hypervisor."),
	  FIELD_PATH, MEMBER(hypervisor, path), .fallback = "/vm", .fallback_hyperv = "C:\\vm" },
	{ SECTION_HYPERVISOR, "switch", N_("Virtual switch"),
	  N_("The name of the virtual switch, the same on every hypervisor."),
	  FIELD_NAME, MEMBER(hypervisor, switch_name), .fallback = "cluster-lan",
	  .check = check_switch },
	{ SECTION_HYPERVISOR, "overcommit", N_("Memory overcommit"),
	  N_("refuse: a VM starts only on a node with enough free memory. allow: on any node. "
	     "auto: refuse, unless the cluster is overcommitted already."),
	  FIELD_TEXT, MEMBER(hypervisor, overcommit), .fallback = "auto", .choices = overcommits,
	  .when = on_linux },

	{ SECTION_QUORUM, "lun", N_("Quorum LUN"),
	  N_("The small LUN used as SBD device (Linux) or disk witness (Hyper-V)."),
	  FIELD_NAME, MEMBER(quorum, lun), REFERS(SECTION_LUN) },
	{ SECTION_QUORUM, "vote", N_("Quorum device"),
	  N_("A machine outside the cluster that casts a vote (QDevice), on Linux. Empty: none."),
	  FIELD_NAME, MEMBER(quorum, vote), REFERS(SECTION_NODE) },
	{ SECTION_QUORUM, "lun2", N_("Second quorum LUN"),
	  N_("A second SBD device, on another storage server. With two devices, fencing needs both."),
	  FIELD_NAME, MEMBER(quorum, lun2), REFERS(SECTION_LUN), .when = on_linux },
	{ SECTION_QUORUM, "lun3", N_("Third quorum LUN"),
	  N_("A third SBD device. With three devices, any one of them may fail."),
	  FIELD_NAME, MEMBER(quorum, lun3), REFERS(SECTION_LUN), .when = on_linux },
	{ SECTION_QUORUM, "share", N_("File share witness"),
	  N_("An SMB share that votes instead of a quorum LUN, such as \\\\files\\witness."),
	  FIELD_TEXT, MEMBER(quorum, share), .check = hyperv_check_share, .when = on_hyperv },

	{ SECTION_NETWORK, "name", N_("Network"),
	  N_("The name of this network in the cluster file."),
	  FIELD_NAME, MEMBER(network, name), .required = true, .check = check_word, .title = true },
	{ SECTION_NETWORK, "use", N_("Use"),
	  N_("enterprise: the LAN, for clients and management. heartbeat: cluster traffic and migration. storage: iSCSI."),
	  FIELD_CHOICE, MEMBER(network, use), .required = true, .choices = net_uses },
	{ SECTION_NETWORK, "subnet", N_("Subnet"),
	  N_("The network address and prefix length, such as 192.168.1.0/24."),
	  FIELD_CIDR, MEMBER(network, subnet), .required = true, .check = check_subnet },
	{ SECTION_NETWORK, "gateway", N_("Gateway"), N_("The router of this network. Empty: none."),
	  FIELD_ADDR, MEMBER(network, gateway) },
	{ SECTION_NETWORK, "mtu", N_("MTU"),
	  N_("9000 for jumbo frames, which the physical switches must allow too. Empty: unchanged."),
	  FIELD_U16, MEMBER(network, mtu), .max = 9000 },
	{ SECTION_NETWORK, "migration", N_("Live migration"),
	  N_("yes: live migration uses this network first, and another only if it is down."),
	  FIELD_BOOL, MEMBER(network, migration), .fallback = "no" },

	{ SECTION_NODE, "name", N_("Machine"), N_("The machine's short host name."),
	  FIELD_NAME, MEMBER(node, name), .required = true, .check = check_label, .title = true },
	{ SECTION_NODE, "roles", N_("Roles"),
	  N_("One or more of dc (domain controller), storage and hypervisor. In the file, separate them with spaces."),
	  FIELD_ROLES, MEMBER(node, roles), .required = true, .choices = roles },
	{ SECTION_NODE, "nic", N_("NICs"),
	  N_("One line per NIC: NAME = NETWORK [ADDRESS/PREFIX] [manage|switch]. In the file, write nic.NAME."),
	  FIELD_NICS, MEMBER(node, nics), .prefix = "nic." },
	{ SECTION_NODE, "iqn", N_("Initiator name"),
	  N_("The machine's IQN. Empty: derived from the names of the target and the machine."),
	  FIELD_IQN, MEMBER(node, iqn) },
	{ SECTION_NODE, "ssh.host", N_("SSH host"),
	  N_("The host name or address to connect to. Empty: the management address."),
	  FIELD_HOST, MEMBER(node, ssh.host) },
	{ SECTION_NODE, "ssh.port", N_("SSH port"), N_("The port of the SSH server."),
	  FIELD_U16, MEMBER(node, ssh.port), .fallback = "22", .min = 1, .max = 65535 },
	{ SECTION_NODE, "ssh.user", N_("SSH user"),
	  N_("The login name. Empty: root on Linux, Administrator on Windows."),
	  FIELD_TEXT, MEMBER(node, ssh.user) },
	{ SECTION_NODE, "ssh.key", N_("SSH key"),
	  N_("The private key file. Empty: the SSH agent's keys and the default key files."),
	  FIELD_PATH, MEMBER(node, ssh.key) },
	{ SECTION_NODE, "ssh.known_hosts", N_("Known hosts"),
	  N_("The known_hosts file. Empty: the user's and the system's files."),
	  FIELD_PATH, MEMBER(node, ssh.known_hosts) },
	{ SECTION_NODE, "ssh.jump", N_("Jump host"),
	  N_("Another machine in this file to use as SSH jump host."),
	  FIELD_NAME, MEMBER(node, ssh.jump), REFERS(SECTION_NODE) },
	{ SECTION_NODE, "ssh.sudo", N_("Use sudo"),
	  N_("On Linux, run commands with sudo, for an SSH user other than root."),
	  FIELD_BOOL, MEMBER(node, ssh.sudo), .fallback = "no" },
	{ SECTION_NODE, "state", N_("State"),
	  N_("leaving: apply removes the machine from the cluster. You can then delete its section."),
	  FIELD_CHOICE, MEMBER(node, state), .fallback = "present", .choices = presences },
	{ SECTION_NODE, "link", N_("Bonds, VLANs"),
	  N_("One per line: NAME = bond NIC NIC, lacp NIC NIC, vlan ID NIC, or bridge NIC. In the file, write link.NAME."),
	  FIELD_ITEMS, MEMBER(node, links), .prefix = "link.", .check_item = netdev_check_item },

	{ SECTION_TARGET, "name", N_("Target"),
	  N_("The name of this target in the cluster file."),
	  FIELD_NAME, MEMBER(target, name), .required = true, .check = check_word, .title = true },
	{ SECTION_TARGET, "kind", N_("Kind"),
	  N_("The type of target: lio (Linux), windows, starwind, nas (iSCSI, set up by hand), or attached (SAS, Fibre Channel)."),
	  FIELD_CHOICE, MEMBER(target, kind), .fallback = "lio", .fallback_hyperv = "windows",
	  .choices = target_kinds, .check = target_check_kind },
	{ SECTION_TARGET, "node", N_("Storage server"),
	  N_("The machine that serves this target. Empty for a NAS."),
	  FIELD_NAME, MEMBER(target, node), REFERS(SECTION_NODE) },
	{ SECTION_TARGET, "iqn", N_("Target name"),
	  N_("The target's IQN, or one for each portal in the same order."),
	  FIELD_IQN, MEMBER(target, iqns), .required = true, .unless_attached = true,
	  .list = PORTALS_MAX },
	{ SECTION_TARGET, "portal", N_("Portal"),
	  N_("The IP addresses that initiators connect to: up to eight, separated by spaces. "
	     "Several give multipath: the LUNs survive the loss of one path."),
	  FIELD_ADDR, MEMBER(target, portals), .required = true, .unless_attached = true,
	  .list = PORTALS_MAX },
	{ SECTION_TARGET, "port", N_("Port"), N_("The portal's TCP port."),
	  FIELD_U16, MEMBER(target, port), .fallback = "3260", .min = 1, .max = 65535 },
	{ SECTION_TARGET, "path", N_("Backing folder"),
	  N_("The folder for the LUNs' backing files on the storage server."),
	  FIELD_PATH, MEMBER(target, path), .fallback = "/srv/iscsi",
	  .fallback_hyperv = "C:\\iSCSI" },
	{ SECTION_TARGET, "chap_user", N_("CHAP user"),
	  N_("The CHAP user name; bascule prompts for the secret. Empty: no CHAP."),
	  FIELD_TEXT, MEMBER(target, chap_user), .check = check_word },
	{ SECTION_TARGET, "probe_via", N_("Probe through"),
	  N_("A machine through which the admin host reaches the portal. Empty: connect directly."),
	  FIELD_NAME, MEMBER(target, probe_via), REFERS(SECTION_NODE) },
	{ SECTION_TARGET, "console_iqn", N_("Admin host IQN"),
	  N_("The initiator name that the admin host uses to inspect LUNs. Empty: generated."),
	  FIELD_IQN, MEMBER(target, console_iqn) },
	{ SECTION_TARGET, "state", N_("State"),
	  N_("leaving: apply removes the target from the cluster and keeps its data."),
	  FIELD_CHOICE, MEMBER(target, state), .fallback = "present", .choices = presences },
	{ SECTION_TARGET, "cache", N_("Write cache"),
	  N_("For a NAS. safe: its cache survives a crash and a power cut, so VMs need no FUA."),
	  FIELD_TEXT, MEMBER(target, cache), .fallback = "unknown", .choices = caches },
	{ SECTION_TARGET, "make", N_("NAS make"),
	  N_("For a NAS: synology, qnap, truenas or other. The setup sheet uses that make's terms."),
	  FIELD_TEXT, MEMBER(target, make), .fallback = "other", .choices = makes },

	{ SECTION_LUN, "name", N_("LUN"), N_("The LUN's name: any text."),
	  FIELD_NAME, MEMBER(lun, name), .required = true, .title = true },
	{ SECTION_LUN, "target", N_("Target"), N_("The target that serves this LUN."),
	  FIELD_NAME, MEMBER(lun, target), .required = true, REFERS(SECTION_TARGET) },
	{ SECTION_LUN, "number", N_("Number"), N_("The LUN number on its target, from 0."),
	  FIELD_U16, MEMBER(lun, number), .required = true, .unless_attached = true, .max = 255 },
	{ SECTION_LUN, "size", N_("Size"), N_("The LUN's size, such as 64 MiB, 4 GiB or 2 TiB."),
	  FIELD_SIZE, MEMBER(lun, size), .required = true, .min = 1 << 20, .max = 1ULL << 50,
	  .check = check_sectors },
	{ SECTION_LUN, "use", N_("Use"),
	  N_("vm: stores VMs. quorum: SBD device (Linux) or disk witness (Hyper-V). data: only formatted."),
	  FIELD_CHOICE, MEMBER(lun, use), .fallback = "vm", .choices = lun_uses },
	{ SECTION_LUN, "letter", N_("Drive letter"),
	  N_("The drive letter on Windows, the same on every node."),
	  FIELD_NAME, MEMBER(lun, letter), .check = check_letter },
	{ SECTION_LUN, "label", N_("Label"),
	  N_("The file system label. Empty: the LUN's name."),
	  FIELD_NAME, MEMBER(lun, label) },
	{ SECTION_LUN, "serial", N_("Serial number"),
	  N_("The LUN's SCSI serial number. Empty: generated."),
	  FIELD_NAME, MEMBER(lun, serial), .check = check_serial },
	{ SECTION_LUN, "state", N_("State"),
	  N_("leaving: apply removes the LUN from the cluster and keeps its data. erased: it also wipes the data."),
	  FIELD_CHOICE, MEMBER(lun, state), .fallback = "present", .choices = data_presences },
	{ SECTION_LUN, "csv", N_("Shared volume"),
	  N_("yes: a Cluster Shared Volume, which holds several VMs and needs no drive letter."),
	  FIELD_BOOL, MEMBER(lun, csv), .fallback = "no", .when = on_hyperv },
	{ SECTION_LUN, "wwid", N_("WWID"),
	  N_("The identifier of a LUN on an attached target: 16 or 32 hexadecimal digits."),
	  FIELD_WWID, MEMBER(lun, wwid) },

	{ SECTION_VM, "name", N_("Virtual machine"), N_("The VM's name: any text."),
	  FIELD_NAME, MEMBER(vm, name), .required = true, .title = true },
	{ SECTION_VM, "memory", N_("Memory"), N_("The VM's memory, such as 64 MiB or 4 GiB."),
	  FIELD_SIZE, MEMBER(vm, memory), .fallback = "64 MiB", .min = 8 << 20, .max = 1ULL << 44 },
	{ SECTION_VM, "disk", N_("Disk size"),
	  N_("The size of the VM's disk. Empty: the size of the image."),
	  FIELD_SIZE, MEMBER(vm, disk), .max = 1ULL << 50, .check = check_sectors },
	{ SECTION_VM, "lun", N_("LUN"), N_("The LUN that stores the VM's disk."),
	  FIELD_NAME, MEMBER(vm, lun), .required = true, .unless_adopted = true, REFERS(SECTION_LUN) },
	{ SECTION_VM, "address", N_("Address"),
	  N_("The VM's IP address on the LAN. Tests and drills ping it."),
	  FIELD_ADDR, MEMBER(vm, address) },
	{ SECTION_VM, "image", N_("Disk image"),
	  N_("A disk image on a node, or admin:PATH here: raw, qcow2, vmdk or vhdx (Hyper-V: vhd or vhdx). No source: the demo guest (Hyper-V: an empty disk)."),
	  FIELD_PATH, MEMBER(vm, image) },
	{ SECTION_VM, "priority", N_("Start priority"),
	  N_("VMs with a higher number start first. 0 is the default."),
	  FIELD_U32, MEMBER(vm, priority), .fallback = "0", .max = 10000 },
	{ SECTION_VM, "offline_action", N_("Offline action"),
	  N_("How the VM stops if it cannot migrate: save (its state), shutdown, forced (power off after a time-out), or off."),
	  FIELD_TEXT, MEMBER(vm, offline_action), .fallback = "shutdown", .choices = offline_actions },
	{ SECTION_VM, "state", N_("State"),
	  N_("leaving: apply removes the VM from the cluster and keeps its files. erased: it also deletes the files."),
	  FIELD_CHOICE, MEMBER(vm, state), .fallback = "present", .choices = data_presences },
	{ SECTION_VM, "domain", N_("Import (libvirt)"),
	  N_("A libvirt domain to import with its disks: its name, or the path of its XML file, on a node."),
	  FIELD_TEXT, MEMBER(vm, domain), .when = on_linux },
	{ SECTION_VM, "watch_port", N_("TCP port to probe"),
	  N_("A TCP port of the VM, such as 3389, to probe in place of ping. Drills also keep a connection to it open. Empty: ping."),
	  FIELD_U16, MEMBER(vm, watch_port), .max = 65535 },
	{ SECTION_VM, "install", N_("Installation image"),
	  N_("An ISO image on a node, or admin:PATH here, to boot from while the disk is empty. Write done to eject it."),
	  FIELD_TEXT, MEMBER(vm, install) },
	{ SECTION_VM, "processors", N_("Processors"),
	  N_("The number of vCPUs. Empty: unchanged, or 1 for a new VM."),
	  FIELD_TEXT, MEMBER(vm, processors), .check = check_processors },
	{ SECTION_VM, "cpu", N_("CPU model"),
	  N_("A libvirt CPU model, or common for the features that all nodes have. Empty: "
	     "unchanged, or common for a new VM."),
	  FIELD_TEXT, MEMBER(vm, cpu), .check = check_cpu, .when = on_linux },
	{ SECTION_VM, "firmware", N_("Firmware"),
	  N_("bios or uefi (generation 1 or 2 on Hyper-V). Empty: unchanged; for a new VM, detected on Linux and uefi on Hyper-V."),
	  FIELD_TEXT, MEMBER(vm, firmware), .choices = firmwares },
	{ SECTION_VM, "cards", N_("Networks"),
	  N_("The bridge or virtual switch of each NIC, separated by spaces. Empty: unchanged, or the virtual switch for a new VM."),
	  FIELD_TEXT, MEMBER(vm, cards), .check = netdev_check_cards },
	{ SECTION_VM, "disks", N_("More disks"),
	  N_("One per line: NAME = SIZE, or NAME = the path of an image on a node. In the file, write disk.NAME."),
	  FIELD_ITEMS, MEMBER(vm, disks), .prefix = "disk.", .check_item = check_disk_item },
	{ SECTION_VM, "resource", N_("Resource"),
	  N_("In an adopted cluster: the VM's Pacemaker resource id, or the name of its cluster resource on Hyper-V."),
	  FIELD_TEXT, MEMBER(vm, resource), .check = check_resource, .when = when_adopted },
	{ SECTION_VM, "secure_boot", N_("Secure Boot"),
	  N_("windows or linux (the guest's system; both imply uefi), or off. Empty: unchanged; a new VM gets off on Linux, windows on Hyper-V."),
	  FIELD_TEXT, MEMBER(vm, secure_boot), .choices = secure_boots },
	{ SECTION_VM, "export", N_("From an export"),
	  N_("The folder on a node that Export-VM has written; on Linux also an OVA, OVF or VMX file. The VM is imported as a copy."),
	  FIELD_TEXT, MEMBER(vm, export) },
	{ SECTION_VM, "prefer", N_("Preferred node"),
	  N_("Where the VM goes when it has to start or move, if possible. It is never moved for "
	     "this alone."),
	  FIELD_NAME, MEMBER(vm, prefer), REFERS(SECTION_NODE) },
	{ SECTION_VM, "apart", N_("Keep apart"),
	  N_("A word. VMs with the same word go to different nodes, if possible."),
	  FIELD_TEXT, MEMBER(vm, apart), .check = check_id },
	{ SECTION_VM, "together", N_("Keep together"),
	  N_("A word. VMs with the same word go to the same node, if possible."),
	  FIELD_TEXT, MEMBER(vm, together), .check = check_id },
	{ SECTION_VM, "vlan", N_("VLAN"),
	  N_("The VLAN number of each NIC, separated by spaces; 0 for none. Empty: unchanged."),
	  FIELD_TEXT, MEMBER(vm, vlan), .check = netdev_check_vlans },
	{ SECTION_VM, "os", N_("Guest system"),
	  N_("linux or windows: sets the clock and a new VM's hardware. Empty: unchanged, or detected for a new VM."),
	  FIELD_TEXT, MEMBER(vm, os), .choices = systems, .when = on_linux },
	{ SECTION_VM, "bus", N_("Disk bus"),
	  N_("virtio (also for the NICs), sata, ide, sas or pvscsi. Windows needs prepare-virtio "
	     "before virtio. Empty: unchanged, or detected."),
	  FIELD_TEXT, MEMBER(vm, bus), .choices = buses, .when = on_linux },
	{ SECTION_VM, "tpm", N_("TPM"),
	  N_("yes gives the VM a TPM 2.0, and no removes it. Empty: unchanged, or no for a new VM."),
	  FIELD_TEXT, MEMBER(vm, tpm), .choices = answers },
	{ SECTION_VM, "cloud_init", N_("cloud-init data"),
	  N_("Path of a cloud-init user data file on a node, for a cloud image. The guest also gets its host name and address."),
	  FIELD_PATH, MEMBER(vm, cloud_init), .when = on_linux },
	{ SECTION_VM, "backup", N_("Scheduled backup"),
	  N_("no: the VM is left out of scheduled backups and of --all-vms."),
	  FIELD_BOOL, MEMBER(vm, backup), .fallback = "yes", .when = on_linux },
	{ SECTION_VM, "shutdown_timeout", N_("Time to shut down"),
	  N_("Seconds that the guest gets to shut down. Empty: 1800 for Windows, otherwise 600."),
	  FIELD_TEXT, MEMBER(vm, shutdown_timeout), .check = check_shutdown },
	{ SECTION_VM, "connected", N_("Network connected"),
	  N_("no unplugs all NICs, and yes plugs them in; on Linux, from the VM's next start on. "
	     "Empty: unchanged on Linux, yes on Hyper-V."),
	  FIELD_TEXT, MEMBER(vm, connected), .choices = answers },
	{ SECTION_VM, "trunk", N_("VLAN trunk"),
	  N_("yes lets the guest tag its own frames, and so reach other VLANs. Empty: no for a new "
	     "VM, otherwise unchanged."),
	  FIELD_TEXT, MEMBER(vm, trunk), .choices = answers, .when = on_linux },
	{ SECTION_VM, "user", N_("User (cloud image)"),
	  N_("The account that cloud-init creates in a cloud image, with sudo and no password."),
	  FIELD_TEXT, MEMBER(vm, user), .check = source_check_user, .when = on_linux },
	{ SECTION_VM, "ssh_key", N_("Its SSH key"),
	  N_("That user's public key, or its file, such as admin:~/.ssh/id_ed25519.pub."),
	  FIELD_TEXT, MEMBER(vm, ssh_key), .check = source_check_key, .when = on_linux },
	{ SECTION_VM, "cloud_init_instance", N_("cloud-init instance"),
	  N_("Raise it, and cloud-init runs again at the next boot, with the current user data and "
	     "address, and makes new host keys."),
	  FIELD_U32, MEMBER(vm, cloud_init_instance), .fallback = "1", .min = 1, .max = 10000,
	  .when = on_linux },
	{ SECTION_VM, "backup_exclude", N_("Disks not backed up"),
	  N_("Names of further disks to leave out of backups, separated by spaces."),
	  FIELD_TEXT, MEMBER(vm, backup_exclude), .when = on_linux },
	{ SECTION_VM, "backup_freeze", N_("Freeze for backups"),
	  N_("no: the guest agent is not asked to freeze the file systems for a backup."),
	  FIELD_BOOL, MEMBER(vm, backup_freeze), .fallback = "yes", .when = on_linux },
	{ SECTION_VM, "backup_drill", N_("Scheduled restore drill"),
	  N_("no: the VM is left out of the restore drills that drill_days schedules."),
	  FIELD_BOOL, MEMBER(vm, backup_drill), .fallback = "yes", .when = on_linux },
	{ SECTION_VM, "backup_days", N_("Backup days"),
	  N_("The weekdays of its scheduled backups, such as wed sat. Empty: every day."),
	  FIELD_TEXT, MEMBER(vm, backup_days), .check = backup_check_days, .when = on_linux },
	{ SECTION_VM, "disk_limit", N_("Disk limit"),
	  N_("How much each disk may read and write in a second, such as 50 MiB. A request counts "
	     "as at least 8 KiB. Empty: no limit."),
	  FIELD_TEXT, MEMBER(vm, disk_limit), .check = check_disk_limit },
	{ SECTION_VM, "panic_device", N_("Panic device"),
	  N_("yes lets the guest report a crash, so that it is restarted. Empty: yes for a new VM, "
	     "otherwise unchanged."),
	  FIELD_TEXT, MEMBER(vm, panic_device), .choices = answers, .when = on_linux },

	{ SECTION_FENCE, "name", N_("Fence device"),
	  N_("The name of this fence device in the cluster file."),
	  FIELD_NAME, MEMBER(fence, name), .required = true, .check = check_id, .title = true },
	{ SECTION_FENCE, "agent", N_("Agent"),
	  N_("The fence agent that controls this device, such as fence_ipmilan."),
	  FIELD_TEXT, MEMBER(fence, agent), .required = true, .check = check_agent, .when = on_linux },
	{ SECTION_FENCE, "node", N_("Machine"),
	  N_("The hypervisor that this device powers off and on. Empty if it controls several."),
	  FIELD_NAME, MEMBER(fence, node), REFERS(SECTION_NODE) },
	{ SECTION_FENCE, "plug", N_("Plug"),
	  N_("The node's outlet or name on the device. For several nodes: hv-1:1 hv-2:2."),
	  FIELD_TEXT, MEMBER(fence, plug) },
	{ SECTION_FENCE, "delay", N_("Delay"),
	  N_("With two nodes, fencing of the node that runs the VMs is delayed by this many seconds, so that it survives a split."),
	  FIELD_U32, MEMBER(fence, delay_s), .fallback = "5", .min = 1, .max = 120 },
	{ SECTION_FENCE, "state", N_("State"),
	  N_("leaving: apply removes the device from the cluster. You can then delete its section."),
	  FIELD_CHOICE, MEMBER(fence, state), .fallback = "present", .choices = presences },
	{ SECTION_FENCE, "parameters", N_("Parameters"),
	  N_("The agent's parameters, one per line: NAME = VALUE, or NAME = ask for a secret. 'bascule explain AGENT' lists them."),
	  FIELD_ITEMS, MEMBER(fence, params), .prefix = "", .check_item = fence_check_item },

	{ SECTION_BACKUP, "repository", N_("Repository"),
	  N_("sftp:USER@HOST:/PATH, or a folder that is mounted on every node. Empty: no backups."),
	  FIELD_TEXT, MEMBER(backup_policy, repository), .check = backup_check_repository },
	{ SECTION_BACKUP, "at", N_("Time of day"),
	  N_("When the daily backups begin, in the nodes' time zone."),
	  FIELD_TEXT, MEMBER(backup_policy, at), .fallback = "02:00", .check = backup_check_at },
	{ SECTION_BACKUP, "keep", N_("Retention"),
	  N_("Such as 7 daily 4 weekly; also last, monthly and yearly. Empty: all are kept."),
	  FIELD_TEXT, MEMBER(backup_policy, keep), .check = backup_check_keep },
	{ SECTION_BACKUP, "host_key", N_("Server's host key"),
	  N_("The fingerprint of the SFTP server, which apply shows for you to confirm."),
	  FIELD_TEXT, MEMBER(backup_policy, host_key), .check = backup_check_host_key },
	{ SECTION_BACKUP, "rate_limit", N_("Rate limit"),
	  N_("How much each node reads in a second for backups, such as 50 MiB. Empty: no limit."),
	  FIELD_SIZE, MEMBER(backup_policy, rate_limit), .max = 1ULL << 40,
	  .check = backup_check_rate },
	{ SECTION_BACKUP, "check_days", N_("Days to check all data"),
	  N_("The daily check reads a part of the repository, and all of it within so many days."),
	  FIELD_U32, MEMBER(backup_policy, check_days), .fallback = "30", .min = 1, .max = 256 },
	{ SECTION_BACKUP, "drill_days", N_("Days between drills"),
	  N_("How often the nodes boot each VM's newest backup in isolation. 0: never."),
	  FIELD_U32, MEMBER(backup_policy, drill_days), .fallback = "0", .max = 366 },
	{ SECTION_BACKUP, "incremental", N_("Incremental"),
	  N_("A running VM's backup reads only the changes. Empty: yes for a new repository."),
	  FIELD_TEXT, MEMBER(backup_policy, incremental), .choices = answers },
	{ SECTION_BACKUP, "single_files", N_("Restore single files"),
	  N_("Installs libguestfs on the nodes, which restore --file needs. Empty: yes."),
	  FIELD_TEXT, MEMBER(backup_policy, single_files), .choices = answers },
	{ SECTION_BACKUP, "read_only", N_("Read-only"),
	  N_("yes: this cluster only restores from the repository, as in a rehearsal."),
	  FIELD_BOOL, MEMBER(backup_policy, read_only), .fallback = "no" },
};

const size_t nfields = sizeof fields / sizeof fields[0];
