/* What the releases showed to scripts, which count on the positions. Never add to these lists or
 * reorder them. A list that begins with + continues that of version 1, and a missing one equals it.
 * tests/cli/keyscripts.test fails if a screen no longer follows them. */
#include "wizard/keyscript/frozenpriv.h"

/* Release 11c0932. */
static const struct frozen_list lists_1[] = {
	{ "keys",
	  "help guide chapters report drills explain recheck log journal map luns back cockpit "
	  "next quit cancel stop save-screen redraw suspend up down left right page-up "
	  "page-down home end tab backtab enter find find-next find-before mark mark-all "
	  "mark-none add remove edit hint solution follow problems wrap zoom-in zoom-out "
	  "compare export node node-all apply retry skip undo values quorum why console "
	  "release backspace delete erase-word erase-rest erase-line" },
	{ "cockpit keys",
	  "stop why recheck cockpit explain problems console skip enter node edit zoom-in add "
	  "quorum apply" },
	{ "cockpit menu",
	  "details move start stop drain resume resume/stay startup update console screen "
	  "move/to resume/alone shutdown shutdown/poweroff new edit grow move-disks "
	  "add-storage quorum apply stop/force restart backup restore/list restore "
	  "restore-drill insert eject remove remove/disks" },
	{ "marked VMs", "move start stop" },
	{ "welcome", "new demo lab open example adopt exercises" },
	{ "demo", "failover run break watch-build build platform" },
	{ "examples",
	  "tutorial three-nodes one-nic two-domains hyperv servers small-site hyperv-csv "
	  "hyperv-servers" },
	{ "scope", "step chapter through all reset" },
	{ "sort", "file trouble name node cpu memory uptime" },
	{ "sections",
	  "cluster domain hypervisor quorum network node target lun vm fence backup" },

	{ "new VM", "memory processors disk lun address os firmware secure_boot tpm" },
	{ "new VM from image",
	  "memory processors disk lun address os firmware secure_boot tpm cloud_init" },
	{ "new VM from export",
	  "memory processors disk lun address os firmware secure_boot tpm" },
	{ "new demo VM", "memory lun address" },
	{ "edit VM",
	  "memory processors address watch_port cards hyperv:vlan priority prefer "
	  "offline_action disks" },
	{ "grow VM", "disk disks" },
	{ "move VM", "lun" },

	{ "[cluster]",
	  "name address platform timezone token watchdog msgwait keep.runs keep.size adopted "
	  "ntp iqn_prefix tunnel" },
	{ "[domain]", "name netbios forwarder production logins mode user ou servers" },
	{ "[hypervisor]", "path switch linux:overcommit" },
	{ "[quorum]", "lun vote linux:lun2 linux:lun3 hyperv:share" },
	{ "[network]", "name use subnet gateway hyperv:mtu hyperv:migration" },
	{ "[node]",
	  "name roles nic iqn ssh.host ssh.port ssh.user ssh.key ssh.known_hosts ssh.jump "
	  "ssh.sudo state link" },
	{ "[target]",
	  "name kind node iqn portal port path chap_user probe_via console_iqn state portal2 "
	  "cache make" },
	{ "[lun]", "name target number size use letter label serial state hyperv:csv" },
	{ "[vm]",
	  "name memory disk lun address image priority offline_action state linux:domain "
	  "watch_port install processors linux:cpu firmware cards disks resource "
	  "hyperv:secure_boot hyperv:export prefer apart together hyperv:vlan linux:os "
	  "linux:bus tpm linux:cloud_init linux:backup linux:secure_boot linux:export" },
	{ "[fence]", "name linux:agent node plug delay state parameters" },
	{ "[backup]", "repository at keep host_key" },

	{ "cluster.platform", "linux hyperv" },
	{ "domain.mode", "new existing none" },
	{ "hypervisor.overcommit", "auto refuse allow" },
	{ "network.use", "enterprise heartbeat storage" },
	{ "node.roles", "dc storage hypervisor" },
	{ "node.state", "present leaving" },
	{ "target.kind", "lio windows starwind nas" },
	{ "target.state", "present leaving" },
	{ "target.cache", "unknown safe" },
	{ "target.make", "other synology qnap truenas" },
	{ "lun.use", "vm quorum data" },
	{ "lun.state", "present leaving erased" },
	{ "vm.offline_action", "save shutdown forced off" },
	{ "vm.state", "present leaving erased" },
	{ "vm.firmware", "bios uefi" },
	{ "vm.secure_boot", "windows linux off" },
	{ "vm.os", "linux windows" },
	{ "vm.bus", "virtio sata ide sas" },
	{ "vm.tpm", "yes no" },
	{ "fence.state", "present leaving" },
	{ NULL, NULL },
};

/* Release 05ae0c6 in a pipe and in exercises, as far as it moved nothing. */
static const struct frozen_list lists_1_extended[] = {
	{ "keys", "+ screen" },
	{ "cockpit keys", "+ screen undo" },
	{ "cockpit menu",
	  "+ restore/file restore/as restore/put-back restore/delete-replaced snapshot/revert "
	  "snapshot/delete snapshot clone repository repository/check repository/test-password "
	  "restore-removed" },
	{ "[cluster]", "+ isolate" },
	{ "[backup]", "+ rate_limit check_days drill_days single_files read_only" },
	{ "[vm]",
	  "+ shutdown_timeout connected linux:trunk linux:user linux:ssh_key "
	  "linux:cloud_init_instance linux:backup_exclude linux:backup_freeze "
	  "linux:backup_drill linux:vlan" },
	{ NULL, NULL },
};

/* Release 05ae0c6. */
static const struct frozen_list lists_2[] = {
	{ "keys", "+ screen" },
	{ "cockpit keys", "+ screen undo cancel" },
	{ "cockpit menu",
	  "#view details:o console:t screen:v #operation start:s restart:r stop:h "
	  "move,move/to:m drain:d resume:s resume/stay update:r reboot:r startup:s #settings "
	  "new:n edit:e grow:d move-disks:l add-storage:l quorum:m insert:i eject:o apply:a "
	  "revert:u #snapshot snapshot:n snapshot/revert:U snapshot/delete:N clone:c #backups "
	  "backup:b restore/list:L restore:R restore-removed:R restore/file:f restore/as:A "
	  "restore-drill:T restore/put-back:B restore/delete-replaced:D repository:b "
	  "repository/check:c repository/test-password:p #care stop/force:P resume/alone:P "
	  "shutdown:H shutdown/poweroff remove:X remove/disks" },
	{ "marked VMs", "+ restart backup" },

	{ "new VM", "memory processors disk lun cards vlan address os firmware secure_boot tpm" },
	{ "new VM from image",
	  "user ssh_key memory processors disk lun cards vlan address os firmware secure_boot "
	  "tpm cloud_init" },
	{ "new VM from export",
	  "user ssh_key memory processors disk lun cards vlan address os firmware secure_boot "
	  "tpm cloud_init" },
	{ "edit VM",
	  "memory processors address watch_port cards vlan priority prefer offline_action "
	  "disks" },

	{ "[cluster]", "+ isolate" },
	{ "[vm]",
	  "name memory disk lun address image priority offline_action state linux:domain "
	  "watch_port install processors linux:cpu firmware cards disks resource "
	  "hyperv:secure_boot hyperv:export prefer apart together vlan linux:os linux:bus tpm "
	  "linux:cloud_init linux:backup shutdown_timeout connected linux:trunk linux:user "
	  "linux:ssh_key linux:cloud_init_instance linux:backup_exclude linux:backup_freeze "
	  "linux:backup_drill linux:secure_boot linux:export" },
	{ "[backup]", "+ rate_limit check_days drill_days single_files read_only" },

	{ "cluster.isolate", "yes no" },
	{ "vm.bus", "+ pvscsi prepare-virtio" },
	{ "vm.connected", "yes no" },
	{ "vm.trunk", "yes no" },
	{ NULL, NULL },
};

/* Release db94560. Unlike the others, it takes no list from version 1. */
static const struct frozen_list lists_3[] = {
	{ "welcome", "new demo lab open example adopt exercises" },
	{ "demo", "failover run break watch-build build platform" },
	{ "[backup]",
	  "repository at keep host_key rate_limit check_days drill_days single_files read_only" },
	{ NULL, NULL },
};

const struct frozen frozen_versions[SCRIPT__COUNT] = {
	[SCRIPT_CURRENT] = { .traits = ~0u },
	[SCRIPT_1] = { lists_1, 0 },
	[SCRIPT_1_EXTENDED] = { lists_1_extended, TRAIT_SNAPSHOT_EXERCISE },
	[SCRIPT_2] = { lists_2,
		       TRAIT_YES_FOR_VMS | TRAIT_TEARDOWN_NAME | TRAIT_DRILL_NAME |
			       TRAIT_TRACKS_EDITS | TRAIT_FORWARDS_SCREEN | TRAIT_SHORT_RESULT |
			       TRAIT_DEMO_SITE | TRAIT_SNAPSHOT_EXERCISE },
	[SCRIPT_3] = { lists_3,
		       TRAIT_YES_FOR_VMS | TRAIT_TEARDOWN_NAME | TRAIT_DRILL_NAME |
			       TRAIT_TRACKS_EDITS | TRAIT_FORWARDS_SCREEN | TRAIT_SHORT_RESULT |
			       TRAIT_DEMO_SITE | TRAIT_SNAPSHOT_EXERCISE | TRAIT_EDIT_IN_PLACE |
			       TRAIT_EXERCISE_COCKPIT | TRAIT_CHAPTER_ORDER | TRAIT_ONE_HISTORY |
			       TRAIT_EDIT_PREVIEW | TRAIT_LEAVES_BARE | TRAIT_JOBS },
};
