/* Editing a cluster: what follows a change, next free values, deleting, NIC rows and BMCs. */
#include "tests/support/unit.h"

#include <string.h>

#include "backends/file/inventory.h"
#include "base/paths.h"
#include "engine/model/edit.h"
#include "engine/model/fencepreset.h"

static struct model m;
static struct str told;

static int
setup(void **state)
{
	CLEANUP(freep) char *path = paths_data("etc/tutorial.ini");

	(void)state;
	told = STR_INIT(4096);
	model_init(&m);
	return inventory_read(&m, path, NULL, NULL);
}

static int
teardown(void **state)
{
	(void)state;
	model_done(&m);
	str_done(&told);
	return 0;
}

static int
set(const char *id, const char *name, const char *text)
{
	const struct field *f = field_find(id);
	struct err err = { 0 };

	return edit_set(&m, f, field_object(&m, f->section, name), text, &told, &err);
}

static void
error_fail(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	fail_msg("line %d: %s", line, err->what);
}

static void
assert_valid(void)
{
	assert_int_equal(model_validate(&m, error_fail, NULL), 0);
}

static const char *
address(const char *node, const char *nic)
{
	return node_nic(model_node(&m, node), nic)->address;
}

static struct fence *
bmc(size_t preset, const char *ip)
{
	struct bmc_settings b;
	struct err err = { 0 };

	bmc_settings_get(&m, NULL, &b);
	bmc_settings_choose(&b, preset);
	str_put(b.address, sizeof b.address, ip);
	return bmc_add(&m, &b, &err);
}

static void
test_renumber(void **state)
{
	(void)state;
	assert_int_equal(set("network.gateway", "enterprise", "192.168.1.1"), 0);
	assert_int_equal(set("node.ssh.host", "hv-1", "192.168.1.101"), 0);
	bmc(0, "192.168.1.50");
	assert_int_equal(set("network.subnet", "enterprise", "172.20.4.0/22"), 0);
	assert_string_equal(address("hv-1", "eth1"), "172.20.4.101/22");
	assert_string_equal(address("hv-1", "eth3"), "10.10.10.101/24");
	assert_string_equal(model_node(&m, "hv-1")->ssh.host, "172.20.4.101");
	assert_string_equal(m.networks.at[0].gateway, "172.20.4.1");
	assert_string_equal(m.cluster.address, "172.20.4.109");
	assert_string_equal(m.vms.at[0].address, "172.20.4.222");
	assert_string_equal(items_text(&m.fences.at[0].params, "ip"), "192.168.1.50");
	assert_non_null(strstr(str_text(&told), "renumbered: 9."));
	assert_valid();
}

static void
test_renumber_to_any_subnet(void **state)
{
	static const char *const subnets[] = {
		"10.10.0.0/21", "10.10.20.96/29", "10.10.20.0/24", "fd00:20::/64", "172.16.0.0/29",
	};

	(void)state;
	for (size_t i = 0; i < sizeof subnets / sizeof *subnets; i++) {
		assert_int_equal(set("network.subnet", "storage", subnets[i]), 0);
		assert_valid();
	}
	/* Addresses that are in the wider subnet already stay. */
	assert_int_equal(set("network.subnet", "enterprise", "192.168.0.0/16"), 0);
	assert_string_equal(address("hv-2", "eth1"), "192.168.1.102/16");
	/* Host numbers that would be the same, or the subnet's own, give way. */
	assert_int_equal(set("network.subnet", "enterprise", "172.30.0.0/28"), 0);
	assert_int_equal(set("network.subnet", "heartbeat", "172.31.0.0/30"), 0);
	assert_valid();
}

static void
test_subnets_swapped(void **state)
{
	(void)state;
	set("network.subnet", "enterprise", "10.10.20.0/24");
	set("network.subnet", "storage", "192.168.1.0/24");
	assert_string_equal(m.cluster.address, "10.10.20.109");
	assert_string_equal(m.targets.at[0].portal, "192.168.1.100");
	assert_valid();
}

static void
test_rename(void **state)
{
	struct fence *pdu = edit_add(&m, SECTION_FENCE, -1, "pdu");

	(void)state;
	set("fence.agent", "pdu", "fence_apc");
	set("fence.plug", "pdu", "hv-1:1 hv-2:2");
	assert_int_equal(set("node.name", "hv-1", "hv-2"), E_INPUT);
	assert_int_equal(set("node.name", "hv-1", "kvm-a"), 0);
	assert_int_equal(set("node.name", "srv-clust", "store"), 0);
	assert_int_equal(set("network.name", "storage", "san"), 0);
	assert_int_equal(set("lun.name", "quorum", "sbd"), 0);
	assert_int_equal(set("target.name", "nas", "box"), 0);
	assert_string_equal(pdu->plug, "kvm-a:1 hv-2:2");
	assert_valid();
}

static void
test_domain_name(void **state)
{
	(void)state;
	set("domain.ou", "", "OU=Servers,DC=cluster,DC=lan");
	set("domain.name", "", "corp.example.org");
	assert_string_equal(m.domain.netbios, "");
	assert_string_equal(m.domain.ou, "OU=Servers,DC=corp,DC=example,DC=org");
	set("domain.netbios", "", "ACME");
	set("domain.name", "", "acme.example");
	set("domain.netbios", "", "OWN");
	set("domain.name", "", "other.example");
	assert_string_equal(m.domain.netbios, "OWN");
}

static void
test_short_forms(void **state)
{
	(void)state;
	assert_int_equal(set("vm.image", "seven", "/srv/erp.qcow2"), 0);
	assert_non_null(strstr(str_text(&told), "Memory is now 2 GiB"));
	assert_int_equal(m.vms.at[0].memory, 2ULL << 30);
	assert_int_equal(set("vm.memory", "seven", "8 Go"), 0);
	assert_int_equal(m.vms.at[0].memory, 8ULL << 30);
	assert_int_equal(set("lun.size", "vm", "2TB"), 0);
	assert_int_equal(m.luns.at[0].size, 2ULL << 40);
	assert_int_equal(set("domain.ou", "", "Servers"), 0);
	assert_string_equal(m.domain.ou, "OU=Servers,DC=cluster,DC=lan");
	assert_int_equal(set("domain.ou", "", "OU=KVM,OU=Servers"), 0);
	assert_string_equal(m.domain.ou, "OU=KVM,OU=Servers,DC=cluster,DC=lan");
	assert_int_equal(set("domain.ou", "", ""), 0);
	assert_string_equal(m.domain.ou, "");
}

/* Whatever is added, the file stays valid without a further answer. */
static void
test_add(void **state)
{
	char name[NAME_SIZE];

	(void)state;
	for (int round = 0; round < 2; round++)
		for (enum section s = SECTION_NETWORK; s < SECTION_FENCE; s++) {
			edit_next_name(&m, s, round - 1, name);
			assert_int_equal(edit_name_check(&m, s, name, NULL), 0);
			edit_add(&m, s, s < SECTION_TARGET ? -1 : round - 1, name);
			assert_valid();
		}
	assert_string_equal(model_lun(&m, "vm-2")->target, "nas");
	assert_int_equal(model_lun(&m, "vm-2")->number, 2);
	assert_int_equal(model_lun(&m, "vm-3")->number, 3);
	assert_string_equal(model_vm(&m, "vm-1")->address, "192.168.1.223");
	assert_string_equal(model_vm(&m, "seven-2")->offline_action, "shutdown");
	assert_string_equal(model_network(&m, "network-1")->subnet, "10.10.30.0/24");
	assert_int_equal(edit_name_check(&m, SECTION_LUN, "vm", NULL), E_INPUT);
	assert_int_equal(edit_name_check(&m, SECTION_NODE, "a/b", NULL), E_INPUT);
	m.cluster.platform = PLATFORM_HYPERV;
	assert_string_equal(((struct lun *)edit_add(&m, SECTION_LUN, -1, "more"))->letter, "W");
	assert_null(edit_kind(&m, 5));
}

static void
test_remove_storage_server(void **state)
{
	(void)state;
	edit_remove_preview(&m, SECTION_NODE, 0, &told);
	assert_int_equal(m.nodes.n, 3);
	assert_non_null(strstr(told.s, "[target nas] becomes a NAS"));
	assert_non_null(strstr(told.s, "No domain controller remains"));
	edit_remove(&m, SECTION_NODE, 0, &told);
	assert_int_equal(m.targets.at[0].kind, TARGET_NAS);
	assert_int_equal(m.luns.n, 2);
	assert_valid();
}

static void
test_remove_dependents(void **state)
{
	(void)state;
	bmc(0, "192.168.1.50");
	bmc(0, "192.168.1.51");
	edit_add(&m, SECTION_FENCE, -1, "pdu");
	set("fence.node", "pdu", "");
	set("fence.plug", "pdu", "hv-1:1 hv-2:2");
	edit_remove(&m, SECTION_NODE, 1, &told);
	assert_int_equal(m.fences.n, 2);
	assert_string_equal(m.fences.at[1].plug, "hv-2:2");
	edit_remove(&m, SECTION_NETWORK, 1, &told);
	assert_null(node_nic(model_node(&m, "hv-2"), "eth3"));
	edit_remove(&m, SECTION_TARGET, 0, &told);
	assert_int_equal(m.luns.n + m.vms.n, 0);
	assert_string_equal(m.quorum.lun, "");
	assert_non_null(strstr(told.s, "[vm seven] is deleted too."));
}

static void
test_nic_rows(void **state)
{
	struct node *n = model_node(&m, "hv-1");
	struct nic row = n->nics[1];
	struct err err = { 0 };

	(void)state;
	assert_int_equal(edit_nic(&m, n, 1, &row, true, true, &err), 0);
	assert_int_equal(n->nics[0].role, NIC_PLAIN);
	assert_true(nic_is_managing(n, &n->nics[1]));
	/* The switch moves, and management stays where it is. */
	row = n->nics[0];
	assert_int_equal(edit_nic(&m, n, 0, &row, false, true, &err), 0);
	assert_true(nic_is_managing(n, &n->nics[1]));
	assert_int_equal(edit_nic(&m, n, 2, &row, false, false, &err), E_INPUT);

	edit_nic_remove(n, 2);
	nic_propose(&m, n, &row);
	assert_string_equal(row.network, "heartbeat");
	assert_string_equal(row.address, "10.10.10.103/24");
	str_put(row.name, sizeof row.name, "eno2");
	str_put(row.address, sizeof row.address, "10.10.11.7");
	assert_int_equal(edit_nic(&m, n, n->nnics, &row, false, false, &err), E_INPUT);
	str_put(row.address, sizeof row.address, "10.10.10.7");
	assert_int_equal(edit_nic(&m, n, n->nnics, &row, false, false, &err), 0);
	assert_string_equal(address("hv-1", "eno2"), "10.10.10.7/24");
	assert_valid();

	assert_int_equal(field_set_nic(n, "eth1", "enterprise 10.0.0.7/8 manage switch", &err), 0);
	assert_int_equal(node_nic(n, "eth1")->role, NIC_SWITCH);
}

static void
test_bmcs(void **state)
{
	struct fence *f = bmc(1, "192.168.1.50");
	struct bmc_settings b;

	(void)state;
	assert_string_equal(f->name, "bmc-hv-1");
	assert_string_equal(f->agent, "fence_idrac");
	assert_string_equal(items_text(&f->params, "username"), "root");
	assert_string_equal(items_text(&f->params, "password"), "ask");
	assert_null(bmc(1, "192.168.1.50"));
	assert_null(bmc(1, "not an address"));
	f = edit_add(&m, SECTION_FENCE, 0, "second");
	assert_string_equal(f->node, "hv-2");
	assert_string_equal(f->agent, "fence_idrac");
	assert_null(items_text(&f->params, "ip"));

	field_item_set(field_find("fence.parameters"), f, "cipher", "3", NULL);
	bmc_settings_get(&m, f, &b);
	str_put(b.address, sizeof b.address, "192.168.1.51");
	assert_int_equal(bmc_settings_put(f, &b, NULL), 0);
	assert_string_equal(items_text(&f->params, "cipher"), "3");
	bmc_settings_choose(&b, 3);
	assert_int_equal(bmc_settings_put(f, &b, NULL), 0);
	assert_null(items_text(&f->params, "cipher"));
	assert_null(items_text(&f->params, "lanplus"));
	assert_null(items_text(&f->params, "ssl_insecure"));
	assert_valid();
}

static const char *
join_account(enum platform platform, const char *login)
{
	m.cluster.platform = platform;
	*m.domain.user = '\0';
	for (size_t i = 0; i < m.nodes.n; i++)
		str_put(m.nodes.at[i].ssh.user, NAME_SIZE, login);
	edit_domain_mode(&m, DOMAIN_EXISTING, "", &told);
	return m.domain.user;
}

static void
test_join_account(void **state)
{
	(void)state;
	assert_string_equal(join_account(PLATFORM_HYPERV, "Administrateur"), "Administrateur");
	assert_string_equal(join_account(PLATFORM_HYPERV, "CORP\\ops"), "ops");
	assert_string_equal(join_account(PLATFORM_HYPERV, "ops@corp.example"), "ops");
	assert_string_equal(join_account(PLATFORM_HYPERV, ""), "Administrator");
	assert_string_equal(join_account(PLATFORM_HYPERV, "a;b"), "Administrator");
	assert_string_equal(join_account(PLATFORM_LINUX, "ops"), "Administrator");
}

static void
test_guide(void **state)
{
	const struct field *token = field_find("cluster.token"), *letter = field_find("lun.letter");

	(void)state;
	assert_string_equal(field_unit(token), "ms");
	assert_null(field_unused(token, &m, &m.cluster));
	assert_string_equal(field_unused(letter, &m, m.luns.at), "Hyper-V only");
	m.cluster.platform = PLATFORM_HYPERV;
	assert_string_equal(field_unused(token, &m, &m.cluster), "Linux only");
	assert_null(field_unused(letter, &m, m.luns.at));
}

#define CASE(fn) cmocka_unit_test_setup_teardown(fn, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(test_renumber), CASE(test_renumber_to_any_subnet), CASE(test_subnets_swapped),
		CASE(test_rename), CASE(test_domain_name), CASE(test_add),
		CASE(test_remove_storage_server), CASE(test_remove_dependents), CASE(test_nic_rows),
		CASE(test_bmcs), CASE(test_guide), CASE(test_short_forms), CASE(test_join_account),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
