/* What the nodes would refuse, what is unsafe, and other spellings: each as a change to one of
 * the example files. */
#include "tests/support/clusterfile.h"

#include <stdio.h>

#include "backends/sim/simfault.h"
#include "engine/model/names.h"

#define LINUX "tutorial.ini"
#define HYPERV "hyperv.ini"
#define PDU "[fence pdu]\nagent = fence_test\nip = a\n"
#define BMC(n) "[fence bmc-" n "]\nagent = fence_test\nnode = hv-" n "\nip = a\n"
#define LUN(name, number, letter) \
	"[lun " name "]\ntarget = nas\nsize = 1 GiB\nnumber = " number "\nletter = " letter "\n"

/* The example with its first `old` replaced, or with `new` at its end. */
static int
scan_changed(struct model *m, const char *file, const char *old, const char *new)
{
	CLEANUP(freep) char *path = example(file);
	CLEAN_STR text = STR_INIT(1 << 16), changed = STR_INIT(1 << 16);
	const char *at;

	assert_int_equal(file_read(path, &text, NULL), 0);
	at = *old ? strstr(text.s, old) : text.s + text.len;
	assert_non_null(at);
	str_addf(&changed, "%.*s%s%s", (int)(at - text.s), text.s, new, at + strlen(old));
	model_init(m);
	model_set_source(m, changed.s, changed.len);
	said_clear();
	return inventory_scan(m, changed.s, changed.len, on_note, NULL);
}

/* Exactly one message was given; it contains `what` and points at a line that contains `where`. */
static void
assert_said(const struct model *m, const char *where, const char *what)
{
	const char *text = str_text(&said), *line = m->source;

	if (!strstr(text, what) || strchr(text, '\n')[1])
		fail_msg("expected only \"%s\", got: %s", what, text);
	for (long n = strtol(text, NULL, 10); n > 1; n--)
		line = strchr(line, '\n') + 1;
	if (!memmem(line, strcspn(line, "\n"), where, strlen(where)))
		fail_msg("not at \"%s\": %s", where, text);
}

static void
refused(const char *file, const char *old, const char *new, const char *where, const char *what)
{
	struct model m;

	assert_int_equal(scan_changed(&m, file, old, new), E_INPUT);
	assert_said(&m, where, what);
	model_done(&m);
}

/* what NULL: no warning. */
static void
warned(const char *file, const char *old, const char *new, const char *where, const char *what)
{
	const struct remark *one;
	struct model m;

	scan_changed(&m, file, old, new);
	assert_string_equal(str_text(&said), "");
	vec_each(one, &m.remarks)
		if (!strstr(one->err.what, "have not been validated"))
			on_note(NULL, one->line, &one->err);
	if (what)
		assert_said(&m, where, what);
	else
		assert_string_equal(str_text(&said), "");
	model_done(&m);
}

static void
accepted(const char *file, const char *old, const char *new)
{
	warned(file, old, new, NULL, NULL);
}

static void
test_folders(void **state)
{
	static const char *const no_mount[] = { "path = /my vms", "path = /srv/../vm",
						"path = /srv//vm", "path = /vm/." };
	struct model m;

	(void)state;
	assert_int_equal(scan_changed(&m, LINUX, "path = /vm", "path = /vm/"), 0);
	assert_string_equal(m.hypervisor.path, "/vm");
	model_done(&m);
	for (size_t i = 0; i < sizeof no_mount / sizeof *no_mount; i++)
		refused(LINUX, "path = /vm", no_mount[i], no_mount[i], "mount point");
	refused(LINUX, "path = /vm", "path = /", "path", "root folder");
	refused(LINUX, "path = /srv/iscsi", "path = /srv/données", "données", "LIO target");
	refused(HYPERV, "path = C:\\vm", "path = C:\\", "path", "root folder");
	refused(HYPERV, "path = C:\\vm", "path = C:\\v<m>", "v<m>", "name on Windows");
	refused(HYPERV, "path = C:\\iSCSI", "path = C:\\nul\\a", "nul", "name on Windows");
	accepted(HYPERV, "path = C:\\vm", "path = C:\\Mes données\\vm");
	warned(LINUX, "path = /vm", "path = /libvirt/vm", "/libvirt", "AppArmor");
	warned(LINUX, "path = /vm", "path = /etc", "/etc", "AppArmor");
	accepted(LINUX, "path = /vm", "path = /var/lib/vm");
}

static void
test_names(void **state)
{
	(void)state;
	refused(LINUX, "switch = cluster-lan", "switch = sixteen-letters1", "sixteen", "bridge");
	refused(LINUX, "switch = cluster-lan", "switch = a+b", "a+b", "bridge");
	accepted(LINUX, "switch = cluster-lan", "switch = fifteen-letters");
	accepted(HYPERV, "switch = cluster-lan", "switch = sixteen-letters1");
	refused(HYPERV, "", LUN("vm 1", "2", "W") LUN("VM.1", "3", "X"), "VM.1", "VM_1.vhdx");
	refused(HYPERV, "", LUN("да", "2", "W") LUN("не", "3", "X"), "не", "file __.vhdx");
	accepted(HYPERV, "", LUN("vm 1", "2", "W") LUN("vm 2", "3", "X"));
	refused(HYPERV, "[vm seven]", "[vm con]", "con", "name on Windows");
	accepted(HYPERV, "[vm seven]", "[vm console]");
	warned(HYPERV, "[vm seven]", "[vm web.]", "web.", "final dot");
	refused(HYPERV, "letter = V", "letter = V\nlabel = 123456789012345678901234567890123",
		"label", "NTFS");
	accepted(HYPERV, "letter = V", "letter = V\nlabel = é2345678901234567890123456789012");
}

/* The expected name is cksum's. */
static void
test_name_on_the_nodes(void **state)
{
	struct notes notes = { .fn = on_note };
	struct model m;

	(void)state;
	assert_int_equal(scan_changed(&m, LINUX, "", "[vm web.corp.lan]\nlun = vm\n"), 0);
	names_explain(&m, &notes);
	assert_said(&m, "web.corp.lan", "x4006717250 in libvirt and vm-x4006717250 in Pacemaker");
	model_done(&m);
}

static void
test_storage(void **state)
{
	(void)state;
	refused(HYPERV, "", "[vm eight]\nlun = vm\n", "lun = vm", "are both on LUN 'vm'");
	accepted(HYPERV, "", "[vm eight]\nlun = vm\nstate = leaving\n");
	accepted(LINUX, "", "[vm eight]\nlun = vm\n");
	accepted(HYPERV, "kind = windows", "kind = starwind");
	warned(HYPERV, "[target nas]\nkind = windows",
	       LUN("more", "3", "W") "[target nas]\nkind = starwind", "number = 3", "have a gap");
}

static void
test_networks(void **state)
{
	(void)state;
	refused(LINUX, "103/24 switch", "103/24", "[node hv-1]", "no NIC for the virtual switch");
	accepted(HYPERV, "103/24 switch", "103/24");
	refused("one-nic.ini", "enterprise 192.168.1.101/24 switch", "enterprise switch",
		"[node hv-1]", "no address on the LAN");
	refused("one-nic.ini", "[quorum]", "[node q]\nroles = storage\nssh.host = q\n"
		"[quorum]\nvote = q", "vote", "quorum device 'q' has no address");
	warned(LINUX, "\nuse = heartbeat", "\nuse = storage", "[node hv-1]", "DLM traffic");
	warned(HYPERV, "\nuse = heartbeat", "\nuse = storage", "[node hv-1]", "migration crosses");
	warned(HYPERV, "portal = 10.10.20.100", "portal = 192.168.1.100", "portal", "without CHAP");
	accepted(HYPERV, "portal = 10.10.20.100", "portal = 192.168.1.100\nchap_user = u");
}

static void
test_fence_devices(void **state)
{
	(void)state;
	accepted(LINUX, "", PDU "plug = hv-1:1,2 hv-2:3,12\ncommunity = ask\n");
	accepted(LINUX, "", PDU "plug = hv-1:1 hv-1:2 hv-2:3\ncommunity = ask\n");
	warned(LINUX, "", PDU "plug = hv-1:1 hv-1:2 hv-2:2\n", "plug",
	       "would also power off 'hv-1'");
	warned(LINUX, "", PDU "plug = hv-1:1,2 hv-2:2,3\n", "plug", "would also power off 'hv-1'");
	warned(LINUX, "", BMC("1") BMC("2") "lanplus = yes\n", "ip = a",
	       "would also power off 'hv-1'");
	accepted(LINUX, "", BMC("1") BMC("2") "ipport = 6232\n");
	warned(LINUX, "", PDU "plug = hv-1:1 hv-2:2\ncommunity = s3cret\n", "community", "secret");
	assert_null(strstr(str_text(&said), "s3cret"));
	accepted(LINUX, "", BMC("1") "plug = KVM Node 1\n");
	refused(LINUX, "", BMC("1") "plug = 1 2\n", "plug", "not a single word");
	assert_non_null(strstr(str_text(&hints), "1,2"));
}

static void
test_spelling(void **state)
{
	struct model m;

	(void)state;
	accepted(HYPERV, "[cluster]\nname =", "[CLUSTER]\nNAME =");
	accepted(HYPERV, "platform = hyperv", "Platform = HyperV");
	assert_int_equal(scan_changed(&m, HYPERV, "nic.Ethernet =", "NIC.Ethernet ="), 0);
	assert_string_equal(m.nodes.at[0].nics[0].name, "Ethernet");
	model_done(&m);
	refused(HYPERV, "letter = V", "letter = V\nLETTER = W", "LETTER", "already");
	accepted(HYPERV, "size = 40 GiB\nuse = vm", "size = \"40 GB\"\nuse = 'vm'");
	accepted(HYPERV, "lun = quorum", "lun = \"quorum\"");
	warned(HYPERV, "netbios = CLUSTER", "logins = \"Cluster Admins\"", "logins", "quotes");
	refused(HYPERV, "name = cluster-1", "name = cluster-1  # ours", "ours", "a comment");
}

static void
test_faults_file_limit(void **state)
{
	CLEANUP(freep) char *text = xasprintf("%70000s", "");
	CLEANUP(freep) char *path = file_with("faults", text);
	struct faults faults = { 0 };
	struct err err = { 0 };

	(void)state;
	assert_int_equal(faults_read(&faults, path, &err), E_INPUT);
	assert_int_equal(unlink(path), 0);
	assert_non_null(strstr(err.what, "longer than 64 KiB"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_folders),
		cmocka_unit_test(test_names),
		cmocka_unit_test(test_name_on_the_nodes),
		cmocka_unit_test(test_storage),
		cmocka_unit_test(test_networks),
		cmocka_unit_test(test_fence_devices),
		cmocka_unit_test(test_spelling),
		cmocka_unit_test(test_faults_file_limit),
	};

	return cmocka_run_group_tests(tests, folder_make, folder_drop);
}
