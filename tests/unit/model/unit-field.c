/* The field table, settings as text, addresses, and what the model derives. */
#include "tests/support/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/str.h"
#include "engine/model/typed.h"
#include "engine/model/address.h"
#include "engine/model/field.h"
#include "engine/model/twin.h"
#include "engine/plan/param.h"

static struct model model;

static int
setup(void **state)
{
	(void)state;
	model_init(&model);
	section_add(&model, SECTION_NODE, "hv-1");
	section_add(&model, SECTION_TARGET, "nas");
	section_add(&model, SECTION_LUN, "vm");
	section_add(&model, SECTION_VM, "seven");
	section_add(&model, SECTION_FENCE, "bmc");
	section_add(&model, SECTION_NETWORK, "enterprise");
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	model_done(&model);
	return 0;
}

static void *
object_of(const struct field *f)
{
	return section_at(&model, f->section, 0);
}

/* Sets the field and expects to read `back`, or an error that says `back`. */
static void
check_set(const char *id, const char *text, int code, const char *back)
{
	const struct field *f = field_find(id);
	struct err err = { 0 };
	CLEAN_STR out = STR_INIT(4096);
	CLEAN_STR before = STR_INIT(4096);

	assert_non_null(f);
	field_get(f, object_of(f), &before);
	assert_int_equal(field_set(f, &model, object_of(f), text, &err), code);
	field_get(f, object_of(f), &out);
	if (!code) {
		assert_string_equal(str_text(&out), back);
		return;
	}
	assert_string_equal(err.what, back);
	assert_true(err.hint[0]);
	assert_string_equal(str_text(&out), str_text(&before));
}

static void
test_sizes(void **state)
{
	(void)state;
	check_set("lun.size", "4 GiB", 0, "4 GiB");
	check_set("lun.size", "4G", 0, "4 GiB");
	check_set("lun.size", "64M", 0, "64 MiB");
	check_set("lun.size", "  2 TiB ", 0, "2 TiB");
	check_set("lun.size", "1048576", 0, "1 MiB");
	check_set("lun.size", "1536 KiB", 0, "1536 KiB");
	check_set("lun.size", "40 GB", 0, "40 GiB");
	check_set("lun.size", "4,5 Go", 0, "4608 MiB");
	check_set("lun.size", "\"2 TB\"", 0, "2 TiB");
	check_set("vm.disk", "8192", E_INPUT, "the size '8192' has no unit");
	check_set("vm.disk_limit", "50MB/s", 0, "50 MiB");
	check_set("vm.disk_limit", "50Mb/s", E_INPUT,
		  "'50Mb/s' counts bits, and the limit counts bytes");
	check_set("backup.rate_limit", "100 Mbit/s", E_INPUT,
		  "'100 Mbit/s' counts bits, and the limit counts bytes");
	check_set("lun.size", "1 Giga", 0, "1 GiB");
	check_set("lun.size", "64 Mégaoctets", 0, "64 MiB");
	check_set("lun.size", "1,5 terabytes", 0, "1536 GiB");
	check_set("lun.size", "1 gigabit", E_INPUT, "'1 gigabit' is not a size");
	check_set("lun.size", "4 gib", 0, "4 GiB");
	check_set("lun.size", "100g", 0, "100 GiB");
	check_set("lun.size", "-4 GiB", E_INPUT, "'-4 GiB' is not a size");
	check_set("lun.size", "4.5 GiB", 0, "4608 MiB");
	check_set("lun.size", "0,5Gio", 0, "512 MiB");
	check_set("lun.size", "0.125 GiB", 0, "128 MiB");
	check_set("lun.size", "1.3G", 0, "1331 MiB");
	check_set("lun.size", "1,024 MiB", E_INPUT,
		  "in '1,024 MiB', the separator may mark thousands or decimals");
	check_set("lun.size", "4. GiB", E_INPUT, "'4. GiB' is not a size");
	check_set("lun.size", "4.5", E_INPUT, "'4.5' is not a size");
	check_set("lun.size", "4 GiB/s", E_INPUT, "'4 GiB/s' is not a size");
	check_set("lun.size", "999999999999 pib", E_INPUT, "'999999999999 pib' is not a size");
	check_set("vm.disk_limit", "50 MiB/s", 0, "50 MiB");
	check_set("backup.rate_limit", "50 MiB/s", 0, "50 MiB");
	check_set("vm.backup_days", "Wed, SATURDAY", 0, "wed, sat");
	check_set("vm.backup_days", "Wedn", E_INPUT, "'Wedn' is not a list of weekdays");
	check_set("lun.size", "GiB", E_INPUT, "'GiB' is not a size");
	check_set("lun.size", "99999999999999999999", E_INPUT,
		  "'99999999999999999999' is not a size");
	check_set("lun.size", "18446744073709551615 KiB", E_INPUT,
		  "'18446744073709551615 KiB' is not a size");
	check_set("lun.size", "512 KiB", E_INPUT, "'512 KiB' is outside the range 1 MiB … 1 PiB");
	check_set("lun.size", "2000000", E_INPUT, "'2000000' is not a multiple of 4096 bytes");
	check_set("lun.size", "", E_INPUT, "a value is missing");
}

static void
test_quotes(void **state)
{
	(void)state;
	check_set("cluster.address", "\"192.0.2.9\"", 0, "192.0.2.9");
	check_set("cluster.address", "« 192.0.2.8 »", 0, "192.0.2.8");
	check_set("cluster.name", "'atlas'", 0, "atlas");
	check_set("cluster.tunnel", "\"oui\"", 0, "yes");
	check_set("target.portal", "\"192.0.2.1\", \"192.0.2.2\"", 0, "192.0.2.1 192.0.2.2");
	check_set("hypervisor.path", "\"C:\\My VMs\"", 0, "C:\\My VMs");
	check_set("node.nic", "eth0 = lan \"192.0.2.3/24\"", 0, "eth0 = lan 192.0.2.3/24\n");
	check_set("lun.label", "\"old\"", 0, "\"old\"");
}

static void
check_hint(const char *id, const char *text, const char *hint)
{
	const struct field *f = field_find(id);
	struct err err = { 0 };

	assert_int_equal(typed_set(f, &model, object_of(f), text, &err), E_INPUT);
	assert_string_equal(err.hint, hint);
}

static void
test_durations(void **state)
{
	static const char *const good[][2] = {
		{ "600", "600" },    { "10 min", "600" },   { "300s", "300" },
		{ "1,5 h", "5400" }, { "1h15", "4500" },    { "1m30", "90" },
		{ "0.25 H", "900" }, { "20000 ms", "20" },  { "2 min.", "120" },
		{ "'1 min'", "60" }, { "1\u00a0heure et 5 secondes", "3605" },
	};
	static const char *const bad[] = {
		"soon", "-60", "1:30", "10 x", "30 s 1 min", "1m 1m", "min", "1 min et", "20 30",
		"30s5", "60.", "999999999999 w",
	};

	(void)state;
	for (size_t i = 0; i < sizeof good / sizeof *good; i++)
		check_set("vm.shutdown_timeout", good[i][0], 0, good[i][1]);
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
		CLEANUP(freep) char *what = xasprintf("'%s' is not a duration", bad[i]);

		check_set("vm.shutdown_timeout", bad[i], E_INPUT, what);
	}
	check_set("vm.shutdown_timeout", "2 h", E_INPUT, "the duration '2 h' is too long");
	check_hint("vm.shutdown_timeout", "9", "Write a number of seconds from 10 to 5400.");
	check_set("cluster.token", "7,5 s", 0, "7500");
	check_set("cluster.token", "10,000", E_INPUT,
		  "in '10,000', the separator may mark thousands or decimals");
	check_set("cluster.token", "5000.1", E_INPUT,
		  "'5000.1' is not a whole number of milliseconds");
	check_set("cluster.watchdog", "1 min", 0, "60");
	check_set("cluster.msgwait", "30500 ms", E_INPUT,
		  "'30500 ms' is not a whole number of seconds");
	check_set("fence.delay", "10 s", 0, "10");
	check_set("backup.check_days", "2 semaines", 0, "14");
	check_set("backup.drill_days", "36 h", E_INPUT, "'36 h' is not a whole number of days");
	check_set("backup.at", "2h30", 0, "02:30");
	check_set("backup.at", "23 h", 0, "23:00");
	check_set("backup.at", "24h", E_INPUT, "'24h' is not a time of day");
	check_set("backup.at", "2h3", E_INPUT, "'2h3' is not a time of day");
	check_set("backup.at", "2h60", E_INPUT, "'2h60' is not a time of day");
}

static void
test_no_opposite_is_suggested(void **state)
{
	(void)state;
	check_hint("cluster.isolate", "ok", "Write one of: yes, no.");
	check_hint("vm.secure_boot", "on", "Write one of: windows, linux, off.");
	check_hint("domain.mode", "no", "Write one of: new, existing, none.");
	check_hint("target.cache", "unsafe", "Write one of: unknown, safe.");
	check_hint("target.cache", "known", "Write one of: unknown, safe.");
	check_hint("domain.mode", "exsiting", "Did you mean 'existing'?");
	check_set("vm.secure_boot", "false", 0, "off");
}

static void
test_time_zones(void **state)
{
	static const char zones[] = "R E 1981 ma - Mar lastSu 1u 1 S\nZ Etc/GMT+1 -1 - -01\n"
				    "Z Europe/Paris 0:9:21 - LMT 1891 Mar 16\nL Etc/UTC UTC\n";
	char folder[] = "/tmp/bascule-zones.XXXXXX";
	const char *const area = "Write an area and a city, such as Europe/Paris, or UTC.";

	(void)state;
	assert_non_null(mkdtemp(folder));
	CLEANUP(freep) char *path = xasprintf("%s/tzdata.zi", folder);

	setenv("TZDIR", folder, 1);
	assert_int_equal(file_write(path, zones, strlen(zones), 0600, NULL), 0);
	check_set("cluster.timezone", "Europe/Paris", 0, "Europe/Paris");
	check_set("cluster.timezone", "UTC", 0, "UTC");
	check_set("cluster.timezone", "Paris", 0, "Paris"); /* as a stored file may have it */
	check_hint("cluster.timezone", "Europe/Pariss", "Did you mean 'Europe/Paris'?");
	check_hint("cluster.timezone", "paris", "Did you mean 'Europe/Paris'?");
	check_hint("cluster.timezone", "UTC+1", area);
	check_hint("cluster.timezone", "GMT+1", area);
	unlink(path);
	check_set("cluster.timezone", "Asia/Tokyo", 0, "Asia/Tokyo");
	check_hint("cluster.timezone", "Tokyo", area);
	rmdir(folder);
	unsetenv("TZDIR");
}

static void
test_numbers(void **state)
{
	(void)state;
	check_set("target.port", "3261", 0, "3261");
	check_set("target.port", "", 0, "3260");
	check_set("target.port", "65536", E_INPUT, "65536 is outside the range 1 … 65535");
	check_set("target.port", "0", E_INPUT, "0 is outside the range 1 … 65535");
	check_set("target.port", "+1", E_INPUT, "'+1' is not a number");
	check_set("target.port", "0x10", E_INPUT, "'0x10' is not a number");
	check_set("cluster.token", "20000", 0, "20000");
	check_set("cluster.token", "999", E_INPUT, "the duration '999' is too short");
	check_set("lun.number", "0", 0, "0");
	check_set("lun.number", "256", E_INPUT, "256 is outside the range 0 … 255");
	check_set("node.ssh.sudo", "yes", 0, "yes");
	check_set("node.ssh.sudo", "true", 0, "yes");
	check_set("node.ssh.sudo", "Non", 0, "no");
	check_set("node.ssh.sudo", "maybe", E_INPUT, "'maybe' is not yes or no");
	check_set("cluster.isolate", "on", 0, "yes");
	check_set("cluster.isolate", "0", 0, "no");
}

static void
test_choices(void **state)
{
	(void)state;
	check_set("cluster.platform", "hyperv", 0, "hyperv");
	check_set("hypervisor.path", "", 0, "C:\\vm");
	check_set("target.kind", "", 0, "windows");
	check_set("cluster.platform", "linux", 0, "linux");
	check_set("hypervisor.path", "", 0, "/vm");
	check_set("cluster.platform", "Linus", E_INPUT, "'Linus' is not one of linux, hyperv");
	check_set("cluster.platform", "Linux", 0, "linux");
	check_set("vm.offline_action", "SAVE", 0, "save");
	check_set("lun.use", "quorm", E_INPUT, "'quorm' is not one of vm, quorum, data");
	check_set("node.roles", "storage, dc", 0, "dc storage");
	check_set("node.roles", "dc hypervizor", E_INPUT,
		  "'hypervizor' is not one of dc, storage, hypervisor");
	check_set("node.roles", "console", E_INPUT,
		  "'console' is not one of dc, storage, hypervisor");
	check_set("vm.offline_action", "shutdown", 0, "shutdown");
	check_set("vm.offline_action", "halt", E_INPUT,
		  "'halt' is not one of save, shutdown, forced, off");
	check_set("vm.offline_action", "", 0, "shutdown");
	check_set("lun.state", "leaving", 0, "leaving");
}

static void
test_names(void **state)
{
	(void)state;
	check_set("node.name", "hv-10", 0, "hv-10");
	check_set("node.name", "hv_1", E_INPUT, "'hv_1' is not a short host name");
	check_set("node.name", "hv-1.lan", E_INPUT, "'hv-1.lan' is not a short host name");
	check_set("node.name", "-hv", E_INPUT, "'-hv' is not a short host name");
	check_set("node.name", "hv-", E_INPUT, "'hv-' is not a short host name");
	check_set("node.name", "10", E_INPUT, "'10' is not a short host name");
	check_set("lun.name", "it's \"the\" disk", 0, "it's \"the\" disk");
	check_set("lun.name", "Données №1", 0, "Données №1");
	check_set("lun.name", "a/b", E_INPUT, "'a/b' is not a valid name");
	check_set("lun.name", "..", E_INPUT, "'..' is not a valid name");
	check_set("lun.name", "-rf", E_INPUT, "'-rf' is not a valid name");
	check_set("lun.name", "\xc3", E_INPUT, "the text is not UTF-8");
	check_set("lun.name", "a\033[2Jb", E_INPUT, "the text contains a control character (1B)");
	check_set("lun.name", "0123456789012345678901234567890123456789012345678901234567890123",
		  E_INPUT,
		  "'0123456789012345678901234567890123456789…' is 64 bytes long, the limit is 63");
	check_set("lun.letter", "Q", 0, "Q");
	check_set("lun.letter", "e", 0, "E");
	check_set("lun.letter", "F:", 0, "F");
	check_set("lun.letter", "g:\\", 0, "G");
	check_set("lun.letter", "E:\\vm", E_INPUT, "'E:\\vm' is not a drive letter");
	check_set("lun.letter", "C", E_INPUT, "'C' is not a drive letter");
	check_set("lun.serial", "a b", E_INPUT, "'a b' is not a serial number");
	check_set("domain.netbios", "ABCDEFGHIJKLMNO", 0, "ABCDEFGHIJKLMNO");
	check_set("domain.netbios", "ABCDEFGHIJKLMNOP", E_INPUT,
		  "'ABCDEFGHIJKLMNOP' is longer than the 15 characters of a NetBIOS name");
	check_set("domain.name", "lan", E_INPUT, "'lan' is not the DNS name of a domain");
	check_set("hypervisor.switch", "cluster lan", E_INPUT,
		  "'cluster lan' is not a single word");
}

static void
test_addresses(void **state)
{
	(void)state;
	check_set("cluster.address", "192.168.1.109", 0, "192.168.1.109");
	check_set("cluster.address", "fd00::109", 0, "fd00::109");
	check_set("cluster.address", "192.168.1.256", E_INPUT, "'192.168.1.256' is not an address");
	check_set("cluster.address", "192.168.1", E_INPUT, "'192.168.1' is not an address");
	check_set("cluster.address", "192.168.01.1", E_INPUT, "'192.168.01.1' is not an address");
	check_set("cluster.address", "192.168.1.1/24", E_INPUT,
		  "'192.168.1.1/24' must be an address without a prefix length");
	check_set("cluster.address", "127.0.0.1", E_INPUT,
		  "'127.0.0.1' is not a host address");
	check_set("cluster.address", "ff02::1", E_INPUT,
		  "'ff02::1' is not a host address");
	check_set("network.subnet", "192.168.1.0/24", 0, "192.168.1.0/24");
	check_set("network.subnet", "fd00:1::/64", 0, "fd00:1::/64");
	check_set("network.subnet", "192.168.1.1/24", E_INPUT,
		  "'192.168.1.1/24' is an address, not a subnet");
	check_set("network.subnet", "192.168.1.0/33", E_INPUT,
		  "'192.168.1.0/33' is not an address with a prefix length");
	check_set("network.subnet", "192.168.1.0", E_INPUT,
		  "'192.168.1.0' has no prefix length");
	check_set("node.ssh.host", "hv-1.cluster.lan", 0, "hv-1.cluster.lan");
	check_set("node.ssh.host", "fe80::1", 0, "fe80::1");
	check_set("node.ssh.host", "1.2.3", E_INPUT, "'1.2.3' is not a host name or address");
	check_set("node.ssh.host", "-oProxyCommand=x", E_INPUT,
		  "'-oProxyCommand=x' is not a host name or address");
	check_set("target.iqn", "iqn.2026-11.lan.cluster:nas", 0, "iqn.2026-11.lan.cluster:nas");
	check_set("target.iqn", "iqn.2026-11.lan.cluster:NAS", 0, "iqn.2026-11.lan.cluster:NAS");
	check_set("target.iqn", "iqn.lan.cluster:nas", E_INPUT,
		  "'iqn.lan.cluster:nas' is not an iSCSI name");
	check_set("node.iqn", "eui.02004567a425678d", 0, "eui.02004567a425678d");
}

static void
check_nic(const char *name, const char *text, int code, const char *back)
{
	struct node node = { .nnics = 0 };
	struct err err = { 0 };
	CLEAN_STR out = STR_INIT(4096);

	assert_int_equal(field_set_nic(&node, name, text, &err), code);
	if (code) {
		assert_string_equal(err.what, back);
		assert_true(err.hint[0]);
		assert_int_equal(node.nnics, 0);
		return;
	}
	field_get_nic(&node.nics[0], &out);
	assert_string_equal(str_text(&out), back);
	assert_string_equal(node.nics[0].name, name);
}

static void
test_nics(void **state)
{
	(void)state;
	check_nic("eth1", "enterprise 192.168.1.101/24 manage", 0,
		  "enterprise 192.168.1.101/24 manage");
	check_nic("Ethernet 2", "  enterprise   192.168.1.103/24  switch ", 0,
		  "enterprise 192.168.1.103/24 switch");
	check_nic("eth1", "enterprise switch", 0, "enterprise switch");
	check_nic("eth1", "heartbeat", 0, "heartbeat");
	check_nic("eth1", "storage fd00::1/64", 0, "storage fd00::1/64");
	check_nic("eth1", "enterprise 192.168.1.101", E_INPUT,
		  "'192.168.1.101' has no prefix length");
	check_nic("eth1", "enterprise 192.168.1.101/24 managed", E_INPUT,
		  "unexpected 'managed' in the description of a NIC");
	check_nic("eth1", "enterprise manage 192.168.1.101/24", E_INPUT,
		  "unexpected '192.168.1.101/24' in the description of a NIC");
	check_nic("eth1", "enterprise 192.168.1.1/24 192.168.1.2/24", E_INPUT,
		  "unexpected '192.168.1.2/24' in the description of a NIC");
	check_nic("eth1", "enterprise 0.0.0.0/24", E_INPUT,
		  "'0.0.0.0/24' is not a host address");
	check_nic("012345678901234567890123456789012345678901234", "enterprise", E_INPUT,
		  "'0123456789012345678901234567890123456789…' is 45 bytes long, the limit is 44");
}

static void
test_nic_lists(void **state)
{
	struct node *n = model.nodes.at;
	const struct field *f = field_find("node.nic");
	CLEAN_STR out = STR_INIT(4096);
	char name[16];

	(void)state;
	assert_ptr_equal(field_find("node.nic.eth1"), f);
	assert_int_equal(field_set(f, &model, n, "a = x 10.0.0.1/8\nb c = y manage\n", NULL), 0);
	assert_int_equal(n->nnics, 2);
	assert_string_equal(n->nics[1].name, "b c");
	field_get(f, n, &out);
	assert_string_equal(str_text(&out), "a = x 10.0.0.1/8\nb c = y manage\n");
	/* One wrong line changes nothing. */
	assert_int_equal(field_set(f, &model, n, "a = x\nb = y z\n", NULL), E_INPUT);
	assert_int_equal(n->nnics, 2);
	assert_int_equal(field_set_nic(n, "a", "", NULL), 0);
	assert_int_equal(n->nnics, 1);
	assert_string_equal(n->nics[0].name, "b c");
	for (int i = 1; i < NICS_MAX; i++) {
		(void)snprintf(name, sizeof name, "e%d", i);
		assert_int_equal(field_set_nic(n, name, "x", NULL), 0);
	}
	assert_int_equal(field_set_nic(n, "more", "x", NULL), E_INPUT);
	assert_int_equal(n->nnics, NICS_MAX);
}

/* Every row is complete, findable, and survives its own default. */
static void
test_table(void **state)
{
	(void)state;
	for (size_t i = 0; i < nfields; i++) {
		const struct field *f = &fields[i];
		CLEAN_STR id = STR_INIT(80);
		CLEAN_STR text = STR_INIT(4096);
		struct err err = { 0 };

		str_addf(&id, "%s.%s", section_names[f->section], f->key);
		assert_ptr_equal(field_find(str_text(&id)), f);
		assert_true(f->label[0] && f->help[0]);
		assert_true(f->type != FIELD_CHOICE || f->choices);
		assert_true(f->size > 0);
		for (int p = 0; p < PLATFORM__COUNT; p++) {
			model.cluster.platform = (enum platform)p;
			if (!*field_fallback(f, &model))
				continue;
			if (field_set(f, &model, object_of(f), field_fallback(f, &model), &err))
				fail_msg("%s: %s", str_text(&id), err.what);
			str_clear(&text);
			field_get(f, object_of(f), &text);
			assert_string_equal(str_text(&text), field_fallback(f, &model));
		}
		model.cluster.platform = PLATFORM_LINUX;
	}
	assert_null(field_find("lun"));
	assert_null(field_find("lun."));
	assert_null(field_find("lun.colour"));
	assert_null(field_find("node.nic."));
}

/* One machine more takes what is free: the next name, the next addresses, none that a VM has. */
static void
test_twin(void **state)
{
	struct node *n = &model.nodes.at[0], *twin;
	char name[NAME_SIZE];

	(void)state;
	n->roles = ROLE_HYPERVISOR | ROLE_DC;
	n->nnics = 2;
	n->nics[0] = (struct nic){ .name = "eth1", .network = "enterprise", .address = "192.168.1.101/24" };
	n->nics[1] = (struct nic){ .name = "eth2", .network = "storage", .address = "10.0.0.254/24" };
	str_put(model.vms.at[0].address, ADDR_SIZE, "192.168.1.102");
	name_next(&model, SECTION_NODE, "hv-1", name);
	assert_string_equal(name, "hv-2");
	twin = node_twin(&model, 0, name);
	assert_string_equal(twin->name, "hv-2");
	assert_int_equal(twin->roles, ROLE_HYPERVISOR);
	assert_string_equal(twin->nics[0].address, "192.168.1.103/24");
	assert_string_equal(twin->nics[1].address, ""); /* the network is full behind it */
	name_next(&model, SECTION_NODE, "hv-1", name);
	assert_string_equal(name, "hv-3");
	name_next(&model, SECTION_VM, "seven", name);
	assert_string_equal(name, "seven-2");
}

static void
test_addr(void **state)
{
	struct addr a, b, net;

	(void)state;
	assert_true(addr_parse("fd00:0::1", &a) && addr_parse("fd00::1/64", &b));
	assert_true(addr_equal(&a, &b));
	assert_true(addr_parse("10.0.0.0/8", &net) && addr_parse("10.255.0.1", &a));
	assert_true(addr_within(&net, &a));
	assert_true(addr_parse("11.0.0.1", &a));
	assert_false(addr_within(&net, &a));
	assert_true(addr_parse("fd00::1", &a));
	assert_false(addr_within(&net, &a));
	assert_false(addr_parse("", &a));
	assert_false(addr_parse("1.2.3.4/", &a));
	assert_false(addr_parse("1.2.3.4/-1", &a));
	assert_false(addr_parse("fe80::1%eth0", &a));
	assert_false(addr_parse("::1/129", &a));
}

static void
test_derived(void **state)
{
	struct node *n = model.nodes.at;
	char text[HOST_SIZE], serial[NAME_SIZE], other[NAME_SIZE];

	(void)state;
	model_node_address(n, text);
	assert_string_equal(text, "");
	assert_int_equal(field_set_nic(n, "a", "x 10.0.0.1/8", NULL), 0);
	model_node_address(n, text);
	assert_string_equal(text, "10.0.0.1");
	assert_int_equal(field_set_nic(n, "b", "x 10.0.0.2/8 switch", NULL), 0);
	model_node_address(n, text);
	assert_string_equal(text, "10.0.0.2");
	assert_int_equal(field_set_nic(n, "c", "x fd00::3/64 manage", NULL), 0);
	model_node_address(n, text);
	assert_string_equal(text, "fd00::3");

	model_node_fqdn(&model, n, text);
	assert_string_equal(text, "hv-1");
	check_set("domain.name", "cluster.lan", 0, "cluster.lan");
	check_set("cluster.name", "cluster-1", 0, "cluster-1");
	model_node_fqdn(&model, n, text);
	assert_string_equal(text, "hv-1.cluster.lan");
	model_title(&model, text);
	assert_string_equal(text, "cluster-1.cluster.lan");
	check_set("target.iqn", "iqn.2026-11.lan.cluster:nas", 0, "iqn.2026-11.lan.cluster:nas");
	model_node_iqn(&model, n, text);
	assert_string_equal(text, "iqn.2026-11.lan.cluster:hv-1");

	model_lun_serial(&model, model.luns.at, serial);
	assert_int_equal(strlen(serial), 16);
	model_lun_serial(&model, model.luns.at, other);
	assert_string_equal(serial, other);
	check_set("cluster.name", "cluster-2", 0, "cluster-2");
	model_lun_serial(&model, model.luns.at, other);
	assert_string_not_equal(serial, other);
}

static void
check_param(const struct lun *lun, const struct vm *vm, const char *id, int code, const char *back)
{
	CLEAN_STR out = STR_INIT(4096);

	str_add(&out, "> ");
	assert_int_equal(param_text(&model, model.nodes.at, lun, NULL, vm, id, &out, NULL), code);
	assert_string_equal(str_text(&out) + 2, back);
	assert_int_equal(param_is_known(id), code != -ENOENT);
}

static void
test_params(void **state)
{
	const struct lun *lun = model.luns.at;
	const struct vm *vm = model.vms.at;

	(void)state;
	check_set("lun.size", "4 GiB", 0, "4 GiB");
	check_set("lun.target", "nas", 0, "nas");
	check_set("vm.lun", "vm", 0, "vm");
	check_set("node.roles", "dc storage", 0, "dc storage");
	check_set("target.portal", "10.0.0.9", 0, "10.0.0.9");
	assert_int_equal(field_set_nic(model.nodes.at, "Ethernet 2", "enterprise 10.0.0.1/8", NULL),
			 0);
	check_set("network.use", "heartbeat", 0, "heartbeat");
	check_param(lun, NULL, "lun.size", 0, "4294967296");
	check_param(NULL, vm, "lun.name", 0, "vm");
	check_param(NULL, vm, "target.portal", 0, "10.0.0.9");
	check_param(NULL, NULL, "target.name", 0, "nas");
	check_param(NULL, NULL, "lun.name", E_STEP, "");
	check_param(NULL, NULL, "node.roles", 0, "dc,storage");
	check_param(NULL, NULL, "node.address", 0, "10.0.0.1");
	check_param(NULL, NULL, "cluster.journals", 0, "2");
	check_param(NULL, NULL, "nics", 0,
		    "Ethernet 2\tenterprise\theartbeat\t10.0.0.1/8\tplain\t-\n");
	check_set("network.gateway", "10.0.0.254", 0, "10.0.0.254");
	check_param(NULL, NULL, "nics", 0,
		    "Ethernet 2\tenterprise\theartbeat\t10.0.0.1/8\tplain\t10.0.0.254\n");
	check_param(NULL, NULL, "nodes", 0, "hv-1\tdc,storage\thv-1\t-\t10.0.0.1\tpresent\n");
	check_param(NULL, NULL, "luns", 0, "vm\tnas\t0\tvm\t4294967296\t-\tvm\tpresent\n");
	check_param(NULL, NULL, "vms", 0, "seven\t67108864\tvm\t-\tpresent\n");
	check_param(NULL, NULL, "targets", 0, "nas\t-\t10.0.0.9\t3260\t-\tlio\n");
	check_param(lun, NULL, "lun.wwid", -ENOENT, "");
	check_param(lun, NULL, "task.nonce", -ENOENT, "");
	check_param(lun, NULL, "node.ssh.key", -ENOENT, "");
	check_param(lun, NULL, "node.nic", -ENOENT, "");
	section_add(&model, SECTION_TARGET, "second");
	check_param(NULL, NULL, "target.name", E_STEP, "");
}

#define CASE(fn) cmocka_unit_test_setup_teardown(fn, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(test_sizes),     CASE(test_quotes),   CASE(test_choices), CASE(test_names),
		CASE(test_numbers),   CASE(test_time_zones), CASE(test_no_opposite_is_suggested),
		CASE(test_durations),
		CASE(test_addresses), CASE(test_nics),	    CASE(test_nic_lists), CASE(test_table),
		CASE(test_addr),      CASE(test_derived),   CASE(test_params),  CASE(test_twin),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
