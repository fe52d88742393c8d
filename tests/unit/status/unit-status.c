/* From rows to a status: its troubles, its facts and its words. */
#include "tests/support/statusrows.h"

enum { TEXT_MAX = 16384 };

/* The stop of an incoming QEMU waits for libvirt. */
#define STALLED \
	"* vm vm-seven stopping hv-1; hv-1 hypervisor silent;" \
	"hv-1 drop guest; hv-1 guest seven migrating - - migration;"

/* Without its storage. */
#define LAST_OF_TWO \
	"* drop cluster; hv-1 cluster quorate 1 1 2; * drop sbd; hv-1 sbd quorum lost;" \
	"* drop lun; hv-1 lun vm hv-1 lost; hv-1 lun quorum hv-1 lost;" \
	"* node hv-2 offline; * node hv-3 offline;"

static struct model m;

static int
model_open(void **state)
{
	(void)state;
	statusrows_model(&m, "three-nodes.ini");
	return 0;
}

static int
model_close(void **state)
{
	(void)state;
	model_done(&m);
	return 0;
}

static struct status *
status_with(const char *rows)
{
	CLEANUP(freep) char *all = xasprintf("%s%s", THREE_NODES, rows);

	return statusrows(&m, all);
}

/* The exit code, then "ID@NODE:OBJECT" for each trouble but no-reserve. "!" means critical. */
static void
troubles(const char *rows, const char *wanted)
{
	struct status *s = status_with(rows);
	CLEAN_STR got = STR_INIT(TEXT_MAX);
	const struct status_trouble *t;

	str_addf(&got, "%d", s->code);
	vec_each(t, &s->troubles)
		if (t->kind != TROUBLE_NO_RESERVE)
			str_addf(&got, " %s%s%s%s%s%s", t->level == STATUS_CRITICAL ? "!" : "",
				 t->id, *t->node ? "@" : "", t->node, *t->object ? ":" : "",
				 t->object);
	status_free(s);
	if (strcmp(got.s, wanted))
		fail_msg("%s\ngot:    %s\nwanted: %s", rows, got.s, wanted);
}

/* The text or a trouble, with single spaces, has this part; or, after "!", does not have it. */
static void
says(const char *rows, const char *part)
{
	struct status *s = status_with(rows);
	CLEAN_STR text = STR_INIT(TEXT_MAX), got = STR_INIT(TEXT_MAX);
	bool absent = *part == '!';

	status_text_add(&text, s);
	for (size_t i = 0; i < s->troubles.n; i++)
		str_addf(&text, "%s\n", s->troubles.at[i].text);
	status_free(s);
	for (const char *c = text.s; *c; c++)
		if (c[0] != ' ' || c[1] != ' ')
			str_addc(&got, *c);
	if ((strstr(got.s, part + absent) == NULL) != absent)
		fail_msg("%s\n%swanted: %s", rows, text.s, part);
}

#define HV3_OFF                                                                                    \
	"* node hv-3 offline; * drop cluster; * cluster quorate 2 2 3; hv-3 unreached silent x;"
#define ALL_DOWN "* drop cluster; * drop node; * drop guest; * drop vm; * cluster down;"
#define NO_SEVEN "* drop vm; * vm vm-eight running hv-2;"
#define ASKED "* loss @ holds;"

static void
test_deleted_section(void **state)
{
#define BACKED_UP "* backup vm-seven; * backup vm-eight; * vm vm-db stopped;"
	(void)state;
	str_put(m.backup.repository, sizeof m.backup.repository, "/backup");
	troubles(BACKED_UP "* backup vm-db 5 0 1", "0");
	troubles(BACKED_UP "* backup vm-db 5 0 2", "7 backup:vm-db");
	troubles(BACKED_UP, "7 backup:vm-db");
	troubles(BACKED_UP "* settings vm-db applied name=db lun=vm backup=no", "0");
	troubles(BACKED_UP "* unchecked files /vm", "7");
	says(BACKED_UP, "\ndb shut off");
	says(BACKED_UP, "db has no section in the cluster file, and no node has reported");
	says("* vm vm-x3846131354 stopped; * settings vm-x3846131354 applied name=a.b lun=vm",
	     "\na.b shut off");
	says("* vm vm-db stopped; * settings vm-db applied name=seven lun=vm", "\ndb shut off");
}

static void
test_cluster(void **state)
{
	(void)state;
	troubles("", "0");
	says("", "OK: All 3 nodes are online, and 2 VMs are running.\n"
		 "Votes: 3 of 3, 2 needed for quorum. Fencing is ready.\n\n");
	troubles("* unreached silent x",
		 "4 no-answer node-silent@hv-1 node-silent@hv-2 node-silent@hv-3");
	says("* unreached silent x", "!NODE");
	troubles(ALL_DOWN,
		 "1 !no-cluster !node-offline@hv-1 !node-offline@hv-2 !node-offline@hv-3");
	says(ALL_DOWN, "hv-1 is up, but its cluster service is not running");
	says(ALL_DOWN, "!Votes");
	troubles("* drop cluster; * cluster unknown",
		 "4 no-answer node-silent@hv-1 node-silent@hv-2 node-silent@hv-3");
	says("* drop cluster; * cluster unknown", "UNKNOWN: The state of the cluster is unknown");
	says(ALL_DOWN "hv-2 drop cluster; hv-2 cluster unknown", "!not running on any node");
	troubles("hv-1 drop cluster; hv-1 cluster unknown", "7 node-silent@hv-1");
	says("hv-1 drop cluster; hv-1 cluster unknown", "Pacemaker runs on hv-1, but does not");
	troubles(ALL_DOWN "* vm vm-seven down; * trouble halted; hv-1 local update",
		 "1 !halted update@hv-1");
	troubles("* trouble halted; * fencing no", "7 !halted");
	says("* trouble halted; * fencing no", "!If hv-1 failed");
	troubles("* drop cluster; * cluster inquorate 1 2 3", "1 !no-quorum");
	says("* drop cluster; * cluster inquorate 1 2 3", "!would restart");
	says("* drop cluster; hv-2 cluster inquorate 1 1 2; hv-1 runs-alone", "hv-1 runs it alone");
	says("* node hv-3 offline; * drop cluster; hv-1 cluster inquorate 1 2 3;"
	     "hv-3 unreached silent x; hv-1 local alone-soon hv-1 hv-3",
	     "hv-1 goes on alone within minutes");
	says(LAST_OF_TWO, "SBD is about to reset it");
	says(LAST_OF_TWO "hv-1 runs-alone", "!about to reset");
	troubles("* drop cluster; * cluster inquorate 1 2 3; * trouble halted", "1 !halted");
	troubles("* drop cluster; * cluster inquorate 3 2 3; * trouble election", "7 election");
	troubles("hv-1 node hv-3 offline", "7 !split !node-offline@hv-3");
	says("hv-1 node hv-3 offline", "hv-3 is offline");
	troubles("* node hv-1 unclean", "7 !node-unclean@hv-1");
	troubles("* fencing no", "7 no-fencing");
	says("* fencing disabled", "WARNING: Fencing is disabled");
	troubles("* drop cluster; * cluster quorate 3 3 4", "7 no-vote");
	troubles("* drop cluster; * cluster quorate 4 3 4", "0");
	says("* address hv-2", "address 192.168.1.109 is on hv-2");
	says("* address hv-2 192.0.2.1", "address 192.0.2.1 is on hv-2");
	says("* address hv-3; * node hv-3 unclean", "!address");
	says("hv-2 fenced hv-3 2026-02; hv-3 fenced hv-1 2026-01", "failure: hv-3, 2026-02.");
	says("", "!failure");
	says("", "MiB\n\nLUN vm");
}

static void
test_viewer(void **state)
{
	(void)state;
	troubles("hv-2 trouble maintenance; hv-2 lun vm hv-3 lost", "0");
	troubles("hv-2 trouble maintenance; hv-1 drop cluster; hv-1 cluster inquorate",
		 "7 maintenance");
	troubles("hv-2 trouble maintenance; hv-2 drop cluster; hv-2 cluster inquorate", "0");
	troubles("hv-3 drop cluster; hv-3 cluster nonsense; srv-clust cluster quorate",
		 "7 node-silent@hv-3");
	troubles("* local frozen; * trouble clients hv-2; hv-3 local odd thing",
		 "7 !frozen clients@hv-2 odd@hv-3:thing");
	troubles("* local odd", "7 odd@hv-1 odd@hv-2 odd@hv-3");
	troubles("* trouble failed-action key hv-3 error vm-seven",
		 "7 failed-action@hv-3:vm-seven");
}

static void
test_nodes(void **state)
{
	(void)state;
	troubles(HV3_OFF, "7 !node-offline@hv-3");
	says(HV3_OFF, "hv-3 is offline.");
	says("hv-1 host 12288 0 2", "No cluster link of hv-1");
	says(HV3_OFF, "hv-3 OFFLINE - -\n");
	says("hv-3 unreached alive denied", "hv-3 does not answer: denied.");
	says("hv-3 unreached alive late slow", "hv-3 is slow");
	says("* node hv-3 unclean", "not been fenced");
	troubles("* node hv-3 drained", "7 node-drained@hv-3");
	troubles("* node hv-3 drained; hv-3 hypervisor none", "0");
	troubles("* node hv-3 joining", "7 node-state@hv-3");
	says("* node hv-3 joining; hv-3 drop cluster; hv-3 cluster down", "service is not running");
	says("* fenced hv-3 03:12:07.433791Z", "hv-3, 03:12:07Z.");
	troubles("* drop node; * node hv-1 online; * node hv-2 online", "7 node-state@hv-3");
	troubles("* node hv-4 online", "7 unlisted@hv-4");
	troubles("* node hv-4 online; * node hv-4 unclean", "7 !node-unclean@hv-4 unlisted@hv-4");
	says("* node hv-4 offline; * vm db running hv-4", "db unknown hv-4");
	troubles("hv-3 hypervisor silent", "7 hypervisor@hv-3");
	troubles("hv-3 host 12288 1 2", "7 link@hv-3");
	says("* node hv-3 offline; hv-3 host 12288 1 2", "!links of");
	says("* node hv-2 offline; * node hv-3 offline; hv-1 host 12288 0 2", "!links of");
	troubles("hv-3 guest big running 13000", "7 overcommit@hv-3");
	says("hv-3 host - 2 2; hv-3 guest big running 13000", "!has only");
	str_put(m.hypervisor.overcommit, sizeof m.hypervisor.overcommit, "allow");
	troubles("hv-3 guest big running 13000", "0");
	model_node(&m, "hv-3")->state = LEAVING;
	says(HV3_OFF, "hv-3");
	says("* drop node", "hv-3");
	says("* drop node; hv-3 unreached silent x", "!hv-3");
	says("* unreached silent x; hv-3 cluster down", "hv-3 is up");
}

static void
test_guests(void **state)
{
	(void)state;
	troubles("hv-1 guest seven paused - - user", "1 !vm-paused@hv-1:vm-seven");
	says("hv-1 guest seven paused - - user", "(reason: user)");
	says("hv-1 guest seven paused - - ioerror", "after an I/O error");
	troubles("hv-1 guest seven asleep", "7 vm-asleep@hv-1:vm-seven");
	troubles("hv-1 guest seven odd", "7 !vm-unknown@hv-1:vm-seven");
	troubles("hv-1 guest seven -", "0");
	troubles("* vm vm-seven failed hv-1", "1 !vm-failed@hv-1:vm-seven");
	troubles("* vm vm-seven down; hv-1 drop guest", "1 !vm-down:vm-seven");
	troubles(STALLED "* recovers vm-seven", "1 !vm-down@hv-1:vm-seven hypervisor@hv-1");
	says(STALLED "* recovers vm-seven", "seven is down: the cluster is waiting for libvirt");
	troubles(STALLED "hv-1 drop guest; * vm vm-seven starting hv-1",
		 "1 !vm-down@hv-1:vm-seven hypervisor@hv-1");
	troubles(STALLED, "7 hypervisor@hv-1");
	troubles(STALLED "* recovers vm-seven; hv-1 guest seven running", "7 hypervisor@hv-1");
	troubles(STALLED "* recovers vm-seven; hv-1 hypervisor ok", "0");
	troubles(STALLED "* vm vm-seven migrating hv-2; hv-2 guest seven migrating - - booted",
		 "7 hypervisor@hv-1");
	troubles("* vm vm-seven stopped; hv-1 drop guest", "0");
	says("* vm vm-seven stopped; hv-1 drop guest", "1 VM is running");
	says("* vm vm-seven stopped; hv-1 drop guest", "seven shut off");
	says("* vm vm-seven stopped; hv-1 drop guest; hv-2 saved vm-seven", "seven state saved");
	says("* vm vm-seven down; hv-1 drop guest; hv-2 saved vm-seven", "seven DOWN");
	troubles("* vm vm-seven stopped -", "7 unmanaged-guest@hv-1:vm-seven");
	troubles("hv-1 vm vm-seven stopped", "0");
	troubles("* trouble unmanaged vm-seven", "7 unmanaged@hv-1:vm-seven");
	troubles(NO_SEVEN "hv-1 drop guest", "7 vm-missing:vm-seven");
	troubles(NO_SEVEN "hv-1 guest seven asleep",
		 "7 vm-missing:vm-seven vm-asleep@hv-1:vm-seven");
	says("* note vm-seven one; * note vm-seven two", "MiB one; two\n");
	says("* settings vm-seven defined memory=1G", "64 MiB not applied: memory\n");
	says("* settings vm-seven defined memory=1G; hv-1 settings vm-seven defined memory=65535K",
	     "seven running hv-1 64 MiB\n");
	says("* settings vm-seven defined bus=ide cpu=a disk:b= nic_models=e1000;"
	     "hv-1 settings vm-seven running bus=sata nic_models=virtio",
	     "64 MiB restart needed: bus\n");
	says("* settings vm-seven applied name=eight lun=vm priority=9",
	     "seven running hv-1 64 MiB\n");
	says("* vm vm-seven running hv-1 1024; hv-1 guest seven running 2048",
	     "hv-1 online 2.0/12.0");
	says("", "seven running hv-1 64 MiB\n");
	model_vm(&m, "seven")->state = LEAVING;
	troubles(NO_SEVEN "hv-1 drop guest", "0");
}

static void
test_missing_process(void **state)
{
	(void)state;
	troubles("hv-1 drop guest; hv-1 guest other", "1 !vm-failed@hv-1:vm-seven");
	troubles("hv-1 drop guest; hv-1 drop hypervisor", "0");
	troubles("hv-1 drop guest; hv-1 drop cluster", "7 node-silent@hv-1");
	troubles("hv-1 drop guest; * vm vm-seven starting hv-1", "0");
	troubles("hv-1 drop guest; hv-2 vm vm-seven stopping hv-1", "0");
	troubles("hv-1 drop guest; hv-2 vm vm-seven failed hv-1", "1 !vm-failed@hv-1:vm-seven");
	troubles("* node hv-1 unclean; hv-1 unreached silent x",
		 "7 !node-unclean@hv-1 !vm-unknown@hv-1:vm-seven");
	says("* node hv-1 unclean; * vm vm-seven failed hv-1; hv-1 unreached silent x",
	     "seven FAILED");
	troubles(ASKED "* vm db running hv-3; hv-3 guest sql", "0");
	m.cluster.adopted = true;
	troubles(ASKED "hv-1 drop guest; hv-1 guest other", "0");
	troubles("hv-1 drop guest; hv-2 guest other", "1 !vm-failed@hv-1:vm-seven");
	troubles("* domain vm-seven other", "1 !vm-failed@hv-1:vm-seven");
	says("hv-1 guest seven running 2048", "!in the cluster file");
}

static void
test_twice_or_migrating(void **state)
{
	(void)state;
	troubles("hv-3 guest seven", "1 !vm-twice:vm-seven");
	says("hv-3 guest seven", "twice: on hv-1, hv-3.");
	troubles("* vm vm-seven twice hv-1", "1 !vm-twice:vm-seven");
	troubles("* vm vm-db running hv-1; * guest db", "1 !vm-twice:vm-db");
	troubles("* guest seven migrating", "1 !vm-twice:vm-seven");
	troubles("hv-3 guest vm-seven", "1 !vm-twice:vm-seven");
	says("hv-3 guest seven migrating", "seven migrating hv-1");
	says("hv-3 guest seven migrating; * vm vm-seven twice hv-1,hv-3", "seven migrating hv-3");
	troubles("hv-3 guest seven; * vm vm-seven migrating hv-1", "0");
	troubles("hv-3 guest seven; hv-3 vm vm-seven running hv-3", "0");
	says("hv-3 guest seven; hv-3 vm vm-seven running hv-3; hv-1 node hv-3 offline", "twice");
	says("hv-3 guest seven; hv-3 vm vm-seven down; hv-3 drop cluster; hv-3 cluster down",
	     "twice");
	troubles("* trouble constraint c vm-seven", "7 constraint@hv-1:vm-seven");
	troubles("* trouble constraint c vm-seven; * vm vm-seven migrating hv-1", "0");
	troubles("* trouble constraint c vm-seven; * vm vm-seven stopping hv-1", "0");
	troubles("* trouble constraint c vm-seven; * busy", "0");
	troubles("* trouble constraint c vm-seven Started; * busy", "7 constraint@hv-1:vm-seven");
	troubles("hv-3 lun vm hv-3 unmounted; hv-1 busy job", "0");
	troubles("hv-3 lun vm hv-3 unmounted; hv-1 busy", "7 lun@hv-3:vm");
	troubles("hv-3 lun vm hv-3 lost; hv-1 busy job", "7 lun@hv-3:vm");
	troubles("* trouble constraint c group; hv-3 busy; * trouble odd", "7 odd");
}

static void
test_unlisted_guests(void **state)
{
	(void)state;
	troubles("hv-1 guest dc - 1 yes; hv-2 guest dc - 1 no; hv-3 guest dc - 1 yes",
		 "1 !vm-twice:dc@hv-3");
	troubles("* guest dc migrating 1 yes; * guest @ running 1 yes", "0");
	troubles("* guest dc paused 512 no user", "0");
	says(ASKED "hv-3 guest dc", "2 VMs are running");
	says("hv-3 guest dc", "dc running hv-3 - outside the cluster\n");
	says("hv-3 guest dc", "no VM of the cluster is affected");
	says("hv-3 guest dc running 512 yes", "512 MiB outside the cluster, but on its storage");
	troubles("hv-3 guest dc paused 512 yes ioerror", "1 !vm-paused@hv-3:dc@hv-3");
	troubles("hv-3 guest dc running 512 yes ioerror", "0");
	says("* vm db running hv-3; hv-3 guest db running 512", "512 MiB not in the cluster file");
}

static void
test_wishes(void **state)
{
	static const char both[] = "* vm vm-eight running hv-1; hv-2 drop guest; hv-1 guest eight";
	struct vm *vm;

	(void)state;
	vec_each(vm, &m.vms) {
		str_put(vm->prefer, sizeof vm->prefer, "hv-2");
		str_put(vm->apart, sizeof vm->apart, "pair");
	}
	says("", "MiB prefers hv-2\neight running hv-2 64 MiB\n");
	says(both, "should be apart from eight");
	says("hv-1 guest seven asleep", "!prefers");
	vec_each(vm, &m.vms) {
		vm->apart[0] = '\0';
		str_put(vm->together, sizeof vm->together, "pair");
	}
	says("", "should be with eight");
	says(both, "!should be");
	says("hv-2 guest eight asleep", "!should be");
}

static void
test_storage(void **state)
{
	(void)state;
	troubles("hv-3 lun vm @ lost; hv-3 lun vm @ ok; hv-3 paths vm 0 2", "7 lun@hv-3:vm");
	says("hv-3 lun vm @ lost",
	     "LUN vm: available on 2 of 3 nodes.\nLUN quorum: available on 3");
	troubles("hv-1 lun vm hv-2 lost", "7 !lun@hv-2:vm");
	troubles("hv-2 lun quorum @ lost; hv-2 guest dc", "7 lun@hv-2:quorum");
	troubles("* lun quorum @ lost", "7 !lun:quorum");
	says("* lun vm hv-3 lost; * node hv-3 unclean; * lun vm hv-9 lost",
	     "vm: available on 2 of 2");
	troubles("hv-3 lun vm @ redirected", "7 redirected@hv-3:vm");
	troubles("* paths vm 2 2; hv-3 paths vm 1 2", "7 path@hv-3:vm");
	says("* paths other 2 2", "!other");
	troubles("* sbd quorum ok; hv-2 sbd b lost", "7 sbd@hv-2:b");
	troubles("* sbd quorum ok; hv-3 lun quorum @ lost", "7 lun@hv-3:quorum sbd@hv-3:quorum");
}

static void
test_space(void **state)
{
	(void)state;
	says("* space lun vm 10240 40960; * space root vm 9 10",
	     "nodes. Free: 10.0 of 40.0 GiB.\n"
	     "LUN quorum: available on 3 of 3 nodes.\n");
	troubles("* space lun vm 4100 40960; * space root / 60000 900000", "0");
	says("* space lun vm - -", "!Free");
	troubles("* space lun a 9 10; * space lun vm 9000 40960; hv-2 space lun vm 4000 40960",
		 "7 space:vm");
	troubles("* space lun vm 800 40960", "7 !space:vm");
	troubles("* space lun vm 3000 900000", "7 space:vm");
	troubles("* space root / 900 10000", "7 space@hv-1:/ space@hv-2:/ space@hv-3:/");
	troubles("srv-clust space backing /srv 10 10000 0; * space lun vm 9 10 20", "0");
	troubles("srv-clust space root / 5 10; srv-clust space backing / 5000 10000 5001",
		 "7 space@srv-clust:/");
	troubles("srv-clust unreached silent x", "7 space@srv-clust");
	says(ALL_DOWN "srv-clust unreached silent x", "!free space");
}

static void
test_losses(void **state)
{
	static const char stranded[] =
		"If hv-1 failed now: the other nodes could not take over seven.";

	(void)state;
	says("", "seven would restart elsewhere in about 2 min\nhv-2");
	says("", "2/2 no VM is affected");
	says(HV3_OFF, "If hv-1 failed now: no quorum: 1 of 3");
	says(HV3_OFF "* loss @ no-votes", "If hv-1 failed now: no quorum: 1 of 3");
	says(HV3_OFF "* loss @ no-fencing", "If hv-1 failed now: no quorum: 1 of 3");
	says(HV3_OFF ASKED, "seven would restart");
	says("* loss @ no-votes", "would have no quorum");
	says("* loss @ no-fencing", "could not be fenced");
	says("* loss @ no-fencing; * node hv-2 drained; * node hv-3 drained", stranded);
	says("* fencing no", "could not be fenced");
	says("* lun quorum @ lost", "could not be fenced");
	says("* lun quorum @ lost", "!Fencing is ready");
	says("* sbd a ok; * sbd b lost; * sbd c lost", "could not be fenced");
	says("* sbd a ok; * sbd b ok; * sbd quorum ok; * lun quorum @ lost", "seven would restart");
	says("* fencing disabled; * sbd a lost", "seven would restart without fencing");
	says("* fencing disabled", "no VM is affected");
	says("hv-2 loss @ holds", "If hv-1 failed now: the result could not be checked");
	says("hv-3 drop host", "If hv-1 failed now: the result could not be checked");
	says(ASKED "hv-3 unreached silent x", "If hv-1 failed now: the result depends on a node");
	says(ASKED "hv-3 unreached alive x", "seven would restart");
	says(ASKED "* node hv-4 online; * node hv-5 online; * drop cluster;"
		   "* cluster quorate 5 3 5; hv-3 unreached silent x", "seven would restart");
	says("hv-1 drop host", "no VM is affected");
	troubles(ASKED "hv-3 drop host", "0");
	says(ASKED "hv-1 stranded hv-1 vm-seven", stranded);
	says(ASKED "hv-1 stranded hv-1 vm-seven", "eight would restart");
	says("* trouble unmanaged vm-seven", stranded);
	says("* trouble maintenance", stranded);
	says(ASKED "hv-2 hypervisor silent; hv-3 hypervisor none", stranded);
	says(ASKED "* node hv-2 drained; hv-3 lun vm @ redirected", stranded);
	says(ASKED "* guest local running 12280", stranded);
	says(ASKED "* lun vm @ lost", "If hv-1 failed now: the VMs lose their disks");
	says("* lun other @ lost", "seven would restart");
	says("* vm db running hv-1; hv-1 guest db running 20000", "could not take over db.");
	says("* wants vm-seven lan; hv-1 has lan; * has dmz", "over seven (hv-2 lacks lan)");
	says("* lacks vm-eight lan; * trouble unmanaged vm-seven", stranded);
	says("* lacks vm-eight lan", "seven would restart");
	troubles("* wants vm-seven lan; hv-3 has lan", "0");
	troubles("* wants vm-seven lan; hv-3 drop hypervisor", "0");
	says("* drop hypervisor; * vm a running hv-1 1; * vm b running hv-1 1; * vm c running hv-1 "
	     "1",
	     "4 VMs (seven, a, b, ...) would restart");
	says("* drop hypervisor; * vm a running hv-1 12280; * vm b running hv-1 1",
	     "memory is tight");
	m.cluster.adopted = true;
	says("* lun quorum @ lost", "seven would restart elsewhere\n");
	says("* sbd a lost", "could not be fenced");
}

static void
test_hyperv(void **state)
{
#define ROLES "* drop fencing; * drop vm; * vm seven running hv-1; * vm eight running hv-2;"
	(void)state;
	m.cluster.platform = PLATFORM_HYPERV;
	m.quorum.lun[0] = '\0';
	troubles(ROLES "* witness w ok; * drop cluster; * cluster quorate 3 2 4", "0");
	troubles(ROLES "* witness @ lost", "7 witness-down");
	says(ROLES "* fencing ready", "!Fencing");
	says(ROLES "* witness w ok;" HV3_OFF, "seven would restart elsewhere\n");
	says(ROLES "* witness w lost;" HV3_OFF, "If hv-1 failed now: no quorum");
	says(ROLES "* node hv-3 unclean", "hv-3 is isolated");
	says(ROLES "* node hv-3 unclean", "hv-3 ISOLATED");
	says(ROLES "* node hv-3 drained", "hv-3 paused");
	troubles(ROLES "* vm db running hv-3; hv-3 guest sql", "1 !vm-failed@hv-3:db");
}

/* What only the actions read. */
static void
test_facts(void **state)
{
	struct status *s = status_with(
		"* left hv-3 vm-seven; * tied vm-seven; * saved vm-seven; * needs vm-eight a;"
		"hv-1 uses seven b; hv-2 uses seven c; hv-1 guest dc paused 1 no; hv-1 guest x "
		"asleep;"
		"* vm lost unknown hv-2; * vm off failed hv-2 1; hv-1 host 1 2 2 emulated;"
		"hv-3 unreached alive x");
	const struct status_vm *seven = status_vm(s, "vm-seven"), *dc = status_vm(s, "dc@hv-1");
	CLEANUP(failover_done) struct failover f;

	(void)state;
	assert_true(s->emulated && seven->tied && !seven->saved);
	assert_string_equal(seven->home, "hv-3");
	assert_int_equal(status_node(s, "hv-3")->reach, REACH_ALIVE);
	assert_true(status_node(s, "hv-3")->drained && !status_node(s, "hv-1")->drained);
	assert_int_equal(status_node(s, "hv-2")->used, 64 << 20);
	assert_true(seven->luns.n == 1 && status_needs_lun(seven, "b"));
	assert_true(status_needs_lun(status_vm(s, "vm-eight"), "a"));
	assert_true(status_needs_lun(status_vm(s, "x@hv-1"), "a") && !status_needs_lun(dc, "a"));
	assert_true(status_is_active(dc) && !status_is_running(dc));
	assert_true(status_is_active(status_vm(s, "x@hv-1")));
	assert_true(status_is_active(status_vm(s, "lost")));
	assert_int_equal(status_trouble(s, "node-silent")->kind, TROUBLE_NODE_SILENT);
	status_failover(s, &f);
	assert_false(failover_vm(&f, "dc@hv-1")->wanted || failover_vm(&f, "off")->wanted);
	status_free(s);
}

static void
test_error(void **state)
{
	struct status *s = status_from_error(&m, "why");

	(void)state;
	assert_int_equal(s->verdict, STATUS_UNKNOWN);
	assert_string_equal(s->headline, "why");
	status_free(status_free(s));
}

static void
test_too_many_members(void **state)
{
	CLEAN_STR rows = STR_INIT(TEXT_MAX);

	(void)state;
	for (int i = 0; i <= NODES_MAX; i++)
		str_addf(&rows, "hv-1 node n%d online;", i);
	struct status *s = status_with(rows.s);

	assert_int_equal(s->unlisted.n, NODES_MAX);
	status_free(s);
}

/* Whatever the nodes print, the exit code is 0 exactly if the verdict is OK. */
static void
test_random_rows(void **state)
{
	static const char *const kinds[] = {
		"cluster", "host", "guest", "lun", "paths", "sbd", "space", "local", "loss",
		"stranded", "node", "vm", "note", "left", "trouble", "unreached", "needs", "wants",
	}, *const words[] = {
		"@", "hv-9", "vm-seven", "seven", "-", "0", "4294967295", "99999999999999999999",
		"online", "running", "twice", "quorate", "halted", "lost", "%s",
	};

	(void)state;
	for (int round = 0; round < 1000; round++) {
		CLEAN_STR rows = STR_INIT(TEXT_MAX), text = STR_INIT(TEXT_MAX);

		for (int i = 0; i < 12; i++) {
			str_addf(&rows, "; * %s",
				 kinds[unit_random() % (sizeof kinds / sizeof *kinds)]);
			for (uint32_t n = unit_random() % 6; n; n--)
				str_addf(&rows, " %s",
					 words[unit_random() % (sizeof words / sizeof *words)]);
		}
		struct status *s = status_with(rows.s);

		status_text_add(&text, s);
		assert_int_equal(s->code == 0, s->verdict == STATUS_OK);
		status_free(s);
	}
}

#define BOOTS "* boots vm-seven vda /vm/a -; * file /vm/a /vm/a;"
#define WRITES_A BOOTS "hv-1 writes vm-seven vda /vm/a -; hv-1 usage seven 60000;"
#define WRITES_B BOOTS "hv-1 writes vm-seven vda /vm/b -;"
#define OTHER_FILE WRITES_B "hv-1 file /vm/b /vm/b;"
#define ON_OVERLAY OTHER_FILE "hv-1 backing vm-seven vda /vm/a; * overlay /vm/a /vm/b 0 intact;"
/* hv-2 has not mounted the LUN. */
#define ON_SNAPSHOT \
	"* boots vm-seven vda /vm/a -; hv-1 file /vm/a /vm/b; hv-1 file /vm/b /vm/b;" \
	"hv-1 writes vm-seven vda /vm/b -; hv-1 backing vm-seven vda /vm/a;"
#define STOPPED BOOTS "hv-1 drop guest; * vm vm-seven stopped;"

static void
test_wrong_disk(void **state)
{
	(void)state;
	troubles(ON_OVERLAY, "7 !wrong-disk@hv-1:vm-seven");
	troubles(ON_SNAPSHOT, "0");
	troubles(ON_SNAPSHOT "hv-2 file /vm/a /vm/a", "7 !wrong-disk@hv-1:vm-seven");
	says(ON_OVERLAY "hv-1 snapshot vm-seven $(x) /vm/b",
	     "on hv-1: virsh blockcommit seven vda --base /vm/a --active --pivot --delete && "
	     "virsh snapshot-delete seven '$(x)' --metadata\n");
	says(ON_OVERLAY, "failed now: seven (on an outdated disk) would restart");
	says(ON_OVERLAY "hv-1 drop boots; hv-1 boots vm-seven vda /vm/b -", "definition from hv-1");
	says(OTHER_FILE, "writes to /vm/b, but would boot from the outdated /vm/a. Correct");
	troubles(STOPPED "* overlay /vm/a /vm/b 0 intact", "7 !wrong-disk:vm-seven");
	says(STOPPED "* overlay /vm/a /vm/b 0 intact /vm/c", "-b /vm/a /vm/b && rm /vm/b /vm/c");
	says(STOPPED "* overlay /vm/a /vm/b 0 unknown", "in /vm/b. No record says");
	says(STOPPED "* overlay /vm/a /vm/b 0 intact; hv-2 program 0", "in /vm/b. No record says");
	says(STOPPED "* vm vm-seven down; * overlay /vm/a /vm/b 0 intact", "keep it off");
	says(OTHER_FILE "hv-1 backing vm-seven vda /vm/c; hv-1 backing vm-seven vda /vm/a;"
			"hv-1 snapshot vm-seven one /vm/c; hv-1 snapshot vm-seven kept /vm/a",
	     "--delete && virsh snapshot-delete seven one --metadata\n");
}

static void
test_refused_start(void **state)
{
	(void)state;
	troubles("hv-2 program 0; * recorded hv-2 3", "0");
	troubles("hv-1 refuses vm-seven grow has-snapshot /a", "0");
	troubles("hv-1 refuses vm-seven start changed-disk /a", "7 !no-start:vm-seven");
	says("hv-1 refuses vm-seven start changed-disk /a", "could not take over seven");
	troubles("hv-1 refuses vm-seven start lost-overlay /a; hv-1 job seven merge", "0");
}

static void
test_outdated_disk(void **state)
{
	(void)state;
	troubles(WRITES_A "* overlay /vm/a /vm/b 90000 intact", "7 !outdated-disk:vm-seven");
	troubles(STOPPED "* overlay /vm/a /vm/b 0 changed", "7 !outdated-disk:vm-seven");
	says(WRITES_A "hv-3 overlay /vm/a /srv/b 90000 changed", "newer data in /srv/b");
	says(WRITES_A "* overlay /vm/a /vm/b 500 changed", "no longer uses the overlay /vm/b");
	troubles(WRITES_A "hv-1 overlay /vm/a /vm/b 500; hv-2 overlay /vm/a /vm/b 90000", "0");
}

#define UNREAD "* drop file; * unchecked files /vm;"
#define RESTORE_CUT_OFF "* intent vm-seven 1 open - a1 b2 - - - - - 0 0 restore;"
#define HV1_SILENT "hv-1 unreached silent x;"
#define HV3_SILENT "hv-3 unreached silent x;"

/* tests/steps/unreadable.py takes such rows from the real script. */
static void
test_unknown_files(void **state)
{
	(void)state;
	troubles(BOOTS "hv-1 writes vm-seven vda /vm/snapshot/a.qcow2 -;"
		       "hv-1 backing vm-seven vda /vm/a;" UNREAD, "7");
	says(UNREAD, "Files in /vm could not be read on hv-1, hv-2, hv-3,");
	troubles(ON_OVERLAY "* drop overlay;" UNREAD, "7 !wrong-disk@hv-1:vm-seven");
	says(ON_OVERLAY "* drop overlay;" UNREAD, "!virsh");
	says(ON_OVERLAY "* drop overlay;" UNREAD, "!outdated");
	says(BOOTS "* overlay /vm/a /vm/b 0 changed;" HV1_SILENT, "!/vm/b");
	says(STOPPED "* overlay /vm/a /vm/b 0 intact;" HV3_SILENT, "in /vm/b. A node that does");
	says(STOPPED "* overlay /vm/a /vm/b 0 intact;" HV3_OFF, "qemu-img commit");
	says("* checkpoint vm-seven unfinished;" HV3_SILENT, "--delete");
	says("* checkpoint vm-seven unfinished;" HV1_SILENT, "snapshot. A node that does not");
	says(STOPPED "* unfinished vm-seven 1;" HV3_SILENT, "unfinished. A node that does not");
	says(RESTORE_CUT_OFF, "--abandon");
	says(RESTORE_CUT_OFF UNREAD, "'bascule restore' is unfinished. How far");
	says(RESTORE_CUT_OFF HV3_SILENT, "!--abandon");
	says("* leftover vm-seven /vm/a.part -;", "Delete it");
	says("* leftover vm-seven /vm/a.part -;" HV1_SILENT, "!Delete it");
}

static void
test_quiet_disks(void **state)
{
	static const char *const cases[] = {
		WRITES_A "* overlay /vm/other /vm/b 90000",
		WRITES_A "hv-1 backing vm-seven vda /vm/template",
		/* edits that await a restart: another bus, and one data disk for another */
		BOOTS "hv-1 writes vm-seven hda /vm/a -",
		WRITES_A "* boots vm-seven vdb /vm/y y; * file /vm/y /vm/y;"
			 "hv-1 writes vm-seven vdb /vm/x x; hv-1 file /vm/x /vm/x",
		/* a move to another LUN */
		"* file /vm/a /vm/b;" OTHER_FILE,
		OTHER_FILE "hv-1 job seven move 99",
		WRITES_B,
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		troubles(cases[i], "0");
		says(cases[i], "!/vm/");
	}
	troubles("hv-1 file /vm/a /vm/b; hv-2 file /vm/a /vm/b; * node hv-3 drained;" OTHER_FILE,
		 "7 node-drained@hv-3");
}

static void
test_fit(void **state)
{
	(void)state;
	says("* lacks vm-seven br9", "could not take over seven (hv-2 lacks br9)");
	says("hv-3 lacks vm-seven br9", "MiB hv-3 lacks br9");
	says("* unreadable vm-seven x", "If hv-1 failed now: the result could not be checked");
	says("hv-1 unchecked", "If hv-1 failed now: the result could not be checked");
	says("hv-2 unchecked; hv-3 unchecked", "If hv-1 failed now: the result could not be");
	says("hv-1 tied vm-seven <shmem>", "cannot migrate live: <shmem>");
	says("hv-1 attached vm-seven file /srv/a.iso", "only to a node that has /srv/a.iso");
	says("hv-1 attached vm-seven nic br9; hv-1 has br9", "to hv-2, which lacks br9");
	says("hv-1 attached vm-seven nic br9; * has br9", "!br9");
	says("hv-1 emulated vm-seven", "emulated, although hv-1 has KVM");
	says(WRITES_A "hv-1 writes vm-seven vdb /vm/x -; hv-1 file /vm/x /vm/x", "without /vm/x");
	troubles("hv-1 emulated vm-seven; hv-1 tied vm-seven x; hv-1 attached vm-seven file y",
		 "0");
}

#define CASE(name) cmocka_unit_test_setup_teardown(test_##name, model_open, model_close)

#define HV1_UNCLEAN "* node hv-1 unclean; hv-1 unreached silent x; hv-2 sbd quorum ok;"
#define NO_LUNS "* lun vm @ lost; * lun quorum @ lost;"
#define NO_SERVER "srv-clust unreached silent x;"

static void
test_cause(void **state)
{
	struct target *t = &m.targets.at[0];

	(void)state;
	says(HV1_UNCLEAN, "yet. seven waits for that before it restarts. The cluster fences");
	says(HV1_UNCLEAN "hv-2 drop sbd; hv-2 sbd quorum lost", "Fencing may be impossible");
	says(HV1_UNCLEAN NO_LUNS NO_SERVER, "!continue");
	says("* unreached silent x - no-route", "UNKNOWN: This admin host has no route");
	says("* unreached silent x - no-route; hv-2 unreached silent x", "UNKNOWN: No hypervisor");
	says("* unreached alive x slow", "are up, but give no status");
	says(NO_LUNS "srv-clust unreached silent x slow", "!storage server, does not answer");
	says(NO_LUNS "* paths vm 1 1", "!No node reaches");
	says("hv-1 lun vm @ lost; hv-1 lun quorum @ lost;" NO_SERVER, "!the storage server");
	says(NO_LUNS NO_SERVER, "seven and eight wait for the storage, and continue by themselves");
	str_put(m.vms.at[0].bus, sizeof m.vms.at[0].bus, "sata");
	says(NO_LUNS NO_SERVER, "seven needs the storage, and may have to be started");
	m.cluster.adopted = true;
	says(NO_LUNS, "!continue");
	t->kind = TARGET_ATTACHED;
	*t->node = '\0';
	says(NO_LUNS, "CRITICAL: No node reaches the storage array nas.");
}

/* The quorum LUN is on a second server. */
static void
test_two_servers(void **state)
{
	struct target other = m.targets.at[0];
	struct lun *l;

	(void)state;
	str_put(other.name, sizeof other.name, "other");
	str_put(other.node, sizeof other.node, "srv-2");
	vec_push(&m.targets, other);
	vec_each(l, &m.luns)
		if (l->use == LUN_QUORUM)
			str_put(l->target, sizeof l->target, "other");
	says("* lun vm @ lost;" NO_SERVER, "srv-clust, the storage server, does not answer");
	says("* lun quorum @ lost;" NO_SERVER,
	     "CRITICAL: No node reaches the target other on srv-2, the storage server. No VM is");
	says(NO_LUNS NO_SERVER, "is back.\nCRITICAL: No node reaches the target other");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(cluster),	       CASE(viewer),
		CASE(nodes),	       CASE(guests),
		CASE(missing_process), CASE(twice_or_migrating),
		CASE(unlisted_guests), CASE(wishes),
		CASE(storage),	       CASE(space),
		CASE(losses),	       CASE(hyperv),
		CASE(facts),	       CASE(error),
		CASE(random_rows),     CASE(too_many_members),
		CASE(wrong_disk),      CASE(outdated_disk),
		CASE(quiet_disks),     CASE(fit),
		CASE(refused_start),   CASE(deleted_section),
		CASE(unknown_files),   CASE(cause),
		CASE(two_servers),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
