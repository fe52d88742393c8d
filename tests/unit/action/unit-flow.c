/* Whole operations and updates, against scripted answers of the nodes, the probes and the user. */
#include "tests/unit/action/script.h"

#define ON_HV3 "hv-1 drop guest; hv-3 guest seven; * vm vm-seven running hv-3;"
#define OFF "hv-1 drop guest; * vm vm-seven stopped;"
#define DRAINED ON_HV3 "* node hv-1 drained; * left hv-1 vm-seven;"
#define DOWN \
	"* drop guest; * drop node; * drop cluster; * cluster down; * vm vm-seven down;" \
	"* vm vm-eight down;"
#define HALTED DOWN "* trouble halted;"
#define INQUORATE "* drop cluster; * cluster inquorate 1 2 3;"
#define NO_HV3 "* node hv-3 offline; hv-3 unreached silent off;"
#define SHARED_GUEST "hv-1 guest scratch running 64 yes;"
#define LOCAL_GUEST "hv-1 guest dc running 64 no;"
#define OVERLAY \
	"* boots vm-seven vda /a; hv-1 writes vm-seven vda /b; hv-1 backing vm-seven vda /a;" \
	"* file /a /a; hv-1 file /b /b;"
#define NO_START "hv-1 checkpoint vm-seven ready; hv-1 refuses vm-seven start lost-overlay /a;"
#define STOPPING "hv-1 stopping seven; hv-2 order stop vm-seven 5 a;"
#define RESTORING "hv-1 intent vm-seven 1 open - - - - stopped desk - - 0 0 restore;"
#define ATTENDED "hv-1 intent-sign vm-seven 1 attended;"
/* Only hv-1 has room for the 12 GiB of a clone. */
#define CLONING \
	OFF NO_HV3 "hv-1 intent vm-big 1 open - - - - creates desk - - 12288 0 clone;"
#define SCHEDULED "hv-1 job seven backup 5 scheduled;"

static const struct script scripts[] = {
	/* what the nodes' program would refuse */
	{ "start seven", OFF NO_START, .code = 7, .says = "/a" },
	{ "restart seven", NO_START, .code = 7, .says = "/a" },
	{ "stop seven", NO_START, .declines = true, .code = 3, .says = "Note: No node would" },
	{ "move seven", NO_START, .declines = true, .code = 3, .says = "migrates live" },
	{ "snapshot seven --revert", NO_START, .declines = true, .code = 7, .says = "LOSES" },
	{ "snapshot seven", "hv-1 refuses vm-seven snapshot fetched /a", .code = 7, .says = "/a" },
	{ "snapshot seven", NO_HV3 "* recorded hv-3 0", .code = 7, .says = "hv-3 is too old" },
	{ "snapshot seven", NO_HV3 "* recorded hv-3 3", .declines = true, .code = 3 },
	{ "snapshot seven", SCHEDULED, .declines = true, .code = 3, .says = "CANCELLED*by itself" },
	{ "snapshot seven", SCHEDULED "hv-1 program 0", .code = 7, .says = "hv-1 is too old" },
	{ "snapshot seven", "hv-1 job seven backup 5", .code = 7, .says = "backing up" },
	/* beside the job of another command */
	{ "start seven", STOPPING, .code = 7, .says = "at work on 'stop seven'*cancel" },
	{ "start seven", "* vm vm-seven stopping hv-1", .code = 7, .says = "stopping or moving" },
	{ "snapshot seven", STOPPING, .code = 7, .says = "stop" },
	{ "drain hv-1", STOPPING, .code = 7, .says = "stopping or moving seven" },
	{ "restart eight", STOPPING, .declines = true, .code = 3 },
	{ "move eight hv-1", STOPPING, .declines = true, .code = 3 },
	{ "stop seven --force", STOPPING, .after = OFF, .ran = "stop" },
	{ "cancel seven", STOPPING, .declines = true, .code = 3, .says = "no longer asked" },
	{ "cancel seven", "hv-2 order stop vm-seven", .code = 7, .says = "cannot be cancelled" },
	{ "stop seven", OFF "hv-2 order start vm-seven", .code = 7, .says = "'start seven'" },
	{ "restart seven", "hv-2 order import vm-seven", .code = 7, .says = "'import seven'" },
	{ "start seven", "hv-2 order shutdown -", .code = 7, .says = "at work on 'shutdown'" },
	{ "resume hv-1", DRAINED "hv-2 order drain hv-1", .code = 7, .says = "'drain hv-1'" },
	{ "drain hv-1", "hv-2 order resume hv-1", .code = 7, .says = "'resume hv-1'" },
	{ "stop seven", OFF RESTORING ATTENDED, .code = 7, .says = "restore' is still running" },
	{ "stop seven --force", RESTORING ATTENDED, .declines = true, .code = 3,
	  .says = "goes on, and may start seven" },
	{ "stop seven --force", RESTORING ATTENDED, .after = OFF RESTORING ATTENDED, .ran = "stop",
	  .code = 1, .says = "seven will not stay off" },
	{ "stop seven --force", RESTORING ATTENDED, .after = OFF RESTORING, .ran = "stop" },
	{ "move eight hv-1", CLONING "hv-2 host 8192 2 2", .declines = true, .code = 3 },
	{ "move eight hv-1", CLONING "hv-2 host 8192 2 2; hv-1 intent-sign vm-big 1 attended",
	  .code = 7, .says = "reserved for 'bascule clone'" },
	/* a guest that differs from its definition */
	{ "stop seven", OVERLAY, .code = 7, .says = "outdated /a*Merge them on hv-1: virsh" },
	{ "restart seven", OVERLAY "* drop file", .code = 7, .says = "cannot be read on hv-1" },
	{ "snapshot seven --list", "* unchecked files /vm", .code = 7, .says = "could not look" },
	{ "snapshot seven --list", "* lun vm @ unmounted", .code = 7, .says = "could not look" },
	{ "stop seven --force", OVERLAY, .after = OFF, .ran = "stop", .says = "Note: *writes" },
	{ "start seven", OFF "* boots vm-seven vda /a; * overlay /a /b 0 intact", .code = 7,
	  .says = "qemu-img commit" },
	{ "start seven", OFF "* boots vm-seven vda /a; * overlay /a /b 0 changed", .declines = true,
	  .code = 3, .says = "Note: seven has booted from /a" },
	{ "move eight hv-1", OVERLAY, .declines = true, .code = 3, .says = "eight migrates live" },
	{ "move seven hv-2", "hv-2 unreadable vm-seven x", .code = 7, .says = "hv-2 cannot read" },
	{ "move seven hv-2", "hv-2 unchecked definitions", .code = 7, .says = "hv-2 cannot read" },
	{ "move seven hv-2", "hv-2 lacks vm-seven /a.iso", .code = 7, .says = "/a.iso*eject" },
	{ "move seven", "hv-1 tied vm-seven <shmem>", .declines = true, .code = 7,
	  .says = "RESTARTED*cannot migrate live: <shmem>" },

	/* the request */
	{ "move nine", .code = 2, .says = "no VM 'nine'", .omits = "--existing" },
	{ "move seven srv-clust", .code = 2, .says = "no hypervisor" },
	{ "shutdown --deadline=29", .code = 2, .says = "is too short" },
	{ "shutdown --deadline=86401", .code = 2, .says = "is too long" },
	{ "shutdown --deadline=soon", .code = 2, .says = "is not a duration" },
	{ "move seven", .fails = "status", .code = 2 },
	{ "move seven", "* unreached silent unplugged", .code = 4, .says = "(unplugged)*doctor" },

	/* move, and the course of any action */
	{ "move seven", .after = ON_HV3, .ran = "move",
	  .says = "Move seven to hv-3?*runs on hv-3" },
	{ "move seven hv-1", .done = true, .says = "Nothing to do", .omits = "?" },
	{ "move seven", INQUORATE, .code = 7, .says = "no quorum" },
	{ "move seven", "* node hv-3 offline", .code = 7, .says = "is split" },
	{ "move seven", NO_HV3 "* node hv-3 unclean", .code = 7, .says = "not been fenced" },
	{ "move seven", OFF, .code = 7, .says = "seven is not running" },
	{ "move seven", NO_HV3 "* node hv-2 drained", .code = 7, .says = "no other node" },
	{ "move seven", "* vm vm-eight starting hv-2", .code = 7, .says = "moving eight" },
	{ "move seven", "* trouble clients hv-3", .ran = "move", .says = "Note: *hv-1 to hv-2" },
	{ "move seven", "hv-3 lun other hv-3 lost", .ran = "move", .says = "hv-1 to hv-3" },
	{ "move seven", .whatif = "vm-seven live hv-1 hv-2 4000", .ran = "move",
	  .says = "Move seven to hv-2?*4.0 s*to=hv-2" },
	{ "move seven", "hv-2 hypervisor silent", .whatif = "vm-seven live hv-1 hv-2", .code = 7,
	  .says = "does not answer on hv-2" },
	{ "move seven hv-3", "hv-3 host 32 2 2", .code = 7, .says = "enough free memory" },
	{ "move seven hv-3", "* host 32 2 2", .ran = "move", .says = "hv-1 to hv-3" },
	{ "move seven", "hv-1 tied vm-seven", .declines = true, .code = 7,
	  .says = "RESTARTED: it stops*name seven was not given" },
	{ "move seven", .whatif = "vm-other stop hv-3 -", .declines = true, .code = 7,
	  .says = "name vm-other was not given" },
	{ "move seven", .declines = true, .code = 3, .says = "Move seven" },
	{ "move seven", .fails = "move", .ran = "move", .code = 1, .says = "planted" },
	{ "move seven", .fails = "move", .lost = true, .ran = "move", .code = 4,
	  .after = "hv-1 unreached silent off", .says = "unknown whether seven" },
	{ "move seven", .fails = "move", .lost = true, .ran = "move", .code = 4, .after = ON_HV3,
	  .says = "seven is now on hv-3" },
	{ "move seven", .refuses = true, .code = 7, .says = "planted" },
	{ "move seven", .busy = true, .ran = "move", .code = 7, .says = "planted" },
	{ "move seven", .after = "hv-1 drop guest; * vm vm-seven down", .ran = "move", .code = 1,
	  .says = "not done all of its work*seven should be running now" },
	{ "move seven", .after = "hv-3 guest seven", .ran = "move", .code = 1, .says = "TWICE" },
	{ "move seven", .mute = true, .ran = "move", .says = "does not answer yet" },
	{ "move seven", .after = "", .ran = "move", .code = 1, .says = "seven still runs on hv-1" },
	{ "move seven", .meanwhile = "hv-3 hypervisor silent", .code = 7,
	  .says = "does not answer" },
	{ "move seven", .meanwhile = "", .ran = "move", .says = "Move seven", .omits = "?*?" },
	{ "drain hv-1", .meanwhile = "* node hv-3 drained", .ran = "drain",
	  .says = "Drain hv-1?*to hv-3*Drain hv-1?*to hv-2" },
	{ "move seven", .stops = "status", .code = 3, .omits = "Move" },
	{ "move seven", .stops = "move", .code = 3, .omits = "Move" },

	/* start, stop and restart */
	{ "start seven", OFF, "", .ran = "start", .says = "seven starts on*answered after" },
	{ "start seven", "hv-1 guest seven paused", "", .ran = "start",
	  .says = "continues on hv-1" },
	{ "start seven", OFF "* saved vm-seven", "", .ran = "start", .says = "without a boot" },
	/* eight has the higher priority */
	{ "start seven", OFF, "", .also = "eight", .ran = "start",
	  .says = "vms=vm-eight*vm-seven" },
	{ "start seven", .ran = "start", .says = "No VM is affected" },
	{ "start seven", OFF NO_HV3 "* node hv-1 drained; * node hv-2 drained", .code = 7,
	  .says = "no other node" },
	{ "stop seven", .after = OFF "* saved vm-seven", .ran = "stop",
	  .says = "name -*STOPPED on hv-1*memory is saved" },
	{ "stop seven", OFF, .ran = "stop", .omits = "STOPPED" },
	{ "stop seven", "* lun vm @ lost", .code = 7, .says = "LUN vm is not available" },
	{ "stop seven", "* lun other @ lost", OFF, .ran = "stop", .says = "is shut off." },
	{ "stop seven", .ran = "stop", .code = 1, .says = "seven has not stopped on hv-1" },
	{ "stop seven", .after = "hv-1 drop guest; * vm vm-seven failed hv-1", .ran = "stop",
	  .code = 1, .says = "has not stopped" },
	{ "restart seven", .ran = "reboot", .says = "name -*RESTARTED on hv-1" },
	{ "restart seven", OFF, .code = 7, .says = "not running*bascule start" },

	/* drain */
	{ "drain hv-1", .after = DRAINED, .ran = "drain", .says = "may be shut down now.\n",
	  .omits = "no node to fail over" },
	{ "drain hv-1", NO_HV3, OFF NO_HV3 "hv-2 guest seven; * vm vm-seven running hv-2",
	  .ran = "drain", .says = "no node to fail over*do NOT power it off: no quorum" },
	{ "drain hv-3", "hv-2 unreached silent x", .ran = "drain",
	  .says = "do NOT power it off: the cluster would depend" },
	{ "drain hv-3", NO_HV3, .ran = "drain", .says = "when it returns", .omits = "shut down" },
	{ "drain hv-1", SHARED_GUEST, .declines = true, .code = 7, .says = "name scratch was not" },
	{ "drain hv-1", "hv-1 guest unsure", .declines = true, .code = 7, .says = "name unsure" },
	{ "drain hv-1", SHARED_GUEST, DRAINED, .ran = "drain",
	  .says = "SHUT DOWN*guest:scratch\tstop\thv-1", .omits = "name guest:" },
	{ "drain hv-1", LOCAL_GUEST, DRAINED LOCAL_GUEST, .ran = "drain",
	  .says = "dc is outside*do NOT power it off: it still runs dc" },
	{ "drain hv-1", "* trouble unmanaged vm-seven", .code = 7, .says = "is-managed" },
	{ "drain hv-1", NO_HV3 "* node hv-2 drained", .code = 7, .says = "is the last node" },
	{ "drain hv-1", .whatif = "", .code = 7, .says = "would leave seven on hv-1" },
	{ "drain hv-3", "* lun other @ lost", .code = 7, .says = "LUN other" },
	{ "drain hv-3", "hv-3 lun vm hv-3 lost", .code = 7, .says = "LUN vm" },
	{ "drain hv-3", "* drop node; * node hv-1 online; * node hv-2 online; hv-3 drop cluster;"
			"hv-3 cluster down", .code = 7, .says = "hv-3 is not in the cluster" },

	/* resume */
	{ "resume hv-1", DRAINED, "", .ran = "resume", .says = "hv-3 to hv-1", .omits = "Note:" },
	{ "resume hv-1 --stay", DRAINED, .ran = "resume", .omits = "migrates" },
	{ "resume hv-1", DRAINED "hv-3 tied vm-seven", .ran = "resume", .omits = "seven" },
	{ "resume hv-1", DRAINED "hv-1 host 32 2 2", .ran = "resume",
	  .says = "seven stays on hv-3*free memory*back in service" },
	{ "resume hv-1", DRAINED "hv-1 hypervisor silent", .ran = "resume", .says = "seven stays" },
	{ "resume hv-3", "* node hv-3 drained", NO_HV3, .ran = "resume", .code = 1,
	  .says = "hv-3 has left the cluster", .omits = "back in service" },
	{ "resume hv-1", DRAINED "hv-1 lun vm @ lost; hv-1 paths vm 0 1", .code = 7,
	  .says = "hv-1 has no path to the LUN vm" },
	{ "resume hv-1", DRAINED "hv-1 lun vm @ lost; hv-1 paths vm 1 2", .ran = "resume" },
	{ "resume hv-1", DRAINED "hv-1 lun quorum @ lost; hv-1 paths quorum 0 1", .ran = "resume" },
	{ "resume hv-3", NO_HV3, .code = 7, .says = "not a member" },
	{ "resume hv-1 --alone", .says = "Nothing to do" },
	{ "resume hv-3 --alone", DOWN NO_HV3, .code = 7, .says = "hv-3 does not answer" },
	{ "resume hv-1 --alone", DOWN NO_HV3, .code = 7, .says = "hv-2 is up" },
	{ "resume hv-1 --alone", DOWN NO_HV3 "hv-2 unreached alive denied", .code = 7,
	  .says = "hv-2 is up" },
	{ "resume hv-1 --alone", DOWN NO_HV3 "hv-2 unreached silent off", .ran = "alone",
	  .says = "name hv-1", .omits = "covers all" },

	/* shutdown */
	{ "shutdown --poweroff", .after = HALTED, .ran = "halt leave poweroff",
	  .says = "name cluster-3*Then the hypervisors power off*covers all*power off within",
	  .omits = "srv-clust" },
	{ "shutdown --autostart", .after = DOWN, .ran = "halt leave",
	  .says = "option=autostart*by themselves" },
	{ "shutdown", HALTED, .says = "Nothing to do" },
	{ "shutdown", DOWN "hv-1 unreached alive denied", .code = 1,
	  .says = "hv-1 cannot be shut down*hv-1 was not reached" },
	{ "shutdown --poweroff", "hv-3 unreached silent off", HALTED "hv-3 unreached silent off",
	  .ran = "halt leave poweroff", .code = 1,
	  .says = "away=hv-3 srv-clust*srv-clust stays on" },
	{ "shutdown --poweroff", DOWN NO_HV3, .ran = "poweroff", .code = 1, .says = "stays on" },
	{ "shutdown --poweroff", DOWN NO_HV3, .confirms = "hv-3", .ran = "poweroff" },
	{ "shutdown --poweroff", NO_HV3, HALTED NO_HV3, .ran = "halt leave poweroff" },
	{ "shutdown", NO_HV3 "hv-3 unreached alive denied", HALTED NO_HV3, .ran = "halt leave",
	  .code = 1, .says = "hv-3 was not reached" },
	{ "shutdown --poweroff", "* node hv-4 online", HALTED, .ran = "halt leave poweroff",
	  .code = 1, .says = "hv-4 was not reached*srv-clust stays on" },
	{ "shutdown --poweroff", SHARED_GUEST, HALTED SHARED_GUEST, .ran = "halt leave poweroff",
	  .code = 1, .says = "scratch has not stopped*srv-clust stays on" },
	{ "shutdown", LOCAL_GUEST, HALTED LOCAL_GUEST, .ran = "halt leave",
	  .says = "keeps running*local:dc\tlocal\thv-1" },
	{ "shutdown --poweroff", LOCAL_GUEST, HALTED, .ran = "halt leave locals poweroff",
	  .says = "dc will be SHUT DOWN" },
	{ "shutdown", INQUORATE, .code = 7, .says = "no quorum*--deadline" },
	{ "shutdown --deadline=120", INQUORATE, DOWN, .ran = "press leave",
	  .says = "text=80 seizes" },
	{ "shutdown --deadline=300", "* unreached alive late slow", DOWN,
	  .ran = "press leave", .says = "seven will be STOPPED, wherever*hv-1 is slow*text=255" },
	{ "shutdown --poweroff --deadline=300", "* unreached alive late slow", DOWN,
	  .ran = "press leave poweroff", .says = "gets 195 s*slow:hv-1*is shut off" },
	{ "shutdown --deadline=300", "* unreached alive denied", .code = 4, .says = "denied" },
	{ "shutdown --deadline=120", "* drop cluster; * cluster unknown", DOWN,
	  .ran = "press leave", .says = "seven" },
	{ "shutdown", "* drop cluster; * cluster unknown", .code = 4, .says = "is unknown",
	  .omits = "in time" },
	{ "shutdown", "* unreached alive late slow", .code = 4, .says = "No hypervisor" },
	{ "shutdown --poweroff --deadline=300", LOCAL_GUEST, HALTED,
	  .ran = "press halt leave locals poweroff", .says = "dc stops last*text=195*text=285" },
	{ "shutdown --poweroff", .fails = "halt", .ran = "halt", .code = 1, .omits = "seizes" },
	{ "shutdown --poweroff --deadline=60", .fails = "halt", .ran = "press halt leave poweroff",
	  .code = 1, .says = "halt has failed*still runs on hv-1*srv-clust stays on" },
	{ "shutdown --poweroff", .stops = "halt", .ran = "halt", .code = 3 },
	{ "shutdown --poweroff", .stops = "status", .code = 3, .omits = "Shut down" },
	{ "shutdown --poweroff", .after = HALTED, .stops = "status", .once = "leave",
	  .ran = "halt leave", .code = 3 },

	/* startup */
	{ "startup", .says = "Nothing to do", .omits = "?" },
	{ "startup", "hv-2 drop guest; * vm vm-eight down", .code = 7, .says = "eight is down" },
	{ "startup", NO_HV3, .says = "hv-3 is offline*Nothing to do" },
	{ "startup", HALTED NO_HV3 "hv-2 unreached silent off", .code = 7, .says = "--alone" },
	{ "startup", HALTED "* vm vm-eight down - 12288; * left hv-1 -; hv-3 host 4096 2 2", "",
	  .ran = "join release", .says = "seven starts on hv-3*eight starts on hv-2" },
	{ "startup", HALTED "* vm vm-eight down - 20000", "hv-2 drop guest; * vm vm-eight down",
	  .ran = "join release", .code = 1, .says = "eight stays off*eight stays off" },
	{ "startup", HALTED, "", .fails = "join", .lost = true, .ran = "join release", .code = 1,
	  .says = "away=hv-1 *operate/join has failed" },
	{ "startup", HALTED OFF, OFF, .ran = "join release", .omits = "seven" },
	{ "startup", DOWN, OFF, .ran = "join release", .says = "seven starts.",
	  .omits = "seven runs" },

	/* update of hv-1 */
	{ "update", .ran = "forget fetch drain install restart join resume forget" },
	{ "update", .mute = true, .ran = "forget fetch drain", .code = 1,
	  .says = "seven does not answer since it has moved" },
	{ "update", "* drop cluster; * cluster quorate 3 3 3", .code = 7,
	  .says = "hv-1 cannot be restarted now" },
	{ "update", LOCAL_GUEST, .code = 7, .says = "dc runs on hv-1 outside the cluster" },
	{ "update", .lists = "cau", .code = 7, .says = "Cluster-Aware Updating" },
	{ "update", .lists = "serves-storage", .code = 7, .says = "the cluster's own storage" },
	{ "update", .lists = "update", .code = 7, .says = "hv-1 does not answer" },
	{ "update", "* node hv-1 drained; * node hv-2 drained", .lists = "update begun", .code = 7,
	  .says = "The state of hv-2 is" },
	{ "update", .lists = "update begun", .declines = true, .code = 3 },
	{ "update", .updates = "hv-9", .code = 2, .says = "no node 'hv-9'" },
	{ "update", .lists = "update none", .dry = true, .omits = "?" },
	{ "update", .refuses = true, .code = 7, .says = "planted" },
	{ "update", .busy = true, .ran = "forget", .code = 7 },
	{ "update", "hv-1 tied vm-seven", .declines = true, .ran = "forget fetch forget", .code = 7,
	  .says = "name seven was not given" },
	{ "update", .fails = "drain", .ran = "forget fetch drain", .code = 1, .says = "planted" },
	{ "update", .stops = "status", .once = "fetch", .ran = "forget fetch", .code = 3,
	  .omits = "Updating hv-1" },
	{ "update", .stops = "drain", .once = "drain", .ran = "forget fetch drain", .code = 3 },
	{ "update", .after = "* fencing no", .ran = "forget fetch", .code = 7,
	  .says = "Waiting for up to*Fencing is not ready" },
	{ "update", .stops = "install", .ran = "forget fetch drain install", .code = 3 },
};

int
main(void)
{
	struct CMUnitTest tests[sizeof scripts / sizeof *scripts];

	for (size_t i = 0; i < sizeof tests / sizeof *tests; i++)
		tests[i] = (struct CMUnitTest){
			.name = scripts[i].command, .test_func = script_play,
			.initial_state = (void *)(uintptr_t)&scripts[i],
		};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
